//! The output of `cibadmin -Q`: with `-n` the header, with `-o SECTION` one section, otherwise the whole CIB.
//!
//! Errors contain no excerpt, because a CIB can contain secrets.

mod duration;
mod parts;
mod secrets;

use crate::ParseError;
use crate::xml::{self, Element, Fault};

pub use duration::milliseconds;
pub use parts::{Extent, Part, PartAttribute, PartContent, parts};
pub use secrets::{SECRET_WORDS, is_secret};

/// The attributes of `cib`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Header {
    /// The version: `admin_epoch`, `epoch` and `num_updates`; `None`: one of them is missing.
    pub version: Option<[u64; 3]>,
    /// Whether the partition has quorum.
    pub have_quorum: Option<bool>,
}

/// Parses only the header of a CIB.
pub fn parse_header(document: &[u8]) -> Result<Header, ParseError> {
    read(document, &["cib"], header)
}

/// The one reader of a CIB, or of a piece whose root is one of `roots`. `form` takes from it what its caller returns.
pub(crate) fn read<'a, T>(
    document: &'a [u8],
    roots: &[&str],
    form: impl for<'d> FnOnce(Element<'d, 'a>) -> Result<T, Fault>,
) -> Result<T, ParseError> {
    xml::read("cibadmin", roots, document, form).map_err(without_excerpt)
}

/// Removes the excerpt from an error.
fn without_excerpt(mut error: ParseError) -> ParseError {
    if !error.excerpt.is_empty() {
        "(not shown: the CIB can contain passwords)".clone_into(&mut error.excerpt);
    }
    error
}

fn header(e: Element<'_, '_>) -> Result<Header, Fault> {
    let (admin, epoch, updates) = (e.number("admin_epoch")?, e.number("epoch")?, e.number("num_updates")?);
    let version = admin.zip(epoch).zip(updates).map(|((admin, epoch), updates)| [admin, epoch, updates]);
    Ok(Header { version, have_quorum: e.boolean("have-quorum")? })
}
