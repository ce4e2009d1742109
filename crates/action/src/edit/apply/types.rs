//! The changes of the configuration, as the operator means them. Nothing here is checked against a cluster yet.

use core::fmt;

/// One command with its changes. A list of them is sent as one patch.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EditCommand {
    /// The command as it can be shown and stored: `prompt:` stands for a secret that was written in it.
    pub(crate) text: String,
    /// Its first line in a file, from 1.
    pub(crate) line: Option<usize>,
    /// `--force`: names and values that hatui or the agent does not know are written all the same.
    pub(crate) forced: bool,
    pub(crate) edits: Vec<ConfigEdit>,
}

/// One change.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum ConfigEdit {
    Set {
        target: SettingTarget,
        values: Vec<Assignment>,
    },
    /// Removes the target roles that keep a resource stopped.
    Enable {
        resource: String,
    },
    Operation {
        resource: String,
        change: OperationChange,
        operation: OperationSpec,
    },
    Create(NewResource),
    /// Deletes elements, and all references to them.
    Delete {
        scope: DeletionScope,
        ids: Vec<String>,
    },
    /// Moves primitives into a group.
    Group {
        group: String,
        members: Vec<String>,
        position: GroupPosition,
    },
    /// Moves primitives out of a group; without members, all of them.
    Ungroup {
        group: String,
        members: Vec<String>,
    },
    Clone {
        resource: String,
        id: Option<String>,
        meta: Vec<Assignment>,
    },
    Unclone {
        resource: String,
    },
    Constrain(NewConstraint),
    /// Deletes the colocation constraints between two resources.
    DeleteColocation {
        resource: String,
        with: String,
    },
    /// Takes resources out of all order constraints.
    DeleteOrders {
        resources: Vec<String>,
    },
    AddLevel {
        index: u8,
        target: LevelTarget,
        devices: Vec<String>,
    },
    /// Deletes the fencing levels that match all that is given.
    DeleteLevels {
        index: Option<u8>,
        target: Option<LevelTarget>,
        devices: Vec<String>,
    },
    /// Adds the levels of several targets.
    AddTopology(Vec<TargetLevels>),
    /// Changes nothing: the commands are the listing of a cluster with this name.
    ListingOf {
        cluster: String,
    },
    /// Changes nothing, and says which lines begin and end a maintenance that the cluster never has.
    SkipMaintenance {
        text: String,
    },
    /// Changes nothing, and says what was left out. With a fix it is a warning.
    PassOver {
        text: String,
        fix: Option<&'static str>,
    },
}

/// A set of names and values, with the id of its resource or the name of its node.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum SettingTarget {
    /// Of a clone, these are its meta attributes, as in `pcs resource update`.
    Parameters(String),
    Meta(String),
    Utilization(String),
    NodeAttributes(String),
    NodeUtilization(String),
    ResourceDefaults,
    OperationDefaults,
    Properties,
}

/// `name=value`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Assignment {
    pub(crate) name: String,
    pub(crate) value: EditValue,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum EditValue {
    /// `name=` removes the setting.
    Unset,
    Plain(String),
    Secret(EditSecret),
    /// A secret that is still to be read.
    Unread(SecretSource),
}

/// Where a secret is read.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SecretSource {
    /// `prompt:`
    Prompt,
    /// `file:PATH`, on the machine on which hatui runs.
    File(String),
    /// `env:NAME`
    Environment(String),
}

/// A secret, which `Debug` does not print.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EditSecret(pub(crate) String);

/// A secret that must be read before the changes can be applied.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UnreadSecret {
    /// For a prompt: `password of fence-1`.
    pub(crate) label: String,
    pub source: SecretSource,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum OperationChange {
    Add,
    /// Changes the given properties, or adds the operation.
    Update,
    /// Removes the operations that have the given properties.
    Remove,
}

/// `monitor interval=10s timeout=20s`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct OperationSpec {
    pub(crate) name: String,
    pub(crate) properties: Vec<Assignment>,
}

/// A primitive, which can be a fence device.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct NewResource {
    pub(crate) id: String,
    /// `ocf:heartbeat:IPaddr2`, `stonith:fence_ipmilan`, or only `IPaddr2`.
    pub(crate) agent: String,
    pub(crate) description: Option<String>,
    pub(crate) parameters: Vec<Assignment>,
    pub(crate) operations: Vec<OperationSpec>,
    pub(crate) advised: AdvisedOperations,
}

/// Which of the operations that the agent advises a new resource gets.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum AdvisedOperations {
    All,
    /// `--no-default-ops`.
    OnlyMonitor,
    /// As in crmsh, it has only what the command says: no other operation, and no advised value.
    None,
}

/// What an id can name in a deletion.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum DeletionScope {
    /// A resource with its members.
    Resource,
    FenceDevice,
    /// A constraint, or one of its rules.
    Constraint,
    Operation,
    /// A resource or a constraint, as in crmsh. The members of a group or clone stay.
    Object,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum GroupPosition {
    /// At the end. A missing group is created.
    Last,
    /// In a group that must not exist yet. As in crmsh, it takes over the constraints of its members.
    InNewGroup,
    /// At the end of a group that must exist.
    InExistingGroup,
    Before(String),
    After(String),
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct NewConstraint {
    pub(crate) kind: ConstraintType,
    /// Under their names in the schema: `id`, `rsc`, `with-rsc-role`.
    pub(crate) attributes: Vec<Assignment>,
    pub(crate) rules: Vec<NewRule>,
    pub(crate) sets: Vec<NewResourceSet>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum ConstraintType {
    Location,
    Colocation,
    Order,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct NewResourceSet {
    pub(crate) resources: Vec<String>,
    pub(crate) attributes: Vec<Assignment>,
}

/// A rule of a location constraint.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct NewRule {
    /// `id`, `role`, and `score` or `score-attribute`.
    pub(crate) attributes: Vec<Assignment>,
    pub(crate) condition: RuleCondition,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum RuleCondition {
    All(Vec<RuleCondition>),
    Any(Vec<RuleCondition>),
    /// The attributes of an `expression`.
    Attribute(Vec<Assignment>),
    /// The attributes of a `date_expression`, and those of its `duration`.
    Date {
        attributes: Vec<Assignment>,
        duration: Vec<Assignment>,
    },
    /// The attributes of a `date_spec`.
    Recurring(Vec<Assignment>),
}

/// The nodes that a fencing level is for.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum LevelTarget {
    Node(String),
    Pattern(String),
    Attribute { name: String, value: String },
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct TargetLevels {
    /// `None`: each node.
    pub(crate) target: Option<LevelTarget>,
    /// The devices of each level, from level 1.
    pub(crate) levels: Vec<Vec<String>>,
}

impl EditCommand {
    /// The first secret that is still to be read.
    pub fn unread_secret(&self) -> Option<UnreadSecret> {
        self.edits.iter().find_map(|edit| match edit {
            ConfigEdit::Set { target, values } => first_unread(values, target.owner()),
            ConfigEdit::Create(resource) => first_unread(&resource.parameters, &resource.id),
            ConfigEdit::Clone { resource, meta, .. } => first_unread(meta, resource),
            _ => None,
        })
    }

    /// Sets the text of the [first unread secret](Self::unread_secret).
    pub fn provide_secret(&mut self, text: String) {
        let mut values = self.edits.iter_mut().flat_map(|edit| match edit {
            ConfigEdit::Set { values, .. } | ConfigEdit::Clone { meta: values, .. } => values.as_mut_slice(),
            ConfigEdit::Create(resource) => resource.parameters.as_mut_slice(),
            _ => &mut [],
        });
        if let Some(unread) = values.find(|assignment| matches!(assignment.value, EditValue::Unread(_))) {
            unread.value = EditValue::Secret(EditSecret(text));
        }
    }
}

impl ConfigEdit {
    /// The names and values that it writes into sets.
    pub(crate) fn settings(&self) -> &[Assignment] {
        match self {
            Self::Set { values, .. } | Self::Clone { meta: values, .. } => values,
            Self::Create(resource) => &resource.parameters,
            _ => &[],
        }
    }

    /// The resources, constraints and operations that it names, and the pattern of a location.
    pub(crate) fn named_ids(&self) -> Vec<&str> {
        let ids: Vec<&String> = match self {
            Self::Set { target, .. } => return vec![target.owner()],
            Self::Constrain(constraint) => {
                let sides = ["rsc", "rsc-pattern", "with-rsc", "first", "then"].into_iter();
                let in_sets = constraint.sets.iter().flat_map(|set| &set.resources).map(String::as_str);
                return sides.filter_map(|name| assigned(&constraint.attributes, name)).chain(in_sets).collect();
            }
            Self::Enable { resource }
            | Self::Operation { resource, .. }
            | Self::Clone { resource, .. }
            | Self::Unclone { resource } => vec![resource],
            Self::Delete { ids, .. } | Self::DeleteOrders { resources: ids } | Self::AddLevel { devices: ids, .. } => {
                ids.iter().collect()
            }
            Self::Group { group, members, .. } | Self::Ungroup { group, members } => {
                members.iter().chain([group]).collect()
            }
            Self::DeleteColocation { resource, with } => vec![resource, with],
            Self::AddTopology(targets) => targets.iter().flat_map(|target| &target.levels).flatten().collect(),
            Self::Create(_)
            | Self::DeleteLevels { .. }
            | Self::ListingOf { .. }
            | Self::SkipMaintenance { .. }
            | Self::PassOver { .. } => Vec::new(),
        };
        ids.into_iter().map(String::as_str).collect()
    }
}

fn first_unread(values: &[Assignment], owner: &str) -> Option<UnreadSecret> {
    values.iter().find_map(|Assignment { name, value }| match value {
        EditValue::Unread(source) => Some(UnreadSecret { label: format!("{name} of {owner}"), source: source.clone() }),
        _ => None,
    })
}

impl SecretSource {
    /// `None`: the text is a value itself.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        match text.split_once(':')? {
            ("prompt", "") => Some(Self::Prompt),
            ("file", path) => Some(Self::File(path.to_owned())),
            ("env", variable) => Some(Self::Environment(variable.to_owned())),
            _ => None,
        }
    }
}

impl SettingTarget {
    /// What has the settings, for a message.
    pub(crate) fn owner(&self) -> &str {
        match self {
            Self::Parameters(id) | Self::Meta(id) | Self::Utilization(id) => id,
            Self::NodeAttributes(node) | Self::NodeUtilization(node) => node,
            Self::ResourceDefaults => "the resource defaults",
            Self::OperationDefaults => "the operation defaults",
            Self::Properties => "the cluster",
        }
    }
}

impl Assignment {
    /// A value that is no secret. An empty one removes the setting.
    pub(crate) fn plain(name: &str, value: &str) -> Self {
        let value = if value.is_empty() { EditValue::Unset } else { EditValue::Plain(value.to_owned()) };
        Self { name: name.to_owned(), value }
    }

    /// Its value; `None`: it is unset or secret.
    pub(crate) fn text(&self) -> Option<&str> {
        if let EditValue::Plain(text) = &self.value { Some(text) } else { None }
    }
}

/// The plain value that a list gives to a name.
pub(crate) fn assigned<'a>(list: &'a [Assignment], name: &str) -> Option<&'a str> {
    list.iter().find(|assignment| assignment.name == name)?.text()
}

impl fmt::Display for EditCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

impl fmt::Debug for EditSecret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("****")
    }
}
