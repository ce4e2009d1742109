//! The one reading of the configuration: who shares it, what sudo leaves of it, and where its secrets stay.

use std::path::Path;
use std::time::Duration;

use hatui::runtime::state::StateDir;
use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::session::effect::{Effect, NodeJob};
use hatui_app::session::{CheckScope, ClusterEvent};
use hatui_app::text::Key;
use hatui_base::wire::{Argv, Exit};
use hatui_test_harness::{TempFolder, secrets};
use hatui_ui::ui::{Appearance, Symbols, Theme};

use crate::support::key_session::Session;
use crate::support::paint::{painted, screen_text};
use crate::support::situations::named;

const MINUTE: Duration = Duration::from_mins(1);

fn keys(text: &str) -> Vec<Key> {
    text.chars().map(|key| if key == '\n' { Key::Enter } else { Key::Char(key) }).collect()
}

fn screen(app: &mut App) -> String {
    screen_text(&painted(app, Appearance { theme: Theme::NoColor, symbols: Symbols::Ascii, clock: 0 }, 160, 70))
}

fn readings(app: &App) -> usize {
    app.session.commands().filter(|(_, line)| line.description.starts_with("cibadmin -Q")).count()
}

async fn pass(session: &mut Session, seconds: u64) {
    let later = session.app.session.now() + Duration::from_secs(seconds);
    session.until("some seconds", MINUTE, |app| app.session.now() >= later).await;
}

fn create_vault(session: &mut Session) {
    let change =
        format!(r#"<change operation="create" path="/cib/configuration/resources">{}</change>"#, secrets::primitive());
    let patch = format!(r#"<diff format="2">{change}</diff>"#);
    session.run_on_first_node(Argv::new("cibadmin").args(["--patch", "--xml-text"]).arg(patch));
}

#[tokio::test(start_paused = true)]
async fn checks_addresses_board_and_details_share_one_reading_for_each_epoch() {
    let mut session = Session::start("two-nodes").await;
    for effect in session.app.session.check(CheckScope::Fencing) {
        session.perform(effect);
    }
    for (typed, expected) in [("", "10.10.0.100"), ("B", "A fencing test"), (":show web\n", "/srv/store")] {
        screen(&mut session.app);
        session.press(&keys(typed));
        pass(&mut session, 6).await;
        let text = screen(&mut session.app);
        assert!(text.contains(expected), "{text}");
    }
    assert_eq!(readings(&session.app), 1);
    create_vault(&mut session);
    pass(&mut session, 8).await;
    session.press(&keys(":show vault\n"));
    secrets::assert_only_secrets_are_hidden(&screen(&mut session.app));
    assert_eq!(readings(&session.app), 2);
}

#[tokio::test(start_paused = true)]
async fn failed_reading_is_repeated_soon_and_then_seldom() {
    let mut session = Session::start("two-nodes").await;
    session.own_cib = Some("<cib".to_owned());
    for effect in session.app.session.check(CheckScope::Failover) {
        session.perform(effect);
    }
    let before = readings(&session.app);
    pass(&mut session, 7).await;
    assert_eq!(readings(&session.app), before + 1);
    for _ in 0..4 {
        pass(&mut session, 30).await;
    }
    assert_eq!(readings(&session.app), before + 4);
}

#[tokio::test(start_paused = true)]
async fn monitor_repeats_its_check_only_when_the_cib_is_quiet() {
    let checks =
        |app: &App| app.session.commands().filter(|(_, line)| line.description.starts_with("crm_verify")).count();
    let mut session = Session::start("two-nodes").await;
    screen(&mut session.app);
    for effect in session.app.session.check(CheckScope::Failover) {
        session.perform(effect);
    }
    session.until("the first check", MINUTE, |app| checks(app) == 1).await;
    for rack in 0..40 {
        let change = Argv::new("crm_attribute").args(["-N", "ha-node-2", "-n", "rack", "-v"]).arg(rack.to_string());
        session.run_on_first_node(change);
        pass(&mut session, 1).await;
    }
    assert_eq!(checks(&session.app), 1);
    session.until("the second check", MINUTE, |app| checks(app) == 2).await;
}

fn stored_text(folder: &Path) -> String {
    let paths = folder.read_dir().unwrap().map(|entry| entry.unwrap().path());
    paths.map(|path| if path.is_dir() { stored_text(&path) } else { std::fs::read_to_string(path).unwrap() }).collect()
}

#[tokio::test(start_paused = true)]
async fn undo_of_a_deletion_restores_each_secret_and_stores_none() {
    let folder = TempFolder::new("queries");
    let mut session = Session::start("two-nodes").await;
    session.state = StateDir::within(&folder, "operator", "desk").unwrap();
    create_vault(&mut session);
    pass(&mut session, 8).await;
    for line in [":resource delete vault\n", ":undo\n"] {
        session.press(&keys(line));
        session.run_action(line).await;
        let text = stored_text(&folder) + &screen(&mut session.app) + &format!("{:?}", session.app);
        assert!(!text.contains("hunter"), "{line}");
    }
    assert!(stored_text(&folder).contains("vault"));
    let cib = session.output_on_first_node(Argv::new("cibadmin").arg("-Q")).await;
    for [name, value, _] in secrets::PARAMETERS {
        assert!(cib.contains(value), "{name}: {cib}");
    }
}

/// Types keys, and answers each command that follows; `None` is a refusal by sudo. Returns the screen after each answer.
fn screens_with(typed: &str, answer: fn(&str) -> Option<&'static str>) -> Vec<String> {
    let mut app = named("two nodes with DRBD 9, healthy").app();
    let now = app.session.now();
    let events = keys(typed).into_iter().map(Event::ScriptedKey).chain([ClusterEvent::Tick.into()]);
    let mut effects: Vec<_> = events.flat_map(|event| app.handle(event, now)).collect();
    let mut screens = Vec::new();
    while let Some(effect) = effects.pop() {
        let Effect::Run { run, job: job @ (NodeJob::Ask(_) | NodeJob::WholeCib | NodeJob::Agents(_)), .. } = effect
        else {
            continue;
        };
        let output = answer(&job.to_string());
        let exit = Exit::Code(u8::from(output.is_none()));
        let stderr = output.map_or("sudo: a password is required", |_| "").into();
        effects.extend(
            app.handle(ClusterEvent::Ran { run, exit, stdout: output.unwrap_or("").into(), stderr, nonce: None }, now),
        );
        screens.push(screen(&mut app));
        assert!(screens.len() < 10, "a refused command is repeated");
    }
    screens
}

#[test]
fn default_rules_of_sudo_give_the_open_sections() {
    let screens = screens_with("o", |command| match command {
        "cibadmin -Q -o constraints" => {
            Some(r#"<constraints><rsc_location id="home" rsc="web" node="n7" score="5"/></constraints>"#)
        }
        "cibadmin -Q -o nodes" => Some("<nodes/>"),
        "cibadmin -Q -o crm_config" => Some("<crm_config/>"),
        _ => None,
    });
    let last = screens.last().unwrap();
    assert!(last.contains("n7") && last.contains("--preview"), "{last}");
}

#[test]
fn private_parameter_of_another_provider_is_never_shown() {
    const CIB: &str = r#"<cib><configuration><resources><primitive id="web-ip" class="ocf" provider="shop" type="till">
        <instance_attributes id="set"><nvpair id="a" name="phrase" value="hunter2"/><nvpair id="b" name="lane" value="north"/>
        </instance_attributes></primitive></resources></configuration></cib>"#;
    const AGENT: &str =
        r#"<resource-agent><parameters><parameter name="phrase" private="1"/></parameters></resource-agent>"#;
    let screens =
        screens_with(":show web-ip\n", |command| Some(if command.ends_with("ocf:shop:till") { AGENT } else { CIB }));
    let all = screens.join("\n");
    assert!(all.contains("north") && !all.contains("hunter2"), "{all}");
}
