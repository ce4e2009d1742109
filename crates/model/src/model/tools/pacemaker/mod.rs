//! What Pacemaker reports: nodes, resources, constraints, agents and simulations.

pub mod agents;
pub(crate) mod config;
pub(super) mod guests;
pub mod locations;
pub(crate) mod member;
pub(crate) mod options;
pub(crate) mod placement_rules;
pub(crate) mod program_lines;
pub mod quotations;
pub(crate) mod resource;
pub(crate) mod restrictions;
pub(crate) mod serving;
pub(crate) mod simulation;
pub(crate) mod status;
pub(crate) mod tickets;
pub(crate) mod transition;
pub mod tree;
