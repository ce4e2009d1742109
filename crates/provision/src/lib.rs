//! Builds and repairs clusters: the file that describes one, what the machines report, and the plan that leads there.
//!
//! `plan(spec, facts)` is a pure function. The first set-up, a resumed one, a repair and a search for differences are the same
//! call with other facts. `apply` runs the steps of the first phase that has any, reads the machines again, and plans again,
//! until nothing is left to do.
//!
//! `Draft` (the cluster file) → `Spec` (checked); `Facts` (the reports) → `Inventory` (parsed once); both → `Planner` →
//! `Plan`; a `ProvisionSession` runs it.
//!
//! Planning:
//!
//! - **Unknown is a value.** What a machine could not read is a `Gap`, and `plan/gaps.rs` reports each before any task
//!   begins.
//! - **One check for all entrances.** The wizards, the cluster file and the answers file all fill a `Draft`, so a rule
//!   about a value belongs in `spec/`, and one that needs the machines in the planner.
//! - **Things are known by identity**, not by name or position (`plan/identity.rs`, `spec/origin.rs`).
//! - **The CIB is merged three ways** (`plan/cib.rs`): only what hatui configured is ever deleted. An adopted cluster
//!   is only read (`adopt.rs`); a completion adds to it what its findings name (`plan/complete.rs`).
//! - **Only the forecast says "no downtime"** (`plan/forecast.rs`). Its answer is one more fact.
//! - **Which DRBD copies are good** follows from the reports, not from the model (`plan/storage/checks.rs`).
//! - **A ready service only describes itself** (`kinds.rs`). `plan/service` plans it, with the steps that any unit with
//!   `data` gets.
//! - **What depends on the operating system** is in `os.rs`. `medium.rs` tells the system of a machine that is still to
//!   be made.
//! - **Whether a release has ended** is a fact like any other: the answer of its mirror (`os/mirror.sh`,
//!   `plan/mirror.rs`).
//!
//! Running:
//!
//! - **State machines without I/O**: `session.rs`, `apply.rs` and `failover_test.rs`. The command line and the wizard
//!   only draw them.
//! - **The confirmed plan is the limit.** What a step destroys is derived from its job (`effect.rs`). A later plan of
//!   the run may add nothing of that kind, and no downtime (`apply/consent.rs`).
//! - **On a machine** one step runs at a time, through `step.sh`, and to its end even if hatui is killed. Only the wait for a resync
//!   runs beside others.
//! - **Disks** are written by `Job::Erase` only. One that is not blank needs a permission that names its content
//!   (`erase.rs`).
//! - **Read-only** is decided where the machines are opened (`runtime/provision/access.rs`).
//!
//! Begin with `example.toml` and `plan`.
//!
//! - **The confirmed plan is the limit.** A later plan of a run may destroy nothing more, and add no downtime.
//! - **`provision complete` is a third planner**, beside those for own and adopted clusters. Its `Spec` is the running cluster plus the
//!   answers. It merges into the CIB as provisioning does, not by the patches of edits, because each change must be judged after the
//!   probes of the one before.
//! - **A completion has no list of dangers.** The findings of the set-up run on the planned cluster, and a part that brings harm is planned
//!   away (`provision/plan/complete/review.rs`).
//!
//! This crate is a part of `hatui`, and promises nothing by itself.
#![allow(missing_docs, reason = "most items are public only for the other crates of hatui")]

mod adopt;
mod apply;
pub mod completion;
pub mod draft;
mod drbd_ways;
mod effect;
mod erase;
pub(crate) mod facts;
pub mod failover_test;
pub mod first_login;
mod inventory;
mod job;
mod kinds;
mod medium;
mod os;
mod plain_secrets;
pub(crate) mod plan;
pub mod platforms;
mod pool;
mod session;
pub mod signature;
pub mod spec;
pub mod survey;
mod unplanned;
mod untested;

use hatui_action::{action, forecast, sequence, situation};
use hatui_base::{format, input, steps, wire};
use hatui_model::{model, observe};

pub use adopt::adoption_obstacle;
pub use adopt::{describe_cluster, describe_cluster_hiding};
pub use apply::{Apply, ApplyOrder, ApplyOutcome, EndedStep, PlanFn};
use draft::PackagesDraft;
use draft::{CorosyncDraft, FenceDraft, SbdDraft};
pub use drbd_ways::DrbdWay;
pub use effect::StepEffect;
pub use erase::Erasure;
pub use facts::{
    Address, Disk, Domain, Drbd, DrbdCopy, Facts, File, FileRights, Host, KeyPair, Machine, NewKeys, Probe, Unit,
    facts_argv, host_argv, read_host, read_machine,
};
pub use job::{ExpectedDisk, Input, Job, MachineId, step_argv};
pub use medium::Medium;
pub use medium::is_image;
pub use os::install_hint;
pub use plain_secrets::without_plain_secrets;
use plan::is_recorded;
pub use plan::{BESIDE_RUN, LockSite, Request, Task, Workstation, refused_values};
pub use plan::{
    Check, Level, Phase, Plan, PlanState, Section, Step, complete, destroy, expected_host, fencing, forecast_steps,
    host_key, is_new_machine, is_tested, plan, plan_erasing, record_failover_test, removal, repair, replace,
};
pub use session::{ProvisionSession, SessionEvent, SessionGoal, SessionOrder, SessionStage};
use spec::{Filesystem, Machines, Module, ModuleSource, Sbd};
pub use untested::untested_routes;

/// A commented cluster file.
pub const EXAMPLE: &str = include_str!("example.toml");
