//! The released forms of the items that have changed.

pub(crate) mod in_skeleton {
    pub use crate::skeleton::parse_bool as truth;
}
