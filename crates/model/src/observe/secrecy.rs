//! What is secret in the configuration: by the name of a value, by the metadata of its agent, and by its text.

use hatui_parsers::agent::{Mark, Parameter};

use crate::model::Text;
use crate::model::tools::cib::CibValue;
use crate::secrets::{HIDDEN_IN_TEXT, known, public_part};

/// What the place of a value says about it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Secrecy {
    Public,
    /// It can contain a secret, as a URL or a command line does.
    FreeText,
    Secret,
}

impl Secrecy {
    /// The secrecy of a parameter, or of any other pair of a name and a value.
    pub(super) fn of_parameter(name: &str, metadata: Option<&Parameter<'_>>) -> Self {
        match metadata {
            Some(parameter) if parameter.marks.contains(&Mark::Private) => Self::Secret,
            Some(parameter) if !parameter.choices.is_empty() => Self::Public,
            // These list nodes, and `monkey:2` is no key.
            _ if matches!(name, "pcmk_host_map" | "pcmk_host_list" | "pcmk_delay_base")
                || name.starts_with("hatui-") =>
            {
                Self::Public
            }
            _ if known::names_secret(name) => Self::Secret,
            _ => Self::FreeText,
        }
    }

    /// A text in such a place. The programs on the nodes, and `without_secrets`, have replaced a secret in it by stars.
    pub(super) fn value(self, text: String) -> CibValue {
        let is_masked = is_stars(&text);
        match self {
            Self::Secret if is_mask(&text) => CibValue::Withheld { public: None },
            Self::Secret => CibValue::secret(text, None),
            Self::FreeText => match public_part(&text) {
                Some(public) if has_masked_secret(&text, &public) => CibValue::Withheld { public: Some(public) },
                Some(public) => CibValue::secret(text, Some(public)),
                None => Self::Public.value(text),
            },
            // A single star is a wildcard.
            Self::Public if is_masked && text.len() > 1 => {
                CibValue::Withheld { public: Some(HIDDEN_IN_TEXT.to_owned()) }
            }
            Self::Public => CibValue::Plain(text),
        }
    }
}

fn is_stars(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte == b'*')
}

/// Whether a text is what reports and people write in place of a secret: stars, `[REDACTED]` and the like.
pub fn is_mask(text: &str) -> bool {
    const WORDS: [&str; 5] = ["hidden", "masked", "redacted", "removed", "removed by supportconfig"];
    let word = text.trim_matches(['*', '(', ')', '[', ']', '<', '>']);
    is_stars(text) || (word != text && WORDS.iter().any(|known| word.eq_ignore_ascii_case(known)))
}

/// Whether a secret within a text has been replaced. One star in a password, or a wildcard beside it, is no such sign.
fn has_masked_secret(text: &str, public: &str) -> bool {
    text.contains("***") || text.replace(['*', '"', '\''], "") == public.replace(['*', '"', '\''], "")
}

/// What may be shown of a pair with this name and value.
pub fn public_value(name: &str, text: &str) -> Option<String> {
    Secrecy::of_parameter(name, None).value(text.to_owned()).public().map(str::to_owned)
}

/// The same as text, with stars for a value that is secret as a whole.
pub fn shown_value(name: &str, text: &str) -> Text {
    Text::new(public_value(name, text).as_deref().unwrap_or(HIDDEN_IN_TEXT))
}
