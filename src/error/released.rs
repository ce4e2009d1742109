//! The released forms of the items of `error` that have changed.

pub use crate::error::UserErrorKind as Kind;
