//! The client: a strip with a sign for each request, the newest at the right, and a line to the node that answers.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};

use super::NodeLane;
use crate::app::{ClientPicture, RequestSign};
use crate::text::{Line, Tone};
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::widgets::frame::frame;
use crate::ui::widgets::line::{after, put, put_line};

/// The strip behind its label, and the line.
pub(super) const SMALL: u16 = 2;
/// The strip has a frame.
pub(super) const FRAMED: u16 = 4;
/// The strip has three rows, and the line two.
pub(super) const THICK: u16 = 7;

pub(super) fn draw(buffer: &mut Buffer, area: Rect, lanes: &[NodeLane<'_>], scene: &Scene<'_>) {
    let Some(client) = scene.app.client_picture(usize::from(area.width)).filter(|_| !area.is_empty()) else { return };
    let (tone, state) = match client.is_answered {
        Some(true) => (Tone::Good, " answered "),
        Some(false) => (Tone::Bad, " NO ANSWER "),
        None => (Tone::Dim, ""),
    };
    let own = Rect { height: area.height - if area.height >= THICK { 2 } else { 1 }, ..area };
    let title = Line::of(Tone::Title, " client ").and(Tone::Dim, format!("{} ", client.target));
    let strip = if area.height >= FRAMED {
        frame(buffer, (own, true), (symbols::FRAME, scene.tone(tone)), (&title, &Line::of(tone, state)), scene);
        own.inner(Margin::new(2, 1))
    } else {
        let title =
            if title.columns() < usize::from(own.width / 2) { title } else { Line::of(Tone::Title, " client ") };
        put_line(buffer, own, &title, scene);
        after(own, u16::try_from(title.columns()).unwrap_or(own.width))
    };
    match &client.error {
        Some(why) => {
            put_line(buffer, strip, &Line::of(Tone::Bad, scene.shortener().fit(why, usize::from(strip.width))), scene);
        }
        None => draw_strip(buffer, strip, &client.requests, scene),
    }
    draw_line(buffer, Rect { y: own.bottom(), height: area.height - own.height, ..area }, &client, lanes, scene);
}

fn draw_strip(buffer: &mut Buffer, area: Rect, requests: &[RequestSign], scene: &Scene<'_>) {
    for (x, request) in (area.left()..area.right()).rev().zip(requests) {
        let (tone, sign) = match request {
            RequestSign::Answered { is_odd_second: true } => (Tone::Good, symbols::FULL),
            RequestSign::Answered { is_odd_second: false } => (Tone::Good, symbols::BLOCK),
            RequestSign::Late => (Tone::Warn, symbols::EMPTY),
            RequestSign::Failed => (Tone::Bad, symbols::BAD),
        };
        for row in (Rect { x, width: 1, ..area }).rows() {
            put(buffer, row, sign, scene.tone(tone));
        }
    }
}

/// From the middle of the client to the middle of its node.
fn draw_line(buffer: &mut Buffer, area: Rect, client: &ClientPicture<'_>, lanes: &[NodeLane<'_>], scene: &Scene<'_>) {
    let middle = area.x + area.width / 2;
    let end = lanes.iter().find(|lane| Some(&lane.node.name) == client.node).map_or(middle, |lane| lane.centre());
    let Some(is_answered) = client.is_answered else { return };
    let (tone, strokes, head) = if is_answered {
        (Tone::Good, symbols::FOCUS, symbols::OPEN)
    } else {
        (Tone::Bad, symbols::PAUSED, symbols::BAD)
    };
    let mut put_at =
        |x: u16, y: u16, sign: &str| put(buffer, Rect { x, y, width: 1, height: 1 }, sign, scene.tone(tone));
    for x in middle.min(end)..middle.max(end) {
        put_at(x, area.y, strokes.horizontal_top);
    }
    let (turn, down) =
        if end < middle { (strokes.bottom_right, strokes.top_left) } else { (strokes.bottom_left, strokes.top_right) };
    put_at(middle, area.y, turn);
    put_at(end, area.y, if end == middle { strokes.vertical_left } else { down });
    put_at(end, area.bottom() - 1, head);
}
