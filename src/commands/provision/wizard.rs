//! `hatui provision` without a task: the wizard, and then the monitor on the new cluster.

use std::io::IsTerminal as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Arc;

use color_eyre::eyre::{self, WrapErr as _};

use super::super::context::SelectedCluster;
use super::super::watch::run_monitor;
use super::super::{Context, print};
use super::{FileText, clusters, provision_folder};
use crate::error::{UserError, UserErrorKind};
use crate::provision::spec::Spec;
use crate::provision::{Erasure, Facts, Request, plan_erasing};
use crate::runtime::provision::{
    EffectRunner, LocalHost, TestedCluster, WizardEnding, WizardFiles, refuse_read_only, run_wizard, scenario_from_spec,
};
use crate::runtime::stream::Stream;
use crate::runtime::{Clock, user_file};
use crate::session::ClusterEvent;
use crate::wizard::event::WizardPlanFn;
use crate::wizard::{DEMO_SPEED, Wizard};

/// The cluster file, in the current directory.
const FILE: &str = "cluster.toml";

const FOR_SCRIPTS: &str = "in scripts, use `hatui provision init`, `plan` and `apply`";

/// Where libvirt listens.
pub(super) const LIBVIRT: &str = "/run/libvirt/libvirt-sock";

/// Opens the wizard, and the monitor when the cluster is built.
pub(super) async fn wizard(context: &Context) -> eyre::Result<ExitCode> {
    refuse_read_only(&context.options, None)?;
    require_terminal(FOR_SCRIPTS)?;
    let config = context.config()?;
    let (clock, folder) = (Clock::start(), provision_folder()?);
    let (mut wizard, saved_text) = open(planner(context), context.paths.home.as_deref())?;
    if let Some(spec) = wizard.final_spec() {
        refuse_read_only(&context.options, Some((&spec, &config)))?;
    }
    let files = WizardFiles {
        options: context.options.clone(),
        paths: context.paths.clone(),
        folder: folder.clone(),
        state: context.state(false)?,
        file: PathBuf::from(FILE),
        known_content: saved_text,
    };
    let ending = show(context, &mut wizard, &mut EffectRunner::real(files, clock)).await?;
    let Some(spec) = wizard.checked_spec().filter(|_| ending == WizardEnding::Monitor) else {
        if Path::new(FILE).exists() {
            print(&format!("Run `hatui provision` again to continue with {FILE}.\n"))?;
        }
        return Ok(ExitCode::SUCCESS);
    };
    if let Some(lines) = clusters::add(context, &spec, &folder) {
        print(&format!("{} is ready. To monitor it, add these lines to clusters.toml:\n\n{lines}\n", spec.name))?;
        return Ok(ExitCode::SUCCESS);
    }
    Box::pin(run_monitor(&context.with_cluster(&spec.name))).await
}

/// The wizard, with the text of the cluster file if there is one.
fn open(planner: WizardPlanFn, home: Option<&Path>) -> Result<(Wizard, Option<String>), UserError> {
    let text = match user_file::read_text(Path::new(FILE)) {
        Ok(text) => text,
        Err(error) if error.is_missing => {
            return Ok((Wizard::blank(Path::new(LIBVIRT).exists(), Some(FILE.to_owned()), planner), None));
        }
        Err(error) => return Err(UserError::outside(format!("cannot read {FILE}"), error.cause, error.fix)),
    };
    let file = FileText { path: FILE.into(), text, kind: UserErrorKind::Config };
    let draft = file.draft(home)?;
    let removes_node = draft.nodes.iter().any(|node| node.remove);
    if draft.adopted || removes_node || draft.nodes.len() > 3 || draft.volumes.len() > 1 {
        let what = format!("the wizard cannot edit {FILE}: it builds two or three nodes with one volume");
        return Err(UserError::usage(
            what,
            "edit the file, then run `hatui provision plan` and `hatui provision apply`",
        ));
    }
    Ok((Wizard::resume(draft, FILE.to_owned(), planner), Some(file.text)))
}

pub(super) fn planner(context: &Context) -> WizardPlanFn {
    let local_host = LocalHost::read(context.paths.host.clone());
    Arc::new(move |spec: &Spec, facts: &Facts, erase: &[Erasure]| {
        local_host.plan(&Request { permissions: erase.to_vec(), ..Request::default() }, spec, facts)
    })
}

/// Shows a wizard until the user leaves it.
pub(super) async fn show(
    context: &Context,
    wizard: &mut Wizard,
    runner: &mut EffectRunner,
) -> eyre::Result<WizardEnding> {
    let config = context.config()?;
    let appearance = context.appearance(&config, 0);
    let ending = run_wizard(wizard, runner, appearance, context.asks_background(&config), context.has_mouse(&config));
    Box::pin(ending).await.wrap_err("the wizard cannot use the terminal")
}

/// The wizards of the demo.
#[derive(Clone, Copy)]
pub(in crate::commands) enum DemoWizard {
    Provision,
    Complete,
}

/// Opens a wizard on simulated machines. Returns the cluster for the monitor; `None`: the user quit.
pub(in crate::commands) async fn demo(
    context: &Context,
    kind: DemoWizard,
    seed: u64,
) -> eyre::Result<Option<SelectedCluster>> {
    refuse_read_only(&context.options, None)?;
    require_terminal(FOR_SCRIPTS)?;
    let clock = Clock::starting_at(Clock::start().now()).faster(DEMO_SPEED);
    let (mut wizard, mut runner) = match kind {
        DemoWizard::Provision => (Wizard::blank(true, None, Arc::new(plan_erasing)), EffectRunner::simulated(clock)),
        DemoWizard::Complete => EffectRunner::completing_demo(clock).await?,
    };
    let ending = show(context, &mut wizard, &mut runner).await?;
    let Some(spec) = wizard.checked_spec().filter(|_| ending == WizardEnding::Monitor) else { return Ok(None) };
    let Some(TestedCluster { cluster, times }) = runner.into_tested_cluster() else {
        return Ok(Some(context.simulated(&spec.name, &scenario_from_spec(&spec)?, seed, Clock::start().now())));
    };

    // The monitor runs in real time, from where the faster clock of the wizard has arrived.
    let clock = Clock::starting_at(clock.now());
    cluster.set_clock(move || clock.now());
    let mut selected = context.on_simulator(&spec.name, &spec.name, cluster, clock);
    selected.session.take_event(ClusterEvent::Past { left: Vec::new(), times });
    Ok(Some(selected))
}

pub(super) fn require_terminal(hint: &str) -> Result<(), UserError> {
    if !Stream::Output.is_terminal() || !std::io::stdin().is_terminal() {
        return Err(UserError::usage("the wizard needs a terminal", hint));
    }
    Ok(())
}
