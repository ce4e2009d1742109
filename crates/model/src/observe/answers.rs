//! The output of single commands → the model's types.

use std::collections::BTreeSet;

use hatui_parsers::{cib, crm_mon, why};

use super::{pacemaker, read_cib_piece};
use crate::model::tools::cib::{CibElement, SetKind};
use crate::model::tools::logs::Parameters;
use crate::model::{CibVersion, PacemakerStatus, ResourceId, Text};

/// The version of the CIB in the output of `cibadmin -Q -n`; `None`: there is none.
pub fn read_revision(output: &[u8]) -> Option<CibVersion> {
    pacemaker::cib_header(&cib::parse_header(output).ok()?).map(|header| header.version)
}

/// The status in the output of `crm_mon`; `None`: there is none.
pub fn read_status(output: &[u8]) -> Option<PacemakerStatus> {
    crm_mon::parse(output).ok()?.cluster().map(pacemaker::status)
}

/// Whether the output of `crmadmin -S` shows an idle controller; `None`: it has no state.
pub fn read_is_idle(output: &[u8]) -> Option<bool> {
    let mut words = output.split(|byte| byte.is_ascii_whitespace() || *byte == b':');
    words.rfind(|word| word.starts_with(b"S_")).map(|state| state == b"S_IDLE")
}

/// The parameters of resources in the output of `cibadmin`.
///
/// # Errors
///
/// The output is unreadable; the reason.
pub fn read_parameters(output: &[u8]) -> Result<Parameters, Text> {
    let roots = ["configuration", "resources", "xpath-query", "primitive"];
    let document = read_cib_piece(output, &roots).map_err(|error| Text::from(error.to_string()))?;
    Ok(parameters_of(document.root().resources()))
}

/// The parameters of the primitives among these resources.
pub fn parameters_of<'c>(resources: impl Iterator<Item = CibElement<'c>>) -> Parameters {
    let mut all = Parameters::new();
    for primitive in resources.filter(|resource| resource.name() == "primitive") {
        let settings = primitive.possible_settings(SetKind::Instance);
        let pairs = settings.into_iter().map(|setting| (Text::new(setting.name), setting.text().map(Text::new)));
        all.insert(ResourceId::new(primitive.id()), pairs.collect());
    }
    all
}

/// The devices in the output of `stonith_admin --list NODE`: one on each line, and a sentence with their number.
pub fn read_fence_devices(output: &[u8]) -> BTreeSet<ResourceId> {
    let text = String::from_utf8_lossy(output);
    text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.contains(' ')).map(ResourceId::new).collect()
}

/// The reasons in the output of `crm_resource --why --output-as=xml`, each without a full stop.
pub fn read_why(output: &[u8]) -> Vec<Text> {
    let Ok(Some(reason)) = why::parse(output) else { return Vec::new() };
    let mut reasons = Vec::new();
    let mut check = |check: Option<&why::Check<'_>>, id: Option<&str>| {
        let Some(check) = check else { return };
        let id = check.id.as_deref().or(id).unwrap_or("the resource");
        let mut add_if = |applies: bool, sentence: String| {
            if applies {
                reasons.push(Text::from(sentence));
            }
        };
        add_if(check.remain_stopped == Some(true), format!("{id} is configured to remain stopped"));
        add_if(check.promotable == Some(false), format!("{id} may run, but not be promoted"));
        add_if(check.unmanaged == Some(true), format!("{id} is unmanaged"));
        add_if(check.unhealthy == Some(true), format!("{id} avoids the node because of its health"));
        if let Some(node) = &check.locked_to {
            reasons.push(Text::from(format!("{id} is locked to {node}, which was shut down")));
        }
    };
    check(reason.check.as_ref(), None);
    for resource in reason.resources.iter().flatten() {
        check(resource.check.as_ref(), resource.id.as_deref());
    }
    reasons
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn number_of_fence_devices_is_no_device() {
        assert_eq!(
            read_fence_devices(b"bmc\n pdu\n2 fence devices found\n"),
            ["bmc", "pdu"].map(ResourceId::new).into()
        );
        assert!(read_fence_devices(b"0 fence devices found\n").is_empty());
    }

    #[test]
    fn why_reports_only_forbidden_promotion() {
        let reasons = |promotable: &str| {
            let document = format!(
                "<pacemaker-result api-version=\"2.25\"><reason running=\"true\"><check id=\"db\" promotable=\"{promotable}\"/>\
                 </reason><status code=\"0\" message=\"OK\"/></pacemaker-result>"
            );
            read_why(document.as_bytes())
        };
        assert_eq!(reasons("false"), [Text::new("db may run, but not be promoted")]);
        assert!(reasons("true").is_empty());
    }
}
