//! The pages of the help, as the program prints them.

use hatui::commands::help::{CommandGroup, TASKS, VERBS};
use hatui_action::syntax::help::VerbKind;

use crate::scripts::{Home, hatui};

/// The output of a call, which must fit one screen.
fn screen(home: &Home, call: &str) -> String {
    let text = hatui(home, &call.replace(' ', "|")).out;
    let fits = (3..=40).contains(&text.lines().count()) && text.lines().all(|line| line.len() <= 80);
    assert!(fits && text.is_ascii() && !text.contains('\x1b'), "{call}:\n{text}");
    text
}

#[test]
fn short_help_of_every_command_fits_one_screen() {
    let home = Home::new("short-help");
    let short = screen(&home, "-h");
    let whole = hatui(&home, "--help").out;
    for name in TASKS.iter().flat_map(CommandGroup::names) {
        let is_listed = TASKS.iter().flat_map(CommandGroup::listed).any(|listed| listed == name);
        assert!(short.contains(name) || !is_listed, "{name}");
        assert_eq!(whole.contains(&format!("\n  {name} ")), is_listed, "{name}");
        screen(&home, &format!("{name} -h"));
    }
}

#[test]
fn first_group_of_the_short_help_has_the_main_commands() {
    let short = screen(&Home::new("first-group"), "-h");
    let group = short.lines().skip_while(|line| !line.ends_with(':')).skip(1).take_while(|line| line.starts_with(' '));
    let names: Vec<&str> = group.filter_map(|line| line.split_whitespace().next()).collect();
    assert_eq!(names, ["demo", "connect", "failover", "promote", "fence"]);
}

#[test]
fn every_verb_has_its_own_page_with_an_example() {
    let home = Home::new("verb-help");
    for verb in VERBS.iter() {
        let name = verb.names[0];
        let (page, usage) = match verb.kind {
            // Its `--help` is the long page of the subcommand.
            VerbKind::Subcommand(_) => (screen(&home, &format!("{name} -h")), verb.usage(&format!("{name} [OPTIONS]"))),
            _ => (screen(&home, &format!("{name} --help")), verb.usage(name)),
        };
        assert!(page.contains(&usage) && page.contains(&verb.example_lines(name)[0]), "{page}");
    }
}

#[test]
fn all_ways_to_ask_lead_to_the_same_page() {
    let home = Home::new("same-help");
    let noun = screen(&home, "resource -h");
    assert!(["\n  status", "\n  move", "\n  op add"].iter().all(|verb| noun.contains(verb)), "{noun}");
    assert_eq!(hatui(&home, "resource").err.trim_end(), noun.trim_end());
    for call in ["help resource", "resource help", "-c shop crm resource --help"] {
        assert_eq!(screen(&home, call), noun, "{call}");
    }

    let verb = screen(&home, "resource move -h");
    for call in ["help resource move", "resource help move", "plan resource move -h", "resource move web --yes -h"] {
        assert_eq!(screen(&home, call), verb, "{call}");
    }
}

#[test]
fn verb_that_is_a_subcommand_has_the_page_of_that_subcommand() {
    let home = Home::new("one-page");
    let page = |call: String| hatui(&home, &call.replace(' ', "|")).out;
    for verb in VERBS.iter() {
        let VerbKind::Subcommand(subcommand) = verb.kind else { continue };
        let (short, long) = (page(format!("{subcommand} -h")), page(format!("{subcommand} --help")));
        assert!(long.contains("Exit codes"), "{long}");
        for name in &verb.names {
            assert_eq!(page(format!("{name} -h")), short, "{name}");
            for call in [format!("{name} --help"), format!("help {name}"), format!("plan {name} --help")] {
                assert_eq!(page(call), long, "{name}");
            }
        }
    }
}

#[test]
fn plan_of_a_repair_has_the_exit_codes_of_plan() {
    let home = Home::new("plan-repair");
    let code = |call: &str| hatui(&home, &format!("{call} --demo two-nodes").replace(' ', "|")).code;
    for repair in ["corosync token 20000", "drbd replace-disk store ha-node-2"] {
        assert_eq!((code(&format!("plan {repair}")), code(&format!("{repair} --dry-run"))), (0, 1), "{repair}");
    }
    assert_eq!(code("plan drbd replace-disk nothing ha-node-2"), 2);
}

#[test]
fn examples_that_print_or_undo_are_accepted_by_the_demo() {
    let home = Home::new("help-examples");
    for verb in VERBS.iter().filter(|verb| matches!(verb.kind, VerbKind::Reading | VerbKind::StoredEdit)) {
        let plan = if verb.kind == VerbKind::Reading { "" } else { " plan" };
        for example in verb.example_lines(verb.names[0]) {
            let call = example.replace("hatui", &format!("--demo two-nodes{plan}"));
            let output = hatui(&home, &call.replace(' ', "|"));
            assert!(output.code <= 2, "{example}: {}", output.err);
        }
    }
}
