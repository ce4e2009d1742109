//! The services that release 0.4.0 set up keep their keys, their files, their resources and the places of their data.

use std::collections::{BTreeMap, BTreeSet};

use hatui_provision::draft::Draft;
use hatui_provision::spec::Spec;
use hatui_provision::{Facts, Input, Job, MachineId, NewKeys, Probe, expected_host, plan, spec};
use regex::Regex;

use crate::{RELEASE_0_4, released};

fn file() -> String {
    released(RELEASE_0_4, "cluster.toml")
}

/// A libvirt host that has none of the machines yet.
fn empty_host(spec: &Spec) -> Facts {
    let hosts = vec![Probe::Read(Box::new(expected_host(spec)))];
    let fresh = NewKeys { logins: vec!["ssh-ed25519 AAAA admin@desk".to_owned()], ..NewKeys::default() };
    Facts { hosts, fresh, nodes: vec![Probe::Absent; spec.nodes.len()], ..Facts::default() }
}

#[test]
fn cluster_file_with_each_key_of_a_service_opens_whole() {
    assert_eq!(Draft::parse(&file()).unwrap().text().parse::<toml::Table>(), file().parse::<toml::Table>());
    let whole = spec::Spec::parse(&file()).unwrap();
    for key in ["kind", "clients", "password", "data", "data-from"] {
        let without = Regex::new(&format!("(?m)^{key} = .*$")).unwrap().replace(&file(), "").into_owned();
        assert!(!spec::Spec::parse(&without).is_ok_and(|spec| spec == whole), "{key}");
    }
}

/// The paths on a volume, and the ids of the resources.
fn names(text: &str) -> BTreeSet<String> {
    let name = Regex::new(r#"/srv/[\w/.-]+|<(primitive|group|clone) id="[^"]+""#).unwrap();
    name.find_iter(text).map(|found| found.as_str().to_owned()).collect()
}

#[test]
fn services_keep_their_files_resources_and_directories() {
    let spec = Spec::parse(&file()).unwrap();
    let mut facts = empty_host(&spec);
    let passwords =
        spec::Spec::parse(&file()).unwrap().volumes.into_iter().filter_map(|volume| volume.service.password);
    facts.secrets.extend(passwords.map(|password| (password, "0".repeat(64))));
    let plan = plan(&spec, &facts);
    let mut written = BTreeMap::new();
    for step in plan.steps.iter().filter(|step| step.place == MachineId::Node(0)) {
        if let Job::Write { path, content: Input::Text(text), .. } = &step.job {
            written.insert(path.as_str(), text);
        }
    }

    let promised: BTreeMap<String, String> =
        serde_json::from_str(&released(RELEASE_0_4, "service-files.json")).unwrap();
    assert!(promised.len() > 10);
    // A path can move from a resource to the unit that it starts.
    let present: BTreeSet<String> = written.values().flat_map(|text| names(text)).collect();
    for (path, text) in &promised {
        assert!(written.contains_key(path.as_str()), "{path} is gone: {:?}", plan.checks);
        assert!(names(text).is_subset(&present), "{path}: {present:?}");
    }
}
