//! Where a node gets its packages: from the mirror of its system or of the site, or from the archive if its release has ended.

use std::collections::{BTreeMap, BTreeSet};

use super::{Level, Planner};
use crate::facts::{AptSource, MirrorAnswer};
use crate::spec::Spec;
use crate::wire::Argv;
use crate::{Input, Job, Machine, MachineId, Medium};

/// Where Ubuntu keeps the releases that have ended.
const ARCHIVE: &str = "http://old-releases.ubuntu.com/ubuntu";

const PROXY_FILE: &str = "/etc/apt/apt.conf.d/95hatui-proxy";

/// The mirror that replaces those of the system, by the report of a node or of its host; `None`: they stay.
pub(super) fn replacement<'a>(spec: &'a Spec, reporter: &Machine) -> Option<&'a str> {
    let has_ended = matches!(reporter.mirror, Some(MirrorAnswer::Ended { .. }));
    spec.packages.mirror.as_deref().or(has_ended.then_some(ARCHIVE))
}

/// Prepares apt on a node that is about to get the packages in `due`.
pub(super) fn steps(planner: &mut Planner<'_>, node_index: usize, due: &[String]) {
    let spec = planner.spec;
    let access = &spec.packages;
    let name = Some(spec.nodes[node_index].name.as_str());
    let machine = planner.facts.nodes[node_index].read();
    if let (Some(mirror), Some(machine)) = (&access.mirror, machine)
        && !machine.apt_sources.iter().any(|source| source.url == *mirror || may_be_distribution(source))
    {
        let what = "`mirror` is not used: no source of Debian or Ubuntu found in /etc/apt";
        planner.check(Level::Warning, name, what, "configure the mirror on the node");
    }
    if !planner.os(node_index).installs() {
        return;
    }
    check_answer(planner, node_index, due);
    if let Some(proxy) = &access.proxy {
        let text =
            format!("// Written by hatui.\nAcquire::http::Proxy \"{proxy}\";\nAcquire::https::Proxy \"{proxy}\";\n");
        planner.ensure_file(node_index, PROXY_FILE, &text);
    } else {
        planner.remove(node_index, &[PROXY_FILE]);
    }
    // The end of a release alone changes nothing on a node that is complete.
    if let Some(machine) = machine.filter(|_| access.mirror.is_some() || !due.is_empty())
        && let Some(mirror) = replacement(spec, machine)
    {
        for (file, urls) in outdated(&machine.apt_sources, mirror) {
            planner.step(
                MachineId::Node(node_index),
                format!("use {mirror} in {file}"),
                rewrite(file, &urls, mirror),
                1,
            );
        }
    }
}

/// Reports the answer of the mirror. For a machine that does not run yet, its host has asked.
fn check_answer(planner: &mut Planner<'_>, node_index: usize, due: &[String]) {
    let facts = planner.facts;
    let node = &planner.spec.nodes[node_index];
    let reporter = facts.nodes[node_index].read().or_else(|| facts.machine(MachineId::Host(node.host)));
    let is_new_ubuntu = facts.nodes[node_index].read().is_none() && planner.machines[node_index].system == "ubuntu";
    if is_new_ubuntu && node_index == 0 && reporter.is_some_and(|host| host.missing.contains("curl")) {
        let what = "not checked whether this release of Ubuntu still gets packages: the libvirt host has no curl";
        planner.check(Level::Warning, None, what, "install curl there");
    }
    let Some(answer) = reporter.and_then(|reporter| reporter.mirror.as_ref()) else { return };
    let release = Medium::of_machine(&planner.machines[node_index]).title().unwrap_or_default();
    let own = planner.spec.packages.mirror.as_deref();
    let mirror = own.unwrap_or("the mirror of Ubuntu");
    match answer {
        MirrorAnswer::Ended { supported } => {
            let what = format!("{release} has ended: no security updates, packages from old-releases.ubuntu.com");
            let fix = format!(
                "for production, use Ubuntu {}",
                supported.as_ref().map_or_else(|| "LTS".to_owned(), |version| format!("{version} LTS"))
            );
            planner.check(Level::Warning, Some(&node.name), what, fix);
        }
        MirrorAnswer::Missing => {
            // A cluster that needs nothing from the mirror can still be repaired and tested.
            let sources = &planner.machines[node_index].apt_sources;
            let is_needed = !due.is_empty() || own.is_some_and(|own| !outdated(sources, own).is_empty());
            let level = if is_needed { Level::Refused } else { Level::Warning };
            let fix = "under [packages], set `mirror` to a URL with this release in its folder `dists`";
            planner.check(level, Some(&node.name), format!("{mirror} does not have {release}"), fix);
        }
        MirrorAnswer::Unreachable if !due.is_empty() => {
            let what = format!("no answer from {mirror}: the installation of packages may fail");
            planner.check(Level::Warning, Some(&node.name), what, "under [packages]: `proxy` or `mirror` of your site");
        }
        _ => {}
    }
}

/// By file, the URLs that a mirror replaces: those of the distribution, or else the first one that may be its mirror.
fn outdated<'a>(sources: &'a [AptSource], mirror: &str) -> BTreeMap<&'a str, BTreeSet<&'a str>> {
    // Debian's security updates are an archive of their own, which a mirror need not have.
    let main = sources.iter().filter(|source| !source.url.contains("debian-security"));
    let has_official = main.clone().any(|source| source.url == mirror || is_official(&source.url));
    let first =
        main.clone().find(|source| may_be_distribution(source)).filter(|_| !has_official).map(|source| &source.url);
    let mut outdated: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for source in main.filter(|source| source.url != mirror && (is_official(&source.url) || Some(&source.url) == first))
    {
        outdated.entry(source.file.as_str()).or_default().insert(source.url.as_str());
    }
    outdated
}

/// `sources.list` can also have the sources of vendors, in any order.
fn may_be_distribution(source: &AptSource) -> bool {
    is_official(&source.url)
        || ["/ubuntu.sources", "/debian.sources"].iter().any(|name| source.file.ends_with(name))
        || ["/ubuntu", "/debian"].iter().any(|ending| source.url.ends_with(ending))
}

fn is_official(url: &str) -> bool {
    let endings = [
        "archive.ubuntu.com/ubuntu",
        "security.ubuntu.com/ubuntu",
        "old-releases.ubuntu.com/ubuntu",
        "ports.ubuntu.com/ubuntu-ports",
        ".debian.org/debian",
        "/etc/apt/mirrors/debian.list",
    ];
    endings.iter().any(|ending| url.ends_with(ending))
}

/// Edits the list in place, because `destroy` would remove a file that hatui has written. apt ignores the copy `.orig`.
fn rewrite(file: &str, urls: &BTreeSet<&str>, mirror: &str) -> Job {
    // Of the characters that these URLs may have, only two are special to sed.
    let patterns: Vec<_> = urls.iter().map(|url| url.replace('.', "[.]").replace('+', "[+]")).collect();
    let script = format!(r"s#({})/?(\s|$)#{mirror}\2#g", patterns.join("|"));
    // Only the first copy is the original.
    let edit = r#"[ -e "$2.orig" ] || cp -p "$2" "$2.orig" && sed -E -i "$1" "$2""#;
    Job::Run(Argv::new("sh").args(["-c", edit, "sh", &script, file]), Input::Empty)
}
