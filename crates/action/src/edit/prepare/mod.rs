//! From the request for a change of the configuration to its patches, and what an undo needs later.
//!
//! `EditRequest` → `PreparedEdit` → `Intent::Edit` → `edit/plan.rs` → an ordinary `ActionPlan`.

pub mod cluster_file;
mod kept;
mod members;
mod prepared;
mod record;
mod records;
mod request;
mod restore;
mod transplant;
mod undo;
mod verifications;
mod watchdog;

pub(crate) use kept::is_maintenance_setting;
pub use prepared::PreparedEdit;
pub(crate) use prepared::StopMeans;
pub use record::{EditRecord, PatchResult};
pub use records::{EditRecords, StoredChanges};
pub use request::EditIntent;
pub use request::{EditNeed, EditRequest, LocalAnswer, LocalQuestion, Unprepared};
pub(crate) use restore::{RestoreRequest, RestoreScope};
pub(crate) use undo::UndoRequest;
