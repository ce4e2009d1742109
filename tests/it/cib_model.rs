//! The model of the configuration: reading and writing, secrets, origins and differences.

use std::path::{Path, PathBuf};

use hatui_base::secrets::without_secrets;
use hatui_model::model::tools::cib::{CibChange, CibDocument, CibXml, SetKind, SettingOrigin, changes};
use hatui_model::observe::{read_cib, read_cib_piece, read_fence_setup};

fn files(folder: &Path) -> Vec<PathBuf> {
    let paths = folder.read_dir().unwrap().map(|entry| entry.unwrap().path());
    paths.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

fn in_project(folder: &str) -> Vec<PathBuf> {
    files(&Path::new(env!("CARGO_MANIFEST_DIR")).join(folder))
}

fn configuration(sections: &str) -> CibDocument {
    read_cib(format!("<configuration>{sections}</configuration>").as_bytes()).unwrap()
}

/// All that a document says, as another reader finds it.
fn outline(xml: &str) -> Vec<String> {
    let document = roxmltree::Document::parse(xml).unwrap();
    let mut lines = Vec::new();
    for node in document.descendants() {
        let text = node.text().unwrap_or_default().trim();
        let attributes: Vec<_> = node.attributes().map(|attribute| [attribute.name(), attribute.value()]).collect();
        if !node.is_text() || !text.is_empty() {
            lines.push(format!("{} {} {attributes:?} {text}", node.ancestors().count(), node.tag_name().name()));
        }
    }
    lines
}

fn assert_survives(xml: &str) {
    let roots = ["cib", "configuration", "crm_config", "nodes", "constraints"];
    let document = read_cib_piece(xml.as_bytes(), &roots).unwrap();
    assert_eq!(outline(&CibXml::copy_of(document.root()).unwrap().into_text()), outline(xml));
}

#[test]
fn every_fixture_survives_reading_and_writing() {
    let mut count = 0;
    for path in [in_project("parsers/fixtures"), in_project("tests/promises/released")].concat() {
        let is_cib = path.file_name().unwrap().to_string_lossy().starts_with("cib");
        if is_cib && path.extension().is_some_and(|extension| extension == "xml") {
            assert_survives(&std::fs::read_to_string(path).unwrap());
            count += 1;
        }
    }
    // `HATUI_CIBS` names a folder with further ones.
    for path in std::env::var_os("HATUI_CIBS").iter().flat_map(|folder| files(Path::new(folder))) {
        assert_survives(&std::fs::read_to_string(path).unwrap());
    }
    assert!(count > 50, "only {count} fixtures");
    assert_survives(r#"<cib z="1" a="&lt;&amp;&quot;&#10;&#9;ä"><!-- a < b --><new>]]&gt; text<b/></new></cib>"#);
}

#[test]
fn secret_is_written_but_not_shown_and_stars_are_not_written() {
    for (name, value, shown) in [
        ("passwd", "hunter2", None),
        ("options", "username=a,password=hunter2", Some("username=a,password=****")),
        ("args", "--token=hunter2", Some("--token=****")),
    ] {
        let xml = format!(
            r#"<configuration><resources><primitive id="a"><instance_attributes id="set">
            <nvpair id="pair" name="{name}" value="{value}"/></instance_attributes></primitive></resources></configuration>"#
        );
        assert_survives(&xml);
        let whole = read_cib(xml.as_bytes()).unwrap();
        let masked = read_cib(&without_secrets(xml.into_bytes())).unwrap();
        for document in [&whole, &masked] {
            assert_eq!(document.root().find("a").unwrap().parameter(name), shown);
        }
        assert_eq!(CibXml::copy_of(masked.root()).err().unwrap().element.as_str(), "pair");
    }
}

#[test]
fn star_in_a_password_is_no_mask() {
    assert_survives(r#"<configuration><nvpair name="dsn" value="db://app:hunter*2@host/*"/></configuration>"#);
}

#[test]
fn value_has_its_origin() {
    let document = configuration(
        r#"<resources>
        <template id="base"><meta_attributes id="t"><nvpair id="t1" name="b" value="1"/></meta_attributes></template>
        <group id="web"><meta_attributes id="g"><nvpair id="g1" name="c" value="1"/></meta_attributes>
        <primitive id="app" template="base"><meta_attributes id="p"><nvpair id="p1" name="a" value="1"/></meta_attributes>
        </primitive></group></resources>
        <rsc_defaults><meta_attributes id="d"><nvpair id="d1" name="d" value="1"/></meta_attributes></rsc_defaults>"#,
    );
    let app = document.root().find("app").unwrap();
    for (name, origin, owner, pair) in [
        ("a", SettingOrigin::Own, "primitive", "p1"),
        ("b", SettingOrigin::Template, "template", "t1"),
        ("c", SettingOrigin::Parent, "group", "g1"),
        ("d", SettingOrigin::Defaults, "rsc_defaults", "d1"),
    ] {
        let setting = app.resolve(SetKind::Meta, name).unconditional.unwrap();
        assert_eq!((setting.origin, setting.owner.name(), setting.pair.id()), (origin, owner, pair));
    }
}

#[test]
fn fence_device_has_the_agent_and_targets_of_its_template() {
    let setup = read_fence_setup(
        br#"<configuration><resources><template id="pdu" class="stonith" type="fence_apc"><instance_attributes id="set">
        <nvpair id="map" name="pcmk_host_map" value="monkey:1;turkey:2"/></instance_attributes></template>
        <primitive id="fence" template="pdu"/></resources></configuration>"#,
    );
    let device = setup.unwrap().devices.remove(0);
    assert_eq!(device.agent.as_str(), "fence_apc");
    assert_eq!(device.targets.unwrap(), ["monkey", "turkey"].map(hatui_model::model::NodeName::new));
}

#[test]
fn diff_finds_each_kind_of_change_and_ignores_notation() {
    let old = configuration(r#"<a id="1" x="1" y="2"/><a id="2"/><a id="3"/><nvpair id="4" name="passwd" value="x"/>"#);
    let new = configuration(
        r#"<a id="2"><b id="5"/></a><!-- new --><a y="2" x="1" id="1"/><nvpair id="4" name="passwd" value="y"/>"#,
    );
    let found = changes(old.root(), new.root()).into_iter().map(|change| match change {
        CibChange::Added(element) => ["added", element.id()],
        CibChange::Removed(element) => ["removed", element.id()],
        CibChange::Modified { new, .. } => ["modified", new.id()],
        CibChange::Moved(element) => ["moved", element.id()],
    });
    assert_eq!(found.collect::<Vec<_>>(), [["added", "5"], ["moved", "1"], ["modified", "4"], ["removed", "3"]]);
}
