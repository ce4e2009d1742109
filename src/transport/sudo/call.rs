//! One call of sudo with a password, up to the moment at which a root shell waits for its command.
//!
//! The password is sent once, and only after sudo's prompt. Nothing else is sent before the shell has announced itself, because
//! after a wrong password sudo would read further lines as further tries. The command is no argument of sudo, whose log on the
//! node would otherwise get each script and each secret of a user's command.

use core::time::Duration;
use std::hash::{BuildHasher as _, Hasher as _, RandomState};

use tokio::time::timeout;

use super::Password;
use crate::transport::streams::Streams;
use crate::transport::waiting_shell;
use crate::wire::{Argv, Exit, Output, SudoRefusal};

/// How long sudo may take. A directory service or a name lookup can make it slow.
const LIMIT: Duration = Duration::from_secs(30);

/// The most output of sudo that is read, in bytes.
const MOST_OUTPUT: usize = 64 * 1024;

/// Starts sudo. sudo prints `%%` as `%`, so a login script that prints this command does not print the prompt. With `-k`, it leaves
/// no ticket for other programs of the user. `setsid` gives the command a process group of its own, as sshd does.
const START: &str =
    r#"t=$1; shift; LC_ALL=C exec sudo -k -S -p "hatui%%$t" -- setsid -w "$@" "$t" "${SSH_CONNECTION-}""#;

/// What the root shell does first: it restores what names the login, and announces itself on both outputs.
const ANNOUNCE: &str =
    r#"cd /; export LOGNAME=$SUDO_USER SSH_CLIENT=$2 SSH_CONNECTION=$2; echo "$1+"; echo "$1+" >&2; "#;

/// A call, with the random token of its prompt and its announcement.
pub(super) struct SudoCall {
    token: String,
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

/// The output of a call so far.
#[derive(Default)]
struct SudoOutput {
    stdout: String,
    stderr: String,
    /// The length of `stderr` when the password was sent.
    answered_at: Option<usize>,
}

impl SudoCall {
    pub(super) fn new() -> Self {
        Self { token: format!("{:016x}", RandomState::new().build_hasher().finish()) }
    }

    /// The command. On this host it leaves hatui's session first, because sudo would take over the terminal.
    pub(super) fn command(&self, is_local: bool) -> Argv {
        let shell = if is_local { Argv::new("setsid").args(["-w", "sh"]) } else { Argv::new("sh") };
        shell.args(["-c", START, "sh", &self.token]).args(waiting_shell::command("hatui-sudo", ANNOUNCE).as_slice())
    }

    /// Answers the prompt, and waits for the shell. After a failure the caller drops the streams, which closes sudo's input.
    pub(super) async fn answer(&self, streams: &mut Streams, password: &Password) -> Result<(), CallFailure> {
        let mut printed = SudoOutput::default();
        match timeout(LIMIT, self.follow(streams, password, &mut printed)).await {
            Ok(result) => result,
            Err(_) => Err(printed.failure(&Exit::TimedOut)),
        }
    }

    async fn follow(
        &self,
        (output, input): &mut Streams,
        password: &Password,
        printed: &mut SudoOutput,
    ) -> Result<(), CallFailure> {
        let prompt = format!("hatui%{}", self.token);
        let announcement = format!("{}+\n", self.token);
        while printed.stdout.len() + printed.stderr.len() < MOST_OUTPUT {
            match output.recv().await.unwrap_or(Output::Exit(Exit::Lost)) {
                Output::Stdout(bytes) => printed.stdout.push_str(&String::from_utf8_lossy(&bytes)),
                Output::Stderr(bytes) => printed.stderr.push_str(&String::from_utf8_lossy(&bytes)),
                Output::Exit(exit) => return Err(printed.failure(&exit)),
            }
            if printed.stderr.contains(&announcement) {
                if printed.stdout.contains(&announcement) {
                    return Ok(());
                }
            } else if let Some((before_prompt, _)) = printed.after_password().split_once(&prompt) {
                // sudo complains of a wrong password in a line of its own, whose text is a setting.
                let has_complaint = before_prompt.rsplit_once('\n').is_some_and(|(lines, _)| !lines.trim().is_empty());
                return Err(if has_complaint {
                    CallFailure::WrongPassword
                } else {
                    CallFailure::Refused(SudoRefusal::SecondPrompt)
                });
            } else if printed.answered_at.is_none() && printed.stderr.contains(&prompt) {
                printed.answered_at = Some(printed.stderr.len());
                let _ = input.try_send(password.line());
            }
        }
        Err(printed.failure(&Exit::TimedOut))
    }
}

impl SudoOutput {
    fn after_password(&self) -> &str {
        self.answered_at.and_then(|at| self.stderr.get(at..)).unwrap_or_default()
    }

    /// It quotes nothing that came after the password: a program in place of sudo could have repeated it.
    fn failure(&self, exit: &Exit) -> CallFailure {
        if let Some(refusal) = SudoRefusal::of(&self.stderr) {
            return CallFailure::Refused(refusal);
        }
        if self.answered_at.is_none() {
            let last_line = self.stderr.trim().lines().last().unwrap_or_default();
            return CallFailure::Interrupted(format!("sudo failed ({exit}) {last_line}").trim_end().to_owned());
        }
        let complaint = self.after_password().to_ascii_lowercase();
        if complaint.contains("incorrect") || complaint.contains("authentication failed") {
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
        let call = SudoCall::new();
        let (mut own, (output, mut input)) = streams();
        for piece in pieces {
            let text = piece.replace("PROMPT", &format!("hatui%{}", call.token));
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
