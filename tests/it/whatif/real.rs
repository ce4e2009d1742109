//! The real preview program and scheduler on a real CIB. Only `cibadmin -Q` for the live CIB is a stub.

use std::path::Path;
use std::process::Command;

use hatui_action::forecast::preview::PROGRAM;
use hatui_action::forecast::whatif::{self, Question, ResourceOutcome};
use hatui_app::app::App;
use hatui_app::session::{ClusterEvent, ClusterKind, QueryKind};
use hatui_base::wire::{NodeKey, Stamp};
use hatui_model::model::claim::Verdict;
use hatui_model::model::{Feed, NodeName};
use hatui_test_harness::{TempFolder, require_command, write_executable};

use super::stub_scheduler::{NONCE, answer_with, frame};

const SITUATION: &str = "parsers/fixtures/pacemaker-2.1.5-namespaces/promotable-swapped/node-2";

fn fixture(name: &str) -> String {
    std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(SITUATION).join(name)).unwrap()
}

/// A folder with a `cibadmin` that prints a file as the live CIB.
fn stub() -> TempFolder {
    let folder = TempFolder::new("what-if");
    let real = ["/usr/sbin/cibadmin", "/sbin/cibadmin"].into_iter().find(|path| Path::new(path).exists());
    let real = real.unwrap_or("cibadmin");
    let cib = Path::new(env!("CARGO_MANIFEST_DIR")).join(SITUATION).join("cibadmin-Q.xml");
    let script =
        format!("#!/bin/sh\nif [ -z \"$CIB_file\" ]; then exec cat '{}'; fi\nexec {real} \"$@\"\n", cib.display());
    let path = folder.join("cibadmin");
    write_executable(&path, script);
    folder
}

fn run(folder: &Path, args: &[String]) -> Vec<u8> {
    let path = format!("{}:{}:/usr/sbin:/sbin", folder.display(), std::env::var("PATH").unwrap_or_default());
    let output = Command::new("sh")
        .args(["-c", PROGRAM, "hatui-preview", NONCE, "-"])
        .args(args)
        .env("PATH", path)
        .env_remove("CIB_file")
        .output()
        .unwrap();
    assert!(output.status.success(), "{args:?}: {}", String::from_utf8_lossy(&output.stderr));
    output.stdout
}

/// An app with the data of one node of this cluster.
fn app() -> App {
    let node = NodeKey::new("node-2");
    let now = Stamp::from_secs(1_767_621_600);
    let mut app = App::new(ClusterKind::Real, None, core::slice::from_ref(&node), now);
    let quorum = "Quorum information\n------------------\nDate:             Wed Nov 25 17:09:03 2026\nQuorum provider:  \
                  corosync_votequorum\nNodes:            3\nNode ID:          2\nRing ID:          1.9\nQuorate:          Yes\n\n\
                  Votequorum information\n----------------------\nExpected votes:   3\nHighest expected: 3\nTotal votes:      3\n\
                  Quorum:           2  \nFlags:            Quorate \n\nMembership information\n----------------------\n    Nodeid      \
                  Votes    Qdevice Name\n         1          1         NR node-1\n         2          1         NR node-2 (local)\n         \
                  3          1         NR node-3\n";
    let hello = |feed: Feed| format!("@hatui {NONCE} hello v=1 feed={feed} uid=0 host=node-2 node=node-2 pid=7\n");
    let pacemaker = [hello(Feed::Pacemaker), frame("document rc=0 ms=20", &fixture("crm_mon.xml"))].concat();
    let corosync = [hello(Feed::Corosync), frame("quorum rc=0", quorum)].concat();
    for (feed, bytes) in [(Feed::Pacemaker, pacemaker), (Feed::Corosync, corosync)] {
        app.handle(ClusterEvent::FeedStarted { node: node.clone(), feed, nonce: NONCE.to_owned() }, now);
        app.handle(ClusterEvent::FeedBytes { node: node.clone(), feed, bytes: bytes.into_bytes() }, now);
    }
    app.handle(ClusterEvent::Tick, now);
    app
}

fn node(name: &str) -> NodeName {
    NodeName::new(name)
}

#[test]
fn the_real_scheduler_answers_every_question() {
    if !require_command(&["crm_simulate", "--version"]) {
        return;
    }
    let folder = stub();
    let mut app = app();
    assert_eq!(whatif::members(app.session.situation()).len(), 3, "{:?}", app.session.live().state());
    let questions = whatif::everything(app.session.situation());
    let total = questions.len();
    let effects = app.session.simulate(QueryKind::Matrix, questions);
    let queries = answer_with(&mut app, effects, |_, args| run(&folder, args));
    assert_eq!(queries.len(), total + 1, "each once, after what it does anyway");
    let matrix = &app.session.queries().of(QueryKind::Matrix).unwrap().matrix;
    assert!(matrix.is_over() && matrix.busy().is_empty(), "{:?}", matrix.busy());
    let answer = |question: &Question| {
        let row = matrix.rows().iter().find(|row| row.question == *question).unwrap_or_else(|| panic!("{question:?}"));
        row.answer.as_ref().unwrap()
    };
    for row in matrix.rows() {
        let answer = row.answer.as_ref().unwrap();
        assert_ne!(answer.outlook, Verdict::Unknown, "{}: {:?}", row.question.title(), answer.reasons);
        assert!(answer.revision.is_some() && answer.budget.is_some());
    }
    let outcome = |question: &Question, id: &str| {
        let answer = answer(question);
        answer.services.iter().find(|service| service.id.as_str() == id).unwrap().fate.clone()
    };
    let lost = |names: &[&str]| Question::NodesDown(names.iter().map(|name| node(name)).collect());
    // The promoted instance is on node-3, the group on node-1.
    let one = lost(&["node-3"]);
    assert!(matches!(outcome(&one, "ms-db"), ResourceOutcome::Promoted(_)), "{:?}", outcome(&one, "ms-db"));
    assert_eq!(outcome(&one, "g-web"), ResourceOutcome::Unchanged);
    assert_eq!(answer(&one).fences.len(), 1);
    assert_ne!(answer(&one).outlook, Verdict::Critical, "{:?}", answer(&one).reasons);
    assert!(matches!(outcome(&lost(&["node-1"]), "g-web"), ResourceOutcome::Recovered(_)));
    let two = lost(&["node-1", "node-2"]);
    assert_eq!((answer(&two).outlook, answer(&two).quorum), (Verdict::Critical, Some(false)));
    assert_eq!(
        outcome(&two, "g-web"),
        ResourceOutcome::Down,
        "what seems to run on a node that cannot be fenced does not count"
    );
    // A failure is recovered in place, for promoted and unpromoted instances.
    let failed = |id: &str, on: &str| Question::ResourceFails(id.into(), node(on));
    for question in
        [failed("db", "node-3"), failed("db", "node-1"), failed("ping", "node-2"), failed("web-app", "node-1")]
    {
        assert_eq!(
            answer(&question).outlook,
            Verdict::Healthy,
            "{}: {:?}",
            question.title(),
            answer(&question).reasons
        );
        assert!(!answer(&question).changes.is_empty());
    }
    assert_eq!(outcome(&failed("web-app", "node-1"), "g-web"), ResourceOutcome::Recovered([node("node-1")].into()));
    // A reboot.
    let questions = whatif::reboots(app.session.situation(), Some(&node("node-1"))).unwrap();
    let effects = app.session.simulate(QueryKind::Reboots, questions);
    let queries = answer_with(&mut app, effects, |_, args| run(&folder, args));
    assert_eq!(queries[1][..5], ["set", "node", "node-1", "standby", "on"]);
    let reboot = app.session.queries().of(QueryKind::Reboots).unwrap().matrix.rows()[0].answer.clone().unwrap();
    assert_eq!(reboot.outlook, Verdict::Healthy, "{:?}", reboot.reasons);
    assert!(reboot.reasons.iter().any(|reason| reason.description.contains("g-web away")), "{reboot:?}");
}
