//! Where the borders, the columns and the fields of the header stand, read from the text of a frame, and how they move.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use regex::Regex;

/// The place of a pane or a box, with its frame.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Border {
    pub(crate) left: usize,
    pub(crate) top: usize,
    pub(crate) width: usize,
    pub(crate) height: usize,
}

/// The columns of the screen at which each named thing stands. One that has several in a frame is not aligned.
pub(crate) type Fields = BTreeMap<String, BTreeSet<usize>>;

/// The positions in one frame of the overview.
#[derive(Debug, Clone, Default)]
pub(crate) struct Positions {
    /// By the title of the pane. A box without a number is `details`, `Next failovers` or `History`.
    pub(crate) borders: BTreeMap<String, Border>,
    pub(crate) columns: Fields,
    pub(crate) header: Fields,
}

/// A field is where the first group of its pattern starts.
struct FieldPattern {
    /// A pane, or the row of the header.
    place: &'static str,
    name: &'static str,
    pattern: Regex,
}

const VERDICTS: &str = "HEALTHY|DEGRADED|CRITICAL|UNKNOWN|MOVING|PLANNED|PARTLY MONITORED|PARTIAL|MAINTENANCE|MAINT\\.";
const ROLES: &str = "was |Start|Stop|Promot|Unpromoted|Demoting|FAILED|promotable";

static PATTERNS: LazyLock<Vec<FieldPattern>> = LazyLock::new(|| {
    let patterns = [
        ("0", "verdict", format!(" ({VERDICTS}) ")),
        ("0", "headline", format!(" (?:{VERDICTS}) +(\\S)")),
        ("0", "DEMO", " (DEMO) ".to_owned()),
        ("0", "clock", r" (\d\d:\d\d:\d\d) *(?:DEMO *)?$".to_owned()),
        ("1", "tabs", "(S Stage)".to_owned()),
        ("1", "keys", "(< > tabs)".to_owned()),
        ("1", "quorum", "  (quorum) ".to_owned()),
        ("1", "split", "(SPLIT)".to_owned()),
        ("1", "monitoring", "(monitoring) ".to_owned()),
        ("1", "fencing", "(fencing) ".to_owned()),
        ("1", "downtime", "((?:last )?downtime) ".to_owned()),
        ("Nodes", "state", r"^..\S \S+ +(\S)".to_owned()),
        ("Nodes", "DC", " (DC)".to_owned()),
        ("Nodes", "count", " (res)\\b".to_owned()),
        ("Nodes", "memory", r"\d (%)".to_owned()),
        ("Resources", "role", format!(" ({ROLES})")),
        ("Resources", "node", format!(" (?:{ROLES})\\w* +(ha-node-\\d)")),
        ("Resources", "note", " (spare:|no failover|UNCLEAN|fenced|\\d+\\.\\d+\\.)".to_owned()),
        ("Replication", "role", " (Primary|Secondary|Unknown) ".to_owned()),
        ("Replication", "disk", r" (?:Primary|Secondary|Unknown) +(\S)".to_owned()),
        ("Quorum", "link", r"⇔ \S+ +((?:dis)?connected)".to_owned()),
        ("Events", "time", r"^..(\d\d:\d\d:\d\d)".to_owned()),
        ("Events", "text", r"^..\d\d:\d\d:\d\d . ha-node-\d +(\S)".to_owned()),
    ];
    patterns.map(|(place, name, text)| FieldPattern { place, name, pattern: Regex::new(&text).unwrap() }).into()
});

static TITLE: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"^.[ ▸](?:\d (\w+)|(Next failovers|History))").unwrap());
static HEAD: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r"\b(NODE|STATE|RUNS|LOAD|MEM|MEMORY|UPTIME|AGENT|COPY|ROLE|DISK)\b").unwrap());

fn column_of(line: &str, byte: usize) -> usize {
    line[..byte].chars().count()
}

fn note_fields(fields: &mut Fields, place: &str, left: usize, line: &str) {
    for field in PATTERNS.iter().filter(|field| field.place == place) {
        if let Some(found) = field.pattern.captures(line).and_then(|groups| groups.get(1)) {
            fields.entry(format!("{place} {}", field.name)).or_default().insert(left + column_of(line, found.start()));
        }
    }
}

/// Whether the line above a pane without a box starts here.
fn starts_rule(row: &[char], x: usize) -> bool {
    let is_numbered = matches!(row.get(x..x + 4), Some(['─' | '━', ' ' | '▸', '1'..='6', ' ']));
    is_numbered && (x == 0 || row[x - 1] == ' ')
}

/// The frame whose upper left corner is here. Its lowest row is not read, because the line of an action can lie there.
fn border_at(grid: &[Vec<char>], left: usize, top: usize) -> Option<Border> {
    let row = &grid[top];
    if matches!(row[left], '╭' | '┏') {
        let width = row[left..].iter().position(|sign| matches!(sign, '╮' | '┓'))? + 1;
        let sides = grid[top + 1..].iter().take_while(|row| matches!(row.get(left), Some('│' | '┃'))).count();
        return Some(Border { left, top, width, height: sides + 2 });
    }
    if !starts_rule(row, left) {
        return None;
    }
    let right = (left + 1..row.len()).find(|x| starts_rule(row, *x)).map_or(row.len(), |next| next - 1);
    // The strip and the footer are the last two rows.
    let bottom = (top + 1..grid.len()).find(|y| matches!(grid[*y].first(), Some('─' | '━'))).unwrap_or(grid.len() - 2);
    Some(Border { left, top, width: right - left, height: bottom - top })
}

impl Positions {
    /// Reads a frame that no page or dialog covers.
    pub(crate) fn of(screen: &str) -> Self {
        let grid: Vec<Vec<char>> = screen.lines().map(|line| line.chars().collect()).collect();
        let mut positions = Self::default();
        for (place, line) in ["0", "1"].into_iter().zip(screen.lines()) {
            note_fields(&mut positions.header, place, 0, line);
        }
        for (top, row) in grid.iter().enumerate() {
            for border in (0..row.len()).filter_map(|left| border_at(&grid, left, top)) {
                positions.add_pane(&grid, border);
            }
        }
        positions
    }

    fn add_pane(&mut self, grid: &[Vec<char>], border: Border) {
        let text = |y: usize| grid[y].iter().skip(border.left).take(border.width).collect::<String>();
        let top = text(border.top);
        let title = TITLE.captures(&top).and_then(|groups| groups.get(1).or(groups.get(2)));
        let title = title.map_or("details", |title| title.as_str());
        let is_boxed = top.starts_with(['╭', '┏']);
        // The patterns expect the border and the cursor before each row. The last two rows of the body can be an action's.
        let (start, left) = if is_boxed { ("", border.left + 1) } else { (" ", border.left) };
        for y in border.top..(border.top + border.height).min(grid.len() - 3) {
            let line = format!("{start}{}", text(y));
            let mut found = Fields::new();
            if y > border.top {
                note_fields(&mut found, title, left, &line);
            }
            for head in HEAD.find_iter(&line).filter(|_| y <= border.top + 1) {
                found.insert(format!("{title} {}", head.as_str()), [left + column_of(&line, head.start())].into());
            }
            for (name, places) in found {
                self.columns.entry(name).or_default().extend(places.into_iter().map(|x| x - 1));
            }
        }
        self.borders.insert(title.to_owned(), border);
    }
}

/// The moves in a series of frames. A field that is absent has not moved, and must return to its place.
#[derive(Debug, Default)]
pub(crate) struct Moves {
    /// The borders of the first frame, and of each frame in which they differ from those before.
    pub(crate) layouts: Vec<BTreeMap<String, Border>>,
    pub(crate) columns: Vec<String>,
    pub(crate) header: Vec<String>,
    /// Where each field was seen last.
    pub(crate) last: Positions,
}

fn note_moves(moves: &mut Vec<String>, last: &mut Fields, now: Fields) {
    for (name, places) in now {
        let before = last.insert(name.clone(), places.clone());
        if before.as_ref().map_or(places.len() > 1, |before| *before != places) {
            moves.push(format!("{name}: from {before:?} to {places:?}"));
        }
    }
}

impl Moves {
    pub(crate) fn add(&mut self, frame: Positions) {
        if self.layouts.last() != Some(&frame.borders) {
            self.layouts.push(frame.borders);
        }
        note_moves(&mut self.columns, &mut self.last.columns, frame.columns);
        note_moves(&mut self.header, &mut self.last.header, frame.header);
    }

    pub(crate) fn of_borders(&self) -> usize {
        self.layouts.len().saturating_sub(1)
    }
}
