//! The steps of the failover test on the machines.

use core::fmt::Write as _;

use crate::Machine;
use crate::inventory::Inventory;
use crate::plan::service::card;
use crate::plan::{fencing, machines};
use crate::sequence::drill::cut::{CutPort, CutTraffic};
use crate::sequence::drill::evidence::EvidenceWrite;
use crate::sequence::drill::records::{record_file, writer};
use crate::spec::{Spec, Volume};
use crate::wire::Argv;
use crate::{Facts, Input, Job, MachineId, Step};

/// How long the links are cut, in seconds. It is longer than both nodes need to notice it and to fence each other.
pub(super) const CUT_SECONDS: u64 = 120;

/// Cuts the power of a node: of a virtual machine on its host, else by the fence device. `None`: the device is unknown.
pub(super) fn power_off(spec: &Spec, facts: &Facts, node_index: usize) -> Option<Step> {
    let name = spec.nodes[node_index].name.as_str();
    let description = format!("cut the power of {name}");
    if spec.machines.is_some() {
        let argv = machines::virsh(&["destroy", name]);
        return Some(Step::standalone(
            MachineId::Host(spec.nodes[node_index].host),
            description,
            Job::Run(argv, Input::Empty),
        ));
    }
    Some(Step::standalone(
        MachineId::Node(usize::from(node_index == 0)),
        description,
        fencing::power(spec, facts, node_index, "off")?,
    ))
}

/// Turns a node on by its fence device. That changes nothing if the cluster did it already.
pub(super) fn power_on(spec: &Spec, facts: &Facts, node_index: usize) -> Option<Step> {
    let description = format!("turn {} on", spec.nodes[node_index].name);
    Some(Step::standalone(
        MachineId::Node(usize::from(node_index == 0)),
        description,
        fencing::power(spec, facts, node_index, "on")?,
    ))
}

/// Stores in the cluster what a fence device was seen to do.
pub(super) fn store(node_index: usize, write: EvidenceWrite) -> Step {
    let description = format!("store that {}", write.description);
    Step::standalone(MachineId::Node(node_index), description, Job::Run(write.argv, Input::Empty))
}

/// Drops the traffic of Corosync and DRBD between the nodes, in both directions, on one of them. The kernel removes each rule
/// after [`CUT_SECONDS`] seconds, even if nobody can reach the node.
pub(super) fn cut_links(spec: &Spec, facts: &Facts, node_index: usize) -> Step {
    let own = &spec.nodes[node_index];
    let files = facts.nodes[node_index].read().map_or_default(Machine::configured_resources);
    let ports: Vec<u16> = files.iter().filter_map(|file| file.number(&own.name, "address")?.try_into().ok()).collect();
    let mut rules = String::new();
    for peer in spec.nodes.iter().filter(|peer| peer.name != own.name) {
        let links = [(own.address, peer.address)].into_iter().chain(own.link.zip(peer.link));
        for ((own, peer), corosync) in links.zip(5405..) {
            let cut = [CutPort::Udp(corosync)].into_iter().chain(ports.iter().copied().map(CutPort::Tcp));
            for selector in cut.flat_map(|port| CutTraffic { own, peer, port }.selectors()) {
                let _ = writeln!(rules, "xfrm policy update {selector} action block limit time-hard {CUT_SECONDS}");
            }
        }
    }
    let job = Job::Run(Argv::new("ip").args(["-batch", "-"]), Input::Text(rules));
    Step::standalone(MachineId::Node(node_index), format!("cut the links of {}", own.name), job)
}

/// How long a network card is without its carrier, in seconds.
pub(super) const CARD_SECONDS: u64 = 90;

/// Takes the carrier from a card, and gives it back. The card stays up, so that it keeps its routes. What failed on the node
/// meanwhile is cleaned up. systemd reads `$$` as `$`.
const LOSE_CARRIER: &str = r#"sleep 2; ip link set dev "$$1" state dormant; sleep "$$2"; ip link set dev "$$1" state up
sleep 15; crm_resource --cleanup --node "$$(crm_node --name)""#;

/// Whether the service of a volume has a monitor for its network card.
pub(super) fn has_card_monitor(facts: &Facts, volume: &Volume) -> bool {
    Inventory::of(facts).cib().find(&card::id(&volume.name)).is_some()
}

/// Lets the card with the service address of a volume lose its carrier. The node itself ends that, even if nobody can reach it.
pub(super) fn cut_card(spec: &Spec, facts: &Facts, volume: &Volume, node_index: usize) -> Option<Step> {
    let card = card::card_for(facts.nodes[node_index].read()?, volume.service.address?.addr())?;
    let argv = Argv::new("systemd-run").args([
        "--collect",
        "sh",
        "-c",
        LOSE_CARRIER,
        "hatui-card",
        card,
        &CARD_SECONDS.to_string(),
    ]);
    let description = format!("cut the service network of {}", spec.nodes[node_index].name);
    Some(Step::standalone(MachineId::Node(node_index), description, Job::Run(argv, Input::Empty)))
}

/// Removes the file of the records, on the node where the volume is mounted.
pub(super) fn clean(volume: &Volume, node_index: usize) -> Step {
    let argv = Argv::new("rm").args(["-f", &record_file(&volume.mount)]);
    Step::standalone(
        MachineId::Node(node_index),
        "remove the records of the proof".to_owned(),
        Job::Run(argv, Input::Empty),
    )
}

/// The program that writes numbered records to the volume mounted at `mount`: it prints the last number found there, then each
/// new one when it is on the disk. It ends with its standard input.
pub fn writer_argv(mount: &str) -> Argv {
    writer(mount, false)
}
