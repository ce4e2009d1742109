//! A Remote node, on which Pacemaker's tools run only if nobody else can answer.

use hatui_test_harness::lab::{Lab, NODES, PAIR_AND_REMOTE};

use crate::own_lab::{configure, wait_until_idle};

const CONNECTION: &str = "<configuration><resources>\
    <primitive id='ha-node-3' class='ocf' provider='pacemaker' type='remote'/></resources></configuration>";

/// Puts a script in front of each tool, which notes its calls.
const NOTE_CALLS: &str = r#"cd /usr/sbin && mkdir real && : >/run/calls && for tool in crm_mon crm_node cibadmin crm_simulate; do
  mv $tool real/ && printf '#!/bin/sh\necho $0 >>/run/calls; exec /usr/sbin/real/%s "$@"\n' $tool >$tool && chmod 755 $tool
done"#;

pub(super) fn is_left_alone() {
    let lab = Lab::up(PAIR_AND_REMOTE, env!("CARGO_BIN_EXE_hatui"));
    lab.expect_gaps();
    configure(&lab, CONNECTION);
    wait_until_idle(&lab, None);
    lab.run(&["exec", NODES[2], "sh", "-c", NOTE_CALLS]);
    let calls = || lab.run(&["exec", NODES[2], "cat", "/run/calls"]);

    for command in [&["status"][..], &["why", NODES[2]]] {
        let (code, text) = lab.run_hatui(&[command, &["-n", &NODES.join(",")]].concat());
        assert!(code < 2 && text.contains(NODES[2]), "exit {code}\n{text}");
    }
    assert_eq!(calls(), "");

    let (_, text) = lab.run_hatui(&["status", "-n", NODES[2]]);
    assert!(text.contains("source: ha-node-3") && calls().contains("crm_mon"), "{text}");
}
