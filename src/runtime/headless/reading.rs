//! One reading of a cluster: the data of each node, the checks, and the open incident.

use core::pin::pin;
use core::time::Duration;

use tokio::time::{sleep_until, timeout, timeout_at};

use super::HeadlessSession;
use crate::error::UserError;
use crate::history::Period;
use crate::model::cluster::findings::delays::{LONGEST_DELAY, SHORT_WAIT};
use crate::model::{Freshness, View};
use crate::runtime::clock::instant;
use crate::runtime::history::read_history;
use crate::runtime::once;
use crate::runtime::progress_line::{Awaited, ProgressLine};
use crate::runtime::stream::print_notice;
use crate::session::{CheckScope, ClusterEvent, Recipient, Session};
use crate::wire::NodeKey;

/// The timeout for reading the journal and the times from disk.
const STATE_READ_TIMEOUT: Duration = Duration::from_secs(2);

/// How often nodes without watchers are read again while another node is late.
const REREAD_WAITING: Duration = Duration::from_secs(3);

/// The further wait of a person for a slow node.
const SLOW_NODE_TIMEOUT: Duration = Duration::from_mins(1);

/// How often they are read again while a problem may still pass.
const REREAD_SETTLING: Duration = Duration::from_millis(500);

/// The longest wait for the next answer in the check of fencing and failover.
const CHECK_TIMEOUT: Duration = Duration::from_secs(30);

/// The longest that a start waits for the history, because a service may be waiting for that start.
const HISTORY_BEFORE_START: Duration = Duration::from_secs(10);

/// The longest wait for a node whose status is late.
const DELAY_TIMEOUT: Duration = Duration::from_secs(5);

/// The part of a time limit that is kept for closing the connections.
const CLOSING: Duration = Duration::from_millis(500);

impl<A: Recipient> HeadlessSession<A> {
    /// Processes events until the data is complete or `wait` is over.
    pub(crate) async fn gather(&mut self, wait: Duration) {
        if let Ok(Some(past)) = timeout(STATE_READ_TIMEOUT, self.state.load_past()).await {
            self.send(past);
            for warning in timeout(STATE_READ_TIMEOUT, self.state.warnings()).await.unwrap_or_default() {
                self.progress.iter_mut().for_each(ProgressLine::erase);
                print_notice(&format!("hatui: {warning}"));
            }
        }
        self.wait_for_data(wait).await;
    }

    /// Like [`Self::gather`], for a command that checks afterwards. Where each node's status shows an idle cluster, the configuration and
    /// the equipment are read while the other feeds still arrive.
    pub(crate) async fn gather_and_read_ahead(&mut self, wait: Duration) {
        let end = instant() + wait;
        self.inner.session_mut().require_complete_data();
        let lacks_status = |session: &Session| session.live().views().values().any(|view| view.cib.is_none());
        self.wait_while(wait.min(REREAD_WAITING), |session| lacks_status(session) && !once::is_complete(session)).await;
        if !lacks_status(self.inner.session()) && self.inner.session().situation().is_cluster_idle() {
            let effects = self.inner.session_mut().check(CheckScope::Equipment);
            self.perform(effects);
        }
        self.gather(end - instant()).await;
    }

    /// Waits for the nodes whose data is incomplete, as long as they answer.
    pub(crate) async fn await_slow_nodes(&mut self) {
        let end = instant() + SLOW_NODE_TIMEOUT;
        while instant() < end {
            let session = self.inner.session();
            let answers = |node: &&str| {
                let view = session.live().views().get(&NodeKey::new(node));
                view.is_some_and(|view| view.freshness(session.now()) <= Freshness::Late)
            };
            let nodes: Vec<&str> = session.live().incomplete_nodes().into_iter().filter(answers).collect();
            if nodes.is_empty() {
                break;
            }
            self.await_next(Awaited::Nodes(nodes.join(", ")));
            self.pool.read_again();
            self.wait_for_data(REREAD_WAITING).await;
        }
        self.await_next(Awaited::Checks);
    }

    async fn wait_for_data(&mut self, wait: Duration) {
        let end = instant() + wait;
        self.inner.session_mut().require_complete_data();
        loop {
            let reread_at = end.min(instant() + REREAD_WAITING);
            while !once::is_complete(self.inner.session()) {
                let Ok(Some(event)) = timeout_at(reread_at, self.events.recv()).await else { break };
                self.send(event);
            }
            if once::is_complete(self.inner.session()) || instant() >= end {
                break;
            }
            self.pool.read_again();
        }
        self.send(ClusterEvent::Tick);
    }

    /// Waits until each problem is a finding or has passed, because the state is reported only once. `--wait` shortens that.
    pub(crate) async fn settle(&mut self) {
        let began = self.inner.session().now();
        let end =
            instant() + self.inner.session().query_limit().unwrap_or(LONGEST_DELAY).clamp(SHORT_WAIT, LONGEST_DELAY);
        while needs_more_time(self.inner.session(), began) {
            if instant() >= end {
                self.inner.session_mut().set_out_of_time(true);
                return self.send(ClusterEvent::Tick);
            }
            self.pool.read_again();
            self.wait_while(REREAD_SETTLING.min(end - instant()), |session| needs_more_time(session, began)).await;
            self.send(ClusterEvent::Tick);
        }
    }

    /// Waits for a late beat, so that a busy moment is no reason to refuse a command.
    pub(crate) async fn catch_up(&mut self) {
        self.wait_while(DELAY_TIMEOUT, |session| session.situation().is_delayed()).await;
    }

    /// Checks this once: within the limit of `--wait`, or else for as long as answers arrive.
    pub(crate) async fn check(&mut self, scope: CheckScope) {
        let effects = self.inner.session_mut().check(scope);
        self.perform(effects);
        self.await_checks().await;
    }

    async fn await_checks(&mut self) {
        let given = self.inner.session().query_limit();
        let limit = given.unwrap_or(CHECK_TIMEOUT);
        while self.inner.session().is_checking() {
            let open = self.inner.session().open_checks();
            self.wait_while(limit, |session| {
                session.is_checking() && (given.is_some() || session.open_checks() >= open)
            })
            .await;
            if given.is_some() || self.inner.session().open_checks() >= open {
                return self.time_out_check(limit);
            }
        }
    }

    /// Checks this once, and reads the open incident. A trouble that is known already is read beside the checks.
    pub(crate) async fn check_with_open_incident(&mut self, scope: CheckScope) {
        let effects = self.inner.session_mut().check(scope);
        self.perform(effects);
        if self.inner.session().live().newest_trouble().is_none() {
            self.await_checks().await;
        }
        self.read_open_incident(scope).await;
    }

    /// In trouble, reads the history of the connected nodes, and then what its open incident makes worth checking.
    pub(crate) async fn read_open_incident(&mut self, scope: CheckScope) {
        let session = self.inner.session();
        if session.live().newest_trouble().is_none() {
            return;
        }
        if scope == CheckScope::Failover && session.context.defers_checks() {
            self.inner.session_mut().take_history(Err("the cluster is still working; see `hatui history`"));
            return self.await_checks().await;
        }
        let mut nodes = self.pool.nodes();
        nodes.retain(|node| session.live().views().get(&node.key).is_some_and(View::is_connected));
        let usual = if scope == CheckScope::Nothing { HISTORY_BEFORE_START } else { CHECK_TIMEOUT };
        let (period, limit) = (Period::days_before(session.now(), 1), session.query_limit().unwrap_or(usual));
        let effects = self.inner.session_mut().check(scope);
        self.perform(effects);
        self.await_next(Awaited::History);
        let mut reading = pin!(timeout(limit, read_history(&nodes, period, self.clock, limit, None, |_| ())));
        let history = loop {
            tokio::select! {
                result = &mut reading => break result,
                Some(event) = self.events.recv() => self.send(event),
            }
        };
        let history = match history {
            Ok(result) => result.map_err(|error| error.in_one_line()),
            Err(_) => Err(format!("no answer within {} s; see `hatui history`", limit.as_secs())),
        };
        self.await_next(Awaited::Checks);
        // A node without watchers has sent nothing meanwhile.
        self.pool.read_again();
        self.wait_for_data(REREAD_WAITING).await;
        self.inner.session_mut().take_history(history.as_ref().map_err(String::as_str));
        self.check(scope).await;
    }

    fn time_out_check(&mut self, limit: Duration) {
        let effects = self.inner.session_mut().time_out_check(limit);
        self.perform(effects);
    }

    pub(crate) async fn wait_while(&mut self, limit: Duration, is_open: impl Fn(&Session) -> bool) {
        let end = instant() + limit;
        while is_open(self.inner.session()) && instant() < end {
            // A check that runs no command waits for a late node. Only a tick shows that its heartbeat is back.
            let is_simulating = self.inner.session().open_checks() > 0 && self.inner.session().has_running_commands();
            let event = tokio::select! {
                event = self.events.recv() => event,
                // Each tick rebuilds the state, so their cost during a simulation would grow with the square of the cluster.
                _ = self.tick.tick(), if !is_simulating => Some(ClusterEvent::Tick),
                () = sleep_until(end) => Some(ClusterEvent::Tick),
            };
            let Some(event) = event else { return };
            self.send(event);
        }
    }

    /// Closes the connections within the time that [`read_within`] has left.
    pub(crate) async fn stop_quickly(self) {
        let _ = timeout(CLOSING, self.stop()).await;
    }
}

/// Opens a session and reads the cluster as `hatui status` does, or as far as a time limit allows.
pub(crate) async fn read_within(
    limit: Duration,
    open: impl Future<Output = Result<HeadlessSession, UserError>>,
) -> Result<HeadlessSession, UserError> {
    let end = instant() + limit.saturating_sub(CLOSING);
    let mut session = timeout_at(end, open).await.map_err(|_| {
        UserError::unknown(
            format!("timeout {} s", limit.as_secs()),
            "crm_node does not answer on this host",
            "name the nodes with --node",
        )
    })??;
    let reading = async {
        // A dead node can use up the whole time, so the check of the others waits only for a part of it.
        session.gather(limit / 4).await;
        let effects = session.inner.check(CheckScope::Failover);
        session.perform(effects);
        session.wait_for_data(limit).await;
        session.settle().await;
        session.wait_while(limit, |session| session.is_checking() || awaits_status_for_failover(session)).await;
    };
    if timeout_at(end, reading).await.is_err() {
        session.inner.set_out_of_time(true);
        session.time_out_check(limit);
    }
    session.send(ClusterEvent::Tick);
    // The findings of this answer are made. A session that goes on has time for the next ones.
    session.inner.set_out_of_time(false);
    Ok(session)
}

/// The check of the failover rests while the status is overdue, as it can be for a moment on a busy node.
fn awaits_status_for_failover(session: &Session) -> bool {
    let has_status = |view: &View| view.is_connected() && view.status().is_some();
    let cluster = session.live();
    cluster.awaits_failover() && !session.situation().is_fresh() && cluster.views().values().any(has_status)
}

fn needs_more_time(session: &Session, began: crate::wire::Stamp) -> bool {
    !session.live().is_recorded() && session.live().needs_more_time(began, session.now())
}

#[cfg(test)]
mod tests {
    use tokio::sync::mpsc;

    use super::*;
    use crate::model::{Feed, FencePair, NodeName};
    use crate::observe::FeedOptions;
    use crate::runtime::clock::Clock;
    use crate::runtime::headless::StepResult;
    use crate::runtime::node_task::MonitoredNode;
    use crate::runtime::state::StateDir;
    use crate::session::ClusterKind;
    use crate::sim::{Scenario, Sim};
    use crate::transport::{Lane, SimulatedCluster, Transport};
    use crate::wire::{Argv, Stamp};

    async fn gathered(limit: Option<Duration>) -> HeadlessSession {
        gathered_from("two-nodes", ["ha-node-1", "ha-node-2"], limit).await
    }

    async fn gathered_from<const N: usize>(
        scenario: &str,
        nodes: [&str; N],
        limit: Option<Duration>,
    ) -> HeadlessSession {
        let mut session = started(scenario, nodes, limit);
        session.gather(Duration::from_secs(10)).await;
        session
    }

    fn started<const N: usize>(scenario: &str, nodes: [&str; N], limit: Option<Duration>) -> HeadlessSession {
        let clock = Clock::starting_at(Stamp::from_secs(1_800_000_000));
        let scenario = Scenario::named(scenario).unwrap();
        let demo = SimulatedCluster::new(Sim::new(&scenario, 7, clock.now()), move || clock.now());
        let keys = nodes.map(NodeKey::new);
        let mut session = Session::new(ClusterKind::Real, None, &keys, clock.now());
        session.limit_queries(limit);
        let nodes = keys.map(|key| MonitoredNode {
            transport: Transport::Simulated(demo.clone(), key.clone()),
            key,
            options: FeedOptions::default(),
        });
        HeadlessSession::start(session, nodes.into(), clock, StateDir::nowhere())
    }

    /// The seconds after which the wait ends, and whether the data is complete, if `feeds` of ha-node-2 are `delay` seconds late.
    async fn wait_for_late(feeds: &'static [Feed], delay: u64) -> (u64, bool) {
        let mut session = started("two-nodes", ["ha-node-1", "ha-node-2"], None);
        session.events = once::tests::delayed(session.events, feeds, Duration::from_secs(delay));
        let began = instant();
        session.gather(Duration::from_secs(10)).await;
        assert_eq!(session.inner.live().incomplete_nodes(), ["ha-node-2"]);
        session.await_slow_nodes().await;
        ((instant() - began).as_secs(), once::is_complete(session.inner.session()))
    }

    #[tokio::test(start_paused = true)]
    async fn progress_line_has_a_trouble_before_any_check_and_never_a_yes() {
        let line = |session: &HeadlessSession| {
            crate::runtime::progress_line::text(&Awaited::Checks, session.inner.live(), "…")
        };
        let mut sound = started("two-nodes", ["ha-node-1", "ha-node-2"], None);
        while !once::is_complete(sound.inner.session()) {
            let event = sound.events.recv().await.unwrap();
            sound.send(event);
            assert_eq!(line(&sound), None);
        }
        let broken = gathered_from("split-brain", ["ha-node-1", "ha-node-2"], None).await;
        assert!(
            line(&broken).is_some_and(|line| line.starts_with("checking … CRITICAL: ") && line.contains("split brain"))
        );
    }

    #[tokio::test(start_paused = true)]
    async fn slow_node_is_awaited_while_it_answers_but_not_for_ever() {
        assert!(matches!(wait_for_late(&[Feed::Corosync], 25).await, (25..28, true)));
        assert!(matches!(wait_for_late(&[Feed::Corosync], 1000).await, (70..74, false)));
        assert!(matches!(wait_for_late(&Feed::ALL, 1000).await, (10, false)));
    }

    #[tokio::test(start_paused = true)]
    async fn one_answer_asks_each_fencer_once_unless_it_contradicts_the_configuration() {
        let nodes = ["ha-node-1", "ha-node-2", "ha-node-3"];
        let mut session = gathered_from("three-nodes", nodes, None).await;
        session.inner.check_with_readers();
        session.check(CheckScope::Equipment).await;
        session.check(CheckScope::Fencing).await;
        let mut readiness = session.inner.live().readiness().clone();
        assert!(readiness.listed.keys().map(|pair| pair.user.as_str()).eq(nodes));

        let further = FencePair { user: NodeName::new("ha-node-3"), target: NodeName::new("ha-node-1") };
        assert!(readiness.is_list_known(&further));
        for (_, devices) in readiness.listed.iter_mut().filter(|(pair, _)| pair.user == further.user) {
            devices.clear();
        }
        assert!(!readiness.is_list_known(&further));
    }

    /// A session whose check has begun while the heartbeats of all nodes are late.
    async fn checking_with_late_beats() -> HeadlessSession {
        let mut session = gathered(None).await;
        tokio::time::sleep(Duration::from_secs(4)).await;
        session.send(ClusterEvent::Tick);
        assert!(session.inner.situation().command_node(&[]).is_none());
        let effects = session.inner.check(CheckScope::Failover);
        session.perform(effects);
        assert!(session.inner.open_checks() > 0);
        session
    }

    #[tokio::test(start_paused = true)]
    async fn command_has_a_node_again_after_a_late_beat() {
        let mut session = checking_with_late_beats().await;
        session.catch_up().await;
        assert!(session.inner.situation().command_node(&[]).is_some());
    }

    #[tokio::test(start_paused = true)]
    async fn check_goes_on_after_a_late_beat() {
        let mut session = checking_with_late_beats().await;
        // The lists of fence devices arrive before the heartbeats, so only the simulations are left.
        while session.inner.has_running_commands() {
            if let ended @ ClusterEvent::Ran { .. } = session.events.recv().await.unwrap() {
                session.send(ended);
            }
        }
        assert!(session.inner.open_checks() > 0);

        session.wait_while(Duration::from_secs(10), |session| session.open_checks() > 0).await;
        assert_eq!(session.inner.open_checks(), 0);
    }

    #[tokio::test(start_paused = true)]
    async fn check_obeys_the_given_limit_and_says_that_it_timed_out() {
        let limit = Duration::from_millis(20);
        let mut session = gathered(Some(limit)).await;
        let began = instant();
        session.check(CheckScope::Failover).await;
        assert!(instant() - began < 2 * limit);
        let report = crate::report::json(session.inner.live(), None, true, session.inner.now());
        assert!(report.contains("no simulation (timed out"), "{report}");
    }

    /// The same events, but those that `is_held` selects arrive only after this time.
    fn hold_back(
        session: &mut HeadlessSession,
        time: Duration,
        mut is_held: impl FnMut(&ClusterEvent) -> bool + Send + 'static,
    ) {
        let (sender, events) = mpsc::channel(1000);
        let mut prompt = core::mem::replace(&mut session.events, events);
        let due = instant() + time;
        tokio::spawn(async move {
            let mut held = Vec::new();
            while let Some(event) = prompt.recv().await {
                held.push(event);
                for event in held.extract_if(.., |event| instant() >= due || !is_held(event)) {
                    let _ = sender.try_send(event);
                }
            }
        });
    }

    async fn is_checked_in_one_answer(session: HeadlessSession) -> bool {
        let session = read_within(Duration::from_secs(30), async { Ok(session) }).await.unwrap();
        session.inner.live().is_failover_checked()
    }

    #[tokio::test(start_paused = true)]
    async fn one_answer_checks_again_if_the_configuration_changes_meanwhile() {
        let mut session = gathered(None).await;
        hold_back(&mut session, Duration::from_secs(5), |event| matches!(event, ClusterEvent::Ran { .. }));
        let transport = session.pool.nodes().remove(0).transport;
        tokio::spawn(async move {
            tokio::time::sleep(Duration::from_secs(1)).await;
            let change = Argv::new("crm_attribute").args(["-t", "crm_config", "-n", "cluster-delay", "-v", "70s"]);
            let limit = Duration::from_secs(5);
            transport.connect(limit).await.unwrap().run(&change, Lane::Command, limit).await
        });
        assert!(is_checked_in_one_answer(session).await);
    }

    #[tokio::test(start_paused = true)]
    async fn one_answer_waits_for_a_status_that_becomes_overdue_during_the_check() {
        let mut session = gathered(None).await;
        hold_back(&mut session, Duration::from_secs(9), |_| true);
        assert!(is_checked_in_one_answer(session).await);
    }

    #[tokio::test(start_paused = true)]
    async fn session_that_goes_on_after_a_timeout_has_its_whole_delays() {
        let session = gathered(None).await;
        let session = read_within(Duration::ZERO, async { Ok(session) }).await.unwrap();
        assert!(!session.inner.live().is_out_of_time());
    }

    #[tokio::test(start_paused = true)]
    async fn session_ends_when_app_quits() {
        let clock = Clock::starting_at(Stamp::from_secs(1_800_000_000));
        let session = Session::new(ClusterKind::Real, None, &[], clock.now());
        let mut session = HeadlessSession::start(session, Vec::new(), clock, StateDir::nowhere());
        assert_eq!(session.step().await, StepResult::Handled);
        session.send(ClusterEvent::Terminate);
        assert_eq!(session.step().await, StepResult::Ended);
    }
}
