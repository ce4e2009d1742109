//! `hatui::model` of release 0.1.0.

use super::*;

#[rustfmt::skip]
async fn release_0_1() {
    { use model as _; }
    { use model::bounds as _; }
    let _: usize = model::bounds::TOOLS;
    let _: usize = model::bounds::RESOURCES;
    let _: usize = model::bounds::VOLUMES;
    let _: usize = model::bounds::PEERS;
    { use model::findings as _; }
    let _: _ = model::findings::rule_names();
    { use model::findings::Severity as _; }
    { use model::findings::FindingKey as _; }
    { use model::findings::Finding as _; }
    { use model::findings::Evidence as _; }
    { use model::findings::Judgement as _; }
    let _ = model::findings::Judgement::Found(any::<model::Finding>(), any::<Duration>());
    let _ = model::findings::Judgement::Unknown(any::<model::FindingKey>(), any::<model::Text>());
    { use model::findings::Verdict as _; }
    { use model::generations as _; }
    { use model::generations::Generations as _; }
    { use model::generations::Relation as _; }
    let _: model::Relation = model::generations::compare(any::<&model::Generations>(), any::<&model::Generations>());
    let _: String = model::generations::short(any::<u64>());
    { use model::units as _; }
    { use model::units::size as _; }
    { use model::units::rate as _; }
    { use model::units::latency as _; }
    { use model::units::percent as _; }
    { use model::units::whole as _; }
    { use model::units::span as _; }
    let _: [&str; 8] = model::units::STEPS;
    { use model::units::sparkline as _; }
    { use model::units::millis as _; }
    { use model::units::count as _; }
    { use model::units::joined as _; }
    { use model::units::list as _; }
    let _: Option<model::Text> = model::strangers(any::<&model::View>(), any::<&model::View>(), any::<wire::Stamp>());
    { use model::Cluster as _; }
    let _: model::Cluster = model::Cluster::new(any::<Vec<wire::NodeKey>>(), any::<wire::Stamp>());
    let _: &BTreeMap<wire::NodeKey, model::View> = model::Cluster::views(any::<&model::Cluster>());
    let _: &model::Picture = model::Cluster::picture(any::<&model::Cluster>());
    let _: &[model::Traffic] = model::Cluster::traffic(any::<&model::Cluster>(), any::<&model::NodeName>(), any::<&model::DrbdName>(), any::<u32>());
    let _: Option<wire::Stamp> = model::Cluster::first_status(any::<&model::Cluster>());
    let _: &[model::Finding] = model::Cluster::findings(any::<&model::Cluster>());
    let _: bool = model::Cluster::is_settling(any::<&model::Cluster>());
    let _: &[(model::FindingKey, model::Text)] = model::Cluster::unknown(any::<&model::Cluster>());
    let _: _ = model::Cluster::dc_changes(any::<&model::Cluster>());
    let _: &BTreeMap<model::FactKey, model::Reported> = model::Cluster::held(any::<&model::Cluster>());
    let _: &model::EventLog = model::Cluster::log(any::<&model::Cluster>());
    let _: bool = model::Cluster::is_split(any::<&model::Cluster>());
    let _: model::Verdict = model::Cluster::verdict(any::<&model::Cluster>());
    let _: _ = model::Cluster::disagreements(any::<&model::Cluster>(), any::<wire::Stamp>());
    let _: model::PerNodeView = model::Cluster::per_node(any::<&model::Cluster>(), any::<wire::Stamp>());
    let _: () = model::Cluster::leave(any::<&mut model::Cluster>(), any::<&wire::NodeKey>(), any::<model::Contact>(), any::<wire::Stamp>());
    let _: () = model::Cluster::pace(any::<&mut model::Cluster>(), any::<&wire::NodeKey>(), any::<bool>());
    let _: () = model::Cluster::apply(any::<&mut model::Cluster>(), any::<&model::Observation>());
    let _: () = model::Cluster::refresh(any::<&mut model::Cluster>(), any::<wire::Stamp>());
    let _: wire::Stamp = model::Cluster::by_clock_of(any::<&model::Cluster>(), any::<&model::NodeName>(), any::<u64>());
    let _: Option<&model::View> = model::Cluster::source(any::<&model::Cluster>());
    let _: Option<&model::Text> = model::Cluster::name(any::<&model::Cluster>());
    let _: bool = model::Cluster::has_options(any::<&model::Cluster>());
    let _: bool = model::Cluster::is_fresh(any::<&model::Cluster>(), any::<model::Feed>(), any::<wire::Stamp>());
    let _: Option<&model::CopyReport> = model::Cluster::copy_report(any::<&model::Cluster>(), any::<&model::NodeName>(), any::<&model::DrbdName>());
    let _: Option<u64> = model::Cluster::changed_kib(any::<&model::Cluster>(), any::<&model::ReplicaSet>(), any::<&model::NodeName>(), any::<&model::NodeName>());
    let _: Vec<(u32, model::Relation)> = model::Cluster::relations(any::<&model::Cluster>(), any::<&model::ReplicaSet>(), any::<&model::NodeName>(), any::<&model::NodeName>());
    let _: bool = model::Cluster::is_only_apart(any::<&model::Cluster>(), any::<&model::ReplicaSet>(), any::<&model::Tie>());
    let _: Vec<model::Choice> = model::Cluster::choices(any::<&model::Cluster>(), any::<&model::ReplicaSet>());
    { use model::Fact as _; }
    let _ = model::Fact::Word(any::<model::Text>());
    let _ = model::Fact::Names(any::<BTreeSet<model::NodeName>>());
    let _ = model::Fact::Places(any::<BTreeSet<(model::NodeName, model::Role)>>());
    let _: bool = model::Fact::is_ignorance(any::<&model::Fact>());
    { use model::FactKey as _; }
    let _ = model::FactKey::Ring;
    let _ = model::FactKey::Members;
    let _ = model::FactKey::Quorate;
    let _ = model::FactKey::Dc;
    let _ = model::FactKey::Cib;
    let _ = model::FactKey::Maintenance;
    let _ = model::FactKey::Node(any::<model::NodeName>());
    let _ = model::FactKey::Fencing(any::<model::NodeName>());
    let _ = model::FactKey::Resource(any::<model::ResourceId>());
    let _ = model::FactKey::Failure(any::<model::ResourceId>(), any::<model::NodeName>());
    let _ = model::FactKey::DrbdRole(any::<model::DrbdName>(), any::<model::NodeName>());
    let _ = model::FactKey::Disk(any::<model::DrbdName>(), any::<u32>(), any::<model::NodeName>());
    let _ = model::FactKey::Connection(any::<model::DrbdName>(), any::<model::NodeName>(), any::<model::NodeName>());
    let _ = model::FactKey::Replication(any::<model::DrbdName>(), any::<u32>(), any::<model::NodeName>(), any::<model::NodeName>());
    let _ = model::FactKey::Link(any::<u32>(), any::<model::NodeName>(), any::<model::NodeName>());
    let _: model::Feed = model::FactKey::feed(any::<&model::FactKey>());
    let _: bool = model::FactKey::is_own(any::<&model::FactKey>());
    let _: bool = model::FactKey::is_membership(any::<&model::FactKey>());
    let _: bool = model::FactKey::is_state(any::<&model::FactKey>());
    { use model::PerNodeView as _; }
    let _: Vec<(wire::NodeKey, model::Freshness)> = any::<model::PerNodeView>().nodes;
    let _: Vec<_> = any::<model::PerNodeView>().rows;
    { use model::Reported as _; }
    let _: model::Fact = any::<model::Reported>().fact;
    let _: wire::NodeKey = any::<model::Reported>().source;
    let _: BTreeMap<model::FactKey, model::Fact> = model::facts_of(any::<&model::View>(), any::<&BTreeMap<model::Text, model::NodeName>>());
    let _: model::PerNodeView = model::per_node(any::<&BTreeMap<wire::NodeKey, Arc<BTreeMap<model::FactKey, model::Fact>>>>(), any::<&BTreeMap<wire::NodeKey, model::View>>(), any::<wire::Stamp>());
    { use model::FenceDevice as _; }
    let _: model::ResourceId = any::<model::FenceDevice>().id;
    let _: model::Text = any::<model::FenceDevice>().agent;
    let _: Option<Vec<model::NodeName>> = any::<model::FenceDevice>().targets;
    let _: Vec<model::NodeName> = any::<model::FenceDevice>().banned;
    let _: bool = any::<model::FenceDevice>().is_disabled;
    let _: Option<model::Text> = any::<model::FenceDevice>().fixed_delay;
    let _: bool = any::<model::FenceDevice>().has_random_delay;
    let _: bool = model::FenceDevice::serves(any::<&model::FenceDevice>(), any::<&model::NodeName>());
    { use model::FenceLevel as _; }
    let _: Option<model::NodeName> = any::<model::FenceLevel>().target;
    let _: u8 = any::<model::FenceLevel>().index;
    let _: Vec<model::ResourceId> = any::<model::FenceLevel>().devices;
    let _: &str = model::FenceLevel::WATCHDOG;
    { use model::FenceSetup as _; }
    let _: bool = any::<model::FenceSetup>().is_enabled;
    let _: bool = any::<model::FenceSetup>().has_watchdog;
    let _: bool = any::<model::FenceSetup>().has_priority;
    let _: Vec<model::FenceDevice> = any::<model::FenceSetup>().devices;
    let _: Vec<model::FenceLevel> = any::<model::FenceSetup>().levels;
    let _: Vec<(Option<u8>, Vec<&model::FenceDevice>)> = model::FenceSetup::ways(any::<&model::FenceSetup>(), any::<&model::NodeName>());
    let _: Vec<u8> = model::FenceSetup::broken_levels(any::<&model::FenceSetup>(), any::<&model::NodeName>());
    let _: bool = model::FenceSetup::relies_on_watchdog(any::<&model::FenceSetup>(), any::<&model::NodeName>());
    let _: Option<String> = model::FenceSetup::race_fix(any::<&model::FenceSetup>(), any::<[&model::NodeName; 2]>());
    let _: bool = model::FenceSetup::can_fence(any::<&model::FenceSetup>(), any::<&model::NodeName>(), any::<&model::NodeName>());
    let _: Option<&str> = model::FenceSetup::race_guard(any::<&model::FenceSetup>(), any::<[&model::NodeName; 2]>());
    let _: bool = model::is_nonzero(any::<&str>());
    { use model::Evidence as _; }
    let _: wire::NodeKey = any::<model::Evidence>().node;
    let _: wire::Stamp = any::<model::Evidence>().at;
    let _: model::Text = any::<model::Evidence>().words;
    { use model::Finding as _; }
    let _: model::FindingKey = any::<model::Finding>().key;
    let _: model::Severity = any::<model::Finding>().severity;
    let _: model::Text = any::<model::Finding>().words;
    let _: Option<model::Text> = any::<model::Finding>().meaning;
    let _: Vec<model::Evidence> = any::<model::Finding>().evidence;
    let _: wire::Stamp = any::<model::Finding>().since;
    let _: Vec<model::Text> = any::<model::Finding>().help;
    let _: model::Finding = model::Finding::new(any::<&str>(), any::<&str>(), any::<model::Severity>(), any::<&str>());
    let _: model::Finding = model::Finding::since(any::<model::Finding>(), any::<wire::Stamp>());
    let _: model::Finding = model::Finding::evidence(any::<model::Finding>(), any::<&wire::NodeKey>(), any::<wire::Stamp>(), any::<&str>());
    let _: model::Finding = model::Finding::meaning(any::<model::Finding>(), any::<&str>());
    let _: model::Finding = model::Finding::help(any::<model::Finding>(), any::<&str>());
    let _: model::Finding = model::Finding::steps(any::<model::Finding>(), any::<Vec<String>>());
    { use model::FindingKey as _; }
    let _: &str = any::<model::FindingKey>().rule;
    let _: model::Text = any::<model::FindingKey>().subject;
    { use model::Severity as _; }
    let _ = model::Severity::Info;
    let _ = model::Severity::Warning;
    let _ = model::Severity::Critical;
    let _: [model::Severity; 3] = model::Severity::ALL;
    let _: &str = model::Severity::word(any::<model::Severity>());
    let _: Option<model::Severity> = model::Severity::named(any::<&str>());
    { use model::Verdict as _; }
    let _ = model::Verdict::Healthy;
    let _ = model::Verdict::Degraded;
    let _ = model::Verdict::Critical;
    let _ = model::Verdict::Unknown;
    let _: [model::Verdict; 4] = model::Verdict::ALL;
    let _: &str = model::Verdict::word(any::<model::Verdict>());
    let _: Option<model::Verdict> = model::Verdict::named(any::<&str>());
    let _: model::Verdict = model::Verdict::of(any::<&model::Picture>(), any::<&[model::Finding]>());
    { use model::Generations as _; }
    let _: u64 = any::<model::Generations>().current;
    let _: u64 = any::<model::Generations>().bitmap;
    let _: [u64; 2] = any::<model::Generations>().history;
    let _: bool = model::Generations::is_new(any::<&model::Generations>());
    { use model::Relation as _; }
    let _ = model::Relation::Equal;
    let _ = model::Relation::AheadOf;
    let _ = model::Relation::Behind;
    let _ = model::Relation::Diverged { common: any::<u64>() };
    let _ = model::Relation::Unrelated;
    let _ = model::Relation::Unknown;
    let _: model::Relation = model::Relation::reversed(any::<model::Relation>());
    let _: String = model::Relation::explain(any::<model::Relation>(), any::<&model::NodeName>(), any::<&model::NodeName>());
    let _: model::Text = model::headline(any::<&model::Cluster>(), any::<wire::Stamp>());
    let _: &str = model::verdict_word(any::<&model::Cluster>());
    { use model::EventLog as _; }
    let _: usize = model::EventLog::KEPT;
    let _: () = model::EventLog::push(any::<&mut model::EventLog>(), any::<model::Happening>());
    let _: _ = model::EventLog::newest_first(any::<&model::EventLog>());
    let _: Range<usize> = model::EventLog::numbers(any::<&model::EventLog>());
    let _: Option<&model::Happening> = model::EventLog::get(any::<&model::EventLog>(), any::<usize>());
    let _: usize = model::EventLog::len(any::<&model::EventLog>());
    let _: bool = model::EventLog::is_empty(any::<&model::EventLog>());
    { use model::Happening as _; }
    let _: wire::Stamp = any::<model::Happening>().at;
    let _: wire::NodeKey = any::<model::Happening>().source;
    let _: model::Text = any::<model::Happening>().subject;
    let _: model::Text = any::<model::Happening>().words;
    let _: model::Severity = any::<model::Happening>().severity;
    let _: bool = any::<model::Happening>().from_history;
    { use model::Text as _; }
    let _: model::Text = model::Text::new(any::<&str>());
    let _: model::Text = model::Text::from_bytes(any::<&[u8]>());
    let _: &str = model::Text::as_str(any::<&model::Text>());
    { use model::Traffic as _; }
    let _: u64 = any::<model::Traffic>().read;
    let _: u64 = any::<model::Traffic>().written;
    let _: u64 = any::<model::Traffic>().sent;
    let _: u64 = any::<model::Traffic>().received;
    { use model::Failing as _; }
    let _: model::Trouble = any::<model::Failing>().value;
    let _: wire::Stamp = any::<model::Failing>().since;
    { use model::Stamped as _; }
    let _: u8 = any::<model::Stamped<u8>>().value;
    let _: wire::Stamp = any::<model::Stamped<u8>>().since;
    { use model::View as _; }
    let _: model::Stamped<model::Contact> = any::<model::View>().contact;
    let _: Option<model::Identity> = any::<model::View>().identity;
    let _: BTreeMap<model::Feed, wire::Stamp> = any::<model::View>().updated;
    let _: BTreeMap<model::Feed, model::Stamped<model::Text>> = any::<model::View>().ended;
    let _: BTreeMap<(model::Feed, model::Text), model::Failing> = any::<model::View>().failing;
    let _: BTreeMap<model::Feed, model::Stamped<model::Text>> = any::<model::View>().unreadable;
    let _: Option<model::Stamped<Result<Arc<model::PacemakerStatus>, model::Trouble>>> = any::<model::View>().pacemaker;
    let _: bool = any::<model::View>().headers_only;
    let _: Option<wire::Stamp> = any::<model::View>().looked;
    let _: BTreeMap<(model::NodeId, u32), Vec<u32>> = any::<model::View>().latency_trail;
    let _: Option<i64> = any::<model::View>().clock_ahead_ms;
    let _: Option<model::DrbdMode> = any::<model::View>().drbd_mode;
    let _: BTreeMap<model::DrbdName, Arc<model::CopyReport>> = any::<model::View>().copies;
    let _: Vec<(model::Text, model::Text)> = any::<model::View>().versions;
    let _: model::View = model::View::new(any::<model::Contact>(), any::<wire::Stamp>());
    let _: Option<&model::NodeName> = model::View::name(any::<&model::View>());
    let _: Option<wire::Stamp> = model::View::last_update(any::<&model::View>());
    let _: model::Freshness = model::View::freshness(any::<&model::View>(), any::<wire::Stamp>());
    let _: model::Freshness = model::View::feed_freshness(any::<&model::View>(), any::<model::Feed>(), any::<wire::Stamp>());
    let _: bool = model::View::is_fresh(any::<&model::View>(), any::<model::Feed>(), any::<wire::Stamp>());
    let _: Option<&Arc<model::PacemakerStatus>> = model::View::status(any::<&model::View>());
    let _: bool = model::View::is_starting(any::<&model::View>());
    let _: () = model::View::pace(any::<&mut model::View>(), any::<bool>());
    let _: Option<wire::Stamp> = model::View::collected_since(any::<&model::View>());
    let _: () = model::View::apply(any::<&mut model::View>(), any::<&model::Observation>());
    let _: &str = model::LEASE_PREFIX;
    let _: Duration = model::LEASE_LASTS;
    { use model::Location as _; }
    let _: model::Text = any::<model::Location>().id;
    let _: Option<model::ResourceId> = any::<model::Location>().resource;
    let _: Option<model::NodeName> = any::<model::Location>().node;
    let _: Option<model::Score> = any::<model::Location>().score;
    let _: Option<model::Text> = any::<model::Location>().role;
    let _: Option<model::Text> = any::<model::Location>().ends;
    let _: Option<wire::Stamp> = model::Location::lease_ends(any::<&model::Location>());
    let _: Option<wire::Stamp> = model::Location::lease_began(any::<&model::Location>());
    let _: bool = model::Location::is_over(any::<&model::Location>(), any::<wire::Stamp>());
    let _: bool = model::Location::is_under_way(any::<&model::Location>(), any::<wire::Stamp>());
    let _: bool = model::Location::is_left_over(any::<&model::Location>(), any::<wire::Stamp>());
    let _: Option<model::LeftOver> = model::Location::left_by_move(any::<&model::Location>());
    { use model::LeftOver as _; }
    let _ = model::LeftOver::Ban;
    let _ = model::LeftOver::Prefer;
    let _ = model::LeftOver::DrbdHandler;
    let _ = model::LeftOver::Lease;
    let _: Option<model::LeftOver> = model::LeftOver::of(any::<&str>());
    { use model::Score as _; }
    let _ = model::Score::MinusInfinity;
    let _ = model::Score::Of(any::<i32>());
    let _ = model::Score::Infinity;
    let _: model::Score = model::Score::new(any::<i64>());
    let _: Option<model::Score> = model::Score::parse(any::<&str>());
    { use model::Relations as _; }
    let _: Vec<model::Colocation> = any::<model::Relations>().colocations;
    let _: Vec<model::StartOrder> = any::<model::Relations>().orders;
    let _: Vec<(model::Text, Vec<model::ResourceId>)> = any::<model::Relations>().others;
    { use model::Colocation as _; }
    let _: model::Text = any::<model::Colocation>().id;
    let _: model::ResourceId = any::<model::Colocation>().resource;
    let _: model::ResourceId = any::<model::Colocation>().with;
    let _: Option<model::Role> = any::<model::Colocation>().with_role;
    let _: model::Score = any::<model::Colocation>().score;
    { use model::StartOrder as _; }
    let _: model::Text = any::<model::StartOrder>().id;
    let _: model::ResourceId = any::<model::StartOrder>().first;
    let _: bool = any::<model::StartOrder>().promoted;
    let _: model::ResourceId = any::<model::StartOrder>().then;
    { use model::ClusterOption as _; }
    { use model::NodeAttribute as _; }
    { use model::QuorumStatus as _; }
    let _: Option<model::NodeId> = any::<model::QuorumStatus>().local;
    let _: Option<model::RingId> = any::<model::QuorumStatus>().ring;
    let _: Option<bool> = any::<model::QuorumStatus>().quorate;
    let _: Option<u32> = any::<model::QuorumStatus>().expected_votes;
    let _: Option<u32> = any::<model::QuorumStatus>().highest_expected;
    let _: Option<u32> = any::<model::QuorumStatus>().total_votes;
    let _: Option<u32> = any::<model::QuorumStatus>().quorum;
    let _: bool = any::<model::QuorumStatus>().blocked;
    let _: Vec<model::Text> = any::<model::QuorumStatus>().flags;
    let _: Vec<model::Voter> = any::<model::QuorumStatus>().members;
    let _: Option<u32> = any::<model::QuorumStatus>().qdevice_votes;
    let _: bool = model::QuorumStatus::has_flag(any::<&model::QuorumStatus>(), any::<&str>());
    { use model::Voter as _; }
    let _: model::NodeId = any::<model::Voter>().id;
    let _: Option<u32> = any::<model::Voter>().votes;
    let _: model::NodeName = any::<model::Voter>().name;
    { use model::Link as _; }
    let _: u32 = any::<model::Link>().number;
    let _: Option<model::Text> = any::<model::Link>().address;
    let _: BTreeMap<model::NodeId, model::LinkState> = any::<model::Link>().peers;
    let _: Option<model::LinkState> = any::<model::Link>().whole;
    { use model::LinkState as _; }
    let _ = model::LinkState::Connected;
    let _ = model::LinkState::Disconnected;
    let _ = model::LinkState::Other(any::<model::Text>());
    let _: &str = model::LinkState::word(any::<&model::LinkState>());
    { use model::Latency as _; }
    let _: Option<u32> = any::<model::Latency>().average_us;
    let _: Option<u32> = any::<model::Latency>().max_us;
    let _: Option<u32> = any::<model::Latency>().samples;
    let _: Option<u32> = any::<model::Latency>().down_count;
    { use model::Latencies as _; }
    { use model::Reach as _; }
    let _: BTreeMap<model::NodeId, Vec<model::ReachedLink>> = any::<model::Reach>().links;
    { use model::ReachedLink as _; }
    let _: u32 = any::<model::ReachedLink>().number;
    let _: Option<model::Text> = any::<model::ReachedLink>().from;
    let _: Option<model::Text> = any::<model::ReachedLink>().to;
    let _: Option<u32> = any::<model::ReachedLink>().mtu;
    { use model::DrbdSettings as _; }
    { use model::DrbdOption as _; }
    let _: model::Text = any::<model::DrbdOption>().name;
    let _: Option<u32> = any::<model::DrbdOption>().volume;
    let _: Option<model::Text> = any::<model::DrbdOption>().peer;
    let _: model::Text = any::<model::DrbdOption>().value;
    { use model::DrbdSetting as _; }
    let _: model::DrbdOption = any::<model::DrbdSetting>().in_force;
    let _: Option<model::Text> = any::<model::DrbdSetting>().file;
    let _: Vec<model::DrbdSetting> = model::DrbdSetting::all(any::<&[model::DrbdOption]>(), any::<&[model::DrbdOption]>(), any::<&[model::DrbdOption]>());
    let _: bool = model::DrbdSetting::differs(any::<&model::DrbdSetting>());
    let _: String = model::DrbdSetting::value(any::<&model::DrbdSetting>());
    { use model::NodeName as _; }
    let _: model::NodeName = model::NodeName::new(any::<&str>());
    let _: &str = model::NodeName::as_str(any::<&model::NodeName>());
    { use model::ResourceId as _; }
    let _: model::ResourceId = model::ResourceId::new(any::<&str>());
    let _: &str = model::ResourceId::as_str(any::<&model::ResourceId>());
    { use model::DrbdName as _; }
    let _: model::DrbdName = model::DrbdName::new(any::<&str>());
    let _: &str = model::DrbdName::as_str(any::<&model::DrbdName>());
    { use model::RingId as _; }
    let _: model::RingId = model::RingId::new(any::<&str>());
    let _: &str = model::RingId::as_str(any::<&model::RingId>());
    { use model::NodeId as _; }
    let _: u32 = any::<model::NodeId>().0;
    { use model::CibVersion as _; }
    let _: u64 = any::<model::CibVersion>().admin_epoch;
    let _: u64 = any::<model::CibVersion>().epoch;
    let _: u64 = any::<model::CibVersion>().num_updates;
    { use model::Count as _; }
    let _ = model::Count::Of(any::<u32>());
    let _ = model::Count::Infinity;
    let _: u64 = model::Count::INFINITY;
    let _: model::Count = model::Count::new(any::<u64>());
    { use model::LogLine as _; }
    let _: wire::Stamp = any::<model::LogLine>().at;
    let _: model::Text = any::<model::LogLine>().program;
    let _: model::LogLevel = any::<model::LogLine>().level;
    let _: model::Text = any::<model::LogLine>().text;
    { use model::LogLevel as _; }
    let _ = model::LogLevel::Info;
    let _ = model::LogLevel::Notice;
    let _ = model::LogLevel::Warning;
    let _ = model::LogLevel::Error;
    let _ = model::LogLevel::Critical;
    let _: [model::LogLevel; 5] = model::LogLevel::ALL;
    let _: &str = model::LogLevel::word(any::<model::LogLevel>());
    let _: Option<model::LogLevel> = model::LogLevel::named(any::<&str>());
    let _: model::LogLevel = model::LogLevel::of(any::<u8>());
    { use model::NodeLog as _; }
    let _: Vec<model::LogLine> = any::<model::NodeLog>().lines;
    let _: Vec<model::Text> = any::<model::NodeLog>().denied;
    { use model::Parameters as _; }
    { use model::Member as _; }
    let _: model::NodeName = any::<model::Member>().name;
    let _: Option<model::NodeId> = any::<model::Member>().id;
    let _: model::NodeKind = any::<model::Member>().kind;
    let _: Option<bool> = any::<model::Member>().online;
    let _: Option<bool> = any::<model::Member>().standby;
    let _: Option<bool> = any::<model::Member>().standby_on_fail;
    let _: Option<bool> = any::<model::Member>().maintenance;
    let _: Option<bool> = any::<model::Member>().pending;
    let _: Option<bool> = any::<model::Member>().unclean;
    let _: Option<model::Health> = any::<model::Member>().health;
    let _: Option<bool> = any::<model::Member>().shutdown;
    let _: Option<bool> = any::<model::Member>().expected_up;
    let _: Option<u32> = any::<model::Member>().resources_running;
    let _: Option<model::Text> = any::<model::Member>().feature_set;
    let _: model::Member = model::Member::named(any::<&str>());
    let _: model::NodeState = model::Member::state(any::<&model::Member>());
    { use model::NodeKind as _; }
    let _ = model::NodeKind::Member;
    let _ = model::NodeKind::Remote;
    let _ = model::NodeKind::Guest(any::<model::ResourceId>());
    let _ = model::NodeKind::Other(any::<model::Text>());
    { use model::Health as _; }
    let _ = model::Health::Green;
    let _ = model::Health::Yellow;
    let _ = model::Health::Red;
    let _: [model::Health; 3] = model::Health::ALL;
    let _: &str = model::Health::word(any::<model::Health>());
    let _: Option<model::Health> = model::Health::named(any::<&str>());
    { use model::NodeState as _; }
    let _ = model::NodeState::UncleanOnline;
    let _ = model::NodeState::UncleanPending;
    let _ = model::NodeState::UncleanOffline;
    let _ = model::NodeState::Pending;
    let _ = model::NodeState::StandbyOnFail;
    let _ = model::NodeState::Standby;
    let _ = model::NodeState::OfflineStandby;
    let _ = model::NodeState::Maintenance;
    let _ = model::NodeState::OfflineMaintenance;
    let _ = model::NodeState::Online;
    let _ = model::NodeState::Offline;
    let _ = model::NodeState::Unknown;
    let _: [model::NodeState; 12] = model::NodeState::ALL;
    let _: &str = model::NodeState::word(any::<model::NodeState>());
    let _: Option<model::NodeState> = model::NodeState::named(any::<&str>());
    let _: bool = model::NodeState::is_up(any::<model::NodeState>());
    let _: bool = model::NodeState::is_unclean(any::<model::NodeState>());
    let _: bool = model::NodeState::is_gone(any::<model::NodeState>());
    { use model::Observation as _; }
    let _: wire::NodeKey = any::<model::Observation>().node;
    let _: wire::Stamp = any::<model::Observation>().at;
    let _: model::Seen = any::<model::Observation>().seen;
    { use model::Seen as _; }
    let _ = model::Seen::Cib(any::<model::CibHeader>());
    let _ = model::Seen::Locations(any::<Vec<model::Location>>());
    let _ = model::Seen::Relations(any::<model::Relations>());
    let _ = model::Seen::Options(any::<Vec<model::ClusterOption>>());
    let _ = model::Seen::NodeAttributes(any::<Vec<model::NodeAttribute>>());
    let _ = model::Seen::Quorum(any::<model::QuorumStatus>());
    let _ = model::Seen::Links(any::<Vec<model::Link>>());
    let _ = model::Seen::Reach(any::<model::Reach>());
    let _ = model::Seen::Latency(any::<model::Latencies>());
    let _ = model::Seen::Token(any::<Duration>());
    let _ = model::Seen::DrbdService(any::<model::Text>());
    let _ = model::Seen::DrbdPolicies(any::<BTreeMap<model::DrbdName, model::DrbdPolicies>>());
    let _ = model::Seen::Drbd(any::<Arc<model::DrbdStatus>>());
    let _ = model::Seen::Contact(any::<model::Contact>());
    let _ = model::Seen::Hello(any::<model::Feed>(), any::<model::Identity>());
    let _ = model::Seen::Beat(any::<model::Feed>());
    let _ = model::Seen::Ended(any::<model::Feed>(), any::<model::Text>());
    let _ = model::Seen::Pacemaker(any::<Arc<model::PacemakerStatus>>());
    let _ = model::Seen::NoPacemaker(any::<model::Trouble>());
    let _ = model::Seen::Took(any::<Duration>());
    let _ = model::Seen::DrbdLost;
    let _ = model::Seen::DrbdMode(any::<model::DrbdMode>());
    let _ = model::Seen::Clock(any::<i64>());
    let _ = model::Seen::Versions(any::<Vec<(model::Text, model::Text)>>());
    let _ = model::Seen::ToolFailed(any::<model::Feed>(), any::<model::Text>(), any::<model::Text>(), any::<model::Trouble>());
    let _ = model::Seen::ToolWorks(any::<model::Feed>(), any::<model::Text>(), any::<model::Text>());
    let _ = model::Seen::Unreadable(any::<model::Feed>(), any::<model::Text>());
    let _ = model::Seen::Copies(any::<model::DrbdName>(), any::<Arc<model::CopyReport>>());
    { use model::Latest as _; }
    let _: Option<model::Stamped<model::CibHeader>> = any::<model::Latest>().cib;
    let _: Option<model::Stamped<Vec<model::Location>>> = any::<model::Latest>().locations;
    let _: Option<model::Stamped<model::Relations>> = any::<model::Latest>().relations;
    let _: Option<model::Stamped<Vec<model::ClusterOption>>> = any::<model::Latest>().options;
    let _: Option<model::Stamped<Vec<model::NodeAttribute>>> = any::<model::Latest>().node_attributes;
    let _: Option<model::Stamped<model::QuorumStatus>> = any::<model::Latest>().quorum;
    let _: Option<model::Stamped<Vec<model::Link>>> = any::<model::Latest>().links;
    let _: Option<model::Stamped<model::Reach>> = any::<model::Latest>().reach;
    let _: Option<model::Stamped<model::Latencies>> = any::<model::Latest>().latency;
    let _: Option<model::Stamped<Duration>> = any::<model::Latest>().token;
    let _: Option<model::Stamped<model::Text>> = any::<model::Latest>().drbd_service;
    let _: Option<model::Stamped<BTreeMap<model::DrbdName, model::DrbdPolicies>>> = any::<model::Latest>().drbd_policies;
    let _: Option<model::Stamped<Arc<model::DrbdStatus>>> = any::<model::Latest>().drbd;
    { use model::Identity as _; }
    let _: model::Text = any::<model::Identity>().host;
    let _: Option<model::NodeName> = any::<model::Identity>().name;
    let _: Option<u32> = any::<model::Identity>().uid;
    { use model::CibHeader as _; }
    let _: model::CibVersion = any::<model::CibHeader>().version;
    let _: Option<bool> = any::<model::CibHeader>().have_quorum;
    { use model::DrbdMode as _; }
    let _ = model::DrbdMode::Events;
    let _ = model::DrbdMode::Polled;
    let _ = model::DrbdMode::Absent;
    { use model::PacemakerStatus as _; }
    let _: model::Dc = any::<model::PacemakerStatus>().dc;
    let _: Option<model::Text> = any::<model::PacemakerStatus>().version;
    let _: Option<bool> = any::<model::PacemakerStatus>().mixed_version;
    let _: Option<model::LastChange> = any::<model::PacemakerStatus>().last_change;
    let _: model::ClusterOptions = any::<model::PacemakerStatus>().options;
    let _: Vec<model::Member> = any::<model::PacemakerStatus>().members;
    let _: Vec<model::Item> = any::<model::PacemakerStatus>().resources;
    let _: Vec<model::Failure> = any::<model::PacemakerStatus>().failures;
    let _: Vec<model::FailCount> = any::<model::PacemakerStatus>().fail_counts;
    let _: Option<Vec<model::FenceEvent>> = any::<model::PacemakerStatus>().fencing;
    let _: Vec<model::Ban> = any::<model::PacemakerStatus>().bans;
    let _: Vec<(model::NodeName, model::Text, model::Text)> = any::<model::PacemakerStatus>().attributes;
    let _: BTreeSet<(model::ResourceId, model::NodeName)> = any::<model::PacemakerStatus>().monitored;
    let _: Vec<model::Operation> = any::<model::PacemakerStatus>().operations;
    let _: _ = model::PacemakerStatus::primitives(any::<&model::PacemakerStatus>());
    let _: Vec<&model::Item> = model::PacemakerStatus::services_only_on(any::<&model::PacemakerStatus>(), any::<&model::NodeName>());
    let _: Option<&model::FenceEvent> = model::PacemakerStatus::failed_fencing(any::<&model::PacemakerStatus>(), any::<&model::NodeName>());
    { use model::Dc as _; }
    let _ = model::Dc::Unknown;
    let _ = model::Dc::None;
    let _ = model::Dc::Node { name: any::<model::NodeName>(), with_quorum: any::<Option<bool>>() };
    let _: Option<&model::NodeName> = model::Dc::name(any::<&model::Dc>());
    { use model::LastChange as _; }
    let _: Option<model::Text> = any::<model::LastChange>().time;
    let _: Option<model::Text> = any::<model::LastChange>().user;
    let _: Option<model::Text> = any::<model::LastChange>().client;
    let _: Option<model::Text> = any::<model::LastChange>().origin;
    { use model::ClusterOptions as _; }
    let _: Option<bool> = any::<model::ClusterOptions>().fencing_enabled;
    let _: Option<bool> = any::<model::ClusterOptions>().symmetric;
    let _: Option<model::Text> = any::<model::ClusterOptions>().no_quorum_policy;
    let _: Option<bool> = any::<model::ClusterOptions>().maintenance_mode;
    let _: Option<bool> = any::<model::ClusterOptions>().stop_all_resources;
    { use model::Failure as _; }
    let _: model::ResourceId = any::<model::Failure>().resource;
    let _: Option<model::Text> = any::<model::Failure>().task;
    let _: Option<u64> = any::<model::Failure>().interval_ms;
    let _: model::NodeName = any::<model::Failure>().node;
    let _: Option<u32> = any::<model::Failure>().code;
    let _: Option<model::Text> = any::<model::Failure>().code_words;
    let _: Option<model::Text> = any::<model::Failure>().status;
    let _: Option<model::Text> = any::<model::Failure>().reason;
    let _: Option<model::Text> = any::<model::Failure>().last_change;
    let _: Option<u64> = any::<model::Failure>().exec_ms;
    let _: String = model::Failure::place(any::<&model::Failure>());
    { use model::Operation as _; }
    let _: model::ResourceId = any::<model::Operation>().resource;
    let _: model::NodeName = any::<model::Operation>().node;
    let _: model::Task = any::<model::Operation>().task;
    let _: u64 = any::<model::Operation>().began_epoch;
    let _: Duration = any::<model::Operation>().took;
    { use model::Task as _; }
    let _ = model::Task::Start;
    let _ = model::Task::Stop;
    let _ = model::Task::Promote;
    let _ = model::Task::Demote;
    let _ = model::Task::MigrateTo;
    let _ = model::Task::MigrateFrom;
    let _: [model::Task; 6] = model::Task::ALL;
    let _: &str = model::Task::word(any::<model::Task>());
    let _: Option<model::Task> = model::Task::named(any::<&str>());
    { use model::FailCount as _; }
    let _: model::ResourceId = any::<model::FailCount>().resource;
    let _: model::NodeName = any::<model::FailCount>().node;
    let _: model::Count = any::<model::FailCount>().count;
    let _: Option<model::Count> = any::<model::FailCount>().threshold;
    let _: Option<model::Text> = any::<model::FailCount>().last_failure;
    let _: bool = model::FailCount::is_reached(any::<&model::FailCount>());
    { use model::FenceEvent as _; }
    let _: model::NodeName = any::<model::FenceEvent>().target;
    let _: model::Text = any::<model::FenceEvent>().action;
    let _: model::FenceStatus = any::<model::FenceEvent>().status;
    let _: Option<model::NodeName> = any::<model::FenceEvent>().delegate;
    let _: Option<model::Text> = any::<model::FenceEvent>().client;
    let _: Option<model::NodeName> = any::<model::FenceEvent>().origin;
    let _: Option<model::Text> = any::<model::FenceEvent>().completed;
    let _: Option<u64> = any::<model::FenceEvent>().completed_epoch;
    let _: Option<model::Text> = any::<model::FenceEvent>().reason;
    { use model::FenceStatus as _; }
    let _ = model::FenceStatus::Pending;
    let _ = model::FenceStatus::Success;
    let _ = model::FenceStatus::Failed;
    let _ = model::FenceStatus::Other(any::<model::Text>());
    let _: &str = model::FenceStatus::word(any::<&model::FenceStatus>());
    { use model::Ban as _; }
    let _: model::Text = any::<model::Ban>().id;
    let _: model::ResourceId = any::<model::Ban>().resource;
    let _: model::NodeName = any::<model::Ban>().node;
    let _: i64 = any::<model::Ban>().weight;
    let _: bool = any::<model::Ban>().promoted_only;
    { use model::Doubt as _; }
    let _ = model::Doubt::New;
    let _ = model::Doubt::NoData;
    let _ = model::Doubt::NotUpToDate(any::<Option<&model::DiskState>>(), any::<Option<&model::Sync>>());
    let _ = model::Doubt::Split(any::<&model::Tie>());
    let _ = model::Doubt::Apart(any::<&model::NodeName>());
    { use model::Remaining as _; }
    let _: Vec<&model::NodeName> = any::<model::Remaining<'_>>().current;
    let _: Vec<&model::NodeName> = any::<model::Remaining<'_>>().maybe_old;
    { use model::TieEnd as _; }
    let _: &model::Tie = any::<model::TieEnd<'_>>().tie;
    let _: Option<&model::ConnectionState> = any::<model::TieEnd<'_>>().report;
    let _: &model::NodeName = any::<model::TieEnd<'_>>().peer;
    let _: Option<&model::ConnectionState> = any::<model::TieEnd<'_>>().peer_report;
    { use model::Copy as _; }
    let _: model::NodeName = any::<model::Copy>().node;
    let _: Option<model::DiskState> = any::<model::Copy>().disk;
    let _: bool = any::<model::Copy>().self_reported;
    let _: bool = any::<model::Copy>().client;
    let _: bool = model::Copy::is_good(any::<&model::Copy>());
    { use model::Equality as _; }
    let _ = model::Equality::NotSeen;
    let _ = model::Equality::Until(any::<wire::Stamp>());
    let _ = model::Equality::Equal;
    { use model::Pair as _; }
    let _: model::NodeName = any::<model::Pair>().a;
    let _: model::NodeName = any::<model::Pair>().b;
    let _: Option<model::PeerVolume> = any::<model::Pair>().a_report;
    let _: Option<model::PeerVolume> = any::<model::Pair>().b_report;
    let _: model::Equality = any::<model::Pair>().equality;
    let _: Option<model::Verified> = any::<model::Pair>().verified;
    let _: _ = model::Pair::reports(any::<&model::Pair>());
    { use model::ReplicaSet as _; }
    let _: model::DrbdName = any::<model::ReplicaSet>().name;
    let _: Vec<model::ReplicaVolume> = any::<model::ReplicaSet>().volumes;
    let _: Vec<model::Tie> = any::<model::ReplicaSet>().ties;
    let _: BTreeMap<model::NodeName, model::DrbdRole> = any::<model::ReplicaSet>().roles;
    let _: BTreeMap<model::NodeName, Vec<model::Text>> = any::<model::ReplicaSet>().suspended;
    let _: BTreeMap<model::NodeName, model::DrbdPolicies> = any::<model::ReplicaSet>().policies;
    let _: model::Equality = model::ReplicaSet::equality(any::<&model::ReplicaSet>());
    let _: bool = model::ReplicaSet::is_primary(any::<&model::ReplicaSet>(), any::<&model::NodeName>());
    let _: _ = model::ReplicaSet::primaries(any::<&model::ReplicaSet>());
    let _: _ = model::ReplicaSet::copies_on(any::<&model::ReplicaSet>(), any::<&model::NodeName>());
    let _: _ = model::ReplicaSet::resyncs(any::<&model::ReplicaSet>());
    let _: _ = model::ReplicaSet::ends(any::<&model::ReplicaSet>(), any::<&model::NodeName>());
    let _: Option<&model::ConnectionState> = model::ReplicaSet::connection(any::<&model::ReplicaSet>(), any::<&model::NodeName>());
    let _: bool = model::ReplicaSet::is_alone(any::<&model::ReplicaSet>(), any::<&model::NodeName>());
    let _: _ = model::ReplicaSet::given_up_on(any::<&model::ReplicaSet>(), any::<&model::NodeName>());
    let _: bool = model::ReplicaSet::replicates(any::<&model::ReplicaSet>(), any::<&model::NodeName>());
    let _: bool = model::ReplicaSet::is_paused_on(any::<&model::ReplicaSet>(), any::<&model::NodeName>());
    let _: u64 = model::ReplicaSet::size_kib(any::<&model::ReplicaSet>());
    let _: bool = model::ReplicaSet::are_connected(any::<&model::ReplicaSet>(), any::<&model::NodeName>(), any::<&model::NodeName>());
    let _: bool = model::ReplicaSet::is_whole(any::<&model::ReplicaSet>());
    let _: model::Remaining<'_> = model::ReplicaSet::without(any::<&model::ReplicaSet>(), any::<&model::ReplicaVolume>(), any::<&[model::NodeName]>());
    let _: Option<(&model::NodeName, &model::DiskState)> = model::ReplicaSet::older_end(any::<&model::ReplicaSet>(), any::<&model::Tie>());
    let _: bool = model::ReplicaSet::is_split(any::<&model::ReplicaSet>(), any::<&model::Tie>());
    let _: Option<&model::Tie> = model::ReplicaSet::split(any::<&model::ReplicaSet>());
    let _: Option<model::Doubt<'_>> = model::ReplicaSet::doubt(any::<&model::ReplicaSet>(), any::<&model::NodeName>());
    let _: Vec<&model::NodeName> = model::ReplicaSet::may_discard(any::<&model::ReplicaSet>(), any::<&model::Tie>());
    let _: bool = model::ReplicaSet::may_be_old(any::<&model::ReplicaSet>(), any::<&model::NodeName>());
    let _: Vec<String> = model::ReplicaSet::connects(any::<&model::ReplicaSet>(), any::<&model::Tie>());
    let _: Vec<String> = model::ReplicaSet::ways_out(any::<&model::ReplicaSet>(), any::<&model::Tie>());
    let _: String = model::ReplicaSet::way_out(any::<&model::ReplicaSet>(), any::<&model::Tie>());
    let _: BTreeSet<&model::NodeName> = model::ReplicaSet::holders(any::<&model::ReplicaSet>());
    let _: Vec<&model::NodeName> = model::ReplicaSet::apart_from(any::<&model::ReplicaSet>(), any::<&model::NodeName>());
    { use model::ReplicaVolume as _; }
    let _: u32 = any::<model::ReplicaVolume>().number;
    let _: Option<u64> = any::<model::ReplicaVolume>().size_kib;
    let _: Vec<model::Copy> = any::<model::ReplicaVolume>().copies;
    let _: Option<u64> = any::<model::ReplicaVolume>().out_of_sync_kib;
    let _: Vec<model::Sync> = any::<model::ReplicaVolume>().syncs;
    let _: Vec<model::Pair> = any::<model::ReplicaVolume>().pairs;
    let _: Option<&model::Copy> = model::ReplicaVolume::copy(any::<&model::ReplicaVolume>(), any::<&model::NodeName>());
    let _: _ = model::ReplicaVolume::resyncs(any::<&model::ReplicaVolume>());
    let _: bool = model::ReplicaVolume::is_new(any::<&model::ReplicaVolume>());
    let _: usize = model::ReplicaVolume::up_to_date(any::<&model::ReplicaVolume>());
    let _: usize = model::ReplicaVolume::wanted(any::<&model::ReplicaVolume>());
    { use model::Sync as _; }
    let _: model::NodeName = any::<model::Sync>().source;
    let _: model::NodeName = any::<model::Sync>().target;
    let _: model::Replication = any::<model::Sync>().state;
    let _: model::NodeName = any::<model::Sync>().reported_by;
    let _: bool = any::<model::Sync>().verify;
    let _: Option<u16> = any::<model::Sync>().done;
    let _: Option<u64> = any::<model::Sync>().left_kib;
    let _: Option<u64> = any::<model::Sync>().found_kib;
    let _: Option<u64> = any::<model::Sync>().rate_kib_s;
    let _: Option<u64> = any::<model::Sync>().smooth_kib_s;
    let _: Option<u64> = any::<model::Sync>().eta_s;
    let _: Vec<model::Text> = any::<model::Sync>().held_back;
    let _: Vec<model::NodeName> = any::<model::Sync>().paused_on;
    let _: Option<wire::Stamp> = any::<model::Sync>().still_since;
    let _: bool = model::Sync::is_of(any::<&model::Sync>(), any::<&model::NodeName>());
    let _: bool = model::Sync::is_held(any::<&model::Sync>());
    let _: String = model::Sync::pause(any::<&model::Sync>());
    let _: Option<Duration> = model::Sync::stalled(any::<&model::Sync>(), any::<wire::Stamp>());
    { use model::Tie as _; }
    let _: model::NodeName = any::<model::Tie>().a;
    let _: model::NodeName = any::<model::Tie>().b;
    let _: Option<model::ConnectionState> = any::<model::Tie>().a_report;
    let _: Option<model::ConnectionState> = any::<model::Tie>().b_report;
    let _: Option<u64> = any::<model::Tie>().in_flight_kib;
    let _: bool = any::<model::Tie>().split_reported;
    let _: bool = model::Tie::is_connected(any::<&model::Tie>());
    let _: Option<&model::ConnectionState> = model::Tie::state(any::<&model::Tie>());
    let _: bool = model::Tie::given_up(any::<&model::Tie>());
    { use model::Verified as _; }
    let _: wire::Stamp = any::<model::Verified>().at;
    let _: Option<u64> = any::<model::Verified>().found_kib;
    { use model::Picture as _; }
    let _: Vec<model::Partition> = any::<model::Picture>().partitions;
    let _: Option<(wire::NodeKey, model::Freshness)> = any::<model::Picture>().source;
    let _: Option<Arc<model::PacemakerStatus>> = any::<model::Picture>().status;
    let _: Option<model::QuorumStatus> = any::<model::Picture>().quorum;
    let _: Vec<model::NodeRow> = any::<model::Picture>().nodes;
    let _: Vec<model::LinkRow> = any::<model::Picture>().links;
    let _: Vec<model::ReplicaSet> = any::<model::Picture>().replicas;
    let _: Option<(&model::DrbdName, model::Equality)> = model::Picture::apart(any::<&model::Picture>());
    let _: Option<&model::NodeRow> = model::Picture::node(any::<&model::Picture>(), any::<&model::NodeName>());
    let _: bool = model::Picture::is_partitioned(any::<&model::Picture>());
    let _: Vec<&model::NodeName> = model::Picture::active_twice(any::<&model::Picture>(), any::<&model::Primitive>());
    let _: bool = model::Picture::awaits_first_data(any::<&model::Picture>());
    let _: model::Picture = model::Picture::of(any::<&BTreeMap<wire::NodeKey, model::View>>(), any::<Option<&wire::NodeKey>>(), any::<wire::Stamp>());
    { use model::Partition as _; }
    let _: Option<model::RingId> = any::<model::Partition>().ring;
    let _: Vec<wire::NodeKey> = any::<model::Partition>().sources;
    let _: BTreeSet<model::NodeName> = any::<model::Partition>().members;
    let _: Option<bool> = any::<model::Partition>().quorate;
    let _: Option<model::NodeName> = any::<model::Partition>().dc;
    let _: Option<model::CibVersion> = any::<model::Partition>().cib;
    { use model::NodeRow as _; }
    let _: model::NodeName = any::<model::NodeRow>().name;
    let _: Option<wire::NodeKey> = any::<model::NodeRow>().key;
    let _: Option<model::NodeId> = any::<model::NodeRow>().id;
    let _: Option<model::Member> = any::<model::NodeRow>().member;
    let _: model::NodeState = any::<model::NodeRow>().state;
    let _: bool = any::<model::NodeRow>().is_dc;
    let _: Option<u32> = any::<model::NodeRow>().running;
    let _: model::Sight = any::<model::NodeRow>().sight;
    let _: Option<usize> = any::<model::NodeRow>().partition;
    { use model::Sight as _; }
    let _ = model::Sight::NotMonitored;
    let _ = model::Sight::ModelOnly;
    let _ = model::Sight::Connecting(any::<wire::Stamp>());
    let _ = model::Sight::Connected(any::<model::Freshness>(), any::<wire::Stamp>());
    let _ = model::Sight::Refused(any::<model::Trouble>());
    let _ = model::Sight::Lost { trouble: any::<model::Trouble>(), last_update: any::<Option<wire::Stamp>>(), retry_at: any::<wire::Stamp>() };
    let _: bool = model::Sight::is_fresh(any::<&model::Sight>());
    { use model::LinkRow as _; }
    let _: u32 = any::<model::LinkRow>().number;
    let _: model::NodeName = any::<model::LinkRow>().a;
    let _: model::NodeName = any::<model::LinkRow>().b;
    let _: Option<model::LinkState> = any::<model::LinkRow>().a_report;
    let _: Option<model::LinkState> = any::<model::LinkRow>().b_report;
    let _: Option<model::Latency> = any::<model::LinkRow>().latency;
    let _: Vec<u32> = any::<model::LinkRow>().trail;
    let _: (Option<model::Text>, Option<model::Text>) = any::<model::LinkRow>().addresses;
    let _: Option<&model::LinkState> = model::LinkRow::state(any::<&model::LinkRow>());
    let _: bool = model::LinkRow::disputed(any::<&model::LinkRow>());
    { use model::DrbdStatus as _; }
    let _: BTreeMap<model::DrbdName, model::DrbdResource> = any::<model::DrbdStatus>().resources;
    let _: bool = model::DrbdStatus::update(any::<&mut model::DrbdStatus>(), any::<model::DrbdStatus>());
    { use model::DrbdResource as _; }
    let _: Option<model::DrbdRole> = any::<model::DrbdResource>().role;
    let _: Option<Vec<model::Text>> = any::<model::DrbdResource>().suspended;
    let _: BTreeMap<u32, model::Volume> = any::<model::DrbdResource>().volumes;
    let _: BTreeMap<u32, model::Peer> = any::<model::DrbdResource>().peers;
    { use model::DrbdRole as _; }
    let _ = model::DrbdRole::Primary;
    let _ = model::DrbdRole::Secondary;
    let _ = model::DrbdRole::Unknown;
    let _ = model::DrbdRole::Other(any::<model::Text>());
    let _: &str = model::DrbdRole::word(any::<&model::DrbdRole>());
    { use model::Volume as _; }
    let _: Option<u32> = any::<model::Volume>().minor;
    let _: Option<model::DiskState> = any::<model::Volume>().disk;
    let _: Option<bool> = any::<model::Volume>().client;
    let _: Option<bool> = any::<model::Volume>().quorum;
    let _: Option<u64> = any::<model::Volume>().size_kib;
    let _: Option<u64> = any::<model::Volume>().read_kib;
    let _: Option<u64> = any::<model::Volume>().written_kib;
    { use model::DiskState as _; }
    let _ = model::DiskState::Diskless;
    let _ = model::DiskState::Attaching;
    let _ = model::DiskState::Detaching;
    let _ = model::DiskState::Failed;
    let _ = model::DiskState::Negotiating;
    let _ = model::DiskState::Inconsistent;
    let _ = model::DiskState::Outdated;
    let _ = model::DiskState::DUnknown;
    let _ = model::DiskState::Consistent;
    let _ = model::DiskState::UpToDate;
    let _ = model::DiskState::Other(any::<model::Text>());
    let _: &str = model::DiskState::word(any::<&model::DiskState>());
    { use model::Peer as _; }
    let _: Option<model::NodeName> = any::<model::Peer>().name;
    let _: Option<model::ConnectionState> = any::<model::Peer>().connection;
    let _: Option<model::DrbdRole> = any::<model::Peer>().role;
    let _: Option<u64> = any::<model::Peer>().in_flight_kib;
    let _: bool = any::<model::Peer>().split;
    let _: BTreeMap<u32, model::PeerVolume> = any::<model::Peer>().volumes;
    { use model::ConnectionState as _; }
    let _ = model::ConnectionState::StandAlone;
    let _ = model::ConnectionState::Disconnecting;
    let _ = model::ConnectionState::Unconnected;
    let _ = model::ConnectionState::Timeout;
    let _ = model::ConnectionState::BrokenPipe;
    let _ = model::ConnectionState::NetworkFailure;
    let _ = model::ConnectionState::ProtocolError;
    let _ = model::ConnectionState::TearDown;
    let _ = model::ConnectionState::Connecting;
    let _ = model::ConnectionState::Connected;
    let _ = model::ConnectionState::Other(any::<model::Text>());
    let _: &str = model::ConnectionState::word(any::<&model::ConnectionState>());
    { use model::PeerVolume as _; }
    let _: Option<model::Replication> = any::<model::PeerVolume>().replication;
    let _: Option<model::DiskState> = any::<model::PeerVolume>().disk;
    let _: Option<bool> = any::<model::PeerVolume>().client;
    let _: Option<Vec<model::Text>> = any::<model::PeerVolume>().resync_suspended;
    let _: Option<u16> = any::<model::PeerVolume>().done;
    let _: Option<u64> = any::<model::PeerVolume>().out_of_sync_kib;
    let _: Option<u64> = any::<model::PeerVolume>().rate_kib_s;
    let _: Option<u64> = any::<model::PeerVolume>().eta_s;
    let _: Option<u64> = any::<model::PeerVolume>().sent_kib;
    let _: Option<u64> = any::<model::PeerVolume>().received_kib;
    let _: Option<u64> = any::<model::PeerVolume>().pending;
    let _: Option<u64> = any::<model::PeerVolume>().unacked;
    { use model::Replication as _; }
    let _ = model::Replication::Off;
    let _ = model::Replication::Established;
    let _ = model::Replication::StartingSyncS;
    let _ = model::Replication::StartingSyncT;
    let _ = model::Replication::WFBitMapS;
    let _ = model::Replication::WFBitMapT;
    let _ = model::Replication::WFSyncUUID;
    let _ = model::Replication::SyncSource;
    let _ = model::Replication::SyncTarget;
    let _ = model::Replication::VerifyS;
    let _ = model::Replication::VerifyT;
    let _ = model::Replication::PausedSyncS;
    let _ = model::Replication::PausedSyncT;
    let _ = model::Replication::Ahead;
    let _ = model::Replication::Behind;
    let _ = model::Replication::Other(any::<model::Text>());
    let _: &str = model::Replication::word(any::<&model::Replication>());
    let _: bool = model::Replication::is_resync(any::<&model::Replication>());
    let _: bool = model::Replication::is_source(any::<&model::Replication>());
    let _: bool = model::Replication::is_verify(any::<&model::Replication>());
    let _: bool = model::Replication::is_moving(any::<&model::Replication>());
    let _: bool = model::Replication::is_paused(any::<&model::Replication>());
    { use model::DrbdPolicies as _; }
    let _: Option<model::Text> = any::<model::DrbdPolicies>().fencing;
    let _: Option<model::Text> = any::<model::DrbdPolicies>().fence_peer;
    let _: Option<model::Text> = any::<model::DrbdPolicies>().quorum;
    let _: [Option<model::Text>; 3] = any::<model::DrbdPolicies>().after_split;
    { use model::Role as _; }
    let _ = model::Role::Unknown;
    let _ = model::Role::Stopped;
    let _ = model::Role::Started;
    let _ = model::Role::Promoted;
    let _ = model::Role::Unpromoted;
    let _ = model::Role::Starting;
    let _ = model::Role::Stopping;
    let _ = model::Role::Migrating;
    let _ = model::Role::Promoting;
    let _ = model::Role::Demoting;
    let _ = model::Role::Other(any::<model::Text>());
    let _: &str = model::Role::word(any::<&model::Role>());
    let _: bool = model::Role::is_moving(any::<&model::Role>());
    { use model::Item as _; }
    let _ = model::Item::Primitive(any::<model::Primitive>());
    let _ = model::Item::Group(any::<model::Group>());
    let _ = model::Item::Clone(any::<model::CloneSet>());
    let _ = model::Item::Bundle(any::<model::Bundle>());
    let _: &model::ResourceId = model::Item::id(any::<&model::Item>());
    let _: bool = model::Item::is_disabled(any::<&model::Item>());
    let _: _ = model::Item::primitives(any::<&model::Item>());
    let _: () = model::Item::each_primitive(any::<&model::Item>(), any::<&mut fn(&model::Primitive)>());
    { use model::Primitive as _; }
    let _: model::ResourceId = any::<model::Primitive>().id;
    let _: model::Text = any::<model::Primitive>().agent;
    let _: model::Role = any::<model::Primitive>().role;
    let _: Option<model::Role> = any::<model::Primitive>().target;
    let _: Vec<model::NodeName> = any::<model::Primitive>().on;
    let _: Option<model::Text> = any::<model::Primitive>().pending;
    let _: Option<bool> = any::<model::Primitive>().managed;
    let _: Option<bool> = any::<model::Primitive>().blocked;
    let _: Option<bool> = any::<model::Primitive>().failed;
    let _: Option<bool> = any::<model::Primitive>().failure_ignored;
    let _: Option<bool> = any::<model::Primitive>().orphaned;
    let _: Option<bool> = any::<model::Primitive>().maintenance;
    let _: Option<model::NodeName> = any::<model::Primitive>().locked_to;
    let _: model::Primitive = model::Primitive::named(any::<&str>(), any::<&str>());
    let _: _ = model::Primitive::troubles(any::<&model::Primitive>());
    let _: bool = model::Primitive::has_failed(any::<&model::Primitive>());
    let _: bool = model::Primitive::has_address(any::<&model::Primitive>());
    let _: bool = model::Primitive::is_fence_device(any::<&model::Primitive>());
    let _: bool = model::Primitive::is_drbd(any::<&model::Primitive>());
    let _: bool = model::Primitive::measures_its_node(any::<&model::Primitive>());
    { use model::Group as _; }
    let _: model::ResourceId = any::<model::Group>().id;
    let _: Vec<model::Primitive> = any::<model::Group>().members;
    let _: Option<bool> = any::<model::Group>().managed;
    let _: Option<bool> = any::<model::Group>().disabled;
    let _: Option<bool> = any::<model::Group>().maintenance;
    { use model::CloneSet as _; }
    let _: model::ResourceId = any::<model::CloneSet>().id;
    let _: bool = any::<model::CloneSet>().promotable;
    let _: Vec<model::Item> = any::<model::CloneSet>().instances;
    let _: Option<bool> = any::<model::CloneSet>().managed;
    let _: Option<bool> = any::<model::CloneSet>().disabled;
    let _: Option<bool> = any::<model::CloneSet>().failed;
    let _: Option<bool> = any::<model::CloneSet>().maintenance;
    let _: Option<model::Role> = any::<model::CloneSet>().target;
    { use model::Bundle as _; }
    let _: model::ResourceId = any::<model::Bundle>().id;
    let _: model::Text = any::<model::Bundle>().kind;
    let _: model::Text = any::<model::Bundle>().image;
    let _: Vec<model::Replica> = any::<model::Bundle>().replicas;
    let _: Option<bool> = any::<model::Bundle>().managed;
    let _: Option<bool> = any::<model::Bundle>().failed;
    let _: Option<bool> = any::<model::Bundle>().maintenance;
    { use model::Replica as _; }
    let _: u32 = any::<model::Replica>().number;
    let _: Vec<model::Primitive> = any::<model::Replica>().members;
    { use model::Feed as _; }
    let _ = model::Feed::Pacemaker;
    let _ = model::Feed::Drbd;
    let _ = model::Feed::Corosync;
    let _: [model::Feed; 3] = model::Feed::ALL;
    let _: &str = model::Feed::word(any::<model::Feed>());
    let _: Option<model::Feed> = model::Feed::named(any::<&str>());
    { use model::Contact as _; }
    let _ = model::Contact::NotMonitored;
    let _ = model::Contact::Connecting;
    let _ = model::Contact::Connected;
    let _ = model::Contact::Refused(any::<model::Trouble>());
    let _ = model::Contact::Lost { trouble: any::<model::Trouble>(), retry_at: any::<wire::Stamp>() };
    { use model::Trouble as _; }
    let _: model::TroubleKind = any::<model::Trouble>().kind;
    let _: model::Text = any::<model::Trouble>().cause;
    let _: model::Text = any::<model::Trouble>().hint;
    let _: &str = model::PERMIT;
    { use model::TroubleKind as _; }
    let _ = model::TroubleKind::HostKey;
    let _ = model::TroubleKind::Login;
    let _ = model::TroubleKind::Name;
    let _ = model::TroubleKind::Unreachable;
    let _ = model::TroubleKind::Broken;
    let _ = model::TroubleKind::Jump;
    let _ = model::TroubleKind::OtherCluster;
    let _ = model::TroubleKind::Denied;
    let _ = model::TroubleKind::Missing;
    let _ = model::TroubleKind::NotRunning;
    let _ = model::TroubleKind::Starting;
    let _ = model::TroubleKind::TimedOut;
    let _ = model::TroubleKind::Failed;
    let _: [model::TroubleKind; 13] = model::TroubleKind::ALL;
    let _: &str = model::TroubleKind::word(any::<model::TroubleKind>());
    let _: Option<model::TroubleKind> = model::TroubleKind::named(any::<&str>());
    { use model::Freshness as _; }
    let _ = model::Freshness::Live;
    let _ = model::Freshness::Late;
    let _ = model::Freshness::Silent;
    let _ = model::Freshness::Never;
    let _: [model::Freshness; 4] = model::Freshness::ALL;
    let _: &str = model::Freshness::word(any::<model::Freshness>());
    let _: Option<model::Freshness> = model::Freshness::named(any::<&str>());
    let _: Duration = model::Freshness::LATE;
    let _: Duration = model::Freshness::SILENT;
    let _: model::Freshness = model::Freshness::of(any::<Option<wire::Stamp>>(), any::<wire::Stamp>());
    { use model::Places as _; }
    let _: model::Places = model::places_of(any::<&[model::Item]>());
    { use model::Simulation as _; }
    let _: Vec<(model::NodeName, model::Text, Option<model::Text>)> = any::<model::Simulation>().nodes;
    let _: Option<Vec<model::Change>> = any::<model::Simulation>().changes;
    let _: Option<Vec<model::SimulatedStep>> = any::<model::Simulation>().steps;
    let _: Option<model::Afterwards> = any::<model::Simulation>().after;
    let _: bool = any::<model::Simulation>().status_stays;
    let _: Option<Vec<model::NodeScore>> = any::<model::Simulation>().scores;
    let _: Vec<model::Text> = any::<model::Simulation>().troubles;
    let _: bool = model::Simulation::is_nothing(any::<&model::Simulation>());
    { use model::NodeScore as _; }
    let _: model::ResourceId = any::<model::NodeScore>().resource;
    let _: model::NodeName = any::<model::NodeScore>().node;
    let _: model::Score = any::<model::NodeScore>().score;
    let _: bool = any::<model::NodeScore>().promotion;
    { use model::Afterwards as _; }
    let _: Vec<model::Member> = any::<model::Afterwards>().members;
    let _: Vec<model::Item> = any::<model::Afterwards>().resources;
    let _: model::Places = model::Afterwards::places(any::<&model::Afterwards>());
    { use model::Change as _; }
    let _: model::ChangeKind = any::<model::Change>().kind;
    let _: model::ResourceId = any::<model::Change>().resource;
    let _: Option<model::NodeName> = any::<model::Change>().from;
    let _: Option<model::NodeName> = any::<model::Change>().to;
    let _: Option<(model::Role, model::Role)> = any::<model::Change>().roles;
    let _: Option<model::Text> = any::<model::Change>().reason;
    let _: bool = any::<model::Change>().blocked;
    { use model::ChangeKind as _; }
    let _ = model::ChangeKind::Start;
    let _ = model::ChangeKind::Stop;
    let _ = model::ChangeKind::Move;
    let _ = model::ChangeKind::Migrate;
    let _ = model::ChangeKind::Recover;
    let _ = model::ChangeKind::Restart;
    let _ = model::ChangeKind::Reload;
    let _ = model::ChangeKind::Promote;
    let _ = model::ChangeKind::Demote;
    let _ = model::ChangeKind::RePromote;
    let _ = model::ChangeKind::Other(any::<model::Text>());
    let _: &str = model::ChangeKind::word(any::<&model::ChangeKind>());
    let _: bool = model::ChangeKind::interrupts(any::<&model::ChangeKind>());
    { use model::SimulatedStep as _; }
    let _ = model::SimulatedStep::Operation { task: any::<model::Text>(), resource: any::<model::ResourceId>(), node: any::<Option<model::NodeName>>(), interval_ms: any::<u64>() };
    let _ = model::SimulatedStep::Fence(any::<model::Text>(), any::<model::NodeName>());
    { use model::Skeleton as _; }
    let _: BTreeMap<model::ResourceId, model::Configured> = any::<model::Skeleton>().resources;
    let _: Duration = model::Skeleton::timeout(any::<&model::Skeleton>(), any::<&model::ResourceId>(), any::<&str>());
    let _: Option<&model::Text> = model::Skeleton::own_meta(any::<&model::Skeleton>(), any::<&model::ResourceId>(), any::<&str>());
    { use model::Configured as _; }
    let _: BTreeMap<model::Text, model::Text> = any::<model::Configured>().meta;
    let _: BTreeMap<model::Text, Duration> = any::<model::Configured>().timeouts;
    let _: Vec<(Duration, Option<model::Role>)> = any::<model::Configured>().monitors;
    let _: Duration = model::DEFAULT_TIMEOUT;
    { use model::Previewed as _; }
    let _: Option<model::CibVersion> = any::<model::Previewed>().revision;
    let _: model::Skeleton = any::<model::Previewed>().skeleton;
    let _: Vec<model::Simulation> = any::<model::Previewed>().simulations;
    let _: Option<model::Text> = any::<model::Previewed>().failed;
    { use model::CopyReport as _; }
    let _: wire::Stamp = any::<model::CopyReport>().at;
    let _: model::DrbdResource = any::<model::CopyReport>().status;
    let _: BTreeMap<(u32, u32), model::Generations> = any::<model::CopyReport>().generations;
    let _: BTreeMap<u32, model::VolumeUse> = any::<model::CopyReport>().uses;
    let _: Option<[Option<model::Text>; 3]> = any::<model::CopyReport>().after_split;
    let _: model::Side = model::CopyReport::side(any::<&model::CopyReport>(), any::<&model::NodeName>(), any::<u32>());
    { use model::VolumeUse as _; }
    let _: Vec<model::Text> = any::<model::VolumeUse>().mounts;
    let _: Vec<model::Text> = any::<model::VolumeUse>().holders;
    let _: Vec<model::Text> = any::<model::VolumeUse>().programs;
    let _: Option<u64> = any::<model::VolumeUse>().writes_kib_s;
    let _: Option<model::LogicalVolume> = any::<model::VolumeUse>().lvm;
    { use model::NewFile as _; }
    let _: u64 = any::<model::NewFile>().changed;
    let _: u64 = any::<model::NewFile>().bytes;
    let _: model::Text = any::<model::NewFile>().path;
    { use model::LogicalVolume as _; }
    let _: model::Text = any::<model::LogicalVolume>().group;
    let _: model::Text = any::<model::LogicalVolume>().name;
    let _: u64 = any::<model::LogicalVolume>().size_kib;
    let _: u64 = any::<model::LogicalVolume>().free_kib;
    let _: bool = any::<model::LogicalVolume>().thin;
    { use model::Side as _; }
    let _: Option<model::Generations> = any::<model::Side>().generations;
    let _: Option<u64> = any::<model::Side>().changed_kib;
    { use model::Loss as _; }
    let _ = model::Loss::Nothing;
    let _ = model::Loss::Changes(any::<u64>());
    let _ = model::Loss::Unknown;
    let _ = model::Loss::Unrelated;
    let _ = model::Loss::NoCopy(any::<u32>());
    { use model::Choice as _; }
    let _: model::NodeName = any::<model::Choice>().keep;
    let _: model::NodeName = any::<model::Choice>().discard;
    let _: model::Loss = any::<model::Choice>().loss;
    let _: String = model::Choice::loses(any::<&model::Choice>());
    let _: Option<&model::Choice> = model::proposal(any::<&[model::Choice]>());
}
