//! The signals that end hatui: SIGTERM, SIGINT, SIGHUP.

use crate::transport::spawn_task;

use std::io::Result;

use tokio::signal::unix::{Signal, SignalKind, signal};

/// The signal handlers. While they exist, these signals do not kill the process.
#[derive(Debug)]
pub(crate) struct Interrupts {
    terminate: Signal,
    /// `None`: ignored since the start of hatui.
    hangup: Option<Signal>,
    interrupt: Signal,
}

/// A received signal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Interrupt {
    /// SIGINT, as from Ctrl-C.
    Key,
    /// SIGTERM.
    End,
    /// SIGHUP: the terminal is gone.
    Gone,
}

impl Interrupts {
    /// Installs the handlers. With `nohup`, SIGHUP stays ignored.
    pub(crate) fn listen() -> Result<Self> {
        Ok(Self {
            terminate: signal(SignalKind::terminate())?,
            interrupt: signal(SignalKind::interrupt())?,
            hangup: if is_hangup_ignored() { None } else { Some(signal(SignalKind::hangup())?) },
        })
    }

    /// Waits for the next signal.
    pub(crate) async fn next(&mut self) -> Interrupt {
        let Self { terminate, hangup, interrupt } = self;
        let hung_up = async {
            match hangup {
                Some(hangup) => hangup.recv().await,
                None => core::future::pending().await,
            }
        };
        tokio::select! {
            _ = terminate.recv() => Interrupt::End,
            _ = interrupt.recv() => Interrupt::Key,
            _ = hung_up => Interrupt::Gone,
        }
    }
}

/// From now on, Ctrl-Z does not stop the process.
pub(crate) fn refuse_suspension() {
    let Ok(mut stops) = signal(SignalKind::from_raw(rustix::process::Signal::TSTP.as_raw())) else { return };
    spawn_task(async move {
        while stops.recv().await.is_some() {
            super::stream::print_notice(crate::session::Session::NOT_SUSPENDED);
        }
    });
}

/// Whether this process ignores SIGHUP. A child inherits that, and then survives the signal.
#[expect(clippy::disallowed_methods, reason = "`sigaction` would need `unsafe`")]
fn is_hangup_ignored() -> bool {
    let shell = std::process::Command::new("/bin/sh").args(["-c", "kill -HUP $$"]).env_clear().output();
    shell.is_ok_and(|shell| shell.status.success())
}

#[cfg(test)]
#[expect(clippy::disallowed_methods, reason = "the test starts itself under nohup")]
mod tests {
    use super::*;

    #[tokio::test]
    async fn hangup_is_ignored_only_under_nohup() {
        if std::env::var_os("HATUI_UNDER_NOHUP").is_some() {
            assert!(Interrupts::listen().unwrap().hangup.is_none());
            return;
        }
        // All tests may run under `nohup`.
        let _handler = signal(SignalKind::hangup()).unwrap();
        assert!(!is_hangup_ignored());

        let mut again = std::process::Command::new("nohup");
        again.arg(std::env::current_exe().unwrap()).arg("hangup_is_ignored_only_under_nohup");
        let output = again.env("HATUI_UNDER_NOHUP", "1").output().unwrap();
        assert!(String::from_utf8_lossy(&output.stdout).contains(" 1 passed"), "{output:?}");
    }
}
