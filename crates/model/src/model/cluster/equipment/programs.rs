//! The programs that the cluster stack runs for itself: fence agents and their tools, alert agents, DRBD's handlers, and the
//! heuristics of the qdevice.
//!
//! Most of them run only in a failure. So a sound cluster shows nothing about them, and each node is judged by its own report.

use std::collections::BTreeMap;

use super::{AssetState, Equipment, Equipments, Lack, ServiceNeeds};
use crate::model::cluster::reducer::Cluster;
use crate::model::tools::assets::{Asset, AssetKind};
use crate::model::tools::cib::{CibElement, SetKind};
use crate::model::values::fixes::{Fix, fix, shell};
use crate::model::values::ids::{DrbdName, NodeName, ResourceId};
use crate::model::values::text::Text;

/// The wrappers that provisioning writes begin like this. Each runs the handler of drbd-utils that has its name.
const OWN_HANDLER: &str = "/etc/hatui/crm-fence-peer";

const INTERPRETERS: [&str; 6] = ["sh", "bash", "dash", "python", "python3", "perl"];

/// These run the command that follows their options.
const LAUNCHERS: [&str; 7] = ["env", "exec", "ionice", "nice", "nohup", "setsid", "timeout"];

/// What a program is run for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ProgramUse {
    FenceAgent(ResourceId),
    /// A parameter of a fence device. Its name only suggests a program, so it counts if another node has it.
    FenceTool(ResourceId),
    /// It prints a password of a fence device.
    FenceScript(ResourceId),
    /// DRBD neither promotes a copy nor resumes its writes until this handler has fenced the lost peer.
    FencePeer(DrbdName),
    /// No failover needs it. The text says what names it: `the alert mail`.
    Other(Text),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct NamedProgram {
    pub(crate) asset: Asset,
    pub(crate) used_for: ProgramUse,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MissingProgram {
    pub node: NodeName,
    pub(crate) lack: Lack,
    pub used_for: ProgramUse,
}

/// The result of the search on all nodes.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ProgramCheck {
    pub(crate) missing: Vec<MissingProgram>,
    /// The nodes on which a program that a failover needs was not looked for, each with the first reason.
    pub(crate) unchecked: BTreeMap<NodeName, Text>,
}

impl NamedProgram {
    pub(super) fn of_cib(cib: CibElement<'_>) -> Vec<Self> {
        let mut programs = Vec::new();
        for device in cib.all("primitive").into_iter().filter(|primitive| primitive.is_fence_device()) {
            let id = ResourceId::new(device.id());
            let agent = Asset::of_agent(&device.agent_name());
            programs.extend(agent.map(|asset| Self { asset, used_for: ProgramUse::FenceAgent(id.clone()) }));
            for setting in device.usual_settings(SetKind::Instance) {
                let name = setting.name.replace('-', "_");
                let used_for = if name.ends_with("_script") {
                    ProgramUse::FenceScript(id.clone())
                } else if name.ends_with("_path") && !setting.pair.has_secret_value() {
                    ProgramUse::FenceTool(id.clone())
                } else {
                    continue;
                };
                let path = setting.value.program().filter(|path| is_program_name(path));
                programs.extend(path.map(|path| Self { asset: AssetKind::Program.named(path), used_for }));
            }
        }
        for alert in cib.in_section("alerts", "alert").filter(|alert| alert.get("path").starts_with('/')) {
            let used_for = ProgramUse::Other(format!("the alert {}", alert.id()).into());
            programs.push(Self { asset: AssetKind::Program.named(alert.get("path")), used_for });
        }
        programs
    }

    /// The programs of a line for the shell, as far as they are plain words. Only its first command is run for `first`.
    pub(crate) fn of_command(line: &str, first: &ProgramUse, later: &ProgramUse) -> Vec<Self> {
        let plain = match line.split_once(['\'', '"', '`', '$', '(', '\\', '#']) {
            Some((start, _)) => start.trim_end_matches(|letter: char| !letter.is_whitespace()),
            None => line,
        };
        let mut programs = Vec::new();
        for (position, command) in plain.split([';', '&', '|']).enumerate() {
            let used_for = if position == 0 { first } else { later };
            programs.extend(assets_of(command).into_iter().map(|asset| Self { asset, used_for: used_for.clone() }));
        }
        programs
    }

    fn runs_on(&self, node: &NodeName, cluster: &Cluster) -> bool {
        let (ProgramUse::FenceAgent(id) | ProgramUse::FenceTool(id) | ProgramUse::FenceScript(id)) = &self.used_for
        else {
            return true;
        };
        let mut devices = cluster.readiness().fence_setup().into_iter().flat_map(|setup| &setup.devices);
        devices.any(|device| device.id == *id && device.serves(node))
    }
}

/// The program of one command, the one that it launches, and the script of an interpreter.
fn assets_of(command: &str) -> Vec<Asset> {
    let mut assets = Vec::new();
    let mut words = command.split_whitespace().filter(|word| !word.contains('='));
    let mut next = words.next();
    while let Some(program) = next.take().filter(|word| is_program_name(word)) {
        assets.push(AssetKind::Program.named(program));
        let name = program.rsplit('/').next().unwrap_or(program);
        if LAUNCHERS.contains(&name) {
            // Their options and the values of these begin with a dash, a digit or a capital: `-s KILL 60`.
            next = words.find(|word| word.starts_with(|letter: char| letter == '/' || letter.is_ascii_lowercase()));
        } else if INTERPRETERS.contains(&name)
            && let Some(script) = words.next().filter(|word| word.starts_with('/') && is_program_name(word))
        {
            assets.push(AssetKind::Path.named(script));
            if script.starts_with(OWN_HANDLER) {
                assets.push(AssetKind::Path.named(&script.replacen("/etc/hatui/", "/usr/lib/drbd/", 1)));
            }
        }
    }
    assets
}

/// The same pattern as in `equipment.sh`.
fn is_program_name(word: &str) -> bool {
    word.starts_with(|letter: char| letter == '/' || letter.is_ascii_alphabetic())
        && word.chars().all(|letter| letter.is_ascii_alphanumeric() || "/._+@-".contains(letter))
        && (word.starts_with('/') || !word.contains('/'))
}

impl ProgramCheck {
    pub fn of(needs: &ServiceNeeds, all: &Equipments<'_>, cluster: &Cluster) -> Self {
        let mut check = Self::default();
        let status = cluster.state().status.as_deref();
        for (&node, report) in all {
            let member = status.and_then(|status| status.member(node));
            if let (Ok(own), true) =
                (report, member.is_none_or(crate::model::tools::pacemaker::member::Member::is_cluster_node))
            {
                let programs = needs.of_stack.iter().chain(&own.stack_programs);
                for program in programs.filter(|program| program.runs_on(node, cluster)) {
                    check.look_for(program, node, own, all);
                }
                check.require_drbd_files(node, own, cluster);
            }
        }
        check
    }

    pub fn finds_any_missing(&self) -> bool {
        !self.missing.is_empty()
    }

    fn look_for(&mut self, program: &NamedProgram, node: &NodeName, own: &Equipment, all: &Equipments<'_>) {
        let NamedProgram { asset, used_for } = program;
        let is_anywhere = all.values().flatten().any(|other| other.state(asset) == Some(AssetState::Present));
        if matches!(used_for, ProgramUse::FenceTool(_)) && !is_anywhere {
            return;
        }
        let lack = match own.state(asset) {
            Some(AssetState::Present | AssetState::Enabled) => return,
            Some(AssetState::Missing) => Lack::Missing(asset.clone()),
            Some(AssetState::Unusable) => Lack::Unusable(asset.clone()),
            Some(AssetState::Broken) => Lack::Broken(asset.clone()),
            Some(AssetState::Hidden) | None => {
                if !matches!(used_for, ProgramUse::Other(_)) {
                    self.unchecked
                        .entry(node.clone())
                        .or_insert_with(|| format!("{asset} not checked on {node}").into());
                }
                return;
            }
        };
        let missing = MissingProgram { node: node.clone(), lack, used_for: used_for.clone() };
        if !self.missing.contains(&missing) {
            self.missing.push(missing);
        }
    }

    /// Without its file, the handlers of a volume are unknown.
    fn require_drbd_files(&mut self, node: &NodeName, own: &Equipment, cluster: &Cluster) {
        for replica in &cluster.state().replicas {
            let is_managed = cluster.volume_agents().agent_of(&replica.name).is_some();
            if is_managed && replica.copies_on(node).next().is_some() && !own.read_volumes.contains(&replica.name) {
                let why = format!("the handlers of DRBD {} were not read on {node}", replica.name);
                self.unchecked.entry(node.clone()).or_insert(why.into());
            }
        }
    }
}

impl MissingProgram {
    /// `n2 lacks /usr/lib/drbd/crm-fence-peer.sh, the fence-peer handler of DRBD store`.
    pub fn description(&self) -> String {
        let purpose = match &self.used_for {
            ProgramUse::FenceAgent(id) | ProgramUse::FenceTool(id) | ProgramUse::FenceScript(id) => {
                format!("which {id} runs")
            }
            ProgramUse::FencePeer(name) => format!("the fence-peer handler of DRBD {name}"),
            ProgramUse::Other(origin) => format!("which {origin} runs"),
        };
        format!("{} lacks {}, {purpose}", self.node, self.lack.description())
    }

    pub fn fix(&self) -> Fix {
        let node = &self.node;
        match &self.lack {
            Lack::Missing(asset) | Lack::Broken(asset) if asset.name.starts_with(OWN_HANDLER) => fix![
                shell!["provision", "complete"],
                "; or, for a cluster from a cluster file: ",
                shell!["provision", "apply"]
            ],
            Lack::Missing(asset) => {
                Fix::advice(format!("on {node}: install {asset}, or correct its name in the configuration"))
            }
            other => fix![format!("on {node}: "), other.fix(node)],
        }
    }
}

impl Cluster {
    /// What keeps a node from running the fence-peer handler of a volume.
    pub fn missing_handler(&self, node: &NodeName, volume: &DrbdName) -> Option<&MissingProgram> {
        let mut all = self.readiness().inspection.programs.missing.iter();
        all.find(|own| own.node == *node && matches!(&own.used_for, ProgramUse::FencePeer(name) if name == volume))
    }

    /// What keeps a node from using a fence device.
    pub(crate) fn missing_fence_program(&self, node: &NodeName, device: &ResourceId) -> Option<&MissingProgram> {
        let mut all = self.readiness().inspection.programs.missing.iter();
        all.find(|own| {
            own.node == *node
                && matches!(&own.used_for, ProgramUse::FenceAgent(id) | ProgramUse::FenceTool(id) | ProgramUse::FenceScript(id) if id == device)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn command_names_its_programs_and_its_script_but_no_argument() {
        let used_for = ProgramUse::Other(Text::new("a handler"));
        for (line, expected) in [
            ("/usr/lib/drbd/crm-fence-peer.sh --timeout 60 --logfile /var/log/x", "/usr/lib/drbd/crm-fence-peer.sh"),
            ("bash /etc/hatui/crm-fence-peer.sh", "bash /etc/hatui/crm-fence-peer.sh /usr/lib/drbd/crm-fence-peer.sh"),
            ("/bin/notify root; echo b > /proc/sysrq-trigger ; reboot -f", "/bin/notify echo reboot"),
            ("LANG=C /bin/own >/tmp/out 2>&1 || /bin/other", "/bin/own /bin/other"),
            ("/usr/bin/timeout -s KILL 60 /opt/fence /var/log/x", "/usr/bin/timeout /opt/fence"),
            ("env LANG=C nice -n 5 sh /opt/fence", "env nice sh /opt/fence"),
            ("logger 'lost; call the operator'", "logger"),
            ("/opt/$HOSTNAME/handler", ""),
            ("./handler", ""),
        ] {
            let programs = NamedProgram::of_command(line, &used_for, &used_for);
            let names: Vec<&str> = programs.iter().map(|program| program.asset.name.as_str()).collect();
            assert_eq!(names.join(" "), expected, "{line}");
        }
    }
}
