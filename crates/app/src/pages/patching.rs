//! Rolling maintenance with a command: its preview, its progress and its result, for the page and for the command line.

use crate::forecast::returns::AnnouncedInterruption;
use crate::model::claim::ClaimWord;
use crate::model::units::{count, format_seconds, joined, span};
use crate::model::{Cluster, NodeName, NodeState};
use crate::sequence::drill::client::ClientTarget;
use crate::sequence::rolling::client::ClientAim;
use crate::sequence::rolling::order::{Continuation, PatchOrder, RebootPolicy};
use crate::sequence::rolling::record::{CommandState, NodeStage, RollingRecord};
use crate::sequence::rolling::run::{PatchLine, PatchPhase, Patching};
use crate::sequence::rolling::state::RunCourse;
use crate::sequence::rolling::steps::PatchStep;
use crate::sequence::surprise::Surprise;
use crate::session::Session;
use crate::situation::Switch;
use crate::situation::gaps::NotWhole;
use crate::situation::remark::RemarkLevel;
use crate::text::{Line, Page, PageBuilder, Tone, columns, padded};
use crate::wire::Stamp;

/// The columns of the checklist, if the output has room beside it.
const CHECKLIST_WIDTH: usize = 36;

/// The steps that each node takes. The others are listed only if they take time.
const USUAL_STEPS: [PatchStep; 7] = [
    PatchStep::Check,
    PatchStep::Standby,
    PatchStep::Stop,
    PatchStep::Command,
    PatchStep::Start,
    PatchStep::Online,
    PatchStep::Whole,
];

/// `record`: that of a run which has ended; empty if there is none.
pub(crate) fn page(session: &Session, patching: &Patching, record: &[Line], width: usize, height: usize) -> Page {
    let mut page = PageBuilder::new(width);
    let keys: &[(&str, &str)] = match patching.phase {
        PatchPhase::Reading | PatchPhase::Previewing | PatchPhase::Planning(_) => {
            page.put(Line::of(Tone::Dim, "asking the nodes and the scheduler"));
            &[("x", "cancel")]
        }
        PatchPhase::Refused => {
            put_preview(patching, session.live(), &mut page);
            &[("e", "change"), ("x", "close")]
        }
        PatchPhase::Ready => {
            page.put(Line::plain("This confirms all steps; nothing more is asked."));
            page.verbatim(Line::of(Tone::Key, "  y").and(Tone::Title, "  [ Run it ]"));
            page.blank();
            put_preview(patching, session.live(), &mut page);
            &[("x", "cancel")]
        }
        PatchPhase::Beginning | PatchPhase::Working(..) | PatchPhase::Finishing | PatchPhase::Stopping(_) => {
            page.put(Line::of(Tone::Title, title(patching)));
            if let Some(surprise) = patching.guard.surprise() {
                page.put(Line::of(Tone::Bad, format!("UNEXPECTED: {}", surprise.cause)));
            }
            let present = patching.taken.last().filter(|_| !patching.awaited.is_empty());
            let awaited = present.map(|step| format!("{}: {}", step.node, patching.awaited));
            page.put(Line::of(Tone::Accent, awaited.unwrap_or_else(|| patching.awaited.clone())));
            if let Some(commands) = &patching.by_hand {
                page.put(Line::of(Tone::Warn, commands.as_str()));
            }
            put_work(patching, session.now(), height.saturating_sub(page.line_count()), &mut page);
            &[("a", "show action"), ("x", "stop rolling")]
        }
        PatchPhase::Done if !record.is_empty() => {
            for line in record {
                page.verbatim(line.clone());
            }
            put_remarks(patching, session.live(), &mut page);
            page.blank();
            put_work(patching, session.now(), usize::MAX, &mut page);
            &[]
        }
        PatchPhase::Done | PatchPhase::Stopped(_) => {
            put_result(patching, session.live(), "", &mut page);
            page.blank();
            put_work(patching, session.now(), usize::MAX, &mut page);
            page.blank();
            for line in record {
                page.verbatim(line.clone());
            }
            if patching.phase == PatchPhase::Done { &[] } else { &[("e", "go on")] }
        }
    };
    Page { title: "rolling maintenance".to_owned(), lines: page.into_lines(), fixed: 0, keys }
}

/// The checklists, and beside them the last lines of the command's output. With few rows, only the present node has its steps.
fn put_work(patching: &Patching, now: Stamp, rows: usize, page: &mut PageBuilder) {
    let all = checklists(patching, now, |_| true);
    let present = patching.taken.last().map(|last| &last.node);
    let left = if all.len() <= rows { all } else { checklists(patching, now, |node| Some(node) == present) };
    // After a stop, hatui's own lines help to find its cause.
    let is_stopped = matches!(patching.phase, PatchPhase::Stopped(_));
    let output: Vec<&PatchLine> = patching.log.lines.iter().filter(|line| line.is_output || is_stopped).collect();
    let room = if patching.is_running() { rows.max(left.len()) } else { left.len() };
    let right = &output[output.len().saturating_sub(room)..];
    for row in 0..left.len().max(right.len()) {
        let step = left.get(row).cloned().unwrap_or_default();
        let gap = CHECKLIST_WIDTH.saturating_sub(step.columns()).max(1);
        page.unwrapped(match right.get(row) {
            Some(line) => step.then(" ".repeat(gap)).joined(log_line(line)),
            None => step,
        });
    }
}

fn checklists(patching: &Patching, now: Stamp, has_steps: impl Fn(&NodeName) -> bool) -> Vec<Line> {
    let mut lines = Vec::new();
    for node in &patching.run.order.nodes {
        let state = match patching.stage_of(node) {
            NodeStage::Done => Line::of(Tone::Good, "  done"),
            _ if patching.taken.iter().all(|taken| taken.node != *node) => Line::of(Tone::Dim, "  waiting"),
            _ => Line::default(),
        };
        lines.push(Line::of(Tone::Title, node.as_str()).joined(state));
        let steps = PatchStep::ALL.iter().filter(|_| has_steps(node));
        lines.extend(steps.filter_map(|step| step_line(patching, node, *step, now)));
    }
    lines
}

fn step_line(patching: &Patching, node: &NodeName, step: PatchStep, now: Stamp) -> Option<Line> {
    let name = padded(step.word(), 21);
    let Some(taken) = patching.taken.iter().rfind(|taken| taken.node == *node && taken.step == step) else {
        let is_planned = USUAL_STEPS.contains(&step) || (step == PatchStep::Soak && patching.soaks.contains_key(node));
        let is_ahead = is_planned && patching.stage_of(node) != NodeStage::Done;
        return is_ahead.then(|| Line::of(Tone::Dim, format!("  · {name}")));
    };
    let length = taken.ended.unwrap_or(now).since(taken.began);
    let sign = match taken.ended {
        None => Line::of(Tone::Accent, "  … "),
        Some(_) if patching.stopped_at == Some((node.clone(), step)) => Line::of(Tone::Bad, "  ✗ "),
        Some(_) if !USUAL_STEPS.contains(&step) && length.as_secs() < 2 => return None,
        Some(_) => Line::of(Tone::Good, "  ✓ "),
    };
    Some(sign.then(name).and(Tone::Dim, format!("{:>8}", format_seconds(length.as_secs()))))
}

pub fn log_line(line: &PatchLine) -> Line {
    let PatchLine { node, text, is_output } = line;
    if *is_output {
        Line::of(Tone::Dim, format!("{node} │ ")).then(text.as_str())
    } else {
        Line::of(Tone::Accent, format!("{node}: ")).then(text.as_str())
    }
}

/// `run /root/upgrade.sh on 2 nodes, and reboot if needed`.
pub fn title(patching: &Patching) -> String {
    let order = &patching.run.order;
    let nodes = if order.nodes.is_empty() { "each node".to_owned() } else { count(order.nodes.len(), "node") };
    let reboot = match order.reboot_policy() {
        RebootPolicy::Never => "without a reboot",
        RebootPolicy::IfNeeded => "and reboot if needed",
        RebootPolicy::Always => "and reboot",
    };
    let work = order
        .command_line()
        .map_or_else(|| format!("reboot {nodes}"), |line| format!("run {line} on {nodes}, {reboot}"));
    match order.continuation {
        Continuation::New => work,
        Continuation::Abandon => "forget the run that has stopped".to_owned(),
        _ => format!("resume: {work}"),
    }
}

pub fn put_preview(patching: &Patching, cluster: &Cluster, page: &mut PageBuilder) {
    if patching.phase == PatchPhase::Ready {
        page.put(Line::of(Tone::Title, title(patching)));
        page.blank();
        put_nodes(patching, cluster, page);
    }
    if patching.phase == PatchPhase::Ready && !patching.is_abandoning() && !patching.is_rescue() {
        page.blank();
        if let Some(limit) = patching.run.order.limits.pause {
            page.put(Line::plain(format!("A service that is down for over {} stops the run.", span(limit, 0))));
        }
        if !patching.soaks.is_empty() {
            let each = joined(
                patching.soaks.iter().map(|(node, time)| format!("{} before the turn of {node}", span(*time, 0))),
                ", ",
            );
            page.put(Line::plain(format!("The services must work on the finished nodes for {each}.")));
        }
        if let Some(aim) = patching.client.aim() {
            page.put(Line::plain(format!("Client: {}.", client_text(aim))));
            if aim.may_be_blocked {
                page.put(Line::of(Tone::Warn, format!("▲ {}", super::drill::BLOCKED_HOST)));
            }
        }
        page.put(Line::of(
            Tone::Dim,
            "Each node: standby, stop the stack, the command, any reboot, start, online. The next one follows when the cluster \
             is fully redundant again. An unexpected event stops the run.",
        ));
    }
    put_remarks(patching, cluster, page);
}

pub fn client_text(aim: &ClientAim) -> String {
    let verb = if matches!(aim.target, ClientTarget::Command(_)) { "runs" } else { "asks" };
    format!("{verb} {} from this host around each move and wait, to test {}", aim.target, aim.service)
}

fn put_remarks(patching: &Patching, cluster: &Cluster, page: &mut PageBuilder) {
    if !patching.remarks.is_empty() {
        page.blank();
    }
    for remark in &patching.remarks {
        let start = match remark.level {
            RemarkLevel::Note => Line::of(Tone::Dim, "note: "),
            RemarkLevel::Warn | RemarkLevel::Raise => Line::of(Tone::Warn, "▲ "),
            RemarkLevel::Refuse => Line::of(Tone::Bad, "✗ refused: "),
        };
        page.hanging(start, Line::plain(remark.text.as_str()));
        remark.fix.iter().for_each(|fix| page.item(2, Line::fix(cluster.render(fix))));
    }
}

fn put_nodes(patching: &Patching, cluster: &Cluster, page: &mut PageBuilder) {
    let nodes = &patching.run.order.nodes;
    let widest = nodes.iter().map(|node| columns(node)).max().unwrap_or(0);
    for (number, node) in (1..).zip(nodes) {
        let (tone, state) = node_state(patching, node, cluster);
        page.hanging(
            Line::of(Tone::Dim, format!("  {number}. ")).then(padded(node, widest + 2)),
            Line::of(tone, state),
        );
    }
}

pub fn node_state(patching: &Patching, node: &NodeName, cluster: &Cluster) -> (Tone, String) {
    let has_rebooted = patching.records.get(node).is_some_and(|record| record.has_rebooted);
    let moves = patching.run.interruptions.iter().filter(|one| one.node == *node && !one.is_implied);
    let moves = moves.filter(|one| one.standby == Switch::Off || patching.command_on(node) == CommandState::NotStarted);
    let moves = joined(moves.map(|one| interruption(one, patching)), "; ");
    match (&patching.phase, patching.stage_of(node)) {
        (PatchPhase::Working(own, step), _) if own == node => {
            (Tone::Accent, if patching.awaited.is_empty() { step.word().to_owned() } else { patching.awaited.clone() })
        }
        (_, NodeStage::Done) => (Tone::Good, if has_rebooted { "done, rebooted" } else { "done" }.to_owned()),
        (_, NodeStage::Waiting) if patching.confirmed_at.is_some() || patching.is_abandoning() => {
            (Tone::Plain, "not touched".to_owned())
        }
        (_, NodeStage::Waiting) if moves.is_empty() => (Tone::Plain, patching.without_interruption(node)),
        (_, NodeStage::Waiting) => (Tone::Warn, moves),
        (phase, stage) => {
            let moves =
                Some(moves).filter(|text| *phase == PatchPhase::Ready && !patching.is_abandoning() && !text.is_empty());
            (Tone::Warn, joined([progress(patching, node, stage, cluster)].into_iter().chain(moves), "; "))
        }
    }
}

/// How far a node is that has left.
fn progress(patching: &Patching, node: &NodeName, stage: NodeStage, cluster: &Cluster) -> String {
    let decision = match patching.run.order.continuation {
        _ if patching.is_rescue() => "",
        Continuation::Retry if patching.phase == PatchPhase::Ready => ", and runs again",
        Continuation::SkipCommand if patching.phase == PatchPhase::Ready => ", and counts as done",
        _ => "",
    };
    let has_returned = matches!(patching.course, RunCourse::Retreat(_))
        && patching.taken.last().is_some_and(|last| last.step == PatchStep::Whole);
    // After a run, the status may be old.
    let is_online = if matches!(patching.phase, PatchPhase::Stopped(_)) {
        patching.was_online
    } else {
        cluster.state().node(node).is_some_and(|row| row.state == NodeState::Online)
    };
    match patching.command_on(node) {
        _ if stage == NodeStage::Worked => "its work is done, and it is not fully back yet".to_owned(),
        CommandState::NotStarted if patching.was_worked_on(node) => "not back; the command must run again".to_owned(),
        CommandState::NotStarted if has_returned => "back; the command has not run".to_owned(),
        CommandState::Exited(0) if has_returned => {
            let place = if patching.has_ended_standby { "back" } else { "in standby" };
            let reboot = if patching.is_reboot_due(node) { ", and its reboot is due" } else { "" };
            format!("{place}; the command has succeeded{reboot}")
        }
        CommandState::NotStarted if is_online => "online; the command has not run".to_owned(),
        CommandState::NotStarted => "not back; the command has not run".to_owned(),
        CommandState::Running => "not back; the command keeps running, and --resume waits for it".to_owned(),
        CommandState::Exited(0) => "not back; the command has succeeded".to_owned(),
        CommandState::Skipped => "not back; the command counts as done".to_owned(),
        CommandState::Exited(_) => format!("not back; the command has failed{decision}"),
        CommandState::Unknown => format!("not back; the command has left no result{decision}"),
    }
}

pub fn interruption(one: &AnnouncedInterruption, patching: &Patching) -> String {
    let when = match one.standby {
        Switch::On => "",
        Switch::Off if one.may_repeat(&patching.run.interruptions) => " on its return, perhaps twice",
        Switch::Off => " on its return",
    };
    format!("{} interrupted{when}, {}", one.service, one.end())
}

/// The result, and the ways on. `hatui`: what stands before a command, with its space.
pub fn put_result(patching: &Patching, cluster: &Cluster, hatui: &str, page: &mut PageBuilder) {
    put_nodes(patching, cluster, page);
    put_ending(patching, cluster, hatui, page);
}

/// The notes, the verdict and the ways on.
pub fn put_ending(patching: &Patching, cluster: &Cluster, hatui: &str, page: &mut PageBuilder) {
    put_remarks(patching, cluster, page);
    page.blank();
    if patching.phase == PatchPhase::Done {
        return page.put(Line::of(Tone::Good, headline(patching)));
    }
    for (service, node) in &patching.places {
        page.put(Line::plain(format!("{service} runs on {node}")));
    }
    if let Some(node) = patching.open_node().filter(|_| !patching.is_back) {
        page.put(Line::of(
            Tone::Warn,
            format!("▲ the work on {node} is not finished, so do not rely on it for a failover"),
        ));
    }
    for node in &patching.offline {
        page.put(Line::of(Tone::Warn, format!("▲ {node}")));
    }
    if !patching.bans.is_empty() {
        let ids = joined(&patching.bans, " ");
        page.put(Line::of(Tone::Warn, "▲ its services are banned from that node, for at most 1 h"));
        page.item(2, Line::fix(format!("{hatui}constraint remove {ids}")));
    }
    page.put(Line::of(Tone::Bad, headline(patching)));
    if let PatchPhase::Stopped(Surprise { fix: Some(fix), .. }) = &patching.phase {
        page.item(2, Line::fix(cluster.render(fix)));
    }
    for (purpose, option) in ways_on(patching) {
        page.unwrapped(
            Line::of(Tone::Dim, format!("  {purpose}: "))
                .and(Tone::Key, format!("{hatui}{} {option}", PatchOrder::VERB)),
        );
    }
    // People read the last line first.
    if let Some(outage) = &patching.outage {
        page.put(Line::of(Tone::Bad, outage.to_string()));
        page.item(2, Line::fix(cluster.render(&outage.fix)));
    } else if let Some(commands) = &patching.by_hand {
        page.put(Line::of(Tone::Warn, commands.as_str()));
    }
}

pub fn headline(patching: &Patching) -> String {
    let outage = patching.outage.as_ref().map_or_default(|outage| format!("{outage}; "));
    match &patching.phase {
        PatchPhase::Stopped(Surprise { cause, .. }) => match &patching.stopped_at {
            Some((node, step)) => format!("stopped at {node} ({}): {outage}{cause}", step.word()),
            None => format!("stopped: {outage}{cause}"),
        },
        PatchPhase::Refused => format!("refused: {}", patching.remarks.first().map_or("", |remark| &remark.text)),
        PatchPhase::Done if patching.is_abandoning() => "done: the run is forgotten".to_owned(),
        PatchPhase::Done if patching.remaining_gaps.is_empty() => patching
            .final_claim()
            .map_or_else(|| "done".to_owned(), |claim| format!("done: {}", claim.statement(ClaimWord::Whole))),
        PatchPhase::Done => format!("done, but as before: {}", NotWhole::Gaps(patching.remaining_gaps.clone())),
        _ if patching.is_running() => "unfinished: hatui is still at work, or was ended during the run".to_owned(),
        _ => title(patching),
    }
}

/// What the monitor prints at its end, if its run has left work on the nodes.
pub(crate) fn exit_message(patching: &Patching) -> Option<String> {
    let option = patching.confirmed_at.and(patching.way_on())?;
    Some(format!("rolling maintenance {}; to go on: {} {option}", headline(patching), PatchOrder::VERB))
}

/// The options that continue a run that has stopped, each with its purpose.
fn ways_on(patching: &Patching) -> Vec<(&'static str, &'static str)> {
    if !patching.has_records() && !patching.mark.is_held() {
        return Vec::new();
    }
    let mut ways = if patching.records.values().any(RollingRecord::has_failed) {
        vec![("to run the command again", "--retry"), ("if you have done its work", "--skip-command")]
    } else {
        vec![("to go on", "--resume")]
    };
    ways.push(("to give up", "--abandon"));
    ways
}
