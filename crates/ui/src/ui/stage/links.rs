//! The Corosync links: one line for each, from the first node to the last, with a sign at each node.

use std::collections::BTreeSet;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use super::{NodeLane, at_most, put_centred};
use crate::model::{LinkRow, LinkState};
use crate::text::{Line, Tone};
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::widgets::line::put;

/// Further links are in the pane of the overview.
const MAX_LINKS: u16 = 3;

/// The state of a link between some pairs of nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Reach {
    Unknown,
    Connected,
    PartlyDown,
    Down,
}

impl Reach {
    fn of<'a>(pairs: impl Iterator<Item = &'a LinkRow>) -> Self {
        let are_up: Vec<bool> = pairs.filter_map(LinkRow::state).map(|state| *state == LinkState::Connected).collect();
        match (are_up.contains(&true), are_up.contains(&false)) {
            (false, false) => Self::Unknown,
            (true, false) => Self::Connected,
            (true, true) => Self::PartlyDown,
            (false, true) => Self::Down,
        }
    }

    fn tone(self) -> Tone {
        match self {
            Self::Unknown => Tone::Dim,
            Self::Connected => Tone::Good,
            Self::PartlyDown => Tone::Warn,
            Self::Down => Tone::Bad,
        }
    }

    fn sign(self) -> &'static str {
        match self {
            Self::Unknown => symbols::UNKNOWN,
            Self::Connected => symbols::GOOD,
            Self::PartlyDown => symbols::WARN,
            Self::Down => symbols::BAD,
        }
    }

    fn note(self) -> &'static str {
        match self {
            Self::Unknown => " unknown",
            Self::Connected => "",
            Self::PartlyDown => " partly down",
            Self::Down => " down",
        }
    }
}

fn numbers(scene: &Scene<'_>) -> BTreeSet<u32> {
    scene.state.links.iter().map(|link| link.number).collect()
}

pub(super) fn height(scene: &Scene<'_>) -> u16 {
    at_most(numbers(scene).len(), MAX_LINKS)
}

/// Without lanes, each link is only named with its state.
pub(super) fn draw(buffer: &mut Buffer, area: Rect, lanes: &[NodeLane<'_>], scene: &Scene<'_>) {
    // The links leave each node through the lower edge of its box.
    for lane in lanes.iter().filter(|_| lanes.len() > 1 && !area.is_empty()) {
        if let Some(cell) = buffer.cell_mut((lane.centre(), area.y.saturating_sub(1))) {
            cell.set_symbol(if cell.symbol() == symbols::FOCUS.horizontal_bottom { "┯" } else { "┬" });
        }
    }
    for (row, number) in area.rows().zip(numbers(scene)) {
        let pairs = || scene.state.links.iter().filter(move |link| link.number == number);
        let at = |lane: &NodeLane<'_>, link: &LinkRow| link.a == lane.node.name || link.b == lane.node.name;
        let whole = Reach::of(pairs());
        let [first, second, ..] = lanes else {
            put_centred(
                buffer,
                row,
                &Line::of(whole.tone(), format!("{} link {number}{}", whole.sign(), whole.note())),
                scene,
            );
            continue;
        };
        let between = |left: &NodeLane<'_>, right: &NodeLane<'_>| Rect {
            x: left.centre(),
            width: right.centre() - left.centre(),
            ..row
        };
        for (left, right) in lanes.iter().zip(lanes.iter().skip(1)) {
            let (reach, place) =
                (Reach::of(pairs().filter(|link| at(left, link) && at(right, link))), between(left, right));
            let stroke =
                if reach == Reach::Connected { symbols::FRAME.horizontal_top } else { symbols::PAUSED.horizontal_top };
            put(buffer, place, &stroke.repeat(usize::from(place.width)), scene.tone(reach.tone()));
        }
        // With more than two nodes, the signs show where it is down.
        let note = if lanes.len() == 2 { whole.note() } else { "" };
        put_centred(buffer, between(first, second), &Line::of(whole.tone(), format!(" link {number}{note} ")), scene);
        for lane in lanes {
            let reach = Reach::of(pairs().filter(|link| at(lane, link)));
            put(buffer, Rect { x: lane.centre(), width: 1, ..row }, reach.sign(), scene.tone(reach.tone()));
        }
    }
}
