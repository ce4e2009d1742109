//! The wizard with its runtime on the simulated machines of the demo, in paused time.

use std::sync::Arc;
use std::time::Duration;

use hatui::runtime::{Clock, EffectRunner, WizardEnding, scenario_from_spec};
use hatui_app::text::Key;
use hatui_provision::plan_erasing;
use hatui_provision::spec::Spec;
use hatui_ui::wizard::event::WizardEvent;
use hatui_ui::wizard::{DEMO_SPEED, Wizard, WizardPage};

use super::{NOW, drawn, running_text};
use crate::failover::with_check;
use crate::support::key_session::Session;

pub(super) struct DemoSession {
    pub(super) wizard: Wizard,
    pub(super) runner: EffectRunner,
}

impl DemoSession {
    pub(super) fn start() -> Self {
        let runner = EffectRunner::simulated(Clock::starting_at(NOW).faster(DEMO_SPEED));
        Self { wizard: Wizard::blank(true, None, Arc::new(plan_erasing)), runner }
    }

    pub(super) fn key(&mut self, key: Key) -> Option<WizardEnding> {
        self.runner.handle(&mut self.wizard, WizardEvent::ScriptedKey(key))
    }

    /// Types a text, in which a line break is Enter.
    pub(super) fn keys(&mut self, text: &str) {
        for character in text.chars() {
            self.key(match character {
                '\n' => Key::Enter,
                '\t' => Key::Tab,
                other => Key::Char(other),
            });
        }
    }

    pub(super) fn screen(&self) -> String {
        drawn(&self.wizard, 80, 24)
    }

    #[track_caller]
    pub(super) fn assert_shows(&self, text: &str) {
        assert!(running_text(&self.screen()).contains(text), "no {text:?} in\n{}", self.screen());
    }

    /// Lets time pass until the page, without its picture, has a text, and no machine is being read.
    pub(super) async fn wait_for(&mut self, text: &str) {
        for _ in 0..8000 {
            let view = self.wizard.view();
            let has_text = view.title.contains(text) || view.lines.iter().any(|line| line.text().contains(text));
            if has_text && !view.place.contains("reading") {
                return;
            }
            let event = self.runner.next_event(&mut self.wizard).await;
            self.runner.handle(&mut self.wizard, event);
        }
        panic!("no {text:?} in\n{}", self.screen());
    }

    /// Accepts the pages before this one.
    pub(super) async fn go_to(&mut self, page: WizardPage) {
        for _ in WizardPage::ALL {
            self.key(Key::Enter);
            self.wait_for("").await;
            if self.wizard.page() == page {
                return;
            }
        }
        panic!("no page {page} after\n{}", self.screen());
    }

    async fn build(&mut self) {
        self.go_to(WizardPage::Review).await;
        self.wait_for("Type yes to start").await;
        self.keys("yes\n");
        self.wait_for("Building the cluster").await;
    }

    pub(super) fn assert_service_runs(&self) {
        self.runner.simulated_machines().unwrap().at_now(|machines| {
            assert!(machines.service().is_ok(), "{:?}", machines.service());
            assert!(machines.violations().is_empty(), "{:?}", machines.violations());
        });
    }
}

#[tokio::test(start_paused = true)]
async fn lists_have_the_media_networks_and_free_addresses_of_the_host() {
    let mut session = DemoSession::start();
    session.go_to(WizardPage::Machines).await;
    session.keys(" ");
    assert!(!session.screen().contains("wiki"), "the disk of a machine is offered");
    session.keys("netinst\n");
    let installer = session.wizard.checked_spec().unwrap().machines.unwrap().installer;
    assert_eq!(installer.as_deref(), Some("/srv/pool/debian-13.1.0-amd64-netinst.iso"));
    session.go_to(WizardPage::Network).await;
    session.keys("\t ");
    // Between them are a neighbour, the other node, the service, a lease and a reservation.
    session.assert_shows("● 192.168.122.220 ○ 192.168.122.226");
    session.key(Key::Esc);
    session.key(Key::Up);
    session.keys(" lab\n");
    session.assert_shows("ha-node-1 10.20.0.3 ▾ ha-node-2 10.20.0.4");
    session.go_to(WizardPage::Service).await;
    session.assert_shows("Address 10.20.0.5/24");
}

#[tokio::test(start_paused = true)]
async fn review_says_that_no_iso_was_installed_on_a_real_system() {
    for (keys, is_untested) in [("", false), (" netinst\n", true)] {
        let mut session = DemoSession::start();
        session.go_to(WizardPage::Machines).await;
        session.keys(keys);
        session.go_to(WizardPage::Review).await;
        session.wait_for("Type yes to start").await;
        let screen = session.screen();
        assert_eq!(screen.contains("Never tested on a real system: installing from an ISO"), is_untested, "{screen}");
    }
}

#[tokio::test(start_paused = true)]
async fn enter_during_the_first_reading_skips_no_page() {
    let mut session = DemoSession::start();
    session.keys("\n\n");
    session.assert_shows("still reading the host");
    session.wait_for("").await;
    assert_eq!(session.wizard.page(), WizardPage::Machines);
    assert!(!session.screen().contains("still reading"));
}

#[tokio::test(start_paused = true)]
async fn disks_are_listed_with_size_and_content() {
    let mut session = DemoSession::start();
    session.keys("s");
    session.go_to(WizardPage::Storage).await;
    session.assert_shows("links 0 and 1");
    session.keys(" ");
    session.assert_shows("● /dev/vdb 4.0 GiB blank");
    session.assert_shows("○ /dev/vdc 16.0 GiB ERASE xfs");
    session.key(Key::End);
    session.key(Key::Enter);
    session.assert_shows("cannot use /dev/vda");
}

#[tokio::test(start_paused = true)]
async fn three_nodes_are_built_after_a_cancel_and_tested_by_a_key() {
    let mut session = DemoSession::start();
    session.keys("\n\t3");
    session.assert_shows("votes for quorum");
    session.build().await;
    session.wait_for("install packages").await;
    session.key(Key::Esc);
    session.wait_for("Build stopped").await;
    session.build().await;
    session.wait_for("The cluster is built").await;
    session.assert_service_runs();
    session.keys("tyes\n");
    session.assert_shows("type my_cluster to start");
    session.key(Key::Ctrl('u'));
    session.keys("my_cluster\n");
    session.wait_for("↻ move the service").await;
    session.key(Key::Esc);
    session.wait_for("failover test cancelled").await;
    session.assert_shows("The failover is not proved");
    session.assert_shows("● online ● online ● online");
}

#[tokio::test(start_paused = true)]
async fn pair_gets_its_third_vote_from_the_libvirt_host_or_from_a_named_server() {
    for (kind, answer) in [("", " 122.1\n"), ("s", "192.0.2.9")] {
        let mut session = DemoSession::start();
        session.keys(kind);
        session.go_to(WizardPage::Network).await;
        session.key(Key::Up);
        session.assert_shows("about halves the pause");
        assert!(session.wizard.checked_spec().unwrap().is_pair());
        session.keys("127.0.0.1\n");
        session.assert_shows("the IP address of a third machine");
        session.key(Key::Ctrl('u'));
        session.key(Key::Down);
        session.key(Key::Up);
        session.keys(answer);
        assert!(!session.wizard.checked_spec().unwrap().is_pair(), "{}", session.screen());
        session.build().await;
        session.wait_for(if kind.is_empty() { "Testing the failover" } else { "The cluster is built" }).await;
        session.assert_service_runs();
    }
}

#[tokio::test(start_paused = true)]
async fn build_survives_power_cut_and_lost_connection() {
    for fault in ["!k", "!c"] {
        let mut session = DemoSession::start();
        session.build().await;
        session.wait_for("install packages").await;
        session.keys(fault);
        session.wait_for("Testing the failover").await;
        session.assert_service_runs();
    }
}

#[tokio::test(start_paused = true)]
async fn monitor_finds_the_data_of_a_built_service_on_its_volume() {
    let unit = "units = ['mariadb']";
    for (service, is_outside) in [
        ("kind = 'postgresql'", false),
        ("kind = 'web'", false),
        ("kind = 'nfs'", false),
        (&format!("{unit}\ndata = ['/var/lib/mysql']"), false),
        (unit, true),
    ] {
        let spec = Spec::parse(&[include_str!("../../libvirt/cluster.toml"), service].concat()).unwrap();
        let mut session = with_check(Session::start_in(&scenario_from_spec(&spec).unwrap(), |_| ()).await).await;
        let end = session.clock.now() + Duration::from_secs(20);
        session.until("the comparison of the nodes", Duration::from_mins(1), |app| app.session.now() >= end).await;
        let findings = session.app.session.live().findings();
        let has_finding = findings.iter().any(|finding| finding.rule.id() == "data-outside-volume");
        assert!(if is_outside { has_finding } else { findings.is_empty() }, "{service}: {findings:#?}");
    }
}
