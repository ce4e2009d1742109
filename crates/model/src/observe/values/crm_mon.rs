//! The states in the XML of `crm_mon`, from Pacemaker 2.0 to 3.0.
//!
//! A field is `ELEMENT ATTRIBUTE`. A flag that is neither true nor false makes the whole document unreadable.

use hatui_parsers::crm_mon::{PoorConnectivity, Status};

use super::{StateField, ToolTable};
use crate::model::tools::tool_value::Soundness;
use crate::model::tools::tool_value::Soundness::{Passing, Ruled, Sound, Trouble};
use crate::model::tools::tool_value::{CONNECTIVITY, ToolValue, ValueSubject};
use crate::model::{NodeName, ResourceId, Text};

const SOUND_IF_TRUE: &[(Soundness, &str)] = &[(Sound, "true"), (Ruled, "false")];
const SOUND_IF_FALSE: &[(Soundness, &str)] = &[(Sound, "false"), (Ruled, "true")];
const ROLES: &str = "Started Promoted Unpromoted Master Slave";
const CHANGING_ROLES: &str = "Stopping Migrating Promoting Demoting";

pub const TABLE: ToolTable = ToolTable {
    states: &[
        StateField::new("node online", SOUND_IF_TRUE),
        StateField::new("node standby", SOUND_IF_FALSE),
        StateField::new("node standby_onfail", SOUND_IF_FALSE),
        StateField::new("node maintenance", SOUND_IF_FALSE),
        StateField::new("node pending", SOUND_IF_FALSE),
        StateField::new("node unclean", SOUND_IF_FALSE),
        StateField::new("node shutdown", SOUND_IF_FALSE),
        StateField::new("node health", &[(Sound, "green"), (Ruled, "yellow red")]),
        // Old versions take a node without a type for a `ping` node.
        StateField::new("node type", &[(Sound, "member remote"), (Passing, "ping unknown")]),
        StateField::new("resource role", &[(Sound, ROLES), (Passing, CHANGING_ROLES), (Ruled, "Stopped Starting")]),
        StateField::new("resource failed", SOUND_IF_FALSE),
        StateField::new("resource blocked", SOUND_IF_FALSE),
        StateField::new("resource managed", SOUND_IF_TRUE),
        StateField::new("resource orphaned", SOUND_IF_FALSE),
        StateField::new("resource removed", SOUND_IF_FALSE),
        StateField::new("current_dc present", SOUND_IF_TRUE),
        StateField::new("cluster_options stonith-enabled", SOUND_IF_TRUE),
        StateField::new("cluster_options fencing-enabled", SOUND_IF_TRUE),
        StateField::new("cluster_options maintenance-mode", SOUND_IF_FALSE),
        StateField::new("cluster_options stop-all-resources", SOUND_IF_FALSE),
        StateField::new("fence_event status", &[(Sound, "success"), (Ruled, "pending failed")]),
    ],
    // These are attributes of any element. The flags of a group, clone or bundle follow from those of its resources. Failures,
    // bans, tickets, quorum and `expected` count by their own rules, whatever their words are.
    other_fields: "api-version request version code message sys_from state last_updated pacemakerd-state type id name time user \
                   client origin number disabled blocked with_quorum mixed_version symmetric-cluster no-quorum-policy \
                   stonith-timeout-ms fencing-timeout-ms priority-fencing-delay-ms feature_set expected_up is_dc \
                   resources_running container_id id_as_resource cached resource_agent target_role active maintenance \
                   description failure_ignored nodes_running_on pending locked_to number_resources managed failed multi_state \
                   unique image value expected orphan removed migration-threshold fail-count last-failure call task interval \
                   last-rc-change last-run exec-time queue-time rc rc_text op_key node exitstatus exitreason exitcode status \
                   queued exec extended-status exit-reason delegate action target completed standby last-granted resource \
                   weight promoted-only master_only",
};

/// The values of the fields that are words. The model has all flags.
pub(in crate::observe) fn values(status: &Status<'_>, connectivity: &[PoorConnectivity<'_>]) -> Vec<ToolValue> {
    let mut values = Vec::new();
    let mut add_of_node = |node: Option<&str>, field: &str, word: Option<&str>| {
        if let (Some(node), Some(word)) = (node, word.filter(|word| !word.is_empty())) {
            values.extend(TABLE.judge(field, word, || ValueSubject::Node(NodeName::new(node))));
        }
    };
    for node in status.nodes.iter().flatten() {
        add_of_node(node.name.as_deref(), "node health", node.health.as_deref());
        add_of_node(node.name.as_deref(), "node type", node.kind.as_deref());
    }
    for event in status.fence_history.iter().flatten() {
        add_of_node(event.target.as_deref(), "fence_event status", event.status.as_deref());
    }
    // The words are those of the text output.
    values.extend(connectivity.iter().map(|poor| ToolValue {
        subject: ValueSubject::Node(NodeName::new(&poor.node)),
        field: CONNECTIVITY,
        word: Text::new(if poor.is_lost { "lost" } else { "degraded" }),
        soundness: Trouble,
        meaning: Some("The node does not reach all hosts of its ping resource"),
    }));

    let mut open: Vec<_> = status.resources.iter().flatten().collect();
    while let Some(resource) = open.pop() {
        open.extend(&resource.members);
        if let (Some(id), Some(role)) = (&resource.id, &resource.role) {
            values.extend(TABLE.judge("resource role", role, || ValueSubject::Resource(ResourceId::new(id))));
        }
    }
    values
}
