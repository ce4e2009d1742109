//! Faults during a running plan.

/// A fault at a step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fault {
    /// No fault.
    None,
    /// The command fails without effect.
    Fails,
    /// The command fails, but took effect.
    FailsButWorks,
    /// The connection is lost; the command took effect.
    LostButWorks,
    /// The connection is lost; the command had no effect.
    LostWithoutEffect,
    /// All connections are lost permanently.
    LostAndSilent,
    /// All connections are lost for 30 s; the command took effect.
    LostForAWhile,
    /// The command times out without effect.
    TimesOut,
    /// The result of the command never arrives.
    NeverReported,
    /// The first start of the command fails.
    NotStartedOnce,
    /// All starts of the command fail, on every node.
    NeverStarted,
    /// The action is cancelled while the command runs.
    CancelledWhileRunning,
    /// The action is cancelled during the wait after the command.
    CancelledWhileWaiting,
    /// The services do not follow.
    NothingFollows,
    /// Someone changed the configuration since the preview.
    ConfigurationMoved,
    /// A node was lost since the preview.
    NodeMoved,
    /// Someone changes the configuration before this step.
    ConfigurationMovesBefore,
    /// The target node is lost after the command.
    TargetDies,
    /// A stop fails after the command and blocks the resource.
    StopBlocks,
    /// A start fails after the command, and is not tried again.
    StartFails,
    /// Quorum is lost after the command.
    QuorumLost,
    /// Another constraint with the same id exists: the command fails.
    LeaseOfAnother,
    /// Another constraint with the same id exists, and the connection is lost.
    LeaseOfAnotherLost,
    /// No command increases the epoch of the CIB.
    EpochStays,
}

/// A fault with its description. With `once`, it does not depend on the step, and is tested at the first one only.
#[derive(Debug, Clone, Copy)]
pub(crate) struct NamedFault {
    pub(crate) fault: Fault,
    pub(crate) once: bool,
    pub(crate) description: &'static str,
}

const fn at_each_step(fault: Fault, description: &'static str) -> NamedFault {
    NamedFault { fault, once: false, description }
}

const fn once(fault: Fault, description: &'static str) -> NamedFault {
    NamedFault { fault, once: true, description }
}

pub(crate) const FAULTS: &[NamedFault] = &[
    once(Fault::None, "no fault"),
    at_each_step(Fault::Fails, "the command fails"),
    at_each_step(Fault::FailsButWorks, "the command fails, but took effect"),
    at_each_step(Fault::LostButWorks, "connection lost, command took effect"),
    at_each_step(Fault::LostWithoutEffect, "connection lost, no effect"),
    at_each_step(Fault::LostAndSilent, "all connections lost for good"),
    at_each_step(Fault::LostForAWhile, "all connections lost for 30 s, command took effect"),
    at_each_step(Fault::TimesOut, "the command times out"),
    at_each_step(Fault::NeverReported, "result of the command missing, command took effect"),
    at_each_step(Fault::NotStartedOnce, "first start of the command fails"),
    at_each_step(Fault::NeverStarted, "all starts of the command fail"),
    at_each_step(Fault::CancelledWhileRunning, "cancelled while the command runs"),
    at_each_step(Fault::CancelledWhileWaiting, "cancelled during the wait"),
    at_each_step(Fault::NothingFollows, "the services do not follow"),
    once(Fault::ConfigurationMoved, "configuration changed since the preview"),
    once(Fault::NodeMoved, "node lost since the preview"),
    at_each_step(Fault::ConfigurationMovesBefore, "configuration changed before the step"),
    at_each_step(Fault::TargetDies, "second node lost after the command"),
    at_each_step(Fault::StopBlocks, "a failed stop blocks the resource"),
    at_each_step(Fault::StartFails, "start fails on the second node, no retry"),
    at_each_step(Fault::QuorumLost, "quorum lost"),
    once(Fault::LeaseOfAnother, "another constraint with the same id exists"),
    once(Fault::LeaseOfAnotherLost, "the same with a lost connection"),
];
