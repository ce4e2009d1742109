//! The first words of the commands that change the configuration.

use super::{Operands, ParsedEdits, constraints, crmsh, levels, resources, settings};
use crate::action::syntax::SyntaxError;

/// The grammar of a command.
pub(in crate::action) struct EditGrammar {
    /// Its spellings. The help shows the first one.
    names: &'static [&'static str],
    /// For the help. The completion reads it too.
    pub(super) arguments: &'static str,
    pub(in crate::action) description: &'static str,
    pub(super) parse: fn(&mut Operands<'_>) -> ParsedEdits,
}

/// One spelling of a command.
#[derive(Clone, Copy)]
pub(in crate::action) struct EditVerb {
    pub(in crate::action) name: &'static str,
    pub(in crate::action) grammar: &'static EditGrammar,
}

/// Those of pcs first.
const GRAMMARS: &[EditGrammar] = &[
    EditGrammar {
        names: &["resource create"],
        arguments: "ID AGENT [PARAMETER=VALUE...] [op ...] [meta ...]",
        description: "create a resource",
        parse: resources::create,
    },
    EditGrammar {
        names: &["resource update"],
        arguments: "RESOURCE [PARAMETER=VALUE...] [op ...] [meta ...]",
        description: "change a resource",
        parse: resources::update,
    },
    EditGrammar {
        names: &["resource meta"],
        arguments: "RESOURCE META=VALUE...",
        description: "set meta attributes",
        parse: settings::meta,
    },
    EditGrammar {
        names: &["resource utilization"],
        arguments: "RESOURCE NAME=VALUE...",
        description: "set the capacity that a resource needs",
        parse: settings::utilization,
    },
    EditGrammar {
        names: &["resource delete", "resource remove"],
        arguments: "RESOURCE...",
        description: "stop and delete resources",
        parse: resources::delete,
    },
    EditGrammar {
        names: &["resource op add", "stonith op add"],
        arguments: "RESOURCE OPERATION [OPTION=VALUE...]",
        description: "add an operation",
        parse: resources::add_operation,
    },
    EditGrammar {
        names: &["resource op delete", "resource op remove", "stonith op delete", "stonith op remove"],
        arguments: "RESOURCE OPERATION [OPTION=VALUE...]",
        description: "delete an operation",
        parse: resources::delete_operation,
    },
    EditGrammar {
        names: &["resource defaults update", "resource defaults", "configure rsc_defaults"],
        arguments: "META=VALUE...",
        description: "set defaults of resources",
        parse: settings::resource_defaults,
    },
    EditGrammar {
        names: &["resource op defaults update", "resource op defaults", "configure op_defaults"],
        arguments: "OPTION=VALUE...",
        description: "set defaults of operations",
        parse: settings::operation_defaults,
    },
    EditGrammar {
        names: &["resource group add"],
        arguments: "GROUP RESOURCE... [--before|--after RESOURCE]",
        description: "put resources into a group",
        parse: resources::group,
    },
    EditGrammar {
        names: &["resource ungroup", "resource group remove", "resource group delete"],
        arguments: "GROUP [RESOURCE...]",
        description: "take resources out of a group",
        parse: resources::ungroup,
    },
    EditGrammar {
        names: &["resource clone"],
        arguments: "RESOURCE [ID] [META=VALUE...]",
        description: "clone a resource",
        parse: resources::clone,
    },
    EditGrammar {
        names: &["resource promotable"],
        arguments: "RESOURCE [ID] [META=VALUE...]",
        description: "make a promotable clone of a resource",
        parse: resources::promotable,
    },
    EditGrammar {
        names: &["resource unclone"],
        arguments: "RESOURCE",
        description: "remove a clone and keep its resource",
        parse: resources::unclone,
    },
    EditGrammar {
        names: &["stonith create"],
        arguments: "ID FENCE-AGENT [PARAMETER=VALUE...] [op ...] [meta ...]",
        description: "create a fence device",
        parse: resources::create_device,
    },
    EditGrammar {
        names: &["stonith update"],
        arguments: "DEVICE [PARAMETER=VALUE...] [op ...] [meta ...]",
        description: "change a fence device",
        parse: resources::update,
    },
    EditGrammar {
        names: &["stonith meta"],
        arguments: "DEVICE META=VALUE...",
        description: "set meta attributes",
        parse: settings::meta,
    },
    EditGrammar {
        names: &["stonith delete", "stonith remove"],
        arguments: "DEVICE...",
        description: "delete fence devices",
        parse: resources::delete_device,
    },
    EditGrammar {
        names: &["stonith level add"],
        arguments: "LEVEL NODE DEVICE...",
        description: "add a fencing level",
        parse: levels::add,
    },
    EditGrammar {
        names: &["stonith level delete", "stonith level remove"],
        arguments: "LEVEL [target NODE] [stonith DEVICE...]",
        description: "delete fencing levels",
        parse: levels::delete,
    },
    EditGrammar {
        names: &["stonith level clear"],
        arguments: "[target NODE] [stonith DEVICE...]",
        description: "delete fencing levels",
        parse: levels::clear,
    },
    EditGrammar {
        names: &["property set", "configure property"],
        arguments: "PROPERTY=VALUE...",
        description: "set cluster properties",
        parse: settings::properties,
    },
    EditGrammar {
        names: &["property unset"],
        arguments: "PROPERTY...",
        description: "reset cluster properties",
        parse: settings::unset_properties,
    },
    EditGrammar {
        names: &["node attribute"],
        arguments: "NODE NAME=VALUE...",
        description: "set permanent attributes of a node",
        parse: settings::node_attributes,
    },
    EditGrammar {
        names: &["node utilization"],
        arguments: "NODE NAME=VALUE...",
        description: "set the capacity of a node",
        parse: settings::node_utilization,
    },
    EditGrammar {
        names: &["constraint location"],
        arguments: "RESOURCE prefers|avoids NODE[=SCORE]... | rule ...",
        description: "add a location constraint",
        parse: constraints::location,
    },
    EditGrammar {
        names: &["constraint location add"],
        arguments: "ID RESOURCE NODE SCORE",
        description: "add a location constraint",
        parse: constraints::add_location,
    },
    EditGrammar {
        names: &["constraint colocation add"],
        arguments: "[ROLE] RESOURCE with [ROLE] RESOURCE [SCORE]",
        description: "add a colocation constraint",
        parse: constraints::colocation,
    },
    EditGrammar {
        names: &["constraint colocation set"],
        arguments: "RESOURCE... [set ...] [setoptions ...]",
        description: "add a colocation constraint",
        parse: constraints::colocation_sets,
    },
    EditGrammar {
        names: &["constraint colocation delete", "constraint colocation remove"],
        arguments: "RESOURCE RESOURCE",
        description: "delete the colocation of two resources",
        parse: constraints::delete_colocation,
    },
    EditGrammar {
        names: &["constraint order"],
        arguments: "[ACTION] RESOURCE then [ACTION] RESOURCE [kind=KIND]",
        description: "add an order constraint",
        parse: constraints::order,
    },
    EditGrammar {
        names: &["constraint order set"],
        arguments: "RESOURCE... [set ...] [setoptions ...]",
        description: "add an order constraint",
        parse: constraints::order_sets,
    },
    EditGrammar {
        names: &["constraint order delete", "constraint order remove"],
        arguments: "RESOURCE...",
        description: "take resources out of all order constraints",
        parse: constraints::delete_orders,
    },
    EditGrammar {
        names: &[
            "constraint delete",
            "constraint remove",
            "constraint location delete",
            "constraint location remove",
            "constraint rule delete",
            "constraint rule remove",
        ],
        arguments: "CONSTRAINT...",
        description: "remove constraints by id",
        parse: constraints::delete,
    },
    EditGrammar {
        names: &["resource param"],
        arguments: "RESOURCE set|delete PARAMETER [VALUE]",
        description: "change a resource",
        parse: settings::parameters,
    },
    EditGrammar {
        names: &["configure primitive"],
        arguments: "ID AGENT [PARAMETER=VALUE...] [op ...] [meta ...]",
        description: "create a resource",
        parse: crmsh::primitive,
    },
    EditGrammar {
        names: &["configure monitor"],
        arguments: "RESOURCE[:ROLE] INTERVAL[:TIMEOUT]",
        description: "add an operation",
        parse: crmsh::monitor,
    },
    EditGrammar {
        names: &["configure group"],
        arguments: "ID RESOURCE... [meta ...]",
        description: "put resources into a group",
        parse: crmsh::group,
    },
    EditGrammar {
        names: &["configure modgroup"],
        arguments: "GROUP add|remove RESOURCE [before|after RESOURCE]",
        description: "put resources into a group",
        parse: crmsh::modgroup,
    },
    EditGrammar {
        names: &["configure clone"],
        arguments: "ID RESOURCE [meta ...]",
        description: "clone a resource",
        parse: crmsh::clone,
    },
    EditGrammar {
        names: &["configure ms", "configure master"],
        arguments: "ID RESOURCE [meta ...]",
        description: "make a promotable clone of a resource",
        parse: crmsh::promotable,
    },
    EditGrammar {
        names: &["configure location"],
        arguments: "ID RESOURCE SCORE: NODE",
        description: "add a location constraint",
        parse: crmsh::location,
    },
    EditGrammar {
        names: &["configure colocation", "configure collocation"],
        arguments: "ID SCORE: RESOURCE[:ROLE]...",
        description: "add a colocation constraint",
        parse: crmsh::colocation,
    },
    EditGrammar {
        names: &["configure order"],
        arguments: "ID KIND: RESOURCE[:ACTION]...",
        description: "add an order constraint",
        parse: crmsh::order,
    },
    EditGrammar {
        names: &["configure fencing_topology"],
        arguments: "[NODE:] DEVICE...",
        description: "add a fencing level",
        parse: levels::topology,
    },
    EditGrammar {
        names: &["configure delete"],
        arguments: "OBJECT...",
        description: "stop and delete resources",
        parse: crmsh::delete,
    },
];

/// Alone, each of these is an action. In a file it sets a meta attribute, together with the other changes.
const IN_FILES: &[EditGrammar] = &[
    EditGrammar {
        names: &["resource enable", "resource start", "stonith enable"],
        arguments: "RESOURCE...",
        description: "start resources",
        parse: settings::enable,
    },
    EditGrammar {
        names: &["resource disable", "resource stop", "stonith disable"],
        arguments: "RESOURCE...",
        description: "stop resources",
        parse: settings::disable,
    },
];

/// The commands of pcs and crmsh that make changes which hatui cannot make.
const UNSUPPORTED: &[&str] = &[
    "acl",
    "alert",
    "booth",
    "cib",
    "cluster cib",
    "cluster cib-push",
    "cluster cib-upgrade",
    "cluster edit",
    "cluster node",
    "cluster setup",
    "configure acl_group",
    "configure acl_target",
    "configure alert",
    "configure bundle",
    "configure edit",
    "configure erase",
    "configure filter",
    "configure load",
    "configure node",
    "configure rename",
    "configure role",
    "configure rsc_template",
    "configure rsc_ticket",
    "configure schema",
    "configure set",
    "configure tag",
    "configure upgrade",
    "configure user",
    "configure xml",
    "constraint rule add",
    "constraint ticket",
    "node delete",
    "node status-attr",
    "resource bundle",
    "resource defaults set",
    "resource master",
    "resource op defaults set",
    "resource relocate",
    "resource secret",
    "stonith sbd",
    "stonith update-scsi-devices",
    "tag",
];

impl EditVerb {
    /// The number of its words.
    pub(super) fn length(self) -> usize {
        self.name.split(' ').count()
    }

    pub(in crate::action) fn usage(self) -> String {
        format!("{} {}", self.name, self.grammar.arguments)
    }

    pub(super) fn error(self, what: String) -> SyntaxError {
        SyntaxError::Wrong { what, usage: self.usage() }
    }
}

pub(in crate::action) fn edit_verbs() -> impl Iterator<Item = EditVerb> {
    spellings(GRAMMARS)
}

fn spellings(grammars: &'static [EditGrammar]) -> impl Iterator<Item = EditVerb> {
    grammars.iter().flat_map(|grammar| grammar.names.iter().map(move |name| EditVerb { name, grammar }))
}

/// The longest verb with which the operands begin.
pub(super) fn find(operands: &[&str]) -> Option<EditVerb> {
    let found = edit_verbs().filter(|verb| begins_with(operands, verb.name)).max_by_key(|verb| verb.length());
    found.filter(|_| refusal(operands).is_none())
}

pub(super) fn find_in_file(operands: &[&str]) -> Option<EditVerb> {
    find(operands).or_else(|| spellings(IN_FILES).find(|verb| begins_with(operands, verb.name)))
}

/// The message for a command that is not supported.
pub(super) fn refusal(operands: &[&str]) -> Option<String> {
    UNSUPPORTED.iter().find(|name| begins_with(operands, name)).map(|name| format!("`{name}` is not supported"))
}

fn begins_with(operands: &[&str], name: &str) -> bool {
    name.split(' ').enumerate().all(|(at, word)| operands.get(at) == Some(&word))
}
