//! `hatui sudoers`: the sudo rules that hatui needs on a node for a user who is not root.

use core::fmt::Write as _;
use std::process::ExitCode;

use super::print;
use crate::error::UserError;

/// What the rules allow. Each level includes those before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Allow {
    /// Watching: status, quorum, links, replication. No secrets.
    Watch,
    /// Also reading the whole configuration, with all passwords in it.
    Preview,
    /// Also actions.
    Act,
}

/// Prints the rules.
pub fn sudoers(user: &str, allow: Allow) -> Result<ExitCode, UserError> {
    if !is_plain_user(user) {
        return Err(UserError::usage(format!("invalid user name `{user}`"), "use letters, digits and - _ . only"));
    }
    print(&text(user, allow))?;
    Ok(ExitCode::SUCCESS)
}

/// The text of a sudoers file for `user`: commands in which only names are variable, and no shell.
pub fn text(user: &str, allow: Allow) -> String {
    let mut text = format!(
        "# sudo rules for hatui with `sudo = true`, user {user}.\n\
         # Check this file with `visudo -cf FILE`, then install it as /etc/sudoers.d/hatui on every node.\n\
         # Members of the group haclient need only the rules for Corosync and DRBD.\n"
    );
    text.push_str(if allow == Allow::Act { ACTION_WARNING } else { "" });
    text.push('\n');
    let levels = [(Allow::Watch, WATCHING), (Allow::Preview, PREVIEWING), (Allow::Act, ACTING)];
    for (title, rules) in levels.iter().filter(|(level, _)| *level <= allow).flat_map(|(_, rules)| *rules) {
        let _ = writeln!(text, "# {title}");
        for rule in *rules {
            let _ = writeln!(text, "{user} ALL=(root) NOPASSWD: {}", rule.replace("NAME", NAME));
        }
        text.push('\n');
    }
    text
}

/// Titles with their rules.
type Rules = &'static [(&'static str, &'static [&'static str])];

/// The rules for watching. sudoers requires a backslash before `*`, `[`, `]`, `:`, `,`, `=` and `\` in arguments.
const WATCHING: Rules = &[
    (
        "Corosync: quorum, links, latency",
        &[
            "/usr/sbin/corosync-quorumtool -s",
            "/usr/sbin/corosync-cfgtool -s",
            "/usr/sbin/corosync-cfgtool -n",
            "/usr/sbin/corosync-cmapctl -m stats stats.knet.",
        ],
    ),
    (
        "DRBD: replication",
        &[
            "/usr/sbin/drbdsetup events2 --full --poll",
            "/usr/sbin/drbdsetup events2 --now --statistics",
            "/usr/sbin/drbdsetup status --json",
        ],
    ),
    (
        "Pacemaker: status and configuration (not needed in the group haclient)",
        &[
            "/usr/sbin/crm_mon -1 --output-as\\=xml -r -R --fence-history\\=3",
            "/usr/sbin/crm_mon --as-xml -r",
            "/usr/sbin/crm_node -n",
            "/usr/sbin/cibadmin -Q -n",
            "/usr/sbin/cibadmin -Q -o constraints",
            "/usr/sbin/cibadmin -Q -o crm_config",
            "/usr/sbin/cibadmin -Q -o nodes",
            "/usr/sbin/cibadmin -Q --xpath //primitive\\[@type\\='IPaddr2'\\]",
        ],
    ),
    ("Pacemaker: the devices that can fence a node (sudo 1.9.10 or later)", &["/usr/sbin/stonith_admin ^--list NAME$"]),
];

/// The rules for reading the whole configuration: the scheduler needs all of it, and the tools cannot leave out secrets.
const PREVIEWING: Rules = &[
    (
        "Pacemaker: the next failover, previews, what-if, why, parameters, fencing board. With these rules the user can read the passwords of fence devices",
        &[
            "/usr/sbin/cibadmin -Q",
            "/usr/sbin/cibadmin -Q -o resources",
            "/usr/sbin/stonith_admin ^--query NAME$",
            "/usr/sbin/crm_resource ^--why -r NAME( -N NAME)? --output-as=xml$",
        ],
    ),
    (
        "DRBD: configuration. With these rules the user can read its shared secrets",
        &["/usr/sbin/drbdadm dump", "/usr/sbin/drbdsetup show", "/usr/sbin/drbdsetup show --show-defaults"],
    ),
];

/// The warning above the rules for actions.
const ACTION_WARNING: &str = "\
# WARNING: with the rules for actions this user can stop and move every resource, fence every node, and discard the data
# of a DRBD copy. No other command or option is allowed.
# The rules for actions require sudo 1.9.10 or later (`sudo -V`); an older sudo refuses these commands. There, run
# actions as root, or without sudo as a member of the group haclient. Members of haclient have more rights: they can run
# any program as root on every node.
";

/// The pattern for NAME in a rule: a node, resource, constraint or value. It has no space and no leading dash, so that it
/// cannot become an option.
const NAME: &str = "[A-Za-z0-9_]([A-Za-z0-9_.-]+)?";

/// The rules for actions. With variable names, they are regular expressions over all arguments: a shell wildcard `*` would
/// also match spaces, and so further options: `drbdadm --drbdsetup=FILE` runs FILE as root.
///
/// An older sudo reads them as shell patterns that start with `^`. Without `*` they match nothing there. A comma, a colon
/// or an unescaped `#` would be a syntax error, and that sudo would refuse every command of every user.
const ACTING: Rules = &[
    (
        "Actions: Pacemaker",
        &[
            concat!(
                "/usr/sbin/cibadmin ^--create --scope constraints --xml-text <rsc_location id=\"NAME\" rsc=\"NAME\">",
                "<rule id=\"NAME\" score=\"INFINITY\" boolean-op=\"and\"( role=\"NAME\")?>",
                "<expression id=\"NAME\" attribute=\"\\#uname\" operation=\"eq\" value=\"NAME\"/>",
                "(<date_expression id=\"NAME\" operation=\"lt\" end=\"[0-9-]+ [0-9]+.[0-9]+.[0-9]+Z\"/>)?",
                "</rule></rsc_location>$"
            ),
            "/usr/sbin/cibadmin ^--delete --scope constraints --xml-text <rsc_location id=\"NAME\"/>$",
            "/usr/sbin/crm_standby ^-N NAME (-v on|-D)$",
            "/usr/sbin/crm_attribute ^(-N NAME -n maintenance|-t crm_config -n maintenance-mode) (-v true|-D)$",
            "/usr/sbin/crm_resource ^-r NAME --meta (-p|-d) (target-role|is-managed|maintenance)( -v NAME)?$",
            "/usr/sbin/crm_resource ^--ban -r NAME -N NAME( --master| --promoted)?$",
            "/usr/sbin/crm_resource ^--(cleanup|refresh)( -r NAME)?( -N NAME)?$",
            "/usr/sbin/stonith_admin ^--(reboot|fence|unfence) NAME --timeout [0-9]+$",
            "/usr/sbin/stonith_admin ^--confirm NAME$",
        ],
    ),
    (
        "Actions: DRBD",
        &[
            concat!(
                "/usr/sbin/drbdadm ^(-d )?(connect( --discard-my-data)?|disconnect|primary( --force)?|secondary|pause-sync",
                "|resume-sync|-- --start=0 verify|invalidate|attach|resize) NAME([^ ]NAME)?$"
            ),
            "/usr/sbin/lvcreate ^--snapshot --name NAME( --size [0-9]+k)? NAME/NAME$",
            concat!(
                "/usr/sbin/cibadmin ^--(create|replace) --scope constraints --xml-text <rsc_location rsc=\"NAME\" id=\"NAME\">",
                "<rule role=\"NAME\" score=\"-INFINITY\" id=\"NAME\"><expression attribute=\"\\#uname\" operation=\"ne\" ",
                "value=\"NAME\" id=\"NAME\"/></rule></rsc_location>$"
            ),
        ],
    ),
    (
        "DRBD: copies after a split brain. `drbdsetup show` prints the secrets of DRBD",
        &[
            "/usr/sbin/drbdsetup ^get-gi NAME( [0-9]+ [0-9]+)?$",
            "/usr/sbin/drbdsetup ^show NAME$",
            "/usr/sbin/lvs ^--noheadings --nosuffix --units k --separator / -o vg_name.lv_name.lv_size.vg_free.pool_lv /dev/[A-Za-z0-9_/.-]+$",
        ],
    ),
];

/// Whether `user` needs no quoting in a sudoers file.
fn is_plain_user(user: &str) -> bool {
    let plain = |c: char| c.is_ascii_alphanumeric() || "_-.".contains(c);
    !user.is_empty() && user.len() <= 32 && user.chars().all(plain) && !user.starts_with('-')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn watch_rules_use_absolute_paths_without_wildcards() {
        let text = text("night", Allow::Watch);
        for line in text.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
            assert!(line.starts_with("night ALL=(root) NOPASSWD: /usr/sbin/"), "{line}");
            assert!(!line.contains('*'), "{line}");
        }
    }

    #[test]
    fn watch_rules_do_not_expose_secrets() {
        let reads = |allow| {
            let text = text("night", allow);
            ["cibadmin -Q", "cibadmin -Q -o resources", "drbdadm dump", "drbdsetup show"]
                .map(|rule| text.lines().any(|line| line.ends_with(rule)))
        };
        assert_eq!([Allow::Watch, Allow::Preview, Allow::Act].map(reads), [[false; 4], [true; 4], [true; 4]]);
    }

    #[test]
    fn action_warning_precedes_rules() {
        let text = text("night", Allow::Act);
        assert!(text.split("NOPASSWD").next().is_some_and(|head| head.contains("fence every node")), "{text}");
    }

    #[test]
    fn user_name_cannot_inject_rules() {
        assert!(is_plain_user("night-ops"));
        for invalid in ["", "a b", "x\nroot ALL=(ALL) ALL", "-u", "%wheel"] {
            assert!(!is_plain_user(invalid), "{invalid:?}");
        }
    }
}
