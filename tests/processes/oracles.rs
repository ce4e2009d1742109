//! Changes of the configuration, compared with those that pcs and crmsh make in a file.
//!
//! All commands are compared with [`recorded`] answers. The tools themselves answer a sample, and the rest with `--ignored`.
//! `HATUI_SEEDS` sets the number of random sequences.

mod meaning;
mod recorded;

use std::collections::BTreeMap;
use std::io::{BufRead as _, BufReader, Write as _};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::Arc;

use hatui_action::edit::apply::apply_with_agents;
use hatui_action::syntax::parse_edit_file;
use hatui_model::model::tools::cib::CibXml;
use hatui_model::model::tools::pacemaker::agents::AgentMetadata;
use hatui_model::observe::agents::read_agent_metadata;
use hatui_model::observe::read_cib_piece;
use hatui_test_harness::random_cib::Rng;
use hatui_test_harness::{require_command, seeds};
use serde_json::{Value, json};

use super::scripts::Home;
use meaning::meaning;

const CIB: &str = include_str!("oracles/hand-made-cib.xml");

const AGENTS: [&str; 12] = [
    "ocf:heartbeat:IPaddr2",
    "ocf:heartbeat:Filesystem",
    "ocf:heartbeat:apache",
    "ocf:heartbeat:pgsql",
    "ocf:linbit:drbd",
    "ocf:pacemaker:Dummy",
    "ocf:pacemaker:Stateful",
    "ocf:pacemaker:controld",
    "ocf:pacemaker:ping",
    "stonith:fence_ipmilan",
    "stonith:fence_scsi",
    "stonith:fence_virsh",
];

/// The new CIB, or why the command was refused.
type Answer = Result<String, String>;

/// An [`Answer`] with the [`meaning()`] of its CIB.
type Meaning = Result<Vec<String>, String>;

type Agents = BTreeMap<String, Arc<AgentMetadata>>;

struct Oracles {
    server: Child,
    agents: Agents,
    faults: Vec<String>,
    _home: Home,
}

/// The lines of a file beside this one, without its comments.
fn lines(name: &str) -> Vec<String> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/processes/oracles").join(name);
    std::fs::read_to_string(path).unwrap().lines().filter(|line| !line.starts_with('#')).map(str::to_owned).collect()
}

fn installed_metadata(agent: &str) -> Vec<u8> {
    Command::new("crm_resource").args(["--show-metadata", agent]).output().unwrap().stdout
}

fn agents(names: &[&str], metadata: fn(&str) -> Vec<u8>) -> Agents {
    names.iter().map(|name| ((*name).to_owned(), Arc::new(read_agent_metadata(&metadata(name)).unwrap()))).collect()
}

/// The answer of hatui to a file of commands.
fn edited(file: &str, cib: &str, agents: &Agents) -> Answer {
    let old = read_cib_piece(cib.as_bytes(), &["cib"]).unwrap();
    let edited = apply_with_agents(&parse_edit_file(file)?, &old, agents).map_err(|reasons| format!("{reasons:?}"))?;
    Ok(CibXml::copy_of(edited.document.root()).unwrap().into_text())
}

/// The command in a line of `commands.txt`.
fn command_of(line: &str) -> &str {
    line.trim_start_matches("! ")
}

fn cib_before(command: &str) -> String {
    // crmsh only creates a whole topology.
    if command.contains("fencing_topology") {
        return edited("stonith level clear", CIB, &Agents::new()).unwrap();
    }
    CIB.to_owned()
}

/// What is wrong with the two answers to a line: both must mean the same, or refuse a line that begins with `! `.
fn fault(line: &str, own: Meaning, theirs: Meaning) -> Option<String> {
    if command_of(line) != line {
        let text = format!("{line}\n  accepted by hatui: {}; by the tool: {}", own.is_ok(), theirs.is_ok());
        return (own.is_ok() || theirs.is_ok()).then_some(text);
    }

    let (own, theirs) = match (own, theirs) {
        (Ok(own), Ok(theirs)) => (own, theirs),
        (own, theirs) => return Some(format!("{line}\n  hatui: {:?}\n  tool: {:?}", own.err(), theirs.err())),
    };

    let only_own: Vec<_> = own.iter().filter(|element| !theirs.contains(element)).collect();
    let only_theirs: Vec<_> = theirs.iter().filter(|element| !own.contains(element)).collect();
    (own != theirs).then(|| format!("{line}\n  only hatui: {only_own:#?}\n  only the tool: {only_theirs:#?}"))
}

impl Oracles {
    fn start(name: &str, agent_names: &[&str]) -> Option<Self> {
        require_command(&["crm_resource", "--version"]).then_some(())?;
        require_command(&["/usr/bin/python3", "-c", "import pcs, crmsh"]).then_some(())?;
        let home = Home::new(name);
        let mut python = Command::new("/usr/bin/python3");
        python.arg(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/processes/oracles/oracle.py")).arg(&home.0);
        let server = python.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        let agents = agents(agent_names, installed_metadata);
        Some(Self { server, agents, faults: Vec::new(), _home: home })
    }

    fn tool(&mut self, command: &str, cib: &str) -> Answer {
        writeln!(self.server.stdin.as_mut().unwrap(), "{}", json!({ "command": command, "cib": cib })).unwrap();
        let mut line = String::new();
        BufReader::new(self.server.stdout.as_mut().unwrap()).read_line(&mut line).unwrap();
        let answer: Value = serde_json::from_str(&line).unwrap();
        answer["cib"].as_str().map(str::to_owned).ok_or_else(|| answer["error"].to_string())
    }

    fn hatui(&mut self, file: &str, cib: &str) -> Answer {
        let new = edited(file, cib, &self.agents)?;
        if let Err(error) = self.tool("validate", &new) {
            self.faults.push(format!("{file}: the schema refuses the result: {error}"));
        }
        Ok(new)
    }

    fn compare(&mut self, line: &str, own: &Answer, theirs: &Answer) {
        let [own, theirs] = [own, theirs].map(|answer| answer.clone().map(|cib| meaning(&cib)));
        self.faults.extend(fault(line, own, theirs));
    }

    /// Compares the answers to a line of `commands.txt`, and returns that of the tool.
    fn check(&mut self, line: &str) -> Answer {
        let command = command_of(line);
        let cib = cib_before(command);
        let own = self.hatui(command, &cib);
        let theirs = self.tool(command, &cib);
        self.compare(line, &own, &theirs);
        theirs
    }

    fn finish(mut self) {
        self.server.wait().unwrap();
        assert!(self.faults.is_empty(), "{} differences:\n{}", self.faults.len(), self.faults.join("\n"));
    }
}

#[test]
fn a_sample_of_commands_means_the_same_as_in_its_tool() {
    let Some(mut oracles) = Oracles::start("oracle-sample", &AGENTS[..1]) else { return };
    oracles
        .check("pcs resource create x ocf:heartbeat:IPaddr2 ip=192.0.2.2 op monitor interval=30s --group g --before g2")
        .unwrap();
    oracles.check("pcs resource clone ip").unwrap();
    oracles.check("crm configure order o Mandatory: [ a b ] c d").unwrap();
    oracles.finish();
}

#[test]
#[ignore = "takes minutes: .ci/run --long inputs"]
fn all_commands_mean_the_same_as_in_their_tool() {
    let Some(mut oracles) = Oracles::start("oracle-commands", &AGENTS) else { return };
    let answers: Vec<_> =
        lines("commands.txt").iter().map(|line| recorded::paragraph(command_of(line), &oracles.check(line))).collect();
    if std::env::var_os("HATUI_BLESS").is_some() {
        recorded::write(&answers);
    }
    oracles.finish();
}

#[test]
#[ignore = "takes minutes: .ci/run --long inputs"]
fn the_guide_gives_the_configuration_that_pcs_gives() {
    let Some(mut oracles) = Oracles::start("oracle-guide", &AGENTS) else { return };
    let empty = include_str!("oracles/hand-made-empty-cib.xml");
    let guide = lines("guide.txt").join("\n");
    let copy = regex::Regex::new(r"-f \w+ ").unwrap();
    let mut cib = empty.to_owned();
    for line in guide.replace("\\\n", "").lines().filter(|line| !line.starts_with("pcs cluster cib")) {
        let command = copy.replace(line, "");
        let theirs = oracles.tool(&command.replace("fencing-enabled", "stonith-enabled"), &cib);
        if theirs.as_ref() != Ok(&cib) {
            let own = oracles.hatui(&command, &cib);
            oracles.compare(&command, &own, &theirs);
            cib = theirs.unwrap();
        }
    }
    let at_once = oracles.hatui(&guide, empty);
    oracles.compare("the whole guide as one file", &at_once, &Ok(cib));
    oracles.finish();
}

/// pcs leaves a cloned resource in the sets of constraints, where Pacemaker no longer finds it.
fn with_clone_in_sets(cib: String, command: &str) -> String {
    let Some(id) = command.strip_prefix("pcs resource clone ").and_then(|rest| rest.split(' ').next()) else {
        return cib;
    };
    cib.replace(&format!("<resource_ref id=\"{id}\""), &format!("<resource_ref id=\"{id}-clone\""))
}

fn random_command(rng: &mut Rng, templates: &[String], cib: &str) -> String {
    let document = roxmltree::Document::parse(cib).unwrap();
    let resources =
        document.descendants().filter(|node| matches!(node.tag_name().name(), "primitive" | "group" | "clone"));
    let ids: Vec<_> = resources.filter_map(|node| node.attribute("id")).filter(|id| !id.starts_with('f')).collect();
    let mut command = templates[rng.below(templates.len())].clone();
    while command.contains("RESOURCE") {
        command = command.replacen("RESOURCE", ids[rng.below(ids.len())], 1);
    }
    command
        .replace("NEW", &format!("new{}", rng.below(1000)))
        .replace("GROUP", ["g", "h", "k"][rng.below(3)])
        .replace("NODE", ["n1", "n2", "n3"][rng.below(3)])
        .replace("NUMBER", &(20 + rng.below(80)).to_string())
}

#[test]
#[ignore = "takes minutes: .ci/run --long inputs"]
fn random_sequences_mean_the_same_as_in_the_tools() {
    let Some(mut oracles) = Oracles::start("oracle-sequences", &AGENTS) else { return };
    let templates = lines("sequences.txt");
    let stricter = lines("stricter.txt");
    for seed in seeds(10) {
        let mut rng = Rng::new(seed);
        let mut cib = CIB.to_owned();
        let mut accepted = Vec::new();
        while accepted.len() < 15 {
            let command = random_command(&mut rng, &templates, &cib);
            let own = oracles.hatui(&command, &cib);
            if own.as_ref().is_err_and(|reasons| stricter.iter().any(|reason| reasons.contains(reason))) {
                continue;
            }
            let theirs = oracles.tool(&command, &cib).map(|new| with_clone_in_sets(new, &command));
            if own.is_ok() || theirs.is_ok() {
                oracles.compare(&format!("seed {seed}: {command}"), &own, &theirs);
                accepted.push(command);
                cib = theirs.unwrap_or(cib);
            }
        }
        let at_once = oracles.hatui(&accepted.join("\n"), CIB);
        oracles.compare(&format!("seed {seed} as one file: {}", accepted.join("; ")), &at_once, &Ok(cib));
    }
    oracles.finish();
}
