//! A recorded state as a cluster with one node, which the ordinary screen and commands can read.

use core::time::Duration;
use std::sync::Arc;

use crate::app::{App, ClusterKind};
use crate::error::UserError;
use crate::history::{FeatureSet, History, TimeShift};
use crate::model::Text;
use crate::observe::{FeedOptions, errors_without_secrets, tool_path};
use crate::runtime::Clock;
use crate::runtime::node_task::MonitoredNode;
use crate::transport::{Lane, RecordedCib, SimulatedCluster, Transport};
use crate::wire::{Exit, NodeKey};

const TOOL_TIMEOUT: Duration = Duration::from_secs(20);

pub(crate) struct PastCluster {
    pub(crate) app: App,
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
        let state = history.states.get(position).ok_or_else(missing)?;
        if !state.has_status {
            let fix = "use the output of `cibadmin -Q`, or a file from /var/lib/pacemaker/pengine";
            return Err(UserError::unknown(
                format!("{} has no status", state.source.file),
                "it is only the configuration",
                fix,
            ));
        }
        let at = state.at.unwrap_or(history.until);
        let (key, clock) = (NodeKey::new(state.source.node.as_str()), Clock::starting_at(at));
        let (kind, transport) = if let Some(demo) = demo {
            let past = demo.at_input(&state.source.file, move || clock.now()).ok_or_else(missing)?;
            (ClusterKind::Simulated("demo".to_owned()), Transport::Simulated(past, key.clone()))
        } else {
            let tools = feature_set_of_tools(&key).await;
            let shift = TimeShift { recorded: at, present: Clock::start().now() };
            let text = shift.dated(&history.document(state, tools.as_ref()));
            let cib = RecordedCib::new(&key, &shift.to_present(&text)).map_err(|why| no_memory_file(&why))?;
            let status = shift.to_past(
                &read_status(&Transport::Recorded(cib.clone()), &state.source.file, wait.unwrap_or(TOOL_TIMEOUT))
                    .await?,
            );
            (
                ClusterKind::Real,
                Transport::Recorded(cib.with_record(&text, &status).map_err(|why| no_memory_file(&why))?),
            )
        };
        let mut app =
            App::new(kind, None, core::slice::from_ref(&key), at).read_only(true).utc_offset(history.utc_offset_s(at));
        app.show_recorded(Arc::clone(history), position);
        Ok(Self { app, node: MonitoredNode { transport, key, options: FeedOptions::default() }, clock })
    }
}

/// The tools write their own feature set into a new CIB. If they cannot run, [`read_status`] says why.
async fn feature_set_of_tools(key: &NodeKey) -> Option<FeatureSet> {
    let transport = Transport::Recorded(RecordedCib::new(key, "").ok()?);
    let connection = transport.connect(TOOL_TIMEOUT).await.ok()?;
    let finished = connection.run(&tool_path("cibadmin").arg("--empty"), Lane::Command, TOOL_TIMEOUT).await;
    FeatureSet::of(&String::from_utf8_lossy(&finished.stdout))
}

fn no_memory_file(why: &std::io::Error) -> UserError {
    UserError::outside("cannot hand the CIB to Pacemaker's tools", why.to_string(), "check that /proc is mounted")
}

async fn read_status(transport: &Transport, file: &str, limit: Duration) -> Result<String, UserError> {
    let unreadable = |cause: String| {
        UserError::outside(
            format!("crm_mon of this host cannot read {file}"),
            cause,
            "use a host with a Pacemaker as new as that of the cluster",
        )
    };
    let connection = transport.connect(TOOL_TIMEOUT).await.map_err(|error| unreadable(error.0))?;
    let command = tool_path("crm_mon").args(RecordedCib::STATUS_OPTIONS);
    let mut finished = connection.run_attended(&command, Lane::Command, limit).await;
    if matches!(finished.exit, Exit::Code(1..)) {
        // With XML as its output, the tool puts the error there.
        finished.stderr = connection.run(&tool_path("crm_mon").arg("-1"), Lane::Command, TOOL_TIMEOUT).await.stderr;
    }
    match finished.exit {
        Exit::Code(0) => Ok(String::from_utf8_lossy(&finished.stdout).into_owned()),
        Exit::TimedOut => Err(UserError::unknown(
            format!("crm_mon timed out on {file}"),
            format!("no answer within {} s", limit.as_secs()),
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
