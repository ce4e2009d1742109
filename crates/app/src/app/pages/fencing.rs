//! The fencing board: who can fence whom, when that last worked, and who wins a race.

use crate::app::App;
use crate::model::tools::fencing::evidence::DeviceState;
use crate::model::units::list;
use crate::model::{FenceDevice, FenceObstacle, FenceSetup, Fenceability, NodeName, PacemakerStatus, argv, fix};
use crate::session::queries::fencing::CheckFailure;
use crate::text::clock::moment;
use crate::text::{Line, Page, PageBuilder, PageContext, Tone};
use crate::wire::Stamp;

/// The page of the fencing board.
pub(super) fn page(app: &App, context: &PageContext<'_>, width: usize) -> Page {
    let title = "fencing";
    let status = context.cluster.state().status.as_deref().filter(|_| context.status_is_fresh());
    let (setup, status) = match (app.session.fence_setup(), status) {
        (_, None) => return Page::placeholder(title, "no current cluster status", width),
        (None, _) => return Page::placeholder(title, "reading the configuration", width),
        (Some(Err(why)), _) => return Page::placeholder(title, &format!("configuration unknown: {why}"), width),
        (Some(Ok(setup)), Some(status)) => (setup, status),
    };
    let mut board =
        FencingBoard { app, context, setup, status, nodes: app.session.fencers(), page: PageBuilder::new(width) };
    board.summary();
    board.page.note("A check only logs in. A fencing test shows that the right node is fenced.");
    // The nodes that need attention come first.
    let mut targets = board.nodes.clone();
    targets.sort_by_key(|target| (board.is_fenceable(target), status.failed_fencing(target).is_none()));
    for target in targets {
        board.node(target);
    }
    Page {
        title: title.to_owned(),
        lines: board.page.into_lines(),
        fixed: 0,
        keys: &[("r", "check devices"), ("F", "fencing test")],
    }
}

struct FencingBoard<'a> {
    app: &'a App,
    context: &'a PageContext<'a>,
    setup: &'a FenceSetup,
    status: &'a PacemakerStatus,
    nodes: Vec<&'a NodeName>,
    page: PageBuilder,
}

impl<'a> FencingBoard<'a> {
    fn summary(&mut self) {
        if !self.setup.is_enabled {
            return self.page.put(Line::of(Tone::Bad, "fencing disabled: the cluster fences no lost node"));
        }
        let (tone, risk, fix) = match (self.context.cluster.fencing_needs_majority(), self.nodes.as_slice()) {
            (None, _) => (Tone::Warn, "unknown: no votes reported".to_owned(), None),
            (Some(true), _) => (Tone::Good, "none: only a majority of the votes can fence".to_owned(), None),
            (_, &[first, other]) if let Some(guard) = self.setup.race_guard([first, other]) => {
                (Tone::Good, format!("low: {guard}"), None)
            }
            (_, &[first, other]) => {
                let risk = "high: no delay; after a lost link both nodes can be fenced";
                (Tone::Warn, risk.to_owned(), self.setup.race_fix([first, other]))
            }
            _ => (Tone::Warn, "high: a partition without a majority can fence".to_owned(), None),
        };
        self.page.field("race risk", Line::of(tone, risk));
        if let Some(fix) = fix {
            self.page.fix(4, &[fix.into()]);
        }
        if self.setup.levels.iter().any(|level| level.target.is_none()) {
            self.page.note("levels with an unreadable pattern are not shown: cibadmin -Q -o fencing-topology");
        }
    }

    /// The other nodes that are up.
    fn peers(&self, target: &NodeName) -> Vec<&'a NodeName> {
        let is_up = |node: &NodeName| self.context.cluster.state().node(node).is_some_and(|row| row.state.is_up());
        self.nodes.iter().copied().filter(|user| *user != target && is_up(user)).collect()
    }

    fn is_fenceable(&self, target: &NodeName) -> bool {
        matches!(self.context.cluster.fenceability(target, &[]), Fenceability::Possible { .. })
    }

    /// The nodes that can fence the target, or why none can.
    fn fenceable_by(&mut self, target: &NodeName) {
        let fenceability = self.context.cluster.fenceability(target, &[]);
        let line = match &fenceability {
            Fenceability::Disabled => Line::of(Tone::Bad, "no node: fencing disabled"),
            Fenceability::Unknown => Line::of(Tone::Warn, "unknown: no node was asked for its devices"),
            Fenceability::Impossible(FenceObstacle::Refuted(_)) => {
                Line::of(Tone::Bad, "no node: its device is refuted")
            }
            Fenceability::Impossible(_) => Line::of(Tone::Bad, "no node: if it fails now, its resources stay down"),
            Fenceability::Possible { users, .. } if users.is_empty() => Line::of(Tone::Good, "its own watchdog"),
            Fenceability::Possible { users, .. } if self.status.failed_fencing(target).is_some() => {
                Line::of(Tone::Warn, format!("{}, but the last attempt failed", list(users)))
            }
            Fenceability::Possible { users, has_watchdog } => {
                Line::of(Tone::Good, list(users)).then(if *has_watchdog { "; its own watchdog" } else { "" })
            }
        };
        self.page.field("fenceable by", line);
        if let Fenceability::Impossible(obstacle) = fenceability {
            self.page.field("cause", Line::plain(obstacle.description(target)));
            self.page.fix(4, &[self.context.cluster.render(&obstacle.fix(target)).into()]);
        }
    }

    fn node(&mut self, target: &NodeName) {
        self.page.heading(target.as_str());
        let (peers, levels) = (self.peers(target), self.setup.fence_methods(target));
        self.fenceable_by(target);
        self.history(target);
        for index in self.setup.broken_levels(target) {
            self.page
                .field(&format!("level {index}"), Line::of(Tone::Bad, "names a device that cannot fence this node"));
        }
        for (level, device) in
            levels.iter().flat_map(|(level, devices)| devices.iter().map(move |device| (level, device)))
        {
            let (tone, remark) = match &device.targets {
                _ if device.is_disabled => (Tone::Bad, ", disabled"),
                _ if !peers.is_empty() && !peers.iter().any(|user| device.serves(user)) => {
                    (Tone::Bad, ", banned from the other nodes")
                }
                None => (Tone::Warn, ", only if the device lists this node"),
                Some(_) => (Tone::Plain, ""),
            };
            let label = level.map_or_else(|| "device".to_owned(), |level| format!("level {level}"));
            self.page.field(&label, Line::plain(format!("{} ({})", device.id, device.agent)).and(tone, remark));
            self.evidence(device, target);
            for user in peers.iter().filter(|user| device.serves(user)) {
                let (tone, result) = self.check(device, user);
                self.page.field("  last check", Line::of(tone, format!("from {user}: {result}")));
            }
        }
    }

    /// Whether the device was seen to switch the node.
    fn evidence(&mut self, device: &FenceDevice, target: &NodeName) {
        let Some(device) = self.context.cluster.device_state(&device.id, target) else { return };
        let line = match device.state {
            DeviceState::Verified if device.is_sound() => Line::of(Tone::Good, device.state.word()),
            DeviceState::Verified => Line::of(Tone::Warn, format!("verified, but {}", device.description())),
            DeviceState::NotVerified => Line::of(Tone::Warn, device.description()),
            DeviceState::Refuted(_) => Line::of(Tone::Bad, device.description()),
        };
        self.page.field("  state", line);
        if device.state == DeviceState::NotVerified {
            self.page.fix(4, &[self.context.cluster.render(&device.fix()).into()]);
        }
    }

    fn history(&mut self, target: &NodeName) {
        let mut events = self.status.fencing.iter().flatten();
        let last = events.find(|event| event.target == *target && event.has_fenced());
        let line = match last {
            _ if self.status.fencing.is_none() => Line::of(Tone::Warn, "unknown"),
            None => Line::of(Tone::Dim, "none in the fence history"),
            Some(event) => {
                let when = event
                    .completed_epoch
                    .map(|at| moment(Stamp::from_secs(at), self.context.now, self.context.utc_offset_s));
                Line::plain(format!("{}, {}", event.description(), when.as_deref().unwrap_or("time unknown")))
            }
        };
        self.page.field("last success", line);
        if let Some(failed) = self.status.failed_fencing(target) {
            self.page.field("last attempt", Line::of(Tone::Bad, failed.description().as_str()));
            let fix = fix!["find the cause: ", argv!["stonith_admin", "--history", target, "--verbose"]];
            self.page.fix(4, &[self.context.cluster.render(&fix).into()]);
        }
    }

    /// The last check of a device from a node: hatui's own, else Pacemaker's monitor, which has no time.
    fn check(&self, device: &FenceDevice, user: &NodeName) -> (Tone, String) {
        let (board, key) = (self.app.session.fencing_board(), (device.id.clone(), user.clone()));
        let runs = self.status.primitives().any(|primitive| {
            primitive.id == device.id && primitive.on.contains(user) && primitive.failed != Some(true)
        });
        let has_failed = self.status.has_device_failed(&device.id, user);
        match board.checked.get(&key).map(|(at, result)| (self.context.time(*at), result)) {
            _ if board.is_checking(&key) => (Tone::Dim, "running".to_owned()),
            Some((at, Ok(()))) if has_failed => (Tone::Warn, format!("ok at {at}, but failed in Pacemaker")),
            Some((at, Ok(()))) => (Tone::Good, format!("ok at {at}")),
            Some((at, Err(CheckFailure::Denied(why)))) => (Tone::Warn, format!("not permitted at {at}: {why}")),
            Some((at, Err(CheckFailure::Device(why)))) => (Tone::Bad, format!("failed at {at}: {why}")),
            None if has_failed => (Tone::Bad, "failed in Pacemaker".to_owned()),
            None if runs && self.status.monitored.contains(&key) => (Tone::Good, "last monitor ok".to_owned()),
            None => (Tone::Dim, "none (press r)".to_owned()),
        }
    }
}
