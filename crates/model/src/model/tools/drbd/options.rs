//! The options of a DRBD resource on one node: the values in its file, and those in force.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::values::ids::NodeName;
use crate::model::values::text::Text;

/// The options of a resource on each node, or why they are unknown.
pub type DrbdSettings = BTreeMap<NodeName, Result<Vec<DrbdSetting>, Text>>;

/// An option and where it applies.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct DrbdOption {
    /// Its name.
    pub name: Text,
    /// The volume; `None`: all volumes.
    pub volume: Option<u32>,
    /// The peer, by its name in DRBD; `None`: all peers.
    pub peer: Option<Text>,
    /// Its value; empty: none.
    pub value: Text,
}

/// An option in force, beside its value in the file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DrbdSetting {
    /// The option in force.
    pub in_force: DrbdOption,
    /// The value in the file; `None`: not set there.
    pub file: Option<Text>,
}

impl DrbdOption {
    /// Whether an option of the file applies here.
    fn is_set_by(&self, set: &Self) -> bool {
        set.name == self.name
            && (set.volume.is_none() || set.volume == self.volume)
            && (set.peer.is_none() || set.peer == self.peer)
    }
}

impl DrbdSetting {
    /// The options that the file sets, or that differ from DRBD's defaults.
    ///
    /// `file`: the options in the file. `in_force`: all options in force. `changed`: those that differ from the defaults.
    pub fn all(file: &[DrbdOption], in_force: &[DrbdOption], changed: &[DrbdOption]) -> Vec<Self> {
        let changed: BTreeSet<&DrbdOption> = changed.iter().collect();
        let setting = |option: &DrbdOption| {
            // An option for one peer or volume replaces the one for all. A later one replaces an earlier one.
            let sets = file.iter().filter(|set| option.is_set_by(set));
            let set = sets.max_by_key(|set| (set.peer.is_some(), set.volume.is_some()));
            let is_shown = set.is_some() || changed.contains(option);
            is_shown.then(|| Self { in_force: option.clone(), file: set.map(|set| set.value.clone()) })
        };
        in_force.iter().filter_map(setting).collect()
    }

    /// Whether the value in force is another one than that of the file.
    pub fn differs(&self) -> bool {
        // For `resync-after` the file names a resource, the kernel a device.
        self.in_force.name != "resync-after"
            && self.file.as_ref().is_none_or(|file| !is_same(file, &self.in_force.value))
    }

    /// The value in force, with the unit of the file if it is the same value.
    pub fn value(&self) -> String {
        match &self.file {
            Some(file) if !self.differs() => file.to_string(),
            _ => in_largest_unit(&self.in_force.value),
        }
    }
}

/// Whether two values are the same. In force, a number has the unit that it also has without one in the file: `16384k`.
fn is_same(file: &str, in_force: &str) -> bool {
    let default_unit = in_force.trim_start_matches(|c: char| c.is_ascii_digit());
    file.eq_ignore_ascii_case(in_force)
        || amount(file, default_unit)
            .is_some_and(|amount_in_file| Some(amount_in_file) == amount(in_force, default_unit))
}

/// A number with its unit, `default_unit` if it has none; `None`: no number.
fn amount(value: &str, default_unit: &str) -> Option<u64> {
    let (number, unit) = value.split_at(value.find(|c: char| !c.is_ascii_digit()).unwrap_or(value.len()));
    let unit = if unit.is_empty() { default_unit } else { unit };
    let factor = match unit {
        "" => 1,
        "s" | "S" => 512,
        "k" | "K" => 1 << 10,
        "m" | "M" => 1 << 20,
        "g" | "G" => 1 << 30,
        _ => return None,
    };
    number.parse::<u64>().ok()?.checked_mul(factor)
}

/// `300M` for `307200k`. Numbers without a unit stay as they are.
fn in_largest_unit(value: &str) -> String {
    let has_unit = value.ends_with(['s', 'k']);
    let bytes = amount(value, "").filter(|bytes| has_unit && *bytes > 0);
    let units = [(1_u64 << 30, "G"), (1 << 20, "M"), (1 << 10, "k")];
    let whole = |bytes: u64| {
        units.iter().find(|(size, _)| bytes.is_multiple_of(*size)).map(|(size, unit)| (bytes / size, *unit))
    };
    bytes.and_then(whole).map_or_else(|| value.to_owned(), |(number, unit)| format!("{number}{unit}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn option(name: &str, volume: Option<u32>, peer: Option<&str>, value: &str) -> DrbdOption {
        DrbdOption { name: name.into(), volume, peer: peer.map(Text::new), value: value.into() }
    }

    #[test]
    fn values_are_compared_with_their_units() {
        for (file, in_force) in
            [("16M", "16384k"), ("16384", "16384k"), ("24M", "49152s"), ("1M", "1048576"), ("C", "C"), ("a", "A")]
        {
            assert!(is_same(file, in_force), "{file} {in_force}");
        }
        for (file, in_force) in [("16M", "16k"), ("crc32c", ""), ("yes", "no"), ("20", "200"), ("md5", "sha1")] {
            assert!(!is_same(file, in_force), "{file} {in_force}");
        }
        assert_eq!(
            ["307200k", "250k", "49152s", "0k", "20", "yes"].map(in_largest_unit),
            ["300M", "250k", "24M", "0k", "20", "yes"]
        );
    }

    #[test]
    fn most_specific_option_wins_and_defaults_are_omitted() {
        let file = [
            option("max-buffers", None, None, "4000"),
            option("max-buffers", None, None, "8000"),
            option("max-buffers", None, Some("c"), "2000"),
        ];
        let changed =
            [option("max-buffers", None, Some("b"), "8000"), option("resync-rate", Some(0), Some("b"), "300M")];
        let default = [option("max-buffers", None, Some("c"), "2048"), option("ping-int", None, Some("b"), "10")];
        let settings = DrbdSetting::all(&file, &[changed.clone(), default].concat(), &changed);
        let shown: Vec<_> =
            settings.iter().map(|setting| (setting.file.as_deref(), setting.value(), setting.differs())).collect();
        assert_eq!(
            shown,
            [
                (Some("8000"), "8000".to_owned(), false),
                (None, "300M".to_owned(), true),
                (Some("2000"), "2048".to_owned(), true)
            ]
        );
    }
}
