//! The signs, and their ASCII replacements for terminals without UTF-8.
//!
//! Every sign is one column wide and none has an emoji form, so that columns stay aligned on all terminals. The screen is always
//! drawn with them; for ASCII, the finished screen is converted.

use ratatui::buffer::Buffer;
use ratatui::symbols::border;

use crate::model::claim::Verdict;
use crate::model::cluster::findings::Severity;
use crate::text::Tone;
use crate::text::ascii::to_ascii;

/// The signs that a terminal can show.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Symbols {
    /// Geometric shapes, arrows and box drawing.
    #[default]
    Unicode,
    /// ASCII only.
    Ascii,
}

/// OK.
pub(super) const GOOD: &str = "●";
/// Warning.
pub(super) const WARN: &str = "▲";
/// Critical.
pub(super) const BAD: &str = "✗";
/// Information.
pub(super) const INFO: &str = "·";
/// Unknown.
pub(super) const UNKNOWN: &str = "?";
/// In progress.
pub(super) const MOVING: &str = "↻";
/// Stopped on purpose.
pub(super) const INACTIVE: &str = "○";
/// Late data.
pub(super) const LATE: &str = "◐";
/// No data.
pub(super) const SILENT: &str = "○";
/// An open branch.
pub(super) const OPEN: &str = "▾";
/// A closed branch.
pub(super) const CLOSED: &str = "▸";
/// The selected row.
pub(super) const CURSOR: &str = "▸";
/// A marked row.
pub(super) const MARK: &str = "◆";
/// A marked and selected row.
pub(super) const MARK_CURSOR: &str = "◈";
/// From source to target.
pub(super) const TO: &str = "⇒";
/// Between two nodes.
pub(super) const PAIR: &str = "⇔";
/// Cut text.
pub(super) const CUT: &str = "…";
/// The done part of a bar.
pub(super) const FULL: &str = "▓";
/// The remaining part of a bar.
pub(super) const EMPTY: &str = "░";

/// The used part of a meter; [`INFO`] is the free part.
pub(super) const USED: &str = "■";

/// A part of a large digit; [`FULL`] replaces it in ASCII.
pub(super) const BLOCK: &str = "█";

/// The frame of a pane.
pub(super) const FRAME: border::Set<'static> = border::ROUNDED;
/// The frame of the focused pane.
pub(super) const FOCUS: border::Set<'static> = border::THICK;
/// The frame while the display is paused.
pub(super) const PAUSED: border::Set<'static> = border::Set {
    horizontal_top: "╌",
    horizontal_bottom: "╌",
    vertical_left: "╎",
    vertical_right: "╎",
    ..border::PLAIN
};
/// The frame of the focused pane while the display is paused.
pub(super) const PAUSED_FOCUS: border::Set<'static> = border::Set {
    horizontal_top: "╍",
    horizontal_bottom: "╍",
    vertical_left: "╏",
    vertical_right: "╏",
    ..border::THICK
};

/// The part of [`FRAME`] for a part of [`FOCUS`].
pub(super) fn without_focus(sign: &str) -> Option<&'static str> {
    Some(match sign {
        "━" => FRAME.horizontal_top,
        "┃" => FRAME.vertical_left,
        "┏" => FRAME.top_left,
        "┓" => FRAME.top_right,
        "┗" => FRAME.bottom_left,
        "┛" => FRAME.bottom_right,
        _ => return None,
    })
}

/// The signs and the parts of frames; [`ASCII_SIGNS`] has the ASCII replacement of each, at the same place.
const SIGNS: &str = "●▲✗·↻○◐▾▸◆◈⇒⇔…▓░▁▂▃▄▅▆▇█╭╮╰╯┌┐└┘─│┏┓┗┛━┃╌╎╍╏┬┯┿▼▒■•";
const ASCII_SIGNS: &str = "*!X-%o:v>+#>=~#.__..--=^++++++++-|####=#.:::''|V%#*";

/// The ASCII replacement of a character. Signs in texts are replaced like the signs themselves, so that the help stays correct.
fn ascii_sign(c: char) -> char {
    SIGNS.chars().zip(ASCII_SIGNS.chars()).find(|(sign, _)| *sign == c).map_or_else(|| to_ascii(c), |(_, ascii)| ascii)
}

/// Converts a finished screen to ASCII.
pub(super) fn convert_to_ascii(buffer: &mut Buffer) {
    for cell in buffer.content.iter_mut().filter(|cell| !cell.symbol().is_ascii()) {
        let shown = cell.symbol().chars().next().map_or(' ', ascii_sign);
        cell.set_char(shown);
    }
}

/// The tone and the sign of a severity.
pub(super) fn severity(severity: Severity) -> (Tone, &'static str) {
    match severity {
        Severity::Critical => (Tone::Bad, BAD),
        Severity::Warning => (Tone::Warn, WARN),
        Severity::Info => (Tone::Dim, INFO),
    }
}

/// The tone and the sign of the word that `verdict_word` has for a cluster.
pub(super) fn of_cluster(cluster: &crate::model::Cluster) -> (Tone, &'static str) {
    if cluster.moving_services().is_empty() { verdict(cluster.verdict()) } else { (Tone::Accent, MOVING) }
}

/// The tone and the sign of a verdict.
pub(super) fn verdict(verdict: Verdict) -> (Tone, &'static str) {
    let sign = match verdict {
        Verdict::Healthy => GOOD,
        Verdict::Degraded => WARN,
        Verdict::Critical => BAD,
        Verdict::Unknown => UNKNOWN,
    };
    (crate::text::labels::verdict_tone(verdict), sign)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::App;
    use crate::app::pages::page;
    use crate::app::screen::Overlay;
    use crate::model::units::STEPS;
    use crate::session::ClusterKind;
    use crate::wire::Stamp;
    use unicode_width::UnicodeWidthStr;

    const ALL: [&str; 19] = [
        GOOD,
        WARN,
        BAD,
        INFO,
        UNKNOWN,
        MOVING,
        INACTIVE,
        LATE,
        SILENT,
        OPEN,
        CLOSED,
        CURSOR,
        MARK,
        MARK_CURSOR,
        TO,
        PAIR,
        CUT,
        FULL,
        EMPTY,
    ];

    /// All signs and parts of frames.
    fn all() -> Vec<&'static str> {
        let mut all = [ALL.as_slice(), &STEPS].concat();
        for set in [FRAME, FOCUS, PAUSED, PAUSED_FOCUS] {
            all.extend([set.top_left, set.top_right, set.bottom_left, set.bottom_right]);
            all.extend([set.vertical_left, set.vertical_right, set.horizontal_top, set.horizontal_bottom]);
        }
        all
    }

    #[test]
    fn every_sign_is_one_column_wide_and_has_an_ascii_replacement() {
        assert_eq!(SIGNS.chars().count(), ASCII_SIGNS.len());
        assert!(ASCII_SIGNS.is_ascii());
        for sign in all() {
            assert_eq!((sign.width(), sign.chars().count()), (1, 1), "{sign:?}");
            assert!(SIGNS.contains(sign) || sign == UNKNOWN, "{sign:?}");
        }
    }

    #[test]
    fn the_help_explains_every_sign() {
        let app = App::new(ClusterKind::Real, None, &[], Stamp::from_secs(1));
        let help = page(&app, &Overlay::Help { scroll: 0 }, 78).unwrap_or_default();
        let text: String = help.lines.iter().map(|line| line.text() + "\n").collect();
        for sign in ALL {
            assert!(text.contains(&format!("  {sign} ")) || text.contains(&format!("{sign}  ")), "{sign}");
        }
    }

    #[test]
    fn no_sign_has_an_emoji_form() {
        // The characters of these blocks that terminals may draw as two columns of colour.
        let emoji = "↔↕↖↗↘↙↩↪⌚⌛▪▫▶◀◻◼◽◾☀☁☎☑✂✈✉✌✏✒✔✖✝✡✳✴❄❇❌❎❓❗❤➡⤴⤵⬅⬆⬇⭐⭕";
        for sign in all() {
            assert!(!emoji.contains(sign), "{sign}");
        }
    }
}
