//! The fence agents. Most agents of chassis and clouds need no row, because [`FenceTraits::guess`] is right for them.

use super::voids::{self, UnsafeValue};

macro_rules! fence_agents {
    ($($agent:ident $name:literal $switches:ident $plug:ident $tool:tt $package:tt $voids:tt;)+) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum KnownFenceAgent {
            $($agent,)+
        }

        impl KnownFenceAgent {
            pub const ALL: &[Self] = &[$(Self::$agent,)+];

            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$agent => $name,)+
                }
            }

            /// With its class.
            pub const fn full_name(self) -> &'static str {
                match self {
                    $(Self::$agent => concat!("stonith:", $name),)+
                }
            }

            pub(crate) fn unsafe_values(self) -> &'static [UnsafeValue] {
                match self {
                    $(Self::$agent => list!(voids $voids),)+
                }
            }
        }

        impl FenceTraits {
            /// Those of a fence agent, with or without its class.
            pub fn of(agent: &str) -> Self {
                match agent.trim_start_matches("stonith:") {
                    $($name => Self {
                        switches: FenceSwitch::$switches,
                        plug: FencePlug::$plug,
                        tool: cell!(FenceTool $tool),
                        package: cell!($package),
                    },)+
                    other => Self::guess(other),
                }
            }
        }
    };
}

fence_agents! {
    // agent       name                    switches plug    tool      package      voids
    Ipmilan        "fence_ipmilan"         Board    Ignored Ipmitool  -            CYCLE;
    Ipmilanplus    "fence_ipmilanplus"     Board    Ignored Ipmitool  -            CYCLE;
    Idrac          "fence_idrac"           Board    Ignored Ipmitool  -            CYCLE;
    Ilo3           "fence_ilo3"            Board    Ignored Ipmitool  -            CYCLE;
    Ilo4           "fence_ilo4"            Board    Ignored Ipmitool  -            CYCLE;
    Ilo5           "fence_ilo5"            Board    Ignored Ipmitool  -            CYCLE;
    Imm            "fence_imm"             Board    Ignored Ipmitool  -            CYCLE;
    Redfish        "fence_redfish"         Board    Ignored -         -            -;
    Alom           "fence_alom"            Board    Ignored -         -            -;
    Amt            "fence_amt"             Board    Ignored -         -            CYCLE;
    Drac           "fence_drac"            Board    Ignored -         -            -;
    Drac5          "fence_drac5"           Board    Given   -         -            -;
    Rsa            "fence_rsa"             Board    Ignored -         -            -;
    Rsb            "fence_rsb"             Board    Ignored -         -            -;
    Ilo2           "fence_ilo2"            Board    Ignored -         -            -;
    IloMp          "fence_ilo_mp"          Board    Ignored -         -            -;
    IloSsh         "fence_ilo_ssh"         Board    Ignored -         -            CYCLE;
    Ilo            "fence_ilo"             Board    Ignored -         "ilo2"       -;
    Ilo3Ssh        "fence_ilo3_ssh"        Board    Ignored -         "ilo_ssh"    CYCLE;
    Ilo4Ssh        "fence_ilo4_ssh"        Board    Ignored -         "ilo_ssh"    CYCLE;
    Ilo5Ssh        "fence_ilo5_ssh"        Board    Ignored -         "ilo_ssh"    CYCLE;

    Apc            "fence_apc"             Outlet   Given   -         -            -;
    Cdu            "fence_cdu"             Outlet   Given   -         -            -;
    CyberpowerSsh  "fence_cyberpower_ssh"  Outlet   Given   -         -            -;
    Eps            "fence_eps"             Outlet   Given   -         -            -;
    Netio          "fence_netio"           Outlet   Given   -         -            -;
    Powerman       "fence_powerman"        Outlet   Given   -         -            -;
    Raritan        "fence_raritan"         Outlet   Given   -         -            -;
    RaritanPx3     "fence_raritan_px3"     Outlet   Given   -         -            -;
    Wti            "fence_wti"             Outlet   Given   -         -            -;
    Epsr2          "fence_epsr2"           Outlet   Given   -         "eps"        -;
    ApcSnmp        "fence_apc_snmp"        Outlet   Given   Snmp      -            -;
    EatonSnmp      "fence_eaton_snmp"      Outlet   Given   Snmp      -            -;
    Emerson        "fence_emerson"         Outlet   Given   Snmp      -            -;
    Ipdu           "fence_ipdu"            Outlet   Given   Snmp      -            -;
    TrippliteSnmp  "fence_tripplite_snmp"  Outlet   Given   Snmp      "apc_snmp"   -;
    Lindypdu       "fence_lindypdu"        Outlet   Given   Snmp      "lindy_pdu"  -;

    Virsh          "fence_virsh"           Machine  Name    Virsh     -            MISSING;
    Virt           "fence_virt"            Machine  Name    Virtd     -            -;
    Xvm            "fence_xvm"             Machine  Name    Virtd     -            -;
    Vbox           "fence_vbox"            Machine  Name    -         -            MISSING;
    Vmware         "fence_vmware"          Machine  Name    -         -            -;
    VmwareRest     "fence_vmware_rest"     Machine  Name    -         -            -;
    VmwareSoap     "fence_vmware_soap"     Machine  Name    -         -            -;
    VmwareVcloud   "fence_vmware_vcloud"   Machine  Name    -         -            -;
    Rhevm          "fence_rhevm"           Machine  Name    -         -            -;
    Kubevirt       "fence_kubevirt"        Machine  Name    -         -            -;
    Pve            "fence_pve"             Machine  Given   -         -            CYCLE;
    IloMoonshot    "fence_ilo_moonshot"    Machine  Given   -         -            -;
    Ibmblade       "fence_ibmblade"        Machine  Given   Snmp      -            -;
    Intelmodular   "fence_intelmodular"    Machine  Given   Snmp      -            -;
    Zvmip          "fence_zvmip"           Machine  Given   -         "zvm"        -;
    Evacuate       "fence_evacuate"        Machine  Given   -         "compute"    -;
    ExternalSsh    "external/ssh"          Machine  Node    -         -            -;
    GlueSsh        "ssh"                   Machine  Node    -         -            -;

    Scsi           "fence_scsi"            Disks    Given   SgPersist -            -;
    Mpath          "fence_mpath"           Disks    Given   -         -            -;
    Brocade        "fence_brocade"         Port     Given   -         -            -;
    Sanbox2        "fence_sanbox2"         Port     Given   -         -            -;
    CiscoMds       "fence_cisco_mds"       Port     Given   Snmp      -            -;
    Ifmib          "fence_ifmib"           Port     Given   Snmp      -            -;
    AwsVpcNet      "fence_aws_vpc_net"     Network  Given   -         -            -;

    Sbd            "fence_sbd"             SbdDisk  Node    -         -            -;
    ExternalSbd    "external/sbd"          SbdDisk  Node    -         -            -;
    Watchdog       "fence_watchdog"        Watchdog Node    -         -            -;
    Kdump          "fence_kdump"           Nothing  Given   -         -            -;
    HeuristicsPing "fence_heuristics_ping" Nothing  Given   -         -            -;
}

/// One row of the table.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FenceTraits {
    pub switches: FenceSwitch,
    pub plug: FencePlug,
    pub tool: Option<FenceTool>,
    /// Where each agent has a package of its own: the name of the agent in whose package it is, if that is another one.
    pub package: Option<&'static str>,
}

/// What a fence agent switches.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FenceSwitch {
    /// The power of one machine, through its management board.
    Board,
    /// A power outlet, which stays on while its machine is off.
    Outlet,
    /// The power of a machine, through its hypervisor, its chassis or its cloud, or by a login.
    Machine,
    /// A node's access to shared disks. The node runs on, and writes to its own.
    Disks,
    /// A port of a switch.
    Port,
    /// The network of a machine in a cloud.
    Network,
    /// It writes a message to SBD's disks, and the node resets itself.
    SbdDisk,
    /// It waits for the node to reset itself.
    Watchdog,
    /// It only checks something, and succeeds for no node that is simply dead.
    Nothing,
}

/// How a fence agent finds the machine of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FencePlug {
    /// By its address alone.
    Ignored,
    /// By a plug that the configuration must give.
    Given,
    /// Without a plug, it looks for a machine with the name of the node.
    Name,
    /// It addresses the node itself by its name.
    Node,
}

/// The program through which a fence agent works, if its package may come without it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FenceTool {
    Ipmitool,
    Snmp,
    SgPersist,
    /// `virsh` on the libvirt host.
    Virsh,
    /// `fence_virtd` on the libvirt host. Its agents come in the package `fence-virt`, and call their plug `port`.
    Virtd,
}

impl FenceSwitch {
    /// Whether the node runs on.
    pub fn only_cuts_off(self) -> bool {
        matches!(self, Self::Disks | Self::Port | Self::Network)
    }

    /// Whether the agent can be asked for a state, and turn it on and off.
    pub fn has_state(self) -> bool {
        !matches!(self, Self::Network | Self::SbdDisk | Self::Watchdog | Self::Nothing)
    }
}

impl FenceTraits {
    /// Those of an agent without a row, by the parts of its name: a newer one, a plugin of cluster-glue, or a site's own.
    fn guess(agent: &str) -> Self {
        const BOARDS: &[&str] = &["ipmi", "ilo", "drac", "imm", "redfish", "amt", "rsa", "rsb", "alom"];
        const OUTLETS: &[&str] = &[
            "apc",
            "wti",
            "eaton",
            "cyberpower",
            "raritan",
            "netio",
            "pdu",
            "tripplite",
            "emerson",
            "eps",
            "powerman",
        ];
        const BY_NAME: &[&str] = &["virsh", "virt", "xvm", "vbox", "vmware", "rhevm", "sbd", "watchdog", "ssh"];

        let has = |parts: &[&str]| parts.iter().any(|part| agent.contains(part));
        let (switches, plug) = if has(BOARDS) {
            (FenceSwitch::Board, FencePlug::Ignored)
        } else if has(OUTLETS) {
            (FenceSwitch::Outlet, FencePlug::Given)
        } else if has(BY_NAME) {
            (FenceSwitch::Machine, FencePlug::Name)
        } else {
            (FenceSwitch::Machine, FencePlug::Given)
        };
        Self { switches, plug, tool: has(&["snmp"]).then_some(FenceTool::Snmp), package: None }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_counts_before_the_parts_of_a_name() {
        assert_eq!(FenceTraits::of("stonith:fence_ilo_moonshot").switches, FenceSwitch::Machine);
        assert_eq!(FenceTraits::of("fence_ilo9").switches, FenceSwitch::Board);
        assert_eq!(FenceTraits::of("external/rackpdu").switches, FenceSwitch::Outlet);
    }
}
