//! A DRBD module from source or from a vendor. It is complete when it is loaded, and the next boot will load it too.

mod versions;

use std::collections::BTreeMap;

pub(super) use versions::agent_refuses_new_modules;

use super::{Level, Planner};
use crate::provision::{Input, Job, Machine, MachineId, Module, ModuleSource, Spec, os};
use crate::wire::Argv;

const PROGRAM: &str = "/etc/hatui/drbd-module";

/// dkms reads this after the `dkms.conf` of any source of DRBD, also when a kernel is updated.
const DKMS_OVERRIDE: &str = "/etc/dkms/drbd.conf";
const NO_PATCH_SERVER: &str =
    "# Written by hatui. The build of DRBD asks no server for a patch.\nMAKE[0]+=\" SPAAS=false\"\n";

/// The packages that bring the module itself. [`load`] installs them: a node that boots before must still understand its metadata.
pub(super) fn from_vendor(spec: &Spec) -> &[String] {
    match &spec.module {
        Some(Module { source: ModuleSource::Packages(names), .. }) => names,
        _ => &[],
    }
}

/// The vendor's packages that a machine lacks.
fn missing<'a>(spec: &'a Spec, machine: &Machine) -> Vec<&'a str> {
    let is_due = |name: &&String| machine.os().installs() && !machine.packages.contains_key(*name);
    from_vendor(spec).iter().filter(is_due).map(String::as_str).collect()
}

/// Keeps the build from sending the features of the kernel to a server and applying its answer, unless the file allows that.
pub(super) fn set_patch_server(planner: &mut Planner<'_>, node_index: usize) {
    let spec = planner.spec;
    let Some(module) = spec.module.as_ref().filter(|module| os::is_built(module) && planner.upgrades()) else { return };
    if module.patch_server {
        planner.remove(node_index, &[DKMS_OVERRIDE]);
    } else if planner.ensure_file(node_index, DKMS_OVERRIDE, NO_PATCH_SERVER).is_some() {
        // A module that is there may have been built with that server.
        let level = if needs_change(spec, &planner.machines[node_index]) { Level::Note } else { Level::Warning };
        let what = "builds of DRBD ask no server: a kernel for which they have no patch gets no module";
        let fix = "to allow spaas.drbd.io, under [drbd]: patch-server = true";
        planner.check(level, Some(&spec.nodes[node_index].name), what, fix);
    }
}

/// The versions that the kernels of a machine would load.
pub(super) fn kernels(machine: &Machine) -> BTreeMap<&str, &str> {
    let own = (machine.kernel.as_str(), machine.drbd.module.as_str());
    let others = machine.drbd.kernels.iter().map(|(kernel, version)| (kernel.as_str(), version.as_str()));
    // The kernel of a machine that does not exist yet is unknown.
    [own].into_iter().chain(others).filter(|(kernel, _)| !kernel.is_empty()).collect()
}

/// The packages with the headers that a module needs.
pub(super) fn headers(module: &Module, machine: &Machine) -> Vec<String> {
    if os::is_built(module) { os::kernel_headers(kernels(machine).into_keys(), &machine.kernel) } else { Vec::new() }
}

/// Whether a module has this version. Older ones add a release: `9.0.32-1`.
fn has_version(module: &Module, version: &str) -> bool {
    let is_release = |rest: &str| rest.strip_prefix('-').is_some_and(|number| number.parse::<u32>().is_ok());
    version.strip_prefix(&module.version).is_some_and(|rest| rest.is_empty() || is_release(rest))
}

/// Whether a machine has another module than the wanted one.
pub(super) fn needs_change(spec: &Spec, machine: &Machine) -> bool {
    spec.module.as_ref().is_some_and(|module| !has_version(module, &machine.drbd.module))
}

/// A command of `module.sh`, which is written to the node first.
pub(super) fn command(planner: &mut Planner<'_>, node_index: usize, args: &[&str]) -> Argv {
    planner.ensure_file(node_index, PROGRAM, include_str!("module.sh"));
    Argv::new("bash").arg(PROGRAM).args(args.iter().copied())
}

fn run(planner: &mut Planner<'_>, node_index: usize, description: String, arguments: &[&str], seconds: u64) {
    let argv = command(planner, node_index, arguments);
    planner.step(MachineId::Node(node_index), description, Job::Run(argv, Input::Empty), seconds);
}

/// Builds the module for each kernel that would load another one. It is not installed yet: a node that boots now must still
/// understand its metadata.
pub(super) fn build(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    let Some(module @ Module { version, source, .. }) = &spec.module else { return };
    for index in spec.node_indexes() {
        let machine = planner.machines[index].clone();
        let lacking: Vec<_> =
            kernels(&machine).into_iter().filter(|(_, installed)| !has_version(module, installed)).collect();
        let Some((kernel, found)) = lacking.first() else { continue };
        versions::check(planner, index, module, lacking.iter().map(|(kernel, _)| *kernel));
        let (verb, from, pin) = match source {
            ModuleSource::Git(repository, tag) => ("git", repository, tag),
            ModuleSource::Tarball(file, sum) => ("tarball", file, sum),
            ModuleSource::Packages(names) => {
                let missing = missing(spec, &machine);
                if !missing.is_empty() {
                    let arguments = [&["download", version.as_str()], &missing[..]].concat();
                    run(planner, index, format!("download DRBD {version}"), &arguments, 20);
                } else if !machine.os().installs() {
                    // Without any module, the missing parts are refused.
                    if !machine.drbd.module.is_empty() {
                        let names: Vec<_> = names.iter().map(String::as_str).collect();
                        let fix = machine.os().install_commands_with_drbd(&names, Some(version));
                        let what = format!("the kernel {kernel} would load DRBD {found}, not {version}");
                        planner.refuse(index, what, format!("{fix}  # or correct `version`"));
                    }
                } else if headers(module, &machine).iter().all(|name| machine.packages.contains_key(name))
                    && !machine.packages_broken
                {
                    let what = format!("the kernel {kernel} would load DRBD {found}, not {version}");
                    planner.refuse(
                        index,
                        what,
                        format!("install that version of {}, or correct `version`", names.join(", ")),
                    );
                }
                continue;
            }
        };
        if verb == "git" && !planner.os(index).builds_from_git() {
            let what = "the coccinelle of Ubuntu is known to fail with DRBD";
            planner.check(Level::Warning, Some(&spec.nodes[index].name), what, "use a release: `tarball` under [drbd]");
        }
        run(planner, index, format!("fetch the source of DRBD {version}"), &[verb, version, from, pin], 20);
        let seconds = planner.compute_time(index, 180);
        for (kernel, _) in lacking {
            run(
                planner,
                index,
                format!("build DRBD {version} for the kernel {kernel}"),
                &["build", version, kernel],
                seconds,
            );
        }
    }
}

/// Installs the module, and loads it instead of another one.
pub(super) fn load(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    let Some(module @ Module { version, source, .. }) = &spec.module else { return };
    for index in spec.node_indexes() {
        let machine = planner.machines[index].clone();
        let missing: Vec<_> = missing(spec, &machine).into_iter().map(str::to_owned).collect();
        if !missing.is_empty() {
            let seconds = planner.compute_time(index, 180);
            planner.step(MachineId::Node(index), format!("install DRBD {version}"), Job::Install(missing), seconds);
        }
        let is_built = !matches!(source, ModuleSource::Packages(_));
        for (kernel, _) in
            kernels(&machine).into_iter().filter(|(_, installed)| is_built && !has_version(module, installed))
        {
            run(
                planner,
                index,
                format!("install DRBD {version} for the kernel {kernel}"),
                &["install", version, kernel],
                10,
            );
        }
        if !needs_change(spec, &machine) {
            continue;
        }
        if let Some((name, _)) = machine.drbd.replicas.iter().find(|(_, copy)| copy.is_up()) {
            let what = format!("DRBD {} cannot be unloaded: {name} is up outside Pacemaker", machine.drbd.module);
            planner.refuse(index, what, format!("drbdadm down {name}"));
        }
        run(planner, index, format!("load DRBD {version}"), &["load", version], 2);
        planner.machines.load_module(index, version);
    }
}
