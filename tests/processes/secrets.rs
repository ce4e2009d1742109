//! The table of secrets against the commands that print a configuration or its changes.

use hatui_test_harness::secrets::{PARAMETERS, assert_only_secrets_are_hidden, primitive};

use super::recorded::{cib, has_tools, run_on};
use super::scripts::{Home, hatui};

#[test]
fn configuration_is_printed_without_its_secrets() {
    if !has_tools() {
        return;
    }
    let home = Home::new("secrets-config");
    let cib = cib(&primitive(), ["", ""]);
    for command in ["config", "config|vault|--json"] {
        let output = run_on(&home, &cib, command);
        assert_only_secrets_are_hidden(&(output.out + &output.err));
    }
    let log = home.0.join("log");
    let output = run_on(&home, &cib, &format!("status|--json|--log|{}", log.display()));
    let text = output.out + &output.err + &std::fs::read_to_string(log).unwrap();
    assert!(text.contains("vault") && !text.contains("hunter"), "{text}");
}

fn time_of(input: usize) -> usize {
    1_700_000_000 + input / 3 * 3600 + input % 3 * 5
}

/// Each parameter has three scheduler inputs: it is added, the resource has stopped, and it has started again.
fn input(number: usize) -> String {
    let mut resource = primitive();
    for [name, value, _] in &PARAMETERS[number / 3..] {
        resource = resource.replace(&format!(r#"<nvpair id="vault-{name}" name="{name}" value="{value}"/>"#), "");
    }
    let call = if number.is_multiple_of(3) { number.saturating_sub(1) } else { number };
    let task = if number % 3 == 1 { "stop" } else { "start" };
    let status = format!(
        r#"<lrm><lrm_resources><lrm_resource id="vault"><lrm_rsc_op operation="{task}" call-id="{call}" rc-code="0"
        op-status="0" interval="0" last-rc-change="{}" exec-time="10"/></lrm_resource></lrm_resources></lrm>"#,
        time_of(call) - 1
    );
    let header = format!(r#" epoch="{}" execution-date="{}""#, number / 3 + 1, time_of(number));
    cib(&resource, [&status, ""]).replace(r#" epoch="1""#, &header)
}

#[test]
fn history_tells_each_change_without_its_secret() {
    let home = Home::new("secrets-history");
    let folder = home.0.join("report/a/pengine");
    std::fs::create_dir_all(&folder).unwrap();
    for number in 0..3 * (PARAMETERS.len() + 1) {
        std::fs::write(folder.join(format!("pe-input-{number}")), input(number)).unwrap();
    }
    let output = hatui(&home, &format!("history|--json|--since|2023-11-01|--from|{}", home.0.join("report").display()));
    assert_only_secrets_are_hidden(&(output.out + &output.err));
}
