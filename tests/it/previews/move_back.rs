//! A move whose resource would move back after the constraint is removed: it is refused, and keeping the constraint is offered.

use hatui_action::action::intent::Intent;
use hatui_action::action::plan::ActionPlan;
use hatui_action::syntax::parse;
use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;

use super::real::{answer_preview, app};

fn ready(app: &App) -> &ActionPlan {
    let Some(Stage::Ready { plan, .. }) = app.session.actions().current().map(|current| &current.stage) else {
        panic!("no plan")
    };
    plan
}

#[test]
fn a_move_that_would_return_is_refused_unless_its_constraint_is_kept() {
    let cluster = "banned-cli-ban/node-1";
    let mut app = app(cluster);
    let intent = parse("resource move g-web node-2", app.session.situation()).unwrap();
    let effects = app.preview_action(&intent);
    answer_preview(&mut app, cluster, &effects, &[("simulate", "lease-moves"), ("simulate", "lease-ends")]);
    let plan = ready(&app);
    assert!(plan.refused(), "{:?}", plan.remarks);
    let remark = &plan.remarks[0];
    assert!(remark.text.contains("constraint l-web prefers node-1"), "{remark:?}");
    let fix = remark.fix.as_ref().unwrap().to_string();
    let (_, command) = fix.split_once(": hatui ").unwrap();
    let kept = parse(command, app.session.situation()).unwrap();
    assert!(matches!(kept, Intent::Move { keep: true, .. }), "{kept:?}");
    // A script cannot bypass the refusal.
    assert_eq!(app.confirm_action("g-web", true), []);
    let now = app.session.now();
    let effects = app.handle(Event::ScriptedKey(Key::Enter), now);
    answer_preview(&mut app, cluster, &effects, &[("simulate", "lease-moves")]);
    let plan = ready(&app);
    assert!(plan.intent == kept && !plan.refused(), "{:?}", plan.remarks);
}
