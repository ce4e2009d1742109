//! Cases that each get a cluster of their own, on which commands run on the second node.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Mutex;

use hatui_test_harness::lab::{self, Lab, NODES};
use serde::Deserialize;
use serde_json::Value;

/// Waits until the DC is not the node in `$0`, is idle, and the CIB stays unchanged for a second.
const WAIT_UNTIL_IDLE: &str = r#"
idle() { dc=$(crmadmin -D 2>&1 | grep -o 'ha-node-[0-9]') && [ "$dc" != "$0" ] && crmadmin -S "$dc" | grep -q S_IDLE; }
until version=$(cibadmin -Q -n) && idle && sleep 1 && idle && [ "$version" = "$(cibadmin -Q -n)" ]; do sleep 0.2; done"#;

/// The nodes of a cluster. Each has a working fence device.
#[derive(Clone, Copy, Default, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Nodes {
    #[default]
    Two,
    Three,
    TwoAndRemote,
}

impl Nodes {
    pub(super) fn start(self) -> Lab {
        let kind = match self {
            Self::Two => lab::EMPTY_PAIR,
            Self::Three => lab::EMPTY_TRIO,
            Self::TwoAndRemote => lab::PAIR_AND_REMOTE,
        };
        Lab::up(kind, env!("CARGO_BIN_EXE_hatui"))
    }
}

/// Tries the cases whose name contains one of the words in `HATUI_SCENE`, which `|` separates, on several labs at a time.
pub(super) fn try_all<Case: Send>(cases: Vec<Case>, labs: usize, name: fn(&Case) -> String, try_one: fn(&Case)) {
    let only = std::env::var("HATUI_SCENE").unwrap_or_default();
    let wanted = cases.into_iter().filter(|case| only.split('|').any(|word| name(case).contains(word)));
    let (waiting, failed) = (Mutex::new(wanted), Mutex::new(Vec::new()));
    let next = || waiting.lock().unwrap().next();
    std::thread::scope(|scope| {
        for _ in 0..labs {
            scope.spawn(|| {
                while let Some(case) = next() {
                    let panic = catch_unwind(AssertUnwindSafe(|| try_one(&case))).err();
                    eprintln!("case: {} … {}", name(&case), if panic.is_none() { "ok" } else { "FAILED" });
                    let message = panic.map(|panic| panic.downcast::<String>().unwrap_or_default());
                    failed.lock().unwrap().extend(message.map(|message| format!("{}: {message}", name(&case))));
                }
            });
        }
    });
    assert_eq!(failed.into_inner().unwrap(), [""; 0]);
}

pub(super) fn shell(lab: &Lab, command: &str) -> String {
    lab.run(&["exec", NODES[1], "timeout", "90", "sh", "-c", command])
}

pub(super) fn configure(lab: &Lab, configuration: &str) {
    lab.run(&["exec", NODES[1], "cibadmin", "--modify", "-o", "configuration", "--xml-text", configuration]);
}

/// Waits until the cluster is idle under another DC than `lost`.
pub(super) fn wait_until_idle(lab: &Lab, lost: Option<&str>) {
    lab.run(&["exec", NODES[1], "timeout", "90", "sh", "-c", WAIT_UNTIL_IDLE, lost.unwrap_or_default()]);
}

/// The exit code and the JSON of a command on all members.
pub(super) fn hatui(lab: &Lab, arguments: &[&str]) -> (i32, Value) {
    let nodes = lab.nodes.iter().flat_map(|node| ["-n", node]);
    let (code, text) = lab.run_hatui(&arguments.iter().copied().chain(["--json"]).chain(nodes).collect::<Vec<_>>());
    (code, serde_json::from_str(&text).unwrap())
}
