//! The ready services and MariaDB on one cluster, judged by their clients.

use std::time::Duration;

use super::wizard::{DONE, REVIEW, TESTING, follow};
use super::{CLUSTER, Host, NODES, assert_success, parse_draft};

const HATUI: &str = env!("CARGO_BIN_EXE_hatui");

/// A database as release 0.3.0 would run it, with its data beside the volume, and a share.
const MORE: &str = "
[[volume]]\nname = 'db'\nsize = '1 GiB'\nmount = '/srv/db'
[[volume]]\nname = 'share'\nsize = '400 MiB'\nmount = '/srv/share'
[[service]]\nvolume = 'db'\naddress = '192.168.122.231/24'\nunits = ['postgresql@17-main']\npackages = ['postgresql']
[[service]]\nvolume = 'share'\naddress = '192.168.122.232/24'\nkind = 'nfs'
";

/// Commits one numbered row after the other, and appends each acknowledged number to a file, until the file `stop` exists.
const MARIADB_WRITER: &str = r#"number=1
until [ -e stop ]; do
  if timeout 8 mariadb --skip-ssl --connect-timeout=4 -h 192.168.122.230 -u shop -pshop shop -e "INSERT IGNORE INTO orders VALUES ($number)"
  then echo $number >>acknowledged; number=$((number + 1)); fi
  sleep 1
done 2>/dev/null"#;

#[test]
#[ignore = "takes most of an hour"]
fn services_survive_under_their_clients() {
    Host::up("trixie", "ready", "").play(&[
        ("a web site by the wizard", build_web_site),
        ("more services", add_services),
        ("a table on the passive node", leave_table_behind),
        ("the copy to the volume", copy_database),
        ("moves and power cuts", test_under_clients),
        ("nothing is left to do", assert_sound),
        ("data beside the volume", put_data_beside_volume),
    ]);
}

#[test]
#[ignore = "takes a quarter of an hour"]
fn postgresql_is_set_up_on_debian_12() {
    let cluster = CLUSTER.replace("[[service]]", "[[service]]\nkind = 'postgresql'").replace("4 GiB", "1 GiB");
    Host::up("bookworm", "ready", &cluster).play(&[
        ("the cluster", Host::build),
        ("moves and a fencing", |host| {
            let report =
                assert_success(host.provision(&["test", "--only", "move,fence-primary", "--confirm", "my_cluster"]));
            eprintln!("{report}");
            assert!(report.contains("commits acknowledged, none lost"), "{report}");
        }),
        ("nothing is left to do", assert_sound),
    ]);
}

/// The exit code of hatui on this cluster, and what it prints.
fn hatui(host: &Host, args: &[&str]) -> (i32, String) {
    let output = host.output(&[&[HATUI, "--cluster", "my_cluster"], args].concat());
    (output.status.code().unwrap_or(-1), String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned())
}

fn node_with(host: &Host, volume: &str) -> usize {
    usize::from(!host.on(0, &format!("drbdadm role {volume}")).starts_with("Primary"))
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
        ("Which addresses?", "\r"),
        ("Where is the data?", "1 GiB\r"),
        ("What will the cluster run?", "w\t192.168.122.230/24\r"),
    ] {
        wizard.wait_for(question, 120);
        wizard.keys(keys);
    }
    follow(&wizard, &[REVIEW], Duration::from_mins(2));
    wizard.keys("yes\r");
    follow(&wizard, &[TESTING], Duration::from_mins(30));
    // The whole test comes later, with all services.
    wizard.keys("\x03");
    follow(&wizard, &[DONE], Duration::from_mins(10));
    wizard.wait_for("The web site is at http://192.168.122.230/", 10);
    wizard.keys("q");
    wizard.wait_for_exit(60);
    let page = host.run(&["curl", "--silent", "--noproxy", "*", "http://192.168.122.230/"]);
    assert!(page.contains(&format!("<span id=\"node\">{}<", NODES[host.primary()].0)), "{page}");
}

fn add_services(host: &Host) {
    host.edit(|file| {
        let more = parse_draft(MORE);
        file.volumes.splice(1.., more.volumes);
        file.services.splice(1.., more.services);
        let first = &mut file.services[0];
        first.volume = Some("store".to_owned());
        first.units = vec!["mariadb".to_owned()];
        first.packages = vec!["mariadb-server".to_owned()];
        first.data = vec!["/var/lib/mysql".to_owned()];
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
    let text = assert_success(host.provision(&["apply", "--yes"]));
    eprintln!("{text}");
    assert!(text.contains("keeps its data in /var/lib/postgresql/17/main, not on db"), "{text}");
    assert!(assert_success(host.provision(&["plan"])).contains("nothing to do"));
}

fn leave_table_behind(host: &Host) {
    let active = node_with(host, "db");
    sql(host, active, "CREATE TABLE IF NOT EXISTS customers AS SELECT generate_series(1, 100) AS number");
    let (code, status) = hatui(host, &["status"]);
    assert!(code != 0 && status.contains("/var/lib/postgresql/17/main"), "{status}");
    let (_, preview) = hatui(host, &["plan", "resource", "move", "db-group"]);
    assert!(preview.contains("/var/lib/postgresql/17/main"), "{preview}");
    eprintln!("{status}\n{preview}");
    let name = NODES[1 - active].0;
    host.on(
        0,
        &format!(
            "crm_resource -r db-group --move --node {name} && crm_resource --wait && crm_resource -r db-group --clear"
        ),
    );
}

fn copy_database(host: &Host) {
    let passive = 1 - node_with(host, "db");
    host.edit(|file| {
        let database = &mut file.services[1];
        database.units.clear();
        database.kind = Some("postgresql".to_owned());
        database.data_from = None;
    });
    let (code, text) = host.provision(&["plan"]);
    assert!(code == 2 && text.contains("only one set of data"), "{text}");
    host.edit(|file| file.services[1].data_from = Some(NODES[passive].0.to_owned()));
    eprintln!("{text}\n{}", assert_success(host.provision(&["apply", "--yes"])));
    assert_eq!(sql(host, node_with(host, "db"), "SELECT count(*) FROM customers"), "100\n");
    host.on(passive, "test -e /var/lib/postgresql/17/main/PG_VERSION");
}

fn test_under_clients(host: &Host) {
    let set_up = "CREATE OR REPLACE DATABASE shop; CREATE TABLE shop.orders (number INT PRIMARY KEY); \
                  GRANT ALL ON shop.* TO shop IDENTIFIED BY 'shop'";
    host.on(host.primary(), &format!("mariadb -e \"{set_up}\""));
    host.run(&["rm", "-f", "stop", "acknowledged"]);
    let mut writer = host.command(&["sh", "-c", MARIADB_WRITER]).spawn().unwrap();
    let (code, report) = host.provision(&["test", "--only", "move,power", "--confirm", "my_cluster"]);
    host.run(&["touch", "stop"]);
    writer.wait().unwrap();
    eprintln!("{report}");
    assert_eq!(code, 0, "{report}");
    for proof in
        ["requests answered from the volume", "commits acknowledged, none lost", "writes acknowledged, none lost"]
    {
        assert!(report.contains(proof), "{report}");
    }

    let last: u64 = host.run(&["tail", "-n", "1", "acknowledged"]).trim().parse().unwrap();
    let found =
        host.on(host.primary(), &format!("mariadb -N -e 'SELECT count(*) FROM shop.orders WHERE number <= {last}'"));
    assert_eq!(found.trim(), last.to_string());
    eprintln!("MariaDB: {last} commits acknowledged, none lost");
    assert_eq!(sql(host, node_with(host, "db"), "SELECT count(*) FROM customers"), "100\n");
    assert_eq!(host.on(host.primary(), "find /srv -name .hatui-test"), "");
}

fn assert_sound(host: &Host) {
    let plan = assert_success(host.provision(&["plan"]));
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
