//! Logs, parameters and DRBD options: the pages, missing permissions, and secrets.

use std::time::Duration;

use crate::support::key_session::Session;
use crate::support::paint::{painted, screen_text};
use crate::support::situations::named;
use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::app::pages::page;
use hatui_app::app::screen::Overlay;
use hatui_app::session::ClusterEvent;
use hatui_app::session::effect::{Effect, NodeJob};
use hatui_app::text::{Key, Line, Page, Tone};
use hatui_base::wire::{Argv, Exit, RunId};
use hatui_model::model::ResourceId;
use hatui_ui::ui::{Appearance, Symbols, Theme};

const HEALTHY: &str = "two nodes with DRBD 9, healthy";
const NONCE: &str = "0123456789abcdef";

/// The output of the program on a real node while its peer was fenced.
const REAL: &str = include_str!("../../parsers/fixtures/logs-debian-12/hatui-logs.txt");

fn keys(text: &str) -> Vec<Key> {
    text.chars().map(|key| if key == '\n' { Key::Enter } else { Key::Char(key) }).collect()
}

fn press(app: &mut App, text: &str) -> Vec<Effect> {
    let now = app.session.now();
    let mut effects = Vec::new();
    for key in keys(text) {
        effects = app.handle(Event::ScriptedKey(key), now);
    }
    effects
}

/// The nodes whose logs are requested.
fn log_requests(effects: &[Effect]) -> Vec<(String, RunId)> {
    let logs = effects.iter().filter_map(|effect| match effect {
        Effect::Run { run, node, job: NodeJob::Logs, for_action: false, .. } => Some((node.to_string(), *run)),
        _ => None,
    });
    logs.collect()
}

fn answer(app: &mut App, run: RunId, exit: Exit, stdout: &str) {
    let nonce = Some(NONCE.to_owned());
    let event = ClusterEvent::Ran { run, exit, stdout: stdout.as_bytes().to_vec(), stderr: Vec::new(), nonce };
    let now = app.session.now();
    app.handle(event, now);
}

fn top_page(app: &App) -> Page {
    page(app, app.screen().overlays.last().expect("a page"), 400).expect("a page")
}

fn page_text(app: &App) -> String {
    top_page(app).lines.iter().map(|line| line.text() + "\n").collect()
}

/// The output of the program for entries of the journal: seconds, program and message.
fn journal(entries: &[(u64, &str, &str)]) -> String {
    let entry = |(at, program, text): &(u64, &str, &str)| {
        format!("__REALTIME_TIMESTAMP={at}000000\nSYSLOG_IDENTIFIER={program}\nPRIORITY=5\nMESSAGE={text}\n\n")
    };
    let entries: String = entries.iter().map(entry).collect();
    format!(
        "@hatui {NONCE} hello v=1 now=1 zone=+0000 up=1\n@hatui {NONCE} part of=pacemaker how=journal\n{entries}@hatui {NONCE} bye\n"
    )
}

#[test]
fn the_logs_of_a_node_are_merged_by_time_and_errors_are_coloured() {
    let mut app = named(HEALTHY).app();
    let runs = log_requests(&press(&mut app, "L"));
    let [(node, run)] = runs.as_slice() else { panic!("{runs:?}") };
    assert_eq!(node, "ha-node-1");
    answer(&mut app, *run, Exit::Code(0), REAL);
    let text = page_text(&app);
    let order = [
        "corosync: [KNET ] link: host: 2 link: 1 is down",
        "kernel: error: drbd store: PingAck did not arrive in time.",
        "pacemaker-schedulerd: warning: Scheduling node node-2 for fencing",
        "pacemaker-fenced: error: pcmk_delay_base: empty value in mapping",
    ];
    let positions: Vec<usize> = order.iter().map(|entry| text.find(entry).expect(entry)).collect();
    assert!(positions.is_sorted(), "{positions:?}\n{text}");
    assert!(!text.contains("best link") && !text.contains("reading"), "{text}");
    let bad = |line: &Line| line.0.iter().any(|(tone, _)| *tone == Tone::Bad);
    assert!(top_page(&app).lines.iter().all(|line| bad(line) == line.text().contains(": error: ")), "{text}");
    // The page opens at its end, where the newest line is; `k` scrolls up by one line.
    press(&mut app, "k");
    let Some(Overlay::Logs { scroll }) = app.screen().overlays.last().cloned() else { panic!("{:?}", app.screen()) };
    press(&mut app, "kj");
    assert_eq!(app.screen().overlays.last(), Some(&Overlay::Logs { scroll }));
    press(&mut app, "j");
    assert_eq!(app.screen().overlays.last(), Some(&Overlay::Logs { scroll: usize::MAX }));
    press(&mut app, "/pcmk_delay\n");
    assert_eq!(page_text(&app).lines().count(), 3, "{}", page_text(&app));
    // Read again, once for a repeated key; the earlier lines stay until the answer arrives.
    assert_eq!([log_requests(&press(&mut app, "L")).len(), log_requests(&press(&mut app, "r")).len()], [1, 0]);
    assert!(page_text(&app).contains("pcmk_delay_base"), "{}", page_text(&app));
}

#[test]
fn the_logs_about_a_resource_come_from_all_nodes() {
    let mut app = named(HEALTHY).app();
    let runs = log_requests(&press(&mut app, ":logs web\n"));
    let [(_, first), (second_node, second)] = runs.as_slice() else { panic!("{runs:?}") };
    let lines = [
        (10, "pacemaker-controld", " notice: Result of start operation for web-ip on ha-node-1: ok"),
        (11, "pacemaker-controld", " notice: Result of start operation for website on ha-node-1: ok"),
        (12, "Filesystem(web-fs)", "ERROR: Couldn't mount"),
    ];
    answer(&mut app, *first, Exit::Code(0), &journal(&lines));
    answer(&mut app, *second, Exit::NotStarted("not connected".into()), "");
    let text = page_text(&app);
    assert!(text.contains("for web-ip on") && text.contains("Filesystem(web-fs): error: Couldn't mount"), "{text}");
    assert!(!text.contains("website"), "{text}");
    assert!(text.contains(&format!("{second_node}: not started: not connected")), "{text}");
    // DRBD names its own resource or the device.
    let runs = log_requests(&press(&mut app, "3L"));
    let lines = [
        (10, "kernel", "drbd store: Connection closed"),
        (11, "kernel", "block drbd0: disk( Failed )"),
        (12, "x", "y"),
    ];
    answer(&mut app, runs[0].1, Exit::Code(0), &journal(&lines));
    let text = page_text(&app);
    assert!(text.contains("Connection closed") && text.contains("disk( Failed )") && !text.contains("x: y"), "{text}");
}

#[test]
fn lines_of_a_node_stay_when_it_no_longer_answers() {
    let mut app = named(HEALTHY).app();
    let runs = log_requests(&press(&mut app, "L"));
    answer(&mut app, runs[0].1, Exit::Code(0), &journal(&[(10, "kernel", "drbd store: last words")]));
    let runs = log_requests(&press(&mut app, "r"));
    answer(&mut app, runs[0].1, Exit::NotStarted("not connected".into()), "");
    let text = page_text(&app);
    assert!(text.contains("last words") && text.contains("not connected"), "{text}");
}

/// How often a node is asked for its logs in half a minute.
async fn readings_in_half_a_minute(session: &mut Session) -> usize {
    let logs = NodeJob::Logs.to_string();
    let count = |app: &App| app.session.commands().filter(|(_, line)| line.description.as_str() == logs).count();
    let (before, end) = (count(&session.app), session.app.session.now() + Duration::from_secs(30));
    session.until("half a minute", Duration::from_mins(1), |app| app.session.now() >= end).await;
    count(&session.app) - before
}

#[tokio::test(start_paused = true)]
async fn the_page_follows_new_lines_while_its_end_is_shown() {
    let (session, minute) = (&mut Session::start("two-nodes").await, Duration::from_mins(1));
    session.handle(Event::Resize { columns: 80, rows: 16 });
    session.press(&keys(":logs ha-node-1\n"));
    session.until("the logs", minute, |app| app.session.logs().is_some_and(|logs| logs.answered)).await;
    let stop = "stop operation for web-app";
    assert!(!page_text(&session.app).contains(stop));
    let arguments = "-r web-app --meta -p target-role -v Stopped".split(' ');
    session.run_on_first_node(arguments.fold(Argv::new("crm_resource"), Argv::arg));
    session.until("the work", minute, |app| top_page(app).title.ends_with(", waiting for the cluster")).await;
    session.until("the new line", minute, |app| page_text(app).contains(stop)).await;
    assert!(top_page(&session.app).title.ends_with(", following"));

    for (pressed, follows) in [("", true), ("k", false), ("G", true), ("P", false), ("P", true), ("q", false)] {
        session.press(&keys(pressed));
        let readings = readings_in_half_a_minute(session).await;
        assert!(if follows { (4..=7).contains(&readings) } else { readings == 0 }, "after {pressed:?}: {readings}");
    }
}

#[test]
fn a_missing_permission_to_read_a_log_is_shown() {
    let mut app = named(HEALTHY).app();
    let runs = log_requests(&press(&mut app, "L"));
    let denied =
        format!("@hatui {NONCE} hello v=1\n@hatui {NONCE} denied of=pacemaker\n@hatui {NONCE} denied of=kernel\n");
    answer(&mut app, runs[0].1, Exit::Code(0), &denied);
    let text = page_text(&app);
    assert!(text.contains("no permission to read the log of pacemaker, kernel"), "{text}");
    assert!(text.contains("group systemd-journal"), "{text}");
}

#[tokio::test(start_paused = true)]
async fn details_have_the_parameters_without_secrets_and_the_simulated_nodes_have_logs() {
    let mut session = Session::start("two-nodes").await;
    let minute = Duration::from_mins(1);
    session.press(&keys(":show web\n"));
    session.until("parameters", minute, |app| page_text(app).contains("Parameters of web-ip")).await;
    let text = page_text(&session.app);
    assert!(text.contains("10.10.0.100") && text.contains("/srv/store"), "{text}");
    session.press(&keys(":show fence-ha-node-1\n"));
    session.until("parameters of another", minute, |app| page_text(app).contains("10.10.0.1")).await;
    let text = page_text(&session.app);
    let password = text.lines().find(|line| line.trim_start().starts_with("password")).expect("its name");
    assert!(password.ends_with("(hidden)"), "{password}");
    session.press(&keys(":logs web-ip\n"));
    session.until("logs", minute, |app| page_text(app).contains("operation for web-ip on ha-node-1: ok")).await;
}

#[tokio::test(start_paused = true)]
async fn the_list_of_resources_shows_their_addresses() {
    const APPEARANCE: Appearance = Appearance { theme: Theme::NoColor, symbols: Symbols::Ascii, clock: 0 };
    let mut session = Session::start("two-nodes").await;
    let (ip, minute) = (ResourceId::new("web-ip"), Duration::from_mins(1));
    let query_count =
        |app: &App| app.session.commands().filter(|(_, line)| line.description.contains("--xpath")).count();
    session.handle(ClusterEvent::Tick);
    assert_eq!(query_count(&session.app), 0, "no terminal, no list");
    painted(&mut session.app, APPEARANCE, 200, 60);
    session.until("the address", minute, |app| app.session.address_of(&ip).is_some()).await;
    let screen = screen_text(&painted(&mut session.app, APPEARANCE, 200, 60));
    assert!(screen.lines().any(|line| line.contains("web-ip") && line.contains("10.10.0.100")), "{screen}");
    let later = session.app.session.now() + minute / 2;
    session.until("half a minute", minute, |app| app.session.now() >= later).await;
    assert_eq!(query_count(&session.app), 1, "the configuration did not change");
}

#[test]
fn active_drbd_options_are_compared_with_file() {
    const FILE: &str = r#"resource store { disk /dev/vdb; net { shared-secret "hunter2"; verify-alg crc32c; } }"#;
    const ACTIVE: &str = r#"resource "store" {
        _this_host { volume 0 { disk "/dev/vdb"; } }
        connection {
            net { shared-secret "hunter2"; verify-alg "crc32c"; _name "peer"; }
            volume 0 { disk { resync-rate 307200k; } }
        }
    }"#;
    let mut app = named(HEALTHY).app();
    press(&mut app, "3\n");
    let now = app.session.now();
    let effects = app.handle(ClusterEvent::Tick, now);
    let queries = effects.into_iter().filter_map(|effect| match effect {
        Effect::Run { run, node, job: NodeJob::Ask(argv), .. } => Some((run, node, argv.to_string())),
        _ => None,
    });
    let queries: Vec<_> = queries.collect();
    assert_eq!(queries.len(), 6, "{queries:?}");
    for (run, node, command) in queries {
        if node.as_str() == "ha-node-2" {
            answer(&mut app, run, Exit::Code(20), "");
        } else {
            answer(&mut app, run, Exit::Code(0), if command.contains("drbdadm") { FILE } else { ACTIVE });
        }
    }
    let text = page_text(&app);
    let command: Vec<String> = text.lines().map(|line| line.split_whitespace().collect::<Vec<_>>().join(" ")).collect();
    for row in ["▲ resync-rate not set 300M", "verify-alg crc32c crc32c", "disk /dev/vdb /dev/vdb"] {
        assert!(command.iter().any(|line| line == row), "no `{row}`: {text}");
    }
    assert!(text.contains("ha-node-2: unknown: ") && text.contains("fix: apply the file:"), "{text}");
    assert!(!text.contains("hunter2") && !text.contains("shared-secret"), "{text}");
}

#[tokio::test(start_paused = true)]
async fn replication_details_have_the_configuration_without_secrets() {
    let mut session = Session::start("two-nodes").await;
    session.press(&keys("3\n"));
    session.until("configuration", Duration::from_mins(1), |app| page_text(app).contains("cram-hmac-alg")).await;
    let text = page_text(&session.app);
    assert!(text.contains("Configuration:") && text.contains("resource-and-stonith"), "{text}");
    assert!(!text.contains("shared-secret") && !text.contains("known to the nodes"), "{text}");
}
