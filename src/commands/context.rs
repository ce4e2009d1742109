//! The context of a command: options, `clusters.toml`, environment, and the cluster they select.
#![expect(clippy::disallowed_methods, reason = "the environment is read here, once")]

use core::time::Duration;
use std::path::PathBuf;
use std::sync::Arc;

use rustix::process::geteuid;

use super::from_files::RecordedState;
use super::help::keep_commands_in_demo;
use super::ignore;
use crate::cli::query::{QueryArgs, WaitOption};
use crate::cli::{GivenFiles, MonitoringArgs, Options};
use crate::config::file::Config;
use crate::error::UserError;
use crate::model::cluster::own_host::OwnHost;
use crate::observe::FeedOptions;
use crate::report::run_record::RecordContext;
use crate::runtime::fleet::Fleet;
use crate::runtime::headless::HeadlessSession;
use crate::runtime::history::PastCluster;
use crate::runtime::node_task::MonitoredNode;
use crate::runtime::progress_line::ProgressLine;
use crate::runtime::provision::ProgressLines;
use crate::runtime::reader::ReadMode;
use crate::runtime::select::{HostPaths, Selection, read_clusters, select_nodes};
use crate::runtime::state::StateDir;
use crate::runtime::stream::Stream;
use crate::runtime::{Clock, Environment, appearance_for, base_folder, clock, home_dir, start_folder, state_folder};
use crate::sequence::drill::client::{ClientChoice, ClientTarget};
use crate::sequence::user_command;
use crate::session::ClusterKind;
use crate::session::Session;
use crate::sim::{Scenario, Sim};
use crate::spelling::no_such;
use crate::transport::{Borrowing, SimulatedCluster, Transport};
use crate::ui::{Appearance, Theme};
use crate::wire::{Argv, NodeKey, Stamp};

/// The start time of a scenario without a screen, 2026-01-05 14:00 UTC: the same command prints the same output.
const DEMO_START: Stamp = Stamp::from_secs(1_767_621_600);

/// The options and the environment of a command.
#[derive(Debug, Clone)]
pub(crate) struct Context {
    pub(super) options: Options,
    pub(super) files: GivenFiles,
    /// The value of `--client`.
    pub(super) client: Option<String>,
    /// When it uses the shared connections of the user.
    pub(super) borrowing: Borrowing,
    /// Whether a task of provisioning prints JSON, and so asks for no login.
    pub(super) has_json: bool,
    /// How long the prompts of the logins may take.
    pub(super) prompt_limit: Option<Duration>,
    pub(super) paths: HostPaths,
    pub(super) environment: Environment,
}

/// The selected cluster, real or simulated, before hatui connects to it.
pub(super) struct SelectedCluster {
    pub(super) session: Session,
    /// With `--from`: the records, for the history of a screen.
    pub(super) recorded: Option<RecordedState>,
    pub(super) selection: Selection,
    pub(super) clock: Clock,
    /// The simulator, if the cluster is simulated.
    pub(super) demo: Option<SimulatedCluster>,
}

/// An environment variable, if set and not empty.
fn env_var(name: &str) -> Option<String> {
    std::env::var(name).ok().filter(|value| !value.is_empty())
}

/// Whether standard error is a terminal that shows colours.
pub(super) fn is_stderr_coloured() -> bool {
    Stream::Error.is_terminal() && env_var("NO_COLOR").is_none() && env_var("TERM").is_some_and(|term| term != "dumb")
}

/// Who runs hatui, for records.
pub(super) fn user_name() -> String {
    // With sudo, USER is root: name the person too.
    let sudo_prefix = env_var("SUDO_USER").map_or_default(|name| format!("{name} as "));
    let user =
        ["USER", "LOGNAME"].into_iter().find_map(env_var).unwrap_or_else(|| format!("uid {}", geteuid().as_raw()));
    sudo_prefix + &user
}

pub(super) fn named_scenario(name: &str) -> Result<Scenario, UserError> {
    Scenario::named(name).ok_or_else(|| {
        let hint = format!("choose one of: {}", Scenario::names().join(", "));
        UserError::usage(no_such("scenario", name, Scenario::names().iter().copied()), hint)
    })
}

impl Context {
    /// Reads the environment.
    pub(crate) fn new(options: Options) -> Self {
        let paths = HostPaths {
            home: home_dir(),
            xdg_runtime: std::env::var_os("XDG_RUNTIME_DIR").map(PathBuf::from),
            clusters_file: base_folder("XDG_CONFIG_HOME", ".config").map(|path| path.join("hatui/clusters.toml")),
            host: rustix::system::uname().nodename().to_str().map(str::to_owned).ok(),
        };
        let environment = Environment {
            no_color: env_var("NO_COLOR").is_some(),
            term: env_var("TERM").unwrap_or_default(),
            colorterm: env_var("COLORTERM").unwrap_or_default(),
            locale: ["LC_ALL", "LC_CTYPE", "LANG"].into_iter().find_map(env_var).unwrap_or_default(),
            background: env_var("COLORFGBG").unwrap_or_default(),
        };
        Self {
            options,
            files: GivenFiles::default(),
            client: None,
            borrowing: Borrowing::IfRefused,
            has_json: false,
            prompt_limit: None,
            paths,
            environment,
        }
    }

    /// Whether the output must be ASCII.
    pub(super) fn is_ascii(&self) -> bool {
        self.options.ascii || !self.environment.is_utf8()
    }

    /// The end of a progress line.
    pub(super) fn ellipsis(&self) -> &'static str {
        if self.options.ascii { "..." } else { "…" }
    }

    /// Colours and symbols. Local time is `utc_offset_s` seconds ahead of UTC.
    pub(super) fn appearance(&self, config: &Config, utc_offset_s: i32) -> Appearance {
        let theme = self.options.theme.or(config.theme).unwrap_or_default();
        appearance_for(theme, self.options.ascii || config.ascii, &self.environment, utc_offset_s)
    }

    /// Whether the terminal's background decides between the dark and the light theme.
    pub(super) fn asks_background(&self, config: &Config) -> bool {
        self.options.theme.or(config.theme).unwrap_or_default() == crate::cli::ThemeChoice::Auto
            && matches!(self.appearance(config, 0).theme, Theme::Dark | Theme::Light)
    }

    /// A copy of this context that selects a cluster of `clusters.toml`.
    pub(super) fn with_cluster(&self, cluster: &str) -> Self {
        let options = Options { cluster: Some(cluster.to_owned()), node: Vec::new(), ..self.options.clone() };
        // The client was meant for the first cluster.
        Self { options, client: None, ..self.clone() }
    }

    /// `hatui` with the options that select and reach this cluster. Without them, a printed command could change another one.
    pub(super) fn call_on_same_cluster(&self, scenario: Option<&str>) -> Argv {
        let Options { node, cluster, sudo, config, ssh_config, .. } = &self.options;
        let options = [
            ("--demo", scenario.map(str::to_owned)),
            ("--node", (!node.is_empty()).then(|| node.join(","))),
            ("--cluster", cluster.clone()),
            ("--config", config.as_ref().map(|path| path.display().to_string())),
            ("--ssh-config", ssh_config.as_ref().map(|path| path.display().to_string())),
        ];
        let given = options.into_iter().filter_map(|(option, value)| Some([option.to_owned(), value?]));
        Argv::new("hatui").args(given.flatten()).args(sudo.then_some("--sudo"))
    }

    /// The content of `clusters.toml`.
    pub(super) fn config(&self) -> Result<Config, UserError> {
        read_clusters(self.options.config.as_deref(), &self.paths)
    }

    /// What the client of a cluster asks. `cluster`: its name in `clusters.toml`. `command`: what follows `--`.
    pub(super) fn client_choice(&self, cluster: Option<&str>, command: &[String]) -> Result<ClientChoice, UserError> {
        const FIX: &str =
            "write a URL such as http://192.0.2.10/, or HOST:PORT; for a login, use `client-command` in clusters.toml";
        let of_command = |words: &[String]| {
            let (program, arguments) = words.split_first()?;
            let path = if program.contains('/') { start_folder::resolve(program) } else { program.into() };
            Some(ClientChoice::Given(ClientTarget::Command(Argv::new(&path.to_string_lossy()).args(arguments))))
        };
        user_command::check(command).map_err(|why| UserError::usage(why, "hatui drill -h"))?;
        let given = self.client.as_deref().map(ClientChoice::parse).transpose();
        match (given.map_err(|why| UserError::usage(format!("invalid --client: {why}"), FIX))?, of_command(command)) {
            (Some(_), Some(_)) => {
                return Err(UserError::usage("two clients: --client, and a command", "leave one out"));
            }
            (Some(ClientChoice::Proposed) | None, None) => {}
            (Some(choice), None) | (None, Some(choice)) => return Ok(choice),
        }
        let entry = cluster.and_then(|name| self.config().ok()?.clusters.remove(name)).unwrap_or_default();
        let configured = entry.client.as_deref().map(ClientChoice::parse).transpose();
        let configured = configured.map_err(|why| UserError::config("invalid `client` in clusters.toml", why, FIX))?;
        user_command::check(&entry.client_command).map_err(|why| {
            UserError::config(
                "invalid `client-command` in clusters.toml",
                why,
                "write the program and each argument as a word of its own",
            )
        })?;
        Ok(configured.or_else(|| of_command(&entry.client_command)).unwrap_or(ClientChoice::Proposed))
    }

    /// Who runs hatui where, for a record.
    pub(super) fn operator(&self, session: &Session) -> Option<String> {
        let host = self.paths.host.as_deref().filter(|_| !session.is_simulated())?;
        Some(format!("{} on {host}", user_name()))
    }

    /// Without the description of the cluster.
    pub(super) fn record_context(&self, demo: Option<&str>, session: &Session) -> RecordContext {
        let hatui = self.call_on_same_cluster(demo).to_string();
        RecordContext { hatui, operator: self.operator(session), ..RecordContext::default() }
    }

    pub(super) fn has_mouse(&self, config: &Config) -> bool {
        !self.options.no_mouse && config.mouse.unwrap_or(true)
    }

    /// Progress on standard error.
    pub(super) fn progress_lines(&self) -> ProgressLines {
        ProgressLines::new(&self.environment.term, self.is_ascii())
    }

    /// The cluster that the options select. `limit`: for the scheduler's run on a file.
    pub(super) async fn cluster(&self, limit: Option<Duration>) -> Result<SelectedCluster, UserError> {
        if self.files.paths.is_empty() {
            return self.cluster_in(&self.config()?).await;
        }
        let recorded = RecordedState::read(self)?;
        let PastCluster { mut session, node, clock } = recorded.open(limit).await?;
        hide_sourced_values(&mut session);
        let selection = Selection { title: None, nodes: vec![node], read_only: true, ssh: None, host: None };
        Ok(SelectedCluster { session, selection, clock, demo: None, recorded: Some(recorded) })
    }

    async fn cluster_in(&self, config: &Config) -> Result<SelectedCluster, UserError> {
        let selection = select_nodes(&self.options, config, &self.paths).await?;
        self.on_selection(selection, config)
    }

    /// The cluster of these nodes, with the settings of its entry in `clusters.toml`.
    pub(super) fn on_selection(&self, selection: Selection, config: &Config) -> Result<SelectedCluster, UserError> {
        selection.ssh.iter().for_each(|ssh| ssh.set_borrowing(self.borrowing));
        let entry = selection.title.as_ref().and_then(|name| config.clusters.get_key_value(name));
        let mut selected = SelectedCluster::new(ClusterKind::Real, selection, Clock::start(), None);
        hide_sourced_values(&mut selected.session);
        if let Some((name, cluster)) = entry {
            if cluster.ask_databases == Some(false) {
                selected.session.stop_asking_databases();
            }
            selected.session.ignore(ignore::patterns(&cluster.ignore).map_err(|error| {
                UserError::config(
                    format!("invalid `ignore` of the cluster `{name}` in clusters.toml"),
                    error.what,
                    error.hint,
                )
            })?);
        }
        Ok(selected)
    }

    /// That cluster, or the scenario of `--demo`.
    pub(super) async fn cluster_or_scenario(&self, query: &QueryArgs) -> Result<SelectedCluster, UserError> {
        match &query.demo {
            Some(scenario) => self.scenario(scenario, 1, DEMO_START),
            None if query.json => self.cluster(query.wait.given()).await,
            None => {
                Box::pin(async { self.cluster(query.wait.given()).await?.logged_in(self.prompt_limit).await }).await
            }
        }
    }

    /// All clusters of `clusters.toml`.
    pub(super) fn fleet(&self, wait: WaitOption) -> Result<Fleet, UserError> {
        let (context, config) = (self.clone(), Arc::new(self.config()?));
        Ok(Fleet::new(config.clusters.keys().cloned().collect(), wait.duration(), move |name| {
            let (context, config) = (context.with_cluster(name), Arc::clone(&config));
            Box::pin(async move {
                let mut selected = context.cluster_in(&config).await?;
                selected.session.limit_queries(wait.given());
                Ok(selected.read(StateDir::nowhere(), ReadMode::Once))
            })
        }))
    }

    /// The name in `clusters.toml`, else the first `--node`, else this host. It must not depend on data of the nodes, which is
    /// missing when the alerts are needed.
    pub(super) fn monitored_name(&self, session: &Session) -> String {
        let first_host = self.options.node.first().and_then(|node| node.rsplit('@').next());
        let given = session.given_title().map(crate::model::Text::as_str).or(first_host);
        given.or(self.paths.host.as_deref()).unwrap_or("cluster").to_owned()
    }

    /// A session for `check`, `metrics` or `notify`, which has no data yet.
    pub(super) async fn monitoring(
        &self,
        args: &MonitoringArgs,
        state: StateDir,
        mode: ReadMode,
    ) -> Result<HeadlessSession, UserError> {
        let ignored = ignore::patterns(&args.ignore)?;
        let mut selected = match &args.demo {
            Some(scenario) => self.scenario(scenario, 1, Clock::start().now())?,
            None => self.cluster(None).await?,
        };
        selected.session.ignore(ignored);
        Ok(selected.read(state, mode))
    }

    /// A simulated cluster. Its clock stops while the machine is suspended.
    pub(super) fn scenario(&self, name: &str, seed: u64, start: Stamp) -> Result<SelectedCluster, UserError> {
        let scenario = named_scenario(name)?;
        keep_commands_in_demo(name);
        Ok(self.simulated(name, &scenario, seed, start))
    }

    /// The simulated cluster of a scenario.
    pub(super) fn simulated(&self, name: &str, scenario: &Scenario, seed: u64, start: Stamp) -> SelectedCluster {
        self.running(name, scenario, Sim::with_records(scenario, seed, start), start)
    }

    /// A simulator of a scenario, which runs in real time from `start` on.
    pub(super) fn running(&self, name: &str, scenario: &Scenario, sim: Sim, start: Stamp) -> SelectedCluster {
        let clock = Clock::starting_at(start);
        let demo = SimulatedCluster::new(sim, move || clock.now());
        self.on_simulator(name, scenario.cluster(), demo, clock)
    }

    /// A simulated cluster that runs already. `name` is that of its scenario.
    pub(super) fn on_simulator(
        &self,
        name: &str,
        title: &str,
        demo: SimulatedCluster,
        clock: Clock,
    ) -> SelectedCluster {
        let watched = |key: NodeKey| MonitoredNode {
            transport: Transport::Simulated(demo.clone(), key.clone()),
            key,
            options: FeedOptions::default(),
        };
        let selection = Selection {
            title: Some(title.to_owned()),
            nodes: demo.nodes().into_iter().map(watched).collect(),
            read_only: self.options.read_only,
            ssh: None,
            host: None,
        };
        SelectedCluster::new(ClusterKind::Simulated(name.to_owned()), selection, clock, Some(demo))
    }

    /// A session without a screen, after the first data of all nodes. With `changes`, it may change the cluster.
    pub(super) async fn session(&self, args: &QueryArgs, changes: bool) -> Result<HeadlessSession, UserError> {
        self.open_session(args, changes, ReadMode::Watch).await
    }

    /// Such a session for one answer: it does not follow the changes of the cluster. A terminal shows its progress.
    pub(super) async fn single_reading(&self, args: &QueryArgs) -> Result<HeadlessSession, UserError> {
        self.open_session(args, false, ReadMode::Once).await
    }

    async fn open_session(
        &self,
        args: &QueryArgs,
        changes: bool,
        mode: ReadMode,
    ) -> Result<HeadlessSession, UserError> {
        let SelectedCluster { mut session, selection, clock, .. } = self.cluster_or_scenario(args).await?;
        // `plan --from` changes a copy of a file, and the transport of a file starts nothing else.
        let is_on_file = changes && session.live().is_recorded();
        if is_on_file {
            session = session.read_only(self.options.read_only);
        }
        if changes && session.is_read_only() {
            let hint = "remove --read-only, or `read-only` from clusters.toml";
            return Err(UserError::usage("actions are disabled: the cluster is read-only", hint));
        }
        // A command that changes nothing needs no journal.
        let state = if changes { self.state(args.demo.is_some() || is_on_file)? } else { StateDir::nowhere() };
        session.limit_queries(args.wait.given());
        let mut session = HeadlessSession::start_with(session, selection.nodes, clock, state, mode);
        session.hurry();
        let progress = ProgressLine::new(self.progress_lines(), self.ellipsis()).filter(|_| mode == ReadMode::Once);
        let is_watched = progress.is_some();
        session.show_progress(progress);
        match mode {
            ReadMode::Once => session.gather_and_read_ahead(args.wait.duration()).await,
            ReadMode::Watch => session.gather(args.wait.duration()).await,
        }
        // A script has its limit, and an action must not wait for a node that it may have to fence.
        if is_watched && !args.wait.is_given {
            session.await_slow_nodes().await;
        }
        Ok(session)
    }

    /// The directory of journal, audit log and times: `$XDG_STATE_HOME/hatui`, else `~/.local/state/hatui`. Actions on a
    /// simulated cluster are not recorded.
    pub(super) fn state(&self, simulated: bool) -> Result<StateDir, UserError> {
        let Some(folder) = state_folder().filter(|_| !simulated) else { return Ok(StateDir::nowhere()) };
        let host = self.paths.host.as_deref().unwrap_or_default();
        StateDir::within(&folder, &user_name(), host).map_err(|error| {
            UserError::outside(
                format!("cannot create {}", folder.display()),
                error.to_string(),
                "make its parent writable, or set XDG_STATE_HOME: hatui records there what to undo after a crash",
            )
        })
    }
}

/// Keeps a session from showing what earlier edits have taken from `env:` or `prompt:`.
pub(super) fn hide_sourced_values(session: &mut Session) {
    if let Some(folder) = state_folder() {
        session.hide_pairs(StateDir::hidden_pairs_in(&folder));
    }
}

impl SelectedCluster {
    /// Starts a session without a screen that can change nothing.
    fn read(self, state: StateDir, mode: ReadMode) -> HeadlessSession {
        HeadlessSession::start_with(self.session.read_only(true), self.selection.nodes, self.clock, state, mode)
    }

    pub(super) fn new(source: ClusterKind, selection: Selection, clock: Clock, demo: Option<SimulatedCluster>) -> Self {
        let keys: Vec<NodeKey> = selection.nodes.iter().map(|node| node.key.clone()).collect();
        let mut session = Session::new(source, selection.title.as_deref(), &keys, clock.now())
            .read_only(selection.read_only)
            .utc_offset(clock::utc_offset_seconds());
        let host = selection.host.as_deref().map(|name| OwnHost::new(name, start_folder::held_paths()));
        session.set_host(host.unwrap_or_default(), &user_name());
        Self { session, selection, clock, demo, recorded: None }
    }
}
