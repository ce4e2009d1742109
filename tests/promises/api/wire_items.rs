//! `hatui::wire` of release 0.1.0.

use super::*;

#[rustfmt::skip]
async fn release_0_1() {
    { use wire as _; }
    { use wire::Argv as _; }
    let _: wire::Argv = wire::Argv::new(any::<&str>());
    let _: wire::Argv = wire::Argv::with_input(any::<wire::Argv>(), any::<&str>());
    let _: &str = wire::Argv::input(any::<&wire::Argv>());
    let _: wire::Argv = wire::Argv::arg(any::<wire::Argv>(), any::<String>());
    let _: wire::Argv = wire::Argv::args(any::<wire::Argv>(), any::<Vec<String>>());
    let _: &str = wire::Argv::program(any::<&wire::Argv>());
    let _: &[String] = wire::Argv::arguments(any::<&wire::Argv>());
    let _: &[String] = wire::Argv::words(any::<&wire::Argv>());
    { use wire::Stamp as _; }
    let _: wire::Stamp = wire::Stamp::from_micros(any::<u64>());
    let _: wire::Stamp = wire::Stamp::from_secs(any::<u64>());
    let _: u64 = wire::Stamp::micros(any::<wire::Stamp>());
    let _: u64 = wire::Stamp::secs(any::<wire::Stamp>());
    let _: String = wire::Stamp::utc(any::<wire::Stamp>());
    let _: Option<wire::Stamp> = wire::Stamp::from_utc(any::<&str>());
    let _: wire::Stamp = wire::Stamp::before(any::<wire::Stamp>(), any::<Duration>());
    let _: Duration = wire::Stamp::since(any::<wire::Stamp>(), any::<wire::Stamp>());
    let _: (u64, u64, u64) = wire::civil(any::<u64>());
    { use wire::NodeKey as _; }
    let _: wire::NodeKey = wire::NodeKey::new(any::<&str>());
    let _: &str = wire::NodeKey::as_str(any::<&wire::NodeKey>());
    { use wire::RunId as _; }
    let _: u64 = any::<wire::RunId>().0;
    { use wire::Output as _; }
    let _ = wire::Output::Stdout(any::<Vec<u8>>());
    let _ = wire::Output::Stderr(any::<Vec<u8>>());
    let _ = wire::Output::Exit(any::<wire::Exit>());
    { use wire::Exit as _; }
    let _ = wire::Exit::Code(any::<u8>());
    let _ = wire::Exit::Lost;
    let _ = wire::Exit::NotStarted(any::<String>());
    let _ = wire::Exit::TimedOut;
    let _ = wire::Exit::Cancelled;
    let _: bool = wire::Exit::success(any::<&wire::Exit>());
}
