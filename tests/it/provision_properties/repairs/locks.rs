//! Which repair may begin beside which lock, and what a preview needs.

use hatui_model::model::tools::run_mark::{RunKind, RunMark};
use hatui_provision::repair::{NodeRebuild, Repair};
use hatui_provision::{Plan, PlanState, Request, Task, Workstation};
use hatui_ui::report::provision::checks_text;

use super::super::START;
use super::super::completion::Site;
use super::super::deployment::{self, Deployment};
use super::super::rebuild::{PACKAGES, confirmed, reinstalled};
use super::{Circumstance, FIRST, SECOND, deploy, disk_deployment, token, with_totem};

fn rebuild(rebuild: NodeRebuild) -> Deployment {
    super::super::rebuild::deploy(reinstalled(&PACKAGES), rebuild, 0)
}

/// Each kind of repair, on a cluster that needs it.
fn repairs() -> [(RunKind, Deployment); 4] {
    [
        (RunKind::Token, deploy(with_totem(""), Repair::Token(token(5000)), 0)),
        (RunKind::Disk, disk_deployment(Circumstance::HotSwap, 0)),
        (RunKind::Rebuild, rebuild(confirmed(SECOND))),
        (RunKind::Completion, Site::with(&["service"]).start()),
    ]
}

fn plan(deployment: &mut Deployment, request: Request) -> Plan {
    let task = match &deployment.task {
        deployment::Task::Repair(repair) => Task::Repair(repair.clone()),
        _ => Task::Apply,
    };
    let workstation = Some(Workstation { lock_name: "desk".to_owned(), ..Workstation::default() });
    let facts = deployment.read();
    Request { task, workstation, ..request }.plan(&deployment.spec, &facts)
}

fn set_mark(deployment: &mut Deployment, kind: RunKind, id: &str) {
    let mark = RunMark::new(kind, id, "root@laptop", START);
    assert!(deployment.world.run(FIRST, &mark.creation(), b"").0.success());
}

fn beside(id: &str) -> Request {
    Request { beside_run: Some(id.to_owned()), ..Request::default() }
}

#[test]
fn lock_of_another_run_refuses_each_repair_and_yields_to_the_word_of_an_urgent_one() {
    for other in [RunKind::Drill, RunKind::Rolling, RunKind::Token] {
        for (kind, mut deployment) in repairs() {
            assert_eq!(plan(&mut deployment, Request::default()).state(), PlanState::Due, "{kind:?}");
            set_mark(&mut deployment, other, "laptop-7");

            let refusal = plan(&mut deployment, Request::default());
            let text = checks_text(&refusal.checks);
            assert!(refusal.is_refused() && text.contains(&format!("a {} by root@laptop", other.noun())), "{text}");
            assert_eq!(text.contains("--confirm beside-run:laptop-7"), kind.is_urgent(), "{text}");
            assert!(plan(&mut deployment, beside("laptop-6")).is_refused(), "the word is about one run");
            assert_eq!(plan(&mut deployment, beside("laptop-7")).is_refused(), !kind.is_urgent(), "{kind:?}");
        }
    }
}

#[test]
fn workstation_continues_its_own_dead_repair_without_a_confirmation() {
    for (kind, mut deployment) in repairs() {
        set_mark(&mut deployment, kind, "desk-7");
        assert_eq!(plan(&mut deployment, Request::default()).state(), PlanState::Due, "{kind:?}");
    }
}

#[test]
fn preview_of_a_rebuild_has_its_steps_and_names_the_confirmation() {
    let mut deployment = rebuild(NodeRebuild { is_old_machine_gone: false, ..confirmed(SECOND) });
    assert!(plan(&mut deployment, Request::default()).is_refused());
    let preview = plan(&mut deployment, Request { is_preview: true, ..Request::default() });
    assert_eq!(preview.state(), PlanState::Due);
    assert!(checks_text(&preview.checks).contains("--confirm gone:ha-node-2"));
}
