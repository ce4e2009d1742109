//! What an explanation quotes and resolves, and what it keeps while a failure repeats.

use std::cell::{Cell, RefCell};
use std::fmt::Write as _;
use std::rc::Rc;
use std::time::Duration;

use hatui_app::app::App;
use hatui_base::wire::Argv;
use hatui_history::{History, Period, Records};
use hatui_model::model::NodeName;
use hatui_model::model::cluster::findings::explanation::ExplanationScope;
use hatui_model::model::cluster::headline::headline;
use hatui_sim::{Fault, FaultTarget};
use jiff::tz::TimeZone;

use crate::explanation::{TWO_NODES, cluster, constrain, page_of, pair, pass, top};
use crate::support::key_session::Session;

pub(crate) fn inject(session: &Session, what: FaultTarget) {
    session.demo.with_sim(|sim| sim.inject(&Fault { what, repairs: false }));
}

pub(crate) async fn until_found(session: &mut Session, rule: &str) {
    let is_found = |app: &App| app.session.live().findings().iter().any(|finding| finding.rule.id() == rule);
    session.until(rule, Duration::from_mins(2), is_found).await;
}

/// Each line has its age in seconds, its node, and its text.
fn give_history(session: &mut Session, lines: &[(u64, &str, &str)]) {
    let mut records = Records::default();
    for (age, node, text) in lines {
        let at = session.app.session.now().before(Duration::from_secs(*age)).utc().replace(' ', "T");
        records.add_log_line(&NodeName::new(node), "log", &format!("{at} {node} {text}"));
    }
    session.app.session.take_history(Ok(&History::of(records, Period::default(), TimeZone::UTC)));
}

async fn top_after_failure(lines: &'static [&'static str]) -> String {
    top(&after_failure(lines).await)
}

/// After a failed monitor of web-app, whose agent has logged these lines.
async fn after_failure(lines: &'static [&'static str]) -> Session {
    let text =
        TWO_NODES.replace(r#"class="systemd" type="nginx""#, r#"class="ocf" provider="heartbeat" type="anything""#);
    let mut session = cluster(&text).await;
    session.own_answer = Box::new(move |_, argv| {
        argv.arguments().iter().find(|argument| *argument == "hatui-agent-log")?;
        let result = "pacemaker-controld[1]: notice: Result of monitor operation for web-app on ha-node-1: error";
        let all = lines.iter().chain([&result]).map(|line| format!("2026-01-05T14:00:00+0000 ha-node-1 {line}\n"));
        Some(all.collect())
    });
    inject(&session, FaultTarget::Resource("web-app".to_owned()));
    pass(&mut session, 40).await;
    session
}

#[tokio::test(start_paused = true)]
async fn quotation_reaches_its_reason() {
    const LAST_ERROR: [&str; 4] = [
        "anything(web-app)[7]: ERROR: the check went wrong",
        "anything(web-app)[7]: ERROR: it called the tool",
        "anything(web-app)[7]: ERROR: exit code 17",
        "anything(web-app)[7]: ERROR: the licence has expired",
    ];
    const ANNOUNCED: [&str; 3] = [
        "anything(web-app)[7]: ERROR: the tool has printed:",
        "anything(web-app)[7]: INFO: the licence has expired",
        "anything(web-app)[7]: INFO: cleaning up",
    ];
    const OF_A_COMMAND: [&str; 4] = [
        LAST_ERROR[0],
        LAST_ERROR[1],
        LAST_ERROR[2],
        "pacemaker-execd[3]: info: web-app_monitor_10000[7] error output [ the licence has expired ]",
    ];
    for lines in [&LAST_ERROR[..], &ANNOUNCED, &OF_A_COMMAND] {
        let top = top_after_failure(lines).await;
        let first = lines[0].split_once("ERROR: ").unwrap().1;
        assert!(top.contains(first) && top.contains("the licence has expired") && !top.contains("cleaning"), "{top}");
    }
}

#[tokio::test(start_paused = true)]
async fn quoted_device_is_named_as_its_resource() {
    for (line, device) in [
        (&["anything(web-app)[7]: ERROR: /dev/drbd0: wrong medium type"], "/dev/drbd0"),
        (&["anything(web-app)[7]: ERROR: open(/dev/drbd/by-res/store/0) was refused"], "/dev/drbd/by-res/store/0"),
        (&["anything(web-app)[7]: ERROR: /dev/vg0/store is busy"], "/dev/vg0/store"),
    ] {
        let top = top_after_failure(line).await;
        assert!(top.contains(&format!("{device} belongs to store, which is promoted on ha-node-1")), "{top}");
    }
    let top = top_after_failure(&["anything(web-app)[7]: ERROR: /dev/drbd01x and /dev/vg0/store2 are busy"]).await;
    assert!(top.contains("are busy") && !top.contains("belongs to"), "{top}");
}

#[tokio::test(start_paused = true)]
async fn survivor_pings_the_device_of_a_failed_fencing_once() {
    let session = &mut pair().await;
    let pings = Rc::new(Cell::new(0));
    let counted = Rc::clone(&pings);
    session.own_answer = Box::new(move |_, argv| {
        counted.set(counted.get() + usize::from(argv.arguments().iter().any(|argument| argument == "hatui-ping")));
        None
    });
    pass(session, 20).await;
    assert_eq!(pings.get(), 0);
    inject(session, FaultTarget::Fencing(0));
    inject(session, FaultTarget::Power(0));
    pass(session, 60).await;
    let (top, headline) = (top(session), headline(session.app.session.live(), session.app.session.now()));
    assert!(top.contains("10.10.0.1, the address of fence-ha-node-1: no answer to ping from ha-node-2"), "{top}");
    assert!(!headline.contains("ping") && pings.get() == 1, "{} pings; {headline}", pings.get());
}

#[tokio::test(start_paused = true)]
async fn failed_stop_ranks_above_its_fencing_and_stays() {
    let session = &mut pair().await;
    constrain(session, r#"<rsc_location id="home" rsc="web" node="ha-node-2" score="INFINITY"/>"#).await;
    session.demo.with_sim(|sim| sim.break_stop(1, "web-app"));
    session.run_on(0, Argv::new("crm_resource").args(["--ban", "-r", "web", "-N", "ha-node-2"]));
    until_found(session, "node-offline").await;
    pass(session, 14).await;
    let records = |age: u64| {
        [
            (
                age + 12,
                "ha-node-2",
                "pacemaker-controld[9]: notice: Result of stop operation for web-app on ha-node-2: error",
            ),
            (
                age + 11,
                "ha-node-1",
                "pacemaker-schedulerd[8]: warning: Cluster node ha-node-2 will be fenced: web-app failed there",
            ),
            (
                age + 9,
                "ha-node-1",
                "pacemaker-controld[9]: notice: Peer ha-node-2 was terminated (reboot) by ha-node-1 on behalf of pacemaker-controld.9: OK",
            ),
        ]
    };
    give_history(session, &records(0));
    let (top, page) = (top(session), page_of(session, ExplanationScope::Cluster));
    assert!(top.lines().next().unwrap().contains("the stop of web-app failed on ha-node-2"), "{top}");
    assert!(top.contains("now ha-node-2 OFFLINE") && top.contains("fix: repair what made web-app fail"), "{top}");
    assert!(page.starts_with("cause: ") && page.contains("follows: ha-node-2 OFFLINE, fenced"), "{page}");

    session.app.session.take_history(Err("no answer"));
    assert_eq!(self::top(session).lines().next(), top.lines().next());

    pass(session, 700).await;
    inject(session, FaultTarget::Power(1));
    until_found(session, "node-offline").await;
    pass(session, 8).await;
    let joined = (680, "ha-node-1", "pacemaker-controld[9]: notice: Node ha-node-2 state is now member");
    give_history(session, &[records(720).as_slice(), &[joined]].concat());
    assert!(!self::top(session).contains("web-app"), "{}", self::top(session));
}

#[tokio::test(start_paused = true)]
async fn cluster_is_not_healthy_between_the_rounds_of_a_fencing_loop() {
    let single = r#"<primitive id="batch" class="ocf" provider="heartbeat" type="Dummy">
        <operations><op id="batch-monitor" name="monitor" interval="10s"/></operations></primitive></resources>"#;
    let session = &mut cluster(&TWO_NODES.replace("</resources>", single)).await;
    constrain(session, r#"<rsc_location id="home" rsc="batch" node="ha-node-2" score="INFINITY"/>"#).await;
    session.demo.with_sim(|sim| sim.break_stop(1, "batch"));
    // The simulator logs a decision only for a lost node.
    let log = Rc::new(RefCell::new(format!("@hatui-clock {} +0000\n", session.app.session.now().secs())));
    let logged = Rc::clone(&log);
    session.own_answer = Box::new(move |_, argv| {
        argv.arguments().iter().any(|argument| argument == "victim").then(|| logged.borrow().clone())
    });
    for round in 1..=2 {
        assert!(session.finding("fencing-repeats").is_none());
        let at = session.app.session.now().utc().replace(' ', "T");
        let decision = "pacemaker-schedulerd[8]: warning: Cluster node ha-node-2 will be fenced: batch failed there";
        writeln!(log.borrow_mut(), "{at} ha-node-1 {decision}").unwrap();
        inject(session, FaultTarget::Resource("batch".to_owned()));
        until_found(session, "node-offline").await;
        pass(session, 90).await;
        session.answer_history().await;
        pass(session, 2).await;
        assert_eq!(top(session).starts_with("HEALTHY"), round == 1, "{}", top(session));
    }
    let page = page_of(session, ExplanationScope::Cluster);
    assert!(page.starts_with("cause: ") && page.lines().next().unwrap().contains("batch"), "{page}");
    assert!(page.contains("ha-node-2 was fenced 2 times within") && page.contains("repair what made batch"), "{page}");

    pass(session, 150).await;
    assert!(top(session).starts_with("HEALTHY"), "{}", top(session));
}

#[tokio::test(start_paused = true)]
async fn whole_quotation_keeps_its_order() {
    const LINES: [&str; 5] = [
        "anything(web-app)[7]: ERROR: Traceback",
        "anything(web-app)[7]: ERROR: in main",
        "anything(web-app)[7]: ERROR: in serve",
        "anything(web-app)[7]: ERROR: in bind",
        "anything(web-app)[7]: ERROR: the licence has expired",
    ];
    let page = page_of(&mut after_failure(&LINES).await, ExplanationScope::Cluster);
    let places = LINES.map(|line| page.find(line.split_once("ERROR: ").unwrap().1));
    assert!(places.is_sorted() && places[0].is_some(), "{page}");
}

#[tokio::test(start_paused = true)]
async fn death_of_a_daemon_is_told_with_the_copies_that_parted() {
    let session = &mut pair().await;
    inject(session, FaultTarget::Data(0));
    until_found(session, "drbd-split-brain").await;
    give_history(
        session,
        &[
            (9000, "ha-node-1", "systemd[1]: corosync.service: Main process exited, code=killed, status=9/KILL"),
            (8000, "ha-node-1", "pacemakerd[7]: notice: Starting Pacemaker 3.0.0"),
            (
                7990,
                "ha-node-2",
                "kernel: drbd store/0 drbd0: Split-Brain detected but unresolved, dropping connection!",
            ),
        ],
    );
    let top = top(session);
    assert!(top.lines().any(|line| line.contains("earlier: corosync") && line.contains("signal 9")), "{top}");
}

#[tokio::test(start_paused = true)]
async fn errors_at_the_start_of_a_daemon_count_while_nothing_has_run_since() {
    let ban = |node: &str| format!(r#"<rsc_location id="not-{node}" rsc="web" node="{node}" score="-INFINITY"/>"#);
    let bans = format!("{}{}</constraints>", ban("ha-node-1"), ban("ha-node-2"));
    let session = &mut cluster(&TWO_NODES.replace("</constraints>", &bans)).await;
    pass(session, 40).await;
    let mut lines = vec![
        (9000, "ha-node-2", "pacemakerd[7]: notice: Starting Pacemaker 3.0.0"),
        (8998, "ha-node-2", "pacemaker-based[8]: error: Could not load the schema"),
        (5000, "ha-node-2", "pacemaker-based[8]: error: Something else"),
    ];
    give_history(session, &lines);
    let page = page_of(session, ExplanationScope::Cluster);
    assert!(page.contains("Pacemaker started on ha-node-2") && page.contains("Could not load the schema"), "{page}");
    assert!(!page.contains("Something else"), "{page}");

    for part in ["store-fs", "web-ip", "web-app"] {
        let line = format!("pacemaker-controld[9]: notice: Result of start operation for {part} on ha-node-2: ok");
        lines.push((4000, "ha-node-2", line.leak()));
    }
    give_history(session, &lines);
    assert!(!page_of(session, ExplanationScope::Cluster).contains("Could not load the schema"));
}

#[tokio::test(start_paused = true)]
async fn cib_that_was_discarded_hours_ago_comes_first() {
    let resources = &TWO_NODES[TWO_NODES.find("<resources>").unwrap()..TWO_NODES.find("<rsc_defaults>").unwrap()];
    let text = TWO_NODES[..TWO_NODES.find("[[fence]]").unwrap()]
        .replace(resources, "<resources/><constraints/>")
        .replace("two_node = true", "two_node = true\nfence = []\ndrbd = []");
    let session = &mut cluster(&text).await;
    pass(session, 20).await;
    let set_aside = "pacemaker-based[8]: error: Archiving unusable file /var/lib/pacemaker/cib/cib.xml as /var/lib/pacemaker/cib/cib.auto.Xq3Lp0";
    give_history(
        session,
        &[
            (9000, "ha-node-2", "pacemakerd[7]: notice: Starting Pacemaker 3.0.0"),
            (8999, "ha-node-2", set_aside),
            (8999, "ha-node-2", "pacemaker-based[8]: warning: Continuing with an empty configuration"),
        ],
    );
    let top = top(session);
    assert!(top.starts_with("CRITICAL") && top.contains("has discarded its configuration"), "{top}");
}

#[tokio::test(start_paused = true)]
async fn why_points_to_the_history_after_a_fencing() {
    let session = &mut pair().await;
    assert!(!page_of(session, ExplanationScope::Cluster).contains("history"));
    session.run_on(0, Argv::new("stonith_admin").args(["--reboot", "ha-node-2"]));
    pass(session, 120).await;
    let page = page_of(session, ExplanationScope::Cluster);
    assert!(page.contains("ha-node-2 was fenced") && page.contains("hatui history"), "{page}");
}
