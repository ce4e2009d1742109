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

/// The widths of the columns.
pub(super) struct ResourceColumns {
    name: usize,
    role: usize,
    node: usize,
    agent: usize,
}

/// The width of the longest usual role.
const ROLE_WIDTH: usize = 10;

impl ResourceColumns {
    pub(super) fn of(rows: &[Row], scene: &Scene<'_>, room: usize) -> Self {
        let names = rows.iter().filter_map(|row| match &row.subject {
            Subject::Resource(path) => Some(usize::from(row.depth) * 2 + width(path.id.as_str())),
            _ => None,
        });
        let name = names.max().unwrap_or(0).min(room / 2);
        let nodes = scene.state.nodes.iter().map(|row| row.name.as_str());
        let node = widest(nodes, room / 4);
        // `was` needs room where a role can be old.
        let reliable = scene.status_is_fresh() && scene.state.nodes.iter().all(|row| is_reliable(row.state));
        let role = if reliable { ROLE_WIDTH } else { 4 + ROLE_WIDTH };
        // Names of nodes differ at their ends, which the edge of the pane must not cut.
        let node = node.min(room.saturating_sub(2 + name + 2 + role + 2 + 2));
        // The agent is shown only if the notes still fit.
        let rest = room.saturating_sub(2 + name + 2 + role + 2 + node + 2);
        let agent = if rest >= 52 { 26 } else { 0 };
        Self { name, role, node, agent }
    }

    pub(super) fn heads(&self) -> Line {
        let head = |line: Line, (width, text): (usize, &str)| line.space(2).cell(width, Tone::Dim, text);
        let heads = [(self.name, "RESOURCE"), (self.role, "STATE"), (self.node, "NODE"), (self.agent, "AGENT")];
        heads
            .map(|(width, text)| (width, if text.len() <= width { text } else { "" }))
            .into_iter()
            .fold(Line::default(), head)
    }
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
        let name = if state.attention == Attention::Sound { Tone::Plain } else { tone };
        let on: Vec<&str> = primitive.on.iter().map(NodeName::as_str).collect();
        let mut cells = Line::default()
            .space(indent)
            .and(tone, format!("{} ", state.sign))
            .cell(name_room, name, primitive.id.as_str())
            .space(2)
            .cell(columns.role, tone, &state.word)
            .space(2)
            .cell(columns.node, Tone::Plain, &cut_middle(on.first().copied().unwrap_or_default(), columns.node))
            .space(2);
        if columns.agent > 0 {
            cells = cells.cell(columns.agent, Tone::Dim, &primitive.agent).space(2);
        }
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
        cells = cells.space(2).joined(group_cells(branch, columns, scene));
    } else if row.open != Some(false) || cells.columns() + 2 + width(&kind) + wanted <= room {
        cells = cells.space(2).and(Tone::Dim, kind);
    }
    for (tone, text) in notes {
        let gap = if cells.text().ends_with(' ') { 0 } else { 2 };
        cells = cells.space(gap).and(tone, text);
    }
    cells
}

/// The state and the node of an open group. Members that differ are represented by the one that needs attention most.
fn group_cells(group: Branch<'_>, columns: &ResourceColumns, scene: &Scene<'_>) -> Line {
    let members = group.primitives();
    let worst = members.iter().map(|member| StateLabel::of(member, scene)).max_by_key(|state| state.attention);
    let Some(StateLabel { attention, word, notes, .. }) = worst else { return Line::of(Tone::Dim, group.kind()) };
    let node = members.iter().find_map(|member| member.on.first()).map_or("", NodeName::as_str);
    let cells = Line::default().cell(columns.role, attention.tone(), &word).space(2);
    let cells = cells.cell(columns.node, Tone::Plain, &cut_middle(node, columns.node)).space(1);
    let cells =
        if columns.agent > 0 { cells.space(1).cell(columns.agent, Tone::Dim, group.kind()).space(1) } else { cells };
    for note in notes {
        if let StateNote::Trouble(text) = note {
            return cells.space(1).and(Tone::Bad, text);
        }
    }
    cells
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
    Critical,
}

impl Attention {
    fn tone(self) -> Tone {
        match self {
            Self::Sound => Tone::Good,
            Self::Inactive => Tone::Dim,
            Self::Warning => Tone::Warn,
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
    Other(Tone, String),
}

impl StateNote {
    fn piece(&self) -> (Tone, &str) {
        match self {
            Self::AlsoOn(text) | Self::Trouble(text) => (Tone::Bad, text),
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
        if let Some(lost) = primitive.on.iter().find(|node| !is_reliable(scene.node_state(node))) {
            (attention, sign) = (Attention::Critical, symbols::UNKNOWN);
            let state = short(scene.node_state(lost));
            let note = if primitive.on.len() > 1 { format!("{lost} {state}") } else { state.to_owned() };
            notes.insert(0, StateNote::Trouble(note));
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
    let warn = states.iter().filter(|state| state.attention == Attention::Warning).count();
    let runs = |primitive: &&&Primitive| !matches!(primitive.role, Role::Stopped | Role::Unknown);
    let running = primitives.iter().filter(runs).count();
    if closed {
        let all = primitives.len();
        let healthy = running == all && bad == 0 && warn == 0 && scene.status_is_fresh();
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
