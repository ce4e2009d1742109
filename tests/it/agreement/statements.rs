//! What a view says about the present, and the laws for it.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use hatui_app::session::Session;
use hatui_base::wire::Stamp;
use hatui_model::model::Freshness;
use hatui_sim::RingTruth;
use hatui_ui::report;
use hatui_ui::report::check::{self, CheckOptions};
use serde_json::Value;

use super::truth::{LATE, Moment, STATUS_TOOL, Truth, VOTES_TOOL};

/// From this length on, a stop counts as one that hangs.
const LONG_STOP: Duration = Duration::from_secs(15);

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Claim {
    Places { service: String, nodes: BTreeSet<String> },
    Down { service: String, is_down: bool },
    Locations(BTreeSet<String>),
    Quorum(bool),
    Members(usize),
}

/// All that a view says at one moment. What it shows as old or unknown is left out.
#[derive(Debug, Default)]
pub(super) struct Statement {
    pub(super) claims: Vec<Claim>,
    pub(super) has_status: bool,
    pub(super) exit_code: u8,
}

/// How far a view has come for each subject: it may never show an earlier moment again.
#[derive(Default)]
pub(super) struct Progress(BTreeMap<String, Stamp>);

pub(super) fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

pub(super) fn texts(value: &Value) -> BTreeSet<String> {
    items(value).iter().map(|text| text.as_str().unwrap().to_owned()).collect()
}

/// The samples of a metric, each with its labels.
pub(super) fn samples<'a>(metrics: &'a str, name: &'a str) -> impl Iterator<Item = (&'a str, f64)> {
    let lines = metrics.lines().filter_map(move |line| line.strip_prefix(name)?.strip_prefix('{'));
    lines.map(|line| line.rsplit_once("} ").map(|(labels, value)| (labels, value.parse().unwrap())).unwrap())
}

pub(super) fn label<'a>(labels: &'a str, name: &str) -> &'a str {
    labels.split_once(&format!("{name}=\"")).unwrap().1.split('"').next().unwrap()
}

impl Claim {
    fn subject(&self) -> String {
        match self {
            Self::Places { service, .. } => format!("place of {service}"),
            Self::Down { service, .. } => format!("state of {service}"),
            Self::Locations(_) => "constraints".to_owned(),
            Self::Quorum(_) => "quorum".to_owned(),
            Self::Members(_) => "members".to_owned(),
        }
    }

    fn tool(&self) -> &'static str {
        match self {
            Self::Places { .. } | Self::Down { .. } | Self::Locations(_) => STATUS_TOOL,
            Self::Quorum(_) | Self::Members(_) => VOTES_TOOL,
        }
    }

    /// A view may know of an outage before the cluster has recorded it.
    fn holds(&self, ring: &RingTruth, moment: &Moment) -> bool {
        match self {
            Self::Places { service, nodes } => ring.services.get(service).is_none_or(|own| own.places == *nodes),
            Self::Down { service, is_down } => ring
                .services
                .get(service)
                .is_none_or(|own| own.is_down == *is_down || (*is_down && !moment.serves[service])),
            Self::Locations(ids) => ring.locations == *ids,
            Self::Quorum(has_quorum) => ring.has_quorum == *has_quorum,
            Self::Members(count) => ring.members.len() == *count,
        }
    }
}

impl Statement {
    /// From the values that the panes of a monitor draw.
    pub(super) fn of_monitor(session: &Session) -> Self {
        let (cluster, state) = (session.live(), session.live().state());
        let mut statement = Self { has_status: state.has_fresh_status(), ..Self::default() };
        statement.exit_code = cluster.verdict().exit_code();
        let is_live = state.source.as_ref().is_some_and(|(_, freshness)| *freshness == Freshness::Live);
        if let Some(status) = state.status.as_ref().filter(|_| is_live) {
            let down = session.situation().services_down().unwrap();
            for item in &status.resources {
                let service = item.id().to_string();
                let nodes = item.primitives().flat_map(|part| &part.on).map(ToString::to_string).collect();
                statement.claims.push(Claim::Places { service: service.clone(), nodes });
                statement.claims.push(Claim::Down { service, is_down: down.contains(item.id()) });
            }
            let locations = session.situation().location_ids();
            statement
                .claims
                .extend(locations.map(|ids| Claim::Locations(ids.iter().map(ToString::to_string).collect())));
        }
        if let Some(quorum) = state.quorum.as_ref().filter(|_| is_live && cluster.has_current_quorum(session.now())) {
            statement.claims.extend(quorum.quorate.map(Claim::Quorum));
            statement.claims.push(Claim::Members(quorum.members.len()));
        }
        statement
    }

    /// From the texts of `status --json`, `check` and `metrics`. Returns also where these three differ.
    pub(super) fn of_commands(session: &Session) -> (Self, Vec<String>) {
        let status: Value = serde_json::from_str(&report::json(session.live(), None, true, session.now())).unwrap();
        let options = CheckOptions {
            if_unreachable: hatui_model::model::claim::Verdict::Unknown,
            with_fixes: false,
            ascii: true,
            took: Duration::ZERO,
            timeout: LATE,
        };
        let check = check::result(session, &options);
        let metrics = report::metrics::text(session, "test");
        let mut statement = Self {
            has_status: status["source"]["freshness"] == "live" || status["source"]["freshness"] == "late",
            exit_code: u8::try_from(status["exit_code"].as_u64().unwrap()).unwrap(),
            claims: Vec::new(),
        };
        let mut differences = Vec::new();
        if check.verdict.exit_code() != statement.exit_code && !session.is_checking() {
            differences.push(format!("status exits with {}, and check says {}", statement.exit_code, check.text));
        }
        let verdict = samples(&metrics, "hatui_verdict").find(|(_, value)| *value > 0.0).unwrap().0;
        if status["verdict"] != label(verdict, "verdict") {
            differences.push(format!("status says {}, and the metrics {verdict}", status["verdict"]));
        }
        if status["source"]["freshness"] != "live" {
            return (statement, differences);
        }
        for resource in items(&status["resources"]) {
            let service = resource["id"].as_str().unwrap().to_owned();
            statement.claims.push(Claim::Places { service, nodes: texts(&resource["runs_on"]) });
        }
        let mut down = 0;
        for (labels, value) in samples(&metrics, "hatui_service_down") {
            down += usize::from(value > 0.0);
            statement.claims.push(Claim::Down { service: label(labels, "service").to_owned(), is_down: value > 0.0 });
        }
        if !check.text.contains(&format!("services_down={down};")) {
            differences.push(format!("the metrics have {down} services down, and check says {}", check.text));
        }
        if let Some(quorate) = status["quorum"]["quorate"].as_bool().filter(|_| status["quorum"]["fresh"] == true) {
            statement
                .claims
                .extend([Claim::Quorum(quorate), Claim::Members(items(&status["quorum"]["members"]).len())]);
            if !check.text.contains(&format!("quorum={};", u8::from(quorate))) {
                differences.push(format!("status has quorum {quorate}, and check says {}", check.text));
            }
        }
        (statement, differences)
    }

    /// What is too late, goes back in time, or is unknown without a cause.
    pub(super) fn faults(&self, truth: &Truth, progress: &mut Progress) -> Vec<String> {
        let mut faults = Vec::new();
        if !self.has_status && !truth.is_withheld() {
            faults.push("no status, though a node can report".to_owned());
        }
        for claim in &self.claims {
            let allowed = truth.of_last(truth.allowed_delay(claim.tool()));
            let mut matching =
                allowed.iter().filter(|moment| moment.rings.iter().any(|ring| claim.holds(ring, moment)));
            if matching.clone().next().is_none() {
                faults.push(format!("too late or wrong: {claim:?}"));
                continue;
            }
            // A new DC or a new membership begins another line of states.
            let head =
                |moment: &Moment| moment.rings.iter().map(|ring| (ring.members.clone(), ring.dc)).collect::<Vec<_>>();
            let is_one_line = truth.now().rings.len() == 1
                && truth.of_last(LATE).iter().all(|moment| head(moment) == head(truth.now()));
            let reached = progress.0.entry(claim.subject()).or_default();
            match matching.find(|moment| moment.at >= *reached || !is_one_line) {
                Some(moment) => *reached = moment.at,
                None => faults.push(format!("set back: {claim:?}")),
            }
        }
        // The times in the status are whole seconds.
        let long = LONG_STOP + Duration::from_secs(1);
        let hangs = |ring: &RingTruth, at: Stamp| {
            ring.services
                .values()
                .any(|own| own.is_down && own.stopping_since.is_some_and(|since| at.since(since) >= long))
        };
        let may_pass = |moment: &Moment| moment.rings.iter().any(|ring| ring.has_quorum && !hangs(ring, moment.at));
        if self.exit_code == 0
            && !truth.has_hung(STATUS_TOOL)
            && !truth.of_last(LATE).iter().any(may_pass)
            && !self.claims.is_empty()
        {
            faults.push("exit code 0 without quorum, or while a stop hangs".to_owned());
        }
        faults
    }

    pub(super) fn has_down_service(&self) -> bool {
        self.claims.iter().any(|claim| matches!(claim, Claim::Down { is_down: true, .. }))
    }
}
