//! The fencing board: the configuration of fencing, and checks of each device from each node that may use it.

use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::Arc;

use super::parameters::{ConfigQuery, refresh};
use crate::action::{FenceAction, Intent, native};
use crate::app::context::AppContext;
use crate::app::runs::CommandResult;
use crate::app::{App, Key, NodeJob, Offer, Overlay};
use crate::model::{Configuration, Feed, FenceSetup, NodeKind, NodeName, ResourceId, Text};
use crate::observe::{is_denied, read_configuration, sudo_refused};
use crate::wire::{RunId, Stamp};

/// The timeout of a check.
const CHECK_TIMEOUT: Duration = Duration::from_mins(1);

/// A device, and the node that uses it.
type DeviceOnNode = (ResourceId, NodeName);

/// Why a check failed.
#[derive(Debug)]
pub(in crate::app) enum CheckFailure {
    /// The user may not run the check: the device may still work.
    Denied(Text),
    Device(Text),
}

/// What the board shows besides the cluster status.
#[derive(Debug, Default)]
pub(in crate::app) struct FencingQuery {
    setup: Option<ConfigQuery<Arc<Configuration>>>,
    /// The checks that are still to run. One runs at a time: many devices allow only one login.
    waiting: Vec<DeviceOnNode>,
    running: Option<(RunId, DeviceOnNode)>,
    /// When the last check of each device and node ended, and why it failed.
    pub(in crate::app) checked: BTreeMap<DeviceOnNode, (Stamp, Result<(), CheckFailure>)>,
}

impl FencingQuery {
    /// The configuration, or why it is unknown; `None`: not read yet.
    pub(in crate::app) fn setup(&self) -> Option<Result<&FenceSetup, &Text>> {
        Some(self.setup.as_ref()?.result.as_ref()?.as_ref().map(|configuration| &configuration.fencing))
    }

    /// Whether the configuration is being read.
    pub(super) fn is_reading(&self) -> bool {
        self.setup.as_ref().is_some_and(|query| query.is_running)
    }

    /// Keeps the configuration current while the board is open, or if `is_wanted`. One that is not kept current is dropped.
    pub(super) fn poll_configuration(&mut self, is_wanted: bool, context: &mut AppContext) {
        let was_denied = self.setup().is_some_and(|setup| setup.is_err_and(|why| is_denied(why.as_bytes())));
        if is_open(context) || (is_wanted && !was_denied) {
            refresh(&mut self.setup, native::whole_cib, context);
        } else if !was_denied && self.setup.take_if(|query| query.is_outdated(context)).is_some() {
            self.publish(context);
        }
    }

    /// Passes the configuration and the failed checks to the model.
    fn publish(&self, context: &mut AppContext) {
        let readiness = context.cluster.readiness_mut();
        readiness.configuration = self.setup.as_ref().and_then(|query| query.result.clone()?.ok());
        let failed = self.checked.iter().filter(|(_, (_, result))| matches!(result, Err(CheckFailure::Device(_))));
        readiness.failed_checks = failed.map(|(key, _)| key.clone()).collect();
    }

    /// Whether a check runs or waits.
    pub(in crate::app) fn is_checking(&self, key: &DeviceOnNode) -> bool {
        self.waiting.contains(key) || self.running.as_ref().is_some_and(|(_, running)| running == key)
    }

    /// Starts the next check. Closing the board cancels the waiting checks.
    pub(super) fn poll(&mut self, context: &mut AppContext) {
        if !is_open(context) {
            return self.waiting.clear();
        }
        while self.running.is_none()
            && let Some(check) = self.waiting.pop()
        {
            let mut views = context.cluster.views().iter();
            let found =
                views.find(|(_, view)| view.name() == Some(&check.1) && view.is_fresh(Feed::Pacemaker, context.now));
            if let Some(key) = found.map(|(key, _)| key.clone()) {
                self.running =
                    Some((context.run_query(key, NodeJob::Ask(native::check_device(&check.0)), CHECK_TIMEOUT), check));
            }
        }
    }

    /// Handles the end of a command. Returns whether it was one of these.
    pub(super) fn on_run_ended(&mut self, run: RunId, output: &CommandResult, context: &mut AppContext) -> bool {
        let read = |output: &[u8]| read_configuration(output).map(Arc::new);
        if self.setup.as_mut().is_some_and(|setup| setup.on_run_ended(run, output, read)) {
            // The devices may have other parameters now.
            self.checked.retain(|_, (_, result)| result.is_err());
        } else if let Some((_, key)) = self.running.take_if(|(own, _)| *own == run) {
            // The agent's own "permission denied" is a wrong password.
            let failure = if sudo_refused(&output.stderr) { CheckFailure::Denied } else { CheckFailure::Device };
            let result = if output.exit.success() { Ok(()) } else { Err(failure(Text::from(output.error_message()))) };
            self.checked.insert(key, (context.now, result));
        } else {
            return false;
        }
        self.publish(context);
        true
    }
}

fn is_open(context: &AppContext) -> bool {
    matches!(context.screen.overlays.last(), Some(Overlay::Fencing { .. }))
}

impl App {
    pub(in crate::app) fn fencing_board(&self) -> &FencingQuery {
        &self.queries.fencing
    }

    /// The nodes that can use fence devices.
    pub(in crate::app) fn fencers(&self) -> Vec<&NodeName> {
        let members = self.cluster().state().status.iter().flat_map(|status| &status.members);
        members.filter(|member| member.kind == NodeKind::Member).map(|member| &member.name).collect()
    }

    pub(in crate::app) fn open_fencing(&mut self) {
        self.context.screen.open(Overlay::Fencing { scroll: 0 });
        self.queries.fencing.poll_configuration(true, &mut self.context);
    }

    /// Handles a key on the board; `false`: it has its usual meaning.
    pub(in crate::app) fn press_fencing(&mut self, key: Key) -> bool {
        let nodes = self.fencers();
        match (key, self.fencing_board().setup()) {
            (Key::Char('r'), Some(Ok(setup))) => {
                let mut all = std::collections::BTreeSet::new();
                for target in &nodes {
                    for device in setup.fence_methods(target).into_iter().flat_map(|(_, devices)| devices) {
                        let users = nodes.iter().filter(|user| *user != target && device.serves(user));
                        all.extend(users.map(|user| (device.id.clone(), (*user).clone())));
                    }
                }
                self.queries.fencing.waiting = all.into_iter().rev().collect();
                self.queries.fencing.poll(&mut self.context);
            }
            (Key::Char('F'), _) => {
                let drill = |node: &NodeName| Offer {
                    intent: Intent::Fence(node.clone(), FenceAction::Reboot),
                    words: format!("reboot {node}"),
                    doc: "a real fencing, after its preview".to_owned(),
                };
                let offers = nodes.into_iter().map(drill).collect();
                self.context.screen.open(Overlay::Choose { title: "fencing drill".to_owned(), offers, chosen: 0 });
            }
            _ => return false,
        }
        true
    }
}
