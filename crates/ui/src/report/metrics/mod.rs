//! The cluster as metrics for Prometheus (`docs/reference/metrics.md`). What is unknown or old has no sample.

mod corosync;
mod drbd;
mod exposition;
mod families;
mod machines;
mod pacemaker;

use std::collections::BTreeSet;

use exposition::Exposition;
pub use exposition::FIRST_LINE;
pub use families::table;

use super::current;
use super::json::node_name;
use crate::model::claim::Verdict;
use crate::model::cluster::findings::Severity;
use crate::model::tools::copies::{CommitWait, CopyRole, CopySet, CopyState, DataCopy};
use crate::model::tools::fencing::evidence::DeviceState;
use crate::model::{Cluster, Feed, Primitive, Takeover};
use crate::session::Session;
use crate::wire::Stamp;

/// All metrics of a cluster, with this value of the label `cluster`.
pub fn text(session: &Session, name: &str) -> String {
    let (cluster, now) = (session.live(), session.now());
    let mut metrics = Exposition::new(name);
    add_verdict(&mut metrics, session);
    add_sources(&mut metrics, session);
    add_downtimes(&mut metrics, session);
    if let Some(status) = cluster.state().status.as_ref().filter(|_| cluster.state().has_fresh_status()) {
        add_services(&mut metrics, session);
        add_fence_devices(&mut metrics, cluster);
        cluster.copy_sets().iter().for_each(|set| add_copies(&mut metrics, set));
        pacemaker::add(&mut metrics, cluster, status);
    }
    for (key, view) in cluster.views() {
        let reporter = node_name(cluster, key);
        if view.is_fresh(Feed::Corosync, now) {
            corosync::add_node(&mut metrics, &reporter, view);
        }
        if view.is_fresh(Feed::Drbd, now) {
            drbd::add_node(&mut metrics, &reporter, view);
        }
    }
    for machine in cluster.machines(now) {
        machines::add(&mut metrics, cluster, machine);
    }
    if current::links(cluster, now) {
        corosync::add_links(&mut metrics, &cluster.state().links);
    }
    if current::replication(cluster, now) {
        drbd::add_replicas(&mut metrics, &cluster.state().replicas);
    }
    metrics.to_string()
}

/// What stays in the file when hatui ends.
pub fn stopped(name: &str, now: Stamp) -> String {
    let mut metrics = Exposition::new(name);
    metrics.add(&families::UP, [], false);
    metrics.add(&families::TIMESTAMP, [], now.secs() as f64);
    metrics.to_string()
}

fn add_verdict(metrics: &mut Exposition<'_>, session: &Session) {
    let cluster = session.live();
    metrics.add(&families::UP, [], cluster.state().has_fresh_status() || cluster.verdict() != Verdict::Unknown);
    metrics.add(&families::TIMESTAMP, [], session.now().secs() as f64);
    for verdict in [Verdict::Healthy, Verdict::Degraded, Verdict::Critical, Verdict::Unknown] {
        metrics.add(&families::VERDICT, [&verdict.word().to_lowercase()], verdict == cluster.verdict());
    }
    for severity in [Severity::Info, Severity::Warning, Severity::Critical] {
        let count = cluster.counted_findings().filter(|finding| finding.severity == severity).count();
        metrics.add(&families::FINDINGS, [&severity], count as f64);
    }
    for finding in cluster.findings() {
        let key = &finding.key;
        metrics.add(&families::FINDING, [&key.rule.id(), &key.subject, &finding.severity, &finding.is_ignored], 1);
        if finding.is_planned {
            metrics.add(&families::FINDING_PLANNED, [&key.rule.id(), &key.subject], 1);
        }
    }
    if let Some((mark, kind)) = cluster.planned_turn().and_then(|mark| Some((mark, mark.kind?))) {
        for node in &mark.nodes {
            metrics.add(&families::PLANNED_WORK, [&kind.word(), node], 1);
        }
    }
}

fn add_sources(metrics: &mut Exposition<'_>, session: &Session) {
    let (cluster, now) = (session.live(), session.now());
    for (host, view) in cluster.views() {
        metrics.add(&families::CONNECTED, [host], view.is_connected());
        for feed in [Feed::Pacemaker, Feed::Corosync, Feed::Drbd] {
            let age = view.last_answer(feed).map_or(f64::INFINITY, |at| now.since(at).as_secs_f64());
            metrics.add(&families::SOURCE_AGE, [host, &feed], age);
        }
    }
    metrics.add(&families::SCRAPE, [&Feed::Pacemaker], cluster.state().has_fresh_status());
    metrics.add(&families::SCRAPE, [&Feed::Corosync], cluster.has_current_quorum(now));
    metrics.add(&families::SCRAPE, [&Feed::Drbd], current::replication(cluster, now));
}

fn add_services(metrics: &mut Exposition<'_>, session: &Session) {
    let down = session.situation().services_down();
    let items = session.live().state().status.iter().flat_map(|status| &status.resources);
    for service in items.filter(|item| !item.primitives().all(Primitive::is_fence_device)) {
        let is_stalled = session.live().databases().of(service.id()).is_some_and(|set| set.stall.is_some());
        metrics.add_known(
            &families::SERVICE_DOWN,
            [service.id()],
            down.as_ref().map(|down| down.contains(service.id()) || is_stalled),
        );
    }
    let failovers = &session.live().readiness().failovers;
    metrics.add(&families::FAILOVER_CHECKED, [], session.live().is_failover_checked());
    for (node, service, takeover) in failovers.answers() {
        match takeover {
            Takeover::On(next) if next.claim.holds() => metrics.add(&families::CAN_FAIL_OVER, [service, node], true),
            Takeover::Impossible(_) => metrics.add(&families::CAN_FAIL_OVER, [service, node], false),
            Takeover::Confined => metrics.add(&families::CONFINED, [service, node], 1),
            Takeover::On(_) | Takeover::NotChecked(_) => {}
        }
    }
}

fn add_fence_devices(metrics: &mut Exposition<'_>, cluster: &Cluster) {
    for node in cluster.state().nodes.iter().map(|row| &row.name).filter(|node| cluster.are_devices_judged(node)) {
        for device in cluster.device_states(node).unwrap_or_default() {
            metrics.add(&families::DEVICE_VERIFIED, [&device.target.id, node], device.state == DeviceState::Verified);
        }
    }
}

fn add_copies(metrics: &mut Exposition<'_>, set: &CopySet) {
    for DataCopy { node, role, state, lag, commit_wait, .. } in &set.copies {
        let follows = matches!(state, CopyState::Current | CopyState::Follows);
        metrics.add_known(
            &families::COPY_FOLLOWS,
            [&set.name, node],
            (*state != CopyState::NotChecked).then_some(follows),
        );
        metrics.add(&families::COPY_PRIMARY, [&set.name, node], *role == CopyRole::Primary);
        metrics.add_known(&families::COPY_LAG, [&set.name, node], lag.map(|bytes| bytes as f64));
        metrics.add_known(
            &families::COPY_SYNCHRONOUS,
            [&set.name, node],
            commit_wait.map(|wait| wait == CommitWait::Yes),
        );
    }
}

fn add_downtimes(metrics: &mut Exposition<'_>, session: &Session) {
    let mut services = BTreeSet::new();
    for entry in session.ledger().outages().filter(|entry| !entry.record.still_down) {
        if let (Some(service), Some(downtime)) = (&entry.service, entry.record.down)
            && services.insert(service)
        {
            metrics.add(&families::DOWNTIME, [service, &"lower"], downtime.least().as_secs_f64());
            metrics.add(&families::DOWNTIME, [service, &"upper"], downtime.most().as_secs_f64());
            metrics.add(&families::DOWNTIME_AT, [service], Stamp::from_micros(entry.record.at).secs() as f64);
            metrics.add(&families::DOWNTIME_PLANNED, [service], entry.record.planned);
        }
    }
}
