//! The files that show a state: CIBs with and without status, and the XML of `crm_mon`.

use std::collections::BTreeSet;

use hatui_parsers::crm_mon;
use hatui_parsers::history::{input, take_time};

use super::hosts::node_of_folder;
use super::{FileOrigin, UnreadContent, Unusable};
use crate::calendar::{DAY, approximate};
use crate::model::units::joined;
use crate::model::{NodeName, Text};
use crate::occurrence::RecordName;
use crate::records::invalid_xml;
use crate::wire::Stamp;
use crate::{Records, SavedCib};

#[derive(Debug)]
pub(super) struct ConfigurationFile {
    origin: FileOrigin,
    node: Option<NodeName>,
    version: [u64; 3],
    text: String,
}

/// The CIBs that have nodes in common.
#[derive(Debug)]
pub(super) struct ClusterFiles {
    first_file: String,
    members: BTreeSet<NodeName>,
    /// Their positions among all CIBs.
    positions: BTreeSet<usize>,
}

/// Each CIB is compared with each cluster.
const MOST_CLUSTERS: usize = 100;

/// The values of an attribute, of which `start` is the text up to its quote.
fn values<'a>(xml: &'a str, start: &'a str) -> impl Iterator<Item = &'a str> {
    xml.split(start).skip(1).filter_map(|rest| rest.get(1..)?.split(['"', '\'']).next())
}

fn written_time(xml: &str, start: &str) -> Option<Stamp> {
    approximate(take_time(&mut values(xml, start).next()?)?)
}

impl Records {
    pub fn add_cib_file(&mut self, origin: &FileOrigin, text: &str) {
        if origin.is_shadow() {
            return self.pass_over(origin, Unusable::Shadow);
        }
        let mut cib = match input(text.as_bytes()) {
            Ok(cib) => cib,
            Err(error) => {
                return self.add_unread_file(
                    origin,
                    UnreadContent::Cib(text),
                    &invalid_xml(origin.short_path(), &error),
                );
            }
        };
        let members: BTreeSet<_> = cib.members.iter().map(|name| NodeName::new(name)).collect();
        let node = node_of_folder(origin, &members).filter(|_| !origin.is_named).cloned();
        if cib.executed.is_none() {
            let last_result = values(text, "last-rc-change=").filter_map(|seconds| seconds.parse::<u32>().ok()).max();
            self.dates.add(last_result.filter(|seconds| *seconds > 0).map(|seconds| Stamp::from_secs(seconds.into())));
            let written = written_time(text, "cib-last-written=");
            self.dates.add(written);
            // Early 1.1 writes no time into an input. That of the file counts if it is close to the content, unlike that of a copy.
            let content = written.map(Stamp::secs).max(last_result.map(u64::from)).unwrap_or(0);
            let saved = origin.modified.filter(|_| origin.name().starts_with("pe-")).map(Stamp::secs);
            cib.executed = saved.filter(|saved| saved.abs_diff(content) < DAY.as_secs());
        }
        if cib.executed.is_some() || !cib.nodes.is_empty() {
            self.note_cluster(origin, members);
            self.add_parsed_cib(node.as_ref(), origin.name(), text, &cib, origin.modified.or(self.dates.now));
        } else if self.files.configuration.as_ref().is_none_or(|newest| newest.version <= cib.version) {
            let text = text.to_owned();
            self.files.configuration =
                Some(ConfigurationFile { origin: origin.clone(), node, version: cib.version, text });
        }
    }

    /// A new cluster begins with one node, which can still have another name.
    fn note_cluster(&mut self, origin: &FileOrigin, members: BTreeSet<NodeName>) {
        if members.len() < 2 {
            return;
        }
        let clusters = &mut self.files.clusters;
        if let Some(cluster) = clusters.iter_mut().find(|cluster| !cluster.members.is_disjoint(&members)) {
            cluster.members.extend(members);
            cluster.positions.insert(self.cibs.len());
        } else if clusters.len() < MOST_CLUSTERS {
            let first_file = origin.short_path().to_owned();
            clusters.push(ClusterFiles { first_file, members, positions: [self.cibs.len()].into() });
        }
    }

    /// Keeps the cluster that has the most CIBs.
    fn drop_other_clusters(&mut self) {
        let clusters = core::mem::take(&mut self.files.clusters);
        let Some(main) = clusters.iter().rev().max_by_key(|cluster| cluster.positions.len()) else { return };
        let mut dropped = BTreeSet::<usize>::new();
        for other in clusters.iter().filter(|other| other.members.is_disjoint(&main.members)) {
            let nodes = joined(&other.members, ", ");
            self.add_gap(&format!(
                "{} is of another cluster ({nodes:.100}): its CIBs are left out; give one cluster at a time",
                other.first_file
            ));
            self.members.retain(|node| !other.members.contains(node));
            self.nodes.retain(|node, _| !other.members.contains(node));
            dropped.extend(&other.positions);
        }
        let mut positions = 0_usize..;
        self.cibs.retain(|_| positions.next().is_some_and(|position| !dropped.contains(&position)));
    }

    pub fn add_status_file(&mut self, origin: &FileOrigin, text: &str) {
        let status = match crm_mon::parse(text.as_bytes()) {
            Ok(document) => document.cluster().cloned(),
            Err(error) => {
                return self.add_unread_file(origin, UnreadContent::Status, &invalid_xml(origin.short_path(), &error));
            }
        };
        let dc = status.and_then(|status| status.current_dc?.name);
        let node = NodeName::new(dc.as_deref().or_else(|| values(text, "<node name=").next()).unwrap_or("unknown"));
        let written = written_time(text, "<last_update time=");
        self.dates.add(written);
        let at = written.or(origin.modified).or(self.dates.now);
        if self.files.status.as_ref().is_none_or(|newest| newest.at < at) {
            self.files.status = Some(SavedCib {
                source: RecordName { node, file: Text::new(origin.name()) },
                at,
                file_time: origin.modified,
                has_status: true,
                has_configuration: false,
                is_input: false,
                version: [0; 3],
                document: self.documents.add(text),
            });
        }
    }

    pub(super) fn finish_states(&mut self) {
        self.drop_other_clusters();
        if let Some(file) = self.files.configuration.take() {
            self.add_cib(file.node.as_ref(), file.origin.name(), &file.text, file.origin.modified.or(self.dates.now));
        }
        // A plain CIB has only the time of its file, and a copy of a report has later times than the report.
        let is_report = !self.files.logs.is_empty() || self.cibs.iter().any(|cib| cib.is_input);
        let Some(end) = self.dates.collected.max(self.dates.newest).filter(|_| is_report) else { return };
        let latest = end + if self.dates.collected.is_some() { DAY } else { DAY * 90 };
        for cib in self.cibs.iter_mut().filter(|cib| !cib.is_input && cib.at > Some(latest)) {
            cib.at = Some(end);
        }
    }
}
