//! One reader for each kind of value. An error says what is wrong with the text, and what to write.

use core::net::IpAddr;
use core::time::Duration;
use std::path::{Path, PathBuf};

use jiff::{Span, SpanRelativeTo};

use super::quoted;

type Read<T> = Result<T, String>;

/// The number at the start of a text, and the rest.
fn split_number(text: &str) -> Option<(f64, &str)> {
    let end = text.find(|c: char| !c.is_ascii_digit() && !matches!(c, '.' | '_')).unwrap_or(text.len());
    Some((text[..end].replace('_', "").parse().ok()?, text[end..].trim_start()))
}

/// A size in bytes: `4 GiB`, `4G`, `4Gi`, `1.5 TB`. All units are powers of 1024.
pub fn size(text: &str) -> Read<u64> {
    let no_size = || "not a size: write for example `4 GiB`".to_owned();
    let (number, unit) = split_number(text.trim()).ok_or_else(no_size)?;
    let unit = unit.to_ascii_lowercase();
    let prefix = unit.trim_end_matches("ytes").trim_end_matches("yte").trim_end_matches('b').trim_end_matches('i');
    let power = match prefix {
        "" if unit.is_empty() => return Err("unit missing: write for example `4 GiB`".to_owned()),
        "" => 0,
        "k" => 1,
        "m" => 2,
        "g" => 3,
        "t" => 4,
        "p" => 5,
        _ if unit.starts_with(',') => return Err("a comma is ambiguous: write `1.5 GiB` or `1500 MiB`".to_owned()),
        _ => return Err(no_size()),
    };
    let bytes = number * 1024_f64.powi(power);
    if (1.0..1e18).contains(&bytes) { Ok(bytes as u64) } else { Err(no_size()) }
}

/// A duration, as systemd and Pacemaker write it: `30s`, `5 min`, `1h 30min`. A bare number counts `unit`.
///
/// As there, its terms have any order and any fractions, which one `Span` does not allow.
pub fn duration(text: &str, unit: Duration) -> Read<Duration> {
    let no_duration = || "not a duration: write for example `30s` or `5min`".to_owned();
    let mut rest = text.trim();
    let mut seconds = 0.0;
    loop {
        let (number, after) = split_number(rest).ok_or_else(no_duration)?;
        let (name, next) = after.split_at(after.find(|c: char| !c.is_ascii_alphabetic()).unwrap_or(after.len()));
        let is_bare = after.is_empty() && rest == text.trim();
        seconds += number * if is_bare { unit.as_secs_f64() } else { seconds_in(name).ok_or_else(no_duration)? };
        rest = next.trim_start();
        if rest.is_empty() {
            return Duration::try_from_secs_f64(seconds).map_err(|_| no_duration());
        }
    }
}

/// The length of a unit, such as `min`.
fn seconds_in(unit: &str) -> Option<f64> {
    let span: Span = format!("1{}", unit.to_ascii_lowercase()).parse().ok()?;
    Some(span.to_duration(SpanRelativeTo::days_are_24_hours()).ok()?.as_secs_f64())
}

/// A switch: `true`, `yes`, `on`, `1`, and their opposites.
pub(crate) fn switch(text: &str) -> Read<bool> {
    match text.trim().to_ascii_lowercase().as_str() {
        "true" | "yes" | "on" | "1" => Ok(true),
        "false" | "no" | "off" | "0" => Ok(false),
        _ => Err("not a switch: write true or false".to_owned()),
    }
}

/// One of some words, in any case.
pub fn choice(text: &str, words: &[&'static str]) -> Read<&'static str> {
    let found = words.iter().find(|word| word.eq_ignore_ascii_case(text.trim()));
    found.copied().ok_or_else(|| format!("unknown: write one of {}", words.join(", ")))
}

/// An IP address with its prefix length, if it has one: `10.0.0.1`, `[fd00::1]`, `10.0.0.1/24`, `10.0.0.1/255.255.255.0`.
pub fn address_with_prefix(text: &str) -> Read<(IpAddr, Option<u8>)> {
    let (host, prefix) = text.trim().split_once('/').map_or((text.trim(), None), |(host, prefix)| (host, Some(prefix)));
    let host = host.strip_prefix('[').and_then(|host| host.strip_suffix(']')).unwrap_or(host);
    let address: IpAddr =
        host.parse().map_err(|_| "not an IP address: write for example `192.168.122.220`".to_owned())?;
    let bits = if address.is_ipv4() { 32 } else { 128 };
    let of_mask = |text: &str| ipnet::ipv4_mask_to_prefix(text.parse().ok()?).ok();
    let length = |text: &str| text.parse().ok().or_else(|| of_mask(text)).filter(|length| *length <= bits);
    let prefix = prefix.map(|text| length(text).ok_or_else(|| format!("invalid prefix length: write 1 to {bits}")));
    Ok((address, prefix.transpose()?))
}

/// An IP address. A prefix length is dropped, and `::ffff:10.0.0.1` is `10.0.0.1`.
pub fn address(text: &str) -> Read<IpAddr> {
    address_with_prefix(text).map(|(address, _)| address.to_canonical())
}

/// Fails for the first character that is neither an ASCII letter or digit, nor in `more`.
pub fn plain(text: &str, more: &str) -> Read<String> {
    let allowed = || more.chars().flat_map(|c| [' ', c]).collect::<String>();
    match text.chars().find(|c| !c.is_ascii_alphanumeric() && !more.contains(*c)) {
        Some(' ') => Err(format!("contains a space: use letters, digits and{}", allowed())),
        Some(c) => Err(format!("contains {}: use letters, digits and{}", quoted(&c.to_string()), allowed())),
        None => Ok(text.to_owned()),
    }
}

/// A URL for HTTP or HTTPS, without a final slash. A URL that names no scheme gets `http://`.
pub fn http_url(text: &str) -> Read<String> {
    if text.contains('@') {
        return Err("a login would appear in the plan and in the list of processes: write a URL without one".to_owned());
    }
    let (scheme, rest) = text.split_once("://").unwrap_or(("http", text));
    let scheme = scheme.to_ascii_lowercase();
    if !matches!(scheme.as_str(), "http" | "https") || !rest.starts_with(|c: char| c.is_ascii_alphanumeric()) {
        return Err("not a URL: write `http://HOST[:PORT][/PATH]`, or the same with `https`".to_owned());
    }
    Ok(format!("{scheme}://{}", plain(rest.trim_end_matches('/'), "-._/:~+%")?))
}

/// A text that begins with a letter, and has at most `longest` plain characters.
fn word(text: &str, more: &str, longest: usize) -> Read<String> {
    let text = plain(text, more)?;
    if !text.starts_with(|c: char| c.is_ascii_alphabetic()) {
        return Err("must begin with a letter".to_owned());
    }
    if text.len() > longest { Err(format!("too long: use at most {longest} characters")) } else { Ok(text) }
}

/// A name for files, DRBD and Pacemaker.
pub fn name(text: &str) -> Read<String> {
    word(text, "-_", 32)
}

/// The name of a network or a pool in libvirt.
pub fn libvirt_name(text: &str) -> Read<String> {
    word(text, "-_.", 64)
}

/// A host name.
pub fn host_name(text: &str) -> Read<String> {
    let is_label = |label: &str| !label.is_empty() && label.trim_matches('-') == label;
    let text = word(text, "-.", 64)?;
    if text.split('.').all(is_label) {
        Ok(text)
    } else {
        Err("not a host name: write what `uname -n` prints".to_owned())
    }
}

/// The name of a user.
pub fn user(text: &str) -> Read<String> {
    let text = plain(text, "-_.")?;
    if text.is_empty() || text.starts_with(['-', '.']) { Err("not the name of a user".to_owned()) } else { Ok(text) }
}

/// A systemd service, with its suffix. Like `systemctl`, it adds a missing one.
pub fn unit(text: &str) -> Read<String> {
    let text = plain(text, "-_.@:\\")?;
    let other_types = ["socket", "timer", "mount", "automount", "path", "target", "slice", "scope", "swap", "device"];
    match text.rsplit_once('.') {
        _ if text.is_empty() || text.starts_with(['-', '.']) => Err("not a unit: write for example `nginx`".to_owned()),
        Some((_, "service")) => Ok(text),
        Some((_, suffix)) if other_types.contains(&suffix) => {
            Err(format!("a {suffix} unit: only services can be named"))
        }
        _ => Ok(text + ".service"),
    }
}

/// An absolute path on another machine, without doubled and final slashes.
pub fn path(text: &str) -> Read<String> {
    let parts: Vec<&str> = text.split('/').filter(|part| !matches!(*part, "" | ".")).collect();
    if text.starts_with('~') {
        Err("on another machine, where `~` is unknown: write the whole path".to_owned())
    } else if !text.starts_with('/') || parts.contains(&"..") {
        Err("not an absolute path: begin with `/`, and leave out `..`".to_owned())
    } else if text.contains(char::is_control) {
        Err("contains a control character".to_owned())
    } else {
        Ok(format!("/{}", parts.join("/")))
    }
}

/// A [`path`] that needs no quotes in the configuration of DRBD and Pacemaker.
pub fn plain_path(text: &str) -> Read<String> {
    plain(&path(text)?, "-_./:+@=")
}

/// A path on this host, with `home` in place of a leading `~`.
pub fn expand_home(path: &Path, home: Option<&Path>) -> PathBuf {
    path.strip_prefix("~").ok().zip(home).map_or_else(|| path.to_owned(), |(below, home)| home.join(below))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_are_read_in_each_usual_form() {
        for text in
            ["4 GiB", "4G", "4g", "4Gi", "4 GB", "4096 MiB", "4_096M", "4194304k", "4294967296 bytes", " 4.0 GByte "]
        {
            assert_eq!(size(text), Ok(4 << 30), "{text}");
        }
        for text in ["", "4", "0G", "-4G", "4,5 GB", "G", "4 GiBs", "1e3G", "4 G 2", "9999999 PiB"] {
            assert!(size(text).is_err(), "{text}");
        }
    }

    #[test]
    fn durations_are_read_in_each_usual_form() {
        let read = |text| duration(text, Duration::from_secs(1)).map(|duration| duration.as_secs());
        for text in ["90", "90s", "90 sec", "1.5m", "1min 30s", "1m30s", "90000ms", "90 Seconds"] {
            assert_eq!(read(text), Ok(90), "{text}");
        }
        for text in ["36h", "36 hr", "1.5d", ".5d 24h", "12h 1d", "1 day 12 hours", "2160 mins", "129_600_000 msec"] {
            assert_eq!(read(text), Ok(129_600), "{text}");
        }
        for text in ["", "s", "-1s", "1m 30", "90 years", "1 1", "5s ago", "1:30:00", "1,500s"] {
            assert!(read(text).is_err(), "{text}");
        }
    }

    #[test]
    fn addresses_paths_and_units_are_normalized() {
        for text in ["10.0.0.1/24", "10.0.0.1/255.255.255.0"] {
            assert_eq!(address_with_prefix(text), Ok((IpAddr::from([10, 0, 0, 1]), Some(24))));
        }
        assert!(
            address("[fd00::1]/64").is_ok()
                && address("10.0.0.1/33").is_err()
                && address("10.0.0.1/255.0.255.0").is_err()
        );
        assert_eq!(address("::ffff:10.0.0.1"), address("10.0.0.1"));
        assert_eq!(libvirt_name("br0.100").as_deref(), Ok("br0.100"));
        assert_eq!(path("/srv//./store/").as_deref(), Ok("/srv/store"));
        assert_eq!(["php8.2-fpm", "php8.2-fpm.service"].map(unit), [0, 1].map(|_| Ok("php8.2-fpm.service".to_owned())));
        assert_eq!(expand_home(Path::new("~/a"), Some(Path::new("/home/me"))), Path::new("/home/me/a"));
    }
}
