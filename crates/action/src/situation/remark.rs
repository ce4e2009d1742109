//! hatui's own remarks on a plan: refusals, dangers, warnings and notes.

use core::fmt;

use crate::model::cluster::findings::Severity;
use crate::model::tools::outage::stored::ForecastQuestion;
use crate::model::{Finding, Fix, NodeName, Rule, Text, states};

states! {
    /// The level of a remark.
    RemarkLevel {
        /// For information.
        Note = "note",
        /// A warning.
        Warn = "warning",
        /// A danger: it requires a stronger confirmation.
        Raise = "danger",
        /// The action is refused.
        Refuse = "refusal",
    }
}

impl RemarkLevel {
    fn of(severity: Severity) -> Self {
        match severity {
            Severity::Info => Self::Note,
            Severity::Warning => Self::Warn,
            Severity::Critical => Self::Raise,
        }
    }
}

/// A remark to read before an action is confirmed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Remark {
    /// The level.
    pub level: RemarkLevel,
    pub kind: RemarkKind,
    /// The fact, without a full stop. It is for people: logic reads the kind.
    pub text: String,
    /// The next step: a command or an instruction.
    pub fix: Option<Fix>,
}

/// What a remark means for exit codes, queries and verdicts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RemarkKind {
    /// Only its level counts.
    General,
    /// The target state is already reached.
    Needless,
    UnknownName,
    /// The plan follows once the scheduler has answered this.
    AwaitsScheduler(Box<ForecastQuestion>),
    /// The copies of a volume have diverged, and this ends it after the action.
    SplitBrain {
        fix: Fix,
    },
    /// A start leaves Pacemaker stopped on a node that must be repaired first.
    KeptOut,
    /// The status shows the temporary constraint of a move.
    PendingMove,
    /// The move replaces the constraint that an earlier one has kept.
    ReplacedPin,
    /// The copy that is promoted may not follow, or the change of a database is not listed as safe.
    UncheckedCopy,
    /// Data is or can be lost. Unlike a consequence, this needs no confirmation of its own.
    LostData,
    /// A service would run without its data outside the volume, which stays where it is.
    LeftData,
    /// Services stay down.
    Outage,
    /// The same, because the scheduler finds no node for these.
    StaysDown(Vec<crate::model::ResourceId>),
    /// The resources of a node that stops are not recovered.
    ShutdownLock,
    /// A block of commands begins a maintenance and ends it, so that the cluster never has it.
    SkippedMaintenance,
    /// The action is refused, unless the operator confirms this by its name.
    Consequence(Consequence),
}

impl RemarkKind {
    pub(crate) fn is_outage(&self) -> bool {
        matches!(self, Self::Outage | Self::StaysDown(_))
    }
}

/// Harm that an action does without being asked for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Consequence {
    /// With the volume or the service.
    DataLoss(Text),
    Fencing(NodeName),
    /// An instance is promoted on this node, although its agent gives it a negative score.
    Veto(NodeName),
    /// A database must be repaired on this node before its start: the action causes that, or starts it anyway.
    OldPrimary(NodeName),
    /// A node loses its address, or a unit that it needs.
    NodeLoss,
    ClusterExit,
    /// The configuration of the cluster with this name is written.
    OtherCluster(Text),
    /// This fence device would get a plug that its owner does not mean.
    WrongPlug(Text),
    /// A service is interrupted by commands that were written to run in maintenance.
    NoMaintenance,
    /// This node is confirmed as off, while a drill can power it on.
    PowerOn(NodeName),
    /// This resource is cloned, although its agent may then fail on each node.
    UncheckedClone(Text),
}

impl Consequence {
    fn of(problem: &Finding) -> Option<Self> {
        let resource = problem.subject.resource()?;
        match problem.rule {
            Rule::FencePlugConflict => Some(Self::WrongPlug(resource.as_str().into())),
            _ if problem.severity != Severity::Critical => None,
            Rule::AgentRefuses => Some(Self::UncheckedClone(resource.as_str().into())),
            Rule::DataNotReplicated | Rule::MountCloned | Rule::UnsafeSetting => {
                Some(Self::DataLoss(resource.as_str().into()))
            }
            Rule::AddressOfNode | Rule::UnitOfNode => Some(Self::NodeLoss),
            _ => None,
        }
    }
}

impl fmt::Display for Consequence {
    /// The name to confirm.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::DataLoss(name) => write!(f, "data-loss:{name}"),
            Self::Fencing(node) => write!(f, "fence:{node}"),
            Self::Veto(node) => write!(f, "veto:{node}"),
            Self::OldPrimary(node) => write!(f, "old-primary:{node}"),
            Self::WrongPlug(device) => write!(f, "wrong-plug:{device}"),
            Self::PowerOn(node) => write!(f, "power-on:{node}"),
            Self::UncheckedClone(name) => write!(f, "unchecked-clone:{name}"),
            Self::NodeLoss => f.write_str("node-loss"),
            Self::NoMaintenance => f.write_str("no-maintenance"),
            Self::ClusterExit => f.write_str("cluster-exit"),
            Self::OtherCluster(name) => write!(f, "other-cluster:{name}"),
        }
    }
}

/// What a remark says. A plain text has the general kind.
pub struct RemarkMessage {
    pub(crate) kind: RemarkKind,
    pub(crate) text: String,
}

impl RemarkMessage {
    pub(crate) fn lost_data(text: String) -> Self {
        Self { kind: RemarkKind::LostData, text }
    }

    pub(crate) fn outage(text: impl Into<String>) -> Self {
        Self { kind: RemarkKind::Outage, text: text.into() }
    }

    pub(crate) fn unknown_name(text: String) -> Self {
        Self { kind: RemarkKind::UnknownName, text }
    }
}

impl<T: Into<String>> From<T> for RemarkMessage {
    fn from(text: T) -> Self {
        Self { kind: RemarkKind::General, text: text.into() }
    }
}

/// The message for an unknown name, with the one that was probably meant.
pub(crate) fn no_such<'a>(what: &str, typed: &str, known: impl IntoIterator<Item = &'a str>) -> RemarkMessage {
    RemarkMessage::unknown_name(crate::spelling::no_such(what, typed, known))
}

pub(crate) const NOTHING_TO_DO: &str = "nothing to do: ";

impl Remark {
    /// A remark without a next step.
    pub fn new(level: RemarkLevel, message: impl Into<RemarkMessage>) -> Self {
        let RemarkMessage { kind, text } = message.into();
        Self { level, kind, text, fix: None }
    }

    pub(crate) fn of_consequence(consequence: Consequence, text: String) -> Self {
        Self::new(RemarkLevel::Raise, RemarkMessage { kind: RemarkKind::Consequence(consequence), text })
    }

    /// The promotion of a copy that lacks writes, of a volume or of a database.
    pub(crate) fn lost_writes(name: &str, is_certain: bool, cause: &str) -> Self {
        let loss = if is_certain { "data would be lost" } else { "data may be lost" };
        Self::of_consequence(Consequence::DataLoss(name.into()), format!("{loss}, because {cause}"))
    }

    pub fn consequence(&self) -> Option<&Consequence> {
        if let RemarkKind::Consequence(consequence) = &self.kind { Some(consequence) } else { None }
    }

    pub(crate) fn loses_data(&self) -> bool {
        matches!(
            self.kind,
            RemarkKind::LostData | RemarkKind::LeftData | RemarkKind::Consequence(Consequence::DataLoss(_))
        )
    }

    /// A consequence does not, because it has a confirmation of its own.
    pub(crate) fn raises_danger(&self) -> bool {
        self.level == RemarkLevel::Raise && self.consequence().is_none()
    }

    /// Makes it a remark that needs no confirmation.
    pub(crate) fn reduce_to_warning(&mut self) {
        self.level = RemarkLevel::Warn;
        self.kind = if self.loses_data() { RemarkKind::LostData } else { RemarkKind::General };
    }

    /// Adds the next step.
    pub fn help(self, fix: impl Into<Fix>) -> Self {
        Self { fix: fix.into().if_any(), ..self }
    }

    /// A finding that an action would bring.
    pub fn of_problem(problem: &Finding) -> Self {
        let remark = match Consequence::of(problem) {
            Some(consequence) => Self::of_consequence(consequence, problem.title.to_string()),
            None => Self::new(RemarkLevel::of(problem.severity), problem.title.as_str()),
        };
        remark.citing(problem)
    }

    /// Adds the id and the fix of the finding about the same fault. The level says what the fault means for this action, so a
    /// finding that is worse than that is named with its severity.
    pub(crate) fn citing(self, problem: &Finding) -> Self {
        let is_worse = RemarkLevel::of(problem.severity) > self.level;
        let severity = if is_worse { format!(" ({})", problem.severity.word()) } else { String::new() };
        let fix = problem.steps.first().cloned();
        Self { text: format!("{}{severity} [{}]", self.text, problem.rule), fix: fix.or(self.fix), ..self }
    }

    /// The refusal of an action without effect: its target state is already reached.
    pub(crate) fn needless(message: &str) -> Self {
        Self::new(
            RemarkLevel::Refuse,
            RemarkMessage { kind: RemarkKind::Needless, text: format!("{NOTHING_TO_DO}{message}") },
        )
    }
}

/// Why an action is not possible now: all reasons, each with the next step.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Refusal {
    /// The title of the action.
    pub title: String,
    /// The reasons; at least one.
    pub reasons: Vec<Remark>,
}

impl Refusal {
    /// A refusal with one reason.
    pub(crate) fn because(title: impl Into<String>, message: impl Into<RemarkMessage>, fix: impl Into<Fix>) -> Self {
        Self { title: title.into(), reasons: vec![Remark::new(RemarkLevel::Refuse, message).help(fix)] }
    }

    /// Whether the target state is already reached, and nothing is wrong.
    pub fn is_needless(&self) -> bool {
        self.reasons.iter().all(|reason| reason.kind == RemarkKind::Needless)
    }

    /// The refusal of a name that does not exist, with the existing ones; `None`: all names exist.
    pub fn no_such_name(&self) -> Option<&Remark> {
        self.reasons.iter().find(|reason| reason.kind == RemarkKind::UnknownName)
    }

    /// What the scheduler must answer before the action can be planned.
    pub fn open_question(&self) -> Option<&ForecastQuestion> {
        self.reasons.iter().find_map(|reason| match &reason.kind {
            RemarkKind::AwaitsScheduler(question) => Some(&**question),
            _ => None,
        })
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cannot {}", self.title)?;
        for reason in &self.reasons {
            write!(f, ": {}", reason.text)?;
            if let Some(fix) = &reason.fix {
                write!(f, " ({fix})")?;
            }
        }
        Ok(())
    }
}
