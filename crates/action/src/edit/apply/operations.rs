//! The operations of a resource.

use std::collections::BTreeSet;

use super::editor::{Editor, find_with_agent, refusal, see_config};
use super::known::{ACTIONS, OPERATION};
use super::pairs::{SetOwner, holder};
use super::values::{cib_value, element, require_distinct};
use super::{AdvisedOperations, Assignment, Checked, EditValue, NewResource, OperationChange, OperationSpec, assigned};
use crate::model::tools::cib::{CibBranch, CibElement, CibRevision, SetKind};
use crate::model::tools::pacemaker::agents::{AdvisedAction, AgentMetadata};
use crate::model::units::joined;
use crate::model::{Fix, Role};
use crate::observe::read_milliseconds;
use crate::situation::remark::no_such;

/// This option is a parameter of the operation, and no attribute.
const CHECK_LEVEL: &str = "OCF_CHECK_LEVEL";
/// Guides copy this from the metadata. crmsh makes a parameter of the operation of it, which no agent reads.
const DEPTH: &str = "depth";
/// Pacemaker runs these for each resource, also if the metadata lacks them.
const BASIC: [&str; 3] = ["start", "stop", "monitor"];
/// Pacemaker never runs these as operations.
const NOT_CONFIGURED: [&str; 4] = ["meta-data", "metadata", "status", "validate-all"];
const DEFAULT_TIMEOUT: &str = "20s";

fn default_interval(name: &str) -> &'static str {
    if name == "monitor" { "60s" } else { "0s" }
}

fn role(text: Option<&str>) -> Role {
    text.map_or(Role::Started, Role::from)
}

/// Whether an operation has this property. `60s` is `1min`, and `Master` is `Promoted`.
fn has_property(operation: CibElement<'_>, name: &str, wanted: Option<&str>) -> bool {
    let own = operation.operation_property(name);
    match name {
        "interval" | "timeout" | "start-delay" => own.and_then(read_milliseconds) == wanted.and_then(read_milliseconds),
        "role" => role(own) == role(wanted),
        CHECK_LEVEL => operation.parameter(name) == wanted,
        _ => own == wanted,
    }
}

fn named<'c>(resource: CibElement<'c>, name: &str) -> Vec<CibElement<'c>> {
    resource.operations().into_iter().filter(|operation| operation.get("name") == name).collect()
}

fn advised_timeout<'m>(metadata: Option<&'m AgentMetadata>, name: &str, of_role: Option<&str>) -> Option<&'m str> {
    let actions = metadata?.actions.iter().filter(|action| action.name == name);
    actions.min_by_key(|action| role(action.role.as_deref()) != role(of_role))?.timeout.as_deref()
}

/// The operation that an update means; `None`: it is a new one.
fn selected<'c>(resource: CibElement<'c>, spec: &OperationSpec) -> Checked<Option<CibElement<'c>>> {
    let all = named(resource, &spec.name);
    if let Some(by_id) = all.iter().find(|operation| assigned(&spec.properties, "id") == Some(operation.id())) {
        return Ok(Some(*by_id));
    }
    let wanted_role = assigned(&spec.properties, "role");
    let interval = assigned(&spec.properties, "interval");
    let of_role: Vec<_> =
        all.iter().copied().filter(|operation| has_property(*operation, "role", wanted_role)).collect();
    let candidates = if wanted_role.is_some() { &of_role } else { &all };
    if let Some(same) = candidates.iter().find(|operation| has_property(**operation, "interval", interval)) {
        return Ok(Some(*same));
    }
    match of_role[..] {
        [only] => Ok(Some(only)),
        [] if candidates.is_empty() => Ok(None),
        _ => {
            let message = format!("it is unclear which operation {} of {} is meant", spec.name, resource.id());
            let ids = candidates.iter().map(|operation| format!("id={}", operation.id()));
            Err(refusal(message, Fix::advice(format!("add its role or interval, or {}", joined(ids, " or ")))))
        }
    }
}

impl Editor<'_> {
    pub(super) fn change_operation(&mut self, id: &str, change: OperationChange, spec: &OperationSpec) -> Checked {
        require_distinct(&spec.properties)?;
        let properties = spec.properties.iter().map(|property| self.attribute(OPERATION, property));
        let spec = OperationSpec { name: spec.name.clone(), properties: properties.collect::<Checked<_>>()? };
        let document = self.document();
        let resource = find_with_agent(&document, id)?;
        if let Some(list) = resource.child("operations") {
            if let Some(shared) = list.referenced().filter(|shared| !shared.is_same(list)) {
                return Err(refusal(
                    format!("{id} uses the operations of {}", holder(shared)),
                    Fix::advice("change them there"),
                ));
            }
            self.check_unshared(resource, list, "the list of operations");
        }
        match change {
            OperationChange::Remove => return self.remove_operations(resource, &spec),
            OperationChange::Add => self.check_first_of_its_kind(resource, &spec),
            OperationChange::Update => {}
        }
        let old = if change == OperationChange::Update { selected(resource, &spec)? } else { None };
        self.copy_inherited(resource, &spec.name);
        match old {
            Some(old) => self.update_operation(id, old, &spec),
            None => self.add_advised_operation(id, spec),
        }
    }

    fn check_first_of_its_kind(&mut self, resource: CibElement<'_>, spec: &OperationSpec) {
        let similar = named(resource, &spec.name).into_iter().find(|operation| {
            ["role", CHECK_LEVEL].iter().all(|name| has_property(*operation, name, assigned(&spec.properties, name)))
        });
        if let Some(similar) = similar {
            let fix = format!("use `resource update {} op {} ...`", resource.id(), spec.name);
            self.object(format!("{} already has the operation {}", resource.id(), similar.id()), Fix::advice(fix));
        }
    }

    /// An operation of a resource hides those of its template with the same name, so they are copied first.
    fn copy_inherited(&mut self, resource: CibElement<'_>, name: &str) {
        let inherited = named(resource, name).into_iter().filter(|operation| holder(*operation) != resource.id());
        let copies: Vec<_> = inherited.map(|operation| self.copy_for(resource.id(), operation)).collect();
        if !copies.is_empty() {
            self.note(format!(
                "{} gets its own operation {name}; that of {} stays",
                resource.id(),
                resource.get("template")
            ));
            self.append_operations(resource, copies);
        }
    }

    fn copy_for(&mut self, owner: &str, original: CibElement<'_>) -> CibBranch {
        let mut copy = CibBranch::without_content(original);
        if let Some(id) = original.attribute("id") {
            copy = copy.with("id", &self.free_id(&format!("{owner}-{id}")));
        }
        copy.with_children(original.children().map(|child| self.copy_for(owner, child)))
    }

    fn append_operations(&mut self, resource: CibElement<'_>, operations: Vec<CibBranch>) {
        self.commit(match resource.child("operations") {
            Some(list) => CibRevision::default().append(list, operations),
            None => CibRevision::default().append(resource, [CibBranch::named("operations").with_children(operations)]),
        });
    }

    /// `op stop on-fail=block` must not cost the advised timeout: a stop that times out gets its node fenced.
    fn add_advised_operation(&mut self, id: &str, mut spec: OperationSpec) -> Checked {
        let document = self.document();
        let resource = find_with_agent(&document, id)?;
        spec.properties.retain(|property| property.value != EditValue::Unset);
        if spec.name != "monitor"
            && assigned(&spec.properties, "timeout").or(resource.operation_default("timeout")).is_none()
        {
            let advised = advised_timeout(self.answer(&resource.agent_name())?.ok(), &spec.name, None);
            spec.properties.extend(advised.map(|timeout| Assignment::plain("timeout", timeout)));
        }
        self.add_operation(id, &spec, default_interval(&spec.name))
    }

    fn add_operation(&mut self, id: &str, spec: &OperationSpec, default_interval: &str) -> Checked {
        let document = self.document();
        let resource = find_with_agent(&document, id)?;
        let metadata = self.answer(&resource.agent_name())?.ok();
        let name = spec.name.as_str();
        if let Some(metadata) = metadata {
            let known: Vec<_> = metadata.actions.iter().map(|action| action.name.as_str()).chain(BASIC).collect();
            if !known.contains(&name) {
                self.object(
                    no_such(&format!("operation of {}", resource.agent_name()), name, known),
                    Fix::advice("check the name"),
                );
            }
        }
        let interval = assigned(&spec.properties, "interval").unwrap_or(default_interval);
        let own_id = self.id_or(assigned(&spec.properties, "id"), &format!("{id}-{name}-interval-{interval}"))?;
        let operation = element("op", &own_id, &[]).with("name", name).with("interval", interval);
        self.append_operations(resource, vec![with_properties(operation, spec)?]);
        self.complete_operation(id, &own_id, spec)
    }

    /// `old` can be the operation of the template, of which the resource has a copy by now.
    fn update_operation(&mut self, id: &str, old: CibElement<'_>, spec: &OperationSpec) -> Checked {
        if spec.properties.contains(&Assignment::plain("interval", "")) {
            return Err(refusal(
                "an operation needs an interval",
                Fix::advice("give one, or use `resource op delete`"),
            ));
        }
        let document = self.document();
        let same = named(find_with_agent(&document, id)?, &spec.name)
            .into_iter()
            .filter(|operation| ["interval", "role"].iter().all(|name| operation.get(name) == old.get(name)));
        let Some(operation) = same.min_by_key(|operation| operation.id() != old.id()) else { return Ok(()) };
        let own_id = match assigned(&spec.properties, "id").filter(|chosen| *chosen != old.id()) {
            Some(chosen) => self.chosen_id(chosen)?,
            None => operation.id().to_owned(),
        };
        let changed = with_properties(CibBranch::of(operation).with("id", &own_id), spec)?;
        self.commit(CibRevision::default().replace(operation, [changed]));
        // A meta attribute of the operation would take the place of a removed attribute.
        let unset: Vec<_> =
            spec.properties.iter().filter(|property| property.value == EditValue::Unset).cloned().collect();
        self.write_pairs(SetOwner::Element { name: "op", id: &own_id }, SetKind::Meta, &unset)?;
        self.complete_operation(id, &own_id, spec)
    }

    /// Writes the parameters of an operation, and checks the result.
    fn complete_operation(&mut self, id: &str, own_id: &str, spec: &OperationSpec) -> Checked {
        let parameters: Vec<_> = spec.properties.iter().filter(|property| is_parameter(property)).cloned().collect();
        self.write_pairs(SetOwner::Element { name: "op", id: own_id }, SetKind::Instance, &parameters)?;
        let document = self.document();
        let resource = find_with_agent(&document, id)?;
        let Some(operation) = resource.lookup("op", own_id) else { return Ok(()) };
        let name = spec.name.as_str();
        let interval = operation.get("interval");
        if named(resource, name).into_iter().filter(|other| has_property(*other, "interval", Some(interval))).count()
            > 1
        {
            let message = format!("{id} would have two operations {name} with the interval {interval}");
            return Err(refusal(message, Fix::advice("give each its own interval, also if their roles differ")));
        }
        self.check_interval(name, interval);
        let timeout = operation.operation_property("timeout").or(operation.operation_default("timeout"));
        let advised = advised_timeout(self.answer(&resource.agent_name())?.ok(), name, operation.attribute("role"));
        self.check_timeout(id, name, timeout, advised);
        Ok(())
    }

    pub(super) fn check_interval(&mut self, name: &str, interval: &str) {
        if ACTIONS.contains(&name) && read_milliseconds(interval) != Some(0) {
            self.object(
                format!("{name} cannot recur, so Pacemaker would ignore its interval"),
                Fix::advice("give interval=0s"),
            );
        }
    }

    fn check_timeout(&mut self, id: &str, name: &str, timeout: Option<&str>, advised: Option<&str>) {
        let timeout = timeout.unwrap_or(DEFAULT_TIMEOUT);
        if let Some(advised) = advised.filter(|advised| read_milliseconds(timeout) < read_milliseconds(advised)) {
            let unit = if advised.bytes().all(|byte| byte.is_ascii_digit()) { "s" } else { "" };
            let message = format!("{name} of {id} times out after {timeout}; the agent advises {advised}{unit}");
            self.warn(message, Fix::advice(format!("give the operation timeout={advised}{unit}")));
        }
    }

    fn remove_operations(&mut self, resource: CibElement<'_>, spec: &OperationSpec) -> Checked {
        let id = resource.id();
        let mut matching = named(resource, &spec.name);
        if matching.is_empty() {
            let names = resource.operations().into_iter().map(|operation| operation.get("name"));
            return Err(refusal(no_such(&format!("operation of {id}"), &spec.name, names), see_config()));
        }
        matching.retain(|operation| spec.properties.iter().all(|one| has_property(*operation, &one.name, one.text())));
        if matching.is_empty() {
            return Err(refusal(format!("no operation {} of {id} has these options", spec.name), see_config()));
        }
        if let Some(other) = matching.iter().map(|operation| holder(*operation)).find(|other| *other != id) {
            let fix = format!("use `resource update {id} op {} enabled=false`", spec.name);
            return Err(refusal(format!("the operation {} of {id} is set in {other}", spec.name), Fix::advice(fix)));
        }
        self.commit_removal(CibRevision::default().remove(matching));
        Ok(())
    }

    /// Gives a new resource the operations of the command, and the advised ones with other names.
    pub(super) fn add_first_operations(&mut self, new: &NewResource, metadata: Option<&AgentMetadata>) -> Checked {
        if new.advised == AdvisedOperations::None {
            return self.add_given_operations(new, metadata);
        }
        for given in &new.operations {
            let properties = self.attributes(OPERATION, &given.properties)?;
            self.add_advised_operation(&new.id, OperationSpec { name: given.name.clone(), properties })?;
        }
        let is_device = find_with_agent(&self.document(), &new.id)?.is_fence_device();
        let wants_all = new.advised == AdvisedOperations::All && !is_device;
        let mut advised: Vec<_> = metadata
            .into_iter()
            .flat_map(|metadata| &metadata.actions)
            .filter(|action| action.name == "monitor" || (wants_all && !NOT_CONFIGURED.contains(&action.name.as_str())))
            .map(|action| self.advised_operation(action))
            .collect();
        if advised.iter().all(|operation| operation.name != "monitor") {
            advised.push(OperationSpec { name: "monitor".to_owned(), properties: Vec::new() });
        }
        advised.retain(|operation| new.operations.iter().all(|given| given.name != operation.name));
        with_distinct_intervals(advised)
            .into_iter()
            .try_for_each(|operation| self.add_advised_operation(&new.id, operation))
    }

    /// As in crmsh, an operation without an interval does not recur, not even a monitor.
    fn add_given_operations(&mut self, new: &NewResource, metadata: Option<&AgentMetadata>) -> Checked {
        for given in &new.operations {
            let (depth, others): (Vec<_>, Vec<_>) = given.properties.iter().cloned().partition(|one| one.name == DEPTH);
            let properties = [self.attributes(OPERATION, &others)?, depth].concat();
            self.add_operation(&new.id, &OperationSpec { name: given.name.clone(), properties }, "0")?;
        }
        let document = self.document();
        let resource = find_with_agent(&document, &new.id)?;
        for name in ["start", "stop"].into_iter().filter(|name| named(resource, name).is_empty()) {
            let advised = advised_timeout(metadata, name, None).filter(|_| resource.class() == "ocf");
            self.check_timeout(&new.id, name, resource.operation_default("timeout"), advised);
        }
        if named(resource, "monitor").iter().all(|monitor| read_milliseconds(monitor.get("interval")) == Some(0)) {
            let message = format!("{} has no recurring monitor, so its failure is not noticed", new.id);
            self.warn(message, Fix::advice("add `op monitor interval=30s`"));
        }
        Ok(())
    }

    /// Advice that the schema does not allow is left out.
    fn advised_operation(&self, action: &AdvisedAction) -> OperationSpec {
        let all = [
            ("interval", action.interval.as_deref().filter(|_| !ACTIONS.contains(&action.name.as_str()))),
            ("timeout", action.timeout.as_deref()),
            ("role", action.role.as_deref()),
            ("start-delay", action.start_delay.as_deref()),
            (CHECK_LEVEL, action.depth.as_deref().filter(|depth| *depth != "0")),
        ];
        let valid =
            all.into_iter().filter_map(|(name, text)| self.attribute(OPERATION, &Assignment::plain(name, text?)).ok());
        OperationSpec { name: action.name.to_string(), properties: valid.collect() }
    }
}

/// Pacemaker knows an operation by its name and interval, but some agents advise one interval for two roles.
fn with_distinct_intervals(mut operations: Vec<OperationSpec>) -> Vec<OperationSpec> {
    let mut used = BTreeSet::new();
    operations.retain_mut(|operation| {
        let interval = assigned(&operation.properties, "interval").unwrap_or(default_interval(&operation.name));
        let advised = read_milliseconds(interval).unwrap_or(0) / 1000;
        let mut seconds = advised;
        while !used.insert((operation.name.clone(), seconds)) {
            seconds += 1;
        }
        if seconds != advised {
            operation.properties.retain(|property| property.name != "interval");
            operation.properties.push(Assignment::plain("interval", &format!("{seconds}s")));
        }
        advised != 0 || seconds == 0
    });
    operations
}

fn is_parameter(property: &Assignment) -> bool {
    matches!(property.name.as_str(), CHECK_LEVEL | DEPTH)
}

fn with_properties(operation: CibBranch, spec: &OperationSpec) -> Checked<CibBranch> {
    let mut attributes = spec.properties.iter().filter(|property| property.name != "id" && !is_parameter(property));
    attributes.try_fold(operation, |operation, property| Ok(operation.with_value(&property.name, cib_value(property)?)))
}
