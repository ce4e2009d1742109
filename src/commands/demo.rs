//! `hatui demo`: the monitor on a simulated cluster, or the wizard on simulated machines.

mod warm_up;

use std::process::ExitCode;

use color_eyre::eyre;

use super::context::{SelectedCluster, named_scenario};
use super::provision::DemoWizard;
use super::watch::{session, show};
use super::{Context, print, provision};
use crate::error::UserError;
use crate::runtime::Clock;
use crate::session::WantedClient;
use crate::sim::{Scenario, Sim};

/// The names of the wizards among the scenarios.
const PROVISION: &str = "provision";
const COMPLETE: &str = "complete";
pub(super) const WIZARDS: [&str; 2] = [PROVISION, COMPLETE];

/// Opens the monitor on a simulated cluster, until the user quits. The wizard builds the cluster first.
pub(super) async fn run_demo(context: &Context, scenario: &str, seed: u64) -> eyre::Result<ExitCode> {
    let mut target = if WIZARDS.contains(&scenario) {
        let kind = if scenario == COMPLETE { DemoWizard::Complete } else { DemoWizard::Provision };
        let Some(built) = Box::pin(provision::demo(context, kind, seed)).await? else { return Ok(ExitCode::SUCCESS) };
        built
    } else {
        warmed_up(context, scenario, seed)?
    };
    let choice = context.client_choice(None, &[])?;
    target.session.want_client(WantedClient { service: None, choice, writes: true });
    let mut monitor = session(context, target, None)?;
    // The first screen then has the time of the last failover.
    if scenario == Scenario::DEFAULT {
        monitor.app.read_history();
    }
    show(monitor).await?;
    Ok(ExitCode::SUCCESS)
}

/// The cluster of a scenario, which has been running and watched for a while.
fn warmed_up(context: &Context, name: &str, seed: u64) -> Result<SelectedCluster, UserError> {
    let scenario = named_scenario(name)?;
    let now = Clock::start().now();
    let start = now.before(warm_up::WARM_UP);
    let mut sim = Sim::with_records(&scenario, seed, start);
    let watched = warm_up::watch(&mut sim, start);
    let mut target = context.running(name, &scenario, sim, now);
    if let Some(watched) = watched {
        target.session.continue_charts(watched);
    }
    Ok(target)
}

/// Lists the scenarios.
pub(crate) fn scenarios() -> Result<ExitCode, UserError> {
    for name in Scenario::names() {
        let about = Scenario::named(name).map_or_default(|scenario| scenario.about().to_owned());
        print(&format!("{name:12}  {about}\n"))?;
    }
    print(&format!("{PROVISION:12}  The wizard of `hatui provision`: two new machines become such a cluster\n"))?;
    print(&format!("{COMPLETE:12}  The wizard of `hatui provision complete`, on a cluster from a tutorial\n"))?;
    Ok(ExitCode::SUCCESS)
}
