//! The lines at the bottom: hidden panes, filter, pause and an action that has not begun, and the keys, which can be clicked.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use super::layout::Regions;
use super::panes::summary;
use super::scene::Scene;
use super::theme::ScreenPart;
use super::widgets::line::{after, columns, cut, put, put_line, quiet, width};
use super::{overlays, symbols};
use crate::app::command::Command;
use crate::app::event::Hit;
use crate::app::screen::Overlay;
use crate::app::{FooterKey, Pane, StatusLine};
use crate::model::units;
use crate::text::{Line, Tone, clock, first_fitting};

/// The largest width of the target's name.
const MAX_TARGET_WIDTH: usize = 24;

/// The columns between two keys.
const GAP: u16 = 2;

/// Below this width, the keys of the palette and the undo make room for the keys of the selection.
const MIN_WIDTH_WITH_PALETTE: u16 = 100;

/// Below this width, the key of the help does so too. The menu has all three.
const MIN_WIDTH_WITH_HELP: u16 = 80;

/// A key of the footer, with its place.
struct KeyHint {
    command: Command,
    line: Line,
    area: Rect,
}

/// Draws the lines at the bottom that no overlay uses.
pub(super) fn draw(buffer: &mut Buffer, regions: &Regions, scene: &Scene<'_>) {
    if let Some(area) = regions.strip.filter(|_| !overlays::hides_overview(scene)) {
        for (pane, place) in strip_areas(regions, scene) {
            put_line(buffer, place.intersection(area), &strip_line(pane, place.width, scene), scene);
            scene.hits().add(place.intersection(area), Hit::Pane(pane, None));
        }
    }
    if let Some(area) = regions.status.filter(|_| !overlays::hides_overview(scene)) {
        draw_status(buffer, area, scene);
    }
    if let Some(Overlay::FilterInput { .. }) = scene.app.screen().overlays.last() {
        return;
    }
    if let Some(notice) = &scene.app.screen().notice {
        let line = Line::of(Tone::Warn, format!(" {} ", symbols::WARN)).and(Tone::Plain, notice.as_str());
        put_line(buffer, regions.footer, &line, scene);
        return;
    }
    if !scene.app.screen().overlays.is_empty() {
        return;
    }
    for hint in key_hints(regions.footer, scene) {
        put_line(buffer, hint.area, &hint.line, scene);
        scene.hits().add(hint.area, Hit::Footer(hint.command));
    }
}

fn key_line(command: Command, label: &str) -> Line {
    let name = command.entry().and_then(|entry| entry.keys.first()).map(|key| key.label());
    Line::of(Tone::Key, name.unwrap_or_default()).then(format!(" {label}"))
}

/// The keys of the program at the right, and as many others as fit at the left. The first action names its target.
fn key_hints(row: Rect, scene: &Scene<'_>) -> Vec<KeyHint> {
    let mut hints = Vec::new();
    let mut free = Rect { x: row.x + 1, width: row.width.saturating_sub(2), ..row };
    let mut keys = scene.app.footer_keys().peekable();
    let leading: Vec<FooterKey> = core::iter::from_fn(|| keys.next_if(|key| key.leads)).collect();
    // The columns that the leading keys still need.
    let mut reserved: u16 = leading.iter().map(width_with_gap).sum();
    let config_key = scene.app.likely_config_key().map(|(command, label)| (command, key_line(command, &label)));
    let needed = reserved + config_key.as_ref().map_or(0, |(_, line)| columns(line) + GAP);

    for key in program_keys(row, needed, scene).into_iter().rev() {
        let line = key_line(key.command, key.label);
        let area = after(free, free.width.saturating_sub(columns(&line)));
        free.width = free.width.saturating_sub(area.width + GAP);
        hints.push(KeyHint { command: key.command, line, area });
    }
    if let Some((command, line)) = config_key {
        let area = Rect { width: columns(&line).min(free.width), ..free };
        free = after(free, area.width + GAP);
        hints.push(KeyHint { command, line, area });
    }
    let mut target = scene.app.target();
    for key in leading.into_iter().chain(keys) {
        let mut line = key_line(key.command, key.label);
        if columns(&line) > free.width {
            break;
        }
        reserved = reserved.saturating_sub(width_with_gap(&key));
        if let Some(name) = target.take_if(|_| key.has_target) {
            let room = usize::from(free.width.saturating_sub(reserved)).saturating_sub(line.columns() + 1);
            let short = scene.shortener().with_short_names(&name);
            if let Some(name) = first_fitting([name, short], room.min(MAX_TARGET_WIDTH)) {
                line = line.then(format!(" {name}"));
            }
        }
        let area = Rect { width: columns(&line), ..free };
        free = after(free, area.width + GAP);
        hints.push(KeyHint { command: key.command, line, area });
    }
    hints
}

fn width_with_gap(key: &FooterKey) -> u16 {
    columns(&key_line(key.command, key.label)) + GAP
}

/// The keys of the program that leave `needed` columns to the leading keys, if they can.
fn program_keys(row: Rect, needed: u16, scene: &Scene<'_>) -> Vec<FooterKey> {
    let mut keys = scene.app.program_keys();
    keys.retain(|key| match key.command {
        Command::Palette | Command::Undo => row.width >= MIN_WIDTH_WITH_PALETTE,
        Command::Help => row.width >= MIN_WIDTH_WITH_HELP,
        _ => true,
    });
    for spare in [Command::Undo, Command::Palette, Command::Help] {
        if needed + keys.iter().map(width_with_gap).sum::<u16>() > row.width {
            keys.retain(|key| key.command != spare);
        }
    }
    keys
}

fn strip_line(pane: Pane, room: u16, scene: &Scene<'_>) -> Line {
    let title = Line::of(Tone::Key, format!("{} ", pane.number())).and(Tone::Title, pane.title());
    let room = usize::from(room).saturating_sub(title.columns() + 1);
    let (tone, text) = summary::summarize(pane, room, scene);
    match first_fitting([text], room) {
        Some(text) => quiet(title.then(" ").and(tone, text)),
        None => title,
    }
}

/// The places of the hidden panes in the strip.
fn strip_areas(regions: &Regions, scene: &Scene<'_>) -> Vec<(Pane, Rect)> {
    let Some(area) = regions.strip else { return Vec::new() };
    let mut x = area.x + 1;
    let end = area.x + area.width;
    let mut areas = Vec::new();
    for (index, pane) in regions.hidden.iter().enumerate() {
        let wanted = strip_line(*pane, u16::MAX, scene).columns();
        // The following panes need room for their key and title, and the findings also for their summary.
        let least = |pane: &Pane| match pane {
            Pane::Findings => strip_line(*pane, u16::MAX, scene).columns() + 3,
            _ => width(pane.title()) + 5,
        };
        let later: usize = regions.hidden.iter().skip(index + 1).map(least).sum();
        let room = usize::from(end.saturating_sub(x)).saturating_sub(later);
        let wide = u16::try_from(wanted.min(room)).unwrap_or(0);
        areas.push((*pane, Rect { x, width: wide, ..area }));
        x = (x + wide + 3).min(end);
    }
    areas
}

/// The status line of an action whose page is closed.
fn action_line(status: &StatusLine, room: u16, scene: &Scene<'_>) -> Line {
    let sign = match status.tone {
        Tone::Warn => symbols::WARN,
        _ => symbols::MARK,
    };
    let span = status.since.map_or_else(String::new, |since| {
        format!(", {}", units::format_seconds(scene.app.session.now().since(since).as_secs()))
    });
    let title = scene.shortener().fit(&status.title, usize::from(room / 2));
    let start = Line::of(status.tone, format!(" {sign} {title}: "));
    let end = Line::plain(span).and(Tone::Dim, "  (").and(Tone::Key, "a").and(Tone::Dim, ": details)");
    let room = usize::from(room).saturating_sub(start.columns() + end.columns());
    start.then(scene.shortener().fit(&status.description, room)).joined(end)
}

/// Draws the pause, the action whose page is closed, and the filter.
pub(super) fn draw_status(buffer: &mut Buffer, area: Rect, scene: &Scene<'_>) {
    let filter = &scene.app.screen().filter;
    let mut rest = area;
    if let Some(since) = scene.app.paused_since() {
        let age = units::format_seconds(scene.app.session.now().since(since).as_secs());
        let at = clock::time(since, scene.utc_offset_s);
        let text = format!(" PAUSED at {at}, {age} ago (P: resume) ");
        buffer.set_style(area, scene.part(ScreenPart::Paused));
        rest = put(buffer, rest, &text, scene.part(ScreenPart::Paused));
    }
    if let Some(status) = scene.app.action_status() {
        let line = action_line(&status, rest.width, scene);
        put_line(buffer, rest, &line, scene);
        scene.hits().add_keys(rest, [&line]);
        rest = after(rest, columns(&line).saturating_add(2).min(rest.width));
    }
    if !filter.is_empty() {
        let shown = cut(filter, usize::from(rest.width / 2));
        let line = Line::of(Tone::Key, format!(" {} filter ", symbols::MARK))
            .and(Tone::Title, format!("\"{shown}\""))
            .and(Tone::Dim, "  n next  N previous  / change  Esc clear");
        put_line(buffer, rest, &line, scene);
    }
}
