//! What each agent of the ordinary stack needs, holds and refuses, by its source. Other agents are expected to succeed.

mod address;
mod clone;
pub(crate) mod drbd;
mod filesystem;
mod lvm;
mod other;
pub(crate) mod sbd;
mod systemd;
mod voids;

use core::fmt;
use core::net::IpAddr;

use super::{AgentFault, Hazard, Holding, HostFacts, ProgramLog};
use crate::model::tools::cib::{CibElement, CibSetting, SetKind};
use crate::model::tools::known_agents::{AgentJob, KnownAgent};
use crate::model::values::fixes::{Fix, Remedy, argv, shell};
use crate::model::values::text::Text;

pub(crate) use clone::{doubtful_clone, ignored_need};
pub use voids::unsafe_value;

pub(crate) const GENERIC_ERROR: u8 = 1;
pub(crate) const BAD_ARGUMENTS: u8 = 2;
pub(crate) const NOT_INSTALLED: u8 = 5;
/// `OCF_ERR_CONFIGURED`: after it, the cluster tries no other node.
pub const NOT_CONFIGURED: u8 = 6;

/// A primitive, with what follows from its agent and its parameters.
pub(crate) struct AgentProfile<'c> {
    pub(crate) primitive: CibElement<'c>,
    pub(crate) purpose: AgentPurpose,
    pub(crate) claim: Option<HeldThing>,
    /// The block device that it opens.
    pub(crate) device: Option<&'c str>,
    /// The files and folders that it uses.
    pub(crate) paths: Vec<String>,
    pub(crate) fault: Option<AgentFault>,
    pub(crate) hazard: Option<Hazard>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AgentPurpose {
    Drbd,
    VolumeGroup,
    Mount,
    /// It keeps its data in files.
    Application,
    /// It may open a block device that no parameter names.
    Unknown,
    WithoutData,
}

/// What a primitive holds while it runs. Its probe takes that for its own, whoever has started it, and its stop removes it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum HeldThing {
    Address(IpAddr),
    MountPoint(Text),
    Drbd(Text),
    Volumes { group: Text, only: Option<Text> },
    Unit(Text),
}

impl<'c> AgentProfile<'c> {
    pub(crate) fn of(primitive: CibElement<'c>, facts: &HostFacts) -> Self {
        let is_original = primitive.original_agent().is_some();
        let mut profile = match primitive.job() {
            Some(AgentJob::Drbd) => drbd::profile(primitive, facts),
            Some(AgentJob::Mount) => filesystem::profile(primitive, facts),
            Some(AgentJob::Address) if is_original => address::profile(primitive, facts),
            Some(AgentJob::VolumeGroup) if is_original => lvm::profile(primitive),
            None if matches!(primitive.class(), "systemd" | "service") => systemd::profile(primitive),
            _ => other::profile(primitive),
        };
        if profile.fault.is_none() {
            profile.fault = clone::unmet_need(primitive);
        }
        if profile.hazard.is_none() {
            profile.hazard = ignored_need(primitive).or_else(|| unsafe_value(primitive)).map(Hazard::Unsafe);
        }
        profile
    }

    fn new(primitive: CibElement<'c>, purpose: AgentPurpose) -> Self {
        Self { primitive, purpose, claim: None, device: None, paths: Vec::new(), fault: None, hazard: None }
    }

    pub(crate) fn id(&self) -> &'c str {
        self.primitive.id()
    }

    pub(crate) fn directory(&self) -> Option<&Text> {
        if let Some(HeldThing::MountPoint(directory)) = &self.claim { Some(directory) } else { None }
    }

    pub(crate) fn holding(&self) -> Option<Holding> {
        let kills = filesystem::killed_programs(self.primitive);
        Some(Holding { primitive: self.id().into(), claim: self.claim.clone()?, kills })
    }

    /// The paths of the block devices that it provides or replicates. A folder stands for all in it.
    pub(crate) fn provided_devices(&self, facts: &HostFacts) -> Vec<String> {
        match &self.claim {
            Some(HeldThing::Drbd(name)) => {
                let mut paths = vec![format!("/dev/drbd/by-res/{name}")];
                if let Some(volume) = facts.volume(name) {
                    paths.extend(volume.minors.iter().map(|minor| format!("/dev/drbd{minor}")));
                    paths.extend(volume.disks.iter().map(Text::to_string));
                }
                paths
            }
            Some(HeldThing::Volumes { group, only: Some(volume) }) => vec![format!("/dev/{group}/{volume}")],
            Some(HeldThing::Volumes { group, only: None }) => vec![format!("/dev/{group}")],
            _ => Vec::new(),
        }
    }

    pub(crate) fn program_log(&self) -> Option<ProgramLog> {
        other::program_log(self.primitive)
    }

    pub(crate) fn is_bind_mount(&self) -> bool {
        self.purpose == AgentPurpose::Mount && filesystem::has_option(self.primitive, &["bind", "rbind"])
    }

    pub(crate) fn is_storage(&self) -> bool {
        matches!(self.purpose, AgentPurpose::Drbd | AgentPurpose::VolumeGroup | AgentPurpose::Mount)
    }

    pub(crate) fn is_application(&self) -> bool {
        matches!(self.purpose, AgentPurpose::Application | AgentPurpose::Unknown)
    }

    /// The path or device that it uses, and that is there only while `provider` runs.
    pub(crate) fn need_of(&self, provider: &AgentProfile<'_>) -> Option<&str> {
        match provider.claim.as_ref().filter(|_| provider.claim != self.claim)? {
            HeldThing::MountPoint(directory) => self
                .paths
                .iter()
                .map(String::as_str)
                .find(|path| std::path::Path::new(path).starts_with(directory.as_str())),
            HeldThing::Volumes { group, only } => {
                self.device.filter(|device| lvm::has_device(group, only.as_deref(), device))
            }
            _ => None,
        }
    }
}

impl fmt::Display for HeldThing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Address(address) => write!(f, "address {address}"),
            Self::MountPoint(directory) => write!(f, "mount point {directory}"),
            Self::Drbd(name) => write!(f, "DRBD resource {name}"),
            Self::Volumes { group, .. } => write!(f, "volume group {group}"),
            Self::Unit(unit) => write!(f, "unit {unit}"),
        }
    }
}

impl AgentFault {
    /// A start that ends with `not configured`.
    fn of(primitive: CibElement<'_>, reason: impl Into<Text>, fix: impl Into<Fix>) -> Self {
        Self {
            resource: primitive.id().into(),
            node: None,
            exit_code: NOT_CONFIGURED,
            fails_monitor: false,
            fails_stop: false,
            reason: reason.into(),
            fix: fix.into(),
        }
    }

    /// The same for a parameter of which only the operator has the right value.
    fn of_parameter(primitive: CibElement<'_>, name: &str, complaint: &str) -> Self {
        let reason = match value(primitive, name).unwrap_or_default() {
            "" => format!("{name} is not set"),
            wrong => format!("{name}={wrong} {complaint}"),
        };
        Self::of(primitive, reason, correction(primitive.id(), name))
    }

    fn with_monitor(self) -> Self {
        Self { fails_monitor: true, ..self }
    }

    fn with_stop(self) -> Self {
        Self { fails_stop: true, ..self }
    }

    fn with_code(self, exit_code: u8) -> Self {
        Self { exit_code, ..self }
    }
}

/// Whether an agent validates its parameters before a stop too, as `pgsql` does from resource-agents 4.13 on. The stop after
/// a start that it has refused then fails, and the node is fenced.
pub(crate) fn validates_before_stop(agent_name: &str) -> bool {
    agent_name.replace("::", ":") == KnownAgent::Pgsql.full_name()
}

/// What such an agent requires of a node; `None`: this is another one.
pub(crate) fn stop_requirement(primitive: CibElement<'_>) -> Option<Text> {
    validates_before_stop(&primitive.agent_name()).then(|| {
        let named = |name, default| given(primitive, name).unwrap_or(default);
        let (program, data) = (named("pgctl", "/usr/bin/pg_ctl"), named("pgdata", "/var/lib/pgsql/data"));
        format!("{program} exists, and {data} belongs to {}", named("pgdba", "postgres")).into()
    })
}

pub(crate) fn is_cloned(resource: CibElement<'_>) -> bool {
    matches!(resource.top_resource().name(), "clone" | "master")
}

/// The command for a new value. It is no edit that a key could run, because the value is left open.
pub(in crate::model) fn correction(resource: &str, name: &str) -> Fix {
    shell!["resource", "update", resource, format!("{name}=VALUE")].into()
}

fn set_meta(clone: CibElement<'_>, name: &str, value: &str) -> Fix {
    let id = clone.id();
    let edit = argv!["resource", "meta", id, format!("{name}={value}")];
    Fix::edit(edit, argv!["crm_resource", "-r", id, "--meta", "-p", name, "-v", value])
}

fn unclone(primitive: CibElement<'_>) -> Fix {
    Remedy::Edit(argv!["resource", "unclone", primitive.top_resource().id()]).into()
}

/// A parameter as the agent gets it, empty if it is not set; `None`: it is secret, or depends on a rule.
fn value<'c>(primitive: CibElement<'c>, name: &str) -> Option<&'c str> {
    let resolution = primitive.resolve(SetKind::Instance, name);
    let text = resolution.unconditional.map_or(Some(""), CibSetting::text);
    text.filter(|text| resolution.conditional.is_empty() && *text != "lrm://")
}

fn given<'c>(primitive: CibElement<'c>, name: &str) -> Option<&'c str> {
    value(primitive, name).filter(|text| !text.is_empty())
}

/// `ocf_is_true`, which has other words than Pacemaker.
fn is_on(primitive: CibElement<'_>, name: &str) -> bool {
    matches!(primitive.parameter(name), Some("yes" | "true" | "1" | "YES" | "TRUE" | "True" | "ja" | "on" | "ON"))
}

#[cfg(test)]
mod tests {
    use crate::model::tools::cib::CibDocument;
    use crate::observe::read_cib;

    /// The primitive `one`, of an agent such as `heartbeat:redis` or `stonith:fence_pve`. `meta`: that of its clone `all`; `None`: it
    /// has none. `rest`: further sections.
    pub(super) fn configuration(agent: &str, parameters: &str, meta: Option<&str>, rest: &str) -> CibDocument {
        let pairs = |text: &str| {
            let pairs = text.split(' ').filter_map(|pair| pair.split_once('='));
            pairs
                .map(|(name, value)| format!(r#"<nvpair id="{name}" name="{name}" value="{value}"/>"#))
                .collect::<Vec<_>>()
                .concat()
        };
        let (provider, name) = agent.split_once(':').unwrap();
        let class = if provider == "stonith" { provider.to_owned() } else { format!(r#"ocf" provider="{provider}"#) };
        let mut resource = format!(
            r#"<primitive id="one" class="{class}" type="{name}">
        <instance_attributes id="parameters">{}</instance_attributes></primitive>"#,
            pairs(parameters)
        );
        if let Some(meta) = meta {
            resource = format!(
                r#"<clone id="all"><meta_attributes id="meta">{}</meta_attributes>{resource}</clone>"#,
                pairs(meta)
            );
        }
        let xml = format!("<cib><configuration><resources>{resource}</resources>{rest}</configuration></cib>");
        read_cib(xml.as_bytes()).unwrap()
    }
}
