//! Macros for states and their words, one table for each type.

/// Declares an enum of the words of a tool. Of several words for one state the first is shown. `Other` is any unknown
/// word; upper and lower case are equal.
macro_rules! named_states {
    (
        $(#[$about:meta])*
        $name:ident { $( $(#[$doc:meta])* $variant:ident = $word:literal $(| $also:literal)* ),+ $(,)? }
    ) => {
        $(#[$about])*
        #[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum $name {
            $( $(#[$doc])* $variant, )+
            /// Another word, unchanged.
            Other($crate::model::values::text::Text),
        }

        impl $name {
            /// The word shown.
            pub fn word(&self) -> &str {
                match self {
                    $( Self::$variant => $word, )+
                    Self::Other(word) => word,
                }
            }
        }

        impl From<&str> for $name {
            fn from(word: &str) -> Self {
                // Pacemaker accepts the words of its configuration in any case.
                let is = |known: &str| known.eq_ignore_ascii_case(word);
                $( if is($word) $(|| is($also))* {
                    return Self::$variant;
                } )+
                Self::Other(word.into())
            }
        }

        impl core::fmt::Display for $name {
            fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
                f.pad(self.word())
            }
        }
    };
}

/// Declares an enum of hatui's own states, with the word shown for each.
#[macro_export]
macro_rules! states {
    ($(#[$about:meta])* $name:ident { $( $(#[$doc:meta])* $variant:ident = $word:literal ),+ $(,)? }) => {
        $(#[$about])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize)]
        #[serde(rename_all = "snake_case")]
        #[allow(unreachable_pub, reason = "some of these types are private")]
        pub enum $name {
            $( $(#[$doc])* $variant, )+
        }

        #[allow(unreachable_pub, dead_code, reason = "a private type may need only a part of this")]
        impl $name {
            /// All of them, in this order.
            pub const ALL: [Self; [$( $word ),+].len()] = [$( Self::$variant ),+];

            /// The word shown.
            pub fn word(self) -> &'static str {
                match self {
                    $( Self::$variant => $word, )+
                }
            }

            /// The state with this word.
            pub fn named(word: &str) -> Option<Self> {
                match word {
                    $( $word => Some(Self::$variant), )+
                    _ => None,
                }
            }
        }

        impl core::fmt::Display for $name {
            fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
                f.pad(self.word())
            }
        }
    };
}

pub(in crate::model) use named_states;
pub use states;
