//! The manual page: from the table of the help, the table of keys, and sections that only the manual has.

use std::fmt::Write as _;

use hatui::commands::help::{CommandGroup, TASKS, VERBS, command, examples, exit_codes, summary};
use hatui_action::syntax::help::{VerbHelp, VerbKind};
use hatui_app::app::command::KeyPage;

/// The page in roff.
pub(crate) fn page() -> std::io::Result<String> {
    let root = command();
    let without_list = root.clone().disable_help_subcommand(true).mut_subcommands(|command| command.hide(true));
    let mut page = Vec::new();
    clap_mangen::Man::new(without_list).render(&mut page)?;
    let mut text = String::from_utf8_lossy(&page).into_owned();

    text.push_str(".SH COMMANDS\n");
    for task in TASKS {
        let _ = writeln!(text, ".SS {}", task.title);
        text.extend(task.names().map(|name| item(name, &summary(&root, name).unwrap())));
    }

    text.push_str(".SH OPTIONS OF THE COMMANDS\n");
    for command in TASKS.iter().flat_map(CommandGroup::names).filter_map(|name| root.find_subcommand(name)) {
        text.push_str(&options(command.get_name(), command));
        for task in command.get_subcommands() {
            text.push_str(&options(&format!("{} {}", command.get_name(), task.get_name()), task));
        }
    }

    text.push_str(".SH VERBS\nA verb that changes the cluster takes the options of \\fBhatui run\\fR.\n");
    text.push_str("After \\fBhatui plan\\fR, it is only previewed.\n");
    let mut verbs: Vec<_> = VERBS.iter().collect();
    verbs.sort_by_key(|verb| verb.names[0]);
    text.extend(verbs.into_iter().map(verb));

    text.push_str(".SH KEYS\n");
    for entry in KeyPage::Any.entries() {
        let keys: Vec<_> = entry.keys.iter().map(|key| roff(&key.label())).collect();
        let _ = writeln!(text, ".TP\n\\fB{}\\fR\n{} (palette: {})", keys.join(", "), roff(entry.doc), roff(entry.word));
    }
    text.push_str(TAIL);
    Ok(text)
}

/// The options and arguments of one subcommand.
fn options(name: &str, command: &clap::Command) -> String {
    let about = command.get_long_about().or(command.get_about()).unwrap();
    let mut text = format!(".SS hatui {}\n{}\n", roff(name), roff(&about.to_string()));
    text.push_str(&verbatim(&examples(name)));
    for argument in command.get_arguments().filter(|argument| !argument.is_global_set()) {
        let Some(help) = argument.get_long_help().or(argument.get_help()) else { continue };
        let values = argument.get_value_names().unwrap_or_default().iter().map(ToString::to_string);
        let values =
            if argument.get_action().takes_values() { values.collect::<Vec<_>>().join(" ") } else { String::new() };
        let name = argument.get_long().map_or_default(|long| format!("--{long} ")) + &values;
        text.push_str(&item(name.trim(), &help.to_string().replace("\n\n", " ")));

        let choices: Vec<_> = argument.get_possible_values().iter().map(|value| roff(value.get_name())).collect();
        if argument.get_action().takes_values() && !choices.is_empty() {
            let _ = writeln!(text, "({})", choices.join(", "));
        }
    }
    text.extend(exit_codes(name).iter().map(|exit| item(&format!("exit {}", exit.code), exit.meaning)));
    text
}

fn verb(verb: &VerbHelp) -> String {
    let (name, others) = verb.names.split_first().unwrap();
    let also = if others.is_empty() { String::new() } else { format!("; also: {}", others.join(", ")) };
    if let VerbKind::Subcommand(subcommand) = verb.kind {
        return item(&verb.usage(name), &format!("{}{also}; see hatui {subcommand} above", verb.description));
    }
    let head = item(&verb.usage(name), &format!("{}{also}", verb.description));
    let terms: String = verb.terms.iter().map(|term| item(term.spelling, term.description)).collect();
    format!("{head}.RS\n{}{terms}.RE\n", verbatim(&verb.example_lines(name)))
}

fn item(label: &str, description: &str) -> String {
    format!(".TP\n\\fB{}\\fR\n{}\n", roff(label), roff(description))
}

fn verbatim(commands: &[String]) -> String {
    format!(".PP\n.nf\n$ {}\n.fi\n", roff(&commands.join("\n$ ")))
}

/// Escapes text for roff.
fn roff(text: &str) -> String {
    let text = text.replace('\\', "\\e").replace('-', "\\-");
    if text.starts_with(['.', '\'']) { format!("\\&{text}") } else { text }
}

const TAIL: &str = r#".SH CLUSTERS.TOML
$XDG_CONFIG_HOME/hatui/clusters.toml, or the file given with \fB\-\-config\fR:
.PP
.nf
theme = "auto"            # dark, light, 16, none
ascii = false
mouse = true

[cluster.shop]
nodes = ["ha\-node\-1", "admin@ha\-node\-2:2222"]
user = "operator"         # default user
port = 22                 # default port
ssh\-config = "/home/me/.ssh/shop"
sudo = true               # run privileged tools with sudo \-n
read\-only = true          # refuse actions, provisioning and failover tests
ssh\-options = { ProxyJump = "bastion" }
ignore = ["link\-slow"]    # findings that do not count for the verdict
slow\-interval = 30        # polling interval of data that rarely changes, in seconds
tool\-limit = 15           # timeout of each tool on a node, in seconds
ask\-databases = false     # the monitor does not ask PostgreSQL and Redis
.fi
.PP
\fBssh\-options\fR can change ConnectTimeout (default 10 s), ServerAliveInterval (3 s) and ServerAliveCountMax (3); those of
~/.ssh/config do not apply. hatui ends a connection attempt 10 s after ConnectTimeout, at the earliest after 20 s; 0 counts as 10 min.
\fB\-\-wait\fR still limits a command, and the monitor still reconnects after 15 s without data.
.PP
hatui itself sets BatchMode, StrictHostKeyChecking, UpdateHostKeys, ForwardAgent, ForwardX11, ClearAllForwardings, PermitLocalCommand,
RequestTTY, ControlMaster and ControlPersist. Another value in \fBssh\-options\fR causes a warning, and applies only to
\fBhatui connect\fR.
.SH EXIT STATUS
Each command lists its own exit codes under OPTIONS OF THE COMMANDS.
.br
An invalid cluster file: 64; in the wizard 78.
.br
All commands but \fBcheck\fR: 64 usage error, 69 failure outside hatui, such as ssh, or an unexpected error, 78 invalid clusters.toml, 101 a panic that ends hatui.
.SH REPORTING BUGS
After a panic or an unexpected error, hatui restores the terminal and prints a report. Run the command again with RUST_BACKTRACE=1 and
\fB\-\-log\fR FILE, and send the command, the report and that file.
.SH SEE ALSO
crm_mon(8), drbdsetup(8), corosync\-cfgtool(8), corosync\-quorumtool(8), ssh(1), ssh_config(5)
"#;
