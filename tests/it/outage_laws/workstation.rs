//! hatui for the time of one action: the real `App`, with a synchronous stand-in for its runtime.

use std::collections::BTreeMap;
use std::time::Duration;

use hatui_action::action::plan::ActionPlan;
use hatui_action::situation::remark::{Remark, RemarkLevel};
use hatui_action::syntax::parse;
use hatui_app::app::App;
use hatui_app::session::actions::Stage;
use hatui_app::session::effect::{Effect, NodeJob};
use hatui_app::session::{ClusterEvent, ClusterKind};
use hatui_base::wire::{Argv, Exit, NodeKey, Output, RunId, Stamp};
use hatui_model::model::{Contact, Feed};
use hatui_model::observe::{connection_error, copies_argv, files_argv, keepalive, logs_argv, preview_argv, tool_argv};

use super::site::Site;

const NONCE: &str = "0123456789abcdef";

/// The time of a step right after a command was sent, and otherwise.
const SHORT_STEP: Duration = Duration::from_millis(500);
const LONG_STEP: Duration = Duration::from_secs(2);

pub(super) struct Workstation {
    app: App,
    nodes: Vec<NodeKey>,
    watchers: BTreeMap<RunId, Watcher>,
    jobs: BTreeMap<RunId, Job>,
    next_step: Duration,
    /// The commands that were sent to change something.
    pub(super) changes: usize,
}

struct Watcher {
    node: NodeKey,
    feed: Feed,
    unread: Vec<u8>,
    keepalive_at: Stamp,
}

struct Job {
    run: RunId,
    deadline: Stamp,
    stdout: Vec<u8>,
    stderr: Vec<u8>,
}

/// What the operator reads before the confirmation.
pub(super) struct Shown {
    pub(super) remarks: Vec<Remark>,
    /// `None`: refused.
    pub(super) plan: Option<ActionPlan>,
}

impl Workstation {
    pub(super) fn connect(site: &mut Site) -> Self {
        let nodes = site.sim.nodes();
        let app = App::new(ClusterKind::Real, None, &nodes, site.now);
        let mut own =
            Self { app, nodes, watchers: BTreeMap::new(), jobs: BTreeMap::new(), next_step: SHORT_STEP, changes: 0 };
        for node in site.absent() {
            own.lose(site, own.nodes[node].clone());
        }
        own.step(site);
        own
    }

    /// Ends hatui as by SIGKILL: the commands that it has sent still take effect.
    pub(super) fn close(self, site: &mut Site) {
        for run in self.watchers.keys().chain(self.jobs.keys()) {
            site.sim.cancel(*run);
        }
    }

    pub(super) fn stage(&self) -> &Stage {
        &self.app.session.actions().current().unwrap().stage
    }

    pub(super) fn enter(&mut self, site: &mut Site, command: &str) -> Shown {
        match parse(command, self.app.session.situation()) {
            Ok(intent) => {
                let effects = self.app.preview_action(&intent);
                self.perform(site, effects);
                self.read(site)
            }
            Err(error) => Shown { remarks: vec![Remark::new(RemarkLevel::Refuse, error.to_string())], plan: None },
        }
    }

    /// Waits until hatui asks the nodes nothing more.
    pub(super) fn read(&mut self, site: &mut Site) -> Shown {
        for _ in 0..60 {
            self.step(site);
            if self.jobs.is_empty() {
                break;
            }
        }
        match self.stage() {
            Stage::Refused { refusal, .. } => Shown { remarks: refusal.reasons.clone(), plan: None },
            Stage::Ready { plan, .. } => {
                // This operator never insists on a consequence.
                let is_refused = plan.refused() || plan.confirmation.name.contains(':');
                Shown { remarks: plan.remarks.clone(), plan: (!is_refused).then(|| (**plan).clone()) }
            }
            _ => Shown { remarks: vec![Remark::new(RemarkLevel::Refuse, "the preview does not end")], plan: None },
        }
    }

    pub(super) fn confirm(&mut self, site: &mut Site, plan: &ActionPlan) {
        let effects = self.app.confirm_action(&plan.confirmation.name, true);
        self.perform(site, effects);
    }

    /// Lets some time pass. The output of a watcher arrives in one piece, because each piece costs an update of the app.
    pub(super) fn step(&mut self, site: &mut Site) {
        self.keep_connections(site);
        let mut ends = Vec::new();
        for (_, run, output) in site.pass(std::mem::replace(&mut self.next_step, LONG_STEP)) {
            match (output, self.watchers.get_mut(&run), self.jobs.get_mut(&run)) {
                (Output::Stdout(bytes), Some(watcher), _) => watcher.unread.extend(bytes),
                (Output::Stdout(bytes), _, Some(job)) => job.stdout.extend(bytes),
                (Output::Stderr(bytes), _, Some(job)) => job.stderr.extend(bytes),
                (Output::Exit(exit), ..) => ends.push((run, exit)),
                _ => {}
            }
        }
        ends.extend(self.jobs.iter().filter(|(_, job)| job.deadline < site.now).map(|(run, _)| (*run, Exit::TimedOut)));
        for event in self.watchers.values_mut().filter_map(Watcher::take_output).collect::<Vec<_>>() {
            self.handle(site, event);
        }
        for (run, exit) in ends {
            self.end(site, run, exit);
        }
        if !self.app.session.take_changed() {
            self.handle(site, ClusterEvent::Tick);
            self.app.session.take_changed();
        }
    }

    fn is_connected(&self, node: &NodeKey) -> bool {
        self.watchers.values().any(|watcher| watcher.node == *node)
    }

    fn keep_connections(&mut self, site: &mut Site) {
        for node in site.present() {
            let node = self.nodes[node].clone();
            if self.is_connected(&node) {
                continue;
            }
            for feed in Feed::ALL {
                let run =
                    site.start(&node, &Argv::new("sh").args(["hatui-watch", NONCE, &feed.to_string().to_lowercase()]));
                self.watchers
                    .insert(run, Watcher { node: node.clone(), feed, unread: Vec::new(), keepalive_at: site.now });
            }
            self.handle(site, ClusterEvent::Contact(node.clone(), Contact::Connected));
            for feed in Feed::ALL {
                self.handle(site, ClusterEvent::FeedStarted { node: node.clone(), feed, nonce: NONCE.to_owned() });
            }
        }
        for (run, watcher) in self.watchers.iter_mut().filter(|(_, watcher)| watcher.keepalive_at <= site.now) {
            let (line, interval) = keepalive(watcher.feed);
            site.sim.stdin(*run, line);
            watcher.keepalive_at = site.now + interval;
        }
    }

    fn end(&mut self, site: &mut Site, run: RunId, exit: Exit) {
        if let Some(Job { run, stdout, stderr, .. }) = self.jobs.remove(&run) {
            self.handle(site, ClusterEvent::Ran { run, exit, stdout, stderr, nonce: Some(NONCE.to_owned()) });
        } else if let Some(Watcher { node, feed, .. }) = self.watchers.remove(&run) {
            self.handle(site, ClusterEvent::FeedEnded { node: node.clone(), feed, exit });
            if !self.is_connected(&node) {
                self.lose(site, node);
            }
        }
    }

    fn lose(&mut self, site: &mut Site, node: NodeKey) {
        let trouble = connection_error(node.as_str(), &format!("connect to host {node} port 22: No route to host"));
        let retry_at = site.now + LONG_STEP;
        self.handle(site, ClusterEvent::Contact(node, Contact::Lost { trouble, retry_at }));
    }

    fn handle(&mut self, site: &mut Site, event: ClusterEvent) {
        let effects = self.app.handle(event, site.now);
        self.perform(site, effects);
    }

    fn perform(&mut self, site: &mut Site, effects: Vec<Effect>) {
        for effect in effects {
            let Effect::Run { run, node, job, deadline, .. } = effect else { continue };
            if let NodeJob::Change(argv) = &job {
                self.changes += 1;
                site.note(format!("    {node}$ {:.130}", argv.to_string()));
            }
            let started = site.start(&node, &argv_of(job));
            self.jobs
                .insert(started, Job { run, deadline: site.now + deadline, stdout: Vec::new(), stderr: Vec::new() });
            self.next_step = SHORT_STEP;
        }
    }
}

impl Watcher {
    fn take_output(&mut self) -> Option<ClusterEvent> {
        let bytes = std::mem::take(&mut self.unread);
        (!bytes.is_empty()).then(|| ClusterEvent::FeedBytes { node: self.node.clone(), feed: self.feed, bytes })
    }
}

/// The simulator knows a program by its name, and needs no script.
fn argv_of(job: NodeJob) -> Argv {
    match job {
        NodeJob::Ask(argv) | NodeJob::Agents(argv) | NodeJob::Change(argv) => tool_argv(&argv, false),
        NodeJob::WholeCib => tool_argv(&hatui_action::situation::native::whole_cib(), false),
        NodeJob::Preview { args, .. } => preview_argv("", NONCE, false, &args),
        NodeJob::Logs => logs_argv(NONCE),
        NodeJob::Copies(name) => copies_argv(NONCE, false, &name),
        NodeJob::Files(volumes) => files_argv(NONCE, &volumes),
        NodeJob::Stored { with_peers } => {
            Argv::new("bash").args(["hatui-stored", NONCE]).args(with_peers.then_some("peers"))
        }
    }
}
