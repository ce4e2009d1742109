//! Random histories. A service that runs writes all the time, so writes are no events.

use hatui_test_harness::random_cib::Rng;

use super::shape::{Shape, some_nodes};

/// An event that is impossible when its turn comes is skipped, so that any event can be left out of a history.
#[derive(Debug, Clone)]
pub(super) enum Occurrence {
    /// A change of the configuration, on a node with quorum.
    Configure,
    /// A fencing can power these nodes on again.
    PowerCut(Vec<usize>),
    /// These nodes stay off until they are booted.
    Die(Vec<usize>),
    DieWithFenceDevice(usize),
    Boot(Vec<usize>),
    /// A node boots, and after some seconds another one dies.
    InterruptedBoot {
        node: usize,
        seconds: u64,
        victim: usize,
    },
    Replace(usize),
    Qnetd {
        is_up: bool,
    },
    Maintenance,
    MountByHand {
        volume: usize,
    },
    Unmount,
    /// A Secondary gets a full resync, and the operator stops the cluster without waiting for it.
    StopDuringResync {
        volume: usize,
    },
    /// The operator confirms whatever the preview says.
    Run(Command, Option<Interruption>),
    /// The operator runs `cluster start`, and follows the fixes until the services run.
    Recover,
}

#[derive(Debug, Clone, Copy)]
pub(super) enum Command {
    Standby(usize),
    Stop,
    StopNode(usize),
    Start,
    /// Names the nodes that have power.
    StartPresent,
    Survive,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Interruption {
    /// How much of the plan's commands is sent before.
    pub(super) percent: usize,
    pub(super) cause: Cause,
}

#[derive(Debug, Clone, Copy)]
pub(super) enum Cause {
    HatuiKilled,
    PowerCut(usize),
    Boot(usize),
}

/// One to three outages. Events that are drawn one by one would mostly hit a cluster that is down already.
pub(super) fn random(rng: &mut Rng, shape: &Shape) -> Vec<Occurrence> {
    let mut history = Vec::new();
    let all: Vec<_> = (0..shape.nodes).collect();
    let mut returning = all.clone();
    for _ in 0..[1, 1, 2, 2, 2, 3][rng.below(6)] {
        for _ in 0..rng.below(3) {
            history.push(incident(rng, shape));
        }
        if rng.once_in(4) {
            history.push(run(rng, shape, Command::Stop));
        } else if rng.once_in(5) {
            history.push(Occurrence::StopDuringResync { volume: rng.below(shape.volumes.len()) });
        }
        if !rng.once_in(5) {
            let others: Vec<_> = all.iter().copied().filter(|node| !returning.contains(node)).collect();
            let count = 1 + rng.below(shape.nodes);
            returning = if others.is_empty() || rng.once_in(2) { some_nodes(rng, shape.nodes, count) } else { others };
            history.push(if rng.once_in(5) { Occurrence::PowerCut(all.clone()) } else { Occurrence::Die(all.clone()) });
            history.push(Occurrence::Boot(returning.clone()));
        }
        if shape.qdevice && rng.once_in(2) {
            history.insert(history.len().saturating_sub(1), Occurrence::Qnetd { is_up: false });
        }
        if rng.once_in(5) {
            history.push(Occurrence::MountByHand { volume: rng.below(shape.volumes.len()) });
        }
        let command = [Command::Start, Command::StartPresent, Command::Survive, Command::Survive][rng.below(4)];
        let is_hasty = !rng.once_in(3);
        if is_hasty {
            history.push(run(rng, shape, command));
        }
        if !is_hasty || rng.once_in(2) {
            history.push(Occurrence::Recover);
        }
        history.push(Occurrence::Configure);
        if rng.once_in(4) {
            history.push(Occurrence::Replace(rng.below(shape.nodes)));
        }
    }
    history
}

fn incident(rng: &mut Rng, shape: &Shape) -> Occurrence {
    let node = rng.below(shape.nodes);
    match rng.below(13) {
        0 => Occurrence::PowerCut(vec![node]),
        1 | 2 => Occurrence::Die(vec![node]),
        3 => Occurrence::DieWithFenceDevice(node),
        4 => Occurrence::Boot(vec![node]),
        5 => Occurrence::InterruptedBoot { node, seconds: 20 + rng.below(20) as u64, victim: rng.below(shape.nodes) },
        6 => Occurrence::Qnetd { is_up: rng.once_in(2) },
        7 => Occurrence::Maintenance,
        8 => Occurrence::Unmount,
        9 => run(rng, shape, Command::Standby(node)),
        10 => run(rng, shape, Command::StopNode(node)),
        _ => Occurrence::Configure,
    }
}

fn run(rng: &mut Rng, shape: &Shape, command: Command) -> Occurrence {
    let node = rng.below(shape.nodes);
    let cause = [Cause::HatuiKilled, Cause::HatuiKilled, Cause::PowerCut(node), Cause::Boot(node)][rng.below(4)];
    let interruption = Interruption { percent: rng.below(100), cause };
    Occurrence::Run(command, rng.once_in(3).then_some(interruption))
}
