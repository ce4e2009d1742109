//! What the stopwatch and the client write into the ledger.

use core::time::Duration;

use super::entry::ClientEvidence;
use super::{EntrySource, OutageEntry, OutageFigure, OutageLedger};
use crate::action::{Downtime, OutageTimeline, stored_phase_lengths};
use crate::model::tools::outage::downtime::DowntimeSource;
use crate::model::units::millis;
use crate::sequence::drill::client::ServiceClient;
use crate::sequence::drill::requests::ClientPause;
use crate::session::client::is_seen_by;
use crate::session::{DurationRecord, Session};
use crate::situation::Situation;
use crate::wire::Stamp;

/// After this time without an event, the client has nothing to add to an outage. Its requests are kept much longer.
const SETTLING_TIME: Duration = Duration::from_mins(5);

impl OutageFigure {
    /// Without phases.
    fn of_pauses(pauses: &[ClientPause], client: &ServiceClient, now: Stamp) -> Option<Self> {
        Some(Self {
            length: Downtime::from_millis(pauses.iter().map(|pause| millis(pause.length(now))).sum()),
            service: client.service.to_string(),
            is_of_client: true,
            is_running: pauses.last()?.until.is_none(),
            phases: Vec::new(),
        })
    }
}

impl ClientEvidence {
    /// `is_alone`: whether the entry is the only one of its timeline, so that any pause in its time belongs to it.
    fn of(client: &ServiceClient, entry: &OutageTimeline, is_alone: bool, situation: Situation<'_>) -> Self {
        let now = situation.now;
        let seen: Vec<_> = entry.down.iter().filter(|(id, _)| is_seen_by(client, id, situation)).collect();
        if seen.is_empty() && !is_alone {
            return Self::Unasked;
        }

        let end = seen.iter().map(|(_, part)| part.back.map_or(now, |back| back.latest)).max();
        let mut pauses = client.requests.pauses_since(entry.began, now);
        pauses.retain(|pause| pause.from <= end.or(entry.ended).unwrap_or(now));
        let Some(mut pause) = OutageFigure::of_pauses(&pauses, client, now) else {
            return if seen.len() == entry.down.len() { Self::AnsweredThroughout } else { Self::Unasked };
        };
        let Some(until) = pauses.last().and_then(|last| last.until) else { return Self::Paused(pause) };

        // The end of the client's pause must not hide another service that is still down.
        if entry.down.iter().any(|(id, part)| part.back.is_none() && !is_seen_by(client, id, situation)) {
            return Self::Unasked;
        }
        let phases = entry.stored_phases(Some(until));
        pause.phases = pause.length.as_shown().map_or_default(|total| stored_phase_lengths(&phases, total));
        Self::Paused(pause)
    }
}

impl OutageLedger {
    /// The position of the stopwatch's entry for the same event.
    fn position_of(&self, record: &DurationRecord) -> Option<usize> {
        self.entries.iter().position(|entry| !entry.is_of_history() && entry.record.is_same(record))
    }

    /// An entry for this record, with all that the ledger knows better or in addition. `None`: the history has replaced it.
    fn merged(&self, mut record: DurationRecord, timeline: Stamp, situation: Situation<'_>) -> Option<OutageEntry> {
        let earlier = self.position_of(&record).map(|position| &self.entries[position]);
        record.planned = situation.cluster.is_planned_outage(Stamp::from_micros(record.at));
        if let Some(earlier) = earlier.filter(|earlier| earlier.source == EntrySource::Stopwatch) {
            record.kind.clone_from(&earlier.record.kind);
            record.outcome = record.outcome.or_else(|| earlier.record.outcome.clone());
            let recorded = earlier.record.down.filter(|down| down.source() == DowntimeSource::Records);
            record.down = recorded.filter(|_| !record.still_down).or(record.down);
        }
        let client = earlier.map_or(ClientEvidence::Unasked, |earlier| earlier.client.clone());
        let mut entry = OutageEntry { timeline: Some(timeline), client, ..OutageEntry::of_stored(record) };
        entry.find_service(situation);
        let replaces =
            |other: &OutageEntry| other.is_of_history() && other.timeline == Some(timeline) && entry.is_told_by(other);
        (entry.record.still_down || !self.entries.iter().any(replaces)).then_some(entry)
    }

    /// Takes an entry that the stopwatch has concluded, of the timeline that began then. Returns its line for `times.jsonl`, if
    /// that is new.
    pub(in crate::session) fn conclude(
        &mut self,
        record: DurationRecord,
        timeline: Stamp,
        situation: Situation<'_>,
    ) -> Option<DurationRecord> {
        let entry = self.merged(record, timeline, situation)?;
        let earlier = self.position_of(&entry.record).map(|position| self.entries.remove(position));
        let is_stored =
            earlier.is_some_and(|earlier| earlier.source == EntrySource::Stopwatch && earlier.record == entry.record);
        let line = (!is_stored).then(|| entry.record.clone());
        self.entries.retain(|other| !(other.is_of_history() && entry.is_told_by(other)));
        self.insert(entry);
        self.drop_oldest();
        line
    }

    /// Writes an entry of the last timeline as it is now. Its line in `times.jsonl` waits until the stopwatch concludes it.
    fn write_present(
        &mut self,
        present: OutageTimeline,
        timeline: Stamp,
        client: Option<ClientEvidence>,
        cluster: &str,
        situation: Situation<'_>,
    ) {
        let ended = if present.is_down() { Some(situation.now) } else { present.ended.or(Some(present.last)) };
        let record = DurationRecord::of(cluster, "", &OutageTimeline { ended, ..present });
        let Some(mut entry) = self.merged(record, timeline, situation) else { return };
        entry.client = client.unwrap_or(entry.client);
        match self.position_of(&entry.record).map(|position| &mut self.entries[position]) {
            Some(stored) => (stored.downtime, stored.client) = (entry.downtime, entry.client),
            None => self.insert(OutageEntry { source: EntrySource::Unconcluded, ..entry }),
        }
    }

    /// Drops what holds only for the moment at which it was written.
    fn clear_present(&mut self) {
        self.entries.retain(|entry| entry.source != EntrySource::Unconcluded);
        for entry in &mut self.entries {
            let is_down = entry.downtime.as_ref().is_some_and(|downtime| downtime.is_running);
            if is_down || entry.figure().is_some_and(|figure| figure.is_running) {
                entry.client = ClientEvidence::Unasked;
            }
        }
    }
}

impl Session {
    /// Lets the stopwatch and the client write the present.
    pub(in crate::session) fn write_ledger(&mut self) {
        let (situation, cluster) = (self.context.situation(), self.context.name());
        let (now, client) = (situation.now, self.client.running.as_ref());
        let (stopwatch, ledger) = (&self.actions.stopwatch, &mut self.actions.ledger);
        ledger.claim_stored(&cluster, situation);
        ledger.clear_present();

        let mut running = None;
        if let Some(outage) = stopwatch.latest() {
            let is_recent = outage.is_down() || now.since(outage.last) < SETTLING_TIME;
            let witness = client.filter(|client| is_recent && client.requests.had_answer(outage.began));
            if stopwatch.running().is_some() || outage.is_down() || witness.is_some() {
                let entries = outage.entries();
                let is_alone = entries.len() == 1;
                for entry in entries {
                    let seen = witness.map(|client| ClientEvidence::of(client, &entry, is_alone, situation));
                    ledger.write_present(entry, outage.began, seen, &cluster, situation);
                }
            }
            running = ledger.figure_of(outage).filter(|figure| figure.is_running).cloned();
        }

        // The client sees an outage before the cluster does.
        if !running.as_ref().is_some_and(|figure| figure.is_of_client)
            && let Some(client) = client
            && let Some(pause) = client.requests.running_pause(now)
        {
            running = OutageFigure::of_pauses(&[pause], client, now);
        }
        ledger.running = running;
    }
}
