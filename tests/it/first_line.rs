//! The first line is the worst line: of each preview and each answer, in each situation, as text and as JSON.

use crate::support::reports::{plan_text, what_if_text};
use hatui_action::forecast::whatif::{self, Question, ResourceOutcome};
use hatui_action::situation::remark::RemarkLevel;
use hatui_action::syntax::parse;
use hatui_app::app::App;
use hatui_app::app::pages::page;
use hatui_app::app::screen::Overlay;
use hatui_app::session::QueryKind;
use hatui_app::session::actions::Stage;
use hatui_model::model::claim::Verdict;
use hatui_ui::report::{plan_json, what_if_json};
use serde_json::Value;

use crate::drbd_quorum::{REDUNDANCY, two_copies};
use crate::support::key_session::stage;
use crate::support::world::World;
use crate::whatif::stub_scheduler::{answer_all, answer_with, reply};

/// No line is folded at this width.
const WIDTH: usize = 1000;

fn worlds() -> impl Iterator<Item = World> {
    let all = World::all().into_iter().chain([two_copies(REDUNDANCY, "Outdated")]);
    all.filter(|world| whatif::command_node(world.situation()).is_some())
}

/// The answer of a scheduler that keeps its quorum.
fn reply_with_quorum(app: &App, args: &[String]) -> Vec<u8> {
    reply(app, &[args, &["--quorum".to_owned(), "1".to_owned()]].concat())
}

#[test]
fn each_preview_begins_with_its_worst_line() {
    let mut dangers = 0;
    for world in worlds() {
        for command in
            ["standby ha-node-1", "standby ha-node-2", "fence ha-node-1", "fence ha-node-2", "fence ha-node-2 on"]
        {
            let mut app = world.app();
            let effects = app.preview_action(&parse(command, world.situation()).unwrap());
            answer_with(&mut app, effects, reply_with_quorum);
            let Some(Stage::Ready { plan, .. }) = stage(&app) else { continue };
            let text = plan_text(&app, WIDTH, false);
            let context = format!("{}\n{text}", world.name);
            // The line above it is the title.
            let first = text.lines().nth(1).unwrap();
            match plan.remarks.iter().rev().max_by_key(|remark| remark.level) {
                _ if text.contains("DATA LOSS") => assert!(first.contains("DATA LOSS"), "{context}"),
                Some(worst) if worst.level >= RemarkLevel::Raise => {
                    let is_worst =
                        plan.remarks.iter().any(|own| own.level == worst.level && first.ends_with(&own.text));
                    assert!(is_worst && !text.contains("no service interrupted"), "{context}");
                    dangers += 1;
                }
                Some(worst) if worst.level == RemarkLevel::Warn => {
                    let is_interruption = first.ends_with(" is fenced")
                        || (first.ends_with(" interrupted") && !first.contains("no service"));
                    assert!(first.ends_with(&worst.text) || is_interruption, "{context}");
                }
                _ => {}
            }
            let json: Value = serde_json::from_str(&plan_json(&app.session, None)).unwrap();
            let headline = json["headline"].as_str();
            assert!(headline.map_or(plan.remarks.is_empty(), |headline| first.ends_with(headline)), "{context}");
        }
    }
    assert!(dangers > 50, "{dangers}");
}

#[test]
fn each_answer_begins_with_its_worst_reason() {
    for world in worlds() {
        let mut app = world.app();
        let losses = whatif::members(world.situation()).into_iter().take(2).map(|node| Question::NodesDown(vec![node]));
        let effects =
            app.session.simulate(QueryKind::Matrix, [Question::LinkDown(0)].into_iter().chain(losses).collect());
        answer_all(&mut app, effects);
        let json: Value = serde_json::from_str(&what_if_json(&app.session, Ok(QueryKind::Matrix))).unwrap();
        let matrix = &app.session.queries().of(QueryKind::Matrix).unwrap().matrix;
        let mut worst_lines = Vec::new();
        for (row, answer) in matrix.rows().iter().map(|row| row.answer.as_ref().unwrap()).enumerate() {
            let first = page(&app, &Overlay::Answer { row, scroll: 0 }, WIDTH).unwrap().lines[0].text();
            let context = format!("{}\n{first}\n{:?}", world.name, answer.reasons);
            let worst = answer.reasons.iter().rev().max_by_key(|reason| reason.level).unwrap();
            assert_eq!(answer.outlook, worst.level, "{context}");
            assert!(worst.level == Verdict::Healthy || first.ends_with(&worst.description), "{context}");
            assert!(first.ends_with(json["answers"][row]["headline"].as_str().unwrap()), "{context}");
            for service in answer.services.iter().filter(|service| !service.fence_device) {
                assert!(service.fate != ResourceOutcome::Down || first.contains(service.id.as_str()), "{context}");
            }
            worst_lines.extend((answer.outlook == matrix.outlook()).then_some(first));
        }
        assert!(what_if_text(&app, QueryKind::Matrix, WIDTH, false).starts_with(&worst_lines[0]), "{}", world.name);
    }
}

#[test]
fn the_loss_of_the_last_link_begins_with_the_split() {
    let table = [
        (true, "▲ if link 0 is down: the cluster splits, and one side is fenced"),
        (false, "✗ if link 0 is down: the cluster splits without fencing: services run twice"),
    ];
    for (has_fencing, expected) in table {
        let mut world = World::named("two nodes with DRBD 9, healthy");
        world.apply("links = ['1 ha-node-1 disconnected', '1 ha-node-2 disconnected']");
        world.status(|status| status.options.fencing_enabled = Some(has_fencing));
        let mut app = world.app();
        app.session.simulate(QueryKind::Matrix, vec![Question::LinkDown(0)]);
        let text = what_if_text(&app, QueryKind::Matrix, WIDTH, false);
        assert!(text.starts_with(expected), "{text}");
    }
}
