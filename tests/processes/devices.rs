//! The state of a fence device and the limits of its platform, by the configuration alone.

use super::recorded::{DB, cib, has_tools, history_of_db, run_on};
use super::scripts::{Home, hatui};

/// A device by its name, node, agent and parameters.
fn device(id: &str, node: &str, agent: &str, parameters: &str) -> String {
    let pairs = pairs(id, &format!("pcmk_host_list={node} {parameters}"));
    format!(r#"<primitive id="{id}" class="stonith" type="{agent}">{pairs}</primitive>"#)
}

fn pairs(id: &str, settings: &str) -> String {
    let pairs = settings.split_whitespace().map(|pair| pair.split_once('=').unwrap());
    let pairs = pairs.map(|(name, value)| format!(r#"<nvpair id="{id}-{name}" name="{name}" value="{value}"/>"#));
    format!(r#"<instance_attributes id="{id}-set">{}</instance_attributes>"#, pairs.collect::<String>())
}

/// The answer to a command, without its line breaks. `attributes`: those of the nodes a and b.
fn answer(home: &Home, devices: &str, [of_a, of_b]: [&str; 2], command: &str) -> (String, i32) {
    let cib = cib(&format!("{DB}{devices}"), [&history_of_db(&[("start", 0)]), ""])
        .replace(r#"value="false""#, r#"value="true""#)
        .replace(r#"<node id="1" uname="a"/>"#, &format!(r#"<node id="1" uname="a">{}</node>"#, pairs("na", of_a)))
        .replace(r#"<node id="2" uname="b"/>"#, &format!(r#"<node id="2" uname="b">{}</node>"#, pairs("nb", of_b)));
    let output = run_on(home, &cib, command);
    (output.out.split_whitespace().collect::<Vec<_>>().join(" "), output.code)
}

const REFUTED: &str = "hatui-refuted-fa=off-while-running:host/103";

#[test]
fn state_follows_the_evidence_for_the_present_plug() {
    if !has_tools() {
        return;
    }
    let home = Home::new("device-states");
    for (agent, parameters, attributes, state) in [
        ("fence_virsh", "ip=host plug=a", ["", ""], "verified"),
        ("fence_vmware_rest", "ip=host plug=a", ["", ""], "not verified"),
        ("fence_vbox", "ip=host plug=a", ["", ""], "not verified"),
        ("fence_rhevm", "ip=host plug=a", ["", ""], "not verified"),
        ("fence_vbox", "ip=host plug=a", ["hatui-verified-fa=host/a", ""], "verified"),
        ("fence_pve", "ip=host port=103", [REFUTED, ""], "refuted"),
        ("fence_pve", "ip=host port=103 password=new", [REFUTED, ""], "refuted"),
        ("fence_pve", "ip=host port=103", [&REFUTED.replace("-fa", "-old"), ""], "refuted"),
        ("fence_pve", "ip=host port=103", ["hatui-refuted-fa=later-word:host/103", ""], "refuted"),
        ("fence_pve", "ip=host port=103 pve_node=pve2 ipport=8006", [REFUTED, ""], "refuted"),
        ("fence_pve", "ipaddr=HOST plug=103 pcmk_host_argument=plug", [REFUTED, ""], "refuted"),
        ("fence_pve", "ip=host pcmk_host_map=a:103", [REFUTED, ""], "refuted"),
        (
            "fence_pve",
            "ip=host port=103 ipport=8006",
            [&format!("{REFUTED} hatui-verified-fa=host/103"), ""],
            "not verified",
        ),
        ("fence_ipmilan", "ip=host ipport=623 plug=7", ["hatui-refuted-fa=not-reset:host/a", ""], "refuted"),
        ("fence_ipmilan", "ip=host ipport=6231", ["hatui-refuted-fa=not-reset:host/6230/a", ""], "not verified"),
        ("fence_pve", "ip=host pcmk_host_map=a:103", ["hatui-verified-fa=host/103", ""], "verified"),
        ("fence_pve", "ip=host pcmk_host_map=a:103 port=101", ["hatui-verified-fa=host/103/101", ""], "not verified"),
        (
            "fence_pve",
            "ip=host pcmk_host_map=a:103 pcmk_host_argument=none",
            ["hatui-verified-fa=host/103", ""],
            "not verified",
        ),
        ("fence_pve", "ip=host plug=103", ["hatui-verified-fa=host/103", ""], "not verified"),
        ("fence_virsh", "ip=host plug=a", [&REFUTED.replace("-fa", "-old"), ""], "not verified"),
        ("fence_pve", "ip=host port=101", [REFUTED, ""], "not verified"),
        ("fence_pve", "ip=other port=103", [REFUTED, ""], "not verified"),
        ("fence_virsh", "ip=other plug=a", [REFUTED, ""], "not verified"),
        ("fence_pve", "ip=host port=103", [&format!("{REFUTED} hatui-verified-fa=host/103"), ""], "verified"),
        ("fence_virsh", "ip=host plug=a", ["", "hatui-refuted-fb=on-after-shutdown:host/b"], "not verified"),
        ("fence_virsh", "ip=host plug=a", ["", "hatui-refuted-fb=on-after-shutdown:host2/b"], "verified"),
        ("fence_virsh", "ip=host plug=a", ["hatui-failed-fa=status:host/a", ""], "verified"),
        ("fence_virsh", "ip=host plug=a", ["hatui-failed-fa=on:host/a", ""], "not verified"),
    ] {
        let devices = device("fa", "a", agent, parameters);
        let (what_if, code) = answer(&home, &devices, attributes, "what-if|node-down|a");
        let found = ["refuted", "not verified"].into_iter().find(|word| what_if.contains(&format!("fa is {word}")));
        assert_eq!(found.unwrap_or("verified"), state, "{agent} {parameters} {attributes:?}: {what_if}");
        assert_eq!(code == 2, state == "refuted", "{what_if}");
        let (status, _) = answer(&home, &devices, attributes, "status");
        assert_eq!(status.starts_with("CRITICAL: cluster: fa is refuted"), state == "refuted", "{status}");
        let is_open = attributes[0].contains("refuted") && !attributes[0].contains("verified");
        assert_eq!(status.contains("[fence-refuted]"), is_open, "{parameters}: {status}");
        assert_eq!(status.contains("[fence-call-failed]"), attributes[0].contains("failed"), "{status}");
    }
}

#[test]
fn two_plugs_are_a_finding_whose_fix_names_the_parameter_of_the_device() {
    if !has_tools() {
        return;
    }
    let home = Home::new("device-calls");
    let unfencing =
        r#"<meta_attributes id="m"><nvpair id="p" name="provides" value="unfencing"/></meta_attributes></primitive>"#;
    for (devices, expected) in [
        (device("fa", "a", "fence_pve", "ip=host plug=101"), "stonith update fa pcmk_host_argument=plug"),
        (device("fa", "a", "fence_pve", "ip=host port=101 pcmk_host_map=a:102"), "stonith update fa port="),
        (device("fa", "a", "fence_pve", "ip=host plug=101 port=102"), "remove the wrong one"),
        (device("fa", "a", "fence_virsh", "ip=host plug=b"), "the plug of each node in pcmk_host_map"),
        (device("fa", "a,b", "fence_pve", "ip=host plug=101"), "the plug of each node in pcmk_host_map"),
        (device("fa", "a", "fence_pve", "ip=host plug=101 pcmk_host_argument=plug"), ""),
        (device("fa", "a", "fence_virsh", "ip=host plug=a"), ""),
        (device("fa", "a", "fence_ipmilan", "ip=host plug=101"), ""),
        (device("fa", "a", "fence_brocade", "ip=host plug=3").replace("</primitive>", unfencing), ""),
    ] {
        let (status, _) = answer(&home, &devices, ["", ""], "status");
        assert_eq!(status.contains("[fence-plug-conflict]"), !expected.is_empty(), "{devices}: {status}");
        assert!(status.contains(expected), "{devices}: {status}");
    }
}

#[test]
fn edit_that_gives_an_agent_two_plugs_needs_its_name() {
    let home = Home::new("device-edits");
    let update =
        |settings: &str| hatui(&home, &format!("run|stonith|update|fence-ha-node-1|{settings}|--yes|--demo|two-nodes"));
    let refused = update("plug=first");
    assert!(refused.code == 2 && refused.err.contains("--confirm wrong-plug:fence-ha-node-1"), "{}", refused.err);
    assert_eq!(update("plug=first|pcmk_host_argument=plug").code, 0);
}

#[test]
fn no_fix_starts_a_refuted_device() {
    if !has_tools() {
        return;
    }
    let home = Home::new("device-fixes");
    let stopped =
        r#"<meta_attributes id="m"><nvpair id="r" name="target-role" value="Stopped"/></meta_attributes></primitive>"#;
    let devices = device("fa", "a", "fence_pve", "ip=host port=103").replace("</primitive>", stopped);
    for command in ["status", "why|fa", "what-if|node-down|a"] {
        let (text, _) = answer(&home, &devices, ["", ""], command);
        assert!(text.contains("resource start fa"), "{text}");
        let (text, _) = answer(&home, &devices, [REFUTED, ""], command);
        assert!(!text.contains("start fa") && !text.contains("-d target-role"), "{text}");
        assert!(text.contains("correct the plug or address of fa"), "{text}");
    }
}

#[test]
fn what_if_names_the_limits_that_apply_and_keeps_its_exit_code() {
    const LIMITS: [&str; 6] =
        ["host fails", "BMC loses", "resumes it", "the name of", "refuses to start", "stays pending"];
    if !has_tools() {
        return;
    }
    let home = Home::new("device-limits");
    let sbd = device("sbd", "a", "fence_sbd", "");
    let elsewhere = device("fb", "b", "fence_virsh", "ip=other");
    let mut codes = Vec::new();
    for (agent, parameters, other, expected) in [
        ("fence_pve", "port=101", "", "host fails, resumes it, stays pending"),
        ("fence_pve", "port=101 disable_timeout=0", "", "host fails, resumes it"),
        ("fence_pve", "port=101", &sbd, "resumes it"),
        ("fence_ipmilan", "disable_timeout=0", "", "BMC loses"),
        ("fence_redfish", "pcmk_reboot_action=off", "", "BMC loses"),
        ("fence_vmware_rest", "disable_timeout=0", "", "host fails, resumes it, the name of, refuses to start"),
        ("fence_vbox", "disable_timeout=0", "", "resumes it, the name of"),
        ("fence_virsh", "disable_timeout=0 identity_file=/etc/hatui/fence_key", "", ""),
        ("fence_virsh", "disable_timeout=0", &elsewhere, "host fails, resumes it"),
    ] {
        let devices = device("fa", "a", agent, &format!("ip=host {parameters}")) + other;
        let (text, code) = answer(&home, &devices, ["", ""], "what-if|node-down|a");
        let named: Vec<&str> = LIMITS.into_iter().filter(|limit| text.contains(limit)).collect();
        assert_eq!(named.join(", "), expected, "{agent} {parameters}: {text}");
        codes.push(code);
    }
    assert!(codes.iter().all(|code| *code == codes[0]), "{codes:?}");
}
