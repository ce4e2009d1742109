//! The stop of a restart or a deletion ends by itself where its preview says so, and only there.

use std::time::Duration;

use hatui::runtime::state::StateDir;
use hatui_app::app::event::Event;
use hatui_app::session::actions::Stage;
use hatui_sim::Scenario;

use super::{DELETION, RESTART, STOP_LIFETIME, TWO_NODES, dialog, type_command};
use crate::support::key_session::{Session, stage};

const PROMISE: &str = "starts again by itself after 15 s";

async fn with_recheck_interval(interval: &str) -> Session {
    let option = r#"<nvpair id="cib-bootstrap-options-stonith-enabled""#;
    let own = format!(r#"<nvpair id="recheck" name="cluster-recheck-interval" value="{interval}"/>{option}"#);
    Session::start_in(&Scenario::from_toml(&TWO_NODES.replace(option, &own)).unwrap(), |_| ()).await
}

struct Preview {
    remarks: String,
    /// What `--yes` prints.
    warnings: String,
}

async fn preview(session: &mut Session, command: &str) -> Preview {
    session.handle(Event::Resize { columns: 200, rows: 80 });
    type_command(session, command);
    session.until("the preview", Duration::from_mins(1), |app| matches!(stage(app), Some(Stage::Ready { .. }))).await;
    let remarks = &stage(&session.app).and_then(Stage::plan).unwrap().remarks;
    let warnings = hatui_ui::report::warning_lines(&session.app.session);
    Preview {
        remarks: remarks.iter().map(|remark| remark.text.as_str()).collect(),
        warnings: warnings.iter().map(hatui_app::text::Line::text).collect(),
    }
}

/// Whether the service is back after hatui was killed during the stop.
async fn returns_by_itself(mut session: Session, command: &str) -> bool {
    session.confirm(command).await;
    while session.demo.with_sim(|sim| sim.answers_client()) {
        session.pass(Duration::from_millis(100)).await;
    }
    let session = session.kill_and_restart(StateDir::nowhere());
    tokio::time::sleep(STOP_LIFETIME + Duration::from_secs(5)).await;
    session.demo.with_sim(|sim| sim.answers_client())
}

#[tokio::test(start_paused = true)]
async fn end_is_promised_if_and_only_if_the_cluster_honours_it() {
    for command in [RESTART, DELETION] {
        for (interval, is_honoured) in [("15min", true), ("0", false)] {
            let mut session = with_recheck_interval(interval).await;
            let Preview { remarks, warnings } = preview(&mut session, command).await;
            assert_eq!(remarks.contains(PROMISE), is_honoured, "{command}: {remarks}");
            assert_eq!(warnings.contains("if hatui is cut off"), !is_honoured, "{command}: {warnings}");
            assert_eq!(returns_by_itself(session, command).await, is_honoured, "{command}, {interval}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn stop_without_a_timely_end_is_a_warning() {
    let old = Scenario::from_toml(&TWO_NODES.replace("2.1.5-a3f44794f94", "2.0.1-9e909a5bdd")).unwrap();
    let sessions = [
        (Session::start_in(&old, |_| ()).await, "older than 2.0.3"),
        (Session::start_with_sudo("two-nodes").await, "the sudo rules allow no timed stop"),
    ];
    for (mut session, reason) in sessions {
        let Preview { remarks, warnings } = preview(&mut session, RESTART).await;
        assert!(warnings.contains(reason) && !remarks.contains(PROMISE), "{warnings}");
    }
}

#[tokio::test(start_paused = true)]
async fn deletion_after_renewed_stops_is_made_and_can_be_undone() {
    let mut session = Session::start("two-nodes").await;
    let folder = hatui_test_harness::TempFolder::new("renewed-deletion");
    session.state = StateDir::within(&folder.join(""), "operator", "desk").unwrap();
    session.demo.with_sim(|sim| sim.slow_down_operation("web-app", "stop", Duration::from_secs(18)));
    for (command, is_configured) in [(DELETION, false), ("undo", true)] {
        preview(&mut session, command).await;
        session.run_until_verdict(command).await;
        let result = dialog(&session.app);
        assert!(result.contains(": done in"), "{result}");
        assert_eq!(session.demo.with_sim(|sim| sim.is_configured(0, "web-ip")), is_configured);
        session.press(&[hatui_app::text::Key::Esc]);
    }
}
