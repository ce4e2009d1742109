//! The output of the preview program → the model's types.

mod after;
pub(super) mod graph;
mod plan;

use core::time::Duration;

use hatui_parsers::frame::{Bounds, Frame, Item as FrameItem, Nonce, WatchFrames};

use self::plan::{base, read_plan, read_state};
use super::errors::read_permission_hint;
use super::sources::{program, tool_path};
use super::{read_cib, skeleton};
use crate::model::{PreviewOutput, SimulatedStatus, Simulation, Text, UnusableTool, Version};
use crate::wire::Argv;

const SCHEDULER: &str = "crm_simulate";

/// The timeout of the whole program on the node.
pub const PREVIEW_LIMIT: Duration = Duration::from_mins(1);

/// The command that runs the preview program `text` with these items.
pub fn preview_argv(text: &'static str, nonce: &str, sudo: bool, items: &[String]) -> Argv {
    preview_argv_within(PREVIEW_LIMIT, text, nonce, sudo, items)
}

/// That command with another timeout. The node needs its own, because it may not notice a lost connection.
pub fn preview_argv_within(limit: Duration, text: &'static str, nonce: &str, sudo: bool, items: &[String]) -> Argv {
    let sudo = if sudo { "sudo" } else { "-" };
    let limit = limit.as_secs().max(1).to_string();
    let shell = tool_path("timeout").arg(limit).arg("sh");
    program(shell, "hatui-preview", text.len(), text).arg(nonce).arg(sudo).args(items.iter().cloned())
}

/// Reads the whole output of the program. `ended`: its exit, if it failed. `nonce`: the one given to the program; with an
/// invalid one, the output is ignored.
pub fn read_preview(nonce: &str, output: &[u8], ended: Option<&str>) -> PreviewOutput {
    PreviewReading::of(nonce, output, ended).output
}

/// Why the scheduler was not followed to an empty plan, from harmless to bad.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum OpenEnd {
    /// The copy of the CIB lacks the result of a plan, so the next one is unknown.
    NoResult,
    /// hatui has not asked for that result.
    TooLarge,
    Endless,
    Cyclic,
}

impl OpenEnd {
    /// Whether the fault is the cluster's, and not a limit of `crm_simulate` or hatui.
    pub fn never_settles(self) -> bool {
        self >= Self::Endless
    }

    /// Whether it is the end of this simulation. Only a cyclic plan is marked.
    pub fn ends(self, simulation: &Simulation) -> bool {
        simulation.troubles.iter().any(|trouble| *trouble == self.description())
    }

    pub fn description(self) -> &'static str {
        match self {
            Self::NoResult => "crm_simulate gave no complete result of its plan",
            Self::TooLarge => "hatui's limit is a CIB of 200 kB, with 50 kB of configuration",
            Self::Endless => "the cluster would not settle, because each plan leads to another one",
            Self::Cyclic => "Pacemaker cannot run its plan, because operations wait for each other",
        }
    }
}

/// What the frames of the preview program say.
#[derive(Debug, Default)]
pub struct PreviewReading {
    pub output: PreviewOutput,
    /// The positions of the simulations that only continue the one before.
    pub repeats: Vec<usize>,
    pub open_end: Option<OpenEnd>,
    /// The positions of the simulations that follow an open end.
    pub after_open_ends: Vec<usize>,
    /// The tool that gave no usable answer, if that is why the preview has failed.
    pub unusable: Option<UnusableTool>,
    /// The version of the tools. The program asks for it only after a failure.
    version: Option<Text>,
    /// The state that belongs to the next plan, if that plan is text.
    state: Option<SimulatedStatus>,
    is_done: bool,
}

impl PreviewReading {
    pub fn of(nonce: &str, output: &[u8], ended: Option<&str>) -> Self {
        let mut reading = Self::default();
        let Ok(nonce) = Nonce::new(nonce) else {
            reading.fail(ended.unwrap_or("not started"));
            return reading;
        };

        let mut frames = WatchFrames::new(&nonce, Bounds::default());
        frames.push(output);
        while let Some(item) = frames.next() {
            match item {
                FrameItem::Frame(frame) => reading.add(&frame),
                FrameItem::Raw(_) => {}
                FrameItem::Error(error) => reading.fail(format!("unreadable output: {error}")),
            }
        }

        if !reading.is_done {
            reading.fail(ended.unwrap_or("the preview program ended early"));
        }
        reading
    }

    fn add(&mut self, frame: &Frame) {
        let payload = frame.payload.as_deref().unwrap_or_default();
        let rc = frame.number("rc").unwrap_or(-1);
        match (frame.kind.as_str(), rc) {
            ("cib", 0) => match read_cib(payload) {
                Ok(document) => {
                    self.output.revision = document.version();
                    self.output.skeleton = skeleton::skeleton_of(document.configuration());
                }
                Err(error) => self.fail_in("cibadmin", &format!("printed an unreadable CIB: {error}")),
            },
            ("cib", _) => {
                let fix = read_permission_hint(payload);
                self.fail(format!("cibadmin could not read the CIB (exit {rc}): {}{fix}", message(payload)));
            }
            ("tried", 0) => {}
            // cibadmin prints the whole CIB then, and does not name the mistake.
            ("tried", 78) if payload.trim_ascii_start().starts_with(b"1 <cib") => self.fail(
                "change failed on the copy (exit 78): the schema refuses an invalid value, a duplicate id or a missing resource",
            ),
            ("tried", _) => self.fail(format!("change failed on the copy (exit {rc}): {}", message(payload))),
            ("version", _) => {
                let text = String::from_utf8_lossy(payload);
                self.version = text.split_whitespace().find(|word| Version::parse(word).is_some()).map(Text::new);
            }
            ("state", _) => match read_state(payload) {
                Ok(state) => self.state = state,
                Err(error) => self.fail_in("crm_mon", &format!("printed unreadable output: {error}")),
            },
            ("plan", 0) if frame.text("how") == Some("none") => self.fail_in(SCHEDULER, "printed no plan"),
            (kind @ ("plan" | "repeat"), 0) => match read_plan(payload, frame.text("how"), self.state.take()) {
                Ok(found) => {
                    if kind == "repeat" {
                        self.repeats.push(self.output.simulations.len());
                    }
                    self.output.simulations.push(found);
                }
                Err(error) => self.fail_in(SCHEDULER, &format!("printed unreadable output: {error}")),
            },
            ("plan", _) => self.fail_in(SCHEDULER, &format!("failed (exit {rc}): {}", message(payload))),
            ("open", _) => {
                let why = match frame.text("why") {
                    Some("cyclic") => OpenEnd::Cyclic,
                    Some("endless") => OpenEnd::Endless,
                    Some("large") => OpenEnd::TooLarge,
                    _ => OpenEnd::NoResult,
                };
                self.open_end = self.open_end.max(Some(why));
                self.after_open_ends.push(self.output.simulations.len());
                if let Some(last) = self.output.simulations.last_mut().filter(|_| why == OpenEnd::Cyclic) {
                    last.troubles.push(Text::new(why.description()));
                }
            }
            ("bye", _) => self.is_done = true,
            _ => {}
        }
    }

    /// Only the first failure counts: the others follow from it.
    fn fail(&mut self, message: impl Into<Text>) {
        self.output.failed.get_or_insert_with(|| message.into());
    }

    fn fail_in(&mut self, name: &'static str, what: &str) {
        if self.output.failed.is_none() {
            let tool = UnusableTool { name, version: self.version.clone() };
            self.fail(format!("{tool} {what}"));
            self.unusable = Some(tool);
        }
    }
}

fn message(payload: &[u8]) -> Text {
    Text::foreign(&String::from_utf8_lossy(payload))
}
