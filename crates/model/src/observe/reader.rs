//! The reader, which replaces the three watchers for one answer: its command, its requests and its frames.
//!
//! It runs the functions of the watchers, so their frames and decoders are the same. `watch/PROTOCOL.md` describes it.

use core::time::Duration;

use hatui_parsers::frame::{Bounds, Frame, Item, Nonce, WatchFrames};

use super::sources::{FeedOptions, feed_program, tool_path};
use crate::model::Feed;
use crate::wire::{Argv, Exit};

/// The text of the reader.
pub const PROGRAM: &str = concat!(
    include_str!("watch/start.sh"),
    include_str!("watch/common.sh"),
    include_str!("watch/reader.sh"),
    "pacemaker_feed() {\n",
    include_str!("watch/status.sh"),
    "watch\n}\ncorosync_feed() {\n",
    include_str!("watch/kernel.sh"),
    include_str!("watch/machine.sh"),
    include_str!("watch/corosync.sh"),
    "}\ndrbd_feed() {\n",
    include_str!("watch/drbd.sh"),
    "}\nserve\n",
);

/// The command that runs the reader.
pub fn reader_argv(nonce: &Nonce, options: FeedOptions) -> Argv {
    feed_program(PROGRAM, "once", nonce, options)
}

/// The line that lets the reader run a tool; `None`: the command needs a channel of its own.
///
/// The reader splits the line at spaces, and evaluates nothing in it.
pub fn request_line(id: u32, argv: &Argv, limit: Duration) -> Option<String> {
    let any_tool = tool_path("");
    let (_, environment) = any_tool.as_slice().split_last()?;
    let command = argv.as_slice().strip_prefix(environment)?;
    let fits = argv.input().is_empty() && argv.payload().is_empty() && command.iter().all(|part| is_one_word(part));
    fits.then(|| format!("ask {id} {} {}\n", limit.as_secs().max(1), command.join(" ")))
}

fn is_one_word(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_graphic())
}

/// What the reader sends.
#[derive(Debug, PartialEq, Eq)]
pub enum ReaderItem {
    /// Output as from the watcher of a feed.
    Part(Feed, Vec<u8>),
    /// The end of a request.
    Answer { id: u32, exit: Exit, stdout: Vec<u8>, stderr: Vec<u8> },
}

/// Splits the output of the reader.
#[derive(Debug)]
pub struct ReaderDecoder(WatchFrames);

impl ReaderDecoder {
    /// A decoder for the reader with this nonce.
    pub fn new(nonce: &Nonce) -> Self {
        let bounds = Bounds::default();
        // A part has the output of several tools.
        Self(WatchFrames::new(nonce, Bounds { payload: 2 * bounds.payload, ..bounds }))
    }

    /// The items that these bytes complete. After a broken frame the data of the node stays incomplete, which the verdict shows.
    pub fn push(&mut self, bytes: &[u8]) -> Vec<ReaderItem> {
        self.0.push(bytes);
        let mut items = Vec::new();
        while let Some(next) = self.0.next() {
            if let Item::Frame(frame) = next {
                items.extend(item(frame));
            }
        }
        items
    }
}

fn item(mut frame: Frame) -> Option<ReaderItem> {
    let payload = frame.payload.take()?;
    if frame.kind == "part" {
        let feed = Feed::ALL.into_iter().find(|feed| frame.text("feed") == Some(feed.word()))?;
        return Some(ReaderItem::Part(feed, payload));
    }
    let (stderr, stdout) = payload.split_at_checked(frame.number("errors")?.try_into().ok()?)?;
    let exit = match frame.number("rc")? {
        124 => Exit::TimedOut,
        code => Exit::Code(code.try_into().ok()?),
    };
    let id = frame.number("id")?.try_into().ok()?;
    Some(ReaderItem::Answer { id, exit, stdout: stdout.to_vec(), stderr: stderr.to_vec() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn name_from_a_node_cannot_add_a_word_or_a_request() {
        let line = |name: &str| request_line(7, &tool_path("stonith_admin").arg(name), Duration::from_secs(20));
        assert_eq!(line("alpha").as_deref(), Some("ask 7 20 stonith_admin alpha\n"));
        for name in ["", "a --fence b", "a\tb", "a\nask 8 20 reboot"] {
            assert_eq!(line(name), None, "{name:?}");
        }
    }
}
