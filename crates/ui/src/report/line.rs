//! The cluster status in one line, for a ticket, a chat or a status bar.

use super::TextOptions;
use crate::model::cluster::headline::headline;
use crate::model::{ResourceId, Text, units};
use crate::situation::Situation;
use crate::text::ascii::to_ascii;
use crate::text::clock::{date, time, zone};
use crate::text::labels;

/// The longest line, in characters.
const LONGEST: usize = 200;

/// The longest cluster name and the longest list of services, in characters.
const NAME: usize = 30;

/// `text`, shortened with `…` to at most `max_chars` characters.
fn cut(text: &str, max_chars: usize) -> String {
    if text.chars().count() <= max_chars {
        return text.to_owned();
    }
    text.chars().take(max_chars.saturating_sub(1)).chain(['…']).collect()
}

/// The line about the cluster, called `title`: verdict, worst finding, nodes, quorum, services and time.
pub fn line(situation: Situation<'_>, title: Option<&str>, options: &TextOptions) -> String {
    let Situation { cluster, now } = situation;
    let name = cut(title.unwrap_or("cluster"), NAME);
    let simulated = if options.simulated { " (SIMULATED)" } else { "" };
    let facts = match situation.services_down() {
        None => "status unknown".to_owned(),
        Some(down) => {
            let nodes = &cluster.state().nodes;
            let online = nodes.iter().filter(|row| row.state.is_up()).count();
            let services = match down.as_slice() {
                [] if cluster.unlisted_resources() > 0 => "no listed service down".to_owned(),
                [] => "no service down".to_owned(),
                down => {
                    let names: Vec<&str> = down.iter().map(ResourceId::as_str).collect();
                    format!("{} down: {}", units::count(down.len(), "service"), cut(&names.join(" "), NAME))
                }
            };
            let quorum = labels::yes_no(situation.has_quorum());
            format!("{online} of {} online, quorum {quorum}, {services}", units::count(nodes.len(), "node"))
        }
    };
    let offset = options.utc_offset_s;
    let end = format!("; {name}{simulated}: {facts}; {} {} {}", date(now, offset), time(now, offset), zone(offset));
    let worst = format!("{}: {}", cluster.verdict(), headline(cluster, now));
    let line = cut(&worst, LONGEST.saturating_sub(end.chars().count())) + &end;
    let clean = Text::new(&line);
    let mut output: String = if options.ascii { clean.chars().map(to_ascii).collect() } else { clean.to_string() };
    output.push('\n');
    output
}
