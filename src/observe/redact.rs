//! Removes secrets from the output of tools: values of XML attributes, name-value pairs and options with a secret name.

use core::ops::Range;
use std::sync::LazyLock;

use hatui_parsers::cib::is_secret;
use hatui_parsers::history::secret_pattern;
use regex_lite::Regex;

/// The placeholder for a secret.
const HIDDEN: &str = "•••";

/// The output of a command without secrets: values in XML, in options, since `drbdadm` prints failed commands
/// (`--shared-secret=x`), in DRBD's configuration (`shared-secret x;`), and in assignments, since logs contain them (`passwd=x`).
/// Each byte becomes a `*`, so that lengths in the output stay correct.
pub fn without_secrets(output: Vec<u8>) -> Vec<u8> {
    let output = masked(output);
    let output = if output.contains(&b';') { hide(output, configured_secrets) } else { output };
    let output = if output.windows(2).any(|two| two == b"--") { hide(output, option_secrets) } else { output };
    if output.contains(&b'=') { hide(output, assigned_secrets) } else { output }
}

/// Whether a free text seems to contain a secret.
pub(crate) fn quotes_secret(text: &str) -> bool {
    static PATTERN: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(&secret_pattern()).ok());
    PATTERN.as_ref().is_none_or(|pattern| pattern.is_match(&text.to_ascii_lowercase()))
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
        // Values of options are hidden already: they may contain spaces.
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

/// The text with hidden secrets. A truncated tag extends to the end.
pub(super) fn redact(text: &str) -> String {
    let mut clean = String::with_capacity(text.len());
    let mut from = 0;
    for secret in secrets(text) {
        clean.push_str(text.get(from..secret.start).unwrap_or(""));
        clean.push_str(HIDDEN);
        from = secret.end;
    }
    clean.push_str(text.get(from..).unwrap_or(""));
    clean
}

/// The positions of the secrets in a text, in order.
fn secrets(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut from = 0;
    while let Some(open) = text.get(from..).and_then(|rest| rest.find('<')).map(|at| from + at) {
        let rest = text.get(open..).unwrap_or("");
        let end = open + tag_end(rest).unwrap_or(rest.len());
        let tag = text.get(open..end).unwrap_or("");
        found.extend(secrets_of_tag(tag).into_iter().map(|range| open + range.start..open + range.end));
        from = end;
    }
    found
}

/// One character per byte, so that positions stay the same. Bytes above ASCII are replaced: no searched name has them.
fn to_ascii(bytes: &[u8]) -> String {
    bytes.iter().map(|&byte| if byte.is_ascii() { char::from(byte) } else { '?' }).collect()
}

/// The bytes with hidden XML secrets, with the same length.
fn masked(bytes: Vec<u8>) -> Vec<u8> {
    if bytes.contains(&b'<') { hide(bytes, secrets) } else { bytes }
}

fn hide(mut bytes: Vec<u8>, secrets: impl FnOnce(&str) -> Vec<Range<usize>>) -> Vec<u8> {
    for secret in secrets(&to_ascii(&bytes)) {
        if let Some(secret) = bytes.get_mut(secret) {
            secret.fill(b'*');
        }
    }
    bytes
}

/// The end of the tag at the start of the text, after the `>` outside quotes; `None`: the tag is truncated.
fn tag_end(tag: &str) -> Option<usize> {
    let mut quote = None;
    for (at, c) in tag.char_indices() {
        match (quote, c) {
            (None, '>') => return Some(at + 1),
            (None, '"' | '\'') => quote = Some(c),
            (Some(open), c) if open == c => quote = None,
            _ => {}
        }
    }
    None
}

/// An attribute of a tag, with the position of its value.
struct Attribute<'a> {
    name: &'a str,
    value: Range<usize>,
}

fn secrets_of_tag(tag: &str) -> Vec<Range<usize>> {
    let attributes = attributes(tag);
    let text = |attribute: &Attribute<'_>| tag.get(attribute.value.clone()).unwrap_or("").to_owned();
    let named_secret = attributes.iter().any(|attribute| attribute.name == "name" && is_secret(&text(attribute)));
    let hidden = |attribute: &Attribute<'_>| is_secret(attribute.name) || (named_secret && attribute.name == "value");
    attributes.iter().filter(|attribute| hidden(attribute)).map(|attribute| attribute.value.clone()).collect()
}

fn attributes(tag: &str) -> Vec<Attribute<'_>> {
    let mut found = Vec::new();
    let mut from = 0;
    while let Some(equals) = tag.get(from..).and_then(|rest| rest.find('=')).map(|at| at + from) {
        let head = tag.get(from..equals).unwrap_or("").trim_end();
        let name = head.rsplit(|c: char| c.is_whitespace() || matches!(c, '<' | '"' | '\'')).next().unwrap_or("");
        let value = tag.get(equals + 1..).unwrap_or("");
        let skipped = value.len() - value.trim_start().len();
        let open = value.trim_start().chars().next();
        let Some(quote @ ('"' | '\'')) = open else {
            from = equals + 1;
            continue;
        };
        let start = equals + 1 + skipped + 1;
        let end = tag.get(start..).and_then(|rest| rest.find(quote)).map_or(tag.len(), |at| start + at);
        found.push(Attribute { name, value: start.min(tag.len())..end });
        from = (end + 1).min(tag.len());
    }
    found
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
            assert_eq!(masked(raw.as_bytes().to_vec()), raw.as_bytes());
        }
    }
}
