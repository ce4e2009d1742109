//! The two lines at the top: verdict and headline, and below them the tabs.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use super::scene::Scene;
use super::theme::ScreenPart;
use super::widgets::line::{after, columns, cut, put, put_line, width};
use super::{symbols, tabs};
use crate::model::Cluster;
use crate::model::Rule;
use crate::model::claim::Verdict;
use crate::model::cluster::findings::Severity;
use crate::model::cluster::headline::verdict_word;
use crate::session::ClusterKind;
use crate::text::{Line, Tone, clock, first_fitting};

/// From this width on, the badge has room for the longest verdict. Below it, that is shortened.
const WIDE_BADGE: u16 = 120;

/// The columns of the word in the badge: of `PARTLY MONITORED`, and of `CRITICAL`.
const LONG_WORD: usize = 16;
const SHORT_WORD: usize = 8;

/// Draws the header.
pub(super) fn draw(buffer: &mut Buffer, area: Rect, scene: &Scene<'_>) {
    if super::overlays::is_for_audience(scene) {
        return title_line(buffer, Rect { height: 1, ..area }, scene);
    }
    verdict_line(buffer, Rect { height: 1, ..area }, scene);
    tabs::draw(buffer, area, scene);
}

/// Whether the cluster is healthy, and no service moves.
fn is_healthy_and_still(cluster: &Cluster) -> bool {
    cluster.verdict() == Verdict::Healthy && cluster.moving_services().is_empty()
}

/// The only line that an audience gets: the name, and whether all this is real.
fn title_line(buffer: &mut Buffer, area: Rect, scene: &Scene<'_>) {
    let mut title = Line::of(Tone::Title, format!(" {}  ", name(scene)));
    if is_healthy_and_still(scene.cluster) && scene.app.ledger().running_figure().is_none() {
        title = title.and(Tone::Good, verdict_word(scene.cluster));
    }
    put_line(buffer, area, &title, scene);
    let clock = format!(" {} ", clock::time(scene.app.session.now(), scene.utc_offset_s));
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
    scene.cluster.has_finding(Rule::MaintenanceMode)
}

/// Whether maintenance mode is all that keeps the cluster from being healthy.
fn is_only_in_maintenance(scene: &Scene<'_>) -> bool {
    // What follows from the maintenance, such as the lack of a failover, is no trouble of its own.
    let groups = scene.cluster.outline().groups.iter().filter(|group| group.severity > Severity::Info);
    let mut causes = groups.map(|group| &scene.cluster.findings()[group.lead]).filter(|cause| !cause.is_ignored);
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
    // The labels that come and go stand at the left, where they move no other one.
    if is_in_maintenance(scene) && !is_only_in_maintenance(scene) {
        banners.push((ScreenPart::Paused, " MAINTENANCE ".to_owned()));
    }
    if scene.app.session.is_drill_on_stage() {
        banners.push((ScreenPart::Paused, " DRILL ".to_owned()));
    }
    if let Some(moment) = scene.app.recorded_moment() {
        banners.push((ScreenPart::Paused, format!(" PAST {moment} ")));
    } else if scene.app.session.is_read_only() {
        banners.push((ScreenPart::Banner, " READ-ONLY ".to_owned()));
    }
    if scene.app.session.is_simulated() {
        banners.push((ScreenPart::Banner, " DEMO ".to_owned()));
    }
    banners
}

/// The name of the cluster; without one, the name of the scenario or `cluster`.
pub(super) fn name<'a>(scene: &Scene<'a>) -> &'a str {
    match (scene.app.title(), scene.app.session.source()) {
        (Some(title), _) => title,
        (None, ClusterKind::Simulated(name)) => name,
        (None, ClusterKind::Real) => "cluster",
    }
}

/// The sign and the word of the verdict, in a width that is the same for all verdicts.
fn badge(sign: &str, word: &str, columns: u16) -> Line {
    let room = if columns >= WIDE_BADGE { LONG_WORD } else { SHORT_WORD };
    let word = match word {
        _ if width(word) <= room => word,
        "MAINTENANCE" => "MAINT.",
        _ => "PARTIAL",
    };
    Line::plain(format!(" {sign} {word:room$} "))
}

fn verdict_line(buffer: &mut Buffer, area: Rect, scene: &Scene<'_>) {
    let short = area.width < 100;
    let banners = banners(scene, short);
    // On a narrow screen, a label that comes and goes replaces the clock.
    let has_passing_label = banners.iter().any(|(part, _)| *part == ScreenPart::Paused);
    let has_clock = !scene.cluster.is_recorded() && (!short || !has_passing_label);
    let time = clock::time(scene.app.session.now(), scene.utc_offset_s);
    let mut clock = if has_clock { format!(" {time} ") } else { String::new() };
    let mut is_calm = false;
    let (tone, sign, word, text) = if let Some(text) = scene.app.planned_downtime() {
        (Tone::Warn, symbols::WARN, "PLANNED", text)
    } else if scene.cluster.is_stopped_as_planned() {
        (Tone::Accent, symbols::INACTIVE, "PLANNED", scene.app.headline())
    } else if scene.app.has_only_logs() {
        (Tone::Dim, symbols::UNKNOWN, "UNKNOWN", "no cluster status in these records; H shows their history".to_owned())
    } else if is_only_in_maintenance(scene) {
        (Tone::Accent, symbols::INACTIVE, "MAINTENANCE", scene.app.headline())
    } else {
        is_calm = is_healthy_and_still(scene.cluster);
        let (tone, sign) = symbols::of_cluster(scene.cluster);
        (tone, sign, verdict_word(scene.cluster), scene.app.headline())
    };
    let banners_width: usize = banners.iter().map(|(_, text)| width(text) + 1).sum();
    let room = usize::from(area.width).saturating_sub(banners_width);
    let name = cut(name(scene), usize::from(area.width) / 4);
    let name = Line::of(Tone::Title, format!(" {name} "));
    let badge = badge(sign, word, area.width);
    let badge_area = Rect { width: columns(&badge), ..after(area, columns(&name)) };
    let start = name.joined(badge).then(" ");
    let room = room.saturating_sub(start.columns() + 1);
    // A problem matters more than the time of day.
    if short && !is_calm && width(&text) + width(&clock) > room {
        clock.clear();
    }
    let room = room.saturating_sub(width(&clock));
    let mut of_service = if is_calm { scene.app.service_headlines() } else { Vec::new() };
    of_service.extend(of_service.last().map(|shortest| scene.shortener().with_short_names(shortest)));
    let headline = first_fitting(of_service, room).unwrap_or_else(|| scene.shortener().fill(&text, room));
    let right = u16::try_from(banners_width + width(&clock)).unwrap_or(area.width).min(area.width);
    let left = Rect { width: area.width - right, ..area };
    put_line(buffer, left, &start.and(Tone::Title, headline), scene);
    buffer.set_style(badge_area.intersection(left), scene.theme.badge(tone));
    if short {
        // The clock gives way to a problem, so it stands where that moves no label.
        put(buffer, after(area, left.width), &clock, scene.tone(Tone::Dim));
        clock.clear();
    }
    draw_right_end(buffer, area, banners, &clock, scene);
}
