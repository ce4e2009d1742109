//! Finds the attributes of XML in any output, also if it is truncated or stands among other text.

use core::ops::Range;

pub(super) struct Attribute<'a> {
    pub(super) name: &'a str,
    /// As written, with its escapes.
    pub(super) value: &'a str,
    /// The position of the value in the whole text.
    start: usize,
}

impl Attribute<'_> {
    pub(super) fn position(&self) -> Range<usize> {
        self.start..self.start + self.value.len()
    }

    pub(super) fn is_exit_reason(&self) -> bool {
        matches!(self.name, "exit-reason" | "exitreason")
    }

    pub(super) fn unescaped(&self) -> String {
        let steps = core::iter::successors(first_character(self.value), |(_, rest)| first_character(rest));
        steps.map(|(character, _)| character).collect()
    }

    /// Searches the unescaped value, and returns positions in the whole text. None of them divides an escape.
    pub(super) fn search(&self, find: fn(&str) -> Vec<Range<usize>>) -> Vec<Range<usize>> {
        let end = self.position().end;
        let mut plain = String::new();
        let mut positions = Vec::new();
        let mut rest = self.value;
        while let Some((character, after)) = first_character(rest) {
            plain.push(character);
            positions.resize(plain.len(), end - rest.len());
            rest = after;
        }
        positions.push(end);
        find(&plain)
            .into_iter()
            .filter_map(|found| Some(*positions.get(found.start)?..*positions.get(found.end)?))
            .collect()
    }
}

/// The first character of a value, and the rest. `crm_mon` escapes exit reasons twice.
fn first_character(value: &str) -> Option<(char, &str)> {
    const ESCAPES: [(&str, char); 9] = [
        ("quot;", '"'),
        ("apos;", '\''),
        ("lt;", '<'),
        ("gt;", '>'),
        ("amp;", '&'),
        ("#10;", '\n'),
        ("#x0A;", '\n'),
        ("#9;", '\t'),
        ("#x09;", '\t'),
    ];
    let Some(name) = value.strip_prefix("&amp;").or_else(|| value.strip_prefix('&')) else {
        let mut characters = value.chars();
        return Some((characters.next()?, characters.as_str()));
    };
    let known = ESCAPES.into_iter().find_map(|(escape, character)| Some((character, name.strip_prefix(escape)?)));
    known.or(Some(('&', name)))
}

/// The attributes of each tag. A truncated tag extends to the end.
pub(super) fn tags(text: &str) -> impl Iterator<Item = Vec<Attribute<'_>>> {
    let mut from = 0;
    core::iter::from_fn(move || {
        let open = from + text.get(from..)?.find('<')?;
        let rest = text.get(open..)?;
        from = open + tag_end(rest).unwrap_or(rest.len());
        Some(attributes(text.get(open..from)?, open))
    })
}

/// The end of the tag at the start of the text, after the `>` outside quotes; `None`: the tag is truncated.
fn tag_end(tag: &str) -> Option<usize> {
    let mut quote = None;
    let mut rest = tag.as_bytes();
    while let [byte, after @ ..] = rest {
        match (quote, *byte) {
            (None, b'>') => return Some(tag.len() - after.len()),
            (None, b'"' | b'\'') => quote = Some(*byte),
            (Some(open), byte) if open == byte => quote = None,
            _ => {}
        }
        rest = after;
    }
    None
}

/// The attributes of a tag that begins at `offset` of its text.
fn attributes(tag: &str, offset: usize) -> Vec<Attribute<'_>> {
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
        found.push(Attribute { name, value: tag.get(start..end).unwrap_or(""), start: offset + start });
        from = (end + 1).min(tag.len());
    }
    found
}
