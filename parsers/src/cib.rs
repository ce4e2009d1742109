//! The output of `cibadmin -Q`: with `-n` the header, with `-o SECTION` one section, otherwise the whole CIB.
//!
//! Parsed are the header, the cluster options, the permanent node attributes and the constraints; [`parameters()`] parses
//! those of resources. The result contains no value whose name looks like a secret, and errors contain no excerpt.
//!
//! These functions return values as they are written: they apply neither the scores of sets nor `id-ref`.

mod constraints;
mod elements;
mod parameters;
#[doc(hidden)]
mod parts;
mod properties;

use crate::ParseError;
use crate::xml::{self, Element, Fault};

pub use constraints::{Colocation, Constraints, Location, Order, TicketConstraint};
pub use elements::{Entry, configuration};
pub use parameters::{Parameters, parameters};
#[doc(hidden)]
pub use parts::{Extent, Part, PartAttribute, PartContent, parts};
pub(crate) use properties::property;
pub use properties::{NodeEntry, Property, SECRET_WORDS, Value, is_secret};

/// A CIB, or a section of it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cib<'a> {
    /// The attributes of `cib`; `None` for a single section.
    pub header: Option<Header>,
    /// `crm_config`: the cluster options.
    pub crm_config: Option<Vec<Property<'a>>>,
    /// `nodes`.
    pub nodes: Option<Vec<NodeEntry<'a>>>,
    /// `constraints`.
    pub constraints: Option<Constraints<'a>>,
}

/// The attributes of `cib`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Header {
    /// The version: `admin_epoch`, `epoch` and `num_updates`; `None`: one of them is missing.
    pub version: Option<[u64; 3]>,
    /// Whether the partition has quorum.
    pub have_quorum: Option<bool>,
}

/// Parses the output of `cibadmin`: the root is `cib`, `crm_config`, `nodes` or `constraints`.
pub fn parse(document: &[u8]) -> Result<Cib<'_>, ParseError> {
    read(document, &["cib", "crm_config", "nodes", "constraints"], cib)
}

/// Parses only the header of a CIB.
#[doc(hidden)]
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
pub(crate) fn without_excerpt(mut error: ParseError) -> ParseError {
    if !error.excerpt.is_empty() {
        "(not shown: the CIB can contain passwords)".clone_into(&mut error.excerpt);
    }
    error
}

fn cib<'a>(root: Element<'_, 'a>) -> Result<Cib<'a>, Fault> {
    let whole = root.name() == "cib";
    let section = |name: &str| {
        if whole { root.child("configuration")?.child(name) } else { Some(root).filter(|root| root.name() == name) }
    };
    Ok(Cib {
        header: if whole { Some(header(root)?) } else { None },
        crm_config: section("crm_config").map(|e| properties::properties(e, "cluster_property_set")),
        nodes: section("nodes").map(|e| e.each("node").map(properties::node).collect()),
        constraints: section("constraints").map(constraints::constraints),
    })
}

fn header(e: Element<'_, '_>) -> Result<Header, Fault> {
    let (admin, epoch, updates) = (e.number("admin_epoch")?, e.number("epoch")?, e.number("num_updates")?);
    let version = admin.zip(epoch).zip(updates).map(|((admin, epoch), updates)| [admin, epoch, updates]);
    Ok(Header { version, have_quorum: e.boolean("have-quorum")? })
}
