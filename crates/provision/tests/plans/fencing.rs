//! The program on the libvirt host through which nodes fence each other: with the real `fence_virsh`, and attackers.

use hatui_test_harness::{TempFolder, require_file, write_executable};
use std::fs::{create_dir_all, read_to_string, write};
use std::io::Write as _;
use std::process::{Command, Output, Stdio};

use crate::support::fixtures::FENCE_PROGRAM;

/// A stub of `virsh` that logs its arguments.
const VIRSH: &str = r#"#!/bin/bash
cd "${0%/*}" && shift 2 && echo "$*" >>asked
case $1 in
  list) printf ' Id   Name        State\n---------\n 1    ha-node-1   running\n 2    other       running\n -    ha-node-2   shut off\n\n' ;;
  domstate) cat "state-$2" ;;
  dominfo) printf 'State:          %s\nManaged save:   %s\n' "$(cat "state-$2")" "$(cat "saved-$2" 2>/dev/null || echo no)" ;;
  start) echo running >"state-$2" ;;
  destroy) echo 'shut off' >"state-$2" ;;
  managedsave-remove) [ -e read-only ] || rm -f "saved-$2" ;;
esac
"#;

/// A host with its tools in a folder.
struct Host(TempFolder);

impl Host {
    fn new(name: &str) -> Self {
        let host = Self(TempFolder::new(&format!("fence-{name}")));
        let ssh = "#!/bin/bash\nexec \"${0%/*}/hatui-fence\" serve ha-node-1 ha-node-2\n";
        let quiet = "#!/bin/sh\n";
        let tools =
            [("hatui-fence", FENCE_PROGRAM), ("virsh", VIRSH), ("ssh", ssh), ("logger", quiet), ("sleep", quiet)];
        for (name, text) in tools {
            write_executable(host.0.join(name), text);
        }
        for (name, text) in [("state-ha-node-1", "running\n"), ("state-other", "running\n"), ("key", ""), ("asked", "")]
        {
            write(host.0.join(name), text).unwrap();
        }
        host
    }

    fn run(&self, program: &str, arguments: &[&str], input: &str) -> Output {
        let mut child = Command::new(program)
            .args(arguments)
            .env("PATH", format!("{}:/usr/sbin:/usr/bin:/sbin:/bin", self.0.display()))
            .env("HOME", &self.0)
            .current_dir(&self.0)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        // The program may have ended already.
        let _ = child.stdin.take().unwrap().write_all(input.as_bytes());
        child.wait_with_output().unwrap()
    }

    fn fence(&self, action: &str, plug: &str) -> Option<i32> {
        let folder = self.0.display();
        let input = format!(
            "action={action}\nplug={plug}\nip=host\nusername=root\nidentity_file={folder}/key\nssh_path={folder}/ssh\nstonith_status_sleep=0\n"
        );
        self.run("fence_virsh", &[], &input).status.code()
    }

    fn virsh_calls(&self) -> String {
        read_to_string(self.0.join("asked")).unwrap()
    }
}

#[test]
fn fence_virsh_controls_the_machines_of_its_cluster_only() {
    if !require_file("/usr/sbin/fence_virsh") {
        return;
    }
    let host = Host::new("agent");
    let fence = |action, plug| host.fence(action, plug);
    // 0: on, or done; 2: off.
    assert_eq!(fence("status", "ha-node-1"), Some(0));
    assert_eq!(fence("off", "ha-node-1"), Some(0));
    assert_eq!(fence("status", "ha-node-1"), Some(2));
    assert_eq!(fence("on", "ha-node-1"), Some(0));
    assert_eq!(fence("monitor", "ha-node-1"), Some(0));
    assert_eq!(fence("off", "other"), Some(1));
    assert!(!host.virsh_calls().contains("other"), "{}", host.virsh_calls());
}

#[test]
fn machine_is_off_only_when_its_memory_is_gone() {
    if !require_file("/usr/sbin/fence_virsh") {
        return;
    }
    let host = Host::new("memory");
    let (state, saved) = (host.0.join("state-ha-node-1"), host.0.join("saved-ha-node-1"));
    for word in ["pmsuspended", "in shutdown"] {
        write(&state, word).unwrap();
        assert_eq!(host.fence("off", "ha-node-1"), Some(0));
        assert_eq!(read_to_string(&state).unwrap(), "shut off\n");
    }
    write(&saved, "yes").unwrap();
    assert_eq!((host.fence("off", "ha-node-1"), saved.exists()), (Some(0), false));

    write(&saved, "yes").unwrap();
    write(host.0.join("read-only"), "").unwrap();
    assert_eq!(host.fence("off", "ha-node-1"), Some(1));
    // virsh fails for this machine, without the word "error".
    assert_eq!(host.fence("off", "ha-node-2"), Some(1));
}

#[test]
fn fence_key_refuses_other_commands() {
    if !hatui_test_harness::require_linux() {
        return;
    }
    let host = Host::new("attack");
    let attacks = [
        "virsh destroy other",
        "virsh destroy ha-node-1; touch pwned",
        "virsh destroy ha-node-1 other",
        "virsh destroy $(touch pwned)",
        "`touch pwned`",
        "virsh undefine ha-node-1",
        "virsh destroy *",
        "virsh domstate ha-node-1 --domain other",
        "virsh domstate ha-node-1\rvirsh destroy other",
        "quit",
    ];
    let ssh = host.0.join("ssh");
    let ssh = ssh.to_str().unwrap();
    let output = host.run("script", &["-qec", ssh, "/dev/null"], &(attacks.join("\n") + "\n"));
    let output = String::from_utf8_lossy(&output.stdout).into_owned();
    assert_eq!(output.matches("error: refused").count(), 9, "{output}");
    assert_eq!(host.virsh_calls(), "domstate ha-node-1\n");
    assert!(!host.0.join("pwned").exists());
    // Without a terminal, no command is run.
    assert!(!host.run(ssh, &[], "virsh destroy ha-node-1\n").status.success());
    assert_eq!(host.virsh_calls(), "domstate ha-node-1\n");
}

#[test]
fn other_authorized_keys_are_preserved() {
    if !hatui_test_harness::require_linux() {
        return;
    }
    let host = Host::new("keys");
    let file = host.0.join(".ssh/authorized_keys");
    let program = host.0.join("hatui-fence");
    let edit = |arguments: &[&str], input: &str| host.run(program.to_str().unwrap(), arguments, input).status.code();
    let others = "ssh-rsa AAAA me hatui:my_cluster\n# a \\ comment\nssh-ed25519 BBBB you\n";
    create_dir_all(file.parent().unwrap()).unwrap();
    write(&file, others).unwrap();
    for key in ["AAAAold", "AAAAnew"] {
        let input = format!("ssh-ed25519 {key} fence\n");
        assert_eq!(edit(&["allow", "my_cluster", "ha-node-1", "ha-node-2"], &input), Some(0));
    }
    let line = "restrict,pty,command=\"/usr/local/sbin/hatui-fence serve ha-node-1 ha-node-2\" ssh-ed25519 AAAAnew hatui:my_cluster\n";
    assert_eq!(read_to_string(&file).unwrap(), format!("{others}{line}"));
    assert_eq!(edit(&["forbid", "cluster", "ha-node-1", "ha-node-2"], ""), Some(0));
    assert_eq!(read_to_string(&file).unwrap(), format!("{others}{line}"));
    // Another cluster has the same name.
    assert_eq!(edit(&["allow", "my_cluster", "web-1", "web-2"], "ssh-ed25519 AAAAweb fence\n"), Some(0));
    let web = line.replace("ha-node-", "web-").replace("AAAAnew", "AAAAweb");
    assert_eq!(read_to_string(&file).unwrap(), format!("{others}{line}{web}"));
    assert_eq!(edit(&["forbid", "my_cluster", "web-2", "web-1"], ""), Some(0));
    assert_eq!(read_to_string(&file).unwrap(), format!("{others}{line}"));
    assert_eq!(edit(&["forbid", "my_cluster", "ha-node-1", "ha-node-2"], ""), Some(0));
    assert_eq!(read_to_string(&file).unwrap(), others);
    assert_eq!(edit(&["allow", "my_cluster", "ha-node-1"], "ssh-ed25519 \"x\"\n"), Some(65));
    assert_eq!(read_to_string(&file).unwrap(), others);
}
