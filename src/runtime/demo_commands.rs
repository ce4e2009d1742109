//! Keeps the commands that hatui prints about a simulated cluster on that cluster.
//!
//! Without `--demo`, a fix that is pasted from the demo would address the user's real cluster, which often has the same names.

use std::borrow::Cow;
use std::sync::OnceLock;

use regex_lite::Regex;

use crate::text::{Line, columns};

struct DemoCommands {
    /// `hatui` before the first word of a command. A line break and colours can stand between them.
    call: Regex,
    replacement: String,
}

static DEMO: OnceLock<DemoCommands> = OnceLock::new();

impl DemoCommands {
    fn new(scenario: &str, first_words: &[&str]) -> Option<Self> {
        let pattern = format!(r"hatui((?:\s|\x1b\[[0-9;]*m)+(?:{})(?:[^\w-]|$))", first_words.join("|"));
        Some(Self { call: Regex::new(&pattern).ok()?, replacement: format!("hatui --demo {scenario}$1") })
    }

    fn apply<'t>(&self, text: &'t str) -> Cow<'t, str> {
        if text.contains("hatui") { self.call.replace_all(text, &self.replacement) } else { Cow::Borrowed(text) }
    }
}

/// From now on, each printed command that begins with one of these words gets `--demo SCENARIO`.
pub(crate) fn begin(scenario: &str, first_words: &[&str]) {
    if let Some(commands) = DemoCommands::new(scenario, first_words) {
        let _ = DEMO.set(commands);
    }
}

/// The text as it is printed.
pub(super) fn printed(text: &str) -> Cow<'_, str> {
    DEMO.get().map_or(Cow::Borrowed(text), |commands| commands.apply(text))
}

/// How many more rows these lines take on a terminal when they are printed.
pub(crate) fn added_rows(lines: &[Line], width: usize) -> usize {
    let rows = |text: &str| columns(text).div_ceil(width.max(1));
    lines.iter().map(Line::text).map(|text| rows(&printed(&text)) - rows(&text)).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_commands_get_the_scenario() {
        let commands = DemoCommands::new("outage", &["check", "node"]).unwrap();
        for (text, printed) in [
            (
                "fix: `hatui node online a`, or: hatui check",
                "fix: `hatui --demo outage node online a`, or: hatui --demo outage check",
            ),
            ("\x1b[1mhatui\x1b[0m\n  node", "\x1b[1mhatui --demo outage\x1b[0m\n  node"),
        ] {
            assert_eq!(commands.apply(text), printed);
        }
        for text in ["hatui checks each node", "hatui --demo outage check", "hatui-node a", "hatui node-down"] {
            assert_eq!(commands.apply(text), text);
        }
    }
}
