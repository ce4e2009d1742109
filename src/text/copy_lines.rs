//! The copies of a database as lines, for the pane, the stage, the details and `hatui status`.

use super::{Line, PageBuilder, Tone};
use crate::model::copies::{CommitWait, CopyRole, CopySet, CopyState, DataCopy};

pub(crate) const HEADS: [&str; 5] = ["COPY", "ROLE", "STATE", "LAG", "COMMITS"];

pub(crate) fn tone(copy: &DataCopy) -> Tone {
    match copy.state {
        CopyState::Current | CopyState::Follows => Tone::Good,
        CopyState::Behind | CopyState::Apart | CopyState::OldPrimary => Tone::Warn,
        CopyState::Stopped | CopyState::NotChecked => Tone::Dim,
    }
}

/// The cells below [`HEADS`].
pub(crate) fn cells(copy: &DataCopy) -> [(Tone, String); 5] {
    let commits = copy.commit_wait.map_or("", |wait| match wait {
        CommitWait::Yes => "wait",
        CommitWait::Perhaps => "may wait",
        CommitWait::No => "do not wait",
    });
    [
        (Tone::Plain, copy.node.to_string()),
        (if copy.role == CopyRole::Primary { Tone::Accent } else { Tone::Plain }, copy.role.word().to_owned()),
        (tone(copy), copy.state.word().to_owned()),
        (Tone::Plain, copy.lag_text().unwrap_or_default()),
        (Tone::Plain, commits.to_owned()),
    ]
}

/// Why a copy has its state, and the veto of its agent.
pub(crate) fn note(copy: &DataCopy) -> String {
    let veto = copy.veto.map(|score| format!("veto of the agent: score {score}"));
    copy.cause.iter().map(ToString::to_string).chain(veto).collect::<Vec<_>>().join("; ")
}

pub(crate) fn summary(set: &CopySet) -> (Tone, String) {
    let others = set.copies.iter().filter(|copy| copy.state != CopyState::Current);
    let all = others.clone().count();
    let (bad, stopped) = (set.bad_copies().count(), others.filter(|copy| copy.role == CopyRole::Stopped).count());
    let standbys = |some: usize| if all == 1 { "standby".to_owned() } else { format!("{some} of {all} standbys") };
    match set.primary() {
        None => (Tone::Warn, "no primary".to_owned()),
        Some(_) if all == 0 && set.copies.len() > 1 => (Tone::Good, "all copies current".to_owned()),
        Some(_) if all == 0 => (Tone::Warn, "no other copy runs".to_owned()),
        Some(_) if bad > 0 => (Tone::Warn, format!("{} not following", standbys(bad))),
        Some(_) if stopped > 0 => (Tone::Warn, format!("{} stopped", standbys(stopped))),
        Some(_) if set.unchecked().is_some() => (Tone::Dim, "not checked".to_owned()),
        Some(_) => (Tone::Good, format!("{} following", standbys(all))),
    }
}

/// `pgsqld  2 of 2 standbys following`.
pub(crate) fn head(set: &CopySet) -> Line {
    let (tone, text) = summary(set);
    Line::of(Tone::Title, set.name.as_str()).and(tone, format!("  {text}"))
}

/// The head, the table of the copies, and the notes below it.
pub(crate) fn write(set: &CopySet, indent: usize, page: &mut PageBuilder) {
    let (tone, text) = summary(set);
    page.item(indent, Line::plain(format!("{}: ", set.name)).and(tone, text));
    let heads = HEADS.map(|head| (Tone::Dim, head.to_owned()));
    page.table(indent + 2, [heads].into_iter().chain(set.copies.iter().map(cells)).map(Vec::from).collect());
    for copy in set.copies.iter().filter(|copy| !note(copy).is_empty()) {
        page.item(indent + 2, Line::of(Tone::Dim, format!("{}: {}", copy.node, note(copy))));
    }
}
