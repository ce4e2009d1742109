//! Edits between random CIBs: applied, inverted, stored, and given to the real `cibadmin` as patches.

use std::fmt::Write as _;
use std::process::Command;

use hatui_model::model::CibVersion;
use hatui_model::model::tools::cib::{CibDocument, CibEdit, CibXml};
use hatui_model::observe::read_cib;
use hatui_test_harness::random_cib::Rng;
use hatui_test_harness::require_command;

use super::scripts::Home;

/// Most of the items, sometimes in another order. So two CIBs have much in common.
fn selection(rng: &mut Rng, items: &[&'static str]) -> Vec<&'static str> {
    let mut selected: Vec<_> = items.iter().copied().filter(|_| !rng.once_in(5)).collect();
    if selected.len() > 1 && rng.once_in(4) {
        let other = rng.below(selected.len());
        selected.swap(0, other);
    }
    selected
}

fn primitive(rng: &mut Rng, id: &str) -> String {
    let description = if rng.once_in(4) { " description='a &lt; &quot;b&quot; &amp; ü'" } else { "" };
    let mut xml = format!(
        "<primitive id='{id}' class='lsb' type='t'{description}><instance_attributes id='{id}-set'><!--kept-->"
    );
    for name in selection(rng, &["ip", "port", "password"]) {
        let _ = write!(xml, "<nvpair id='{id}-{name}' name='{name}' value='{name}-value-{}'/>", rng.below(2));
    }
    xml += "</instance_attributes>";
    for shared in selection(rng, &["x", "y"]) {
        let _ = write!(xml, "<meta_attributes id-ref='{shared}'/>");
    }
    xml + "</primitive>"
}

fn random_cib(rng: &mut Rng) -> CibDocument {
    let primitives: Vec<_> = selection(rng, &["a", "b", "c", "d", "e"]).iter().map(|id| primitive(rng, id)).collect();
    let (single, members) = primitives.split_at(primitives.len().min(1 + rng.below(3)));
    let group = if members.is_empty() { String::new() } else { format!("<group id='g'>{}</group>", members.concat()) };
    let defaults = if rng.once_in(2) { "<op_defaults/>" } else { "" };
    let xml = format!(
        "<cib validate-with='pacemaker-3.0' admin_epoch='0' epoch='7' num_updates='3'><configuration><crm_config/><nodes/>\
         <resources>{}{group}</resources><constraints/>{defaults}\
         <rsc_defaults><meta_attributes id='x'/><meta_attributes id='y'/></rsc_defaults></configuration></cib>",
        single.concat()
    );
    read_cib(xml.as_bytes()).unwrap()
}

fn text(document: &CibDocument) -> String {
    CibXml::copy_of(document.configuration()).unwrap().into_text()
}

#[test]
fn edit_and_its_inverse_restore_random_cibs() {
    for seed in 0..150 {
        let mut rng = Rng::new(seed);
        let old = random_cib(&mut rng);
        let new = random_cib(&mut rng);
        let edit = CibEdit::between(&old, &new);
        assert_eq!(text(&edit.apply(&old).unwrap()), text(&new), "seed {seed}");
        assert_eq!(text(&edit.inverted().apply(&new).unwrap()), text(&old), "seed {seed}");
        assert!(edit.apply(&new).is_err(), "seed {seed}");
        let stored = serde_json::to_string(&edit).unwrap();
        assert!(!format!("{stored} {edit:?}").contains("password-value"), "seed {seed}");
        // A stored edit restores a password from the cluster, or cannot be written. It never writes another one.
        let restored = serde_json::from_str::<CibEdit>(&stored).unwrap().inverted().apply(&new).unwrap();
        if let Ok(xml) = CibXml::copy_of(restored.configuration()) {
            assert_eq!(xml.into_text(), text(&old), "seed {seed}");
        }
    }
}

#[test]
fn password_in_a_deleted_comment_is_not_stored() {
    let old = b"<configuration><resources><primitive id='a'><!--kept--><!-- Password was hunter2 -->\
        <!-- <nvpair name='token' value='hunter2'/> --></primitive></resources></configuration>";
    let new = b"<configuration><resources/></configuration>";
    let edit = CibEdit::between(&read_cib(old).unwrap(), &read_cib(new).unwrap());
    let stored = serde_json::to_string(&edit).unwrap();
    assert!(stored.contains("\"kept\"") && !stored.contains("hunter2"), "{stored}");
}

fn patch_exit(home: &Home, edit: &CibEdit, epoch: u64) -> Option<i32> {
    let patch = edit.patch(CibVersion { admin_epoch: 0, epoch, num_updates: 0 }).unwrap();
    let mut command = Command::new("cibadmin");
    command.env("CIB_file", home.0.join("cib.xml")).args(["--patch", "--xml-text", &patch]);
    command.output().unwrap().status.code()
}

#[test]
fn cibadmin_gives_the_same_tree_and_refuses_a_stale_patch() {
    if !require_command(&["cibadmin", "--version"]) {
        return;
    }
    let home = Home::new("patches");
    let file = home.0.join("cib.xml");
    let mut rng = Rng::new(1);
    let mut old = random_cib(&mut rng);
    std::fs::write(&file, CibXml::copy_of(old.root()).unwrap().into_text()).unwrap();
    for epoch in 7..27 {
        let new = random_cib(&mut rng);
        assert_eq!(patch_exit(&home, &CibEdit::between(&old, &new), epoch), Some(0), "epoch {epoch}");
        old = read_cib(&std::fs::read(&file).unwrap()).unwrap();
        assert_eq!(text(&old), text(&new), "epoch {epoch}");
    }
    assert_eq!(patch_exit(&home, &CibEdit::between(&old, &random_cib(&mut rng)), 26), Some(103));
}
