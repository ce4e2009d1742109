//! The metadata of agents: its dialects, and the agents that are installed here.

use std::process::Command;

use hatui_model::model::Text;
use hatui_model::model::tools::pacemaker::agents::{AgentMetadata, AgentParameter, ParameterKind};
use hatui_model::observe::agents::read_agent_metadata;
use hatui_model::observe::{read_cib, tool_path};
use hatui_test_harness::require_command;

/// Parameters whose summary speaks of a secret, although they hold none.
const ONLY_ABOUT_SECRETS: &[&str] = &["use_sudo", "sudo", "check_passwd_use_empty", "use_cookies"];

fn ask(args: &[&str]) -> Vec<u8> {
    let mut command = Command::new("env");
    command.args(tool_path("bash").arguments()).args([
        "-c",
        include_str!("../../crates/model/src/observe/agents.sh"),
        "hatui-agents",
    ]);
    command.args(args).output().unwrap().stdout
}

fn with_parameters(standard: &str, reload: &str) -> AgentMetadata {
    let document = format!(
        r#"a stray line<?xml version="1.0"?><!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
        <resource-agent name="shop"><version>{standard}</version><parameters>
        <parameter name="ip" required="1" unique="1" obsoletes="ipaddr"><shortdesc lang="de">Adresse</shortdesc>
          <shortdesc lang="en"> Its
          address </shortdesc><content type="string" default=""/></parameter>
        <parameter name="ipaddr" required="" deprecated="1"/>
        <parameter name="host"><deprecated><replaced-with name="ip"/></deprecated></parameter>
        <parameter name="auth" reloadable="1"><content type="select" default="a"><option value="a"/></content></parameter>
        <parameter name="phrase" private="1"/></parameters>
        <actions><action name="monitor" timeout="20" role="Master"/><action name="{reload}"/></actions></resource-agent>"#
    );
    read_agent_metadata(document.as_bytes()).unwrap()
}

fn names(agent: &AgentMetadata, is_wanted: fn(&AgentParameter) -> bool) -> Vec<&str> {
    agent.parameters.iter().filter(|parameter| is_wanted(parameter)).map(|parameter| parameter.name.as_str()).collect()
}

#[test]
fn each_dialect_is_read() {
    let agent = with_parameters("1.1", "reload-agent");
    assert_eq!(names(&agent, |one| one.is_required && one.unique_group.is_some()), ["ip"]);
    assert_eq!(names(&agent, |one| one.summary == "Its address"), ["ip"]);
    assert_eq!(names(&agent, |one| one.is_deprecated && one.replaced_with == [Text::new("ip")]), ["ipaddr", "host"]);
    assert_eq!(names(&agent, |one| one.kind == ParameterKind::Select || one.default.is_some()), ["auth"]);
    assert_eq!(names(&agent, |one| one.is_secret), ["phrase"]);
    assert_eq!(agent.actions[0].role.as_deref(), Some("Master"));
    for broken in ["", "no such agent", "<resource-agent><parameters>"] {
        assert!(read_agent_metadata(broken.as_bytes()).is_err(), "{broken}");
    }
}

#[test]
fn reload_depends_on_the_version_of_the_standard() {
    assert_eq!(names(&with_parameters("1.1", "reload-agent"), |one| one.is_reloadable), ["auth"]);
    assert_eq!(names(&with_parameters("1.0", "reload"), |one| !one.is_reloadable), ["ip"]);
    assert!(names(&with_parameters("1.1", "reload"), |one| one.is_reloadable).is_empty());
}

#[test]
fn pacemaker_describes_the_options_of_all_its_daemons() {
    if require_command(&["crm_resource", "--version"]) {
        let options = read_agent_metadata(&ask(&["options"])).unwrap();
        assert!(options.parameter("no-quorum-policy").unwrap().choices.contains(&Text::new("freeze")));
        assert!(options.parameter("dc-deadtime").is_some() && options.parameter("enable-acl").is_some());
    }
}

fn seems_secret(parameter: &AgentParameter) -> bool {
    let summary = parameter.summary.to_ascii_lowercase();
    let signs = ["passw", "passphrase", "secret", "token", "cookie", "community", "credential", "api key", "kg key"];
    let is_path = summary.contains("file") || summary.contains("path");
    signs.iter().any(|sign| summary.contains(sign))
        && !is_path
        && !ONLY_ABOUT_SECRETS.contains(&parameter.name.as_str())
}

fn is_hidden_by_name(name: &str) -> bool {
    let cib = format!(r#"<configuration><nvpair id="pair" name="{name}" value="x"/></configuration>"#);
    read_cib(cib.as_bytes()).unwrap().root().find("pair").unwrap().get("value").is_empty()
}

/// Asking all agents takes long, so that needs `HATUI_ALL_AGENTS`.
#[test]
fn secrets_of_the_installed_agents_are_known_by_their_names() {
    if !require_command(&["crm_resource", "--version"]) {
        return;
    }
    let usual = ["ocf:pacemaker:Dummy", "ocf:heartbeat:mysql", "ocf:heartbeat:pgsql", "stonith:fence_ipmilan"];
    let asks_all = std::env::var_os("HATUI_ALL_AGENTS").is_some();
    let installed = String::from_utf8(ask(&["installed"])).unwrap();
    assert!(installed.contains(usual[0]), "{installed}");
    let mut faults = Vec::new();
    for name in installed.lines().filter(|name| asks_all || usual.contains(name)) {
        let output = ask(&["metadata", name]);
        match read_agent_metadata(&output) {
            Ok(agent) => {
                let shown = names(&agent, |one| (one.is_secret || seems_secret(one)) && !is_hidden_by_name(&one.name));
                faults.extend(shown.iter().map(|parameter| format!("{name}: {parameter} is shown")));
            }
            // An agent whose libraries are not installed prints nothing.
            Err(_) if output.is_empty() && !usual.contains(&name) => {}
            Err(why) => faults.push(format!("{name}: {why}")),
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}
