//! The steps that edit the owner's files, line by line. `complete/steps.sh` runs them.

use core::fmt::Write as _;

use similar::{ChangeTag, TextDiff};

use super::Planner;
use crate::wire::{Argv, sha256_hex};
use crate::{Input, Job, MachineId, Step};

const AMEND: &str = "amend";
pub(super) const RECONFIGURE: &str = "reconfigure";
const SECRET_LINE: &str = "(a line with a secret)";

/// How the files of DRBD and Corosync, and the options of a network mount, introduce a secret.
const SECRET_SIGNS: [&str; 7] = ["shared-secret", "key:", "secret=", "pass=", "passwd=", "password=", "password2="];

/// The change of a file.
#[derive(PartialEq, Eq)]
pub struct FileEdit<'s> {
    pub path: &'s str,
    pub diff: &'s str,
}

impl Step {
    /// Whether it changes a file or the CIB of a cluster that hatui did not make.
    pub(crate) fn edits_for_owner(&self) -> bool {
        matches!(&self.job, Job::Run(argv, _) if [AMEND, RECONFIGURE].contains(&argv.program()))
    }

    pub fn asks_fence_device(&self) -> bool {
        matches!(&self.job, Job::Run(argv, _) if ["is_powered", "await_power_off"].contains(&argv.program()) || argv.program().starts_with("fence_"))
    }

    pub fn file_edit(&self) -> Option<FileEdit<'_>> {
        match &self.job {
            Job::Run(argv, Input::Text(diff)) if argv.program() == AMEND => {
                Some(FileEdit { path: argv.arguments().first()?, diff })
            }
            _ => None,
        }
    }
}

impl Planner<'_> {
    /// Gives a file a new text. `check`: a command that must accept it.
    pub(super) fn amend(&mut self, index: usize, path: &str, text: &str, purpose: &str, check: &[&str]) {
        let file = self.machines[index].files.get(path).cloned().unwrap_or_default();
        let old = file.text.unwrap_or_default();
        // Where bytes were replaced, the text no longer has the sum of the file.
        let is_exact = sha256_hex(&old) == file.sum;
        let Some(diff) = unified_diff(&old, text, is_exact) else {
            let what = format!("cannot {purpose} in {path}: a line that must change has a secret, or is not UTF-8");
            return self.refuse(index, what, "put that on a line of its own");
        };
        if diff.is_empty() {
            return;
        }
        // An earlier step of this plan may change the file too.
        let sum = if file.sum.is_empty() { sha256_hex(&old) } else { file.sum };
        self.machines.write_file(index, path, Some(text));
        let job = Job::Run(Argv::new(AMEND).args([path, &sum]).args(check.iter().copied()), Input::Text(diff));
        self.step(MachineId::Node(index), format!("{purpose} in {path}"), job, 1);
    }
}

fn has_secret(line: &str) -> bool {
    SECRET_SIGNS.iter().any(|sign| line.contains(sign))
}

pub(super) fn without_secret_lines(text: &str) -> String {
    text.lines().flat_map(|line| [if has_secret(line) { SECRET_LINE } else { line }, "\n"]).collect()
}

/// `None`: a changed line may have a secret, which hatui neither shows nor always knows, or has bytes that would be lost.
fn unified_diff(old: &str, new: &str, is_exact: bool) -> Option<String> {
    let old: Vec<&str> = old.split_terminator('\n').collect();
    let new: Vec<&str> = new.split_terminator('\n').collect();
    let mut text = String::new();
    for hunk in TextDiff::from_slices(&old, &new).unified_diff().context_radius(2).iter_hunks() {
        let _ = writeln!(text, "{}", hunk.header());
        for change in hunk.iter_changes() {
            let line: &str = change.value();
            let is_secret = has_secret(line);
            let is_damaged = !is_exact && line.contains(char::REPLACEMENT_CHARACTER);
            if (is_secret || is_damaged) && change.tag() != ChangeTag::Equal {
                return None;
            }
            let _ = writeln!(text, "{}{}", change.tag(), if is_secret { SECRET_LINE } else { line });
        }
    }
    Some(text)
}
