//! The cluster options, under their old and new names.

use super::config::ClusterOption;
use crate::model::values::text::Text;

/// The options that Pacemaker 3.0.2 renamed: old name, new name.
const RENAMED: [(&str, &str); 6] = [
    ("fence-reaction", "fencing-reaction"),
    ("stonith-action", "fencing-action"),
    ("stonith-max-attempts", "fencing-max-attempts"),
    ("stonith-enabled", "fencing-enabled"),
    ("stonith-timeout", "fencing-timeout"),
    ("stonith-watchdog-timeout", "fencing-watchdog-timeout"),
];

/// The names of the option with this old name, in the order in which Pacemaker looks for them.
pub fn option_names(name: &str) -> impl Iterator<Item = &str> {
    let renamed = RENAMED.into_iter().find(|(old, _)| *old == name);
    renamed.map(|(_, new)| new).into_iter().chain([name])
}

/// The old name of an option that was renamed, or else its only name.
pub fn old_option_name(name: &str) -> &str {
    RENAMED.into_iter().find(|(_, new)| *new == name).map_or(name, |(old, _)| old)
}

/// The name under which the option with this old name takes effect: Pacemaker ignores the old name once the new one is set.
pub fn option_name_in_force(name: &str, is_set: impl Fn(&str) -> bool) -> &str {
    option_names(name).find(|name| is_set(name)).unwrap_or(name)
}

/// The value of the option with this old name.
pub(in crate::model) fn option_in<'a>(options: &'a [ClusterOption], name: &str) -> Option<&'a Text> {
    option_names(name).find_map(|name| options.iter().find(|(own, _)| *own == name)).map(|(_, value)| value)
}
