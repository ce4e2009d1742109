//! A node that is up without its cluster stack, and the start of the stack.

use std::time::Duration;

use super::active_node;
use hatui_test_harness::lab::Lab;
use hatui_test_harness::screen::row_contains;

pub(super) fn without_stack(lab: &Lab) {
    let terminal = lab.start_monitor();
    terminal.wait_for("HEALTHY", 60);
    let other = super::other_node(lab, active_node(lab));
    super::shell(lab, other, "systemctl disable corosync pacemaker; sync");
    lab.run(&["power", "off", other]);
    terminal.wait("the fenced node, up again", Duration::from_mins(10), |screen| {
        assert!(!screen.contains("SPLIT"), "{screen}");
        screen.contains(&format!("{other} up, cluster stack not running"))
    });
    lab.run(&["exec", other, "systemctl", "enable", "corosync", "pacemaker"]);
    // The fix of the finding.
    lab.run(&["exec", other, "systemctl", "start", "corosync", "pacemaker"]);
    terminal.wait("HEALTHY again", Duration::from_mins(10), |screen| {
        screen.contains("HEALTHY") && row_contains(screen, other, "online")
    });
}
