//! Configurations that are sound, or broken in one way.

use hatui_test_harness::lab::NODES;

use crate::own_lab::Nodes;

/// What becomes of `app` when its node is lost.
#[derive(Clone, Copy)]
pub(super) enum Expected {
    Recovers,
    Confined,
    /// With a part of the cause.
    StaysDown(&'static str),
}

/// A cluster. It has a working fence device for each node, unless a command changes that.
pub(super) struct Case {
    pub name: &'static str,
    pub expected: Expected,
    /// The top-level resource that contains `app`.
    pub service: &'static str,
    pub nodes: Nodes,
    pub lost: &'static str,
    pub stops_third_node: bool,
    /// Shell commands on the second node: before the resources are configured, and when they run.
    pub before: &'static str,
    pub after: &'static str,
    pub is_quick: bool,
    options: &'static [(&'static str, &'static str)],
    resources: String,
    constraints: String,
    /// Other sections of the configuration.
    sections: String,
}

impl Case {
    fn new(name: &'static str, expected: Expected) -> Self {
        Self {
            name,
            expected,
            service: "app",
            nodes: Nodes::Two,
            lost: NODES[0],
            stops_third_node: false,
            before: "",
            after: "",
            is_quick: false,
            options: &[],
            resources: dummy("app", ""),
            constraints: String::new(),
            sections: String::new(),
        }
    }

    pub(super) fn configuration(&self) -> String {
        let Self { service, lost, resources, constraints, sections, .. } = self;
        let options = pairs("cib-bootstrap-options", &[self.options, &[("stonith-max-attempts", "1")]].concat());
        let options = format!("<cluster_property_set id='cib-bootstrap-options'>{options}</cluster_property_set>");
        let start = format!("<rsc_location id='start' rsc='{service}' node='{lost}' score='5000'/>");
        format!(
            "<configuration><crm_config>{options}</crm_config><resources>{resources}</resources>\
             <constraints>{start}{constraints}</constraints>{sections}</configuration>"
        )
    }
}

fn pairs(owner: &str, pairs: &[(&str, &str)]) -> String {
    pairs
        .iter()
        .map(|(name, value)| format!("<nvpair id='{owner}-{name}' name='{name}' value='{value}'/>"))
        .collect::<Vec<_>>()
        .concat()
}

fn set(kind: &str, owner: &str, name: &str, value: &str) -> String {
    format!("<{kind} id='{owner}-{kind}'>{}</{kind}>", pairs(owner, &[(name, value)]))
}

fn dummy(id: &str, inside: &str) -> String {
    format!("<primitive id='{id}' class='ocf' provider='pacemaker' type='Dummy'>{inside}</primitive>")
}

fn location(id: &str, resource: &str, node: u8, score: &str) -> String {
    format!("<rsc_location id='{id}' rsc='{resource}' node='ha-node-{node}' score='{score}'/>")
}

/// `app` runs where the clone `db-clone` of an agent is promoted.
fn with_database(case: Case, provider: &str, agent: &str) -> Case {
    let promotable = set("meta_attributes", "db-clone", "promotable", "true");
    let monitor = "<operations><op id='db-monitor' name='monitor' interval='60s' role='Promoted'/></operations>";
    let primitive =
        format!("<primitive id='db' class='ocf' provider='{provider}' type='{agent}'>{monitor}</primitive>");
    let constraints = "<rsc_location id='db-start' rsc='db-clone' node='ha-node-1' role='Promoted' score='5000'/>\
        <rsc_colocation id='with-db' rsc='app' with-rsc='db-clone' with-rsc-role='Promoted' score='INFINITY'/>\
        <rsc_order id='after-db' first='db-clone' first-action='promote' then='app' then-action='start'/>";
    let resources = format!("{}<clone id='db-clone'>{promotable}{primitive}</clone>", case.resources);
    Case { resources, constraints: constraints.to_owned(), ..case }
}

/// `app` in the group `web`, after `base`.
fn in_group(case: Case) -> Case {
    Case {
        service: "web",
        resources: format!("<group id='web'>{}{}</group>", dummy("base", ""), case.resources),
        ..case
    }
}

/// `app` and `base` in one resource set.
fn with_set(case: Case) -> Case {
    let members = "<resource_set id='both'><resource_ref id='base'/><resource_ref id='app'/></resource_set>";
    let constraints = format!("<rsc_colocation id='together' score='INFINITY'>{members}</rsc_colocation>");
    Case { resources: dummy("base", "") + &case.resources, constraints, ..case }
}

/// `app` needs 4 of `cpu`, and the second node has this much.
fn with_capacity(case: Case, second: &str) -> Case {
    let node = |n: u8, cpus| {
        format!("<node id='{n}' uname='ha-node-{n}'>{}</node>", set("utilization", &format!("node-{n}"), "cpu", cpus))
    };
    let sections = format!("<nodes>{}{}</nodes>", node(1, "4"), node(2, second));
    let resources = dummy("app", &set("utilization", "app", "cpu", "4"));
    Case { options: &[("placement-strategy", "utilization")], resources, sections, ..case }
}

fn with_levels(case: Case, target: &str, devices: &[&str]) -> Case {
    let level =
        |(index, device)| format!("<fencing-level id='level-{index}' {target} index='{index}' devices='{device}'/>");
    let levels: Vec<String> = (1..).zip(devices).map(level).collect();
    Case { sections: format!("<fencing-topology>{}</fencing-topology>", levels.concat()), ..case }
}

/// `app` runs only where the attribute `pingd` is set.
fn with_rule(case: Case, before: &'static str) -> Case {
    let rule =
        "<rule id='no-net' score='-INFINITY'><expression id='unset' attribute='pingd' operation='not_defined'/></rule>";
    Case { before, constraints: format!("<rsc_location id='needs-net' rsc='app'>{rule}</rsc_location>"), ..case }
}

/// An opt-in cluster whose fence devices may run.
fn opt_in(case: Case) -> Case {
    let devices = location("fences-1", "fence-1", 2, "0") + &location("fences-2", "fence-2", 1, "0");
    Case { options: &[("symmetric-cluster", "false")], constraints: devices + &case.constraints, ..case }
}

const BY_NAME: &str = "target='ha-node-1'";
const BY_PATTERN: &str = "target-pattern='^ha-.*1$'";
const LONG_NAME: &str = "crm_resource -r fence-1 -p pcmk_host_list -v ha-node-1.example.net";

pub(super) fn all() -> Vec<Case> {
    [sound(), unfenceable(), without_a_node(), confined(), remote()].into_iter().flatten().collect()
}

fn sound() -> Vec<Case> {
    let case = |name| Case::new(name, Expected::Recovers);
    let ticket = "<rsc_ticket id='at-site' rsc='app' ticket='site'/>".to_owned();
    let host_map =
        "crm_resource -r fence-1 -p pcmk_host_map -v ha-node-1:7 && crm_resource -r fence-1 -d pcmk_host_list";
    let ignores_quorum = Case { options: &[("no-quorum-policy", "ignore")], ..case("quorum is ignored") };
    vec![
        case("one resource"),
        in_group(case("a group")),
        Case { is_quick: true, ..with_database(case("a promotable clone"), "pacemaker", "Stateful") },
        with_set(case("a resource set")),
        with_capacity(case("enough capacity"), "4"),
        Case { before: "crm_ticket --ticket site --grant --force", constraints: ticket, ..case("a granted ticket") },
        with_rule(
            case("a rule that both nodes meet"),
            "attrd_updater -n pingd -U 1 && attrd_updater -n pingd -U 1 -N ha-node-1",
        ),
        opt_in(Case { constraints: location("second", "app", 2, "0"), ..case("opt-in on both nodes") }),
        with_levels(case("a level by name"), BY_NAME, &["fence-1"]),
        with_levels(case("levels by pattern, of which the second works"), BY_PATTERN, &["fence-2", "fence-1"]),
        Case { after: host_map, ..case("a host map") },
        Case { after: "crm_resource -r fence-1 -d pcmk_host_list", ..case("a device that lists its nodes itself") },
        Case { options: &[("stonith-enabled", "false")], ..case("fencing is disabled") },
        Case {
            after: LONG_NAME,
            resources: dummy("app", &set("meta_attributes", "app", "requires", "quorum")),
            ..case("a resource that needs no fencing")
        },
        Case { nodes: Nodes::Three, after: "crm_standby -N ha-node-2 -v on", ..case("one of three nodes in standby") },
        Case { nodes: Nodes::Three, stops_third_node: true, ..ignores_quorum },
    ]
}

fn unfenceable() -> Vec<Case> {
    let case = |name, cause| Case::new(name, Expected::StaysDown(cause));
    let other_map = "crm_resource -r fence-1 -p pcmk_host_map -v node1:7 && crm_resource -r fence-1 -d pcmk_host_list";
    let broken = "for a in reboot off monitor; do crm_resource -r fence-1 -p pcmk_${a}_action -v none; done";
    let deleted = "for n in 1 2; do cibadmin --delete --xml-text \"<primitive id='fence-$n'/>\"; done";
    vec![
        Case {
            after: LONG_NAME,
            is_quick: true,
            ..case("a device with the long name", "fence-1 lists ha-node-1.example.net")
        },
        Case { after: other_map, ..case("a host map with another name", "no fence device lists ha-node-1") },
        Case {
            after: "crm_resource -r fence-1 --meta -p target-role -v Stopped",
            ..case("a disabled device", "fence-1 disabled")
        },
        Case {
            constraints: location("wrong-node", "fence-1", 2, "-INFINITY"),
            ..case("a banned device", "fence-1 banned")
        },
        Case { after: broken, ..case("a device that fails", "fence-1 failed on ha-node-2") },
        Case { after: deleted, ..case("no device", "no fence device") },
        with_levels(case("a level with the wrong device", "fencing level 1"), BY_NAME, &["fence-2"]),
        with_levels(
            case("a level by pattern with the wrong device", "fencing level 1"),
            BY_PATTERN,
            &["fence-1,fence-2"],
        ),
    ]
}

fn without_a_node() -> Vec<Case> {
    let case = |name, cause| Case::new(name, Expected::StaysDown(cause));
    let no_score = "attrd_updater -n master-db --update=-INFINITY";
    let no_agent = "rm /usr/lib/ocf/resource.d/pacemaker/Stateful";
    let ban_base = "crm_resource --ban -r base -N ha-node-2";
    let after_base = location("base-start", "base", 1, "5000") + "<rsc_order id='after-base' first='base' then='app'/>";
    let apart = location("base-start", "base", 2, "5000")
        + "<rsc_colocation id='apart' rsc='app' with-rsc='base' score='-INFINITY'/>";
    let two = || dummy("base", "") + &dummy("app", "");
    let unhealthy = Case { after: "attrd_updater -n '#health-disk' -U red", ..case("a red node", "node health red") };
    vec![
        with_database(
            Case { after: no_score, ..case("a standby without a promotion score", "no promotion score") },
            "pacemaker",
            "Stateful",
        ),
        with_database(
            Case { before: no_agent, is_quick: true, ..case("a missing agent", "rc 5 (not installed)") },
            "pacemaker",
            "Stateful",
        ),
        Case { after: "crm_resource --ban -r app -N ha-node-2", ..case("a ban that is left over", "app is banned") },
        with_rule(case("a rule that one node meets", "pingd is not set"), "attrd_updater -n pingd -U 1 -N ha-node-1"),
        Case {
            after: "crm_resource -r app -p fail_start_on -v ha-node-2 && crm_resource --move -r app -N ha-node-2 && \
                    crm_resource --wait && crm_resource --clear -r app",
            ..case("a failed start", "fail count INFINITY")
        },
        with_capacity(case("too little capacity", "app needs 4 of cpu, 2 left"), "2"),
        with_set(Case { after: ban_base, ..case("a banned member of a resource set", "base is banned") }),
        Case {
            resources: two(),
            constraints: after_base,
            after: ban_base,
            ..case("an order after a banned resource", "base is banned")
        },
        Case { resources: two(), constraints: apart, ..case("an anti-colocation", "is kept apart from base") },
        Case {
            after: "crm_resource -r app --meta -p is-managed -v false",
            ..case("an unmanaged resource", "app is unmanaged")
        },
        in_group(Case {
            after: "crm_resource -r app --meta -p is-managed -v false",
            ..case("an unmanaged member", "app is unmanaged")
        }),
        Case { options: &[("node-health-strategy", "migrate-on-red")], ..unhealthy },
        Case {
            after: "crm_standby -N ha-node-2 -v on",
            ..case("the other node in standby", "ha-node-2 is in standby")
        },
        Case { nodes: Nodes::Three, stops_third_node: true, ..case("two of three nodes", "quorum would be lost") },
    ]
}

fn confined() -> Vec<Case> {
    let case = |name| Case::new(name, Expected::Confined);
    let rule = "<rule id='elsewhere' score='-INFINITY'><expression id='other' attribute='#uname' operation='ne' value='ha-node-1'/></rule>";
    vec![
        Case { constraints: location("not-there", "app", 2, "-INFINITY"), ..case("a ban of the administrator") },
        Case {
            constraints: format!("<rsc_location id='only-here' rsc='app'>{rule}</rsc_location>"),
            ..case("a rule with the name of the node")
        },
        opt_in(case("opt-in on one node")),
    ]
}

/// The third node is a Remote node, and `app` runs there.
fn with_remote(case: Case) -> Case {
    let monitor = "<operations><op id='remote-monitor' name='monitor' interval='2s' timeout='4s'/>\
        <op id='remote-start' name='start' interval='0' timeout='4s'/></operations>";
    let connection =
        format!("<primitive id='ha-node-3' class='ocf' provider='pacemaker' type='remote'>{monitor}</primitive>");
    let constraints = case.constraints + &location("next", "app", 2, "100");
    Case { nodes: Nodes::TwoAndRemote, lost: NODES[2], resources: connection + &case.resources, constraints, ..case }
}

fn remote() -> Vec<Case> {
    let no_device = "cibadmin --delete --xml-text \"<primitive id='fence-3'/>\"";
    let banned = location("not-1", "app", 1, "-INFINITY") + &location("not-2", "app", 2, "-INFINITY");
    let only_remote = location("not-2", "app", 2, "-INFINITY") + &location("connection-start", "ha-node-3", 1, "5000");
    let unfenceable = Expected::StaysDown("no fence device lists ha-node-3");
    vec![
        with_remote(Case::new("a Remote node", Expected::Recovers)),
        with_remote(Case {
            after: no_device,
            is_quick: true,
            ..Case::new("a Remote node without a device", unfenceable)
        }),
        with_remote(Case { constraints: banned, ..Case::new("only on a Remote node", Expected::Confined) }),
        Case {
            lost: NODES[0],
            ..with_remote(Case {
                constraints: only_remote,
                ..Case::new("to a Remote node, whose connection moves too", Expected::Recovers)
            })
        },
    ]
}
