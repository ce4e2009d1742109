//! The parts of the service in question in the box of a node. They lie on each other as they depend on each other, so they go dark
//! from the top and light up from the bottom.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Modifier;

use super::nodes::{bar_thickness, tone_and_sign};
use super::put_centred;
use crate::app::{Presence, StackPart};
use crate::text::{Line, Tone, first_fitting};
use crate::ui::scene::Scene;
use crate::ui::symbols;

/// Draws the parts, the first to start lowest; `false`: they do not fit.
pub(super) fn draw(buffer: &mut Buffer, area: Rect, parts: &[StackPart<'_>], scene: &Scene<'_>) -> bool {
    let count = u16::try_from(parts.len()).unwrap_or(u16::MAX);
    if parts.is_empty() || count > area.height {
        return false;
    }
    let thickness = bar_thickness(count, area.height);
    let step = thickness.map_or(1, |rows| rows + 1);
    let top = area.y + (area.height + step - thickness.unwrap_or(1)).saturating_sub(count * step) / 2;

    for (part, y) in parts.iter().rev().zip((top..).step_by(usize::from(step))) {
        let place = Rect { y, height: thickness.unwrap_or(1), ..area }.intersection(area);
        let (tone, sign) = part.presence.map_or((Tone::Dim, symbols::INACTIVE), tone_and_sign);
        let forms = [format!("{sign} {} {}", part.kind, part.name), format!("{sign} {}", part.name)];
        let text = first_fitting(forms, usize::from(place.width)).unwrap_or_else(|| format!("{sign} {}", part.name));
        put_centred(buffer, Rect { y: y + place.height / 2, height: 1, ..place }, &Line::of(tone, text), scene);
        if thickness.is_some() && part.presence.is_some_and(|presence| presence != Presence::Unknown) {
            buffer.set_style(place, scene.tone(tone).add_modifier(Modifier::REVERSED | Modifier::BOLD));
        }
    }
    true
}
