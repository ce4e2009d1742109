//! The undo of a change: its inverse, applied to the present configuration.

use std::collections::{BTreeMap, BTreeSet};

use super::prepared::{PreparedEdit, differences_hiding};
use super::record::{EditRecord, RecordedEpoch};
use super::records::EditRecords;
use super::request::{EditNeed, Unprepared};
use crate::edit::action_record::RecordedUndo;
use crate::edit::apply::{SecretSource, UnreadSecret, dangling_entries, is_constraint};
use crate::model::tools::cib::{CibDocument, CibEdit, CibElement, EditConflict, HiddenPairs, MissingSecret};
use crate::model::units::joined;
use crate::model::{Cluster, Fix, Text, fix, own, shell};
use crate::situation::remark::{Remark, RemarkLevel};

fn see_list() -> Fix {
    fix!["`", shell!["undo", "--list"], "`, or Z in the monitor, shows the undo of each change"]
}

/// `undo [NUMBER] [NAME=SOURCE]…`.
#[derive(Debug, Clone, Default)]
pub struct UndoRequest {
    /// How many newer changes stay.
    pub(crate) skipped: usize,
    /// The sources of secrets, by `NAME` or `RESOURCE.NAME`. Any other secret is asked for.
    pub(crate) sources: BTreeMap<String, SecretSource>,
}

/// An undo whose change is selected, so that a refreshed preview is still about the same one.
#[derive(Debug, Clone)]
pub struct SelectedUndo {
    request: UndoRequest,
    undone: u64,
    /// The epoch directly after the change.
    epoch: Option<RecordedEpoch>,
    pub(super) title: String,
    pub(super) inverse: CibEdit,
    /// The title of the change before it.
    older: Option<Text>,
    /// The actions since the change, which the user may have meant.
    passed_over: Option<String>,
    /// The ids of the pairs whose values no refusal may show.
    hidden_pairs: BTreeSet<String>,
}

impl UndoRequest {
    pub(super) fn select(
        &self,
        records: &EditRecords,
        cib: &CibDocument,
        cluster: &Cluster,
    ) -> Result<SelectedUndo, Unprepared> {
        let mut changes = records.in_effect(cib).skip(self.skipped);
        let record = changes.next().ok_or_else(|| {
            if let Some(actions) = actions_since(0, records, cluster) {
                let message = format!("no change left to undo in the configuration; `undo` passes over {actions}");
                return Unprepared::because(message, see_list());
            }
            let fix = fix![
                "undo on the machine and as the user that made the change; `",
                shell!["history"],
                "` lists all changes"
            ];
            Unprepared::because("no change left to undo on this cluster", fix)
        })?;
        Ok(SelectedUndo {
            request: self.clone(),
            older: changes.next().map(|older| Text::new(&older.title)),
            passed_over: actions_since(record.at, records, cluster),
            hidden_pairs: cluster.hidden_pairs().ids_in(cib),
            ..SelectedUndo::of(record)
        })
    }
}

/// Names the actions after a time that are no edits; `None`: there is none.
fn actions_since(at: u64, records: &EditRecords, cluster: &Cluster) -> Option<String> {
    let mut actions = records.other_actions(cluster, None);
    actions.retain(|action| action.at > at && action.undo != RecordedUndo::Edit);
    let newest = Text::new(&actions.first()?.title);
    Some(match actions.len() - 1 {
        0 => format!("the action \"{newest}\""),
        others => format!("the action \"{newest}\" and {others} more"),
    })
}

impl EditRecord {
    /// Why it cannot be undone in this configuration; `None`: only its preview can still refuse that.
    pub fn undo_obstacle(&self, cib: &CibDocument, hidden: &HiddenPairs) -> Option<Remark> {
        let undo = SelectedUndo { hidden_pairs: hidden.ids_in(cib), ..SelectedUndo::of(self) };
        undo.restored(cib).err()?.into_iter().next()
    }
}

impl SelectedUndo {
    pub(super) fn of(record: &EditRecord) -> Self {
        Self {
            request: UndoRequest::default(),
            undone: record.at,
            epoch: record.epoch,
            title: format!("undo {}", Text::new(&record.title)),
            inverse: record.edit.inverted(),
            older: None,
            passed_over: None,
            hidden_pairs: record.hidden_pairs.clone(),
        }
    }

    /// The configuration after the undo, or the reasons against it.
    fn restored(&self, cib: &CibDocument) -> Result<CibDocument, Vec<Remark>> {
        let restored = self.inverse.apply(cib).map_err(|conflicts| self.refusal(&conflicts, cib))?;
        let reasons: Vec<_> = dangling_entries(cib, &restored).into_iter().map(dangling_refusal).collect();
        if reasons.is_empty() { Ok(restored) } else { Err(reasons) }
    }

    pub(super) fn prepare(&self, cib: &CibDocument, cluster: &Cluster) -> Result<PreparedEdit, Unprepared> {
        let restored = self.restored(cib).map_err(Unprepared::Refused)?;
        if let Some(MissingSecret { owner, name }) = self.inverse.missing_secret() {
            let sources = &self.request.sources;
            let given = sources.get(&format!("{owner}.{name}")).or_else(|| sources.get(name.as_str()));
            let source = given.cloned().unwrap_or(SecretSource::Prompt);
            let label = format!("earlier {name} of {owner}");
            return Err(Unprepared::Needs(EditNeed::of_secret(UnreadSecret { label, source })));
        }
        let record = EditRecord::new(self.title.clone(), Some(self.undone), cib, &restored);
        let mut prepared = PreparedEdit::new(record, cib, &restored, cluster)?;
        if self.epoch != Some(RecordedEpoch::of(prepared.version)) {
            prepared.notes.extend(self.uncompared_secret());
        }
        if let Some(actions) = &self.passed_over {
            let message = format!("not your last change: this undo passes over {actions}");
            prepared.notes.insert(0, Remark::new(RemarkLevel::Warn, message).help(see_list()));
        }
        Ok(prepared)
    }

    /// A stored change lacks the secrets that it wrote, so a later change of one is no conflict.
    fn uncompared_secret(&self) -> Option<Remark> {
        let MissingSecret { owner, name } = self.inverse.inverted().missing_secret()?;
        let message = format!(
            "the configuration has changed since, and secrets cannot be compared: a newer {name} of {owner} would be lost"
        );
        Some(
            Remark::new(RemarkLevel::Raise, message)
                .help(Fix::advice("check that nobody has set the secrets of this change again")),
        )
    }

    fn refusal(&self, conflicts: &[EditConflict], cib: &CibDocument) -> Vec<Remark> {
        let expected = self.inverse.expectation(cib);
        let since = differences_hiding(&expected, cib, &self.hidden_pairs);
        let mut lines: Vec<_> = since.iter().filter(|line| line.depth == 0).map(ToString::to_string).collect();
        if lines.is_empty() {
            lines.push(joined(conflicts, ", "));
        }
        let mut reasons: Vec<_> =
            lines.iter().map(|line| Remark::new(RemarkLevel::Refuse, format!("changed since: {line}"))).collect();
        let older = self
            .older
            .as_ref()
            .map(|title| fix!["; ", own!["undo", self.request.skipped + 2], format!(" undoes {title}")]);
        if let Some(last) = reasons.last_mut() {
            last.fix = Some(fix!["set the values that you want with a new change", older.unwrap_or_default()]);
        }
        reasons
    }
}

fn dangling_refusal(entry: CibElement<'_>) -> Remark {
    let id = Text::new(entry.id());
    let kind = if is_constraint(entry) { "constraint" } else { entry.name() };
    let message = format!("{} {id} still refers to what the undo would delete", Text::new(kind));
    let fix = if is_constraint(entry) {
        fix!["first: ", own!["constraint", "remove", id]]
    } else {
        Fix::advice(format!("first remove that reference from {id}"))
    };
    Remark::new(RemarkLevel::Refuse, message).help(fix)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::observe::read_cib;

    fn cib(epoch: u64, password: &str) -> CibDocument {
        let xml = format!(
            "<cib admin_epoch='0' epoch='{epoch}' num_updates='0'><configuration><resources>\
             <primitive id='bmc' class='stonith' type='fence_ipmilan'><instance_attributes id='set'>\
             <nvpair id='pair' name='password' value='{password}'/></instance_attributes></primitive>\
             </resources></configuration></cib>"
        );
        read_cib(xml.as_bytes()).unwrap()
    }

    #[test]
    fn stored_undo_of_a_secret_is_a_danger_once_the_epoch_has_risen() {
        let cluster = Cluster::default();
        let old = cib(1, "hunter1");
        let new = cib(1, "hunter2");
        let record = EditRecord::new(String::new(), None, &old, &new);
        let Ok(made) = PreparedEdit::new(record, &old, &new, &cluster) else { panic!("the change is refused") };
        let stored = serde_json::to_string(&made.record).unwrap();
        let mut undo = SelectedUndo::of(&serde_json::from_str::<EditRecord>(&stored).unwrap());
        undo.inverse.provide_secret("hunter1".to_owned());
        for (present, level) in [(cib(2, "hunter2"), None), (cib(3, "hunter3"), Some(RemarkLevel::Raise))] {
            let Ok(prepared) = undo.prepare(&present, &cluster) else { panic!("the undo is refused") };
            assert_eq!(prepared.notes.first().map(|note| note.level), level);
        }
    }
}
