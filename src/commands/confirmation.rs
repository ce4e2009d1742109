//! Confirmation of an action on the command line: `--yes`, `--confirm` and the statements.

use crate::action::plan::ActionPlan;
use crate::action::{Confirmation, Danger, Statement};
use crate::cli::ConfirmArgs;
use crate::error::UserError;
use crate::model::quoted;
use crate::model::units::joined;

pub(super) const NOT_CONFIRMED: &str = "not started: not confirmed";

/// All options that a script must add to confirm an action.
fn missing_options(options: &ConfirmArgs, required: &Confirmation) -> String {
    let name = format!("--confirm {}", quoted(&required.name));
    let needs_statement = required.danger == Danger::Statement;
    let needs_off = needs_statement && required.statement != Statement::KnowWhatThisDoes;
    let needs_knowledge = needs_statement && !matches!(required.statement, Statement::SeenPoweredOff(_));
    let all = [
        ("--yes", !options.yes),
        (name.as_str(), !required.is_given(options.confirm.as_deref().unwrap_or_default(), true)),
        ("--seen-powered-off", needs_off && !options.seen_powered_off),
        ("--i-know-what-this-does", needs_knowledge && !options.i_know_what_this_does),
    ];
    joined(all.into_iter().filter_map(|(option, is_missing)| is_missing.then_some(option)), " ")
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
    is_refused.then(|| {
        let name = || format!("--confirm {}", quoted(&plan.confirmation.name));
        let missing = options.map_or_else(name, |options| missing_options(options, &plan.confirmation));
        format!("refused; to run it anyway: {missing}")
    })
}

/// The missing or wrong confirmation; `None`: the action is confirmed.
pub(super) fn confirmation_error(options: &ConfirmArgs, required: &Confirmation) -> Option<UserError> {
    let name = options.confirm.as_deref().unwrap_or_default();
    let stated = is_stated(options, required);
    if let Some(error) = wrong_name_error(options, required) {
        return Some(error);
    }
    if options.yes && required.is_given(name, stated) {
        return None;
    }
    let message = if !options.yes {
        NOT_CONFIRMED.to_owned()
    } else if name.is_empty() {
        format!("not started: confirm it with the name {}", required.name)
    } else {
        format!("not started: confirm the statement \"{}\"", required.statement)
    };
    Some(UserError::usage(message, format!("add {}", missing_options(options, required))))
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
    fn one_error_names_all_missing_options() {
        let statement = Statement::SeenPoweredOff(NodeName::new("a"));
        for (danger, fix) in [
            (Danger::Confirm, "add --yes"),
            (Danger::Name, "add --yes --confirm 'a b'"),
            (Danger::Statement, "add --yes --confirm 'a b' --seen-powered-off"),
        ] {
            let required = Confirmation { danger, name: "a b".to_owned(), statement: statement.clone() };
            assert_eq!(confirmation_error(&ConfirmArgs::default(), &required).unwrap().hint, fix);
        }
    }

    #[test]
    fn name_alone_does_not_confirm_statement() {
        let node = NodeName::new("ha-node-1");
        let required = |statement| Confirmation { danger: Danger::Statement, name: node.to_string(), statement };
        let named = ConfirmArgs { yes: true, confirm: Some(node.to_string()), ..ConfirmArgs::default() };
        let known = ConfirmArgs { i_know_what_this_does: true, ..named.clone() };
        let powered_off = ConfirmArgs { seen_powered_off: true, ..named.clone() };
        for (statement, matching, mismatched, hint) in [
            (Statement::KnowWhatThisDoes, &known, &powered_off, "add --i-know-what-this-does"),
            (Statement::SeenPoweredOff(node.clone()), &powered_off, &known, "add --seen-powered-off"),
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
