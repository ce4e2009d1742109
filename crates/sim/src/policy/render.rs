//! The output of `crm_simulate --output-as=xml` of Pacemaker 2.1.5.

use super::super::pacemaker::xml::Element;
use super::cluster::{INFINITY, NodeIx, RscIx, RscKind, SimRole, WorkingSet};
use super::graph::{ActionTask, Graph};
use super::summary::{SummaryLine, changes};

/// The current nodes and resources.
pub(super) fn status(cluster: &WorkingSet, name: &str) -> Element {
    let mut nodes = Element::new("nodes", &[]);
    for (at, node) in cluster.nodes.iter().enumerate() {
        let primitives = cluster.rscs.iter().filter(|rsc| rsc.kind == RscKind::Primitive);
        let running = primitives.filter(|rsc| rsc.running.contains(&at)).count();
        let bool_text = |flag: bool| if flag { "true" } else { "false" };
        let mut element = Element::new(
            "node",
            &[
                ("name", &node.name),
                ("id", &node.id),
                ("online", bool_text(node.online)),
                ("standby", bool_text(node.standby)),
                ("standby_onfail", "false"),
                ("maintenance", bool_text(node.maintenance)),
                ("pending", bool_text(node.pending)),
                ("unclean", bool_text(node.unclean)),
                ("health", "green"),
            ],
        );
        if node.online {
            element.set("feature_set", node.feature_set.as_deref().unwrap_or("<3.15.1"));
        }
        for (key, value) in [
            ("shutdown", bool_text(node.shutdown)),
            ("expected_up", bool_text(node.expected_up)),
            ("is_dc", bool_text(node.dc)),
            ("resources_running", running.to_string().as_str()),
            ("type", "member"),
        ] {
            element.set(key, value);
        }
        nodes.children.push(element);
    }
    let mut resources = Element::new("resources", &[]);
    let visible = cluster.tops.iter().filter(|top| !hidden(cluster, **top));
    resources.children = visible.map(|top| resource(cluster, *top)).collect();
    Element::new(name, &[]).with(nodes).with(resources)
}

/// The scores for placement and promotion (`--show-scores`).
pub(super) fn scores(cluster: &WorkingSet) -> Element {
    let score_text = |score: i32| match score.abs() {
        INFINITY.. if score < 0 => "-INFINITY".to_owned(),
        INFINITY.. => "INFINITY".to_owned(),
        _ => score.to_string(),
    };
    let mut all = Element::new("allocations", &[]);
    for entry in cluster.rscs.iter().filter(|entry| entry.kind == RscKind::Primitive) {
        for (node, score) in cluster.nodes.iter().zip(&entry.scores) {
            let score = score_text(*score);
            all.children.push(Element::new(
                "node_weight",
                &[("function", "pcmk__primitive_assign"), ("node", &node.name), ("score", &score), ("id", &entry.id)],
            ));
        }
        if let (Some(place), true) = (entry.assigned, entry.parent.is_some_and(|parent| cluster.promotable(parent))) {
            let (node, score) = (&cluster.nodes[place].name, score_text(entry.sort_index));
            all.children.push(Element::new("promotion_score", &[("id", &entry.id), ("score", &score), ("node", node)]));
        }
    }
    all
}

/// Groups and clones are hidden if only unmanaged members are active, on offline nodes.
fn hidden(cluster: &WorkingSet, top: RscIx) -> bool {
    let members = cluster.rscs[top].children.iter().map(|member| &cluster.rscs[*member]);
    let mut active = members.filter(|member| !member.running.is_empty()).peekable();
    let is_offline = |node: &NodeIx| !cluster.nodes[*node].online;
    cluster.rscs[top].kind != RscKind::Primitive
        && active.peek().is_some()
        && active.all(|member| !member.managed && member.running.iter().all(is_offline))
}

fn resource(cluster: &WorkingSet, rsc: RscIx) -> Element {
    let entry = &cluster.rscs[rsc];
    let bool_text = |flag: bool| if flag { "true" } else { "false" };
    let disabled = match entry.meta.target_role {
        Some(SimRole::Stopped) => true,
        Some(SimRole::Unpromoted) => cluster.promotable(cluster.top_of(rsc)),
        _ => false,
    };
    let disabled = bool_text(disabled);
    let count = entry.children.len().to_string();
    let mut children = entry.children.clone();
    children.sort_unstable();
    let mut element = match entry.kind {
        RscKind::Primitive => return primitive(cluster, rsc),
        RscKind::Group => Element::new(
            "group",
            &[
                ("id", &entry.id),
                ("number_resources", &count),
                ("managed", bool_text(entry.managed)),
                ("disabled", disabled),
            ],
        ),
        RscKind::Clone => Element::new(
            "clone",
            &[
                ("id", &entry.id),
                ("multi_state", bool_text(entry.meta.promotable)),
                ("unique", "false"),
                ("managed", bool_text(entry.managed)),
                ("disabled", disabled),
                ("failed", "false"),
                ("failure_ignored", "false"),
            ],
        ),
    };
    if let (RscKind::Clone, Some(role)) = (entry.kind, &entry.meta.target_role_text) {
        element.set("target_role", role);
    }
    element.children = children.iter().map(|child| resource(cluster, *child)).collect();
    if let Some(copy) = children.first().filter(|_| entry.surplus) {
        let mut orphan = primitive(cluster, *copy);
        orphan.children.clear();
        let stopped = [("role", "Stopped"), ("active", "false"), ("orphaned", "true"), ("blocked", "false")];
        let stopped = stopped.into_iter().chain([("failed", "false"), ("nodes_running_on", "0")]);
        for (key, value) in stopped {
            orphan.set(key, value);
        }
        orphan.set("managed", bool_text(entry.managed));
        element.children.push(orphan);
    }
    element
}

fn primitive(cluster: &WorkingSet, rsc: RscIx) -> Element {
    let entry = &cluster.rscs[rsc];
    let bool_text = |flag: bool| if flag { "true" } else { "false" };
    let mut element =
        Element::new("resource", &[("id", &entry.name), ("resource_agent", &entry.agent), ("role", entry.role.name())]);
    if let Some(role) = &entry.meta.target_role_text {
        element.set("target_role", role);
    }
    let count = entry.running.len().to_string();
    for (key, value) in [
        ("active", bool_text(!entry.running.is_empty())),
        ("orphaned", "false"),
        ("blocked", bool_text(entry.blocked)),
        ("managed", bool_text(entry.managed)),
        ("failed", bool_text(entry.failed)),
        ("failure_ignored", "false"),
        ("nodes_running_on", &count),
    ] {
        element.set(key, value);
    }
    for node in &entry.running {
        let node = &cluster.nodes[*node];
        let cached = bool_text(node.online);
        element.children.push(Element::new("node", &[("name", &node.name), ("id", &node.id), ("cached", cached)]));
    }
    element
}

/// The summary of a transition.
pub(super) fn actions(graph: &Graph, cluster: &WorkingSet) -> Element {
    let mut list = Element::new("actions", &[]);
    for action in graph.actions.iter().filter(|action| !action.optional) {
        let fence = if cluster.options.fence_off { "Fence (off)" } else { "Fence (reboot)" };
        let task = match action.task {
            ActionTask::Fence => fence,
            _ => continue,
        };
        let name = action.node.map_or("", |node| cluster.nodes[node].name.as_str());
        let mut element = Element::new("node_action", &[("task", task), ("node", name)]);
        if let Some(reason) = &action.reason {
            element.set("reason", reason);
        }
        list.children.push(element);
    }
    list.children.extend(changes(graph, cluster).iter().map(|change| line(cluster, change)));
    list
}

fn line(cluster: &WorkingSet, change: &SummaryLine) -> Element {
    let entry = &cluster.rscs[change.rsc];
    let name = |node: NodeIx| cluster.nodes[node].name.as_str();
    let (role, next) = (entry.role.name(), entry.next.name());
    let roles = entry.role > SimRole::Started || entry.next > SimRole::Unpromoted;
    let same = entry.role == entry.next;
    let mut element = Element::new("rsc_action", &[("action", change.action), ("resource", &entry.id)]);
    let attributes: Vec<(&str, &str)> = match (change.from, change.to) {
        (None, None) => vec![],
        (None, Some(to)) if roles => vec![("role", role), ("next-role", next), ("dest", name(to))],
        (None, Some(node)) => vec![("node", name(node))],
        (Some(node), None) if roles => vec![("role", role), ("node", name(node))],
        (Some(node), None) => vec![("node", name(node))],
        (Some(from), Some(to)) if same && from == to && roles => vec![("role", role), ("source", name(from))],
        (Some(from), Some(to)) if same && from == to => vec![("source", name(from))],
        (Some(from), Some(to)) if same && roles => {
            vec![("source", name(from)), ("dest", name(to)), ("role", role)]
        }
        (Some(from), Some(to)) if same => vec![("source", name(from)), ("dest", name(to))],
        (Some(from), Some(to)) if from == to => {
            vec![("role", role), ("next-role", next), ("source", name(from))]
        }
        (Some(from), Some(to)) => {
            vec![("role", role), ("source", name(from)), ("next-role", next), ("dest", name(to))]
        }
    };
    for (key, value) in attributes {
        element.set(key, value);
    }
    if let Some(reason) = &change.reason {
        element.set("reason", reason);
    }
    if change.blocked {
        element.set("blocked", "true");
    }
    element
}

/// The actions of a transition in a possible order.
pub(super) fn transition(graph: &Graph, cluster: &WorkingSet, order: &[usize]) -> Element {
    let mut list = Element::new("transition", &[]);
    list.children = order.iter().map(|at| element(graph, cluster, *at)).collect();
    list
}

fn element(graph: &Graph, cluster: &WorkingSet, at: usize) -> Element {
    let action = &graph.actions[at];
    let node = action.node.map_or("", |node| cluster.nodes[node].name.as_str());
    let name = action.rsc.map_or("", |rsc| {
        let entry = &cluster.rscs[rsc];
        if entry.has_history || entry.kind != RscKind::Primitive { entry.name.as_str() } else { entry.id.as_str() }
    });
    match action.task {
        ActionTask::Fence => {
            let op = if cluster.options.fence_off { "off" } else { "reboot" };
            Element::new("fencing_action", &[("target", node), ("op", op)])
        }
        ActionTask::Shutdown => Element::new("cluster_action", &[("task", "do_shutdown"), ("node", node)]),
        task if action.pseudo => Element::new("pseudo_action", &[("task", &format!("{name}_{}_0", task.name()))]),
        task => {
            let mut element = Element::new("rsc_action", &[("resource", name), ("op", task.name()), ("node", node)]);
            if action.interval_ms > 0 {
                element.set("interval", &action.interval_ms.to_string());
            }
            element
        }
    }
}
