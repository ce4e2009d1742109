//! The one model of Pacemaker's configuration.
//!
//! A [`CibDocument`] is a CIB, or the section of it that a user may read. It keeps ids, order, comments and the elements that hatui
//! does not know. A [`CibElement`] is a place in it. All other types that describe the configuration are derived from these.
//!
//! | file | answers |
//! |---|---|
//! | `tree` | what is written in the document? |
//! | `value` | may a value be shown, or written again? |
//! | `resources` | what is a resource, with its template and the resources around it? |
//! | `resolver` | which value is in force, and where is it set? |
//! | `diff` | how do two documents differ? |
//! | `writer` | how is an element written as XML? |

mod diff;
mod resolver;
mod resources;
mod tree;
mod value;
mod writer;

pub use diff::{CibChange, changes};
pub use resolver::{CibSetting, Resolution, SetKind, SettingOrigin};
pub(crate) use tree::{CibAttribute, CibContent, CibPart};
pub use tree::{CibDocument, CibElement};
pub(crate) use value::{CibValue, is_true, parse_bool};
pub use writer::{CibXml, WithheldValue};
