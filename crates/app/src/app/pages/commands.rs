//! The log of commands that hatui ran, newest first.

use std::collections::BTreeSet;

use crate::app::App;
use crate::model::Contact;
use crate::model::units::count;
use crate::text::clock::{span, time};
use crate::text::{Line, Page, PageBuilder, PageContext, Tone};

/// The page of the command log.
pub(super) fn page(app: &App, context: &PageContext<'_>, width: usize) -> Page {
    let mut page = PageBuilder::new(width);
    let mut number = 0_usize;
    let mut newer = BTreeSet::new();
    for (at, line) in app.session.commands() {
        // A node runs one feed of each kind, and a feed ends with its connection.
        let restarted = !newer.insert((&line.node, &line.description));
        let contact = app.cluster().views().get(&line.node).map(|view| &view.contact.value);
        let disconnected = contact.is_some_and(|contact| matches!(contact, Contact::Lost { .. } | Contact::Refused(_)));
        let (tone, ended) = match &line.ended {
            None if restarted => (Tone::Dim, "ended: restarted".to_owned()),
            None if disconnected => (Tone::Dim, "ended: connection lost".to_owned()),
            None => (Tone::Accent, format!("running for {}", span(app.session.now().since(*at)))),
            Some((exit, took)) if exit.success() => (Tone::Good, format!("{exit} after {}", span(*took))),
            Some((exit, took)) => (Tone::Bad, format!("{exit} after {}", span(*took))),
        };
        if !context.matches(&format!("{} {} ({ended})", line.node, line.description)) {
            continue;
        }
        number += 1;
        let start = Line::of(Tone::Dim, format!("{} ", time(*at, app.session.utc_offset_s())));
        let body = Line::of(Tone::Accent, line.node.to_string()).then(format!(" {}", line.description));
        page.hanging(start, body.then(" ").and(tone, format!("({ended})")));
    }
    if newer.is_empty() {
        page.put(Line::of(Tone::Dim, "no commands yet"));
    } else if number == 0 {
        page.put(Line::of(Tone::Dim, context.no_match()));
    }
    let title = format!("{} run by hatui, newest first{}", count(number, "command"), context.filter_suffix());
    Page { title, lines: page.into_lines(), fixed: 0, keys: &[] }
}
