//! The page and its keys, with prepared answers.

use hatui_app::app::event::Event;
use hatui_app::app::pages::page;
use hatui_app::app::screen::Overlay;
use hatui_app::app::{App, Subject};
use hatui_app::session::ClusterEvent;
use hatui_app::session::effect::{Effect, NodeJob};
use hatui_app::text::Key;
use hatui_base::wire::{Exit, RunId};

use crate::support::situations::named;

const NONCE: &str = "0123456789abcdef";

const SCORES: &str = "<pacemaker-result api-version=\"2.25\"><allocations>\
    <node_weight function=\"pcmk__primitive_assign\" node=\"ha-node-1\" score=\"100\" id=\"web-fs\"/>\
    <node_weight function=\"pcmk__primitive_assign\" node=\"ha-node-2\" score=\"0\" id=\"web-fs\"/>\
    </allocations><actions/><status code=\"0\" message=\"OK\"/></pacemaker-result>";

const SETTINGS: &str = "<pacemaker-result api-version=\"2.25\"><reason running=\"true\"><check id=\"web\" unmanaged=\"true\"/>\
    </reason><status code=\"0\" message=\"OK\"/></pacemaker-result>";

fn frame(head: &str, payload: &str) -> String {
    format!("@hatui {NONCE} {head} bytes={}\n{payload}\n", payload.len())
}

/// The two queries on the node: the preview program and `crm_resource --why`.
fn runs(effects: &[Effect]) -> (RunId, RunId) {
    let [
        Effect::Run { run: preview, job: NodeJob::Preview { args, .. }, .. },
        Effect::Run { run: tool, job: NodeJob::Ask(argv), .. },
    ] = effects
    else {
        panic!("{effects:?}");
    };
    assert_eq!(args[..], ["graph", "plan", "1", "--show-scores"]);
    assert!(argv.as_slice().contains(&"--why".to_owned()), "{argv}");
    (*preview, *tool)
}

fn finish_run(app: &mut App, run: RunId, stdout: String) {
    let event = ClusterEvent::Ran {
        run,
        exit: Exit::Code(0),
        stdout: stdout.into_bytes(),
        stderr: Vec::new(),
        nonce: Some(NONCE.to_owned()),
    };
    let now = app.session.now();
    app.handle(event, now);
}

fn press(app: &mut App, keys: &str) -> Vec<Effect> {
    let now = app.session.now();
    let mut effects = Vec::new();
    for key in keys.chars() {
        let key = if key == '\n' { Key::Enter } else { Key::Char(key) };
        effects = app.handle(Event::ScriptedKey(key), now);
    }
    effects
}

fn page_text(app: &App) -> String {
    let overlay = app.screen().overlays.last().expect("a page");
    let lines = page(app, overlay, 100).expect("a page").lines;
    lines.iter().map(|line| line.text() + "\n").collect()
}

#[test]
fn why_command_queries_node_and_shows_answer() {
    let mut app = named("two nodes with DRBD 9, healthy").app();
    let effects = press(&mut app, ":why web\n");
    assert!(matches!(app.screen().overlays.last(), Some(Overlay::Why { .. })));
    let (preview, tool) = runs(&effects);
    assert!(page_text(&app).contains("refreshing"), "{}", page_text(&app));
    let frames = [
        format!("@hatui {NONCE} hello v=1 node=ha-node-1\n"),
        frame("cib rc=0", "<cib admin_epoch=\"0\" epoch=\"12\" num_updates=\"30\"/>"),
        frame("plan n=1 how=run rc=0", SCORES),
        format!("@hatui {NONCE} bye why=done\n"),
    ];
    finish_run(&mut app, preview, frames.concat());
    finish_run(&mut app, tool, SETTINGS.to_owned());
    let text = page_text(&app);
    for expected in ["ha-node-1  Started", "could run here", "ha-node-1 is preferred: score 100", "web is unmanaged"] {
        assert!(text.contains(expected), "{expected} is not in\n{text}");
    }
    assert!(!text.contains("refreshing") && !text.contains("no scores"), "{text}");
    // `r` refreshes the page; a second `r` starts no further query.
    runs(&press(&mut app, "r"));
    assert_eq!(press(&mut app, "r"), []);
}

#[test]
fn why_key_explains_selected_resource() {
    let mut app = named("two nodes with DRBD 9, healthy").app();
    assert!(press(&mut app, "1w").is_empty());
    let page = hatui_app::app::pages::page(&app, app.screen().overlays.last().unwrap(), 100).unwrap();
    assert!(page.lines[0].text().starts_with("No finding needs an action on "), "{:?}", page.lines);
    press(&mut app, "q2");
    let Some(Subject::Resource(selected)) = app.selected() else { panic!("{:?}", app.selected()) };
    runs(&press(&mut app, "w"));
    assert_eq!(app.session.explanation().expect("a question").resource, selected.id);
    press(&mut app, ":why nothing\n");
    assert_eq!(app.screen().notice.as_deref(), Some("no such node or resource: nothing"));
}
