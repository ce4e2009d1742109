//! Machines and hosts that report given frames, and the texts of their plans.

use std::fmt::Write as _;

use hatui_base::wire::Stamp;
use hatui_provision::Host;
use hatui_provision::spec::Spec;
use hatui_provision::{Facts, Input, Level, Machine, Plan, Probe, plan, read_host, read_machine};

use super::fixtures::{EXISTING, blank_with, facts, host};
use super::in_sandbox::NONCE;

/// A report with these frames. A payload follows `|`.
pub(crate) fn report(frames: &[&str]) -> Vec<u8> {
    let frame = |frame: &&str| match frame.split_once('|') {
        Some((line, payload)) => format!("@hatui {NONCE} {line} bytes={}\n{payload}\n", payload.len()),
        None => format!("@hatui {NONCE} {frame}\n"),
    };
    frames.iter().chain(&["bye"]).map(frame).collect::<String>().into_bytes()
}

/// Two machines with a system such as `ubuntu 24.04`, which also report these frames.
pub(crate) fn nodes(spec: &Spec, system: &str, frames: &[&str], change: impl Fn(&mut Machine)) -> Facts {
    let read = read_machine(NONCE, &report(frames), Stamp::from_secs(0), Stamp::from_secs(0)).unwrap();
    let (id, version) = system.split_once(' ').unwrap();
    facts([0, 1].map(|at| {
        let mut machine = blank_with(spec, at, read.clone());
        (machine.system, machine.version) = (id.to_owned(), version.to_owned());
        change(&mut machine);
        machine
    }))
}

/// The checks of a level that are not about the second node, with their fixes.
pub(crate) fn checks(plan: &Plan, level: Level) -> String {
    let wanted = plan.checks.iter().filter(|check| check.level == level && check.node.as_deref() != Some("ha-node-2"));
    wanted.fold(String::new(), |text, check| text + &check.what + "\n  fix: " + &check.fix + "\n")
}

/// The files that a plan writes, and the texts that it passes to commands.
pub(crate) fn texts(plan: &Plan) -> String {
    plan.steps.iter().fold(String::new(), |mut all, step| {
        if let Input::Text(text) = step.job.input() {
            let _ = write!(all, "{}\n{text}", step.description);
        }
        all
    })
}

pub(crate) fn with_drbd(lines: &str) -> Spec {
    Spec::parse(&format!("{EXISTING}[drbd]\n{lines}")).unwrap()
}

/// The plan for new machines on a host without apt, which also reports these frames.
pub(crate) fn on_host(spec: &Spec, frames: &[&str]) -> Plan {
    let read = read_host(NONCE, &report(frames), Stamp::from_secs(0), Stamp::from_secs(0)).unwrap();
    let Host { kvm, mut volumes, pool, network, .. } = host();
    volumes.extend(read.volumes.clone());
    let mut host = Host { kvm, volumes, pool, network, ..read };
    host.machine.is_root = !frames.iter().any(|frame| frame.starts_with("user "));
    (host.machine.system, host.machine.version) = ("almalinux".to_owned(), "9.6".to_owned());
    plan(spec, &Facts { nodes: vec![Probe::Absent; 2], hosts: vec![Probe::Read(Box::new(host))], ..facts([]) })
}

pub(crate) fn with_installer(path: &str) -> Spec {
    let file = include_str!("../../../../../tests/libvirt/cluster.toml");
    Spec::parse(&file.replace("image = \"debian-12-genericcloud-amd64.qcow2\"", &format!("installer = '{path}'")))
        .unwrap()
}
