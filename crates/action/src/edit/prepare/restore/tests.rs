use super::*;
use crate::model::tools::cib::CibXml;
use crate::observe::read_cib;

/// The backup of each test. `{NAME}` marks a place at which a test can insert something.
const CIB: &str = "<cib admin_epoch='0' epoch='7' num_updates='0'><configuration>\
    <crm_config><cluster_property_set id='options'>\
      <nvpair id='name' name='cluster-name' value='shop'/>{option}<nvpair id='wait' name='stonith-timeout' value='60'/>\
    </cluster_property_set></crm_config>\
    <nodes><node id='1' uname='a'>{node}</node><node id='2' uname='b'/></nodes>\
    <resources>\
      <group id='web'>{web}<primitive id='ip' class='lsb' type='ip'>{ip}</primitive>{member}</group>\
      <primitive id='bmc' class='stonith' type='fence_ipmilan'><instance_attributes id='bmc-set'>\
        <nvpair id='bmc-password' name='password' value='hunter2'/></instance_attributes></primitive>{resource}\
    </resources>\
    <constraints>{constraint}<rsc_location id='home' rsc='web' node='a' score='5'/></constraints>\
    </configuration></cib>";

const DB: (&str, &str) = ("{resource}", "<primitive id='db' class='lsb' type='db'/>");
const DB_FIRST: (&str, &str) = ("{constraint}", "<rsc_order id='db-first' first='db' then='web'/>");
const FENCE: (&str, &str) =
    ("{constraint}", "<rsc_location id='drbd-fence-by-handler-r0-web' rsc='web' node='b' score='-1'/>");
const STOPPED: &str =
    "<meta_attributes id='meta'><nvpair id='role' name='target-role' value='Stopped'/></meta_attributes>";
const STANDBY: (&str, &str) = (
    "{node}",
    "<instance_attributes id='a-set'><nvpair id='a-standby' name='standby' value='on'/></instance_attributes>",
);
const MAINTENANCE: (&str, &str) = ("{option}", "<nvpair id='mode' name='maintenance-mode' value='true'/>");
const MARKS: (&str, &str) = (
    "{option}",
    "<nvpair id='m1' name='hatui-stopped' value='true'/><nvpair id='m2' name='stop-all-resources' value='true'/>\
     <nvpair id='m3' name='hatui-survived' value='nodes=a'/>",
);
const LONGER: (&str, &str) = ("value='60'", "value='90'");

fn cib(changes: &[(&str, &str)]) -> CibDocument {
    let mut text = CIB.to_owned();
    for (old, new) in changes {
        assert!(text.contains(old), "{old}");
        text = text.replace(old, &format!("{new}{}", if old.starts_with('{') { old } else { "" }));
    }
    let text: String = text.split(['{', '}']).step_by(2).collect();
    read_cib(text.as_bytes()).unwrap()
}

fn parts(names: &str) -> RestoreScope {
    RestoreScope::Parts(names.split_whitespace().map(str::to_owned).collect())
}

/// No agent is installed.
fn restore(scope: &RestoreScope, backup: &CibDocument, present: &CibDocument) -> Result<EditedCib, String> {
    let mut agents = Agents::default();
    loop {
        match restored(scope, backup, present, &agents) {
            Ok(edited) => return Ok(edited),
            Err(EditError::Refused(reasons)) => return Err(reasons[0].text.clone()),
            Err(EditError::Needs(questions)) => {
                agents
                    .described
                    .extend(questions.into_iter().map(|question| (question, Err(AgentFailure::NotInstalled))));
            }
        }
    }
}

fn xml(document: &CibDocument) -> String {
    CibXml::copy_of(document.root()).unwrap().into_text()
}

#[track_caller]
fn assert_gives(scope: &RestoreScope, backup: &[(&str, &str)], present: &[(&str, &str)], expected: &[(&str, &str)]) {
    assert_eq!(xml(&restore(scope, &cib(backup), &cib(present)).unwrap().document), xml(&cib(expected)));
}

#[test]
fn whole_restore_adds_changes_and_deletes() {
    assert_gives(&parts(""), &[DB, DB_FIRST], &[LONGER], &[DB, DB_FIRST]);
    assert_gives(&parts("all"), &[LONGER], &[DB, DB_FIRST], &[LONGER]);
}

#[test]
fn state_is_neither_brought_back_nor_removed() {
    let unmanaged = STOPPED.replace("target-role", "is-managed").replace("Stopped", "false");
    let states =
        [FENCE, MARKS, MAINTENANCE, STANDBY, ("{web}", STOPPED), ("{ip}", STOPPED), ("{ip}", unmanaged.as_str())];
    for scope in [parts(""), parts("web properties constraints"), RestoreScope::Update] {
        for state in states {
            assert_gives(&scope, &[state], &[LONGER], &[]);
            assert_gives(&scope, &[], &[state, LONGER], &[state]);
        }
    }
}

#[test]
fn named_state_is_restored_but_no_mark() {
    for (name, state) in
        [("target-roles", ("{web}", STOPPED)), ("maintenance", MAINTENANCE), ("nodes", STANDBY), ("a", STANDBY)]
    {
        assert_gives(&parts(name), &[state], &[LONGER], &[state, LONGER]);
        assert_gives(&parts(name), &[], &[state], &[]);
    }
    for (name, mark) in [("drbd-fence-by-handler-r0-web", FENCE), ("options", MARKS)] {
        let refusal = restore(&parts(name), &cib(&[mark]), &cib(&[])).unwrap_err();
        assert!(refusal.contains("kept as they are now"), "{refusal}");
    }
}

#[test]
fn kept_state_is_named_in_a_note() {
    let notes = restore(&parts(""), &cib(&[STANDBY]), &cib(&[LONGER, ("{web}", STOPPED)])).unwrap().notes;
    assert!(notes[0].text.ends_with("differs: target-roles, nodes"), "{notes:?}");
}

#[test]
fn member_of_a_stopped_group_stays_stopped_outside_of_it() {
    let present = cib(&[("{web}", STOPPED), ("{member}", DB.1)]);
    let result = restore(&parts("db"), &cib(&[DB]), &present).unwrap().document;
    let db = result.root().lookup("primitive", "db").unwrap();
    assert_eq!((db.top_resource().id(), db.meta("target-role")), ("db", Some("Stopped")));
}

#[test]
fn member_that_returns_to_a_stopped_group_does_not_start() {
    let started = STOPPED.replace("Stopped", "Started").replace("id='", "id='db-");
    let member = format!("<primitive id='db' class='lsb' type='db'>{started}</primitive>");
    let result = restore(&parts(""), &cib(&[("{member}", &member)]), &cib(&[("{web}", STOPPED)])).unwrap().document;
    assert_eq!(result.root().lookup("primitive", "db").unwrap().meta("target-role"), Some("Stopped"));
}

#[test]
fn older_secret_gets_a_warning_and_a_mask_is_not_written() {
    let notes = restore(&parts(""), &cib(&[("hunter2", "older")]), &cib(&[])).unwrap().notes;
    assert!(notes[0].text.ends_with("may ask you for: bmc-password"), "{notes:?}");
    for mask in ["(hidden)", "[REDACTED]", "*REMOVED BY SUPPORTCONFIG*"] {
        assert_gives(&parts(""), &[("hunter2", mask)], &[LONGER], &[]);
    }
}

#[test]
fn resource_comes_back_with_its_constraints_and_nothing_else() {
    assert_gives(&parts("db"), &[DB, DB_FIRST], &[LONGER], &[DB, DB_FIRST, LONGER]);
    let notes = restore(&parts("db"), &cib(&[DB]), &cib(&[])).unwrap().notes;
    assert_eq!(notes[0].text, "agent not installed: lsb:db");
}

#[test]
fn update_deletes_nothing() {
    let option = ("{option}", "<nvpair id='limit' name='batch-limit' value='3'/>");
    assert_gives(&RestoreScope::Update, &[LONGER], &[("{member}", DB.1), option], &[DB, LONGER, option]);
}

#[test]
fn part_that_does_not_fit_is_refused() {
    let fence_of_db = FENCE.1.replace("rsc='web'", "rsc='db'");
    let other_home = ("{resource}", "<primitive id='db-first' class='lsb' type='db'/>");
    for (names, backup, present, message) in [
        ("db-first", &[DB, DB_FIRST][..], &[][..], "db-first needs db"),
        ("resources", &[], &[DB, DB_FIRST], "db-first still refers to"),
        ("", &[], &[DB, ("{constraint}", fence_of_db.as_str())], "drbd-fence-by-handler-r0-web still refers to"),
        ("db", &[DB, DB_FIRST], &[other_home], "id already in use: db-first"),
        ("wbe", &[], &[], "did you mean web?"),
        ("", &[("<constraints>", "<!--"), ("</constraints>", "-->")], &[], "has no section constraints"),
    ] {
        let refusal = restore(&parts(names), &cib(backup), &cib(present)).unwrap_err();
        assert!(refusal.contains(message), "{names}: {refusal}");
    }
}

#[test]
fn masked_secret_keeps_its_value_and_is_never_written() {
    let masked = ("hunter2", "****");
    assert_gives(&parts(""), &[masked], &[LONGER], &[]);

    let present = cib(&[("name='password'", "name='ip'")]);
    assert!(restore(&parts(""), &cib(&[masked]), &present).unwrap_err().contains("a mask in place of the secret"));
}

#[test]
fn other_name_or_other_nodes_need_a_confirmation_by_name() {
    let other_nodes = [("uname='a'", "uname='x'"), ("uname='b'", "uname='y'")];
    for (backup, name) in [(&[("'shop'", "'lab'")][..], "other-cluster:lab"), (&other_nodes, "other-cluster:shop")] {
        let edited = restore(&parts(""), &cib(backup), &cib(&[LONGER])).unwrap();
        assert_eq!(edited.notes[0].consequence().unwrap().to_string(), name);
        assert_eq!(xml(&edited.document), xml(&cib(&[])), "name and nodes stay");
    }
}
