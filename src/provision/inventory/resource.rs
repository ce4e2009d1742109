//! The DRBD resources in the report of a machine.

use hatui_parsers::drbd_config::parse;

pub(in crate::provision) use crate::observe::setup::ConfiguredResource;
use crate::provision::Machine;

impl ConfiguredResource {
    /// All resources on a machine.
    pub(in crate::provision) fn all(machine: &Machine) -> Vec<Self> {
        let files = machine.files.iter().filter(|(path, _)| path.starts_with("/etc/drbd."));
        let files =
            files.filter_map(|(_, file)| Some((parse(file.text.as_ref()?.as_bytes()).ok()?, file.written.is_some())));
        let files: Vec<_> = files.collect();
        Self::in_files(&files)
    }

    /// The resource with this name on a machine.
    pub(in crate::provision) fn on(machine: &Machine, name: &str) -> Option<Self> {
        Self::all(machine).into_iter().find(|resource| resource.name == name)
    }
}
