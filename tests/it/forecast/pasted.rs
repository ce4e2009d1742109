//! Previews of pasted blocks.

use std::time::Duration;

use hatui_app::app::event::Event;
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use serde_json::json;

use super::{MINUTE, Pair, WITH_FENCING};
use crate::support::key_session::stage;

impl Pair {
    async fn preview_of_block(&mut self, lines: &[&str]) -> String {
        self.0.press(&[Key::Esc]);
        self.0.pass(Duration::from_secs(1)).await;
        self.0.handle(Event::Paste(lines.join("\n")));
        self.0.pass(Duration::from_secs(3)).await;
        self.0.until("the preview", MINUTE, |app| matches!(stage(app), Some(Stage::Ready { .. }))).await;
        self.page()
    }
}

#[tokio::test(start_paused = true)]
async fn block_that_interrupts_a_service_despite_its_maintenance_needs_the_name() {
    const RESTARTS: &str = "pcs resource update web-ip ip=10.10.0.101";
    const HARMLESS: &str = "pcs resource meta web resource-stickiness=77";
    const ON: &str = "pcs property set maintenance-mode=true";
    const OFF: &str = "pcs property set maintenance-mode=false";
    for (lines, expected) in [
        (&[ON, RESTARTS, OFF][..], json!(["no-maintenance"])),
        (&[ON, RESTARTS, "pcs property unset maintenance-mode"], json!(["no-maintenance"])),
        (
            &["pcs resource meta web is-managed=false", RESTARTS, "pcs resource meta web is-managed=true"],
            json!(["no-maintenance"]),
        ),
        (&[ON, HARMLESS, OFF], json!([])),
        (&[HARMLESS, RESTARTS], json!([])),
    ] {
        let mut pair = Pair::start(WITH_FENCING).await;
        let page = pair.preview_of_block(lines).await;
        assert_eq!(pair.json()["consequences"], expected, "{page}");
    }
}
