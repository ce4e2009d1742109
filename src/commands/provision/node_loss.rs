//! What the scheduler of an adopted cluster would do if a node were lost. No list of known mistakes finds every constraint.

use super::super::what_if::query;
use super::ProvisionContext;
use crate::forecast::whatif::{self, Question};
use crate::model::claim::Verdict;
use crate::provision::{Check, Level, Section};
use crate::runtime::provision::ProgressLines;
use crate::runtime::state::StateDir;
use crate::session::QueryKind;

/// A check for each node whose loss would leave a service down.
pub(super) async fn simulate(provisioning: &ProvisionContext, progress: ProgressLines) -> Vec<Check> {
    let mut session = provisioning.connections.monitor(&provisioning.spec.name, StateDir::nowhere()).await;
    let nodes = whatif::members(session.inner.session.situation());
    let questions = nodes.iter().map(|node| Question::NodesDown(vec![node.clone()])).collect();
    query(&mut session, QueryKind::Matrix, questions, progress).await;
    let mut checks = Vec::new();
    let mut add = |level, what, fix| checks.push(Check { level, section: Section::Service, node: None, what, fix });
    if nodes.is_empty() {
        add(Level::Warning, "failovers not simulated: no cluster status".to_owned(), "hatui status".to_owned());
    }
    let rows =
        session.inner.session.queries().of(QueryKind::Matrix).map_or_default(|matrix_query| matrix_query.matrix.rows());
    for (row, node) in rows.iter().zip(&nodes) {
        let outlook = row.answer.as_ref().map_or(Verdict::Unknown, |answer| answer.outlook);
        let reason = row.answer.iter().flat_map(|answer| &answer.reasons).find(|reason| reason.level == outlook);
        if outlook >= Verdict::Unknown {
            let level = if outlook == Verdict::Critical { Level::Critical } else { Level::Warning };
            let what = format!("if {node} is lost: {}", reason.map_or("unknown", |reason| &reason.description));
            add(level, what, format!("find the cause: hatui what-if node-down {node}"));
        }
    }
    session.stop().await;
    checks
}
