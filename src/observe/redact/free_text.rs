//! The one rule for secrets in free text: exit reasons, log messages, error output and the values of parameters.
//!
//! Agents quote their commands and the errors of their programs. Only the secret is hidden, because the rest is the cause of a
//! failure. The rule is too eager for output that hatui parses, in which `auth:0` can be the instance of a clone.

use core::ops::Range;
use std::sync::LazyLock;

use hatui_parsers::cib::{SECRET_WORDS, is_secret};
use hatui_parsers::history::SECRET_KEYWORDS;
use regex_lite::{Captures, Regex};

/// A word of a shell. Pacemaker cuts long exit reasons, so the closing quote can be missing.
const VALUE: &str = r#"(?<secret>"(?:\\.|[^"\n])*"?[^\s,;)}]*|'[^'\n]*'?[^\s,;)}]*|(?:\\.|\S)+)"#;
const WORD_START: &str = r#"(?:^|[\s"'(=,\[])"#;
/// The name of an option for a password that has only one hyphen, as with Java and Go.
const LONG_OPTION: &str = r"(?:pass(?:word|wd|phrase)?|pwd?|secret|token)";

/// The forms in which a text has a secret. A form with a `name` counts only if that is the name of a secret.
static FORMS: LazyLock<Option<Vec<Regex>>> = LazyLock::new(|| {
    let names = SECRET_WORDS.join("|").replace('_', "[-_]");
    let name = format!(r"(?<name>[\w-]*(?:{names})[\w-]*|\bpin)");
    let forms = [
        // passwd=x, --password=x, password = x, and password[node]=x for an attribute
        format!(r#"(?i){name}(?:\[[^\]\s]*\])?["']?(?: *=> *| += *|=){VALUE}"#),
        // --password x
        format!("(?i){WORD_START}--{name} +{VALUE}"),
        // -password x. In one form with the next, `-bypass -password x` would show the secret.
        format!(r"(?i){WORD_START}-{LONG_OPTION}[ \t]+{VALUE}"),
        // -storepass x
        format!(r"(?i){WORD_START}-[\w-]+{LONG_OPTION}[ \t]+{VALUE}"),
        // Password: x, "api_key": "x". The name must end with the word, because `keystone: no answer` has no secret.
        format!(r#"(?i)(?<name>[\w-]*(?:{names})(?:word|wd|phrase|s|orization)?)["']? *: *(?:basic |bearer )?{VALUE}"#),
        // requirepass x
        format!(r"(?i)\b(?:{SECRET_KEYWORDS}|bindpw|setcookie)[ \t]+{VALUE}"),
        // password 'x'
        r#"(?i)\bpass(?:word|wd|phrase) +(?<secret>"[^"\n]*"?|'[^'\n]*'?)"#.to_owned(),
        // scheme://user:x@host, https://x@host
        r"://[^\s:/]*:(?<secret>\S+)@".to_owned(),
        r"https?://(?<secret>[^\s:/]+)@".to_owned(),
        // -px, -P x. After a space, a port, a path or another option is no password, nor is the rest of `-password`.
        format!(r"{WORD_START}-[pP](?:(?i:ass(?:word|wd|phrase)?|wd?)[ \t]| +(?:\d{{1,5}}\b|[-/])| *{VALUE})"),
        format!(r"(?:sshpass|ipmitool|fence_\w+)(?: .*?)? -[pP] +{VALUE}"),
        format!("redis-cli(?: .*?)? -a +{VALUE}"),
        format!(r"ldap\w+(?: .*?)? -w *{VALUE}"),
        format!(r"snmp(?:get|walk|set|trap|bulk)\w*(?: .*?)? -[cAX] *{VALUE}"),
        r#"(?:sqlplus|\brman)(?: .*?)? ["']?\w+/(?<secret>[^\s@]+)"#.to_owned(),
        // The path of a webhook is its password.
        r"https?://\S*?hooks?\b[^\s/]*/(?<secret>\S+)".to_owned(),
        // What a fence agent has typed at a prompt.
        r"\bSent: (?<secret>[^\n]+)".to_owned(),
        // -u user:x
        format!(r"{WORD_START}(?:-u *|--user[ =])[^\s:]+:{VALUE}"),
        // user%x, as Samba takes it
        format!(r"{WORD_START}(?:-U)?[A-Za-z](?:[\w.@/\\-]*\w)?%{VALUE}"),
    ];
    forms.iter().map(|form| Regex::new(form).ok()).collect()
});

/// The positions of the secrets in a text. They can overlap.
pub(super) fn secrets(text: &str) -> Vec<Range<usize>> {
    if !may_have_secret(text) {
        return Vec::new();
    }
    let Some(forms) = FORMS.as_ref() else { return core::iter::once(0..text.len()).collect() };
    forms.iter().flat_map(|form| form.captures_iter(text)).filter_map(|found| secret_of(&found)).collect()
}

/// Whether the text has a part that one of the forms needs. Most lines of a log have none, and are spared the search.
fn may_have_secret(text: &str) -> bool {
    let text = text.to_ascii_lowercase().replace('-', "_");
    let signs = ["pin", "pw", "://", "%", "_p", "_u", "redis_cli", "ldap", "snmp", "sqlplus", "rman ", "sent: "];
    SECRET_WORDS.iter().copied().chain(SECRET_KEYWORDS.split('|')).chain(signs).any(|part| text.contains(part))
}

fn secret_of(found: &Captures<'_>) -> Option<Range<usize>> {
    let secret = found.name("secret")?;
    found.name("name").is_none_or(|name| is_secret(name.as_str())).then(|| secret.range())
}

#[cfg(test)]
mod tests {
    use super::super::{cleaned_status, cleaned_text, without_secrets};

    /// The text between two bars is a secret.
    const TEXTS: &[&str] = &[
        "no login: password=|hunter2| postgres://app:|hun@t/er2|@db:5432/shop refused",
        "mysql -uroot -p|hunter2| failed",
        "mysql --password=|hünter<2>&| failed",
        "tool --password |'hunter 2'| failed",
        "tool -password |hunter2| -v -Passwd |1234| -p|assword1| db",
        "tool -bypass |-password| |hunter2| -adminpw |hunter2| -v",
        "keytool -storepass |hunter2| -keyPass |'hunter 2'| -list",
        "ipmitool -U admin -P |1234| chassis",
        "PGPASSWORD=|\"hunter 2\"| psql -p 5432",
        "passwd=|\"cut of|",
        "ends with passwd=|hunter2|",
        "{\"api_key\": |\"hunter 2\"|, \"port\": 1}",
        "Password: |hunter2| is wrong",
        "Authorization: Bearer |hunter2| expired",
        "bad line: requirepass |hunter2|",
        "ldapsearch -x -w |hunter2| -b dc=shop",
        "redis-cli -h db -a |hunter2| ping",
        "Could not update db_password[a]=|hunter2| in time",
        "sqlplus -s mon/|hunter2|@db failed",
        "snmpget -v2c -c |hunter2| pdu",
        "no answer from https://hooks.example.org/|T1/hunter2| in time",
        "DEBUG: Sent: |hunter 2|",
        "CREATE USER a IDENTIFIED BY |'hunter2'|;",
        "curl -u admin:|hunter2| https://|hunter2|@host/",
        "smbclient -U admin%|hunter2| //host/share",
        "erlang_cookie=|a| bindpw=|b| psk = |c| --hexadecimal-kg=|d| pin=|1|",
        "wrong password for keystone: no answer from http://db:80/x",
        "Authentication failed; mkdir -p /srv: 95% full, fe80::1%eth0 op_key=db_start_0",
    ];

    fn hidden(marked: &str) -> String {
        marked.split('|').enumerate().map(|(at, part)| if at % 2 == 1 { "****" } else { part }).collect()
    }

    fn escaped(text: &str) -> String {
        text.replace('&', "&amp;").replace('"', "&quot;").replace('\'', "&apos;").replace('<', "&lt;")
    }

    fn status(reason: &str) -> String {
        let once = escaped(reason);
        format!("<a><failure exitreason=\"{}\"/><fence_event exit-reason=\"{once}\"/></a>", escaped(&once))
    }

    #[test]
    fn only_the_secret_is_hidden() {
        for marked in TEXTS {
            assert_eq!(cleaned_text(&marked.replace('|', "")).as_str(), hidden(marked));
        }
    }

    #[test]
    fn exit_reasons_in_xml_follow_the_same_rule() {
        for marked in TEXTS {
            let document = status(&marked.replace('|', "")).into_bytes();
            let expected = status(&hidden(marked));
            assert_eq!(String::from_utf8_lossy(&cleaned_status(&document)), expected);
            assert_eq!(String::from_utf8_lossy(&without_secrets(document)).replace('*', ""), expected.replace('*', ""));
        }
    }
}
