//! The colours. No other file names a colour. Every meaning also has a sign and a word.

use ratatui::buffer::Buffer;
use ratatui::style::{Color, Modifier, Style};

use crate::text::Tone;

/// A colour theme.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Theme {
    /// 256 colours on a dark background.
    #[default]
    Dark,
    /// 256 colours on a light background.
    Light,
    /// No colours: only bold, dim, underlined and reversed.
    NoColor,
    /// The terminal's own 16 colours.
    Sixteen,
}

/// Parts of the screen that have a style of their own.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ScreenPart {
    /// The frame of a pane.
    Frame,
    /// The frame of the focused pane.
    Focus,
    /// The selected row.
    Selected,
    /// The labels DEMO and READ-ONLY.
    Banner,
    /// The label PAUSED.
    Paused,
    /// All that stands behind a dialog.
    Backdrop,
}

/// The colours of a theme.
struct Palette {
    dim: Color,
    key: Color,
    good: Color,
    warn: Color,
    bad: Color,
    accent: Color,
    differs: (Color, Color),
    frame: Color,
    focus: Color,
    /// Plain text in the selected row, and the background of that row; `None`: reversed.
    selected: Option<(Color, Color)>,
    banner: Color,
    backdrop: Color,
    /// The text of a badge, and the background of one for good, warning and bad.
    badge: [Color; 4],
    paused: (Color, Color),
}

const DARK: Palette = Palette {
    dim: Color::Indexed(246),
    key: Color::Indexed(117),
    good: Color::Indexed(114),
    warn: Color::Indexed(221),
    bad: Color::Indexed(210),
    accent: Color::Indexed(117),
    differs: (Color::Indexed(16), Color::Indexed(215)),
    frame: Color::Indexed(240),
    focus: Color::Indexed(117),
    selected: Some((Color::Indexed(255), Color::Indexed(237))),
    banner: Color::Indexed(183),
    backdrop: Color::Indexed(242),
    badge: [Color::Indexed(16), Color::Indexed(77), Color::Indexed(220), Color::Indexed(203)],
    paused: (Color::Indexed(16), Color::Indexed(117)),
};

const LIGHT: Palette = Palette {
    dim: Color::Indexed(241),
    key: Color::Indexed(25),
    good: Color::Indexed(28),
    warn: Color::Indexed(94),
    bad: Color::Indexed(160),
    accent: Color::Indexed(25),
    differs: (Color::Indexed(16), Color::Indexed(215)),
    frame: Color::Indexed(247),
    focus: Color::Indexed(25),
    selected: Some((Color::Indexed(16), Color::Indexed(254))),
    banner: Color::Indexed(91),
    backdrop: Color::Indexed(247),
    badge: [Color::Indexed(231), Color::Indexed(28), Color::Indexed(130), Color::Indexed(160)],
    paused: (Color::Indexed(231), Color::Indexed(25)),
};

const SIXTEEN: Palette = Palette {
    dim: Color::Reset,
    key: Color::Cyan,
    good: Color::Green,
    warn: Color::Yellow,
    bad: Color::Red,
    accent: Color::Cyan,
    differs: (Color::Black, Color::Yellow),
    frame: Color::Reset,
    focus: Color::Cyan,
    selected: None,
    banner: Color::Magenta,
    backdrop: Color::Reset,
    badge: [Color::Black, Color::Green, Color::Yellow, Color::Red],
    paused: (Color::Black, Color::Cyan),
};

impl Theme {
    fn palette(self) -> Option<&'static Palette> {
        match self {
            Self::Dark => Some(&DARK),
            Self::Light => Some(&LIGHT),
            Self::Sixteen => Some(&SIXTEEN),
            Self::NoColor => None,
        }
    }

    /// The style of a tone.
    pub(super) fn tone(self, tone: Tone) -> Style {
        let style = Style::new();
        let bold = style.add_modifier(Modifier::BOLD);
        let Some(palette) = self.palette() else {
            return match tone {
                Tone::Plain | Tone::Good | Tone::Accent | Tone::Label => style,
                Tone::Dim => style.add_modifier(Modifier::DIM),
                Tone::Title | Tone::Key | Tone::Warn => bold,
                Tone::Bad => bold.add_modifier(Modifier::UNDERLINED),
                Tone::Differs => bold.add_modifier(Modifier::REVERSED),
            };
        };
        match tone {
            Tone::Plain => style,
            // The 16 colours have no reliable grey.
            Tone::Dim if palette.dim == Color::Reset => style.add_modifier(Modifier::DIM),
            Tone::Dim => style.fg(palette.dim),
            Tone::Title => bold,
            Tone::Key => bold.fg(palette.key),
            Tone::Good => style.fg(palette.good),
            Tone::Warn => style.fg(palette.warn),
            Tone::Bad => bold.fg(palette.bad),
            Tone::Accent | Tone::Label => style.fg(palette.accent),
            Tone::Differs => bold.fg(palette.differs.0).bg(palette.differs.1),
        }
    }

    /// Gives a colour to plain text in the selected row. The terminal's own one need not be readable on the row's background.
    pub(super) fn colour_selected_text(self, buffer: &mut Buffer) {
        let Some((text, background)) = self.palette().and_then(|palette| palette.selected) else { return };
        for cell in buffer.content.iter_mut().filter(|cell| cell.bg == background && cell.fg == Color::Reset) {
            cell.fg = text;
        }
    }

    /// The style of a filled label.
    pub(super) fn badge(self, tone: Tone) -> Style {
        let bold = Style::reset().add_modifier(Modifier::BOLD);
        let Some(palette) = self.palette() else { return bold.add_modifier(Modifier::REVERSED) };
        let [text, good, warn, bad] = palette.badge;
        match tone {
            Tone::Good => bold.fg(text).bg(good),
            Tone::Warn => bold.fg(text).bg(warn),
            Tone::Bad => bold.fg(text).bg(bad),
            Tone::Accent => bold.fg(text).bg(palette.accent),
            _ => bold.add_modifier(Modifier::REVERSED),
        }
    }

    /// The style of a part.
    pub(super) fn part(self, part: ScreenPart) -> Style {
        let style = Style::new();
        let bold = style.add_modifier(Modifier::BOLD);
        let reversed = bold.add_modifier(Modifier::REVERSED);
        let Some(palette) = self.palette() else {
            return match part {
                ScreenPart::Frame => style.add_modifier(Modifier::DIM),
                ScreenPart::Focus => bold,
                ScreenPart::Selected => style.add_modifier(Modifier::REVERSED),
                ScreenPart::Banner => bold,
                ScreenPart::Paused => reversed,
                ScreenPart::Backdrop => Style::reset().add_modifier(Modifier::DIM),
            };
        };
        match part {
            ScreenPart::Frame if palette.frame == Color::Reset => style.add_modifier(Modifier::DIM),
            ScreenPart::Frame => style.fg(palette.frame),
            ScreenPart::Focus => bold.fg(palette.focus),
            ScreenPart::Selected => {
                palette.selected.map_or(style.add_modifier(Modifier::REVERSED), |(_, background)| bold.bg(background))
            }
            ScreenPart::Banner => bold.fg(palette.banner),
            ScreenPart::Backdrop if palette.backdrop == Color::Reset => Style::reset().add_modifier(Modifier::DIM),
            ScreenPart::Backdrop => Style::reset().fg(palette.backdrop),
            ScreenPart::Paused => bold.fg(palette.paused.0).bg(palette.paused.1),
        }
    }
}
