//! The constraints of a CIB: location with rules, colocation, order.

use super::super::pacemaker::xml::Element;
use super::cluster::{
    INFINITY, NodeIx, RscColocation, RscIx, RscKind, RscLocation, RscOrder, SimRole, WorkingSet, score,
};
use super::read::is_true;
use crate::wire::Stamp;

pub(super) fn read(cluster: &mut WorkingSet, constraints: &Element, now: u64) -> Result<(), String> {
    for element in &constraints.children {
        if element.child("resource_set").is_some() || element.get("rsc-pattern").is_some() {
            return Err(format!("{}: a set or a pattern of resources", element.id()));
        }
        if ["lifetime", "node-attribute", "influence", "require-all", "rsc-instance", "with-rsc-instance"]
            .iter()
            .any(|name| element.get(name).is_some())
            || element.child("lifetime").is_some()
        {
            return Err(format!("{}: a constraint with a word outside of the subset", element.id()));
        }
        match element.name.as_str() {
            "rsc_location" => location(cluster, element, now)?,
            "rsc_colocation" => colocation(cluster, element)?,
            "rsc_order" => order(cluster, element)?,
            other => return Err(format!("{}: a constraint of kind {other}", element.id())),
        }
    }
    Ok(())
}

/// The resource that a constraint names; for a member of a clone, the clone.
fn constraint_target(cluster: &WorkingSet, id: Option<&str>) -> Option<RscIx> {
    let found = cluster.find(id?)?;
    Some(cluster.clone_of(found).unwrap_or(found))
}

/// A role that limits a constraint; started and unpromoted do not.
fn role_filter(text: Option<&str>) -> Option<SimRole> {
    text.and_then(SimRole::read).filter(|role| *role == SimRole::Promoted)
}

fn location(cluster: &mut WorkingSet, element: &Element, now: u64) -> Result<(), String> {
    // A constraint without a known resource has no effect.
    let Some(rsc) = constraint_target(cluster, element.get("rsc")) else { return Ok(()) };
    if let Some(node) = element.get("node") {
        let role = role_filter(element.get("role"));
        if let (Some(node), Some(value)) = (cluster.node(node), element.get("score")) {
            cluster.locations.push(RscLocation { rsc, role, scores: vec![(node, score(value))] });
        }
        return Ok(());
    }
    for rule in element.all("rule") {
        let Some(value) = rule.get("score") else { return Err(format!("{}: a rule without a score", rule.id())) };
        // A role of the constraint itself has no effect on its rules.
        let role = role_filter(rule.get("role"));
        let mut scores = Vec::new();
        for node in 0..cluster.nodes.len() {
            if rule_matches(cluster, rule, node, now)? {
                scores.push((node, score(value)));
            }
        }
        cluster.locations.push(RscLocation { rsc, role, scores });
    }
    Ok(())
}

fn rule_matches(cluster: &WorkingSet, rule: &Element, node: NodeIx, now: u64) -> Result<bool, String> {
    let any = rule.get("boolean-op") == Some("or");
    let mut result = !any;
    for part in &rule.children {
        let matched = match part.name.as_str() {
            "rule" => rule_matches(cluster, part, node, now)?,
            "expression" => expression(cluster, part, node)?,
            "date_expression" => date(part, now)?,
            other => return Err(format!("{}: an expression of kind {other}", rule.id())),
        };
        result = if any { result || matched } else { result && matched };
    }
    Ok(result)
}

fn expression(cluster: &WorkingSet, part: &Element, node: NodeIx) -> Result<bool, String> {
    if part.get("value-source").is_some_and(|source| source != "literal") {
        return Err(format!("{}: value-source", part.id()));
    }
    let node = &cluster.nodes[node];
    let attribute = part.get("attribute").unwrap_or_default();
    let actual = match attribute {
        "#uname" => Some(node.name.as_str()),
        "#id" => Some(node.id.as_str()),
        name => node.attributes.get(name).map(String::as_str),
    };
    let operation = part.get("operation").unwrap_or_default();
    let ordered = matches!(operation, "lt" | "lte" | "gt" | "gte");
    let (actual, wanted) = match (operation, actual, part.get("value")) {
        ("defined", actual, _) => return Ok(actual.is_some()),
        ("not_defined", actual, _) => return Ok(actual.is_none()),
        ("ne", None, Some(_)) => return Ok(true),
        (_, None, _) | (_, _, None) => return Ok(false),
        (_, Some(actual), Some(wanted)) => (actual, wanted),
    };
    let numbers = part.get("type").map_or(ordered, |kind| matches!(kind, "number" | "integer"));
    let order = if numbers {
        let number = |text: &str| text.trim().parse::<f64>().unwrap_or(0.0);
        number(actual).total_cmp(&number(wanted))
    } else {
        actual.to_ascii_lowercase().cmp(&wanted.to_ascii_lowercase())
    };
    Ok(match operation {
        "eq" => order.is_eq(),
        "ne" => order.is_ne(),
        "lt" => order.is_lt(),
        "lte" => order.is_le(),
        "gt" => order.is_gt(),
        "gte" => order.is_ge(),
        other => return Err(format!("{}: the operation {other}", part.id())),
    })
}

fn date(part: &Element, now: u64) -> Result<bool, String> {
    let moment = |name: &str| {
        let text = part.get(name).ok_or_else(|| format!("{}: no {name}", part.id()))?;
        let stamp = Stamp::from_utc(text).or_else(|| Stamp::from_utc(&format!("{text} 00:00:00Z")));
        stamp.map(Stamp::secs).ok_or_else(|| format!("{}: the moment {text}", part.id()))
    };
    match part.get("operation").unwrap_or("in_range") {
        "lt" => Ok(now < moment("end")?),
        "gt" => Ok(now > moment("start")?),
        "in_range" => {
            let begun = part.get("start").is_none() || now >= moment("start")?;
            Ok(begun && (part.get("end").is_none() || now <= moment("end")?))
        }
        other => Err(format!("{}: the operation {other} on dates", part.id())),
    }
}

fn colocation(cluster: &mut WorkingSet, element: &Element) -> Result<(), String> {
    let id = element.id().to_owned();
    let (rsc, with) =
        (constraint_target(cluster, element.get("rsc")), constraint_target(cluster, element.get("with-rsc")));
    let (Some(rsc), Some(with)) = (rsc, with) else { return Ok(()) };
    let score = element.get("score").map_or(INFINITY, score);
    if role_filter(element.get("rsc-role")).is_some() {
        return Err(format!("{id}: the promoted role of a resource with another"));
    }
    if cluster.rscs[rsc].kind == RscKind::Clone {
        return Err(format!("{id}: a clone with another resource"));
    }
    if score == 0 {
        return Ok(());
    }
    let with_role = role_filter(element.get("with-rsc-role"));
    cluster.colocations.push(RscColocation { id, rsc, with, with_role, score });
    Ok(())
}

fn task(text: Option<&str>, element: &Element) -> Result<&'static str, String> {
    match text.unwrap_or("start") {
        "start" => Ok("start"),
        "stop" => Ok("stop"),
        "promote" => Ok("promote"),
        "demote" => Ok("demote"),
        other => Err(format!("{}: the action {other}", element.id())),
    }
}

fn order(cluster: &mut WorkingSet, element: &Element) -> Result<(), String> {
    let (first, then) =
        (constraint_target(cluster, element.get("first")), constraint_target(cluster, element.get("then")));
    let (Some(first), Some(then)) = (first, then) else { return Ok(()) };
    let mandatory = match (element.get("kind"), element.get("score").map(score)) {
        (Some("Mandatory"), _) | (None, None) => true,
        (Some("Optional"), _) => false,
        (None, Some(score)) => score > 0,
        (Some(other), _) => return Err(format!("{}: an order of kind {other}", element.id())),
    };
    let first_task = task(element.get("first-action"), element)?;
    let then_task = task(element.get("then-action").or(element.get("first-action")), element)?;
    let symmetrical = element.get("symmetrical").is_none_or(is_true);
    if !symmetrical && mandatory {
        return Err(format!("{}: an order that is not symmetrical", element.id()));
    }
    if cluster.rscs[then].kind == RscKind::Clone && cluster.rscs[first].kind == RscKind::Clone {
        return Err(format!("{}: an order of two clones", element.id()));
    }
    if matches!(first_task, "stop" | "demote") || matches!(then_task, "stop" | "demote") {
        return Err(format!("{}: an order of stops", element.id()));
    }
    cluster.orders.push(RscOrder { first, first_task, then, then_task, mandatory, symmetrical });
    Ok(())
}
