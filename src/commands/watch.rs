//! `hatui` without a command: the full-screen monitor.

use std::io::IsTerminal as _;
use std::process::ExitCode;

use color_eyre::eyre::{self, WrapErr as _};

use super::context::SelectedCluster;
use super::provision::complete::in_wizard;
use super::{Context, test_panic};
use crate::app::{App, NextScreen};
use crate::cli::query::WaitOption;
use crate::error::UserError;
use crate::model::Text;
use crate::runtime::fleet::Fleet;
use crate::runtime::monitor_records::RunRecorder;
use crate::runtime::select::Selection;
use crate::runtime::state::StateDir;
use crate::runtime::stream::Stream;
use crate::runtime::{Background, MonitorSession, NodePool, run, terminal};
use crate::session::{CheckScope, ClusterEvent, WantedClient};

/// The longest wait for each cluster of the list.
pub(super) const FLEET_WAIT: WaitOption = WaitOption { seconds: 10, is_given: false };

/// Opens the monitor on the selected cluster, until the user quits.
pub(super) async fn run_monitor(context: &Context) -> eyre::Result<ExitCode> {
    Box::pin(continue_monitor(context, None)).await
}

/// [`run_monitor`], at first on nodes that may have their logins already.
pub(super) async fn continue_monitor(context: &Context, mut known: Option<Selection>) -> eyre::Result<ExitCode> {
    let mut context = context.clone();
    loop {
        let target = match known.take() {
            Some(selection) => context.on_selection(selection, &context.config()?)?,
            None => context.cluster(None).await?,
        };
        let fleet = context.fleet(FLEET_WAIT)?;
        let title = target.selection.title.as_deref();
        let client = context.client.as_ref().map(|_| context.client_choice(title, &[])).transpose()?;
        require_terminal()?;
        let mut target = Box::pin(target.logged_in_with_members(&mut context)).await?;
        if let Some(choice) = client {
            target.session.want_client(WantedClient { service: None, choice, writes: false });
        }
        let mut selection = target.selection.clone();
        let mut monitor = session(&context, target, Some(fleet))?;
        monitor.app.allow_completion();
        match show(monitor).await? {
            Some(NextScreen::Cluster(name)) => context = context.with_cluster(&name),
            Some(NextScreen::Completion) => match Box::pin(in_wizard(&context, &mut selection)).await? {
                Some(code) => return Ok(code),
                None => known = Some(selection),
            },
            None => return Ok(ExitCode::SUCCESS),
        }
    }
}

pub(super) fn require_terminal() -> Result<(), UserError> {
    if Stream::Output.is_terminal() && std::io::stdin().is_terminal() {
        return Ok(());
    }
    Err(UserError::usage("the monitor needs a terminal", "use `hatui status` in pipes and scripts"))
}

/// Starts to connect, and returns the session for the full screen.
pub(super) fn session(
    context: &Context,
    target: SelectedCluster,
    fleet: Option<Fleet>,
) -> Result<MonitorSession, UserError> {
    require_terminal()?;
    let config = context.config()?;
    let SelectedCluster { session, recorded, selection, clock, demo } = target;
    let mut app = App::showing(session);
    if let Some(recorded) = recorded {
        app.show_recorded(recorded.history, recorded.position);
    }
    let (pool, sender, events) = NodePool::connect(selection.nodes, clock);
    let pool = pool.with_defaults(selection.host, selection.ssh);
    terminal::install_panic_hook(move |message| {
        let _ = sender.try_send(ClusterEvent::Failed(Text::from(message)));
    });
    let state = match context.state(demo.is_some() || app.session.live().is_recorded()) {
        // On a broken node whose disk is read-only, hatui must still show the cluster.
        Err(_) if app.session.is_read_only() => StateDir::nowhere(),
        state => state?,
    };
    let options = &context.options;
    let appearance = context.appearance(&config, app.session.utc_offset_s());
    let asks_background = context.asks_background(&config);
    let mouse = context.has_mouse(&config);
    let mut app = app.checking(CheckScope::Failover).on_service().on_stage(options.stage);
    // A mistake in the client must not keep the monitor from opening.
    let client = super::drill::installed_client(context, &app.session, &[]).map_err(|mistake| mistake.in_one_line());
    app.prepare_drills(super::drill::own_identity(), client);
    let recorder = Some(RunRecorder::new(context.record_context(None, &app.session)));
    let background = Background::new(fleet);
    Ok(MonitorSession {
        app,
        pool,
        events,
        demo,
        appearance,
        asks_background,
        clock,
        mouse,
        state,
        background,
        recorder,
    })
}

/// Runs a session until the user quits. Returns what the user has switched to.
pub(super) async fn show(session: MonitorSession) -> eyre::Result<Option<NextScreen>> {
    Box::pin(test_panic::during(run(session))).await.wrap_err("the monitor cannot use the terminal")
}
