//! What will break the next failover of a cluster, worst first: loss of data, then a service that stays down.

use std::collections::BTreeSet;

use hatui_parsers::cib::Entry;

use crate::model::findings::failover::handler_hangs;
use crate::model::{FenceSetup, NodeName, Text};
use crate::provision::Machine;
use crate::provision::adopt::describe::{constraints_between, mount_of, top_resource, with_agent};
use crate::provision::inventory::{COROSYNC_CONF, ConfiguredResource, CorosyncConf};
use crate::provision::plan::Level::{Critical, Warning};
use crate::provision::plan::Planner;

/// Adds the risks.
pub(super) fn check(planner: &mut Planner<'_>, cib: &Entry<'_>, setup: &FenceSetup) {
    let machines = planner.machines.to_vec();
    check_fencing(planner, setup);
    for drbd in with_agent(cib, "drbd") {
        let name = drbd.value("drbd_resource").unwrap_or_default();
        let Some((machine, file)) =
            planner.inventory.nodes().find_map(|node| Some((node.report, node.resource(name)?)))
        else {
            planner.check(
                Warning,
                None,
                format!("{name} is not checked: no readable file in /etc/drbd.d has it"),
                format!("drbdadm dump {name}"),
            );
            continue;
        };
        check_drbd_policies(planner, machine, file);
        let members: Vec<_> = machines.iter().filter(|one| file.hosts().any(|host| host == one.name)).collect();
        for member in &members {
            check_copy(planner, member, file, &machine.name);
        }
        check_placement(planner, cib, drbd, file, &members);
    }
    let managed = with_agent(cib, "drbd");
    let unmanaged = planner.inventory.nodes().flat_map(|node| &node.resources).map(|file| file.name.as_str());
    for name in unmanaged.collect::<BTreeSet<_>>() {
        if managed.iter().all(|drbd| drbd.value("drbd_resource") != Some(name)) {
            let what = format!("DRBD {name} is not a resource of Pacemaker: nothing promotes its other copy");
            planner.check(Warning, None, what, "add it as a promotable clone of ocf:linbit:drbd");
        }
    }
    check_quorum(planner, cib, setup);
    check_stray_nodes(planner, cib);
    check_failed_starts(planner, &|_| true);
    for (index, machine) in machines.iter().enumerate() {
        check_node(planner, index, machine, &machines[0]);
    }
}

/// Reports resources whose start failed everywhere. Pacemaker is idle then, as after a successful start.
pub(super) fn check_failed_starts(planner: &mut Planner<'_>, is_relevant: &dyn Fn(&str) -> bool) {
    let ids: BTreeSet<_> = planner.machines.iter().flat_map(|machine| machine.failed.clone()).collect();
    for id in ids.iter().filter(|id| is_relevant(id)) {
        let fix = format!("find the cause: hatui logs {id}; then: crm_resource --cleanup --resource {id}");
        planner.check(Critical, None, format!("{id} Stopped: its start failed"), fix);
    }
}

/// Reports nodes that were removed from Corosync only.
pub(super) fn check_stray_nodes(planner: &mut Planner<'_>, cib: &Entry<'_>) {
    let spec = planner.spec;
    let Some(file) = planner.inventory.corosync_files().next() else { return };
    for name in cib.all("node").iter().filter(|node| node.get("type") != "remote").map(|node| node.get("uname")) {
        let is_named = spec.nodes.iter().chain(&spec.leaving).any(|node| node.name == name);
        if !is_named && file.of_node(name, "name").is_none() {
            let what =
                "in Pacemaker, but not in corosync.conf: after a cluster restart, all resources wait for its fencing";
            let fix = format!("crm_node --force --remove {name}; repeat it while crm_node --list shows the node");
            planner.check(Critical, Some(name), what, fix);
        }
    }
}

fn node_names(planner: &Planner<'_>) -> Vec<NodeName> {
    planner.spec.nodes.iter().map(|node| NodeName::new(&node.name)).collect()
}

fn check_fencing(planner: &mut Planner<'_>, setup: &FenceSetup) {
    if !setup.is_enabled {
        let what = "fencing disabled: after a cluster split, several nodes can write to the data";
        let first = if setup.devices.is_empty() { "create a fence device for each node, then: " } else { "" };
        return planner.check(Critical, None, what, format!("{first}crm_attribute -n stonith-enabled -v true"));
    }
    let names = node_names(planner);
    for (node_index, target) in names.iter().enumerate() {
        let name = Some(target.as_str());
        let has_sbd = setup.has_watchdog || setup.devices.iter().any(|device| device.agent == "fence_sbd");
        if has_sbd
            && !planner.machines[node_index].members.is_empty()
            && !planner.machines[node_index].unit("sbd").active
        {
            planner.check(
                Critical,
                name,
                "SBD does not run: the node would count as fenced, and run on",
                "systemctl enable sbd; then reboot it",
            );
        }
        let broken = setup.broken_levels(target);
        for index in &broken {
            let fix = format!(
                "correct it, or: cibadmin --delete --xpath \"//fencing-level[@target='{target}'][@index='{index}']\""
            );
            planner.check(Critical, name, format!("fencing level {index} names a device that cannot fence it"), fix);
        }
        for other in planner
            .spec
            .agents()
            .filter_map(|agent| agent.shared_with(target.as_str()))
            .filter(|_| setup.devices.iter().all(|device| device.targets.is_some()))
        {
            let what = format!("its fence device has the plug or address of that of {other}: the wrong node is fenced");
            planner.check(Critical, name, what, "correct the parameters of one of them");
        }
        if planner.machines.iter().any(|machine| machine.unfenced.iter().any(|one| one == target.as_str())) {
            planner.check(
                Warning,
                name,
                "a fencing of it has failed",
                format!("find the cause: stonith_admin --history {target} --verbose"),
            );
        }
        if broken.is_empty()
            && !setup.relies_on_watchdog(target)
            && !names.iter().any(|executor| setup.can_fence(executor, target))
        {
            let fix = format!(
                "create or enable a fence device with pcmk_host_list={target}; check: stonith_admin --list {target}"
            );
            planner.check(Critical, name, "no other node can fence it: its services stay down when it fails", fix);
        }
        let is_fabric = |agent: &str| matches!(agent, "fence_scsi" | "fence_mpath");
        let only_cuts = setup
            .fence_methods(target)
            .iter()
            .any(|(_, devices)| devices.iter().all(|device| is_fabric(&device.agent)));
        if only_cuts && !planner.machines[node_index].drbd.replicas.is_empty() {
            planner.check(
                Critical,
                name,
                "fencing only cuts off shared disks: the node could still write to its DRBD copy",
                "add a device that cuts the power to the same level",
            );
        }
        let spec = planner.spec;
        for agent in spec
            .agents()
            .filter(|agent| {
                !planner.facts.nodes[node_index].read().is_some_and(|machine| machine.agents.contains_key(&agent.name))
            })
            .collect::<Vec<_>>()
        {
            planner.check(
                Critical,
                name,
                format!("{} is missing: this node cannot fence with it", agent.name),
                "install the same fence agents on all nodes",
            );
        }
    }
}

/// Checks what DRBD does when a node is lost.
fn check_drbd_policies(planner: &mut Planner<'_>, machine: &Machine, file: &ConfiguredResource) {
    let (name, is_drbd9) = (&file.name, machine.drbd.module.starts_with('9'));
    let mut add = |level, what: &str, lines: &str| {
        planner.check(
            level,
            None,
            format!("DRBD {name}: {what}"),
            format!("in its resource file on all nodes: {lines}; then: drbdadm adjust {name}"),
        );
    };
    let (section, after, end) =
        if is_drbd9 { ("net", "unfence-peer", ".9.sh") } else { ("disk", "after-resync-target", ".sh") };
    let handlers = format!(
        "handlers {{ fence-peer \"/usr/lib/drbd/crm-fence-peer{end}\"; {after} \"/usr/lib/drbd/crm-unfence-peer{end}\"; }}"
    );
    let version = |package: &str| machine.packages.get(package).map(|version| Text::new(version));
    let quorum = file.option("quorum").filter(|quorum| !["off", "1"].contains(quorum));
    if quorum.is_some() && file.hosts().count() < 3 {
        add(Critical, "quorum with two nodes: a Secondary that is left alone cannot be promoted", "quorum off");
    }
    match file.option("fence-peer").filter(|_| file.option("fencing").is_some_and(|policy| policy != "dont-care")) {
        None if quorum.is_some() && file.hosts().count() >= 3 => {}
        None => add(
            Critical,
            "no DRBD fencing: a failover can promote an old copy",
            &format!("{section} {{ fencing resource-and-stonith; }} {handlers}"),
        ),
        Some(handler) if handler.contains("crm-fence-peer") && !handler.contains(&format!("peer{end}")) => {
            add(Critical, &format!("its fence-peer handler is not for DRBD {}", machine.drbd.module), &handlers);
        }
        Some(handler)
            if handler_hangs(handler, version("pacemaker").as_ref(), version("drbd-utils").as_ref()) == Some(true) =>
        {
            let fix = format!("fence-peer \"{handler} --timeout N\" (N: seconds of a fencing, plus 10)");
            add(Critical, "next failover will hang: this Pacemaker needs drbd-utils 9.28", &fix);
        }
        Some(_) if file.option("unfence-peer").or(file.option("after-resync-target")).is_none() => {
            add(Critical, "no handler removes the fence constraint: the second failover fails", &handlers);
        }
        Some(_) => {}
    }
    if let Some(protocol) = file.option("protocol").filter(|protocol| !protocol.eq_ignore_ascii_case("c")) {
        add(Warning, &format!("protocol {protocol}: a failover can lose the last writes"), "protocol C");
    }
    for key in ["after-sb-0pri", "after-sb-1pri", "after-sb-2pri"] {
        if let Some(policy) =
            file.option(key).filter(|policy| !["disconnect", "discard-zero-changes", "consensus"].contains(policy))
        {
            add(Warning, &format!("{key} {policy} discards data after a split brain"), &format!("{key} disconnect"));
        }
    }
}

/// Checks that a node can take over a volume. `file`: the resource on the node `source`.
fn check_copy(planner: &mut Planner<'_>, machine: &Machine, file: &ConfiguredResource, source: &str) {
    let (name, node, replica) = (&file.name, Some(machine.name.as_str()), machine.replica(&file.name));
    if ConfiguredResource::on(machine, name).as_ref() != Some(file) {
        let what = format!("the configuration of {name} differs from that on {source}");
        planner.check(Warning, node, what, format!("compare: drbdadm dump {name}"));
    }
    let Some(disk) = file.disk(&machine.name) else { return };
    if !replica.is_current() && !machine.unread.iter().any(|(what, _)| what == "drbd") {
        let state =
            if replica.is_up() { format!("{} {}", replica.disk, replica.connection) } else { "down".to_owned() };
        // Of several connections, the report has the worst.
        let is_unsure = replica.is_up_to_date() && file.hosts().count() > 2;
        let (level, effect) = if is_unsure { (Warning, "may be old") } else { (Critical, "cannot take over") };
        planner.check(level, node, format!("DRBD {name} is {}: this copy {effect}", state.trim_end()), "hatui status");
    }
    if let Some(found) =
        machine.disk(disk).filter(|found| found.path == disk && found.kind != "lvm" && !found.link.is_empty())
    {
        let what = format!("DRBD {name} is on {disk}, a name that can change at a reboot");
        planner.check(Warning, node, what, format!("in its resource file: disk {};", found.link));
    }
}

/// Checks that the file system follows the promoted copy, and may run on each node with a copy.
fn check_placement(
    planner: &mut Planner<'_>,
    cib: &Entry<'_>,
    drbd: &Entry<'_>,
    file: &ConfiguredResource,
    members: &[&Machine],
) {
    let (clone, mount) = (top_resource(cib, drbd), mount_of(cib, file));
    let (id, group) = (clone.get("id"), mount.map(|mount| top_resource(cib, mount)));
    for ban in
        [Some(clone), group].into_iter().flatten().flat_map(|one| constraints_between(cib, "rsc_location", &[one]))
    {
        let (name, resource) = (ban.get("id"), ban.get("rsc"));
        let delete = format!("cibadmin --delete --xml-text '<rsc_location id=\"{name}\"/>'");
        if name.starts_with("drbd-fence-by-handler-") {
            let what = format!("{name} allows the promotion on one node only");
            planner.check(Critical, None, what, format!("only if all copies are UpToDate and connected: {delete}"));
        } else if ban.get("score") == "-INFINITY" && file.disk(ban.get("node")).is_some() {
            planner.check(
                Critical,
                Some(ban.get("node")),
                format!("{resource} cannot fail over to this node: banned by {name}"),
                delete,
            );
        }
    }
    let (Some(mount), Some(group)) = (mount, group) else { return };
    let then = group.get("id");
    let has = |kind: &str, values: &[&str]| {
        let parts = constraints_between(cib, kind, &[clone, group]).into_iter().flat_map(Entry::tree);
        parts.flat_map(|part| part.attributes.values()).any(|value| values.contains(&&**value))
    };
    let create = |xml: String| format!("cibadmin --create -o constraints --xml-text '{xml}'");
    if !has("rsc_colocation", &["Promoted", "Master"]) {
        let xml = format!(
            r#"<rsc_colocation id="{then}-with-{id}" rsc="{then}" with-rsc="{id}" with-rsc-role="Promoted" score="INFINITY"/>"#
        );
        planner.check(
            Critical,
            None,
            format!("{then} can start where {id} is not promoted: no colocation"),
            create(xml),
        );
    }
    if !has("rsc_order", &["promote"]) {
        let xml = format!(
            r#"<rsc_order id="{then}-after-{id}" first="{id}" first-action="promote" then="{then}" then-action="start"/>"#
        );
        planner.check(Critical, None, format!("{then} can start before {id} is promoted: no order"), create(xml));
    }
    for (kind, mandatory) in [("rsc_colocation", r#"score="INFINITY""#), ("rsc_order", r#"kind="Mandatory""#)] {
        let is_weak = |one: &&Entry<'_>| match kind {
            "rsc_order" => ["Optional", "Serialize"].contains(&one.get("kind")) || one.get("score") == "0",
            _ => one.get("score").parse::<i32>().is_ok_and(|score| score < 1_000_000),
        };
        let all = constraints_between(cib, kind, &[clone, group]);
        if let Some(weak) = all.first().filter(|_| all.iter().all(is_weak)) {
            let name = weak.get("id");
            // The schema allows only one of `kind` and `score` in an order.
            let set = if weak.get("score").is_empty() { mandatory } else { r#"score="INFINITY""# };
            let fix = format!(r#"cibadmin --modify --xml-text '<{kind} id="{name}" {set}/>'"#);
            planner.check(Critical, None, format!("{name} is not mandatory: {then} can start without {id}"), fix);
        }
    }
    let folder = mount.value("directory").unwrap_or_default();
    for machine in
        members.iter().filter(|machine| machine.fstab_line(folder).is_some_and(|line| !line.contains("noauto")))
    {
        let what = format!("{folder} is in /etc/fstab: the next boot tries to mount it");
        planner.check(Warning, Some(&machine.name), what, "remove the line from /etc/fstab");
    }
}

fn check_quorum(planner: &mut Planner<'_>, cib: &Entry<'_>, setup: &FenceSetup) {
    let file = planner.machines.iter().find_map(CorosyncConf::on).unwrap_or_default();
    let is_ignored = cib.option("no-quorum-policy") == Some("ignore");
    match node_names(planner).as_slice() {
        [one, other] if file.option("model").is_empty() => {
            if file.option("two_node") != "1" && !is_ignored {
                let what = "two nodes without two_node: when one fails, the other loses quorum and stops everything";
                planner.check(
                    Critical,
                    None,
                    what,
                    format!("in {COROSYNC_CONF} on both nodes, under quorum: two_node: 1; then: corosync-cfgtool -R"),
                );
            } else if let Some(fix) = setup.race_fix([one, other]).filter(|_| setup.is_enabled) {
                let what = "no fencing delay: after a lost link, both nodes can fence each other";
                planner.check(Warning, None, what, fix);
            }
            if setup.has_watchdog {
                let what = "diskless SBD with two votes: a node that is cut off keeps its quorum, but counts as reset";
                let fix = "add a qdevice; or add fence devices, then: crm_attribute -n stonith-watchdog-timeout -D";
                planner.check(Critical, None, what, fix);
            }
        }
        _ if is_ignored => {
            planner.check(
                Critical,
                None,
                "no-quorum-policy=ignore: a cut-off node fences the others",
                "crm_attribute -n no-quorum-policy -v stop",
            );
        }
        _ => {}
    }
}

/// Checks what a node needs to take over, and to rejoin after it was fenced.
fn check_node(planner: &mut Planner<'_>, node_index: usize, machine: &Machine, first: &Machine) {
    let spec = planner.spec;
    let mut add = |level, what: &str, fix: &str| planner.check(level, Some(&spec.nodes[node_index].name), what, fix);
    if !machine.online.contains(&spec.nodes[node_index].name) {
        add(Critical, "not online in Pacemaker: it takes over nothing", "systemctl start corosync pacemaker");
    }
    let key = |machine: &Machine| machine.files.get("/etc/corosync/authkey").map(|file| file.sum.clone());
    if CorosyncConf::on(machine) != CorosyncConf::on(first) || key(machine) != key(first) {
        let what = format!("corosync.conf or authkey differs from that of {}: the node may not join again", first.name);
        add(Warning, &what, "copy the right file to all nodes");
    }
    if let Some((kernel, other)) =
        machine.drbd.kernels.iter().find(|(_, other)| other.get(..1) != machine.drbd.module.get(..1))
    {
        let what = format!("DRBD {} is loaded, but the kernel {kernel} would load {other}", machine.drbd.module);
        add(Warning, &what, &format!("before the next boot: dkms autoinstall -k {kernel}"));
    }
    if machine.units.is_empty() {
        return;
    }
    if CorosyncConf::on(machine).is_some_and(|file| file.option("model") == "net") && !machine.has_vote {
        add(
            Critical,
            "no vote from the qdevice: the loss of a node can cost the quorum",
            "systemctl enable --now corosync-qdevice; corosync-qdevice-tool -s",
        );
    }
    let units = spec.volumes_on(node_index).flat_map(|volume| &volume.service.units).map(String::as_str);
    for unit in units.chain(spec.volumes_on(node_index).next().map(|_| "drbd.service")) {
        if machine.unit(unit).enabled {
            add(Warning, &format!("{unit} starts at boot, outside Pacemaker"), &format!("systemctl disable {unit}"));
        } else if !machine.units.contains_key(unit) && unit != "drbd.service" {
            add(
                Critical,
                &format!("{unit} does not exist: the service cannot start here"),
                "install its package, and disable the unit",
            );
        }
    }
    if !machine.unit("pacemaker").enabled {
        add(
            Warning,
            "Pacemaker does not start at boot: after a fencing the node stays out",
            "systemctl enable corosync pacemaker",
        );
    }
}
