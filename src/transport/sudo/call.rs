//! One call of sudo with a password, up to the moment at which a root shell waits for its command.
//!
//! A password is sent once, and only after sudo's prompt. Nothing else is sent before the shell has announced itself, because
//! after a wrong password sudo would read further lines as further tries. The command is no argument of sudo, whose log on the
//! node would otherwise get each script and each secret of a user's command.

use core::time::Duration;
use std::hash::{BuildHasher as _, Hasher as _, RandomState};

use tokio::time::timeout;

use super::{Password, SudoScope};
use crate::transport::streams::Streams;
use crate::transport::waiting_shell;
use crate::wire::{Argv, Exit, Output, SudoRefusal};

/// How long sudo may take. A directory service or a name lookup can make it slow.
const LIMIT: Duration = Duration::from_secs(30);

/// The most output of sudo that is read, in bytes.
const MOST_OUTPUT: usize = 64 * 1024;

/// Starts sudo. sudo prints `%%` as `%`, so a login script that prints this command does not print the prompt. With `-k`, it leaves
/// no ticket for other programs of the user. `setsid` gives the command a process group of its own, as sshd does.
const START: &str = r#"t=$1; shift; echo "$t=$$" >&2; LC_ALL=C exec sudo -k -S -p "hatui%%$t:%p:" -- setsid -w "$@" "$t" "${SSH_CONNECTION-}""#;

const TRIAL: &str = include_str!("trial.sh");

/// What the root shell does first: it restores what names the login, and announces itself on both outputs.
const ANNOUNCE: &str =
    r#"cd /; export LOGNAME=$SUDO_USER SSH_CLIENT=$2 SSH_CONNECTION=$2; echo "$1+"; echo "$1+" >&2; "#;

/// A call, with the random token of its prompt and its announcement.
pub(super) struct SudoCall {
    token: String,
    stdout: String,
    stderr: String,
    /// The length of `stderr` when the last password was sent.
    answered_at: Option<usize>,
}

pub(super) enum CallState {
    /// sudo waits for a password.
    Prompt,
    /// The root shell waits for its command.
    Ready,
    Ended(Exit),
}

/// Why no root shell waits.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum CallFailure {
    WrongPassword,
    Refused(SudoRefusal),
    /// sudo has got the password, and has then failed for another reason or not answered.
    Unclear(String),
    /// The connection was lost, or sudo has not got as far as the password.
    Interrupted(String),
}

/// On this host a shell leaves hatui's session first, because sudo would take over the terminal.
fn shell(name: &str, is_local: bool) -> Argv {
    if is_local { Argv::new("setsid").args(["-w", name]) } else { Argv::new(name) }
}

impl SudoCall {
    pub(super) fn new() -> Self {
        let token = format!("{:016x}", RandomState::new().build_hasher().finish());
        Self { token, stdout: String::new(), stderr: String::new(), answered_at: None }
    }

    /// The command for a root shell.
    pub(super) fn command(&self, is_local: bool) -> Argv {
        let root_shell = waiting_shell::command("hatui-sudo", ANNOUNCE);
        shell("sh", is_local).args(["-c", START, "sh", &self.token]).args(root_shell.as_slice())
    }

    /// The command for a trial. Its script is no argument, because a login shell such as tcsh refuses line ends there.
    pub(super) fn trial_command(&self, scope: SudoScope, is_local: bool) -> Argv {
        let read = format!(r#"eval "$(head -c {})""#, TRIAL.len());
        let scope = if scope == SudoScope::Tools { "tools" } else { "everything" };
        shell("bash", is_local).args(["--norc", "-p", "-c", &read, "hatui-sudo", &self.token, scope]).with_input(TRIAL)
    }

    /// The command that ends this sudo, if it waits at a prompt. It would count the end of its input as further wrong passwords.
    pub(super) fn kill_command(&self) -> Option<Argv> {
        self.prompt_user()?;
        let (_, rest) = self.stderr.split_once(&format!("{}=", self.token))?;
        let pid: core::num::NonZeroU32 = rest.lines().next()?.parse().ok()?;
        Some(Argv::new("sh").args(["-c", r#"kill -KILL "$0""#, &pid.to_string()]))
    }

    /// Answers the prompt, and waits for the shell.
    pub(super) async fn answer(&mut self, streams: &mut Streams, password: &Password) -> Result<(), CallFailure> {
        loop {
            match self.next_state(streams, LIMIT).await {
                CallState::Prompt if self.answered_at.is_none() => self.send(streams, password),
                CallState::Prompt => return Err(self.why_asked_again()),
                CallState::Ready => return Ok(()),
                CallState::Ended(exit) => return Err(self.failure(&exit)),
            }
        }
    }

    pub(super) fn send(&mut self, (_, input): &Streams, password: &Password) {
        self.answered_at = Some(self.stderr.len());
        let _ = input.try_send(password.line());
    }

    pub(super) async fn next_state(&mut self, streams: &mut Streams, limit: Duration) -> CallState {
        timeout(limit, self.follow(streams)).await.unwrap_or(CallState::Ended(Exit::TimedOut))
    }

    async fn follow(&mut self, (output, _): &mut Streams) -> CallState {
        let announcement = format!("{}+\n", self.token);
        while self.stdout.len() + self.stderr.len() < MOST_OUTPUT {
            match output.recv().await.unwrap_or(Output::Exit(Exit::Lost)) {
                Output::Stdout(bytes) => self.stdout.push_str(&String::from_utf8_lossy(&bytes)),
                Output::Stderr(bytes) => self.stderr.push_str(&String::from_utf8_lossy(&bytes)),
                Output::Exit(exit) => return CallState::Ended(exit),
            }
            if self.stderr.contains(&announcement) {
                if self.stdout.contains(&announcement) {
                    return CallState::Ready;
                }
            } else if self.prompt_user().is_some() {
                return CallState::Prompt;
            }
        }
        CallState::Ended(Exit::TimedOut)
    }

    fn prompt_start(&self) -> String {
        format!("hatui%{}:", self.token)
    }

    fn user_in<'a>(&self, output: &'a str) -> Option<&'a str> {
        Some(output.split_once(&self.prompt_start())?.1.split_once(':')?.0)
    }

    /// The user in a prompt that has no answer yet.
    fn prompt_user(&self) -> Option<&str> {
        self.user_in(self.stderr.get(self.answered_at.unwrap_or(0)..)?)
    }

    /// The user in the first prompt, unless this sudo lacks `%p`.
    pub(super) fn user(&self) -> Option<&str> {
        self.user_in(&self.stderr).filter(|user| !user.is_empty() && !user.contains('%'))
    }

    pub(super) fn stdout(&self) -> &str {
        &self.stdout
    }

    /// sudo complains of a wrong password in a line of its own, whose text is a setting.
    pub(super) fn why_asked_again(&self) -> CallFailure {
        let (before_prompt, _) = self.after_password().split_once(&self.prompt_start()).unwrap_or_default();
        let has_complaint = before_prompt.rsplit_once('\n').is_some_and(|(lines, _)| !lines.trim().is_empty());
        if has_complaint { CallFailure::WrongPassword } else { CallFailure::Refused(SudoRefusal::SecondPrompt) }
    }

    /// Whether sudo itself has printed an error since the password.
    pub(super) fn has_own_error(&self) -> bool {
        let errors = if self.answered_at.is_some() { self.after_password() } else { &self.stderr };
        ["sudo: ", "sudo-rs: "].iter().any(|name| errors.contains(name))
    }

    fn after_password(&self) -> &str {
        self.answered_at.and_then(|at| self.stderr.get(at..)).unwrap_or_default()
    }

    /// It quotes nothing that came after the password: a program in place of sudo could have repeated it.
    pub(super) fn failure(&self, exit: &Exit) -> CallFailure {
        if let Some(refusal) = SudoRefusal::of(&self.stderr) {
            return CallFailure::Refused(refusal);
        }
        if self.answered_at.is_none() {
            let last_line = self.stderr.trim().lines().rfind(|line| !line.contains(&self.token)).unwrap_or_default();
            return CallFailure::Interrupted(format!("sudo failed ({exit}) {last_line}").trim_end().to_owned());
        }
        let complaint = self.after_password().to_ascii_lowercase();
        if ["incorrect", "authentication fail", "pam error"].iter().any(|part| complaint.contains(part)) {
            CallFailure::WrongPassword
        } else if *exit == Exit::Lost {
            CallFailure::Interrupted("connection lost".to_owned())
        } else {
            CallFailure::Unclear(format!("sudo failed after the password ({exit})"))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transport::streams::streams;

    /// Plays the output of a sudo, in which PROMPT and READY stand for the tokens. Returns the result, and all input.
    async fn play(pieces: &[&str]) -> (Result<(), CallFailure>, String) {
        let mut call = SudoCall::new();
        let (mut own, (output, mut input)) = streams();
        for piece in pieces {
            let text = piece.replace("PROMPT", &format!("hatui%{}:ops:", call.token));
            let text = text.replace("READY", &format!("{}+\n", call.token));
            let text = text.replace("COMMAND", &call.command(false).as_slice().join(" "));
            if piece.contains("READY") {
                output.try_send(Output::Stdout(text.clone().into())).unwrap();
            }
            output.try_send(Output::Stderr(text.into())).unwrap();
        }
        output.try_send(Output::Exit(Exit::Code(1))).unwrap();
        let result = call.answer(&mut own, &Password::new(b"secret".to_vec())).await;
        (result, String::from_utf8(core::iter::from_fn(|| input.try_recv().ok()).flatten().collect()).unwrap())
    }

    #[tokio::test]
    async fn password_goes_once_and_only_to_the_prompt() {
        use CallFailure::{Refused, WrongPassword};
        let rs = "[sudo: PROMPT] Password: ";
        let cases: [(&[&str], Result<(), CallFailure>, &str); 10] = [
            (&["a lecture\n", "PROMPT", "READY"], Ok(()), "secret\n"),
            (&[rs, "\n", "READY"], Ok(()), "secret\n"),
            (&["+ COMMAND\n", "READY"], Ok(()), ""),
            (&["PROMPT", "Sorry, try again.\n", "PROMPT"], Err(WrongPassword), "secret\n"),
            (&[rs, "\nsudo-rs: Authentication failed, try again.\n", rs], Err(WrongPassword), "secret\n"),
            (&["PROMPT", "sudo: 1 incorrect password attempt\n"], Err(WrongPassword), "secret\n"),
            (&["PROMPT", "PROMPT"], Err(Refused(SudoRefusal::SecondPrompt)), "secret\n"),
            (&[rs, "\n[sudo: PROMPT] Code: "], Err(Refused(SudoRefusal::SecondPrompt)), "secret\n"),
            (&["sudo: sorry, you must have a tty to run sudo\n"], Err(Refused(SudoRefusal::Terminal)), ""),
            (&["PROMPT", "ops is not allowed to execute 'COMMAND'\n"], Err(Refused(SudoRefusal::NoRule)), "secret\n"),
        ];
        for (pieces, result, input) in cases {
            assert_eq!(play(pieces).await, (result, input.to_owned()), "{pieces:?}");
        }
    }

    #[tokio::test]
    async fn failure_quotes_nothing_that_followed_the_password() {
        let (result, _) = play(&["PROMPT", "secret: command not found\n"]).await;
        assert_eq!(result, Err(CallFailure::Unclear("sudo failed after the password (exit 1)".to_owned())));
    }
}
