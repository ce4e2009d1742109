//! Finds and hides secrets: where a text from a node, a file or the user's command enters, and again where any text leaves.
//!
//! | item | for |
//! |---|---|
//! | `hidden`, behind `model::Text::foreign` | free text: log lines, exit reasons, the output of the user's command |
//! | `hidden_words`, behind `wire::Argv::shown` | the user's own command |
//! | `without_secrets`, `cleaned_status`, `redact` | output that hatui parses, where the rule for free text is too eager |
//! | `public_part`, behind `observe/secrecy.rs` | values of the configuration, where the agent's metadata has a say |
//! | `known` | the values that hatui has read, in free text and at each writer |
//! | `Outgoing` | each writer; `Exception` names what stays whole |
//!
//! Within hatui, secrets stay in the patch of an edit, in the CIB that it is made from (`CibValue`), and in the command of a rolling run
//! as the nodes get it (`UserCommand::whole`).

mod command;
mod free_text;
mod gate;
pub mod known;
mod xml;

use core::ops::Range;
use std::borrow::Cow;

use hatui_parsers::cib::is_secret;

pub use command::hidden_words;
pub use gate::{Exception, Outgoing, covered_parts, is_unsafe_char};
use xml::Attribute;

/// The placeholder for a secret within a text. It does not tell the length.
pub const HIDDEN_IN_TEXT: &str = "****";

/// The placeholder for a whole value.
const HIDDEN: &str = "•••";

/// The output of a command without secrets: values in XML, in options, since `drbdadm` prints failed commands
/// (`--shared-secret=x`), in DRBD's configuration (`shared-secret x;`), and in assignments, since logs contain them (`passwd=x`).
/// Each byte becomes a `*`, so that lengths in the output stay correct.
pub fn without_secrets(output: Vec<u8>) -> Vec<u8> {
    let text = to_ascii(&output);
    let mut secrets = configured_secrets(&text);
    let mut values = Vec::new();
    for tag in xml::tags(&text) {
        secrets.extend(named_secrets(&tag));
        for attribute in tag {
            if attribute.is_exit_reason() {
                secrets.extend(attribute.search(free_text::secrets));
            } else if attribute.value.contains(['=', ' ']) {
                secrets.extend(attribute.search(argument_secrets));
            }
            values.push(attribute.position());
        }
    }
    // The values were searched one by one, so that a secret at the end of one does not take the closing quote with it.
    secrets.extend(argument_secrets(&to_ascii(&masked(text.into_bytes(), values))));
    masked(output, secrets)
}

/// Masks the secrets in error output, which is free text: the tools quote exit reasons there.
pub fn errors_without_secrets(output: Vec<u8>) -> Vec<u8> {
    let output = without_secrets(output);
    let secrets = free_text::secrets(&to_ascii(&output));
    masked(output, secrets)
}

/// A free text without its secrets.
pub fn hidden(text: &str) -> String {
    let secrets = [free_text::secrets(text), known::secrets(text)].concat();
    String::from_utf8_lossy(&replaced(text.as_bytes(), secrets, HIDDEN_IN_TEXT)).into_owned()
}

/// Where the first secret of a free text begins.
pub(crate) fn first_secret(text: &str) -> Option<usize> {
    free_text::secrets(text).iter().map(|secret| secret.start).min()
}

/// Whether a part of this text may have been hidden, so that logic must not compare it.
pub fn has_hidden_part(text: &str) -> bool {
    text.contains(HIDDEN_IN_TEXT)
}

/// A value of the configuration without the secrets in it; `None`: it contains none.
pub fn public_part(value: &str) -> Option<String> {
    // Most values are one name, number or path, and are spared the search. A token is longer.
    let is_simple = value.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.' | b'/'));
    if is_simple && !value.starts_with('-') && (value.len() < 19 || value.starts_with('/')) {
        return None;
    }
    let mut secrets = free_text::secrets(value);
    if secrets.is_empty() && value.contains('*') {
        // These have become stars in `without_secrets`.
        secrets = argument_secrets(value);
    }
    (!secrets.is_empty())
        .then(|| String::from_utf8_lossy(&replaced(value.as_bytes(), secrets, HIDDEN_IN_TEXT)).into_owned())
}

/// A document of `crm_mon` without the secrets in the exit reasons of its operations and fencings.
pub fn cleaned_status(document: &[u8]) -> Cow<'_, [u8]> {
    if str::from_utf8(document).is_ok_and(|text| !text.contains("reason=")) {
        return Cow::Borrowed(document);
    }
    let text = to_ascii(document);
    let reasons = xml::tags(&text).flatten().filter(Attribute::is_exit_reason);
    let secrets = reasons.flat_map(|reason| reason.search(free_text::secrets)).collect();
    Cow::Owned(replaced(document, secrets, HIDDEN_IN_TEXT))
}

/// XML for the raw view, without the values that have a secret name.
pub fn redact(text: &str) -> String {
    let secrets = xml::tags(text).flat_map(|tag| named_secrets(&tag)).collect();
    String::from_utf8_lossy(&replaced(text.as_bytes(), secrets, HIDDEN)).into_owned()
}

/// The positions of the values in a tag that have a secret name.
fn named_secrets(tag: &[Attribute<'_>]) -> Vec<Range<usize>> {
    let is_secret_pair = tag.iter().any(|attribute| attribute.name == "name" && is_secret(attribute.value));
    let hidden =
        tag.iter().filter(|attribute| is_secret(attribute.name) || (is_secret_pair && attribute.name == "value"));
    hidden.map(Attribute::position).collect()
}

fn argument_secrets(text: &str) -> Vec<Range<usize>> {
    [option_secrets(text), assigned_secrets(text)].concat()
}

/// The positions of the secrets in DRBD's configuration, in order: `shared-secret "x";`, one option per line.
fn configured_secrets(text: &str) -> Vec<Range<usize>> {
    let mut start = 0;
    let mut found = Vec::new();
    for line in text.split_inclusive('\n') {
        let end = line.rfind(';').unwrap_or(0);
        let option = line.get(..end).unwrap_or("");
        let name = option.trim_start().split(char::is_whitespace).next().unwrap_or("");
        if is_secret(name) {
            let value = option.trim_start().get(name.len()..).unwrap_or("").trim_start();
            found.push(start + end - value.len()..start + end);
        }
        start += line.len();
    }
    found
}

/// The positions of values that are assigned to secret names, in order: `passwd=x`, `passwd='x y'`.
fn assigned_secrets(text: &str) -> Vec<Range<usize>> {
    let mut end = 0;
    let assigned = text.match_indices('=').filter_map(|(at, _)| {
        // Each value is searched once: a node could print a line of many assignments.
        let before = text.get(..at).filter(|_| at >= end)?;
        let name = before.rsplit(|c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '_').next()?;
        // Values of options have their own rule: they may contain spaces.
        if name.starts_with("--") || !is_secret(name) {
            return None;
        }
        let value = text.get(at + 1..)?;
        let quote = value.chars().next().filter(|c| matches!(c, '"' | '\''));
        let start = at + 1 + usize::from(quote.is_some());
        let rest = text.get(start..)?;
        let ends = |c: char| c == '\n' || quote.map_or(c.is_whitespace(), |quote| c == quote);
        end = start + rest.find(ends).unwrap_or(rest.len());
        Some(start..end)
    });
    assigned.collect()
}

/// The positions of secret option values, in order: `--shared-secret=x`, `--shared-secret x`.
fn option_secrets(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut from = 0;
    while let Some(at) = text.get(from..).and_then(|rest| rest.find("--")).map(|at| from + at + 2) {
        let rest = text.get(at..).unwrap_or("");
        let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '_').unwrap_or(rest.len());
        let (name, after) = rest.split_at_checked(end).unwrap_or((rest, ""));
        from = at + end;
        if is_secret(name) {
            let word = after.strip_prefix(' ').filter(|word| !word.starts_with("--"));
            let word_end = |word: &str| word.find(char::is_whitespace).unwrap_or(word.len());
            let length = after.strip_prefix('=').map(value_end).or_else(|| word.map(word_end)).unwrap_or(0);
            if length > 0 {
                found.push(from + 1..from + 1 + length);
                from += 1 + length;
            }
        }
    }
    found
}

/// The end of a value: the next option, or the end of the command or line. `drbdadm -d` escapes special characters with a
/// backslash. A failed command is printed without escapes, between quotes: `Command '…' terminated with exit code 10`.
fn value_end(value: &str) -> usize {
    let mut quote = value.chars().next().filter(|c| matches!(c, '"' | '\''));
    let mut escaped = false;
    for (at, c) in value.char_indices() {
        let rest = value.get(at..).unwrap_or("");
        let option = rest.strip_prefix(" --").is_some_and(|name| name.starts_with(|c: char| c.is_ascii_lowercase()));
        match c {
            '\n' => return at,
            _ if escaped => escaped = false,
            '\\' => escaped = true,
            _ if at > 0 && quote == Some(c) => quote = None,
            _ if quote.is_none() && (option || rest.starts_with("' terminated")) => return at,
            _ => {}
        }
    }
    value.len()
}

/// One character per byte, so that positions stay the same. Bytes above ASCII are replaced: no searched name has them.
fn to_ascii(bytes: &[u8]) -> String {
    if bytes.is_ascii() {
        return String::from_utf8_lossy(bytes).into_owned();
    }
    bytes.iter().map(|&byte| if byte.is_ascii() { char::from(byte) } else { '?' }).collect()
}

/// The bytes with a `*` for each byte of a secret.
fn masked(mut bytes: Vec<u8>, secrets: impl IntoIterator<Item = Range<usize>>) -> Vec<u8> {
    for secret in secrets {
        if let Some(secret) = bytes.get_mut(secret) {
            secret.fill(b'*');
        }
    }
    bytes
}

/// The bytes with one placeholder for each secret, or for secrets that overlap.
fn replaced(bytes: &[u8], mut secrets: Vec<Range<usize>>, placeholder: &str) -> Vec<u8> {
    secrets.sort_by_key(|secret| secret.start);
    let mut clean = Vec::with_capacity(bytes.len());
    let mut from = 0;
    for secret in secrets {
        if let Some(before) = bytes.get(from..secret.start) {
            clean.extend_from_slice(before);
            clean.extend_from_slice(placeholder.as_bytes());
        }
        from = from.max(secret.end);
    }
    clean.extend_from_slice(bytes.get(from..).unwrap_or_default());
    clean
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn xml_secrets_are_hidden_in_any_position() {
        let cases = [
            (
                r#"<nvpair id="a-passwd" name="passwd" value="hunter2"/>"#,
                r#"<nvpair id="a-passwd" name="passwd" value="•••"/>"#,
            ),
            (r#"<nvpair value="hunter>2" name='Login-Password'/>x"#, r#"<nvpair value="•••" name='Login-Password'/>x"#),
            (r#"<fence secret_key = 'k' ip="1"/>"#, r#"<fence secret_key = '•••' ip="1"/>"#),
            ("<nvpair name=\"passwd\"\n value=\"hunt", "<nvpair name=\"passwd\"\n value=\"•••"),
        ];
        for (raw, clean) in cases {
            assert_eq!(redact(raw), clean);
        }
        // The list of secret names is shared with the parser.
        for name in ["bypass_password", "authkey", "pin", "snmp-priv-key", "login_pwd"] {
            let raw = format!("<nvpair name=\"{name}\" value=\"hunter2\"/>");
            assert!(!redact(&raw).contains("hunter2"), "{name}");
        }
    }

    #[test]
    fn values_of_secret_options_are_hidden_to_their_end() {
        // The text between two bars is the secret.
        for marked in [
            "Command 'drbdsetup-84 connect r0 --protocol=C --shared-secret=|hunter2|' terminated with exit code 10\n",
            "Command 'drbdsetup-84 connect r0 --shared-secret=|it's 2 -- x|' terminated with exit code 10\n",
            "drbdsetup net-options store 1 --shared-secret=|hunter2| --cram-hmac-alg=sha1",
            "--shared-secret=|'hunter --2'| --protocol=C",
            "--shared-secret=|\"hun\\\"ter --2\"|\nnext",
            "--shared-secret=|hunter\\ --2| --protocol=C",
            "--shared-secret=|--2|",
            "--shared-secret |hunter2| is wrong",
            "    net {\n        shared-secret    |\"a b;c{\"|;\n        cram-hmac-alg    sha1;\n    }\n",
            "--set-defaults --tls-password=|ä|",
            "MESSAGE= notice: fence_x: ip=10.0.0.1 passwd=|it's,2| port=n1",
            "OCF_RESKEY_password='|hunter 2|' next",
            "token=\"|cut off|\nPRIORITY=5",
            "op_key=web_monitor_0 transition_key=1:2 a=b pass= c",
            "<nvpair name=\"passwd\" value=\"|hunter2|\"/>",
            "<nvpair name=\"options\" value=\"user=a,password=|hunter2|\"/>",
            "drbdsetup primary store",
            "--",
            "--shared-secret",
            "--shared-secret= --force",
            "--shared-secret --force",
            "a--b",
        ] {
            let parts: Vec<&str> = marked.split('|').collect();
            let hidden = parts.get(1).map_or_else(String::new, |secret| "*".repeat(secret.len()));
            let clean = [parts[0], hidden.as_str(), parts.get(2).copied().unwrap_or_default()].concat();
            let redacted = without_secrets(parts.concat().into_bytes());
            assert_eq!(String::from_utf8_lossy(&redacted), clean, "{marked}");
        }
    }

    #[test]
    fn value_with_nested_assignments_is_one_secret() {
        assert_eq!(assigned_secrets("passwd=token=secret=x passwd=y"), [7..21, 29..30]);
    }

    #[test]
    fn text_without_secrets_is_unchanged() {
        for raw in [
            "a < b = \"c\"",
            r#"<nvpair name="ip" value="10.0.0.1"/>"#,
            "<",
            "<a =",
            "<a b=",
            "<日 本=\"語\"/>",
            "<lrm_rsc_op operation_key=\"a\" transition-key=\"b\" op_key=\"c\"/>",
        ] {
            assert_eq!(redact(raw), raw);
            assert_eq!(without_secrets(raw.as_bytes().to_vec()), raw.as_bytes());
        }
    }
}
