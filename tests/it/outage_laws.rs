//! The laws of stop, start and survive, on random clusters with random histories.
//!
//! hatui is a black box here: commands go in as text, and the remarks of the confirmed plan are all that it has said. The
//! simulator knows what is true. `HATUI_SEED=17` replays one history, and `HATUI_SEED=0..500` a range.

mod action;
mod history;
mod ledger;
mod operator;
mod play;
mod shape;
mod site;
mod workstation;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Mutex;

use hatui_test_harness::random_cib::Rng;
use hatui_test_harness::{case_count, first_seed};

use history::Command;
use history::Occurrence::{self, Boot, Configure, Die, MountByHand, Recover, Run};
use play::play;
use shape::Shape;

/// So many reach each common situation.
const COVERING_HISTORIES: u32 = 16;
const LONG_HISTORIES: u64 = 10_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Law {
    /// No acknowledged write is lost unless the confirmed preview said so.
    Writes,
    /// No node is fenced unannounced.
    Fencing,
    /// If the preview said that a service will run, and no new fault follows, it runs.
    Promises,
    /// No configuration is rolled back unannounced.
    Configuration,
    /// What can be recovered safely is recovered, and a copy that is provably current gets no warning.
    Recovery,
}

#[derive(Debug, Clone)]
struct Breach {
    law: Law,
    message: String,
}

impl Breach {
    /// The same for all nodes and volumes.
    fn kind(&self) -> String {
        format!("{:?}: {}", self.law, self.message.replace(|c: char| c.is_ascii_digit(), "#"))
    }
}

/// What a history has come to. Histories in which nothing happens would break no law.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Reached {
    Stopped,
    StoppedDuringResync,
    Started,
    SurviveBegun,
    Survived,
    Interrupted,
    PromiseKept,
    FencedAsAnnounced,
    WritesGivenUp,
    ChangesGivenUp,
    ProvenCurrent,
    SeveralSurvived,
    SurvivedWithoutQnetd,
    SurvivedWithSbd,
    SurvivedWithDrbdQuorum,
    SplitResolved,
    MountedByHand,
    FixedByHand,
    Replaced,
}

impl Reached {
    const COMMON: [Self; 7] = [
        Self::Stopped,
        Self::Started,
        Self::Survived,
        Self::Interrupted,
        Self::PromiseKept,
        Self::FencedAsAnnounced,
        Self::WritesGivenUp,
    ];
    const RARE: [Self; 11] = [
        Self::StoppedDuringResync,
        Self::ChangesGivenUp,
        Self::ProvenCurrent,
        Self::SeveralSurvived,
        Self::SurvivedWithoutQnetd,
        Self::SurvivedWithSbd,
        Self::SurvivedWithDrbdQuorum,
        Self::SplitResolved,
        Self::MountedByHand,
        Self::FixedByHand,
        Self::Replaced,
    ];
}

struct Case {
    seed: u64,
    shape: Shape,
    history: Vec<Occurrence>,
}

impl Case {
    fn random(seed: u64) -> Self {
        let mut rng = Rng::new(seed);
        let shape = Shape::random(&mut rng);
        Self { seed, history: history::random(&mut rng, &shape), shape }
    }

    /// Leaves out each event without which the same law is broken in the same way.
    fn shortened(mut self, kind: &str) -> Self {
        for index in (0..self.history.len()).rev() {
            let left_out = self.history.remove(index);
            if play(&self.shape, &self.history, self.seed).breach.is_none_or(|breach| breach.kind() != kind) {
                self.history.insert(index, left_out);
            }
        }
        self
    }

    fn report(&self) -> String {
        let site = play(&self.shape, &self.history, self.seed);
        format!("HATUI_SEED={} {:?}\n{}\n{:?}\n", self.seed, self.shape, site.log.join("\n"), site.breach)
    }
}

#[derive(Default)]
struct Tally {
    reached: BTreeMap<Reached, u64>,
    /// The seeds, by the kind of their breach.
    failures: BTreeMap<String, BTreeSet<u64>>,
}

fn play_all(seeds: Range<u64>) -> Tally {
    let tally = Mutex::new(Tally::default());
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| {
        for first in 0..threads {
            let own = seeds.clone().skip(first).step_by(threads);
            scope.spawn(|| own.for_each(|seed| play_seed(seed, &tally)));
        }
    });
    tally.into_inner().unwrap()
}

fn play_seed(seed: u64, tally: &Mutex<Tally>) {
    let case = Case::random(seed);
    let site = std::panic::catch_unwind(|| play(&case.shape, &case.history, seed))
        .unwrap_or_else(|_| panic!("HATUI_SEED={seed}"));
    let mut tally = tally.lock().unwrap();
    for reached in site.reached {
        *tally.reached.entry(reached).or_default() += 1;
    }
    if let Some(breach) = site.breach {
        tally.failures.entry(breach.kind()).or_default().insert(seed);
    }
}

fn chosen_seeds() -> Option<Range<u64>> {
    let text = std::env::var("HATUI_SEED").ok()?;
    let mut numbers = text.split("..").map(|number| number.parse::<u64>().unwrap());
    let first = numbers.next()?;
    Some(first..numbers.next().unwrap_or(first + 1))
}

#[test]
fn random_histories_keep_the_laws() {
    let is_long = std::env::var_os("HATUI_LONG").is_some();
    let histories = if is_long { LONG_HISTORIES } else { case_count(6, COVERING_HISTORIES).into() };
    let Tally { reached, failures } = play_all(chosen_seeds().unwrap_or(first_seed()..first_seed() + histories));
    for (kind, seeds) in &failures {
        println!("{}", Case::random(*seeds.first().unwrap()).shortened(kind).report());
    }
    for (kind, seeds) in &failures {
        println!("broken {} times: {kind}: {:?}", seeds.len(), seeds.iter().take(20).collect::<Vec<_>>());
    }
    println!("histories that reached: {reached:?}");
    assert!(failures.is_empty(), "a law is broken");
    let due = Reached::COMMON.iter().chain(Reached::RARE.iter().filter(|_| is_long));
    for kind in due.filter(|_| chosen_seeds().is_none() && histories >= COVERING_HISTORIES.into()) {
        assert!(reached.get(kind).is_some_and(|count| *count > histories / 200), "too few histories reach {kind:?}");
    }
}

fn assert_lawful(shape: &Shape, history: &[Occurrence], due: Reached) {
    let site = play(shape, history, 1);
    assert!(site.breach.is_none() && site.reached.contains(&due), "{}\n{:?}", site.log.join("\n"), site.breach);
}

#[test]
fn returning_survivor_does_not_outrank_the_cluster_that_has_served_since() {
    let history =
        [Die(vec![2]), Die(vec![0, 1]), Boot(vec![2]), Recover, Die(vec![2]), Boot(vec![0, 1]), Recover, Configure];
    assert_lawful(&Shape::plain(3, &[0, 2]), &history, Reached::WritesGivenUp);
}

#[test]
fn start_does_not_fence_a_node_with_a_mount_by_hand() {
    let history = [Run(Command::Stop, None), MountByHand { volume: 0 }, Run(Command::Start, None)];
    assert_lawful(&Shape::plain(2, &[0, 1]), &history, Reached::MountedByHand);
}

#[test]
fn stop_does_not_fence_a_node_whose_mount_by_hand_has_outlasted_a_maintenance() {
    let history = [
        Occurrence::Maintenance,
        Die(vec![0, 1]),
        Boot(vec![0, 1]),
        MountByHand { volume: 0 },
        Run(Command::Start, None),
        Recover,
        Run(Command::Stop, None),
    ];
    let site = play(&Shape::plain(2, &[0, 1]), &history, 1);
    let log = site.log.join("\n");
    assert!(site.breach.is_none() && log.contains("also unmounts /mnt"), "{log}\n{:?}", site.breach);
}

#[test]
fn survivor_in_standby_or_maintenance_is_promised_no_service() {
    for obstacle in [Run(Command::Standby(1), None), Occurrence::Maintenance] {
        let history = [obstacle, Die(vec![0, 1]), Boot(vec![1]), Run(Command::Survive, None), Recover];
        assert_lawful(&Shape::plain(2, &[0, 1]), &history, Reached::Survived);
    }
}

#[test]
fn two_survivors_with_one_copy_recover() {
    let history = [Die(vec![0, 1, 2]), Boot(vec![1, 2]), Recover];
    assert_lawful(&Shape::plain(3, &[0, 1]), &history, Reached::SeveralSurvived);
}

#[test]
fn copies_that_were_fenced_one_by_one_are_not_current_by_their_majority() {
    let mut shape = Shape::plain(5, &[0, 1, 2]);
    shape.volumes[0].protection = shape::Protection::QuorumAndFenceHandler;
    let history = [Die(vec![1]), Die(vec![2]), Die(vec![0, 3, 4]), Boot(vec![1, 2]), Recover];
    assert_lawful(&shape, &history, Reached::WritesGivenUp);
}

#[test]
fn two_halves_are_not_both_current() {
    let mut shape = Shape::plain(4, &[0, 1, 2, 3]);
    shape.volumes[0].protection = shape::Protection::QuorumAndRedundancy;
    let history = [Die(vec![0, 1, 2, 3]), Boot(vec![1, 3]), Recover, Die(vec![1, 3]), Boot(vec![0, 2]), Recover];
    assert_lawful(&shape, &history, Reached::WritesGivenUp);
}

#[test]
fn start_and_survive_use_only_the_copy_that_a_stop_during_a_resync_has_named() {
    for (returning, expected) in [
        (vec![0, 1], "vol0: the newest copy is on n0"),
        (vec![0], "the copy of vol0 on n0 is current"),
        (vec![1], "only n0 can have a complete copy"),
    ] {
        let history = [Occurrence::StopDuringResync { volume: 0 }, Die(vec![0, 1]), Boot(returning), Recover];
        let site = play(&Shape::plain(2, &[0, 1]), &history, 1);
        let log = site.log.join("\n");
        assert!(site.breach.is_none() && log.contains(expected), "{expected}\n{log}\n{:?}", site.breach);
        assert_eq!(log.matches("the only complete copy of vol0 is on n0").count(), 2, "preview and verdict\n{log}");
    }
}
