//! The text of a row that the filter searches: all that the row can show.

use super::Subject;
use crate::model::tools::pacemaker::tree::Branch;
use crate::model::{
    Cluster, ConnectionState, DiskState, DrbdName, DrbdRole, Item, LinkState, NodeConnection, NodeName, Role,
};
use crate::text::copy_lines;

fn names<'a>(nodes: impl IntoIterator<Item = &'a NodeName>) -> String {
    nodes.into_iter().map(NodeName::as_str).collect::<Vec<_>>().join(" ")
}

/// The searched text of a subject; `None`: it no longer exists.
pub(super) fn search_text(cluster: &Cluster, subject: &Subject) -> Option<String> {
    let state = cluster.state();
    let replica = |name: &DrbdName| state.replicas.iter().find(|replica| replica.name == *name);
    if let (Some(set), Subject::Copy(.., node)) = (subject.database(cluster), subject) {
        return Some(format!("{} {}", set.name, copy_lines::cells(set.copy(node)?).map(|(_, text)| text).join(" ")));
    }
    Some(match subject {
        Subject::Node(name) => {
            let row = state.node(name)?;
            let contact = match &row.sight {
                NodeConnection::NotMonitored => "not monitored",
                NodeConnection::ModelOnly => "remote guest",
                NodeConnection::Connecting(_) => "connecting",
                NodeConnection::Refused(error) | NodeConnection::Lost { trouble: error, .. } => error.word(),
                NodeConnection::Connected(freshness, _) => freshness.word(),
            };
            format!("{name} {} {} {contact}", row.state.word(), if row.is_dc { "DC" } else { "" })
        }
        Subject::Resource(path) => match path.find(&state.status.as_deref()?.resources)?.1 {
            Branch::Member(primitive) | Branch::Item(Item::Primitive(primitive)) => {
                let mut text =
                    format!("{} {} {} {}", primitive.id, primitive.agent, primitive.role, names(&primitive.on));
                let disabled = (primitive.target == Some(Role::Stopped)).then_some("disabled");
                let maintenance = (primitive.maintenance == Some(true)).then_some("maintenance");
                text.extend(primitive.problems().chain(disabled).chain(maintenance).flat_map(|word| [" ", word]));
                text
            }
            Branch::Item(Item::Group(_)) => format!("{} group", path.id),
            Branch::Item(Item::Clone(set)) if set.promotable => format!("{} promotable", path.id),
            Branch::Item(Item::Clone(_)) => format!("{} clone", path.id),
            Branch::Item(Item::Bundle(_)) => format!("{} bundle", path.id),
        },
        Subject::Replica(name) => name.to_string(),
        Subject::Copy(name, volume, node) => {
            let replica = replica(name)?;
            let copy = replica.volumes.iter().find(|row| row.number == *volume)?.copy(node)?;
            let role = replica.roles.get(node).map_or("", DrbdRole::word);
            format!("{name} {node} {role} {}", copy.disk.as_ref().map_or("", DiskState::word))
        }
        Subject::Sync(name, _, from, to) => format!("{name} {from} {to} resync"),
        Subject::Tie(name, a, b) => {
            let connection = replica(name)?.ties.iter().find(|connection| connection.a == *a && connection.b == *b)?;
            let reports = [&connection.a_report, &connection.b_report]
                .map(|reports| reports.as_ref().map_or("", ConnectionState::word));
            format!("{name} {a} {b} {}", reports.join(" "))
        }
        Subject::Quorum => "quorum votes ring".to_owned(),
        Subject::Partition(at) => format!("partition {}", names(&state.partitions.get(*at)?.members)),
        Subject::Link(number, a, b) => {
            let row = state.links.iter().find(|row| row.number == *number && row.a == *a && row.b == *b)?;
            format!("link {number} {a} {b} {}", row.state().map_or("", LinkState::word))
        }
        Subject::Happening(at) => {
            let primitive = cluster.log().get(*at)?;
            format!("{} {} {}", primitive.source, primitive.subject, primitive.description)
        }
        Subject::Finding(key) => {
            let finding = cluster.findings().iter().find(|finding| finding.key == *key)?;
            format!("{} {} {}", finding.severity.word(), key.subject, finding.description())
        }
    })
}
