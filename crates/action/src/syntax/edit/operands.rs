//! The arguments of one command. A grammar takes those that it understands, and any that remains is an error.

use super::programs::{begins_with_crm, is_tool, whole_level, without_sudo};
use super::tokens::quoted;
use super::{LiteralSecrets, Parsed};
use crate::edit::apply::{Assignment, EditSecret, EditValue, SecretSource};
use crate::model::tools::cib::parse_bool;
use crate::model::units::joined;
use crate::observe::{is_mask, public_value};

/// An option needs this many characters, with its dashes, to stand for a longer one.
const SHORTEST_OPTION: usize = 7;

/// The options of pcs that have a value.
const WITH_VALUE: [&str; 4] = ["-f", "--group", "--before", "--after"];

pub(super) struct Operands<'a> {
    all: Vec<&'a str>,
    taken: usize,
    options: Vec<CommandOption<'a>>,
    /// The operands without their secrets.
    public: Vec<String>,
    literals: LiteralSecrets,
}

struct CommandOption<'a> {
    name: &'a str,
    value: Option<&'a str>,
    is_taken: bool,
}

impl<'a> Operands<'a> {
    /// Separates the options from the operands, and drops the name of the tool.
    pub(super) fn new(tokens: &'a [impl AsRef<str>], literals: LiteralSecrets) -> Self {
        let mut all = Vec::new();
        let mut options = Vec::new();
        let mut rest = without_sudo(tokens).iter().map(AsRef::as_ref).skip_while(|token| is_tool(token));
        while let Some(token) = rest.next() {
            if token == "--" {
                all.extend(rest.by_ref());
            } else if matches!(token, "--clone" | "--master") && all.starts_with(&["resource", "create"]) {
                // In pcs 0.9, the assignments after these are those of the clone.
                all.push(token.trim_start_matches('-'));
            } else if token.starts_with("--") || matches!(token, "-f" | "-F" | "-w") {
                let name = token.split('=').next().unwrap_or(token);
                let attached = token.get(name.len() + 1..);
                let value = if attached.is_none() && WITH_VALUE.contains(&name) { rest.next() } else { attached };
                options.push(CommandOption { name, value, is_taken: false });
            } else {
                all.push(token);
            }
        }
        if let Some(first) = all.first_mut().filter(|_| begins_with_crm(tokens)) {
            *first = whole_level(first);
        }
        // hatui always waits for the result, and always runs the validation of the agent.
        options.retain(|option| !matches!(option.name, "--wait" | "-w" | "--future" | "--agent-validation"));
        Self::with_options(all, options, literals)
    }

    /// Operands that are no command, such as those of a rule.
    pub(super) fn of(all: Vec<&'a str>) -> Self {
        Self::with_options(all, Vec::new(), LiteralSecrets::Refused)
    }

    fn with_options(all: Vec<&'a str>, options: Vec<CommandOption<'a>>, literals: LiteralSecrets) -> Self {
        Self { public: all.iter().map(|token| quoted(token)).collect(), all, taken: 0, options, literals }
    }

    pub(super) fn rest(&self) -> &[&'a str] {
        self.all.get(self.taken..).unwrap_or_default()
    }

    pub(super) fn peek(&self) -> Option<&'a str> {
        self.rest().first().copied()
    }

    pub(super) fn skip(&mut self, count: usize) {
        self.taken += count;
    }

    pub(super) fn take_if(&mut self, is_wanted: impl FnOnce(&str) -> bool) -> Option<&'a str> {
        let token = self.peek().filter(|token| is_wanted(token))?;
        self.taken += 1;
        Some(token)
    }

    pub(super) fn take_one_of(&mut self, keywords: &[&str]) -> Option<&'a str> {
        self.take_if(|token| keywords.contains(&token))
    }

    /// Takes the keyword if it is next.
    pub(super) fn accept(&mut self, keyword: &str) -> bool {
        self.take_one_of(&[keyword]).is_some()
    }

    pub(super) fn keyword(&mut self, keywords: &[&str]) -> Parsed<&'a str> {
        self.take_one_of(keywords).ok_or_else(|| self.expected(&keywords.join("|")))
    }

    /// The next operand, whatever it is.
    pub(super) fn any(&mut self, label: &str) -> Parsed<&'a str> {
        self.take_if(|token| !token.is_empty()).ok_or_else(|| self.expected(label))
    }

    pub(super) fn name(&mut self, label: &str) -> Parsed<String> {
        self.optional_name(&[]).ok_or_else(|| self.expected(label))
    }

    /// The next operand, unless it is an assignment or one of the keywords.
    pub(super) fn optional_name(&mut self, keywords: &[&str]) -> Option<String> {
        self.take_if(|token| !token.is_empty() && !token.contains('=') && !keywords.contains(&token)).map(str::to_owned)
    }

    pub(super) fn optional_names(&mut self, keywords: &[&str]) -> Vec<String> {
        core::iter::from_fn(|| self.optional_name(keywords)).collect()
    }

    /// At least one name.
    pub(super) fn names(&mut self, label: &str, keywords: &[&str]) -> Parsed<Vec<String>> {
        Some(self.optional_names(keywords)).filter(|names| !names.is_empty()).ok_or_else(|| self.expected(label))
    }

    /// The error for a next operand that is missing or wrong.
    pub(super) fn expected(&self, label: &str) -> String {
        match self.describe_next() {
            Some(found) => format!("expected {label}, not {found}"),
            None => format!("missing argument: {label}"),
        }
    }

    /// The next operand for an error. A value can be a secret, and so can the text after a secret that lacks its quotes.
    fn describe_next(&self) -> Option<String> {
        let token = self.peek()?;
        let previous = self.taken.checked_sub(1).and_then(|at| self.all.get(at)?.split_once('='));
        Some(match (token.split_once('='), previous) {
            (_, Some((name, value))) if has_secret(name, value) => format!("the text after the value of {name}"),
            (Some((name, _)), _) => format!("{name}=..."),
            (None, _) => quoted(token),
        })
    }

    /// The next operand, if it is `name=value`.
    fn pair(&mut self) -> Option<(&'a str, &'a str)> {
        let (name, value) = self.peek()?.split_once('=')?;
        self.take_if(|_| !name.is_empty() && !name.contains(' ')).map(|_| (name, value))
    }

    /// The next assignments, where they become attributes of an element. crmsh writes some names with a `$`.
    pub(super) fn attributes(&mut self) -> Vec<Assignment> {
        let mut attributes = Vec::new();
        while let Some((name, mut value)) = self.pair() {
            // A password after `op monitor` is in the wrong place. It is refused by its name, and the refusal shows the command.
            if is_secret_name(name) {
                self.hide(value);
                value = "";
            }
            attributes.push(Assignment::plain(name.trim_start_matches('$'), value));
        }
        attributes
    }

    /// The next assignments, where they can be secrets.
    pub(super) fn settings(&mut self) -> Parsed<Vec<Assignment>> {
        let mut settings = Vec::new();
        while let Some((name, value)) = self.pair() {
            settings.push(self.setting(name, value)?);
        }
        Ok(settings)
    }

    /// At least one setting.
    pub(super) fn some_settings(&mut self) -> Parsed<Vec<Assignment>> {
        Some(self.settings()?).filter(|settings| !settings.is_empty()).ok_or_else(|| self.expected("NAME=VALUE"))
    }

    /// A setting whose value is the end of the operand that was taken last.
    pub(super) fn setting(&mut self, name: &str, text: &str) -> Parsed<Assignment> {
        if name.starts_with(['$', '@']) {
            return Err(format!("ids and references in a set of values are not supported: {name}"));
        }
        if let Some(source) = secret_source(name, text) {
            return Ok(Assignment { name: name.to_owned(), value: EditValue::Unread(source) });
        }
        if text.is_empty() || !has_secret(name, text) {
            return Ok(Assignment::plain(name, text));
        }
        // Names such as `password_script` and `use_key` only resemble those of secrets.
        let is_harmless = text.starts_with('/') || parse_bool(text).is_some();
        let is_masked = crate::secrets::has_hidden_part(text) || is_mask(text);
        if is_masked || (self.literals == LiteralSecrets::Refused && !is_harmless) {
            let file = if is_secret_name(name) { format!(", {name}=file:PATH") } else { String::new() };
            let cause = if is_masked { "has a mask in place of its secret" } else { "has a secret" };
            return Err(format!("{name} {cause}: write {name}=prompt:{file} or {name}=env:VARIABLE"));
        }
        self.hide(text);
        Ok(Assignment { name: name.to_owned(), value: EditValue::Secret(EditSecret(text.to_owned())) })
    }

    /// Keeps the end of the last operand out of the public text.
    fn hide(&mut self, text: &str) {
        let last = self.taken.saturating_sub(1);
        if let (Some(token), Some(public)) = (self.all.get(last), self.public.get_mut(last)) {
            *public = quoted(&format!("{}prompt:", token.strip_suffix(text).unwrap_or("")));
        }
    }

    pub(super) fn flag(&mut self, name: &str) -> bool {
        // pcs takes the beginning of a long option for its name.
        let is_meant = |typed: &str| typed == name || (typed.len() >= SHORTEST_OPTION && name.starts_with(typed));
        let found = self.options.iter_mut().find(|option| is_meant(option.name) && option.value.is_none());
        found.map(|option| option.is_taken = true).is_some()
    }

    pub(super) fn option(&mut self, name: &str) -> Option<String> {
        let option = self.options.iter_mut().find(|option| option.name == name)?;
        option.is_taken = option.value.is_some();
        option.value.map(str::to_owned)
    }

    /// Fails if an operand or an option was not taken.
    pub(super) fn require_end(&self) -> Parsed<()> {
        if let Some(found) = self.describe_next() {
            return Err(format!("unexpected argument: {found}"));
        }
        match self.options.iter().find(|option| !option.is_taken) {
            None => Ok(()),
            Some(CommandOption { name, value: None, .. }) if WITH_VALUE.contains(name) => {
                Err(format!("missing value of {name}"))
            }
            Some(CommandOption { name: "-f", .. }) => Err("-f is only supported in a file of commands".to_owned()),
            Some(CommandOption { name, .. }) => Err(format!("option not supported here: {name}")),
        }
    }

    /// The command without its secrets.
    pub(super) fn public_text(&self) -> String {
        let options = self.options.iter().filter(|option| option.name != "-f");
        let options = options.flat_map(|option| [Some(option.name), option.value]).flatten().map(quoted);
        let operands = self.public.iter().cloned();
        if self.all.iter().any(|token| token.starts_with("--") || matches!(*token, "-f" | "-F" | "-w")) {
            return joined(options.chain(["--".to_owned()]).chain(operands), " ");
        }
        joined(operands.chain(options), " ")
    }
}

fn has_secret(name: &str, value: &str) -> bool {
    public_value(name, value).as_deref() != Some(value)
}

fn is_secret_name(name: &str) -> bool {
    public_value(name, "-").is_none()
}

fn secret_source(name: &str, text: &str) -> Option<SecretSource> {
    // In a parameter that is no secret, `file:` begins a URL.
    SecretSource::parse(text).filter(|source| is_secret_name(name) || !matches!(source, SecretSource::File(_)))
}
