//! What hatui knows of each agent whose database keeps its own copies, by the agent's source and its maker's guide.
//!
//! In the texts, `{NAME}` stands for a parameter of the primitive, or for `id`, `node`, `primary`, `service`, `sid` or `site`.

use super::CommitWait::{No, Perhaps, Yes};
use super::CopyState::{Apart, Behind, Follows, NotChecked, OldPrimary};
use super::{CommitWait, CopyState};
use SignSource::{Attribute, CheckLevel, ExitReason, Parameter, Property, Score, ScoreWhileAway};
use SignTest::{Contains, Is, Missing, Negative, Positive};

#[derive(Debug)]
pub(crate) struct CopyProfile {
    pub(crate) program: &'static str,
    /// The ends of the agents' names.
    agents: &'static [&'static str],
    pub(super) defaults: &'static [(&'static str, &'static str)],
    /// What the CIB tells about a standby. The first sign that is there counts.
    pub(super) signs: &'static [Sign],
    /// The same for a copy that does not run.
    pub(super) stopped_signs: &'static [Sign],
    /// What shows that commits do not wait, although a sign says so.
    pub(super) asynchronous: Option<Sign>,
    /// The score that a primary keeps when it is lost.
    pub(super) primary_score: Option<&'static str>,
    /// The arguments of `observe/database.sh` for a running instance; empty: it cannot be asked.
    pub(super) question: &'static [&'static str],
    pub(super) stopped_question: &'static [&'static str],
    pub(crate) election: Election,
    pub(crate) switchover: Switchover,
    /// Whether commits go on waiting when no synchronous copy is left.
    pub(super) waits_without_end: bool,
    /// Whether the probe of a standby fails after a crash of its node. The agent then recovers it.
    pub(crate) fails_after_crash: bool,
    /// `None`: a primary that was lost follows by itself when it is back.
    pub(crate) repair: Option<OldPrimaryRepair>,
}

/// Which copy becomes the primary.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Election {
    /// The scheduler's choice, by scores that outlast a stop or that hatui knows nothing of.
    ByScore,
    /// The same, but each start sets new scores, which ignore the data.
    ByStart,
    /// The agent passes a promotion on to the standby with the most data.
    Newest,
    /// The same, and only the winner ever gets a score.
    NewestWithoutScores,
    /// All take writes, and a promotion fetches the data first.
    All,
}

/// What a planned change of the primary needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Switchover {
    Move,
    /// A move works, but leaves an old primary.
    LeavesOldPrimary,
    /// A move or a standby is no takeover; these steps are one.
    Procedure(&'static [ProfileStep]),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct OldPrimaryRepair {
    /// What it needs, after "must be".
    pub(crate) need: &'static str,
    /// What becomes of a start without that.
    pub(crate) harm: &'static str,
    pub(super) steps: &'static [ProfileStep],
    /// The parameter with which the agent does it by itself.
    pub(super) switch: Option<&'static str>,
}

/// A sentence, and the command that follows it.
pub(super) type ProfileStep = (&'static str, &'static [&'static str]);

#[derive(Debug)]
pub(super) struct Sign {
    pub(super) source: SignSource,
    pub(super) test: SignTest,
    pub(super) state: CopyState,
    pub(super) commit_wait: Option<CommitWait>,
    pub(super) cause: &'static str,
}

#[derive(Debug, Clone, Copy)]
pub(super) enum SignSource {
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
pub(super) enum SignTest {
    Is(&'static str),
    Contains(&'static str),
    Negative,
    Positive,
    Missing,
}

const fn sign(source: SignSource, test: SignTest, state: CopyState, cause: &'static str) -> Sign {
    Sign { source, test, state, commit_wait: None, cause }
}

const fn follows(source: SignSource, test: SignTest, commit_wait: CommitWait) -> Sign {
    Sign { commit_wait: Some(commit_wait), ..sign(source, test, Follows, "") }
}

pub(super) const UNKNOWN: CopyProfile = CopyProfile {
    program: "unknown agent",
    agents: &[],
    defaults: &[],
    signs: &[],
    stopped_signs: &[],
    asynchronous: None,
    primary_score: None,
    question: &[],
    stopped_question: &[],
    election: Election::ByScore,
    switchover: Switchover::Move,
    waits_without_end: false,
    fails_after_crash: false,
    repair: None,
};

/// DRBD reports its copies itself.
pub(super) const DRBD: CopyProfile = CopyProfile { program: "DRBD", ..UNKNOWN };

/// The promotable agents that keep no data.
const WITHOUT_DATA: [&str; 2] = [":Stateful", ":conntrackd"];

const PAF: CopyProfile = CopyProfile {
    program: "PostgreSQL",
    agents: &[":pgsqlms"],
    defaults: &[
        ("system_user", "postgres"),
        ("bindir", "/usr/bin"),
        ("pgdata", "/var/lib/pgsql/data"),
        ("datadir", "{pgdata}"),
        ("pghost", "/var/run/postgresql"),
        ("pgport", "5432"),
    ],
    signs: &[
        sign(Score, Is("-1000"), Apart, "not connected, or above maxlag"),
        sign(Score, Is("-1"), Behind, "starting"),
        sign(Score, Negative, Behind, "above maxlag"),
        sign(Score, Missing, NotChecked, "its agent has not seen it yet"),
        sign(Parameter("maxlag"), Positive, NotChecked, "connected; its lag is within maxlag"),
        sign(Score, Positive, NotChecked, "connected; without maxlag, the CIB has no lag"),
    ],
    stopped_signs: &[
        sign(ScoreWhileAway, Is("1001"), OldPrimary, "it keeps the score of a primary"),
        sign(ScoreWhileAway, Negative, NotChecked, "it did not follow when it left"),
    ],
    primary_score: Some("1001"),
    question: &["postgresql", "{system_user}", "{bindir}/psql", "{pghost}", "{pgport}"],
    stopped_question: &["controldata", "{system_user}", "{bindir}/pg_controldata", "{datadir}"],
    election: Election::Newest,
    waits_without_end: true,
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
        switch: None,
    }),
    ..UNKNOWN
};

const DATA_STATUS: SignSource = Attribute("{id}-data-status");

const PGSQL: CopyProfile = CopyProfile {
    program: "PostgreSQL",
    agents: &[":pgsql"],
    defaults: &[
        ("pgdba", "postgres"),
        ("psql", "/usr/bin/psql"),
        ("pghost", ""),
        ("socketdir", "{pghost}"),
        ("pgport", "5432"),
        ("tmpdir", "/var/lib/pgsql/tmp"),
    ],
    signs: &[
        sign(DATA_STATUS, Is("DISCONNECT"), Apart, "not connected"),
        sign(Attribute("{id}-status"), Is("HS:alone"), Apart, "not connected"),
        follows(DATA_STATUS, Is("STREAMING|SYNC"), Yes),
        follows(DATA_STATUS, Is("STREAMING|ASYNC"), No),
        follows(DATA_STATUS, Contains("STREAMING|"), Perhaps),
        sign(DATA_STATUS, Contains("|"), Behind, "catching up"),
    ],
    stopped_signs: &[
        sign(ExitReason, Contains("PGSQL.lock"), OldPrimary, "its lock file is there"),
        sign(DATA_STATUS, Is("LATEST"), OldPrimary, "it keeps the state of a primary"),
        sign(DATA_STATUS, Is("DISCONNECT"), NotChecked, "it is not connected"),
    ],
    question: &["postgresql", "{pgdba}", "{psql}", "{socketdir}", "{pgport}"],
    switchover: Switchover::LeavesOldPrimary,
    repair: Some(OldPrimaryRepair {
        need: "resynchronised",
        harm: "Until then, its start fails",
        steps: &[
            ("on {node}, as {pgdba}: replace its data with pg_basebackup from {primary}, or rewind it", &[]),
            ("then on {node}: ", &["rm", "{tmpdir}/PGSQL.lock"]),
            ("then: ", &["crm_resource", "--cleanup", "-r", "{id}", "-N", "{node}"]),
        ],
        switch: None,
    }),
    ..UNKNOWN
};

const REDIS: CopyProfile = CopyProfile {
    program: "Redis",
    agents: &[":redis"],
    defaults: &[
        ("user", "redis"),
        ("client_bin", "/usr/bin/redis-cli"),
        ("rundir", "/var/run/redis"),
        ("socket_name", "redis.sock"),
        ("config", ""),
    ],
    question: &["redis", "{user}", "{client_bin}", "{rundir}/{socket_name}", "{config}"],
    election: Election::ByStart,
    ..UNKNOWN
};

const GALERA: CopyProfile = CopyProfile {
    program: "Galera",
    agents: &[":galera"],
    signs: &[
        sign(Attribute("{id}-no-grastate"), Is("true"), Apart, "it has no grastate.dat"),
        sign(Attribute("{id}-no-grastate"), Missing, Apart, "not promoted, so not in the cluster"),
    ],
    election: Election::All,
    ..UNKNOWN
};

const READABLE: SignSource = Attribute("{reader_attribute}");

const MYSQL: CopyProfile = CopyProfile {
    program: "MySQL",
    agents: &[":mysql"],
    defaults: &[("reader_attribute", "readable")],
    signs: &[
        sign(CheckLevel, Missing, NotChecked, "without OCF_CHECK_LEVEL, its agent does not check the replication"),
        sign(READABLE, Is("0"), Apart, "not readable"),
        sign(READABLE, Is("1"), NotChecked, "connected; its lag is within max_slave_lag"),
    ],
    ..UNKNOWN
};

/// Its agent makes only the primary `readable`.
const MARIADB: CopyProfile =
    CopyProfile { program: "MariaDB", agents: &[":mariadb"], election: Election::NewestWithoutScores, ..UNKNOWN };

const HOOK: SignSource = Property("hana_{sid}_site_srHook_{site}");
const POLL: SignSource = Property("hana_{sid}_site_srPoll_{site}");
const SYNC_STATE: SignSource = Attribute("hana_{sid}_sync_state");
const CLONE_STATE: SignSource = Attribute("hana_{sid}_clone_state");

const HANA: CopyProfile = CopyProfile {
    program: "SAP HANA",
    agents: &[":SAPHana", ":SAPHanaController"],
    signs: &[
        sign(CLONE_STATE, Is("WAITING4REG"), OldPrimary, "WAITING4REG"),
        sign(CLONE_STATE, Is("WAITING4LPA"), Apart, "WAITING4LPA"),
        sign(HOOK, Is("SFAIL"), Apart, "SFAIL"),
        sign(HOOK, Is("SWAIT"), Behind, "SWAIT"),
        follows(HOOK, Is("SOK"), Yes),
        // The other nodes of the primary site, which have negative scores.
        follows(HOOK, Is("PRIM"), Yes),
        sign(POLL, Is("SFAIL"), Apart, "SFAIL"),
        follows(POLL, Is("SOK"), Yes),
        follows(POLL, Is("PRIM"), Yes),
        sign(SYNC_STATE, Is("SFAIL"), Apart, "SFAIL"),
        follows(SYNC_STATE, Is("SOK"), Yes),
        sign(Score, Negative, Apart, "its score is negative"),
    ],
    asynchronous: Some(follows(Attribute("hana_{sid}_srmode"), Is("async"), No)),
    switchover: Switchover::Procedure(&[
        ("move the clone without a target: ", &["crm", "resource", "move", "{service}", "force"]),
        ("when the other site is the primary: ", &["crm", "resource", "clear", "{service}"]),
    ]),
    repair: Some(OldPrimaryRepair {
        need: "registered as a secondary",
        harm: "Until then, its instance does not start",
        steps: &[
            ("on {node}, as {sid}adm: register it at {primary} with hdbnsutil -sr_register", &[]),
            ("then: ", &["crm_resource", "--refresh", "-r", "{id}", "-N", "{node}"]),
        ],
        switch: Some("AUTOMATED_REGISTER"),
    }),
    ..UNKNOWN
};

const SQL_SERVER: CopyProfile = CopyProfile {
    program: "SQL Server",
    agents: &[":mssql:ag"],
    signs: &[
        sign(Score, Negative, NotChecked, "asynchronous, or behind at its start"),
        sign(Score, Positive, NotChecked, "its score shows the synchronous mode, not the state"),
    ],
    ..UNKNOWN
};

const DB2: CopyProfile = CopyProfile {
    program: "Db2",
    agents: &[":db2"],
    // The state PEER exists in the asynchronous mode too.
    signs: &[sign(Score, Is("8000"), Follows, ""), sign(Score, Missing, Apart, "not in the state PEER")],
    ..UNKNOWN
};

const ALL: [&CopyProfile; 9] = [&PAF, &PGSQL, &REDIS, &GALERA, &MYSQL, &MARIADB, &HANA, &SQL_SERVER, &DB2];

impl CopyProfile {
    pub(crate) fn known(agent: &str) -> Option<&'static Self> {
        ALL.into_iter().find(|profile| profile.agents.iter().any(|end| agent.ends_with(end)))
    }

    pub(super) fn may_keep_data(agent: &str) -> bool {
        !WITHOUT_DATA.iter().any(|end| agent.ends_with(end))
    }

    pub(crate) fn can_be_asked(&self) -> bool {
        !self.question.is_empty()
    }
}
