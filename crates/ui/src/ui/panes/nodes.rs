//! The nodes: the state in the cluster, and the connection of hatui to each.

use super::widest;
use crate::model::reports::machine::MachineUsage;
use crate::model::tools::tool_value::ValueSubject;
use crate::model::{Feed, Freshness, Item, NodeConnection, NodeKind, NodeName, NodeRow, NodeState, units};
use crate::text::{Line, Tone, cut_middle};
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::widgets::chart::meter;
use crate::ui::widgets::line::width;

/// The columns of the figures of load and memory, with the gaps around their meters.
const FIGURES_WIDTH: usize = 13;

const MAX_METER_WIDTH: usize = 12;

/// The columns of the uptime, with its gap.
const UPTIME_WIDTH: usize = 9;

/// The columns of `UNCLEAN (offline)`. The few longer states also take those of the mark of the DC.
const STATE_WIDTH: usize = 17;

/// The columns between two cells, and those of the mark of the DC.
const GAP: usize = 2;
const DC_WIDTH: usize = 2;

/// The widths of the columns. They follow the names and the room, and no state.
pub(super) struct NodeColumns {
    name: usize,
    /// 0: it is left out.
    running: usize,
    /// `None`: no machine has reported, or not even the figures fit.
    meter: Option<usize>,
    has_uptime: bool,
}

impl NodeColumns {
    pub(super) fn of(scene: &Scene<'_>, room: usize) -> Self {
        let rows = &scene.state.nodes;
        let name = widest(rows.iter().map(|row| row.name.as_str()), room / 3);
        let parts = scene.app.known_resources().unwrap_or_default().iter().flat_map(Item::primitives).count();
        let running = format!("{parts}? res").len();
        let free = room.checked_sub(2 + name + GAP + STATE_WIDTH + GAP + DC_WIDTH + GAP + running);
        let running = if free.is_some() { running } else { 0 };

        let has_usage = rows.iter().any(|row| usage(&row.name, scene).is_some());
        let free = free.and_then(|free| free.checked_sub(FIGURES_WIDTH)).filter(|_| has_usage);
        let has_uptime = free.is_some_and(|free| free >= MAX_METER_WIDTH + UPTIME_WIDTH);
        let meter = free.map(|free| ((free - if has_uptime { UPTIME_WIDTH } else { 0 }) / 2).min(MAX_METER_WIDTH));
        // A shorter meter would show no level.
        let meter = meter.map(|width| if width < 3 { 0 } else { width });
        Self { name, running, meter, has_uptime }
    }

    pub(super) fn heads(&self) -> Line {
        let mut line = Line::default().space(2).cell(self.name, Tone::Dim, "NODE").space(GAP);
        line = line.cell(STATE_WIDTH + GAP + DC_WIDTH, Tone::Dim, "STATE");
        if self.running > 0 {
            line = line.space(GAP).right(self.running, Tone::Dim, "RUNS");
        }
        if let Some(meter) = self.meter {
            let memory = if meter > 0 { "MEMORY" } else { "MEM" };
            line = line.space(2).cell(meter + 6, Tone::Dim, "LOAD").cell(meter + 5, Tone::Dim, memory);
        }
        if self.has_uptime { line.right(UPTIME_WIDTH, Tone::Dim, "UPTIME") } else { line }
    }
}

/// The line of a node. A note on its connection takes the place of its figures, and else also that of the empty cells before them.
pub(super) fn line(name: &NodeName, columns: &NodeColumns, room: usize, scene: &Scene<'_>) -> Line {
    let Some(row) = scene.state.node(name) else { return Line::of(Tone::Dim, name.as_str()) };
    let (tone, word, sign) = state(row, scene);
    let name_tone = if tone == Tone::Good || tone == Tone::Dim { Tone::Plain } else { tone };
    let start =
        Line::of(tone, format!("{sign} ")).cell(columns.name, name_tone, &cut_middle(name, columns.name)).space(GAP);
    let end_of_state = start.columns() + STATE_WIDTH + GAP + DC_WIDTH;
    let short = if row.is_dc && width(&word) <= STATE_WIDTH {
        start.cell(STATE_WIDTH + GAP, tone, &word).and(Tone::Accent, "DC")
    } else {
        start.and(tone, word)
    };
    let mut line = short.clone().space(end_of_state.saturating_sub(short.columns()));
    if columns.running > 0 {
        let (tone, running) = running(row, scene);
        line = line.space(GAP).right(columns.running, tone, &running);
    }

    let fits_after = |line: &Line, note: usize| line.columns() + GAP + note <= room;
    let retry_width = longest_retry_note(row);
    let (tone, text) = connection(row, retry_width.is_some_and(|note| fits_after(&short, note)), scene);
    let mut note = if text.is_empty() { Line::default() } else { Line::default().space(GAP).and(tone, text) };
    let mut values = scene.cluster.tool_values(scene.now).into_iter().map(|(_, value)| value);
    if let Some(value) = values.find(|value| matches!(&value.subject, ValueSubject::Node(node) if node == name)) {
        note = note.space(GAP).and(Tone::Warn, value.to_string());
    }
    if !note.0.is_empty() {
        let needed = retry_width.unwrap_or(0).max(note.columns() - GAP);
        return if fits_after(&line, needed) { line } else { short }.joined(note);
    }
    let Some((usage, width)) = usage(name, scene).zip(columns.meter) else { return line };

    let load = f64::from(usage.load) / 100.0;
    let load_text = if load < 9.95 { format!("{load:.1}") } else { format!("{load:.0}") };
    let memory = usage.memory_percent();
    let line = line
        .space(2)
        .joined(meter((usage.load / usage.cpus.max(1)).into(), width))
        .right(4, Tone::Plain, &load_text)
        .space(2)
        .joined(meter(memory, width))
        .right(5, Tone::Plain, &format!("{memory} %"));
    let uptime = units::format_seconds(usage.uptime.as_secs());
    if columns.has_uptime { line.right(UPTIME_WIDTH, Tone::Dim, &uptime) } else { line }
}

fn usage(name: &NodeName, scene: &Scene<'_>) -> Option<MachineUsage> {
    scene.cluster.machine(name, scene.now)?.report.usage.filter(|_| !scene.is_silent(name))
}

/// The state in the cluster status: tone, text and sign.
pub(in crate::ui) fn state(row: &NodeRow, scene: &Scene<'_>) -> (Tone, String, &'static str) {
    if scene.cluster.planned_stop().is_some() && row.sight.is_fresh() {
        return (Tone::Dim, "stopped".to_owned(), symbols::INACTIVE);
    }
    if scene.is_just_fenced(&row.name) {
        return (Tone::Bad, "fenced".to_owned(), symbols::BAD);
    }
    let (tone, sign) = match row.state {
        NodeState::Online => (Tone::Good, symbols::GOOD),
        state if state.is_unclean() => (Tone::Bad, symbols::BAD),
        NodeState::Offline | NodeState::OfflineStandby | NodeState::OfflineMaintenance => (Tone::Bad, symbols::BAD),
        NodeState::Pending => (Tone::Warn, symbols::MOVING),
        NodeState::StandbyOnFail | NodeState::Standby | NodeState::Maintenance => (Tone::Warn, symbols::WARN),
        _ => (Tone::Warn, symbols::UNKNOWN),
    };
    let shutting_down = row.member.as_ref().is_some_and(|member| member.shutdown == Some(true));
    let word = if shutting_down && row.state.is_up() { "shutting down" } else { row.state.word() };
    let (tone, sign) =
        if shutting_down && row.state == NodeState::Online { (Tone::Warn, symbols::MOVING) } else { (tone, sign) };
    if scene.status_is_fresh() || row.state == NodeState::Unknown {
        return (tone, word.to_owned(), sign);
    }
    // An old state is marked as such.
    let tone = if tone == Tone::Good { Tone::Dim } else { tone };
    (tone, format!("was {word}"), symbols::UNKNOWN)
}

/// The number of resources on the node; unknown for an UNCLEAN node.
fn running(row: &NodeRow, scene: &Scene<'_>) -> (Tone, String) {
    match row.running {
        Some(_) if row.state.is_unclean() || scene.is_just_fenced(&row.name) => (Tone::Bad, "? res".to_owned()),
        Some(number) if scene.status_is_fresh() => (Tone::Plain, format!("{number} res")),
        Some(number) => (Tone::Dim, format!("{number}? res")),
        None => (Tone::Dim, String::new()),
    }
}

/// The width of the note of a lost connection with its next retry. It decides the place, so the note stays while it counts down.
fn longest_retry_note(row: &NodeRow) -> Option<usize> {
    let NodeConnection::Lost { trouble: error, .. } = &row.sight else { return None };
    Some(width(&format!("{} {}, retry in 10 s", symbols::SILENT, error.kind.word())))
}

/// The connection of hatui to the node. Live data has no text, so that any text draws the eye.
fn connection(row: &NodeRow, shows_retry: bool, scene: &Scene<'_>) -> (Tone, String) {
    match &row.sight {
        NodeConnection::Connected(..) if scene.cluster.is_recorded() => {
            (Tone::Dim, scene.app.recorded_file().unwrap_or_default())
        }
        NodeConnection::NotMonitored if scene.cluster.is_recorded() => (Tone::Dim, String::new()),
        NodeConnection::NotMonitored => (Tone::Dim, format!("{} not monitored", symbols::INFO)),
        NodeConnection::ModelOnly => {
            let kind = row.member.as_ref().map(|member| &member.kind);
            let word = if matches!(kind, Some(NodeKind::Guest(_))) { "guest" } else { "remote" };
            (Tone::Dim, format!("{} {word} node", symbols::INFO))
        }
        NodeConnection::Connecting(since) => {
            let span = units::format_seconds(scene.now.since(*since).as_secs());
            (Tone::Warn, format!("{} connecting for {span}", symbols::MOVING))
        }
        NodeConnection::Refused(error) => (Tone::Bad, format!("{} {}", symbols::BAD, error.word())),
        NodeConnection::Lost { trouble: error, retry_at, .. } => {
            let left = retry_at.since(scene.now).as_secs();
            let word = error.kind.word();
            if !shows_retry {
                return (Tone::Bad, format!("{} {word}", symbols::SILENT));
            }
            let retry = if left == 0 { "retrying".to_owned() } else { format!("retry in {left} s") };
            (Tone::Bad, format!("{} {word}, {retry}", symbols::SILENT))
        }
        NodeConnection::Connected(freshness, last_update) => {
            let span = scene.age(*last_update);
            match freshness {
                Freshness::Live => silent_feed(row, scene).unwrap_or((Tone::Dim, String::new())),
                Freshness::Late => (Tone::Warn, format!("{} last update {span} ago", symbols::LATE)),
                Freshness::Silent | Freshness::Never => (Tone::Bad, format!("{} no data for {span}", symbols::SILENT)),
            }
        }
    }
}

/// A single feed without data, while the node sends other data.
fn silent_feed(row: &NodeRow, scene: &Scene<'_>) -> Option<(Tone, String)> {
    let view = scene.cluster.views().get(row.key.as_ref()?)?;
    let (feed, last_update) = Feed::ALL.into_iter().find_map(|feed| {
        let last_update = view.last_answer(feed)?;
        (view.feed_freshness(feed, scene.now) >= Freshness::Silent).then_some((feed, last_update))
    })?;
    let span = scene.age(last_update);
    Some((Tone::Warn, format!("{} {feed}: no data for {span}", symbols::LATE)))
}
