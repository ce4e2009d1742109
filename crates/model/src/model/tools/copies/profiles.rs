//! What hatui knows of each agent whose database keeps its own copies, by the agent's source and its maker's guide.
//!
//! A profile lists the changes that are safe. One whose database has not run in the lab lists none, and calls no copy good: it
//! only reports the faults that its agent publishes.
//!
//! In the texts, `{NAME}` stands for a parameter of the primitive, or for `id`, `node`, `primary`, `service`, `sid` or `site`.

use super::CommitWait::{No, Perhaps, Yes};
use super::CopyState::{Apart, Behind, Follows, NotChecked, OldPrimary};
use super::{CommitWait, CopyState};
use crate::model::tools::known_agents::{DatabaseKind, KnownAgent};
use crate::model::values::state_macros::states;
use InstanceChange::{
    Failover, FirstPromotion, LoneStop, PrimaryLoss, ReplicaLoss, ReplicaStart, ReplicaStop, Restart, Stop, Switchover,
};
use SignSource::{Attribute, CheckLevel, ExitReason, Parameter, Property, Score, ScoreWhileAway};
use SignTest::{Contains, Is, Missing, Negative, Positive, True};

#[derive(Debug)]
pub struct CopyProfile {
    pub program: &'static str,
    defaults: &'static [(&'static str, &'static str)],
    /// What the CIB tells about a replica. The first sign that is there counts.
    pub(crate) signs: &'static [Sign],
    /// The same for a copy that does not run.
    pub(crate) stopped_signs: &'static [Sign],
    /// What the primary keeps when it stops or is lost.
    pub(crate) last_primary: Marks,
    /// What keeps the agent from promoting any other copy first.
    pub(crate) no_first_promotion: Marks,
    /// What shows that a replica gets its score only when the primary is gone.
    pub(crate) late_score: Marks,
    /// The parameters that list the nodes with a copy.
    pub(crate) members: &'static [&'static str],
    /// What nodes have in common that share one copy.
    pub(crate) site: Option<SignSource>,
    /// The arguments of `observe/database.sh` for a running instance; empty: it cannot be asked.
    pub(crate) question: &'static [&'static str],
    pub(crate) stopped_question: &'static [&'static str],
    /// Those that print the control data of a copy, also while no Pacemaker runs; empty: the copies cannot be compared then.
    pub(super) control_question: &'static [&'static str],
    /// The file that keeps the agent from starting a copy which has been the primary.
    pub(super) lock_file: Option<&'static str>,
    pub election: Election,
    /// The changes that keep all writes which the replicas have, and after which each instance can return.
    pub(crate) safe: &'static [InstanceChange],
    /// Those after which the primary needs its repair.
    pub(crate) leaves_old_primary: &'static [InstanceChange],
    /// The maker's takeover, where a move or a node's standby is none.
    pub(crate) procedure: &'static [ProfileStep],
    pub(crate) commits: CommitRule,
    /// Whether the probe of a replica fails after a crash of its node. The agent then recovers it.
    pub fails_after_crash: bool,
    /// `None`: a primary that was lost follows by itself when it is back.
    pub repair: Option<OldPrimaryRepair>,
    /// Whether a setting decides if an instance writes its data to a disk at all.
    pub(crate) may_not_save: bool,
    /// Whether its agent promotes only while most of the instances run.
    pub(crate) promotes_by_majority: bool,
}

/// Which copy becomes the primary.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Election {
    /// The scheduler's choice, by scores that outlast a stop or that hatui knows nothing of.
    ByScore,
    /// The same, but only a start sets a score, which ignores the data.
    ByStart,
    /// The agent passes a promotion on to the replica with the most data.
    Newest,
    /// All take writes, and a promotion fetches the data first.
    All,
}

/// What a commit needs of the other copies.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum CommitRule {
    /// As many replicas as this setting says, however long that takes.
    Replicas {
        setting: &'static str,
    },
    /// What its agent sets, which drops a replica that is gone.
    ByAgent,
    Majority,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OldPrimaryRepair {
    /// What it needs, after "must be".
    pub(crate) need: &'static str,
    /// What becomes of a start without that.
    pub harm: &'static str,
    pub(crate) steps: &'static [ProfileStep],
    /// The steps if no other copy has been promoted since; empty: it needs none then.
    pub(crate) last_steps: &'static [ProfileStep],
    /// The parameter with which the agent does it by itself.
    pub(crate) switch: Option<&'static str>,
}

/// A sentence, and the command that follows it.
pub(crate) type ProfileStep = (&'static str, &'static [&'static str]);

/// Values that are all there. An empty list is never there.
pub(crate) type Marks = &'static [(SignSource, SignTest)];

#[derive(Debug)]
pub(crate) struct Sign {
    pub(crate) marks: Marks,
    pub(crate) state: CopyState,
    pub(crate) commit_wait: Option<CommitWait>,
    pub(crate) cause: &'static str,
}

#[derive(Debug, Clone, Copy)]
pub(crate) enum SignSource {
    Score,
    /// The score of a node that is not in the cluster.
    ScoreWhileAway,
    Attribute(&'static str),
    Property(&'static str),
    Parameter(&'static str),
    /// That of the last failure on the node.
    ExitReason,
    /// The `OCF_CHECK_LEVEL` of an operation, if it is above 0.
    CheckLevel,
}

#[derive(Debug, Clone, Copy)]
pub(crate) enum SignTest {
    Is(&'static str),
    Contains(&'static str),
    Negative,
    Positive,
    True,
    Missing,
}

impl SignTest {
    /// `filled`: a text of the profile with its values.
    pub(crate) fn passes(self, value: Option<&str>, filled: impl Fn(&str) -> String) -> bool {
        let score = || crate::model::tools::pacemaker::config::Score::parse(value?);
        let zero = crate::model::tools::pacemaker::config::Score::Of(0);
        match self {
            Is(word) => value.is_some_and(|value| value == filled(word)),
            True => crate::model::tools::cib::is_true(value),
            Contains(word) => value.is_some_and(|value| value.contains(word)),
            Negative => score().is_some_and(|score| score < zero),
            Positive => score() > Some(zero),
            Missing => value.is_none(),
        }
    }
}

/// A text of a profile with the values of its names. Values are not searched for further names.
pub(crate) fn fill(text: &str, value_of: impl Fn(&str) -> String) -> String {
    let pieces = text.split(['{', '}']).enumerate();
    pieces.map(|(at, piece)| if at % 2 == 0 { piece.to_owned() } else { value_of(piece) }).collect()
}

const fn sign(marks: Marks, state: CopyState, cause: &'static str) -> Sign {
    Sign { marks, state, commit_wait: None, cause }
}

const fn follows(marks: Marks, commit_wait: CommitWait) -> Sign {
    Sign { commit_wait: Some(commit_wait), ..sign(marks, Follows, "") }
}

pub(crate) const UNKNOWN: CopyProfile = CopyProfile {
    program: "unknown agent",
    defaults: &[],
    signs: &[],
    stopped_signs: &[],
    last_primary: &[],
    no_first_promotion: &[],
    late_score: &[],
    members: &[],
    site: None,
    question: &[],
    stopped_question: &[],
    control_question: &[],
    lock_file: None,
    election: Election::ByScore,
    safe: &[],
    leaves_old_primary: &[],
    procedure: &[],
    commits: CommitRule::ByAgent,
    fails_after_crash: false,
    repair: None,
    may_not_save: false,
    promotes_by_majority: false,
};

/// DRBD reports its copies itself.
pub(crate) const DRBD: CopyProfile = CopyProfile { program: "DRBD", ..UNKNOWN };

const PAF_CONTROL_DATA: &[&str] = &["controldata", "{system_user}", "{bindir}/pg_controldata", "{datadir}"];

const PAF: CopyProfile = CopyProfile {
    program: "PostgreSQL",
    defaults: &[
        ("system_user", "postgres"),
        ("bindir", "/usr/bin"),
        ("pgdata", "/var/lib/pgsql/data"),
        ("datadir", "{pgdata}"),
        ("pghost", "/var/run/postgresql"),
        ("pgport", "5432"),
    ],
    signs: &[
        sign(&[(Score, Is("-1000"))], Apart, "not connected, or above maxlag"),
        sign(&[(Score, Is("-1"))], Behind, "starting"),
        sign(&[(Score, Negative)], Behind, "above maxlag"),
        sign(&[(Score, Missing)], NotChecked, "its agent has not seen it yet"),
        sign(&[(Parameter("maxlag"), Positive)], NotChecked, "connected; its lag is within maxlag"),
        sign(&[(Score, Positive)], NotChecked, "connected; without maxlag, the CIB has no lag"),
    ],
    stopped_signs: &[
        sign(&[(ScoreWhileAway, Is("1001"))], OldPrimary, "it keeps the score of a primary"),
        sign(&[(ScoreWhileAway, Negative)], NotChecked, "it did not follow when it left"),
    ],
    last_primary: &[(Score, Is("1001"))],
    no_first_promotion: &[(Score, Negative)],
    question: &["postgresql", "{system_user}", "{bindir}/psql", "{pghost}", "{pgport}"],
    stopped_question: PAF_CONTROL_DATA,
    control_question: PAF_CONTROL_DATA,
    election: Election::Newest,
    safe: &[Switchover, Restart, Stop, LoneStop, FirstPromotion, ReplicaStop, ReplicaLoss, ReplicaStart],
    leaves_old_primary: &[Failover],
    commits: CommitRule::Replicas { setting: "synchronous_standby_names" },
    fails_after_crash: true,
    repair: Some(OldPrimaryRepair {
        need: "rewound or rebuilt",
        harm: "Started as it is, it fails to stop and its node is fenced, or it is promoted with its old data",
        steps: &[
            (
                "on {node}, with Pacemaker stopped: keep a copy of {datadir}; it can have commits that {primary} lacks",
                &[],
            ),
            ("as {system_user}, replace it with pg_basebackup from {primary}, or rewind it with pg_rewind", &[]),
            ("on {primary}, delete its old score: ", &["crm_attribute", "-N", "{node}", "-n", "master-{id}", "-D"]),
        ],
        last_steps: &[],
        switch: None,
    }),
    ..UNKNOWN
};

const DATA_STATUS: SignSource = Attribute("{id}-data-status");

const PGSQL_LOCK: &str = "{tmpdir}/PGSQL.lock";

const PGSQL: CopyProfile = CopyProfile {
    program: "PostgreSQL",
    defaults: &[
        ("pgdba", "postgres"),
        ("psql", "/usr/bin/psql"),
        ("pgctl", "/usr/bin/pg_ctl"),
        ("pgdata", "/var/lib/pgsql/data"),
        ("pghost", ""),
        ("socketdir", "{pghost}"),
        ("pgport", "5432"),
        ("tmpdir", "/var/lib/pgsql/tmp"),
    ],
    signs: &[
        sign(&[(DATA_STATUS, Is("DISCONNECT"))], Apart, "not connected"),
        sign(&[(Attribute("{id}-status"), Is("HS:alone"))], Apart, "not connected"),
        follows(&[(DATA_STATUS, Is("STREAMING|SYNC"))], Yes),
        follows(&[(DATA_STATUS, Is("STREAMING|ASYNC"))], No),
        follows(&[(DATA_STATUS, Contains("STREAMING|"))], Perhaps),
        sign(&[(DATA_STATUS, Contains("|"))], Behind, "catching up"),
    ],
    stopped_signs: &[
        sign(&[(ExitReason, Contains("PGSQL.lock"))], OldPrimary, "its lock file is there"),
        sign(&[(DATA_STATUS, Is("DISCONNECT"))], NotChecked, "it is not connected"),
    ],
    question: &["postgresql", "{pgdba}", "{psql}", "{socketdir}", "{pgport}"],
    stopped_question: &["lock", "{pgdba}", "test", PGSQL_LOCK],
    control_question: &["controldata", "{pgdba}", "{pgctl}", "{pgdata}", PGSQL_LOCK],
    lock_file: Some(PGSQL_LOCK),
    last_primary: &[(DATA_STATUS, Is("LATEST"))],
    no_first_promotion: &[(DATA_STATUS, Is("DISCONNECT"))],
    late_score: &[(Parameter("rep_mode"), Is("async")), (DATA_STATUS, Is("STREAMING|ASYNC")), (Score, Negative)],
    safe: &[LoneStop, FirstPromotion, ReplicaStop, ReplicaLoss, ReplicaStart],
    // The agent removes its lock file only if it demotes the last instance.
    leaves_old_primary: &[Switchover, Restart, Stop, Failover, PrimaryLoss],
    repair: Some(OldPrimaryRepair {
        need: "resynchronised",
        harm: "Until then, its start fails",
        steps: &[
            ("on {node}, as {pgdba}: replace its data with pg_basebackup from {primary}, or rewind it", &[]),
            ("then on {node}: ", &["rm", PGSQL_LOCK]),
            ("then: ", &["crm_resource", "--cleanup", "-r", "{id}", "-N", "{node}"]),
        ],
        last_steps: &[
            ("as long as no other copy was promoted, it is enough to run on {node}: ", &["rm", PGSQL_LOCK]),
            ("then: ", &["crm_resource", "--cleanup", "-r", "{id}", "-N", "{node}"]),
        ],
        switch: None,
    }),
    ..UNKNOWN
};

const REDIS: CopyProfile = CopyProfile {
    program: "Redis",
    defaults: &[
        ("user", "redis"),
        ("client_bin", "/usr/bin/redis-cli"),
        ("rundir", "/var/run/redis"),
        ("socket_name", "redis.sock"),
        ("config", ""),
    ],
    question: &["redis", "{user}", "{client_bin}", "{rundir}/{socket_name}", "{config}"],
    last_primary: &[(Property("{id}_REPL_INFO"), Is("{node}"))],
    no_first_promotion: &[(Parameter("wait_last_known_master"), True)],
    election: Election::ByStart,
    safe: &[Switchover, Failover, Restart, Stop, LoneStop, FirstPromotion, ReplicaStop, ReplicaLoss, ReplicaStart],
    commits: CommitRule::Replicas { setting: "min-replicas-to-write" },
    may_not_save: true,
    ..UNKNOWN
};

const GALERA: CopyProfile = CopyProfile {
    program: "Galera",
    signs: &[
        sign(&[(Attribute("{id}-no-grastate"), Is("true"))], Apart, "it has no grastate.dat"),
        sign(&[(Attribute("{id}-no-grastate"), Missing)], Apart, "not promoted, so not in the cluster"),
    ],
    defaults: &[("user", "mysql"), ("client_binary", "mysql"), ("socket", "")],
    members: &["wsrep_cluster_address", "cluster_host_map"],
    question: &["galera", "{user}", "{client_binary}", "{socket}"],
    election: Election::All,
    safe: &[Restart, Stop, LoneStop, FirstPromotion, ReplicaStop, ReplicaLoss, ReplicaStart],
    commits: CommitRule::Majority,
    ..UNKNOWN
};

const READABLE: SignSource = Attribute("{reader_attribute}");

const MYSQL: CopyProfile = CopyProfile {
    program: "MySQL",
    defaults: &[("reader_attribute", "readable")],
    signs: &[
        sign(
            &[(READABLE, Is("0")), (CheckLevel, Missing)],
            NotChecked,
            "readable=0, which from resource-agents 4.13 on means that it is broken or behind",
        ),
        sign(&[(READABLE, Is("0"))], Apart, "not readable"),
        sign(&[(READABLE, Is("1"))], NotChecked, "its agent reports readable=1"),
    ],
    ..UNKNOWN
};

/// Its agent makes only the primary `readable`.
const MARIADB: CopyProfile =
    CopyProfile { program: "MariaDB", election: Election::Newest, late_score: &[(Score, Missing)], ..UNKNOWN };

const HOOK: SignSource = Property("hana_{sid}_site_srHook_{site}");
const POLL: SignSource = Property("hana_{sid}_site_srPoll_{site}");
const SYNC_STATE: SignSource = Attribute("hana_{sid}_sync_state");
const CLONE_STATE: SignSource = Attribute("hana_{sid}_clone_state");
const SITE_ROLE: SignSource = Property("hana_{sid}_site_srr_{site}");
const ROLES: SignSource = Attribute("hana_{sid}_roles");

/// With SWAIT, the agent takes the polled state. A score shows nothing, because sound workers have negative ones.
const HANA: CopyProfile = CopyProfile {
    program: "SAP HANA",
    signs: &[
        sign(&[(CLONE_STATE, Is("WAITING4REG"))], OldPrimary, "WAITING4REG"),
        sign(&[(CLONE_STATE, Is("WAITING4LPA"))], Apart, "WAITING4LPA"),
        sign(&[(HOOK, Is("SFAIL"))], Apart, "SFAIL"),
        sign(&[(HOOK, Is("SOK"))], NotChecked, "its agent reports SOK"),
        sign(&[(HOOK, Is("PRIM"))], NotChecked, "it belongs to the primary site"),
        sign(&[(POLL, Is("SFAIL"))], Apart, "SFAIL"),
        sign(&[(POLL, Is("SOK"))], NotChecked, "its agent reports SOK"),
        sign(&[(SYNC_STATE, Is("SFAIL"))], Apart, "SFAIL"),
        sign(&[(SYNC_STATE, Is("SOK"))], NotChecked, "its agent reports SOK"),
        // The older agent for several nodes on a site has one state for the whole replication.
        sign(&[(Property("hana_{sid}_glob_srHook"), Is("SFAIL")), (SITE_ROLE, Is("S"))], Apart, "SFAIL"),
    ],
    stopped_signs: &[
        sign(&[(Score, Is("-9000")), (ROLES, Contains(":P:"))], OldPrimary, "it is still configured as a primary"),
        sign(&[(Score, Is("-9000")), (SITE_ROLE, Is("P"))], OldPrimary, "it is still configured as a primary"),
    ],
    site: Some(Attribute("hana_{sid}_site")),
    leaves_old_primary: &[Failover],
    procedure: &[
        ("move the clone without a target: ", &["crm", "resource", "move", "{service}", "force"]),
        ("when the other site is the primary: ", &["crm", "resource", "clear", "{service}"]),
    ],
    repair: Some(OldPrimaryRepair {
        need: "registered as a secondary",
        harm: "Until then, its instance does not start",
        steps: &[
            ("on {node}, as {sid}adm: register it at {primary} with hdbnsutil -sr_register", &[]),
            ("then: ", &["crm_resource", "--refresh", "-r", "{id}", "-N", "{node}"]),
        ],
        last_steps: &[],
        switch: Some("AUTOMATED_REGISTER"),
    }),
    ..UNKNOWN
};

const SQL_SERVER: CopyProfile = CopyProfile {
    program: "SQL Server",
    signs: &[
        sign(&[(Score, Negative)], NotChecked, "asynchronous, or behind at its start"),
        sign(&[(Score, Positive)], NotChecked, "its score shows the synchronous mode, not the state"),
    ],
    promotes_by_majority: true,
    ..UNKNOWN
};

const DB2: CopyProfile = CopyProfile {
    program: "Db2",
    signs: &[
        sign(&[(Score, Is("8000"))], NotChecked, "its agent reports the state PEER"),
        sign(&[(Score, Missing)], NotChecked, "it has no score, which its agent gives in the state PEER"),
    ],
    ..UNKNOWN
};

impl CopyProfile {
    pub fn known(agent: &str) -> Option<&'static Self> {
        Some(match KnownAgent::named(agent)?.database()? {
            DatabaseKind::Stateless => return None,
            DatabaseKind::Pgsql => &PGSQL,
            DatabaseKind::Paf => &PAF,
            DatabaseKind::Mysql => &MYSQL,
            DatabaseKind::Mariadb => &MARIADB,
            DatabaseKind::Galera => &GALERA,
            DatabaseKind::Redis => &REDIS,
            DatabaseKind::Db2 => &DB2,
            DatabaseKind::Hana => &HANA,
            DatabaseKind::SqlServer => &SQL_SERVER,
        })
    }

    pub(crate) fn may_keep_data(agent: &str) -> bool {
        KnownAgent::named(agent).and_then(KnownAgent::database) != Some(DatabaseKind::Stateless)
    }

    pub(crate) fn default_of(&self, parameter: &str) -> Option<&'static str> {
        self.defaults.iter().find(|(name, _)| *name == parameter).map(|(_, value)| *value)
    }

    pub fn can_be_asked(&self) -> bool {
        !self.question.is_empty()
    }
}

states! {
    /// A kind of change. Where all instances write, one that leaves or joins the others counts as a replica.
    InstanceChange {
        /// The primary is demoted, and another instance is promoted.
        Switchover = "a switchover",
        /// The primary is lost, and another instance is promoted.
        Failover = "a failover",
        /// The primary is lost, and no other instance is promoted.
        PrimaryLoss = "the loss of its primary",
        /// The primary is demoted beside other instances, and promoted again.
        Restart = "a restart",
        /// The primary is demoted beside other instances, and none is promoted.
        Stop = "a stop of its primary",
        /// The only instance is demoted.
        LoneStop = "a stop of its last instance",
        /// An instance is promoted while no primary runs.
        FirstPromotion = "a promotion",
        /// An instance is promoted beside the primary.
        SecondPrimary = "a second primary",
        /// A replica stops.
        ReplicaStop = "a stop of an instance",
        /// A replica is lost.
        ReplicaLoss = "the loss of an instance",
        /// A replica starts.
        ReplicaStart = "a start of an instance",
    }
}
