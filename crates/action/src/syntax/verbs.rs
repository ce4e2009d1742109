//! The commands: those of crmsh and pcs, and a few shorter ones.

use super::help::{HelpTerm, term};
use crate::model::units::joined;
use crate::situation::operands::{DrbdTask, FenceAction, Switch};

/// The action of a command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Verb {
    Move,
    /// A move that keeps its constraint.
    MoveAndKeep,
    Promote,
    Ban,
    ClearOf,
    Start,
    Demote,
    Stop,
    Restart,
    Cleanup,
    Refresh,
    Manage(Switch),
    ResourceMaintenance(Option<Switch>),
    Standby(Switch),
    NodeMaintenance(Switch),
    ClusterMaintenance(Option<Switch>),
    Fence(Option<FenceAction>),
    Remove,
    Drbd(DrbdTask),
    Resolve,
    StopStack,
    StartStack,
    Survive,
}

/// An argument of a command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Arg {
    Resource,
    Node,
    Nodes,
    Constraints,
    Drbd,
    /// `--keep` and a node.
    Keep,
    OnOff,
    How,
    /// An optional argument.
    Maybe(&'static Arg),
}

use self::Arg::{Constraints, Drbd, How, Keep, Maybe, Node, Nodes, OnOff, Resource};

/// The grammar of an action, and its help.
pub(super) struct ActionGrammar {
    /// Its spellings: that of crmsh first, then of pcs, then hatui's own.
    pub(super) names: &'static [&'static str],
    pub(super) verb: Verb,
    pub(super) args: &'static [Arg],
    pub(super) description: &'static str,
    pub(super) examples: &'static [&'static str],
    pub(super) terms: &'static [HelpTerm],
}

/// One spelling of an action.
#[derive(Clone, Copy)]
pub(super) struct ActionVerb {
    pub(super) name: &'static str,
    pub(super) grammar: &'static ActionGrammar,
}

impl ActionGrammar {
    pub(super) fn arguments(&self) -> String {
        joined(self.args.iter().map(|arg| arg.label()), " ")
    }
}

impl ActionVerb {
    pub(super) fn usage(self) -> String {
        format!("{} {}", self.name, self.grammar.arguments()).trim_end().to_owned()
    }
}

pub(super) fn action_verbs() -> impl Iterator<Item = ActionVerb> {
    ACTIONS.iter().flat_map(|grammar| grammar.names.iter().map(move |name| ActionVerb { name, grammar }))
}

const TARGET: HelpTerm = term("NODE", "Can be left out if only one other node is online");
const EVERYWHERE: HelpTerm = term("RESOURCE, NODE", "Default: all resources, on all nodes");
const ALL_NODES: HelpTerm = term("--all", "All nodes; this is the default");

pub(super) const ACTIONS: &[ActionGrammar] = &[
    ActionGrammar {
        names: &["resource move", "resource migrate", "failover", "move"],
        verb: Verb::Move,
        args: &[Resource, Maybe(&Node)],
        description: "move a resource to a node",
        examples: &["web", "web ha-node-2"],
        terms: &[TARGET],
    },
    ActionGrammar {
        names: &["resource promote", "promote"],
        verb: Verb::Promote,
        args: &[Resource, Maybe(&Node)],
        description: "promote a clone instance on a node",
        examples: &["store-clone ha-node-2"],
        terms: &[TARGET],
    },
    ActionGrammar {
        names: &["resource demote", "demote"],
        verb: Verb::Demote,
        args: &[Resource],
        description: "demote all instances of a clone",
        examples: &["store-clone"],
        terms: &[],
    },
    ActionGrammar {
        names: &["resource ban"],
        verb: Verb::Ban,
        args: &[Resource, Maybe(&Node)],
        description: "ban a resource from a node",
        examples: &["web ha-node-1", "store-clone ha-node-2 --promoted"],
        terms: &[
            term("NODE", "Default: the node on which the resource runs"),
            term("--promoted", "Ban only the promoted role"),
        ],
    },
    ActionGrammar {
        names: &["resource clear", "resource unmove"],
        verb: Verb::ClearOf,
        args: &[Resource, Maybe(&Node)],
        description: "remove left-over constraints of a resource",
        examples: &["web"],
        terms: &[term("NODE", "Only the moves to this node, and the bans from it")],
    },
    ActionGrammar {
        names: &["resource start", "resource enable"],
        verb: Verb::Start,
        args: &[Resource],
        description: "start a resource",
        examples: &["web"],
        terms: &[],
    },
    ActionGrammar {
        names: &["resource stop", "resource disable"],
        verb: Verb::Stop,
        args: &[Resource],
        description: "stop a resource",
        examples: &["web"],
        terms: &[],
    },
    ActionGrammar {
        names: &["resource restart"],
        verb: Verb::Restart,
        args: &[Resource],
        description: "restart a resource",
        examples: &["web-app"],
        terms: &[],
    },
    ActionGrammar {
        names: &["resource cleanup"],
        verb: Verb::Cleanup,
        args: &[Maybe(&Resource), Maybe(&Node)],
        description: "clean up failures",
        examples: &["", "web-app ha-node-2"],
        terms: &[EVERYWHERE],
    },
    ActionGrammar {
        names: &["resource refresh"],
        verb: Verb::Refresh,
        args: &[Maybe(&Resource), Maybe(&Node)],
        description: "delete the history and probe again",
        examples: &["web-app"],
        terms: &[EVERYWHERE],
    },
    ActionGrammar {
        names: &["resource manage"],
        verb: Verb::Manage(Switch::On),
        args: &[Resource],
        description: "manage a resource",
        examples: &["web"],
        terms: &[],
    },
    ActionGrammar {
        names: &["resource unmanage"],
        verb: Verb::Manage(Switch::Off),
        args: &[Resource],
        description: "unmanage a resource",
        examples: &["web"],
        terms: &[],
    },
    ActionGrammar {
        names: &["resource maintenance"],
        verb: Verb::ResourceMaintenance(None),
        args: &[Resource, Maybe(&OnOff)],
        description: "start or end maintenance of a resource",
        examples: &["web on", "web off"],
        terms: &[],
    },
    ActionGrammar {
        names: &["node standby", "standby"],
        verb: Verb::Standby(Switch::On),
        args: &[Nodes],
        description: "put nodes in standby",
        examples: &["ha-node-2"],
        terms: &[],
    },
    ActionGrammar {
        names: &["node online", "node unstandby", "online"],
        verb: Verb::Standby(Switch::Off),
        args: &[Nodes],
        description: "end standby of nodes",
        examples: &["ha-node-2"],
        terms: &[],
    },
    ActionGrammar {
        names: &["node maintenance"],
        verb: Verb::NodeMaintenance(Switch::On),
        args: &[Nodes],
        description: "start maintenance of nodes",
        examples: &["ha-node-2"],
        terms: &[],
    },
    ActionGrammar {
        names: &["node ready", "node unmaintenance"],
        verb: Verb::NodeMaintenance(Switch::Off),
        args: &[Nodes],
        description: "end maintenance of nodes",
        examples: &["ha-node-2"],
        terms: &[],
    },
    ActionGrammar {
        names: &["node clearstate", "stonith confirm"],
        verb: Verb::Fence(Some(FenceAction::Confirm)),
        args: &[Node],
        description: "confirm that a node is powered off",
        examples: &["ha-node-2"],
        terms: &[
            term("NODE", "If it still runs, data is destroyed"),
            term("--seen-powered-off", "Confirm that you checked on site or by iLO/IPMI"),
        ],
    },
    ActionGrammar {
        names: &["node fence", "stonith fence", "fence"],
        verb: Verb::Fence(None),
        args: &[Node, Maybe(&How)],
        description: "fence a node",
        examples: &["ha-node-2", "ha-node-2 off --yes --confirm ha-node-2"],
        terms: &[term("reboot|off|on", "Default: reboot"), term("--off", "Leave the node off")],
    },
    ActionGrammar {
        names: &["resource move-with-constraint"],
        verb: Verb::MoveAndKeep,
        args: &[Resource, Maybe(&Node)],
        description: "move a resource and keep the constraint",
        examples: &["web ha-node-2"],
        terms: &[TARGET],
    },
    ActionGrammar {
        names: &["property set maintenance-mode=true", "configure property maintenance-mode=true"],
        verb: Verb::ClusterMaintenance(Some(Switch::On)),
        args: &[],
        description: "start maintenance of the cluster",
        examples: &[""],
        terms: &[],
    },
    ActionGrammar {
        names: &["property set maintenance-mode=false", "configure property maintenance-mode=false"],
        verb: Verb::ClusterMaintenance(Some(Switch::Off)),
        args: &[],
        description: "end maintenance of the cluster",
        examples: &[""],
        terms: &[],
    },
    ActionGrammar {
        names: &["constraint remove", "constraint delete"],
        verb: Verb::Remove,
        args: &[Constraints],
        description: "remove constraints by id",
        examples: &["cli-prefer-web"],
        terms: &[term("ID", "`hatui constraint config` lists the ids")],
    },
    ActionGrammar {
        names: &["cluster maintenance"],
        verb: Verb::ClusterMaintenance(None),
        args: &[OnOff],
        description: "start or end maintenance of the cluster",
        examples: &["on", "off"],
        terms: &[],
    },
    ActionGrammar {
        names: &["cluster stop"],
        verb: Verb::StopStack,
        args: &[Maybe(&Node)],
        description: "stop the whole cluster, or its stack on one node",
        examples: &["", "ha-node-2"],
        terms: &[ALL_NODES, term("--no-wait", "With all nodes: do not wait for a resync")],
    },
    ActionGrammar {
        names: &["cluster start"],
        verb: Verb::StartStack,
        args: &[Maybe(&Nodes)],
        description: "start the whole cluster, or its stack on some nodes",
        examples: &["", "ha-node-2"],
        terms: &[ALL_NODES],
    },
    ActionGrammar {
        names: &["cluster survive"],
        verb: Verb::Survive,
        args: &[Nodes],
        description: "run on the nodes that are left: the others are dead",
        examples: &["ha-node-1"],
        terms: &[term("NODE", "A node that still runs")],
    },
    ActionGrammar {
        names: &["drbd resolve"],
        verb: Verb::Resolve,
        args: &[Drbd, Keep],
        description: "end a split brain: keep the data of a node",
        examples: &["store --keep ha-node-1"],
        terms: &[
            term("--keep NODE", "Node whose data is kept; other changes are lost"),
            term("--no-snapshot", "Make no snapshot of the discarded data"),
        ],
    },
    ActionGrammar {
        names: &["drbd connect"],
        verb: Verb::Drbd(DrbdTask::Connect),
        args: &[Drbd, Maybe(&Node)],
        description: "connect all copies, or those on a node",
        examples: &["store"],
        terms: &[],
    },
    ActionGrammar {
        names: &["drbd disconnect"],
        verb: Verb::Drbd(DrbdTask::Disconnect),
        args: &[Drbd, Node],
        description: "disconnect DRBD on a node from its peers",
        examples: &["store ha-node-2"],
        terms: &[],
    },
    ActionGrammar {
        names: &["drbd primary"],
        verb: Verb::Drbd(DrbdTask::Primary),
        args: &[Drbd, Node],
        description: "make DRBD on a node Primary",
        examples: &["store ha-node-1"],
        terms: &[],
    },
    ActionGrammar {
        names: &["drbd secondary"],
        verb: Verb::Drbd(DrbdTask::Secondary),
        args: &[Drbd, Node],
        description: "make DRBD on a node Secondary",
        examples: &["store ha-node-2"],
        terms: &[],
    },
    ActionGrammar {
        names: &["drbd pause-sync"],
        verb: Verb::Drbd(DrbdTask::PauseSync),
        args: &[Drbd, Node],
        description: "pause a resync",
        examples: &["store ha-node-2"],
        terms: &[],
    },
    ActionGrammar {
        names: &["drbd resume-sync"],
        verb: Verb::Drbd(DrbdTask::ResumeSync),
        args: &[Drbd, Node],
        description: "resume a resync",
        examples: &["store ha-node-2"],
        terms: &[],
    },
    ActionGrammar {
        names: &["drbd verify"],
        verb: Verb::Drbd(DrbdTask::Verify),
        args: &[Drbd, Node],
        description: "compare the copies",
        examples: &["store ha-node-2"],
        terms: &[],
    },
    ActionGrammar {
        names: &["drbd invalidate"],
        verb: Verb::Drbd(DrbdTask::Invalidate),
        args: &[Drbd, Node],
        description: "discard the copy on a node and resync it",
        examples: &["store ha-node-2"],
        terms: &[],
    },
    ActionGrammar {
        names: &["drbd attach"],
        verb: Verb::Drbd(DrbdTask::Attach),
        args: &[Drbd, Node],
        description: "attach a detached disk again",
        examples: &["store ha-node-2"],
        terms: &[],
    },
    ActionGrammar {
        names: &["drbd resize"],
        verb: Verb::Drbd(DrbdTask::Resize),
        args: &[Drbd, Node],
        description: "use all of the disks after they have grown",
        examples: &["store ha-node-1"],
        terms: &[],
    },
    ActionGrammar {
        names: &["drbd first-sync"],
        verb: Verb::Drbd(DrbdTask::FirstSync),
        args: &[Drbd, Node],
        description: "start the initial sync from a node",
        examples: &["store ha-node-1"],
        terms: &[term("NODE", "Its data overwrites the other copies")],
    },
];
