//! `hatui provision`: builds and repairs a cluster as a file describes it.

mod apply;
mod cluster_file;
mod clusters;
pub(super) mod complete;
pub(super) mod corosync;
mod failover_test;
mod files;
mod init;
mod node_loss;
mod prompt;
pub(super) mod repair;
mod repair_end;
mod wizard;

use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Arc;

use apply::ApplyOptions;
use cluster_file::FileText;
use color_eyre::eyre;
use failover_test::TestOptions;

use super::send;
use super::{Context, print};
use crate::cli::provision::Provision;
use crate::cli::{ClusterFile, UsedDisks};
use crate::error::UserError;
use crate::model::Text;
use crate::provision::spec::Spec;
use crate::provision::{Erasure, Facts, Plan, PlanFn, Request, Task};
use crate::report::provision::{provision_error_json, provision_json, step_lines};
use crate::report::{JsonError, overview_lines};
use crate::runtime::Clock;
use crate::runtime::provision::{Access, Connections, LocalHost, Purpose};
use crate::runtime::state_folder;
use crate::runtime::stream::print_notice;
use crate::secrets::Outgoing;

pub(super) use wizard::{DemoWizard, demo};

/// Runs a task of `hatui provision`; `None`: opens the wizard.
pub(super) async fn run_provision(context: &Context, task: Option<&Provision>) -> eyre::Result<ExitCode> {
    let has_json = matches!(task, Some(Provision::Plan { json: true, .. } | Provision::Test { json: true, .. }));
    let context = &Context { has_json, ..context.clone() };
    match task {
        None => Box::pin(wizard::wizard(context)).await,
        Some(Provision::Init { file }) => Ok(init::init(file)?),
        Some(Provision::Adopt { file }) => Ok(init::adopt_cluster(context, file).await?),
        Some(Provision::Complete(args)) => Box::pin(complete::run(context, args)).await,
        Some(Provision::Plan { file, out: Some(folder), .. }) => Ok(files::write_all(context, file, folder).await?),
        Some(Provision::Plan { file, json, disks, details, .. }) => {
            let outcome = plan(context, file, *json, *details, disks).await;
            if let (true, Err(error)) = (*json, &outcome) {
                print(&provision_error_json(JsonError::of(&error.what, &error.cause, &error.hint)))?;
            }
            Ok(outcome?)
        }
        Some(Provision::Apply { file, yes, no_proof: skip_test, disks, replace }) => {
            let apply_options = ApplyOptions { disks, replace: replace.as_deref(), yes: *yes, skip_test: *skip_test };
            Box::pin(apply::apply(context, file, &apply_options)).await
        }
        // Unlike `apply`, these two create no `clusters.toml`: one that is named must exist, since it may protect the cluster.
        Some(Provision::Test { file, confirm, only, report, json }) => {
            context.config()?;
            let test_options = TestOptions { only, report: report.as_deref(), json: *json };
            failover_test::test(context, file, confirm.as_deref(), &test_options).await
        }
        Some(Provision::Destroy { file, confirm, delete_data }) => {
            context.config()?;
            apply::destroy(context, file, delete_data, confirm.as_deref()).await
        }
    }
}

/// Prints the plan.
async fn plan(
    context: &Context,
    file: &ClusterFile,
    json: bool,
    details: bool,
    disks: &UsedDisks,
) -> Result<ExitCode, UserError> {
    let provisioning = ProvisionContext::open(context, file, Purpose::Read)?;
    let planner = provisioning.planner(request(Task::Apply, disks)?);
    let planned = provisioning.read_and_plan(&planner).await;
    provisioning.connections.close().await;
    let (mut facts, first_plan) = planned?;
    provisioning.file.check_values(&provisioning.spec, &facts)?;
    provisioning.connections.add_forecast(&mut facts, &first_plan).await;
    let mut plan = planner(&facts);
    if provisioning.spec.is_adopted && !plan.is_refused() {
        let node_losses = Box::pin(node_loss::simulate(&provisioning, context.progress_lines())).await;
        plan = provisioning.planner(Request { node_losses, ..Request::default() })(&facts);
    }
    send(&if json {
        provision_json(&provisioning.spec, &facts, &plan).into()
    } else {
        plan_text(context, &provisioning.spec, &facts, &plan, details)
    })?;
    Ok(ExitCode::from(plan.exit_code()))
}

/// The first screen of a plan, and with `--details` each step.
fn plan_text(context: &Context, spec: &Spec, facts: &Facts, plan: &Plan, details: bool) -> Outgoing {
    let overview = context.render_verbatim(&overview_lines(spec, facts, plan, plan.is_new));
    match (plan.is_refused() || plan.steps.is_empty(), details) {
        (true, _) => overview,
        (false, true) => overview + context.render_verbatim(&step_lines(spec, facts, plan, true)),
        (false, false) => overview + Outgoing::of("\nEach step with its commands and files: add --details\n"),
    }
}

/// The specification of a cluster file, and the connections to its machines.
struct ProvisionContext {
    file: FileText,
    spec: Arc<Spec>,
    connections: Arc<Connections>,
    local_host: LocalHost,
    clock: Clock,
    /// The directory for the host keys and the log.
    folder: PathBuf,
}

impl ProvisionContext {
    fn open(context: &Context, file: &ClusterFile, purpose: Purpose) -> Result<Self, UserError> {
        let file = FileText::read(&file.file)?;
        let spec = Arc::new(file.spec(context.paths.home.as_deref())?);
        let access = Access::request(purpose, &spec, &context.options, &context.paths)?;
        let clock = Clock::start();
        let folder = provision_folder()?;
        let known_hosts = known_hosts(&folder, &spec);
        let connections = Connections::of(&spec, &access, known_hosts, &context.paths, clock, None)?;
        let connections = Arc::new(connections.with_logins(!context.has_json));
        connections.ask_in_background();
        let local_host = LocalHost::read(context.paths.host.clone());
        Ok(Self { file, spec, connections, local_host, clock, folder })
    }

    /// Makes the plans for a request.
    fn planner(&self, request: Request) -> PlanFn {
        let (spec, local_host) = (Arc::clone(&self.spec), self.local_host.clone());
        Arc::new(move |facts: &Facts| local_host.plan(&request, &spec, facts))
    }

    /// Reads the machines and plans.
    async fn read_and_plan(&self, planner: &PlanFn) -> Result<(Facts, Plan), UserError> {
        self.plan(planner, self.connections.inspect().await).await
    }

    /// Reads the machines and plans, after the steps of an earlier run have ended.
    async fn read_and_plan_when_idle(&self, planner: &PlanFn) -> Result<(Facts, Plan), UserError> {
        self.plan(planner, self.read_when_idle().await).await
    }

    async fn read_when_idle(&self) -> Facts {
        let on_wait = |step: &str| {
            print_notice(&format!("waiting for a step of an earlier run: {}", Text::new(step)));
        };
        self.connections.read_when_free(on_wait).await
    }

    /// Makes the plan. New keys are generated only if there is something to do.
    async fn plan(&self, planner: &PlanFn, mut facts: Facts) -> Result<(Facts, Plan), UserError> {
        let mut plan = planner(&facts);
        if plan.exit_code() != 0 && !self.spec.is_adopted {
            self.connections.add_new_keys(&mut facts).await?;
            plan = planner(&facts);
        }
        Ok((facts, plan))
    }
}

/// A request with the permissions of the command line.
fn request(task: Task, disks: &UsedDisks) -> Result<Request, UserError> {
    let permission = |text: &String| {
        let keeps = disks.import.contains(text);
        let what = format!("invalid value for {}: {text}", if keeps { "--import" } else { "--erase" });
        let invalid = || UserError::usage(what, "run the command without it, and copy the value that it prints");
        Ok(Erasure { keeps, ..Erasure::parse(text).ok_or_else(invalid)? })
    };
    let permissions = disks.erase.iter().chain(&disks.import).map(permission).collect::<Result<_, UserError>>()?;
    Ok(Request { task, permissions, ..Request::default() })
}

/// The directory for the state of `hatui provision` on this host.
fn provision_folder() -> Result<PathBuf, UserError> {
    let folder = state_folder().ok_or_else(|| UserError::outside("no home directory", "", "set XDG_STATE_HOME"))?;
    let folder = folder.join("provision");
    std::fs::DirBuilder::new().recursive(true).mode(0o700).create(&folder).map_err(|error| {
        let what = format!("cannot create {}", folder.display());
        UserError::outside(what, error.to_string(), "make its parent writable, or set XDG_STATE_HOME")
    })?;
    Ok(folder)
}

/// The file for the ssh host keys of the machines that hatui makes.
fn known_hosts(folder: &Path, spec: &Spec) -> PathBuf {
    folder.join(format!("{}.known_hosts", spec.name))
}
