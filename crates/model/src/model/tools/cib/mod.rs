//! The one model of Pacemaker's configuration.
//!
//! A [`CibDocument`] is a CIB, or the section of it that a user may read. It keeps ids, order, comments and the elements that hatui
//! does not know. A [`CibElement`] is a place in it. All other types that describe the configuration are derived from these.
//!
//! | file | answers |
//! |---|---|
//! | `tree` | what is written in the document? |
//! | `value` | may a value be shown, or written again? |
//! | `private` | which values are secret by the metadata of their agent? |
//! | `reading` | how much of the configuration has this session read? |
//! | `resources` | what is a resource, with its template and the resources around it? |
//! | `resolver` | which value is in force, and where is it set? |
//! | `rule`, `rule_dates`, `node_attributes` | does a rule hold? |
//! | `diff` | how do two documents differ? |
//! | `edit` | how is that difference sent, stored and undone? |
//! | `writer` | how is an element written as XML? |
//!
//! - **One store** has the document for findings, pages and edits. It is read once for each epoch.
//! - **One resolver** gives a value with its origin: the element itself, its template, a parent or the defaults. It
//!   follows `id-ref` and the scores of sets. A rule is evaluated if its inputs are known; otherwise the answer names
//!   the missing one. `tests/processes/resolver.rs` compares it with Pacemaker.
//! - **A value is plain, secret or withheld.** No accessor returns a secret: it can only be compared, written, and sent
//!   to its agent. A withheld one was replaced by stars before it was parsed, as in the history, and the writer refuses
//!   it.
//! - **One diff** serves the history, provisioning and edits, and **one writer**, `CibXml`, all XML that Rust gives
//!   Pacemaker. Only the preview program adds elements itself, to its copy of the CIB on the node.
//! - **One wording** (`model/tools/listing`) serves `hatui config`, its page and the preview of an edit. What it does not
//!   know is listed as written.

mod diff;
mod edit;
mod node_attributes;
mod private;
mod reading;
mod resolver;
mod resources;
mod rule;
pub(crate) mod rule_dates;
mod tree;
mod value;
mod writer;

pub use diff::{CibChange, changes};
pub use edit::MissingSecret;
pub use edit::{CibBranch, CibEntries, CibRevision};
pub use edit::{CibEdit, EditConflict};
pub use node_attributes::NodeAttributes;
pub use private::HiddenPairs;
pub(crate) use reading::CibStore;
pub use reading::{CibFailure, CibReading};
pub(crate) use resolver::Resolution;
pub use resolver::{CibSetting, SetKind, SettingOrigin};
pub(crate) use rule::MissingInput;
pub use rule::RuleInputs;
pub(super) use rule_dates::printed_time;
pub use rule_dates::{holds_in_utc, is_rule_date};
pub(crate) use tree::CibAttribute;
pub use tree::{CibContent, CibPart, SECTIONS};
pub use tree::{CibDocument, CibElement};
pub use value::{CibValue, is_true, parse_bool};
pub use writer::CibXml;
