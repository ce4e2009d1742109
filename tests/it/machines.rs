//! What answers where no rule does: the machines below the cluster, its own errors, SBD, and the objections to its configuration.

use std::time::Duration;

use crate::support::reports::plan_text;
use hatui_app::session::CheckScope;
use hatui_app::text::Key;
use hatui_base::wire::Argv;
use hatui_model::model::claim::Verdict;
use hatui_sim::Scenario;
use hatui_ui::report::metrics;

use crate::causes::{status, why};
use crate::node_programs::output_after;
use crate::support::key_session::{Session, is_page_stable};

pub(crate) const RULES: [&str; 13] = [
    "cib-discarded",
    "not-reset",
    "card-down",
    "sbd-disk",
    "sbd-slot",
    "sbd-timeout",
    "config-mistake",
    "config-refused",
    "disk-full",
    "memory-low",
    "corosync-stalled",
    "load-high",
    "logged-error",
];

const USUAL: &str = include_str!("../../crates/sim/src/scenarios/two-nodes.toml");

const HEADER: &str = "==Dumping header on disk /dev/vdc\nHeader version     : 2.1\nUUID               : 4a1c\nNumber of slots    : 255
Sector size        : 512\nTimeout (watchdog) : 5\nTimeout (allocate) : 2\nTimeout (loop)     : 1\nTimeout (msgwait)  : 10
==Header on disk /dev/vdc is dumped";

const SERVICE_ADDRESS: &str = "10.10.0.100";

const WITH_SBD: [[&str; 2]; 2] = [["fence_virsh", "fence_sbd"], ["two_node = true", "two_node = true\nsbd = true"]];

/// A checked cluster that has stood still for five minutes.
async fn cluster(changes: &[[&str; 2]]) -> Session {
    let text = changes.iter().fold(USUAL.to_owned(), |text, [old, new]| text.replace(old, new));
    let mut session = Session::start_in(&Scenario::from_toml(&text).unwrap(), |_| ()).await;
    check(&mut session).await;
    session
}

async fn check(session: &mut Session) {
    for effect in session.app.session.check(CheckScope::Failover) {
        session.perform(effect);
    }
    session.pass(Duration::from_secs(305)).await;
}

fn without_resources() -> Scenario {
    let resources = &USUAL[USUAL.find("<resources>").unwrap()..USUAL.find("<rsc_defaults>").unwrap()];
    let text = USUAL[..USUAL.find("[[fence]]").unwrap()].replace(resources, "<resources/><constraints/>");
    Scenario::from_toml(&text.replace("two_node = true", "two_node = true\nfence = []\ndrbd = []")).unwrap()
}

async fn after(session: &mut Session, node: usize, head: &str, payload: &str) -> String {
    session.send_frame(node, head, payload);
    session.pass(Duration::from_secs(2)).await;
    status(&session.app)
}

/// Logs an error at each of these times, in seconds before now.
pub(crate) async fn log(session: &mut Session, program: &str, message: &str, ages: &[u64]) -> String {
    let now = session.app.session.now().secs();
    let entry = |age: &u64| {
        format!(
            "__REALTIME_TIMESTAMP={}000000\nSYSLOG_IDENTIFIER={program}\nPRIORITY=3\nMESSAGE={message}\n\n",
            now - age
        )
    };
    let entries: String = ages.iter().map(entry).collect();
    after(session, 1, &format!("errors rc=0 how=journal now={now} zone=+0000"), &entries).await
}

async fn sbd(session: &mut Session, node: usize, dump: &str, list: &str) -> String {
    let settings = "SBD_DEVICE=\"/dev/vdc\"\nSBD_STARTMODE=clean";
    after(session, node, "sbd rc=0", &format!("{settings}\n@dump /dev/vdc\n{dump}\n@list /dev/vdc\n{list}")).await
}

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    assert!(parts.iter().all(|part| text.contains(part)), "not all of {parts:?} in\n{text}");
}

#[tokio::test(start_paused = true)]
async fn node_that_has_not_rebooted_refutes_its_fence_device() {
    let cuts_off = ["fence_virsh", "fence_brocade"];
    for (changes, is_refuted) in [(&[][..], true), (&[cuts_off], false)] {
        let mut session = cluster(changes).await;
        session.run_on_first_node(Argv::new("stonith_admin").args(["--reboot", "ha-node-2"]));
        for _ in 0..120 {
            session.pass(Duration::from_secs(1)).await;
            assert!(session.finding("not-reset").is_none(), "{}", status(&session.app));
        }
        assert_has(&status(&session.app), &["HEALTHY"]);
        // A container has the uptime of its host.
        for (init, is_found) in [(89_990, false), (0, is_refuted)] {
            let usage =
                format!("machine load=0.10 load5=0.10 cpus=2 memory=4000000 available=3000000 up=90000 init={init}");
            for _ in 0..48 {
                session.send_frame(1, &usage, "");
                session.pass(Duration::from_millis(250)).await;
            }
            assert_eq!(session.finding("not-reset").is_some(), is_found, "{}", status(&session.app));
        }
        if is_refuted {
            let text = status(&session.app);
            assert!(text.lines().next().unwrap().contains("ha-node-2 was reported as fenced, but has not"), "{text}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn machine_has_its_figures_and_findings_before_an_outage() {
    let mut session = cluster(&[]).await;
    assert_has(&status(&session.app), &["HEALTHY", "ha-node-1: load 0.", "/srv/store 38 %"]);
    assert_has(&metrics::text(&session.app.session, "c"), &["hatui_node_load{", "mount_point=\"/srv/store\""]);

    let large =
        "900000000 880000000 20000000 100 90 /dev/vda1 /var/lib/pacemaker /\n100 100 0 9 9 /dev/sdb /media /media";
    assert_has(&after(&mut session, 1, "fill rc=0", large).await, &["HEALTHY"]);
    let full = "df: /run: No such file\n8192 8192 0 100 90 /dev/vda2 /var/lib/pacemaker /var";
    assert_has(
        &after(&mut session, 1, "fill rc=0", full).await,
        &["ha-node-2: /var is 100 % full, 0 KiB free", "[disk-full]"],
    );
    let quote =
        log(&mut session, "pacemaker-based", "error: Could not write cib.xml: No space left on device", &[5]).await;
    assert_has(&quote, &["ha-node-2: pacemaker-based: error: Could not write"]);
    assert!(!quote.contains("RECENT ERRORS"), "{quote}");
    assert_has(
        &after(&mut session, 1, "fill rc=124", "").await,
        &["HEALTHY", "df hangs on a file system; not checked: disk-full"],
    );

    let busy = "machine load=9.10 load5=8.00 cpus=2 memory=4000000 available=50000 up=99";
    assert_has(&after(&mut session, 1, busy, "").await, &["[memory-low]", "load 8 on 2 CPUs for 5 min [load-high]"]);
}

#[tokio::test(start_paused = true)]
async fn stall_of_corosync_counts_for_an_hour() {
    let mut session = cluster(&[]).await;
    for (age, verdict) in [(60, Verdict::Degraded), (600, Verdict::Healthy), (3700, Verdict::Healthy)] {
        let at = session.app.session.now().secs() - age;
        let keys = format!("stats.schedmiss.0.delay (flt) = 11261.371094\nstats.schedmiss.0.timestamp (u64) = {at}191");
        let text = after(&mut session, 0, "stalls rc=0", &keys).await;
        assert_eq!(session.app.session.live().verdict(), verdict, "{text}");
        assert_eq!(text.contains("[corosync-stalled]"), age < 3600, "{text}");
    }
    let at = session.app.session.now().secs() - 60;
    let keys = format!("stats.schedmiss.0.delay (flt) = 9000.0\nstats.schedmiss.0.timestamp (u64) = {at}191");
    session.send_frame(0, "stalls rc=0", &keys);
    let booted = "machine load=0.10 load5=0.10 cpus=2 memory=4000000 available=3000000 up=180";
    assert_has(&after(&mut session, 0, booted, "").await, &["HEALTHY", "[corosync-stalled]"]);
}

#[tokio::test(start_paused = true)]
async fn error_ends_healthy_only_while_it_goes_on() {
    let mut session = cluster(&[]).await;
    let provoked = "error: pcmk_delay_base: empty value in mapping";
    assert!(!log(&mut session, "pacemaker-fenced", provoked, &[100, 70, 40, 10]).await.contains("mapping"));
    let failed = "error: Operation 'reboot' targeting c by unknown node for pacemaker-controld.110@a: Error occurred (No fence device)";
    assert_has(&log(&mut session, "pacemaker-fenced", failed, &[3]).await, &["(No fence device)"]);
    let message = "error: Cannot reach 10.0.0.9 with password=hunter2";
    let once = log(&mut session, "pacemaker-attrd", message, &[40, 39]).await;
    assert_has(&once, &["HEALTHY", "RECENT ERRORS", "ha-node-2: pacemaker-attrd: error: Cannot reach", "(2 times)"]);
    let going_on = log(&mut session, "pacemaker-attrd", message, &[100, 70, 40, 10]).await;
    assert_has(&going_on, &["DEGRADED", "pacemaker-attrd on ha-node-2 keeps logging an error", "[logged-error]"]);
    assert!(!going_on.contains("hunter2"), "{going_on}");
    session.pass(Duration::from_secs(150)).await;
    assert_has(&status(&session.app), &["HEALTHY"]);
}

#[tokio::test(start_paused = true)]
async fn errors_of_a_move_and_unreadable_logs_are_no_alarm() {
    let mut session = cluster(&[]).await;
    session.press(&":resource move web ha-node-2".chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
    session.run_action("the move").await;
    let text = log(&mut session, "IPaddr2(web-ip)", "ERROR: arping failed", &[12, 6, 0]).await;
    assert_has(&text, &["HEALTHY", "RECENT ERRORS"]);
    assert_has(&why(&mut session, "web").await, &["in the logs", "IPaddr2(web-ip): error: arping failed (3 times)"]);
    assert_has(
        &after(&mut session, 1, "errors rc=13 how=journal", "").await,
        &["HEALTHY", "no log that this user may read"],
    );
}

#[tokio::test(start_paused = true)]
async fn sbd_without_its_disk_cannot_fence() {
    let mut session = cluster(&WITH_SBD).await;
    sbd(&mut session, 0, HEADER, "0\tha-node-1\tclear\t").await;
    assert!(!sbd(&mut session, 1, HEADER, "").await.contains("[sbd-"));
    let lost = sbd(&mut session, 1, "== disk /dev/vdc unreadable!\nsbd failed; please check the logs.", "").await;
    assert_has(
        &lost,
        &["DEGRADED", "ha-node-2 cannot read the SBD disk /dev/vdc", "[sbd-disk]", "no failover from ha-node-1"],
    );
    assert_has(&sbd(&mut session, 1, &HEADER.replace("4a1c", "77"), "").await, &["watch different SBD disks"]);
}

#[tokio::test(start_paused = true)]
async fn only_hard_limits_of_sbd_are_warnings() {
    let mut session = cluster(&WITH_SBD).await;
    for (msgwait, shown) in [
        ("8", "info: SBD disk /dev/vdc: msgwait 8 s"),
        ("5", "DEGRADED: cluster: SBD disk /dev/vdc: msgwait 5 s"),
        ("90", "times out after 60 s, but SBD waits 90 s"),
    ] {
        assert_has(&sbd(&mut session, 1, &HEADER.replace(": 10", &format!(": {msgwait}")), "").await, &[shown]);
    }
}

#[tokio::test(start_paused = true)]
async fn sbd_slot_explains_a_node_that_stays_out() {
    let mut session = cluster(&WITH_SBD).await;
    session.press(&":cluster stop ha-node-2".chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
    session.run_action("the stop").await;
    sbd(&mut session, 1, HEADER, "").await;
    let text = sbd(&mut session, 0, HEADER, "1\tha-node-2\treset\tha-node-1").await;
    assert_has(&text, &["[sbd-slot]", "ha-node-1# sbd -d /dev/vdc message ha-node-2 clear"]);
}

#[tokio::test(start_paused = true)]
async fn start_is_advised_only_after_the_repair_of_what_ended_corosync() {
    let mut session = cluster(&[]).await;
    session.press(&":cluster stop ha-node-2".chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
    session.run_action("the stop").await;
    let text = log(&mut session, "corosync", "[MAIN  ] failed to parse bindnet address 'ring'", &[1]).await;
    assert_has(&text, &["failed to parse bindnet", "after the repair: `hatui cluster start`"]);
}

#[tokio::test(start_paused = true)]
async fn vote_that_is_missing_although_all_nodes_run_is_no_missing_node() {
    let quorum = "Quorum information\n------------------\nQuorum provider:  corosync_votequorum\nNodes:            2
Node ID:          1\nRing ID:          1.99\nQuorate:          Yes\n\nVotequorum information\n----------------------
Expected votes:   3\nHighest expected: 3\nTotal votes:      2\nQuorum:           2\nFlags:            Quorate\n
Membership information\n----------------------\n    Nodeid      Votes Name\n  1  1 ha-node-1\n  2  1 ha-node-2";
    let mut session = cluster(&[]).await;
    after(&mut session, 0, "quorum rc=0", quorum).await;
    let text = after(&mut session, 1, "quorum rc=0", &quorum.replace("ID:          1\n", "ID:          2\n")).await;
    assert_has(&text, &["[quorum-fragile]", "fix: all nodes run, but Corosync expects more votes"]);
}

#[tokio::test(start_paused = true)]
async fn device_that_switches_nothing_is_no_way_to_fence() {
    let session = cluster(&[["fence_virsh", "fence_kdump"]]).await;
    assert_has(&status(&session.app), &["no failover from ha-node-1", "cannot switch a node off"]);
}

#[tokio::test(start_paused = true)]
async fn objection_to_an_edit_is_a_finding_too() {
    let mut session = cluster(&[]).await;
    session.press(
        &":resource meta web resource-stickiness=high".chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>(),
    );
    session.until("the refusal", Duration::from_mins(1), is_page_stable).await;
    session.pass(Duration::from_secs(3)).await;
    let refusal = plan_text(&session.app, 300, false);

    let sticky = r#"<group id="web"><meta_attributes id="m"><nvpair id="n" name="resource-stickiness" value="high"/></meta_attributes>"#;
    let session = cluster(&[[r#"<group id="web">"#, sticky]]).await;
    let finding =
        session.app.session.live().findings().iter().find(|finding| finding.rule.id() == "config-mistake").unwrap();
    assert_has(&refusal, &[finding.title.trim_start_matches("web: ")]);
}

#[tokio::test(start_paused = true)]
async fn role_that_a_clone_cannot_have_is_the_first_cause() {
    let mut session = cluster(&[[r#"name="promotable" value="true""#, r#"name="promotable" value="false""#]]).await;
    assert_has(&status(&session.app), &["constraint web-with-store: store-clone is not promotable"]);
    assert_has(&why(&mut session, "store-clone").await, &["store-clone is not promotable"]);
}

#[tokio::test(start_paused = true)]
async fn objection_of_drbdadm_has_no_secret() {
    let mut session = cluster(&[]).await;
    let error = "drbd.d/store.res:7: Parse error: ';' expected,\n\tbut got 'hunter2' (TK 281)";
    let text = after(&mut session, 1, "objection rc=0", error).await;
    assert_has(
        &text,
        &["ha-node-2: drbdadm refuses its configuration: drbd.d/store.res:7: Parse error", "[config-refused]"],
    );
    let unclosed =
        after(&mut session, 1, "objection rc=0", "store.res:7: unterminated string >>>\"hunter2;...<<<").await;
    assert!(!(text + &unclosed).contains("hunter2"), "{unclosed}");
    assert_has(&after(&mut session, 1, "objection rc=0", "").await, &["HEALTHY"]);
}

#[tokio::test(start_paused = true)]
async fn service_address_on_a_card_that_is_down_is_unreachable() {
    let mut session = cluster(&[]).await;
    let address = |address: &str| format!("3: eth1    inet {address}/24 scope global eth1\\       valid_lft forever");
    assert_has(&after(&mut session, 0, "cards rc=0", &address("10.9.9.9")).await, &["HEALTHY"]);
    assert_has(&after(&mut session, 1, "cards rc=0", &address(SERVICE_ADDRESS)).await, &["HEALTHY"]);
    let text = after(&mut session, 0, "cards rc=0", &address(SERVICE_ADDRESS)).await;
    assert_has(&text, &["CRITICAL", "web-ip unreachable: its card eth1 is down on ha-node-1", "ip link set eth1 up"]);
    assert_has(&after(&mut session, 0, "cards rc=0", "").await, &["HEALTHY"]);
}

const EMPTY_START: &str = "Continuing with an empty configuration.";
const SET_ASIDE: &str =
    "Archived unusable file /var/lib/pacemaker/cib/cib.xml as /var/lib/pacemaker/cib/cib.auto.Xq3Lp0";

async fn log_start_of_cib(session: &mut Session, messages: &[&str]) -> String {
    let now = session.app.session.now().secs();
    let entry = |message: &&str| {
        format!(
            "__REALTIME_TIMESTAMP={now}000000\nSYSLOG_IDENTIFIER=pacemaker-based\nPRIORITY=4\nMESSAGE={message}\n\n"
        )
    };
    let entries: String = messages.iter().map(entry).collect();
    after(session, 1, &format!("errors rc=0 how=journal now={now} zone=+0000"), &entries).await
}

#[tokio::test(start_paused = true)]
async fn discarded_cib_comes_first_unless_the_cluster_is_new_or_the_peer_had_one() {
    let mut session = cluster(&[]).await;
    assert_has(&log_start_of_cib(&mut session, &[SET_ASIDE, EMPTY_START]).await, &["HEALTHY"]);

    let mut session = Session::start_in(&without_resources(), |_| ()).await;
    check(&mut session).await;
    let new = log_start_of_cib(&mut session, &[EMPTY_START]).await;
    assert!(!new.contains("discarded") && new.contains("provision complete"), "{new}");
    let text = log_start_of_cib(&mut session, &[SET_ASIDE, EMPTY_START]).await;
    let first = text.lines().next().unwrap();
    assert!(first.starts_with("CRITICAL") && first.contains("has discarded its configuration"), "{text}");
    assert_has(&text, &["first bring it back", "crm_verify --xml-file /var/lib/pacemaker/cib/cib.auto.Xq3Lp0"]);

    let into_folder = "Archived /var/lib/pacemaker/cib/cib.xml and /var/lib/pacemaker/cib/cib.xml.sig in \
                       /var/lib/pacemaker/cib/cib.auto.aB1 after digest mismatch";
    assert_has(&log_start_of_cib(&mut session, &[into_folder, EMPTY_START]).await, &["cib.auto.aB1/cib.xml"]);
    let corrupt = "Cluster configuration file /var/lib/pacemaker/cib/cib.xml is corrupt (unparseable as XML)";
    assert_has(&log_start_of_cib(&mut session, &[corrupt, EMPTY_START]).await, &["[cib-discarded]", "cib.xml away"]);
}

/// The fix of `cib-discarded` if a script has filled Pacemaker's folder on the second node. The logs have no line.
async fn fix_beside_saved_cibs(script: &'static str) -> Option<String> {
    const FOLDER: &str = r#"mkdir -p /var/lib/pacemaker/cib; cd /var/lib/pacemaker/cib
save() { # FILE TIME EPOCH RESOURCES
  printf '<cib admin_epoch="0" epoch="%s">\n<resources>%s</resources>\n</cib>\n' "$3" "$4" >"$1"; touch -d "@$2" "$1"
}
db='<master id="db-clone"><primitive id="db"/></master>'
"#;
    let mut session = Session::start_in(&without_resources(), |_| ()).await;
    session.own_answer = Box::new(move |node, argv| {
        argv.arguments().iter().find(|word| node.as_str() == "ha-node-2" && word.starts_with("saved_cibs:"))?;
        output_after(&format!("{FOLDER}{script}"), argv)
    });
    for effect in session.app.session.check(CheckScope::Failover) {
        session.perform(effect);
    }
    session.pass(Duration::from_secs(15)).await;
    Some(session.finding("cib-discarded")?.fix().iter().flat_map(|step| [step.as_str(), "\n"]).collect())
}

#[tokio::test(start_paused = true)]
async fn lost_configuration_is_found_from_the_saved_files() {
    if output_after("", &Argv::new("true")).is_none() {
        return;
    }
    let restore = "ha-node-2# cibadmin --replace --xml-file /var/lib/pacemaker/cib/";
    for (script, step) in [
        (r#"save cib.auto.aB1 20 900 "$db"; save cib.xml 30 1"#, format!("{restore}cib.auto.aB1\n")),
        (r#"mkdir cib.auto.aB1; save cib.auto.aB1/cib.xml 20 900 "$db""#, format!("{restore}cib.auto.aB1/cib.xml\n")),
        (r#"save cib.auto.aB1 20 0 "$db""#, "raise admin_epoch".to_owned()),
        (r#"save cib-99.raw 10 899 "$db"; save cib-0.raw 20 900 "$db"; : >cib.xml"#, format!("{restore}cib-0.raw\n")),
        (": >cib.xml", "hatui config restore FILE".to_owned()),
        (r#"save cib.xml 20 900 "$db"; sed -i '$d' cib.xml"#, "cib.xml away and restart Pacemaker".to_owned()),
    ] {
        let fix = fix_beside_saved_cibs(script).await.unwrap_or_default();
        assert!(fix.contains(&step), "{script}: {fix}");
    }
}

#[tokio::test(start_paused = true)]
async fn configuration_that_is_empty_on_purpose_is_no_loss() {
    for script in [
        "",
        "save cib-1.raw 10 0; save cib.xml 20 1",
        r#"save cib-1.raw 10 0 "$db"; save cib.xml 20 1"#,
        r#"save cib.auto.aB1 10 900 "$db"; save cib-1.raw 20 0 "$db"; save cib.xml 30 1"#,
    ] {
        assert_eq!(fix_beside_saved_cibs(script).await, None, "{script}");
    }
}

#[tokio::test(start_paused = true)]
async fn quoted_address_is_named_as_its_resource() {
    let mut session = cluster(&[]).await;
    let text = log(&mut session, "pacemaker-attrd", "Cannot reach 10.10.0.100:443", &[100, 70, 40, 10]).await;
    assert_has(&text, &["10.10.0.100 belongs to web-ip, which runs on ha-node-1"]);
}
