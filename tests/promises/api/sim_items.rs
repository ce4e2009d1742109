//! `hatui::sim` of release 0.1.0.

use super::*;

#[rustfmt::skip]
async fn release_0_1() {
    { use sim as _; }
    { use sim::machines as _; }
    let _: &str = sim::machines::HOST;
    { use sim::machines::Before as _; }
    let _: String = any::<sim::machines::Before>().name;
    let _: IpAddr = any::<sim::machines::Before>().address;
    let _: String = any::<sim::machines::Before>().bmc;
    let _: u64 = any::<sim::machines::Before>().disk;
    let _: Vec<String> = any::<sim::machines::Before>().signatures;
    let _: Vec<String> = any::<sim::machines::Before>().packages;
    let _: sim::machines::Past = any::<sim::machines::Before>().past;
    { use sim::machines::Past as _; }
    let _ = sim::machines::Past::None;
    let _ = sim::machines::Past::Default;
    let _ = sim::machines::Past::Foreign;
    { use sim::machines::Mishap as _; }
    let _ = sim::machines::Mishap::PowerCut(any::<sim::machines::Done>());
    let _ = sim::machines::Mishap::ConnectionLost;
    let _ = sim::machines::Mishap::Fails;
    let _ = sim::machines::Mishap::Hangs;
    let _ = sim::machines::Mishap::FullDisk;
    { use sim::machines::Done as _; }
    let _ = sim::machines::Done::No;
    let _ = sim::machines::Done::Half;
    let _ = sim::machines::Done::Yes;
    { use sim::machines::Breach as _; }
    let _: u8 = any::<sim::machines::Breach>().law;
    let _: String = any::<sim::machines::Breach>().what;
    { use sim::machines::SimulatedMachines as _; }
    let _: Result<&str, &str> = sim::machines::SimulatedMachines::service(any::<&sim::machines::SimulatedMachines>());
    let _: sim::machines::SimulatedMachines = sim::machines::SimulatedMachines::new(any::<&[sim::machines::Before]>(), any::<wire::Stamp>());
    let _: sim::machines::SimulatedMachines = sim::machines::SimulatedMachines::with_hosts(any::<&[&str]>(), any::<&str>(), any::<BTreeMap<String, IpAddr>>(), any::<wire::Stamp>());
    let _: wire::Stamp = sim::machines::SimulatedMachines::now(any::<&sim::machines::SimulatedMachines>());
    let _: () = sim::machines::SimulatedMachines::pass(any::<&mut sim::machines::SimulatedMachines>(), any::<Duration>());
    let _: Duration = sim::machines::SimulatedMachines::lasted(any::<&sim::machines::SimulatedMachines>());
    let _: (wire::Exit, Vec<u8>) = sim::machines::SimulatedMachines::run(any::<&mut sim::machines::SimulatedMachines>(), any::<&str>(), any::<&wire::Argv>(), any::<&[u8]>());
    let _: () = sim::machines::SimulatedMachines::prepare(any::<&mut sim::machines::SimulatedMachines>(), any::<&str>(), any::<sim::machines::Mishap>());
    let _: () = sim::machines::SimulatedMachines::repair(any::<&mut sim::machines::SimulatedMachines>(), any::<&str>());
    let _: () = sim::machines::SimulatedMachines::cut_power(any::<&mut sim::machines::SimulatedMachines>(), any::<&str>());
    let _: bool = sim::machines::SimulatedMachines::replace_disk(any::<&mut sim::machines::SimulatedMachines>(), any::<&str>());
    let _: () = sim::machines::SimulatedMachines::add_disk(any::<&mut sim::machines::SimulatedMachines>(), any::<&str>(), any::<&str>(), any::<u64>());
    let _: () = sim::machines::SimulatedMachines::remove_watchdogs(any::<&mut sim::machines::SimulatedMachines>());
    let _: () = sim::machines::SimulatedMachines::add_address(any::<&mut sim::machines::SimulatedMachines>(), any::<&str>(), any::<IpAddr>());
    let _: () = sim::machines::SimulatedMachines::add_files(any::<&mut sim::machines::SimulatedMachines>(), any::<&str>(), any::<&str>());
    let _: bool = sim::machines::SimulatedMachines::sign(any::<&mut sim::machines::SimulatedMachines>(), any::<&str>(), any::<&str>(), any::<&str>());
    let _: usize = sim::machines::SimulatedMachines::outages(any::<&sim::machines::SimulatedMachines>());
    let _: Option<u64> = sim::machines::SimulatedMachines::room(any::<&sim::machines::SimulatedMachines>(), any::<&str>());
    let _: () = sim::machines::SimulatedMachines::disown(any::<&mut sim::machines::SimulatedMachines>());
    let _: bool = sim::machines::SimulatedMachines::answers(any::<&sim::machines::SimulatedMachines>(), any::<&str>());
    let _: () = sim::machines::SimulatedMachines::confirm(any::<&mut sim::machines::SimulatedMachines>(), any::<&str>(), any::<&str>());
    let _: &[sim::machines::Breach] = sim::machines::SimulatedMachines::breaches(any::<&sim::machines::SimulatedMachines>());
    { use sim::Fault as _; }
    let _: sim::What = any::<sim::Fault>().what;
    let _: bool = any::<sim::Fault>().repairs;
    { use sim::FaultOffer as _; }
    let _: char = any::<sim::FaultOffer>().key;
    let _: String = any::<sim::FaultOffer>().words;
    let _: sim::Fault = any::<sim::FaultOffer>().fault;
    { use sim::What as _; }
    let _ = sim::What::Power(any::<usize>());
    let _ = sim::What::Hang(any::<usize>());
    let _ = sim::What::Stack(any::<usize>());
    let _ = sim::What::Link(any::<usize>(), any::<usize>());
    let _ = sim::What::Split;
    let _ = sim::What::Resource(any::<String>());
    let _ = sim::What::Fencing(any::<usize>());
    let _ = sim::What::Replication(any::<usize>());
    let _ = sim::What::Data(any::<usize>());
    let _ = sim::What::Resync(any::<usize>());
    { use sim::Outside as _; }
    let _: String = any::<sim::Outside>().0;
    { use sim::Simulated as _; }
    let _: String = any::<sim::Simulated>().out;
    let _: u8 = any::<sim::Simulated>().code;
    let _: Option<String> = any::<sim::Simulated>().next;
    let _: Result<sim::Simulated, sim::Outside> = sim::simulate(any::<&str>(), any::<&[&str]>(), any::<bool>(), any::<u64>());
    { use sim::Scenario as _; }
    let _: &[&str] = sim::Scenario::names();
    let _: Option<sim::Scenario> = sim::Scenario::named(any::<&str>());
    let _: Result<sim::Scenario, sim::ScenarioError> = sim::Scenario::two_nodes(any::<&str>(), any::<[&str; 2]>(), any::<Option<&str>>(), any::<&str>());
    let _: Result<sim::Scenario, sim::ScenarioError> = sim::Scenario::from_toml(any::<&str>());
    let _: &str = sim::Scenario::about(any::<&sim::Scenario>());
    let _: &str = sim::Scenario::cluster(any::<&sim::Scenario>());
    { use sim::ScenarioError as _; }
    { use sim::Sim as _; }
    let _: sim::Sim = sim::Sim::new(any::<&sim::Scenario>(), any::<u64>(), any::<wire::Stamp>());
    let _: Vec<wire::NodeKey> = sim::Sim::nodes(any::<&sim::Sim>());
    let _: () = sim::Sim::start(any::<&mut sim::Sim>(), any::<wire::RunId>(), any::<&wire::NodeKey>(), any::<&wire::Argv>());
    let _: () = sim::Sim::stdin(any::<&mut sim::Sim>(), any::<wire::RunId>(), any::<&[u8]>());
    let _: () = sim::Sim::close_stdin(any::<&mut sim::Sim>(), any::<wire::RunId>());
    let _: () = sim::Sim::cancel(any::<&mut sim::Sim>(), any::<wire::RunId>());
    let _: () = sim::Sim::inject(any::<&mut sim::Sim>(), any::<&sim::Fault>());
    let _: Vec<(wire::Stamp, wire::RunId, wire::Output)> = sim::Sim::advance(any::<&mut sim::Sim>(), any::<wire::Stamp>());
    let _: Option<wire::Stamp> = sim::Sim::next_event(any::<&sim::Sim>());
    let _: Vec<sim::FaultOffer> = sim::Sim::faults(any::<&sim::Sim>());
}
