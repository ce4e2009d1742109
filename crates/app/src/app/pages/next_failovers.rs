//! What would happen to each service if its node were lost, as a table for the overview.

use super::service::takeover_line;
use crate::app::App;
use crate::model::Failovers;
use crate::model::claim::ClaimWord;
use crate::text::{Line, PageBuilder, Tone};

pub fn lines(app: &App, width: usize) -> Vec<Line> {
    let cluster = app.cluster();
    let failovers = &cluster.readiness().failovers;
    let mut page = PageBuilder::new(width);
    match failovers {
        Failovers::Checked(_) => {}
        Failovers::Unchecked(why) => page.put(Line::of(Tone::Dim, format!("not checked: {why}"))),
        Failovers::Pending | Failovers::NotWanted => {
            page.put(Line::of(Tone::Dim, "checked as soon as the cluster is idle"));
        }
    }
    if page.line_count() > 0 {
        return page.into_lines();
    }

    let mut rows =
        vec![["IF LOST", "SERVICE", "LAST FAILOVER", "THEN"].map(|head| (Tone::Dim, head.to_owned())).to_vec()];
    for node in cluster.state().nodes.iter().filter(|row| row.state.is_up()).map(|row| &row.name) {
        let before = rows.len();
        for service in app.services() {
            let Some(takeover) = failovers.after_loss(node, service.id()) else { continue };
            let last = app.last_failover_of(service).map_or_else(|| "-".to_owned(), |downtime| downtime.to_string());
            let mut row =
                vec![(Tone::Plain, node.to_string()), (Tone::Title, service.id().to_string()), (Tone::Plain, last)];
            row.extend(takeover_line(node, takeover).0);
            rows.push(row);
        }
        let claim = cluster.undisturbed_without(node);
        let mut answers = Vec::new();
        if rows.len() == before {
            answers.push(claim.statement(ClaimWord::NoInterruption));
        }
        // Other services can wait for the fencing while these move.
        answers.extend(claim.write_pause().map(ToString::to_string));
        answers.dedup();
        for answer in answers {
            let cells = [node.as_str(), "-", "-"].map(|text| (Tone::Plain, text.to_owned()));
            rows.push(cells.into_iter().chain(Line::of_claim(&claim, &answer).0).collect());
        }
    }
    page.table(0, rows);
    page.into_lines()
}
