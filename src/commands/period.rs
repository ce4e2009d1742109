//! The period of `--since` and `--until`.

use core::time::Duration;

use jiff::tz::TimeZone;

use crate::cli::HistoryArgs;
use crate::error::UserError;
use crate::history::{AskedTime, Nearest, Period, Records, TimeMistake, moment};
use crate::wire::Stamp;

/// A date without a year is the nearest one to the end of the records, which can be after it.
const HALF_YEAR: Duration = Duration::from_hours(24 * 182);

pub(super) struct AskedPeriod<'a> {
    since: Option<TimeOption<'a>>,
    until: Option<TimeOption<'a>>,
    now: Stamp,
}

struct TimeOption<'a> {
    name: &'static str,
    text: &'a str,
    time: AskedTime,
}

fn refusal(name: &str, text: &str, mistake: TimeMistake) -> UserError {
    match mistake {
        TimeMistake::Ambiguous(fix) => UserError::usage(format!("ambiguous time for {name}: {text}"), fix),
        TimeMistake::Invalid => UserError::usage(
            format!("invalid time for {name}: {text}"),
            "write it like 12h, 3d, 22:00, \"yesterday 18:00\" or \"2026-10-24 02:30\"",
        ),
    }
}

impl<'a> TimeOption<'a> {
    fn parse(name: &'static str, text: Option<&'a str>, now: Stamp) -> Result<Option<Self>, UserError> {
        let Some(text) = text else { return Ok(None) };
        let time = AskedTime::parse(text, now, &TimeZone::system()).map_err(|mistake| refusal(name, text, mistake))?;
        Ok(Some(Self { name, text, time }))
    }

    fn resolve(&self, nearest: Nearest) -> Result<Stamp, UserError> {
        self.time.resolve(nearest, &TimeZone::system()).map_err(|mistake| refusal(self.name, self.text, mistake))
    }

    fn near(&self, end: Stamp, now: Stamp) -> Result<Stamp, UserError> {
        let latest = (end + HALF_YEAR).min(now + Duration::from_hours(48));
        self.resolve(Nearest::Before(if self.time.has_date() { latest } else { end }))
    }

    fn is_duration(&self) -> bool {
        matches!(self.time, AskedTime::Ago(_))
    }
}

impl<'a> AskedPeriod<'a> {
    pub(super) fn parse(args: &'a HistoryArgs, now: Stamp) -> Result<Self, UserError> {
        let since = TimeOption::parse("--since", args.since.as_deref(), now)?;
        Ok(Self { since, until: TimeOption::parse("--until", args.until.as_deref(), now)?, now })
    }

    /// A time without a date takes it from the other option, or else from `end`.
    fn near(&self, end: Stamp) -> Result<Period, UserError> {
        let dated = self.until.as_ref().filter(|until| until.time.has_date());
        let dated = dated.map(|until| until.near(end, self.now)).transpose()?;
        let since = self.since.as_ref().map(|since| since.near(dated.unwrap_or(end), self.now)).transpose()?;
        let start = since.filter(|_| dated.is_none() && !self.since.as_ref().is_some_and(TimeOption::is_duration));
        let until = self.until.as_ref().map(|until| match start {
            Some(since) => until.resolve(Nearest::After(since)),
            None => until.near(end, self.now),
        });
        let until = until.transpose()?.map(|until| until.min(self.now));
        if since >= Some(until.unwrap_or(self.now)) {
            return Err(UserError::usage("the period is empty", "give a --since in the past, and before --until"));
        }
        Ok(Period { since, until, ..Period::default() })
    }

    /// The period in the records of running nodes: by default, their last day. A duration counts from their present.
    pub(super) fn of_nodes(&self) -> Result<Period, UserError> {
        let asked = self.near(self.now)?;
        let day = Period::days_before(asked.until.unwrap_or(self.now), 1);
        let is_until_relative = self.until.as_ref().is_none_or(TimeOption::is_duration);
        let is_since_relative = self.since.as_ref().map_or(is_until_relative, TimeOption::is_duration);
        Ok(Period { since: asked.since.or(day.since), until: day.until, is_since_relative, is_until_relative })
    }

    /// The period in the records of files. One that they do not touch is refused, because it would seem to have no incidents.
    pub(super) fn within(&self, records: &mut Records) -> Result<Period, UserError> {
        if self.since.is_none() && self.until.is_none() {
            return Ok(Period::default());
        }
        for option in
            self.since.iter().chain(&self.until).filter(|option| !option.time.is_partial() && !option.is_duration())
        {
            records.add_asked_date(option.near(self.now, self.now)?);
        }
        let zone = TimeZone::system();
        let Some(span) = records.span(&zone) else { return self.near(self.now) };
        let mut period = self.near(span.to)?;
        if period.since.is_none() && period.until < Some(span.from) {
            period.until = self.until.as_ref().map(|until| until.resolve(Nearest::After(span.from))).transpose()?;
        }
        let what = match period {
            Period { since: Some(since), .. } if since > span.to => {
                format!("no records since {}", moment(since, &zone))
            }
            Period { until: Some(until), .. } if until < span.from => {
                format!("no records until {}", moment(until, &zone))
            }
            _ => return Ok(period),
        };
        let example = moment(span.to.before(Duration::from_hours(2)).max(span.from), &zone);
        let unread = records.gaps().last().map_or_default(|gap| format!("; {gap}"));
        Err(UserError {
            cause: format!("the records go from {} to {}{unread}", moment(span.from, &zone), moment(span.to, &zone)),
            ..UserError::usage(what, format!("leave out the period, or choose one like --since \"{example}\""))
        })
    }
}
