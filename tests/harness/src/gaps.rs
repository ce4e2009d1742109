//! The words with which hatui admits that it does not know something. On a sound cluster, as root, each is a defect.

const SIGNS: [&str; 6] = ["not checked", "not-checked", "unknown", "missing data", "no simulation", "no preview"];

/// Fails if a line of a text, or a value in JSON, has such words.
pub fn assert_none(output: &str) {
    let gaps = find(output);
    assert!(gaps.is_empty(), "unexpected on a sound cluster: {gaps:#?}\n{output}");
}

/// The lines with such words.
pub fn find(output: &str) -> Vec<&str> {
    output.lines().filter(|line| is_gap(line)).collect()
}

fn is_gap(line: &str) -> bool {
    // Nothing records the moment at which a fenced node lost its power.
    let line = line.trim_end_matches(',').to_lowercase().replace("exact start unknown", "");
    let is_empty_key = line.rsplit_once("\": ").is_some_and(|(_, value)| matches!(value, "null" | "[]" | "0"));
    !is_empty_key && SIGNS.iter().any(|sign| line.contains(sign))
}
