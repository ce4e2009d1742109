//! Puts changed values into the text of a cluster file. Its comments, its order and the form of the other values stay.

use toml::{Table, Value};
use toml_edit::{ArrayOfTables, DocumentMut, Item, TableLike};

use super::Draft;

impl Draft {
    /// The text of a cluster file, changed to describe this draft; `None`: that text cannot be edited.
    pub fn written_into(&self, text: &str) -> Option<String> {
        let mut document: DocumentMut = text.parse().ok()?;
        let (old, new) = (Self::parse(text).ok()?.text().parse().ok()?, self.text().parse().ok()?);
        update(document.as_table_mut(), &old, &new)?;
        let edited = document.to_string();
        (Self::parse(&edited).ok()?.text() == self.text()).then_some(edited)
    }
}

/// Applies the differences between `old` and `new`.
fn update(table: &mut dyn TableLike, old: &Table, new: &Table) -> Option<()> {
    for key in old.keys().filter(|key| !new.contains_key(*key)) {
        table.remove(key);
    }
    for (key, value) in new.iter().filter(|(key, value)| old.get(*key) != Some(value)) {
        update_item(table.entry(key).or_insert(Item::None), old.get(key), value)?;
    }
    Some(())
}

fn update_item(item: &mut Item, old: Option<&Value>, new: &Value) -> Option<()> {
    let empty = Table::new();
    match (&mut *item, new) {
        (Item::None, Value::Table(_)) => *item = toml_edit::table(),
        (Item::None, Value::Array(items)) if items.iter().any(Value::is_table) => *item = ArrayOfTables::new().into(),
        _ => {}
    }
    match (item, new) {
        (Item::ArrayOfTables(tables), Value::Array(items)) => {
            while tables.len() > items.len() {
                tables.remove(items.len());
            }
            for (index, new) in items.iter().enumerate() {
                if index == tables.len() {
                    tables.push(toml_edit::Table::new());
                }
                let old = old.and_then(|old| old.get(index)?.as_table());
                update(tables.get_mut(index)?, old.unwrap_or(&empty), new.as_table()?)?;
            }
        }
        (item, Value::Table(new)) => {
            update(item.as_table_like_mut()?, old.and_then(Value::as_table).unwrap_or(&empty), new)?;
        }
        (item, _) => {
            let mut value: toml_edit::Value = new.to_string().parse().ok()?;
            if let Some(before) = item.as_value() {
                value.decor_mut().clone_from(before.decor());
            }
            *item = value.into();
        }
    }
    Some(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::EXAMPLE;
    use crate::draft::FencingDraft;

    #[test]
    fn only_changed_values_differ() {
        let text = EXAMPLE.replace("#units = [\"nginx.service\"]", "timeout = \"2min\"");
        let mut draft = Draft::parse(&text).unwrap();
        assert_eq!(draft.written_into(&text), Some(text.clone()));
        "db-1".clone_into(&mut draft.nodes[0].name);
        assert_eq!(draft.written_into(&text), Some(text.replace("\"ha-node-1\"", "\"db-1\"")));
        draft.nodes[1].fence.insert("ip".to_owned(), "10.0.0.12".to_owned());
        draft.fencing = Some(FencingDraft { agent: "fence_ipmilan".to_owned(), ..FencingDraft::default() });
        let edited = draft.written_into(&text).unwrap();
        assert_eq!(edited.matches('#').count(), text.matches('#').count(), "{edited}");
    }
}
