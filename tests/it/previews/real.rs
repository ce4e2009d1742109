//! Real output of `crm_simulate` for actions on real clusters. If the tools are installed, also the real preview program with a
//! `crm_simulate` that aborts on `--simulate`.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::support::reports::plan_text;
use hatui_action::forecast::preview::{PROGRAM, Preview};
use hatui_action::syntax::parse;
use hatui_app::app::App;
use hatui_app::session::actions::Stage;
use hatui_app::session::effect::{Effect, NodeJob};
use hatui_app::session::{ClusterEvent, ClusterKind};
use hatui_base::wire::{Exit, NodeKey, RunId, Stamp};
use hatui_model::model::Feed;
use hatui_model::observe::read_preview;
use hatui_test_harness::{TempFolder, require_command, write_executable};

use crate::support::golden::assert_golden;

const NONCE: &str = "0123456789abcdef";

/// The name of a snapshot, the cluster, the command, and the output of `crm_simulate`.
type Row = (&'static str, &'static str, &'static str, &'static [(&'static str, &'static str)]);

/// All rows. The output is given by its mode (`how`) and its fixture.
const ROWS: &[Row] = &[
    (
        "real-move",
        "banned-cli-ban/node-1",
        "resource move g-web node-2",
        &[("simulate", "lease-moves"), ("simulate", "lease-ends")],
    ),
    (
        "real-move-told-only",
        "banned-cli-ban/node-1",
        "resource move g-web node-2",
        &[("run", "lease-moves"), ("run", "nothing-to-do")],
    ),
    (
        "real-move-and-nothing-read",
        "banned-cli-ban/node-1",
        "resource move g-web node-2",
        &[("simulate", "lease-moves"), ("simulate", "no-cib")],
    ),
    (
        "real-promotion",
        "promotable-swapped/node-2",
        "resource promote ms-db node-1",
        &[("simulate", "lease-promotes"), ("simulate", "nothing-to-do")],
    ),
    ("real-standby", "moved-cli-prefer/node-1", "node standby node-2", &[("simulate", "standby")]),
    ("real-fence", "moved-cli-prefer/node-1", "fence node-3", &[("simulate", "node-fails-and-is-fenced")]),
    ("real-stop", "moved-cli-prefer/node-1", "resource stop slow", &[("run", "disabled")]),
    ("real-nowhere", "moved-cli-prefer/node-1", "node standby node-1 node-2", &[("run", "failed-nowhere-to-go")]),
];

fn fixture(path: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("parsers/fixtures").join(path);
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn frame(head: &str, payload: &str) -> String {
    format!("@hatui {NONCE} {head} bytes={}\n{payload}\n", payload.len())
}

/// An app with the data of one node of this cluster.
pub(crate) fn app(cluster: &str) -> App {
    app_at(cluster, Stamp::from_secs(1_795_000_000))
}

fn app_at(cluster: &str, now: Stamp) -> App {
    let name = cluster.rsplit('/').next().unwrap();
    let node = NodeKey::new(name);
    let mut app = App::new(ClusterKind::Real, None, core::slice::from_ref(&node), now);
    let quorum = "Quorum information\n------------------\nQuorum provider:  corosync_votequorum\nNodes:            3\nNode ID:          1\n\
                  Ring ID:          1.9\nQuorate:          Yes\n\nVotequorum information\n----------------------\nExpected votes:   3\n\
                  Highest expected: 3\nTotal votes:      3\nQuorum:           2  \nFlags:            Quorate \n\n\
                  Membership information\n----------------------\n    Nodeid      Votes    Qdevice Name\n         1          1         NR node-1\n         \
                  2          1         NR node-2\n         3          1         NR node-3\n";
    let hello = |feed: Feed| format!("@hatui {NONCE} hello v=1 feed={feed} uid=0 host={name} node={name} pid=7\n");
    let read = |file: &str| fixture(&format!("pacemaker-2.1.5-namespaces/{cluster}/{file}"));
    let pacemaker = [
        hello(Feed::Pacemaker),
        frame("document rc=0 ms=20", &read("crm_mon.xml")),
        frame("constraints rc=0", &read("cibadmin-constraints.xml")),
        frame("options rc=0", &read("cibadmin-crm_config.xml")),
    ];
    let corosync = [hello(Feed::Corosync), frame("quorum rc=0", quorum)];
    for (feed, bytes) in [(Feed::Pacemaker, pacemaker.concat()), (Feed::Corosync, corosync.concat())] {
        app.handle(ClusterEvent::FeedStarted { node: node.clone(), feed, nonce: NONCE.to_owned() }, now);
        app.handle(ClusterEvent::FeedBytes { node: node.clone(), feed, bytes: bytes.into_bytes() }, now);
    }
    app.handle(ClusterEvent::Tick, now);
    app
}

fn preview_request(effects: &[Effect]) -> (RunId, Vec<String>) {
    let request = effects.iter().find_map(|effect| match effect {
        Effect::Run { run, job: NodeJob::Preview { args, .. }, .. } => Some((*run, args.clone())),
        _ => None,
    });
    request.unwrap_or_else(|| panic!("the cluster is not asked: {effects:?}"))
}

/// The output of the preview program for this output of `crm_simulate`.
fn program_output(cluster: &str, args: &[String], simulations: &[(&str, &str)]) -> String {
    let cib = fixture(&format!("pacemaker-2.1.5-namespaces/{cluster}/cibadmin-Q.xml"));
    let mut out = format!("@hatui {NONCE} hello v=1 node=node-1\n") + &frame("cib rc=0", &cib);
    let mut left = simulations.iter();
    let (mut number, mut args) = (0, args.iter());
    while let Some(word) = args.next() {
        number += 1;
        let count: usize = match word.as_str() {
            "settle" => 0,
            "set" => 4,
            "unset" => 3,
            _ => args.next().unwrap().parse().unwrap(),
        };
        for _ in 0..count {
            args.next();
        }
        if word == "plan" {
            let (mode, what) = left.next().unwrap();
            let document = fixture(&format!("pacemaker-2.1.5-simulated/{what}/crm_simulate.xml"));
            out += &match *mode {
                "settled" => frame(&format!("plan n={number} how=simulate rc=0"), &without_plan(&document)),
                _ => frame(&format!("plan n={number} how={mode} rc=0"), &document),
            };
        } else {
            out += &frame(&format!("tried n={number} rc=0"), "");
        }
    }
    out + &format!("@hatui {NONCE} bye why=done\n")
}

/// The same resulting state, by a round that has nothing to do.
fn without_plan(document: &str) -> String {
    let (before, _) = document.split_once("<actions>").unwrap();
    let (_, after) = document.split_once("</transition>").unwrap();
    format!("{before}<actions/><transition/>{after}")
}

/// Answers the app's preview request with recorded output. A further round for the new promotion scores changes nothing.
pub(crate) fn answer_preview(app: &mut App, cluster: &str, effects: &[Effect], simulations: &[(&str, &str)]) {
    crate::whatif::stub_scheduler::answer_side_queries(app, effects);
    let (run, args) = preview_request(effects);
    let stdout = program_output(cluster, &args, simulations).into_bytes();
    let now = app.session.now();
    let nonce = Some(NONCE.to_owned());
    let effects = app.handle(ClusterEvent::Ran { run, exit: Exit::Code(0), stdout, stderr: Vec::new(), nonce }, now);
    let asks_again = effects.iter().any(|effect| matches!(effect, Effect::Run { job: NodeJob::Preview { .. }, .. }));
    if let (true, [first @ (_, "lease-promotes"), last]) = (asks_again, simulations) {
        answer_preview(app, cluster, &effects, &[*first, ("settled", first.1), *last]);
    } else if asks_again && preview_request(&effects).1.iter().any(|word| word.contains("in_ccm")) {
        // The return of a fenced node was not recorded.
        crate::whatif::stub_scheduler::answer_with(app, effects, |_, _| Vec::new());
    }
}

#[test]
fn the_output_of_the_real_scheduler_gives_the_golden_previews() {
    for (name, cluster, command, simulations) in ROWS {
        let mut app = app(cluster);
        let intent = parse(command, app.session.situation()).unwrap_or_else(|error| panic!("{command}: {error}"));
        let effects = app.preview_action(&intent);
        if let Some(Stage::Refused { refusal, .. }) = app.session.actions().current().map(|current| &current.stage) {
            panic!("{command}: {refusal}");
        }
        answer_preview(&mut app, cluster, &effects, simulations);
        let text = format!("> {command}\n\n{}", plan_text(&app, 100, false));
        assert_golden("previews", *name, text);
    }
}

/// The path of a real tool.
pub(crate) fn tool_path(tool: &str) -> PathBuf {
    let paths = ["/usr/sbin", "/sbin", "/usr/bin"].map(|dir| Path::new(dir).join(tool));
    paths.into_iter().find(|path| path.exists()).unwrap()
}

/// Stubs around the real tools: the live CIB is a file, and `crm_simulate` aborts on `--simulate`, as some versions do for
/// some CIBs.
fn stubs(folder: &Path, cluster: &str, aborts: bool) {
    let cib = Path::new(env!("CARGO_MANIFEST_DIR"));
    let cib = cib.join(format!("parsers/fixtures/pacemaker-2.1.5-namespaces/{cluster}/cibadmin-Q.xml"));
    let live = format!(
        "#!/bin/sh\n[ -n \"$CIB_file\" ] || exec cat '{}'\nexec {} \"$@\"\n",
        cib.display(),
        tool_path("cibadmin").display()
    );
    let abort = if aborts { "for word; do [ \"$word\" != --simulate ] || exit 134; done\n" } else { "" };
    let simulate = format!("#!/bin/sh\n{abort}exec {} \"$@\"\n", tool_path("crm_simulate").display());
    for (name, script) in [("cibadmin", live), ("crm_simulate", simulate)] {
        write_executable(folder.join(name), script);
    }
}

#[test]
fn if_the_scheduler_aborts_the_last_stage_is_unknown() {
    if !require_command(&["crm_simulate", "--version"]) {
        return;
    }
    let cluster = "promotable-swapped/node-2";
    // The scheduler uses the real time: an expired constraint has no effect.
    let now = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap();
    let mut app = app_at(cluster, Stamp::from_secs(now.as_secs()));
    let intent = parse("resource move g-web node-3", app.session.situation()).unwrap();
    let (_, args) = preview_request(&app.preview_action(&intent));
    for aborts in [false, true] {
        let folder = TempFolder::new("previews");
        stubs(&folder, cluster, aborts);
        let path = format!("{}:{}:/usr/sbin:/sbin", folder.display(), std::env::var("PATH").unwrap_or_default());
        let output = Command::new("sh")
            .args(["-c", PROGRAM, "hatui-preview", NONCE, "-"])
            .args(&args)
            .env("PATH", path)
            .env_remove("CIB_file")
            .output()
            .unwrap();
        let preview = Preview::of(read_preview(NONCE, &output.stdout, None));
        assert_eq!(preview.missing, None, "{aborts}");
        assert!(!preview.changes().is_empty(), "{aborts}");
        if aborts {
            assert!(preview.cleared.is_none() && preview.then_unknown.is_some(), "{preview:?}");
            assert_eq!(preview.placements(), None, "the final places are unknown");
        } else {
            let cleared = preview.cleared.as_ref().unwrap().changes.as_ref().unwrap();
            assert!(!cleared.is_empty(), "it moves back to node-1");
            assert!(preview.then_unknown.is_none() && preview.placements().is_some());
        }
    }
}
