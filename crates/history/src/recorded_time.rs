//! Lets the tools of this host judge a recorded CIB at the time of its record.
//!
//! `crm_simulate` takes the time from the CIB. `crm_mon` and `crm_resource` always use the clock, by which failures, shutdown locks and
//! dated constraints have long expired. So they get a copy in which all has happened just now, and the times that `crm_mon` prints are
//! moved back.

use core::ops::Range;

use hatui_parsers::crm_mon::Time;
use jiff::Timestamp;

use crate::model::tools::cib::{CibDocument, RuleInputs};
use crate::observe::read_cib;
use crate::wire::Stamp;

/// The distance from a record to the present.
#[derive(Debug, Clone, Copy)]
pub struct TimeShift {
    pub recorded: Stamp,
    pub present: Stamp,
}

impl TimeShift {
    /// Only a scheduler input has its time already. The oldest schema has no place for it.
    pub fn dated(self, cib: &str) -> String {
        let Some((before, rest)) = cib.split_once("<cib") else { return cib.to_owned() };
        let header = rest.split('>').next().unwrap_or_default();
        if value(header, "execution-date").is_some() || value(header, "validate-with") == Some("pacemaker-1.0") {
            return cib.to_owned();
        }
        format!("{before}<cib execution-date=\"{}\"{rest}", self.recorded.secs())
    }

    /// The CIB for the tools that use the clock.
    pub fn to_present(self, cib: &str) -> String {
        let document = cib.contains("<date_expression").then(|| read_cib(cib.as_bytes()).ok()).flatten();
        let mut moved = String::with_capacity(cib.len());
        let mut tags = cib.split_inclusive('>');
        while let Some(tag) = tags.next() {
            if let Some(constant) = document.as_ref().and_then(|document| self.constant_expression(tag, document)) {
                moved.push_str(&constant);
                if !tag.ends_with("/>") {
                    tags.find(|inner| inner.contains("</date_expression"));
                }
            } else {
                push_changed(&mut moved, tag, time_attribute(tag), |seconds| self.forwards(seconds));
            }
        }
        moved
    }

    /// What `crm_mon` has printed for that CIB, with the times of the record.
    pub fn to_past(self, status: &str) -> String {
        let mut moved = String::with_capacity(status.len());
        for tag in status.split_inclusive('>') {
            let attribute = if tag.contains("<resource_history") { "last-failure" } else { "last-rc-change" };
            push_changed(&mut moved, tag, attribute, |time| self.backwards(time));
        }
        moved
    }

    /// For the start of a date expression, one that has its result of the recorded time at any time.
    fn constant_expression(self, tag: &str, document: &CibDocument) -> Option<String> {
        let id = value(tag.trim_start().strip_prefix("<date_expression")?, "id")?;
        let expression = document.root().find(id)?;
        let holds = expression.evaluate(&RuleInputs::of(expression).at(self.recorded)).ok()?;
        let test = if holds { r#"operation="gt" start"# } else { r#"operation="lt" end"# };
        Some(format!(r#"<date_expression id="{id}" {test}="1970-01-02"/>"#))
    }

    fn seconds(self) -> i64 {
        self.present.secs().cast_signed() - self.recorded.secs().cast_signed()
    }

    /// 0 stands for no time.
    fn forwards(self, seconds: &str) -> Option<String> {
        let seconds = seconds.parse::<i64>().ok().filter(|seconds| *seconds > 0)?;
        Some(seconds.checked_add(self.seconds())?.to_string())
    }

    fn backwards(self, time: &str) -> Option<String> {
        let seconds = Time::from(hatui_parsers::xml::Text::from(time)).at.filter(|seconds| *seconds != 0)?;
        let format = if time.starts_with(char::is_alphabetic) { "%a %b %e %H:%M:%S %Y" } else { "%Y-%m-%d %H:%M:%SZ" };
        Some(Timestamp::from_second(seconds - self.seconds()).ok()?.strftime(format).to_string())
    }
}

/// The attribute of an element of the status from which Pacemaker computes an age.
fn time_attribute(tag: &str) -> &'static str {
    if tag.contains("<lrm_resource") {
        "shutdown-lock"
    } else if value(tag, "name").is_some_and(|name| name.starts_with("last-failure-")) {
        "value"
    } else {
        "last-rc-change"
    }
}

fn push_changed(text: &mut String, tag: &str, attribute: &str, change: impl Fn(&str) -> Option<String>) {
    let start = text.len();
    text.push_str(tag);
    if let Some(position) = value_position(tag, attribute)
        && let Some(changed) = tag.get(position.clone()).and_then(change)
    {
        text.replace_range(start + position.start..start + position.end, &changed);
    }
}

fn value<'t>(tag: &'t str, attribute: &str) -> Option<&'t str> {
    tag.get(value_position(tag, attribute)?)
}

fn value_position(tag: &str, attribute: &str) -> Option<Range<usize>> {
    tag.match_indices(attribute).find_map(|(at, _)| {
        let (before, from_name) = tag.split_at(at);
        let rest = from_name.strip_prefix(attribute)?.strip_prefix('=')?.strip_prefix(['"', '\''])?;
        let start = tag.len() - rest.len();
        before.ends_with(char::is_whitespace).then_some(start..start + rest.find(['"', '\''])?)
    })
}
