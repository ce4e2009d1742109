//! The completed machines as a running cluster. Simulated machines have no scheduler and no fencer, so the simulated cluster takes over.

use std::fmt::Write as _;

use hatui_sim::Scenario;
use hatui_sim::machines::SimulatedMachines;

use super::{COROSYNC, machines};

const TIMES: &str = "token_ms = 3000\nconsensus_ms = 3600\nboot_seconds = 25\nfence_retry_seconds = 20\n";

const DISK: &str = "minor = 0\nport = 7788\nbacking = '/dev/vdb'\nsize_kib = 4_194_304\nrate_kib = 200_000\nwrites_kib = 1024\n\
                    activity_log_kib = 65_536\n";

/// The scenario with the configuration, the quorum and the DRBD policy that the completion has written.
pub(super) fn scenario(world: &mut SimulatedMachines, volume: &str) -> Scenario {
    let nodes = machines(world);
    let cib = nodes[0].cib.as_deref().unwrap();
    let document = roxmltree::Document::parse(cib).unwrap();
    let configuration = document.descendants().find(|one| one.has_tag_name("configuration")).unwrap();
    let has_two_node = nodes[0].text(COROSYNC).unwrap().contains("two_node: 1");
    let mut text = format!(
        "about = 'A completed pair'\ntwo_node = {has_two_node}\n{TIMES}configuration = '''{}'''\n[fails_with]\n[takes_ms]\n",
        &cib[configuration.range()]
    );
    for (node, (number, address)) in nodes.iter().zip([(1, "192.168.122.220"), (2, "192.168.122.222")]) {
        let (name, uuid) = (&node.name, format!("6f1c52e0-7d3a-4b8e-9c41-00000000000{number}"));
        let _ = writeln!(
            text,
            "[[node]]\nname = '{name}'\naddresses = ['{address}']\nreplication = '{address}'\nuuid = '{uuid}'"
        );
    }
    for device in configuration.descendants().filter(|one| one.attribute("class") == Some("stonith")) {
        let value = |name| device.descendants().find(|pair| pair.attribute("name") == Some(name))?.attribute("value");
        let delay: u64 = value("pcmk_delay_base").map_or(0, |delay| delay.trim_end_matches('s').parse().unwrap());
        let (id, target) = (device.attribute("id").unwrap(), value("pcmk_host_list").unwrap());
        let _ = writeln!(
            text,
            "[[fence]]\ndevice = '{id}'\ntarget = '{target}'\ntakes_ms = 2000\ndelay_ms = {}",
            delay * 1000
        );
    }
    let has_handlers = nodes[0].text(&format!("/etc/drbd.d/{volume}.res")).unwrap().contains("resource-and-stonith");
    let policy = if has_handlers { "resource-and-stonith" } else { "dont-care" };
    let _ =
        write!(text, "[[drbd]]\nname = '{volume}'\nnodes = ['ha-node-1', 'ha-node-2']\nfencing = '{policy}'\n{DISK}");
    Scenario::from_toml(&text).unwrap()
}
