//! Random clusters: each node with the score `-INFINITY` from the real scheduler has a reason, and no node with the resource has
//! a reason against it.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::{Command, Output};

use hatui_action::forecast::why::answer::{FurtherEvidence, NodeAnswer, WhyAnswer, explain};
use hatui_app::app::App;
use hatui_app::session::{ClusterEvent, ClusterKind};
use hatui_base::wire::{NodeKey, Stamp};
use hatui_model::model::{Feed, ResourceId};
use hatui_model::observe::read_preview;
use hatui_test_harness::{TempFolder, case_count, random_cib, require_pacemaker_2_1_5};

const NONCE: &str = "0123456789abcdef";

/// The number of parallel queries.
const AT_A_TIME: u64 = 4;

fn text(output: Output) -> String {
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

fn frame(head: &str, payload: &str) -> String {
    format!("@hatui {NONCE} {head} bytes={}\n{payload}\n", payload.len())
}

/// The element of this name, from its start tag to its end tag.
fn element<'a>(cib: &'a str, name: &str) -> &'a str {
    let (begin, end) = (format!("<{name}>"), format!("</{name}>"));
    let from = cib.find(&begin).unwrap();
    &cib[from..cib.find(&end).unwrap() + end.len()]
}

/// An app with the data of one node of the cluster.
fn app_with(cib: &str, header: &str, status: &str) -> App {
    let node = NodeKey::new("node-1");
    let now = Stamp::from_secs(1_800_000_000);
    let mut app = App::new(ClusterKind::Real, None, core::slice::from_ref(&node), now);
    let hello = format!("@hatui {NONCE} hello v=1 feed=pacemaker uid=0 host=node-1 node=node-1 pid=7\n");
    let frames = [
        hello,
        frame("cib rc=0", header),
        frame("document rc=0 ms=20", status),
        frame("constraints rc=0", element(cib, "constraints")),
    ];
    let (feed, nonce) = (Feed::Pacemaker, NONCE.to_owned());
    app.handle(ClusterEvent::FeedStarted { node: node.clone(), feed, nonce }, now);
    app.handle(ClusterEvent::FeedBytes { node, feed, bytes: frames.concat().into_bytes() }, now);
    app.handle(ClusterEvent::Tick, now);
    app
}

/// The result of the real scheduler, parsed without hatui: the highest score of each primitive's instances, and their places.
struct Oracle {
    never: BTreeSet<(String, String)>,
    placed: BTreeSet<(String, String)>,
    primitives: BTreeSet<String>,
}

fn base(id: &str) -> String {
    id.split(':').next().unwrap().to_owned()
}

impl Oracle {
    fn read(simulated: &str) -> Self {
        let document = roxmltree::Document::parse(simulated).unwrap();
        let mut last: BTreeMap<(&str, &str), bool> = BTreeMap::new();
        for one in document.descendants().filter(|node| node.has_tag_name("node_weight")) {
            let key = (one.attribute("id").unwrap(), one.attribute("node").unwrap());
            last.insert(key, one.attribute("score") == Some("-INFINITY"));
        }
        let allowed: BTreeSet<(String, String)> =
            last.iter().filter(|(_, never)| !**never).map(|((id, node), _)| (base(id), (*node).to_owned())).collect();
        let all = last.keys().map(|(id, node)| (base(id), (*node).to_owned()));
        let never = all.filter(|key| !allowed.contains(key)).collect();
        let after = document.descendants().find(|node| node.has_tag_name("revised_cluster_status")).unwrap();
        let (mut placed, mut primitives) = (BTreeSet::new(), BTreeSet::new());
        for one in after.descendants().filter(|node| node.has_tag_name("resource")) {
            let id = base(one.attribute("id").unwrap());
            let nodes = one.children().filter_map(|node| node.attribute("name"));
            placed.extend(nodes.map(|node| (id.clone(), node.to_owned())));
            primitives.insert(id);
        }
        Self { never, placed, primitives }
    }
}

/// Whether the reasons for one node contradict the scheduler, or are missing.
fn is_incorrect(place: &NodeAnswer, is_placed: bool, is_never: bool) -> bool {
    let kept_away = place.reasons.iter().any(|reason| !reason.cause.is_preference());
    let explained = !place.reasons.is_empty() && place.reasons.iter().all(|reason| reason.kind() != "unexplained");
    // A blocked resource stays where it is.
    let is_blocked = place.reasons.iter().all(|reason| reason.kind() == "blocked");
    (is_placed && kept_away && !is_blocked) || (!is_placed && is_never && !explained)
}

/// The errors for the cluster with this number, and the number of checked nodes.
fn check(seed: u64, folder: &Path) -> (Vec<String>, usize) {
    let cib = random_cib::cib(seed);
    let (file, next) = (folder.join(format!("{seed}.xml")), folder.join(format!("{seed}.next.xml")));
    std::fs::write(&file, &cib).unwrap();
    let mut mon = Command::new("crm_mon");
    let mon = mon.args(["-1", "--output-as=xml", "-r", "-R"]).env("CIB_file", &file).env("LC_ALL", "C");
    let status = text(mon.output().unwrap());
    let mut simulate = Command::new("crm_simulate");
    let simulate = simulate.env_remove("CIB_file").env("CIB_shadow_dir", folder).env("LC_ALL", "C");
    let simulate = simulate.args(["--simulate", "--output-as=xml", "--show-scores", "--xml-file"]).arg(&file);
    let simulated = text(simulate.arg("--save-output").arg(&next).output().unwrap());
    let header = cib.lines().next().unwrap().replace('>', "/>");
    let frames = [
        format!("@hatui {NONCE} hello v=1 node=node-1\n"),
        frame("cib rc=0", &cib),
        frame("plan n=1 how=simulate rc=0", &simulated),
        format!("@hatui {NONCE} bye why=done\n"),
    ];
    let previewed = read_preview(NONCE, frames.concat().as_bytes(), None);
    assert_eq!(previewed.failed, None, "seed {seed}");
    let (app, oracle) = (app_with(&cib, &header, &status), Oracle::read(&simulated));
    let (mut bad, mut checked) = (Vec::new(), 0);
    for id in &oracle.primitives {
        let why: WhyAnswer =
            explain(app.session.situation(), &ResourceId::new(id), &previewed, &FurtherEvidence::default()).unwrap();
        assert_eq!(why.missing, None, "seed {seed}");
        for place in &why.nodes {
            let key = (id.clone(), place.node.to_string());
            if is_incorrect(place, oracle.placed.contains(&key), oracle.never.contains(&key)) {
                bad.push(format!("seed {seed}, {id}: {place:?}"));
            }
            checked += 1;
        }
    }
    (bad, checked)
}

#[test]
fn reasons_agree_with_real_scheduler() {
    if !require_pacemaker_2_1_5() {
        return;
    }
    let folder = TempFolder::new("why");
    let clusters = case_count(24, 120);
    let results: Vec<(Vec<String>, usize)> = std::thread::scope(|scope| {
        let part = |first: u64| {
            let folder = &folder;
            let seeds = (first..=u64::from(clusters)).step_by(usize::try_from(AT_A_TIME).unwrap());
            scope.spawn(move || seeds.map(|seed| check(seed, folder)).collect::<Vec<_>>())
        };
        let parts: Vec<_> = (1..=AT_A_TIME).map(part).collect();
        parts.into_iter().flat_map(|part| part.join().unwrap()).collect()
    });
    let bad: Vec<&String> = results.iter().flat_map(|(bad, _)| bad).collect();
    assert!(bad.is_empty(), "{} wrong: {bad:#?}", bad.len());
    let checked: usize = results.iter().map(|(_, checked)| checked).sum();
    assert!(checked > clusters as usize * 1000 / 120, "only {checked} nodes were looked at");
}
