//! `hatui::transport` of release 0.1.0.

use super::*;

#[rustfmt::skip]
async fn release_0_1() {
    { use transport as _; }
    let _: std::io::Result<std::fs::File> = transport::private_file(any::<&Path>());
    let _: std::io::Result<PathBuf> = transport::runtime_directory(any::<Option<&Path>>());
    { use transport::Lane as _; }
    let _ = transport::Lane::Stream;
    let _ = transport::Lane::Command;
    let _ = transport::Lane::Check;
    let _ = transport::Lane::Action;
    { use transport::SharedMachines as _; }
    let _: transport::SharedMachines = transport::SharedMachines::new(any::<sim::machines::SimulatedMachines>(), any::<fn() -> wire::Stamp>());
    let _: u8 = transport::SharedMachines::at_now(any::<&transport::SharedMachines>(), any::<fn(&mut sim::machines::SimulatedMachines) -> u8>());
    { use transport::Broken as _; }
    { use transport::SimulatedCluster as _; }
    let _: transport::SimulatedCluster = transport::SimulatedCluster::new(any::<sim::Sim>(), any::<fn() -> wire::Stamp>());
    let _: Vec<wire::NodeKey> = transport::SimulatedCluster::nodes(any::<&transport::SimulatedCluster>());
    let _: Vec<sim::FaultOffer> = transport::SimulatedCluster::faults(any::<&transport::SimulatedCluster>());
    let _: Result<sim::FaultOffer, transport::Broken> = transport::SimulatedCluster::inject(any::<&transport::SimulatedCluster>(), any::<char>());
    { use transport::SshOptions as _; }
    let _: std::io::Result<transport::SshOptions> = transport::SshOptions::prepare(any::<&Path>(), any::<Option<&Path>>(), any::<&[(String, String)]>());
    { use transport::SshTarget as _; }
    let _: String = any::<transport::SshTarget>().host;
    let _: Option<String> = any::<transport::SshTarget>().user;
    let _: Option<u16> = any::<transport::SshTarget>().port;
    let _: Arc<transport::SshOptions> = any::<transport::SshTarget>().options;
    let _: String = transport::ssh_config(any::<Option<&Path>>(), any::<&[(String, String)]>());
    { use transport::Transport as _; }
    let _ = transport::Transport::Ssh(any::<transport::SshTarget>());
    let _ = transport::Transport::Local;
    let _ = transport::Transport::Simulated(any::<transport::SimulatedCluster>(), any::<wire::NodeKey>());
    let _ = transport::Transport::Machine(any::<transport::SharedMachines>(), any::<String>());
    let _: Result<transport::Connection, transport::ConnectError> = transport::Transport::connect(any::<&transport::Transport>(), any::<Duration>()).await;
    { use transport::Connection as _; }
    let _: bool = transport::Connection::is_open(any::<&transport::Connection>());
    let _: Result<transport::Process, wire::Exit> = transport::Connection::start(any::<&transport::Connection>(), any::<&wire::Argv>(), any::<transport::Lane>()).await;
    let _: transport::Finished = transport::Connection::run(any::<&transport::Connection>(), any::<&wire::Argv>(), any::<transport::Lane>(), any::<Duration>()).await;
    let _: () = transport::Connection::close(any::<&transport::Connection>()).await;
    { use transport::Process as _; }
    let _: wire::Output = transport::Process::next(any::<&mut transport::Process>()).await;
    let _: bool = transport::Process::write(any::<&transport::Process>(), any::<&[u8]>());
    let _: () = transport::Process::close_input(any::<&mut transport::Process>());
    { use transport::ConnectError as _; }
    let _: String = any::<transport::ConnectError>().0;
    { use transport::Finished as _; }
    let _: wire::Exit = any::<transport::Finished>().exit;
    let _: Vec<u8> = any::<transport::Finished>().stdout;
    let _: Vec<u8> = any::<transport::Finished>().stderr;
}
