//! The types of release 0.2.0 with all their fields and variants, and their traits.

use super::*;

#[rustfmt::skip]
async fn released() {
    let parsers::cfgtool::Status { local_node: _, links: _ } = any::<parsers::cfgtool::Status>();
    implements!(parsers::cfgtool::Status: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::cfgtool::Link { id: _, addr: _, whole: _, nodes: _ } = any::<parsers::cfgtool::Link>();
    implements!(parsers::cfgtool::Link: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use parsers::cfgtool::NodeRef as T; match any::<parsers::cfgtool::NodeRef>() { T::Id(_) | T::Place(_) => {} } }
    implements!(parsers::cfgtool::NodeRef: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    let parsers::cfgtool::Neighbour { node: _, reachable: _, links: _ } = any::<parsers::cfgtool::Neighbour>();
    implements!(parsers::cfgtool::Neighbour: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::cfgtool::NeighbourLink { id: _, from: _, to: _, mtu: _ } = any::<parsers::cfgtool::NeighbourLink>();
    implements!(parsers::cfgtool::NeighbourLink: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::cib::Colocation { id: _, rsc: _, rsc_role: _, with_rsc: _, with_rsc_role: _, score: _, node_attribute: _, sets: _ } = any::<parsers::cib::Colocation<'_>>();
    implements!(parsers::cib::Colocation<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::cib::Constraints { locations: _, colocations: _, orders: _, tickets: _ } = any::<parsers::cib::Constraints<'_>>();
    implements!(parsers::cib::Constraints<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::cib::Location { id: _, rsc: _, node: _, score: _, role: _, ends: _ } = any::<parsers::cib::Location<'_>>();
    implements!(parsers::cib::Location<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::cib::Order { id: _, first: _, first_action: _, then: _, then_action: _, kind: _, score: _, sets: _ } = any::<parsers::cib::Order<'_>>();
    implements!(parsers::cib::Order<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::cib::TicketConstraint { id: _, rsc: _, sets: _ } = any::<parsers::cib::TicketConstraint<'_>>();
    implements!(parsers::cib::TicketConstraint<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::cib::Entry { name: _, attributes: _, children: _ } = any::<parsers::cib::Entry<'_>>();
    implements!(parsers::cib::Entry<'_>: Clone + Eq + PartialEq + Send + Sync);
    let parsers::cib::Parameters { id: _, class: _, agent: _, properties: _ } = any::<parsers::cib::Parameters<'_>>();
    implements!(parsers::cib::Parameters<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::cib::NodeEntry { name: _, attributes: _ } = any::<parsers::cib::NodeEntry<'_>>();
    implements!(parsers::cib::NodeEntry<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::cib::Property { name: _, value: _ } = any::<parsers::cib::Property<'_>>();
    implements!(parsers::cib::Property<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use parsers::cib::Value as T; match any::<parsers::cib::Value<'_>>() { T::Plain(_) | T::Redacted => {} } }
    implements!(parsers::cib::Value<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::cib::Cib { header: _, crm_config: _, nodes: _, constraints: _ } = any::<parsers::cib::Cib<'_>>();
    implements!(parsers::cib::Cib<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::cib::Header { version: _, have_quorum: _ } = any::<parsers::cib::Header>();
    implements!(parsers::cib::Header: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    let parsers::cmap::LinkStats { node: _, link: _, latency_ave: _, latency_max: _, latency_samples: _, down_count: _ } = any::<parsers::cmap::LinkStats>();
    implements!(parsers::cmap::LinkStats: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let parsers::cmap::NodeAddress { id: _, address: _ } = any::<parsers::cmap::NodeAddress<'_>>();
    implements!(parsers::cmap::NodeAddress<'_>: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    let parsers::crm_mon::Failure { op_key: _, id: _, node: _, exit_status: _, exit_reason: _, exit_code: _, status: _, last_rc_change: _, exec_ms: _, interval_ms: _, task: _ } = any::<parsers::crm_mon::Failure<'_>>();
    implements!(parsers::crm_mon::Failure<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::crm_mon::FenceEvent { status: _, exit_reason: _, delegate: _, action: _, target: _, client: _, origin: _, completed: _ } = any::<parsers::crm_mon::FenceEvent<'_>>();
    implements!(parsers::crm_mon::FenceEvent<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::crm_mon::Operation { task: _, rc: _, interval_ms: _, last_rc_change: _, exec_ms: _ } = any::<parsers::crm_mon::Operation<'_>>();
    implements!(parsers::crm_mon::Operation<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::crm_mon::ResourceHistory { node: _, id: _, migration_threshold: _, fail_count: _, last_failure: _, operations: _ } = any::<parsers::crm_mon::ResourceHistory<'_>>();
    implements!(parsers::crm_mon::ResourceHistory<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::crm_mon::Ban { id: _, resource: _, node: _, weight: _, promoted_only: _ } = any::<parsers::crm_mon::Ban<'_>>();
    implements!(parsers::crm_mon::Ban<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::crm_mon::Node { name: _, id: _, online: _, standby: _, standby_onfail: _, maintenance: _, pending: _, unclean: _, health: _, feature_set: _, shutdown: _, expected_up: _, resources_running: _, kind: _, id_as_resource: _ } = any::<parsers::crm_mon::Node<'_>>();
    implements!(parsers::crm_mon::Node<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::crm_mon::NodeAttribute { node: _, name: _, value: _ } = any::<parsers::crm_mon::NodeAttribute<'_>>();
    implements!(parsers::crm_mon::NodeAttribute<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::crm_mon::Resource { element: _, id: _, agent: _, role: _, target_role: _, orphaned: _, blocked: _, maintenance: _, managed: _, disabled: _, failed: _, failure_ignored: _, multi_state: _, pending: _, locked_to: _, technology: _, image: _, nodes: _, members: _ } = any::<parsers::crm_mon::Resource<'_>>();
    implements!(parsers::crm_mon::Resource<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::crm_mon::Time { text: _, at: _ } = any::<parsers::crm_mon::Time<'_>>();
    implements!(parsers::crm_mon::Time<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(parsers::crm_mon::Document<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::crm_mon::ToolStatus { code: _, message: _, errors: _ } = any::<parsers::crm_mon::ToolStatus<'_>>();
    implements!(parsers::crm_mon::ToolStatus<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::crm_mon::Status { current_dc: _, last_change: _, cluster_options: _, nodes: _, resources: _, node_attributes: _, node_history: _, failures: _, fence_history: _, bans: _ } = any::<parsers::crm_mon::Status<'_>>();
    implements!(parsers::crm_mon::Status<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::crm_mon::Dc { present: _, version: _, name: _, with_quorum: _, mixed_version: _ } = any::<parsers::crm_mon::Dc<'_>>();
    implements!(parsers::crm_mon::Dc<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::crm_mon::LastChange { time: _, user: _, client: _, origin: _ } = any::<parsers::crm_mon::LastChange<'_>>();
    implements!(parsers::crm_mon::LastChange<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::crm_mon::ClusterOptions { fencing_enabled: _, symmetric_cluster: _, no_quorum_policy: _, maintenance_mode: _, stop_all_resources: _ } = any::<parsers::crm_mon::ClusterOptions<'_>>();
    implements!(parsers::crm_mon::ClusterOptions<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::drbd_config::Block { head: _, options: _, blocks: _ } = any::<parsers::drbd_config::Block>();
    implements!(parsers::drbd_config::Block: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    { use parsers::events2::Line as T; match any::<parsers::events2::Line<'_>>() { T::DumpEnd | T::Skipped | T::Event(_) => {} } }
    implements!(parsers::events2::Line<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::events2::Event { kind: _, object: _ } = any::<parsers::events2::Event<'_>>();
    implements!(parsers::events2::Event<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use parsers::events2::Object as T; match any::<parsers::events2::Object<'_>>() { T::Resource(_) | T::Device(_) | T::Connection(_) | T::PeerDevice(_) | T::Helper(_) | T::Other(_) => {} } }
    implements!(parsers::events2::Object<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::events2::Resource { name: _, new_name: _, role: _, suspended: _ } = any::<parsers::events2::Resource<'_>>();
    implements!(parsers::events2::Resource<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::events2::Device { name: _, volume: _, minor: _, disk: _, client: _, quorum: _, size: _, read: _, written: _ } = any::<parsers::events2::Device<'_>>();
    implements!(parsers::events2::Device<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::events2::Connection { name: _, peer_node_id: _, conn_name: _, connection: _, role: _, in_flight: _ } = any::<parsers::events2::Connection<'_>>();
    implements!(parsers::events2::Connection<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::events2::PeerDevice { name: _, peer_node_id: _, conn_name: _, volume: _, replication: _, peer_disk: _, peer_client: _, resync_suspended: _, done: _, out_of_sync: _, dbdt1: _, eta: _, received: _, sent: _, pending: _, unacked: _ } = any::<parsers::events2::PeerDevice<'_>>();
    implements!(parsers::events2::PeerDevice<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::events2::Helper { name: _, peer_node_id: _, helper: _ } = any::<parsers::events2::Helper<'_>>();
    implements!(parsers::events2::Helper<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(parsers::frame::Nonce: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::frame::Bounds { line: _, payload: _ } = any::<parsers::frame::Bounds>();
    implements!(parsers::frame::Bounds: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
    implements!(parsers::frame::Frame: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use parsers::frame::Item as T; match any::<parsers::frame::Item>() { T::Frame(_) | T::Raw(_) | T::Error(_) => {} } }
    implements!(parsers::frame::Item: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(parsers::frame::WatchFrames: Clone + Debug + Send + Sync);
    let parsers::log::Entry { when: _, program: _, level: _, text: _ } = any::<parsers::log::Entry<'_>>();
    implements!(parsers::log::Entry<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use parsers::log::When as T; match any::<parsers::log::When>() { T::Epoch(_) | T::Boot(_) | T::Wall { month: _, day: _, micros: _ } => {} } }
    implements!(parsers::log::When: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    let parsers::proc_drbd::Device { minor: _, out_of_sync: _, sent: _, received: _, written: _, read: _, pending: _, unacked: _, progress: _ } = any::<parsers::proc_drbd::Device>();
    implements!(parsers::proc_drbd::Device: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let parsers::proc_drbd::Progress { done: _, finish_seconds: _, speed: _ } = any::<parsers::proc_drbd::Progress>();
    implements!(parsers::proc_drbd::Progress: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    let parsers::quorumtool::Status { node: _, ring: _, quorate: _, votes: _, members: _, qdevice: _ } = any::<parsers::quorumtool::Status>();
    implements!(parsers::quorumtool::Status: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::quorumtool::Votes { expected: _, highest_expected: _, total: _, quorum: _, blocked: _, flags: _ } = any::<parsers::quorumtool::Votes>();
    implements!(parsers::quorumtool::Votes: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::quorumtool::Member { node: _, votes: _, name: _ } = any::<parsers::quorumtool::Member>();
    implements!(parsers::quorumtool::Member: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use parsers::simulate::Action as T; match any::<parsers::simulate::Action<'_>>() { T::Node(_) | T::Resource(_) => {} } }
    implements!(parsers::simulate::Action<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::simulate::NodeAction { node: _, task: _, reason: _ } = any::<parsers::simulate::NodeAction<'_>>();
    implements!(parsers::simulate::NodeAction<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::simulate::ResourceAction { action: _, resource: _, node: _, source: _, dest: _, role: _, next_role: _, reason: _, blocked: _ } = any::<parsers::simulate::ResourceAction<'_>>();
    implements!(parsers::simulate::ResourceAction<'_>: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let parsers::simulate::NodeScore { resource: _, node: _, score: _, promotion: _ } = any::<parsers::simulate::NodeScore<'_>>();
    implements!(parsers::simulate::NodeScore<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use parsers::simulate::Step as T; match any::<parsers::simulate::Step<'_>>() { T::Resource { resource: _, operation: _, node: _, interval_ms: _ } | T::Fencing { operation: _, target: _ } => {} } }
    implements!(parsers::simulate::Step<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::simulate::Simulation { status: _, scores: _, actions: _, transition: _, revised: _, unread: _ } = any::<parsers::simulate::Simulation<'_>>();
    implements!(parsers::simulate::Simulation<'_>: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let parsers::simulate::ClusterStatus { nodes: _, resources: _ } = any::<parsers::simulate::ClusterStatus<'_>>();
    implements!(parsers::simulate::ClusterStatus<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::skeleton::Skeleton { resources: _, templates: _, op_defaults: _ } = any::<parsers::skeleton::Skeleton>();
    implements!(parsers::skeleton::Skeleton: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::skeleton::Resource { id: _, kind: _, template: _, operations: _, meta: _, children: _ } = any::<parsers::skeleton::Resource>();
    implements!(parsers::skeleton::Resource: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::skeleton::Operation { name: _, interval: _, timeout: _, role: _, enabled: _, meta: _ } = any::<parsers::skeleton::Operation>();
    implements!(parsers::skeleton::Operation: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::skeleton::Set { score: _, conditional: _, pairs: _ } = any::<parsers::skeleton::Set>();
    implements!(parsers::skeleton::Set: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::skeleton::Pair { name: _, value: _ } = any::<parsers::skeleton::Pair>();
    implements!(parsers::skeleton::Pair: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(parsers::skeleton::Timeouts<'_>: Debug + Send + Sync);
    let parsers::why::Reason { check: _, resources: _ } = any::<parsers::why::Reason<'_>>();
    implements!(parsers::why::Reason<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::why::ResourceReason { id: _, check: _ } = any::<parsers::why::ResourceReason<'_>>();
    implements!(parsers::why::ResourceReason<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::why::Check { id: _, remain_stopped: _, promotable: _, unmanaged: _, unhealthy: _, locked_to: _ } = any::<parsers::why::Check<'_>>();
    implements!(parsers::why::Check<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let parsers::ParseError { format: _, expected: _, offset: _, line: _, column: _, excerpt: _ } = any::<parsers::ParseError>();
    implements!(parsers::ParseError: Clone + Debug + Display + Eq + Error + PartialEq + Send + Sync);
    { use action::preview::Owner as T; match any::<action::preview::Owner>() { T::Node(_) | T::Resource(_) | T::Cluster => {} } }
    implements!(action::preview::Owner: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use action::preview::PreviewStep as T; match any::<action::preview::PreviewStep>() { T::Try(_) | T::Attribute(_, _, _) | T::Forget(_, _) | T::Lose(_, _) | T::Plan(_) => {} } }
    implements!(action::preview::PreviewStep: Clone + Debug + Eq + PartialEq + Send + Sync);
    let action::preview::Preview { revision: _, simulation: _, cleared: _, then_unknown: _, skeleton: _, dry_run: _, missing: _ } = any::<action::preview::Preview>();
    implements!(action::preview::Preview: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let action::rolling::RollingNode { node: _, state: _, why: _ } = any::<action::rolling::RollingNode>();
    implements!(action::rolling::RollingNode: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use action::rolling::RollingNodeState as T; match any::<action::rolling::RollingNodeState>() { T::Waiting | T::Now | T::Done | T::Skipped => {} } }
    implements!(action::rolling::RollingNodeState: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    { use action::rolling::RollingPhase as T; match any::<action::rolling::RollingPhase>() { T::Checking | T::Held(_) | T::Ready(_) | T::Leaving | T::Work | T::Returning | T::Settling(_) | T::Done | T::Aborted(_) => {} } }
    implements!(action::rolling::RollingPhase: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use action::rolling::RollingRequest as T; match any::<action::rolling::RollingRequest>() { T::Nothing | T::Check(_) | T::Do(_) | T::Refuse(_) => {} } }
    implements!(action::rolling::RollingRequest: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(action::rolling::Rolling: Clone + Debug + Eq + PartialEq + Send + Sync);
    let action::whatif::Answer { question: _, outlook: _, fences: _, services: _, changes: _, quorum: _, reasons: _, budget: _, revision: _ } = any::<action::whatif::Answer>();
    implements!(action::whatif::Answer: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use action::whatif::Outlook as T; match any::<action::whatif::Outlook>() { T::Fine | T::Degraded | T::Unknown | T::Down => {} } }
    implements!(action::whatif::Outlook: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    { use action::whatif::ResourceOutcome as T; match any::<action::whatif::ResourceOutcome>() { T::Unchanged | T::Recovered(_) | T::Promoted(_) | T::Fewer(_, _) | T::Down | T::Unknown => {} } }
    implements!(action::whatif::ResourceOutcome: Clone + Debug + Eq + PartialEq + Send + Sync);
    let action::whatif::ServiceOutcome { id: _, fence_device: _, now: _, fate: _ } = any::<action::whatif::ServiceOutcome>();
    implements!(action::whatif::ServiceOutcome: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(action::whatif::Matrix: Clone + Debug + Eq + PartialEq + Send + Sync);
    let action::whatif::MatrixRow { question: _, answer: _ } = any::<action::whatif::MatrixRow>();
    implements!(action::whatif::MatrixRow: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use action::whatif::Question as T; match any::<action::whatif::Question>() { T::NodesDown(_) | T::LinkDown(_) | T::ResourceFails(_, _) | T::Reboot(_) => {} } }
    implements!(action::whatif::Question: Clone + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync);
    { use action::why::Cause as T; match any::<action::why::Cause>() { T::StopAll | T::Stopped | T::Unmanaged | T::Blocked | T::With { constraint: _, with: _, role: _, on: _ } | T::Apart { constraint: _, with: _ } | T::Follower { constraint: _, because: _ } | T::After { constraint: _, first: _, promoted: _ } | T::Ban { constraint: _, score: _, promoted: _, origin: _, age: _ } | T::Prefers { constraint: _, node: _, score: _, origin: _ } | T::Sticks { node: _, stickiness: _ } | T::Failures { count: _, threshold: _ } | T::Node(_) | T::ShuttingDown | T::NoQuorum | T::Instances { limit: _ } | T::CannotChange { kind: _, reason: _ } | T::NotToPromote | T::NoPromotionScore | T::PromotedOn { node: _, score: _, here: _ } | T::Named { constraint: _ } | T::Better { node: _, score: _ } | T::Unexplained(_) | T::NoFenceDevice | T::HardFailure(_) | T::Attribute { constraint: _, name: _, value: _ } | T::NodeHealth | T::NotEnabled | T::Ticket { constraint: _, ticket: _ } | T::Capacity { name: _, needed: _, free: _, used: _ } | T::Locked(_) | T::Maintenance | T::MaintenanceMode | T::Default { name: _, value: _ } | T::Override { name: _, value: _ } | T::OnFail { failure: _, policy: _ } | T::Failed(_) | T::ActiveTwice(_) | T::Rule { constraint: _, condition: _ } | T::Exclusive { constraint: _ } | T::SameAttribute { constraint: _, with: _, name: _ } | T::TooFewInstances { constraint: _, first: _, running: _, needed: _ } | T::ZeroLimit(_) | T::Promotion(_) | T::NodeHealthYellow | T::NotOnRemote | T::NoConnection(_) => {} } }
    implements!(action::why::Cause: Clone + Debug + Eq + PartialEq + Send + Sync);
    let action::why::Reason { resource: _, cause: _ } = any::<action::why::Reason>();
    implements!(action::why::Reason: Clone + Debug + Eq + PartialEq + Send + Sync);
    let action::why::WhyAnswer { resource: _, fencing: _, nodes: _, revision: _, missing: _ } = any::<action::why::WhyAnswer>();
    implements!(action::why::WhyAnswer: Clone + Debug + Eq + PartialEq + Send + Sync);
    let action::why::NodeAnswer { node: _, standing: _, about: _, score: _, reasons: _, unpromoted: _ } = any::<action::why::NodeAnswer>();
    implements!(action::why::NodeAnswer: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use action::why::PlacementStatus as T; match any::<action::why::PlacementStatus>() { T::Runs(_) | T::Starts | T::Could | T::Follows(_) | T::Away | T::Unknown => {} } }
    implements!(action::why::PlacementStatus: Clone + Debug + Eq + PartialEq + Send + Sync);
    let action::Basis { revision: _, facts: _ } = any::<action::Basis>();
    implements!(action::Basis: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let action::BasisChange { what: _, before: _, after: _ } = any::<action::BasisChange>();
    implements!(action::BasisChange: Clone + Debug + Display + Eq + PartialEq + Send + Sync);
    let action::Confirmation { danger: _, name: _, statement: _ } = any::<action::Confirmation>();
    implements!(action::Confirmation: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use action::Danger as T; match any::<action::Danger>() { T::Confirm | T::Name | T::Statement => {} } }
    implements!(action::Danger: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    { use action::Statement as T; match any::<action::Statement>() { T::KnowWhatThisDoes | T::SeenPoweredOff(_) | T::OffAndGivenUp(_) => {} } }
    implements!(action::Statement: Clone + Debug + Display + Eq + PartialEq + Send + Sync);
    implements!(action::Downtime: Clone + Copy + Debug + Default + Display + Eq + PartialEq + Send + Serialize + Sync);
    let action::TimeRange { earliest: _, latest: _ } = any::<action::TimeRange>();
    implements!(action::TimeRange: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    implements!(action::Execution: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use action::ExecutionOrder as T; match any::<action::ExecutionOrder>() { T::Run { tag: _, node: _, argv: _, deadline: _, changes: _ } | T::Remember(_) | T::Forget(_) => {} } }
    implements!(action::ExecutionOrder: Clone + Debug + Eq + PartialEq + Send + Sync);
    let action::ExecutionProgress { step: _, words: _, since: _, until: _, cancel_leaves: _ } = any::<action::ExecutionProgress>();
    implements!(action::ExecutionProgress: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use action::Expect as T; match any::<action::Expect>() { T::Placed(_, _) | T::Serves(_, _) | T::Promoted(_, _, _) | T::Stopped(_) | T::Runs(_) | T::NotOn(_, _) | T::Standby(_, _) | T::NodeMaintenance(_, _) | T::ClusterMaintenance(_) | T::ResourceMaintenance(_, _) | T::Managed(_, _) | T::ToldToStop(_, _) | T::ToldToDemote(_, _) | T::NoFailures(_) | T::Fenced(_, _) | T::NotUnclean(_) | T::Idle(_) | T::Constraint(_, _) | T::Leased(_) | T::DrbdConnected(_, _, _) | T::DrbdRole(_, _, _) | T::DrbdPaused(_, _, _) | T::DrbdVerifies(_, _) | T::DrbdFetches(_, _) | T::DrbdConnects(_, _) | T::DrbdUpToDate(_, _) | T::DrbdSynced(_, _) | T::DrbdAttached(_, _) | T::DrbdGrown(_, _, _) | T::DrbdVerified(_, _) | T::Stack(_) => {} } }
    implements!(action::Expect: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use action::ExpectResult as T; match any::<action::ExpectResult>() { T::Yes | T::No(_) | T::Unknown(_) => {} } }
    implements!(action::ExpectResult: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use action::ActionTarget as T; match any::<action::ActionTarget>() { T::Cluster | T::Node(_) | T::Resource(_) | T::ResourceOn(_, _) => {} } }
    implements!(action::ActionTarget: Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    { use action::DrbdTask as T; match any::<action::DrbdTask>() { T::Connect | T::Disconnect | T::Primary | T::Secondary | T::PauseSync | T::ResumeSync | T::Verify | T::Invalidate | T::Attach | T::Resize | T::FirstSync => {} } }
    implements!(action::DrbdTask: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    { use action::FenceAction as T; match any::<action::FenceAction>() { T::Reboot | T::Off | T::On | T::Confirm => {} } }
    implements!(action::FenceAction: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    { use action::Intent as T; match any::<action::Intent>() { T::Move { resource: _, to: _, keep: _ } | T::Standby(_, _) | T::Fence(_, _) | T::Maintenance(_, _) | T::Cleanup(_) | T::Refresh(_) | T::Start(_) | T::Stop(_) | T::Restart(_) | T::Demote(_) | T::PutBack { resource: _, role: _ } | T::Manage(_, _) | T::Ban { resource: _, node: _, promoted_only: _ } | T::Clear(_) | T::Drbd { resource: _, node: _, task: _ } | T::Resolve { resource: _, keep: _, snapshot: _ } | T::Stack(_) => {} } }
    implements!(action::Intent: Clone + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    { use action::StackTask as T; match any::<action::StackTask>() { T::StopAll | T::Stop(_) | T::Start(_) | T::Survive(_) => {} } }
    implements!(action::StackTask: Clone + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    { use action::Switch as T; match any::<action::Switch>() { T::On | T::Off => {} } }
    implements!(action::Switch: Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    let action::JournalEntry { cluster: _, nodes: _, title: _, at: _, constraint: _, resource: _, before: _ } = any::<action::JournalEntry>();
    implements!(action::JournalEntry: Clone + Debug + Eq + PartialEq + Send + Serialize + Sync);
    { use action::TemporaryChange as T; match any::<action::TemporaryChange>() { T::Constraint { id: _ } | T::TargetRole { resource: _, before: _ } => {} } }
    implements!(action::TemporaryChange: Clone + Debug + Eq + PartialEq + Send + Sync);
    let action::Lease { id: _, resource: _, node: _, role: _, ends: _ } = any::<action::Lease>();
    implements!(action::Lease: Clone + Debug + Eq + PartialEq + Send + Sync);
    let action::ActionPlan { intent: _, title: _, basis: _, steps: _, expected: _, about: _, undo: _, confirmation: _, remarks: _, request: _, asked: _, not_asked: _ } = any::<action::ActionPlan>();
    implements!(action::ActionPlan: Clone + Debug + Eq + PartialEq + Send + Sync);
    let action::ActionStep { words: _, argv: _, at: _, deadline: _, guard: _, bumps: _, effect: _, wait: _, leaves: _, releases: _ } = any::<action::ActionStep>();
    implements!(action::ActionStep: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use action::Guard as T; match any::<action::Guard>() { T::Unchanged(_) | T::Holds(_) | T::Always => {} } }
    implements!(action::Guard: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use action::PreviewRequest as T; match any::<action::PreviewRequest>() { T::Copy(_) | T::DryRun(_) | T::None(_) => {} } }
    implements!(action::PreviewRequest: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use action::StepNode as T; match any::<action::StepNode>() { T::Asked | T::Node(_) => {} } }
    implements!(action::StepNode: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use action::Undo as T; match any::<action::Undo>() { T::By(_) | T::Words(_) | T::No(_) => {} } }
    implements!(action::Undo: Clone + Debug + Eq + PartialEq + Send + Sync);
    let action::Wait { words: _, until: _, at_least: _, at_most: _, cancel_leaves: _ } = any::<action::Wait>();
    implements!(action::Wait: Clone + Debug + Eq + PartialEq + Send + Sync);
    let action::Refusal { title: _, reasons: _ } = any::<action::Refusal>();
    implements!(action::Refusal: Clone + Debug + Display + Eq + PartialEq + Send + Sync);
    let action::Remark { level: _, words: _, helps: _ } = any::<action::Remark<u8>>();
    implements!(action::Remark<u8>: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use action::RemarkLevel as T; match any::<action::RemarkLevel>() { T::Note | T::Warn | T::Raise | T::Refuse => {} } }
    implements!(action::RemarkLevel: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    { use action::OutagePhase as T; match any::<action::OutagePhase>() { T::Command | T::Lost | T::Failed | T::Stopped | T::Fenced | T::Promoted | T::Started | T::Healthy => {} } }
    implements!(action::OutagePhase: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    let action::RemainingResource { id: _, why: _, managed: _ } = any::<action::RemainingResource<'_>>();
    implements!(action::RemainingResource<'_>: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    let action::Situation { cluster: _, now: _ } = any::<action::Situation<'_>>();
    implements!(action::Situation<'_>: Clone + Copy + Debug + Send + Sync);
    { use action::StackState as T; match any::<action::StackState>() { T::Pacemaker(_, _) | T::Corosync(_, _) | T::Membership(_) | T::Joined(_) | T::Quorum | T::StopsAll(_) | T::Marked(_) | T::ServicesStopped | T::ServicesRun | T::NoPrimary(_) | T::CopiesEqual(_) | T::Silent(_) | T::Unobserved | _ => {} } }
    implements!(action::StackState: Clone + Debug + Eq + PartialEq + Send + Sync);
    let action::OutageTimeline { title: _, by_action: _, began: _, marks: _, more: _, last: _, down: _, ended: _ } = any::<action::OutageTimeline>();
    implements!(action::OutageTimeline: Clone + Debug + Eq + PartialEq + Send + Sync);
    let action::PhaseMark { phase: _, of: _, at: _ } = any::<action::PhaseMark>();
    implements!(action::PhaseMark: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(action::ServiceOutage: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(action::Stopwatch: Clone + Debug + Default + Send + Sync);
    { use action::SyntaxError as T; match any::<action::SyntaxError>() { T::NoAction | T::Wrong { what: _, usage: _ } => {} } }
    implements!(action::SyntaxError: Clone + Debug + Display + Eq + PartialEq + Send + Sync);
    let action::ActionVerdict { outcome: _, took: _, notes: _ } = any::<action::ActionVerdict>();
    implements!(action::ActionVerdict: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use action::Outcome as T; match any::<action::Outcome>() { T::Done | T::DoneWithWarnings | T::NotDone | T::Moved(_) | T::Cancelled | T::Unknown => {} } }
    implements!(action::Outcome: Clone + Debug + Eq + PartialEq + Send + Sync);
    let action::RunTag(_) = any::<action::RunTag>();
    implements!(action::RunTag: Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    implements!(app::Actions: Debug + Default + Send + Sync);
    let app::Audit { at: _, cluster: _, node: _, argv: _, exit: _, stderr: _, took: _, plan: _, title: _ } = any::<app::Audit>();
    implements!(app::Audit: Clone + Debug + Eq + PartialEq + Send + Sync);
    let app::CurrentAction { stage: _, typed: _, stated: _, chosen: _, refreshed: _ } = any::<app::CurrentAction>();
    implements!(app::CurrentAction: Clone + Debug + Send + Sync);
    let app::DurationRecord { cluster: _, at: _, title: _, kind: _, took_ms: _, down: _, service: _, still_down: _, outcome: _, phases: _ } = any::<app::DurationRecord>();
    implements!(app::DurationRecord: Clone + Debug + Eq + PartialEq + Send + Serialize + Sync);
    let app::Offer { intent: _, words: _, doc: _ } = any::<app::Offer>();
    implements!(app::Offer: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use app::Stage as T; match any::<app::Stage>() { T::Refused { intent: _, refusal: _ } | T::Previewing { plan: _, since: _ } | T::Ready { plan: _, preview: _ } | T::Running { execution: _, preview: _ } | T::Over { plan: _, verdict: _, course: _ } => {} } }
    implements!(app::Stage: Clone + Debug + Send + Sync);
    let app::StatusLine { tone: _, title: _, words: _, since: _ } = any::<app::StatusLine>();
    implements!(app::StatusLine: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use app::Command as T; match any::<app::Command>() { T::Focus(_) | T::NextPane | T::PreviousPane | T::Up | T::Down | T::Left | T::Right | T::PageUp | T::PageDown | T::First | T::Last | T::Open | T::Back | T::Zoom | T::Filter | T::NextMatch | T::PreviousMatch | T::Palette | T::Help | T::Mark | T::Pause | T::Raw | T::CommandLog | T::Copy | T::Why | T::PerNode | T::Logs | T::Events | T::Failover | T::Promote | T::Fence | T::Standby | T::Maintenance | T::Cleanup | T::StartStop | T::Unmove | T::Drbd | T::Compare | T::Action | T::Times | T::Matrix | T::Reboots | T::Fencing | T::Rolling | T::LeftOver | T::Faults | T::Redraw | T::Suspend | T::Quit | T::Stage | T::Clusters | T::Stack | T::History | T::Earlier | T::Later => {} } }
    implements!(app::Command: Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    let app::CommandEntry { command: _, keys: _, word: _, doc: _, group: _, footer: _ } = any::<app::CommandEntry>();
    implements!(app::CommandEntry: Clone + Copy + Debug + Send + Sync);
    { use app::HelpGroup as T; match any::<app::HelpGroup>() { T::Act | T::Look | T::Move | T::Program => {} } }
    implements!(app::HelpGroup: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    let app::CommandLine { node: _, words: _, ended: _ } = any::<app::CommandLine>();
    implements!(app::CommandLine: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use app::Effect as T; match any::<app::Effect>() { T::Quit | T::Suspend | T::Redraw | T::Copy(_) | T::Run { run: _, node: _, job: _, deadline: _, for_action: _, first: _ } | T::Forget(_) | T::Audit(_) | T::KeepTime(_) | T::Pace { node: _, headers_only: _ } | T::Inject(_) | T::Watch(_) | T::Dismiss(_, _) => {} } }
    implements!(app::Effect: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use app::Event as T; match any::<app::Event>() { T::Key(_) | T::Mouse(_) | T::Resize { columns: _, rows: _ } | T::Tick | T::Contact(_, _) | T::FeedStarted { node: _, feed: _, nonce: _ } | T::FeedBytes { node: _, feed: _, bytes: _ } | T::FeedEnded { node: _, feed: _, exit: _ } | T::Ran { run: _, exit: _, stdout: _, stderr: _, nonce: _ } | T::Past { left: _, times: _ } | T::Logged(_) | T::Faults(_) | T::Failed(_) | T::Terminate => {} } }
    implements!(app::Event: Clone + Debug + Eq + PartialEq + Send + Sync);
    let app::FaultOffer { key: _, words: _, repairs: _ } = any::<app::FaultOffer>();
    implements!(app::FaultOffer: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use app::Hit as T; match any::<app::Hit>() { T::Pane(_, _) | T::Overlay | T::Footer(_) | T::Nothing => {} } }
    implements!(app::Hit: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    { use app::Key as T; match any::<app::Key>() { T::Char(_) | T::Ctrl(_) | T::Enter | T::Esc | T::Tab | T::BackTab | T::Backspace | T::Delete | T::Up | T::Down | T::Left | T::Right | T::PageUp | T::PageDown | T::Home | T::End => {} } }
    implements!(app::Key: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
    { use app::Mouse as T; match any::<app::Mouse>() { T::Click(_) | T::Wheel(_, _) => {} } }
    implements!(app::Mouse: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    { use app::NodeJob as T; match any::<app::NodeJob>() { T::Ask(_) | T::Change(_) | T::Preview(_) | T::Logs | T::Copies(_) | T::Files(_) | T::Stored { with_peers: _ } => {} } }
    implements!(app::NodeJob: Clone + Debug + Display + Eq + PartialEq + Send + Sync);
    implements!(app::LineEdit: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let app::Line(_) = any::<app::Line>();
    implements!(app::Line: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let app::Page { title: _, lines: _, fixed: _, keys: _ } = any::<app::Page>();
    implements!(app::Page: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    { use app::Tone as T; match any::<app::Tone>() { T::Plain | T::Dim | T::Title | T::Key | T::Good | T::Warn | T::Bad | T::Accent | T::Differs => {} } }
    implements!(app::Tone: Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    let app::Completion { words: _, doc: _ } = any::<app::Completion>();
    implements!(app::Completion: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(app::CopiesQuery: Clone + Debug + Send + Sync);
    implements!(app::Explanation: Clone + Debug + Send + Sync);
    implements!(app::LogSubject: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(app::Logs: Clone + Debug + Send + Sync);
    implements!(app::Queries: Debug + Default + Send + Sync);
    implements!(app::Query: Clone + Debug + Send + Sync);
    { use app::QueryKind as T; match any::<app::QueryKind>() { T::Check | T::Reboots | T::Matrix => {} } }
    implements!(app::QueryKind: Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    { use app::KeyTarget as T; match any::<app::KeyTarget>() { T::Row | T::Box | T::Action => {} } }
    implements!(app::KeyTarget: Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync);
    { use app::Overlay as T; match any::<app::Overlay>() { T::Help { scroll: _ } | T::Details { subject: _, scroll: _ } | T::Raw { node: _, which: _, scroll: _ } | T::PerNode { scroll: _, only_different: _ } | T::CommandLog { scroll: _ } | T::Events { scroll: _ } | T::Action { scroll: _ } | T::Matrix { chosen: _, scroll: _ } | T::Answer { row: _, scroll: _ } | T::Reboots { scroll: _ } | T::Fencing { scroll: _ } | T::Why { scroll: _ } | T::Logs { scroll: _ } | T::Copies { name: _, keep: _, scroll: _ } | T::Rolling { scroll: _ } | T::Times { scroll: _ } | T::Choose { title: _, offers: _, chosen: _ } | T::Faults | T::Palette { line: _, offered: _, chosen: _ } | T::FilterInput { line: _ } | T::Failure { words: _ } | T::Stage | T::Clusters { scroll: _ } | T::History { scroll: _ } | T::Incident { scroll: _ } => {} } }
    implements!(app::Overlay: Clone + Debug + Eq + PartialEq + Send + Sync);
    let app::Screen { size: _, is_drawn: _, focus: _, zoomed: _, selected: _, marked: _, closed: _, filter: _, page_filter: _, overlays: _, notice: _, turned: _ } = any::<app::Screen>();
    implements!(app::Screen: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    { use app::Branch as T; match any::<app::Branch<'_>>() { T::Item(_) | T::Member(_) => {} } }
    implements!(app::Branch<'_>: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    { use app::Pane as T; match any::<app::Pane>() { T::Nodes | T::Resources | T::Replication | T::Quorum | T::Events | T::Findings => {} } }
    implements!(app::Pane: Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    let app::ResourcePath { place: _, id: _ } = any::<app::ResourcePath>();
    implements!(app::ResourcePath: Clone + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    let app::Row { subject: _, depth: _, open: _ } = any::<app::Row>();
    implements!(app::Row: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use app::Subject as T; match any::<app::Subject>() { T::Node(_) | T::Resource(_) | T::Replica(_) | T::Copy(_, _, _) | T::Sync(_, _, _, _) | T::Tie(_, _, _) | T::Quorum | T::Partition(_) | T::Link(_, _, _) | T::Happening(_) | T::Finding(_) => {} } }
    implements!(app::Subject: Clone + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    { use app::ClusterKind as T; match any::<app::ClusterKind>() { T::Real | T::Simulated(_) => {} } }
    implements!(app::ClusterKind: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(app::App: Debug + Send + Sync);
    implements!(cli::HistoryArgs: Clone + Debug + Send + Sync);
    implements!(cli::CheckArgs: Clone + Debug + Send + Sync);
    implements!(cli::MetricsArgs: Clone + Debug + Send + Sync);
    let cli::Cli { options: _, command: _ } = any::<cli::Cli>();
    implements!(cli::Cli: Debug + Send + Sync);
    let cli::Options { node: _, cluster: _, sudo: _, read_only: _, config: _, ssh_config: _, log: _, theme: _, ascii: _, no_mouse: _, stage: _ } = any::<cli::Options>();
    implements!(cli::Options: Clone + Debug + Default + Send + Sync);
    { use cli::ThemeChoice as T; match any::<cli::ThemeChoice>() { T::Auto | T::Dark | T::Light | T::Sixteen | T::None => {} } }
    implements!(cli::ThemeChoice: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
    let cli::QueryArgs { json: _, demo: _, wait: _ } = any::<cli::QueryArgs>();
    implements!(cli::QueryArgs: Clone + Debug + Send + Sync);
    implements!(cli::ActionArgs: Clone + Debug + Send + Sync);
    let cli::ConfirmArgs { yes: _, confirm: _, seen_powered_off: _, i_know_what_this_does: _ } = any::<cli::ConfirmArgs>();
    implements!(cli::ConfirmArgs: Clone + Debug + Default + Send + Sync);
    { use cli::WhatIf as T; match any::<cli::WhatIf>() { T::NodeDown | T::LinkDown | T::ResourceFail | T::Matrix | T::Reboot => {} } }
    implements!(cli::WhatIf: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    let cli::ClusterFile { file: _ } = any::<cli::ClusterFile>();
    implements!(cli::ClusterFile: Clone + Debug + Send + Sync);
    { use cli::Provision as T; match any::<cli::Provision>() { T::Init { file: _ } | T::Adopt { file: _ } | T::Plan { file: _, json: _, out: _, disks: _ } | T::Apply { file: _, yes: _, no_proof: _, disks: _, replace: _ } | T::Test { file: _, confirm: _, only: _, report: _, json: _ } | T::Destroy { file: _, confirm: _, delete_data: _ } => {} } }
    implements!(cli::Provision: Clone + Debug + Send + Sync);
    let cli::UsedDisks { erase: _, import: _ } = any::<cli::UsedDisks>();
    implements!(cli::UsedDisks: Clone + Debug + Default + Send + Sync);
    { use cli::CliCommand as T; match any::<cli::CliCommand>() { T::Demo { scenario: _, seed: _, list: _ } | T::Status { line: _, how: _ } | T::Check(_) | T::Metrics(_) | T::Events { follow: _, how: _ } | T::Plan { action: _, how: _ } | T::Run { action: _, confirming: _, how: _ } | T::WhatIf { question: _, names: _, how: _ } | T::Why { resource: _, how: _ } | T::Logs { name: _, how: _ } | T::History(_) | T::Provision { task: _ } | T::Connect { nodes: _ } | T::Sudoers { user: _, preview: _, act: _ } | T::Completions { shell: _ } | T::Man => {} } }
    implements!(cli::CliCommand: Clone + Debug + Send + Sync);
    { use commands::sudoers::Allow as T; match any::<commands::sudoers::Allow>() { T::Watch | T::Preview | T::Act => {} } }
    implements!(commands::sudoers::Allow: Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync);
    implements!(commands::Context: Clone + Debug + Send + Sync);
    let config::Config { theme: _, ascii: _, mouse: _, clusters: _ } = any::<config::Config>();
    implements!(config::Config: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let config::ClusterConfig { nodes: _, user: _, port: _, ssh_config: _, ssh_options: _, slow_interval: _, tool_limit: _, sudo: _, read_only: _, ignore: _ } = any::<config::ClusterConfig>();
    implements!(config::ClusterConfig: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let config::NodeAddress { user: _, host: _, port: _ } = any::<config::NodeAddress>();
    implements!(config::NodeAddress: Clone + Debug + Display + Eq + PartialEq + Send + Sync);
    { use error::UserErrorKind as T; match any::<error::UserErrorKind>() { T::Usage | T::Config | T::Outside | T::Unknown => {} } }
    implements!(error::UserErrorKind: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    let error::UserError { kind: _, what: _, cause: _, hint: _ } = any::<error::UserError>();
    implements!(error::UserError: Clone + Debug + Display + Eq + Error + PartialEq + Send + Sync);
    { use model::findings::Severity as T; match any::<model::findings::Severity>() { T::Info | T::Warning | T::Critical => {} } }
    implements!(model::findings::Severity: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    let model::findings::FindingKey { rule: _, subject: _ } = any::<model::findings::FindingKey>();
    implements!(model::findings::FindingKey: Clone + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    let model::findings::Finding { key: _, severity: _, words: _, meaning: _, evidence: _, since: _, help: _ } = any::<model::findings::Finding>();
    implements!(model::findings::Finding: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::findings::Evidence { node: _, at: _, words: _ } = any::<model::findings::Evidence>();
    implements!(model::findings::Evidence: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use model::findings::RuleResult as T; match any::<model::findings::RuleResult>() { T::Found(_, _) | T::Unknown(_, _) => {} } }
    implements!(model::findings::RuleResult: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use model::findings::Verdict as T; match any::<model::findings::Verdict>() { T::Healthy | T::Degraded | T::Critical | T::Unknown => {} } }
    implements!(model::findings::Verdict: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    let model::generations::Generations { current: _, bitmap: _, history: _ } = any::<model::generations::Generations>();
    implements!(model::generations::Generations: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
    { use model::generations::Relation as T; match any::<model::generations::Relation>() { T::Equal | T::AheadOf | T::Behind | T::Diverged { common: _ } | T::Unrelated | T::Unknown => {} } }
    implements!(model::generations::Relation: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    implements!(model::Cluster: Clone + Debug + Default + Send + Sync);
    { use model::Fact as T; match any::<model::Fact>() { T::Word(_) | T::Names(_) | T::Places(_) => {} } }
    implements!(model::Fact: Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    { use model::FactKey as T; match any::<model::FactKey>() { T::Ring | T::Members | T::Quorate | T::Dc | T::Cib | T::Maintenance | T::Node(_) | T::Fencing(_) | T::Resource(_) | T::Failure(_, _) | T::DrbdRole(_, _) | T::Disk(_, _, _) | T::Connection(_, _, _) | T::Replication(_, _, _, _) | T::Link(_, _, _) => {} } }
    implements!(model::FactKey: Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    let model::PerNodeView { nodes: _, rows: _ } = any::<model::PerNodeView>();
    implements!(model::PerNodeView: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::Reported { fact: _, source: _ } = any::<model::Reported>();
    implements!(model::Reported: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::FenceDevice { id: _, agent: _, targets: _, banned: _, is_disabled: _, fixed_delay: _, has_random_delay: _ } = any::<model::FenceDevice>();
    implements!(model::FenceDevice: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::FenceLevel { target: _, index: _, devices: _ } = any::<model::FenceLevel>();
    implements!(model::FenceLevel: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::FenceSetup { is_enabled: _, has_watchdog: _, has_priority: _, devices: _, levels: _ } = any::<model::FenceSetup>();
    implements!(model::FenceSetup: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    implements!(model::EventLog: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::LogEvent { at: _, source: _, subject: _, words: _, severity: _, from_history: _ } = any::<model::LogEvent>();
    implements!(model::LogEvent: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(model::Text: Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    let model::Traffic { read: _, written: _, sent: _, received: _ } = any::<model::Traffic>();
    implements!(model::Traffic: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::Stamped { value: _, since: _ } = any::<model::Stamped<u8>>();
    implements!(model::Stamped<u8>: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    implements!(model::ToolFailure: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(model::View: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::ConnectionEnd { tie: _, report: _, peer: _, peer_report: _ } = any::<model::ConnectionEnd<'_>>();
    implements!(model::ConnectionEnd<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use model::PromotionRisk as T; match any::<model::PromotionRisk<'_>>() { T::New | T::NoData | T::NotUpToDate(_, _) | T::Split(_) | T::Apart(_) => {} } }
    implements!(model::PromotionRisk<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::RemainingCopies { current: _, maybe_old: _ } = any::<model::RemainingCopies<'_>>();
    implements!(model::RemainingCopies<'_>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::CopyPair { a: _, b: _, a_report: _, b_report: _, equality: _, verified: _ } = any::<model::CopyPair>();
    implements!(model::CopyPair: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::DrbdConnection { a: _, b: _, a_report: _, b_report: _, in_flight_kib: _, split_reported: _ } = any::<model::DrbdConnection>();
    implements!(model::DrbdConnection: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use model::Equality as T; match any::<model::Equality>() { T::NotSeen | T::Until(_) | T::Equal => {} } }
    implements!(model::Equality: Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync);
    let model::ReplicaSet { name: _, volumes: _, ties: _, roles: _, suspended: _, policies: _ } = any::<model::ReplicaSet>();
    implements!(model::ReplicaSet: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::ReplicaVolume { number: _, size_kib: _, copies: _, out_of_sync_kib: _, syncs: _, pairs: _ } = any::<model::ReplicaVolume>();
    implements!(model::ReplicaVolume: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::Resync { source: _, target: _, state: _, reported_by: _, verify: _, done: _, left_kib: _, found_kib: _, rate_kib_s: _, smooth_kib_s: _, eta_s: _, held_back: _, paused_on: _, still_since: _ } = any::<model::Resync>();
    implements!(model::Resync: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::VerifyResult { at: _, found_kib: _ } = any::<model::VerifyResult>();
    implements!(model::VerifyResult: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    let model::VolumeCopy { node: _, disk: _, self_reported: _, client: _ } = any::<model::VolumeCopy>();
    implements!(model::VolumeCopy: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::ClusterState { partitions: _, source: _, status: _, quorum: _, nodes: _, links: _, replicas: _ } = any::<model::ClusterState>();
    implements!(model::ClusterState: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::Partition { ring: _, sources: _, members: _, quorate: _, dc: _, cib: _ } = any::<model::Partition>();
    implements!(model::Partition: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::NodeRow { name: _, key: _, id: _, member: _, state: _, is_dc: _, running: _, sight: _, partition: _ } = any::<model::NodeRow>();
    implements!(model::NodeRow: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use model::NodeConnection as T; match any::<model::NodeConnection>() { T::NotMonitored | T::ModelOnly | T::Connecting(_) | T::Connected(_, _) | T::Refused(_) | T::Lost { trouble: _, last_update: _, retry_at: _ } => {} } }
    implements!(model::NodeConnection: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::LinkRow { number: _, a: _, b: _, a_report: _, b_report: _, latency: _, trail: _, addresses: _ } = any::<model::LinkRow>();
    implements!(model::LinkRow: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::Location { id: _, resource: _, node: _, score: _, role: _, ends: _ } = any::<model::Location>();
    implements!(model::Location: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use model::LeftoverKind as T; match any::<model::LeftoverKind>() { T::Ban | T::Prefer | T::DrbdHandler | T::Lease => {} } }
    implements!(model::LeftoverKind: Clone + Copy + Debug + Eq + PartialEq + Send + Serialize + Sync);
    { use model::Score as T; match any::<model::Score>() { T::MinusInfinity | T::Of(_) | T::Infinity => {} } }
    implements!(model::Score: Clone + Copy + Debug + Display + Eq + Ord + PartialEq + PartialOrd + Send + Sync);
    let model::Relations { colocations: _, orders: _, others: _ } = any::<model::Relations>();
    implements!(model::Relations: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::Colocation { id: _, resource: _, with: _, with_role: _, score: _ } = any::<model::Colocation>();
    implements!(model::Colocation: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::StartOrder { id: _, first: _, promoted: _, then: _ } = any::<model::StartOrder>();
    implements!(model::StartOrder: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use model::Feed as T; match any::<model::Feed>() { T::Pacemaker | T::Drbd | T::Corosync => {} } }
    implements!(model::Feed: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    { use model::Contact as T; match any::<model::Contact>() { T::NotMonitored | T::Connecting | T::Connected | T::Refused(_) | T::Lost { trouble: _, retry_at: _ } => {} } }
    implements!(model::Contact: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::ConnectionError { kind: _, cause: _, hint: _ } = any::<model::ConnectionError>();
    implements!(model::ConnectionError: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use model::ConnectionErrorKind as T; match any::<model::ConnectionErrorKind>() { T::HostKey | T::Login | T::Name | T::Unreachable | T::Broken | T::Jump | T::OtherCluster | T::Denied | T::Missing | T::NotRunning | T::Starting | T::TimedOut | T::Failed => {} } }
    implements!(model::ConnectionErrorKind: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    { use model::Freshness as T; match any::<model::Freshness>() { T::Live | T::Late | T::Silent | T::Never => {} } }
    implements!(model::Freshness: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    let model::QuorumStatus { local: _, ring: _, quorate: _, expected_votes: _, highest_expected: _, total_votes: _, quorum: _, blocked: _, flags: _, members: _, qdevice_votes: _ } = any::<model::QuorumStatus>();
    implements!(model::QuorumStatus: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::Voter { id: _, votes: _, name: _ } = any::<model::Voter>();
    implements!(model::Voter: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::Link { number: _, address: _, peers: _, whole: _ } = any::<model::Link>();
    implements!(model::Link: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use model::LinkState as T; match any::<model::LinkState>() { T::Connected | T::Disconnected | T::Other(_) => {} } }
    implements!(model::LinkState: Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    let model::Latency { average_us: _, max_us: _, samples: _, down_count: _ } = any::<model::Latency>();
    implements!(model::Latency: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::ReachablePeers { links: _ } = any::<model::ReachablePeers>();
    implements!(model::ReachablePeers: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::ReachableLink { number: _, from: _, to: _, mtu: _ } = any::<model::ReachableLink>();
    implements!(model::ReachableLink: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::DrbdOption { name: _, volume: _, peer: _, value: _ } = any::<model::DrbdOption>();
    implements!(model::DrbdOption: Clone + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync);
    let model::DrbdSetting { in_force: _, file: _ } = any::<model::DrbdSetting>();
    implements!(model::DrbdSetting: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(model::NodeName: Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    implements!(model::ResourceId: Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    implements!(model::DrbdName: Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    implements!(model::RingId: Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    let model::NodeId(_) = any::<model::NodeId>();
    implements!(model::NodeId: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    let model::CibVersion { admin_epoch: _, epoch: _, num_updates: _ } = any::<model::CibVersion>();
    implements!(model::CibVersion: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    { use model::Count as T; match any::<model::Count>() { T::Of(_) | T::Infinity => {} } }
    implements!(model::Count: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    let model::LogLine { at: _, program: _, level: _, text: _ } = any::<model::LogLine>();
    implements!(model::LogLine: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use model::LogLevel as T; match any::<model::LogLevel>() { T::Info | T::Notice | T::Warning | T::Error | T::Critical => {} } }
    implements!(model::LogLevel: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    let model::NodeLog { lines: _, denied: _ } = any::<model::NodeLog>();
    implements!(model::NodeLog: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::Member { name: _, id: _, kind: _, online: _, standby: _, standby_on_fail: _, maintenance: _, pending: _, unclean: _, health: _, shutdown: _, expected_up: _, resources_running: _, feature_set: _ } = any::<model::Member>();
    implements!(model::Member: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use model::NodeKind as T; match any::<model::NodeKind>() { T::Member | T::Remote | T::Guest(_) | T::Other(_) => {} } }
    implements!(model::NodeKind: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use model::Health as T; match any::<model::Health>() { T::Green | T::Yellow | T::Red => {} } }
    implements!(model::Health: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    { use model::NodeState as T; match any::<model::NodeState>() { T::UncleanOnline | T::UncleanPending | T::UncleanOffline | T::Pending | T::StandbyOnFail | T::Standby | T::OfflineStandby | T::Maintenance | T::OfflineMaintenance | T::Online | T::Offline | T::Unknown => {} } }
    implements!(model::NodeState: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    let model::Observation { node: _, at: _, seen: _ } = any::<model::Observation>();
    implements!(model::Observation: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use model::Observed as T; match any::<model::Observed>() { T::Cib(_) | T::Locations(_) | T::Relations(_) | T::Options(_) | T::NodeAttributes(_) | T::Quorum(_) | T::Links(_) | T::Reach(_) | T::Latency(_) | T::Token(_) | T::NodeList(_) | T::DrbdService(_) | T::DrbdPolicies(_) | T::Snapshots(_) | T::KernelMismatch(_) | T::Drbd(_) | T::Contact(_) | T::Hello(_, _) | T::Beat(_) | T::Ended(_, _) | T::Pacemaker(_) | T::NoPacemaker(_) | T::Took(_) | T::DrbdLost | T::DrbdMode(_) | T::Clock(_) | T::Versions(_) | T::ToolFailed(_, _, _, _) | T::ToolWorks(_, _, _) | T::Unreadable(_, _) | T::Copies(_, _) => {} } }
    implements!(model::Observed: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::Latest { cib: _, locations: _, relations: _, options: _, node_attributes: _, quorum: _, links: _, reach: _, latency: _, token: _, node_list: _, drbd_service: _, drbd_policies: _, snapshots: _, kernel_mismatch: _, drbd: _ } = any::<model::Latest>();
    implements!(model::Latest: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::Identity { host: _, name: _, uid: _ } = any::<model::Identity>();
    implements!(model::Identity: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::KernelMismatch { kernel: _, loaded: _, module: _ } = any::<model::KernelMismatch>();
    implements!(model::KernelMismatch: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::CibHeader { version: _, have_quorum: _ } = any::<model::CibHeader>();
    implements!(model::CibHeader: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    { use model::DrbdMode as T; match any::<model::DrbdMode>() { T::Events | T::Polled | T::Absent => {} } }
    implements!(model::DrbdMode: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    let model::PacemakerStatus { dc: _, version: _, mixed_version: _, last_change: _, options: _, members: _, resources: _, failures: _, failed_probes: _, fail_counts: _, fencing: _, bans: _, attributes: _, monitored: _, operations: _ } = any::<model::PacemakerStatus>();
    implements!(model::PacemakerStatus: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    { use model::Dc as T; match any::<model::Dc>() { T::Unknown | T::None | T::Node { name: _, with_quorum: _ } => {} } }
    implements!(model::Dc: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::LastChange { time: _, user: _, client: _, origin: _ } = any::<model::LastChange>();
    implements!(model::LastChange: Clone + Debug + Default + Eq + PartialEq + Send + Serialize + Sync);
    let model::ClusterOptions { fencing_enabled: _, symmetric: _, no_quorum_policy: _, maintenance_mode: _, stop_all_resources: _ } = any::<model::ClusterOptions>();
    implements!(model::ClusterOptions: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::Failure { resource: _, task: _, interval_ms: _, node: _, code: _, code_words: _, status: _, reason: _, last_change: _, exec_ms: _ } = any::<model::Failure>();
    implements!(model::Failure: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::CompletedOperation { resource: _, node: _, task: _, began_epoch: _, took: _ } = any::<model::CompletedOperation>();
    implements!(model::CompletedOperation: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use model::Task as T; match any::<model::Task>() { T::Start | T::Stop | T::Promote | T::Demote | T::MigrateTo | T::MigrateFrom => {} } }
    implements!(model::Task: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    let model::FailCount { resource: _, node: _, count: _, threshold: _, last_failure: _ } = any::<model::FailCount>();
    implements!(model::FailCount: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::FenceEvent { target: _, action: _, status: _, delegate: _, client: _, origin: _, completed: _, completed_epoch: _, reason: _ } = any::<model::FenceEvent>();
    implements!(model::FenceEvent: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use model::FenceStatus as T; match any::<model::FenceStatus>() { T::Pending | T::Success | T::Failed | T::Other(_) => {} } }
    implements!(model::FenceStatus: Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    let model::Ban { id: _, resource: _, node: _, weight: _, promoted_only: _ } = any::<model::Ban>();
    implements!(model::Ban: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::DrbdStatus { resources: _ } = any::<model::DrbdStatus>();
    implements!(model::DrbdStatus: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::DrbdResource { role: _, suspended: _, volumes: _, peers: _ } = any::<model::DrbdResource>();
    implements!(model::DrbdResource: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    { use model::DrbdRole as T; match any::<model::DrbdRole>() { T::Primary | T::Secondary | T::Unknown | T::Other(_) => {} } }
    implements!(model::DrbdRole: Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    let model::DrbdVolume { minor: _, disk: _, client: _, quorum: _, size_kib: _, read_kib: _, written_kib: _ } = any::<model::DrbdVolume>();
    implements!(model::DrbdVolume: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    { use model::DiskState as T; match any::<model::DiskState>() { T::Diskless | T::Attaching | T::Detaching | T::Failed | T::Negotiating | T::Inconsistent | T::Outdated | T::DUnknown | T::Consistent | T::UpToDate | T::Other(_) => {} } }
    implements!(model::DiskState: Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    let model::Peer { name: _, connection: _, role: _, in_flight_kib: _, split: _, volumes: _ } = any::<model::Peer>();
    implements!(model::Peer: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    { use model::ConnectionState as T; match any::<model::ConnectionState>() { T::StandAlone | T::Disconnecting | T::Unconnected | T::Timeout | T::BrokenPipe | T::NetworkFailure | T::ProtocolError | T::TearDown | T::Connecting | T::Connected | T::Other(_) => {} } }
    implements!(model::ConnectionState: Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    let model::PeerVolume { replication: _, disk: _, client: _, resync_suspended: _, done: _, out_of_sync_kib: _, rate_kib_s: _, eta_s: _, sent_kib: _, received_kib: _, pending: _, unacked: _ } = any::<model::PeerVolume>();
    implements!(model::PeerVolume: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    { use model::Replication as T; match any::<model::Replication>() { T::Off | T::Established | T::StartingSyncS | T::StartingSyncT | T::WFBitMapS | T::WFBitMapT | T::WFSyncUUID | T::SyncSource | T::SyncTarget | T::VerifyS | T::VerifyT | T::PausedSyncS | T::PausedSyncT | T::Ahead | T::Behind | T::Other(_) => {} } }
    implements!(model::Replication: Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    let model::DrbdPolicies { fencing: _, fence_peer: _, quorum: _, after_split: _, minimum_redundancy: _ } = any::<model::DrbdPolicies>();
    implements!(model::DrbdPolicies: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    { use model::Role as T; match any::<model::Role>() { T::Unknown | T::Stopped | T::Started | T::Promoted | T::Unpromoted | T::Starting | T::Stopping | T::Migrating | T::Promoting | T::Demoting | T::Other(_) => {} } }
    implements!(model::Role: Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    { use model::Item as T; match any::<model::Item>() { T::Primitive(_) | T::Group(_) | T::Clone(_) | T::Bundle(_) => {} } }
    implements!(model::Item: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::Primitive { id: _, agent: _, role: _, target: _, on: _, pending: _, managed: _, blocked: _, failed: _, failure_ignored: _, orphaned: _, maintenance: _, locked_to: _ } = any::<model::Primitive>();
    implements!(model::Primitive: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::Group { id: _, members: _, managed: _, disabled: _, maintenance: _ } = any::<model::Group>();
    implements!(model::Group: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::CloneSet { id: _, promotable: _, instances: _, managed: _, disabled: _, failed: _, maintenance: _, target: _ } = any::<model::CloneSet>();
    implements!(model::CloneSet: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::Bundle { id: _, kind: _, image: _, replicas: _, managed: _, failed: _, maintenance: _ } = any::<model::Bundle>();
    implements!(model::Bundle: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::BundleReplica { number: _, members: _ } = any::<model::BundleReplica>();
    implements!(model::BundleReplica: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::Simulation { nodes: _, changes: _, steps: _, after: _, status_stays: _, scores: _, troubles: _ } = any::<model::Simulation>();
    implements!(model::Simulation: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::NodeScore { resource: _, node: _, score: _, promotion: _ } = any::<model::NodeScore>();
    implements!(model::NodeScore: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::SimulatedStatus { members: _, resources: _ } = any::<model::SimulatedStatus>();
    implements!(model::SimulatedStatus: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::Change { kind: _, resource: _, from: _, to: _, roles: _, reason: _, blocked: _ } = any::<model::Change>();
    implements!(model::Change: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use model::ChangeKind as T; match any::<model::ChangeKind>() { T::Start | T::Stop | T::Move | T::Migrate | T::Recover | T::Restart | T::Reload | T::Promote | T::Demote | T::RePromote | T::Other(_) => {} } }
    implements!(model::ChangeKind: Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    { use model::SimulatedStep as T; match any::<model::SimulatedStep>() { T::Operation { task: _, resource: _, node: _, interval_ms: _ } | T::Fence(_, _) => {} } }
    implements!(model::SimulatedStep: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::Skeleton { resources: _ } = any::<model::Skeleton>();
    implements!(model::Skeleton: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::ResourceConfig { meta: _, timeouts: _, monitors: _ } = any::<model::ResourceConfig>();
    implements!(model::ResourceConfig: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::PreviewOutput { revision: _, skeleton: _, simulations: _, failed: _ } = any::<model::PreviewOutput>();
    implements!(model::PreviewOutput: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::CopyReport { at: _, status: _, generations: _, uses: _, after_split: _ } = any::<model::CopyReport>();
    implements!(model::CopyReport: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::VolumeUse { mounts: _, holders: _, programs: _, writes_kib_s: _, lvm: _ } = any::<model::VolumeUse>();
    implements!(model::VolumeUse: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let model::NewFile { changed: _, bytes: _, path: _ } = any::<model::NewFile>();
    implements!(model::NewFile: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::LogicalVolume { group: _, name: _, size_kib: _, free_kib: _, thin: _ } = any::<model::LogicalVolume>();
    implements!(model::LogicalVolume: Clone + Debug + Eq + PartialEq + Send + Sync);
    let model::SplitSide { generations: _, changed_kib: _ } = any::<model::SplitSide>();
    implements!(model::SplitSide: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
    { use model::Loss as T; match any::<model::Loss>() { T::Nothing | T::Changes(_) | T::Unknown | T::Unrelated | T::NoCopy(_) => {} } }
    implements!(model::Loss: Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync);
    let model::Choice { keep: _, discard: _, loss: _ } = any::<model::Choice>();
    implements!(model::Choice: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use observe::Decoded as T; match any::<observe::Decoded>() { T::Observed(_) | T::Raw(_) => {} } }
    implements!(observe::Decoded: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(observe::FeedDecoder: Debug + Send + Sync);
    let observe::RawOutput { node: _, tool: _, at: _, bytes: _, printed: _ } = any::<observe::RawOutput>();
    implements!(observe::RawOutput: Clone + Debug + Eq + PartialEq + Send + Sync);
    let observe::FeedOptions { sudo: _, headers_only: _, slow_s: _, limit_s: _ } = any::<observe::FeedOptions>();
    implements!(observe::FeedOptions: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
    implements!(provision::Apply: Send + Sync);
    { use provision::ApplyOrder as T; match any::<provision::ApplyOrder>() { T::Read | T::Run { tag: _, step: _, deadline: _ } => {} } }
    implements!(provision::ApplyOrder: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use provision::ApplyOutcome as T; match any::<provision::ApplyOutcome>() { T::Done | T::Refused(_) | T::Unknown(_) | T::Failed(_) | T::Cancelled => {} } }
    implements!(provision::ApplyOutcome: Clone + Debug + Eq + PartialEq + Send + Sync);
    let provision::RunningStep { step: _, since: _, line: _ } = any::<provision::RunningStep<'_>>();
    implements!(provision::RunningStep<'_>: Clone + Copy + Debug + Send + Sync);
    let provision::CorosyncDraft { transport: _, token: _, qdevice: _ } = any::<provision::CorosyncDraft>();
    implements!(provision::CorosyncDraft: Clone + Debug + Default + Eq + PartialEq + Send + Serialize + Sync);
    let provision::Draft { name: _, adopted: _, machines: _, nodes: _, volumes: _, services: _, failover: _, corosync: _, fencing: _, fences: _, sbd: _, drbd: _, other: _ } = any::<provision::Draft>();
    implements!(provision::Draft: Clone + Debug + Default + Eq + PartialEq + Send + Serialize + Sync);
    let provision::DrbdDraft { version: _, git: _, tag: _, tarball: _, sha256: _, packages: _, patch_server: _ } = any::<provision::DrbdDraft>();
    implements!(provision::DrbdDraft: Clone + Debug + Default + Eq + PartialEq + Send + Serialize + Sync);
    implements!(provision::FailoverDraft: Clone + Debug + Default + Eq + PartialEq + Send + Serialize + Sync);
    let provision::FenceDraft { name: _, level: _, agent: _, parameters: _, nodes: _ } = any::<provision::FenceDraft>();
    implements!(provision::FenceDraft: Clone + Debug + Default + Eq + PartialEq + Send + Serialize + Sync);
    let provision::FencingDraft { agent: _, parameters: _ } = any::<provision::FencingDraft>();
    implements!(provision::FencingDraft: Clone + Debug + Default + Eq + PartialEq + Send + Serialize + Sync);
    let provision::MachinesDraft { libvirt: _, image: _, installer: _, gateway: _, memory: _, cpus: _, disk: _, network: _, pool: _ } = any::<provision::MachinesDraft>();
    implements!(provision::MachinesDraft: Clone + Debug + Default + Eq + PartialEq + Send + Serialize + Sync);
    let provision::NodeDraft { name: _, address: _, user: _, ssh: _, link: _, disk: _, libvirt: _, remove: _, disks: _, fence: _ } = any::<provision::NodeDraft>();
    implements!(provision::NodeDraft: Clone + Debug + Default + Eq + PartialEq + Send + Serialize + Sync);
    let provision::SbdDraft { devices: _, timeout: _, softdog: _ } = any::<provision::SbdDraft>();
    implements!(provision::SbdDraft: Clone + Debug + Default + Eq + PartialEq + Send + Serialize + Sync);
    let provision::ServiceDraft { volume: _, address: _, units: _, packages: _, timeout: _ } = any::<provision::ServiceDraft>();
    implements!(provision::ServiceDraft: Clone + Debug + Default + Eq + PartialEq + Send + Serialize + Sync);
    let provision::VolumeDraft { name: _, size: _, mount: _, filesystem: _, nodes: _, tiebreaker: _, remove: _ } = any::<provision::VolumeDraft>();
    implements!(provision::VolumeDraft: Clone + Debug + Default + Eq + PartialEq + Send + Serialize + Sync);
    let provision::Erasure { node: _, disk: _, signatures: _, keeps: _ } = any::<provision::Erasure>();
    implements!(provision::Erasure: Clone + Debug + Display + Eq + PartialEq + Send + Sync);
    let provision::Address { device: _, mac: _, net: _ } = any::<provision::Address>();
    implements!(provision::Address: Clone + Debug + Eq + PartialEq + Send + Sync);
    let provision::Disk { path: _, link: _, aliases: _, filled: _, is_imported: _, serial: _, size: _, kind: _, signatures: _, uuids: _, used: _ } = any::<provision::Disk>();
    implements!(provision::Disk: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let provision::Domain { running: _, cluster: _, host_key: _, disks: _ } = any::<provision::Domain>();
    implements!(provision::Domain: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let provision::Drbd { module: _, kernels: _, replicas: _ } = any::<provision::Drbd>();
    implements!(provision::Drbd: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let provision::DrbdCopy { format: _, peers: _, is_new: _, role: _, disk: _, connection: _, filesystem: _, size: _ } = any::<provision::DrbdCopy>();
    implements!(provision::DrbdCopy: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let provision::Facts { hosts: _, nodes: _, others: _, fresh: _, secrets: _ } = any::<provision::Facts>();
    implements!(provision::Facts: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let provision::File { sum: _, written: _, text: _ } = any::<provision::File>();
    implements!(provision::File: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let provision::Host { machine: _, kvm: _, domains: _, volumes: _, pool: _, network: _, keys: _, details: _ } = any::<provision::Host>();
    implements!(provision::Host: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    implements!(provision::HostDetails: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let provision::KeyPair { private: _, public: _ } = any::<provision::KeyPair>();
    implements!(provision::KeyPair: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let provision::Machine { system: _, version: _, kernel: _, name: _, id: _, boot: _, is_root: _, clock: _, is_synchronised: _, packages: _, packages_broken: _, addresses: _, names: _, disks: _, units: _, files: _, members: _, quorate: _, has_vote: _, online: _, unclean: _, standby: _, unfenced: _, failed: _, agents: _, watchdog: _, cib: _, drbd: _, taken: _, busy: _, unread: _, details: _ } = any::<provision::Machine>();
    implements!(provision::Machine: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    implements!(provision::MachineDetails: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let provision::NewKeys { logins: _, host_keys: _, fence_key: _, authkey: _ } = any::<provision::NewKeys>();
    implements!(provision::NewKeys: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let provision::Parameter { name: _, old: _, is_required: _ } = any::<provision::Parameter>();
    implements!(provision::Parameter: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use provision::Probe as T; match any::<provision::Probe<u8>>() { T::Absent | T::Unread(_) | T::Read(_) => {} } }
    implements!(provision::Probe<u8>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let provision::Unit { enabled: _, active: _ } = any::<provision::Unit>();
    implements!(provision::Unit: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
    implements!(provision::FailoverTest: Debug + Send + Sync);
    implements!(provision::PassedTest: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use provision::TestEvent as T; match any::<provision::TestEvent>() { T::Ended(_) | T::Checked(_) | T::Found(_) | T::Wrote(_) | T::Silent(_) => {} } }
    implements!(provision::TestEvent: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use provision::TestOrder as T; match any::<provision::TestOrder>() { T::Act(_) | T::Run(_) | T::Check | T::Write(_) => {} } }
    implements!(provision::TestOrder: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use provision::TestOutcome as T; match any::<provision::TestOutcome>() { T::Proved | T::Failed(_) | T::Unknown(_) | T::Cancelled => {} } }
    implements!(provision::TestOutcome: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use provision::TestPart as T; match any::<provision::TestPart>() { T::Move | T::FenceSecondary | T::FencePrimary | T::Power | T::Links => {} } }
    implements!(provision::TestPart: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    let provision::ExpectedDisk { path: _, size: _, serial: _, signatures: _, is_kept: _ } = any::<provision::ExpectedDisk>();
    implements!(provision::ExpectedDisk: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    { use provision::Input as T; match any::<provision::Input>() { T::Empty | T::Text(_) | T::Hidden(_) | T::Secret(_) => {} } }
    implements!(provision::Input: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    { use provision::Job as T; match any::<provision::Job>() { T::Run(_, _) | T::Erase(_, _) | T::Install(_) | T::Write { path: _, mode: _, content: _ } | T::Remove(_) | T::Fetch { from: _, argv: _, path: _, mode: _ } | T::Await(_, _) | T::Connect => {} } }
    implements!(provision::Job: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use provision::MachineId as T; match any::<provision::MachineId>() { T::Host(_) | T::Node(_) | T::Leaving(_) | T::Qnetd => {} } }
    implements!(provision::MachineId: Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    let provision::Check { level: _, section: _, node: _, what: _, fix: _ } = any::<provision::Check>();
    implements!(provision::Check: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use provision::Level as T; match any::<provision::Level>() { T::Unread | T::Refused | T::Downtime | T::Critical | T::Drift | T::Warning | T::Note => {} } }
    implements!(provision::Level: Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync);
    { use provision::Phase as T; match any::<provision::Phase>() { T::Machines | T::System | T::Cluster | T::Storage | T::Service => {} } }
    implements!(provision::Phase: Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    let provision::Plan { checks: _, steps: _, is_new: _ } = any::<provision::Plan>();
    implements!(provision::Plan: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    { use provision::PlanState as T; match any::<provision::PlanState>() { T::Done | T::Due | T::Drifted | T::Refused | T::Unknown => {} } }
    implements!(provision::PlanState: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    { use provision::Section as T; match any::<provision::Section>() { T::Machines | T::Network | T::Storage | T::Service | T::Fencing => {} } }
    implements!(provision::Section: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    let provision::Step { phase: _, place: _, words: _, job: _, after: _, lasts: _ } = any::<provision::Step>();
    implements!(provision::Step: Clone + Debug + Eq + PartialEq + Send + Sync);
    let provision::Agent { name: _, parameters: _, nodes: _ } = any::<provision::Agent>();
    implements!(provision::Agent: Clone + Debug + Eq + PartialEq + Send + Sync);
    let provision::Corosync { udpu: _, token: _, qdevice: _ } = any::<provision::Corosync>();
    implements!(provision::Corosync: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(provision::Failover: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let provision::Fence { name: _, level: _, agent: _ } = any::<provision::Fence>();
    implements!(provision::Fence: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use provision::Filesystem as T; match any::<provision::Filesystem>() { T::Ext4 | T::Xfs => {} } }
    implements!(provision::Filesystem: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    let provision::Machines { hosts: _, installer: _, gateway: _, image: _, memory: _, cpus: _, disk: _, network: _, pool: _ } = any::<provision::Machines>();
    implements!(provision::Machines: Clone + Debug + Eq + PartialEq + Send + Sync);
    let provision::Module { version: _, source: _, patch_server: _ } = any::<provision::Module>();
    implements!(provision::Module: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use provision::ModuleSource as T; match any::<provision::ModuleSource>() { T::Git(_, _) | T::Tarball(_, _) | T::Packages(_) => {} } }
    implements!(provision::ModuleSource: Clone + Debug + Eq + PartialEq + Send + Sync);
    let provision::Net { address: _, prefix: _ } = any::<provision::Net>();
    implements!(provision::Net: Clone + Copy + Debug + Display + Eq + Ord + PartialEq + PartialOrd + Send + Sync);
    let provision::Node { name: _, address: _, user: _, ssh: _, link: _, disks: _, host: _ } = any::<provision::Node>();
    implements!(provision::Node: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(provision::Origin: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let provision::Sbd { devices: _, timeout: _, softdog: _ } = any::<provision::Sbd>();
    implements!(provision::Sbd: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use provision::Secret as T; match any::<provision::Secret>() { T::File(_) | T::Key(_) | T::Env(_) => {} } }
    implements!(provision::Secret: Clone + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync);
    let provision::Service { address: _, units: _, packages: _, timeout: _ } = any::<provision::Service>();
    implements!(provision::Service: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    let provision::Spec { name: _, is_adopted: _, machines: _, nodes: _, volumes: _, leaving: _, removed: _, corosync: _, fencing: _, fences: _, sbd: _, module: _, other: _, failover: _, origin: _ } = any::<provision::Spec>();
    implements!(provision::Spec: Clone + Debug + Eq + PartialEq + Send + Sync);
    let provision::SpecError { key: _, node: _, why: _ } = any::<provision::SpecError>();
    implements!(provision::SpecError: Clone + Debug + Display + Eq + PartialEq + Send + Sync);
    { use provision::Value as T; match any::<provision::Value>() { T::Plain(_) | T::Secret(_) => {} } }
    implements!(provision::Value: Clone + Debug + Eq + PartialEq + Send + Sync);
    let provision::Volume { name: _, size: _, mount: _, filesystem: _, nodes: _, tiebreaker: _, service: _ } = any::<provision::Volume>();
    implements!(provision::Volume: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(report::JsonError<'_>: Clone + Copy + Debug + Send + Serialize + Sync);
    let report::TextOptions { ascii: _, utc_offset_s: _, width: _, simulated: _ } = any::<report::TextOptions>();
    implements!(report::TextOptions: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
    implements!(runtime::clock::Clock: Clone + Copy + Debug + Send + Sync);
    implements!(runtime::interrupts::Interrupts: Debug + Send + Sync);
    { use runtime::interrupts::Interrupt as T; match any::<runtime::interrupts::Interrupt>() { T::Key | T::End | T::Gone => {} } }
    implements!(runtime::interrupts::Interrupt: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    let runtime::node_task::MonitoredNode { key: _, transport: _, options: _ } = any::<runtime::node_task::MonitoredNode>();
    implements!(runtime::node_task::MonitoredNode: Clone + Debug + Send + Sync);
    { use runtime::node_task::NodeOrder as T; match any::<runtime::node_task::NodeOrder>() { T::Run(_) | T::Pace(_) => {} } }
    implements!(runtime::node_task::NodeOrder: Debug + Send + Sync);
    let runtime::runs::RunRequest { argv: _, lane: _, limit: _, asked: _, answer: _ } = any::<runtime::runs::RunRequest>();
    implements!(runtime::runs::RunRequest: Debug + Send + Sync);
    let runtime::select::Selection { title: _, nodes: _, read_only: _, ssh: _, host: _ } = any::<runtime::select::Selection>();
    implements!(runtime::select::Selection: Debug + Send + Sync);
    let runtime::select::HostPaths { home: _, xdg_runtime: _, clusters_file: _, host: _ } = any::<runtime::select::HostPaths>();
    implements!(runtime::select::HostPaths: Clone + Debug + Default + Send + Sync);
    implements!(runtime::state::PendingWrite: Debug + Send + Sync);
    implements!(runtime::state::StateDir: Clone + Debug + Default + Send + Sync);
    implements!(runtime::terminal::TerminalGuard: Debug + Send + Sync);
    let runtime::Environment { no_color: _, term: _, colorterm: _, locale: _, background: _ } = any::<runtime::Environment>();
    implements!(runtime::Environment: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    implements!(runtime::NodePool: Debug + Send + Sync);
    let runtime::Session { app: _, crew: _, seen: _, demo: _, look: _, clock: _, mouse: _, state: _ } = any::<runtime::Session>();
    implements!(runtime::Session: Debug + Send + Sync);
    let sim::machines::InitialMachine { name: _, address: _, bmc: _, disk: _, signatures: _, packages: _, past: _ } = any::<sim::machines::InitialMachine>();
    implements!(sim::machines::InitialMachine: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use sim::machines::PriorCluster as T; match any::<sim::machines::PriorCluster>() { T::None | T::Default | T::Foreign => {} } }
    implements!(sim::machines::PriorCluster: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    { use sim::machines::StepFault as T; match any::<sim::machines::StepFault>() { T::PowerCut(_) | T::ConnectionLost | T::Fails | T::Hangs | T::FullDisk => {} } }
    implements!(sim::machines::StepFault: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    { use sim::machines::StepCompletion as T; match any::<sim::machines::StepCompletion>() { T::No | T::Half | T::Yes => {} } }
    implements!(sim::machines::StepCompletion: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    let sim::machines::Violation { law: _, what: _ } = any::<sim::machines::Violation>();
    implements!(sim::machines::Violation: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(sim::machines::SimulatedMachines: Clone + Debug + Send + Sync);
    let sim::Fault { what: _, repairs: _ } = any::<sim::Fault>();
    implements!(sim::Fault: Clone + Debug + Eq + PartialEq + Send + Sync);
    let sim::FaultMenuEntry { key: _, words: _, fault: _ } = any::<sim::FaultMenuEntry>();
    implements!(sim::FaultMenuEntry: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use sim::FaultTarget as T; match any::<sim::FaultTarget>() { T::Power(_) | T::Hang(_) | T::Stack(_) | T::Link(_, _) | T::Split | T::Resource(_) | T::Fencing(_) | T::Replication(_) | T::Data(_) | T::Resync(_) => {} } }
    implements!(sim::FaultTarget: Clone + Debug + Eq + PartialEq + Send + Sync);
    let sim::SimulateOutput { out: _, code: _, next: _ } = any::<sim::SimulateOutput>();
    implements!(sim::SimulateOutput: Clone + Debug + Send + Sync);
    let sim::Unsupported(_) = any::<sim::Unsupported>();
    implements!(sim::Unsupported: Clone + Debug + Eq + PartialEq + Send + Sync);
    implements!(sim::Scenario: Clone + Debug + Send + Sync);
    implements!(sim::ScenarioError: Clone + Debug + Display + Eq + Error + PartialEq + Send + Sync);
    implements!(sim::Sim: Debug + Send + Sync);
    { use steps::JournalRecord as T; match any::<steps::JournalRecord>() { T::Begins { step: _, at: _, held_before: _ } | T::Done { step: _ } | T::Gone { step: _ } => {} } }
    implements!(steps::JournalRecord: Clone + Debug + Eq + PartialEq + Send + Serialize + Sync);
    implements!(steps::Run<u8>: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use steps::StepStage as T; match any::<steps::StepStage>() { T::Due | T::Asking { tag: _, since: _, until: _ } | T::Running { tag: _, since: _, until: _, output: _ } | T::Unsure { tag: _, since: _, absent: _, why: _, missed: _, settled: _, patience: _ } | T::Reaching { since: _, next: _, why: _ } | T::Waiting { since: _ } | T::Over => {} } }
    implements!(steps::StepStage: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use steps::UnsureCause as T; match any::<steps::UnsureCause>() { T::Failed | T::Lost | T::CutOff => {} } }
    implements!(steps::UnsureCause: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    let steps::RunStep { words: _, job: _, after: _, deadline: _, lingers: _, undoes: _ } = any::<steps::RunStep<u8>>();
    implements!(steps::RunStep<u8>: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use steps::RunOrder as T; match any::<steps::RunOrder<u8>>() { T::Write(_) | T::Run { tag: _, node: _, job: _, deadline: _, changes: _ } => {} } }
    implements!(steps::RunOrder<u8>: Clone + Debug + Eq + PartialEq + Send + Sync);
    let steps::JobResult { exit: _, stdout: _, message: _ } = any::<steps::JobResult<'_>>();
    implements!(steps::JobResult<'_>: Clone + Copy + Debug + Send + Sync);
    { use steps::Gate as T; match any::<steps::Gate<u8>>() { T::Open | T::Skip(_) | T::Ask { node: _, job: _, deadline: _ } | T::Unknown(_) | T::Shut(_) => {} } }
    implements!(steps::Gate<u8>: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use steps::WaitState as T; match any::<steps::WaitState>() { T::Not | T::Over(_) | T::Failed(_) => {} } }
    implements!(steps::WaitState: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use transport::Lane as T; match any::<transport::Lane>() { T::Stream | T::Command | T::Check | T::Action => {} } }
    implements!(transport::Lane: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    implements!(transport::SharedMachines: Clone + Debug + Send + Sync);
    let transport::NoSuchFault = any::<transport::NoSuchFault>();
    implements!(transport::NoSuchFault: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    implements!(transport::SimulatedCluster: Clone + Debug + Send + Sync);
    implements!(transport::SshOptions: Debug + Send + Sync);
    let transport::SshTarget { host: _, user: _, port: _, options: _ } = any::<transport::SshTarget>();
    implements!(transport::SshTarget: Clone + Debug + Send + Sync);
    { use transport::Transport as T; match any::<transport::Transport>() { T::Ssh(_) | T::Local | T::Simulated(_, _) | T::Machine(_, _) | T::Recorded(_) => {} } }
    implements!(transport::Transport: Clone + Debug + Send + Sync);
    implements!(transport::Connection: Debug + Send + Sync);
    implements!(transport::Process: Debug + Send + Sync);
    let transport::ConnectError(_) = any::<transport::ConnectError>();
    implements!(transport::ConnectError: Clone + Debug + Display + Eq + Error + PartialEq + Send + Sync);
    let transport::Finished { exit: _, stdout: _, stderr: _ } = any::<transport::Finished>();
    implements!(transport::Finished: Clone + Debug + Eq + PartialEq + Send + Sync);
    let ui::DetailsArea { area: _, boxed: _ } = any::<ui::DetailsArea>();
    implements!(ui::DetailsArea: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    let ui::PaneArea { pane: _, area: _, inner: _, boxed: _, rows: _, shown: _ } = any::<ui::PaneArea>();
    implements!(ui::PaneArea: Clone + Debug + Eq + PartialEq + Send + Sync);
    let ui::Regions { too_small: _, header: _, body: _, panes: _, aside: _, strip: _, hidden: _, status: _, footer: _ } = any::<ui::Regions>();
    implements!(ui::Regions: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use ui::Symbols as T; match any::<ui::Symbols>() { T::Unicode | T::Ascii => {} } }
    implements!(ui::Symbols: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
    { use ui::Theme as T; match any::<ui::Theme>() { T::Dark | T::Light | T::NoColor | T::Sixteen => {} } }
    implements!(ui::Theme: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
    let ui::Appearance { theme: _, symbols: _, clock: _ } = any::<ui::Appearance>();
    implements!(ui::Appearance: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
    implements!(wire::Argv: Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    implements!(wire::Stamp: Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    implements!(wire::NodeKey: Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    let wire::RunId(_) = any::<wire::RunId>();
    implements!(wire::RunId: Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    { use wire::Output as T; match any::<wire::Output>() { T::Stdout(_) | T::Stderr(_) | T::Exit(_) => {} } }
    implements!(wire::Output: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use wire::Exit as T; match any::<wire::Exit>() { T::Code(_) | T::Lost | T::NotStarted(_) | T::TimedOut | T::Cancelled => {} } }
    implements!(wire::Exit: Clone + Debug + Display + Eq + PartialEq + Send + Sync);
    let wizard::Discovery { spec: _, facts: _, images: _ } = any::<wizard::Discovery>();
    implements!(wizard::Discovery: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use wizard::WizardEffect as T; match any::<wizard::WizardEffect>() { T::Read { spec: _, is_final: _ } | T::Run(_) | T::Save { text: _, overwrite: _ } | T::Prove | T::Inject(_) | T::Monitor | T::Quit => {} } }
    implements!(wizard::WizardEffect: Clone + Debug + Eq + PartialEq + Send + Sync);
    { use wizard::WizardEvent as T; match any::<wizard::WizardEvent>() { T::Key(_) | T::Resize { columns: _, rows: _ } | T::Tick | T::Found(_) | T::Read(_) | T::Said(_, _) | T::Ended { tag: _, exit: _, result: _, last: _ } | T::Proof { lines: _, is_over: _ } | T::Differs | T::Faults(_) | T::Failed(_) => {} } }
    implements!(wizard::WizardEvent: Debug + Send + Sync);
    let wizard::WizardView { title: _, place: _, lines: _, input: _, keys: _ } = any::<wizard::WizardView>();
    implements!(wizard::WizardView: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
    { use wizard::WizardPage as T; match any::<wizard::WizardPage>() { T::Machines | T::Network | T::Storage | T::Service | T::Fencing | T::Review | T::Run | T::Proof => {} } }
    implements!(wizard::WizardPage: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    implements!(wizard::Wizard: Send + Sync);
}
