//! The three lines at the top: verdict and headline; the tabs; quorum, DC, fencing and monitored nodes.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use super::scene::Scene;
use super::theme::ScreenPart;
use super::widgets::line::{after, columns, cut, put, put_line, width};
use super::{symbols, tabs};
use crate::model::pacemaker::tree::Branch;
use crate::model::{
    Dc, Equality, FenceStatus, Freshness, NodeConnection, Primitive, Rule, Severity, Verdict, verdict_word,
};
use crate::session::ClusterKind;
use crate::text::{Line, Tone, clock, first_fitting, labels};

/// The widest name of a DRBD resource.
const MAX_NAME_WIDTH: usize = 20;

/// The rank of the fact that is left out first.
const LEAST_IMPORTANT: u8 = 6;

/// Draws the header.
pub(super) fn draw(buffer: &mut Buffer, area: Rect, scene: &Scene<'_>) {
    if super::overlays::is_for_audience(scene) {
        return title_line(buffer, Rect { height: 1, ..area }, scene);
    }
    verdict_line(buffer, Rect { height: 1, ..area }, scene);
    tabs::draw(buffer, area, scene);
    if !tabs::has_views(scene) {
        put_line(buffer, Rect { y: area.bottom() - 1, ..area }, &facts(scene, usize::from(area.width)), scene);
    }
}

/// The only line that an audience gets: the name, and whether all this is real.
fn title_line(buffer: &mut Buffer, area: Rect, scene: &Scene<'_>) {
    let mut title = Line::of(Tone::Title, format!(" {}  ", name(scene)));
    if scene.cluster.verdict() == Verdict::Healthy && scene.app.session.running_figure(scene.app.shown_at()).is_none() {
        title = title.and(Tone::Good, verdict_word(scene.cluster));
    }
    put_line(buffer, area, &title, scene);
    let clock = format!(" {} ", clock::time(scene.app.now(), scene.utc_offset_s));
    draw_right_end(buffer, area, banners(scene, area.width < 100), &clock, scene);
}

fn draw_right_end(buffer: &mut Buffer, area: Rect, banners: Vec<(ScreenPart, String)>, clock: &str, scene: &Scene<'_>) {
    let right = banners.iter().map(|(_, text)| width(text) + 1).sum::<usize>() + width(clock);
    let mut rest = after(area, area.width.saturating_sub(u16::try_from(right).unwrap_or(area.width)));
    for (part, text) in banners {
        rest = after(put(buffer, rest, &text, scene.part(part)), 1);
    }
    put(buffer, rest, clock, scene.tone(Tone::Dim));
}

fn is_in_maintenance(scene: &Scene<'_>) -> bool {
    scene.cluster.has_problem(Rule::MaintenanceMode)
}

/// Whether maintenance mode is all that keeps the cluster from being healthy.
fn is_only_in_maintenance(scene: &Scene<'_>) -> bool {
    // What follows from the maintenance, such as the lack of a failover, is no trouble of its own.
    let groups = scene.cluster.outline().groups.iter().filter(|group| group.severity > Severity::Info);
    let mut causes = groups.map(|group| &scene.cluster.problems()[group.lead]).filter(|cause| !cause.is_ignored);
    is_in_maintenance(scene)
        && scene.cluster.verdict() == Verdict::Degraded
        && causes.all(|cause| cause.rule == Rule::MaintenanceMode)
}

/// Labels for a cluster that is simulated, paused, read-only, in maintenance or in a drill.
pub(super) fn banners(scene: &Scene<'_>, short: bool) -> Vec<(ScreenPart, String)> {
    let mut banners = Vec::new();
    if let Some(since) = scene.app.paused_since() {
        let at = clock::time(since, scene.utc_offset_s);
        let text = if short { format!(" PAUSED {at} ") } else { format!(" PAUSED since {at} ") };
        banners.push((ScreenPart::Paused, text));
    }
    if let Some(moment) = scene.app.recorded_moment() {
        banners.push((ScreenPart::Paused, format!(" PAST {moment} ")));
    } else if scene.app.is_read_only() {
        banners.push((ScreenPart::Banner, " READ-ONLY ".to_owned()));
    }
    if is_in_maintenance(scene) && !is_only_in_maintenance(scene) {
        banners.push((ScreenPart::Paused, " MAINTENANCE ".to_owned()));
    }
    if scene.app.session.is_drill_on_stage() {
        banners.push((ScreenPart::Paused, " DRILL ".to_owned()));
    }
    if scene.app.is_simulated() {
        banners.push((ScreenPart::Banner, " DEMO ".to_owned()));
    }
    banners
}

/// The name of the cluster; without one, the name of the scenario or `cluster`.
pub(super) fn name<'a>(scene: &Scene<'a>) -> &'a str {
    match (scene.app.title(), scene.app.source()) {
        (Some(title), _) => title,
        (None, ClusterKind::Simulated(name)) => name,
        (None, ClusterKind::Real) => "cluster",
    }
}

fn verdict_line(buffer: &mut Buffer, area: Rect, scene: &Scene<'_>) {
    let short = area.width < 100;
    // On a narrow screen, the time of the pause replaces the clock.
    let mut clock = match scene.app.paused_since() {
        _ if scene.cluster.is_recorded() => String::new(),
        Some(_) if short => String::new(),
        _ => format!(" {} ", clock::time(scene.app.now(), scene.utc_offset_s)),
    };
    let banners = banners(scene, short);
    let (tone, sign, word, text) = if let Some(text) = scene.app.planned_downtime() {
        (Tone::Warn, symbols::WARN, "PLANNED", text)
    } else if scene.cluster.is_stopped_as_planned() {
        (Tone::Accent, symbols::INACTIVE, "PLANNED", scene.app.headline())
    } else if scene.app.has_only_logs() {
        (Tone::Dim, symbols::UNKNOWN, "UNKNOWN", "no cluster status in these records; H shows their history".to_owned())
    } else if is_only_in_maintenance(scene) {
        (Tone::Accent, symbols::INACTIVE, "MAINTENANCE", scene.app.headline())
    } else {
        let (tone, sign) = symbols::verdict(scene.cluster.verdict());
        (tone, sign, verdict_word(scene.cluster), scene.app.headline())
    };
    let banners_width: usize = banners.iter().map(|(_, text)| width(text) + 1).sum();
    let room = usize::from(area.width).saturating_sub(banners_width);
    let name = cut(name(scene), room.saturating_sub(width(&clock)) / 3);
    let name = Line::of(Tone::Title, format!(" {name} "));
    let badge = Line::plain(format!(" {sign} {word} "));
    let badge_area = Rect { width: columns(&badge), ..after(area, columns(&name)) };
    let start = name.joined(badge).then(" ");
    let room = room.saturating_sub(start.columns() + 1);
    // A problem matters more than the time of day.
    if short && tone != Tone::Good && width(&text) + width(&clock) > room {
        clock.clear();
    }
    let room = room.saturating_sub(width(&clock));
    let mut of_service = if tone == Tone::Good { scene.app.service_headlines() } else { Vec::new() };
    of_service.extend(of_service.last().map(|shortest| scene.shortener().with_short_names(shortest)));
    let headline = first_fitting(of_service, room).unwrap_or_else(|| scene.shortener().fill(&text, room));
    let right = u16::try_from(banners_width + width(&clock)).unwrap_or(area.width).min(area.width);
    let left = Rect { width: area.width - right, ..area };
    put_line(buffer, left, &start.and(Tone::Title, headline), scene);
    buffer.set_style(badge_area.intersection(left), scene.theme.badge(tone));
    draw_right_end(buffer, area, banners, &clock, scene);
}

/// The last line: as many facts as fit, the most important first.
fn facts(scene: &Scene<'_>, room: usize) -> Line {
    // In the order on the screen; facts with a larger number are left out first.
    let facts = [
        (quorum(scene), 0),
        (copies(scene), 2),
        (dc(scene), 5),
        (version(scene), LEAST_IMPORTANT),
        (fencing(scene), 1),
        (monitoring(scene), 3),
        (last_downtime(scene), 4),
    ];
    for gap in [3, 2] {
        for most in (0..=LEAST_IMPORTANT).rev() {
            let kept: Vec<&Line> =
                facts.iter().filter(|(fact, rank)| *rank <= most && !fact.0.is_empty()).map(|(fact, _)| fact).collect();
            let needed = 1 + kept.iter().map(|fact| fact.columns() + gap).sum::<usize>();
            if needed <= room + gap && (gap == 2 || most == LEAST_IMPORTANT) || (gap == 2 && most == 0) {
                let mut line = Line::of(Tone::Plain, " ");
                for (at, fact) in kept.into_iter().enumerate() {
                    if at > 0 {
                        line = line.and(Tone::Plain, " ".repeat(gap));
                    }
                    line.0.extend(fact.0.iter().cloned());
                }
                return line;
            }
        }
    }
    Line::default()
}

fn quorum(scene: &Scene<'_>) -> Line {
    let line = Line::of(Tone::Dim, "quorum ");
    let fresh = scene.cluster.has_current_quorum(scene.now);
    let Some(quorum) = scene.state.quorum.as_ref().filter(|_| fresh) else {
        let dc = scene.state.status.as_ref().filter(|_| scene.status_is_fresh()).map(|status| &status.dc);
        return match dc {
            Some(Dc::Node { with_quorum: Some(true), .. }) => line.and(Tone::Good, "yes"),
            Some(Dc::Node { with_quorum: Some(false), .. }) => line.and(Tone::Bad, "NO"),
            _ => line.and(Tone::Warn, "unknown"),
        };
    };
    let mut line = match quorum.quorate {
        Some(true) => line.and(Tone::Good, "yes"),
        Some(false) => line.and(Tone::Bad, "NO"),
        None => line.and(Tone::Warn, "unknown"),
    };
    if let (Some(votes), Some(expected)) = (quorum.total_votes, quorum.expected_votes) {
        line = line.and(Tone::Plain, format!(" ({votes}/{expected})"));
    }
    if scene.cluster.is_split() {
        line = line.and(Tone::Bad, format!(", SPLIT in {}", scene.state.partitions.len()));
    }
    line
}

/// The DRBD resource whose copies have not been equal for the longest time, and the number of others.
fn copies(scene: &Scene<'_>) -> Line {
    let diverged = scene.state.longest_unequal().map(|(name, _)| name);
    let Some(replica) = scene.state.replicas.iter().find(|replica| Some(&replica.name) == diverged) else {
        return Line::default();
    };
    let others = scene.state.replicas.iter().filter(|other| other.equality() != Equality::Equal).count() - 1;
    let others = if others > 0 { format!(" (+{others} more)") } else { String::new() };
    let text = labels::divergence(replica, scene.now).unwrap_or_default();
    Line::of(Tone::Dim, format!("{}: ", cut(&replica.name, MAX_NAME_WIDTH))).and(Tone::Warn, format!("{text}{others}"))
}

/// The downtime of the last outage, once it is over.
fn last_downtime(scene: &Scene<'_>) -> Line {
    let app = scene.app;
    let figure = match app.recovery() {
        _ if app.session.running_figure(scene.now).is_some() => None,
        Some(recovery) => recovery.figure,
        None => app.newest_outages(1, |_| true).pop().and_then(|record| app.session.figure_of_record(record)),
    };
    let downtime = figure.filter(|figure| !figure.is_running).map(|figure| figure.length);
    downtime.map_or_else(Line::default, |downtime| Line::of(Tone::Dim, "last downtime ").then(downtime.to_string()))
}

fn dc(scene: &Scene<'_>) -> Line {
    let line = Line::of(Tone::Dim, "DC ");
    let Some(status) = &scene.state.status else { return Line::default() };
    let fresh = scene.status_is_fresh();
    match &status.dc {
        Dc::Node { name, .. } if fresh => line.and(Tone::Plain, name.as_str()),
        Dc::Node { name, .. } => line.and(Tone::Dim, format!("was {name}")),
        Dc::None => line.and(Tone::Bad, "none"),
        Dc::Unknown => line.and(Tone::Warn, "unknown"),
    }
}

fn version(scene: &Scene<'_>) -> Line {
    let version = scene.state.status.as_ref().and_then(|status| status.version.as_ref());
    version.map_or_else(Line::default, |version| {
        let short = version.split('-').next().unwrap_or_default();
        Line::of(Tone::Dim, format!("pacemaker {short}"))
    })
}

/// A pending or failed fencing, else the fence devices.
fn fencing(scene: &Scene<'_>) -> Line {
    let Some(status) = &scene.state.status else { return Line::default() };
    let line = Line::of(Tone::Dim, "fencing ");
    if status.options.fencing_enabled == Some(false) {
        return line.and(Tone::Bad, "DISABLED");
    }
    let pending = status.fencing.iter().flatten().find(|event| event.status == FenceStatus::Pending);
    if let Some(event) = pending {
        return line.and(Tone::Bad, format!("{} pending", event.target));
    }
    let mut findings = scene.cluster.problems().iter().filter(|finding| finding.severity == Severity::Critical);
    if let Some(failed) = findings.find(|finding| finding.rule == Rule::FencingFailed) {
        return line.and(Tone::Bad, format!("FAILED: {}", failed.subject));
    }
    let mut devices: Vec<&Primitive> = status.resources.iter().flat_map(|it| Branch::Item(it).primitives()).collect();
    devices.retain(|primitive| primitive.is_fence_device());
    let failed = devices.iter().filter(|device| device.failed == Some(true)).count();
    let off = devices.iter().filter(|device| device.on.is_empty() && device.failed != Some(true)).count();
    let line = Line::of(Tone::Dim, "fence devices ");
    match (devices.len(), failed, off) {
        (0, ..) => line.and(Tone::Warn, "none"),
        (all, 0, 0) => line.and(Tone::Plain, format!("{all}")),
        (all, 0, off) => line.and(Tone::Warn, format!("{all} ({off} stopped)")),
        (all, failed, _) => line.and(Tone::Warn, format!("{all} ({failed} failed)")),
    }
}

/// A sign for each monitored node, and the number of nodes with current data.
fn monitoring(scene: &Scene<'_>) -> Line {
    if scene.cluster.is_recorded() {
        return Line::of(Tone::Dim, "read-only");
    }
    let mut line = Line::of(Tone::Dim, "monitoring ");
    let (mut monitored, mut fresh) = (0_usize, 0_usize);
    for row in &scene.state.nodes {
        let (tone, sign) = match &row.sight {
            NodeConnection::NotMonitored | NodeConnection::ModelOnly => continue,
            NodeConnection::Connected(Freshness::Live, _) => (Tone::Good, symbols::LIVE),
            NodeConnection::Connected(Freshness::Late, _) => (Tone::Warn, symbols::LATE),
            NodeConnection::Connected(..) | NodeConnection::Lost { .. } => (Tone::Bad, symbols::SILENT),
            NodeConnection::Connecting(_) => (Tone::Warn, symbols::MOVING),
            NodeConnection::Refused(_) => (Tone::Bad, symbols::BAD),
        };
        monitored += 1;
        fresh += usize::from(tone == Tone::Good);
        if monitored <= 8 {
            line = line.and(tone, sign);
        }
    }
    if monitored == 0 {
        return line.and(Tone::Warn, "none");
    }
    line.and(if fresh == monitored { Tone::Plain } else { Tone::Warn }, format!(" {fresh}/{monitored}"))
}
