//! Commands of crmsh and pcs → intents, their completions, and random input.

use std::sync::OnceLock;

use crate::support::world::World;
use hatui_action::action::catalog::plan;
use hatui_action::action::intent::Intent;
use hatui_action::situation::{ActionTarget, DrbdTask, FenceAction, ResyncAtStop, StackTask, Switch};
use hatui_action::syntax::{SyntaxError, completions, parse};
use hatui_model::model::{DrbdName, NodeName, ResourceId, Text};
use proptest::prelude::*;

fn id(id: &str) -> ResourceId {
    ResourceId::new(id)
}

fn node(name: &str) -> NodeName {
    NodeName::new(name)
}

fn move_to(resource: &str, to: &str) -> Intent {
    Intent::Move { resource: id(resource), to: node(to), keep: false }
}

fn ban(resource: &str, from: &str, promoted_only: bool) -> Intent {
    Intent::Ban { resource: id(resource), node: node(from), promoted_only }
}

fn drbd(task: DrbdTask) -> Intent {
    Intent::Drbd { resource: DrbdName::new("store"), node: node("ha-node-1"), task }
}

/// Every command, and its intent in a healthy cluster with two nodes.
fn table() -> Vec<(&'static str, Intent)> {
    let (on, off) = (Switch::On, Switch::Off);
    let one = || vec![node("ha-node-1")];
    vec![
        ("cluster stop", Intent::Stack(StackTask::StopAll(ResyncAtStop::Await))),
        ("pcs cluster stop --all", Intent::Stack(StackTask::StopAll(ResyncAtStop::Await))),
        ("cluster stop --no-wait", Intent::Stack(StackTask::StopAll(ResyncAtStop::Interrupt))),
        ("cluster stop ha-node-1", Intent::Stack(StackTask::Stop(node("ha-node-1")))),
        ("cluster start", Intent::Stack(StackTask::Start(Vec::new()))),
        ("cluster start ha-node-1", Intent::Stack(StackTask::Start(one()))),
        ("cluster survive ha-node-1", Intent::Stack(StackTask::Survive(node("ha-node-1")))),
        ("resource move web ha-node-2", move_to("web", "ha-node-2")),
        ("resource move web", move_to("web", "ha-node-2")),
        ("resource migrate web ha-node-2", move_to("web", "ha-node-2")),
        ("crm resource move web ha-node-2 force", move_to("web", "ha-node-2")),
        ("pcs resource move web ha-node-2 --wait", move_to("web", "ha-node-2")),
        ("pcs resource move store-clone ha-node-2 --promoted", move_to("store-clone", "ha-node-2")),
        ("Resource Move web ha-node-2", move_to("web", "ha-node-2")),
        ("resource promote store-clone ha-node-2", move_to("store-clone", "ha-node-2")),
        ("promote store-clone on ha-node-2", move_to("store-clone", "ha-node-2")),
        ("move web", move_to("web", "ha-node-2")),
        ("failover web", move_to("web", "ha-node-2")),
        ("failover web to ha-node-2", move_to("web", "ha-node-2")),
        (
            "pcs resource move-with-constraint web ha-node-2",
            Intent::Move { resource: id("web"), to: node("ha-node-2"), keep: true },
        ),
        ("resource ban web ha-node-2", ban("web", "ha-node-2", false)),
        ("resource ban web", ban("web", "ha-node-1", false)),
        ("pcs resource ban store-clone ha-node-2 --promoted", ban("store-clone", "ha-node-2", true)),
        ("resource start web", Intent::Start(id("web"))),
        ("resource enable web", Intent::Start(id("web"))),
        ("resource stop web", Intent::Stop(id("web"))),
        ("resource disable web", Intent::Stop(id("web"))),
        ("resource restart web", Intent::Restart(id("web"))),
        ("resource cleanup", Intent::Cleanup(vec![ActionTarget::Cluster])),
        ("resource cleanup web", Intent::Cleanup(vec![ActionTarget::Resource(id("web"))])),
        ("resource cleanup ha-node-1", Intent::Cleanup(vec![ActionTarget::Node(node("ha-node-1"))])),
        (
            "resource cleanup web ha-node-1",
            Intent::Cleanup(vec![ActionTarget::ResourceOn(id("web"), node("ha-node-1"))]),
        ),
        ("resource refresh", Intent::Refresh(ActionTarget::Cluster)),
        ("resource refresh web ha-node-1", Intent::Refresh(ActionTarget::ResourceOn(id("web"), node("ha-node-1")))),
        ("resource demote store-clone", Intent::Demote(id("store-clone"))),
        ("demote store-clone", Intent::Demote(id("store-clone"))),
        ("resource manage web", Intent::Manage(id("web"), on)),
        ("resource unmanage web", Intent::Manage(id("web"), off)),
        ("resource maintenance web", Intent::Maintenance(vec![ActionTarget::Resource(id("web"))], on)),
        ("resource maintenance web off", Intent::Maintenance(vec![ActionTarget::Resource(id("web"))], off)),
        ("node standby ha-node-1", Intent::Standby(one(), on)),
        ("standby ha-node-1 ha-node-2", Intent::Standby(vec![node("ha-node-1"), node("ha-node-2")], on)),
        ("node online ha-node-1", Intent::Standby(one(), off)),
        ("node unstandby ha-node-1", Intent::Standby(one(), off)),
        ("online ha-node-1", Intent::Standby(one(), off)),
        ("node maintenance ha-node-1", Intent::Maintenance(vec![ActionTarget::Node(node("ha-node-1"))], on)),
        ("node ready ha-node-1", Intent::Maintenance(vec![ActionTarget::Node(node("ha-node-1"))], off)),
        ("node unmaintenance ha-node-1", Intent::Maintenance(vec![ActionTarget::Node(node("ha-node-1"))], off)),
        ("cluster maintenance on", Intent::Maintenance(vec![ActionTarget::Cluster], on)),
        ("cluster maintenance off", Intent::Maintenance(vec![ActionTarget::Cluster], off)),
        ("property set maintenance-mode=true", Intent::Maintenance(vec![ActionTarget::Cluster], on)),
        ("property set maintenance-mode=false", Intent::Maintenance(vec![ActionTarget::Cluster], off)),
        ("crm configure property maintenance-mode=true", Intent::Maintenance(vec![ActionTarget::Cluster], on)),
        ("crm configure property maintenance-mode=false", Intent::Maintenance(vec![ActionTarget::Cluster], off)),
        ("node fence ha-node-1", Intent::Fence(node("ha-node-1"), FenceAction::Reboot)),
        ("pcs stonith fence ha-node-1", Intent::Fence(node("ha-node-1"), FenceAction::Reboot)),
        ("pcs stonith fence ha-node-1 --off", Intent::Fence(node("ha-node-1"), FenceAction::Off)),
        ("fence ha-node-1 off", Intent::Fence(node("ha-node-1"), FenceAction::Off)),
        ("fence ha-node-1 on", Intent::Fence(node("ha-node-1"), FenceAction::On)),
        ("stonith confirm ha-node-1", Intent::Fence(node("ha-node-1"), FenceAction::Confirm)),
        ("crm node clearstate ha-node-1", Intent::Fence(node("ha-node-1"), FenceAction::Confirm)),
        ("constraint remove a b", Intent::Clear(vec![Text::new("a"), Text::new("b")])),
        ("constraint delete a", Intent::Clear(vec![Text::new("a")])),
        ("drbd connect store ha-node-1", drbd(DrbdTask::Connect)),
        ("drbd connect store", drbd(DrbdTask::Connect)),
        (
            "drbd resolve store --keep ha-node-1",
            Intent::Resolve { resource: DrbdName::new("store"), keep: node("ha-node-1"), snapshot: true },
        ),
        (
            "drbd resolve store ha-node-2 --no-snapshot",
            Intent::Resolve { resource: DrbdName::new("store"), keep: node("ha-node-2"), snapshot: false },
        ),
        ("drbd disconnect store ha-node-1", drbd(DrbdTask::Disconnect)),
        ("drbd primary store ha-node-1", drbd(DrbdTask::Primary)),
        ("drbd secondary store ha-node-1", drbd(DrbdTask::Secondary)),
        ("drbd pause-sync store on ha-node-1", drbd(DrbdTask::PauseSync)),
        ("drbd resume-sync store ha-node-1", drbd(DrbdTask::ResumeSync)),
        ("drbd verify store ha-node-1", drbd(DrbdTask::Verify)),
        ("drbd invalidate store ha-node-1", drbd(DrbdTask::Invalidate)),
        ("drbd attach store ha-node-1", drbd(DrbdTask::Attach)),
        ("drbd resize store ha-node-1", drbd(DrbdTask::Resize)),
        ("drbd first-sync store ha-node-1", drbd(DrbdTask::FirstSync)),
    ]
}

#[test]
fn every_command_has_its_intent() {
    let world = World::named("two nodes with DRBD 9, healthy");
    for (command, intent) in table() {
        assert_eq!(parse(command, world.situation()), Ok(intent), "{command}");
    }
}

#[test]
fn every_intent_has_a_command_to_paste() {
    let world = World::named("two nodes with DRBD 9, healthy");
    for (_, intent) in table() {
        let command = hatui_action::syntax::to_command(&intent, world.situation()).unwrap_or_default();
        assert_eq!(parse(&command, world.situation()), Ok(intent));
    }
    assert_eq!(hatui_action::syntax::to_command(&move_to("web", "on"), world.situation()), None);
}

#[test]
fn every_completed_command_is_in_the_table() {
    let world = World::named("two nodes with DRBD 9, healthy");
    // `clear` and `unmove` need a left-over constraint: see the next test.
    let known = |verb: &str| {
        verb == "resource clear"
            || verb == "resource unmove"
            || table()
                .iter()
                .any(|(command, _)| command.trim_start_matches("crm ").trim_start_matches("pcs ").starts_with(verb))
    };
    for (verb, doc) in completions("", world.situation()) {
        assert!(known(&verb), "`{verb}` is not tested");
        assert!(!doc.is_empty(), "`{verb}` has no description");
    }
}

#[test]
fn left_over_constraints_of_a_resource_are_cleared() {
    let world = World::named("plans: constraints of all kinds");
    let cleared = |command: &str| match parse(command, world.situation()) {
        Ok(Intent::Clear(ids)) => ids.iter().map(|id| id.as_str().to_owned()).collect::<Vec<_>>(),
        other => panic!("{command}: {other:?}"),
    };
    assert_eq!(cleared("resource clear web"), ["cli-ban-web-on-ha-node-2"]);
    assert_eq!(cleared("resource clear web-ip ha-node-2"), ["cli-ban-web-on-ha-node-2"]);
    assert_eq!(cleared("resource unmove db"), ["cli-prefer-db", "hatui-move-db-clone"]);
    assert!(cleared("resource clear web ha-node-1").is_empty());
}

#[test]
fn errors_include_the_usage() {
    let world = World::named("three nodes, healthy");
    let error = |command: &str| parse(command, world.situation()).expect_err(command).to_string();
    assert_eq!(error("make coffee"), "unknown command");
    assert_eq!(error(""), "unknown command");
    let usage = hatui_action::syntax::nearest("constraint colocation web with store").unwrap();
    assert!(usage.starts_with("constraint colocation add "), "{usage}");
    assert_eq!(error("resource move"), "missing argument: RESOURCE; usage: resource move RESOURCE [NODE]");
    assert_eq!(
        error("resource move web"),
        "several possible nodes: ha-node-2, ha-node-3; usage: resource move RESOURCE [NODE]"
    );
    assert_eq!(error("resource move web a b"), "unexpected argument: b; usage: resource move RESOURCE [NODE]");
    assert_eq!(
        error("resource move web --lifetime=5"),
        "unknown option: --lifetime=5; usage: resource move RESOURCE [NODE]"
    );
    assert_eq!(error("fence ha-node-1 hard"), "invalid fencing action: hard; usage: fence NODE [reboot|off|on]");
    assert_eq!(error("cluster maintenance maybe"), "invalid value: maybe; usage: cluster maintenance on|off");
    assert!(error("drbd resolve").starts_with("missing argument: DRBD-RESOURCE and --keep NODE; "));
    assert_eq!(error("drbd verify store"), "missing argument: NODE; usage: drbd verify DRBD-RESOURCE NODE");
    assert_eq!(
        error("drbd resolve store"),
        "missing argument: --keep NODE; usage: drbd resolve DRBD-RESOURCE --keep NODE"
    );
    assert!(error("promote web ha-node-2").starts_with("web has no promoted role"));
}

/// A command without one of its options could do something else than intended.
#[test]
fn unknown_options_are_refused() {
    let world = World::named("two nodes with DRBD 9, healthy");
    for command in [
        "node standby --all",
        "fence ha-node-1 --force-off",
        "resource stop web --simulate",
        "fence ha-node-1 on --off",
    ] {
        assert!(matches!(parse(command, world.situation()), Err(SyntaxError::Wrong { .. })), "{command}");
    }
    for command in ["resource stop web --off", "stonith confirm ha-node-1 --off", "stonith confirm ha-node-1 off"] {
        assert!(matches!(parse(command, world.situation()), Err(SyntaxError::Wrong { .. })), "{command}");
    }
}

#[test]
fn every_completion_is_valid_or_needs_another_argument() {
    for situation in ["two nodes with DRBD 9, healthy", "plans: constraints of all kinds", "plans: a resync runs"] {
        let world = World::named(situation);
        let mut typed: Vec<String> = vec![String::new()];
        typed.extend(completions("", world.situation()).into_iter().map(|(command, _)| format!("{command} ")));
        let second: Vec<String> = typed
            .iter()
            .flat_map(|typed| completions(typed, world.situation()))
            .map(|(command, _)| format!("{command} "))
            .collect();
        typed.extend(second);
        typed.sort();
        typed.dedup();
        for typed in typed {
            for (command, _) in completions(&typed, world.situation()) {
                match parse(&command, world.situation()) {
                    Ok(_) => {}
                    Err(SyntaxError::Wrong { what, .. }) => {
                        let open = what.starts_with("missing argument: ")
                            || what.contains("nodes: ")
                            || what.contains("does not run")
                            || what.contains("no other node")
                            || what.contains("no promoted role");
                        assert!(open, "`{command}`, offered for `{typed}`: {what}");
                    }
                    Err(SyntaxError::NoAction) => panic!("`{command}`, offered for `{typed}`, is no action"),
                }
            }
        }
    }
}

#[test]
fn names_are_completed() {
    let world = World::named("two nodes with DRBD 9, healthy");
    let offers =
        |typed: &str| completions(typed, world.situation()).into_iter().map(|(command, _)| command).collect::<Vec<_>>();
    let has = |typed: &str, command: &str| {
        assert!(offers(typed).iter().any(|it| it == command), "{typed}: {:?}", offers(typed));
    };
    has("resource move ", "resource move web");
    has("resource move web ", "resource move web ha-node-2");
    has("resource move web", "resource move web");
    has("node standby ha-node-1 ", "node standby ha-node-1 ha-node-2");
    has("fence ha-node-1 ", "fence ha-node-1 off");
    has("fence ha-node-1 ", "fence ha-node-1");
    has("drbd connect ", "drbd connect store");
    has("crm resource st", "crm resource stop");
}

/// All situations.
fn worlds() -> &'static [World] {
    static WORLDS: OnceLock<Vec<World>> = OnceLock::new();
    WORLDS.get_or_init(World::all)
}

/// `drbdadm` takes the name as a plain argument.
#[test]
fn a_drbd_name_is_no_option_and_does_not_mean_all_resources() {
    let world = World::named("two nodes with DRBD 9, healthy");
    for name in ["all", "--drbdsetup=x"] {
        let task = DrbdTask::Disconnect;
        let intent = Intent::Drbd { resource: DrbdName::new(name), node: node("ha-node-1"), task };
        let refusal = plan(&intent, world.situation()).expect_err("refused");
        assert_eq!(refusal.reasons[0].text, format!("invalid DRBD resource name: {name}"));
    }
}

/// Every intent in every situation has a plan, or a refusal with a next step.
#[test]
fn every_command_is_planned_or_refused_in_every_situation() {
    for world in worlds() {
        for (command, _) in table() {
            let Ok(intent) = parse(command, world.situation()) else { continue };
            match plan(&intent, world.situation()) {
                Ok(plan) => assert!(!plan.refused() && !plan.steps.is_empty(), "{}: {command}", world.name),
                Err(refusal) => {
                    for reason in &refusal.reasons {
                        assert!(
                            reason.fix.is_some() || reason.text.starts_with("nothing to do: "),
                            "{}: {command}: {}",
                            world.name,
                            reason.text
                        );
                    }
                }
            }
        }
    }
}

fn word() -> impl Strategy<Value = String> {
    let known = vec![
        "resource",
        "move",
        "ban",
        "clear",
        "promote",
        "start",
        "stop",
        "restart",
        "cleanup",
        "refresh",
        "manage",
        "unmanage",
        "maintenance",
        "node",
        "standby",
        "online",
        "ready",
        "fence",
        "stonith",
        "confirm",
        "cluster",
        "on",
        "off",
        "to",
        "force",
        "constraint",
        "remove",
        "drbd",
        "connect",
        "disconnect",
        "primary",
        "secondary",
        "pause-sync",
        "resume-sync",
        "verify",
        "invalidate",
        "web",
        "web-ip",
        "web-fs",
        "store",
        "store-clone",
        "db",
        "db-clone",
        "fence-ha-node-1",
        "ha-node-1",
        "ha-node-2",
        "ha-node-3",
        "crm",
        "pcs",
        "--off",
        "--force",
        "--",
        "reboot",
        "cli-ban-web-on-ha-node-2",
        "hatui-move-web",
        "property",
        "set",
        "maintenance-mode=true",
        "failover",
        "unmove",
    ];
    prop_oneof![
        8 => proptest::sample::select(known).prop_map(str::to_owned),
        1 => "\\PC{0,12}",
        1 => any::<String>(),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig { cases: hatui_test_harness::case_count(600, 3000), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn random_commands_are_harmless(command in proptest::collection::vec(word(), 0..6), which in any::<proptest::sample::Index>()) {
        let world = which.get(worlds());
        let command = command.join(" ");
        let _ = completions(&command, world.situation());
        if let Ok(intent) = parse(&command, world.situation()) {
            match plan(&intent, world.situation()) {
                Ok(plan) => {
                    prop_assert!(!plan.refused());
                    prop_assert!(!plan.steps.is_empty());
                    // Typed text is a single argument, and never an option of the tool.
                    for step in &plan.steps {
                        prop_assert!(step.argv.as_slice().iter().all(|word| !word.contains('\n') && !word.contains('\0')));
                    }
                }
                Err(refusal) => prop_assert!(!refusal.reasons.is_empty()),
            }
        }
    }
}
