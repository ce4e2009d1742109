//! The wizard of `hatui provision complete`, on the simulated cluster of the classic tutorial.

use hatui::runtime::{Clock, EffectRunner, WizardEnding};
use hatui_app::text::Key;
use hatui_ui::wizard::{DEMO_SPEED, WizardPage};

use super::NOW;
use super::demo::DemoSession;
use crate::support::golden::assert_golden;

async fn start() -> DemoSession {
    let (wizard, runner) = EffectRunner::completing_demo(Clock::starting_at(NOW).faster(DEMO_SPEED)).await.unwrap();
    DemoSession { wizard, runner }
}

#[tokio::test(start_paused = true)]
async fn classic_tutorial_is_completed_and_tested() {
    let mut session = start().await;
    let mut screens = String::new();
    for (text, keys) in [
        ("Choose what to add", "\n"),
        ("What moves with the volume?", "192.168.122.230/24\tnginx\n"),
        ("qemu:///system", "\n"),
        ("Type yes to start", "yes\n"),
        ("The changes are made", "tmy_cluster\n"),
    ] {
        session.wait_for(text).await;
        screens += &session.screen();
        session.keys(keys);
    }
    assert_golden("wizard", "complete-80x24", screens);
    session.wait_for("no record lost").await;
    session.wait_for("The cluster is ready").await;
    assert_eq!(session.key(Key::Enter), Some(WizardEnding::Monitor));
}

#[tokio::test(start_paused = true)]
async fn declined_fencing_takes_along_what_relies_on_it() {
    let mut session = start().await;
    session.keys("n\n");
    session.wait_for("Type yes to start").await;
    session.assert_shows("drbd: left out, because it is safe only with fencing");
    session.assert_shows("quorum: left out");
    let mut plan = String::new();
    for _ in 0..8 {
        plan += &session.screen();
        session.key(Key::PageDown);
    }
    assert!(plan.contains("first make fencing work") && plan.contains("+  transport: knet"), "{plan}");
    session.key(Key::Esc);
    assert_eq!(session.wizard.page(), WizardPage::Machines);
}

#[tokio::test(start_paused = true)]
async fn boards_can_fence_in_place_of_libvirt() {
    let mut session = start().await;
    session.go_to(WizardPage::Fencing).await;
    session.key(Key::Right);
    session.keys("\n");
    session.wait_for("Type yes to start").await;
    session.assert_shows("fence-ha-node-1 is not verified");
    session.keys("yes\n");
    session.wait_for("The changes are made").await;
    session.assert_shows("Next, verify the fence devices: hatui drill --only shutdown");
    assert_eq!(session.wizard.answers_to_keep(), None);
}

#[tokio::test(start_paused = true)]
async fn answers_return_at_the_next_start_without_the_password() {
    let mut session = start().await;
    assert_eq!(session.wizard.answers_to_keep(), None);
    session.keys("\t\tn\n192.168.122.230/24\tnginx\n");
    session.wait_for("qemu:///system").await;
    session.key(Key::Right);
    session.keys("\t203.0.113.77\t\thunter2\t\t\tlanplus=1 passwd=hunter3 hunter4");
    let text = session.wizard.answers_to_keep().unwrap();
    assert!(!text.contains("hunter") && !text.contains("passw"), "{text}");

    let mut next = start().await;
    next.wizard.restore_answers(&text);
    next.assert_shows("your last answers are filled in");
    assert_eq!(next.wizard.answers_to_keep(), Some(text.clone()));
    for answer in ["corosync = false", "192.168.122.230/24", "nginx", "203.0.113.77", "fence_ipmilan"] {
        assert!(text.contains(answer), "{text}");
    }
    next.go_to(WizardPage::Fencing).await;
    next.keys("\n");
    next.assert_shows("▸ Password");
}

#[tokio::test(start_paused = true)]
async fn failed_test_of_a_device_names_the_answers_to_check() {
    let mut session = start().await;
    session.go_to(WizardPage::Fencing).await;
    session.key(Key::Right);
    session.keys("\t203.0.113.99\n");
    session.wait_for("Type yes to start").await;
    session.keys("yes\n");
    session.wait_for("failed: ").await;
    session.assert_shows("check the address, the login and the plug");
}

#[tokio::test(start_paused = true)]
async fn libvirt_host_gives_the_third_vote() {
    let mut session = start().await;
    session.key(Key::Up);
    session.assert_shows("about halves the pause");
    session.keys("192.168.122.1\n");
    session.go_to(WizardPage::Review).await;
    session.wait_for("Type yes to start").await;
    session.keys("yes\n");
    session.wait_for("The changes are made").await;
    session.keys("tmy_cluster\n");
    session.wait_for("The cluster is ready").await;
}
