//! The agent that a name means outside of a change, by the rules of `resource create`.

use super::editor::{Editor, refusal};
use super::{Checked, EditError};
use crate::model::Fix;
use crate::model::tools::cib::{CibContent, CibDocument, CibPart};
use crate::model::tools::pacemaker::agents::{AgentMetadata, Agents};

/// The full name of an agent, and its metadata.
pub fn described_agent<'a>(typed: &str, agents: &'a Agents) -> Checked<(String, &'a AgentMetadata)> {
    let content = CibContent::Element { name: "cib".to_owned(), attributes: Vec::new() };
    let mut editor = Editor::new(&CibDocument::new(vec![CibPart { parent: None, end: 1, content }]), agents);
    let name = editor.agent_named(typed)?;
    let metadata = editor.metadata(&name)?;

    match (editor.remarks().to_vec(), metadata) {
        (objections, _) if !objections.is_empty() => Err(EditError::Refused(objections)),
        (_, Some(metadata)) => Ok((name, metadata)),
        (_, None) => Err(refusal(format!("metadata of {name} unknown"), Fix::default())),
    }
}
