//! Changes the token timeout of Corosync by a reload, without a restart.

use core::time::Duration;
use std::collections::BTreeMap;

use crate::inventory::{COROSYNC_CONF, ConfiguredResource, MachineInventory, UnknownFact};
use crate::model::tools::run_mark::RunKind;
use crate::plan::complete::text::{with_corosync_value, without_corosync_value};
use crate::plan::fencing::{DRBD_TIMEOUT, POWER_OFF};
use crate::plan::in_force::{CONSENSUS, NodeCorosync, RUNNING_TOKEN, TOKEN, TokenSettings, VERSION, number};
use crate::plan::reload::{self, ReloadScope, describe_unintended};
use crate::plan::{Level, Phase, Planner, Section};
use crate::situation::delays::{longest_fence_delay, setting_value};
use crate::spec::Spec;
use crate::wire::Argv;
use crate::{EndedStep, Facts, Input, Job, MachineId, Probe, describe_cluster};

/// Succeeds if a key of Corosync has a value.
const IS_IN_FORCE: &str = r#"line=$(corosync-cmapctl -g "$1") && echo "$line" && [ "${line##* }" = "$2" ]"#;

const OWN_KEYS: [&str; 3] = [TOKEN, CONSENSUS, VERSION];

/// What the user asks for, in milliseconds.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TokenChange {
    pub token: u64,
    /// `None`: it stays as it is written.
    pub consensus: Option<Consensus>,
    pub allows_lower: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Consensus {
    /// The file has none, so it is 1.2 times the token.
    Auto,
    Fixed(u64),
}

impl Consensus {
    /// The value of its line.
    fn written(self) -> Option<u64> {
        if let Self::Fixed(milliseconds) = self { Some(milliseconds) } else { None }
    }
}

impl TokenChange {
    /// The name of the confirmation for a lower token.
    pub const LOWER: &str = "lower-token";

    /// The arguments that bring back the present token; `None`: it is unknown, or the wanted one.
    pub fn undo(&self, facts: &Facts) -> Option<Vec<String>> {
        let node = facts.nodes.iter().filter_map(Probe::read).find_map(NodeCorosync::of)?;
        let before = node.settings_in_force();
        let token = before.running_token.saturating_sub(node.addition);
        let mut arguments = vec![token.to_string()];
        if self.consensus.is_some() {
            arguments
                .extend(["--consensus".to_owned(), before.consensus.map_or("auto".to_owned(), |old| old.to_string())]);
        }
        if token < self.token {
            arguments.extend(["--confirm".to_owned(), Self::LOWER.to_owned()]);
        }
        (token != self.token || self.consensus.is_some_and(|new| new.written() != before.consensus))
            .then_some(arguments)
    }
}

pub(super) fn change(planner: &mut Planner<'_>, change: &TokenChange) {
    planner.name_purpose(format!("set the token to {} ms", change.token));
    planner.enter(Section::Network);
    if !super::check_cluster(planner, RunKind::Token)
        || !super::check_gaps(planner, |about| *about == UnknownFact::DrbdConfiguration)
    {
        return;
    }
    let Some(nodes) = running_nodes(planner) else { return };
    let wanted = wanted_settings(&nodes, change);
    check_files(planner, &nodes, &wanted, change);
    if planner.is_refused() {
        return;
    }
    check_times(planner, &nodes, &wanted, change);
    if planner.is_refused() || nodes.iter().all(|node| node.has_in_file(&wanted) && node.has_in_force(&wanted)) {
        return;
    }

    planner.begin(Phase::Cluster);
    let texts: Vec<String> = nodes.iter().map(|node| with_settings(node.text, &wanted)).collect();
    for (index, text) in texts.iter().enumerate() {
        let job = Job::Run(Argv::new("corosync").args(["-t", "-c", "/dev/stdin"]), Input::Text(text.clone()));
        planner.step(MachineId::Node(index), "check the new corosync.conf", job, 1);
    }
    planner.barrier();
    for (index, text) in texts.iter().enumerate() {
        planner.amend(index, COROSYNC_CONF, text, "set the token", &["corosync", "-t"]);
    }
    put_in_force(planner, &planner.spec.node_indexes().collect::<Vec<_>>(), &wanted);
}

/// What a change that has ended halfway has written, and what was there before.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TokenRestore {
    written: TokenSettings,
    in_force: TokenSettings,
    /// By the index of each node whose file the change has written, or may have.
    old_files: BTreeMap<usize, TokenSettings>,
}

impl TokenRestore {
    /// `None`: the change has written nothing.
    pub(super) fn after(change: &TokenChange, facts: &Facts, steps: &[EndedStep]) -> Option<Self> {
        let nodes: Vec<NodeCorosync<'_>> =
            facts.nodes.iter().map(|node| NodeCorosync::of(node.read()?)).collect::<Option<_>>()?;
        let mut old_files = BTreeMap::new();
        for EndedStep { step, .. } in steps.iter().filter(|ended| ended.may_have_effect()) {
            if let (MachineId::Node(index), Some(_)) = (step.place, step.file_edit()) {
                old_files.insert(index, TokenSettings::in_file(nodes[index].text));
            }
        }
        if old_files.is_empty() {
            return None;
        }
        Some(Self { written: wanted_settings(&nodes, change), in_force: nodes[0].settings_in_force(), old_files })
    }

    /// The indexes of the nodes that may still have the new token, in a file that the change has written or in force.
    pub fn unrestored(&self, facts: &Facts) -> Vec<usize> {
        let mut left = Vec::new();
        for (index, node) in facts.nodes.iter().enumerate() {
            let is_left = node.read().and_then(NodeCorosync::of).is_none_or(|node| {
                (self.old_files.contains_key(&index) && node.has_in_file(&self.written)) || self.is_in_force(&node)
            });
            if is_left {
                left.push(index);
            }
        }
        left
    }

    /// Whether a node runs with the new values, or with timers that follow them.
    fn is_in_force(&self, node: &NodeCorosync<'_>) -> bool {
        let present = node.settings_in_force();
        if present == self.in_force { !node.has_in_force(&self.in_force) } else { present == self.written }
    }
}

/// Does what it can on the nodes that answer, and leaves alone what anybody else has written. It puts `config_version` back too: a node
/// that has missed both changes would otherwise exit at its next start.
pub(super) fn restore(planner: &mut Planner<'_>, restore: &TokenRestore) {
    planner.name_purpose("restore the token".to_owned());
    planner.enter(Section::Network);
    planner.begin(Phase::Cluster);
    let facts = planner.facts;
    for (index, old) in &restore.old_files {
        if let Some(text) = facts.nodes[*index].read().and_then(|machine| machine.text(COROSYNC_CONF))
            && TokenSettings::in_file(text).is_written_as(&restore.written)
        {
            planner.amend(*index, COROSYNC_CONF, &with_settings(text, old), "restore the token", &[]);
        }
    }

    let corosync = |index: usize| NodeCorosync::of(facts.nodes[index].read()?);
    let running: Vec<usize> = planner.spec.node_indexes().filter(|index| corosync(*index).is_some()).collect();
    if !running.iter().filter_map(|index| corosync(*index)).any(|node| restore.is_in_force(&node)) {
        return;
    }
    for index in &running {
        let text = planner.machines[*index].text(COROSYNC_CONF).unwrap_or_default();
        if !TokenSettings::in_file(text).is_written_as(&restore.in_force) {
            let what =
                "this command has not written the token in its corosync.conf, and a reload would put that in force";
            planner.refuse(*index, what, "hatui corosync show");
        }
    }
    if !planner.is_refused() {
        put_in_force(planner, &running, &restore.in_force);
    }
}

/// Corosync on each node; `None`: the plan is refused.
fn running_nodes<'a>(planner: &mut Planner<'a>) -> Option<Vec<NodeCorosync<'a>>> {
    let (spec, inventory) = (planner.spec, planner.inventory);
    if inventory.nodes().any(MachineInventory::is_own) {
        let fix = "set `token` under `[corosync]` in that file; then: hatui provision apply";
        planner.check(Level::Refused, None, "hatui has made this cluster from a cluster file", fix);
        return None;
    }
    let mut nodes = Vec::new();
    for (index, machine) in inventory.nodes().map(|node| node.report).enumerate() {
        let name = &spec.nodes[index].name;
        if machine.members.len() < spec.nodes.len() || machine.online.len() < spec.nodes.len() {
            let what = if machine.online.is_empty() { "is not online" } else { "does not see all nodes online" };
            planner.refuse(index, format!("{what}: a node that misses the reload keeps the old token"), "hatui status");
        } else if machine.has_added_votes {
            planner.refuse(index, "has added votes, which a reload would take away", "corosync-quorumtool -s");
        } else if let Some(node) = NodeCorosync::of(machine) {
            nodes.push(node);
        } else {
            let what = "the values with which Corosync runs cannot be read";
            planner.check(Level::Unread, Some(name), what, format!("on {name}: corosync-cmapctl {RUNNING_TOKEN}"));
        }
    }
    (!planner.is_refused()).then_some(nodes)
}

fn wanted_settings(nodes: &[NodeCorosync<'_>], change: &TokenChange) -> TokenSettings {
    let first = &nodes[0];
    let running_token = change.token + first.addition;
    // A default that is the wanted token needs no line.
    let is_default = nodes.iter().all(|node| {
        !node.file.contains_key(TOKEN)
            && !node.in_force.contains_key(TOKEN)
            && node.settings_in_force().running_token == running_token
    });
    let mut wanted = TokenSettings {
        token: (!is_default).then_some(change.token),
        consensus: change.consensus.map_or(first.settings_in_force().consensus, Consensus::written),
        version: None,
        running_token,
    };
    // A file that has the new values already has its new version.
    let has_begun = nodes
        .iter()
        .any(|node| number(&node.file, TOKEN) == wanted.token && number(&node.file, CONSENSUS) == wanted.consensus);
    let versions = nodes.iter().flat_map(|node| [number(&node.file, VERSION), number(node.in_force, VERSION)]);
    wanted.version = versions.max().flatten().map(|highest| highest + u64::from(!has_begun && highest > 0));
    wanted
}

/// The token in a file may differ from the one in force only as an interrupted change or undo leaves it. The reload checks all else.
fn check_files(planner: &mut Planner<'_>, nodes: &[NodeCorosync<'_>], wanted: &TokenSettings, change: &TokenChange) {
    for (index, node) in nodes.iter().enumerate() {
        let in_force = node.settings_in_force();
        let mut keys = node.differing_keys();
        keys.retain(|key| match *key {
            TOKEN => number(&node.file, TOKEN) != wanted.token && in_force.running_token != wanted.running_token,
            CONSENSUS => change
                .consensus
                .is_none_or(|new| ![number(&node.file, CONSENSUS), in_force.consensus].contains(&new.written())),
            _ => false,
        });
        if node.file.contains_key("totem.key") {
            planner.refuse(index, "corosync.conf has the key of the cluster in it, which stays on its node", BY_HAND);
        } else if let Some((what, fix)) = describe_unintended(&keys) {
            planner.refuse(index, what, fix);
        } else if in_force.consensus != nodes[0].settings_in_force().consensus && change.consensus.is_none() {
            planner.refuse(index, "has another consensus than the first node", "add --consensus");
        }
    }
}

const BY_HAND: &str = "edit `token` in each corosync.conf; if `hatui corosync show` names no difference between the nodes, on one of \
     them, twice: corosync-cfgtool -R";

fn check_times(planner: &mut Planner<'_>, nodes: &[NodeCorosync<'_>], wanted: &TokenSettings, change: &TokenChange) {
    let least_consensus = wanted.running_token * 6 / 5;
    let consensus = wanted.consensus.unwrap_or(least_consensus);
    let highest = nodes.iter().map(|node| node.settings_in_force().running_token).max().unwrap_or_default();
    let before = Duration::from_millis(highest + nodes[0].running_consensus());
    let after = Duration::from_millis(wanted.running_token + consensus);

    if consensus < least_consensus {
        let what = format!("consensus is {consensus} ms, and must be at least 1.2 times the token");
        planner.check(Level::Refused, None, what, format!("add --consensus {least_consensus}, or --consensus auto"));
    }
    if wanted.running_token < highest && !change.allows_lower {
        let [old, new] = [highest, wanted.running_token].map(|token| setting_value(Duration::from_millis(token)));
        let what = format!("a node that stalls for {new} would be fenced; until now it may stall for {old}");
        planner.demand_confirmation(None, what, format!("add --confirm {}", TokenChange::LOWER));
    }
    if after > before {
        check_fencing(planner, after);
    }
    if after != before {
        let [old, new] = [before, after].map(setting_value);
        let difference = setting_value(after.abs_diff(before));
        let effect = if after > before { "longer" } else { "less" };
        let what = format!(
            "a lost node would be detected after {new} instead of {old}: its services are down {difference} {effect}"
        );
        planner.check(Level::Note, None, what, "");
    }
}

/// DRBD's handler gives up if the fencing of a lost peer comes too late. The service then stays down.
fn check_fencing(planner: &mut Planner<'_>, detection: Duration) {
    let sbd = Spec::of(&describe_cluster(planner.facts)).ok().and_then(|spec| spec.sbd);
    let delay = planner.cib().root().map_or_default(longest_fence_delay);
    let fenced = detection + delay + Duration::from_secs(sbd.as_ref().map_or(POWER_OFF, crate::Sbd::reset_wait).into());
    let inventory = planner.inventory;
    let files = inventory.nodes().flat_map(|node| &node.resources);
    let shortest = files.filter_map(|file| Some((handler_wait(file)?, &file.name))).min();
    if let Some((wait, name)) = shortest.filter(|(wait, _)| fenced > *wait) {
        let [fenced, wait] = [fenced, wait].map(setting_value);
        let what = format!("a lost node would be fenced after up to {fenced}, but DRBD {name} waits only {wait}");
        planner.check(
            Level::Refused,
            None,
            what,
            "choose shorter timeouts, or give its fence-peer handler a longer --timeout",
        );
    }
    if sbd.is_some() {
        let what = format!("a node that SBD resets must not return within {}", setting_value(detection));
        planner.check(
            Level::Warning,
            None,
            what,
            "raise SBD_DELAY_START and stonith-timeout by as much as the detection",
        );
    }
}

/// How long `crm-fence-peer` waits for a fencing; `None`: the resource has no such handler.
fn handler_wait(file: &ConfiguredResource) -> Option<Duration> {
    let command = file.option("fence-peer").filter(|command| command.contains("crm-fence-peer"))?;
    let mut arguments = command.split([' ', '=']).filter(|argument| !argument.is_empty());
    let given =
        arguments.find(|argument| ["--timeout", "-t"].contains(argument)).and_then(|_| arguments.next()?.parse().ok());
    Some(Duration::from_secs(given.unwrap_or(DRBD_TIMEOUT).into()))
}

fn with_settings(text: &str, settings: &TokenSettings) -> String {
    let mut text = text.to_owned();
    for (key, value) in settings.lines() {
        let key = key.trim_start_matches("totem.");
        text = match value {
            Some(value) => with_corosync_value(&text, "totem", 0, key, &value.to_string()).unwrap_or(text),
            None => without_corosync_value(&text, "totem", key),
        };
    }
    text
}

/// A reload reports only the result of its own node, so each node is asked afterwards.
fn put_in_force(planner: &mut Planner<'_>, nodes: &[usize], wanted: &TokenSettings) {
    if !reload::reload(planner, nodes[0], ReloadScope::Keys(&OWN_KEYS)) {
        return;
    }
    reload::reload_timers(planner, nodes[0]);
    planner.barrier();
    let check = Argv::new("sh").args(["-c", IS_IN_FORCE, "in-force", RUNNING_TOKEN, &wanted.running_token.to_string()]);
    for index in nodes {
        planner.step(
            MachineId::Node(*index),
            "check the token in force",
            Job::Await(Duration::from_secs(10), check.clone()),
            1,
        );
    }
}
