//! The programs that read logs and files on a node, run in a mount namespace with stub tools.

use std::io::Write as _;
use std::process::{Command, Stdio};

use hatui::observe::{files_argv, logs_argv, read_files};
use hatui::wire::Argv;

const NONCE: &str = "0123456789abcdef";

/// Keeps all changes in memory, and defines `stub TOOL SCRIPT`.
const START: &str = r#"set -e
for at in /run /var/log /dev/shm; do mount -t tmpfs tmpfs $at; done
for at in /etc /usr/sbin; do
  mkdir -p "/run/new$at" "/run/work$at"
  mount -t overlay overlay -o "lowerdir=$at,upperdir=/run/new$at,workdir=/run/work$at" "$at"
done
stub() { rm -f "/usr/sbin/$1"; printf '#!/bin/sh\n%s\n' "$2" >"/usr/sbin/$1"; chmod 755 "/usr/sbin/$1"; }
"#;

/// The output of a program that must succeed, after the script `setup`; `None`: skipped.
fn output_after(setup: &str, argv: &Argv) -> Option<String> {
    let unshare = |script: &str| {
        let mut command = Command::new("unshare");
        command.args(["--mount", "sh", "-c", &format!("{START}{script}"), "sh"]);
        command
    };
    let is_possible = unshare("").output().is_ok_and(|output| output.status.success());
    hatui_test_harness::require(is_possible, "root, unshare and overlayfs");
    if !is_possible {
        return None;
    }
    let mut command = unshare(&format!("{setup}\nexec \"$@\""));
    command.args(argv.as_slice()).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    child.stdin.take().unwrap().write_all(argv.input().as_bytes()).unwrap();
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
