//! The released forms of the items of `transport` that have changed.

pub use crate::transport::NoSuchFault as Broken;
