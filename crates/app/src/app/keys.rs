//! Keys → commands → changes to the screen, or effects.

use super::actions::KeyOffers;
use super::acts::Act;
use super::command::{Command, KeyPage};
use super::navigate::delta;
use super::screen::{KeyTarget, Overlay};
use super::{App, Subject};
use crate::session::effect::Effect;
use crate::text::{Key, LineEdit};
use crate::wire::NodeKey;

impl App {
    /// Handles a key.
    pub(super) fn press(&mut self, key: Key) {
        self.screen.notice = None;
        let usual = Command::of_key(key);
        // A terminal that is too small does not show what a key does: only quitting works there.
        let too_small = self.screen.is_too_small();
        match KeyPage::AllInput.command(key).or(usual) {
            Some(Command::QuitAtOnce) => return self.request_quit(),
            Some(Command::Quit) if too_small => return self.request_stop(Act::Quit),
            Some(Command::Quit) => {}
            _ => self.session.actions.cancel_quit(),
        }
        if too_small {
            return;
        }

        match self.screen.overlays.last() {
            Some(Overlay::Palette { .. }) => return self.press_palette(key),
            Some(Overlay::FilterInput { .. }) => return self.press_filter(key),
            Some(Overlay::Menu(_)) => return self.press_menu(key),
            Some(Overlay::Faults) if self.session.is_drill_on_stage() => return self.press_drill(key),
            Some(Overlay::Faults) => return self.press_faults(key),
            Some(Overlay::Action { .. }) => return self.press_action(key),
            Some(Overlay::Choose { .. }) => return self.press_choose(key),
            Some(Overlay::Failure { .. }) => return self.press_failure(key),
            Some(Overlay::Config) => return self.press_config(key),
            Some(Overlay::Drill { .. }) if self.takes_drill_name(key) => return self.type_drill_name(key),
            _ => {}
        }
        if self.press_on_page(key) {
            return;
        }

        // Hidden rows are not changed.
        let hidden = !self.screen.overlays.is_empty();
        if let Some(command) = usual.filter(|command| !hidden || !affects_rows(*command)) {
            self.run(command);
        }
    }

    /// Passes the command of a key to the page on top; `false`: the key has its usual meaning.
    fn press_on_page(&mut self, key: Key) -> bool {
        let top = self.screen().overlays.last();
        // The stage hides the selection, which must not move.
        if top == Some(&Overlay::Stage) {
            return Command::of_key(key).is_some_and(|command| delta(command, 1).is_some());
        }

        let Some(page) = top.and_then(Overlay::key_page) else { return false };
        let Some(command) = page.command(key).or_else(|| Command::of_key(key)) else { return false };
        match page {
            KeyPage::History => self.run_on_history(command),
            KeyPage::Raw => self.run_on_raw(command),
            KeyPage::Copies => self.run_on_copies(command),
            KeyPage::Matrix => self.run_on_matrix(command),
            KeyPage::Reboots => self.run_on_reboots(command),
            KeyPage::Fencing => self.run_on_fencing(command),
            KeyPage::Rolling => self.run_on_rolling(command),
            KeyPage::Drill => self.run_on_drill(command),
            KeyPage::Changes => self.run_on_changes(command),
            KeyPage::Clusters => self.run_on_clusters(command),
            _ => self.run_on_text(command),
        }
    }

    /// Runs a command on a page of text; `false`: it has its usual meaning.
    fn run_on_text(&mut self, command: Command) -> bool {
        match (command, self.screen.overlays.last_mut()) {
            (Command::Refresh, Some(Overlay::Why { .. })) => self.open_why(),
            (Command::Refresh, Some(Overlay::Logs { .. })) => self.open_logs(),
            (Command::Differences, Some(Overlay::PerNode { only_different, scroll })) => {
                *only_different = !*only_different;
                *scroll = 0;
            }
            _ => return false,
        }
        true
    }

    /// Runs a command.
    pub(super) fn run(&mut self, command: Command) {
        if let Some(obstacle) = self.obstacle(command) {
            return self.session.context.notify(obstacle);
        }
        if self.is_config_on_top() && (self.run_on_config(command) || affects_rows(command)) {
            return;
        }
        self.run_global(command);
    }

    /// Nothing would undo the temporary changes of an action, or power a node on again.
    fn suspend(&mut self) {
        if self.session.actions.current().is_some_and(|current| current.stage.is_running()) {
            self.session.context.notify("not suspended: action still running (press a)");
        } else if self.session.is_drilling() || self.session.is_patching() {
            self.session.context.notify(crate::session::Session::NOT_SUSPENDED);
        } else {
            self.session.context.effects.push(Effect::Suspend);
        }
    }

    /// Gives a command its usual meaning. The match names each command, so that a new one needs an arm.
    fn run_global(&mut self, command: Command) {
        use Command::{
            ChooseRun, ClearField, Collect, Complete, Differences, Files, FindField, KeepConstraint, NextNode,
            NextPeriod, NextTool, Pick, PreviousNode, PreviousTool, QuitAtOnce, Refresh, SaveJson, SaveMarkdown,
            SaveText, Skip, Toggle,
        };

        let screen = &mut self.screen;
        match command {
            Command::Focus(pane) => {
                screen.focus = pane;
                self.close_all_pages();
            }
            Command::Overview => self.close_all_pages(),
            Command::NextTab => self.step_tab(1),
            Command::PreviousTab => self.step_tab(-1),
            Command::Menu => self.open_menu(),
            Command::NextPane | Command::PreviousPane => {
                self.close_all_pages();
                self.focus_next(if command == Command::NextPane { 1 } else { -1 });
            }
            Command::Up | Command::Down | Command::PageUp | Command::PageDown | Command::First | Command::Last => {
                self.step(command);
            }
            Command::Left => self.fold(false),
            Command::Right => self.fold(true),
            Command::Open => {
                if let (true, Some(subject)) = (self.screen.overlays.is_empty(), self.selected()) {
                    self.screen.open(Overlay::Details { subject, scroll: 0 });
                }
                self.state_wishes();
                self.session.renew_removal_preview();
            }
            Command::Back => self.back(),
            Command::Zoom => screen.zoomed = !screen.zoomed,
            Command::Filter => self.open_filter(),
            Command::NextMatch => self.match_step(true),
            Command::PreviousMatch => self.match_step(false),
            Command::Palette => self.open_palette(LineEdit::default()),
            Command::Help => screen.open(Overlay::Help { scroll: 0 }),
            Command::Mark => self.mark(),
            Command::Pause => self.toggle_pause(),
            Command::Raw => self.open_raw(),
            Command::CommandLog => screen.open(Overlay::CommandLog { scroll: 0 }),
            Command::Copy => self.copy(),
            Command::PerNode => screen.open(Overlay::PerNode { scroll: 0, only_different: false }),
            Command::Compare => self.compare_copies(),
            Command::Why => self.open_why(),
            Command::Logs => self.open_logs(),
            Command::Events => screen.open(Overlay::Events { scroll: 0 }),
            Command::Faults => screen.open(Overlay::Faults),
            Command::Failover
            | Command::Promote
            | Command::Fence
            | Command::Standby
            | Command::Maintenance
            | Command::Cleanup
            | Command::StartStop
            | Command::Restart
            | Command::Ban
            | Command::Unmove
            | Command::Drbd => self.start_action(command),
            Command::Action => self.show_action(),
            Command::Cancel => self.request_stop(Act::CancelAction),
            Command::Times => screen.open(Overlay::Times { scroll: 0 }),
            Command::Stage => self.toggle_stage(),
            Command::StageDetails => self.has_stage_details = !self.has_stage_details,
            Command::Drill => self.choose_drill(),
            Command::Patch if self.session.is_patching() => self.open_rolling(),
            Command::Patch => self.open_patch_form(),
            Command::History => self.open_history(),
            Command::Earlier => self.step_state(-1),
            Command::Later => self.step_state(1),
            Command::Clusters => self.open_clusters(),
            Command::Stack => {
                let (title, offers) = ("stop or start".to_owned(), self.offers(command));
                self.screen.open(Overlay::Choose { title, offers, chosen: 0 });
            }
            Command::Matrix => self.open_matrix(),
            Command::Fencing => self.open_fencing(),
            Command::Reboots => self.open_reboots(),
            Command::Rolling => self.open_rolling(),
            Command::LeftOver => self.show_left_over(),
            Command::LogIn => self.request_stop(Act::LogIn),
            Command::Redraw => self.session.context.effects.push(Effect::Redraw),
            Command::Suspend => self.suspend(),
            Command::Quit if screen.overlays.is_empty() => self.quit_unless_collecting(),
            // The drill was started on the stage.
            Command::Quit if screen.overlays == [Overlay::Stage] && self.session.is_drill_on_stage() => {
                self.quit_unless_collecting();
            }
            Command::Quit => self.back(),
            Command::Undo => self.open_changes(),
            Command::Config | Command::Edit | Command::Add | Command::Delete | Command::Apply => {
                self.run_config_command(command);
            }
            // The commands of single pages.
            QuitAtOnce | Refresh | Skip | NextNode | PreviousNode | NextTool | PreviousTool | Differences | Files
            | NextPeriod | SaveMarkdown | SaveText | SaveJson | Toggle | ChooseRun | KeepConstraint | Pick
            | Complete | Collect | FindField | ClearField => {}
        }
    }

    fn toggle_pause(&mut self) {
        self.paused = match self.paused.take() {
            Some(_) => None,
            None => Some(Box::new(super::PausedDisplay {
                cluster: self.session.live().clone(),
                ledger: self.session.ledger().clone(),
                since: self.session.now(),
            })),
        };
    }

    /// `q` also closes pages, so one too many must not lose the collected changes.
    fn quit_unless_collecting(&mut self) {
        if self.session.collected_edits().is_empty() || self.session.actions.is_running() {
            self.request_stop(Act::Quit);
        } else {
            self.session.context.notify("collected changes not applied: A previews them, Ctrl-C quits without them");
        }
    }

    /// Handles an action key: opens the preview of the only possible action, or a menu.
    fn start_action(&mut self, command: Command) {
        if self.session.live().state().status.is_none() && self.offers(command).is_empty() {
            return self.session.context.notify("no cluster status yet");
        }
        if self.lacks_service_on_stage(command) {
            return self.session.context.notify("no running service to move");
        }
        if self.paused.take().is_some() {
            return self.session.context.notify("display resumed: check the current state, then press again");
        }
        if let Some(missing) = self.missing_subject() {
            return self.session.context.notify(format!("{missing} no longer exists"));
        }
        let on_rows = self.screen.overlays.is_empty();
        if on_rows && self.screen.is_too_soon(KeyTarget::Row, &mut self.session.context) {
            return;
        }
        if command == Command::Drbd
            && !self.hides_target_of(command)
            && let Some(name) = self.selected_split_brain()
        {
            return self.open_copies(&name);
        }
        let KeyOffers { mut offers, lacks_target } = self.offers_of_key(command);
        match offers.as_slice() {
            [] if command == Command::Unmove => self.undo_last_action(),
            [] => self.session.context.notify(format!("not possible here: {}", self.why_no_offer(command))),
            // An action on the whole cluster always needs a choice, even if it is the only one.
            [only] if !lacks_target && !only.intent.is_about_the_whole_cluster() => {
                self.session.begin_action(&only.intent);
            }
            _ => {
                let mut title = command.entry().map_or("", |entry| entry.footer).to_owned();
                let marks = if on_rows && !lacks_target { self.marked().len() } else { 0 };
                if marks > 0 {
                    title = format!("{title}, {marks} marked");
                } else if lacks_target {
                    title = format!("{title}: choose a target");
                }
                // In maintenance mode, only its end is possible.
                let mut resuming = None;
                for (at, offer) in offers.iter_mut().enumerate() {
                    let is_candidate = resuming.is_none() && offer.intent.resumes();
                    if at >= KeyPage::Choice.keys(Command::Pick).len() && !is_candidate {
                        continue;
                    }
                    match self.refusal_of(&offer.intent) {
                        Some(reason) => offer.doc = format!("○ {reason}"),
                        None if is_candidate => resuming = Some(at),
                        None => {}
                    }
                }
                self.screen.open(Overlay::Choose { title, offers, chosen: resuming.unwrap_or(0) });
            }
        }
    }

    fn press_choose(&mut self, key: Key) {
        let command = KeyPage::Choice.command(key);
        if command != Some(Command::Back) && self.screen.is_too_soon(KeyTarget::Box, &mut self.session.context) {
            return;
        }
        let Some(Overlay::Choose { offers, chosen, .. }) = self.screen.overlays.last_mut() else { return };
        match command {
            Some(Command::Up) => *chosen = chosen.saturating_sub(1),
            Some(Command::Down) => *chosen = (*chosen + 1) % offers.len().max(1),
            Some(Command::Back | Command::Quit) => {
                self.screen.overlays.pop();
            }
            _ => {
                let at = match command {
                    Some(Command::Open) => Some(*chosen),
                    _ => KeyPage::Choice.keys(Command::Pick).iter().position(|digit| *digit == key),
                };
                if let Some(offer) = at.and_then(|at| offers.get(at)).cloned() {
                    self.screen.overlays.pop();
                    self.session.begin_action(&offer.intent);
                }
            }
        }
    }

    /// Handles a key on the page of the action.
    fn press_action(&mut self, key: Key) {
        if self.is_copy_key(key) {
            return self.copy();
        }
        if self.session.actions.press(key, &mut self.screen, &mut self.guard, &mut self.session.context) {
            return;
        }
        match Command::of_key(key) {
            Some(Command::Cleanup) => self.clean_up_instead(),
            Some(command @ (Command::Help | Command::LogIn | Command::Palette)) => self.run(command),
            Some(command) => self.step(command),
            None => {}
        }
    }

    /// The cleanup of what has failed replaces an action that does not run.
    fn clean_up_instead(&mut self) {
        let offers = self.cleanups_of_failures();
        let is_running = self.session.actions.current().is_some_and(|current| current.stage.is_running());
        if !is_running && !offers.is_empty() {
            self.screen.open(Overlay::Choose { title: "cleanup".to_owned(), offers, chosen: 0 });
        }
    }

    /// Handles a key while a failure of hatui is shown: only Enter, Esc and q close it.
    fn press_failure(&mut self, key: Key) {
        if KeyPage::Failure.command(key) == Some(Command::Back)
            && !self.screen.is_too_soon(KeyTarget::Box, &mut self.session.context)
        {
            self.screen.overlays.pop();
        }
    }

    fn back(&mut self) {
        if self.screen.overlays.pop().is_some() || self.dismiss_result() {
            return;
        }
        let screen = &mut self.screen;
        if !screen.filter.is_empty() {
            screen.filter.clear();
        } else if !screen.marked.is_empty() {
            screen.marked.clear();
        } else if screen.zoomed {
            screen.zoomed = false;
        } else if self.is_nested() {
            self.request_quit();
        }
    }

    fn mark(&mut self) {
        if self.screen.is_too_soon(KeyTarget::Row, &mut self.session.context) {
            return;
        }
        let Some(subject) = self.selected() else { return };
        if !self.screen.marked.remove(&subject) {
            self.screen.marked.insert(subject);
            self.step(Command::Down);
        }
    }

    /// Opens the raw output of the selected node, else of the source of the cluster status.
    fn open_raw(&mut self) {
        let state = self.cluster().state();
        let selected = match self.selected() {
            Some(Subject::Node(name)) => state.node(&name).and_then(|row| row.key.as_ref()),
            _ => None,
        };
        let source = state.source.as_ref().map(|(key, _)| key);
        let has_any = |key: &&NodeKey| self.session.raw_of(key).next().is_some();
        let shown =
            selected.into_iter().chain(source).find(has_any).or_else(|| self.session.raw_nodes().first().copied());
        if let Some(node) = shown.cloned() {
            self.screen.open(Overlay::Raw { node, which: 0, scroll: 0 });
        }
    }

    /// Changes the tool or the node of the raw output; `false`: the command has its usual meaning.
    fn run_on_raw(&mut self, command: Command) -> bool {
        let Some(Overlay::Raw { node, which, .. }) = self.screen.overlays.last() else { return false };
        let outputs = self.session.raw_of(node).count().max(1);
        let nodes = self.session.raw_nodes();
        let at = nodes.iter().position(|known| *known == node).unwrap_or(0);
        let next = |step: usize| (*nodes.get((at + step) % nodes.len().max(1)).unwrap_or(&node)).clone();
        let (node, which) = match command {
            Command::PreviousTool => (node.clone(), (which + outputs - 1) % outputs),
            Command::NextTool => (node.clone(), (which + 1) % outputs),
            Command::NextNode => (next(1), *which),
            Command::PreviousNode => (next(nodes.len().saturating_sub(1)), *which),
            _ => return false,
        };
        self.screen.open(Overlay::Raw { node, which, scroll: 0 });
        true
    }

    fn open_filter(&mut self) {
        match self.screen.overlays.last_mut() {
            Some(Overlay::Help { scroll }) => *scroll = 0,
            Some(overlay) if overlay.is_filtered() => {}
            _ => self.close_all_pages(),
        }
        let screen = &mut self.screen;
        let line = LineEdit::new(screen.filter_mut());
        screen.open(Overlay::FilterInput { line });
    }

    fn press_filter(&mut self, key: Key) {
        let screen = &mut self.screen;
        let Some(Overlay::FilterInput { line }) = screen.overlays.last_mut() else { return };
        line.press(key);
        // The filter applies while it is typed.
        let filter = if key == Key::Esc { String::new() } else { line.text().to_owned() };
        *screen.filter_mut() = filter;
        if matches!(key, Key::Enter | Key::Esc) {
            screen.overlays.pop();
        }
    }

    fn press_faults(&mut self, key: Key) {
        match key {
            Key::Char(letter) if self.faults.iter().any(|offer| offer.key == letter) => self.inject(letter),
            _ if KeyPage::Faults.command(key) == Some(Command::Back) => {
                self.screen.overlays.pop();
            }
            Key::Char(letter) => self.session.context.notify(format!("no such key in this menu: {letter}")),
            _ => {}
        }
    }

    fn press_palette(&mut self, key: Key) {
        let screen = &mut self.screen;
        let Some(Overlay::Palette { line, offered, chosen }) = screen.overlays.last_mut() else { return };
        match KeyPage::Palette.command(key) {
            Some(Command::Back) => {
                screen.overlays.pop();
            }
            Some(Command::Up) => *chosen = chosen.and_then(|at| at.checked_sub(1)),
            Some(Command::Down) => {
                let next = chosen.map_or(0, |at| at + 1);
                if next < offered.len() {
                    *chosen = Some(next);
                }
            }
            Some(Command::Complete) => {
                if let Some(completion) = offered.get(chosen.unwrap_or(0)) {
                    // The next key begins the next word.
                    let line = super::palette::continued(&completion.description);
                    self.open_palette(line);
                }
            }
            Some(Command::Open) => {
                let picked = chosen.and_then(|at| offered.get(at)).map(|completion| completion.description.clone());
                let input = picked.as_deref().unwrap_or(line.text()).trim().to_owned();
                // An action without its arguments is completed, not run.
                if picked.is_some() && self.needs_arguments(&input) {
                    return self.open_palette(super::palette::continued(&input));
                }
                self.screen.overlays.pop();
                self.run_input(&input);
            }
            _ => {
                line.press(key);
                let line = line.clone();
                self.open_palette(line);
            }
        }
    }
}

/// Whether a command changes the selection, marks, branches or zoom of the panes.
fn affects_rows(command: Command) -> bool {
    matches!(
        command,
        Command::Left | Command::Right | Command::Mark | Command::Zoom | Command::NextMatch | Command::PreviousMatch
    )
}
