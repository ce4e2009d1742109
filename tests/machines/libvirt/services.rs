//! The ready services and MariaDB, judged by their clients. Emulated machines are too slow for all of them on one cluster.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::Duration;

use super::wizard::{DONE, REVIEW, TESTING, follow};
use super::{CLUSTER, Host, NODES, assert_success};

const HATUI: &str = env!("CARGO_BIN_EXE_hatui");

/// Commits one numbered row after the other, and appends each acknowledged number to a file, until the file `stop` exists.
const MARIADB_WRITER: &str = r#"number=1
until [ -e stop ]; do
  if timeout 8 mariadb --skip-ssl --connect-timeout=4 -h 192.168.122.230 -u shop -pshop shop -e "INSERT IGNORE INTO orders VALUES ($number)"
  then echo $number >>acknowledged; number=$((number + 1)); fi
  sleep 1
done 2>/dev/null"#;

#[test]
#[ignore = "takes half an hour"]
fn services_web_site_and_mariadb_survive() {
    Host::up("trixie", "ready", "").play(&[
        ("a web site by the wizard", build_web_site),
        ("MariaDB beside it", add_mariadb),
        ("moves and power cuts", test_under_mariadb_client),
        ("nothing is left to do", assert_sound),
        ("data beside the volume", put_data_beside_volume),
    ]);
}

#[test]
#[ignore = "takes 20 minutes"]
fn services_nfs_share_survives() {
    Host::up("trixie", "ready", &cluster_with("kind = 'nfs'")).play(&[
        ("the cluster", Host::build),
        ("moves and power cuts", |host| test_failover(host, "move,power", "writes acknowledged, none lost")),
        ("nothing is left to do", assert_sound),
    ]);
}

/// The cluster begins as release 0.3.0 would run the database, with its data beside the volume.
#[test]
#[ignore = "takes half an hour"]
fn postgresql_keeps_a_table_of_the_passive_node() {
    let cluster = cluster_with("units = ['postgresql@17-main']\npackages = ['postgresql']");
    Host::up("trixie", "ready", &cluster).play(&[
        ("the cluster", build_with_warning),
        ("a table on the passive node", leave_table_behind),
        ("the copy to the volume", copy_database),
        ("an upgrade of the passive node", reinstall_on_passive_node),
        ("moves and power cuts", |host| {
            test_failover(host, "move,power", "commits acknowledged, none lost");
            assert_eq!(sql(host, host.primary(), "SELECT count(*) FROM customers"), "100\n");
        }),
        ("nothing is left to do", assert_sound),
    ]);
}

#[test]
#[ignore = "takes a quarter of an hour"]
fn postgresql_is_set_up_on_debian_12() {
    Host::up("bookworm", "ready", &cluster_with("kind = 'postgresql'")).play(&[
        ("the cluster", Host::build),
        ("a move and the move back", |host| test_failover(host, "move", "commits acknowledged, none lost")),
        ("nothing is left to do", assert_sound),
    ]);
}

#[test]
#[ignore = "takes a quarter of an hour"]
fn web_site_is_set_up_on_ubuntu() {
    let cluster = cluster_with("kind = 'web'").replace("debian-12-genericcloud", "noble-server-cloudimg");
    Host::up("bookworm", "ubuntu-24.04", &cluster.replace(".qcow2", ".img")).play(&[
        ("the cluster", Host::build),
        ("a move and the move back", |host| test_failover(host, "move", "requests answered from the volume")),
        ("nothing is left to do", assert_sound),
    ]);
}

fn cluster_with(service: &str) -> String {
    CLUSTER.replace("[[service]]", &format!("[[service]]\n{service}")).replace("4 GiB", "400 MiB")
}

fn test_failover(host: &Host, parts: &str, proof: &str) {
    let report = assert_success(host.provision(&["test", "--only", parts, "--confirm", "my_cluster"]));
    eprintln!("{report}");
    assert!(report.contains(proof), "{report}");
    assert_eq!(host.on(host.primary(), "find /srv -name .hatui-test"), "");
}

/// The exit code of hatui on this cluster, and what it prints.
fn hatui(host: &Host, args: &[&str]) -> (i32, String) {
    let output = host.output(&[&[HATUI, "--cluster", "my_cluster"], args, &["--wait", "90"]].concat());
    (output.status.code().unwrap_or(-1), String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned())
}

fn sql(host: &Host, node: usize, statement: &str) -> String {
    host.on(node, &format!("cd / && runuser -u postgres -- psql -At -c '{statement}'"))
}

fn build_web_site(host: &Host) {
    let _ = std::fs::remove_file(host.file());
    let mut wizard = host.open(&["provision"]);
    for (question, keys) in [
        ("Where will the cluster run?", "n\r"),
        ("debian-13", "\r"),
        ("Which name and network?", "\r"),
        ("Where is the data?", "1 GiB\r"),
        ("What will the cluster run?", "w\t192.168.122.230/24\r"),
    ] {
        wizard.wait_for(question, 120);
        wizard.keys(keys);
    }
    follow(&wizard, &[REVIEW], Duration::from_mins(2));
    wizard.deliberate_keys("yes\r");
    follow(&wizard, &[TESTING], Duration::from_mins(30));
    // The whole test comes later, with all services.
    wizard.keys("\x03");
    follow(&wizard, &[DONE], Duration::from_mins(10));
    wizard.wait_for("The web site is at http://192.168.122.230/", 10);
    wizard.deliberate_keys("q");
    wizard.wait_for_exit(60);
    let page = host.run(&["curl", "--silent", "--noproxy", "*", "http://192.168.122.230/"]);
    assert!(page.contains(&format!("<span id=\"node\">{}<", NODES[host.primary()].0)), "{page}");
}

fn add_mariadb(host: &Host) {
    host.edit(|file| {
        let service = &mut file.services[0];
        service.units = vec!["mariadb".to_owned()];
        service.packages = vec!["mariadb-server".to_owned()];
        service.data = vec!["/var/lib/mysql".to_owned()];
    });
    for node in 0..2 {
        let folder = "/etc/mysql/mariadb.conf.d";
        host.on(
            node,
            &format!(
                "mkdir -p {folder} && printf '[mysqld]\\nbind-address=*\\nskip-name-resolve\\n' >{folder}/99-shop.cnf"
            ),
        );
    }
    host.build();
}

fn build_with_warning(host: &Host) {
    let (code, text) = host.provision(&["plan"]);
    assert!(code == 2 && text.contains("keeps its data in /var/lib/postgresql/17/main, not on store"), "{text}");

    // Only a unit that the cluster has already gets through.
    host.edit(|file| file.services[0].units.clear());
    assert_success(host.provision(&["apply", "--yes", "--no-proof"]));
    for node in [0, 1] {
        host.on(node, "systemctl disable --now postgresql && systemctl stop postgresql@17-main");
    }
    let unit = r#"<primitive id="store-postgresql_17-main" class="systemd" type="postgresql@17-main"/>"#;
    host.on(
        0,
        &format!(
            "cibadmin --modify --allow-create -X '<group id=\"store-group\">{unit}</group>' && crm_resource --wait"
        ),
    );
    host.edit(|file| file.services[0].units = vec!["postgresql@17-main".to_owned()]);
    let text = assert_success(host.provision(&["apply", "--yes", "--no-proof"]));
    assert!(text.contains("keeps its data in /var/lib/postgresql/17/main, not on store"), "{text}");
    assert!(assert_success(host.provision(&["plan"])).contains("nothing to do"));
}

fn leave_table_behind(host: &Host) {
    let active = host.primary();
    sql(host, active, "CREATE TABLE IF NOT EXISTS customers AS SELECT generate_series(1, 100) AS number");
    let (code, status) = hatui(host, &["status"]);
    assert!(code != 0 && status.contains("/var/lib/postgresql/17/main"), "{status}");
    let (_, preview) = hatui(host, &["plan", "resource", "move", "store-group"]);
    assert!(preview.contains("/var/lib/postgresql/17/main"), "{preview}");
    eprintln!("{status}\n{preview}");
    let name = NODES[1 - active].0;
    host.on(
        0,
        &format!(
            "crm_resource -r store-group --move --node {name} && crm_resource --wait && crm_resource -r store-group --clear"
        ),
    );
}

fn copy_database(host: &Host) {
    let passive = 1 - host.primary();
    host.edit(|file| {
        let database = &mut file.services[0];
        database.units.clear();
        database.kind = Some("postgresql".to_owned());
        database.data_from = None;
    });
    let (code, text) = host.provision(&["plan"]);
    assert!(code == 2 && text.contains("only one set of data"), "{text}");
    host.edit(|file| file.services[0].data_from = Some(NODES[passive].0.to_owned()));
    eprintln!("{text}\n{}", assert_success(host.provision(&["apply", "--yes", "--no-proof"])));
    assert_eq!(sql(host, host.primary(), "SELECT count(*) FROM customers"), "100\n");
    host.on(passive, "test -e /var/lib/postgresql/17/main/PG_VERSION");
}

/// A reinstallation runs the same scripts of the package as an upgrade does.
fn reinstall_on_passive_node(host: &Host) {
    let passive = 1 - host.primary();
    host.on(passive, "DEBIAN_FRONTEND=noninteractive apt-get -qq -y install --reinstall postgresql-17");
    assert_eq!(host.on(passive, "pgrep -c -x postgres; ls -A /srv/store"), "0\n");
}

fn test_under_mariadb_client(host: &Host) {
    let set_up = "CREATE OR REPLACE DATABASE shop; CREATE TABLE shop.orders (number INT PRIMARY KEY); \
                  GRANT ALL ON shop.* TO shop IDENTIFIED BY 'shop'";
    host.on(host.primary(), &format!("mariadb -e \"{set_up}\""));
    host.run(&["rm", "-f", "stop", "acknowledged"]);
    let mut writer = host.command(&["sh", "-c", MARIADB_WRITER]).spawn().unwrap();
    let tested =
        catch_unwind(AssertUnwindSafe(|| test_failover(host, "move,power", "requests answered from the volume")));
    host.run(&["touch", "stop"]);
    writer.wait().unwrap();
    tested.unwrap();

    let last: u64 = host.run(&["tail", "-n", "1", "acknowledged"]).trim().parse().unwrap();
    let found =
        host.on(host.primary(), &format!("mariadb -N -e 'SELECT count(*) FROM shop.orders WHERE number <= {last}'"));
    assert_eq!(found.trim(), last.to_string());
    eprintln!("MariaDB: {last} commits acknowledged, none lost");
}

fn assert_sound(host: &Host) {
    // Just after a failover, an emulated node can be too busy to answer in time. Then the plan says that it is unknown.
    let plan = assert_success((0..3).map(|_| host.provision(&["plan"])).find(|(code, _)| *code != 3).unwrap());
    assert!(plan.contains("nothing to do") && !plan.contains("warning:"), "{plan}");
    let status = assert_success(hatui(host, &["status"]));
    eprintln!("{status}");
    assert!(status.contains("HEALTHY") && !status.contains("not checked"), "{status}");
}

/// Each node gets a copy of the site on its own disk, behind a link on the volume.
fn put_data_beside_volume(host: &Host) {
    let active = host.primary();
    host.on(1 - active, "mkdir -p /var/www/beside");
    host.on(active, "mv -T /srv/store/www /var/www/beside && ln -s /var/www/beside /srv/store/www");
    let (code, report) = host.provision(&["test", "--only", "move", "--confirm", "my_cluster"]);
    eprintln!("{report}");
    assert!(code == 2 && report.contains("failover test failed"), "{report}");
}
