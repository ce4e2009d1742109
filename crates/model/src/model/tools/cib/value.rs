//! The values in a CIB. `observe::cib` decides which of them are secret.

/// The value of an attribute. It has no `Debug` and no `Display`, so that a secret cannot be printed by accident.
#[derive(Clone, PartialEq, Eq, Hash)]
pub enum CibValue {
    Plain(String),
    /// It is a secret, or it contains one. `public` is the rest, such as a URL with stars for its password.
    Secret {
        text: SecretText,
        public: Option<String>,
    },
    /// A secret in it was replaced by stars before hatui parsed it. Writing it would set the password to those stars.
    Withheld {
        public: Option<String>,
    },
}

/// A text that can be compared, and that only the writer can read.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct SecretText(String);

impl CibValue {
    pub fn secret(text: String, public: Option<String>) -> Self {
        Self::Secret { text: SecretText(text), public }
    }

    /// What may be shown and stored; `None`: nothing.
    pub fn public(&self) -> Option<&str> {
        match self {
            Self::Plain(text) => Some(text),
            Self::Secret { public, .. } | Self::Withheld { public } => public.as_deref(),
        }
    }

    /// The program of a command, if it is named by its path. That is no secret, even if its arguments are.
    pub(crate) fn program(&self) -> Option<&str> {
        self.exact()?.split_whitespace().next().filter(|word| word.starts_with('/'))
    }

    /// The value as the cluster has it; `None`: it is withheld.
    pub(super) fn exact(&self) -> Option<&str> {
        match self {
            Self::Plain(text) | Self::Secret { text: SecretText(text), .. } => Some(text),
            Self::Withheld { .. } => None,
        }
    }
}

/// A boolean in any notation of Pacemaker.
pub fn parse_bool(text: &str) -> Option<bool> {
    match text.to_ascii_lowercase().as_str() {
        "true" | "yes" | "on" | "y" | "1" => Some(true),
        "false" | "no" | "off" | "n" | "0" => Some(false),
        _ => None,
    }
}

/// Whether a value is set, and true.
pub fn is_true(value: Option<&str>) -> bool {
    value.and_then(parse_bool) == Some(true)
}
