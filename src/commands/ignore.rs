//! The findings that `--ignore` and the key `ignore` name.

use crate::error::UserError;
use crate::input::quoted;
use crate::model::findings::{FindingPattern, PatternError, rule_names};

pub(super) fn patterns(texts: &[String]) -> Result<Vec<FindingPattern>, UserError> {
    texts.iter().map(|text| FindingPattern::parse(text).map_err(|error| explain(text, error))).collect()
}

fn explain(text: &str, error: PatternError) -> UserError {
    if error == PatternError::Essential {
        return UserError::usage(format!("{} cannot be ignored: nothing would be checked", quoted(text)), "remove it");
    }
    let id = text.split(':').next().unwrap_or(text);
    let distances = rule_names().map(|name| (strsim::damerau_levenshtein(name, id), name));
    let fix = match distances.min() {
        Some((distance, similar)) if distance <= id.len() / 3 => format!("write {similar}"),
        _ => "`hatui check` prints the id of each finding in brackets".to_owned(),
    };
    UserError::usage(format!("no such finding: {}", quoted(id)), fix)
}
