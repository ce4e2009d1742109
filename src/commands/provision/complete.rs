//! `hatui provision complete`: in the wizard, or with the answers from a file.

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Arc;

use color_eyre::eyre;

use super::apply::{ChangeOutcome, ConfirmOption, print_untested, review_and_run};
use super::init::require_read;
use super::prompt::not_confirmed;
use super::repair_end::{self, operator};
use super::{FileText, ProvisionContext, plan_text, provision_folder, wizard};
use crate::cli::provision::CompleteArgs;
use crate::commands::logins::{SudoOffer, allow_prompts, join_cluster};
use crate::commands::watch::continue_monitor;
use crate::commands::{Context, print, send};
use crate::error::{UserError, UserErrorKind};
use crate::model::Text;
use crate::model::tools::run_mark::RunKind;
use crate::provision::complete::Outline;
use crate::provision::draft::Draft;
use crate::provision::spec::Spec;
use crate::provision::{
    Check, Facts, Level, Plan, Probe, ProvisionSession, Request, Section, SessionGoal, SessionStage, adoption_obstacle,
};
use crate::report::JsonError;
use crate::report::completion::{completion_json, undo_lines};
use crate::report::provision::provision_error_json;
use crate::runtime::provision::{
    Connections, EffectRunner, Endpoint, LocalHost, Purpose, RepairRun, RunningCluster, WizardEnding, WizardFiles,
    completion_undo, refuse_read_only,
};
use crate::runtime::select::Selection;
use crate::runtime::stream::print_notice;
use crate::runtime::{Clock, user_file};
use crate::secrets::{Exception, Outgoing};
use crate::transport::SudoScope;
use crate::wire::sha256_hex;
use crate::wizard::Wizard;
use crate::wizard::event::Discovery;

/// A cluster that was read, with the answers so far.
struct OpenCluster {
    provisioning: ProvisionContext,
    draft: Draft,
    found: Discovery,
    /// Its name in `clusters.toml`.
    entry: Option<String>,
}

pub(super) async fn run(context: &Context, args: &CompleteArgs) -> eyre::Result<ExitCode> {
    let context = &Context { has_json: args.json, ..context.clone() };
    if *args == CompleteArgs::default() {
        refuse_read_only(&context.options, None)?;
        wizard::require_terminal("in scripts, add --dry-run or --yes, and --answers FILE")?;
        let mut selection = context.cluster(None).await?.selection;
        return match in_wizard(context, &mut selection).await? {
            Some(code) => Ok(code),
            None => Box::pin(continue_monitor(context, Some(selection))).await,
        };
    }
    match open_for_script(context, args).await {
        Ok(Some(cluster)) => {
            let connections = Arc::clone(&cluster.provisioning.connections);
            connections.ask_in_background();
            let code = in_script(context, cluster, args).await;
            connections.close().await;
            code
        }
        Ok(None) => Ok(ExitCode::from(2)),
        Err(error) => {
            if args.json {
                print(&provision_error_json(JsonError::of(&error.what, &error.cause, &error.hint)))?;
            }
            Err(error.into())
        }
    }
}

async fn open_for_script(context: &Context, args: &CompleteArgs) -> Result<Option<OpenCluster>, UserError> {
    if !args.dry_run {
        refuse_read_only(&context.options, None)?;
        if args.json && !args.yes {
            return Err(not_confirmed("--dry-run or --yes"));
        }
    }
    let file = answers_file(args.answers.as_deref())?;
    let mut selection = context.cluster(None).await?.selection;
    use_sudo(&mut selection);
    open(context, &selection, file, if args.dry_run { Purpose::Read } else { Purpose::Change }).await
}

/// Its mistakes are found before the first login.
pub(super) fn answers_file(path: Option<&Path>) -> Result<FileText, UserError> {
    let mut file = FileText { path: PathBuf::new(), text: String::new(), kind: UserErrorKind::Usage };
    if let Some(path) = path {
        file.path.push(path);
        file.text = user_file::read_text(path).map_err(|error| UserError {
            cause: error.cause,
            ..UserError::usage(format!("cannot read the answers in {}", path.display()), error.fix)
        })?;
        file.answers()?;
    }
    Ok(file)
}

/// As in a cluster file, a user other than root means sudo.
pub(super) fn use_sudo(selection: &mut Selection) {
    for node in &mut selection.nodes {
        let user = node.transport.ssh().and_then(|target| target.user.as_deref());
        node.options.sudo |=
            user.is_some_and(|user| user != "root") || node.transport.sudo().is_some_and(|sudo| sudo.is_enabled());
    }
}

/// The connections to the selected nodes, and their names.
pub(super) fn connect(
    context: &Context,
    selection: &Selection,
    purpose: Purpose,
    clock: Clock,
) -> Result<(Arc<Connections>, Vec<String>), UserError> {
    if selection.read_only && purpose == Purpose::Change {
        return Err(UserError::usage(
            "refused: this cluster is read-only",
            "remove `read-only` from its entry in clusters.toml",
        ));
    }
    let mut endpoints: Vec<Endpoint> = Vec::new();
    for node in &selection.nodes {
        // The rules that are enough for the monitor do not allow the steps.
        if let Some(sudo) = node.transport.sudo().filter(|sudo| sudo.is_enabled()) {
            sudo.enable(SudoScope::Everything);
        }
        endpoints.push(Endpoint { transport: node.transport.clone(), sudo: node.options.sudo });
    }
    let names: Vec<String> = selection.nodes.iter().map(|node| node.key.to_string()).collect();
    let nodes =
        Arc::new(Connections::running(endpoints, names.clone(), &context.paths, clock).with_logins(!context.has_json));
    nodes.ask_in_background();
    Ok((nodes, names))
}

/// `None`: the nodes are not one whole cluster, and the refusal was printed.
async fn open(
    context: &Context,
    selection: &Selection,
    file: FileText,
    purpose: Purpose,
) -> Result<Option<OpenCluster>, UserError> {
    let clock = Clock::start();
    let (nodes, names) = connect(context, selection, purpose, clock)?;
    let opened = describe(context, &nodes, &names, file, purpose, clock).await;
    if !matches!(opened, Ok(Some(_))) {
        nodes.close().await;
    }
    Ok(opened?.map(|cluster| OpenCluster { entry: selection.title.clone(), ..cluster }))
}

async fn describe(
    context: &Context,
    nodes: &Connections,
    names: &[String],
    file: FileText,
    purpose: Purpose,
    clock: Clock,
) -> Result<Option<OpenCluster>, UserError> {
    let facts = nodes
        .read_when_free(|step| print_notice(&format!("waiting for a step of an earlier run: {}", Text::new(step))))
        .await;
    require_read(names, &facts)?;
    let mut cluster = RunningCluster::describe(nodes, &facts);
    if let Some((what, fix)) = adoption_obstacle(&facts) {
        let refusal = Check { level: Level::Refused, section: Section::Machines, node: None, what, fix };
        let spec = Spec { name: cluster.draft.name, ..Spec::default() };
        let _ =
            print_plan(context, &spec, &Facts::default(), &Plan { checks: vec![refusal], ..Plan::default() }, false)?;
        return Ok(None);
    }
    let described = cluster.spec()?;
    if purpose == Purpose::Change {
        refuse_read_only(&context.options, Some((&described, &context.config()?)))?;
    }
    if Path::new(wizard::LIBVIRT).exists() {
        cluster.find_host().await?;
    }
    file.answer(&mut cluster.draft)?;
    let (connections, found) = cluster.read(purpose).await?;
    let local_host = LocalHost::read(context.paths.host.clone());
    let provisioning =
        ProvisionContext { file, spec: cluster.spec()?, connections, local_host, clock, folder: provision_folder()? };
    Ok(Some(OpenCluster { provisioning, draft: cluster.draft, found, entry: None }))
}

fn print_plan(
    context: &Context,
    spec: &Spec,
    facts: &Facts,
    plan: &Plan,
    details: bool,
) -> Result<ExitCode, UserError> {
    send(&if context.has_json {
        completion_json(spec, facts, plan, None).into()
    } else {
        plan_text(context, spec, facts, plan, details)
    })?;
    Ok(ExitCode::from(plan.exit_code()))
}

async fn in_script(context: &Context, cluster: OpenCluster, args: &CompleteArgs) -> eyre::Result<ExitCode> {
    let OpenCluster { provisioning, found, entry, .. } = cluster;
    let spec = &provisioning.spec;
    let planner = provisioning.planner(Request::default());
    let mut session = ProvisionSession::new(Arc::clone(spec), planner, SessionGoal::Apply, found.facts);
    if args.dry_run {
        return Ok(print_plan(context, spec, session.facts(), session.plan(), args.details)?);
    }
    let operator = operator(context, &provisioning, entry, false)?;
    let connections = Arc::clone(&provisioning.connections);
    let run = Arc::new(RepairRun::new(operator, RunKind::Completion, None, &session, connections, provisioning.clock)?);
    let outcome = review_and_run(context, &provisioning, &mut session, ConfirmOption::Yes(args.yes), Some(&run)).await;

    let has_run = session.stage() == SessionStage::Done;
    let mut changes = if has_run { Outline::of(spec, session.facts()).changes } else { Vec::new() };
    let is_unfinished = !changes.is_empty() && !matches!(outcome, Ok(ChangeOutcome::Done));
    changes.retain(|change| !is_unfinished || change.has_begun(session.apply()));
    let printed = if args.json {
        print(&completion_json(spec, session.facts(), session.plan(), session.apply().outcome()))
    } else if has_run {
        send(&context.render_verbatim(&undo_lines(&changes, is_unfinished)))
    } else {
        Ok(true)
    };
    let outcome = repair_end::finish(&run, &session, outcome, completion_undo(&changes)).await;
    printed?;
    match outcome? {
        ChangeOutcome::Stopped(code) => return Ok(code),
        ChangeOutcome::Done => print_untested(spec, "hatui drill"),
        ChangeOutcome::NothingToDo => {}
    }
    Ok(ExitCode::SUCCESS)
}

/// Offers the other members, and opens the wizard. Returns the exit code; `None`: the user wants the monitor next.
pub(in crate::commands) async fn in_wizard(
    context: &Context,
    selection: &mut Selection,
) -> eyre::Result<Option<ExitCode>> {
    use_sudo(selection);
    if allow_prompts(selection) {
        Box::pin(join_cluster(selection, &context.config()?, SudoOffer::Made))
            .await
            .map_err(|failed| failed.error())?;
    }
    print_notice("reading the nodes");
    let Some(OpenCluster { provisioning, draft, found, entry }) =
        Box::pin(open(context, selection, answers_file(None)?, Purpose::Change)).await?
    else {
        return Ok(Some(ExitCode::from(2)));
    };
    let plan = provisioning.planner(Request::default())(&found.facts);
    let outline = Outline::of(&found.spec, &found.facts);
    if plan.steps.is_empty() && outline.open.is_empty() && !outline.may_add_vote {
        provisioning.connections.close().await;
        return Ok(Some(print_plan(context, &found.spec, &found.facts, &plan, false)?));
    }
    let kept = kept_answers(&provisioning.folder, &found);
    let operator = operator(context, &provisioning, entry, false)?;
    let files = WizardFiles {
        options: context.options.clone(),
        paths: context.paths.clone(),
        folder: provisioning.folder,
        state: context.state(false)?,
        file: PathBuf::new(),
        known_content: None,
    };
    let mut runner =
        EffectRunner::real(files, provisioning.clock).connected(provisioning.connections).operated_by(operator);
    let mut wizard = Wizard::completing(draft, found, false, wizard::planner(context));
    if let Ok(text) = user_file::read_text(&kept) {
        wizard.restore_answers(&text);
    }
    let ending = wizard::show(context, &mut wizard, &mut runner).await;
    keep_answers(&kept, wizard.answers_to_keep());
    let ending = ending?;
    send(&context.render_verbatim(&undo_lines(wizard.begun_changes(), wizard.is_unfinished())))?;
    Ok((ending == WizardEnding::Quit).then(|| ExitCode::from(if wizard.is_unfinished() { 2 } else { 0 })))
}

/// The file for the answers of an unfinished wizard. Its name depends on the machines, because the same plug on another cluster of
/// this name is another machine.
fn kept_answers(folder: &Path, found: &Discovery) -> PathBuf {
    let machines = found.facts.nodes.iter().filter_map(Probe::read).map(|machine| machine.id.clone());
    let mut marks: Vec<String> = machines.chain(found.spec.nodes.iter().map(|node| node.address.to_string())).collect();
    marks.sort();
    folder.join(format!("{}.{:.12}.answers.toml", found.spec.name, sha256_hex(marks.join(" "))))
}

fn keep_answers(path: &Path, answers: Option<String>) {
    let Some(text) = answers else { return drop(std::fs::remove_file(path)) };
    print_notice(&match user_file::replace(path, &Outgoing::whole(text, Exception::Configuration)) {
        Ok(()) => format!("the answers are kept for the next start, without a typed password: {}", path.display()),
        Err(error) => format!("cannot keep the answers in {}: {error}", path.display()),
    });
}
