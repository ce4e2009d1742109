//! What a node remembers of a rolling maintenance, and the calls of `node.sh` that change it.
//!
//! The nodes keep the record, so that any workstation can resume a run.

use core::time::Duration;

use super::order::{PatchLimits, PatchOrder, RebootPolicy};
use crate::forecast::returns::AnnouncedInterruption;
use crate::model::{NodeName, Text, states};
use crate::sequence::guard::Clearance;
use crate::sequence::user_command::UserCommand;
use crate::situation::gaps::GapTolerance;
use crate::wire::Argv;

const PROGRAM: &str = concat!(include_str!("kernel.sh"), include_str!("node.sh"));

/// The versions of the stored order. The second one has a soak time, which a release that lacks it must not drop.
const VERSION: &str = "1";
const VERSION_WITH_SOAK: &str = "2";

/// Where a node has the output of the command while the run lasts.
pub(crate) const OUTPUT_FILE: &str = "/var/lib/hatui-rolling/output";

states! {
    /// How far a node is.
    NodeStage {
        /// Not touched.
        Waiting = "waiting",
        /// Its standby may have begun.
        Taken = "taken",
        /// The command and the reboot are over.
        Worked = "worked",
        /// The cluster was whole again.
        Done = "done",
    }
}

impl NodeStage {
    /// Whether the node has left, and is not whole again.
    pub(crate) fn is_open(self) -> bool {
        matches!(self, Self::Taken | Self::Worked)
    }
}

/// What has become of the user's command on a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CommandState {
    NotStarted,
    Running,
    Exited(u8),
    /// It has failed, and the operator has done its work.
    Skipped,
    /// It was started, and has left no exit code.
    Unknown,
}

/// The order of a run, as each of its nodes stores it.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct StoredOrder {
    pub(crate) id: String,
    pub order: PatchOrder,
    /// The gaps that its previews have listed.
    pub(crate) tolerated: GapTolerance,
    pub interruptions: Vec<AnnouncedInterruption>,
}

impl StoredOrder {
    /// The fields before the command. An empty one ends each list.
    fn fields(&self) -> Vec<String> {
        let soak = self.order.limits.soak.map(|time| time.as_millis().to_string());
        let version = if soak.is_some() { VERSION_WITH_SOAK } else { VERSION };
        let head = [version, &self.id, self.order.reboot_policy().word()].map(str::to_owned).into_iter().chain(soak);
        let nodes = self.order.nodes.iter().map(ToString::to_string).chain([String::new()]);
        let tolerated = self.tolerated.names().cloned().chain([String::new()]);
        let interruptions = self.interruptions.iter().map(AnnouncedInterruption::field).chain([String::new()]);
        head.chain(nodes).chain(tolerated).chain(interruptions).collect()
    }

    fn of_hex(hex: &str) -> Option<Self> {
        let byte = |at: usize| u8::from_str_radix(hex.get(at..at + 2)?, 16).ok();
        let text = String::from_utf8((0..hex.len()).step_by(2).map(byte).collect::<Option<_>>()?).ok()?;
        let mut fields = text.split_terminator('\0');
        let (version, id, reboot) = (fields.next()?, fields.next()?, fields.next()?);
        let soak = match version {
            VERSION => None,
            VERSION_WITH_SOAK => Some(Duration::from_millis(fields.next()?.parse().ok()?)),
            _ => return None,
        };
        let limits = PatchLimits { soak, ..PatchLimits::default() };
        let nodes = fields.by_ref().take_while(|field| !field.is_empty()).map(NodeName::new).collect();
        let tolerated = GapTolerance::of(fields.by_ref().take_while(|field| !field.is_empty()));
        let interruptions = fields.by_ref().take_while(|field| !field.is_empty());
        let interruptions = interruptions.map(AnnouncedInterruption::of_field).collect::<Option<_>>()?;
        let (reboot, command) = (Some(RebootPolicy::named(reboot)?), fields.map(str::to_owned).collect());
        Some(Self {
            id: id.to_owned(),
            order: PatchOrder { nodes, reboot, command, limits, ..PatchOrder::default() },
            tolerated,
            interruptions,
        })
    }
}

/// The answer of a node to each call.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RollingRecord {
    pub(crate) host: Text,
    pub(crate) boot: Text,
    /// `None`: it takes part in no run.
    pub(crate) order: Option<StoredOrder>,
    /// Who has last begun or resumed that run.
    pub(crate) driver: String,
    pub(crate) stage: NodeStage,
    pub(crate) command: CommandState,
    /// Whether it has booted since the command began.
    pub has_rebooted: bool,
    /// This and the next two are known once the command has succeeded.
    pub(crate) needs_reboot: bool,
    /// Why the next boot would lack the DRBD that is loaded.
    pub(crate) kernel_fault: Option<String>,
    /// The feature set of the Pacemaker that is installed.
    pub(crate) feature_set: Option<Text>,
    /// Why its own checkers do not accept its configuration any more.
    pub(crate) refusals: Vec<Text>,
    /// `Pacemaker 2.1.5`, before the command and after its success.
    pub versions_before: Vec<Text>,
    pub versions_after: Vec<Text>,
    /// Whether its qdevice had no connection at the last [`NodeCall::Votes`].
    pub(crate) lacks_qnetd: bool,
    /// The output from the offset of the call on; of a long one, only its end.
    pub(crate) output: Vec<u8>,
    /// The offset for the next call.
    pub(crate) output_end: u64,
}

impl RollingRecord {
    pub(crate) fn parse(report: &[u8]) -> Result<Self, &'static str> {
        const SEPARATOR: &[u8] = b"\noutput\n";
        const UNREADABLE: &str = "its answer is unreadable";

        let split = report.windows(SEPARATOR.len()).position(|part| part == SEPARATOR).ok_or(UNREADABLE)?;
        let head = String::from_utf8_lossy(&report[..split]);
        let values = |key: &'static str| head.lines().filter_map(move |line| line.strip_prefix(key)?.strip_prefix('='));
        let value = |key| values(key).next();
        let number = |key| value(key).and_then(|text| text.parse().ok()).ok_or(UNREADABLE);
        let boot = value("boot").ok_or(UNREADABLE)?;
        let order =
            value("order").map(|hex| StoredOrder::of_hex(hex).ok_or("its record is from a newer hatui, or damaged"));
        Ok(Self {
            host: Text::new(value("host").unwrap_or_default()),
            boot: Text::new(boot),
            order: order.transpose()?,
            driver: value("driver").unwrap_or_default().to_owned(),
            stage: value("stage").map_or(Some(NodeStage::Waiting), NodeStage::named).ok_or(UNREADABLE)?,
            command: match value("command").ok_or(UNREADABLE)? {
                "none" => CommandState::NotStarted,
                "running" => CommandState::Running,
                "0" if value("skipped").is_some() => CommandState::Skipped,
                code => code.parse().map_or(CommandState::Unknown, CommandState::Exited),
            },
            has_rebooted: value("began").is_some_and(|began| began != boot),
            needs_reboot: value("needs-reboot").is_some(),
            kernel_fault: value("mismatch").map(|line| kernel_fault(&Text::new(line))),
            feature_set: value("features").map(Text::new),
            refusals: values("refusal").map(|text| Text::foreign(text.trim())).collect(),
            versions_before: values("before").map(Text::new).collect(),
            versions_after: values("after").map(Text::new).collect(),
            lacks_qnetd: value("qnetd").is_some_and(|state| state != "Connected"),
            output: report[split + SEPARATOR.len()..].to_vec(),
            output_end: number("end")?,
        })
    }

    /// Whether the command has ended without success.
    pub fn has_failed(&self) -> bool {
        matches!(self.command, CommandState::Exited(1..) | CommandState::Unknown)
    }
}

/// `line`: the kernel, the loaded version of DRBD, and the version in that kernel.
fn kernel_fault(line: &str) -> String {
    match line.split(' ').collect::<Vec<_>>()[..] {
        [kernel, loaded, module] if module != "none" => {
            format!("its newest kernel {kernel} has DRBD {module}, not {loaded}")
        }
        [kernel, ..] => format!("its newest kernel {kernel} has no DRBD module"),
        [] => String::new(),
    }
}

/// A verb of `node.sh`. Each can be repeated after a lost connection.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum NodeCall {
    Read,
    /// Asks its qdevice.
    Votes,
    Begin(StoredOrder),
    /// The same, if the node still has that run.
    Resume(StoredOrder),
    Mark(NodeStage),
    /// Starts the command, unless that has happened.
    Start(UserCommand, Clearance),
    Reset,
    Skip,
    /// Reboots the node, if it still has this boot id.
    Restart(Text, Clearance),
    Finish,
}

impl NodeCall {
    /// The command for the node, which needs root. `offset`: how much of the output is known.
    pub(crate) fn argv(&self, offset: u64, driver: &str) -> Argv {
        let (verb, arguments) = match self {
            Self::Read => ("read-only", Vec::new()),
            Self::Votes => ("votes", Vec::new()),
            Self::Begin(order) => ("begin", order.fields()),
            Self::Resume(order) => ("resume", order.fields()),
            Self::Mark(stage) => ("mark", vec![stage.word().to_owned()]),
            Self::Start(..) => ("start", Vec::new()),
            Self::Reset => ("reset", Vec::new()),
            Self::Skip => ("skip", Vec::new()),
            Self::Restart(boot, _) => ("restart", vec![boot.to_string()]),
            Self::Finish => ("finish", Vec::new()),
        };
        let shell = Argv::new("env").args(["bash", "--norc", "-s", "hatui-rolling", &offset.to_string(), driver, verb]);
        let command = match self {
            Self::Begin(stored) | Self::Resume(stored) => stored.order.command.whole(),
            Self::Start(command, _) => command.whole(),
            _ => &[],
        };
        shell.args(arguments).user_args(command).with_payload(PROGRAM)
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write as _;
    use std::process::{Command, Stdio};

    use hatui_test_harness::TempFolder;

    use super::*;

    /// Runs the real program, with its folders in a temporary one.
    fn call(folder: &TempFolder, call: &NodeCall) -> Result<RollingRecord, Option<i32>> {
        call_by("first", folder, call)
    }

    #[expect(clippy::disallowed_methods, reason = "the test runs the program of the nodes")]
    fn call_by(driver: &str, folder: &TempFolder, call: &NodeCall) -> Result<RollingRecord, Option<i32>> {
        let own = folder.join("").display().to_string();
        let program = PROGRAM.replace("/var/lib/", &own).replace("/var/log/", &own).replace("\"$EUID\" = 0", "1");
        let program = program.replace("  PATH=", &format!("  PATH={own}:"));
        let mut command = Command::new("env");
        let mut child = command
            .args(call.argv(0, driver).arguments())
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        child.stdin.take().unwrap().write_all(program.as_bytes()).unwrap();
        let output = child.wait_with_output().unwrap();
        if output.status.success() {
            Ok(RollingRecord::parse(&output.stdout).unwrap())
        } else {
            Err(output.status.code())
        }
    }

    fn ended(folder: &TempFolder) -> RollingRecord {
        let mut records = core::iter::repeat_with(|| call(folder, &NodeCall::Read).unwrap()).take(10_000);
        records.find(|record| record.command != CommandState::Running).unwrap()
    }

    fn begun(id: &str) -> StoredOrder {
        let order = PatchOrder {
            nodes: vec![NodeName::new("a"), NodeName::new("b")],
            reboot: Some(RebootPolicy::Always),
            command: ["x", "", "$y z"].into_iter().map(str::to_owned).collect(),
            ..PatchOrder::default()
        };
        let interruptions = Vec::from_iter(AnnouncedInterruption::of_field("a standby web own b"));
        StoredOrder { id: id.to_owned(), order, tolerated: GapTolerance::of(["service:web"]), interruptions }
    }

    fn shell(script: &str) -> NodeCall {
        NodeCall::Start(["sh", "-c", script, "$HOME *"].into_iter().map(str::to_owned).collect(), Clearance::OF_TEST)
    }

    #[test]
    fn call_has_the_whole_command_but_shows_no_secret_of_it() {
        let argv = shell("mysql -phunter2").argv(0, "driver");
        assert!(argv.as_slice().concat().contains("hunter2"));
        assert!(argv.to_string().ends_with("start sh -c 'mysql -p****' '$HOME *'"), "{argv}");
    }

    #[test]
    fn order_is_stored_whole_and_keeps_another_run_out() {
        if !hatui_test_harness::require_linux() {
            return;
        }
        let folder = TempFolder::new("rolling-order");
        assert_eq!(call(&folder, &NodeCall::Read).unwrap().order, None);
        for _ in 0..2 {
            assert_eq!(call(&folder, &NodeCall::Begin(begun("one"))).unwrap().order, Some(begun("one")));
        }
        assert_eq!(call(&folder, &NodeCall::Begin(begun("other"))), Err(Some(75)));
        call_by("second", &folder, &NodeCall::Resume(begun("one"))).unwrap();
        assert_eq!(call(&folder, &NodeCall::Mark(NodeStage::Taken)), Err(Some(75)));
        assert_eq!(call(&folder, &NodeCall::Finish).unwrap().order, None);
        assert_eq!(call(&folder, &NodeCall::Resume(begun("one"))), Err(Some(75)));
    }

    #[test]
    fn only_an_order_with_a_soak_time_needs_the_second_version() {
        if !hatui_test_harness::require_linux() {
            return;
        }
        for (soak, version) in [(None, "1"), (Some(0), "2"), (Some(600), "2")] {
            let (folder, mut stored) = (TempFolder::new("rolling-soak"), begun("one"));
            stored.order.limits.soak = soak.map(Duration::from_secs);
            assert_eq!(stored.fields()[0], version);
            assert_eq!(call(&folder, &NodeCall::Begin(stored.clone())).unwrap().order, Some(stored));
        }
    }

    #[test]
    fn run_that_release_0_5_has_stopped_is_read_whole() {
        let report = include_bytes!("../../../../../tests/promises/released/2855358/rolling/ha-node-1.report");
        let record = RollingRecord::parse(report).unwrap();
        assert_eq!((record.stage, record.command), (NodeStage::Taken, CommandState::Exited(100)));
        let run = record.order.unwrap();
        assert_eq!(
            (run.order.nodes.len(), run.order.reboot, run.order.command.whole().len()),
            (2, Some(RebootPolicy::IfNeeded), 4)
        );
        assert_eq!(run.interruptions.len(), 2);
        let sentence = "ha-node-4 is standby: redundancy already reduced";
        assert_eq!(
            run.tolerated.names().collect::<Vec<_>>(),
            ["answer:slow", "failover:slow", sentence, "service:batch"]
        );
    }

    #[test]
    #[expect(clippy::disallowed_methods, reason = "it gives the node the files of the release")]
    fn runs_that_releases_0_6_to_0_10_have_stopped_are_read_whole_from_their_files() {
        if !hatui_test_harness::require_linux() {
            return;
        }
        let released = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/promises/released");
        for (node, stage, code) in [
            ("01fcd7b/rolling/ha-node-3", NodeStage::Done, 0),
            ("01fcd7b/rolling/ha-node-2", NodeStage::Taken, 100),
            ("32c340b/rolling/ha-node-2", NodeStage::Taken, 100),
            ("3ef75f3/rolling/ha-node-1", NodeStage::Taken, 100),
            ("7e9c240/rolling/ha-node-2", NodeStage::Done, 0),
            ("7e9c240/rolling/ha-node-1", NodeStage::Taken, 100),
        ] {
            let folder = TempFolder::new("rolling-released");
            let files = format!("{released}/{node}");
            assert!(
                Command::new("cp").args(["-r", &files]).arg(folder.join("hatui-rolling")).status().unwrap().success()
            );
            let record = call(&folder, &NodeCall::Read).unwrap();
            let reported = RollingRecord::parse(&std::fs::read(format!("{files}.report")).unwrap()).unwrap();
            assert_eq!((record.stage, record.command), (stage, CommandState::Exited(code)));
            let soak = node.starts_with("7e9c240").then_some(Duration::from_secs(10));
            assert_eq!(record.order.as_ref().unwrap().order.limits.soak, soak);
            assert_eq!(
                (&record.order, record.driver, record.output),
                (&reported.order, reported.driver, reported.output)
            );
            // The order is written again without a loss.
            call(&folder, &NodeCall::Resume(record.order.unwrap())).unwrap();
            let written = std::fs::read(folder.join("hatui-rolling/order")).unwrap();
            assert_eq!(written, std::fs::read(format!("{files}/order")).unwrap());
        }
    }

    #[test]
    fn checker_counts_if_it_refuses_only_after_the_command() {
        if !hatui_test_harness::require_linux() {
            return;
        }
        let folder = TempFolder::new("rolling-checkers");
        let (corosync, drbdadm) = (folder.join("corosync"), folder.join("drbdadm"));
        std::os::unix::fs::symlink("/bin/true", &corosync).unwrap();
        std::os::unix::fs::symlink("/bin/false", drbdadm).unwrap();
        call(&folder, &NodeCall::Begin(begun("one"))).unwrap();
        call(&folder, &NodeCall::Mark(NodeStage::Taken)).unwrap();
        call(&folder, &shell(&format!("ln -sf /bin/false {}", corosync.display()))).unwrap();
        let record = ended(&folder);
        assert_eq!(record.refusals, [Text::new("corosync refuses corosync.conf:")]);
        assert!(!record.versions_before.is_empty() && record.versions_before == record.versions_after);
    }

    #[test]
    fn long_output_is_reported_by_its_end_in_one_call() {
        if !hatui_test_harness::require_linux() {
            return;
        }
        let folder = TempFolder::new("rolling-output");
        call(&folder, &NodeCall::Begin(begun("one"))).unwrap();
        call(&folder, &shell("seq 500000")).unwrap();
        let record = ended(&folder);
        assert!(
            record.output.ends_with(b"\n500000\n") && record.output.len() == 60_000 && record.output_end > 3_000_000
        );
    }

    #[test]
    fn command_runs_once_without_input_and_its_result_stays() {
        if !hatui_test_harness::require_linux() {
            return;
        }
        let folder = TempFolder::new("rolling-once");
        call(&folder, &NodeCall::Begin(begun("one"))).unwrap();
        for _ in 0..2 {
            call(&folder, &shell("cat; echo \"$0\" >&2; exit 100")).unwrap();
            let record = ended(&folder);
            assert_eq!((record.command, record.output), (CommandState::Exited(100), b"$HOME *\n".to_vec()));
        }
        call(&folder, &NodeCall::Reset).unwrap();
        call(&folder, &NodeCall::Start(UserCommand::default(), Clearance::OF_TEST)).unwrap();
        assert_eq!(ended(&folder).command, CommandState::Exited(0));
    }

    #[test]
    fn command_without_an_exit_code_is_unknown_and_a_running_one_is_left_alone() {
        if !hatui_test_harness::require_linux() {
            return;
        }
        let folder = TempFolder::new("rolling-unknown");
        let go = folder.join("go").display().to_string();
        call(&folder, &NodeCall::Begin(begun("one"))).unwrap();
        let script = format!("until [ -e {go} ]; do sleep 0.05; done; kill -9 $PPID");
        assert_eq!(call(&folder, &shell(&script)).unwrap().command, CommandState::Running);
        for refused in [NodeCall::Reset, NodeCall::Skip, NodeCall::Finish] {
            assert_eq!(call(&folder, &refused), Err(Some(75)));
        }
        #[expect(clippy::disallowed_methods, reason = "it lets the command go on")]
        std::fs::write(go, "").unwrap();
        assert_eq!(ended(&folder).command, CommandState::Unknown);
        assert_eq!(call(&folder, &NodeCall::Skip).unwrap().command, CommandState::Skipped);
    }
}
