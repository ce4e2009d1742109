//! The file with the answers for a script. `docs/reference/complete.md` describes it.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::Part;
use crate::draft::fields::{FENCING, PARAMETERS};
use crate::draft::{Draft, FencingDraft, ServiceDraft, is_reference, parameters};
use crate::format::ANSWERS_FILE;
use crate::input::{self, FileKey, FileValue, ReadError, is_secret, quoted};
use crate::platforms::TYPED_PASSWORD;
use crate::spec::SpecError;

const CHANGES: FileValue = FileValue::table(&[
    FileKey::optional("stray-nodes", FileValue::Switch),
    FileKey::optional("fencing", FileValue::Switch),
    FileKey::optional("quorum", FileValue::Switch),
    FileKey::optional("corosync", FileValue::Switch),
    FileKey::optional("drbd", FileValue::Switch),
    FileKey::optional("servers", FileValue::Switch),
    FileKey::optional("boot", FileValue::Switch),
    FileKey::optional("start-at-boot", FileValue::Switch),
]);

const NODE: FileValue =
    FileValue::table(&[FileKey::required("name", FileValue::Text), FileKey::required("fence", PARAMETERS)]);

const SERVICE: FileValue = FileValue::table(&[
    FileKey::required("volume", FileValue::Text),
    FileKey::optional("address", FileValue::Text),
    FileKey::optional("units", FileValue::List),
]);

const FIELDS: &[FileKey] = &[
    FileKey::optional("libvirt", FileValue::Text),
    FileKey::optional("qdevice", FileValue::Text),
    FileKey::optional("changes", CHANGES),
    FileKey::optional("fencing", FENCING),
    FileKey::optional("node", FileValue::Tables(&NODE)),
    FileKey::optional("service", FileValue::Tables(&SERVICE)),
];

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Answers {
    libvirt: Option<String>,
    qdevice: Option<String>,
    changes: BTreeMap<String, bool>,
    fencing: Option<FencingDraft>,
    node: Vec<NodeAnswers>,
    service: Vec<ServiceDraft>,
}

#[derive(Serialize, Deserialize)]
struct NodeAnswers {
    name: String,
    #[serde(deserialize_with = "parameters")]
    fence: BTreeMap<String, String>,
}

impl Answers {
    pub fn read(text: &str) -> Result<Self, ReadError> {
        input::read(text, ANSWERS_FILE, FIELDS)
    }

    /// The keys that `read` takes, for the help.
    pub fn describe_keys() -> String {
        input::describe_keys(FIELDS)
    }

    /// The answers in a description, without secrets. Of the parts, it has those that differ from `proposed`.
    pub fn of(draft: &Draft, proposed: &Draft) -> Self {
        let public = |parameters: &BTreeMap<String, String>| {
            let mut kept = parameters.clone();
            // A typed password ends with the process, and a word without a value may be one.
            kept.retain(|name, value| {
                let is_hidden = (is_secret(name) && !is_reference(value)) || (name == "ip" && value.contains('@'));
                !is_hidden && !value.is_empty() && value.strip_prefix("env:") != Some(TYPED_PASSWORD)
            });
            kept
        };
        let [own, usual] = [draft, proposed].map(|one| one.completion.clone().unwrap_or_default());
        let changed = Part::ALL.into_iter().filter(|part| own.wants(*part) != usual.wants(*part));
        let nodes = draft.nodes.iter().map(|node| NodeAnswers { name: node.name.clone(), fence: public(&node.fence) });
        Self {
            libvirt: own.libvirt.clone().filter(|_| draft.fencing.is_none()),
            qdevice: draft.corosync.as_ref().and_then(|corosync| corosync.qdevice.clone()),
            changes: changed.map(|part| (part.word().to_owned(), own.wants(part))).collect(),
            fencing: draft
                .fencing
                .as_ref()
                .map(|one| FencingDraft { agent: one.agent.clone(), parameters: public(&one.parameters) }),
            node: nodes.filter(|node| !node.fence.is_empty()).collect(),
            service: draft.services.clone(),
        }
    }

    pub fn text(&self) -> String {
        toml::to_string(self).unwrap_or_default()
    }

    /// Puts them into the description of a cluster, unless they are about another one.
    pub fn put_into(self, draft: &mut Draft) -> Result<(), SpecError> {
        if self.libvirt.is_some() && self.fencing.is_some() {
            return Err(mistake("libvirt".to_owned(), "write either `libvirt` or [fencing]".to_owned()));
        }
        for (index, answer) in self.node.into_iter().enumerate() {
            let Some(node) = draft.nodes.iter_mut().find(|node| node.name == answer.name) else {
                let why = format!("{}: no such node in {}", quoted(&answer.name), draft.name);
                return Err(mistake(format!("node.{index}.name"), why));
            };
            node.fence.extend(answer.fence);
        }
        for (index, service) in self.service.iter().enumerate() {
            let name = service.volume.as_deref().unwrap_or_default();
            if draft.volumes.iter().all(|volume| volume.name != name) {
                let why = format!("{}: {} has no mounted DRBD resource of this name", quoted(name), draft.name);
                return Err(mistake(format!("service.{index}.volume"), why));
            }
        }
        let completion = draft.completion.get_or_insert_default();
        for part in Part::ALL {
            if let Some(is_wanted) = self.changes.get(part.word()) {
                completion.choices.insert(part, *is_wanted);
            }
        }
        if self.libvirt.is_some() || self.fencing.is_some() {
            completion.libvirt = self.libvirt;
        }
        draft.set_qdevice(self.qdevice);
        draft.fencing = self.fencing;
        draft.services = self.service;
        Ok(())
    }
}

fn mistake(key: String, why: String) -> SpecError {
    SpecError { key, node: String::new(), why }
}
