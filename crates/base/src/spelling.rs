//! Suggestions for mistyped names.

/// The start of the message for an unknown name.
pub const NO_SUCH: &str = "no such ";

/// The known name that was probably meant. `None`: none is similar, or several are equally so. A guess among them could make
/// the operator act on the wrong node.
pub fn closest<'a>(typed: &str, known: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let typed = typed.to_lowercase();
    let mut similar: Vec<_> = known.into_iter().filter_map(|name| Some((mistakes(&typed, name)?, name))).collect();
    similar.sort_unstable();
    similar.dedup();
    match similar[..] {
        [(best, _), (second, _), ..] if best == second => None,
        _ => similar.first().map(|(_, name)| *name),
    }
}

/// The number of wrong, missing, added and swapped characters; `None`: more than about a third of the name.
fn mistakes(typed: &str, name: &str) -> Option<usize> {
    let limit = (name.len() + 1) / 3;
    // The distance takes quadratic time, and the typed text can have any length.
    if typed.len().abs_diff(name.len()) > limit {
        return None;
    }
    Some(strsim::damerau_levenshtein(typed, &name.to_lowercase())).filter(|distance| *distance <= limit)
}

/// The message for an unknown name: `no such resource: wbe; did you mean web?`.
pub fn no_such<'a>(kind: &str, typed: &str, known: impl IntoIterator<Item = &'a str>) -> String {
    format!("{NO_SUCH}{kind}: {typed}{}", suggestion(typed, known))
}

/// The end of such a message; empty if the name is known, or no other one is similar.
pub fn suggestion<'a>(typed: &str, known: impl IntoIterator<Item = &'a str>) -> String {
    closest(typed, known).filter(|meant| *meant != typed).map_or_default(|meant| format!("; did you mean {meant}?"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_one_clearly_similar_name_is_suggested() {
        let known = ["web", "web", "web-ip", "ha-node-1", "ha-node-2", "a"];
        for (typed, meant) in [("wbe", "web"), ("WEB", "web"), ("web_ip", "web-ip"), ("node-2", "ha-node-2")] {
            assert_eq!(closest(typed, known), Some(meant));
        }
        for typed in ["ha-node-7", "database", "b", ""] {
            assert_eq!(closest(typed, known), None, "{typed}");
        }
    }
}
