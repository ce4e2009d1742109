//! The bytes of one watcher → observations, frame by frame.

use std::sync::Arc;

use hatui_parsers::frame::{Bounds, Frame, Item, Nonce, WatchFrames};
use hatui_parsers::{ParseError, cfgtool, cib, cmap, crm_mon, events2, proc_drbd, quorumtool};

use super::corosync::LinkPositions;
use super::values::{self, drbd::LineValues};
use super::{corosync, dependencies, drbd, drbd_json, errors::tool_error, pacemaker, policies::policies, sections};
use crate::model::bounds::{PEERS, RESOURCES, VOLUMES};
use crate::model::reports::answers::{self, AnsweredQuery};
use crate::model::reports::machine::MachineUpdate;
use crate::model::reports::observation::{DrbdMode, Identity, KernelMismatch, Observation, Observed, TotemTimers};
use crate::model::tools::cib::CibElement;
use crate::model::{
    CibVersion, ConnectionError, ConnectionErrorKind, DrbdStatus, Feed, LastCib, NodeId, NodeName, PacemakerStatus,
    Text,
};
use crate::secrets::{cleaned_status, errors_without_secrets, redact};
use crate::wire::{NodeKey, Stamp};

/// A decoded item.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Decoded {
    /// An observation.
    Observed(Observation),
    /// The whole output of a tool, for the raw view.
    Raw(RawOutput),
}

/// The whole output of a tool.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RawOutput {
    /// The node.
    pub node: NodeKey,
    /// The command.
    pub tool: &'static str,
    /// The time of arrival.
    pub at: Stamp,
    /// The start of the output, without secrets.
    pub bytes: Vec<u8>,
    /// The length of the whole output, in bytes.
    pub printed: usize,
}

/// Decodes the stream of one watcher on one node.
#[derive(Debug)]
pub struct FeedDecoder {
    node: NodeKey,
    feed: Feed,
    frames: WatchFrames,
    /// The DRBD state so far: `/proc/drbd` has only minor numbers, which the events assign to volumes.
    drbd: Arc<DrbdStatus>,
    /// Whether the DRBD state is incomplete: a dump is missing or in progress.
    dumping: bool,
    /// Whether the limits for DRBD resources were exceeded.
    over_limit: bool,
    line_values: LineValues,
    positions: LinkPositions,
    local: Option<NodeId>,
    /// The last lines of `events2`, for the raw view.
    lines: Vec<u8>,
    /// The number of `events2` lines received so far.
    line_count: u64,
    /// The command that prints these lines.
    stream_command: &'static str,
}

/// The amount of a tool's output to keep for the raw view, in bytes.
const MAX_RAW_BYTES: usize = 256 * 1024;

/// The maximum accepted duration of a query, in milliseconds.
const MAX_QUERY_MS: u64 = 60_000;

/// The frames for the raw view, and the commands behind them.
const RAW_FRAMES: [(&str, &str); 6] = [
    ("constraints", "cibadmin -Q -o constraints"),
    ("options", "cibadmin -Q -o crm_config"),
    ("quorum", "corosync-quorumtool -s"),
    ("links", "corosync-cfgtool -s"),
    ("reach", "corosync-cfgtool -n"),
    ("latency", "corosync-cmapctl -m stats stats.knet."),
];

/// The amount of an event stream to keep for the raw view, in bytes.
const MAX_RAW_STREAM_BYTES: usize = 64 * 1024;

impl FeedDecoder {
    /// A decoder for the stream with this `nonce`; `None`: the nonce is invalid.
    pub fn new(node: NodeKey, feed: Feed, nonce: &str) -> Option<Self> {
        let nonce = Nonce::new(nonce).ok()?;
        Some(Self {
            node,
            feed,
            frames: WatchFrames::new(&nonce, Bounds::default()),
            drbd: Arc::default(),
            dumping: true,
            over_limit: false,
            line_values: LineValues::default(),
            positions: LinkPositions::default(),
            local: None,
            lines: Vec::new(),
            line_count: 0,
            stream_command: "drbdsetup events2 --full --poll",
        })
    }

    /// Decodes bytes, and passes the items to `emit` in order.
    pub fn decode(&mut self, bytes: &[u8], at: Stamp, mut emit: impl FnMut(Decoded)) {
        self.frames.push(bytes);
        let before = self.line_count;
        while let Some(item) = self.frames.next() {
            self.item(item, at, &mut emit);
        }
        // Once per piece of the stream, not per line: it copies the whole text.
        if self.line_count != before {
            emit(self.raw(self.stream_command, &self.lines, at));
        }
    }

    /// Ends the stream, and reports an incomplete frame.
    pub fn end(&mut self, at: Stamp, mut emit: impl FnMut(Decoded)) {
        if let Some(message) = self.frames.finish() {
            emit(self.observation(Observed::Unreadable(self.feed, Text::from(message)), at));
        }
    }

    fn observation(&self, observed: Observed, at: Stamp) -> Decoded {
        Decoded::Observed(Observation { node: self.node.clone(), at, seen: observed })
    }

    fn unreadable(&self, error: &ParseError, at: Stamp) -> Decoded {
        self.observation(Observed::Unreadable(self.feed, Text::from(error.to_string())), at)
    }

    fn item(&mut self, item: Item, at: Stamp, emit: &mut impl FnMut(Decoded)) {
        match item {
            Item::Frame(frame) => self.frame(&frame, at, emit),
            Item::Raw(line) => self.line(&line, at, emit),
            Item::Error(message) => emit(self.observation(Observed::Unreadable(self.feed, Text::from(message)), at)),
        }
    }

    fn raw(&self, tool: &'static str, bytes: &[u8], at: Stamp) -> Decoded {
        let printed = bytes.len();
        let bytes = bytes.get(..MAX_RAW_BYTES).unwrap_or(bytes);
        // Secrets are removed before anything is kept. Only XML has names that identify them.
        let bytes = if bytes.trim_ascii_start().starts_with(b"<") {
            redact(&String::from_utf8_lossy(bytes)).into_bytes()
        } else {
            bytes.to_vec()
        };
        Decoded::Raw(RawOutput { node: self.node.clone(), tool, at, bytes, printed })
    }

    fn frame(&mut self, frame: &Frame, at: Stamp, emit: &mut impl FnMut(Decoded)) {
        let payload = frame.payload.as_deref().unwrap_or_default();
        let code = frame.number("rc");
        let text = |key: &str, otherwise: &str| Text::new(frame.text(key).unwrap_or(otherwise));
        let time = |key: &str| {
            let ms = u64::try_from(frame.number(key)?).ok()?;
            Some(core::time::Duration::from_millis(ms.min(MAX_QUERY_MS)))
        };
        match frame.kind.as_str() {
            "hello" => {
                let identity = Identity {
                    host: text("host", ""),
                    name: frame.text("node").filter(|name| !name.is_empty()).map(NodeName::new),
                    uid: frame.number("uid").and_then(|uid| u32::try_from(uid).ok()),
                };
                emit(self.observation(Observed::Hello(self.feed, identity), at));
                if frame.text("sudo") == Some("sudo") {
                    emit(self.observation(Observed::WithoutTriggers, at));
                }
            }
            "remote" => emit(self.observation(Observed::Remote, at)),
            "beat" if let Some(price) = time("cpu") => emit(self.observation(Observed::Price(price), at)),
            "beat" => {
                emit(self.observation(Observed::Beat(self.feed), at));
                if let Some(query) = time("ms").and_then(|took| self.query_in_beat(frame, took)) {
                    emit(self.observation(query, at));
                }
            }
            "fail" => {
                let tool = text("tool", "a tool");
                if frame.text("kind") == Some("links") {
                    self.positions.forget_links();
                }
                let failure = tool_error(&tool, code, &errors_without_secrets(payload.to_vec()));
                if tool == "crm_mon" {
                    emit(self.observation(Observed::NoPacemaker(failure.clone()), at));
                }
                emit(self.observation(Observed::ToolFailed(self.feed, tool, text("kind", ""), failure), at));
            }
            "ok" => {
                emit(self.observation(Observed::ToolWorks(self.feed, text("tool", "a tool"), text("kind", "")), at));
            }
            "stopped" => emit(self.observation(Observed::LastCib(last_cib(frame)), at)),
            "bye" => emit(self.observation(Observed::Ended(self.feed, text("why", "ended")), at)),
            "document" => {
                if let Some(took) = time("ms") {
                    emit(self.observation(Observed::Took(took), at));
                }
                // This comes before the parser, whose errors quote the document.
                let payload = &cleaned_status(payload);
                emit(self.raw("crm_mon -1 --output-as=xml", payload, at));
                emit(self.observation(self.document(payload, code, frame.number("recorded").is_some()), at));
            }
            // A failed tool without output: the frame `fail` has the reason.
            "cib" | "constraints" | "options" | "attributes" if payload.trim_ascii().is_empty() => {}
            "quorum" | "links" | "reach" if code != Some(0) && payload.trim_ascii().is_empty() => {}
            "clock" => {
                // The time is cut to whole seconds: on average, half a second is missing.
                let ahead =
                    frame.number("s").and_then(|s| s.checked_mul(1000)?.checked_add(500)?.checked_sub(millis(at)));
                emit(match ahead {
                    Some(ahead) => self.observation(Observed::Clock(ahead), at),
                    None => {
                        self.observation(Observed::Unreadable(self.feed, Text::new("clock frame without a time")), at)
                    }
                });
            }
            "machine" | "fill" | "stalls" | "errors" | "objection" | "refusal" | "cards" | "sbd" => {
                // A kernel can lack one of the figures, and the others are not worth an alarm then.
                if let Some(fact) = super::machine::read(frame) {
                    emit(self.observation(Observed::Machine(MachineUpdate(fact)), at));
                }
            }
            "mode" | "now" | "status" | "proc" => self.drbd_frame(frame, payload, at, emit),
            kind => {
                if let Some((_, tool)) = RAW_FRAMES.iter().find(|(shown, _)| *shown == kind) {
                    emit(self.raw(tool, payload, at));
                }
                match self.facts(kind, payload) {
                    Ok(facts) => facts.into_iter().for_each(|fact| emit(self.observation(fact, at))),
                    Err(error) => emit(self.unreadable(&error, at)),
                }
            }
        }
    }

    fn query_in_beat(&self, beat: &Frame, took: core::time::Duration) -> Option<Observed> {
        if beat.text("waits").is_some_and(answers::has_state) {
            return Some(Observed::Waiting(self.feed, took));
        }
        let query = match beat.text("answered")? {
            "document" => AnsweredQuery::Status,
            "attributes" => AnsweredQuery::Sections,
            "quorum" => AnsweredQuery::Votes,
            _ => return None,
        };
        Some(Observed::Answered(query, took))
    }

    /// The facts in a frame with a complete output.
    fn facts(&mut self, kind: &str, payload: &[u8]) -> Result<Vec<Observed>, ParseError> {
        Ok(match kind {
            "cib" => {
                let header = cib::parse_header(payload)?;
                pacemaker::cib_header(&header).map(Observed::Cib).into_iter().collect()
            }
            "constraints" => {
                let document = sections::read(payload)?;
                vec![constraints(document.root())]
            }
            "options" => vec![Observed::Options(sections::cluster_options(sections::read(payload)?.root()))],
            "attributes" => vec![Observed::NodeAttributes(sections::node_attributes(sections::read(payload)?.root()))],
            "configuration" => {
                let document = super::read_cib(payload)?;
                let configuration = document.configuration();
                let mut facts = self.facts("cib", payload)?;
                facts.extend([
                    constraints(configuration),
                    Observed::Options(sections::cluster_options(configuration)),
                    Observed::NodeAttributes(sections::node_attributes(configuration)),
                    Observed::Answered(AnsweredQuery::Sections, core::time::Duration::ZERO),
                ]);
                facts
            }
            "quorum" => {
                let status = quorumtool::status(payload)?;
                self.local = Some(NodeId(status.node));
                let links = self.positions.take_members(&status);
                let mut without_qdevice = Vec::new();
                if status.qdevice.is_some() {
                    without_qdevice.extend(quorumtool::members_without_qdevice(payload).into_iter().map(NodeId));
                }
                [Observed::Quorum(corosync::quorum(&status, without_qdevice))].into_iter().chain(links).collect()
            }
            "links" => self.positions.take_links(cfgtool::status(payload)?),
            "reach" => vec![Observed::Reach(corosync::reach(&cfgtool::neighbours(payload)?))],
            "latency" => vec![Observed::Latency(corosync::latencies(&cmap::parse(payload)?, self.local))],
            "policies" => vec![Observed::DrbdPolicies(policies(payload))],
            "snapshots" => vec![Observed::Snapshots(snapshots(payload))],
            "kernel" => vec![Observed::KernelMismatch(kernel_mismatch(payload))],
            "units" => {
                let links = self.positions.take_node_list(&cmap::node_addresses(&String::from_utf8_lossy(payload)));
                units(payload).into_iter().chain(links).collect()
            }
            other => vec![Observed::Unreadable(self.feed, Text::from(format!("unknown frame: {other}")))],
        })
    }

    fn drbd_frame(&mut self, frame: &Frame, payload: &[u8], at: Stamp, emit: &mut impl FnMut(Decoded)) {
        match frame.kind.as_str() {
            "mode" => {
                if frame.text("mode") == Some("events") {
                    self.stream_command = "drbdsetup events2 --statistics";
                }
                let mode = match frame.text("mode") {
                    Some("poll" | "events") => DrbdMode::Events,
                    Some("now" | "status") => DrbdMode::Polled,
                    _ => DrbdMode::Absent,
                };
                emit(self.observation(Observed::DrbdMode(mode), at));
                if mode == DrbdMode::Events {
                    self.begin_dump();
                }
            }
            "now" => {
                emit(self.raw("drbdsetup events2 --now --statistics", payload, at));
                self.begin_dump();
                for line in payload.split(|&byte| byte == b'\n').filter(|line| !line.is_empty()) {
                    self.event(line, at, emit);
                }
                if self.dumping {
                    self.end_dump(at, emit);
                }
            }
            "status" => {
                emit(self.raw("drbdsetup status --json", payload, at));
                match drbd_json::status(payload) {
                    Ok(status) => {
                        self.begin_dump();
                        self.over_limit = !Arc::make_mut(&mut self.drbd).update(status);
                        self.end_dump(at, emit);
                    }
                    Err(error) => {
                        let message = format!("drbdsetup status --json: {error}");
                        emit(self.observation(Observed::Unreadable(self.feed, Text::from(message)), at));
                    }
                }
            }
            _ => {
                emit(self.raw("cat /proc/drbd", payload, at));
                match proc_drbd::parse(payload) {
                    Ok(devices) => {
                        self.line_values.forget_passing();
                        let update = drbd::progress(&devices, &self.drbd);
                        let fits = Arc::make_mut(&mut self.drbd).update(update);
                        self.drbd_changed(fits, at, emit);
                    }
                    Err(error) => emit(self.unreadable(&error, at)),
                }
            }
        }
    }

    /// A recorded status is shown also without a DC and an active node, because no later one will follow.
    fn document(&self, payload: &[u8], code: Option<i64>, is_recorded: bool) -> Observed {
        let document = match crm_mon::parse(payload) {
            Ok(document) => document,
            // A tool without standard output has failed. The frame `fail` has its error output.
            Err(_) if payload.trim_ascii().is_empty() => {
                return Observed::NoPacemaker(tool_error("crm_mon", code, b""));
            }
            Err(error) => return Observed::Unreadable(self.feed, Text::from(error.to_string())),
        };
        if let Some(status) = document.cluster() {
            let status = PacemakerStatus {
                unlisted_resources: document.unlisted_resources(),
                tickets: super::tickets::states(payload).filter(|_| code == Some(0)),
                values: values::crm_mon::values(status, document.poor_connectivity()),
                ..pacemaker::status(status)
            };
            return match pacemaker::starting(&status).filter(|_| !is_recorded) {
                Some(failure) => Observed::NoPacemaker(failure),
                None => Observed::Pacemaker(Arc::new(status)),
            };
        }
        let status = document.status.as_ref();
        let errors: Vec<_> = status.iter().flat_map(|status| &status.errors).map(AsRef::as_ref).collect();
        let message = status.and_then(|status| status.message.as_deref()).unwrap_or("no status");
        let details = if errors.is_empty() { message.to_owned() } else { errors.join("; ") };
        let code = status.and_then(|status| status.code).map(i64::from).or(code);
        let mut failure = tool_error("crm_mon", code, details.as_bytes());
        if code == Some(0) {
            let hint = if failure.kind == ConnectionErrorKind::NotRunning {
                "read Pacemaker's log there: it runs, but does not answer its tools"
            } else {
                "the tools there cannot read this configuration: compare the Pacemaker versions"
            };
            failure = ConnectionError { kind: ConnectionErrorKind::Failed, hint: Text::new(hint), ..failure };
        }
        Observed::NoPacemaker(failure)
    }

    /// A dump replaces everything, so that old facts do not survive a lost stream.
    fn begin_dump(&mut self) {
        (self.dumping, self.over_limit) = (true, false);
        (self.drbd, self.line_values) = Default::default();
    }

    fn emit_drbd(&mut self, at: Stamp, emit: &mut impl FnMut(Decoded)) {
        let values = self.line_values.with_those_of(&self.drbd);
        if values != self.drbd.values {
            Arc::make_mut(&mut self.drbd).values = values;
        }
        emit(self.observation(Observed::Drbd(Arc::clone(&self.drbd)), at));
    }

    fn end_dump(&mut self, at: Stamp, emit: &mut impl FnMut(Decoded)) {
        self.dumping = false;
        emit(self.observation(Observed::ToolWorks(Feed::Drbd, Text::new("drbdsetup"), Text::new("poll")), at));
        self.emit_drbd(at, emit);
        if self.over_limit {
            emit(self.limit_exceeded(at));
        }
    }

    /// Passes on the changed status, unless it is incomplete. `fits`: no limit was reached.
    fn drbd_changed(&mut self, fits: bool, at: Stamp, emit: &mut impl FnMut(Decoded)) {
        let is_new = !fits && !self.over_limit;
        self.over_limit |= !fits;
        if self.dumping {
            return;
        }
        self.emit_drbd(at, emit);
        if is_new {
            emit(self.limit_exceeded(at));
        }
    }

    /// The observation that the limits for DRBD resources were exceeded.
    fn limit_exceeded(&self, at: Stamp) -> Decoded {
        let message = format!(
            "more than {RESOURCES} DRBD resources, or {VOLUMES} volumes or {PEERS} peers per resource: the rest is ignored"
        );
        self.observation(Observed::Unreadable(Feed::Drbd, Text::from(message)), at)
    }

    /// A line outside frames: an event, if it comes from the DRBD watcher.
    fn line(&mut self, line: &[u8], at: Stamp, emit: &mut impl FnMut(Decoded)) {
        if self.feed != Feed::Drbd || line.trim_ascii().is_empty() {
            return;
        }
        self.lines.extend_from_slice(line);
        self.lines.push(b'\n');
        if self.lines.len() > MAX_RAW_STREAM_BYTES {
            let cut = self.lines.len() - MAX_RAW_STREAM_BYTES / 2;
            self.lines.drain(..cut);
        }
        self.line_count += 1;
        self.event(line, at, emit);
    }

    fn event(&mut self, line: &[u8], at: Stamp, emit: &mut impl FnMut(Decoded)) {
        match events2::parse_line(line) {
            Err(error) => emit(self.unreadable(&error, at)),
            Ok(events2::Line::DumpEnd) => {
                // Without resources, a dump consists of this line only.
                if !self.dumping {
                    self.begin_dump();
                }
                self.end_dump(at, emit);
            }
            Ok(events2::Line::Skipped) => {
                self.begin_dump();
                emit(self.observation(Observed::DrbdLost, at));
            }
            Ok(events2::Line::Event(events2::Event { object: events2::Object::Other(_), .. })) => {}
            Ok(events2::Line::Event(event)) => {
                // A stream that ended and was started again begins with a new dump.
                if event.kind == "exists" && !self.dumping {
                    self.begin_dump();
                }
                let fits = drbd::apply(Arc::make_mut(&mut self.drbd), &event);
                self.line_values.update(line, &event, &self.drbd);
                self.drbd_changed(fits, at, emit);
            }
        }
    }
}

fn constraints(section: CibElement<'_>) -> Observed {
    Observed::Constraints { locations: sections::locations(section), relations: dependencies::relations(section) }
}

/// The CIB in a frame `stopped`; `None`: the node has none that the user may read.
fn last_cib(frame: &Frame) -> Option<LastCib> {
    let version = CibVersion {
        admin_epoch: frame.text("admin_epoch")?.parse().ok()?,
        epoch: frame.text("epoch")?.parse().ok()?,
        num_updates: 0,
    };
    let written = frame.text("written").and_then(|seconds| seconds.parse::<u32>().ok());
    Some(LastCib {
        version,
        has_stop_mark: frame.text("mark") == Some("yes"),
        written: written.map(|seconds| Stamp::from_secs(seconds.into())),
    })
}

/// The logical volumes in a payload of `snapshots`. Their names become part of a fix: only those that LVM allows count.
fn snapshots(payload: &[u8]) -> Vec<Text> {
    let is_name = |line: &&[u8]| {
        line.first().is_some_and(u8::is_ascii_alphanumeric)
            && line.iter().all(|byte| byte.is_ascii_alphanumeric() || b"+_.-/".contains(byte))
    };
    payload.split(|byte| *byte == b'\n').filter(is_name).take(RESOURCES).map(Text::from_bytes).collect()
}

/// The mismatch in a payload of `kernel`. The release becomes part of a fix: it counts only if it needs no quoting.
fn kernel_mismatch(payload: &[u8]) -> Option<KernelMismatch> {
    let mut words = payload.split(|byte| *byte == b' ');
    let is_release = |word: &&[u8]| {
        word.first().is_some_and(u8::is_ascii_digit)
            && word.iter().all(|byte| byte.is_ascii_alphanumeric() || b"+_.-~".contains(byte))
    };
    Some(KernelMismatch {
        kernel: Text::from_bytes(words.next().filter(is_release)?),
        loaded: Text::from_bytes(words.next()?),
        module: words.next().map(Text::from_bytes),
    })
}

/// The facts in a payload of `units`: lines with the name of a tool and its output.
fn units(payload: &[u8]) -> Vec<Observed> {
    let text = String::from_utf8_lossy(payload);
    let output_of = |tool: &str| text.lines().find_map(|line| line.strip_prefix(tool));
    let longest = |name: &str| {
        let values = text.lines().filter_map(|line| line.strip_prefix(name)?.trim().parse::<u32>().ok());
        values.max().map(|millis| core::time::Duration::from_millis(millis.into()))
    };
    let mut facts = Vec::new();
    if let Some(token) = longest("token ") {
        let timers = TotemTimers { token, consensus: longest("consensus "), ping_timeout: longest("ping-timeout ") };
        facts.push(Observed::Timers(timers));
    }
    facts.extend(output_of("systemctl ").map(|word| Observed::DrbdService(Text::new(word))));
    let addresses = cmap::node_addresses(&text);
    if !addresses.is_empty() {
        facts.push(Observed::NodeList(
            addresses.into_iter().map(|node| (Text::new(node.address), crate::model::NodeId(node.id))).collect(),
        ));
    }
    let of_tools = text.lines().filter(|line| !line.starts_with("nodelist."));
    facts.push(Observed::Versions(of_tools.take(16).filter_map(version).collect()));
    facts
}

fn millis(at: Stamp) -> i64 {
    i64::try_from(at.micros() / 1000).unwrap_or(i64::MAX)
}

/// The version in a line `TOOL first line of its --version`: component, version.
fn version(line: &str) -> Option<(Text, Text)> {
    let (tool, rest) = line.trim().split_once(' ')?;
    // drbdadm prints many lines KEY=VALUE; two of them are readable versions.
    let component = match (tool, rest.split_once('=')) {
        ("drbdadm", Some(("DRBD_KERNEL_VERSION", _))) => "drbd",
        ("drbdadm", Some(("DRBDADM_VERSION", _))) => "drbd-utils",
        ("drbdadm", _) => return None,
        ("pacemakerd", _) => "pacemaker",
        _ => tool,
    };
    let is_version = |word: &&str| word.starts_with(|c: char| c.is_ascii_digit()) && word.contains('.');
    let version = rest.split([' ', ',', '\'', '"', '=']).find(is_version)?;
    Some((Text::new(component), Text::new(version)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exit_reasons_leave_the_decoder_without_secrets() {
        const NONCE: &str = "0123456789abcdef";
        for part in [
            r#"<failures><failure op_key="db_start_0" node="a" exitreason="mysql -phunter2"/></failures>"#,
            r#"<fence_history><fence_event target="a" status="failed" exit-reason="passwd=hunter2"/></fence_history>"#,
            r#"<failures><failure exitreason="passwd=hunter2" unreadable"#,
        ] {
            let document = format!("<crm_mon><summary/>{part}</crm_mon>");
            let frame = format!(
                "@hatui {NONCE} hello v=1\n@hatui {NONCE} document rc=0 bytes={}\n{document}\n",
                document.len()
            );
            let mut decoder = FeedDecoder::new(NodeKey::new("a"), Feed::Pacemaker, NONCE).unwrap();
            let mut texts = Vec::new();
            decoder.decode(frame.as_bytes(), Stamp::from_secs(1), |item| {
                texts.push(match item {
                    Decoded::Observed(observation) => format!("{observation:?}"),
                    Decoded::Raw(raw) => String::from_utf8(raw.bytes).unwrap(),
                });
            });
            let all = texts.concat();
            assert!(all.contains("****") && !all.contains("hunter2"), "{all}");
        }
    }

    #[test]
    fn units_have_the_node_list_and_no_version_from_it() {
        let payload = "pacemakerd Pacemaker 2.1.5\nnodelist.node.0.nodeid (u32) = 7\nnodelist.node.0.ring0_addr (str) = 192.0.2.1\n\
                       nodelist.node.1.ring0_addr (str) = without-id";
        let list = [(Text::new("192.0.2.1"), crate::model::NodeId(7))].into();
        let versions = vec![(Text::new("pacemaker"), Text::new("2.1.5"))];
        assert_eq!(units(payload.as_bytes()), [Observed::NodeList(list), Observed::Versions(versions)]);
    }
}
