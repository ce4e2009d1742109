//! The client as the stage shows it.

use crate::app::App;
use crate::model::{NodeName, Text};
use crate::sequence::drill::requests::{ClientRequest, RequestEnd};
use crate::wire::Stamp;

#[derive(Debug)]
pub struct ClientPicture<'a> {
    pub target: String,
    /// Newest first.
    pub requests: Vec<RequestSign>,
    /// `None`: no request has ended yet.
    pub is_answered: Option<bool>,
    /// Why it has never had an answer.
    pub error: Option<&'a Text>,
    /// Where its service runs, or ran when the node was lost.
    pub node: Option<&'a NodeName>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RequestSign {
    /// The seconds differ, so that a strip without failures is seen to run.
    Answered {
        is_odd_second: bool,
    },
    Late,
    Failed,
}

impl App {
    /// With at most this many requests; `None`: no client sends any.
    pub fn client_picture(&self, most: usize) -> Option<ClientPicture<'_>> {
        let (client, now) = (self.session.client()?, self.shown_at());
        let (target, log) = (client.target.as_ref()?.to_string(), &client.requests);
        let sign = |request: &ClientRequest| match request.end {
            RequestEnd::Failed(_) => Some(RequestSign::Failed),
            RequestEnd::Answered(at) if !log.is_late(at.since(request.sent)) => {
                Some(RequestSign::Answered { is_odd_second: request.sent.since(Stamp::default()).as_secs() % 2 == 1 })
            }
            RequestEnd::Answered(_) | RequestEnd::Open => {
                log.is_late(now.since(request.sent)).then_some(RequestSign::Late)
            }
        };
        let requests: Vec<RequestSign> = log.newest(now).filter_map(sign).take(most).collect();
        let error = log.last_result(now).and_then(Result::err).filter(|_| !log.has_answer());
        let is_answered = log.last_result(now).map(|_| error.is_none() && log.running_pause(now).is_none());
        let node =
            self.services().find(|service| *service.id() == client.service).and_then(|service| service.only_node());
        Some(ClientPicture { target, requests, is_answered, error, node })
    }
}
