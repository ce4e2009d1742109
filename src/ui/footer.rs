//! The lines at the bottom: hidden panes, filter, pause and running action, and the keys, which can be clicked.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use super::layout::Regions;
use super::overlays;
use super::panes::summary;
use super::scene::Scene;
use super::symbols;
use super::theme::ScreenPart;
use super::widgets::line::{after, columns, fit, put, put_line, width};
use crate::app::{COMMANDS, Command, CommandEntry, HelpGroup, Line, Overlay, Pane, StatusLine, Tone, clock, units};

/// The largest width of the target's name.
const MAX_TARGET_WIDTH: usize = 24;

/// A key of the footer, with its place.
struct KeyHint {
    key: String,
    label: String,
    command: Command,
    x: u16,
    width: u16,
}

/// Draws the lines at the bottom that no overlay uses.
pub(super) fn draw(buffer: &mut Buffer, regions: &Regions, scene: &Scene<'_>) {
    if let Some(area) = regions.strip.filter(|_| !overlays::hides_overview(scene)) {
        for (pane, place) in strip_areas(regions, scene) {
            put_line(buffer, place.intersection(area), &strip_line(pane, scene), scene);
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
    for hint in key_hints(regions.footer.width, scene) {
        let place = Rect { x: hint.x, width: hint.width, ..regions.footer };
        let line = Line::of(Tone::Key, hint.key).and(Tone::Plain, format!(" {}", hint.label));
        put_line(buffer, place, &line, scene);
    }
}

/// The command of the key at a place.
pub(super) fn command_at(regions: &Regions, scene: &Scene<'_>, at: Position) -> Option<Command> {
    let screen = scene.app.screen();
    if !regions.footer.contains(at) || !screen.overlays.is_empty() || screen.notice.is_some() {
        return None;
    }
    let hints = key_hints(regions.footer.width, scene);
    hints.into_iter().find(|hint| (hint.x..hint.x + hint.width).contains(&at.x)).map(|hint| hint.command)
}

/// The priority of a key; smaller is shown first.
fn rank(entry: &CommandEntry, is_demo: bool) -> usize {
    match (entry.group, entry.command) {
        (HelpGroup::Program, _) | (_, Command::Earlier | Command::Later) => 0,
        (_, Command::Stage) if is_demo => 1,
        (_, Command::Open | Command::Compare) => 1,
        (HelpGroup::Act, _) => 2,
        (_, Command::Stage | Command::Filter | Command::Zoom) => 3,
        _ => 4,
    }
}

/// Whether the entry is an action on the selected or marked rows.
fn has_target(entry: &CommandEntry) -> bool {
    entry.group == HelpGroup::Act && entry.command != Command::Unmove
}

/// The keys that fit; those of the program itself are always shown. The target is named once.
fn key_hints(columns: u16, scene: &Scene<'_>) -> Vec<KeyHint> {
    let demo = scene.app.is_simulated();
    let is_available = |entry: &CommandEntry| entry.group != HelpGroup::Act || scene.app.is_offered(entry.command);
    let hidden = scene.app.not_advertised();
    let fits = |entry: &CommandEntry| !hidden.contains(&entry.command) && scene.app.has_command(entry.command);
    // The failover of a node is a standby: all its resources move away.
    let on_nodes = scene.app.screen().focus == Pane::Nodes;
    let ends_standby = scene.app.ends_standby();
    let caption = |entry: &CommandEntry| match entry.command {
        Command::Failover if on_nodes => "move all away",
        Command::Standby if ends_standby => "online",
        Command::Quit if scene.app.is_nested() => "back",
        _ => entry.footer,
    };
    let shown = |entry: &&CommandEntry| !entry.footer.is_empty() && fits(entry) && is_available(entry);
    let entries: Vec<&CommandEntry> = COMMANDS.iter().filter(shown).collect();
    let label = |entry: &CommandEntry| entry.keys.first().map(|key| key.label()).unwrap_or_default();
    let wide = |entry: &CommandEntry| width(&label(entry)) + 1 + width(caption(entry));
    let gap = 2;
    let target = scene.app.target().filter(|_| entries.iter().any(|entry| has_target(entry)));
    let target = target.map_or_else(String::new, |name| format!(" {}", fit(&name, MAX_TARGET_WIDTH)));
    let mut free = (usize::from(columns) + gap).saturating_sub(1 + width(&target));
    let mut order = entries.clone();
    order.sort_by_key(|entry| rank(entry, demo));
    let mut kept: Vec<Command> = Vec::new();
    for entry in order {
        if entry.group == HelpGroup::Program || wide(entry) + gap <= free {
            free = free.saturating_sub(wide(entry) + gap);
            kept.push(entry.command);
        }
    }
    let kept: Vec<&CommandEntry> = entries.into_iter().filter(|entry| kept.contains(&entry.command)).collect();
    // The target is preferably named at the key that does most harm on the wrong node.
    let first = |command: Command| kept.iter().find(|entry| entry.command == command);
    let named = first(Command::Fence).or_else(|| first(Command::Standby));
    let named = named.or_else(|| kept.iter().find(|entry| has_target(entry))).map(|entry| entry.command);
    let mut x = 1;
    let mut hints = Vec::new();
    for entry in kept {
        let doc = if named == Some(entry.command) {
            format!("{}{target}", caption(entry))
        } else {
            caption(entry).to_owned()
        };
        let key = label(entry);
        let Ok(wide) = u16::try_from(width(&key) + 1 + width(&doc)) else { continue };
        if x + wide <= columns {
            hints.push(KeyHint { key, label: doc, command: entry.command, x, width: wide });
            x += wide + 2;
        }
    }
    hints
}

/// The hidden pane at a place of the strip.
pub(super) fn strip_at(regions: &Regions, scene: &Scene<'_>, at: Position) -> Option<Pane> {
    regions.strip.filter(|area| area.contains(at))?;
    strip_areas(regions, scene).into_iter().find(|(_, place)| place.contains(at)).map(|(pane, _)| pane)
}

fn strip_line(pane: Pane, scene: &Scene<'_>) -> Line {
    let (tone, text) = summary::summarize(pane, scene);
    Line::of(Tone::Key, format!("{} ", pane.number())).and(Tone::Title, format!("{} ", pane.title())).and(tone, text)
}

/// The places of the hidden panes in the strip.
fn strip_areas(regions: &Regions, scene: &Scene<'_>) -> Vec<(Pane, Rect)> {
    let Some(area) = regions.strip else { return Vec::new() };
    let mut x = area.x + 1;
    let end = area.x + area.width;
    let mut areas = Vec::new();
    for (index, pane) in regions.hidden.iter().enumerate() {
        let wanted = strip_line(*pane, scene).columns();
        // The following panes need room for their key and title.
        let later: usize = regions.hidden.iter().skip(index + 1).map(|pane| width(pane.title()) + 5).sum();
        let room = usize::from(end.saturating_sub(x)).saturating_sub(later);
        let wide = u16::try_from(wanted.min(room)).unwrap_or(0);
        areas.push((*pane, Rect { x, width: wide, ..area }));
        x = (x + wide + 3).min(end);
    }
    areas
}

/// The status line of an action whose page is closed.
fn action_line(status: &StatusLine, scene: &Scene<'_>) -> Line {
    let sign = match status.tone {
        Tone::Good => symbols::GOOD,
        Tone::Warn => symbols::WARN,
        _ => symbols::MARK,
    };
    let span = status.since.map_or_else(String::new, |since| {
        format!(", {}", units::format_seconds(scene.app.now().since(since).as_secs()))
    });
    Line::of(status.tone, format!(" {sign} {}: ", status.title))
        .and(Tone::Plain, format!("{}{span}", status.words))
        .and(Tone::Dim, "  (press a)")
}

/// Draws the pause, the action whose page is closed, and the filter.
pub(super) fn draw_status(buffer: &mut Buffer, area: Rect, scene: &Scene<'_>) {
    let filter = &scene.app.screen().filter;
    let mut rest = area;
    if let Some(since) = scene.app.paused_since() {
        let age = units::format_seconds(scene.app.now().since(since).as_secs());
        let at = clock::time(since, scene.utc_offset_s);
        let text = format!(" PAUSED at {at}, {age} ago (P: resume) ");
        buffer.set_style(area, scene.part(ScreenPart::Paused));
        rest = put(buffer, rest, &text, scene.part(ScreenPart::Paused));
    }
    if let Some(status) = scene.app.action_status() {
        let line = action_line(&status, scene);
        put_line(buffer, rest, &line, scene);
        rest = after(rest, columns(&line).saturating_add(2).min(rest.width));
    }
    if !filter.is_empty() {
        let shown = fit(filter, usize::from(rest.width / 2));
        let line = Line::of(Tone::Key, format!(" {} filter ", symbols::MARK))
            .and(Tone::Title, format!("\"{shown}\""))
            .and(Tone::Dim, "  n next  N previous  / change  Esc clear");
        put_line(buffer, rest, &line, scene);
    }
}
