//! Converts the situations to observations.

use std::time::Duration;

use hatui_base::wire::Stamp;
use hatui_model::model::*;

use super::cluster::NodeData;
use super::situation::Step;

fn text(value: &str) -> Text {
    Text::new(value)
}

/// A resource, or the instances of a cloned one; `gone` removes it.
pub(crate) fn resource(status: &mut PacemakerStatus, path: &str, lines: &[&str]) {
    let (root, member) = path.split_once('/').map_or((path, None), |(root, member)| (root, Some(member)));
    let id = root.trim_end_matches(['*', '+']);
    if lines == ["gone"] {
        status.resources.retain(|item| item.id().as_str() != id);
        return;
    }
    let primitives: Vec<Primitive> = lines.iter().map(|line| primitive(member.unwrap_or(root), line)).collect();
    let Some(member) = member else {
        let item = Item::Primitive(primitives.into_iter().next().unwrap());
        match status.resources.iter_mut().find(|known| known.id().as_str() == id) {
            Some(known) => *known = item,
            None => status.resources.push(item),
        }
        return;
    };
    let is_clone = root.ends_with(['*', '+']);
    if !status.resources.iter().any(|item| item.id().as_str() == id) {
        status.resources.push(if is_clone { clone_of(root, id) } else { group_of(id) });
    }
    let item = status.resources.iter_mut().find(|item| item.id().as_str() == id).unwrap();
    match item {
        Item::Group(group) => {
            let primitive = primitives.into_iter().next().unwrap();
            match group.members.iter_mut().find(|known| known.id.as_str() == member) {
                Some(known) => *known = primitive,
                None => group.members.push(primitive),
            }
            group.disabled = Some(group.members.iter().all(|part| part.target == Some(Role::Stopped)));
        }
        Item::Clone(clone) => {
            clone.disabled = Some(primitives.iter().all(|part| part.target == Some(Role::Stopped)));
            clone.instances = primitives.into_iter().map(Item::Primitive).collect();
        }
        other => panic!("{} has no members here", other.id()),
    }
}

fn group_of(id: &str) -> Item {
    let id = ResourceId::new(id);
    Item::Group(Group { id, members: Vec::new(), managed: Some(true), disabled: Some(false), maintenance: Some(false) })
}

fn clone_of(root: &str, id: &str) -> Item {
    Item::Clone(CloneSet {
        id: ResourceId::new(id),
        promotable: root.ends_with('+'),
        instances: Vec::new(),
        managed: Some(true),
        disabled: Some(false),
        failed: Some(false),
        maintenance: Some(false),
        target: None,
    })
}

/// `Role node… flags…`
fn primitive(id: &str, line: &str) -> Primitive {
    let agent = match id {
        _ if id.starts_with("fence-") => "stonith:fence_virsh",
        _ if id.starts_with("drbd-") => "ocf:linbit:drbd",
        "db" | "store" => "ocf:pacemaker:Stateful",
        "disk" => "ocf:heartbeat:Filesystem",
        _ => "ocf:heartbeat:Dummy",
    };
    let mut result = Primitive::named(id, agent);
    for (at, word) in line.split_whitespace().enumerate() {
        match word {
            word if at == 0 => result.role = role(word),
            "failed" => result.failed = Some(true),
            "blocked" => result.blocked = Some(true),
            "ignored" => result.failure_ignored = Some(true),
            "orphaned" => result.orphaned = Some(true),
            "unmanaged" => result.managed = Some(false),
            "maintenance" => result.maintenance = Some(true),
            word => match word.split_once('=') {
                Some(("target", value)) => result.target = Some(role(value)),
                Some(("pending", value)) => result.pending = Some(text(value)),
                Some(("locked", value)) => result.locked_to = Some(NodeName::new(value)),
                Some(_) => panic!("no such word: {word}"),
                None => result.on.push(NodeName::new(word)),
            },
        }
    }
    result
}

fn role(word: &str) -> Role {
    match word {
        "Stopped" => Role::Stopped,
        "Started" => Role::Started,
        "Promoted" => Role::Promoted,
        "Unpromoted" => Role::Unpromoted,
        "Starting" => Role::Starting,
        "Promoting" => Role::Promoting,
        "Stopping" => Role::Stopping,
        "Demoting" => Role::Demoting,
        "Migrating" => Role::Migrating,
        other => panic!("no such role: {other}"),
    }
}

fn flag(word: &str) -> Option<bool> {
    match word {
        "true" => Some(true),
        "false" => Some(false),
        "?" => None,
        other => panic!("neither true nor false nor ?: {other}"),
    }
}

/// Applies a step to the status.
pub(crate) fn pacemaker(status: &mut PacemakerStatus, step: &Step) {
    for (name, word) in &step.nodes {
        let at = status.members.iter().position(|member| member.name.as_str() == name);
        let at = at.unwrap_or_else(|| {
            status.members.push(Member { online: Some(true), ..Member::named(name) });
            status.members.len() - 1
        });
        node(&mut status.members[at], word);
    }
    for (path, lines) in &step.resources {
        resource(status, path, &lines.lines());
    }
    if let Some(lines) = &step.failures {
        status.failures = lines.iter().map(|line| failure(line)).collect();
    }
    if let Some(lines) = &step.fail_counts {
        status.fail_counts = lines.iter().map(|line| fail_count(line)).collect();
    }
    if let Some(lines) = &step.fencing {
        let is_known = !lines.iter().any(|line| line == "?");
        status.fencing = is_known.then(|| lines.iter().map(|line| fence_event(line)).collect());
    }
    if let Some(lines) = &step.bans {
        status.bans = lines.iter().map(|line| ban(line)).collect();
    }
    let quorum_of = |dc: &Dc| if let Dc::Node { with_quorum, .. } = dc { *with_quorum } else { None };
    if let Some(dc) = &step.dc {
        let with_quorum = quorum_of(&status.dc).or(Some(true));
        status.dc = if dc == "none" { Dc::None } else { Dc::Node { name: NodeName::new(dc), with_quorum } };
    }
    if let (Some(now), Dc::Node { with_quorum, .. }) = (step.with_quorum, &mut status.dc) {
        *with_quorum = Some(now);
    }
    status.mixed_version = step.mixed.or(status.mixed_version);
    for (option, value) in &step.cluster {
        match option.as_str() {
            "stonith-enabled" => status.options.fencing_enabled = flag(value),
            "maintenance-mode" => status.options.maintenance_mode = flag(value),
            "stop-all-resources" => status.options.stop_all_resources = flag(value),
            "version" => status.version = (value != "?").then(|| text(value)),
            "no-quorum-policy" => status.options.no_quorum_policy = (value != "?").then(|| text(value)),
            other => panic!("the status does not repeat {other}"),
        }
    }
}

fn node(member: &mut Member, word: &str) {
    let (online, set): (Option<bool>, fn(&mut Member)) = match word {
        "online" => (Some(true), |_| ()),
        "offline" => (Some(false), |_| ()),
        "stopped" => (Some(false), |member| member.expected_up = Some(false)),
        "lost" => (Some(false), |member| member.expected_up = Some(true)),
        "unclean" => (Some(false), |member| member.unclean = Some(true)),
        "unclean-online" => (Some(true), |member| member.unclean = Some(true)),
        "pending" => (Some(true), |member| member.pending = Some(true)),
        "corosync-only" => (Some(true), |member| {
            (member.pending, member.standby) = (Some(true), Some(true));
            member.feature_set = Some(text("<3.15.1"));
        }),
        "without-feature-set" => (Some(true), |member| member.feature_set = Some(text("<3.15.1"))),
        "older" => (Some(true), |member| member.feature_set = Some(text("3.15.0"))),
        "standby" => (Some(true), |member| member.standby = Some(true)),
        "standby-on-fail" => (Some(true), |member| member.standby_on_fail = Some(true)),
        "maintenance" => (Some(true), |member| member.maintenance = Some(true)),
        "red" => (Some(true), |member| member.health = Some(Health::Red)),
        "yellow" => (Some(true), |member| member.health = Some(Health::Yellow)),
        "shutdown" => (Some(true), |member| member.shutdown = Some(true)),
        "remote" => (Some(true), |member| member.kind = NodeKind::Remote),
        "?" => (None, |_| ()),
        other => panic!("no such state of a node: {other}"),
    };
    (member.unclean, member.pending, member.standby) = (Some(false), Some(false), Some(false));
    (member.standby_on_fail, member.maintenance, member.shutdown) = (Some(false), Some(false), Some(false));
    (member.health, member.online, member.expected_up) = (None, online, None);
    set(member);
}

fn failure(line: &str) -> Failure {
    let mut tokens = line.splitn(5, ' ');
    let mut next = || tokens.next().expect("resource node task code words");
    Failure {
        resource: ResourceId::new(next()),
        node: NodeName::new(next()),
        task: Some(text(next())),
        code: Some(next().parse().expect("a code")),
        code_words: Some(text(next())),
        interval_ms: None,
        status: Some(text("complete")),
        reason: None,
        last_change: None,
        exec_ms: None,
    }
}

fn fail_count(line: &str) -> FailCount {
    let tokens: Vec<&str> = line.split(' ').collect();
    let read = |word: &str| match word {
        "INFINITY" => Count::Infinity,
        number => Count::new(number.parse().expect("a count")),
    };
    let (count, threshold) = tokens[2].split_once('/').expect("count/threshold");
    FailCount {
        resource: ResourceId::new(tokens[0]),
        node: NodeName::new(tokens[1]),
        count: read(count),
        threshold: (threshold != "?").then(|| read(threshold)),
        last_failure: None,
    }
}

fn fence_event(line: &str) -> FenceEvent {
    let (line, reason) = line.split_once(" because ").map_or((line, None), |(line, why)| (line, Some(text(why))));
    let tokens: Vec<&str> = line.split(' ').collect();
    let after = |word: &str| tokens.iter().position(|at| *at == word).map(|at| tokens[at + 1]);
    FenceEvent {
        action: text(tokens[0]),
        target: NodeName::new(tokens[1]),
        status: tokens[2].into(),
        delegate: after("by").map(NodeName::new),
        client: None,
        origin: after("from").map(NodeName::new),
        completed: None,
        completed_epoch: after("at").map(|at| at.parse().expect("seconds")),
        reason,
    }
}

fn ban(line: &str) -> Ban {
    let tokens: Vec<&str> = line.split(' ').collect();
    let (resource, node) = (ResourceId::new(tokens[1]), NodeName::new(tokens[2]));
    Ban { id: text(tokens[0]), resource, node, weight: -1_000_000, promoted_only: false }
}

/// `id resource node score [role] [until=moment]`, the moment with `_` for a space
pub(crate) fn location(line: &str) -> Location {
    let tokens: Vec<&str> = line.split(' ').collect();
    Location {
        id: text(tokens[0]),
        resource: Some(ResourceId::new(tokens[1])),
        node: (tokens[2] != "-").then(|| NodeName::new(tokens[2])),
        score: Score::parse(tokens[3]),
        role: tokens[4..].iter().find(|word| !word.starts_with("until=")).map(|role| text(role)),
        ends: tokens[4..].iter().find_map(|word| word.strip_prefix("until=")).map(|ends| text(&ends.replace('_', " "))),
    }
}

/// `first start|promote then`
pub(crate) fn order(line: &str) -> StartOrder {
    let tokens: Vec<&str> = line.split(' ').collect();
    let (first, then) = (ResourceId::new(tokens[0]), ResourceId::new(tokens[2]));
    StartOrder { id: text("order"), first, promoted: tokens[1] == "promote", then }
}

/// Applies a step to quorum and links.
pub(crate) fn corosync(data: &mut NodeData, step: &Step, numbers: &[(u32, &str)]) {
    let number = |name: &str| NodeId(numbers.iter().find(|(_, known)| *known == name).expect("a node").0);
    if let Some(change) = &step.quorum {
        let quorum = &mut data.quorum;
        if let Some(members) = &change.members {
            let votes = |name: &String| change.votes.get(name).copied().unwrap_or(1);
            let voter = |name: &String| Voter { id: number(name), votes: Some(votes(name)), name: NodeName::new(name) };
            quorum.members = members.iter().map(voter).collect();
            quorum.total_votes = Some(members.iter().map(votes).sum());
        }
        quorum.ring = change.ring.as_deref().map(RingId::new).or(quorum.ring.take());
        quorum.expected_votes = change.expected.or(quorum.expected_votes);
        quorum.quorum = change.needed.or(quorum.quorum);
        quorum.quorate = change.quorate.or(quorum.quorate);
        quorum.blocked = change.blocked;
        quorum.qdevice_votes = change.qdevice.or(quorum.qdevice_votes);
        if let Some(flags) = &change.flags {
            quorum.flags = flags.iter().map(|flag| text(flag)).collect();
        }
    }
    for line in &step.links {
        let tokens: Vec<&str> = line.splitn(3, ' ').collect();
        let state = LinkState::from(tokens[2]);
        let wanted: u32 = tokens[0].parse().expect("a number");
        let link = data.links.iter_mut().find(|link| link.number == wanted).expect("a link");
        if tokens[1] == "whole" {
            link.peers.clear();
            link.whole = Some(state);
        } else if tokens[1] != data.name {
            link.peers.insert(number(tokens[1]), state);
        }
    }
    for line in &step.latency {
        let tokens: Vec<&str> = line.split(' ').collect();
        if tokens[1] != data.name {
            let average = tokens[2].parse().ok();
            let latency = Latency { average_us: average, ..Latency::default() };
            data.latency.insert((number(tokens[1]), tokens[0].parse().expect("a number")), latency);
        }
    }
    data.token = step.token_ms.map(Duration::from_millis).or(data.token);
    data.ping_timeout = step.ping_timeout_ms.map(Duration::from_millis).or(data.ping_timeout);
}

/// A feed by its name.
pub(crate) fn feed(word: &str) -> Feed {
    Feed::ALL.into_iter().find(|feed| feed.word() == word).unwrap_or_else(|| panic!("no such feed: {word}"))
}

/// An error of the named kind.
pub(crate) fn connection_error(kind: &str) -> ConnectionError {
    let kind = match kind {
        "HostKey" => ConnectionErrorKind::HostKey,
        "Login" => ConnectionErrorKind::Login,
        "Unreachable" => ConnectionErrorKind::Unreachable,
        "Failed" => ConnectionErrorKind::Failed,
        "Broken" => ConnectionErrorKind::Broken,
        "OtherCluster" => ConnectionErrorKind::OtherCluster,
        "Denied" => ConnectionErrorKind::Denied,
        "Missing" => ConnectionErrorKind::Missing,
        "NotRunning" => ConnectionErrorKind::NotRunning,
        "Starting" => ConnectionErrorKind::Starting,
        "TimedOut" => ConnectionErrorKind::TimedOut,
        other => panic!("no such trouble: {other}"),
    };
    ConnectionError { kind, cause: text("the tool's own words"), hint: text(""), obstacle: None }
}

/// `connected`, `lost KIND`, `refused KIND`.
pub(crate) fn contact(line: &str, at: Stamp) -> Contact {
    match line.split_once(' ') {
        None if line == "connected" => Contact::Connected,
        Some(("lost", kind)) => {
            Contact::Lost { trouble: connection_error(kind), retry_at: at + Duration::from_secs(5) }
        }
        Some(("refused", kind)) => Contact::Refused(connection_error(kind)),
        _ => panic!("no such contact: {line}"),
    }
}
