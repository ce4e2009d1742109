//! The configuration → the meta attributes, monitors and timeouts of each resource.

use core::time::Duration;

use hatui_parsers::cib::milliseconds;

use crate::model::tools::cib::{CibElement, RuleInputs, SetKind, SettingOrigin, parse_bool};
use crate::model::{DEFAULT_TIMEOUT, RecurringMonitor, ResourceConfig, ResourceId, Role, Skeleton, Text};

/// The operations that do not recur.
const TASKS: [&str; 7] = ["start", "stop", "promote", "demote", "migrate_to", "migrate_from", "reload"];

pub fn skeleton_of(cib: CibElement<'_>) -> Skeleton {
    let resources = cib.resources().map(|resource| (ResourceId::new(resource.id()), configured(resource)));
    Skeleton { resources: resources.collect() }
}

fn configured(resource: CibElement<'_>) -> ResourceConfig {
    let meta = resource.usual_settings(SetKind::Meta).into_iter();
    let own = meta.filter(|setting| setting.rule.is_none() && setting.origin <= SettingOrigin::Template);
    let meta = own.filter_map(|setting| Some((Text::new(setting.name), Text::new(setting.text()?)))).collect();
    let mut config = ResourceConfig { meta, ..ResourceConfig::default() };
    if resource.name() != "primitive" {
        return config;
    }
    let mut operations = resource.operations();
    operations.retain(|operation| parse_bool(operation.get("enabled")) != Some(false));
    for task in TASKS {
        // Pacemaker accepts `migrate` for both halves of a migration.
        let operation = single(&operations, task).or_else(|| single(&operations, task.split_once('_')?.0));
        config.timeouts.insert(Text::new(task), timeout(resource, task, operation));
    }
    for monitor in operations.into_iter().filter(|one| one.get("name") == "monitor" && !interval(*one).is_zero()) {
        let longest = config.timeouts.entry(Text::new("monitor")).or_default();
        let timeout = timeout(resource, "monitor", Some(monitor));
        *longest = timeout.max(*longest);
        let role = monitor.attribute("role").map(Role::from);
        config.monitors.push(RecurringMonitor { interval: interval(monitor), timeout, role });
    }
    config
}

/// The operation with this name that does not recur.
fn single<'c>(operations: &[CibElement<'c>], name: &str) -> Option<CibElement<'c>> {
    operations.iter().copied().find(|operation| operation.get("name") == name && interval(*operation).is_zero())
}

fn interval(operation: CibElement<'_>) -> Duration {
    duration(operation.attribute("interval")).unwrap_or_default()
}

/// The rules of `op_defaults` can select by the agent, the task and the interval.
fn timeout(resource: CibElement<'_>, task: &str, operation: Option<CibElement<'_>>) -> Duration {
    let is_interval = |text: &str| duration(Some(text)) == Some(operation.map_or_default(interval));
    let inputs = RuleInputs::of(resource).for_operation(task, &is_interval);
    let own = duration(operation.and_then(|operation| operation.operation_property("timeout")));
    own.or_else(|| duration(resource.operation_default_for("timeout", &inputs))).unwrap_or(DEFAULT_TIMEOUT)
}

fn duration(text: Option<&str>) -> Option<Duration> {
    milliseconds(text?).map(Duration::from_millis)
}
