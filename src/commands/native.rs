//! The commands of pcs and crmsh that hatui lacks. They are no typos, so the answer is the native command.

use crate::error::UserError;
use crate::model::{Fix, FixReader};

struct NativeVerbs {
    tool: &'static str,
    /// Empty for the commands of the top level.
    noun: &'static str,
    verbs: &'static str,
}

const fn verbs(tool: &'static str, noun: &'static str, verbs: &'static str) -> NativeVerbs {
    NativeVerbs { tool, noun, verbs }
}

const LACKING: &[NativeVerbs] = &[
    verbs("pcs", "", "acl alert booth client dr host pcsd qdevice tag"),
    verbs("crm", "", "cib cibstatus maintenance options report script site verify"),
    verbs(
        "pcs",
        "cluster",
        "auth authkey cib cib-push cib-upgrade config destroy disable edit enable kill link node reload report setup sync uidgid verify",
    ),
    verbs(
        "crm",
        "cluster",
        "copy crash_test diff geo_init geo_join health init join remove rename restart run wait_for_startup",
    ),
    verbs("pcs", "constraint", "ticket"),
    verbs(
        "crm",
        "configure",
        "acl_group acl_target alert assist bundle cib commit edit erase filter get_property graph node ptest rename role rsc_template \
         rsc_ticket rsctest save schema set simulate tag template upgrade user validate-all verify xml",
    ),
    verbs("crm", "corosync", "add-node del-node diff edit get log pull push reload set"),
    verbs("crm", "node", "delete server status-attr"),
    verbs("pcs", "property", "defaults describe"),
    verbs("pcs", "quorum", "device expected-votes unblock update"),
    verbs("crm", "ra", "classes providers validate"),
    verbs(
        "pcs",
        "resource",
        "bundle debug-demote debug-monitor debug-promote debug-start debug-stop providers relocate safe-disable standards",
    ),
    verbs("crm", "resource", "operations scores secret trace untrace"),
    verbs("pcs", "status", "booth pcsd qdevice xml"),
    verbs("pcs", "stonith", "cleanup defaults disable enable refresh sbd update-scsi-devices"),
];

/// Stands for the command that reloads Corosync, with its condition. No cluster is read here, so nothing can check that.
const RELOAD: &str = "<reload>";

const EDIT_COROSYNC: &str = "for the token: hatui corosync token MS; else edit corosync.conf on each node, and check it with \
     `corosync -t`; then twice on one node, <reload>";

/// The way for the commands that hatui has under another name, or for which pcs needs logins to pcsd on all nodes.
const OTHER_WAYS: &[(&str, &str)] = &[
    ("cluster config show", "hatui corosync show"),
    ("cluster config", EDIT_COROSYNC),
    ("corosync get", "hatui corosync show"),
    ("corosync diff", "hatui corosync show"),
    ("corosync set", EDIT_COROSYNC),
    ("corosync edit", EDIT_COROSYNC),
    (
        "cluster link",
        "edit ringN_addr of all nodes in each corosync.conf (to change an address, first add a link with the new one); then on one node, <reload>",
    ),
    ("cluster reload", "on one node, <reload>"),
    ("cluster sync", "copy /etc/corosync/corosync.conf to each node; then on one node, <reload>"),
    ("cluster enable", "hatui provision complete; or on each node: systemctl enable corosync pacemaker"),
    ("cluster disable", "on each node: systemctl disable corosync pacemaker"),
    ("cluster setup", "hatui provision"),
    ("cluster init", "hatui provision"),
    ("cluster report", "hatui history prints the crm_report command for each incident"),
    ("quorum device add", "hatui provision complete"),
    ("quorum update", "hatui cluster stop; edit the section quorum in each corosync.conf; hatui cluster start"),
];

/// `None`: the words begin no such command. Its operands are not repeated, because they can be secrets.
pub(super) fn lacking_command(operands: &str) -> Option<UserError> {
    let words = crate::syntax::without_tool(operands);
    for NativeVerbs { tool, noun, verbs } in LACKING {
        let length = 1 + usize::from(!noun.is_empty());
        let Some(name) = words.get(..length) else { continue };
        if (noun.is_empty() || name[0] == *noun) && verbs.split_whitespace().any(|verb| verb == name[length - 1]) {
            let (name, rest) = (name.join(" "), if words.len() > length { " ..." } else { "" });
            let is_begun = |start: &str| start.split(' ').eq(words.iter().take(start.split(' ').count()).copied());
            let fix = match OTHER_WAYS.iter().find(|(start, _)| is_begun(start)) {
                Some((_, way)) => way.replace(RELOAD, &Fix::reload_corosync().render(FixReader::Shell)),
                None => format!("on a node: {tool} {name}{rest}"),
            };
            return Some(UserError::usage(format!("`{name}` is not supported"), fix));
        }
    }
    None
}
