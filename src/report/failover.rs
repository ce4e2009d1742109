//! The answers about the next failover, as text and as JSON.

use serde_json::{Value, json};

use crate::app::{Line, PageBuilder, Tone};
use crate::model::units::joined;
use crate::model::{Cluster, Failovers, Takeover};

/// Adds the section of `hatui status`.
pub(super) fn text(cluster: &Cluster, page: &mut PageBuilder) {
    let failovers = &cluster.readiness().failovers;
    if *failovers == Failovers::NotWanted || cluster.state().status.is_none() {
        return;
    }
    page.heading("NEXT FAILOVER");
    let rows: Vec<_> = failovers
        .answers()
        .map(|(node, service, takeover)| {
            let tone = if matches!(takeover, Takeover::Impossible(_)) { Tone::Bad } else { Tone::Plain };
            vec![
                (Tone::Plain, format!("{node} lost")),
                (Tone::Plain, service.to_string()),
                (tone, description(takeover)),
            ]
        })
        .collect();
    let summary = match failovers {
        Failovers::Unchecked(why) => format!("not checked: {why}"),
        Failovers::NotWanted | Failovers::Pending => "not checked: the cluster is not idle".to_owned(),
        Failovers::Checked(_) if rows.is_empty() => "no service depends on a single node".to_owned(),
        Failovers::Checked(_) => return page.table(2, rows),
    };
    page.item(2, Line::plain(summary));
}

fn description(takeover: &Takeover) -> String {
    match takeover {
        Takeover::On(nodes) => format!("recovers on {}", joined(nodes, ", ")),
        Takeover::Confined => "stays down: allowed on no other node".to_owned(),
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
            Takeover::On(nodes) => (Some(nodes), None),
            Takeover::NotChecked(why) => (None, Some(why)),
            Takeover::Confined | Takeover::Impossible(_) => (None, obstacle.map(|obstacle| &obstacle.description)),
        };
        json!({
            "node": node,
            "service": service,
            "answer": takeover.word(),
            "to": to,
            "obstacle": obstacle.map(|obstacle| obstacle.kind),
            "cause": cause,
            "fix": obstacle.and_then(|obstacle| obstacle.fix.as_ref()),
        })
    });
    if matches!(failovers, Failovers::Checked(_)) { answers.collect() } else { Value::Null }
}
