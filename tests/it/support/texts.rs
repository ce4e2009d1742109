//! What people type into the wrong window.

use std::time::Duration;

use hatui_app::text::Key;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::strategy::ValueTree as _;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};

pub(crate) const TEXTS: [&str; 24] = [
    "sudo systemctl status corosync\n",
    "history",
    "ready",
    "ssh my-host\nyes\n",
    "yum update\ny\n",
    "apt install less\ny",
    "query the quorum",
    "seq",
    "jq .x",
    "xxd",
    "ls\n",
    "l\n",
    "yesterday\n",
    "sl\t\n",
    "fy",
    "unzip x.zip\n",
    "exit\n",
    "xargs -n1 rm\n",
    "vi /etc/hosts\n:q\n",
    "echo a:quit\n",
    "sudo !k\n",
    "Kaffee? Ja, gleich\ny",
    "Rx7!k-Vy_q",
    "Fine, say why you reboot it anyway.",
];

/// The characters that move the selection, or open or close a page.
const NAVIGATION: &str = "0123456 <>!?@abegjknoqvwBCDGHLMRSTWZ";

/// Whether an operator can mean this: a way through the pages, and then one key that may be repeated.
fn is_deliberate(text: &str) -> bool {
    let text = text.trim_end();
    let way = text.trim_end_matches(|key| text.ends_with(key));
    way.chars().all(|key| NAVIGATION.contains(key))
}

/// What follows the Esc of a key such as an arrow, End or F2, or of a click.
pub(crate) const TAILS: [&str; 9] = ["[A", "[B", "[F", "OF", "OQ", "[1;5C", "[6~", "[[B", "[<0;5;5M"];

#[derive(Debug, Clone, Copy)]
pub(crate) struct Keystroke {
    pub(crate) key: Key,
    /// The time until the next one.
    pub(crate) gap: Duration,
}

pub(crate) fn key_of(character: char) -> Key {
    match character {
        '\n' => Key::Enter,
        '\t' => Key::Tab,
        '⎋' => Key::Esc,
        other => Key::Char(other),
    }
}

/// A text at an even speed.
pub(crate) fn evenly(text: &str, gap_ms: u64) -> Vec<Keystroke> {
    text.chars().map(|character| Keystroke { key: key_of(character), gap: Duration::from_millis(gap_ms) }).collect()
}

/// Commands, passwords and sentences, with Tab, arrows and Enter, at 50 to 500 ms for each key.
pub(crate) struct Typist(TestRunner);

impl Typist {
    pub(crate) fn new(seed: u64) -> Self {
        let bytes = seed.to_le_bytes().repeat(4);
        Self(TestRunner::new_with_rng(Config::default(), TestRng::from_seed(RngAlgorithm::ChaCha, &bytes)))
    }

    pub(crate) fn draw<T: std::fmt::Debug>(&mut self, strategy: impl Strategy<Value = T>) -> T {
        strategy.new_tree(&mut self.0).unwrap().current()
    }

    pub(crate) fn text(&mut self) -> Vec<Keystroke> {
        let texts = prop_oneof![
            2 => select(&TEXTS[..]).prop_map(str::to_owned),
            1 => "[!-~]{8,14}\n?",
            1 => "[sfrmyqxnkl!FRK]{2,6}\n?",
        ];
        let text = self.draw(texts.prop_filter("no text", |text| !is_deliberate(text)));
        let mut keys: Vec<Key> = text.chars().map(key_of).collect();
        for _ in 0..self.draw(0..4) {
            let at = self.draw(any::<Index>()).index(keys.len() + 1);
            keys.insert(at, self.draw(select(&[Key::Tab, Key::Enter, Key::Up, Key::Down, Key::Left, Key::Right][..])));
        }
        self.timed(keys)
    }

    /// These keys, at the speed of an expert or of a link that sends several at once.
    pub(crate) fn quickly(&mut self, keys: &str) -> Vec<Keystroke> {
        if self.draw(0..3) == 0 { evenly(keys, 0) } else { self.timed(keys.chars().map(key_of).collect()) }
    }

    fn timed(&mut self, keys: Vec<Key>) -> Vec<Keystroke> {
        keys.into_iter().map(|key| Keystroke { key, gap: Duration::from_millis(self.draw(50..=500_u64)) }).collect()
    }
}
