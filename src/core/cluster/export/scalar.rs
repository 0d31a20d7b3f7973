//! Formats values as single-line YAML that reads back unchanged.

use std::fmt::Write;

use crate::amount;
use crate::yaml::emit::reads_as_other;

/// Formats a string for YAML. It gets quotes if it has special characters, or would be read as another type, as `no`
/// and `1.5` would.
pub(super) fn scalar(text: &str) -> String {
    /// The line and paragraph separators, the byte order mark, and two characters that YAML forbids.
    const UNPRINTABLE: [char; 5] = ['\u{2028}', '\u{2029}', '\u{feff}', '\u{fffe}', '\u{ffff}'];

    let is_plain = |c: char| c.is_ascii_alphanumeric() || "_./-".contains(c);
    let is_plain_start = |c: char| c.is_ascii_alphanumeric() || "_/".contains(c);
    let looks_plain = text.starts_with(is_plain_start) && text.chars().all(is_plain);
    if looks_plain && !reads_as_other(text) {
        return text.to_owned();
    }

    let mut out = String::from('"');
    for c in text.chars() {
        match c {
            '"' | '\\' => out.extend(['\\', c]),
            c if c.is_control() || UNPRINTABLE.contains(&c) => {
                let _ = write!(out, "\\u{:04x}", c as u32);
            }
            c => out.push(c),
        }
    }
    out.push('"');
    out
}

/// Formats strings as a flow list.
pub(super) fn list<'a>(texts: impl IntoIterator<Item = &'a str>) -> String {
    let texts: Vec<_> = texts.into_iter().map(scalar).collect();
    format!("[{}]", texts.join(", "))
}

/// Formats string pairs as a flow mapping.
pub(super) fn map<'a>(entries: impl IntoIterator<Item = (&'a String, &'a String)>) -> String {
    let entries =
        entries.into_iter().map(|(key, value)| format!("{}: {}", scalar(key), scalar(value)));
    let entries: Vec<_> = entries.collect();
    format!("{{{}}}", entries.join(", "))
}

/// Makes a string safe for a one-line comment.
pub(super) fn comment(text: &str) -> String {
    text.chars()
        .map(|c| if c.is_control() || c == '\u{2028}' || c == '\u{2029}' { ' ' } else { c })
        .collect()
}

/// Formats a CPU amount as `cpus` if two decimals are enough, and otherwise as `nano_cpus`.
pub(super) fn cpus(nano: i64) -> String {
    let nano = nano.max(0);
    if nano % 10_000_000 == 0 {
        format!("cpus: {}", amount::format_cpus(nano))
    } else {
        format!("nano_cpus: {nano}")
    }
}

/// Formats a memory amount in GiB or MiB if that is exact, and otherwise in bytes.
pub(super) fn memory(bytes: i64) -> String {
    let bytes = bytes.max(0);
    match bytes {
        0 => "memory: 0".to_owned(),
        _ if bytes % (1 << 20) == 0 => format!("memory: {}iB", amount::memory_written(bytes)),
        _ => format!("memory_bytes: {bytes}"),
    }
}
