//! Nodes: unreachable, offline, UNCLEAN, pending, in standby or maintenance; their health and versions.

use std::collections::BTreeMap;

use super::context::{RuleContext, list, span};
use super::failures::with_quotes;
use super::fencing::manual_fencing_steps;
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, critical, info, raise, raise_after, remote_nodes, unknown, warning};
use crate::model::reports::connection::{ConnectionErrorKind, Feed, Freshness};
use crate::model::state::NodeConnection;
use crate::model::tools::pacemaker::member::{Health, Member, NodeKind, NodeState};
use crate::model::tools::pacemaker::quotations::{LineWeight, LoggedLine, RunEnd};
use crate::model::tools::pacemaker::resource::{Item, Primitive};
use crate::model::values::fixes::{Fix, Remedy, argv, fix};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::version::Version;
use crate::wire::NodeKey;

/// `crm_mon` does not show the `#health` attributes.
pub(crate) const SHOW_HEALTH: &str =
    "find the attribute that is not green: cibadmin -Q --xpath \"//nvpair[starts-with(@name,'#health')]\"";

/// Nodes that are not online, or that run no resources.
pub(super) fn states(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    context.members().iter().filter_map(|member| state(context, member)).collect()
}

fn state(context: &RuleContext<'_>, member: &Member) -> Option<RuleOutcome> {
    let name = &member.name;
    if context.cluster.is_fenced_unrecorded(name, context.now) {
        return Some(raise(just_fenced(context, member)));
    }
    if context.is_unreachable(name) {
        return Some(unreachable(context, name));
    }
    let word = member.state().word();
    let mut delay = 0;
    let finding = match member.state() {
        NodeState::Online => return None,
        NodeState::Unknown => {
            return Some(unknown(Rule::NodeOffline, name, "node state missing in the cluster status"));
        }
        NodeState::UncleanOnline | NodeState::UncleanPending | NodeState::UncleanOffline => unclean(context, member),
        offline if offline.is_gone() && matches!(member.kind, NodeKind::Remote | NodeKind::Guest(_)) => {
            remote_nodes::offline(context, member, fenced(context, name).filter(|_| context.fencing_is_enabled()))?
        }
        NodeState::Offline | NodeState::OfflineStandby | NodeState::OfflineMaintenance => {
            let own_word = context.cluster.end_of_daemons(name).map(|run| match run.end {
                RunEnd::Good => "stopped cleanly",
                RunEnd::Failed | RunEnd::Open => "ended without a clean shutdown",
            });
            let cause = match member.expected_up {
                _ if context.fencing_is_enabled() && context.cluster.is_recorded() => {
                    fenced(context, name).unwrap_or_else(|| "stopped or fenced (fence history not recorded)".to_owned())
                }
                _ if context.fencing_is_enabled() => {
                    fenced(context, name).unwrap_or_else(|| own_word.unwrap_or("stopped, not fenced").to_owned())
                }
                // Without fencing, the cluster takes every missing node as stopped. An earlier fencing is no evidence.
                Some(true) => "lost, not fenced".to_owned(),
                Some(false) => own_word.unwrap_or("stopped").to_owned(),
                None => "stopped, or lost and not fenced".to_owned(),
            };
            match stack_state(context, name).or_else(|| state_of_answering(context, name)) {
                Some((state, help)) if let Some(older) = older_pacemaker(context, name) => {
                    warning(Rule::NodeOffline, name, format!("{name} up, {state}"))
                        .meaning(format!("{word}: {older}, which can refuse it. Its stack then exits"))
                        .help(fix![format!("upgrade Pacemaker on {name}, then: "), help])
                }
                Some((state, help)) if refuses_corosync_file(context, name) => {
                    warning(Rule::NodeOffline, name, format!("{name} up, {state}: Corosync refuses its configuration"))
                        .help(help)
                }
                Some((state, help)) => {
                    let view = context.cluster.connected_view(name);
                    let has_stopped = view.is_some_and(|view| view.runs_pacemaker() == Some(false));
                    let cause = if has_stopped { format!("{word}: {cause}") } else { word.to_owned() };
                    let effect = if context.state.is_partitioned() && !has_stopped {
                        "With quorum on its own side, it runs resources that this status does not show"
                    } else {
                        "It gets no resource until it has joined the cluster"
                    };
                    warning(Rule::NodeOffline, name, format!("{name} up, {state}"))
                        .meaning(format!("{cause}. {effect}"))
                        .help(help)
                }
                None if let Some(host) = other_host_name(context, name) => warning(
                    Rule::NodeOffline,
                    name,
                    format!("{name} {word}: {cause}; its machine is up, with the host name {host}"),
                )
                .help(Fix::advice(format!("if that name is a mistake, restore it; then start the stack on {host}"))),
                None => warning(Rule::NodeOffline, name, format!("{name} {word}, {cause}"))
                    .help(how_to_start(context, member)),
            }
        }
        NodeState::Pending if runs_corosync_only(context, member) => return None,
        NodeState::Pending => {
            delay = 5;
            warning(Rule::NodePending, name, format!("{name} pending: has not joined the cluster yet"))
                .help(Fix::advice(format!("on {name}: journalctl -u pacemaker")))
        }
        NodeState::StandbyOnFail => {
            warning(Rule::NodeStandbyOnFail, name, format!("{name} in standby (on-fail): an operation failed there"))
                .meaning("The node runs no resources until the failure is cleaned up")
                .help(Fix::cleanup_node(name).after_repair_of_node(name))
        }
        NodeState::Standby => in_standby(name),
        NodeState::Maintenance => in_maintenance(name),
    };
    let delay = context.delay(&finding, delay);
    Some(raise_after(context.with_status_evidence(with_fence_reason(context, finding, name), word), delay))
}

/// A node whose fencing has succeeded, before the status shows it as offline.
fn just_fenced(context: &RuleContext<'_>, member: &Member) -> Finding {
    let name = &member.name;
    let title = format!("{name} {}", fenced(context, name).unwrap_or_else(|| "fenced".to_owned()));
    let services = services_on(context, name);
    let finding = if services.is_empty() {
        warning(Rule::NodeOffline, name, title)
    } else {
        critical(Rule::NodeOffline, name, format!("{title}; {} not recovered yet", list(&services)))
    };
    let finding = finding.meaning("The cluster status still has its state from before the fencing");
    context.with_status_evidence(finding.help(how_to_start(context, member)), member.state().word())
}

fn with_fence_reason(context: &RuleContext<'_>, finding: Finding, name: &NodeName) -> Finding {
    let cluster = context.cluster;
    let Some(event) = cluster.standing_fencing(name).filter(|_| finding.rule == Rule::NodeOffline) else {
        return finding;
    };
    let Some((node, decision)) = cluster.fence_decision(event) else { return finding };
    let lines = vec![LoggedLine::new(&format!("{name} will be fenced"), &decision.reason, LineWeight::Error)];
    with_quotes(context, finding, node, cluster.by_clock_of(node, decision.epoch), lines)
}

/// Without its stack, a machine is known only by its host name.
fn other_host_name<'a>(context: &RuleContext<'a>, node: &NodeName) -> Option<&'a NodeName> {
    let mut machines = context.cluster.tables().nodes.iter();
    machines.find(|(host, tables)| *host != node && tables.listed_as.as_ref() == Some(node)).map(|(host, _)| host)
}

fn refuses_corosync_file(context: &RuleContext<'_>, node: &NodeName) -> bool {
    context
        .cluster
        .machine(node, context.now)
        .is_some_and(|machine| context.cluster.corosync_objection(machine).is_some())
}

/// A node that is away has no feature set in the status, so only the versions tell.
fn older_pacemaker(context: &RuleContext<'_>, node: &NodeName) -> Option<String> {
    context.cluster.connected_view(node)?.no_status().filter(|kind| *kind == ConnectionErrorKind::NotRunning)?;
    let (own, dc) = (pacemaker_on(context, node)?, pacemaker_on(context, context.status()?.dc.name()?)?);
    (Version::parse(own)? < Version::parse(dc)?).then(|| format!("its Pacemaker {own} is older than {dc} on the DC"))
}

fn pacemaker_on<'a>(context: &RuleContext<'a>, node: &NodeName) -> Option<&'a str> {
    let mut versions = context.cluster.connected_view(node)?.versions.iter();
    versions.find(|(component, _)| component.as_str() == "pacemaker").map(|(_, version)| version.as_str())
}

pub(super) fn in_standby(name: &NodeName) -> Finding {
    warning(Rule::NodeStandby, name, format!("{name} in standby")).help(Fix::end_standby(name))
}

pub(super) fn in_maintenance(name: &NodeName) -> Finding {
    warning(Rule::NodeMaintenance, name, format!("{name} in maintenance: resources unmanaged, not monitored"))
        .help(Fix::end_node_maintenance(name))
}

/// The fix for an offline node.
fn how_to_start(context: &RuleContext<'_>, member: &Member) -> Fix {
    let name = &member.name;
    // Its state is unknown: it may be up with a stopped cluster stack.
    if context.state.node(name).is_none_or(|row| row.sight == NodeConnection::NotMonitored) {
        fix!["once it is up: ", Fix::start_node(name, "corosync pacemaker")]
    } else {
        fix!["power it on if it is off; if it does not join after its boot: ", Remedy::StartCluster]
    }
}

fn unclean(context: &RuleContext<'_>, member: &Member) -> Finding {
    if let NodeKind::Guest(resource) = &member.kind {
        return remote_nodes::unclean_guest(member, resource);
    }
    let name = &member.name;
    let word = member.state().word();
    let fencing = context.fencing_is_enabled();
    let services = services_on(context, name);
    let waiting = match services.as_slice() {
        [] => String::new(),
        [one] if fencing => format!(" before {one} recovers"),
        several if fencing => format!(" before {} recover", list(several)),
        services => format!(", {} may run twice", list(services)),
    };
    let names = service_names(&services);
    // The cluster has lost the node, but hatui still receives its data.
    let is_reporting = context.cluster.is_split() && context.state.node(name).is_some_and(|row| row.sight.is_fresh());
    let up = if is_reporting { ". The node is up: hatui receives its data" } else { "" };
    let finding = |title: String| critical(Rule::NodeUnclean, name, title);
    let ignored = context.status_options().is_some_and(|options| options.no_quorum_policy.as_deref() == Some("ignore"));
    // Without quorum the cluster does not fence such a node. It may be on a side with quorum: fencing it by hand would then
    // stop the services.
    if fencing && !ignored && member.online == Some(false) && context.has_quorum() == Some(false) {
        let meaning = if is_reporting {
            format!("{name} is up, on another side of the split")
        } else {
            format!("{name} may be up and run {names}, on a side with quorum")
        };
        finding(format!("{name} {word}: lost, not fenced without quorum"))
            .meaning(meaning)
            .help(Fix::advice(format!("before you fence it by hand, check it; on {name}: crm_mon -1")))
    } else if fencing {
        finding(format!("{name} {word}: must be fenced{waiting}"))
            .meaning(format!("State unknown: the cluster starts {names} elsewhere only after fencing{up}"))
            .steps(manual_fencing_steps(name))
    } else {
        finding(format!("{name} {word}: fencing disabled{waiting}"))
            .meaning(format!("State unknown: {names} may run there and on another node at the same time{up}"))
            .help(Fix::advice(format!("power {name} off: if it still runs, the next command can corrupt data")))
            .help(argv!["stonith_admin", "--confirm", name])
    }
}

/// A node that is down or cut off, before the cluster status shows it.
fn unreachable(context: &RuleContext<'_>, name: &NodeName) -> RuleOutcome {
    let row = context.state.node(name);
    let last = row.and_then(|row| context.cluster.views().get(row.key.as_ref()?)?.last_update());
    // In the first seconds, its next data may only be late.
    let finding = if row.is_some_and(|row| matches!(row.sight, NodeConnection::Connected(Freshness::Live, _))) {
        warning(Rule::NodeUnreachable, name, format!("{name} not answering: all links down"))
    } else {
        critical(Rule::NodeUnreachable, name, format!("{name} unreachable: no data, all links down"))
    };
    let finding = finding
        .since(last.unwrap_or(context.now))
        .meaning(format!(
            "The node is down or cut off: {} may still run there",
            service_names(&services_on(context, name))
        ))
        .help(Fix::advice(format!("check power and network of {name}")));
    let links = context.links_to(name);
    let links = links.map(|(peer, number, state)| (peer, format!("link {number} to {name}: {}", state.word())));
    raise(context.with_evidence(Feed::Corosync, finding, links))
}

/// The services that run on this node only.
fn services_on<'a>(context: &RuleContext<'a>, name: &NodeName) -> Vec<&'a ResourceId> {
    context.status().into_iter().flat_map(|status| status.services_only_on(name)).map(Item::id).collect()
}

fn service_names(services: &[&ResourceId]) -> String {
    if services.is_empty() { "its resources".to_owned() } else { list(services) }
}

/// The newest fencing of an offline node, if it succeeded and the node has not been online since. After a day that is uncertain.
fn fenced(context: &RuleContext<'_>, name: &NodeName) -> Option<String> {
    let newest = context.cluster.standing_fencing(name)?;
    let by = newest.delegate.as_ref().map_or_else(String::new, |by| format!(" by {by}"));
    let Some(at) = context.cluster.time_of_fencing(newest) else { return Some(format!("fenced{by}")) };
    // Only the whole CIB shows whether the node was back before this session.
    if matches!(context.cluster.cib().whole(), Some(Err(_))) && Some(at) < context.cluster.first_status() {
        return Some(format!("last fenced{by}, {} ago", span(context.now.since(at).as_secs())));
    }
    let days = context.now.since(at).as_secs() / 86_400;
    Some(if days == 0 { format!("fenced{by}") } else { format!("last fenced{by}, {days} d ago") })
}

/// The state of the cluster stack on a node that is up but offline in the cluster, and the fix.
fn stack_state(context: &RuleContext<'_>, name: &NodeName) -> Option<(&'static str, Fix)> {
    let key = context.state.node(name)?.key.as_ref()?;
    let (_, view) = context.fresh(Feed::Pacemaker).find(|(known, _)| *known == key)?;
    if let Some(address) = super::links::loopback_address(view) {
        return Some((
            "not a member",
            Fix::advice(format!("on {name}: bind Corosync to another address than {address}")),
        ));
    }
    // It runs Pacemaker in a membership of its own. The last ring of a node that has just left still contains the others.
    let shown = context.state.quorum.as_ref().map_or_default(|quorum| quorum.members.as_slice());
    let own = view.quorum.as_ref().map(|quorum| quorum.value.members.as_slice());
    let is_apart = own.is_some_and(|own| own.iter().all(|voter| shown.iter().all(|other| other.id != voter.id)));
    if context.state.is_partitioned() && view.no_status().is_none() && is_apart {
        let network = "repair the network to it; check with: corosync-cfgtool -s";
        let fix = if context.has_other_corosync_files() { super::quorum::COPY_COROSYNC_FILES } else { network };
        return Some(("not a member", Fix::advice(fix)));
    }
    match view.no_status()? {
        ConnectionErrorKind::Starting => {
            Some(("Pacemaker starting", Fix::advice(format!("wait; log on {name}: journalctl -u pacemaker"))))
        }
        ConnectionErrorKind::Failed if view.runs_corosync() == Some(false) => {
            let restart = Fix::at_prompt(name, argv!["systemctl", "restart", "corosync", "pacemaker"]);
            Some(("Corosync has ended", restart.after_repair_of_node(name)))
        }
        ConnectionErrorKind::NotRunning if view.quorum.is_some() => {
            Some(("Pacemaker not running", Fix::start_node(name, "pacemaker")))
        }
        ConnectionErrorKind::NotRunning => {
            Some(("cluster stack not running", Fix::start_node(name, "corosync pacemaker")))
        }
        _ => None,
    }
}

/// A node that answers is neither stopped nor off, whatever its tools do.
fn state_of_answering(context: &RuleContext<'_>, name: &NodeName) -> Option<(&'static str, Fix)> {
    let view = context.cluster.connected_view(name)?;
    if Freshness::of(view.last_update(), context.now) != Freshness::Live {
        return None;
    }
    let state = match view.no_status()? {
        ConnectionErrorKind::TimedOut => "but its Pacemaker does not answer",
        _ => "but the state of its Pacemaker is unknown",
    };
    Some((state, fix!["look for a daemon that hangs, or a full disk: ", Remedy::Logs(ResourceId::new(name))]))
}

/// Whether a node runs Corosync without Pacemaker.
fn runs_corosync_only(context: &RuleContext<'_>, member: &Member) -> bool {
    let by_status = member.pending == Some(true) && member.feature_set.as_ref().is_some_and(|set| set.starts_with('<'));
    let view = context.state.node(&member.name).and_then(|row| context.cluster.views().get(row.key.as_ref()?));
    let by_itself = view.is_some_and(|view| {
        let stopped = view.pacemaker.as_ref().and_then(|stamped| stamped.value.as_ref().err());
        stopped.is_some_and(|error| error.kind == ConnectionErrorKind::NotRunning)
            && view.quorum.as_ref().is_some_and(|stamped| !stamped.value.members.is_empty())
    });
    by_status || by_itself
}

/// Nodes that have a vote but cannot run resources.
pub(super) fn corosync_only(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let is_present = |member: &&Member| member.online != Some(false) && !member.state().is_unclean();
    let voting = context.members().iter().filter(is_present).filter(|member| runs_corosync_only(context, member));
    let results = voting.map(|member| {
        let name = &member.name;
        let title = format!("{name} runs Corosync without Pacemaker: has a vote, runs no resources");
        let finding = warning(Rule::NoPacemaker, name, title).help(Fix::start_node(name, "pacemaker"));
        let delay = context.delay(&finding, 3);
        let set = member.feature_set.as_ref().map_or_else(String::new, |set| format!(", feature set {set}"));
        raise_after(context.with_status_evidence(finding, format!("{}{set}", member.state().word())), delay)
    });
    results.collect()
}

/// Nodes with yellow or red health.
pub(super) fn health(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let results = context.members().iter().filter_map(|member| {
        let name = &member.name;
        let (finding, evidence) = match member.health? {
            Health::Green => return None,
            Health::Yellow => (info(Rule::NodeHealth, name, format!("{name}: node health yellow")), "health=yellow"),
            Health::Red => {
                let title = format!("{name}: node health red, resources may move away");
                (warning(Rule::NodeHealth, name, title), "health=red")
            }
        };
        Some(raise(context.with_status_evidence(finding.help(Fix::advice(SHOW_HEALTH)), evidence)))
    });
    results.collect()
}

/// Nodes that are shutting down.
pub(super) fn shutdown(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let leaving = |member: &&Member| member.shutdown == Some(true) && member.online == Some(true);
    let results = context.members().iter().filter(leaving).map(|member| {
        let name = &member.name;
        let finding = match shutdown_blocker(context, name) {
            Some(id) => warning(Rule::NodeShutdown, name, format!("shutdown of {name} blocked: {id} is unmanaged"))
                .meaning(format!("The resources that {id} needs stop only after it, and the cluster does not stop it"))
                .help(fix!["let the cluster stop it: ", Remedy::Manage(id.clone())].without_keys()),
            None => info(Rule::NodeShutdown, name, format!("{name} shutting down")),
        };
        raise(context.with_status_evidence(finding, "shutdown=true"))
    });
    results.collect()
}

/// An unmanaged resource on a node, for whose stop a managed one there waits.
fn shutdown_blocker<'a>(context: &RuleContext<'a>, node: &NodeName) -> Option<&'a ResourceId> {
    let services = &context.status()?.resources;
    let relations = context.configured(|view| view.relations.as_ref());
    let of_sets =
        context.cluster.readiness().rules().into_iter().flat_map(|rules| rules.of_sets.orders.iter().flatten());
    let orders: Vec<_> = relations.into_iter().flat_map(|(_, stamped)| &stamped.value.orders).chain(of_sets).collect();
    services.iter().find_map(|service| {
        let mut unmanaged = service.primitives().filter(|part| part.on.contains(node) && part.managed == Some(false));
        let blocker = unmanaged.find(|part| {
            let own_orders = orders.iter().filter(|order| order.then == part.id || order.then == *service.id());
            let ordered = own_orders.flat_map(|order| parts_named(services, &order.first));
            let mut earlier = service.primitives().take_while(|other| other.id != part.id).chain(ordered);
            earlier.any(|other| other.on.contains(node) && other.managed != Some(false))
        });
        blocker.map(|part| &part.id)
    })
}

fn parts_named<'a>(services: &'a [Item], id: &'a ResourceId) -> impl Iterator<Item = &'a Primitive> {
    services.iter().flat_map(move |item| item.primitives().filter(move |part| item.id() == id || part.id == *id))
}

/// Nodes whose Pacemaker the others would refuse after a restart.
pub(super) fn cannot_rejoin(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let of_member = |member: &Member| {
        let (name, set) = (&member.name, member.feature_set.as_ref().filter(|_| member.state().is_up())?);
        let why = context.status()?.join_obstacle(name, set)?;
        // Pacemaker can lose the attribute with the feature set when a node joins.
        let of_dc = context.status()?.dc.name().and_then(|dc| pacemaker_on(context, dc));
        if set.starts_with('<') && of_dc.is_some() && pacemaker_on(context, name) == of_dc {
            return None;
        }
        let finding = warning(
            Rule::CannotRejoin,
            name,
            format!("{name} cannot rejoin once it has left: its Pacemaker is too old"),
        )
        .meaning(format!("The DC would refuse it, because {why}"))
        .help(Fix::advice(format!("upgrade Pacemaker on {name} before its stack starts again")));
        // A node that has just joined has not reported its feature set yet.
        let delay = context.delay(&finding, if set.starts_with('<') { 10 } else { 0 });
        Some(raise_after(context.with_status_evidence(finding, format!("feature_set={set}")), delay))
    };
    context.full_members().filter_map(of_member).collect()
}

/// Components with different versions on the nodes.
pub(super) fn versions(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    const FINISH: &str = "finish the upgrade on all nodes";
    let mut results = Vec::new();
    if context.status().and_then(|status| status.mixed_version) == Some(true) {
        let finding = warning(
            Rule::VersionsMixed,
            Topic::Component("pacemaker".into()),
            "Pacemaker versions differ between nodes",
        )
        .help(Fix::advice(FINISH));
        results.push(raise(context.with_status_evidence(finding, "mixed_version=true")));
    }
    let mut by_component: BTreeMap<&str, Vec<(&NodeKey, &str)>> = BTreeMap::new();
    for (key, view) in context.fresh(Feed::Corosync) {
        for (component, version) in &view.versions {
            by_component.entry(component.as_str()).or_default().push((key, version.as_str()));
        }
    }
    for (component, reports) in by_component {
        let mut versions: Vec<&str> = Vec::new();
        let mut examples = Vec::new();
        for &(key, version) in &reports {
            if !versions.contains(&version) {
                versions.push(version);
                examples.push(format!("{version} on {}", context.name_of(key)));
            }
        }
        if examples.len() < 2 {
            continue;
        }
        let title = format!("{component} versions differ: {}", list(&examples));
        let finding = warning(Rule::VersionsMixed, Topic::Component(component.into()), title).help(Fix::advice(FINISH));
        let finding = reports.into_iter().fold(finding, |finding, (key, version)| {
            finding.evidence(key, context.now, format!("{component} {version}"))
        });
        results.push(raise(finding));
    }
    results
}
