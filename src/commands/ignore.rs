//! The findings that `--ignore` and the key `ignore` name.

use crate::error::UserError;
use crate::input::quoted;
use crate::model::cluster::findings::{FindingPattern, PatternError, rule_names};
use crate::runtime::stream::{Stream, print_notice};
use crate::situation::Situation;
use crate::spelling::closest;

pub(super) fn patterns(texts: &[String]) -> Result<Vec<FindingPattern>, UserError> {
    texts.iter().map(|text| FindingPattern::parse(text).map_err(|error| explain(text, error))).collect()
}

fn explain(text: &str, error: PatternError) -> UserError {
    if error == PatternError::Essential {
        return UserError::usage(format!("{} cannot be ignored: nothing would be checked", quoted(text)), "remove it");
    }
    let id = text.split(':').next().unwrap_or(text);
    let fix = match closest(id, rule_names()) {
        Some(similar) => format!("write {similar}"),
        None => "`hatui check` prints the id of each finding in brackets".to_owned(),
    };
    UserError::usage(format!("no such finding: {}", quoted(id)), fix)
}

/// Names each subject that narrowly misses a current finding. It is no error, because the subject can exist at other times.
pub(super) fn note_mistyped_subjects(situation: Situation<'_>) {
    // A monitoring system would add the note to each alert, and cron would mail it.
    if !Stream::Error.is_terminal() {
        return;
    }
    for FindingPattern { rule, subject } in situation.cluster.unmatched_patterns() {
        let Some(subject) = subject.as_deref().filter(|subject| !situation.all_names().contains(subject)) else {
            continue;
        };
        let of_rule = situation.cluster.counted_findings().filter(|problem| problem.rule == *rule);
        let subjects: Vec<_> = of_rule.map(|problem| problem.subject.to_string()).collect();
        if let Some(meant) = closest(subject, subjects.iter().map(String::as_str)) {
            print_notice(&format!("note: no finding {rule}:{subject} to ignore; did you mean {rule}:{meant}?"));
        }
    }
}
