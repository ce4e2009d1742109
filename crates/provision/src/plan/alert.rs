//! The program of the owner that Pacemaker calls for each fencing. DRBD calls it for a split brain, by the resource file.

use super::{Level, Planner, cib};
use crate::facts::PathContent;
use crate::model::tools::cib::CibXml;

pub(super) fn steps(planner: &mut Planner<'_>) {
    let program = planner.spec.failover.alert.as_ref();
    let change = cib::CibDiff::of(planner, "alert", cib::part(program.map(|path| alerts(path))));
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
        if planner.machines[index].paths.get(program) != Some(&PathContent::Program) {
            let what = format!("{program} is no program here: no alert is sent from this node");
            planner.check(Level::Warning, Some(&node.name), what, "install it, so that root and hacluster can run it");
        }
    }
    change.add(planner, "the alert");
    change.record(planner);
}

fn alerts(path: &str) -> CibXml {
    let select = CibXml::new("select").child(CibXml::new("select_fencing"));
    CibXml::new("alerts").child(CibXml::with_id("alert", "hatui.alert").attribute("path", path).child(select))
}
