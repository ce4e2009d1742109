//! A message of a log, in any wording: what its repetitions share, and what may be shown of it.

use crate::model::Text;

/// The most characters of a message that are searched for secrets, and that are shown.
pub const MOST_READ: usize = 1000;
const MOST_SHOWN: usize = 240;

/// So many of them are from the end of a longer message.
const END_SHOWN: usize = 100;

/// What is equal in the repetitions of a message: all but times, sizes, sequence numbers and process ids.
pub fn shape(program: &str, text: &str) -> String {
    // The numbers of this list are hexadecimal, so they can look like names.
    let text = text.split_inclusive("Retransmit List").next().unwrap_or_default();
    let terms = text.split(|letter: char| !letter.is_alphanumeric() && !matches!(letter, '-' | '_'));
    let mut shape = program.to_owned();
    let mut previous = "";
    for term in terms.filter(|term| !term.is_empty()) {
        if !is_number(term) || matches!(previous, "host" | "link" | "node" | "ring" | "ringid") {
            shape.extend([" ", term]);
        }
        previous = term;
    }
    shape
}

/// A number with or without a unit, or an id such as `1f3a9c2e`. A name such as `db1` is none.
fn is_number(term: &str) -> bool {
    let digits = term.trim_start_matches('-').trim_start_matches("0x");
    let is_hex = digits.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-');
    let unit = digits.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let has_value = unit.len() < digits.len();
    (has_value && (is_hex || unit.len() <= 3)) || (is_hex && digits.len() >= 8) || term.starts_with("qb-")
}

pub fn first_characters(text: &str, most: usize) -> &str {
    text.char_indices().nth(most).and_then(|(end, _)| text.get(..end)).unwrap_or(text)
}

/// A message of any wording, without secrets. Pacemaker quotes the CIB in errors, so the message ends where XML begins.
pub fn public_message(message: &str) -> Text {
    let message = first_characters(message, MOST_READ);
    let first_value = message.find("=\"").filter(|value| message.find('<').is_some_and(|tag| tag < *value));
    let end = [first_value, message.find("value=\""), message.find("value='"), message.find("@value=")]
        .into_iter()
        .flatten()
        .min();
    let prose = end.and_then(|end| message.get(..end)).unwrap_or(message);
    let cleaned = Text::foreign(&prose.split_whitespace().collect::<Vec<_>>().join(" "));
    let shown = first_characters(&cleaned, MOST_SHOWN);
    // A cut can leave a secret unrecognized, so nothing near it is shown.
    if end.is_some() || message.chars().count() == MOST_READ {
        return Text::from(format!("{shown}…"));
    }
    if shown.len() == cleaned.len() {
        return cleaned;
    }
    // A message ends with its reason.
    let reason: String = cleaned.chars().skip(cleaned.chars().count() - END_SHOWN).collect();
    Text::from(format!("{}…{reason}", first_characters(&cleaned, MOST_SHOWN - END_SHOWN)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_message_keeps_its_reason() {
        let shown = public_message(&format!("cannot open {}: No such file", "/folder".repeat(60)));
        assert!(shown.starts_with("cannot open /folder") && shown.ends_with("/folder: No such file"), "{shown}");
        assert_eq!(shown.chars().count(), MOST_SHOWN + 1);
    }

    #[test]
    fn secret_at_the_cut_is_not_shown() {
        let shown = public_message(&format!("{} pg://shop:hunter2hunter2@db", "a".repeat(MOST_READ - 20)));
        assert!(!shown.contains("hunter"), "{shown}");
    }
}
