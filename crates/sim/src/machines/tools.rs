//! The commands that steps run on a machine, as root.

use super::machine::sum;
use super::{CommandOutput, SimulatedMachines, packages};
use crate::{PluggedMachine, PowerAction};

/// A command without `env NAME=VALUE` and `sudo -n` before it.
pub(super) fn strip_wrappers(args: &[String]) -> &[String] {
    let is_wrapper = |word: &String| {
        let name = word.split_once('=').map_or("", |(name, _)| name);
        let is_variable = !name.is_empty() && name.chars().all(|c| c.is_ascii_alphabetic() || c == '_');
        is_variable || ["env", "sudo", "-n"].contains(&word.as_str())
    };
    let start = args.iter().position(|word| !is_wrapper(word)).unwrap_or(args.len());
    &args[start..]
}

impl SimulatedMachines {
    pub(super) fn run_tool(&mut self, at: usize, args: &[String], input: &[u8]) -> CommandOutput {
        let args: Vec<&str> = strip_wrappers(args).iter().map(String::as_str).collect();
        let Some((program, args)) = args.split_first() else { return CommandOutput::failed(64, "") };
        let name = program.rsplit('/').next().unwrap_or_default();
        if packages::with_tool(name).is_some_and(|package| !self.machines[at].packages.contains(package)) {
            return CommandOutput::failed(127, format!("{name}: command not found\n"));
        }
        if let Some(listing) = super::survey::listing(name, args) {
            return listing;
        }
        let has = |option: &str| args.contains(&option);
        match name {
            "systemctl" => self.systemctl(at, args),
            "mount" if let [device, directory] = args => self.mount(at, device, directory),
            "corosync" if has("-t") => self.machines[at].check_corosync(input),
            "crm_attribute" if let ["-N", node, "-n", name, "-v", value] = args => {
                self.set_node_attribute(at, node, name, value)
            }
            "crm_attribute" if let ["-N", node, "-n", name, "-D"] = args => self.delete_node_attribute(at, node, name),
            "crm_attribute" => self.crm_attribute(at, args),
            "corosync-quorumtool" if args == ["-v", "2"] => self.add_vote(at),
            "corosync-quorumtool" => self.quorum(at),
            "corosync-cmapctl" if has("quorum.cancel_wait_for_all") => self.cancel_waiting(at),
            "cibadmin" => self.cibadmin(at, args, input),
            "corosync-cfgtool" if has("-R") => self.reload(at),
            "crm_resource" if has("--wait") => self.wait_for_cluster(at),
            "crm_resource" if has("--refresh") || has("--cleanup") => CommandOutput::ok("", 1),
            "crm_resource" if has("Stopped") => {
                let id = args.get(1).unwrap_or(&"");
                let pair = format!(r#"<nvpair id="{id}-role" name="target-role" value="Stopped"/>"#);
                let xml = format!(
                    r#"<resources><clone id="{id}"><meta_attributes id="{id}-meta_attributes">{pair}</meta_attributes></clone></resources>"#
                );
                self.cibadmin(at, &["-M", "-c"], xml.as_bytes())
            }
            "corosync-qdevice-net-certutil" | "corosync-qnetd-certutil" => self.machines[at].certutil(args),
            "sbd" if has("create") => self.create_sbd(at, args.get(1).unwrap_or(&"")),
            "bash" if has("port") => CommandOutput::failed(
                u8::from(!self.machines.iter().any(|other| other.runs("corosync-qnetd.service"))),
                "",
            ),
            "bash" if args.starts_with(&["-s", "service"]) => self.prepare_data(at, &args[2..]),
            "mountpoint" => CommandOutput::failed(u8::from(self.mounted(at, args.last().unwrap_or(&"")).is_none()), ""),
            "drbdsetup" if has("del-peer") || has("forget-peer") => CommandOutput::ok("", 1),
            "bash" if args.first().is_none_or(|path| !self.machines[at].files.contains_key(*path)) => {
                CommandOutput::unknown(name, args)
            }
            "bash" if has("/etc/hatui/drbd-module") => self.module(at, &args[1..]),
            "bash" if has("/etc/hatui/install-image") => {
                self.virsh(at, &[&["vol-create-as"], args.get(2..5).unwrap_or_default()].concat(), b"")
            }
            "sh" => self.run_script(at, args),
            "resize2fs" => self.grow_filesystem(at, args.last().unwrap_or(&"")),
            "xfs_growfs" => {
                let device = self.mounted(at, args.last().unwrap_or(&"")).unwrap_or_default().to_owned();
                self.grow_filesystem(at, &device)
            }
            "rm" => {
                self.delete_volume(at, args.last().unwrap_or(&""));
                self.machines[at].files.retain(|path, _| args.last().is_none_or(|folder| !path.starts_with(folder)));
                CommandOutput::ok("", 0)
            }
            "apt-get" if has("purge") => {
                self.machines[at].packages.retain(|package| !has(package));
                CommandOutput::ok("", 10)
            }
            "crm_node" => self.remove_node(at, args),
            "drbdadm" => self.drbdadm(at, args),
            "mkfs.ext4" => self.mkfs(at, "ext4", args),
            "mkfs.xfs" => self.mkfs(at, "xfs", args),
            "wipefs" if has("--all") || has("-a") => self.wipe(at, args.last().copied().unwrap_or_default()),
            "dd" if let Some(path) = args.iter().find_map(|word| word.strip_prefix("of=")) => {
                self.clear_start(at, path)
            }
            "virsh" => self.virsh(at, args, input),
            "hatui-fence" => self.fence_keys(at, args, input),
            _ if name.starts_with("fence_") => self.fence(at, name, input),
            "cat" | "test" => self.read_path(at, name, args.last().unwrap_or(&"")),
            "mkdir" => {
                let folders = args.iter().filter(|word| word.starts_with('/')).map(|word| (*word).to_owned());
                self.machines[at].folders.extend(folders);
                CommandOutput::ok("", 0)
            }
            "find" if args == ["/var/lib/pacemaker/cib", "-type", "f", "-delete"] => {
                // A running Pacemaker writes its CIB again.
                if !self.machines[at].runs("pacemaker.service") {
                    self.machines[at].cib = None;
                }
                CommandOutput::ok("", 0)
            }
            "ssh-keyscan" => CommandOutput::ok(format!("{} ssh-ed25519 AAAAhost\n", args.last().unwrap_or(&"")), 1),
            "modprobe" if has("softdog") => {
                self.machines[at].watchdog.get_or_insert(super::SOFTDOG);
                CommandOutput::ok("", 0)
            }
            "modprobe" | "true" => CommandOutput::ok("", 0),
            _ => self.run_function(at, name, args, input),
        }
    }

    /// A function of the program that runs the steps.
    fn run_function(&mut self, at: usize, name: &str, args: &[&str], input: &[u8]) -> CommandOutput {
        let has = |option: &str| args.contains(&option);
        match name {
            "amend" if let [path, sum, ..] = args => self.machines[at].amend(path, sum, input),
            "is_powered" => {
                let answer = self.ask_device(at, if has("--on") { "on" } else { "status" }, input);
                CommandOutput { code: if answer.code == 2 { 3 } else { answer.code }, ..answer }
            }
            "await_power_off" => match self.ask_device(at, "status", input).code {
                2 => CommandOutput::ok("", 1),
                0 => CommandOutput::failed(3, "the device does not report the machine as off\n"),
                _ => CommandOutput::failed(1, "no answer\n"),
            },
            "shut_down_soon" => {
                self.power_off(at);
                CommandOutput::ok("", 1)
            }
            "set_cib_aside" if !self.machines[at].runs("pacemaker.service") => {
                self.machines[at].cib = None;
                CommandOutput::ok("", 1)
            }
            "has_corosync_key" => {
                let is_same = self.machines[at].corosync_key().is_some_and(|key| sum(&key).as_bytes() == input);
                CommandOutput::failed(if is_same { 0 } else { 76 }, "")
            }
            "lift_bans" => self.lift_bans(at, args.get(2..).unwrap_or_default()),
            "is_monitored_well" | "is_probed_as_stopped" => CommandOutput::ok("", 1),
            "reconfigure" => self.reconfigure(at, input),
            _ => CommandOutput::unknown(name, args),
        }
    }

    fn read_path(&self, at: usize, name: &str, path: &str) -> CommandOutput {
        let machine = &self.machines[at];
        match machine.files.get(path) {
            Some(file) if name == "cat" => CommandOutput::ok(file.content.clone(), 0),
            Some(_) => CommandOutput::ok("", 0),
            None if name == "test" => {
                CommandOutput::failed(u8::from(!machine.folders.contains(path) && machine.disk(path).is_none()), "")
            }
            None => CommandOutput::failed(1, format!("cat: {path}: No such file or directory\n")),
        }
    }

    /// A short program for `sh -c`, known by the name after its text.
    fn run_script(&mut self, at: usize, args: &[&str]) -> CommandOutput {
        let has = |word: &str| args.contains(&word);
        match *args {
            _ if has("votes") => CommandOutput::failed(u8::from(!self.has_vote(at)), ""),
            [_, _, "copy-image", image, _, path, size, _] => self.copy_image(at, image, path, size),
            [_, _, "set-aside", from, to, _] => self.rename_volume(at, from, to),
            [_, _, "name-is-free", _] => CommandOutput::ok("", 0),
            [_, _, "certificates", folder] => {
                self.machines[at].files.retain(|path, _| !path.starts_with(folder));
                CommandOutput::ok("", 0)
            }
            _ if has("grown") => CommandOutput::ok("", 1),
            _ if has("forget") => self.remove_node(at, &["--remove", args.last().unwrap_or(&"")]),
            [_, _, "reachable", address, _] => {
                CommandOutput::failed(u8::from(address.parse().ok().and_then(|ip| self.name_at(ip)).is_none()), "")
            }
            [_, _, "quorum", pattern] => {
                let has_flag = pattern.ends_with("2Node")
                    && self.machines[at].ring.as_ref().is_some_and(|ring| ring.has_two_nodes);
                CommandOutput::failed(
                    u8::from(!has_flag && pattern != format!("^Nodes: +{}$", self.members(at).len())),
                    "",
                )
            }
            [_, _, "timers", token] => {
                let ring = self.machines[at].ring.as_ref();
                let fits =
                    ring.is_some_and(|ring| token.parse() == Ok(ring.token) && ring.token_of_timers == ring.token);
                CommandOutput::failed(u8::from(!fits), "")
            }
            [_, _, "in-force", key, value] => {
                let values = self.machines[at].ring.as_ref().map_or_default(super::cluster::Ring::values_in_force);
                CommandOutput::failed(u8::from(values.get(key).is_none_or(|own| own != value)), "")
            }
            [_, _, "in-sync" | "connected", name] => {
                CommandOutput::failed(u8::from(self.connection(at, name) != "Connected"), "")
            }
            _ if has("synced") => {
                let state = self.disk_state(at, args.last().copied().unwrap_or_default());
                CommandOutput::failed(u8::from(state != "UpToDate"), "")
            }
            _ => CommandOutput::unknown("sh", args),
        }
    }

    pub(super) fn systemctl(&mut self, at: usize, args: &[&str]) -> CommandOutput {
        let mut plain = args.iter().filter(|word| !word.starts_with('-'));
        let verb = plain.next().copied().unwrap_or_default();
        for unit in plain {
            let unit = if unit.contains('.') { (*unit).to_owned() } else { format!("{unit}.service") };
            let Some(known) = self.machines[at].units.get_mut(&unit) else {
                return CommandOutput::failed(5, format!("Failed to {verb} {unit}: Unit {unit} not found.\n"));
            };
            match verb {
                "enable" => known.is_enabled = true,
                "disable" => known.is_enabled = false,
                "is-active" if known.since.is_none() => return CommandOutput::failed(3, "inactive\n"),
                "is-enabled" if !known.is_enabled => return CommandOutput::failed(1, "disabled\n"),
                "is-active" | "is-enabled" | "start" | "stop" | "restart" => {}
                _ => return CommandOutput::unknown("systemctl", args),
            }
            let is_now = args.contains(&"--now");
            // Pacemaker needs Corosync, and systemd restarts it too.
            let dependent = "pacemaker.service";
            let restarts = verb == "restart" && unit == "corosync.service" && self.machines[at].runs(dependent);
            if matches!(verb, "stop" | "restart") || (verb == "disable" && is_now) {
                self.stop_unit(at, &unit);
            }
            let mut started = Ok(());
            if matches!(verb, "start" | "restart") || (verb == "enable" && is_now) {
                started = self.start_unit(at, &unit);
            }
            if restarts && started.is_ok() {
                started = self.start_unit(at, dependent);
            }
            if let Err(why) = started {
                let failed = format!("Job for {unit} failed because the control process exited with error code.\n");
                return CommandOutput::failed(1, format!("{failed}{why}\n"));
            }
        }
        CommandOutput::ok("", 1)
    }

    /// `corosync-quorumtool -s`: exit code 2 without quorum.
    fn quorum(&self, at: usize) -> CommandOutput {
        let members = self.members(at);
        if members.is_empty() {
            return CommandOutput::failed(1, "Cannot initialize CMAP service\n");
        }
        let is_quorate = self.is_quorate(at);
        let output = format!(
            "Nodes:            {}\nQuorate:          {}\n",
            members.len(),
            if is_quorate { "Yes" } else { "No" }
        );
        CommandOutput { code: if is_quorate { 0 } else { 2 }, ..CommandOutput::ok(output, 1) }
    }

    fn wipe(&mut self, at: usize, path: &str) -> CommandOutput {
        let Some(disk) = self.machines[at].disk(path) else {
            return CommandOutput::failed(
                1,
                format!("wipefs: error: {path}: probing initialization failed: No such file or directory\n"),
            );
        };
        if !self.disk_users(at, disk).is_empty() {
            return CommandOutput::failed(
                1,
                format!("wipefs: error: {path}: probing initialization failed: Device or resource busy\n"),
            );
        }
        self.overwrite(at, disk);
        let disk = &mut self.machines[at].disks[disk];
        (disk.signatures, disk.data, disk.has_old_bytes) = (Vec::new(), None, true);
        CommandOutput::ok("", 1)
    }

    /// `dd` with zeros for the start of a disk. Of the signatures, it would leave only those at the end.
    fn clear_start(&mut self, at: usize, path: &str) -> CommandOutput {
        let Some(index) = self.machines[at].disk(path) else {
            return CommandOutput::failed(1, format!("dd: failed to open '{path}': No such file or directory\n"));
        };
        self.overwrite(at, index);
        let disk = &mut self.machines[at].disks[index];
        (disk.signatures, disk.data, disk.has_old_bytes) = (Vec::new(), None, false);
        CommandOutput::ok("", 1)
    }

    /// A fence agent, with its options on standard input. Exit code: 0 on, 2 off.
    pub(super) fn fence(&mut self, at: usize, agent: &str, input: &[u8]) -> CommandOutput {
        let text = String::from_utf8_lossy(input);
        let option = |names: &[&str]| {
            let mut pairs = text.lines().filter_map(|line| line.split_once('='));
            pairs.find(|(name, _)| names.contains(name)).map_or("", |(_, value)| value.trim())
        };
        let (address, plug) = (option(&["ip", "ipaddr"]), option(&["plug", "port"]));
        let machine = &self.machines[at];
        let file = option(&["password_script", "passwd_script"]).trim_start_matches("cat ");
        let file = if file.is_empty() { option(&["identity_file"]) } else { file };
        let file = if file.is_empty() { option(&["key_file"]) } else { file };
        let has_secret =
            agent == "fence_scsi" || !option(&["password", "passwd"]).is_empty() || machine.files.contains_key(file);
        let target = match (self.platform.plugs.get(plug), agent) {
            (Some(PluggedMachine::Node(name)), _) => self.index_of(name),
            (Some(PluggedMachine::Other { .. }), _) => None,
            (None, "fence_virsh") if machine.by_hand.is_some() => self.guest_for_key(address, plug),
            (None, "fence_virsh") => {
                self.machines.iter().position(|other| other.name == plug && self.accepts(address, plug))
            }
            (None, "fence_apc" | "fence_xvm" | "fence_scsi") => self.index_of(plug),
            (None, _) => self.machines.iter().position(|other| !address.is_empty() && other.bmc == address),
        };
        let is_on = |world: &Self| {
            target.is_some_and(|at| world.has_power(at))
                || world.platform.plugs.get(plug) == Some(&PluggedMachine::Other { is_on: true })
        };
        if !has_secret || (target.is_none() && !self.platform.plugs.contains_key(plug)) {
            return CommandOutput::failed(1, "Failed: Unable to connect/login to fencing device\n");
        }
        let action = PowerAction::named(option(&["action"]));
        if !self.platform.allows(option(&["username", "login"]), action, is_on(self)) {
            return CommandOutput::failed(1, "Failed: Permission denied\n");
        }
        self.platform.switch_other(plug, action);
        if let Some(at) = target {
            if matches!(action, PowerAction::Off | PowerAction::Reboot) {
                self.power_off(at);
            }
            if matches!(action, PowerAction::On | PowerAction::Reboot) {
                self.power_on(at);
            }
        }
        let (code, status) = if is_on(self) { (0, "Status: ON\n") } else { (2, "Status: OFF\n") };
        CommandOutput { code, ..CommandOutput::ok(status, 3) }
    }
}
