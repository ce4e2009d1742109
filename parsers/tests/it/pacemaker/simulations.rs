//! The output of `crm_simulate`: both formats, of every release.

use hatui_parsers::simulate::{Action, ResourceAction, Simulation, Step, parse};

use super::fixtures::{all, crate_root, texts};

fn read(name: &str) -> Vec<u8> {
    std::fs::read(crate_root().join("fixtures").join(name)).unwrap()
}

fn simulated(situation: &str) -> Vec<u8> {
    read(&format!("pacemaker-2.1.5-simulated/{situation}/crm_simulate.xml"))
}

fn resources<'s>(parsed: &'s Simulation<'_>) -> Vec<&'s ResourceAction<'s>> {
    let actions = parsed.plan().unwrap().iter();
    actions.filter_map(|action| if let Action::Resource(parsed) = action { Some(parsed) } else { None }).collect()
}

/// One line per action: verb, resource, source node, destination node.
fn lines(simulation: &Simulation<'_>) -> Vec<String> {
    let line = |a: &ResourceAction<'_>| {
        let (from, to) = (a.from().unwrap_or("-"), a.to().unwrap_or("-"));
        let (what, resource) = (a.action.as_deref().unwrap(), a.resource.as_deref().unwrap());
        format!("{what} {resource} {from} {to}{}", if a.is_blocked() { " blocked" } else { "" })
    };
    resources(simulation).into_iter().map(line).collect()
}

#[test]
fn text_and_xml_yield_same_plan() {
    let mut actions = 0;
    for text in texts().iter().filter(|text| text.name.starts_with("pacemaker-2.1.5-simulated")) {
        let document = read(&text.name.replace(".txt", ".xml"));
        let xml = parse(&document).unwrap();
        let Ok(text_read) = parse(&text.bytes) else {
            assert_eq!(xml.plan(), None, "{}", text.name);
            continue;
        };
        assert_eq!(text_read.unread, Vec::<String>::new(), "{}", text.name);
        assert_eq!(text_read.actions, xml.actions, "{}", text.name);
        actions += xml.actions.map_or(0, |all| all.len());
    }
    assert!(actions > 60, "only {actions} actions compared");
}

#[test]
fn every_fixture_action_has_verb_and_node() {
    for fixture in all().iter().filter(|fixture| fixture.name.ends_with("crm_simulate.xml")) {
        let parsed = parse(&fixture.bytes).unwrap();
        for action in parsed.actions.iter().flatten() {
            match action {
                Action::Node(node) => {
                    let fences = node.task.as_ref().is_some_and(|task| task.starts_with("Fence ("));
                    assert!(node.node.is_some() && fences, "{node:?}");
                }
                Action::Resource(parsed) => {
                    assert!(parsed.action.is_some(), "{parsed:?}");
                    assert!(parsed.from().is_some() || parsed.to().is_some(), "{parsed:?}");
                }
            }
        }
    }
}

#[test]
fn temporary_constraint_moves_group_and_expiry_moves_it_back() {
    let (moves, ends) = (simulated("lease-moves"), simulated("lease-ends"));
    let (moves, ends) = (parse(&moves).unwrap(), parse(&ends).unwrap());
    assert_eq!(lines(&moves), ["move vip node-1 node-2", "move web-fs node-1 node-2", "move web-app node-1 node-2"]);
    assert_eq!(lines(&ends), ["move vip node-2 node-1", "move web-fs node-2 node-1", "move web-app node-2 node-1"]);
}

#[test]
fn a_promotion_names_roles_and_one_node() {
    let document = simulated("lease-promotes");
    let simulation = parse(&document).unwrap();
    assert_eq!(
        lines(&simulation),
        ["move db-vip node-3 node-1", "demote db:1 node-3 node-3", "promote db:2 node-1 node-1"]
    );
    let promoted = resources(&simulation)[2];
    assert_eq!((promoted.role.as_deref(), promoted.next_role.as_deref()), (Some("Unpromoted"), Some("Promoted")));
}

#[test]
fn idle_cluster_has_empty_plan_and_failed_tool_has_none() {
    let (nothing, failed) = (simulated("nothing-to-do"), simulated("no-cib"));
    assert_eq!(parse(&nothing).unwrap().plan(), Some([].as_slice()));
    let failed = parse(&failed).unwrap();
    assert_eq!((failed.plan(), failed.status.as_ref().unwrap().code), (None, Some(66)));
    let failed_empty = parse(b"<pacemaker-result><actions/><status code='1'/></pacemaker-result>").unwrap();
    assert_eq!(failed_empty.plan(), None, "an empty plan of a tool that failed is none");
}

#[test]
fn starts_without_quorum_are_blocked() {
    let document = simulated("no-quorum");
    let simulation = parse(&document).unwrap();
    let blocked: Vec<_> = lines(&simulation).into_iter().filter(|line| line.ends_with("blocked")).collect();
    assert_eq!(
        blocked,
        [
            "start fence-node-1 - node-3 blocked",
            "start fence-node-2 - node-3 blocked",
            "start db-vip - node-3 blocked",
            "start cache:0 - node-3 blocked"
        ]
    );
}

#[test]
fn transition_steps_are_listed_in_order() {
    let document = simulated("lease-promotes");
    let steps = parse(&document).unwrap().transition.unwrap();
    assert_eq!(
        steps.last(),
        Some(&Step::Resource {
            resource: Some("db-vip".into()),
            operation: Some("monitor".into()),
            node: Some("node-1".into()),
            interval_ms: Some(10_000)
        })
    );
}

#[test]
fn text_format_of_1_1_is_parsed() {
    let output = read("hand-made/crm_simulate-1.1.17.txt");
    let simulation = parse(&output).unwrap();
    let nodes: Vec<_> = simulation
        .plan()
        .unwrap()
        .iter()
        .filter_map(|a| if let Action::Node(n) = a { Some(n) } else { None })
        .collect();
    let tasks: Vec<_> = nodes.iter().map(|node| node.task.as_deref().unwrap()).collect();
    assert_eq!(tasks[..2], ["Shutdown", "Fence (reboot)"]);
    assert_eq!((tasks.len(), tasks[3]), (4, "Fence"));
    assert_eq!(nodes[1].reason.as_deref(), Some("peer is no longer part of the cluster"));
    assert_eq!(nodes[2].node.as_deref(), Some("g1"));
    assert_eq!(nodes[3].node.as_deref(), Some("n4"));
    assert_eq!(
        lines(&simulation),
        [
            "start one - n1",
            "start stuck - n1 blocked",
            "stop two n1 -",
            "stop three n1 - blocked",
            "move web n1 n2",
            "recover four n1 n1",
            "restart five n1 n1",
            "demote db:0 n1 n1",
            "promote db:1 n2 n2",
            "move db:2 n1 n2",
            "migrate vm n1 n2",
        ]
    );
    assert_eq!(simulation.unread, [" * Levitate web·(Started n1)"]);
}

#[test]
fn text_format_of_2_0_is_parsed() {
    let output = read("hand-made/crm_simulate-2.0.5.txt");
    let simulation = parse(&output).unwrap();
    assert_eq!(
        lines(&simulation),
        [
            "move web n1 n2",
            "start stuck - n1 blocked",
            "stop held n1 - blocked",
            "promote db:0 n1 n1",
            "promote db:1 - n2",
            "demote db:2 n2 -",
            "move db:3 n1 n2",
            "move db:4 n1 n2",
            "re-promote db:5 n1 n1",
        ]
    );
    let all = resources(&simulation);
    assert_eq!(all[1].reason.as_deref(), Some("no quorum"));
    assert_eq!((all[6].role.as_deref(), all[6].reason.as_deref()), (Some("Master"), Some("colocation with web")));
}

#[test]
fn foreign_output_is_error() {
    for output in ["", "sh: crm_simulate: not found\n", "<crm_mon/>", "<pacemaker-result>", "\u{feff}<a/>"] {
        assert!(parse(output.as_bytes()).is_err(), "{output:?}");
    }
    assert_eq!(parse(b"Transition Summary:\n * Move \xff").unwrap_err().expected, "UTF-8");
}

#[test]
fn xml_of_other_releases_is_parsed() {
    let simulation = parse(
        br#"<pacemaker-result api-version="2.42"><cluster_status><nodes/><resources/></cluster_status>
        <modifications watchdog="true"><modify_ticket ticket="t" action="Granting"/></modifications><allocations><x/></allocations>
        <actions><node_action task="Shutdown" node="g (resource: vm)"/><node_action task="Fence (cycle)" node="b"/>
        <rsc_action action="promote" resource="db:0" role="Stopped" next-role="Promoted" dest="a"/>
        <rsc_action action="teleport" resource="x" node="a"/></actions>
        <transition><rsc_action op="reload-agent" resource="x" node="a"/><cluster_action task="lrm_refresh" node="a"/></transition>
        <status code="0" message="OK"/></pacemaker-result>"#,
    )
    .unwrap();
    assert_eq!(lines(&simulation), ["promote db:0 - a", "teleport x a -"]);
    let Some(Action::Node(shutdown)) = simulation.plan().unwrap().first() else { panic!() };
    assert_eq!((shutdown.node.as_deref(), shutdown.task.as_deref()), (Some("g"), Some("Shutdown")));
}
