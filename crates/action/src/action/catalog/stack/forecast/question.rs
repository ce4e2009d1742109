//! The question for the scheduler: the CIB of the leader, with the status that the nodes will report once they run.

use super::super::lineup::Lineup;
use super::super::volume::{Decision, StartingVolume};
use crate::forecast::settle::SETTLE;
use crate::model::tools::cib::CibXml;
use crate::model::tools::outage::stored::{ForecastQuestion, STOP_OPTION};
use crate::model::{NodeName, NodeState};
use crate::situation::Situation;
use crate::situation::change::{Owner, PreviewStep};

const ONLINE: [[&str; 2]; 4] = [["in_ccm", "true"], ["crmd", "online"], ["join", "member"], ["expected", "member"]];
const OFFLINE: [[&str; 2]; 4] = [["in_ccm", "false"], ["crmd", "offline"], ["join", "down"], ["expected", "down"]];

pub(super) fn question(
    situation: Situation<'_>,
    lineup: &Lineup<'_>,
    volumes: &[StartingVolume<'_>],
) -> ForecastQuestion {
    let cib = lineup.cib();
    let has_status = lineup.leader.member.runs_pacemaker();
    let mut args = vec!["stored".to_owned(), SETTLE.to_owned()];
    let mut states = Vec::new();
    for (node, member) in &cib.members {
        let is_up = situation.is_fresh() && situation.state(node).is_some_and(NodeState::is_up);
        let keeps_status = has_status && is_up;
        if has_status && !keeps_status {
            args.extend(["reset".to_owned(), node.to_string()]);
        }
        let starts = lineup.nodes.contains_key(node);
        let mut state = CibXml::with_id("node_state", &member.id).attribute("uname", node);
        for [name, value] in if starts || keeps_status { ONLINE } else { OFFLINE } {
            state = state.attribute(name, value);
        }
        if starts {
            // With the ids that Pacemaker gives them, the attributes replace the present values.
            let set = format!("status-{}", member.id);
            let mut pairs = Vec::new();
            for attribute in &cib.agent_attributes {
                let mut instances = situation.primitives().filter(|part| part.id == attribute.primitive);
                let score = lineup.databases.iter().find_map(|own| own.score(&attribute.primitive, node, lineup));
                if let Some(score) = score {
                    pairs.push(CibXml::pair(&set, &attribute.name, score));
                } else if !(keeps_status && instances.any(|part| part.on.contains(node))) {
                    pairs.push(CibXml::pair(&set, &attribute.name, &attribute.value.to_string()));
                }
            }
            for volume in volumes.iter().filter(|volume| !volume.is_served(lineup)) {
                let name = format!("master-{}", volume.managed.primitive);
                pairs.push(CibXml::pair(&set, &name, promotion_score(volume, node)));
            }
            let attributes = CibXml::with_id("instance_attributes", &set).children(pairs);
            state = state.child(CibXml::with_id("transient_attributes", &member.id).child(attributes));
        }
        states.push(state);
    }
    args.extend(["status".to_owned(), CibXml::new("status").children(states).into_line()]);
    let mut steps: Vec<_> =
        volumes.iter().filter_map(StartingVolume::constraint_change).map(PreviewStep::Try).collect();
    if cib.stop.stops_all && !cib.stop.is_by_operator() {
        steps.push(PreviewStep::Attribute(Owner::Cluster, STOP_OPTION.to_owned(), None));
    }
    // A promotion score may count only once its instance runs, and on a large copy the last plan is not repeated.
    steps.extend([PreviewStep::Plan(Vec::new()), PreviewStep::Plan(Vec::new())]);
    args.extend(steps.iter().flat_map(PreviewStep::args));
    ForecastQuestion {
        node: lineup.leader.node.clone(),
        args,
        rank: cib.rank(),
        node_states: cib.members.keys().map(|node| situation.state(node)).collect(),
        failures: situation.status().map_or(0, |status| status.failures.len()),
    }
}

/// The score that DRBD's agent will set: by default 10000 for an UpToDate disk, and 10 for access to one.
fn promotion_score(volume: &StartingVolume<'_>, node: &NodeName) -> &'static str {
    let is_usable = match volume.decision {
        Decision::Take => volume.keeper(&volume.running).is_some() && volume.quorum_hindrance().is_none(),
        _ => volume.is_promotable(&volume.running),
    };
    if !is_usable || !volume.hosts.contains_key(node) || volume.parted.contains(&node) {
        "-INFINITY"
    } else if volume.newest.contains(&node) {
        "10000"
    } else {
        "10"
    }
}
