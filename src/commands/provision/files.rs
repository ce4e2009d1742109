//! `hatui provision plan --out DIR`: the files of a plan, to look at them or to check them with other tools.

use std::collections::BTreeMap;
use std::io::Write;
use std::path::{Component, Path, PathBuf};
use std::process::ExitCode;

use super::super::{Context, print};
use super::{FileText, ProvisionContext};
use crate::cli::ClusterFile;
use crate::error::UserError;
use crate::provision::spec::Spec;
use crate::provision::{
    Facts, Input, Job, MachineId, NewKeys, PlanState, Probe, Request, Step, expected_host, plan, without_plain_secrets,
};
use crate::report::provision::checks_text;
use crate::runtime::provision::{Access, Purpose};
use crate::runtime::stream::{Stream, print_notice};
use crate::runtime::user_file;
use crate::secrets::{Exception, Outgoing};

/// Writes each file that the machines have from hatui or would get to `folder/MACHINE/PATH`, the parts of the CIB among them. Prints their
/// paths. Secrets are left out. Machines that exist are read, with the errors and exit codes of the plan; for those that hatui
/// makes, the files of a new cluster are written without any connection, for a host with libvirt's defaults.
pub(super) async fn write_all(context: &Context, file: &ClusterFile, folder: &Path) -> Result<ExitCode, UserError> {
    let text = FileText::read(&file.file)?;
    let spec = text.spec(context.paths.home.as_deref())?;
    let is_read = spec.machines.is_none();
    let (facts, plan) = if is_read {
        let provisioning = ProvisionContext::open(context, file, Purpose::Read)?;
        let result = provisioning.read_and_plan(&provisioning.planner(Request::default())).await;
        provisioning.connections.close().await;
        result?
    } else {
        Access::request(Purpose::Read, &spec, &context.options, &context.paths)?;
        let hosts = vec![Probe::Read(Box::new(expected_host(&spec))); spec.hosts().len()];
        let new_keys = NewKeys { logins: vec![String::new()], ..NewKeys::default() };
        let others = [(MachineId::Qnetd, Probe::Read(Box::default()))].into();
        let facts =
            Facts { hosts, nodes: vec![Probe::Absent; spec.nodes.len()], others, fresh: new_keys, ..Facts::default() };
        let plan = plan(&spec, &facts);
        (facts, plan)
    };
    text.check_values(&spec, &facts)?;
    Stream::Error.show(&checks_text(&plan.checks).into());
    if !is_read {
        print_notice("note: no machine was read: facts are assumed, and fence agents are not checked");
    }
    if plan.state() == PlanState::Unknown {
        print_notice("no files written: those of existing machines depend on their disks and versions");
        return Ok(ExitCode::from(plan.exit_code()));
    }
    // A machine is defined twice. The first definition counts, which has its first-boot disk.
    let is_definition = |step: &&Step| matches!(step.job, Job::Run(..));
    let (definitions, files): (Vec<_>, Vec<_>) = plan.steps.iter().partition(is_definition);
    let planned = files.into_iter().chain(definitions.into_iter().rev()).filter_map(|step| file_of(&spec, step));
    for (path, text) in existing_files(&spec, &facts).chain(planned).collect::<BTreeMap<_, _>>() {
        let target = folder.join(path);
        let written = target.parent().map_or(Ok(()), std::fs::create_dir_all);
        let text = Outgoing::whole(without_plain_secrets(text), Exception::Configuration);
        written.and_then(|()| user_file::private().open(&target)?.write_all(text.as_bytes())).map_err(|error| {
            let what = format!("cannot write {}", target.display());
            UserError::outside(what, error.to_string(), "choose another directory with --out")
        })?;
        print(&format!("{}\n", target.display()))?;
    }
    // Without a report, it is unknown whether there is something to do.
    Ok(ExitCode::from(if is_read || plan.is_refused() { plan.exit_code() } else { 0 }))
}

/// The paths and the texts of the files that hatui wrote to the nodes before.
fn existing_files<'a>(spec: &'a Spec, facts: &'a Facts) -> impl Iterator<Item = (PathBuf, &'a str)> {
    let nodes = spec.nodes.iter().zip(&facts.nodes).filter_map(|(node, probe)| Some((&node.name, probe.read()?)));
    nodes.flat_map(|(name, machine)| {
        machine.files.iter().filter(|(_, file)| file.written.is_some()).filter_map(move |(path, file)| {
            // These paths come from a node, and are not trusted.
            let path = Path::new(path.trim_start_matches('/'));
            let is_below = path.components().all(|part| matches!(part, Component::Normal(_)));
            Some((Path::new(name).join(path), file.text.as_deref().filter(|_| is_below)?))
        })
    })
}

/// The path and the text of what a step writes to a file or passes to libvirt.
fn file_of<'a>(spec: &Spec, step: &'a Step) -> Option<(PathBuf, &'a str)> {
    match &step.job {
        Job::Write { path, content: Input::Text(text), .. } if !text.trim().is_empty() => {
            Some((Path::new(step.place.name(spec)).join(path.trim_start_matches('/')), text.as_str()))
        }
        Job::Run(argv, Input::Text(text)) if argv.arguments().iter().any(|word| word == "define") => {
            let domain = hatui_parsers::xml::tree(text)?;
            let name = domain.root_element().children().find(|child| child.has_tag_name("name"))?.text()?;
            let node = spec.nodes.iter().find(|node| node.name == name)?;
            Some((Path::new(step.place.name(spec)).join(format!("{}.xml", node.name)), text.as_str()))
        }
        _ => None,
    }
}
