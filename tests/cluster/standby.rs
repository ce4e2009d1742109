//! A standby that has decayed since its probes: the answer for each service, and then a real failover.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use hatui_test_harness::lab::{Lab, NODES};
use serde::Deserialize;
use serde_json::Value;

use crate::own_lab::{Nodes, configure, hatui, shell, wait_until_idle};

/// What the scripts of the services can use.
const HELPERS: &str = r#"agents=/usr/lib/ocf/resource.d/lab
daemon() { printf '#!/bin/sh\nexec sleep "$1"\n' >"$1"; chmod +x "$1"; }
card() { ip link add "$1" type veth peer name "$1-peer"; ip link set "$1" up; ip link set "$1-peer" up; ip address add "$2" dev "$1"; }"#;

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Service {
    members: Vec<String>,
    both: String,
    decay: String,
    lacks: Option<String>,
}

type Services = BTreeMap<String, Service>;

pub(super) fn answers_come_true() {
    let services: Services = toml::from_str(include_str!("standby/services.toml")).unwrap();
    compare(&services, &["status"]);
}

pub(super) fn validation_finds_what_no_parameter_names() {
    let service = Service {
        members: vec!["ocf:lab:Shop licence=shop password=hunter2".to_owned()],
        both: "touch /etc/shop.licence".to_owned(),
        decay: "rm /etc/shop.licence".to_owned(),
        lacks: Some("what the agent of licensed-0 requires (no licence)".to_owned()),
    };
    let picky = Service { members: vec!["ocf:lab:Shop picky=1".to_owned()], ..Service::default() };
    compare(&[("licensed".to_owned(), service), ("picky".to_owned(), picky)].into(), &["status", "--validate"]);
}

fn compare(services: &Services, question: &[&str]) {
    let lab = set_up(services);
    let (code, sound) = hatui(&lab, question);
    assert!(code == 0 && sound["findings"] == Value::Array(Vec::new()), "a false alarm: {:#}", sound["findings"]);

    run_scripts(&lab, NODES[1], services.values().map(|service| service.decay.as_str()));
    let (code, status) = hatui(&lab, question);
    assert_eq!(code, 1, "{status:#}");
    for (id, service) in services {
        let answer = status["failover"].as_array().unwrap().iter().find(|answer| answer["service"] == *id).unwrap();
        let cause = service.lacks.as_ref().map(|what| format!("{} lacks {what}", NODES[1]));
        assert_eq!(answer["cause"].as_str(), cause.as_deref(), "{answer:#}");
    }

    lab.run(&["fence-fault", NODES[0], "noboot"]);
    lab.run(&["power", "off", NODES[0]]);
    for id in services.iter().filter(|(_, service)| service.lacks.is_some()).map(|(id, _)| id) {
        shell(&lab, &format!("until cibadmin -Q -o status | grep -q 'fail-count-{id}-[0-9]#'; do sleep 0.5; done"));
    }
    wait_until_idle(&lab, Some(NODES[0]));
    let after = shell(&lab, "crm_mon -1 --inactive");
    for (id, service) in services {
        let last = format!("* {id}-{}\t", service.members.len() - 1);
        let line = after.lines().find(|line| line.contains(&last)).unwrap();
        assert_eq!(line.ends_with("Started ha-node-2"), service.lacks.is_none(), "{id}\n{after}");
    }
}

fn set_up(services: &Services) -> Lab {
    let lab = Nodes::Two.start();
    let agent = format!("cat >$agents/Shop <<'END'\n{}END\nchmod +x $agents/Shop", include_str!("standby/Shop"));
    for node in lab.nodes {
        let scripts = services.values().map(|service| service.both.as_str());
        run_scripts(&lab, node, [agent.as_str()].into_iter().chain(scripts));
    }
    let mut resources = String::new();
    let mut constraints = String::new();
    for (id, service) in services {
        let members = service.members.iter().enumerate().map(|(index, line)| primitive(&format!("{id}-{index}"), line));
        write!(resources, "<group id='{id}'>{}</group>", members.collect::<String>()).unwrap();
        write!(constraints, "<rsc_location id='{id}-home' rsc='{id}' node='{}' score='100'/>", NODES[0]).unwrap();
    }
    let sections = format!("<resources>{resources}</resources><constraints>{constraints}</constraints>");
    configure(&lab, &format!("<configuration>{sections}</configuration>"));
    wait_until_idle(&lab, None);
    lab
}

fn run_scripts<'a>(lab: &Lab, node: &str, scripts: impl Iterator<Item = &'a str>) {
    let all: Vec<_> = [HELPERS].into_iter().chain(scripts).collect();
    lab.run(&["exec", node, "sh", "-ec", &all.join("\n")]);
}

/// A failure ends the attempts, and a failed stop does not fence the node that the other services need.
fn primitive(id: &str, line: &str) -> String {
    let mut fields = line.split(' ');
    let (class, name) = fields.next().unwrap().split_once(':').unwrap();
    let agent = match name.split_once(':') {
        Some((provider, name)) => format!("provider='{provider}' type='{name}'"),
        None => format!("type='{name}'"),
    };
    let mut parameters = String::new();
    for (name, value) in fields.filter_map(|field| field.split_once('=')) {
        write!(parameters, "<nvpair id='{id}-{name}' name='{name}' value='{value}'/>").unwrap();
    }
    format!(
        "<primitive id='{id}' class='{class}' {agent}><instance_attributes id='{id}-set'>{parameters}</instance_attributes>\
         <operations><op id='{id}-monitor' name='monitor' interval='20s' on-fail='stop'/>\
         <op id='{id}-stop' name='stop' interval='0' on-fail='block'/></operations></primitive>"
    )
}
