//! `history`: no scheduler input, fence history or log makes it panic, and no error quotes a CIB.
#![no_main]

use hatui_parsers::history::meaning::meaning;
use hatui_parsers::history::{fencings, input};
use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| {
    if let Err(error) = input(bytes) {
        assert!(!error.to_string().contains("<nvpair"));
    }
    let _ = fencings(bytes);
    for line in String::from_utf8_lossy(bytes).lines().filter_map(hatui_parsers::history::log_line) {
        let _ = meaning(&line.entry());
    }
    for entry in hatui_parsers::log::file(&String::from_utf8_lossy(bytes)) {
        let _ = meaning(&entry);
    }
});
