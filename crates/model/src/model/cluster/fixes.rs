//! A fix in the form for the reader of this cluster, and only where it is safe.

use crate::model::cluster::reducer::Cluster;
use crate::model::values::fixes::{Fix, Premise};

impl Cluster {
    /// A fix as text for the reader of this session. It names commands of the palette, because a key would act on the subject
    /// of the page.
    pub fn render(&self, fix: &Fix) -> String {
        self.with_checked_premises(fix).without_keys().render(self.audience().reader)
    }

    /// The fix for a lack of nodes, such as "another node". In a split, all of them may be running.
    pub fn bring_online_first(&self, nodes: &str) -> Fix {
        self.with_checked_premises(&Fix::advice(format!("bring {nodes} online first")).implying(Premise::NodeIsStopped))
    }

    /// The fix, or what must come before it, because it would start an old copy or rely on a refuted fence device.
    pub fn safe_fix(&self, fix: Fix) -> Fix {
        self.with_checked_premises(&self.safe_for_fencing(self.safe_for_copies(fix)))
    }
}
