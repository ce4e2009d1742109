//! Why a resource runs on its node: situations with their reasons, and random clusters, for which the real scheduler shows
//! missing and wrong reasons.

mod page;
mod real;
mod table;
