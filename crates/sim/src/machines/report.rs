//! The facts of a machine, in the frames of `hatui-facts` and `hatui-host`.

use super::data::DEFAULT_SITE;
use super::machine::{SECRET_FILE, SECRET_MARK, is_resource, sum};
use super::replica::CopyData;
use super::{ReadFault, SimulatedMachines, packages, pool};

/// Collects frames: `@hatui NONCE KIND KEY=VALUE… [bytes=N]`, and the payload.
struct Report {
    nonce: String,
    out: Vec<u8>,
    fault: Option<ReadFault>,
}

impl Report {
    /// Whether a read fails. Then it is reported as `what`.
    fn fails(&mut self, fault: ReadFault, what: &str) -> bool {
        let fails = self.fault == Some(fault);
        if fails {
            self.payload(&format!("unread what={what}"), b"no answer within 45 s");
        }
        fails
    }

    fn line(&mut self, line: &str) {
        self.out.extend_from_slice(format!("@hatui {} {line}\n", self.nonce).as_bytes());
    }

    fn payload(&mut self, line: &str, payload: &[u8]) {
        self.line(&format!("{line} bytes={}", payload.len()));
        self.out.extend_from_slice(payload);
        self.out.push(b'\n');
    }
}

fn yes_no(is: bool) -> &'static str {
    if is { "yes" } else { "no" }
}

impl SimulatedMachines {
    /// The report of a machine. Arguments: the nonce, the names to resolve, the addresses to probe; lists are comma-separated.
    pub(super) fn report(&self, at: usize, args: &[String]) -> Vec<u8> {
        let arg = |at: usize| args.get(at).map_or("", String::as_str);
        let list = |at: usize| arg(at).split(',').filter(|arg| !arg.is_empty());
        let machine = &self.machines[at];
        let mut report = Report { nonce: arg(0).to_owned(), out: Vec::new(), fault: machine.read_fault };
        let (name, id) = (&machine.name, sum(machine.name.as_bytes()));
        report.line(&format!(
            "system id=debian version=12 kernel=6.1.0-28-cloud-amd64 name={name} machine={id:.32} boot={name}-{} root=yes \
             now={}",
            machine.boots,
            self.now.micros(),
        ));
        report.line("clock synchronised=yes");
        for name in &machine.packages {
            let version = packages::find(name).map_or("", |known| known.version);
            report.line(&format!("package name={name} version={version}"));
        }
        report.line(&format!("packages broken={}", yes_no(machine.is_broken)));
        report.line(&format!("address device=eth0 mac=52:54:00:00:00:{at:02x} net={}/24", machine.address));
        for address in &machine.more_addresses {
            report.line(&format!("address device=eth1 mac=52:54:00:00:01:{at:02x} net={address}/24"));
        }
        if machine.packages.contains("ipmitool") && !machine.bmc.is_empty() {
            report.line(&format!("bmc address={}", machine.bmc));
        }
        if let Some(watchdog) = machine.watchdog {
            report.payload("watchdog", watchdog.as_bytes());
        }
        for (address, prefix) in self.service_addresses(at) {
            report.line(&format!("address device=eth0 mac=52:54:00:00:00:{at:02x} net={address}/{prefix}"));
        }
        let ring_names = machine.corosync_settings("ring0_addr");
        for name in list(1).chain(ring_names.into_iter().filter(|name| name.parse::<core::net::IpAddr>().is_err())) {
            report.line(&format!("name of={name} is={}", machine.resolve(name).join(",")));
        }
        for address in list(2).filter(|address| self.is_address_taken(at, address)) {
            report.line(&format!("taken address={address}"));
        }
        let are_units_read = !report.fails(ReadFault::Units, "units");
        for (name, unit) in machine.units.iter().filter(|_| are_units_read) {
            let (enabled, active) = (yes_no(unit.is_enabled), yes_no(unit.since.is_some()));
            report.line(&format!("unit name={name} enabled={enabled} active={active}"));
        }
        if let Some(late) = &machine.detached_step {
            report.payload("busy", late.args.first().map_or("", String::as_str).as_bytes());
        }
        self.report_owners_machine(at, &mut report);
        self.report_disks(at, &mut report);
        self.report_files(at, &mut report);
        self.report_cluster(at, &mut report);
        self.report_host(at, arg(6), &mut report);
        if machine.files.contains_key(DEFAULT_SITE) {
            report.payload("default-site", DEFAULT_SITE.as_bytes());
        }
        for path in args.iter().skip(9).filter(|path| !path.starts_with("setting=") && !path.starts_with("holders=")) {
            if let Some(path) = path.strip_prefix("carried=") {
                self.report_carried(at, path, &mut report);
                continue;
            }
            match path.strip_prefix("local=").or_else(|| path.strip_prefix("volume=")) {
                Some(path) => report.payload(&self.directory_frame(at, path), path.as_bytes()),
                None => self.report_path(at, path, &mut report),
            }
        }
        if !machine.users.is_empty() {
            let lines = |line: fn((&String, &u32)) -> String| machine.users.iter().map(line).collect::<String>();
            report
                .payload("users", lines(|(name, id)| format!("{name}:{id}:{id}:/nonexistent:/bin/false\n")).as_bytes());
            report.payload("groups", lines(|(name, id)| format!("{name}:{id}\n")).as_bytes());
        }
        if report.fault != Some(ReadFault::Truncated) {
            report.line(&format!("bye now={}", self.now.micros()));
        }
        report.out
    }

    fn report_owners_machine(&self, at: usize, report: &mut Report) {
        let machine = &self.machines[at];
        let Some(own) = &machine.by_hand else { return };
        report.line(&format!("smbios uuid={}", own.uuid));
        for (name, directory) in machine.hand_mounts() {
            let device = machine.replicas.get(name).map_or("", |up| &up.device);
            report.payload("mount", format!("{device} {directory} ext4 rw,relatime 0 0").as_bytes());
        }
        for (program, package) in [
            ("fence_virsh", "fence-agents"),
            ("fence_ipmilan", "fence-agents"),
            ("fence_pve", "fence-agents"),
            ("fence_vbox", "fence-agents"),
            ("fence_vmware_rest", "fence-agents"),
            ("ipmitool", "ipmitool"),
            ("fuser", "psmisc"),
            ("corosync-qdevice", "corosync-qdevice"),
        ] {
            if !machine.packages.contains(package) {
                report.line(&format!("missing name={program}"));
            }
        }
    }

    fn report_carried(&self, at: usize, asked: &str, report: &mut Report) {
        let machine = &self.machines[at];
        for (path, file) in
            machine.files.iter().filter(|(path, _)| *path == asked || (asked.ends_with('/') && path.starts_with(asked)))
        {
            report.payload(
                &format!("carried folder=755:root:root rights={:o}:root:root sum={}", file.mode, sum(&file.content)),
                path.as_bytes(),
            );
        }
        for (start, package) in [
            ("/usr/sbin/fence_", "fence-agents"),
            ("/usr/lib/drbd/", "drbd-utils"),
            ("/usr/lib/ocf/resource.d/linbit/", "drbd-utils"),
            ("/usr/lib/ocf/resource.d/heartbeat/", "resource-agents"),
        ] {
            if asked.starts_with(start) && machine.packages.contains(package) {
                report.payload(
                    &format!("carried folder=755:root:root rights=755:root:root sum=0 package={package}"),
                    asked.as_bytes(),
                );
            }
        }
    }

    fn report_path(&self, at: usize, path: &str, report: &mut Report) {
        let machine = &self.machines[at];
        let kind = if self.mounted(at, path).is_some() {
            "mounted"
        } else if machine.used_folders.contains(path) {
            "used"
        } else if machine.folders.contains(path) {
            "empty"
        } else if machine.files.get(path).is_some_and(|file| file.mode & 0o001 != 0) {
            "program"
        } else if machine.files.contains_key(path)
            || self.hosts.get(&at).is_some_and(|host| host.volumes.contains_key(path))
        {
            "file"
        } else {
            "missing"
        };
        report.payload(&format!("path kind={kind}"), path.as_bytes());
    }

    fn is_address_taken(&self, at: usize, address: &str) -> bool {
        (0..self.machines.len()).filter(|other| *other != at && self.is_up(*other)).any(|other| {
            let service = self.service_addresses(other);
            self.machines[other].address.to_string() == address || service.iter().any(|(own, _)| *own == address)
        })
    }

    fn report_disks(&self, at: usize, report: &mut Report) {
        let machine = &self.machines[at];
        let are_listed = !report.fails(ReadFault::Disks, "disks");
        let is_content_read = report.fault != Some(ReadFault::DiskContent);
        for (index, disk) in machine.disks.iter().enumerate().filter(|_| are_listed) {
            let used = self.disk_users(at, index).join(",");
            let [signatures, content] = if is_content_read || disk.serial.is_empty() {
                [disk.detected_signatures().join(","), disk.content().join(",")]
            } else {
                ["unreadable"; 2].map(str::to_owned)
            };
            report.line(&format!(
                "disk path={} link={} serial={} size={} kind={} signatures={signatures} used={used} content={content} filled={}",
                disk.path, disk.link, disk.serial, disk.size, disk.kind, disk.filled
            ));
        }
        report.line(&format!("drbd module={}", machine.module));
        report.line(&format!("module kernel=6.1.0-28-cloud-amd64 version={}", machine.built));
        if report.fails(ReadFault::Drbd, "drbd") {
            return;
        }
        for name in machine.resources() {
            let data = machine.data(&name).filter(|_| is_content_read);
            // Copies with the same writes have the same generation.
            let generation = data.map(|data| format!("{:016x}", 6 + 2 * data.writes.iter().sum::<usize>()));
            let role = match machine.replicas.get(&name) {
                None => "",
                Some(up) if up.is_primary => "Primary",
                Some(_) => "Secondary",
            };
            report.line(&format!(
                "replica name={name} format={} peers={} size={} new={} role={role} disk={} connection={} filesystem={} generation={} clean={}",
                data.map_or(0, |data| 8 + u8::from(data.is_drbd_9)),
                data.map_or(0, CopyData::peers),
                machine.copy(&name).map_or(0, |data| data.size),
                yes_no(data.is_some_and(|data| data.is_new)),
                self.disk_state(at, &name),
                self.connection(at, &name),
                data.and_then(|data| data.filesystem.as_deref()).unwrap_or_default(),
                generation.unwrap_or_default(),
                yes_no(data.is_some_and(|data| data.is_complete && !self.is_ahead(data))),
            ));
        }
    }

    fn report_files(&self, at: usize, report: &mut Report) {
        let machine = &self.machines[at];
        let known = [
            "/etc/hosts",
            "/etc/fstab",
            "/etc/corosync/corosync.conf",
            "/etc/corosync/authkey",
            "/etc/hatui/cluster.json",
            "/etc/hatui/crm-fence-peer.sh",
            "/etc/hatui/crm-fence-peer.9.sh",
            "/etc/default/sbd",
            "/etc/corosync/qnetd/nssdb/qnetd-cacert.crt",
        ];
        let matters =
            |path: &str| path.starts_with("/etc/drbd.d/") || known.contains(&path) || machine.record.contains_key(path);
        for (path, file) in machine.files.iter().filter(|(path, _)| matters(path)) {
            if machine.record.contains_key(path) && report.fails(ReadFault::Files, path) {
                continue;
            }
            let written = machine.record.get(path).map_or("", String::as_str);
            let is_public = file.mode & 0o004 != 0;
            let public = if is_public { " public=yes" } else { "" };
            let line = format!("file path={path} sum={} written={written}{public}", sum(&file.content));
            let is_shown =
                path == "/etc/fstab" || path.ends_with("/corosync.conf") || path.starts_with("/etc/hatui/cib-");
            if !is_resource(path) && path.starts_with("/etc/drbd.d/") && machine.text(path).starts_with("resource") {
                report.payload("unused-drbd-file", path.as_bytes());
            }
            if path.starts_with("/etc/drbd.d/") {
                let secret = format!("\"{}\"", machine.text(SECRET_FILE).trim());
                report.payload(&line, machine.text(path).replace(&secret, &format!("\"{SECRET_MARK}\"")).as_bytes());
            } else if !is_public && !is_shown {
                report.line(&line);
            } else {
                report.payload(&line, &file.content);
            }
        }
    }

    fn report_cluster(&self, at: usize, report: &mut Report) {
        let names = |machines: Vec<usize>, field: fn(&super::cluster::Ring) -> String| {
            let rings = machines.into_iter().filter_map(|at| self.machines[at].ring.as_ref());
            rings.map(field).collect::<Vec<_>>().join(",")
        };
        let mut members = self.members(at);
        members.sort_by_key(|member| self.machines[*member].ring.as_ref().map(|ring| ring.number));
        let members = names(members, |ring| ring.number.to_string());
        if !members.is_empty() && report.fault != Some(ReadFault::Corosync) {
            report.line(&format!(
                "corosync members={members} quorate={} vote={} added={}",
                yes_no(self.is_quorate(at)),
                yes_no(self.has_vote(at)),
                yes_no(self.has_added_vote(at))
            ));
            let values = self.machines[at].ring.iter().flat_map(super::cluster::Ring::values_in_force);
            let lines: Vec<_> = values.map(|(key, value)| format!("{key} (str) = {value}")).collect();
            report.payload("corosync-values", lines.join("\n").as_bytes());
        }
        if let Some(key) = self.machines[at].corosync_key() {
            report.line(&format!("corosync-key sum={}", sum(&key)));
        }
        if let Some(cib) = &self.machines[at].cib {
            report.line(&format!("revision admin_epoch={}", super::cluster::admin_epoch(cib)));
        }
        if report.fails(ReadFault::Cib, "cib") {
            return;
        }
        let online = names(self.online(at), |ring| ring.name.clone());
        if !online.is_empty() && !report.fails(ReadFault::Pacemaker, "pacemaker") {
            report.line(&format!("pacemaker online={online}"));
        }
        if let Some(configuration) = self.machines[at].cib.as_ref().and_then(|cib| cib.child("configuration")) {
            report.payload("cib", configuration.to_string().as_bytes());
        }
    }

    fn report_host(&self, at: usize, pool: &str, report: &mut Report) {
        let Some(host) = self.hosts.get(&at) else { return };
        if let Some(folder) = pool::folder(pool) {
            report.payload(&format!("pool free={}", pool::FREE_SPACE), folder.as_bytes());
        }
        for own in self.machines.iter().filter_map(|guest| guest.by_hand.as_ref()) {
            report.payload(&format!("guest uuid={}", own.uuid), own.domain.as_bytes());
        }
        report.line("kvm works=yes");
        report.line(&format!("network net={}/24", self.machines[at].address));
        for (path, volume) in &host.volumes {
            let Some(name) = path.strip_prefix(&pool::path(pool, "")) else { continue };
            report.line(&format!("volume name={name} size={}", volume.size));
        }
        for (name, domain) in &host.domains {
            let is_on = (0..self.machines.len()).any(|at| self.machines[at].name == *name && self.has_power(at));
            let disks: Vec<_> = domain
                .disks
                .iter()
                .map(|[device, path, _]| format!("{device}:{}", path.rsplit('/').next().unwrap_or_default()))
                .collect();
            let line = format!(
                "domain name={name} running={} cluster={} id={} address={} snapshots={} disks={}",
                yes_no(is_on),
                domain.cluster,
                domain.id,
                domain.address,
                domain.snapshots.join(","),
                disks.join(",")
            );
            report.payload(&line, domain.key.as_bytes());
            for [device, path, _] in &domain.disks {
                for layer in host.chain(path) {
                    let exists = yes_no(host.volumes.contains_key(&layer));
                    report.payload(&format!("layer domain={name} device={device} exists={exists}"), layer.as_bytes());
                }
            }
        }
        for (name, key) in &host.keys {
            report.payload(&format!("key node={name}"), key.as_bytes());
        }
    }
}
