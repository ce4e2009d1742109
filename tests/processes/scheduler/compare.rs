//! The differences between the simulator and the real `crm_simulate` for one CIB.

use hatui_base::wire::sha256_hex;

use std::fmt::Write as _;
use std::path::Path;
use std::process::Command;
use std::time::{SystemTime, UNIX_EPOCH};

use super::simulate;

/// The result of one comparison.
pub(crate) enum Outcome {
    /// With the digest of the case and its answer.
    Same(String),
    /// Outside of the supported subset, with the reason.
    Outside(String),
    /// The real tool failed.
    NoAnswer(String),
    Different(String),
}

fn section<'a>(document: &'a str, name: &str) -> &'a str {
    let begin = document.find(&format!("<{name}>")).unwrap_or(document.len());
    let rest = &document[begin..];
    let end = rest.find(&format!("</{name}>")).unwrap_or(0);
    &rest[..end]
}

fn sorted(text: &str, keep: impl Fn(&str) -> bool) -> Vec<String> {
    let mut lines: Vec<String> = text.lines().map(str::trim).filter(|line| keep(line)).map(ToOwned::to_owned).collect();
    lines.sort();
    lines
}

fn without_reason(line: &str) -> String {
    match line.split_once(" reason=\"") {
        Some((before, after)) => before.to_owned() + after.split_once('"').map_or("", |(_, rest)| rest),
        None => line.to_owned(),
    }
}

/// Starts, stops, promotions, demotions, probes and fencing are compared; recurring monitors depend on digests, which
/// generated histories lack. Notifications, marks and the removal of failures have no visible effect.
fn is_compared(line: &str) -> bool {
    let real = line.starts_with("<rsc_action") || line.starts_with("<fencing_action");
    real && !line.contains("interval=") && !line.contains("op=\"notify\"")
}

fn differences(what: &str, ours: &[String], real: &[String]) -> String {
    let only = |a: &[String], b: &[String], sign: &str| {
        let mut rest = b.to_vec();
        let mut text = String::new();
        for line in a {
            match rest.iter().position(|other| other == line) {
                Some(at) => {
                    rest.remove(at);
                }
                None => {
                    let _ = writeln!(text, "  {sign} {line}");
                }
            }
        }
        text
    };
    let text = only(ours, real, "ours") + &only(real, ours, "real");
    if text.is_empty() { text } else { format!("{what}:\n{text}") }
}

/// The parts of an answer that are compared, each with its lines in order.
struct Answer {
    status: Vec<String>,
    modifications: Vec<String>,
    actions: Vec<String>,
    transition: Vec<String>,
    afterwards: Vec<String>,
}

impl Answer {
    fn of(document: &str) -> Self {
        // The time of a failure is the time of the run, so it differs.
        let is_timeless = |line: &str| !line.contains("last-failure-");
        let actions = sorted(section(document, "actions"), |line| line.contains("_action "));
        Self {
            status: sorted(section(document, "cluster_status"), is_timeless),
            modifications: sorted(section(document, "modifications"), is_timeless),
            actions: actions.iter().map(|line| without_reason(line)).collect(),
            transition: sorted(section(document, "transition"), is_compared),
            afterwards: sorted(section(document, "revised_cluster_status"), |line| !line.contains("orphaned=\"true\"")),
        }
    }

    /// The digest of a case with this answer.
    fn digest(&self, name: &str, args: &[&str]) -> String {
        let parts = [&self.status, &self.modifications, &self.actions, &self.transition, &self.afterwards];
        let text = format!("{name} {args:?}\n{}", parts.map(|lines| lines.join("\n")).join("\n\n"));
        sha256_hex(text)[..16].to_owned()
    }
}

/// Compares the answers for one case. The real tool is not asked if `agreed` has the digest of the simulator's answer.
pub(crate) fn compare(name: &str, cib: &str, args: &[&str], folder: &Path, agreed: &str) -> Outcome {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |since| since.as_secs());
    let ours = match simulate(cib, args, true, now) {
        Ok(simulated) => Answer::of(&simulated.out),
        Err(outside) => return Outcome::Outside(outside.0),
    };
    let digest = ours.digest(name, args);
    if agreed.contains(&digest) {
        return Outcome::Same(digest);
    }

    let file = folder.join("cib.xml");
    std::fs::write(&file, cib).unwrap();
    let mut command = Command::new("crm_simulate");
    command.env("CIB_shadow_dir", folder).env("LC_ALL", "C").env("TZ", "UTC");
    command.args(["--simulate", "--output-as=xml", "--xml-file"]).arg(&file).args(args);
    let output = command.output().unwrap();
    let document = String::from_utf8_lossy(&output.stdout);
    // The real tool sometimes fails to run its own transition because of an ordering cycle.
    let has_cycle = document.contains("Transition failed");
    if !output.status.success() && !has_cycle {
        return Outcome::NoAnswer(format!("{} {}", output.status, String::from_utf8_lossy(&output.stderr)));
    }

    let real = Answer::of(&document);
    let mut text = differences("cluster_status", &ours.status, &real.status);
    text += &differences("modifications", &ours.modifications, &real.modifications);
    text += &differences("actions", &ours.actions, &real.actions);
    if !has_cycle {
        text += &differences("transition", &ours.transition, &real.transition);
        text += &differences("afterwards", &ours.afterwards, &real.afterwards);
    }
    if text.is_empty() { Outcome::Same(digest) } else { Outcome::Different(text) }
}
