//! The input and output streams of a program, for the local host and SSH.

use std::process::ExitStatus;

use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::sync::{mpsc, watch};

use super::lanes::LanePermit;
use super::login_text::LoginText;
use super::{CHUNK_SIZE, QUEUE_CAPACITY};
use crate::wire::{Exit, Output};

/// The number of writes that can wait for a program. A reader gets a request about each other node at once.
const INPUT_CAPACITY: usize = 256;

/// The caller's ends: the output of the program, with its exit as the last item, and its input.
pub(super) type Streams = (mpsc::Receiver<Output>, mpsc::Sender<Vec<u8>>);

/// The program's ends.
pub(super) type ProgramStreams = (mpsc::Sender<Output>, mpsc::Receiver<Vec<u8>>);

/// Both ends of a program's streams.
pub(super) fn streams() -> (Streams, ProgramStreams) {
    let (sender, output) = mpsc::channel(QUEUE_CAPACITY);
    let (input, receiver) = mpsc::channel(INPUT_CAPACITY);
    ((output, input), (sender, receiver))
}

/// The signal that the connection is closed.
#[derive(Debug, Clone)]
pub(super) struct ClosedSignal(watch::Receiver<bool>);

impl ClosedSignal {
    /// A new signal, and its sender. The signal fires when `true` is sent or the sender is dropped.
    pub(super) fn channel() -> (watch::Sender<bool>, Self) {
        let (closed, receiver) = watch::channel(false);
        (closed, Self(receiver))
    }

    pub(super) async fn wait(&mut self) {
        let _ = self.0.wait_for(|closed| *closed).await;
    }
}

/// Transfers the input and output of a program until it ends or the connection is closed. Only then is its permit released:
/// an abandoned program still uses its channel.
pub(super) async fn relay<W, O, E>(
    (stdin, stdout, stderr): (Option<W>, Option<O>, Option<E>),
    (sender, input): ProgramStreams,
    mut login: LoginText,
    end: impl Future<Output = Exit>,
    permit: LanePermit,
    mut closed: ClosedSignal,
) where
    W: AsyncWrite + Unpin,
    O: AsyncRead + Unpin,
    E: AsyncRead + Unpin,
{
    let work = async {
        let out = pump(stdout, sender.clone(), |piece| {
            Some(login.skip(piece)).filter(|output| !output.is_empty()).map(Output::Stdout)
        });
        let err = pump(stderr, sender.clone(), |piece| Some(Output::Stderr(piece)));
        tokio::join!(out, err);
        if let Some(text) = login.into_refusal() {
            let _ = sender.send(Output::Stderr(text)).await;
        }
        end.await
    };
    let reading = async {
        feed(stdin, input).await;
        core::future::pending::<()>().await;
    };
    let exit = tokio::select! {
        exit = work => exit,
        () = closed.wait() => Exit::Lost,
        () = reading => Exit::Lost,
    };
    drop(permit);
    let _ = sender.send(Output::Exit(exit)).await;
}

/// The exit of a program. A killed program has no exit code.
pub(super) fn exit_of(status: ExitStatus) -> Exit {
    status.code().and_then(|code| u8::try_from(code).ok()).map_or(Exit::Lost, Exit::Code)
}

/// Writes to the standard input of a program until either end is closed.
async fn feed<W: AsyncWrite + Unpin>(pipe: Option<W>, mut input: mpsc::Receiver<Vec<u8>>) {
    let Some(mut pipe) = pipe else { return };
    while let Some(bytes) = input.recv().await {
        if pipe.write_all(&bytes).await.is_err() || pipe.flush().await.is_err() {
            break;
        }
    }
}

/// Reads the output of a program, piece by piece, until either end is closed. `wrap` can drop a piece.
async fn pump<R: AsyncRead + Unpin>(
    pipe: Option<R>,
    sender: mpsc::Sender<Output>,
    mut wrap: impl FnMut(Vec<u8>) -> Option<Output>,
) {
    let Some(mut pipe) = pipe else { return };
    let mut buffer = vec![0; CHUNK_SIZE];
    loop {
        let read = tokio::select! {
            read = pipe.read(&mut buffer) => read,
            // Ends at once when the process is dropped, even if the program prints nothing.
            () = sender.closed() => return,
        };
        match read {
            Ok(0) | Err(_) => return,
            Ok(length) => {
                let piece = buffer.get(..length).unwrap_or_default().to_vec();
                let Some(output) = wrap(piece) else { continue };
                if sender.send(output).await.is_err() {
                    return;
                }
            }
        }
    }
}
