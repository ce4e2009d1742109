//! Building blocks of panes and overlays: lines, frames, bars, charts.

pub(super) mod chart;
pub(super) mod frame;
pub(super) mod input;
pub(super) mod line;
pub(super) mod time_chart;
