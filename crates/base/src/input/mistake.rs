//! A mistake in a file, shown with its line. Secrets and control characters are left out, and the length is limited.

use core::ops::Range;

use annotate_snippets::{AnnotationKind, Level, Renderer, Snippet};

use crate::secrets::first_secret;

/// The most mistakes that are shown.
pub const MAX_SHOWN: usize = 10;

/// The most characters that are shown of a value, and of a line on each side of the mark.
const MAX_CHARS: usize = 60;

const HIDDEN: &str = "***";

/// What is wrong at one place of a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mistake {
    /// What is wrong, and what to write.
    pub message: String,
    /// The bytes of the file to mark; `None`: it is about the whole file.
    pub span: Option<Range<usize>>,
}

/// Whether a key is that of a secret, or `password` with a typing error.
pub fn is_secret(key: &str) -> bool {
    hatui_parsers::cib::is_secret(key) || (key.len() < 12 && strsim::damerau_levenshtein(key, "password") <= 2)
}

/// Whether the cluster file must give the value of a key by `file:` or `env:`. Releases 0.2.0 and 0.3.0 accepted some secrets as
/// plain text, and their files must still open.
pub fn needs_reference(key: &str) -> bool {
    const ONCE_ACCEPTED: [&str; 5] = ["cookie", "bindpw", "psk", "hexadecimal_kg", "hexadecimal-kg"];
    let rest = ONCE_ACCEPTED.iter().fold(key.to_ascii_lowercase(), |rest, part| rest.replace(part, "x"));
    is_secret(key) && is_secret(&rest.replace("pwd", "pass").replace("pw", "x"))
}

/// A value for a message.
pub fn quoted(value: &str) -> String {
    let shown = secret_start(value).map_or_else(|| value.to_owned(), |start| format!("{}{HIDDEN}", &value[..start]));
    let escape = |c: char| if is_invisible(c) { c.escape_default().to_string() } else { c.to_string() };
    let more = if shown.chars().nth(MAX_CHARS).is_some() { "..." } else { "" };
    format!("`{}{more}`", shown.chars().take(MAX_CHARS).map(escape).collect::<String>())
}

pub(super) fn is_invisible(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{a0}' | '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202f}' | '\u{2066}'..='\u{2069}' | '\u{feff}')
}

/// Whether the rest of a line only says where a secret is.
fn is_reference(rest: &str) -> bool {
    let value = rest.trim_start_matches(['"', '\'']);
    ["file:", "env:"].iter().any(|start| value.starts_with(start)) && !value.contains(',')
}

/// Where the first secret of a line begins. A line with a mistake can have one in a form that no program would accept.
fn secret_start(line: &str) -> Option<usize> {
    let mut end = 0;
    let after_key = line.split_inclusive(|c: char| !c.is_alphanumeric() && c != '-' && c != '_').find_map(|word| {
        end += word.len();
        let rest = line[end..].trim_start_matches(['"', '\'', ' ', '\t', '=', ':']);
        let key = word.trim_end_matches(|c: char| !c.is_alphanumeric());
        (!rest.is_empty() && !is_reference(rest) && is_secret(key)).then_some(line.len() - rest.len())
    });
    let in_login = line.match_indices('@').find_map(|(at, _)| {
        let start = line[..at].rfind(['/', '"', '\'', ' ']).map_or(0, |before| before + 1);
        Some(start + line[start..at].find(':')? + 1)
    });
    let in_text = first_secret(line).filter(|start| !line.get(*start..).is_some_and(is_reference));
    after_key.into_iter().chain(in_login).chain(in_text).min()
}

/// The mistakes in the text of the file `name`, each with its line.
pub fn render(mistakes: &[Mistake], text: &str, name: &str) -> String {
    let mut parts: Vec<_> = mistakes.iter().take(MAX_SHOWN).map(|mistake| mistake.render(text, name)).collect();
    parts.extend((mistakes.len() > MAX_SHOWN).then(|| format!("and {} more", mistakes.len() - MAX_SHOWN)));
    parts.join("\n")
}

impl Mistake {
    fn render(&self, text: &str, name: &str) -> String {
        let Some(span) = &self.span else { return self.message.clone() };
        let start = text.floor_char_boundary(span.start);
        let line_start = text[..start].rfind('\n').map_or(0, |end| end + 1);
        let line = text[line_start..].lines().next().unwrap_or_default();
        // A secret can continue below its key.
        let above = text[..line_start].lines().rfind(|line| !line.trim().is_empty()).unwrap_or_default();
        let is_open = above.trim_end().ends_with(['=', '\\']) || above.matches(['"', '\'']).count() % 2 == 1;
        let hidden_from =
            if is_open && secret_start(&format!("{above} x")).is_some() { Some(0) } else { secret_start(line) };
        let line = hidden_from.map_or_else(|| line.to_owned(), |from| format!("{}{HIDDEN}", &line[..from]));
        let mark_start = line.floor_char_boundary((start - line_start).min(hidden_from.unwrap_or(usize::MAX)));
        let mark_end = line.floor_char_boundary(span.end.saturating_sub(line_start)).max(mark_start);

        let visible = |part: &str| {
            part.chars().take(MAX_CHARS).map(|c| if is_invisible(c) && c != '\t' { '?' } else { c }).collect::<String>()
        };
        let cut = line[..mark_start].char_indices().nth_back(MAX_CHARS - 1).map_or(0, |(at, _)| at);
        let [before, marked, after] =
            [&line[cut..mark_start], &line[mark_start..mark_end], &line[mark_end..]].map(visible);
        let source = format!("{before}{marked}{after}");
        let snippet = Snippet::source(&source)
            .line_start(text[..line_start].matches('\n').count() + 1)
            .path(name)
            .annotation(AnnotationKind::Primary.span(before.len()..before.len() + marked.len()));
        let report = Level::ERROR.no_name().primary_title(&self.message).element(snippet);
        Renderer::plain().render(&[report])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(text: &str, at: usize) -> String {
        render(&[Mistake { message: "wrong".to_owned(), span: Some(at..at + 2) }], text, "a.toml")
    }

    #[test]
    fn secret_that_a_release_accepted_as_plain_text_needs_no_reference() {
        for (key, is_needed) in [("db_pw", false), ("bindpw", false), ("login_pwd", true), ("pw_secret", true)] {
            assert_eq!(needs_reference(key), is_needed, "{key}");
        }
    }

    #[test]
    fn no_place_of_a_mark_shows_a_secret() {
        for text in [
            "password = hunter2",
            "pasword: hunter2 # mine",
            "password hunter2",
            "\"passwd\"='hunter2",
            "fence = { ip = 10.0.0.1, password = \"hunter2\" }",
            "password =\n\nhunter2\n",
            "password = \"a\nhunter2\"",
            "client-command = [\"mysql\", \"-phunter2\"",
            "ssh = \"root:hunter2@n1\"",
            "git = \"https://me:hunter2@example.org/drbd\"",
        ] {
            for at in 0..=text.len() {
                assert!(!shown(text, at).contains("hunter2"), "{}", shown(text, at));
            }
        }
        assert!(shown("password = \"file:/root/ipmi\"", 11).contains("file:/root/ipmi"));
    }

    #[test]
    fn long_and_hostile_lines_are_tamed() {
        let text = format!("a = 1\nb = \"{}\u{1b}[2J{}\"", "ü".repeat(100_000), "x".repeat(100_000));
        let shown = shown(&text, 200_012);
        assert!(shown.len() < 600 && shown.contains("a.toml:2:") && !shown.contains('\u{1b}'), "{shown}");
    }
}
