//! The resources as a tree: role, node and problems.

use std::collections::BTreeSet;

use super::widest;
use crate::app::{Row, Subject};
use crate::model::claim::ClaimWord;
use crate::model::tools::pacemaker::tree::{Branch, ResourcePath};
use crate::model::units::{count, joined};
use crate::model::{Item, NodeName, NodeState, Primitive, Role, Takeover};
use crate::text::{Line, Tone, cut_middle, first_fitting};
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::widgets::line::width;

/// The widths of the columns. They follow the configuration and the room, and no state.
pub(super) struct ResourceColumns {
    name: usize,
    node: usize,
    agent: usize,
    gap: usize,
}

/// The width of the longest usual role: `was Unpromoted`.
const ROLE_WIDTH: usize = 14;

/// The columns that the notes should have beside the name of a spare node.
const NOTES_WIDTH: usize = 7;

const AGENT_WIDTH: usize = 26;

/// The widest name in a branch, with its indent.
fn widest_name(branch: Branch<'_>) -> usize {
    let below = branch.children().into_iter().map(|child| 2 + widest_name(child));
    below.fold(width(branch.id().as_str()), usize::max)
}

impl ResourceColumns {
    pub(super) fn of(scene: &Scene<'_>, room: usize) -> Self {
        let items = scene.app.known_resources().unwrap_or_default().iter();
        let name = items.map(|item| widest_name(Branch::Item(item))).max().unwrap_or(0).min(room / 2);
        let node = widest(scene.state.nodes.iter().map(|row| row.name.as_str()), room / 4);
        let rest = room.saturating_sub(2 + name + ROLE_WIDTH + node);
        let gap = if rest >= 3 * 2 + NOTES_WIDTH + node { 2 } else { 1 };
        // The agent is shown only if the notes still fit.
        let agent = if rest >= 4 * gap + AGENT_WIDTH + NOTES_WIDTH + node + 4 { AGENT_WIDTH } else { 0 };
        // Names of nodes differ at their ends, which the edge of the pane must not cut.
        let node = node.min(room.saturating_sub(2 + name + ROLE_WIDTH + 2 * gap));
        Self { name, node, agent, gap }
    }

    pub(super) fn heads(&self) -> Line {
        let mut line = Line::default().space(2);
        for (width, text) in
            [(self.name, "RESOURCE"), (ROLE_WIDTH, "STATE"), (self.node, "NODE"), (self.agent, "AGENT")]
        {
            line = line.cell(width, Tone::Dim, if text.len() <= width { text } else { "" }).space(self.gap);
        }
        line
    }

    /// The line with the cells after its name, up to the column of the notes.
    fn with_cells(&self, line: Line, (tone, word): (Tone, &str), node: &str, agent: &str) -> Line {
        let line = line.space(self.gap).cell(ROLE_WIDTH, tone, word).space(self.gap);
        let line = line.cell(self.node, Tone::Plain, &cut_middle(node, self.node)).space(self.gap);
        if self.agent > 0 { line.cell(self.agent, Tone::Dim, agent).space(self.gap) } else { line }
    }
}

/// The one line of several fence devices. The device that needs attention most stands for all, and is named if the others differ.
pub(super) fn fence_devices_line(rows: &[Row], columns: &ResourceColumns, room: usize, scene: &Scene<'_>) -> Line {
    let resources = scene.app.known_resources().unwrap_or_default();
    let mut devices = Vec::new();
    for row in rows {
        let Subject::Resource(path) = &row.subject else { continue };
        let device = Branch::at(resources, &path.place).and_then(Branch::primitive);
        devices.extend(device.map(|device| (device, StateLabel::of(device, scene))));
    }
    let Some((device, worst)) = devices.iter().max_by_key(|(_, state)| state.attention) else { return Line::default() };
    let names = [format!("{} fence devices", devices.len()), format!("{} devices", devices.len())];
    let name = first_fitting(names, columns.name).unwrap_or_else(|| "fencing".to_owned());
    let tone = worst.attention.tone();
    let line = Line::of(tone, format!("{} ", worst.sign)).cell(columns.name, Tone::Plain, &name);
    let line = columns.with_cells(line, (tone, &worst.word), "", "");
    let alike = devices.iter().filter(|(_, state)| state.word == worst.word).count();
    if alike == devices.len() {
        return line;
    }
    let share = format!("{alike} of {}", devices.len());
    let forms = (alike == 1).then(|| format!("{share}: {}", device.id)).into_iter().chain([share]);
    let note = first_fitting(forms, room.saturating_sub(line.columns()));
    line.and(Tone::Dim, note.unwrap_or_default())
}

/// The line of a resource; of a service, with where it would go if its node were lost.
pub(super) fn line(path: &ResourcePath, row: &Row, columns: &ResourceColumns, room: usize, scene: &Scene<'_>) -> Line {
    let resources = scene.state.status.as_ref().map_or(&[][..], |status| &status.resources);
    let Some(branch) = Branch::at(resources, &path.place) else { return Line::of(Tone::Dim, path.id.as_str()) };
    let cells = state_line(branch, row, columns, room, scene);
    let takeover = match branch {
        Branch::Item(service) if row.depth == 0 => scene.cluster.readiness().failovers.of_service(service),
        _ => None,
    };
    let (tone, notes) = match takeover {
        Some(Takeover::On(next)) if let Some(note) = next.claim.label(ClaimWord::Spares(&joined(&next.nodes, " "))) => {
            let short = scene.shortener().with_short_names(&note);
            (Tone::Dim, vec![note, short])
        }
        Some(Takeover::Impossible(obstacle)) if obstacle.loses_data() => {
            (Tone::Warn, vec!["failover loses data".to_owned(), "data at risk".to_owned()])
        }
        Some(Takeover::Impossible(_)) => (Tone::Warn, vec!["no failover".to_owned()]),
        Some(Takeover::Confined) => (Tone::Dim, vec!["only this node".to_owned()]),
        Some(Takeover::On(_) | Takeover::NotChecked(_)) | None => (Tone::Dim, Vec::new()),
    };
    let gap = if cells.text().ends_with(' ') { 0 } else { 2 };
    match first_fitting(notes, room.saturating_sub(cells.columns() + gap)) {
        Some(note) => cells.space(gap).and(tone, note),
        None => cells,
    }
}

fn state_line(branch: Branch<'_>, row: &Row, columns: &ResourceColumns, room: usize, scene: &Scene<'_>) -> Line {
    let indent = usize::from(row.depth) * 2;
    let name_room = columns.name.saturating_sub(indent);
    if let Some(primitive) = branch.primitive() {
        let state = StateLabel::of(primitive, scene);
        let tone = state.attention.tone();
        let name = if matches!(state.attention, Attention::Sound | Attention::Lost) { Tone::Plain } else { tone };
        let on: Vec<&str> = primitive.on.iter().map(NodeName::as_str).collect();
        let mut cells = Line::default().space(indent).and(tone, format!("{} ", state.sign)).cell(
            name_room,
            name,
            primitive.id.as_str(),
        );
        cells = columns.with_cells(cells, (tone, &state.word), on.first().unwrap_or(&""), &primitive.agent);
        let left = room.saturating_sub(cells.columns());
        let wanted: usize = state.notes.iter().map(|note| width(note.piece().1) + 2).sum();
        for (at, note) in state.notes.iter().enumerate() {
            let (tone, text) = note.piece();
            // If the names do not fit, their number is shown.
            let cut = wanted > left + 2 && matches!(note, StateNote::AlsoOn(_));
            let text = if cut { format!("on {} nodes", on.len()) } else { text.to_owned() };
            cells = cells.and(Tone::Plain, if at > 0 { ", " } else { "" }).and(tone, text);
        }
        // A truncated address would be a different one.
        let gap = if wanted > 0 { 2 } else { 0 };
        if let Some(address) = scene.app.session.address_of(&primitive.id)
            && cells.columns() + gap + width(address) <= room
        {
            cells = cells.space(gap).and(Tone::Dim, address.as_str());
        }
        return cells;
    }
    let sign = if row.open == Some(false) { symbols::CLOSED } else { symbols::OPEN };
    let sign = if row.open.is_none() { " " } else { sign };
    let kind = match branch {
        Branch::Item(Item::Bundle(bundle)) => format!("bundle {}", bundle.kind),
        _ => branch.kind().to_owned(),
    };
    let mut cells = Line::default().space(indent).and(Tone::Dim, format!("{sign} ")).cell(
        name_room,
        Tone::Title,
        branch.id().as_str(),
    );
    let notes = summary(branch, row.open != Some(true), scene);
    let wanted: usize = notes.iter().map(|(_, text)| width(text) + 2).sum();
    // The state of a closed branch matters more than its kind.
    if let (Branch::Item(Item::Group(_)), Some(true)) = (branch, row.open) {
        cells = with_group_cells(cells, branch, columns, scene);
    } else if row.open != Some(false) && width(&kind) <= ROLE_WIDTH {
        cells = columns.with_cells(cells, (Tone::Dim, &kind), "", "");
    } else if row.open != Some(false) || cells.columns() + 2 + width(&kind) + wanted <= room {
        cells = cells.space(columns.gap).and(Tone::Dim, kind);
    }
    for (tone, text) in notes {
        let gap = if cells.text().ends_with(' ') { 0 } else { 2 };
        cells = cells.space(gap).and(tone, text);
    }
    cells
}

/// The state and the node of an open group. Members that differ are represented by the one that needs attention most.
fn with_group_cells(line: Line, group: Branch<'_>, columns: &ResourceColumns, scene: &Scene<'_>) -> Line {
    let members = group.primitives();
    let worst = members.iter().map(|member| StateLabel::of(member, scene)).max_by_key(|state| state.attention);
    let Some(StateLabel { attention, word, notes, .. }) = worst else {
        return columns.with_cells(line, (Tone::Dim, group.kind()), "", "");
    };
    let node = members.iter().find_map(|member| member.on.first()).map_or("", NodeName::as_str);
    let line = columns.with_cells(line, (attention.tone(), &word), node, group.kind());
    let trouble = notes.iter().find(|note| matches!(note, StateNote::Trouble(_) | StateNote::Lost(_)));
    match trouble.map(StateNote::piece) {
        Some((tone, text)) => line.and(tone, text),
        None => line,
    }
}

/// How much attention the state of a resource needs, from the least.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Attention {
    Sound,
    /// It is disabled, or its state is old.
    Inactive,
    Warning,
    /// It is promoted, or changes its role.
    Notable,
    /// Its node is lost. That node's row has the alarm, so this one does not repeat it.
    Lost,
    Critical,
}

impl Attention {
    fn tone(self) -> Tone {
        match self {
            Self::Sound => Tone::Good,
            Self::Inactive => Tone::Dim,
            Self::Warning | Self::Lost => Tone::Warn,
            Self::Notable => Tone::Accent,
            Self::Critical => Tone::Bad,
        }
    }
}

/// A note beside the state of a resource.
enum StateNote {
    /// The other nodes of a resource that is active on several.
    AlsoOn(String),
    /// What makes its state critical.
    Trouble(String),
    /// The state of its lost node.
    Lost(String),
    Other(Tone, String),
}

impl StateNote {
    fn piece(&self) -> (Tone, &str) {
        match self {
            Self::AlsoOn(text) | Self::Trouble(text) => (Tone::Bad, text),
            Self::Lost(text) => (Tone::Dim, text),
            Self::Other(tone, text) => (*tone, text),
        }
    }
}

/// The state of a resource as shown.
struct StateLabel {
    attention: Attention,
    sign: &'static str,
    word: String,
    notes: Vec<StateNote>,
}

fn is_set(flag: Option<bool>) -> bool {
    flag == Some(true)
}

impl StateLabel {
    fn of(primitive: &Primitive, scene: &Scene<'_>) -> Self {
        let role = &primitive.role;
        let disabled = primitive.target == Some(Role::Stopped);
        let (mut attention, mut sign) = match role {
            Role::Stopped if disabled => (Attention::Inactive, symbols::INACTIVE),
            Role::Stopped => (Attention::Warning, symbols::WARN),
            role if role.is_moving() => (Attention::Notable, symbols::MOVING),
            Role::Promoted => (Attention::Notable, symbols::GOOD),
            Role::Unknown | Role::Other(_) => (Attention::Warning, symbols::UNKNOWN),
            _ => (Attention::Sound, symbols::GOOD),
        };
        let mut word = role.word().to_owned();
        let mut notes = Vec::new();
        if !scene.status_is_fresh() && attention != Attention::Warning {
            (attention, sign) = (Attention::Inactive, symbols::UNKNOWN);
            word = format!("was {role}");
        }
        if is_set(primitive.orphaned) {
            (attention, sign) = (Attention::Warning, symbols::WARN);
            notes.push(StateNote::Other(Tone::Warn, "orphaned".to_owned()));
        }
        if primitive.is_on_too_many_nodes() {
            (attention, sign) = (Attention::Critical, symbols::BAD);
            notes.push(StateNote::AlsoOn(format!("also on {}", joined(primitive.on.iter().skip(1), " and "))));
        }
        // The state on a lost node is unknown, whatever the cluster status reports.
        let is_lost = |node: &&NodeName| scene.is_just_fenced(node) || !is_reliable(scene.node_state(node));
        if let Some(lost) = primitive.on.iter().find(is_lost) {
            (attention, sign) = (attention.max(Attention::Lost), symbols::UNKNOWN);
            let state = if scene.is_just_fenced(lost) { "fenced" } else { short(scene.node_state(lost)) };
            let note = if primitive.on.len() > 1 { format!("{lost} {state}") } else { state.to_owned() };
            notes.insert(0, StateNote::Lost(note));
            word = format!("was {role}");
        }
        if is_set(primitive.failed) {
            (attention, sign) = (Attention::Critical, symbols::BAD);
            if *role != Role::Started {
                notes.insert(0, StateNote::Other(Tone::Plain, role.word().to_owned()));
            }
            "FAILED".clone_into(&mut word);
            if is_set(primitive.failure_ignored) {
                notes.push(StateNote::Other(Tone::Dim, "failure ignored".to_owned()));
            }
        }
        if is_set(primitive.blocked) {
            (attention, sign) = (Attention::Critical, symbols::BAD);
            notes.push(StateNote::Trouble("blocked".to_owned()));
        }
        if is_set(primitive.maintenance) {
            notes.push(StateNote::Other(Tone::Warn, "maintenance".to_owned()));
        } else if primitive.managed == Some(false) {
            notes.push(StateNote::Other(Tone::Warn, "unmanaged".to_owned()));
        }
        if primitive.managed == Some(false) && matches!(attention, Attention::Sound | Attention::Notable) {
            (attention, sign) = (Attention::Warning, symbols::WARN);
        }
        if disabled {
            notes.push(StateNote::Other(Tone::Dim, "disabled".to_owned()));
        }
        if let Some(pending) = &primitive.pending
            && !word.ends_with(pending.as_str())
        {
            notes.push(StateNote::Other(Tone::Accent, format!("{pending}{}", symbols::CUT)));
        }
        if let Some(node) = &primitive.locked_to {
            notes.push(StateNote::Other(Tone::Warn, format!("locked to {node}")));
        }
        Self { attention, sign, word, notes }
    }
}

/// Whether the reported state of resources on a node is reliable.
fn is_reliable(state: NodeState) -> bool {
    state.is_up() || state == NodeState::Unknown
}

fn short(state: NodeState) -> &'static str {
    if state.is_unclean() { "UNCLEAN" } else { state.word() }
}

/// The summary of a branch; if it is closed, with the numbers and nodes of its resources.
fn summary(branch: Branch<'_>, closed: bool, scene: &Scene<'_>) -> Vec<(Tone, String)> {
    let surplus = scene.cluster.surplus_instances(branch.id());
    let mut primitives = Vec::new();
    for (_, child) in branch.children().into_iter().enumerate().filter(|(index, _)| !surplus.contains(index)) {
        primitives.extend(child.primitives());
    }
    let mut notes = flags(branch);
    let states: Vec<StateLabel> = primitives.iter().map(|primitive| StateLabel::of(primitive, scene)).collect();
    let bad = states.iter().filter(|state| state.attention == Attention::Critical).count();
    let lost = states.iter().filter(|state| state.attention == Attention::Lost).count();
    let warn = states.iter().filter(|state| state.attention == Attention::Warning).count();
    let runs = |primitive: &&&Primitive| !matches!(primitive.role, Role::Stopped | Role::Unknown);
    let running = primitives.iter().filter(runs).count();
    if closed {
        let all = primitives.len();
        let healthy = running == all && bad + lost + warn == 0 && scene.status_is_fresh();
        notes.push((if healthy { Tone::Good } else { Tone::Plain }, format!("{running}/{all} started")));
        let promoted = primitives.iter().filter(|primitive| primitive.role == Role::Promoted);
        let promoted = joined(promoted.flat_map(|primitive| &primitive.on), " ");
        if !promoted.is_empty() {
            notes.push((Tone::Accent, format!("Promoted {promoted}")));
        } else if let Branch::Item(Item::Group(_)) = branch {
            let on: BTreeSet<&NodeName> = primitives.iter().flat_map(|primitive| &primitive.on).collect();
            notes.extend((!on.is_empty()).then(|| (Tone::Plain, joined(on, " "))));
        }
        if bad > 0 {
            notes.push((Tone::Bad, format!("{} {bad} critical", symbols::BAD)));
        } else if lost > 0 {
            notes.push((Tone::Warn, format!("{} {lost} unknown", symbols::UNKNOWN)));
        } else if warn > 0 {
            notes.push((Tone::Warn, format!("{} {}", symbols::WARN, count(warn, "warning"))));
        }
    }
    notes
}

/// The notes on the branch itself.
fn flags(branch: Branch<'_>) -> Vec<(Tone, String)> {
    let [managed, disabled, maintenance] = branch.flags();
    let mut flags = Vec::new();
    if is_set(maintenance) {
        flags.push((Tone::Warn, "maintenance".to_owned()));
    } else if managed == Some(false) {
        flags.push((Tone::Warn, "unmanaged".to_owned()));
    }
    if is_set(disabled) {
        flags.push((Tone::Dim, "disabled".to_owned()));
    }
    flags
}
