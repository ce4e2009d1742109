//! A split brain: the copies side by side, what each choice would lose, and the proposal.

use crate::app::App;
use crate::model::tools::drbd::generations::short;
use crate::model::{
    Choice, CopyReport, DrbdConnection, DrbdName, Item, Loss, NodeName, Primitive, ReplicaSet, Role, Text, VolumeUse,
    proposal, units,
};
use crate::session::CopiesQuery;
use crate::text::{Line, Page, PageBuilder, PageContext, Tone};
use crate::wire::Stamp;

/// The keys of the page. The first two need a split brain.
const KEYS: &[(&str, &str)] =
    &[("Tab", "select"), ("Enter", "plan"), ("f", "files"), ("r", "refresh"), ("d", "drbdadm")];

/// The page that compares the copies. `keep`: the selected node.
pub(super) fn page(
    app: &App,
    context: &PageContext<'_>,
    name: &DrbdName,
    keep: Option<&NodeName>,
    width: usize,
) -> Page {
    let replicas = &context.cluster.state().replicas;
    let Some(replica) = replicas.iter().find(|replica| replica.name == *name) else {
        return Page::placeholder(&format!("copies of {name}"), "no data", width);
    };
    let mut page = PageBuilder::new(width);
    let is_split = replica.split().is_some();
    let only_disconnected =
        replica.split().is_some_and(|connection| context.cluster.can_reconnect(replica, connection));
    let title = format!("{} of {name}", if is_split && !only_disconnected { "split brain" } else { "copies" });
    let choices = if is_split { context.cluster.choices(replica) } else { Vec::new() };
    let kept = app.session.node_to_keep(name, keep);
    if is_split {
        put_choice(&choices, kept.as_ref(), &mut page);
    }
    let fixed = page.line_count();
    let read = app.session.copies().filter(|copies| copies.name == *name);
    if only_disconnected {
        page.put(Line::of(Tone::Good, "no split brain: the copies are only disconnected"));
        page.fix(2, &[Text::new("connect them (d): DRBD resyncs the older copy")]);
    }
    advice(&mut page, replica, &choices, read);
    for (node, why) in read.iter().flat_map(|copies| &copies.missing) {
        page.item(2, Line::of(Tone::Warn, format!("{node} not read: {why}")));
    }
    if let Some(read) = read {
        files(&mut page, context, read);
    }
    page.heading("The copies:");
    let nodes: Vec<&NodeName> = replica.holders().into_iter().collect();
    let rows = columns(app, context, replica, &nodes);
    page.table(2, rows);
    for (at, a) in nodes.iter().enumerate() {
        for b in &nodes[at + 1..] {
            for (volume, relation) in context.cluster.relations(replica, a, b) {
                let which = if replica.volumes.len() > 1 { format!("volume {volume}: ") } else { String::new() };
                page.note(&format!("{which}{}", relation.explain(a, b)));
            }
        }
    }
    Page { title, lines: page.into_lines(), fixed, keys: if is_split { KEYS } else { &KEYS[2..] } }
}

fn put_choice(choices: &[Choice], kept: Option<&NodeName>, page: &mut PageBuilder) {
    page.verbatim(Line::of(Tone::Title, "Whose data do you keep?"));
    let buttons = choices.iter().fold(Line::default(), |line, choice| {
        let (tone, mark) = if kept == Some(&choice.keep) { (Tone::Differs, "▸") } else { (Tone::Title, " ") };
        line.then("  ").and(tone, format!("{mark}[ keep {} ]", choice.keep))
    });
    page.verbatim(buttons);
    page.verbatim(Line::default());
}

/// The proposal with its reason, and what each choice loses.
fn advice(page: &mut PageBuilder, replica: &ReplicaSet, choices: &[Choice], read: Option<&CopiesQuery>) {
    let is_known = choices.iter().all(|choice| choice.loss != Loss::Unknown);
    if read.is_some_and(CopiesQuery::is_running) {
        page.put(Line::of(Tone::Accent, format!("reading the copies of {}", replica.name)));
    } else if replica.split().is_none() {
        if read.is_some_and(|read| !read.missing.is_empty()) {
            page.put(Line::of(Tone::Warn, "cannot compare: not all copies were read"));
        } else if replica.ties.iter().all(DrbdConnection::is_connected) {
            page.put(Line::of(Tone::Good, "no split brain: the copies are connected"));
        } else {
            page.put(Line::of(Tone::Warn, "the copies are not connected"));
            let fix = if replica.ties.iter().any(DrbdConnection::is_standalone) {
                "connect them (d)"
            } else {
                "check the network"
            };
            page.fix(2, &[Text::new(fix)]);
        }
    } else if let Some(choice) = proposal(choices) {
        page.put(Line::of(Tone::Good, format!("proposal: keep {}", choice.keep)));
    } else if choices.is_empty() {
        page.put(Line::of(Tone::Warn, "more than one copy would be discarded: end it by hand, one node at a time"));
    } else if choices.iter().all(|choice| choice.loss == Loss::Nothing) {
        page.put(Line::of(Tone::Good, "no copy has changes of its own: keep either one"));
    } else if is_known {
        page.put(Line::of(Tone::Warn, "no recommendation: either choice loses data"));
        page.fix(2, &[Text::new("compare the newest files, read from temporary LVM snapshots (f)")]);
    } else {
        page.put(Line::of(Tone::Warn, "no recommendation: not enough is known"));
        page.fix(2, &[Text::new("restore the connection to all nodes, then read the copies again (r)")]);
    }
    for choice in choices {
        let tone = if choice.loss == Loss::Nothing { Tone::Plain } else { Tone::Warn };
        page.item(2, Line::plain(format!("keep {}: ", choice.keep)).and(tone, choice.loses()));
    }
}

type CopyRow = Vec<(Tone, String)>;

/// A row: a label, and a cell for each node; `None`: unknown.
fn row(label: &str, nodes: &[&NodeName], cell: &dyn Fn(&NodeName) -> Option<String>) -> CopyRow {
    let mut row = vec![(Tone::Dim, label.to_owned())];
    row.extend(nodes.iter().map(|node| match cell(node) {
        Some(text) => (Tone::Plain, text),
        None => (Tone::Dim, "unknown".to_owned()),
    }));
    row
}

/// Names of what uses the volumes.
fn users(report: &CopyReport, names_of: fn(&VolumeUse) -> Vec<&Text>) -> Option<String> {
    let all: Vec<&Text> = report.uses.values().flat_map(names_of).collect();
    let text = if all.is_empty() { "no".to_owned() } else { units::joined(all, ", ") };
    (!report.uses.is_empty()).then_some(text)
}

/// The evidence: one column for each node.
fn columns(app: &App, context: &PageContext<'_>, replica: &ReplicaSet, nodes: &[&NodeName]) -> Vec<CopyRow> {
    let name = &replica.name;
    let report = |node: &NodeName| context.cluster.copy_report(node, name);
    let mut head: CopyRow = vec![(Tone::Dim, String::new())];
    head.extend(nodes.iter().map(|node| (Tone::Accent, node.to_string())));
    let disk = |node: &NodeName| {
        let worst = replica.copies_on(node).map(|copy| copy.disk.as_ref()).min()??;
        Some(worst.word().to_owned())
    };
    let changes = |node: &NodeName| {
        let peers = nodes.iter().filter(|peer| **peer != node);
        let all: Option<Vec<u64>> = peers.map(|peer| context.cluster.changed_kib(replica, node, peer)).collect();
        let kib = all?.into_iter().max()?;
        Some(if kib == 0 { "nothing".to_owned() } else { units::size(kib) })
    };
    let writes = |node: &NodeName| {
        let uses = &report(node)?.uses;
        let rate = uses.values().map(|used| used.writes_kib_s).sum::<Option<u64>>().filter(|_| !uses.is_empty())?;
        Some(if rate == 0 { "no".to_owned() } else { units::rate(rate) })
    };
    let lost = |node: &NodeName| {
        if replica.replicates(node) {
            return Some("no".to_owned());
        }
        let copies = app.session.copies().filter(|copies| copies.name == *name)?;
        copies.lost.get(node).map(|at| context.since(*at))
    };
    let generation = |node: &NodeName| {
        let mut volumes: Vec<String> = report(node)?.generations.values().map(|set| short(set.current)).collect();
        volumes.dedup();
        (!volumes.is_empty()).then(|| volumes.join(", "))
    };
    vec![
        head,
        row("role", nodes, &|node| replica.roles.get(node).map(|role| role.word().to_owned())),
        row("disk", nodes, &disk),
        row("cluster", nodes, &|node| services(app, replica, node)),
        row("mounted on", nodes, &|node| users(report(node)?, |volume| volume.mounts.iter().collect())),
        row("used by", nodes, &|node| {
            users(report(node)?, |volume| volume.programs.iter().chain(&volume.holders).collect())
        }),
        row("changed", nodes, &changes),
        row("writes now", nodes, &writes),
        row("disconnected", nodes, &lost),
        row("generation", nodes, &generation),
    ]
}

/// What Pacemaker runs on the copy of a node.
fn services(app: &App, replica: &ReplicaSet, node: &NodeName) -> Option<String> {
    let status = app.cluster().state().status.as_deref()?;
    let situation = app.session.situation();
    let is_own = |primitive: &&Primitive| {
        primitive.on.contains(node) && situation.replica_of(primitive).is_some_and(|other| other.name == replica.name)
    };
    let role = status.primitives().find(is_own).map(|primitive| primitive.role.clone());
    let Some(role) = role else { return Some("not managed here".to_owned()) };
    if let Some(row) = app.cluster().state().node(node).filter(|row| row.state.is_gone()) {
        return Some(format!("was {role}; {}", row.state.word()));
    }
    if role != Role::Promoted {
        return Some(role.to_string());
    }
    let services = status.services_only_on(node).into_iter().filter(|item| !matches!(item, Item::Clone(_)));
    let services: Vec<_> = services.map(Item::id).collect();
    Some(if services.is_empty() { role.to_string() } else { format!("{role}, runs {}", units::joined(services, ", ")) })
}

/// The newest files of each copy. Those that another copy has too, with the same time and size, are dim.
fn files(page: &mut PageBuilder, context: &PageContext<'_>, read: &CopiesQuery) {
    let lists = || read.files.values().flatten().flatten();
    for (node, files) in &read.files {
        page.heading(&format!("Newest files on {node}:"));
        match files {
            None => page.item(2, Line::of(Tone::Accent, "reading a temporary snapshot")),
            Some(Err(why)) => page.item(2, Line::of(Tone::Warn, format!("unknown: {why}"))),
            Some(Ok(files)) if files.is_empty() => page.note("no files"),
            Some(Ok(files)) => {
                let rows = files.iter().map(|file| {
                    let is_shared = lists().filter(|list| list.contains(file)).count() > 1;
                    let (tone, note) = if is_shared {
                        (Tone::Dim, " (same time and size on another copy)")
                    } else {
                        (Tone::Plain, "")
                    };
                    let (time, size) =
                        (context.time(Stamp::from_secs(file.changed)), units::size(file.bytes.div_ceil(1024)));
                    vec![(tone, time), (tone, size), (tone, format!("{}{note}", file.path))]
                });
                page.table(2, rows.collect());
            }
        }
    }
}
