//! Why a node cannot be read, and the one fix for that.

use super::connection::{ConnectionError, ConnectionErrorKind, Contact, Feed};
use super::view::View;
use crate::model::values::fixes::{Fix, Remedy, fix, shell};
use crate::wire::SudoRefusal;

/// The fix for a refused connection or a missing permission. `user`: the login on that node.
pub fn access_fix(error: &ConnectionError, user: Option<&str>) -> Fix {
    if error.needs_login() || error.is_unknown_host() {
        return Remedy::LogIn(error.hint.to_string()).into();
    }
    if error.kind != ConnectionErrorKind::Denied {
        return Fix::advice(error.hint.as_str());
    }
    let name = user.unwrap_or("USER");
    let as_user = user.map_or_default(|user| format!(" as {user}"));
    let rules = Fix::from(shell!["sudoers", "--user", name]);
    match error.sudo_refusal() {
        None => fix![format!("to use sudo{as_user}, "), Remedy::LogIn("add --sudo".to_owned())],
        Some(SudoRefusal::Password) => {
            let in_shell = format!("run this on a terminal; a script needs the rules of `{rules}`");
            fix![format!("to type sudo's password{as_user}, "), Remedy::LogIn(in_shell)]
        }
        Some(SudoRefusal::SecondPrompt | SudoRefusal::NoRule) => {
            fix!["log in as root, or save the output of `", rules, " --act` there as /etc/sudoers.d/hatui"]
        }
        Some(SudoRefusal::Terminal) => fix![format!("with visudo there, add the line `Defaults:{name} !requiretty`")],
        Some(SudoRefusal::NoExec) => fix![format!("with visudo there, add the line `Defaults:{name} !noexec`")],
        Some(SudoRefusal::NotInstalled) => fix!["log in as root, or install sudo there"],
    }
}

impl View {
    /// The first error that a permission is missing, for a connection or for a tool of these feeds.
    pub fn denial(&self, feeds: &[Feed]) -> Option<&ConnectionError> {
        if let Contact::Refused(error) = &self.contact.value {
            return (error.kind == ConnectionErrorKind::Denied).then_some(error);
        }
        let tools =
            self.failing.iter().filter(|((feed, _), _)| feeds.contains(feed)).map(|(_, failure)| &failure.value);
        let status = self.pacemaker.iter().filter(|_| feeds.contains(&Feed::Pacemaker));
        let mut errors = tools.chain(status.filter_map(|status| status.value.as_ref().err()));
        errors.find(|error| error.kind == ConnectionErrorKind::Denied)
    }

    /// Why hatui cannot read this node: it has never been connected, or may not ask Pacemaker.
    pub(crate) fn unread_cause(&self) -> Option<&ConnectionError> {
        match &self.contact.value {
            Contact::Refused(error) => Some(error),
            Contact::Lost { trouble, .. } if self.last_update().is_none() => Some(trouble),
            _ if self.no_status() == Some(ConnectionErrorKind::Denied) => self.denial(&[Feed::Pacemaker]),
            _ => None,
        }
    }

    pub fn access_fix(&self, error: &ConnectionError) -> Fix {
        access_fix(error, self.login_user.as_deref())
    }
}
