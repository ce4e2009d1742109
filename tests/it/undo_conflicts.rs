//! Which later changes hinder the undo of a stored edit.

use hatui_model::model::tools::cib::{CibDocument, CibEdit};
use hatui_model::observe::read_cib;

/// A configuration with these resources. `[a=1 b=2]` is a set of meta attributes.
fn cib(resources: &str) -> CibDocument {
    let pairs =
        regex::Regex::new(r"(\w+)=(\w+)").unwrap().replace_all(resources, "<nvpair id='$1' name='$1' value='$2'/>");
    let resources = pairs.replace('[', "<meta_attributes id='p-meta_attributes'>").replace(']', "</meta_attributes>");
    let resources = resources.replace('(', "<primitive id='p'>").replace(')', "</primitive>");
    read_cib(format!("<cib><configuration><resources>{resources}</resources></configuration></cib>").as_bytes())
        .unwrap()
}

/// The edit from `old` to `new`, undone when the resources are as in `present`.
fn undone([old, new, present]: [&str; 3]) -> Option<CibDocument> {
    let stored = serde_json::to_string(&CibEdit::between(&cib(old), &cib(new))).unwrap();
    serde_json::from_str::<CibEdit>(&stored).unwrap().inverted().apply(&cib(present)).ok()
}

#[test]
fn later_change_of_other_values_stays() {
    let table = [
        (["()", "([a=1])", "([a=1 b=2])"], "([b=2])"),
        (["([a=1])", "()", "([b=2])"], "([a=1 b=2])"),
        (["([a=1 b=2])", "([b=2])", "()"], "([a=1])"),
        (["()", "<group id='g'>()</group>", "<group id='g'>([b=2])</group>"], "([b=2])"),
        (
            ["(<op id='o' timeout='1'/>)", "(<op id='o' timeout='2'/>)", "(<op id='o' timeout='2' on-fail='block'/>)"],
            "(<op id='o' timeout='1' on-fail='block'/>)",
        ),
    ];
    for (states, expected) in table {
        let result = undone(states).unwrap_or_else(|| panic!("refused: {states:?}"));
        assert!(CibEdit::between(&result, &cib(expected)).is_empty(), "{states:?}");
    }
}

#[test]
fn later_change_of_the_same_values_is_a_conflict() {
    let table = [
        ["()", "([a=1])", "([a=3 b=2])"],
        ["()", "([a=1])", "([b=2])"],
        ["()", "([a=1])", "([<rule id='r'/>a=1])"],
        ["([a=1])", "()", "([a=3])"],
        ["", "()", "([b=2])"],
        ["([a=1 b=2])", "([b=2])", "(<meta_attributes id='other'>a=3</meta_attributes>)"],
        [
            "(<operations><op id='o' name='stop'/></operations>)",
            "()",
            "(<operations><op id='n' name='stop'/></operations>)",
        ],
        ["(<op id='o' timeout='1'/>)", "(<op id='o' timeout='2'/>)", "(<op id='o' timeout='3'/>)"],
    ];
    for states in table {
        assert!(undone(states).is_none(), "{states:?}");
    }
}
