//! `hatui provision complete` on random clusters that were made by hand, with an interruption at any step.

mod devices;
mod fixes;
mod judge;
mod platforms;
mod running;

use std::time::Duration;

use hatui_base::wire::Argv;
use hatui_provision::completion::{Part, describe_for_completion};
use hatui_provision::draft::{Draft, FencingDraft, ServiceDraft};
use hatui_provision::spec::Spec;
use hatui_provision::{Facts, Job, Level, Machine, Probe, describe_cluster, destroy, facts_argv, plan, read_machine};
use hatui_sim::machines::{HandMade, SimulatedMachines};
use hatui_ui::report::provision::provision_text;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};

use super::deployment::{Deployment, End, Interruption};
use super::{START, cases_of, interruption, provision_fixtures, repair};

const COROSYNC: &str = "/etc/corosync/corosync.conf";
const SECRET: &str = "owners-s3cret";

/// What differs from the classic tutorial.
const TRAITS: [&str; 20] = [
    "unused file",
    "only root",
    "swapped",
    "no wait",
    "one vote",
    "server",
    "own handler",
    "knet",
    "two_node",
    "comments",
    "handlers",
    "secret",
    "fstab",
    "disabled",
    "ignore",
    "stray",
    "clone",
    "mount",
    "manual start",
    "service",
];

#[derive(Debug, Clone)]
pub(super) struct Site {
    traits: Vec<&'static str>,
    volume: &'static str,
    declined: Vec<Part>,
    order: u64,
}

fn site() -> impl Strategy<Value = Site> {
    let declined = prop_oneof![2 => Just(Vec::new()), 1 => subsequence(Part::ALL.to_vec(), 1..=2)];
    (subsequence(TRAITS.to_vec(), 0..=TRAITS.len()), select(vec!["store", "r0", "Www_Data"]), declined, any::<u64>())
        .prop_map(|(traits, volume, declined, order)| Site { traits, volume, declined, order })
}

impl Site {
    pub(super) fn with(traits: &[&'static str]) -> Self {
        Self { traits: traits.to_vec(), volume: "store", declined: Vec::new(), order: 0 }
    }

    fn part<'t>(&self, name: &str, text: &'t str) -> &'t str {
        if self.traits.contains(&name) { text } else { "" }
    }

    fn hand_made(&self) -> HandMade {
        let mut made =
            HandMade { volume: self.volume.to_owned(), configuration: self.configuration(), ..HandMade::default() };
        made.resource = made.resource.replace("store", self.volume);
        for name in &self.traits {
            let (text, old, new) = match *name {
                "knet" => {
                    (&mut made.corosync, "transport: udpu", "transport: knet\n  crypto_cipher: aes256".to_owned())
                }
                "two_node" => (&mut made.corosync, "votequorum", "votequorum\n  two_node: 1".to_owned()),
                "no wait" => (&mut made.corosync, "votequorum", "votequorum\n  wait_for_all: 0".to_owned()),
                "one vote" => (&mut made.corosync, "votequorum", "votequorum\n  expected_votes: 1".to_owned()),
                "own handler" => {
                    (&mut made.resource, "  device", "  handlers { fence-peer \"/bin/own\"; }\n  device".to_owned())
                }
                "comments" => (&mut made.corosync, "{\n", "{\n\t# two_node: 0, für später }\n".to_owned()),
                "handlers" => {
                    (&mut made.resource, "C;", "C; # handlers {\n  handlers { split-brain \"/bin/x\"; }".to_owned())
                }
                "secret" => {
                    (&mut made.resource, "  protocol", format!("  net {{ shared-secret \"{SECRET}\"; }}\n  protocol"))
                }
                "fstab" => (&mut made.fstab, "1\n", "1\n# data\n/dev/drbd0 /mnt/store/ ext4 defaults 0 0".to_owned()),
                _ => continue,
            };
            *text = text.replace(old, &new);
        }
        made.unused_file = self.traits.contains(&"unused file").then_some("/etc/drbd.d/0-old.conf");
        if self.traits.contains(&"only root") {
            made.mode = 0o600;
        }
        if self.traits.contains(&"manual start") {
            made.disabled_units = vec!["pacemaker", "drbd"];
        }
        made
    }

    fn configuration(&self) -> String {
        let pair = |name: &str, value: &str| format!("<nvpair id='own-{name}' name='{name}' value='{value}'/>");
        let clone = format!(
            "<clone id='Disks'><meta_attributes id='a'>{}{}</meta_attributes><primitive id='Disk' class='ocf' provider='linbit' \
             type='drbd'><instance_attributes id='b'>{}</instance_attributes></primitive></clone>",
            pair("promotable", "true"),
            pair("notify", "true"),
            pair("drbd_resource", self.volume)
        );
        let swapped = [[1, 2], [2, 1]].map(|[node, plug]| {
            format!(
                "<primitive id='pdu{node}' class='stonith' type='fence_apc'><instance_attributes id='s{node}'>\
                 <nvpair id='h{node}' name='pcmk_host_map' value='ha-node-{node}:ha-node-{plug}'/></instance_attributes></primitive>"
            )
        });
        let mount = format!(
            "<primitive id='Files' class='ocf' provider='heartbeat' type='Filesystem'><instance_attributes id='c'>{}{}{}\
             </instance_attributes></primitive>",
            pair("device", "/dev/drbd0"),
            pair("directory", "/mnt/store"),
            pair("fstype", "ext4")
        );
        format!(
            "<crm_config><cluster_property_set id='own'>{}{}</cluster_property_set></crm_config><nodes>{}</nodes><resources>{}{}{}{}</resources>",
            self.part("disabled", &pair("stonith-enabled", "false")),
            self.part("ignore", &pair("no-quorum-policy", "ignore")),
            self.part("stray", "<node id='9' uname='node1'/>"),
            self.part("swapped", &swapped.concat()),
            self.part("clone", &clone),
            self.part("mount", &mount),
            self.part("server", "<primitive id='Ledger' class='lsb' type='ledger'/>"),
        )
    }

    /// What a new call of hatui makes of the cluster and the answers.
    fn draft(&self, world: &mut SimulatedMachines) -> Draft {
        let mut draft = describe_for_completion(&read(world));
        let answers = draft.completion.as_mut().unwrap();
        answers.libvirt = Some("qemu:///system".to_owned());
        answers.choices.extend(self.declined.iter().map(|part| (*part, false)));
        if self.traits.contains(&"service") && !draft.volumes.is_empty() {
            let address = Some("192.168.122.230/24".to_owned());
            draft.services.push(ServiceDraft { address, units: vec!["nginx".to_owned()], ..ServiceDraft::default() });
        }
        draft
    }

    fn deploy(&self, mut world: SimulatedMachines) -> Deployment {
        let keys = provision_fixtures::facts([Machine::default(), Machine::default()]).fresh;
        Deployment::new(Spec::of(&self.draft(&mut world)).unwrap(), world, keys, self.order)
    }

    pub(super) fn start(&self) -> Deployment {
        self.deploy(self.hand_made().build(START))
    }
}

pub(super) fn read(world: &mut SimulatedMachines) -> Facts {
    const NONCE: &str = "0123456789abcdef";
    let nodes = HandMade::NODES.map(|name| {
        let output = world.run(name, &facts_argv(NONCE, None), b"").1;
        Probe::Read(Box::new(read_machine(NONCE, &output, world.now(), world.now()).unwrap()))
    });
    Facts { nodes: nodes.into(), ..Facts::default() }
}

pub(super) fn machines(world: &mut SimulatedMachines) -> [Machine; 2] {
    let facts = read(world);
    [0, 1].map(|index| facts.nodes[index].read().unwrap().clone())
}

pub(super) fn run(world: &mut SimulatedMachines, node: &str, line: &str) -> String {
    let mut arguments = line.split(' ');
    String::from_utf8(world.run(node, &Argv::new(arguments.next().unwrap()).args(arguments), b"").1).unwrap()
}

fn plan_text(deployment: &mut Deployment) -> String {
    let facts = deployment.read();
    provision_text(&deployment.spec, &facts, &plan(&deployment.spec, &facts))
}

/// Whether this moment is safe: nothing relies on a fencing that is not there, and nothing would be fenced by mistake.
fn assert_safe(site: &Site, world: &mut SimulatedMachines) {
    let nodes = machines(world);
    let is_mixed =
        nodes[0].text(COROSYNC).unwrap().contains("udpu") != nodes[1].text(COROSYNC).unwrap().contains("udpu");
    for node in &nodes {
        let cib = node.cib.as_deref().unwrap();
        let fences = cib.contains("fence_virsh") && !cib.contains(r#"name="stonith-enabled" value="false""#);
        let has_two_node = node.text(COROSYNC).unwrap().contains("two_node: 1");
        let has_handlers =
            node.text(&format!("/etc/drbd.d/{}.res", site.volume)).unwrap().contains("resource-and-stonith");
        assert!(!fences || (!is_mixed && !cib.contains("\"node1\"") && cib.contains("pcmk_delay")), "{cib}");
        let is_armed = !cib.contains(r#"name="stonith-enabled" value="false""#);
        assert!(
            !site.traits.contains(&"swapped") || (!fences && is_armed != site.traits.contains(&"disabled")),
            "{cib}"
        );
        assert!(fences || (!has_handlers && has_two_node == site.traits.contains(&"two_node")), "{cib}");
        let waits =
            ["wait_for_all: 0", "expected_votes: 1"].iter().all(|line| !node.text(COROSYNC).unwrap().contains(line));
        assert!(!fences || waits || site.declined.contains(&Part::Quorum), "{cib}");
        assert!(has_two_node || cib.contains("ignore") == site.traits.contains(&"ignore"), "{cib}");
        if cib.contains(&format!("{}-fs", site.volume)) && !cib.contains(r#"name="is-managed" value="false""#) {
            assert!(
                has_handlers
                    && !node.unit("drbd").enabled
                    && !node.text("/etc/fstab").unwrap().contains("\n/dev/drbd0")
            );
        }
    }
    assert_eq!(world.violations(), []);
}

/// Does by hand what a reboot has undone, as the owner had to before.
fn start_by_hand(site: &Site, world: &mut SimulatedMachines) {
    for node in HandMade::NODES {
        run(world, node, "systemctl start pacemaker");
        run(world, node, &format!("drbdadm adjust {}", site.volume));
    }
    world.advance(Duration::from_mins(2));
    if machines(world).iter().all(|node| !node.replica(site.volume).is_primary()) {
        run(world, "ha-node-1", &format!("drbdadm primary {}", site.volume));
        run(world, "ha-node-1", "mount /dev/drbd0 /mnt/store");
    }
}

fn assert_completed(site: &Site, mut deployment: Deployment) -> Deployment {
    let text = plan_text(&mut deployment);
    assert_eq!(deployment.apply(None), End::Done, "{text}");
    assert!(!text.contains(SECRET), "{text}");
    let first = deployment.plans().next().unwrap();
    for step in deployment.plans().flat_map(|plan| &plan.steps) {
        assert!(first.steps.iter().any(|shown| shown.job == step.job), "not in the first plan: {step:?}\n{text}");
        assert!(!matches!(step.job, Job::Erase(..)));
    }
    assert_safe(site, &mut deployment.world);

    let mut again = site.deploy(deployment.world);
    let second = plan_text(&mut again);
    let has_all_parts = site.declined.is_empty() && !site.traits.contains(&"swapped");
    assert!(second.contains(if has_all_parts { "nothing to do\n" } else { "nothing to do" }), "{text}\n{second}");
    assert!(again.world.service().is_ok() || !has_all_parts, "{:?}\n{text}", again.world.service());
    again
}

/// In a split, each node runs the device of its peer, unless the delay of that device outlasts its own fencing.
fn assert_split_fences_one_node(world: &SimulatedMachines) {
    let mut world = world.clone();
    let cib = machines(&mut world)[0].cib.clone().unwrap();
    let document = roxmltree::Document::parse(&cib).unwrap();
    let mut fenced = Vec::new();
    for device in document.descendants().filter(|one| one.attribute("type") == Some("fence_virsh")) {
        let pairs = device.descendants().filter_map(|pair| pair.attribute("name").zip(pair.attribute("value")));
        let pairs: std::collections::BTreeMap<_, _> = pairs.collect();
        if !pairs.contains_key("pcmk_delay_base") {
            let target = pairs["pcmk_host_list"];
            let caller = HandMade::NODES.into_iter().find(|node| *node != target).unwrap();
            let options: String = pairs.iter().flat_map(|(name, value)| [*name, "=", *value, "\n"]).collect();
            world.run(caller, &Argv::new("fence_virsh"), format!("action=off\n{options}").as_bytes());
            fenced.push(target);
        }
    }
    let off: Vec<_> = HandMade::NODES.into_iter().filter(|node| !world.is_reachable(node)).collect();
    assert!(off == fenced && off.len() == usize::from(cib.contains("fence_virsh")), "{off:?}\n{cib}");
}

/// The loser of a split boots while the links are still down. With quorum, it would fence the winner.
fn assert_loser_waits(world: &SimulatedMachines) {
    for loser in HandMade::NODES {
        let mut world = world.clone();
        let fences = machines(&mut world)[0].cib.as_deref().unwrap().contains("fence_virsh");
        for node in HandMade::NODES {
            world.cut_power(node);
        }
        world.repair(loser);
        world.advance(Duration::from_mins(3));
        let is_running = run(&mut world, loser, "cibadmin -Q").contains("<cib");
        let quorum = run(&mut world, loser, "corosync-quorumtool -s");
        assert!(!fences || !is_running || !quorum.contains("Yes"), "{loser}: {quorum}");
    }
}

fn assert_files_are_the_owners(site: &Site, world: &mut SimulatedMachines) {
    let made = site.hand_made();
    let resource = format!("/etc/drbd.d/{}.res", site.volume);
    for node in machines(world) {
        for (path, original) in [(COROSYNC, &made.corosync), (&resource, &made.resource), ("/etc/fstab", &made.fstab)] {
            let text = node.text(path).unwrap();
            assert_eq!(node.files[path].written, None);
            assert!(made.unused_file.is_none_or(|unused| node.text(unused) == Some(made.resource.as_str())));
            assert!(text == original || run(world, &node.name, &format!("cat {path}.before-hatui")) == *original);
            let mut lines = text.lines();
            for kept in original.lines().filter(|line| {
                !["udpu", "secauth", "split-brain", "wait_for_all", "expected_votes"]
                    .iter()
                    .any(|word| line.contains(word))
            }) {
                assert!(lines.any(|line| line.ends_with(kept)), "{kept} is not in\n{text}");
            }
        }
        assert!(!node.files.keys().any(|path| path.contains("due-") || path.contains("cluster.json")));
    }
}

proptest! {
    #![proptest_config(cases_of(hatui_test_harness::case_count(24, 96), 3000))]

    #[test]
    fn interrupted_completion_continues_and_loses_nothing(site in site(), (step, cause) in interruption()) {
        let mut deployment = site.start();
        let end = deployment.apply(Some((step * 3 / 4, cause)));
        prop_assert!(matches!(end, End::Done | End::Interrupted), "{end:?}");
        repair(&mut deployment, cause);
        let mut world = deployment.world;
        world.advance(Duration::from_mins(1));
        assert_safe(&site, &mut world);
        let has_rebooted = machines(&mut world).iter().any(|node| !node.boot.ends_with("-1"));
        if has_rebooted {
            start_by_hand(&site, &mut world);
        }
        let mut world = assert_completed(&site, site.deploy(world)).world;
        assert_files_are_the_owners(&site, &mut world);
        assert_split_fences_one_node(&world);
        assert_loser_waits(&world);
        prop_assert!(has_rebooted || (world.outages() == 0 && machines(&mut world)[0].replica(site.volume).is_primary()));
    }
}

#[test]
fn each_moment_of_a_run_is_safe_and_can_be_continued() {
    let site = Site::with(&["fstab", "disabled", "ignore", "stray", "service"]);
    for step in 0.. {
        let mut deployment = site.start();
        if deployment.apply(Some((step, Interruption::Killed))) == End::Done {
            return assert!(step > 40);
        }
        assert_safe(&site, &mut deployment.world);
        assert_completed(&site, site.deploy(deployment.world));
    }
}

#[test]
fn transport_of_running_services_changes_only_on_request_and_announces_the_stop() {
    let mut site = Site { declined: vec![Part::Corosync], ..Site::with(&[]) };
    let world = assert_completed(&site, site.start()).world;
    site.declined.clear();
    assert!(plan_text(&mut site.deploy(world.clone())).contains("corosync: left out"));
    // By then the services are stopped.
    for step in 7.. {
        let mut deployment = site.deploy(world.clone());
        let mut draft = site.draft(&mut deployment.world);
        draft.completion.as_mut().unwrap().choices.clear();
        deployment.spec = Spec::of(&draft).unwrap();
        assert!(plan_text(&mut deployment).contains("downtime: store-clone, store-group down"));
        let end = deployment.apply(Some((step, Interruption::Killed)));
        deployment.world.advance(Duration::from_mins(1));
        let mut stopped = deployment.world.clone();
        let mut world = assert_completed(&site, site.deploy(deployment.world)).world;
        assert!(machines(&mut world)[1].text(COROSYNC).unwrap().contains("knet"));
        if step == 9 {
            // The owner ends the outage by hand, so a second stop needs a second answer.
            run(&mut stopped, "ha-node-1", "crm_attribute -t crm_config -n stop-all-resources -D");
            stopped.advance(Duration::from_mins(1));
            let text = plan_text(&mut site.deploy(stopped));
            assert!(text.contains("remove /etc/hatui/due-transport") && !text.contains("stop Pacemaker"), "{text}");
        }
        if end == End::Done {
            return;
        }
    }
}

const QNETD: &str = "192.168.122.1";

fn with_vote(site: &Site, mut world: SimulatedMachines) -> Deployment {
    let mut draft = site.draft(&mut world);
    draft.corosync.get_or_insert_default().qdevice = Some(QNETD.to_owned());
    let mut deployment = site.deploy(world);
    deployment.spec = Spec::of(&draft).unwrap();
    deployment
}

fn has_delay(node: &Machine) -> bool {
    node.cib.as_deref().unwrap().contains(r#"name="pcmk_delay_base" value="10s""#)
}

#[test]
fn delays_go_only_after_the_third_vote_has_come_at_each_moment_of_a_run() {
    let site = Site::with(&["knet", "service"]);
    let world = assert_completed(&site, site.start()).world;
    let text = plan_text(&mut with_vote(&site, world.clone()));
    for part in ["the cluster stops to add the qdevice", "a split can move the service", "set pcmk_delay_base=0"] {
        assert!(text.contains(part), "{text}");
    }
    for step in 0.. {
        let mut deployment = with_vote(&site, world.clone());
        let end = deployment.apply(Some((step, Interruption::Killed)));
        deployment.world.advance(Duration::from_mins(1));
        let nodes = machines(&mut deployment.world);
        assert!(has_delay(&nodes[0]) || nodes.iter().all(|node| node.has_vote), "step {step}");
        // Once a file has the address, the next run needs no answer.
        let has_begun = nodes.iter().any(|node| node.text(COROSYNC).unwrap().contains(QNETD));
        let mut next = if has_begun { site.deploy(deployment.world) } else { with_vote(&site, deployment.world) };
        let text = plan_text(&mut next);
        let second = next.apply(None);
        assert_eq!(second, End::Done, "step {step}: {text}");
        next.world.advance(Duration::from_mins(1));
        assert!(next.world.service().is_ok() && next.world.violations().is_empty(), "step {step}: {text}");
        for node in machines(&mut next.world) {
            let file = node.text(COROSYNC).unwrap();
            assert!(file.contains("wait_for_all: 1") && !file.contains("two_node: 1"), "{file}");
            assert!(node.has_vote && node.unit("corosync-qdevice").enabled && !has_delay(&node), "step {step}: {text}");
            assert!(!node.files.keys().any(|path| path.contains("due-")), "step {step}: {text}");
        }
        if end == End::Done {
            let mut world = next.world.clone();
            assert!(plan_text(&mut with_vote(&site, next.world)).contains("nothing to do"));
            for node in HandMade::NODES {
                world.cut_power(node);
            }
            world.repair("ha-node-2");
            world.advance(Duration::from_mins(5));
            let flags = run(&mut world, "ha-node-2", "corosync-quorumtool -s");
            assert!(world.is_reachable("ha-node-2") && world.service().is_err(), "a lone node serves: {flags}");
            return assert!(step > 40);
        }
    }
}

#[test]
fn third_vote_shares_the_restart_of_knet_and_keeps_a_delay_where_quorum_is_ignored() {
    for declined in [vec![Part::Drbd], vec![Part::Drbd, Part::Quorum]] {
        let site = Site { declined, ..Site::with(&["ignore"]) };
        let mut deployment = with_vote(&site, site.hand_made().build(START));
        let text = plan_text(&mut deployment);
        assert_eq!(deployment.apply(None), End::Done, "{text}");
        assert_eq!(text.matches("stop Corosync").count(), 2, "{text}");
        let [node, _] = machines(&mut deployment.world);
        assert!(node.has_vote && node.text(COROSYNC).unwrap().contains("knet"), "{text}");
        assert_eq!(has_delay(&node), site.declined.contains(&Part::Quorum), "{text}");
    }
}

#[test]
fn third_vote_is_refused_beside_another_tie_rule_or_a_short_watchdog() {
    let site = Site::with(&[]);
    let sbd = |settings: &str| {
        let mut deployment = with_vote(&site, site.hand_made().build(START));
        let mut facts = deployment.read();
        let Probe::Read(node) = &mut facts.nodes[1] else { panic!("no node") };
        node.units.insert("sbd.service".to_owned(), node.unit("corosync"));
        node.files.entry("/etc/default/sbd".to_owned()).or_default().text = Some(settings.to_owned());
        provision_text(&deployment.spec, &facts, &plan(&deployment.spec, &facts))
    };
    assert!(sbd("SBD_WATCHDOG_TIMEOUT=5\n").contains("no third vote: SBD on ha-node-2"));
    assert!(sbd("SBD_DEVICE=/dev/sdc\nSBD_WATCHDOG_TIMEOUT=35\n").contains("no third vote: SBD on ha-node-2"));
    assert!(!sbd("SBD_WATCHDOG_TIMEOUT=\"35\"\n").contains("no third vote"));
    let mut made = site.hand_made();
    made.corosync = made.corosync.replace("votequorum", "votequorum\n  auto_tie_breaker: 1");
    assert!(plan_text(&mut with_vote(&site, made.build(START))).contains("corosync.conf has auto_tie_breaker"));
}

#[test]
fn completed_cluster_gets_the_current_fencing_script_and_nothing_else() {
    const SCRIPT: &str = "/usr/local/sbin/hatui-fence";
    let site = Site::with(&[]);
    let mut deployment = assert_completed(&site, site.start());
    let mut facts = deployment.read();
    let Probe::Read(host) = &mut facts.hosts[0] else { panic!("no host") };
    host.machine.files.get_mut(SCRIPT).unwrap().text = Some("an earlier one".to_owned());
    let steps = plan(&deployment.spec, &facts).steps;
    assert!(steps.len() == 1 && matches!(&steps[0].job, Job::Write { path, .. } if path == SCRIPT), "{steps:?}");
}

#[test]
fn node_that_has_lost_the_fence_handler_gets_it_again_and_nothing_else() {
    let site = Site::with(&[]);
    let mut deployment = assert_completed(&site, site.start());
    for is_empty in [false, true] {
        let mut facts = deployment.read();
        let Probe::Read(node) = &mut facts.nodes[1] else { panic!("no node") };
        let handler = node.files.keys().find(|path| path.starts_with("/etc/hatui/crm-fence-peer")).unwrap().clone();
        let file = node.files.remove(&handler).unwrap();
        if is_empty {
            node.files.insert(handler.clone(), hatui_provision::File { text: Some(String::new()), ..file });
        }
        let steps = plan(&deployment.spec, &facts).steps;
        assert!(steps.len() == 1 && matches!(&steps[0].job, Job::Write { path, .. } if *path == handler), "{steps:?}");
    }
}

#[test]
fn completed_cluster_is_not_destroyed() {
    let site = Site::with(&[]);
    let facts = read(&mut assert_completed(&site, site.start()).world);
    for adopted in [true, false] {
        let draft = Draft { adopted, other: std::collections::BTreeMap::new(), ..describe_cluster(&facts) };
        let removal = destroy(&Spec::of(&draft).unwrap(), &facts, &[]);
        assert!(removal.is_refused() || removal.steps.is_empty(), "{removal:?}");
    }
}

#[test]
fn unsafe_states_and_answers_are_refused() {
    let site = Site::with(&["service"]);
    for (command, address, unit, refusal) in [
        ("systemctl stop corosync", "192.168.122.230/24", "nginx", "not online"),
        ("drbdadm down store", "192.168.122.230/24", "nginx", "the copies may differ"),
        ("crm_attribute -t crm_config -n maintenance-mode -v true", "192.168.122.230/24", "nginx", "in maintenance"),
        ("true", "192.168.122.1/24", "nginx", "belongs to another machine"),
        ("true", "192.168.9.230/24", "nginx", "in none of its networks"),
        ("true", "192.168.122.230/24", "ngnix", "does not exist"),
        ("true", "192.168.122.230/24", "ssh", "each node needs ssh.service"),
    ] {
        let mut deployment = site.start();
        run(&mut deployment.world, "ha-node-2", command);
        let mut draft = site.draft(&mut deployment.world);
        draft.services[0] =
            ServiceDraft { address: Some(address.to_owned()), units: vec![unit.to_owned()], ..ServiceDraft::default() };
        deployment.spec = Spec::of(&draft).unwrap();
        let End::Refused(checks) = deployment.apply(None) else { panic!("{refusal}") };
        assert!(checks.iter().any(|check| check.level == Level::Refused && check.what.contains(refusal)), "{checks:?}");
    }
}

#[test]
fn part_that_would_arm_a_fencing_loop_is_left_out() {
    for (traits, part) in [(&["two_node", "no wait"][..], "fencing"), (&["one vote", "manual start"], "start-at-boot")]
    {
        let site = Site { declined: vec![Part::Quorum], ..Site::with(traits) };
        let text = plan_text(&mut site.start());
        assert!(text.contains(&format!("{part}: left out, because of this finding: after a split")), "{text}");
        assert_loser_waits(&assert_completed(&site, site.start()).world);

        let site = Site::with(traits);
        assert!(!plan_text(&mut site.start()).contains("fence-loop"));
        assert_loser_waits(&assert_completed(&site, site.start()).world);
    }
}

#[test]
fn owners_devices_with_swapped_plugs_are_neither_enabled_nor_relied_on() {
    for traits in [&["swapped", "disabled"][..], &["swapped"]] {
        let text = plan_text(&mut Site::with(traits).start());
        assert!(text.contains("fencing: left out, because of this finding: ha-node-1: pdu1 has the plug"), "{text}");
        assert!(!text.contains(": set stonith-enabled") && !text.contains(": set two_node in"), "{text}");
    }
}

#[test]
fn answer_that_names_the_other_machine_is_refused_before_fencing_is_enabled() {
    let site = Site::with(&["disabled"]);
    // The second UUID has the other byte order.
    for [name, value] in [
        ["ip", "203.0.113.12"],
        ["plug", "ha-node-2"],
        ["plug", "6F1C52E0-7D3A-4B8E-9C41-000000000002"],
        ["port", "e0521c6f-3a7d-8e4b-9c41-000000000002"],
    ] {
        let mut deployment = site.start();
        let mut draft = site.draft(&mut deployment.world);
        draft.completion.as_mut().unwrap().libvirt = None;
        draft.fencing = Some(FencingDraft { agent: "fence_ipmilan".to_owned(), ..FencingDraft::default() });
        draft.nodes[1]
            .fence
            .extend([(name, "7"), ("ip", "203.0.113.11")].map(|(name, value)| (name.to_owned(), value.to_owned())));
        draft.nodes[0]
            .fence
            .extend([("ip", "203.0.113.99"), (name, value)].map(|(name, value)| (name.to_owned(), value.to_owned())));
        deployment.spec = Spec::of(&draft).unwrap();
        let End::Refused(checks) = deployment.apply(None) else { panic!("{value}") };
        let what = format!("{name}={value} of fence-ha-node-1 belongs to another node, ha-node-2");
        assert!(checks.iter().any(|check| check.what == what), "{checks:?}");
        assert!(!machines(&mut deployment.world)[0].cib.as_deref().unwrap().contains("fence_ipmilan"));
    }
}

#[test]
fn server_gets_a_monitor_and_an_order_after_the_mount_that_the_same_run_adds() {
    let site = Site::with(&["clone", "server"]);
    let mut made = site.hand_made();
    made.configuration += "<constraints><rsc_colocation id='own-tie' rsc='Ledger' with-rsc='Disks' with-rsc-role='Promoted' score='INFINITY'/></constraints>";
    let mut world = assert_completed(&site, site.deploy(made.build(START))).world;
    let cib = machines(&mut world)[0].cib.clone().unwrap();
    assert!(cib.contains("Ledger-monitor-30s") && cib.contains("Ledger-after-store-fs"), "{cib}");
    assert!(cib.contains("Disk-monitor-29s"), "{cib}");

    let site = Site { declined: vec![Part::Servers], ..site };
    let text = plan_text(&mut site.deploy(made.build(START)));
    assert!(text.contains("[no-monitor]") && text.contains("Ledger can start before /mnt/store is mounted"), "{text}");
}

#[test]
fn server_is_left_alone_while_a_stray_node_stays() {
    let site = Site { declined: vec![Part::StrayNodes], ..Site::with(&["server", "stray"]) };
    let text = plan_text(&mut site.start());
    assert!(text.contains("servers: left out, because the CIB has a node that Corosync lacks"), "{text}");
    assert_completed(&site, site.start());
}

#[test]
fn node_id_that_knet_cannot_use_keeps_the_transport() {
    let made = HandMade {
        corosync: HandMade::default().corosync.replace("nodeid: ", "nodeid: 323226697"),
        ..HandMade::default()
    };
    let text = plan_text(&mut Site::with(&[]).deploy(made.build(START)));
    assert!(text.contains("knet needs a nodeid below 65536") && !text.contains("stop Corosync"), "{text}");
}
