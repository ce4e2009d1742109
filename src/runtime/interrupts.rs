//! The signals that end hatui: SIGTERM, SIGINT, SIGHUP.

use std::io::Result;

use tokio::signal::unix::{Signal, SignalKind, signal};

/// The signal handlers. While they exist, these signals do not kill the process.
#[derive(Debug)]
pub struct Interrupts {
    terminate: Signal,
    /// `None`: ignored since the start of hatui.
    hangup: Option<Signal>,
    interrupt: Signal,
}

/// A received signal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Interrupt {
    /// SIGINT, as from Ctrl-C.
    Key,
    /// SIGTERM.
    End,
    /// SIGHUP: the terminal is gone.
    Gone,
}

impl Interrupts {
    /// Installs the handlers. With `nohup`, SIGHUP stays ignored.
    #[expect(clippy::disallowed_methods, reason = "only the kernel reports which signals are ignored")]
    pub fn listen() -> Result<Self> {
        let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
        let hangup = SignalKind::hangup();
        Ok(Self {
            terminate: signal(SignalKind::terminate())?,
            hangup: if is_ignored(hangup, &status) { None } else { Some(signal(hangup)?) },
            interrupt: signal(SignalKind::interrupt())?,
        })
    }

    /// Waits for the next signal.
    pub async fn next(&mut self) -> Interrupt {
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
    tokio::spawn(async move {
        while stops.recv().await.is_some() {
            super::stream::print_notice(crate::session::Session::NOT_SUSPENDED);
        }
    });
}

/// Whether a process ignores a signal, from its `/proc/PID/status`: a hexadecimal mask, with bit 0 for signal 1.
fn is_ignored(kind: SignalKind, status: &str) -> bool {
    let mask = status.lines().find_map(|line| line.strip_prefix("SigIgn:"));
    let mask = mask.and_then(|mask| u64::from_str_radix(mask.trim(), 16).ok()).unwrap_or_default();
    (mask >> (kind.as_raw_value() - 1)) & 1 == 1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ignored_signals_parse_from_proc_status() {
        let status = "SigBlk:\t0000000000000001\nSigIgn:\t0000000000001001\nSigCgt:\t0000000000004002\n";
        assert!(is_ignored(SignalKind::hangup(), status) && is_ignored(SignalKind::pipe(), status));
        assert!(!is_ignored(SignalKind::interrupt(), status) && !is_ignored(SignalKind::hangup(), ""));
    }
}
