//! Recognises the stages of a live migration that `crm_mon` does not call `Migrating`.
//!
//! A migration is `migrate_to` on the source, `migrate_from` on the target, and `stop` on the source. Between the first two,
//! `crm_mon` shows the resource as Started on both nodes. During the last it shows it as Stopping, although it runs on the target.

use hatui_parsers::crm_mon::{Operation, ResourceHistory};

use crate::model::{Item, NodeName, Primitive, Role};

/// The exit code of an operation that has no result yet.
const PENDING: i32 = 193;

/// Marks the primitives of an item that are in such a stage as `Migrating`. The role Started is true, and stays.
pub(super) fn with_migrations(mut item: Item, histories: &[ResourceHistory<'_>]) -> Item {
    let primitives = match &mut item {
        Item::Primitive(primitive) => core::slice::from_mut(primitive),
        Item::Group(group) => group.members.as_mut_slice(),
        // Their instances share an id, so the history cannot tell them apart.
        Item::Clone(_) | Item::Bundle(_) => return item,
    };
    for primitive in primitives.iter_mut().filter(|primitive| primitive.failed != Some(true)) {
        if let Some(source) = source_of_repeated_migration(primitive, histories) {
            primitive.on = vec![source];
            primitive.role = Role::Migrating;
        } else if is_migrating(primitive, histories) {
            primitive.pending = Some(Role::Migrating.word().into());
            if primitive.role != Role::Started {
                primitive.role = Role::Migrating;
            }
        }
    }
    item
}

/// If the target still has the `migrate_from` of an earlier migration, `crm_mon` shows the resource as Stopped after `migrate_to`.
fn source_of_repeated_migration(primitive: &Primitive, histories: &[ResourceHistory<'_>]) -> Option<NodeName> {
    if primitive.role != Role::Stopped || !primitive.on.is_empty() {
        return None;
    }
    let mut own = histories.iter().filter(|history| history.id.as_deref() == Some(primitive.id.as_str()));
    let source =
        own.clone().find(|history| history.operations.last().is_some_and(|last| is_successful(last, "migrate_to")))?;
    let sent_at = last_change(source)?;
    let is_newest = own.all(|other| other.node == source.node || last_change(other).is_some_and(|at| at < sent_at));
    source.node.as_deref().filter(|_| is_newest).map(NodeName::new)
}

fn last_change(history: &ResourceHistory<'_>) -> Option<i64> {
    history.operations.last()?.last_rc_change.as_ref()?.at
}

fn is_migrating(primitive: &Primitive, histories: &[ResourceHistory<'_>]) -> bool {
    let is_candidate = matches!((&primitive.role, primitive.on.len()), (Role::Started, 2) | (Role::Stopping, 1 | 2));
    if !is_candidate {
        return false;
    }
    let on_nodes = primitive.on.iter().map(|node| operations_on(node, primitive, histories));
    let remaining: Vec<_> = on_nodes.filter(|operations| !has_left(operations)).collect();
    matches!(remaining[..], [target] if primitive.role == Role::Started || has_arrived(target))
}

/// The operations of a resource on a node, oldest first.
fn operations_on<'h, 'a>(
    node: &NodeName,
    primitive: &Primitive,
    histories: &'h [ResourceHistory<'a>],
) -> &'h [Operation<'a>] {
    let mut on_node = histories.iter().filter(|history| history.node.as_deref() == Some(node.as_str()));
    let history = on_node.find(|history| history.id.as_deref() == Some(primitive.id.as_str()));
    history.map_or_default(|history| history.operations.as_slice())
}

/// Pacemaker keeps the entry of an old migration, so it counts only if no other result follows it.
fn has_left(operations: &[Operation<'_>]) -> bool {
    let last = operations.iter().rfind(|operation| operation.rc != Some(PENDING));
    last.is_some_and(|last| is_successful(last, "migrate_to"))
}

fn has_arrived(operations: &[Operation<'_>]) -> bool {
    operations.iter().all(|operation| operation.rc != Some(PENDING))
        && operations.last().is_some_and(|last| is_successful(last, "migrate_from"))
}

fn is_successful(operation: &Operation<'_>, task: &str) -> bool {
    operation.task.as_deref() == Some(task) && operation.rc == Some(0)
}
