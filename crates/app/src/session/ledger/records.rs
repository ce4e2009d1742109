//! What the history writes into the ledger, and what it reads from it.

use super::{EntrySource, OutageEntry, OutageLedger};
use crate::history::{History, MeasuredDowntime};
use crate::model::Text;
use crate::model::tools::outage::downtime::DowntimeSource;
use crate::session::effect::Effect;
use crate::session::{DurationRecord, Session};
use crate::wire::Stamp;

impl OutageEntry {
    /// The cluster's downtime on the clock of a history; `None`: it has no downtime with an end.
    fn measurement(&self, history: &History) -> Option<MeasuredDowntime> {
        Some(MeasuredDowntime {
            resource: Text::new(self.record.service.as_deref()?),
            outage: history.on_clock_of_nodes(self.span),
            downtime: self.record.sourced_downtime().filter(|_| !self.record.still_down)?,
            is_sum: self.record.is_of_action(),
            phases: Vec::new(),
        })
    }

    /// The same with the figure that the screen shows.
    fn shown_measurement(&self, history: &History) -> Option<MeasuredDowntime> {
        let of_cluster = self.measurement(history)?;
        let figure = self.own_figure().filter(|figure| !figure.is_running)?;
        Some(MeasuredDowntime { downtime: figure.length, phases: figure.phases.clone(), ..of_cluster })
    }
}

impl OutageLedger {
    /// Gives a history the figures that hatui has measured.
    pub fn show_in(&self, history: &mut History) {
        let watched = self.entries.iter().filter(|entry| !entry.is_of_history());
        let measurements: Vec<_> = watched.filter_map(|entry| entry.shown_measurement(history)).collect();
        history.use_measurements(&measurements);
    }

    /// Corrects the stopwatch's entries that the records tell better. Returns their new lines for `times.jsonl`, and the entries
    /// that are dropped for those of the history.
    fn correct_by(&mut self, history: &History, may_drop: bool) -> (Vec<DurationRecord>, Vec<OutageEntry>) {
        let mut lines = Vec::new();
        let dropped = self.entries.extract_if(.., |entry| {
            let own = entry.measurement(history).filter(|_| entry.source == EntrySource::Stopwatch);
            let Some(own) = own else { return false };
            let better = history.better_downtime(&own);
            if let Some(better) = better {
                entry.correct(better);
                lines.push(entry.record.clone());
            }
            // A gap can hide several outages, or none of this service. The history has each with its cause.
            let is_unseen = own.downtime.source() != DowntimeSource::Watching;
            let is_told = better.is_some() || (is_unseen && history.tells_all_of(own.outage));
            is_told && may_drop && !own.is_sum
        });
        let dropped = dropped.collect();
        (lines, dropped)
    }

    /// Takes the entries of a reading. A length gives way only to one from all records, because a later reading can lack some: a node
    /// that loses its power also loses the end of its log.
    fn take_recorded(&mut self, mut new: Vec<OutageEntry>, is_complete: bool, dropped: &[OutageEntry]) {
        let is_same = |old: &OutageEntry, new: &OutageEntry| {
            old.is_of_history() && old.record.service == new.record.service && old.span.overlaps(new.span)
        };
        for entry in &mut new {
            let before = dropped.iter().find(|own| own.is_told_by(entry));
            let before = before.or_else(|| self.entries.iter().find(|old| is_same(old, entry)));
            entry.timeline = before.and_then(|before| before.timeline);
        }
        self.entries.retain(|old| {
            let is_replaced = is_complete && new.iter().any(|new| new.record.down.is_some() && is_same(old, new));
            !old.is_of_history() || (old.record.down.is_some() && !is_replaced)
        });
        new.retain(|new| {
            !self.entries.iter().any(|old| is_same(old, new)) && !self.watched().any(|own| own.is_told_by(new))
        });
        for entry in new.into_iter().rev() {
            self.insert(entry);
        }
    }
}

impl Session {
    /// Writes a reading into the ledger, and gives it what the ledger has better. `entries_of`: its entries that hatui has not
    /// measured.
    pub(crate) fn enter_history(
        &mut self,
        history: &mut History,
        entries_of: impl FnOnce(&History, &Self) -> Vec<OutageEntry>,
    ) {
        history.keep_downtimes(self.ledger().entries.iter().flat_map(|entry| &entry.recorded));
        // A run counts its interruptions by the stopwatch.
        let may_drop = !self.is_patching() && !self.is_drilling();
        let (lines, dropped) = self.actions.ledger.correct_by(history, may_drop);
        self.context.effects.extend(lines.into_iter().map(Effect::KeepTime));
        for entry in &dropped {
            self.actions.stopwatch.forget(Stamp::from_micros(entry.record.at));
        }
        self.ledger().show_in(history);

        let mut new = entries_of(history, self);
        for entry in &mut new {
            entry.find_service(self.situation());
        }
        self.actions.ledger.take_recorded(new, history.unread.is_empty(), &dropped);
    }
}
