//! Commands on a configuration with templates, references and rules.
#![no_main]

#[path = "../../it/edit_syntax/laws.rs"]
mod laws;

libfuzzer_sys::fuzz_target!(|text: &str| {
    laws::parse_and_apply(text);
});
