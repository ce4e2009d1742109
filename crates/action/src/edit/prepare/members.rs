//! What a new member of a group means for the others, if its start fails.

use crate::model::tools::cib::{CibDocument, CibElement, parse_bool};
use crate::situation::operands::list;
use crate::situation::remark::{Remark, RemarkLevel};

/// A note for the first new member of each group that has members already.
pub(super) fn notes(old: &CibDocument, new: &CibDocument) -> Vec<Remark> {
    let groups = new.root().resources().filter(|resource| resource.name() == "group");
    groups.filter_map(|group| note(old.root().find(group.id())?, group)).collect()
}

fn note(before: CibElement<'_>, group: CibElement<'_>) -> Option<Remark> {
    let mut from_new = group.each("primitive").skip_while(|member| before.find(member.id()).is_some());
    let member = from_new.next()?;
    let later: Vec<_> = from_new.map(CibElement::id).filter(|id| before.find(id).is_some()).collect();

    let mut effects = Vec::new();
    if !is_off(member, "critical") && !is_off(group, "collocated") && group.top_resource().id() == group.id() {
        effects.push(format!("all of {} is interrupted and moves to another node", group.id()));
    }
    if !later.is_empty() {
        effects.push(format!("{} cannot run without it", list(&later)));
    }

    let effects =
        if effects.is_empty() { format!("the rest of {} keeps running", group.id()) } else { effects.join("; ") };
    Some(Remark::new(RemarkLevel::Note, format!("if the start of {} fails, {effects}", member.id())))
}

fn is_off(resource: CibElement<'_>, name: &str) -> bool {
    resource.meta(name).and_then(parse_bool) == Some(false)
}
