//! Files that hatui writes on the nodes.

use super::{Level, Planner};
use crate::{File, Input, Job, MachineId};

impl Planner<'_> {
    /// Writes a text file that everybody may read, unless the node has it. A file that somebody changed is reported, and one that
    /// hatui did not write is refused.
    pub(super) fn ensure_file(&mut self, node_index: usize, path: &str, text: &str) -> Option<usize> {
        self.ensure_file_with_mode(node_index, path, text, 0o644)
    }

    /// [`Self::ensure_file`] with other permissions.
    pub(super) fn ensure_file_with_mode(
        &mut self,
        node_index: usize,
        path: &str,
        text: &str,
        mode: u32,
    ) -> Option<usize> {
        let spec = self.spec;
        let node = Some(spec.nodes[node_index].name.as_str());
        match self.machines[node_index].files.get(path).cloned() {
            Some(File { text: Some(current), .. }) if current == text => return None,
            Some(File { written: None, .. }) => {
                let what = format!("{path} exists, and hatui did not write it");
                self.check(Level::Refused, node, what, format!("mv {path} {path}.old"));
                return None;
            }
            Some(File { written: Some(written), sum, .. }) if sum != written => {
                let what = format!("{path} was changed after hatui wrote it: the change will be lost");
                self.check(Level::Warning, node, what, "compare it with the plan");
            }
            _ => {}
        }
        Some(self.write(node_index, path, text, mode))
    }

    /// Writes a text file, whatever is there.
    pub(super) fn write(&mut self, node_index: usize, path: &str, text: &str, mode: u32) -> usize {
        self.machines.write_file(node_index, path, Some(text));
        let job = Job::Write { path: path.to_owned(), mode, content: Input::Text(text.to_owned()) };
        self.step(MachineId::Node(node_index), format!("write {path}"), job, 1)
    }

    /// Removes those of these files that hatui wrote.
    pub(super) fn remove(&mut self, node_index: usize, paths: &[&str]) {
        let files = &self.machines[node_index].files;
        let is_own = |path: &&&str| files.get(**path).is_some_and(|file| file.written.is_some());
        let paths: Vec<String> = paths.iter().filter(is_own).map(ToString::to_string).collect();
        if !paths.is_empty() {
            self.step(MachineId::Node(node_index), format!("remove {}", paths.join(", ")), Job::Remove(paths), 1);
        }
    }

    /// Records in a file that a command is due whose effect no fact shows, in case the run is interrupted.
    pub(super) fn mark_due(&mut self, node_index: usize, name: &str) {
        let text = if self.spec.completion().is_some() {
            "hatui provision complete finishes this change.\n"
        } else {
            "hatui provision apply completes this change.\n"
        };
        self.ensure_file(node_index, &marker_path(name), text);
    }

    /// Whether this plan or an earlier run has marked a command as due.
    pub(super) fn is_due(&self, node_index: usize, name: &str) -> bool {
        self.machines[node_index].files.contains_key(&marker_path(name))
    }

    /// Removes the marker file of [`Self::mark_due`], after its command has run.
    pub(super) fn clear_marker(&mut self, node_index: usize, name: &str) {
        self.remove(node_index, &[&marker_path(name)]);
    }

    /// Gives all nodes the same file: new, or copied from a node that has it. Returns the nodes that get another one.
    pub(super) fn share(&mut self, path: &str, mode: u32, new: &Input) -> Vec<usize> {
        let spec = self.spec;
        let sums: Vec<_> =
            self.machines.iter().map(|machine| machine.files.get(path).map(|file| file.sum.clone())).collect();
        // Corosync on a node with quorum runs with its key, and must not be restarted.
        let known = spec
            .node_indexes()
            .filter(|index| sums[*index].is_some())
            .min_by_key(|index| !self.machines[*index].quorate);
        let from = known.unwrap_or_default();
        let written = known.is_none().then(|| {
            let job = Job::Write { path: path.to_owned(), mode, content: new.clone() };
            self.step(MachineId::Node(from), format!("write {path}"), job, 1)
        });
        let source = &spec.nodes[from].name;
        let changed: Vec<_> =
            spec.node_indexes().filter(|index| known.is_none() || sums[*index] != sums[from]).collect();
        for &to in changed.iter().filter(|index| **index != from) {
            if sums[to].is_some() {
                let what = format!("{path} differs from that of {source}, and will be replaced");
                self.check(Level::Warning, Some(&spec.nodes[to].name), what, "");
            }
            let job = Job::copy(MachineId::Node(from), path, path, mode);
            let copied = self.step(MachineId::Node(to), format!("copy {path} from {source}"), job, 1);
            self.after(copied, written.as_slice());
        }
        changed
    }
}

/// The file that records an unfinished change on a machine.
pub(super) fn marker_path(name: &str) -> String {
    format!("/etc/hatui/due-{name}")
}
