//! The menu of faults in a monitor that was started for a drill.

use crate::app::acts::Act;
use crate::app::command::{Command, KeyPage};
use crate::app::{App, FaultOffer};
use crate::model::Text;
use crate::pages::drill::result_summary;
use crate::sequence::drill::DrillFault;
use crate::session::WantedClient;
use crate::text::{ActKind, Key};

/// The keys are those of the demo, where it has the fault.
fn key_of(fault: DrillFault) -> char {
    match fault {
        DrillFault::Move => 'm',
        DrillFault::FencePassive => 'P',
        DrillFault::FenceActive => 'F',
        DrillFault::Power => 'k',
        DrillFault::Corosync => 'c',
        DrillFault::Application => 'a',
        DrillFault::Link => 'l',
        DrillFault::Split => 's',
        DrillFault::Shutdown => 'v',
    }
}

impl App {
    /// Starts the client, and puts these faults into the menu.
    pub fn drill_on_stage(&mut self, own_identity: Vec<Text>, client: WantedClient, faults: &[DrillFault]) {
        self.session.allow_drills(own_identity);
        self.session.want_client(client);
        let Some(session) = &mut self.session.drill else { return };
        session.is_on_stage = true;
        let offer = |fault: &DrillFault| FaultOffer {
            key: key_of(*fault),
            description: Text::new(fault.label()),
            repairs: false,
        };
        self.faults = faults.iter().map(offer).collect();
        // The records were in the preview that the name of the cluster has confirmed.
        self.session.client.may_write = true;
    }

    pub(in crate::app) fn press_drill(&mut self, key: Key) {
        let is_back = KeyPage::Faults.command(key) == Some(Command::Back);
        let Some(drill) = self.session.unconfirmed_drill() else { return self.choose_fault(key, is_back) };
        if is_back {
            self.session.drop_drill();
            self.screen.overlays.pop();
        } else if key == Key::Char('y') && drill.is_ready() {
            self.guard.request(Act::RunDrill, ActKind::Answer);
        }
    }

    fn choose_fault(&mut self, key: Key, is_back: bool) {
        let is_offered = |fault: &DrillFault| self.faults.iter().any(|offer| offer.key == key_of(*fault));
        let fault = DrillFault::ALL.into_iter().filter(is_offered).find(|fault| key == Key::Char(key_of(*fault)));
        match fault {
            None if is_back => drop(self.screen.overlays.pop()),
            None => self.session.context.notify("no such key in this menu"),
            Some(_) if self.session.is_drilling() => {
                self.session.context.notify("one fault at a time: the cluster is not fully redundant yet");
            }
            Some(_) if self.session.client().is_none() => {
                self.session.context.notify("no service runs on exactly one node");
            }
            Some(fault) => self.session.preview_drill(&[fault]),
        }
    }

    /// The results of the stage, and what it leaves behind.
    pub(in crate::app) fn drill_exit_messages(&self) -> Vec<String> {
        let Some(session) = &self.session.drill else {
            return Vec::new();
        };
        let results = session.earlier.iter().chain(session.drill.iter().flat_map(|drill| &drill.results));
        let results = results.map(|result| format!("{}: {}", result.plan.description, result_summary(result)));
        results
            .chain(self.session.drill_leftovers("hatui").into_iter().map(|leftover| format!("left over: {leftover}")))
            .collect()
    }
}
