//! Why a service stays down: the cause of its explanation, in the words of an audience.

use super::caption::with_verb;
use crate::app::App;
use crate::model::units::list;
use crate::model::{Finding, ResourceId, Rule, Topic};

/// Whether a cause also shows between two steps of a recovery, as a node that is offline does.
pub(super) fn can_pass(cause: &Finding) -> bool {
    !matches!(cause.rule, Rule::NoQuorum | Rule::WaitsForAll | Rule::DrbdNoGoodCopy)
}

impl App {
    /// For a cause without plainer words, the sentence has the title of its finding.
    pub(super) fn why_down(&self, services: &[&ResourceId], cause: Option<&Finding>) -> String {
        let down = format!("{} down", with_verb(services, ["is", "are"]));
        let Some(cause) = cause else { return down };
        let subject = &cause.subject;
        let reason = match cause.rule {
            Rule::DrbdNoGoodCopy => {
                let volumes = self.cluster().stranded_volumes(self.shown_at());
                match volumes.iter().find(|volume| subject.drbd() == Some(&volume.name)) {
                    Some(volume) => {
                        let who = if volume.absent.len() == 1 { "only it" } else { "one of them" };
                        let waits = with_verb(services, ["waits", "wait"]);
                        return format!("{waits} for {}: {who} has the latest data", list(&volume.absent));
                    }
                    None => "no copy of the data is known to be current".to_owned(),
                }
            }
            Rule::NoQuorum | Rule::WaitsForAll => "too few nodes are left".to_owned(),
            Rule::ResourceStopped if *subject == Topic::Cluster => "no node is available".to_owned(),
            Rule::ResourceStopped | Rule::ResourceDown => match subject.resource() {
                Some(needed) if !services.contains(&needed) => format!("{needed} is not ready"),
                _ => return down,
            },
            Rule::ResourceFailed | Rule::ResourceBlocked => format!("{subject} has failed"),
            Rule::NodeOffline => format!("{subject} is offline"),
            Rule::NodeStandby | Rule::NodeStandbyOnFail => format!("{subject} is in standby"),
            Rule::NodePending | Rule::NoPacemaker => format!("{subject} is not ready"),
            Rule::NodeUnclean => format!("{subject} must be fenced first"),
            _ => return format!("{down}: {}", cause.title),
        };
        format!("{down}, because {reason}")
    }
}
