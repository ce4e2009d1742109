//! The secrets of a command. The operator confirms all the rest, so no secret reaches beyond an operator of the shell.

use core::ops::Range;

use super::{HIDDEN_IN_TEXT, free_text, known, replaced};

/// Kinds of white space stand for the operators, so that each form of `free_text` ends there.
const COMMAND_END: u8 = b'\n';
const PIPE: u8 = b'\x0c';
/// A redirection, or the end of a command in a group that can feed a pipe.
const WORD_END: u8 = b'\r';

/// The words of a command without its secrets. One word can name the next, as `--password` does.
pub(crate) fn hidden_words(words: &[String]) -> Vec<String> {
    let is_script = |position: usize| position.checked_sub(1).is_some_and(|before| is_script_option(&words[before]));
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

/// `-c`, also after other options as in `-ec`.
fn is_script_option(word: &str) -> bool {
    word.strip_prefix('-').is_some_and(|letters| letters.ends_with('c') && letters.len() <= 4 && !letters.contains('-'))
}

/// A script of the same length. The lines after the start of a here-document stay as they are.
fn without_operators(script: &str) -> String {
    let (bytes, mut plain) = (script.as_bytes(), script.as_bytes().to_vec());
    let (mut quote, mut is_escaped, mut depth, mut has_document) = (None, false, 0_usize, false);
    for (at, &byte) in bytes.iter().enumerate() {
        let before = at.checked_sub(1).map(|at| bytes[at]);
        let is_doubled = before == Some(byte) || bytes.get(at + 1) == Some(&byte);
        match byte {
            _ if core::mem::take(&mut is_escaped) => {}
            b'\\' if quote != Some(b'\'') => is_escaped = true,
            _ if quote.is_some() => quote = quote.filter(|open| *open != byte),
            b'"' | b'\'' => quote = Some(byte),
            b'\n' if has_document => break,
            b'(' | b'{' => depth += 1,
            b')' | b'}' => depth = depth.saturating_sub(1),
            b'<' | b'>' => (plain[at], has_document) = (WORD_END, has_document || (byte == b'<' && is_doubled)),
            b'|' if !is_doubled => plain[at] = PIPE,
            b';' | b'&' | b'|' => plain[at] = if depth == 0 && before != Some(b'>') { COMMAND_END } else { WORD_END },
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
        let printed = ["echo ", "printf "].iter().find_map(|program| piece.trim_start().strip_prefix(program));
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
