//! Commands that change the configuration, without a cluster. `tests/processes/oracles.rs` compares them with pcs and crmsh.

mod laws;
mod pasted;

use hatui_action::situation::remark::Remark;
use hatui_action::syntax::parse_edit_file;
use hatui_model::model::tools::cib::{CibChange, CibDocument, CibElement, CibXml, changes};
use hatui_model::observe::read_cib;
use hatui_test_harness::random_cib::Rng;
use hatui_test_harness::seeds;

use crate::support::golden::assert_golden;

fn cases() -> impl Iterator<Item = &'static str> {
    include_str!("edit_syntax/cases.txt").lines().filter(|line| !line.starts_with('#'))
}

fn remark(remark: &Remark) -> String {
    let fix = remark.fix.as_ref().map_or_default(|fix| format!(" (fix: {fix})"));
    format!("{}: {}{fix}", remark.level, remark.text)
}

fn xml(element: CibElement<'_>) -> String {
    CibXml::copy_of(element).unwrap().into_text().trim_end().replace('\n', "\n    ")
}

fn change(change: CibChange<'_>) -> String {
    match change {
        CibChange::Added(new) => format!("+ {}", xml(new)),
        CibChange::Removed(old) => format!("- {old:?}").trim_end().to_owned(),
        CibChange::Modified { new, .. } => format!("~ {}", xml(new)),
        CibChange::Moved(new) => format!("moved {new:?}"),
    }
}

fn result(case: &str) -> Vec<String> {
    let (schema, file) = case.split_once(' ').filter(|(first, _)| first.contains('.')).unwrap_or(("3.9", case));
    let old = read_cib(laws::CIB.replace("pacemaker-3.9", &format!("pacemaker-{schema}")).as_bytes()).unwrap();
    let commands = parse_edit_file(&file.replace('⏎', "\n"));
    assert!(!format!("{commands:?}").contains("hunter2"), "{case}");
    match commands.map(|commands| laws::apply(&commands, &old)) {
        Err(error) => vec![error],
        Ok(Err(reasons)) => reasons.iter().map(remark).collect(),
        Ok(Ok(edited)) => {
            let changes = changes(old.root(), edited.document.root()).into_iter().map(change);
            let stops = edited.deleted.iter().map(|id| format!("stops {id}"));
            changes.chain(stops).chain(edited.notes.iter().map(remark)).collect()
        }
    }
}

#[test]
fn each_case_has_its_change_or_its_refusal() {
    let all: Vec<_> = cases().map(|case| format!("{case}\n  {}\n", result(case).join("\n  "))).collect();
    assert_golden("edit_syntax", "cases", all.concat());
}

#[test]
fn only_a_new_cycle_of_mandatory_orders_is_refused() {
    for [case, expected] in [
        ["constraint order t1 then c-clone", "refusal"],
        ["constraint order t1 then c-clone kind=Optional", ""],
        ["constraint order t1 then c-clone --force ⏎ constraint order t1 then t2", "warning"],
        ["constraint order set b t2 a", "refusal"],
        ["constraint order t2 then g ⏎ resource group add g t2", "refusal"],
        ["constraint order start t1 then promote c-clone --force", ""],
        ["constraint order promote c-clone then start g --force ⏎ constraint order g then c-clone", "refusal"],
    ] {
        let lines = result(case);
        let level = lines.iter().find(|line| line.contains("a cycle")).and_then(|line| line.split(':').next());
        assert_eq!(level.unwrap_or_default(), expected, "{case}: {lines:?}");
    }
}

#[test]
fn an_error_names_all_missing_arguments() {
    for [case, missing] in [
        ["resource create", "ID and AGENT"],
        ["resource create x", "AGENT"],
        ["resource meta", "RESOURCE and META=VALUE..."],
        ["stonith level add", "LEVEL and NODE and DEVICE..."],
        ["constraint location a", "prefers|avoids NODE[=SCORE]..."],
        ["constraint colocation add Promoted a", "with RESOURCE"],
        ["constraint order start a", "then RESOURCE"],
    ] {
        let lines = result(case);
        assert!(lines[0].contains(&format!("missing argument: {missing};")), "{case}: {lines:?}");
    }
}

#[test]
fn a_new_group_with_a_similar_name_has_a_warning() {
    let lines = result("resource group add shop t2 ⏎ resource create x server ip=192.0.2.1 --group sohp");
    assert!(lines.concat().contains("warning: sohp is a new group; did you mean shop?"), "{lines:?}");
}

fn port<'c>(document: &'c CibDocument, id: &str) -> Option<&'c str> {
    document.root().find(id)?.parameter("port")
}

#[test]
fn a_change_of_one_resource_leaves_the_values_of_the_others() {
    let old = read_cib(laws::CIB.as_bytes()).unwrap();
    let ids: Vec<_> = old.root().all("primitive").into_iter().map(CibElement::id).collect();
    for id in &ids {
        for command in [
            format!("resource update {id} port=7"),
            format!("resource update {id} port="),
            format!("resource delete {id}"),
        ] {
            let Ok(edited) = laws::apply(&laws::parse(&command), &old) else { continue };
            assert_eq!(port(&edited.document, id), command.ends_with('7').then_some("7"), "{command}");
            for other in ids.iter().filter(|other| *other != id) {
                assert_eq!(port(&edited.document, other), port(&old, other), "{command}: {other}");
            }
        }
    }
}

/// `HATUI_SEEDS` sets the number of texts.
#[test]
fn garbled_commands_keep_the_laws() {
    let lines: Vec<_> = cases().chain(include_str!("../processes/oracles/commands.txt").lines()).collect();
    let odd = ["''", "=", "(", "]", "--", "é", "\u{1b}", "\\", "a:", "x=\u{ffff}"];
    let all: Vec<_> = lines.iter().flat_map(|line| line.split(' ')).collect();
    for seed in seeds(hatui_test_harness::case_count(200, 800).into()) {
        let mut rng = Rng::new(seed);
        let mut tokens: Vec<_> = lines[rng.below(lines.len())].split(' ').collect();
        for _ in 0..rng.below(3) {
            let at = rng.below(tokens.len());
            let new = if rng.once_in(4) { odd[rng.below(odd.len())] } else { all[rng.below(all.len())] };
            tokens.splice(at..(at + rng.below(2)).min(tokens.len()), (!rng.once_in(3)).then_some(new));
        }
        if rng.once_in(3) {
            tokens.extend(["⏎", lines[rng.below(lines.len())]]);
        }
        laws::parse_and_apply(&tokens.join(" ").replace('⏎', "\n"));
    }
}
