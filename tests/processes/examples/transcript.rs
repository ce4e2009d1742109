//! A `console` block of the manual: `$ COMMAND`, and what that prints.

use std::time::Duration;

use regex::Regex;

use super::paused::{TIMEOUT_S, shell};

/// A command, with the options that follow `console` in the first line of its block. A rendered page does not show them.
#[derive(Default)]
pub(super) struct Transcript<'a> {
    options: &'a str,
    command: &'a str,
    /// `answer=y`: what is typed at the question of an action.
    answer: Option<&'a str>,
    /// `exit=2`: the exit code, if it is not 0.
    exit_code: u32,
    /// `fold=Commands`: the paragraphs that begin with this text are cut after their first line. It can be repeated.
    folded: Vec<&'a str>,
}

impl<'a> Transcript<'a> {
    /// Reads the text between two fences; `None`: it is no `console` block.
    pub(super) fn parse(block: &'a str) -> Option<Self> {
        let mut lines = block.strip_prefix("console")?.lines();
        let options = lines.next()?;
        let command = lines.next().and_then(|line| line.strip_prefix("$ ")).unwrap_or_default();
        assert!(command.starts_with("hatui "), "this block does not begin with `$ hatui`: {block}");
        let mut transcript = Self { options, command, ..Self::default() };
        for option in options.split_whitespace() {
            match option.split_once('=') {
                Some(("answer", answer)) => transcript.answer = Some(answer),
                Some(("exit", code)) => transcript.exit_code = code.parse().unwrap(),
                Some(("fold", start)) => transcript.folded.push(start),
                _ => panic!("unknown option {option} for {command}"),
            }
        }
        Some(transcript)
    }

    /// Runs the command, and returns the text of its block.
    pub(super) fn record(&self) -> String {
        let mut terminal = shell(self.command);
        if let Some(answer) = self.answer {
            terminal.wait("a question", Duration::from_secs(TIMEOUT_S), ends_with_question);
            terminal.keys(&format!("{answer}\n"));
        }
        assert_eq!(terminal.wait_for_exit(TIMEOUT_S), self.exit_code, "the exit code of {}", self.command);
        let screen = without_real_time(&terminal.screen());
        assert!(!screen.trim().is_empty(), "{} prints nothing", self.command);
        let output = screen.trim_end().lines().map(str::trim_end).collect::<Vec<_>>().join("\n");
        let paragraphs: Vec<_> = output.split("\n\n").map(|paragraph| self.fold(paragraph)).collect();
        format!("console{}\n$ {}\n{}\n", self.options, self.command, paragraphs.join("\n\n"))
    }

    fn fold(&self, paragraph: &str) -> String {
        match paragraph.split_once('\n') {
            Some((title, _)) if self.folded.iter().any(|start| title.starts_with(start)) => format!("{title} […]"),
            _ => paragraph.to_owned(),
        }
    }
}

fn ends_with_question(screen: &str) -> bool {
    screen.ends_with("[y/N] ") || screen.ends_with("to confirm: ")
}

/// Removes the duration of `hatui check`, which is measured by the wall clock.
fn without_real_time(screen: &str) -> String {
    Regex::new(" time=[0-9.]+s").unwrap().replace(screen, " time=[…]").into_owned()
}
