//! `corosync-cfgtool`, `corosync-quorumtool` and `corosync-cmapctl -m stats` of Corosync 3.1.7 with knet.

use core::fmt::Write as _;
use std::collections::BTreeSet;

use super::super::corosync::votes::RingVotes;
use super::super::pacemaker::status::Ix;
use super::super::rng::Rng;
use super::super::world::World;
use super::ToolOutput;
use super::time::ctime;

const NO_CONFIGURATION: &str = "Could not initialize corosync configuration API error 2\n";

/// `corosync-cfgtool -s`.
pub(super) fn status(world: &World, node: Ix) -> ToolOutput {
    if !world.machines[node].corosync {
        return ToolOutput::error(NO_CONFIGURATION, 1, 13);
    }
    let mut out = format!("Local node ID {}, transport knet\n", node + 1);
    for (link, address) in world.scenario.node[node].addresses.iter().enumerate() {
        let _ = writeln!(out, "LINK ID {link} udp\n\taddr\t= {address}\n\tstatus:");
        for peer in 0..world.machines.len() {
            let state = match (peer == node, world.is_link_connected(node, peer, link)) {
                (true, _) => "localhost",
                (false, true) => "connected",
                (false, false) => "disconnected",
            };
            let _ = writeln!(out, "\t\tnodeid: {:>10}:\t{state}", peer + 1);
        }
    }
    ToolOutput::text(out, 13)
}

/// `corosync-cfgtool -n`.
pub(super) fn neighbours(world: &World, node: Ix) -> ToolOutput {
    if !world.machines[node].corosync {
        return ToolOutput::error(NO_CONFIGURATION, 1, 12);
    }
    let mut out = format!("Local node ID {}, transport knet\n", node + 1);
    for peer in (0..world.machines.len()).filter(|peer| *peer != node) {
        if !(0..world.link_count()).any(|link| world.is_link_connected(node, peer, link)) {
            continue;
        }
        let _ = writeln!(out, "nodeid: {} reachable", peer + 1);
        let addresses = [node, peer].map(|end| &world.scenario.node[end].addresses);
        for (link, (from, to)) in addresses[0].iter().zip(addresses[1]).enumerate() {
            let connected = if world.is_link_connected(node, peer, link) { " connected" } else { "" };
            let _ = writeln!(out, "   LINK: {link} udp ({from}->{to}) enabled{connected} mtu: 1397");
        }
        out.push('\n');
    }
    ToolOutput::text(out, 12)
}

/// `corosync-quorumtool -s`: exits 2 without quorum.
pub(super) fn quorum(world: &World, node: Ix) -> ToolOutput {
    if !world.machines[node].corosync {
        return ToolOutput::error("Cannot initialize CMAP service\n", 1, 20);
    }
    let alone = BTreeSet::from([node]);
    let partition = world.partition_of(node);
    let members = partition.map_or(&alone, |partition| &partition.members);
    let (seq, quorate) = partition.map_or((0, false), |partition| (partition.seq, partition.quorate));
    let votes = partition.map_or(world.configured_votes(), |ring| ring.votes);
    let RingVotes { expected, needed, device_votes, has_device_vote, .. } = votes;
    let nodes = members.len();
    let has_device = world.machines[node].qdevice;
    let total = world.member_votes(members) + if has_device { votes.cast_by_device() } else { 0 };
    let device_flag = if has_device { "Qdevice " } else { "" };
    let device_column = if has_device { "   Qdevice " } else { "" };
    let (now, own, first) = (ctime(world.now), node + 1, members.first().map_or(0, |node| node + 1));
    let (yes, blocked, has) = if quorate { ("Yes", " ", "Quorate ") } else { ("No", "Activity blocked", "") };
    let (two, waits) = if world.scenario.two_node { ("2Node ", "WaitForAll ") } else { ("", "") };
    let mut out = format!(
        "Quorum information\n------------------\nDate:             {now}\nQuorum provider:  corosync_votequorum\n\
         Nodes:            {nodes}\nNode ID:          {own}\nRing ID:          {first:x}.{seq:x}\n\
         Quorate:          {yes}\n\nVotequorum information\n----------------------\nExpected votes:   {expected}\n\
         Highest expected: {expected}\nTotal votes:      {total}\nQuorum:           {needed} {blocked}\n\
         Flags:            {two}{has}{waits}{device_flag}\n\n\
         Membership information\n----------------------\n    Nodeid      Votes {device_column}Name\n"
    );
    for member in members {
        let local = if *member == node { " (local)" } else { "" };
        let device = match (has_device, world.machines[*member].qdevice, has_device_vote) {
            (false, _, _) => "",
            (true, false, _) => "        NR ",
            (true, true, false) => "  A,NV,NMW ",
            (true, true, true) => "   A,V,NMW ",
        };
        let _ =
            writeln!(out, "{:>10} {:>10} {device}{}{local}", member + 1, world.votes_of(*member), world.name(*member));
    }
    if has_device {
        let withheld = if has_device_vote { String::new() } else { format!(" (votes {device_votes})") };
        let _ = writeln!(out, "{:>10} {:>10}            Qdevice{withheld}", 0, votes.cast_by_device());
    }
    ToolOutput { code: if quorate { 0 } else { 2 }, ..ToolOutput::text(out, 20) }
}

/// A pseudo-random number that changes slowly, and depends only on the link and the time.
fn noise(seed: u64, node: Ix, peer: Ix, link: usize, moment: u64) -> u64 {
    let link_key = (node as u64) << 40 ^ (peer as u64) << 32 ^ (link as u64) << 24;
    Rng::new(seed ^ link_key ^ moment.wrapping_mul(0x9e37_79b9)).next()
}

/// `corosync-cmapctl -m stats stats.knet.`: the keys that the watcher sends.
pub(super) fn stats(world: &World, node: Ix) -> ToolOutput {
    if !world.machines[node].corosync {
        return ToolOutput::error("Failed to initialize the cmap API. Error CS_ERR_LIBRARY\n", 1, 14);
    }
    let mut out = String::new();
    for peer in 0..world.machines.len() {
        let local = peer == node;
        let links = if local { 1 } else { world.link_count() };
        for link in 0..links {
            let connected = u8::from(local || world.is_link_connected(node, peer, link));
            let (low, high) = (node.min(peer), node.max(peer));
            let flaps = world.flaps.get(&(low, high, link)).copied().unwrap_or(0);
            let base = 150 + noise(7, low, high, link, 0) % 60;
            let average = base + noise(11, node, peer, link, world.now.secs() / 5) % 41;
            let highest = base + 170 + noise(13, node, peer, link, 0) % 90;
            let (average, highest, samples, mtu) =
                if local { (0, 0, 0, 65_535) } else { (average, highest, 2048, 1397) };
            let key = format!("stats.knet.node{}.link{link}", peer + 1);
            let _ = write!(
                out,
                "{key}.connected (u8) = {connected}\n{key}.down_count (u32) = {flaps}\n\
                 {key}.latency_ave (u32) = {average}\n{key}.latency_max (u32) = {highest}\n\
                 {key}.latency_samples (u32) = {samples}\n{key}.mtu (u32) = {mtu}\n"
            );
        }
    }
    ToolOutput::text(out, 14)
}
