//! The calls of the program on the nodes. They are repeated until a node answers.

use core::time::Duration;
use std::collections::BTreeMap;

use super::record::{CommandState, NodeCall, NodeStage, OUTPUT_FILE, RollingRecord};
use super::run::{Patching, RollingOrder};
use crate::model::units::size;
use crate::model::{NodeName, Text};
use crate::sequence::surprise::Surprise;
use crate::situation::Situation;
use crate::wire::{Exit, Stamp};

/// The least time between two equal calls.
const PAUSE: Duration = Duration::from_secs(1);

/// The exit codes with which the program refuses a call.
const REFUSALS: [u8; 3] = [70, 75, 77];

/// A line of output is shown at this length, in bytes, even if it has not ended.
const LONGEST_LINE: usize = 4000;

/// The record has so many lines of the output.
const LAST_LINES: usize = 10;

#[derive(Debug, Default)]
pub(super) struct Calls {
    by_node: BTreeMap<NodeName, NodeCalls>,
}

#[derive(Debug, Default)]
struct NodeCalls {
    is_running: bool,
    /// The running or the last call.
    call: Option<NodeCall>,
    result: Option<Result<(), CallError>>,
    ended: Option<Stamp>,
    /// Since when the node gives no answer, and the last error.
    silence: Option<(Stamp, String)>,
    offset: u64,
    unfinished_line: Vec<u8>,
    last_lines: Vec<Text>,
    has_started_command: bool,
}

#[derive(Debug)]
struct CallError {
    message: String,
    is_final: bool,
}

impl Patching {
    /// `false`: not this hatui. An earlier one can have had another command.
    pub fn has_started_command(&self, node: &NodeName) -> bool {
        self.calls.by_node.get(node).is_some_and(|own| own.has_started_command)
    }

    /// The end of the command's output.
    pub fn last_lines(&self, node: &NodeName) -> &[Text] {
        self.calls.by_node.get(node).map_or(&[], |own| &own.last_lines)
    }

    /// Gets a call answered. `true`: the record of the node is that answer. `patience`: how long the node may be silent.
    pub(super) fn call(
        &mut self,
        node: &NodeName,
        call: &NodeCall,
        patience: Duration,
        situation: Situation<'_>,
    ) -> Result<bool, Surprise> {
        let (own, now) = (self.calls.by_node.entry(node.clone()).or_default(), situation.now);
        if own.is_running {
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
        let key = situation.key_of(node);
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
            own.is_running = true;
            own.has_started_command |= matches!(call, NodeCall::Start(..));
            let node = node.clone();
            self.orders.push(match call {
                NodeCall::Read | NodeCall::Votes => RollingOrder::Read { node, key, argv },
                _ => RollingOrder::Change { node, key, argv },
            });
        }
        Ok(false)
    }

    /// `error`: the exit status and the error output.
    pub fn call_ended(&mut self, node: &NodeName, exit: &Exit, output: &[u8], error: String, now: Stamp) {
        let Some(own) = self.calls.by_node.get_mut(node) else { return };
        (own.is_running, own.ended) = (false, Some(now));
        let record = match exit {
            Exit::Code(0) => {
                RollingRecord::parse(output).map_err(|why| CallError { message: why.to_owned(), is_final: true })
            }
            // A node that has never answered may refuse sudo. Later, any code can come from a shutdown.
            Exit::Code(code) if REFUSALS.contains(code) || !self.records.contains_key(node) => {
                Err(CallError { message: error, is_final: true })
            }
            _ => Err(CallError { message: error, is_final: false }),
        };
        own.result = Some(record.map(|mut record| {
            own.silence = None;
            // The records stay for the result.
            if own.call == Some(NodeCall::Finish) {
                return;
            }
            if own.call == Some(NodeCall::Votes) {
                self.records.entry(node.clone()).and_modify(|known| known.lacks_qnetd = record.lacks_qnetd);
                return;
            }
            // What an earlier run has shown of a node that is done is not shown again.
            let is_shown = record.stage < NodeStage::Worked;
            let skipped = record.output_end.saturating_sub(own.offset + record.output.len() as u64);
            if skipped > 0 && is_shown {
                own.unfinished_line.clear();
                self.log.add(
                    node,
                    format!("{} of output is only in {OUTPUT_FILE}", size(skipped.div_ceil(1024))),
                    false,
                );
            }
            own.offset = record.output_end;
            own.unfinished_line.append(&mut record.output);
            for line in take_lines(&mut own.unfinished_line, record.command != CommandState::Running) {
                if is_shown {
                    self.log.add(node, line.clone(), true);
                }
                own.last_lines.push(line);
            }
            own.last_lines.drain(..own.last_lines.len().saturating_sub(LAST_LINES));
            self.records.insert(node.clone(), record);
        }));
    }
}

/// Removes the complete lines from a buffer. Of a line that a carriage return overwrites, the last state counts.
fn take_lines(buffer: &mut Vec<u8>, is_over: bool) -> Vec<Text> {
    let complete = buffer.iter().rposition(|byte| *byte == b'\n').map_or(0, |end| end + 1);
    let length = if is_over || buffer.len() - complete > LONGEST_LINE { buffer.len() } else { complete };
    let text = String::from_utf8_lossy(&buffer.drain(..length).collect::<Vec<_>>()).into_owned();
    text.lines()
        .map(|line| Text::foreign(line.trim_end_matches('\r').rsplit('\r').next().unwrap_or_default()))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn line_is_shown_when_it_has_ended() {
        let mut buffer = b"5%\r100%\r\nSetting \x1b[2Jup".to_vec();
        assert_eq!(take_lines(&mut buffer, false), [Text::new("100%")]);
        assert_eq!(take_lines(&mut b"+ mysql -phunter2\n".to_vec(), false), [Text::new("+ mysql -p****")]);
        assert!(!take_lines(&mut buffer, true)[0].contains('\x1b') && buffer.is_empty());
    }
}
