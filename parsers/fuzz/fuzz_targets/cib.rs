//! `cib`: no document makes it panic, and an error is harmless to show.
#![no_main]

use libfuzzer_sys::fuzz_target;

fuzz_target!(|document: &[u8]| {
    let _ = hatui_parsers::cib::parse_header(document);
    if let Err(error) = hatui_parsers::cib::parts(document, &["cib", "constraints"], hatui_parsers::cib::Extent::Whole)
    {
        assert!(!error.to_string().chars().any(char::is_control));
    }
});
