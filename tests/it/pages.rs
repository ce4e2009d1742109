//! The text pages over the overview: their text in various situations, and that they fit.

use std::sync::Arc;
use std::time::Duration;

use crate::support::golden::assert_golden;
use crate::support::hostile;
use crate::support::replicated::{change_connection, replicated};
use crate::support::situations::{Situation, all, named};
use hatui_app::app::pages::page;
use hatui_app::app::screen::Overlay;
use hatui_app::app::{App, Pane, Subject};
use hatui_app::session::effect::CommandLine;
use hatui_app::session::{ClusterEvent, ClusterKind};
use hatui_app::text::{Page, Tone};
use hatui_base::wire::{Exit, NodeKey, Stamp};
use hatui_model::model::Progress;
use hatui_model::model::reports::observation::Observed;
use hatui_model::model::tools::pacemaker::tree::ResourcePath;
use hatui_model::model::*;
use unicode_width::UnicodeWidthStr;

fn show(app: &App, overlay: &Overlay, width: usize) -> Page {
    page(app, overlay, width).expect("a page")
}

fn page_text(page: &Page) -> String {
    let keys: Vec<String> = page.keys.iter().map(|(key, word)| format!("{key} {word}")).collect();
    let mut text = format!("[{}]  fixed {}  keys: {}\n", page.title, page.fixed, keys.join(", "));
    for line in &page.lines {
        text += &line.text();
        text.push('\n');
    }
    text
}

fn details(subject: Subject) -> Overlay {
    Overlay::Details { subject, scroll: 0 }
}

fn per_node(only_different: bool) -> Overlay {
    Overlay::PerNode { scroll: 0, only_different }
}

macro_rules! golden {
    ($name:expr, $page:expr) => {
        assert_golden("pages", $name, page_text(&$page));
    };
}

fn node(name: &str) -> Subject {
    Subject::Node(NodeName::new(name))
}

fn resource(situation: &Situation, id: &str) -> Subject {
    let mut found = situation.subjects().into_iter().filter(|subject| match subject {
        Subject::Resource(path) => path.id.as_str() == id,
        _ => false,
    });
    found.next().unwrap_or_else(|| panic!("no resource {id}"))
}

fn finding(situation: &Situation, rule: &str) -> Subject {
    let finding = situation.cluster.findings().iter().find(|finding| finding.rule.id() == rule);
    Subject::Finding(finding.unwrap_or_else(|| panic!("no finding {rule}")).key.clone())
}

/// Adds data of one node that the situations do not have.
fn add_measurements(situation: &mut Situation) {
    let latency =
        |average| Latency { average_us: Some(average), max_us: Some(2140), samples: Some(1200), down_count: Some(1) };
    let path = ReachableLink { number: 0, from: Some("10.0.0.1".into()), to: Some("10.0.0.2".into()), mtu: Some(1397) };
    let reach = ReachablePeers { links: [(NodeId(2), vec![path])].into() };
    situation.observe(
        "ha-node-1",
        [
            Observed::Latency([((NodeId(2), 0), latency(214))].into()),
            Observed::Latency([((NodeId(2), 0), latency(380))].into()),
            Observed::Reach(reach),
            Observed::NodeAttributes(vec![(NodeName::new("ha-node-1"), "site".into(), "north".into())]),
        ],
    );
}

#[test]
fn healthy_node_page_matches_golden() {
    let mut situation = named("two nodes with DRBD 9, healthy");
    add_measurements(&mut situation);
    golden!("node-well", show(&situation.app(), &details(node("ha-node-1")), 78));
}

#[test]
fn lost_node_page_matches_golden() {
    let situation = named("a lost node is UNCLEAN");
    golden!("node-lost", show(&situation.app(), &details(node("ha-node-1")), 78));
    golden!("node-lost-narrow", show(&situation.app(), &details(node("ha-node-1")), 36));
}

#[test]
fn refused_login_and_failed_tool_pages_match_goldens() {
    let situation = named("a node refuses the login");
    golden!("node-refused", show(&situation.app(), &details(node("ha-node-2")), 78));
    let situation = named("a tool is missing, another does not answer");
    golden!("node-tools-fail", show(&situation.app(), &details(node("ha-node-1")), 78));
}

#[test]
fn details_mark_uncertain_states() {
    let situation = named("a lost node is UNCLEAN");
    for subject in [node("ha-node-1"), resource(&situation, "web-fs"), resource(&situation, "web")] {
        let text = page_text(&show(&situation.app(), &details(subject.clone()), 78));
        let flat = text.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(flat.contains("resource state unknown until the node is fenced"), "{subject:?}: {text}");
        assert!(text.contains("was Started"), "{subject:?}: {text}");
    }
    let situation = named("all nodes fall silent");
    let text = page_text(&show(&situation.app(), &details(node("ha-node-1")), 78));
    assert!(text.contains("was online") && text.contains("was Started"), "{text}");
}

#[test]
fn a_disconnected_copy_is_not_shown_as_current() {
    let situation = named("Pacemaker is all green while both ends are StandAlone");
    let text = page_text(&show(&situation.app(), &details(Subject::Replica(DrbdName::new("store"))), 78));
    assert!(!text.contains("current data") && text.contains("may be older than the peer"), "{text}");
}

#[test]
fn command_log_shows_end_on_restart_or_lost_connection() {
    let mut app = named("all nodes fall silent").app();
    let line = |command: &str| {
        ClusterEvent::Logged(CommandLine { node: NodeKey::new("ha-node-1"), description: command.into(), ended: None })
    };
    for command in ["sh hatui-watch drbd", "sh hatui-watch pacemaker", "sh hatui-watch pacemaker"] {
        app.handle(line(command), app.session.now());
    }
    let text = page_text(&show(&app, &Overlay::CommandLog { scroll: 0 }, 78));
    assert!(text.contains("pacemaker (ended: restarted)"), "{text}");
    assert!(text.contains("drbd (ended: connection lost)") && !text.contains("running for"), "{text}");
}

#[test]
fn resource_pages_with_failures_and_constraints_match_goldens() {
    let situation = named("two nodes with DRBD 9, healthy");
    golden!("resource-promotable", show(&situation.app(), &details(resource(&situation, "store-clone")), 78));
    let situation = named("constraints that moves left behind");
    golden!("resource-left-over", show(&situation.app(), &details(resource(&situation, "web-ip")), 78));
    let situation = named("fail counts: reached");
    golden!("resource-fail-counts", show(&situation.app(), &details(resource(&situation, "web")), 78));
    let situation = named("a resource that is blocked after a failed stop");
    golden!("resource-blocked", show(&situation.app(), &details(resource(&situation, "web-fs")), 78));
}

#[test]
fn resync_and_split_brain_pages_match_goldens() {
    let situation = named("a resync with the time to redundancy");
    let (one, two) = (NodeName::new("ha-node-1"), NodeName::new("ha-node-2"));
    let name = DrbdName::new("store");
    golden!("replication-resync", show(&situation.app(), &details(Subject::Replica(name.clone())), 78));
    let subject = Subject::Sync(name.clone(), 0, one.clone(), two.clone());
    golden!("replication-sync", show(&situation.app(), &details(subject), 78));
    golden!("replication-copy", show(&situation.app(), &details(Subject::Copy(name.clone(), 0, two.clone())), 78));
    let situation = named("Pacemaker is all green while both ends are StandAlone");
    golden!("replication-split-brain", show(&situation.app(), &details(Subject::Tie(name, one, two)), 78));
}

/// The page of the DRBD resource `store`; also a golden page in two widths.
fn replication(name: &str, situation: &Situation) -> String {
    let page = |width| show(&situation.app(), &details(Subject::Replica(DrbdName::new("store"))), width);
    for width in [78, 120] {
        golden!(format!("replication-{name}-{width}"), page(width));
    }
    page_text(&page(78))
}

#[test]
fn healthy_replication_takes_few_lines() {
    let text = replication("well", &replicated(2, 1, |_, _| ()));
    assert!(text.contains("2 of 2 copies UpToDate") && text.contains(" Connected "), "{text}");
    assert!(text.lines().count() < 18 && !text.contains("differ"), "{text}");
}

#[test]
fn replication_page_lists_worst_volumes_and_connections_first() {
    let situation = replicated(4, 16, |own, status| {
        let source = own == 1;
        if own == 3 {
            let volumes = status.resources.values_mut().filter_map(|store| store.volumes.get_mut(&9));
            volumes.for_each(|volume| volume.disk = Some(DiskState::Inconsistent));
        }
        change_connection(own, [1, 3], status, |peer| {
            let volume = peer.volumes.get_mut(&9).unwrap();
            volume.replication = Some(if source { Replication::SyncSource } else { Replication::SyncTarget });
            volume.disk = Some(if source { DiskState::Inconsistent } else { DiskState::UpToDate });
            (volume.done, volume.out_of_sync_kib) = (Some(Progress::from_percent(62.5)), Some(1_572_864));
            (volume.rate_kib_s, volume.eta_s) = (Some(42_000), Some(37));
        });
    });
    let text = replication("many", &situation);
    let at = |needle: &str| text.find(needle).unwrap_or_else(|| panic!("no `{needle}`: {text}"));
    assert!(at("\n  9 ") < at("\n  0-8, 10-15 "), "{text}");
    assert!(at("⇒ ha-node-3") < at(" Connected ") && at("behind for 7 s") < at("Volumes:"), "{text}");
    assert!(text.contains("volume 9: 62.5 % done, 1.5 GiB left"), "{text}");
}

#[test]
fn the_pane_lists_the_worst_resource_and_volume_first() {
    let situation = replicated(2, 2, |_, status| {
        let healthy = status.resources.values().next().cloned().unwrap();
        status.resources.insert(DrbdName::new("data"), healthy);
        let store = status.resources.get_mut(&DrbdName::new("store")).unwrap();
        store.volumes.get_mut(&1).unwrap().disk = Some(DiskState::Failed);
    });
    let rows = situation.app().rows(Pane::Replication);
    let subjects: Vec<&Subject> = rows.iter().take(2).map(|row| &row.subject).collect();
    let store = DrbdName::new("store");
    assert_eq!(subjects, [&Subject::Replica(store.clone()), &Subject::Copy(store, 1, NodeName::new("ha-node-1"))]);
}

#[test]
fn after_a_split_brain_the_changes_of_both_ends_are_shown() {
    let situation = replicated(2, 2, |own, status| {
        change_connection(own, [1, 2], status, |peer| {
            (peer.connection, peer.role) = (Some(ConnectionState::StandAlone), Some(DrbdRole::Unknown));
            for (number, volume) in &mut peer.volumes {
                (volume.replication, volume.disk) = (Some(Replication::Off), Some(DiskState::DUnknown));
                volume.out_of_sync_kib = Some(if *number == 0 { u64::from(own) * 4096 } else { 0 });
            }
        });
    });
    let text = replication("standalone", &situation);
    assert!(text.contains("─ StandAlone ─") && text.contains("✗"), "{text}");
    for changed in ["ha-node-1: 4.0 MiB changed since", "ha-node-2: 8.0 MiB changed since"] {
        assert!(text.contains(changed), "{text}");
    }
    let at = |needle: &str| text.find(needle).unwrap_or_else(|| panic!("no `{needle}`: {text}"));
    assert!(at("critical: ") < at("Volumes:") && at("Connections:") < at("fix: "), "{text}");
}

#[test]
fn a_diskless_client_is_no_missing_copy() {
    let situation = replicated(3, 1, |own, status| {
        if own == 3 {
            let volumes = status.resources.values_mut().flat_map(|store| store.volumes.values_mut());
            volumes.for_each(|volume| (volume.disk, volume.client) = (Some(DiskState::Diskless), Some(true)));
        }
        for client in status.resources.values_mut().filter_map(|store| store.peers.get_mut(&3)) {
            let volumes = client.volumes.values_mut();
            volumes.for_each(|volume| (volume.disk, volume.client) = (Some(DiskState::Diskless), Some(true)));
        }
    });
    let text = replication("client", &situation);
    assert!(text.contains("2 of 2 copies UpToDate") && text.contains("Diskless: by configuration"), "{text}");
}

#[test]
fn ends_that_report_different_states_are_shown_with_their_reports() {
    let situation = replicated(2, 1, |own, status| {
        change_connection(own, [1, 2], status, |peer| {
            if own == 1 {
                peer.volumes.get_mut(&0).unwrap().replication = Some(Replication::SyncSource);
            }
        });
    });
    let text = replication("disagreeing", &situation);
    assert!(text.contains("volume 0: ha-node-1 reports SyncSource, ha-node-2 Established"), "{text}");
    let situation = replicated(2, 1, |own, status| {
        change_connection(own, [1, 2], status, |peer| {
            if own == 2 {
                peer.connection = Some(ConnectionState::Connecting);
            }
        });
    });
    let text = replication("disconnected", &situation);
    assert!(text.contains("─ Connected ─") && text.contains("─ Connecting ─"), "{text}");
}

#[test]
fn a_node_without_the_kernel_module_has_an_unknown_copy() {
    let situation = replicated(2, 1, |own, status| {
        change_connection(own, [1, 2], status, |peer| {
            (peer.connection, peer.role) = (Some(ConnectionState::Connecting), Some(DrbdRole::Unknown));
            let off = |volume: &mut PeerVolume| {
                (volume.replication, volume.disk) = (Some(Replication::Off), Some(DiskState::DUnknown));
            };
            peer.volumes.values_mut().for_each(off);
        });
        if own == 2 {
            status.resources.clear();
        }
    });
    let text = replication("no-module", &situation);
    assert!(text.contains("unknown: not reported") && text.contains("not replicated for 7 s"), "{text}");
}

#[test]
fn healthy_and_disputed_link_pages_match_goldens() {
    let mut situation = named("two nodes with DRBD 9, healthy");
    add_measurements(&mut situation);
    let link = Subject::Link(0, NodeName::new("ha-node-1"), NodeName::new("ha-node-2"));
    golden!("link-well", show(&situation.app(), &details(link), 78));
    let situation = named("the two ends disagree");
    let disputed = situation.cluster.state().links.iter().find(|row| row.disputed()).expect("a disputed link");
    let link = Subject::Link(disputed.number, disputed.a.clone(), disputed.b.clone());
    golden!("link-disputed", show(&situation.app(), &details(link), 78));
}

#[test]
fn healthy_and_split_quorum_pages_match_goldens() {
    let situation = named("two nodes with DRBD 9, healthy");
    golden!("quorum-well", show(&situation.app(), &details(Subject::Quorum), 78));
    let situation = named("a split that both sides tell of");
    golden!("partition", show(&situation.app(), &details(Subject::Partition(1)), 78));
    golden!("quorum-split", show(&situation.app(), &details(Subject::Quorum), 78));
}

#[test]
fn every_flag_of_votequorum_is_explained() {
    let mut situation = named("two nodes with DRBD 9, healthy");
    // As Corosync 3.1.7 prints them.
    let flags = ["2Node", "Quorate", "WaitForAll", "LastManStanding", "AutoTieBreaker", "AllowDownscale", "Qdevice"];
    let quorum = QuorumStatus { flags: flags.map(Text::new).into(), ..QuorumStatus::default() };
    situation.observe("ha-node-1", [Observed::Quorum(quorum.clone())]);
    situation.observe("ha-node-2", [Observed::Quorum(quorum)]);
    let text = page_text(&show(&situation.app(), &details(Subject::Quorum), 78));
    assert!(text.contains("AllowDownscale") && !text.contains("unknown to hatui"), "{text}");
}

#[test]
fn old_votes_are_marked() {
    let situation = named("all nodes fall silent");
    let text = page_text(&show(&situation.app(), &details(Subject::Quorum), 78));
    assert!(text.contains("no current quorum data"), "{text}");
    let situation = named("two nodes with DRBD 9, healthy");
    assert!(!page_text(&show(&situation.app(), &details(Subject::Quorum), 78)).contains("last known state"));
}

#[test]
fn finding_and_event_pages_match_goldens() {
    let situation = named("a lost node is UNCLEAN");
    golden!("finding", show(&situation.app(), &details(finding(&situation, "node-unclean")), 78));
    let last = situation.cluster.log().len() - 1;
    golden!("event", show(&situation.app(), &details(Subject::Happening(last)), 78));
    golden!("events", show(&situation.app().utc_offset(3 * 3600), &Overlay::Events { scroll: 0 }, 78));
}

#[test]
fn the_per_node_view_shows_differences_first() {
    let situation = named("a split that both sides tell of");
    let app = situation.app();
    golden!("per-node-split", show(&app, &per_node(false), 78));
    golden!("per-node-split-narrow", show(&app, &per_node(true), 40));
    let whole = show(&app, &per_node(false), 78);
    let rows = &whole.lines[whole.fixed..];
    let highlighted = |line: &hatui_app::text::Line| line.0.first().is_some_and(|(tone, _)| *tone == Tone::Differs);
    let number = rows.iter().filter(|line| highlighted(line)).count();
    assert!(number > 0 && rows.iter().take(number).all(highlighted), "differences are not first");
    let lost = show(&named("a lost node is UNCLEAN").app(), &per_node(false), 78);
    assert!(lost.lines[lost.fixed].text().starts_with("node ha-node-1"), "the worst state is not first: {lost:?}");
    assert_eq!(lost.title, "per-node view: ha-node-2 and ha-node-3 agree; ha-node-1: 9.0 s old");
    let only = show(&app, &per_node(true), 78);
    assert_eq!(only.lines.len() - only.fixed, number, "d does not show exactly the differences");
}

#[test]
fn the_help_lists_every_command_in_one_or_two_columns() {
    let app = named("three nodes, healthy").app();
    for width in [78, 120] {
        let page = show(&app, &Overlay::Help { scroll: 0 }, width);
        golden!(format!("help-{width}"), page);
        let text = page_text(&page);
        let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
        for entry in hatui_app::app::command::KeyPage::Any.entries().iter().filter(|entry| entry.word != "break") {
            assert!(text.contains(entry.doc) || width >= 100, "{}", entry.word);
            for key in entry.keys {
                assert!(text.contains(&key.label()), "{} of {}", key.label(), entry.word);
            }
        }
        assert!(!text.contains("break or repair"), "faults are for the demo only");
    }
    let demo = App::new(ClusterKind::Simulated("x".into()), None, &[], Stamp::from_secs(1));
    assert!(page_text(&show(&demo, &Overlay::Help { scroll: 0 }, 78)).contains("break or repair"));
}

#[test]
fn the_log_shows_the_end_of_each_command() {
    let mut app = named("three nodes, healthy").app();
    let now = app.session.now();
    let log = |command: &str, ended| {
        let line = CommandLine { node: NodeKey::new("ha-node-1"), description: command.into(), ended };
        ClusterEvent::Logged(line)
    };
    app.handle(log("sh hatui-watch pacemaker", None), now);
    app.handle(log("crm_node -n", Some((Exit::Code(0), Duration::from_millis(140)))), now + Duration::from_secs(2));
    app.handle(log("drbdadm status", Some((Exit::TimedOut, Duration::from_secs(20)))), now + Duration::from_secs(75));
    golden!("commands", show(&app, &Overlay::CommandLog { scroll: 0 }, 78));
}

/// An app with `payload` as the constraints of a node.
fn app_with_constraints(payload: &[u8]) -> App {
    let node = NodeKey::new("ha-node-1");
    let at = Stamp::from_secs(1_800_000_000);
    let mut app = App::new(ClusterKind::Real, None, std::slice::from_ref(&node), at);
    let nonce = "0123456789abcdef".to_owned();
    app.handle(ClusterEvent::FeedStarted { node: node.clone(), feed: Feed::Pacemaker, nonce: nonce.clone() }, at);
    let mut bytes =
        format!("@hatui {nonce} hello v=1 feed=pacemaker uid=0 host=ha-node-1 node=ha-node-1 pid=1\n").into_bytes();
    bytes.extend(format!("@hatui {nonce} constraints rc=0 bytes={}\n", payload.len()).into_bytes());
    bytes.extend(payload);
    bytes.push(b'\n');
    app.handle(ClusterEvent::FeedBytes { node, feed: Feed::Pacemaker, bytes }, at);
    app.handle(ClusterEvent::Tick, at + Duration::from_millis(1500));
    app
}

fn raw() -> Overlay {
    Overlay::Raw { node: NodeKey::new("ha-node-1"), which: 0, scroll: 0 }
}

#[test]
fn raw_output_hides_passwords_and_shows_control_characters() {
    let payload =
        b"<constraints>\n\t<nvpair id=\"x\" name=\"passwd\" value=\"hunter2\"/>\x1b[2J\r\n</constraints>\xff\n";
    let page = show(&app_with_constraints(payload), &raw(), 78);
    golden!("raw", page);
    assert!(!page_text(&page).contains("hunter2"));
}

#[test]
fn raw_output_is_limited() {
    let many = "<a/>\n".repeat(100_000);
    let long = format!("<a b=\"{}\"/>\n<after/>", "x".repeat(1_000_000));
    for payload in [many, long] {
        let page = show(&app_with_constraints(payload.as_bytes()), &raw(), 78);
        assert!(page.lines.len() < 5000, "{}", page.lines.len());
        assert!(page_text(&page).contains("cut here") && !page_text(&page).contains("after"));
    }
}

#[test]
fn raw_output_falls_back_to_the_first_node_that_has_any() {
    let app = app_with_constraints(b"<constraints/>");
    let other = Overlay::Raw { node: NodeKey::new("other"), which: 7, scroll: 0 };
    assert!(page_text(&show(&app, &other, 78)).contains("<constraints/>"));
    let silent = named("nobody has said a word yet").app();
    assert!(page_text(&show(&silent, &raw(), 78)).contains("no output yet"));
}

fn overlays(subjects: Vec<Subject>) -> Vec<Overlay> {
    let mut overlays: Vec<Overlay> = subjects.into_iter().map(details).collect();
    overlays.extend([
        Overlay::Help { scroll: 0 },
        per_node(false),
        per_node(true),
        Overlay::Events { scroll: 0 },
        Overlay::CommandLog { scroll: 0 },
        raw(),
    ]);
    overlays
}

/// Panics if a line is too wide or contains control characters.
fn assert_fits(app: &App, overlay: &Overlay, width: usize, label: &str) -> Page {
    let page = show(app, overlay, width);
    assert!(page.fixed <= page.lines.len());
    for line in &page.lines {
        let text = line.text();
        assert!(text.width() <= width && line.columns() <= width, "{label}: {overlay:?}: {width}: {text:?}");
        let is_control = |c: char| {
            c.is_control() || ('\u{200b}'..='\u{200f}').contains(&c) || ('\u{202a}'..='\u{202e}').contains(&c)
        };
        assert!(!text.contains(is_control), "{label}: {overlay:?}: {text:?}");
    }
    page
}

#[test]
fn every_page_of_every_situation_fits_and_has_text() {
    for situation in all() {
        let app = situation.app();
        for overlay in overlays(situation.subjects()) {
            for width in [20, 38, 78, 120] {
                let page = assert_fits(&app, &overlay, width, &situation.name);
                assert!(!page.title.is_empty() && !page.lines.is_empty(), "{}: {overlay:?}", situation.name);
            }
        }
    }
}

#[test]
fn no_width_is_exceeded() {
    for name in ["two nodes with DRBD 9, healthy", "a split that both sides tell of", "nobody has said a word yet"] {
        let situation = named(name);
        let app = situation.app();
        for overlay in overlays(situation.subjects()) {
            for width in (20..=200).chain([1, 2, 3, 7]) {
                assert_fits(&app, &overlay, width, name);
            }
        }
    }
}

#[test]
fn hostile_text_fits_and_has_no_control_characters() {
    let situation = hostile::cluster();
    let mut app = situation.app();
    let line = CommandLine {
        node: NodeKey::new("\x1b[2J"),
        description: "x\x1b[2J".into(),
        ended: Some((Exit::NotStarted("\x1b[2J\n".into()), Duration::MAX)),
    };
    app.handle(ClusterEvent::Logged(line), situation.now);
    for overlay in overlays(situation.subjects()) {
        for width in [1, 2, 20, 21, 33, 78, 100, 200] {
            assert_fits(&app, &overlay, width, "hostile");
        }
    }
}

#[test]
fn details_of_missing_subject_show_notice() {
    let app = named("three nodes, healthy").app();
    let nowhere = NodeName::new("nowhere");
    let name = DrbdName::new("nothing");
    let path = ResourcePath { place: vec![7, 7], id: ResourceId::new("nothing") };
    let subjects = [
        node("nowhere"),
        Subject::Resource(path),
        Subject::Replica(name.clone()),
        Subject::Copy(name.clone(), 0, nowhere.clone()),
        Subject::Sync(name.clone(), 0, nowhere.clone(), nowhere.clone()),
        Subject::Tie(name, nowhere.clone(), nowhere.clone()),
        Subject::Partition(9),
        Subject::Link(9, nowhere.clone(), nowhere),
        Subject::Happening(9999),
        Subject::Finding(FindingKey { rule: hatui_model::model::Rule::NoQuorum, subject: "cluster".into() }),
    ];
    for subject in subjects {
        let text = page_text(&show(&app, &details(subject.clone()), 78));
        assert!(text.contains("no longer exists") || text.contains("no longer a problem"), "{subject:?}: {text}");
    }
}

#[test]
fn a_resource_that_moved_in_the_tree_is_found_by_its_id() {
    let situation = named("three nodes, healthy");
    let moved = Subject::Resource(ResourcePath { place: vec![0], id: ResourceId::new("web-ip") });
    let there = details(resource(&situation, "web-ip"));
    let app = situation.app();
    assert_eq!(show(&app, &details(moved), 78), show(&app, &there, 78));
}

#[test]
fn data_that_no_node_reports_is_unknown() {
    let mut situation = named("three nodes, healthy");
    let status = PacemakerStatus {
        members: vec![Member::named("ha-node-1")],
        resources: vec![Item::Primitive(Primitive {
            managed: None,
            blocked: None,
            failed: None,
            role: Role::Unknown,
            ..Primitive::named("ip", "ocf:heartbeat:IPaddr2")
        })],
        ..PacemakerStatus::default()
    };
    for node in ["ha-node-1", "ha-node-2", "ha-node-3"] {
        situation
            .observe(node, [Observed::Pacemaker(Arc::new(status.clone())), Observed::Quorum(QuorumStatus::default())]);
    }
    let app = situation.app();
    let page = |subject: Subject| page_text(&show(&app, &details(subject), 78));
    let text = page(resource(&situation, "ip"));
    for field in ["managed", "blocked", "failed"] {
        let line = text.lines().find(|line| line.trim_start().starts_with(field)).expect("the field");
        assert!(line.ends_with("unknown"), "{line}");
    }
    let text = page(node("ha-node-1"));
    assert!(text.contains("state not reported by any node") && text.contains("Fencing history:\n  unknown"), "{text}");
    let text = page(Subject::Quorum);
    assert!(text.contains("quorum unknown") && !text.contains("votes needed  0"), "{text}");
}
