//! The public names of release 0.1.0 that have changed. Each public module re-exports its part of them.
#![expect(missing_docs, reason = "each deprecation names the item that is documented")]

pub(crate) mod action {
    pub use crate::action::FenceAction as FenceHow;
    pub use crate::action::OutageTimeline as Course;
    pub use crate::action::ServiceOutage as Outage;
    pub use crate::action::SyntaxError as WordsError;
}

pub(crate) mod action_whatif {
    pub use crate::action::whatif::ResourceOutcome as Fate;
}

pub(crate) mod app {
    pub use crate::app::Actions as Acts;
    pub use crate::app::KeyTarget as Aim;
    pub use crate::app::Queries as Inquiries;
    pub use crate::app::Query as Inquiry;
}

pub(crate) mod cli {
    pub use crate::cli::QueryArgs as Looking;
}

pub(crate) mod model {
    pub use crate::model::ClusterState as Picture;
    pub use crate::model::ConnectionEnd as TieEnd;
    pub use crate::model::ConnectionError as Trouble;
    pub use crate::model::ConnectionErrorKind as TroubleKind;
    pub use crate::model::DrbdConnection as Tie;
    pub use crate::model::LEASE_LIFETIME as LEASE_LASTS;
    pub use crate::model::LogEvent as Happening;
    pub use crate::model::NodeConnection as Sight;
    pub use crate::model::Observed as Seen;
    pub use crate::model::Placement as Places;
    pub use crate::model::VolumeCopy as Copy;
    pub use crate::model::placements_of as places_of;
}

pub(crate) mod observe {
    pub use crate::observe::connection_error as connection_trouble;
    pub use crate::observe::tool_error as tool_trouble;
}

pub(crate) mod provision {
    pub use crate::provision::ExpectedDisk as Blank;
    pub use crate::provision::FailoverTest as Proof;
    pub use crate::provision::NewKeys as Fresh;
    pub use crate::provision::Probe as Seen;
    pub use crate::provision::SpecError as Wrong;
    pub use crate::provision::TestEvent as ProofNews;
    pub use crate::provision::TestOrder as ProofOrder;
    pub use crate::provision::TestOutcome as ProofOutcome;
    pub use crate::provision::is_tested as is_proved;
    pub use crate::provision::record_failover_test as record_proof;
}

pub(crate) mod report {
    pub use crate::report::failover_test_json as proof_json;
    pub use crate::report::failover_test_text as proof_text;
}

pub(crate) mod runtime {
    pub use crate::runtime::NodePool as Crew;
    pub use crate::runtime::appearance_for as look_of;
    pub use crate::runtime::effects as deeds;
    pub use crate::runtime::node_task as keeper;
}

pub(crate) mod runtime_select {
    pub use crate::runtime::select::HostPaths as Places;
}

pub(crate) mod ui {
    pub use crate::ui::Appearance as Look;
}

impl crate::action::Execution {
    #[deprecated(since = "0.2.0", note = "use `poll`")]
    pub fn look(&mut self, situation: crate::action::Situation<'_>) -> Vec<crate::action::Order> {
        self.poll(situation)
    }
}

impl crate::action::Expect {
    #[deprecated(since = "0.2.0", note = "use `description`")]
    pub fn words(&self) -> String {
        self.description()
    }
}

impl crate::action::Left {
    #[deprecated(since = "0.2.0", note = "use `description`")]
    pub fn words(&self) -> String {
        self.description()
    }
}

impl crate::action::Preview {
    #[deprecated(since = "0.2.0", note = "use `placements`")]
    pub fn places(&self) -> Option<crate::model::Placement> {
        self.placements()
    }

    #[deprecated(since = "0.2.0", note = "use `first_placements`")]
    pub fn places_at_first(&self) -> Option<crate::model::Placement> {
        self.first_placements()
    }
}

impl crate::action::preview::Item {
    #[deprecated(since = "0.2.0", note = "use `args`")]
    pub fn words(&self) -> Vec<String> {
        self.args()
    }
}

impl crate::action::rolling::Rolling {
    #[deprecated(since = "0.2.0", note = "use `poll`")]
    pub fn look(&mut self, situation: crate::action::Situation<'_>, acting: bool) -> crate::action::rolling::Next {
        self.poll(situation, acting)
    }
}

impl crate::action::why::Reason {
    #[deprecated(since = "0.2.0", note = "use `description`")]
    pub fn words(&self) -> String {
        self.description()
    }
}

impl crate::app::App {
    #[deprecated(since = "0.2.0", note = "use `actions`")]
    pub fn acts(&self) -> &crate::app::Actions {
        self.actions()
    }

    #[deprecated(since = "0.2.0", note = "use `queries`")]
    pub fn inquiries(&self) -> &crate::app::Queries {
        self.queries()
    }

    #[deprecated(since = "0.2.0", note = "use `query`")]
    pub fn inquire(
        &mut self,
        asked: crate::app::Asked,
        questions: Vec<crate::action::whatif::Question>,
    ) -> Vec<crate::app::Effect> {
        self.query(asked, questions)
    }

    #[deprecated(since = "0.2.0", note = "use `cancel_query`")]
    pub fn stop_inquiring(&mut self, asked: crate::app::Asked) {
        self.cancel_query(asked);
    }
}

impl crate::app::Line {
    #[deprecated(since = "0.2.0", note = "use `text`")]
    pub fn words(&self) -> String {
        self.text()
    }
}

impl crate::app::Screen {
    #[deprecated(since = "0.2.0", note = "use `is_stable`")]
    pub fn has_stood(&self, aim: crate::app::KeyTarget, now: crate::wire::Stamp) -> bool {
        self.is_stable(aim, now)
    }
}

impl crate::model::Afterwards {
    #[deprecated(since = "0.2.0", note = "use `placements`")]
    pub fn places(&self) -> crate::model::Placement {
        self.placements()
    }
}

impl crate::model::Cluster {
    #[deprecated(since = "0.2.0", note = "use `state`")]
    pub fn picture(&self) -> &crate::model::ClusterState {
        self.state()
    }
}

impl crate::model::Primitive {
    #[deprecated(since = "0.2.0", note = "use `problems`")]
    pub fn troubles(&self) -> impl Iterator<Item = &'static str> {
        self.problems()
    }
}

impl crate::provision::Apply {
    #[deprecated(since = "0.2.0", note = "use `push_output`")]
    pub fn says(&mut self, tag: crate::action::RunTag, bytes: &[u8]) {
        self.push_output(tag, bytes);
    }
}

impl crate::provision::Plan {
    #[deprecated(since = "0.2.0", note = "use `estimate`")]
    pub fn lasts(&self) -> core::time::Duration {
        self.estimate()
    }
}

impl crate::provision::FailoverTest {
    #[deprecated(since = "0.2.0", note = "use `poll`")]
    pub fn look(
        &mut self,
        situation: crate::action::Situation<'_>,
        stopwatch: &crate::action::Stopwatch,
    ) -> Option<crate::provision::TestOrder> {
        self.poll(situation, stopwatch)
    }
}

impl crate::provision::Spec {
    #[deprecated(since = "0.2.0", note = "use `machine_ids`")]
    pub fn places(&self) -> Vec<crate::provision::Place> {
        self.machine_ids()
    }
}

impl crate::sim::machines::SimulatedMachines {
    #[deprecated(since = "0.2.0", note = "use `last_duration`")]
    pub fn lasted(&self) -> core::time::Duration {
        self.last_duration()
    }
}

impl crate::steps::Ended<'_> {
    #[deprecated(since = "0.2.0", note = "use `summary`")]
    pub fn words(&self) -> String {
        self.summary()
    }
}

impl<J: Clone> crate::steps::Run<J> {
    #[deprecated(since = "0.2.0", note = "use `poll`")]
    pub fn look(&mut self, checks: &mut impl crate::steps::Checks<J>) -> Vec<crate::steps::Order<J>> {
        self.poll(checks)
    }
}

impl crate::ui::PaneArea {
    #[deprecated(since = "0.2.0", note = "use `visible_rows`")]
    pub fn places<'a>(
        &'a self,
        app: &'a crate::app::App,
    ) -> impl Iterator<Item = (usize, &'a crate::app::Row, ratatui::layout::Rect)> {
        self.visible_rows(app)
    }
}

impl crate::wire::Argv {
    #[deprecated(since = "0.2.0", note = "use `as_slice`")]
    pub fn words(&self) -> &[String] {
        self.as_slice()
    }
}
