//! The source of DRBD needs a patch for each kernel. A build takes it from the tarball, from coccinelle, or from the server of
//! LINBIT, in this order. That server gets the features of the kernel and returns code, so the cluster file must allow it.

use super::{needs_change, proxy_variables};
use crate::os::{self, Os};
use crate::plan::{Level, Planner, Section};
use crate::{Medium, Module, ModuleSource};

/// dkms reads this after the `dkms.conf` of any source of DRBD, also when a kernel is updated.
const DKMS_OVERRIDE: &str = "/etc/dkms/drbd.conf";
const NO_PATCH_SERVER: &str =
    "# Written by hatui. The build of DRBD asks no server for a patch.\nMAKE[0]+=\" SPAAS=false\"\n";

const ALLOW: &str = "to allow spaas.drbd.io, under [drbd]: patch-server = true";

/// Configures whether and how builds reach the server.
pub(in crate::plan) fn set_patch_server(planner: &mut Planner<'_>, node_index: usize) {
    let spec = planner.spec;
    let Some(module) = spec.module.as_ref().filter(|module| os::is_built(module) && planner.upgrades()) else { return };
    if !module.patch_server {
        forbid(planner, node_index, module);
    } else if let Some(proxy) = &spec.packages.proxy {
        let variables = proxy_variables(proxy).join(" ");
        let text = format!("# Written by hatui. The proxy for the patch server.\nMAKE[0]+=\" {variables}\"\n");
        planner.ensure_file(node_index, DKMS_OVERRIDE, &text);
    } else {
        planner.remove(node_index, &[DKMS_OVERRIDE]);
    }
}

fn forbid(planner: &mut Planner<'_>, node_index: usize, module: &Module) {
    let spec = planner.spec;
    if planner.ensure_file(node_index, DKMS_OVERRIDE, NO_PATCH_SERVER).is_none() {
        return;
    }
    let name = Some(spec.nodes[node_index].name.as_str());
    let what = "builds of DRBD ask no server: a kernel for which they have no patch gets no module";
    if !needs_change(spec, &planner.machines[node_index]) {
        // The module that is there may have been built with that server.
        planner.check(Level::Warning, name, what, ALLOW);
    } else if matches!(module.source, ModuleSource::Packages(_)) || !planner.os(node_index).installs() {
        planner.check(Level::Note, name, what, ALLOW);
    }
}

/// Before a build from source, asks for the consent that it needs on this system.
pub(super) fn check(planner: &mut Planner<'_>, node_index: usize, module: &Module) {
    let spec = planner.spec;
    let machine = &planner.machines[node_index];
    let medium = Medium::of_machine(machine);
    let name = Some(spec.nodes[node_index].name.as_str());
    if module.patch_server {
        let what = "builds of DRBD may send the kernel's features to spaas.drbd.io, and compile its patch";
        return planner.check(Level::Note, name, what, "");
    }
    if !medium.needs_patch_server() {
        return;
    }
    let is_lts = matches!(machine.os(), Os::Ubuntu(year, 4) if year % 2 == 0);
    let may_have_patch = is_lts && matches!(module.source, ModuleSource::Tarball(..));
    let system = medium.title().unwrap_or_else(|| "an unknown system".to_owned());
    let what = format!("the build of DRBD may fail on {system}: it needs a patch that Ubuntu's coccinelle cannot make");
    if may_have_patch || spec.origin.is_patch_server_decided || !needs_change(spec, machine) {
        planner.check(Level::Warning, name, what, ALLOW);
    } else if planner.plan().checks.iter().all(|check| check.what != what || check.level != Level::Refused) {
        let fix = "under [drbd], `patch-server = true` sends the kernel's features to spaas.drbd.io, and compiles its \
                   patch; `false` tries without";
        planner.section(Section::Storage, |planner| planner.check(Level::Refused, None, what, fix));
    }
}
