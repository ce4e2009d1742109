//! The time for a frame and a document with 1,000 resources on a terminal of 200×60.
//!
//! First a summary of CPU times, then criterion with wall-clock times.
#![expect(
    clippy::expect_used,
    clippy::print_stdout,
    clippy::disallowed_methods,
    reason = "a benchmark reads, prints and may end"
)]

#[path = "support/large.rs"]
mod large;
#[path = "support/measure.rs"]
mod measure;

use core::time::Duration;

use criterion::{Criterion, criterion_group, criterion_main};
use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::session::ClusterEvent;
use hatui_app::text::Key;
use hatui_base::wire::Stamp;
use hatui_ui::ui::{self, Appearance};
use ratatui::Terminal;
use ratatui::backend::TestBackend;

use measure::{load, quantile, time};

const ROUNDS: u64 = 400;

fn start() -> Stamp {
    Stamp::from_secs(1_795_416_400)
}

fn print_times(label: &str, times: &[f64]) {
    println!(
        "{label}: median {:.3} ms, p95 {:.3} ms of CPU ({} times, load {})",
        quantile(times, 0.5) * 1e3,
        quantile(times, 0.95) * 1e3,
        times.len(),
        load()
    );
}

fn draw(terminal: &mut Terminal<TestBackend>, app: &App) {
    let appearance = Appearance::default();
    terminal.draw(|frame| ui::draw(frame, app, &appearance)).expect("the test backend draws");
}

fn frames(criterion: &mut Criterion) {
    for (name, keys) in [("overview", ""), ("resources zoomed", "z"), ("nodes zoomed, with details", "1z")] {
        let mut app = large::app(200, 60, start());
        for key in keys.chars() {
            app.handle(Event::Key(Key::Char(key)), start());
        }
        let mut terminal = Terminal::new(TestBackend::new(200, 60)).expect("a terminal");
        draw(&mut terminal, &app);
        if name == "resources zoomed" {
            let shown = terminal.backend().to_string();
            assert!(shown.contains("tenant-00"), "the resources are on the screen:\n{shown}");
        }
        let mut times = Vec::new();
        for round in 0..ROUNDS {
            // A frame in which something differs: the selection moved, the clocks moved on.
            let now = start() + Duration::from_secs(round / 4);
            app.handle(Event::Key(if round % 50 == 49 { Key::PageDown } else { Key::Down }), now);
            times.push(time(|| draw(&mut terminal, &app)));
        }
        print_times(&format!("a frame of 200×60, 1,000 resources, {name}"), &times);
        criterion.bench_function(&format!("frame 200x60, 1,000 resources, {name}"), |bencher| {
            bencher.iter(|| draw(&mut terminal, &app));
        });
    }
}

fn updates(criterion: &mut Criterion) {
    let healthy = large::document();
    let degraded = healthy.replacen("role=\"Started\" active=\"true\"", "role=\"Stopped\" active=\"false\"", 1);
    println!("a document of 1,000 resources has {} bytes", healthy.len());
    let mut app = large::app(200, 60, start());
    let mut round = 0_u64;
    let mut next = |app: &mut App| {
        round += 1;
        let document = if round.is_multiple_of(2) { &healthy } else { &degraded };
        let event = large::framed("db-north-1", "document rc=0 ms=250", document);
        let now = start() + Duration::from_millis(200 * round);
        time(|| app.handle(event, now))
    };
    let times: Vec<f64> = (0..100).map(|_| next(&mut app)).collect();
    print_times("App::handle with a whole document of 1,000 resources, one of them changed", &times);
    let ticks: Vec<f64> = (0..ROUNDS)
        .map(|second| {
            let now = start() + Duration::from_secs(60 + second);
            time(|| app.handle(ClusterEvent::Tick, now))
        })
        .collect();
    print_times("App::handle with a tick", &ticks);
    criterion
        .bench_function("App::handle, a whole document of 1,000 resources", |bencher| bencher.iter(|| next(&mut app)));
}

criterion_group!(benches, frames, updates);
criterion_main!(benches);
