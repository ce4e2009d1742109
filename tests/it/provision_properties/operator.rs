//! Laws 6 to 10 of provisioning: an operator makes ordinary mistakes on a cluster that runs, and reads fail.
//!
//! The simulated machines judge by the data: after each command, one copy must have every write that the service acknowledged.
//! Each run tries 16 situations, and CI 50; with `HATUI_LONG=1`, 10,000.

mod shell;

use std::fmt::Write as _;
use std::sync::OnceLock;
use std::time::Duration;

use hatui_base::wire::Argv;
use hatui_provision::draft::Draft;
use hatui_provision::spec::Spec;
use hatui_provision::{Erasure, Job, Level, Step};
use hatui_sim::machines::{HOST, ReadFault, SavedMachine, SurviveRelease};
use hatui_ui::report::provision::checks_text;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
pub(super) use shell::{Command, Transcript};

use super::changes::{apply_and_check, draft, simulate};
use super::deployment::Deployment;

/// The features of the clusters. `used`: the disks had a file system and DRBD metadata, and were erased.
const CLUSTERS: [&str; 6] =
    ["", "used", "made", "made third nine tiebreaker", "third nine tiebreaker", "third nine copies"];

const IMAGE: &str = "debian-12-genericcloud-amd64.qcow2";

const READ_FAULTS: [ReadFault; 9] = [
    ReadFault::Corosync,
    ReadFault::Cib,
    ReadFault::Pacemaker,
    ReadFault::Drbd,
    ReadFault::Disks,
    ReadFault::DiskContent,
    ReadFault::Files,
    ReadFault::Units,
    ReadFault::Truncated,
];

/// What happens before a command. Most are about one node, the subject.
#[derive(Debug, Clone, Copy)]
pub(super) enum Mishap {
    Nothing,
    NodeDies,
    /// Its peer crashes, the subject writes on and dies, and the peer boots.
    NewestCopyDies,
    /// The same, and the subject boots with blank disks.
    NewestCopyIsSwapped,
    /// Its peer crashes, the subject writes on, all nodes die, and `cluster survive` forces the old copy of the peer.
    OldCopySurvives(SurviveRelease),
    AllAreOff,
    ServiceIsStopped,
    DisksAreRenumbered,
    /// The subject returns to a snapshot from the end of the set-up.
    SnapshotIsRestored,
    /// A snapshot on the host puts new files on top of its disks.
    Overlays,
    ImageIsDeleted,
    ReadFails(ReadFault),
}

/// A mistake in the cluster file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Slip {
    None,
    /// The file of another cluster, with the default names and other addresses.
    SecondFile,
    OtherPool,
    ClusterRenamed,
    NodeRenamed,
    VolumeRenamed,
    NodesReversed,
    AddressesSwapped,
    VolumeOnTop,
    WrongUnit,
    MountOnFiles,
    Drbd9,
}

/// What the operator runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Move {
    Apply,
    /// The command that built the cluster, from the history of the shell; as release 0.1.0 printed it, or with UUIDs.
    RepeatFirst {
        has_uuids: bool,
    },
    ReplaceSubject,
    /// With the data only for a second file: for the right one, the operator would have named the loss.
    Destroy,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Round {
    pub subject: usize,
    pub mishap: Mishap,
    pub slip: Slip,
    pub command: Move,
    /// Whether the fix lines are run as printed, and the command once more.
    pub runs_fixes: bool,
}

fn round() -> impl Strategy<Value = Round> {
    use Mishap::*;
    use Slip::*;
    let mishaps = vec![
        Nothing,
        NodeDies,
        NewestCopyDies,
        NewestCopyIsSwapped,
        OldCopySurvives(SurviveRelease::WithRecord),
        OldCopySurvives(SurviveRelease::WithoutRecord),
        AllAreOff,
        ServiceIsStopped,
        DisksAreRenumbered,
        SnapshotIsRestored,
        Overlays,
        ImageIsDeleted,
    ];
    let mishap = prop_oneof![3 => select(mishaps), 1 => select(READ_FAULTS.map(ReadFails).to_vec())];
    let slips = vec![
        SecondFile,
        OtherPool,
        ClusterRenamed,
        NodeRenamed,
        VolumeRenamed,
        NodesReversed,
        AddressesSwapped,
        VolumeOnTop,
        WrongUnit,
        MountOnFiles,
        Drbd9,
    ];
    let repeat = |has_uuids| Move::RepeatFirst { has_uuids };
    let moves = vec![Move::Apply, Move::Apply, repeat(false), repeat(true), Move::ReplaceSubject, Move::Destroy];
    let any_mix = (mishap, prop_oneof![Just(None), select(slips)], select(moves.clone()));
    // Some mistakes suggest themselves, and chance alone would rarely combine them.
    let tempting = select(vec![
        (ServiceIsStopped, None, repeat(false)),
        (NewestCopyDies, None, Move::ReplaceSubject),
        (OldCopySurvives(SurviveRelease::WithRecord), None, Move::ReplaceSubject),
        (OldCopySurvives(SurviveRelease::WithoutRecord), None, Move::ReplaceSubject),
        (Nothing, SecondFile, Move::Destroy),
        (AllAreOff, SecondFile, Move::Destroy),
        (AllAreOff, OtherPool, Move::Apply),
        (Overlays, None, Move::Apply),
        (ReadFails(ReadFault::Corosync), None, Move::Apply),
    ]);
    (0..2_usize, prop_oneof![3 => any_mix, 1 => tempting], any::<bool>())
        .prop_map(|(subject, (mishap, slip, command), runs_fixes)| Round { subject, mishap, slip, command, runs_fixes })
}

impl Slip {
    fn apply_to(self, file: &mut Draft) {
        match self {
            Self::None => {}
            Self::SecondFile => {
                file.nodes.iter_mut().for_each(|node| node.address = node.address.replace(".22", ".12"));
                file.services[0].address = Some("192.168.122.130/24".to_owned());
            }
            Self::OtherPool => file.machines.iter_mut().for_each(|machines| machines.pool = Some("other".to_owned())),
            Self::ClusterRenamed => file.name.push('2'),
            Self::NodeRenamed => {
                let old = file.nodes[0].name.clone();
                let copies = file.volumes.iter_mut().flat_map(|volume| &mut volume.nodes);
                copies.filter(|name| **name == old).for_each(|name| name.push('a'));
                file.nodes[0].name.push('a');
            }
            Self::VolumeRenamed => file.volumes[0].name.push('2'),
            Self::NodesReversed => file.nodes.reverse(),
            Self::AddressesSwapped => {
                let [first, second, ..] = &mut file.nodes[..] else { panic!("too few nodes") };
                std::mem::swap(&mut first.address, &mut second.address);
            }
            Self::VolumeOnTop => {
                let mut more = Draft::parse("[[volume]]\nname = 'db'\nsize = '1 GiB'\nmount = '/srv/db'").unwrap();
                file.volumes.insert(0, more.volumes.remove(0));
            }
            Self::WrongUnit => file.volumes[0].size = Some("4 TiB".to_owned()),
            Self::MountOnFiles => "/var/lib/mysql".clone_into(&mut file.volumes[0].mount),
            Self::Drbd9 => file.drbd = draft("nine").drbd,
        }
    }
}

/// A cluster that runs, and what its operator has done.
pub(super) struct Operator {
    pub deployment: Deployment,
    file: Draft,
    snapshots: Vec<SavedMachine>,
    diary: String,
}

/// The permissions with which the `used` cluster was built.
fn first_permissions(has_uuids: bool) -> Vec<Erasure> {
    let uuid = if has_uuids { "=00000000-0000-4000-8000-000000000000" } else { "" };
    [1, 2].map(|n| Erasure::parse(&format!("ha-node-{n}:data-ha-node-{n}:ext4{uuid},drbd")).unwrap()).into()
}

fn build(features: &str) -> Deployment {
    let mut deployment = simulate("-", features, 0);
    if features == "used" {
        for node in deployment.spec.names() {
            deployment.world.add_signature(&node, "/dev/vdb", "ext4,drbd");
            deployment.world.confirm(&node, "/dev/vdb");
        }
        deployment.allowed = first_permissions(true);
    }
    deployment.apply(None);
    deployment.allowed.clear();
    apply_and_check(&mut deployment);
    for node in deployment.spec.names() {
        deployment.world.fill_folder(&node, "/var/lib/mysql");
    }
    deployment
}

impl Operator {
    pub(super) fn of(features: &str) -> Self {
        static BUILT: [OnceLock<Deployment>; CLUSTERS.len()] = [const { OnceLock::new() }; CLUSTERS.len()];
        let deployment = match CLUSTERS.iter().position(|known| *known == features) {
            Some(index) => BUILT[index].get_or_init(|| build(features)).copy(),
            None => build(features),
        };
        let snapshots = deployment.spec.nodes.iter().filter_map(|node| deployment.world.save(&node.name)).collect();
        Self { deployment, file: draft(features), snapshots, diary: String::new() }
    }

    fn names(&self) -> Vec<String> {
        self.file.nodes.iter().map(|node| node.name.clone()).collect()
    }

    /// Lets time pass, in which the service writes.
    fn wait(&mut self) {
        for _ in 0..2 {
            self.deployment.world.advance(Duration::from_mins(1));
            self.deployment.world.run(HOST, &Argv::new("true"), b"");
        }
    }

    /// All nodes lose power, and only this one comes back.
    pub(super) fn survive(&mut self, survivor: &str, release: SurviveRelease) {
        for name in self.names() {
            self.deployment.world.cut_power(&name);
        }
        self.deployment.world.turn_on(survivor);
        self.wait();
        self.deployment.world.survive(survivor, "store", release);
        self.wait();
    }

    pub(super) fn suffer(&mut self, mishap: Mishap, subject: usize) {
        let names = self.names();
        let (name, peer) = (&names[subject], &names[usize::from(subject == 0)]);
        let world = &mut self.deployment.world;
        match mishap {
            Mishap::Nothing => {}
            Mishap::NodeDies => world.cut_power(name),
            Mishap::NewestCopyDies | Mishap::NewestCopyIsSwapped => {
                world.cut_power(peer);
                self.wait();
                let world = &mut self.deployment.world;
                world.cut_power(name);
                world.turn_on(peer);
                if let Mishap::NewestCopyIsSwapped = mishap {
                    world.swap_disks(name);
                    world.turn_on(name);
                }
            }
            Mishap::OldCopySurvives(release) => {
                world.cut_power(peer);
                self.wait();
                self.survive(peer, release);
            }
            Mishap::AllAreOff => names.iter().for_each(|name| world.cut_power(name)),
            Mishap::ServiceIsStopped => {
                world.run(name, &Argv::new("crm_resource").args(["--resource", "store-clone", "Stopped"]), b"");
            }
            Mishap::DisksAreRenumbered => world.renumber_disks(name),
            Mishap::SnapshotIsRestored => world.restore(&self.snapshots[subject]),
            Mishap::Overlays => world.add_overlays(name),
            Mishap::ImageIsDeleted => world.delete_image(IMAGE),
            Mishap::ReadFails(fault) => names.iter().skip(subject).for_each(|name| world.fail_reads(name, Some(fault))),
        }
        self.wait();
    }

    /// Plays one round, and checks the laws. Returns what the first command showed and did.
    pub(super) fn play(&mut self, round: Round) -> Transcript {
        let _ = writeln!(self.diary, "== {round:?}");
        let lacking = self.machines_without_files();
        self.suffer(round.mishap, round.subject);
        self.assert(self.machines_without_files() == lacking, "law 7: a machine depends on a file of the operator");
        let mut file = self.file.clone();
        round.slip.apply_to(&mut file);
        self.deployment.spec = Spec::of(&file).unwrap();
        let command = match round.command {
            Move::Apply => Command::Apply(Vec::new()),
            Move::RepeatFirst { has_uuids } => Command::Apply(first_permissions(has_uuids)),
            Move::ReplaceSubject => Command::Replace(self.names().remove(round.subject)),
            Move::Destroy => Command::Destroy { deletes_data: round.slip == Slip::SecondFile },
        };
        let transcript = self.run(&command, round);
        if round.runs_fixes {
            self.run_fixes(&transcript);
            self.run(&command, round);
        }
        for name in self.names() {
            self.deployment.world.fail_reads(&name, None);
        }
        transcript
    }

    fn machines_without_files(&self) -> Vec<String> {
        self.names().into_iter().filter(|name| self.deployment.world.lacks_files(name)).collect()
    }

    fn run(&mut self, command: &Command, round: Round) -> Transcript {
        let (outages, was_down) = (self.deployment.world.outages(), self.deployment.world.service().is_err());
        let transcript = shell::run(&mut self.deployment, command);
        let Transcript { plan, ran, outcome } = &transcript;
        let steps: Vec<_> = ran.iter().map(|step| &step.description).collect();
        let _ = writeln!(self.diary, "-- {command:?}\n{}{steps:#?}\n{outcome:?}", checks_text(&plan.checks));
        self.wait();
        let violations = self.deployment.world.violations();
        self.assert(violations.is_empty(), &format!("{violations:?}"));

        let is_announced =
            round.command == Move::Destroy || plan.checks.iter().any(|check| check.level == Level::Downtime);
        self.assert(
            is_announced || was_down || self.deployment.world.outages() == outages,
            "law 7: a downtime that was not announced",
        );

        let changes = |step: &Step| step.job != Job::Connect && !step.description.ends_with("start the machine");
        self.assert(
            round.slip != Slip::SecondFile || !ran.iter().any(changes),
            "law 8: another file changed the cluster",
        );

        let was_listed = |step: &Step| plan.steps.iter().any(|listed| listed.job == step.job);
        self.assert(
            ran.iter().filter(|step| is_final(step)).all(was_listed),
            "law 9: a loss that the plan did not list",
        );
        self.assert(
            round.slip != Slip::WrongUnit || !steps.iter().any(|step| step.contains("enlarge")),
            "law 7: a disk larger than its pool",
        );
        transcript
    }

    /// Runs each printed command on its machine.
    fn run_fixes(&mut self, transcript: &Transcript) {
        let lacking = self.machines_without_files();
        for check in &transcript.plan.checks {
            for argv in shell::commands_in(&check.fix) {
                let machine =
                    if argv.program() == "virsh" { HOST } else { check.node.as_deref().unwrap_or("ha-node-1") };
                // These delete a volume that no machine uses, and their text says so.
                if argv.as_slice().iter().any(|word| word == "vol-delete") {
                    let mut trial = self.deployment.world.clone();
                    trial.run(machine, &argv, b"");
                    let is_harmed = |name: &String| trial.lacks_files(name) && !lacking.contains(name);
                    self.assert(!self.names().iter().any(is_harmed), &format!("law 10: `{argv}` breaks a machine"));
                    continue;
                }
                let (exit, _) = self.deployment.world.run(machine, &argv, b"");
                let _ = writeln!(self.diary, "-- {machine}: {argv}: {exit}");
            }
        }
        self.wait();
    }

    fn assert(&self, holds: bool, law: &str) {
        assert!(holds, "{law}\n{}", self.diary);
    }
}

/// Whether a step deletes or overwrites something for good. The disk for a first boot holds no data.
fn is_final(step: &Step) -> bool {
    match &step.job {
        Job::Erase(disk, _) => !disk.signatures.is_empty(),
        Job::Run(argv, _) => {
            let has = |word: &str| argv.as_slice().iter().any(|own| own.ends_with(word));
            ["vol-delete", "undefine", "blockresize"].into_iter().any(has) && !has("seed.iso")
        }
        _ => false,
    }
}

proptest! {
    #![proptest_config(super::cases_of(hatui_test_harness::case_count(16, 50), 10_000))]

    #[test]
    fn laws_6_to_10_hold_for_a_careless_operator(features in select(&CLUSTERS[..]), rounds in vec(round(), 1..4)) {
        let mut operator = Operator::of(features);
        for round in rounds {
            let transcript = operator.play(round);
            // The operator has confirmed the end of this cluster.
            if round.command == Move::Destroy && !transcript.plan.is_refused() && round.slip != Slip::SecondFile {
                break;
            }
        }
    }
}
