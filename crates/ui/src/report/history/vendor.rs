//! The command that collects what a vendor asks for about an incident. The history itself reads only selected lines.

use core::time::Duration;

use crate::history::Incident;
use crate::text::clock::{date, time};
use crate::wire::Stamp;

/// How much of the logs before and after an incident is collected.
const MARGIN: Duration = Duration::from_mins(15);

pub(super) const HEADING: &str = "For a vendor's ticket, run as root on each node";

/// From the source of `crm_report`.
pub(super) const ABOUT_SECRETS: &str = "crm_report hides only parameters named passw* in the CIB and the scheduler inputs, and DRBD's shared \
     secret in drbdadm's dump. It keeps other secrets, such as tokens, SNMP communities and passwords in URLs, and it hides nothing in \
     the logs. It also keeps all names and addresses. Read the archive before you send it.";

/// The times are in UTC, because a node can have another zone. `-S` needs no ssh between the nodes.
pub(super) fn command(incident: &Incident) -> String {
    let minute = |at: Stamp| format!("{} {} UTC", date(at, 0), &time(at, 0)[..5]);
    let (from, to) = (incident.began.before(MARGIN), incident.ended() + MARGIN);
    format!("crm_report -S -f '{}' -t '{}'", minute(from), minute(to))
}
