//! What the drills, rolling runs and rebuilds of a release have left: their marks and bans in the CIB, and their records.
//!
//! The readers of the drill's times and of the nodes' reports are private, so `report::drill` and `sequence::rolling::record` test them.

use hatui_model::model::tools::run_mark::RunMark;
use hatui_test_harness::require_command;
use serde_json::Value;

use crate::{Home, RELEASE_0_6, RELEASE_0_7, RELEASE_0_8, RELEASE_0_9, RELEASE_0_10, released, shape};

#[test]
fn marks_of_the_releases_are_read_whole() {
    if !require_command(&["crm_mon", "--version"]) {
        return;
    }
    let home = Home::new("marks");
    for (release, name, state, fix) in [
        (RELEASE_0_6, "cib-killed-drill.xml", "is working on ha-node-1", "drill --abandon"),
        (RELEASE_0_6, "cib-stopped-rolling.xml", "has stopped at ha-node-2", "cluster rolling --resume"),
        (RELEASE_0_7, "cib-stopped-rolling.xml", "has stopped at ha-node-2", "cluster rolling --resume"),
        (RELEASE_0_8, "cib-stopped-rolling.xml", "has stopped at ha-node-1", "cluster rolling --resume"),
        (RELEASE_0_9, "cib-stopped-rolling.xml", "has stopped at ha-node-1", "cluster rolling --resume"),
        (RELEASE_0_10, "cib-rolling-turn.xml", "is working on ha-node-2", "cluster rolling --resume"),
        (RELEASE_0_10, "cib-stopped-rolling.xml", "has stopped at ha-node-1", "cluster rolling --resume"),
        (RELEASE_0_10, "cib-drill-link.xml", "is working on ha-node-1", "drill --abandon"),
        (RELEASE_0_10, "cib-drill-fencing.xml", "is working on ha-node-2", "drill --abandon"),
    ] {
        let cib = released(release, name);
        std::fs::write(home.0.join(name), &cib).unwrap();
        let status: Value =
            serde_json::from_slice(&home.hatui(&format!("status --json --from {name}")).stdout).unwrap();
        let findings = status["findings"].as_array().unwrap();
        let run = findings.iter().find(|finding| finding["rule"] == "run-in-progress").unwrap();
        assert!(run["words"].as_str().unwrap().contains(state) && run["help"].as_str().unwrap().contains(fix), "{run}");
        // The evidence is the mark as hatui would write it again.
        let mark = run["evidence"][0]["words"].as_str().unwrap().strip_prefix("hatui-run=").unwrap();
        assert!(cib.contains(&format!("name=\"hatui-run\" value=\"{mark}\"")), "{mark}");
    }
}

#[test]
fn turns_of_release_0_10_are_read_whole() {
    for (name, began, has_fencing, has_cut, failing) in [
        ("cib-rolling-turn.xml", 1_799_573_022, false, false, ""),
        ("cib-stopped-rolling.xml", 1_799_573_080, false, false, ""),
        ("cib-drill-link.xml", 1_799_573_407, false, true, ""),
        ("cib-drill-fencing.xml", 1_799_573_457, true, false, "pgsqld"),
    ] {
        let cib = released(RELEASE_0_10, name);
        let document = roxmltree::Document::parse(&cib).unwrap();
        let option = document.descendants().find(|node| node.attribute("name") == Some("hatui-run")).unwrap();
        let stored = option.attribute("value").unwrap();
        let mark = RunMark::parse(stored);
        assert_eq!(mark.to_string(), stored);
        let turn = mark.turn.unwrap();
        assert_eq!((turn.began.secs(), turn.has_fencing, turn.has_cut), (began, has_fencing, has_cut), "{name}");
        assert_eq!(turn.failing.iter().map(ToString::to_string).collect::<Vec<_>>().join(","), failing, "{name}");
    }
}

#[test]
fn bans_of_release_0_10_are_known_as_those_of_a_rebuild() {
    if !require_command(&["crm_mon", "--version"]) {
        return;
    }
    let home = Home::new("rebuild-bans");
    std::fs::write(home.0.join("cib.xml"), released(RELEASE_0_10, "cib-interrupted-rebuild.xml")).unwrap();
    let status: Value = serde_json::from_slice(&home.hatui("status --json --from cib.xml").stdout).unwrap();
    let findings = status["findings"].as_array().unwrap();
    for service in ["store-clone", "web"] {
        let id = format!("hatui-ban-until-rebuilt-{service}-on-ha-node-2");
        let is_about_ban =
            |finding: &&Value| finding["rule"] == "left-over" && finding["evidence"].to_string().contains(&id);
        let help = findings.iter().find(is_about_ban).and_then(|finding| finding["help"].as_str());
        // The fix of any other ban removes it.
        assert!(help.is_some_and(|help| help.contains("node rebuild ha-node-2")), "{id}: {status:#}");
    }
}

#[test]
fn temporary_stop_of_release_0_9_is_read_with_its_end() {
    if !require_command(&["crm_mon", "--version"]) {
        return;
    }
    let home = Home::new("temporary-stop");
    std::fs::write(home.0.join("cib.xml"), released(RELEASE_0_9, "cib-temporary-stop.xml")).unwrap();
    let status = String::from_utf8(home.hatui("status --full --from cib.xml").stdout).unwrap();
    assert!(status.contains("constraint remove hatui-ban-web") && status.contains("17:39:37"), "{status}");
}

/// A script reads the old and the new files of `records/` with the same keys.
#[test]
fn records_of_the_releases_have_the_version_and_the_keys_of_today() {
    let home = Home::new("records");
    for (release, name, version, arguments) in [
        (RELEASE_0_6, "2027-01-01T102104734Z-drill", "hatui_drill", "drill --json --dry-run --demo two-nodes"),
        (RELEASE_0_6, "2027-01-01T102252509Z-drill", "hatui_drill", "drill --json --dry-run --demo two-nodes"),
        (
            RELEASE_0_6,
            "2027-01-01T102351864Z-rolling",
            "hatui_rolling",
            "cluster rolling --json --dry-run --demo two-nodes -- true",
        ),
        (RELEASE_0_8, "2027-01-04T153955932Z-drill", "hatui_drill", "drill --json --dry-run --demo two-nodes"),
        (
            RELEASE_0_9,
            "2027-01-05T173843104Z-rolling",
            "hatui_rolling",
            "cluster rolling --json --dry-run --demo two-nodes -- true",
        ),
        (
            RELEASE_0_10,
            "2027-01-10T092330135Z-rolling",
            "hatui_rolling",
            "cluster rolling --json --dry-run --demo two-nodes -- true",
        ),
        (
            RELEASE_0_10,
            "2027-01-10T092543127Z-rolling",
            "hatui_rolling",
            "cluster rolling --json --dry-run --demo two-nodes -- true",
        ),
        (RELEASE_0_10, "2027-01-10T093007001Z-drill", "hatui_drill", "drill --json --dry-run --demo two-nodes"),
        (RELEASE_0_10, "2027-01-10T093057422Z-drill", "hatui_drill", "drill --json --dry-run --demo two-nodes"),
    ] {
        let stored: Value = serde_json::from_str(&released(release, &format!("records/{name}.json"))).unwrap();
        let today: Value = serde_json::from_slice(&home.hatui(arguments).stdout).unwrap();
        assert!(stored[version].is_u64() && stored[version] == today[version], "{name}");
        // A dry run leaves most values empty, so the manual stands in for the keys below the first level.
        let runs =
            [include_str!("../../docs/reference/json/drill.md"), include_str!("../../docs/reference/json/rolling.md")];
        let claims = [include_str!("../../docs/reference/claims.md")];
        for path in shape(&stored).iter().filter(|path| !path.is_empty() && !path.contains(' ')) {
            let keys: Vec<&str> = path.split(['.', '[', ']']).filter(|key| !key.is_empty()).collect();
            let manual: &[&str] = if path.starts_with(".claim.") { &claims } else { &runs };
            let is_documented =
                |page: &&str| ["`", "[]"].iter().any(|end| page.contains(&format!("{}{end}", keys.last().unwrap())));
            assert!(today.get(keys[0]).is_some() && manual.iter().any(is_documented), "{name}: {path}");
        }
    }
}
