//! `docs/start/first-cluster.md`: its keys are pressed in the demo, and its picture of the review is the screen.
//! `HATUI_BLESS=1` writes that again.

use std::path::{Path, PathBuf};

use hatui::runtime::WizardEnding;
use hatui_app::text::Key;
use hatui_ui::wizard::WizardPage;

use super::demo::DemoSession;

fn path() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/start/first-cluster.md")
}

/// Compares the screen with the picture of this name.
fn assert_picture(name: &str, session: &DemoSession) {
    let mut page = std::fs::read_to_string(path()).unwrap();
    let marker = format!("<!-- wizard: {name} -->\n```text\n");
    let start = page.find(&marker).unwrap() + marker.len();
    let picture = start..start + page[start..].find("```").unwrap();
    let screen = format!("{}\n", session.screen().trim_end());
    if std::env::var_os("HATUI_BLESS").is_some() {
        page.replace_range(picture, &screen);
        return std::fs::write(path(), page).unwrap();
    }
    let is_same = page[picture] == screen;
    assert!(is_same, "the picture `{name}` is old: HATUI_BLESS=1 cargo test --test it wizard::tutorial\n{screen}");
}

async fn build_with_the_defaults() {
    let mut session = DemoSession::start();
    session.go_to(WizardPage::Machines).await;
    session.keys(" ");
    session.assert_shows("debian-12-genericcloud-amd64.qcow2");
    session.keys("\n");

    session.go_to(WizardPage::Review).await;
    session.wait_for("Type yes to start").await;
    assert_picture("review", &session);

    session.keys("yes\n");
    session.wait_for("Testing the failover").await;
    session.assert_service_runs();
    session.wait_for("(Primary)").await;
    session.wait_for("is OFFLINE").await;

    session.wait_for("The cluster is ready").await;
    session.assert_shows("failover proved");
    assert_eq!(session.key(Key::Enter), Some(WizardEnding::Monitor));
}

async fn build_the_classic_tutorial() {
    let mut session = DemoSession::start();
    session.go_to(WizardPage::Machines).await;
    session.keys(" ubuntu\n");
    session.go_to(WizardPage::Storage).await;
    session.keys("\t\t\t git\n\n");
    session.assert_shows("▸ Patch server ○ no ○ yes");
    session.keys("y");
    session.assert_shows("spaas.drbd.io");

    session.go_to(WizardPage::Review).await;
    session.wait_for("Type yes to start").await;
    session.keys("yes\n");
    session.wait_for("build DRBD").await;
    session.wait_for("Testing the failover").await;
    session.assert_service_runs();
    session.wait_for("The cluster is ready").await;
}

#[tokio::test(start_paused = true)]
async fn keys_of_the_manual_build_a_cluster() {
    build_with_the_defaults().await;
    build_the_classic_tutorial().await;
}
