//! The tests that mostly compute: the library on recorded output, on the simulators, and compared with the real tools.
#![expect(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::disallowed_methods,
    reason = "tests use real files, clocks and processes, and end at what they cannot set up"
)]

mod action_laws;
mod action_screens;
mod agents;
mod agreement;
mod awaited_phrases;
mod causes;
mod chains;
mod changes;
mod cib_model;
mod claims;
mod clicks;
mod command_help;
mod command_syntax;
mod config_pages;
mod databases;
mod docs;
mod drbd_quorum;
mod drill;
mod edit_syntax;
mod executions;
mod explanation;
mod failover;
mod feed_throttling;
mod feeds;
mod fence_evidence;
mod fencing;
mod findings;
mod first_line;
mod folding;
mod forecast;
mod gap_laws;
mod history_page;
mod keys;
mod layers;
mod leftovers;
mod limits;
mod log_wordings;
mod logs;
mod machines;
mod navigation;
mod node_identity;
mod node_programs;
mod obstacles;
mod open_incident;
mod ordinary_states;
mod outage_laws;
mod pages;
mod patching;
mod planned_stop;
mod plans;
mod previews;
mod printed_commands;
mod provision;
mod provision_properties;
mod queries;
mod read_only;
mod repeated_reading;
mod report;
mod run_laws;
mod sandbox;
mod screens;
mod session;
mod sizes_and_dialogs;
mod split_brain;
mod stack;
mod stage;
mod stage_laws;
mod standby;
mod status_height;
mod steps;
mod support;
mod text_is_harmless;
mod times;
mod two_operators;
mod undo_conflicts;
mod undo_list;
mod vocabulary;
mod whatif;
mod why;
mod wizard;
