//! What a rebuild stores about its test of the fencing, and when it repeats that test.

use std::time::Duration;

use hatui_provision::repair::Repair;
use hatui_sim::PluggedMachine;
use hatui_sim::machines::SimulatedMachines;

use super::super::completion::{machines, run};
use super::super::deployment::{Deployment, End, Interruption, Task};
use super::super::repairs::assert_refused;
use super::{Circumstance, FIRST, PACKAGES, SECOND, STEPS, confirmed, deploy, deployment_in, reinstalled};

const SHUTDOWN: &str = "shut down, to test its fencing";
const VERIFIED: &str = "hatui-verified-fence-ha-node-2";

fn cib(world: &mut SimulatedMachines) -> String {
    run(world, FIRST, "cibadmin -Q")
}

fn shutdowns(deployment: &Deployment) -> usize {
    deployment.ended_steps.iter().filter(|ended| ended.step.work == SHUTDOWN).count()
}

/// A rebuild whose hatui was killed after the test, and before the join.
fn tested() -> Deployment {
    for step in 0..STEPS {
        let mut deployment = deployment_in(Circumstance::Fresh, 0);
        deployment.apply(Some((step, Interruption::Killed)));
        if deployment.ended_steps.last().is_some_and(|ended| ended.step.work.contains("needs no further test")) {
            assert_eq!(shutdowns(&deployment), 1);
            return deployment;
        }
    }
    panic!("no step records the test")
}

#[test]
fn test_that_has_passed_is_not_repeated_even_after_a_reboot() {
    let mut deployment = tested();
    deployment.world.repair(SECOND);
    deployment.world.advance(Duration::from_mins(2));
    assert_eq!(deployment.apply(None), End::Done);
    assert_eq!(shutdowns(&deployment), 1);
    let cib = cib(&mut deployment.world);
    assert!(cib.contains(VERIFIED) && !cib.contains("hatui-rebuild-tested"), "{cib}");
}

#[test]
fn test_is_repeated_for_other_parameters_of_the_device() {
    let mut deployment = tested();
    let pair = r#"<nvpair id="wait" name="power_wait" value="2"/>"#;
    let update = format!(
        r#"<primitive id="fence-ha-node-2"><instance_attributes id="more">{pair}</instance_attributes></primitive>"#
    );
    let command = hatui_base::wire::Argv::new("cibadmin").arg("-M");
    assert!(deployment.world.run(FIRST, &command, update.as_bytes()).0.success());
    assert_eq!(deployment.apply(None), End::Done);
    assert_eq!(shutdowns(&deployment), 2);
}

#[test]
fn test_is_repeated_for_another_installation() {
    let mut deployment = tested();
    deployment.world.reinstall(SECOND, &PACKAGES);
    run(&mut deployment.world, SECOND, "systemctl disable --now nginx");
    deployment.world.advance(Duration::from_mins(2));
    assert_eq!(deployment.apply(None), End::Done);
    assert_eq!(shutdowns(&deployment), 2);
}

#[test]
fn verification_of_the_old_machine_ends_with_the_first_steps() {
    let mut world = reinstalled(&PACKAGES);
    let verified = cib(&mut tested().world);
    let machine = verified.split(&format!(r#"name="{VERIFIED}" value=""#)).nth(1).unwrap().split('"').next().unwrap();
    run(&mut world, FIRST, &format!("crm_attribute -N {SECOND} -n {VERIFIED} -v {machine}"));

    let mut deployment = deploy(world, confirmed(SECOND), 0);
    deployment.apply(Some((2, Interruption::Killed)));
    assert!(!cib(&mut deployment.world).contains(VERIFIED));
    assert_eq!(deployment.apply(None), End::Done);
    assert_eq!(shutdowns(&deployment), 1);
}

#[test]
fn device_that_switches_another_machine_is_refuted_for_all_workstations() {
    for (is_on, word) in [(true, "on-after-shutdown"), (false, "off-while-running")] {
        let mut deployment = deployment_in(Circumstance::Fresh, 0);
        let plug = machines(&mut deployment.world)[1].uuid.clone().unwrap();
        deployment.world.platform().plugs.insert(plug, PluggedMachine::Other { is_on });
        let facts = deployment.read();
        assert!(matches!(deployment.apply(None), End::Failed(_)));

        // A step on the other machine has ended later.
        deployment.ended_steps.push(deployment.ended_steps[0].clone());
        let next = Repair::Node(confirmed(SECOND)).after_failure(&facts, &deployment.ended_steps).unwrap();
        deployment.task = Task::Repair(next);
        assert_eq!(deployment.apply(None), End::Done);
        assert!(
            cib(&mut deployment.world).contains(&format!(r#"name="hatui-refuted-fence-ha-node-2" value="{word}:"#))
        );

        deployment.world.repair(SECOND);
        deployment.world.advance(Duration::from_mins(2));
        assert_refused(deploy(deployment.world, confirmed(SECOND), 0), &["fence-ha-node-2 is refuted"]);
    }
}
