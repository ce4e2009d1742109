//! From the bytes of a feed to the cluster state: real output in the frames of the watcher, split at any position.

use std::path::Path;
use std::time::Duration;

use crate::support::paint;
use hatui_app::app::App;
use hatui_app::session::ClusterKind;
use hatui_base::wire::{NodeKey, Stamp};
use hatui_model::model::Progress;
use hatui_model::model::claim::Verdict;
use hatui_model::model::cluster::findings::Severity;
use hatui_model::model::reports::observation::{Observation, Observed};
use hatui_model::model::{
    Cluster, ConnectionErrorKind, ConnectionState, DiskState, DrbdStatus, Feed, LinkState, NodeConnection, NodeName,
    NodeState, PeerVolume, Text,
};
use hatui_model::observe::{Decoded, FeedDecoder, RawOutput, read_preview};
use hatui_ui::ui::{Appearance, Symbols, Theme};

mod first_reading;
mod mesh;
mod replay;
mod values;

const NONCE: &str = "0123456789abcdef";

fn fixture(path: &str) -> Vec<u8> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("parsers/fixtures").join(path);
    std::fs::read(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn frame(kind: &str, keys: &str, payload: Option<&[u8]>) -> Vec<u8> {
    let mut bytes = format!("@hatui {NONCE} {kind}{}{keys}", if keys.is_empty() { "" } else { " " }).into_bytes();
    if let Some(payload) = payload {
        bytes.extend(format!(" bytes={}\n", payload.len()).bytes());
        bytes.extend_from_slice(payload);
    }
    bytes.push(b'\n');
    bytes
}

fn hello(feed: Feed, node: &str) -> Vec<u8> {
    frame("hello", &format!("v=1 feed={feed} uid=0 host={node} node={node} pid=7"), None)
}

/// Decodes the bytes of a feed in parts of `piece` bytes.
fn decode(feed: Feed, node: &str, bytes: &[u8], piece: usize) -> (Vec<Observation>, Vec<RawOutput>) {
    let mut decoder = FeedDecoder::new(NodeKey::new(node), feed, NONCE).unwrap();
    let (mut observations, mut raw) = (Vec::new(), Vec::new());
    let mut each = |decoded| match decoded {
        Decoded::Observed(observation) => observations.push(observation),
        Decoded::Raw(output) => raw.push(output),
    };
    for part in bytes.chunks(piece) {
        decoder.decode(part, at(10), &mut each);
    }
    decoder.end(at(10), &mut each);
    (observations, raw)
}

fn at(seconds: u64) -> Stamp {
    Stamp::from_secs(1_000_000 + seconds)
}

fn pacemaker(situation: &str, node: &str) -> Vec<u8> {
    let file = |name: &str| fixture(&format!("pacemaker-2.1.5/{situation}/{node}/{name}"));
    let mut bytes = b"Last login: never\r\n".to_vec();
    bytes.extend(hello(Feed::Pacemaker, node));
    bytes.extend(frame("cib", "rc=0", Some(&file("cibadmin-header.xml"))));
    bytes.extend(frame("document", "rc=0 ms=20", Some(&file("crm_mon.xml"))));
    bytes.extend(frame("constraints", "rc=0", Some(&file("cibadmin-constraints.xml"))));
    bytes.extend(frame("options", "rc=0", Some(&file("cibadmin-crm_config.xml"))));
    bytes
}

fn corosync(situation: &str, node: &str) -> Vec<u8> {
    let file = |name: &str| fixture(&format!("pacemaker-2.1.5/{situation}/{node}/{name}"));
    let mut bytes = hello(Feed::Corosync, node);
    bytes.extend(frame("units", "rc=0", Some(b"corosync Corosync Cluster Engine, version '3.1.7'\ntoken 1650")));
    bytes.extend(frame("quorum", "rc=0", Some(&file("corosync-quorumtool-s.txt"))));
    bytes.extend(frame("links", "rc=0", Some(&file("corosync-cfgtool-s.txt"))));
    bytes.extend(frame("reach", "rc=0", Some(&file("corosync-cfgtool-n.txt"))));
    bytes.extend(frame("latency", "rc=0", Some(&file("corosync-cmapctl-knet.txt"))));
    bytes
}

/// A node and the output of its feeds.
type NodeOutput<'a> = (&'a str, Vec<(Feed, Vec<u8>)>);

/// The cluster from the output of several nodes.
fn cluster(outputs: &[NodeOutput<'_>]) -> Cluster {
    let keys = outputs.iter().map(|(node, _)| NodeKey::new(node));
    let mut cluster = Cluster::new(keys, at(9));
    for (node, feeds) in outputs {
        for (feed, bytes) in feeds {
            for observation in decode(*feed, node, bytes, 1000).0 {
                assert!(!matches!(observation.seen, Observed::Unreadable(..)), "{node} {feed}: {:?}", observation.seen);
                cluster.observe(&observation);
            }
        }
    }
    cluster.refresh(at(10));
    cluster
}

fn node_feeds<'a>(situation: &str, node: &'a str) -> NodeOutput<'a> {
    let absent = [hello(Feed::Drbd, node), frame("mode", "mode=absent", Some(b""))].concat();
    let feeds = vec![
        (Feed::Pacemaker, pacemaker(situation, node)),
        (Feed::Corosync, corosync(situation, node)),
        (Feed::Drbd, absent),
    ];
    (node, feeds)
}

#[test]
fn healthy_fixtures_give_healthy_verdict() {
    let cluster = cluster(&[node_feeds("healthy", "ha-node-1"), node_feeds("healthy", "ha-node-3")]);
    let state = cluster.state();
    let names: Vec<_> = state.nodes.iter().map(|row| (row.name.as_str(), row.state)).collect();
    let online = NodeState::Online;
    assert_eq!(names, [("ha-node-1", online), ("ha-node-2", online), ("ha-node-3", online)]);
    assert_eq!(state.node(&NodeName::new("ha-node-2")).unwrap().sight, NodeConnection::NotMonitored);
    assert!(!state.is_partitioned());
    assert_eq!(state.links.len(), 6, "two links, three pairs: {:?}", state.links);
    assert!(state.links.iter().all(|link| link.state() == Some(&LinkState::Connected)));
    assert_eq!(cluster.verdict(), Verdict::Healthy, "{:?}", cluster.findings());
}

#[test]
fn pacemaker_that_gives_no_status_is_explained_by_its_errors() {
    let (node, now) = ("ha-node-1", at(10).secs());
    let document = fixture("pacemaker-2.1.5-namespaces/cib-unreadable/here/crm_mon.xml");
    let refusal = frame("fail", "tool=cibadmin kind=cib rc=102", Some(b"Transport endpoint is not connected"));
    let status = [hello(Feed::Pacemaker, node), refusal, frame("document", "rc=0 ms=20", Some(&document))].concat();
    let error = format!(
        "__REALTIME_TIMESTAMP={now}000000\nSYSLOG_IDENTIFIER=pacemaker-based\nPRIORITY=3\nMESSAGE=cib.xml must be writable\n\n"
    );
    let errors = frame("errors", &format!("rc=0 how=journal now={now} zone=+0000"), Some(error.as_bytes()));
    let machine = [corosync("healthy", node), errors].concat();
    let mut cluster = cluster(&[(node, vec![(Feed::Pacemaker, status), (Feed::Corosync, machine)])]);
    let seen = Observed::Contact(hatui_model::model::Contact::Connected);
    cluster.observe(&Observation { node: NodeKey::new(node), at: at(10), seen });
    cluster.refresh(at(10));
    cluster.refresh(at(14));

    let titles: Vec<_> = cluster.findings().iter().map(|finding| finding.title.as_str()).collect();
    assert!(titles.contains(&"ha-node-1: crm_mon failed") && !titles.concat().contains("not running"), "{titles:?}");
    let blind = cluster.findings().iter().find(|finding| finding.rule.id() == "blind").unwrap();
    assert!(blind.fix()[0].starts_with("crm_mon fails on ha-node-1; "), "{blind:?}");
    assert!(blind.quotes.iter().any(|quote| quote.line.description.contains("must be writable")), "{blind:?}");
}

#[test]
fn per_node_view_keeps_a_node_that_has_reported_since_the_last_refresh() {
    let mut cluster = cluster(&[node_feeds("split-2-1", "ha-node-1"), node_feeds("split-2-1", "ha-node-3")]);
    for observation in decode(Feed::Corosync, "ha-node-1", &corosync("split-2-1", "ha-node-1"), 1000).0 {
        cluster.observe(&observation);
    }
    assert_eq!(cluster.per_node(at(10)).nodes.len(), 2);
}

#[test]
fn both_sides_of_a_split_are_shown() {
    let cluster = cluster(&[node_feeds("split-2-1", "ha-node-1"), node_feeds("split-2-1", "ha-node-3")]);
    let state = cluster.state();
    assert!(state.is_partitioned());
    assert_eq!(state.partitions.len(), 2);
    let quorate: Vec<_> = state.partitions.iter().map(|partition| partition.quorate).collect();
    assert_eq!(quorate, [Some(true), Some(false)], "the side with quorum is shown first");
    assert_eq!(cluster.verdict(), Verdict::Critical);
    let differing: Vec<_> =
        cluster.per_node(at(10)).rows.into_iter().filter(|row| row.differs).map(|row| row.key.to_string()).collect();
    for fact in ["ring", "members", "quorate", "DC"] {
        assert!(differing.iter().any(|key| key == fact), "{fact} does not differ: {differing:?}");
    }
}

#[test]
fn the_links_to_a_lost_node_are_in_the_log_once() {
    let node = "ha-node-1";
    let mut cluster = Cluster::new([NodeKey::new(node)], at(9));
    // Corosync does not print the name of a node that left the membership: it comes with the cluster status.
    for (feed, bytes) in
        [(Feed::Corosync, corosync("split-2-1", node)), (Feed::Pacemaker, pacemaker("split-2-1", node))]
    {
        decode(feed, node, &bytes, 1000).0.iter().for_each(|observation| cluster.observe(observation));
        cluster.refresh(at(10));
    }
    let links = cluster.log().newest_first().filter(|event| event.subject.starts_with("link "));
    let messages: Vec<_> = links.map(|event| event.description.as_str()).collect();
    assert_eq!(messages, ["ha-node-1 to ha-node-3 disconnected"; 2]);
}

#[test]
fn a_link_that_is_down_is_a_finding() {
    let cluster = cluster(&[node_feeds("link1-down", "ha-node-1")]);
    let down: Vec<_> =
        cluster.state().links.iter().filter(|link| link.state() == Some(&LinkState::Disconnected)).collect();
    assert!(!down.is_empty() && down.iter().all(|link| link.number == 1), "{down:?}");
    assert_eq!(cluster.verdict(), Verdict::Degraded, "{:?}", cluster.findings());
}

#[test]
fn a_stream_can_be_split_at_any_position() {
    for (feed, bytes) in
        [(Feed::Pacemaker, pacemaker("healthy", "ha-node-1")), (Feed::Corosync, corosync("healthy", "ha-node-1"))]
    {
        let whole = decode(feed, "ha-node-1", &bytes, usize::MAX);
        for piece in [1, 7, 100, 4096] {
            assert_eq!(decode(feed, "ha-node-1", &bytes, piece), whole, "{feed} in pieces of {piece}");
        }
    }
}

#[test]
fn recorded_output_has_no_unknown_states() {
    let (mut folders, mut read) = (vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("parsers/fixtures")], 0);
    while let Some(folder) = folders.pop() {
        for entry in std::fs::read_dir(&folder).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                folders.push(path);
                continue;
            }
            let name = path.file_name().unwrap().to_str().unwrap().to_owned();
            let bytes = std::fs::read(&path).unwrap();
            let decoded = if name.contains("events2") {
                format!("{:?}", decode(Feed::Drbd, "a", &[hello(Feed::Drbd, "a"), bytes].concat(), usize::MAX).0)
            } else if name.starts_with("crm_mon") {
                let document = [hello(Feed::Pacemaker, "a"), frame("document", "rc=0", Some(&bytes))].concat();
                format!("{:?}", decode(Feed::Pacemaker, "a", &document, usize::MAX).0)
            } else if name == "crm_simulate.xml" {
                format!("{:?}", read_preview(NONCE, &frame("plan", "rc=0 how=simulate", Some(&bytes)), None))
            } else {
                continue;
            };
            let unknown = decoded.split("Other(").nth(1);
            assert_eq!(unknown.map(|word| word.split(')').next()), None, "{}", path.display());
            read += 1;
        }
    }
    assert!(read > 60, "only {read} files");
}

#[test]
fn output_before_the_hello_and_foreign_frames_are_ignored() {
    let mut bytes = b"Welcome!\n@hatui ffffffffffffffff beat\n\x1b]0;title\x07\n".to_vec();
    bytes.extend(hello(Feed::Corosync, "a"));
    bytes.extend(b"@hatui ffffffffffffffff fail tool=x rc=1\n");
    let (observations, _) = decode(Feed::Corosync, "a", &bytes, 5);
    assert_eq!(observations.len(), 1, "{observations:?}");
    assert!(matches!(observations[0].seen, Observed::Hello(Feed::Corosync, _)));
}

#[test]
fn finding_for_endless_output_names_tool_and_limit() {
    let mut bytes = hello(Feed::Pacemaker, "a");
    bytes.extend(frame("fail", "tool=crm_mon kind=document rc=153", Some(b"")));
    let mut cluster = Cluster::new([NodeKey::new("a")], at(10));
    decode(Feed::Pacemaker, "a", &bytes, 9).0.iter().for_each(|observation| cluster.observe(observation));
    cluster.refresh(at(10));
    cluster.refresh(at(13));
    let finding = cluster.findings().iter().find(|finding| finding.rule.id() == "tool-failed");
    assert_eq!(finding.map(|finding| finding.title.as_str()), Some("a: crm_mon failed: output cut at 16 MiB"));
}

#[test]
fn unreadable_output_is_reported() {
    let mut bytes = hello(Feed::Pacemaker, "a");
    bytes.extend(frame("document", "rc=0", Some(b"<pacemaker-result><oops")));
    bytes.extend(frame("surprise", "rc=0", None));
    bytes.extend(frame("cib", "rc=0", Some(b"<cib epoch='x'/>")));
    let (observations, _) = decode(Feed::Pacemaker, "a", &bytes, 9);
    let unreadable =
        observations.iter().filter(|observation| matches!(observation.seen, Observed::Unreadable(..))).count();
    assert_eq!(unreadable, 3, "{observations:?}");
}

#[test]
fn a_stream_that_ends_within_a_document_is_reported() {
    let mut bytes = hello(Feed::Pacemaker, "a");
    bytes.extend(format!("@hatui {NONCE} document rc=0 bytes=1000\n<pacemaker").bytes());
    let (observations, _) = decode(Feed::Pacemaker, "a", &bytes, 9);
    assert!(
        matches!(&observations.last().unwrap().seen, Observed::Unreadable(_, message) if message.contains("10 of 1000")),
        "{observations:?}"
    );
}

#[test]
fn stopped_pacemaker_is_reported_as_not_running() {
    let document = fixture("pacemaker-2.1.5/corosync-without-pacemaker/ha-node-3/crm_mon.xml");
    let bytes = [hello(Feed::Pacemaker, "a"), frame("document", "rc=102", Some(&document))].concat();
    let (observations, _) = decode(Feed::Pacemaker, "a", &bytes, 50);
    assert!(
        matches!(&observations[1].seen, Observed::NoPacemaker(error) if error.kind == ConnectionErrorKind::NotRunning),
        "{observations:?}"
    );
}

#[test]
fn node_without_version_causes_no_mixed_versions_finding() {
    // crm_mon prints mixed_version="true" here, because Pacemaker is not running on ha-node-3.
    let cluster = cluster(&[node_feeds("corosync-without-pacemaker", "ha-node-1")]);
    assert_eq!(cluster.state().status.as_ref().unwrap().mixed_version, Some(false));
    assert!(!cluster.findings().iter().any(|finding| finding.rule.id() == "versions-mixed"));
    // The first status may be the only one.
    assert!(cluster.findings().iter().any(|finding| finding.rule.id() == "no-pacemaker"), "{:?}", cluster.findings());
    assert_eq!(cluster.verdict(), Verdict::Degraded);
}

#[test]
fn before_the_first_election_there_is_no_status() {
    let decode_status = |first: &str| {
        let document = format!(
            "<pacemaker-result api-version=\"2.25\" request=\"crm_mon -1 --output-as=xml\"><summary><stack \
             type=\"corosync\"/><current_dc present=\"false\"/></summary><nodes><node name=\"ha-node-1\" id=\"1\" \
             {first} type=\"member\"/><node name=\"ha-node-2\" id=\"2\" online=\"false\" unclean=\"true\" \
             type=\"member\"/></nodes><resources/><status code=\"0\" message=\"OK\"/></pacemaker-result>"
        );
        let bytes = [hello(Feed::Pacemaker, "a"), frame("document", "rc=0", Some(document.as_bytes()))].concat();
        decode(Feed::Pacemaker, "a", &bytes, 50).0.pop().unwrap().seen
    };
    let started = decode_status("online=\"false\" unclean=\"true\"");
    assert!(
        matches!(&started, Observed::NoPacemaker(error) if error.kind == ConnectionErrorKind::Starting),
        "{started:?}"
    );
    // The DC is lost and the next one not elected yet: the other nodes still have a status.
    let elects = decode_status("online=\"true\" unclean=\"false\"");
    assert!(matches!(&elects, Observed::Pacemaker(_)), "{elects:?}");
}

#[test]
fn while_the_dc_collects_the_history_again_no_resource_counts_as_stopped() {
    let decode_document = |document: &str| {
        let bytes =
            [hello(Feed::Pacemaker, "ha-node-1"), frame("document", "rc=0", Some(document.as_bytes()))].concat();
        decode(Feed::Pacemaker, "ha-node-1", &bytes, 1000).0
    };
    let healthy = String::from_utf8(fixture("pacemaker-2.1.5/healthy/ha-node-1/crm_mon.xml")).unwrap();
    let (before, history) = healthy.split_once("<node_history>").unwrap();
    let after = history.split_once("</node_history>").unwrap().1;
    let lines: Vec<&str> = before.lines().filter(|line| !line.contains("cached=\"true\"")).collect();
    let mut collected = lines.join("\n") + after;
    for role in ["Started", "Promoted", "Unpromoted"] {
        collected = collected.replace(&format!(" role=\"{role}\""), " role=\"Stopped\"");
    }
    let start = || cluster(&[node_feeds("healthy", "ha-node-1")]);
    let stops = |cluster: &Cluster| {
        cluster
            .log()
            .newest_first()
            .filter(|event| !event.from_history && event.description.starts_with("Stopped"))
            .count()
    };
    // Collecting the history takes a moment. If it takes longer, the resources are really stopped.
    let mut cluster = start();
    for observation in &decode_document(&collected) {
        cluster.observe(observation);
    }
    cluster.refresh(at(12));
    assert_eq!(stops(&cluster), 0);
    cluster.refresh(at(15));
    assert!(stops(&cluster) > 0);
    // A real stop is shown at once: its operation is in the history.
    let mut cluster = start();
    let standby = String::from_utf8(fixture("pacemaker-2.1.5/node-standby/ha-node-1/crm_mon.xml")).unwrap();
    for observation in &decode_document(&standby) {
        cluster.observe(observation);
    }
    cluster.refresh(at(10));
    assert!(stops(&cluster) > 0);
}

/// A cluster of the node `a`, as `crm_mon` describes it.
fn one_node(options: &str, resources: &str) -> Cluster {
    let document = format!(
        "<pacemaker-result api-version=\"2.25\" request=\"crm_mon -1 --output-as=xml\"><summary><current_dc \
         present=\"true\" name=\"a\" with_quorum=\"true\"/><cluster_options {options}/></summary><nodes><node name=\"a\" \
         id=\"1\" online=\"true\" type=\"member\"/></nodes><resources>{resources}</resources><status code=\"0\" \
         message=\"OK\"/></pacemaker-result>"
    );
    let bytes = [hello(Feed::Pacemaker, "a"), frame("document", "rc=0", Some(document.as_bytes()))].concat();
    cluster(&[("a", vec![(Feed::Pacemaker, bytes)])])
}

/// The rules of the findings of [`one_node`].
fn rules_of_one_node(options: &str, resources: &str) -> Vec<&'static str> {
    one_node(options, resources).findings().iter().map(|finding| finding.rule.id()).collect()
}

#[test]
fn a_single_node_needs_no_fencing() {
    assert_eq!(rules_of_one_node("stonith-enabled=\"false\"", ""), [""; 0]);
    assert_eq!(rules_of_one_node("stonith-enabled=\"true\"", ""), ["no-fence-device"], "nothing would start");
}

#[test]
fn an_unmanaged_group_is_one_finding_with_the_command_for_the_group() {
    let member = |id: &str| {
        format!("<resource id=\"{id}\" role=\"Started\" managed=\"false\"><node name=\"a\" id=\"1\"/></resource>")
    };
    let group = format!("<group id=\"web\" managed=\"false\">{}{}</group>", member("web-fs"), member("web-ip"));
    let cluster = one_node("stonith-enabled=\"false\"", &group);
    let [finding] = cluster.findings() else { panic!("{:?}", cluster.findings()) };
    assert_eq!(finding.key.subject, "web");
    // Pacemaker 2.1.5 does not report which of the two is set.
    let help = [
        "`hatui resource manage web`, or: crm_resource -r web --meta -d is-managed",
        "if it stays unmanaged: crm_resource -r web --meta -d maintenance",
    ];
    assert_eq!(finding.fix(), help.map(Text::new));
}

#[test]
fn a_clone_instance_above_clone_max_is_not_orphaned_and_hides_nothing() {
    // Pacemaker 2.1.5 shows a third instance like this in a healthy cluster of three nodes with clone-max=2.
    let clone = |first: &str| {
        format!(
            "<clone id=\"cl-cache\" multi_state=\"false\" managed=\"true\">{first}<resource id=\"cache\" role=\"Stopped\" \
             orphaned=\"true\" managed=\"true\" nodes_running_on=\"0\"/></clone>"
        )
    };
    let runs = "<resource id=\"cache\" role=\"Started\" orphaned=\"false\"><node name=\"a\" id=\"1\"/></resource>";
    let stopped = "<resource id=\"cache\" role=\"Stopped\" orphaned=\"false\"/>";
    let rules = |first: &str| rules_of_one_node("stonith-enabled=\"false\"", &clone(first));
    assert_eq!(rules(runs), [""; 0]);
    assert_eq!(rules(stopped), ["resource-stopped"]);
}

#[test]
fn secrets_are_removed_before_output_is_kept() {
    let options = br#"<crm_config><cluster_property_set id="a"><nvpair id="b" name="passwd" value="lab-fence-password"/></cluster_property_set></crm_config>"#;
    let bytes = [hello(Feed::Pacemaker, "a"), frame("options", "rc=0", Some(options))].concat();
    let (observations, raw) = decode(Feed::Pacemaker, "a", &bytes, 50);
    assert!(!format!("{observations:?}").contains("lab-fence-password"));
    assert_eq!(raw.len(), 1);
    assert!(!String::from_utf8_lossy(&raw[0].bytes).contains("lab-fence-password"));
}

#[test]
fn long_raw_output_keeps_start_and_length() {
    let long = format!("<crm_config>{}<nvpair name=\"passwd\" value=\"hunter2\"/>", " ".repeat(256 * 1024 - 40));
    let bytes = [hello(Feed::Pacemaker, "a"), frame("options", "rc=0", Some(long.as_bytes()))].concat();
    let (_, raw) = decode(Feed::Pacemaker, "a", &bytes, 4000);
    assert_eq!((raw.len(), raw[0].printed), (1, long.len()));
    let kept = String::from_utf8_lossy(&raw[0].bytes).into_owned();
    assert!(kept.len() < 257 * 1024 && kept.contains("<nvpair") && !kept.contains("hunter"), "{} bytes", kept.len());
}

#[test]
fn drbd_resources_above_the_limit_are_reported() {
    let mut bytes = hello(Feed::Drbd, "a");
    bytes.extend(frame("mode", "mode=poll", Some(b"DRBDADM_VERSION=9.22.0")));
    for number in 0..4100 {
        bytes.extend(format!("exists resource name:r{number} role:Primary suspended:no\n").into_bytes());
    }
    bytes.extend_from_slice(b"exists -\n");
    let mut cluster = Cluster::new([NodeKey::new("a")], at(0));
    for observation in decode(Feed::Drbd, "a", &bytes, 5000).0 {
        cluster.observe(&observation);
    }
    let view = &cluster.views()[&NodeKey::new("a")];
    assert_eq!(view.drbd.as_ref().unwrap().value.resources.len(), 4096);
    assert!(view.unreadable[&Feed::Drbd].value.contains("more than 4096 DRBD resources"));
}

#[test]
fn a_dump_replaces_the_drbd_status_and_events_change_it() {
    let dump = b"exists resource name:store role:Primary suspended:no\n\
        exists connection name:store peer-node-id:1 conn-name:beta connection:Connected role:Secondary\n\
        exists device name:store volume:0 minor:0 disk:UpToDate size:1048576\n\
        exists peer-device name:store peer-node-id:1 conn-name:beta volume:0 replication:Established peer-disk:UpToDate\n\
        exists -\n";
    let change = b"change connection name:store peer-node-id:1 conn-name:beta connection:StandAlone\n";
    let mut bytes = hello(Feed::Drbd, "alpha");
    bytes.extend(frame("mode", "mode=poll", Some(b"DRBDADM_VERSION=9.22.0")));
    bytes.extend_from_slice(dump);
    bytes.extend(frame("beat", "", None));
    bytes.extend_from_slice(change);
    let mut cluster = cluster(&[("alpha", vec![(Feed::Drbd, bytes)])]);
    let replica = &cluster.state().replicas[0];
    assert_eq!(replica.name.as_str(), "store");
    assert_eq!(replica.ties[0].a_report, Some(ConnectionState::StandAlone));
    assert_eq!(replica.volumes[0].copies[0].disk, Some(DiskState::UpToDate));
    // A new stream: the old status stays until its dump is complete.
    let again = [hello(Feed::Drbd, "alpha"), frame("mode", "mode=poll", Some(b"")), b"exists -\n".to_vec()].concat();
    for observation in decode(Feed::Drbd, "alpha", &again, 30).0 {
        cluster.observe(&observation);
    }
    cluster.refresh(at(11));
    assert!(cluster.state().replicas.is_empty());
}

#[test]
fn a_stream_that_failed_and_was_started_again_replaces_the_drbd_status() {
    let mut bytes = hello(Feed::Drbd, "alpha");
    bytes.extend(frame("mode", "mode=poll", Some(b"DRBDADM_VERSION=9.22.0")));
    bytes.extend_from_slice(b"exists resource name:old role:Primary\nexists -\n");
    bytes.extend(frame("fail", "tool=drbdsetup kind=poll rc=20", Some(b"no such family")));
    bytes.extend_from_slice(b"exists resource name:store role:Primary\nexists -\n");
    let cluster = cluster(&[("alpha", vec![(Feed::Drbd, bytes)])]);
    let view = &cluster.views()[&NodeKey::new("alpha")];
    let names: Vec<String> = view.drbd.as_ref().unwrap().value.resources.keys().map(ToString::to_string).collect();
    assert_eq!(names, ["store"]);
    assert!(view.failing.is_empty(), "{:?}", view.failing);
}

#[test]
fn diskless_client_logs_no_critical_event() {
    let critical = |client: &str| {
        let mut bytes = hello(Feed::Drbd, "alpha");
        bytes.extend(frame("mode", "mode=poll", Some(b"DRBDADM_VERSION=9.22.0")));
        let dump = format!(
            "exists resource name:store role:Secondary suspended:no\n\
             exists connection name:store peer-node-id:1 conn-name:beta connection:Connected role:Primary\n\
             exists device name:store volume:0 minor:0 disk:Diskless client:{client}\n\
             exists peer-device name:store peer-node-id:1 conn-name:beta volume:0 replication:Established \
             peer-disk:Diskless peer-client:{client}\nexists -\n"
        );
        bytes.extend(dump.into_bytes());
        let cluster = cluster(&[("alpha", vec![(Feed::Drbd, bytes)])]);
        cluster.log().newest_first().filter(|event| event.severity == Severity::Critical).count()
    };
    assert_eq!((critical("yes"), critical("no")), (0, 2));
}

#[test]
fn a_standalone_connection_of_drbd_8_4_is_kept() {
    let stream = String::from_utf8(fixture("drbd-8.4.11/sc23-disconnect/node-1/events2-stream.txt")).unwrap();
    // Until the next connect, the last event is that the connection is destroyed.
    let lines: Vec<_> = stream.lines().take_while(|line| !line.contains(" create ")).collect();
    assert!(lines.last().unwrap().contains("destroy connection"));
    let mut bytes = hello(Feed::Drbd, "alpha");
    bytes.extend(frame("mode", "mode=events", Some(b"DRBDADM_VERSION=9.22.0")));
    bytes.extend(lines.iter().flat_map(|line| format!("{line}\n").into_bytes()));
    bytes.extend(frame("proc", "rc=0", Some(&fixture("drbd-8.4.11/s30-both-standalone/node-1/proc-drbd.out"))));
    let cluster = cluster(&[("alpha", vec![(Feed::Drbd, bytes)])]);
    assert_eq!(cluster.state().replicas[0].ties[0].a_report, Some(ConnectionState::StandAlone));
    let status = &cluster.views()[&NodeKey::new("alpha")].drbd.as_ref().unwrap().value;
    let peer = &status.resources.values().next().unwrap().peers[&0];
    assert_eq!(peer.volumes[&0].out_of_sync_kib, Some(8212), "written since then");
}

/// The DRBD status of a node after one frame.
fn drbd_of(mode: &str, kind: &str, payload: &[u8], piece: usize) -> DrbdStatus {
    let mut bytes = hello(Feed::Drbd, "alpha");
    bytes.extend(frame("mode", &format!("mode={mode}"), Some(b"DRBDADM_VERSION=9.15.0")));
    bytes.extend(frame(kind, "rc=0", Some(payload)));
    let mut cluster = Cluster::new([NodeKey::new("alpha")], at(0));
    for observation in decode(Feed::Drbd, "alpha", &bytes, piece).0 {
        assert!(!matches!(observation.seen, Observed::Unreadable(..)), "{:?}", observation.seen);
        cluster.observe(&observation);
    }
    DrbdStatus::clone(&cluster.views()[&NodeKey::new("alpha")].drbd.as_ref().unwrap().value)
}

#[test]
fn json_and_events_of_drbdsetup_give_the_same_status() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("parsers/fixtures/drbd-9.2.18");
    let mut compared = 0;
    for situation in std::fs::read_dir(folder).unwrap() {
        for node in std::fs::read_dir(situation.unwrap().path()).into_iter().flatten() {
            let node = node.unwrap().path();
            let Ok(json) = std::fs::read(node.join("drbdsetup-status-json.out")) else { continue };
            let events = std::fs::read(node.join("events2-now-full-timestamps.out")).unwrap();
            let (mut by_json, mut by_events) =
                (drbd_of("status", "status", &json, 7), drbd_of("now", "now", &events, 7));
            for (json, events) in by_json.resources.values_mut().zip(by_events.resources.values_mut()) {
                for (json, events) in json.volumes.values_mut().zip(events.volumes.values_mut()) {
                    // The counters move between the two queries.
                    assert_eq!((json.read_kib.is_some(), json.written_kib.is_some()), (true, true));
                    (json.read_kib, json.written_kib) = (events.read_kib, events.written_kib);
                }
                for (json, events) in json.peers.values_mut().zip(events.peers.values_mut()) {
                    for (json, events) in json.volumes.values_mut().zip(events.volumes.values_mut()) {
                        // The queries ran one after the other: during a resync the values are only similar.
                        assert_eq!(json.done.is_some(), events.done.is_some(), "{}", node.display());
                        assert_eq!(json.rate_kib_s.is_some(), events.rate_kib_s.is_some(), "{}", node.display());
                        assert_eq!(json.eta_s.is_some(), events.eta_s.is_some(), "{}", node.display());
                        let near = |a: u64, b: u64| a.abs_diff(b) * 5 <= a.max(b) * 2;
                        for (a, b) in [(json.rate_kib_s, events.rate_kib_s), (json.eta_s, events.eta_s)] {
                            assert!(
                                near(a.unwrap_or_default(), b.unwrap_or_default()),
                                "{a:?} {b:?} {}",
                                node.display()
                            );
                        }
                        let done = |peer: &PeerVolume| peer.done.unwrap_or_default().done_of(10_000);
                        assert!(done(json).abs_diff(done(events)) <= 500, "{}", node.display());
                        let counted = |volume: &PeerVolume| {
                            [volume.sent_kib, volume.received_kib, volume.pending, volume.unacked]
                        };
                        assert!(counted(json).iter().all(Option::is_some), "{}", node.display());
                        (json.sent_kib, json.received_kib) = (events.sent_kib, events.received_kib);
                        (json.pending, json.unacked) = (events.pending, events.unacked);
                        if events.done.is_some() {
                            (json.done, json.rate_kib_s, json.eta_s) = (events.done, events.rate_kib_s, events.eta_s);
                            json.out_of_sync_kib = events.out_of_sync_kib;
                        }
                    }
                }
            }
            assert_eq!(by_json, by_events, "{}", node.display());
            compared += 1;
        }
    }
    assert!(compared >= 8, "{compared} situations");
}

#[test]
fn json_with_missing_or_new_keys_is_parsed_and_invalid_json_is_reported() {
    let text = br#"[{"name":"r0","new-key":{"a":[1]},"suspended":true,"suspended-quorum":true,
        "devices":[{"volume":3,"disk-state":"Gone"}],
        "connections":[{"peer-node-id":1,"peer_devices":[{"volume":3,"replication-state":"SyncTarget","resync-suspended":"user,peer",
        "estimated-seconds-to-finish":987654321,"percent-resync-done":100.03,"db1/dt1 [MiB/s]":-1.5}]}]}]"#;
    let status = drbd_of("status", "status", text, 1000);
    let resource = status.resources.values().next().unwrap();
    assert_eq!((resource.role.as_ref(), resource.suspended.as_deref()), (None, Some(&[Text::new("quorum")][..])));
    assert_eq!(resource.volumes[&3].disk, Some(DiskState::Other(Text::new("Gone"))));
    let peer = &resource.peers[&1].volumes[&3];
    assert_eq!(peer.resync_suspended, Some(vec![Text::new("user"), Text::new("peer")]));
    assert_eq!(
        (peer.done, peer.eta_s, peer.rate_kib_s, peer.out_of_sync_kib),
        (Some(Progress::from_percent(100.0)), None, Some(0), None)
    );

    for bad in ["[{\"name\":1}]", "{", "", "[{\"name\":\"a\u{1b}[2J\"}]", "[\"\u{9b}31m\"]"] {
        let mut bytes = hello(Feed::Drbd, "alpha");
        bytes.extend(frame("status", "rc=0", Some(bad.as_bytes())));
        let observations = decode(Feed::Drbd, "alpha", &bytes, 1000).0;
        let message = observations.iter().find_map(|observation| match &observation.seen {
            Observed::Unreadable(_, message) => Some(message.to_string()),
            _ => None,
        });
        let message = message.unwrap_or_else(|| panic!("{bad:?} was read"));
        assert!(message.starts_with("drbdsetup status --json: ") && message.contains("line"), "{message}");
        assert!(!message.contains(|c: char| c.is_control()), "{message:?}");
    }
}

#[test]
fn the_age_of_a_feed_is_that_of_its_last_update() {
    let mut cluster = cluster(&[node_feeds("healthy", "ha-node-1")]);
    let fresh = |cluster: &Cluster| cluster.state().nodes[0].sight.is_fresh();
    assert!(fresh(&cluster));
    cluster.refresh(at(10) + Duration::from_secs(7));
    assert!(!fresh(&cluster));
    assert_eq!(cluster.verdict(), Verdict::Unknown, "old data is never healthy");
    assert!(cluster.views().values().all(|view| view.versions.contains(&(Text::new("corosync"), Text::new("3.1.7")))));
}

/// `tests/lab/bench` reads the screen of the lab, whose output these fixtures are.
#[test]
fn benchmarks_find_their_texts_on_the_screen() {
    if !hatui_test_harness::require_command(&["python3", "--version"]) {
        return;
    }
    let missing = |situation: &str, nodes: &[&str]| {
        let cluster = cluster(&nodes.iter().map(|node| node_feeds(situation, node)).collect::<Vec<_>>());
        let mut app = App::new(ClusterKind::Real, Some("lab"), &[], at(10)).with_cluster(cluster);
        let look = Appearance { theme: Theme::NoColor, symbols: Symbols::Unicode, clock: 0 };
        let screen = paint::screen_text(&paint::painted(&mut app, look, 200, 60));
        let mut reader = std::process::Command::new("python3");
        reader.arg(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/lab/lib/hatui_screen.py")).env("PYTHONUTF8", "1");
        let output = reader.args([&screen, "ha-node-1", "ha-node-2", "ha-node-3"]).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        (String::from_utf8(output.stdout).unwrap(), screen)
    };
    let (lines, screen) = missing("healthy", &["ha-node-1", "ha-node-3"]);
    assert_eq!(lines, "", "{screen}");
    let (lines, screen) = missing("node-standby", &["ha-node-1"]);
    assert!(lines.contains("all nodes online"), "{lines}\n{screen}");
}

#[test]
fn kernel_mismatch_lasts_until_an_empty_frame_or_a_new_watcher() {
    let words = |watchers: &[Vec<u8>]| -> Vec<String> {
        let feed = |frames: &Vec<u8>| (Feed::Corosync, [&hello(Feed::Corosync, "ha-node-1")[..], frames].concat());
        let cluster = cluster(&[("ha-node-1", watchers.iter().map(feed).collect())]);
        let mismatch = cluster.views().values().find_map(|view| view.kernel_mismatch.clone()?.value);
        mismatch
            .into_iter()
            .flat_map(|it| [Some(it.kernel), Some(it.loaded), it.module])
            .flatten()
            .map(|it| it.to_string())
            .collect()
    };
    let kernel = |payload: &str| frame("kernel", "rc=0", Some(payload.as_bytes()));
    assert_eq!(words(&[kernel("6.12.43+deb13-amd64 9.2.18 8.4.11")]), ["6.12.43+deb13-amd64", "9.2.18", "8.4.11"]);
    assert_eq!(words(&[kernel("6.8.0-51-generic 8.4.11")]), ["6.8.0-51-generic", "8.4.11"]);
    let missing = kernel("6.8.0-51-generic 8.4.11");
    assert!(words(&[[missing.clone(), kernel("")].concat()]).is_empty());
    assert!(words(&[missing, Vec::new()]).is_empty());
    assert!(words(&[kernel("6.8;id 8.4.11")]).is_empty());
}
