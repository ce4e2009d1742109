//! Follows a program on a node that prints the numbers of its records.

use crate::model::Text;
use crate::provision::failover_test::client::ClientEvent;
use crate::secrets::without_secrets;
use crate::transport::{Connection, Lane};
use crate::wire::{Argv, Exit, Output};

/// The exit code of a client whose service has lost something.
const LOST: u8 = 65;

/// Reports each number, and returns how the program has ended.
pub(super) async fn follow(
    connection: &Connection,
    argv: &Argv,
    report: &(impl Fn(ClientEvent) + Sync),
) -> ClientEvent {
    let mut process = match connection.start(argv, Lane::Command).await {
        Ok(process) => process,
        Err(exit) => return ClientEvent::Ended(exit.to_string()),
    };
    let (mut line, mut error, mut is_first) = (Vec::new(), String::new(), true);
    loop {
        match process.next().await {
            Output::Stdout(bytes) => {
                for byte in bytes {
                    if byte != b'\n' {
                        // A `u64` has at most 20 digits.
                        if line.len() < 20 {
                            line.push(byte);
                        }
                        continue;
                    }
                    let Ok(number) = String::from_utf8_lossy(&core::mem::take(&mut line)).parse::<u64>() else {
                        return ClientEvent::Ended("the program printed something else than a number".to_owned());
                    };
                    let is_found = core::mem::take(&mut is_first);
                    report(if is_found { ClientEvent::Found(number) } else { ClientEvent::Acknowledged(number) });
                }
            }
            Output::Stderr(bytes) => {
                let bytes = without_secrets(bytes);
                let Some(first) = bytes.trim_ascii().split(|byte| *byte == b'\n').find(|line| !line.is_empty()) else {
                    continue;
                };
                error = Text::from_bytes(first).to_string();
                report(ClientEvent::Waiting(error.clone()));
            }
            Output::Exit(Exit::Code(LOST)) => return ClientEvent::Lost(error),
            Output::Exit(Exit::Code(_)) if !error.is_empty() => return ClientEvent::Ended(error),
            Output::Exit(exit) => return ClientEvent::Ended(exit.to_string()),
        }
    }
}
