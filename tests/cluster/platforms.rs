//! The real fence agents of Proxmox VE, VMware and Redfish, with the stand-in `tests/lab/platforms.py` behind them.

use std::io::{BufRead as _, BufReader, Read as _};
use std::process::{Child, ChildStdout, Command, Stdio};

use hatui_test_harness::lab::{EMPTY_PAIR_OF_HOST, Lab, NODES};

use crate::own_lab::{hatui, shell, try_all};

const REPOSITORY: &str = env!("CARGO_MANIFEST_DIR");
const UNVERIFIED: &str = "ssl_insecure = 1";
const PASSWORD: &str = "Pl4tform pass!";

/// A pair with an address and without fencing.
struct Site {
    stand_in: Child,
    switchings: BufReader<ChildStdout>,
    lab: Lab,
}

impl Site {
    fn up() -> Self {
        let lab = Lab::up(EMPTY_PAIR_OF_HOST, env!("CARGO_BIN_EXE_hatui"));
        shell(
            &lab,
            "crm_attribute -n stonith-enabled -v false; cibadmin -R -o constraints -X '<constraints/>'
            cibadmin -R -o resources -X '<resources/>'
            crm configure primitive vip IPaddr2 params ip=10.77.0.100 cidr_netmask=24 op monitor interval=10s timeout=40s
            crm configure rsc_defaults resource-stickiness=100; crm_resource --wait",
        );
        let mut command = Command::new(format!("{REPOSITORY}/tests/lab/lab"));
        command.args(["enter", &format!("{REPOSITORY}/tests/lab/platforms.py")]).env("HATUI_LAB_DIR", &lab.directory);
        let mut stand_in = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        let mut switchings = BufReader::new(stand_in.stdout.take().unwrap());
        let mut line = String::new();
        switchings.read_line(&mut line).unwrap();
        assert_eq!(line, "ready\n");
        Self { stand_in, switchings, lab }
    }

    /// Ends the stand-in, and returns what it has switched.
    fn switched(&mut self) -> String {
        self.stand_in.wait().unwrap();
        let mut text = String::new();
        self.switchings.read_to_string(&mut text).unwrap();
        text
    }
}

pub(super) fn vmware_by_the_wizard() {
    let mut site = Site::up();
    let lab = &site.lab;
    let mut terminal = lab.hatui(&["provision", "complete", "-n", NODES[0], "-n", NODES[1]], 80, 24);
    terminal.wait_for("What shall the cluster get?", 90);
    terminal.deliberate_keys("\r");
    terminal.wait_for("Fence by", 30);
    terminal.keys(" vmw");
    terminal.deliberate_keys("\r");
    terminal.wait_for("vsphere.local", 30);
    // Address, user, a wrong password, and any certificate.
    terminal.keys("\t10.77.0.1\t\twrong-one\t\x1b[C");
    terminal.wait_for("accept any", 30);
    terminal.deliberate_keys("\r");
    terminal.wait_for("login to fencing device", 60);
    terminal.keys(&format!("\x1b[A{PASSWORD}"));
    terminal.deliberate_keys("\r");
    // Only the first machine has the name of its node.
    terminal.wait_for("Machine of ha-node-1  ha-node-1", 60);
    terminal.keys("\t\t\t sec");
    terminal.wait_for("second", 30);
    terminal.deliberate_keys("\r");
    terminal.wait_for("Machine of ha-node-2  second", 30);
    terminal.deliberate_keys("\r");
    terminal.wait_for("Type yes to start", 90);
    terminal.deliberate_keys("yes");
    terminal.deliberate_keys("\r");
    terminal.wait_for("The changes are made", 180);
    assert!(!String::from_utf8_lossy(&terminal.bytes()).contains("tform pass"));
    drop(terminal);

    let cib = shell(lab, "cibadmin -Q");
    assert!(cib.contains("fence_vmware_rest") && !cib.contains(PASSWORD), "{cib}");
    assert_eq!(
        shell(lab, "cd /etc/hatui; stat -c %a fence-*1.password; cat fence-*1.password").trim(),
        format!("600\n{PASSWORD}")
    );
    let (code, plan) = hatui(lab, &["provision", "complete", "--dry-run"]);
    assert!(code == 0 && plan["state"] == "done", "{plan:#}");
    lab.expect_gaps();
    shell(lab, "stonith_admin --reboot ha-node-1");
    assert_eq!(site.switched(), "off ha-node-1\non ha-node-1\n");
}

pub(super) fn each_agent_passes_a_drill() {
    let platforms = vec![
        ["fence_pve", "username = 'root@pam'\npve_node_auto = 1\nvmtype = 'qemu'", "plug = 101", "plug = 102"],
        ["fence_vmware_rest", "username = 'admin'\nssl = 1", "plug = 'ha-node-1'", "plug = 'second'"],
        ["fence_redfish", "username = 'admin'", "ipport = 8441", "ipport = 8442"],
    ];
    try_all(
        platforms,
        1,
        |[agent, ..]| (*agent).to_owned(),
        |[agent, options, first, second]| {
            let mut site = Site::up();
            let lab = &site.lab;
            let (secret, answers) = (lab.directory.join("password"), lab.directory.join("answers.toml"));
            for (password, certificate, expected) in
                [("wrong", UNVERIFIED, 2), (PASSWORD, "", 2), (PASSWORD, UNVERIFIED, 0)]
            {
                let text = format!(
                    "node = [{{ name = 'ha-node-1', fence.{first} }}, {{ name = 'ha-node-2', fence.{second} }}]\n[fencing]\nagent = '{agent}'\n\
                 ip = '10.77.0.1'\npassword = 'file:{}'\n{certificate}\n{options}",
                    secret.display()
                );
                std::fs::write(&secret, password).unwrap();
                std::fs::write(&answers, text).unwrap();
                let (code, run) =
                    hatui(lab, &["provision", "complete", "--answers", answers.to_str().unwrap(), "--yes"]);
                assert_eq!(code, expected, "{run:#}");
                assert!(code == 0 || run["result"]["cause"].to_string().contains("test the fence device"), "{run:#}");
            }
            lab.expect_gaps();
            let (code, record) = hatui(
                lab,
                &["drill", "--only", "fence-passive,fence-active", "--client", "none", "--confirm", "hatui-lab"],
            );
            assert_eq!(code, 0, "{record:#}");
            let switched = site.switched();
            assert!(
                switched.contains("off second") && switched.contains("off ha-node-1") && !switched.contains("mail"),
                "{switched}"
            );
        },
    );
}
