//! The released forms of the items of `observe` that have changed.

mod decode;

pub use decode::Decoded;

pub use crate::model::Observation;
pub use crate::observe::connection_error as connection_trouble;
pub use crate::observe::read_permission_hint as permit_reading;
pub use crate::observe::tool_error as tool_trouble;
