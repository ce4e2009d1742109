//! The calls of the program on the nodes. They are repeated until a node answers.

use core::time::Duration;
use std::collections::BTreeMap;

use super::{Patching, Surprise};
use crate::app::context::AppContext;
use crate::app::event::NodeJob;
use crate::app::runs::CommandResult;
use crate::model::{NodeName, Text};
use crate::sequence::rolling::record::{CommandState, NodeCall, NodeStage, RollingRecord};
use crate::wire::{Exit, RunId, Stamp};

const CALL_LIMIT: Duration = Duration::from_mins(2);

/// The least time between two equal calls.
const PAUSE: Duration = Duration::from_secs(1);

/// The exit codes with which the program refuses a call.
const REFUSALS: [u8; 3] = [70, 75, 77];

/// A line of output is shown at this length, in bytes, even if it has not ended.
const LONGEST_LINE: usize = 4000;

#[derive(Debug, Default)]
pub(super) struct Calls {
    by_node: BTreeMap<NodeName, NodeCalls>,
}

#[derive(Debug, Default)]
struct NodeCalls {
    running: Option<RunId>,
    /// The running or the last call.
    call: Option<NodeCall>,
    result: Option<Result<(), CallError>>,
    ended: Option<Stamp>,
    /// Since when the node gives no answer, and the last error.
    silence: Option<(Stamp, String)>,
    offset: u64,
    unfinished_line: Vec<u8>,
}

#[derive(Debug)]
struct CallError {
    message: String,
    is_final: bool,
}

impl Patching {
    /// Gets a call answered. `true`: the record of the node is that answer. `patience`: how long the node may be silent.
    pub(super) fn call(
        &mut self,
        node: &NodeName,
        call: &NodeCall,
        patience: Duration,
        context: &mut AppContext,
    ) -> Result<bool, Surprise> {
        let (own, now) = (self.calls.by_node.entry(node.clone()).or_default(), context.now);
        if own.running.is_some() {
            return Ok(false);
        }
        let is_same = own.call.as_ref() == Some(call);
        match own.result.take().filter(|_| is_same) {
            Some(Ok(())) => return Ok(true),
            Some(Err(CallError { message, is_final: true })) => {
                return Err(Surprise::new(format!("{node}: {message}")));
            }
            Some(Err(CallError { message, .. })) => {
                own.silence = Some((own.silence.take().map_or(now, |(at, _)| at), message));
            }
            None => {}
        }
        let key = context.situation().key_of(node);
        if key.is_none() {
            own.silence.get_or_insert_with(|| (now, "not connected".to_owned()));
        }
        if let Some((_, why)) = own.silence.as_ref().filter(|(since, _)| now.since(*since) >= patience) {
            return Err(Surprise::unknown(format!("{node} does not answer: {why}")));
        }
        let is_due = !is_same || own.ended.is_none_or(|ended| now.since(ended) >= PAUSE);
        if let Some(key) = key.filter(|_| is_due) {
            let argv = call.argv(own.offset, &self.driver);
            own.call = Some(call.clone());
            own.running = Some(if *call == NodeCall::Read {
                context.run_check(key, NodeJob::Ask(argv), CALL_LIMIT)
            } else {
                context.run_change(key, argv, CALL_LIMIT, (0, "rolling maintenance"))
            });
        }
        Ok(false)
    }

    pub(super) fn on_call_ended(&mut self, run: RunId, ended: &CommandResult, now: Stamp) {
        let Some((node, own)) = self.calls.by_node.iter_mut().find(|(_, own)| own.running == Some(run)) else { return };
        (own.running, own.ended) = (None, Some(now));
        let record = match &ended.exit {
            Exit::Code(0) => {
                RollingRecord::parse(&ended.stdout).map_err(|why| CallError { message: why.to_owned(), is_final: true })
            }
            // A node that has never answered may refuse sudo. Later, any code can come from a shutdown.
            Exit::Code(code) if REFUSALS.contains(code) || !self.records.contains_key(node) => {
                Err(CallError { message: ended.error_message(), is_final: true })
            }
            _ => Err(CallError { message: ended.error_message(), is_final: false }),
        };
        own.result = Some(record.map(|mut record| {
            own.silence = None;
            // The records stay for the result.
            if own.call == Some(NodeCall::Finish) {
                return;
            }
            // What an earlier run has shown of a node that is done is not shown again.
            if record.stage < NodeStage::Worked {
                own.offset = record.output_end;
                own.unfinished_line.append(&mut record.output);
                let is_over = record.command != CommandState::Running;
                for line in take_lines(&mut own.unfinished_line, is_over && record.output_end == record.output_size) {
                    self.log.add(node, line, true);
                }
            }
            self.records.insert(node.clone(), record);
        }));
    }
}

/// Removes the complete lines from a buffer. Of a line that a carriage return overwrites, the last state counts.
fn take_lines(buffer: &mut Vec<u8>, is_over: bool) -> Vec<Text> {
    let complete = buffer.iter().rposition(|byte| *byte == b'\n').map_or(0, |end| end + 1);
    let length = if is_over || buffer.len() - complete > LONGEST_LINE { buffer.len() } else { complete };
    let text = String::from_utf8_lossy(&buffer.drain(..length).collect::<Vec<_>>()).into_owned();
    text.lines().map(|line| Text::new(line.trim_end_matches('\r').rsplit('\r').next().unwrap_or_default())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn line_is_shown_when_it_has_ended() {
        let mut buffer = b"5%\r100%\r\nSetting \x1b[2Jup".to_vec();
        assert_eq!(take_lines(&mut buffer, false), [Text::new("100%")]);
        assert!(!take_lines(&mut buffer, true)[0].contains('\x1b') && buffer.is_empty());
    }
}
