//! A message of `hatui notify` as text, as a mail and as JSON (`docs/reference/json/notify.md`).

use serde_json::{Value, json};

use super::findings::{self, StatusForm};
use super::{TextOptions, lines, text};
use crate::model::Text;
use crate::model::claim::Verdict;
use crate::model::cluster::headline::verdict_word;
use crate::model::units::joined;
use crate::session::messages::{DueMessage, MessageKind, MessageNews, NewsKind};
use crate::session::{Session, final_headline};
use crate::text::clock::{moment, rfc3339};
use crate::text::{CommandLayout, Line, PageBuilder, PageContext, cut};
use crate::wire::Stamp;

const VERSION: u32 = 1;

const WIDTH: usize = 100;

/// The longest subject, in columns.
const SUBJECT_WIDTH: usize = 160;

/// The most messages that a later one names as not delivered.
const MOST_MISSED: usize = 50;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MessageFormat {
    Text,
    /// With the headers for this address.
    Mail(String),
    Json,
}

/// The cluster at the moment at which a message was due.
#[derive(Debug, Clone)]
pub struct ClusterMessage {
    kind: MessageKind,
    at: Stamp,
    cluster: Text,
    verdict: Verdict,
    subject: String,
    news: Vec<MessageNews>,
    /// Cause and fix.
    details: Vec<Line>,
    findings: Value,
    options: TextOptions,
    /// The earlier messages that it replaces, oldest first.
    missed: Vec<MissedMessage>,
}

#[derive(Debug, Clone)]
struct MissedMessage {
    at: Stamp,
    subject: String,
}

/// What a subject says in place of the headline.
fn occasion(due: &DueMessage, headline: &Text) -> String {
    let kinds: &[NewsKind] = match due.kind {
        MessageKind::Fencing => &[NewsKind::Fenced],
        MessageKind::Outage if due.news.iter().any(|news| news.kind == NewsKind::Down) => &[NewsKind::Down],
        MessageKind::Outage => &[NewsKind::Flapping, NewsKind::Downtime],
        MessageKind::Change => &[],
        MessageKind::Recovery => return format!("recovered; {headline}"),
        MessageKind::Heartbeat => return format!("heartbeat; {headline}"),
        MessageKind::Test => return format!("test message; {headline}"),
    };
    let own = joined(due.news.iter().filter(|news| kinds.contains(&news.kind)).map(|news| &news.text), "; ");
    if own.is_empty() { headline.to_string() } else { own }
}

impl ClusterMessage {
    /// `name`: that of the cluster, which must not depend on data of the nodes.
    pub fn of(session: &Session, name: &str, due: DueMessage, ascii: bool) -> Self {
        let (cluster, now, utc_offset_s) = (session.live(), session.now(), session.utc_offset_s());
        let options = TextOptions { ascii, utc_offset_s, width: WIDTH, simulated: session.is_simulated() };
        let (name, headline) = (Text::new(name), final_headline(session));
        let simulated = if options.simulated { " (SIMULATED)" } else { "" };
        let subject = format!("{}: {name}{simulated}: {}", verdict_word(cluster), occasion(&due, &headline));
        let subject = cut(&subject, SUBJECT_WIDTH).to_string();

        let context = PageContext { cluster, now, utc_offset_s, filter: "" };
        let mut page = PageBuilder::with_layout(WIDTH, CommandLayout::Whole);
        text::run_line(&context, &mut page);
        if !subject.ends_with(headline.as_str()) {
            page.put(Line::plain(headline.as_str()));
        }
        findings::first_cause(&context, StatusForm::Short, &mut page);
        text::age_warning(&context, &mut page);
        findings::others(&context, &mut page);
        if !due.news.is_empty() {
            page.heading("SINCE THE LAST MESSAGE");
        }
        for news in &due.news {
            page.item(2, Line::plain(format!("{}  {}", moment(news.at, now, utc_offset_s), news.text)));
        }
        page.blank();
        text::time_and_source(&context, &options, &mut page);

        Self {
            kind: due.kind,
            at: now,
            cluster: name,
            verdict: cluster.verdict(),
            subject,
            news: due.news,
            details: page.into_lines(),
            findings: super::json::findings::findings(cluster),
            options,
            missed: Vec::new(),
        }
    }

    pub fn subject(&self) -> &str {
        &self.subject
    }

    /// Takes the place of an earlier message that was not delivered, and names it. Its JSON keeps the news of that one.
    pub fn replace(&mut self, earlier: Self) {
        let own = core::mem::replace(&mut self.missed, earlier.missed);
        self.missed.push(MissedMessage { at: earlier.at, subject: earlier.subject });
        self.missed.extend(own);
        self.missed.drain(..self.missed.len().saturating_sub(MOST_MISSED));
        let kept = earlier.news.len().saturating_sub(MOST_MISSED);
        self.news.splice(..0, earlier.news.into_iter().skip(kept));
    }

    pub fn render(&self, format: &MessageFormat) -> String {
        match format {
            MessageFormat::Text => self.text(),
            MessageFormat::Mail(address) => self.mail(address),
            MessageFormat::Json => format!("{}\n", self.json()),
        }
    }

    fn text(&self) -> String {
        let mut all = vec![Line::plain(self.subject.as_str())];
        all.extend(self.details.iter().cloned());
        if !self.missed.is_empty() {
            all.extend(["", "NOT DELIVERED"].map(Line::plain));
        }
        for missed in &self.missed {
            let at = moment(missed.at, self.at, self.options.utc_offset_s);
            all.push(Line::plain(format!("  {at}  {}", missed.subject)));
        }
        lines::plain(all, self.options.ascii)
    }

    /// A header must be ASCII. The server that takes a mail adds its date and its id.
    fn mail(&self, address: &str) -> String {
        let subject = lines::plain([Line::plain(self.subject.as_str())], true);
        let subject = subject.trim_end().replace(|c: char| !c.is_ascii() || c.is_ascii_control(), "?");
        let headers = [
            format!("From: hatui <{address}>"),
            format!("To: {address}"),
            format!("Subject: {subject}"),
            "Auto-Submitted: auto-generated".to_owned(),
            "MIME-Version: 1.0".to_owned(),
            "Content-Type: text/plain; charset=utf-8".to_owned(),
            "Content-Transfer-Encoding: 8bit".to_owned(),
        ];
        format!("{}\n\n{}", headers.join("\n"), self.text())
    }

    fn json(&self) -> Value {
        let news = |own: &MessageNews| json!({ "kind": own.kind.word(), "at": rfc3339(own.at), "text": own.text });
        let missed = |own: &MissedMessage| json!({ "at": rfc3339(own.at), "subject": own.subject });
        json!({
            "hatui_notify": VERSION,
            "kind": self.kind.word(),
            "at": rfc3339(self.at),
            "cluster": self.cluster,
            "simulated": self.options.simulated,
            "verdict": self.verdict,
            "subject": self.subject,
            "text": self.text(),
            "news": self.news.iter().map(news).collect::<Value>(),
            "findings": self.findings,
            "not_delivered": self.missed.iter().map(missed).collect::<Value>(),
        })
    }
}
