//! The commands: those of crmsh and pcs, and a few shorter ones.

use super::super::operands::{DrbdTask, FenceAction, Switch};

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

/// A command: its words, action, arguments and description.
pub(super) type VerbEntry = (&'static str, Verb, &'static [Arg], &'static str);

/// All commands: those of crmsh first, then of pcs, then hatui's own.
pub(super) const VERBS: &[VerbEntry] = &[
    ("resource move", Verb::Move, &[Resource, Maybe(&Node)], "move a resource to a node"),
    ("resource migrate", Verb::Move, &[Resource, Maybe(&Node)], "move a resource to a node"),
    ("resource promote", Verb::Promote, &[Resource, Maybe(&Node)], "promote a clone instance on a node"),
    ("resource demote", Verb::Demote, &[Resource], "demote all instances of a clone"),
    ("resource ban", Verb::Ban, &[Resource, Maybe(&Node)], "ban a resource from a node"),
    ("resource clear", Verb::ClearOf, &[Resource, Maybe(&Node)], "remove left-over constraints of a resource"),
    ("resource unmove", Verb::ClearOf, &[Resource, Maybe(&Node)], "remove left-over constraints of a resource"),
    ("resource start", Verb::Start, &[Resource], "start a resource"),
    ("resource stop", Verb::Stop, &[Resource], "stop a resource"),
    ("resource restart", Verb::Restart, &[Resource], "restart a resource"),
    ("resource cleanup", Verb::Cleanup, &[Maybe(&Resource), Maybe(&Node)], "clean up failures"),
    ("resource refresh", Verb::Refresh, &[Maybe(&Resource), Maybe(&Node)], "delete the history and probe again"),
    ("resource manage", Verb::Manage(Switch::On), &[Resource], "manage a resource"),
    ("resource unmanage", Verb::Manage(Switch::Off), &[Resource], "unmanage a resource"),
    (
        "resource maintenance",
        Verb::ResourceMaintenance(None),
        &[Resource, Maybe(&OnOff)],
        "start or end maintenance of a resource",
    ),
    ("node standby", Verb::Standby(Switch::On), &[Nodes], "put nodes in standby"),
    ("node online", Verb::Standby(Switch::Off), &[Nodes], "end standby of nodes"),
    ("node maintenance", Verb::NodeMaintenance(Switch::On), &[Nodes], "start maintenance of nodes"),
    ("node ready", Verb::NodeMaintenance(Switch::Off), &[Nodes], "end maintenance of nodes"),
    ("node clearstate", Verb::Fence(Some(FenceAction::Confirm)), &[Node], "confirm that a node is powered off"),
    ("node fence", Verb::Fence(None), &[Node, Maybe(&How)], "fence a node"),
    (
        "resource move-with-constraint",
        Verb::MoveAndKeep,
        &[Resource, Maybe(&Node)],
        "move a resource and keep the constraint",
    ),
    ("resource enable", Verb::Start, &[Resource], "start a resource"),
    ("resource disable", Verb::Stop, &[Resource], "stop a resource"),
    ("node unstandby", Verb::Standby(Switch::Off), &[Nodes], "end standby of nodes"),
    ("node unmaintenance", Verb::NodeMaintenance(Switch::Off), &[Nodes], "end maintenance of nodes"),
    ("stonith fence", Verb::Fence(None), &[Node, Maybe(&How)], "fence a node"),
    ("stonith confirm", Verb::Fence(Some(FenceAction::Confirm)), &[Node], "confirm that a node is powered off"),
    (
        "property set maintenance-mode=true",
        Verb::ClusterMaintenance(Some(Switch::On)),
        &[],
        "start maintenance of the cluster",
    ),
    (
        "property set maintenance-mode=false",
        Verb::ClusterMaintenance(Some(Switch::Off)),
        &[],
        "end maintenance of the cluster",
    ),
    (
        "configure property maintenance-mode=true",
        Verb::ClusterMaintenance(Some(Switch::On)),
        &[],
        "start maintenance of the cluster",
    ),
    (
        "configure property maintenance-mode=false",
        Verb::ClusterMaintenance(Some(Switch::Off)),
        &[],
        "end maintenance of the cluster",
    ),
    ("constraint remove", Verb::Remove, &[Constraints], "remove constraints by id"),
    ("constraint delete", Verb::Remove, &[Constraints], "remove constraints by id"),
    ("cluster maintenance", Verb::ClusterMaintenance(None), &[OnOff], "start or end maintenance of the cluster"),
    ("cluster stop", Verb::StopStack, &[Maybe(&Node)], "stop the whole cluster, or its stack on one node"),
    ("cluster start", Verb::StartStack, &[Maybe(&Nodes)], "start the whole cluster, or its stack on some nodes"),
    ("cluster survive", Verb::Survive, &[Nodes], "run on the nodes that are left: the others are dead"),
    ("failover", Verb::Move, &[Resource, Maybe(&Node)], "move a resource to a node"),
    ("promote", Verb::Promote, &[Resource, Maybe(&Node)], "promote a clone instance on a node"),
    ("demote", Verb::Demote, &[Resource], "demote all instances of a clone"),
    ("fence", Verb::Fence(None), &[Node, Maybe(&How)], "fence a node"),
    ("standby", Verb::Standby(Switch::On), &[Nodes], "put nodes in standby"),
    ("online", Verb::Standby(Switch::Off), &[Nodes], "end standby of nodes"),
    ("drbd resolve", Verb::Resolve, &[Drbd, Keep], "end a split brain: keep the data of a node"),
    ("drbd connect", Verb::Drbd(DrbdTask::Connect), &[Drbd, Maybe(&Node)], "connect all copies, or those on a node"),
    ("drbd disconnect", Verb::Drbd(DrbdTask::Disconnect), &[Drbd, Node], "disconnect DRBD on a node from its peers"),
    ("drbd primary", Verb::Drbd(DrbdTask::Primary), &[Drbd, Node], "make DRBD on a node Primary"),
    ("drbd secondary", Verb::Drbd(DrbdTask::Secondary), &[Drbd, Node], "make DRBD on a node Secondary"),
    ("drbd pause-sync", Verb::Drbd(DrbdTask::PauseSync), &[Drbd, Node], "pause a resync"),
    ("drbd resume-sync", Verb::Drbd(DrbdTask::ResumeSync), &[Drbd, Node], "resume a resync"),
    ("drbd verify", Verb::Drbd(DrbdTask::Verify), &[Drbd, Node], "compare the copies"),
    ("drbd invalidate", Verb::Drbd(DrbdTask::Invalidate), &[Drbd, Node], "discard the copy on a node and resync it"),
    ("drbd attach", Verb::Drbd(DrbdTask::Attach), &[Drbd, Node], "attach a detached disk again"),
    ("drbd resize", Verb::Drbd(DrbdTask::Resize), &[Drbd, Node], "use all of the disks after they have grown"),
    ("drbd first-sync", Verb::Drbd(DrbdTask::FirstSync), &[Drbd, Node], "start the initial sync from a node"),
];
