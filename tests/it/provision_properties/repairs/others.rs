//! A change of the token beside a second operator, who changes the token or a key without a lock.

use std::collections::VecDeque;
use std::sync::Arc;

use hatui_provision::repair::Repair;
use hatui_provision::{Apply, ApplyOrder, ApplyOutcome, Facts, Request, Step, Task};
use hatui_sim::machines::{HandMade, SimulatedMachines, StepFault};
use proptest::prelude::*;
use proptest::sample::select;

use super::super::completion::{machines, run};
use super::super::deployment::Deployment;
use super::super::{START, cases};
use super::{FIRST, SECOND, assert_refused, deploy, edit, token, with_totem, write};

const ENCRYPTED: &str = "  crypto_cipher: aes256\n  crypto_hash: sha256\n  token: 3000";
const KEY: &str = "/etc/corosync/authkey";

/// More than a change of the token has.
const STEPS: usize = 12;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum OtherChange {
    /// The token becomes 7000 in both files, and is reloaded.
    Token,
    /// The second node gets a new key, which is not copied.
    Key,
}

impl OtherChange {
    fn make(self, world: &mut SimulatedMachines) {
        if self == Self::Key {
            return write(world, 1, KEY, &[2; 256]);
        }
        for node in 0..2 {
            edit(world, node, "token: 3000", "token: 7000");
            edit(world, node, "token: 5000", "token: 7000");
        }
        for _ in 0..2 {
            run(world, FIRST, "corosync-cfgtool -R");
        }
    }

    /// Nothing can see a key that changes between its last check and the reload.
    fn can_precede(self, step: &Step) -> bool {
        self == Self::Token || !(step.work.starts_with("reload") || step.work.contains("key"))
    }
}

/// Runs a repair to its end. `before_step` gets the number of each step.
fn carry_out(
    deployment: &mut Deployment,
    repair: Repair,
    facts: &Facts,
    mut before_step: impl FnMut(usize, &Step, &mut SimulatedMachines),
) -> Apply {
    let spec = deployment.spec.clone();
    let request = Request { task: Task::Repair(repair), ..Request::default() };
    let mut apply = Apply::new(spec.names(), Arc::new(move |facts: &Facts| request.plan(&spec, facts)));
    let mut orders = VecDeque::from(apply.read(facts, START));
    let mut number = 0;
    while let Some(order) = orders.pop_front() {
        let ApplyOrder::Run { tag, step, .. } = order else {
            orders.extend(apply.read(&deployment.read(), START));
            continue;
        };
        before_step(number, &step, &mut deployment.world);
        number += 1;
        let (exit, output) = deployment.run(&step);
        orders.extend(apply.ended(tag, &exit, &output, START));
    }
    apply
}

/// Sets the token to 5000 as the command does, with its restore. Returns whether the other change was made.
fn set_token_beside(deployment: &mut Deployment, other: OtherChange, other_at: usize, fails_at: usize) -> bool {
    let facts = deployment.read();
    let repair = Repair::Token(token(5000));
    let mut is_made = false;
    let apply = carry_out(deployment, repair.clone(), &facts, |number, step, world| {
        if number >= other_at && !is_made && other.can_precede(step) {
            other.make(world);
            is_made = true;
        }
        if number == fails_at {
            world.inject_fault(&step.description[..FIRST.len()], StepFault::Fails);
        }
    });
    if apply.outcome() != Some(&ApplyOutcome::Done)
        && let Some(restore) = repair.after_failure(&facts, &apply.ended_steps())
    {
        let facts = deployment.read();
        carry_out(deployment, restore, &facts, |_, _, _| ());
    }
    is_made
}

fn check(other: OtherChange, other_at: usize, fails_at: usize) {
    let mut deployment = deploy(with_totem(ENCRYPTED), Repair::Token(token(5000)), 0);
    let is_made = set_token_beside(&mut deployment, other, other_at, fails_at);

    let case = format!("{other:?} before step {other_at}, a failure of step {fails_at}");
    let [first, second] = machines(&mut deployment.world);
    assert_eq!([first.members.len(), second.members.len()], [2, 2], "the pair is split: {case}");
    let reports = [first, second].map(|machine| machine.corosync_report().unwrap());
    assert_eq!(reports[0].timers, reports[1].timers, "{case}");
    assert!(reports.iter().all(|report| report.differing_keys.is_empty()), "{case}: {reports:?}");
    if is_made && other == OtherChange::Token {
        assert_eq!(reports[0].timers.unwrap()[0], 7000, "the other token is undone: {case}");
    }
}

proptest! {
    #![proptest_config(cases())]

    #[test]
    fn token_splits_no_pair_and_undoes_no_other_change(
        other in select(vec![OtherChange::Token, OtherChange::Key]),
        other_at in 0..STEPS,
        fails_at in 0..2 * STEPS,
    ) {
        check(other, other_at, fails_at);
    }
}

#[test]
fn other_token_stays_whenever_it_is_set() {
    for other_at in 0..STEPS {
        check(OtherChange::Token, other_at, usize::MAX);
    }
}

#[test]
fn new_key_is_not_put_in_force_whenever_it_is_made() {
    for other_at in 0..STEPS {
        check(OtherChange::Key, other_at, usize::MAX);
        check(OtherChange::Key, other_at, other_at);
    }
}

fn assert_is_set(world: SimulatedMachines) {
    let mut deployment = deploy(world, Repair::Token(token(5000)), 0);
    let facts = deployment.read();
    let apply = carry_out(&mut deployment, Repair::Token(token(5000)), &facts, |_, _, _| ());
    assert_eq!(apply.outcome(), Some(&ApplyOutcome::Done));
    for machine in machines(&mut deployment.world) {
        assert_eq!((machine.members.len(), machine.corosync_report().unwrap().timers.unwrap()[0]), (2, 5000));
    }
}

fn assert_token_refused(world: SimulatedMachines, parts: &[&str]) {
    assert_refused(deploy(world, Repair::Token(token(5000)), 0), parts);
}

#[test]
fn interface_of_an_old_guide_is_no_difference() {
    assert_is_set(with_totem("  interface {\n    ringnumber: 0\n    bindnetaddr: 192.168.122.0\n  }"));
}

#[test]
fn keys_must_be_equal_only_where_they_are_used() {
    let mut world = with_totem(ENCRYPTED);
    write(&mut world, 1, KEY, &[2; 256]);
    assert_token_refused(world.clone(), &[SECOND, "/etc/corosync/authkey differs"]);
    write(&mut world, 0, KEY, &[2; 256]);
    assert_is_set(world);

    let mut unencrypted = with_totem("");
    write(&mut unencrypted, 0, KEY, &[1; 256]);
    write(&mut unencrypted, 1, KEY, &[2; 256]);
    assert_is_set(unencrypted);
}

#[test]
fn key_is_the_file_that_the_configuration_names() {
    let mut world = with_totem(ENCRYPTED);
    for node in 0..2 {
        write(&mut world, node, "/etc/corosync/shop.key", &[3; 256]);
        edit(&mut world, node, "  token: 3000", "  token: 3000\n  keyfile: /etc/corosync/shop.key");
    }
    run(&mut world, FIRST, "corosync-cfgtool -R");
    write(&mut world, 1, KEY, &[2; 256]);
    assert_is_set(world.clone());
    write(&mut world, 1, "/etc/corosync/shop.key", &[4; 256]);
    assert_token_refused(world, &["/etc/corosync/shop.key differs"]);
}

#[test]
fn each_name_must_resolve_to_one_address_on_all_members() {
    let hosts = "192.168.122.220 ring-1\n192.168.122.222 ring-2\n";
    let mut made = HandMade::default();
    for number in 1..=2 {
        let id = format!("nodeid: {number}");
        made.corosync = made.corosync.replace(&id, &format!("{id}\n    name: ha-node-{number}"));
    }
    let mut world = made.build(START);
    for node in 0..2 {
        write(&mut world, node, "/etc/hosts", hosts.as_bytes());
        edit(&mut world, node, "192.168.122.220", "ring-1");
        edit(&mut world, node, "192.168.122.222", "ring-2");
    }
    run(&mut world, FIRST, "corosync-cfgtool -R");
    assert_is_set(world.clone());

    write(&mut world, 1, "/etc/hosts", b"192.168.122.222 ring-2\n");
    assert_token_refused(world.clone(), &[SECOND, "cannot resolve ring-1"]);
    write(&mut world, 1, "/etc/hosts", hosts.replace(".220", ".9").as_bytes());
    assert_token_refused(world, &[SECOND, "resolves ring-1 to 192.168.122.9"]);
}

#[test]
fn files_must_be_equal_even_if_each_is_in_force() {
    let mut world = with_totem("");
    edit(&mut world, 1, "version: 2", "version: 2\n  join: 60");
    run(&mut world, FIRST, "corosync-cfgtool -R");
    assert_token_refused(world, &[SECOND, "totem.join"]);
}
