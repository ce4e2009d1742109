//! `hatui::action` of release 0.1.0.

use super::*;

#[rustfmt::skip]
async fn release_0_1() {
    { use action as _; }
    { use action::preview as _; }
    { use action::preview::Item as _; }
    let _ = action::preview::Item::Try(any::<wire::Argv>());
    let _ = action::preview::Item::Attribute(any::<action::preview::Owner>(), any::<String>(), any::<Option<String>>());
    let _ = action::preview::Item::Forget(any::<Option<model::ResourceId>>(), any::<Option<model::NodeName>>());
    let _ = action::preview::Item::Lose(any::<model::ResourceId>(), any::<model::NodeName>());
    let _ = action::preview::Item::Plan(any::<Vec<String>>());
    let _: Vec<String> = action::preview::Item::words(any::<&action::preview::Item>());
    { use action::preview::Owner as _; }
    let _ = action::preview::Owner::Node(any::<model::NodeName>());
    let _ = action::preview::Owner::Resource(any::<model::ResourceId>());
    let _ = action::preview::Owner::Cluster;
    let _: Vec<(model::ResourceId, Vec<model::ResourceId>)> = action::preview::interrupted(any::<&[model::Change]>(), any::<action::Situation<'_>>());
    let _: &str = action::preview::PROGRAM;
    { use action::preview::Preview as _; }
    let _: Vec<String> = action::preview::in_order(any::<&model::Simulation>());
    let _: String = action::preview::phrase(any::<&model::Change>());
    { use action::rolling as _; }
    { use action::rolling::Stop as _; }
    let _: model::NodeName = any::<action::rolling::Stop>().node;
    let _: action::rolling::StopState = any::<action::rolling::Stop>().state;
    let _: String = any::<action::rolling::Stop>().why;
    { use action::rolling::StopState as _; }
    let _ = action::rolling::StopState::Waiting;
    let _ = action::rolling::StopState::Now;
    let _ = action::rolling::StopState::Done;
    let _ = action::rolling::StopState::Skipped;
    { use action::rolling::Phase as _; }
    let _ = action::rolling::Phase::Checking;
    let _ = action::rolling::Phase::Held(any::<Box<action::whatif::Answer>>());
    let _ = action::rolling::Phase::Ready(any::<Box<action::whatif::Answer>>());
    let _ = action::rolling::Phase::Leaving;
    let _ = action::rolling::Phase::Work;
    let _ = action::rolling::Phase::Returning;
    let _ = action::rolling::Phase::Settling(any::<Vec<String>>());
    let _ = action::rolling::Phase::Done;
    let _ = action::rolling::Phase::Aborted(any::<Option<model::NodeName>>());
    { use action::rolling::Next as _; }
    let _ = action::rolling::Next::Nothing;
    let _ = action::rolling::Next::Check(any::<model::NodeName>());
    let _ = action::rolling::Next::Do(any::<action::Intent>());
    let _ = action::rolling::Next::Refuse(any::<String>());
    { use action::rolling::Rolling as _; }
    let _: action::rolling::Rolling = action::rolling::Rolling::new(any::<action::Situation<'_>>(), any::<&[model::NodeName]>());
    let _: &[action::rolling::Stop] = action::rolling::Rolling::stops(any::<&action::rolling::Rolling>());
    let _: &action::rolling::Phase = action::rolling::Rolling::phase(any::<&action::rolling::Rolling>());
    let _: Option<&model::NodeName> = action::rolling::Rolling::node(any::<&action::rolling::Rolling>());
    let _: bool = action::rolling::Rolling::is_over(any::<&action::rolling::Rolling>());
    let _: bool = action::rolling::Rolling::is_untouched(any::<&action::rolling::Rolling>());
    let _: Option<&model::NodeName> = action::rolling::Rolling::in_standby(any::<&action::rolling::Rolling>(), any::<action::Situation<'_>>());
    let _: action::rolling::Next = action::rolling::Rolling::look(any::<&mut action::rolling::Rolling>(), any::<action::Situation<'_>>(), any::<bool>());
    let _: () = action::rolling::Rolling::answered(any::<&mut action::rolling::Rolling>(), any::<action::whatif::Answer>());
    let _: action::rolling::Next = action::rolling::Rolling::go_on(any::<&mut action::rolling::Rolling>(), any::<action::Situation<'_>>());
    let _: action::rolling::Next = action::rolling::Rolling::skip(any::<&mut action::rolling::Rolling>(), any::<action::Situation<'_>>());
    let _: action::rolling::Next = action::rolling::Rolling::abort(any::<&mut action::rolling::Rolling>(), any::<action::Situation<'_>>(), any::<bool>());
    { use action::whatif as _; }
    { use action::whatif::Answer as _; }
    let _: action::whatif::Question = any::<action::whatif::Answer>().question;
    let _: action::whatif::Outlook = any::<action::whatif::Answer>().outlook;
    let _: Vec<(model::NodeName, model::Text, Option<model::Text>)> = any::<action::whatif::Answer>().fences;
    let _: Vec<action::whatif::Service> = any::<action::whatif::Answer>().services;
    let _: Vec<model::Change> = any::<action::whatif::Answer>().changes;
    let _: Option<bool> = any::<action::whatif::Answer>().quorum;
    let _: Vec<action::whatif::Reason> = any::<action::whatif::Answer>().reasons;
    let _: Option<Duration> = any::<action::whatif::Answer>().budget;
    let _: Option<model::CibVersion> = any::<action::whatif::Answer>().revision;
    let _: Vec<&model::ResourceId> = action::whatif::Answer::stays_down(any::<&action::whatif::Answer>());
    let _: String = action::whatif::Answer::summary(any::<&action::whatif::Answer>());
    { use action::whatif::Fate as _; }
    let _ = action::whatif::Fate::Unchanged;
    let _ = action::whatif::Fate::Recovered(any::<BTreeSet<model::NodeName>>());
    let _ = action::whatif::Fate::Promoted(any::<BTreeSet<model::NodeName>>());
    let _ = action::whatif::Fate::Fewer(any::<BTreeSet<model::NodeName>>(), any::<usize>());
    let _ = action::whatif::Fate::Down;
    let _ = action::whatif::Fate::Unknown;
    { use action::whatif::Outlook as _; }
    let _ = action::whatif::Outlook::Fine;
    let _ = action::whatif::Outlook::Degraded;
    let _ = action::whatif::Outlook::Unknown;
    let _ = action::whatif::Outlook::Down;
    let _: [action::whatif::Outlook; 4] = action::whatif::Outlook::ALL;
    let _: &str = action::whatif::Outlook::word(any::<action::whatif::Outlook>());
    let _: Option<action::whatif::Outlook> = action::whatif::Outlook::named(any::<&str>());
    let _: &str = action::whatif::Outlook::safe(any::<action::whatif::Outlook>());
    let _: u8 = action::whatif::Outlook::exit_code(any::<action::whatif::Outlook>());
    { use action::whatif::Reason as _; }
    { use action::whatif::Service as _; }
    let _: model::ResourceId = any::<action::whatif::Service>().id;
    let _: bool = any::<action::whatif::Service>().fence_device;
    let _: BTreeSet<model::NodeName> = any::<action::whatif::Service>().now;
    let _: action::whatif::Fate = any::<action::whatif::Service>().fate;
    { use action::whatif::Matrix as _; }
    let _: action::whatif::Matrix = action::whatif::Matrix::new(any::<Vec<action::whatif::Question>>());
    let _: Option<Vec<action::preview::Item>> = action::whatif::Matrix::next(any::<&mut action::whatif::Matrix>(), any::<action::Situation<'_>>());
    let _: () = action::whatif::Matrix::answered(any::<&mut action::whatif::Matrix>(), any::<model::Previewed>(), any::<action::Situation<'_>>());
    let _: bool = action::whatif::Matrix::needs_a_node(any::<&action::whatif::Matrix>());
    let _: () = action::whatif::Matrix::give_up(any::<&mut action::whatif::Matrix>(), any::<&model::Text>(), any::<action::Situation<'_>>());
    let _: () = action::whatif::Matrix::cancel(any::<&mut action::whatif::Matrix>());
    let _: bool = action::whatif::Matrix::is_cancelled(any::<&action::whatif::Matrix>());
    let _: bool = action::whatif::Matrix::is_over(any::<&action::whatif::Matrix>());
    let _: (usize, usize) = action::whatif::Matrix::progress(any::<&action::whatif::Matrix>());
    let _: Option<&action::whatif::Question> = action::whatif::Matrix::asking(any::<&action::whatif::Matrix>());
    let _: &[action::whatif::Row] = action::whatif::Matrix::rows(any::<&action::whatif::Matrix>());
    let _: &[String] = action::whatif::Matrix::busy(any::<&action::whatif::Matrix>());
    let _: Option<model::CibVersion> = action::whatif::Matrix::revision(any::<&action::whatif::Matrix>());
    let _: bool = action::whatif::Matrix::has_moved(any::<&action::whatif::Matrix>());
    let _: action::whatif::Outlook = action::whatif::Matrix::outlook(any::<&action::whatif::Matrix>());
    { use action::whatif::Row as _; }
    let _: action::whatif::Question = any::<action::whatif::Row>().question;
    let _: Option<action::whatif::Answer> = any::<action::whatif::Row>().answer;
    { use action::whatif::interrupted as _; }
    { use action::whatif::Question as _; }
    let _ = action::whatif::Question::NodesDown(any::<Vec<model::NodeName>>());
    let _ = action::whatif::Question::LinkDown(any::<u32>());
    let _ = action::whatif::Question::ResourceFails(any::<model::ResourceId>(), any::<model::NodeName>());
    let _ = action::whatif::Question::Reboot(any::<model::NodeName>());
    let _: String = action::whatif::Question::title(any::<&action::whatif::Question>());
    let _: &[model::NodeName] = action::whatif::Question::lost(any::<&action::whatif::Question>());
    let _: Option<(wire::NodeKey, model::NodeName)> = action::whatif::asked(any::<action::Situation<'_>>());
    let _: Vec<model::NodeName> = action::whatif::members(any::<action::Situation<'_>>());
    let _: Vec<action::whatif::Question> = action::whatif::everything(any::<action::Situation<'_>>());
    let _: Result<Vec<action::whatif::Question>, String> = action::whatif::failures(any::<action::Situation<'_>>(), any::<&model::ResourceId>(), any::<Option<&model::NodeName>>());
    let _: Result<action::whatif::Question, String> = action::whatif::nodes_down(any::<action::Situation<'_>>(), any::<&[model::NodeName]>());
    let _: Result<Vec<action::whatif::Question>, String> = action::whatif::reboots(any::<action::Situation<'_>>(), any::<Option<&model::NodeName>>());
    let _: Result<action::whatif::Question, String> = action::whatif::link_down(any::<action::Situation<'_>>(), any::<u32>());
    { use action::why as _; }
    { use action::why::Cause as _; }
    let _ = action::why::Cause::StopAll;
    let _ = action::why::Cause::Stopped;
    let _ = action::why::Cause::Unmanaged;
    let _ = action::why::Cause::Blocked;
    let _ = action::why::Cause::With { constraint: any::<model::Text>(), with: any::<model::ResourceId>(), role: any::<Option<model::Role>>(), on: any::<Vec<model::NodeName>>() };
    let _ = action::why::Cause::Apart { constraint: any::<model::Text>(), with: any::<model::ResourceId>() };
    let _ = action::why::Cause::Follower { constraint: any::<model::Text>(), because: any::<Box<action::why::Reason>>() };
    let _ = action::why::Cause::After { constraint: any::<model::Text>(), first: any::<model::ResourceId>(), promoted: any::<bool>() };
    let _ = action::why::Cause::Ban { constraint: any::<model::Text>(), score: any::<model::Score>(), promoted: any::<bool>(), origin: any::<Option<model::LeftOver>>(), age: any::<Option<Duration>>() };
    let _ = action::why::Cause::Prefers { constraint: any::<model::Text>(), node: any::<model::NodeName>(), score: any::<model::Score>(), origin: any::<Option<model::LeftOver>>() };
    let _ = action::why::Cause::Sticks { node: any::<model::NodeName>(), stickiness: any::<model::Text>() };
    let _ = action::why::Cause::Failures { count: any::<model::Count>(), threshold: any::<Option<model::Count>>() };
    let _ = action::why::Cause::Node(any::<model::NodeState>());
    let _ = action::why::Cause::ShuttingDown;
    let _ = action::why::Cause::NoQuorum;
    let _ = action::why::Cause::Instances { limit: any::<usize>() };
    let _ = action::why::Cause::CannotChange { kind: any::<model::ChangeKind>(), reason: any::<Option<model::Text>>() };
    let _ = action::why::Cause::NotToPromote;
    let _ = action::why::Cause::NoPromotionScore;
    let _ = action::why::Cause::PromotedOn { node: any::<model::NodeName>(), score: any::<Option<model::Score>>(), here: any::<Option<model::Score>>() };
    let _ = action::why::Cause::Named { constraint: any::<model::Text>() };
    let _ = action::why::Cause::Better { node: any::<model::NodeName>(), score: any::<Option<model::Score>>() };
    let _ = action::why::Cause::Unexplained(any::<Option<model::Score>>());
    let _: bool = action::why::Cause::is_preference(any::<&action::why::Cause>());
    { use action::why::Reason as _; }
    let _: model::ResourceId = any::<action::why::Reason>().resource;
    let _: action::why::Cause = any::<action::why::Reason>().cause;
    let _: String = action::why::Reason::words(any::<&action::why::Reason>());
    let _: &str = action::why::Reason::kind(any::<&action::why::Reason>());
    let _: Option<&model::Text> = action::why::Reason::constraint(any::<&action::why::Reason>());
    let _: Option<model::LeftOver> = action::why::Reason::origin(any::<&action::why::Reason>());
    let _: Option<Duration> = action::why::Reason::age(any::<&action::why::Reason>());
    let _: Option<String> = action::why::Reason::fix(any::<&action::why::Reason>(), any::<&model::NodeName>());
    { use action::why::Why as _; }
    let _: model::ResourceId = any::<action::why::Why>().resource;
    let _: Option<model::NodeName> = any::<action::why::Why>().fencing;
    let _: Vec<action::why::Place> = any::<action::why::Why>().nodes;
    let _: Option<model::CibVersion> = any::<action::why::Why>().revision;
    let _: Option<model::Text> = any::<action::why::Why>().missing;
    { use action::why::Place as _; }
    let _: model::NodeName = any::<action::why::Place>().node;
    let _: action::why::Standing = any::<action::why::Place>().standing;
    let _: model::ResourceId = any::<action::why::Place>().about;
    let _: Option<model::Score> = any::<action::why::Place>().score;
    let _: Vec<action::why::Reason> = any::<action::why::Place>().reasons;
    let _: Vec<action::why::Reason> = any::<action::why::Place>().unpromoted;
    { use action::why::Standing as _; }
    let _ = action::why::Standing::Runs(any::<model::Role>());
    let _ = action::why::Standing::Starts;
    let _ = action::why::Standing::Could;
    let _ = action::why::Standing::Follows(any::<model::ResourceId>());
    let _ = action::why::Standing::Away;
    let _ = action::why::Standing::Unknown;
    let _: &str = action::why::Standing::word(any::<&action::why::Standing>());
    let _: Vec<String> = action::why::question();
    let _: Option<action::why::Why> = action::why::explain(any::<action::Situation<'_>>(), any::<&model::ResourceId>(), any::<&model::Previewed>());
    { use action::Basis as _; }
    let _: Option<(u64, u64)> = any::<action::Basis>().revision;
    let _: BTreeMap<model::FactKey, Option<model::Fact>> = any::<action::Basis>().facts;
    let _: Vec<action::Moved> = action::Basis::moved(any::<&action::Basis>(), any::<&[model::FactKey]>(), any::<action::Situation<'_>>());
    { use action::Moved as _; }
    let _: model::Text = any::<action::Moved>().what;
    let _: model::Text = any::<action::Moved>().before;
    let _: model::Text = any::<action::Moved>().after;
    let _: Result<action::Plan, action::Refusal> = action::plan(any::<&action::Intent>(), any::<action::Situation<'_>>());
    { use action::native as _; }
    let _: wire::Argv = action::native::standby(any::<&model::NodeName>());
    let _: wire::Argv = action::native::online(any::<&model::NodeName>());
    let _: wire::Argv = action::native::node_maintenance(any::<&model::NodeName>(), any::<bool>());
    let _: wire::Argv = action::native::cluster_maintenance(any::<bool>());
    let _: wire::Argv = action::native::meta(any::<&model::ResourceId>(), any::<&str>(), any::<Option<&str>>());
    let _: wire::Argv = action::native::cleanup(any::<&action::Of>());
    let _: wire::Argv = action::native::refresh(any::<&action::Of>());
    let _: wire::Argv = action::native::ban(any::<&model::ResourceId>(), any::<&model::NodeName>(), any::<Option<&str>>());
    let _: wire::Argv = action::native::add_constraint(any::<&str>());
    let _: wire::Argv = action::native::remove_constraint(any::<&str>());
    let _: wire::Argv = action::native::fence(any::<&model::NodeName>(), any::<action::FenceHow>(), any::<Duration>());
    let _: wire::Argv = action::native::drbd(any::<action::DrbdTask>(), any::<&model::DrbdName>());
    let _: wire::Argv = action::native::drbd_discard(any::<&model::DrbdName>());
    let _: wire::Argv = action::native::dry_run(any::<&wire::Argv>());
    let _: wire::Argv = action::native::snapshot(any::<&str>(), any::<Option<u64>>(), any::<&str>());
    let _: wire::Argv = action::native::promote_only_on(any::<&model::NodeName>(), any::<&model::ResourceId>(), any::<&str>(), any::<&str>(), any::<bool>());
    let _: wire::Argv = action::native::drbd_file();
    let _: wire::Argv = action::native::drbd_in_force(any::<bool>());
    let _: wire::Argv = action::native::revision();
    let _: wire::Argv = action::native::resources();
    let _: wire::Argv = action::native::whole_cib();
    let _: wire::Argv = action::native::check_device(any::<&model::ResourceId>());
    let _: wire::Argv = action::native::addresses();
    let _: wire::Argv = action::native::why(any::<&model::ResourceId>(), any::<Option<&model::NodeName>>());
    let _: bool = action::native::is_id(any::<&model::Text>());
    { use action::Confirmation as _; }
    let _: action::Danger = any::<action::Confirmation>().danger;
    let _: String = any::<action::Confirmation>().name;
    let _: action::Statement = any::<action::Confirmation>().statement;
    let _: bool = action::Confirmation::is_given(any::<&action::Confirmation>(), any::<&str>(), any::<bool>());
    let _: bool = action::Confirmation::is_named(any::<&action::Confirmation>(), any::<&str>());
    { use action::Danger as _; }
    let _ = action::Danger::Confirm;
    let _ = action::Danger::Name;
    let _ = action::Danger::Statement;
    let _: [action::Danger; 3] = action::Danger::ALL;
    let _: &str = action::Danger::word(any::<action::Danger>());
    let _: Option<action::Danger> = action::Danger::named(any::<&str>());
    let _: action::Danger = action::Danger::raised(any::<action::Danger>());
    { use action::Statement as _; }
    let _ = action::Statement::KnowWhatThisDoes;
    let _ = action::Statement::SeenPoweredOff(any::<model::NodeName>());
    { use action::Downtime as _; }
    let _: action::Downtime = action::Downtime::of(any::<action::Moment>(), any::<action::Moment>());
    let _: Duration = action::Downtime::least(any::<action::Downtime>());
    let _: Duration = action::Downtime::most(any::<action::Downtime>());
    let _: String = action::Downtime::about(any::<action::Downtime>());
    { use action::Moment as _; }
    let _: wire::Stamp = any::<action::Moment>().earliest;
    let _: wire::Stamp = any::<action::Moment>().latest;
    let _: action::Moment = action::Moment::at(any::<wire::Stamp>());
    let _: action::Moment = action::Moment::between(any::<wire::Stamp>(), any::<wire::Stamp>());
    { use action::Execution as _; }
    let _: action::Progress = action::Execution::progress(any::<&action::Execution>(), any::<wire::Stamp>());
    let _: Vec<&model::Sync> = action::Execution::syncs(any::<&action::Execution>(), any::<action::Situation<'_>>());
    let _: (action::Execution, Vec<action::Order>) = action::Execution::start(any::<action::Plan>(), any::<&action::Preview>(), any::<action::Situation<'_>>());
    let _: &action::Plan = action::Execution::plan(any::<&action::Execution>());
    let _: wire::Stamp = action::Execution::began(any::<&action::Execution>());
    let _: bool = action::Execution::has_begun(any::<&action::Execution>());
    let _: Option<&action::Verdict> = action::Execution::verdict(any::<&action::Execution>());
    let _: Vec<action::Order> = action::Execution::ran(any::<&mut action::Execution>(), any::<action::RunTag>(), any::<&wire::Exit>(), any::<&[u8]>(), any::<&[u8]>(), any::<action::Situation<'_>>());
    let _: Vec<action::Order> = action::Execution::look(any::<&mut action::Execution>(), any::<action::Situation<'_>>());
    let _: Vec<action::Order> = action::Execution::cancel(any::<&mut action::Execution>(), any::<action::Situation<'_>>());
    { use action::Order as _; }
    let _ = action::Order::Run { tag: any::<action::RunTag>(), node: any::<wire::NodeKey>(), argv: any::<wire::Argv>(), deadline: any::<Duration>(), changes: any::<bool>() };
    let _ = action::Order::Remember(any::<action::Left>());
    let _ = action::Order::Forget(any::<action::Left>());
    { use action::Progress as _; }
    let _: usize = any::<action::Progress>().step;
    let _: String = any::<action::Progress>().words;
    let _: wire::Stamp = any::<action::Progress>().since;
    let _: wire::Stamp = any::<action::Progress>().until;
    let _: Option<String> = any::<action::Progress>().cancel_leaves;
    { use action::Expect as _; }
    let _ = action::Expect::Placed(any::<model::ResourceId>(), any::<BTreeSet<(model::NodeName, model::Role)>>());
    let _ = action::Expect::Serves(any::<model::ResourceId>(), any::<model::NodeName>());
    let _ = action::Expect::Promoted(any::<model::ResourceId>(), any::<model::NodeName>(), any::<bool>());
    let _ = action::Expect::Stopped(any::<model::ResourceId>());
    let _ = action::Expect::Runs(any::<model::ResourceId>());
    let _ = action::Expect::NotOn(any::<model::ResourceId>(), any::<model::NodeName>());
    let _ = action::Expect::Standby(any::<model::NodeName>(), any::<bool>());
    let _ = action::Expect::NodeMaintenance(any::<model::NodeName>(), any::<bool>());
    let _ = action::Expect::ClusterMaintenance(any::<bool>());
    let _ = action::Expect::ResourceMaintenance(any::<model::ResourceId>(), any::<bool>());
    let _ = action::Expect::Managed(any::<model::ResourceId>(), any::<bool>());
    let _ = action::Expect::ToldToStop(any::<model::ResourceId>(), any::<bool>());
    let _ = action::Expect::ToldToDemote(any::<model::ResourceId>(), any::<bool>());
    let _ = action::Expect::NoFailures(any::<action::Of>());
    let _ = action::Expect::Fenced(any::<model::NodeName>(), any::<Option<model::Text>>());
    let _ = action::Expect::NotUnclean(any::<model::NodeName>());
    let _ = action::Expect::Idle(any::<model::NodeName>());
    let _ = action::Expect::Constraint(any::<model::Text>(), any::<bool>());
    let _ = action::Expect::Leased(any::<action::Lease>());
    let _ = action::Expect::DrbdConnected(any::<model::DrbdName>(), any::<model::NodeName>(), any::<bool>());
    let _ = action::Expect::DrbdRole(any::<model::DrbdName>(), any::<model::NodeName>(), any::<model::DrbdRole>());
    let _ = action::Expect::DrbdPaused(any::<model::DrbdName>(), any::<model::NodeName>(), any::<bool>());
    let _ = action::Expect::DrbdVerifies(any::<model::DrbdName>(), any::<model::NodeName>());
    let _ = action::Expect::DrbdFetches(any::<model::DrbdName>(), any::<model::NodeName>());
    let _ = action::Expect::DrbdConnects(any::<model::DrbdName>(), any::<model::NodeName>());
    let _ = action::Expect::DrbdUpToDate(any::<model::DrbdName>(), any::<model::NodeName>());
    let _ = action::Expect::DrbdSynced(any::<model::DrbdName>(), any::<model::NodeName>());
    let _ = action::Expect::DrbdAttached(any::<model::DrbdName>(), any::<model::NodeName>());
    let _ = action::Expect::DrbdGrown(any::<model::DrbdName>(), any::<model::NodeName>(), any::<u64>());
    let _ = action::Expect::DrbdVerified(any::<model::DrbdName>(), any::<model::NodeName>());
    let _: String = action::Expect::words(any::<&action::Expect>());
    let _: action::Held = action::Expect::holds(any::<&action::Expect>(), any::<action::Situation<'_>>());
    { use action::Held as _; }
    let _ = action::Held::Yes;
    let _ = action::Held::No(any::<String>());
    let _ = action::Held::Unknown(any::<String>());
    { use action::DrbdTask as _; }
    let _ = action::DrbdTask::Connect;
    let _ = action::DrbdTask::Disconnect;
    let _ = action::DrbdTask::Primary;
    let _ = action::DrbdTask::Secondary;
    let _ = action::DrbdTask::PauseSync;
    let _ = action::DrbdTask::ResumeSync;
    let _ = action::DrbdTask::Verify;
    let _ = action::DrbdTask::Invalidate;
    let _ = action::DrbdTask::Attach;
    let _ = action::DrbdTask::Resize;
    let _ = action::DrbdTask::FirstSync;
    let _: [action::DrbdTask; 11] = action::DrbdTask::ALL;
    let _: &str = action::DrbdTask::word(any::<action::DrbdTask>());
    let _: Option<action::DrbdTask> = action::DrbdTask::named(any::<&str>());
    { use action::FenceHow as _; }
    let _ = action::FenceHow::Reboot;
    let _ = action::FenceHow::Off;
    let _ = action::FenceHow::On;
    let _ = action::FenceHow::Confirm;
    let _: [action::FenceHow; 4] = action::FenceHow::ALL;
    let _: &str = action::FenceHow::word(any::<action::FenceHow>());
    let _: Option<action::FenceHow> = action::FenceHow::named(any::<&str>());
    { use action::Intent as _; }
    let _ = action::Intent::Move { resource: any::<model::ResourceId>(), to: any::<model::NodeName>(), keep: any::<bool>() };
    let _ = action::Intent::Standby(any::<Vec<model::NodeName>>(), any::<action::Switch>());
    let _ = action::Intent::Fence(any::<model::NodeName>(), any::<action::FenceHow>());
    let _ = action::Intent::Maintenance(any::<Vec<action::Of>>(), any::<action::Switch>());
    let _ = action::Intent::Cleanup(any::<Vec<action::Of>>());
    let _ = action::Intent::Refresh(any::<action::Of>());
    let _ = action::Intent::Start(any::<model::ResourceId>());
    let _ = action::Intent::Stop(any::<model::ResourceId>());
    let _ = action::Intent::Restart(any::<model::ResourceId>());
    let _ = action::Intent::Demote(any::<model::ResourceId>());
    let _ = action::Intent::PutBack { resource: any::<model::ResourceId>(), role: any::<Option<model::Text>>() };
    let _ = action::Intent::Manage(any::<model::ResourceId>(), any::<action::Switch>());
    let _ = action::Intent::Ban { resource: any::<model::ResourceId>(), node: any::<model::NodeName>(), promoted_only: any::<bool>() };
    let _ = action::Intent::Clear(any::<Vec<model::Text>>());
    let _ = action::Intent::Drbd { resource: any::<model::DrbdName>(), node: any::<model::NodeName>(), task: any::<action::DrbdTask>() };
    let _ = action::Intent::Resolve { resource: any::<model::DrbdName>(), keep: any::<model::NodeName>(), snapshot: any::<bool>() };
    let _: bool = action::Intent::is_about_the_whole_cluster(any::<&action::Intent>());
    let _: String = action::Intent::title(any::<&action::Intent>());
    let _: &[model::NodeName] = action::Intent::emptied(any::<&action::Intent>());
    let _: Option<&model::NodeName> = action::Intent::victim(any::<&action::Intent>());
    { use action::Of as _; }
    let _ = action::Of::Cluster;
    let _ = action::Of::Node(any::<model::NodeName>());
    let _ = action::Of::Resource(any::<model::ResourceId>());
    let _ = action::Of::ResourceOn(any::<model::ResourceId>(), any::<model::NodeName>());
    { use action::Switch as _; }
    let _ = action::Switch::On;
    let _ = action::Switch::Off;
    { use action::JournalEntry as _; }
    let _: String = any::<action::JournalEntry>().cluster;
    let _: Vec<String> = any::<action::JournalEntry>().nodes;
    let _: String = any::<action::JournalEntry>().title;
    let _: u64 = any::<action::JournalEntry>().at;
    let _: Option<String> = any::<action::JournalEntry>().constraint;
    let _: Option<String> = any::<action::JournalEntry>().resource;
    let _: Option<String> = any::<action::JournalEntry>().before;
    let _: action::JournalEntry = action::JournalEntry::new(any::<(&str, Vec<String>)>(), any::<&str>(), any::<u64>(), any::<&action::Left>());
    let _: bool = action::JournalEntry::is_of(any::<&action::JournalEntry>(), any::<&str>(), any::<Vec<&model::NodeName>>());
    let _: Option<action::Left> = action::JournalEntry::left(any::<&action::JournalEntry>());
    { use action::Left as _; }
    let _ = action::Left::Constraint { id: any::<model::Text>() };
    let _ = action::Left::TargetRole { resource: any::<model::ResourceId>(), before: any::<Option<model::Text>>() };
    let _: wire::Argv = action::Left::undo(any::<&action::Left>());
    let _: bool = action::Left::is_gone(any::<&action::Left>(), any::<action::Situation<'_>>());
    let _: String = action::Left::words(any::<&action::Left>());
    { use action::Lease as _; }
    let _: model::Text = any::<action::Lease>().id;
    let _: model::ResourceId = any::<action::Lease>().resource;
    let _: model::NodeName = any::<action::Lease>().node;
    let _: Option<&str> = any::<action::Lease>().role;
    let _: Option<wire::Stamp> = any::<action::Lease>().ends;
    let _: action::Lease = action::Lease::new(any::<&model::ResourceId>(), any::<&model::NodeName>(), any::<Option<&str>>(), any::<bool>(), any::<wire::Stamp>());
    let _: bool = action::Lease::is(any::<&action::Lease>(), any::<&model::Location>());
    let _: String = action::Lease::xml(any::<&action::Lease>());
    let _: wire::Argv = action::Lease::add(any::<&action::Lease>());
    let _: wire::Argv = action::Lease::remove(any::<&action::Lease>());
    { use action::At as _; }
    let _ = action::At::Asked;
    let _ = action::At::Node(any::<model::NodeName>());
    { use action::Guard as _; }
    let _ = action::Guard::Unchanged(any::<Vec<model::FactKey>>());
    let _ = action::Guard::Holds(any::<Vec<action::Expect>>());
    let _ = action::Guard::Always;
    { use action::Plan as _; }
    let _: action::Intent = any::<action::Plan>().intent;
    let _: String = any::<action::Plan>().title;
    let _: action::Basis = any::<action::Plan>().basis;
    let _: Vec<action::Step> = any::<action::Plan>().steps;
    let _: Vec<action::Expect> = any::<action::Plan>().expected;
    let _: Vec<model::ResourceId> = any::<action::Plan>().about;
    let _: action::Undo = any::<action::Plan>().undo;
    let _: action::Confirmation = any::<action::Plan>().confirmation;
    let _: Vec<action::Remark> = any::<action::Plan>().remarks;
    let _: action::Request = any::<action::Plan>().request;
    let _: (wire::NodeKey, model::NodeName) = any::<action::Plan>().asked;
    let _: Vec<model::NodeName> = any::<action::Plan>().not_asked;
    let _: _ = action::Plan::commands(any::<&action::Plan>());
    let _: action::Plan = action::Plan::with(any::<action::Plan>(), any::<action::Remark>());
    let _: action::Plan = action::Plan::informed(any::<action::Plan>(), any::<&model::Skeleton>());
    let _: action::Plan = action::Plan::previewed(any::<action::Plan>(), any::<&action::Preview>(), any::<action::Situation<'_>>());
    let _: bool = action::Plan::refused(any::<&action::Plan>());
    { use action::Request as _; }
    let _ = action::Request::Copy(any::<Vec<action::preview::Item>>());
    let _ = action::Request::DryRun(any::<wire::Argv>());
    let _ = action::Request::None(any::<String>());
    { use action::Step as _; }
    let _: String = any::<action::Step>().words;
    let _: wire::Argv = any::<action::Step>().argv;
    let _: action::At = any::<action::Step>().at;
    let _: Duration = any::<action::Step>().deadline;
    let _: action::Guard = any::<action::Step>().guard;
    let _: u64 = any::<action::Step>().bumps;
    let _: Vec<action::Expect> = any::<action::Step>().effect;
    let _: Option<action::Wait> = any::<action::Step>().wait;
    let _: Option<action::Left> = any::<action::Step>().leaves;
    let _: bool = any::<action::Step>().releases;
    { use action::Undo as _; }
    let _ = action::Undo::By(any::<action::Intent>());
    let _ = action::Undo::Words(any::<String>());
    let _ = action::Undo::No(any::<String>());
    { use action::Wait as _; }
    let _: String = any::<action::Wait>().words;
    let _: Vec<action::Expect> = any::<action::Wait>().until;
    let _: Duration = any::<action::Wait>().at_least;
    let _: Duration = any::<action::Wait>().at_most;
    let _: String = any::<action::Wait>().cancel_leaves;
    { use action::Preview as _; }
    let _: Option<model::CibVersion> = any::<action::Preview>().revision;
    let _: Option<model::Simulation> = any::<action::Preview>().simulation;
    let _: Option<model::Simulation> = any::<action::Preview>().cleared;
    let _: Option<model::Text> = any::<action::Preview>().then_unknown;
    let _: model::Skeleton = any::<action::Preview>().skeleton;
    let _: Vec<model::Text> = any::<action::Preview>().dry_run;
    let _: Option<model::Text> = any::<action::Preview>().missing;
    let _: Option<action::Remark> = action::Preview::returns(any::<&action::Preview>(), any::<&action::Plan>(), any::<action::Situation<'_>>());
    let _: action::Preview = action::Preview::of(any::<model::Previewed>());
    let _: action::Preview = action::Preview::missing(any::<model::Text>());
    let _: &[model::Change] = action::Preview::changes(any::<&action::Preview>());
    let _: Option<model::Places> = action::Preview::places(any::<&action::Preview>());
    let _: Option<model::Places> = action::Preview::places_at_first(any::<&action::Preview>());
    let _: Vec<model::ResourceId> = action::Preview::stays_down(any::<&action::Preview>(), any::<action::Situation<'_>>());
    let _: Vec<String> = action::Preview::order(any::<&action::Preview>());
    let _: Option<Duration> = action::Preview::budget(any::<&action::Preview>(), any::<action::Situation<'_>>());
    let _: Vec<action::Remark> = action::Preview::remarks(any::<&action::Preview>(), any::<&action::Plan>(), any::<action::Situation<'_>>());
    { use action::Level as _; }
    let _ = action::Level::Note;
    let _ = action::Level::Warn;
    let _ = action::Level::Raise;
    let _ = action::Level::Refuse;
    let _: [action::Level; 4] = action::Level::ALL;
    let _: &str = action::Level::word(any::<action::Level>());
    let _: Option<action::Level> = action::Level::named(any::<&str>());
    { use action::Refusal as _; }
    let _: String = any::<action::Refusal>().title;
    let _: Vec<action::Remark> = any::<action::Refusal>().reasons;
    let _: action::Refusal = action::Refusal::because(any::<String>(), any::<String>(), any::<String>());
    let _: bool = action::Refusal::is_needless(any::<&action::Refusal>());
    let _: Option<&action::Remark> = action::Refusal::no_such_name(any::<&action::Refusal>());
    { use action::Remark as _; }
    let _: u8 = any::<action::Remark<u8>>().level;
    let _: String = any::<action::Remark<u8>>().words;
    let _: Option<String> = any::<action::Remark<u8>>().helps;
    let _: action::Remark<u8> = <action::Remark<u8>>::new(any::<u8>(), any::<String>());
    let _: action::Remark<u8> = <action::Remark<u8>>::help(any::<action::Remark<u8>>(), any::<String>());
    { use action::Phase as _; }
    let _ = action::Phase::Command;
    let _ = action::Phase::Lost;
    let _ = action::Phase::Failed;
    let _ = action::Phase::Stopped;
    let _ = action::Phase::Fenced;
    let _ = action::Phase::Promoted;
    let _ = action::Phase::Started;
    let _ = action::Phase::Healthy;
    let _: [action::Phase; 8] = action::Phase::ALL;
    let _: &str = action::Phase::word(any::<action::Phase>());
    let _: Option<action::Phase> = action::Phase::named(any::<&str>());
    { use action::Situation as _; }
    let _: &model::Cluster = any::<action::Situation<'_>>().cluster;
    let _: wire::Stamp = any::<action::Situation<'_>>().now;
    let _: Option<Vec<model::ResourceId>> = <action::Situation<'_>>::services_down(any::<&action::Situation<'_>>());
    let _: Option<bool> = <action::Situation<'_>>::has_quorum(any::<&action::Situation<'_>>());
    let _: bool = <action::Situation<'_>>::has_resource(any::<&action::Situation<'_>>(), any::<&model::ResourceId>());
    let _: Vec<action::Still<'_>> = <action::Situation<'_>>::still_on(any::<&action::Situation<'_>>(), any::<&model::NodeName>());
    let _: bool = <action::Situation<'_>>::is_idle(any::<&action::Situation<'_>>(), any::<&model::NodeName>());
    let _: Option<Vec<model::Text>> = <action::Situation<'_>>::location_ids(any::<&action::Situation<'_>>());
    let _: Option<&model::ReplicaSet> = <action::Situation<'_>>::replica_of(any::<&action::Situation<'_>>(), any::<&model::Primitive>());
    { use action::Still as _; }
    let _: &model::ResourceId = any::<action::Still<'_>>().id;
    let _: Option<&str> = any::<action::Still<'_>>().why;
    let _: bool = any::<action::Still<'_>>().managed;
    { use action::Course as _; }
    let _: model::Text = any::<action::Course>().title;
    let _: bool = any::<action::Course>().by_action;
    let _: wire::Stamp = any::<action::Course>().began;
    let _: Vec<action::Mark> = any::<action::Course>().marks;
    let _: usize = any::<action::Course>().more;
    let _: wire::Stamp = any::<action::Course>().last;
    let _: BTreeMap<model::ResourceId, action::Outage> = any::<action::Course>().down;
    let _: Option<wire::Stamp> = any::<action::Course>().ended;
    let _: Option<(&model::ResourceId, action::Downtime)> = action::Course::longest(any::<&action::Course>(), any::<wire::Stamp>());
    let _: Option<String> = action::Course::unsure_start(any::<&action::Course>(), any::<&model::ResourceId>());
    let _: bool = action::Course::is_down(any::<&action::Course>());
    let _: Option<Duration> = action::Course::phase(any::<&action::Course>(), any::<action::Phase>());
    { use action::Mark as _; }
    let _: action::Phase = any::<action::Mark>().phase;
    let _: model::Text = any::<action::Mark>().of;
    let _: wire::Stamp = any::<action::Mark>().at;
    { use action::Outage as _; }
    let _: action::Moment = any::<action::Outage>().from;
    let _: Option<action::Moment> = any::<action::Outage>().back;
    let _: action::Downtime = any::<action::Outage>().before;
    let _: action::Downtime = action::Outage::span(any::<&action::Outage>(), any::<wire::Stamp>());
    { use action::Stopwatch as _; }
    let _: Option<&action::Course> = action::Stopwatch::running(any::<&action::Stopwatch>());
    let _: &[action::Course] = action::Stopwatch::over(any::<&action::Stopwatch>());
    let _: Option<&action::Course> = action::Stopwatch::latest(any::<&action::Stopwatch>());
    let _: Option<&action::Course> = action::Stopwatch::of_action(any::<&action::Stopwatch>(), any::<wire::Stamp>());
    let _: Option<action::Downtime> = action::Stopwatch::down_since(any::<&action::Stopwatch>(), any::<wire::Stamp>(), any::<wire::Stamp>());
    let _: () = action::Stopwatch::begin(any::<&mut action::Stopwatch>(), any::<&str>(), any::<wire::Stamp>());
    let _: () = action::Stopwatch::settle(any::<&mut action::Stopwatch>(), any::<wire::Stamp>());
    let _: () = action::Stopwatch::abandon(any::<&mut action::Stopwatch>());
    let _: Vec<action::Course> = action::Stopwatch::take_news(any::<&mut action::Stopwatch>());
    let _: () = action::Stopwatch::observe(any::<&mut action::Stopwatch>(), any::<action::Situation<'_>>());
    { use action::Outcome as _; }
    let _ = action::Outcome::Done;
    let _ = action::Outcome::DoneWithWarnings;
    let _ = action::Outcome::NotDone;
    let _ = action::Outcome::Moved(any::<Vec<action::Moved>>());
    let _ = action::Outcome::Cancelled;
    let _ = action::Outcome::Unknown;
    let _: &str = action::Outcome::word(any::<&action::Outcome>());
    let _: u8 = action::Outcome::exit_code(any::<&action::Outcome>());
    { use action::Verdict as _; }
    let _: action::Outcome = any::<action::Verdict>().outcome;
    let _: Duration = any::<action::Verdict>().took;
    let _: Vec<String> = any::<action::Verdict>().notes;
    let _: Vec<(model::ResourceId, Vec<model::ResourceId>)> = action::interrupted(any::<&action::whatif::Answer>(), any::<action::Situation<'_>>());
    { use action::WordsError as _; }
    let _ = action::WordsError::NoAction;
    let _ = action::WordsError::Wrong { what: any::<String>(), usage: any::<String>() };
    let _: Vec<(String, &str)> = action::completions(any::<&str>(), any::<action::Situation<'_>>());
    let _: Option<String> = action::nearest(any::<&str>());
    let _: Result<action::Intent, action::WordsError> = action::parse(any::<&str>(), any::<action::Situation<'_>>());
    { use action::RunTag as _; }
    let _: u32 = any::<action::RunTag>().0;
}
