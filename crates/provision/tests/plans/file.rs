//! Values in the cluster file: their forms, and the mistakes in them.

use hatui_provision::draft::{Draft, FencingDraft};
use hatui_provision::spec::Spec;
use hatui_provision::{EXAMPLE, Level, plan};

use crate::support::fixtures::{EXISTING, blank, facts};

/// The errors in the example file after a change.
fn errors_after(change: impl Fn(&mut Draft)) -> String {
    let mut draft = Draft::parse(EXAMPLE).unwrap();
    change(&mut draft);
    let errors = Spec::of(&draft).err().unwrap_or_default();
    errors.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n")
}

#[test]
fn a_volume_does_not_hide_files_of_the_system() {
    let mount = |path: &str| errors_after(|draft| path.clone_into(&mut draft.volumes[0].mount));
    for path in
        ["/", "/etc", "/usr", "/var", "/var/lib", "/home", "/root", "/boot/efi", "/dev/shm", "/run/x", "/tmp", "/srv"]
    {
        assert!(mount(path).contains("would hide files of the system"), "{path}: {}", mount(path));
    }
    for path in ["/srv/store", "/data", "/mnt", "/var/www", "/var/lib/mysql", "/home/shared", "/etcetera"] {
        assert_eq!(mount(path), "", "{path}");
    }
}

#[test]
fn each_node_has_its_own_fence_device() {
    let with = |agent: &str, fence: [&[(&str, &str)]; 2]| {
        errors_after(|draft| {
            let agent = agent.to_owned();
            draft.fencing = Some(FencingDraft { agent, ..FencingDraft::default() });
            for (node, fence) in draft.nodes.iter_mut().zip(fence) {
                node.fence = fence.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect();
            }
        })
    };
    let [one, other] = [("ip", "10.0.0.11"), ("ip", "10.0.0.12")];
    assert!(
        with("fence_ipmilan", [&[one], &[one]])
            .starts_with("ha-node-2: fence.ip: two nodes have the same fence device")
    );
    assert!(with("fence_apc", [&[one, ("plug", "1")], &[one, ("plug", "1")]]).contains("same fence device"));
    assert_eq!(with("fence_ipmilan", [&[one], &[other]]), "");
    assert_eq!(with("fence_ipmilan", [&[one], &[]]), "ha-node-2: fence.ip: missing: other nodes have one");
    assert_eq!(with("fence_apc", [&[one, ("plug", "1")], &[one, ("plug", "2")]]), "");
    // The agent gets the name of the node as its plug.
    assert_eq!(with("fence_vmware_rest", [&[one], &[one]]), "");
}

#[test]
fn invalid_value_error_names_node_and_reason() {
    let address = |text: &str| errors_after(|draft| text.clone_into(&mut draft.nodes[1].address));
    assert_eq!(
        address("10.0.0.300"),
        "ha-node-2: address: `10.0.0.300`: not an IP address: write for example `192.168.122.220`"
    );
    assert_eq!(address(""), "ha-node-2: address: missing: an IP address");
    let size = |text: &str| errors_after(|draft| draft.volumes[0].size = Some(text.to_owned()));
    assert_eq!(size("4"), "volume.0.size: `4`: unit missing: write for example `4 GiB`");
    assert_eq!(size("big"), "volume.0.size: `big`: not a size: write for example `4 GiB`");
}

#[test]
fn each_example_of_the_documentation_is_valid() {
    let pages =
        [include_str!("../../../../docs/guide/grow.md"), include_str!("../../../../docs/reference/provision.md")];
    let blocks = pages.iter().flat_map(|page| page.split("```toml\n").skip(1));
    let texts: Vec<_> = blocks.filter_map(|block| block.split("```").next()).collect();
    assert!(texts.len() > 3);
    for text in texts {
        Spec::parse(&format!("{}{text}", hatui_provision::EXAMPLE)).unwrap();
    }
}

#[test]
fn a_parameter_that_defeats_fencing_is_refused() {
    let with = |line: &str| {
        let errors = Spec::parse(&format!("{EXAMPLE}\n[fencing]\nagent = 'fence_ipmilan'\n{line}")).err();
        errors.iter().flatten().map(ToString::to_string).collect::<String>()
    };
    for (line, why) in [
        ("pcmk_host_list = 'ha-node-1 ha-node-2'", "fencing.pcmk_host_list: could fence the wrong node"),
        ("action = 'off'", "fencing.action: Pacemaker sets the action"),
        ("pcmk_reboot_action = 'monitor'", "would not stop the node"),
        ("pasword = 'hunter2'", "a secret does not belong into this file"),
        ("delay = 1.5", "delay: write a text in quotes"),
    ] {
        assert!(with(line).contains(why), "{line}: {}", with(line));
    }
    assert_eq!(with("pcmk_reboot_action = 'off'"), "");
    assert_eq!(with("hexadecimal_kg = '00ff'"), "", "release 0.2.0 accepted it");
}

#[test]
fn numbers_and_switches_of_a_fence_agent_need_no_quotes() {
    let file = |one: &str| {
        let pdu = format!("[[fence]]\nname = 'pdu'\nagent = 'fence_apc'\nssh = {one}\nnode.a = {{ plug = {one} }}");
        let node = format!("[[node]]\nname = 'a'\naddress = '10.0.0.1'\nfence.plug = {one}");
        Draft::parse(&format!("name = 'c'\n[fencing]\nagent = 'fence_ipmilan'\nlanplus = {one}\n{pdu}\n{node}"))
            .unwrap()
    };
    assert_eq!([file("1"), file("true")], [file("'1'"), file("'1'")]);
}

/// The refusals of the plan for blank machines, after a change of their file.
fn refusals_after(change: impl Fn(&mut Draft)) -> String {
    let mut draft = Draft::parse(EXISTING).unwrap();
    change(&mut draft);
    let spec = Spec::of(&draft).unwrap();
    let plan = plan(&spec, &facts([blank(&spec, 0), blank(&spec, 1)]));
    let refusals = plan.checks.iter().filter(|check| check.level == Level::Refused);
    refusals.map(|check| check.what.clone()).collect::<Vec<_>>().join("\n")
}

#[test]
fn names_with_another_meaning_for_drbd_are_refused() {
    let volume = |name: &str| refusals_after(|draft| name.clone_into(&mut draft.volumes[0].name));
    assert_eq!(volume("all"), "name `all`: drbdadm reads it as all resources of the node; choose another name");
    assert!(volume("minor-1").contains("the device with that minor number"));
    assert!(volume("disk").contains("a keyword"));
    assert!(refusals_after(|draft| "net".clone_into(&mut draft.nodes[0].name)).contains("a keyword"));
    for name in ["All", "all-data", "minor-data", "drbd0", "data"] {
        assert_eq!(volume(name), "", "{name}");
    }
}

#[test]
fn volume_for_which_a_machine_has_no_disk_is_refused_with_the_limit() {
    let with_volumes = |count: usize| {
        refusals_after(|draft| {
            *draft = Draft::parse(hatui_provision::EXAMPLE).unwrap();
            for number in draft.volumes.len()..count {
                let mut volume = draft.volumes[0].clone();
                (volume.name, volume.mount) = (format!("v{number}"), format!("/srv/v{number}"));
                draft.volumes.push(volume);
            }
        })
    };
    assert!(!with_volumes(24).contains("data disks"));
    assert!(with_volumes(25).contains("at most 24 data disks"));
}

#[test]
fn values_that_cannot_work_are_refused() {
    let text = |text: &str| Some(text.to_owned());
    let size = |size: &str| refusals_after(|draft| draft.volumes[0].size = text(size));
    assert!(size("4.000 MB").contains("decimal point") && size("4 MB").contains("too small"));
    for address in ["127.0.0.1/8", "224.0.0.1/24", "192.168.122.0/24", "192.168.122.255/24"] {
        assert!(refusals_after(|draft| draft.services[0].address = text(address)).contains(address), "{address}");
    }
    for unit in ["ssh", "sshd.service", "corosync", "pacemaker.service", "systemd-networkd"] {
        let refusal = refusals_after(|draft| draft.services[0].units = vec![unit.to_owned()]);
        assert!(refusal.contains("each node needs this unit"), "{unit}: {refusal}");
    }
    assert!(
        refusals_after(|draft| "/var/lib/pacemaker".clone_into(&mut draft.volumes[0].mount)).contains("its own files")
    );
    assert!(refusals_after(|draft| "HA-NODE-1".clone_into(&mut draft.nodes[1].name)).contains("case does not count"));
}

#[test]
fn usual_forms_of_values_mean_the_same() {
    let file = |[address, user, size, filesystem, units, timeout, token]: [&str; 7]| {
        Spec::parse(&format!(
            "name = 'c'\n[[node]]\nname = 'a'\naddress = {address}\nuser = {user}\n[[node]]\nname = 'b'\naddress = '10.0.0.2'\n\
             [[volume]]\nname = 'v'\nmount = '/srv/v'\nsize = {size}\nfilesystem = {filesystem}\n\
             [[service]]\nunits = {units}\ntimeout = {timeout}\n[corosync]\ntoken = {token}"
        ))
        .unwrap()
    };
    let plain = file(["'10.0.0.1'", "'first.last'", "'4 GiB'", "'xfs'", "['nginx.service']", "90", "3000"]);
    assert_eq!(file(["'10.0.0.1/24'", "'first.last'", "'4Gi'", "'XFS'", "['nginx']", "'90s'", "'3s'"]), plain);
    assert_eq!(file(["'10.0.0.1'", "'first.last'", "'4096m'", "'Xfs'", "'nginx'", "'1min 30s'", "'3000'"]), plain);
}

#[test]
fn mistake_is_marked_in_its_line_and_a_password_is_not() {
    let error = |text: &str| Draft::parse(text).unwrap_err().why;
    let unknown = error("name = 'c'\n[[volume]]\nname = 'v'\nmount = '/v'\nfilesytem = 'xfs'");
    assert!(unknown.contains("cluster.toml:5:1") && unknown.contains("did you mean `filesystem`"), "{unknown}");
    let mistyped = error("fencing = 'fence_ipmilan'\n[corosync]\ntoken = 'soon'");
    assert!(mistyped.contains("^^^^^^") && !mistyped.contains("u32") && !mistyped.contains("struct"), "{mistyped}");
    for line in ["password = hunter2", "password = 'hunter2", "pasword = hunter2", "node = { passwd = hunter2 }"] {
        let error = error(&format!("[fencing]\nagent = 'fence_ipmilan'\n{line}"));
        assert!(error.contains("cluster.toml:3:") && !error.contains("hunter"), "{error}");
    }
}

#[test]
fn long_line_and_long_list_get_a_short_error() {
    let nodes = "[[node]]\nname = 'a'\naddress = '10.0.0.1'\n".repeat(3000);
    assert!(Draft::parse(&nodes).unwrap_err().why.contains("256"));
    for text in [format!("name = {}", "x".repeat(400_000)), format!("{} = 1", "x".repeat(400_000))] {
        assert!(Draft::parse(&text).unwrap_err().why.len() < 2000);
    }
}

#[test]
fn only_the_table_that_adopt_fills_has_more_than_256_keys() {
    let table = |header: &str, count: usize| {
        let keys: Vec<_> = (0..count).map(|number| format!("key{number} = 'a'")).collect();
        Draft::parse(&format!("{header}\n{}", keys.join("\n")))
    };
    let fencing = "[fencing]\nagent = 'fence_ipmilan'";
    assert!(table(fencing, 255).is_ok() && table("[other]", 300).is_ok());
    assert!(table(fencing, 256).unwrap_err().why.contains("257 items, but at most 256"));
}
