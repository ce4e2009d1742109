//! Typed commands → intents: those of crmsh and pcs, and a few shorter ones.

mod edit;
pub mod help;
pub(crate) mod request;
mod to_command;
mod verbs;

pub use edit::parse_edit_file;
pub use edit::{
    LiteralSecrets, completion_question, edit_completions, join_command, parse_edit, refused_edit, split_command,
    without_prompt,
};
pub use request::parse_request;
pub use to_command::to_command;

use crate::action::intent::Intent;
use crate::model::{ConnectionState, DrbdName, LeftoverKind, Location, NodeName, ResourceId, Text};
use crate::situation::Situation;
use crate::situation::operands::{ActionTarget, FenceAction, ResyncAtStop, StackTask, Switch};

use verbs::Arg::{Constraints, Maybe, Nodes};
use verbs::{ActionGrammar, ActionVerb, Arg, Verb, action_verbs};

/// Why a typed command is not an action.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SyntaxError {
    /// The command is unknown.
    NoAction,
    /// The arguments are missing or wrong.
    Wrong {
        /// The error, without a full stop.
        what: String,
        /// The usage of the command.
        usage: String,
    },
}

impl core::fmt::Display for SyntaxError {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        match self {
            Self::NoAction => f.write_str("unknown command"),
            Self::Wrong { what, usage } => write!(f, "{what}; usage: {usage}"),
        }
    }
}

impl Arg {
    fn label(self) -> String {
        match self {
            Self::Resource => "RESOURCE".to_owned(),
            Self::Node => "NODE".to_owned(),
            Self::Nodes => "NODE…".to_owned(),
            Self::Constraints => "ID…".to_owned(),
            Self::Drbd => "DRBD-RESOURCE".to_owned(),
            Self::Keep => "--keep NODE".to_owned(),
            Self::OnOff => "on|off".to_owned(),
            Self::How => "reboot|off|on".to_owned(),
            Self::Maybe(inner) => format!("[{}]", inner.label()),
        }
    }

    /// The possible values.
    fn values(self, situation: Situation<'_>) -> Vec<String> {
        match self {
            Self::Resource => situation.resource_names().into_iter().map(str::to_owned).collect(),
            Self::Node | Self::Nodes => situation.nodes().into_iter().map(ToString::to_string).collect(),
            Self::Keep => situation.nodes().into_iter().map(|node| format!("--keep {node}")).collect(),
            Self::Constraints => {
                let all = situation.locations().into_iter().flatten();
                all.filter(|location| location.left_by_move().is_some())
                    .map(|location| location.id.to_string())
                    .collect()
            }
            Self::Drbd => situation.drbd_names().into_iter().map(str::to_owned).collect(),
            Self::OnOff => vec!["on".to_owned(), "off".to_owned()],
            Self::How => vec!["reboot".to_owned(), "off".to_owned(), "on".to_owned()],
            Self::Maybe(inner) => inner.values(situation),
        }
    }
}

/// The command at the start of the words, and its arguments.
fn verb<'a>(tokens: &'a [&'a str]) -> Option<(ActionVerb, &'a [&'a str])> {
    let first = tokens.first()?.to_ascii_lowercase();
    let best = action_verbs().filter(|entry| entry.name.starts_with(&first)).filter_map(|entry| {
        let own: Vec<&str> = entry.name.split(' ').collect();
        let rest = tokens.get(own.len()..)?;
        let begins = tokens.iter().zip(&own).all(|(word, own)| word.eq_ignore_ascii_case(own));
        begins.then_some((own.len(), entry, rest))
    });
    best.max_by_key(|(length, ..)| *length).map(|(_, entry, rest)| (entry, rest))
}

pub(crate) fn begins_with_verb(tokens: &[&str]) -> bool {
    verb(tokens).is_some()
}

/// The usage of the command closest to a misspelled one; `None`: none is close.
pub fn nearest(command: &str) -> Option<String> {
    let typed = without_tool(command);
    // A correct beginning is no misspelling: `constraint colocation` lacks `add`, and does not mean `constraint location`.
    let beginning = format!("{} ", typed.get(..2).unwrap_or_default().join(" "));
    let completed = edit::edit_verbs().find(|verb| verb.name.starts_with(&beginning));
    let near = action_verbs().map(|verb| (verb.name, verb.usage()));
    let near = near.chain(edit::edit_verbs().map(|verb| (verb.name, verb.usage()))).filter_map(|(name, usage)| {
        let own = typed.get(..name.split(' ').count())?.join(" ").to_lowercase();
        let distance = strsim::levenshtein(&own, name);
        let limit = if completed.is_none() { 2 } else { usize::from(name.starts_with(&beginning)) };
        // Two edits make `move` of many other words.
        (distance <= limit && 2 * distance < name.len()).then_some((distance, usage))
    });
    let closest = near.min_by_key(|(distance, _)| *distance).map(|(_, usage)| usage);
    closest.or_else(|| Some(completed?.usage())).or_else(|| usage_with(typed.first()?))
}

/// Whether the words name an action, whatever its arguments are.
pub fn names_action(command: &str) -> bool {
    verb(&without_tool(command)).is_some() || is_edit(command) || request::has_own_verb(command)
}

/// The words after a leading `crm` or `pcs`.
pub fn without_tool(command: &str) -> Vec<&str> {
    command.split_whitespace().skip_while(|word| matches!(*word, "crm" | "pcs")).collect()
}

/// The usage of the first command that ends with a word, as `resource move` with `move`.
pub fn usage_with(word: &str) -> Option<String> {
    action_verbs().find(|verb| verb.name.rsplit(' ').next() == Some(word)).map(ActionVerb::usage)
}

/// Whether these words are those of an action with steps of its own.
pub(crate) fn is_verb(name: &str) -> bool {
    action_verbs().any(|verb| verb.name == name)
}

/// Whether a command changes the configuration with a patch. `property set maintenance-mode=true` alone is another action.
pub fn is_edit(command: &str) -> bool {
    let tokens = without_tool(command);
    edit::verb_of(command).is_some()
        && verb(&tokens).is_none_or(|(found, rest)| {
            found.grammar.args.is_empty() && rest.iter().any(|word| word.contains('=') && !word.starts_with("--"))
        })
}

/// The same, but it includes the deletion of a constraint that is no location constraint.
fn is_edit_in(command: &str, situation: Situation<'_>) -> bool {
    let tokens = without_tool(command);
    let Some((_, ids)) = verb(&tokens).filter(|(found, _)| found.grammar.verb == Verb::Remove) else {
        return is_edit(command);
    };
    let Some(locations) = situation.locations() else { return false };
    let mut ids = ids.iter().filter(|id| !id.starts_with("--") && **id != "force");
    ids.any(|id| locations.iter().all(|location| location.id != *id))
}

/// Parses a typed command.
///
/// # Errors
///
/// [`SyntaxError::NoAction`] for an unknown command, [`SyntaxError::Wrong`] for wrong arguments.
pub fn parse(command: &str, situation: Situation<'_>) -> Result<Intent, SyntaxError> {
    let mut all: Vec<&str> = command.split_whitespace().collect();
    if matches!(all.first(), Some(&("crm" | "pcs"))) {
        all.remove(0);
    }
    let Some((found, rest)) = verb(&all) else { return Err(SyntaxError::NoAction) };
    let ActionGrammar { verb, args, .. } = found.grammar;
    let usage_error = |what: String| SyntaxError::Wrong { what, usage: found.usage() };
    // Options of pcs and crmsh. `--force` and `--wait` have no effect here.
    let (mut off, mut promoted, mut snapshot) = (false, false, true);
    let mut resync = ResyncAtStop::Await;
    let knows_roles =
        matches!(verb, Verb::Move | Verb::MoveAndKeep | Verb::Promote | Verb::Demote | Verb::Ban | Verb::ClearOf);
    let mut operands: Vec<&str> = Vec::new();
    let has_only_options = rest.iter().all(|word| word.starts_with("--"));
    for word in rest {
        match *word {
            "--off" if *verb == Verb::Fence(None) => off = true,
            "--promoted" | "--master" if knows_roles => promoted = true,
            "--keep" if *verb == Verb::Resolve => {}
            "--no-snapshot" if *verb == Verb::Resolve => snapshot = false,
            "--all" if matches!(verb, Verb::StopStack | Verb::StartStack) && has_only_options => {}
            "--no-wait" if *verb == Verb::StopStack && has_only_options => resync = ResyncAtStop::Interrupt,
            "--force" | "--wait" | "force" => {}
            option if option.starts_with("--") => return Err(usage_error(format!("unknown option: {option}"))),
            "to" | "on" if matches!(verb, Verb::Move | Verb::MoveAndKeep | Verb::Promote | Verb::Drbd(_)) => {}
            word => operands.push(word.strip_prefix("node=").unwrap_or(word)),
        }
    }
    let needed = args.iter().filter(|arg| !matches!(arg, Maybe(_))).count();
    let several = args.iter().any(|arg| matches!(arg, Nodes | Maybe(Nodes) | Constraints));
    if operands.len() < needed {
        let missing: Vec<_> = args[operands.len()..needed].iter().map(|arg| arg.label()).collect();
        return Err(usage_error(format!("missing argument: {}", missing.join(" and "))));
    }
    if operands.len() > args.len() && !several {
        let more = operands.get(args.len()).copied().unwrap_or_default();
        return Err(usage_error(format!("unexpected argument: {more}")));
    }
    let resource = |at: usize| operands.get(at).map(|word| ResourceId::new(word));
    let node = |at: usize| operands.get(at).map(|word| NodeName::new(word));
    let on_off = |at: usize| match operands.get(at).copied() {
        Some("on" | "true" | "yes") => Ok(Some(Switch::On)),
        Some("off" | "false" | "no") => Ok(Some(Switch::Off)),
        Some(other) => Err(usage_error(format!("invalid value: {other}"))),
        None => Ok(None),
    };
    let missing = || usage_error("missing argument".to_owned());
    let nodes = || operands.iter().map(|word| NodeName::new(word)).collect::<Vec<_>>();
    Ok(match *verb {
        Verb::Move | Verb::MoveAndKeep | Verb::Promote | Verb::Ban | Verb::ClearOf => {
            placement_intent(*verb, resource(0).ok_or_else(missing)?, node(1), promoted, situation)
                .map_err(usage_error)?
        }
        Verb::Start => Intent::Start(resource(0).ok_or_else(missing)?),
        Verb::StopStack => Intent::Stack(node(0).map_or(StackTask::StopAll(resync), StackTask::Stop)),
        Verb::StartStack => Intent::Stack(StackTask::Start(nodes())),
        Verb::Survive => {
            // All connected nodes survive. A named one that is not among them is passed on, so that the plan refuses it.
            let unknown = nodes().into_iter().find(|node| situation.cluster.connected_view(node).is_none());
            Intent::Stack(StackTask::Survive(unknown.or_else(|| node(0)).ok_or_else(missing)?))
        }
        Verb::Demote => Intent::Demote(resource(0).ok_or_else(missing)?),
        Verb::Stop => Intent::Stop(resource(0).ok_or_else(missing)?),
        Verb::Restart => Intent::Restart(resource(0).ok_or_else(missing)?),
        Verb::Cleanup => Intent::Cleanup(vec![cleanup_target(resource(0), node(1), situation)]),
        Verb::Refresh => Intent::Refresh(cleanup_target(resource(0), node(1), situation)),
        Verb::Manage(on) => Intent::Manage(resource(0).ok_or_else(missing)?, on),
        Verb::ResourceMaintenance(_) => {
            let on = on_off(1)?.unwrap_or(Switch::On);
            Intent::Maintenance(vec![ActionTarget::Resource(resource(0).ok_or_else(missing)?)], on)
        }
        Verb::Standby(on) => Intent::Standby(nodes(), on),
        Verb::NodeMaintenance(on) => Intent::Maintenance(nodes().into_iter().map(ActionTarget::Node).collect(), on),
        Verb::ClusterMaintenance(on) => {
            let on = match on {
                Some(on) => on,
                None => on_off(0)?.ok_or_else(missing)?,
            };
            Intent::Maintenance(vec![ActionTarget::Cluster], on)
        }
        Verb::Fence(action) => {
            let given_action = match operands.get(1).copied() {
                None if off => FenceAction::Off,
                Some(other) if off && other != "off" => {
                    return Err(usage_error(format!("conflicting arguments: {other} and --off")));
                }
                None | Some("reboot") => FenceAction::Reboot,
                Some("off") => FenceAction::Off,
                Some("on") => FenceAction::On,
                Some(other) => return Err(usage_error(format!("invalid fencing action: {other}"))),
            };
            Intent::Fence(node(0).ok_or_else(missing)?, action.unwrap_or(given_action))
        }
        Verb::Remove => Intent::Clear(operands.iter().map(|word| Text::new(word)).collect()),
        Verb::Drbd(_) | Verb::Resolve => {
            let resource = operands.first().map(|word| DrbdName::new(word)).ok_or_else(missing)?;
            drbd_intent(*verb, resource, node(1), snapshot, situation).ok_or_else(missing)?
        }
    })
}

/// The intents about a DRBD resource; `None`: the node is missing.
fn drbd_intent(
    verb: Verb,
    resource: DrbdName,
    node: Option<NodeName>,
    snapshot: bool,
    situation: Situation<'_>,
) -> Option<Intent> {
    let Verb::Drbd(task) = verb else { return Some(Intent::Resolve { resource, keep: node?, snapshot }) };
    // All ends that are StandAlone are connected: it does not matter which one is named.
    let any = || {
        let replica = situation.replica(&resource)?;
        let holders = replica.holders();
        let alone = holders.iter().find(|node| replica.connection(node) == Some(&ConnectionState::StandAlone));
        alone.or(holders.first()).map(|node| (*node).clone())
    };
    let node = node.or_else(any).or_else(|| situation.nodes().first().map(|node| (*node).clone()))?;
    Some(Intent::Drbd { resource, node, task })
}

/// The intents that place a resource.
fn placement_intent(
    verb: Verb,
    resource: ResourceId,
    node: Option<NodeName>,
    promoted_only: bool,
    situation: Situation<'_>,
) -> Result<Intent, String> {
    match verb {
        Verb::Ban => {
            let node = match node {
                Some(node) => node,
                None => only_current_node(&resource, situation)?,
            };
            Ok(Intent::Ban { resource, node, promoted_only })
        }
        Verb::ClearOf => {
            let ids = leftover_constraints(&resource, node.as_ref(), situation);
            if ids.is_empty() && !situation.has_resource(&resource) {
                return Err(situation.no_such_resource(&resource));
            }
            if let Some(node) = node.as_ref().filter(|node| ids.is_empty() && situation.state(node).is_none()) {
                return Err(situation.no_such_node(node));
            }
            if let Some(hint) = obsolete_fence_hint(&resource, situation).filter(|_| ids.is_empty()) {
                return Err(hint);
            }
            Ok(Intent::Clear(ids))
        }
        Verb::Promote if node.is_none() && is_kept_unpromoted(&resource, situation) => {
            Ok(Intent::PutBack { resource, role: None })
        }
        _ => {
            let to = match node {
                Some(node) => node,
                None => only_target_node(&resource, situation)?,
            };
            let promotes = verb == Verb::Promote;
            if promotes && situation.find(&resource).is_some_and(|found| !found.is_promotable()) {
                return Err(format!("{resource} has no promoted role: use `resource move {resource} {to}`"));
            }
            Ok(Intent::Move { resource, to, keep: verb == Verb::MoveAndKeep })
        }
    }
}

/// Whether the target role of a clone prevents its promotion.
fn is_kept_unpromoted(resource: &ResourceId, situation: Situation<'_>) -> bool {
    situation.find(resource).is_some_and(|found| crate::action::expect::is_promotion_disabled(&found))
}

/// The target of a cleanup. A single argument may also be a node.
fn cleanup_target(resource: Option<ResourceId>, node: Option<NodeName>, situation: Situation<'_>) -> ActionTarget {
    match (resource, node) {
        (None, _) => ActionTarget::Cluster,
        (Some(resource), Some(node)) => ActionTarget::ResourceOn(resource, node),
        (Some(resource), None) => {
            let node = NodeName::new(resource.as_str());
            // A mistyped node is passed on as typed, so that the refusal suggests the node.
            let meant = crate::spelling::closest(&node, situation.all_names()).unwrap_or(node.as_str());
            if situation.find(&resource).is_none() && situation.state(&NodeName::new(meant)).is_some() {
                ActionTarget::Node(node)
            } else {
                ActionTarget::Resource(resource)
            }
        }
    }
}

/// The only possible target node of a move.
fn only_target_node(resource: &ResourceId, situation: Situation<'_>) -> Result<NodeName, String> {
    let Some(found) = situation.find(resource) else { return Err(situation.no_such_resource(resource)) };
    let on = found.serves_on();
    let others: Vec<&NodeName> = situation.available_nodes().into_iter().filter(|node| !on.contains(*node)).collect();
    match others.as_slice() {
        [only] => Ok((*only).clone()),
        // The plan says why a clone that runs on each node cannot move.
        [] => on.first().filter(|_| on.len() > 1).cloned().ok_or_else(|| "no other node is online".to_owned()),
        several => Err(format!("several possible nodes: {}", crate::situation::operands::list(several))),
    }
}

/// The only node on which a resource runs.
fn only_current_node(resource: &ResourceId, situation: Situation<'_>) -> Result<NodeName, String> {
    let Some(found) = situation.find(resource) else { return Err(situation.no_such_resource(resource)) };
    let on: Vec<NodeName> = found.serves_on().into_iter().collect();
    match on.as_slice() {
        [only] => Ok(only.clone()),
        [] => Err(format!("{resource} does not run")),
        several => Err(format!("{resource} runs on several nodes: {}", crate::situation::operands::list(several))),
    }
}

/// A fence constraint of DRBD protects data, so it is removed only by its name.
fn obsolete_fence_hint(resource: &ResourceId, situation: Situation<'_>) -> Option<String> {
    let root = situation.find(resource).map(|found| found.root.id());
    let mut locations = situation.locations().into_iter().flatten().filter(|one| one.resource.as_ref() == root);
    let fence = locations.find(|location| situation.is_obsolete_drbd_fence(&location.id))?;
    Some(format!("no constraint of a move of {resource}; for DRBD's, use: constraint remove {}", fence.id))
}

/// The left-over constraints from moves and bans of a resource, for one node or all; of a part, those of its whole group or
/// clone.
fn leftover_constraints(resource: &ResourceId, node: Option<&NodeName>, situation: Situation<'_>) -> Vec<Text> {
    let root = situation.find(resource).map(|found| found.root.id());
    let left = |location: &Location| location.left_by_move().is_some_and(|kind| kind != LeftoverKind::DrbdHandler);
    let all = situation.locations().into_iter().flatten().filter(|location| left(location));
    all.filter(|location| {
        let owner = location.resource.as_ref();
        (owner == Some(resource) || (owner.is_some() && owner == root))
            && node.is_none_or(|node| location.node.as_ref().is_none_or(|its| its == node))
    })
    .map(|location| location.id.clone())
    .collect()
}

/// Completions for a typed command, each with its description: first the commands, then their arguments.
pub fn completions(typed: &str, situation: Situation<'_>) -> Vec<(String, &'static str)> {
    let typed = typed.trim_start();
    let tokens: Vec<&str> = typed.split_whitespace().collect();
    let (prefix, own): (&str, &[&str]) = match tokens.split_first() {
        Some((&"crm", rest)) => ("crm ", rest),
        Some((&"pcs", rest)) => ("pcs ", rest),
        _ => ("", &tokens),
    };
    let mut offers = Vec::new();
    for ActionVerb { name, grammar: ActionGrammar { args, description: doc, .. } } in action_verbs() {
        let own_name: Vec<&str> = name.split(' ').collect();
        let whole = own.len() >= own_name.len() && own.iter().zip(&own_name).all(|(a, b)| a.eq_ignore_ascii_case(b));
        if !whole || args.is_empty() {
            offers.push((format!("{prefix}{name}"), *doc));
            continue;
        }
        let operands = own.get(own_name.len()..).unwrap_or_default();
        // The last word is still being typed, unless a space follows.
        let open = if typed.ends_with(' ') || operands.is_empty() { operands.len() } else { operands.len() - 1 };
        let last = args.len().saturating_sub(1);
        let Some(arg) = args.get(open.min(last)).filter(|arg| open <= last || matches!(arg, Nodes | Constraints))
        else {
            offers.push((format!("{prefix}{name} {}", operands.join(" ")), *doc));
            continue;
        };
        let before = operands.get(..open).unwrap_or_default().join(" ");
        let space = if before.is_empty() { "" } else { " " };
        if matches!(arg, Maybe(_)) && open == operands.len() && !before.is_empty() {
            offers.push((format!("{prefix}{name} {before}"), *doc));
        }
        for value in arg.values(situation) {
            offers.push((format!("{prefix}{name} {before}{space}{value}"), *doc));
        }
    }
    offers
}
