//! What `cluster survive` leaves on the only node that came back.

use super::SimulatedMachines;
use crate::pacemaker::xml::Element;

/// The release whose `cluster survive` ran.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SurviveRelease {
    /// 0.2.0 wrote no record, and let the operator turn DRBD's quorum off.
    WithoutRecord,
    /// A later release.
    WithRecord,
}

impl SimulatedMachines {
    /// Lets a node run a volume alone. Nothing happens unless it is alone, has a complete copy, and is the first survivor.
    pub fn survive(&mut self, hostname: &str, volume: &str, release: SurviveRelease) {
        let Some(at) = self.index_of(hostname).filter(|at| self.online(*at) == [*at]) else { return };
        let data = self.machines[at].data(volume).filter(|data| data.is_complete && self.abandoned.is_none());
        let Some(writes) = data.map(|data| data.writes.clone()) else { return };
        let acknowledged = self.acknowledged.insert(volume.to_owned(), writes.clone()).unwrap_or_default();
        let age = if writes.is_superset(&acknowledged) { "current" } else { "old" };
        self.abandoned = Some(&acknowledged - &writes);

        self.cibadmin(at, &["-M", "-c"], constraint(hostname, volume).to_string().as_bytes());
        if release == SurviveRelease::WithRecord {
            let others = self.machines.iter().filter(|other| other.cib.is_some() && other.name != hostname);
            let dead = others.map(|other| other.name.as_str()).collect::<Vec<_>>().join(",");
            let record = format!("at={} nodes={hostname} dead={dead} copies={volume}:{age}", self.now.secs());
            self.crm_attribute(at, &["-t", "crm_config", "-n", "hatui-survived", "-v", &record]);
        }
        let has_vote = self.has_vote(at);
        if !has_vote {
            self.stop_unit(at, "corosync-qdevice.service");
        }
        let machine = &mut self.machines[at];
        if let Some(cib) = &mut machine.cib {
            cib.set("admin_epoch", &(self.now.secs() / 60).to_string());
        }
        if let Some(ring) = machine.ring.as_mut().filter(|_| !has_vote) {
            ring.force_quorum();
        }
        if let Some(file) = machine.files.get_mut(&format!("/etc/drbd.d/{volume}.res")) {
            let text = String::from_utf8_lossy(&file.content);
            file.content = text.lines().map(|line| without_quorum(line, release) + "\n").collect::<String>().into();
        }
    }
}

fn constraint(hostname: &str, volume: &str) -> Element {
    let prefix = format!("drbd-fence-by-handler-{volume}");
    let clone = format!("{volume}-clone");
    let test = Element::new("expression", &[("attribute", "#uname"), ("operation", "ne"), ("value", hostname)]);
    let rule = Element::new("rule", &[("id", &format!("{prefix}-rule-{clone}-forced")), ("score", "-INFINITY")]);
    let location = Element::new("rsc_location", &[("id", &format!("{prefix}-{clone}")), ("rsc", &clone)]);
    Element::new("constraints", &[]).with(location.with(rule.with(test)))
}

/// A line of a resource file, turned off if it is a quorum option.
fn without_quorum(line: &str, release: SurviveRelease) -> String {
    let option = line.trim_end_matches(';').rsplit_once(' ').filter(|_| line.trim_start().starts_with("quorum"));
    match (option, release) {
        (None, _) => line.to_owned(),
        (Some((name, _)), SurviveRelease::WithoutRecord) => format!("{name} off;"),
        (Some((name, value)), SurviveRelease::WithRecord) => format!("{name} off; # hatui-survive: was {value}"),
    }
}
