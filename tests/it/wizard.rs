//! The wizard of `hatui provision`: keys and reports of machines in, screens and effects out.

mod complete;
mod demo;
mod platforms;
mod text;
mod tutorial;

use std::collections::VecDeque;
use std::sync::Arc;

use crate::support::golden::assert_golden;
use crate::support::paint;
use crate::support::provision_fixtures;
use hatui_app::app::event::{FaultOffer, Hit, Mouse};
use hatui_app::text::Key;
use hatui_base::wire::{Exit, Stamp};
use hatui_provision::draft::Draft;
use hatui_provision::spec::Spec;
use hatui_provision::{ApplyOrder, Facts, Machine, Probe, plan_erasing, read_machine};
use hatui_ui::ui::{Appearance, Symbols, Theme, draw_wizard, draw_wizard_with_hits};
use hatui_ui::wizard::event::{Discovery, WizardEffect, WizardEvent};
use hatui_ui::wizard::{Wizard, WizardPage};
use ratatui::Terminal;
use ratatui::backend::TestBackend;

const NOW: Stamp = Stamp::from_secs(1_800_000_000);
const APPEARANCE: Appearance = Appearance { theme: Theme::NoColor, symbols: Symbols::Unicode, clock: 0 };
const ADDRESSES: &str = "192.168.122.220 192.168.122.222";

/// The wizard, with machines that answer at once.
struct Session {
    wizard: Wizard,
    /// Changes what the machines report.
    change: fn(&mut Facts),
    /// The cluster file.
    file: String,
    /// How often Enter was pressed.
    enters: usize,
    /// The other effects.
    effects: VecDeque<WizardEffect>,
}

impl Session {
    fn with(wizard: Wizard) -> Self {
        let mut session = Self { wizard, change: |_| {}, file: String::new(), enters: 0, effects: VecDeque::new() };
        session.handle(WizardEvent::Resize { columns: 80, rows: 24 });
        session
    }

    /// A new cluster on machines that exist, or on new ones, after the first question.
    fn new(libvirt: bool) -> Self {
        let mut session = Self::opened(libvirt);
        session.key(Key::Enter);
        session
    }

    fn opened(libvirt: bool) -> Self {
        Self::with(Wizard::blank(libvirt, Some("cluster.toml".to_owned()), Arc::new(plan_erasing)))
    }

    /// All questions about machines that exist were answered.
    fn reviewed() -> Self {
        let mut session = Self::new(false);
        session.text(ADDRESSES);
        (0..4).for_each(|_| session.key(Key::Enter));
        session.text("10.0.0.11 10.0.0.12");
        session.key(Key::Enter);
        session.text("file:/root/ipmi");
        session.key(Key::Enter);
        assert_eq!(session.wizard.page(), WizardPage::Review, "{}", session.screen(80, 24));
        session
    }

    fn handle(&mut self, event: WizardEvent) {
        let mut effects = VecDeque::from(self.wizard.handle(event, NOW));
        while let Some(effect) = effects.pop_front() {
            match effect {
                WizardEffect::Read { spec, .. } => {
                    let found = report(*spec, self.change);
                    effects.extend(self.wizard.handle(WizardEvent::Found(Box::new(found)), NOW));
                }
                WizardEffect::Save { text, .. } => self.file = text,
                effect => self.effects.push_back(effect),
            }
        }
    }

    fn key(&mut self, key: Key) {
        self.enters += usize::from(key == Key::Enter);
        self.handle(WizardEvent::ScriptedKey(key));
    }

    fn click(&mut self, text: &str) {
        let (column, row) = paint::place_of(&self.screen(80, 24), text);
        let mut terminal = Terminal::new(TestBackend::new(80, 24)).unwrap();
        let hit = draw_wizard_with_hits(&mut terminal.get_frame(), &self.wizard, APPEARANCE).at(column, row);
        assert_ne!(hit, Hit::Nothing, "{text}");
        self.handle(WizardEvent::Mouse(Mouse::Click(hit)));
    }

    /// Presses Enter until the review is shown.
    fn accept_all(&mut self) {
        while self.wizard.page() != WizardPage::Review {
            assert!(self.enters < 20, "{}", self.screen(80, 24));
            self.key(Key::Enter);
        }
    }

    fn text(&mut self, text: &str) {
        text.chars().for_each(|c| self.key(Key::Char(c)));
    }

    fn screen(&mut self, columns: u16, rows: u16) -> String {
        self.handle(WizardEvent::Resize { columns, rows });
        drawn(&self.wizard, columns, rows)
    }

    /// Whether the screen shows a text, in any number of lines.
    fn shows(&mut self, text: &str) -> bool {
        running_text(&self.screen(120, 35)).contains(text)
    }

    fn golden(&mut self, name: &str) {
        for (columns, rows) in [(80, 24), (120, 35)] {
            let screen = self.screen(columns, rows);
            assert_golden("wizard", format!("{name}-{columns}x{rows}"), screen);
        }
    }

    /// Ends all steps that run, the first one with this exit.
    fn end_steps(&mut self, first: &Exit) {
        let mut exit = first.clone();
        while let Some(effect) = self.effects.pop_front() {
            let WizardEffect::Run(ApplyOrder::Run { tag, step, .. }) = effect else { continue };
            self.handle(WizardEvent::Said(tag, b"Reading package lists...\nE: No space left\n".to_vec()));
            let result = format!("{}: {exit}", step.description);
            self.handle(WizardEvent::Ended { tag, exit, result, last: "E: No space left".to_owned() });
            exit = Exit::Code(0);
        }
    }
}

fn drawn(wizard: &Wizard, columns: u16, rows: u16) -> String {
    let mut terminal = Terminal::new(TestBackend::new(columns, rows)).unwrap();
    terminal.draw(|frame| draw_wizard(frame, wizard, &APPEARANCE)).unwrap();
    paint::screen_text(terminal.backend().buffer())
}

/// A screen without its line breaks, its padding and the sides of its frames.
fn running_text(screen: &str) -> String {
    screen.replace(['│', '┃'], " ").split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Blank machines that are as described, and a libvirt host for new ones.
fn report(spec: Spec, change: fn(&mut Facts)) -> Discovery {
    let without_site = |index| provision_fixtures::blank_with(&spec, index, without_directory("/var/www/html"));
    let mut facts = provision_fixtures::facts([0, 1].map(without_site));
    let mut images = Vec::new();
    if spec.machines.is_some() {
        facts.nodes = vec![Probe::Absent, Probe::Absent];
        facts.hosts = vec![Probe::Read(Box::new(provision_fixtures::host()))];
        images.push("debian-12-genericcloud-amd64.qcow2".to_owned());
    }
    change(&mut facts);
    Discovery { spec, facts, images }
}

/// What a machine reports of a directory that it does not have.
fn without_directory(path: &str) -> Machine {
    let nonce = "0123456789abcdef";
    let frame = format!("directory content=missing real={path} bytes={}\n{path}", path.len());
    let output = format!("@hatui {nonce} {frame}\n@hatui {nonce} bye\n");
    read_machine(nonce, output.as_bytes(), NOW, NOW).unwrap()
}

/// Puts a file system on the data disks.
fn with_data(facts: &mut Facts) {
    for node in &mut facts.nodes {
        if let Probe::Read(machine) = node {
            machine.disks[1].signatures = vec!["ext4".to_owned()];
        }
    }
}

#[test]
fn defaults_need_five_keys_and_servers_only_what_cannot_be_read() {
    let mut session = Session::new(true);
    session.accept_all();
    assert_eq!(session.enters, 5);
    assert!(session.file.contains("[[service]]\nname = \"web\"\nkind = \"web\""), "{}", session.file);
    assert_eq!(Session::reviewed().enters, 7);
}

#[test]
fn answers_return_with_their_kind_of_machines() {
    let mut session = Session::opened(true);
    session.golden("kind");
    session.key(Key::Down);
    session.key(Key::Enter);
    session.text("admin@192.0.2.1 192.0.2.2");
    let servers = session.wizard.checked_spec().unwrap();
    assert!(servers.machines.is_none() && servers.nodes[0].user == "admin");
    session.key(Key::Esc);
    session.text("n");
    assert!(session.wizard.checked_spec().unwrap().fences_by_host());
    session.key(Key::Down);
    assert_eq!(session.wizard.checked_spec(), Some(servers));
}

#[test]
fn each_field_is_explained_below_the_picture_at_80x24() {
    for mut session in [Session::new(true), Session::reviewed()] {
        session.accept_all();
        while session.wizard.page() != WizardPage::Machines {
            session.key(Key::Esc);
            for _ in 0..6 {
                let screen = session.screen(80, 24);
                let rows: Vec<_> = screen.lines().collect();
                assert!(rows[6].contains("link 0") && rows[19].contains("────"), "{screen}");
                assert!(running_text(&rows[20..22].concat()).ends_with('.'), "{screen}");
                session.key(Key::Tab);
            }
        }
    }
}

#[test]
fn host_is_read_again_for_a_proposed_image_but_not_while_it_is_typed() {
    for is_typing in [false, true] {
        let mut wizard = Session::opened(true).wizard;
        let mut found = report(wizard.checked_spec().unwrap(), |_| {});
        found.images = vec!["noble-server-cloudimg-amd64.img".to_owned()];
        wizard.handle(WizardEvent::ScriptedKey(Key::Enter), NOW);
        if is_typing {
            wizard.handle(WizardEvent::ScriptedKey(Key::Char('x')), NOW);
        }
        let effects = wizard.handle(WizardEvent::Found(Box::new(found)), NOW);
        assert_eq!(matches!(effects[..], [WizardEffect::Read { .. }]), !is_typing);
        assert_eq!(wizard.checked_spec().unwrap().machines.unwrap().image == "x", is_typing);
    }
}

#[test]
fn pages_for_existing_machines_match_golden() {
    let mut session = Session::new(false);
    session.golden("existing-machines");
    session.text(ADDRESSES);
    for name in ["network", "storage", "service", "fencing"] {
        session.key(Key::Enter);
        session.golden(&format!("existing-{name}"));
    }
    session.text("10.0.0.11 10.0.0.12");
    session.key(Key::Enter);
    session.text("file:/root/ipmi");
    session.key(Key::Enter);
    session.golden("existing-review");
    session.key(Key::Tab);
    session.key(Key::PageDown);
    session.golden("existing-review-details");
}

#[test]
fn pages_for_new_machines_match_golden() {
    let mut session = Session::new(true);
    session.golden("new-machines");
    for name in ["network", "storage", "service", "review"] {
        session.key(Key::Enter);
        session.golden(&format!("new-{name}"));
    }
}

#[test]
fn invalid_value_shows_reason_and_blocks_next_page() {
    let mut session = Session::new(false);
    session.text("192.168.122.220 node-2");
    session.key(Key::Enter);
    assert_eq!(session.wizard.page(), WizardPage::Machines);
    session.golden("wrong-address");
    session.key(Key::Ctrl('u'));
    session.text("192.168.122.220");
    assert!(session.shows("used twice in this file"));
    session.key(Key::Backspace);
    session.text("1");
    session.key(Key::Enter);
    assert_eq!(session.wizard.page(), WizardPage::Network);
}

#[test]
fn going_back_keeps_entered_values() {
    let mut session = Session::new(true);
    (0..2).for_each(|_| session.key(Key::Enter));
    session.key(Key::Ctrl('u'));
    session.text("7 GiB");
    session.key(Key::Enter);
    session.key(Key::Tab);
    session.key(Key::Ctrl('u'));
    session.text("192.168.122.240/24");
    (0..3).for_each(|_| session.key(Key::Esc));
    assert_eq!(session.wizard.page(), WizardPage::Machines);
    session.accept_all();
    let spec = session.wizard.checked_spec().unwrap();
    assert_eq!(spec.volumes[0].size, Some(7 << 30));
    assert_eq!(spec.volumes[0].service.address.map(|net| net.to_string()).as_deref(), Some("192.168.122.240/24"));
}

#[test]
fn typing_replaces_a_proposed_value() {
    let mut session = Session::new(true);
    (0..2).for_each(|_| session.key(Key::Enter));
    session.text("7 GiB");
    session.accept_all();
    assert_eq!(session.wizard.checked_spec().unwrap().volumes[0].size, Some(7 << 30));
}

#[test]
fn mistakes_in_the_service_are_found_on_its_page() {
    for (tabs, text, expected) in
        [(1, "10.9.9.9/24", "is in none of its networks"), (2, "nginx", "nginx.service does not exist")]
    {
        let mut session = Session::new(true);
        (0..3).for_each(|_| session.key(Key::Enter));
        session.text("o");
        (0..tabs).for_each(|_| session.key(Key::Tab));
        session.text(text);
        session.key(Key::Enter);
        assert!(session.wizard.page() == WizardPage::Service && session.shows(expected), "{}", session.screen(80, 24));
    }
}

#[test]
fn typed_values_are_never_replaced() {
    let mut session = Session::new(true);
    session.key(Key::Enter);
    session.key(Key::Tab);
    session.text("10.9.9.1 10.9.9.2");
    session.key(Key::Enter);
    assert_eq!(session.wizard.page(), WizardPage::Network);
    assert!(session.shows("10.9.9.1 is not in the libvirt network default"));
    assert_eq!(session.wizard.checked_spec().unwrap().nodes[0].address.to_string(), "10.9.9.1");

    // An empty value is an answer too.
    let mut session = Session::new(true);
    (0..3).for_each(|_| session.key(Key::Enter));
    assert!(session.wizard.checked_spec().unwrap().volumes[0].service.address.is_some());
    session.key(Key::Tab);
    session.key(Key::Ctrl('u'));
    for key in [Key::Esc, Key::Enter, Key::Enter, Key::Esc, Key::Enter] {
        session.key(key);
        assert_eq!(
            session.wizard.checked_spec().unwrap().volumes[0].service.address,
            None,
            "{}",
            session.wizard.page()
        );
    }
    assert_eq!(session.wizard.page(), WizardPage::Review);
}

#[test]
fn saved_draft_resumes_on_same_page() {
    let mut session = Session::new(false);
    session.text(ADDRESSES);
    for page in [WizardPage::Network, WizardPage::Storage, WizardPage::Service, WizardPage::Fencing] {
        session.key(Key::Enter);
        let draft = Draft::parse(&session.file).unwrap();
        assert_eq!(draft.text(), session.file);
        let later = Session::with(Wizard::resume(draft, "cluster.toml".to_owned(), Arc::new(plan_erasing)));
        assert_eq!((session.wizard.page(), later.wizard.page()), (page, page), "{}", session.file);
    }
    let session = Session::reviewed();
    let draft = Draft::parse(&session.file).unwrap();
    assert_eq!(Spec::of(&draft).ok(), session.wizard.checked_spec());
    let later = Session::with(Wizard::resume(draft, "cluster.toml".to_owned(), Arc::new(plan_erasing)));
    assert_eq!(later.wizard.page(), WizardPage::Review);
}

#[test]
fn failed_check_is_shown_on_its_page() {
    let mut session = Session::new(false);
    session.change = with_data;
    session.text(ADDRESSES);
    (0..3).for_each(|_| session.key(Key::Enter));
    assert_eq!(session.wizard.page(), WizardPage::Storage);
    session.golden("disk-not-chosen");
    session.change = |facts| facts.nodes[1] = Probe::Unread("timed out".to_owned());
    (0..2).for_each(|_| session.key(Key::Esc));
    session.key(Key::Backspace);
    session.text("3");
    session.key(Key::Enter);
    assert_eq!(session.wizard.page(), WizardPage::Machines);
    assert!(session.shows("cannot be read: timed out"));
    session.golden("server-unreadable");
}

#[test]
fn a_disk_with_data_is_erased_only_after_the_name_was_typed() {
    let mut session = Session::new(false);
    session.change = with_data;
    session.text(ADDRESSES);
    (0..2).for_each(|_| session.key(Key::Enter));
    for _ in 0..2 {
        for key in [Key::Char(' '), Key::Enter, Key::Tab] {
            session.key(key);
        }
    }
    assert!(session.shows("ERASE ext4"));
    (0..2).for_each(|_| session.key(Key::Enter));
    session.text("10.0.0.11 10.0.0.12");
    session.key(Key::Enter);
    session.text("env:IPMI");
    session.key(Key::Enter);
    assert!(session.shows("destroys: ha-node-1: erase /dev/vdb") && session.shows("4.0 GiB, serial vdb0, ext4"));
    assert!(session.shows("its service: 192.168.122.223/24"));
    session.golden("review-erases");
    session.text("yes");
    session.key(Key::Enter);
    assert_eq!(session.wizard.page(), WizardPage::Review);
    (0..3).for_each(|_| session.key(Key::Backspace));
    session.text("my_cluster");
    session.key(Key::Enter);
    assert_eq!(session.wizard.page(), WizardPage::Run);
}

#[test]
fn a_refused_plan_does_not_start() {
    let mut session = Session::reviewed();
    session.change = with_data;
    session.text("yes");
    session.key(Key::Enter);
    assert_eq!(session.wizard.page(), WizardPage::Review);
    session.golden("review-refused");
    session.change = |_| {};
    session.key(Key::Enter);
    session.text("yes");
    session.key(Key::Enter);
    assert_eq!(session.wizard.page(), WizardPage::Run);
}

#[test]
fn a_failed_step_is_shown_and_the_rest_can_be_done_later() {
    let mut session = Session::reviewed();
    session.text("yes");
    session.key(Key::Enter);
    assert_eq!(session.wizard.page(), WizardPage::Run);
    session.golden("run");
    session.end_steps(&Exit::Code(100));
    session.golden("run-failed");
    // These keys come before the machines have answered.
    let keys = [Key::Enter, Key::Char('y'), Key::Char('e'), Key::Char('s')];
    let effects: Vec<_> =
        keys.into_iter().flat_map(|key| session.wizard.handle(WizardEvent::ScriptedKey(key), NOW)).collect();
    assert!(session.shows("reading the machines") && !session.shows("steps"));
    let [WizardEffect::Read { spec, .. }] = effects.as_slice() else { panic!("{effects:?}") };
    session.handle(WizardEvent::Found(Box::new(report((**spec).clone(), |_| {}))));
    assert_eq!(session.wizard.page(), WizardPage::Review);
    assert!(session.shows("Type yes to start:") && !session.shows("start: yes"));
}

#[test]
fn a_cancelled_run_waits_for_its_steps() {
    let mut session = Session::reviewed();
    session.text("yes");
    session.key(Key::Enter);
    session.key(Key::Ctrl('c'));
    assert!(session.shows("waiting for the running steps") && !session.effects.contains(&WizardEffect::Quit));
    session.end_steps(&Exit::Code(0));
    assert!(session.shows("cancelled") && !session.shows("waiting for the running steps"));
    session.key(Key::Char('q'));
    assert_eq!(session.effects.pop_back(), Some(WizardEffect::Quit));
}

#[test]
fn a_password_is_neither_shown_nor_saved() {
    let mut session = Session::new(false);
    session.text(ADDRESSES);
    (0..4).for_each(|_| session.key(Key::Enter));
    assert!(session.shows("BMC of ha-node-1"));
    session.text("10.0.0.11 10.0.0.11");
    session.key(Key::Enter);
    assert!(session.shows("two nodes have the same fence device"));
    session.key(Key::Backspace);
    session.text("2");
    session.key(Key::Enter);
    session.text("hunter2");
    assert!(session.shows("*******") && !session.shows("hunter2"));
    session.key(Key::Enter);
    assert_eq!(session.wizard.page(), WizardPage::Review);
    assert!(session.file.contains("password = \"env:HATUI_FENCE_PASSWORD\"") && !session.file.contains("hunter2"));
}

#[test]
fn options_of_a_platform_keep_its_address_and_its_encryption() {
    let mut session = Session::new(false);
    session.text(ADDRESSES);
    (0..4).for_each(|_| session.key(Key::Enter));
    session.key(Key::Up);
    session.text("vm");
    for (tabs, text) in [(1, "vcenter.example"), (2, "env:SECRET"), (4, "ipport=8443")] {
        (0..tabs).for_each(|_| session.key(Key::Tab));
        session.text(text);
    }
    let agent = session.wizard.checked_spec().unwrap().fencing.unwrap();
    assert_eq!(agent.name, "fence_vmware_rest");
    for (name, value) in [("ip", "vcenter.example"), ("ipport", "8443"), ("ssl", "1")] {
        assert_eq!(agent.parameters[name], hatui_provision::spec::Value::Plain(value.to_owned()));
    }
}

#[test]
fn foreign_file_is_overwritten_only_after_confirmation() {
    for (answer, is_saved) in [('y', true), ('n', false)] {
        let mut session = Session::new(true);
        session.key(Key::Enter);
        session.file.clear();
        session.handle(WizardEvent::Differs);
        assert!(session.shows("Overwrite it?"));
        session.key(Key::Char(answer));
        session.key(Key::Enter);
        assert_eq!(!session.file.is_empty(), is_saved);
    }
}

#[test]
fn every_size_can_be_drawn() {
    let mut list = Session::new(true);
    list.text(" ");
    for mut session in [Box::new(Session::opened(true)), Box::new(list), Box::new(Session::reviewed())] {
        for (columns, rows) in [(1, 1), (20, 3), (60, 16), (60, 40), (250, 80)] {
            session.screen(columns, rows);
            session.wizard.view();
        }
    }
}

#[test]
fn fault_keys_work_only_in_demo() {
    for (file, is_demo) in [(None, true), (Some("cluster.toml".to_owned()), false)] {
        let mut session = Session::with(Wizard::blank(true, file, Arc::new(plan_erasing)));
        session.handle(WizardEvent::Faults(vec![FaultOffer {
            key: 'k',
            description: "power off a".into(),
            repairs: false,
        }]));
        session.text("!");
        assert_eq!(session.shows("power off a"), is_demo);
        session.text("x!k");
        let keys = session
            .effects
            .iter()
            .filter_map(|effect| if let WizardEffect::Inject(key) = effect { Some(*key) } else { None });
        assert_eq!(keys.collect::<String>(), if is_demo { "k" } else { "" });
    }
}

#[test]
fn typing_selects_a_choice_but_never_a_disk_with_data() {
    let mut session = Session::new(false);
    session.change = with_data;
    session.text(ADDRESSES);
    (0..2).for_each(|_| session.key(Key::Enter));
    session.text("/dev/vdb");
    session.key(Key::Right);
    assert!(!session.shows("ERASE"));
    (0..3).for_each(|_| session.key(Key::Tab));
    session.text("XFS");
    assert!(session.shows("● xfs"));
    session.text("ext4");
    assert!(session.shows("● ext4"));
    session.text("b");
    assert!(session.shows("● ext4") && session.shows("no such choice"));
}

#[test]
fn pasted_lines_are_values_and_a_third_one_is_named() {
    let mut session = Session::new(false);
    for address in ["192.0.2.1", "192.0.2.2", "192.0.2.3"] {
        session.text(address);
        session.key(Key::Ctrl('j'));
    }
    session.key(Key::Enter);
    assert!(session.shows("for a third server, set Nodes to 3"));
}

#[test]
fn other_kind_of_machines_replaces_a_file_only_after_confirmation() {
    let draft = Draft::parse(&Session::reviewed().file).unwrap();
    let mut session = Session::with(Wizard::resume(draft, "cluster.toml".to_owned(), Arc::new(plan_erasing)));
    (0..6).for_each(|_| session.key(Key::Esc));
    session.key(Key::Up);
    (0..2).for_each(|_| session.key(Key::Enter));
    assert!(session.shows("Overwrite it?") && session.file.is_empty(), "{}", session.screen(80, 24));
    session.key(Key::Char('y'));
    assert!(session.file.contains("[machines]"));
}

#[test]
fn refused_answer_is_not_saved_from_another_page() {
    let mut session = Session::reviewed();
    let before = session.file.clone();
    session.key(Key::Esc);
    (0..5).for_each(|_| session.key(Key::Tab));
    session.key(Key::Ctrl('u'));
    session.text("passwd=hunter2");
    session.key(Key::Enter);
    assert!(session.shows("a secret does not belong into this file"), "{}", session.screen(80, 24));
    session.key(Key::Esc);
    session.key(Key::Enter);
    assert_eq!(session.file, before);
}

#[test]
fn list_that_is_opened_before_the_host_answers_changes_no_field() {
    let mut session = Session::opened(true);
    let effects = session.wizard.handle(WizardEvent::ScriptedKey(Key::Enter), NOW);
    let Some(WizardEffect::Read { spec, .. }) = effects.into_iter().last() else { panic!("the host is not read") };
    session.text(" deb");
    session.handle(WizardEvent::Found(Box::new(report(*spec, |_| {}))));
    assert!(session.shows("Enter pick") && !session.shows("qcow2 deb"), "{}", session.screen(80, 24));
}

#[test]
fn fields_choices_lists_and_keys_take_a_click() {
    let mut session = Session::new(false);
    session.click("○ 3");
    assert!(session.shows("Server 3"));
    session.click("○ 2");
    session.click("Server 1");
    session.text(ADDRESSES);
    session.click("next page");
    session.click("next page");

    session.click("○ xfs");
    assert!(session.shows("● xfs"), "{}", session.screen(80, 24));
    let closed = session.screen(80, 24);
    session.click("Disk of ha-node-2");
    assert!(session.screen(80, 24) != closed && !session.shows("next page"), "{}", session.screen(80, 24));
    session.click("Esc ");
    session.click("Esc back");
    assert!(session.shows("▸ Network"), "{}", session.screen(80, 24));
}
