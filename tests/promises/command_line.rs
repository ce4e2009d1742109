//! A program that parses hatui's command line, or parts of it, with released items alone.

use clap::{Parser, Subcommand};
use hatui::cli::{Cli, CliCommand, Options, Provision, QueryArgs};

fn parsed<T: Parser>(line: &str) -> T {
    T::try_parse_from(line.split(' ')).unwrap()
}

#[test]
fn released_command_line_parses_what_it_parsed() {
    let mut cli: Cli = parsed("hatui -c shop status --json --wait 2min --validate");
    assert_eq!(cli.options.cluster.as_deref(), Some("shop"));
    assert!(matches!(
        cli.command,
        Some(CliCommand::Status { line: false, how: QueryArgs { json: true, wait: 120, .. } })
    ));

    cli.try_update_from(["hatui", "provision", "plan", "shop.toml", "--details"]).unwrap();
    let Some(CliCommand::Provision { task: Some(Provision::Plan { file, .. }) }) = cli.command else {
        panic!("{cli:?}")
    };
    assert_eq!(file.file.to_str(), Some("shop.toml"));

    assert!(parsed::<Cli>("hatui config web --from cib.xml").command.is_none());
    assert!(Cli::try_parse_from(["hatui", "status", "--all", "--line"]).is_err());
}

/// A program with hatui's commands, and with a `config` of its own.
#[derive(Debug, Parser)]
struct Wrapper {
    #[command(flatten)]
    options: Options,
    #[command(subcommand)]
    command: WrapperCommand,
}

#[derive(Debug, Subcommand)]
enum WrapperCommand {
    #[command(flatten)]
    Hatui(CliCommand),
    Config {
        #[arg(long)]
        own: bool,
        #[command(flatten)]
        query: Option<QueryArgs>,
    },
}

#[test]
fn released_commands_can_be_part_of_another_command_line() {
    let why = parsed::<Wrapper>("wrapper why web").command;
    assert!(matches!(why, WrapperCommand::Hatui(CliCommand::Why { how: QueryArgs { wait: 10, .. }, .. })), "{why:?}");

    let own: Wrapper = parsed("wrapper --sudo config --own --wait 3");
    assert!(own.options.sudo);
    assert!(
        matches!(own.command, WrapperCommand::Config { own: true, query: Some(QueryArgs { wait: 3, .. }) }),
        "{own:?}"
    );
}
