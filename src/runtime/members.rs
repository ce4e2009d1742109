//! From some nodes to all members of their cluster, on a terminal: one confirmation, the logins, and a check of each machine.

use core::time::Duration;

use futures_util::future::join_all;

use super::logins::{self, FailedLogin, FirstLogin, Patience, show};
use super::node_task::{CONNECT_TIMEOUT, MonitoredNode};
use super::select::Selection;
use crate::config::NodeAddress;
use crate::config::file::Config;
use crate::model::ConnectionErrorKind;
use crate::observe::members::{self, ListedMember, MemberMatch, MemberSurvey, missing_members};
use crate::observe::transport_error;
use crate::transport::{Lane, SshTarget, Transport};
use crate::wire::{Exit, NodeKey, without_domain};

const SURVEY_LIMIT: Duration = Duration::from_secs(10);

/// A member that the user has confirmed, and the ways to it that are still to be tried.
struct Candidate {
    member: ListedMember,
    targets: Vec<SshTarget>,
    /// The way to keep if none leads to the member now.
    fallback: Option<FoundMember>,
}

/// A node that was added to the selection.
struct FoundMember {
    target: SshTarget,
    login: FirstLogin,
}

/// Asks the nodes that were reached who they are. sudo is used only where it has been unlocked.
pub(crate) async fn survey_all(nodes: &[Transport], logins: &[FirstLogin]) -> Vec<MemberSurvey> {
    let reached = nodes.iter().zip(logins).filter(|(_, login)| **login == FirstLogin::Reached);
    join_all(reached.map(|(node, _)| survey(node))).await.into_iter().flatten().collect()
}

async fn survey(node: &Transport) -> Option<MemberSurvey> {
    let connection = node.connect_with_rights(CONNECT_TIMEOUT).await.ok()?;
    let finished = connection.run(&members::argv(), Lane::Command, SURVEY_LIMIT).await;
    node.hand_back(connection);
    (finished.exit == Exit::Code(0)).then(|| MemberSurvey::read(&finished.stdout))
}

/// Offers the members that `surveys` lacks, and adds them to the selection. Returns their logins, in their order.
pub(crate) async fn offer(
    selection: &mut Selection,
    surveys: &[MemberSurvey],
    config: &Config,
) -> Result<Vec<FirstLogin>, FailedLogin> {
    let (Some(first), Some(options)) = (selection.nodes.first().cloned(), &selection.ssh) else {
        return Ok(Vec::new());
    };
    let template = match first.ssh() {
        Some(target) => target.clone(),
        None => SshTarget { host: String::new(), user: None, port: None, options: options.clone() },
    };
    let mut listed = surveys.iter().flat_map(|survey| &survey.members);
    if !selection.read_only && listed.any(|member| is_protected(member, config)) {
        show("read-only, because a read-only cluster in clusters.toml has a node of this one");
        selection.read_only = true;
    }
    let user = first.transport.user().await;
    let mut candidates = Vec::new();
    for member in missing_members(surveys) {
        // A node that was given but is down cannot tell which member it is.
        if selection.nodes.iter().any(|node| member.hosts().iter().any(|host| host == node.transport.host())) {
            continue;
        }
        let mut targets = Vec::new();
        for host in member.hosts() {
            let target = SshTarget { host, ..template.clone() };
            // The user of the first node can come from an entry of the ssh configuration that only its name has.
            let is_same_user = user.is_none() || target.settings().await.get("user") == user.as_deref();
            targets.push(if is_same_user { target } else { SshTarget { user: user.clone(), ..target } });
        }
        candidates.push(Candidate { member, targets, fallback: None });
    }
    if candidates.is_empty() {
        return Ok(Vec::new());
    }

    show(&format!("{} lists more nodes:", first.key));
    for candidate in &candidates {
        show(&format!("  {}", describe(candidate).await));
    }
    let question = if candidates.len() == 1 { "Connect to it too?" } else { "Connect to them too?" };
    if !logins::confirm(question, "the other nodes").await? {
        return Ok(Vec::new());
    }

    let mut found = Vec::new();
    let mut result = Ok(());
    while result.is_ok() && !candidates.is_empty() {
        result = try_next_ways(&mut candidates, &mut found).await;
    }
    let mut logins = Vec::new();
    for FoundMember { target, login } in found {
        let key = NodeKey::new(&target.host);
        selection.nodes.push(MonitoredNode { key, transport: Transport::Ssh(target), options: first.options });
        logins.push(login);
    }
    result.map(|()| logins)
}

/// Whether a read-only cluster of `clusters.toml` may have this member. Corosync often has the name without its domain.
fn is_protected(member: &ListedMember, config: &Config) -> bool {
    let hosts = member.hosts();
    let is_member = |node: NodeAddress| {
        hosts.iter().any(|host| without_domain(host).eq_ignore_ascii_case(without_domain(&node.host)))
    };
    config.protected_nodes().any(is_member)
}

/// The member's name, and where ssh would connect.
async fn describe(candidate: &Candidate) -> String {
    let mut ways: Vec<String> = Vec::new();
    for target in &candidate.targets {
        let settings = target.settings().await;
        let port = settings.get("port").filter(|port| *port != "22").map(|port| format!(" port {port}"));
        let proxy = settings.proxy().map(|proxy| format!(" through {proxy}"));
        let login =
            format!("{}@{}", settings.get("user").unwrap_or("?"), settings.get("hostname").unwrap_or(&target.host));
        let way = [login, port.unwrap_or_default(), proxy.unwrap_or_default()].concat();
        if !ways.contains(&way) {
            ways.push(way);
        }
    }
    format!("{}: {}", name_of(&candidate.member), ways.join(", or else "))
}

fn name_of(member: &ListedMember) -> String {
    member.hosts().into_iter().next().unwrap_or_default()
}

/// Tries the next way to each candidate. Those that have a further one stay. After a refused password, each keeps the way that it is on.
async fn try_next_ways(open: &mut Vec<Candidate>, found: &mut Vec<FoundMember>) -> Result<(), FailedLogin> {
    let targets: Vec<SshTarget> = open.iter_mut().map(|candidate| candidate.targets.remove(0)).collect();
    let nodes: Vec<Transport> = targets.iter().cloned().map(Transport::Ssh).collect();
    let logins = match logins::log_in(&nodes, Patience::AllNodes).await {
        Ok(logins) => logins,
        Err(failed) => {
            nodes.iter().filter_map(Transport::sudo).for_each(|sudo| sudo.require_own_password());
            found.extend(targets.into_iter().map(|target| FoundMember { target, login: FirstLogin::Slow }));
            return Err(failed);
        }
    };

    for ((mut candidate, target), login) in core::mem::take(open).into_iter().zip(targets).zip(logins) {
        let node = Transport::Ssh(target.clone());
        let name = name_of(&candidate.member);
        let machine = if login == FirstLogin::Reached { survey(&node).await } else { None };
        let result = machine.as_ref().map(|machine| machine.compare(&candidate.member));
        if result != Some(MemberMatch::Proved) {
            node.sudo().inspect(|sudo| sudo.require_own_password());
        }
        let host = machine.map_or_default(|machine| machine.host);
        match result {
            Some(MemberMatch::Other) => {
                show(&format!("{name}: {} is another machine ({host}), without its ring address", target.host));
            }
            Some(MemberMatch::Likely) if candidate.member.name.is_some() => {
                show(&format!("{name}: its host name is {host}, so it gets no password of another node"));
                found.push(FoundMember { target, login });
                continue;
            }
            // A login that was refused would be refused under another name too.
            _ if login == FirstLogin::Reached || target.is_refused() => {
                found.push(FoundMember { target, login });
                continue;
            }
            _ => {
                if candidate.fallback.as_ref().is_none_or(FoundMember::has_unknown_name) {
                    candidate.fallback = Some(FoundMember { target, login });
                }
            }
        }
        if candidate.targets.is_empty() {
            found.extend(candidate.fallback);
        } else {
            open.push(candidate);
        }
    }
    Ok(())
}

impl FoundMember {
    fn has_unknown_name(&self) -> bool {
        matches!(&self.login, FirstLogin::Failed(error) if transport_error("", error).kind == ConnectionErrorKind::Name)
    }
}
