//! The defects that the judge is known to find, each by its symptom. `docs/reference/tested.md` names them for users.

use std::collections::BTreeSet;
use std::time::Duration;

use super::mishaps::Mishap;
use super::play::{Complaint, Play};
use super::truth::{Moment, STATUS_TOOL, VOTES_TOOL};

pub(super) struct KnownDefect {
    pub(super) description: &'static str,
    /// A random play that shows it.
    pub(super) seed: u64,
    /// Whether a complaint is its symptom, in the circumstances that cause it.
    explains: fn(&Complaint, &Play) -> bool,
}

pub(super) const KNOWN_DEFECTS: &[KnownDefect] = &[
    KnownDefect {
        description: "the votes stay old for a while after corosync-quorumtool has hung",
        seed: 20198,
        explains: |complaint, play| {
            complaint.has_any(&["too late or wrong: Quorum", "too late or wrong: Members"])
                && before(complaint, play, 20).iter().flat_map(|own| &own.hung_tools).any(|own| own.tool == VOTES_TOOL)
        },
    },
    KnownDefect {
        description: "under the sudo rules, status and votes are late while a node leaves or joins",
        seed: 20976,
        explains: |complaint, play| {
            complaint.has_any(&["open monitor: too late or wrong", "has not held: MustBeFenced"])
                && play.setting.has_sudo_rules
                && have_members_changed(before(complaint, play, 15))
        },
    },
    KnownDefect {
        description: "the constraints are old for a moment after the login to the source has hung",
        seed: 21197,
        explains: |complaint, play| {
            complaint.has_any(&["too late or wrong: Locations"]) && has_hung_login(before(complaint, play, 10))
        },
    },
    KnownDefect {
        description: "a new monitor shows services as stopped for a moment, while a node joins",
        seed: 10553,
        explains: |complaint, play| {
            complaint.has_any(&["new monitor: too late or wrong: Places", "new monitor: too late or wrong: Down"])
                && have_members_changed(before(complaint, play, 15))
        },
    },
    KnownDefect {
        description: "a node is called unreachable for a moment after a thaw, or by old links under sudo or after a hung login",
        seed: 700_465,
        explains: |complaint, play| {
            let recent = before(complaint, play, 30);
            let has_old_links = (play.setting.has_sudo_rules || has_hung_login(recent)) && have_members_changed(recent);
            complaint.has_any(&["has not held: Unreachable"])
                && (has_old_links || has_frozen_node(before(complaint, play, 2)))
        },
    },
    KnownDefect {
        description: "the monitor leaves the next failover unchecked for a while after a login has hung",
        seed: 20209,
        explains: |complaint, play| complaint.lacks_only_a_yes() && has_hung_login(&play.truth.moments),
    },
    KnownDefect {
        description: "of three nodes, a fenced one is still called UNCLEAN after a login has hung",
        seed: 700_587,
        explains: |complaint, play| {
            complaint.has_any(&["has not held: MustBeFenced"])
                && play.nodes.len() == 3
                && has_hung_login(before(complaint, play, 30))
        },
    },
    KnownDefect {
        description: "on three nodes, the event log repeats a start after a thaw",
        seed: 700_142,
        explains: |complaint, play| {
            complaint.has_any(&["role: \"Starting\""])
                && play.nodes.len() == 3
                && has_frozen_node(before(complaint, play, 15))
        },
    },
    KnownDefect {
        description: "on three nodes, an outage has a wrong length after a login has hung",
        seed: 501_454,
        explains: |complaint, play| {
            complaint.has_any(&[", and really [", " is not in [Entry"])
                && play.nodes.len() == 3
                && has_hung_login(&play.truth.moments)
        },
    },
    KnownDefect {
        description: "two outages count as one, if crm_mon hangs on all nodes between them",
        seed: 700_314,
        explains: |complaint, play| {
            let is_hung =
                |moment: &Moment, node| moment.hung_tools.iter().any(|own| own.node == node && own.tool == STATUS_TOOL);
            complaint.has_any(&[", and really ["])
                && play.truth.moments.iter().any(|moment| (0..play.nodes.len()).all(|node| is_hung(moment, node)))
        },
    },
    KnownDefect {
        description: "the range of an outage has the truth, but is wider than the time without data",
        seed: 500_381,
        explains: |complaint, _| complaint.has_any(&[" had no data"]),
    },
    KnownDefect {
        description: "an outage is missing or has a wrong length, if the only running node freezes and thaws",
        seed: 11029,
        explains: |complaint, play| {
            complaint.is_of_outage() && play.story.iter().any(|(_, mishap)| matches!(mishap, Mishap::Freeze(_)))
        },
    },
    KnownDefect {
        description: "an outage is missing or too short, if a second fault follows before the recovery",
        seed: 20234,
        explains: |complaint, play| complaint.is_of_outage() && has_second_fault(play),
    },
    KnownDefect {
        description: "a thawed node calls its peer UNCLEAN for a moment, if the login to that peer has hung",
        seed: 901_362,
        explains: |complaint, play| {
            let recent = before(complaint, play, 4);
            complaint.has_any(&["has not held: MustBeFenced"]) && has_frozen_node(recent) && has_hung_login(recent)
        },
    },
    KnownDefect {
        description: "the history joins outages that hatui has not seen, once a node has lost its power",
        seed: 901_510,
        explains: |complaint, play| {
            let mut since_hang = play.story.iter().skip_while(|(_, mishap)| !matches!(mishap, Mishap::AllLoginsHang));
            complaint.text.starts_with("history: ")
                && since_hang.any(|(_, mishap)| matches!(mishap, Mishap::PowerCut(_)))
        },
    },
    KnownDefect {
        description: "of three nodes, those that return without a fencing stay UNCLEAN with their services for 5 s",
        seed: 900_996,
        explains: |complaint, play| {
            complaint.has_any(&["has not held: MustBeFenced", "open monitor: too late or wrong: Places"])
                && play.nodes.len() == 3
                && has_unclean_node_returned(before(complaint, play, 8))
        },
    },
    KnownDefect {
        description: "under the sudo rules, services are shown as stopped for a moment after a split has ended",
        seed: 900_495,
        explains: |complaint, play| {
            complaint.has_any(&["open monitor: set back: Down"])
                && play.setting.has_sudo_rules
                && has_unclean_node_returned(before(complaint, play, 8))
        },
    },
    KnownDefect {
        description: "a fence device that starts elsewhere is also logged as starting on a node whose stop has failed",
        seed: 900_987,
        explains: |complaint, play| {
            complaint.has_any(&["RoleEvent { resource: \"fence-"])
                && complaint.has_any(&["role: \"Starting\""])
                && play.nodes.len() == 3
                && timed_out_stops(play).next().is_some()
        },
    },
    KnownDefect {
        description: "after a stop has timed out, the range of an outage has the truth, but its figure is too short",
        seed: 901_155,
        explains: |complaint, play| {
            let mut hung_tools = play.truth.moments.iter().flat_map(|moment| &moment.hung_tools);
            complaint.has_truth_in_range()
                && timed_out_stops(play).any(|resource| complaint.text.contains(&format!(": {resource} down ")))
                && hung_tools.any(|own| own.tool == STATUS_TOOL)
        },
    },
];

/// The timeout of a stop in the scenarios, in seconds.
const STOP_TIMEOUT_S: u64 = 20;

/// The resources whose stop takes longer than its timeout.
fn timed_out_stops(play: &Play) -> impl Iterator<Item = &'static str> {
    play.story.iter().filter_map(|(_, mishap)| match *mishap {
        Mishap::Slow { resource, task: "stop", seconds } if seconds >= STOP_TIMEOUT_S => Some(resource),
        _ => None,
    })
}

/// Whether a node that was lost and not fenced at the first moment is in one ring with its peers at the last.
fn has_unclean_node_returned(moments: &[Moment]) -> bool {
    let [first, .., last] = moments else { return false };
    let [ring] = last.rings.as_slice() else { return false };
    first.rings.iter().any(|old| old.unclean.difference(&old.members).any(|node| ring.members.contains(node)))
}

/// Whether a service or a node has failed within 20 s after another failure.
fn has_second_fault(play: &Play) -> bool {
    let is_failure = |mishap: &Mishap| matches!(mishap, Mishap::PowerCut(_) | Mishap::Crash(_) | Mishap::Split);
    let times: Vec<_> = play.story.iter().filter(|(_, mishap)| is_failure(mishap)).map(|(at, _)| *at).collect();
    times.array_windows().any(|[first, second]| second.since(*first) < Duration::from_secs(20))
}

/// The moments of some seconds before a complaint.
fn before<'a>(complaint: &Complaint, play: &'a Play, seconds: u64) -> &'a [Moment] {
    play.truth.between(complaint.at.before(Duration::from_secs(seconds)), complaint.at)
}

fn has_hung_login(moments: &[Moment]) -> bool {
    moments.iter().any(|moment| !moment.hung_logins.is_empty())
}

fn has_frozen_node(moments: &[Moment]) -> bool {
    moments
        .iter()
        .flat_map(|moment| &moment.nodes)
        .any(|node| node.is_powered && node.runs_corosync && !node.answers_ssh)
}

fn have_members_changed(moments: &[Moment]) -> bool {
    let members = |moment: &Moment| Vec::from_iter(moment.rings.iter().map(|ring| ring.members.clone()));
    moments.array_windows().any(|[earlier, later]| members(earlier) != members(later))
}

impl Complaint {
    fn is_of_outage(&self) -> bool {
        self.has_any(&[", and really [", ": no entry for "]) || self.text.starts_with("history: ")
    }

    /// Whether it is of one outage whose real length lies in its range: `19 s (7–31 s), and really [30.5s]`.
    fn has_truth_in_range(&self) -> bool {
        let Some((shown, real)) = self.text.split_once(" s), and really [") else { return false };
        let Some((least, most)) = shown.rsplit_once('(').and_then(|(_, range)| range.split_once('–')) else {
            return false;
        };
        let [Ok(least), Ok(most), Ok(real)] = [least, most, real.trim_end_matches("s]")].map(str::parse::<f64>) else {
            return false;
        };
        (least..=most).contains(&real)
    }

    /// Whether the monitor says yes for fewer services than `status`, and for no other.
    fn lacks_only_a_yes(&self) -> bool {
        let Some((own, other)) =
            self.text.split_once(" yes: ").and_then(|(_, sets)| sets.split_once(" in the monitor, "))
        else {
            return false;
        };
        own.split('"').skip(1).step_by(2).all(|service| other.contains(&format!("\"{service}\"")))
    }

    fn has_any(&self, parts: &[&str]) -> bool {
        parts.iter().any(|part| self.text.contains(part))
    }
}

impl Play {
    /// Removes the complaints that a known defect explains, and returns these defects.
    pub(super) fn take_known_defects(&mut self) -> BTreeSet<&'static str> {
        let mut shown = BTreeSet::new();
        for complaint in core::mem::take(&mut self.complaints) {
            match KNOWN_DEFECTS.iter().find(|defect| (defect.explains)(&complaint, self)) {
                Some(defect) => _ = shown.insert(defect.description),
                None => self.complaints.push(complaint),
            }
        }
        shown
    }
}
