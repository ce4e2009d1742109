//! Simulated machines that are no cluster yet, with the same interface: argv in, bytes out while their time passes.

use std::sync::{Arc, Mutex, PoisonError};

use tokio::sync::mpsc::Sender;
use tokio::time::{Duration, sleep};

use super::lanes::LanePermit;
use super::spawn_task;
use super::streams::{ClosedSignal, Streams, streams};
use crate::sim::machines::SimulatedMachines;
use crate::wire::TransportError;
use crate::wire::{Argv, Exit, Output, Stamp};

/// The longest pause between two readings of the clock, which may run faster than real time.
const PAUSE: Duration = Duration::from_millis(100);

/// The time between two queries of a step that waits.
const QUERY_INTERVAL: Duration = Duration::from_secs(1);

/// Simulated machines, shared by several connections. They run by the given clock.
#[derive(Clone)]
pub struct SharedMachines {
    shared: Arc<MachinesShared>,
}

struct MachinesShared {
    machines: Mutex<SimulatedMachines>,
    now: Box<dyn Fn() -> Stamp + Send + Sync>,
}

impl core::fmt::Debug for SharedMachines {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.debug_struct("SharedMachines").finish_non_exhaustive()
    }
}

impl SharedMachines {
    /// Machines that run by the clock `now`.
    pub fn new(machines: SimulatedMachines, now: impl Fn() -> Stamp + Send + Sync + 'static) -> Self {
        Self { shared: Arc::new(MachinesShared { machines: Mutex::new(machines), now: Box::new(now) }) }
    }

    /// Advances the machines to the current time, then calls `act` to read or change them.
    pub fn at_now<T>(&self, act: impl FnOnce(&mut SimulatedMachines) -> T) -> T {
        let mut machines = self.shared.machines.lock().unwrap_or_else(PoisonError::into_inner);
        let passed = self.now().since(machines.now());
        machines.advance(passed);
        act(&mut machines)
    }

    fn now(&self) -> Stamp {
        (self.shared.now)()
    }

    /// Waits until this time has passed for the machines.
    async fn wait(&self, time: Duration) {
        let end = self.now() + time;
        loop {
            let left = end.since(self.now());
            if left.is_zero() {
                return;
            }
            sleep(left.min(PAUSE)).await;
        }
    }

    /// Runs a command, and passes on its output while its time passes.
    async fn run(&self, hostname: &str, argv: &Argv, input: &[u8], output: &Sender<Output>) -> Exit {
        let (argv, limit) = as_single_query(argv).unwrap_or_else(|| (argv.clone(), Duration::ZERO));
        let end = self.now() + limit;
        let (exit, stdout, duration) = loop {
            let (exit, stdout, duration) = self.at_now(|machines| {
                let (exit, stdout) = machines.run(hostname, &argv, input);
                (exit, stdout, machines.last_duration())
            });
            if !matches!(exit, Exit::Code(1..=126)) || self.now() >= end {
                break (exit, stdout, duration);
            }
            self.wait(QUERY_INTERVAL).await;
        };
        let lines: Vec<&[u8]> = stdout.split_inclusive(|byte| *byte == b'\n').collect();
        let pause = duration / u32::try_from(lines.len().max(1)).unwrap_or(u32::MAX);
        for line in &lines {
            self.wait(pause).await;
            if output.send(Output::Stdout(line.to_vec())).await.is_err() {
                break;
            }
        }
        if lines.is_empty() {
            self.wait(duration).await;
        }
        // The machine may have lost power meanwhile.
        if self.at_now(|machines| machines.is_reachable(hostname)) { exit } else { Exit::Lost }
    }
}

/// Splits an `await` step into a single query and its time limit: the simulator would advance the time of all machines while
/// it waits. `None`: another command.
fn as_single_query(argv: &Argv) -> Option<(Argv, Duration)> {
    let mut args = argv.as_slice().to_vec();
    let step = args.iter().position(|word| word == "hatui-step")?;
    if args.get(step + 2)? != "await" {
        return None;
    }
    let limit = core::mem::replace(args.get_mut(step + 3)?, "0".to_owned());
    let limit = Duration::from_secs(limit.parse().ok()?);
    Some((Argv::new(argv.program()).args(args.into_iter().skip(1)), limit))
}

#[derive(Debug)]
pub(super) struct MachineConnection {
    machines: SharedMachines,
    hostname: String,
}

impl MachineConnection {
    pub(super) fn open(machines: SharedMachines, hostname: String) -> Result<Self, TransportError> {
        if machines.at_now(|machines| machines.is_reachable(&hostname)) {
            Ok(Self { machines, hostname })
        } else {
            Err(TransportError::Other(format!("connect to host {hostname} port 22: No route to host")))
        }
    }

    pub(super) fn start(&self, argv: &Argv, permit: LanePermit, mut closed: ClosedSignal) -> Streams {
        let (streams, (sender, mut stdin)) = streams();
        let (machines, hostname, argv) = (self.machines.clone(), self.hostname.clone(), argv.clone());
        spawn_task(async move {
            let work = async {
                let mut input = Vec::new();
                while let Some(bytes) = stdin.recv().await {
                    input.extend(bytes);
                }
                machines.run(&hostname, &argv, &input, &sender).await
            };
            let exit = tokio::select! {
                exit = work => exit,
                () = closed.wait() => Exit::Lost,
            };
            drop(permit);
            let _ = sender.send(Output::Exit(exit)).await;
        });
        streams
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_await_step_becomes_single_query() {
        let step = |verb: &[&str]| Argv::new("bash").args(["hatui-step", "a step"]).args(verb.iter().copied());
        let (query, limit) = as_single_query(&step(&["await", "60", "corosync-quorumtool", "-s"])).unwrap();
        assert_eq!(query, step(&["await", "0", "corosync-quorumtool", "-s"]));
        assert_eq!(limit, Duration::from_mins(1));
        assert_eq!(as_single_query(&step(&["run", "await", "60"])), None);
        assert_eq!(as_single_query(&Argv::new("true")), None);
    }
}
