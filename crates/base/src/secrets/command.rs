//! The secrets of a command. The operator confirms all the rest, so no secret reaches beyond an operator of the shell.

use core::ops::Range;

use super::{HIDDEN_IN_TEXT, free_text, known, replaced};

/// Kinds of white space stand for the operators, so that each form of `free_text` ends there.
const COMMAND_END: u8 = b'\n';
const PIPE: u8 = b'\x0c';
/// A redirection, or the end of a command in a group that can feed a pipe.
const WORD_END: u8 = b'\r';

/// The words of a command without its secrets. One word can name the next, as `--password` does.
pub fn hidden_words(words: &[String]) -> Vec<String> {
    let is_script = |position: usize| is_script_next(&words[..position]);
    let plain =
        |(position, word): (usize, &String)| if is_script(position) { without_operators(word) } else { word.clone() };
    let plain: Vec<String> = words.iter().enumerate().map(plain).collect();
    let secrets = free_text::secrets(&plain.join(" "));
    let (mut shown, mut start) = (Vec::new(), 0);
    for (position, word) in plain.iter().enumerate() {
        let end = start + word.len();
        // The rule must see the beginning of a script as one. A single word has its meaning from those around it.
        let mut own = if word.contains(char::is_whitespace) { free_text::secrets(word) } else { Vec::new() };
        let inside = secrets.iter().filter(|secret| secret.start < end && secret.end > start);
        own.extend(inside.map(|secret| secret.start.saturating_sub(start)..secret.end.min(end) - start));
        if is_script(position) {
            own = own.into_iter().flat_map(|secret| printed_parts(word, secret)).collect();
        } else {
            // The shell has removed the quotes around a password with spaces.
            for secret in own.iter_mut().filter(|secret| !word.get(..secret.start).unwrap_or("").contains(' ')) {
                secret.end = word.len();
            }
        }
        own.extend(known::secrets(&words[position]));
        shown.push(String::from_utf8_lossy(&replaced(words[position].as_bytes(), own, HIDDEN_IN_TEXT)).into_owned());
        start = end + 1;
    }
    shown
}

/// Whether the words end with `-c`, also after other options as in `-ec`, of a program that passes it to a shell.
fn is_script_next(words: &[String]) -> bool {
    let is_option = |letters: &str| letters.ends_with('c') && letters.len() <= 4 && !letters.contains('-');
    let is_shell =
        |name: &str| (name.ends_with("sh") && name.len() <= 4) || matches!(name, "su" | "runuser" | "flock" | "script");
    words.last().and_then(|word| word.strip_prefix('-')).is_some_and(is_option)
        && words.iter().filter_map(|word| word.rsplit('/').next()).any(is_shell)
}

/// A script of the same length. Comments and here-documents stay as they are.
fn without_operators(script: &str) -> String {
    let mut plain = script.as_bytes().to_vec();
    let (mut quote, mut depth, mut text_end, mut delimiter) = (None, 0_usize, 0, None);
    for (at, sign) in script.char_indices() {
        let (before, rest) = script.split_at(at);
        let word = |text: &str| text.chars().take_while(|c| c.is_alphanumeric() || *c == '_').collect::<String>();
        let begins_word = before.is_empty() || before.ends_with([' ', '\t', '\n', ';', '&', '|', '(']);
        match sign {
            _ if at < text_end => {}
            '\\' if quote != Some('\'') => text_end = at + 2,
            _ if quote.is_some() => quote = quote.filter(|open| *open != sign),
            '"' | '\'' => quote = Some(sign),
            '#' if begins_word => text_end = at + rest.find('\n').unwrap_or(rest.len()),
            '\n' => {
                let is_inside = |line: &&str| delimiter.as_ref().is_some_and(|end| line.trim() != end);
                text_end = at + rest.split_inclusive('\n').take_while(is_inside).map(str::len).sum::<usize>();
                delimiter = None;
            }
            '(' | '{' => depth += 1,
            ')' | '}' => depth = depth.saturating_sub(1),
            '<' | '>' => {
                plain[at] = WORD_END;
                if let Some(next) = rest.strip_prefix("<<").filter(|_| !before.ends_with('<')) {
                    delimiter = Some(word(next.trim_start_matches(['-', ' ', '"', '\'', '\\'])));
                }
            }
            '|' if !before.ends_with('|') && !rest.starts_with("||") => plain[at] = PIPE,
            ';' | '&' | '|' if depth > 0 || before.ends_with('>') || rest.starts_with("&>") => plain[at] = WORD_END,
            ';' | '&' | '|' => plain[at] = COMMAND_END,
            _ if begins_word => match word(rest).as_str() {
                "do" | "if" | "case" => depth += 1,
                "done" | "fi" | "esac" => depth = depth.saturating_sub(1),
                _ => {}
            },
            _ => {}
        }
    }
    String::from_utf8_lossy(&plain).into_owned()
}

/// Of a match that spans several commands, its start and what each of them prints.
fn printed_parts(script: &str, secret: Range<usize>) -> Vec<Range<usize>> {
    let Some(text) = script.get(secret.clone()) else { return vec![secret] };
    let (mut parts, mut start) = (Vec::new(), secret.start);
    for piece in text.split([char::from(WORD_END), char::from(PIPE)]) {
        let printed = ["echo ", "printf "].iter().find_map(|program| Some(piece.split_once(program)?.1));
        if let Some(part) = if start == secret.start { Some(piece) } else { printed } {
            let from = start + piece.len() - part.len();
            parts.push(from..from + part.trim_end().len());
        }
        start += piece.len() + 1;
    }
    parts
}

#[cfg(test)]
mod tests {
    use proptest::sample::select;

    use super::*;

    #[test]
    fn secret_of_a_command_is_hidden_in_its_word() {
        for (command, shown) in [
            ("mysql|-u|app|-phunter 2|shop", "mysql|-u|app|-p****|shop"),
            ("tool|--password|hunter 2|-v", "tool|--password|****|-v"),
            ("env|PGPASSWORD=hunter 2|psql", "env|PGPASSWORD=****|psql"),
            (
                "sh|-c|cd / && curl https://a:hunter@b/ && echo done",
                "sh|-c|cd / && curl https://a:****@b/ && echo done",
            ),
            ("sh|-c|PGPASSWORD=hunter2 psql; rm -r /old", "sh|-c|PGPASSWORD=**** psql; rm -r /old"),
            ("bash|-ec|export PGPASSWORD=hunter2;reboot", "bash|-ec|export PGPASSWORD=****;reboot"),
            ("sh|-c|PGPASSWORD='hun;ter2' psql", "sh|-c|PGPASSWORD=**** psql"),
            ("snmpset|-v2c|-c|hun&ter2|host", "snmpset|-v2c|-c|****|host"),
            ("cp|-pr|a|b", "cp|-pr|a|b"),
            ("sh|-c|mkdir -p /srv/x; apt-get -y upgrade|", "sh|-c|mkdir -p /srv/x; apt-get -y upgrade|"),
        ] {
            let words: Vec<String> = command.split('|').map(str::to_owned).collect();
            assert_eq!(hidden_words(&words).join("|"), shown);
        }
    }

    /// `§` stands for a secret.
    const COMMANDS: &[&str] = &[
        "export TOKEN=§",
        "PGPASSWORD=§ psql -f /root/a.sql",
        "mysql -u app -p§</root/drop.sql",
        "mysqldump -p§|gzip>dump.gz",
        "redis-cli -a § flushall",
        "tool --password § --force",
        "curl -fsSu admin:§ https://repo.example/",
        "curl https://admin:§@repo.example/a",
        "curl -H 'Authorization: token §' https://repo.example/",
        "mysql -e \"SET PASSWORD FOR app = PASSWORD('§')\"",
        "echo § | chpasswd",
        "{ echo §; rm -r /old; echo §; } | passwd app",
        "for u in a b; do echo §; done | chpasswd",
        "if true; then echo §; else /bin/echo §; fi | chpasswd",
        "mysqladmin &>/dev/null password §",
        "cat >f <<'E'\n<password>§</password> it's\nE\n# don't\ntrue",
        "echo updating",
        "cat /root/users | chpasswd",
        "sysctl -p",
        "dpkg -P pacemaker",
        "patch -d /srv/app -p1 -i fix.diff",
        "zypper -n --gpg-auto-import-keys dup",
        "apt-get -y --allow-unauthenticated remove pacemaker",
        "curl -O https://repo.example:8443/pool/app@2.1.tgz",
        "rm -rf /srv/old",
    ];
    const OPERATORS: &[&str] = &[";", "; ", "&&", " && ", "||", " & ", "\n"];

    proptest::proptest! {
        #[test]
        fn each_secret_of_a_script_is_hidden_and_nothing_else(
            parts in proptest::collection::vec((select(COMMANDS), select(OPERATORS)), 1..5),
            secret in "Z[a-fA-F0-9]{3,12}",
        ) {
            let script: String = parts.into_iter().flat_map(<[&str; 2]>::from).collect();
            let shown = hidden_words(&["sh".to_owned(), "-c".to_owned(), script.replace('§', &secret)]);
            assert_eq!(shown[2], script.replace('§', HIDDEN_IN_TEXT));
        }
    }
}
