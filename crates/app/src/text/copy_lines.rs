//! The copies of a database as lines, for the pane, the stage, the details and `hatui status`.

use super::{Importance, Line, PageBuilder, RankedRow, Tone};
use crate::model::tools::copies::profiles::Election;
use crate::model::tools::copies::{CommitWait, CopyRole, CopySet, CopyState, DataCopy};

pub const HEADS: [&str; 5] = ["COPY", "ROLE", "STATE", "LAG", "COMMITS"];

pub fn tone(copy: &DataCopy) -> Tone {
    match copy.state {
        CopyState::Current | CopyState::Follows => Tone::Good,
        CopyState::Unapplied | CopyState::Behind | CopyState::Apart | CopyState::OldPrimary => Tone::Warn,
        CopyState::Stopped | CopyState::NotChecked => Tone::Dim,
    }
}

/// The state as users read it. JSON has [`CopyState::word`].
pub(crate) fn state(copy: &DataCopy) -> &'static str {
    match copy.state {
        CopyState::Follows => "replicating",
        CopyState::Apart => "not replicating",
        other => other.word(),
    }
}

/// The cells below [`HEADS`].
pub fn cells(copy: &DataCopy) -> [(Tone, String); 5] {
    let commits = copy.commit_wait.map_or("", |wait| match wait {
        CommitWait::Yes => "synchronous",
        CommitWait::Perhaps => "potential",
        CommitWait::No => "asynchronous",
    });
    [
        (Tone::Plain, copy.node.to_string()),
        (if copy.role == CopyRole::Primary { Tone::Accent } else { Tone::Plain }, copy.role.word().to_owned()),
        (tone(copy), state(copy).to_owned()),
        (Tone::Plain, copy.lag_text().unwrap_or_default()),
        (Tone::Plain, commits.to_owned()),
    ]
}

/// Why a copy has its state, and the veto of its agent.
pub fn note(copy: &DataCopy) -> String {
    let veto = copy.veto.map(|score| format!("veto of the agent: score {score}"));
    copy.cause.iter().map(ToString::to_string).chain(veto).collect::<Vec<_>>().join("; ")
}

/// How the copies of a database do together.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CopiesState {
    Sound,
    NotChecked,
    Degraded,
    Critical,
}

impl CopiesState {
    pub fn of(set: &CopySet) -> Self {
        judged(set).0
    }
}

pub fn summary(set: &CopySet) -> (Tone, String) {
    let (state, text) = judged(set);
    let tone = match state {
        CopiesState::Sound => Tone::Good,
        CopiesState::NotChecked => Tone::Dim,
        CopiesState::Degraded => Tone::Warn,
        CopiesState::Critical => Tone::Bad,
    };
    (tone, text)
}

fn judged(set: &CopySet) -> (CopiesState, String) {
    let is_shared = set.profile.election == Election::All;
    let others = set.copies.iter().filter(|copy| is_shared || copy.state != CopyState::Current);
    let all = others.clone().count();
    let in_state = |state: CopyState| others.clone().filter(|copy| copy.state == state).count();
    let (bad, stopped) =
        (set.bad_copies().count(), others.clone().filter(|copy| copy.role == CopyRole::Stopped).count());
    let noun = if is_shared { "member" } else { "replica" };
    let some = |number: usize| if all == 1 { noun.to_owned() } else { format!("{number} of {all} {noun}s") };
    match in_state(CopyState::Unapplied) {
        _ if set.primary().is_none() => (CopiesState::Degraded, "no primary".to_owned()),
        _ if set.stall.is_some() => (CopiesState::Critical, "commits hang".to_owned()),
        _ if set.copies.len() == 1 => (CopiesState::Degraded, "no other copy runs".to_owned()),
        _ if bad > 0 => (CopiesState::Degraded, format!("{} not replicating", some(bad))),
        _ if stopped > 0 => (CopiesState::Degraded, format!("{} stopped", some(stopped))),
        _ if is_shared && in_state(CopyState::Current) == all => (CopiesState::Sound, "all copies current".to_owned()),
        _ if all > 0 && in_state(CopyState::Follows) == all => {
            (CopiesState::Sound, format!("{} replicating", some(all)))
        }
        0 => (CopiesState::NotChecked, "not checked".to_owned()),
        unapplied => (CopiesState::Degraded, format!("{} not replaying", some(unapplied))),
    }
}

/// `pgsqld  2 of 2 replicas replicating`.
pub fn head(set: &CopySet) -> Line {
    let (tone, text) = summary(set);
    Line::of(Tone::Title, set.name.as_str()).and(tone, format!("  {text}"))
}

fn importance(copy: &DataCopy) -> Importance {
    let is_sound = matches!(copy.state, CopyState::Current | CopyState::Follows) && copy.veto.is_none();
    if is_sound { Importance::Detail } else { Importance::Trouble }
}

/// The head, the table of the copies, and the notes below it.
pub fn write(set: &CopySet, indent: usize, page: &mut PageBuilder) {
    let (tone, text) = summary(set);
    let is_redundant = set.primary().is_some() && set.stall.is_none() && set.copies.len() > 1;
    page.rank(if is_redundant { Importance::Summary } else { Importance::Trouble });
    page.item(indent, Line::plain(format!("{}: ", set.name)).and(tone, text));
    let heads = HEADS.map(|head| (Tone::Dim, head.to_owned()));
    let worst = set.copies.iter().map(importance).min().unwrap_or(Importance::Detail);
    let rows = set.copies.iter().map(|copy| RankedRow { importance: importance(copy), cells: cells(copy).into() });
    page.ranked_table(indent + 2, [RankedRow { importance: worst, cells: heads.into() }].into_iter().chain(rows));
    for copy in set.copies.iter().filter(|copy| !note(copy).is_empty()) {
        page.rank(importance(copy));
        page.item(indent + 2, Line::of(Tone::Dim, format!("{}: {}", copy.node, note(copy))));
    }
}
