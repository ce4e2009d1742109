//! Rolling maintenance, controlled by keys, in a cluster that follows each change.

use std::sync::Arc;

use hatui_action::sequence::rolling::by_hand::{Rolling, RollingNodeState, RollingPhase};
use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::app::screen::Overlay;
use hatui_app::session::effect::Effect;
use hatui_app::session::{ClusterEvent, ClusterKind};
use hatui_app::text::Key;
use hatui_base::wire::Stamp;
use hatui_model::model::reports::observation::Observed;
use hatui_model::model::{Item, PacemakerStatus};

use super::stub_scheduler::{answer_all, preview_run};
use crate::support::situations::{Situation, named};

const THREE: &str = "three nodes, healthy";

fn press(app: &mut App, key: Key) -> Vec<Effect> {
    let now = app.session.now();
    app.handle(Event::ScriptedKey(key), now)
}

fn type_command(app: &mut App, command: &str) -> Vec<Effect> {
    press(app, Key::Char(':'));
    for c in command.chars() {
        press(app, Key::Char(c));
    }
    press(app, Key::Enter)
}

fn phase(app: &App) -> &RollingPhase {
    app.rolling().expect("a maintenance").phase()
}

/// A cluster that can be changed, and the app.
struct Fixture {
    situation: Situation,
    app: App,
}

impl Fixture {
    fn new(start: &str) -> Self {
        let situation = named(start);
        let app = situation.app();
        Self { situation, app }
    }

    /// Changes the status that the nodes report. Questions are answered at once.
    fn change_status(&mut self, change: impl Fn(&mut PacemakerStatus)) {
        let mut status = (**self.situation.cluster.state().status.as_ref().expect("a status")).clone();
        change(&mut status);
        self.observe([Observed::Pacemaker(Arc::new(status))]);
    }

    fn observe(&mut self, observed: impl IntoIterator<Item = Observed>) {
        // The clock never goes back, and all nodes keep reporting.
        self.situation.now = self.situation.now.max(self.app.session.now());
        let beats = hatui_model::model::Feed::ALL.map(Observed::Beat);
        let names: Vec<String> = self.situation.cluster.views().keys().map(ToString::to_string).collect();
        for observed in beats.into_iter().chain(observed) {
            for name in &names {
                self.situation.observe(name, [observed.clone()]);
            }
        }
        // The app gets the new state as well.
        let app = std::mem::replace(&mut self.app, App::new(ClusterKind::Real, None, &[], Stamp::default()));
        self.app = app.with_cluster(self.situation.cluster.clone());
        self.tick();
    }

    fn tick(&mut self) {
        let now = self.app.session.now();
        let effects = self.app.handle(ClusterEvent::Tick, now);
        if preview_run(&effects).is_some() {
            answer_all(&mut self.app, effects);
        }
    }
}

fn standby(status: &mut PacemakerStatus, node: &str, on: bool) {
    for member in status.members.iter_mut().filter(|member| member.name.as_str() == node) {
        member.standby = Some(on);
    }
}

fn evacuate(status: &mut PacemakerStatus, node: &str) {
    let stop = |primitive: &mut hatui_model::model::Primitive| primitive.on.retain(|on| on.as_str() != node);
    for item in &mut status.resources {
        match item {
            Item::Primitive(primitive) => stop(primitive),
            Item::Group(group) => group.members.iter_mut().for_each(stop),
            Item::Clone(set) => {
                for instance in &mut set.instances {
                    if let Item::Primitive(primitive) = instance {
                        stop(primitive);
                    }
                }
            }
            Item::Bundle(_) => {}
        }
    }
}

#[test]
fn nodes_are_maintained_in_turn_with_dc_last() {
    let mut fixture = Fixture::new(THREE);
    let before = (**fixture.situation.cluster.state().status.as_ref().unwrap()).clone();
    let effects = type_command(&mut fixture.app, "rolling");
    assert_eq!(*phase(&fixture.app), RollingPhase::Checking);
    let queries = answer_all(&mut fixture.app, effects);
    assert!(queries[1].contains(&"standby".to_owned()), "{queries:?}");
    let order: Vec<&str> = fixture.app.rolling().unwrap().stops().iter().map(|stop| stop.node.as_str()).collect();
    assert_eq!(order, ["ha-node-2", "ha-node-3", "ha-node-1"], "ha-node-1 is the DC");
    assert!(matches!(phase(&fixture.app), RollingPhase::Ready(_)));
    for node in ["ha-node-2", "ha-node-3", "ha-node-1"] {
        assert!(matches!(phase(&fixture.app), RollingPhase::Ready(_)), "{node}: {:?}", phase(&fixture.app));
        // Enter starts a normal action: plan, preview, confirmation.
        let effects = press(&mut fixture.app, Key::Enter);
        assert!(matches!(fixture.app.screen().overlays.last(), Some(Overlay::Action { .. })));
        let (_, args) = preview_run(&effects).expect("a preview");
        assert!(args.contains(&node.to_owned()), "{args:?}");
        assert_eq!(*phase(&fixture.app), RollingPhase::Leaving);
        // A standby by someone else counts too: the state of the cluster decides.
        fixture.change_status(|status| standby(status, node, true));
        assert_eq!(*phase(&fixture.app), RollingPhase::Leaving, "not idle yet");
        fixture.change_status(|status| evacuate(status, node));
        assert_eq!(*phase(&fixture.app), RollingPhase::Work);
        press(&mut fixture.app, Key::Esc);
        // The page was closed and opened again.
        press(&mut fixture.app, Key::Esc);
        type_command(&mut fixture.app, "rolling");
        assert_eq!(*phase(&fixture.app), RollingPhase::Work);
        // The standby can end only after the node is a member again.
        fixture.change_status(|status| {
            status.members.iter_mut().filter(|member| member.name.as_str() == node).for_each(|member| {
                member.online = Some(false);
            });
        });
        press(&mut fixture.app, Key::Enter);
        assert_eq!(*phase(&fixture.app), RollingPhase::Work);
        assert!(fixture.app.screen().notice.as_ref().is_some_and(|args| args.contains("back in the cluster")));
        fixture.change_status(|status| {
            status.members.iter_mut().filter(|member| member.name.as_str() == node).for_each(|member| {
                member.online = Some(true);
            });
        });
        press(&mut fixture.app, Key::Enter);
        assert_eq!(*phase(&fixture.app), RollingPhase::Returning);
        fixture.change_status(|status| *status = before.clone());
        press(&mut fixture.app, Key::Esc);
        fixture.tick();
    }
    assert_eq!(*phase(&fixture.app), RollingPhase::Done);
    assert!(fixture.app.rolling().unwrap().stops().iter().all(|stop| stop.state == RollingNodeState::Done));
}

#[test]
fn resources_that_stay_on_a_node_are_shown_with_the_reason() {
    let mut fixture = Fixture::new(THREE);
    let effects = type_command(&mut fixture.app, "rolling");
    answer_all(&mut fixture.app, effects);
    press(&mut fixture.app, Key::Enter);
    press(&mut fixture.app, Key::Esc);
    let first = |status: &mut PacemakerStatus, change: &dyn Fn(&mut hatui_model::model::Primitive)| {
        let fence = status.resources.iter_mut().find_map(|item| match item {
            Item::Primitive(primitive) if primitive.on.iter().any(|on| on.as_str() == "ha-node-2") => Some(primitive),
            _ => None,
        });
        change(fence.expect("a resource there"));
    };
    fixture.change_status(|status| {
        standby(status, "ha-node-2", true);
        first(status, &|one| one.blocked = Some(true));
    });
    assert_eq!(*phase(&fixture.app), RollingPhase::Leaving);
    let text = page_text(&fixture.app);
    assert!(text.contains("still running: blocked"), "{text}");
    // Unmanaged resources are no reason to wait, and are shown while the operator works there.
    fixture.change_status(|status| {
        let kept = status.resources.clone();
        evacuate(status, "ha-node-2");
        for (item, before) in status.resources.iter_mut().zip(kept) {
            if matches!(&before, Item::Primitive(one) if one.blocked == Some(true)) {
                *item = before;
            }
        }
        first(status, &|one| {
            one.blocked = None;
            one.managed = Some(false);
        });
    });
    assert_eq!(*phase(&fixture.app), RollingPhase::Work);
    let text = page_text(&fixture.app);
    assert!(text.contains("still running: unmanaged"), "{text}");
}

/// The text of the page.
fn page_text(app: &App) -> String {
    let page = hatui_app::app::pages::page(app, &Overlay::Rolling { scroll: 0 }, 100).expect("a page");
    let text = |line: &hatui_app::text::Line| line.0.iter().map(|(_, text)| text.as_str()).collect::<String>() + "\n";
    page.lines.iter().map(text).collect()
}

#[test]
fn an_action_that_is_not_confirmed_leads_back_to_the_check() {
    let mut fixture = Fixture::new(THREE);
    let effects = type_command(&mut fixture.app, "rolling");
    answer_all(&mut fixture.app, effects);
    press(&mut fixture.app, Key::Enter);
    press(&mut fixture.app, Key::Esc);
    assert!(matches!(fixture.app.screen().overlays.last(), Some(Overlay::Rolling { .. })));
    fixture.tick();
    assert!(matches!(phase(&fixture.app), RollingPhase::Ready(_)), "asked again: {:?}", phase(&fixture.app));
}

#[test]
fn the_sequence_continues_after_a_standby_by_someone_else() {
    let mut fixture = Fixture::new(THREE);
    let effects = type_command(&mut fixture.app, "rolling");
    answer_all(&mut fixture.app, effects);
    assert!(matches!(phase(&fixture.app), RollingPhase::Ready(_)), "{:?}", phase(&fixture.app));
    fixture.change_status(|status| standby(status, "ha-node-2", true));
    assert_eq!(*phase(&fixture.app), RollingPhase::Leaving);
    press(&mut fixture.app, Key::Char('n'));
    let notice = fixture.app.screen().notice.clone().unwrap_or_default();
    assert!(notice.contains("already in standby"), "a node in standby cannot be skipped: {notice}");
}

#[test]
fn an_unsafe_node_can_be_skipped_or_checked_again() {
    let mut fixture = Fixture::new("a resync with the time");
    let effects = type_command(&mut fixture.app, "rolling");
    answer_all(&mut fixture.app, effects);
    // ha-node-2 is the target: allowed with a warning. ha-node-1 is the source: not allowed.
    let first = fixture.app.rolling().unwrap().node().unwrap().clone();
    if matches!(phase(&fixture.app), RollingPhase::Ready(_)) {
        let effects = press(&mut fixture.app, Key::Char('n'));
        answer_all(&mut fixture.app, effects);
    }
    assert_ne!(fixture.app.rolling().unwrap().node(), Some(&first));
    assert!(matches!(phase(&fixture.app), RollingPhase::Held(_)), "{:?}", phase(&fixture.app));
    let effects = press(&mut fixture.app, Key::Enter);
    assert!(preview_run(&effects).is_some(), "asked again, nothing planned");
    answer_all(&mut fixture.app, effects);
    assert!(matches!(phase(&fixture.app), RollingPhase::Held(_)));
    press(&mut fixture.app, Key::Char('n'));
    assert_eq!(*phase(&fixture.app), RollingPhase::Done);
}

#[test]
fn after_a_cancel_a_node_in_standby_is_shown_and_can_be_brought_online() {
    let mut fixture = Fixture::new(THREE);
    let effects = type_command(&mut fixture.app, "rolling");
    answer_all(&mut fixture.app, effects);
    press(&mut fixture.app, Key::Enter);
    fixture.change_status(|status| standby(status, "ha-node-2", true));
    fixture.change_status(|status| evacuate(status, "ha-node-2"));
    press(&mut fixture.app, Key::Esc);
    assert_eq!(*phase(&fixture.app), RollingPhase::Work);
    press(&mut fixture.app, Key::Char('x'));
    assert_eq!(*phase(&fixture.app), RollingPhase::Aborted(Some("ha-node-2".into())));
    let effects = press(&mut fixture.app, Key::Enter);
    assert!(preview_run(&effects).is_some(), "the end of the standby is planned");
    fixture.change_status(|status| standby(status, "ha-node-2", false));
    assert_eq!(*phase(&fixture.app), RollingPhase::Aborted(None));
    assert!(fixture.app.rolling().is_some_and(Rolling::is_over));
}

#[test]
fn quitting_asks_again_while_a_node_is_in_standby() {
    let mut fixture = Fixture::new(THREE);
    let effects = type_command(&mut fixture.app, "rolling");
    answer_all(&mut fixture.app, effects);
    fixture.change_status(|status| standby(status, "ha-node-2", true));
    press(&mut fixture.app, Key::Esc);
    let effects = press(&mut fixture.app, Key::Char('q'));
    let notice = fixture.app.screen().notice.clone().unwrap_or_default();
    assert!(!effects.contains(&Effect::Quit) && notice.contains("ha-node-2 stays in standby"), "{effects:?}, {notice}");
    assert!(press(&mut fixture.app, Key::Char('q')).contains(&Effect::Quit));
}

#[test]
fn the_matrix_is_asked_again_after_a_change_of_the_cluster() {
    let mut fixture = Fixture::new(THREE);
    let effects = press(&mut fixture.app, Key::Char('W'));
    answer_all(&mut fixture.app, effects);
    press(&mut fixture.app, Key::Esc);
    fixture.change_status(|status| standby(status, "ha-node-2", true));
    let effects = press(&mut fixture.app, Key::Char('W'));
    assert!(preview_run(&effects).is_some(), "{effects:?}");
}

#[test]
fn a_node_counts_as_healthy_only_with_up_to_date_copies() {
    let mut fixture = Fixture::new("two nodes with DRBD 9, healthy");
    let effects = type_command(&mut fixture.app, "rolling");
    answer_all(&mut fixture.app, effects);
    press(&mut fixture.app, Key::Enter);
    fixture.change_status(|status| standby(status, "ha-node-2", true));
    fixture.change_status(|status| evacuate(status, "ha-node-2"));
    assert_eq!(*phase(&fixture.app), RollingPhase::Work);
    // The node is back, but the resync is still running.
    let resync = named("a resync with the time");
    let status = resync.cluster.state().status.clone().unwrap();
    fixture.situation = resync;
    fixture.observe([Observed::Pacemaker(status)]);
    let RollingPhase::Settling(missing) = phase(&fixture.app) else { panic!("{:?}", phase(&fixture.app)) };
    assert!(missing.iter().any(|reason| reason.contains("store on ha-node-2 is Inconsistent")), "{missing:?}");
    fixture.situation = named("two nodes with DRBD 9, healthy");
    let status = fixture.situation.cluster.state().status.clone().unwrap();
    fixture.observe([Observed::Pacemaker(status)]);
    assert_eq!(
        fixture.app.rolling().unwrap().node().unwrap().as_str(),
        "ha-node-1",
        "the next: {:?}",
        phase(&fixture.app)
    );
}

#[test]
fn rolling_maintenance_is_not_available_in_read_only_mode() {
    let situation = named(THREE);
    let mut app = situation.app().read_only(true);
    press(&mut app, Key::Char('R'));
    assert!(app.rolling().is_none() && app.screen().notice.is_some());
    // Questions change nothing.
    let effects = press(&mut app, Key::Char('W'));
    assert!(preview_run(&effects).is_some());
}
