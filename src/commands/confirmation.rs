//! Confirmation of an action on the command line: `--yes`, `--confirm` and the statements.

use crate::action::{Confirmation, Danger, Statement};
use crate::cli::ConfirmArgs;
use crate::error::UserError;

/// The option that makes a statement.
fn flag(statement: &Statement) -> &'static str {
    match statement {
        Statement::KnowWhatThisDoes => "--i-know-what-this-does",
        Statement::SeenPoweredOff(_) => "--seen-powered-off",
    }
}

/// Whether the required statement was made.
pub(super) fn is_stated(given: &ConfirmArgs, asked: &Confirmation) -> bool {
    match asked.statement {
        Statement::KnowWhatThisDoes => given.i_know_what_this_does,
        Statement::SeenPoweredOff(_) => given.seen_powered_off,
    }
}

/// The missing or wrong confirmation; `None`: the action is confirmed.
pub(super) fn missing(given: &ConfirmArgs, asked: &Confirmation) -> Option<UserError> {
    let name = given.confirm.as_deref().unwrap_or_default();
    let stated = is_stated(given, asked);
    // A wrong name is refused even if none is required: the caller means something else.
    let is_wrong_name = !name.is_empty() && !asked.is_named(name);
    if !is_wrong_name && asked.is_given(name, stated) {
        return None;
    }
    let message = if is_wrong_name {
        format!("the name to confirm is {}, not {name}", asked.name)
    } else if name.is_empty() {
        format!("confirm it with the name {}", asked.name)
    } else {
        format!("confirm the statement \"{}\"", asked.statement)
    };
    let quote = if asked.name.contains(' ') { "'" } else { "" };
    let mut hint = format!("add --confirm {quote}{}{quote}", asked.name);
    if asked.danger == Danger::Statement {
        hint = format!("{hint} {}", flag(&asked.statement));
    }
    Some(UserError::usage(format!("not started: {message}"), hint))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::NodeName;

    #[test]
    fn a_name_makes_no_statement() {
        let node = NodeName::new("ha-node-1");
        let asked = |statement| Confirmation { danger: Danger::Statement, name: node.to_string(), statement };
        let named = ConfirmArgs { yes: true, confirm: Some(node.to_string()), ..ConfirmArgs::default() };
        let known = ConfirmArgs { i_know_what_this_does: true, ..named.clone() };
        let powered_off = ConfirmArgs { seen_powered_off: true, ..named.clone() };
        for (statement, right, mismatched, hint) in [
            (Statement::KnowWhatThisDoes, &known, &powered_off, "add --confirm ha-node-1 --i-know-what-this-does"),
            (
                Statement::SeenPoweredOff(node.clone()),
                &powered_off,
                &known,
                "add --confirm ha-node-1 --seen-powered-off",
            ),
        ] {
            let asked = asked(statement);
            assert_eq!(missing(right, &asked), None);
            for given in [&named, mismatched] {
                let error = missing(given, &asked).unwrap();
                assert!(error.what.contains(&asked.statement.to_string()), "{error}");
                assert_eq!((error.hint.as_str(), error.exit_code()), (hint, 64));
            }
            let unnamed = ConfirmArgs { confirm: None, ..right.clone() };
            assert!(missing(&unnamed, &asked).is_some(), "a statement does not replace the name");
        }
    }
}
