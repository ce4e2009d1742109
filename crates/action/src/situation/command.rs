//! The native commands (Pacemaker 1.1.18 to 3.0; drbdadm 8.4 and 9), without environment or sudo.

use core::time::Duration;

use super::operands::{ActionTarget, DrbdTask, FenceAction};
use crate::model::tools::cib::CibXml;
use crate::model::{CibVersion, DrbdName, NodeName, ResourceId, Text};
use crate::wire::{Argv, Stamp};

/// All commands that change something, and the related queries.
pub mod native {
    use super::{
        ActionTarget, Argv, CibVersion, CibXml, DrbdName, DrbdTask, Duration, FenceAction, NodeName, ResourceId, Stamp,
        Text,
    };

    /// The meta attribute that stops, demotes or starts a resource.
    pub(crate) const TARGET_ROLE: &str = "target-role";

    fn tool(name: &str, args: &[&str]) -> Argv {
        Argv::new(name).args(args.iter().copied())
    }

    /// Puts a node in standby, until [`online`].
    pub fn standby(node: &NodeName) -> Argv {
        tool("crm_standby", &["-N", node.as_str(), "-v", "on"])
    }

    /// Ends standby of a node.
    pub fn online(node: &NodeName) -> Argv {
        tool("crm_standby", &["-N", node.as_str(), "-D"])
    }

    /// Starts or ends maintenance of a node.
    pub fn node_maintenance(node: &NodeName, on: bool) -> Argv {
        let attribute = tool("crm_attribute", &["-N", node.as_str(), "-n", "maintenance"]);
        if on { attribute.args(["-v", "true"]) } else { attribute.arg("-D") }
    }

    /// Starts or ends maintenance of the whole cluster.
    pub fn cluster_maintenance(on: bool) -> Argv {
        cluster_switch("maintenance-mode", on)
    }

    /// Sets a cluster option to true, or removes it.
    pub(crate) fn cluster_switch(name: &str, on: bool) -> Argv {
        let option = tool("crm_attribute", &["-t", "crm_config", "-n", name]);
        if on { option.args(["-v", "true"]) } else { option.arg("-D") }
    }

    /// Sets a meta attribute of a resource; `None` removes it.
    pub fn meta(resource: &ResourceId, name: &str, value: Option<&str>) -> Argv {
        let meta = tool("crm_resource", &["-r", resource.as_str(), "--meta"]);
        match value {
            Some(value) => meta.args(["-p", name, "-v", value]),
            None => meta.args(["-d", name]),
        }
    }

    fn history_command(flag: &str, target: &ActionTarget) -> Argv {
        let argv = Argv::new("crm_resource").arg(flag);
        match target {
            ActionTarget::Cluster => argv,
            ActionTarget::Node(node) => argv.args(["-N", node.as_str()]),
            ActionTarget::Resource(resource) => argv.args(["-r", resource.as_str()]),
            ActionTarget::ResourceOn(resource, node) => argv.args(["-r", resource.as_str(), "-N", node.as_str()]),
        }
    }

    /// Cleans up failures.
    pub fn cleanup(target: &ActionTarget) -> Argv {
        history_command("--cleanup", target)
    }

    /// Deletes all history; the cluster then probes the current state.
    pub fn refresh(target: &ActionTarget) -> Argv {
        history_command("--refresh", target)
    }

    /// Bans a resource, or its promoted role, from a node; `role` as the cluster's version spells it.
    pub fn ban(resource: &ResourceId, node: &NodeName, role: Option<&str>) -> Argv {
        let ban = tool("crm_resource", &["--ban", "-r", resource.as_str(), "-N", node.as_str()]);
        match role {
            Some("Master") => ban.arg("--master"),
            Some(_) => ban.arg("--promoted"),
            None => ban,
        }
    }

    /// Adds a constraint.
    pub(crate) fn add_constraint(xml: &str) -> Argv {
        tool("cibadmin", &["--create", "--scope", "constraints", "--xml-text", xml])
    }

    /// Changes the attributes of an element in a constraint, by its id.
    pub(crate) fn modify_constraint(xml: &str) -> Argv {
        tool("cibadmin", &["--modify", "--scope", "constraints", "--xml-text", xml])
    }

    /// Runs a command only if the node's clock is before `limit`. A connection that has hung delivers its commands late.
    pub(crate) fn before(limit: Stamp, command: &Argv) -> Argv {
        let guard = r#"[ "$(date +%s)" -lt "$1" ] && shift && exec "$@""#;
        tool("sh", &["-c", guard, "hatui-before", &limit.secs().to_string()]).args(command.as_slice())
    }

    /// Replaces the constraint that has the same id.
    pub(crate) fn replace_constraint(xml: &str) -> Argv {
        tool("cibadmin", &["--replace", "--scope", "constraints", "--xml-text", xml])
    }

    /// Removes a location constraint by its exact id.
    pub(crate) fn remove_constraint(id: &str) -> Argv {
        let xml = CibXml::with_id("rsc_location", id).into_line();
        tool("cibadmin", &["--delete", "--scope", "constraints", "--xml-text", &xml])
    }

    /// Fences a node, or confirms that it is off. The tool waits for at most `limit`.
    pub fn fence(node: &NodeName, action: FenceAction, limit: Duration) -> Argv {
        let flag = match action {
            FenceAction::Reboot => "--reboot",
            FenceAction::Off => "--fence",
            FenceAction::On => "--unfence",
            FenceAction::Confirm => return tool("stonith_admin", &["--confirm", node.as_str()]),
        };
        tool("stonith_admin", &[flag, node.as_str(), "--timeout", &limit.as_secs().to_string()])
    }

    /// Runs a task of `drbdadm`.
    pub fn drbd(task: DrbdTask, resource: &DrbdName) -> Argv {
        match task {
            DrbdTask::FirstSync => tool("drbdadm", &["primary", "--force", resource.as_str()]),
            // Without `--start=0`, DRBD continues where an aborted verify ended.
            DrbdTask::Verify => tool("drbdadm", &["--", "--start=0", "verify", resource.as_str()]),
            task => tool("drbdadm", &[task.word(), resource.as_str()]),
        }
    }

    /// Connects DRBD on the node whose data is to be discarded after a split brain.
    pub fn drbd_discard(resource: &DrbdName) -> Argv {
        tool("drbdadm", &["connect", "--discard-my-data", resource.as_str()])
    }

    /// The dry run of a `drbdadm` command.
    pub fn dry_run(command: &Argv) -> Argv {
        tool("drbdadm", &["-d"]).args(command.arguments().iter().cloned())
    }

    /// Makes a snapshot of a logical volume, of `size_kib`; a thin one needs no size.
    pub fn snapshot(name: &str, size_kib: Option<u64>, volume: &str) -> Argv {
        let snapshot = tool("lvcreate", &["--snapshot", "--name", name]);
        let snapshot = match size_kib {
            Some(size) => snapshot.args(["--size".to_owned(), format!("{size}k")]),
            None => snapshot,
        };
        snapshot.arg(volume)
    }

    /// Allows the promotion of a clone on one node only, by the constraint of DRBD's fence-peer handler, which accepts it as
    /// its own and removes it after the resync. `exists`: it exists, and is replaced.
    pub fn promote_only_on(node: &NodeName, clone: &ResourceId, id: &str, role: &str, exists: bool) -> Argv {
        promote_only_among(&[node], clone, id, role, exists)
    }

    /// [`promote_only_on`] for several nodes.
    pub(crate) fn promote_only_among(
        nodes: &[&NodeName],
        clone: &ResourceId,
        id: &str,
        role: &str,
        exists: bool,
    ) -> Argv {
        let prefix = id.strip_suffix(&format!("-{clone}")).unwrap_or(id);
        let tests = nodes.iter().enumerate().map(|(position, node)| {
            let suffix = if position == 0 { String::new() } else { format!("-{position}") };
            CibXml::new("expression")
                .attribute("attribute", "#uname")
                .attribute("operation", "ne")
                .attribute("value", node.as_str())
                .attribute("id", &format!("{prefix}-expr-{clone}{suffix}"))
        });
        let rule = CibXml::new("rule")
            .attribute("role", role)
            .attribute("score", "-INFINITY")
            .attribute("id", &format!("{prefix}-rule-{clone}{}", crate::model::tools::outage::stored::FORCED_MARK))
            .children(tests);
        let xml =
            CibXml::new("rsc_location").attribute("rsc", clone.as_str()).attribute("id", id).child(rule).into_line();
        let flag = if exists { "--replace" } else { "--create" };
        tool("cibadmin", &[flag, "--scope", "constraints", "--xml-text", &xml])
    }

    /// Queries DRBD's configuration file, which can contain secrets.
    pub fn drbd_file() -> Argv {
        tool("drbdadm", &["dump"])
    }

    /// Queries the DRBD options in force: those that differ from the defaults, or all. They can contain secrets.
    pub fn drbd_in_force(all: bool) -> Argv {
        tool("drbdsetup", if all { &["show", "--show-defaults"] } else { &["show"] })
    }

    /// Queries the version of the CIB.
    pub fn revision() -> Argv {
        tool("cibadmin", &["-Q", "-n"])
    }

    /// Claims a version of the CIB for one action. Of all who claim it, Pacemaker accepts only the first, and nobody once the
    /// configuration has changed; the others get exit 105.
    ///
    /// The claim makes `num_updates` leap further than changes of the status do. The next change of the configuration resets that
    /// counter, so nothing is left, and the epoch still counts the real changes. It is no lock: the new version can be claimed too.
    pub fn claim(version: CibVersion) -> Argv {
        const LEAP: u64 = 100_000;
        let CibVersion { admin_epoch, epoch, num_updates } = version;
        let limit = num_updates.saturating_add(LEAP);
        let path = format!("/cib[@admin_epoch={admin_epoch}][@epoch={epoch}][@num_updates<{limit}]");
        let update = CibXml::new("cib").attribute("num_updates", &limit.saturating_add(LEAP).to_string());
        tool("cibadmin", &["--modify", "--xpath", &path, "--xml-text", &update.into_line()])
    }

    /// Queries the state of a node's controller. That of the DC is `S_IDLE` once no transition runs or is due.
    pub fn controller_state(node: &NodeName) -> Argv {
        tool("crmadmin", &["-S", node.as_str()])
    }

    /// Queries the status as the watchers do, so that their sudo rule allows it.
    pub fn status() -> Argv {
        tool("crm_mon", &["-1", "--output-as=xml", "-r", "-R", "--fence-history=3"])
    }

    /// Queries the configuration of all resources. Their parameters may contain secrets.
    pub fn resources() -> Argv {
        tool("cibadmin", &["-Q", "-o", "resources"])
    }

    /// Queries the whole CIB. It may contain secrets.
    pub fn whole_cib() -> Argv {
        tool("cibadmin", &["-Q"])
    }

    /// Lets a node run the monitor of a fence device now. It fences nothing.
    pub fn check_device(id: &ResourceId) -> Argv {
        tool("stonith_admin", &["--query", id.as_str()])
    }

    /// Asks the fencer of a node for the devices with which it can fence another one.
    pub fn fence_devices(target: &NodeName) -> Argv {
        tool("stonith_admin", &["--list", target.as_str()])
    }

    /// Queries the configuration of the address resources. Their agent has no secret parameters.
    pub fn addresses() -> Argv {
        tool("cibadmin", &["-Q", "--xpath", "//primitive[@type='IPaddr2']"])
    }

    /// Queries why a resource runs where it does, or does not run.
    pub fn why(resource: &ResourceId, node: Option<&NodeName>) -> Argv {
        let why = tool("crm_resource", &["--why", "-r", resource.as_str()]);
        let why = match node {
            Some(node) => why.args(["-N", node.as_str()]),
            None => why,
        };
        why.arg("--output-as=xml")
    }

    /// Applies a patch. It can contain secrets, so it goes to standard input.
    pub(crate) fn patch(xml: &str) -> Argv {
        tool("cibadmin", &["--patch", "--xml-pipe"]).with_payload(xml)
    }

    /// Whether a constraint's id is a valid XML id, and safe as an argument.
    pub(crate) fn is_id(id: &Text) -> bool {
        !id.is_empty() && id.chars().all(|c| c.is_alphanumeric() || "-_.:".contains(c)) && !id.starts_with(['-', '.'])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn native_commands_have_expected_argv() {
        let (web, node) = (ResourceId::new("web"), NodeName::new("ha-node-1"));
        let all = [
            native::standby(&node),
            native::cluster_maintenance(false),
            native::meta(&web, "target-role", Some("Stopped")),
            native::meta(&web, "target-role", None),
            native::cleanup(&ActionTarget::ResourceOn(web.clone(), node.clone())),
            native::ban(&web, &node, Some("Promoted")),
            native::fence(&node, FenceAction::Off, Duration::from_mins(1)),
            native::remove_constraint("a\"<b"),
            native::why(&web, Some(&node)),
        ];
        let lines: Vec<String> = all.iter().map(ToString::to_string).collect();
        assert_eq!(
            lines,
            [
                "crm_standby -N ha-node-1 -v on",
                "crm_attribute -t crm_config -n maintenance-mode -D",
                "crm_resource -r web --meta -p target-role -v Stopped",
                "crm_resource -r web --meta -d target-role",
                "crm_resource --cleanup -r web -N ha-node-1",
                "crm_resource --ban -r web -N ha-node-1 --promoted",
                "stonith_admin --fence ha-node-1 --timeout 60",
                "cibadmin --delete --scope constraints --xml-text '<rsc_location id=\"a&quot;&lt;b\"/>'",
                "crm_resource --why -r web -N ha-node-1 --output-as=xml",
            ]
        );
    }
}
