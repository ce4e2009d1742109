//! The client of a ready service: it uses the service through its address, from a node that survives the test.
//!
//! It numbers its records. After each test it starts again, and must find all that were acknowledged.

use core::time::Duration;

use crate::kinds::{self, Kind};
use crate::observe::node_program;
use crate::spec::{Spec, Volume};
use crate::wire::{Argv, Stamp};
use crate::{Facts, MachineId, Step};

/// The longest time without an answer after which a service counts as usable.
const MAX_SILENCE: Duration = Duration::from_secs(10);

/// The pause before a client that has ended is started again.
const RETRY_PAUSE: Duration = Duration::from_secs(5);

/// How often a client may end before its first record. The first connection to a busy server can time out.
const FIRST_ATTEMPTS: u32 = 3;

/// What the client of a service reports.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ClientEvent {
    /// It has started, and found all records up to this one.
    Found(u64),
    /// The service has acknowledged this record.
    Acknowledged(u64),
    /// An attempt failed, with the reason. The client goes on.
    Waiting(String),
    /// It has ended, because the service has lost something.
    Lost(String),
    /// It has ended for another reason.
    Ended(String),
}

/// An order to start a client, instead of the earlier one of the same volume.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClientOrder {
    /// The index of the volume.
    pub volume: usize,
    /// The index of the node.
    pub node: usize,
    /// The program. It ends with its standard input.
    pub argv: Argv,
}

/// What a client has shown about a service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ClientResult {
    Proved {
        /// The name of one record: `commit`.
        record: &'static str,
        /// Whether the client has written its records; otherwise it has only read.
        writes: bool,
        acknowledged: u64,
        longest_pause: Duration,
    },
    /// No client could run, with the reason.
    OnlyVolume(String),
}

#[derive(Debug)]
enum ClientState {
    /// It must be started, at this time or later.
    Due(Option<Stamp>),
    /// It looks for the records that were acknowledged before its start.
    Starting {
        node: usize,
        expected: u64,
    },
    Running(usize),
    /// It cannot run, with the reason.
    Impossible(String),
}

/// The client for the service of one volume.
#[derive(Debug)]
pub(super) struct Client {
    pub(super) volume: usize,
    state: ClientState,
    acknowledged: u64,
    /// The time of the last answer since its planned start.
    answered: Option<Stamp>,
    longest_pause: Duration,
    /// Why its last attempt failed.
    error: String,
    starts: u32,
}

impl Client {
    /// `None`: the volume has no program to prove.
    pub(super) fn of(spec: &Spec, facts: &Facts, index: usize) -> Option<Self> {
        let volume = &spec.volumes[index];
        let state = match obstacle(facts, volume) {
            _ if volume.service.all_units().next().is_none() && volume.service.kind.is_none() => return None,
            Some(why) => ClientState::Impossible(why),
            None => ClientState::Due(None),
        };
        let (answered, error) = (None, String::new());
        Some(Self { volume: index, state, acknowledged: 0, answered, longest_pause: Duration::ZERO, error, starts: 0 })
    }

    /// Takes an event. `Err`: the service has lost something.
    pub(super) fn handle(&mut self, event: ClientEvent, at: Stamp) -> Result<(), String> {
        match (event, &self.state) {
            (_, ClientState::Impossible(_)) => {}
            (ClientEvent::Found(found), ClientState::Starting { expected, .. }) if found < *expected => {
                return Err(format!("{expected} records were acknowledged, but number {} is missing", found + 1));
            }
            (ClientEvent::Found(_), ClientState::Starting { node, .. }) => self.state = ClientState::Running(*node),
            (ClientEvent::Found(_), _) => {}
            (ClientEvent::Acknowledged(number), state) => {
                self.acknowledged = self.acknowledged.max(number);
                if matches!(state, ClientState::Running(_)) {
                    let pause = self.answered.replace(at).map(|before| at.since(before));
                    self.longest_pause = self.longest_pause.max(pause.unwrap_or_default());
                    self.error.clear();
                }
            }
            (ClientEvent::Waiting(why), _) => self.error = why,
            (ClientEvent::Lost(why), _) => return Err(why),
            (ClientEvent::Ended(why), _) if self.acknowledged == 0 && self.starts >= FIRST_ATTEMPTS => {
                self.state = ClientState::Impossible(format!("its client cannot use the service: {why}"));
            }
            (ClientEvent::Ended(why), _) => (self.state, self.error) = (ClientState::Due(Some(at + RETRY_PAUSE)), why),
        }
        Ok(())
    }

    /// Lets the client start again, so that it looks for all its records.
    pub(super) fn verify(&mut self) {
        if !matches!(self.state, ClientState::Impossible(_)) {
            (self.state, self.answered) = (ClientState::Due(None), None);
        }
    }

    /// Whether it must be waited for: it runs, but has no recent answer.
    pub(super) fn is_paused(&self, now: Stamp) -> bool {
        matches!(self.state, ClientState::Running(_)) && self.answered.is_none_or(|at| now.since(at) > MAX_SILENCE)
    }

    /// What it waits for.
    pub(super) fn missing(&self, spec: &Spec) -> String {
        let why = if self.error.is_empty() { String::new() } else { format!(": {}", self.error) };
        format!("the service on {} to answer{why}", spec.volumes[self.volume].name)
    }

    /// Starts it if needed, away from the node with the service and from the node that the next test turns off.
    /// `Ok(None)`: it is ready. `Err`: what is missing.
    pub(super) fn ensure(
        &mut self,
        spec: &Spec,
        active: usize,
        victim: Option<usize>,
        now: Stamp,
    ) -> Result<Option<ClientOrder>, String> {
        let volume = &spec.volumes[self.volume];
        let survivor = volume.nodes.iter().copied().find(|index| *index != active && Some(*index) != victim);
        // The first start prepares the records, which can need the volume.
        let node = survivor.filter(|_| self.acknowledged > 0).unwrap_or(active);
        match self.state {
            ClientState::Impossible(_) => return Ok(None),
            ClientState::Due(earliest) if earliest.is_none_or(|earliest| now >= earliest) => {}
            ClientState::Running(own) if !self.is_paused(now) && own == node => return Ok(None),
            ClientState::Running(_) if !self.is_paused(now) => self.answered = None,
            _ => return Err(self.missing(spec)),
        }
        let (Some(kind), Some(address), Some(directory)) =
            (volume.service.ready(), volume.service.address, volume.kind_directory())
        else {
            return Ok(None);
        };
        self.state = ClientState::Starting { node, expected: self.acknowledged };
        self.starts += 1;
        let arguments = [address.addr().to_string(), directory, self.acknowledged.to_string()];
        let argv = node_program("hatui-client", kind.programs().client).args(arguments);
        Ok(Some(ClientOrder { volume: self.volume, node, argv }))
    }

    /// Whether it was meant to run, and could not.
    pub(super) fn has_failed_to_start(&self) -> bool {
        self.starts > 0 && matches!(self.state, ClientState::Impossible(_))
    }

    pub(super) fn result(&self, spec: &Spec) -> ClientResult {
        match (&self.state, spec.volumes[self.volume].service.ready().map(Kind::programs)) {
            (ClientState::Impossible(why), _) => ClientResult::OnlyVolume(why.clone()),
            (_, Some(programs)) if self.acknowledged > 0 => ClientResult::Proved {
                record: programs.record,
                writes: programs.writes,
                acknowledged: self.acknowledged,
                longest_pause: self.longest_pause,
            },
            _ => ClientResult::OnlyVolume("its client has not run".to_owned()),
        }
    }

    /// The steps that remove its records, where the service runs.
    pub(super) fn cleaning(&self, spec: &Spec) -> Vec<Step> {
        let volume = &spec.volumes[self.volume];
        let Some(directory) = volume.kind_directory().filter(|_| self.starts > 0) else { return Vec::new() };
        let step = |index: &usize| {
            let job = kinds::job(volume.service.ready(), &["clean", &volume.mount, &directory]);
            Step::standalone(MachineId::Node(*index), format!("remove the test records on {}", volume.name), job)
        };
        volume.nodes.iter().map(step).collect()
    }
}

/// Why no client can run on the nodes.
fn obstacle(facts: &Facts, volume: &Volume) -> Option<String> {
    let service = &volume.service;
    let (Some(kind), Some(address)) = (service.ready(), service.address) else {
        return Some(format!("hatui has no client for {}", service.units.join(", ")));
    };
    let machines = volume.nodes.iter().filter_map(|index| facts.machine(MachineId::Node(*index)));
    let own = machines.flat_map(|machine| &machine.addresses).map(|own| own.net.addr());
    let mut sources = own.filter(|own| address.contains(own)).chain([address.addr()]);
    let is_admitted = sources.all(|source| service.clients.iter().any(|network| network.contains(&source)));
    (kind.restricts_clients() && !is_admitted).then(|| "`clients` does not admit the nodes".to_owned())
}
