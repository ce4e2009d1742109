//! Handmade records of the nodes a and b. Their times are seconds after 03:00 UTC.

use std::fmt::Write;

use serde_json::Value;

use super::{Home, hatui};

/// 2025-05-01 03:00:00 UTC.
pub(super) const START: i64 = 1_746_068_400;

pub(super) struct HandmadeRecords(pub(super) Home);

impl HandmadeRecords {
    /// Each line is `SECOND NODE TEXT`. The text is a line of DRBD, `TASK RESOURCE RESULT`, or `PROGRAM[PID]: MESSAGE`.
    /// The logs of the named nodes reach from 0 to 1000.
    pub(super) fn new(name: &str, nodes: &[&str], lines: &str) -> Self {
        let home = Home::new(name);
        for node in nodes {
            let mut log = String::new();
            for line in format!("0 {node} cron[1]: first\n{lines}\n1000 {node} cron[1]: last").lines() {
                let [second, host, text] = line.trim().splitn(3, ' ').collect::<Vec<_>>()[..] else { continue };
                let at = jiff::Timestamp::new(START + second.parse::<i64>().unwrap(), 1000).unwrap();
                if host == *node {
                    writeln!(log, "{at} {node} {}", message(node, text)).unwrap();
                }
            }
            let folder = home.0.join("records").join(node);
            std::fs::create_dir_all(&folder).unwrap();
            std::fs::write(folder.join("journal.log"), log).unwrap();
        }
        Self(home)
    }

    /// Adds a scheduler input of a, without operations.
    pub(super) fn with_input(self, second: i64, resources: &str) -> Self {
        let cib = format!(
            "<cib epoch='{second}' dc-uuid='1' execution-date='{}'><configuration><crm_config><cluster_property_set id='o'>\
             <nvpair id='n' name='cluster-name' value='shop'/></cluster_property_set></crm_config><nodes><node id='1' uname='a'/>\
             <node id='2' uname='b'/></nodes><resources>{resources}</resources><constraints/></configuration>\
             <status><node_state id='1' uname='a'/></status></cib>",
            START + second
        );
        std::fs::write(self.0.0.join(format!("records/a/pe-input-{second}")), cib).unwrap();
        self
    }

    /// The history of the first seconds.
    pub(super) fn history(&self, seconds: i64) -> Value {
        let period = format!("--since|@{START}|--until|@{}", START + seconds);
        let output = hatui(&self.0, &format!("history|--json|{period}|--from|{}/records", self.0.0.display()));
        assert_eq!(output.code, 0, "{}", output.err);
        output.json()
    }
}

/// A resource in a bundle is `RESOURCE@GUEST`.
fn message(node: &str, text: &str) -> String {
    match text.splitn(3, ' ').collect::<Vec<_>>()[..] {
        ["drbd" | "block", ..] => format!("kernel: {text}"),
        [task, resource, result] if !task.contains('[') => {
            let (resource, node) = resource.split_once('@').unwrap_or((resource, node));
            format!("pacemaker-controld[1]: notice: Result of {task} operation for {resource} on {node}: {result}")
        }
        _ => text.to_owned(),
    }
}

/// All downtimes, each as `SERVICE KIND SECONDS`.
pub(super) fn downtimes(history: &Value) -> Vec<String> {
    let all =
        history["incidents"].as_array().unwrap().iter().flat_map(|incident| incident["downtimes"].as_array().unwrap());
    all.map(|down| {
        let seconds = down["likeliest_ms"].as_u64().map_or("open".to_owned(), |ms| ((ms + 100) / 1000).to_string());
        format!("{} {} {seconds}", down["service"].as_str().unwrap(), down["kind"].as_str().unwrap())
    })
    .collect()
}
