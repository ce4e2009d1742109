//! The seeds of random tests. They are the same in each run, unless `HATUI_FIRST_SEED` or `HATUI_SEEDS` is set.

use std::ops::Range;

/// `HATUI_FIRST_SEED`, or 0.
pub fn first_seed() -> u64 {
    number("HATUI_FIRST_SEED").unwrap_or(0)
}

/// The seeds from [`first_seed`] on: as many as `HATUI_SEEDS` says, or `usual`.
pub fn seeds(usual: u64) -> Range<u64> {
    first_seed()..first_seed() + number("HATUI_SEEDS").unwrap_or(usual)
}

/// The number of random cases of a costly test: `first` of them, or `all` with `HATUI_MORE_SEEDS`, which `.ci/run --long seeds` sets.
pub fn case_count(first: u32, all: u32) -> u32 {
    if std::env::var_os("HATUI_MORE_SEEDS").is_some() { all } else { first }
}

fn number(variable: &str) -> Option<u64> {
    std::env::var(variable).ok().map(|text| text.parse().unwrap())
}
