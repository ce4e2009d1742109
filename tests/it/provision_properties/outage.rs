//! Provisioning meets what `cluster stop` and `cluster survive` have left.

use hatui_base::wire::Argv;
use hatui_provision::{ApplyOutcome, Level, Plan, PlanState, destroy, plan};
use hatui_sim::machines::SurviveRelease;
use hatui_sim::machines::SurviveRelease::{WithRecord, WithoutRecord};
use hatui_ui::report::provision::checks_text;

use super::changes::{apply_and_check, node, spec};
use super::deployment::{End, Interruption};
use super::mistakes::assert_has;
use super::operator::{Mishap, Move, Operator, Round, Slip, Transcript};

const SURVIVOR: &str = "ha-node-2";
const RELEASES: [SurviveRelease; 2] = [WithRecord, WithoutRecord];

/// What provisioning sent to `cibadmin` for its stop, up to release 0.2.0.
const OLD_STOP: &str = r#"<crm_config><cluster_property_set id="cib-bootstrap-options">
    <nvpair id="hatui-provision-apply" name="stop-all-resources" value="true"/></cluster_property_set></crm_config>"#;

impl Operator {
    pub(super) fn shell(&mut self, node: &str, command: &str, input: &str) {
        let argv = Argv::new("env").args(command.split(' '));
        assert!(self.deployment.world.run(node, &argv, input.as_bytes()).0.success(), "{command}");
    }

    fn set_option(&mut self, name: &str, value: &str) {
        self.shell(SURVIVOR, &format!("crm_attribute -t crm_config -n {name} -v {value}"), "");
    }

    fn plan(&mut self) -> Plan {
        let facts = self.deployment.read();
        plan(&self.deployment.spec, &facts)
    }

    fn cib(&mut self) -> String {
        node(&mut self.deployment.read(), 1).cib.clone().unwrap()
    }

    fn resource_file(&mut self, node_index: usize) -> String {
        node(&mut self.deployment.read(), node_index).text("/etc/drbd.d/store.res").unwrap().to_owned()
    }

    fn replace(&mut self, subject: usize) -> Transcript {
        let command = Move::ReplaceSubject;
        self.play(Round { subject, mishap: Mishap::Nothing, slip: Slip::None, command, runs_fixes: false })
    }

    fn disks_aside(&mut self) -> Vec<String> {
        let facts = self.deployment.read();
        facts.host(0).unwrap().volumes.keys().filter(|name| name.contains(".replaced-")).cloned().collect()
    }
}

fn with_old_survivor(features: &str, release: SurviveRelease) -> Operator {
    let mut operator = Operator::of(features);
    operator.suffer(Mishap::OldCopySurvives(release), 0);
    assert_eq!(operator.deployment.world.service(), Ok(SURVIVOR));
    operator
}

#[track_caller]
fn assert_done(transcript: &Transcript) {
    assert_eq!(transcript.outcome, Some(ApplyOutcome::Done), "{}", checks_text(&transcript.plan.checks));
}

#[test]
fn restart_stops_the_services_with_the_mark_of_cluster_stop_although_the_option_is_false() {
    for has_old_stop in [false, true] {
        let mut operator = Operator::of("");
        operator.set_option("stop-all-resources", "false");
        if has_old_stop {
            operator.shell(SURVIVOR, "cibadmin -M -c", OLD_STOP);
        }
        operator.deployment.spec = spec("udpu");
        let stop = operator.plan().steps.iter().position(|step| step.description.ends_with("stop Pacemaker")).unwrap();
        operator.deployment.apply(Some((stop, Interruption::Killed)));
        assert!(operator.deployment.world.service().is_err() && operator.cib().contains("hatui-stopped"));
        assert_has(&operator.plan(), Level::Warning, "this plan starts them");
        apply_and_check(&mut operator.deployment);
        assert!(!operator.cib().contains("hatui-stopped"));
    }
}

#[test]
fn restart_keeps_the_stop_option_of_the_operator() {
    let mut operator = Operator::of("");
    operator.set_option("stop-all-resources", "true");
    operator.deployment.spec = spec("udpu");
    assert_eq!(operator.deployment.apply(None), End::Done);
    assert!(operator.deployment.world.service().is_err());
    assert_has(&operator.plan(), Level::Warning, "left so: stop-all-resources");
}

#[test]
fn stop_that_provisioning_of_a_release_has_left_is_ended() {
    let mut operator = Operator::of("");
    operator.shell(SURVIVOR, "cibadmin -M -c", OLD_STOP);
    assert_has(&operator.plan(), Level::Warning, "a change was interrupted, and this plan starts them");
    apply_and_check(&mut operator.deployment);
}

#[test]
fn cluster_that_the_operator_has_stopped_is_not_started() {
    for options in [&["hatui-stopped", "stop-all-resources"][..], &["stop-all-resources"]] {
        let mut operator = Operator::of("");
        for option in options {
            operator.set_option(option, "true");
        }
        assert_eq!(operator.plan().steps, []);
        for node in operator.deployment.spec.names() {
            operator.shell(&node, "systemctl stop corosync", "");
        }
        assert_has(&operator.plan(), Level::Refused, "hatui cluster start");
    }
}

#[test]
fn disk_with_newer_writes_is_kept_and_named_also_after_the_state_has_ended() {
    for release in RELEASES {
        let mut operator = with_old_survivor("made", release);
        let transcript = operator.replace(0);
        assert_done(&transcript);
        let kept = operator.disks_aside().remove(0);
        assert_has(&transcript.plan, Level::Warning, &kept);
        assert_has(&transcript.plan, Level::Warning, "replaced: hatui cluster start");
        assert!(operator.cib().contains("-forced"));

        operator.shell(SURVIVOR, "cibadmin -D", r#"<rsc_location id="drbd-fence-by-handler-store-store-clone"/>"#);
        operator.shell(SURVIVOR, "crm_attribute -t crm_config -n hatui-survived -D", "");
        apply_and_check(&mut operator.deployment);
        assert_has(&operator.plan(), Level::Warning, &kept);
        assert_has(&destroy(&spec("made"), &operator.deployment.read(), &[]), Level::Note, &kept);
    }
}

#[test]
fn disk_is_kept_also_beside_a_survivor_that_counted_as_current() {
    let mut operator = Operator::of("made");
    operator.survive(SURVIVOR, WithRecord);
    let transcript = operator.replace(0);
    assert_done(&transcript);
    assert!(operator.disks_aside().len() == 1 && !checks_text(&transcript.plan.checks).contains("newer writes"));
}

#[test]
fn two_dead_nodes_are_replaced_while_the_drbd_quorum_of_the_survivor_stays_off() {
    for release in RELEASES {
        let mut operator = with_old_survivor("made third nine copies", release);
        let before = operator.resource_file(1);
        assert_has(&operator.replace(0).plan, Level::Warning, "--replace ha-node-3");
        assert_done(&operator.replace(2));
        assert_eq!(operator.resource_file(1), before);
        assert!(before.contains(" off;") && operator.resource_file(0).contains("redundancy 2;"));
        assert_eq!(operator.disks_aside().len(), 2);
        assert_eq!(operator.plan().state(), PlanState::Done);
    }
}

#[test]
fn node_that_the_survivor_runs_without_is_left_to_cluster_start() {
    for release in RELEASES {
        let mut operator = with_old_survivor("made", release);
        assert_has(&operator.plan(), Level::Warning, "ha-node-2 survived without");
        assert_has(&operator.plan(), Level::Refused, "--replace ha-node-1");
        operator.deployment.world.turn_on("ha-node-1");
        operator.deployment.world.advance(std::time::Duration::from_secs(30));
        operator.shell("ha-node-1", "systemctl stop corosync", "");
        assert_has(&operator.plan(), Level::Refused, "checked first hatui cluster start");
    }
}

#[test]
fn corosync_of_a_survivor_is_not_reloaded() {
    let mut operator = with_old_survivor("made", WithRecord);
    operator.deployment.spec = spec("made timeouts");
    assert_has(&operator.plan(), Level::Refused, "would reset the votes");
}

#[test]
fn node_is_not_replaced_while_the_survivors_leave_its_volume_down() {
    let mut operator = Operator::of("made third volume");
    operator.survive("ha-node-1", WithRecord);
    assert_has(&operator.replace(2).plan, Level::Refused, "the survivors do not run db");
}

#[test]
fn qdevice_of_a_survivor_stays_stopped_while_a_new_node_joins() {
    let mut operator = Operator::of("qdevice");
    operator.shell("qnetd", "systemctl stop corosync-qnetd", "");
    operator.shell("ha-node-1", "systemctl disable --now pacemaker corosync corosync-qdevice", "");
    operator.shell("ha-node-1", "find /var/lib/pacemaker/cib -type f -delete", "");
    operator.survive(SURVIVOR, WithRecord);
    assert!(operator.deployment.world.replace_disk("ha-node-1"));
    assert_done(&operator.replace(0));
    assert!(!node(&mut operator.deployment.read(), 1).has_vote);
}

#[test]
fn no_node_joins_a_survivor_with_a_vote_that_was_added_by_hand() {
    let mut operator = with_old_survivor("made", WithoutRecord);
    operator.shell(SURVIVOR, "corosync-quorumtool -v 2", "");
    assert_has(&operator.replace(0).plan, Level::Refused, "has an added vote");
}
