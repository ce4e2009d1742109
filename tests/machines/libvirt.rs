//! `hatui provision` for real: machines that libvirt runs, from a cloud image to a cluster that fails over.

mod changes;
mod classic;
mod member;
mod mistakes;
mod module;
mod saved;
mod second_day;
mod services;
mod site;
mod systems;
mod takeover;
mod tutorial;
mod wizard;

use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};
use std::time::{Duration, Instant};

use hatui_provision::draft::Draft;
use hatui_test_harness::terminal::Terminal;

/// The file of the classic tutorial.
const CLUSTER: &str = include_str!("../libvirt/cluster.toml");
const NODES: [(&str, &str); 3] =
    [("ha-node-1", "192.168.122.220"), ("ha-node-2", "192.168.122.222"), ("ha-node-3", "192.168.122.224")];
/// For a shell on a node: the name of its first network card.
const CARD: &str = "$(ip route show default | cut -d ' ' -f 5)";
const KNOWN_HOSTS: &str = "/root/.local/state/hatui/provision/my_cluster.known_hosts";

/// A libvirt host. A guard process stops it on drop, and also if this test is killed.
struct Host {
    directory: PathBuf,
    guard: Option<Child>,
    /// Whether hatui runs as a member of the group `libvirt`, not as root.
    is_member: bool,
    _lock: std::fs::File,
}

fn host_script() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/libvirt/host")
}

/// The path of the stand-in for the ISO of a release of Ubuntu. It is built if it is not in the cache.
fn ubuntu_iso(release: &str) -> String {
    let made = Command::new(host_script().with_file_name("ubuntu-iso")).arg(release).output().unwrap();
    assert!(made.status.success(), "{}", String::from_utf8_lossy(&made.stderr));
    String::from_utf8_lossy(&made.stdout).trim().to_owned()
}

impl Host {
    /// Starts a host with the cloud image of a Debian: `ready` has the packages of a cluster, `bare` has not.
    fn up(suite: &str, image: &str, cluster: &str) -> Self {
        let lock = crate::lock_machines();
        if let Some(directory) = std::env::var_os("HATUI_RUNNING_HOST") {
            return Self { directory: directory.into(), guard: None, is_member: false, _lock: lock };
        }
        let check = Command::new(host_script()).args(["check", "/tmp"]).output().unwrap();
        assert_ne!(check.status.code(), Some(77), "no libvirt host here: {}", String::from_utf8_lossy(&check.stdout));
        let suite = std::env::var("HATUI_VM_SUITE").unwrap_or_else(|_| suite.to_owned());
        let directory = std::env::temp_dir().join(format!("hatui-libvirt-{}", std::process::id()));
        let mut guard = Command::new("setsid");
        guard
            .args(["sh", "-c", "trap '' HUP INT TERM; read -r _; exec \"$0\" down \"$1\""])
            .arg(host_script())
            .arg(&directory);
        let guard = guard.stdin(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
        let host = Self { directory, guard: Some(guard), is_member: false, _lock: lock };
        let up = Command::new(host_script()).arg("up").arg(&host.directory).args([&suite, image]).status().unwrap();
        assert!(up.success(), "no libvirt host");
        host.run(&["mkdir", "-p", "-m", "700", "/root/.ssh"]);
        host.run(&["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", "/root/.ssh/id_ed25519"]);
        let version = if suite == "trixie" { "13" } else { "12" };
        std::fs::write(host.file(), cluster.replace("debian-12", &format!("debian-{version}"))).unwrap();
        host
    }

    fn file(&self) -> PathBuf {
        self.directory.join("cluster.toml")
    }

    fn command(&self, args: &[&str]) -> Command {
        let mut command = Command::new(host_script());
        command.arg("enter").arg(&self.directory).args(args).current_dir(&self.directory);
        command.env("HOME", "/root").env_remove("XDG_STATE_HOME").env_remove("XDG_CONFIG_HOME");
        command
    }

    fn output(&self, args: &[&str]) -> Output {
        self.command(args).output().unwrap()
    }

    /// Runs a command that must succeed; returns its output.
    fn run(&self, args: &[&str]) -> String {
        let output = self.output(args);
        let text = String::from_utf8_lossy(&output.stdout).into_owned();
        assert!(output.status.success(), "{args:?}: {text}{}", String::from_utf8_lossy(&output.stderr));
        text
    }

    /// Starts hatui on a terminal of this host.
    fn open(&self, args: &[&str]) -> Terminal {
        self.open_program(&[&[env!("CARGO_BIN_EXE_hatui")], args].concat())
    }

    fn open_program(&self, args: &[&str]) -> Terminal {
        let script = host_script();
        let directory = self.directory.to_str().unwrap();
        let environment = ["env", "-C", directory, "-u", "XDG_STATE_HOME", "-u", "XDG_CONFIG_HOME", "HOME=/root"];
        let program = [script.to_str().unwrap(), "enter", directory];
        Terminal::start(&[&environment[..], &program, args].concat(), 120, 50, &[])
    }

    /// `hatui provision`: its exit code and all it prints.
    fn provision(&self, args: &[&str]) -> (i32, String) {
        let start = Instant::now();
        let hatui = if self.is_member { member::HATUI } else { &[env!("CARGO_BIN_EXE_hatui")] };
        let output = self.output(&[hatui, &["provision"], args].concat());
        let text = [output.stdout, output.stderr].concat();
        assert!(!String::from_utf8_lossy(&text).contains("connection lost after 0 s"), "an idle connection was closed");
        eprintln!("       provision {}: {:.1} s", args.join(" "), start.elapsed().as_secs_f32());
        (output.status.code().unwrap_or(-1), String::from_utf8_lossy(&text).into_owned())
    }

    /// Runs `hatui provision apply` until its output is as wanted, and kills it there.
    fn apply_killed(&self, is_due: impl Fn(&str) -> bool) {
        let args = [env!("CARGO_BIN_EXE_hatui"), "provision", "apply", "--yes", "--no-proof"];
        let log = self.directory.join("killed.log");
        let file = std::fs::File::create(&log).unwrap();
        let mut child = self.command(&args).stdout(file.try_clone().unwrap()).stderr(file).spawn().unwrap();
        let start = Instant::now();
        let text = || String::from_utf8_lossy(&std::fs::read(&log).unwrap()).replace("...", "…");
        while !is_due(&text()) {
            assert!(child.try_wait().unwrap().is_none(), "ended before it was killed:\n{}", text());
            assert!(start.elapsed() < Duration::from_mins(30), "no progress:\n{}", text());
            std::thread::sleep(Duration::from_millis(100));
        }
        // Only this host's processes are in its namespace.
        self.run(&["pkill", "-KILL", "-x", "hatui"]);
        child.wait().unwrap();
        eprintln!("       killed after {:.1} s at: {}", start.elapsed().as_secs_f32(), text().lines().last().unwrap());
    }

    /// Runs a command on a node that must succeed; returns its output.
    fn on(&self, at: usize, command: &str) -> String {
        self.run(&["ssh", "-o", &format!("UserKnownHostsFile={KNOWN_HOSTS}"), NODES[at].1, command])
    }

    /// Builds the cluster without the failover test. A second run has no steps.
    fn build(&self) {
        let text = assert_success(self.provision(&["apply", "--yes", "--no-proof"]));
        assert!(!text.contains("No route to host"), "{text}");
        eprintln!("       {}", text.lines().find(|line| line.starts_with("my_cluster: done")).unwrap());
        let again = assert_success(self.provision(&["apply", "--yes"]));
        assert!(again.contains("nothing to do"), "{again}");
    }

    /// Runs scenes that build on each other, from the one whose name contains `HATUI_SCENE` on.
    fn play(&self, scenes: &[Scene]) {
        let first = std::env::var("HATUI_SCENE").unwrap_or_default();
        for (name, scene) in scenes.iter().skip_while(|(name, _)| !name.contains(&first)) {
            let start = Instant::now();
            scene(self);
            eprintln!("scene: {name} … ok ({:.0} s)", start.elapsed().as_secs_f32());
        }
    }

    /// Edits the cluster file.
    fn edit(&self, change: impl FnOnce(&mut Draft)) {
        let mut file = parse_draft(&std::fs::read_to_string(self.file()).unwrap());
        change(&mut file);
        std::fs::write(self.file(), file.text()).unwrap();
    }

    /// Makes only the machines, and gives the first two a BMC. From now on they are machines that exist.
    fn with_machines(&self) {
        self.apply_killed(|text| text.contains("write its public key …"));
        self.run(&["cp", KNOWN_HOSTS, "/root/.ssh/known_hosts"]);
        self.run(&["sh", "-c", "echo ipmi-secret >/root/ipmi"]);
        let bmc = host_script().with_file_name("bmc");
        for ((name, _), port) in NODES.into_iter().zip(["6231", "6232"]) {
            self.run(&[bmc.to_str().unwrap(), name, port, "/root/ipmi"]);
        }
        std::fs::write(self.file(), include_str!("../libvirt/existing.toml")).unwrap();
    }

    /// The machines cannot ask their BMCs for an address, so their owner vouches for the devices.
    fn verify_devices(&self) {
        for ((name, _), port) in NODES.into_iter().zip(["6231", "6232"]) {
            self.on(
                0,
                &format!("crm_attribute -N {name} -n hatui-verified-fence-{name} -v 192.168.122.1/{port}/{name}"),
            );
        }
    }

    /// Gives a machine one more address, also after a reboot.
    fn add_address(&self, at: usize, address: &str) {
        let folder = "/etc/systemd/network/10-netplan-eth0.network.d";
        let file = format!("printf '[Network]\\nAddress={address}/24\\n' >{folder}/{address}.conf");
        self.on(at, &format!("mkdir -p {folder} && {file} && sync && ip address replace {address}/24 dev {CARD}"));
    }

    /// The node on which `store` is Primary.
    fn primary(&self) -> usize {
        usize::from(!self.on(0, "drbdadm role store").starts_with("Primary"))
    }

    /// Runs the failover test, which must report this number of passed tests.
    fn test_failover(&self, args: &[&str], tests: usize) {
        assert_passed(&assert_success(self.provision(args)), tests);
    }

    fn assert_independent_of_image(&self) {
        for (name, _) in &NODES[..2] {
            let info = self.run(&["qemu-img", "info", "-U", &format!("/var/lib/libvirt/images/{name}.qcow2")]);
            assert!(!info.contains("backing file"), "{info}");
        }
    }

    /// Asserts that nothing is left of what hatui made.
    fn assert_clean(&self) {
        assert_eq!(self.run(&["virsh", "list", "--all", "--name"]).trim(), "");
        assert_eq!(self.run(&["virsh", "pool-list", "--all", "--name"]).trim(), "default");
        let volumes = self.run(&["virsh", "vol-list", "default"]);
        assert_eq!(volumes.lines().filter(|line| line.contains("/var/lib")).count(), 1, "{volumes}");
        let left = "ls /usr/local/sbin/hatui-fence /etc/hatui /run/hatui/step /root/.local/state/hatui/*/*hosts; \
                    cat /root/.ssh/authorized_keys /root/.config/hatui/clusters.toml";
        let left = self.output(&["sh", "-c", left]);
        assert_eq!(String::from_utf8_lossy(&left.stdout), "");
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        let Some(mut guard) = self.guard.take() else { return };
        if std::thread::panicking() {
            let log = self.output(&["tail", "-n", "30", "/root/.local/state/hatui/provision/my_cluster.log"]);
            eprintln!("{}", String::from_utf8_lossy(&log.stdout));
            if std::env::var_os("HATUI_KEEP").is_some() {
                let _ = guard.kill();
                eprintln!("kept: {}", self.directory.display());
            }
        }
        drop(guard.stdin.take());
        let _ = guard.wait();
    }
}

type Scene = (&'static str, fn(&Host));

/// A part of a cluster file.
fn parse_draft(text: &str) -> Draft {
    Draft::parse(text).unwrap()
}

/// The third node, for the end of a cluster file.
const THIRD: &str = "[[node]]\nname = 'ha-node-3'\naddress = '192.168.122.224'\n";

fn assert_success((code, text): (i32, String)) -> String {
    assert_eq!(code, 0, "{text}");
    text
}

/// Checks that the report of a failover test has this number of passed tests, and prints them.
fn assert_passed(text: &str, tests: usize) {
    let report = text.split_once("failover proved\n").or(text.split_once("tests passed"));
    let report = report.unwrap_or_else(|| panic!("{text}")).1;
    let lines = report.lines().skip_while(|line| !line.starts_with("  ") || line.contains("fence devices:"));
    let passed: Vec<_> = lines.take_while(|line| !line.contains("data:")).collect();
    assert!(passed.len() == tests && report.contains("no record lost"), "{text}");
    assert!(!report.contains("(Primary): no "), "{text}");
    assert!(passed.iter().all(|line| !line.contains("cut the links") || !line.contains(": down ")), "{text}");
    eprintln!("{}", passed.join("\n"));
}

#[test]
fn cluster_is_built_fenced_and_destroyed() {
    Host::up("trixie", "ready", CLUSTER).play(&[
        ("a build with one kill", build_with_one_kill),
        ("status names the next node", takeover::status_names_next_node),
        ("a fencing by key", takeover::fencing_is_as_previewed),
        ("destroy", destroy_without_power),
    ]);
}

fn build_with_one_kill(host: &Host) {
    host.apply_killed(|text| text.contains("ha-node-1: start Corosync …"));
    host.on(1, "cloud-init schema --config-file /var/lib/cloud/instance/user-data.txt");
    host.build();
    host.assert_independent_of_image();
}

fn destroy_without_power(host: &Host) {
    // Emulated, a stop in order takes minutes. The long tests destroy running clusters.
    for (name, _) in &NODES[..2] {
        host.run(&["virsh", "destroy", name]);
    }
    assert_success(host.provision(&["destroy", "--confirm", "my_cluster", "--delete-data", "store"]));
    host.assert_clean();
}

/// libvirt is reached over ssh here.
#[test]
#[ignore = "takes half an hour"]
fn interrupted_build_passes_full_failover_test_and_node_is_replaced() {
    let cluster = CLUSTER.replace("qemu:///", "qemu+ssh://root@192.168.122.1/").replace("4 GiB", "400 MiB");
    let host = Host::up("bookworm", "ready", &cluster);
    host.play(&[
        ("three kills", kill_three_times),
        ("the rest", Host::build),
        ("no test and no destroy without the name", refuse_without_the_name),
        ("the whole proof", |host| host.test_failover(&["test", "--confirm", "my_cluster"], 6)),
        ("the machine of the Primary is deleted", replace_the_primary),
    ]);
}

fn refuse_without_the_name(host: &Host) {
    for (args, expected) in [(&["test"][..], "interrupts its service"), (&["destroy", "--confirm", "yes"], "not yes")] {
        let (code, text) = host.provision(args);
        assert!(code == 64 && text.contains(expected) && text.contains("--confirm my_cluster"), "exit {code}\n{text}");
    }
}

fn kill_three_times(host: &Host) {
    host.run(&["sh", "-c", "cd /root/.ssh; cp id_ed25519.pub authorized_keys; ssh-keyscan 192.168.122.1 >known_hosts"]);
    // The steps differ in each run, and are printed.
    let seed = usize::try_from(std::process::id()).unwrap();
    for steps in [seed, seed / 14, seed / 196].map(|number| 8 + number % 14) {
        host.apply_killed(|text| text.matches(" …\n").count() >= steps);
    }
}

fn replace_the_primary(host: &Host) {
    let dead = host.primary();
    let (name, survivor) = (NODES[dead].0, 1 - dead);
    let sum = host.on(dead, "head -c 20M /dev/urandom >/srv/store/data && sync && sha256sum /srv/store/data");
    host.run(&["virsh", "destroy", name]);
    host.run(&["virsh", "undefine", "--remove-all-storage", name]);
    host.on(survivor, "timeout 120 sh -c 'until crm_mon -1 | grep -q UNCLEAN; do sleep 3; done'");
    let replace = ["apply", "--yes", "--replace", name];
    let (code, text) = host.provision(&replace);
    let fix = format!("stonith_admin --confirm {name}");
    assert!(code == 2 && text.contains(&fix), "exit {code}\n{text}");
    host.on(survivor, &format!("{fix} && timeout 300 sh -c 'until test -e /srv/store/data; do sleep 3; done'"));
    assert_success(host.provision(&replace));
    host.test_failover(&["test", "--only", "move", "--confirm", "my_cluster"], 1);
    assert_eq!(host.on(dead, "sha256sum /srv/store/data"), sum);
}

/// Debian 13 without packages, IPMI, XFS and a systemd unit. The packaged fence handler of DRBD fails there.
#[test]
#[ignore = "takes half an hour"]
fn bare_existing_machines_are_provisioned_and_destroyed() {
    let host = Host::up("trixie", "bare", CLUSTER);
    host.play(&[
        ("two machines", Host::with_machines),
        ("packages and the cluster", Host::build),
        ("power cuts", |host| {
            assert!(!host.on(0, "cibadmin --query").contains("ipmi-secret"));
            host.verify_devices();
            host.test_failover(&["test", "--only", "power", "--confirm", "my_cluster"], 2);
        }),
        ("destroy", destroy_on_existing_machines),
    ]);
}

fn destroy_on_existing_machines(host: &Host) {
    assert_success(host.provision(&["destroy", "--confirm", "my_cluster"]));
    for at in [0, 1] {
        let left =
            "ls -d /etc/hatui /etc/drbd.d/*.res /usr/sbin/pacemakerd; wipefs --noheadings -O TYPE /dev/vdb | sort";
        assert_eq!(host.run(&["ssh", NODES[at].1, left]), "drbd\nxfs\n");
    }
}
