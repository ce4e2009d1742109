//! The scores of the nodes, printed with `--show-scores`.
//!
//! ```text
//! pcmk__primitive_assign: web allocation score on n1: -INFINITY
//! db:0 promotion score on n1: 5
//! ```

use crate::crm_mon::score;
use crate::xml::{Element, Fault, Text};

/// The score of a node for a resource. Of several scores for one node the last one is final.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeScore<'a> {
    /// The resource, with `:N` if it is an instance of a clone.
    pub resource: Option<Text<'a>>,
    /// The node; missing for the promotion score of an instance without a node.
    pub node: Option<Text<'a>>,
    /// The score; ±1 000 000 is INFINITY.
    pub score: Option<i64>,
    /// Whether it is a promotion score.
    pub promotion: bool,
}

/// `allocations`, without the utilization.
pub(super) fn scores<'a>(e: Element<'_, 'a>) -> Result<Vec<NodeScore<'a>>, Fault> {
    e.children().filter(|e| matches!(e.name(), "node_weight" | "promotion_score")).map(node_score).collect()
}

fn node_score<'a>(e: Element<'_, 'a>) -> Result<NodeScore<'a>, Fault> {
    let (resource, node, score) = (e.text("id"), e.text("node"), e.score("score")?);
    Ok(NodeScore { resource, node, score, promotion: e.name() == "promotion_score" })
}

/// Parses a line with a score; `None`: another line.
pub(super) fn line(body: &str) -> Option<NodeScore<'_>> {
    let (before, number) = body.rsplit_once(": ")?;
    let (name, node) = before.rsplit_once(" on ")?;
    let (promotion, name) = match name.strip_suffix(" promotion score") {
        Some(name) => (true, name),
        None => (false, name.strip_suffix(" allocation score").or_else(|| name.strip_suffix(" assignment score"))?),
    };
    // The name of a scheduler function precedes the resource.
    let resource = name.rsplit_once(' ').map_or(name, |(_, resource)| resource);
    Some(NodeScore {
        resource: Some(Text::from(resource)),
        node: Some(node).filter(|node| *node != "none").map(Text::from),
        score: Some(score(number)?),
        promotion,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::simulate::parse;

    fn expected_score<'a>(resource: &'a str, node: Option<&'a str>, score: i64, promotion: bool) -> NodeScore<'a> {
        NodeScore { resource: Some(resource.into()), node: node.map(Text::from), score: Some(score), promotion }
    }

    #[test]
    fn scores_are_parsed_from_text_of_any_release() {
        for text in [
            "native_color: web allocation score on n1: -INFINITY\ndb:0 promotion score on n1: 5\n",
            "Allocation scores:\npcmk__primitive_assign: web allocation score on n1: -INFINITY\ndb:0 promotion score on n1: 5\n",
            "Assignment Scores:\n  * pcmk__primitive_assign: web assignment score on n1: -INFINITY\n  * db:0 promotion score on n1: 5\n",
        ] {
            let simulation = parse(text.as_bytes()).unwrap();
            let expected =
                [expected_score("web", Some("n1"), -1_000_000, false), expected_score("db:0", Some("n1"), 5, true)];
            assert_eq!(simulation.scores.as_deref(), Some(&expected[..]), "{text}");
        }
        assert_eq!(line("db:1 promotion score on none: -1"), Some(expected_score("db:1", None, -1, true)));
        assert_eq!(line("web (ocf:heartbeat:apache): Started n1"), None);
    }

    #[test]
    fn scores_are_parsed_from_xml() {
        let text = "<pacemaker-result api-version=\"2.25\" request=\"crm_simulate -Ls --output-as=xml\"><allocations>\
                    <node_weight function=\"pcmk__primitive_assign\" node=\"n1\" score=\"-INFINITY\" id=\"web\"/>\
                    <promotion_score id=\"db:0\" score=\"5\" node=\"n1\"/></allocations><actions/>\
                    <status code=\"0\" message=\"OK\"/></pacemaker-result>";
        let simulation = parse(text.as_bytes()).unwrap();
        let expected =
            [expected_score("web", Some("n1"), -1_000_000, false), expected_score("db:0", Some("n1"), 5, true)];
        assert_eq!(simulation.scores.as_deref(), Some(&expected[..]));
    }
}
