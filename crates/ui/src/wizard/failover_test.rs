//! The failover test in the wizard: its progress, and the keys that start and stop it.

use super::Wizard;
use super::acts::WizardAct;
use super::picture::LiveCluster;
use crate::app::App;
use crate::provision::failover_test::FailoverTest;
use crate::report::passed_lines;
use crate::steps::Cancel;
use crate::text::{ActKind, Key, Line, LineEdit, Tone};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum TestPageState {
    /// The test did not start by itself, because the cluster may be in use.
    #[default]
    Offered,
    /// The user is asked for the name of the cluster.
    Confirming,
    Running,
    Over,
}

/// The page of the failover test.
#[derive(Debug, Default)]
pub(super) struct TestProgress {
    pub(super) state: TestPageState,
    pub(super) report: Vec<String>,
    pub(super) frame: Option<TestFrame>,
}

/// The downtime of the service in the running test.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct DowntimeCounter {
    pub(crate) tone: Tone,
    /// With its unit: `7.2 s`.
    pub(crate) downtime: String,
    pub(crate) caption: &'static str,
}

/// One moment of a failover test.
#[derive(Debug, Clone)]
pub struct TestFrame {
    pub(super) cluster: LiveCluster,
    pub(super) passed: Vec<String>,
    /// The running test; empty: none.
    pub(super) current: String,
    /// What is missing for a healthy cluster.
    pub(super) missing: String,
    pub(super) counter: Option<DowntimeCounter>,
    /// The phases of the recovery, each with its sign.
    pub(super) phases: Vec<Line>,
    pub(super) exit_code: u8,
}

impl TestFrame {
    /// The test, and the cluster as the monitor of the test reports it.
    pub fn of(test: &FailoverTest, app: &App) -> Self {
        let (current, since, missing) = test.progress();
        // Until the action of a test has ended, the last wait is that of the test before it.
        let missing = if test.began() > Some(since) { "" } else { missing };
        let recovery = app.recovery().filter(|recovery| test.began().is_some_and(|began| recovery.began >= began));
        let counter = recovery.as_ref().and_then(|recovery| recovery.figure.as_ref()).map(|figure| {
            let (tone, caption) =
                if figure.is_running { (Tone::Bad, "service down") } else { (Tone::Good, "service recovered in") };
            DowntimeCounter { tone, downtime: figure.length.to_string(), caption }
        });
        let phases = recovery.iter().flat_map(|recovery| &recovery.phases).map(|phase| {
            if phase.is_done {
                Line::of(Tone::Good, "● ").then(phase.phase.word())
            } else {
                Line::of(Tone::Dim, format!("○ {}", phase.phase.word()))
            }
        });
        Self {
            cluster: LiveCluster::of(app),
            passed: passed_lines(test),
            current: current.to_owned(),
            missing: missing.to_owned(),
            counter,
            phases: phases.collect(),
            exit_code: test.exit_code(),
        }
    }
}

impl Wizard {
    pub fn take_test_frame(&mut self, frame: TestFrame) {
        self.failover_test.frame = Some(frame);
    }

    /// Handles a key on the page of the failover test.
    pub(super) fn test_key(&mut self, key: Key) {
        match (self.failover_test.state, key) {
            (TestPageState::Running, Key::Esc) if self.cancel() == Cancel::No => {
                self.guard.request(WizardAct::Stop, ActKind::Stop);
            }
            (TestPageState::Running, _) => {}
            (TestPageState::Confirming, Key::Enter) => self.confirm_test(),
            (TestPageState::Confirming, Key::Esc) => {
                let has_run = !self.failover_test.report.is_empty();
                self.failover_test.state = if has_run { TestPageState::Over } else { TestPageState::Offered };
            }
            (TestPageState::Confirming, key) => {
                self.line.press(key);
            }
            (_, Key::Char('t')) if !self.draft.volumes.is_empty() => {
                self.line = LineEdit::default();
                self.scroll = 0;
                self.failover_test.state = TestPageState::Confirming;
            }
            (_, Key::Enter) => self.guard.request(WizardAct::Monitor, ActKind::Stop),
            (_, Key::Char('q')) => self.guard.request(WizardAct::Quit, ActKind::Stop),
            _ => {}
        }
    }

    fn confirm_test(&mut self) {
        if self.line.text().trim() == self.draft.name {
            self.guard.request(WizardAct::Test, ActKind::Name);
        } else {
            self.notice = format!("type {} to start", self.draft.name);
        }
    }
}
