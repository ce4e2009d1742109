//! From the request for a change of the configuration to its patches, and what an undo needs later.
//!
//! `EditRequest` → `PreparedEdit` → `Intent::Edit` → `edit/plan.rs` → an ordinary `ActionPlan`.

pub(crate) mod cluster_file;
mod kept;
mod members;
mod prepared;
mod record;
mod records;
mod request;
mod restore;
mod transplant;
mod undo;
mod watchdog;

pub(crate) use kept::is_maintenance_setting;
pub(crate) use prepared::PreparedEdit;
pub(crate) use record::{EditRecord, PatchResult};
pub(crate) use records::{EditRecords, StoredChanges};
pub(crate) use request::EditIntent;
pub(crate) use request::{EditNeed, EditRequest, LocalAnswer, LocalQuestion, Unprepared};
pub(crate) use restore::{RestoreRequest, RestoreScope};
pub(crate) use undo::UndoRequest;
