//! The buttons of a preview, or its field for a name. These lines do not scroll.

use super::{ActionKey, ActionKeys, COMMANDS, COPY};
use crate::action::Danger;
use crate::action::intent::Intent;
use crate::action::plan::ActionPlan;
use crate::session::actions::CurrentAction;
use crate::text::{Line, PageBuilder, Tone};

const YES: ActionKey = ("y", "run");
const CHOOSE: ActionKey = ("Tab", "choose");
const CANCEL: ActionKey = ("Enter", "cancel");
const RUN: ActionKey = ("Enter", "run");

/// Puts the confirmation; returns the keys.
pub(super) fn put(page: &mut PageBuilder, current: &CurrentAction, plan: &ActionPlan) -> ActionKeys {
    if plan.refused() {
        return &[COPY];
    }
    page.verbatim(Line::default());
    if let Some(meaning) = plan.meaning_of_name() {
        page.verbatim(Line::of(Tone::Title, format!("  {meaning}")));
    }

    let confirmation = &plan.confirmation;
    match confirmation.danger {
        Danger::Confirm => {
            let cancel = Line::of(Tone::Key, "  Esc").joined(button("Cancel", !current.chosen));
            page.verbatim(cancel.then("    ").and(Tone::Key, "y").joined(button("Run it", current.chosen)));
        }
        Danger::Name | Danger::Statement => {
            let typed = current.typed.text();
            page.verbatim(name_prompt(&confirmation.name, typed, confirmation.is_named(typed)));
            if confirmation.danger == Danger::Statement {
                let (tone, mark) = if current.stated { (Tone::Good, "[x]") } else { (Tone::Warn, "[ ]") };
                page.verbatim(Line::of(Tone::Key, "  Tab").and(tone, format!(" {mark} {}", confirmation.statement)));
            }
        }
    }
    keys(current, plan)
}

/// The field for a name. That is not drawn as a key, because a click on it would then type it.
pub(crate) fn name_prompt(name: &str, typed: &str, is_right: bool) -> Line {
    let line = Line::plain("  type ").and(Tone::Title, name).then(" to confirm: ");
    line.and(if is_right { Tone::Good } else { Tone::Plain }, format!("{typed}▏"))
}

/// For a move that would be reversed after its temporary constraint is removed; returns the keys.
pub(super) fn offer_lasting_constraint(page: &mut PageBuilder) -> ActionKeys {
    put_only_choice(page, "Keep the constraint");
    &[("Enter", "keep the constraint"), COPY]
}

pub(super) fn put_only_choice(page: &mut PageBuilder, label: &str) {
    page.verbatim(Line::default());
    page.verbatim(Line::of(Tone::Key, "  Enter").joined(button(label, true)));
}

/// No button is dim, because it would look disabled.
fn button(label: &str, is_chosen: bool) -> Line {
    let (tone, mark) = if is_chosen { (Tone::Key, '▸') } else { (Tone::Title, ' ') };
    Line::plain(" ").and(tone, format!("{mark}[ {label} ]"))
}

fn keys(current: &CurrentAction, plan: &ActionPlan) -> ActionKeys {
    match (plan.confirmation.danger, &plan.intent) {
        (Danger::Confirm, Intent::Move { keep, .. }) => match (current.chosen, *keep) {
            (false, false) => &[YES, CHOOSE, CANCEL, COMMANDS, ("p", "keep constraint"), COPY],
            (false, true) => &[YES, CHOOSE, CANCEL, COMMANDS, ("p", "make temporary"), COPY],
            (true, false) => &[CHOOSE, RUN, COMMANDS, ("p", "keep constraint"), COPY],
            (true, true) => &[CHOOSE, RUN, COMMANDS, ("p", "make temporary"), COPY],
        },
        (Danger::Confirm, _) if current.chosen => &[CHOOSE, RUN, COMMANDS, COPY],
        (Danger::Confirm, _) => &[YES, CHOOSE, CANCEL, COMMANDS, COPY],
        (Danger::Name, Intent::Move { keep: false, .. }) => {
            &[RUN, COMMANDS, ("Ctrl-P", "keep constraint"), ("Ctrl-Y", "copy")]
        }
        (Danger::Name, _) => &[RUN, COMMANDS, ("Ctrl-Y", "copy")],
        (Danger::Statement, _) => &[("Tab", "confirm statement"), RUN, COMMANDS, ("Ctrl-Y", "copy")],
    }
}
