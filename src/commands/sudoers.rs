//! `hatui sudoers`: the sudo rules that hatui needs on a node for a user who is not root.

use core::fmt::Write as _;
use std::process::ExitCode;

use super::print;
use crate::cli::SudoDialect;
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

pub(super) fn print_rules(user: &str, allow: Allow, dialect: SudoDialect) -> Result<ExitCode, UserError> {
    print_for(user, &text_for(user, allow, dialect))
}

pub(super) fn print_edit_rules(user: &str, dialect: SudoDialect) -> Result<ExitCode, UserError> {
    print_for(user, &edit_text(user, dialect))
}

fn print_for(user: &str, text: &str) -> Result<ExitCode, UserError> {
    if !is_plain_user(user) {
        return Err(UserError::usage(format!("invalid user name `{user}`"), "use letters, digits and - _ . only"));
    }
    print(text)?;
    Ok(ExitCode::SUCCESS)
}

/// The text of a sudoers file for `user`: commands in which only names are variable, and no shell.
pub fn text(user: &str, allow: Allow) -> String {
    text_for(user, allow, SudoDialect::Sudo)
}

fn text_for(user: &str, allow: Allow, dialect: SudoDialect) -> String {
    let warning = match (dialect, allow) {
        (SudoDialect::Sudo, Allow::Act) => ACTION_WARNING,
        (SudoDialect::OldSudo | SudoDialect::SudoRs, Allow::Act) => FIXED_ACTION_WARNING,
        (_, Allow::Watch | Allow::Preview) => "",
    };
    let levels = [(Allow::Watch, WATCHING), (Allow::Preview, PREVIEWING), (Allow::Act, ACTING)];
    let allowed: Vec<_> = levels.iter().filter(|(level, _)| *level <= allow).map(|(_, groups)| *groups).collect();
    file_text(user, warning, &allowed, dialect)
}

fn edit_text(user: &str, dialect: SudoDialect) -> String {
    file_text(user, EDIT_WARNING, &[WATCHING, PREVIEWING, ACTING, EDITING], dialect)
}

fn file_text(user: &str, warning: &str, levels: &[Rules], dialect: SudoDialect) -> String {
    let mut text = format!(
        "# sudo rules for hatui with `sudo = true`, user {user}.\n\
         # Check this file with `visudo -cf FILE`, then install it as /etc/sudoers.d/hatui on every node.\n\
         # Members of the group haclient need only the rules for Corosync and DRBD.\n\
         # sudo logs each call, and an open monitor polls Pacemaker every 2 s.\n"
    );
    text.push_str(warning);
    text.push_str(match dialect {
        SudoDialect::Sudo => {
            "# For sudo-rs, or a sudo before 1.9.10, print the rules with `--for sudo-rs` or `--for old-sudo`.\n"
        }
        SudoDialect::OldSudo | SudoDialect::SudoRs => WITHOUT_PATTERNS,
    });
    text.push('\n');
    for group in levels.iter().copied().flatten() {
        let _ = writeln!(text, "# {}", group.title);
        for rule in group.rules_for(dialect) {
            let _ = writeln!(text, "{user} ALL=(root) NOPASSWD: {rule}");
        }
        if dialect != SudoDialect::Sudo && !group.left_out.is_empty() {
            let _ = writeln!(text, "# Left out: {}.", group.left_out);
        }
        text.push('\n');
    }
    text
}

/// The rules for one purpose.
struct RuleGroup {
    title: &'static str,
    /// Fixed commands, and regular expressions, whose arguments begin with `^`.
    rules: &'static [&'static str],
    /// The fixed commands that the regular expressions include.
    instead: &'static [&'static str],
    /// What does not work without the regular expressions.
    left_out: &'static str,
}

type Rules = &'static [RuleGroup];

impl RuleGroup {
    const fn fixed(title: &'static str, rules: &'static [&'static str]) -> Self {
        Self { title, rules, instead: &[], left_out: "" }
    }

    const fn with_names(title: &'static str, rules: &'static [&'static str], left_out: &'static str) -> Self {
        Self { title, rules, instead: &[], left_out }
    }

    fn rules_for(&self, dialect: SudoDialect) -> Vec<String> {
        let fixed = self.rules.iter().filter(|rule| !rule.contains(" ^")).chain(self.instead);
        match dialect {
            SudoDialect::Sudo => self.rules.iter().map(|rule| rule.replace("NAME", NAME)).collect(),
            SudoDialect::OldSudo => fixed.map(|rule| (*rule).to_owned()).collect(),
            // Brackets are plain text there, and a backslash before one is an error.
            SudoDialect::SudoRs => fixed.map(|rule| rule.replace("\\[", "[").replace("\\]", "]")).collect(),
        }
    }
}

/// The note above the rules for a sudo without regular expressions.
const WITHOUT_PATTERNS: &str = "\
# This sudo has no regular expressions. A wildcard for a name would also allow any option, and with that any program as
# root. So commands with a name in them are left out. For these, use root; for those of Pacemaker, also the group haclient.
";

/// The rules for watching. sudoers requires a backslash before `*`, `[`, `]`, `:`, `,`, `=` and `\` in arguments.
const WATCHING: Rules = &[
    RuleGroup::fixed(
        "Corosync: quorum, links, latency",
        &[
            "/usr/sbin/corosync-quorumtool -s",
            "/usr/sbin/corosync-cfgtool -s",
            "/usr/sbin/corosync-cfgtool -n",
            "/usr/sbin/corosync-cmapctl -m stats stats.knet.",
            "/usr/sbin/corosync-cmapctl -m stats stats.schedmiss.",
        ],
    ),
    // Opening another kind of device can do harm: /dev/watchdog resets the node.
    RuleGroup::with_names(
        "SBD: the headers and slots of its disks",
        &["/usr/sbin/sbd ^-d /dev/(disk/by-[a-z]+/|mapper/|[sv]d|xvd|nvme|dm-)[^ /]+ (dump|list)$"],
        "the check of SBD's disks",
    ),
    RuleGroup::fixed(
        "DRBD: replication",
        &[
            "/usr/sbin/drbdsetup events2 --full --poll",
            "/usr/sbin/drbdsetup events2 --now --statistics",
            "/usr/sbin/drbdsetup status --json",
        ],
    ),
    RuleGroup::fixed(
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
    RuleGroup::with_names(
        "Pacemaker: the devices that can fence a node",
        &["/usr/sbin/stonith_admin ^--list NAME$"],
        "the fencer's own list. hatui then judges by the configuration, if it may read that",
    ),
];

/// The rules for reading the whole configuration: the scheduler needs all of it, and the tools cannot leave out secrets.
const PREVIEWING: Rules = &[
    RuleGroup::with_names(
        "Pacemaker: the next failover, previews, what-if, why, parameters, fencing board. With these rules the user can read the passwords of fence devices",
        &[
            "/usr/sbin/cibadmin -Q",
            "/usr/sbin/cibadmin -Q -o resources",
            "/usr/sbin/crm_verify -L -V",
            "/usr/sbin/stonith_admin ^--query NAME$",
            "/usr/sbin/crm_resource ^--why -r NAME( -N NAME)? --output-as=xml$",
        ],
        "the check of a fence device, and the words of crm_resource --why",
    ),
    RuleGroup::fixed(
        "DRBD: configuration. With these rules the user can read its shared secrets",
        &["/usr/sbin/drbdadm dump", "/usr/sbin/drbdsetup show", "/usr/sbin/drbdsetup show --show-defaults"],
    ),
];

/// The warning above the rules for actions.
const ACTION_WARNING: &str = "\
# WARNING: with the rules for actions this user can stop and move every resource, fence every node, and discard the data
# of a DRBD copy. The user can also take a snapshot of any logical volume, and so fill its group, but cannot read or remove
# the snapshot. No other command or option is allowed.
# Members of the group haclient have more rights: they can run any program as root on every node.
";

/// The warning for a sudo without regular expressions, which gets only the actions without a name.
const FIXED_ACTION_WARNING: &str = "\
# WARNING: with the rules for actions this user can put the cluster into maintenance, where nothing is recovered, and end it.
# The user can also clean up and refresh all resources, which can move them. No other command or option is allowed.
# Members of the group haclient have more rights: they can run any program as root on every node.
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
    RuleGroup {
        instead: &[
            "/usr/sbin/crm_attribute -t crm_config -n maintenance-mode -v true",
            "/usr/sbin/crm_attribute -t crm_config -n maintenance-mode -D",
            "/usr/sbin/crm_resource --cleanup",
            "/usr/sbin/crm_resource --refresh",
        ],
        ..RuleGroup::with_names(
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
                concat!(
                    "/usr/sbin/cibadmin ^--modify --xpath /cib[^ ]@admin_epoch=[0-9]+[^ ][^ ]@epoch=[0-9]+[^ ][^ ]@num_updates<[0-9]+[^ ] ",
                    "--xml-text <cib num_updates=\"[0-9]+\"/>$"
                ),
                "/usr/sbin/crm_standby ^-N NAME (-v on|-D)$",
                "/usr/sbin/crm_attribute ^(-N NAME -n maintenance|-t crm_config -n maintenance-mode) (-v true|-D)$",
                "/usr/sbin/crm_resource ^-r NAME --meta (-p|-d) (target-role|is-managed|maintenance)( -v NAME)?$",
                "/usr/sbin/crm_resource ^--ban -r NAME -N NAME( --master| --promoted)?$",
                "/usr/sbin/crm_resource ^--(cleanup|refresh)( -r NAME)?( -N NAME)?$",
                "/usr/sbin/stonith_admin ^--(reboot|fence|unfence) NAME --timeout [0-9]+$",
                "/usr/sbin/stonith_admin ^--confirm NAME$",
                "/usr/sbin/crmadmin ^-S NAME$",
            ],
            "all actions but maintenance, cleanup and refresh of the whole cluster",
        )
    },
    RuleGroup::with_names(
        "Actions: DRBD",
        &[
            concat!(
                "/usr/sbin/drbdadm ^(-d )?(connect( --discard-my-data)?|disconnect|primary( --force)?|secondary|pause-sync",
                "|resume-sync|-- --start=0 verify|invalidate|attach|resize) NAME([^ ]NAME)?$"
            ),
            "/usr/sbin/lvcreate ^--snapshot --name NAME-before-[12][0-9]{9}( --size [0-9]+k)? NAME/NAME$",
            concat!(
                "/usr/sbin/cibadmin ^--(create|replace) --scope constraints --xml-text <rsc_location rsc=\"NAME\" id=\"NAME\">",
                "<rule role=\"NAME\" score=\"-INFINITY\" id=\"NAME\"><expression attribute=\"\\#uname\" operation=\"ne\" ",
                "value=\"NAME\" id=\"NAME\"/></rule></rsc_location>$"
            ),
        ],
        "all actions of DRBD, and the end of a split brain",
    ),
    RuleGroup::with_names(
        "DRBD: copies after a split brain. `drbdsetup show` prints the secrets of DRBD",
        &[
            "/usr/sbin/drbdsetup ^get-gi NAME( [0-9]+ [0-9]+)?$",
            "/usr/sbin/drbdsetup ^show NAME$",
            "/usr/sbin/lvs ^--noheadings --nosuffix --units k --separator / -o vg_name.lv_name.lv_size.vg_free.pool_lv /dev/[A-Za-z0-9_/.-]+$",
        ],
        "the generations of the copies, and their logical volumes",
    ),
];

/// The warning above the rules for changes of the configuration.
const EDIT_WARNING: &str = "\
# WARNING: the rules for changes of the configuration are equal to root. With a new resource, this user can run any program
# as root on every node.
";

/// A patch can do anything, so narrower rules for the other commands would protect nothing. `crm_resource` runs `validate-all`,
/// and undoes the stop before a deletion. It has no arguments here, because each sudo reads that as all arguments.
const EDITING: Rules = &[RuleGroup::fixed(
    "Changes of the configuration: equal to root",
    &["/usr/sbin/cibadmin --patch --xml-pipe", "/usr/sbin/crm_resource"],
)];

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
    fn only_edit_rules_allow_a_patch() {
        assert!(!text("night", Allow::Act).contains("--patch"));
        for dialect in [SudoDialect::Sudo, SudoDialect::OldSudo, SudoDialect::SudoRs] {
            let text = edit_text("night", dialect);
            let (head, rules) = text.split_once("NOPASSWD").unwrap();
            assert!(head.contains("equal to root") && rules.contains("cibadmin --patch --xml-pipe\n"), "{text}");
        }
    }

    #[test]
    fn user_name_cannot_inject_rules() {
        assert!(is_plain_user("night-ops"));
        for invalid in ["", "a b", "x\nroot ALL=(ALL) ALL", "-u", "%wheel"] {
            assert!(!is_plain_user(invalid), "{invalid:?}");
        }
    }
}
