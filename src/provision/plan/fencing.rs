//! Fence devices: one for each node. The other node tests and uses it.

use core::fmt::Write as _;
use std::collections::BTreeMap;

use super::{Level, Planner, Section, cib};
use crate::provision::{Facts, Input, Job, Place, Secret, Spec, Value};
use crate::wire::Argv;

/// The key for the libvirt host.
const KEY: &str = "/etc/hatui/fence_key";
const PUBLIC_KEY: &str = "/etc/hatui/fence_key.pub";
/// The ssh host keys of the libvirt host, and the setting that only these are accepted. The agent accepts any key.
const KNOWN_HOSTS: &str = "/etc/hatui/fence_known_hosts";
const SSH_CONFIG: &str = "/etc/ssh/ssh_config.d/hatui.conf";

/// The most by which a fence device delays, in seconds, so that two nodes do not fence each other at the same time.
const RANDOM_DELAY: u64 = 5;
/// The delay before the node with the service is fenced, in seconds: that node wins if the connection is cut.
const PRIORITY_DELAY: u64 = 15;
/// The time to turn off a node, in seconds.
const POWER_OFF: u64 = 5;
/// How long DRBD waits for the fencing of its peer before it gives up, in seconds.
const DRBD_WAITS: u64 = 90;

/// Secrets, and the parameters for a script that prints them: other parameters can be read in the CIB.
const SCRIPTS: [(&str, &str); 3] =
    [("password", "password_script"), ("passwd", "passwd_script"), ("snmp_priv_passwd", "snmp_priv_passwd_script")];

/// The fence device that targets a node.
pub(super) struct Device<'a> {
    /// Its name: `fence_ipmilan`.
    agent: &'a str,
    parameters: BTreeMap<&'a str, String>,
    /// The secrets by the path of their files.
    secrets: Vec<(String, &'a Secret)>,
}

/// The device of a node. `None`: the address of the libvirt host is unknown.
pub(super) fn device<'a>(planner: &Planner<'a>, at: usize) -> Option<Device<'a>> {
    let spec = planner.spec;
    let node = &spec.nodes[at];
    let Some(agent) = &spec.fencing else {
        let host = planner.facts.host.as_ref()?.read()?;
        let ip = host.network.iter().find(|net| net.contains(node.address))?.address.to_string();
        let mut parameters = BTreeMap::from([
            ("ip", ip),
            ("username", "root".to_owned()),
            ("identity_file", KEY.to_owned()),
            ("plug", node.name.clone()),
        ]);
        // Under Pacemaker the agent has no timeouts: a machine that is off and cannot start would never count as fenced.
        let timeouts = [("disable_timeout", "0"), ("login_timeout", "60"), ("shell_timeout", "60")];
        parameters.extend(timeouts.map(|(name, value)| (name, value.to_owned())));
        let address = spec.machines.as_ref().and_then(|machines| machines.host.as_deref());
        parameters.extend(address.and_then(port).map(|port| ("ipport", port.to_owned())));
        return Some(Device { agent: "fence_virsh", parameters, secrets: Vec::new() });
    };
    let mut device = Device { agent: &agent.name, parameters: BTreeMap::new(), secrets: Vec::new() };
    // The parameters of the node replace those for all nodes.
    let all: BTreeMap<_, _> = agent.parameters.iter().chain(&node.fence).collect();
    for (name, value) in all {
        match value {
            Value::Plain(text) => drop(device.parameters.insert(name.as_str(), text.clone())),
            Value::Secret(secret) => {
                let path = format!("/etc/hatui/fence-{}.{name}", node.name);
                let script = SCRIPTS.iter().find(|(secret, _)| secret == name);
                device.parameters.extend(script.map(|(_, script)| (*script, format!("cat {path}"))));
                device.secrets.push((path, secret));
            }
        }
    }
    Some(device)
}

/// The port in `[USER@]HOST[:PORT]`.
fn port(address: &str) -> Option<&str> {
    let (host, port) = address.rsplit_once(':')?;
    (!port.ends_with(']') && (host.ends_with(']') || !host.contains(':'))).then_some(port)
}

/// The id of the fence device that targets a node.
pub(super) fn id(node: &str) -> String {
    format!("fence-{node}")
}

impl Device<'_> {
    /// The job with which the other node asks for the state of its node (`status`), or turns it `on` or `off`. Pacemaker passes
    /// the name of the node in the same way.
    fn job(&self, node: &str, action: &str) -> Job {
        let mut input = format!("action={action}\n");
        if !["plug", "port"].iter().any(|name| self.parameters.contains_key(*name)) {
            let _ = writeln!(input, "plug={node}");
        }
        for (name, value) in &self.parameters {
            let _ = writeln!(input, "{name}={value}");
        }
        Job::Run(Argv::new(self.agent), Input::Text(input))
    }

    /// Its resource in the CIB, and the constraint that keeps it off its own node.
    fn xml(&self, node: &str) -> (String, String) {
        let id = id(node);
        let delay = format!("{RANDOM_DELAY}s");
        let own = [("pcmk_host_list", node), ("pcmk_delay_max", delay.as_str())];
        let parameters = self.parameters.iter().map(|(name, value)| (*name, value.as_str()));
        let pairs = cib::pairs(&format!("{id}-instance_attributes"), parameters.chain(own));
        let resource = format!(
            r#"<primitive id="{id}" class="stonith" type="{agent}">
<instance_attributes id="{id}-instance_attributes">
{pairs}</instance_attributes>
<operations>
<op id="{id}-start-0" name="start" interval="0" timeout="60s"/>
<op id="{id}-monitor-120s" name="monitor" interval="120s" timeout="60s"/>
</operations>
</primitive>
"#,
            agent = self.agent
        );
        let constraint =
            format!(r#"<rsc_location id="{id}-elsewhere" rsc="{id}" node="{node}" score="-INFINITY"/>"#) + "\n";
        (resource, constraint)
    }
}

/// The options of the cluster and the fence devices, as a part of the CIB.
pub(super) fn configuration(spec: &Spec, devices: &[Device<'_>; 2]) -> String {
    let delay = format!("{PRIORITY_DELAY}s");
    let options = cib::pairs(
        "cib-bootstrap-options",
        [("stonith-enabled", "true"), ("no-quorum-policy", "stop"), ("priority-fencing-delay", delay.as_str())],
    );
    // Without a priority, no node is preferred in a fencing race.
    let defaults = cib::pairs("rsc-options", [("priority", "1"), ("resource-stickiness", "100")]);
    let [first, second] = [0, 1].map(|at| devices[at].xml(&spec.nodes[at].name));
    format!(
        r#"<configuration>
<crm_config>
<cluster_property_set id="cib-bootstrap-options">
{options}</cluster_property_set>
</crm_config>
<rsc_defaults>
<meta_attributes id="rsc-options">
{defaults}</meta_attributes>
</rsc_defaults>
<resources>
{}{}</resources>
<constraints>
{}{}</constraints>
</configuration>
"#,
        first.0, second.0, first.1, second.1
    )
}

/// Gives the other node what the device of a node needs: passwords, or a way to the libvirt host and to no other one. Before a
/// test, passwords are written again: a wrong one can be the reason why the last test failed.
pub(super) fn prepare(planner: &mut Planner<'_>, at: usize, device: &Device<'_>, is_tested: bool) {
    let user = 1 - at;
    for (path, secret) in &device.secrets {
        if is_tested || !planner.machines[user].files.contains_key(path) {
            let job = Job::Write { path: path.clone(), mode: 0o600, content: Input::Secret((*secret).clone()) };
            planner.step(Place::Node(user), format!("write {path}"), job, 1);
        }
    }
    let Some(ip) = device.parameters.get("ip").filter(|_| planner.spec.fencing.is_none()) else { return };
    if !planner.machines[user].files.contains_key(KNOWN_HOSTS) {
        let port = device.parameters.get("ipport").map_or("22", String::as_str);
        let argv = Argv::new("ssh-keyscan").args(["-p", port, ip]);
        let job = Job::Fetch { from: Place::Host, argv, path: KNOWN_HOSTS.to_owned(), mode: 0o644 };
        planner.step(Place::Node(user), "copy the ssh host keys of the libvirt host", job, 2);
    }
    let config =
        format!("# Written by hatui.\nHost {ip}\n  StrictHostKeyChecking yes\n  UserKnownHostsFile {KNOWN_HOSTS}\n");
    planner.file(user, SSH_CONFIG, &config);
}

/// Lets the other node test the device of a node. Returns the step.
pub(super) fn test(planner: &mut Planner<'_>, at: usize, device: &Device<'_>) -> usize {
    let spec = planner.spec;
    let node = &spec.nodes[at].name;
    planner.step(Place::Node(1 - at), format!("test the fence device of {node}"), device.job(node, "status"), 5)
}

/// The job with which the other node turns a node `on` or `off`. `None`: the address of the libvirt host is unknown.
pub(in crate::provision) fn power(spec: &Spec, facts: &Facts, at: usize, action: &str) -> Option<Job> {
    Some(device(&Planner::new(spec, facts), at)?.job(&spec.nodes[at].name, action))
}

/// Gives both nodes the same key for the libvirt host. A replaced node gets it from the other one, because the host accepts no
/// other key.
pub(super) fn share_key(planner: &mut Planner<'_>) {
    if planner.spec.fencing.is_none() {
        let facts = planner.facts;
        let key = &facts.fresh.fence_key;
        let public = Input::Text(format!("{}\n", key.public.trim()));
        planner.share(KEY, 0o600, &key.private);
        planner.share(PUBLIC_KEY, 0o644, &public);
    }
}

/// Checks what the agent cannot do, and how long fencing takes.
pub(super) fn check(planner: &mut Planner<'_>, is_new: bool) {
    let spec = planner.spec;
    planner.section = Section::Fencing;
    for (name, value) in spec.fence_parameters() {
        if matches!(value, Value::Secret(_)) && !SCRIPTS.iter().any(|(secret, _)| secret == name) {
            let what = format!("fencing: the secret `{name}` would be readable in the CIB");
            planner.check(Level::Refused, None, what, "use an agent that needs only a password");
        }
    }
    for at in [0, 1] {
        check_parameters(planner, at);
    }
    // A lost node is noticed after the token timeout and the consensus timeout, which is 1.2 times as long.
    let noticed = (spec.corosync.token * 11 / 5).as_secs();
    let latest = noticed + RANDOM_DELAY + PRIORITY_DELAY + POWER_OFF;
    if latest > DRBD_WAITS {
        let what = format!("a lost node would be fenced after up to {latest} s, but DRBD waits only {DRBD_WAITS} s");
        planner.check(Level::Refused, None, what, "a shorter `token` under `[corosync]`");
    } else if is_new {
        let what = format!("a lost node is fenced after {noticed} to {latest} s, before its service starts elsewhere");
        planner.check(Level::Note, None, what, "for less: a shorter `token` under `[corosync]`");
    }
}

/// Compares the device of a node with the metadata of the agent on the other node. Agents ignore unknown parameters.
fn check_parameters(planner: &mut Planner<'_>, at: usize) {
    let (spec, known) = (planner.spec, planner.machines[1 - at].agent.clone());
    let Some(Device { agent, parameters, .. }) = device(planner, at).filter(|_| !known.is_empty()) else { return };
    let node = Some(spec.nodes[at].name.as_str());
    for name in parameters.keys().filter(|name| !name.starts_with("pcmk_")) {
        if known.iter().all(|one| one.name != *name) {
            let fix = format!("correct it in the cluster file; the parameters: man {agent}");
            planner.check(Level::Refused, node, format!("{agent} has no parameter `{name}`"), fix);
        }
    }
    // Pacemaker passes the first three.
    let is_set = |name: &str| {
        ["action", "plug", "port"].contains(&name)
            || parameters.keys().any(|set| set.trim_end_matches("_script") == name)
    };
    for missing in known.iter().filter(|one| one.is_required && !is_set(&one.name) && !is_set(&one.old)) {
        let what = format!("{agent} needs the parameter `{}`", missing.name);
        planner.check(Level::Refused, node, what, "add it under [fencing] in the cluster file");
    }
}

#[cfg(test)]
mod tests {
    use super::port;

    #[test]
    fn an_ipv6_address_is_no_port() {
        assert_eq!(
            ["host", "root@host:2222", "root@[fd00::1]", "[fd00::1]:22"].map(port),
            [None, Some("2222"), None, Some("22")]
        );
    }
}
