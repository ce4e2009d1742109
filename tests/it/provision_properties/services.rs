//! The laws for services with data: the ready ones, and a unit with its directory.

use std::time::Duration;

use hatui_base::wire::Argv;
use hatui_provision::draft::Draft;
use hatui_provision::spec::Spec;
use hatui_provision::{Job, Level, Probe, plan};
use hatui_sim::machines::ReadFault;
use hatui_ui::report::provision::checks_text;
use proptest::prelude::*;
use proptest::sample::select;

use super::deployment::{Deployment, End};
use super::{Situation, cases, interruption, repair};
use crate::support::provision_fixtures::EXISTING;

const NODES: [&str; 2] = ["ha-node-1", "ha-node-2"];

/// A service: its lines in the cluster file, its package, and its directory on a node and on the volume.
#[derive(Debug, Clone, Copy)]
struct Server {
    lines: &'static str,
    package: &'static str,
    local: &'static str,
    on_volume: &'static str,
}

const POSTGRESQL: Server = Server {
    lines: "kind = 'postgresql'",
    package: "postgresql",
    local: "/var/lib/postgresql/15/main",
    on_volume: "/srv/store/postgresql",
};
const MARIADB: Server = Server {
    lines: "units = ['mariadb']\npackages = ['mariadb-server']\ndata = ['/var/lib/mysql']",
    package: "mariadb-server",
    local: "/var/lib/mysql",
    on_volume: "/srv/store/var/lib/mysql",
};
const WEB: Server =
    Server { lines: "kind = 'web'", package: "nginx", local: "/var/www/html", on_volume: "/srv/store/www" };
const NFS: Server =
    Server { lines: "kind = 'nfs'", package: "nfs-kernel-server", local: "", on_volume: "/srv/store/nfs" };

fn spec(lines: &str) -> Spec {
    Spec::parse(&EXISTING.replace("[[service]]", &format!("[[service]]\n{lines}"))).unwrap()
}

fn machines(lines: &str, order: u64) -> Deployment {
    let packages = [Vec::new(), Vec::new()];
    let mut deployment =
        Situation { is_made: false, is_spread: false, packages, has_default: [false; 2], order }.simulate();
    deployment.spec = spec(lines);
    deployment
}

/// Applies the file, which must lead to a running service and an empty plan.
fn complete(deployment: &mut Deployment) {
    let end = deployment.apply(None);
    let is_whole = end == End::Done && deployment.world.service().is_ok() && deployment.world.violations().is_empty();
    assert!(is_whole, "{}", deployment.history(&end));
}

fn checks(deployment: &mut Deployment) -> String {
    let facts = deployment.read();
    checks_text(&plan(&deployment.spec, &facts).checks)
}

fn assert_refused(deployment: &mut Deployment, expected: &[&str]) {
    let facts = deployment.read();
    let plan = plan(&deployment.spec, &facts);
    let text = checks_text(&plan.checks);
    assert!(plan.is_refused() && expected.iter().all(|part| text.contains(part)), "{text}");
}

proptest! {
    #![proptest_config(cases())]

    #[test]
    fn interrupted_set_up_ends_with_the_chosen_data_on_each_node(
        server in select(vec![POSTGRESQL, MARIADB, WEB, NFS]),
        has_data in any::<[bool; 2]>(),
        (chosen, is_added, order) in (0..2_usize, any::<bool>(), any::<u64>()),
        (step, interruption) in interruption(),
    ) {
        let mut deployment = machines("", order);
        if is_added {
            complete(&mut deployment);
        }
        // The packages of the first node get other ids than those of the second.
        deployment.world.add_user(NODES[0], "messagebus", 100);
        let holders: Vec<usize> = (0..2).filter(|at| has_data[*at] && !server.local.is_empty()).collect();
        for &at in &holders {
            deployment.world.run_server(NODES[at], server.package, server.local, 1 + at as u64);
        }
        deployment.spec = spec(server.lines);
        let mut source = holders.first().copied();
        if holders.len() == 2 {
            assert_refused(&mut deployment, &["only one set of data"]);
            deployment.spec = spec(&format!("{}\ndata-from = '{}'", server.lines, NODES[chosen]));
            source = Some(chosen);
        }

        deployment.apply(Some((if is_added { step / 3 } else { step }, interruption)));
        repair(&mut deployment, interruption);
        complete(&mut deployment);

        let expected = Some(source.map_or(0, |at| 1 + at as u64));
        prop_assert_eq!(deployment.world.served_data(server.on_volume), expected);
        for at in holders {
            prop_assert!(deployment.world.local_data(NODES[at]).values().any(|content| *content == 1 + at as u64));
        }
        deployment.world.advance(Duration::from_mins(1));
        let active = deployment.world.service().unwrap().to_owned();
        deployment.world.cut_power(&active);
        deployment.world.advance(Duration::from_mins(1));
        prop_assert!(deployment.world.service().is_ok(), "{:?}", deployment.world.service());
        prop_assert_eq!(deployment.world.served_data(server.on_volume), expected);
    }
}

#[test]
fn each_service_is_built_with_first_data() {
    for server in [POSTGRESQL, MARIADB, WEB, NFS] {
        let mut deployment = machines(server.lines, 0);
        complete(&mut deployment);
        assert_eq!(deployment.world.served_data(server.on_volume), Some(0), "{server:?}");
        let facts = deployment.read();
        assert!(plan(&deployment.spec, &facts).checks.iter().all(|check| check.level == Level::Note), "{server:?}");
    }
}

#[test]
fn database_of_the_passive_node_is_copied_when_it_is_chosen() {
    let mut deployment = machines("units = ['postgresql@15-main']\npackages = ['postgresql']", 0);
    assert_refused(&mut deployment, &["by default keeps its data in /var/lib/postgresql/15/main, not on store"]);

    // Only a unit that the cluster has already gets through.
    let with_unit = core::mem::replace(&mut deployment.spec, spec("packages = ['postgresql']"));
    complete(&mut deployment);
    let unit = r#"<primitive id="store-postgresql_15-main" class="systemd" type="postgresql@15-main"/>"#;
    let group = format!(r#"<resources><group id="store-group">{unit}</group></resources>"#);
    deployment.world.run(NODES[0], &Argv::new("cibadmin").args(["-M", "-c"]), group.as_bytes());
    deployment.spec = with_unit;
    complete(&mut deployment);
    let passive = *NODES.iter().find(|name| deployment.world.service() != Ok(name)).unwrap();
    deployment.world.run_server(passive, POSTGRESQL.package, POSTGRESQL.local, 7);

    deployment.spec = spec(POSTGRESQL.lines);
    assert_refused(&mut deployment, &["data-from = \"ha-node-1\" or data-from = \"ha-node-2\""]);
    deployment.spec = spec(&format!("{}\ndata-from = '{passive}'", POSTGRESQL.lines));
    let text = checks(&mut deployment);
    assert!(text.contains("down until its data is on the volume") && text.contains("the original is kept"), "{text}");
    complete(&mut deployment);
    assert_eq!(deployment.world.served_data(POSTGRESQL.on_volume), Some(7));
    assert_eq!(deployment.world.local_data(passive)[POSTGRESQL.local], 7);
}

#[test]
fn old_choice_never_replaces_the_data_of_the_volume() {
    let lines = format!("{}\ndata-from = 'ha-node-2'", POSTGRESQL.lines);
    let mut deployment = machines(&lines, 0);
    deployment.world.run_server(NODES[1], POSTGRESQL.package, POSTGRESQL.local, 7);
    complete(&mut deployment);
    deployment.spec = spec("");
    complete(&mut deployment);

    deployment.spec = spec(&lines);
    assert_refused(&mut deployment, &["the volume has data in /srv/store/postgresql", "data-from = \"volume\""]);
    deployment.spec = spec(&format!("{}\ndata-from = 'volume'", POSTGRESQL.lines));
    complete(&mut deployment);
}

#[test]
fn unit_is_not_left_without_its_directory() {
    let mut deployment = machines(MARIADB.lines, 0);
    complete(&mut deployment);
    deployment.spec = spec("units = ['mariadb']");
    assert_refused(&mut deployment, &["/var/lib/mysql is not in `data` any more"]);
}

#[test]
fn kind_does_not_begin_empty_beside_the_data_of_a_dropped_directory() {
    let mut deployment = machines("units = ['nginx']\npackages = ['nginx']\ndata = ['/var/www']", 0);
    complete(&mut deployment);
    deployment.spec = spec(WEB.lines);
    assert_refused(&mut deployment, &["mv -T /srv/store/var/www/html /srv/store/www"]);
}

#[test]
fn choice_of_an_empty_volume_is_refused() {
    let mut deployment = machines("", 0);
    complete(&mut deployment);
    deployment.world.run_server(NODES[1], MARIADB.package, MARIADB.local, 7);
    deployment.spec = spec(&format!("{}\ndata-from = 'volume'", MARIADB.lines));
    assert_refused(
        &mut deployment,
        &["ha-node-2: `data-from` would start the service without the data in /var/lib/mysql"],
    );
}

#[test]
fn unit_joins_a_kind_on_its_volume() {
    let mut deployment = machines(WEB.lines, 0);
    complete(&mut deployment);
    deployment.spec = spec(&format!("{}\n{}", WEB.lines, MARIADB.lines));
    complete(&mut deployment);
    assert_eq!([WEB, MARIADB].map(|server| deployment.world.served_data(server.on_volume)), [Some(0); 2]);
}

#[test]
fn node_that_cannot_be_read_refuses_the_plan() {
    let mut deployment = machines(POSTGRESQL.lines, 0);
    deployment.world.fail_reads(NODES[1], Some(ReadFault::Truncated));
    assert_refused(&mut deployment, &["ha-node-2: cannot be read"]);
}

#[test]
fn umbrella_unit_is_refused_before_it_is_installed() {
    let mut deployment = machines("units = ['postgresql']\npackages = ['postgresql']", 0);
    assert_refused(&mut deployment, &["postgresql.service is an umbrella", "kind = \"postgresql\""]);
}

#[test]
fn kind_is_refused_on_a_system_for_which_it_is_not_written() {
    let mut deployment = machines(NFS.lines, 0);
    let mut facts = deployment.read();
    for node in &mut facts.nodes {
        let Probe::Read(machine) = node else { panic!("{node:?}") };
        (machine.system, machine.version) = ("almalinux".to_owned(), "9.6".to_owned());
    }
    let text = checks_text(&plan(&deployment.spec, &facts).checks);
    assert!(text.contains("refused: ha-node-2: kind = \"nfs\" is not written for almalinux 9.6"), "{text}");
}

#[test]
fn database_has_the_version_of_its_ubuntu() {
    for (release, package) in [("22.04", "postgresql-14"), ("24.04", "postgresql-16"), ("26.04", "postgresql-18")] {
        let mut deployment = machines(POSTGRESQL.lines, 0);
        let mut facts = deployment.read();
        for node in &mut facts.nodes {
            let Probe::Read(machine) = node else { panic!("{node:?}") };
            (machine.system, machine.version) = ("ubuntu".to_owned(), release.to_owned());
        }
        let plan = plan(&deployment.spec, &facts);
        let installs = |job: &Job| matches!(job, Job::Install(names) if names.iter().any(|name| name == package));
        assert!(!checks_text(&plan.checks).contains("is not written"), "{release}");
        assert!(plan.steps.iter().any(|step| installs(&step.job)), "{release}");
    }
}

#[test]
fn agent_of_an_earlier_release_stops_before_the_unit_replaces_it() {
    let mut deployment = machines(POSTGRESQL.lines, 0);
    complete(&mut deployment);
    let mut facts = deployment.read();
    for node in &mut facts.nodes {
        let Probe::Read(machine) = node else { panic!("{node:?}") };
        machine.files.retain(|path, _| !path.contains("hatui-postgresql.service"));
        let cib = machine.cib.take().unwrap().replace(r#"class="systemd""#, r#"class="ocf" provider="heartbeat""#);
        machine.cib = Some(cib.replace("hatui-postgresql", "pgsql"));
    }
    let plan = plan(&deployment.spec, &facts);
    let text = checks_text(&plan.checks);
    assert!(text.contains("is at risk until") && text.contains("the change stops store.postgresql"), "{text}");
    let steps = format!("{:?}", plan.steps);
    let order =
        ["write /etc/systemd", "store.postgresql has stopped", "delete store.postgresql", "configure the service"];
    assert!(order.map(|step| steps.find(step).unwrap_or_else(|| panic!("{step}"))).is_sorted(), "{steps}");
}

#[test]
fn default_site_of_nginx_is_disabled_and_a_running_server_restarts_for_it() {
    let mut deployment = machines(WEB.lines, 0);
    complete(&mut deployment);
    assert!(!checks(&mut deployment).contains("at risk"));
    for node in NODES {
        deployment.world.enable_default_site(node);
    }
    let text = checks(&mut deployment);
    assert!(text.contains("hidden files and .php too") && text.contains("the server of a web site restarts"), "{text}");
    complete(&mut deployment);
    assert!(!checks(&mut deployment).contains("at risk"));
}

#[test]
fn service_has_its_name_and_keeps_it() {
    let mut deployment = machines("name = 'web'\nkind = 'web'", 0);
    complete(&mut deployment);
    let Probe::Read(machine) = deployment.read().nodes.remove(0) else { panic!("not read") };
    assert!(machine.cib.is_some_and(|cib| cib.contains(r#"<group id="web""#) && !cib.contains("store-group")));
    deployment.spec = spec(WEB.lines);
    assert_refused(&mut deployment, &["hatui renames no service", "name = \"web\""]);
}

#[test]
fn program_that_would_lose_its_data_in_a_failover_is_not_built() {
    for (unit, data, loss) in [
        ("mariadb", "", "keeps its data in /var/lib/mysql"),
        ("rabbitmq-server", "data = ['/var/lib/rabbitmq']", "starts empty after a failover"),
        ("redis-server", "data = ['/var/lib/redis']", "up to an hour"),
    ] {
        assert_refused(&mut machines(&format!("units = ['{unit}']\npackages = ['{unit}']\n{data}"), 0), &[loss]);
    }
}

#[test]
fn share_admits_a_public_network_only_by_its_name() {
    let is_open = |lines: &str, address: &str| {
        let mut deployment = machines(lines, 0);
        let mut file = Draft::parse(&EXISTING.replace("[[service]]", &format!("[[service]]\n{lines}"))).unwrap();
        file.services[0].address = Some(address.to_owned());
        deployment.spec = Spec::of(&file).unwrap();
        checks(&mut deployment).lines().any(|line| line.starts_with("refused") && line.contains("public network"))
    };
    assert!(is_open(NFS.lines, "203.0.113.9/24") && is_open(NFS.lines, "172.16.9.9/8"));
    assert!(!is_open(NFS.lines, "172.16.9.9/24") && !is_open(POSTGRESQL.lines, "203.0.113.9/24"));
    assert!(!is_open("kind = 'nfs'\nclients = ['203.0.113.0/24']", "203.0.113.9/24"));
}

#[test]
fn mistakes_in_a_service_are_named() {
    for (lines, expected) in [
        ("kind = 'mariadb'", "use `units` and `data`"),
        ("kind = 'postgresql'\nunits = ['postgresql@17-main']", "`kind` starts this server already"),
        ("kind = 'postgresql'\npassword = 'hunter2'", "does not belong into this file"),
        ("kind = 'nfs'\nclients = ['10.0.0.5/24']", "write `10.0.0.0/24` for the network"),
        ("kind = 'web'\nclients = ['10.0.0.0/24']", "only for the kinds"),
        ("kind = 'web'\ndata-from = 'ha-node2'", "did you mean `ha-node-2`"),
        ("data = ['/var/lib/mysql']", "needs `units`"),
        ("units = ['a']\ndata = ['/var/lib']", "each node needs its own files"),
        ("units = ['a']\ndata = ['/srv/store/a']", "on a volume already"),
    ] {
        let errors = Spec::parse(&EXISTING.replace("[[service]]", &format!("[[service]]\n{lines}"))).unwrap_err();
        let text = errors[0].to_string();
        assert!(text.contains(expected) && !text.contains("hunter2"), "{lines}: {text}");
    }
}
