//! Parses and formats timestamps as Go does.

use crate::yaml::node::Timestamp;

/// The unread bytes of a timestamp.
struct Reader<'t> {
    rest: &'t [u8],
}

/// The components of a timestamp.
#[derive(Default)]
struct Parts {
    year: u32,
    month: u32,
    day: u32,
    hour: u32,
    minute: u32,
    second: u32,
    nanoseconds: u32,
    /// The offset from UTC, in minutes.
    offset: i32,
}

/// Reads a plain scalar as a timestamp, as go-yaml does, or returns `None` if it is none. That makes an unquoted
/// `2024-01-02` a time for Docker, not a string.
///
/// The forms are `Y-M-D`, `Y-M-D h:m:s[.f]` and `Y-M-D{T|t}h:m:s[.f]{Z|±hh:mm}`. The year has four digits.
/// `reader.number` reads a number within the given bounds, and `reader.sign` consumes one character.
pub(super) fn parse(text: &str) -> Option<Timestamp> {
    let (year, rest) = text.split_at_checked("YYYY".len())?;
    let rest = rest.strip_prefix('-')?;
    if rest.len() < "M-D".len() || !year.bytes().all(|it| it.is_ascii_digit()) {
        return None;
    }

    let mut reader = Reader { rest: rest.as_bytes() };
    let mut parts = Parts { year: year.parse().ok()?, ..Parts::default() };
    parts.month = reader.number(1, 12)?;
    reader.sign(b'-')?;
    parts.day = reader.number(1, days_in(parts.month, parts.year))?;

    match reader.rest.first() {
        None => return Some(parts.print()),
        Some(b' ') => {
            while reader.sign(b' ').is_some() {}
            parts.read_clock(&mut reader)?;
        }
        Some(b'T' | b't') => {
            reader.rest = &reader.rest[1..];
            parts.read_clock(&mut reader)?;
            parts.read_zone(&mut reader)?;
        }
        Some(_) => return None,
    }
    reader.rest.is_empty().then(|| parts.print())
}

impl Reader<'_> {
    /// Reads one or two digits and checks their range.
    fn number(&mut self, least: u32, most: u32) -> Option<u32> {
        let width = self.rest.iter().take(2).take_while(|it| it.is_ascii_digit()).count();
        let (digits, rest) = self.rest.split_at(width);
        self.rest = rest;
        let number = digits.iter().fold(0, |sum, digit| sum * 10 + u32::from(digit - b'0'));
        (width > 0 && (least..=most).contains(&number)).then_some(number)
    }

    fn sign(&mut self, sign: u8) -> Option<()> {
        let rest = self.rest.strip_prefix(&[sign])?;
        self.rest = rest;
        Some(())
    }
}

impl Parts {
    /// Reads the time of day in a YAML timestamp, such as `10:30:00.5`. Returns `None` if it is invalid.
    fn read_clock(&mut self, reader: &mut Reader) -> Option<()> {
        self.hour = reader.number(0, 23)?;
        reader.sign(b':')?;
        self.minute = reader.number(0, 59)?;
        reader.sign(b':')?;
        self.second = reader.number(0, 59)?;

        // Go also accepts a decimal comma, and ignores digits after the ninth.
        if let [b'.' | b',', digit, ..] = reader.rest
            && digit.is_ascii_digit()
        {
            let digits = &reader.rest[1..];
            let width = digits.iter().take_while(|it| it.is_ascii_digit()).count();
            // Pad or cut the fraction to nine digits, which gives nanoseconds.
            let nine = digits[..width].iter().copied().chain([b'0'; 9]).take(9);
            self.nanoseconds = nine.fold(0, |sum, digit| sum * 10 + u32::from(digit - b'0'));
            reader.rest = &digits[width..];
        }
        Some(())
    }

    /// Reads the time zone at the end of a YAML timestamp, `Z` or `±hh:mm`, as an offset in minutes. Returns `None` if
    /// it is invalid.
    fn read_zone(&mut self, reader: &mut Reader) -> Option<()> {
        if reader.sign(b'Z').is_some() {
            return Some(());
        }
        let &[sign @ (b'+' | b'-'), h1, h2, b':', m1, m2] = reader.rest else { return None };
        if ![h1, h2, m1, m2].iter().all(u8::is_ascii_digit) {
            return None;
        }

        let two = |high: u8, low: u8| i32::from(high - b'0') * 10 + i32::from(low - b'0');
        let hours = two(h1, h2);
        let minutes = two(m1, m2);
        // Go accepts offsets of exactly 24 hours and of 60 minutes.
        if hours > 24 || minutes > 60 {
            return None;
        }
        self.offset = (hours * 60 + minutes) * if sign == b'-' { -1 } else { 1 };
        reader.rest = &[];
        Some(())
    }

    /// Formats the time in two ways in which Docker shows it: as Go's `time.Time.String` does, and as RFC 3339.
    fn print(&self) -> Timestamp {
        let date = format!("{:04}-{:02}-{:02}", self.year, self.month, self.day);
        let mut clock = format!("{:02}:{:02}:{:02}", self.hour, self.minute, self.second);
        if self.nanoseconds > 0 {
            let fraction = format!("{:09}", self.nanoseconds);
            clock = format!("{clock}.{}", fraction.trim_end_matches('0'));
        }

        let sign = if self.offset < 0 { '-' } else { '+' };
        let hours = self.offset.abs() / 60;
        let minutes = self.offset.abs() % 60;
        let zone = format!("{sign}{hours:02}{minutes:02}");
        if self.offset == 0 {
            let go = format!("{date} {clock} +0000 UTC");
            return Timestamp { go, rfc3339: format!("{date}T{clock}Z") };
        }
        Timestamp {
            // Go prints the offset and the name of the zone. A zone without a name repeats its offset.
            go: format!("{date} {clock} {zone} {zone}"),
            rfc3339: format!("{date}T{clock}{sign}{hours:02}:{minutes:02}"),
        }
    }
}

fn days_in(month: u32, year: u32) -> u32 {
    match month {
        2 if year.is_multiple_of(4) && (!year.is_multiple_of(100) || year.is_multiple_of(400)) => {
            29
        }
        2 => 28,
        4 | 6 | 9 | 11 => 30,
        _ => 31,
    }
}
