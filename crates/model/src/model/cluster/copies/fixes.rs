//! Keeps the fixes of other subjects from starting an instance that must not start yet.

use crate::model::cluster::reducer::Cluster;
use crate::model::tools::copies::{CopyRole, CopySet, CopyState, DataCopy};
use crate::model::tools::pacemaker::member::NodeState;
use crate::model::tools::pacemaker::status::Dc;
use crate::model::values::fixes::{Fix, Remedy, fix, own};
use crate::model::values::ids::NodeName;

impl Cluster {
    /// The fix, or what must come before it.
    pub(in crate::model) fn safe_for_copies(&self, fix: Fix) -> Fix {
        for set in &self.databases().sets {
            let starts = |node: &NodeName| fix.names(|remedy| self.starts_instance(remedy, set, node));
            let old = set.copies.iter().find(|copy| copy.state == CopyState::OldPrimary && starts(&copy.node));
            let newest = set.last_primary.as_ref().and_then(|node| set.copy(node));
            let newest = newest.filter(|copy| copy.role == CopyRole::Stopped).map(|copy| &copy.node);
            let is_online = |node: &NodeName| self.state().node(node).is_some_and(|row| row.state == NodeState::Online);
            match (old, newest) {
                // Its repair needs a primary.
                (Some(old), Some(newest)) if old.node != *newest && is_online(&old.node) => {
                    let advice = format!("first keep the old primary of {} out: ", set.name);
                    return fix![advice, own!["node", "standby", old.node]];
                }
                (Some(_), Some(newest)) => return self.way_to_copy(set, newest),
                (Some(old), None) => return set.before_start(old).unwrap_or(fix),
                // The newest copy only waits for the votes of the other nodes.
                (None, Some(newest)) if is_online(newest) && self.awaits_votes(set, newest) => {}
                (None, Some(newest)) if !starts(newest) && self.state().nodes.iter().any(|row| starts(&row.name)) => {
                    return self.way_to_copy(set, newest);
                }
                (None, _) => {}
            }
        }
        fix
    }

    fn awaits_votes(&self, set: &CopySet, node: &NodeName) -> bool {
        let dc = self.state().status.as_ref().map(|status| &status.dc);
        matches!(dc, Some(Dc::Node { with_quorum: Some(false), .. }))
            && set.copy(node).is_some_and(|copy| copy.state != CopyState::OldPrimary)
    }

    /// What brings back a copy that the database needs.
    pub(crate) fn way_to_copy(&self, set: &CopySet, node: &NodeName) -> Fix {
        let is_old = set.copy(node).is_some_and(|copy| copy.state == CopyState::OldPrimary);
        if is_old && set.last_primary.as_ref() == Some(node) {
            return Fix::joined(self.published(set, node).repair_steps());
        }
        if let Some(first) = set.copy(node).and_then(|copy| set.before_start(copy)) {
            return first;
        }
        let way = match self.state().node(node).map(|row| row.state) {
            Some(NodeState::Standby) => Remedy::Online(node.clone()),
            Some(state) if !state.is_up() => own!["cluster", "start", node],
            _ => Remedy::Why(set.service.clone()),
        };
        fix![format!("{} needs its copy on {node} first: ", set.name), way].without_keys()
    }

    pub(super) fn is_in_standby(&self, node: &NodeName) -> bool {
        let mut members = self.state().status.iter().flat_map(|status| &status.members);
        members.any(|member| member.name == *node && member.standby == Some(true))
    }

    /// Whether a command of hatui can start the instance on a node.
    fn starts_instance(&self, remedy: &Remedy, set: &CopySet, node: &NodeName) -> bool {
        let Some(state) = self.state().node(node).map(|row| row.state) else { return false };
        let command = remedy.command();
        let words: Vec<&str> = command.as_slice().iter().map(String::as_str).collect();
        let is_among = |nodes: &[&str]| nodes.is_empty() || nodes.contains(&node.as_str());
        let is_own = |id: &str| id == set.name.as_str() || id == set.service.as_str();
        let is_online = state == NodeState::Online;
        match words.as_slice() {
            ["resource", "start", id] => is_own(id) && is_online,
            ["cluster", "start", nodes @ ..] => {
                // The probe of an old primary fails in standby too.
                is_among(nodes)
                    && !state.is_up()
                    && (set.last_primary.as_ref() != Some(node) || !self.is_in_standby(node))
            }
            _ if set.is_disabled && set.copy(node).is_none_or(|copy| copy.state != CopyState::OldPrimary) => false,
            ["node", "online" | "ready", nodes @ ..] => is_among(nodes),
            ["resource", "cleanup" | "refresh" | "clear" | "manage", id, nodes @ ..] => {
                is_own(id) && is_among(nodes) && is_online
            }
            ["cluster", "maintenance", "off"] => is_online,
            ["constraint", "remove", id] => match self.whole_cib().and_then(|cib| cib.configuration().find(id)) {
                Some(ban) => is_own(ban.get("rsc")) && ban.attribute("node").is_none_or(|own| own == node.as_str()),
                None => id.contains(set.service.as_str()) && id.ends_with(node.as_str()),
            },
            _ => false,
        }
    }
}

impl CopySet {
    /// What a copy that does not run needs, or may need, before its start.
    pub(in crate::model) fn before_start(&self, copy: &DataCopy) -> Option<Fix> {
        let (name, node, need) = (&self.name, &copy.node, self.profile.repair?.need);
        match copy.state {
            CopyState::OldPrimary => {
                Some(Fix::advice(format!("do not start {node} yet: first {name} must be {need} there")))
            }
            CopyState::NotChecked if copy.role == CopyRole::Stopped => Some(fix![
                format!("if {name} has crashed as the primary on {node}, it must be {need} before that node starts; "),
                format!("as root, hatui checks this once {node} is connected")
            ]),
            _ => None,
        }
    }
}
