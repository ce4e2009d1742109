//! DRBD's quorum, turned off on survivors that are too few, and on again.
//!
//! The agent runs `drbdadm adjust` at each start, so only a change of the resource file lasts. The old value stays in its line
//! as a comment: the undo needs nothing but that file.

use super::volume::StartingVolume;
use super::{Hindrance, PlanDraft};
use crate::model::tools::outage::survival::SUSPENDED_MARK;
use crate::model::{DrbdName, Fix, NodeName, quoted};
use crate::wire::Argv;

const OPTION: &str = "^([[:space:]]*quorum(-minimum-redundancy)?[[:space:]]+)";

fn sed(script: &str, path: &str) -> Argv {
    Argv::new("sed").args(["-i", "-E", "--follow-symlinks", script, path])
}

fn turn_off(path: &str) -> Argv {
    sed(&format!("/{SUSPENDED_MARK}/!s/{OPTION}([a-z0-9]+);/\\1off; {SUSPENDED_MARK} \\3;/"), path)
}

fn turn_on(path: &str) -> Argv {
    sed(&format!("s/{OPTION}off; {SUSPENDED_MARK} ([a-z0-9]+);/\\1\\3;/"), path)
}

/// Ends a `quorum off` that has no comment.
fn set_quorum(value: &str, path: &str) -> Argv {
    sed(&format!("s/^([[:space:]]*quorum[[:space:]]+)off;/\\1{value};/"), path)
}

pub(super) fn adjust(name: &DrbdName) -> Argv {
    Argv::new("drbdadm").args(["adjust", name.as_str()])
}

impl<'a> StartingVolume<'a> {
    /// The survivors on which DRBD's quorum must be turned off. Not even a forced promotion overrides the minimum redundancy.
    pub(super) fn blocked_by_quorum(&self) -> Vec<&'a NodeName> {
        let is_blocked = self.keeper(&self.running).is_some_and(|keeper| {
            self.lacks_quorum(keeper, &self.running)
                || self.needs_force(keeper, &self.running)
                || self.is_suspended_on(keeper)
        });
        let has_quorum = self.hosts.keys().filter(|node| self.file(node).is_some_and(|file| file.quorum(1).is_some()));
        has_quorum.copied().filter(|_| is_blocked).collect()
    }

    pub(super) fn is_suspended_on(&self, node: &NodeName) -> bool {
        self.file(node).is_some_and(|file| file.is_quorum_suspended)
    }

    fn editable_path(&self, node: &NodeName) -> Option<&'a str> {
        self.file(node)?.editable_path.as_deref()
    }

    /// Why hatui cannot turn the quorum off.
    pub(super) fn quorum_hindrance(&self) -> Option<Hindrance> {
        let name = self.name;
        let node = self.blocked_by_quorum().into_iter().find(|node| self.editable_path(node).is_none())?;
        let cause = format!("{name} needs DRBD's quorum, and hatui cannot edit that option on {node}");
        let fix = format!(
            "set `quorum off;` for {name} there, run `drbdadm adjust {name}`, and then this action again; \
             restore the option after the resync",
            name = quoted(name)
        );
        Some(Hindrance::new(cause, Fix::advice(fix)))
    }

    pub(super) fn suspend_quorum(&self, draft: &mut PlanDraft<'_>, node: &NodeName) {
        if let Some(path) = self.editable_path(node) {
            draft.run_on_named(node, format!("turn DRBD's quorum of {} off on {node}", self.name), turn_off(path));
        }
    }

    /// The command that turns the quorum on again on a node; `None`: it is not off because of a survival. Release 0.2.0 let the
    /// operator turn it off: then the value comes from the other nodes.
    pub(super) fn quorum_restoration(&self, node: &NodeName, has_survived: bool) -> Option<Argv> {
        let path = self.editable_path(node)?;
        if self.is_suspended_on(node) {
            return Some(turn_on(path));
        }
        let is_off = has_survived && self.file(node)?.policies.quorum.as_deref() == Some("off");
        let with_quorum = self.hosts.keys().filter_map(|host| self.file(host)).find(|file| file.quorum(1).is_some());
        Some(set_quorum(with_quorum.filter(|_| is_off)?.policies.quorum.as_deref()?, path))
    }
}

#[cfg(test)]
#[expect(clippy::disallowed_methods, reason = "the scripts run with the real sed")]
mod tests {
    use hatui_test_harness::TempFolder;

    use super::*;

    #[test]
    fn quorum_is_turned_off_once_and_the_file_is_restored_exactly() {
        if !hatui_test_harness::require_linux() {
            return;
        }
        let folder = TempFolder::new("quorum");
        let file = folder.join("quorum.res");
        let path = file.to_str().unwrap();
        let run = |argv: Argv| {
            assert!(std::process::Command::new(argv.program()).args(argv.arguments()).status().unwrap().success());
            std::fs::read_to_string(path).unwrap()
        };
        let before = "\tquorum   majority; # three copies\n  on-no-quorum io-error;\n  quorum-minimum-redundancy 2;\n";
        let off = "\tquorum   off; # hatui-survive: was majority; # three copies\n  on-no-quorum io-error;\n  \
                   quorum-minimum-redundancy off; # hatui-survive: was 2;\n";
        std::fs::write(path, before).unwrap();
        assert_eq!([run(turn_off(path)), run(turn_off(path)), run(turn_on(path))], [off, off, before]);
        std::fs::write(path, before.replace("majority", "off")).unwrap();
        assert_eq!(run(set_quorum("majority", path)), before);
    }
}
