//! The versions of module, kernel, tools and agent that do not work together.

use super::FUTURE_KERNEL;
use crate::model::Version;
use crate::plan::{Level, Planner};
use crate::{Machine, Module, ModuleSource};

/// The newest kernel that a release of DRBD supports, by its change log. An earlier release of a line supports no later one.
const NEWEST_KERNELS: [(Version, Version); 6] = [
    (Version(9, 2, 12), Version(6, 12, 0)),
    (Version(9, 2, 13), Version(6, 13, 0)),
    (Version(9, 2, 14), Version(6, 15, 0)),
    (Version(9, 2, 15), Version(6, 16, 0)),
    (Version(9, 2, 16), Version(6, 17, 0)),
    (Version(9, 3, 0), Version(6, 18, 0)),
];

/// The oldest tools that are known to work with the latest modules, and those that LINBIT asks for.
const TRIED_TOOLS: Version = Version(9, 22, 0);
const REQUIRED_TOOLS: Version = Version(9, 28, 0);

fn tools(machine: &Machine) -> Option<Version> {
    Version::parse(machine.packages.get("drbd-utils")?)
}

/// Whether the agent of a machine may refuse modules from 9.1 on, unless a parameter allows them. That of drbd-utils 9.15 does.
pub(in crate::plan) fn agent_refuses_new_modules(machine: &Machine) -> bool {
    tools(machine).is_some_and(|tools| tools < TRIED_TOOLS)
}

/// Names what can keep a module from being built for these kernels, or from working.
pub(super) fn check<'k>(
    planner: &mut Planner<'_>,
    node_index: usize,
    module: &Module,
    kernels: impl Iterator<Item = &'k str>,
) {
    let (name, wanted) = (Some(planner.spec.nodes[node_index].name.as_str()), &module.version);
    let Some(version @ Version(major, minor, _)) = Version::parse(wanted) else { return };
    let is_same_line = |release: &Version| (release.0, release.1) == (major, minor);
    let limit = NEWEST_KERNELS.iter().find(|(release, _)| is_same_line(release) && version <= *release);
    let os = planner.os(node_index);
    for kernel in kernels.filter_map(|kernel| if kernel == FUTURE_KERNEL { os.first_kernel() } else { Some(kernel) }) {
        let line = Version::parse(kernel).map(|Version(major, minor, _)| Version(major, minor, 0));
        if let Some((_, Version(major, minor, _))) = limit.filter(|(_, newest)| line > Some(*newest)) {
            let what =
                format!("DRBD {wanted} supports no kernel after {major}.{minor}: its build for {kernel} may fail");
            planner.check(Level::Warning, name, what, "under [drbd]: a later `version`");
        }
    }
    if matches!(module.source, ModuleSource::Tarball(..)) && (Version(9, 2, 0)..Version(9, 2, 13)).contains(&version) {
        let what = format!("the tarball of DRBD {wanted} that LINBIT publishes has no dkms.conf, and cannot be built");
        planner.check(Level::Warning, name, what, "under [drbd]: version 9.2.13 or later, or `git`");
    }
    let asks_for_tools = version >= Version(9, 2, 12) || (Version(9, 1, 23)..Version(9, 2, 0)).contains(&version);
    let tools = tools(&planner.machines[node_index]).or_else(|| Version::parse(os.drbd_tools()?));
    let old = tools.filter(|tools| asks_for_tools && *tools < REQUIRED_TOOLS);
    if let Some(found @ Version(major, minor, _)) = old {
        let what = format!("DRBD {wanted} asks for drbd-utils 9.28, but the system has {major}.{minor}");
        if found < TRIED_TOOLS {
            planner.check(Level::Warning, name, what, "install drbd-utils from LINBIT, or upgrade the system");
        } else {
            planner.check(Level::Note, name, what + "; 9.22 has worked with DRBD 9.3.3", "");
        }
    }
}
