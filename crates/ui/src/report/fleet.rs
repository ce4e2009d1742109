//! `hatui status --all`. The summaries come worst first.

use serde_json::{Value, json};

use crate::model::claim::Verdict;
use crate::session::ClusterSummary;
use crate::text::clock::rfc3339;
use crate::text::{Line, list_lines};

pub fn worst(summaries: &[ClusterSummary]) -> Verdict {
    summaries.first().map_or(Verdict::Unknown, |summary| summary.verdict)
}

pub fn lines(summaries: &[ClusterSummary]) -> Vec<Line> {
    list_lines(summaries.iter().map(ClusterSummary::cells).collect(), usize::MAX)
}

pub fn json(summaries: &[ClusterSummary]) -> String {
    let cluster = |summary: &ClusterSummary| {
        json!({
            "name": summary.name,
            "at": summary.at.map(rfc3339),
            "verdict": summary.verdict,
            "exit_code": summary.verdict.exit_code(),
            "headline": summary.headline,
            "figures": summary.figures,
        })
    };
    let all = json!({
        "hatui_clusters": 1,
        "verdict": worst(summaries),
        "exit_code": worst(summaries).exit_code(),
        "clusters": summaries.iter().map(cluster).collect::<Value>(),
    });
    format!("{all:#}\n")
}
