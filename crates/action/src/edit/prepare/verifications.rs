//! The fence devices that an edit leaves without their verification.

use crate::model::Cluster;
use crate::model::tools::cib::CibDocument;
use crate::observe::configuration_of;
use crate::situation::remark::{Remark, RemarkLevel};

/// A warning for each, because Pacemaker uses the device at once.
pub(super) fn warnings(old: &CibDocument, new: &CibDocument, cluster: &Cluster) -> Vec<Remark> {
    let mut warnings = Vec::new();
    for device in cluster.ended_verifications(&configuration_of(old), &configuration_of(new)) {
        let message = format!("after this change, {}", device.description());
        warnings.push(Remark::new(RemarkLevel::Warn, message).help(device.fix()));
    }
    warnings
}
