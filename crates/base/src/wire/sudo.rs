//! Why sudo does not start a command. The transport, the readers and the findings share these causes.

/// A refusal by sudo or sudo-rs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SudoRefusal {
    /// It needs a password that hatui does not have.
    Password,
    /// It asks for more than a password.
    SecondPrompt,
    /// `requiretty` is set.
    Terminal,
    /// The user may not run the command.
    NoRule,
    NotInstalled,
    /// `noexec` is set, so the root shell cannot start.
    NoExec,
}

impl SudoRefusal {
    const ALL: [Self; 6] =
        [Self::Password, Self::SecondPrompt, Self::Terminal, Self::NoRule, Self::NotInstalled, Self::NoExec];

    /// Finds a refusal in the error output of a command.
    pub fn of(message: &str) -> Option<Self> {
        let lowercase = message.to_ascii_lowercase();
        Self::ALL.into_iter().find(|refusal| refusal.messages().iter().any(|part| lowercase.contains(part)))
    }

    /// The cause of the error for a node whose sudo refuses so.
    pub fn cause(self) -> &'static str {
        match self {
            Self::Password => "sudo needs a password",
            Self::SecondPrompt => "sudo asks for a one-time code",
            Self::Terminal => "sudo has requiretty",
            Self::NoRule => "sudo refuses this user",
            Self::NotInstalled => "sudo not installed",
            Self::NoExec => "sudo has noexec",
        }
    }

    /// Parts of what sudo and sudo-rs print, in lower case.
    fn messages(self) -> &'static [&'static str] {
        match self {
            Self::Password => {
                &["a password is required", "interactive authentication is required", "interaction is required"]
            }
            Self::Terminal => &["must have a tty"],
            Self::NoExec => &["failed to execute bash: permission denied"],
            Self::NoRule => &[
                "not allowed to execute",
                "not in the sudoers file",
                "run sudo",
                "not allowed to sudo",
                "account validation failure",
                "prevents sudo from running",
                "i'm afraid i can't do that",
                "may not run",
            ],
            Self::SecondPrompt | Self::NotInstalled => &[],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_refusal_is_found_in_the_words_of_sudo() {
        assert_eq!(SudoRefusal::of("sudo: sorry, you must have a tty to run sudo"), Some(SudoRefusal::Terminal));
        assert_eq!(SudoRefusal::of("ops is not allowed to run sudo on a."), Some(SudoRefusal::NoRule));
        assert_eq!(SudoRefusal::of("sudo: unable to resolve host a: Name or service not known"), None);
    }
}
