//! The timeouts that hatui gives a fence device, under Pacemaker and with the real agents of this host and of Debian 13.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::process::{Child, Stdio};

use hatui_test_harness::lab::{EMPTY_PAIR_OF_DEBIAN_13, EMPTY_PAIR_OF_HOST, Kind, Lab, NODES};

use crate::own_lab::{shell, try_all};
use crate::platforms::{PASSWORD, Site};

const SYSTEMS: [(&str, Kind); 2] = [("host", EMPTY_PAIR_OF_HOST), ("trixie", EMPTY_PAIR_OF_DEBIAN_13)];

/// The stand-ins number their machines from 100, and have three before those of a test.
const FIRST_NUMBER: usize = 100;
const OWN_MACHINES: usize = 3;
const SLOW_PORT_OFFSET: usize = 1000;
/// How long DRBD waits for the fencing of its peer, in seconds.
const DRBD_TIMEOUT: u32 = 90;

/// Monitors the device `$0`, and reboots its machine, both with the timeouts that the cluster would pass. After a failure, it
/// asks for `off` if `$1` is set. Prints the three exit codes, and the seconds of the reboot.
const FENCE: &str = r#"
stonith_admin --query "$0" --timeout 120 >/dev/null; monitor=$?
began=$SECONDS
stonith_admin --reboot "$0" --timeout 60 >/dev/null 2>&1; reboot=$?
took=$((SECONDS - began))
[ $reboot = 0 ] || [ -z "$1" ] || stonith_admin --fence "$0" --timeout 60 >/dev/null
echo $monitor $reboot $? $took"#;

/// How an agent finds a machine.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Plug {
    Board,
    Number,
    Name,
}

#[derive(Clone, Copy, PartialEq, Eq)]
struct Platform {
    agent: &'static str,
    /// The answers, which have no timeouts.
    options: &'static str,
    /// For boards, that of the first machine.
    port: usize,
    plug: Plug,
}

const IPMI: Platform =
    Platform { agent: "fence_ipmilan", options: "username = 'admin'\nlanplus = 1", port: 6230, plug: Plug::Board };
const REDFISH: Platform =
    Platform { agent: "fence_redfish", options: "username = 'admin'\nssl_insecure = 1", port: 8440, plug: Plug::Board };
const PROXMOX: Platform = Platform {
    agent: "fence_pve",
    options: "username = 'root@pam'\npve_node_auto = 1\nvmtype = 'qemu'\nssl_insecure = 1",
    port: 8006,
    plug: Plug::Number,
};
const VMWARE: Platform = Platform {
    agent: "fence_vmware_rest",
    options: "username = 'admin'\nssl = 1\nssl_insecure = 1",
    port: 443,
    plug: Plug::Name,
};
const VIRTUALBOX: Platform = Platform { agent: "fence_vbox", options: "username = 'vbox'", port: 22, plug: Plug::Name };
const LIBVIRT: Platform =
    Platform { agent: "fence_virsh", options: "username = 'libvirt'", port: 22, plug: Plug::Name };
const PLATFORMS: [Platform; 6] = [IPMI, REDFISH, PROXMOX, VMWARE, VIRTUALBOX, LIBVIRT];

type Parameters = BTreeMap<String, String>;

impl Platform {
    /// The parameter that selects a machine, with its value.
    fn selector(self, number: usize, name: &str) -> (&'static str, String) {
        match self.plug {
            Plug::Board => ("ipport", (self.port + number - FIRST_NUMBER).to_string()),
            Plug::Number => ("plug", number.to_string()),
            Plug::Name => ("plug", name.to_owned()),
        }
    }

    /// Replaces the cluster's devices with those that hatui writes. Returns the parameters of the first node's.
    fn complete(self, site: &Site, more_options: &str) -> Parameters {
        shell(
            &site.lab,
            "crm_attribute -n stonith-enabled -v false; cibadmin -R -o constraints -X '<constraints/>'
            cibadmin --delete-all --force --xpath \"//primitive[@class='stonith']\"; crm_resource --wait",
        );
        let [first, second] = [(101, NODES[0]), (102, "second")].map(|(number, name)| {
            let (parameter, value) = self.selector(number, name);
            format!("{parameter} = '{value}'")
        });
        let options = format!("{}\n{more_options}", self.options);
        let (code, run) = site.complete(self.agent, &options, [&first, &second], PASSWORD);
        assert_eq!(code, 0, "{run:#}");
        let xml = shell(&site.lab, "cibadmin -Q --xpath \"//primitive[@id='fence-ha-node-1']/instance_attributes\"");
        let document = roxmltree::Document::parse(&xml).unwrap();
        let pairs = document.descendants().filter_map(|pair| pair.attribute("name").zip(pair.attribute("value")));
        pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect()
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Case {
    Sound,
    /// The platform accepts the start, and the machine stays off.
    Dead,
    /// The platform answers the start with an error.
    Refused,
    /// The same, with a second level whose device only turns the machine off.
    RefusedWithLevels,
    /// A login of 10 s. Each switching takes effect 30 s after its answer.
    Late,
    /// A login of 10 s. Each switching is answered after 30 s.
    Blocking,
    LateAndDead,
    /// The user may only look.
    Viewer,
}

/// The cases that run at the same time. With all at once, the agents would wait for the processor, and run into their timeouts.
const ROUNDS: [&[Case]; 3] = [
    &[Case::Dead, Case::Refused],
    &[Case::Sound, Case::Viewer, Case::RefusedWithLevels],
    &[Case::Late, Case::Blocking, Case::LateAndDead],
];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Rebooted,
    FencedAndOff,
    /// A limit of the platform: the reboot fails although the machine is off, and a request for `off` then succeeds.
    FencedOnlyByOff,
    NotFenced,
}

/// A machine with a device of its own. Pacemaker fences it by its name, although it is no node.
struct Trial {
    platform: Platform,
    case: Case,
}

impl Trial {
    fn all() -> Vec<Self> {
        let of_platform = |platform| ROUNDS.concat().into_iter().map(move |case| Self { platform, case });
        let applies = |trial: &Self| match trial.case {
            // An IPMI request cannot wait that long for its answer.
            Case::Blocking => trial.platform != IPMI,
            Case::RefusedWithLevels => trial.platform == VMWARE,
            _ => true,
        };
        PLATFORMS.into_iter().flat_map(of_platform).filter(applies).collect()
    }

    fn name(&self) -> String {
        format!("{}-{:?}", self.platform.agent, self.case).to_lowercase()
    }

    /// Its argument for `platforms.py`.
    fn machine(&self) -> String {
        self.name()
            + match self.case {
                Case::Sound | Case::Viewer => "",
                Case::Dead => ":dead",
                Case::Refused | Case::RefusedWithLevels => ":refused",
                Case::Late => ":late",
                Case::Blocking => ":blocking",
                Case::LateAndDead => ":late:dead",
            }
    }

    fn has_slow_login(&self) -> bool {
        matches!(self.case, Case::Late | Case::Blocking | Case::LateAndDead)
    }

    fn expected(&self) -> Outcome {
        match self.case {
            Case::Sound | Case::Late | Case::Blocking => Outcome::Rebooted,
            // The agent exits at the error.
            Case::Refused if self.platform == VMWARE => Outcome::FencedOnlyByOff,
            // The agent logs in again for each of its polls.
            Case::LateAndDead if self.platform.plug == Plug::Board => Outcome::FencedOnlyByOff,
            Case::Dead | Case::Refused | Case::RefusedWithLevels | Case::LateAndDead => Outcome::FencedAndOff,
            Case::Viewer => Outcome::NotFenced,
        }
    }

    /// Gives the fencer a copy of hatui's device that points at this machine.
    fn register(&self, lab: &Lab, number: usize, mut parameters: Parameters) {
        let (platform, name) = (self.platform, self.name());
        let mut set = |parameter: &str, value: &str| parameters.insert(parameter.to_owned(), value.to_owned());
        set("pcmk_host_list", &name);
        set("ipport", &platform.port.to_string());
        let (selector, value) = platform.selector(number, &name);
        set(selector, &value);
        if self.case == Case::Viewer {
            set("username", if platform == PROXMOX { "viewer@pve" } else { "viewer" });
        }
        if self.has_slow_login() {
            let port = parameters["ipport"].parse::<usize>().unwrap() + SLOW_PORT_OFFSET;
            parameters.insert("ipport".to_owned(), port.to_string());
        }
        // The delay against a race would only add to each time.
        parameters.remove("pcmk_delay_base");
        let mut device = format!("--agent {}", platform.agent);
        for (parameter, value) in parameters {
            write!(device, " -o '{parameter}={value}'").unwrap();
        }
        shell(lab, &format!("stonith_admin --register {name} {device}"));
        if self.case == Case::RefusedWithLevels {
            shell(lab, &format!("stonith_admin --register {name}-off {device} -o pcmk_reboot_action=off"));
            for (level, id) in [(1, name.clone()), (2, format!("{name}-off"))] {
                shell(lab, &format!("stonith_admin --register-level {name} --index {level} --device {id}"));
            }
        }
    }

    fn start(&self, lab: &Lab) -> Child {
        let retries_with_off = if self.case == Case::Viewer { "" } else { "yes" };
        lab.start(&["exec", NODES[1], "bash", "-c", FENCE, &self.name(), retries_with_off], Stdio::piped())
    }

    /// Returns what is wrong with the output of `FENCE`, and with what the stand-ins have switched.
    fn judge(&self, output: &str, switched: &str) -> Option<String> {
        let name = self.name();
        let numbers: Vec<u32> = output.split_whitespace().map(|word| word.parse().unwrap()).collect();
        let [monitor, reboot, off, seconds] = numbers[..] else { return Some(format!("{name}: {output}")) };
        let has_switched = |verb: &str| switched.lines().any(|line| line == format!("{verb} {name}"));
        let outcome = match (reboot, off, has_switched("off"), has_switched("on")) {
            (0, _, true, true) => Some(Outcome::Rebooted),
            (0, _, true, false) => Some(Outcome::FencedAndOff),
            (1.., 0, true, false) => Some(Outcome::FencedOnlyByOff),
            (1.., _, false, false) => Some(Outcome::NotFenced),
            _ => None,
        };
        let report = format!("{name}: {outcome:?} after {seconds} s; monitor {monitor}, reboot {reboot}, off {off}");
        eprintln!("{report}");
        let is_late = outcome == Some(Outcome::FencedAndOff) && !self.has_slow_login() && seconds > DRBD_TIMEOUT;
        (monitor != 0 || outcome != Some(self.expected()) || is_late).then_some(report)
    }
}

/// A pair whose token outlasts the load of many agents.
fn patient_site(kind: Kind, machines: &[String]) -> Site {
    let site = Site::with_machines(kind, machines);
    for node in site.lab.nodes {
        site.lab.run(&["exec", node, "sed", "-i", "s/token: .*/token: 8000/", "/etc/corosync/corosync.conf"]);
    }
    shell(&site.lab, "corosync-cfgtool -R");
    site
}

pub(super) fn fit_slow_and_dead_machines() {
    try_all(
        SYSTEMS.into(),
        1,
        |(name, _)| (*name).to_owned(),
        |(_, kind)| {
            let trials = Trial::all();
            let mut site = patient_site(*kind, &trials.iter().map(Trial::machine).collect::<Vec<_>>());
            for platform in PLATFORMS {
                let parameters = platform.complete(&site, "");
                for (index, trial) in trials.iter().enumerate().filter(|(_, trial)| trial.platform == platform) {
                    trial.register(&site.lab, FIRST_NUMBER + OWN_MACHINES + index, parameters.clone());
                }
            }
            let mut results = Vec::new();
            for round in ROUNDS {
                let chosen = trials.iter().filter(|trial| round.contains(&trial.case));
                let running: Vec<_> = chosen.map(|trial| (trial, trial.start(&site.lab))).collect();
                for (trial, child) in running {
                    results.push((trial, String::from_utf8(child.wait_with_output().unwrap().stdout).unwrap()));
                }
            }
            let switched = site.switched();
            let wrong = results.iter().filter_map(|(trial, output)| trial.judge(output, &switched));
            assert_eq!(wrong.collect::<Vec<_>>(), [""; 0]);
        },
    );
}

const ADDRESS_HAS_MOVED: &str = "ip address | grep -q 10.77.0.100/";
const FENCING_HAS_FAILED: &str =
    "stonith_admin --history ha-node-1 --verbose --output-as xml | grep -q 'status=\"failed\"'";

fn wait_for(lab: &Lab, condition: &str) {
    lab.run(&["exec", NODES[1], "timeout", "240", "sh", "-c", &format!("until {condition}; do sleep 1; done")]);
}

fn holds(lab: &Lab, condition: &str) -> bool {
    lab.output(&["exec", NODES[1], "sh", "-c", condition]).status.success()
}

fn freeze_active_node(lab: &Lab) {
    shell(lab, "crm_resource --move -r vip -N ha-node-1; crm_resource --wait; crm_resource --clear -r vip");
    assert!(!holds(lab, ADDRESS_HAS_MOVED));
    lab.run(&["freeze", NODES[0]]);
}

/// Here the cluster itself asks for the fencing, with the devices as they are in the CIB.
pub(super) fn let_a_lost_node_fail_over() {
    try_all(
        SYSTEMS.into(),
        1,
        |(name, _)| (*name).to_owned(),
        |(_, kind)| {
            fencing_may_outlast_the_timeout_of_the_cluster(*kind);
            refused_start_on_vmware_needs_an_off(*kind);
        },
    );
}

/// The login, the `off` and the wait for the start take longer than `stonith-timeout`.
fn fencing_may_outlast_the_timeout_of_the_cluster(kind: Kind) {
    let mut site = Site::with_machines(kind, &["ha-node-1:late:dead".to_owned()]);
    PROXMOX.complete(&site, &format!("ipport = {}", PROXMOX.port + SLOW_PORT_OFFSET));
    freeze_active_node(&site.lab);
    wait_for(&site.lab, &format!("{ADDRESS_HAS_MOVED} || {FENCING_HAS_FAILED}"));
    assert!(!holds(&site.lab, FENCING_HAS_FAILED));
    assert_eq!(site.switched(), "off ha-node-1\n");
}

fn refused_start_on_vmware_needs_an_off(kind: Kind) {
    let mut site = Site::with_machines(kind, &["ha-node-1:refused".to_owned()]);
    let lab = &site.lab;
    VMWARE.complete(&site, "");
    freeze_active_node(lab);
    wait_for(lab, FENCING_HAS_FAILED);
    assert!(!holds(lab, ADDRESS_HAS_MOVED));
    let fence = ["node", "fence", NODES[0], "off", "--yes", "--confirm", NODES[0], "-n", NODES[1]];
    let (code, text) = lab.run_hatui(&fence);
    assert_eq!(code, 0, "{text}");
    wait_for(lab, ADDRESS_HAS_MOVED);
    assert_eq!(site.switched(), "off ha-node-1\n");
}
