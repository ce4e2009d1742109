//! Nodes: their state in the cluster, and hatui's connection to them.

use serde_json::{Value, json};

use crate::model::units::millis;
use crate::model::{Cluster, ConnectionError, Feed, Freshness, Member, NodeConnection, NodeKind, NodeRow, Text, View};
use crate::text::clock::rfc3339;
use crate::wire::Stamp;

pub(super) fn nodes(cluster: &Cluster, now: Stamp) -> Value {
    cluster.state().nodes.iter().map(|row| node(cluster, row, now)).collect()
}

fn node(cluster: &Cluster, row: &NodeRow, now: Stamp) -> Value {
    let view = row.key.as_ref().and_then(|key| cluster.views().get(key));
    let flag = |flag: fn(&Member) -> Option<bool>| row.member.as_ref().and_then(flag);
    let feeds = view.into_iter().flat_map(|view| Feed::ALL.map(|feed| self::feed(feed, view, now)));
    let versions = view.into_iter().flat_map(|view| &view.versions);
    let versions = versions.map(|(component, version)| json!({ "component": component, "version": version }));
    json!({
        "name": row.name,
        "address": row.key.as_ref().map(|key| Text::new(key.as_str())),
        "id": row.id,
        "kind": row.member.as_ref().map(|member| match &member.kind {
            NodeKind::Member => "member",
            NodeKind::Remote => "remote",
            NodeKind::Guest(_) => "guest",
            NodeKind::Other(word) => word.as_str(),
        }),
        "state": row.state.word(),
        "dc": row.is_dc,
        "online": flag(|member| member.online),
        "standby": flag(|member| member.standby),
        "maintenance": flag(|member| member.maintenance),
        "pending": flag(|member| member.pending),
        "unclean": flag(|member| member.unclean),
        "shutdown": flag(|member| member.shutdown),
        "health": row.member.as_ref().and_then(|member| member.health),
        "resources": row.running,
        "partition": row.partition,
        "cib": view.and_then(|view| view.cib.as_ref()).map(|observed| observed.value.version.to_string()),
        "sight": connection(&row.sight, view.and_then(View::last_update), now),
        "watchers": feeds.collect::<Value>(),
        "versions": versions.collect::<Value>(),
        "fence_reason": cluster.fencing_to_explain(&row.name, now).and_then(|event| cluster.fence_reason(event)),
        "found": cluster.things_on(&row.name),
        "machine": cluster.machine(&row.name, now).map(|machine| super::machines::machine(cluster, machine)),
    })
}

fn connection(connection: &NodeConnection, last_update: Option<Stamp>, now: Stamp) -> Value {
    let (word, error) = match connection {
        NodeConnection::NotMonitored => ("not monitored", None),
        NodeConnection::ModelOnly => ("model only", None),
        NodeConnection::Connecting(_) => ("connecting", None),
        NodeConnection::Connected(..) => ("speaking", None),
        NodeConnection::Refused(error) => ("refused", Some(error)),
        NodeConnection::Lost { trouble: error, .. } => ("lost", Some(error)),
    };
    let error =
        error.map(|ConnectionError { kind, cause, hint, .. }| json!({ "kind": kind, "cause": cause, "help": hint }));
    json!({
        "word": word,
        "freshness": Freshness::of(last_update, now),
        "last_update": last_update.map(rfc3339),
        "age_ms": last_update.map(|last_update| millis(now.since(last_update))),
        "trouble": error,
    })
}

fn feed(feed: Feed, view: &View, now: Stamp) -> Value {
    let failing = view.failing.iter().filter(|((source, _), _)| *source == feed).map(|((_, tool), observed)| {
        let ConnectionError { kind, cause, hint, .. } = &observed.value;
        json!({ "tool": tool, "since": rfc3339(observed.since), "kind": kind, "cause": cause, "help": hint })
    });
    json!({
        "name": feed,
        "freshness": view.feed_freshness(feed, now),
        "last_update": view.last_answer(feed).map(rfc3339),
        "ended": view.ended.get(&feed).map(|observed| &observed.value),
        "unreadable": view.unreadable.get(&feed).map(|observed| &observed.value),
        "failing": failing.collect::<Value>(),
    })
}
