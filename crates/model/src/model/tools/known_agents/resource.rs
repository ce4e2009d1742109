//! The OCF agents.

use super::clones::{self, CloneNeed};
use super::uses::{self, AgentDefault};
use super::voids::{self, UnsafeValue};
use crate::model::tools::cib::CibElement;
use crate::model::tools::pacemaker::resource::Primitive;

macro_rules! agents {
    ($($agent:ident $provider:literal $name:literal $job:ident $data:tt $program:tt $database:tt $uses:tt $clone:tt $voids:tt;)+) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum KnownAgent {
            $($agent,)+
        }

        /// The rows, in the order of the variants.
        static ROWS: &[AgentRow] = &[$(
            AgentRow {
                provider: $provider,
                name: $name,
                job: AgentJob::$job,
                data: cell!(AgentData $data),
                program: cell!($program),
                database: cell!(DatabaseKind $database),
                uses: list!(uses $uses),
                clone: list!(clones $clone),
                voids: list!(voids $voids),
            },
        )+];

        impl KnownAgent {
            /// The agent with a name such as `Filesystem`. A prefix is ignored, so an init script of that name counts too.
            pub fn named(name: &str) -> Option<Self> {
                match last_part(name) {
                    $($name => Some(Self::$agent),)+
                    _ => None,
                }
            }

            /// Such as `ocf:heartbeat:Filesystem`.
            pub const fn full_name(self) -> &'static str {
                match self {
                    $(Self::$agent => concat!("ocf:", $provider, ":", $name),)+
                }
            }
        }
    };
}

agents! {
    // agent          provider    name                 job         data   program      database  uses        clone           voids
    Drbd              "linbit"    "drbd"               Drbd        -      -            -         -           DRBD_CLONE      -;
    Filesystem        "heartbeat" "Filesystem"         Mount       Device -            -         MOUNT_TOOLS -               -;
    Zfs               "heartbeat" "ZFS"                Pool        Any    -            -         -           -               -;
    LvmActivate       "heartbeat" "LVM-activate"       VolumeGroup Device -            -         LVM_TOOLS   -               -;
    Lvm               "heartbeat" "LVM"                VolumeGroup Device -            -         -           LVM_CLONE       -;
    Iscsi             "heartbeat" "iscsi"              Disk        Any    -            -         -           -               -;
    Crypt             "heartbeat" "crypt"              Disk        Any    -            -         -           CRYPT_CLONE     -;
    Raid1             "heartbeat" "Raid1"              Disk        Any    -            -         -           RAID_CLONE      RAID;
    Mdraid            "heartbeat" "mdraid"             Disk        Any    -            -         -           MDRAID_CLONE    MDRAID;
    Rbd               "ceph"      "rbd"                Disk        Any    -            -         -           -               -;
    Symlink           "heartbeat" "symlink"            Link        -      -            -         -           -               -;

    IpAddr2           "heartbeat" "IPaddr2"            Address     -      -            -         IP          -               -;
    IpAddr            "heartbeat" "IPaddr"             Address     -      -            -         -           -               -;
    Ipv6Addr          "heartbeat" "IPv6addr"           Routing     -      -            -         -           -               -;
    Route             "heartbeat" "Route"              Routing     -      -            -         -           ROUTE_CLONE     -;
    SendArp           "heartbeat" "SendArp"            Routing     -      -            -         -           -               -;
    IfaceBridge       "heartbeat" "iface-bridge"       Card        Any    -            -         -           -               -;
    IfaceMacvlan      "heartbeat" "iface-macvlan"      Card        Any    -            -         -           -               -;
    IfaceVlan         "heartbeat" "iface-vlan"         Card        Any    -            -         -           -               -;
    IpSrcAddr         "heartbeat" "IPsrcaddr"          Helper      -      -            -         -           -               -;
    Portblock         "heartbeat" "portblock"          Helper      -      -            -         IPTABLES    -               -;
    Delay             "heartbeat" "Delay"              Helper      -      -            -         -           -               -;

    Ping              "pacemaker" "ping"               Measure     -      -            -         -           -               -;
    Pingd             "pacemaker" "pingd"              Measure     -      -            -         -           -               -;
    Ethmonitor        "heartbeat" "ethmonitor"         Measure     -      -            -         -           -               -;
    SysInfo           "pacemaker" "SysInfo"            Measure     -      -            -         -           -               -;
    HealthCpu         "pacemaker" "HealthCPU"          Measure     -      -            -         -           -               -;
    HealthIoWait      "pacemaker" "HealthIOWait"       Measure     -      -            -         -           -               -;
    HealthSmart       "pacemaker" "HealthSMART"        Measure     -      -            -         -           -               -;
    DrbdAttr          "linbit"    "drbd-attr"          Measure     -      -            -         -           -               -;
    Ifspeed           "pacemaker" "ifspeed"            Measure     -      -            -         -           -               -;
    StorageMon        "heartbeat" "storage-mon"        Measure     -      -            -         -           -               -;
    Ovsmonitor        "heartbeat" "ovsmonitor"         Measure     -      -            -         -           -               -;
    NodeUtilization   "heartbeat" "NodeUtilization"    Measure     -      -            -         -           -               -;
    LxdInfo           "heartbeat" "lxd-info"           Measure     -      -            -         -           -               -;
    MachineInfo       "heartbeat" "machine-info"       Measure     -      -            -         -           -               -;
    OpenstackInfo     "heartbeat" "openstack-info"     Measure     -      -            -         -           -               -;
    AzureEvents       "heartbeat" "azure-events"       Measure     -      -            -         -           -               -;
    AzureEventsAz     "heartbeat" "azure-events-az"    Measure     -      -            -         -           -               -;
    ClusterMon        "pacemaker" "ClusterMon"         Report      -      -            -         -           -               -;
    MailTo            "heartbeat" "MailTo"             Report      -      -            -         -           -               -;
    AudibleAlarm      "heartbeat" "AudibleAlarm"       Report      -      -            -         -           -               -;
    WinPopup          "heartbeat" "WinPopup"           Report      -      -            -         -           -               -;

    Remote            "pacemaker" "remote"             Connection  Any    -            -         -           -               -;
    Controld          "pacemaker" "controld"           Locks       Any    -            -         -           DLM_CLONE       -;
    O2cb              "pacemaker" "o2cb"               Application Any    -            -         -           DLM_CLONE       -;
    Sfex              "heartbeat" "sfex"               Application Any    -            -         -           SFEX_CLONE      -;
    SgPersist         "heartbeat" "sg_persist"         Application Any    -            -         -           PERSIST_CLONE   -;
    MpathPersist      "heartbeat" "mpathpersist"       Application Any    -            -         -           PERSIST_CLONE   -;
    Dummy             "pacemaker" "Dummy"              StateFile   Paths  -            -         -           -               -;
    Stateful          "pacemaker" "Stateful"           StateFile   Any    -            Stateless -           -               -;

    VirtualDomain     "heartbeat" "VirtualDomain"      Machine     Device "virsh"      -         VIRSH       -               DOMAIN;
    Xen               "heartbeat" "Xen"                Machine     Any    -            -         -           -               -;
    Lxc               "heartbeat" "lxc"                Machine     Any    -            -         -           -               -;
    Docker            "heartbeat" "docker"             Application Any    -            -         DOCKER      POD_CLONE       -;
    Podman            "heartbeat" "podman"             Application Any    -            -         PODMAN      POD_CLONE       -;
    Anything          "heartbeat" "anything"           Application Files  -            -         -           -               -;
    Apache            "heartbeat" "apache"             Application Files  -            -         APACHE      -               -;
    Nginx             "heartbeat" "nginx"              Application Files  -            -         NGINX       -               -;
    Tomcat            "heartbeat" "tomcat"             Application Files  -            -         -           -               -;
    Postfix           "heartbeat" "postfix"            Application Files  -            -         POSTFIX     -               -;
    Named             "heartbeat" "named"              Application Files  -            -         NAMED       -               -;
    Slapd             "heartbeat" "slapd"              Application Files  -            -         -           -               -;
    NfsServer         "heartbeat" "nfsserver"          Application Files  -            -         NFSD        NFS_CLONE       -;
    Exportfs          "heartbeat" "exportfs"           Application Files  -            -         EXPORTFS    -               EXPORTFS;
    IscsiUnit         "heartbeat" "iSCSILogicalUnit"   Application Device -            -         -           -               -;
    Conntrackd        "heartbeat" "conntrackd"         Application Any    -            Stateless -           CONNTRACK_CLONE -;
    SapInstance       "heartbeat" "SAPInstance"        Application Any    -            -         -           SAP_CLONE       -;
    RabbitmqHa        "heartbeat" "rabbitmq-server-ha" Application Any    -            -         -           REPLICA_CLONE   -;

    Pgsql             "heartbeat" "pgsql"              Application Files  "postgresql" Pgsql     PGSQL       PGSQL_CLONE     PGSQL;
    Pgsqlms           "heartbeat" "pgsqlms"            Application Any    "postgresql" Paf       -           PAF_CLONE       PAF;
    Mysql             "heartbeat" "mysql"              Application Files  -            Mysql     MYSQL       REPLICA_CLONE   INNODB;
    Mariadb           "heartbeat" "mariadb"            Application Any    -            Mariadb   -           MARIADB_CLONE   INNODB;
    Galera            "heartbeat" "galera"             Application Any    "mysql"      Galera    -           GALERA_CLONE    -;
    Redis             "heartbeat" "redis"              Application Files  -            Redis     REDIS       REPLICA_CLONE   -;
    Db2               "heartbeat" "db2"                Application Any    -            Db2       -           DB2_CLONE       -;
    SapHana           "suse"      "SAPHana"            Application Any    -            Hana      -           -               -;
    SapHanaController "suse"      "SAPHanaController"  Application Any    -            Hana      -           -               -;
    SqlServer         "mssql"     "ag"                 Application Any    -            SqlServer -           MSSQL_CLONE     -;
}

struct AgentRow {
    provider: &'static str,
    name: &'static str,
    job: AgentJob,
    /// `None`: it uses no data of a service.
    data: Option<AgentData>,
    /// The program that it runs, if that has another name than the agent.
    program: Option<&'static str>,
    database: Option<DatabaseKind>,
    uses: &'static [AgentDefault],
    clone: &'static [CloneNeed],
    voids: &'static [UnsafeValue],
}

/// What an agent provides on its node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AgentJob {
    Drbd,
    Mount,
    /// Mounts in places that the configuration does not name.
    Pool,
    VolumeGroup,
    /// Any other block device.
    Disk,
    /// A symbolic link. It may be created before its target exists.
    Link,
    Address,
    /// Another way by which clients may reach the node.
    Routing,
    /// A network card.
    Card,
    /// A side effect that no client uses.
    Helper,
    /// An attribute of its node, for the constraints of other resources.
    Measure,
    /// Messages or reports for the operators.
    Report,
    /// The connection to a Remote node.
    Connection,
    /// The lock manager DLM.
    Locks,
    /// Only a state file.
    StateFile,
    /// A virtual machine or a system container.
    Machine,
    Application,
}

/// Where an agent has the data of a service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AgentData {
    /// In files. It opens no block device.
    Files,
    /// The same, but only if its parameters name a path.
    Paths,
    /// On a block device that it opens. DRBD 9 then promotes a copy by itself.
    Device,
    /// hatui assumes nothing, as for an agent without a row.
    Any,
}

/// What the instances of a promotable agent keep. `copies/profiles.rs` has a profile for each database.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DatabaseKind {
    Stateless,
    Pgsql,
    Paf,
    Mysql,
    Mariadb,
    Galera,
    Redis,
    Db2,
    Hana,
    SqlServer,
}

impl KnownAgent {
    fn row(self) -> &'static AgentRow {
        &ROWS[self as usize]
    }

    pub fn provider(self) -> &'static str {
        self.row().provider
    }

    pub fn name(self) -> &'static str {
        self.row().name
    }

    pub fn job(self) -> AgentJob {
        self.row().job
    }

    pub(crate) fn data(self) -> Option<AgentData> {
        self.row().data
    }

    pub(crate) fn database(self) -> Option<DatabaseKind> {
        self.row().database
    }

    pub(crate) fn uses(self) -> &'static [AgentDefault] {
        self.row().uses
    }

    pub(crate) fn clone_needs(self) -> &'static [CloneNeed] {
        self.row().clone
    }

    pub(crate) fn unsafe_values(self) -> &'static [UnsafeValue] {
        self.row().voids
    }
}

impl AgentJob {
    /// Whether it provides a block device or a file system.
    pub fn is_storage(self) -> bool {
        matches!(self, Self::Drbd | Self::Mount | Self::Pool | Self::VolumeGroup | Self::Disk)
    }

    /// Whether it only measures its node or reports on the cluster, so that no client depends on it.
    pub fn only_observes(self) -> bool {
        matches!(self, Self::Measure | Self::Report)
    }
}

impl CibElement<'_> {
    /// The row of a primitive's agent, under any provider: sites keep changed copies under their own.
    pub fn known_agent(self) -> Option<KnownAgent> {
        if self.class() == "ocf" { KnownAgent::named(self.agent()) } else { None }
    }

    /// The same only under the provider of the row. Another one may have other checks.
    pub fn original_agent(self) -> Option<KnownAgent> {
        self.known_agent().filter(|agent| agent.provider() == self.provider())
    }

    pub fn job(self) -> Option<AgentJob> {
        self.known_agent().map(KnownAgent::job)
    }
}

impl Primitive {
    /// The row of its agent, under any provider.
    pub fn known_agent(&self) -> Option<KnownAgent> {
        KnownAgent::named(self.agent.strip_prefix("ocf:")?)
    }

    pub fn job(&self) -> Option<AgentJob> {
        self.known_agent().map(KnownAgent::job)
    }
}

fn last_part(name: &str) -> &str {
    name.rsplit(':').next().unwrap_or(name)
}

/// The name of the program that an agent or a unit runs, with or without its class.
pub fn program_of(agent: &str) -> &str {
    KnownAgent::named(agent).and_then(|known| known.row().program).unwrap_or(last_part(agent))
}

/// Whether a primitive creates network cards. Without a row, its name decides.
pub(crate) fn creates_cards(primitive: CibElement<'_>) -> bool {
    match primitive.job() {
        Some(job) => job == AgentJob::Card,
        None => ["iface-", "wg-quick", "vpn"].iter().any(|part| primitive.agent().contains(part)),
    }
}

/// Whether a primitive creates block devices other than those of DRBD. Without a row, its name decides.
pub(crate) fn creates_devices(primitive: CibElement<'_>) -> bool {
    if let Some(job) = primitive.job() {
        return matches!(job, AgentJob::VolumeGroup | AgentJob::Disk);
    }
    let name = primitive.agent();
    name != KnownAgent::Drbd.name() && ["LVM", "iscsi", "crypt", "aid", "rbd"].iter().any(|part| name.contains(part))
}
