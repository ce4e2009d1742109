//! The configurations that the real agents refuse, with their exit reasons.

use super::status::AgentTask;
use super::xml::Element;

/// The exit code `not configured`.
pub(super) const NOT_CONFIGURED: u8 = 6;

/// `top`: the clone or group around the primitive, or itself.
pub(super) fn refusal(top: &Element, primitive: &Element, task: AgentTask) -> Option<String> {
    match (primitive.agent().as_str(), task) {
        ("ocf:linbit:drbd", AgentTask::Start | AgentTask::Promote | AgentTask::Demote) => of_drbd(top, primitive, task),
        ("ocf:heartbeat:IPaddr2", AgentTask::Start) => {
            primitive.pair("ip")?.parse::<core::net::IpAddr>().is_err().then(|| "[findif] failed".to_owned())
        }
        ("ocf:heartbeat:Filesystem", AgentTask::Start) if top.name == "clone" && !primitive.is_on("force_clones") => {
            let fstype = primitive.pair("fstype").filter(|fstype| matches!(*fstype, "ext3" | "ext4" | "xfs"))?;
            Some(format!("DANGER! {fstype} on {} is NOT cluster-aware!", primitive.pair("device")?))
        }
        _ => None,
    }
}

/// No simulated resource allows two Primaries.
fn of_drbd(clone: &Element, primitive: &Element, task: AgentTask) -> Option<String> {
    let primaries = clone.pair("promoted-max").or(clone.pair("master-max"));
    if task != AgentTask::Demote && primaries.is_some_and(|count| !matches!(count, "0" | "1")) {
        let name = primitive.pair("drbd_resource")?;
        return Some(format!("master-max > 1, but DRBD resource {name} does not allow-two-primaries."));
    }
    (!clone.is_on("notify") && !primitive.is_on("ignore_missing_notifications")).then(|| {
        "you really should enable notify when using this RA (or set ignore_missing_notifications=true)".to_owned()
    })
}
