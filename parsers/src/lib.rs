//! Parsers for the output of Pacemaker, Corosync and DRBD tools: bytes in, typed facts out.
//!
//! One grammar per file. No parser reads a clock, a file or the environment, and none panics on any input: unreadable
//! input gives a [`ParseError`] with a position and an excerpt. States stay the words of the tool: hatui's model names them.
//!
//! | module | tool |
//! |---|---|
//! | [`xml`] | the XML of Pacemaker, parsed by roxmltree |
//! | [`crm_mon`] | `crm_mon --output-as=xml` and the legacy `crm_mon --as-xml` |
//! | [`cib`] | `cibadmin -Q -n`, `cibadmin -Q -o SECTION`, `--xpath` |
//! | [`simulate`] | `crm_simulate --output-as=xml`, and its text output |
//! | [`why`] | `crm_resource --why --output-as=xml` |
//! | [`events2`] | `drbdsetup events2`, all modes |
//! | [`proc_drbd`] | `/proc/drbd` of DRBD 8.4 |
//! | [`drbd_config`] | `drbdadm dump`, `drbdsetup show` |
//! | [`cfgtool`] | `corosync-cfgtool -s` and `-n` |
//! | [`quorumtool`] | `corosync-quorumtool -s` |
//! | [`cmap`] | `corosync-cmapctl -m stats` |
//! | [`log`] | the journal, log files of Pacemaker, Corosync and syslog, `dmesg -r` |
//! | [`frame`] | the stream of hatui's watcher and preview → lines and frames |
#![allow(missing_docs, reason = "most items are public only for the other crates of hatui")]

pub mod agent;
pub mod agent_runs;
pub mod cfgtool;
pub mod cib;
pub mod cmap;
pub mod crm_mon;
pub mod drbd_config;
pub mod drbd_log;
pub mod drbd_xml;
mod error;
pub mod events2;
pub mod firewall;
pub mod frame;
pub mod graph;
pub mod history;
pub mod log;
pub mod machine;
pub mod proc_drbd;
pub mod quorumtool;
pub mod simulate;
mod text;
pub mod why;
pub mod xml;

pub use error::ParseError;
