//! `hatui::provision` of release 0.1.0.

use super::*;

#[rustfmt::skip]
async fn release_0_1() {
    { use provision as _; }
    let _: provision::Draft = provision::adopt(any::<&provision::Facts>());
    let _: Option<(String, String)> = provision::adoption_obstacle(any::<&provision::Facts>());
    { use provision::Apply as _; }
    let _: provision::Apply = provision::Apply::new(any::<Vec<String>>(), any::<provision::PlanFn>());
    let _: Vec<provision::ApplyOrder> = provision::Apply::read(any::<&mut provision::Apply>(), any::<&provision::Facts>(), any::<wire::Stamp>());
    let _: () = provision::Apply::says(any::<&mut provision::Apply>(), any::<action::RunTag>(), any::<&[u8]>());
    let _: Vec<provision::ApplyOrder> = provision::Apply::ended(any::<&mut provision::Apply>(), any::<action::RunTag>(), any::<&wire::Exit>(), any::<&str>(), any::<wire::Stamp>());
    let _: Vec<provision::ApplyOrder> = provision::Apply::tick(any::<&mut provision::Apply>(), any::<wire::Stamp>());
    let _: Vec<provision::ApplyOrder> = provision::Apply::cancel(any::<&mut provision::Apply>(), any::<wire::Stamp>());
    let _: Option<&provision::Outcome> = provision::Apply::outcome(any::<&provision::Apply>());
    let _: bool = provision::Apply::is_new(any::<&provision::Apply>());
    let _: Vec<provision::Current<'_>> = provision::Apply::running(any::<&provision::Apply>());
    let _: Option<(&str, wire::Stamp)> = provision::Apply::held(any::<&provision::Apply>());
    let _: Vec<(provision::Phase, Duration)> = provision::Apply::times(any::<&provision::Apply>(), any::<wire::Stamp>());
    { use provision::ApplyOrder as _; }
    let _ = provision::ApplyOrder::Read;
    let _ = provision::ApplyOrder::Run { tag: any::<action::RunTag>(), step: any::<Box<provision::Step>>(), deadline: any::<Duration>() };
    { use provision::Current as _; }
    let _: &provision::Step = any::<provision::Current<'_>>().step;
    let _: wire::Stamp = any::<provision::Current<'_>>().since;
    let _: &[u8] = any::<provision::Current<'_>>().line;
    { use provision::Outcome as _; }
    let _ = provision::Outcome::Done;
    let _ = provision::Outcome::Refused(any::<Vec<provision::Check>>());
    let _ = provision::Outcome::Unknown(any::<String>());
    let _ = provision::Outcome::Failed(any::<String>());
    let _ = provision::Outcome::Cancelled;
    { use provision::PlanFn as _; }
    { use provision::CorosyncDraft as _; }
    let _: Option<String> = any::<provision::CorosyncDraft>().transport;
    let _: Option<u32> = any::<provision::CorosyncDraft>().token;
    let _: Option<String> = any::<provision::CorosyncDraft>().qdevice;
    { use provision::Draft as _; }
    let _: String = any::<provision::Draft>().name;
    let _: bool = any::<provision::Draft>().adopted;
    let _: Option<provision::MachinesDraft> = any::<provision::Draft>().machines;
    let _: Vec<provision::NodeDraft> = any::<provision::Draft>().nodes;
    let _: Vec<provision::VolumeDraft> = any::<provision::Draft>().volumes;
    let _: Vec<provision::ServiceDraft> = any::<provision::Draft>().services;
    let _: Option<provision::CorosyncDraft> = any::<provision::Draft>().corosync;
    let _: Option<provision::FencingDraft> = any::<provision::Draft>().fencing;
    let _: Vec<provision::FenceDraft> = any::<provision::Draft>().fences;
    let _: Option<provision::SbdDraft> = any::<provision::Draft>().sbd;
    let _: Option<provision::DrbdDraft> = any::<provision::Draft>().drbd;
    let _: BTreeMap<String, String> = any::<provision::Draft>().other;
    let _: Result<provision::Draft, provision::Wrong> = provision::Draft::parse(any::<&str>());
    let _: String = provision::Draft::text(any::<&provision::Draft>());
    { use provision::DrbdDraft as _; }
    let _: String = any::<provision::DrbdDraft>().version;
    let _: Option<String> = any::<provision::DrbdDraft>().git;
    let _: Option<String> = any::<provision::DrbdDraft>().tag;
    let _: Option<String> = any::<provision::DrbdDraft>().tarball;
    let _: Option<String> = any::<provision::DrbdDraft>().sha256;
    let _: Vec<String> = any::<provision::DrbdDraft>().packages;
    { use provision::FenceDraft as _; }
    let _: String = any::<provision::FenceDraft>().name;
    let _: Option<u8> = any::<provision::FenceDraft>().level;
    let _: String = any::<provision::FenceDraft>().agent;
    let _: BTreeMap<String, String> = any::<provision::FenceDraft>().parameters;
    let _: BTreeMap<String, BTreeMap<String, String>> = any::<provision::FenceDraft>().nodes;
    { use provision::FencingDraft as _; }
    let _: String = any::<provision::FencingDraft>().agent;
    let _: BTreeMap<String, String> = any::<provision::FencingDraft>().parameters;
    { use provision::MachinesDraft as _; }
    let _: String = any::<provision::MachinesDraft>().libvirt;
    let _: String = any::<provision::MachinesDraft>().image;
    let _: Option<String> = any::<provision::MachinesDraft>().installer;
    let _: Option<String> = any::<provision::MachinesDraft>().gateway;
    let _: Option<String> = any::<provision::MachinesDraft>().memory;
    let _: Option<u8> = any::<provision::MachinesDraft>().cpus;
    let _: Option<String> = any::<provision::MachinesDraft>().disk;
    let _: Option<String> = any::<provision::MachinesDraft>().network;
    let _: Option<String> = any::<provision::MachinesDraft>().pool;
    { use provision::NodeDraft as _; }
    let _: String = any::<provision::NodeDraft>().name;
    let _: String = any::<provision::NodeDraft>().address;
    let _: Option<String> = any::<provision::NodeDraft>().user;
    let _: Option<String> = any::<provision::NodeDraft>().ssh;
    let _: Option<String> = any::<provision::NodeDraft>().link;
    let _: Option<String> = any::<provision::NodeDraft>().disk;
    let _: Option<String> = any::<provision::NodeDraft>().libvirt;
    let _: bool = any::<provision::NodeDraft>().remove;
    let _: BTreeMap<String, String> = any::<provision::NodeDraft>().disks;
    let _: BTreeMap<String, String> = any::<provision::NodeDraft>().fence;
    { use provision::SbdDraft as _; }
    let _: Vec<String> = any::<provision::SbdDraft>().devices;
    let _: Option<u32> = any::<provision::SbdDraft>().timeout;
    let _: bool = any::<provision::SbdDraft>().softdog;
    { use provision::ServiceDraft as _; }
    let _: Option<String> = any::<provision::ServiceDraft>().volume;
    let _: Option<String> = any::<provision::ServiceDraft>().address;
    let _: Vec<String> = any::<provision::ServiceDraft>().units;
    let _: Vec<String> = any::<provision::ServiceDraft>().packages;
    let _: Option<u32> = any::<provision::ServiceDraft>().timeout;
    { use provision::VolumeDraft as _; }
    let _: String = any::<provision::VolumeDraft>().name;
    let _: Option<String> = any::<provision::VolumeDraft>().size;
    let _: String = any::<provision::VolumeDraft>().mount;
    let _: Option<String> = any::<provision::VolumeDraft>().filesystem;
    let _: Vec<String> = any::<provision::VolumeDraft>().nodes;
    let _: Option<String> = any::<provision::VolumeDraft>().tiebreaker;
    let _: bool = any::<provision::VolumeDraft>().remove;
    { use provision::Erasure as _; }
    let _: String = any::<provision::Erasure>().node;
    let _: String = any::<provision::Erasure>().disk;
    let _: Vec<String> = any::<provision::Erasure>().signatures;
    let _: bool = any::<provision::Erasure>().keeps;
    let _: provision::Erasure = provision::Erasure::of(any::<&str>(), any::<&provision::Disk>());
    let _: Option<provision::Erasure> = provision::Erasure::parse(any::<&str>());
    let _: provision::Plan = provision::plan_erasing(any::<&provision::Spec>(), any::<&provision::Facts>(), any::<&[provision::Erasure]>());
    { use provision::Address as _; }
    let _: String = any::<provision::Address>().device;
    let _: String = any::<provision::Address>().mac;
    let _: provision::Net = any::<provision::Address>().net;
    { use provision::Disk as _; }
    let _: String = any::<provision::Disk>().path;
    let _: String = any::<provision::Disk>().link;
    let _: Vec<String> = any::<provision::Disk>().aliases;
    let _: u64 = any::<provision::Disk>().filled;
    let _: bool = any::<provision::Disk>().is_imported;
    let _: String = any::<provision::Disk>().serial;
    let _: u64 = any::<provision::Disk>().size;
    let _: String = any::<provision::Disk>().kind;
    let _: Vec<String> = any::<provision::Disk>().signatures;
    let _: Vec<String> = any::<provision::Disk>().used;
    let _: bool = provision::Disk::is_named(any::<&provision::Disk>(), any::<&str>());
    let _: &str = provision::Disk::lasting_name(any::<&provision::Disk>());
    let _: bool = provision::Disk::has_metadata(any::<&provision::Disk>());
    let _: bool = provision::Disk::is_free(any::<&provision::Disk>());
    { use provision::Domain as _; }
    let _: bool = any::<provision::Domain>().running;
    let _: Option<String> = any::<provision::Domain>().cluster;
    let _: String = any::<provision::Domain>().host_key;
    let _: BTreeMap<String, String> = any::<provision::Domain>().disks;
    { use provision::Drbd as _; }
    let _: String = any::<provision::Drbd>().module;
    let _: BTreeMap<String, String> = any::<provision::Drbd>().kernels;
    let _: BTreeMap<String, provision::Replica> = any::<provision::Drbd>().replicas;
    { use provision::Facts as _; }
    let _: Vec<provision::Seen<provision::Host>> = any::<provision::Facts>().hosts;
    let _: Vec<provision::Seen<provision::Machine>> = any::<provision::Facts>().nodes;
    let _: BTreeMap<provision::Place, provision::Seen<provision::Machine>> = any::<provision::Facts>().others;
    let _: provision::Fresh = any::<provision::Facts>().fresh;
    let _: BTreeMap<provision::Secret, String> = any::<provision::Facts>().secrets;
    let _: Option<&str> = provision::Facts::busy(any::<&provision::Facts>());
    let _: Option<&provision::Host> = provision::Facts::host(any::<&provision::Facts>(), any::<usize>());
    let _: Option<&provision::Machine> = provision::Facts::machine(any::<&provision::Facts>(), any::<provision::Place>());
    let _: () = provision::Facts::add(any::<&mut provision::Facts>(), any::<provision::Place>(), any::<provision::Seen<provision::Machine>>());
    { use provision::File as _; }
    let _: String = any::<provision::File>().sum;
    let _: Option<String> = any::<provision::File>().written;
    let _: Option<String> = any::<provision::File>().text;
    { use provision::Fresh as _; }
    let _: Vec<String> = any::<provision::Fresh>().logins;
    let _: BTreeMap<String, provision::KeyPair> = any::<provision::Fresh>().host_keys;
    let _: provision::KeyPair = any::<provision::Fresh>().fence_key;
    let _: provision::Input = any::<provision::Fresh>().authkey;
    { use provision::Host as _; }
    let _: provision::Machine = any::<provision::Host>().machine;
    let _: bool = any::<provision::Host>().kvm;
    let _: BTreeMap<String, provision::Domain> = any::<provision::Host>().domains;
    let _: BTreeMap<String, u64> = any::<provision::Host>().volumes;
    let _: String = any::<provision::Host>().pool;
    let _: Vec<provision::Net> = any::<provision::Host>().network;
    let _: BTreeMap<String, String> = any::<provision::Host>().keys;
    { use provision::KeyPair as _; }
    let _: provision::Input = any::<provision::KeyPair>().private;
    let _: String = any::<provision::KeyPair>().public;
    { use provision::Machine as _; }
    let _: String = any::<provision::Machine>().system;
    let _: String = any::<provision::Machine>().version;
    let _: String = any::<provision::Machine>().kernel;
    let _: String = any::<provision::Machine>().name;
    let _: String = any::<provision::Machine>().id;
    let _: String = any::<provision::Machine>().boot;
    let _: bool = any::<provision::Machine>().is_root;
    let _: Option<(Duration, Duration)> = any::<provision::Machine>().clock;
    let _: Option<bool> = any::<provision::Machine>().is_synchronised;
    let _: BTreeMap<String, String> = any::<provision::Machine>().packages;
    let _: bool = any::<provision::Machine>().packages_broken;
    let _: Vec<provision::Address> = any::<provision::Machine>().addresses;
    let _: BTreeMap<String, Vec<IpAddr>> = any::<provision::Machine>().names;
    let _: Vec<provision::Disk> = any::<provision::Machine>().disks;
    let _: BTreeMap<String, provision::Unit> = any::<provision::Machine>().units;
    let _: BTreeMap<String, provision::File> = any::<provision::Machine>().files;
    let _: Vec<u32> = any::<provision::Machine>().members;
    let _: bool = any::<provision::Machine>().quorate;
    let _: bool = any::<provision::Machine>().has_vote;
    let _: Vec<String> = any::<provision::Machine>().online;
    let _: Vec<String> = any::<provision::Machine>().unclean;
    let _: Vec<String> = any::<provision::Machine>().standby;
    let _: Vec<String> = any::<provision::Machine>().unfenced;
    let _: Vec<String> = any::<provision::Machine>().failed;
    let _: BTreeMap<String, Vec<provision::Parameter>> = any::<provision::Machine>().agents;
    let _: Option<String> = any::<provision::Machine>().watchdog;
    let _: Option<String> = any::<provision::Machine>().cib;
    let _: provision::Drbd = any::<provision::Machine>().drbd;
    let _: Vec<IpAddr> = any::<provision::Machine>().taken;
    let _: Option<String> = any::<provision::Machine>().busy;
    let _: Vec<(String, String)> = any::<provision::Machine>().unread;
    let _: Option<&str> = provision::Machine::text(any::<&provision::Machine>(), any::<&str>());
    let _: provision::Unit = provision::Machine::unit(any::<&provision::Machine>(), any::<&str>());
    let _: provision::Replica = provision::Machine::replica(any::<&provision::Machine>(), any::<&str>());
    let _: Option<&provision::Disk> = provision::Machine::disk(any::<&provision::Machine>(), any::<&str>());
    let _: bool = provision::Machine::has(any::<&provision::Machine>(), any::<IpAddr>());
    { use provision::Parameter as _; }
    let _: String = any::<provision::Parameter>().name;
    let _: String = any::<provision::Parameter>().old;
    let _: bool = any::<provision::Parameter>().is_required;
    { use provision::Replica as _; }
    let _: u8 = any::<provision::Replica>().format;
    let _: u8 = any::<provision::Replica>().peers;
    let _: bool = any::<provision::Replica>().is_new;
    let _: String = any::<provision::Replica>().role;
    let _: String = any::<provision::Replica>().disk;
    let _: String = any::<provision::Replica>().connection;
    let _: String = any::<provision::Replica>().filesystem;
    let _: u64 = any::<provision::Replica>().size;
    let _: bool = provision::Replica::is_up(any::<&provision::Replica>());
    let _: bool = provision::Replica::is_primary(any::<&provision::Replica>());
    let _: bool = provision::Replica::is_connected(any::<&provision::Replica>());
    let _: bool = provision::Replica::is_current(any::<&provision::Replica>());
    { use provision::Seen as _; }
    let _ = provision::Seen::<u8>::Absent;
    let _ = provision::Seen::<u8>::Unread(any::<String>());
    let _ = provision::Seen::<u8>::Read(any::<Box<u8>>());
    let _: Option<&u8> = <provision::Seen<u8>>::read(any::<&provision::Seen<u8>>());
    { use provision::Unit as _; }
    let _: bool = any::<provision::Unit>().enabled;
    let _: bool = any::<provision::Unit>().active;
    let _: wire::Argv = provision::facts_argv(any::<&str>(), any::<Option<&provision::Spec>>());
    let _: wire::Argv = provision::host_argv(any::<&str>(), any::<&provision::Spec>());
    let _: Result<provision::Host, String> = provision::read_host(any::<&str>(), any::<&[u8]>(), any::<wire::Stamp>(), any::<wire::Stamp>());
    let _: Result<provision::Machine, String> = provision::read_machine(any::<&str>(), any::<&[u8]>(), any::<wire::Stamp>(), any::<wire::Stamp>());
    { use provision::Blank as _; }
    let _: String = any::<provision::Blank>().path;
    let _: u64 = any::<provision::Blank>().size;
    let _: String = any::<provision::Blank>().serial;
    let _: Vec<String> = any::<provision::Blank>().signatures;
    let _: bool = any::<provision::Blank>().is_kept;
    { use provision::Input as _; }
    let _ = provision::Input::Empty;
    let _ = provision::Input::Text(any::<String>());
    let _ = provision::Input::Hidden(any::<Vec<u8>>());
    let _ = provision::Input::Secret(any::<provision::Secret>());
    { use provision::Job as _; }
    let _ = provision::Job::Run(any::<wire::Argv>(), any::<provision::Input>());
    let _ = provision::Job::Erase(any::<provision::Blank>(), any::<wire::Argv>());
    let _ = provision::Job::Install(any::<Vec<String>>());
    let _ = provision::Job::Write { path: any::<String>(), mode: any::<u32>(), content: any::<provision::Input>() };
    let _ = provision::Job::Remove(any::<Vec<String>>());
    let _ = provision::Job::Fetch { from: any::<provision::Place>(), argv: any::<wire::Argv>(), path: any::<String>(), mode: any::<u32>() };
    let _ = provision::Job::Await(any::<Duration>(), any::<wire::Argv>());
    let _ = provision::Job::Connect;
    let _: &provision::Input = provision::Job::input(any::<&provision::Job>());
    { use provision::Place as _; }
    let _ = provision::Place::Host(any::<usize>());
    let _ = provision::Place::Node(any::<usize>());
    let _ = provision::Place::Leaving(any::<usize>());
    let _ = provision::Place::Qnetd;
    let _: &str = provision::Place::name(any::<provision::Place>(), any::<&provision::Spec>());
    let _: Option<&provision::Node> = provision::Place::node(any::<provision::Place>(), any::<&provision::Spec>());
    let _: Option<wire::Argv> = provision::step_argv(any::<&str>(), any::<&provision::Job>());
    { use provision::Check as _; }
    let _: provision::Level = any::<provision::Check>().level;
    let _: provision::Section = any::<provision::Check>().section;
    let _: Option<String> = any::<provision::Check>().node;
    let _: String = any::<provision::Check>().what;
    let _: String = any::<provision::Check>().fix;
    { use provision::Level as _; }
    let _ = provision::Level::Unread;
    let _ = provision::Level::Refused;
    let _ = provision::Level::Downtime;
    let _ = provision::Level::Critical;
    let _ = provision::Level::Drift;
    let _ = provision::Level::Warning;
    let _ = provision::Level::Note;
    { use provision::Phase as _; }
    let _ = provision::Phase::Machines;
    let _ = provision::Phase::System;
    let _ = provision::Phase::Cluster;
    let _ = provision::Phase::Storage;
    let _ = provision::Phase::Service;
    let _: [provision::Phase; 5] = provision::Phase::ALL;
    let _: &str = provision::Phase::word(any::<provision::Phase>());
    { use provision::Plan as _; }
    let _: Vec<provision::Check> = any::<provision::Plan>().checks;
    let _: Vec<provision::Step> = any::<provision::Plan>().steps;
    let _: bool = any::<provision::Plan>().is_new;
    let _: Duration = provision::Plan::lasts(any::<&provision::Plan>());
    let _: bool = provision::Plan::is_refused(any::<&provision::Plan>());
    let _: provision::State = provision::Plan::state(any::<&provision::Plan>());
    let _: u8 = provision::Plan::exit_code(any::<&provision::Plan>());
    { use provision::Section as _; }
    let _ = provision::Section::Machines;
    let _ = provision::Section::Network;
    let _ = provision::Section::Storage;
    let _ = provision::Section::Service;
    let _ = provision::Section::Fencing;
    { use provision::State as _; }
    let _ = provision::State::Done;
    let _ = provision::State::Due;
    let _ = provision::State::Drifted;
    let _ = provision::State::Refused;
    let _ = provision::State::Unknown;
    let _: [provision::State; 5] = provision::State::ALL;
    let _: &str = provision::State::word(any::<provision::State>());
    let _: Option<provision::State> = provision::State::named(any::<&str>());
    { use provision::Step as _; }
    let _: provision::Phase = any::<provision::Step>().phase;
    let _: provision::Place = any::<provision::Step>().place;
    let _: String = any::<provision::Step>().words;
    let _: provision::Job = any::<provision::Step>().job;
    let _: Vec<usize> = any::<provision::Step>().after;
    let _: Duration = any::<provision::Step>().lasts;
    let _: provision::Plan = provision::destroy(any::<&provision::Spec>(), any::<&provision::Facts>(), any::<&[String]>());
    let _: provision::Host = provision::expected_host(any::<&provision::Spec>());
    let _: Option<&str> = provision::host_key(any::<&provision::Spec>(), any::<&provision::Facts>(), any::<&provision::Node>());
    let _: bool = provision::is_image(any::<&str>());
    let _: bool = provision::is_new_machine(any::<&provision::Spec>(), any::<&provision::Facts>(), any::<&provision::Node>());
    let _: bool = provision::is_proved(any::<&provision::Facts>());
    let _: bool = provision::is_recorded(any::<&provision::Facts>());
    let _: provision::Plan = provision::plan(any::<&provision::Spec>(), any::<&provision::Facts>());
    let _: Vec<provision::Step> = provision::record_proof(any::<&provision::Spec>(), any::<&provision::Facts>(), any::<&str>());
    let _: provision::Plan = provision::removal(any::<&provision::Spec>(), any::<&provision::Facts>(), any::<&[String]>());
    let _: Option<provision::Plan> = provision::replace(any::<&provision::Spec>(), any::<&provision::Facts>(), any::<&str>());
    { use provision::Part as _; }
    let _ = provision::Part::Move;
    let _ = provision::Part::FenceSecondary;
    let _ = provision::Part::FencePrimary;
    let _ = provision::Part::Power;
    let _ = provision::Part::Links;
    let _: [provision::Part; 5] = provision::Part::ALL;
    let _: &str = provision::Part::word(any::<provision::Part>());
    let _: Option<provision::Part> = provision::Part::named(any::<&str>());
    let _: String = provision::Part::outage(any::<provision::Part>());
    { use provision::Passed as _; }
    let _: String = any::<provision::Passed>().words;
    let _: Option<action::Downtime> = any::<provision::Passed>().down;
    let _: Duration = any::<provision::Passed>().pause;
    { use provision::Proof as _; }
    let _: provision::Proof = provision::Proof::new(any::<Arc<provision::Spec>>(), any::<provision::Facts>(), any::<&[provision::Part]>(), any::<wire::Stamp>());
    let _: &provision::Volume = provision::Proof::volume(any::<&provision::Proof>());
    let _: () = provision::Proof::hear(any::<&mut provision::Proof>(), any::<provision::ProofNews>(), any::<wire::Stamp>());
    let _: () = provision::Proof::cancel(any::<&mut provision::Proof>());
    let _: Option<provision::ProofOrder> = provision::Proof::look(any::<&mut provision::Proof>(), any::<action::Situation<'_>>(), any::<&action::Stopwatch>());
    let _: Option<&provision::ProofOutcome> = provision::Proof::outcome(any::<&provision::Proof>());
    let _: (&str, wire::Stamp, &str) = provision::Proof::progress(any::<&provision::Proof>());
    let _: &[provision::Passed] = provision::Proof::passed(any::<&provision::Proof>());
    let _: bool = provision::Proof::has_failed_over(any::<&provision::Proof>());
    let _: Vec<provision::Part> = provision::Proof::untested(any::<&provision::Proof>());
    let _: Vec<provision::Check> = provision::Proof::checks(any::<&provision::Proof>());
    let _: u64 = provision::Proof::records(any::<&provision::Proof>());
    let _: bool = provision::Proof::has_tested_devices(any::<&provision::Proof>());
    let _: Vec<provision::Step> = provision::Proof::cleaning(any::<&provision::Proof>());
    let _: u8 = provision::Proof::exit_code(any::<&provision::Proof>());
    { use provision::ProofNews as _; }
    let _ = provision::ProofNews::Ended(any::<Result<String, String>>());
    let _ = provision::ProofNews::Checked(any::<Result<Vec<String>, String>>());
    let _ = provision::ProofNews::Found(any::<u64>());
    let _ = provision::ProofNews::Wrote(any::<u64>());
    let _ = provision::ProofNews::Silent(any::<String>());
    { use provision::ProofOrder as _; }
    let _ = provision::ProofOrder::Act(any::<action::Intent>());
    let _ = provision::ProofOrder::Run(any::<Box<provision::Step>>());
    let _ = provision::ProofOrder::Check;
    let _ = provision::ProofOrder::Write(any::<usize>());
    { use provision::ProofOutcome as _; }
    let _ = provision::ProofOutcome::Proved;
    let _ = provision::ProofOutcome::Failed(any::<String>());
    let _ = provision::ProofOutcome::Unknown(any::<String>());
    let _ = provision::ProofOutcome::Cancelled;
    let _: wire::Argv = provision::writer_argv(any::<&str>());
    { use provision::Agent as _; }
    let _: String = any::<provision::Agent>().name;
    let _: BTreeMap<String, provision::Value> = any::<provision::Agent>().parameters;
    let _: BTreeMap<String, BTreeMap<String, provision::Value>> = any::<provision::Agent>().nodes;
    let _: [&str; 2] = provision::Agent::ACTION;
    let _: BTreeMap<&str, &provision::Value> = provision::Agent::parameters_of(any::<&provision::Agent>(), any::<&str>());
    let _: Option<[Option<&provision::Value>; 6]> = provision::Agent::outlet(any::<&provision::Agent>(), any::<&str>());
    let _: Option<&String> = provision::Agent::shared_with(any::<&provision::Agent>(), any::<&str>());
    let _: bool = provision::Agent::is_fabric(any::<&provision::Agent>());
    let _: bool = provision::Agent::is_ipmi(any::<&provision::Agent>());
    { use provision::Corosync as _; }
    let _: bool = any::<provision::Corosync>().udpu;
    let _: Duration = any::<provision::Corosync>().token;
    let _: Option<IpAddr> = any::<provision::Corosync>().qdevice;
    { use provision::Fence as _; }
    let _: String = any::<provision::Fence>().name;
    let _: u8 = any::<provision::Fence>().level;
    let _: provision::Agent = any::<provision::Fence>().agent;
    { use provision::Filesystem as _; }
    let _ = provision::Filesystem::Ext4;
    let _ = provision::Filesystem::Xfs;
    let _: &str = provision::Filesystem::word(any::<provision::Filesystem>());
    { use provision::Machines as _; }
    let _: Vec<Option<String>> = any::<provision::Machines>().hosts;
    let _: Option<String> = any::<provision::Machines>().installer;
    let _: Option<IpAddr> = any::<provision::Machines>().gateway;
    let _: String = any::<provision::Machines>().image;
    let _: u64 = any::<provision::Machines>().memory;
    let _: Option<u8> = any::<provision::Machines>().cpus;
    let _: u64 = any::<provision::Machines>().disk;
    let _: String = any::<provision::Machines>().network;
    let _: String = any::<provision::Machines>().pool;
    { use provision::Module as _; }
    let _: String = any::<provision::Module>().version;
    let _: provision::Source = any::<provision::Module>().source;
    { use provision::Net as _; }
    let _: IpAddr = any::<provision::Net>().address;
    let _: u8 = any::<provision::Net>().prefix;
    let _: Option<provision::Net> = provision::Net::parse(any::<&str>());
    let _: bool = provision::Net::contains(any::<provision::Net>(), any::<IpAddr>());
    { use provision::Node as _; }
    let _: String = any::<provision::Node>().name;
    let _: IpAddr = any::<provision::Node>().address;
    let _: String = any::<provision::Node>().user;
    let _: Option<String> = any::<provision::Node>().ssh;
    let _: Option<IpAddr> = any::<provision::Node>().link;
    let _: BTreeMap<String, String> = any::<provision::Node>().disks;
    let _: usize = any::<provision::Node>().host;
    let _: String = provision::Node::login(any::<&provision::Node>());
    { use provision::Sbd as _; }
    let _: Vec<String> = any::<provision::Sbd>().devices;
    let _: u32 = any::<provision::Sbd>().timeout;
    let _: bool = any::<provision::Sbd>().softdog;
    let _: bool = provision::Sbd::is_diskless(any::<&provision::Sbd>());
    { use provision::Secret as _; }
    let _ = provision::Secret::File(any::<String>());
    let _ = provision::Secret::Key(any::<String>());
    let _ = provision::Secret::Env(any::<String>());
    { use provision::Service as _; }
    let _: Option<provision::Net> = any::<provision::Service>().address;
    let _: Vec<String> = any::<provision::Service>().units;
    let _: Vec<String> = any::<provision::Service>().packages;
    let _: Option<u32> = any::<provision::Service>().timeout;
    { use provision::Source as _; }
    let _ = provision::Source::Git(any::<String>(), any::<String>());
    let _ = provision::Source::Tarball(any::<String>(), any::<String>());
    let _ = provision::Source::Packages(any::<Vec<String>>());
    { use provision::Spec as _; }
    let _: String = any::<provision::Spec>().name;
    let _: bool = any::<provision::Spec>().is_adopted;
    let _: Option<provision::Machines> = any::<provision::Spec>().machines;
    let _: Vec<provision::Node> = any::<provision::Spec>().nodes;
    let _: Vec<provision::Volume> = any::<provision::Spec>().volumes;
    let _: Vec<provision::Node> = any::<provision::Spec>().leaving;
    let _: Vec<String> = any::<provision::Spec>().removed;
    let _: provision::Corosync = any::<provision::Spec>().corosync;
    let _: Option<provision::Agent> = any::<provision::Spec>().fencing;
    let _: Vec<provision::Fence> = any::<provision::Spec>().fences;
    let _: Option<provision::Sbd> = any::<provision::Spec>().sbd;
    let _: Option<provision::Module> = any::<provision::Spec>().module;
    let _: BTreeMap<String, String> = any::<provision::Spec>().other;
    let _: Result<provision::Spec, Vec<provision::Wrong>> = provision::Spec::parse(any::<&str>());
    let _: Result<provision::Spec, Vec<provision::Wrong>> = provision::Spec::of(any::<&provision::Draft>());
    let _: Option<&provision::Node> = provision::Spec::node(any::<&provision::Spec>(), any::<&str>());
    let _: Vec<String> = provision::Spec::names(any::<&provision::Spec>());
    let _: Range<usize> = provision::Spec::each(any::<&provision::Spec>());
    let _: &[Option<String>] = provision::Spec::hosts(any::<&provision::Spec>());
    let _: Vec<provision::Place> = provision::Spec::places(any::<&provision::Spec>());
    let _: _ = provision::Spec::volume_names(any::<&provision::Spec>());
    let _: _ = provision::Spec::volumes_on(any::<&provision::Spec>(), any::<usize>());
    let _: bool = provision::Spec::is_pair(any::<&provision::Spec>());
    let _: bool = provision::Spec::fences_by_host(any::<&provision::Spec>());
    let _: bool = provision::Spec::has_fence_devices(any::<&provision::Spec>());
    let _: _ = provision::Spec::agents(any::<&provision::Spec>());
    let _: _ = provision::Spec::fence_parameters(any::<&provision::Spec>());
    let _: _ = provision::Spec::secrets(any::<&provision::Spec>());
    { use provision::Value as _; }
    let _ = provision::Value::Plain(any::<String>());
    let _ = provision::Value::Secret(any::<provision::Secret>());
    { use provision::Volume as _; }
    let _: String = any::<provision::Volume>().name;
    let _: Option<u64> = any::<provision::Volume>().size;
    let _: String = any::<provision::Volume>().mount;
    let _: provision::Filesystem = any::<provision::Volume>().filesystem;
    let _: Vec<usize> = any::<provision::Volume>().nodes;
    let _: Option<usize> = any::<provision::Volume>().tiebreaker;
    let _: provision::Service = any::<provision::Volume>().service;
    let _: Vec<usize> = provision::Volume::members(any::<&provision::Volume>());
    { use provision::Wrong as _; }
    let _: String = any::<provision::Wrong>().key;
    let _: String = any::<provision::Wrong>().node;
    let _: String = any::<provision::Wrong>().why;
    let _: Option<u64> = provision::size(any::<&str>());
    let _: &str = provision::EXAMPLE;
}
