//! The answers of pcs and crmsh to `commands.txt`, in the folder `recorded`. Its `ORIGIN.md` describes the files.

use std::fmt::Write as _;
use std::path::PathBuf;

use regex::Regex;

use super::meaning::meaning;
use super::{AGENTS, Answer, CIB, Meaning, agents, cib_before, command_of, edited, fault, installed_metadata, lines};

const ANSWERS: &str = "answers.txt";
const REFUSED: &str = "refused";

fn path(name: &str) -> PathBuf {
    [env!("CARGO_MANIFEST_DIR"), "tests/processes/oracles/recorded", name].iter().collect()
}

fn metadata_path(agent: &str) -> PathBuf {
    path(&format!("{}.xml", agent.replace(':', "-")))
}

/// The lines of `all` that remain after each line of `some` is removed once.
fn without(all: &[String], some: &[String]) -> Vec<String> {
    let mut rest = all.to_vec();
    for line in some {
        if let Some(position) = rest.iter().position(|other| other == line) {
            rest.remove(position);
        }
    }
    rest
}

/// A command with its answer, as a paragraph of [`ANSWERS`].
pub(super) fn paragraph(command: &str, answer: &Answer) -> String {
    let Ok(cib) = answer else { return format!("{command}\n{REFUSED}\n") };
    let (old, new) = (meaning(CIB), meaning(cib));

    let mut text = format!("{command}\n");
    for (sign, changed) in [('-', without(&old, &new)), ('+', without(&new, &old))] {
        for line in changed {
            writeln!(text, "{sign} {line}").unwrap();
        }
    }
    text
}

/// The answer in the lines of a paragraph after its command.
fn read_answer(text: &str) -> Meaning {
    if text.trim_end() == REFUSED {
        return Err(REFUSED.to_owned());
    }

    let signed = |sign| text.lines().filter_map(|line| line.strip_prefix(sign)).map(str::to_owned).collect::<Vec<_>>();
    let mut new = [without(&meaning(CIB), &signed("- ")), signed("+ ")].concat();
    new.sort();
    Ok(new)
}

/// Replaces the record.
pub(super) fn write(paragraphs: &[String]) {
    std::fs::write(path(ANSWERS), paragraphs.join("\n")).unwrap();

    let prose =
        Regex::new(r"(?s)<(long|short)desc[^>]*/>|<longdesc.*?</longdesc>|<shortdesc.*?</shortdesc>|<!--.*?-->")
            .unwrap();
    for agent in AGENTS {
        let whole = String::from_utf8(installed_metadata(agent)).unwrap();
        let bare = prose.replace_all(&whole, "");
        let kept: Vec<_> = bare.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
        std::fs::write(
            metadata_path(agent),
            kept.join("\n").replace("\n<content", "<content").replace("\n</parameter>", "</parameter>") + "\n",
        )
        .unwrap();
    }
}

#[test]
fn all_commands_mean_the_same_as_their_recorded_answers() {
    let agents = agents(&AGENTS, |agent| std::fs::read(metadata_path(agent)).unwrap());
    let record = std::fs::read_to_string(path(ANSWERS)).unwrap();
    let answers: Vec<_> = record.split("\n\n").map(|text| text.split_once('\n').unwrap_or((text, ""))).collect();

    let mut faults = Vec::new();
    for line in lines("commands.txt") {
        let command = command_of(&line);
        let Some((_, answer)) = answers.iter().find(|(recorded, _)| *recorded == command) else {
            panic!(
                "{command}: no recorded answer\nfix: HATUI_BLESS=1 cargo test --test processes -- --ignored oracles::"
            );
        };
        let own = edited(command, &cib_before(command), &agents).map(|cib| meaning(&cib));
        faults.extend(fault(&line, own, read_answer(answer)));
    }
    assert!(faults.is_empty(), "{} differences:\n{}", faults.len(), faults.join("\n"));
}
