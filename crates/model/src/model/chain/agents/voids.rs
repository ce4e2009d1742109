//! Whether a primitive has a value with which its agent no longer keeps a guarantee.

use super::{given, is_cloned, is_on};
use crate::model::chain::UnsafeSetting;
use crate::model::cib::CibElement;
use crate::model::known_agents::voids::{UnsafeValue, ValueMatters, ValueTest};
use crate::model::known_agents::{KnownAgent, KnownFenceAgent};
use crate::model::{Fix, argv};

pub fn unsafe_value(primitive: CibElement<'_>) -> Option<UnsafeSetting> {
    let values = if primitive.is_fence_device() {
        KnownFenceAgent::ALL.iter().find(|agent| agent.name() == primitive.agent()).map(|agent| agent.unsafe_values())
    } else {
        primitive.original_agent().map(KnownAgent::unsafe_values)
    };
    values?.iter().filter(|value| matters(primitive, value.matters)).find_map(|value| setting(primitive, value))
}

fn setting(
    primitive: CibElement<'_>,
    &UnsafeValue { parameter, value, harm, .. }: &UnsafeValue,
) -> Option<UnsafeSetting> {
    let (id, text) = (primitive.id(), given(primitive, parameter)?);
    let is_there = match value {
        ValueTest::On => is_on(primitive, parameter),
        ValueTest::Any => true,
        ValueTest::Is(wrong) => text.eq_ignore_ascii_case(wrong),
        ValueTest::Lists(option) => text.split([',', ' ']).any(|own| own == option),
    };
    if !is_there {
        return None;
    }
    let (setting, fix) = if let ValueTest::Lists(option) = value {
        (format!("{id} has {option} in {parameter}"), Fix::advice(format!("remove {option} from {parameter} of {id}")))
    } else {
        let edit = argv!["resource", "update", id, format!("{parameter}=")];
        (format!("{id} has {parameter}={text}"), Fix::edit(edit, argv!["crm_resource", "-r", id, "-d", parameter]))
    };
    Some(UnsafeSetting { resource: id.into(), setting: setting.into(), harm, fix })
}

fn matters(primitive: CibElement<'_>, condition: ValueMatters) -> bool {
    match condition {
        ValueMatters::Always => true,
        ValueMatters::InClone => is_cloned(primitive),
        ValueMatters::ForReboot => {
            primitive.option("stonith-action").is_none_or(|action| action == "reboot")
                && primitive.parameter("pcmk_reboot_action").is_none_or(|action| action == "reboot")
        }
        ValueMatters::ForLoneDevice => {
            let levels = primitive.in_section("fencing-topology", "fencing-level").map(|level| level.get("devices"));
            let own: Vec<_> = levels.filter(|devices| devices.split(',').any(|id| id == primitive.id())).collect();
            own.is_empty() || own.contains(&primitive.id())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::configuration;
    use super::unsafe_value;

    fn setting(agent: &str, parameters: &str, meta: Option<&str>, rest: &str) -> Option<String> {
        let cib = configuration(agent, parameters, meta, rest);
        unsafe_value(cib.configuration().find("one").unwrap()).map(|found| found.setting.to_string())
    }

    fn level(devices: &str) -> String {
        format!(
            r#"<fencing-topology><fencing-level id="l" index="1" target="a" devices="{devices}"/></fencing-topology>"#
        )
    }

    #[test]
    fn value_that_voids_a_guarantee_is_named() {
        for (agent, parameters, meta, rest, expected) in [
            ("stonith:fence_ipmilan", "method=Cycle", None, "", "one has method=Cycle"),
            ("stonith:fence_virsh", "missing_as_off=0", None, "", "one has missing_as_off=0"),
            ("stonith:fence_virsh", "missing_as_off=1", None, &level("one"), "one has missing_as_off=1"),
            ("heartbeat:mdraid", "force_clones=yes", Some(""), "", "one has force_clones=yes"),
            ("heartbeat:exportfs", "options=rw,async", None, "", "one has async in options"),
            ("heartbeat:VirtualDomain", "force_stop=1", None, "", "one has force_stop=1"),
        ] {
            assert_eq!(setting(agent, parameters, meta, rest).as_deref(), Some(expected));
        }
    }

    #[test]
    fn value_without_that_effect_is_left_alone() {
        let turns_off = r#"<crm_config><cluster_property_set id="options">
            <nvpair id="action" name="stonith-action" value="off"/></cluster_property_set></crm_config>"#;
        for (agent, parameters, rest) in [
            ("stonith:fence_ipmilan", "method=onoff", ""),
            ("stonith:fence_ipmilan", "method=cycle pcmk_reboot_action=off", ""),
            ("stonith:fence_ipmilan", "method=cycle", turns_off),
            ("stonith:fence_sbd", "method=cycle", ""),
            ("stonith:fence_virsh", "missing_as_off=1", &level("one,two")),
            ("heartbeat:mdraid", "force_clones=yes", ""),
            ("heartbeat:exportfs", "options=rw,sync", ""),
            ("heartbeat:VirtualDomain", "force_stop=false", ""),
        ] {
            assert_eq!(setting(agent, parameters, None, rest), None, "{agent} {parameters}");
        }
    }
}
