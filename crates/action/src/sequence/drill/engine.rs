//! The course of a drill: wait for a whole cluster, check the machines, end the running fault, begin the next one.

use core::fmt;
use core::time::Duration;

use crate::action::Stopwatch;
use crate::action::open_outage::OpenOutage;
use crate::model::NodeName;
use crate::sequence::guard::Clearance;
use crate::sequence::surprise::Surprise;
use crate::situation::Situation;
use crate::situation::gaps::{NotWhole, WholeCluster};
use crate::wire::Stamp;

/// The longest wait for a whole cluster. An emulated machine needs minutes to start.
pub const HEALTH_TIMEOUT: Duration = Duration::from_mins(15);

/// The pause between two direct checks of the machines.
const PAUSE: Duration = Duration::from_secs(5);

/// After this time, a machine without power is turned on, if the cluster did not do it.
pub const POWER_ON_DELAY: Duration = Duration::from_mins(3);

/// How long a node may still answer after its device has reported that it is off.
const OFF_TIME: Duration = Duration::from_secs(30);

/// The result of a drill or a failover test.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DrillOutcome {
    /// All tests that could run are passed.
    Proved,
    /// A test failed, or the cluster did not become healthy: the reason.
    Failed(String),
    /// The status of the cluster is unknown: what is missing.
    Unknown(String),
    /// Cancelled between two tests.
    Cancelled,
}

/// Why a drill does not go on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DrillWait {
    Cluster(NotWhole),
    /// Waiting does not end it.
    Refusal(Surprise),
    /// The client gets no answer.
    Client(String),
    /// Anything else that takes time.
    Other(String),
}

impl From<String> for DrillWait {
    fn from(text: String) -> Self {
        Self::Other(text)
    }
}

impl fmt::Display for DrillWait {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Cluster(missing) => missing.fmt(f),
            Self::Refusal(surprise) => f.write_str(&surprise.cause),
            Self::Client(text) | Self::Other(text) => f.write_str(text),
        }
    }
}

/// The node that a fault restarts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ExpectedLoss {
    None,
    Node(NodeName),
    /// The cluster decides which.
    AnyNode,
}

#[derive(Debug)]
pub struct RunningFault<F> {
    pub fault: F,
    pub description: String,
    pub(crate) loss: ExpectedLoss,
    pub began: Stamp,
    /// Whether the order that causes it has ended.
    has_acted: bool,
}

/// A fault after which the cluster is whole again.
#[derive(Debug)]
pub struct EndedFault<F> {
    pub running: RunningFault<F>,
    pub(crate) restarted: Vec<NodeName>,
}

impl<F> EndedFault<F> {
    pub fn has_extra_restarts(&self) -> bool {
        self.restarted.len() > usize::from(self.running.loss != ExpectedLoss::None)
    }
}

#[derive(Debug)]
enum CourseStage {
    /// Waiting for a whole cluster.
    Settling,
    /// Waiting for the end of an order.
    Busy,
    /// The machines were checked directly: their boot ids, or what is missing.
    Checked(Result<Vec<String>, DrillWait>),
}

/// How far a drill is. `F`: what its script knows about a fault.
#[derive(Debug)]
pub struct DrillCourse<F> {
    /// The nodes, in the order of their boot ids.
    pub nodes: Vec<NodeName>,
    pub current: Option<RunningFault<F>>,
    stage: CourseStage,
    /// The start of the wait for a whole cluster.
    pub since: Stamp,
    /// What is missing for a whole cluster.
    pub missing: String,
    next_check: Stamp,
    /// The boot ids before the running fault.
    boot_ids: Vec<String>,
    has_ended_one: bool,
    pub is_cancelled: bool,
    pub outcome: Option<DrillOutcome>,
    /// The wait that has ended it.
    pub(crate) ended_by: Option<DrillWait>,
    /// The services that were down at its end.
    pub outage: Option<OpenOutage>,
    is_closed: bool,
}

/// What differs between drills.
pub trait DrillScript {
    type Fault;
    /// What the caller of [`next_order`] must do.
    type Order;
    /// What the texts call a fault.
    const NOUN: &str;
    /// The order that ends in [`DrillCourse::checked`].
    const CHECK: Self::Order;

    fn course(&mut self) -> &mut DrillCourse<Self::Fault>;

    fn whole(&mut self, situation: Situation<'_>) -> Result<WholeCluster, DrillWait>;

    /// Whether it is useless to wait for what is missing.
    fn is_final(&self, missing: &DrillWait, situation: Situation<'_>) -> bool;

    /// An order that ends the fault, while the cluster is not whole. It ends in [`DrillCourse::order_ended`].
    fn repair(&mut self, situation: Situation<'_>) -> Option<Self::Order>;

    /// Starts writers and clients. `Ok(None)`: all are at work. `Err`: what is missing.
    fn ready_clients(&mut self, situation: Situation<'_>) -> Result<Option<Self::Order>, DrillWait>;

    /// What the running fault must still do, besides its restart.
    fn awaited(&self, now: Stamp) -> Option<String>;

    fn conclude(&mut self, ended: EndedFault<Self::Fault>, situation: Situation<'_>, stopwatch: &Stopwatch);

    /// Calls [`DrillCourse::begin`] for the next fault, or sets the outcome.
    fn begin_next(&mut self, whole: WholeCluster, situation: Situation<'_>) -> Option<Self::Order>;
}

impl<F> DrillCourse<F> {
    pub fn new(nodes: Vec<NodeName>, now: Stamp) -> Self {
        Self {
            nodes,
            current: None,
            stage: CourseStage::Settling,
            since: now,
            missing: String::new(),
            next_check: now,
            boot_ids: Vec::new(),
            has_ended_one: false,
            is_cancelled: false,
            outcome: None,
            ended_by: None,
            outage: None,
            is_closed: false,
        }
    }

    pub fn begin(&mut self, _: Clearance, fault: F, description: String, loss: ExpectedLoss, now: Stamp) {
        self.current = Some(RunningFault { fault, description, loss, began: now, has_acted: false });
        self.stage = CourseStage::Busy;
    }

    /// Takes the end of an order. Returns the running fault, if the order has caused it.
    pub fn order_ended(&mut self, at: Stamp) -> Option<&RunningFault<F>> {
        self.stage = CourseStage::Settling;
        let current = self.current.as_mut().filter(|current| !current.has_acted)?;
        current.has_acted = true;
        (self.since, self.missing) = (at, String::new());
        Some(current)
    }

    pub fn checked(&mut self, boot_ids: Result<Vec<String>, DrillWait>) {
        self.stage = CourseStage::Checked(boot_ids);
    }

    /// The first outcome stays.
    pub fn fail(&mut self, why: String) {
        self.outcome.get_or_insert(DrillOutcome::Failed(why));
    }

    /// Once there is an outcome, begins its reason with the services that are down, and their way back.
    pub fn close(&mut self, situation: Situation<'_>) {
        if self.outcome.is_none() || core::mem::replace(&mut self.is_closed, true) {
            return;
        }
        self.outage = OpenOutage::of(situation);
        if let (Some(outage), Some(DrillOutcome::Failed(why) | DrillOutcome::Unknown(why))) =
            (&self.outage, &mut self.outcome)
        {
            *why = format!("{}; {why}", outage.with_fix(situation.cluster));
        }
    }

    /// The node that the running fault should have restarted, if a check has just found it with its old boot id, long after the cause.
    pub fn survivor(&self, now: Stamp) -> Option<&NodeName> {
        let current = self.current.as_ref().filter(|own| own.has_acted && now.since(self.since) >= OFF_TIME)?;
        let (ExpectedLoss::Node(node), CourseStage::Checked(Ok(boot_ids))) = (&current.loss, &self.stage) else {
            return None;
        };
        let place = self.nodes.iter().position(|own| own == node)?;
        (boot_ids.get(place)? == self.boot_ids.get(place)?).then_some(node)
    }

    /// The running fault, once the node that it takes down has restarted. `Err`: what is missing.
    fn take_ended(&mut self, boot_ids: Vec<String>) -> Result<Option<EndedFault<F>>, String> {
        let changed = self.nodes.iter().zip(boot_ids.iter().zip(&self.boot_ids)).filter(|(_, (new, old))| new != old);
        let restarted: Vec<NodeName> = changed.map(|(node, _)| node.clone()).collect();
        match self.current.as_ref().map(|current| &current.loss) {
            Some(ExpectedLoss::Node(node)) if !restarted.contains(node) => {
                return Err(format!("{node} did not restart yet"));
            }
            Some(ExpectedLoss::AnyNode) if restarted.is_empty() => return Err("no node was fenced yet".to_owned()),
            _ => {}
        }
        self.boot_ids = boot_ids;
        self.has_ended_one |= self.current.is_some();
        Ok(self.current.take().map(|running| EndedFault { running, restarted }))
    }
}

/// Returns the next order, if any. Call it after each event, and about once a second.
pub fn next_order<S: DrillScript>(script: &mut S, situation: Situation<'_>, stopwatch: &Stopwatch) -> Option<S::Order> {
    let course = script.course();
    if course.outcome.is_some() || matches!(course.stage, CourseStage::Busy) {
        return None;
    }
    if course.is_cancelled && course.current.is_none() {
        course.outcome = Some(DrillOutcome::Cancelled);
        return None;
    }
    let missing = match settle(script, situation, stopwatch) {
        Ok(order) => return order,
        Err(missing) => missing,
    };

    let is_final = script.is_final(&missing, situation);
    let course = script.course();
    let after = match &course.current {
        Some(current) => current.description.clone(),
        None if course.has_ended_one => format!("between two {}s", S::NOUN),
        None => format!("before the first {}", S::NOUN),
    };
    if is_final || situation.now.since(course.since) >= HEALTH_TIMEOUT {
        let waited = format!("not healthy after {} min: ", HEALTH_TIMEOUT.as_secs() / 60);
        let why = format!("{after}: {}{missing}", if is_final { "" } else { &waited });
        let outcome = if situation.is_fresh() { DrillOutcome::Failed(why) } else { DrillOutcome::Unknown(why) };
        course.outcome.get_or_insert(outcome);
        course.ended_by = Some(missing.clone());
    }
    course.missing = missing.to_string();
    None
}

/// Waits for a whole cluster, then ends the running fault and begins the next one. `Err`: what is missing.
fn settle<S: DrillScript>(
    script: &mut S,
    situation: Situation<'_>,
    stopwatch: &Stopwatch,
) -> Result<Option<S::Order>, DrillWait> {
    let now = situation.now;
    let stage = core::mem::replace(&mut script.course().stage, CourseStage::Settling);
    let whole = match script.whole(situation) {
        Ok(whole) => whole,
        Err(missing) => {
            let repair = script.repair(situation).ok_or(missing)?;
            script.course().stage = CourseStage::Busy;
            return Ok(Some(repair));
        }
    };
    if let Some(order) = script.ready_clients(situation)? {
        return Ok(Some(order));
    }

    let CourseStage::Checked(checked) = stage else {
        let course = script.course();
        if now < course.next_check {
            return Ok(None);
        }
        (course.next_check, course.stage) = (now + PAUSE, CourseStage::Busy);
        return Ok(Some(S::CHECK));
    };
    let boot_ids = checked?;
    if let Some(awaited) = script.awaited(now) {
        return Err(awaited.into());
    }
    if let Some(ended) = script.course().take_ended(boot_ids)? {
        script.conclude(ended, situation, stopwatch);
    }
    if let Some(order) = script.ready_clients(situation)? {
        return Ok(Some(order));
    }
    let course = script.course();
    let is_over = course.outcome.is_some() || course.is_cancelled;
    Ok(if is_over { None } else { script.begin_next(whole, situation) })
}
