//! Which node has written a log. The host in its lines can have a domain, be `localhost`, or differ from the name of the node.

use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::history::meaning::Meaning;

use super::FileOrigin;
use super::log_file::{HostLog, LogFile};
use crate::model::NodeName;
use crate::wire::without_domain;

fn short(name: &str) -> String {
    without_domain(name).to_lowercase()
}

fn is_nameless(host: &str) -> bool {
    matches!(short(host).as_str(), "" | "localhost" | "(none)")
}

/// The name that is the same apart from case and domain.
pub(crate) fn namesake<'a>(host: &str, names: &'a BTreeSet<NodeName>) -> Option<&'a NodeName> {
    names.get(&NodeName::new(host)).or_else(|| names.iter().take(1000).find(|name| short(name.as_str()) == short(host)))
}

/// The node after which a folder above a file is named.
pub(super) fn node_of_folder<'a>(origin: &FileOrigin, names: &'a BTreeSet<NodeName>) -> Option<&'a NodeName> {
    origin.path.rsplit('/').skip(1).find_map(|folder| namesake(folder, names))
}

/// A file and the folders above it, the nearest first.
fn places(origin: &FileOrigin) -> impl Iterator<Item = &str> {
    core::iter::successors(Some(origin.path.as_str()), |path| {
        (!path.is_empty()).then(|| &path[..path.rfind('/').unwrap_or(0)])
    })
}

/// The nodes of all logs.
#[derive(Default)]
pub(super) struct HostNames {
    /// The nodes that the CIBs and the messages name.
    nodes: BTreeSet<NodeName>,
    /// A controller also logs the results of remote nodes, which are named like their resources.
    resources: BTreeSet<String>,
    by_host: BTreeMap<String, NodeName>,
    /// The nodes with logs in each file and folder.
    by_place: BTreeMap<String, BTreeSet<NodeName>>,
    has_several_files: bool,
}

impl HostNames {
    pub(super) fn of(files: &[LogFile], members: &BTreeSet<NodeName>) -> Self {
        let mut names = Self { nodes: members.clone(), has_several_files: files.len() > 1, ..Self::default() };
        let logs = files.iter().flat_map(|file| &file.hosts);
        for line in logs.clone().flat_map(|(_, host)| host.log.entries_with(&["Result of ", "(node=", " is now "])) {
            if let Some(Meaning::Result { resource, .. }) = line.message {
                names.resources.insert(resource.to_owned());
            }
            if let Some(Meaning::Result { node, .. } | Meaning::Member(node) | Meaning::Lost(node)) = line.message {
                names.nodes.insert(NodeName::new(node));
            }
        }
        for (host, log) in logs.filter(|(host, _)| !is_nameless(host)) {
            let by_name = namesake(host, members).or_else(|| namesake(host, &names.nodes)).cloned();
            if let Some(node) = by_name.or_else(|| names.by_results(log)) {
                names.by_host.insert(host.clone(), node);
            }
        }
        for file in files {
            for (host, log) in &file.hosts {
                names.add_log(file, host, log);
            }
        }
        names
    }

    fn add_log(&mut self, file: &LogFile, host: &str, log: &HostLog) {
        if !is_nameless(host) && log.has_cluster_lines && !self.by_host.contains_key(host) {
            let by_folder = node_of_folder(&file.origin, &self.nodes).filter(|_| file.hosts.len() == 1);
            let node = namesake(host, &self.nodes).or(by_folder).cloned().unwrap_or_else(|| self.spelling(host, log));
            self.nodes.insert(node.clone());
            self.by_host.insert(host.to_owned(), node);
        }
        if let Some(node) = self.by_lines(host, log) {
            for place in places(&file.origin) {
                self.by_place.entry(place.to_owned()).or_default().insert(node.clone());
            }
        }
    }

    /// Syslog can add a domain that the cluster does not use.
    fn spelling(&self, host: &str, log: &HostLog) -> NodeName {
        let keeps_domain = short(host).len() == host.len()
            || self.nodes.iter().any(|node| node.as_str().contains('.'))
            || log.log.entries_with(&[host]).next().is_some();
        NodeName::new(host.split('.').next().filter(|_| !keeps_domain).unwrap_or(host))
    }

    /// A controller logs the results of its own node.
    fn by_results(&self, host: &HostLog) -> Option<NodeName> {
        host.log.entries_with(&["Result of ", "(node="]).find_map(|line| match line.message? {
            Meaning::Result { node, .. } if !self.resources.contains(node) && !node.contains("-bundle-") => {
                Some(NodeName::new(node))
            }
            _ => None,
        })
    }

    fn by_lines(&self, host: &str, log: &HostLog) -> Option<NodeName> {
        self.by_host.get(host).cloned().or_else(|| self.by_results(log))
    }

    /// The only node with logs nearby, unless this log tells its loss.
    fn neighbour(&self, origin: &FileOrigin, host: &HostLog) -> Option<&NodeName> {
        let nearest = places(origin).find_map(|place| self.by_place.get(place))?;
        let node = nearest.first().filter(|_| nearest.len() == 1)?;
        let mut news = host.log.entries_with(&[" is now lost"]);
        (!news.any(|line| matches!(line.message, Some(Meaning::Lost(lost)) if lost == node.as_str()))).then_some(node)
    }

    /// `None`: the host is no node.
    pub(super) fn node(&self, origin: &FileOrigin, host: &str, log: &HostLog) -> Option<NodeName> {
        if let Some(node) = self.by_lines(host, log) {
            return Some(node);
        }
        if !is_nameless(host) {
            return namesake(host, &self.nodes).cloned().or_else(|| self.nodes.is_empty().then(|| NodeName::new(host)));
        }
        let by_path = namesake(origin.name(), &self.nodes).or_else(|| node_of_folder(origin, &self.nodes));
        let unnamed = if self.has_several_files {
            format!("localhost ({})", origin.short_path())
        } else {
            "localhost".to_owned()
        };
        let is_node = log.has_cluster_lines || self.nodes.is_empty();
        by_path.or_else(|| self.neighbour(origin, log)).cloned().or_else(|| is_node.then(|| NodeName::new(&unnamed)))
    }
}
