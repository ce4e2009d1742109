//! Situations, derived from the same small cluster, with the answer for one node.
//!
//! Three nodes. `web` runs on ha-node-1, the group `shop` (`fs`, `app`) too; `db` is a promotable clone, promoted there and
//! unpromoted on ha-node-2. The scheduler would not move anything.

use std::sync::Arc;

use hatui_action::forecast::why::answer::{FurtherEvidence, explain};
use hatui_action::forecast::why::cause::Reason;
use hatui_action::situation::Situation;
use hatui_model::model::reports::observation::Observed;
use hatui_model::model::{
    Ban, CloneSet, Colocation, Count, FailCount, Group, Item, Location, NodeName, NodeScore, PacemakerStatus,
    PreviewOutput, Primitive, Relations, ResourceConfig, ResourceId, Role, Score, SimulatedStatus, Simulation,
    StartOrder, Text,
};

use crate::support::situations::named;

const NODES: [&str; 3] = ["ha-node-1", "ha-node-2", "ha-node-3"];

fn running(id: &str, role: Role, node: &str) -> Primitive {
    Primitive { role, on: vec![NodeName::new(node)], ..Primitive::named(id, "ocf:heartbeat:Dummy") }
}

/// The cluster, and the result of the scheduler.
struct World {
    status: PacemakerStatus,
    quorate: bool,
    locations: Vec<Location>,
    relations: Relations,
    previewed: PreviewOutput,
}

impl World {
    fn new(status: &PacemakerStatus) -> Self {
        let group = Group {
            id: ResourceId::new("shop"),
            members: vec![running("fs", Role::Started, "ha-node-1"), running("app", Role::Started, "ha-node-1")],
            managed: Some(true),
            disabled: Some(false),
            maintenance: None,
        };
        let instances = vec![
            Item::Primitive(running("db", Role::Promoted, "ha-node-1")),
            Item::Primitive(running("db", Role::Unpromoted, "ha-node-2")),
        ];
        let clone = CloneSet {
            id: ResourceId::new("db-clone"),
            promotable: true,
            instances,
            managed: Some(true),
            disabled: Some(false),
            failed: Some(false),
            maintenance: None,
            target: None,
        };
        let web = Item::Primitive(running("web", Role::Started, "ha-node-1"));
        let device = Item::Primitive(Primitive::named("fence", "stonith:fence_ipmilan"));
        let resources = vec![web, Item::Group(group), Item::Clone(clone), device];
        let status = PacemakerStatus { resources, bans: Vec::new(), fail_counts: Vec::new(), ..status.clone() };
        let mut world = Self {
            status,
            quorate: true,
            locations: Vec::new(),
            relations: Relations::default(),
            previewed: PreviewOutput::default(),
        };
        world.previewed.simulations = vec![Simulation { scores: Some(Vec::new()), ..Simulation::default() }];
        for node in NODES {
            for id in ["web", "fs", "app", "db"] {
                world.score(id, node, Score::Of(if node == "ha-node-1" { 100 } else { 0 }));
            }
        }
        world.promotion("ha-node-1", 10);
        world.promotion("ha-node-2", 5);
        world
    }

    fn scores(&mut self) -> &mut Vec<NodeScore> {
        self.previewed.simulations[0].scores.as_mut().unwrap()
    }

    fn score(&mut self, id: &str, node: &str, score: Score) {
        let one = NodeScore { resource: ResourceId::new(id), node: NodeName::new(node), score, promotion: false };
        self.scores().retain(|old| old.promotion || old.resource != one.resource || old.node != one.node);
        self.scores().push(one);
    }

    fn promotion(&mut self, node: &str, score: i32) {
        let (resource, node) = (ResourceId::new("db"), NodeName::new(node));
        self.scores().retain(|old| !old.promotion || old.node != node);
        self.scores().push(NodeScore { resource, node, score: Score::Of(score), promotion: true });
    }

    fn forbid(&mut self, id: &str, node: &str) {
        self.score(id, node, Score::MinusInfinity);
    }

    fn ban(&mut self, id: &str, resource: &str, node: &str, weight: i64, promoted_only: bool) {
        let (id, resource, node) = (Text::new(id), ResourceId::new(resource), NodeName::new(node));
        self.status.bans.push(Ban { id, resource, node, weight, promoted_only });
    }

    fn colocate(&mut self, resource: &str, with: &str, with_role: Option<Role>, score: Score) {
        let (resource, with) = (ResourceId::new(resource), ResourceId::new(with));
        let id = Text::new("col");
        self.relations.colocations.push(Colocation { id, resource, with, with_role, score });
    }

    fn web(&mut self) -> &mut Primitive {
        let Item::Primitive(web) = &mut self.status.resources[0] else { panic!("web is a primitive") };
        web
    }

    fn shop(&mut self) -> &mut Group {
        let Item::Group(shop) = &mut self.status.resources[1] else { panic!("shop is a group") };
        shop
    }

    /// The answer for a resource on a node: its state and the reasons, with those against a promotion after `unpromoted`.
    fn explanation(mut self, resource: &str, node: &str) -> Vec<String> {
        let mut situation = named("three nodes, healthy");
        let after = SimulatedStatus { members: Vec::new(), resources: self.status.resources.clone() };
        let simulation = &mut self.previewed.simulations[0];
        simulation.after = simulation.after.take().or(Some(after));
        let status = Arc::new(self.status);
        for node in NODES {
            let mut quorum = situation.cluster.state().quorum.clone().unwrap();
            quorum.quorate = Some(self.quorate);
            situation.observe(
                node,
                [
                    Observed::Pacemaker(Arc::clone(&status)),
                    Observed::Quorum(quorum),
                    Observed::Constraints { locations: self.locations.clone(), relations: self.relations.clone() },
                ],
            );
        }
        let current = Situation { cluster: &situation.cluster, now: situation.now };
        let why = explain(current, &ResourceId::new(resource), &self.previewed, &FurtherEvidence::default()).unwrap();
        let place = why.nodes.iter().find(|place| place.node.as_str() == node).unwrap();
        let mut lines: Vec<String> = why.fencing.iter().map(|node| format!("waits for fencing of {node}")).collect();
        lines.push(place.standing.word().to_owned());
        lines.extend(place.reasons.iter().map(Reason::description));
        if !place.unpromoted.is_empty() {
            lines.push("unpromoted".to_owned());
            lines.extend(place.unpromoted.iter().map(Reason::description));
        }
        lines
    }
}

/// ha-node-1 is UNCLEAN; after its fencing, `web` would start on ha-node-2.
fn lose(world: &mut World) {
    let lost = &mut world.status.members[0];
    (lost.online, lost.unclean) = (Some(false), Some(true));
    let mut resources = world.status.resources.clone();
    resources[0] = Item::Primitive(running("web", Role::Started, "ha-node-2"));
    world.previewed.simulations[0].after = Some(SimulatedStatus { members: Vec::new(), resources });
}

#[test]
fn disabled_resource_waits_for_no_fencing() {
    let waits = |target| {
        let mut world = World::new(named("three nodes, healthy").cluster.state().status.as_ref().unwrap());
        lose(&mut world);
        world.status.resources[0] =
            Item::Primitive(Primitive { target, ..Primitive::named("web", "ocf:heartbeat:Dummy") });
        world.explanation("web", "ha-node-2")[0].starts_with("waits for fencing")
    };
    assert_eq!([waits(None), waits(Some(Role::Stopped))], [true, false]);
}

/// A name, the change, the resource and node, and the expected answer.
type Row = (&'static str, fn(&mut World), &'static str, &'static str, &'static [&'static str]);

const ROWS: &[Row] = &[
    ("it runs there", |_| (), "web", "ha-node-1", &["runs"]),
    ("another node has the better score", |_| (), "web", "ha-node-2", &["could", "ha-node-1 is preferred: score 100"]),
    (
        "disabled",
        |world| {
            let web = world.web();
            (web.role, web.target, web.on) = (Role::Stopped, Some(Role::Stopped), Vec::new());
            world.forbid("web", "ha-node-2");
        },
        "web",
        "ha-node-2",
        &["away", "web is disabled: target-role is Stopped"],
    ),
    (
        "disabled, and blocked before its stop: a start is no way out",
        |world| {
            let web = world.web();
            (web.target, web.blocked) = (Some(Role::Stopped), Some(true));
            world.forbid("web", "ha-node-2");
        },
        "web",
        "ha-node-2",
        &["away", "web is blocked until a cleanup"],
    ),
    (
        "colocation with what is promoted elsewhere",
        |world| {
            world.colocate("web", "db-clone", Some(Role::Promoted), Score::Infinity);
            world.forbid("web", "ha-node-2");
        },
        "web",
        "ha-node-2",
        &["follows", "web must run with db-clone (Promoted), which is on ha-node-1"],
    ),
    (
        "colocation with what cannot be promoted there",
        |world| {
            world.colocate("web", "db-clone", Some(Role::Promoted), Score::Infinity);
            world.ban("drbd-fence-by-handler-db", "db-clone", "ha-node-2", -1_000_000, true);
            world.forbid("web", "ha-node-2");
        },
        "web",
        "ha-node-2",
        &["away", "web must run with db-clone (Promoted), which is on ha-node-1"],
    ),
    ("recovery waits for fencing", lose, "web", "ha-node-2", &["waits for fencing of ha-node-1", "starts"]),
    (
        "its node must be fenced",
        lose,
        "web",
        "ha-node-1",
        &["waits for fencing of ha-node-1", "runs", "node UNCLEAN (offline)"],
    ),
    (
        "apart from what runs there",
        |world| {
            world.colocate("web", "db-clone", None, Score::MinusInfinity);
            world.forbid("web", "ha-node-2");
        },
        "web",
        "ha-node-2",
        &["away", "web is kept apart from db-clone, which is there"],
    ),
    (
        "what must run with it is banned",
        |world| {
            world.colocate("web", "shop", None, Score::Infinity);
            world.ban("no-web", "web", "ha-node-3", -1_000_000, false);
            world.forbid("fs", "ha-node-3");
        },
        "shop",
        "ha-node-3",
        &["away", "web must run with shop, and web is banned there"],
    ),
    (
        "order after what does not run",
        |world| {
            let web = world.web();
            (web.role, web.on) = (Role::Stopped, Vec::new());
            let (id, first, then) = (Text::new("order"), ResourceId::new("web"), ResourceId::new("shop"));
            world.relations.orders.push(StartOrder { id, first, promoted: false, then });
        },
        "shop",
        "ha-node-2",
        &["away", "shop starts after web, which does not run"],
    ),
    (
        "a ban weighs more than failures and standby",
        |world| {
            world.ban("cli-ban-web-on-ha-node-2", "web", "ha-node-2", -1_000_000, false);
            world.status.members[1].standby = Some(true);
            world.status.fail_counts.push(FailCount {
                resource: ResourceId::new("web"),
                node: NodeName::new("ha-node-2"),
                count: Count::Of(3),
                threshold: Some(Count::Of(3)),
                last_failure: None,
            });
            world.forbid("web", "ha-node-2");
        },
        "web",
        "ha-node-2",
        &["away", "web is banned there", "web failed there (fail count 3, migration-threshold 3)", "node standby"],
    ),
    (
        "failures weigh more than a colocation",
        |world| {
            world.colocate("web", "db-clone", Some(Role::Promoted), Score::Infinity);
            world.status.fail_counts.push(FailCount {
                resource: ResourceId::new("web"),
                node: NodeName::new("ha-node-2"),
                count: Count::Of(3),
                threshold: Some(Count::Of(3)),
                last_failure: None,
            });
            world.forbid("web", "ha-node-2");
        },
        "web",
        "ha-node-2",
        &[
            "away",
            "web failed there (fail count 3, migration-threshold 3)",
            "web must run with db-clone (Promoted), which is on ha-node-1",
        ],
    ),
    (
        "a ban that the scores contradict is no reason",
        |world| world.ban("old", "web", "ha-node-2", -1_000_000, false),
        "web",
        "ha-node-2",
        &["could", "ha-node-1 is preferred: score 100"],
    ),
    (
        "a preference and stickiness",
        |world| {
            world.locations.push(Location {
                id: Text::new("home"),
                resource: Some(ResourceId::new("web")),
                node: Some(NodeName::new("ha-node-1")),
                score: Some(Score::Of(50)),
                role: None,
                ends: None,
            });
            let meta = [(Text::new("resource-stickiness"), Text::new("50"))].into();
            let configured = ResourceConfig { meta, ..ResourceConfig::default() };
            world.previewed.skeleton.resources.insert(ResourceId::new("web"), configured);
        },
        "web",
        "ha-node-2",
        &[
            "could",
            "web prefers ha-node-1: score 50",
            "web stays on ha-node-1: resource-stickiness 50",
            "ha-node-1 is preferred: score 100",
        ],
    ),
    ("no quorum", |world| world.quorate = false, "web", "ha-node-2", &["away", "no quorum"]),
    (
        "the first member of a group that is kept away is named",
        |world| {
            let app = &mut world.shop().members[1];
            (app.role, app.on) = (Role::Stopped, Vec::new());
            world.status.fail_counts.push(FailCount {
                resource: ResourceId::new("app"),
                node: NodeName::new("ha-node-1"),
                count: Count::Infinity,
                threshold: Some(Count::Infinity),
                last_failure: None,
            });
            world.forbid("app", "ha-node-1");
        },
        "shop",
        "ha-node-1",
        &["away", "app failed there (fail count INFINITY, migration-threshold INFINITY)"],
    ),
    (
        "not promoted: another instance has the better score",
        |_| (),
        "db-clone",
        "ha-node-2",
        &["runs", "unpromoted", "db is promoted on ha-node-1: promotion score 10 there, 5 here"],
    ),
    (
        "not promoted: DRBD's handler forbids it",
        |world| world.ban("drbd-fence-by-handler-db", "db-clone", "ha-node-2", -1_000_000, true),
        "db-clone",
        "ha-node-2",
        &[
            "runs",
            "unpromoted",
            "db-clone (Promoted) is banned there",
            "db is promoted on ha-node-1: promotion score 10 there, 5 here",
        ],
    ),
    (
        "a score that nothing explains",
        |world| world.forbid("web", "ha-node-2"),
        "web",
        "ha-node-2",
        &["away", "the scheduler gives no reason: score -INFINITY"],
    ),
    (
        "no scores: no invented reasons",
        |world| world.previewed.simulations[0].scores = None,
        "web",
        "ha-node-2",
        &["unknown"],
    ),
];

#[test]
fn each_situation_has_expected_reasons() {
    let base = named("three nodes, healthy");
    let status = base.cluster.state().status.clone().unwrap();
    for (name, change, resource, node, expected) in ROWS {
        let mut world = World::new(&status);
        change(&mut world);
        assert_eq!(world.explanation(resource, node), *expected, "{name}");
    }
}
