//! The items that release 0.2.0 added.

use super::*;

#[rustfmt::skip]
async fn released() {
    { use parsers::cmap::NodeAddress as _; }
    let _: u32 = any::<parsers::cmap::NodeAddress<'_>>().id;
    let _: &str = any::<parsers::cmap::NodeAddress<'_>>().address;
    let _: Vec<parsers::cmap::NodeAddress<'_>> = parsers::cmap::node_addresses(any::<&str>());
    let _: Option<bool> = parsers::skeleton::parse_bool(any::<&str>());
    { use action::preview::PreviewStep as _; }
    let _: action::preview::Item = any::<action::preview::PreviewStep>();
    let _: Vec<String> = <action::preview::PreviewStep>::args(any::<&action::preview::PreviewStep>());
    let _: action::Preview = any::<action::preview::Preview>();
    let _: Option<model::Placement> = <action::preview::Preview>::placements(any::<&action::preview::Preview>());
    let _: Option<model::Placement> = <action::preview::Preview>::first_placements(any::<&action::preview::Preview>());
    { use action::rolling::RollingNode as _; }
    let _: action::rolling::Stop = any::<action::rolling::RollingNode>();
    { use action::rolling::RollingNodeState as _; }
    let _: action::rolling::StopState = any::<action::rolling::RollingNodeState>();
    { use action::rolling::RollingPhase as _; }
    let _: action::rolling::Phase = any::<action::rolling::RollingPhase>();
    { use action::rolling::RollingRequest as _; }
    let _: action::rolling::Next = any::<action::rolling::RollingRequest>();
    let _: action::rolling::RollingRequest = <action::rolling::Rolling>::poll(any::<&mut action::rolling::Rolling>(), any::<action::Situation<'_>>(), any::<bool>());
    let _: action::rolling::RollingRequest = <action::rolling::Rolling>::proceed(any::<&mut action::rolling::Rolling>(), any::<action::Situation<'_>>());
    { use action::whatif::AnswerReason as _; }
    { use action::whatif::ResourceOutcome as _; }
    let _: action::whatif::Fate = any::<action::whatif::ResourceOutcome>();
    { use action::whatif::ServiceOutcome as _; }
    let _: action::whatif::Service = any::<action::whatif::ServiceOutcome>();
    { use action::whatif::MatrixRow as _; }
    let _: action::whatif::Row = any::<action::whatif::MatrixRow>();
    let _: Option<(wire::NodeKey, model::NodeName)> = action::whatif::command_node(any::<action::Situation<'_>>());
    let _ = action::why::Cause::NoFenceDevice;
    let _ = action::why::Cause::HardFailure(any::<Box<model::Failure>>());
    let _ = action::why::Cause::Attribute { constraint: any::<model::Text>(), name: any::<model::Text>(), value: any::<Option<model::Text>>() };
    let _ = action::why::Cause::NodeHealth;
    let _ = action::why::Cause::NotEnabled;
    let _ = action::why::Cause::Ticket { constraint: any::<model::Text>(), ticket: any::<model::Text>() };
    let _ = action::why::Cause::Capacity { name: any::<model::Text>(), needed: any::<u64>(), free: any::<u64>(), used: any::<u64>() };
    let _ = action::why::Cause::Locked(any::<model::NodeName>());
    let _ = action::why::Cause::Maintenance;
    let _ = action::why::Cause::MaintenanceMode;
    let _ = action::why::Cause::Default { name: any::<model::Text>(), value: any::<model::Text>() };
    let _ = action::why::Cause::Override { name: any::<model::Text>(), value: any::<model::Text>() };
    let _ = action::why::Cause::OnFail { failure: any::<Box<model::Failure>>(), policy: any::<model::Text>() };
    let _ = action::why::Cause::Failed(any::<Box<model::Failure>>());
    let _ = action::why::Cause::ActiveTwice(any::<Vec<model::NodeName>>());
    let _ = action::why::Cause::Rule { constraint: any::<model::Text>(), condition: any::<model::Text>() };
    let _ = action::why::Cause::Exclusive { constraint: any::<model::Text>() };
    let _ = action::why::Cause::SameAttribute { constraint: any::<model::Text>(), with: any::<model::ResourceId>(), name: any::<model::Text>() };
    let _ = action::why::Cause::TooFewInstances { constraint: any::<model::Text>(), first: any::<model::ResourceId>(), running: any::<usize>(), needed: any::<usize>() };
    let _ = action::why::Cause::ZeroLimit(any::<model::Text>());
    let _ = action::why::Cause::Promotion(any::<Box<action::why::Cause>>());
    let _ = action::why::Cause::NodeHealthYellow;
    let _ = action::why::Cause::NotOnRemote;
    let _ = action::why::Cause::NoConnection(any::<model::ResourceId>());
    let _: String = <action::why::Reason>::description(any::<&action::why::Reason>());
    { use action::why::WhyAnswer as _; }
    let _: action::why::Why = any::<action::why::WhyAnswer>();
    { use action::why::NodeAnswer as _; }
    let _: action::why::Place = any::<action::why::NodeAnswer>();
    { use action::why::PlacementStatus as _; }
    let _: action::why::Standing = any::<action::why::PlacementStatus>();
    let _: Vec<action::BasisChange> = <action::Basis>::changed_facts(any::<&action::Basis>(), any::<&[model::FactKey]>(), any::<action::Situation<'_>>());
    { use action::BasisChange as _; }
    let _: action::Moved = any::<action::BasisChange>();
    let _ = action::Statement::OffAndGivenUp(any::<model::NodeName>());
    { use action::TimeRange as _; }
    let _: action::Moment = any::<action::TimeRange>();
    let _: Vec<action::ExecutionOrder> = <action::Execution>::poll(any::<&mut action::Execution>(), any::<action::Situation<'_>>());
    { use action::ExecutionOrder as _; }
    let _: action::Order = any::<action::ExecutionOrder>();
    { use action::ExecutionProgress as _; }
    let _: action::Progress = any::<action::ExecutionProgress>();
    let _ = action::Expect::Stack(any::<action::StackState>());
    let _: String = <action::Expect>::description(any::<&action::Expect>());
    { use action::ExpectResult as _; }
    let _: action::Held = any::<action::ExpectResult>();
    { use action::ActionTarget as _; }
    let _: action::Of = any::<action::ActionTarget>();
    { use action::FenceAction as _; }
    let _: action::FenceHow = any::<action::FenceAction>();
    let _ = action::Intent::Stack(any::<action::StackTask>());
    { use action::StackTask as _; }
    let _ = action::StackTask::StopAll;
    let _ = action::StackTask::Stop(any::<model::NodeName>());
    let _ = action::StackTask::Start(any::<Vec<model::NodeName>>());
    let _ = action::StackTask::Survive(any::<model::NodeName>());
    { use action::TemporaryChange as _; }
    let _: action::Left = any::<action::TemporaryChange>();
    let _: String = <action::TemporaryChange>::description(any::<&action::TemporaryChange>());
    { use action::ActionPlan as _; }
    let _: action::Plan = any::<action::ActionPlan>();
    let _: action::ActionPlan = <action::ActionPlan>::with_configuration(any::<action::ActionPlan>(), any::<&model::Skeleton>());
    { use action::ActionStep as _; }
    let _: action::Step = any::<action::ActionStep>();
    { use action::PreviewRequest as _; }
    let _: action::Request = any::<action::PreviewRequest>();
    { use action::StepNode as _; }
    let _: action::At = any::<action::StepNode>();
    { use action::RemarkLevel as _; }
    let _: action::Level = any::<action::RemarkLevel>();
    { use action::OutagePhase as _; }
    let _: action::Phase = any::<action::OutagePhase>();
    { use action::RemainingResource as _; }
    let _: action::Still<'_> = any::<action::RemainingResource<'_>>();
    { use action::StackState as _; }
    let _ = action::StackState::Pacemaker(any::<model::NodeName>(), any::<bool>());
    let _ = action::StackState::Corosync(any::<model::NodeName>(), any::<bool>());
    let _ = action::StackState::Membership(any::<Vec<model::NodeName>>());
    let _ = action::StackState::Joined(any::<model::NodeName>());
    let _ = action::StackState::Quorum;
    let _ = action::StackState::StopsAll(any::<bool>());
    let _ = action::StackState::Marked(any::<bool>());
    let _ = action::StackState::ServicesStopped;
    let _ = action::StackState::ServicesRun;
    let _ = action::StackState::NoPrimary(any::<model::NodeName>());
    let _ = action::StackState::CopiesEqual(any::<model::DrbdName>());
    let _ = action::StackState::Silent(any::<model::NodeName>());
    let _ = action::StackState::Unobserved;
    { use action::OutageTimeline as _; }
    let _: action::Course = any::<action::OutageTimeline>();
    { use action::PhaseMark as _; }
    let _: action::Mark = any::<action::PhaseMark>();
    { use action::ServiceOutage as _; }
    let _: action::Outage = any::<action::ServiceOutage>();
    { use action::SyntaxError as _; }
    let _: action::WordsError = any::<action::SyntaxError>();
    { use action::ActionVerdict as _; }
    let _: action::Verdict = any::<action::ActionVerdict>();
    let _: steps::RunTag = any::<action::RunTag>();
    { use app::Actions as _; }
    let _: app::Acts = any::<app::Actions>();
    { use app::CurrentAction as _; }
    let _: app::Current = any::<app::CurrentAction>();
    { use app::DurationRecord as _; }
    let _: app::PastTime = any::<app::DurationRecord>();
    { use app::StatusLine as _; }
    let _: app::Aside = any::<app::StatusLine>();
    let _ = app::Command::Stage;
    let _ = app::Command::Clusters;
    let _ = app::Command::Stack;
    let _ = app::Command::History;
    let _ = app::Command::Earlier;
    let _ = app::Command::Later;
    { use app::CommandEntry as _; }
    let _: app::Entry = any::<app::CommandEntry>();
    { use app::HelpGroup as _; }
    let _: app::Group = any::<app::HelpGroup>();
    { use app::NodeJob as _; }
    let _: app::Job = any::<app::NodeJob>();
    let _ = app::NodeJob::Stored { with_peers: any::<bool>() };
    let _: String = <app::Line>::text(any::<&app::Line>());
    let _: usize = app::MAX_COMPLETIONS;
    { use app::CopiesQuery as _; }
    let _: app::Copies = any::<app::CopiesQuery>();
    { use app::LogSubject as _; }
    let _: app::LogsOf = any::<app::LogSubject>();
    { use app::Queries as _; }
    let _: app::Inquiries = any::<app::Queries>();
    { use app::Query as _; }
    let _: app::Inquiry = any::<app::Query>();
    { use app::QueryKind as _; }
    let _: app::Asked = any::<app::QueryKind>();
    { use app::KeyTarget as _; }
    let _: app::Aim = any::<app::KeyTarget>();
    let _: (u16, u16) = app::MIN_SIZE;
    let _ = app::Overlay::Stage;
    let _ = app::Overlay::Clusters { scroll: any::<usize>() };
    let _ = app::Overlay::History { scroll: any::<usize>() };
    let _ = app::Overlay::Incident { scroll: any::<usize>() };
    let _: bool = <app::Screen>::is_stable(any::<&app::Screen>(), any::<app::KeyTarget>(), any::<wire::Stamp>());
    let _: String = app::units::format_seconds(any::<u64>());
    { use app::ClusterKind as _; }
    let _: app::Source = any::<app::ClusterKind>();
    let _: Option<&app::DurationRecord> = <app::App>::last_similar(any::<&app::App>(), any::<&action::Intent>());
    let _: Vec<String> = <app::App>::exit_messages(any::<&app::App>());
    let _: Option<app::StatusLine> = <app::App>::action_status(any::<&app::App>());
    let _: &app::Actions = <app::App>::actions(any::<&app::App>());
    let _: Vec<app::Effect> = <app::App>::plan_action(any::<&mut app::App>(), any::<&action::Intent>());
    let _: Vec<&action::JournalEntry> = <app::App>::leftovers(any::<&app::App>());
    let _: Vec<app::Effect> = <app::App>::query_logs(any::<&mut app::App>(), any::<app::LogSubject>());
    let _: Option<&Result<model::Simulation, model::Text>> = <app::App>::clear_preview(any::<&app::App>(), any::<&model::Text>());
    let _: Vec<app::Effect> = <app::App>::query_why(any::<&mut app::App>(), any::<&model::ResourceId>());
    let _: &app::Queries = <app::App>::queries(any::<&app::App>());
    let _: Vec<app::Effect> = <app::App>::query(any::<&mut app::App>(), any::<app::QueryKind>(), any::<Vec<action::whatif::Question>>());
    let _: () = <app::App>::cancel_query(any::<&mut app::App>(), any::<app::QueryKind>());
    { use cli::HistoryArgs as _; }
    { use cli::CheckArgs as _; }
    { use cli::MetricsArgs as _; }
    let _: bool = any::<cli::Options>().stage;
    { use cli::QueryArgs as _; }
    let _: cli::Looking = any::<cli::QueryArgs>();
    { use cli::ActionArgs as _; }
    let _: cli::Action = any::<cli::ActionArgs>();
    { use cli::ConfirmArgs as _; }
    let _: cli::Confirming = any::<cli::ConfirmArgs>();
    { use cli::CliCommand as _; }
    let _: cli::Command = any::<cli::CliCommand>();
    let _ = cli::CliCommand::Check(any::<cli::CheckArgs>());
    let _ = cli::CliCommand::Metrics(any::<cli::MetricsArgs>());
    let _ = cli::CliCommand::History(any::<cli::HistoryArgs>());
    let _: Vec<String> = any::<config::ClusterConfig>().ignore;
    { use error::UserErrorKind as _; }
    let _: error::Kind = any::<error::UserErrorKind>();
    let _: model::Severity = any::<model::findings::Severity>();
    let _: model::FindingKey = any::<model::findings::FindingKey>();
    let _: model::Finding = any::<model::findings::Finding>();
    let _: model::Evidence = any::<model::findings::Evidence>();
    { use model::findings::RuleResult as _; }
    let _: model::findings::Judgement = any::<model::findings::RuleResult>();
    let _: model::Verdict = any::<model::findings::Verdict>();
    let _: model::Generations = any::<model::generations::Generations>();
    let _: model::Relation = any::<model::generations::Relation>();
    let _: String = model::units::format_seconds(any::<u64>());
    let _: &model::ClusterState = <model::Cluster>::state(any::<&model::Cluster>());
    let _: &BTreeMap<model::FactKey, model::Reported> = <model::Cluster>::current_facts(any::<&model::Cluster>());
    let _: () = <model::Cluster>::clear_node(any::<&mut model::Cluster>(), any::<&wire::NodeKey>(), any::<model::Contact>(), any::<wire::Stamp>());
    let _: () = <model::Cluster>::set_headers_only(any::<&mut model::Cluster>(), any::<&wire::NodeKey>(), any::<bool>());
    let _: bool = <model::Cluster>::can_reconnect(any::<&model::Cluster>(), any::<&model::ReplicaSet>(), any::<&model::DrbdConnection>());
    let _: Option<model::Text> = model::cluster_mismatch(any::<&model::View>(), any::<&model::View>(), any::<wire::Stamp>());
    let _: bool = <model::Fact>::is_unknown(any::<&model::Fact>());
    let _: Vec<(Option<u8>, Vec<&model::FenceDevice>)> = <model::FenceSetup>::fence_methods(any::<&model::FenceSetup>(), any::<&model::NodeName>());
    { use model::LogEvent as _; }
    let _: model::Happening = any::<model::LogEvent>();
    { use model::ToolFailure as _; }
    let _: model::Failing = any::<model::ToolFailure>();
    let _: () = <model::View>::set_headers_only(any::<&mut model::View>(), any::<bool>());
    { use model::ConnectionEnd as _; }
    let _: model::TieEnd<'_> = any::<model::ConnectionEnd<'_>>();
    { use model::PromotionRisk as _; }
    let _: model::Doubt<'_> = any::<model::PromotionRisk<'_>>();
    { use model::RemainingCopies as _; }
    let _: model::Remaining<'_> = any::<model::RemainingCopies<'_>>();
    { use model::CopyPair as _; }
    let _: model::Pair = any::<model::CopyPair>();
    { use model::DrbdConnection as _; }
    let _: model::Tie = any::<model::DrbdConnection>();
    let _: bool = <model::DrbdConnection>::is_standalone(any::<&model::DrbdConnection>());
    let _: _ = <model::ReplicaSet>::standalone_peers(any::<&model::ReplicaSet>(), any::<&model::NodeName>());
    let _: bool = <model::ReplicaSet>::is_in_sync(any::<&model::ReplicaSet>());
    let _: Option<model::PromotionRisk<'_>> = <model::ReplicaSet>::promotion_risk(any::<&model::ReplicaSet>(), any::<&model::NodeName>());
    let _: Vec<String> = <model::ReplicaSet>::connect_commands(any::<&model::ReplicaSet>(), any::<&model::DrbdConnection>());
    let _: Vec<String> = <model::ReplicaSet>::split_brain_steps(any::<&model::ReplicaSet>(), any::<&model::DrbdConnection>());
    let _: String = <model::ReplicaSet>::split_brain_fix(any::<&model::ReplicaSet>(), any::<&model::DrbdConnection>());
    { use model::Resync as _; }
    let _: model::Sync = any::<model::Resync>();
    let _: bool = <model::Resync>::is_paused(any::<&model::Resync>());
    { use model::VerifyResult as _; }
    let _: model::Verified = any::<model::VerifyResult>();
    { use model::VolumeCopy as _; }
    let _: model::Copy = any::<model::VolumeCopy>();
    { use model::ClusterState as _; }
    let _: model::Picture = any::<model::ClusterState>();
    let _: Option<(&model::DrbdName, model::Equality)> = <model::ClusterState>::longest_unequal(any::<&model::ClusterState>());
    { use model::NodeConnection as _; }
    let _: model::Sight = any::<model::NodeConnection>();
    let _: Duration = model::LEASE_LIFETIME;
    { use model::LeftoverKind as _; }
    let _: model::LeftOver = any::<model::LeftoverKind>();
    { use model::ConnectionError as _; }
    let _: model::Trouble = any::<model::ConnectionError>();
    { use model::ConnectionErrorKind as _; }
    let _: model::TroubleKind = any::<model::ConnectionErrorKind>();
    { use model::ReachablePeers as _; }
    let _: model::Reach = any::<model::ReachablePeers>();
    { use model::ReachableLink as _; }
    let _: model::ReachedLink = any::<model::ReachableLink>();
    let _: observe::Observation = any::<model::Observation>();
    { use model::Observed as _; }
    let _: model::Seen = any::<model::Observed>();
    let _ = model::Observed::NodeList(any::<BTreeMap<model::Text, model::NodeId>>());
    let _ = model::Observed::Snapshots(any::<Vec<model::Text>>());
    let _ = model::Observed::KernelMismatch(any::<Option<model::KernelMismatch>>());
    let _: Option<model::Stamped<BTreeMap<model::Text, model::NodeId>>> = any::<model::Latest>().node_list;
    let _: Option<model::Stamped<Vec<model::Text>>> = any::<model::Latest>().snapshots;
    let _: Option<model::Stamped<Option<model::KernelMismatch>>> = any::<model::Latest>().kernel_mismatch;
    { use model::KernelMismatch as _; }
    let _: model::Text = any::<model::KernelMismatch>().kernel;
    let _: model::Text = any::<model::KernelMismatch>().loaded;
    let _: Option<model::Text> = any::<model::KernelMismatch>().module;
    let _: Vec<model::Failure> = any::<model::PacemakerStatus>().failed_probes;
    let _: String = <model::Failure>::summary(any::<&model::Failure>());
    { use model::CompletedOperation as _; }
    let _: model::Operation = any::<model::CompletedOperation>();
    { use model::DrbdVolume as _; }
    let _: model::Volume = any::<model::DrbdVolume>();
    let _: Option<model::Text> = any::<model::DrbdPolicies>().minimum_redundancy;
    let _: _ = <model::Primitive>::problems(any::<&model::Primitive>());
    { use model::BundleReplica as _; }
    let _: model::Replica = any::<model::BundleReplica>();
    { use model::Placement as _; }
    let _: model::Placement = model::placements_of(any::<&[model::Item]>());
    let _: bool = <model::Simulation>::is_noop(any::<&model::Simulation>());
    { use model::SimulatedStatus as _; }
    let _: model::Afterwards = any::<model::SimulatedStatus>();
    let _: model::Placement = <model::SimulatedStatus>::placements(any::<&model::SimulatedStatus>());
    { use model::ResourceConfig as _; }
    let _: model::Configured = any::<model::ResourceConfig>();
    { use model::PreviewOutput as _; }
    let _: model::Previewed = any::<model::PreviewOutput>();
    { use model::SplitSide as _; }
    let _: model::Side = any::<model::SplitSide>();
    let _: model::ConnectionError = observe::connection_error(any::<&str>(), any::<&str>());
    let _: &str = observe::read_permission_hint(any::<&[u8]>());
    let _: model::ConnectionError = observe::tool_error(any::<&str>(), any::<Option<i64>>(), any::<&[u8]>());
    let _: () = <provision::Apply>::push_output(any::<&mut provision::Apply>(), any::<action::RunTag>(), any::<&[u8]>());
    { use provision::ApplyOutcome as _; }
    let _: provision::Outcome = any::<provision::ApplyOutcome>();
    { use provision::RunningStep as _; }
    let _: provision::Current<'_> = any::<provision::RunningStep<'_>>();
    let _: Option<provision::FailoverDraft> = any::<provision::Draft>().failover;
    let _: Option<bool> = any::<provision::DrbdDraft>().patch_server;
    { use provision::FailoverDraft as _; }
    let _: Option<u32> = any::<provision::FailoverDraft>().migration_threshold;
    let _: Option<u32> = any::<provision::FailoverDraft>().failure_timeout;
    let _: Option<bool> = any::<provision::FailoverDraft>().write_check;
    let _: Option<String> = any::<provision::FailoverDraft>().replication;
    let _: Option<String> = any::<provision::FailoverDraft>().alert;
    let _: BTreeMap<String, String> = any::<provision::Disk>().uuids;
    { use provision::DrbdCopy as _; }
    let _: provision::Replica = any::<provision::DrbdCopy>();
    let _: provision::HostDetails = any::<provision::Host>().details;
    { use provision::HostDetails as _; }
    let _: provision::MachineDetails = any::<provision::Machine>().details;
    { use provision::MachineDetails as _; }
    { use provision::NewKeys as _; }
    let _: provision::Fresh = any::<provision::NewKeys>();
    { use provision::Probe as _; }
    let _: provision::Seen<u8> = any::<provision::Probe<u8>>();
    { use provision::FailoverTest as _; }
    let _: provision::Proof = any::<provision::FailoverTest>();
    let _: () = <provision::FailoverTest>::handle(any::<&mut provision::FailoverTest>(), any::<provision::TestEvent>(), any::<wire::Stamp>());
    let _: Option<provision::TestOrder> = <provision::FailoverTest>::poll(any::<&mut provision::FailoverTest>(), any::<action::Situation<'_>>(), any::<&action::Stopwatch>());
    { use provision::PassedTest as _; }
    let _: provision::Passed = any::<provision::PassedTest>();
    { use provision::TestEvent as _; }
    let _: provision::ProofNews = any::<provision::TestEvent>();
    { use provision::TestOrder as _; }
    let _: provision::ProofOrder = any::<provision::TestOrder>();
    { use provision::TestOutcome as _; }
    let _: provision::ProofOutcome = any::<provision::TestOutcome>();
    { use provision::TestPart as _; }
    let _: provision::Part = any::<provision::TestPart>();
    { use provision::ExpectedDisk as _; }
    let _: provision::Blank = any::<provision::ExpectedDisk>();
    { use provision::MachineId as _; }
    let _: provision::Place = any::<provision::MachineId>();
    let _: Duration = <provision::Plan>::estimate(any::<&provision::Plan>());
    { use provision::PlanState as _; }
    let _: provision::State = any::<provision::PlanState>();
    let _: bool = provision::is_tested(any::<&provision::Facts>());
    let _: Vec<provision::Step> = provision::record_failover_test(any::<&provision::Spec>(), any::<&provision::Facts>(), any::<&str>());
    { use provision::Failover as _; }
    let _: Option<u32> = any::<provision::Failover>().migration_threshold;
    let _: Option<u32> = any::<provision::Failover>().failure_timeout;
    let _: bool = any::<provision::Failover>().write_check;
    let _: bool = any::<provision::Failover>().replicates_over_link;
    let _: Option<String> = any::<provision::Failover>().alert;
    let _: bool = any::<provision::Module>().patch_server;
    { use provision::ModuleSource as _; }
    let _: provision::Source = any::<provision::ModuleSource>();
    { use provision::Origin as _; }
    let _: provision::Failover = any::<provision::Spec>().failover;
    let _: provision::Origin = any::<provision::Spec>().origin;
    let _: Range<usize> = <provision::Spec>::node_indexes(any::<&provision::Spec>());
    let _: Vec<provision::MachineId> = <provision::Spec>::machine_ids(any::<&provision::Spec>());
    { use provision::SpecError as _; }
    let _: provision::Wrong = any::<provision::SpecError>();
    let _: String = report::failover_test_json(any::<&provision::Spec>(), any::<&provision::FailoverTest>(), any::<wire::Stamp>());
    let _: String = report::failover_test_text(any::<&provision::Spec>(), any::<&provision::FailoverTest>(), any::<wire::Stamp>(), any::<bool>());
    { use report::JsonError as _; }
    let _: report::Failed<'_> = any::<report::JsonError<'_>>();
    let _: Duration = runtime::backoff::REFUSED_PAUSE;
    let _: runtime::Clock = any::<runtime::clock::Clock>();
    { use runtime::effects as _; }
    let _: Result<Option<app::Event>, Box<app::Effect>> = runtime::effects::perform(any::<app::Effect>(), any::<&mut runtime::NodePool>(), any::<&runtime::state::StateDir>());
    { use runtime::node_task as _; }
    let _: usize = runtime::node_task::CONNECTING;
    { use runtime::node_task::MonitoredNode as _; }
    let _: runtime::node_task::Watched = any::<runtime::node_task::MonitoredNode>();
    let _: runtime::keeper::MonitoredNode = any::<runtime::node_task::MonitoredNode>();
    let _: runtime::keeper::Watched = any::<runtime::node_task::MonitoredNode>();
    { use runtime::node_task::NodeOrder as _; }
    let _: runtime::node_task::Order = any::<runtime::node_task::NodeOrder>();
    let _: runtime::keeper::NodeOrder = any::<runtime::node_task::NodeOrder>();
    let _: runtime::keeper::Order = any::<runtime::node_task::NodeOrder>();
    { use runtime::node_task::EventSender as _; }
    let _: () = runtime::node_task::node_task(any::<runtime::node_task::MonitoredNode>(), any::<runtime::node_task::EventSender>(), any::<tokio::sync::mpsc::Receiver<runtime::node_task::NodeOrder>>(), any::<tokio::sync::watch::Receiver<bool>>(), any::<Arc<tokio::sync::Semaphore>>(), any::<runtime::clock::Clock>()).await;
    { use runtime::node_task::Events as _; }
    { use runtime::node_task::Watched as _; }
    { use runtime::node_task::Order as _; }
    let _: () = runtime::node_task::keep(any::<runtime::node_task::MonitoredNode>(), any::<runtime::node_task::EventSender>(), any::<tokio::sync::mpsc::Receiver<runtime::node_task::NodeOrder>>(), any::<tokio::sync::watch::Receiver<bool>>(), any::<Arc<tokio::sync::Semaphore>>(), any::<runtime::clock::Clock>()).await;
    { use runtime::runs::RunRequest as _; }
    let _: runtime::runs::Ask = any::<runtime::runs::RunRequest>();
    { use runtime::select::HostPaths as _; }
    let _: runtime::select::Places = any::<runtime::select::HostPaths>();
    { use runtime::state::PendingWrite as _; }
    let _: runtime::state::Written = any::<runtime::state::PendingWrite>();
    { use runtime::state::StateDir as _; }
    let _: runtime::state::State = any::<runtime::state::StateDir>();
    { use runtime::terminal::TerminalGuard as _; }
    let _: runtime::terminal::Guard = any::<runtime::terminal::TerminalGuard>();
    let _: () = runtime::terminal::restore();
    let _: ui::Appearance = runtime::appearance_for(any::<cli::ThemeChoice>(), any::<bool>(), any::<&runtime::Environment>(), any::<i32>());
    { use runtime::NodePool as _; }
    let _: runtime::Crew = any::<runtime::NodePool>();
    let _: runtime::NodePool = <runtime::NodePool>::with_defaults(any::<runtime::NodePool>(), any::<Option<String>>(), any::<Option<Arc<transport::SshOptions>>>());
    { use runtime::keeper::MonitoredNode as _; }
    { use runtime::keeper::NodeOrder as _; }
    { use runtime::keeper::EventSender as _; }
    let _: () = runtime::keeper::node_task(any::<runtime::node_task::MonitoredNode>(), any::<runtime::node_task::EventSender>(), any::<tokio::sync::mpsc::Receiver<runtime::node_task::NodeOrder>>(), any::<tokio::sync::watch::Receiver<bool>>(), any::<Arc<tokio::sync::Semaphore>>(), any::<runtime::clock::Clock>()).await;
    { use sim::machines::InitialMachine as _; }
    let _: sim::machines::Before = any::<sim::machines::InitialMachine>();
    { use sim::machines::PriorCluster as _; }
    let _: sim::machines::Past = any::<sim::machines::PriorCluster>();
    { use sim::machines::StepFault as _; }
    let _: sim::machines::Mishap = any::<sim::machines::StepFault>();
    { use sim::machines::StepCompletion as _; }
    let _: sim::machines::Done = any::<sim::machines::StepCompletion>();
    { use sim::machines::Violation as _; }
    let _: sim::machines::Breach = any::<sim::machines::Violation>();
    let _: () = <sim::machines::SimulatedMachines>::advance(any::<&mut sim::machines::SimulatedMachines>(), any::<Duration>());
    let _: Duration = <sim::machines::SimulatedMachines>::last_duration(any::<&sim::machines::SimulatedMachines>());
    let _: () = <sim::machines::SimulatedMachines>::inject_fault(any::<&mut sim::machines::SimulatedMachines>(), any::<&str>(), any::<sim::machines::StepFault>());
    let _: bool = <sim::machines::SimulatedMachines>::add_signature(any::<&mut sim::machines::SimulatedMachines>(), any::<&str>(), any::<&str>(), any::<&str>());
    let _: Option<u64> = <sim::machines::SimulatedMachines>::filesystem_size(any::<&sim::machines::SimulatedMachines>(), any::<&str>());
    let _: bool = <sim::machines::SimulatedMachines>::is_reachable(any::<&sim::machines::SimulatedMachines>(), any::<&str>());
    let _: &[sim::machines::Violation] = <sim::machines::SimulatedMachines>::violations(any::<&sim::machines::SimulatedMachines>());
    { use sim::FaultMenuEntry as _; }
    let _: sim::FaultOffer = any::<sim::FaultMenuEntry>();
    { use sim::FaultTarget as _; }
    let _: sim::What = any::<sim::FaultTarget>();
    { use sim::SimulateOutput as _; }
    let _: sim::Simulated = any::<sim::SimulateOutput>();
    { use sim::Unsupported as _; }
    let _: sim::Outside = any::<sim::Unsupported>();
    { use steps::JournalRecord as _; }
    let _: steps::Record = any::<steps::JournalRecord>();
    let _: Vec<steps::RunOrder<u8>> = <steps::Run<u8>>::poll(any::<&mut steps::Run<u8>>(), any::<&mut OwnChecks>());
    { use steps::StepStage as _; }
    let _: steps::Stage = any::<steps::StepStage>();
    { use steps::UnsureCause as _; }
    let _: steps::Missed = any::<steps::UnsureCause>();
    { use steps::RunStep as _; }
    let _: steps::Step<u8> = any::<steps::RunStep<u8>>();
    { use steps::RunOrder as _; }
    let _: steps::Order<u8> = any::<steps::RunOrder<u8>>();
    { use steps::JobResult as _; }
    let _: steps::Ended<'_> = any::<steps::JobResult<'_>>();
    let _: String = <steps::JobResult<'_>>::summary(any::<&steps::JobResult<'_>>());
    { use steps::WaitState as _; }
    let _: steps::Waited = any::<steps::WaitState>();
    { use transport::NoSuchFault as _; }
    let _: transport::Broken = any::<transport::NoSuchFault>();
    let _ = transport::Transport::Recorded(any::<_>());
    { use ui::DetailsArea as _; }
    let _: ui::Aside = any::<ui::DetailsArea>();
    let _: _ = <ui::PaneArea>::visible_rows(any::<&ui::PaneArea>(), any::<&app::App>());
    { use ui::Appearance as _; }
    let _: ui::Look = any::<ui::Appearance>();
    let _: &[String] = <wire::Argv>::as_slice(any::<&wire::Argv>());
    { use wizard::Discovery as _; }
    let _: wizard::Found = any::<wizard::Discovery>();
    { use wizard::WizardEffect as _; }
    let _: wizard::Effect = any::<wizard::WizardEffect>();
    { use wizard::WizardEvent as _; }
    let _: wizard::Event = any::<wizard::WizardEvent>();
    { use wizard::WizardView as _; }
    let _: wizard::View = any::<wizard::WizardView>();
    { use wizard::WizardPage as _; }
    let _: wizard::Page = any::<wizard::WizardPage>();
    { use wizard::WizardPlanFn as _; }
}
