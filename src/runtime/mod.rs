//! Event loop, connections, clock, terminal and files.
//!
//! The only layer that waits or reads a clock. It passes events to the app and performs the app's effects.
//!
//! - **One answer needs no watchers.** For `status`, `check` and `metrics`, one reader on each node runs the watchers'
//!   queries once, and takes further questions on the same channel (`reader.rs`). It reads again only while a problem
//!   may pass, or another node is late.
//! - **A query ends with its standard input** (`transport/lifeline.rs`), so that neither a timeout nor a killed hatui
//!   leaves a process.
//! - **An action never waits for a query**: each kind of command has its own ssh channels (`transport/lanes.rs`).
//! - **Files** are written on another thread (`state/writer.rs`), so that a hanging home directory does not stop the
//!   screen.
//! - **No confirmed step waits for the terminal** (`output_queue.rs`). A screen draws its next frame when the last one is taken.
//! - **A panic in a task** leaves the screen running; its report waits for the end (`crash.rs`).

mod appearance;
mod background;
mod backlog;
pub(crate) mod backoff;
pub(crate) mod backup_file;
mod client;
pub(crate) mod clock;
pub(crate) mod console;
pub(crate) mod crash;
pub(crate) mod demo_commands;
mod edit_input;
pub mod effects;
pub(crate) mod fleet;
pub(crate) mod headless;
pub(crate) mod history;
mod home;
pub(crate) mod input;
pub(crate) mod interrupts;
pub(crate) mod log_file;
pub(crate) mod logins;
pub(crate) mod members;
pub(crate) mod monitor_records;
mod node_command;
mod node_pool;
pub mod node_task;
mod numbered;
pub mod once;
pub(crate) mod outbox;
pub(crate) mod output_queue;
pub(crate) mod progress_line;
pub(crate) mod prompt;
pub(crate) mod provision;
pub(crate) mod reader;
pub(crate) mod record_files;
pub(crate) mod runs;
mod screen;
pub(crate) mod select;
pub(crate) mod start_folder;
pub mod state;
pub(crate) mod stream;
mod sudo_password;
pub mod terminal;
mod terminal_input;
mod unmarked_paste;
pub(crate) mod user_file;
mod user_program;

pub(crate) use appearance::{Environment, appearance_for};
pub(crate) use background::Background;
pub use background::{answer_history_from, answer_history_from_nodes, read_last_day};
pub use clock::Clock;
pub(crate) use home::{base_folder, home_dir, state_folder};
pub use node_pool::NodePool;
pub use provision::{EffectRunner, WizardEnding, scenario_from_spec};
pub(crate) use screen::{MonitorSession, run};

use crate::app::event::FaultOffer;
use crate::model::Text;
use crate::sim;

/// Converts the faults of the simulator for the app; the two modules are independent.
pub fn fault_offers(offers: &[sim::FaultMenuEntry]) -> Vec<FaultOffer> {
    let offer = |offer: &sim::FaultMenuEntry| FaultOffer {
        key: offer.key,
        description: Text::new(&offer.description),
        repairs: offer.fault.repairs,
    };
    offers.iter().map(offer).collect()
}
