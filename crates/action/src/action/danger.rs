//! The confirmation of an action: the more can go wrong, the more must be typed.

use std::collections::BTreeSet;

use crate::model::{NodeName, states};

states! {
    /// How much can go wrong.
    Danger {
        /// It can be undone: Enter confirms. Cancel is preselected.
        Confirm = "confirm",
        /// It interrupts a node or service: its name must be typed.
        Name = "name",
        /// It can destroy data if the statement is not true: the name must be typed, and the statement confirmed.
        Statement = "statement",
    }
}

impl Danger {
    /// The next higher danger.
    #[must_use]
    pub(crate) fn raised(self) -> Self {
        match self {
            Self::Confirm => Self::Name,
            Self::Name | Self::Statement => Self::Statement,
        }
    }
}

/// A statement of the operator. If it is not true, data or services may be lost.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Statement {
    /// The operator knows the consequences.
    KnowWhatThisDoes,
    /// The operator has checked that the node is powered off.
    SeenPoweredOff(NodeName),
    /// The operator has checked that the node is powered off, and gives up the data that only this node has.
    OffAndGivenUp(NodeName),
}

impl core::fmt::Display for Statement {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        match self {
            Self::KnowWhatThisDoes => f.write_str("I know what this does"),
            Self::OffAndGivenUp(node) => write!(f, "I have checked that {node} is off, and give up its newer data"),
            Self::SeenPoweredOff(node) => {
                write!(f, "I have checked that {node} is off (on site or by iLO/IPMI)")
            }
        }
    }
}

/// What the operator must enter to confirm.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Confirmation {
    /// How much can go wrong.
    pub danger: Danger,
    /// The name to type, if the danger requires one: the node, else the resource; several names separated by spaces.
    pub name: String,
    /// The statement to confirm, if the danger requires one.
    pub statement: Statement,
}

impl Confirmation {
    /// Whether the typed name and the statement are sufficient.
    pub fn is_given(&self, typed: &str, stated: bool) -> bool {
        match self.danger {
            Danger::Confirm => true,
            Danger::Name => self.is_named(typed),
            Danger::Statement => self.is_named(typed) && stated,
        }
    }

    /// Whether `typed` is the name; several names match in any order.
    pub fn is_named(&self, typed: &str) -> bool {
        !self.name.is_empty() && Self::names_in(typed) == Self::names_in(&self.name)
    }

    /// The names in a typed confirmation, which has spaces or commas between them.
    pub fn names_in(typed: &str) -> BTreeSet<String> {
        typed.split([' ', ',']).filter(|name| !name.is_empty()).map(ToOwned::to_owned).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn confirmation_needs_all_node_names() {
        let both = Confirmation {
            danger: Danger::Name,
            name: "ha-node-1 ha-node-2".to_owned(),
            statement: Statement::KnowWhatThisDoes,
        };
        for typed in ["ha-node-1 ha-node-2", "ha-node-2, ha-node-1", " ha-node-1  ha-node-2 "] {
            assert!(both.is_given(typed, false), "{typed}");
        }
        for typed in ["", " ", "ha-node-1", "ha-node-2", "ha-node-1 ha-node-2 ha-node-3", "ha-node-1ha-node-2"] {
            assert!(!both.is_given(typed, true), "{typed}");
        }
        let none = Confirmation { name: String::new(), ..both };
        assert!(!none.is_given("", true), "an empty name confirms nothing");
    }

    #[test]
    fn incorrect_name_does_not_confirm() {
        let statement = || Statement::SeenPoweredOff(NodeName::new("ha-node-1"));
        let confirmation = |danger| Confirmation { danger, name: "ha-node-1".to_owned(), statement: statement() };
        assert!(confirmation(Danger::Confirm).is_given("", false));
        assert!(
            !confirmation(Danger::Name).is_given("ha-node-2", true)
                && confirmation(Danger::Name).is_given("ha-node-1", false)
        );
        assert!(
            !confirmation(Danger::Statement).is_given("ha-node-1", false)
                && confirmation(Danger::Statement).is_given("ha-node-1", true)
        );
    }
}
