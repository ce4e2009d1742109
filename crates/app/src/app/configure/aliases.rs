//! The commands of pcs and crmsh that show the configuration.

/// The commands of pcs that take `config`, `show` or `list`, with the section that each prints.
const SUBJECTS: [(&str, &str); 17] = [
    ("resource op defaults", "defaults"),
    ("resource defaults", "defaults"),
    ("constraint location", "location"),
    ("constraint colocation", "colocation"),
    ("constraint order", "order"),
    ("constraint ticket", "ticket"),
    ("stonith level", "fencing"),
    ("node attribute", "nodes"),
    ("node utilization", "nodes"),
    ("resource utilization", "resources"),
    ("constraint", "constraints"),
    ("constraints", "constraints"),
    ("property", "properties"),
    ("properties", "properties"),
    ("tag", "tags"),
    ("alert", "alerts"),
    ("acl", "acls"),
];

/// The options of pcs for more details. hatui always shows those.
pub const DETAIL_OPTIONS: [&str; 2] = ["--full", "--all"];

/// The ids and sections that a command shows, none for all; `None`: it is another command.
pub fn shown_by<'t>(typed: &[&'t str]) -> Option<Vec<&'t str>> {
    let without_tool = typed.iter().copied().skip_while(|token| matches!(*token, "pcs" | "crm"));
    let tokens: Vec<&str> = without_tool.filter(|token| !DETAIL_OPTIONS.contains(token)).collect();
    match tokens.as_slice() {
        ["resource", "config" | "show"] => Some(vec!["resources"]),
        ["stonith", "config" | "show"] => Some(vec!["fencing"]),
        ["property", "config" | "show" | "list", ..] => Some(vec!["properties"]),
        ["config" | "configure", "show", names @ ..]
        | ["resource" | "stonith", "config" | "show" | "relations", names @ ..]
        | ["constraint", "ref", names @ ..] => Some(names.to_vec()),
        // These and other verbs of `pcs config` do something else. Without a file, the word is an id.
        ["config", "backup" | "restore", _, ..] => None,
        ["config", names @ ..] if names.is_empty() || typed.first() == Some(&"config") => Some(names.to_vec()),
        ["node", "attribute" | "utilization", name] | ["resource", "utilization", name] | ["tag", "config", name]
            if !name.contains('=') =>
        {
            Some(vec![*name])
        }
        [subject @ .., "config" | "show" | "list"] | subject => {
            let subject = subject.join(" ");
            SUBJECTS.iter().find(|(known, _)| *known == subject).map(|(_, section)| vec![*section])
        }
    }
}

/// The answer of the monitor to a command that works only in a shell; `None`: it is another command.
pub(crate) fn only_in_shell(typed: &[&str]) -> Option<&'static str> {
    match typed {
        ["pcs" | "crm", rest @ ..] => only_in_shell(rest),
        ["theme", ..] => Some("the theme is an option at the start: hatui --theme light"),
        ["config", "backup", ..] => Some("run it in a shell: hatui config backup FILE"),
        ["resource" | "stonith", "agents" | "describe" | "list", ..] | ["ra" | "agents", ..] => {
            Some("+ lists the agents with their parameters; in a shell: hatui agents")
        }
        ["plan", ..] => Some("leave out `plan`: here, each action shows its preview first"),
        ["what-if", ..] => Some("W shows what would happen; in a shell: hatui what-if"),
        ["history", ..] => Some("H shows the history, and + there a longer period; its options work only in a shell"),
        ["status" | "events" | "config" | "provision", _, ..]
        | [_, "status" | "locate" | "failcount", ..]
        | ["node", "show" | "list", ..]
        | ["stonith", "history", ..] => Some("in this form, the command works only in a shell"),
        [
            "wait" | "may-go" | "token" | "corosync-conf" | "replace-disk" | "rebuild" | "demo" | "connect"
            | "provision" | "check" | "metrics" | "notify" | "sudoers" | "completions" | "man",
            ..,
        ]
        | ["cluster", "wait" | "corosync", ..]
        | ["node", "may-go" | "rebuild", ..]
        | ["corosync", "show" | "token", ..]
        | ["drbd", "replace-disk", ..] => Some("this command works only in a shell"),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(line: &str) -> Option<String> {
        shown_by(&line.split(' ').collect::<Vec<_>>()).map(|names| names.join(" "))
    }

    #[test]
    fn only_commands_that_change_nothing_lead_to_the_configuration() {
        for (line, names) in [
            ("pcs config", ""),
            ("crm configure show web db", "web db"),
            ("pcs resource config web", "web"),
            ("constraint --full", "constraints"),
            ("constraints", "constraints"),
            ("pcs constraint order config", "order"),
            ("pcs resource op defaults", "defaults"),
        ] {
            assert_eq!(shown(line).as_deref(), Some(names), "{line}");
        }
        for line in ["pcs config restore a", "resource", "property set a=b", "constraint delete config", "show", ""] {
            assert_eq!(shown(line), None, "{line}");
        }
    }
}
