//! A row of a grammar.
//!
//! A template is the beginning of a message. In it, `%` stands for a word and `~` for any text. Each of them ends where
//! the next fixed part first occurs, so that no line takes longer than linear time.

use super::{DaemonEnd, Meaning, TroubleTopic, WarningKind};

const PLACEHOLDERS: [char; 2] = ['%', '~'];

/// What the placeholders of a template stand for. The unused ones are empty.
pub(super) type Parts<'a> = [&'a str; 5];

/// `None`: the row does not apply after all.
type PartsReader = for<'a> fn(Parts<'a>) -> Option<Meaning<'a>>;

pub(super) struct Wording {
    template: &'static str,
    sense: Sense,
}

#[derive(Clone, Copy)]
enum Sense {
    Parts(PartsReader),
    GivesUp,
    Resets,
    AsksReboot,
    Warns(WarningKind),
    Routine,
}

pub(super) enum Verdict<'a> {
    Means(Meaning<'a>),
    Warns(WarningKind),
    Routine,
}

pub(super) const fn means(template: &'static str, reader: PartsReader) -> Wording {
    Wording { template, sense: Sense::Parts(reader) }
}

/// The program ends itself, and the message is the reason.
pub(super) const fn gives_up(template: &'static str) -> Wording {
    Wording { template, sense: Sense::GivesUp }
}

/// The program resets the node, and the message is the reason.
pub(super) const fn resets(template: &'static str) -> Wording {
    Wording { template, sense: Sense::Resets }
}

pub(super) const fn asks_reboot(template: &'static str) -> Wording {
    Wording { template, sense: Sense::AsksReboot }
}

pub(super) const fn trouble(topic: TroubleTopic, template: &'static str) -> Wording {
    Wording { template, sense: Sense::Warns(WarningKind::Trouble(topic)) }
}

/// A message that counts as a warning although its level is lower.
pub(super) const fn notable(template: &'static str) -> Wording {
    Wording { template, sense: Sense::Warns(WarningKind::Unknown) }
}

pub(super) const fn echo(template: &'static str) -> Wording {
    Wording { template, sense: Sense::Warns(WarningKind::Echo) }
}

/// A warning that healthy clusters log too.
pub(super) const fn routine(template: &'static str) -> Wording {
    Wording { template, sense: Sense::Routine }
}

impl Wording {
    /// `None`: the message has another wording.
    pub(super) fn read<'a>(&self, program: &'a str, message: &'a str) -> Option<Verdict<'a>> {
        let parts = parts(self.template, message)?;
        Some(Verdict::Means(match self.sense {
            Sense::Parts(reader) => reader(parts)?,
            Sense::GivesUp => {
                let reason = message.strip_prefix("Shutting down: ").unwrap_or(message);
                Meaning::DaemonEnded { daemon: program, end: DaemonEnd::GaveUp(reason) }
            }
            Sense::Resets => {
                // A servant of SBD prints its name, the level and a function first.
                let prefix = if self.template.starts_with('~') { parts[0] } else { "" };
                Meaning::ResetsItself { program, reason: message.strip_prefix(prefix)? }
            }
            Sense::AsksReboot => Meaning::RebootAsked(message.trim_end_matches('.')),
            Sense::Warns(kind) => return Some(Verdict::Warns(kind)),
            Sense::Routine => return Some(Verdict::Routine),
        }))
    }

    /// The longest fixed part; `None`: such lines are not needed.
    pub(super) fn phrase(&self) -> Option<&'static str> {
        let longest = self.template.rsplit(PLACEHOLDERS).max_by_key(|fixed| fixed.len());
        longest.filter(|_| !matches!(self.sense, Sense::Routine))
    }
}

/// Matches a message against a template.
pub(super) fn parts<'a>(template: &str, message: &'a str) -> Option<Parts<'a>> {
    // Most rows differ from a message in the first byte.
    if !matches!(template.as_bytes(), [b'%' | b'~', ..]) && template.as_bytes().first() != message.as_bytes().first() {
        return None;
    }
    let mut fixed_parts = template.split(PLACEHOLDERS);
    let mut rest = message.strip_prefix(fixed_parts.next()?)?;
    let mut parts = Parts::default();
    for ((part, placeholder), fixed) in parts.iter_mut().zip(template.matches(PLACEHOLDERS)).zip(fixed_parts) {
        let longest = if placeholder == "%" { rest.find(' ').unwrap_or(rest.len()) } else { rest.len() };
        // `contains` is much faster than `find`, and most rows fail here.
        if !rest.contains(fixed) {
            return None;
        }
        let length = if fixed.is_empty() { longest } else { rest.find(fixed).filter(|length| *length <= longest)? };
        *part = rest.get(..length)?;
        rest = rest.get(length + fixed.len()..)?;
    }
    Some(parts)
}
