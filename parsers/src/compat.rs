//! The public names of release 0.1.0 that have changed. Each public module re-exports its part of them.

pub(crate) mod skeleton {
    pub use crate::skeleton::parse_bool as truth;
}
