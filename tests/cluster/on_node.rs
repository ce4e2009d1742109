//! hatui on the serving node: started in the service's folder, and with a full disk.

use hatui_test_harness::lab::{Lab, NODES, RECORDS_PAIR};

pub(super) fn move_is_completed() {
    let lab = Lab::up(RECORDS_PAIR, env!("CARGO_BIN_EXE_hatui"));
    let serves = |node: &str| lab.run(&["exec", node, "crm_resource", "--locate", "-r", "web-ip"]).contains(node);
    let [from, to] = if serves(NODES[0]) { [NODES[0], NODES[1]] } else { [NODES[1], NODES[0]] };
    let program = std::fs::File::open(env!("CARGO_BIN_EXE_hatui")).unwrap();
    lab.exec_with_stdin(from, &["install", "/dev/stdin", "/run/hatui"], program.into());
    let on_volume = |script: &str| {
        let output = lab.output(&["exec", from, "sh", "-c", &format!("cd /srv/store; exec 2>&1; {script}")]);
        String::from_utf8_lossy(&output.stdout).into_owned()
    };

    let saved = on_volume("/run/hatui config backup saved.xml --wait 60; cat /srv/store/saved.xml");
    assert!(saved.contains("<configuration>"), "{saved}");
    let preview = on_volume(&format!("/run/hatui plan resource move web {to} --wait 60; true"));
    assert!(preview.contains("hatui or its shell uses /srv/store") && !preview.contains("hatui (pid"), "{preview}");

    on_volume("mkdir /run/full && mount -t tmpfs -o size=16k full /run/full && cat /dev/zero >/run/full/zeros");
    let result = on_volume(&format!("XDG_STATE_HOME=/run/full exec /run/hatui resource move web {to} --yes --wait 60"));
    assert!(serves(to) && result.contains("free some space"), "{result}");
}
