//! The output of `cibadmin` → the model of the configuration.

use hatui_parsers::ParseError;
use hatui_parsers::cib::{Extent, Part, PartAttribute, PartContent, is_secret, parts};

use super::secrecy::Secrecy;
use crate::model::tools::cib::{CibAttribute, CibContent, CibDocument, CibPart, SECTIONS};

/// Reads the configuration in the output of `cibadmin -Q` or `cibadmin -Q -o configuration`.
pub fn read_cib(output: &[u8]) -> Result<CibDocument, ParseError> {
    crate::secrets::known::add_of_cib(output);
    parts(output, &["cib", "configuration"], Extent::WithoutStatus).map(document)
}

/// Reads all of a CIB, or of a piece of one, whose root is one of `roots`.
pub fn read_cib_piece(output: &[u8], roots: &[&str]) -> Result<CibDocument, ParseError> {
    crate::secrets::known::add_of_cib(output);
    parts(output, roots, Extent::Whole).map(document)
}

/// Joins the outputs of `cibadmin -Q -o SECTION` to one configuration, without those that are unreadable.
pub fn read_cib_sections<'o>(outputs: impl Iterator<Item = &'o Vec<u8>>) -> CibDocument {
    let content = PartContent::Element { name: "configuration".to_owned(), attributes: Vec::new() };
    let mut all = vec![Part { parent: None, end: 1, content }];
    for section in outputs.filter_map(|output| parts(output, &SECTIONS, Extent::Whole).ok()) {
        let start = all.len();
        for Part { parent, end, content } in section {
            all.push(Part { parent: Some(parent.map_or(0, |parent| start + parent)), end: start + end, content });
        }
    }
    all[0].end = all.len();
    document(all)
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

/// The secrecy of the attribute `value` of an element.
fn secrecy_of_value(element: &str, attributes: &[PartAttribute]) -> Secrecy {
    match element {
        "nvpair" => {
            let name = attributes.iter().find(|attribute| attribute.name == "name");
            name.map_or(Secrecy::Secret, |name| Secrecy::of_parameter(&name.value, None))
        }
        // The recipient of an alert can be a URL with a token anywhere in it.
        "recipient" => Secrecy::Secret,
        _ => Secrecy::Public,
    }
}

fn attribute(written: PartAttribute, of_value: Secrecy) -> CibAttribute {
    let PartAttribute { name, value: text } = written;
    let secrecy = match name.as_str() {
        // These are most attributes of a CIB, and are spared the search for secret words.
        "id" | "name" | "interval" | "timeout" | "class" | "provider" | "type" | "score" | "rsc" | "operation"
        | "operation_key" | "crm-debug-origin" | "crm_feature_set" | "transition-key" | "transition-magic"
        | "on_node" | "call-id" | "rc-code" | "op-status" | "last-rc-change" | "exec-time" | "queue-time" => {
            Secrecy::Public
        }
        "value" => of_value,
        "options" | "run-command" | "description" | "exit-reason" => Secrecy::FreeText,
        other if is_secret(other) => Secrecy::Secret,
        _ => Secrecy::Public,
    };
    CibAttribute { name, value: secrecy.value(text) }
}
