//! The program of the owner that Pacemaker calls for each fencing. DRBD calls it for a split brain, by the resource file.

use super::{Level, Planner, cib};
use crate::provision::facts::PathContent;

pub(super) fn steps(planner: &mut Planner<'_>) {
    let program = planner.spec.failover.alert.as_ref();
    let alert = |path| {
        format!(
            "<alerts>\n<alert id=\"hatui.alert\" path=\"{path}\">\n<select>\n<select_fencing/>\n</select>\n</alert>\n</alerts>\n"
        )
    };
    let change = cib::CibDiff::of(
        planner,
        "alert",
        format!("<configuration>\n{}</configuration>\n", program.map(alert).unwrap_or_default()),
    );
    let Some(program) = program else {
        change.delete(planner, false);
        if change.is_due() {
            planner.barrier();
        }
        for index in planner.spec.node_indexes() {
            planner.remove(index, &[change.path()]);
        }
        return;
    };
    for (index, node) in planner.spec.nodes.iter().enumerate() {
        if planner.machines[index].details.paths.get(program) != Some(&PathContent::Program) {
            let what = format!("{program} is no program here: no alert is sent from this node");
            planner.check(Level::Warning, Some(&node.name), what, "install it, so that root and hacluster can run it");
        }
    }
    change.add(planner, "the alert");
    change.record(planner);
}
