//! Compares the simulator's scheduler with the real one, for the same CIBs.
//!
//! `HATUI_SEEDS=2000` compares that many generated clusters.

mod compare;

use std::path::{Path, PathBuf};
use std::process::Command;

use compare::{Outcome, compare};
use hatui_base::wire::{Argv, Exit, NodeKey, Output, RunId, Stamp};
use hatui_sim::{Scenario, Sim, simulate};
use hatui_test_harness::{TempFolder, case_count, first_seed, random_cib, require_pacemaker_2_1_5, seeds};
use roxmltree::{Document, Node};

/// Generated clusters with a known difference to the real scheduler. The reasons are in the
/// documentation of `sim::policy`.
const KNOWN: [u64; 5] = [926, 1095, 1126, 1230, 1848];

/// The digests of the answers for fixed cases that the real scheduler has given too. They save a tenth of the time of all tests.
const AGREED: &str = include_str!("scheduler/agreed.txt");

/// Whether the test can run. It gets only the processor time that the tests beside it leave: they mostly wait, and have time limits.
fn begin() -> bool {
    // On Linux this changes only the calling thread, and the threads and programs that it starts.
    rustix::process::nice(19).unwrap();
    require_pacemaker_2_1_5()
}

/// The results of comparisons.
#[derive(Default)]
struct Tally {
    /// The digests for which the real tool is not asked.
    agreed: &'static str,
    /// The digest of each equal answer.
    same: Vec<String>,
    unsupported: Vec<String>,
    failed: Vec<String>,
    different: Vec<String>,
}

impl Tally {
    fn merge(mut self, other: Self) -> Self {
        self.same.extend(other.same);
        self.unsupported.extend(other.unsupported);
        self.failed.extend(other.failed);
        self.different.extend(other.different);
        self
    }

    fn check(&mut self, name: &str, cib: &str, args: &[&str], folder: &Path) {
        match compare(name, cib, args, folder, self.agreed) {
            Outcome::Same(digest) => self.same.push(digest),
            Outcome::Outside(why) => self.unsupported.push(format!("{name}: {why}")),
            Outcome::NoAnswer(why) => self.failed.push(format!("{name}: {why}")),
            Outcome::Different(text) => self.different.push(format!("{name} {args:?}\n{text}")),
        }
    }
}

#[test]
fn generated_clusters_schedule_like_pacemaker() {
    if !begin() {
        return;
    }
    let seeds: Vec<_> =
        seeds(case_count(10, 50).into()).map(|seed| seed + 1).filter(|seed| !KNOWN.contains(seed)).collect();
    let folder = TempFolder::new("made-up");
    let mut tally = Tally::default();
    for &seed in &seeds {
        tally.check(&format!("seed {seed}"), &random_cib::cib(seed), &[], &folder);
    }

    // About one new cluster in a hundred differs: 19 of the 2,000 after seed 64259657. The limit leaves room for chance.
    let allowed = if first_seed() == 0 { 0 } else { seeds.len() * 3 / 100 };
    eprintln!("{} of {} clusters differ", tally.different.len(), seeds.len());
    assert!(tally.different.len() <= allowed, "{} differ:\n{}", tally.different.len(), tally.different.join("\n"));
    assert!(tally.unsupported.is_empty() && tally.failed.is_empty(), "{:?}{:?}", tally.unsupported, tally.failed);
    assert!(tally.same.len() + allowed >= seeds.len());
}

fn section<'a>(document: &'a Document<'a>, tag: &str) -> Node<'a, 'a> {
    document.descendants().find(|element| element.has_tag_name(tag)).unwrap()
}

/// The CIB with a value in a new set of `owner`. Earlier values of this name, also those of its members, lose their effect.
fn with_value(owner: Node<'_, '_>, set: &str, name: &str, value: &str) -> String {
    let tag = owner.tag_name().name();
    let mut cib = owner.document().input_text().to_owned();
    let old = cib[owner.range()].replace(&format!(" name=\"{name}\""), " name=\"replaced\"");
    let (start, rest) = old.split_once('>').unwrap();
    let added =
        format!("<{set} id=\"varied\"><nvpair id=\"varied-{name}\" name=\"{name}\" value=\"{value}\"/></{set}>");
    let new = match start.strip_suffix('/') {
        Some(start) => format!("{start}>{added}</{tag}>"),
        None => format!("{start}>{added}{rest}"),
    };
    cib.replace_range(owner.range(), &new);
    cib
}

fn with_constraint(cib: &str, constraint: &str) -> String {
    let (before, after) = cib.split_once("</constraints>").unwrap();
    format!("{before}{constraint}</constraints>{after}")
}

/// The simulator's answer. It shows whether a variation has an effect: both schedulers would ignore a misspelled one.
fn answer(cib: &str) -> String {
    simulate(cib, &[], true, 0).unwrap().out
}

/// Compares a cluster before and after each change by an operator.
fn with_variations(tally: &mut Tally, name: &str, cib: &str, folder: &Path) {
    tally.check(name, cib, &[], folder);

    // The schema has accepted this CIB. The real tool would spend half of its time on checking it again.
    let validated = Document::parse(cib).unwrap();
    let schema = validated.root_element().attribute("validate-with").unwrap();
    let cib = &cib.replacen(&format!("validate-with=\"{schema}\""), "validate-with=\"none\"", 1);
    let document = Document::parse(cib).unwrap();
    let unchanged = answer(cib);
    let nodes: Vec<&str> = section(&document, "nodes").children().filter_map(|node| node.attribute("uname")).collect();
    for element in section(&document, "nodes").children().filter(Node::is_element) {
        let node = element.attribute("uname").unwrap();
        tally.check(name, cib, &["--node-down", node], folder);
        tally.check(name, cib, &["--node-fail", node], folder);
        tally.check(name, cib, &["--node-fail", node, "--quorum", "0"], folder);
        let standby = with_value(element, "instance_attributes", "standby", "on");
        tally.check(&format!("{name}, {node} standby"), &standby, &[], folder);
        let kept = with_value(element, "instance_attributes", "maintenance", "true");
        assert_ne!(answer(&kept), unchanged, "{name}, {node}");
        tally.check(&format!("{name}, {node} in maintenance"), &kept, &["--node-fail", nodes[0]], folder);
    }
    let maintained = with_value(section(&document, "crm_config"), "cluster_property_set", "maintenance-mode", "true");
    assert_ne!(answer(&maintained), unchanged, "{name}");
    tally.check(&format!("{name} in maintenance"), &maintained, &[], folder);

    for element in section(&document, "resources").children().filter(Node::is_element) {
        let rsc = element.attribute("id").unwrap();
        let is_clone = matches!(element.tag_name().name(), "clone" | "master");
        for (meta, value) in [("target-role", "Stopped"), ("is-managed", "false"), ("maintenance", "true")] {
            let edited = with_value(element, "meta_attributes", meta, value);
            assert_ne!(answer(&edited), unchanged, "{name}, {rsc} {meta}");
            tally.check(&format!("{name}, {rsc} {meta}={value}"), &edited, &[], folder);
        }
        for node in &nodes {
            let ban = format!(
                "<rsc_location id=\"ban\" rsc=\"{rsc}\" role=\"Started\" node=\"{node}\" score=\"-INFINITY\"/>"
            );
            tally.check(&format!("{name}, {rsc} banned from {node}"), &with_constraint(cib, &ban), &[], folder);
            for (role, end) in
                [("", "2099-11-25 22:00:00Z"), (" role=\"Promoted\"", "2099-11-25 22:00:00Z"), ("", "2001-01-01")]
            {
                if (!role.is_empty() && !is_clone) || (end == "2001-01-01" && *node != nodes[0]) {
                    continue;
                }
                let moved = with_constraint(cib, &lease(rsc, node, role, end));
                tally.check(&format!("{name}, {rsc}{role} moved to {node} until {end}"), &moved, &[], folder);
            }
        }
    }

    let primitives = document.descendants().filter(|element| element.has_tag_name("primitive"));
    for rsc in primitives.filter_map(|primitive| primitive.attribute("id")) {
        for interval in [3000, 4000, 5000, 10_000, 11_000, 60_000] {
            for node in &nodes {
                let history = format!("{rsc}_monitor_{interval}\" operation_key");
                if cib.contains(&history) {
                    let failure = format!("{rsc}_monitor_{interval}@{node}=7");
                    tally.check(name, cib, &["--op-inject", &failure], folder);
                }
            }
        }
    }
}

fn lease(rsc: &str, node: &str, role: &str, end: &str) -> String {
    format!(
        "<rsc_location id=\"hatui-move-{rsc}\" rsc=\"{rsc}\"><rule id=\"hatui-move-{rsc}-rule\" score=\"INFINITY\" \
         boolean-op=\"and\"{role}><expression id=\"hatui-move-{rsc}-node\" attribute=\"#uname\" operation=\"eq\" value=\"{node}\"/>\
         <date_expression id=\"hatui-move-{rsc}-until\" operation=\"lt\" end=\"{end}\"/></rule></rsc_location>"
    )
}

#[test]
fn recorded_clusters_and_variations_schedule_like_pacemaker() {
    if begin() {
        assert_recorded_clusters_agree(AGREED);
    }
}

#[test]
fn lab_cluster_and_variations_schedule_like_pacemaker() {
    if begin() {
        assert_lab_cluster_agrees(AGREED);
    }
}

#[test]
#[ignore = "runs crm_simulate for each fixed case"]
fn agreed_answers_are_those_of_pacemaker() {
    if !begin() {
        return;
    }
    let mut digests = [assert_recorded_clusters_agree(""), assert_lab_cluster_agrees("")].concat();
    digests.sort();
    let text = digests.join("\n") + "\n";
    if std::env::var_os("HATUI_BLESS").is_some() {
        let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/processes/scheduler/agreed.txt");
        std::fs::write(file, text).unwrap();
    } else {
        assert!(
            text == AGREED,
            "agreed.txt is not up to date: HATUI_BLESS=1 cargo test --test processes agreed -- --ignored"
        );
    }
}

/// Returns the digests of the answers.
fn assert_recorded_clusters_agree(agreed: &'static str) -> Vec<String> {
    let fixtures = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("parsers/fixtures");
    let compare_file = |number: usize, file: &Path| {
        let folder = TempFolder::new(&format!("recorded-{number}"));
        let mut tally = Tally { agreed, ..Tally::default() };
        let name = file.strip_prefix(&fixtures).unwrap().display().to_string();
        let cib = std::fs::read_to_string(file).unwrap();
        if simulate(&cib, &[], true, 0).is_err() {
            tally.check(&name, &cib, &[], &folder);
        } else {
            with_variations(&mut tally, &name, &cib, &folder);
        }
        tally
    };
    let files = cibs(&fixtures);
    let tally = std::thread::scope(|scope| {
        let start = |(number, file)| scope.spawn(move || compare_file(number, file));
        let threads: Vec<_> = files.iter().map(PathBuf::as_path).enumerate().map(start).collect();
        threads.into_iter().map(|thread| thread.join().unwrap()).fold(Tally::default(), Tally::merge)
    });
    assert!(tally.different.is_empty(), "{} differ:\n{}", tally.different.len(), tally.different.join("\n"));
    assert!(tally.failed.is_empty(), "{:?}", tally.failed);
    // Unsupported: a bundle; and a failure injected on a node without an instance of a clone, which exceeds clone-max.
    let is_known =
        |why: &String| why.ends_with(": httpd: a bundle") || why.contains("more copies of cache than configured");
    assert!(tally.unsupported.iter().all(is_known), "{:?}", tally.unsupported);
    assert!(tally.same.len() > 500, "{}", tally.same.len());
    tally.same
}

fn cibs(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            found.extend(cibs(&path));
        } else if path.ends_with("cibadmin-Q.xml") {
            found.push(path);
        }
    }
    found.sort();
    found
}

/// A CIB with the lab's resource set `demo`, and three nodes that have just joined.
fn lab_cib() -> String {
    let script = "node_count() { echo 3; }; . tests/lab/lib/config.sh; set_demo";
    let output = Command::new("bash").args(["-c", script]).current_dir(env!("CARGO_MANIFEST_DIR")).output().unwrap();
    let set = String::from_utf8(output.stdout).unwrap();
    let list: Vec<String> = (1..=3).map(|id| format!("<node id=\"{id}\" uname=\"ha-node-{id}\"/>")).collect();
    let set = set.replace("<resources>", &format!("<nodes>{}</nodes><resources>", list.concat()));
    let state = |id: u8| {
        format!(
            "<node_state id=\"{id}\" uname=\"ha-node-{id}\" in_ccm=\"true\" crmd=\"online\" join=\"member\" expected=\"member\">\
             <lrm id=\"{id}\"><lrm_resources/></lrm><transient_attributes id=\"{id}\"><instance_attributes id=\"status-{id}\">\
             <nvpair id=\"status-{id}-master-store\" name=\"master-store\" value=\"5\"/></instance_attributes>\
             </transient_attributes></node_state>"
        )
    };
    let states: String = (1..=3).map(state).collect();
    format!(
        "<cib crm_feature_set=\"3.16.1\" validate-with=\"pacemaker-3.9\" epoch=\"1\" num_updates=\"0\" admin_epoch=\"0\" \
         have-quorum=\"1\" dc-uuid=\"1\">{set}<status>{states}</status></cib>"
    )
}

/// Returns the digests of the answers.
fn assert_lab_cluster_agrees(agreed: &'static str) -> Vec<String> {
    let folder = TempFolder::new("lab");
    let mut tally = Tally { agreed, ..Tally::default() };
    let fresh = lab_cib();
    tally.check("the set demo, fresh", &fresh, &[], &folder);
    // Started by the real tool: it leaves digests of the parameters in the histories.
    let (before, after) = (folder.join("fresh.xml"), folder.join("running.xml"));
    std::fs::write(&before, &fresh).unwrap();
    let mut command = Command::new("crm_simulate");
    command.arg("--simulate").arg("--xml-file").arg(before).arg("--save-output").arg(&after);
    assert!(command.env("CIB_shadow_dir", &folder).output().unwrap().status.success());
    let running = std::fs::read_to_string(after).unwrap();
    with_variations(&mut tally, "the set demo", &running, &folder);
    assert!(tally.different.is_empty(), "{} differ:\n{}", tally.different.len(), tally.different.join("\n"));
    assert!(tally.unsupported.is_empty() && tally.failed.is_empty(), "{:?}{:?}", tally.unsupported, tally.failed);
    assert!(tally.same.len() > 100, "{}", tally.same.len());
    tally.same
}

/// The result of a command on a simulated node: standard output, standard error, exit code.
fn run_on_sim(sim: &mut Sim, now: &mut Stamp, args: &[&str]) -> (String, String, Exit) {
    let run = RunId(now.secs());
    sim.start(run, &NodeKey::new("ha-node-1"), &Argv::new(args[0]).args(args[1..].iter().copied()));
    let (mut out, mut err) = (Vec::new(), Vec::new());
    for _ in 0..60 {
        *now = *now + std::time::Duration::from_millis(500);
        for (_, id, output) in sim.advance(*now) {
            match output {
                Output::Stdout(bytes) if id == run => out.extend(bytes),
                Output::Stderr(bytes) if id == run => err.extend(bytes),
                Output::Exit(exit) if id == run => {
                    *now = *now + std::time::Duration::from_secs(1);
                    return (String::from_utf8(out).unwrap(), String::from_utf8(err).unwrap(), exit);
                }
                _ => {}
            }
        }
    }
    panic!("{args:?} does not end");
}

/// The configuration, an element a line; empty sets are left out.
fn configuration(cib: &str) -> Vec<String> {
    let document = Document::parse(cib).unwrap();
    let all = section(&document, "configuration")
        .descendants()
        .filter(|node| node.is_element() && (node.has_children() || !node.tag_name().name().ends_with("attributes")));
    let line = |node: Node<'_, '_>| {
        let mut attributes: Vec<String> = node.attributes().map(|a| format!("{}={}", a.name(), a.value())).collect();
        attributes.sort();
        format!("{} {}", node.tag_name().name(), attributes.join(" "))
    };
    let mut lines: Vec<String> = all.map(line).collect();
    lines.sort();
    lines
}

#[test]
fn commands_change_the_simulated_cluster_as_they_change_a_real_cib() {
    if !begin() {
        return;
    }
    let folder = TempFolder::new("commands");
    let (web, files) = (
        lease("nfs", "ha-node-2", "", "2099-11-25 22:00:00Z"),
        lease("files-clone", "ha-node-2", " role=\"Promoted\"", "2099-01-01"),
    );
    let scope = ["--scope", "constraints", "--xml-text"];
    let commands: Vec<Vec<&str>> = vec![
        [&["cibadmin", "--create"], &scope[..], &[&web]].concat(),
        [&["cibadmin", "--create"], &scope[..], &[&web]].concat(),
        [&["cibadmin", "--create"], &scope[..], &[&files]].concat(),
        [&["cibadmin", "--delete"], &scope[..], &["<rsc_location id=\"hatui-move-nfs\"/>"]].concat(),
        [&["cibadmin", "--delete"], &scope[..], &["<rsc_location id=\"no-such\"/>"]].concat(),
        vec!["crm_standby", "-N", "ha-node-3", "-v", "on"],
        vec!["crm_standby", "-N", "ha-node-3", "-D"],
        vec!["crm_standby", "-N", "ha-node-3", "-D"],
        vec!["crm_standby", "-N", "nope", "-v", "on"],
        vec!["crm_attribute", "-N", "ha-node-2", "-n", "maintenance", "-v", "true"],
        vec!["crm_attribute", "-N", "ha-node-2", "-n", "maintenance", "-D"],
        vec!["crm_attribute", "-t", "crm_config", "-n", "maintenance-mode", "-v", "true"],
        vec!["crm_attribute", "-t", "crm_config", "-n", "maintenance-mode", "-D"],
        vec!["crm_resource", "-r", "nfs", "--meta", "-p", "target-role", "-v", "Stopped"],
        vec!["crm_resource", "-r", "nfs", "--meta", "-d", "target-role"],
        vec!["crm_resource", "-r", "nfs-ip", "--meta", "-p", "is-managed", "-v", "false"],
        vec!["crm_resource", "-r", "nfs-ip", "--meta", "-d", "is-managed"],
        vec!["crm_resource", "-r", "batch", "--meta", "-p", "maintenance", "-v", "true"],
        vec!["crm_resource", "-r", "batch", "--meta", "-d", "maintenance"],
        vec!["crm_resource", "-r", "db", "--meta", "-p", "is-managed", "-v", "false"],
        vec!["crm_resource", "-r", "db-clone", "--meta", "-d", "is-managed"],
        vec!["crm_resource", "-r", "nope", "--meta", "-p", "is-managed", "-v", "false"],
        vec!["crm_resource", "--ban", "-r", "batch", "-N", "ha-node-3"],
        vec!["crm_resource", "--ban", "-r", "db-clone", "-N", "ha-node-2", "--promoted"],
        vec!["crm_resource", "--ban", "-r", "batch", "-N", "nope"],
        vec!["crm_resource", "--ban", "-r", "nope", "-N", "ha-node-1"],
    ];
    let mut now = Stamp::from_secs(1_795_418_384);
    let mut sim = Sim::new(&Scenario::named("three-nodes").unwrap(), 3, now);
    for args in &commands {
        let before = run_on_sim(&mut sim, &mut now, &["cibadmin", "-Q"]).0;
        let file = folder.join("cib.xml");
        let _ = std::fs::remove_file(folder.join("cib.xml.sig"));
        std::fs::write(&file, &before).unwrap();
        let real = Command::new(args[0]).args(&args[1..]).env("CIB_file", &file).env("LC_ALL", "C").output().unwrap();
        let (out, err, exit) = run_on_sim(&mut sim, &mut now, args);
        let after = run_on_sim(&mut sim, &mut now, &["cibadmin", "-Q"]).0;
        assert_eq!(exit, Exit::Code(u8::try_from(real.status.code().unwrap()).unwrap()), "{args:?}");
        assert_eq!(out, String::from_utf8_lossy(&real.stdout), "{args:?}");
        assert_eq!(err, String::from_utf8_lossy(&real.stderr), "{args:?}");
        assert_eq!(configuration(&after), configuration(&std::fs::read_to_string(&file).unwrap()), "{args:?}");
    }
}
