//! The released forms of the items of `report` that have changed.

mod of_app;
mod provision;

pub use of_app::*;
pub use provision::*;

pub use crate::report::JsonError as Failed;
pub use crate::report::failover_test_json as proof_json;
pub use crate::report::failover_test_text as proof_text;
