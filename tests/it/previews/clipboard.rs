//! The commands of an action, copied from its page.

use hatui_action::action::Danger;
use hatui_action::action::intent::Intent;
use hatui_action::syntax::parse;
use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::session::actions::Stage;
use hatui_app::session::effect::Effect;
use hatui_app::text::Key;

use super::real::{answer_preview, app};

fn previewed_app(command: &str) -> App {
    let mut app = app("moved-cli-prefer/node-1");
    let intent: Intent = parse(command, app.session.situation()).unwrap();
    let effects = app.preview_action(&intent);
    answer_preview(
        &mut app,
        "moved-cli-prefer/node-1",
        &effects,
        &[("simulate", "standby"), ("simulate", "nothing-to-do")],
    );
    app
}

fn press(app: &mut App, key: Key) -> Vec<Effect> {
    let now = app.session.now();
    app.handle(Event::ScriptedKey(key), now)
}

fn typed(app: &App) -> &str {
    app.session.actions().current().unwrap().typed.text()
}

#[test]
fn the_commands_are_copied_as_they_are_run() {
    let mut app = previewed_app("node standby node-2");
    for key in [Key::Char('Y'), Key::Ctrl('y')] {
        let effects = press(&mut app, key);
        assert_eq!(effects, [Effect::Copy("crm_standby -N node-2 -v on".to_owned())]);
        assert!(app.screen().notice.as_deref().unwrap_or_default().contains("clipboard"));
    }
    assert!(matches!(app.session.actions().current().unwrap().stage, Stage::Ready { .. }), "nothing was confirmed");
}

#[test]
fn letters_go_to_name_field_during_confirmation() {
    let mut app = previewed_app("fence node-3");
    let Stage::Ready { plan, .. } = &app.session.actions().current().unwrap().stage else { panic!() };
    assert!(plan.confirmation.danger > Danger::Confirm);
    assert_eq!(press(&mut app, Key::Char('Y')), []);
    assert_eq!(typed(&app), "Y");
    assert!(
        matches!(press(&mut app, Key::Ctrl('y')).as_slice(), [Effect::Copy(text)] if text.starts_with("stonith_admin "))
    );
    assert_eq!(typed(&app), "Y");
}

#[test]
fn each_command_has_its_own_line() {
    let mut app = previewed_app("resource restart slow");
    let effects = press(&mut app, Key::Ctrl('y'));
    let [Effect::Copy(text)] = effects.as_slice() else { panic!("{effects:?}") };
    let lines: Vec<&str> = text.lines().collect();
    assert!(lines.len() == 2 && lines.iter().all(|line| line.starts_with("cibadmin ")), "{text}");
    assert!(!text.ends_with('\n'), "what is pasted by mistake does not run by itself");
}

#[test]
fn a_page_without_commands_is_copied_as_text() {
    let mut app = app("moved-cli-prefer/node-1");
    let intent = parse("node online node-2", app.session.situation()).unwrap();
    app.preview_action(&intent);
    let effects = press(&mut app, Key::Char('Y'));
    assert!(matches!(effects.as_slice(), [Effect::Copy(text)] if text.contains("nothing to do: ")), "{effects:?}");
}
