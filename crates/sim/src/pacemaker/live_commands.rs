//! Commands that change the live cluster: configuration, failures, power of the nodes.

use core::fmt::Write as _;
use core::time::Duration;

use super::cib_files::{CIB_FOLDER, CibFile};
use super::edit::{edit, has, value};
use super::status::{AgentTask, FenceAttempt, FenceState, FinishedOperation, Ix, NodeStatus, SimRole};
use super::xml::Element;
use crate::answers::{self, ToolOutput, cib, split_command};
use crate::corosync::votes::VoteCommand;
use crate::wire::{Argv, Exit, Output, RunId, Stamp};
use crate::world::{SimEvent, World};

impl World {
    /// Runs a command on a node. `None`: the command ends later, when the event that it waits for occurs.
    pub(crate) fn execute(&mut self, id: RunId, node: Ix, argv: &Argv) -> Option<ToolOutput> {
        let (program, args) = split_command(argv);
        if let ("sh", [_, _, "hatui-before", limit, command, rest @ ..]) = (program, args.as_slice()) {
            if limit.parse().is_ok_and(|limit: u64| self.now.secs() < limit) {
                return self.execute(id, node, &Argv::new(command).args(rest.iter().copied()));
            }
            return Some(ToolOutput::error("", 1, 5));
        }
        if let Some(command) = VoteCommand::read(program, &args) {
            return Some(self.change_votes(node, command));
        }
        if argv.as_slice().iter().any(|word| word.starts_with("CIB_file=")) {
            return Some(self.edit_cib_file(node, program, &args));
        }
        let answer = match program {
            "crm_resource" if has(&args, &["--cleanup", "-C", "--refresh", "-R"]) => Some(self.clean_up(node, &args)),
            "crm_resource" if has(&args, &["--wait"]) => Some(ToolOutput::text("", 2000)),
            "bash" if args.get(2) == Some(&"hatui-rolling") => Some(self.rolling_call(node, &args[3..])),
            "bash" if has(&args, &["hatui-proof"]) => {
                self.write_record(id, 0);
                return None;
            }
            "bash" if has(&args, &["hatui-client"]) => {
                let last = args.last()?.parse().ok()?;
                self.emit(id, Output::Stdout(format!("{last}\n").into_bytes()));
                self.soon(300, SimEvent::Request(id, last));
                return None;
            }
            "bash" if args.get(2) == Some(&"hatui-drill") => Some(self.drill_call(node, &args[3..])),
            "bash" if args.get(3) == Some(&"hatui-power") => Some(self.power_call(node, &args[4..], argv.payload())),
            "pkill" if args.last() == Some(&"corosync") => Some(self.kill_corosync(node)),
            "systemctl" if args.first() == Some(&"kill") => Some(self.kill_unit(args.last()?)),
            "rm" if args.last()?.ends_with("/.hatui-proof") => Some(ToolOutput::text("", 5)),
            "systemctl" => return self.systemctl(id, node, &args),
            "mv" if has(&args, &[CIB_FOLDER]) => Some(self.set_cib_aside(node)),
            "cibadmin" if args == ["--patch", "--xml-pipe"] => {
                self.edit_cib(node, program, &["--patch", "--xml-text", argv.payload()])
            }
            "cibadmin" if args.starts_with(&["--modify", "--xpath"]) => self.set_update_count(node, &args),
            "cibadmin" | "crm_standby" | "crm_attribute" | "crm_resource" => self.edit_cib(node, program, &args),
            "stonith_admin" if args.first() == Some(&"--query") => {
                let is_broken =
                    self.fence_broken.iter().any(|target| self.device_of(*target).as_deref() == args.last().copied());
                return Some(ToolOutput::error("", u8::from(is_broken), 400));
            }
            "stonith_admin" if args.first() == Some(&"--list") => {
                Some(self.list_devices(node, args.last().copied().unwrap_or_default()))
            }
            "stonith_admin" => return self.stonith_admin(id, node, &args),
            "drbdadm" => self.drbdadm(node, &args),
            "sed" => self.edit_resource_file(node, &args),
            "lvcreate" => self.take_snapshot(node, &args),
            _ => None,
        };
        // All other commands are queries.
        Some(answer.unwrap_or_else(|| answers::answer(self, node, program, &args)))
    }

    /// The client of a failover test. No record is lost.
    pub(crate) fn send_request(&mut self, id: RunId, last: u64) {
        if !self.runs.contains_key(&id) {
            return;
        }
        let is_answered = self.answers_client();
        if is_answered {
            self.emit(id, Output::Stdout(format!("{}\n", last + 1).into_bytes()));
        }
        self.soon(300, SimEvent::Request(id, last + u64::from(is_answered)));
    }

    fn take_snapshot(&mut self, node: Ix, args: &[&str]) -> Option<ToolOutput> {
        let [.., "--name", name, "--size", _, volume] = args else { return None };
        let disk = self.disks.iter_mut().find(|disk| disk.spec.backing.strip_prefix("/dev/") == Some(volume))?;
        let (end, (group, _)) = (disk.end(node)?, volume.split_once('/')?);
        disk.copies[end].snapshots.push(format!("{group}/{name}"));
        Some(ToolOutput::text(format!("  Logical volume \"{name}\" created.\n"), 300))
    }

    /// Sets `num_updates`, if the CIB passes the tests of an `--xpath` such as `/cib[@epoch=7][@num_updates<9]`.
    fn set_update_count(&mut self, node: Ix, args: &[&str]) -> Option<ToolOutput> {
        let header = cib::header(self, answers::pacemaker(self, node)?);
        let number = |name: &str| header.get(name)?.parse::<u64>().ok();
        for test in value(args, &["--xpath"])?.strip_prefix("/cib[@")?.strip_suffix(']')?.split("][@") {
            let (name, wanted) = test.split_once(['=', '<'])?;
            let (found, wanted) = (number(name)?, wanted.parse().ok()?);
            let passes = if test.contains('<') { found < wanted } else { found == wanted };
            if !passes {
                return Some(ToolOutput::error("Call cib_modify failed: No such device or address\n", 105, 20));
            }
        }
        let count: u64 = Element::parse(value(args, &["--xml-text"])?).ok()?.get("num_updates")?.parse().ok()?;
        self.partitions.get_mut(&self.machines[node].partition?)?.updates = count + 1;
        Some(ToolOutput::text("", 20))
    }

    /// Changes the configuration; `None`: it is another command.
    pub(crate) fn edit_cib(&mut self, node: Ix, program: &str, args: &[&str]) -> Option<ToolOutput> {
        let partition = answers::pacemaker(self, node);
        let connected = partition.is_some();
        let mut copy = partition.map_or_else(Element::default, |partition| cib::document(self, partition));
        let edited = edit(&mut copy, program, args)?;
        let client = if program == "crm_standby" { "crm_attribute" } else { program };
        if !connected {
            let tool = if client == "cibadmin" { String::new() } else { format!("{client}: ") };
            let err = format!("{tool}Could not connect to the CIB: Transport endpoint is not connected\n");
            return Some(ToolOutput::error(err, 102, 20));
        }
        let author = self.author(node, client);
        if edited.changed
            && let Some(id) = self.machines[node].partition
            && let Some(partition) = self.partitions.get_mut(&id)
        {
            partition.load(CibFile::from_document(copy, author));
            let has_timer = !matches!(partition.configuration.option("cluster-recheck-interval"), Some("0" | "0s"));
            self.wake_partition(id);
            self.soon(60, SimEvent::Schedule(id));
            // Pacemaker rechecks within a second of the end of a rule, unless its timer is off.
            let ends = args.last().filter(|_| has_timer).into_iter().flat_map(|text| text.split(" end=\"").skip(1));
            for end in ends.filter_map(|rest| Stamp::from_utc(rest.split('"').next()?)) {
                self.after(end.since(self.now) + Duration::from_secs(1), SimEvent::Recheck);
            }
        }
        let ms = if program == "crm_standby" { 60 } else { 35 };
        Some(edited.into_output(ms))
    }

    /// `crm_resource --cleanup` and `--refresh`: removes failures, and probes the resources again.
    fn clean_up(&mut self, node: Ix, args: &[&str]) -> ToolOutput {
        let Some(partition) = answers::pacemaker(self, node) else {
            let err = "crm_resource: Could not connect to the CIB: Transport endpoint is not connected\n\
                       Error performing operation: Not connected\n";
            return ToolOutput::error(err, 102, 20);
        };
        let all = has(args, &["--refresh", "-R"]);
        let (rsc, node_name) = (value(args, &["-r", "--resource"]), value(args, &["-N", "--node"]));
        let named = |(top, member): &(&Element, &Element)| rsc.is_none_or(|rsc| rsc == member.id() || rsc == top.id());
        let members = partition.configuration.primitives().filter(named).map(|(_, member)| member.id().to_owned());
        let members: Vec<String> = members.collect();
        if let Some(rsc) = rsc.filter(|_| members.is_empty()) {
            let err = format!("crm_resource: Resource '{rsc}' not found\nError performing operation: No such object\n");
            return ToolOutput::error(err, 105, 20);
        }
        let nodes: Vec<Ix> = partition
            .members
            .iter()
            .copied()
            .filter(|n| node_name.is_none_or(|node_name| self.name(*n) == node_name))
            .collect();
        let (mut out, mut replies) = (String::new(), 0);
        for member in &members {
            for node in &nodes {
                if self.forget_failures(*node, member) || (all && rsc.is_some()) {
                    let _ = writeln!(out, "Cleaned up {member} on {}", self.name(*node));
                    replies += 1;
                }
            }
        }
        if rsc.is_none() {
            out = format!("Cleaned up all resources on {}\n", node_name.unwrap_or("all nodes"));
            replies = nodes.len().min(1);
        }
        if replies > 0 {
            let noun = if replies == 1 { "reply" } else { "replies" };
            let _ = writeln!(out, "Waiting for {replies} {noun} from the controller");
            (1..replies).for_each(|_| out.push_str("... got reply\n"));
            out.push_str("... got reply (done)\n");
        }
        if let Some(partition) = self.machines[node].partition {
            self.soon(120, SimEvent::Schedule(partition));
        }
        ToolOutput::text(out, 420)
    }

    /// Removes the failures of a resource on a node. Returns whether there were any.
    fn forget_failures(&mut self, node: Ix, rsc: &str) -> bool {
        let machine = &mut self.machines[node];
        machine.calls += 1;
        let Some(instance) = machine.lrm.get_mut(rsc) else { return false };
        let had_failures = instance.fail_count > 0 || instance.failure.is_some() || instance.failed;
        instance.forget_failures();
        if had_failures {
            // The probe after a cleanup.
            let role = instance.role;
            let probe = FinishedOperation::monitor(machine.calls, role, 0, self.now, 30);
            if role == SimRole::Stopped {
                instance.last = Some(probe);
            } else if instance.last.as_ref().is_some_and(|last| last.rc != 0) {
                instance.last = Some(FinishedOperation { rc: 0, task: AgentTask::Start, ..probe });
            }
            if let Some(monitor) = instance.monitor.as_mut().filter(|monitor| !matches!(monitor.rc, 0 | 8)) {
                monitor.rc = role.rc();
                monitor.reason.clear();
            }
        }
        self.publish(node, rsc);
        had_failures
    }

    /// `stonith_admin --list`: the devices for a node that the fencer of this node has registered, broken ones too.
    fn list_devices(&self, node: Ix, target: &str) -> ToolOutput {
        let Some(partition) = answers::pacemaker(self, node) else {
            return ToolOutput::error("Could not connect to fencer: Transport endpoint is not connected\n", 102, 20);
        };
        let configuration = &partition.configuration;
        let is_registered = |id: &&str| {
            configuration.primitive(id).is_some_and(|(top, _)| !top.is_disabled())
                && !configuration.is_banned(id, self.name(node))
        };
        let devices =
            self.scenario.fence.iter().filter(|device| device.target == target).map(|device| device.device.as_str());
        let sbd = configuration.resources().iter().filter(|device| device.get("type") == Some("fence_sbd"));
        let devices: Vec<&str> = devices.chain(sbd.map(Element::id)).filter(is_registered).collect();
        let lines: String = devices.iter().flat_map(|device| [device, "\n"]).collect();
        let plural = if devices.len() == 1 { "" } else { "s" };
        ToolOutput::text(format!("{lines}{} fence device{plural} found\n", devices.len()), 30)
    }

    /// Runs `stonith_admin`. The command ends when the fencing does.
    fn stonith_admin(&mut self, id: RunId, node: Ix, args: &[&str]) -> Option<ToolOutput> {
        let actions = [("--reboot", "reboot"), ("--fence", "off"), ("--unfence", "on"), ("--confirm", "confirm")];
        let request = actions.iter().find_map(|(option, action)| Some((value(args, &[*option])?, *action)));
        let (name, action) = request.unwrap_or_default();
        let refuse = |why: &str, code| {
            Some(ToolOutput::error(format!("stonith_admin: Couldn't fence {name}: {why}\n"), code, 30))
        };
        let Some(partition) = self.machines[node].partition.filter(|_| self.machines[node].pacemaker) else {
            return refuse("Transport endpoint is not connected", 102);
        };
        let Some(target) = self.find(name) else { return refuse("No such device", 105) };
        if action == "confirm" {
            self.confirm_fencing(partition, node, target);
            return Some(ToolOutput::text("", 50));
        }
        let client = format!("stonith_admin.{}", 30_000 + self.next_id() % 900);
        let event = self.begin_fencing(partition, node, target, (action, client));
        self.waiting.insert(event, id);
        None
    }

    /// `stonith_admin --confirm`: the administrator confirms that a node is off.
    fn confirm_fencing(&mut self, id: u64, origin: Ix, target: Ix) {
        let (event, at) = (self.next_id(), self.now);
        let client = format!("stonith_admin.{}", 30_000 + event % 900);
        let Some(partition) = self.partitions.get_mut(&id) else { return };
        for pending in partition.fences.iter_mut().filter(|e| e.target == target && e.state == FenceState::Pending) {
            (pending.state, pending.at) = (FenceState::Failed, at);
        }
        let state = FenceState::Success;
        partition.fences.push(FenceAttempt {
            id: event,
            target,
            origin,
            delegate: None,
            action: "off",
            client,
            state,
            at,
        });
        partition.fence_after.remove(&target);
        if !partition.members.contains(&target) {
            partition.status.nodes.insert(target, NodeStatus::default());
        }
        self.touch(id);
        self.soon(200, SimEvent::Schedule(id));
    }

    /// Ends the commands that requested a fencing, when it has ended.
    pub(crate) fn answer_fencing(&mut self, event: u64, target: Ix, success: bool) {
        let Some(run) = self.waiting.remove(&event) else { return };
        if !success {
            let why = "No data available (Fencing did not succeed)";
            let err = format!("stonith_admin: Couldn't fence {}: {why}\n", self.name(target));
            self.emit(run, Output::Stderr(err.into_bytes()));
        }
        self.emit(run, Output::Exit(Exit::Code(u8::from(!success))));
    }
}
