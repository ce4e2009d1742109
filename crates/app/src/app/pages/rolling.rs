//! The page of rolling maintenance: all nodes, and the steps of the current one.

use crate::app::App;
use crate::forecast::whatif::Answer;
use crate::model::NodeState;
use crate::model::claim::Verdict;
use crate::model::claim::{Claim, ClaimWord};
use crate::pages::matrix::{put_reason, reboot_verdict};
use crate::sequence::rolling::by_hand::{Rolling, RollingNodeState, RollingPhase};
use crate::session::QueryKind;
use crate::situation::Situation;
use crate::text::{Line, Page, PageBuilder, Tone, padded};

/// Keys of the page, with their labels.
type RollingKeys = &'static [(&'static str, &'static str)];

/// The steps for each node, in order.
const STEPS: [&str; 6] = ["reboot check", "standby", "idle", "your work", "online", "healthy again"];

/// The page of rolling maintenance.
pub(super) fn page(app: &App, width: usize) -> Page {
    let title = "rolling maintenance";
    if let Some(patching) = app.session.patching() {
        return crate::pages::patching::page(
            &app.session,
            patching,
            &app.run_record,
            width,
            app.screen().page_height(),
        );
    }
    let Some(rolling) = app.rolling() else { return Page::placeholder(title, "no rolling maintenance", width) };
    let mut page = PageBuilder::new(width);
    if let Some(next) = next_step(rolling) {
        page.put(next);
        page.blank();
    }
    nodes(rolling, app, &mut page);
    let keys = phase(rolling, app, &mut page);
    Page { title: title.to_owned(), lines: page.into_lines(), fixed: 0, keys }
}

/// How the sequence continues; `None`: it has ended.
fn next_step(rolling: &Rolling) -> Option<Line> {
    let node = rolling.node()?;
    let text = match rolling.phase() {
        RollingPhase::Ready(_) => format!("preview the standby of {node}"),
        RollingPhase::Held(_) => format!("check {node} again, after the fix below"),
        RollingPhase::Work => format!("reboot or update {node} now, then press Enter"),
        _ => return Some(Line::of(Tone::Dim, "continues automatically after this step")),
    };
    Some(Line::of(Tone::Key, "▸[ Continue ] ").then(text))
}

fn nodes(rolling: &Rolling, app: &App, page: &mut PageBuilder) {
    let widest =
        rolling.stops().iter().map(|stop| crate::text::builder::columns(stop.node.as_str())).max().unwrap_or(0);
    for stop in rolling.stops() {
        let (tone, sign, label) = match stop.state {
            RollingNodeState::Waiting => (Tone::Dim, "·", "waiting".to_owned()),
            RollingNodeState::Now => (Tone::Accent, "▸", phase_label(rolling.phase(), app)),
            RollingNodeState::Done => (Tone::Good, "●", "done".to_owned()),
            RollingNodeState::Skipped => (Tone::Dim, "○", format!("skipped: {}", stop.why)),
        };
        let start = Line::of(tone, format!("  {sign} ")).then(padded(stop.node.as_str(), widest + 2));
        page.hanging(start, Line::of(tone, label));
    }
}

fn claim_of(app: &App, answer: &Answer) -> Claim {
    app.session.queries().claims(QueryKind::Check, &answer.question).whole(app.session.situation())
}

/// The state of the current node.
fn phase_label(phase: &RollingPhase, app: &App) -> String {
    let label = match phase {
        RollingPhase::Checking => "checking",
        RollingPhase::Held(_) => "not safe to reboot now",
        RollingPhase::Ready(answer) if answer.outlook > Verdict::Healthy => answer.outlook.safe(),
        RollingPhase::Ready(answer) => return claim_of(app, answer).statement(ClaimWord::SafeToReboot),
        RollingPhase::Leaving => "standby in progress",
        RollingPhase::Work => "your work",
        RollingPhase::Returning => "coming online",
        RollingPhase::Settling(_) => "not healthy yet",
        RollingPhase::Done | RollingPhase::Aborted(_) => "",
    };
    label.to_owned()
}

fn phase(rolling: &Rolling, app: &App, page: &mut PageBuilder) -> RollingKeys {
    let situation = app.session.situation();
    let node = rolling.node().map_or_default(ToString::to_string);
    match rolling.phase() {
        RollingPhase::Done => {
            page.heading("Done:");
            page.item(2, Line::of(Tone::Good, "no nodes left to do"));
            &[]
        }
        RollingPhase::Aborted(None) => {
            page.heading("Stopped:");
            page.item(2, Line::plain("no node left in standby"));
            &[]
        }
        RollingPhase::Aborted(Some(left)) => {
            page.heading("Stopped:");
            page.item(2, Line::of(Tone::Warn, format!("▲ {left} still in standby")));
            page.item(4, Line::fix(format!(":node online {left}")));
            &[("Enter", "online")]
        }
        RollingPhase::Checking => {
            steps(&node, 0, page);
            page.note("simulation running");
            &[("n", "skip"), ("x", "stop rolling")]
        }
        RollingPhase::Held(answer) => {
            steps(&node, 0, page);
            reasons(
                &format!("Reboot {node}: {}", reboot_verdict(&app.session, answer, &claim_of(app, answer))),
                answer,
                page,
            );
            &[("Enter", "check again"), ("n", "skip"), ("x", "stop rolling")]
        }
        RollingPhase::Ready(answer) => {
            steps(&node, 1, page);
            reasons(
                &format!("Reboot {node}: {}", reboot_verdict(&app.session, answer, &claim_of(app, answer))),
                answer,
                page,
            );
            &[("Enter", "continue"), ("e", "automate"), ("n", "skip"), ("x", "stop rolling")]
        }
        RollingPhase::Leaving => {
            steps(&node, if is_standby(rolling, situation) { 2 } else { 1 }, page);
            put_still_running(rolling, situation, page);
            &[("a", "show action"), ("x", "stop rolling")]
        }
        RollingPhase::Work => {
            steps(&node, 3, page);
            put_still_running(rolling, situation, page);
            &[("Enter", "continue"), ("x", "stop rolling")]
        }
        RollingPhase::Returning => {
            steps(&node, 4, page);
            &[("a", "show action"), ("x", "stop rolling")]
        }
        RollingPhase::Settling(missing) => {
            steps(&node, 5, page);
            for problem in missing {
                page.item(6, Line::of(Tone::Warn, problem.as_str()));
            }
            &[("x", "stop rolling")]
        }
    }
}

fn is_standby(rolling: &Rolling, situation: Situation<'_>) -> bool {
    let row = rolling.node().and_then(|node| situation.cluster.state().node(node));
    row.is_some_and(|row| matches!(row.state, NodeState::Standby | NodeState::StandbyOnFail))
}

/// The resources that still run on a node in standby, and why.
fn put_still_running(rolling: &Rolling, situation: Situation<'_>, page: &mut PageBuilder) {
    let Some(node) = rolling.node().filter(|_| is_standby(rolling, situation)) else { return };
    for resource in situation.still_on(node) {
        let why = resource.why.map_or_else(String::new, |why| format!(": {why}"));
        let tone = if resource.why.is_some() { Tone::Warn } else { Tone::Dim };
        page.item(6, Line::of(tone, format!("{} still running{why}", resource.id)));
    }
}

fn steps(node: &str, at: usize, page: &mut PageBuilder) {
    page.heading(&format!("{node}:"));
    for (number, label) in STEPS.iter().enumerate() {
        let (tone, sign, label_tone) = match number.cmp(&at) {
            core::cmp::Ordering::Less => (Tone::Good, "✓", Tone::Plain),
            core::cmp::Ordering::Equal => (Tone::Accent, "▸", Tone::Title),
            core::cmp::Ordering::Greater => (Tone::Dim, " ", Tone::Dim),
        };
        page.hanging(Line::of(tone, format!("  {sign} {}. ", number + 1)), Line::of(label_tone, *label));
    }
}

fn reasons(heading: &str, answer: &Answer, page: &mut PageBuilder) {
    page.heading(heading);
    for reason in &answer.reasons {
        put_reason(reason, 2, page);
    }
}
