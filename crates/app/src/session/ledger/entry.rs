//! One entry of the ledger: the cluster's downtime, and the client's pause beside it.

use core::time::Duration;

use crate::action::{Downtime, PhaseLength, stored_phase_lengths};
use crate::history::{ServiceDowntime, TimeSpan};
use crate::model::{Item, ResourceId};
use crate::session::DurationRecord;
use crate::situation::Situation;
use crate::wire::Stamp;

/// How far an incident without a downtime can lie beside the stopwatch's entry for it.
const INCIDENT_MARGIN: Duration = Duration::from_secs(3);

/// A length as the screen shows it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OutageFigure {
    pub length: Downtime,
    /// The group, or else the resource.
    pub service: String,
    pub is_of_client: bool,
    pub is_running: bool,
    /// They add up to the length; none while it runs.
    pub phases: Vec<PhaseLength>,
}

/// Who has made an entry.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum EntrySource {
    /// The stopwatch, which can still withdraw it.
    Unconcluded,
    /// The stopwatch of this or an earlier session. It is in `times.jsonl`.
    Stopwatch,
    /// Only the nodes' records have it.
    History {
        /// What it did to the services, as the history words it.
        effect: String,
        phases: Vec<PhaseLength>,
    },
}

/// What the client has seen of an outage.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum ClientEvidence {
    /// There was none, or it asks another service.
    Unasked,
    AnsweredThroughout,
    Paused(OutageFigure),
}

/// A failover or an action, with what it has cost one service.
#[derive(Debug, Clone)]
pub struct OutageEntry {
    /// With the cluster's downtime, as `times.jsonl` and the metrics have it.
    pub record: DurationRecord,
    /// The top-level resource that was down; `None`: none was, or no status has come yet.
    pub service: Option<ResourceId>,
    pub(crate) source: EntrySource,
    /// The beginning of the stopwatch's timeline that it is a part of.
    pub(super) timeline: Option<Stamp>,
    /// That of its downtime, or else of the whole event.
    pub(super) span: TimeSpan,
    /// The cluster's figure. While the service is down, it is newer than the record.
    pub(super) downtime: Option<OutageFigure>,
    pub(super) client: ClientEvidence,
    /// What the history has had for it, which a later reading can lack.
    pub(super) recorded: Vec<ServiceDowntime>,
}

impl OutageFigure {
    fn of_record(record: &DurationRecord) -> Option<Self> {
        let length = record.sourced_downtime()?;
        let total = length.as_shown().filter(|_| !record.still_down);
        Some(Self {
            length,
            service: record.service.as_deref().unwrap_or("service").to_owned(),
            is_of_client: false,
            is_running: record.still_down,
            phases: total.map_or_default(|total| stored_phase_lengths(&record.phases, total)),
        })
    }
}

impl OutageEntry {
    pub(super) fn of_stored(record: DurationRecord) -> Self {
        Self {
            service: None,
            source: EntrySource::Stopwatch,
            timeline: None,
            span: record.period(),
            downtime: OutageFigure::of_record(&record),
            client: ClientEvidence::Unasked,
            recorded: Vec::new(),
            record,
        }
    }

    /// An entry that only the history has.
    pub(crate) fn of_history(
        record: DurationRecord,
        span: TimeSpan,
        source: EntrySource,
        recorded: Vec<ServiceDowntime>,
    ) -> Self {
        Self { source, span, recorded, ..Self::of_stored(record) }
    }

    /// The client's pause where there was a client, and else the cluster's downtime. `None`: nothing was interrupted, or the
    /// client was answered throughout.
    pub fn figure(&self) -> Option<&OutageFigure> {
        match &self.client {
            ClientEvidence::Unasked => self.downtime.as_ref(),
            ClientEvidence::AnsweredThroughout => None,
            ClientEvidence::Paused(pause) => Some(pause),
        }
    }

    /// The figure, if it is that of the entry's service. A client can be that of another one.
    pub(super) fn own_figure(&self) -> Option<&OutageFigure> {
        let downtime = self.downtime.as_ref()?;
        Some(self.figure().filter(|figure| figure.service == downtime.service).unwrap_or(downtime))
    }

    /// For how long its own service was down.
    pub(crate) fn own_length(&self) -> Option<Downtime> {
        self.own_figure().map(|figure| figure.length)
    }

    pub(super) fn is_of_history(&self) -> bool {
        matches!(self.source, EntrySource::History { .. })
    }

    /// Whether an entry of the history tells of the same event.
    pub(super) fn is_told_by(&self, recorded: &Self) -> bool {
        let TimeSpan { from, to } = self.span;
        if recorded.record.down.is_none() {
            return recorded.span.overlaps(TimeSpan { from: from.before(INCIDENT_MARGIN), to: to + INCIDENT_MARGIN });
        }
        let is_same_service = self.service.is_some() && self.service == recorded.service;
        recorded.span.overlaps(self.span) && (is_same_service || self.record.service == recorded.record.service)
    }

    /// Gives it the downtime of better evidence.
    pub(super) fn correct(&mut self, better: Downtime) {
        self.record.down = Some(better);
        self.span = self.record.period();
        let service = self.downtime.take().map_or_default(|old| old.service);
        self.downtime = OutageFigure::of_record(&self.record).map(|figure| OutageFigure { service, ..figure });
    }

    /// A record names the part that was down longest. The service stays, whatever becomes of the configuration.
    pub(super) fn find_service(&mut self, situation: Situation<'_>) {
        let Some(part) = self.record.service.as_ref().filter(|_| self.service.is_none()) else { return };
        let Some(status) = &situation.cluster.state().status else { return };
        let part = ResourceId::new(part);
        let has_part = |root: &&Item| {
            *root.id() == part || root.primitives().any(|own| own.id.without_instance() == part.as_str())
        };
        let root = status.resources.iter().find(has_part).or_else(|| Some(situation.find(&part)?.root));
        if let (Some(group @ Item::Group(_)), Some(downtime)) = (root, &mut self.downtime)
            && group.has_clients()
        {
            downtime.service = group.id().to_string();
        }
        self.service = Some(root.map_or(part, |root| root.id().clone()));
    }
}
