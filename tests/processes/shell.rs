//! The commands as an operator types them into a shell, on a real pty.

use hatui_sim::Scenario;
use hatui_test_harness::terminal::Terminal;

use crate::recorded::{cib, has_tools, lrm, operations};
use crate::scripts::{Home, hatui};

/// Runs a line of the shell. The user's `clusters.toml` is not read.
fn shell(line: &str) -> Terminal {
    let line = line.replacen("hatui ", "\"$HATUI\" ", 1);
    let environment = [("HATUI", env!("CARGO_BIN_EXE_hatui")), ("XDG_CONFIG_HOME", "/nonexistent")];
    Terminal::start(&["sh", "-c", &line], 100, 150, &environment)
}

fn on_demo(command: &str) -> Terminal {
    shell(&format!("exec hatui {command} --demo two-nodes"))
}

fn answer(terminal: &mut Terminal, question: &str, keys: &str) {
    terminal.wait_for(question, 20);
    terminal.keys(keys);
}

fn assert_ends(terminal: &mut Terminal, code: u32, text: &str) {
    assert_eq!(terminal.wait_for_exit(40), code);
    assert!(terminal.screen().contains(text), "{text}");
}

#[test]
fn action_shows_its_preview_and_runs_after_yes() {
    let mut terminal = on_demo("resource unmanage web");
    answer(&mut terminal, "unmanage web? [y/N]", "y\n");
    assert_ends(&mut terminal, 0, "unmanage web: done");
    assert!(terminal.screen().starts_with("Preview: unmanage web"));
}

#[test]
fn no_enter_interrupt_and_end_of_input_start_nothing() {
    for keys in ["n\n", "\n", "\x03", "\x04", "y\x03", "y\x04\x04"] {
        let mut terminal = on_demo("run resource move web");
        answer(&mut terminal, "[y/N]", keys);
        assert_ends(&mut terminal, 64, "\nhatui: not started: not confirmed");
    }
}

#[test]
fn yes_typed_before_the_preview_does_not_count() {
    let mut terminal = shell("read -r _; exec hatui resource unmanage web --demo two-nodes");
    terminal.keys("\ny\n");
    answer(&mut terminal, "[y/N]", "n\n");
    assert_ends(&mut terminal, 64, "not confirmed");
}

#[test]
fn fencing_needs_the_name() {
    let mut terminal = on_demo("node fence ha-node-2");
    answer(&mut terminal, "Type ha-node-2 to confirm:", "y\n");
    assert_ends(&mut terminal, 64, "not started: wrong name");
    assert_ends(&mut on_demo("node fence ha-node-2 --confirm ha-node-1"), 64, "--confirm names ha-node-1");
}

#[test]
fn highest_danger_needs_the_names_and_the_statement() {
    for (keys, result) in [("y\n", "not confirmed"), ("yes\n", "put ha-node-1 in standby …")] {
        let mut terminal = on_demo("node standby ha-node-1 ha-node-2");
        answer(&mut terminal, "to confirm:", "ha-node-1 ha-node-2\n");
        answer(&mut terminal, "Type yes to state \"I know what this does\":", keys);
        terminal.wait_for(result, 20);
    }
}

#[test]
fn nothing_is_asked_with_json_a_redirection_or_in_the_background() {
    for rest in ["--json", "</dev/null", ">/dev/null", "2>/dev/null", "& wait $!"] {
        let mut terminal = shell(&format!("set -m; hatui resource unmanage web --demo two-nodes {rest}"));
        assert_eq!(terminal.wait_for_exit(20), 64, "{rest}");
        assert!(!terminal.screen().contains("[y/N]"), "{rest}");
    }
}

#[test]
fn run_ends_with_the_undo_for_the_same_cluster_and_the_result() {
    let mut terminal = on_demo("resource unmanage web --yes --sudo");
    assert_ends(&mut terminal, 0, "Undo:\n  hatui --demo two-nodes --sudo resource manage web\n");
    assert!(terminal.screen().trim_end().lines().last().unwrap().starts_with("● unmanage web: done"));
}

#[test]
fn piped_result_begins_and_ends_with_the_verdict() {
    for line in ["1p", "'$p'"] {
        let mut terminal =
            shell(&format!("hatui --demo two-nodes resource unmanage web --yes 2>/dev/null | sed -n {line}"));
        assert_ends(&mut terminal, 0, "● unmanage web: done");
    }
}

#[test]
fn dry_run_only_previews() {
    let mut terminal = shell("hatui node standby ha-node-1 --dry-run --demo two-nodes | sed -n 1p");
    assert_ends(&mut terminal, 0, "Preview: standby ha-node-1");
}

#[test]
fn why_names_a_split_brain() {
    let mut terminal = shell("hatui why web --demo split-brain | sed -n 2p");
    assert_ends(&mut terminal, 0, "do not fail over");
}

#[test]
fn why_names_what_the_next_node_lacks() {
    let mut terminal = shell("hatui why web --demo not-ready | grep ^ha-node-2");
    assert_ends(&mut terminal, 0, "would not start here: ha-node-2 lacks /usr/sbin/nginx");
}

#[test]
fn json_of_why_has_the_split_brain_and_the_lack() {
    let home = Home::new("why-json");
    let split = hatui(&home, "why|web|--json|--demo|split-brain").json();
    assert!(split["split_brains"][0]["words"].as_str().unwrap().contains("split brain"), "{split}");

    let lacking = hatui(&home, "why|web|--json|--demo|not-ready").json();
    assert!(lacking["nodes"][0]["lacks"].is_null() && lacking["split_brains"][0].is_null(), "{lacking}");
    assert!(lacking["nodes"][1]["lacks"]["words"].as_str().unwrap().contains("lacks /usr/sbin/nginx"), "{lacking}");
}

#[test]
fn status_what_if_and_preview_agree_that_a_split_brain_loses_data() {
    let home = Home::new("old-copy");
    let loss = "data would be lost, because store would be promoted on ha-node-2, whose copy lacks the last writes of ha-node-1";
    for call in ["status", "what-if|node-down|ha-node-1", "what-if|reboot|ha-node-1", "plan|node|standby|ha-node-1"] {
        let output = hatui(&home, &format!("{call}|--demo|split-brain"));
        let text = output.out.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(output.code == 2 && text.contains(loss), "{call}: {}", output.out);
        assert!(!text.contains("STAYS DOWN") && !text.contains("would stay down"), "{call}: {}", output.out);
    }
}

#[test]
fn preview_of_a_move_names_what_the_next_node_lacks() {
    let mut terminal = shell("hatui plan resource move web --demo not-ready | sed -n 2p");
    assert_ends(&mut terminal, 0, "web would not start: ha-node-2 lacks /usr/sbin/nginx");
    let output = hatui(&Home::new("doomed"), "plan|resource|move|web|--demo|not-ready");
    let mut rows = output.out.lines().filter(|line| line.trim_start().starts_with("web  "));
    assert!(output.code == 2 && !rows.any(|row| row.ends_with("ha-node-2")), "{}", output.out);
}

#[test]
fn text_has_colours_only_on_a_terminal_that_wants_them() {
    let cases = [
        ("hatui --demo two-nodes status", true),
        ("hatui --demo two-nodes plan resource move web", true),
        ("hatui --demo two-nodes what-if reboot", true),
        ("hatui --demo two-nodes why web --ascii", true),
        ("hatui --demo two-nodes events", true),
        ("hatui --demo last-night logs ha-node-1", true),
        ("hatui --demo last-night history", true),
        ("NO_COLOR=1 hatui --demo two-nodes why web --theme light", true),
        ("NO_COLOR=1 hatui --demo two-nodes why web", false),
        ("TERM=dumb hatui --demo two-nodes why web", false),
        ("hatui --demo two-nodes why web --theme none", false),
        ("hatui --demo two-nodes why web --json", false),
        ("hatui --demo two-nodes why web --theme dark | cat", false),
    ];
    let terminals = cases.map(|(line, _)| shell(line));
    for ((line, is_coloured), mut terminal) in cases.into_iter().zip(terminals) {
        terminal.wait_for_exit(40);
        assert!(terminal.screen().contains("ha-node-1"), "{line}");
        assert_eq!(String::from_utf8_lossy(&terminal.bytes()).contains("\x1b[0m"), is_coloured, "{line}");
    }
}

/// The screen after `status`, between its command line and the next prompt.
fn status_on_terminal(arguments: &str, columns: u16, rows: u16) -> String {
    let line = format!("echo '$ status'; \"$HATUI\" status {arguments}; printf '$ '");
    let environment = [("HATUI", env!("CARGO_BIN_EXE_hatui")), ("XDG_CONFIG_HOME", "/nonexistent")];
    let mut terminal = Terminal::start(&["sh", "-c", &line], columns, rows, &environment);
    terminal.wait_for_exit(60);
    terminal.screen()
}

#[test]
fn status_of_each_scenario_fits_the_terminal() {
    let home = Home::new("status-fits");
    for scenario in Scenario::names() {
        let piped = hatui(&home, &format!("status|--short|--demo|{scenario}")).out;
        let full = format!("hatui --demo {scenario} status --full\n");
        assert!(piped.contains("NEXT FAILOVER") && piped.ends_with(&format!("All details: {full}")), "{piped}");
        let verdict = piped.split(' ').next().unwrap();
        let fix = piped.split("\n\n").next().unwrap().lines().find(|line| line.starts_with("  fix: "));
        for (columns, rows) in [(80, 24), (120, 35), (200, 55)] {
            let screen = status_on_terminal(&format!("--demo {scenario}"), columns, rows);
            assert!(screen.starts_with(&format!("$ status\n{verdict}")), "{screen}");
            // The screen joins the rows that the terminal has wrapped, as a copy with the mouse does.
            assert!(fix.is_none_or(|fix| screen.contains(fix)), "{screen}");
            assert!(screen.trim_end().ends_with(&format!("{full}$")), "{screen}");
        }
    }
    let full = status_on_terminal("--full --demo three-nodes", 80, 24);
    assert!(!full.contains("$ status") && !full.contains("Not shown"), "{full}");
}

#[test]
fn status_keeps_the_cause_above_more_failures_than_rows() {
    if !has_tools() {
        return;
    }
    for number in [20, 200] {
        let ids = || (0..number).map(|at| format!("service-{at}"));
        let resources =
            ids().map(|id| format!(r#"<primitive id="{id}" class="ocf" provider="pacemaker" type="Dummy"/>"#));
        let failures = lrm(&ids().map(|id| operations(&id, "Dummy", &[("start", 6)])).collect::<String>());
        let failures = failures.replace(r#"exit-reason="""#, r#"exit-reason="no interface eth9""#);
        let home = Home::new("status-many");
        let file = home.0.join("cib.xml");
        std::fs::write(&file, cib(&resources.collect::<Vec<_>>().concat(), [&failures, ""])).unwrap();

        let screen = status_on_terminal(&format!("--from '{}'", file.display()), 80, 24);
        assert!(screen.contains("\nCRITICAL: cluster"), "{screen}");
        assert!(
            ["eth9", "  fix: ", "RESOURCES", "More trouble in"].iter().all(|text| screen.contains(text)),
            "{screen}"
        );
    }
}

#[test]
fn copy_that_may_be_old_is_not_green() {
    let [in_sync, split] = ["two-nodes", "split-brain"].map(|scenario| {
        let mut terminal = shell(&format!("hatui --demo {scenario} status --full --theme 16"));
        terminal.wait_for_exit(40);
        let output = String::from_utf8_lossy(&terminal.bytes()).into_owned();
        let row = output
            .lines()
            .find(|line| {
                ["ha-node-2", "Secondary", "UpToDate"].iter().all(|word| line.contains(word)) && !line.contains("since")
            })
            .unwrap();
        row.split_once("Secondary").unwrap().1.to_owned()
    });
    assert!(in_sync.contains("UpToDate") && split.contains("UpToDate"), "{in_sync:?} {split:?}");
    assert_ne!(in_sync, split);
}

#[test]
fn mistyped_subject_of_ignore_gets_a_note_only_on_a_terminal() {
    let check = "hatui check --demo split-brain --ignore drbd-split-brain:stroe";
    let mut piped = shell(&format!("{check} 2>&1 | cat"));
    assert_ends(&mut shell(check), 2, "did you mean drbd-split-brain:store?");
    assert_ends(&mut piped, 0, "CRITICAL");
    assert!(!piped.screen().contains("did you mean"));
}

#[test]
fn secret_of_a_change_is_asked_for_without_an_echo() {
    let mut terminal = on_demo("plan stonith update fence-ha-node-1 password=prompt:");
    answer(&mut terminal, "password of fence-ha-node-1:", "hunter2\n");
    assert_ends(&mut terminal, 0, "restarts fence-ha-node-1");
    assert!(!terminal.screen().contains("hunter2"));
}
