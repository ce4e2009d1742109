//! The public names of release 0.1.0 that have changed. Each public module re-exports its part of them.
#![expect(missing_docs, reason = "each deprecation names the item that is documented")]

mod draft;

pub(crate) mod action {
    pub use crate::action::ActionPlan as Plan;
    pub use crate::action::ActionStep as Step;
    pub use crate::action::ActionTarget as Of;
    pub use crate::action::ActionVerdict as Verdict;
    pub use crate::action::BasisChange as Moved;
    pub use crate::action::ExecutionOrder as Order;
    pub use crate::action::ExecutionProgress as Progress;
    pub use crate::action::ExpectResult as Held;
    pub use crate::action::FenceAction as FenceHow;
    pub use crate::action::OutagePhase as Phase;
    pub use crate::action::OutageTimeline as Course;
    pub use crate::action::PhaseMark as Mark;
    pub use crate::action::PreviewRequest as Request;
    pub use crate::action::RemainingResource as Still;
    pub use crate::action::RemarkLevel as Level;
    pub use crate::action::ServiceOutage as Outage;
    pub use crate::action::StepNode as At;
    pub use crate::action::SyntaxError as WordsError;
    pub use crate::action::TemporaryChange as Left;
    pub use crate::action::TimeRange as Moment;
}

pub(crate) mod action_preview {
    pub use crate::action::preview::PreviewStep as Item;
}

pub(crate) mod action_rolling {
    pub use crate::action::rolling::RollingNode as Stop;
    pub use crate::action::rolling::RollingNodeState as StopState;
    pub use crate::action::rolling::RollingPhase as Phase;
    pub use crate::action::rolling::RollingRequest as Next;
}

pub(crate) mod action_whatif {
    pub use crate::action::whatif::AnswerReason as Reason;
    pub use crate::action::whatif::MatrixRow as Row;
    pub use crate::action::whatif::ResourceOutcome as Fate;
    pub use crate::action::whatif::ServiceOutcome as Service;
    pub use crate::action::whatif::command_node as asked;
}

pub(crate) mod action_why {
    pub use crate::action::why::NodeAnswer as Place;
    pub use crate::action::why::PlacementStatus as Standing;
    pub use crate::action::why::WhyAnswer as Why;
}

pub(crate) mod app {
    pub use crate::app::Actions as Acts;
    pub use crate::app::ClusterKind as Source;
    pub use crate::app::CommandEntry as Entry;
    pub use crate::app::CopiesQuery as Copies;
    pub use crate::app::CurrentAction as Current;
    pub use crate::app::DurationRecord as PastTime;
    pub use crate::app::HelpGroup as Group;
    pub use crate::app::KeyTarget as Aim;
    pub use crate::app::LogSubject as LogsOf;
    pub use crate::app::MAX_COMPLETIONS as OFFERED;
    pub use crate::app::MIN_SIZE as NEEDED;
    pub use crate::app::NodeJob as Job;
    pub use crate::app::Queries as Inquiries;
    pub use crate::app::Query as Inquiry;
    pub use crate::app::QueryKind as Asked;
    pub use crate::app::StatusLine as Aside;
}

pub(crate) mod cli {
    pub use crate::cli::ActionArgs as Action;
    pub use crate::cli::CliCommand as Command;
    pub use crate::cli::ConfirmArgs as Confirming;
    pub use crate::cli::QueryArgs as Looking;
}

pub(crate) mod error {
    pub use crate::error::UserErrorKind as Kind;
}

pub(crate) mod model {
    pub use crate::model::BundleReplica as Replica;
    pub use crate::model::ClusterState as Picture;
    pub use crate::model::CompletedOperation as Operation;
    pub use crate::model::ConnectionEnd as TieEnd;
    pub use crate::model::ConnectionError as Trouble;
    pub use crate::model::ConnectionErrorKind as TroubleKind;
    pub use crate::model::CopyPair as Pair;
    pub use crate::model::DrbdConnection as Tie;
    pub use crate::model::DrbdVolume as Volume;
    pub use crate::model::LEASE_LIFETIME as LEASE_LASTS;
    pub use crate::model::LeftoverKind as LeftOver;
    pub use crate::model::LogEvent as Happening;
    pub use crate::model::NodeConnection as Sight;
    pub use crate::model::Observed as Seen;
    pub use crate::model::Placement as Places;
    pub use crate::model::PreviewOutput as Previewed;
    pub use crate::model::PromotionRisk as Doubt;
    pub use crate::model::ReachableLink as ReachedLink;
    pub use crate::model::ReachablePeers as Reach;
    pub use crate::model::RemainingCopies as Remaining;
    pub use crate::model::ResourceConfig as Configured;
    pub use crate::model::Resync as Sync;
    pub use crate::model::SimulatedStatus as Afterwards;
    pub use crate::model::SplitSide as Side;
    pub use crate::model::ToolFailure as Failing;
    pub use crate::model::VerifyResult as Verified;
    pub use crate::model::VolumeCopy as Copy;
    pub use crate::model::cluster_mismatch as strangers;
    pub use crate::model::placements_of as places_of;
}

pub(crate) mod model_findings {
    pub use crate::model::findings::RuleResult as Judgement;
}

pub(crate) mod model_units {
    pub use crate::model::units::format_seconds as whole;
}

pub(crate) mod observe {
    pub use crate::observe::connection_error as connection_trouble;
    pub use crate::observe::read_permission_hint as permit_reading;
    pub use crate::observe::tool_error as tool_trouble;
}

pub(crate) mod provision {
    pub use super::draft::Draft;
    pub use super::draft::adopt;
    pub use crate::provision::ApplyOutcome as Outcome;
    pub use crate::provision::DrbdCopy as Replica;
    pub use crate::provision::ExpectedDisk as Blank;
    pub use crate::provision::FailoverTest as Proof;
    pub use crate::provision::MachineId as Place;
    pub use crate::provision::ModuleSource as Source;
    pub use crate::provision::NewKeys as Fresh;
    pub use crate::provision::PassedTest as Passed;
    pub use crate::provision::PlanState as State;
    pub use crate::provision::Probe as Seen;
    pub use crate::provision::RunningStep as Current;
    pub use crate::provision::SpecError as Wrong;
    pub use crate::provision::TestEvent as ProofNews;
    pub use crate::provision::TestOrder as ProofOrder;
    pub use crate::provision::TestOutcome as ProofOutcome;
    pub use crate::provision::TestPart as Part;
    pub use crate::provision::is_tested as is_proved;
    pub use crate::provision::record_failover_test as record_proof;
}

pub(crate) mod report {
    pub use crate::report::JsonError as Failed;
    pub use crate::report::failover_test_json as proof_json;
    pub use crate::report::failover_test_text as proof_text;
}

pub(crate) mod runtime {
    pub use crate::runtime::NodePool as Crew;
    pub use crate::runtime::appearance_for as look_of;
    pub use crate::runtime::effects as deeds;
    pub use crate::runtime::node_task as keeper;
}

pub(crate) mod runtime_backoff {
    pub use crate::runtime::backoff::REFUSED_PAUSE as REFUSED;
}

pub(crate) mod runtime_node_task {
    pub use crate::runtime::node_task::EventSender as Events;
    pub use crate::runtime::node_task::MonitoredNode as Watched;
    pub use crate::runtime::node_task::NodeOrder as Order;
    pub use crate::runtime::node_task::node_task as keep;
}

pub(crate) mod runtime_runs {
    pub use crate::runtime::runs::RunRequest as Ask;
}

pub(crate) mod runtime_select {
    pub use crate::runtime::select::HostPaths as Places;
}

pub(crate) mod runtime_state {
    pub use crate::runtime::state::PendingWrite as Written;
    pub use crate::runtime::state::StateDir as State;
}

pub(crate) mod runtime_terminal {
    pub use crate::runtime::terminal::TerminalGuard as Guard;
    pub use crate::runtime::terminal::restore as give_back;
}

pub(crate) mod sim {
    pub use crate::sim::FaultMenuEntry as FaultOffer;
    pub use crate::sim::FaultTarget as What;
    pub use crate::sim::SimulateOutput as Simulated;
    pub use crate::sim::Unsupported as Outside;
}

pub(crate) mod sim_machines {
    pub use crate::sim::machines::InitialMachine as Before;
    pub use crate::sim::machines::PriorCluster as Past;
    pub use crate::sim::machines::StepCompletion as Done;
    pub use crate::sim::machines::StepFault as Mishap;
    pub use crate::sim::machines::Violation as Breach;
}

pub(crate) mod steps {
    pub use crate::steps::JobResult as Ended;
    pub use crate::steps::JournalRecord as Record;
    pub use crate::steps::RunOrder as Order;
    pub use crate::steps::RunStep as Step;
    pub use crate::steps::StepStage as Stage;
    pub use crate::steps::UnsureCause as Missed;
    pub use crate::steps::WaitState as Waited;
}

pub(crate) mod transport {
    pub use crate::transport::NoSuchFault as Broken;
}

pub(crate) mod ui {
    pub use crate::ui::Appearance as Look;
    pub use crate::ui::DetailsArea as Aside;
}

pub(crate) mod wizard {
    pub use crate::wizard::Discovery as Found;
    pub use crate::wizard::WizardEffect as Effect;
    pub use crate::wizard::WizardEvent as Event;
    pub use crate::wizard::WizardPage as Page;
    pub use crate::wizard::WizardPlanFn as Planner;
    pub use crate::wizard::WizardView as View;
}

impl crate::action::Basis {
    #[deprecated(since = "0.2.0", note = "use `changed_facts`")]
    pub fn moved(
        &self,
        relies_on: &[crate::model::FactKey],
        situation: crate::action::Situation<'_>,
    ) -> Vec<crate::action::BasisChange> {
        self.changed_facts(relies_on, situation)
    }
}

impl crate::action::Execution {
    #[deprecated(since = "0.2.0", note = "use `poll`")]
    pub fn look(&mut self, situation: crate::action::Situation<'_>) -> Vec<crate::action::ExecutionOrder> {
        self.poll(situation)
    }
}

impl crate::action::Expect {
    #[deprecated(since = "0.2.0", note = "use `description`")]
    pub fn words(&self) -> String {
        self.description()
    }
}

impl crate::action::TemporaryChange {
    #[deprecated(since = "0.2.0", note = "use `description`")]
    pub fn words(&self) -> String {
        self.description()
    }
}

impl crate::action::ActionPlan {
    #[deprecated(since = "0.2.0", note = "use `with_configuration`")]
    #[must_use]
    pub fn informed(self, skeleton: &crate::model::Skeleton) -> Self {
        self.with_configuration(skeleton)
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

impl crate::action::preview::PreviewStep {
    #[deprecated(since = "0.2.0", note = "use `args`")]
    pub fn words(&self) -> Vec<String> {
        self.args()
    }
}

impl crate::action::rolling::Rolling {
    #[deprecated(since = "0.2.0", note = "use `poll`")]
    pub fn look(
        &mut self,
        situation: crate::action::Situation<'_>,
        acting: bool,
    ) -> crate::action::rolling::RollingRequest {
        self.poll(situation, acting)
    }

    #[deprecated(since = "0.2.0", note = "use `proceed`")]
    pub fn go_on(&mut self, situation: crate::action::Situation<'_>) -> crate::action::rolling::RollingRequest {
        self.proceed(situation)
    }
}

impl crate::action::why::Reason {
    #[deprecated(since = "0.2.0", note = "use `description`")]
    pub fn words(&self) -> String {
        self.description()
    }
}

impl crate::app::App {
    #[deprecated(since = "0.2.0", note = "use `action_status`")]
    pub fn aside(&self) -> Option<crate::app::StatusLine> {
        self.action_status()
    }

    #[deprecated(since = "0.2.0", note = "use `exit_messages`")]
    pub fn parting(&self) -> Vec<String> {
        self.exit_messages()
    }

    #[deprecated(since = "0.2.0", note = "use `last_similar`")]
    pub fn last_like(&self, intent: &crate::action::Intent) -> Option<&crate::app::DurationRecord> {
        self.last_similar(intent)
    }

    #[deprecated(since = "0.2.0", note = "use `actions`")]
    pub fn acts(&self) -> &crate::app::Actions {
        self.actions()
    }

    #[deprecated(since = "0.2.0", note = "use `plan_action`")]
    pub fn intend(&mut self, intent: &crate::action::Intent) -> Vec<crate::app::Effect> {
        self.plan_action(intent)
    }

    #[deprecated(since = "0.2.0", note = "use `leftovers`")]
    pub fn left_behind(&self) -> Vec<&crate::action::JournalEntry> {
        self.leftovers()
    }

    #[deprecated(since = "0.2.0", note = "use `clear_preview`")]
    pub fn if_cleared(&self, id: &crate::model::Text) -> Option<&Result<crate::model::Simulation, crate::model::Text>> {
        self.clear_preview(id)
    }

    #[deprecated(since = "0.2.0", note = "use `query_logs`")]
    pub fn ask_logs(&mut self, of: crate::app::LogSubject) -> Vec<crate::app::Effect> {
        self.query_logs(of)
    }

    #[deprecated(since = "0.2.0", note = "use `query_why`")]
    pub fn ask_why(&mut self, resource: &crate::model::ResourceId) -> Vec<crate::app::Effect> {
        self.query_why(resource)
    }

    #[deprecated(since = "0.2.0", note = "use `queries`")]
    pub fn inquiries(&self) -> &crate::app::Queries {
        self.queries()
    }

    #[deprecated(since = "0.2.0", note = "use `query`")]
    pub fn inquire(
        &mut self,
        asked: crate::app::QueryKind,
        questions: Vec<crate::action::whatif::Question>,
    ) -> Vec<crate::app::Effect> {
        self.query(asked, questions)
    }

    #[deprecated(since = "0.2.0", note = "use `cancel_query`")]
    pub fn stop_inquiring(&mut self, asked: crate::app::QueryKind) {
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

impl crate::model::SimulatedStatus {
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

    #[deprecated(since = "0.2.0", note = "use `current_facts`")]
    pub fn held(&self) -> &std::collections::BTreeMap<crate::model::FactKey, crate::model::Reported> {
        self.current_facts()
    }

    #[deprecated(since = "0.2.0", note = "use `clear_node`")]
    pub fn leave(&mut self, key: &crate::wire::NodeKey, contact: crate::model::Contact, at: crate::wire::Stamp) {
        self.clear_node(key, contact, at);
    }

    #[deprecated(since = "0.2.0", note = "use `set_headers_only`")]
    pub fn pace(&mut self, key: &crate::wire::NodeKey, headers_only: bool) {
        self.set_headers_only(key, headers_only);
    }

    #[deprecated(since = "0.2.0", note = "use `can_reconnect`")]
    pub fn is_only_apart(&self, replica: &crate::model::ReplicaSet, tie: &crate::model::DrbdConnection) -> bool {
        self.can_reconnect(replica, tie)
    }
}

impl crate::model::Fact {
    #[deprecated(since = "0.2.0", note = "use `is_unknown`")]
    pub fn is_ignorance(&self) -> bool {
        self.is_unknown()
    }
}

impl crate::model::Failure {
    #[deprecated(since = "0.2.0", note = "use `summary`")]
    pub fn place(&self) -> String {
        self.summary()
    }
}

impl crate::model::FenceSetup {
    #[deprecated(since = "0.2.0", note = "use `fence_methods`")]
    pub fn ways(&self, target: &crate::model::NodeName) -> Vec<(Option<u8>, Vec<&crate::model::FenceDevice>)> {
        self.fence_methods(target)
    }
}

impl crate::model::ClusterState {
    #[deprecated(since = "0.2.0", note = "use `longest_unequal`")]
    pub fn apart(&self) -> Option<(&crate::model::DrbdName, crate::model::Equality)> {
        self.longest_unequal()
    }
}

impl crate::model::Primitive {
    #[deprecated(since = "0.2.0", note = "use `problems`")]
    pub fn troubles(&self) -> impl Iterator<Item = &'static str> {
        self.problems()
    }
}

impl crate::model::ReplicaSet {
    #[deprecated(since = "0.2.0", note = "use `standalone_peers`")]
    pub fn given_up_on(&self, node: &crate::model::NodeName) -> impl Iterator<Item = &crate::model::NodeName> {
        self.standalone_peers(node)
    }

    #[deprecated(since = "0.2.0", note = "use `is_in_sync`")]
    pub fn is_whole(&self) -> bool {
        self.is_in_sync()
    }

    #[deprecated(since = "0.2.0", note = "use `promotion_risk`")]
    pub fn doubt(&self, node: &crate::model::NodeName) -> Option<crate::model::PromotionRisk<'_>> {
        self.promotion_risk(node)
    }

    #[deprecated(since = "0.2.0", note = "use `connect_commands`")]
    pub fn connects(&self, tie: &crate::model::DrbdConnection) -> Vec<String> {
        self.connect_commands(tie)
    }

    #[deprecated(since = "0.2.0", note = "use `split_brain_steps`")]
    pub fn ways_out(&self, tie: &crate::model::DrbdConnection) -> Vec<String> {
        self.split_brain_steps(tie)
    }

    #[deprecated(since = "0.2.0", note = "use `split_brain_fix`")]
    pub fn way_out(&self, tie: &crate::model::DrbdConnection) -> String {
        self.split_brain_fix(tie)
    }
}

impl crate::model::Simulation {
    #[deprecated(since = "0.2.0", note = "use `is_noop`")]
    pub fn is_nothing(&self) -> bool {
        self.is_noop()
    }
}

impl crate::model::Resync {
    #[deprecated(since = "0.2.0", note = "use `is_paused`")]
    pub fn is_held(&self) -> bool {
        self.is_paused()
    }
}

impl crate::model::DrbdConnection {
    #[deprecated(since = "0.2.0", note = "use `is_standalone`")]
    pub fn given_up(&self) -> bool {
        self.is_standalone()
    }
}

impl crate::model::View {
    #[deprecated(since = "0.2.0", note = "use `set_headers_only`")]
    pub fn pace(&mut self, headers_only: bool) {
        self.set_headers_only(headers_only);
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
    #[deprecated(since = "0.2.0", note = "use `handle`")]
    pub fn hear(&mut self, news: crate::provision::TestEvent, at: crate::wire::Stamp) {
        self.handle(news, at);
    }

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
    #[deprecated(since = "0.2.0", note = "use `node_indexes`")]
    pub fn each(&self) -> core::ops::Range<usize> {
        self.node_indexes()
    }

    #[deprecated(since = "0.2.0", note = "use `machine_ids`")]
    pub fn places(&self) -> Vec<crate::provision::MachineId> {
        self.machine_ids()
    }
}

impl crate::runtime::NodePool {
    #[deprecated(since = "0.2.0", note = "use `with_defaults`")]
    #[must_use]
    pub fn reaching(self, host: Option<String>, ssh: Option<std::sync::Arc<crate::transport::SshOptions>>) -> Self {
        self.with_defaults(host, ssh)
    }
}

impl crate::sim::machines::SimulatedMachines {
    #[deprecated(since = "0.2.0", note = "use `advance`")]
    pub fn pass(&mut self, time: core::time::Duration) {
        self.advance(time);
    }

    #[deprecated(since = "0.2.0", note = "use `last_duration`")]
    pub fn lasted(&self) -> core::time::Duration {
        self.last_duration()
    }

    #[deprecated(since = "0.2.0", note = "use `inject_fault`")]
    pub fn prepare(&mut self, place: &str, mishap: crate::sim::machines::StepFault) {
        self.inject_fault(place, mishap);
    }

    #[deprecated(since = "0.2.0", note = "use `add_signature`")]
    pub fn sign(&mut self, place: &str, path: &str, signature: &str) -> bool {
        self.add_signature(place, path, signature)
    }

    #[deprecated(since = "0.2.0", note = "use `filesystem_size`")]
    pub fn room(&self, volume: &str) -> Option<u64> {
        self.filesystem_size(volume)
    }

    #[deprecated(since = "0.2.0", note = "use `is_reachable`")]
    pub fn answers(&self, place: &str) -> bool {
        self.is_reachable(place)
    }

    #[deprecated(since = "0.2.0", note = "use `violations`")]
    pub fn breaches(&self) -> &[crate::sim::machines::Violation] {
        self.violations()
    }
}

impl crate::steps::JobResult<'_> {
    #[deprecated(since = "0.2.0", note = "use `summary`")]
    pub fn words(&self) -> String {
        self.summary()
    }
}

impl<J: Clone> crate::steps::Run<J> {
    #[deprecated(since = "0.2.0", note = "use `poll`")]
    pub fn look(&mut self, checks: &mut impl crate::steps::Checks<J>) -> Vec<crate::steps::RunOrder<J>> {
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
