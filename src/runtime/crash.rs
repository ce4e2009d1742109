//! Reports of panics and unexpected errors, by color-eyre. They appear after the terminal is restored.

use core::error::Error;
use core::fmt;
use std::panic::PanicHookInfo;
use std::sync::OnceLock;

use color_eyre::Section as _;
use color_eyre::config::{HookBuilder, PanicHook, Theme};
use color_eyre::eyre::{self, EyreHandler, Report};

use super::terminal;
use crate::cli::VERSION;
use crate::error::UserError;
use crate::secrets::Outgoing;

/// Set once the reports are installed.
static PANIC_HOOK: OnceLock<PanicHook> = OnceLock::new();

/// For an error of the user. Its backtrace is never shown, and resolving one takes time and much memory.
struct WithoutBacktrace;

impl EyreHandler for WithoutBacktrace {
    fn debug(&self, error: &(dyn Error + 'static), formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(error, formatter)
    }
}

/// What to send in.
fn advice() -> String {
    format!(
        "hatui {VERSION} on {}\n\
         To report this, run the command again with RUST_BACKTRACE=1 and --log FILE.\n\
         Send the command, this text and that file to the maintainers of hatui.\n\
         They contain names and addresses of your cluster.",
        std::env::consts::ARCH
    )
}

/// Installs the reports for this process. A panic on the calling thread restores the terminal, since it ends the process.
pub(crate) fn install(is_coloured: bool) {
    let theme = if is_coloured { Theme::dark() } else { Theme::new() };
    let builder = HookBuilder::default().theme(theme).panic_section(format!("This is a bug in {}", advice()));
    let Ok((panic_hook, error_hook)) = builder.try_into_hooks() else { return };
    let unexpected = error_hook.into_eyre_hook();
    let handler = move |error: &(dyn Error + 'static)| -> Box<dyn EyreHandler> {
        if error.is::<UserError>() { Box::new(WithoutBacktrace) } else { unexpected(error) }
    };
    if eyre::set_hook(Box::new(handler)).is_err() || PANIC_HOOK.set(panic_hook).is_err() {
        return;
    }
    let main = std::thread::current().id();
    std::panic::set_hook(Box::new(move |panic| {
        if std::thread::current().id() == main {
            terminal::restore();
        }
        report_panic(panic);
    }));
}

/// Logs a panic and prints its report, if the reports are installed.
pub(super) fn report_panic(panic: &PanicHookInfo<'_>) {
    if let Some(hook) = PANIC_HOOK.get() {
        log::error!("{panic}");
        terminal::print_when_restored(Outgoing::coloured(&hook.panic_report(panic).to_string()));
    }
}

/// Restores the terminal, prints the error that ended a command, and returns its exit code.
pub(crate) fn report_error(error: Report) -> u8 {
    terminal::restore();
    let is_expected = error.is::<UserError>();
    let summary = UserError::from_report(&error);
    let text = if is_expected {
        Outgoing::of(&format!("hatui: {summary}"))
    } else {
        log::error!("{error:#}");
        Outgoing::coloured(&format!("hatui: unexpected error: {:?}", error.section(advice())))
    };
    terminal::print_when_restored(text);
    summary.exit_code()
}
