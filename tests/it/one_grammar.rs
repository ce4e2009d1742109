//! The shell and the palette get the same lines, and must read them in the same way.

use hatui::cli::command::CliCommand;
use hatui::commands::help::{CommandGroup, TASKS, VERBS, examples};
use hatui::commands::parse_command_line;
use hatui_action::sequence::rolling::order::{Continuation, RebootPolicy};
use hatui_action::syntax::split_command;
use hatui_app::grammar::mistake::describe;
use hatui_app::grammar::palette::{self, PaletteCommand};
use hatui_app::text::Key;

use crate::support::key_session::Session;

const RIGHT: &[&str] = &[
    "cluster rolling --reboot always",
    "cluster rolling --reboot=always",
    "Cluster Rolling --reboot ALWAYS",
    "rolling ha-node-2 --reboot if-needed -- sh -c 'x --resume'",
    "run cluster rolling --soak 0 -- true",
    "cluster rolling --soak=30min --max-pause 2min --command-timeout 1h -- true",
    "cluster rolling --resume --retry --allow service:web",
    "cluster rolling --abandon",
    "drill --only move",
    "drill --only=power,Move",
    "drill --only move --only power",
    "why web",
    "why 'ha-node-1'",
    "logs web",
    "resource move web ha-node-2",
    "run resource move 'web' --wait=30",
    "pcs resource move web ha-node-2 --wait 30",
    "pcs resource move store-clone --master ha-node-2 --wait",
    "drbd resolve store --keep=ha-node-1",
    "drbd resolve --keep ha-node-1 store",
    "cluster stop --all --no-wait",
    "run --wait=30 node standby ha-node-2",
];

const WRONG: &[&str] = &[
    "cluster rolling --soak 10h --reboot always",
    "cluster rolling --max-pause 500ms -- true",
    "cluster rolling --command-timeout 0 -- true",
    "cluster rolling --resume --abandon",
    "cluster rolling --retry --skip-command",
    "cluster rolling --reboot always --reboot never",
    "cluster rolling --reboot sometimes",
    "cluster rolling --reboot",
    "cluster rolling --reboot if-needed --",
    "cluster rolling --resume --allow nonsense",
    "cluster rolling ha-node-1 --resume",
    "cluster rolling -- reboot",
    "cluster rolling -- 'A=b apt-get upgrade'",
    "cluster rolling --sock 30 -- true",
    "drill --only earthquake",
    "drill --only",
    "drill --onlymove",
    "why web store",
    "logs web store",
    "logs --follow web",
    "resource move web --wait=forever",
    "resource move web --quickly",
    "resource move web --force --force",
    "drbd resolve store --keep",
];

/// The monitor has its own cluster, output and confirmation. Each line has the word that its refusal must name.
const ONLY_IN_A_SHELL: &[(&str, &str)] = &[
    ("cluster rolling --yes -- true", "--yes"),
    ("cluster rolling --dry-run -- true", "--dry-run"),
    ("cluster rolling --client none -- true", "--client"),
    ("cluster rolling --cluster other -- true", "--cluster"),
    ("drill --only move --write", "--write"),
    ("drill --only move power", "SERVICE"),
    ("why web --json", "--json"),
    ("resource stop web --demo two-nodes", "--demo"),
    ("fence ha-node-1 --confirm ha-node-1", "--confirm"),
];

/// What the shell makes of a line, before it asks a cluster.
fn in_shell(line: &str) -> Result<PaletteCommand, String> {
    let words = split_command(&format!("hatui {line}")).unwrap();
    let cli = parse_command_line(words.into_iter().map(Into::into).collect());
    Ok(match cli.map_err(|error| describe(&error, "").what)?.command.unwrap() {
        CliCommand::Rolling(args) => PaletteCommand::Rolling(args.order()?),
        CliCommand::Drill(args) => PaletteCommand::Drill(args.faults()),
        CliCommand::Why(args) => PaletteCommand::Why(args.resource),
        CliCommand::Logs(args) => PaletteCommand::Logs(args.name),
        CliCommand::Run { action, .. } => PaletteCommand::Action(action.words().join(" ")),
        other => panic!("{line}: {other:?}"),
    })
}

/// Types a line into the palette of a new monitor. Returns the notice that it leaves.
async fn notice_of_palette(line: &str) -> Option<String> {
    let mut session = Session::start("two-nodes").await;
    let keys: Vec<Key> = format!(":{line}").chars().map(Key::Char).chain([Key::Enter]).collect();
    session.press(&keys);
    assert_eq!(session.changes, 0, "{line}");
    session.app.screen().notice.clone()
}

#[tokio::test(start_paused = true)]
async fn right_line_means_the_same_in_both() {
    for line in RIGHT {
        let meant = in_shell(line).unwrap_or_else(|mistake| panic!("{line}: {mistake}"));
        assert_eq!(palette::parse(line.trim_start_matches("run ")), Some(Ok(meant)), "{line}");
        assert_eq!(notice_of_palette(line).await, None, "{line}");
    }
}

#[tokio::test(start_paused = true)]
async fn wrong_line_is_refused_by_both_for_the_same_reason() {
    for line in WRONG {
        let mistake = in_shell(line).expect_err(line);
        let notice = notice_of_palette(line).await.unwrap_or_default();
        assert!(notice.starts_with(&mistake), "{line}\nshell: {mistake}\npalette: {notice}");
    }
}

#[tokio::test(start_paused = true)]
async fn option_that_the_palette_cannot_obey_is_refused_by_name() {
    for (line, name) in ONLY_IN_A_SHELL {
        assert!(in_shell(line).is_ok(), "{line}");
        let notice = notice_of_palette(line).await.unwrap_or_default();
        assert!(notice.contains(&format!("{name} works only in a shell")), "{line}: {notice}");
    }
}

#[tokio::test(start_paused = true)]
async fn palette_calls_no_example_of_the_help_unknown() {
    let mut lines: Vec<String> = TASKS.iter().flat_map(CommandGroup::names).flat_map(examples).collect();
    lines.extend(VERBS.iter().map(|verb| verb.example_lines(verb.names[0]).remove(0)));
    let mut unknown = Vec::new();
    for line in lines {
        unknown.extend(notice_of_palette(&line).await.filter(|notice| notice.starts_with("unknown command")));
    }
    assert!(unknown.is_empty(), "{unknown:#?}");
}

#[test]
fn options_of_a_rolling_run_end_before_its_command() {
    let line = "cluster rolling a --reboot always -- sh -c 'x --resume' --abandon";
    let Some(Ok(PaletteCommand::Rolling(order))) = palette::parse(line) else { panic!("{line}") };
    assert_eq!(order.command_line().as_deref(), Some("sh -c 'x --resume' --abandon"));
    assert_eq!((order.nodes.len(), order.reboot), (1, Some(RebootPolicy::Always)));
    assert_eq!(order.continuation, Continuation::New);
}

#[test]
fn rebuild_takes_several_confirmations_as_an_action_does() {
    for names in ["'gone:b untested-fencing'", "gone:b,untested-fencing", "untested-fencing --confirm gone:b"] {
        let words = split_command(&format!("hatui node rebuild b --confirm {names}")).unwrap();
        let command = parse_command_line(words.into_iter().map(Into::into).collect()).unwrap().command;
        assert!(format!("{command:?}").contains(r#"confirm: ["gone:b", "untested-fencing"]"#), "{command:?}");
    }
}
