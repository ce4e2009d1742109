//! Panics for the tests of their reports, in debug builds only. `HATUI_TEST_PANIC` selects the place: `start`, `drawing` or
//! `task`.

use core::time::Duration;
use std::io;

#[expect(clippy::disallowed_methods, reason = "a variable for tests only")]
fn is_wanted(place: &str) -> bool {
    env!("HATUI_PROFILE") == "debug" && std::env::var_os("HATUI_TEST_PANIC").is_some_and(|wanted| wanted == place)
}

fn panic_on_purpose() {
    panic!("a panic on purpose");
}

/// Panics before any command starts.
pub(super) fn at_start() {
    if is_wanted("start") {
        panic_on_purpose();
    }
}

/// Runs a session of the monitor, with a panic half a second after its start.
pub(super) async fn during<T: Default>(session: impl Future<Output = io::Result<T>>) -> io::Result<T> {
    let panic = async {
        tokio::time::sleep(Duration::from_millis(500)).await;
        panic_on_purpose();
    };
    if is_wanted("drawing") {
        return tokio::select! {
            outcome = session => outcome,
            () = panic => Ok(T::default()),
        };
    }
    if is_wanted("task") {
        tokio::spawn(panic);
    }
    session.await
}
