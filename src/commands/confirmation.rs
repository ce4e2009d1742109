//! Confirmation of an action on the command line: `--yes`, `--confirm` and the statements.

use crate::action::plan::ActionPlan;
use crate::action::{Confirmation, Danger, Statement};
use crate::cli::ConfirmArgs;
use crate::error::UserError;
use crate::model::fixes::quoted;

/// The option that makes a statement.
fn flag(statement: &Statement) -> &'static str {
    match statement {
        Statement::KnowWhatThisDoes => "--i-know-what-this-does",
        Statement::SeenPoweredOff(_) => "--seen-powered-off",
        Statement::OffAndGivenUp(_) => "--seen-powered-off --i-know-what-this-does",
    }
}

/// Whether the required statement was made.
pub(super) fn is_stated(options: &ConfirmArgs, required: &Confirmation) -> bool {
    match required.statement {
        Statement::KnowWhatThisDoes => options.i_know_what_this_does,
        Statement::SeenPoweredOff(_) => options.seen_powered_off,
        Statement::OffAndGivenUp(_) => options.seen_powered_off && options.i_know_what_this_does,
    }
}

/// The error for `--confirm` with another name. It is one even if no name is required: the caller means something else.
pub(super) fn wrong_name_error(options: &ConfirmArgs, required: &Confirmation) -> Option<UserError> {
    let name = options.confirm.as_deref().filter(|name| !name.is_empty() && !required.is_named(name))?;
    // Either name can be the typo: a ready-made option could confirm the wrong node.
    let message = format!("not started: the action affects {}, but --confirm names {name}", required.name);
    Some(UserError::usage(message, "check which one is meant, and correct the other"))
}

/// How to insist on a plan with consequences; `None`: it has none, or `--confirm` names them.
pub(super) fn unconfirmed_consequences(options: Option<&ConfirmArgs>, plan: &ActionPlan) -> Option<String> {
    let given = options.and_then(|options| options.confirm.as_deref()).unwrap_or_default();
    let is_refused = !plan.consequences().is_empty() && !plan.confirmation.is_named(given);
    is_refused.then(|| format!("refused; to run it anyway: --confirm {}", quoted(&plan.confirmation.name)))
}

/// The missing or wrong confirmation; `None`: the action is confirmed.
pub(super) fn confirmation_error(options: &ConfirmArgs, required: &Confirmation) -> Option<UserError> {
    let name = options.confirm.as_deref().unwrap_or_default();
    let stated = is_stated(options, required);
    if let Some(error) = wrong_name_error(options, required) {
        return Some(error);
    }
    if required.is_given(name, stated) {
        return None;
    }
    let message = if name.is_empty() {
        format!("confirm it with the name {}", required.name)
    } else {
        format!("confirm the statement \"{}\"", required.statement)
    };
    let quote = if required.name.contains(' ') { "'" } else { "" };
    let mut hint = format!("add --confirm {quote}{}{quote}", required.name);
    if required.danger == Danger::Statement {
        hint = format!("{hint} {}", flag(&required.statement));
    }
    Some(UserError::usage(format!("not started: {message}"), hint))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::NodeName;

    #[test]
    fn mismatch_names_both_and_offers_neither() {
        let statement = Statement::KnowWhatThisDoes;
        let required = Confirmation { danger: Danger::Statement, name: "ha-node-1".to_owned(), statement };
        let options = ConfirmArgs { yes: true, confirm: Some("ha-node-2".to_owned()), ..ConfirmArgs::default() };
        let error = confirmation_error(&options, &required).unwrap();
        assert!(error.what.contains("ha-node-1") && error.what.contains("ha-node-2"), "{error}");
        assert!(!error.hint.contains("ha-node"), "{error}");
    }

    #[test]
    fn name_alone_does_not_confirm_statement() {
        let node = NodeName::new("ha-node-1");
        let required = |statement| Confirmation { danger: Danger::Statement, name: node.to_string(), statement };
        let named = ConfirmArgs { yes: true, confirm: Some(node.to_string()), ..ConfirmArgs::default() };
        let known = ConfirmArgs { i_know_what_this_does: true, ..named.clone() };
        let powered_off = ConfirmArgs { seen_powered_off: true, ..named.clone() };
        for (statement, matching, mismatched, hint) in [
            (Statement::KnowWhatThisDoes, &known, &powered_off, "add --confirm ha-node-1 --i-know-what-this-does"),
            (
                Statement::SeenPoweredOff(node.clone()),
                &powered_off,
                &known,
                "add --confirm ha-node-1 --seen-powered-off",
            ),
        ] {
            let required = required(statement);
            assert_eq!(confirmation_error(matching, &required), None);
            for options in [&named, mismatched] {
                let error = confirmation_error(options, &required).unwrap();
                assert!(error.what.contains(&required.statement.to_string()), "{error}");
                assert_eq!((error.hint.as_str(), error.exit_code()), (hint, 64));
            }
            let unnamed = ConfirmArgs { confirm: None, ..matching.clone() };
            assert!(confirmation_error(&unnamed, &required).is_some(), "a statement does not replace the name");
        }
    }
}
