//! Fencing levels.

use super::editor::{Editor, refusal, see_config};
use super::known::LEVEL_TARGET;
use super::resources::{find_device, require_each_once};
use super::values::element;
use super::{Assignment, Checked, LevelTarget, TargetLevels};
use crate::model::Fix;
use crate::model::tools::cib::{CibDocument, CibElement, CibRevision};
use crate::situation::remark::RemarkMessage;
use crate::spelling::NO_SUCH;

const SECTION: &str = "fencing-topology";

fn levels(document: &CibDocument) -> impl Iterator<Item = CibElement<'_>> {
    document.root().in_section(SECTION, "fencing-level")
}

pub(super) fn devices_of(level: CibElement<'_>) -> impl Iterator<Item = &str> {
    level.get("devices").split(',')
}

impl LevelTarget {
    fn attributes(&self) -> Vec<Assignment> {
        match self {
            Self::Node(node) => vec![Assignment::plain("target", node)],
            Self::Pattern(pattern) => vec![Assignment::plain("target-pattern", pattern)],
            Self::Attribute { name, value } => {
                vec![Assignment::plain("target-attribute", name), Assignment::plain("target-value", value)]
            }
        }
    }

    fn is_of(&self, level: CibElement<'_>) -> bool {
        self.attributes().iter().all(|own| own.text().is_some_and(|text| level.get(&own.name) == text))
    }

    fn label(&self) -> &str {
        match self {
            Self::Node(name) | Self::Pattern(name) | Self::Attribute { name, .. } => name,
        }
    }
}

impl Editor<'_> {
    pub(super) fn add_level(&mut self, index: u8, target: &LevelTarget, devices: &[String]) -> Checked {
        if !(1..=9).contains(&index) {
            return Err(refusal(format!("invalid fencing level: {index}"), Fix::advice("give a level from 1 to 9")));
        }
        let document = self.document();
        require_each_once(devices)?;
        for device in devices {
            find_device(&document, device)?;
        }
        if let LevelTarget::Node(node) = target {
            self.check_node(node);
        }
        let attributes = self.attributes(LEVEL_TARGET, &target.attributes())?;
        let index = index.to_string();
        if let Some(same) = levels(&document).find(|level| level.get("index") == index && target.is_of(*level)) {
            let message = format!("{} already has the fencing level {index}: {}", target.label(), same.get("devices"));
            self.object(message, Fix::advice("delete that level first"));
        }
        let id = self.free_id(&format!("fl-{}-{index}", target.label()));
        self.append_to(
            SECTION,
            [element("fencing-level", &id, &attributes).with("index", &index).with("devices", &devices.join(","))],
        );
        Ok(())
    }

    pub(super) fn delete_levels(
        &mut self,
        index: Option<u8>,
        target: Option<&LevelTarget>,
        devices: &[String],
    ) -> Checked {
        let document = self.document();
        let matching = levels(&document)
            .filter(|level| index.is_none_or(|index| level.get("index").parse() == Ok(index)))
            .filter(|level| target.is_none_or(|target| target.is_of(*level)))
            .filter(|level| devices.is_empty() || devices_of(*level).eq(devices));
        let revision = CibRevision::default().remove(matching);
        if revision.is_empty() && (index.is_some() || target.is_some() || !devices.is_empty()) {
            return Err(refusal(RemarkMessage::unknown_name(format!("{NO_SUCH}fencing level")), see_config()));
        }
        self.commit_removal(revision);
        Ok(())
    }

    pub(super) fn add_topology(&mut self, targets: &[TargetLevels]) -> Checked {
        let document = self.document();
        let nodes = document.root().in_section("nodes", "node");
        let each_node: Vec<_> = nodes.map(|node| LevelTarget::Node(node.get("uname").to_owned())).collect();
        for TargetLevels { target, levels } in targets {
            for target in if target.is_some() { target.as_slice() } else { &each_node } {
                for (index, devices) in (1..=u8::MAX).zip(levels) {
                    self.add_level(index, target, devices)?;
                }
            }
        }
        Ok(())
    }
}
