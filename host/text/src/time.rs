//! The time that a line bears, in the forms of the usual logs.

use std::fmt;

use chrono::{DateTime, Datelike, NaiveDate, NaiveTime};

/// How far a line is looked at: a time stands at its head. Objects of JSON have it anywhere.
const HEAD: usize = 128;
const OBJECT: usize = 4096;

/// What may stand in front of a clock. `Y`, `M` and `D` are digits of the date, `N` a letter of the month's name, `L` a
/// letter that klog has for the severity; `-` is any separator within a date, `_` any between date and clock.
const DATES: &[&[u8]] = &[
    b"YYYY-MM-DD_",   // ISO 8601, log4j, Go, nginx's errors
    b"DD-NNN-YYYY_",  // nginx's and Apache's access, Tomcat, Redis, mails
    b"NNN-DD,_YYYY_", // java.util.logging
    b"YY-MM-DD_",     // Hadoop, Spark
    b"NNN-DD_",       // syslog, journald, ctime
    b"LMMDD_",        // klog, glog
];

const MONTHS: &[&[u8]] =
    &[b"Jan", b"Feb", b"Mar", b"Apr", b"May", b"Jun", b"Jul", b"Aug", b"Sep", b"Oct", b"Nov", b"Dec"];

/// Behind what the time of an object, or of `key=value`, stands.
const KEYS: &[&[u8]] =
    &[b"__REALTIME_TIMESTAMP\"", b"\"ts\"", b"timestamp\"", b"\"time\"", b"\"t\"", b"ts=", b"time="];

/// The time of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Time {
    /// Milliseconds since 1970 by UTC, or by the clock of the log where it names no zone. Within the first day where the
    /// line has a clock and no date.
    pub ms: i64,
    /// Minutes east of UTC; `None` where the line names no zone.
    pub zone: Option<i16>,
}

/// `2026-11-26 00:05:35`, by the clock of the log; without a date `00:05:35`.
impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let seconds = self.ms.div_euclid(1000) + i64::from(self.zone.unwrap_or(0)) * 60;
        let time = DateTime::from_timestamp(seconds, 0).unwrap_or_default().naive_utc();
        if self.ms < 86_400_000 { time.time().fmt(f) } else { time.fmt(f) }
    }
}

/// The time that a line bears: ISO 8601, log4j, syslog, journald's and other JSON, nginx, klog, java.util.logging, ctime,
/// seconds since 1970. Where it has no year, it is the last such day before `now`, in milliseconds since 1970.
#[must_use]
pub fn time(line: &[u8], now: i64) -> Option<Time> {
    stamp(line, now).map(|(time, _)| time)
}

/// The time, and where it ends.
pub(crate) fn stamp(line: &[u8], now: i64) -> Option<(Time, usize)> {
    let is_object = line.first() == Some(&b'{');
    let head = line.get(..if is_object { OBJECT } else { HEAD }).unwrap_or(line);
    let keyed = |head: &[u8]| {
        KEYS.iter().find_map(|key| {
            let at = memchr::memmem::find(head, key)? + key.len();
            let at = at + head.get(at..)?.iter().take_while(|b| matches!(b, b' ' | b'"' | b':')).count();
            let value = head.get(at..)?;
            let value = value.get(..40).unwrap_or(value);
            let (time, end) = seconds(value).or_else(|| clock(value, now))?;
            Some((time, at + end))
        })
    };
    if is_object && let Some(found) = keyed(head) {
        return Some(found);
    }
    clock(head, now)
        .or_else(|| {
            let at = usize::from(head.first() == Some(&b'['));
            seconds(head.get(at..)?).map(|(time, end)| (time, at + end))
        })
        .or_else(|| keyed(head))
}

/// Seconds, milliseconds, microseconds or nanoseconds since 1970, told by their digits.
fn seconds(text: &[u8]) -> Option<(Time, usize)> {
    let len = text.iter().take_while(|b| b.is_ascii_digit()).count();
    let unit = match len {
        10 => 1,
        13 => 1_000,
        16 => 1_000_000,
        19 => 1_000_000_000,
        _ => return None,
    };
    if !matches!(text.get(len), None | Some(b'.' | b' ' | b'"' | b',' | b'}' | b']' | b':')) {
        return None;
    }
    let number = text.get(..len)?.iter().fold(0, |number: i64, b| number * 10 + i64::from(b - b'0'));
    let (part, end) = fraction(text, len);
    let ms = if unit == 1 { number * 1000 + i64::from(part) } else { number / (unit / 1000) };
    Some((Time { ms, zone: Some(0) }, end))
}

/// The milliseconds of `.123456` or `,123`, and where it ends.
fn fraction(text: &[u8], at: usize) -> (u32, usize) {
    let digits = match text.get(at..) {
        Some([b'.' | b',', rest @ ..]) => rest.iter().take_while(|b| b.is_ascii_digit()).count(),
        _ => 0,
    };
    let digit = |i: usize| if i <= digits { text.get(at + i).map_or(0, |b| u32::from(b - b'0')) } else { 0 };
    (digit(1) * 100 + digit(2) * 10 + digit(3), at + if digits == 0 { 0 } else { digits + 1 })
}

/// The first `00:05:35` with a date before it; without a date only at the very head.
fn clock(text: &[u8], now: i64) -> Option<(Time, usize)> {
    memchr::memchr_iter(b':', text).find_map(|colon| {
        let start = colon.checked_sub(2)?;
        let two = |at: usize| match text.get(at..at + 2)? {
            [a @ b'0'..=b'9', b @ b'0'..=b'9'] => Some(u32::from(a - b'0') * 10 + u32::from(b - b'0')),
            _ => None,
        };
        if text.get(start + 5) != Some(&b':') {
            return None;
        }
        let (mut hour, minute, second) = (two(start)?, two(start + 3)?, two(start + 6)?);
        let before = text.get(..start)?;
        let date = DATES.iter().find_map(|pattern| date(before, pattern));
        if date.is_none() && !matches!(before, [] | [b'[']) {
            return None;
        }
        let (ms, mut end) = fraction(text, start + 8);
        let rest = |end: usize| text.get(end..).unwrap_or(&[]);
        match rest(end) {
            [b' ', b'A', b'M', ..] if hour == 12 => hour = 0,
            [b' ', b'P', b'M', ..] if hour < 12 => hour += 12,
            _ => {}
        }
        let (year, month, day) = date.unwrap_or((Some(1970), 1, 1));
        // `Thu Nov 26 00:05:35 2026`, of ctime.
        let year = year.or_else(|| match rest(end) {
            [b' ', year @ b'2', a, b, c, after @ ..]
                if !after.first().is_some_and(|b| b.is_ascii_alphanumeric() || *b == b'-') =>
            {
                let year = std::str::from_utf8(&[*year, *a, *b, *c]).ok()?.parse().ok()?;
                end += 5;
                Some(year)
            }
            _ => None,
        });
        let space = usize::from(rest(end).first() == Some(&b' '));
        let zone = match rest(end + space) {
            [b'Z', ..] if space == 0 => Some((0, 1)),
            [b'U', b'T', b'C', ..] | [b'G', b'M', b'T', ..] => Some((0, 3)),
            [sign @ (b'+' | b'-'), ..] => {
                let at = end + space + 1;
                let colon = usize::from(text.get(at + 2) == Some(&b':'));
                two(at).zip(two(at + 2 + colon)).map(|(hours, minutes)| {
                    let minutes = i16::try_from(hours * 60 + minutes).unwrap_or(0);
                    (if *sign == b'-' { -minutes } else { minutes }, 5 + colon)
                })
            }
            _ => None,
        };
        if let Some((_, len)) = zone {
            end += space + len;
        }
        let clock = NaiveTime::from_hms_milli_opt(hour, minute, second.min(59), ms)?;
        let at = |year| {
            Some(NaiveDate::from_ymd_opt(year, month, day)?.and_time(clock).and_utc().timestamp_millis())
        };
        let ms = match year {
            Some(year) => at(year)?,
            // A log is read after it was written, if by a clock in another zone.
            None => {
                let tomorrow = now + 86_400_000;
                let year = DateTime::from_timestamp_millis(tomorrow)?.year();
                (year - 4..=year).rev().filter_map(at).find(|ms| *ms <= tomorrow)?
            }
        };
        let zone = zone.map(|(minutes, _)| minutes);
        Some((Time { ms: ms - i64::from(zone.unwrap_or(0)) * 60_000, zone }, end))
    })
}

/// Year, month and day, if `text` ends with this pattern.
fn date(text: &[u8], pattern: &[u8]) -> Option<(Option<i32>, u32, u32)> {
    let text = text.get(text.len().checked_sub(pattern.len())?..)?;
    let (mut year, mut month, mut day, mut name) = (None, 0, 0, [0; 3]);
    let mut letters = 0;
    for (byte, place) in text.iter().zip(pattern) {
        let digit = || match byte {
            b'0'..=b'9' => Some(u32::from(byte - b'0')),
            _ => None,
        };
        match place {
            b'Y' => year = Some(year.unwrap_or(0) * 10 + digit()? as i32),
            b'M' => month = month * 10 + digit()?,
            // `Nov  6`
            b'D' if *byte == b' ' && day == 0 => {}
            b'D' => day = day * 10 + digit()?,
            b'N' => {
                name[letters] = *byte;
                letters += 1;
            }
            b'L' if matches!(byte, b'I' | b'W' | b'E' | b'F') => {}
            b'-' if matches!(byte, b'-' | b'/' | b'.' | b' ') => {}
            b'_' if matches!(byte, b'T' | b' ' | b':' | b'_') => {}
            b',' if *byte == b',' => {}
            _ => return None,
        }
    }
    if letters > 0 {
        month = MONTHS.iter().position(|month| **month == name)? as u32 + 1;
    }
    Some((year.map(|year| if year < 100 { year + 2000 } else { year }), month, day))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 2026-12-01 00:00:00
    const NOW: i64 = 1_796_083_200_000;

    #[test]
    fn the_time_of_the_usual_logs_is_found() {
        let want = 1_795_651_535_000; // 2026-11-26 00:05:35
        for (line, part, zone) in [
            ("2026-11-26T00:05:35.123Z x", 123, Some(0)),
            ("2026-11-26T02:05:35.123456789+02:00 stderr F x", 123, Some(120)),
            ("2026-11-26 00:05:35,123 [myid:1] - WARN  [main:Learner@1] - x", 123, None),
            ("[7] 2026/11/26 00:05:35.123 [ERR] x", 123, None),
            ("2026-11-25 19:05:35.120 EST [7] ERROR:  x", -18_000_000 + 120, None),
            ("2026-11-26 00:05:35.120 UTC [7] ERROR:  x", 120, Some(0)),
            (
                "{\"level\":\"error\",\"msg\":\"at 2020-01-01 00:00:00\",\"ts\":\"2026-11-26T00:05:35Z\"}",
                0,
                Some(0),
            ),
            ("{\"ts\":1795651535.5,\"msg\":\"x\"}", 500, Some(0)),
            ("{\"__REALTIME_TIMESTAMP\" : \"1795651535123456\", \"MESSAGE\" : \"x\"}", 123, Some(0)),
            ("Nov 26 00:05:35 host x[7]: y", 0, None),
            ("E1126 00:05:35.123456       7 x.go:1] y", 123, None),
            ("127.0.0.1 - - [26/Nov/2026:00:05:35 +0000] \"GET / HTTP/1.1\" 502 0", 0, Some(0)),
            ("[Thu Nov 26 00:05:35.123456 2026] [core:error] x", 123, None),
            ("Nov 26, 2026 12:05:35 AM java.util.logging x", 0, None),
            ("7:M 26 Nov 2026 00:05:35.123 # x", 123, None),
            ("26/11/26 00:05:35 INFO SparkContext: x", 0, None),
            ("1795651535.123 x", 123, Some(0)),
            ("level=error ts=2026-11-26T00:05:35.123Z x", 123, Some(0)),
            ("web_1  | 2026-11-26 00:05:35 x", 0, None),
        ] {
            assert_eq!(time(line.as_bytes(), NOW), Some(Time { ms: want + part, zone }), "{line}");
        }
        let shown = |line: &str| time(line.as_bytes(), NOW).expect("a time").to_string();
        assert_eq!(shown("2026-11-26T00:05:35.123+02:00"), "2026-11-26 00:05:35");
        assert_eq!(shown("00:05:35.123 [main] x"), "00:05:35");
        let (time, end) = stamp(b"00:05:35.123 [main] x", NOW).expect("a clock alone");
        assert_eq!((time.ms, end), (335_123, 12));
        for line in
            ["", "no time here, none at all", "it took 00:05:35", "id 1795651535123", "12:30", "{\"a\":1}"]
        {
            assert_eq!(super::time(line.as_bytes(), NOW), None, "{line}");
        }
    }

    #[test]
    fn a_day_without_a_year_is_the_last_one() {
        let year = |line: &[u8], now| {
            let ms = time(line, now).expect("a time").ms;
            DateTime::from_timestamp_millis(ms).expect("a date").year()
        };
        assert_eq!(year(b"Nov 30 23:59:59 host x", NOW), 2026);
        assert_eq!(year(b"Dec 31 23:59:59 host x", NOW), 2025);
        assert_eq!(year(b"Feb 29 00:00:00 host x", NOW), 2024);
    }
}
