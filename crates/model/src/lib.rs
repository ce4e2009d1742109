//! The state of a cluster: [`observe`] turns what the nodes print into observations, and [`model`] combines and judges them.
//!
//! Begin with `model/cluster/reducer.rs`. The table in [`model`] says which file answers which question. The model does not use the parsers'
//! types, because formats change and meanings do not.
//!
//! - **A state is sound only if its table says so** (`observe/values`). Any other word reaches the model, its pane and a finding; an
//!   unknown field does not.
//! - **A yes is a `Claim`** (`model/values/claim`): a fixed list of conditions, each with its evidence. Only it prints the word, with its limits,
//!   and gives the exit code. A condition without evidence withholds the word. A `Verdict` is a claim in one word.
//! - **Text from a node is cleaned where it enters.** `model::Text` removes control characters; free text becomes one by `Text::foreign`.
//!   Only a whole CIB is parsed with its secrets, and no accessor returns one.
//! - **A gap in the data is read from the nodes** (`model/cluster/event_log/gaps.rs`). The backlog after it gives no event and no downtime. Its
//!   events come from the next status, and its outages are ranges until the history tells them.
//! - **"Serves" has one definition** (`model/tools/pacemaker/serving.rs`). Forecast, verdict, stopwatch, `check` and metrics ask it; the history
//!   shares its shapes. Which nodes are lost is decided beside it (`model/cluster/absence.rs`), because Pacemaker can be late.
//! - **The copies of databases have one notion** (`model/tools/copies`), which DRBD shares only for display. An agent's profile says what it
//!   publishes, how its instance is asked and what it needs after a crash. DRBD has its own states and rules, because only it reports
//!   connections, resyncs and generations. A change of a database is safe only if its profile lists it (`model/cluster/copies/changes.rs`).
//! - **Votes are counted as each survivor counts them** (`model/cluster/votes.rs`), because each node has its own connection to the quorum device.
//! - **A fence device has one state for each node** (`model/tools/fencing/evidence.rs`): verified, refuted, or not verified. No test of hatui
//!   ends in a fencing through a device that is not verified, and no fix starts or uses a refuted one. What hatui knows of a platform is a
//!   row of `model/tools/fencing/platforms.rs`.
//! - **Evidence comes before rules.** Where no rule explains something, hatui quotes the cluster's logs and checkers
//!   (`model/cluster/findings/errors.rs`). An operation is quoted by what its own run wrote, less what a good run writes
//!   (`model/tools/pacemaker/quotations.rs`).
//! - **The nodes can contradict the cluster** (`model/cluster/tables`). Previews and fixes ask `model/cluster/returns.rs` before they bring a node back.
//! - **One check decides whether a change ends hatui** (`model/cluster/own_host.rs`).
//! - **An obstacle has one fix** (`model/cluster/obstacles.rs`). A fix names hatui's own commands with `own![…]`, so that the shell and the screen
//!   each get a form that runs there; `shell![…]` names a command that only a shell has. Text becomes a fix only by `Fix::advice` or
//!   within `fix![…]`. Errors, provisioning and a few pages write their fixes as plain text.
//! - **An agent is a row of `model/tools/known_agents`, and a rule one of `model/cluster/findings/rules.rs`.** Other code asks for a column, and has no
//!   list of names. Forecasts and findings share what follows from an agent's parameters (`model/tools/chain`).
//!
//! This crate is a part of `hatui`, and promises nothing by itself.
#![allow(missing_docs, reason = "most items are public only for the other crates of hatui")]

use hatui_base::{secrets, wire};

pub mod model;
pub mod observe;
