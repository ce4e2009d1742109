//! The profile of each agent whose database keeps its own copies, on a CIB. The primary is on a, and b is the copy in question.

use serde_json::Value;

use super::{Record, Sections, items, meta, pairs};

/// The agent, its parameters, the cluster's properties, and the attributes of b; then its state, and what a loss of a loses.
const CASES: &[[&str; 6]] = &[
    ["heartbeat:pgsqlms", "", "", "master-data=1000", "not-checked", "not-checked"],
    ["heartbeat:pgsqlms", "maxlag=4096", "", "master-data=1000", "not-checked", "not-checked"],
    ["heartbeat:pgsqlms", "", "", "master-data=-1000", "not-following", "no failover"],
    ["heartbeat:pgsqlms", "maxlag=4096", "", "master-data=-990", "behind", "no failover"],
    ["heartbeat:pgsql", "", "", "master-data=100 data-data-status=STREAMING|SYNC", "follows", "nothing"],
    ["heartbeat:pgsql", "", "", "master-data=100 data-data-status=STREAMING|ASYNC", "follows", "last-commits"],
    ["heartbeat:pgsql", "", "", "master-data=-INFINITY data-data-status=STREAMING|POTENTIAL", "follows", "no failover"],
    ["heartbeat:pgsql", "", "", "master-data=-INFINITY data-data-status=DISCONNECT", "not-following", "no failover"],
    ["heartbeat:redis", "", "", "master-data=2", "not-checked", "not-checked"],
    ["heartbeat:galera", "", "", "data-no-grastate=true", "not-following", "no failover"],
    ["heartbeat:mysql", "", "", "master-data=1 readable=0", "not-checked", "not-checked"],
    ["heartbeat:mariadb", "", "", "readable=0", "not-checked", "not-checked"],
    ["heartbeat:pgsql", "rep_mode=async", "", ELECTED_LATER, "follows", "last-commits"],
    [
        HANA,
        "SID=HA1",
        "hana_ha1_site_srHook_east=SWAIT",
        "master-data=100 hana_ha1_site=east",
        "not-checked",
        "not-checked",
    ],
    [HANA, "SID=HA1", "", "master-data=-10000", "not-checked", "no failover"],
    ["heartbeat:db2", "", "", "master-data=8000", "not-checked", "not-checked"],
    ["suse:SAPHana", "SID=HA1", "", "master-data=100 hana_ha1_sync_state=SOK", "not-checked", "not-checked"],
    ["suse:SAPHana", "SID=HA1", "", "hana_ha1_clone_state=WAITING4REG", "old-primary", "no failover"],
    [
        HANA,
        "SID=HA1",
        "hana_ha1_site_srHook_east=SOK",
        "master-data=100 hana_ha1_site=east",
        "not-checked",
        "not-checked",
    ],
    [
        HANA,
        "SID=HA1",
        "hana_ha1_site_srHook_east=SFAIL",
        "master-data=100 hana_ha1_site=east",
        "not-following",
        "copies",
    ],
    ["mssql:ag", "", "", "master-data=10", "not-checked", "copies"],
    ["mssql:ag", "", "", "master-data=-INFINITY", "not-checked", "no failover"],
    ["heartbeat:db2", "", "", "master-data=800", "not-checked", "not-checked"],
    ["heartbeat:db2", "", "", "", "not-checked", "no failover"],
    ["acme:ledger", "", "", "master-data=-5", "not-checked", "no failover"],
];

const ELECTED_LATER: &str = "master-data=-INFINITY data-data-status=STREAMING|ASYNC";
const DEMOTED: &str = r#"name="promotable" value="true"/><nvpair id="role" name="target-role" value="Unpromoted"/>"#;
const HANA: &str = "suse:SAPHanaController";

/// c is no candidate.
fn database(name: &str, [agent, parameters, options, attributes]: [&str; 4]) -> Option<Record> {
    let (provider, kind) = agent.split_once(':').unwrap();
    let resources = format!(
        r#"<clone id="db">{}<primitive id="data" class="ocf" provider="{provider}" type="{kind}">
<instance_attributes id="own">{}</instance_attributes></primitive></clone>"#,
        meta("db", "promotable=true notify=true"),
        pairs("data", parameters)
    );
    let sections = Sections {
        resources,
        options: options.to_owned(),
        constraints: super::location("db", "c", "-INFINITY"),
        attributes: ["master-data=10000".to_owned(), attributes.to_owned(), String::new()],
        ..Sections::default()
    };
    Record::running(&format!("database-{name}"), &sections)
}

fn copy_on<'s>(status: &'s Value, node: &str) -> &'s Value {
    items(&status["copies"][0]["copies"]).iter().find(|copy| copy["node"] == node).unwrap()
}

fn finding<'s>(status: &'s Value, id: &str) -> Option<&'s Value> {
    items(&status["findings"]).iter().find(|finding| finding["rule"] == id)
}

#[test]
fn each_agent_shows_the_state_of_its_copy_and_what_a_failover_loses() {
    for (number, [agent, parameters, options, attributes, state, loss]) in CASES.iter().copied().enumerate() {
        let Some(record) = database(&number.to_string(), [agent, parameters, options, attributes]) else { return };
        let status = record.ask("status");
        let answer = &status["failover"][0];
        let found = match answer["obstacle"].as_str() {
            None => answer["loss"].as_str().unwrap_or_default(),
            Some("copies") => "copies",
            Some(_) => "no failover",
        };
        assert_eq!([copy_on(&status, "b")["state"].as_str().unwrap(), found], [state, loss], "{agent} {attributes}");
        let warning = finding(&status, "copy-behind").or_else(|| finding(&status, "old-primary"));
        let is_bad = !matches!(state, "follows" | "not-checked");
        assert_eq!(warning.map(|own| own["subject"].as_str().unwrap()), is_bad.then_some("data on b"), "{status}");
    }
}

#[test]
fn replica_of_mysql_that_its_monitor_finds_unreadable_does_not_follow() {
    let case = ["heartbeat:mysql", "reader_attribute=ready", "", "master-data=1 ready=0"];
    let Some(record) = database("mysql", case) else { return };
    let level = pairs("deep", "OCF_CHECK_LEVEL=10");
    let monitor = format!(
        r#"<operations><op id="m" name="monitor" interval="10"><instance_attributes id="deep">{level}
</instance_attributes></op></operations><instance_attributes id="own">"#
    );
    record.replace(r#"<instance_attributes id="own">"#, &monitor);
    assert_eq!(copy_on(&record.ask("status"), "b")["state"], "not-following");
}

#[test]
fn negative_score_is_a_veto_and_no_missing_score() {
    let Some(record) = database("veto", ["acme:ledger", "", "", "master-data=-5"]) else { return };
    let answer = record.ask("why|db").to_string();
    assert!(answer.contains("vetoes a promotion here, with the score -5"), "{answer}");
    let plan = record.ask("plan|resource|move|db|b").to_string();
    assert!(plan.contains("veto:b"), "{plan}");
}

#[test]
fn crashed_primary_is_not_started_before_its_repair() {
    let Some(record) = database("crash", ["heartbeat:pgsqlms", "", "", "master-data=1000"]) else { return };
    record.replace(r#"value="10000""#, r#"value="1001""#);
    record.advance(&["--node-fail", "a"]);
    let status = record.ask("status");
    assert!(finding(&status, "old-primary").unwrap()["help"].to_string().contains("pg_rewind"), "{status}");
    assert!(!status["findings"].to_string().contains("cluster start"), "{status}");

    // Its successor is demoted.
    record.replace(r#"value="1000""#, r#"value="1001""#);
    record.replace(r#"name="promotable" value="true"/>"#, DEMOTED);
    record.advance(&[]);
    let status = record.ask("status");
    assert!(copy_on(&status, "b")["role"] == "standby" && finding(&status, "old-primary").is_some(), "{status}");
}

#[test]
fn primary_that_a_standby_does_not_hand_over_is_not_safe_to_reboot() {
    let cases = [
        (["suse:SAPHana", "SID=HA1", "", "master-data=100 hana_ha1_sync_state=SOK"], "crm resource move db force"),
        (["heartbeat:pgsql", "", "", "master-data=100 data-data-status=STREAMING|SYNC"], "must be resynchronised on a"),
    ];
    for (number, (case, expected)) in cases.into_iter().enumerate() {
        let Some(record) = database(&format!("reboot-{number}"), case) else { return };
        let answer = record.ask("what-if|reboot|a");
        assert!(answer["outlook"] == "down" && answer.to_string().contains(expected), "{answer}");
    }
}

#[test]
fn change_that_no_profile_lists_is_not_called_harmless() {
    for agent in ["acme:ledger", "suse:SAPHana", "mssql:ag", "heartbeat:db2"] {
        let Some(record) = database(&agent.replace(':', "-"), [agent, "", "", "master-data=100"]) else { return };
        for action in ["node|standby|b", "node|fence|b"] {
            let plan = record.ask(&format!("plan|{action}"));
            assert!(plan["remarks"].to_string().contains("is not checked"), "{plan}");
            assert!(plan["preview"]["claim"]["holds"] == false && plan["state"] == "ready", "{plan}");
        }
    }
}

#[test]
fn site_with_several_nodes_gets_no_yes() {
    let Some(record) = database("site", [HANA, "SID=HA1", "", "master-data=100 hana_ha1_site=east"]) else { return };
    record.replace(r#"value="10000"/>"#, r#"value="150"/><nvpair id="site" name="hana_ha1_site" value="east"/>"#);
    assert_eq!(record.ask("status")["failover"][0]["answer"], "not-checked");
    let reboot = record.ask("what-if|reboot|b");
    assert!(reboot["exit_code"] == 0 && reboot["answers"][0]["claim"]["holds"] == false, "{reboot}");
}

#[test]
fn each_demotion_of_pgsql_beside_a_standby_is_confirmed_by_its_name() {
    let case = ["heartbeat:pgsql", "", "", "master-data=100 data-data-status=STREAMING|SYNC"];
    let Some(record) = database("lock", case) else { return };
    for action in ["resource|restart|db", "resource|stop|db", "resource|move|db|b", "node|standby|a"] {
        assert_eq!(record.ask(&format!("plan|{action}"))["confirm"], "old-primary:a", "{action}");
    }
}

#[test]
fn no_fix_starts_a_copy_of_redis_before_its_last_primary() {
    let Some(record) = database("stale", ["heartbeat:redis", "", "data_REPL_INFO=a", "master-data=2"]) else { return };
    for score in ["10000", "2"] {
        record.replace(&format!(r#"name="master-data" value="{score}""#), r#"name="standby" value="on""#);
    }
    record.advance(&[]);
    let findings = record.ask("status")["findings"].to_string();
    assert!(findings.contains("node online a") && !findings.contains("node online b"), "{findings}");
    assert_eq!(record.ask("plan|node|online|b")["confirm"], "data-loss:data");
    assert_eq!(record.ask("plan|node|online|a|b")["confirm"], "data-loss:data");
    assert_eq!(record.ask("plan|node|online|a")["state"], "ready");
}

#[test]
fn galera_that_waits_for_a_member_names_it() {
    let Some(record) = database("wait", ["heartbeat:galera", "wsrep_cluster_address=gcomm://a,b", "", ""]) else {
        return;
    };
    record.replace(r#"name="master-data" value="10000""#, r#"name="standby" value="on""#);
    record.advance(&[]);
    let status = record.ask("status");
    assert!(finding(&status, "copy-awaited").unwrap()["help"].to_string().contains("node online a"), "{status}");
}

#[test]
fn replica_of_sql_server_takes_over_only_with_a_majority() {
    let Some(record) = database("majority", ["mssql:ag", "", "", "master-data=10"]) else { return };
    let status = record.ask("status");
    assert!(items(&status["failover"])[0].to_string().contains("needs 2 of 2 replicas"), "{status}");
    assert!(record.ask("plan|node|standby|a")["remarks"].to_string().contains("needs 2 of 2 replicas"));
    assert!(!record.ask("plan|resource|move|db|b").to_string().contains("replicas"));

    record.replace(r#"score="-INFINITY""#, r#"score="0""#);
    record.advance(&[]);
    assert_eq!(record.ask("status")["failover"][0]["answer"], "yes");
}
