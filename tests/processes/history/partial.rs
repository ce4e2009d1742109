//! With all records, the true cause is certain, and whole logs without inputs still have the cause of a fault and its figure.
//! With any part removed, the story gets vaguer or names a gap, and no other cause is certain. With a further part removed,
//! no answer gets better. The downtimes obey [`figure_law`]. `HATUI_SEEDS` sets the number of such pairs for each incident.

use core::ops::RangeInclusive;
use core::time::Duration;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use hatui_base::wire::{Argv, Output, RunId, Stamp};
use hatui_sim::{Fault, FaultTarget, Scenario, Sim};
use hatui_test_harness::first_seed;
use hatui_test_harness::random_cib::Rng;
use jiff::Timestamp;
use serde_json::{Value, json};

use super::{Home, REPORTS, figure_law, hatui, truths, unpack};

/// A scheduler input, or a line of a log.
#[derive(Clone)]
struct Record {
    node: String,
    file: String,
    second: i64,
    text: String,
}

/// Records are lost as whole files, from one end of a log, or from its middle.
#[derive(Debug, PartialEq)]
enum Removal {
    Logs,
    Inputs,
    Node(String),
    LogsOf(String),
    File { node: String, file: String },
    LogsBefore { node: String, second: i64 },
    LogsAfter { node: String, second: i64 },
    InputsBefore(i64),
    Hole { node: String, seconds: RangeInclusive<i64> },
    HoleInAll(RangeInclusive<i64>),
}

/// One incident with its records.
struct Trial {
    truth: Value,
    records: Vec<Record>,
    since: i64,
    until: i64,
}

impl Record {
    fn is_input(&self) -> bool {
        self.file.starts_with("pe-")
    }

    fn all_in(node: &str, file: &str, text: &str, year: &str) -> Vec<Self> {
        let empty = Self { node: node.to_owned(), file: file.replace(".bz2", ""), second: 0, text: String::new() };
        if empty.is_input() {
            let second = text.split("execution-date=\"").nth(1).unwrap()[..10].parse().unwrap();
            return vec![Self { second, text: text.to_owned(), ..empty }];
        }
        let lines = text.split_inclusive('\n');
        lines
            .filter_map(|line| Some(Self { second: second_of(line, year)?, text: line.to_owned(), ..empty.clone() }))
            .collect()
    }
}

fn second_of(line: &str, year: &str) -> Option<i64> {
    let exact = line.split(' ').next()?.parse().ok();
    let at = exact.or_else(|| Timestamp::strptime("%Y %b %d %T %z", format!("{year} {} +0000", line.get(..15)?)).ok());
    at.map(Timestamp::as_second)
}

impl Removal {
    fn random(rng: &mut Rng, records: &[Record]) -> Self {
        let is_input = rng.once_in(2);
        let alike: Vec<_> = records.iter().filter(|record| record.is_input() == is_input).collect();
        let Record { node, file, second, .. } = alike[rng.below(alike.len())].clone();
        match rng.below(10) {
            0 => Self::Logs,
            1 => Self::Inputs,
            2 => Self::Node(node),
            3 => Self::LogsOf(node),
            4 => Self::LogsBefore { node, second },
            5 => Self::LogsAfter { node, second },
            6 => Self::InputsBefore(second),
            _ => Self::File { node, file },
        }
    }

    /// The seconds from one line to another.
    fn random_hole(rng: &mut Rng, records: &[Record]) -> Self {
        let lines: Vec<_> = records.iter().filter(|record| !record.is_input()).collect();
        let one = lines[rng.below(lines.len())];
        let other = lines[rng.below(lines.len())];
        let seconds = one.second.min(other.second)..=one.second.max(other.second);
        if rng.once_in(2) { Self::HoleInAll(seconds) } else { Self::Hole { node: one.node.clone(), seconds } }
    }

    fn random_part(rng: &mut Rng, records: &[Record]) -> Self {
        if rng.once_in(3) { Self::random_hole(rng, records) } else { Self::random(rng, records) }
    }

    /// Half of the sets take the inputs, and half of those nothing else.
    fn random_set(rng: &mut Rng, records: &[Record]) -> Vec<Self> {
        match rng.below(4) {
            0 => vec![Self::Inputs],
            1 => vec![Self::Inputs, Self::random_part(rng, records)],
            2 => vec![Self::random_part(rng, records)],
            _ => vec![Self::random(rng, records), Self::random(rng, records)],
        }
    }

    fn takes(&self, record: &Record) -> bool {
        match self {
            Self::Logs => !record.is_input(),
            Self::Inputs => record.is_input(),
            Self::Node(node) => record.node == *node,
            Self::LogsOf(node) => !record.is_input() && record.node == *node,
            Self::File { node, file } => record.node == *node && record.file == *file,
            Self::LogsBefore { node, second } => !record.is_input() && record.node == *node && record.second <= *second,
            Self::LogsAfter { node, second } => !record.is_input() && record.node == *node && record.second >= *second,
            Self::InputsBefore(second) => record.is_input() && record.second <= *second,
            Self::Hole { node, seconds } => {
                !record.is_input() && record.node == *node && seconds.contains(&record.second)
            }
            Self::HoleInAll(seconds) => !record.is_input() && seconds.contains(&record.second),
        }
    }
}

impl Trial {
    /// Takes the records of a time, with the input before it. Each log gets a line at both ends of that time.
    fn new(truth: Value, all: &[Record], since: i64, until: i64) -> Self {
        let inputs = all.iter().filter(|record| record.is_input()).map(|input| input.second);
        let since = inputs.filter(|second| *second < since).max().unwrap_or(since);
        let mut records = Vec::new();
        for file in all.chunk_by(|one, other| one.node == other.node && one.file == other.file) {
            records.extend(idle_line(&file[0], since - 1));
            records.extend(file.iter().filter(|record| (since..until).contains(&record.second)).cloned());
            records.extend(idle_line(&file[0], until));
        }
        Self { truth, records, since, until }
    }

    /// `None`: what is left is no record of a cluster.
    fn history(&self, home: &Home, removals: &[Removal]) -> Option<Value> {
        let folder = home.0.join("left");
        let _ = std::fs::remove_dir_all(&folder);
        let left: Vec<_> =
            self.records.iter().filter(|record| !removals.iter().any(|part| part.takes(record))).collect();
        for file in left.chunk_by(|one, other| one.node == other.node && one.file == other.file) {
            let text: String = file.iter().map(|record| record.text.as_str()).collect();
            std::fs::create_dir_all(folder.join(&file[0].node)).unwrap();
            std::fs::write(folder.join(&file[0].node).join(&file[0].file), text).unwrap();
        }
        let output = hatui(home, &format!("history|--json|--from|{}", folder.display()));
        assert!(output.code == 0 || !left.iter().any(|record| record.is_input()), "{}", output.err);
        (output.code == 0).then(|| output.json())
    }

    fn is_true(&self, cause: &Value) -> bool {
        cause["kind"] == self.truth["cause"]
            && (self.truth["subject"].is_null() || cause["subject"] == self.truth["subject"])
    }

    fn violations(&self, home: &Home, rng: &mut Rng) -> Vec<String> {
        let name = format!("{} ({} to {})", self.truth["name"], self.since, self.until);
        let whole = self.history(home, &[]).unwrap();
        if !certain_causes(&whole).any(|cause| self.is_true(cause)) {
            return vec![format!("{name}: not certain: {}", json!(causes(&whole).collect::<Vec<_>>()))];
        }
        let mut found = Vec::new();
        for seed in 0..seeds().unwrap_or(1) {
            let mut removals = Removal::random_set(rng, &self.records);
            let mut more = whole.clone();
            for step in 0..2 {
                let Some(partial) = self.history(home, &removals) else { break };
                let mut broken =
                    if self.hides_split(&removals) { Vec::new() } else { self.wrong_causes(&partial, &whole) };
                broken.extend(figure_law::violations(&partial, &whole, &self.truth, self.since));
                broken.extend(self.lost_answers(&more, &partial));
                if removals == [Removal::Inputs] {
                    broken.extend(self.missing_in_whole_logs(&partial, &whole));
                }
                if !broken.is_empty() {
                    let kept = self.keep(home, &format!("{seed}-{step}"));
                    found.push(format!(
                        "{name} without {removals:?}, in {}:\n  {}",
                        kept.display(),
                        broken.join("\n  ")
                    ));
                }
                more = partial;
                removals.push(Removal::random_part(rng, &self.records));
            }
        }
        found
    }

    /// Moves the records of the last history to a folder that outlasts the test.
    fn keep(&self, home: &Home, suffix: &str) -> PathBuf {
        let name = format!("hatui-partial-{}-{}-{suffix}", self.truth["name"].as_str().unwrap(), self.since);
        let kept = std::env::temp_dir().join(name);
        let _ = std::fs::remove_dir_all(&kept);
        let _ = std::fs::rename(home.0.join("left"), &kept);
        kept
    }

    fn service(&self) -> &str {
        self.truth["service"].as_str().unwrap_or("web")
    }

    /// What a history of fewer records tells, and that of more records does not.
    fn lost_answers(&self, more: &Value, fewer: &Value) -> Vec<String> {
        let has_cause = |history| certain_causes(history).any(|cause| self.is_true(cause));
        let has_figure = |history| figure_law::has_figure(history, self.service(), self.since);
        let cause = (has_cause(fewer) && !has_cause(more)).then_some("more records lack the certain cause");
        let figure = (has_figure(fewer) && !has_figure(more)).then_some("more records lack the figure");
        cause.into_iter().chain(figure).map(str::to_owned).collect()
    }

    /// Only inputs show each change of the configuration, a ticket or a date.
    fn missing_in_whole_logs(&self, logs: &Value, whole: &Value) -> Vec<String> {
        let is_logged = !["configuration-changed", "date-reached", "ticket-changed"]
            .iter()
            .any(|kind| self.truth["cause"] == *kind);
        let has_figure = |history| figure_law::has_figure(history, self.service(), self.since);
        let cause =
            (is_logged && !causes(logs).any(|cause| self.is_true(cause))).then_some("whole logs lack the cause");
        let figure = (has_figure(whole) && !has_figure(logs)).then_some("whole logs lack the figure");
        cause.into_iter().chain(figure).map(str::to_owned).collect()
    }

    /// If a hole takes all that a node has logged between a split and its fencing, the records are those of a power loss.
    fn hides_split(&self, removals: &[Removal]) -> bool {
        let has_hole = removals.iter().any(|part| matches!(part, Removal::Hole { .. } | Removal::HoleInAll(_)));
        let own = self.records.iter().filter(|record| self.truth["subject"] == record.node.as_str());
        let mut losses = own.filter(|record| record.text.contains("is now lost")).peekable();
        self.truth["cause"] == "cluster-split"
            && has_hole
            && losses.peek().is_some()
            && losses.all(|line| removals.iter().any(|part| part.takes(line)))
    }

    fn wrong_causes(&self, partial: &Value, whole: &Value) -> Vec<String> {
        let others = certain_causes(partial).filter(|cause| !causes(whole).any(|known| is_alike(cause, known)));
        let mut found: Vec<_> = others.map(Value::to_string).collect();
        let is_vague = causes(partial).any(|cause| cause["certainty"] != "certain");
        let is_told = causes(partial).any(|cause| cause["kind"] == self.truth["cause"]);
        if !is_told && !is_vague && partial["gaps"] == whole["gaps"] && partial["until"] == whole["until"] {
            found.push("silent".to_owned());
        }
        found
    }
}

fn idle_line(like: &Record, second: i64) -> Option<Record> {
    let format = if like.text.starts_with(char::is_numeric) { "%FT%T.001Z" } else { "%b %d %T.001" };
    let text = format!("{} {} cron[1]: idle\n", Timestamp::from_second(second).unwrap().strftime(format), like.node);
    (!like.is_input()).then(|| Record { second, text, ..like.clone() })
}

fn seeds() -> Option<usize> {
    std::env::var("HATUI_SEEDS").ok().map(|seeds| seeds.parse().unwrap())
}

fn causes(history: &Value) -> impl Iterator<Item = &Value> {
    history["incidents"].as_array().unwrap().iter().map(|incident| &incident["cause"])
}

fn certain_causes(history: &Value) -> impl Iterator<Item = &Value> {
    causes(history).filter(|cause| cause["certainty"] == "certain")
}

/// A split has two sides, and several nodes can stop together: each of them can be the subject.
fn is_alike(cause: &Value, known: &Value) -> bool {
    let has_several = ["cluster-split", "node-shutdown", "daemon-failed"].iter().any(|kind| cause["kind"] == *kind);
    cause["kind"] == known["kind"]
        && (has_several || cause["subject"].is_null() || cause["subject"] == known["subject"])
}

fn files_in(path: &Path) -> Vec<PathBuf> {
    let Ok(entries) = std::fs::read_dir(path) else { return vec![path.to_owned()] };
    let mut files: Vec<_> = entries.flat_map(|entry| files_in(&entry.unwrap().path())).collect();
    files.sort();
    files
}

fn report_records(archive: &str, year: &str) -> Vec<Record> {
    let home = Home::new("history-partial-report");
    unpack(&home, archive, "*.last");
    let mut records = Vec::new();
    for path in files_in(&home.0) {
        let Some(node) = path.iter().filter_map(|part| part.to_str()).find(|part| part.starts_with("ha-node-")) else {
            continue;
        };
        let file = path.file_name().unwrap().to_str().unwrap();
        let mut text = String::new();
        if file.starts_with("pe-") {
            bzip2::read::BzDecoder::new(std::fs::File::open(&path).unwrap()).read_to_string(&mut text).unwrap();
        } else if file.contains("log") {
            text = String::from_utf8_lossy(&std::fs::read(&path).unwrap()).into_owned();
        }
        records.extend(Record::all_in(node, file, &text, year));
    }
    records
}

fn began(truth: &Value) -> i64 {
    truth["began"].as_f64().unwrap() as i64
}

#[test]
fn no_part_of_a_real_report_gives_a_wrong_cause_or_figure() {
    if !super::require_unpackers() {
        return;
    }
    let home = Home::new("history-partial-lab");
    let mut rng = Rng::new(first_seed() + 1);
    let mut violations = Vec::new();
    for (archive, truth) in REPORTS.into_iter().chain([("troubles-2.1.tar.xz", "troubles-2.1.json")]) {
        let truths = truths(truth);
        let year = Timestamp::from_second(began(&truths[0])).unwrap().strftime("%Y").to_string();
        let records = report_records(archive, &year);
        for (position, truth) in truths.iter().enumerate().step_by(if seeds().is_some() { 1 } else { 5 }) {
            let until = truths.get(position + 1).map_or(began(truth) + 120, began);
            violations.extend(Trial::new(truth.clone(), &records, began(truth), until).violations(&home, &mut rng));
        }
    }
    assert!(violations.is_empty(), "{}", violations.join("\n"));
}

/// What the nodes print for `hatui history`.
fn simulated_records(sim: &mut Sim, mut now: Stamp) -> Vec<Record> {
    let mut records = Vec::new();
    for (run, node) in (1..).zip(sim.nodes()) {
        sim.start(RunId(run), &node, &Argv::new("bash").args(["-c", "", "hatui-history", "nonce"]).args([""; 6]));
        now = now + Duration::from_secs(5);
        let mut printed = Vec::new();
        for (_, _, output) in sim.advance(now) {
            if let Output::Stdout(bytes) = output {
                printed.extend(bytes);
            }
        }
        for frame in String::from_utf8(printed).unwrap().replace("\n+", "\n").split("@hatui nonce ") {
            if let Some((head, text)) = frame.split_once('\n') {
                records.extend(Record::all_in(node.as_str(), head.rsplit(' ').next().unwrap(), text, ""));
            }
        }
    }
    records
}

#[test]
fn no_part_of_simulated_records_gives_a_wrong_cause_or_figure() {
    const START: u32 = 1_767_225_600;
    let home = Home::new("history-partial-sim");
    let mut rng = Rng::new(first_seed() + 2);
    let mut violations = Vec::new();
    for (what, cause) in [
        (FaultTarget::Power(0), "node-lost"),
        (FaultTarget::Split, "cluster-split"),
        (FaultTarget::Stack(0), "node-shutdown"),
        (FaultTarget::Resource("web-app".to_owned()), "operation-failed"),
    ] {
        let start = Stamp::from_secs(START.into());
        let mut sim = Sim::with_records(&Scenario::named("two-nodes").unwrap(), 1, start);
        sim.advance(start + Duration::from_mins(1));
        sim.inject(&Fault { what: what.clone(), repairs: false });
        sim.advance(start + Duration::from_mins(2));
        sim.inject(&Fault { what, repairs: true });
        let end = start + Duration::from_mins(5);
        sim.advance(end);
        let records = simulated_records(&mut sim, end);
        let trial =
            Trial::new(json!({ "name": cause, "cause": cause }), &records, START.into(), i64::from(START) + 300);
        violations.extend(trial.violations(&home, &mut rng));
    }
    assert!(violations.is_empty(), "{}", violations.join("\n"));
}
