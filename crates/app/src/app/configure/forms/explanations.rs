//! The settings of Pacemaker that the forms offer. Pacemaker 2.1 has no command that describes them.

use super::sheet::FormQuestion;
use crate::edit::apply::known::{FENCING, KnownNames, META, OPERATION};

pub(super) struct OfferedSettings {
    known: KnownNames,
    /// The name, the default and the explanation of each.
    rows: &'static [[&'static str; 3]],
}

pub(super) const OF_RESOURCES: OfferedSettings = OfferedSettings {
    known: META,
    rows: &[
        [
            "resource-stickiness",
            "",
            "The score for staying on its node. With 0, a resource moves back when a node returns.",
        ],
        ["migration-threshold", "INFINITY", "The fail count at which the resource leaves a node."],
        ["failure-timeout", "never", "The time without a new failure after which the fail count is cleared: 10min."],
        ["priority", "0", "If not all resources can run, those with a lower priority are stopped."],
        ["target-role", "Started", "The role in which the cluster keeps the resource."],
        ["is-managed", "true", "With false, the cluster monitors the resource, but does not start or stop it."],
        ["multiple-active", "stop_start", "What the cluster does if it finds the resource running on several nodes."],
        ["allow-migrate", "false", "Whether the resource moves by live migration. Its agent must support that."],
    ],
};

pub(super) const OF_CLONES: OfferedSettings = OfferedSettings {
    known: META,
    rows: &[
        ["promotable", "false", "Whether instances can be promoted. The agent must support that."],
        ["clone-max", "number of nodes", "The number of instances."],
        ["clone-node-max", "1", "The most instances on one node."],
        ["promoted-max", "1", "The most instances that are promoted at a time."],
        ["notify", "false", "Whether the agent is called before and after each change of an instance. DRBD needs it."],
        ["interleave", "false", "With true, an instance waits only for the instances of other clones on its own node."],
        ["ordered", "false", "Whether the instances start one after the other."],
    ],
};

pub(super) const OF_OPERATIONS: OfferedSettings = OfferedSettings {
    known: OPERATION,
    rows: &[
        ["interval", "", "The time between two runs of a monitor: 10s. All other operations have 0s."],
        ["timeout", "20s", "The time after which the operation has failed. A failed stop gets the node fenced."],
        ["role", "", "The role in which a monitor runs. Each role needs an interval of its own."],
        ["on-fail", "", "What follows a failure. The default is restart, and for a stop fence."],
        ["enabled", "true", "With false, a monitor stays configured, but does not run."],
    ],
};

pub(super) const OF_FENCE_DEVICES: OfferedSettings = OfferedSettings {
    known: FENCING,
    rows: &[
        ["pcmk_host_list", "", "The nodes that the device can fence, separated by spaces."],
        ["pcmk_host_map", "", "The plug or machine of each node, if it has another name: node-1:3;node-2:4."],
        ["pcmk_delay_base", "0s", "A wait before fencing. With two nodes, it decides which one survives a split."],
        ["pcmk_delay_max", "0s", "The limit of a random wait before fencing."],
    ],
};

impl OfferedSettings {
    pub(super) fn questions(&self) -> Vec<FormQuestion> {
        let questions = self
            .rows
            .iter()
            .map(|[name, default, explanation]| with_default(known_question(self.known, name, explanation), default));
        questions.collect()
    }
}

/// A question with the values that the name can have.
pub(super) fn known_question(known: KnownNames, name: &str, explanation: &str) -> FormQuestion {
    let choices = known.kind(name).into_iter().flat_map(|kind| kind.choices().to_vec());
    FormQuestion::new(name, explanation).suggest(choices)
}

pub(super) fn with_default(question: FormQuestion, default: &str) -> FormQuestion {
    if default.is_empty() { question } else { question.placeholder(&format!("{default} (default)")) }
}
