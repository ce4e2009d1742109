//! The cluster of the wizard, in the style of the stage. What does not exist yet has a dashed frame.
//!
//! ```text
//! ┏ ha-node-1 ━━ 192.168.122.220 ┓              ╭ ha-node-2 ── 192.168.122.222 ╮
//! ┃           ● online           ┃              │           ● online           │
//! ┃      ● 192.168.122.223       ┃              │     ○ can fail over here     │
//! ┗━━━━━━ fencing: libvirt ━━━━━━┛              ╰────── fencing: libvirt ──────╯
//!                 ●────────────────── link 0 ───────────────────●
//! ┏ store ━━━━━━━━━━━━━━━━━━━━━━━┓  DRBD 9.3.3  ╭ store ───────────────────────╮
//! ┃      ● Primary UpToDate      ┃ ━━━━━━━━━━━> │     ● Secondary UpToDate     │
//! ┗━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┛              ╰──────────────────────────────╯
//! ```

use ratatui::buffer::Buffer;
use ratatui::layout::{Constraint, Flex, Layout, Margin, Rect};
use ratatui::style::{Modifier, Style};
use ratatui::symbols::border;

use crate::text::{Line, Tone};
use crate::ui::stage::put_centred;
use crate::ui::widgets::frame::frame;
use crate::ui::widgets::line::{columns, put, width};
use crate::ui::{Theme, symbols};
use crate::wizard::{ClusterPicture, PartState, PictureNode, PicturePart, PictureSize};

/// The least columns between more than two nodes: the label `DRBD` fits.
const NARROW_GAP: u16 = 6;

fn tone(state: PartState) -> Tone {
    match state {
        PartState::Pending => Tone::Dim,
        PartState::Asked => Tone::Accent,
        PartState::Answered => Tone::Plain,
        PartState::Changing => Tone::Warn,
        PartState::Ready => Tone::Good,
        PartState::Failed => Tone::Bad,
    }
}

/// `None`: the part is only described so far.
fn sign(state: PartState) -> Option<&'static str> {
    match state {
        PartState::Pending | PartState::Asked | PartState::Answered => None,
        PartState::Changing => Some(symbols::MOVING),
        PartState::Ready => Some(symbols::GOOD),
        PartState::Failed => Some(symbols::BAD),
    }
}

fn signed(state: PartState, text: &str) -> String {
    sign(state).map_or_else(|| text.to_owned(), |sign| format!("{sign} {text}"))
}

/// `is_active`: whether the part has the service.
fn strokes(state: PartState, is_active: bool) -> border::Set<'static> {
    match state {
        PartState::Pending | PartState::Failed => symbols::PAUSED,
        PartState::Asked => symbols::FOCUS,
        PartState::Ready if is_active => symbols::FOCUS,
        _ => symbols::FRAME,
    }
}

fn row(area: Rect, index: u16) -> Rect {
    area.rows().nth(usize::from(index)).unwrap_or_default()
}

fn centre(lane: Rect) -> u16 {
    lane.x + lane.width / 2
}

struct PicturePainter<'a> {
    buffer: &'a mut Buffer,
    picture: &'a ClusterPicture,
    size: PictureSize,
    theme: Theme,
}

pub(super) fn draw(buffer: &mut Buffer, area: Rect, picture: &ClusterPicture, size: PictureSize, theme: Theme) {
    let heights = match size {
        PictureSize::Large => [7, picture.links.len() as u16, 4],
        PictureSize::Compact => [4, 1, 3],
    };
    let [for_nodes, for_links, for_copies] =
        Layout::vertical(heights.map(Constraint::Length)).flex(Flex::Center).areas(area);
    let count = picture.nodes.len().max(1) as u16;
    let gap = if count == 2 { area.width / 5 } else { NARROW_GAP };
    let lane = Constraint::Length(area.width.saturating_sub(gap.saturating_mul(count - 1)) / count);
    let lanes = Layout::horizontal(vec![lane; picture.nodes.len()]).flex(Flex::SpaceBetween).split(area);
    let mut painter = PicturePainter { buffer, picture, size, theme };
    for (lane, node) in lanes.iter().zip(&picture.nodes) {
        painter.node(lane.intersection(for_nodes), node);
        painter.copy(lane.intersection(for_copies), node);
    }
    painter.links(for_links, &lanes);
    let holders: Vec<_> = lanes.iter().zip(&picture.nodes).filter(|(_, node)| node.copy.is_some()).collect();
    for ((left_lane, left), (right_lane, right)) in holders.iter().zip(holders.iter().skip(1)) {
        let between =
            Rect { x: left_lane.right(), width: right_lane.x.saturating_sub(left_lane.right()), ..for_copies };
        painter.replication(between.inner(Margin::new(1, 0)), left, right);
    }
}

impl PicturePainter<'_> {
    /// Writes the first of several forms of a text that fits, or else the last one, into the middle of a row.
    fn centred(&mut self, row: Rect, tone: Tone, forms: &[impl AsRef<str>]) {
        let fitting = forms.iter().find(|form| width(form.as_ref()) <= usize::from(row.width));
        let line = Line::of(tone, fitting.or(forms.last()).map_or("", AsRef::as_ref));
        // A text on a frame must not inherit the colour of the frame.
        let used = columns(&line).min(row.width);
        self.buffer.set_style(Rect { x: row.x + (row.width - used) / 2, width: used, ..row }, Style::reset());
        put_centred(self.buffer, row, &line, self.theme);
    }

    fn part(&mut self, row: Rect, part: &PicturePart) {
        self.centred(row, tone(part.state), &[signed(part.state, &part.text), part.text.clone()]);
    }

    fn node(&mut self, area: Rect, node: &PictureNode) {
        let inside = area.inner(Margin::new(1, 1));
        let state = node.machine.state;
        let name = Line::of(Tone::Title, format!(" {} ", node.name));
        let address_tone = if node.address.state == PartState::Asked { Tone::Accent } else { Tone::Dim };
        let address = Line::of(address_tone, format!(" {} ", node.address.text));
        let has_address = !node.address.text.is_empty();
        let is_in_frame = has_address && columns(&name) + columns(&address) < inside.width;
        let border = (strokes(state, node.service == Some(PartState::Ready)), self.theme.tone(tone(state)));
        frame(
            self.buffer,
            (area, true),
            border,
            (&name, &if is_in_frame { address } else { Line::default() }),
            self.theme,
        );
        // In a narrow box, the address takes the row of the system while it is asked for.
        let shows_address = has_address && !is_in_frame && node.address.state == PartState::Asked;
        self.part(row(inside, 0), if shows_address { &node.address } else { &node.machine });
        let bar = match self.size {
            PictureSize::Large => inside.inner(Margin::new(2, 1)),
            PictureSize::Compact => row(inside, 1).inner(Margin::new(1, 0)),
        };
        self.service(bar, node);
        let device = &node.fencing.text;
        let forms = [format!(" fencing: {device} "), format!(" {device} ")];
        self.centred(row(area, inside.height + 1).inner(Margin::new(1, 0)), tone(node.fencing.state), &forms);
    }

    fn service(&mut self, bar: Rect, node: &PictureNode) {
        let middle = row(bar, bar.height / 2);
        let Some(state) = node.service else {
            return self.centred(middle, Tone::Dim, self.idle_role(node));
        };
        let parts = &self.picture.service;
        let mut forms: Vec<_> = (1..=parts.len()).rev().map(|count| signed(state, &parts[..count].join(" "))).collect();
        if parts.len() == 1 && parts[0] != "service" {
            forms.insert(0, signed(state, &format!("service {}", parts[0])));
        }
        self.centred(middle, tone(state), &forms);
        if state != PartState::Pending {
            self.buffer.set_style(bar, self.theme.tone(tone(state)).add_modifier(Modifier::REVERSED | Modifier::BOLD));
        }
    }

    /// What a node without the service is there for.
    fn idle_role(&self, node: &PictureNode) -> &'static [&'static str] {
        let Some(copy) = &node.copy else { return &["votes for quorum", "votes"] };
        match (self.picture.nodes.iter().find_map(|other| other.service), copy.state) {
            (Some(PartState::Asked | PartState::Answered), _) | (Some(PartState::Ready), PartState::Ready) => {
                &["○ planned for failover", "○ for failover"]
            }
            _ => &[],
        }
    }

    fn copy(&mut self, area: Rect, node: &PictureNode) {
        let Some(copy) = &node.copy else { return };
        let inside = area.inner(Margin::new(1, 1));
        let title_tone = if copy.state == PartState::Pending { Tone::Dim } else { Tone::Title };
        let title = Line::of(title_tone, format!(" {} ", self.picture.volume));
        let border = (strokes(copy.state, node.is_primary), self.theme.tone(tone(copy.state)));
        frame(self.buffer, (area, true), border, (&title, &Line::default()), self.theme);
        self.part(row(inside, 0), copy);
        if node.is_primary && copy.state != PartState::Pending {
            // In the compact picture, this row is the frame.
            let forms = [format!(" {} ", self.picture.mount), String::new()];
            self.centred(row(area, 2).inner(Margin::new(1, 0)), Tone::Dim, &forms);
        }
    }

    /// Draws each link in a row. If there is only one row for two links, it shows the worse one.
    fn links(&mut self, area: Rect, lanes: &[Rect]) {
        match self.picture.links[..] {
            [first, second] if area.height == 1 && first == second => self.link(area, lanes, first, "links 0 and 1"),
            [_, PartState::Failed] if area.height == 1 => self.link(area, lanes, PartState::Failed, "link 1"),
            _ => {
                for (number, (place, state)) in area.rows().zip(&self.picture.links).enumerate() {
                    self.link(place, lanes, *state, &format!("link {number}"));
                }
            }
        }
    }

    fn link(&mut self, place: Rect, lanes: &[Rect], state: PartState, label: &str) {
        let nodes = &self.picture.nodes;
        // If a node is lost, the link is still up between the others.
        let is_node_lost =
            state == PartState::Failed && nodes.iter().any(|node| node.machine.state == PartState::Failed);
        let ends: Vec<_> = (nodes.iter())
            .map(|node| if is_node_lost && node.machine.state == PartState::Ready { PartState::Ready } else { state })
            .collect();
        for (index, (pair, states)) in lanes.windows(2).zip(ends.windows(2)).enumerate() {
            let own = if states[0] == states[1] { states[0] } else { state };
            let between = Rect { x: centre(pair[0]), width: centre(pair[1]) - centre(pair[0]), ..place };
            let stroke = strokes(own, false).horizontal_top.repeat(usize::from(between.width));
            put(self.buffer, between, &stroke, self.theme.tone(tone(own)));
            if index == 0 {
                self.centred(between, tone(own), &[format!(" {label} ")]);
            }
        }
        for (lane, end) in lanes.iter().zip(ends) {
            self.centred(
                Rect { x: centre(*lane), width: 1, ..place },
                tone(end),
                &[sign(end).unwrap_or(symbols::INACTIVE)],
            );
        }
    }

    /// Draws the arrow from the Primary to its neighbour.
    fn replication(&mut self, area: Rect, left: &PictureNode, right: &PictureNode) {
        let PicturePart { state, text } = &self.picture.replication;
        let stroke = strokes(*state, true).horizontal_top;
        let length = usize::from(area.width).saturating_sub(1);
        let arrow = match state {
            PartState::Failed => format!("{0}{1}{0}", stroke.repeat(length / 2), symbols::BAD),
            _ if right.is_primary => format!("<{}", stroke.repeat(length)),
            _ if left.is_primary => format!("{}>", stroke.repeat(length)),
            _ => stroke.repeat(length + 1),
        };
        self.centred(row(area, 1), tone(*state), &[arrow]);
        self.centred(row(area, 0), tone(*state), &[text.as_str(), "DRBD", ""]);
    }
}
