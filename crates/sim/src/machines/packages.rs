//! The packages of Debian 12 that matter to a cluster.

pub(super) struct Package {
    pub(super) name: &'static str,
    pub(super) version: &'static str,
    /// The packages that are installed with it.
    pub(super) needs: &'static [&'static str],
    /// The units that it enables.
    pub(super) units: &'static [&'static str],
}

const fn package(
    name: &'static str,
    version: &'static str,
    needs: &'static [&'static str],
    units: &'static [&'static str],
) -> Package {
    Package { name, version, needs, units }
}

const PACKAGES: &[Package] = &[
    package("chrony", "4.3-2+deb12u1", &[], &["chrony"]),
    package("corosync", "3.1.7-1+deb12u2", &[], &["corosync"]),
    package("corosync-qdevice", "3.0.3-1+deb12u1", &[], &["corosync-qdevice"]),
    package("corosync-qnetd", "3.0.3-1+deb12u1", &[], &["corosync-qnetd"]),
    package("sbd", "1.5.2-1", &[], &["sbd"]),
    package("crmsh", "4.4.1-1", &["pacemaker-cli-utils"], &[]),
    package("drbd-dkms", "9.2.12-1", &["dkms"], &[]),
    package("drbd-utils", "9.22.0-1", &[], &["drbd"]),
    package("fence-agents", "4.12.1-1", &[], &[]),
    package("ipmitool", "1.8.19-4+deb12u2", &[], &[]),
    package("iputils-arping", "3:20221126-1+deb12u1", &[], &[]),
    package("lvm2", "2.03.16-2", &[], &[]),
    package("mariadb-server", "1:10.11.11-0+deb12u1", &["rsync"], &["mariadb"]),
    package("multipath-tools", "0.9.4-3+deb12u1", &[], &["multipathd"]),
    package("needrestart", "3.6-4+deb12u3", &[], &[]),
    package("nfs-common", "1:2.6.2-4+deb12u1", &[], &[]),
    package("nfs-kernel-server", "1:2.6.2-4+deb12u1", &["nfs-common"], &["nfs-server"]),
    package("nginx", "1.22.1-9+deb12u3", &[], &["nginx"]),
    package("pacemaker", "2.1.5-1+deb12u1", &["corosync"], &["pacemaker"]),
    package("pacemaker-cli-utils", "2.1.5-1+deb12u1", &["resource-agents"], &[]),
    package("postgresql", "15+248", &["postgresql-15"], &[]),
    package("postgresql-15", "15.13-0+deb12u1", &[], &["postgresql", "postgresql@15-main"]),
    package("psmisc", "23.6-1", &[], &[]),
    package("resource-agents", "1:4.12.0-2", &[], &[]),
    package("xfsprogs", "6.1.0-1", &[], &[]),
];

pub(super) fn find(name: &str) -> Option<&'static Package> {
    const TOOL: &Package = &package("", "1", &[], &[]);
    let tools = [
        "dkms",
        "gcc",
        "libc6-dev",
        "make",
        "patch",
        "ca-certificates",
        "git",
        "coccinelle",
        "python3",
        "curl",
        "rsync",
        "snmp",
        "bc",
        "sg3-utils",
        "fence-virt",
    ];
    let is_tool = tools.contains(&name) || name.starts_with("linux-headers-");
    PACKAGES.iter().find(|package| package.name == name).or(is_tool.then_some(TOOL))
}

/// The package that brings a tool; `None`: it is always there, or unknown.
pub(super) fn with_tool(tool: &str) -> Option<&'static str> {
    Some(match tool {
        "cibadmin" | "crm_attribute" | "crm_mon" | "crm_resource" | "crm_verify" | "crmadmin" | "stonith_admin" => {
            "pacemaker-cli-utils"
        }
        "corosync" | "corosync-cfgtool" | "corosync-cmapctl" | "corosync-quorumtool" => "corosync",
        "corosync-qdevice-net-certutil" => "corosync-qdevice",
        "corosync-qnetd-certutil" => "corosync-qnetd",
        "sbd" => "sbd",
        "crm_node" => "pacemaker",
        "drbdadm" | "drbdsetup" => "drbd-utils",
        "mkfs.xfs" | "xfs_growfs" => "xfsprogs",
        "fence_xvm" => "fence-virt",
        _ if tool.starts_with("fence_") => "fence-agents",
        _ => return None,
    })
}
