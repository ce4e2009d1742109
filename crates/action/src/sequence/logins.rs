//! The logins that a run needs after it has rebooted a node.

use super::drill::plan::FaultPlan;
use super::surprise::Surprise;
use crate::forecast::whatif;
use crate::model::units::joined;
use crate::model::{Fix, NodeConnection, NodeName, fix, shell};
use crate::situation::Situation;

/// What a preview says of the nodes whose login needs a prompt. Without a terminal, the run is refused.
pub(crate) fn announcement(situation: Situation<'_>, may_reboot: &[NodeName]) -> Result<Option<String>, Surprise> {
    let cluster = situation.cluster;
    let asks = |node: &&NodeName| cluster.connected_view(node).is_some_and(|view| view.prompted_login.is_some());
    let nodes = joined(may_reboot.iter().filter(asks), ", ");
    if nodes.is_empty() {
        return Ok(None);
    }
    let text = format!("after a reboot, the login to {nodes} would need a password or a code");
    if cluster.has_terminal() {
        return Ok(Some(format!("{text}: stay at the terminal")));
    }
    let fix = "run it on a terminal and without --json, or log in with a key";
    Err(Surprise::new(format!("{text}, and ssh cannot ask here")).help(Fix::advice(fix)))
}

/// The same for a drill. Its nodes change their roles, so each can be fenced.
pub fn of_faults(plans: &[FaultPlan], situation: Situation<'_>) -> Result<Option<String>, Surprise> {
    let fences = plans.iter().any(|plan| !plan.victims.is_empty());
    announcement(situation, &if fences { whatif::members(situation) } else { Vec::new() })
}

/// A run that outlasts its kept connections loses its nodes, and stops for whatever it then misses. This names the cause.
pub(crate) fn with_lost_logins(surprise: Surprise, situation: Situation<'_>) -> Surprise {
    let mut nodes = Vec::new();
    for row in &situation.cluster.state().nodes {
        if matches!(&row.sight, NodeConnection::Refused(error) if error.needs_login()) {
            nodes.push(&row.name);
        }
    }
    if nodes.is_empty() {
        return surprise;
    }
    let cause = format!("the login to {} has ended, so: {}", joined(nodes, ", "), surprise.cause);
    Surprise { cause, ..surprise }.help(fix!["log in again with `", shell!["connect", "--keep", "8h"], "`"])
}
