//! Waits for the first complete data of all nodes, for commands without a screen.

use core::time::Duration;

use tokio::sync::mpsc;
use tokio::time::timeout_at;

use super::clock::{Clock, instant};
use super::effects::dispatch;
use super::headless::{HeadlessSession, read_within};
use super::node_task::MonitoredNode;
use super::state::StateDir;
use crate::model::Contact;
use crate::session::effect::Effect;
use crate::session::{ClusterEvent, Recipient, Session};

/// Processes events until the data is complete or `wait` is over. `perform` runs the effects.
pub async fn gather_data(
    app: &mut impl Recipient,
    events: &mut mpsc::Receiver<ClusterEvent>,
    clock: Clock,
    wait: Duration,
    mut perform: impl FnMut(Effect) -> Option<ClusterEvent>,
) {
    app.session_mut().require_complete_data();
    let deadline = instant() + wait;
    while !is_complete(app.session()) {
        let Ok(Some(event)) = timeout_at(deadline, events.recv()).await else { break };
        let effects = app.receive(event, clock.now());
        dispatch(app, effects, clock, &mut perform);
    }
}

/// Reads a cluster as `hatui check` does, and returns the session with its answer: for tests that have no process.
pub async fn read_once(
    session: Session,
    nodes: Vec<MonitoredNode>,
    clock: Clock,
    limit: Duration,
) -> Option<Box<Session>> {
    let open = async { Ok(HeadlessSession::start(session, nodes, clock, StateDir::nowhere())) };
    Some(read_within(limit, open).await.ok()?.inner)
}

/// Whether each node has sent its data, or cannot be reached.
pub(super) fn is_complete(session: &Session) -> bool {
    let cluster = session.live();
    cluster.views().values().all(|view| view.contact.value != Contact::Connecting)
        && cluster.incomplete_nodes().is_empty()
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use crate::app::App;
    use crate::model::Feed;
    use crate::model::claim::Verdict;
    use crate::observe::FeedOptions;
    use crate::report::check::{self, CheckOptions};
    use crate::runtime::NodePool;
    use crate::session::{ClusterKind, ClusterSummary};
    use crate::sim::{Scenario, Sim};
    use crate::transport::{SimulatedCluster, Transport};
    use crate::wire::{NodeKey, Stamp};

    const WAIT: Duration = Duration::from_secs(4);

    /// The same events, but these feeds of ha-node-2 are held back for a time.
    pub(in crate::runtime) fn delayed(
        mut prompt: mpsc::Receiver<ClusterEvent>,
        feeds: &'static [Feed],
        delay: Duration,
    ) -> mpsc::Receiver<ClusterEvent> {
        let (sender, events) = mpsc::channel(1000);
        let due = instant() + delay;
        tokio::spawn(async move {
            let is_late = |event: &ClusterEvent| match event {
                ClusterEvent::FeedBytes { node, feed, .. } => node.as_str() == "ha-node-2" && feeds.contains(feed),
                _ => false,
            };
            let mut held = Vec::new();
            while let Some(event) = prompt.recv().await {
                held.push(event);
                for event in held.extract_if(.., |event| instant() >= due || !is_late(event)) {
                    let _ = sender.try_send(event);
                }
            }
        });
        events
    }

    /// Reads a healthy cluster in which the Corosync watcher of ha-node-2 is late.
    async fn read_with_delay(delay: Duration) -> App {
        let clock = Clock::starting_at(Stamp::from_secs(1_800_000_000));
        let scenario = Scenario::from_toml(include_str!("../../crates/sim/src/scenarios/two-nodes.toml")).unwrap();
        let demo = SimulatedCluster::new(Sim::new(&scenario, 7, clock.now()), move || clock.now());
        let keys = ["ha-node-1", "ha-node-2"].map(NodeKey::new);
        let mut app = App::new(ClusterKind::Real, None, &keys, clock.now());
        let nodes = keys.map(|key| MonitoredNode {
            transport: Transport::Simulated(demo.clone(), key.clone()),
            key,
            options: FeedOptions::default(),
        });
        let (_pool, _, prompt) = NodePool::connect(nodes.into(), clock);
        let mut events = delayed(prompt, &[Feed::Corosync], delay);
        gather_data(&mut app, &mut events, clock, WAIT, |_| None).await;
        app
    }

    #[tokio::test(start_paused = true)]
    async fn slow_node_is_waited_for() {
        let app = read_with_delay(Duration::from_millis(1900)).await;
        assert!(app.session.live().views().values().all(|view| view.quorum.is_some()));
    }

    #[tokio::test(start_paused = true)]
    async fn each_verdict_is_unknown_while_data_of_a_node_is_missing() {
        let app = read_with_delay(WAIT * 2).await;
        let options = CheckOptions {
            if_unreachable: Verdict::Critical,
            with_fixes: false,
            ascii: true,
            took: WAIT,
            timeout: WAIT,
        };
        let text = check::result(&app.session, &options).text;
        assert!(text.starts_with("HATUI UNKNOWN: data of ha-node-2 incomplete |"), "{text}");
        assert_eq!(ClusterSummary::of("slow", &app.session).verdict, Verdict::Unknown);
        assert!(crate::report::json(app.session.live(), None, false, app.session.now()).contains(r#""exit_code": 3"#));
    }
}
