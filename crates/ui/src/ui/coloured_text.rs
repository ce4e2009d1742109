//! Lines with the colours of a theme, for the output of a command on a terminal.

use std::fmt::Write as _;

use anstyle::{Ansi256Color, AnsiColor, Effects};
use ratatui::style::{Color, Modifier, Style};

use super::Theme;
use crate::secrets::Outgoing;
use crate::text::Line;

/// The lines with escape sequences. Each piece ends its own style, so that none reaches the prompt.
pub fn coloured_text(lines: &[Line], theme: Theme) -> Outgoing {
    let mut text = String::new();
    for line in lines {
        for (tone, piece) in &line.0 {
            // Only the colours of the theme may stay.
            let piece = Outgoing::of(piece);
            let style = ansi_style(theme.tone(*tone));
            let _ = write!(text, "{style}{}{style:#}", piece.as_str());
        }
        text.push('\n');
    }
    Outgoing::coloured(&text)
}

fn ansi_style(style: Style) -> anstyle::Style {
    let effects = Effects::new()
        .set(Effects::BOLD, style.add_modifier.contains(Modifier::BOLD))
        .set(Effects::DIMMED, style.add_modifier.contains(Modifier::DIM));
    anstyle::Style::new()
        .effects(effects)
        .fg_color(style.fg.and_then(ansi_colour))
        .bg_color(style.bg.and_then(ansi_colour))
}

fn ansi_colour(colour: Color) -> Option<anstyle::Color> {
    let basic = match colour {
        Color::Indexed(index) => return Some(Ansi256Color(index).into()),
        Color::Black => AnsiColor::Black,
        Color::Red => AnsiColor::Red,
        Color::Green => AnsiColor::Green,
        Color::Yellow => AnsiColor::Yellow,
        Color::Blue => AnsiColor::Blue,
        Color::Magenta => AnsiColor::Magenta,
        Color::Cyan => AnsiColor::Cyan,
        Color::Gray => AnsiColor::White,
        _ => return None,
    };
    Some(basic.into())
}
