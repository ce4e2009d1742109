//! `hatui_parsers` of release 0.1.0.

use super::*;

#[rustfmt::skip]
async fn release_0_1() {
    { use parsers::cfgtool as _; }
    { use parsers::cfgtool::Status as _; }
    let _: u32 = any::<parsers::cfgtool::Status>().local_node;
    let _: Vec<parsers::cfgtool::Link> = any::<parsers::cfgtool::Status>().links;
    { use parsers::cfgtool::Link as _; }
    let _: u32 = any::<parsers::cfgtool::Link>().id;
    let _: Option<String> = any::<parsers::cfgtool::Link>().addr;
    let _: Option<String> = any::<parsers::cfgtool::Link>().whole;
    let _: Vec<(parsers::cfgtool::NodeRef, String)> = any::<parsers::cfgtool::Link>().nodes;
    { use parsers::cfgtool::NodeRef as _; }
    let _ = parsers::cfgtool::NodeRef::Id(any::<u32>());
    let _ = parsers::cfgtool::NodeRef::Place(any::<u32>());
    { use parsers::cfgtool::Neighbour as _; }
    let _: u32 = any::<parsers::cfgtool::Neighbour>().node;
    let _: bool = any::<parsers::cfgtool::Neighbour>().reachable;
    let _: Vec<parsers::cfgtool::NeighbourLink> = any::<parsers::cfgtool::Neighbour>().links;
    { use parsers::cfgtool::NeighbourLink as _; }
    let _: u32 = any::<parsers::cfgtool::NeighbourLink>().id;
    let _: String = any::<parsers::cfgtool::NeighbourLink>().from;
    let _: Option<String> = any::<parsers::cfgtool::NeighbourLink>().to;
    let _: Option<u32> = any::<parsers::cfgtool::NeighbourLink>().mtu;
    let _: Result<parsers::cfgtool::Status, parsers::ParseError> = parsers::cfgtool::status(any::<&[u8]>());
    let _: Result<Vec<parsers::cfgtool::Neighbour>, parsers::ParseError> = parsers::cfgtool::neighbours(any::<&[u8]>());
    { use parsers::cib as _; }
    { use parsers::cib::Colocation as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Colocation<'_>>().id;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Colocation<'_>>().rsc;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Colocation<'_>>().rsc_role;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Colocation<'_>>().with_rsc;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Colocation<'_>>().with_rsc_role;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Colocation<'_>>().score;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Colocation<'_>>().node_attribute;
    let _: Vec<parsers::xml::Text<'_>> = any::<parsers::cib::Colocation<'_>>().sets;
    { use parsers::cib::Constraints as _; }
    let _: Vec<parsers::cib::Location<'_>> = any::<parsers::cib::Constraints<'_>>().locations;
    let _: Vec<parsers::cib::Colocation<'_>> = any::<parsers::cib::Constraints<'_>>().colocations;
    let _: Vec<parsers::cib::Order<'_>> = any::<parsers::cib::Constraints<'_>>().orders;
    let _: Vec<parsers::cib::TicketConstraint<'_>> = any::<parsers::cib::Constraints<'_>>().tickets;
    { use parsers::cib::Location as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Location<'_>>().id;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Location<'_>>().rsc;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Location<'_>>().node;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Location<'_>>().score;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Location<'_>>().role;
    let _: Option<parsers::crm_mon::Time<'_>> = any::<parsers::cib::Location<'_>>().ends;
    { use parsers::cib::Order as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Order<'_>>().id;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Order<'_>>().first;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Order<'_>>().first_action;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Order<'_>>().then;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Order<'_>>().then_action;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Order<'_>>().kind;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Order<'_>>().score;
    let _: Vec<parsers::xml::Text<'_>> = any::<parsers::cib::Order<'_>>().sets;
    { use parsers::cib::TicketConstraint as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::TicketConstraint<'_>>().id;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::TicketConstraint<'_>>().rsc;
    let _: Vec<parsers::xml::Text<'_>> = any::<parsers::cib::TicketConstraint<'_>>().sets;
    { use parsers::cib::Entry as _; }
    let _: &str = any::<parsers::cib::Entry<'_>>().name;
    let _: BTreeMap<&str, parsers::xml::Text<'_>> = any::<parsers::cib::Entry<'_>>().attributes;
    let _: Vec<parsers::cib::Entry<'_>> = any::<parsers::cib::Entry<'_>>().children;
    let _: &str = <parsers::cib::Entry<'_>>::get(any::<&parsers::cib::Entry<'_>>(), any::<&str>());
    let _: Vec<&parsers::cib::Entry<'_>> = <parsers::cib::Entry<'_>>::tree(any::<&parsers::cib::Entry<'_>>());
    let _: Vec<&parsers::cib::Entry<'_>> = <parsers::cib::Entry<'_>>::all(any::<&parsers::cib::Entry<'_>>(), any::<&str>());
    let _: Option<&parsers::cib::Entry<'_>> = <parsers::cib::Entry<'_>>::find(any::<&parsers::cib::Entry<'_>>(), any::<&str>());
    let _: _ = <parsers::cib::Entry<'_>>::pairs(any::<&parsers::cib::Entry<'_>>());
    let _: Option<&str> = <parsers::cib::Entry<'_>>::value(any::<&parsers::cib::Entry<'_>>(), any::<&str>());
    let _: Option<&str> = <parsers::cib::Entry<'_>>::option(any::<&parsers::cib::Entry<'_>>(), any::<&str>());
    let _: Vec<&parsers::cib::Entry<'_>> = <parsers::cib::Entry<'_>>::around(any::<&parsers::cib::Entry<'_>>(), any::<&str>());
    let _: Result<parsers::cib::Entry<'_>, parsers::ParseError> = parsers::cib::configuration(any::<&[u8]>());
    { use parsers::cib::Parameters as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Parameters<'_>>().id;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Parameters<'_>>().class;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Parameters<'_>>().agent;
    let _: Vec<parsers::cib::Property<'_>> = any::<parsers::cib::Parameters<'_>>().properties;
    let _: Result<Vec<parsers::cib::Parameters<'_>>, parsers::ParseError> = parsers::cib::parameters(any::<&[u8]>());
    { use parsers::cib::NodeEntry as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::NodeEntry<'_>>().name;
    let _: Vec<parsers::cib::Property<'_>> = any::<parsers::cib::NodeEntry<'_>>().attributes;
    { use parsers::cib::Property as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::cib::Property<'_>>().name;
    let _: Option<parsers::cib::Value<'_>> = any::<parsers::cib::Property<'_>>().value;
    { use parsers::cib::Value as _; }
    let _ = parsers::cib::Value::Plain(any::<parsers::xml::Text<'_>>());
    let _ = parsers::cib::Value::Redacted;
    let _: Option<&str> = <parsers::cib::Value<'_>>::plain(any::<&parsers::cib::Value<'_>>());
    let _: bool = parsers::cib::is_secret(any::<&str>());
    { use parsers::cib::Cib as _; }
    let _: Option<parsers::cib::Header> = any::<parsers::cib::Cib<'_>>().header;
    let _: Option<Vec<parsers::cib::Property<'_>>> = any::<parsers::cib::Cib<'_>>().crm_config;
    let _: Option<Vec<parsers::cib::NodeEntry<'_>>> = any::<parsers::cib::Cib<'_>>().nodes;
    let _: Option<parsers::cib::Constraints<'_>> = any::<parsers::cib::Cib<'_>>().constraints;
    { use parsers::cib::Header as _; }
    let _: Option<[u64; 3]> = any::<parsers::cib::Header>().version;
    let _: Option<bool> = any::<parsers::cib::Header>().have_quorum;
    let _: Result<parsers::cib::Cib<'_>, parsers::ParseError> = parsers::cib::parse(any::<&[u8]>());
    { use parsers::cmap as _; }
    { use parsers::cmap::LinkStats as _; }
    let _: u32 = any::<parsers::cmap::LinkStats>().node;
    let _: u32 = any::<parsers::cmap::LinkStats>().link;
    let _: Option<u32> = any::<parsers::cmap::LinkStats>().latency_ave;
    let _: Option<u32> = any::<parsers::cmap::LinkStats>().latency_max;
    let _: Option<u32> = any::<parsers::cmap::LinkStats>().latency_samples;
    let _: Option<u32> = any::<parsers::cmap::LinkStats>().down_count;
    let _: Result<Vec<parsers::cmap::LinkStats>, parsers::ParseError> = parsers::cmap::parse(any::<&[u8]>());
    { use parsers::crm_mon as _; }
    { use parsers::crm_mon::Failure as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Failure<'_>>().op_key;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Failure<'_>>().id;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Failure<'_>>().node;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Failure<'_>>().exit_status;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Failure<'_>>().exit_reason;
    let _: Option<i32> = any::<parsers::crm_mon::Failure<'_>>().exit_code;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Failure<'_>>().status;
    let _: Option<parsers::crm_mon::Time<'_>> = any::<parsers::crm_mon::Failure<'_>>().last_rc_change;
    let _: Option<u64> = any::<parsers::crm_mon::Failure<'_>>().exec_ms;
    let _: Option<u64> = any::<parsers::crm_mon::Failure<'_>>().interval_ms;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Failure<'_>>().task;
    { use parsers::crm_mon::FenceEvent as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::FenceEvent<'_>>().status;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::FenceEvent<'_>>().exit_reason;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::FenceEvent<'_>>().delegate;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::FenceEvent<'_>>().action;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::FenceEvent<'_>>().target;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::FenceEvent<'_>>().client;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::FenceEvent<'_>>().origin;
    let _: Option<parsers::crm_mon::Time<'_>> = any::<parsers::crm_mon::FenceEvent<'_>>().completed;
    { use parsers::crm_mon::Operation as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Operation<'_>>().task;
    let _: Option<i32> = any::<parsers::crm_mon::Operation<'_>>().rc;
    let _: Option<u64> = any::<parsers::crm_mon::Operation<'_>>().interval_ms;
    let _: Option<parsers::crm_mon::Time<'_>> = any::<parsers::crm_mon::Operation<'_>>().last_rc_change;
    let _: Option<u64> = any::<parsers::crm_mon::Operation<'_>>().exec_ms;
    { use parsers::crm_mon::ResourceHistory as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::ResourceHistory<'_>>().node;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::ResourceHistory<'_>>().id;
    let _: Option<i64> = any::<parsers::crm_mon::ResourceHistory<'_>>().migration_threshold;
    let _: Option<i64> = any::<parsers::crm_mon::ResourceHistory<'_>>().fail_count;
    let _: Option<parsers::crm_mon::Time<'_>> = any::<parsers::crm_mon::ResourceHistory<'_>>().last_failure;
    let _: Vec<parsers::crm_mon::Operation<'_>> = any::<parsers::crm_mon::ResourceHistory<'_>>().operations;
    { use parsers::crm_mon::Ban as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Ban<'_>>().id;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Ban<'_>>().resource;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Ban<'_>>().node;
    let _: Option<i64> = any::<parsers::crm_mon::Ban<'_>>().weight;
    let _: Option<bool> = any::<parsers::crm_mon::Ban<'_>>().promoted_only;
    { use parsers::crm_mon::Node as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Node<'_>>().name;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Node<'_>>().id;
    let _: Option<bool> = any::<parsers::crm_mon::Node<'_>>().online;
    let _: Option<bool> = any::<parsers::crm_mon::Node<'_>>().standby;
    let _: Option<bool> = any::<parsers::crm_mon::Node<'_>>().standby_onfail;
    let _: Option<bool> = any::<parsers::crm_mon::Node<'_>>().maintenance;
    let _: Option<bool> = any::<parsers::crm_mon::Node<'_>>().pending;
    let _: Option<bool> = any::<parsers::crm_mon::Node<'_>>().unclean;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Node<'_>>().health;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Node<'_>>().feature_set;
    let _: Option<bool> = any::<parsers::crm_mon::Node<'_>>().shutdown;
    let _: Option<bool> = any::<parsers::crm_mon::Node<'_>>().expected_up;
    let _: Option<u32> = any::<parsers::crm_mon::Node<'_>>().resources_running;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Node<'_>>().kind;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Node<'_>>().id_as_resource;
    { use parsers::crm_mon::NodeAttribute as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::NodeAttribute<'_>>().node;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::NodeAttribute<'_>>().name;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::NodeAttribute<'_>>().value;
    { use parsers::crm_mon::Resource as _; }
    let _: &str = any::<parsers::crm_mon::Resource<'_>>().element;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Resource<'_>>().id;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Resource<'_>>().agent;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Resource<'_>>().role;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Resource<'_>>().target_role;
    let _: Option<bool> = any::<parsers::crm_mon::Resource<'_>>().orphaned;
    let _: Option<bool> = any::<parsers::crm_mon::Resource<'_>>().blocked;
    let _: Option<bool> = any::<parsers::crm_mon::Resource<'_>>().maintenance;
    let _: Option<bool> = any::<parsers::crm_mon::Resource<'_>>().managed;
    let _: Option<bool> = any::<parsers::crm_mon::Resource<'_>>().disabled;
    let _: Option<bool> = any::<parsers::crm_mon::Resource<'_>>().failed;
    let _: Option<bool> = any::<parsers::crm_mon::Resource<'_>>().failure_ignored;
    let _: Option<bool> = any::<parsers::crm_mon::Resource<'_>>().multi_state;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Resource<'_>>().pending;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Resource<'_>>().locked_to;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Resource<'_>>().technology;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Resource<'_>>().image;
    let _: Vec<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Resource<'_>>().nodes;
    let _: Vec<parsers::crm_mon::Resource<'_>> = any::<parsers::crm_mon::Resource<'_>>().members;
    { use parsers::crm_mon::Time as _; }
    let _: parsers::xml::Text<'_> = any::<parsers::crm_mon::Time<'_>>().text;
    let _: Option<i64> = any::<parsers::crm_mon::Time<'_>>().at;
    { use parsers::crm_mon::Document as _; }
    let _: Option<parsers::crm_mon::ToolStatus<'_>> = any::<parsers::crm_mon::Document<'_>>().status;
    let _: Option<&parsers::crm_mon::Status<'_>> = <parsers::crm_mon::Document<'_>>::cluster(any::<&parsers::crm_mon::Document<'_>>());
    { use parsers::crm_mon::ToolStatus as _; }
    let _: Option<i32> = any::<parsers::crm_mon::ToolStatus<'_>>().code;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::ToolStatus<'_>>().message;
    let _: Vec<parsers::xml::Text<'_>> = any::<parsers::crm_mon::ToolStatus<'_>>().errors;
    { use parsers::crm_mon::Status as _; }
    let _: Option<parsers::crm_mon::Dc<'_>> = any::<parsers::crm_mon::Status<'_>>().current_dc;
    let _: Option<parsers::crm_mon::LastChange<'_>> = any::<parsers::crm_mon::Status<'_>>().last_change;
    let _: Option<parsers::crm_mon::ClusterOptions<'_>> = any::<parsers::crm_mon::Status<'_>>().cluster_options;
    let _: Option<Vec<parsers::crm_mon::Node<'_>>> = any::<parsers::crm_mon::Status<'_>>().nodes;
    let _: Option<Vec<parsers::crm_mon::Resource<'_>>> = any::<parsers::crm_mon::Status<'_>>().resources;
    let _: Option<Vec<parsers::crm_mon::NodeAttribute<'_>>> = any::<parsers::crm_mon::Status<'_>>().node_attributes;
    let _: Option<Vec<parsers::crm_mon::ResourceHistory<'_>>> = any::<parsers::crm_mon::Status<'_>>().node_history;
    let _: Option<Vec<parsers::crm_mon::Failure<'_>>> = any::<parsers::crm_mon::Status<'_>>().failures;
    let _: Option<Vec<parsers::crm_mon::FenceEvent<'_>>> = any::<parsers::crm_mon::Status<'_>>().fence_history;
    let _: Option<Vec<parsers::crm_mon::Ban<'_>>> = any::<parsers::crm_mon::Status<'_>>().bans;
    { use parsers::crm_mon::Dc as _; }
    let _: Option<bool> = any::<parsers::crm_mon::Dc<'_>>().present;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Dc<'_>>().version;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::Dc<'_>>().name;
    let _: Option<bool> = any::<parsers::crm_mon::Dc<'_>>().with_quorum;
    let _: Option<bool> = any::<parsers::crm_mon::Dc<'_>>().mixed_version;
    { use parsers::crm_mon::LastChange as _; }
    let _: Option<parsers::crm_mon::Time<'_>> = any::<parsers::crm_mon::LastChange<'_>>().time;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::LastChange<'_>>().user;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::LastChange<'_>>().client;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::LastChange<'_>>().origin;
    { use parsers::crm_mon::ClusterOptions as _; }
    let _: Option<bool> = any::<parsers::crm_mon::ClusterOptions<'_>>().fencing_enabled;
    let _: Option<bool> = any::<parsers::crm_mon::ClusterOptions<'_>>().symmetric_cluster;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::crm_mon::ClusterOptions<'_>>().no_quorum_policy;
    let _: Option<bool> = any::<parsers::crm_mon::ClusterOptions<'_>>().maintenance_mode;
    let _: Option<bool> = any::<parsers::crm_mon::ClusterOptions<'_>>().stop_all_resources;
    let _: Result<parsers::crm_mon::Document<'_>, parsers::ParseError> = parsers::crm_mon::parse(any::<&[u8]>());
    { use parsers::drbd_config as _; }
    { use parsers::drbd_config::Block as _; }
    let _: Vec<String> = any::<parsers::drbd_config::Block>().head;
    let _: Vec<Vec<String>> = any::<parsers::drbd_config::Block>().options;
    let _: Vec<parsers::drbd_config::Block> = any::<parsers::drbd_config::Block>().blocks;
    let _: Result<parsers::drbd_config::Block, parsers::ParseError> = parsers::drbd_config::parse(any::<&[u8]>());
    { use parsers::events2 as _; }
    { use parsers::events2::Line as _; }
    let _ = parsers::events2::Line::DumpEnd;
    let _ = parsers::events2::Line::Skipped;
    let _ = parsers::events2::Line::Event(any::<parsers::events2::Event<'_>>());
    { use parsers::events2::Event as _; }
    let _: &str = any::<parsers::events2::Event<'_>>().kind;
    let _: parsers::events2::Object<'_> = any::<parsers::events2::Event<'_>>().object;
    { use parsers::events2::Object as _; }
    let _ = parsers::events2::Object::Resource(any::<parsers::events2::Resource<'_>>());
    let _ = parsers::events2::Object::Device(any::<parsers::events2::Device<'_>>());
    let _ = parsers::events2::Object::Connection(any::<parsers::events2::Connection<'_>>());
    let _ = parsers::events2::Object::PeerDevice(any::<parsers::events2::PeerDevice<'_>>());
    let _ = parsers::events2::Object::Helper(any::<parsers::events2::Helper<'_>>());
    let _ = parsers::events2::Object::Other(any::<&str>());
    { use parsers::events2::Resource as _; }
    let _: &str = any::<parsers::events2::Resource<'_>>().name;
    let _: Option<&str> = any::<parsers::events2::Resource<'_>>().new_name;
    let _: Option<&str> = any::<parsers::events2::Resource<'_>>().role;
    let _: Option<&str> = any::<parsers::events2::Resource<'_>>().suspended;
    { use parsers::events2::Device as _; }
    let _: &str = any::<parsers::events2::Device<'_>>().name;
    let _: u32 = any::<parsers::events2::Device<'_>>().volume;
    let _: Option<u32> = any::<parsers::events2::Device<'_>>().minor;
    let _: Option<&str> = any::<parsers::events2::Device<'_>>().disk;
    let _: Option<bool> = any::<parsers::events2::Device<'_>>().client;
    let _: Option<bool> = any::<parsers::events2::Device<'_>>().quorum;
    let _: Option<u64> = any::<parsers::events2::Device<'_>>().size;
    let _: Option<u64> = any::<parsers::events2::Device<'_>>().read;
    let _: Option<u64> = any::<parsers::events2::Device<'_>>().written;
    { use parsers::events2::Connection as _; }
    let _: &str = any::<parsers::events2::Connection<'_>>().name;
    let _: Option<u32> = any::<parsers::events2::Connection<'_>>().peer_node_id;
    let _: Option<&str> = any::<parsers::events2::Connection<'_>>().conn_name;
    let _: Option<&str> = any::<parsers::events2::Connection<'_>>().connection;
    let _: Option<&str> = any::<parsers::events2::Connection<'_>>().role;
    let _: Option<u64> = any::<parsers::events2::Connection<'_>>().in_flight;
    { use parsers::events2::PeerDevice as _; }
    let _: &str = any::<parsers::events2::PeerDevice<'_>>().name;
    let _: Option<u32> = any::<parsers::events2::PeerDevice<'_>>().peer_node_id;
    let _: Option<&str> = any::<parsers::events2::PeerDevice<'_>>().conn_name;
    let _: u32 = any::<parsers::events2::PeerDevice<'_>>().volume;
    let _: Option<&str> = any::<parsers::events2::PeerDevice<'_>>().replication;
    let _: Option<&str> = any::<parsers::events2::PeerDevice<'_>>().peer_disk;
    let _: Option<bool> = any::<parsers::events2::PeerDevice<'_>>().peer_client;
    let _: Option<&str> = any::<parsers::events2::PeerDevice<'_>>().resync_suspended;
    let _: Option<u16> = any::<parsers::events2::PeerDevice<'_>>().done;
    let _: Option<u64> = any::<parsers::events2::PeerDevice<'_>>().out_of_sync;
    let _: Option<u64> = any::<parsers::events2::PeerDevice<'_>>().dbdt1;
    let _: Option<u64> = any::<parsers::events2::PeerDevice<'_>>().eta;
    let _: Option<u64> = any::<parsers::events2::PeerDevice<'_>>().received;
    let _: Option<u64> = any::<parsers::events2::PeerDevice<'_>>().sent;
    let _: Option<u64> = any::<parsers::events2::PeerDevice<'_>>().pending;
    let _: Option<u64> = any::<parsers::events2::PeerDevice<'_>>().unacked;
    { use parsers::events2::Helper as _; }
    let _: &str = any::<parsers::events2::Helper<'_>>().name;
    let _: Option<u32> = any::<parsers::events2::Helper<'_>>().peer_node_id;
    let _: Option<&str> = any::<parsers::events2::Helper<'_>>().helper;
    let _: Result<parsers::events2::Line<'_>, parsers::ParseError> = parsers::events2::parse_line(any::<&[u8]>());
    { use parsers::frame as _; }
    { use parsers::frame::Nonce as _; }
    let _: Result<parsers::frame::Nonce, parsers::ParseError> = parsers::frame::Nonce::new(any::<&str>());
    let _: &str = parsers::frame::Nonce::as_str(any::<&parsers::frame::Nonce>());
    { use parsers::frame::Bounds as _; }
    let _: usize = any::<parsers::frame::Bounds>().line;
    let _: usize = any::<parsers::frame::Bounds>().payload;
    { use parsers::frame::Frame as _; }
    let _: String = any::<parsers::frame::Frame>().kind;
    let _: Option<Vec<u8>> = any::<parsers::frame::Frame>().payload;
    let _: Option<&str> = parsers::frame::Frame::text(any::<&parsers::frame::Frame>(), any::<&str>());
    let _: Option<i64> = parsers::frame::Frame::number(any::<&parsers::frame::Frame>(), any::<&str>());
    { use parsers::frame::Item as _; }
    let _ = parsers::frame::Item::Frame(any::<parsers::frame::Frame>());
    let _ = parsers::frame::Item::Raw(any::<Vec<u8>>());
    let _ = parsers::frame::Item::Error(any::<String>());
    { use parsers::frame::WatchFrames as _; }
    let _: parsers::frame::WatchFrames = parsers::frame::WatchFrames::new(any::<&parsers::frame::Nonce>(), any::<parsers::frame::Bounds>());
    let _: () = parsers::frame::WatchFrames::push(any::<&mut parsers::frame::WatchFrames>(), any::<&[u8]>());
    let _: Option<parsers::frame::Item> = parsers::frame::WatchFrames::next(any::<&mut parsers::frame::WatchFrames>());
    let _: Option<String> = parsers::frame::WatchFrames::finish(any::<&parsers::frame::WatchFrames>());
    { use parsers::log as _; }
    { use parsers::log::Entry as _; }
    let _: parsers::log::When = any::<parsers::log::Entry<'_>>().when;
    let _: &str = any::<parsers::log::Entry<'_>>().program;
    let _: Option<u8> = any::<parsers::log::Entry<'_>>().level;
    let _: &str = any::<parsers::log::Entry<'_>>().text;
    { use parsers::log::When as _; }
    let _ = parsers::log::When::Epoch(any::<u64>());
    let _ = parsers::log::When::Boot(any::<u64>());
    let _ = parsers::log::When::Wall { month: any::<u8>(), day: any::<u8>(), micros: any::<u64>() };
    let _: Vec<parsers::log::Entry<'_>> = parsers::log::journal(any::<&str>());
    let _: Vec<parsers::log::Entry<'_>> = parsers::log::file(any::<&str>());
    let _: Vec<parsers::log::Entry<'_>> = parsers::log::dmesg(any::<&str>());
    { use parsers::proc_drbd as _; }
    { use parsers::proc_drbd::Device as _; }
    let _: u32 = any::<parsers::proc_drbd::Device>().minor;
    let _: Option<u64> = any::<parsers::proc_drbd::Device>().out_of_sync;
    let _: Option<u64> = any::<parsers::proc_drbd::Device>().sent;
    let _: Option<u64> = any::<parsers::proc_drbd::Device>().received;
    let _: Option<u64> = any::<parsers::proc_drbd::Device>().written;
    let _: Option<u64> = any::<parsers::proc_drbd::Device>().read;
    let _: Option<u64> = any::<parsers::proc_drbd::Device>().pending;
    let _: Option<u64> = any::<parsers::proc_drbd::Device>().unacked;
    let _: Option<parsers::proc_drbd::Progress> = any::<parsers::proc_drbd::Device>().progress;
    { use parsers::proc_drbd::Progress as _; }
    let _: u16 = any::<parsers::proc_drbd::Progress>().done;
    let _: Option<u64> = any::<parsers::proc_drbd::Progress>().finish_seconds;
    let _: Option<u64> = any::<parsers::proc_drbd::Progress>().speed;
    let _: Result<Vec<parsers::proc_drbd::Device>, parsers::ParseError> = parsers::proc_drbd::parse(any::<&[u8]>());
    { use parsers::quorumtool as _; }
    { use parsers::quorumtool::Status as _; }
    let _: u32 = any::<parsers::quorumtool::Status>().node;
    let _: String = any::<parsers::quorumtool::Status>().ring;
    let _: bool = any::<parsers::quorumtool::Status>().quorate;
    let _: Option<parsers::quorumtool::Votes> = any::<parsers::quorumtool::Status>().votes;
    let _: Vec<parsers::quorumtool::Member> = any::<parsers::quorumtool::Status>().members;
    let _: Option<u32> = any::<parsers::quorumtool::Status>().qdevice;
    { use parsers::quorumtool::Votes as _; }
    let _: u32 = any::<parsers::quorumtool::Votes>().expected;
    let _: Option<u32> = any::<parsers::quorumtool::Votes>().highest_expected;
    let _: u32 = any::<parsers::quorumtool::Votes>().total;
    let _: u32 = any::<parsers::quorumtool::Votes>().quorum;
    let _: bool = any::<parsers::quorumtool::Votes>().blocked;
    let _: Vec<String> = any::<parsers::quorumtool::Votes>().flags;
    { use parsers::quorumtool::Member as _; }
    let _: u32 = any::<parsers::quorumtool::Member>().node;
    let _: Option<u32> = any::<parsers::quorumtool::Member>().votes;
    let _: String = any::<parsers::quorumtool::Member>().name;
    let _: Result<parsers::quorumtool::Status, parsers::ParseError> = parsers::quorumtool::status(any::<&[u8]>());
    { use parsers::simulate as _; }
    { use parsers::simulate::Action as _; }
    let _ = parsers::simulate::Action::Node(any::<parsers::simulate::NodeAction<'_>>());
    let _ = parsers::simulate::Action::Resource(any::<parsers::simulate::ResourceAction<'_>>());
    { use parsers::simulate::NodeAction as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::simulate::NodeAction<'_>>().node;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::simulate::NodeAction<'_>>().task;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::simulate::NodeAction<'_>>().reason;
    { use parsers::simulate::ResourceAction as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::simulate::ResourceAction<'_>>().action;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::simulate::ResourceAction<'_>>().resource;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::simulate::ResourceAction<'_>>().node;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::simulate::ResourceAction<'_>>().source;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::simulate::ResourceAction<'_>>().dest;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::simulate::ResourceAction<'_>>().role;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::simulate::ResourceAction<'_>>().next_role;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::simulate::ResourceAction<'_>>().reason;
    let _: Option<bool> = any::<parsers::simulate::ResourceAction<'_>>().blocked;
    let _: Option<&str> = <parsers::simulate::ResourceAction<'_>>::from(any::<&parsers::simulate::ResourceAction<'_>>());
    let _: Option<&str> = <parsers::simulate::ResourceAction<'_>>::to(any::<&parsers::simulate::ResourceAction<'_>>());
    let _: bool = <parsers::simulate::ResourceAction<'_>>::is_blocked(any::<&parsers::simulate::ResourceAction<'_>>());
    { use parsers::simulate::NodeScore as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::simulate::NodeScore<'_>>().resource;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::simulate::NodeScore<'_>>().node;
    let _: Option<i64> = any::<parsers::simulate::NodeScore<'_>>().score;
    let _: bool = any::<parsers::simulate::NodeScore<'_>>().promotion;
    { use parsers::simulate::Step as _; }
    let _ = parsers::simulate::Step::Resource { resource: any::<Option<parsers::xml::Text<'_>>>(), operation: any::<Option<parsers::xml::Text<'_>>>(), node: any::<Option<parsers::xml::Text<'_>>>(), interval_ms: any::<Option<u64>>() };
    let _ = parsers::simulate::Step::Fencing { operation: any::<Option<parsers::xml::Text<'_>>>(), target: any::<Option<parsers::xml::Text<'_>>>() };
    { use parsers::simulate::Simulation as _; }
    let _: Option<parsers::crm_mon::ToolStatus<'_>> = any::<parsers::simulate::Simulation<'_>>().status;
    let _: Option<Vec<parsers::simulate::NodeScore<'_>>> = any::<parsers::simulate::Simulation<'_>>().scores;
    let _: Option<Vec<parsers::simulate::Action<'_>>> = any::<parsers::simulate::Simulation<'_>>().actions;
    let _: Option<Vec<parsers::simulate::Step<'_>>> = any::<parsers::simulate::Simulation<'_>>().transition;
    let _: Option<parsers::simulate::ClusterStatus<'_>> = any::<parsers::simulate::Simulation<'_>>().revised;
    let _: Vec<String> = any::<parsers::simulate::Simulation<'_>>().unread;
    let _: Option<&[parsers::simulate::Action<'_>]> = <parsers::simulate::Simulation<'_>>::plan(any::<&parsers::simulate::Simulation<'_>>());
    { use parsers::simulate::ClusterStatus as _; }
    let _: Option<Vec<parsers::crm_mon::Node<'_>>> = any::<parsers::simulate::ClusterStatus<'_>>().nodes;
    let _: Option<Vec<parsers::crm_mon::Resource<'_>>> = any::<parsers::simulate::ClusterStatus<'_>>().resources;
    let _: Result<parsers::simulate::Simulation<'_>, parsers::ParseError> = parsers::simulate::parse(any::<&[u8]>());
    { use parsers::skeleton as _; }
    { use parsers::skeleton::Skeleton as _; }
    let _: Vec<parsers::skeleton::Resource> = any::<parsers::skeleton::Skeleton>().resources;
    let _: Vec<parsers::skeleton::Resource> = any::<parsers::skeleton::Skeleton>().templates;
    let _: Vec<parsers::skeleton::Set> = any::<parsers::skeleton::Skeleton>().op_defaults;
    let _: parsers::skeleton::Timeouts<'_> = parsers::skeleton::Skeleton::timeouts(any::<&parsers::skeleton::Skeleton>());
    { use parsers::skeleton::Resource as _; }
    let _: Option<String> = any::<parsers::skeleton::Resource>().id;
    let _: &str = any::<parsers::skeleton::Resource>().kind;
    let _: Option<String> = any::<parsers::skeleton::Resource>().template;
    let _: Vec<parsers::skeleton::Operation> = any::<parsers::skeleton::Resource>().operations;
    let _: Vec<parsers::skeleton::Set> = any::<parsers::skeleton::Resource>().meta;
    let _: Vec<parsers::skeleton::Resource> = any::<parsers::skeleton::Resource>().children;
    { use parsers::skeleton::Operation as _; }
    let _: Option<String> = any::<parsers::skeleton::Operation>().name;
    let _: Option<u64> = any::<parsers::skeleton::Operation>().interval;
    let _: Option<u64> = any::<parsers::skeleton::Operation>().timeout;
    let _: Option<String> = any::<parsers::skeleton::Operation>().role;
    let _: Option<bool> = any::<parsers::skeleton::Operation>().enabled;
    let _: Vec<parsers::skeleton::Set> = any::<parsers::skeleton::Operation>().meta;
    { use parsers::skeleton::Set as _; }
    let _: Option<i64> = any::<parsers::skeleton::Set>().score;
    let _: bool = any::<parsers::skeleton::Set>().conditional;
    let _: Vec<parsers::skeleton::Pair> = any::<parsers::skeleton::Set>().pairs;
    { use parsers::skeleton::Pair as _; }
    let _: Option<String> = any::<parsers::skeleton::Pair>().name;
    let _: Option<String> = any::<parsers::skeleton::Pair>().value;
    let _: Result<parsers::skeleton::Skeleton, parsers::ParseError> = parsers::skeleton::parse(any::<&[u8]>());
    let _: Option<bool> = parsers::skeleton::truth(any::<&str>());
    { use parsers::skeleton::Timeouts as _; }
    let _: _ = <parsers::skeleton::Timeouts<'_>>::of(any::<&parsers::skeleton::Timeouts<'_>>(), any::<&parsers::skeleton::Resource>());
    { use parsers::why as _; }
    { use parsers::why::Reason as _; }
    let _: Option<parsers::why::Check<'_>> = any::<parsers::why::Reason<'_>>().check;
    let _: Option<Vec<parsers::why::ResourceReason<'_>>> = any::<parsers::why::Reason<'_>>().resources;
    { use parsers::why::ResourceReason as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::why::ResourceReason<'_>>().id;
    let _: Option<parsers::why::Check<'_>> = any::<parsers::why::ResourceReason<'_>>().check;
    { use parsers::why::Check as _; }
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::why::Check<'_>>().id;
    let _: Option<bool> = any::<parsers::why::Check<'_>>().remain_stopped;
    let _: Option<bool> = any::<parsers::why::Check<'_>>().promotable;
    let _: Option<bool> = any::<parsers::why::Check<'_>>().unmanaged;
    let _: Option<bool> = any::<parsers::why::Check<'_>>().unhealthy;
    let _: Option<parsers::xml::Text<'_>> = any::<parsers::why::Check<'_>>().locked_to;
    let _: Result<Option<parsers::why::Reason<'_>>, parsers::ParseError> = parsers::why::parse(any::<&[u8]>());
    { use parsers::xml as _; }
    { use parsers::xml::Text as _; }
    let _: usize = parsers::xml::MAX_DOCUMENT_BYTES;
    { use parsers::Expected as _; }
    { use parsers::ParseError as _; }
    let _: &str = any::<parsers::ParseError>().format;
    let _: parsers::Expected = any::<parsers::ParseError>().expected;
    let _: usize = any::<parsers::ParseError>().offset;
    let _: usize = any::<parsers::ParseError>().line;
    let _: usize = any::<parsers::ParseError>().column;
    let _: String = any::<parsers::ParseError>().excerpt;
    let _: parsers::ParseError = parsers::ParseError::at(any::<&str>(), any::<&[u8]>(), any::<usize>(), any::<parsers::Expected>());
}
