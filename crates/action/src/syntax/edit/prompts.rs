//! The prompts before the commands of a guide or a terminal.

use std::sync::LazyLock;

use regex_lite::Regex;

use super::programs::is_tool;

/// `[root@n1 ~]#`, `root@n1:~#`, `n1:~ #`, `root #`, `n1#` and `$`, each also after `(venv)` or a time.
const SHELL: &str = r"^(\([\w.-]+\) |\[[\d:]+\] )?(➜ +\S+|\[[^\]=]*\] ?[#$%>]|[\w.-]+(@[^\s=]+|:[~/][^\s=]*)( [~/]\S*)? ?[#$%>]|(root|user|tux) [#$>]|([A-Za-z~/][\w.~/-]*)?[#$%❯])";

/// A line that begins with a prompt. A `#` alone is none here, because it can also begin a comment.
#[derive(Clone, Copy)]
pub(super) struct Prompt<'t> {
    /// The level that a prompt of crmsh names, such as `configure`; `None`: it is that of a shell.
    pub(super) level: Option<&'t str>,
    /// The rest of the line.
    pub(super) command: &'t str,
}

impl<'t> Prompt<'t> {
    pub(super) fn of(line: &'t str) -> Option<Self> {
        static PATTERN: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(SHELL).ok());
        let line = line.trim_start();
        if let Some((prompt, command)) = line.strip_prefix("crm(").and_then(|rest| rest.split_once('#')) {
            return Some(Self { level: Some(prompt.split_once(')')?.1.trim()), command });
        }
        if let Some(command) = line.strip_prefix('>').filter(|command| begins_with_tool(command)) {
            return Some(Self { level: None, command });
        }
        let (prompt, command) = line.split_at(PATTERN.as_ref()?.find(line)?.end());
        let is_apart = command.chars().next().is_none_or(char::is_whitespace) || begins_with_tool(command);
        (prompt != "#" && is_apart).then_some(Self { level: None, command })
    }
}

pub(super) fn begins_with_tool(command: &str) -> bool {
    command.split_whitespace().next().is_some_and(|word| word == "sudo" || is_tool(word))
}

/// A continuation line, or a line of a here-document, without the `>` that a terminal shows before it.
pub(super) fn without_second_prompt(line: &str) -> &str {
    let rest = line.trim_start().strip_prefix('>');
    rest.and_then(|rest| if rest.is_empty() { Some(rest) } else { rest.strip_prefix(' ') }).unwrap_or(line)
}

/// One pasted line as a command to type.
pub fn without_prompt(line: &str) -> String {
    match Prompt::of(line) {
        Some(Prompt { level: Some(level), command }) => format!("{level} {}", command.trim_start()).trim_start().into(),
        Some(Prompt { level: None, command }) => command.trim_start().to_owned(),
        None => line.trim_start().strip_prefix("# ").filter(|rest| begins_with_tool(rest)).unwrap_or(line).to_owned(),
    }
}
