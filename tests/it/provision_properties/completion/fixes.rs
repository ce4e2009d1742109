//! The commands in the fixes that hatui prints.

use std::sync::LazyLock;

use regex::Regex;

/// A command with the text before it in its clause, and without the alternative that follows it.
static COMMAND: LazyLock<Regex> = LazyLock::new(|| {
    let own = "hatui (?:drill --only|resource|node|stonith|cluster)";
    Regex::new(&format!(r"((?:{own}|crm_resource|crm_attribute|stonith_admin) [^`;()]*?)(?:`|, |\)| \(|$)")).unwrap()
});

/// A word that the operator must replace, such as `PLUG`.
static PLACEHOLDER: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"[ =]([A-Z]{2,}|…)").unwrap());

/// The commands that run as printed, in their order. Those with which the operator vouches for a device or a node are left out.
pub(super) fn commands_in(text: &str) -> Vec<String> {
    let mut commands = Vec::new();
    for clause in text.lines().flat_map(|line| line.split("; ")) {
        let first_way = clause.split(", or: ").next().unwrap_or_default().trim_end();
        for found in COMMAND.captures_iter(first_way) {
            let command = found[1].to_owned();
            let is_statement = ["if you have tested it", "only if"].iter().any(|condition| clause.contains(condition));
            if !is_statement && !PLACEHOLDER.is_match(&command) && !commands.contains(&command) {
                commands.push(command);
            }
        }
    }
    commands
}

/// Whether a command enables the device of a node, or has that node fenced.
pub(super) fn uses_device(command: &str, node: &str) -> bool {
    let device = format!("fence-{node}");
    let uses = [
        format!("resource start {device}"),
        format!("resource enable {device}"),
        format!("stonith enable {device}"),
        format!("-r {device} --meta"),
        format!("node fence {node}"),
        format!("--reboot {node}"),
        format!("--fence {node}"),
    ];
    uses.iter().any(|words| command.contains(words))
}

#[test]
fn commands_are_found_without_alternatives_statements_and_placeholders() {
    let text = "fix: hatui drill --only shutdown; or if you have tested it: `hatui node attribute a b=c`, or: crm_attribute -N a\n\
                fix: `hatui resource start d`, or: crm_resource -r d --meta -d target-role\n\
                fix: correct it: hatui stonith update d plug=PLUG\n\
                then: stonith_admin --cleanup --history a";
    let expected = ["hatui drill --only shutdown", "hatui resource start d", "stonith_admin --cleanup --history a"];
    assert_eq!(commands_in(text), expected);
}
