//! A program that parses a cluster file and plans, with released items alone.

use std::sync::Arc;

use hatui::provision::{
    Draft, Facts, FailoverTest, NewKeys, Probe, Spec, TestPart, expected_host, facts_argv, plan, plan_erasing,
};
use hatui::report::provision_text;
use hatui::wire::Stamp;
use hatui::wizard::{Wizard, WizardEffect, WizardEvent};

use crate::{RELEASE_0_3, released};

const PROXY: &str = "http://proxy.example.org:3128";

fn file() -> String {
    released(RELEASE_0_3, "init.toml")
}

/// A libvirt host that has none of the machines yet.
pub(crate) fn empty_host(spec: &Spec) -> Facts {
    let hosts = vec![Probe::Read(Box::new(expected_host(spec)))];
    let fresh = NewKeys { logins: vec!["ssh-ed25519 AAAA admin@desk".to_owned()], ..NewKeys::default() };
    Facts { hosts, fresh, nodes: vec![Probe::Absent; spec.nodes.len()], ..Facts::default() }
}

#[test]
fn changed_spec_keeps_what_it_has_no_field_for() {
    let text = format!("{}\n[packages]\nproxy = '{PROXY}'", file());
    assert_eq!(Draft::parse(&text).unwrap_err().key, "packages");
    let mut spec = Spec::parse(&text).unwrap();
    let mount = core::mem::replace(&mut spec.volumes[0].mount, "/srv/changed".to_owned());
    assert_eq!(spec, Spec::parse(&text.replace(&mount, "/srv/changed")).unwrap());

    let facts = empty_host(&spec);
    let steps = provision_text(&spec, &facts, &plan(&spec, &facts));
    assert!(steps.contains("/srv/changed") && steps.contains(PROXY), "{steps}");
    assert!(facts_argv("nonce", Some(&spec)).as_slice().contains(&format!("HATUI_PROXY={PROXY}")));

    let test = FailoverTest::new(Arc::new(spec.clone()), facts, &TestPart::ALL, Stamp::from_secs(1));
    assert_eq!(*test.volume(), spec.volumes[0]);
}

#[test]
fn wizard_asks_for_the_machines_of_a_released_draft() {
    let draft = Draft::parse(&file()).unwrap();
    let spec = Spec::of(&draft).unwrap();
    assert_eq!(draft.services[0].address, spec.volumes[0].service.address.map(|address| address.to_string()));

    let mut wizard = Wizard::resume(draft, "cluster.toml".to_owned(), Arc::new(plan_erasing));
    let effects = wizard.update(WizardEvent::Tick, Stamp::from_secs(1));
    assert!(matches!(&effects[..], [WizardEffect::Read { spec: read, .. }] if **read == spec), "{effects:?}");
}
