//! Compares hatui with `crm_mon`: the state of every node and resource must be the same.
//!
//! The XML is read with a different parser than hatui's; the texts are built as in the text output of `crm_mon`.

use std::time::{Duration, Instant};

use hatui_test_harness::lab::Lab;
use hatui_test_harness::screen::{Instance, instances, node_row};
use hatui_test_harness::terminal::Terminal;

/// The output of `crm_mon`.
struct CrmMonStatus {
    /// Each node, with the start of its row.
    nodes: Vec<(String, String)>,
    resources: Vec<Instance>,
}

fn has_flag(node: roxmltree::Node<'_, '_>, flag: &str) -> bool {
    node.attribute(flag) == Some("true")
}

/// The state of a node, decided in the same order as in `crm_mon`.
fn state(node: roxmltree::Node<'_, '_>) -> &'static str {
    let up = has_flag(node, "online");
    match () {
        () if has_flag(node, "unclean") && up => "UNCLEAN (online)",
        () if has_flag(node, "unclean") && has_flag(node, "pending") => "UNCLEAN (pending)",
        () if has_flag(node, "unclean") => "UNCLEAN (offline)",
        () if has_flag(node, "pending") => "pending",
        () if has_flag(node, "standby_onfail") && up => "standby (on-fail)",
        () if has_flag(node, "standby") && up => "standby",
        () if has_flag(node, "standby") => "OFFLINE (standby)",
        () if has_flag(node, "maintenance") && up => "maintenance",
        () if has_flag(node, "maintenance") => "OFFLINE (maintenance)",
        () if up => "online",
        () => "OFFLINE",
    }
}

impl CrmMonStatus {
    fn read(lab: &Lab, source: &str) -> Self {
        let text = lab.run(&["exec", source, "crm_mon", "-1", "--output-as=xml", "-r"]);
        let document = roxmltree::Document::parse(&text).unwrap();
        let dc = document.descendants().find(|node| node.has_tag_name("current_dc"));
        let dc = dc.and_then(|dc| dc.attribute("name")).unwrap_or_default();
        let list = document.descendants().find(|node| node.has_tag_name("nodes")).unwrap();
        let members: Vec<_> = list.children().filter(|node| node.has_tag_name("node")).collect();
        let nodes = members.iter().map(|node| {
            let name = node.attribute("name").unwrap();
            let number = if has_flag(*node, "unclean") { "?" } else { node.attribute("resources_running").unwrap() };
            let dc = if name == dc { " DC" } else { "" };
            (name.to_owned(), format!("{name} {}{dc} {number} res ", state(*node)))
        });
        let nodes: Vec<_> = nodes.collect();
        let is_lost = |name: &str| {
            members.iter().any(|node| {
                node.attribute("name") == Some(name) && (has_flag(*node, "unclean") || !has_flag(*node, "online"))
            })
        };
        let list = document.descendants().filter(|node| node.has_tag_name("resource"));
        let resources = list.map(|resource| {
            // A fence device can be reported on two nodes while one of them is lost.
            let on = resource.children().filter(|node| node.has_tag_name("node"));
            let on: Vec<&str> = on.filter_map(|node| node.attribute("name")).collect();
            let status = if has_flag(resource, "failed") { "FAILED" } else { resource.attribute("role").unwrap() };
            Instance {
                id: resource.attribute("id").unwrap().to_owned(),
                state: status.to_owned(),
                uncertain: status != "FAILED" && on.iter().any(|node| is_lost(node)),
                node: on.first().map(|node| (*node).to_owned()),
            }
        });
        let mut resources: Vec<Instance> = resources.collect();
        resources.sort();
        Self { nodes, resources }
    }

    /// The differences between the screen and `crm_mon`.
    fn differences(&self, screen: &str) -> Vec<String> {
        let mut differences = Vec::new();
        for (name, prefix) in &self.nodes {
            let shown = node_row(screen, name).unwrap_or_default();
            // A long text about the connection hides the number of resources.
            let short = prefix.trim_end_matches(" res ").rsplit_once(' ').map_or(prefix.as_str(), |(start, _)| start);
            let wanted = if shown.contains(" res ") { prefix.as_str() } else { short };
            if !shown.starts_with(wanted) {
                differences.push(format!("crm_mon: {prefix:?}, hatui: {shown:?}"));
            }
        }
        let names: Vec<String> = self.nodes.iter().map(|(name, _)| name.clone()).collect();
        let mut ids: Vec<String> = self.resources.iter().map(|resource| resource.id.clone()).collect();
        ids.dedup();
        let shown = instances(screen, &ids, &names);
        differences.extend(
            self.resources.iter().filter(|one| !shown.contains(one)).map(|one| format!("only crm_mon: {one:?}")),
        );
        differences
            .extend(shown.iter().filter(|one| !self.resources.contains(one)).map(|one| format!("only hatui: {one:?}")));
        if differences.is_empty() && shown.len() != self.resources.len() {
            differences.push(format!("{} instances by crm_mon, {} by hatui", self.resources.len(), shown.len()));
        }
        differences
    }
}

/// Waits until hatui shows the same as `crm_mon` on the source, and both contain `wanted`.
///
/// While the cluster changes, both outputs are of different times: the comparison is repeated until they agree.
pub(super) fn wait_for_agreement(lab: &Lab, terminal: &Terminal, source: &str, wanted: &str) {
    let start = Instant::now();
    let mut last = format!("crm_mon never told {wanted:?}");
    loop {
        let reported = CrmMonStatus::read(lab, source);
        let has_wanted = reported.nodes.iter().any(|(_, prefix)| prefix.contains(wanted))
            || reported
                .resources
                .iter()
                .any(|one| format!("{} {} {}", one.id, one.state, one.node.as_deref().unwrap_or("-")).contains(wanted));
        let mut differences = reported.differences(&terminal.screen());
        // The screen needs a moment: it is read again before `crm_mon` runs again.
        let compared_at = Instant::now();
        while !differences.is_empty() && compared_at.elapsed() < Duration::from_millis(1500) {
            std::thread::sleep(Duration::from_millis(50));
            differences = reported.differences(&terminal.screen());
        }
        if has_wanted && differences.is_empty() {
            return;
        }
        if has_wanted {
            last = differences.join("\n");
        }
        assert!(
            start.elapsed() < Duration::from_secs(40),
            "hatui and crm_mon on {source} differ, expected {wanted:?}:\n{last}"
        );
    }
}
