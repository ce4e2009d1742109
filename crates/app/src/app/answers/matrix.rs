//! The pages of what-if and of safe to reboot.

use crate::app::App;
use crate::app::command::Command;
use crate::app::screen::Overlay;
use crate::session::queries::{Query, QueryKind};

impl App {
    /// Opens the matrix; runs it if there is none, or if the cluster has changed since.
    pub(in crate::app) fn open_matrix(&mut self) {
        self.screen.open(Overlay::Matrix { chosen: 0, scroll: 0 });
        // A matrix without rows was started before there was a cluster status.
        let is_current = |query: &Query| {
            !query.matrix.is_cancelled() && !query.matrix.rows().is_empty() && !query.is_outdated(&self.session.context)
        };
        if !self.session.queries.of(QueryKind::Matrix).is_some_and(is_current) {
            self.session.query_matrix();
        }
    }

    /// Opens the list of nodes that are safe to reboot; always refreshes it.
    pub(in crate::app) fn open_reboots(&mut self) {
        self.screen.open(Overlay::Reboots { scroll: 0 });
        self.session.queries.series.start_reboots(&mut self.session.context);
    }

    /// Runs a command on the matrix; `false`: it has its usual meaning.
    pub(in crate::app) fn run_on_matrix(&mut self, command: Command) -> bool {
        let rows = self.session.queries.of(QueryKind::Matrix).map_or(0, |query| query.matrix.rows().len());
        let Some(&Overlay::Matrix { chosen: from, .. }) = self.screen.overlays.last() else { return false };
        let moved = self.move_in_list(command, from, rows);
        let Some(Overlay::Matrix { chosen, .. }) = self.screen.overlays.last_mut() else { return false };
        if let Some(row) = moved {
            *chosen = row;
            return true;
        }
        match command {
            Command::Open if rows > 0 => {
                let row = *chosen;
                self.screen.open(Overlay::Answer { row, scroll: 0 });
            }
            Command::Open => {}
            Command::Cancel => {
                self.session.cancel_query(QueryKind::Matrix);
                self.session.cancel_query(QueryKind::Reboots);
            }
            Command::Refresh => self.session.query_matrix(),
            _ => return false,
        }
        true
    }

    /// Runs a command on the list of reboots; `false`: it has its usual meaning.
    pub(in crate::app) fn run_on_reboots(&mut self, command: Command) -> bool {
        match command {
            Command::Refresh => self.open_reboots(),
            Command::Cancel => self.session.cancel_query(QueryKind::Reboots),
            _ => return false,
        }
        true
    }
}
