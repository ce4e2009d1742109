//! Random devices on the real fencers of Pacemaker 2.1 and 3.0: what their agents receive, beside what hatui computes and sends.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::time::Duration;

use hatui_model::model::Version;
use hatui_model::model::tools::fencing::call::{DeclaredPlug, RegisteredDevice};
use hatui_model::model::tools::fencing::evidence::SwitchOrder;
use hatui_model::observe::read_cib;
use hatui_model::observe::stored::switch_command;
use hatui_test_harness::lab::{Lab, MIXED_PAIR, NODES};
use hatui_test_harness::random_cib::Rng;

use super::own_lab::{configure, wait_until_idle};

const DEVICES_PER_NODE: usize = 24;

/// Each agent declares the parameters in its name, and records its input and the variable by which an agent knows Pacemaker.
const INSTALL_AGENTS: &str = r#"
cat >/usr/sbin/fence_plug_port <<'END'
#!/bin/sh
[ $# != 0 ] || input=$(cat)
case $*$input in
  *metadata*)
    echo '<resource-agent name="recorder"><parameters>'
    for name in $(basename "$0" | tr _ ' '); do echo "<parameter name=\"$name\"><content type=\"string\"/></parameter>"; done
    echo '</parameters><actions><action name="off"/><action name="on"/><action name="monitor"/></actions></resource-agent>' ;;
  *action=off*) printf '%s\nPCMK_service=%s\n' "$input" "$PCMK_service" >/run/agent-input ;;
esac
END
chmod +x /usr/sbin/fence_plug_port
for name in plug port neither; do cp /usr/sbin/fence_plug_port /usr/sbin/fence_$name; done"#;

struct DrawnDevice {
    id: String,
    agent: &'static str,
    /// It is no member, so that its fencing changes nothing.
    target: String,
    parameters: BTreeMap<&'static str, String>,
}

impl DrawnDevice {
    fn draw(number: usize, rng: &mut Rng) -> Self {
        let target = format!("Machine-{number}");
        let mut parameters = BTreeMap::from([("pcmk_host_list", target.clone())]);
        let maps = [
            format!("{target}:7"),
            format!("other=1;{}=7,8", target.to_lowercase()),
            format!("{target}:1 {target}:web\\ one"),
            format!("other:1;{target}:rack:2"),
            "other:1".to_owned(),
        ];
        let choices: [(&str, usize, &[&str]); 9] = [
            ("pcmk_host_map", 2, &maps.each_ref().map(String::as_str)),
            ("plug", 3, &["7", "dynamic", "", &target]),
            ("port", 4, &["7", "9", "dynamic"]),
            ("pcmk_host_argument", 3, &["plug", "port", "None", "uuid"]),
            ("nodename", 6, &["host"]),
            ("ip", 2, &["platform"]),
            ("pcmk_off_timeout", 4, &["30"]),
            ("pcmk_unheard_of", 6, &["1"]),
            ("provides", 8, &["nothing"]),
        ];
        for (name, times, values) in choices {
            if rng.once_in(times) {
                parameters.insert(name, values[rng.below(values.len())].to_owned());
            }
        }
        let agent = ["fence_plug_port", "fence_plug_port", "fence_plug", "fence_port", "fence_neither"][rng.below(5)];
        Self { id: format!("drawn-{number}"), agent, target, parameters }
    }

    fn xml(&self) -> String {
        let Self { id, agent, .. } = self;
        let mut xml =
            format!("<primitive id='{id}' class='stonith' type='{agent}'><instance_attributes id='{id}-set'>");
        for (name, value) in &self.parameters {
            let _ = write!(xml, "<nvpair id='{id}-{name}' name='{name}' value='{value}'/>");
        }
        xml + "</instance_attributes></primitive>"
    }

    fn compare_on(&self, node: &str, version: &str, lab: &Lab) {
        let cib = format!(
            "<configuration><crm_config><cluster_property_set id='o'><nvpair id='v' name='dc-version' value='{version}'/>\
             </cluster_property_set></crm_config><resources>{}</resources></configuration>",
            self.xml()
        );
        let document = read_cib(cib.as_bytes()).unwrap();
        let element = document.root().find(&self.id).unwrap();
        let declared = DeclaredPlug::of(|name| self.agent.contains(name));
        let registered = RegisteredDevice { declared, ..RegisteredDevice::of(element) };

        lab.run(&["exec", node, "stonith_admin", "--fence", &self.target, "--timeout", "30"]);
        let received = take_input(node, lab);
        let mut computed = registered.call(&self.target).parameters;
        computed.extend([("action", "off"), ("PCMK_service", "pacemaker-fenced")].map(|(n, v)| (n.into(), v.into())));
        assert_eq!(computed, received, "Pacemaker {version}: {}", self.xml());

        // hatui makes no call that can select two machines or an empty plug. An agent that declares no plug reads none.
        let is_empty = received.get("plug").is_some_and(String::is_empty);
        if RegisteredDevice::of(element).flaw(&self.target).is_some() || is_empty || declared == DeclaredPlug::Neither {
            return;
        }
        let command = switch_command(element, &self.target, SwitchOrder::Off, Duration::from_secs(30)).unwrap();
        let payload = lab.home().join("payload");
        std::fs::write(&payload, command.payload()).unwrap();
        let arguments: Vec<&str> = command.as_slice().iter().map(String::as_str).collect();
        lab.exec_with_stdin(node, &arguments, std::fs::File::open(&payload).unwrap().into());
        let mut sent = take_input(node, lab);
        // hatui learns only on the node that an agent has one name for its plug. It never reads the other.
        let mut received = received;
        for name in ["plug", "port"].into_iter().filter(|name| !self.agent.contains(name)) {
            sent.remove(name);
            received.remove(name);
        }
        assert_eq!(sent, received, "hatui's own call, beside that of Pacemaker {version}: {}", self.xml());
    }
}

fn take_input(node: &str, lab: &Lab) -> BTreeMap<String, String> {
    let text = lab.run(&["exec", node, "sh", "-c", "cat /run/agent-input && rm /run/agent-input"]);
    text.lines().filter_map(|line| line.split_once('=')).map(|(name, value)| (name.into(), value.into())).collect()
}

pub(super) fn agents_receive_what_hatui_computes() {
    let seed = std::env::var("HATUI_FIRST_SEED").map_or(1, |seed| seed.parse().unwrap());
    let mut rng = Rng::new(seed);
    let lab = Lab::up(MIXED_PAIR, env!("CARGO_BIN_EXE_hatui"));
    let devices: Vec<DrawnDevice> =
        (0..2 * DEVICES_PER_NODE).map(|number| DrawnDevice::draw(number, &mut rng)).collect();
    let (mut resources, mut bans) = (String::new(), String::new());
    for (index, own) in devices.chunks(DEVICES_PER_NODE).enumerate() {
        lab.run(&["exec", NODES[index], "sh", "-ec", INSTALL_AGENTS]);
        for device @ DrawnDevice { id, .. } in own {
            resources += &device.xml();
            let _ =
                write!(bans, "<rsc_location id='{id}-ban' rsc='{id}' node='{}' score='-INFINITY'/>", NODES[1 - index]);
        }
    }
    configure(
        &lab,
        &format!("<configuration><resources>{resources}</resources><constraints>{bans}</constraints></configuration>"),
    );
    wait_until_idle(&lab, None);

    let mut generations = Vec::new();
    for (node, own) in NODES.into_iter().zip(devices.chunks(DEVICES_PER_NODE)) {
        let banner = lab.run(&["exec", node, "pacemakerd", "--version"]);
        let version = banner.split_whitespace().nth(1).unwrap();
        generations.push(Version::parse(version).unwrap().0);
        for device in own {
            device.compare_on(node, version, &lab);
        }
    }
    assert_eq!(generations, [2, 3]);
}
