//! Shorter forms of a text that does not fit.
//!
//! Texts begin with the state, and go on with its cause and details. So a text first loses what carries no meaning, then the
//! domain of the node names, and then whole clauses from its end. `…` shows that a clause is missing.

use std::collections::BTreeSet;

use unicode_width::UnicodeWidthStr;

use super::cut;
use crate::model::phrases::{DO_NOT_FAIL_OVER, NOT_CHECKED};
use crate::model::{Cluster, NodeRow};
use crate::wire::without_domain;

/// Phrases with a shorter form of the same meaning.
const ABBREVIATIONS: [(&str, &str); 6] = [
    (" more)", ")"),
    ("UNCLEAN (offline)", "UNCLEAN"),
    (" copies UpToDate", " UpToDate"),
    (" possibly down for ", " maybe down "),
    (" lost, must be fenced", " must be fenced"),
    (" UNCLEAN (online), must be fenced", " must be fenced"),
];

const CLAUSE_SEPARATORS: [&str; 5] = ["; ", ", ", ": ", " (", " | "];

/// A clause that begins like this changes the meaning of the one before it, so they stay together.
const QUALIFIERS: [&str; 4] = [", or ", ", but ", ", not ", " (no "];

/// In fewer columns, the start of a clause is useless or misleading: `fencing …` for `fencing failed`.
const ROOM_FOR_WORDS: usize = 20;

/// The first of these forms that fits into `room` columns.
pub fn first_fitting<T: AsRef<str>>(forms: impl IntoIterator<Item = T>, room: usize) -> Option<T> {
    forms.into_iter().find(|form| form.as_ref().width() <= room)
}

/// Shortens the texts about one cluster. The default leaves all names as they are.
#[derive(Debug, Clone, Copy, Default)]
pub struct Shortener<'a> {
    nodes: &'a [NodeRow],
}

impl<'a> Shortener<'a> {
    pub fn of(cluster: &'a Cluster) -> Self {
        Self { nodes: &cluster.state().nodes }
    }

    /// The longest form of `text` that fits into `room` columns.
    pub fn fit(self, text: &str, room: usize) -> String {
        if text.width() <= room {
            return text.to_owned();
        }
        let abbreviated = abbreviated(text);
        let renamed = self.with_short_names(&abbreviated);
        first_fitting([abbreviated, renamed.clone()], room)
            .or_else(|| first_fitting(fewer_clauses(&renamed), room))
            .unwrap_or_else(|| whole_words(&renamed, room))
    }

    /// Like [`Self::fit`], for a line that is read first. Names stay whole unless that costs a clause. Where much room is
    /// left, the words of the next clause fill it.
    pub fn fill(self, text: &str, room: usize) -> String {
        let shortest = self.fit(text, room);
        let Some(kept) = shortest.strip_suffix(" …").filter(|_| text.width() > room) else { return shortest };
        let whole = abbreviated(text);
        let with_whole_names =
            first_fitting(fewer_clauses(&whole), room).filter(|form| self.with_short_names(form) == shortest);
        if shortest.width() + ROOM_FOR_WORDS > room {
            return with_whole_names.unwrap_or(shortest);
        }
        let renamed = self.with_short_names(&whole);
        let filled = [whole, renamed].into_iter().find_map(|form| {
            let filled = whole_words(&form, room);
            let rest = form.strip_prefix(filled.strip_suffix(" …")?)?;
            let next_clause = CLAUSE_SEPARATORS.iter().filter_map(|separator| rest.find(separator)).min();
            let after = next_clause.and_then(|at| rest.get(at..)).unwrap_or_default();
            let loses_qualifier = QUALIFIERS.iter().any(|qualifier| after.starts_with(qualifier));
            (!loses_qualifier && self.with_short_names(&filled).starts_with(kept)).then_some(filled)
        });
        filled.or(with_whole_names).unwrap_or(shortest)
    }

    /// The text with `ha-node-1` for `ha-node-1.example.org`. A resource such as `fence-ha-node-1` keeps its name.
    pub fn with_short_names(self, text: &str) -> String {
        let names: Vec<&str> = self.nodes.iter().map(|row| row.name.as_str()).collect();
        let short = short_names(&names);
        let mut renamed = String::new();
        for piece in text.split_inclusive(ends_name) {
            let name = piece.trim_end_matches(ends_name);
            match names.iter().zip(&short).find(|(long, _)| **long == name) {
                Some((long, short)) => renamed.push_str(&piece.replacen(long, short, 1)),
                None => renamed.push_str(piece),
            }
        }
        renamed
    }
}

fn ends_name(c: char) -> bool {
    !c.is_alphanumeric() && !"-_.".contains(c)
}

fn abbreviated(text: &str) -> String {
    // In `DRBD store: …`, the name of the volume is enough.
    let named =
        text.strip_prefix("DRBD ").filter(|rest| rest.split(' ').next().is_some_and(|name| name.ends_with(':')));
    ABBREVIATIONS.iter().fold(named.unwrap_or(text).to_owned(), |text, (long, short)| text.replace(long, short))
}

/// The names without their domain, if they stay distinct and readable. With less, a name could be that of another machine.
fn short_names<'n>(names: &[&'n str]) -> Vec<&'n str> {
    let hosts: Vec<&str> = names.iter().map(|name| without_domain(name)).collect();
    if are_usable(&hosts) { hosts } else { names.to_vec() }
}

fn are_usable(names: &[&str]) -> bool {
    names.iter().all(|name| name.len() > 1 && name.starts_with(char::is_alphabetic))
        && names.iter().collect::<BTreeSet<_>>().len() == names.len()
}

/// The forms of a text that lack whole clauses, the longest first.
fn fewer_clauses(text: &str) -> Vec<String> {
    if let Some((state, cause)) = text.rsplit_once(&format!("; {NOT_CHECKED}")) {
        let forms = fewer_clauses(state).into_iter().map(|form| format!("{form} {NOT_CHECKED}{cause}"));
        // Where the cause has no room, the state comes before it.
        let plain = format!("{state}; {NOT_CHECKED}");
        let last = if cause.is_empty() { vec![NOT_CHECKED.to_owned()] } else { fewer_clauses(&plain) };
        return forms.chain((!cause.is_empty()).then_some(plain)).chain(last).collect();
    }
    let splits = text.char_indices().rev().filter_map(|(at, _)| text.split_at_checked(at));
    let mut forms: Vec<String> =
        splits.filter(|(kept, rest)| can_end_between(kept, rest)).map(|(kept, _)| format!("{kept} …")).collect();
    if text.contains(DO_NOT_FAIL_OVER) {
        forms.retain(|form| form.contains(DO_NOT_FAIL_OVER));
        let mut rest = forms.last().map_or(text, |form| form.trim_end_matches(" …")).to_owned();
        while let Some((_, later)) = rest.split_once([':', ',']).filter(|(_, later)| later.contains(DO_NOT_FAIL_OVER)) {
            rest = later.trim_start().to_owned();
            forms.push(rest.clone());
        }
    }
    forms
}

fn can_end_between(kept: &str, rest: &str) -> bool {
    CLAUSE_SEPARATORS.iter().any(|separator| rest.starts_with(separator))
        && !QUALIFIERS.iter().any(|qualifier| rest.starts_with(qualifier))
        && !rest.strip_prefix(", ").is_some_and(|clause| clause.starts_with(DO_NOT_FAIL_OVER))
        && kept.matches('(').count() == kept.matches(')').count()
        // A subject such as `store` or `link 0` states nothing.
        && kept.split(' ').filter(|word| word.contains(char::is_alphabetic)).count() > 1
}

/// The last resort. Half a word or half a number could be read as another one.
fn whole_words(text: &str, room: usize) -> String {
    let starts = text.rmatch_indices(' ').filter_map(|(at, _)| text.get(..at));
    let forms = starts.map(|start| format!("{} …", start.trim_end_matches([',', ';', ' '])));
    first_fitting(forms, room).unwrap_or_else(|| cut(text, room).into_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    const SPLIT_BRAIN: &str = "DRBD store: split brain likely, do not fail over; both ends StandAlone (+2 more)";

    #[test]
    fn a_warning_is_the_last_clause_to_go() {
        for room in 0..90 {
            let short = Shortener::default().fit(SPLIT_BRAIN, room);
            assert!(short.width() <= room, "{short}");
            assert_eq!(short.contains("do not fail over"), room >= 16, "{short}");
            assert!(room < 36 || short.contains("split brain likely"), "{short}");
        }
    }

    #[test]
    fn only_whole_clauses_go() {
        for (text, room, short) in [
            ("n2 StandAlone: split brain, or disconnected by hand", 40, "n2 StandAlone …"),
            ("fencing pending (reboot, requested by n2)", 30, "fencing pending …"),
            ("link 0: disconnected on n1, connected on n3", 22, "link 0: disconnected …"),
            ("2 nodes online, 7 resources running; failover not checked", 40, "2 nodes online … failover not checked"),
            ("DRBD down on n2: module missing", 20, "DRBD down on n2 …"),
        ] {
            assert_eq!(Shortener::default().fit(text, room), short);
        }
    }

    #[test]
    fn words_fill_a_headline_unless_they_lack_their_qualifier() {
        for (text, room, filled) in [
            ("n2 lost (reboot requested by the other node)", 36, "n2 lost (reboot requested by the …"),
            ("n2 lost, fencing failed", 20, "n2 lost …"),
            ("n2 StandAlone: split brain is very likely, or disconnected by hand", 40, "n2 StandAlone …"),
        ] {
            assert_eq!(Shortener::default().fill(text, room), filled);
        }
    }

    #[test]
    fn names_lose_only_their_domain_and_stay_distinct() {
        assert_eq!(short_names(&["ha-node-1", "ha-node-2"]), ["ha-node-1", "ha-node-2"]);
        assert_eq!(short_names(&["prod-db1.example.org", "prod-db2.example.org"]), ["prod-db1", "prod-db2"]);
        for names in [["db.north", "db.south"], ["10.0.0.1", "11.0.0.1"], ["node-a", "node-b"], ["alpha", "alphabet"]] {
            assert_eq!(short_names(&names), names);
        }
    }
}
