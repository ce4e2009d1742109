//! A user at the screen: selects, presses keys, waits, confirms, reads the verdict.

use std::cell::Cell;
use std::path::{Path, PathBuf};
use std::time::Duration;

use crate::lab::{Lab, NODES};
use crate::screen::node_row;
use crate::terminal::Terminal;

/// The time limit for the effect of a key on the screen.
const KEY_TIMEOUT: Duration = Duration::from_secs(40);

/// The time limit for an action.
pub const VERDICT_TIMEOUT: Duration = Duration::from_mins(1);

thread_local! {
    static FOLDERS: Cell<u32> = const { Cell::new(0) };
}

/// A hatui for all nodes, with its own state directory.
pub struct Operator {
    pub terminal: Terminal,
    pub state: PathBuf,
}

/// A new state directory.
pub fn new_state_dir(lab: &Lab) -> PathBuf {
    FOLDERS.set(FOLDERS.get() + 1);
    lab.home().join(format!("state-{}", FOLDERS.get()))
}

/// A verdict: its first line, and the whole page.
pub struct Verdict {
    pub first: String,
    pub page: String,
}

impl Verdict {
    /// Whether the page contains a text, also across folded lines.
    pub fn contains(&self, text: &str) -> bool {
        dialog(&self.page).flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ").contains(text)
    }
}

impl Operator {
    pub fn on(lab: &Lab) -> Self {
        Self::with(lab, &new_state_dir(lab), &[])
    }

    /// With an existing state directory and more arguments.
    pub fn with(lab: &Lab, state: &Path, arguments: &[&str]) -> Self {
        let nodes = ["-n", NODES[0], "-n", NODES[1], "-n", NODES[2]];
        let arguments = [arguments, &nodes].concat();
        let terminal = lab.hatui_with_state(state, &lab.ssh_config(), &arguments, 160, 60);
        // Waits for the data that plans need. A menu of left-over changes can cover the panes.
        terminal.wait("three live nodes", Duration::from_secs(40), |screen| {
            screen.contains("left over from an earlier session")
                || screen.contains("monitoring 3/3")
                    && screen.contains("quorum yes (3/3)")
                    && screen.contains("slow")
                    && NODES.iter().all(|node| node_row(screen, node).is_some())
        });
        Self { terminal, state: state.join("hatui") }
    }

    /// Presses keys, and waits for the result on the screen.
    pub fn press(&mut self, keys: &str, what: &str, wanted: impl Fn(&str) -> bool) {
        self.terminal.keys(keys);
        self.terminal.wait(what, KEY_TIMEOUT, wanted);
    }

    /// Selects a row of the nodes (pane 1) or the resources (pane 2).
    pub fn select(&mut self, pane: u8, name: &str) {
        let title = if pane == 1 { "1 Nodes" } else { "2 Resources" };
        self.press(&format!("{pane}g"), "the first row selected", |screen| selected(screen, title) == Some(0));
        // The rows are not counted first: a screen that is half drawn has fewer.
        loop {
            let screen = self.terminal.screen();
            let rows = rows(&screen, title);
            let at = selected(&screen, title).unwrap();
            if rows[at].split_whitespace().any(|word| word == name) {
                return;
            }
            self.press("j", &format!("a further row in pane {pane}, for {name}"), |screen| {
                selected(screen, title) == Some(at + 1)
            });
        }
    }

    /// Presses the key of an action, and selects the entry with this label if there is a menu.
    pub fn choose(&mut self, key: &str, label: &str) {
        let last = self.open_menu(key, label);
        self.terminal.keys(&last);
    }

    /// Opens the menu of an action; returns the number of the entry with this label. Without a menu (empty label), returns
    /// the key itself.
    pub fn open_menu(&mut self, key: &str, label: &str) -> String {
        if label.is_empty() {
            return key.to_owned();
        }
        self.terminal.keys(key);
        let number = Cell::new(None);
        self.terminal.wait(&format!("the menu entry {label}"), KEY_TIMEOUT, |screen| {
            number.set(menu_number(screen, label));
            number.get().is_some()
        });
        number.get().unwrap().to_string()
    }

    /// Waits until the preview can be confirmed; returns the time it took.
    pub fn wait_for_preview(&self, title: &str) -> Duration {
        self.terminal.wait(&format!("the preview of {title}"), KEY_TIMEOUT, |screen| {
            screen.contains(title) && can_be_confirmed(screen)
        })
    }

    /// Selects "Run it" and presses Enter.
    pub fn confirm(&mut self) {
        // Checks the screen before each key: the preview can be refreshed at any time.
        let (cancel, choice) = ("▸[ Cancel ]", "▸[ Run it ]");
        let (previewing, changed) = ("preview running on", "this page just changed");
        let mut pressed = 0;
        loop {
            assert!(pressed < 10, "the preview is refreshed all the time:\n{}", self.terminal.screen());
            self.terminal.wait("a preview, or a running action", KEY_TIMEOUT, |screen| {
                can_be_confirmed(screen) || screen.contains(changed) || pressed > 0 && !screen.contains(previewing)
            });
            let is_preview = |screen: &str| [cancel, choice, previewing].iter().any(|text| screen.contains(text));
            let screen = self.terminal.screen();
            if screen.contains(changed) && is_preview(&screen) {
                self.terminal.wait_for_stable_screen();
                // Any key removes the notice. This one also empties the screen until the next frame.
                self.press("\x0c", "no notice", |screen| !screen.trim().is_empty() && !screen.contains(changed));
                continue;
            }
            if screen.contains(previewing) {
                continue;
            }
            if !can_be_confirmed(&screen) && !is_preview(&screen) {
                return;
            }
            assert!(!screen.contains(" to confirm: "), "it asks for a name:\n{screen}");
            if screen.contains(cancel) {
                self.press("\t", "\"Run it\" selected, or another page", |screen| !screen.contains(cancel));
            }
            self.terminal.pause();
            if self.terminal.screen().contains(choice) {
                pressed += 1;
                self.press("\r", "the effect of Enter", |screen| !screen.contains(choice) || screen.contains(changed));
            }
        }
    }

    /// Types a name when the preview prompts for the expected one, and presses Enter.
    pub fn type_name(&mut self, expected: &str, typed: &str) {
        let prompt = format!("type {expected} to confirm: ");
        let (empty, filled) = (format!("{prompt}▏"), format!("{prompt}{typed}"));
        self.terminal.wait(&prompt, VERDICT_TIMEOUT * 2, |screen| screen.contains(&prompt));
        // The preview can be refreshed at any time.
        for _ in 0..10 {
            self.terminal.wait_for_stable_screen();
            let is_busy =
                |screen: &str| ["preview running", "checking for changes"].iter().any(|text| screen.contains(text));
            self.terminal.wait("the preview, or the first step", VERDICT_TIMEOUT * 2, |screen| !is_busy(screen));
            let screen = self.terminal.screen();
            if !screen.contains(&prompt) || expected != typed && screen.contains("wrong name") {
                return;
            }
            let erased = if screen.contains(&empty) { String::new() } else { "\x7f".repeat(expected.len()) };
            let keys = if screen.contains(&filled) { "\r".to_owned() } else { format!("{erased}{typed}\r") };
            self.terminal.deliberate_keys(&keys);
        }
        panic!("the preview is refreshed all the time:\n{}", self.terminal.screen());
    }

    /// Waits for the end of the action with this title, and opens its result unless trouble has done so.
    pub fn verdict(&mut self, title: &str, limit: Duration) -> Verdict {
        let prefix = format!("{title}: ");
        let line = |screen: &str| {
            let mut signed = dialog(screen).filter(|line| line.starts_with(['●', '▲', '✗', '○']));
            signed
                .find(|line| line[line.chars().next().unwrap().len_utf8()..].trim_start().starts_with(&prefix))
                .map(str::to_owned)
        };
        let is_open = |screen: &str| {
            let running = ["; timeout in ", "Esc hides this box"]
                .iter()
                .any(|word| dialog(screen).any(|line| line.contains(word)));
            let undo = ["Undo:", "No undo:"].iter().any(|heading| screen.contains(heading));
            line(screen).is_some() && undo && !running && footer(screen).contains("Esc back")
        };
        let is_closed = Cell::new(false);
        self.terminal.wait(&format!("the verdict of {title}"), limit, |screen| {
            is_closed.set(has_good_result(screen));
            is_closed.get() || is_open(screen)
        });
        if is_closed.get() {
            self.press("a", &format!("the result of {title}"), is_open);
        }
        let page = self.terminal.screen();
        Verdict { first: line(&page).unwrap(), page }
    }

    /// Runs an action: selects, chooses, confirms, and waits for the verdict.
    pub fn act(&mut self, (pane, name): (u8, &str), key: &str, label: &str, title: &str) -> Verdict {
        self.select(pane, name);
        self.choose(key, label);
        self.wait_for_preview(title);
        self.confirm();
        let verdict = self.verdict(title, VERDICT_TIMEOUT);
        assert!(verdict.first.contains(": done"), "{}", verdict.page);
        verdict
    }

    /// Closes the page of the action.
    pub fn close_page(&mut self) {
        self.press("\x1b", "the panes again", |screen| {
            screen.contains("1 Nodes") && screen.contains("2 Resources") && !footer(screen).contains("Esc back")
        });
    }

    /// The lines of a state file.
    pub fn state_lines(&self, name: &str) -> Vec<serde_json::Value> {
        let text = std::fs::read_to_string(self.state.join(name)).unwrap_or_default();
        text.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
    }

    /// The commands in the audit.
    pub fn audit(&self) -> Vec<String> {
        let command = |line: serde_json::Value| {
            let argv = line["argv"].as_array().unwrap().clone();
            argv.iter().filter_map(|word| word.as_str().map(str::to_owned)).collect::<Vec<_>>().join(" ")
        };
        self.state_lines("audit.jsonl").into_iter().map(command).collect()
    }
}

/// The lines of the dialog: only it has a thick frame.
fn dialog(screen: &str) -> impl Iterator<Item = &str> {
    screen.lines().filter_map(|line| line.split('┃').nth(1)).map(str::trim)
}

/// Whether the rows above the footer have an action that has ended well.
pub fn has_good_result(screen: &str) -> bool {
    let rows: Vec<&str> = screen.trim_end().lines().rev().skip(1).take(2).collect();
    let starts_well = |row: &str| row.trim_start_matches(['╰', '┗', '│', '┃', ' ']).starts_with("● ");
    // A pane's row above them can begin with the same sign.
    match rows[..] {
        [last, above] if last.contains("(a: details)") => {
            starts_well(last) || (last.chars().skip(1).take(2).all(|sign| sign == ' ') && starts_well(above))
        }
        _ => false,
    }
}

/// The keys at the bottom. They are drawn last: once they are correct, the rest of the screen is up to date.
pub fn footer(screen: &str) -> &str {
    screen.trim_end().lines().last().unwrap_or_default()
}

/// Whether a preview can be confirmed.
fn can_be_confirmed(screen: &str) -> bool {
    ["Enter run", "Enter cancel"].iter().any(|key| footer(screen).contains(key))
}

/// The rows of a pane at the left, with the cursor of the selected one.
fn rows(screen: &str, title: &str) -> Vec<String> {
    let from = screen.lines().skip_while(|line| !line.split(['╮', '┓']).next().unwrap_or_default().contains(title));
    let rows = from.skip(1).take_while(|line| !line.starts_with(['╰', '┗']));
    rows.filter_map(|line| line.split(['│', '┃']).nth(1))
        // The heads of the columns have no sign.
        .filter(|row| row.trim_start().starts_with(|sign: char| !sign.is_alphabetic()))
        .map(str::to_owned)
        .collect()
}

fn selected(screen: &str, title: &str) -> Option<usize> {
    rows(screen, title).iter().position(|row| row.starts_with('▸'))
}

/// The number of a menu entry.
fn menu_number(screen: &str, label: &str) -> Option<u32> {
    screen.lines().find_map(|line| {
        let (before, rest) = line.split_once(label)?;
        let ends = rest.is_empty() || rest.starts_with([' ', '│', '┃']);
        let number = before.strip_suffix(' ')?.chars().last()?.to_digit(10)?;
        ends.then_some(number)
    })
}
