//! The policy engine: CIB in, transition of Pacemaker's scheduler out, in the format of `crm_simulate` 2.1.5.
//!
//! It supports a subset of Pacemaker. `tests/processes/scheduler.rs` compares it with the real tool for hundreds of CIBs.
//! Anything outside of the subset is refused with the reason ([`Unsupported`]).
//!
//! | within | outside |
//! |---|---|
//! | primitives, groups, anonymous clones and promotable clones of a primitive, fence devices | bundles, templates, clones of groups, unique or ordered clones, remote nodes |
//! | `priority`, `target-role`, `is-managed`, `maintenance`, `resource-stickiness`, `migration-threshold`, `clone-max`, `promoted-max` | `allow-migrate`, `requires`, `multiple-active`, meta attributes by rule, utilization |
//! | location by node, by rules with `#uname`, node attributes, `date_expression` (`lt`, `gt`, `in_range`) in UTC, roles | resource sets and patterns, tickets, date specifications |
//! | colocation of primitives and groups with anything, of any score; with the promoted role | colocation of a clone with another resource, by node attribute, of a promoted role with another |
//! | order of starts and promotions, mandatory or optional, symmetrical | order of two clones, of stops, serialize, asymmetrical |
//! | failed monitors, starts and stops; fencing, `stonith-enabled=false`; standby, maintenance, shutdown, unclean and pending nodes | operations under way, `on-fail`, other exit codes than 0, 1, 7 and 8; a reload: a changed parameter always restarts |
//! | `no-quorum-policy` stop, freeze, ignore, suicide; `maintenance-mode`; `stop-all-resources`; `start-failure-is-fatal` by fail counts | opt-in clusters, node health, fencing enabled without a fence device |
//!
//! A few generated clusters differ (`tests/processes/scheduler.rs`). Known causes: the output for groups in which one member
//! is unmanaged or blocked while another must stop, and the order of instances when a clone leaves two nodes at once. A transition
//! contains no notifications and no `clear_failcount`, so failures never expire, whatever `failure-timeout` says.

mod actions;
mod clones;
mod cluster;
mod constraints;
mod graph;
mod history;
mod place;
mod read;
mod render;
mod run;
mod scores;
mod summary;
mod whatif;

use super::pacemaker::xml::Element;
use graph::ActionTask;

/// The result of `crm_simulate`.
#[derive(Debug, Clone)]
pub struct SimulateOutput {
    /// Its document.
    pub out: String,
    /// Its exit code.
    pub code: u8,
    /// The CIB after the transition, if it was simulated.
    pub next: Option<String>,
}

/// Why a transition cannot be computed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unsupported(
    /// The part outside of the subset.
    pub String,
);

/// Computes the transition for a CIB at `now`, seconds since 1970, with the assumptions in the arguments of
/// `crm_simulate`. `simulate`: also simulates its execution.
pub fn simulate(cib: &str, args: &[&str], simulate: bool, now: u64) -> Result<SimulateOutput, Unsupported> {
    let unsupported = |why: String| Unsupported(why);
    let mut cib = Element::parse(cib).map_err(|error| Unsupported(error.to_string()))?;
    let mut root = Element::new("pacemaker-result", &[("api-version", "2.25")]);
    let request = format!("crm_simulate {}", args.join(" "));
    root.set("request", &request);
    let shows_scores = args.contains(&"--show-scores");
    let args: Vec<&str> = args.iter().copied().filter(|word| *word != "--show-scores").collect();
    let before = read::cluster(&cib, now).map_err(unsupported)?;
    root.children.push(render::status(&before, "cluster_status"));
    if !args.is_empty() {
        match whatif::assume(&mut cib, &args, now) {
            Ok(modifications) if modifications.children.is_empty() => {}
            Ok(modifications) => root.children.push(modifications),
            Err(whatif::AssumptionError::NoSuchNode) => {
                return Ok(SimulateOutput { out: String::new(), code: 134, next: None });
            }
            Err(whatif::AssumptionError::Word(word)) => return Err(Unsupported(format!("crm_simulate {word}"))),
        }
    }
    let mut cluster = read::cluster(&cib, now).map_err(unsupported)?;
    cluster.apply_scores();
    cluster.place_all();
    if shows_scores {
        root.children.push(render::scores(&cluster));
    }
    let mut graph = actions::plan(&mut cluster);
    root.children.push(render::actions(&graph, &cluster));
    if simulate {
        run::complete(&mut graph, &cluster);
        let order = run::order(&graph);
        root.children.push(render::transition(&graph, &cluster, &order));
        run::apply(&mut cib, &graph, &cluster, &order, now);
        let after = read::cluster(&cib, now).map_err(unsupported)?;
        root.children.push(render::status(&after, "revised_cluster_status"));
    }
    root.children.push(Element::new("status", &[("code", "0"), ("message", "OK")]));
    Ok(SimulateOutput { out: root.to_string(), code: 0, next: simulate.then(|| cib.to_string()) })
}

/// An operation of an agent on a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct TransitionStep {
    pub(super) node: String,
    pub(super) rsc: String,
    pub(super) task: &'static str,
    /// The steps that must end before it, by index.
    pub(super) after: Vec<usize>,
    /// Whether a node must be fenced before it.
    pub(super) fenced: bool,
}

/// The operations of the transition for a CIB.
pub(super) fn steps(cib: &Element, now: u64) -> Result<Vec<TransitionStep>, Unsupported> {
    let mut cluster = read::cluster(cib, now).map_err(Unsupported)?;
    cluster.apply_scores();
    cluster.place_all();
    let mut graph = actions::plan(&mut cluster);
    run::complete(&mut graph, &cluster);
    let order = run::order(&graph);
    let operation = |at: &usize| {
        let action = &graph.actions[*at];
        let task =
            matches!(action.task, ActionTask::Start | ActionTask::Stop | ActionTask::Promote | ActionTask::Demote);
        task && !action.pseudo
    };
    let operations: Vec<usize> = order.iter().copied().filter(operation).collect();
    let step = |at: &usize| {
        let action = &graph.actions[*at];
        // All actions before it, also across marks and probes.
        let (mut open, mut before) = (vec![*at], Vec::new());
        while let Some(then) = open.pop() {
            for edge in graph.edges.iter().filter(|edge| edge.then == then) {
                if order.contains(&edge.first) && !before.contains(&edge.first) {
                    before.push(edge.first);
                    open.push(edge.first);
                }
            }
        }
        let position = |first: &usize| operations.iter().position(|operation| operation == first);
        Some(TransitionStep {
            node: cluster.nodes[action.node?].name.clone(),
            rsc: cluster.rscs[action.rsc?].name.clone(),
            task: action.task.name(),
            after: before.iter().filter_map(position).collect(),
            fenced: before.iter().any(|first| graph.actions[*first].task == ActionTask::Fence),
        })
    };
    Ok(operations.iter().filter_map(step).collect())
}
