//! What Pacemaker reports: nodes, resources, constraints, agents and simulations.

pub mod agents;
pub(super) mod config;
pub mod failure_details;
pub(super) mod guests;
pub mod locations;
pub(super) mod member;
pub(super) mod options;
mod outlook;
pub(super) mod placement_rules;
pub(crate) mod program_lines;
pub mod quotations;
pub(super) mod resource;
pub(super) mod resource_index;
pub(super) mod restrictions;
pub(super) mod serving;
pub(super) mod simulation;
pub(super) mod status;
pub(super) mod tickets;
pub(super) mod transition;
pub mod tree;
