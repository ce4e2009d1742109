//! Golden plans: a command of crmsh or pcs in a situation → its plan, or why it is refused.

mod rows;

use std::fmt::Write as _;
use std::time::Duration;

use crate::support::golden::assert_golden;
use crate::support::world::{NodeData, World};
use hatui_action::action::Danger;
use hatui_action::action::catalog::plan;
use hatui_action::action::journal::TemporaryChange;
use hatui_action::action::plan::{ActionPlan, ActionStep, Guard, PreviewRequest, StepNode, Undo};
use hatui_action::forecast::preview::PreviewStep;
use hatui_action::situation::remark::{Refusal, RemarkLevel};
use hatui_action::syntax::parse;
use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::session::actions::Stage;
use hatui_app::session::effect::Effect;
use hatui_app::session::{ClusterEvent, ClusterKind};
use hatui_app::text::Key;
use hatui_base::wire::{Exit, NodeKey};
use hatui_model::model::reports::observation::Observed;
use hatui_model::model::{Cluster, Contact, Dc, Feed, RingId};

fn level(level: RemarkLevel) -> &'static str {
    match level {
        RemarkLevel::Note => "note",
        RemarkLevel::Warn => "warn",
        RemarkLevel::Raise => "raise",
        RemarkLevel::Refuse => "refuse",
    }
}

fn write_remark(text: &mut String, remark: &hatui_action::situation::remark::Remark) {
    let fix = remark.fix.as_ref().map_or_else(String::new, |fix| format!(" ({fix})"));
    let _ = writeln!(text, "    {}: {}{fix}", level(remark.level), remark.text);
}

fn write_step(text: &mut String, number: usize, step: &ActionStep, plan: &ActionPlan) {
    let _ = writeln!(text, "  {number}. {}", step.description);
    let _ = writeln!(text, "       {}", step.argv);
    let at = match &step.at {
        StepNode::Asked => format!("on {} (best node)", plan.asked.1),
        StepNode::Node(node) => format!("on {node}"),
    };
    let guard = match &step.guard {
        Guard::Unchanged(facts) => format!("if {} facts are unchanged", facts.len()),
        Guard::Holds(states) => {
            let states: Vec<String> = states.iter().map(hatui_action::action::Expect::description).collect();
            if states.is_empty() { "always".to_owned() } else { format!("if {}", states.join("; ")) }
        }
        Guard::Always => "always".to_owned(),
    };
    let bumps = if step.bumps == 0 { String::new() } else { format!(", epoch +{}", step.bumps) };
    let _ = writeln!(text, "       {at}, {guard}, within {} s{bumps}", step.deadline.as_secs());
    let effect: Vec<String> = step.effect.iter().map(hatui_action::action::Expect::description).collect();
    let _ = writeln!(text, "       effect: {}", effect.join("; "));
    if let Some(left) = &step.leaves {
        let before = match left {
            TemporaryChange::TargetRole { before, .. } => {
                format!(" (before: {})", before.as_deref().unwrap_or("nothing"))
            }
            TemporaryChange::Constraint { .. } => String::new(),
        };
        let _ = writeln!(text, "       temporary: {}{before}; undo: {}", left.description(), left.undo());
    }
    if step.releases {
        let _ = writeln!(text, "       undoes the temporary change");
    }
    if let Some(wait) = &step.wait {
        let until: Vec<String> = wait.until.iter().map(hatui_action::action::Expect::description).collect();
        let _ =
            writeln!(text, "       waits {} ({} s): {}", wait.description, wait.at_most.as_secs(), until.join("; "));
        let _ = writeln!(text, "       after a cancel: {}", wait.cancel_leaves);
    }
}

fn preview(request: &PreviewRequest) -> String {
    match request {
        PreviewRequest::DryRun(argv) => format!("dry run: {argv}"),
        PreviewRequest::None(why) => format!("none: {why}"),
        PreviewRequest::Copy(items) => {
            let item = |item: &PreviewStep| match item {
                PreviewStep::Try(argv) => format!("try {argv}"),
                PreviewStep::Attribute(..) | PreviewStep::Forget(..) | PreviewStep::Lose(..) => item.args().join(" "),
                PreviewStep::Plan(args) if args.is_empty() => "plan".to_owned(),
                PreviewStep::Plan(args) => format!("plan {}", args.join(" ")),
            };
            items.iter().map(item).collect::<Vec<_>>().join("; ")
        }
    }
}

fn plan_text(plan: &ActionPlan) -> String {
    let confirmation = &plan.confirmation;
    let typed = match confirmation.danger {
        Danger::Confirm => "confirm".to_owned(),
        Danger::Name => format!("type {}", confirmation.name),
        Danger::Statement => format!("type {}, and confirm: {}", confirmation.name, confirmation.statement),
    };
    let mut text = format!("  {} [{typed}]\n", plan.title);
    for item in &plan.remarks {
        write_remark(&mut text, item);
    }
    for (at, item) in plan.steps.iter().enumerate() {
        write_step(&mut text, at + 1, item, plan);
    }
    let expected: Vec<String> = plan.expected.iter().map(hatui_action::action::Expect::description).collect();
    let _ = writeln!(text, "  expected: {}", expected.join("; "));
    let _ = writeln!(text, "  preview: {}", preview(&plan.request));
    let undo = match &plan.undo {
        Undo::By(intent) => intent.title(),
        Undo::Words(command) => command.clone(),
        Undo::No(why) => format!("none: {why}"),
    };
    let _ = writeln!(text, "  undo: {undo}");
    text
}

fn refusal_text(refusal: &Refusal) -> String {
    let mut text = format!("  REFUSED: {}\n", refusal.title);
    for reason in &refusal.reasons {
        write_remark(&mut text, reason);
    }
    text
}

/// The result of a typed command.
fn row(command: &str, world: &World) -> String {
    let situation = world.situation();
    let outcome = match parse(command, situation) {
        Err(error) => format!("  ERROR: {error}\n"),
        Ok(intent) => match plan(&intent, situation) {
            Ok(plan) => plan_text(&plan),
            Err(refusal) => refusal_text(&refusal),
        },
    };
    format!("> {command}\n{outcome}")
}

#[test]
fn plans_and_refusals_match_goldens() {
    for (name, situation, intents) in rows::ROWS {
        let world = World::named(situation);
        let mut text = format!("{}\n", world.name.trim_start_matches("plans: "));
        for command in *intents {
            text.push('\n');
            text.push_str(&row(command, &world));
        }
        assert_golden("plans", *name, text);
    }
}

#[test]
fn there_are_enough_rows_without_duplicates() {
    let mut all: Vec<(&str, &str)> = Vec::new();
    for (_, situation, intents) in rows::ROWS {
        all.extend(intents.iter().map(|command| (*situation, *command)));
    }
    let before = all.len();
    all.sort_unstable();
    all.dedup();
    assert_eq!(all.len(), before, "duplicate row");
    assert!(before >= 150, "{before} rows");
}

/// Every refusal has a reason and a next step. No plan contains a refusal.
#[test]
fn every_refusal_has_a_next_step() {
    for (_, situation, intents) in rows::ROWS {
        let world = World::named(situation);
        for command in *intents {
            let Ok(intent) = parse(command, world.situation()) else { continue };
            match plan(&intent, world.situation()) {
                Ok(plan) => {
                    assert!(!plan.refused(), "{situation}: {command}");
                    assert!(!plan.steps.is_empty() && !plan.expected.is_empty(), "{situation}: {command}");
                    assert!(
                        !plan.not_asked.contains(&plan.asked.1),
                        "{situation}: {command}: runs on the node to be fenced"
                    );
                }
                Err(refusal) => {
                    assert!(!refusal.reasons.is_empty(), "{situation}: {command}");
                    for reason in &refusal.reasons {
                        let is_done = reason.text.starts_with("nothing to do: ");
                        assert!(
                            reason.fix.is_some() || is_done,
                            "{situation}: {command}: no next step for: {}",
                            reason.text
                        );
                    }
                }
            }
        }
    }
}

#[test]
fn a_connect_that_may_discard_data_needs_the_name_of_the_node() {
    let confirmation = |situation: &str| {
        let world = World::named(situation);
        let intent = parse("drbd connect store ha-node-1", world.situation()).expect("an action");
        plan(&intent, world.situation()).expect("a plan").confirmation
    };
    let discards = confirmation("plans: a split brain, in which DRBD discards");
    assert_eq!((discards.danger, discards.name.as_str()), (Danger::Name, "ha-node-2"));
    let unknown = confirmation("plans: a split brain, and no node tells");
    assert_eq!((unknown.danger, unknown.name.as_str()), (Danger::Name, "ha-node-1 ha-node-2"));
    let disconnects = confirmation("Pacemaker is all green while both ends are StandAlone");
    assert_eq!(disconnects.danger, Danger::Confirm);
}

#[test]
fn promotion_by_hand_of_a_copy_that_drbd_has_banned_is_a_loss_of_data() {
    let mut world = World::named("two nodes with DRBD 9, healthy");
    world.apply("by = ['ha-node-1']\nsilent = true");
    world.apply(
        "dc = 'ha-node-2'\nnodes = { ha-node-1 = 'offline' }\n\
         resources = { 'store-clone+/store' = ['Stopped unmanaged', 'Unpromoted ha-node-2 unmanaged'] }\n\
         bans = ['drbd-fence-by-handler-store-store-clone store-clone ha-node-2']\n\
         drbd.store = { connection = 'Connecting', peer_role = 'Unknown', peer_disk = 'DUnknown' }",
    );
    world.advance(10);
    let intent = parse("drbd primary store ha-node-2", world.situation()).unwrap();
    let remarks = plan(&intent, world.situation()).unwrap().remarks;
    assert!(remarks.iter().any(|remark| remark.text.contains("may lack the last writes of ha-node-1")), "{remarks:?}");
}

#[test]
fn a_node_that_is_diskless_by_configuration_can_be_promoted_while_it_reaches_a_copy() {
    let mut world = World::named("plans: DRBD that Pacemaker does not manage, secondary on both");
    let plan = |world: &World| {
        let intent = parse("drbd primary store ha-node-2", world.situation()).expect("an action");
        plan(&intent, world.situation())
    };
    world.apply("by = [\"ha-node-2\"]\ndrbd.store = { disk = \"Diskless\", client = true }");
    let remarks = plan(&world).expect("a plan").remarks;
    let network = "store on ha-node-2: diskless, reads and writes go over the network";
    assert!(remarks.iter().any(|remark| remark.text == network), "{remarks:?}");
    world.apply("drbd.store = { connection = \"Connecting\" }");
    let refusal = plan(&world).expect_err("no data");
    let reason = refusal.reasons.iter().find(|reason| reason.text.contains("diskless")).expect("the reason");
    assert_eq!(reason.text, "store on ha-node-2 is diskless, and not connected to an UpToDate copy");
    assert_eq!(
        reason.fix.as_ref().unwrap().to_string(),
        "check the network between the nodes, and wait for the resync"
    );
}

#[test]
fn promotion_is_refused_in_likely_split_brain() {
    let situations = [
        "Pacemaker is all green while both ends are StandAlone",
        "one end is StandAlone while the other tries",
        "DRBD 8.4: the connection is gone from what the nodes tell",
    ];
    for situation in situations {
        let world = World::named(situation);
        let intent = parse("resource move store-clone ha-node-2", world.situation()).expect("an action");
        let refusal = plan(&intent, world.situation()).expect_err(situation);
        let fix = refusal.reasons.iter().filter_map(|reason| Some(reason.fix.as_ref()?.to_string()));
        assert!(
            fix.into_iter().any(|fix| fix.contains("hatui plan drbd resolve store --keep NODE")),
            "{situation}: {refusal:?}"
        );
    }
}

#[test]
fn split_brain_fix_leads_to_the_comparison() {
    let fix = |situation: &str| {
        let world = World::named(situation);
        let replica = &world.cluster.state().replicas[0];
        replica.split_brain_fix(replica.split().expect("a split brain"))
    };
    for situation in ["plans: a split brain, in which DRBD discards", "plans: a split brain, and no node tells"] {
        let fix = fix(situation);
        assert!(fix.contains("hatui plan drbd resolve store") && !fix.contains("discard-my-data"), "{fix}");
    }
}

#[test]
fn cleanup_names_what_may_stop_only_after_an_unproven_stop() {
    let dangers = |situation: &str, command: &str| {
        let world = World::named(situation);
        let intent = parse(command, world.situation()).expect("an action");
        let remarks = plan(&intent, world.situation()).expect("a plan").remarks;
        remarks.into_iter().map(|remark| remark.text).filter(|text| text.contains("may still run")).collect::<Vec<_>>()
    };
    let migrated = "a resource has migrated to a node where its agent cannot look";
    for command in ["resource cleanup web-ip", "resource cleanup", "resource cleanup ha-node-2", "resource refresh web"]
    {
        assert_eq!(
            dangers(migrated, command),
            ["web-ip may still run on ha-node-2: if the probe finds it, the cluster can stop web, on ha-node-1 too"],
            "{command}"
        );
    }
    assert!(dangers(migrated, "resource refresh web-fs").is_empty());
    assert!(dangers("a start on a node without the program", "resource cleanup web-ip").is_empty());
}

#[test]
fn cleanup_fix_names_the_commands_of_hatui_and_pacemaker() {
    let world = World::named("plans: a resource failed at its threshold");
    let intent = parse("resource move web ha-node-2", world.situation()).expect("an action");
    let refusal = plan(&intent, world.situation()).expect_err("a refusal");
    let fixes: Vec<String> =
        refusal.reasons.iter().filter_map(|reason| Some(reason.fix.as_ref()?.to_string())).collect();
    assert!(
        fixes
            .iter()
            .any(|fix| fix.ends_with("cleanup web-ip ha-node-2`, or: crm_resource --cleanup -r web-ip -N ha-node-2")),
        "{fixes:?}"
    );
    // The key works on the page that names it.
    let mut app = App::new(ClusterKind::Real, None, &[], world.now).with_cluster(world.cluster.clone());
    app.preview_action(&intent);
    for key in [Key::Char('c'), Key::Down, Key::Down, Key::Enter] {
        app.handle(Event::ScriptedKey(key), world.now);
    }
    let title =
        app.session.actions().current().and_then(|current| current.stage.plan()).map(|plan| plan.title.as_str());
    assert_eq!(title, Some("clean up failures of web-ip"));
}

#[test]
fn a_failed_fencing_without_a_reason_names_the_failed_device() {
    let mut world = World::named("a lost node is UNCLEAN, its services wait");
    world.apply(
        "by = [\"ha-node-2\", \"ha-node-3\"]\nfencing = [\"reboot ha-node-1 failed by ha-node-2\"]\n\
         failures = [\"fence-ha-node-1 ha-node-2 start 1 error\"]",
    );
    let intent = parse("stonith confirm ha-node-1", world.situation()).expect("an action");
    let remarks = plan(&intent, world.situation()).expect("a plan").remarks;
    let expected = "fencing of ha-node-1 failed: fence device fence-ha-node-1 failed: start on ha-node-2, rc 1 (error)";
    assert!(remarks.iter().any(|remark| remark.text == expected), "{remarks:?}");
}

/// The expiry time of the temporary constraint in a plan.
fn lease_expiry(world: &World) -> String {
    let intent = parse("resource move db-clone ha-node-2", world.situation()).expect("an action");
    let plan = plan(&intent, world.situation()).expect("a plan");
    let command =
        plan.steps.iter().map(|step| step.argv.to_string()).find(|argv| argv.contains("end=")).expect("a lease");
    command.split("end=\"").nth(1).and_then(|rest| rest.split('"').next()).expect("an end").to_owned()
}

#[test]
fn a_temporary_constraint_expires_by_the_clocks_of_the_nodes() {
    let mut world = World::named("three nodes, healthy");
    let plain = lease_expiry(&world);
    // Small differences are only delay.
    world.apply("ahead_ms = 20000");
    assert_eq!(lease_expiry(&world), plain);
    // With two hours, an expiry in one hour by the local clock would already be over there.
    world.apply("by = [\"ha-node-3\"]\nahead_ms = 7200000");
    let ahead = lease_expiry(&world);
    assert_eq!((&plain[..10], &plain[13..]), (&ahead[..10], &ahead[13..]));
    let hour = |ends: &str| ends[11..13].parse::<u32>().expect("an hour");
    assert_eq!(hour(&ahead), hour(&plain) + 2, "{plain} {ahead}");
}

#[test]
fn fencing_a_node_removes_its_votes() {
    let mut world = World::named("three nodes, healthy");
    world.apply(
        "quorum = { members = [\"ha-node-1\", \"ha-node-2\", \"ha-node-3\"], votes = { ha-node-3 = 3 }, expected = 5, needed = 3 }",
    );
    let lost_with = |node: &str| {
        let intent = parse(&format!("fence {node}"), world.situation()).expect("an action");
        let plan = plan(&intent, world.situation()).expect("a plan");
        plan.remarks.iter().any(|remark| remark.text == "quorum lost without this node")
    };
    assert!(lost_with("ha-node-3") && !lost_with("ha-node-2"));
}

/// A plan with partial data: one node reports only Pacemaker, the others only Corosync. `change` modifies the data of that node.
fn plan_with_partial_data(reporter: &str, change: impl Fn(&mut NodeData)) -> Result<ActionPlan, Refusal> {
    let mut world = World::named("three nodes, healthy");
    world.cluster = Cluster::new(world.nodes.keys().map(|name| NodeKey::new(name)), world.now);
    for (name, node) in &mut world.nodes {
        let ring = node.quorum.ring.clone();
        if name == reporter {
            change(node);
        }
        // If the node was in another ring, it reported that earlier, and does not report it now.
        let before = world.now.before(Duration::from_secs(20));
        for mut observation in node.initial_observations(world.now) {
            let pacemaker = matches!(
                observation.seen,
                Observed::Hello(Feed::Pacemaker, _) | Observed::Contact(_) | Observed::Pacemaker(_) | Observed::Cib(_)
            );
            if name == reporter && !pacemaker {
                if !matches!(observation.seen, Observed::Quorum(_)) || node.quorum.ring == ring {
                    continue;
                }
                observation.at = before;
            }
            if name == reporter || !matches!(observation.seen, Observed::Pacemaker(_) | Observed::Cib(_)) {
                world.cluster.observe(&observation);
            }
        }
    }
    world.cluster.refresh(world.now);
    plan(&parse("node standby ha-node-2", world.situation()).expect("words that are understood"), world.situation())
}

#[test]
fn a_node_with_an_unknown_ring_is_used_only_with_quorum_and_without_another_ring() {
    let planned = plan_with_partial_data("ha-node-1", |_| ()).expect("a plan");
    assert_eq!(planned.asked.1.as_str(), "ha-node-1");
    let assert_refused = |change: fn(&mut NodeData)| {
        let refusal = plan_with_partial_data("ha-node-1", change).expect_err("a refusal");
        assert_eq!(refusal.reasons[0].text, "no connected node has a current Pacemaker status");
    };
    assert_refused(|node| {
        if let Dc::Node { with_quorum, .. } = &mut node.status.dc {
            *with_quorum = Some(false);
        }
    });
    assert_refused(|node| node.quorum.ring = Some(RingId::new("9.99")));
}

/// If a running node were confirmed as off, its resources would be started a second time.
#[test]
fn only_a_node_that_is_offline_and_in_no_membership_can_be_confirmed_as_off() {
    let mut world = World::named("plans: one node of two is lost");
    let refused = |world: &World| -> Vec<String> {
        let intent = parse("stonith confirm ha-node-1", world.situation()).expect("words that are understood");
        let refusal = plan(&intent, world.situation()).err();
        refusal.into_iter().flat_map(|refusal| refusal.reasons).map(|reason| reason.text).collect()
    };
    assert!(refused(&world).is_empty(), "{:?}", refused(&world));
    world.apply("by = [\"ha-node-2\"]\nquorum = { members = [\"ha-node-1\", \"ha-node-2\"] }");
    assert_eq!(refused(&world), ["ha-node-1 is still in the Corosync membership of ha-node-2"]);
    world.apply(
        "by = [\"ha-node-2\"]\nquorum = { members = [\"ha-node-2\"] }\nnodes = { ha-node-1 = \"unclean-online\" }",
    );
    assert_eq!(refused(&world), ["ha-node-1 is UNCLEAN (online): it may still run its resources"]);
}

#[test]
fn a_plan_that_waits_for_its_confirmation_is_refused_if_the_situation_changes() {
    let mut world = World::named("three nodes, healthy");
    world.apply("by = [\"ha-node-1\"]\nsilent = true\ncontact = \"lost Broken\"");
    world.apply(
        "by = [\"ha-node-2\", \"ha-node-3\"]\ndc = \"ha-node-2\"\nnodes = { ha-node-1 = \"unclean\" }\nupdates = 99\n\
         quorum = { members = [\"ha-node-2\", \"ha-node-3\"] }",
    );
    let key = NodeKey::new("ha-node-1");
    let keys: Vec<NodeKey> = world.nodes.keys().map(|name| NodeKey::new(name)).collect();
    let (now, cluster) = (world.now, world.cluster.clone());
    let lost = cluster.views()[&key].contact.value.clone();
    let mut app = App::new(ClusterKind::Simulated("test".to_owned()), None, &keys, now).with_cluster(cluster);
    let intent = parse("stonith confirm ha-node-1", app.session.situation()).expect("words that are understood");
    // No node can run the preview.
    let fail_previews = |app: &mut App, effects: Vec<Effect>| {
        for effect in effects {
            if let Effect::Run { run, for_action, .. } = effect {
                assert!(for_action, "the preview of an action waits for questions");
                let (exit, stdout, stderr) = (Exit::Code(1), Vec::new(), b"no".to_vec());
                app.handle(ClusterEvent::Ran { run, exit, stdout, stderr, nonce: None }, now);
            }
        }
    };
    let effects = app.preview_action(&intent);
    fail_previews(&mut app, effects);
    for key in "ha-node-1".chars() {
        app.handle(Event::ScriptedKey(Key::Char(key)), now);
    }
    let stage = |app: &App| app.session.actions().current().map(|current| current.stage.clone());
    let ready = |app: &App| matches!(stage(app), Some(Stage::Ready { plan, .. }) if !plan.refused());
    assert!(ready(&app), "{:?}", stage(&app));
    // The lost node reports again; no fact in the cluster has changed.
    app.handle(ClusterEvent::Contact(key.clone(), Contact::Connected), now);
    let Some(Stage::Refused { refusal, .. }) = stage(&app) else { panic!("{:?}", stage(&app)) };
    assert_eq!(refusal.reasons[0].text, "ha-node-1 still reports to hatui: it is not powered off");
    // A key pressed now was meant for the previous page.
    for key in [Key::Enter, Key::Char('q')] {
        app.handle(Event::ScriptedKey(key), now);
        assert!(matches!(stage(&app), Some(Stage::Refused { .. })), "{:?}", stage(&app));
    }
    // The node is lost again.
    let effects = app.handle(ClusterEvent::Contact(key, lost), now);
    fail_previews(&mut app, effects);
    assert!(ready(&app), "{:?}", stage(&app));
    let current = app.session.actions().current().expect("an action");
    assert_eq!((current.typed.text(), current.stated), ("ha-node-1", false));
    let reason = current.refreshed.as_ref();
    assert!(reason.is_some_and(|reason| reason.contains("possible now")), "{reason:?}");
    // The refreshed plan cannot be confirmed for 1 s, so that the user can see it first.
    app.handle(Event::ScriptedKey(Key::Tab), now);
    app.handle(Event::ScriptedKey(Key::Enter), now + Duration::from_millis(999));
    assert!(ready(&app), "{:?}", stage(&app));
    app.handle(Event::ScriptedKey(Key::Enter), now + Duration::from_secs(1));
    assert!(matches!(stage(&app), Some(Stage::Running { .. })), "{:?}", stage(&app));
}
