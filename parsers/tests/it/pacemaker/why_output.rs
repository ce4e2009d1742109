//! The output of `crm_resource --why`.

use hatui_parsers::why::{Check, parse};

use super::fixtures::crate_root;

fn read(situation: &str) -> Vec<u8> {
    let name = format!("fixtures/pacemaker-2.1.5-why/{situation}/crm_resource_why.xml");
    std::fs::read(crate_root().join(name)).unwrap()
}

/// The reasons why the resource does not run.
fn reasons(check: &Check<'_>) -> Vec<&'static str> {
    let findings = [
        (check.remain_stopped == Some(true), "disabled"),
        (check.promotable == Some(false), "not-promotable"),
        (check.unmanaged == Some(true), "unmanaged"),
        (check.unhealthy == Some(true), "unhealthy"),
        (check.locked_to.is_some(), "locked"),
    ];
    findings.into_iter().filter(|(found, _)| *found).map(|(_, word)| word).collect()
}

#[test]
fn each_stop_reason_is_reported() {
    for situation in ["disabled", "not-promotable", "unmanaged", "unhealthy", "running"] {
        let document = read(situation);
        let check = parse(&document).unwrap().unwrap().check.unwrap();
        let expected: &[&str] = if situation == "running" { &[] } else { &[situation] };
        assert_eq!(reasons(&check), expected, "{situation}: {check:?}");
    }
}

#[test]
fn node_query_lists_each_resource() {
    let document = read("of-a-node");
    let reason = parse(&document).unwrap().unwrap();
    let resources = reason.resources.unwrap();
    assert_eq!((reason.check, resources.len()), (None, 5));
    let cache = &resources[2];
    assert_eq!(cache.id.as_deref(), Some("cache:1"));
    assert_eq!(cache.check.as_ref().unwrap().id.as_deref(), Some("cl-cache"));
}

#[test]
fn missing_reason_differs_from_empty_reason() {
    let document = read("no-such-resource");
    assert_eq!(parse(&document).unwrap(), None);
    assert!(parse(b"<reason/>").is_err());
    let empty = parse(b"<pacemaker-result><reason><resources/></reason></pacemaker-result>").unwrap();
    assert_eq!(empty.unwrap().resources, Some(vec![]));
}

#[test]
fn locked_to_is_parsed() {
    let document =
        b"<pacemaker-result><reason running_on='a'><check id='r' locked-to='b'/></reason></pacemaker-result>";
    let check = parse(document).unwrap().unwrap().check.unwrap();
    assert_eq!((check.locked_to.as_deref(), reasons(&check)), (Some("b"), vec!["locked"]));
}
