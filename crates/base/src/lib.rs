//! What all other crates of hatui share: the types on the way to a node, secrets, the files that people write, and steps with an undo.
//!
//! Begin with [`wire`]: each command is an `Argv`, and each answer an `Output`.
//!
//! - **Commands are lists of arguments.** A script gets its data as arguments or as input, and the transport quotes them for ssh.
//! - **[`secrets`] has all rules for secrets.** The known values belong to the process, and only that module makes an `Outgoing`.
//!   `secrets::Exception` names what must stay whole.
//! - **A command that may have run is never repeated blindly** ([`steps`]).
//!
//! This crate is a part of `hatui`, and promises nothing by itself.
#![allow(missing_docs, reason = "most items are public only for the other crates of hatui")]

pub mod format;
pub mod input;
pub mod secrets;
pub mod spelling;
pub mod steps;
pub mod wire;
