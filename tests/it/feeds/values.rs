//! Each word of the tables of the tools, in the output of a sound cluster, down to the pane and the verdict.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::session::{ClusterEvent, ClusterKind};
use hatui_app::text::Key;
use hatui_base::wire::NodeKey;
use hatui_model::model::claim::Verdict;
use hatui_model::model::cluster::findings::Severity;
use hatui_model::model::tools::cib::CibReading;
use hatui_model::model::tools::tool_value::Soundness;
use hatui_model::model::{Cluster, Feed};
use hatui_model::observe::read_cib;
use hatui_model::observe::values::{StateField, crm_mon, drbd};
use hatui_ui::report::{self, TextOptions};
use hatui_ui::ui::{Appearance, Symbols, Theme};
use serde_json::Value;

use super::{NONCE, at, decode, fixture, frame, hello};
use crate::support::paint;

/// No tool prints it.
const NEW_WORD: &str = "Sideways";

/// The output of the tools of one node.
struct Output {
    crm_mon: String,
    quorum: String,
    links: String,
    drbd: String,
}

/// Three nodes with one copy each. The first one is Primary.
fn sound(me: u32) -> Output {
    let file = |node: u32, name: &str| {
        String::from_utf8(fixture(&format!("pacemaker-2.1.5/healthy/ha-node-{node}/{name}"))).unwrap()
    };
    let role = |node: u32| if node == 1 { "Primary" } else { "Secondary" };
    let mut lines = vec![
        format!("resource name:data role:{} suspended:no force-io-failures:no", role(me)),
        "device name:data volume:0 minor:0 disk:UpToDate client:no quorum:yes size:4194304 blocked:no".to_owned(),
    ];
    for peer in (1..=3).filter(|peer| *peer != me) {
        let key = format!("name:data peer-node-id:{peer} conn-name:ha-node-{peer}");
        lines.push(format!("connection {key} connection:Connected role:{} congested:no", role(peer)));
        lines.push(format!(
            "peer-device {key} volume:0 replication:Established peer-disk:UpToDate peer-client:no resync-suspended:no out-of-sync:0"
        ));
    }
    Output {
        crm_mon: file(1, "crm_mon.xml"),
        quorum: file(me, "corosync-quorumtool-s.txt"),
        links: file(me, "corosync-cfgtool-s.txt"),
        drbd: lines.iter().flat_map(|line| ["exists ", line, "\n"]).chain(["exists -\n"]).collect(),
    }
}

/// The first and the last node are monitored for longer than any finding is delayed. `change` gets the node and the second.
fn watched(change: impl Fn(u32, u64, &mut Output)) -> App {
    let mut cluster = Cluster::new(["ha-node-1", "ha-node-3"].map(NodeKey::new), at(10));
    for second in (10..=24).step_by(2) {
        for me in [1, 3] {
            let (node, mut output) = (format!("ha-node-{me}"), sound(me));
            change(me, second, &mut output);
            let of = |kind: &str, text: &str| frame(kind, "rc=0", Some(text.as_bytes()));
            for (feed, frames) in [
                (Feed::Pacemaker, vec![of("document", &output.crm_mon)]),
                (Feed::Corosync, vec![of("links", &output.links), of("quorum", &output.quorum)]),
                (Feed::Drbd, vec![frame("mode", "mode=poll", Some(b"")), output.drbd.into_bytes()]),
            ] {
                for mut observation in decode(feed, &node, &[hello(feed, &node), frames.concat()].concat(), 9999).0 {
                    observation.at = at(second);
                    cluster.observe(&observation);
                }
            }
        }
        cluster.refresh(at(second));
    }
    App::new(ClusterKind::Real, None, &[], at(24)).with_cluster(cluster)
}

fn with_output(change: impl Fn(u32, &mut Output)) -> App {
    watched(|me, _, output| change(me, output))
}

/// The same cluster at the moment when its configuration arrives, with these resources.
fn with_resources(app: &App, resources: &str) -> App {
    let xml = format!(
        "<cib admin_epoch='0' epoch='1' num_updates='1'><configuration><resources>{resources}</resources></configuration></cib>"
    );
    let mut cluster = app.cluster().clone();
    let reading = CibReading::Whole(Arc::new(read_cib(xml.as_bytes()).unwrap()));
    cluster.observe_answer(hatui_model::model::QueryAnswer::Cib {
        reading,
        configuration: None,
        fail_counts: Vec::new(),
    });
    cluster.observe_answer(hatui_model::model::QueryAnswer::CibIsCurrent(true));
    cluster.refresh(app.session.now());
    App::new(ClusterKind::Real, None, &[], app.session.now()).with_cluster(cluster)
}

/// The ids of the findings that count, but for the one that the cluster has anyway: its DRBD is outside Pacemaker.
fn alarms(app: &App) -> Vec<&'static str> {
    let counted = app.cluster().findings().iter().filter(|finding| finding.severity > Severity::Info);
    counted.map(|finding| finding.rule.id()).filter(|rule| *rule != "drbd-unmanaged").collect()
}

/// One pane alone.
fn pane(app: &mut App, number: char) -> String {
    let appearance = Appearance { theme: Theme::NoColor, symbols: Symbols::Unicode, clock: 0 };
    paint::painted(app, appearance, 80, 24);
    for key in [number, 'z'] {
        app.handle(Event::ScriptedKey(Key::Char(key)), app.session.now());
    }
    // The first line repeats the worst finding.
    paint::screen_text(&paint::painted(app, appearance, 80, 24)).split_once('\n').unwrap().1.to_owned()
}

fn status(app: &App) -> String {
    report::text(app.cluster(), None, app.session.now(), &TextOptions { width: 200, ..TextOptions::default() })
}

/// The words of a field, and one that it lacks.
fn words_of(field: &StateField) -> Vec<(Soundness, &'static str)> {
    let listed = field.words.iter().flat_map(|(kind, words)| words.split(' ').map(|word| (*kind, word)));
    listed.chain([(Soundness::Trouble, NEW_WORD)]).collect()
}

/// Replaces the value after the first `start`.
fn set(text: &mut String, start: &str, ends: &[char], value: &str) {
    let from = text.find(start).unwrap_or_else(|| panic!("no {start} in {text}")) + start.len();
    let length = text[from..].find(ends).unwrap();
    text.replace_range(from..from + length, value);
}

#[test]
fn each_state_of_drbd_is_sound_or_shown() {
    let mut wrong = Vec::new();
    for field in drbd::TABLE.states {
        // Only the second node does not report its own disk. A second Primary has a rule of its own.
        for (kind, word) in words_of(field).into_iter().filter(|(_, word)| *word != "Primary") {
            let mut app = with_output(|me, output| {
                if me == 3 {
                    let start =
                        if field.name == "peer-disk" { "ha-node-2 volume:0 replication:Established" } else { "" };
                    set(&mut output.drbd, &format!("{start} {}:", field.name), &[' ', '\n'], word);
                }
                if me == 1 && field.name == "peer-disk" {
                    set(&mut output.drbd, " peer-disk:", &[' '], word);
                }
            });
            let is_alarm = !alarms(&app).is_empty();
            let shown = if word == "DUnknown" && field.name == "peer-disk" { "unknown" } else { word };
            let is_shown = pane(&mut app, '3').contains(shown) && status(&app).contains(shown);
            let is_right = match kind {
                // A verify without progress stalls.
                Soundness::Sound => !is_alarm || word.starts_with("Verify"),
                Soundness::Passing => !is_alarm && is_shown,
                Soundness::Trouble | Soundness::Ruled => is_alarm && is_shown,
            };
            if !is_right {
                wrong.push(format!("{}:{word} is {kind:?}; shown: {is_shown}; {:?}", field.name, alarms(&app)));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn each_state_of_crm_mon_is_sound_or_a_finding() {
    let usual = with_output(|_, _| {}).cluster().findings().len();
    let mut wrong = Vec::new();
    for field in crm_mon::TABLE.states {
        let (element, attribute) = field.name.split_once(' ').unwrap();
        for (kind, word) in words_of(field) {
            let app = with_output(|_, output| {
                let fencing = r#"<fence_history><fence_event action="reboot" target="ha-node-2" status="success"/></fence_history>"#;
                output.crm_mon = output.crm_mon.replace("<status code", &format!("{fencing}<status code"));
                let start = match element {
                    "node" => r#"<node name="ha-node-2" id="2" online"#.to_owned(),
                    "resource" => r#"<resource id="batch""#.to_owned(),
                    _ => format!("<{element} "),
                };
                let mut rest = output.crm_mon.split_off(output.crm_mon.find(&start).unwrap());
                let (key, end) = (format!(" {attribute}=\""), rest.find('>').unwrap());
                if rest[..end].contains(&key) {
                    set(&mut rest, &key, &['"'], word);
                } else {
                    rest.insert_str(element.len() + 1, &format!("{key}{word}\""));
                }
                output.crm_mon += &rest;
            });
            let is_right = match kind {
                Soundness::Sound | Soundness::Passing => alarms(&app).is_empty(),
                Soundness::Ruled => app.cluster().findings().len() > usual,
                // Of a flag, such a word is unreadable.
                Soundness::Trouble => status(&app).contains(word) || alarms(&app).contains(&"unreadable"),
            };
            if !is_right || (kind == Soundness::Trouble && alarms(&app).is_empty()) {
                wrong.push(format!("{}={word} is {kind:?}: {:?}", field.name, alarms(&app)));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// The texts of the fixtures with this in their names.
fn fixtures(folder: &Path, part: &str, texts: &mut Vec<String>) {
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            fixtures(&path, part, texts);
        } else if path.file_name().unwrap().to_string_lossy().contains(part) {
            texts.push(String::from_utf8_lossy(&std::fs::read(path).unwrap()).into_owned());
        }
    }
}

#[test]
fn each_field_of_the_fixtures_has_a_row() {
    for (table, part, start, separator) in
        [(drbd::TABLE, "events2", "exists ", ":"), (crm_mon::TABLE, "crm_mon.xml", "<", "=\"")]
    {
        let mut texts = Vec::new();
        fixtures(&Path::new(env!("CARGO_MANIFEST_DIR")).join("parsers/fixtures"), part, &mut texts);
        let lines = texts.iter().flat_map(|text| text.lines()).filter_map(|line| Some(line.split_once(start)?.1));
        let mut fields: BTreeSet<&str> =
            lines.flat_map(|line| line.split(' ')).filter_map(|word| Some(word.split_once(separator)?.0)).collect();
        assert!(fields.len() > 30, "{part}: {fields:?}");
        // This is part of a path with spaces and colons.
        fields.remove("of");
        let states = table.states.iter().map(|field| field.name.rsplit(' ').next().unwrap());
        for known in states.chain(table.other_fields.split(' ')) {
            fields.remove(known);
        }
        assert!(fields.is_empty(), "{part}: {fields:?}");
    }
}

#[test]
fn fields_of_a_later_version_are_no_alarm() {
    let app = with_output(|_, output| {
        output.drbd = output.drbd.replace(" volume:", " mood:gloomy volume:");
        output.crm_mon = output.crm_mon.replace(" online=", " mood=\"gloomy\" online=");
    });
    assert_eq!(alarms(&app), [""; 0]);
}

#[test]
fn congestion_names_the_copy_that_is_behind_and_by_how_much() {
    let mut app = with_output(|me, output| {
        let line = match me {
            1 => "peer-node-id:3 conn-name:ha-node-3 volume:0 replication:Ahead peer-disk:Outdated out-of-sync:2097152",
            _ => "peer-node-id:1 conn-name:ha-node-1 volume:0 replication:Behind out-of-sync:1048576",
        };
        output.drbd.extend(["change peer-device name:data ", line, "\n"]);
        output.drbd += if me == 3 { "change device name:data volume:0 disk:Outdated\n" } else { "" };
    });
    assert_eq!(alarms(&app), ["drbd-behind"]);
    let (pane, status) = (pane(&mut app, '3'), status(&app));
    assert!(pane.contains("Behind  link congested  2.0 GiB left"), "{pane}");
    assert!(status.contains("ha-node-3 Behind by 2.0 GiB") && !status.contains("reconnect"), "{status}");
}

/// With the output of a real DRBD 9, up to the first line of a node that has this text.
fn recorded(file: &str, until: &[&str]) -> App {
    let (folder, name) = file.split_once('/').unwrap();
    with_output(|me, output| {
        let text = String::from_utf8(fixture(&format!("drbd-9.3.3/{folder}/node-{me}/{name}"))).unwrap();
        let last = text.lines().position(|line| until.iter().all(|part| line.contains(part)) && !until.is_empty());
        output.drbd = text.split_inclusive('\n').take(last.map_or(usize::MAX, |last| last + 1)).collect();
    })
}

#[test]
fn states_of_a_real_drbd_9_are_named() {
    let waiting = pane(&mut recorded("waiting-resync/events2-now-full.out", &[]), '3');
    assert!(waiting.contains("waits for another resync  128 MiB left") && !waiting.contains("suspended"), "{waiting}");

    let one_sided = status(&recorded("one-sided-volume/events2-now-full.out", &[]));
    assert!(
        one_sided.contains("data/1: volume missing on ha-node-3") && !one_sided.contains("newest data"),
        "{one_sided}"
    );

    let congested = status(&recorded("congestion/events2-stream.txt", &["conn-name:ha-node-3", "Ahead", "Outdated"]));
    assert!(congested.contains("ha-node-2 Behind: link congested"), "{congested}");
}

#[test]
fn peer_that_doubts_a_copy_is_not_overruled_by_that_copy() {
    for word in ["Consistent", "DUnknown"] {
        let app = with_output(|me, output| {
            if me == 1 {
                set(&mut output.drbd, "ha-node-3 volume:0 replication:Established peer-disk:", &[' '], word);
            }
        });
        assert!(alarms(&app) == ["unsound-state"] && status(&app).contains(word), "{}", status(&app));
    }
}

#[test]
fn ping_attribute_below_its_expected_value_is_a_finding() {
    for (value, word) in [(0, "lost"), (50, "degraded")] {
        let attribute =
            format!(r#"<node name="ha-node-2"><attribute name="net" value="{value}" expected="100"/></node>"#);
        let mut app = with_output(|_, output| {
            output.crm_mon = output.crm_mon.replace("<node_attributes>", &format!("<node_attributes>{attribute}"));
        });
        assert_eq!(alarms(&app), ["unsound-state"]);
        assert!(pane(&mut app, '1').contains(&format!("connectivity:{word}")), "{word}");
    }
}

/// The output of Corosync 3.0.1, with this state of link 1 between the last node and the others.
fn by_position(me: u32, is_connected: bool) -> String {
    let mut lines = vec![format!("Printing link status.\nLocal node ID {me}")];
    for link in 0..2 {
        lines.push(format!("LINK ID {link}\n\taddr\t= 10.77.{link}.{me}\n\tstatus:"));
        for peer in 1..=3 {
            let state = u8::from(is_connected || link == 0 || (me == 3) == (peer == 3));
            lines.push(format!("\t\tnode {}:\tlink enabled:1\tlink connected:{state}", peer - 1));
        }
    }
    lines.join("\n")
}

#[test]
fn links_by_position_get_their_nodes_or_are_missing_data() {
    assert_eq!(alarms(&with_output(|me, output| output.links = by_position(me, true))), [""; 0]);

    let cut = with_output(|me, output| output.links = by_position(me, false));
    assert!(status(&cut).contains("link 1 down to ha-node-3"), "{}", status(&cut));

    let fourth = "\n\t\tnode 3:\tlink enabled:1\tlink connected:0";
    let unplaced = with_output(|me, output| output.links = by_position(me, true) + fourth);
    assert!(status(&unplaced).contains("links to 4 nodes, but 3 known node ids"), "{}", status(&unplaced));
}

#[test]
fn each_form_of_a_bad_link_is_a_finding_in_the_words_of_corosync() {
    for word in ["knet error", "config error", "can't decode status character 'x'", NEW_WORD] {
        let mut app = with_output(|_, output| output.links = output.links.replace("connected", word));
        assert!(app.cluster().verdict() != Verdict::Healthy && pane(&mut app, '4').contains(word), "{word}");
    }
    for (state, word) in [("Marking ringid 0 interface 10.0.0.1 FAULTY", "FAULTY"), (NEW_WORD, NEW_WORD)] {
        let mut app = with_output(|me, output| {
            output.links = format!("Local node ID {me}\nRING ID 0\n\tid\t= 10.0.0.{me}\n\tstatus\t= {state}\n");
        });
        assert_eq!(alarms(&app), ["link-down"]);
        assert!(pane(&mut app, '4').contains(word) && status(&app).contains(word), "{state}");
    }
    let app = with_output(|_, output| output.links += "\t\tnodeid:          9:\tdisconnected\n");
    assert!(status(&app).contains("to node id 9 disconnected"), "{}", status(&app));
}

#[test]
fn each_sound_form_of_corosync_is_no_alarm_and_each_flag_is_shown() {
    let rings = ["ring 0 active with no faults", "OK"];
    let rings = rings.map(|state| format!("RING ID 0\n\tid\t= 10.0.0.1\n\tstatus\t= {state}\n"));
    let peers = ["nodeid  1:", "nodeid:          1:"].map(|start| format!("\t\t{start}\tconnected\n"));
    let links =
        peers.map(|peer| format!("LINK ID 0 sctp\n**SCTP is deprecated\n\taddr\t= 10.0.0.1\n\tstatus:\n{peer}"));
    for form in rings.iter().chain(&links) {
        let app = with_output(|me, output| output.links = format!("Local node ID {me}\n{form}"));
        assert_eq!(alarms(&app), [""; 0], "{form}");
    }
    for flag in ["WaitForAll", "LastManStanding", "AutoTieBreaker", "AllowDownscale", NEW_WORD] {
        let mut app =
            with_output(|_, output| output.quorum = output.quorum.replace(" Quorate ", &format!(" Quorate {flag} ")));
        assert!(alarms(&app).is_empty() && status(&app).contains(flag) && pane(&mut app, '4').contains(flag), "{flag}");
    }
}

#[test]
fn instance_that_no_node_may_run_is_not_in_the_pane() {
    let stopped =
        r#"<resource id="extra" resource_agent="ocf:pacemaker:Dummy" role="Stopped" active="false" failed="false"/>"#;
    let started = |id: u32| {
        let on = format!(r#"><node name="ha-node-{id}" id="{id}"/></resource>"#);
        stopped.replace("Stopped", "Started").replace(r#"active="false""#, r#"active="true""#).replace("/>", &on)
    };
    for (running, shown) in [(3, 0), (2, 1)] {
        let instances = (1..=5).map(|id| if id <= running { started(id) } else { stopped.to_owned() });
        let clone = format!(r#"<resources><clone id="extra-clone">{}</clone>"#, instances.collect::<String>());
        let mut app = with_output(|_, output| output.crm_mon = output.crm_mon.replace("<resources>", &clone));
        let pane = pane(&mut app, '2');
        assert_eq!(
            pane.lines().filter(|line| line.contains("extra") && line.contains("Stopped")).count(),
            shown,
            "{pane}"
        );
    }
}

#[test]
fn members_are_the_same_under_any_printed_name() {
    let app = watched(|me, second, output| {
        output.quorum = output.quorum.replace("ha-node-2", &format!("fd00::2%{second}"));
        output.quorum = output.quorum.replace("ha-node-1", if me == 1 { "first.example" } else { "10.0.0.1" });
    });
    let cluster = app.cluster();
    assert_eq!(cluster.log().newest_first().find(|event| event.description.contains("membership")), None);
    assert_eq!((cluster.disagreements(at(24)).count(), alarms(&app).len()), (0, 0));
}

/// The names of the members in the JSON of the quorum, in that of the partition, and in the metrics of both reporters.
fn members_for_scripts(app: &App) -> [Vec<String>; 3] {
    let json: Value = serde_json::from_str(&report::json(app.cluster(), None, false, app.session.now())).unwrap();
    let names = |list: &Value, pointer: &str| {
        let members = list.as_array().unwrap().iter();
        members.map(|member| member.pointer(pointer).unwrap().as_str().unwrap().to_owned()).collect()
    };
    let metrics = report::metrics::text(&app.session, "c");
    let samples = metrics.lines().filter(|line| line.starts_with("ha_cluster_corosync_member_votes{"));
    let labels: BTreeSet<_> =
        samples.map(|line| line.split_once(",node=\"").unwrap().1.split_once('"').unwrap().0).collect();
    [
        names(&json["quorum"]["members"], "/node"),
        names(&json["partitions"][0]["members"], ""),
        labels.into_iter().map(str::to_owned).collect(),
    ]
}

#[test]
fn scripts_get_the_address_of_a_member_without_a_name_in_every_state_of_pacemaker() {
    for runs in [0..0, 0..16, 16..99, 0..99] {
        let app = watched(|_, second, output| {
            output.quorum =
                output.quorum.replace("ha-node-3", &format!("fd00::3%{second}")).replace("ha-node-", "10.0.0.");
            if !runs.contains(&second) {
                output.crm_mon.clear();
            }
        });
        for names in members_for_scripts(&app) {
            assert_eq!(names, ["10.0.0.1", "10.0.0.2", "fd00::3"], "Pacemaker runs in {runs:?}");
        }
    }
}

#[test]
fn scripts_get_the_node_name_of_a_member_that_corosync_prints_without_name_or_address() {
    let app = with_output(|_, output| output.quorum = output.quorum.replace("ha-node-2", ""));
    for names in members_for_scripts(&app) {
        assert_eq!(names, ["ha-node-1", "ha-node-2", "ha-node-3"]);
    }
}

#[test]
fn deleted_resource_has_an_event_and_the_selection_a_notice() {
    let mut app = with_output(|_, _| {});
    for key in [Key::Char('2'), Key::Char('g')] {
        app.handle(Event::ScriptedKey(key), at(24));
    }
    for _ in 0..20 {
        if app.target().as_deref() != Some("batch") {
            app.handle(Event::ScriptedKey(Key::Down), at(24));
        }
    }

    let document = sound(1).crm_mon.replace("\"batch\"", "\"renamed\"");
    for name in ["ha-node-1", "ha-node-3"] {
        let (node, feed) = (NodeKey::new(name), Feed::Pacemaker);
        let bytes = [hello(feed, name), frame("document", "rc=0", Some(document.as_bytes()))].concat();
        app.handle(ClusterEvent::FeedStarted { node: node.clone(), feed, nonce: NONCE.to_owned() }, at(25));
        app.handle(ClusterEvent::FeedBytes { node, feed, bytes }, at(25));
    }
    app.handle(ClusterEvent::Tick, at(26));

    let removed = app.cluster().log().newest_first().filter(|event| event.description.contains("removed"));
    assert_eq!(removed.map(|event| event.subject.as_str()).collect::<Vec<_>>(), ["batch"]);
    let notice = format!("batch is gone: the keys now act on {}", app.target().unwrap());
    assert_eq!(app.screen().notice.as_deref(), Some(notice.as_str()));
}

/// `status` reads the configuration last, and prints at once.
#[test]
fn group_that_crm_mon_counts_and_leaves_out_is_named_without_delay() {
    let group = "<group id='shop'><primitive id='shop-ip' class='ocf' provider='heartbeat' type='IPaddr2'/></group>";
    let counting = with_output(|_, output| set(&mut output.crm_mon, "<resources_configured number=\"", &['"'], "99"));
    let text = status(&with_resources(&counting, group));
    assert!(text.contains("shop: state unknown, crm_mon does not list it"), "{text}");
    // The group may be newer than the status.
    assert!(!alarms(&with_resources(&with_output(|_, _| {}), group)).contains(&"resource-unlisted"));
}

#[test]
fn resync_from_one_of_two_good_copies_waits_for_nothing() {
    let mut app = watched(|me, second, output| {
        let progress = format!("done:{second}.00 out-of-sync:{}", 4_000_000 - second * 40_000);
        let lines = match me {
            1 => {
                vec![format!("3 conn-name:ha-node-3 volume:0 replication:SyncSource peer-disk:Inconsistent {progress}")]
            }
            _ => vec![
                format!("1 conn-name:ha-node-1 volume:0 replication:SyncTarget {progress}"),
                format!(
                    "2 conn-name:ha-node-2 volume:0 replication:PausedSyncT resync-suspended:dependency {progress}"
                ),
            ],
        };
        for line in lines {
            output.drbd.extend(["change peer-device name:data peer-node-id:", &line, "\n"]);
        }
        output.drbd += if me == 3 { "change device name:data volume:0 disk:Inconsistent\n" } else { "" };
    });
    assert_eq!(alarms(&app), ["drbd-resync"]);
    let shown = pane(&mut app, '3') + &status(&app);
    assert!(!shown.contains("another resync"), "{shown}");
}

#[test]
fn two_spaces_in_a_host_list_are_no_lost_host() {
    let ping = "<primitive id='batch' class='ocf' provider='pacemaker' type='ping'><instance_attributes id='p'>\
        <nvpair id='p-1' name='name' value='net'/><nvpair id='p-2' name='multiplier' value='50'/>\
        <nvpair id='p-3' name='host_list' value='10.0.0.1  10.0.0.2'/></instance_attributes></primitive>";
    for (value, is_alarm) in [(100, false), (50, true)] {
        let attribute =
            format!(r#"<node name="ha-node-2"><attribute name="net" value="{value}" expected="150"/></node>"#);
        let app = with_output(|_, output| {
            output.crm_mon = output.crm_mon.replace("<node_attributes>", &format!("<node_attributes>{attribute}"));
        });
        assert_eq!(alarms(&with_resources(&app, ping)).contains(&"unsound-state"), is_alarm, "{value}");
    }
}

#[test]
fn primary_that_stays_blocked_without_a_write_is_critical() {
    let alarms_if = |blocked: core::ops::Range<u64>, kib_s: u64| {
        alarms(&watched(|me, second, output| {
            if me == 1 {
                let word = if blocked.contains(&second) { "upper" } else { "no" };
                set(&mut output.drbd, " blocked:", &['\n'], &format!("{word} written:{}", second * kib_s));
            }
        }))
    };
    assert_eq!(alarms_if(0..99, 0), ["drbd-suspended"]);
    assert_eq!(alarms_if(0..99, 1000), [""; 0]);
    assert_eq!(alarms_if(18..99, 0), [""; 0]);
}
