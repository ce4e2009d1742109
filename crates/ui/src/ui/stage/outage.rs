//! The last outage: a large counter with its phases. Before the first one: where each service would go.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use super::{large_text, put_centred_lines};
use crate::app::{Recovery, StageFigure};
use crate::model::claim::ClaimWord;
use crate::model::phrases::NOT_CHECKED;
use crate::model::{Item, Takeover, units};
use crate::pages::drill::span_text;
use crate::pages::phases as bar;
use crate::session::ledger::OutageFigure;
use crate::text::{Line, Tone, first_fitting};
use crate::ui::scene::Scene;
use crate::ui::symbols::{self, Symbols};
use crate::ui::theme::Theme;
use crate::ui::widgets::line::{after, columns, put, put_lines, width};

/// An empty row, the counter, an empty row, the phases.
pub(super) const LARGE: u16 = 8;
/// The same without the first row.
pub(super) const TIGHT: u16 = LARGE - 1;
/// Below the counter, the bar of the phases has its legend.
pub(super) const WITH_BAR: u16 = LARGE + 2;
/// The same with digits of twice the size.
pub(super) const HUGE: u16 = WITH_BAR + COUNTER_HEIGHT;
/// The result, and the phases.
pub(super) const SMALL: u16 = 2;

pub(in crate::ui) const COUNTER_HEIGHT: u16 = large_text::HEIGHT as u16;

/// The columns for the text beside the counter, if the screen has them.
const TEXT_WIDTH: usize = 28;
const GAP: usize = 4;

pub(super) fn draw(buffer: &mut Buffer, area: Rect, scene: &Scene<'_>) {
    let is_large = area.height >= TIGHT;
    let most = if area.height >= HUGE { LARGE + COUNTER_HEIGHT } else { LARGE };
    let (whole, area) = (area, Rect { height: area.height.min(most), ..area });
    let (top, margin) = (u16::from(area.height >= LARGE), u16::from(is_large));
    let main = Rect { y: area.y + top, height: area.height.saturating_sub(top + margin + 1), ..area };
    let recovery = scene.app.recovery();
    let figure = scene.app.stage_figure(recovery.as_ref());
    if recovery.is_none() && figure.is_none() {
        let lines: Vec<Line> = scene.app.services().filter_map(|service| outlook(service, area.width, scene)).collect();
        let indent = area.width.saturating_sub(lines.iter().map(columns).max().unwrap_or(0)) / 2;
        let block = Rect { y: main.y + margin, height: area.height - top - margin, ..area };
        return put_lines(buffer, after(block, indent), &lines, scene);
    }

    let text = text_beside(recovery.as_ref(), figure.as_ref(), area.width, scene);
    match figure.as_ref().map(|figure| &figure.outage).filter(|_| is_large) {
        Some(figure) => draw_counter(
            buffer,
            main,
            (tone_of(figure), &figure.length.to_string()),
            &text,
            scene.into(),
            scene.symbols,
        ),
        None => put_centred_lines(buffer, main, &text, scene),
    }
    let Some(recovery) = recovery else { return };
    let below = Rect { y: area.bottom().saturating_sub(1), ..whole }.intersection(whole);
    let lengths = figure.map(|figure| figure.outage.phases).filter(|all| whole.height >= WITH_BAR && !all.is_empty());
    let lines = lengths.map_or_else(|| vec![phases(&recovery)], |all| bar::lines(&all, usize::from(below.width)));
    let indent = below.width.saturating_sub(lines.iter().map(columns).max().unwrap_or(0)) / 2;
    put_lines(buffer, after(below, indent), &lines, scene);
}

fn tone_of(figure: &OutageFigure) -> Tone {
    if figure.is_running { Tone::Bad } else { Tone::Good }
}

/// The result, its forecast, the writes, and the cause.
fn text_beside(
    recovery: Option<&Recovery<'_>>,
    figure: Option<&StageFigure>,
    room: u16,
    scene: &Scene<'_>,
) -> Vec<Line> {
    let result = result_line(figure.map(|figure| &figure.outage), recovery, scene, room);
    let forecast = figure.and_then(|figure| figure.forecast.as_ref());
    let comparison = forecast.map(|forecast| Line::of(Tone::Title, format!("forecast {}", span_text(forecast))));
    let writes = figure.and_then(|figure| figure.has_all_writes).map(|has_all| {
        if has_all { Line::of(Tone::Good, "no write lost") } else { Line::of(Tone::Bad, "WRITES LOST") }
    });
    let cause =
        recovery.map(|recovery| Line::plain(format!("{} at {}", recovery.title, scene.event_time(recovery.began))));
    let mut lines: Vec<Line> = [Some(result), comparison, writes, cause].into_iter().flatten().collect();
    if lines.len() == 2 {
        lines.insert(1, Line::default());
    }
    lines
}

fn result_line(figure: Option<&OutageFigure>, recovery: Option<&Recovery<'_>>, scene: &Scene<'_>, room: u16) -> Line {
    let named = recovery.map_or_default(|recovery| recovery.services.as_slice());
    let Some(figure) = figure else {
        if !named.is_empty() {
            return Line::of(Tone::Good, "the client has missed no answer");
        }
        let claim = scene.cluster.undisturbed_so_far();
        return Line::of(Tone::of_claim(&claim), claim.statement(ClaimWord::NoInterruption));
    };
    let services = first_fitting([units::list(named)], usize::from(room / 4)).filter(|_| !named.is_empty());
    let (services, length) = (services.unwrap_or_else(|| figure.service.clone()), figure.length);
    let text = match (figure.is_of_client, figure.is_running) {
        (true, true) => format!("no answer for {length}"),
        (true, false) => format!("the client waited {length}"),
        (false, true) => format!("{services} down {length}"),
        (false, false) => format!("{services} recovered in {length}"),
    };
    Line::of(tone_of(figure), text)
}

/// Draws a downtime such as `7.2 s` in large digits, with text beside it.
pub(in crate::ui) fn draw_counter(
    buffer: &mut Buffer,
    area: Rect,
    (tone, downtime): (Tone, &str),
    text: &[Line],
    theme: Theme,
    signs: Symbols,
) {
    let (number, unit) = downtime.split_once(' ').unwrap_or((downtime, ""));
    // In large digits, a range would read as a score. The text beside them has both ends.
    let upper_end = number.split_once('–').map(|(_, most)| most);
    let qualifier = if upper_end.is_some() { "up to " } else { "" };
    let number = upper_end.unwrap_or(number);
    let ink = if signs == Symbols::Ascii { symbols::FULL } else { symbols::BLOCK };
    let room = usize::from(area.width);
    let width_of = |rows: &[String]| rows.first().map_or(0, |row| width(qualifier) + width(row));
    let tallness = if area.height >= 2 * COUNTER_HEIGHT { 2 } else { 1 };
    let forms = [2 * tallness, 2].map(|scale| large_text::rows(number, ink, scale));
    let fitting = forms.into_iter().find(|rows| width_of(rows) + GAP + TEXT_WIDTH <= room);
    let rows = fitting.unwrap_or_else(|| large_text::rows(number, ink, 1));
    let rows: Vec<String> = rows.into_iter().flat_map(|row| core::iter::repeat_n(row, tallness)).collect();
    let text_width = text.iter().map(Line::columns).max().unwrap_or(0).max(TEXT_WIDTH);
    let indent = room.saturating_sub(width_of(&rows) + GAP + text_width) / 2;
    let from = |columns: usize| {
        let columns = u16::try_from(columns).unwrap_or(area.width).min(area.width);
        Rect { x: area.x + columns, width: area.width - columns, ..area }
    };
    for (at, (place, row)) in from(indent).rows().zip(&rows).enumerate() {
        let is_baseline = at + 1 == rows.len();
        let text = if is_baseline { format!("{qualifier}{row} {unit}") } else { " ".repeat(width(qualifier)) + row };
        put(buffer, place, &text, theme.tone(tone));
    }
    let beside = from(indent + width_of(&rows) + GAP);
    let above = if tallness > 1 { 3 } else { 1 };
    put_lines(buffer, Rect { y: beside.y + above, height: beside.height.saturating_sub(above), ..beside }, text, theme);
}

fn phases(recovery: &Recovery<'_>) -> Line {
    let mut line = Line::default();
    for (at, tick) in recovery.phases.iter().enumerate() {
        let (tone, sign) = if tick.is_done { (tick.tone(), symbols::GOOD) } else { (Tone::Dim, symbols::INACTIVE) };
        if at > 0 {
            line = line.and(tone, format!(" {} ", symbols::FRAME.horizontal_top.repeat(2)));
        }
        line = line.and(tone, format!("{sign} ")).and(if tick.is_done { Tone::Title } else { tone }, tick.name());
    }
    line
}

/// What the loss of its node would do to a service; `None`: it runs on several nodes.
fn outlook(service: &Item, room: u16, scene: &Scene<'_>) -> Option<Line> {
    let id = service.id();
    if service.primitives().all(|part| part.on.is_empty()) {
        return Some(Line::of(Tone::Warn, format!("{id} is stopped")));
    }
    let node = service.only_node()?;
    let start = Line::of(Tone::Plain, format!("if {node} is lost: "));
    Some(match scene.cluster.readiness().failovers.of_service(service) {
        Some(Takeover::On(next)) if next.claim.holds() => {
            start.and(Tone::Good, format!("{id} {}", next.statement(ClaimWord::RecoversOn(&next.names()))))
        }
        Some(Takeover::Confined) => start.and(Tone::Plain, format!("{id} stays down, as configured")),
        Some(Takeover::Impossible(obstacle)) if !scene.app.has_stage_details() => {
            let fate = match obstacle.kind {
                crate::model::ObstacleKind::FalseFencing => "may run twice",
                _ if obstacle.loses_data() => "recovers without its newest data",
                _ => "stays down",
            };
            start.and(Tone::Bad, format!("{id} {fate}"))
        }
        Some(Takeover::Impossible(obstacle)) => {
            let room = usize::from(room).saturating_sub(start.columns());
            // The description of lost data says that itself.
            let fate = if obstacle.loses_data() { "recovers, but" } else { "stays down:" };
            start.and(Tone::Bad, scene.shortener().fit(&format!("{id} {fate} {}", obstacle.description), room))
        }
        Some(Takeover::On(_) | Takeover::NotChecked(_)) | None => Line::of(Tone::Dim, format!("{id}: {NOT_CHECKED}")),
    })
}
