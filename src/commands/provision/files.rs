//! `hatui provision plan --out DIR`: the files of a plan, to look at them or to check them with other tools.
#![expect(clippy::disallowed_methods, reason = "this writes files")]

use std::io::{Write as _, stderr};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use super::super::{Context, print};
use super::{Ground, read_spec};
use crate::cli::{ClusterFile, UsedDisks};
use crate::error::UserError;
use crate::provision::{Facts, Fresh, Input, Job, Place, Seen, Spec, Step, expected_host, plan};
use crate::report::checks_text;

/// Writes each file that the machines would get to `folder/MACHINE/PATH`, the parts of the CIB among them. Prints their
/// paths. Secrets are left out. Machines that exist are read, with the errors and exit codes of the plan; for those that hatui
/// makes, the files of a new cluster are written without any connection, for a host with libvirt's defaults.
pub(super) async fn write_all(context: &Context, file: &ClusterFile, folder: &Path) -> Result<ExitCode, UserError> {
    let spec = read_spec(file)?;
    let is_read = spec.machines.is_none();
    let plan = if is_read {
        let ground = Ground::open(context, file)?;
        let looked = ground.look(&ground.planner(&UsedDisks::default(), None)?).await;
        ground.site.close().await;
        looked?.1
    } else {
        let hosts = vec![Seen::Read(Box::new(expected_host(&spec))); spec.hosts().len()];
        let fresh = Fresh { logins: vec![String::new()], ..Fresh::default() };
        let others = [(Place::Qnetd, Seen::Read(Box::default()))].into();
        plan(&spec, &Facts { hosts, nodes: vec![Seen::Absent; spec.nodes.len()], others, fresh })
    };
    let _ = write!(stderr(), "{}", checks_text(&plan.checks));
    if !is_read {
        let _ = writeln!(stderr(), "note: no machine was read: facts are assumed, and fence agents are not checked");
    }
    for step in &plan.steps {
        let Some((path, text)) = file_of(&spec, step) else { continue };
        let target = folder.join(path);
        let written = target.parent().map_or(Ok(()), std::fs::create_dir_all);
        written.and_then(|()| std::fs::write(&target, text)).map_err(|error| {
            let what = format!("cannot write {}", target.display());
            UserError::outside(what, error.to_string(), "choose another directory with --out")
        })?;
        print(&format!("{}\n", target.display()))?;
    }
    // Without a report, it is unknown whether there is something to do.
    Ok(ExitCode::from(if is_read || plan.is_refused() { plan.exit_code() } else { 0 }))
}

/// The path and the text of what a step writes to a file or passes to libvirt.
fn file_of<'a>(spec: &Spec, step: &'a Step) -> Option<(PathBuf, &'a str)> {
    match &step.job {
        Job::Write { path, content: Input::Text(text), .. } if !text.trim().is_empty() => {
            Some((Path::new(step.place.name(spec)).join(path.trim_start_matches('/')), text.as_str()))
        }
        Job::Run(_, Input::Text(text)) if step.words.ends_with("define the machine") => {
            let node = spec.nodes.iter().find(|node| text.contains(&format!("<name>{}</name>", node.name)))?;
            Some((Path::new(step.place.name(spec)).join(format!("{}.xml", node.name)), text.as_str()))
        }
        _ => None,
    }
}
