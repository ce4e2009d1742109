//! `skeleton`: no fragment makes it or its look-ups panic or hang, and an error is harmless to show.
#![no_main]

use hatui_parsers::skeleton::{Resource, Timeouts, parse};
use libfuzzer_sys::fuzz_target;

fn visit(timeouts: &Timeouts<'_>, resource: &Resource) {
    let timeout = timeouts.of(resource);
    for operation in &resource.operations {
        let task = operation.name.as_deref().unwrap_or_default();
        let _ = timeout(task, operation.interval.unwrap_or(0));
    }
    resource.children.iter().take(4).for_each(|child| visit(timeouts, child));
}

fuzz_target!(|fragment: &[u8]| match parse(fragment) {
    Err(error) => assert!(!error.to_string().chars().any(char::is_control)),
    Ok(it) => {
        let timeouts = it.timeouts();
        it.resources.iter().chain(&it.templates).take(4).for_each(|resource| visit(&timeouts, resource));
    }
});
