//! The nodes: the state in the cluster, and the connection of hatui to each.

use super::widest;
use crate::model::reports::machine::MachineUsage;
use crate::model::tools::tool_value::ValueSubject;
use crate::model::{Feed, Freshness, NodeConnection, NodeKind, NodeName, NodeRow, NodeState, units};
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

/// The widths of the columns.
pub(super) struct NodeColumns {
    name: usize,
    state: usize,
    gap: usize,
    /// 0: it is left out.
    running: usize,
    connection: usize,
    /// `None`: no machine has reported, or not even the figures fit.
    meter: Option<usize>,
    has_uptime: bool,
    /// Whether a lost connection has room for the time of the next retry.
    shows_retry: bool,
}

impl NodeColumns {
    pub(super) fn of(scene: &Scene<'_>, room: usize) -> Self {
        let rows = &scene.state.nodes;
        let name = widest(rows.iter().map(|row| row.name.as_str()), room / 3);
        let states: Vec<String> = rows.iter().map(|row| state(row, scene).1).collect();
        let state = widest(states.iter().map(String::as_str), room / 2);
        let connection_width =
            |shows_retry| rows.iter().map(|row| width(&connection(row, shows_retry, scene).1)).max().unwrap_or(0);
        let running_width = rows.iter().map(|row| running(row, scene).1.len()).max().unwrap_or(0);
        let needed = |gap: usize, running: bool, shows_retry: bool| {
            let running = if running { running_width + gap } else { 0 };
            2 + name + gap + state + gap + 2 + running + gap + connection_width(shows_retry)
        };
        let has_counts = rows.iter().any(|row| row.running.is_some());
        let all = [(2, true, true), (1, true, true), (2, false, true), (1, false, true)];
        let (gap, running, shows_retry) = all
            .into_iter()
            .filter(|(_, running, _)| has_counts || !running)
            .find(|(gap, running, shows_retry)| needed(*gap, *running, *shows_retry) <= room)
            .unwrap_or((1, false, false));

        let has_usage = rows.iter().any(|row| usage(&row.name, scene).is_some());
        let free = room.checked_sub(needed(gap, running, shows_retry) + FIGURES_WIDTH).filter(|_| has_usage);
        let has_uptime = free.is_some_and(|free| free >= MAX_METER_WIDTH + UPTIME_WIDTH);
        let meter = free.map(|free| ((free - if has_uptime { UPTIME_WIDTH } else { 0 }) / 2).min(MAX_METER_WIDTH));
        // A shorter meter would show no level.
        let meter = meter.map(|width| if width < 3 { 0 } else { width });
        let running = if running { running_width } else { 0 };
        Self { name, state, gap, running, connection: connection_width(shows_retry), meter, has_uptime, shows_retry }
    }

    pub(super) fn heads(&self) -> Line {
        let head = |line: Line, width: usize, text: &str| line.cell(width, Tone::Dim, text).space(self.gap);
        let line = head(Line::default().space(2), self.name, "NODE");
        let mut line = head(line, self.state + self.gap + 2, "STATE");
        if self.running > 0 {
            line = head(line, self.running, "RUNS");
        }
        line = line.cell(self.connection, Tone::Dim, if self.connection >= 4 { "DATA" } else { "" });
        if let Some(meter) = self.meter {
            let memory = if meter > 0 { "MEMORY" } else { "MEM" };
            line = line.space(2).cell(meter + 6, Tone::Dim, "LOAD").cell(meter + 5, Tone::Dim, memory);
        }
        if self.has_uptime { line.right(UPTIME_WIDTH, Tone::Dim, "UPTIME") } else { line }
    }
}

/// The line of a node.
pub(super) fn line(name: &NodeName, columns: &NodeColumns, scene: &Scene<'_>) -> Line {
    let Some(row) = scene.state.node(name) else { return Line::of(Tone::Dim, name.as_str()) };
    let (tone, word, sign) = state(row, scene);
    let name_tone = if tone == Tone::Good || tone == Tone::Dim { Tone::Plain } else { tone };
    let cells = Line::of(tone, format!("{sign} "))
        .cell(columns.name, name_tone, &cut_middle(name, columns.name))
        .space(columns.gap)
        .cell(columns.state, tone, &word)
        .space(columns.gap)
        .cell(2, Tone::Accent, if row.is_dc { "DC" } else { "" });
    let cells = if columns.running > 0 {
        let (tone, running) = running(row, scene);
        cells.space(columns.gap).right(columns.running, tone, &running)
    } else {
        cells
    };
    let (tone, connection_text) = connection(row, columns.shows_retry, scene);
    let line = cells.space(columns.gap);
    let mut values = scene.cluster.tool_values(scene.now).into_iter().map(|(_, value)| value);
    if let Some(value) = values.find(|value| matches!(&value.subject, ValueSubject::Node(node) if node == name)) {
        return line.and(tone, connection_text).space(2).and(Tone::Warn, value.to_string());
    }
    let Some((usage, width)) = usage(name, scene).zip(columns.meter) else { return line.and(tone, connection_text) };

    let load = f64::from(usage.load) / 100.0;
    let load_text = if load < 9.95 { format!("{load:.1}") } else { format!("{load:.0}") };
    let memory = usage.memory_percent();
    let line = line
        .cell(columns.connection, tone, &connection_text)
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
        Some(_) if row.state.is_unclean() => (Tone::Bad, "? res".to_owned()),
        Some(number) if scene.status_is_fresh() => (Tone::Plain, format!("{number} res")),
        Some(number) => (Tone::Dim, format!("{number}? res")),
        None => (Tone::Dim, String::new()),
    }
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
