//! The skeleton of a CIB: its resources with their nesting, operations and meta attributes, and the defaults.
//!
//! hatui's preview extracts it on the node from `cibadmin -Q` (all releases), which prints one element per line. It
//! drops the lines of other elements, and with them the instance attributes, which contain passwords. The result is a
//! fragment without a root.
//!
//! [`Skeleton::timeouts`] returns the timeouts of the operations, by the rules of Pacemaker.

mod duration;

use std::collections::BTreeMap;

use crate::ParseError;
use crate::cib::{self, Value, without_excerpt};
use crate::crm_mon::score;
use crate::xml::{Element, Text};

#[doc(hidden)]
pub use duration::milliseconds;

pub use crate::released::in_skeleton::*;

/// The name of the format in errors.
const FORMAT: &str = "skeleton of the CIB";

/// The root that makes the fragment a document.
const ROOT: &str = "<skeleton>";
const END: &str = "</skeleton>";

/// The elements of resources.
const KINDS: [&str; 6] = ["primitive", "group", "clone", "master", "bundle", "template"];

/// The default timeout of an operation, in ms.
const DEFAULT_TIMEOUT_MS: u64 = 20_000;

/// The resources and defaults of a CIB.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Skeleton {
    /// The top-level resources, in the order of the CIB.
    pub resources: Vec<Resource>,
    /// The resource templates.
    pub templates: Vec<Resource>,
    /// `op_defaults`.
    pub op_defaults: Vec<Set>,
}

/// A resource.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Resource {
    /// Its id.
    pub id: Option<String>,
    /// Its element: `primitive`, `group`, `clone`, `master` (a promotable clone before 2.0), `bundle` or `template`.
    pub kind: &'static str,
    /// Its template.
    pub template: Option<String>,
    /// Its own operations.
    pub operations: Vec<Operation>,
    /// Its own meta attributes.
    pub meta: Vec<Set>,
    /// Its members.
    pub children: Vec<Resource>,
}

/// `op`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Operation {
    /// `monitor`, `start`, `stop`, …
    pub name: Option<String>,
    /// Its interval, in ms; `None`: it runs once.
    pub interval: Option<u64>,
    /// Its own timeout, in ms. See [`Skeleton::timeouts`].
    pub timeout: Option<u64>,
    /// Its role.
    pub role: Option<String>,
    /// Whether it is enabled; `None`: yes.
    pub enabled: Option<bool>,
    /// Its meta attributes. Its attributes override them.
    pub meta: Vec<Set>,
}

/// `meta_attributes`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Set {
    /// Its score: of several sets with the same attribute the one with the highest score wins, then the first.
    pub score: Option<i64>,
    /// Whether it has a rule, so that it does not always apply.
    pub conditional: bool,
    /// Its attributes.
    pub pairs: Vec<Pair>,
}

/// `nvpair`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Pair {
    /// Its name.
    pub name: Option<String>,
    /// Its value; `None` also for secrets.
    pub value: Option<String>,
}

/// Parses a fragment. Errors contain no excerpt.
pub fn parse(fragment: &[u8]) -> Result<Skeleton, ParseError> {
    let document = [ROOT.as_bytes(), fragment, END.as_bytes()].concat();
    cib::read(&document, &["skeleton"], |root| {
        let resources = root.children().chain(root.each("resources").flat_map(Element::children)).filter_map(resource);
        let (templates, resources) = resources.partition(|resource| resource.kind == "template");
        Ok(Skeleton { resources, templates, op_defaults: root.each("op_defaults").flat_map(sets).collect() })
    })
    .map_err(|error| {
        let offset = error.offset.saturating_sub(ROOT.len());
        without_excerpt(ParseError::at(FORMAT, fragment, offset, error.expected))
    })
}

fn resource(e: Element<'_, '_>) -> Option<Resource> {
    Some(Resource {
        kind: KINDS.into_iter().find(|kind| *kind == e.name())?,
        id: owned(e, "id"),
        template: owned(e, "template"),
        operations: e.each("op").map(operation).collect(),
        meta: sets(e),
        children: e.children().filter_map(resource).collect(),
    })
}

fn operation(e: Element<'_, '_>) -> Operation {
    Operation {
        name: owned(e, "name"),
        interval: e.text("interval").and_then(|text| milliseconds(&text)),
        timeout: e.text("timeout").and_then(|text| milliseconds(&text)),
        role: owned(e, "role"),
        enabled: e.text("enabled").and_then(|text| parse_bool(&text)),
        meta: sets(e),
    }
}

fn owned(e: Element<'_, '_>, name: &str) -> Option<String> {
    e.text(name).map(Text::into_owned)
}

/// A boolean in any notation of Pacemaker.
pub fn parse_bool(word: &str) -> Option<bool> {
    let is_any_of = |spellings: [&str; 5]| spellings.iter().any(|known| known.eq_ignore_ascii_case(word));
    match (is_any_of(["true", "yes", "on", "y", "1"]), is_any_of(["false", "no", "off", "n", "0"])) {
        (true, _) => Some(true),
        (_, true) => Some(false),
        _ => None,
    }
}

fn sets(e: Element<'_, '_>) -> Vec<Set> {
    let set = |e: Element<'_, '_>| Set {
        score: e.text("score").and_then(|text| score(&text)),
        conditional: e.child("rule").is_some(),
        pairs: e.each("nvpair").map(pair).collect(),
    };
    e.each("meta_attributes").map(set).collect()
}

fn pair(e: Element<'_, '_>) -> Pair {
    let pair = cib::property(e);
    Pair { name: pair.name.map(Text::into_owned), value: pair.value.as_ref().and_then(Value::plain).map(str::to_owned) }
}

/// The timeouts of all operations by the rules of Pacemaker: from the operation, its template, `op_defaults`, or 20 s.
///
/// Sets with a rule are ignored: it is unknown whether they apply. Each part of the skeleton is read once, since a document
/// can have 100 000 operations.
#[derive(Debug)]
pub struct Timeouts<'s> {
    templates: BTreeMap<&'s str, Known<'s>>,
    default: u64,
}

/// Timeouts in ms, by the name and interval of the operation; `None`: the operation is disabled.
type Known<'s> = BTreeMap<(&'s str, u64), Option<u64>>;

impl Skeleton {
    /// The timeouts of all operations.
    pub fn timeouts(&self) -> Timeouts<'_> {
        let default = timeout_in(&self.op_defaults).unwrap_or(DEFAULT_TIMEOUT_MS);
        let mut templates = BTreeMap::new();
        for template in &self.templates {
            if let Some(id) = &template.id {
                templates.entry(id.as_str()).or_insert_with(|| timeouts_of(&template.operations, default));
            }
        }
        Timeouts { templates, default }
    }
}

impl Timeouts<'_> {
    /// The timeouts of a primitive in ms, by the name of the operation and its interval in ms: 0 if it is not recurring.
    pub fn of(&self, primitive: &Resource) -> impl Fn(&str, u64) -> u64 {
        let default = self.default;
        let own = timeouts_of(&primitive.operations, default);
        let template = primitive.template.as_deref().and_then(|id| self.templates.get(id));
        // An operation of the primitive replaces that of the template, also if it is disabled.
        let find = move |name: &str, interval: u64| {
            let operation = (name, interval);
            own.get(&operation).or_else(|| template?.get(&operation)).copied().flatten()
        };
        move |name: &str, interval: u64| {
            // Pacemaker accepts `migrate` for both.
            let migrates = matches!(name, "migrate_to" | "migrate_from");
            let migrate = || if migrates { find("migrate", 0) } else { None };
            find(name, interval).or_else(migrate).unwrap_or(default)
        }
    }
}

/// The timeouts of these operations; of several with the same name and interval the first counts.
fn timeouts_of(operations: &[Operation], default: u64) -> Known<'_> {
    let mut timeouts = BTreeMap::new();
    for operation in operations {
        let Some(name) = operation.name.as_deref() else { continue };
        let timeout = || operation.timeout.or_else(|| timeout_in(&operation.meta)).unwrap_or(default);
        let enabled = operation.enabled != Some(false);
        timeouts.entry((name, operation.interval.unwrap_or(0))).or_insert_with(|| enabled.then(timeout));
    }
    timeouts
}

/// The timeout in the sets without a rule: from the set with the highest score, then the first.
fn timeout_in(sets: &[Set]) -> Option<u64> {
    let is_timeout = |pair: &&Pair| pair.name.as_deref() == Some("timeout") && pair.value.is_some();
    let candidates = sets.iter().filter(|set| !set.conditional && set.pairs.iter().any(|pair| is_timeout(&pair)));
    // `max_by_key` returns the last maximum, which is the first set because of `rev`.
    milliseconds(
        candidates.rev().max_by_key(|set| set.score.unwrap_or(0))?.pairs.iter().find(is_timeout)?.value.as_deref()?,
    )
}
