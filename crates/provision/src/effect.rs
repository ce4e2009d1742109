//! What a step does that an operator must know before it runs. It is read from the job, so that no step can leave it out.

use super::{Job, Plan, Step, pool};
use crate::wire::Argv;

/// The effect of a step on disks and machines.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StepEffect {
    /// It writes to a blank disk.
    Formats,
    /// It loses nothing, but cannot be undone.
    Irreversible,
    /// It deletes or overwrites data, a disk or a machine.
    Destroys,
}

impl Step {
    /// `None`: another plan can undo it.
    pub fn effect(&self) -> Option<StepEffect> {
        match &self.job {
            Job::Erase(disk, _) if disk.signatures.is_empty() => Some(StepEffect::Formats),
            Job::Erase(disk, _) if disk.is_kept => Some(StepEffect::Irreversible),
            Job::Erase(..) => Some(StepEffect::Destroys),
            Job::Run(argv, _) => effect_of(argv),
            _ => None,
        }
    }

    /// Whether it runs only if the confirmed plan had it.
    pub(super) fn needs_consent(&self) -> bool {
        matches!(self.effect(), Some(StepEffect::Irreversible | StepEffect::Destroys)) || self.edits_for_owner()
    }
}

fn effect_of(argv: &Argv) -> Option<StepEffect> {
    let words: Vec<&str> = argv.as_slice().iter().map(String::as_str).collect();
    match words[..] {
        ["virsh", _, _, "vol-delete", .., volume] if pool::is_seed(volume) => None,
        ["virsh", _, _, "vol-delete" | "undefine", ..] => Some(StepEffect::Destroys),
        ["rm", .., path] | ["bash", "-s", "delete", path, _] if pool::is_set_aside(path) => Some(StepEffect::Destroys),
        ["virsh", _, _, "blockresize", ..] | ["drbdadm", "resize", ..] => Some(StepEffect::Irreversible),
        _ => None,
    }
}

impl Plan {
    /// Whether a step deletes or overwrites something.
    pub fn destroys(&self) -> bool {
        self.steps.iter().any(|step| step.effect() == Some(StepEffect::Destroys))
    }
}
