//! What holds for any text. The fuzz targets in `tests/fuzz` use this file too.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, LazyLock};

use hatui_action::edit::apply::{EditCommand, EditedCib, apply_with_agents};
use hatui_action::situation::remark::Remark;
use hatui_action::syntax::parse_edit_file;
use hatui_model::model::tools::cib::{CibDocument, CibXml};
use hatui_model::model::tools::pacemaker::agents::AgentMetadata;
use hatui_model::observe::agents::read_agent_metadata;
use hatui_model::observe::read_cib;

pub(super) const CIB: &str = include_str!("hand-made-cib.xml");

static DOCUMENT: LazyLock<CibDocument> = LazyLock::new(|| read_cib(CIB.as_bytes()).unwrap());

static AGENTS: LazyLock<BTreeMap<String, Arc<AgentMetadata>>> = LazyLock::new(|| {
    let metadata = Arc::new(read_agent_metadata(include_bytes!("hand-made-agent.xml")).unwrap());
    ["ocf:heartbeat:server", "stonith:fence_power", "systemd:nginx"]
        .map(|name| (name.to_owned(), Arc::clone(&metadata)))
        .into()
});

pub(super) fn apply(commands: &[EditCommand], old: &CibDocument) -> Result<EditedCib, Vec<Remark>> {
    apply_with_agents(commands, old, &AGENTS)
}

/// Nothing panics, an error is harmless to show, and a command reads as itself again.
pub(super) fn parse(text: &str) -> Vec<EditCommand> {
    let commands = parse_edit_file(text).inspect_err(|error| assert!(!error.contains(char::is_control), "{error:?}"));
    for shown in commands.iter().flatten().map(ToString::to_string) {
        assert_eq!(parse_edit_file(&shown).map(|again| again[0].to_string()).as_ref(), Ok(&shown), "{text}");
    }
    commands.unwrap_or_default()
}

/// An accepted change leaves XML in which each id is unique, and each reference has its element.
pub(super) fn parse_and_apply(text: &str) {
    let commands = parse(text);
    if commands.is_empty() {
        return;
    }
    let Ok(edited) = apply(&commands, &DOCUMENT) else { return };
    let xml = CibXml::copy_of(edited.document.root()).unwrap().into_text();
    let document = roxmltree::Document::parse(&xml).unwrap();
    let mut ids = BTreeSet::new();
    let mut references = BTreeSet::new();
    for element in document.descendants() {
        match element.tag_name().name() {
            "resource_ref" | "obj_ref" => references.extend(element.attribute("id")),
            "node" => {}
            _ => assert!(element.attribute("id").is_none_or(|id| ids.insert(id)), "{text}: {element:?}"),
        }
        for name in ["id-ref", "template", "rsc", "with-rsc", "first", "then", "reference", "devices"] {
            references.extend(element.attribute(name).into_iter().flat_map(|list| list.split(',')));
        }
    }
    assert_eq!(references.difference(&ids).next(), None, "{text}");
}
