//! The program of a rolling maintenance on a node. The user's command only takes time: `false` fails, and any other one succeeds
//! and asks for a reboot.

use core::fmt::Write as _;
use core::time::Duration;

use super::answers::ToolOutput;
use super::pacemaker::status::Ix;
use super::world::{SimEvent, World};
use crate::wire::Stamp;

const COMMAND_TIME: Duration = Duration::from_secs(5);

#[derive(Debug, Clone, Default)]
pub(super) struct RollingFiles {
    order: Vec<String>,
    driver: String,
    stage: Option<String>,
    command: Option<StartedCommand>,
    output: String,
}

#[derive(Debug, Clone, Copy)]
struct StartedCommand {
    boot: u64,
    ends: Stamp,
    /// `None`: it has not ended.
    exit: Option<u8>,
    fails: bool,
}

impl World {
    /// `OFFSET DRIVER VERB ARGUMENT…`.
    pub(super) fn rolling_call(&mut self, node: Ix, args: &[&str]) -> ToolOutput {
        let (boot, now, name) = (self.machines[node].boot, self.now, self.name(node).to_owned());
        let files = self.rolling.entry(node).or_default();
        if let Some(command) = files.command.as_mut().filter(|own| own.boot == boot && own.ends <= now) {
            command.exit.get_or_insert(u8::from(command.fails));
        }
        let is_running = files.command.is_some_and(|own| own.boot == boot && own.exit.is_none());
        let [offset, driver, verb, rest @ ..] = args else { return ToolOutput::error("", 64, 5) };
        match (*verb, rest) {
            ("reset" | "skip" | "restart" | "finish", _) if is_running => {
                return ToolOutput::error("its command is still running\n", 75, 20);
            }
            ("mark" | "start" | "reset" | "skip" | "restart", _) if files.driver != *driver => {
                return ToolOutput::error("another hatui has taken over this run, or abandoned it\n", 75, 20);
            }
            ("resume", _) if files.order.is_empty() => {
                return ToolOutput::error("the run has ended meanwhile\n", 75, 20);
            }
            ("begin" | "resume", [_, id, ..]) if files.order.get(1).is_some_and(|own| own != id) => {
                return ToolOutput::error("another rolling maintenance has begun\n", 75, 20);
            }
            ("begin" | "resume", _) => {
                (files.order, files.driver) = (rest.iter().map(ToString::to_string).collect(), (*driver).to_owned());
            }
            ("mark", [stage]) => files.stage = Some((*stage).to_owned()),
            ("start", _) if files.command.is_none() => {
                let fails = rest.first().is_some_and(|program| program.rsplit('/').next() == Some("false"));
                files.command = Some(StartedCommand { boot, ends: now + COMMAND_TIME, exit: None, fails });
                files
                    .output
                    .extend(rest.first().map(|program| format!("(simulated: {program} does not really run)\n")));
            }
            ("reset", _) => files.command = None,
            ("skip", _) => files.command = Some(StartedCommand { boot, ends: now, exit: Some(0), fails: false }),
            ("finish", _) => *files = RollingFiles::default(),
            _ => {}
        }
        let report = files.report(&name, boot, offset.parse().unwrap_or_default());
        if *verb == "restart" && rest == [format!("{boot:032x}")] {
            self.power_off(node);
            self.after(Duration::from_millis(400), SimEvent::PowerOn(node));
        }
        ToolOutput::text(report, 30)
    }
}

impl RollingFiles {
    pub(super) fn has_order(&self) -> bool {
        !self.order.is_empty()
    }

    fn report(&self, host: &str, boot: u64, offset: usize) -> String {
        let state = match self.command {
            None => "none".to_owned(),
            Some(StartedCommand { exit: Some(code), .. }) => code.to_string(),
            Some(command) => if command.boot == boot { "running" } else { "unknown" }.to_owned(),
        };
        let mut text = format!("host={host}\nboot={boot:032x}\ncommand={state}\n");
        if !self.order.is_empty() {
            let _ = write!(text, "driver={}\norder=", self.driver);
            for byte in self.order.iter().flat_map(|field| field.bytes().chain([0])) {
                let _ = write!(text, "{byte:02x}");
            }
            text.push('\n');
        }
        text.extend(self.stage.iter().map(|stage| format!("stage={stage}\n")));
        text.extend(self.command.map(|command| format!("began={:032x}\n", command.boot)));
        if self.command.is_some_and(|command| command.exit == Some(0) && command.boot == boot) {
            text.push_str("needs-reboot=yes\n");
        }
        let size = self.output.len();
        text + &format!("end={size}\noutput\n") + self.output.get(offset..).unwrap_or_default()
    }
}
