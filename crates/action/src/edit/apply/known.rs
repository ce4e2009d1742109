//! The names that Pacemaker knows in each place, with the types of their values.

use super::values::Schema;
pub(crate) use super::values::ValueType;
use ValueType::{
    Boolean, Choice, Count, Date, Duration, Integer, Percentage, Range, Role, Score, SignedDuration, Text,
};

#[derive(Clone, Copy)]
pub struct KnownNames {
    /// What one of them is called in a message.
    pub(super) subject: &'static str,
    rows: &'static [NamesOfType],
}

struct NamesOfType {
    kind: ValueType,
    /// Separated by spaces.
    names: &'static str,
}

const fn row(kind: ValueType, names: &'static str) -> NamesOfType {
    NamesOfType { kind, names }
}

impl KnownNames {
    pub fn names<'a>(self) -> impl Iterator<Item = &'a str> {
        self.rows.iter().flat_map(|row| -> core::str::Split<'a, char> { row.names.split(' ') })
    }

    pub fn kind(self, name: &str) -> Option<ValueType> {
        self.rows.iter().find(|row| row.names.split(' ').any(|own| own == name)).map(|row| row.kind)
    }
}

pub(crate) const ROLES: &[&str] = &["Started", "Stopped", "Promoted", "Unpromoted", "Master", "Slave"];
pub(crate) const ACTIONS: &[&str] = &["start", "stop", "promote", "demote"];
pub(crate) const COMPARISONS: &[&str] = &["eq", "ne", "lt", "gt", "lte", "gte"];
pub(crate) const COMPARED_TYPES: &[&str] = &["string", "integer", "number", "version"];
const ORDER_KINDS: &[&str] = &["Mandatory", "Optional", "Serialize"];

/// Those that Pacemaker 2.1 and 3.0 share. The cluster is asked about any other.
pub const PROPERTIES: KnownNames = KnownNames {
    subject: "property",
    rows: &[
        row(
            Boolean,
            "stonith-enabled maintenance-mode symmetric-cluster start-failure-is-fatal concurrent-fencing \
             startup-fencing shutdown-lock enable-acl enable-startup-probes stop-all-resources \
             stop-orphan-resources stop-orphan-actions",
        ),
        row(
            Duration,
            "stonith-timeout priority-fencing-delay cluster-recheck-interval \
             cluster-delay dc-deadtime election-timeout shutdown-escalation shutdown-lock-limit \
             join-integration-timeout join-finalization-timeout transition-delay",
        ),
        row(
            Integer,
            "batch-limit migration-limit node-action-limit cluster-ipc-limit pe-error-series-max \
             pe-warn-series-max pe-input-series-max",
        ),
        row(Score, "stonith-max-attempts node-health-base node-health-green node-health-yellow node-health-red"),
        row(SignedDuration, "stonith-watchdog-timeout"),
        row(Percentage, "load-threshold"),
        row(Text, "cluster-name"),
        row(Choice(&["stop", "freeze", "ignore", "demote", "suicide"]), "no-quorum-policy"),
        row(Choice(&["reboot", "off", "poweroff"]), "stonith-action"),
        row(Choice(&["stop", "panic"]), "fence-reaction"),
        row(Choice(&["none", "migrate-on-red", "only-green", "progressive", "custom"]), "node-health-strategy"),
        row(Choice(&["default", "utilization", "minimal", "balanced"]), "placement-strategy"),
    ],
};

pub const META: KnownNames = KnownNames {
    subject: "meta attribute",
    rows: &[
        row(Role, "target-role"),
        row(Score, "resource-stickiness migration-threshold priority"),
        row(Duration, "failure-timeout remote-connect-timeout"),
        row(
            Boolean,
            "is-managed maintenance critical allow-migrate allow-unhealthy-nodes remote-allow-migrate promotable \
             notify interleave ordered collocated globally-unique",
        ),
        row(
            Count,
            "clone-max clone-node-max clone-min promoted-max promoted-node-max master-max master-node-max \
             remote-port",
        ),
        row(Text, "remote-node remote-addr container-attribute-target description"),
        row(Choice(&["nothing", "quorum", "fencing", "unfencing"]), "requires"),
        row(Choice(&["unfencing"]), "provides"),
        row(Choice(&["stop_start", "stop_only", "stop_unexpected", "block"]), "multiple-active"),
    ],
};

/// The parameters of a fence device that Pacemaker reads itself.
pub const FENCING: KnownNames = KnownNames {
    subject: "parameter",
    rows: &[
        row(
            Text,
            "pcmk_host_list pcmk_host_map pcmk_host_argument pcmk_delay_base pcmk_reboot_action pcmk_off_action \
             pcmk_on_action pcmk_list_action pcmk_monitor_action pcmk_status_action",
        ),
        row(
            Duration,
            "pcmk_delay_max pcmk_reboot_timeout pcmk_off_timeout pcmk_on_timeout pcmk_list_timeout \
             pcmk_monitor_timeout pcmk_status_timeout",
        ),
        row(
            Integer,
            "pcmk_action_limit pcmk_reboot_retries pcmk_off_retries pcmk_on_retries pcmk_list_retries \
             pcmk_monitor_retries pcmk_status_retries",
        ),
        row(Choice(&["static-list", "dynamic-list", "status", "none"]), "pcmk_host_check"),
    ],
};

pub const OPERATION: KnownNames = KnownNames {
    subject: "option of an operation",
    rows: &[
        row(Duration, "interval timeout start-delay"),
        row(Role, "role"),
        row(
            Choice(&["restart", "stop", "block", "ignore", "demote", "standby", "fence", "restart-container"]),
            "on-fail",
        ),
        row(Boolean, "enabled record-pending"),
        row(Count, "OCF_CHECK_LEVEL"),
        row(Text, "id description interval-origin"),
    ],
};

pub(super) const LOCATION: KnownNames = KnownNames {
    subject: "option of a location",
    rows: &[
        row(Text, "id rsc rsc-pattern node"),
        row(Score, "score"),
        row(Role, "role"),
        row(Choice(&["always", "never", "exclusive"]), "resource-discovery"),
    ],
};

pub(super) const COLOCATION: KnownNames = KnownNames {
    subject: "option of a colocation",
    rows: &[
        row(Text, "id rsc with-rsc node-attribute"),
        row(Score, "score"),
        row(Role, "rsc-role with-rsc-role"),
        row(Boolean, "influence"),
    ],
};

pub(super) const COLOCATION_OF_SETS: KnownNames = KnownNames {
    subject: "option of a colocation of sets",
    rows: &[row(Text, "id"), row(Score, "score"), row(Boolean, "influence")],
};

pub(super) const ORDER: KnownNames = KnownNames {
    subject: "option of an order",
    rows: &[
        row(Text, "id first then"),
        row(Choice(ACTIONS), "first-action then-action"),
        row(Choice(ORDER_KINDS), "kind"),
        row(Score, "score"),
        row(Boolean, "symmetrical require-all"),
    ],
};

pub(super) const ORDER_OF_SETS: KnownNames = KnownNames {
    subject: "option of an order of sets",
    rows: &[
        row(Text, "id"),
        row(Choice(ORDER_KINDS), "kind"),
        row(Score, "score"),
        row(Boolean, "symmetrical require-all"),
    ],
};

pub(super) const RESOURCE_SET: KnownNames = KnownNames {
    subject: "option of a set",
    rows: &[row(Boolean, "sequential require-all"), row(Choice(ACTIONS), "action"), row(Role, "role")],
};

pub(super) const RULE: KnownNames = KnownNames {
    subject: "option of a rule",
    rows: &[row(Text, "id score-attribute"), row(Score, "score"), row(Role, "role")],
};

pub(super) const EXPRESSION: KnownNames = KnownNames {
    subject: "part of an expression",
    rows: &[row(Text, "attribute operation value"), row(Choice(COMPARED_TYPES), "type"), row(Date, "start end")],
};

pub(super) const DATE_SPEC: KnownNames = KnownNames {
    subject: "part of a date",
    rows: &[row(Range, "years months monthdays weekyears weeks weekdays yeardays hours minutes seconds")],
};

pub(super) const DURATION: KnownNames =
    KnownNames { subject: "part of a duration", rows: &[row(Count, "years months weeks days hours minutes seconds")] };

pub(super) const LEVEL_TARGET: KnownNames =
    KnownNames { subject: "target", rows: &[row(Text, "target target-pattern target-attribute target-value")] };

/// Attributes, or values of them, that older schemas lack.
pub(super) struct SchemaAddition {
    pub(super) since: Schema,
    pub(super) features: &'static [&'static str],
}

pub(super) const LATER_ADDITIONS: &[SchemaAddition] = &[
    SchemaAddition { since: Schema::new(2, 2), features: &["resource-discovery"] },
    SchemaAddition { since: Schema::new(2, 4), features: &["target-pattern", "target-attribute"] },
    SchemaAddition { since: Schema::new(2, 6), features: &["rsc-pattern"] },
    SchemaAddition { since: Schema::new(3, 4), features: &["on-fail=demote"] },
    SchemaAddition { since: Schema::new(3, 5), features: &["type=integer"] },
    SchemaAddition { since: Schema::new(3, 6), features: &["influence"] },
    SchemaAddition { since: Schema::new(3, 9), features: &["days", "minutes", "seconds", "yeardays"] },
];
