//! A cluster with records on DRBD, and what an operator does to it. The first two nodes have the copies.

use hatui_test_harness::lab::{Kind, Lab};
use hatui_test_harness::wait_until;

pub(super) const FIRST: &str = "ha-node-1";
pub(super) const SECOND: &str = "ha-node-2";
pub(super) const THIRD: &str = "ha-node-3";

/// What a command of hatui has returned.
pub(super) struct Answer {
    code: i32,
    /// Its warnings and its result, in one line, since hatui breaks long ones.
    text: String,
}

impl Answer {
    #[track_caller]
    pub(super) fn exits_with(&self, codes: &[i32]) -> &Self {
        assert!(codes.contains(&self.code), "exit {}, not {codes:?}: {}", self.code, self.text);
        self
    }

    #[track_caller]
    pub(super) fn says(&self, phrase: &str) -> &Self {
        assert!(self.text.contains(phrase), "no {phrase:?} in: {}", self.text);
        self
    }

    #[track_caller]
    pub(super) fn succeeds(&self) -> &Self {
        self.exits_with(&[0])
    }

    #[track_caller]
    pub(super) fn refuses(&self, reason: &str) -> &Self {
        self.exits_with(&[2]).says(reason)
    }
}

pub(super) struct Site {
    pub(super) lab: Lab,
}

impl Site {
    /// Both copies have the record `before`. The stack does not start at boot, and a fenced node stays off.
    pub(super) fn new(kind: Kind) -> Self {
        let site = Self { lab: Lab::up(kind, env!("CARGO_BIN_EXE_hatui")) };
        for node in site.lab.nodes {
            site.shell(node, "systemctl disable corosync corosync-qdevice pacemaker");
            site.lab.run(&["fence-fault", node, "noboot"]);
        }
        site.write(site.wait_for_service(), "before");
        site
    }

    pub(super) fn shell(&self, node: &str, command: &str) -> String {
        self.lab.run(&["exec", node, "timeout", "90", "sh", "-ec", command])
    }

    pub(super) fn holds(&self, node: &str, command: &str) -> bool {
        self.lab.output(&["exec", node, "timeout", "90", "sh", "-ec", command]).status.success()
    }

    pub(super) fn hatui(&self, arguments: &[&str]) -> Answer {
        let nodes = self.lab.nodes.join(",");
        // On a busy host, the first status can take longer than hatui waits by default.
        let arguments = [arguments, &["--wait", "60", "-n", &nodes]].concat();
        let output = self.lab.hatui_output(&self.lab.ssh_config(), &arguments);
        let code = output.status.code().unwrap_or(-1);
        let text = String::from_utf8([output.stderr, output.stdout].concat()).unwrap();
        Answer { code, text: text.split_whitespace().collect::<Vec<_>>().join(" ") }
    }

    pub(super) fn plan(&self, action: &str) -> Answer {
        self.hatui(&["plan", action])
    }

    pub(super) fn run(&self, action: &str) -> Answer {
        self.hatui(&["run", "--yes", action])
    }

    /// Runs an action as an operator who confirms every danger.
    pub(super) fn insist(&self, action: &str, names: &[&str]) -> Answer {
        self.hatui(&["run", "--yes", "--confirm", &names.join(" "), "--i-know-what-this-does", action])
    }

    pub(super) fn stop(&self) -> Answer {
        self.insist("cluster stop", self.lab.nodes)
    }

    pub(super) fn power_on(&self, node: &str) {
        self.lab.run(&["power", "on", node]);
    }

    pub(super) fn lose_power(&self, returning: &[&str]) {
        self.lab.run(&["blackout"]);
        for node in returning {
            self.power_on(node);
        }
    }

    /// Waits until a change of the configuration would outlast a power loss.
    pub(super) fn wait_until_stored(&self, node: &str, word: &str) {
        wait_until(word, || self.holds(node, &format!("grep -q {word} /var/lib/pacemaker/cib/cib.xml")));
    }

    /// The node with the file system and the address.
    pub(super) fn server(&self) -> Option<&'static str> {
        let serves = "mountpoint -q /srv/store; ip address | grep -qF 10.77.0.100";
        [FIRST, SECOND].into_iter().find(|node| self.holds(node, serves))
    }

    pub(super) fn wait_for_service(&self) -> &'static str {
        wait_until("the service runs", || self.server().is_some());
        self.server().unwrap()
    }

    pub(super) fn write(&self, node: &str, record: &str) {
        self.lab.run(&["write", node, record]);
    }

    pub(super) fn records(&self, node: &str) -> Vec<String> {
        self.lab.run(&["records", node]).lines().map(str::to_owned).collect()
    }

    /// Both copies have these records, and nothing is left of a stop or of `cluster survive`.
    pub(super) fn assert_whole(&self, records: &[&str]) {
        assert!(self.server().is_some());
        for node in [FIRST, SECOND] {
            assert_eq!(self.records(node), records, "{node}");
        }
        let configuration = self.shell(FIRST, "cibadmin -Q -o configuration");
        for mark in ["hatui-survived", "hatui-stopped", "stop-all-resources", "drbd-fence-by-handler"] {
            assert!(!configuration.contains(mark), "{mark} is left:\n{configuration}");
        }
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        if std::thread::panicking() {
            self.lab.print_logs(0);
        }
    }
}
