//! `/proc/drbd` of DRBD 8.4, in this version the only source for the progress of a resync, for the data written without a
//! connection, and for the traffic. DRBD 9 prints only the first lines.
//!
//! ```text
//! version: 8.4.11 (api:1/proto:86-101)
//!  0: cs:VerifyS ro:Primary/Secondary ds:UpToDate/UpToDate C r-----
//!     ns:87328 nr:9 dw:565687 dr:144568 al:12 bm:0 lo:0 pe:140 ua:80 ap:0 ep:1 wo:f oos:0
//!         [=>..................] verified: 11.0% (469492/524236)K
//!         finish: 0:00:25 speed: 18,248 (18,248) want: 16,384 K/sec
//! ```

use nom::branch::alt;
use nom::bytes::complete::{tag, take_until, take_while1};
use nom::character::complete::{char, space0, space1};
use nom::combinator::map_opt;
use nom::sequence::{delimited, preceded, separated_pair};
use nom::{IResult, Parser};

use crate::ParseError;
use crate::text::number;

/// A device of DRBD 8.4, which has one peer. The counters are missing while it is not configured.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Device {
    /// The number of `/dev/drbdN`.
    pub minor: u32,
    /// The data that differs from the peer's, in KiB.
    pub out_of_sync: Option<u64>,
    /// The data sent to the peer, in KiB.
    pub sent: Option<u64>,
    /// The data received from the peer, in KiB.
    pub received: Option<u64>,
    /// The data written to the disk, in KiB.
    pub written: Option<u64>,
    /// The data read from the disk, in KiB.
    pub read: Option<u64>,
    /// The requests to the peer that it has not answered yet.
    pub pending: Option<u64>,
    /// The requests of the peer that are not answered yet.
    pub unacked: Option<u64>,
    /// The progress of the running resync or verify.
    pub progress: Option<Progress>,
}

/// The progress of a resync or verify.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Progress {
    /// In hundredths of a percent, at most 10000.
    pub done: u16,
    /// The seconds left; not printed while paused.
    pub finish_seconds: Option<u64>,
    /// The rate of the last seconds, in KiB/s; not printed while paused.
    pub speed: Option<u64>,
}

/// Parses the devices; DRBD 9 lists none. Fails without `version:`.
pub fn parse(input: &[u8]) -> Result<Vec<Device>, ParseError> {
    let text = String::from_utf8_lossy(input);
    if !text.lines().any(|line| line.starts_with("version: ")) {
        return Err(ParseError::at("/proc/drbd", input, 0, "`version:`"));
    }
    let mut devices = Vec::<Device>::new();
    for line in text.lines() {
        if let Ok((_, minor)) = minor(line) {
            devices.push(Device { minor, ..Device::default() });
        }
        let Some(device) = devices.last_mut() else { continue };
        if let Ok((_, done)) = done(line) {
            device.progress = Some(Progress { done, finish_seconds: None, speed: None });
        } else if let (Some(progress), Ok((_, (seconds, speed)))) = (&mut device.progress, eta_and_speed(line)) {
            (progress.finish_seconds, progress.speed) = (Some(seconds), Some(speed));
        } else if line.trim_start().starts_with("ns:") {
            let word = |key: &str| line.split(' ').find_map(|word| word.strip_prefix(key));
            let amount = |key: &str| word(key).and_then(|amount| amount.parse::<u64>().ok());
            (device.sent, device.received) = (amount("ns:"), amount("nr:"));
            (device.written, device.read) = (amount("dw:"), amount("dr:"));
            (device.pending, device.unacked) = (amount("pe:"), amount("ua:"));
            device.out_of_sync = amount("oos:");
        }
    }
    Ok(devices)
}

/// The start of the first line of a device.
fn minor(line: &str) -> IResult<&str, u32> {
    delimited(space0, number, tag(": cs:")).parse(line)
}

/// `[=>....] sync'ed: 11.8% (464088/524236)K`: hundredths of a percent.
fn done(line: &str) -> IResult<&str, u16> {
    let bar = (space0, char('['), take_until("]"), char(']'), space0, alt((tag("verified:"), tag("sync'ed:"))), space0);
    let (rest, (whole, tenths)) = preceded(bar, separated_pair(number, char('.'), number)).parse(line)?;
    Ok((rest, whole.saturating_mul(100).saturating_add(tenths.saturating_mul(10)).min(10_000) as u16))
}

/// `finish: 0:00:25 speed: 18,248 (18,248) want: 16,384 K/sec`: seconds left, and rate in KiB/s.
fn eta_and_speed(line: &str) -> IResult<&str, (u64, u64)> {
    let clock = preceded((space0, tag("finish:"), space1), (number, char(':'), number, char(':'), number));
    let digits = take_while1(|c: char| c.is_ascii_digit() || c == ',');
    let speed = map_opt(digits, |digits: &str| digits.replace(',', "").parse::<u64>().ok());
    let (rest, ((hours, _, minutes, _, seconds), _, speed)) =
        (clock, (space1, tag("speed:"), space1), speed).parse(line)?;
    Ok((rest, (3600 * u64::from(hours) + 60 * u64::from(minutes) + u64::from(seconds), speed)))
}
