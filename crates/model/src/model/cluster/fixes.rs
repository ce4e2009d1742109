//! A fix in the form for the reader of this cluster, and only where it is safe.

use crate::model::cluster::reducer::Cluster;
use crate::model::values::fixes::Fix;

impl Cluster {
    /// A fix as text for the reader of this session.
    pub fn render(&self, fix: &Fix) -> String {
        fix.render(self.audience().reader)
    }

    /// The fix, or what must come before it, because it would start an old copy or rely on a refuted fence device.
    pub fn safe_fix(&self, fix: Fix) -> Fix {
        self.safe_for_fencing(self.safe_for_copies(fix))
    }
}
