//! The programs that have a file system open when its `Filesystem` stops. The agent kills them, unless `force_unmount` forbids
//! that. Then the unmount fails.

use std::collections::BTreeSet;
use std::path::Path;

use super::failures::Operations;
use super::transition::{PlacedPrimitive, nodes_of};
use super::{FailingTask, ForeseenFailure};
use crate::model::tools::chain::agents::HeldThing;
use crate::model::tools::chain::{Holding, KilledPrograms};
use crate::model::tools::drbd::openers::{OpenProgram, ProgramOwner};
use crate::model::units::joined;
use crate::model::{Fix, NodeName, Text};

/// The most programs that a sentence names.
const MOST_NAMED: usize = 3;

#[derive(Default)]
pub(super) struct MountUses {
    pub(super) failed_stops: Vec<ForeseenFailure>,
    pub(super) killed: Vec<String>,
    pub(super) unchecked: BTreeSet<String>,
    /// Those of these checks that stand between the stop and a fencing.
    pub(super) unchecked_fencings: BTreeSet<String>,
}

impl Operations<'_> {
    pub(super) fn uses_of_mounts(&self) -> MountUses {
        let mut uses = MountUses::default();
        for Holding { primitive, claim, kills } in &self.present.holdings {
            let spares_programs = *kills == KilledPrograms::None;
            let HeldThing::MountPoint(directory) = claim else { continue };
            for node in nodes_of(&self.transition.stopped, primitive) {
                uses.unchecked_fencings.extend(self.unchecked_programs(node).filter(|_| spares_programs));
                if self.users(directory, node, *kills).any(|one| one.is_below && one.name.starts_with("pacemaker-")) {
                    uses.failed_stops.push(ForeseenFailure {
                        resource: primitive.clone(),
                        task: FailingTask::Stop,
                        node: node.clone(),
                        reason: format!("it kills all users of the file system of {directory}, also Pacemaker").into(),
                        fix: Fix::advice(format!(
                            "with {primitive} in maintenance, unmount it by hand and set force_unmount=safe"
                        )),
                    });
                    continue;
                }
                let Some(programs) = self.staying_programs(directory, node, *kills) else { continue };
                if spares_programs {
                    uses.failed_stops.push(ForeseenFailure {
                        resource: primitive.clone(),
                        task: FailingTask::Stop,
                        node: node.clone(),
                        reason: format!("{directory} is in use by {programs}, and force_unmount is off").into(),
                        fix: Fix::advice(format!("first end that work on {node}")),
                    });
                } else {
                    uses.killed
                        .push(format!("the stop of {primitive} kills {programs} on {node}: {directory} is in use"));
                }
            }
        }

        for mount in self.situation.primitives().filter(|part| part.is_mount()) {
            let nodes = nodes_of(&self.transition.stopped, &mount.id);
            uses.unchecked.extend(nodes.filter_map(|node| self.unchecked_programs(node)));
        }
        uses.unchecked.retain(|text| !uses.unchecked_fencings.contains(text));
        uses
    }

    fn unchecked_programs(&self, node: &NodeName) -> Option<String> {
        let why = match self.inputs.openers.get(node)?.as_ref().and_then(|found| found.programs.as_ref()) {
            Err(why) => why.as_str(),
            Ok(programs) if self.inputs.cib.is_none() && programs.iter().any(|one| self.stays(one, node)) => {
                "the configuration is not read"
            }
            Ok(_) => return None,
        };
        Some(format!("open files on {node} not checked: {why}"))
    }

    /// The programs that still use a directory, or a mount below it, when the resources have stopped; `None`: there is none.
    fn staying_programs(&self, directory: &Text, node: &NodeName, kills: KilledPrograms) -> Option<String> {
        let mut names = BTreeSet::new();
        let staying = self.users(directory, node, kills).filter(|one| self.stays(one, node) && names.insert(&one.name));
        let staying: Vec<_> = staying.collect();
        let more = staying.len().saturating_sub(MOST_NAMED);
        let rest = if more == 0 { String::new() } else { format!(" and {more} more") };
        (!staying.is_empty()).then(|| joined(staying.iter().take(MOST_NAMED), ", ") + &rest)
    }

    fn users(&self, directory: &Text, node: &NodeName, kills: KilledPrograms) -> impl Iterator<Item = &OpenProgram> {
        let found = self.inputs.openers.get(node).and_then(|found| found.as_ref().ok()?.programs.as_ref().ok());
        found.into_iter().flatten().filter(move |one| {
            if one.is_below {
                one.place == *directory && kills == KilledPrograms::OfFileSystem
            } else {
                Path::new(one.place.as_str()).starts_with(directory.as_str())
            }
        })
    }

    fn stays(&self, program: &OpenProgram, node: &NodeName) -> bool {
        match &program.owner {
            ProgramOwner::Resource(id) => {
                let instance = PlacedPrimitive::new(id, node);
                instance.role_in(self.before).is_some() && !self.transition.stopped.contains(&instance)
            }
            ProgramOwner::SomeResource => false,
            ProgramOwner::Outside => true,
        }
    }
}
