//! The JSON keys that were renamed before release 0.1.0. Scripts still read them, so they are written beside the new ones.

use serde_json::{Value, json};

/// A JSON document that had other keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Document {
    /// `hatui status --json`.
    Status,
    /// `hatui plan --json` and `hatui run --json`.
    Plan,
    /// A line of the audit log.
    Audit,
}

/// An old key, and how it gets its value from the new one in the same object.
struct DeprecatedKey {
    document: Document,
    /// The keys that lead to the objects. Each element of a list on the way counts.
    path: &'static [&'static str],
    old: &'static str,
    new: &'static str,
    convert: fn(&Value) -> Value,
}

const fn renamed(
    document: Document,
    path: &'static [&'static str],
    old: &'static str,
    new: &'static str,
) -> DeprecatedKey {
    DeprecatedKey { document, path, old, new, convert: Value::clone }
}

/// A row may use a key that an earlier row has added.
const KEYS: &[DeprecatedKey] = &[
    renamed(Document::Status, &[], "witness", "source"),
    renamed(Document::Status, &["disagreements"], "said", "reports"),
    renamed(Document::Status, &["nodes", "sight"], "last_heard", "last_update"),
    renamed(Document::Status, &["nodes"], "feeds", "watchers"),
    renamed(Document::Status, &["nodes", "feeds"], "feed", "name"),
    renamed(Document::Status, &["nodes", "feeds"], "last_heard", "last_update"),
    renamed(Document::Status, &["partitions"], "told_by", "reported_by"),
    renamed(Document::Status, &["links", "ends"], "says", "state"),
    renamed(Document::Status, &["replication", "connections", "ends"], "says", "state"),
    renamed(Document::Status, &["replication", "volumes", "syncs"], "told_by", "reported_by"),
    DeprecatedKey { convert: services_with_longest, ..renamed(Document::Plan, &["verdict"], "away", "down") },
    DeprecatedKey { convert: longest, ..renamed(Document::Plan, &["preview", "last"], "away_ms", "down") },
    renamed(Document::Audit, &[], "said", "stderr"),
];

/// A downtime as one number: the end of its range.
fn longest(downtime: &Value) -> Value {
    downtime["most_ms"].clone()
}

/// A list of downtimes as pairs of a service and one number.
fn services_with_longest(downtimes: &Value) -> Value {
    downtimes.as_array().into_iter().flatten().map(|one| json!([one["service"], longest(one)])).collect()
}

/// A document with its deprecated keys.
pub fn with_deprecated_keys(document: Document, mut value: Value) -> Value {
    for key in KEYS.iter().filter(|key| key.document == document) {
        add(key, key.path, &mut value);
    }
    value
}

fn add(key: &DeprecatedKey, path: &[&str], value: &mut Value) {
    match (value, path) {
        (Value::Array(list), _) => list.iter_mut().for_each(|element| add(key, path, element)),
        (Value::Object(object), [first, rest @ ..]) => {
            if let Some(inner) = object.get_mut(*first) {
                add(key, rest, inner);
            }
        }
        (Value::Object(object), []) => {
            if let Some(old_value) = object.get(key.new).map(key.convert) {
                object.insert(key.old.to_owned(), old_value);
            }
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn downtimes_become_the_end_of_their_range() {
        let down = json!({ "service": "web", "least_ms": 7, "most_ms": 9 });
        let plan = json!({ "verdict": { "down": [down] }, "preview": { "last": { "down": down } } });
        let plan = with_deprecated_keys(Document::Plan, plan);
        assert_eq!(plan["verdict"]["away"], json!([["web", 9]]));
        assert_eq!(plan["preview"]["last"]["away_ms"], 9);
        let unknown = json!({ "verdict": null, "preview": { "last": { "down": null } } });
        let expected = json!({ "verdict": null, "preview": { "last": { "down": null, "away_ms": null } } });
        assert_eq!(with_deprecated_keys(Document::Plan, unknown), expected);
    }
}
