//! Previews whose truth depends on DRBD in the kernel.

use std::time::Duration;

use hatui_test_harness::lab::Lab;

use super::outage::hatui;
use super::{active_node, other_node, shell, until};

pub(super) fn service_moves_back(lab: &Lab) {
    let preferred = active_node(lab);
    hatui(lab, 0, &["run", "--yes", "constraint location web prefers", &format!("{preferred}=5000")]);
    hatui(lab, 0, &["run", "--yes", "node standby", preferred]);

    let preview = hatui(lab, 0, &["plan", "node online", preferred]);
    eprintln!("{preview}");
    assert!(preview.contains(&format!("web interrupted after the resync of store: moves to {preferred}")));

    let text = hatui(lab, 0, &["run", "--yes", "node online", preferred]);
    eprintln!("{text}");
    assert!(text.contains("still to come") || active_node(lab) == preferred);
    until("the move back", Duration::from_mins(3), || {
        lab.output(&["exec", preferred, "mountpoint", "/srv/store"]).status.success()
    });
    lab.run(&["settle", "60"]);
    hatui(lab, 0, &["run", "--yes", "undo"]);
}

pub(super) fn held_volume_gets_its_node_fenced(lab: &Lab) {
    let active = active_node(lab);
    hatui(lab, 0, &["run", "--yes", "resource stop web"]);
    shell(lab, active, "mount /dev/drbd0 /mnt");

    let cause = "store is mounted at /mnt outside Pacemaker";
    assert!(hatui(lab, 2, &["what-if", "reboot", active]).contains(cause));
    assert!(hatui(lab, 2, &["run", "--yes", "node standby", active]).contains(cause));
    let text = hatui(lab, 1, &["run", "--yes", "--confirm", &format!("fence:{active}"), "node standby", active]);
    eprintln!("{text}");
    assert!(std::fs::read_to_string(lab.directory.join("log/power.log")).unwrap().contains(": asked"));

    let restore = format!("crm_attribute -N {active} -n standby -D; crm_resource -r web --meta -d target-role");
    shell(lab, other_node(lab, active), &restore);
}

/// It ends with a split brain.
pub(super) fn old_copy_loses_a_write(lab: &Lab) {
    let active = active_node(lab);
    let old = other_node(lab, active);
    for node in lab.nodes {
        shell(lab, node, "sed -i /fenc/d /etc/drbd.d/store.res; drbdadm adjust store");
    }
    hatui(lab, 0, &["run", "--yes", "node standby", old]);
    shell(lab, active, "touch /srv/store/last; sync");
    lab.run(&["fence-fault", active, "noboot"]);
    shell(lab, old, &format!("stonith_admin --fence {active}"));
    lab.run(&["settle", "60"]);

    assert!(hatui(lab, 2, &["run", "--yes", "node online", old]).contains("data may be lost"));
    eprintln!("{}", hatui(lab, 0, &["run", "--yes", "--confirm", "data-loss:store", "node online", old]));
    shell(lab, old, "mountpoint /srv/store; test ! -e /srv/store/last");
}
