//! Random clusters. The nodes are `n0` to `n4`; the service `fs0` mounts the volume `vol0`.

use std::fmt::Write as _;

use hatui_sim::Scenario;
use hatui_test_harness::random_cib::Rng;

#[derive(Debug, Clone)]
#[expect(clippy::struct_excessive_bools, reason = "each is so or not by itself")]
pub(super) struct Shape {
    pub(super) nodes: usize,
    pub(super) volumes: Vec<Volume>,
    pub(super) drbd_84: bool,
    pub(super) qdevice: bool,
    pub(super) sbd: bool,
    pub(super) starts_at_boot: bool,
}

#[derive(Debug, Clone)]
pub(super) struct Volume {
    pub(super) nodes: Vec<usize>,
    pub(super) protection: Protection,
}

/// What keeps an old copy from being promoted. Without any, a cluster loses writes whatever hatui does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Protection {
    FenceHandler,
    QuorumAndFenceHandler,
    QuorumAndRedundancy,
}

/// The nodes that a text names.
pub(super) fn nodes_in(text: &str) -> Vec<usize> {
    numbered(text, "n")
}

/// The numbers of the words such as `vol0` in a text.
pub(super) fn numbered(text: &str, prefix: &str) -> Vec<usize> {
    text.split(|c: char| !c.is_alphanumeric()).filter_map(|word| word.strip_prefix(prefix)?.parse().ok()).collect()
}

/// `count` different nodes, in ascending order.
pub(super) fn some_nodes(rng: &mut Rng, nodes: usize, count: usize) -> Vec<usize> {
    let mut chosen: Vec<_> = (0..nodes).collect();
    while chosen.len() > count {
        chosen.remove(rng.below(chosen.len()));
    }
    chosen
}

impl Shape {
    /// DRBD 9 with one volume, and a stack that is started by hand.
    pub(super) fn plain(nodes: usize, copies: &[usize]) -> Self {
        let volumes = vec![Volume { nodes: copies.to_vec(), protection: Protection::FenceHandler }];
        Self { nodes, volumes, drbd_84: false, qdevice: false, sbd: false, starts_at_boot: false }
    }

    pub(super) fn random(rng: &mut Rng) -> Self {
        let nodes = [2, 2, 2, 2, 3, 3, 3, 3, 4, 5][rng.below(10)];
        let drbd_84 = rng.once_in(3);
        let most_copies = if drbd_84 { 2 } else { nodes };
        let volumes = (0..=usize::from(rng.once_in(3))).map(|_| Volume::random(rng, nodes, most_copies)).collect();
        let qdevice = matches!(nodes, 2 | 4) && rng.once_in(3);
        Self { nodes, volumes, drbd_84, qdevice, sbd: rng.once_in(3), starts_at_boot: rng.once_in(2) }
    }

    pub(super) fn scenario(&self) -> Scenario {
        let Self { nodes, drbd_84, qdevice, sbd, starts_at_boot, .. } = *self;
        let mut text = format!(
            "about = ''\ntwo_node = {}\nqdevice = {qdevice}\nsbd = {sbd}\nstarts_at_boot = {starts_at_boot}\n\
             drbd_84 = {drbd_84}\ntoken_ms = 1650\nconsensus_ms = 1980\nboot_seconds = 25\nfence_retry_seconds = 60\n\
             fails_with = {{}}\ntakes_ms.'ocf:linbit:drbd' = {{ start = 1400, stop = 600, promote = 420, demote = 350 }}\n\
             configuration = \"{}\"\n{}",
            nodes == 2 && !qdevice,
            self.configuration(),
            if sbd { "fence = []\n" } else { "" },
        );
        for node in 0..nodes {
            let _ = writeln!(
                text,
                "[[node]]\nname = 'n{node}'\naddresses = ['10.0.1.1{node}']\nreplication = '10.0.2.1{node}'"
            );
            if !sbd {
                let _ = writeln!(text, "[[fence]]\ndevice = 'power{node}'\ntarget = 'n{node}'\ntakes_ms = 3000");
            }
        }
        for (number, volume) in self.volumes.iter().enumerate() {
            text += &volume.table(number);
        }
        Scenario::from_toml(&text).unwrap()
    }

    fn configuration(&self) -> String {
        let mut nodes = String::new();
        let mut resources = String::new();
        let mut constraints = String::new();
        if self.sbd {
            resources += "<primitive id='sbd' class='stonith' type='fence_sbd'/>";
        }
        for node in 0..self.nodes {
            let _ = write!(nodes, "<node id='{}' uname='n{node}'/>", node + 1);
            if !self.sbd {
                let hosts = pairs("instance_attributes", &format!("power{node}-a"), &format!("pcmk_host_list=n{node}"));
                let _ = write!(
                    resources,
                    "<primitive id='power{node}' class='stonith' type='fence_ipmilan'>{hosts}</primitive>"
                );
            }
        }
        for (number, volume) in self.volumes.iter().enumerate() {
            resources += &volume.resources(number);
            constraints += &volume.constraints(number, self.nodes);
        }
        let options = format!("cluster-name=laws stonith-enabled=true have-watchdog={}", self.sbd);
        format!(
            "<configuration><crm_config>{}</crm_config><nodes>{nodes}</nodes><resources>{resources}</resources>\
             <constraints>{constraints}</constraints><rsc_defaults>{}</rsc_defaults></configuration>",
            pairs("cluster_property_set", "options", &options),
            pairs("meta_attributes", "defaults", "resource-stickiness=100"),
        )
    }
}

impl Volume {
    fn random(rng: &mut Rng, nodes: usize, most_copies: usize) -> Self {
        let copies = [2, 3, 3, nodes][rng.below(4)].min(most_copies);
        let protection = match rng.below(4) {
            0 | 1 if copies > 2 => Protection::QuorumAndRedundancy,
            2 if copies > 2 => Protection::QuorumAndFenceHandler,
            _ => Protection::FenceHandler,
        };
        Self { nodes: some_nodes(rng, nodes, copies), protection }
    }

    fn table(&self, number: usize) -> String {
        let nodes: Vec<_> = self.nodes.iter().map(|node| format!("n{node}")).collect();
        let protection = match self.protection {
            Protection::FenceHandler => "fencing = 'resource-and-stonith'",
            Protection::QuorumAndFenceHandler => "fencing = 'resource-and-stonith'\nquorum = 'majority'",
            Protection::QuorumAndRedundancy => {
                "fencing = 'dont-care'\nquorum = 'majority'\nquorum_minimum_redundancy = '2'"
            }
        };
        format!(
            "[[drbd]]\nname = 'vol{number}'\nnodes = {nodes:?}\nminor = {number}\nport = 778{number}\n\
             backing = '/dev/vg/vol{number}'\nsize_kib = 8192\nrate_kib = 1024\nwrites_kib = 0\nactivity_log_kib = 4096\n\
             {protection}\n"
        )
    }

    fn resources(&self, number: usize) -> String {
        let meta = format!("promotable=true notify=true clone-max={}", self.nodes.len());
        format!(
            "<clone id='clone{number}'>{}<primitive id='vol{number}' class='ocf' provider='linbit' type='drbd'>{}\
             <operations><op id='promoted{number}' name='monitor' interval='15s' role='Promoted'/>\
             <op id='unpromoted{number}' name='monitor' interval='20s' role='Unpromoted'/></operations></primitive></clone>\
             <primitive id='fs{number}' class='ocf' provider='heartbeat' type='Filesystem'>{}</primitive>",
            pairs("meta_attributes", &format!("clone{number}-m"), &meta),
            pairs("instance_attributes", &format!("agent{number}-a"), &format!("drbd_resource=vol{number}")),
            pairs(
                "instance_attributes",
                &format!("fs{number}-a"),
                &format!("device=/dev/drbd{number} directory=/srv/{number} fstype=ext4")
            ),
        )
    }

    fn constraints(&self, number: usize, nodes: usize) -> String {
        let mut xml = format!(
            "<rsc_colocation id='with{number}' score='INFINITY' rsc='fs{number}' with-rsc='clone{number}' with-rsc-role='Promoted'/>\
             <rsc_order id='after{number}' first='clone{number}' first-action='promote' then='fs{number}' then-action='start'/>"
        );
        for node in (0..nodes).filter(|node| !self.nodes.contains(node)) {
            let _ = write!(
                xml,
                "<rsc_location id='ban{number}{node}' rsc='clone{number}' node='n{node}' score='-INFINITY'/>"
            );
        }
        xml
    }
}

/// A set of the CIB, from `NAME=VALUE` words.
fn pairs(kind: &str, id: &str, assignments: &str) -> String {
    let mut xml = format!("<{kind} id='{id}'>");
    for (name, value) in assignments.split(' ').filter_map(|word| word.split_once('=')) {
        let _ = write!(xml, "<nvpair id='{id}-{name}' name='{name}' value='{value}'/>");
    }
    format!("{xml}</{kind}>")
}
