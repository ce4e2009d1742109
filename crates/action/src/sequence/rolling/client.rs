//! The client of a run: whether it has one, when that sends its requests, and what they have shown.
//!
//! The workstation chooses the client. A node stores only whether it was the default or had no answer, because a client can be a command.

use core::time::Duration;

use super::order::Continuation;
use super::run::{NodeTurn, PatchInput, PatchPhase, Patching, StopWish};
use super::steps::PatchStep;
use crate::model::{Fix, ResourceId};
use crate::sequence::drill::client::{ClientChoice, ClientTarget, ServiceClient};
use crate::sequence::drill::requests::{ClientPause, REQUEST_TIMEOUT};
use crate::sequence::surprise::Surprise;
use crate::situation::Situation;
use crate::situation::gaps::{ClusterGap, GapKind};
use crate::situation::remark::{Remark, RemarkLevel};
use crate::wire::Stamp;

/// How long a run waits for the first answer.
const FIRST_ANSWER_LIMIT: Duration = REQUEST_TIMEOUT.saturating_add(Duration::from_secs(1));

/// A pause that has ended this long ago does not change any more.
const SETTLED_AFTER: Duration = Duration::from_mins(1);

const ONLY_MONITORS: &str = "so no requests are sent, and only Pacemaker's monitors test the resources";

/// The client that the workstation has for a run.
#[derive(Debug, Clone)]
pub struct ClientOffer {
    /// `Err`: why the saved one cannot be used.
    pub choice: Result<ClientChoice, String>,
    /// Whether `--client` names it. The run then never goes on without its answers.
    pub is_named: bool,
    pub before_confirmation: EarlyRequests,
}

/// The requests that a preview may send.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EarlyRequests {
    Nothing,
    /// No command, and no connection to a port that may block this host.
    Harmless,
    All,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ClientStanding {
    Unchosen,
    /// The run sends no requests.
    Unused,
    Untried,
    Trying {
        since: Stamp,
    },
    Answered,
    /// It had no answer before the run, for this reason. The soak time still needs one.
    Silent(String),
}

#[derive(Debug, Clone)]
pub struct ClientAim {
    pub service: ResourceId,
    pub target: ClientTarget,
    pub may_be_blocked: bool,
}

#[derive(Debug)]
pub struct RunClient {
    pub offer: ClientOffer,
    pub state: ClientStanding,
    aim: Option<ClientAim>,
    /// Oldest first.
    pauses: Vec<ClientPause>,
    /// Since when it sends without a break.
    sends_since: Option<Stamp>,
}

impl RunClient {
    pub(super) fn new(offer: ClientOffer) -> Self {
        Self { offer, state: ClientStanding::Unchosen, aim: None, pauses: Vec::new(), sends_since: None }
    }

    /// `None`: the run sends no requests.
    pub fn aim(&self) -> Option<&ClientAim> {
        self.aim.as_ref().filter(|_| self.state != ClientStanding::Unused)
    }

    /// The pauses that began in a turn; `None`: no client has had an answer.
    pub fn pauses_in(&self, turn: &NodeTurn) -> Option<Vec<ClientPause>> {
        let is_own = |pause: &&ClientPause| pause.from >= turn.began && turn.ended.is_none_or(|end| pause.from < end);
        (self.state == ClientStanding::Answered).then(|| self.pauses.iter().filter(is_own).copied().collect())
    }

    /// Copies the pauses, because the requests are forgotten at each break.
    pub(super) fn follow(&mut self, client: Option<&ServiceClient>, now: Stamp) {
        let Some(client) = client.filter(|client| client.is_started) else {
            self.sends_since = None;
            return;
        };
        if matches!(self.state, ClientStanding::Silent(_)) && client.requests.has_answer() {
            self.state = ClientStanding::Answered;
        }
        let began = *self.sends_since.get_or_insert(now);
        let horizon = began.max(now.before(SETTLED_AFTER));
        self.pauses.retain(|pause| pause.until.map_or(pause.from < began, |until| until <= horizon));
        self.pauses.extend(client.requests.pauses_since(horizon, now));
    }
}

/// What a stored order lists if the run has begun without answers.
fn silence() -> ClusterGap {
    ClusterGap::new(GapKind::Answer, &["@client"], "")
}

/// What a stored order lists if the run has begun with a client other than the default.
fn own_client() -> ClusterGap {
    ClusterGap::new(GapKind::Answer, &["@own-client"], "")
}

impl Patching {
    /// Whether [`Self::choose_client`] is due.
    pub fn awaits_client(&self) -> bool {
        self.client.state == ClientStanding::Unchosen && matches!(self.phase, PatchPhase::Planning(_))
    }

    /// `Err`: why there is no client.
    pub fn choose_client(&mut self, client: Result<&ServiceClient, String>, now: Stamp) {
        self.client.state = ClientStanding::Unused;
        // The way back waits for nothing.
        let only_returns = self.is_rescue() || self.obstacle.is_some();
        if self.is_abandoning() || only_returns || self.client.offer.choice == Ok(ClientChoice::Nothing) {
            return;
        }
        let is_given = matches!(self.client.offer.choice, Ok(ClientChoice::Given(_)));
        if self.run.order.continuation == Continuation::New {
            if is_given {
                self.run.tolerated.add(&[own_client()]);
            }
        } else if !is_given && !self.client.offer.is_named && self.run.tolerated.has_listed(&own_client()) {
            let refusal =
                Surprise::new("this run began with a client of its own, and the default one may miss a failure");
            return self.refuse(refusal.help(Fix::advice("name it again with --client, or add `--client none`")), now);
        }
        let aim = client.and_then(|client| {
            let unknown = || format!("{} has no address with a port that is known to be harmless", client.service);
            let target = client.target.clone().ok_or_else(unknown)?;
            Ok(ClientAim { service: client.service.clone(), target, may_be_blocked: client.may_be_blocked })
        });
        match aim {
            Ok(aim) => {
                let is_harmless = !aim.may_be_blocked && !matches!(aim.target, ClientTarget::Command(_));
                self.client.state = match self.client.offer.before_confirmation {
                    EarlyRequests::Nothing => ClientStanding::Untried,
                    EarlyRequests::Harmless if !is_harmless => ClientStanding::Untried,
                    EarlyRequests::Harmless | EarlyRequests::All => ClientStanding::Trying { since: now },
                };
                self.client.aim = Some(aim);
            }
            Err(why) => {
                let level = if self.client.offer.choice.is_ok() { RemarkLevel::Note } else { RemarkLevel::Warn };
                let text = format!("no client is known, {ONLY_MONITORS} ({why})");
                self.remarks.push(Remark::new(level, text).help(Fix::advice("name one with --client")));
            }
        }
    }

    /// The client rests while a node is worked on, because that can take hours.
    pub fn wants_requests(&self) -> bool {
        match (&self.client.state, &self.phase) {
            (ClientStanding::Trying { .. }, PatchPhase::Planning(_) | PatchPhase::Beginning) => true,
            (ClientStanding::Answered | ClientStanding::Silent(_), PatchPhase::Working(_, step)) => {
                !(PatchStep::Stop..=PatchStep::Start).contains(step)
            }
            _ => false,
        }
    }

    /// Whether it is decided if the client gets answers.
    pub(super) fn has_tried_client(&mut self, input: &PatchInput<'_>) -> bool {
        let now = input.situation.now;
        if self.client.state == ClientStanding::Untried && self.confirmed_at.is_some() {
            self.client.state = ClientStanding::Trying { since: now };
        }
        let (ClientStanding::Trying { since }, Some(aim)) = (&self.client.state, self.client.aim.clone()) else {
            return self.client.state != ClientStanding::Unchosen;
        };
        match input.client.and_then(|client| client.requests.last_result(now)) {
            Some(Ok(())) => self.client.state = ClientStanding::Answered,
            _ if now.since(*since) < FIRST_ANSWER_LIMIT && self.wish == StopWish::No => return false,
            Some(Err(why)) => self.take_silence(&aim, why.as_str(), input.situation),
            None => self.take_silence(&aim, "no request has ended", input.situation),
        }
        true
    }

    /// A new run goes on without its default client. After a command, the silence can be the harm of that command.
    fn take_silence(&mut self, aim: &ClientAim, why: &str, situation: Situation<'_>) {
        let ClientAim { service, target, .. } = aim;
        let place = situation.find(service).and_then(|found| found.root.only_node());
        let is_suspect = self.run.order.continuation != Continuation::New
            && place.is_none_or(|node| self.was_worked_on(node))
            && !self.run.tolerated.has_listed(&silence());
        let remark = if is_suspect || self.client.offer.is_named {
            self.client.state = ClientStanding::Silent(why.to_owned());
            let text = format!("the client gets no answer from {target}, which stops the run in its soak time ({why})");
            Remark::new(RemarkLevel::Warn, text).help(Self::way_without_client())
        } else {
            self.client.state = ClientStanding::Unused;
            self.run.tolerated.add(&[silence()]);
            let text = format!("the client gets no answer from {target}, {ONLY_MONITORS} ({why})");
            Remark::new(RemarkLevel::Warn, text).help(Fix::advice("name another one with --client"))
        };
        if let Some(first) = self.run.order.nodes.first().filter(|_| self.confirmed_at.is_some()) {
            self.log.add(first, remark.text.as_str(), false);
        }
        self.remarks.push(remark);
    }

    pub(super) fn way_without_client() -> Fix {
        Fix::advice("repair the service; if the client is wrong, name another one with --client, or `--client none`")
    }
}
