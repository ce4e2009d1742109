//! The command that collects what a vendor asks for about an incident. The history itself reads only selected lines.

use core::time::Duration;

use crate::history::Incident;
use crate::text::clock::{date, time};
use crate::wire::Stamp;

/// How much of the logs before and after an incident is collected.
const MARGIN: Duration = Duration::from_mins(15);

pub(super) const HEADING: &str = "For a vendor, as root on each node";

/// From the source of `crm_report`.
pub(super) const ABOUT_SECRETS: &str = "crm_report hides only passw* parameters in the CIB, and DRBD's secret in its dump. Logs, tokens, SNMP \
     communities, names and addresses stay readable: check the archive before you send it.";

/// The times are in UTC, because a node can have another zone. `-S` needs no ssh between the nodes.
pub(super) fn command(incident: &Incident) -> String {
    let minute = |at: Stamp| format!("{} {} UTC", date(at, 0), &time(at, 0)[..5]);
    let (from, to) = (incident.began.before(MARGIN), incident.ended() + MARGIN);
    format!("crm_report -S -f '{}' -t '{}'", minute(from), minute(to))
}
