//! A drill from the monitor, with the preview, the confirmation and the record that the shell has.

use super::App;
use super::acts::Act;
use super::command::Command;
use super::screen::Overlay;
use crate::model::Text;
use crate::sequence::drill::DrillFault;
use crate::sequence::drill::client::ClientChoice;
use crate::sequence::drill::script::Drill;
use crate::sequence::rolling::client::{ClientOffer, EarlyRequests};
use crate::sequence::rolling::order::PatchOrder;
use crate::session::WantedClient;
use crate::text::{ActKind, Key, Line, LineEdit};

#[derive(Debug, Default)]
pub(super) struct DrillPage {
    own_identity: Vec<Text>,
    /// `None`: the one that hatui proposes. A mistake in it refuses each drill.
    client: Option<Result<ClientChoice, String>>,
    /// The faults that wait for the client.
    wanted: Option<Vec<DrillFault>>,
    /// Whether the client was started for the drill, and so ends with it.
    owns_client: bool,
    pub(super) typed: LineEdit,
}

impl App {
    /// Tells what a drill needs to know of this host and of `clusters.toml`.
    pub fn prepare_drills(&mut self, own_identity: Vec<Text>, client: Result<ClientChoice, String>) {
        self.drill_page = DrillPage { own_identity, client: Some(client), ..DrillPage::default() };
    }

    /// Previews a rolling run, which has the client of a drill.
    pub(super) fn preview_patching(&mut self, order: PatchOrder) {
        let choice = self.drill_page.client.clone().unwrap_or(Ok(ClientChoice::Proposed));
        let offer = ClientOffer { choice, is_named: false, before_confirmation: EarlyRequests::Harmless };
        self.session.preview_patching(order, offer);
    }

    /// Shows the record of the drill or the rolling run that has ended.
    pub fn show_record(&mut self, lines: Vec<Line>) {
        self.run_record = lines;
        self.session.changed = true;
    }

    /// The columns for the lines of that record.
    pub fn record_width(&self) -> usize {
        self.screen().page_width()
    }

    /// Whether a drill is asked for, and its preview has not begun.
    pub fn awaits_drill(&self) -> bool {
        self.drill_page.wanted.is_some()
    }

    /// Asks for the faults. Where no new drill can begin, it shows the one that has begun, or the obstacle.
    pub(super) fn choose_drill(&mut self) {
        if self.session.drill().is_some_and(|drill| drill.is_confirmed)
            || matches!(self.drill_page.client, Some(Err(_)))
        {
            self.open_drill(Vec::new());
        } else {
            self.open_drill_form();
        }
    }

    /// Previews these faults, unless a drill has begun and its end has not been seen.
    pub(super) fn open_drill(&mut self, faults: Vec<DrillFault>) {
        if let Some(obstacle) = self.obstacle(Command::Drill) {
            return self.session.context.notify(obstacle);
        }
        if let Some(Err(mistake)) = &self.drill_page.client {
            return self.session.context.notify(format!("no drill: {mistake}"));
        }
        self.paused = None;
        self.screen.open(Overlay::Drill { scroll: 0 });
        if self.session.drill().is_some_and(|drill| drill.is_confirmed) {
            return;
        }
        self.session.allow_drills(self.drill_page.own_identity.clone());
        self.run_record.clear();
        let page = &mut self.drill_page;
        (page.wanted, page.typed) = (Some(faults), LineEdit::default());
        if self.session.client().is_none() && !self.session.is_client_starting() {
            page.owns_client = true;
            let choice = page.client.clone().and_then(Result::ok).unwrap_or(ClientChoice::Proposed);
            self.session.want_client(WantedClient { service: None, choice, writes: false });
        }
    }

    /// Runs before each event, so that the runtime has had its turn: to read earlier records, or to write the new one.
    pub(super) fn poll_drill_page(&mut self) {
        if self.session.is_drill_on_stage() || self.session.drill.is_none() {
            return;
        }
        let is_open = self.screen().overlays.iter().any(|overlay| matches!(overlay, Overlay::Drill { .. }));
        let is_confirmed = self.session.drill().is_some_and(|drill| drill.is_confirmed);
        if !is_open && !is_confirmed {
            (self.session.drill, self.drill_page.wanted) = (None, None);
        }
        if (!is_open || is_confirmed)
            && !self.session.is_drilling()
            && core::mem::take(&mut self.drill_page.owns_client)
        {
            self.session.stop_client();
        }
        let can_begin = self.session.client().is_some() && self.session.live().whole_cib().is_some();
        if let Some(faults) = self.drill_page.wanted.take_if(|_| can_begin) {
            self.session.preview_drill(&faults);
            self.session.changed = true;
        }
    }

    pub(super) fn takes_drill_name(&self, key: Key) -> bool {
        matches!(key, Key::Char(_) | Key::Backspace | Key::Ctrl('u' | 'w'))
            && self.session.drill().is_none_or(|drill| !drill.is_confirmed)
    }

    pub(super) fn type_drill_name(&mut self, key: Key) {
        if self.session.drill().is_some_and(Drill::is_ready) {
            self.drill_page.typed.press(key);
        }
    }

    /// Runs a command on the page; `false`: it has its usual meaning.
    pub(super) fn run_on_drill(&mut self, command: Command) -> bool {
        match command {
            Command::Open if !self.session.drill().is_some_and(Drill::is_ready) => {}
            Command::Open if self.drill_page.typed.text() != self.session.drill_name() => {
                self.session.context.notify("wrong name: nothing was run");
            }
            Command::Open => self.guard.request(Act::RunDrill, ActKind::Name),
            Command::Cancel => self.request_stop(Act::CancelDrill),
            Command::Back | Command::Quit => {
                self.screen.overlays.pop();
                if self.session.is_drilling() {
                    self.session.context.notify("drill still running (press V)");
                } else if let Some(session) = &mut self.session.drill {
                    session.drill = None;
                }
            }
            _ => return false,
        }
        true
    }
}
