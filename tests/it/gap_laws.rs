//! After a gap in its data, an open monitor tells what a new one tells. `HATUI_FIRST_SEED` and `HATUI_SEEDS` choose other gaps.

use std::time::Duration;

use hatui_app::app::screen::Overlay;
use hatui_app::text::Key;
use hatui_base::wire::{Argv, RunId, Stamp};
use hatui_sim::{Scenario, Sim};
use hatui_test_harness::random_cib::Rng;
use hatui_test_harness::{case_count, seeds};
use hatui_ui::ui::Appearance;

use crate::support::key_session::Session;
use crate::support::paint::{painted, screen_text};

async fn watch(session: &mut Session, seconds: u64) {
    for _ in 0..seconds {
        session.pass(Duration::from_secs(1)).await;
        if session.wants_history {
            session.answer_history().await;
        }
    }
}

/// One trouble, and the time for the cluster to get over it.
async fn cause_trouble(session: &Session, rng: &mut Rng) -> String {
    let node = session.demo.nodes().remove(rng.below(2));
    let set_standby = |value| {
        let argv = Argv::new("crm_attribute").args(["--node", node.as_str(), "--name", "standby", "--update", value]);
        session.demo.with_sim(|sim| sim.start(RunId(u64::MAX), &node, &argv));
    };
    let key = ['k', 'a', 'z', 'S'][rng.below(4)];
    let trouble = if let Ok(fault) = session.demo.inject(key) {
        fault.description
    } else {
        set_standby("on");
        tokio::time::sleep(Duration::from_secs(30)).await;
        set_standby("off");
        format!("standby of {node}")
    };
    tokio::time::sleep(Duration::from_secs(70 + rng.below(60) as u64)).await;
    trouble
}

/// The events of resources and fencings. Only an open monitor can know how nodes, links and copies differ from before.
fn events_since(session: &Session, since: Stamp) -> Vec<String> {
    let kinds = ["Started on", "Stopped on", "Promoted on", "Unpromoted on", "failed on", "fencing:"];
    let events = session.app.session.live().log().newest_first().filter(|event| event.at >= since);
    let events = events.filter(|event| kinds.iter().any(|kind| event.description.starts_with(kind)));
    events.map(|event| format!("{} {} {}", event.at.micros(), event.subject, event.description)).collect()
}

fn last_downtime(session: &mut Session) -> Option<String> {
    let screen = screen_text(&painted(&mut session.app, Appearance::default(), 150, 35));
    Some(screen.split_once("last downtime ")?.1.split_once(" s")?.0.to_owned())
}

/// The page of the times, without its last line, which has the moment of the reading.
async fn times(session: &mut Session) -> Vec<String> {
    session.press(&[Key::Char('T')]);
    watch(session, 2).await;
    let page = hatui_app::app::pages::page(&session.app, &Overlay::Times { scroll: 0 }, 120).unwrap();
    session.press(&[Key::Esc]);
    page.lines.iter().rev().skip(1).rev().map(hatui_app::text::Line::text).collect()
}

/// Returns whether the gap had a downtime.
async fn play(seed: u64) -> bool {
    let mut rng = Rng::new(seed);
    let scenario = Scenario::named(["two-nodes", "three-nodes"][rng.below(2)]).unwrap();
    let open = &mut Session::start_in(&scenario, |sim| {
        *sim = Sim::with_records(&scenario, seed, Stamp::from_secs(1_767_621_600));
    })
    .await;
    watch(open, 5).await;
    if rng.once_in(2) {
        times(open).await;
    }

    let (gap_start, mut story) = (open.clock.now(), Vec::new());
    tokio::time::sleep(Duration::from_secs(7 + rng.below(30) as u64)).await;
    for _ in 0..rng.below(4) {
        story.push(cause_trouble(open, &mut rng).await);
    }
    if rng.once_in(2) {
        story.push("new connections".to_owned());
        open.reconnect();
    }
    watch(open, 25).await;

    let new = &mut open.second().await;
    watch(open, 10).await;
    let case = format!("seed {seed}: {story:?}");
    assert_eq!(events_since(open, gap_start), events_since(new, gap_start), "{case}");
    let header = last_downtime(open);
    assert_eq!(times(open).await, times(new).await, "{case}");
    assert_eq!(last_downtime(open), last_downtime(new), "{case}");
    assert!(header.is_none() || header == last_downtime(open), "{case}: the header had {header:?}");
    header.is_some()
}

#[tokio::test(start_paused = true)]
async fn open_monitor_equals_a_new_one_after_a_gap() {
    let mut downtimes = 0;
    for seed in seeds(case_count(6, 16).into()) {
        downtimes += usize::from(play(seed).await);
    }
    assert!(downtimes > 0);
}
