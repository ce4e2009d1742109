//! The summary of the service, or else the start of the details of the selection, on screens with spare rows.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};

use super::layout::DetailsArea;
use super::scene::Scene;
use super::widgets::frame::frame;
use super::widgets::line::put_quiet_lines;
use crate::app::pages::{page, service};
use crate::app::screen::Overlay;
use crate::text::{Line, Tone};

/// Draws the details.
pub(super) fn draw(buffer: &mut Buffer, details: DetailsArea, scene: &Scene<'_>) {
    let area = details.area;
    // The frame stays while nothing is selected, as when the last finding is gone.
    frame(buffer, (area, details.boxed), scene.frame(false), (&Line::default(), &Line::default()), scene);
    let Some(subject) = scene.app.selected() else { return };
    let row = Rect { y: area.y + 1, height: area.height.saturating_sub(1), ..area };
    let inner = if details.boxed { area.inner(Margin::new(2, 1)) } else { row.inner(Margin::new(1, 0)) };
    let overlay = Overlay::Details { subject, scroll: 0 };
    let summary = scene.app.shown_service().map(|shown| service::page(scene.app, shown, inner.width.into()));
    let is_summary = summary.is_some();
    let Some(mut page) = summary.or_else(|| page(scene.app, &overlay, inner.width.into())) else { return };
    let height = usize::from(inner.height);
    let rest = if is_summary { shorten(&mut page.lines, height) } else { page.lines.len().saturating_sub(height) };

    let title = Line::of(Tone::Title, format!(" {} ", page.title));
    let key = if is_summary { "" } else { "Enter: " };
    let more = match rest {
        0 => Line::default(),
        1 => Line::of(Tone::Dim, format!(" {key}1 more line ")),
        rest => Line::of(Tone::Dim, format!(" {key}{rest} more lines ")),
    };
    frame(buffer, (area, details.boxed), scene.frame(false), (&title, &more), scene);
    scene.hits().add_keys(inner, &page.lines);
    put_quiet_lines(buffer, inner, page.lines, scene);
}

fn is_heading(line: &Line) -> bool {
    line.0.iter().any(|(tone, _)| *tone == Tone::Title)
}

/// Fits the summary of a service into its rows, and returns how many lines of its last visible section are cut.
fn shorten(lines: &mut Vec<Line>, height: usize) -> usize {
    if lines.len() <= height {
        return 0;
    }
    lines.retain(|line| !line.0.is_empty());
    // The parts of the chain matter more than its heading.
    if lines.iter().rposition(is_heading).is_some_and(|end_of_chain| end_of_chain > height)
        && let Some(heading) = lines.iter().position(is_heading)
    {
        lines.remove(heading);
    }

    let cut = lines.iter().skip(height).take_while(|line| !is_heading(line)).count();
    lines.truncate(height);
    if lines.pop_if(|line| is_heading(line)).is_some() { 0 } else { cut }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shortened(height: usize) -> (String, usize) {
        let texts = ["runs", "", "Chain", "disk", "mount", "app", "", "Outages", "first", "second"];
        let tone = |text: &str| if text.starts_with(char::is_uppercase) { Tone::Title } else { Tone::Plain };
        let line = |text: &str| if text.is_empty() { Line::default() } else { Line::of(tone(text), text) };
        let mut lines = texts.map(line).to_vec();
        let cut = shorten(&mut lines, height);
        (lines.iter().map(Line::text).collect::<Vec<_>>().join(" "), cut)
    }

    #[test]
    fn chain_is_whole_or_its_cut_is_counted() {
        assert_eq!(shortened(7), ("runs Chain disk mount app Outages first".to_owned(), 1));
        assert_eq!(shortened(6), ("runs Chain disk mount app".to_owned(), 0));
        assert_eq!(shortened(4), ("runs disk mount app".to_owned(), 0));
        assert_eq!(shortened(3), ("runs disk mount".to_owned(), 1));
    }
}
