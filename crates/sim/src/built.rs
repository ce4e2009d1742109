//! The scenario of a cluster that the wizard has built: its nodes and its service, and nothing else.

use super::Scenario;
use super::pacemaker::xml::Element;
use super::scenario::{DrbdFencing, FenceSpec, NodeSpec};

const FENCING_MS: u64 = 3200;

/// The fencing delays of a pair, in seconds.
#[derive(Debug, Default)]
pub struct BuiltDelays {
    /// `priority-fencing-delay`.
    pub priority: u32,
    /// `pcmk_delay_max` of each device.
    pub random: u32,
    /// `pcmk_delay_base` of the first device.
    pub fixed: u32,
}

#[derive(Debug)]
pub struct BuiltNode {
    pub name: String,
    /// One address for each link.
    pub addresses: Vec<String>,
    pub has_copy: bool,
}

/// A further `Filesystem` resource.
#[derive(Debug)]
pub struct BuiltResource {
    pub id: String,
    pub parameters: Vec<(&'static str, String)>,
}

/// A cluster with one volume.
#[derive(Debug)]
pub struct BuiltCluster<'a> {
    pub name: &'a str,
    pub nodes: Vec<BuiltNode>,
    pub token_ms: u64,
    pub has_qdevice: bool,
    pub delays: BuiltDelays,
    pub fence_agent: &'a str,
    pub volume: &'a str,
    pub group: String,
    pub size: u64,
    pub mount: &'a str,
    pub filesystem: &'a str,
    pub has_drbd_84: bool,
    pub address: Option<String>,
    /// What stands between the address and the units.
    pub resources: Vec<BuiltResource>,
    pub units: Vec<&'a str>,
}

impl BuiltCluster<'_> {
    /// The scenario. Its agents and machines take as long as those of `two-nodes`.
    pub fn scenario(&self) -> Option<Scenario> {
        let mut scenario = Scenario::named("two-nodes")?;
        scenario.two_node = self.nodes.len() == 2 && !self.has_qdevice;
        scenario.qdevice = self.has_qdevice;
        scenario.wait_for_all = self.nodes.len() == 2;
        (scenario.token_ms, scenario.consensus_ms) = (self.token_ms, self.token_ms * 6 / 5);
        scenario.drbd_84 = self.has_drbd_84;
        scenario.fails_with.clear();
        scenario.node = self.nodes.iter().map(BuiltNode::spec).collect();
        scenario.fence = self.nodes.iter().map(BuiltNode::fence_device).collect();
        scenario.fence.first_mut()?.delay_ms = u64::from(self.delays.fixed) * 1000;
        let drbd = scenario.drbd.first_mut()?;
        self.volume.clone_into(&mut drbd.name);
        "/dev/vdb".clone_into(&mut drbd.backing);
        drbd.nodes = self.nodes.iter().filter(|node| node.has_copy).map(|node| node.name.clone()).collect();
        drbd.fencing = (drbd.nodes.len() == 2).then_some(DrbdFencing::ResourceAndStonith);
        drbd.size_kib = self.size / 1024;
        drbd.activity_log_kib = drbd.activity_log_kib.min(drbd.size_kib);
        let configuration = &mut scenario.configuration;
        let options = &mut configuration.child_mut("crm_config").child_mut("cluster_property_set").children;
        options.iter_mut().find(|pair| pair.get("name") == Some("cluster-name"))?.set("value", self.name);
        let priority = format!("{}s", self.delays.priority);
        options.push(Element::new(
            "nvpair",
            &[("id", "priority-delay"), ("name", "priority-fencing-delay"), ("value", &priority)],
        ));
        if self.delays.priority > 0 {
            let defaults =
                attributes("meta_attributes", "rsc-options", &[("priority", "1"), ("resource-stickiness", "100")]);
            configuration.child_mut("rsc_defaults").children = vec![defaults];
        }
        configuration.child_mut("nodes").children = (self.nodes.iter().zip(1_u32..))
            .map(|(node, id)| Element::new("node", &[("id", &id.to_string()), ("uname", &node.name)]))
            .collect();
        let devices = scenario.fence.iter().map(|device| self.fence_resource(device));
        configuration.child_mut("resources").children = devices.chain([self.drbd_clone(), self.group()]).collect();
        configuration.child_mut("constraints").children = self.constraints();
        Some(scenario)
    }

    fn id(&self, part: &str) -> String {
        format!("{}-{part}", self.volume)
    }

    fn fence_resource(&self, device: &FenceSpec) -> Element {
        let delay = format!("{}s", device.delay_ms / 1000);
        let random = format!("{}s", self.delays.random);
        let mut parameters =
            vec![("pcmk_host_list", device.target.as_str()), ("pcmk_delay_base", &delay), ("pcmk_delay_max", &random)];
        parameters.retain(|(_, value)| *value != "0s");
        primitive(&device.device, "stonith", self.fence_agent, &parameters)
    }

    fn drbd_clone(&self) -> Element {
        let mut drbd = primitive(&self.id("drbd"), "ocf:linbit", "drbd", &[("drbd_resource", self.volume)]);
        let operations = drbd.child_mut("operations");
        operations.child_mut("op").set("role", "Unpromoted");
        let mut promoted = monitor(&self.id("drbd"), "15s");
        promoted.set("role", "Promoted");
        operations.children.push(promoted);
        let id = self.id("clone");
        let meta = [("promotable", "true"), ("promoted-max", "1"), ("clone-max", "2"), ("notify", "true")];
        Element::new("clone", &[("id", &id)]).with(attributes("meta_attributes", &id, &meta)).with(drbd)
    }

    fn group(&self) -> Element {
        let mount = [("device", "/dev/drbd0"), ("directory", self.mount), ("fstype", self.filesystem)];
        let mut group = Element::new("group", &[("id", &self.group)]);
        group.children.push(primitive(&self.id("fs"), "ocf:heartbeat", "Filesystem", &mount));
        if let Some(address) = &self.address {
            group.children.push(primitive(&self.id("ip"), "ocf:heartbeat", "IPaddr2", &[("ip", address)]));
        }
        for resource in &self.resources {
            let parameters: Vec<_> = resource.parameters.iter().map(|(name, value)| (*name, value.as_str())).collect();
            group.children.push(primitive(&resource.id, "ocf:heartbeat", "Filesystem", &parameters));
        }
        for unit in self.units.iter().map(|unit| unit.trim_end_matches(".service")) {
            group.children.push(primitive(&self.id(unit), "systemd", unit, &[]));
        }
        group
    }

    fn constraints(&self) -> Vec<Element> {
        let group = &self.group;
        let clone = &self.id("clone");
        let mut constraints = Vec::new();
        for node in &self.nodes {
            constraints.push(node.ban(&node.fence_device().device));
            if !node.has_copy {
                constraints.extend([node.ban(clone), node.ban(group)]);
            }
        }
        constraints.push(Element::new(
            "rsc_colocation",
            &[
                ("id", &self.id("with-drbd")),
                ("score", "INFINITY"),
                ("rsc", group),
                ("with-rsc", clone),
                ("with-rsc-role", "Promoted"),
            ],
        ));
        constraints.push(Element::new(
            "rsc_order",
            &[
                ("id", &self.id("after-drbd")),
                ("first", clone),
                ("first-action", "promote"),
                ("then", group),
                ("then-action", "start"),
            ],
        ));
        constraints
    }
}

impl BuiltNode {
    fn spec(&self) -> NodeSpec {
        let replication = self.addresses.last().cloned().unwrap_or_default();
        NodeSpec {
            name: self.name.clone(),
            addresses: self.addresses.clone(),
            replication,
            lacks: Vec::new(),
            config_version: None,
            uuid: None,
        }
    }

    fn fence_device(&self) -> FenceSpec {
        FenceSpec {
            device: format!("fence-{}", self.name),
            target: self.name.clone(),
            takes_ms: FENCING_MS,
            delay_ms: 0,
            is_miswired: false,
        }
    }

    fn ban(&self, resource: &str) -> Element {
        let id = format!("{resource}-not-on-{}", self.name);
        Element::new("rsc_location", &[("id", &id), ("rsc", resource), ("score", "-INFINITY"), ("node", &self.name)])
    }
}

/// A monitored resource. `standard` is its class, with the provider if it has one: `ocf:heartbeat`.
fn primitive(id: &str, standard: &str, agent: &str, parameters: &[(&str, &str)]) -> Element {
    let mut resource = Element::new("primitive", &[("id", id)]);
    for (key, value) in ["class", "provider"].into_iter().zip(standard.split(':')) {
        resource.set(key, value);
    }
    resource.set("type", agent);
    resource
        .with(attributes("instance_attributes", id, parameters))
        .with(Element::new("operations", &[]).with(monitor(id, "10s")))
}

fn monitor(resource: &str, interval: &str) -> Element {
    Element::new(
        "op",
        &[("name", "monitor"), ("interval", interval), ("id", &format!("{resource}-monitor-{interval}"))],
    )
}

fn attributes(kind: &str, owner: &str, pairs: &[(&str, &str)]) -> Element {
    let id = format!("{owner}-{kind}");
    pairs.iter().fold(Element::new(kind, &[("id", &id)]), |set, (name, value)| {
        set.with(Element::new("nvpair", &[("id", &format!("{id}-{name}")), ("name", name), ("value", value)]))
    })
}
