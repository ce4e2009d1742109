//! The extract of the CIB that a preview sends → the meta attributes, monitors and timeouts of each resource.

use core::time::Duration;

use hatui_parsers::ParseError;
use hatui_parsers::skeleton::milliseconds;

use super::read_cib;
use crate::model::cib::{CibElement, SetKind, SettingOrigin, parse_bool};
use crate::model::{DEFAULT_TIMEOUT, ResourceConfig, ResourceId, Role, Skeleton, Text};

/// The operations that do not recur.
const TASKS: [&str; 7] = ["start", "stop", "promote", "demote", "migrate_to", "migrate_from", "reload"];

/// The extract has the resources and the defaults, and no root.
pub(super) fn read(extract: &[u8]) -> Result<Skeleton, ParseError> {
    let document = read_cib(&[b"<configuration>", extract, b"</configuration>"].concat())?;
    let cib = document.configuration();
    let default = duration(cib.operation_default("timeout")).unwrap_or(DEFAULT_TIMEOUT);
    let resources = cib.resources().map(|resource| (ResourceId::new(resource.id()), configured(resource, default)));
    Ok(Skeleton { resources: resources.collect() })
}

fn configured(resource: CibElement<'_>, default: Duration) -> ResourceConfig {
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
        config.timeouts.insert(Text::new(task), operation.and_then(timeout).unwrap_or(default));
    }
    for monitor in operations.into_iter().filter(|one| one.get("name") == "monitor" && !interval(*one).is_zero()) {
        let longest = config.timeouts.entry(Text::new("monitor")).or_default();
        *longest = timeout(monitor).unwrap_or(default).max(*longest);
        config.monitors.push((interval(monitor), monitor.attribute("role").map(Role::from)));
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

fn timeout(operation: CibElement<'_>) -> Option<Duration> {
    duration(operation.operation_property("timeout"))
}

fn duration(text: Option<&str>) -> Option<Duration> {
    milliseconds(text?).map(Duration::from_millis)
}
