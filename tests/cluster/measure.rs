//! Measurements for BENCHMARKS.md: time to preview, accuracy of the stopwatch. Run by hand:
//! `cargo test --test cluster -- --ignored`.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use super::placement::Placement;
use hatui_test_harness::lab::{Lab, NODES};
use hatui_test_harness::operator::Operator;

/// A percentile.
fn percentile(sorted: &[i64], per_cent: usize) -> i64 {
    sorted[(sorted.len() - 1) * per_cent / 100]
}

fn load() -> String {
    std::fs::read_to_string("/proc/loadavg").unwrap().split(' ').next().unwrap_or_default().to_owned()
}

/// From the last key of an action to the whole preview on the screen.
pub(super) fn previews(lab: &Lab) {
    let placement = Placement::settled(lab);
    let (web, store, slow) =
        (placement.other_node("web-ip"), placement.other_node("store"), placement.other_node("slow"));
    let node = placement.active_node("web-ip").to_owned();
    let actions: [((u8, &str), &str, String, String); 7] = [
        ((2, "web"), "f", format!("move web to {web}"), format!("move web to {web}")),
        ((2, "store-clone"), "p", format!("move store-clone to {store}"), format!("move store-clone to {store}")),
        ((2, "slow"), "f", format!("move slow to {slow}"), format!("move slow to {slow}")),
        ((1, &node), "s", String::new(), format!("standby {node}")),
        ((1, &node), "F", format!("reboot {node}"), format!("fence {node} (reboot)")),
        ((2, "slow"), "m", "start maintenance of slow".to_owned(), "start maintenance of slow".to_owned()),
        ((2, "batch"), "t", "restart batch".to_owned(), "restart batch".to_owned()),
    ];
    let mut all = Vec::new();
    let mut operator = Operator::on(lab);
    for ((pane, name), key, label, title) in &actions {
        let mut took = Vec::new();
        operator.select(*pane, name);
        for _ in 0..6 {
            let last = operator.open_menu(key, label);
            operator.terminal.keys(&last);
            took.push(i64::try_from(operator.wait_for_preview(title).as_millis()).unwrap());
            operator.close_page();
        }
        took.sort_unstable();
        eprintln!("       {title}: {took:?}");
        all.extend(took);
    }
    all.sort_unstable();
    let (n, median, p90, load) = (all.len(), percentile(&all, 50), percentile(&all, 90), load());
    eprintln!("key to preview: n {n}, median {median} ms, p90 {p90} ms, worst {} ms, load {load}", all[n - 1]);
    preview_of_change(&mut operator);
}

/// The first time includes the reading of the agent's metadata.
fn preview_of_change(operator: &mut Operator) {
    let title = "resource update web-ip ip=10.77.0.101";
    let mut took = Vec::new();
    for _ in 0..6 {
        operator.terminal.keys(&format!(":{title}"));
        operator.terminal.wait_for(title, 20);
        operator.terminal.keys("\r");
        took.push(operator.wait_for_preview(title).as_millis());
        operator.close_page();
    }
    eprintln!("       {title}: {took:?}");
}

/// The time of a line in Pacemaker's log, in milliseconds of the day, and its text.
fn parse_log_line(text: &str) -> Option<(i64, &str)> {
    let mut fields = text.splitn(4, ' ').filter(|word| !word.is_empty());
    let (_, _, time, rest) = (fields.next()?, fields.next()?, fields.next()?, fields.next()?);
    let mut parts = time.split([':', '.']).map(|part| part.parse::<i64>().ok());
    let mut next = || parts.next().flatten();
    Some((((next()? * 60 + next()?) * 60 + next()?) * 1000 + next()?, rest))
}

/// The nodes' logs from a given time on.
struct Logs(BTreeMap<String, usize>);

impl Logs {
    fn read(lab: &Lab) -> Vec<(String, String)> {
        let path = |node: &str| lab.run(&["log", node]).lines().nth(1).unwrap().to_owned();
        NODES
            .iter()
            .map(|node| (*node).to_owned())
            .map(|node| {
                let text = std::fs::read(path(&node)).unwrap_or_default();
                (node, String::from_utf8_lossy(&text).into_owned())
            })
            .collect()
    }

    fn from_now(lab: &Lab) -> Self {
        Self(Self::read(lab).into_iter().map(|(node, text)| (node, text.len())).collect())
    }

    /// The downtime of each service: from the request to stop or demote it, or the failed monitor, to the result of its start
    /// or promotion.
    fn downtimes(&self, lab: &Lab) -> BTreeMap<String, i64> {
        let mut down_at: BTreeMap<String, i64> = BTreeMap::new();
        let mut up_at: BTreeMap<String, i64> = BTreeMap::new();
        for (node, text) in Self::read(lab) {
            let from = self.0.get(&node).copied().unwrap_or(0);
            for (at, message) in text.get(from..).unwrap_or_default().lines().filter_map(parse_log_line) {
                let resource_after = |prefix: &str| {
                    let rest = message.split_once(prefix)?.1;
                    rest.split([' ', ':']).next().map(str::to_owned)
                };
                let first = |map: &mut BTreeMap<String, i64>, id: String| {
                    map.entry(id).and_modify(|known| *known = at.min(*known)).or_insert(at);
                };
                let last = |map: &mut BTreeMap<String, i64>, id: String| {
                    map.entry(id).and_modify(|known| *known = at.max(*known)).or_insert(at);
                };
                if let Some(id) =
                    resource_after("Requesting local execution of stop operation for ").filter(|id| id != "store")
                {
                    first(&mut down_at, id);
                } else if let Some(id) = resource_after("Requesting local execution of demote operation for ") {
                    first(&mut down_at, id);
                } else if let Some(id) =
                    resource_after("Result of monitor operation for ").filter(|_| message.contains(": not running"))
                {
                    first(&mut down_at, id);
                } else if let Some(id) = resource_after("Result of start operation for ").filter(|id| id != "store") {
                    last(&mut up_at, id);
                } else if let Some(id) = resource_after("Result of promote operation for ") {
                    last(&mut up_at, id);
                }
            }
        }
        down_at.into_iter().filter_map(|(id, from)| Some((id.clone(), up_at.get(&id)? - from))).collect()
    }
}

/// The lower limit of a downtime: the log counts from the end of the failed monitor.
fn least_ms(downtime: &serde_json::Value) -> i64 {
    downtime["least_ms"].as_i64().unwrap_or(-1)
}

/// The difference between the downtimes of hatui and those in the nodes' logs, for each service.
pub(super) fn stopwatch(lab: &Lab) {
    let mut differences: Vec<i64> = Vec::new();
    let mut compare = |what: &str, measured: &[(String, i64)], logged: &BTreeMap<String, i64>| {
        let mut args = Vec::new();
        for (id, down) in measured {
            let Some(log) = logged.get(id) else { continue };
            differences.push(down - log);
            args.push(format!("{id} {down} (log {log})"));
        }
        eprintln!("       {what}: {}", args.join(", "));
    };
    let nodes = ["-n", NODES[0], "-n", NODES[1], "-n", NODES[2]];
    for round in 0..4 {
        for id in ["web", "slow", "store-clone"] {
            let part = if id == "web" { "web-ip" } else { id.trim_end_matches("-clone") };
            let to = Placement::settled(lab).other_node(part);
            let logs = Logs::from_now(lab);
            let args = ["run", "--yes", "--json", "resource", "move", id, to];
            let (code, text) = lab.run_hatui(&[&args, &nodes[..]].concat());
            assert_eq!(code, 0, "{text}");
            lab.run(&["settle", "60"]);
            let measured: serde_json::Value = serde_json::from_str(&text).unwrap();
            let downtimes = measured["verdict"]["down"].as_array().unwrap().iter();
            let downtimes: Vec<(String, i64)> =
                downtimes.map(|one| (one["service"].as_str().unwrap().to_owned(), least_ms(one))).collect();
            if downtimes.is_empty() {
                eprintln!(
                    "       {round} move {id}: not timed (log {:?}): {}",
                    logs.downtimes(lab),
                    measured["verdict"]
                );
            }
            compare(&format!("{round} move {id}"), &downtimes, &logs.downtimes(lab));
        }
    }
    let operator = Operator::on(lab);
    for id in ["batch", "web-app", "slow", "batch", "web-app", "slow"] {
        let node = Placement::settled(lab).active_node(id).to_owned();
        let before = operator.state_lines("times.jsonl").len();
        let logs = Logs::from_now(lab);
        lab.run(&["kill-resource", id, &node]);
        // A duration is stored after the first successful monitor; none if the service was back too soon to be noticed.
        let start = Instant::now();
        let records = loop {
            lab.run(&["settle", "60"]);
            let lines = operator.state_lines("times.jsonl");
            if lines.len() > before || start.elapsed() > Duration::from_secs(25) {
                break lines;
            }
        };
        if records.len() == before {
            eprintln!("       {id} died: not timed (log {:?})", logs.downtimes(lab).get(id));
            continue;
        }
        let last = records.last().unwrap();
        let downtimes = (last["service"].as_str().unwrap_or_default().to_owned(), least_ms(&last["down"]));
        compare(&format!("{id} died"), &[downtimes], &logs.downtimes(lab));
    }
    let mut sizes: Vec<i64> = differences.iter().map(|one| one.abs()).collect();
    sizes.sort_unstable();
    differences.sort_unstable();
    let n = sizes.len();
    eprintln!(
        "stopwatch less log: n {n}, median {} ms, from {} to {} ms; size: median {} ms, p90 {} ms, worst {} ms, load {}",
        percentile(&differences, 50),
        differences[0],
        differences[n - 1],
        percentile(&sizes, 50),
        percentile(&sizes, 90),
        sizes[n - 1],
        load()
    );
}
