//! The panes of a large cluster: what is wrong comes first, and the rest is folded.

use std::sync::Arc;
use std::time::Duration;

use hatui_app::app::{App, Pane, Subject};
use hatui_app::text::Key;
use hatui_model::model::reports::observation::Observed;
use hatui_model::model::{Group, Item, NodeName, PacemakerStatus, Primitive, ResourceId, Role};

use crate::support::scenes::press;
use crate::support::situations::named;

const GROUPS: usize = 40;
const STOPPED: usize = 5;

fn group(number: usize) -> Item {
    let mut member = Primitive::named(&format!("member-{number}"), "ocf:heartbeat:Dummy");
    if number < GROUPS - STOPPED {
        member.role = Role::Started;
        member.on = vec![NodeName::new("ha-node-1")];
    }
    let id = ResourceId::new(&format!("group-{number}"));
    Item::Group(Group { id, members: vec![member], managed: Some(true), disabled: Some(false), maintenance: None })
}

/// The last groups are stopped, and the cause is that the cluster has no fence device.
fn large_cluster() -> App {
    let mut situation = named("three nodes, healthy");
    let source = situation.cluster.state().status.clone().unwrap();
    let status = Arc::new(PacemakerStatus { resources: (0..GROUPS).map(group).collect(), ..(*source).clone() });
    for node in ["ha-node-1", "ha-node-2", "ha-node-3"] {
        situation.observe(node, [Observed::Pacemaker(Arc::clone(&status))]);
    }
    // A stop is a finding only after the time that a move takes.
    situation.now = situation.now + Duration::from_secs(3);
    situation.cluster.refresh(situation.now);
    situation.app()
}

#[test]
fn stopped_resources_come_first_and_a_folded_branch_opens() {
    let mut app = large_cluster();
    let rows = app.rows(Pane::Resources);
    assert!(matches!(&rows[0].subject, Subject::Resource(path) if path.id.as_str() == "group-35"), "{:?}", rows[0]);
    assert_eq!(rows.len(), GROUPS);
    press(&mut app, &[Key::Char('2'), Key::Right]);
    assert_eq!(app.rows(Pane::Resources).len(), GROUPS + 1);
    press(&mut app, &[Key::Left]);
    assert_eq!(app.rows(Pane::Resources).len(), GROUPS);
}

#[test]
fn consequences_are_folded_under_their_cause_until_it_is_opened() {
    let mut app = large_cluster();
    let rows = app.rows(Pane::Findings);
    assert!(matches!(&rows[0].subject, Subject::Finding(key) if key.rule.id() == "no-fence-device"), "{rows:?}");
    press(&mut app, &[Key::Char('6'), Key::Right]);
    assert_eq!(app.rows(Pane::Findings).len(), rows.len() + STOPPED);
}
