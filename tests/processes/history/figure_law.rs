//! A downtime from partial records has bounds that include the true one. One of unknown length has a true lower bound, and
//! its service has no availability. A service that had no downtime gets none.

use serde_json::Value;

/// The bounds of a length, in milliseconds.
#[derive(Debug, Clone, Copy)]
struct Bounds {
    least: f64,
    most: f64,
}

impl Bounds {
    fn of(downtime: &Value) -> Self {
        Self {
            least: downtime["least_ms"].as_f64().unwrap(),
            most: downtime["most_ms"].as_f64().unwrap_or(f64::INFINITY),
        }
    }

    fn sum(parts: &[Self]) -> Self {
        Self { least: parts.iter().map(|part| part.least).sum(), most: parts.iter().map(|part| part.most).sum() }
    }
}

fn downtimes(history: &Value) -> impl Iterator<Item = &Value> {
    history["incidents"].as_array().unwrap().iter().flat_map(|incident| incident["downtimes"].as_array().unwrap())
}

/// Without a CIB, each resource is a service of its own.
fn configured_service(name: &str) -> &str {
    match name {
        "web-fs" | "web-ip" | "web-app" | "store-fs" | "DRBD store" => "web",
        "store" => "store-clone",
        "ping" => "ping-clone",
        other => other,
    }
}

/// The downtimes by the whole records, or by the driver of the lab if it has measured the only one.
fn true_downtimes(whole: &Value, truth: &Value, service: &str, kind: &str) -> Vec<Bounds> {
    let own = downtimes(whole).filter(|down| down["service"] == service && down["kind"] == kind);
    let recorded: Vec<_> = own.map(Bounds::of).collect();
    match truth["down_least_s"].as_f64().zip(truth["down_most_s"].as_f64()) {
        Some((least, most)) if recorded.len() == 1 && truth["service"] == service && kind == "down" && most > 0.0 => {
            vec![Bounds { least: least * 1000.0, most: most * 1000.0 }]
        }
        _ => recorded,
    }
}

/// The downtimes that a history asserts from a second on. The first input also has results of earlier incidents.
fn asserted(history: &Value, since: i64) -> impl Iterator<Item = &Value> {
    let incidents = history["incidents"].as_array().unwrap().iter().filter(move |incident| {
        incident["began"].as_str().unwrap().parse::<jiff::Timestamp>().unwrap().as_second() >= since
    });
    incidents.flat_map(move |incident| {
        // A node that is probably lost can run on, and bare logs need not show that a stopped resource is a clone.
        let is_undecidable = history["states"] == 0
            || incident["cause"]["kind"] == "node-lost" && incident["cause"]["certainty"] != "certain";
        incident["downtimes"]
            .as_array()
            .unwrap()
            .iter()
            .filter(move |down| !(is_undecidable && down["likeliest_ms"].is_null() && down["least_ms"] == 0))
    })
}

/// Whether a downtime of a service has a likeliest length.
pub(super) fn has_figure(history: &Value, service: &str, since: i64) -> bool {
    let mut own =
        asserted(history, since).filter(|down| configured_service(down["service"].as_str().unwrap()) == service);
    own.any(|down| down["kind"] == "down" && !down["likeliest_ms"].is_null())
}

/// Bare logs need not show that a resource is a fence device, of whose stops the whole history has no figure.
fn is_device(name: &str) -> bool {
    name.starts_with("fence-")
}

pub(super) fn violations(partial: &Value, whole: &Value, truth: &Value, since: i64) -> Vec<String> {
    let mut found = Vec::new();
    for down in
        asserted(partial, since).filter(|down| partial["states"] != 0 || !is_device(down["service"].as_str().unwrap()))
    {
        let name = down["service"].as_str().unwrap();
        let service = configured_service(name);
        let real = true_downtimes(whole, truth, service, down["kind"].as_str().unwrap());
        let reported = Bounds::of(down);
        // The other members of a group are down for a shorter time than its last one.
        let is_inner = service == "web" && !["web", "web-app"].contains(&name);
        // Without the start between them, several downtimes are one.
        let mut sums = (1..=real.len()).flat_map(|count| real.windows(count)).map(Bounds::sum);
        if !sums.any(|real| reported.least <= real.most && (is_inner || real.least <= reported.most)) {
            found.push(format!("{down} excludes {real:?}"));
        }
    }
    // The known part of a downtime without an end counts in the total.
    for total in partial["services"].as_array().unwrap() {
        let name = total["service"].as_str().unwrap();
        let real = Bounds::sum(&true_downtimes(whole, &Value::Null, configured_service(name), "down"));
        let own = downtimes(partial).filter(|down| down["service"] == name && !down["likeliest_ms"].is_null());
        let bounded: f64 = own.filter_map(|down| down["most_ms"].as_f64()).sum();
        if total["down_ms"].as_f64().unwrap() > bounded + real.most && !is_device(name) {
            found.push(format!("{total} exceeds {real:?}"));
        }
        let is_open = downtimes(partial).any(|down| down["service"] == name && down["likeliest_ms"].is_null());
        if is_open && !total["availability_percent"].is_null() {
            found.push(format!("{total} has a downtime of unknown length"));
        }
    }
    found
}
