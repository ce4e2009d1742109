//! The commands that change one thing of a running cluster, by a plan of provisioning.

use std::process::ExitCode;
use std::sync::Arc;

use color_eyre::eyre;

use super::apply::{ChangeOutcome, ConfirmOption, review_and_run};
use super::complete::{answers_file, connect, use_sudo};
use super::init::require_read;
use super::{ProvisionContext, provision_folder, request};
use crate::cli::UsedDisks;
use crate::cli::repair::{MachineDemo, RebuildArgs, RepairArgs, ReplaceDiskArgs};
use crate::commands::{Context, send};
use crate::error::UserError;
use crate::model::Text;
use crate::model::units::joined;
use crate::provision::repair::{DiskReplacement, NodeRebuild, Repair, describe_for_repair};
use crate::provision::spec::Spec;
use crate::provision::{Facts, ProvisionSession, Request, SessionGoal, Task, adoption_obstacle};
use crate::report::overview_lines;
use crate::runtime::Clock;
use crate::runtime::provision::{Connections, LocalHost, Purpose, made_by_hand, refuse_read_only};
use crate::runtime::stream::print_notice;
use crate::sim::machines::SimulatedMachines;
use crate::syntax::help::{HelpTerm, VerbHelp, VerbKind, term};

/// The selected nodes, as they were read.
pub(super) struct ReadNodes {
    pub(super) connections: Arc<Connections>,
    pub(super) names: Vec<String>,
    pub(super) facts: Facts,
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
        let (connections, names) = if source.demo.is_some() {
            print_notice("SIMULATED: these machines exist only during this command");
            made_by_hand(clock, prepare)
        } else {
            let mut selection = context.cluster(None).await?.selection;
            use_sudo(&mut selection);
            connect(context, &selection, purpose, clock)?
        };
        let on_wait = |step: &str| print_notice(&format!("waiting for a step of an earlier run: {}", Text::new(step)));
        let facts = connections.read_when_free(on_wait).await;
        Ok(Self { connections, names, facts, clock })
    }

    /// `None`: they are not the cluster that the task needs, and the refusal was printed.
    fn describe(
        &self,
        context: &Context,
        purpose: Purpose,
        task: &Task,
    ) -> Result<Option<ProvisionContext>, UserError> {
        require_read(&self.names, &self.facts)?;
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
        if purpose == Purpose::Change && !self.connections.is_simulated() {
            refuse_read_only(&context.options, Some((&spec, &context.config()?)))?;
        }
        Ok(Some(ProvisionContext {
            file: answers_file(None)?,
            connections: Arc::new(self.connections.described_by(&spec, purpose)?),
            spec,
            local_host: LocalHost::read(context.paths.host.clone()),
            clock: self.clock,
            folder: provision_folder()?,
        }))
    }
}

/// A repair that was shown, and perhaps carried out.
pub(super) struct EndedRepair {
    pub(super) provisioning: ProvisionContext,
    pub(super) session: ProvisionSession,
    pub(super) outcome: eyre::Result<ChangeOutcome>,
}

impl EndedRepair {
    pub(super) async fn close(self) -> eyre::Result<ExitCode> {
        self.provisioning.connections.close().await;
        Ok(match self.outcome? {
            ChangeOutcome::Done | ChangeOutcome::NothingToDo => ExitCode::SUCCESS,
            ChangeOutcome::Stopped(code) => code,
        })
    }
}

/// Shows the plan, and runs it if it is confirmed. `None`: the nodes are not one cluster, and the refusal was printed.
pub(super) async fn run(
    context: &Context,
    args: &RepairArgs,
    request: Request,
    prepare: impl FnOnce(&mut SimulatedMachines),
) -> Result<Option<EndedRepair>, UserError> {
    let purpose = if args.dry_run { Purpose::Read } else { Purpose::Change };
    let nodes = ReadNodes::read(context, &args.source, purpose, prepare).await?;
    let provisioning = match nodes.describe(context, purpose, &request.task) {
        Ok(Some(provisioning)) => provisioning,
        other => {
            nodes.connections.close().await;
            return other.map(|_| None);
        }
    };

    // Only the description of a rebuild raises further questions.
    let is_rebuild = matches!(request.task, Task::Repair(Repair::Node(_)));
    let mut facts = if is_rebuild { provisioning.connections.read().await } else { nodes.facts };
    let (spec, planner) = (Arc::clone(&provisioning.spec), provisioning.planner(request));
    let first_plan = planner(&facts);
    provisioning.connections.add_forecast(&mut facts, &first_plan).await;
    let mut session = ProvisionSession::new(spec, planner, SessionGoal::Repair, facts);
    let outcome = if args.dry_run {
        let lines = overview_lines(session.spec(), session.facts(), session.plan(), false);
        let stopped = ChangeOutcome::Stopped(ExitCode::from(session.plan().exit_code()));
        send(&context.render_verbatim(&lines)).map(|_| stopped).map_err(Into::into)
    } else {
        review_and_run(context, &provisioning, &mut session, ConfirmOption::Yes(args.yes)).await
    };
    Ok(Some(EndedRepair { provisioning, session, outcome }))
}

pub(in crate::commands) async fn replace_disk(context: &Context, args: &ReplaceDiskArgs) -> eyre::Result<ExitCode> {
    let replacement = DiskReplacement { resource: args.resource.clone(), node: args.name.clone() };
    let disks = UsedDisks { erase: args.erase.iter().cloned().collect(), ..UsedDisks::default() };
    let request = request(Task::Repair(Repair::Disk(replacement)), &disks)?;
    let fail_disk = |machines: &mut SimulatedMachines| machines.hot_swap_disk(&args.name, 4 << 30);
    match run(context, &args.repair, request, fail_disk).await? {
        Some(ended) => ended.close().await,
        None => Ok(ExitCode::from(2)),
    }
}

pub(in crate::commands) async fn rebuild(context: &Context, args: &RebuildArgs) -> eyre::Result<ExitCode> {
    let known = [NodeRebuild::gone(&args.name), NodeRebuild::UNTESTED_FENCING.to_owned()];
    if let Some(other) = args.confirm.iter().find(|name| !known.contains(name)) {
        return Err(UserError::usage(
            format!("nothing to confirm as {other}"),
            format!("write {}", known.join(" or ")),
        )
        .into());
    }
    let [is_old_machine_gone, accepts_untested_fencing] = known.map(|name| args.confirm.contains(&name));
    let rebuild = NodeRebuild { node: args.name.clone(), is_old_machine_gone, accepts_untested_fencing };
    let disks = UsedDisks { erase: args.erase.clone(), ..UsedDisks::default() };
    let request = request(Task::Repair(Repair::Node(rebuild)), &disks)?;
    let reinstall = |machines: &mut SimulatedMachines| {
        machines.reinstall(&args.name, &["pacemaker", "crmsh", "drbd-utils", "nginx"]);
    };
    match run(context, &args.repair, request, reinstall).await? {
        Some(ended) => ended.close().await,
        None => Ok(ExitCode::from(2)),
    }
}

/// The rows in the table of the verbs.
pub(in crate::commands) fn help() -> impl Iterator<Item = VerbHelp> {
    const DRY_RUN: HelpTerm = term("--dry-run", "Only show the preview");
    const YES: HelpTerm = term("--yes", "Begin without a prompt");
    const TOKEN: &[HelpTerm] = &[
        term("MS", "Token timeout in milliseconds, as in corosync.conf"),
        term("--consensus MS", "Also set the consensus timeout"),
        term("--confirm lower-token", "Accept a lower token"),
        DRY_RUN,
        YES,
    ];
    const DISK: &[HelpTerm] =
        &[term("NODE", "Node with the new disk"), term("--erase DISK", "Erase a disk that is not blank"), DRY_RUN, YES];

    const NODE: &[HelpTerm] = &[
        term("NODE", "Node whose machine is new"),
        term("--confirm gone:NODE", "State that the old machine is gone for good"),
        term("--erase DISK", "Erase a disk that is not blank"),
        DRY_RUN,
        YES,
    ];

    let verb = |names: &[&'static str], arguments: &str, description, examples, terms| VerbHelp {
        kind: VerbKind::Repair,
        names: names.to_vec(),
        arguments: arguments.to_owned(),
        description,
        examples,
        terms,
    };
    let show: &[&str] = &[""];
    [
        verb(&["corosync show", "cluster corosync"], "", "print corosync.conf of each node", show, &[][..]),
        verb(&["corosync token"], "MS", "change the token timeout without a restart", &["5000"], TOKEN),
        verb(&["drbd replace-disk"], "RESOURCE NODE", "copy a resource to a blank disk", &["store ha-node-2"], DISK),
        verb(&["node rebuild"], "NODE", "make a new machine the partner again", &["ha-node-2 --dry-run"], NODE),
    ]
    .into_iter()
}
