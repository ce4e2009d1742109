//! Markdown in which text from a node stays text.

/// Text from a node stays text in a ticket.
pub(super) fn escaped(text: &str) -> String {
    text.chars().flat_map(|c| "\\`*_[]<>|~&#@!$".contains(c).then_some('\\').into_iter().chain([c])).collect()
}

/// Lines in blocks, with an empty line between two blocks.
#[derive(Default)]
pub(super) struct MarkdownText {
    pub(super) lines: Vec<String>,
    /// The columns of the open table, or none for a list; `None`: no block is open.
    block: Option<Vec<String>>,
}

impl MarkdownText {
    pub(super) fn heading(&mut self, level: usize, text: &str) {
        self.lines.extend((!self.lines.is_empty()).then(String::new));
        self.lines.push(format!("{} {}", "#".repeat(level), escaped(text)));
        self.block = None;
    }

    fn enter_block(&mut self, columns: &[&str]) {
        if self.block.as_ref().is_some_and(|open| open == columns) {
            return;
        }
        self.block = Some(columns.iter().map(ToString::to_string).collect());
        self.lines.push(String::new());
        if !columns.is_empty() {
            self.lines.push(format!("| {} |", columns.join(" | ")));
            self.lines.push(format!("|{}", "---|".repeat(columns.len())));
        }
    }

    pub(super) fn item(&mut self, markup: &str) {
        self.enter_block(&[]);
        self.lines.push(format!("- {markup}"));
    }

    pub(super) fn table_row<const N: usize>(&mut self, columns: [&str; N], cells: [&str; N]) {
        self.enter_block(&columns);
        self.lines.push(format!("| {} |", cells.map(escaped).join(" | ")));
    }
}
