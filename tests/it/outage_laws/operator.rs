//! An operator who knows only `cluster start`, and follows the fixes that hatui prints.

use std::collections::BTreeSet;

use hatui_action::situation::remark::{Remark, RemarkLevel};
use hatui_sim::CopyTruth;

use super::action::Action;
use super::shape::{nodes_in, numbered};
use super::site::Site;
use super::{Law, Reached};

const START: &str = "cluster start";

/// The most commands that a recovery may take.
const MOST_COMMANDS: usize = 20;

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Fix {
    Unmount,
    Shell { node: usize, command: String },
    Attach { volume: usize },
    PowerOffOthers { volume: usize },
    Hatui(String),
}

impl Site {
    /// A present copy with every write that the cluster owes.
    pub(super) fn best_copy(&self, volume: usize) -> Option<CopyTruth> {
        let usable = self.present_copies(volume).into_iter().filter(|copy| copy.disk != "Inconsistent");
        let complete = usable.filter(|copy| self.ledger.is_complete(volume, copy));
        complete.max_by_key(|copy| (copy.is_primary, copy.disk != "Outdated", copy.records.len()))
    }

    /// What could be recovered without a loss, and is not.
    fn shortfall(&self) -> Option<String> {
        if let Some(volume) =
            self.volumes().find(|volume| self.server(*volume).is_none() && self.best_copy(*volume).is_some())
        {
            return Some(format!("fs{volume} stays down, although a present copy has every write"));
        }
        if !self.absent().is_empty() {
            return None;
        }
        let mut copies = self.volumes().flat_map(|volume| self.sim.copies(volume));
        let left = if self.active().len() < self.shape.nodes {
            "one has not joined"
        } else if (0..self.shape.nodes).any(|node| !self.sim.node_truth(node).votes_as_configured) {
            "the votes or the qdevice are not restored"
        } else if copies.clone().all(|copy| copy.is_up) && copies.any(|copy| copy.quorum_is_overridden) {
            "DRBD's quorum stays off"
        } else {
            return None;
        };
        Some(format!("all nodes are back, but {left}"))
    }

    pub(super) fn recover(&mut self) {
        let is_served = self.volumes().all(|volume| self.server(volume).is_some());
        if self.present().is_empty()
            || (is_served && self.shortfall().is_none() && !self.reached.contains(&Reached::SurviveBegun))
        {
            return;
        }
        let mut command = START.to_owned();
        let mut tried = BTreeSet::new();
        for _ in 0..MOST_COMMANDS {
            tried.insert(Fix::Hatui(command.clone()));
            let action = Action::preview(self, &command);
            let fixes: Vec<_> = action.shown.remarks.iter().flat_map(|remark| self.fixes(remark)).collect();
            // The same command can be due again as a part of another fix.
            let is_down = action.shown.remarks.iter().any(|remark| remark.text.contains(" is down on "));
            if is_down || fixes.iter().any(|fix| matches!(fix, Fix::Shell { .. }) && !tried.contains(fix)) {
                tried.retain(|fix| !matches!(fix, Fix::Attach { .. }));
            }
            let by_hand: Vec<_> =
                fixes.iter().filter(|fix| !matches!(fix, Fix::Hatui(_)) && tried.insert((*fix).clone())).collect();
            let changes_something = !by_hand.is_empty() || action.shown.plan.is_some();
            if by_hand.is_empty() {
                action.confirm(self, None);
            } else {
                let fixes = action.shown.remarks.iter().filter_map(|remark| Some(remark.fix.as_ref()?.to_string()));
                self.accept_lost_changes(fixes.collect::<Vec<_>>().iter().map(String::as_str));
                action.decline(self);
                self.fix_by_hand(&by_hand);
                if nodes_in(&command).iter().any(|node| self.absent().contains(node)) {
                    START.clone_into(&mut command);
                }
            }
            if changes_something {
                tried.retain(|fix| !matches!(fix, Fix::Hatui(_)));
            }
            if self.breach.is_some() || (changes_something && by_hand.is_empty() && self.shortfall().is_none()) {
                break;
            }
            if by_hand.is_empty() {
                let mut untried =
                    fixes.into_iter().chain([Fix::Hatui(START.to_owned())]).filter(|fix| !tried.contains(fix));
                let Some(Fix::Hatui(next)) = untried.next() else { break };
                command = next;
            }
        }
        if let Some(shortfall) = self.shortfall() {
            self.fail(Law::Recovery, shortfall);
        }
    }

    fn fixes(&self, remark: &Remark) -> Vec<Fix> {
        let text = &remark.fix.clone().unwrap_or_default().to_string();
        if text.contains("unmount") || text.contains("umount") {
            return vec![Fix::Unmount];
        }
        if text.contains("power off the nodes with the others") {
            return vec![Fix::PowerOffOthers { volume: numbered(text, "vol")[0] }];
        }
        // These fixes are precautions, or for a failure that has not happened.
        if remark.level == RemarkLevel::Note || text.contains("To prevent") || text.contains("to avoid") {
            return Vec::new();
        }
        let mut fixes = Vec::new();
        for part in text.split("; ") {
            let (place, command) = part.rsplit_once(": ").unwrap_or(("", part));
            let command = command.trim_matches('`').trim_start_matches("hatui ");
            let volume = numbered(command, "vol").first().copied();
            if let Some(volume) =
                volume.filter(|_| ["drbdadm up", "drbdadm adjust"].iter().any(|verb| command.starts_with(verb)))
            {
                fixes.push(Fix::Attach { volume });
            } else if let Some(volume) = volume.filter(|_| command.starts_with("drbd resolve")) {
                // Only the operator knows which data counts.
                let keep = self.best_copy(volume).map(|copy| command.replace("NODE", &format!("n{}", copy.node)));
                fixes.extend(keep.map(Fix::Hatui));
            } else if ["cluster ", "node ", "drbd ", "fence ", "resource ", "constraint "]
                .iter()
                .any(|verb| command.starts_with(verb))
            {
                fixes.extend((command != START && !command.contains("NODE")).then(|| Fix::Hatui(command.to_owned())));
            } else if let Some((_, nodes)) = place.rsplit_once("on ")
                && (!place.contains("afterwards") || !self.active().is_empty())
            {
                fixes.extend(nodes_in(nodes).into_iter().map(|node| Fix::Shell { node, command: command.to_owned() }));
            }
        }
        fixes
    }

    fn fix_by_hand(&mut self, fixes: &[&Fix]) {
        self.reached.insert(Reached::FixedByHand);
        for fix in fixes {
            match fix {
                Fix::Unmount => self.unmount(),
                Fix::Shell { node, command } => command.split(" && ").for_each(|part| self.shell(*node, part)),
                Fix::Attach { volume } => self.attach(*volume),
                Fix::PowerOffOthers { volume } => self.power_off_others(*volume),
                Fix::Hatui(_) => {}
            }
        }
        self.settle();
    }

    fn power_off_others(&mut self, volume: usize) {
        let Some(best) = self.best_copy(volume) else { return };
        for copy in self.present_copies(volume).into_iter().filter(|copy| copy.node != best.node) {
            self.note(format!("  by hand: power off n{}", copy.node));
            self.sim.kill_node(copy.node);
        }
    }

    pub(super) fn attach(&mut self, volume: usize) {
        for copy in self.present_copies(volume) {
            self.sim.attach_by_hand(volume, copy.node);
        }
    }

    /// Ends each Primary that no running Pacemaker has a service on.
    pub(super) fn unmount(&mut self) {
        for volume in self.volumes() {
            for copy in self.present_copies(volume).into_iter().filter(|copy| copy.is_primary) {
                if copy.is_mounted_by_hand || !copy.is_mounted || !self.sim.node_truth(copy.node).runs_pacemaker {
                    self.note(format!("  by hand on n{}: unmount vol{volume}", copy.node));
                    self.sim.unmount_by_hand(volume, copy.node);
                    self.shell(copy.node, &format!("drbdadm secondary vol{volume}"));
                }
            }
        }
    }
}
