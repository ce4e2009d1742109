//! Proves the fencing in both directions before the target joins. No `off` goes through a device: the target shuts itself down.
//!
//! A device that still selects the old machine would report success for each fencing, and both nodes could become Primary.

use core::time::Duration;

use super::{NodeRebuild, Pair, passed_test};
use crate::model::NodeName;
use crate::model::tools::fencing::evidence::{DeviceTarget, Sighting, SwitchOrder};
use crate::model::tools::known_agents::KnownFenceAgent;
use crate::observe::fence_setup;
use crate::observe::setup::plugs::DeviceReader;
use crate::observe::stored::switch_command;
use crate::plan::{Level, Planner};
use crate::wire::Argv;
use crate::{Input, Job};

/// The longest time for a shutdown, and for a device to switch.
const LIMIT: Duration = Duration::from_mins(4);

/// `program`: the function of the step that judges the answer. `None`: the device cannot be asked.
fn call(pair: &Pair<'_>, device: &DeviceTarget, order: SwitchOrder, program: Argv) -> Option<Job> {
    let command = switch_command(pair.cib.find(&device.id)?, &device.node, order, LIMIT)?;
    Some(Job::Run(program.args(command.as_slice()), Input::Hidden(command.payload().into())))
}

/// A device can still select the old machine, so what was seen of that machine must not vouch for the new one.
pub(super) fn forget_old_machine(planner: &mut Planner<'_>, pair: &Pair<'_>) {
    let setup = fence_setup(pair.cib);
    for device in DeviceReader::new(pair.cib, &setup).targets(&NodeName::new(pair.target_name)) {
        if let Some(command) = device.end_of_verification() {
            let work = format!("forget that {} was verified for the old machine", device.id);
            planner.step(pair.on_survivor(), work, Job::Run(command, Input::Empty), 1);
        }
    }
    passed_test::delete_all(planner, pair, "forget an earlier rebuild's test of");
    planner.barrier();
}

pub(super) fn prove(planner: &mut Planner<'_>, pair: &Pair<'_>, rebuild: &NodeRebuild) {
    let setup = fence_setup(pair.cib);
    let reader = DeviceReader::new(pair.cib, &setup);
    let devices_of = |node: &str| {
        let mut all = reader.targets(&NodeName::new(node));
        all.retain(|device| setup.is_enabled && (!device.is_disabled || device.refutation().is_some()));
        all
    };
    let (mut own, peers) = (devices_of(pair.target_name), devices_of(pair.survivor_name));
    let mut untested: Vec<String> = Vec::new();
    for (node, devices) in [(pair.target_name, &own), (pair.survivor_name, &peers)] {
        untested.extend(devices.is_empty().then(|| format!("no enabled device cuts the power of {node}")));
        for device in devices {
            check_device(planner, pair, device);
        }
    }

    let is_powered = || Argv::new("is_powered");
    for device in &peers {
        match call(pair, device, SwitchOrder::Check, is_powered()) {
            Some(job) => _ = planner.step(pair.on_target(), format!("ask {} for {}", device.id, device.node), job, 5),
            None => untested.push(format!("{} cannot be asked", device.id)),
        }
    }
    let is_testable =
        |device: &DeviceTarget| device.can_follow && call(pair, device, SwitchOrder::Check, is_powered()).is_some();
    untested.extend(
        own.iter()
            .filter(|device| !is_testable(device))
            .map(|device| format!("a shutdown cannot verify {}", device.id)),
    );
    own.retain(is_testable);
    if !untested.is_empty() {
        let what = format!("the fencing is not proved: {}", untested.join("; "));
        if rebuild.accepts_untested_fencing {
            planner.check(Level::Warning, None, what, "");
        } else {
            planner.demand_confirmation(
                None,
                what,
                format!("if you have tested it, or accept that, add --confirm {}", NodeRebuild::UNTESTED_FENCING),
            );
        }
    }
    if own.iter().any(|device| !passed_test::is_stored(pair, device)) {
        test_by_shutdown(planner, pair, &mut own);
    } else if !own.is_empty() {
        planner.check(
            Level::Note,
            Some(pair.target_name),
            "its fencing has passed the test earlier in this rebuild",
            "",
        );
    }
}

fn check_device(planner: &mut Planner<'_>, pair: &Pair<'_>, device: &DeviceTarget) {
    let id = &device.id;
    if let Some(refutation) = device.refutation() {
        let fix = format!(
            "correct its plug or address: hatui stonith update {id} NAME=VALUE; if you have corrected the platform instead: {}",
            device.verification_by_hand()
        );
        return planner.check(Level::Refused, None, device.describe(Sighting::Refuted(refutation)), fix);
    }
    if let Some(fix) = device.fix_of_flaw() {
        return planner.check(Level::Refused, None, format!("{id} may switch another machine"), fix.to_string());
    }
    let element = pair.cib.find(id).filter(|element| element.agent() == KnownFenceAgent::Virsh.name());
    let plug = element
        .and_then(|element| element.parameter("plug"))
        .filter(|plug| plug.len() == 36 && plug.matches('-').count() == 4);
    if let Some((plug, uuid)) = plug.zip(pair.target.report.uuid.as_ref())
        && device.node.as_str() == pair.target_name
        && !plug.eq_ignore_ascii_case(uuid)
    {
        let what = format!("{id} still selects the machine {plug}, and this one is {uuid}");
        planner.refuse(
            pair.target_index,
            what,
            "define the new machine with the old UUID, or correct the device and the rights of its login",
        );
    }
}

fn test_by_shutdown(planner: &mut Planner<'_>, pair: &Pair<'_>, devices: &mut [DeviceTarget]) {
    let (survivor, name) = (pair.on_survivor(), pair.target_name);
    let ask = |planner: &mut Planner<'_>, device: &DeviceTarget, order, program, work: &str, seconds| {
        if let Some(job) = call(pair, device, order, program) {
            planner.step(survivor, format!("{work} {}", device.id), job, seconds);
        }
    };
    for device in devices.iter() {
        ask(planner, device, SwitchOrder::Check, Argv::new("is_powered"), &format!("check that {name} is on, by"), 5);
    }
    planner.barrier();
    planner.step(pair.on_target(), "shut down, to test its fencing", Job::run("shut_down_soon", &[]), 2);
    planner.barrier();
    for device in devices.iter() {
        let program = Argv::new("await_power_off").arg(LIMIT.as_secs().to_string());
        ask(planner, device, SwitchOrder::Check, program, &format!("wait until {name} is off, by"), 30);
    }
    ask(planner, &devices[0], SwitchOrder::On, Argv::new("is_powered"), &format!("turn {name} on, by"), 10);
    planner.barrier();
    planner.step(pair.on_target(), "wait for its boot", Job::Connect, 120);
    planner.barrier();
    for device in devices {
        let commands = [Sighting::Verified, Sighting::Worked(SwitchOrder::On)].map(|sighting| device.note(sighting));
        for (number, argv) in commands.concat().into_iter().enumerate() {
            let work = if number == 0 { "store the result for" } else { "end the failed call of" };
            planner.step(survivor, format!("{work} {}", device.id), Job::Run(argv, Input::Empty), 1);
        }
        passed_test::store(planner, pair, device);
    }
    planner.barrier();
    let what =
        "it is shut down once, and its fence device turns it on; if that selects another machine, start it by hand";
    planner.check(Level::Note, Some(name), what, "");
}
