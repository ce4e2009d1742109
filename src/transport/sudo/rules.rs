//! What sudo runs without a password, from `sudo -n -l`.
//!
//! Some sudos count each refused `sudo -n` as a failed login, so hatui makes no call outside these rules. They protect nothing else:
//! in doubt they allow a command, and sudo decides.
#![expect(clippy::disallowed_methods, reason = "a list of rules is valid for a time")]

use core::time::Duration;
use std::sync::Arc;

use regex_lite::Regex;
use tokio::time::Instant;

use super::call::{CallState, SudoCall};
use super::{NodeSudo, SudoScope};
use crate::transport::lifeline::IfAbandoned;
use crate::transport::{Connection, Finished, Lane};
use crate::wire::TransportError;
use crate::wire::{Argv, Exit, SudoRefusal};

const LIST: &str = r#"[ "$(id -u)" = 0 ] || LC_ALL=C exec sudo -n -l"#;

const LIST_LIMIT: Duration = Duration::from_secs(15);

/// After this time the rules are listed again before a refusal, because its fix may have added one.
const VALID_FOR: Duration = Duration::from_secs(10);

/// The longest pattern, in bytes. It is part of a command line.
const LONGEST_PATTERN: usize = 32 * 1024;

/// The commands that run without a password.
#[derive(Debug)]
pub(super) enum SudoRules {
    /// All, or it is unknown which.
    Any,
    /// Even the list needs the password.
    Nothing,
    Listed {
        /// Matches a command with its arguments. It is also an extended regular expression of POSIX.
        pattern: Regex,
        has_password_rule_for_all: bool,
        at: Instant,
    },
}

impl SudoRules {
    fn parse(list: &str) -> Self {
        // sudo wraps long lines, unless its output is a pipe.
        let list = list.replace("\n        ", " ");
        let lists_freely = list.contains("NOPASSWD:") || list.contains("listpw=never");
        if !lists_freely || list.contains("!authenticate") || list.contains("exempt_group") {
            return Self::Any;
        }
        let (mut free, mut has_password_rule_for_all) = (Vec::new(), false);
        for line in list.lines() {
            let Some((users, commands)) = line.trim().strip_prefix('(').and_then(|rest| rest.split_once(") ")) else {
                continue;
            };
            let is_for_root = users.split([' ', ',']).any(|user| matches!(user, "root" | "ALL"));
            // A group, a number or an alias can stand for root.
            let is_name = |user: &str| user != "root" && !user.starts_with(|first: char| !first.is_ascii_lowercase());
            let is_for_others = users.split(':').next().is_some_and(|own| own.split(',').map(str::trim).all(is_name));
            if is_for_others {
                continue;
            }
            let mut is_free = false;
            for entry in commands.split(", ") {
                let is_command = |word: &&str| word.starts_with(['/', '^', '!']) || *word == "ALL";
                let words: Vec<&str> = entry.split(' ').collect();
                let (tags, command) = words.split_at(words.iter().position(is_command).unwrap_or(words.len()));
                is_free = tags.contains(&"NOPASSWD:") || is_free && !tags.contains(&"PASSWD:");
                // The last rule that matches counts.
                match command.join(" ") {
                    command if command.is_empty() || command.starts_with('!') => {}
                    command if is_free => free.push(command),
                    command if is_for_root && command == "ALL" => {
                        (free, has_password_rule_for_all) = (Vec::new(), true);
                    }
                    command if is_for_root => free.retain(|earlier| *earlier != command),
                    _ => {}
                }
            }
        }
        let patterns: Vec<String> = free.iter().map(|rule| pattern_of(rule)).collect();
        let text = format!("^({})$", patterns.join("|"));
        let is_limit = text.len() <= LONGEST_PATTERN && !free.iter().any(|rule| rule == "ALL");
        match Regex::new(&text) {
            Ok(pattern) if is_limit => Self::Listed { pattern, has_password_rule_for_all, at: Instant::now() },
            _ => Self::Any,
        }
    }

    pub(super) fn allow(&self, command: &str) -> bool {
        match self {
            Self::Any => true,
            Self::Nothing => false,
            Self::Listed { pattern, .. } => pattern.is_match(&command.replace('\n', " ")),
        }
    }

    pub(super) fn password_may_help(&self) -> bool {
        matches!(self, Self::Nothing | Self::Listed { has_password_rule_for_all: true, .. })
    }
}

/// The pattern for a rule. It ignores the program's folder, because sudo follows links.
fn pattern_of(rule: &str) -> String {
    let (path, arguments) = rule.split_once(' ').unwrap_or((rule, "*"));
    let program = match path.rsplit('/').next() {
        Some(name) if !name.is_empty() && !path.starts_with('^') => pattern_of_wildcards(name),
        _ => "[^ ]*".to_owned(),
    };
    let arguments = match arguments.strip_prefix('^').and_then(|rest| rest.strip_suffix('$')) {
        Some(expression) if !expression.starts_with("(?i)") => expression.replace(r"\#", "#"),
        Some(_) => ".*".to_owned(),
        None => pattern_of_wildcards(arguments),
    };
    format!("([^ ]*/)?{program}( ({arguments}))?")
}

/// The sudos differ in what they escape, and in whether brackets are wildcards. So any text matches from a bracket on.
fn pattern_of_wildcards(text: &str) -> String {
    let mut pattern = String::new();
    for character in text.chars() {
        match character {
            '[' => return pattern + ".*",
            '\\' => {}
            '*' => pattern.push_str(".*"),
            _ if character.is_ascii_alphanumeric() || " -_/=".contains(character) => pattern.push(character),
            _ => pattern.push('.'),
        }
    }
    pattern
}

/// The command behind `sudo -n`, with or without `env` before that.
fn behind_sudo(argv: &Argv) -> Option<String> {
    let start = argv.as_slice().iter().position(|word| word != "env" && !word.contains('='))?;
    match argv.as_slice().get(start..)? {
        [sudo, option, command @ ..] if sudo == "sudo" && option == "-n" => Some(command.join(" ")),
        _ => None,
    }
}

impl NodeSudo {
    /// Asks sudo for its rules. `has_run`: a command that has needed no password, and so refutes a list without it.
    pub(super) async fn list_rules(
        &self,
        connection: &Connection,
        has_run: Option<&str>,
    ) -> Result<Arc<SudoRules>, TransportError> {
        let list = Argv::new("sh").args(["-c", LIST]);
        let finished = Box::pin(connection.collect(&list, Lane::Check, LIST_LIMIT, IfAbandoned::Close)).await;
        let errors = String::from_utf8_lossy(&finished.stderr);
        let rules = match (&finished.exit, SudoRefusal::of(&errors)) {
            (Exit::Lost | Exit::NotStarted(_), _) => return Err(TransportError::Other(finished.exit.to_string())),
            (Exit::Code(0), _) => SudoRules::parse(&String::from_utf8_lossy(&finished.stdout)),
            (_, Some(SudoRefusal::Password)) => SudoRules::Nothing,
            // sudo-rs under pam_faillock.
            _ if errors.contains("PAM error") => SudoRules::Nothing,
            _ => SudoRules::Any,
        };
        let rules = Arc::new(if has_run.is_none_or(|command| rules.allow(command)) { rules } else { SudoRules::Any });
        self.facts().rules = Some(Arc::clone(&rules));
        Ok(rules)
    }
}

impl Connection {
    fn sudo_rules(&self) -> Option<Arc<SudoRules>> {
        self.rules_of.as_ref().filter(|_| self.sudo.is_none())?.facts().rules.clone()
    }

    /// Whether the rules allow `cibadmin` with any arguments.
    pub(crate) fn has_broad_sudo(&self) -> bool {
        self.sudo_rules().is_some_and(|rules| rules.allow("/usr/sbin/cibadmin --modify"))
    }

    /// Prepares for programs that call `sudo -n`. sudo is asked once for a login.
    pub(crate) async fn learn_sudo_rules(&self) -> Result<(), TransportError> {
        if let Some(sudo) = self.rules_of.as_ref().filter(|_| self.sudo.is_none() && self.sudo_rules().is_none()) {
            let rules = sudo.list_rules(self, None).await?;
            // With `listpw=always`, only the list needs the password.
            if matches!(*rules, SudoRules::Nothing) && Box::pin(self.runs_tools_without_password()).await {
                sudo.facts().rules = Some(Arc::new(SudoRules::Any));
            }
        }
        Ok(())
    }

    /// A prompt gets no answer, and its sudo is killed, so this costs no try.
    async fn runs_tools_without_password(&self) -> bool {
        let mut call = SudoCall::new();
        let command = call.trial_command(SudoScope::Tools, self.is_local());
        let Ok(mut streams) = self.starter().start(&command, Lane::Command).await else { return false };
        match call.next_state(&mut streams, LIST_LIMIT).await {
            // The tool itself fails while its daemon is stopped.
            CallState::Ended(Exit::Code(code)) => code == 0 || !call.has_own_error(),
            _ => false,
        }
    }

    /// What sudo would answer, if the command is a `sudo -n` outside the rules.
    pub(in crate::transport) async fn sudo_refusal(&self, argv: &Argv) -> Option<Finished> {
        let (command, mut rules) = (behind_sudo(argv)?, self.sudo_rules()?);
        if !rules.allow(&command) && matches!(*rules, SudoRules::Listed { at, .. } if at.elapsed() >= VALID_FOR) {
            rules = self.rules_of.as_ref()?.list_rules(self, None).await.unwrap_or(rules);
        }
        let stderr = b"sudo: a password is required\n".to_vec();
        (!rules.allow(&command)).then(|| Finished { exit: Exit::Code(1), stdout: Vec::new(), stderr })
    }

    /// A program that may call sudo itself, with the rules in its environment.
    pub(in crate::transport) fn with_sudo_rules(&self, argv: &Argv) -> Option<Argv> {
        let rules = self.sudo_rules().filter(|_| argv.as_slice().iter().any(|word| word == "sudo"))?;
        let pattern = match &*rules {
            SudoRules::Any => return None,
            SudoRules::Nothing => "^$",
            SudoRules::Listed { pattern, .. } => pattern.as_str(),
        };
        let command = Argv::new("env").arg(format!("HATUI_SUDO_RULES={pattern}")).args(argv.as_slice());
        Some(command.with_input(argv.input()).with_payload(argv.payload()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn list_allows_what_needs_no_password() {
        for (list, is_allowed) in [
            ("(root) NOPASSWD: /sbin/cibadmin", true),
            ("(root) NOPASSWD: /usr/sbin/", true),
            ("(root) SETENV: NOPASSWD: /bin/true,\n        /usr/sbin/cib* -Q *", true),
            ("(root) NOPASSWD: /usr/sbin/cibadmin ^-Q -o [a-z]+$", true),
            ("(ALL) ALL\n    (ALL) NOPASSWD: ALL", true),
            ("(ALL) NOPASSWD: ALL\n    (postgres) ALL", true),
            ("(ALL) NOPASSWD: ALL\n    (ALL : ALL) ALL", false),
            ("(ALL) ALL\n    (postgres, www-data : adm) NOPASSWD: ALL", false),
            ("(ALL) ALL\n    (postgres, #0) NOPASSWD: ALL", true),
            ("(root) NOPASSWD: /usr/sbin/cibadmin -Q", false),
            ("(root) NOPASSWD: /bin/true, PASSWD: /usr/sbin/cibadmin", false),
        ] {
            assert_eq!(SudoRules::parse(list).allow("/usr/sbin/cibadmin -Q -o nodes"), is_allowed, "{list}");
        }
    }
}
