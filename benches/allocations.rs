//! The number of allocations of the parsers.
#![expect(clippy::expect_used, clippy::print_stdout, reason = "a benchmark prints and may end")]

#[path = "support/contenders.rs"]
mod contenders;
#[path = "support/lines.rs"]
mod lines;

use std::alloc::System;

use stats_alloc::{INSTRUMENTED_SYSTEM, Region, StatsAlloc};

#[global_allocator]
static ALLOCATOR: &StatsAlloc<System> = &INSTRUMENTED_SYSTEM;

fn main() {
    type Contender = (&'static str, fn(&[u8]) -> usize);
    let contenders: [Contender; 2] =
        [("hatui, typed facts", contenders::hatui), ("roxmltree, a bare tree", contenders::roxmltree_dom)];
    println!("allocations for a crm_mon document of {} bytes:", contenders::DOCUMENT.len());
    for (name, read) in contenders {
        let region = Region::new(ALLOCATOR);
        read(contenders::DOCUMENT);
        let stats = region.change();
        println!(
            "  {name:38} {:6} allocations, {:5} reallocations, {:8} bytes",
            stats.allocations, stats.reallocations, stats.bytes_allocated
        );
    }
    let lines = lines::all();
    let region = Region::new(ALLOCATOR);
    let read = lines::read(&lines);
    let stats = region.change();
    println!("events2: {} allocations for {read} lines", stats.allocations + stats.reallocations);
}
