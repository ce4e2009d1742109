//! Lines with the colours of a theme, for the output of a command on a terminal.

use std::fmt::Write as _;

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
            let piece = piece.as_str();
            let codes = codes(theme.tone(*tone));
            if codes.is_empty() {
                text.push_str(piece);
            } else {
                let _ = write!(text, "\x1b[{}m{piece}\x1b[0m", codes.join(";"));
            }
        }
        text.push('\n');
    }
    Outgoing::coloured(&text)
}

/// The SGR parameters of a style.
fn codes(style: Style) -> Vec<String> {
    const FOREGROUND: usize = 30;
    const BACKGROUND: usize = 40;
    let mut codes = Vec::new();
    codes.extend(style.add_modifier.contains(Modifier::BOLD).then(|| "1".to_owned()));
    codes.extend(style.add_modifier.contains(Modifier::DIM).then(|| "2".to_owned()));
    codes.extend(style.fg.and_then(|colour| colour_code(colour, FOREGROUND)));
    codes.extend(style.bg.and_then(|colour| colour_code(colour, BACKGROUND)));
    codes
}

fn colour_code(colour: Color, base: usize) -> Option<String> {
    use Color::{Black, Blue, Cyan, Gray, Green, Magenta, Red, Yellow};
    if let Color::Indexed(index) = colour {
        return Some(format!("{};5;{index}", base + 8));
    }
    let offset = [Black, Red, Green, Yellow, Blue, Magenta, Cyan, Gray].iter().position(|basic| *basic == colour)?;
    Some((base + offset).to_string())
}
