//! The output of `cibadmin` → the model of the configuration. Here it is decided which values are secret.

use hatui_parsers::ParseError;
use hatui_parsers::cib::{Extent, Part, PartAttribute, PartContent, is_secret, parts};

use super::redact::public_part;
use crate::model::cib::{CibAttribute, CibContent, CibDocument, CibPart, CibValue};

/// Reads the configuration in the output of `cibadmin -Q` or `cibadmin -Q -o configuration`.
pub fn read_cib(output: &[u8]) -> Result<CibDocument, ParseError> {
    parts(output, &["cib", "configuration"], Extent::WithoutStatus).map(document)
}

/// Reads all of a CIB, or of a piece of one, whose root is one of `roots`.
pub fn read_cib_piece(output: &[u8], roots: &[&str]) -> Result<CibDocument, ParseError> {
    parts(output, roots, Extent::Whole).map(document)
}

/// What the model would show of a parameter with this name and value.
pub(crate) fn public_value(name: &str, text: &str) -> Option<String> {
    value(text.to_owned(), secrecy_of_pair(name)).public().map(str::to_owned)
}

fn document(parts: Vec<Part>) -> CibDocument {
    let parts =
        parts.into_iter().map(|part| CibPart { parent: part.parent, end: part.end, content: content(part.content) });
    CibDocument::new(parts.collect())
}

fn content(content: PartContent) -> CibContent {
    match content {
        PartContent::Element { name, attributes } => {
            let of_value = secrecy_of_value(&name, &attributes);
            let attributes = attributes.into_iter().map(|written| attribute(written, of_value));
            CibContent::Element { name, attributes: attributes.collect() }
        }
        PartContent::Comment(text) => CibContent::Comment(text),
        PartContent::Text(text) => CibContent::Text(text),
    }
}

/// What the place of a value says about it.
#[derive(Clone, Copy)]
enum Secrecy {
    Public,
    /// It can contain a secret, as a URL or a command line does.
    FreeText,
    Secret,
}

/// The secrecy of the attribute `value` of an element.
fn secrecy_of_value(element: &str, attributes: &[PartAttribute]) -> Secrecy {
    match element {
        "nvpair" => {
            let name = attributes.iter().find(|attribute| attribute.name == "name");
            name.map_or(Secrecy::Secret, |name| secrecy_of_pair(&name.value))
        }
        // The recipient of an alert can be a URL with a token anywhere in it.
        "recipient" => Secrecy::Secret,
        _ => Secrecy::Public,
    }
}

fn secrecy_of_pair(name: &str) -> Secrecy {
    // These list nodes, and `monkey:2` is no key.
    if matches!(name, "pcmk_host_map" | "pcmk_host_list" | "pcmk_delay_base") || name.starts_with("hatui-") {
        Secrecy::Public
    } else if is_secret(name) {
        Secrecy::Secret
    } else {
        Secrecy::FreeText
    }
}

fn attribute(written: PartAttribute, of_value: Secrecy) -> CibAttribute {
    let PartAttribute { name, value: text } = written;
    let secrecy = match name.as_str() {
        // These are most attributes of a CIB, and are spared the search for secret words.
        "id" | "name" | "interval" | "timeout" | "class" | "provider" | "type" | "score" | "rsc" => Secrecy::Public,
        "value" => of_value,
        "options" | "run-command" | "description" | "exit-reason" => Secrecy::FreeText,
        other if is_secret(other) => Secrecy::Secret,
        _ => Secrecy::Public,
    };
    CibAttribute { name, value: value(text, secrecy) }
}

/// The programs on the nodes, and `without_secrets`, replace a secret by stars.
fn value(text: String, secrecy: Secrecy) -> CibValue {
    match secrecy {
        Secrecy::Secret if !text.is_empty() && text.bytes().all(|byte| byte == b'*') => {
            CibValue::Withheld { public: None }
        }
        Secrecy::Secret => CibValue::secret(text, None),
        Secrecy::FreeText => match public_part(&text) {
            Some(public) if text.contains('*') => CibValue::Withheld { public: Some(public) },
            Some(public) => CibValue::secret(text, Some(public)),
            None => value(text, Secrecy::Public),
        },
        Secrecy::Public if text == "****" => CibValue::Withheld { public: Some(text) },
        Secrecy::Public => CibValue::Plain(text),
    }
}
