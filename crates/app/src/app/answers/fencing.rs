//! The fencing board.

use crate::action::intent::Intent;
use crate::app::App;
use crate::app::command::Command;
use crate::app::screen::Overlay;
use crate::model::NodeName;
use crate::session::actions::Offer;
use crate::situation::FenceAction;

impl App {
    pub(in crate::app) fn open_fencing(&mut self) {
        self.screen.open(Overlay::Fencing { scroll: 0 });
        self.state_wishes();
        self.session.read_fence_setup();
    }

    /// Runs a command on the board; `false`: it has its usual meaning.
    pub(in crate::app) fn run_on_fencing(&mut self, command: Command) -> bool {
        if command != Command::Fence {
            return command == Command::Refresh && self.session.check_fence_devices();
        }
        let test = |node: &NodeName| Offer {
            intent: Intent::Fence(node.clone(), FenceAction::Reboot),
            label: format!("reboot {node}"),
            doc: "a real fencing, after its preview".to_owned(),
        };
        let offers = self.session.fencers().into_iter().map(test).collect();
        self.screen.open(Overlay::Choose { title: "fencing test".to_owned(), offers, chosen: 0 });
        true
    }
}
