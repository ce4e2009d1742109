//! What happens to a session: plain data, so that tests need no clock or connection.

use super::{CommandLine, DurationRecord};
use crate::action::journal::JournalEntry;
use crate::edit::prepare::{LocalAnswer, LocalQuestion, StoredChanges};
use crate::model::{Contact, Feed, Text};
use crate::sequence::drill::client::WriterNews;
use crate::sequence::drill::requests::ClientRequest;
use crate::wire::{Exit, NodeKey, RunId};

/// Data from a node, the end of a command, a signal, or the passing of time.
#[derive(Debug, Clone)]
pub enum ClusterEvent {
    /// Time passed.
    Tick,
    /// The connection to a node changed.
    Contact(NodeKey, Contact),
    /// The login to a node has needed a password or a code.
    PromptedLogin(NodeKey),
    /// The user that ssh logs in as.
    LoginUser(NodeKey, Text),
    /// The way that ssh takes to a node.
    Route(NodeKey, crate::model::SshRoute),
    /// sudo runs any command of `cibadmin` without a password.
    BroadSudo(NodeKey),
    /// A feed was started; its frames carry this nonce.
    FeedStarted {
        node: NodeKey,
        feed: Feed,
        /// The nonce, 16 hexadecimal digits.
        nonce: String,
    },
    /// Output of a feed.
    FeedBytes {
        node: NodeKey,
        feed: Feed,
        /// The output, cut at any byte.
        bytes: Vec<u8>,
    },
    /// A feed ended.
    FeedEnded { node: NodeKey, feed: Feed, exit: Exit },
    /// The end of a command that the session asked for.
    Ran {
        run: RunId,
        exit: Exit,
        /// Its standard output, cut to a limit.
        stdout: Vec<u8>,
        /// Its standard error, cut to a limit.
        stderr: Vec<u8>,
        /// The nonce of its frames, if it prints frames.
        nonce: Option<String>,
    },
    /// The state files of earlier sessions.
    Past {
        /// Left-over changes that were not undone.
        left: Vec<JournalEntry>,
        /// Durations of failovers and actions, oldest first.
        times: Vec<DurationRecord>,
    },
    /// A command that the runtime ran, for the log of commands.
    Logged(CommandLine),
    /// What an edit needed from this machine.
    ReadForEdit(LocalQuestion, LocalAnswer),
    /// The stored actions and edits, or why they cannot be read.
    Changes(Result<StoredChanges, String>),
    /// A request of the client was sent, or has ended.
    Request(ClientRequest),
    /// The writer of the client has reported.
    Writer(WriterNews),
    /// A message for the footer.
    Notice(String),
    /// A part of hatui failed; the rest keeps running.
    Failed(Text),
    /// A signal asks hatui to end.
    Terminate,
    /// The terminal is gone. hatui ends, but a running action is finished first.
    HangUp,
}
