//! A DRBD module from source or from a vendor. It is complete when it is loaded, and the next boot will load it too.

mod patch_server;
mod versions;

pub(super) use patch_server::set_patch_server;
pub(super) use versions::agent_refuses_new_modules;

use std::collections::BTreeMap;

use super::{Planner, Step};
use crate::spec::Spec;
use crate::wire::Argv;
use crate::{Input, Job, Machine, MachineId, Module, ModuleSource, os};

const PROGRAM: &str = "/etc/hatui/drbd-module";

/// How long a build takes, in seconds. Its many small compilations are more than ten times as slow under emulation.
const BUILD_SECONDS: u64 = 180;
const EMULATED_BUILD_SECONDS: u64 = 2100;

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

/// The versions that the kernels of a machine would load.
pub(super) fn kernels(machine: &Machine) -> BTreeMap<&str, &str> {
    let own = (machine.kernel.as_str(), machine.drbd.module.as_str());
    let others = machine.drbd.kernels.iter().map(|(kernel, version)| (kernel.as_str(), version.as_str()));
    // The kernel of a machine that does not exist yet is unknown.
    [own].into_iter().chain(others).filter(|(kernel, _)| !kernel.is_empty()).collect()
}

/// Stands for the kernel of a machine that is still to be made. Its steps are planned again after the first boot.
const FUTURE_KERNEL: &str = "KERNEL";

/// The kernels of a machine that would load another module, each with the version of that module.
fn lacking<'m>(module: &Module, machine: &'m Machine) -> BTreeMap<&'m str, &'m str> {
    let mut kernels = kernels(machine);
    if kernels.is_empty() {
        kernels.insert(FUTURE_KERNEL, &machine.drbd.module);
    }
    kernels.retain(|_, installed| !has_version(module, installed));
    kernels
}

/// Whether each kernel of a machine has the module, so that nothing is built.
pub(super) fn is_installed(module: &Module, machine: &Machine) -> bool {
    lacking(module, machine).is_empty()
}

fn kernel_title(kernel: &str) -> String {
    if kernel == FUTURE_KERNEL { "its kernel".to_owned() } else { format!("the kernel {kernel}") }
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

impl Step {
    /// Whether it compiles the module.
    pub fn builds_drbd(&self) -> bool {
        matches!(&self.job, Job::Run(argv, _) if argv.arguments().iter().take(2).eq([PROGRAM, "build"]))
    }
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
        let lacking = lacking(module, &machine);
        let Some((kernel, found)) = lacking.first_key_value() else { continue };
        versions::check(planner, index, module, lacking.keys().copied());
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
        patch_server::check(planner, index, module);
        fetch(planner, index, version, &[verb, version, from, pin]);
        let seconds = if planner.facts.is_emulated(spec, index) { EMULATED_BUILD_SECONDS } else { BUILD_SECONDS };
        for kernel in lacking.into_keys() {
            let description = format!("build DRBD {version} for {}", kernel_title(kernel));
            run(planner, index, description, &["build", version, kernel], seconds);
        }
    }
}

/// Fetches the source, through the proxy of the site if there is one.
fn fetch(planner: &mut Planner<'_>, node_index: usize, version: &str, arguments: &[&str]) {
    let mut argv = command(planner, node_index, arguments);
    if let Some(proxy) = &planner.spec.packages.proxy {
        argv = Argv::new("env").args(proxy_variables(proxy)).args(argv.as_slice());
    }
    let description = format!("fetch the source of DRBD {version}");
    planner.step(MachineId::Node(node_index), description, Job::Run(argv, Input::Empty), 20);
}

/// The environment with which git and curl use a proxy.
fn proxy_variables(proxy: &str) -> [String; 2] {
    [format!("http_proxy={proxy}"), format!("https_proxy={proxy}")]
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
        for kernel in lacking(module, &machine).into_keys().filter(|_| is_built) {
            let description = format!("install DRBD {version} for {}", kernel_title(kernel));
            run(planner, index, description, &["install", version, kernel], 10);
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
