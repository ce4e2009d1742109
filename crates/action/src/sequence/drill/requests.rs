//! The requests of the client, and the pauses that they show.
//!
//! A request waits until it or a later one is answered, as a client that tries again does. So a time without requests is no pause.

use core::time::Duration;
use std::collections::VecDeque;

use crate::model::Text;
use crate::wire::Stamp;

/// The time between two requests.
pub const REQUEST_INTERVAL: Duration = Duration::from_millis(250);

/// The time after which a request has failed.
pub const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);

/// Those of half an hour.
const KEPT_REQUESTS: usize = 7200;

/// An answer is late after this time, and three times that of the fastest one.
const PATIENCE: Duration = Duration::from_secs(2);

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClientRequest {
    pub sent: Stamp,
    pub end: RequestEnd,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RequestEnd {
    Open,
    Answered(Stamp),
    Failed(Text),
}

/// A time in which a service that had answered before did not.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ClientPause {
    pub from: Stamp,
    /// `None`: it has not ended.
    pub until: Option<Stamp>,
    pub failed_requests: usize,
}

impl ClientPause {
    pub fn length(self, now: Stamp) -> Duration {
        self.until.unwrap_or(now).since(self.from)
    }
}

#[derive(Debug, Default)]
pub struct RequestLog {
    /// Oldest first.
    requests: VecDeque<ClientRequest>,
    fastest: Option<Duration>,
}

impl RequestLog {
    /// Takes a request when it is sent, and again when it has ended.
    pub fn add(&mut self, request: ClientRequest) {
        if let RequestEnd::Answered(at) = request.end {
            self.fastest = self.fastest.into_iter().chain([at.since(request.sent)]).min();
        }
        match self.requests.binary_search_by_key(&request.sent, |known| known.sent) {
            Ok(place) => self.requests[place] = request,
            Err(place) => self.requests.insert(place, request),
        }
        if self.requests.len() > KEPT_REQUESTS {
            self.requests.pop_front();
        }
    }

    /// The requests that were sent until then, newest first.
    pub fn newest(&self, now: Stamp) -> impl Iterator<Item = &ClientRequest> {
        self.requests.iter().rev().skip_while(move |request| request.sent > now)
    }

    /// Whether the newest request that has ended was answered, or why it has failed; `None`: none has ended.
    pub fn last_result(&self, now: Stamp) -> Option<Result<(), &Text>> {
        self.newest(now).find_map(|request| match &request.end {
            RequestEnd::Open => None,
            RequestEnd::Answered(_) => Some(Ok(())),
            RequestEnd::Failed(why) => Some(Err(why)),
        })
    }

    /// A slower answer counts as a pause.
    pub fn answer_limit(&self) -> Duration {
        PATIENCE + self.fastest.unwrap_or_default() * 3
    }

    pub fn is_late(&self, wait: Duration) -> bool {
        wait > self.answer_limit()
    }

    /// The pauses as they were known then, newest first.
    fn pauses(&self, now: Stamp) -> Vec<ClientPause> {
        let (mut pauses, mut open, mut next_answer) = (Vec::new(), None::<ClientPause>, None::<Stamp>);
        for request in self.newest(now) {
            let answer =
                if let RequestEnd::Answered(at) = request.end { Some(at).filter(|at| *at <= now) } else { None };
            next_answer = next_answer.into_iter().chain(answer).min();
            let has_failed = matches!(request.end, RequestEnd::Failed(_));
            if has_failed || self.is_late(next_answer.unwrap_or(now).since(request.sent)) {
                let own = ClientPause { from: request.sent, until: next_answer, failed_requests: 0 };
                let overlaps = |later: &mut ClientPause| own.until.is_none_or(|until| until > later.from);
                // Its end stays that of its last request: the answer to an earlier one shows nothing about the time after it.
                let pause = open.get_or_insert_with(|| pauses.pop_if(overlaps).unwrap_or(own));
                pause.from = request.sent;
                pause.failed_requests += usize::from(has_failed);
            } else if let Some(answer) = answer
                && let Some(pause) = open.take()
            {
                let from = answer.clamp(pause.from.before(REQUEST_INTERVAL), pause.from);
                pauses.push(ClientPause { from, ..pause });
            }
        }
        // What is still open had no answer before it.
        pauses
    }

    /// Whether the service had answered before a time.
    pub fn had_answer(&self, before: Stamp) -> bool {
        let mut earlier = self.requests.iter().take_while(|request| request.sent <= before);
        earlier.any(|request| matches!(request.end, RequestEnd::Answered(_)))
    }

    pub fn has_answer(&self) -> bool {
        self.fastest.is_some()
    }

    pub fn running_pause(&self, now: Stamp) -> Option<ClientPause> {
        self.pauses(now).into_iter().next().filter(|pause| pause.until.is_none())
    }

    /// The pauses that have not ended before `since`, oldest first.
    pub fn pauses_since(&self, since: Stamp, now: Stamp) -> Vec<ClientPause> {
        self.pauses(now).into_iter().rev().filter(|pause| pause.until.is_none_or(|until| until > since)).collect()
    }

    pub(crate) fn longest_pause(&self, since: Stamp, now: Stamp) -> Option<ClientPause> {
        self.pauses_since(since, now).into_iter().max_by_key(|pause| pause.length(now))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(ms: u64) -> Stamp {
        Stamp::from_micros(ms * 1000)
    }

    /// One sign for each 250 ms: `.` answered at once, `x` failed, `?` open, a digit: answered in that second, a space: not sent.
    fn pauses(strip: &str) -> Vec<(u64, Option<u64>, usize)> {
        let mut log = RequestLog::default();
        for (sign, sent) in strip.chars().zip((0..).step_by(250)).filter(|(sign, _)| *sign != ' ') {
            let end = match sign {
                '.' => RequestEnd::Answered(at(sent + 10)),
                'x' => RequestEnd::Failed(Text::new("refused")),
                '?' => RequestEnd::Open,
                second => RequestEnd::Answered(at(u64::from(second.to_digit(10).unwrap()) * 1000)),
            };
            log.add(ClientRequest { sent: at(sent), end: RequestEnd::Open });
            log.add(ClientRequest { sent: at(sent), end });
        }
        let ms = |stamp: Stamp| stamp.micros() / 1000;
        let all = log.pauses(at(strip.len() as u64 * 250));
        all.iter().map(|pause| (ms(pause.from), pause.until.map(ms), pause.failed_requests)).collect()
    }

    #[test]
    fn pause_lasts_from_the_last_answer_to_the_next_one() {
        assert_eq!(pauses("..xxxx..x."), [(1760, Some(2260), 1), (260, Some(1510), 4)]);
        assert_eq!(pauses("..xx??"), [(260, None, 2)]);
    }

    #[test]
    fn late_answer_from_a_server_that_stops_ends_no_pause() {
        assert_eq!(pauses("..3xxxxxxxxxxxxxxxxxxxxx."), [(260, Some(6010), 21)]);
    }

    #[test]
    fn frozen_service_pauses_without_a_failed_request() {
        assert_eq!(pauses("..3333333333.."), [(260, Some(3000), 0)]);
        assert_eq!(pauses("..??????????"), [(260, None, 0)]);
        assert_eq!(pauses("..222222..??"), []);
    }

    proptest::proptest! {
        /// Each request of the outage fails. The others are answered after any time.
        #[test]
        fn pause_covers_the_true_outage_and_only_late_answers_beside_it(
            outage in 1..80_u64,
            slowest in 20..5000_u64,
            delays in proptest::collection::vec(0..5000_u64, 160),
        ) {
            let (mut log, failing) = (RequestLog::default(), 40..40 + outage);
            for (number, delay) in (0..).zip(delays) {
                let answer = RequestEnd::Answered(at(number * 250 + if number == 0 { 0 } else { delay % slowest }));
                let end = if failing.contains(&number) { RequestEnd::Failed(Text::new("refused")) } else { answer };
                log.add(ClientRequest { sent: at(number * 250), end });
            }
            let (all, from, until) = (log.pauses(at(60_000)), failing.start * 250, failing.end * 250);
            let pause = all.iter().find(|pause| pause.failed_requests as u64 == outage).unwrap();
            assert!(pause.from <= at(from) && pause.until >= Some(at(until)));
            assert!(all.windows(2).all(|pair| pair[1].until <= Some(pair[0].from)));
            if !log.is_late(Duration::from_millis(slowest)) {
                assert!(all.len() == 1 && pause.from >= at(from - 250) && pause.until <= Some(at(until + slowest)));
            }
        }
    }

    #[test]
    fn request_that_was_never_sent_is_not_lost() {
        assert_eq!(pauses("..                    .."), []);
    }

    #[test]
    fn service_that_has_never_answered_has_no_pause() {
        assert_eq!(pauses("xxxxxxxx"), []);
        assert_eq!(pauses("xxxxxxxx.."), []);
    }
}
