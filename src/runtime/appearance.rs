//! Colours and symbols of the screen, from the options and the environment.

use crate::cli::ThemeChoice;
use crate::ui::{Appearance, Symbols, Theme};

/// The environment variables that affect colours and symbols.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct Environment {
    /// Whether `NO_COLOR` is set and not empty.
    pub no_color: bool,
    /// `TERM`.
    pub term: String,
    /// `COLORTERM`.
    pub colorterm: String,
    /// The first of `LC_ALL`, `LC_CTYPE` and `LANG` that is set.
    pub locale: String,
    /// `COLORFGBG`, with which some terminals report their background.
    pub background: String,
}

impl Environment {
    /// Whether the locale uses UTF-8.
    pub(crate) fn is_utf8(&self) -> bool {
        let locale = self.locale.to_ascii_lowercase();
        locale.contains("utf-8") || locale.contains("utf8")
    }

    /// Whether the terminal supports more than 16 colours.
    fn has_many_colours(&self) -> bool {
        self.colorterm.contains("truecolor") || self.colorterm.contains("24bit") || self.term.contains("256")
    }
}

/// The appearance for the requested theme and the environment.
pub(crate) fn appearance_for(
    theme: ThemeChoice,
    ascii: bool,
    environment: &Environment,
    utc_offset: i32,
) -> Appearance {
    let theme = match theme {
        ThemeChoice::Dark => Theme::Dark,
        ThemeChoice::Light => Theme::Light,
        ThemeChoice::Sixteen => Theme::Sixteen,
        ThemeChoice::None => Theme::NoColor,
        ThemeChoice::Auto if environment.no_color || environment.term == "dumb" => Theme::NoColor,
        ThemeChoice::Auto if !environment.has_many_colours() => Theme::Sixteen,
        // "15;0": light on dark; "0;15": dark on light.
        ThemeChoice::Auto
            if environment.background.rsplit(';').next().is_some_and(|background| matches!(background, "7" | "15")) =>
        {
            Theme::Light
        }
        ThemeChoice::Auto => Theme::Dark,
    };
    let symbols = if ascii || !environment.is_utf8() { Symbols::Ascii } else { Symbols::Unicode };
    Appearance { theme, symbols, clock: utc_offset }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn appearance(theme: ThemeChoice, set: impl Fn(&mut Environment)) -> Appearance {
        let mut environment = Environment {
            term: "xterm-256color".to_owned(),
            locale: "en_US.UTF-8".to_owned(),
            ..Environment::default()
        };
        set(&mut environment);
        appearance_for(theme, false, &environment, 0)
    }

    #[test]
    fn theme_follows_terminal_unless_chosen() {
        assert_eq!(appearance(ThemeChoice::Auto, |_| ()).theme, Theme::Dark);
        assert_eq!(appearance(ThemeChoice::Auto, |e| e.no_color = true).theme, Theme::NoColor);
        assert_eq!(appearance(ThemeChoice::Dark, |e| e.no_color = true).theme, Theme::Dark);
        assert_eq!(appearance(ThemeChoice::Auto, |e| e.term = "linux".to_owned()).theme, Theme::Sixteen);
        assert_eq!(appearance(ThemeChoice::Auto, |e| e.background = "0;15".to_owned()).theme, Theme::Light);
    }

    #[test]
    fn non_utf8_locale_gives_ascii_symbols() {
        assert_eq!(appearance(ThemeChoice::Auto, |_| ()).symbols, Symbols::Unicode);
        assert_eq!(appearance(ThemeChoice::Auto, |e| e.locale = "C".to_owned()).symbols, Symbols::Ascii);
    }
}
