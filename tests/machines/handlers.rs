//! The fence handlers of DRBD: on Debian 13 they do not work with its Pacemaker, and the next failover would hang.

use std::time::Duration;

use hatui_test_harness::lab::Lab;

/// Applies the fix where hatui reports broken handlers; the power cut afterwards shows that it works.
pub(super) fn fix_fence_handlers(lab: &Lab) {
    let terminal = lab.start_monitor();
    // The DRBD configuration is read once a minute.
    let hangs = "next failover will hang";
    let is_old = lab.run(&["exec", "ha-node-1", "cat", "/etc/debian_version"]).starts_with("12");
    if !is_old {
        terminal.wait(hangs, Duration::from_mins(3), |screen| screen.contains("CRITICAL") && screen.contains(hangs));
        for node in lab.nodes {
            // A fencing takes 5 s here. After a much longer wait the fenced node is back first, and gets the service again.
            let handler = "s|crm-fence-peer.sh\"|crm-fence-peer.sh --timeout 15\"|";
            lab.run(&["exec", node, "sed", "-i", handler, "/etc/drbd.d/store.res"]);
            lab.run(&["exec", node, "drbdadm", "adjust", "store"]);
        }
    }
    terminal.wait("healthy", Duration::from_mins(3), |screen| screen.contains("HEALTHY") && !screen.contains(hangs));
}
