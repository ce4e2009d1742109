//! The page of a drill: its preview, its progress, and its record.

use crate::app::App;
use crate::model::units::format_seconds;
use crate::pages::action::name_prompt;
use crate::pages::drill::{put_preview, result_summary};
use crate::sequence::drill::script::Drill;
use crate::text::{Line, Page, PageBuilder, Tone};

pub(super) fn page(app: &App, width: usize) -> Page {
    let mut page = PageBuilder::new(width);
    let mut fixed = 0;
    let keys: &[(&str, &str)] = match app.session.drill() {
        Some(drill) if drill.is_confirmed && app.session.is_drilling() => {
            put_progress(app, drill, &mut page);
            &[("S", "stage"), ("x", "stop after this fault")]
        }
        Some(drill) if drill.is_confirmed => {
            if app.run_record.is_empty() {
                put_progress(app, drill, &mut page);
            }
            app.run_record.iter().for_each(|line| page.verbatim(line.clone()));
            &[]
        }
        Some(drill) if drill.is_ready() => {
            let (name, typed) = (app.session.drill_name(), app.drill_page.typed.text());
            page.verbatim(name_prompt(&name, typed, typed == name));
            page.verbatim(Line::default());
            fixed = page.line_count();
            put_preview(&app.session, &mut page);
            &[("Enter", "start"), ("Ctrl-Y", "copy")]
        }
        Some(drill) if drill.course.outcome.is_some() => {
            put_preview(&app.session, &mut page);
            &[("Ctrl-Y", "copy")]
        }
        _ => {
            page.put(waiting_line(app));
            &[("Ctrl-Y", "copy")]
        }
    };
    Page { title: "prove the failover".to_owned(), lines: page.into_lines(), fixed, keys }
}

fn waiting_line(app: &App) -> Line {
    match (app.session.wanted_service(), app.session.live().cib().whole()) {
        (Err(why), _) => Line::of(Tone::Bad, format!("refused: {why}")),
        (_, Some(Err(_))) => Line::of(Tone::Bad, "refused: the configuration cannot be read; a drill needs root"),
        _ => Line::of(Tone::Dim, "checking the cluster…"),
    }
}

fn put_progress(app: &App, drill: &Drill, page: &mut PageBuilder) {
    for result in &drill.results {
        let sign = if result.surprise.is_some() { Line::of(Tone::Bad, "✗ ") } else { Line::of(Tone::Good, "✓ ") };
        page.hanging(sign, Line::plain(&result.plan.description));
        page.item(4, Line::of(Tone::Accent, result_summary(result)));
    }
    if let Some(running) = &drill.course.current {
        page.hanging(Line::of(Tone::Accent, "… "), Line::of(Tone::Title, running.description.as_str()));
        if running.fault.has_restored_power {
            let text = format!("hatui has powered {} on: do not confirm its fencing", running.fault.plan.target);
            page.item(4, Line::of(Tone::Warn, text));
        }
    }
    crate::pages::drill::put_failed_calls(drill, page);
    if drill.is_running() && !drill.course.missing.is_empty() {
        let waited = format_seconds(app.session.now().since(drill.course.since).as_secs());
        page.item(4, Line::of(Tone::Dim, format!("waiting for {waited}: {}", drill.course.missing)));
    }
    if drill.is_running() && drill.course.is_cancelled {
        page.put(Line::of(Tone::Warn, "stopping: no further fault begins"));
    }
    let begun = drill.results.len() + usize::from(drill.course.current.is_some());
    for plan in drill.preview.iter().flatten().skip(begun).filter(|_| drill.is_running() && !drill.course.is_cancelled)
    {
        page.hanging(Line::of(Tone::Dim, "· "), Line::of(Tone::Dim, plan.fault.label()));
    }
}
