//! A recorded state as a cluster with one node, which the ordinary screen and commands can read.

use core::time::Duration;
use std::sync::Arc;

use crate::edit::apply::dangling_constraint;
use crate::error::UserError;
use crate::history::{CibVersions, History, TimeShift};
use crate::model::{Text, WatchCondition, units};
use crate::observe::{FeedOptions, read_cib, tool_path};
use crate::runtime::Clock;
use crate::runtime::node_task::MonitoredNode;
use crate::secrets::errors_without_secrets;
use crate::session::{ClusterKind, Session};
use crate::transport::{Lane, RecordedCib, SimulatedCluster, Transport};
use crate::wire::{Exit, NodeKey, Stamp};

const TOOL_TIMEOUT: Duration = Duration::from_secs(20);

/// The fixes for a CIB that `crm_mon` cannot read.
const NEWER_TOOLS: &str = "use a host with a Pacemaker as new as that of the cluster";
const VERIFY: &str = "find the invalid part with `crm_verify -V --xml-file FILE`";

pub(crate) struct PastCluster {
    pub(crate) session: Session,
    pub(crate) node: MonitoredNode,
    pub(crate) clock: Clock,
}

impl PastCluster {
    /// Opens one of the states of a history. The demo needs no Pacemaker for it.
    pub(crate) async fn open(
        history: &Arc<History>,
        position: usize,
        demo: Option<&SimulatedCluster>,
        wait: Option<Duration>,
    ) -> Result<Self, UserError> {
        let missing =
            || UserError::unknown("no recorded state", "the records have no scheduler input", "choose another time");
        let state = history.states.get(position).filter(|state| state.has_status).ok_or_else(missing)?;
        let at = state.at.unwrap_or(history.until);
        let (key, clock) = (NodeKey::new(state.source.node.as_str()), Clock::starting_at(at));
        let (kind, transport) = if let Some(demo) = demo {
            let past = demo.at_input(&state.source.file, move || clock.now()).ok_or_else(missing)?;
            (ClusterKind::Simulated("demo".to_owned()), Transport::Simulated(past, key.clone()))
        } else if !state.has_configuration {
            let status = history.document(state, &CibVersions::default());
            (ClusterKind::Real, without_cib(&key, &status)?)
        } else {
            let tools = versions_of_tools(&key).await.unwrap_or_default();
            let shift = TimeShift { recorded: at, present: Clock::start().now() };
            let text = shift.dated(&history.document(state, &tools));
            let cib = RecordedCib::new(&key, &shift.to_present(&text)).map_err(|why| no_memory_file(&why))?;
            let is_newer = CibVersions::of(&history.document(state, &CibVersions::default())).is_newer_than(&tools);
            let fix = if is_newer { NEWER_TOOLS } else { VERIFY };
            let reader = Transport::Recorded(cib.clone());
            let status = read_status(&reader, &state.source.file, text.len(), fix, wait.unwrap_or(TOOL_TIMEOUT)).await;
            let status = shift.to_past(&status.map_err(|error| dangling(&text, &state.source.file).unwrap_or(error))?);
            (
                ClusterKind::Real,
                Transport::Recorded(cib.with_record(&text, &status).map_err(|why| no_memory_file(&why))?),
            )
        };
        let session = recorded_session(kind, &key, history, at);
        Ok(Self { session, node: MonitoredNode { transport, key, options: FeedOptions::default() }, clock })
    }

    /// For the pages of a history that has only logs.
    pub(crate) fn without_state(history: &Arc<History>) -> Result<Self, UserError> {
        let key = NodeKey::new("records");
        let at = history.until;
        let session = recorded_session(ClusterKind::Real, &key, history, at);
        let node = MonitoredNode { transport: without_cib(&key, "")?, key, options: FeedOptions::default() };
        Ok(Self { session, node, clock: Clock::starting_at(at) })
    }
}

fn recorded_session(kind: ClusterKind, key: &NodeKey, history: &History, at: Stamp) -> Session {
    let mut session = Session::new(kind, None, core::slice::from_ref(key), at);
    session.context.cluster.observe_condition(WatchCondition::Recorded);
    session.read_only(true).utc_offset(history.utc_offset_s(at))
}

fn without_cib(key: &NodeKey, status: &str) -> Result<Transport, UserError> {
    let cib = RecordedCib::new(key, "").and_then(|cib| cib.with_record("", status));
    cib.map(Transport::Recorded).map_err(|why| no_memory_file(&why))
}

/// The tools write their own versions into a new CIB. If they cannot run, [`read_status`] says why.
async fn versions_of_tools(key: &NodeKey) -> Option<CibVersions> {
    let transport = Transport::Recorded(RecordedCib::new(key, "").ok()?);
    let connection = transport.connect(TOOL_TIMEOUT).await.ok()?;
    let finished = connection.run(&tool_path("cibadmin").arg("--empty"), Lane::Command, TOOL_TIMEOUT).await;
    Some(CibVersions::of(&String::from_utf8_lossy(&finished.stdout)))
}

fn dangling(cib: &str, file: &str) -> Option<UserError> {
    let document = read_cib(cib.as_bytes()).ok()?;
    let (constraint, resource) = dangling_constraint(&document)?;
    Some(UserError::unknown(
        format!("{file} is not a valid CIB"),
        format!("constraint {constraint} names {resource}, which is not configured"),
        "remove that constraint from the file; `hatui config` and `hatui history` read it as it is",
    ))
}

fn no_memory_file(why: &std::io::Error) -> UserError {
    UserError::outside(
        "cannot hand the CIB to Pacemaker's tools",
        why.to_string(),
        "use Linux, with /proc mounted; `hatui config` and `hatui history` need neither",
    )
}

async fn read_status(
    transport: &Transport,
    file: &str,
    bytes: usize,
    fix: &str,
    limit: Duration,
) -> Result<String, UserError> {
    let unreadable = |cause: String| UserError::unknown(format!("crm_mon of this host cannot read {file}"), cause, fix);
    let connection = transport.connect(TOOL_TIMEOUT).await.map_err(|error| unreadable(error.to_string()))?;
    let command = tool_path("crm_mon").args(RecordedCib::STATUS_OPTIONS);
    let mut finished = connection.run_attended(&command, Lane::Command, limit).await;
    // For a CIB that does not fit its schema, some versions print no status and still succeed.
    if finished.exit == Exit::Code(0) && !String::from_utf8_lossy(&finished.stdout).contains("<summary") {
        return Err(unreadable(
            "the CIB does not fit the schemas of this Pacemaker; `hatui config` and `hatui history` need none"
                .to_owned(),
        ));
    }
    if matches!(finished.exit, Exit::Code(1..)) {
        // With XML as its output, the tool puts the error there.
        finished.stderr = connection.run(&tool_path("crm_mon").arg("-1"), Lane::Command, TOOL_TIMEOUT).await.stderr;
    }
    match finished.exit {
        Exit::Code(0) => Ok(String::from_utf8_lossy(&finished.stdout).into_owned()),
        Exit::TimedOut => Err(UserError::unknown(
            format!("{file} is not read within hatui's limit of {} s", limit.as_secs()),
            format!("crm_mon needs longer for this CIB of {}", units::size(bytes as u64 / 1024)),
            "give it more time with --wait",
        )),
        Exit::Code(127) => Err(UserError::outside(
            "a recorded state needs Pacemaker's tools on this host",
            "crm_mon is not installed",
            "install pacemaker-cli-utils (Debian, Ubuntu) or pacemaker-cli; `hatui history` needs neither",
        )),
        exit => Err(unreadable(format!(
            "{exit}: {:.300}",
            Text::from_bytes(errors_without_secrets(finished.stderr).trim_ascii()).as_str()
        ))),
    }
}
