//! `status` on a terminal fits with its prompt, and keeps what matters most.

use std::time::Duration;

use hatui_app::app::App;
use hatui_app::session::CheckScope;
use hatui_app::text::{Line, TerminalSize, columns};
use hatui_base::wire::Stamp;
use hatui_model::model::Cluster;
use hatui_sim::Scenario;
use hatui_ui::report::{TextOptions, fitted_status_lines, short_status_lines};

use crate::support::key_session::Session;
use crate::support::world::World;

const SIZES: [(usize, usize); 5] = [(80, 24), (80, 30), (100, 24), (120, 35), (200, 55)];

/// Words that only a row in trouble has.
const TROUBLE: [&str; 8] =
    ["WARNING:", "CRITICAL:", "UNCLEAN", "FAILED", "STAYS DOWN", "StandAlone", "Inconsistent", "  disconnected"];

fn texts(lines: &[Line]) -> Vec<String> {
    lines.iter().map(Line::text).collect()
}

/// Returns whether something was left out.
fn assert_fits_on(cluster: &Cluster, now: Stamp, (width, rows): (usize, usize), name: &str) -> bool {
    let options = TextOptions { width, ..TextOptions::default() };
    let whole = texts(&short_status_lines(cluster, None, now, &options));
    let fitted = texts(&fitted_status_lines(cluster, None, now, &options, TerminalSize { columns: width, rows }));
    let context = format!("{name}, {width}x{rows}:\n{}\n\nof:\n{}", fitted.join("\n"), whole.join("\n"));
    let height = |lines: &[String]| lines.iter().map(|line| columns(line).div_ceil(width).max(1)).sum::<usize>();

    assert!(height(&fitted) + 2 <= rows, "{context}");
    if height(&whole) + 2 <= rows {
        assert_eq!(fitted, whole, "{context}");
        return false;
    }

    let (last, shown) = fitted.split_last().unwrap();
    let mut rest = whole.iter();
    assert!(shown.iter().all(|line| rest.any(|own| own == line)), "a line is changed in {context}");
    assert_eq!(shown[0], whole[0], "{context}");
    let is_complete = whole.iter().all(|line| line.is_empty() || fitted.contains(line));
    assert!(is_complete || last.ends_with("; see hatui status --full"), "{context}");

    let (top, tables) = whole.split_at(whole.iter().position(String::is_empty).unwrap());
    assert!(top.iter().all(|line| shown.contains(line)), "the cause or the fix is missing in {context}");
    let mut trouble = tables.iter().filter(|line| TROUBLE.iter().any(|word| line.contains(word)));
    assert!(last.starts_with("More trouble in") || trouble.all(|line| shown.contains(line)), "{context}");
    true
}

fn assert_fits(cluster: &Cluster, now: Stamp, name: &str) -> usize {
    SIZES.into_iter().filter(|size| assert_fits_on(cluster, now, *size, name)).count()
}

#[test]
fn status_fits_in_each_situation() {
    let shortened: usize = World::all().iter().map(|world| assert_fits(&world.cluster, world.now, &world.name)).sum();
    assert!(shortened > 100, "{shortened}");
}

#[tokio::test(start_paused = true)]
async fn status_fits_after_each_fault_of_each_scenario() {
    let mut shortened = 0;
    for scenario in Scenario::names() {
        for fault in Session::start(scenario).await.demo.faults() {
            let mut session = Session::start(scenario).await;
            session.app = session.app.checking(CheckScope::Failover);
            session.demo.inject(fault.key).unwrap();
            for step in 1..=6 {
                session.pass(Duration::from_secs(step * 2)).await;
                let name = format!("{scenario}, {}, step {step}", fault.description);
                shortened += assert_fits(session.app.session.live(), session.app.session.now(), &name);
            }
        }
    }
    assert!(shortened > 100, "{shortened}");
}

#[tokio::test(start_paused = true)]
async fn services_of_a_lost_node_come_before_its_fence_device() {
    let mut session = Session::start("two-nodes").await;
    session.demo.inject('k').unwrap();
    let is_lost = |app: &App| app.session.live().state().nodes.iter().any(|row| row.state.is_unclean());
    session.until("a lost node", Duration::from_mins(1), is_lost).await;

    let mut without_device = 0;
    for rows in 10..40 {
        let size = TerminalSize { columns: 80, rows };
        let lines = texts(&fitted_status_lines(
            session.app.session.live(),
            None,
            session.app.session.now(),
            &TextOptions::default(),
            size,
        ));
        let has_row = |id: &str| lines.iter().any(|line| line.starts_with(id) && line.contains("(UNCLEAN)"));
        assert!(has_row("  store-clone ") || !has_row("  fence-"), "{lines:#?}");
        without_device += usize::from(has_row("  web ") && !has_row("  fence-"));
    }
    assert!(without_device > 0);
}
