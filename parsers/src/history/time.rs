//! A date with a time of day, as syslog, `journalctl`, `dmesg`, `date` and Pacemaker's tools print it.

/// A time as it is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum WrittenTime {
    /// Microseconds since 1970.
    Epoch(u64),
    /// By the calendar.
    Calendar(CalendarTime),
}

/// A date and a time of day. The date need not exist.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct CalendarTime {
    /// Most logs have none.
    pub year: Option<i16>,
    /// From 1.
    pub month: u8,
    /// From 1.
    pub day: u8,
    /// Microseconds since midnight.
    pub micros: u64,
    /// Seconds ahead of UTC; `None`: no zone, or a name that several zones have.
    pub offset: Option<i32>,
}

/// `journalctl` prints the month in the language of its user.
const MONTHS: [&[&str]; 12] = [
    &["jan", "january", "janv", "ene", "gen", "jän", "sty", "янв"],
    &["feb", "february", "févr", "fev", "lut", "фев"],
    &["mar", "march", "mär", "mrz", "mars", "mrt", "мар"],
    &["apr", "april", "avr", "avril", "abr", "kwi", "апр"],
    &["may", "mai", "mag", "mei", "maj", "мая"],
    &["jun", "june", "juin", "giu", "cze", "июн"],
    &["jul", "july", "juil", "lug", "июл"],
    &["aug", "august", "août", "ago", "sie", "авг"],
    &["sep", "september", "sept", "set", "wrz", "сен"],
    &["oct", "october", "okt", "ott", "out", "paź", "окт"],
    &["nov", "november", "ноя"],
    &["dec", "december", "dez", "déc", "dic", "des", "gru", "дек"],
];

/// The number of a month with this name.
pub fn month_number(name: &str) -> Option<u8> {
    let name = name.strip_suffix('.').unwrap_or(name);
    let english = MONTHS.iter().position(|names| names[0].eq_ignore_ascii_case(name));
    match english.or_else(|| MONTHS.iter().position(|names| names.iter().any(|known| known.eq_ignore_ascii_case(name))))
    {
        Some(position) => Some(position as u8 + 1),
        None => name.strip_suffix(['月', '월'])?.parse().ok(),
    }
}

/// The seconds ahead of UTC of `+01:00`, `+0100`, `+01`, or of a name that has one meaning. `CST` and `IST` have several.
pub fn zone_offset(zone: &str) -> Option<i32> {
    let hours = match zone {
        "Z" | "UTC" | "GMT" | "WET" => 0,
        "CET" | "MEZ" | "WEST" | "BST" => 1,
        "CEST" | "MESZ" | "EET" | "SAST" => 2,
        "EEST" | "MSK" => 3,
        "HKT" | "SGT" | "AWST" => 8,
        "JST" | "KST" => 9,
        "AEST" => 10,
        "AEDT" => 11,
        "NZST" => 12,
        "NZDT" => 13,
        "EDT" => -4,
        "EST" | "CDT" => -5,
        "MDT" => -6,
        "MST" | "PDT" => -7,
        "PST" => -8,
        _ => {
            let mut rest = TimeCursor(zone.strip_prefix(['+', '-'])?);
            let hours = rest.number(2, 2).filter(|hours| *hours <= 14)?;
            rest.skip(b":");
            let minutes = rest.number(2, 2).unwrap_or(0);
            let seconds = i32::try_from(hours * 3600 + minutes * 60).ok()?;
            return (rest.0.is_empty() && minutes < 60).then_some(if zone.starts_with('-') {
                -seconds
            } else {
                seconds
            });
        }
    };
    Some(hours * 3600)
}

/// Takes the time from the start of a text. If there is none, the text stays.
pub fn take_time(text: &mut &str) -> Option<WrittenTime> {
    let mut cursor = TimeCursor(text);
    let time = cursor.attempt(TimeCursor::epoch).or_else(|| cursor.calendar().map(WrittenTime::Calendar))?;
    *text = cursor.0;
    Some(time)
}

/// The text that is still to be read.
#[derive(Clone, Copy)]
struct TimeCursor<'a>(&'a str);

impl<'a> TimeCursor<'a> {
    fn attempt<T>(&mut self, read: impl FnOnce(&mut Self) -> Option<T>) -> Option<T> {
        let mut ahead = *self;
        let value = read(&mut ahead)?;
        *self = ahead;
        Some(value)
    }

    /// Each caller stops next to an ASCII character, which is a boundary.
    fn take(&mut self, length: usize) -> &'a str {
        let taken = self.0.get(..length).unwrap_or_default();
        self.0 = &self.0[taken.len()..];
        taken
    }

    fn skip(&mut self, any_of: &[u8]) -> Option<&'a str> {
        any_of.contains(self.0.as_bytes().first()?).then(|| self.take(1))
    }

    fn number(&mut self, least_digits: usize, most_digits: usize) -> Option<u64> {
        let length = self.0.bytes().take(most_digits).take_while(u8::is_ascii_digit).count();
        (length >= least_digits).then(|| self.take(length).parse().ok())?
    }

    fn word(&mut self) -> &'a str {
        self.0 = self.0.trim_ascii_start();
        self.take(self.0.bytes().take_while(|byte| !matches!(byte, b' ' | b'\t' | b']' | b',')).count())
    }

    fn year(&mut self) -> Option<i16> {
        self.word().parse().ok().filter(|year| (1970..2106).contains(year))
    }

    fn fraction(&mut self) -> Option<u64> {
        self.skip(b".,")?;
        let before = self.0.len();
        let micros = self.number(1, 6)? * 10_u64.pow((6 + self.0.len() - before) as u32);
        self.number(1, 3);
        Some(micros)
    }

    fn epoch(&mut self) -> Option<WrittenTime> {
        let seconds = self.number(10, 10).filter(|seconds| u32::try_from(*seconds).is_ok())?;
        Some(WrittenTime::Epoch(seconds * 1_000_000 + self.fraction()?))
    }

    fn numeric_date(&mut self) -> Option<CalendarTime> {
        let year = i16::try_from(self.number(4, 4)?).ok().filter(|year| (1970..2106).contains(year))?;
        self.skip(b"-/")?;
        let month = self.number(2, 2)? as u8;
        self.skip(b"-/")?;
        let day = self.number(2, 2)? as u8;
        self.skip(b"T _")?;
        Some(CalendarTime { year: Some(year), month, day, micros: 0, offset: None })
    }

    /// `Dec 17` or `17 Dec`, with or without a year.
    fn named_date(&mut self) -> Option<CalendarTime> {
        let first = self.word();
        let second = self.word();
        let day = second.parse().or_else(|_| first.parse()).ok()?;
        let month = month_number(first).or_else(|| month_number(second))?;
        self.skip(b",");
        Some(CalendarTime { year: self.attempt(Self::year), month, day, micros: 0, offset: None })
    }

    fn date(&mut self) -> Option<CalendarTime> {
        self.0 = self.0.trim_ascii_start();
        self.attempt(Self::numeric_date).or_else(|| self.attempt(Self::named_date))
    }

    fn date_after_weekday(&mut self) -> Option<CalendarTime> {
        let weekday = self.word();
        self.skip(b",");
        (weekday.len() == 3 && weekday.chars().all(char::is_alphabetic)).then(|| self.date())?
    }

    fn clock(&mut self) -> Option<u64> {
        self.0 = self.0.trim_ascii_start();
        let hour = self.number(1, 2).filter(|hour| *hour < 24)?;
        self.skip(b":")?;
        let minute = self.number(2, 2).filter(|minute| *minute < 60)?;
        self.skip(b":")?;
        let second = self.number(2, 2).filter(|second| *second <= 60)?;
        let fraction = self.attempt(Self::fraction).unwrap_or(0);
        let of_half_day = self.attempt(|rest| match rest.word() {
            "AM" => Some(hour % 12),
            "PM" => Some(hour % 12 + 12),
            _ => None,
        });
        Some((of_half_day.unwrap_or(hour) * 3600 + minute * 60 + second) * 1_000_000 + fraction)
    }

    fn calendar(&mut self) -> Option<CalendarTime> {
        let without_weekday = self.date();
        let mut time = without_weekday.or_else(|| self.date_after_weekday())?;
        time.micros = self.clock()?;
        time.offset = self.attempt(|rest| zone_offset(rest.word()));
        // Only the formats with a weekday name any zone. In the others, such a word is the host.
        if without_weekday.is_none() && time.offset.is_none() {
            self.attempt(|rest| rest.word().bytes().all(|byte| byte.is_ascii_uppercase()).then_some(()));
        }
        time.year = time.year.or_else(|| self.attempt(Self::year));
        Some(time)
    }
}
