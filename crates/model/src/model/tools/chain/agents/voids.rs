//! Whether a primitive has a value with which its agent no longer keeps a guarantee.

use super::{given, is_cloned, is_on};
use crate::model::tools::chain::hazard::UnsafeSetting;
use crate::model::tools::cib::CibElement;
use crate::model::tools::known_agents::voids::{ANY_DEVICE, UnsafeValue, ValueMatters, ValueTest};
use crate::model::tools::known_agents::{KnownAgent, KnownFenceAgent};
use crate::model::values::fixes::{Fix, argv};

pub fn unsafe_value(primitive: CibElement<'_>) -> Option<UnsafeSetting> {
    let values = if primitive.is_fence_device() {
        KnownFenceAgent::ALL.iter().find(|agent| agent.name() == primitive.agent()).map(|agent| agent.unsafe_values())
    } else {
        primitive.original_agent().map(KnownAgent::unsafe_values)
    };
    let of_fencer = if primitive.is_fence_device() { ANY_DEVICE } else { &[] };
    let all = of_fencer.iter().chain(values.unwrap_or_default());
    all.filter(|value| matters(primitive, value.matters)).find_map(|value| setting(primitive, value))
}

fn setting(
    primitive: CibElement<'_>,
    &UnsafeValue { parameter, value, harm, .. }: &UnsafeValue,
) -> Option<UnsafeSetting> {
    let (id, text) = (primitive.id(), given(primitive, parameter)?);
    // The servers read a dash and an underscore in a name alike.
    let option_with = |test: &dyn Fn(&str) -> bool| text.split([',', ' ']).find(|own| test(&own.replace('_', "-")));
    let option = match value {
        ValueTest::On if is_on(primitive, parameter) => None,
        ValueTest::IsOneOf(wrong) if wrong.iter().any(|one| text.eq_ignore_ascii_case(one)) => None,
        ValueTest::On | ValueTest::IsOneOf(_) => return None,
        ValueTest::Any => None,
        ValueTest::Lists(wrong) => Some(option_with(&|option| wrong.contains(&option))?),
        ValueTest::TurnsOff(name) => Some(option_with(&|option| turns_off(option, name))?),
    };
    let (setting, fix) = if let Some(option) = option {
        (format!("{id} has {option} in {parameter}"), Fix::advice(format!("remove {option} from {parameter} of {id}")))
    } else {
        let edit = argv!["resource", "update", id, format!("{parameter}=")];
        (format!("{id} has {parameter}={text}"), Fix::edit(edit, argv!["crm_resource", "-r", id, "-d", parameter]))
    };
    Some(UnsafeSetting { resource: id.into(), setting: setting.into(), harm, fix })
}

/// `fsync=off`, `-cfsync=0` or `--fsync=false`.
fn turns_off(option: &str, name: &str) -> bool {
    let option = option.to_ascii_lowercase();
    let Some((own, value)) = option.trim_start_matches("--").trim_start_matches("-c").split_once('=') else {
        return false;
    };
    own == name && ["off", "of", "false", "f", "no", "n", "0"].contains(&value)
}

fn matters(primitive: CibElement<'_>, condition: ValueMatters) -> bool {
    match condition {
        ValueMatters::Always => true,
        ValueMatters::InClone => is_cloned(primitive),
        ValueMatters::InCloneWithoutLocks => {
            let mut resources = primitive.section("resources").into_iter().flat_map(CibElement::resources);
            is_cloned(primitive) && !resources.any(|other| other.known_agent() == Some(KnownAgent::Controld))
        }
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
            ("stonith:fence_own", "pcmk_reboot_action=status", None, "", "one has pcmk_reboot_action=status"),
            ("heartbeat:pgsql", "start_opt=-F", None, "", "one has -F in start_opt"),
            ("heartbeat:pgsqlms", "start_opts=--fsync=False", None, "", "one has --fsync=False in start_opts"),
            (
                "heartbeat:pgsql",
                "start_opt=-cfull_page_writes=0",
                None,
                "",
                "one has -cfull_page_writes=0 in start_opt",
            ),
            (
                "heartbeat:mysql",
                "additional_parameters=--innodb_flush_log_at_trx_commit=0",
                None,
                "",
                "one has --innodb_flush_log_at_trx_commit=0 in additional_parameters",
            ),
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
            ("stonith:fence_apc", "pcmk_reboot_action=on", &level("two,one")),
            ("heartbeat:pgsql", "start_opt=--fsync=on", ""),
            ("heartbeat:exportfs", "options=rw,sync", ""),
            ("heartbeat:VirtualDomain", "force_stop=false", ""),
        ] {
            assert_eq!(setting(agent, parameters, None, rest), None, "{agent} {parameters}");
        }
    }
}
