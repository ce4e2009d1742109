//! The secrets that hatui has read. They are hidden by their values, whatever stands around them.

use core::ops::Range;
use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use hatui_parsers::cib::is_secret;

use super::{free_text, xml};

/// A name with such an end says where a secret is or how it is used. `_script` is none of them, because it is often `echo SECRET`.
const ABOUT_A_SECRET: [&str; 7] = ["_file", "keyfile", "_url", "_prot", "_backend", "_use_empty", "use_cookies"];

const SHORTEST: usize = 6;

/// A shorter value of lower-case letters alone, or without any letter, can be a word or a figure.
const SHORTEST_PLAIN: usize = 16;

/// Each text is searched for all of them.
const MOST_VALUES: usize = 500;

/// The values belong to the process, because one thread reads a secret and another one writes a file.
fn with_values<T>(work: impl FnOnce(&mut BTreeSet<String>) -> T) -> T {
    static VALUES: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    #[cfg(test)]
    if let Some(mut own) = tests::OWN_VALUES.take() {
        let result = work(&mut own);
        tests::OWN_VALUES.set(Some(own));
        return result;
    }
    work(&mut VALUES.lock().unwrap_or_else(PoisonError::into_inner))
}

pub fn names_secret(name: &str) -> bool {
    is_secret(name) && !ABOUT_A_SECRET.iter().any(|end| name.replace('-', "_").ends_with(end))
}

pub fn add(value: &str) {
    let is_word = value.chars().skip(1).all(|c| c.is_ascii_lowercase() || " -_".contains(c));
    let shortest = if is_word || !value.contains(char::is_alphabetic) { SHORTEST_PLAIN } else { SHORTEST };
    // A path, or what stands for a secret.
    if value.len() < shortest || value.starts_with(['/', '*', '(', '[', '<']) || value == "lrm://" {
        return;
    }
    with_values(|values| {
        if values.len() < MOST_VALUES {
            values.extend([value.to_owned(), value.replace('\\', r"\\").replace('"', "\\\"")]);
        }
    });
}

/// Adds the secrets of a CIB, but for those that are also part of a name in it.
pub fn add_of_cib(cib: &[u8]) {
    let text = String::from_utf8_lossy(cib);
    let configuration = text.split("</configuration>").next().unwrap_or_default();
    let (mut found, mut names) = (BTreeSet::new(), Vec::new());
    for tag in xml::tags(configuration) {
        let is_named = tag.iter().any(|own| own.name == "name" && names_secret(own.value));
        for attribute in tag {
            if matches!(attribute.name, "id" | "uname" | "type") {
                names.push(attribute.value);
            } else if attribute.name == "value" && is_named {
                found.insert(attribute.unescaped());
            } else if attribute.name == "value" && attribute.value.contains(['=', '@', ' ']) {
                let value = attribute.unescaped();
                let inner = free_text::secrets(&value).into_iter().filter_map(|secret| value.get(secret));
                found.extend(inner.map(|secret| secret.trim_matches(['"', '\'']).to_owned()));
            }
        }
    }
    for value in found.iter().take(MOST_VALUES).filter(|value| !names.iter().any(|name| name.contains(*value))) {
        add(value);
    }
}

pub(super) fn secrets(text: &str) -> Vec<Range<usize>> {
    with_values(|values| {
        let found = values.iter().flat_map(|value| text.match_indices(value.as_str()));
        found.map(|(at, value)| at..at + value.len()).collect()
    })
}

#[cfg(test)]
mod tests {
    use core::cell::Cell;

    use super::*;
    use crate::secrets::{Outgoing, hidden};

    thread_local! {
        /// Keeps the secrets of one unit test from the others. `None`: the thread uses those of the process.
        pub(super) static OWN_VALUES: Cell<Option<BTreeSet<String>>> = const { Cell::new(Some(BTreeSet::new())) };
    }

    #[test]
    fn secret_is_hidden_on_every_thread() {
        OWN_VALUES.set(None);
        add("Kx4-of-one-thread");
        let other = std::thread::spawn(|| {
            OWN_VALUES.set(None);
            Outgoing::of("app/Kx4-of-one-thread")
        });
        assert_eq!(other.join().unwrap().as_str(), "app/****");
    }

    #[test]
    fn words_and_names_are_not_hidden_by_their_values() {
        add_of_cib(
            br#"<node uname="node-1a"/><nvpair name="passwd" value="node-1"/><nvpair name="pwd" value="Started"/>"#,
        );
        assert_eq!(hidden("Started node-1a"), "Started node-1a");
    }

    proptest::proptest! {
        #[test]
        fn secret_of_the_cib_is_hidden_in_any_text(secret in "Z[0-9][a-zA-Z0-9&!]{6}", around in "[a-f (:]{0,9}") {
            with_values(BTreeSet::clear);
            add_of_cib(format!(r#"<nvpair name="db_password" value="{}"/>"#, secret.replace('&', "&amp;")).as_bytes());
            assert_eq!(Outgoing::of(&format!("{around}{secret}{around}")).as_str(), format!("{around}****{around}"));
        }
    }
}
