//! What the commands around the changes in a guide or a script do. hatui runs none of them.

use super::file::is_change;
use super::passed::PassReason;
use super::{LiteralSecrets, Operands, Parsed, verbs};

/// The words of pcs and crmsh that only name a subject. Without a verb, pcs prints that subject.
const SUBJECTS: &str = "cluster colocation configure constraint corosync defaults failcount group history level location \
                        node op order property quorum ra resource stonith";

/// The verbs that change nothing.
const READING: &str = "agents classes config describe help info list providers ptest ref relations show simulate \
                       standards status verify";

/// The commands of pcs and crmsh that prepare the nodes or retry an operation. No change means something else without them.
const BESIDE_CHANGES: [&str; 13] = [
    "cluster auth",
    "cluster destroy",
    "cluster disable",
    "cluster enable",
    "cluster init",
    "cluster join",
    "cluster run",
    "cluster setup",
    "cluster start",
    "host auth",
    "resource cleanup",
    "resource refresh",
    "stonith cleanup",
];

/// The words of a shell that decide whether, how often or with which values other lines run.
const CONTROL: &str = ". { } alias bash case do done elif else esac eval exec export fi for function if read sh source \
                       then until while";

const WITHOUT_EFFECT: &str = ": cd clear echo printf sleep true";

const SHOWING: &str = "cat corosync-quorumtool crm_mon crm_verify df diff drbd-overview egrep grep head journalctl less \
                       ls lsblk man more ping ps tail watch";

/// Pacemaker's own tools. Without an option of [`QUERIES`] they can change the configuration.
const NATIVE: &str = "attrd_updater cibadmin crm_attribute crm_failcount crm_node crm_resource crm_shadow crm_simulate \
                      crm_standby crm_ticket stonith_admin";
const QUERIES: &str =
    "-G -L -Q -Ql -W -l -sL -Ls --help --list --list-registered --locate --query --show-metadata --version";

/// The programs that guides use to prepare the nodes. After a prompt or `sudo`, any other name is a program too.
const PREPARING: &str = "a2enmod apt apt-get chcon chkconfig chmod chown corosync-cfgtool corosync-cmapctl \
                         corosync-keygen cp curl date dd dnf dpkg drbdadm drbdsetup exportfs fdisk firewall-cmd \
                         groupadd hostname hostnamectl ip iptables kill ln logger lvcreate lvextend lvs \
                         mkdir mkfs modprobe mount multipath mv mysql nano nmcli parted passwd pkill psql pvcreate \
                         pvs reboot restorecon rm rpm rsync sbd scp sed semanage service setenforce setsebool ssh \
                         ssh-copy-id ssh-keygen su sysctl systemctl tar tee timedatectl touch udevadm ufw umount \
                         update-rc.d useradd usermod vgchange vgcreate vgs vi vim virsh wget wipefs yum zypper";

fn has(list: &str, word: &str) -> bool {
    list.split(' ').any(|own| own == word)
}

/// The name of a program without its folder.
pub(super) fn program_name(word: &str) -> &str {
    if word.starts_with('/') { word.rsplit('/').next().unwrap_or(word) } else { word }
}

pub(super) fn is_tool(word: &str) -> bool {
    matches!(program_name(word), "pcs" | "crm")
}

pub(super) fn begins_with_crm(words: &[impl AsRef<str>]) -> bool {
    without_sudo(words).first().is_some_and(|word| program_name(word.as_ref()) == "crm")
}

/// crmsh takes the beginning of a level for its name: `crm conf`.
pub(super) fn whole_level(word: &str) -> &str {
    ["configure", "resource"].into_iter().find(|level| word.len() >= 3 && level.starts_with(word)).unwrap_or(word)
}

pub(super) fn is_subject(word: &str) -> bool {
    has(SUBJECTS, word)
}

/// The words after `sudo` and its options.
pub(super) fn without_sudo<W: AsRef<str>>(words: &[W]) -> &[W] {
    let [first, rest @ ..] = words else { return words };
    if first.as_ref() != "sudo" {
        return words;
    }
    let mut rest = rest;
    while let Some(option) = rest.first().map(AsRef::as_ref).filter(|word| word.starts_with('-')) {
        rest = rest.get(if option == "-u" { 2 } else { 1 }..).unwrap_or_default();
    }
    rest
}

/// Whether a command of pcs or crmsh only prints something.
pub(super) fn only_shows(operands: &[&str]) -> bool {
    let subjects = operands.iter().take_while(|token| is_subject(token)).count();
    // After the verb of an edit, `config` or `node` can be the id of a resource.
    let arguments = verbs::find(operands).map(|verb| operands.len() - verb.length());
    match operands.get(subjects..).unwrap_or_default() {
        [] => arguments.is_none_or(|count| count == 0),
        ["config", "restore" | "checkpoint" | "update", ..] => false,
        [verb, ..] => has(READING, verb) && arguments.is_none_or(|count| count == 1),
    }
}

pub(super) fn is_beside_changes(operands: &[&str]) -> bool {
    BESIDE_CHANGES.iter().any(|name| verbs::begins_with(operands, name))
}

/// Whether a word begins a command of a shell, even without a prompt.
pub(super) fn is_known_program(word: &str) -> bool {
    let name = program_name(word);
    let family = if name.starts_with("mkfs.") { "mkfs" } else { name };
    word == "sudo" || [WITHOUT_EFFECT, SHOWING, NATIVE, PREPARING].iter().any(|list| has(list, family))
}

pub(super) fn require_no_control(words: &[String]) -> Parsed<()> {
    let Some(first) = words.first() else { return Ok(()) };
    if has(CONTROL, program_name(first)) || first.ends_with("()") {
        Err(format!("`{first}` needs a shell, and hatui runs none: write the commands that it would run"))
    } else if let Some((name, _)) = first.split_once('=') {
        Err(format!("{name}=... sets a variable, or the line before lacks its \\: neither is supported"))
    } else {
        Ok(())
    }
}

/// Why the command of another program than pcs and crmsh is skipped. The error: it may change the configuration.
pub(super) fn reason_to_pass(words: &[String], writes_file: bool) -> Parsed<PassReason> {
    let Some((first, arguments)) = words.split_first() else { return Ok(PassReason::NoEffect) };
    let name = program_name(first);
    let is_query = has(NATIVE, name) && arguments.iter().any(|word| has(QUERIES, word));
    if has(NATIVE, name) && !is_query {
        return Err(format!("`{name}` is not supported: write its change for pcs or crmsh"));
    }
    let is_harmless =
        has(WITHOUT_EFFECT, name) && !arguments.iter().any(|word| word.contains("$(") || word.contains('`'));
    if !is_harmless && passes_on_a_change(arguments) {
        return Err(format!("`{name}` runs pcs or crmsh: write that command alone"));
    }
    Ok(match name {
        _ if writes_file => PassReason::NotRun,
        _ if is_harmless => PassReason::NoEffect,
        _ if is_query || has(SHOWING, name) => PassReason::Shows,
        _ => PassReason::NotRun,
    })
}

/// Whether the arguments have a change for pcs or crmsh, as those of `ssh` can.
fn passes_on_a_change(arguments: &[String]) -> bool {
    let words: Vec<_> = arguments.iter().flat_map(|argument| argument.split([' ', '(', ')', '`', ';'])).collect();
    let from_tool = words.iter().position(|word| is_tool(word)).map_or_default(|at| &words[at..]);
    let operands = Operands::new(from_tool, LiteralSecrets::Refused);
    operands.rest() == ["configure"]
        || (is_change(&from_tool.join(" ")) && !is_beside_changes(operands.rest()))
        || words.contains(&"cibadmin")
}
