use jiff::tz::TimeZone;

use super::story::IncidentKind;
use super::*;
use crate::model::NodeName;

fn berlin() -> TimeZone {
    TimeZone::posix("CET-1CEST,M3.5.0,M10.5.0/3").unwrap()
}

fn utc(text: &str) -> Stamp {
    period::stamp(format!("{text}Z").parse().unwrap()).unwrap()
}

/// The nodes a and b with the service db, which has run on a for long. b is the DC, and saves an input at each of these times.
fn history(inputs: &[&str], log: &str) -> History {
    let mut records = Records::default();
    for (number, at) in inputs.iter().enumerate() {
        let cib = format!(
            "<cib epoch='1' dc-uuid='2' execution-date='{}'><configuration><nodes><node id='1' uname='a'/><node id='2' uname='b'/></nodes>\
             <resources><primitive id='db'/></resources></configuration><status><node_state id='2' uname='b'/><node_state id='1' uname='a'>\
             <lrm><lrm_resources><lrm_resource id='db'><lrm_rsc_op operation='start' call-id='1' rc-code='0' op-status='0' interval='0' \
             last-rc-change='1700000000' exec-time='5'/></lrm_resource></lrm_resources></lrm></node_state></status></cib>",
            utc(at).secs()
        );
        records.add_cib(None, &format!("pe-input-{number}.bz2"), &cib, None);
    }
    for line in log.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let node = line.split(' ').find(|word| matches!(*word, "a" | "b")).unwrap();
        records.add_log_line(&NodeName::new(node), "log", line);
    }
    History::of(records, Period::default(), berlin())
}

fn assert_down(incident: &Incident, seconds: u64, within: u64) {
    let length = incident.downtimes[0].length().unwrap();
    let (least, most) = (length.least().as_secs(), length.most().as_secs());
    assert!((least..=most).contains(&seconds) && most - least <= within, "{length}: {incident:#?}");
}

#[test]
fn downtime_across_the_end_of_summer_time_is_right() {
    let history = history(
        &["2026-10-25T00:59:50", "2026-10-25T01:00:10"],
        "Oct 25 02:59:50.100 b pengine[1]: notice: Calculated transition 1, saving inputs in /x/pe-input-0.bz2
         Oct 25 02:59:50.500 a crmd[1]: notice: Result of stop operation for db on a: ok
         Oct 25 02:00:10.100 b pengine[1]: notice: Calculated transition 2, saving inputs in /x/pe-input-1.bz2
         Oct 25 02:00:10.500 b crmd[1]: notice: Result of start operation for db on b: ok",
    );
    let incident = &history.incidents[0];
    assert_down(incident, 20, 2);
    assert_eq!(history.moment(incident.began), "2026-10-25 02:59:50 CEST");
    assert_eq!(history.time(incident.ended(), incident.began), "2026-10-25 02:00:10 CET");
    assert_eq!(incident.cause.kind, IncidentKind::Unknown);
}

#[test]
fn another_zone_a_wrong_clock_and_a_new_year_change_no_downtime() {
    let history = history(
        &["2026-12-31T23:59:55", "2027-01-01T00:00:05"],
        "Dec 31 20:00:00.100 b corosync[1]: [TOTEM ] A new membership (1.2d) was formed.
         Jan  1 04:00:40.100 a corosync[1]: [TOTEM ] A new membership (1.2d) was formed.
         Dec 31 23:59:55.100 b pengine[1]: notice: Calculated transition 1, saving inputs in /x/pe-input-0.bz2
         Jan  1 08:00:35.500 a crmd[1]: notice: Result of stop operation for db on a: ok
         Jan  1 00:00:05.500 b crmd[1]: notice: Result of start operation for db on b: ok",
    );
    assert_down(&history.incidents[0], 10, 2);
    assert!(history.gaps.iter().any(|gap| gap.contains("clock of a is 40.0 s ahead")), "{:?}", history.gaps);
}

#[test]
fn a_loss_that_drbd_notices_first_is_one_incident_up_to_the_resync() {
    let log = "2026-05-01T01:00:01.1Z b kernel: drbd r0 a: conn( Connected -> NetworkFailure )
         2026-05-01T01:00:03.1Z b corosync[1]: [TOTEM ] A processor failed, forming new configuration: token timed out (3000ms), waiting
         2026-05-01T01:00:07.1Z b crmd[1]: notice: Node a state is now lost
         2026-05-01T01:00:09.1Z b stonith-ng[1]: notice: Operation 'reboot' targeting a by b for crmd.1@b: OK
         2026-05-01T01:00:12.1Z b crmd[1]: notice: Result of start operation for db on b: ok
         2026-05-01T01:03:00.1Z b crmd[1]: notice: Node a state is now member\n";
    for (last, kinds, redundancy) in [
        ("Resync done", &[IncidentKind::NodeLost][..], Redundancy::Back(utc("2026-05-01T01:09:00.1"))),
        (
            "Split-Brain detected but unresolved",
            &[IncidentKind::NodeLost, IncidentKind::SplitBrain],
            Redundancy::Unknown,
        ),
    ] {
        let history = history(
            &["2026-05-01T01:00:07"],
            &format!("{log}2026-05-01T01:09:00.1Z b kernel: drbd r0/0 drbd0 a: {last}"),
        );
        assert_eq!(history.incidents.iter().map(|incident| incident.cause.kind).collect::<Vec<_>>(), kinds);
        assert_eq!(history.incidents[0].redundancy, redundancy);
        assert_down(&history.incidents[0], 12, 14);
        assert!(history.gaps.iter().any(|gap| gap.contains("no records of a")), "{:?}", history.gaps);
    }
}

#[test]
fn a_power_loss_of_all_nodes_is_found_by_their_start() {
    let history = history(
        &["2026-05-01T01:00:00", "2026-05-01T03:00:30"],
        "2026-05-01T01:00:00.1Z a crmd[1]: notice: Result of monitor operation for db on a: ok
         2026-05-01T03:00:00.1Z a pacemakerd[1]: notice: Starting Pacemaker 2.1.5
         2026-05-01T03:00:30.1Z a crmd[1]: notice: Result of start operation for db on a: error (passwd=hunter2 at db://me:hunter2@host)
         2026-05-01T03:00:31.1Z b crmd[1]: notice: Result of start operation for db on b: ok",
    );
    let [incident] = &history.incidents[..] else { panic!("{:#?}", history.incidents) };
    assert_eq!(incident.cause.kind, IncidentKind::NodeLost);
    assert_down(incident, 3600, 7300);
    assert!(!format!("{incident:?}").contains("hunter2"));
}

#[test]
fn the_fencing_by_a_survivor_is_the_repair_and_not_the_cause() {
    let history = history(
        &["2026-05-01T01:00:00", "2026-05-01T03:00:30"],
        "2026-05-01T01:00:00.1Z a crmd[1]: notice: Result of monitor operation for db on a: ok
         2026-05-01T01:00:00.1Z b crmd[1]: notice: Result of probe operation for db on b: not running
         2026-05-01T03:00:00.1Z b pacemakerd[1]: notice: Starting Pacemaker 2.1.5
         2026-05-01T03:00:29.1Z b stonith-ng[1]: notice: Client stonith_admin.1 wants to fence (off) a using any device
         2026-05-01T03:00:30.1Z b stonith-ng[1]: notice: Operation 'off' targeting a by b for stonith_admin.1@b: OK
         2026-05-01T03:00:31.1Z b crmd[1]: notice: Result of start operation for db on b: ok",
    );
    let [incident] = &history.incidents[..] else { panic!("{:#?}", history.incidents) };
    assert_eq!(incident.cause.kind, IncidentKind::AllNodesLost);
    assert_down(incident, 3600, 7300);
}

#[test]
fn times_are_read_by_the_rules_of_the_zone() {
    let now = utc("2026-10-25T08:00:00");
    let read = |text| AskedTime::parse(text, now, &berlin()).ok()?.resolve(Nearest::Before(now), &berlin()).ok();
    for (text, meant) in [
        ("12h", "2026-10-24T20:00:00"),
        ("1 day ago", "2026-10-24T07:00:00"),
        ("22:00", "2026-10-24T20:00:00"),
        ("6:30:20", "2026-10-25T05:30:20"),
        ("6:30", "2026-10-25T05:30:00"),
        ("yesterday 18:00", "2026-10-24T16:00:00"),
        ("2026-10-25", "2026-10-24T22:00:00"),
        ("2026-10-25 02:30+01:00", "2026-10-25T01:30:00"),
        ("@86400", "1970-01-02T00:00:00"),
    ] {
        assert_eq!(read(text), Some(utc(meant)), "{text}");
    }
    assert_eq!(["", "12", "25:00", "last night", "1969-01-01"].map(read), [None; 5]);
}

#[test]
fn the_secret_in_a_reason_is_hidden() {
    for (reason, shown) in [
        ("mysql -phunter2", "mysql -p****"),
        ("Password: hunter2", "Password: ****"),
        ("wrong password", "wrong password"),
    ] {
        let line =
            format!("Oct 25 12:00:01.500 a crmd[1]: notice: Result of monitor operation for db on a: error ({reason})");
        let history = history(&["2026-10-25T11:00:00"], &line);
        assert_eq!(history.incidents[0].cause.text(), format!("the monitor of db failed on a: error ({shown})"));
    }
}

/// db moves to the DC b, which then dies with all its records.
#[test]
fn last_start_on_a_dead_dc_belongs_to_a_move_only_if_it_follows_at_once() {
    let stopped = utc("2026-10-20T10:00:00").secs();
    for (pause, is_in_story) in [(2, true), (60, false)] {
        let cib = format!(
            "<cib epoch='1' dc-uuid='1' execution-date='{}'><configuration><nodes><node id='1' uname='a'/><node id='2' uname='b'/></nodes>\
             <resources><primitive id='db'/></resources></configuration><status><node_state id='1' uname='a'/><node_state id='2' uname='b'>\
             <lrm><lrm_resources><lrm_resource id='db'><lrm_rsc_op operation='start' call-id='9' rc-code='0' op-status='0' interval='0' \
             last-rc-change='{}' exec-time='5'/></lrm_resource></lrm_resources></lrm></node_state></status></cib>",
            stopped + 100,
            stopped + pause
        );
        let mut records = Records::default();
        records.add_cib(None, "pe-input-0.bz2", &cib, None);
        let stop = "2026-10-20T10:00:00.100+00:00 a crmd[1]: notice: Result of stop operation for db on a: ok";
        records.add_log_line(&NodeName::new("a"), "log", stop);
        let history = History::of(records, Period::default(), berlin());
        let story = &history.incidents[0].story;
        assert_eq!(story.iter().any(|sentence| sentence.text.contains("started on b")), is_in_story, "{story:#?}");
    }
}

/// a runs db and loses b and c, which has no log. `on_a`: what a logs then.
fn cut_off(on_a: &str) -> History {
    let mut records = Records::default();
    let log = format!(
        "00:04 a corosync[1]:   [TOTEM ] A processor failed, forming new configuration.
         00:04 b corosync[1]:   [TOTEM ] A processor failed, forming new configuration.
         00:08 a pacemaker-controld[2]:  notice: Node b state is now lost
         00:08 a pacemaker-controld[2]:  notice: Node c state is now lost
         00:08 b pacemaker-controld[2]:  notice: Node a state is now lost
         00:09 b pacemaker-schedulerd[3]:  notice: Actions: Move       db     ( a -> b )
         00:09 b pacemaker-schedulerd[3]:  warning: Calculated transition 7 (with warnings), saving inputs in /x/pe-warn-1.bz2
         {on_a}
         00:29 b pacemaker-controld[2]:  notice: Peer a was terminated (reboot) by b on behalf of pacemaker-controld.2: OK
         00:30 b pacemaker-controld[2]:  notice: Result of start operation for db on b: ok"
    );
    for (time, rest) in log.lines().filter_map(|line| line.trim().split_once(' ')) {
        let node = NodeName::new(rest.split(' ').next().unwrap());
        records.add_log_line(&node, "log", &format!("2026-05-04T12:{time}+00:00 {rest}"));
    }
    History::of(records, Period::default(), TimeZone::UTC)
}

#[test]
fn service_that_a_cut_off_node_stops_is_down_from_that_stop() {
    let history = cut_off("00:10 a pacemaker-controld[2]:  notice: Result of stop operation for db on a: ok");
    let downtime = &history.incidents[0].downtimes[0];
    assert!((19..=21).contains(&downtime.likeliest().unwrap().as_secs()), "{}", downtime.summary());
    assert!(downtime.least().as_secs() >= 16, "nothing starts before the fencing: {}", downtime.summary());
}

#[test]
fn total_has_the_figure_of_an_outage_that_begins_before_the_first_record() {
    let history = cut_off("");
    let downtime = &history.incidents[0].downtimes[0];
    assert!(downtime.span().from < history.since, "{downtime:?}");
    assert_eq!(Some(history.services[0].down), downtime.likeliest());
}

#[test]
fn failed_stop_that_turns_a_shutdown_into_a_fencing_is_in_the_cause() {
    let history = history(
        &["2026-05-04T12:00:00"],
        "2026-05-04T12:00:05Z a pacemakerd[1]: notice: Shutting down Pacemaker
         2026-05-04T12:00:06Z a pacemaker-controld[2]: notice: Requesting local execution of stop operation for db on a
         2026-05-04T12:00:46Z a pacemaker-controld[2]: error: Result of stop operation for db on a: Timed Out after 40s
         2026-05-04T12:00:50Z b pacemaker-controld[2]: notice: Peer a was terminated (reboot) by b on behalf of pacemaker-controld.2: OK
         2026-05-04T12:00:52Z b pacemaker-controld[2]: notice: Result of start operation for db on b: ok",
    );
    let causes: Vec<_> = history.incidents.iter().map(|incident| incident.cause.text()).collect();
    assert_eq!(causes, ["Pacemaker on a was asked to stop; a was fenced, because db failed to stop"]);
}

fn quotes(incident: &Incident) -> Vec<String> {
    incident.cause.quotes.iter().map(|quote| quote.line.quote()).collect()
}

#[test]
fn failed_start_is_quoted_without_what_a_good_one_writes() {
    let history = history(
        &["2026-05-04T12:00:00"],
        "2026-05-04T12:00:05Z a pacemaker-controld[2]: notice: Requesting local execution of start operation for db on a
         2026-05-04T12:00:06Z a pgsql(db)[5]: WARNING: each start says this
         2026-05-04T12:00:06Z a pgsql(db)[5]: INFO: port 5432 is taken
         2026-05-04T12:00:07Z a pacemaker-controld[2]: notice: Result of start operation for db on a: error
         2026-05-04T12:00:08Z b pacemaker-controld[2]: notice: Requesting local execution of start operation for db on b
         2026-05-04T12:00:09Z b pgsql(db)[5]: WARNING: each start says this
         2026-05-04T12:00:09Z b pacemaker-controld[2]: notice: Result of start operation for db on b: ok",
    );
    assert_eq!(quotes(&history.incidents[0]), ["pgsql(db): port 5432 is taken"]);
}

#[test]
fn pacemaker_that_ends_during_an_operation_was_not_asked_to() {
    let history = history(
        &["2026-05-04T12:00:00"],
        "2026-05-04T12:00:05Z a pacemaker-controld[2]: notice: Requesting local execution of stop operation for db on a
         2026-05-04T12:00:06Z a Filesystem(db)[5]: INFO: sending signal TERM to: pacemakerd
         2026-05-04T12:00:06Z a pacemakerd[1]: notice: Shutting down Pacemaker",
    );
    assert_eq!(history.incidents[0].cause.text(), "Pacemaker on a ended during the stop of db");
    assert_eq!(quotes(&history.incidents[0]), ["Filesystem(db): sending signal TERM to: pacemakerd"]);
}

#[test]
fn failed_fencing_is_in_the_cause_with_the_words_of_its_agent() {
    let history = history(
        &[],
        "2026-05-04T12:00:05Z b pacemaker-fenced[2]: notice: Client stonith_admin.4 wants to fence (reboot) a using any device
         2026-05-04T12:00:06Z b pacemaker-fenced[2]: warning: fence_x[7] stderr: [ no such plug ]
         2026-05-04T12:00:06Z b pacemaker-fenced[2]: error: Operation 'reboot' [7] targeting a using pdu returned 1
         2026-05-04T12:00:06Z b pacemaker-fenced[2]: error: Operation 'reboot' targeting a by b for stonith_admin.4@b: Error occurred",
    );
    let incident = &history.incidents[0];
    assert_eq!(incident.cause.text(), "stonith_admin on b asked to fence a; the fencing of a failed: Error occurred");
    assert_eq!(quotes(incident), ["fence_x: no such plug"]);
}

#[test]
fn split_with_nodes_without_logs_is_one_incident() {
    let history = history(
        &[],
        "2026-05-04T12:00:05Z a pacemaker-controld[2]: notice: Node d state is now lost
         2026-05-04T12:00:05Z a pacemaker-controld[2]: notice: Node b state is now lost
         2026-05-04T12:00:05Z b pacemaker-controld[2]: notice: Node a state is now lost
         2026-05-04T12:00:05Z b pacemaker-controld[2]: notice: Node c state is now lost",
    );
    let kinds: Vec<_> = history.incidents.iter().map(|incident| incident.cause.kind).collect();
    assert_eq!(kinds, [IncidentKind::ClusterSplit]);
}

#[test]
fn monitor_that_ends_with_an_error_is_read_in_the_wording_of_old_versions() {
    let history = history(
        &[],
        "2026-05-04T12:00:05Z a crmd[2]: error: process_lrm_event: Operation db_monitor_60000 (node=a, call=9, status=4) Error
         2026-05-04T12:00:06Z a crmd[2]: notice: process_lrm_event: Operation db_stop_0: ok (node=a, call=11, rc=0)",
    );
    assert_eq!(history.incidents[0].cause.text(), "the monitor of db failed on a: Error");
}

/// a was the DC between two inputs of b, and its records are missing. An input has only the last start of a resource.
#[test]
fn start_by_another_dc_can_hide_an_earlier_one() {
    let operation = |task: &str, call: u32, key: &str, at: &str| {
        format!(
            "<lrm><lrm_resources><lrm_resource id='db'><lrm_rsc_op operation='{task}' call-id='{call}' rc-code='0' op-status='0' \
             interval='0' transition-key='{key}' last-rc-change='{}' exec-time='5'/></lrm_resource></lrm_resources></lrm>",
            utc(at).secs()
        )
    };
    for (last_start, least) in [("4:20:0:of-a", 0), ("4:11:0:of-a", 97)] {
        let mut records = Records::default();
        let inputs = [
            ("2026-05-04T12:00:00", String::new(), operation("start", 1, "1:1:0:of-b", "2026-05-04T11:00:00")),
            (
                "2026-05-04T12:03:00",
                operation("start", 9, last_start, "2026-05-04T12:02:40"),
                operation("stop", 2, "3:11:0:of-a", "2026-05-04T12:01:00"),
            ),
        ];
        for (number, (at, on_a, on_b)) in inputs.iter().enumerate() {
            let cib = format!(
                "<cib epoch='1' dc-uuid='2' execution-date='{}'><configuration><nodes><node id='1' uname='a'/><node id='2' uname='b'/></nodes>\
                 <resources><primitive id='db'/></resources></configuration><status><node_state id='2' uname='b'>{on_b}</node_state>\
                 <node_state id='1' uname='a'>{on_a}</node_state></status></cib>",
                utc(at).secs()
            );
            records.add_cib(None, &format!("pe-input-{number}.bz2"), &cib, None);
        }
        for line in [
            "2026-05-04T12:00:00.1Z b pengine[1]: notice: Calculated transition 2, saving inputs in /x/pe-input-0.bz2",
            "2026-05-04T12:00:00.2Z b crmd[1]: notice: Initiating monitor operation db_monitor_10000 locally on b",
            "2026-05-04T12:01:00.5Z b crmd[1]: notice: Result of stop operation for db on b: ok",
            "2026-05-04T12:03:00.1Z b pengine[1]: notice: Calculated transition 3, saving inputs in /x/pe-input-1.bz2",
        ] {
            records.add_log_line(&NodeName::new("b"), "log", line);
        }
        let history = History::of(records, Period::default(), berlin());
        let downtime = history.incidents.iter().flat_map(|incident| &incident.downtimes).next().unwrap();
        assert!(downtime.least().as_secs().abs_diff(least) <= 2, "{last_start}: {}", downtime.summary());
        assert!(downtime.most().unwrap().as_secs() >= 100, "{last_start}: {}", downtime.summary());
    }
}

#[test]
fn request_to_stop_corosync_counts_only_for_its_node() {
    for (id, certainty) in [(1, CauseCertainty::Certain), (3, CauseCertainty::Inferred)] {
        let log = format!(
            "2026-10-24T03:00:00+00:00 b corosync[1]: [CFG   ] Node {id} was shut down by sysadmin
             2026-10-24T03:00:01+00:00 b corosync[1]: [TOTEM ] A new membership (2.2d) was formed. Members left: 1
             2026-10-24T03:00:01+00:00 b pacemaker-controld[1]: notice: Node a state is now lost"
        );
        let history = history(&[], &log);
        assert_eq!(history.incidents[0].cause.certainty, certainty, "{:#?}", history.incidents);
    }
}

#[test]
fn warnings_beyond_the_listed_ones_are_counted() {
    let line =
        |number| format!("2026-10-24T03:00:00+00:00 b pacemaker-attrd[1]: warning: No value for name{number}x\n");
    let history = history(&[], &(0..500).map(line).collect::<String>());
    assert_eq!((history.warnings.len(), history.warning_count()), (201, 500));
}

#[test]
fn rounds_of_a_fencing_loop_are_one_open_incident() {
    let round = |minute: u32| {
        format!(
            "2026-10-24T03:{minute}:00+00:00 a pacemaker-controld[1]: notice: Result of stop operation for db on a: error
             2026-10-24T03:{minute}:01+00:00 b pacemaker-schedulerd[1]: warning: Cluster node a will be fenced: db failed there
             2026-10-24T03:{minute}:05+00:00 b pacemaker-controld[1]: notice: Peer a was terminated (reboot) by b on behalf of pacemaker-controld.1: OK
             2026-10-24T03:{minute}:07+00:00 b pacemaker-controld[1]: notice: Result of start operation for db on b: ok
             2026-10-24T03:{minute}:50+00:00 b pacemaker-controld[1]: notice: Node a state is now member
             "
        )
    };
    let history = history(&["2026-10-24T03:00:00"], &[10, 15, 20, 50].map(round).concat());
    let past = history.past_incidents().all;
    assert_eq!((history.incidents.len(), past.len()), (4, 2), "{past:#?}");
    assert_eq!((past[0].fenced.len(), past[0].failures[0].ended.secs()), (3, utc("2026-10-24T03:10:00").secs()));
}

#[test]
fn failed_stop_does_not_inherit_the_reason_of_its_monitor() {
    let log = "2026-10-24T03:10:00+00:00 a pacemaker-execd[1]: info: db_monitor_3000[9] error output [ ocf-exit-reason:queue is stuck ]
         2026-10-24T03:10:00+00:00 a pacemaker-controld[1]: notice: Result of monitor operation for db on a: error (queue is stuck)
         2026-10-24T03:10:00+00:00 a pacemaker-controld[1]: notice: db_monitor_3000@a output [ ocf-exit-reason:queue is stuck ]
         2026-10-24T03:10:00+00:00 a pacemaker-controld[1]: notice: Result of stop operation for db on a: error
         ";
    let past = history(&["2026-10-24T03:00:00"], log).past_incidents().all;
    let has_reason: Vec<bool> = past[0].failures.iter().map(|past| past.description.contains("stuck")).collect();
    assert_eq!(has_reason, [true, false], "{past:#?}");
}
