//! Whether writes wait for the fencing of a lost node.

use crate::model::cluster::reducer::Cluster;
use crate::model::values::claim::WritePause;
use crate::model::values::ids::NodeName;

impl Cluster {
    /// The pause if these nodes fail or are fenced.
    pub fn write_pause(&self, lost: &[NodeName]) -> Option<WritePause> {
        let mut pause = WritePause { volumes: Vec::new(), until_fenced: Vec::new(), is_certain: true };
        for replica in &self.state().replicas {
            for primary in replica.primaries().filter(|primary| !lost.contains(primary)) {
                let suspends = replica.suspends_for_fencing(primary);
                if suspends == Some(false) {
                    continue;
                }
                for peer in lost.iter().filter(|peer| replica.must_fence(primary, peer)) {
                    pause.volumes.push(replica.name.clone());
                    pause.until_fenced.push(peer.clone());
                    pause.is_certain &= suspends.is_some();
                }
            }
        }
        pause.volumes.dedup();
        pause.until_fenced.sort();
        pause.until_fenced.dedup();
        (!pause.volumes.is_empty()).then_some(pause)
    }
}
