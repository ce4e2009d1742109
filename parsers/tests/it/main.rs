//! The grammars on recorded and on hostile output.

mod corosync_tools;
mod drbd_files;
mod events2_lines;
mod frame_streams;
mod hostile_lines;
mod logs;
mod pacemaker;
mod support_lines;
