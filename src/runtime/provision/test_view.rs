//! Where a failover test shows its progress, and from where it is cancelled.

use tokio::sync::watch;

use super::progress::ProgressLines;
use crate::app::App;
use crate::model::Text;
use crate::provision::failover_test::FailoverTest;
use crate::runtime::interrupts::Interrupt;
use crate::steps::Cancel;
use crate::text::cut;
use crate::wizard::TestFrame;

const CANCELLED: &str = "interrupted: stopping after this test (interrupt again to leave now)";

pub(crate) enum TestView {
    /// Standard error, and signals.
    Terminal { lines: ProgressLines, cancel: Cancel },
    /// A page of the wizard, whose session takes keys and signals.
    Page { frame: watch::Sender<Option<TestFrame>>, cancel: watch::Receiver<Cancel> },
}

impl TestView {
    pub(super) fn on_signal(&mut self, interrupt: Interrupt) {
        if let Self::Terminal { lines, cancel } = self
            && cancel.interrupt(interrupt == Interrupt::Key) == Some(Cancel::Waiting)
        {
            lines.print(CANCELLED);
        }
    }

    pub(super) fn cancel(&self) -> Cancel {
        match self {
            Self::Terminal { cancel, .. } => *cancel,
            Self::Page { cancel, .. } => *cancel.borrow(),
        }
    }

    /// Shows the running test and what it waits for, on a terminal. `is_new`: whether it has just begun.
    pub(super) fn show(&mut self, test: &str, waiting: Option<String>, is_new: bool) {
        let Self::Terminal { lines, .. } = self else { return };
        let current = [test.to_owned()].into_iter().chain(waiting).map(|line| Text::new(&line).to_string());
        // The report at the end has the passed tests.
        match lines.width() {
            Some(width) => lines.refresh(&current.map(|line| cut(&line, width).into_owned()).collect::<Vec<_>>()),
            None if is_new => lines.print(&format!("{test} …")),
            None => {}
        }
    }

    /// Shows the test and its cluster in the wizard.
    pub(super) fn show_cluster(&self, failover_test: &FailoverTest, monitor: &App) {
        if let Self::Page { frame, .. } = self {
            frame.send_replace(Some(TestFrame::of(failover_test, monitor)));
        }
    }
}
