//! Waits for the first complete data of all nodes, for commands without a screen.

use core::time::Duration;

use tokio::sync::mpsc;
use tokio::time::{Instant, timeout_at};

use super::clock::{Clock, instant};
use super::effects::dispatch;
use crate::app::{App, Effect, Event};
use crate::model::{Contact, DrbdMode, Feed, View};

/// The longest wait for other data after every node has sent its status.
const EXTRA_WAIT: Duration = Duration::from_millis(1500);

/// Processes events until the data is complete or `wait` is over. `perform` runs the effects.
pub async fn gather(
    app: &mut App,
    events: &mut mpsc::Receiver<Event>,
    clock: Clock,
    wait: Duration,
    mut perform: impl FnMut(Effect) -> Option<Event>,
) {
    let deadline = instant() + wait;
    let mut status_since: Option<Instant> = None;
    loop {
        if app.live().views().values().all(is_complete) {
            break;
        }
        if app.live().views().values().all(has_status) {
            // Its status is the last that a recorded state sends.
            if app.live().is_recorded() {
                break;
            }
            let since = *status_since.get_or_insert_with(instant);
            if since.elapsed() > EXTRA_WAIT {
                break;
            }
        }
        let next = status_since.map_or(deadline, |since| deadline.min(since + EXTRA_WAIT + Duration::from_millis(1)));
        match timeout_at(next, events.recv()).await {
            Ok(Some(event)) => dispatch(app, event, clock, &mut perform),
            Ok(None) => break,
            Err(_) if instant() >= deadline => break,
            Err(_) => {}
        }
    }
}

/// Whether there is no connection to the node, and none is being opened.
fn is_disconnected(view: &View) -> bool {
    matches!(view.contact.value, Contact::Refused(_) | Contact::Lost { .. } | Contact::NotMonitored)
}

fn has_status(view: &View) -> bool {
    is_disconnected(view) || view.pacemaker.is_some() || delegates_status(view)
}

/// Whether another node of its partition sends the status instead (large clusters).
fn delegates_status(view: &View) -> bool {
    view.headers_only && view.cib.is_some()
}

/// Whether each watcher has sent the last frame of its first round: the clock for Corosync, the node attributes for Pacemaker.
pub(super) fn is_complete(view: &View) -> bool {
    let fails = |feed: Feed| view.failing.keys().any(|(failing, _)| *failing == feed) || view.ended.contains_key(&feed);
    let corosync = view.clock_ahead_ms.is_some() || view.ended.contains_key(&Feed::Corosync);
    let drbd = match view.drbd_mode {
        None => fails(Feed::Drbd),
        Some(DrbdMode::Absent) => true,
        Some(DrbdMode::Events | DrbdMode::Polled) => view.drbd.is_some() || fails(Feed::Drbd),
    };
    let configuration =
        view.node_attributes.is_some() || view.pacemaker.as_ref().is_some_and(|report| report.value.is_err());
    is_disconnected(view)
        || (corosync && drbd && (delegates_status(view) || (view.pacemaker.is_some() && configuration)))
}
