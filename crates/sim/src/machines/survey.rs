//! What there is to pick from on a libvirt host: its pools, media, networks and neighbours.

use core::net::IpAddr;

use super::pool::{self, PoolVolume};
use super::{CommandOutput, SimulatedMachines};

/// The files besides the image that each host has, by pool.
const FILES: [(&str, &str); 4] = [
    ("default", "noble-server-cloudimg-amd64.img"),
    ("default", "ubuntu-24.10-live-server-amd64.iso"),
    ("default", "wiki.qcow2"),
    ("other", "debian-13.1.0-amd64-netinst.iso"),
];

const CARDS: &str = "\
1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever
3: virbr0    inet 192.168.122.1/24 brd 192.168.122.255 scope global virbr0\\       valid_lft forever preferred_lft forever
4: virbr1    inet 10.20.0.1/24 brd 10.20.0.255 scope global virbr1\\       valid_lft forever preferred_lft forever
";

const NEIGHBOURS: &str = "\
192.168.122.220 dev virbr0 FAILED
192.168.122.221 dev virbr0 lladdr 52:54:00:7a:10:01 STALE
10.20.0.2 dev virbr1 lladdr 52:54:00:7a:10:04 REACHABLE
";

const LEASES: &str =
    " Expiry Time           MAC address         Protocol   IP address           Hostname   Client ID or DUID
-----------------------------------------------------------------------------------------------------------
 2027-01-15 09:00:00   52:54:00:7a:10:02   ipv4       192.168.122.224/24   wiki       -

";

const DEFAULT_NETWORK: &str = "<network>
  <name>default</name>
  <forward mode='nat'/>
  <bridge name='virbr0' stp='on' delay='0'/>
  <ip address='192.168.122.1' netmask='255.255.255.0'>
    <dhcp>
      <range start='192.168.122.2' end='192.168.122.254'/>
      <host mac='52:54:00:7a:10:03' ip='192.168.122.225'/>
    </dhcp>
  </ip>
</network>
";

const LAB_NETWORK: &str = "<network>
  <name>lab</name>
  <forward mode='nat'/>
  <bridge name='virbr1' stp='on' delay='0'/>
  <ip address='10.20.0.1' netmask='255.255.255.0'>
  </ip>
</network>
";

/// The output of a query that lists something; `None`: it is another command.
pub(super) fn listing(program: &str, args: &[&str]) -> Option<CommandOutput> {
    let output = match (program, args) {
        ("ip", ["-o", "addr", "show"]) => CARDS,
        ("ip", ["neigh", "show"]) => NEIGHBOURS,
        ("virsh", [.., "pool-list", "--name"]) => "default             \nother               \n\n",
        ("virsh", [.., "net-list", "--name"]) => "default\nlab\n\n",
        ("virsh", [.., "net-dumpxml", "--network", "default"]) => DEFAULT_NETWORK,
        ("virsh", [.., "net-dumpxml", "--network", "lab"]) => LAB_NETWORK,
        ("virsh", [.., "net-dhcp-leases", "--network", "default"]) => LEASES,
        _ => return None,
    };
    Some(CommandOutput::ok(output, 0))
}

impl SimulatedMachines {
    /// Gives each host more files, and its address in the network that the new machines use.
    pub fn furnish_hosts(&mut self, network: &str) {
        for (index, host) in &mut self.hosts {
            host.volumes.retain(|path, _| path.starts_with(&pool::path("default", "")));
            host.volumes.extend(FILES.map(|(pool, name)| (pool::path(pool, name), PoolVolume::new(3 << 30))));
            if network == "lab" {
                self.machines[*index].address = IpAddr::from([10, 20, 0, 1]);
            }
        }
    }
}
