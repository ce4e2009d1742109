//! The laws of endings for each verb: it is cancelled, terminated or killed at one of its steps.
//!
//! A seed selects the case by its remainder, so a series of seeds plays each verb before it repeats one.

use std::time::Duration;

use hatui::runtime::state::StateDir;
use hatui_action::action::Outcome;
use hatui_app::app::event::Event;
use hatui_app::session::ClusterEvent;
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_base::wire::Argv;
use hatui_sim::{Fault, FaultTarget, Scenario};
use hatui_test_harness::case_count;
use hatui_test_harness::random_cib::Rng;

use super::verb_cases::{self, VerbCase};
use super::{LIMIT, SPREAD, STEP, STOP_LIFETIME, TWO_NODES, dialog, type_command};
use crate::support::key_session::{Session, stage};
use crate::support::seeds::{pick, play_all};

/// For how long a client is followed after the end of hatui.
const AFTERMATH: Duration = Duration::from_mins(3);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Ending {
    Cancel,
    Terminate,
    /// hatui ends at once.
    TerminateTwice,
    Kill,
}

const ENDINGS: [Ending; 4] = [Ending::Cancel, Ending::Terminate, Ending::TerminateTwice, Ending::Kill];

#[derive(Debug, Clone, Copy)]
struct Mishap {
    ending: Ending,
    /// Counted from 0.
    step: usize,
    delay: Duration,
}

/// What a play has shown.
#[derive(Debug)]
#[expect(clippy::struct_excessive_bools, reason = "each is so or not by itself")]
struct PlayResult {
    steps: Vec<String>,
    has_misbehaved: bool,
    outcome: Option<Outcome>,
    /// Empty after a kill.
    last_words: String,
    is_changed: bool,
    pause: Duration,
    served_before: bool,
    serves_after: bool,
}

async fn prepare(session: &mut Session, preparation: &str) {
    let inject = |what| session.demo.with_sim(|sim| sim.inject(&Fault { what, repairs: false }));
    match (preparation, preparation.split_once("# ")) {
        ("crash", _) => inject(FaultTarget::Resource("web-app".to_owned())),
        ("split brain", _) => inject(FaultTarget::Data(0)),
        ("loss", _) => session.demo.with_sim(|sim| sim.kill_node(1)),
        ("unfenced loss", _) => {
            inject(FaultTarget::Fencing(1));
            session.demo.with_sim(|sim| sim.kill_node(1));
        }
        (_, Some((node, command))) => {
            let mut arguments = command.split(' ');
            session.run_on(node.parse::<usize>().unwrap() - 1, Argv::new(arguments.next().unwrap()).args(arguments));
            return session.pass(Duration::from_secs(4)).await;
        }
        (command, None) => {
            type_command(
                session,
                if command == "cache" { "resource create cache ocf:pacemaker:Dummy" } else { command },
            );
            session.run_action(command).await;
            return session.pass(Duration::from_secs(4)).await;
        }
    }
    for _ in 0..8 {
        session.pass(Duration::from_secs(5)).await;
    }
}

async fn start(case: VerbCase, stop: Duration) -> Session {
    let scenario = match case.scenario {
        "pair" => Scenario::from_toml(&format!("{TWO_NODES}fencing = 'resource-and-stonith'\n")).ok(),
        "plain pair" => Scenario::named("two-nodes"),
        _ => Scenario::named("postgresql"),
    };
    let mut session = Session::start_in(&scenario.unwrap(), |_| ()).await;
    session.handle(Event::Resize { columns: 200, rows: 80 });
    for preparation in case.preparation.split("; ").filter(|own| !own.is_empty()) {
        prepare(&mut session, preparation).await;
    }
    session.demo.with_sim(|sim| {
        sim.slow_down_operation("web-app", "stop", stop);
        sim.slow_down_operation("db", "demote", stop);
    });
    session
}

/// The configuration, and where Pacemaker runs.
async fn settings(session: &Session) -> String {
    let cib = session.output_on_first_node(Argv::new("cibadmin").arg("-Q")).await;
    let configuration = cib.split_once("<configuration").and_then(|(_, rest)| rest.split_once("</configuration>"));
    let nodes = 0..session.demo.nodes().len();
    let daemons: Vec<_> = nodes.map(|node| session.demo.with_sim(|sim| sim.node_truth(node).runs_pacemaker)).collect();
    // crm_resource leaves the set of a meta attribute that it deletes.
    let empty_set = regex::Regex::new(r#"\s*<meta_attributes id="[^"]*"/>"#).unwrap();
    format!("{daemons:?} {}", empty_set.replace_all(configuration.unwrap_or_default().0, ""))
}

fn serves(session: &Session) -> bool {
    session.demo.with_sim(|sim| sim.service_truths().into_values().all(|serves| serves))
}

async fn play(case: VerbCase, stop: Duration, mishap: Option<Mishap>) -> PlayResult {
    let mut session = start(case, stop).await;
    let (before, served_before) = (settings(&session).await, serves(&session));
    type_command(&mut session, case.command);
    session.confirm(case.command).await;
    let plan = stage(&session.app).and_then(Stage::plan).unwrap();
    let steps: Vec<String> = plan.steps.iter().map(|step| step.description.clone()).collect();
    let (title, began) = (plan.title.clone(), session.clock.now());
    let (mut pause, mut reached, mut ending) = (Duration::ZERO, None, None);
    while let Some(Stage::Running { execution, .. }) = stage(&session.app).filter(|_| !session.quit) {
        let now = session.clock.now();
        assert!(now.since(began) < LIMIT, "{case:?} does not end after {mishap:?}");
        let step = execution.progress(now).step;
        if let Some(mishap) = mishap.filter(|mishap| ending.is_none() && step >= mishap.step)
            && now.since(*reached.get_or_insert(now)) >= mishap.delay
        {
            ending = Some(mishap.ending);
            match mishap.ending {
                Ending::Cancel => session.press(&[Key::Char('x')]),
                Ending::Terminate => session.handle(ClusterEvent::Terminate),
                Ending::TerminateTwice => {
                    session.handle(ClusterEvent::Terminate);
                    break;
                }
                Ending::Kill => break,
            }
        }
        // Some steps last only for one command.
        let time = if now.since(began) < Duration::from_secs(1) { STEP / 8 } else { STEP };
        session.pass(time).await;
        pause += if serves(&session) { Duration::ZERO } else { time };
    }

    let verdict = if let Some(Stage::Over { verdict, .. }) = stage(&session.app) { Some(verdict) } else { None };
    let outcome = verdict.map(|verdict| verdict.outcome.clone());
    let last_words = match ending {
        Some(Ending::Kill) => String::new(),
        Some(Ending::Terminate | Ending::TerminateTwice) => {
            session.app.exit_messages().join("\n").replacen(&title, "", 1)
        }
        Some(Ending::Cancel) | None => verdict.map_or_else(|| dialog(&session.app), |verdict| verdict.notes.join("\n")),
    };
    let session = session.kill_and_restart(StateDir::nowhere());
    for _ in 0..AFTERMATH.as_millis() / STEP.as_millis() {
        tokio::time::sleep(STEP).await;
        pause += if serves(&session) { Duration::ZERO } else { STEP };
    }
    // Nobody has taken the events of that session, so it runs no command any more.
    let mut session = session.kill_and_restart(StateDir::nowhere());
    session.pass(Duration::from_secs(2)).await;
    let (is_changed, serves_after) = (settings(&session).await != before, serves(&session));
    PlayResult {
        steps,
        has_misbehaved: ending.is_some(),
        outcome,
        last_words,
        is_changed,
        pause,
        served_before,
        serves_after,
    }
}

fn judge(case: VerbCase, mishap: Mishap, plain: &PlayResult, seen: &PlayResult) {
    let require = |holds: bool, law: &str| assert!(holds, "{law}\n{case:?}\n{mishap:?}\n{seen:#?}\n{plain:#?}");
    let says = |text: &str| seen.last_words.contains(text);
    let is_done = matches!(seen.outcome, Some(Outcome::Done | Outcome::DoneWithWarnings));
    if seen.is_changed && mishap.ending != Ending::Kill && !is_done {
        let names_change = seen.steps.iter().any(|step| says(&format!("\"{step}\"")))
            || says("left over: ")
            || says("the configuration stays changed");
        require(names_change, "the last words name what stays changed");
        require(!says("nothing left over") && !says("nothing was changed"), "the last words deny no change");
    }
    // An action that stops or starts a service on purpose has no pause to compare.
    if plain.served_before && plain.serves_after {
        let is_unattended = matches!(mishap.ending, Ending::Kill | Ending::TerminateTwice);
        let bound = plain.pause + SPREAD + if is_unattended { STOP_LIFETIME } else { Duration::ZERO };
        require(seen.serves_after, "the services run in the end");
        require(seen.pause <= bound, &format!("the pause is at most {bound:?}"));
    }
}

/// `mishaps` gets the number of steps.
#[tokio::main(flavor = "current_thread", start_paused = true)]
async fn try_out(case: VerbCase, stop_seconds: u64, mishaps: impl FnOnce(usize) -> Vec<Mishap>) -> Vec<PlayResult> {
    let stop = Duration::from_secs(stop_seconds);
    let plain = Box::pin(play(case, stop, None)).await;
    let mut all = Vec::new();
    for mishap in mishaps(plain.steps.len()) {
        let seen = Box::pin(play(case, stop, Some(mishap))).await;
        judge(case, mishap, &plain, &seen);
        all.push(seen);
    }
    all
}

#[test]
fn random_verbs_keep_the_laws_of_endings() {
    play_all(case_count(4, verb_cases::all().len() as u32), |seed| {
        let (rng, cases) = (&mut Rng::new(seed), verb_cases::all());
        let (ending, stop_seconds) = (pick(rng, &ENDINGS), pick(rng, &[0, 6, 14]));
        let delay = STEP * pick(rng, &[0, 0, 1, 4]);
        let mishap = |steps| vec![Mishap { ending, step: rng.below(steps), delay }];
        try_out(cases[seed as usize % cases.len()], stop_seconds, mishap)[0].has_misbehaved
    });
}

fn case(command: &str) -> VerbCase {
    verb_cases::all().into_iter().find(|case| case.command == command).unwrap()
}

fn once(command: &str, stop_seconds: u64, ending: Ending) -> PlayResult {
    let mishap = Mishap { ending, step: 0, delay: Duration::from_secs(2) };
    let seen = try_out(case(command), stop_seconds, |_| vec![mishap]).remove(0);
    assert!(seen.has_misbehaved, "{seen:#?}");
    seen
}

#[test]
fn restart_of_a_database_keeps_the_laws_at_each_step() {
    let at_each_step = |steps| {
        let of_step = |step| ENDINGS.map(|ending| Mishap { ending, step, delay: Duration::ZERO });
        (0..steps).flat_map(of_step).collect()
    };
    assert!(try_out(case("resource restart db-clone"), 0, at_each_step).iter().all(|seen| seen.has_misbehaved));
}

#[test]
fn only_a_restart_that_demotes_is_finished_despite_a_cancel() {
    for ending in [Ending::Cancel, Ending::Terminate] {
        let seen = once("resource restart db-clone", 14, ending);
        assert!(seen.outcome == Some(Outcome::Done) && seen.last_words.contains("despite the cancel"), "{seen:#?}");
    }
    assert_eq!(once("resource restart web", 6, Ending::Cancel).outcome, Some(Outcome::Cancelled));
}

#[test]
fn cancelled_deletion_finishes_its_demotion_and_deletes_nothing() {
    for ending in [Ending::Cancel, Ending::Terminate] {
        let seen = once("resource delete db-clone", 14, ending);
        assert!(seen.serves_after && seen.pause > Duration::from_secs(14), "{seen:#?}");
        assert!(!seen.last_words.contains("left over: "), "{seen:#?}");
    }
}

#[test]
fn terminated_standby_is_named_with_its_undo() {
    let seen = once("node standby ha-node-1", 14, Ending::Terminate);
    assert!(seen.outcome.is_none() && seen.last_words.contains("hatui node online ha-node-1"), "{seen:#?}");
}
