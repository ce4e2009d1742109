//! Applications that do not do what their configuration suggests: data beside the volume, and units that run nothing.

use super::super::warning;
use crate::model::cluster::equipment::{LocalData, UmbrellaUnit};
use crate::model::cluster::findings::finding::Finding;
use crate::model::cluster::findings::rules::Rule;
use crate::model::tools::chain::VolumeUser;
use crate::model::tools::known_agents::KnownAgent;
use crate::model::values::fixes::{Fix, Remedy, argv, fix};
use crate::model::values::ids::ResourceId;
use crate::model::values::units::{joined, list};

impl LocalData {
    pub fn problem(&self) -> Finding {
        let Self { user: VolumeUser { resource, volume, .. }, node, path, also_on, .. } = self;
        let title = format!("{resource} keeps data in {path} on {node}, outside the replicated {volume}");
        let choice = (!also_on.is_empty()).then(|| {
            format!("{path} also has files on {}: check that {node} has those to keep, or move first", list(also_on))
        });
        warning(Rule::DataOutsideVolume, resource, title)
            .meaning(format!("After a move or a failover, {resource} runs without this data"))
            .steps(choice.map(Fix::advice))
            .steps(self.way_to_volume())
    }

    /// The original stays where it is. The target gets its name last, so that half a copy cannot be mounted.
    fn way_to_volume(&self) -> Vec<Fix> {
        let Self { user: VolumeUser { resource, volume, group, .. }, node, path, .. } = self;
        let Some(group) = group.as_ref().filter(|_| self.is_directory) else {
            let advice = format!("stop {resource}, copy {path} to {volume} on {node}, and configure the new path");
            return vec![fix![advice, " on all nodes; keep the original"]];
        };

        let id = format!("{resource}-data");
        let target = format!("{volume}/{id}");
        let partial = format!("{target}.new");
        let copy = fix![argv!["mkdir", partial], " && ", argv!["cp", "-aT", path, partial]];
        let finish = fix![argv!["sync", "-f", partial], " && ", argv!["mv", "-T", partial, target]];
        let mount = argv!["resource", "create", id, KnownAgent::Filesystem.full_name()]
            .args([format!("device={target}"), format!("directory={path}")])
            .args(["fstype=none", "options=bind", "force_unmount=safe"])
            .args(["--group", group.as_str(), "--before", resource.as_str()]);
        let steps = [
            fix![Remedy::Edit(argv!["resource", "stop", resource])],
            fix![format!("then on {node}: "), copy, " && ", finish],
            fix!["then mount the copy over the original: ", Remedy::Edit(mount)],
            fix!["then: ", Remedy::Start(resource.clone())],
        ];
        steps.map(Fix::without_keys).into()
    }
}

impl UmbrellaUnit {
    pub fn problem(&self, resource: &ResourceId) -> Finding {
        let agents = self.members.iter().map(|unit| format!("systemd:{}", unit.trim_end_matches(".service")));
        warning(Rule::UnitUmbrella, resource, format!("{resource}: {}", self.description()))
            .meaning("Its start can fail, and its monitor never notices a failure of the program")
            .help(Fix::advice(format!("use {} in its place", joined(agents, " or "))))
    }
}
