//! The operations in the status section of the CIB. `crm_mon` omits those of offline nodes, and the exit reason of a probe.

use super::read_cib_piece;
use crate::model::cluster::failure_details::RecordedOperations;
use crate::model::tools::pacemaker::quotations::LogKey;
use crate::model::{NodeName, ResourceId, Text};

/// Reads the output of `cibadmin -Q`; `None`: it is unreadable.
pub fn read_recorded_operations(output: &[u8]) -> Option<RecordedOperations> {
    let document = read_cib_piece(output, &["cib"]).ok()?;
    let mut recorded = RecordedOperations::default();
    for state in document.root().all("node_state") {
        let node = NodeName::new(state.get("uname"));
        let operations = state.all("lrm_rsc_op");
        let times = operations.iter().filter_map(|operation| operation.get("last-rc-change").parse::<u64>().ok());
        recorded.last.extend(times.max().map(|last| (node.clone(), last)));

        for operation in operations.iter().filter(|operation| !operation.get("exit-reason").is_empty()) {
            let key = LogKey::of_resource(&ResourceId::new(operation.parent()?.id()), &node);
            recorded.exit_reasons.insert(key, Text::new(operation.get("exit-reason")));
        }
    }
    Some(recorded)
}
