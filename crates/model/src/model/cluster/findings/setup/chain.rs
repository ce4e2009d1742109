//! The problems in the chain of a service: its links to DRBD, what its agents refuse, and what they should refuse.

use std::collections::BTreeSet;

use super::super::{critical, warning};
use crate::model::cluster::findings::finding::Finding;
use crate::model::cluster::findings::rules::Rule;
use crate::model::cluster::findings::topic::Topic;
use crate::model::tools::chain::agents::correction;
use crate::model::tools::chain::{
    AgentFault, Chains, DeviceHolder, Hazard, LinkFlaw, MissingTie, Omission, UnsafeSetting, VolumeChain,
};
use crate::model::values::fixes::{Fix, Remedy, argv, fix};
use crate::model::values::ids::ResourceId;
use crate::model::values::text::Text;
use crate::wire::Argv;

pub(super) fn check(chains: &Chains) -> Vec<Finding> {
    let mut problems: Vec<_> = chains.hazards.iter().map(Hazard::problem).collect();
    problems.extend(chains.faults.iter().map(AgentFault::problem));
    for volume in &chains.volumes {
        for holder in &volume.holders {
            problems.extend((!holder.is_colocated).then(|| volume.no_colocation(holder)));
            problems.extend((!holder.is_ordered).then(|| volume.no_order(holder)));
        }
    }
    // With a known path, the finding of that path says more.
    let is_untied =
        |id: &ResourceId| chains.hazards.iter().any(|one| matches!(one, Hazard::Untied { user, .. } if user == id));
    for omission in &chains.omissions {
        if !matches!(omission, Omission::Order { server, .. } if is_untied(server)) {
            problems.push(omission.problem());
        }
    }

    let mut seen = BTreeSet::new();
    problems.retain(|problem| seen.insert(problem.key.clone()));
    problems
}

impl AgentFault {
    pub(crate) fn problem(&self) -> Finding {
        let Self { resource, reason, fix, .. } = self;
        warning(Rule::AgentRefuses, resource, format!("each start of {resource} fails: {reason}")).help(fix.clone())
    }
}

impl VolumeChain {
    /// The problem of a holder that is not colocated.
    pub fn no_colocation(&self, holder: &DeviceHolder) -> Finding {
        let clone = &self.clone;
        let service = &holder.service;
        let xml = format!(
            r#"<rsc_colocation id="{service}-with-{clone}" rsc="{service}" with-rsc="{clone}" with-rsc-role="Promoted" score="INFINITY"/>"#
        );
        let edit = argv!["constraint", "colocation", "add", service, "with", "Promoted", clone, "INFINITY"];

        match &holder.colocation_flaw {
            Some(LinkFlaw::Optional { id, has_score }) => self.optional(service, "rsc_colocation", id, *has_score),
            Some(LinkFlaw::Contrary(id)) => {
                let title =
                    format!("{service} does not follow the promoted {clone}: {id} has the wrong direction or role");
                warning(Rule::NoColocation, service, title).help(replacement(id, edit))
            }
            _ => {
                let title = format!("{service} can start where {clone} is not promoted: no colocation");
                warning(Rule::NoColocation, service, title).help(creation(edit, &xml))
            }
        }
    }

    /// The problem of a holder that is not ordered.
    pub fn no_order(&self, holder: &DeviceHolder) -> Finding {
        let clone = &self.clone;
        let service = &holder.service;
        let xml = format!(
            r#"<rsc_order id="{service}-after-{clone}" first="{clone}" first-action="promote" then="{service}" then-action="start"/>"#
        );
        let edit = argv!["constraint", "order", "promote", clone, "then", "start", service];

        match &holder.order_flaw {
            Some(LinkFlaw::Optional { id, has_score }) => self.optional(service, "rsc_order", id, *has_score),
            Some(LinkFlaw::Contrary(id)) => {
                let title = format!("{service} starts before {clone} is promoted: {id} is reversed");
                warning(Rule::NoOrder, service, title).help(replacement(id, edit))
            }
            Some(LinkFlaw::OnlyForStart) => {
                let title =
                    format!("{clone} can be demoted before {service} has stopped: the order is not symmetrical");
                let edit = argv!["constraint", "order", "stop", service, "then", "demote", clone, "symmetrical=false"];
                warning(Rule::NoOrder, service, title).help(Remedy::Edit(edit))
            }
            None => {
                let title = format!("{service} can start before {clone} is promoted: no order");
                warning(Rule::NoOrder, service, title).help(creation(edit, &xml))
            }
        }
    }

    fn optional(&self, service: &ResourceId, element: &str, id: &Text, has_score: bool) -> Finding {
        // The schema allows only one of `kind` and `score` in an order.
        let mandatory = if has_score { r#"score="INFINITY""# } else { r#"kind="Mandatory""# };
        let fix = argv!["cibadmin", "--modify", "--xml-text", format!(r#"<{element} id="{id}" {mandatory}/>"#)];
        let title = format!("{id} is not mandatory: {service} can start without {}", self.clone);
        warning(Rule::ConstraintOptional, Topic::Constraint(id.clone()), title).help(fix)
    }
}

fn creation(edit: Argv, xml: &str) -> Fix {
    Fix::edit(edit, argv!["cibadmin", "--create", "-o", "constraints", "--xml-text", xml])
}

/// Both constraints together would form a cycle, or exclude all nodes.
fn replacement(wrong: &Text, right: Argv) -> Fix {
    fix![Remedy::Edit(argv!["constraint", "delete", wrong]), ", then: ", Remedy::Edit(right)].without_keys()
}

impl MissingTie {
    fn edit(&self, user: &ResourceId, provider: &ResourceId) -> Remedy {
        Remedy::Edit(match self {
            Self::PlaceIn(group) => argv!["resource", "group", "add", group, user, "--after", provider],
            Self::Order => argv!["constraint", "order", provider, "then", user],
            Self::Colocation => argv!["constraint", "colocation", "add", user, "with", provider, "INFINITY"],
        })
    }
}

impl Omission {
    fn problem(&self) -> Finding {
        match self {
            Self::Monitor { server, is_promotable } => {
                let times =
                    [format!("interval={}s", Self::MONITOR_INTERVAL), format!("timeout={}s", Self::MONITOR_TIMEOUT)];
                let fix: Fix = if *is_promotable {
                    Fix::advice("add a monitor for each role, with different intervals")
                } else {
                    Remedy::Edit(argv!["resource", "op", "add", server, "monitor"].args(times)).into()
                };
                warning(Rule::NoMonitor, server, format!("{server} has no monitor: its failure goes unnoticed"))
                    .meaning("The cluster reports it as started, and does not restart it, even if it has crashed")
                    .help(fix)
            }
            Self::PromotedMonitor { server, interval, .. } => {
                let times = [format!("interval={interval}s"), format!("timeout={}s", Self::MONITOR_TIMEOUT)];
                warning(Rule::NoMonitor, server, format!("{server} has no monitor for the Promoted role"))
                    .meaning("If the promoted instance fails, the cluster does not notice, and promotes no other one")
                    .help(Remedy::Edit(argv!["resource", "op", "add", server, "monitor", "role=Promoted"].args(times)))
            }
            Self::Order { server, mount, directory, missing } => {
                warning(Rule::NoOrder, server, format!("{server} can start before {directory} is mounted: no order"))
                    .help(missing.edit(server, mount))
            }
        }
    }
}

fn unchecked_clone(resource: &ResourceId, unless: &str, fails_stop: bool) -> Finding {
    let title = if fails_stop {
        format!("in a clone, {resource} cannot even stop unless {unless}: each node is then fenced")
    } else {
        format!("in a clone, each start of {resource} fails unless {unless}")
    };
    critical(Rule::AgentRefuses, resource, title).help(Fix::advice("check that on each node first"))
}

fn corrupting_clone(resource: &ResourceId, unless: &str) -> Finding {
    let title = format!("{resource} is cloned by force: several nodes corrupt it unless {unless}");
    critical(Rule::UnsafeSetting, resource, title)
        .help(Fix::advice("leave out force_clones, so that its agent checks that"))
}

impl Hazard {
    pub fn problem(&self) -> Finding {
        match self {
            Self::AddressOfNode { resource, address, node } => {
                let title = format!("{resource} has the address of {node}: its stop takes {address} from that node");
                critical(Rule::AddressOfNode, resource, title)
                    .help(Fix::advice("give the service an address that no machine has"))
            }
            Self::UnitOfNode { resource, unit } => {
                let title = format!("{resource} stops {unit} on all other nodes, which need it");
                critical(Rule::UnitOfNode, resource, title)
                    .help(Fix::advice(format!("leave {unit} to systemd, without a resource")))
            }
            Self::ClaimedTwice { resource, other, claim } => {
                let title = format!("{resource} and {other} have the same {claim}: the stop of one breaks the other");
                warning(Rule::ManagedTwice, resource, title).help(Fix::advice("change or delete one of them"))
            }
            Self::ForcedClone { mount, fstype, fix } => {
                let title = format!("{mount} is cloned by force: two nodes that mount one {fstype} corrupt it");
                critical(Rule::MountCloned, mount, title).help(fix.clone())
            }
            Self::BackingDisk { mount, disk, volume } => {
                let title = format!("{mount} mounts {disk}, the disk below DRBD {volume}: writes are not replicated");
                critical(Rule::DataNotReplicated, mount, title).help(correction(mount, "device"))
            }
            Self::UnusedVolume { application, clone } => {
                let title =
                    format!("{application} has no replicated data: it follows {clone}, which no resource mounts");
                warning(Rule::DataNotReplicated, application, title)
                    .help(Fix::advice(format!("let a Filesystem resource mount the DRBD device for {application}")))
            }
            Self::MountLost { application, directory } => {
                let title = format!("{application} would run without the replicated data in {directory}");
                critical(Rule::DataNotReplicated, application, title).help(Fix::advice(format!(
                    "keep the mount of the DRBD device as it is, or delete {application} first"
                )))
            }
            Self::MountLeft { application, directory } => {
                warning(Rule::PathUntied, application, format!("{application} would no longer wait for {directory}"))
                    .help(Fix::advice("if it has data there, keep it behind that mount"))
            }
            Self::Untied { user, path, provider, missing } => {
                let title = format!("{user} uses {path}, but can run without {provider}, which provides it");
                warning(Rule::PathUntied, user, title).help(missing.edit(user, provider))
            }
            Self::StopFailureIgnored { resource } => {
                let title = format!("{resource} has on-fail=ignore for its stop: after a failed stop it runs twice");
                warning(Rule::StopFailureIgnored, resource, title)
                    .help(Fix::advice("remove on-fail from that operation, or from op_defaults"))
            }
            Self::NoStartupFencing => {
                let title = "startup-fencing=false: resources start although an unseen node may still run them";
                warning(Rule::NoStartupFencing, Topic::Cluster, title).help(Fix::unset_option("startup-fencing"))
            }
            Self::Unsafe(UnsafeSetting { resource, setting, harm, fix }) => {
                warning(Rule::UnsafeSetting, resource, format!("{setting}: {harm}")).help(fix.clone())
            }
            Self::CloneUnchecked { resource, unless, fails_stop } => unchecked_clone(resource, unless, *fails_stop),
            Self::CloneMayCorrupt { resource, unless } => corrupting_clone(resource, unless),
            Self::DeviceUnchecked { mount, device } => {
                let title = format!("unknown whether {device} is the DRBD device: if not, {mount} is not replicated");
                warning(Rule::DataNotReplicated, mount, title)
                    .help(Fix::advice("name the device as /dev/drbd/by-res/RESOURCE/0"))
            }
            Self::StopValidates { resource, requirement } => {
                let title =
                    format!("{resource} cannot even stop unless {requirement}: each node is then fenced in turn");
                warning(Rule::AgentRefuses, resource, title)
                    .help(Fix::advice("check that on each node first, or use a systemd unit"))
            }
            Self::TwoPrimariesUnchecked { resource } => {
                let title = format!(
                    "each start of {resource} fails unless DRBD has allow-two-primaries; its file was not read"
                );
                warning(Rule::AgentRefuses, resource, title)
                    .help(Fix::advice("check it with drbdadm dump, or keep promoted-max=1"))
            }
        }
    }
}
