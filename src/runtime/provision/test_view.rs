//! Where a failover test shows its progress, and from where it is cancelled.

use tokio::sync::mpsc::UnboundedSender;
use tokio::sync::watch;

use super::progress::ProgressLines;
use crate::app::cut;
use crate::model::Text;
use crate::provision::FailoverTest;
use crate::report::passed_lines;
use crate::runtime::interrupts::Interrupt;
use crate::steps::Cancel;

const CANCELLED: &str = "interrupted: stopping after this test (interrupt again to leave now)";

pub(crate) enum TestView {
    /// Standard error, and signals.
    Terminal { lines: ProgressLines, cancel: Cancel },
    /// A page of the wizard, whose session takes keys and signals.
    Page { lines: UnboundedSender<Vec<String>>, cancel: watch::Receiver<Cancel> },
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

    /// Shows the running test, and what it waits for. `is_new`: whether it has just begun.
    pub(super) fn show(&mut self, failover_test: &FailoverTest, test: &str, waiting: Option<String>, is_new: bool) {
        let cancelled = (self.cancel() != Cancel::No).then(|| CANCELLED.to_owned());
        let current = [test.to_owned()].into_iter().chain(waiting).map(|line| Text::new(&line).to_string());
        match self {
            // The report at the end has the passed tests.
            Self::Terminal { lines, .. } => match lines.width() {
                Some(width) => lines.refresh(&current.map(|line| cut(&line, width)).collect::<Vec<_>>()),
                None if is_new => lines.print(&format!("{test} …")),
                None => {}
            },
            Self::Page { lines, .. } => {
                // The page is gone if the user left.
                let _ = lines.send(passed_lines(failover_test).into_iter().chain(current).chain(cancelled).collect());
            }
        }
    }
}
