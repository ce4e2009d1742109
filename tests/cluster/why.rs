//! `hatui why` compared with the scores of `crm_simulate` and with `crm_resource --why`, and `hatui logs`.

use hatui_test_harness::lab::{Lab, NODES};

/// The score of a node for a primitive in the output of `crm_simulate -s`: the last one counts.
fn score<'t>(output: &'t str, primitive: &str, node: &str) -> Option<&'t str> {
    let prefix = format!(": {primitive} allocation score on {node}: ");
    output.lines().rev().find_map(|line| Some(line.split_once(&prefix)?.1))
}

pub(super) fn scores_match_scheduler(lab: &Lab) {
    let scores = lab.run(&["exec", NODES[0], "crm_simulate", "-sL"]);
    for resource in ["web", "batch"] {
        let (code, json) = lab.run_hatui(&["why", "--json", resource, "-n", NODES[0]]);
        let why: serde_json::Value = serde_json::from_str(&json).unwrap_or_default();
        let nodes = why["nodes"].as_array().map_or(&[][..], Vec::as_slice);
        assert_eq!((code, nodes.len()), (0, NODES.len()), "{json}");
        for place in nodes {
            let [node, about, standing] = ["node", "about", "standing"].map(|key| place[key].as_str().unwrap());
            let wanted = score(&scores, about, node);
            assert!(wanted.is_some() && place["score"].as_str() == wanted, "{about} on {node}: {wanted:?}\n{json}");
            let output = lab.run(&["exec", node, "crm_resource", "--why", "-r", resource, "-N", node]);
            assert_eq!(standing == "runs", output.contains(" is running on "), "{output}\n{json}");
        }
    }
}

pub(super) fn logs(lab: &Lab) {
    let line =
        "$(date '+%b %d %T.000') ha-node-1 pacemaker-fenced    [1] (log_op) \twarning: agent failed: passwd=hunter2";
    lab.run(&["exec", NODES[0], "sh", "-c", &format!("echo \"{line}\" >>/var/log/pacemaker/pacemaker.log")]);
    let (_, text) = lab.run_hatui(&["logs", NODES[0], "-n", NODES[0]]);
    assert!(text.contains("agent failed: passwd=") && !text.contains("hunter2"), "{text}");
}
