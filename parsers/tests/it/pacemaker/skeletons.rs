//! Skeletons of CIBs, and the operation timeouts that they define.

use hatui_parsers::skeleton::{Resource, Skeleton, parse};

use super::cpu_seconds;
use super::fixtures::{crate_root, texts};

fn collect_resources<'s>(resources: &'s [Resource], into: &mut Vec<&'s Resource>) {
    for resource in resources {
        into.push(resource);
        collect_resources(&resource.children, into);
    }
}

fn named<'s>(skeleton: &'s Skeleton, id: &str) -> &'s Resource {
    let mut all = Vec::new();
    collect_resources(&skeleton.resources, &mut all);
    all.into_iter().find(|resource| resource.id.as_deref() == Some(id)).unwrap()
}

/// Ids of primitives with the names of their operations and whether they have a timeout, as an independent reader of
/// XML reads them from the whole CIB.
fn reference_operations(cib: &str) -> Vec<String> {
    let tree = roxmltree::Document::parse(cib).unwrap();
    let primitives = tree.descendants().filter(|node| node.has_tag_name("primitive"));
    let lines = primitives.flat_map(|primitive| {
        let id = primitive.attribute("id").unwrap();
        let operations = primitive.descendants().filter(|node| node.has_tag_name("op"));
        operations.map(move |op| format!("{id} {} {}", op.attribute("name").unwrap(), op.has_attribute("timeout")))
    });
    lines.collect()
}

fn parsed_operations(skeleton: &Skeleton) -> Vec<String> {
    let mut resources = Vec::new();
    collect_resources(&skeleton.resources, &mut resources);
    let lines = resources.iter().flat_map(|resource| {
        let id = resource.id.as_deref().unwrap();
        resource
            .operations
            .iter()
            .map(move |op| format!("{id} {} {}", op.name.as_deref().unwrap(), op.timeout.is_some()))
    });
    lines.collect()
}

#[test]
fn skeleton_and_full_cib_match_reference_parser() {
    let mut compared = 0;
    for skeleton in texts().iter().filter(|text| text.name.ends_with("/skeleton.txt")) {
        let situation = skeleton.name.split('/').nth(1).unwrap();
        let folder = crate_root().join("fixtures/pacemaker-2.1.5-namespaces").join(situation);
        let node = std::fs::read_dir(folder).unwrap().next().unwrap().unwrap().path();
        let cib = std::fs::read_to_string(node.join("cibadmin-Q.xml")).unwrap();
        // The preview removes the elements that only wrap others.
        let inside = cib.split_once("<configuration>").unwrap().1.split_once("</configuration>").unwrap().0;
        let inside = inside.replace("<operations>", "").replace("</operations>", "");
        let (cut, whole) = (parse(&skeleton.bytes).unwrap(), parse(inside.as_bytes()).unwrap());
        assert_eq!(cut, whole, "{situation}: what the preview cuts out is all that is read");
        assert_eq!(parsed_operations(&cut), reference_operations(&cib), "{situation}");
        assert!(!format!("{whole:?}").contains("S3cret"));
        compared += parsed_operations(&cut).len();
    }
    assert!(compared > 30, "only {compared} operations compared");
}

const HANDMADE: &str = r#"
<primitive id="web" class="ocf" provider="heartbeat" type="apache" template="slow">
<op id="w-m" name="monitor" interval="PT10S" timeout="1min" on-fail="restart" role="Started"/>
<op id="w-s" name="start" interval="0s"/>
<op id="w-x" name="promote" interval="0" timeout="7s" enabled="false"/>
<op id="w-d" name="demote" interval="0" timeout="soon"/>
<op id="w-n" name="notify" interval="0">
<meta_attributes id="n-meta">
<nvpair id="n-t" name="timeout" value="33s"/>
</meta_attributes>
</op>
<op id="w-mig" name="migrate" interval="0" timeout="90"/>
<meta_attributes id="w-meta">
<nvpair id="w-m1" name="target-role" value="Stopped"/>
<nvpair id="w-m2" name="my-password" value="S3cret"/>
</meta_attributes>
</primitive>
<group id="g">
<meta_attributes id="g-meta">
<nvpair id="g-m1" name="target-role" value="Started"/>
<nvpair id="g-m2" name="is-managed" value="false"/>
</meta_attributes>
<primitive id="in-group" class="systemd" type="x">
<meta_attributes id-ref="w-meta"/>
</primitive>
</group>
<clone id="c">
<group id="cg">
<primitive id="deep" class="ocf" provider="pacemaker" type="Dummy">
<op id="d-1" name="monitor" interval="30s" timeout="31s"/>
<op id="d-2" name="monitor" interval="20s" timeout="21s"/>
</primitive>
</group>
</clone>
<master id="ms">
<primitive id="old" class="ocf" provider="linbit" type="drbd"/>
</master>
<template id="slow" class="ocf" provider="heartbeat" type="apache">
<op id="t-s" name="stop" interval="0" timeout="500ms"/>
<op id="t-st" name="start" interval="0" timeout="500s"/>
<op id="t-p" name="promote" interval="0" timeout="9s"/>
<meta_attributes id="t-meta">
<nvpair id="t-m1" name="migration-threshold" value="3"/>
</meta_attributes>
</template>
<op_defaults>
<meta_attributes id="od-rule" score="100">
<rule id="r" score="0"/>
<nvpair id="od-r" name="timeout" value="1s"/>
</meta_attributes>
<meta_attributes id="od">
<nvpair id="od-t" name="timeout" value="45s"/>
</meta_attributes>
</op_defaults>
"#;

#[test]
fn effective_timeout_follows_pacemaker_rules() {
    let skeleton = parse(HANDMADE.as_bytes()).unwrap();
    let timeouts = skeleton.timeouts();
    for (primitive, operation, interval, ms) in [
        ("web", "monitor", 10_000, 60_000),
        // Inherited from the template.
        ("web", "stop", 0, 500),
        // The primitive's operation has the same name and interval as the template's and hides it: the defaults apply.
        ("web", "start", 0, 45_000),
        // The primitive's operation is disabled, and still hides the template's.
        ("web", "promote", 0, 45_000),
        // The timeout is invalid.
        ("web", "demote", 0, 45_000),
        ("web", "notify", 0, 33_000),
        ("web", "migrate_to", 0, 90_000),
        ("deep", "monitor", 30_000, 31_000),
        ("deep", "monitor", 11, 45_000),
        ("old", "start", 0, 45_000),
    ] {
        assert_eq!(timeouts.of(named(&skeleton, primitive))(operation, interval), ms, "{primitive} {operation}");
    }
    let bare = parse(b"<primitive id='a'/>").unwrap();
    assert_eq!(bare.timeouts().of(&bare.resources[0])("stop", 0), 20_000, "Pacemaker's own");
}

/// A search for each operation took time that grows with the square of their number.
#[test]
fn the_timeouts_of_many_operations_are_found_in_one_pass() {
    let many = 50_000;
    let operations: String = (0..many)
        .map(|number| format!("<op name='monitor' interval='{number}s' timeout='7s'/>"))
        .collect::<Vec<_>>()
        .join("\n");
    let primitives = "<primitive id='b' template='t'/>\n".repeat(many);
    let document =
        format!("<template id='t'>{operations}</template>{primitives}<primitive id='a'>{operations}</primitive>");
    let skeleton = parse(document.as_bytes()).unwrap();
    let begin = cpu_seconds();
    let timeouts = skeleton.timeouts();
    for resource in &skeleton.resources {
        let timeout = timeouts.of(resource);
        assert_eq!(timeout("monitor", 49_999_000), 7_000);
        for operation in &resource.operations {
            assert_eq!(timeout("monitor", operation.interval.unwrap()), 7_000);
        }
    }
    let took = cpu_seconds() - begin;
    assert!(took < 10, "took {took} s of CPU");
}

#[test]
fn secrets_are_not_kept() {
    let skeleton = parse(HANDMADE.as_bytes()).unwrap();
    let pairs = &named(&skeleton, "web").meta[0].pairs;
    assert_eq!((pairs[0].value.as_deref(), pairs[1].value.as_deref()), (Some("Stopped"), None));
    assert!(!format!("{skeleton:?}").contains("S3cret"));
}

#[test]
fn nesting_is_kept() {
    let parsed = parse(HANDMADE.as_bytes()).unwrap();
    assert_eq!(parsed.resources[2].children[0].children[0].id.as_deref(), Some("deep"));
    let kinds: Vec<&str> = parsed.resources.iter().map(|parsed| parsed.kind).collect();
    assert_eq!(kinds, ["primitive", "group", "clone", "master"]);
    assert_eq!(parsed.templates[0].id.as_deref(), Some("slow"));
}

#[test]
fn parse_error_has_position_and_no_content() {
    for (fragment, line) in [
        ("<primitive id='S3cret'>", 1),
        ("<primitive id='a'>\n</group>S3cret", 2),
        ("<op_defaults>\n\n<S3cret", 3),
        ("</skeleton>S3cret", 1),
    ] {
        let error = parse(fragment.as_bytes()).unwrap_err();
        assert!(!format!("{error:?}{error}").contains("S3cret"), "{error:?}");
        assert_eq!(error.line, line, "{fragment:?}: {error}");
    }
    assert!(parse(b"").unwrap().resources.is_empty());
}
