//! The platforms whose fence agents hatui knows. A platform is only a row: its agent runs as any other.
//!
//! Each lesson about a platform is a column, so that no row can omit it.

use core::time::Duration;

use crate::model::tools::known_agents::KnownFenceAgent;
use crate::model::values::fixes::{Fix, argv, fix};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::version::Version;

#[derive(Debug, PartialEq, Eq)]
pub struct Platform {
    pub title: &'static str,
    /// It fits into two lines of 76 columns.
    pub explanation: &'static str,
    pub agent: &'static str,
    /// The parameters that a wizard begins with, as `NAME=VALUE`.
    pub defaults: &'static str,
    pub plug: PlugKind,
    /// The usual one; `None`: it has another protocol.
    pub https_port: Option<&'static str>,
    /// What a node on it has in the vendors of its firmware, or at the start of a hardware address.
    pub signs: &'static [&'static str],
    pub dead_host: DeadHost,
    pub saved_machine: SavedMemory,
    pub names: MachineNames,
    pub refused_start: RefusedStart,
    /// As `NAME=VALUE`. Under Pacemaker, an agent has no timeouts unless they say so, and then waits for ever for a machine that
    /// cannot start. `power_timeout` limits `off` and `on` alike, so it covers an `off` of 30 s and little more.
    timeouts: &'static str,
    pub old_agents: &'static [OldAgent],
}

/// How an agent finds the machine of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PlugKind {
    /// Each node has a board with an address of its own.
    Board,
    /// One address serves all machines. By default, the agent gets the name of the node.
    Name,
    /// The same with a number, which has no default.
    Number,
}

/// What becomes of a fencing if the computer below the node is dead. No platform confirms it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DeadHost {
    /// The board loses its power with the server.
    BoardIsDead,
    /// The agent logs in to that host.
    SwitchIsDead,
    /// The platform answers, but cannot reach the machine.
    MachineIsUnreachable,
}

/// What a fencing does with a machine whose memory was saved.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SavedMemory {
    /// The platform saves none.
    Impossible,
    /// The agent reads it as off, and its `on` restores the memory.
    Resumed,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MachineNames {
    /// The agent selects no machine by a name.
    Unused,
    Unique,
    /// Two machines can have one name.
    Shared,
}

/// The result of a fencing if the machine is off, and the platform answers its start with an error.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RefusedStart {
    Fenced,
    Failed,
}

/// What an agent lacks before a version of fence-agents.
#[derive(Debug, PartialEq, Eq)]
pub struct OldAgent {
    pub before: Version,
    /// A clause after the name of the agent.
    pub lack: &'static str,
    pub way_out: &'static str,
}

/// These boards need a new login for each call.
const BOARD_TIMEOUTS: &str = "disable_timeout=0 power_timeout=35 pcmk_reboot_timeout=180 pcmk_off_timeout=120";
/// These agents limit each request by `shell_timeout`, also the login.
const API_TIMEOUTS: &str =
    "disable_timeout=0 shell_timeout=60 power_timeout=35 pcmk_reboot_timeout=120 pcmk_off_timeout=120";
const SSH_TIMEOUTS: &str =
    "disable_timeout=0 login_timeout=60 shell_timeout=60 power_timeout=35 pcmk_reboot_timeout=120 pcmk_off_timeout=120";

pub static PLATFORMS: [Platform; 6] = [
    Platform {
        title: "IPMI",
        explanation: "Each node is a server with a management board (BMC) that speaks IPMI, such as iLO or iDRAC.",
        agent: KnownFenceAgent::Ipmilan.name(),
        defaults: "lanplus=1 username=admin",
        plug: PlugKind::Board,
        https_port: None,
        signs: &[],
        dead_host: DeadHost::BoardIsDead,
        saved_machine: SavedMemory::Impossible,
        names: MachineNames::Unused,
        refused_start: RefusedStart::Fenced,
        timeouts: BOARD_TIMEOUTS,
        old_agents: &[],
    },
    Platform {
        title: "Redfish",
        explanation: "Each node is a server with a management board (BMC) that speaks Redfish over HTTPS.",
        agent: KnownFenceAgent::Redfish.name(),
        defaults: "username=admin",
        plug: PlugKind::Board,
        https_port: Some("443"),
        signs: &[],
        dead_host: DeadHost::BoardIsDead,
        saved_machine: SavedMemory::Impossible,
        names: MachineNames::Unused,
        refused_start: RefusedStart::Fenced,
        timeouts: BOARD_TIMEOUTS,
        old_agents: &[],
    },
    Platform {
        title: "Proxmox VE",
        explanation: "The nodes are machines of Proxmox VE. The user needs its realm, as in root@pam.",
        agent: KnownFenceAgent::Pve.name(),
        defaults: "pve_node_auto=1 vmtype=qemu username=root@pam",
        plug: PlugKind::Number,
        https_port: Some("8006"),
        signs: &["proxmox", "bc:24:11:"],
        dead_host: DeadHost::MachineIsUnreachable,
        saved_machine: SavedMemory::Resumed,
        names: MachineNames::Unused,
        refused_start: RefusedStart::Fenced,
        timeouts: API_TIMEOUTS,
        old_agents: &[
            OldAgent {
                before: Version(4, 11, 0),
                lack: "verifies no certificate, and cannot find the host of a machine",
                way_out: "upgrade the fence agents; or name the host in `nodename`, and never migrate the machine",
            },
            OldAgent {
                before: Version(4, 15, 0),
                lack: "cannot list the machines",
                way_out: "take the id of each machine from Proxmox VE",
            },
        ],
    },
    Platform {
        title: "VMware",
        explanation: "The nodes are machines under vCenter. Each needs a name that no other machine there has.",
        agent: KnownFenceAgent::VmwareRest.name(),
        defaults: "ssl=1 username=administrator@vsphere.local",
        plug: PlugKind::Name,
        https_port: Some("443"),
        signs: &["vmware"],
        dead_host: DeadHost::MachineIsUnreachable,
        saved_machine: SavedMemory::Resumed,
        names: MachineNames::Shared,
        refused_start: RefusedStart::Failed,
        timeouts: API_TIMEOUTS,
        old_agents: &[OldAgent {
            before: Version(4, 14, 0),
            lack: "passes its monitor for a user who sees no machine",
            way_out: "run a drill after each change of that user's rights",
        }],
    },
    Platform {
        title: "VirtualBox",
        explanation: "The nodes log in to the host by ssh, as the user who owns the machines. On a Mac, set host_os=macos in the options.",
        agent: KnownFenceAgent::Vbox.name(),
        defaults: "host_os=linux",
        plug: PlugKind::Name,
        https_port: None,
        signs: &["innotek"],
        dead_host: DeadHost::SwitchIsDead,
        saved_machine: SavedMemory::Resumed,
        names: MachineNames::Shared,
        refused_start: RefusedStart::Fenced,
        timeouts: SSH_TIMEOUTS,
        old_agents: &[],
    },
    Platform {
        title: "libvirt login",
        explanation: "The nodes log in to their libvirt host by ssh, with a password. That login can do more than turn machines off.",
        agent: KnownFenceAgent::Virsh.name(),
        defaults: "username=root",
        plug: PlugKind::Name,
        https_port: None,
        signs: &["qemu"],
        dead_host: DeadHost::SwitchIsDead,
        saved_machine: SavedMemory::Resumed,
        names: MachineNames::Unique,
        refused_start: RefusedStart::Fenced,
        timeouts: SSH_TIMEOUTS,
        old_agents: &[],
    },
];

/// The key with which the nodes call hatui's own program on a libvirt host. That program discards a saved memory.
pub const FENCE_KEY: &str = "/etc/hatui/fence_key";

impl Platform {
    /// The one for servers that show no other.
    pub fn ipmi() -> &'static Self {
        &PLATFORMS[0]
    }

    pub fn of_agent(agent: &str) -> Option<&'static Self> {
        PLATFORMS.iter().find(|platform| platform.agent == agent)
    }

    pub fn uses_https(&self) -> bool {
        self.https_port.is_some()
    }

    pub fn timeouts(&self) -> impl Iterator<Item = (&'static str, &'static str)> + use<> {
        self.timeouts.split(' ').filter_map(|pair| pair.split_once('='))
    }

    /// The timeouts to add to a device with these parameters. There are none if its owner's settings show a slower switch, or if a
    /// shorter timeout of the owner would take effect with them. `of_cluster`: its `stonith-timeout`.
    pub fn missing_timeouts<'v>(
        &self,
        value_of: impl Fn(&str) -> Option<&'v str>,
        of_cluster: Option<Duration>,
    ) -> Vec<(&'static str, &'static str)> {
        let seconds = |text: &str| text.parse::<u64>().ok();
        let is_owners = |(name, value): (&str, &str)| match (name, value_of(name)) {
            ("disable_timeout" | "pcmk_reboot_timeout" | "pcmk_off_timeout", Some(own)) => own != value,
            ("pcmk_reboot_timeout", None) => of_cluster.map(|limit| limit.as_secs()) > seconds(value),
            (_, Some(own)) => value_of("disable_timeout").is_none() && seconds(own) < seconds(value),
            (_, None) => false,
        };
        if self.timeouts().any(is_owners) {
            return Vec::new();
        }
        self.timeouts().filter(|(name, _)| value_of(name).is_none()).collect()
    }
}

/// Whether the value of `stonith-action` or `pcmk_reboot_action` leaves a node off.
pub fn is_off_action(action: Option<&str>) -> bool {
    matches!(action, Some("off" | "poweroff"))
}

/// Whether a plug is a UUID, which no other machine has.
pub fn is_uuid(plug: &str) -> bool {
    plug.split('-').map(str::len).eq([8, 4, 4, 4, 12]) && plug.chars().all(|c| c == '-' || c.is_ascii_hexdigit())
}

/// What a device cannot do, although it is set up correctly.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PlatformLimit {
    DeadHost(DeadHost),
    ResumesSavedMachine,
    Namesake,
    RefusedStart,
    /// It has no timeouts; with those that it needs, as `NAME=VALUE`, unless only its owner can choose them.
    WaitsForStart(Vec<String>),
}

impl PlatformLimit {
    /// `subject`: a node, or `a node`.
    pub fn description(&self, subject: &str) -> String {
        match self {
            Self::DeadHost(DeadHost::BoardIsDead) => format!("{subject} cannot be fenced if its BMC loses power too"),
            Self::DeadHost(_) => format!("{subject} cannot be fenced if its host fails"),
            Self::ResumesSavedMachine => {
                format!("if the VM of {subject} is saved or suspended, a fencing resumes it without a reboot")
            }
            Self::Namesake => format!("another machine can have the name of {subject}, and be fenced in its place"),
            Self::RefusedStart => format!("the fencing of {subject} fails if the platform refuses to start it again"),
            Self::WaitsForStart(_) => {
                format!("the fencing of {subject} stays pending if it cannot be powered on again")
            }
        }
    }

    pub fn way_out(&self, device: &ResourceId, node: &NodeName) -> Fix {
        match self {
            Self::DeadHost(DeadHost::BoardIsDead) => Fix::advice("add a second fencing level with a PDU, or SBD"),
            Self::DeadHost(_) => Fix::advice("add a second fencing level for the host's BMC or PDU, or SBD"),
            Self::ResumesSavedMachine => Fix::advice("never save or suspend a node's VM; shut it down instead"),
            Self::Namesake => Fix::advice("keep the names of the machines unique, also those of clones and backups"),
            Self::RefusedStart => fix![
                "add a second level with the same agent and pcmk_reboot_action=off; by hand: ",
                argv!["stonith_admin", "--fence", node]
            ],
            Self::WaitsForStart(timeouts) if timeouts.is_empty() => Fix::advice(format!(
                "give {device} disable_timeout=0, with timeouts that cover its slowest login and off"
            )),
            Self::WaitsForStart(timeouts) => {
                crate::model::values::fixes::Remedy::Edit(argv!["stonith", "update", device].args(timeouts)).into()
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn missing(agent: &str, parameters: &[(&str, &'static str)]) -> Vec<&'static str> {
        let value_of = |name: &str| parameters.iter().find(|(own, _)| *own == name).map(|(_, value)| *value);
        Platform::of_agent(agent).unwrap().missing_timeouts(value_of, None).into_iter().map(|(name, _)| name).collect()
    }

    #[test]
    fn limit_of_a_fencing_covers_login_off_and_on() {
        for platform in &PLATFORMS {
            let seconds = |name| platform.timeouts().find(|(own, _)| *own == name).unwrap().1.parse::<u32>().unwrap();
            assert_eq!(seconds("disable_timeout"), 0, "{}", platform.title);
            assert!(seconds("power_timeout") > 30, "{}", platform.title);
            assert!(seconds("pcmk_reboot_timeout") > 10 + 2 * seconds("power_timeout"), "{}", platform.title);
        }
    }

    #[test]
    fn timeouts_of_the_owner_stay() {
        let earlier = [("disable_timeout", "0"), ("login_timeout", "60"), ("shell_timeout", "20")];
        assert_eq!(missing("fence_vbox", &earlier), ["power_timeout", "pcmk_reboot_timeout", "pcmk_off_timeout"]);
        assert!(missing("fence_ipmilan", &[("pcmk_reboot_timeout", "600")]).is_empty());
        assert!(missing("fence_pve", &[("disable_timeout", "1")]).is_empty());
        assert!(missing("fence_pve", &[("power_timeout", "5")]).is_empty());
        assert!(!missing("fence_pve", &[("power_timeout", "90")]).contains(&"power_timeout"));
        let with_limit =
            |seconds| Platform::ipmi().missing_timeouts(|_| None, Some(Duration::from_secs(seconds))).len();
        assert_eq!([with_limit(180), with_limit(181)], [4, 0]);
    }
}
