//! Blocks as guides and terminals have them.

use std::fmt::Write as _;

use hatui_action::syntax::parse_edit_file;
use hatui_model::observe::read_cib;

use super::{laws, remark};

use crate::support::golden::assert_golden;

/// The commands of a block and its remarks, or its refusal.
fn reading(block: &str) -> Vec<String> {
    let commands = match parse_edit_file(block) {
        Ok(commands) => commands,
        Err(error) => return vec![error],
    };
    let remarks = laws::apply(&commands, &read_cib(laws::CIB.as_bytes()).unwrap())
        .map_or_else(|reasons| reasons, |edited| edited.notes);
    commands.iter().map(ToString::to_string).chain(remarks.iter().map(remark)).collect()
}

#[test]
fn each_line_is_understood_listed_or_refused() {
    let mut all = String::new();
    for block in include_str!("pasted.txt").split("\n== ").skip(1) {
        let (title, text) = block.split_once('\n').unwrap();
        let result = reading(text);
        assert_eq!(reading(&text.replace('\n', "\r\n")), result, "{title}");
        if text.contains("\\\n") {
            assert_eq!(reading(&text.replace('\n', "\r\r")), result, "{title}");
        }
        assert!(!result.concat().contains("hunter2"), "{title}: {result:?}");
        writeln!(all, "{title}\n  {}", result.join("\n  ")).unwrap();
    }
    assert_golden("edit_syntax", "pasted", all);
}

#[test]
fn colour_codes_are_named() {
    assert!(reading("pcs resource meta \x1b[1ma\x1b[0m priority=1")[0].contains("colour codes"));
}

#[test]
fn a_prompt_does_not_change_a_command() {
    for prompt in [
        "[root@n1 ~]# ",
        "[root@n1 ~]#",
        "[admin@n1 my files]$ sudo ",
        "root@n1:/etc/corosync# ",
        "n1:~ # ",
        "root # ",
        "n1# ",
        "bash-5.2# /usr/sbin/",
        "(venv) admin@n1:~$ sudo -u root -E ",
        "admin@desk ~ % ",
        "  $ ",
        "> sudo ",
        "tux > sudo ",
        "➜  ~ ",
        "[10:12:01] root@n1:~# ",
        "# ",
    ] {
        let block = format!("{prompt}pcs resource meta a \\\n> priority=1\n{prompt}crm resource meta b set priority 2");
        assert_eq!(reading(&block)[..2], ["resource meta a priority=1", "resource meta b set priority 2"], "{prompt}");
    }
}

#[test]
fn a_replaced_character_is_refused_with_its_line() {
    for (value, cause) in [
        ("password=“hunter2”", "typographic quote “"),
        ("password=hunter2’", "typographic quote ’"),
        ("password=\"hunter2”", "typographic quote ”"),
        ("password='„hunter2“'", "typographic quote „"),
        ("url=\"a” password=“hunter2\"", "typographic quote “"),
        ("port=1 –force", "typographic dash –"),
        ("port=−1", "typographic dash −"),
        ("password=hunter2\u{200b}", "invisible character U+200B"),
        ("url='a\u{a0}b'", "invisible character U+00A0"),
        ("ip=<address>", "a placeholder"),
    ] {
        let error = parse_edit_file(&format!("pcs status\npcs resource update a {value}")).unwrap_err();
        assert!(error.starts_with("line 2: ") && error.contains(cause) && !error.contains("hunter2"), "{error}");
    }
    assert_eq!(
        reading("resource\u{a0}meta a \\\u{a0}\n description='it’s – “a”'"),
        ["resource meta a description='it’s – “a”'"]
    );
}

/// An earlier line has made each of these, so the line that is refused gets it only through its scope.
#[test]
fn a_line_is_checked_against_all_lines_before_it() {
    let start = "resource create x server ip=192.0.2.1\nresource create y server ip=192.0.2.2\n\
                 resource create z server ip=192.0.2.3\nconstraint order x then y\nconstraint order y then z\n";
    for (line, expected) in [
        ("resource create w server ip=192.0.2.1", "line 6: w has the same ip as x"),
        ("resource update z ip=192.0.2.1", "line 6: z has the same ip as x"),
        ("constraint location add x-instance_attributes z n1 1", "line 6: id already in use"),
        ("constraint order x then y kind=Optional", "line 6: such a constraint already exists"),
        ("constraint order z then x\nconstraint order t1 then t2", "line 6: a cycle of mandatory orders"),
        ("resource meta scord priority=1", "line 6: no such resource: scord; did you mean scored?"),
    ] {
        let result = reading(&format!("{start}{line}")).concat();
        assert!(result.contains(expected), "{line}: {result}");
    }
}

#[test]
fn the_number_of_commands_is_limited() {
    let line = "resource meta a priority=1\n";
    assert_eq!(parse_edit_file(&line.repeat(2000)).unwrap().len(), 2000);
    assert!(parse_edit_file(&line.repeat(2001)).unwrap_err().starts_with("line 2001: one change has at most"));
}

/// Each beginning and each end of a block is a block too, because people select too little.
#[test]
fn parts_of_blocks_keep_the_laws() {
    for block in include_str!("pasted.txt").split("\n== ") {
        for (at, _) in block.char_indices().step_by(7) {
            laws::parse(&block[..at]);
            laws::parse(&block[at..]);
        }
    }
}
