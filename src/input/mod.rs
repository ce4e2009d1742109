//! What users type: the text of their files, the keys in it, each kind of value, and errors that mark the place.

mod encoding;
mod mistake;
mod schema;
pub(crate) mod value;

pub(crate) use encoding::decode;
pub(crate) use mistake::{MAX_SHOWN, Mistake, is_secret, needs_reference, quoted, render};
pub(crate) use schema::{FileKey, FileValue, ReadError, locate, read};
