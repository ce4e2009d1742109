//! Temporary changes of an interrupted session: the next session finds and undoes them.

use std::time::Duration;

use hatui::runtime::effects::carry_out;
use hatui::runtime::node_task::MonitoredNode;
use hatui::runtime::state::StateDir;
use hatui::runtime::{Clock, NodePool};
use hatui::transport::Transport;
use hatui_action::action::intent::Intent;
use hatui_action::action::journal::{JournalEntry, TemporaryChange};
use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::app::screen::{KeyTarget, Overlay};
use hatui_app::session::ClusterEvent;
use hatui_app::session::effect::{Effect, NodeJob};
use hatui_app::text::Key;
use hatui_base::wire::{Argv, Exit, NodeKey, RunId};
use hatui_model::model::cluster::findings::Severity;
use hatui_model::model::{Contact, NodeName, ResourceId, Role, Text};
use hatui_model::observe::FeedOptions;
use hatui_test_harness::TempFolder;

use crate::support::key_session::{Session, is_page_stable, stage};

const MINUTE: Duration = Duration::from_mins(1);

/// A temporary state folder, removed after the test.
struct Folder(TempFolder);

impl Folder {
    fn new(name: &str) -> Self {
        Self(TempFolder::new(&format!("left-{name}")))
    }

    fn state(&self) -> StateDir {
        StateDir::within(&self.0, "night", "desk").unwrap()
    }

    fn journal(&self) -> String {
        std::fs::read_to_string(self.0.join("journal.jsonl")).unwrap_or_default()
    }
}

fn web() -> ResourceId {
    ResourceId::new("web")
}

/// Previews and confirms an action, without waiting for its result.
async fn begin(session: &mut Session, intent: &Intent) {
    for effect in session.app.preview_action(intent) {
        session.perform(effect);
    }
    session.confirm(&intent.title()).await;
}

fn leases(app: &App) -> Vec<String> {
    let views = app.session.live().views().values();
    let locations = views.filter_map(|view| view.locations.as_ref()).flat_map(|locations| &locations.value);
    locations.map(|location| location.id.to_string()).filter(|id| id.starts_with("hatui-move-")).collect()
}

fn offers(app: &App) -> Vec<String> {
    let offers = app.screen().overlays.iter().find_map(|overlay| match overlay {
        Overlay::Choose { title, offers, .. } if title.starts_with("left over") => Some(offers),
        _ => None,
    });
    offers.into_iter().flatten().map(|offer| offer.label.clone()).collect()
}

/// Waits until the offer to undo a left-over change is shown and accepts keys.
async fn wait_for_offer(session: &mut Session) {
    session.until("the offer", MINUTE, |app| !offers(app).is_empty()).await;
    session.press(&[Key::Char('1'), Key::Enter]);
    assert_eq!(offers(&session.app).len(), 1, "a key that was meant for something else");
    let is_stable = |app: &App| app.screen().is_stable(KeyTarget::Box, app.session.now());
    session.until("an offer that stands", MINUTE, is_stable).await;
}

fn runs(app: &App, id: &str, node: &str) -> bool {
    let mut runs = false;
    for item in app.session.live().state().status.iter().flat_map(|status| &status.resources) {
        item.each_primitive(&mut |primitive| {
            runs |= primitive.id.as_str() == id && primitive.on.contains(&NodeName::new(node));
        });
    }
    runs
}

fn target(app: &App, id: &str) -> Option<Role> {
    let mut target = None;
    for item in &app.session.live().state().status.as_ref().unwrap().resources {
        item.each_primitive(&mut |primitive| {
            if primitive.id.as_str() == id {
                target.clone_from(&primitive.target);
            }
        });
    }
    target
}

#[tokio::test(start_paused = true)]
async fn the_constraint_of_an_interrupted_move_is_removed() {
    let folder = Folder::new("move");
    let mut session = Session::start("two-nodes").await;
    session.state = folder.state();
    begin(&mut session, &Intent::Move { resource: web(), to: NodeName::new("ha-node-2"), keep: false }).await;
    // The resource has left its node, so the constraint exists.
    session.until("web under way", MINUTE, |app| !runs(app, "web-app", "ha-node-1")).await;
    assert!(folder.journal().contains("\"nodes\":[\"ha-node-1\",\"ha-node-2\"]"), "{}", folder.journal());
    let mut next = session.kill_and_restart(folder.state());
    // The data arrives in several parts.
    wait_for_offer(&mut next).await;
    assert_eq!(offers(&next.app), ["remove hatui-move-web"]);
    next.press(&[Key::Enter]);
    next.run_action("its removal").await;
    next.until("no constraint", MINUTE, |app| leases(app).is_empty()).await;
    assert_eq!(folder.journal(), "", "removed from the journal after the undo");
    let mut last = next.kill_and_restart(folder.state());
    last.until_live().await;
    assert!(offers(&last.app).is_empty());
}

#[tokio::test(start_paused = true)]
async fn an_interrupted_restart_gets_its_target_role_back() {
    let folder = Folder::new("restart");
    let mut session = Session::start_with_sudo("two-nodes").await;
    session.state = folder.state();
    begin(&mut session, &Intent::Restart(web())).await;
    session.until("web disabled", MINUTE, |app| target(app, "web-ip") == Some(Role::Stopped)).await;
    // As if target-role=Started had been set before.
    let journal = folder.journal();
    let entry: JournalEntry = serde_json::from_str(journal.trim()).unwrap();
    let replacement = TemporaryChange::TargetRole { resource: web(), before: Some(Text::new("Started")) };
    let replacement = JournalEntry::new((&entry.cluster, entry.nodes.clone()), &entry.title, entry.at, &replacement);
    folder.state().remove_from_journal(&entry).unwrap();
    folder.state().add_to_journal(&replacement).unwrap();
    let mut next = session.kill_and_restart(folder.state());
    wait_for_offer(&mut next).await;
    assert!(matches!(&offers(&next.app)[..], [label] if label.contains("web") && label.ends_with("again")));
    next.press(&[Key::Enter]);
    next.run_action("putting it back").await;
    assert_eq!(target(&next.app, "web-ip"), Some(Role::Started));
    assert_eq!(folder.journal(), "");
}

#[tokio::test(start_paused = true)]
async fn service_that_a_restart_has_left_stopped_is_down_until_either_fix() {
    for (id, starts) in [("web", true), ("web", false), ("web-app", true)] {
        let mut session = Session::start_with_sudo("two-nodes").await;
        let resource = ResourceId::new(id);
        begin(&mut session, &Intent::Restart(resource.clone())).await;
        session.until("the stop", MINUTE, |app| target(app, "web-app") == Some(Role::Stopped)).await;
        let mut next = session.kill_and_restart(StateDir::nowhere());
        next.pass(MINUTE).await;
        let finding = next.finding("resource-down").unwrap();
        assert_eq!(finding.severity, Severity::Critical);
        assert!(format!("{:?}", finding.fix()).contains(&format!("resource start {id}")), "{finding:?}");
        assert_eq!(next.app.session.situation().services_down(), Some(vec![web()]));

        begin(&mut next, &if starts { Intent::Start(resource) } else { Intent::Stop(resource) }).await;
        next.pass(MINUTE).await;
        assert_eq!(next.finding("resource-down"), None);
        assert_eq!(runs(&next.app, "web-app", "ha-node-1"), starts);
    }
}

#[tokio::test(start_paused = true)]
async fn the_journal_drops_removed_constraints_and_keeps_those_of_other_clusters() {
    let folder = Folder::new("others");
    let left = TemporaryChange::Constraint { id: Text::new("hatui-move-web") };
    let ours = JournalEntry::new(("test", vec!["ha-node-1".to_owned()]), "move web", 1, &left);
    let same_name = JournalEntry::new(("test", vec!["db-1".to_owned()]), "move web", 2, &left);
    let other = JournalEntry::new(("other", vec!["ha-node-1".to_owned()]), "move web", 3, &left);
    let running = TemporaryChange::TargetRole { resource: web(), before: None };
    let running = JournalEntry::new(("test", vec!["ha-node-1".to_owned()]), "restart web", 4, &running);
    for entry in [&ours, &same_name, &other, &running] {
        folder.state().add_to_journal(entry).unwrap();
    }
    let session = Session::start("two-nodes").await;
    let mut next = session.kill_and_restart(folder.state());
    next.until_live().await;
    next.until("removed constraints dropped", MINUTE, |_| folder.journal().lines().count() == 2).await;
    assert!(offers(&next.app).is_empty());
    let kept: Vec<JournalEntry> = folder.journal().lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert_eq!(kept, [same_name, other]);
}

/// Starts a restart of web under sudo rules, and waits until its resources are disabled.
async fn restarting(folder: &Folder) -> Session {
    let mut session = Session::start_with_sudo("two-nodes").await;
    session.state = folder.state();
    begin(&mut session, &Intent::Restart(web())).await;
    session.until("web disabled", MINUTE, |app| target(app, "web-ip") == Some(Role::Stopped)).await;
    session
}

#[tokio::test(start_paused = true)]
async fn quitting_during_an_action_needs_two_keys_and_undoes_temporary_changes() {
    for key in [Key::Char('q'), Key::Ctrl('c')] {
        let folder = Folder::new("leave");
        let mut session = restarting(&folder).await;
        assert!(session.app.action_rows(120)[0].text().contains("waiting until web is stopped"));
        session.press(&[key]);
        assert!(!session.quit, "asked once more");
        let notice = session.app.screen().notice.clone().unwrap_or_default();
        assert!(notice.starts_with("action still running: press again to cancel it"), "{notice}");
        // Any other key: still running; the question comes again.
        session.press(&[Key::Esc, key]);
        assert!(!session.quit, "not pressed twice in a row");
        session.press(&[key]);
        session.until_quit(Duration::from_secs(9)).await;
        let parting = session.app.exit_messages();
        assert!(parting.len() == 1 && parting[0].starts_with("restart web: cancelled"), "{parting:?}");
        assert_eq!(folder.journal(), "", "it was undone");
        let mut next = session.kill_and_restart(folder.state());
        next.until("web running", MINUTE, |app| runs(app, "web-app", "ha-node-1")).await;
    }
}

#[tokio::test(start_paused = true)]
async fn after_a_signal_temporary_changes_are_undone_within_seconds() {
    let folder = Folder::new("signal");
    let mut session = restarting(&folder).await;
    session.handle(ClusterEvent::Terminate);
    session.handle(ClusterEvent::Terminate);
    assert!(!session.quit, "a second signal changes nothing: a terminal that goes away sends several");
    session.until_quit(Duration::from_secs(9)).await;
    assert_eq!(folder.journal(), "");
    // If no node answers, hatui prints what is left and the command to undo it, and exits.
    let mut session = restarting(&folder).await;
    while session.demo.faults().iter().any(|offer| offer.description.starts_with("freeze")) {
        session.demo.inject('z').unwrap();
    }
    session.handle(ClusterEvent::Terminate);
    session.until_quit(Duration::from_secs(12)).await;
    let parting = session.app.exit_messages().join("\n");
    assert!(parting.contains("restart web: cancelled"), "{parting}");
    assert!(parting.contains("fix: crm_resource -r web --meta -d target-role"), "{parting}");
    assert_eq!(folder.journal().lines().count(), 1);
    let audit = std::fs::read_to_string(folder.0.join("audit.jsonl")).unwrap();
    assert!(audit.lines().all(|line| line.contains("\"title\":\"restart web\"")), "{audit}");
}

#[tokio::test(start_paused = true)]
async fn restart_under_sudo_rules_names_its_command_while_the_link_hangs() {
    let folder = Folder::new("by-hand");
    let mut session = restarting(&folder).await;
    session.demo.with_sim(|sim| (0..2).for_each(|node| sim.hang_login(node, true)));
    session.pass(Duration::from_secs(10)).await;
    let dialog = crate::action_laws::dialog(&session.app);
    assert!(dialog.contains("run on a node: crm_resource -r web --meta -d target-role"), "{dialog}");
}

#[tokio::test(start_paused = true)]
async fn restart_never_starts_what_somebody_has_stopped_meanwhile() {
    for is_killed in [false, true] {
        let mut session = Session::start("two-nodes").await;
        begin(&mut session, &Intent::Restart(web())).await;
        session.until("the stop", MINUTE, |app| !runs(app, "web-app", "ha-node-1")).await;
        let stop = ["-r", "web", "--meta", "-p", "target-role", "-v", "Stopped"];
        session.run_on_first_node(hatui_base::wire::Argv::new("crm_resource").args(stop));
        if is_killed {
            session.pass(Duration::from_millis(200)).await;
            session = session.kill_and_restart(StateDir::nowhere());
        }
        for _ in 0..60 {
            session.pass(Duration::from_secs(1)).await;
            assert!(!session.demo.with_sim(|sim| sim.answers_client()));
        }
        assert!(is_killed || crate::action_laws::dialog(&session.app).contains("someone else has stopped it"));
    }
}

#[tokio::test(start_paused = true)]
async fn open_result_names_a_service_that_has_gone_down_since() {
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, &Intent::Restart(web())).await;
    session.until("the result", MINUTE, |app| crate::action_laws::dialog(app).contains(": done in")).await;
    session.demo.with_sim(|sim| (0..2).for_each(|node| sim.break_configuration(node, "web-app")));
    let crash = hatui_sim::Fault { what: hatui_sim::FaultTarget::Resource("web-app".into()), repairs: false };
    session.demo.with_sim(|sim| sim.inject(&crash));
    session.pass(MINUTE).await;
    let dialog = crate::action_laws::dialog(&session.app);
    assert!(dialog.contains("web is down"), "{dialog}");
}

#[tokio::test(start_paused = true)]
async fn late_renewal_stops_no_service_that_has_returned() {
    let mut session = Session::start("two-nodes").await;
    session.demo.with_sim(|sim| sim.slow_down_operation("web-app", "stop", Duration::from_secs(10)));
    begin(&mut session, &Intent::Restart(web())).await;
    session.pass(Duration::from_secs(6)).await;
    session.demo.with_sim(|sim| (0..2).for_each(|node| sim.hang_login(node, true)));
    session.pass(Duration::from_millis(1500)).await;
    let renewal = session.last_change.clone().unwrap();
    assert!(renewal.to_string().contains("--modify --scope constraints"), "{renewal}");

    let mut session = session.kill_and_restart(StateDir::nowhere());
    session.demo.with_sim(|sim| (0..2).for_each(|node| sim.hang_login(node, false)));
    for _ in 0..60 {
        if session.demo.with_sim(|sim| sim.answers_client()) {
            break;
        }
        session.pass(Duration::from_millis(200)).await;
    }
    session.output_on_first_node(renewal).await;
    for _ in 0..30 {
        session.pass(Duration::from_secs(1)).await;
        assert!(session.demo.with_sim(|sim| sim.answers_client()));
    }
}

#[tokio::test(start_paused = true)]
async fn deletion_is_not_applied_after_its_stop_has_ended() {
    let mut session = Session::start("two-nodes").await;
    let keys: Vec<Key> = ":resource delete web-ip".chars().map(Key::Char).chain([Key::Enter]).collect();
    session.press(&keys);
    session.confirm("the deletion").await;
    session.until("the stop", MINUTE, |app| !runs(app, "web-app", "ha-node-1")).await;

    // The workstation sleeps while it asks for the version that the patch is bound to.
    let has_asked = std::rc::Rc::new(std::cell::Cell::new(false));
    let seen = has_asked.clone();
    session.own_answer = Box::new(move |_, argv| {
        seen.set(seen.get() || argv.as_slice() == ["cibadmin", "-Q", "-n"]);
        None
    });
    session.until("the question", MINUTE, |_| has_asked.get()).await;
    tokio::time::sleep(Duration::from_mins(10)).await;
    assert!(session.demo.with_sim(|sim| sim.answers_client()));

    session.pass(MINUTE).await;
    let dialog = crate::action_laws::dialog(&session.app);
    assert!(session.demo.with_sim(|sim| sim.is_configured(0, "web-ip")), "{dialog}");
    assert!(dialog.contains("the stop has ended by itself"), "{dialog}");
}

#[tokio::test(start_paused = true)]
async fn a_running_action_is_not_suspended() {
    let folder = Folder::new("suspend");
    let mut session = restarting(&folder).await;
    session.press(&[Key::Esc]);
    let effects = session.app.handle(Event::ScriptedKey(Key::Ctrl('z')), session.clock.now());
    assert!(!effects.contains(&Effect::Suspend));
    let notice = session.app.screen().notice.clone().unwrap_or_default();
    assert!(notice.starts_with("not suspended"), "{notice}");
}

#[tokio::test(start_paused = true)]
async fn quitting_before_the_first_command_changes_nothing() {
    let mut session = Session::start("two-nodes").await;
    for effect in session.app.preview_action(&Intent::Restart(web())) {
        session.perform(effect);
    }
    session
        .until("the preview", MINUTE, |app| {
            matches!(stage(app), Some(hatui_app::session::actions::Stage::Ready { .. }))
        })
        .await;
    let name =
        stage(&session.app).and_then(hatui_app::session::actions::Stage::plan).unwrap().confirmation.name.clone();
    for effect in session.app.confirm_action(&name, true) {
        session.perform(effect);
    }
    session.handle(ClusterEvent::Terminate);
    assert_eq!(session.app.exit_messages(), ["restart web: cancelled; nothing was changed"]);
}

#[tokio::test(start_paused = true)]
async fn without_a_journal_entry_the_command_is_not_run() {
    let folder = Folder::new("full");
    let mut session = Session::start("two-nodes").await;
    session.state = folder.state();
    std::fs::create_dir(folder.0.join("journal.jsonl")).unwrap();
    for effect in session.app.preview_action(&Intent::Restart(web())) {
        session.perform(effect);
    }
    session.run_until_verdict("the restart").await;
    let Some(hatui_app::session::actions::Stage::Over { verdict, .. }) = stage(&session.app) else {
        panic!("not over")
    };
    assert_eq!(verdict.outcome, hatui_action::action::Outcome::NotDone);
    let notes = verdict.notes.join("\n");
    assert!(notes.contains("the journal in ") && notes.contains("nothing was changed"), "{notes}");
    assert_eq!(target(&session.app, "web-ip"), None);
}

/// A home directory can hang for a while, for example on a network file system.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_hanging_home_directory_delays_only_commands_that_need_the_journal() {
    let folder = Folder::new("hung");
    let state = folder.state();
    // All writes wait for this lock.
    let hung = std::fs::File::create(folder.0.join("lock")).unwrap();
    hung.lock().unwrap();
    let (recover, recovers) = std::sync::mpsc::channel::<()>();
    let home = std::thread::spawn(move || {
        // Without a limit, a loop that waits for the home would hang this test.
        let _ = recovers.recv_timeout(2 * MINUTE);
        drop(hung);
    });
    let node = NodeKey::new("here");
    let watched = MonitoredNode { key: node.clone(), transport: Transport::Local, options: FeedOptions::default() };
    let (mut pool, _, mut events) = NodePool::connect(vec![watched], Clock::start());
    while !matches!(events.recv().await.unwrap(), ClusterEvent::Contact(_, Contact::Connected)) {}
    let left = TemporaryChange::Constraint { id: Text::new("hatui-move-web") };
    let entry = JournalEntry::new(("shop", Vec::new()), "move web", 1, &left);
    let run = |number: u64, first: Option<JournalEntry>| {
        let job = NodeJob::Ask(Argv::new("true"));
        Effect::Run { run: RunId(number), node: node.clone(), job, deadline: MINUTE, for_action: true, first }
    };
    // The order in the journal matters: the entry stays if it is removed before it is written.
    for effect in [Effect::Forget(entry.clone()), run(1, Some(entry)), run(2, None)] {
        assert!(matches!(carry_out(effect, &mut pool, &state), Ok(None)));
    }
    assert!(!home.is_finished(), "the loop waited for the home");
    let mut ended = async || loop {
        if let ClusterEvent::Ran { run, exit, .. } = events.recv().await.unwrap() {
            break (run, exit);
        }
    };
    assert_eq!(ended().await, (RunId(2), Exit::Code(0)));
    assert!(matches!(carry_out(run(3, None), &mut pool, &state), Ok(None)));
    assert_eq!(ended().await, (RunId(3), Exit::Code(0)), "the first command ran before it was written down");
    assert!(folder.journal().is_empty());
    recover.send(()).unwrap();
    assert_eq!(ended().await, (RunId(1), Exit::Code(0)));
    assert_eq!(folder.journal().lines().count(), 1);
    home.join().unwrap();
    pool.close(events).await;
}

#[tokio::test(start_paused = true)]
async fn temporary_changes_of_a_running_session_are_not_offered() {
    let folder = Folder::new("two");
    let session = restarting(&folder).await;
    let mut other = Session::on(session.demo.clone(), session.clock, folder.state());
    other.until_live().await;
    assert!(offers(&other.app).is_empty());
    assert_eq!(folder.journal().lines().count(), 1, "nor forgotten");
}

/// Runs the program and sends a signal during the action: its exit code and output.
fn interrupted(signal: &str) -> (Option<i32>, String) {
    use std::io::{BufRead as _, BufReader, Read as _};
    use std::process::{Command, Stdio};
    let home = TempFolder::new("signal");
    // These tests may run under `nohup`. BSD's env cannot undo that.
    let mut program = Command::new("env")
        .args(cfg!(target_os = "linux").then_some("--default-signal=HUP"))
        .arg(env!("CARGO_BIN_EXE_hatui"))
        .args(["run", "--demo", "two-nodes", "--yes", "resource restart web"])
        .env("HOME", &home)
        .env("LC_ALL", "C.UTF-8")
        .env_remove("HATUI_CONFIG")
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let mut output = String::new();
    let mut errors = BufReader::new(program.stderr.take().unwrap());
    while !output.contains("until web is stopped") {
        assert!(errors.read_line(&mut output).unwrap() > 0, "it ended: {output}");
    }
    // A terminal that is closed sends several signals.
    let pid = program.id().to_string();
    let pids = vec![pid; if signal == "-INT" { 1 } else { 3 }];
    assert!(hatui_test_harness::kill_command().arg(signal).args(pids).status().unwrap().success());
    errors.read_to_string(&mut output).unwrap();
    program.stdout.take().unwrap().read_to_string(&mut output).unwrap();
    (program.wait().unwrap().code(), output)
}

#[test]
fn interrupted_run_command_undoes_temporary_changes() {
    for signal in ["-INT", "-TERM"] {
        let (code, output) = interrupted(signal);
        assert!(output.contains("interrupted: cancelling"), "{signal}: {output}");
        // hatui does not wait until the resource runs again.
        let (expected, outcome) = if output.contains("result unknown") {
            ("nothing left over", hatui_action::action::Outcome::Unknown)
        } else {
            ("temporary changes were undone", hatui_action::action::Outcome::Cancelled)
        };
        assert!(output.contains(expected), "{signal}: {output}");
        assert_eq!(code, Some(i32::from(outcome.exit_code())), "{signal}: {output}");
    }
}

#[test]
fn run_command_finishes_its_action_after_sighup() {
    let (code, output) = interrupted("-HUP");
    assert!(code == Some(0) && !output.contains("cancel"), "{code:?}: {output}");
}

#[tokio::test(start_paused = true)]
async fn monitor_without_terminal_finishes_its_move_even_if_it_is_terminated() {
    for (is_terminated, result) in [(false, "done"), (true, "despite the cancel")] {
        let folder = Folder::new(&format!("hang-up-{result}"));
        let mut session = Session::start("two-nodes").await;
        session.state = folder.state();
        begin(&mut session, &Intent::Move { resource: web(), to: NodeName::new("ha-node-2"), keep: false }).await;
        session.handle(ClusterEvent::HangUp);
        session.handle(if is_terminated { ClusterEvent::Terminate } else { ClusterEvent::HangUp });
        session.until_quit(MINUTE).await;

        assert!(runs(&session.app, "web-app", "ha-node-2"));
        assert!(session.app.exit_messages().concat().contains(result), "{:?}", session.app.exit_messages());
        assert_eq!(folder.journal(), "");
        let stored = std::fs::read_to_string(folder.0.join("edits.jsonl")).unwrap_or_default();
        assert!(stored.contains("\"result\":\"done\""), "{stored}");
    }
}

#[tokio::test(start_paused = true)]
async fn demotion_persists_until_undo() {
    let mut session = Session::start("two-nodes").await;
    let store = ResourceId::new("store-clone");
    let promoted = |app: &App| {
        let mut promoted = false;
        for item in &app.session.live().state().status.as_ref().unwrap().resources {
            item.each_primitive(&mut |primitive| promoted |= primitive.role == Role::Promoted);
        }
        promoted
    };
    begin(&mut session, &Intent::Demote(store.clone())).await;
    let over = |app: &App| matches!(stage(app), Some(hatui_app::session::actions::Stage::Over { .. }));
    session.until("the verdict", 5 * MINUTE, over).await;
    assert!(!promoted(&session.app));
    // The verdict is still available if the page was closed just before the end.
    session.press(&[Key::Esc]);
    assert!(over(&session.app) && session.app.screen().overlays.is_empty(), "{:?}", session.app.screen().overlays);
    session.until("a verdict that stands", MINUTE, is_page_stable).await;
    // `u` on the page undoes the action.
    session.press(&[Key::Char('a'), Key::Char('u')]);
    session.run_action("its undoing").await;
    session.until("a promoted copy", MINUTE, promoted).await;
}

#[test]
fn unusable_state_folder_is_an_error() {
    let folder = TempFolder::new("file");
    std::fs::write(folder.join("file"), "").unwrap();
    assert!(StateDir::within(&folder.join("file"), "night", "desk").is_err());
}

#[tokio::test(start_paused = true)]
async fn full_disk_names_its_fix() {
    let folder = Folder::new("full");
    let state = folder.state();
    let message =
        async |file| state.write(file, |_| Err(std::io::ErrorKind::StorageFull.into())).wait().await.unwrap_err();
    let first = message("the journal").await;
    assert!(first.contains("fix: free some space, or set XDG_STATE_HOME"), "{first}");
    assert_eq!(message("the audit log").await, first, "the screen shows one message");
}
