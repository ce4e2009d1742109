//! The commands that change one thing of a running cluster, by a plan of provisioning.

use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;

use color_eyre::eyre;

use super::apply::{ChangeOutcome, ConfirmOption, review_and_run};
use super::complete::{answers_file, connect, use_sudo};
use super::init::require_read;
use super::repair_end::{self, operator};
use super::{ProvisionContext, provision_folder, request};
use crate::cli::UsedDisks;
use crate::cli::repair::{MachineDemo, RebuildArgs, RepairArgs, ReplaceDiskArgs};
use crate::commands::help::keep_commands_in_demo;
use crate::commands::{Context, print, send};
use crate::edit::action_record::RecordedUndo;
use crate::error::UserError;
use crate::model::Text;
use crate::model::units::joined;
use crate::provision::repair::{DiskReplacement, NodeRebuild, Repair, describe_for_repair};
use crate::provision::spec::Spec;
use crate::provision::{BESIDE_RUN, Facts, ProvisionSession, Request, SessionGoal, Task, adoption_obstacle};
use crate::report::overview_lines;
use crate::runtime::Clock;
use crate::runtime::provision::{Connections, LocalHost, Purpose, RepairRun, made_by_hand, refuse_read_only};
use crate::runtime::stream::print_notice;
use crate::sim::machines::SimulatedMachines;

/// The selected nodes, as they were read.
pub(super) struct ReadNodes {
    pub(super) connections: Arc<Connections>,
    pub(super) names: Vec<String>,
    pub(super) facts: Facts,
    /// The name of the cluster in `clusters.toml`.
    entry: Option<String>,
    clock: Clock,
}

impl ReadNodes {
    /// `prepare`: what has happened to the machines of the demo.
    pub(super) async fn read(
        context: &Context,
        source: &MachineDemo,
        purpose: Purpose,
        prepare: impl FnOnce(&mut SimulatedMachines),
    ) -> Result<Self, UserError> {
        if purpose == Purpose::Change {
            refuse_read_only(&context.options, None)?;
        }
        let clock = Clock::start();
        let mut entry = None;
        let (connections, names) = if let Some(scenario) = &source.demo {
            keep_commands_in_demo(scenario);
            print_notice("SIMULATED: these machines exist only during this command");
            made_by_hand(clock, prepare)
        } else {
            let mut selection = context.cluster(None).await?.selection;
            use_sudo(&mut selection);
            entry.clone_from(&selection.title);
            connect(context, &selection, purpose, clock)?
        };
        let on_wait = |step: &str| print_notice(&format!("waiting for a step of an earlier run: {}", Text::new(step)));
        let facts = connections.read_when_free(on_wait).await;
        Ok(Self { connections, names, facts, entry, clock })
    }

    /// `None`: they are not the cluster that the task needs, and the refusal was printed.
    fn describe(
        &self,
        context: &Context,
        args: &RepairArgs,
        task: &Task,
    ) -> Result<Option<ProvisionContext>, UserError> {
        require_read(&self.names, &self.facts)?;
        let (purpose, is_demo) = (purpose(args), args.source.demo.is_some());
        let described = match (task, adoption_obstacle(&self.facts)) {
            (Task::Repair(Repair::Node(rebuild)), _) => rebuild.describe(&self.facts),
            (_, Some(obstacle)) => Err(obstacle),
            (_, None) => Spec::of(&describe_for_repair(&self.facts))
                .map_err(|errors| (joined(&errors, "; "), "make this change by hand".to_owned())),
        };
        let spec = match described {
            Ok(spec) => Arc::new(spec),
            Err((what, fix)) => {
                print_notice(&format!("refused: {}\n  fix: {}", Text::new(&what), Text::new(&fix)));
                return Ok(None);
            }
        };
        if purpose == Purpose::Change && !is_demo {
            refuse_read_only(&context.options, Some((&spec, &context.config()?)))?;
        }
        Ok(Some(ProvisionContext {
            file: answers_file(None)?,
            connections: Arc::new(self.connections.described_by(&spec, purpose)?),
            spec,
            local_host: LocalHost::read(context.paths.host.clone()),
            clock: self.clock,
            folder: if is_demo { PathBuf::new() } else { provision_folder()? },
        }))
    }
}

fn purpose(args: &RepairArgs) -> Purpose {
    if args.dry_run { Purpose::Read } else { Purpose::Change }
}

/// Shows the plan, and runs it if it is confirmed.
pub(super) async fn run(
    context: &Context,
    args: &RepairArgs,
    request: Request,
    prepare: impl FnOnce(&mut SimulatedMachines),
) -> eyre::Result<ExitCode> {
    let nodes = ReadNodes::read(context, &args.source, purpose(args), prepare).await?;
    let provisioning = match nodes.describe(context, args, &request.task) {
        Ok(Some(provisioning)) => provisioning,
        other => {
            nodes.connections.close().await;
            return Ok(other.map(|_| ExitCode::from(2))?);
        }
    };
    let request = Request { is_preview: args.dry_run, ..request };
    let code = Box::pin(run_on(context, args, request, nodes, &provisioning)).await;
    provisioning.connections.close().await;
    code
}

async fn run_on(
    context: &Context,
    args: &RepairArgs,
    request: Request,
    nodes: ReadNodes,
    provisioning: &ProvisionContext,
) -> eyre::Result<ExitCode> {
    let Task::Repair(repair) = request.task.clone() else { return Ok(ExitCode::from(2)) };
    // Only the description of a rebuild raises further questions.
    let mut facts = if matches!(repair, Repair::Node(_)) { provisioning.connections.read().await } else { nodes.facts };
    let planner = provisioning.planner(request);
    let first_plan = planner(&facts);
    provisioning.connections.add_forecast(&mut facts, &first_plan).await;
    let mut session = ProvisionSession::new(Arc::clone(&provisioning.spec), planner, SessionGoal::Repair, facts);
    if args.dry_run {
        send(&context.render_verbatim(&overview_lines(session.spec(), session.facts(), session.plan(), false)))?;
        return Ok(ExitCode::from(session.plan().exit_code()));
    }

    let operator = operator(context, provisioning, nodes.entry, args.source.demo.is_some())?;
    let connections = Arc::clone(&provisioning.connections);
    let run = Arc::new(RepairRun::new(operator, repair.kind(), repair.node(), &session, connections, nodes.clock)?);
    let outcome = review_and_run(context, provisioning, &mut session, ConfirmOption::Yes(args.yes), Some(&run)).await;
    let is_done = matches!(outcome, Ok(ChangeOutcome::Done));
    if !is_done {
        repair_end::turn_back(context, provisioning, &repair, &session, &run).await;
    }

    let undo = recorded_undo(&repair, session.facts(), is_done);
    if let RecordedUndo::ShellCommand(command) = &undo {
        // A closed pipe must not leave the lock behind.
        let call = context.call_on_same_cluster(args.source.demo.as_deref()).args(command.split(' '));
        drop(print(&format!("undo: {call}\n")));
    }
    Ok(match repair_end::finish(&run, &session, outcome, undo).await? {
        ChangeOutcome::Done | ChangeOutcome::NothingToDo => ExitCode::SUCCESS,
        ChangeOutcome::Stopped(code) => code,
    })
}

/// `facts`: those before the repair.
fn recorded_undo(repair: &Repair, facts: &Facts, is_done: bool) -> RecordedUndo {
    let why = match repair {
        Repair::Token(change) if is_done => match change.undo(facts) {
            Some(arguments) => return RecordedUndo::ShellCommand(format!("corosync token {}", arguments.join(" "))),
            None => "the token in force has stayed the same",
        },
        Repair::Token(_) | Repair::RestoreToken(_) => "it has not succeeded; hatui corosync show compares the nodes",
        Repair::Disk(_) => "the earlier content of the disk is overwritten",
        Repair::Node(_) | Repair::NoteDevice(_) => "the old machine must never start again",
    };
    RecordedUndo::Impossible(why.to_owned())
}

/// The id in `beside-run:ID`. Any other confirmation must be one of `known`.
fn beside_run(confirmed: &[String], known: &[String]) -> Result<Option<String>, UserError> {
    let mut id = None;
    for name in confirmed.iter().filter(|name| !known.contains(name)) {
        let Some(run) = name.strip_prefix(BESIDE_RUN) else {
            let names = [known, &[format!("{BESIDE_RUN}ID")]].concat();
            return Err(UserError::usage(
                format!("nothing to confirm as {name}"),
                format!("write {}", names.join(" or ")),
            ));
        };
        id = Some(run.to_owned());
    }
    Ok(id)
}

pub(in crate::commands) async fn replace_disk(context: &Context, args: &ReplaceDiskArgs) -> eyre::Result<ExitCode> {
    let replacement = DiskReplacement { resource: args.resource.clone(), node: args.name.clone() };
    let disks = UsedDisks { erase: args.erase.iter().cloned().collect(), ..UsedDisks::default() };
    let beside_run = beside_run(&args.confirm, &[])?;
    let request = Request { beside_run, ..request(Task::Repair(Repair::Disk(replacement)), &disks)? };
    let fail_disk = |machines: &mut SimulatedMachines| machines.hot_swap_disk(&args.name, 4 << 30);
    run(context, &args.repair, request, fail_disk).await
}

pub(in crate::commands) async fn rebuild(context: &Context, args: &RebuildArgs) -> eyre::Result<ExitCode> {
    let known = [NodeRebuild::gone(&args.name), NodeRebuild::UNTESTED_FENCING.to_owned()];
    let beside_run = beside_run(&args.confirm, &known)?;
    let [is_old_machine_gone, accepts_untested_fencing] = known.map(|name| args.confirm.contains(&name));
    let rebuild = NodeRebuild { node: args.name.clone(), is_old_machine_gone, accepts_untested_fencing };
    let disks = UsedDisks { erase: args.erase.clone(), ..UsedDisks::default() };
    let request = Request { beside_run, ..request(Task::Repair(Repair::Node(rebuild)), &disks)? };
    let reinstall = |machines: &mut SimulatedMachines| {
        machines.reinstall(&args.name, &["pacemaker", "crmsh", "drbd-utils", "nginx"]);
    };
    run(context, &args.repair, request, reinstall).await
}
