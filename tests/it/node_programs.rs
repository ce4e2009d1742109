//! Programs for a node or a libvirt host, run in a sandbox with stub tools.

use std::io::Write as _;
use std::process::Stdio;

use hatui_base::wire::Argv;
use hatui_model::observe::stored::power::power_command;
use hatui_model::observe::{files_argv, logs_argv, node_program, read_cib, read_files};
use hatui_parsers::cib::SECRET_WORDS;
use hatui_parsers::history::{meaning, secret_pattern};
use hatui_test_harness::Sandbox;

const NONCE: &str = "0123456789abcdef";
const STORED: &str = concat!(
    include_str!("../../crates/model/src/observe/prelude.sh"),
    include_str!("../../crates/model/src/observe/stored.sh")
);
const HISTORY: &str = concat!(
    include_str!("../../crates/model/src/observe/prelude.sh"),
    include_str!("../../crates/history/src/collect.sh")
);

/// Hides the state and the logs of the host, and defines `stub TOOL SCRIPT`.
const START: &str = r#"set -e
for at in /var/log /var/lib; do mount -t tmpfs tmpfs $at; done
stub() { rm -f "/usr/sbin/$1"; printf '#!/bin/sh\n%s\n' "$2" >"/usr/sbin/$1"; chmod 755 "/usr/sbin/$1"; }
"#;

/// The output of a program that must succeed, after the script `setup`; `None`: skipped.
pub(crate) fn output_after(setup: &str, argv: &Argv) -> Option<String> {
    let sandbox = Sandbox::start()?;
    let mut command = sandbox.command("sh");
    command.args(["-c", &format!("{START}{setup}\nexec \"$@\""), "sh"]);
    command.args(argv.as_slice()).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    child.stdin.take().unwrap().write_all([argv.input(), argv.payload()].concat().as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    assert!(output.status.success() && output.stderr.is_empty(), "{output:?}");
    Some(String::from_utf8(output.stdout).unwrap())
}

#[test]
fn logs_are_the_last_lines_of_journal_file_and_dmesg() {
    let setup = r#"
stub journalctl 'case $* in *corosync) printf "MESSAGE=link down\n_PID=7\n" ;; esac'
stub dmesg 'echo "<6>[1.5] drbd store: up"; echo "<6>[1.6] other"'
seq -f 'notice: line %g' 400 >/var/log/pacemaker.log"#;
    let Some(output) = output_after(setup, &logs_argv(NONCE)) else { return };
    let output = output.replace(&format!("@hatui {NONCE} "), "");
    let (hello, rest) = output.split_once('\n').unwrap();
    let number = |key: &str| hello.split(' ').find_map(|word| word.strip_prefix(key)?.parse::<i64>().ok());
    assert!(number("now=").is_some() && number("zone=").is_some(), "{hello}");
    assert!(rest.starts_with("part of=pacemaker how=file\nnotice: line 101\n"), "{rest}");
    let end = "notice: line 400\npart of=corosync how=journal\nMESSAGE=link down\n\
               part of=kernel how=dmesg\n<6>[1.5] drbd store: up\nbye\n";
    assert!(rest.ends_with(end), "{rest}");
}

#[test]
fn files_are_the_ten_newest_of_the_snapshot() {
    // The volume group `shm` has its devices in /dev/shm.
    let setup = r#"
mkdir -p /etc/lvm /run/files
for number in $(seq 12); do touch -d "@${number}00" "/run/files/file $number"; done
touch -d @1 /run/old && mv /run/old "/run/files/$(printf 'no UTF-8 \377')"
stub lvs 'echo linear'
stub lvcreate 'echo data >/dev/shm/store-hatui-files'
stub lvremove 'rm -f /dev/shm/store-hatui-files'
stub blkid 'echo ext4'
stub mount 'exec /bin/mount --bind /run/files /mnt'"#;
    let Some(output) = output_after(setup, &files_argv(NONCE, &["shm/store".to_owned()])) else { return };
    let files = read_files(NONCE, output.as_bytes()).unwrap();
    let paths: Vec<_> = files.iter().map(|file| file.path.to_string()).collect();
    assert_eq!(paths, (3..=12).rev().map(|number| format!("file {number}")).collect::<Vec<_>>());
}

#[test]
fn devices_are_asked_for_the_power_of_the_other_nodes_also_from_a_template() {
    let setup = r#"
mkdir -p /var/lib/pacemaker/lrm/secrets/stored
echo 'a&b' >/var/lib/pacemaker/lrm/secrets/stored/password
stub fence_stub 'case $(cat) in *=list) printf "own,\nother,\nstranger,\n" ;; port=other*"password=a&b"*) exit 2 ;; *port=7*) ;; *) exit 1 ;; esac'
"#;
    let cib = br#"<configuration><nodes><node id="1" uname="own"/><node id="2" uname="other"/></nodes><resources>
        <template id="base" class="stonith" type="fence_stub"><instance_attributes id="a">
        <nvpair name="password" value="a&amp;b"/></instance_attributes></template>
        <primitive id="listed" template="base"/>
        <primitive id="mapped" class="stonith" type="fence_stub"><instance_attributes id="b">
        <nvpair name="pcmk_host_map" value="own:6;other:7,8"/><nvpair name="ip" value="x&#10;ask own 7"/></instance_attributes></primitive>
        <primitive id="stored" class="stonith" type="fence_stub"><instance_attributes id="c">
        <nvpair name="password" value="lrm://"/><nvpair name="pcmk_host_list" value="other"/></instance_attributes></primitive>
        <primitive id="disk" class="stonith" type="fence_scsi"/></resources></configuration>"#;
    let argv = power_command(read_cib(cib).unwrap().root(), "own").unwrap();
    assert!(argv.to_string().ends_with("hatui-power listed mapped stored disk"), "{argv}");
    let Some(output) = output_after(setup, &argv) else { return };
    let mut lines: Vec<_> = output.lines().collect();
    lines.sort_unstable();
    assert_eq!(lines, ["other listed 2", "other mapped 0", "other mapped 1", "other stored 2"]);
}

#[test]
fn running_node_is_not_off_by_a_stored_or_empty_plug() {
    let setup = r"
mkdir -p /var/lib/pacemaker/lrm/secrets/stored
echo 7 >/var/lib/pacemaker/lrm/secrets/stored/port
stub fence_stub 'case $(cat) in *port=7* | *port=other*) ;; *) exit 2 ;; esac'
";
    let devices = [["stored", "lrm://"], ["lost", "lrm://"], ["empty", ""]].map(|[id, port]| {
        format!(
            "<primitive id='{id}' class='stonith' type='fence_stub'><instance_attributes id='{id}-set'>\
             <nvpair name='port' value='{port}'/><nvpair name='pcmk_host_list' value='other'/></instance_attributes></primitive>"
        )
    });
    let cib = format!("<configuration><resources>{}</resources></configuration>", devices.concat());
    let argv = power_command(read_cib(cib.as_bytes()).unwrap().root(), "own").unwrap();
    let Some(output) = output_after(setup, &argv) else { return };
    let mut lines: Vec<_> = output.lines().collect();
    lines.sort_unstable();
    assert_eq!(lines, ["other empty 1", "other lost 1", "other stored 0"]);
}

#[test]
fn power_is_unknown_by_a_device_with_stored_nodes_or_a_rule() {
    let devices = [
        ["list", "<nvpair name='pcmk_host_list' value='lrm://'/>"],
        ["map", "<nvpair name='pcmk_host_map' value='lrm://'/>"],
        ["plain", "<rule id='a'/><nvpair name='pcmk_delay_base' value='5'/>"],
        ["ruled", "<rule id='b'/><nvpair name='ip' value='x'/>"],
    ]
    .map(|[id, set]| {
        format!("<primitive id='{id}' template='base'><instance_attributes>{set}</instance_attributes></primitive>")
    });
    let cib = format!(
        "<configuration><nodes><node id='1' uname='own'/><node id='2' uname='other'/></nodes><resources>\
         <template id='base' class='stonith' type='fence_stub'><instance_attributes>\
         <nvpair name='pcmk_host_list' value='other'/></instance_attributes></template>{}</resources></configuration>",
        devices.concat()
    );
    let argv = power_command(read_cib(cib.as_bytes()).unwrap().root(), "own").unwrap();
    let Some(output) = output_after("\nstub fence_stub 'cat; exit 2'\n", &argv) else { return };
    let mut lines: Vec<_> = output.lines().collect();
    lines.sort_unstable();
    assert_eq!(lines, ["other list 1", "other map 1", "other plain 2", "other ruled 1"]);
}

#[test]
fn only_agents_are_asked_for_their_metadata() {
    let setup = r#"
stub crm_resource 'echo asked'
stub other_tool :
set -- sh -c '"$@"; echo "exit $?"' sh "$@""#;
    for (agent, expected) in [
        ("stonith:external/ipmi", "asked\nexit 0\n"),
        ("stonith:other_tool", "exit 105\n"),
        ("stonith:fence_virtd", "exit 105\n"),
        ("ocf:../../../sbin:other_tool", "exit 105\n"),
    ] {
        let argv = node_program("hatui-agents", include_str!("../../crates/model/src/observe/agents.sh"))
            .args(["metadata", agent]);
        let Some(output) = output_after(setup, &argv) else { return };
        assert_eq!(output, expected, "{agent}");
    }
}

#[test]
fn stored_state_has_the_votes_the_metadata_and_the_log() {
    let setup = r#"
mkdir -p /var/lib/pacemaker/cib /etc/corosync
printf '  key: hunter2\n  two_node: 1\n' >/etc/corosync/corosync.conf
echo '<cib/>' >/var/lib/pacemaker/cib/cib.xml
stub cibadmin 'exit 102'
stub journalctl 'case $* in
  *"-b 0 "*) echo "1700000900.1 host systemd: started" ;;
  *"-b -1 "*) echo "1700000000.5 host kernel: drbd store: conn( Connected -> NetworkFailure )" ;;
esac'
stub systemctl :
stub drbdadm 'case $1 in
  sh-resources) echo store ;;
  sh-ll-dev) echo /dev/vdb ;;
  dump-xml) printf "<host floating=\"1\">\n<volume vnr=\"0\">\n<volume vnr=\"3\">\n" ;;
  sh-minor) echo 0 ;;
  get-gi) echo 0123456789ABCDEF:0:1 ;;
  -d) printf "resource store {\n  shared-secret hunter2;\n  quorum majority;\n" ;;
esac'"#;
    let argv = node_program("hatui-stored", STORED).args([NONCE, "peers"]);
    let Some(output) = output_after(setup, &argv) else { return };
    for line in [
        "corosync at_boot=corosync,corosync-qdevice,pacemaker bytes=13\n  two_node: 1",
        "quorum majority;",
        "gi resource=store volume=3 bytes=20\n0123456789ABCDEF:0:1",
        "cib bytes=6",
        "boot ended=1700000000 bytes=73",
    ] {
        assert!(output.contains(&format!(" {line}\n")), "{line}\n{output}");
    }
    assert!(output.ends_with(" bye\n") && !output.contains("hunter2"), "{output}");
}

#[test]
fn stored_state_names_the_peers_and_an_editable_file_with_the_real_drbdadm() {
    let has_drbdadm = std::path::Path::new("/usr/sbin/drbdadm").exists();
    hatui_test_harness::require(has_drbdadm, "drbd-utils");
    let setup = r#"
export DRBD_DRIVER_VERSION_OVERRIDE=9.2.0
resource() { cat <<END
resource $1 {
  device minor $2; meta-disk internal;
  options {$3}
  template-file "/etc/template.inc";
  net { cram-hmac-alg sha1; shared-secret hunter2; }
  on $(uname -n) { node-id 0; disk /dev/$1; address 127.0.0.1:778$2; }
  on second { node-id 1; disk /dev/$1; address 127.0.0.2:778$2; }
  on client { node-id 2; disk none; address 127.0.0.3:778$2; }
  connection-mesh { hosts $(uname -n) second client; }
}
END
}
echo 'common { net { protocol C; } }' >/etc/template.inc
resource store 0 '
  quorum off; # hatui-survive: was majority;
' >/etc/store.res
resource inline 1 ' quorum majority; ' >/etc/inline.res
echo 'global { usage-count no; } include "store.res"; include "inline.res";' >/etc/drbd.conf
stub cibadmin 'echo "<cib cib-last-written=\"Sun Dec 27 03:00:00 2026\"><configuration/></cib>"'
stub drbdsetup 'echo 0123456789ABCDEF:$3'"#;
    let argv = node_program("hatui-stored", STORED).arg(NONCE);
    let Some(output) = has_drbdadm.then(|| output_after(setup, &argv)).flatten() else { return };
    for part in [
        " cib written=1798",
        " layout resource=store own=",
        "<host name=\"client\">\n",
        " file resource=store suspended=yes bytes=14\n/etc/store.res\n",
        " gi resource=store volume=0 peer=second bytes=18\n0123456789ABCDEF:1\n",
    ] {
        assert!(output.contains(part), "{part}\n{output}");
    }
    assert!(!output.contains("file resource=inline") && !output.contains("hunter2"), "{output}");
    assert!(!output.contains("<template"), "{output}");
}

pub(crate) fn records_after(setup: &str) -> Option<String> {
    let filter =
        [meaning::phrases().join("\n"), meaning::programs().join("|"), SECRET_WORDS.join("|"), secret_pattern()];
    output_after(setup, &node_program("hatui-history", HISTORY).args([NONCE, "1000", "2000"]).args(filter))
}

#[test]
fn records_are_those_of_the_period_without_secrets() {
    let setup = r#"
mkdir -p /var/lib/pacemaker/pengine /var/log/pacemaker
cd /var/lib/pacemaker/pengine
secrets='<nvpair name="master-password" value="hunter2"/>
<nvpair name="curl" value="-u admin:hunter2"/>
<nvpair name="json" value="{&quot;password&quot; : &quot;hunter2&quot;}"/>
<podman image="db" options="-e ROOT_PASSWORD=hunter2"/>
<nvpair name="extra" value="requirepass hunter2"/>
<nvpair name="query" value="CREATE USER app IDENTIFIED BY hunter2"/>
<lrm_rsc_op exit-reason="mkdir -p /srv/x: Read-only file system"/>
<lrm_rsc_op exit-reason="no login with password=hunter2" rc-code="1"/>
<lrm_rsc_op exit-reason="-phunter2"/>
<nvpair id="db-pin" name="master-password" value="47114711"/>
<nvpair id="status-1-master-passdb" name="master-passdb" value="10000"/>'
for at in 800 900 1500 2100 2200; do
  echo "$secrets" | bzip2 >pe-input-$at.bz2
  touch -d @$at pe-input-$at.bz2
done
cd /var/log/pacemaker
for name in recent old; do
  echo "Jan 01 00:20:00 one pacemaker-controld[1]: notice: Node $name state is now lost" | gzip >pacemaker.log-$name.gz
done
touch -d @900 pacemaker.log-old.gz
for reason in 'mkdir -p /srv/y failed' 'refused: token=hunter2 -phunter2' -phunter2; do
  echo "Jan 01 00:20:00 one pacemaker-controld[1]: notice: Result of start operation for db on one: error ($reason)"
done >pacemaker.log
for tool in cibadmin stonith_admin journalctl dmesg; do stub $tool 'exit 1'; done
stub crm_node 'echo one'"#;
    let Some(output) = records_after(setup) else { return };
    let output = output.replace(&format!("@hatui {NONCE} "), "");
    assert!(regex::Regex::new(r"^hello \d+\.\d+ \S+\nnode one\n").unwrap().is_match(&output), "{output}");
    let inputs: Vec<_> = output.lines().filter_map(|line| line.strip_prefix("cib pe-input-")).collect();
    assert_eq!(inputs, ["1500.bz2", "2100.bz2", "900.bz2"]);
    assert!(output.contains("Node recent state") && !output.contains("Node old state"), "{output}");
    for cause in
        ["/srv/x: Read-only file system", "no login with ****\" rc-code", "(mkdir -p /srv/y failed)", "(refused: ****)"]
    {
        assert!(output.contains(cause), "{cause}\n{output}");
    }
    assert!(!output.contains("value=\"47114711"), "{output}");
    assert!(output.contains("value=\"10000\"") && !output.contains("hunter2") && output.ends_with("bye\n"), "{output}");
}

/// The output of the installation. Each look adds a line to `/run/looks`, and runs `each_look`. The machine stops at that look.
fn installation(system: &str, console: &str, each_look: &str, last_look: u32) -> Option<String> {
    let setup = format!(
        r#"printf '%b\r\n' {console} >/run/console
stub virsh 'case $2 in
  vol-download) cp /run/console "$6" ;;
  vol-info) cat /run/disk ;;
  domstate) echo >>/run/looks; n=$(wc -l </run/looks); {each_look}; [ $n -lt {last_look} ] ;;
esac'
stub xorriso 'for last; do :; done; touch "$last"'
stub virt-install :
stub sleep :
set -- sh -c '"$@" 2>&1; echo "exit $?"' sh "$@""#
    );
    let program = node_program("install-image", include_str!("../../crates/provision/src/plan/machines/install.sh"));
    output_after(&setup, &program.args(["/dev/null", "default", "image.qcow2", "1048576", "default", "qemu", system]))
}

#[test]
fn question_of_debians_installer_is_found_behind_its_status_bar() {
    // The end of a recorded console.
    let console = r#"'Downloading a file failed:' '  1: Retry [*],  2: Change mirror,      3: Cancel,' "Prompt: '?' for help, default=1> " \
  '\033[H[   \033[31m (\033[37m1*installer\033[31m)\033[37m  2 shell  3 shell  4- log   \033[32m][\033[34m Dec 27 12:20 ]'"#;
    let Some(output) = installation("debian", console, ":", 60) else { return };
    assert!(output.ends_with("the installer asks: Downloading a file failed\nexit 1\n"), "{output}");
    assert!(!output.contains("shell"), "{output}");
}

#[test]
fn question_of_ubuntus_installer_counts_only_without_progress() {
    let question = "'Continue with autoinstall? (yes|no)'";
    let end = r#"[ $n != 45 ] || printf "hatui-installed\nreboot: Power down\n" >>/run/console"#;
    let Some(output) = installation("ubuntu", question, end, 45) else { return };
    assert!(output.ends_with("the installer asks: Continue with autoinstall? (yes|no)\nexit 1\n"), "{output}");
    for progress in ["echo $n >/run/disk", "[ $n != 3 ] || echo start: subiquity/Install >>/run/console"] {
        let output = installation("ubuntu", question, &format!("{progress}; {end}"), 45).unwrap();
        assert!(output.ends_with("exit 0\n"), "{output}");
    }
}

#[test]
fn members_of_a_corosync_conf_with_crlf_have_their_addresses() {
    let setup = r#"
mkdir -p /etc/corosync
printf 'nodelist {\r\nnode {\r\nring0_addr: ring-a\r\n}\r\n}\r\n' >/etc/corosync/corosync.conf
stub ip :
stub getent 'test "$3" != ring-a || echo 10.0.0.1 ring-a'"#;
    let Some(output) = output_after(setup, &hatui_model::observe::members::argv()) else { return };
    assert!(output.contains("\nring ring-a 10.0.0.1 ring-a\n"), "{output}");
}
