//! The commands of pcs and crmsh that hatui lacks. They are no typos, so the answer is the native command.

use crate::error::UserError;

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
        "auth authkey cib cib-push cib-upgrade config corosync destroy disable edit enable kill link node reload report setup sync uidgid verify",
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
    verbs("crm", "corosync", "add-node del-node diff edit get log pull push reload set show"),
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

/// `None`: the words begin no such command. Its operands are not repeated, because they can be secrets.
pub(super) fn lacking_command(operands: &str) -> Option<UserError> {
    let words = crate::syntax::without_tool(operands);
    for NativeVerbs { tool, noun, verbs } in LACKING {
        let length = 1 + usize::from(!noun.is_empty());
        let Some(name) = words.get(..length) else { continue };
        if (noun.is_empty() || name[0] == *noun) && verbs.split_whitespace().any(|verb| verb == name[length - 1]) {
            let (name, rest) = (name.join(" "), if words.len() > length { " ..." } else { "" });
            return Some(UserError::usage(
                format!("`{name}` is not supported"),
                format!("on a node: {tool} {name}{rest}"),
            ));
        }
    }
    None
}
