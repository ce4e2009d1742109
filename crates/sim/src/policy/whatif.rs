//! The assumptions for a transition: `--node-up`, `--node-down`, `--node-fail`, `--op-inject`, `--quorum`.

use super::super::pacemaker::xml::Element;
use super::cluster::{add, score};
use super::run::{mark_down, record};

/// Why an assumption cannot be made.
#[derive(Debug)]
pub(super) enum AssumptionError {
    /// The real tool ends with a failed assertion.
    NoSuchNode,
    /// An unknown argument.
    Word(String),
}

/// Applies the assumptions in the arguments, and returns the element that lists them.
pub(super) fn assume(cib: &mut Element, args: &[&str], now: u64) -> Result<Element, AssumptionError> {
    let mut modifications = Element::new("modifications", &[]);
    let mut args = args.iter().copied();
    let (mut operations, mut quorum) = (Vec::new(), None);
    while let Some(word) = args.next() {
        match word {
            "--node-up" | "-u" => {
                let name = args.next().unwrap_or_default();
                let state = state(cib, name).ok_or(AssumptionError::NoSuchNode)?;
                for (key, value) in [("in_ccm", "true"), ("crmd", "online"), ("join", "member"), ("expected", "member")]
                {
                    state.set(key, value);
                }
                modifications.children.push(Element::new("modify_node", &[("action", "Online"), ("node", name)]));
            }
            "--node-down" | "-d" => {
                let name = args.next().unwrap_or_default();
                mark_down(state(cib, name).ok_or(AssumptionError::NoSuchNode)?);
                modifications.children.push(Element::new("modify_node", &[("action", "Offline"), ("node", name)]));
            }
            "--node-fail" | "-f" => {
                let name = args.next().unwrap_or_default();
                let state = state(cib, name).ok_or(AssumptionError::NoSuchNode)?;
                for (key, value) in [("in_ccm", "false"), ("crmd", "offline"), ("join", "down"), ("expected", "member")]
                {
                    state.set(key, value);
                }
                modifications.children.push(Element::new("modify_node", &[("action", "Failing"), ("node", name)]));
            }
            "--op-inject" | "-i" => operations.push(args.next().unwrap_or_default()),
            "--quorum" | "-q" => {
                quorum = args.next();
            }
            other => return Err(AssumptionError::Word(other.to_owned())),
        }
    }
    // The real tool ignores `--quorum` without another assumption.
    if let Some(quorum) = quorum.filter(|_| !(modifications.children.is_empty() && operations.is_empty())) {
        cib.set("have-quorum", quorum);
        modifications.set("quorum", quorum);
    }
    for spec in operations {
        inject(cib, spec, now, &mut modifications)?;
    }
    Ok(modifications)
}

fn state<'a>(cib: &'a mut Element, name: &str) -> Option<&'a mut Element> {
    let nodes = cib.child("configuration").and_then(|configuration| configuration.child("nodes"))?;
    let configured = nodes.all("node").find(|node| node.get("uname") == Some(name)).map(|node| node.id().to_owned());
    let states = cib.child_mut("status");
    // A configured node that has not been seen since the start gets a state.
    if let Some(id) = configured.filter(|_| states.children.iter().all(|state| state.get("uname") != Some(name))) {
        states.children.push(Element::new("node_state", &[("id", &id), ("uname", name)]));
    }
    states.children.iter_mut().find(|state| state.get("uname") == Some(name))
}

/// Puts an operation into the history: `RESOURCE_TASK_INTERVAL@NODE=RC`.
fn inject(cib: &mut Element, spec: &str, now: u64, modifications: &mut Element) -> Result<(), AssumptionError> {
    let bad = || AssumptionError::Word(spec.to_owned());
    let (key, rest) = spec.split_once('@').ok_or_else(bad)?;
    let (node, rc) = rest.split_once('=').ok_or_else(bad)?;
    let mut parts = key.rsplitn(3, '_');
    let interval: u64 = parts.next().and_then(|text| text.parse().ok()).ok_or_else(bad)?;
    let (task, rsc) = (parts.next().ok_or_else(bad)?, parts.next().ok_or_else(bad)?);
    let rc: i32 = rc.parse().map_err(|_| bad())?;
    modifications.children.push(Element::new("inject_spec", &[("spec", spec)]));
    let agent = cib.find_id(rsc).map_or_default(Element::agent);
    let state = state(cib, node).ok_or(AssumptionError::NoSuchNode)?;
    let id = state.id().to_owned();
    let attributes = [
        (format!("fail-count-{rsc}#{task}_{interval}"), "value++".to_owned()),
        (format!("last-failure-{rsc}#{task}_{interval}"), now.to_string()),
    ];
    let transient = state.child_mut("transient_attributes");
    transient.set("id", &id);
    let set = transient.child_mut("instance_attributes");
    if set.get("id").is_none() {
        set.set("id", &format!("status-{id}"));
    }
    for (name, value) in attributes.into_iter().filter(|_| rc != 0) {
        modifications.children.push(Element::new(
            "inject_attr",
            &[("name", &name), ("value", &value), ("node_path", "/node_state"), ("cib_node", &id)],
        ));
        let known = set.children.iter_mut().find(|pair| pair.get("name") == Some(&name));
        let old = known.as_ref().and_then(|pair| pair.get("value")).map_or(0, score);
        let value = if value == "value++" { add(old, 1).to_string() } else { value };
        if let Some(pair) = known {
            pair.set("value", &value);
        } else {
            let pair = format!("status-{id}-{name}");
            set.children.push(Element::new("nvpair", &[("id", &pair), ("name", &name), ("value", &value)]));
        }
    }
    record(state, (rsc, &agent), (task, interval), (rc, 0), now);
    Ok(())
}
