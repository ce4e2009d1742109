//! The DRBD resources in the report of a machine.

use hatui_parsers::drbd_config::parse;

pub(in crate::provision) use crate::observe::setup::ConfiguredResource;
use crate::provision::Machine;

impl Machine {
    /// All its DRBD resources.
    pub(in crate::provision) fn configured_resources(&self) -> Vec<ConfiguredResource> {
        let files = self.files.iter().filter(|(path, _)| path.starts_with("/etc/drbd."));
        let files =
            files.filter_map(|(_, file)| Some((parse(file.text.as_ref()?.as_bytes()).ok()?, file.written.is_some())));
        let files: Vec<_> = files.collect();
        ConfiguredResource::in_files(&files)
    }

    /// Its DRBD resource with this name.
    pub(in crate::provision) fn configured_resource(&self, name: &str) -> Option<ConfiguredResource> {
        self.configured_resources().into_iter().find(|resource| resource.name == name)
    }
}
