//! The grammars of pcs and crmsh, their rules, and the quoting in a file of commands.
#![no_main]

#[expect(dead_code, reason = "this target applies no change, and so tries more texts")]
#[path = "../../it/edit_syntax/laws.rs"]
mod laws;

libfuzzer_sys::fuzz_target!(|text: &str| {
    laws::parse(text);
});
