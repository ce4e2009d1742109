//! sudo with a password: a connection then runs each of its programs as root, and the layers above use it as they use root's.
//!
//! Failed passwords lock accounts. So a node has one call at a time, a password is tried on one further node at a time, and after a
//! refusal it goes to no other node.

mod call;
mod password;
mod rules;
mod trial;

use core::time::Duration;
use std::sync::{Arc, LazyLock, Mutex, MutexGuard, PoisonError};

use tokio::sync::{Mutex as AsyncMutex, OwnedMutexGuard, watch};
use tokio::time::timeout;

pub(crate) use password::Password;
pub(crate) use trial::SudoTrial;

use super::starter::ProgramStarter;
use super::streams::Streams;
use super::{Lane, Transport, spawn_task};
use crate::wire::TransportError;
use crate::wire::{Argv, Exit, SudoRefusal};
use call::{CallFailure, SudoCall};
use rules::SudoRules;

/// How long it may take to end a sudo that waits at its prompt.
const KILL_LIMIT: Duration = Duration::from_secs(3);

static OF_THIS_HOST: LazyLock<Arc<NodeSudo>> = LazyLock::new(Arc::default);

/// What must run without a password, so that hatui asks for none.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SudoScope {
    /// The tools for watching.
    Tools,
    Everything,
}

/// The sudo of one login.
#[derive(Debug, Default)]
pub(crate) struct NodeSudo {
    facts: Mutex<SudoFacts>,
    turn: Arc<AsyncMutex<()>>,
    /// Changes when an open connection has the wrong rights, and when a refused one can be opened.
    renewal: watch::Sender<()>,
}

#[derive(Debug, Default)]
struct SudoFacts {
    /// `None`: the user has not asked for sudo, or nobody can type a password.
    scope: Option<SudoScope>,
    need: SudoNeed,
    /// `None`: sudo was not asked for them.
    rules: Option<Arc<SudoRules>>,
    password: Option<Password>,
    is_accepted: bool,
    /// Whether it was enabled once.
    was_asked_for: bool,
    /// Whether it gets only a password that was typed for it: it is not proved to be a member, or its password has changed.
    needs_own_password: bool,
    /// Why the last password was given up.
    complaint: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
enum SudoNeed {
    #[default]
    Unknown,
    /// The login is root.
    NoSudo,
    Nothing,
    Password,
    Unusable(SudoRefusal),
}

/// A call whose turn has come.
pub(super) struct SudoTurn {
    sudo: Arc<NodeSudo>,
    call: SudoCall,
    password: Password,
    _turn: OwnedMutexGuard<()>,
    _trial: Option<OwnedMutexGuard<()>>,
}

impl SudoFacts {
    fn is_unlocked(&self) -> bool {
        self.is_accepted && self.usable_password().is_some()
    }

    fn usable_password(&self) -> Option<&Password> {
        self.password.as_ref().filter(|password| password.may_go(self.is_accepted))
    }

    fn refusal(&self) -> Option<SudoRefusal> {
        match self.need {
            SudoNeed::Password if self.usable_password().is_none() => Some(SudoRefusal::Password),
            SudoNeed::Unusable(refusal) => Some(refusal),
            SudoNeed::Unknown | SudoNeed::NoSudo | SudoNeed::Nothing | SudoNeed::Password => None,
        }
    }
}

impl NodeSudo {
    fn facts(&self) -> MutexGuard<'_, SudoFacts> {
        self.facts.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn need(&self) -> SudoNeed {
        self.facts().need
    }

    /// Lets the next connection find out what this sudo needs. An earlier refusal is forgotten.
    pub(crate) fn enable(&self, scope: SudoScope) {
        let mut facts = self.facts();
        (facts.scope, facts.was_asked_for) = (Some(scope), true);
        if facts.need != SudoNeed::Password {
            facts.need = SudoNeed::Unknown;
        }
    }

    /// Goes back to the rights of the login.
    pub(crate) fn disable(&self) {
        let mut facts = self.facts();
        *facts = SudoFacts {
            needs_own_password: facts.needs_own_password,
            rules: facts.rules.take(),
            was_asked_for: true,
            ..SudoFacts::default()
        };
        self.renew();
    }

    /// Makes whoever has a connection open a new one.
    pub(crate) fn renew(&self) {
        self.renewal.send_replace(());
    }

    pub(crate) fn renewals(&self) -> watch::Receiver<()> {
        self.renewal.subscribe()
    }

    pub(crate) fn is_enabled(&self) -> bool {
        self.facts().scope.is_some()
    }

    pub(crate) fn was_asked_for(&self) -> bool {
        self.facts().was_asked_for
    }

    /// Whether the programs of a connection run as root, and so must not call sudo themselves.
    pub(crate) fn takes_password(&self) -> bool {
        self.facts().need == SudoNeed::Password
    }

    /// Whether the tools run with `sudo -n`.
    pub(crate) fn has_rules(&self) -> bool {
        self.facts().need == SudoNeed::Nothing
    }

    /// Why no connection can be opened.
    pub(crate) fn refusal(&self) -> Option<SudoRefusal> {
        self.facts().refusal()
    }

    /// From now on, this node gets only a password that the user has typed for it.
    pub(crate) fn require_own_password(&self) {
        self.facts().needs_own_password = true;
    }

    pub(crate) fn needs_own_password(&self) -> bool {
        self.facts().needs_own_password
    }

    /// The password that this node has accepted, if it may go to further nodes.
    pub(crate) fn proven_password(&self) -> Option<Password> {
        let facts = self.facts();
        facts.password.clone().filter(|password| facts.is_accepted && password.may_go(false))
    }

    /// Gives it a password for its next call, unless it has one.
    pub(crate) fn offer(&self, password: &Password) {
        let mut facts = self.facts();
        if facts.refusal() == Some(SudoRefusal::Password) {
            self.renew();
        }
        if facts.usable_password().is_none() {
            (facts.password, facts.is_accepted) = (Some(password.clone()), false);
        }
    }

    /// Why its last password was given up, once.
    pub(crate) fn take_complaint(&self) -> Option<String> {
        self.facts().complaint.take()
    }

    /// Waits until the calls before this one have ended.
    pub(super) async fn turn(self: &Arc<Self>) -> Result<SudoTurn, Exit> {
        let turn = Arc::clone(&self.turn).lock_owned().await;
        let refused = || Exit::NotStarted(TransportError::Sudo(self.refusal().unwrap_or(SudoRefusal::Password)));
        let (password, is_accepted) = {
            let facts = self.facts();
            (facts.usable_password().cloned(), facts.is_accepted)
        };
        let password = password.filter(|_| self.refusal().is_none()).ok_or_else(refused)?;
        let trial = password.trial(is_accepted).await;
        if !password.may_go(is_accepted) {
            return Err(refused());
        }
        Ok(SudoTurn { sudo: Arc::clone(self), call: SudoCall::new(), password, _turn: turn, _trial: trial })
    }

    /// Notes the end of a call. Returns why its command was not started.
    fn note_failure(&self, failure: &CallFailure, password: &Password) -> TransportError {
        let mut facts = self.facts();
        let complaint = match failure {
            CallFailure::Interrupted(why) => return why.clone().into(),
            // A node that shuts down ends a call in many ways.
            CallFailure::Unclear(why) if facts.is_accepted => return why.clone().into(),
            CallFailure::Unclear(why) => why.clone().into(),
            CallFailure::WrongPassword => "sudo has refused the password".into(),
            CallFailure::Refused(refusal) => TransportError::Sudo(*refusal),
        };
        match failure {
            // A node that boots can lack its directory service. The user decides when it is tried again.
            CallFailure::Refused(_) if facts.is_accepted => (facts.password, facts.needs_own_password) = (None, true),
            CallFailure::Refused(refusal) => facts.need = SudoNeed::Unusable(*refusal),
            _ => {}
        }
        if !matches!(failure, CallFailure::Refused(SudoRefusal::NoRule | SudoRefusal::Terminal | SudoRefusal::NoExec)) {
            password.mark_refused(facts.is_accepted);
        }
        facts.complaint = Some(complaint.to_string());
        self.renew();
        complaint
    }
}

impl SudoTurn {
    pub(super) fn command(&self, is_local: bool) -> Argv {
        self.call.command(is_local)
    }

    /// Answers the sudo behind these streams. That goes on if the caller stops waiting, because no refusal may be missed.
    pub(super) async fn answer(
        mut self,
        mut streams: Streams,
        starter: ProgramStarter,
        lane: Lane,
    ) -> Result<Streams, Exit> {
        let task = spawn_task(async move {
            if let Err(failure) = self.call.answer(&mut streams, &self.password).await {
                if let Some(kill) = self.call.kill_command() {
                    self.password.mark_refused(self.sudo.facts().is_accepted);
                    // The call itself may fill its lane.
                    let other_lane = if lane == Lane::Action { Lane::Check } else { Lane::Action };
                    let end = async {
                        if let Ok((mut output, _)) = starter.start(&kill, other_lane).await {
                            while output.recv().await.is_some() {}
                        }
                    };
                    let _ = timeout(KILL_LIMIT, end).await;
                }
                return Err(self.sudo.note_failure(&failure, &self.password));
            }
            self.sudo.facts().is_accepted = true;
            self.password.mark_accepted();
            drop(self);
            Ok(streams)
        });
        task.await.map_err(|error| error.to_string().into()).flatten().map_err(Exit::NotStarted)
    }
}

impl Transport {
    /// `None`: the node is simulated or recorded.
    pub(crate) fn sudo(&self) -> Option<Arc<NodeSudo>> {
        match self {
            Self::Ssh(target) => Some(target.sudo()),
            Self::Local => Some(Arc::clone(&OF_THIS_HOST)),
            Self::Simulated(..) | Self::Machine(..) | Self::Recorded(_) => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node_with(password: &Password, is_accepted: bool) -> NodeSudo {
        let sudo = NodeSudo::default();
        sudo.offer(password);
        sudo.facts().need = SudoNeed::Password;
        sudo.facts().is_accepted = is_accepted;
        sudo
    }

    #[test]
    fn password_that_a_new_node_refuses_stays_only_where_it_was_accepted() {
        let password = Password::new(b"secret".to_vec());
        let [first, second, third] = [true, false, false].map(|is_accepted| node_with(&password, is_accepted));
        second.note_failure(&CallFailure::WrongPassword, &password);
        let needed = Some(SudoRefusal::Password);
        assert_eq!([first.refusal(), second.refusal(), third.refusal()], [None, needed, needed]);
        assert!(first.proven_password().is_none());
    }

    #[tokio::test(start_paused = true)]
    async fn after_a_pause_one_node_tries_for_all() {
        let password = Password::new(b"secret".to_vec());
        let [first, second] = [true, true].map(|is_accepted| Arc::new(node_with(&password, is_accepted)));
        let turn = first.turn().await.unwrap();
        let refuse = async {
            tokio::time::sleep(Duration::from_secs(2)).await;
            first.note_failure(&CallFailure::WrongPassword, &password);
            drop(turn);
        };
        assert!(tokio::join!(second.turn(), refuse).0.is_err());
    }

    #[test]
    fn password_that_was_changed_goes_nowhere() {
        let password = Password::new(b"secret".to_vec());
        let [first, second] = [true, true].map(|is_accepted| node_with(&password, is_accepted));
        first.note_failure(&CallFailure::Unclear("killed".to_owned()), &password);
        assert_eq!([first.refusal(), second.refusal()], [None, None]);
        first.note_failure(&CallFailure::WrongPassword, &password);
        assert_eq!([first.refusal(), second.refusal()], [Some(SudoRefusal::Password); 2]);
        assert!(!format!("{first:?}").contains("115, 101"), "the bytes of the password");
    }
}
