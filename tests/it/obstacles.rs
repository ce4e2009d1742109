//! `status`, `why`, a move and a start give one fix for one obstacle, wherever it is set.

use std::time::Duration;

use crate::support::reports::plan_text;
use hatui_app::session::CheckScope;
use hatui_app::text::Key;
use hatui_base::wire::Argv;

use crate::causes::{status, why};
use crate::support::key_session::Session;

/// The commands that make an obstacle, the words that name it, and its fix.
const OBSTACLES: [[&str; 3]; 12] = [
    ["crm_attribute -t crm_config -n maintenance-mode -v true", "maintenance mode", "cluster maintenance off"],
    [
        "crm_attribute -t crm_config -n stop-all-resources -v true",
        "stop-all-resources",
        "property unset stop-all-resources",
    ],
    ["crm_standby -N ha-node-1 -v on; crm_standby -N ha-node-2 -v on", "standby", "node online ha-node-2"],
    ["crm_attribute -N ha-node-1 -n maintenance -v true", "maintenance", "node ready ha-node-1"],
    ["crm_resource -r web --meta -p is-managed -v false", "unmanaged", "resource manage web"],
    ["crm_resource -r web-ip --meta -p is-managed -v false", "unmanaged", "resource manage web-ip"],
    ["crm_resource -r web --meta -p maintenance -v true", "maintenance", "resource maintenance web off"],
    ["crm_resource -r web-ip --meta -p maintenance -v true", "maintenance", "resource maintenance web-ip off"],
    ["crm_resource -r web --meta -p target-role -v Stopped", "disabled", "resource start web"],
    ["crm_resource -r web-ip --meta -p target-role -v Stopped", "disabled", "resource start web-ip"],
    [
        "crm_resource --ban -r web -N ha-node-1; crm_resource --ban -r web -N ha-node-2",
        "ban",
        "constraint remove cli-ban-web-on-ha-node-2",
    ],
    [
        "crm_resource --ban -r web-ip -N ha-node-1; crm_resource --ban -r web-ip -N ha-node-2",
        "ban",
        "constraint remove cli-ban-web-ip-on-ha-node-2",
    ],
];

async fn run(session: &mut Session, commands: &str) {
    for command in commands.split("; ") {
        let (program, arguments) = command.split_once(' ').unwrap();
        session.run_on_first_node(Argv::new(program).args(arguments.split(' ')));
    }
    session.pass(Duration::from_secs(30)).await;
}

async fn preview(session: &mut Session, line: &str) -> String {
    session.press(&format!(":{line}").chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
    session.pass(Duration::from_secs(3)).await;
    let text = plan_text(&session.app, 300, false);
    session.press(&[Key::Esc]);
    text
}

#[tokio::test(start_paused = true)]
async fn each_question_gets_the_same_cause_and_fix() {
    let mut wrong = Vec::new();
    for [commands, cause, fix] in OBSTACLES {
        let mut session = Session::start("two-nodes").await;
        run(&mut session, commands).await;
        for effect in session.app.session.check(CheckScope::Failover) {
            session.perform(effect);
        }
        session.pass(Duration::from_secs(10)).await;
        let mut answers = vec![("status", status(&session.app)), ("why", why(&mut session, "web-ip").await)];
        answers.push(("move", preview(&mut session, "resource move web ha-node-2").await));
        // The start is the fix of a disabled resource.
        if cause != "disabled" {
            run(&mut session, "crm_resource -r web-ip --meta -p target-role -v Stopped").await;
            answers.push(("start", preview(&mut session, "resource start web-ip").await));
        }
        for (question, answer) in answers {
            let has_fix = answer.match_indices(fix).any(|(at, _)| !answer[at + fix.len()..].starts_with('-'));
            if !answer.contains(cause) || !has_fix {
                wrong.push(format!("== {question} after `{commands}` lacks `{cause}` or `{fix}`:\n{answer}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
