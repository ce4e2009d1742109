//! Actions on a real cluster, by keys: the preview and the verdict must be correct, and nothing may be left over.
//!
//! One cluster serves all scenes, one after the other; a scene that fails does not hide the others.
#![expect(clippy::unwrap_used, clippy::disallowed_methods, clippy::print_stderr, reason = "a test with real processes")]

#[path = "actions/failures.rs"]
mod failures;
#[path = "actions/foresight.rs"]
mod foresight;
#[path = "actions/hand.rs"]
#[expect(dead_code, reason = "shared with the scenes on virtual machines")]
mod hand;
#[path = "cluster/lab.rs"]
#[expect(dead_code, reason = "shared with the scenes without actions")]
mod lab;
#[path = "actions/left.rs"]
mod left;
#[path = "actions/measure.rs"]
mod measure;
#[path = "actions/moves.rs"]
mod moves;
#[path = "actions/nodes.rs"]
mod nodes;
#[path = "actions/places.rs"]
mod places;
#[path = "actions/program.rs"]
mod program;
#[path = "cluster/scenes.rs"]
mod scenes;
#[path = "cluster/shown.rs"]
#[expect(dead_code, reason = "shared with the scenes without actions")]
mod shown;
#[path = "support/terminal.rs"]
#[expect(dead_code, reason = "shared with the tests of the demo")]
mod terminal;
#[path = "actions/trouble.rs"]
mod trouble;

use scenes::After::{AsBefore, Changed};
use scenes::Scene;

const SCENES: &[Scene] = &[
    ("failover of a group", AsBefore, moves::group),
    ("promotion on another node", AsBefore, moves::promoted_role),
    ("fencing needs the name of the node", Changed, nodes::fence),
    ("standby and online", AsBefore, nodes::standby),
    ("maintenance of a node, a resource, the cluster", AsBefore, nodes::maintenance),
    ("cleanup after a failure", Changed, failures::cleanup),
    ("a move blocked by a failed stop", AsBefore, failures::stop_fails),
    ("the target of a move fails", Changed, trouble::target_dies),
    ("the configuration changes before the confirmation", AsBefore, trouble::changed_meanwhile),
    ("connection lost during a command", Changed, trouble::connection_lost),
    ("connection lost during a command without effect", Changed, trouble::connection_lost_in_vain),
    ("hatui is killed during a move", AsBefore, trouble::killed),
    ("a node is lost, with the result of the what-if matrix", Changed, foresight::node_lost),
    ("rolling maintenance of one node", AsBefore, foresight::rolling),
    ("read-only mode has no actions", AsBefore, program::read_only),
    ("exit codes, and plan changes nothing", AsBefore, program::exit_codes),
    ("adopt, and a drift", AsBefore, program::adopt),
    ("actions of a haclient member and of a user with sudo", Changed, program::without_root),
];

#[test]
fn acting_on_a_real_cluster() {
    scenes::play(lab::NAMESPACES, SCENES, left::nothing, left::heal);
}

/// Measurements for BENCHMARKS.md; run by hand on an idle machine.
#[test]
#[ignore = "measures, and takes minutes"]
fn acting_is_measured() {
    let measures: &[Scene] = &[
        ("time to preview", AsBefore, measure::previews),
        ("accuracy of the stopwatch", AsBefore, measure::stopwatch),
    ];
    scenes::play(lab::NAMESPACES, measures, left::nothing, left::heal);
}
