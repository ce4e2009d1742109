//! A cluster file and the answers of a completion pass the same rules, and a planned cluster gets the findings of `status`.

use hatui_provision::completion::{Answers, describe_for_completion};
use hatui_provision::spec::Spec;
use hatui_provision::{Address, Facts, Machine, MachineId, Probe, facts_argv, plan, read_machine};
use hatui_sim::machines::HandMade;
use hatui_ui::report::provision::provision_text;
use ipnet::IpNet;

use super::deployment::{Deployment, End};
use super::{START, provision_fixtures};
use crate::support::provisioning::reports::nodes;

const LIBVIRT: &str = "libvirt = 'qemu:///system'\n";
const PLUGS: [&str; 2] = ["plug = 101", "plug = 102"];

fn completion(made: &HandMade, answers: &str) -> Deployment {
    const NONCE: &str = "0123456789abcdef";
    let mut world = made.build(START);
    let nodes = HandMade::NODES.map(|name| {
        let output = world.run(name, &facts_argv(NONCE, None), b"").1;
        read_machine(NONCE, &output, world.now(), world.now()).unwrap()
    });
    let facts = provision_fixtures::facts(nodes);
    let mut draft = describe_for_completion(&facts);
    Answers::read(answers).unwrap().put_into(&mut draft).unwrap();
    Deployment::new(Spec::of(&draft).unwrap(), world, facts.fresh, 0)
}

fn text(spec: &Spec, facts: &Facts) -> String {
    provision_text(spec, facts, &plan(spec, facts))
}

fn completion_text(made: &HandMade, answers: &str, change: impl Fn(&mut Facts)) -> String {
    let mut deployment = completion(made, answers);
    let mut facts = deployment.read();
    change(&mut facts);
    text(&deployment.spec, &facts)
}

fn node(facts: &mut Facts, index: usize) -> &mut Machine {
    let Probe::Read(machine) = &mut facts.nodes[index] else { panic!("no node") };
    machine
}

fn cluster_file(fencing: &str, [first, second]: [&str; 2]) -> String {
    let (start, _) = provision_fixtures::EXISTING.split_once("[fencing]").unwrap();
    format!("{}[fencing]\n{fencing}", start.replace("ip = \"10.0.0.11\"", first).replace("ip = \"10.0.0.12\"", second))
}

/// The plans of a cluster file and of an answers file with the same fencing.
fn both_plans(fencing: &str, own @ [first, second]: [&str; 2]) -> [String; 2] {
    let spec = Spec::parse(&cluster_file(fencing, own)).unwrap();
    let answers = format!(
        "node = [{{ name = 'ha-node-1', fence.{first} }}, {{ name = 'ha-node-2', fence.{second} }}]\n[fencing]\n{fencing}"
    );
    [text(&spec, &nodes(&spec, "debian 12", &[], |_| {})), completion_text(&HandMade::default(), &answers, |_| {})]
}

#[test]
fn switch_that_is_off_does_not_reach_the_agent_and_the_login_is_encrypted() {
    for off in ["false", "0", "'no'", "'Off'"] {
        let fencing =
            format!("agent = 'fence_vmware_rest'\nip = 'vcenter'\nssl_insecure = {off}\nmissing_as_off = {off}");
        for text in both_plans(&fencing, PLUGS) {
            assert!(
                text.contains("< ssl=1\n") && !text.contains("ssl_insecure") && !text.contains("missing_as"),
                "{text}"
            );
        }
    }
    let fencing = "agent = 'fence_redfish'\nssl_insecure = true";
    for text in both_plans(fencing, ["ip = '10.0.0.11'", "ip = '10.0.0.12'"]) {
        assert!(text.contains("< ssl_insecure=1\n"), "{text}");
    }
    let errors = Spec::parse(&cluster_file(fencing, ["ip = 'a', ssl_insecure = false", "ip = 'b'"])).unwrap_err();
    assert_eq!(errors[0].key, "node.0.fence.ssl_insecure");
}

#[test]
fn address_of_a_device_can_be_a_url() {
    for (agent, url, input) in [
        ("pve", "https://pve.example:8006/#v1:0:=qemu%2F101:4::", "ip=pve.example ipport=8006 plug"),
        ("pve", "HTTPS://pve.example/", "ip=pve.example ipport=443 plug"),
        ("pve", "[fd00::1]:8007", "ip=[fd00::1] ipport=8007 plug"),
        ("pve", "pve.example", "ip=pve.example plug"),
        ("idrac", "https://[fd00::1]:8443/login.html", "ip=fd00::1 plug"),
        ("idrac", "fd00::1", "ip=fd00::1 plug"),
    ] {
        for text in both_plans(&format!("agent = 'fence_{agent}'\nip = '{url}'"), PLUGS) {
            let mut lines: Vec<&str> = text.lines().filter_map(|line| line.trim().strip_prefix("< ")).collect();
            lines.retain(|line| !line.starts_with("nodename="));
            assert!(lines.join(" ").contains(input), "{url}: {text}");
        }
    }
}

#[test]
fn login_that_cannot_work_is_refused_in_each_file() {
    for (line, why) in [
        ("ip = 'pve'\nusername = 'root'", "username `root`: the realm is missing"),
        ("ip = 'pve1 pve2'", "ip `pve1 pve2`: write one address"),
        ("ip = 'https://root:s3cret@pve/'", "write one address"),
        ("ip = 'pve'\nipport = 0", "ipport `0`: write a port"),
    ] {
        for text in both_plans(&format!("agent = 'fence_pve'\n{line}"), PLUGS) {
            assert!(
                text.starts_with("my_cluster: refused") && text.contains(why) && !text.contains("s3cret"),
                "{text}"
            );
        }
    }
}

const QNETD: &str = "192.168.122.9";

/// The plans of a cluster file and of a completion with a third vote on a machine that reports these frames.
fn plans_with_vote(frames: &[&str], change: impl Fn(&mut Facts)) -> [String; 2] {
    let spec = Spec::parse(&format!("{}[corosync]\nqdevice = '{QNETD}'", provision_fixtures::EXISTING)).unwrap();
    let mut server = node(&mut nodes(&spec, "debian 12", frames, |_| {}), 0).clone();
    "another boot".clone_into(&mut server.boot);
    server.addresses[0].net = format!("{QNETD}/24").parse::<IpNet>().unwrap();
    let add_server = |facts: &mut Facts| {
        facts.add(MachineId::Qnetd, Probe::Read(Box::new(server.clone())));
        change(facts);
    };
    let mut facts = nodes(&spec, "debian 12", &[], |_| {});
    add_server(&mut facts);
    [text(&spec, &facts), completion_text(&HandMade::default(), &format!("{LIBVIRT}qdevice = '{QNETD}'"), add_server)]
}

fn server(facts: &mut Facts) -> &mut Machine {
    let Some(Probe::Read(machine)) = facts.others.get_mut(&MachineId::Qnetd) else { panic!("no qnetd") };
    machine
}

#[test]
fn third_vote_is_refused_on_a_machine_or_an_address_of_the_cluster() {
    for text in plans_with_vote(&[], |_| {}) {
        assert!(text.contains("start corosync-qnetd"), "{text}");
    }
    let net = format!("{QNETD}/24").parse::<IpNet>().unwrap();
    let card = Address { device: "eth7".to_owned(), mac: String::new(), net };
    let on_card = plans_with_vote(&[], |facts| node(facts, 1).addresses.push(card.clone()));
    // The address is translated, so no node has it.
    let same_boot = plans_with_vote(&[], |facts| server(facts).boot = node(facts, 1).boot.clone());
    for text in on_card.into_iter().chain(same_boot) {
        assert!(text.contains(&format!("refused: no third vote: {QNETD} belongs to the node ha-node-2")), "{text}");
    }

    let configuration = format!(
        "<resources><primitive id='Shop' class='ocf' provider='heartbeat' type='IPaddr2'><instance_attributes id='a'>\
         <nvpair id='b' name='ip' value='{QNETD}'/></instance_attributes></primitive></resources>"
    );
    let made = HandMade { configuration, ..HandMade::default() };
    let text = completion_text(&made, &format!("{LIBVIRT}qdevice = '{QNETD}'"), |_| {});
    assert!(text.contains(&format!("refused: no third vote: {QNETD} belongs to the resource Shop")), "{text}");
}

#[test]
fn firewall_of_the_third_vote_must_let_the_nodes_in() {
    let zone =
        |ports: &str| format!("firewalld default=public|public\n  target: default\n  services: ssh\n  ports: {ports}");
    for text in plans_with_vote(&[&zone("")], |_| {}) {
        assert!(text.contains("refused: qnetd: firewalld blocks") && text.contains("--add-port=5403/tcp"), "{text}");
    }
    for text in plans_with_vote(&[&zone("5403/tcp")], |_| {}) {
        assert!(!text.contains("firewalld"), "{text}");
    }
    for text in
        plans_with_vote(&[], |facts| server(facts).units.entry("ufw.service".to_owned()).or_default().active = true)
    {
        assert!(text.contains("warning: qnetd: ufw.service runs") && text.contains("TCP 5403"), "{text}");
    }
}

fn with_handlers(fence: &str) -> HandMade {
    let mut made = HandMade::default();
    let handlers = format!(
        "  handlers {{\n    fence-peer \"/usr/lib/drbd/{fence}\";\n    \
         after-resync-target \"/usr/lib/drbd/crm-unfence-peer.9.sh\";\n  }}\n  device"
    );
    made.resource = made.resource.replace("  device", &handlers);
    made
}

#[test]
fn handlers_of_another_drbd_are_replaced_or_not_armed() {
    let mut deployment = completion(&with_handlers("crm-fence-peer.9.sh"), LIBVIRT);
    assert_eq!(deployment.apply(None), End::Done);
    let mut facts = deployment.read();
    let file = node(&mut facts, 1).text("/etc/drbd.d/store.res").unwrap();
    assert!(file.contains("resource-and-stonith") && !file.contains(".9.sh"), "{file}");

    let text = completion_text(&with_handlers("crm-fence-peer.9.sh --timeout 60"), LIBVIRT, |_| {});
    assert!(text.contains("drbd: left out, because of this finding: DRBD store: its fence-peer"), "{text}");
    assert!(!text.contains("load the fencing policy"), "{text}");
}

#[test]
fn handler_that_hangs_on_one_node_only_is_not_armed() {
    let text = completion_text(&with_handlers("crm-fence-peer.sh --dc-timeout 9"), LIBVIRT, |facts| {
        node(facts, 1).packages.insert("pacemaker".to_owned(), "3.0.0-2".to_owned());
    });
    assert!(text.contains("drbd: left out, because of this finding: DRBD store: next failover will hang"), "{text}");
}

#[test]
fn devices_with_the_uuid_of_the_other_node_are_not_enabled() {
    let devices = [[1, 2], [2, 1]].map(|[node, plug]| {
        format!(
            "<primitive id='vm{node}' class='stonith' type='fence_vbox'><instance_attributes id='s{node}'>\
             <nvpair id='h{node}' name='pcmk_host_list' value='ha-node-{node}'/>\
             <nvpair id='p{node}' name='plug' value='6f1c52e0-7d3a-4b8e-9c41-00000000000{plug}'/></instance_attributes></primitive>"
        )
    });
    let configuration = format!(
        "<crm_config><cluster_property_set id='own'><nvpair id='off' name='stonith-enabled' value='false'/>\
         </cluster_property_set></crm_config><resources>{}</resources>",
        devices.concat()
    );
    let text = completion_text(&HandMade { configuration, ..HandMade::default() }, LIBVIRT, |_| {});
    assert!(text.contains("fencing: left out, because of this finding: ha-node-1: vm1 has ha-node-2's"), "{text}");
}

#[test]
fn review_has_the_findings_that_need_mounts_units_or_the_node_list() {
    let configuration = "<nodes><node id='9' uname='node1'/></nodes><resources>\
        <primitive id='Web' class='systemd' type='nginx'/>\
        <primitive id='Files' class='ocf' provider='heartbeat' type='Filesystem'><instance_attributes id='a'>\
        <nvpair id='b' name='device' value='/dev/drbd0'/><nvpair id='c' name='directory' value='/mnt/store'/>\
        <nvpair id='d' name='fstype' value='xfs'/></instance_attributes></primitive></resources>";
    let made = HandMade { configuration: configuration.to_owned(), disabled_units: Vec::new(), ..HandMade::default() };
    let text = completion_text(&made, "changes = { stray-nodes = false, boot = false }", |_| {});
    for finding in ["fstype=xfs, but /dev/drbd0 has ext4", "nginx.service starts at boot", "[node-stray]"] {
        assert!(text.contains(finding), "{finding}: {text}");
    }
}

#[test]
fn each_platform_gets_its_timeouts_and_names_its_limits() {
    for (agent, limits) in [
        ("ipmilan", &["BMC loses power"][..]),
        ("redfish", &["BMC loses power"]),
        ("pve", &["its host fails", "a fencing resumes it"]),
        ("vmware_rest", &["its host fails", "a fencing resumes it", "can have the name", "refuses to start"]),
        ("vbox", &["a fencing resumes it", "can have the name"]),
        ("virsh", &["a fencing resumes it"]),
    ] {
        let own = if limits.len() == 1 && agent != "virsh" { ["ip = '10.0.0.11'", "ip = '10.0.0.12'"] } else { PLUGS };
        let fencing = format!("agent = 'fence_{agent}'\nip = 'platform'");
        for text in both_plans(&fencing, own) {
            assert!(text.contains("< disable_timeout=0\n") && text.contains("< power_timeout=35\n"), "{text}");
            assert!(limits.iter().all(|limit| text.contains(limit)) && !text.contains("stays pending"), "{text}");
        }
        // The owner of a slower switch keeps it.
        for text in both_plans(&format!("{fencing}\npcmk_reboot_timeout = 600"), own) {
            assert!(!text.contains("< power_timeout") && text.contains("stays pending"), "{text}");
        }
    }
}

#[test]
fn each_planned_agent_gets_one_plug() {
    let pve = "agent = 'fence_pve'\nip = 'platform'";
    for (fencing, own, argument) in [
        (pve, PLUGS, Some("plug")),
        (pve, ["port = 101", "port = 102"], Some("port")),
        ("agent = 'fence_virsh'\nip = 'platform'", ["plug = 'ha-node-1'", "plug = 'ha-node-2'"], None),
        ("agent = 'fence_ipmilan'", ["ip = '10.0.0.11'", "ip = '10.0.0.12'"], None),
    ] {
        for text in both_plans(fencing, own) {
            let written = ["plug", "port"]
                .into_iter()
                .find(|name| text.contains(&format!(r#"name="pcmk_host_argument" value="{name}""#)));
            assert_eq!(written, argument, "{text}");
            assert!(text.contains("< nodename=ha-node-2\n") && !text.contains("two plugs"), "{text}");
        }
    }
    for more in ["pcmk_host_argument = 'port'", "port = 7"] {
        for text in both_plans(&format!("{pve}\n{more}"), PLUGS) {
            assert!(text.starts_with("my_cluster: refused") && text.contains("would get two plugs"), "{text}");
        }
    }
}

#[test]
fn no_device_is_written_that_reports_success_before_its_node_is_off() {
    let addresses = ["ip = '10.0.0.11'", "ip = '10.0.0.12'"];
    for (more, is_refused) in [("", true), ("pcmk_reboot_action = 'off'", false)] {
        for text in both_plans(&format!("agent = 'fence_ipmilan'\nmethod = 'cycle'\n{more}"), addresses) {
            assert_eq!(text.starts_with("my_cluster: refused"), is_refused, "{text}");
            assert_eq!(text.contains("before the node is off"), is_refused, "{text}");
        }
    }
}

/// A cluster with two devices, whose bans have ids with this end.
fn with_devices(ban: &str, nodes: &str) -> HandMade {
    let device = |node: u8| {
        let id = format!("fence-ha-node-{node}");
        let pairs = [
            ("ip", "pve".to_owned()),
            ("plug", format!("10{node}")),
            ("password_script", format!("cat /etc/hatui/{id}.password")),
            ("pcmk_host_list", format!("ha-node-{node}")),
            ("pcmk_delay_max", "5s".to_owned()),
        ];
        let pairs = pairs.map(|(name, value)| {
            format!("<nvpair id='{id}-instance_attributes-{name}' name='{name}' value='{value}'/>")
        });
        format!(
            "<primitive id='{id}' class='stonith' type='fence_pve'><instance_attributes id='{id}-instance_attributes'>{}\
             </instance_attributes><operations><op id='{id}-monitor-120s' name='monitor' interval='120s'/></operations></primitive>",
            pairs.concat()
        )
    };
    let bans = ["ha-node-1", "ha-node-2"].map(|node| {
        format!("<rsc_location id='fence-{node}-{ban}' rsc='fence-{node}' node='{node}' score='-INFINITY'/>")
    });
    let (devices, bans) = (device(1) + &device(2), bans.concat());
    let configuration =
        format!("<crm_config/><nodes>{nodes}</nodes><resources>{devices}</resources><constraints>{bans}</constraints>");
    HandMade { configuration, ..HandMade::default() }
}

#[test]
fn completion_gives_timeouts_and_a_host_argument_only_to_its_own_devices() {
    let old_agents = |facts: &mut Facts| drop(node(facts, 0).packages.insert("fence-agents".into(), "4.12.1-1".into()));
    let own = completion_text(&with_devices("elsewhere", ""), "", old_agents);
    assert!(
        own.contains("give fence-ha-node-2 timeouts") && own.contains(r#"name="power_timeout" value="35""#),
        "{own}"
    );
    assert!(own.contains(r#"name="pcmk_host_argument" value="plug""#), "{own}");
    assert!(own.contains("fence_pve 4.12 cannot list the machines") && !own.contains("verifies no"), "{own}");
    let owners = completion_text(&with_devices("own", ""), "", |_| {});
    assert!(!owners.contains("give fence-"), "{owners}");
}
