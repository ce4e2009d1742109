//! The output of a monitoring plugin: `HATUI STATE: text | performance data`, then a line for each finding.

use core::time::Duration;

use super::lines;
use crate::model::Text;
use crate::model::claim::Verdict;
use crate::model::cluster::findings::Severity;
use crate::session::{ClusterFigures, Session, final_headline, is_unreachable};
use crate::text::{Line, cut};

/// The longest text of the first line, in columns. A notification has only this line.
const FIRST_LINE: usize = 110;

/// The most findings that are listed: Nagios reads 8 KiB.
const LISTED: usize = 30;

pub struct CheckOptions {
    pub if_unreachable: Verdict,
    pub with_fixes: bool,
    pub ascii: bool,
    pub took: Duration,
    pub timeout: Duration,
}

pub struct CheckResult {
    pub verdict: Verdict,
    pub text: String,
}

pub fn result(session: &Session, options: &CheckOptions) -> CheckResult {
    let (cluster, headline) = (session.live(), final_headline(session));
    let (verdict, headline) = match cluster.verdict() {
        Verdict::Unknown if is_unreachable(cluster) => (options.if_unreachable, headline.to_string()),
        // The rest of the check could have found a problem.
        Verdict::Healthy if session.is_checking() => {
            (Verdict::Unknown, format!("timeout {} s: {headline}", options.timeout.as_secs()))
        }
        verdict => (verdict, headline.to_string()),
    };
    let simulated = if session.is_simulated() { "SIMULATED: " } else { "" };
    let mut text = vec![format!("HATUI {}: {simulated}{}", state(verdict), cut(&headline, FIRST_LINE))];
    // The first line can be cut before it names the tool.
    if let Some(tool) = &cluster.readiness().unusable_tool {
        text.push(format!("{}; see hatui status", tool.description()));
    }
    for finding in cluster.findings_by_cause().take(LISTED) {
        text.push(format!(
            "{}: {} [{}:{}]",
            finding.severity,
            finding.description(),
            finding.rule.id(),
            finding.key.subject
        ));
        text.extend(finding.fix().iter().filter(|_| options.with_fixes).map(|fix| {
            // Without its pipe, it would be another command.
            format!("  fix: {}", if fix.contains('|') { "see hatui status" } else { fix.as_str() })
        }));
    }
    if cluster.findings().len() > LISTED {
        text.push(format!("{} more: see hatui status", cluster.findings().len() - LISTED));
    }
    let text = without_separator(&lines::plain(text.into_iter().map(Line::plain), options.ascii));
    CheckResult { verdict, text: text.replacen('\n', &format!(" | {}\n", performance_data(session, options)), 1) }
}

/// The output for an error of the plugin itself.
pub fn failure(message: &str) -> String {
    let message = lines::plain(message.lines().map(|line| Line::plain(Text::new(line).as_str())), false);
    format!("HATUI UNKNOWN: {}", without_separator(&message))
}

fn state(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Healthy => "OK",
        Verdict::Degraded => "WARNING",
        Verdict::Critical => "CRITICAL",
        Verdict::Unknown => "UNKNOWN",
    }
}

/// In any line, `|` begins performance data.
fn without_separator(text: &str) -> String {
    text.replace('|', "/")
}

fn performance_data(session: &Session, options: &CheckOptions) -> String {
    let (cluster, figures) = (session.live(), ClusterFigures::of(session));
    let number = |value: Option<usize>| value.map_or_else(|| "U".to_owned(), |value| value.to_string());
    let findings = |severity| cluster.counted_findings().filter(|finding| finding.severity == severity).count();
    let nodes = figures.nodes.map_or_default(|nodes| format!(";{nodes}"));
    let mut values = vec![
        format!("nodes_online={};;;0{nodes}", number(figures.nodes_online)),
        format!("quorum={};;;0;1", number(figures.quorum.map(usize::from))),
        format!("services_down={};;;0", number(figures.services_down)),
        format!("no_failover={};;;0", number(figures.no_failover)),
        format!("critical={};;0;0", findings(Severity::Critical)),
        format!("warnings={};0;;0", findings(Severity::Warning)),
        format!("ignored={};;;0", cluster.ignored_findings().count()),
        format!("time={:.3}s;;;0;{}", options.took.as_secs_f64(), options.timeout.as_secs()),
    ];
    let replicas = &cluster.state().replicas;
    if !replicas.is_empty() {
        let degraded = replicas.iter().filter(|replica| !replica.is_in_sync()).count();
        values.push(format!("drbd_degraded={degraded};;;0;{}", replicas.len()));
    }
    values.join(" ")
}
