//! `hatui provision` without a task: the wizard, and then the monitor on the new cluster.
#![expect(clippy::disallowed_methods, reason = "the wizard continues with the cluster file")]

use std::io::{ErrorKind, IsTerminal as _};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Arc;

use color_eyre::eyre::{self, WrapErr as _};

use super::super::demo::scenario_from_spec;
use super::super::watch::run_monitor;
use super::super::{Context, print};
use super::{ProvisionContext, clusters, failover_test, provision_folder};
use crate::error::UserError;
use crate::format::{CLUSTER_FILE, NewerFormat};
use crate::provision::{Draft, Erasure, Facts, Request, Spec, plan_erasing};
use crate::runtime::Clock;
use crate::runtime::provision::{
    Connections, EffectRunner, FailoverTestFn, LocalHost, ProgressLines, WizardFiles, refuse_read_only, run_wizard,
};
use crate::wizard::{DEMO_SPEED, Wizard, WizardPlanFn};

/// The cluster file, in the current directory.
const FILE: &str = "cluster.toml";

const TERMINAL_FAILED: &str = "the wizard cannot use the terminal";

/// Where libvirt listens.
const LIBVIRT: &str = "/run/libvirt/libvirt-sock";

/// Opens the wizard, and the monitor when the cluster is built.
pub(super) async fn wizard(context: &Context) -> eyre::Result<ExitCode> {
    refuse_read_only(&context.options, None)?;
    require_terminal()?;
    let config = context.config()?;
    let (clock, folder) = (Clock::start(), provision_folder()?);
    let local_host = LocalHost::read(context.paths.host.clone());
    let planner_host = local_host.clone();
    let planner: WizardPlanFn = Arc::new(move |spec: &Spec, facts: &Facts, erase: &[Erasure]| {
        planner_host.plan(&Request { permissions: erase.to_vec(), ..Request::default() }, spec, facts)
    });
    let (mut wizard, saved_text) = open(planner)?;
    if let Some(spec) = wizard.final_spec() {
        refuse_read_only(&context.options, Some((&spec, &config)))?;
    }
    let files = WizardFiles {
        options: context.options.clone(),
        paths: context.paths.clone(),
        folder: folder.clone(),
        file: PathBuf::from(FILE),
        known_content: saved_text,
    };
    let test_failover = |connections: Arc<Connections>, lines: ProgressLines| -> FailoverTestFn<'_> {
        let (local_host, folder) = (local_host.clone(), folder.clone());
        Box::pin(async move {
            let Some(spec) = connections.spec().cloned() else { return String::new() };
            failover_test::in_wizard(context, &ProvisionContext { spec, connections, local_host, clock, folder }, lines)
                .await
        })
    };
    let appearance = context.appearance(&config, 0);
    let is_monitor = run_wizard(&mut wizard, EffectRunner::real(files, clock), appearance, &test_failover)
        .await
        .wrap_err(TERMINAL_FAILED)?;
    let Some(spec) = wizard.spec().filter(|_| is_monitor) else {
        if Path::new(FILE).exists() {
            print(&format!("Run `hatui provision` again to continue with {FILE}.\n"))?;
        }
        return Ok(ExitCode::SUCCESS);
    };
    if let Some(lines) = clusters::add(context, &spec, &folder) {
        print(&format!("{} is ready. To monitor it, add these lines to the clusters file:\n\n{lines}\n", spec.name))?;
        return Ok(ExitCode::SUCCESS);
    }
    Box::pin(run_monitor(&context.with_cluster(&spec.name))).await
}

/// The wizard, with the text of the cluster file if the wizard can write all of it.
fn open(planner: WizardPlanFn) -> Result<(Wizard, Option<String>), UserError> {
    let text = match std::fs::read_to_string(FILE) {
        Ok(text) => text,
        Err(error) if error.kind() == ErrorKind::NotFound => {
            return Ok((Wizard::new(Path::new(LIBVIRT).exists(), Some(FILE.to_owned()), planner), None));
        }
        Err(error) => return Err(UserError::outside(format!("cannot read {FILE}"), error.to_string(), "")),
    };
    CLUSTER_FILE
        .check_toml(&text)
        .map_err(|newer| UserError::config(format!("cannot read {FILE}"), newer.to_string(), NewerFormat::FIX))?;
    let draft = Draft::parse(&text).map_err(|spec_error| {
        UserError::config(
            format!("invalid cluster file {FILE}"),
            spec_error.why,
            "correct it, or start in another directory",
        )
    })?;
    if draft.adopted || draft.nodes.len() > 2 || draft.volumes.len() > 1 {
        let what = format!("the wizard cannot edit {FILE}: it builds two nodes with one volume");
        return Err(UserError::usage(what, "edit the file, then run `hatui provision plan`"));
    }
    // Comments and other formatting would be lost.
    let saved_text = (draft.text() == text).then_some(text);
    Ok((Wizard::resume(draft, FILE.to_owned(), planner), saved_text))
}

/// Opens the wizard on simulated machines. Returns the cluster for the monitor; `None`: the user quit.
pub(in crate::commands) async fn demo(context: &Context) -> eyre::Result<Option<Spec>> {
    refuse_read_only(&context.options, None)?;
    require_terminal()?;
    let appearance = context.appearance(&context.config()?, 0);
    let clock = Clock::starting_at(Clock::start().now()).faster(DEMO_SPEED);
    let mut wizard = Wizard::new(true, None, Arc::new(plan_erasing));
    let test_failover = |connections: Arc<Connections>, lines: ProgressLines| -> FailoverTestFn<'static> {
        Box::pin(async move {
            let Some(spec) = connections.spec().cloned() else { return String::new() };
            match scenario_from_spec(&spec) {
                Ok(scenario) => failover_test::simulated(spec, connections.read().await, &scenario, clock, lines).await,
                Err(error) => error.to_string(),
            }
        })
    };
    let is_monitor = run_wizard(&mut wizard, EffectRunner::simulated(clock), appearance, &test_failover)
        .await
        .wrap_err(TERMINAL_FAILED)?;
    Ok(wizard.spec().filter(|_| is_monitor))
}

fn require_terminal() -> Result<(), UserError> {
    if !std::io::stdout().is_terminal() || !std::io::stdin().is_terminal() {
        let hint = "in scripts, use `hatui provision init`, `plan` and `apply`";
        return Err(UserError::usage("the wizard needs a terminal", hint));
    }
    Ok(())
}
