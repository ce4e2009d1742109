//! Whether the device of a failed fencing answers a ping. Many devices never do, so silence is no cause.

use core::fmt;

use crate::model::cluster::reducer::Cluster;
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::wire::Stamp;

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct DevicePing {
    /// The node that has tried to fence.
    pub from: NodeName,
    pub host: Text,
    device: ResourceId,
}

#[derive(Debug, Clone)]
pub struct PingResult {
    pub ping: DevicePing,
    pub at: Stamp,
    /// Whether an answer came, or why no ping was sent.
    pub has_answered: Result<bool, Text>,
}

impl fmt::Display for PingResult {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let DevicePing { from, host, device } = &self.ping;
        write!(f, "{host}, the address of {device}: ")?;
        match &self.has_answered {
            Ok(true) => write!(f, "answers a ping from {from}"),
            Ok(false) => write!(f, "no answer to ping from {from}"),
            Err(why) => write!(f, "no ping sent from {from}: {why}"),
        }
    }
}

impl Cluster {
    /// One for each device of a node whose last fencing has failed.
    pub fn wanted_pings(&self) -> Vec<DevicePing> {
        let mut pings = Vec::new();
        for (node, targets) in self.readiness().configuration.iter().flat_map(|own| &own.fence_targets) {
            let Some(from) = self.standing_fence_failure(node).and_then(|event| event.delegate.as_ref()) else {
                continue;
            };
            for target in targets.iter().filter(|target| target.has_host && !target.is_disabled) {
                let hosts = target.address.first().filter(|host| is_host(host));
                pings.extend(hosts.map(|host| DevicePing {
                    from: from.clone(),
                    host: Text::new(host),
                    device: target.id.clone(),
                }));
            }
        }
        pings
    }
}

/// Some agents take a URL, or a list, in its place.
fn is_host(value: &str) -> bool {
    let is_name = !value.starts_with('-') && value.chars().all(|c| c.is_ascii_alphanumeric() || "-._".contains(c));
    (is_name && !value.is_empty()) || value.parse::<core::net::IpAddr>().is_ok()
}
