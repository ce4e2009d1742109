//! The meaning of log lines, as they are and after the filter on a node.

use hatui_parsers::history::meaning::{Meaning, meaning};
use hatui_parsers::log;

use super::node_programs::records_after;

const HEAD: &str = "Jan 01 00:20:00 one ";

struct Row {
    line: String,
    expected: &'static str,
}

fn rows() -> impl Iterator<Item = Row> {
    include_str!("handmade-log-wordings.txt").lines().skip(1).map(|row| {
        let (line, expected) = row.split_once(" ==> ").unwrap();
        Row { line: format!("{HEAD}{line}\n"), expected }
    })
}

fn meanings(log: &str) -> Vec<Meaning<'_>> {
    log::file(log).iter().filter_map(meaning).collect()
}

/// What a node sends after this script has written its logs.
fn collected(script: &str) -> Option<String> {
    records_after(&format!(
        "for tool in cibadmin stonith_admin journalctl dmesg crm_node; do stub $tool 'exit 1'; done\n{script}"
    ))
}

fn filtered(log: &str) -> Option<String> {
    collected(&format!("cat >/var/log/messages <<'END'\n{log}END"))
}

#[test]
fn each_wording_has_its_meaning() {
    for Row { line, expected } in rows() {
        let entry = &log::file(&line)[0];
        let found = format!("{:?}", meaning(entry));
        assert!(found.contains(expected) && (found == "None") == (expected == "None"), "{line}{found}");
    }
}

#[test]
fn only_lines_of_a_start_a_stop_or_a_failure_count_for_the_limit_of_lines() {
    for (line, is_background) in [
        ("pengine[1]: notice: Calculated transition 5, saving inputs in /x/pe-input-5.bz2", true),
        ("attrd[1]: notice: Setting load[a]: 1 -> 2", true),
        ("crmd[1]: notice: Result of monitor operation for db on a: 0 (ok)", true),
        ("crmd[1]: notice: Result of monitor operation for db on a: not running", false),
        ("crmd[1]: notice: Result of stop operation for db on a: ok", false),
    ] {
        assert_eq!(meanings(&format!("{HEAD}{line}\n"))[0].is_background(), is_background, "{line}");
    }
}

#[test]
fn filter_of_a_node_changes_no_meaning() {
    let log: String = rows().map(|row| row.line).collect();
    let Some(output) = filtered(&log) else { return };
    assert_eq!(meanings(&output), meanings(&log));
    assert!(!output.contains("sshd"), "{output}");
}

#[test]
fn filter_of_a_node_keeps_the_line_and_cuts_its_secret() {
    let lines = [
        "pacemaker-fenced[1]: warning: fence_ipmilan[7] stderr: [ ipmitool -U admin -P hunter2 ]",
        "pacemaker-based[1]: error: Bad input <nvpair name=\"x\" value=\"hunter2\"/>",
        "pacemaker-attrd[1]: notice: Setting db-password[a]: hunter2 -> hunter2",
        "pacemaker-controld[1]: notice: Transition 1 aborted by x doing modify passwd2=a: hunter2: Configuration change",
        "pacemaker-controld[1]: notice: Transition 1 aborted by x doing modify extra=-phunter2: Configuration change",
        "pacemaker-fenced[1]: error: Operation 'off' targeting b by a for x.9@a: Error occurred (password=hunter2)",
        "mysql(db)[1]: ERROR: mysql -uroot -phunter2 failed",
    ];
    let Some(output) = filtered(&lines.map(|line| format!("{HEAD}{line}\n")).concat()) else { return };
    assert!(!output.contains("hunter2") && meanings(&output).len() == lines.len(), "{output}");
}

#[test]
fn filter_of_a_node_keeps_the_error_of_an_agent_with_its_tag_first() {
    let Some(output) = filtered("mysql(db)[1]:\tJan 01 00:20:00  ERROR: no folder\n") else { return };
    assert!(output.contains("ERROR: no folder"), "{output}");
}

#[test]
fn flood_is_thinned_on_the_node_and_still_counted() {
    let script = format!("seq -f '{HEAD}kernel: I/O error, dev sda, sector %g' 2050 >/var/log/messages");
    let Some(output) = collected(&script) else { return };
    let lines = meanings(&output);
    let counts = lines.iter().map(|line| if let Meaning::Warning(warning) = line { warning.count } else { 0 });
    assert!(counts.sum::<u32>() == 2050 && lines.len() < 100, "{output}");
}

#[test]
fn journal_gives_the_level_of_corosync_and_the_errors_of_agents() {
    let script = r#"stub journalctl 'case $* in *"-p warning") printf "1970-01-01T00:20:00.1+0000 one %s\n" \
      "corosync[1]:   [MAIN  ] New wording" "IPaddr2(vip)[2]: ERROR: no interface" "app[3]: error: other" ;; esac'"#;
    let Some(output) = collected(script) else { return };
    assert!(meanings(&output).len() == 2 && !output.contains("app[3]"), "{output}");
}
