//! A change of the configuration, from its command to its patch. `syntax/edit` reads the command, and `action/catalog/edit.rs` makes the plan.
//!
//! | part | step |
//! |---|---|
//! | `apply` | commands and a CIB → a new CIB, or refusals. `pairs.rs` decides where a value is written, `references.rs` what goes with a deleted element |
//! | `prepare` | a request → what must be read first, then the patch and its record: `Intent::Edit`. `restore.rs` makes the new CIB from a backup in place of commands |
//! | `validation` | the agents' own check of new parameters |
//! | `action_record` | what `edits.jsonl` stores of an ended action: its result and its undo |
//!
//! - **One `CibEdit`** (`model/tools/cib/edit`) gives the patch and the undo. The copy of the preview and the cluster get the same patch, on
//!   standard input. It names the next epoch as its target, so Pacemaker itself refuses it after another change.
//! - **An undo is one more change**: the inverse, applied to the present configuration.
//! - **A change is stored before it is sent** (`edits.jsonl`), without secrets. If its result is lost, the configuration tells it.
//! - `session/actions/edit` gets what a request still needs: the CIB, metadata, a file, a secret.

pub mod action_record;
pub mod apply;
pub mod prepare;
pub mod validation;
