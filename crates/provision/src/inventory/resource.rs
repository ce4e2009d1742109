//! The DRBD resources in the report of a machine.

use hatui_parsers::drbd_config::parse;

pub(crate) use crate::observe::setup::ConfiguredResource;
use crate::{File, Machine};

impl Machine {
    /// Its files of DRBD, without those that drbdadm is known to ignore.
    pub(crate) fn drbd_files(&self) -> impl Iterator<Item = (&String, &File)> {
        let is_used = |path: &str, file: &File| file.written.is_some() || !self.unused_drbd_files.contains(path);
        self.files.iter().filter(move |(path, file)| path.starts_with("/etc/drbd.") && is_used(path, file))
    }

    /// All its DRBD resources.
    pub(crate) fn configured_resources(&self) -> Vec<ConfiguredResource> {
        let files = self
            .drbd_files()
            .filter_map(|(_, file)| Some((parse(file.text.as_ref()?.as_bytes()).ok()?, file.written.is_some())));
        let files: Vec<_> = files.collect();
        ConfiguredResource::in_files(&files)
    }

    /// Its DRBD resource with this name.
    pub(crate) fn configured_resource(&self, name: &str) -> Option<ConfiguredResource> {
        self.configured_resources().into_iter().find(|resource| resource.name == name)
    }
}
