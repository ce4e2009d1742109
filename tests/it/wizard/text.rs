//! Text that is typed into the wizard builds, stops and ends nothing; deliberate keys do.

use std::time::Duration;

use hatui::runtime::WizardEnding;
use hatui_app::text::Key;
use hatui_test_harness::seeds;
use hatui_ui::wizard::WizardPage;
use hatui_ui::wizard::event::WizardEvent;
use tokio::time::{Instant, timeout_at};

use super::demo::DemoSession;
use crate::support::texts::{Keystroke, TAILS, Typist, evenly};

impl DemoSession {
    async fn pass(&mut self, time: Duration) -> Option<WizardEnding> {
        let end = Instant::now() + time;
        while let Ok(event) = timeout_at(end, self.runner.next_event(&mut self.wizard)).await {
            if let Some(ending) = self.runner.handle(&mut self.wizard, event) {
                return Some(ending);
            }
        }
        None
    }

    /// Types a text, with a pause before and after it.
    async fn type_text(&mut self, text: &[Keystroke]) -> Option<WizardEnding> {
        let pause = Duration::from_secs(1);
        let mut ending = self.pass(pause).await;
        // The menu of faults has no guard.
        for stroke in text.iter().filter(|stroke| stroke.key != Key::Char('!')) {
            ending = ending.or(self.runner.handle(&mut self.wizard, WizardEvent::Key(stroke.key)));
            ending = ending.or(self.pass(stroke.gap).await);
        }
        ending.or(self.pass(pause).await)
    }
}

#[tokio::test(start_paused = true)]
async fn texts_build_nothing() {
    for seed in seeds(1) {
        let mut typist = Typist::new(seed);
        for page in [WizardPage::Machines, WizardPage::Network, WizardPage::Storage, WizardPage::Service] {
            let mut session = DemoSession::start();
            session.go_to(page).await;
            for text in [evenly("\n\n\n\nyes\n", 500), typist.text(), typist.text(), typist.text()] {
                assert_eq!(session.type_text(&text).await, None, "{text:?}");
                assert!(session.wizard.page() <= WizardPage::Review, "{page}: {text:?}");
                session.key(Key::Ctrl('u'));
            }
        }
    }
}

#[tokio::test(start_paused = true)]
async fn texts_stop_neither_the_build_nor_its_test_and_single_keys_do_their_work() {
    let mut typist = Typist::new(seeds(1).start);
    let mut session = DemoSession::start();
    session.go_to(WizardPage::Review).await;
    session.wait_for("Type yes to start").await;
    session.type_text(&evenly("yes\n", 100)).await;
    for title in ["Building the cluster", "Testing the failover", "no record lost"] {
        session.wait_for(title).await;
        for text in [evenly("query seq", 100), typist.text()] {
            assert_eq!(session.type_text(&text).await, None, "{text:?}");
        }
    }
    // A `t` has opened the question about another test.
    session.key(Key::Esc);
    assert_eq!(session.type_text(&evenly("q", 100)).await, Some(WizardEnding::Quit));
}

#[tokio::test(start_paused = true)]
async fn only_an_esc_that_stands_alone_stops_a_build() {
    let mut session = DemoSession::start();
    session.go_to(WizardPage::Review).await;
    session.wait_for("Type yes to start").await;
    session.type_text(&evenly("yes\n", 100)).await;
    session.wait_for("Building the cluster").await;
    let is_stopped =
        |session: &DemoSession| ["Ctrl-C leaves now", "cancelled"].iter().any(|text| session.screen().contains(text));

    session.runner.handle(&mut session.wizard, WizardEvent::JoinedEsc);
    session.assert_shows("not stopped");
    for keys in [TAILS.map(|tail| format!("⎋{tail}")).concat(), "⎋OF".to_owned(), "a⎋".to_owned()] {
        session.type_text(&evenly(&keys, 10)).await;
        assert!(!is_stopped(&session), "{keys}");
    }
    session.type_text(&evenly("⎋", 10)).await;
    assert!(is_stopped(&session));
}
