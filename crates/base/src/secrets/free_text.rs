//! The one rule for secrets in free text: exit reasons, log messages, error output and the values of parameters.
//!
//! Agents quote their commands and the errors of their programs. Only the secret is hidden, because the rest is the cause of a
//! failure. The rule is too eager for output that hatui parses, in which `auth:0` can be the instance of a clone.

use core::ops::Range;
use std::sync::LazyLock;

use hatui_parsers::cib::{SECRET_WORDS, is_secret};
use hatui_parsers::history::SECRET_KEYWORDS;
use regex_lite::Regex;

/// A word of a shell. Pacemaker cuts long exit reasons, so the closing quote can be missing.
const VALUE: &str = r#"(?<secret>"(?:\\.|[^"\n])*"?[^\s,;)}]*|'[^'\n]*'?[^\s,;)}]*|(?:\\.|\S)+)"#;
const WORD_START: &str = r#"(?:^|[\s"'(=,\[])"#;
/// The end of a name that means nothing but a password.
const PASSWORD: &str = r"(?:pass(?:word|wd|phrase)?|pwd?|secret|token)";

/// A longer value is not searched for further names, so that the time stays linear.
const MOST_REREAD: usize = 256;

/// A form in which a text has a secret. One with a `name` counts only if that is the name of a secret.
struct SecretForm {
    /// The form applies only to a text that has one of these, in lower case and with `_` for `-`.
    signs: Vec<&'static str>,
    pattern: Regex,
}

static FORMS: LazyLock<Option<Vec<SecretForm>>> = LazyLock::new(|| {
    let forms = named_forms().into_iter().chain(option_forms()).chain(login_forms());
    forms.map(|(signs, pattern)| Some(SecretForm { signs, pattern: Regex::new(&pattern).ok()? })).collect()
});

/// What only looks like a secret. A match counts from its group `harmless`, if it has one.
static HARMLESS: LazyLock<Vec<Regex>> = LazyLock::new(|| {
    let forms = [
        // The file that has the secret.
        r"/(?:etc|root|home|var|usr|opt|srv|run|mnt|dev)/[\w./@-]*",
        // A switch or a complaint: `using password: YES)`, `token: not found`.
        r"(?i)\b(?:yes|no|not|none|null|true|false|tcp|udp|failed|error|invalid|missing|expired|required|permission|connection|cannot|unable)\b[).,;:]*",
        // Long options with one hyphen.
        r"-[pP](?:ort|id(?:-?file)?|ath|refix|rint[0f]?|rofile|roto(?:col)?|roxy|lugins?|olicy|arallel|rune|erm)\b(?:=[\w./:-]*)?",
        r"\b(?:mkdir|cp|scp|rsync|ps|tar|install|netstat|ss|fsck|e2fsck|iptables|journalctl|systemctl show|xargs|systemd-run)(?: +-\w+)*? +-[pP](?<harmless> *[\w.,/=-]+)",
        // These take no password, and run no other program.
        r"(?:^|[\n\r\x0c(]|-c |sudo ) *(?:/[a-z/]*bin/)?(?:dpkg|rpm|apt|apt-get|aptitude|dnf|yum|zypper|patch|sysctl|grep|pkill|pgrep|make|mktemp|rmdir|df|lsof|cp|mkdir|tar|systemctl)(?: +[\w./=:-]+)*? +-[pP](?<harmless> *[\w.,/=+-]+)",
        // A switch has no value.
        r"--(?:(?:allow|no|skip|ignore|disable|without|ask|gpg-auto)-[a-z-]+|[a-z-]+-stdin) +(?<harmless>[a-z/][\w./-]*|-[a-zA-Z]|--[a-z-]+)(?:\s|$)",
        // A port, and a path with a version.
        r"://[\w-]+(?:\.[\w-]+)+:\d{2,5}/[\w./-]*@",
        r"(?i)\bSET PASSWORD FOR\b|authorization: *(?:token|apikey|negotiate) ",
        // The ids of a user and a group.
        r"(?:-u *|--user[ =])\d+:\d+",
        // A unit, an address, an image and a principal of Kerberos.
        r"\b(?:systemd|service|mailto):[\w.@:-]+|[\w./:-]+@sha256:|\b(?:nfs|host|cifs|ldap|HTTP)/[a-z0-9.-]+@[A-Z]",
    ];
    forms.into_iter().filter_map(|form| Regex::new(form).ok()).collect()
});

/// The next entry of a list: `,uid=10`, `;Database=shop`, `&page=2`.
static NEXT_ENTRY: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(r"[,;&][A-Za-z][A-Za-z_]+=[^=]").ok());

/// The forms that are a secret in any text. No value contains or begins with a sign that ends a string of JSON or a label of a metric.
static SURE_FORMS: LazyLock<Vec<Regex>> = LazyLock::new(|| {
    let forms = [
        r#"(?i)(?:pass(?:word|wd|phrase)|secret)=(?:\\?"|')?(?<secret>[^\s"'\\,:}\]*•…$<][^\s"'\\]*)"#,
        r#"://[\w.%-]*:(?<secret>[^\s"\\*•][^\s"\\]*)@"#,
    ];
    forms.into_iter().filter_map(|form| Regex::new(form).ok()).collect()
});

/// What hatui shows or asks for in place of a secret.
const STAND_INS: [&str; 5] = ["(hidden)", "prompt:", "file:", "env:", "SOURCE"];

type FormText = (Vec<&'static str>, String);

/// A name, and then its value.
fn named_forms() -> Vec<FormText> {
    let names = SECRET_WORDS.join("|").replace('_', "[-_]");
    let name = format!(r"(?<name>[\w-]*(?:{names})[\w-]*|\bpin)");
    let patterns = [
        // passwd=x, --password=x, password = x, and password[node]=x for an attribute
        format!(r#"(?i){name}(?:\[[^\]\s]*\])?["']?(?: *=> *| += *|=){VALUE}"#),
        // In a text that is one list, a space does not end the value: user=a,password=x y
        format!(r"(?i)^\S*[,;][\w-]*{PASSWORD}=(?<secret>[^,;\s]+ [^,;\n]*)"),
        // --password x
        format!("(?i){WORD_START}--{name} +{VALUE}"),
        // -password x. In one form with the next, `-bypass -password x` would show the secret.
        format!(r"(?i){WORD_START}-{PASSWORD}[ \t]+{VALUE}"),
        // -storepass x
        format!(r"(?i){WORD_START}-[\w-]+{PASSWORD}[ \t]+{VALUE}"),
        // Password: x, "api_key":"x". The name must end with the word, because `authd: no answer` has no secret.
        format!(
            r#"(?i)(?<name>[\w-]*(?:{names})(?:word|wd|phrase|s|orization|\d+)?)(?:["'] *: *| *: +)(?:basic |bearer )?{VALUE}"#
        ),
        // password:x. Without a space, any other name is a host or an image: `nas-auth:/export`.
        format!(
            r#"(?i)(?:^|[^\w/.-])(?<name>[\w.-]*(?:{PASSWORD}|(?:api|access|secret)[-_]?key|authorization)):(?:basic |bearer )?(?<secret>"[^"\n]*"?|'[^'\n]*'?|[^\s/:]\S*)"#
        ),
        r#"(?i)authorization: *(?:token|apikey|negotiate) +(?<secret>[^\s"']+)"#.to_owned(),
        r#"(?i)\bpassword(?: *\(| FOR \S+ *=) *(?:'|\\?")(?<secret>[^'"\n]+)"#.to_owned(),
        // password 'x', PASSWORD x, and the line of a .netrc
        r#"(?i)\bpass(?:word|wd|phrase) +(?<secret>"[^"\n]*"?|'[^'\n]*'?)"#.to_owned(),
        format!(r"(?:\bPASSWORD|(?:\blogin \S+|mysqladmin.*?) password) +{VALUE}"),
        // --name password --value x
        format!(r"(?i){PASSWORD} +(?:-v|--(?:parameter-)?value)[ =]+{VALUE}"),
        format!(r"(?i)<[\w-]*{PASSWORD}>(?<secret>[^<\n]+)</"),
        r"PRIVATE KEY-----\s*(?<secret>[A-Za-z0-9+/=][A-Za-z0-9+/=\s]{15,})".to_owned(),
    ];
    let signs: Vec<_> = SECRET_WORDS.iter().copied().chain(["pin"]).collect();
    let mut forms: Vec<_> = patterns.into_iter().map(|pattern| (signs.clone(), pattern)).collect();

    // requirepass x
    let keywords = ["pass", "auth", "secret", "identified", "bearer", "pw", "cookie"];
    forms.push((keywords.into(), format!(r"(?i)\b(?:{SECRET_KEYWORDS}|bindpw|rootpw|setcookie)[ \t]+{VALUE}")));
    forms
}

/// The options and arguments of programs.
fn option_forms() -> Vec<FormText> {
    let option = |letters: &str| format!("{WORD_START}-[{letters}] *{VALUE}");
    vec![
        // -px, -P x. After a space, a port, a path or another option is no password, nor is the rest of `-password`.
        (
            vec!["_p"],
            format!(r"{WORD_START}-[pP](?:(?i:ass(?:word|wd|phrase|in|out)?|wd?)[ \t=]| +(?:\d{{1,5}}\b|[-/])| *{VALUE})"),
        ),
        (vec!["_p"], format!(r"(?:sshpass|ipmitool|fence_\w+)(?: .*?)? -[pP] +{VALUE}")),
        (vec!["redis_cli", "valkey_cli"], option("a")),
        (vec!["ldap"], format!(r"ldap\w+(?: .*?)? -w *{VALUE}")),
        (vec!["ipmitool "], option("ky")),
        (vec!["openssl enc", "openssl aes"], option("kK")),
        // An agent can have the options of SNMP without the program.
        (vec!["snmpget", "snmpwalk", "snmpset", "snmptrap", "snmpbulk", "snmpinform", "_v2c", "_v 2c"], option("cAX")),
        (vec!["authpriv", "authnopriv", "_a sha", "_a md5", "_x aes", "_x des"], option("AX")),
        (vec!["rabbitmqctl"], format!(r"\b(?:add_user|change_password|authenticate_user) +\S+ +{VALUE}")),
        (vec!["htpasswd"], format!(r"htpasswd +-\w*b\w* +\S+ +\S+ +{VALUE}")),
        (
            vec!["echo ", "printf "],
            r"\b(?:echo|printf)(?: +-\w+)* +(?<secret>[^|\x0c\n]+?) *[|\x0c] *(?:\S*/)?(?:cryptsetup|\w*passwd|kinit|sudo -S|[^|\x0c\n]*--password-stdin)"
                .to_owned(),
        ),
        // What a fence agent has typed at a prompt.
        (vec!["sent: "], r"\bSent: (?<secret>[^\n]+)".to_owned()),
    ]
}

/// A user with a password, and tokens that need no name.
fn login_forms() -> Vec<FormText> {
    vec![
        // scheme://user:x@host, https://x@host
        (vec!["://"], r"://[^\s:/]*:(?<secret>\S+)@".to_owned()),
        (vec!["://"], r"https?://(?<secret>[^\s:/]+)@".to_owned()),
        // The path of a webhook is its password, and so is the signature of a URL.
        (vec!["hook"], r"https?://\S*?hooks?\b[^\s/]*/(?<secret>\S+)".to_owned()),
        (vec!["sig"], r"(?i)[?&](?:[\w-]+-)?sig(?:nature)?=(?<secret>[^\s&]+)".to_owned()),
        // user:x@tcp(host), user:x@host:3306
        (vec!["@"], format!(r"{WORD_START}[\w.-]+:(?<secret>\S+)@(?:tcp6?|unix)\(")),
        (vec!["@"], format!(r"{WORD_START}[\w.-]+:(?<secret>[^\s/]+)@[\w.-]+:\d{{2,5}}\b")),
        // user/x@db, as Oracle takes it
        (vec!["@"], r#"(?:^|[\s"'(=]|thin:|oci:)[A-Za-z]\w*/(?<secret>[^\s/@]+)@[\w(/]"#.to_owned()),
        (
            vec!["sqlplus", "rman ", "expdp", "impdp"],
            r#"(?:sqlplus|\brman|expdp|impdp)(?: .*?)? ["']?\w+/(?<secret>[^\s@]+)"#.to_owned(),
        ),
        (vec!["connect "], r#"(?i)\bconnect +["']?[a-z]\w*/(?<secret>[^\s@]+)"#.to_owned()),
        (vec![" using "], format!(r"(?i)\b(?:connect|attach) to \S+ user \S+ using +{VALUE}")),
        // -u user:x
        (vec!["_u"], format!(r"{WORD_START}(?:-u *|--(?:proxy-)?user[ =])[^\s:]+:{VALUE}")),
        (vec!["curl "], format!(r" -[a-zA-Z]+u +[^\s:]+:{VALUE}")),
        (vec!["lftp"], format!(r" -u *[^\s,]+,{VALUE}")),
        // user%x, as Samba takes it
        (vec!["%"], format!(r"{WORD_START}(?:-U)?[A-Za-z](?:[\w.@/\\-]*\w)?%{VALUE}")),
        // JSON web tokens, those of GitHub, GitLab, Slack and Vault, and the hashes of crypt(3)
        (
            vec!["eyj", "ghp_", "github_pat_", "glpat_", "xox", "hvs."],
            r"\b(?<secret>(?:eyJ|ghp_|github_pat_|glpat-|xox[abp]-|hvs\.)[\w.-]{16,})".to_owned(),
        ),
        (vec!["$"], r"(?<secret>\$(?:[156y]|2[aby]|apr1)\$[\w./$=]{16,})".to_owned()),
    ]
}

/// The positions of the secrets in a text. They can overlap.
pub(super) fn secrets(text: &str) -> Vec<Range<usize>> {
    let Some(forms) = FORMS.as_ref() else { return core::iter::once(0..text.len()).collect() };
    let plain = text.to_ascii_lowercase().replace('-', "_");
    let possible = forms.iter().filter(|form| form.signs.iter().any(|sign| plain.contains(sign)));
    without_harmless(possible.flat_map(|form| form.secrets(text)).collect(), text)
}

/// The positions of the secrets in a line that can be hatui's own.
pub(super) fn sure_secrets(line: &str) -> Vec<Range<usize>> {
    let has_name = |plain: String| plain.contains("pass") || plain.contains("secret");
    if !(line.contains('=') && has_name(line.to_ascii_lowercase()) || line.contains('@') && line.contains("://")) {
        return Vec::new();
    }
    let is_stand_in = |value: &str| STAND_INS.iter().any(|word| value.starts_with(word) || word.starts_with(value));
    let values = SURE_FORMS.iter().flat_map(|form| form.captures_iter(line)).filter_map(|found| found.name("secret"));
    without_harmless(values.filter(|value| !is_stand_in(value.as_str())).map(|value| value.range()).collect(), line)
}

fn without_harmless(mut secrets: Vec<Range<usize>>, text: &str) -> Vec<Range<usize>> {
    if !secrets.is_empty() {
        let harmless = harmless_bytes(text);
        secrets.retain(|secret| harmless.get(secret.clone()).is_none_or(|bytes| bytes.contains(&false)));
    }
    secrets
}

/// For each byte, whether it is part of something harmless.
fn harmless_bytes(text: &str) -> Vec<bool> {
    let mut bytes = vec![false; text.len()];
    for found in HARMLESS.iter().flat_map(|form| form.captures_iter(text)) {
        let part = found.name("harmless").or_else(|| found.get(0));
        part.and_then(|part| bytes.get_mut(part.range())).unwrap_or_default().fill(true);
    }
    bytes
}

impl SecretForm {
    fn secrets(&self, text: &str) -> Vec<Range<usize>> {
        let mut secrets = Vec::new();
        let mut from = 0;
        while let Some(found) = self.pattern.captures_at(text, from) {
            from = found.get(0).map_or(text.len(), |whole| whole.end());
            let Some(value) = found.name("secret") else { continue };
            let Some(name) = found.name("name").filter(|_| value.len() <= MOST_REREAD) else {
                secrets.push(value.range());
                continue;
            };
            if is_secret(name.as_str()) {
                from = value.start() + own_length(value.as_str());
                secrets.push(value.start()..from);
            } else {
                from = value.start();
            }
        }
        secrets
    }
}

/// The length of a value without the entries that follow it in a list.
fn own_length(value: &str) -> usize {
    let next = NEXT_ENTRY.as_ref().filter(|_| !value.starts_with(['"', '\''])).and_then(|entry| entry.find(value));
    next.map(|next| next.start()).filter(|length| *length > 0).unwrap_or(value.len())
}

#[cfg(test)]
mod tests {
    use super::super::{cleaned_status, hidden, without_secrets};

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
        "connect scott/|hunter2| failed; cannot connect /run/db.sock",
        "snmpget -v2c -c |hunter2| pdu",
        "no answer from https://hooks.example.org/|T1/hunter2| in time",
        "DEBUG: Sent: |hunter 2|",
        "CREATE USER a IDENTIFIED BY |'hunter2'|;",
        "curl -u admin:|hunter2| https://|hunter2|@host/",
        "smbclient -U admin%|hunter2| //host/share",
        "erlang_cookie=|a| bindpw=|b| psk = |c| --hexadecimal-kg=|d| pin=|1|",
        "--env DB_PW=|hunter2| rootpw=|hunter2| adminPw2: |hunter2| stopwatch=on",
        "system/|hunter2|@ORCL jdbc:oracle:thin:scott/|hunter2|@db:1521/x",
        "app:|hun@ter2|@tcp(db:3306)/x",
        "-l authPriv -u u -a SHA -A |hunter2| -x AES -X |hunter3|",
        "snmpwalk -v3 -A |hunter2| -X |hunter3| pdu",
        "db2 connect to shop user a using |hunter2|",
        "https://a.example/x?sv=1&sig=|hunter2|&se=2",
        "ALTER ROLE a PASSWORD |hunter2|",
        "rabbitmqctl authenticate_user a |hunter2|",
        "iscsiadm -n node.session.auth.password -v |hunter2|",
        "openssl rsa -passin pass:|hunter2| -in a",
        "curl -H X-Auth-Token:|hunter2| db",
        "user=a,password=|hunter 2|,uid=10",
        "mount -o credentials=/etc/smb.cred,password=|hun,ter2|,uid=10 failed",
        "op_key=a,bypass=password=|hunter2|",
        "password=|no-way| token=|true1| pw=|/etc/a!b|",
        "ssh db mysql -p|port1| -e x",
        "login with |eyJhbGciOiJIUzI1NiJ9.e30.abc| or |$6$salt$abcdefghijklmnop|",
        "cannot mount nas-auth:/export/a, vault-secret:/a and auth:0",
        "quay.io/x/passbolt:4.1 docker.io/valkey/valkey:8 a.io/b/secret:1 library/nginx@sha256:12ab",
        "-port 8080 -pidfile /run/a.pid -p 8080:80 -u 1000:1000 --key /etc/ssl/a.key",
        "Access denied for user 'a' (using password: YES); token: not found",
        "mkdir -pv a; cp -pr a b; iptables -A INPUT -p tcp; cp /arch/%f %p",
        "systemd:postgresql@17-main:10 nfs/a.example@EXAMPLE.ORG keycloak=on",
        "wrong password for keystone: no answer from http://db:80/x",
        "Authentication failed; mkdir -p /srv: 95% full, fe80::1%eth0 op_key=db_start_0",
    ];

    fn with_stars(marked: &str) -> String {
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
            assert_eq!(hidden(&marked.replace('|', "")).as_str(), with_stars(marked));
        }
    }

    #[test]
    fn password_in_a_pipe_is_hidden() {
        assert_eq!(hidden("echo -n a b | cryptsetup open x").as_str(), "echo -n **** | cryptsetup open x");
        assert_eq!(hidden("echo a | grep b").as_str(), "echo a | grep b");
    }

    #[test]
    fn exit_reasons_in_xml_follow_the_same_rule() {
        for marked in TEXTS {
            let document = status(&marked.replace('|', "")).into_bytes();
            let expected = status(&with_stars(marked));
            assert_eq!(String::from_utf8_lossy(&cleaned_status(&document)), expected);
            assert_eq!(String::from_utf8_lossy(&without_secrets(document)).replace('*', ""), expected.replace('*', ""));
        }
    }
}
