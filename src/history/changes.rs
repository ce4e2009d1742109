//! The difference between two configurations, as a sentence.

use std::collections::BTreeMap;

use hatui_parsers::history::Setting;

use crate::model::stored::STOP_MARK;
use crate::model::{LEASE_PREFIX, LeftoverKind};
use crate::observe::quotes_secret;

/// The most differences that a sentence names.
const MOST_DIFFERENCES: usize = 5;

/// The value of each setting; `None`: it is a secret.
pub(super) type SettingValues = BTreeMap<String, Option<String>>;

pub(super) fn values<'a>(settings: impl Iterator<Item = &'a Setting>) -> SettingValues {
    settings.map(|setting| (setting.name.clone(), setting.value.clone())).collect()
}

/// `None`: nothing differs.
pub(super) fn differences(old: &SettingValues, new: &SettingValues) -> Option<String> {
    let set = new.iter().filter_map(|(name, value)| match old.get(name) {
        None => addition(name, shown(value.as_deref()), new),
        Some(before) if before == value => None,
        Some(before) => {
            Some(format!("changed {name} from {} to {}", shown(before.as_deref()), shown(value.as_deref())))
        }
    });
    let removed = old.keys().filter(|name| !new.contains_key(*name)).filter_map(|name| removal(name));
    let mut all: Vec<_> = set.chain(removed).collect();
    if all.len() > MOST_DIFFERENCES {
        let more = all.split_off(MOST_DIFFERENCES - 1).len();
        all.push(format!("{more} more"));
    }
    (!all.is_empty()).then(|| all.join("; "))
}

fn addition(name: &str, value: &str, settings: &SettingValues) -> Option<String> {
    if is_part_of_move(name) {
        return None;
    }
    Some(requested_move(name, settings).unwrap_or_else(|| match value {
        _ if name.starts_with(STOP_MARK) => "`cluster stop`".to_owned(),
        "" => format!("added {name}"),
        _ if value.contains('=') => format!("added {name} ({value})"),
        _ => format!("set {name} to {value}"),
    }))
}

fn removal(name: &str) -> Option<String> {
    if name.starts_with(STOP_MARK) {
        return Some("end of `cluster stop`".to_owned());
    }
    (!is_part_of_move(name)).then(|| format!("removed {name}"))
}

/// Whether it is an element within the constraint of a move by hatui.
fn is_part_of_move(name: &str) -> bool {
    matches!(name.split_once(' '), Some(("rule" | "expression" | "date_expression", id)) if id.starts_with(LEASE_PREFIX))
}

/// What the constraint of a move asks for: that of hatui, or of `crm_resource`, which pcs and crmsh call.
fn requested_move(name: &str, settings: &SettingValues) -> Option<String> {
    let id = name
        .strip_prefix("rsc_location ")
        .filter(|id| matches!(LeftoverKind::of(id), Some(LeftoverKind::Lease | LeftoverKind::Prefer)))?;
    let attribute = |element: &str, key: &str| {
        settings.get(element)?.as_deref()?.split(' ').find_map(|pair| pair.strip_prefix(key)?.strip_prefix('='))
    };
    let node = attribute(name, "node").or_else(|| attribute(&format!("expression {id}-node"), "value"))?;
    Some(format!("move of {} to {node} (constraint {id})", attribute(name, "rsc")?))
}

/// A URL or the options of a program can contain a password.
fn shown(value: Option<&str>) -> &str {
    value.filter(|value| !quotes_secret(value) && !value.split(' ').any(is_option)).unwrap_or("hidden")
}

fn is_option(word: &str) -> bool {
    word.strip_prefix('-').is_some_and(|rest| rest != "INFINITY" && !rest.starts_with(char::is_numeric))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn added_and_removed(pairs: &[(&str, &str)]) -> [String; 2] {
        let settings = pairs.iter().map(|(name, value)| ((*name).to_owned(), Some((*value).to_owned()))).collect();
        let empty = SettingValues::new();
        [differences(&empty, &settings).unwrap(), differences(&settings, &empty).unwrap()]
    }

    #[test]
    fn moves_and_stops_are_named_as_such() {
        let by_hatui = [
            ("rsc_location hatui-move-web", "rsc=web"),
            ("rule hatui-move-web-rule", "score=INFINITY boolean-op=and"),
            ("expression hatui-move-web-node", "attribute=#uname operation=eq value=b"),
            ("date_expression hatui-move-web-until", "operation=lt end=2026-12-27 09:18:20Z"),
        ];
        assert_eq!(
            added_and_removed(&by_hatui),
            ["move of web to b (constraint hatui-move-web)", "removed rsc_location hatui-move-web"]
        );
        let location = |name| added_and_removed(&[(name, "rsc=web node=b score=INFINITY")]);
        assert_eq!(location("rsc_location cli-prefer-web")[0], "move of web to b (constraint cli-prefer-web)");
        assert_eq!(location("rsc_location home")[0], "added rsc_location home (rsc=web node=b score=INFINITY)");
        assert_eq!(
            added_and_removed(&[("hatui-stopped of crm_config", "true")]),
            ["`cluster stop`", "end of `cluster stop`"]
        );
    }
}
