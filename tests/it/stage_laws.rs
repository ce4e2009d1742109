//! The laws of the stage, in each frame of random faults on the demo. `HATUI_FIRST_SEED` and `HATUI_SEEDS` choose other ones.

use std::collections::BTreeSet;
use std::time::Duration;

use hatui_action::sequence::drill::client::ClientChoice;
use hatui_app::session::WantedClient;
use hatui_app::text::Key;
use hatui_test_harness::random_cib::Rng;
use hatui_test_harness::{case_count, seeds};
use hatui_ui::ui::Appearance;

use crate::config_pages::type_keys;
use crate::failover::checked;
use crate::support::key_session::Session;
use crate::support::paint::{painted, screen_text};

const JARGON: [&str; 8] = ["DC", "quorum", "UNCLEAN", "UpToDate", "Primary", "Secondary", "promoted", "Promoted"];
const FRAMES_PER_FAULT: usize = 30;

/// A scenario, with the service that its client asks and the last part of that.
struct Demo {
    scenario: &'static str,
    service: &'static str,
    server: &'static str,
}

const DEMOS: [Demo; 2] = [
    Demo { scenario: "two-nodes", service: "web", server: "web-app" },
    Demo { scenario: "three-nodes", service: "nfs", server: "nfs-ip" },
];

fn frame(session: &mut Session) -> String {
    screen_text(&painted(&mut session.app, Appearance::default(), 120, 35))
}

fn frame_behind(session: &mut Session, [there, back]: [Key; 2]) -> String {
    session.press(&[there]);
    let screen = frame(session);
    session.press(&[back]);
    screen
}

/// The tenths of a second in the figure after each place of a text.
fn tenths_after(screen: &str, text: &str) -> Vec<u32> {
    let figures = screen.split(text).skip(1).filter_map(|rest| rest.split_once(" s")?.0.split_once('.'));
    figures.filter_map(|(seconds, tenth)| format!("{seconds}{tenth}").parse().ok()).collect()
}

fn serves(session: &Session, node: usize, demo: &Demo) -> bool {
    let truth = session.demo.with_sim(|sim| sim.node_truth(node));
    truth.answers_ssh && truth.runs_corosync && truth.serves.iter().any(|id| id == demo.server)
}

fn blames(caption: &str, node: &str) -> bool {
    caption.contains(node) && ["not answer", "switching"].iter().any(|blame| caption.contains(blame))
}

/// The broken laws of one frame.
fn breaches(session: &mut Session, demo: &Demo, screen: &str, caption: &str) -> Vec<String> {
    let mut broken = Vec::new();
    let shown: BTreeSet<&str> = screen.split(|c: char| !c.is_alphanumeric()).collect();
    broken.extend(JARGON.iter().filter(|word| shown.contains(*word)).map(|word| format!("the audience reads {word}")));
    if caption.split_whitespace().count() < 3 || caption.ends_with([',', '…']) {
        broken.push("the caption is no sentence".to_owned());
    }
    let counts = ["no answer for ".to_owned(), format!("{} down ", demo.service), format!("{} is down", demo.service)];
    if screen.contains(" answered ╮") && counts.iter().any(|count| screen.contains(count)) {
        broken.push("a downtime is counted while the client is answered".to_owned());
    }

    let Some(&waited) = tenths_after(screen, "the client waited ").first() else { return broken };
    let names = ["detection ", "stopping ", "fencing ", "taking over ", "waiting for the node ", "starting "];
    let phases: Vec<u32> = names.iter().flat_map(|name| tenths_after(screen, name)).collect();
    if !phases.is_empty() && phases.iter().sum::<u32>() != waited {
        broken.push("the phases do not add up".to_owned());
    }
    let header = tenths_after(&frame_behind(session, [Key::Char('i'); 2]), "last downtime ");
    if header.iter().any(|figure| *figure != waited) {
        broken.push(format!("the header has {header:?}"));
    }
    let times = frame_behind(session, [Key::Char('T'), Key::Esc]);
    if !times.contains("now: ") && !tenths_after(&times, " down ").contains(&waited) {
        broken.push(format!("the times lack the figure:\n{times}"));
    }
    broken
}

/// Plays faults, also a second one before the first is over. Returns how many frames had a final figure.
async fn play(seed: u64) -> usize {
    let mut rng = Rng::new(seed);
    let demo = &DEMOS[usize::from(seed % 3 == 2)];
    let session = &mut checked(demo.scenario).await;
    session.app.session.want_client(WantedClient { service: None, choice: ClientChoice::Proposed, writes: true });
    session.press(&[Key::Char('S')]);
    for _ in 0..8 {
        session.pass(Duration::from_millis(500)).await;
    }

    let (nodes, mut story, mut figures) = (session.demo.nodes(), Vec::new(), 0);
    for _ in 0..4 {
        let faults = session.demo.faults();
        let is_dull = |key: char| "lLwdbc".contains(key);
        let key = core::iter::repeat_with(|| faults[rng.below(faults.len())].key).take(2).find(|key| !is_dull(*key));
        let mut serving: Vec<usize> = (0..nodes.len()).filter(|node| serves(session, *node, demo)).collect();
        story.push(session.demo.inject(key.unwrap_or(faults[0].key)).unwrap().description);

        let mut blamed = Vec::new();
        let frames = if rng.once_in(4) { 3 } else { FRAMES_PER_FAULT };
        for _ in 0..frames {
            session.pass(Duration::from_millis(900)).await;
            let screen = frame(session);
            let caption = screen.lines().nth(2).unwrap().trim().to_owned();
            let broken = breaches(session, demo, &screen, &caption);
            assert!(broken.is_empty(), "seed {seed}, after {story:?}: {}\n{screen}", broken.join("; "));
            figures += usize::from(screen.contains("the client waited "));

            serving.retain(|node| serves(session, *node, demo));
            let named = (0..nodes.len()).filter(|node| blames(&caption, &format!("ha-node-{}", node + 1)));
            blamed.extend(named.map(|node| (node, caption.clone())));
        }
        blamed.retain(|(node, _)| serving.contains(node) && frames == FRAMES_PER_FAULT);
        assert_eq!(blamed, [], "seed {seed}, after {story:?}: a node that goes on to serve is blamed");
    }
    figures
}

#[tokio::test(start_paused = true)]
async fn each_frame_tells_one_true_story_with_one_figure() {
    let mut figures = 0;
    for seed in seeds(case_count(6, 30).into()) {
        figures += play(seed).await;
    }
    assert!(figures > 0);
}

#[tokio::test(start_paused = true)]
async fn the_end_of_the_clients_pause_hides_no_service_that_is_still_down() {
    let session = &mut checked("outage").await;
    session.app.session.want_client(WantedClient { service: None, choice: ClientChoice::Proposed, writes: false });
    for command in ["resource ban nfs ha-node-2", "resource ban nfs ha-node-3", "node standby ha-node-1"] {
        session.press(&[Key::Esc]);
        type_keys(session, &format!(":{command}\n"));
        session.run_until_verdict(command).await;
    }
    for _ in 0..10 {
        session.pass(Duration::from_millis(500)).await;
    }
    assert!(frame(session).contains("nfs still down"), "{}", frame(session));
}

#[tokio::test(start_paused = true)]
async fn the_history_has_the_figure_and_the_phases_of_the_times() {
    let session = &mut checked("two-nodes").await;
    session.app.session.want_client(WantedClient { service: None, choice: ClientChoice::Proposed, writes: false });
    for second in 0..40 {
        session.pass(Duration::from_secs(1)).await;
        if second == 3 {
            session.demo.inject('a').unwrap();
        }
    }
    let times = frame_behind(session, [Key::Char('T'), Key::Esc]);
    session.press(&[Key::Char('H')]);
    session.answer_history().await;
    let history = frame(session);
    for text in ["web down ", "stopping ", "starting "] {
        let figure = tenths_after(&times, text)[0];
        assert!(tenths_after(&history, text).iter().all(|other| *other == figure), "{times}{history}");
        assert!(history.contains(text), "{history}");
    }
}
