//! A whole failover test: the monitor for it, the test, and what it leaves on the nodes.

use core::cell::Cell;
use std::path::Path;
use std::sync::Arc;

use super::failover_test::{run_all, test_failover};
use super::{Connections, Log, TestView, scenario_from_spec};
use crate::app::App;
use crate::error::UserError;
use crate::model::cluster::headline::{headline, verdict_word};
use crate::provision::failover_test::FailoverTest;
use crate::provision::failover_test::TestPart;
use crate::provision::spec::Spec;
use crate::provision::{Facts, record_failover_test};
use crate::runtime::Clock;
use crate::runtime::headless::HeadlessSession;
use crate::runtime::reader::ReadMode;
use crate::runtime::state::StateDir;
use crate::session::{ClusterKind, DurationRecord};
use crate::sim::Sim;
use crate::text::clock::rfc3339;
use crate::transport::SimulatedCluster;

/// A failover test that is about to run.
pub(crate) struct TestRun {
    pub(crate) spec: Arc<Spec>,
    pub(crate) facts: Facts,
    pub(crate) clock: Clock,
    pub(crate) view: TestView,
}

/// A failover test that has ended.
pub(crate) struct EndedTest {
    pub(crate) test: FailoverTest,
    /// The state of the cluster afterwards, in one line.
    pub(crate) state: String,
    /// Why the test records or the time of the test could not be removed or written.
    pub(crate) errors: Vec<String>,
}

/// The cluster of the demo after its failover test. The monitor continues with it.
pub(crate) struct TestedCluster {
    pub(crate) cluster: SimulatedCluster,
    /// What the test has measured, oldest first.
    pub(crate) times: Vec<DurationRecord>,
}

impl TestRun {
    /// Runs parts of the test on real machines. `folder`: where the log is.
    pub(crate) async fn on_machines(
        self,
        connections: &Arc<Connections>,
        parts: &[TestPart],
        folder: &Path,
        state: StateDir,
    ) -> Result<EndedTest, UserError> {
        let Self { spec, facts, clock, mut view } = self;
        let log = Log::of(&spec.name, folder, clock)?;
        let mut session = connections.monitor(&spec.name, state).await;
        let mut test = FailoverTest::new(&spec, facts.clone(), parts, clock.now());
        Box::pin(test_failover(&mut test, &mut session, connections, clock, Some(&log), &mut view)).await;
        let cluster = session.inner.session.live();
        let state = format!("{}: {}", verdict_word(cluster), headline(cluster, session.inner.session.now()));
        session.stop().await;
        let mut errors = Vec::new();
        for step in test.cleaning() {
            errors.extend(run_all(connections, [step]).await.err());
        }
        if test.has_failed_over() {
            errors.extend(run_all(connections, record_failover_test(&spec, &facts, &rfc3339(clock.now()))).await.err());
        }
        Ok(EndedTest { test, state, errors })
    }

    /// Runs the test of the demo: a move and two fencings on a simulated cluster.
    pub(super) async fn simulated(self, tested: &Cell<Option<TestedCluster>>) -> Result<EndedTest, UserError> {
        let Self { spec, facts, clock, mut view } = self;
        let sim = Sim::with_records(&scenario_from_spec(&spec)?, 1, clock.now());
        let cluster = SimulatedCluster::new(sim, move || clock.now());
        let connections = Arc::new(Connections::simulated_cluster(&cluster, spec.names(), clock));
        let app = App::new(ClusterKind::Simulated(spec.name.clone()), None, &cluster.nodes(), clock.now());
        let mut session =
            HeadlessSession::connect(app, connections.watched(), clock, StateDir::nowhere(), ReadMode::Watch);
        let parts = [TestPart::Move, TestPart::FenceSecondary, TestPart::FencePrimary];
        let mut test = FailoverTest::new(&spec, facts, &parts, clock.now());
        Box::pin(test_failover(&mut test, &mut session, &connections, clock, None, &mut view)).await;

        let mut times: Vec<_> = session.inner.session.ledger().entries().map(|entry| entry.record.clone()).collect();
        times.reverse();
        session.stop().await;
        tested.set(Some(TestedCluster { cluster, times }));
        Ok(EndedTest { test, state: String::new(), errors: Vec::new() })
    }
}
