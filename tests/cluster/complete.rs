//! `hatui provision complete` on the clusters that public guides leave (`tests/lab/guides`).

use std::process::Command;

use hatui_test_harness::lab::{EMPTY_PAIR, Lab, NODES, RECORDS_PAIR};
use serde_json::Value;

use crate::own_lab::{hatui, shell, try_all};

const ANSWERS: &str = "changes.corosync = true\nfencing.agent = 'fence_hatuilab'\n";

fn made_by(guide: &str) -> Lab {
    let lab = Lab::up(if guide.ends_with("plain") { EMPTY_PAIR } else { RECORDS_PAIR }, env!("CARGO_BIN_EXE_hatui"));
    let mut script = Command::new(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/lab/guides"));
    let output = script.arg(guide).env("HATUI_LAB_DIR", &lab.directory).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    lab
}

fn complete(lab: &Lab, answers: &str, option: &str) -> (i32, Value) {
    let file = lab.directory.join("answers.toml");
    std::fs::write(&file, answers).unwrap();
    hatui(lab, &["provision", "complete", "--answers", file.to_str().unwrap(), option])
}

fn assert_completed(lab: &Lab, answers: &str) {
    let (code, run) = complete(lab, answers, "--yes");
    assert!(code == 0 && run["result"]["state"] == "done", "{:#}{:#}", run["result"], run["checks"]);
    let (code, again) = complete(lab, answers, "--dry-run");
    assert!(code == 0 && again["state"] == "done", "{again:#}");
    assert_eq!(lab.fencings(), 0);
}

pub(super) fn classic_tutorial() {
    let lab = &made_by("classic");
    let answers = format!("{ANSWERS}[[service]]\nvolume = 'store'\naddress = '10.77.0.100/24'");
    // What owners have besides: a copy that DRBD ignores, files for root alone, Latin-1, a link in fstab, and a server without a monitor.
    let habits = r#"cd /etc; cp drbd.d/store.res drbd.d/store.conf; ln -s /mnt/store /srv/shop
        printf '# f\374r den Shop\n/dev/drbd0 /srv/shop ext4 defaults 0 0\n' >>fstab
        sed -i 's/^quorum {/# sp\xe4ter\n&\n  wait_for_all: 0/' corosync/corosync.conf; chmod 600 fstab corosync/corosync.conf
        printf '#!/bin/sh\ncase $1 in start) touch /run/ledger ;; stop) rm -f /run/ledger ;; status) [ -e /run/ledger ] || exit 3 ;; esac\n' >init.d/ledger
        chmod 755 init.d/ledger"#;
    for node in &NODES[..2] {
        lab.run(&["exec", node, "sh", "-ec", habits]);
    }
    let files = "cd /etc; cat corosync/corosync.conf$0 drbd.d/store.res$0 fstab$0 | sha256sum";
    let originals = lab.run(&["exec", NODES[0], "sh", "-c", files, ""]);
    let own = "crm configure property stonith-enabled=false
        crm configure primitive ShopIP IPaddr2 params ip=10.77.0.100 cidr_netmask=24
        cibadmin -C -o resources -X '<primitive id=\"ledger\" class=\"lsb\" type=\"ledger\"/>'; crm_resource --wait";
    shell(lab, own);
    lab.run(&["exec", NODES[0], "sh", "-c", "setsid tail -f /mnt/store/file >/dev/null 2>&1 </dev/null &"]);
    for (wrong, cause) in
        [("[[service]]\nvolume = 'stor'", "no mounted DRBD resource"), ("changes.fence = true", "fencing")]
    {
        let (code, plan) = complete(lab, wrong, "--yes");
        assert!(code == 64 && plan["error"]["why"].to_string().contains(cause), "{plan:#}");
    }
    assert_eq!(hatui(lab, &["provision", "complete", "--yes", "--read-only"]).0, 64);
    assert_eq!(complete(lab, &answers.replace(".100/", ".0/"), "--yes").0, 2);
    let file = lab.directory.join("unknown-plug.toml");
    let plugs = "node = [{ name = 'ha-node-1', fence.plug = 7 }, { name = 'ha-node-2', fence.plug = 8 }]";
    std::fs::write(&file, format!("{ANSWERS}{plugs}")).unwrap();
    let (code, text) = lab.run_hatui(&[
        "provision",
        "complete",
        "--answers",
        file.to_str().unwrap(),
        "--yes",
        "-n",
        &NODES[..2].join(","),
    ]);
    assert!(code == 2 && text.contains("the cluster is unchanged") && !text.contains("stonith delete"), "{text}");
    let (code, plan) = complete(lab, &answers, "--dry-run");
    assert!(code == 1 && plan["checks"].to_string().contains("kills what uses /mnt/store"), "{plan:#}");
    assert_completed(lab, &answers);
    assert!(shell(lab, "cibadmin -Q -o constraints").contains("ShopIP-with-store-fs"));

    // The lab's file system loses its files with an unmount.
    assert_eq!(lab.run(&["exec", NODES[0], "cat", "/mnt/store/file"]).trim(), "by-hand");
    assert_eq!(lab.run(&["exec", NODES[0], "sh", "-c", files, ".before-hatui"]), originals);
    let result =
        shell(lab, "drbdadm dump store; cat -v /etc/fstab /etc/corosync/corosync.conf; cibadmin -Q -o resources");
    for part in
        ["fence-peer", "fM-|r den Shop\n# Pacemaker mounts this", "spM-dter", "wait_for_all: 1", "ledger-monitor-30s"]
    {
        assert!(result.contains(part), "{part}\n{result}");
    }
    assert!(shell(lab, "drbdsetup show").contains("resource-and-stonith"));
    let (code, status) = hatui(lab, &["status", "--wait", "120"]);
    assert_eq!(code, 0, "{:#}", status["findings"]);
}

pub(super) fn guides_pass_a_drill() {
    let guides = vec!["classic", "crmsh-plain", "pcs-plain", "crmsh-drbd", "pcs-drbd"];
    try_all(guides, 2, ToString::to_string, |guide| {
        let lab = &made_by(guide);
        let plugs =
            "node = [{ name = 'left', fence.plug = 'ha-node-1' }, { name = 'right', fence.plug = 'ha-node-2' }]";
        assert_completed(lab, &format!("{ANSWERS}{}", if *guide == "crmsh-plain" { plugs } else { "" }));
        let mut drill = vec!["drill", "--only", "move,fence-active,power", "--confirm", "hatui-lab"];
        // Only the resource that depends on all others takes them along in a move.
        match *guide {
            "classic" => drill.push("store-group"),
            "crmsh-drbd" => drill.push("mount_res"),
            "pcs-drbd" => drill.extend(["Shop", "--client", "http://10.77.0.100/"]),
            _ => drill.extend(["--client", "http://10.77.0.100/"]),
        }
        let (code, record) = hatui(lab, &drill);
        assert!(code == 0 && lab.fencings() > 0, "{record:#}");
    });
}

/// A device that does not answer, and a fencing that Pacemaker would begin at once, leave fencing disabled.
pub(super) fn harm_is_refused() {
    let lab = &Lab::up(EMPTY_PAIR, env!("CARGO_BIN_EXE_hatui"));
    let assert_fails = |cause: &str| {
        let (code, run) = complete(lab, "", "--yes");
        assert!(code == 2 && run["result"]["cause"].to_string().contains(cause), "{run:#}");
        assert!(!run.to_string().contains("lab-fence-password"));
        assert_eq!(shell(lab, "crm_attribute -q -n stonith-enabled").trim(), "false");
    };
    shell(
        lab,
        "crm_attribute -n stonith-enabled -v false; crm_resource -r fence-2 -p pcmk_host_argument -v plug
        crm_resource -r fence-2 -p plug -v nobody",
    );
    assert_fails("does not report its node as on");

    shell(
        lab,
        "crm_resource -r fence-2 -p plug -v ha-node-2; crm configure primitive app ocf:lab:Faulty; crm_resource -r app -B -N ha-node-1
        crm_resource --wait; echo 1 >/run/Faulty-app.stop; crm_resource -r app --meta -p target-role -v Stopped; crm_resource --wait",
    );
    assert_fails("fence ha-node-2");

    shell(lab, "rm /run/Faulty-app.stop; crm_resource --cleanup; crm_resource --wait");
    assert_completed(lab, "");
}
