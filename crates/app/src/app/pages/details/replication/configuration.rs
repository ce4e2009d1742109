//! The options of a DRBD resource: in the file, and in force.

use std::collections::BTreeMap;

use super::grid;
use crate::model::{DrbdOption, DrbdSetting, DrbdSettings, NodeName, ReplicaSet, Text, units};
use crate::text::builder::cut;
use crate::text::{Line, PageBuilder, Tone};

/// The widest value.
const MAX_VALUE_WIDTH: usize = 24;

/// An option with its values: whether they are the same, its name, the value in the file, the value in force.
type OptionRow<'a> = (bool, &'a str, String, String);

/// Where an option applies: the node, and the option with its volume and peer.
type NodeOption<'a> = (&'a NodeName, &'a DrbdOption);

/// Writes a table of the options that the file sets or that are no defaults, the differences first.
pub(super) fn write(replica: &ReplicaSet, settings: &DrbdSettings, page: &mut PageBuilder) {
    let mut rows: BTreeMap<OptionRow<'_>, Vec<NodeOption<'_>>> = BTreeMap::new();
    for (node, all) in settings {
        for setting in all.iter().flatten() {
            let file = setting.file.as_ref().map_or_else(|| "not set".to_owned(), |value| value_cell(value));
            let row = (!setting.differs(), setting.in_force.name.as_str(), file, value_cell(&setting.value()));
            rows.entry(row).or_default().push((node, &setting.in_force));
        }
    }
    if rows.is_empty() && settings.values().all(Result::is_ok) {
        return;
    }
    let differing = rows.keys().filter(|(same, ..)| !same).count();
    page.heading(&match differing {
        0 => "Configuration:".to_owned(),
        number => format!("Configuration, {} between file and running resource:", units::count(number, "difference")),
    });
    let titles = ["", "", "file", "in force"].map(|title| (Tone::Dim, title.to_owned()));
    let mut table = vec![titles.to_vec()];
    for ((same, name, file, in_force), scopes) in &rows {
        let (tone, sign) = if *same { (Tone::Plain, "") } else { (Tone::Differs, "▲") };
        let several = rows.keys().filter(|(_, other, ..)| other == name).count() > 1;
        let scope = if several { scope_label(replica, settings, scopes) } else { String::new() };
        let cells = [sign, name, file, in_force].map(|cells| (tone, cells.to_owned()));
        table.push(cells.into_iter().chain([(Tone::Dim, scope)]).collect());
    }
    if !rows.is_empty() {
        grid(&table, page);
    }
    for (node, why) in settings.iter().filter_map(|(node, all)| Some((node, all.as_ref().err()?))) {
        page.item(2, Line::of(Tone::Warn, format!("{node}: unknown: {why}")));
    }
    // On a disconnected or detached resource, the command would also connect and attach.
    if differing > 0 && replica.is_in_sync() {
        let differs = |all: &Result<Vec<DrbdSetting>, Text>| all.iter().flatten().any(DrbdSetting::differs);
        let nodes = settings.iter().filter(|(_, all)| differs(all)).map(|(node, _)| node);
        let commands = nodes.map(|node| Text::from(format!("{node}# drbdadm adjust {}", replica.name)));
        page.fix(2, &[Text::new("apply the file:")].into_iter().chain(commands).collect::<Vec<_>>());
    }
}

/// A value in its column.
fn value_cell(value: &str) -> String {
    if value.is_empty() { "none".to_owned() } else { cut(value, MAX_VALUE_WIDTH).into_owned() }
}

/// The node, volume or peer that all rows have in common: `on ha-node-1`, `volume 1`.
fn scope_label(replica: &ReplicaSet, settings: &DrbdSettings, scopes: &[NodeOption<'_>]) -> String {
    let mut parts = Vec::new();
    if let Some(Some(volume)) = common(scopes.iter().map(|(_, option)| option.volume)) {
        parts.push(format!("volume {volume}"));
    }
    if let Some(node) = common(scopes.iter().map(|(node, _)| *node)).filter(|_| settings.len() > 1) {
        parts.push(format!("on {node}"));
    }
    if let Some(Some(peer)) = common(scopes.iter().map(|(_, option)| option.peer.as_ref()))
        && replica.ties.len() > 1
    {
        parts.push(format!("to {peer}"));
    }
    parts.join(" ")
}

/// The value that all have; `None`: they differ.
fn common<T: PartialEq>(mut all: impl Iterator<Item = T>) -> Option<T> {
    let first = all.next()?;
    all.all(|other| other == first).then_some(first)
}
