//! The screen of the wizard, from top to bottom: a header, the steps, the picture of the cluster, one page in a frame, its keys.

mod picture;

use ratatui::Frame;
use ratatui::buffer::Buffer;
use ratatui::layout::{Constraint, Layout, Margin, Position, Rect};
use ratatui::widgets::{Clear, Widget as _};

use super::hits::HitMap;
use super::stage::{COUNTER_HEIGHT, draw_counter, put_centred};
use super::symbols::{self};
use super::theme::ScreenPart;
use super::widgets::frame::frame as draw_frame;
use super::widgets::input::draw_input;
use super::widgets::line::{after, columns, put, put_line, put_lines, width};
use super::{Appearance, Theme};
use crate::app::event::Hit;
use crate::app::screen::MIN_SIZE;
use crate::text::{Line, PageBuilder, Tone};
use crate::wizard::{DEMO_SPEED, DowntimeCounter, MAX_WIDTH, PictureSize, Wizard, WizardPage, WizardScreen};

/// Draws the wizard into a frame.
pub fn draw_wizard(frame: &mut Frame<'_>, wizard: &Wizard, appearance: &Appearance) {
    draw_wizard_with_hits(frame, wizard, *appearance);
}

/// Draws the wizard into a frame, and returns what takes a click there.
pub fn draw_wizard_with_hits(frame: &mut Frame<'_>, wizard: &Wizard, appearance: Appearance) -> HitMap {
    let mut hits = HitMap::default();
    let cursor = paint(frame.buffer_mut(), wizard, appearance, &mut hits);
    super::finish::finish(frame, cursor, appearance);
    hits
}

/// Draws the screen; returns the place of the text cursor, if there is one.
fn paint(buffer: &mut Buffer, wizard: &Wizard, appearance: Appearance, hits: &mut HitMap) -> Option<Position> {
    let area = buffer.area;
    let theme = appearance.theme;
    if area.width < MIN_SIZE.0 || area.height < MIN_SIZE.1 {
        let message = format!("hatui needs {} x {}; Ctrl-C: quit", MIN_SIZE.0, MIN_SIZE.1);
        put(buffer, area, &message, theme.tone(Tone::Title));
        return None;
    }
    let screen = wizard.screen();
    let row = Constraint::Length(1);
    let picture_rows = Constraint::Length(screen.picture.map_or(0, PictureSize::rows));
    let page_rows = Constraint::Max(screen.rows as u16 + 2);
    let content = area.centered_horizontally(Constraint::Length(MAX_WIDTH.min(area.width)));
    let [header, steps, for_picture, page, footer] =
        Layout::vertical([row, row, picture_rows, page_rows, row]).areas(content);
    draw_header(buffer, header, wizard, theme);
    put_centred(buffer, steps, &wizard.steps(), theme);
    if let Some(size) = screen.picture {
        picture::draw(buffer, for_picture, &wizard.picture(), size, theme);
    }
    let cursor = draw_page(buffer, page, &screen, appearance, hits);
    match wizard.notice().as_str() {
        "" => {
            let keys = key_line(&screen.view.keys, footer.width);
            put_line(buffer, footer, &keys, theme);
            hits.add_keys(footer, [&keys]);
        }
        notice => hits.add(draw_notice(buffer, page.union(footer), notice, theme), Hit::Nothing),
    }
    cursor
}

/// Draws a notice in the last rows of `area`. A long one covers the end of the page until the next key. Returns its place.
fn draw_notice(buffer: &mut Buffer, area: Rect, notice: &str, theme: Theme) -> Rect {
    let mut page = PageBuilder::new(usize::from(area.width));
    page.hanging(Line::of(Tone::Warn, format!(" {} ", symbols::WARN)), Line::plain(notice));
    let lines = page.into_lines();
    let height = lines.len().min(usize::from(area.height)) as u16;
    let place = Rect { y: area.bottom() - height, height, ..area };
    Clear.render(place, buffer);
    put_lines(buffer, place, &lines, theme);
    place
}

fn draw_header(buffer: &mut Buffer, row: Rect, wizard: &Wizard, theme: Theme) {
    put_line(buffer, row, &Line::of(Tone::Title, " hatui provision  ").and(Tone::Accent, wizard.title()), theme);
    if wizard.is_demo() {
        let is_timed = wizard.page() >= WizardPage::Run;
        let banner = if is_timed { format!(" DEMO, {DEMO_SPEED} times as fast ") } else { " DEMO ".to_owned() };
        put(
            buffer,
            after(row, row.width.saturating_sub(width(&banner) as u16)),
            &banner,
            theme.part(ScreenPart::Banner),
        );
    }
}

/// The keys that fit.
fn key_line(keys: &[(&str, &str)], room: u16) -> Line {
    keys.iter().fold(Line::default(), |line, (key, label)| {
        let longer = line.clone().and(Tone::Key, format!(" {key}")).then(format!(" {label} "));
        if columns(&longer) <= room { longer } else { line }
    })
}

fn draw_page(
    buffer: &mut Buffer,
    area: Rect,
    screen: &WizardScreen,
    appearance: Appearance,
    hits: &mut HitMap,
) -> Option<Position> {
    let theme = appearance.theme;
    let view = &screen.view;
    let titles = (&Line::of(Tone::Key, format!(" {} ", view.title)), &Line::of(Tone::Dim, &view.place));
    draw_frame(buffer, (area, true), (symbols::FRAME, theme.part(ScreenPart::Frame)), titles, theme);
    let inside = area.inner(Margin::new(2, 1));
    put_lines(buffer, inside, &view.lines, theme);
    hits.add_keys(inside, &view.lines);
    hits.add_in_lines(inside, &screen.hits);
    if let Some(row) = screen.selected_row.and_then(|row| inside.rows().nth(row)) {
        buffer.set_style(row, theme.part(ScreenPart::Selected));
    }
    if let Some(counter) = &screen.counter {
        let below = Rect { y: inside.y + view.lines.len() as u16, ..inside }.intersection(inside);
        draw_downtime(buffer, below, counter, appearance);
    }
    let (column, row, text) = view.input.as_ref()?;
    // The field begins with a space.
    let place = after(inside.rows().nth(*row)?, u16::try_from(*column).ok()?.checked_sub(1)?);
    draw_input(buffer, place, "", text, theme)
}

/// Draws a downtime in the large digits of the stage, or as one line if they do not fit.
fn draw_downtime(buffer: &mut Buffer, area: Rect, counter: &DowntimeCounter, appearance: Appearance) {
    let DowntimeCounter { tone, downtime, caption } = counter;
    let text = Line::of(*tone, format!("{caption} {downtime}"));
    if area.height < COUNTER_HEIGHT {
        return put_line(buffer, after(area, 2), &text, appearance.theme);
    }
    let middle = area.centered_vertically(Constraint::Length(COUNTER_HEIGHT));
    draw_counter(buffer, middle, (*tone, downtime), &[Line::default(), text], appearance.theme, appearance.symbols);
}
