//! The answers about the next failover, as text and as JSON.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::folded::MANY_ROWS;
use crate::model::claim::{Claim, ClaimKind, ClaimStanding, ClaimWord};
use crate::model::tools::copies::CopyLoss;
use crate::model::units::{count, joined, list};
use crate::model::{Cluster, FailoverObstacle, Failovers, Item, NodeName, ResourceId, Takeover};
use crate::text::{Importance, Line, PageBuilder, RankedRow, Tone};

/// Adds the section of `hatui status`.
pub(super) fn text(cluster: &Cluster, page: &mut PageBuilder) {
    let failovers = &cluster.readiness().failovers;
    if *failovers == Failovers::NotWanted || cluster.state().status.is_none() {
        return;
    }
    page.heading("NEXT FAILOVER");
    let mut rows: Vec<_> = failovers
        .answers()
        .map(|(node, service, takeover)| {
            let tone = if matches!(takeover, Takeover::Impossible(_)) { Tone::Bad } else { Tone::Plain };
            let cells = vec![
                (Tone::Plain, format!("{node} lost")),
                (Tone::Plain, service.to_string()),
                (tone, description(takeover)),
            ];
            RankedRow { importance: importance(takeover), cells }
        })
        .collect();
    let waits = waiting_clients(cluster);
    for (node, wait) in &waits {
        let cells = [format!("{node} lost"), "-".to_owned(), wait.clone()].map(|text| (Tone::Plain, text)).into();
        rows.push(RankedRow { importance: Importance::Detail, cells });
    }
    let summary = match failovers {
        Failovers::Unchecked(why) => format!("not checked: {why}"),
        Failovers::Pending if !cluster.state().has_fresh_status() => "not checked: no current status".to_owned(),
        Failovers::NotWanted | Failovers::Pending => "not checked: the cluster is not idle".to_owned(),
        Failovers::Checked(_) if rows.is_empty() => without_answers(cluster).to_owned(),
        Failovers::Checked(_) if rows.len() > MANY_ROWS || repeats_obstacle(failovers) => {
            folded(failovers, page);
            for (node, wait) in &waits {
                page.item(2, Line::plain(format!("{node} lost: {wait}")));
            }
            return;
        }
        Failovers::Checked(_) => return page.ranked_table(2, rows),
    };
    page.item(2, Line::plain(summary));
}

fn importance(takeover: &Takeover) -> Importance {
    match takeover {
        Takeover::Impossible(_) => Importance::Trouble,
        Takeover::On(next) if next.claim.holds() => Importance::Detail,
        Takeover::On(_) | Takeover::Confined | Takeover::NotChecked(_) => Importance::Sound,
    }
}

/// What clients notice of the loss of each node although their service does not move: a database hangs, or writes pause.
fn waiting_clients(cluster: &Cluster) -> Vec<(&NodeName, String)> {
    let mut waits = Vec::new();
    for row in &cluster.state().nodes {
        let claim = cluster.undisturbed_without(&row.name);
        if let Some(harm) = claim.objection()
            && harm.standing == ClaimStanding::Accepted
            && harm.pause.is_none()
        {
            waits.push((&row.name, harm.description()));
        }
        if let Some(pause) = claim.write_pause().filter(|_| row.state.is_up()) {
            waits.push((&row.name, pause.to_string()));
        }
    }
    waits
}

/// Whether more than two rows would name the same obstacle.
fn repeats_obstacle(failovers: &Failovers) -> bool {
    let mut obstacles: Vec<_> =
        failovers.answers().filter_map(|(.., takeover)| Some(&takeover.obstacle()?.description)).collect();
    obstacles.sort();
    obstacles.windows(3).any(|three| three[0] == three[2])
}

/// Why no loss of a node has an answer.
fn without_answers(cluster: &Cluster) -> &'static str {
    let Some(status) = &cluster.state().status else { return "not checked: no current status" };
    let gone = status.gone_nodes();
    let parts: Vec<_> = status.resources.iter().flat_map(Item::service_parts).collect();
    if cluster.unlisted_resources() > 0 {
        "not checked: resource list incomplete"
    } else if parts.iter().all(|part| part.serving_nodes(&gone).is_empty()) {
        "no service is running"
    } else if parts.iter().any(|part| part.is_down(&gone)) {
        "no running service depends on a single node"
    } else {
        "no service depends on a single node"
    }
}

/// The lost nodes and the services that have the same answer.
#[derive(Default)]
struct SharedAnswer<'a> {
    nodes: BTreeSet<&'a NodeName>,
    services: BTreeSet<&'a ResourceId>,
    is_impossible: bool,
}

/// One entry for each answer but a recovery, and the number of the services that recover.
fn folded(failovers: &Failovers, page: &mut PageBuilder) {
    let mut recovering = BTreeSet::new();
    let mut claims = Vec::new();
    let mut others: BTreeMap<String, SharedAnswer<'_>> = BTreeMap::new();
    for (node, service, takeover) in failovers.answers() {
        if let Takeover::On(next) = takeover
            && next.loss.is_none()
            && next.claim.holds()
        {
            claims.push(next.claim.clone());
            recovering.insert(service);
            continue;
        }
        let shared = others.entry(description(takeover)).or_default();
        shared.nodes.insert(node);
        shared.services.insert(service);
        shared.is_impossible = takeover.obstacle().is_some();
    }
    for (answer, shared) in others {
        recovering.retain(|service| !shared.services.contains(service));
        let start = format!("{} lost: {}", joined(shared.nodes, " or "), list(&Vec::from_iter(shared.services)));
        page.rank(if shared.is_impossible { Importance::Trouble } else { Importance::Sound });
        page.item(2, Line::plain(start));
        page.item(4, Line::of(if shared.is_impossible { Tone::Bad } else { Tone::Plain }, answer));
    }
    page.rank(Importance::Sound);
    if !recovering.is_empty() {
        let services = count(recovering.len(), "service");
        page.item(
            2,
            Line::plain(Claim::of_all(ClaimKind::Takeover, claims).statement(ClaimWord::RecoverElsewhere(&services))),
        );
    }
}

fn description(takeover: &Takeover) -> String {
    match takeover {
        Takeover::On(next) => next.statement(ClaimWord::RecoversOn(&next.names())),
        Takeover::Confined => "stays down: allowed on no other node".to_owned(),
        Takeover::Impossible(obstacle) if obstacle.loses_data() => format!("recovers, but {}", obstacle.description),
        Takeover::Impossible(obstacle) => format!("STAYS DOWN: {}", obstacle.description),
        Takeover::NotChecked(why) => format!("not checked: {why}"),
    }
}

/// The value of the key `failover`.
pub(super) fn json(cluster: &Cluster) -> Value {
    let failovers = &cluster.readiness().failovers;
    let answers = failovers.answers().map(|(node, service, takeover)| {
        let obstacle = takeover.obstacle();
        let (to, cause) = match takeover {
            Takeover::On(next) => {
                next.claim.objection().map_or((Some(&next.nodes), None), |why| (None, Some(&*why.text)))
            }
            Takeover::NotChecked(why) => (None, Some(why.as_str())),
            Takeover::Confined | Takeover::Impossible(_) => (None, obstacle.map(|own| own.description.as_str())),
        };
        let loss = if let Takeover::On(next) = takeover { next.loss } else { None };
        json!({
            "node": node,
            "service": service,
            "answer": takeover.word(),
            "to": to,
            "loss": loss.map(CopyLoss::word),
            "obstacle": obstacle.map(FailoverObstacle::word),
            "cause": cause,
            "claim": takeover.claim(),
            "fix": obstacle.and_then(|obstacle| obstacle.fix.as_ref()),
        })
    });
    if matches!(failovers, Failovers::Checked(_)) { answers.collect() } else { Value::Null }
}
