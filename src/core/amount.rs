//! Formats CPUs, memory and durations: short for people, or exactly for a file.

use crate::plural::format_count;
use crate::value::duration;

/// The billionths of a CPU in a whole one.
const CPU: u64 = 1_000_000_000;

/// The units of memory with their bytes, the largest first.
const UNITS: [(&str, u64); 4] =
    [("TiB", 1 << 40), ("GiB", 1 << 30), ("MiB", 1 << 20), ("KiB", 1 << 10)];

/// Formats billionths of a CPU as an exact decimal number, such as `1.5`.
pub fn format_cpus(nano: i64) -> String {
    let size = nano.unsigned_abs();
    let text = format!("{}{}.{:09}", sign(nano), size / CPU, size % CPU);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Like [`format_cpus`], with the unit: `1 CPU` or `0.5 CPUs`.
pub fn format_cpus_with_unit(nano: i64) -> String {
    let unit = if nano.unsigned_abs() == CPU { "CPU" } else { "CPUs" };
    format!("{} {unit}", format_cpus(nano))
}

/// Formats bytes, such as `512 MiB` or `1.5 GiB`. Rounds down, so that a node has what is shown.
pub fn format_memory(bytes: i64) -> String {
    memory_next_to(bytes, bytes)
}

/// Like [`format_memory`], for an amount that is compared with an `other`. The unit is small enough to tell the two
/// apart.
pub fn memory_next_to(bytes: i64, other: i64) -> String {
    let size = bytes.unsigned_abs();
    for (name, unit) in UNITS {
        let shown = tenths(size, unit);
        let looks_equal = bytes != other && shown == tenths(other.unsigned_abs(), unit);
        if size >= unit && !looks_equal {
            let number = format!("{}.{}", shown / 10, shown % 10);
            return format!("{}{} {name}", sign(bytes), number.trim_end_matches(".0"));
        }
    }

    format_count(bytes, "byte")
}

/// Returns the whole tenths of a unit. Docker drops the fraction of a byte in `1.1G`, which is added again.
fn tenths(bytes: u64, unit: u64) -> u128 {
    (u128::from(bytes) * 10 + 9) / u128::from(unit)
}

fn sign(amount: i64) -> &'static str {
    if amount < 0 { "-" } else { "" }
}

/// Formats bytes exactly, as in a stack file: `512M` or `1536M`.
pub fn memory_written(bytes: i64) -> String {
    let units = [("G", 1 << 30), ("M", 1 << 20), ("K", 1 << 10)];
    match units.into_iter().find(|(_, unit)| bytes % unit == 0) {
        Some((name, unit)) => format!("{}{name}", bytes / unit),
        None => bytes.to_string(),
    }
}

/// Formats milliseconds as a rounded duration, such as `0.5s`, `40s`, `1m55s` or `2h5m`.
pub fn format_duration(millis: u64) -> String {
    let seconds = millis.saturating_add(500) / 1000;
    let minutes = seconds % 3600 / 60;
    let tenths = millis % 1000 / 100;
    let part = |amount: u64, unit: &str| {
        if amount == 0 { String::new() } else { format!("{amount}{unit}") }
    };

    match seconds {
        0..10 if tenths > 0 => format!("{}.{tenths}s", millis / 1000),
        0..60 => format!("{seconds}s"),
        60..3600 => format!("{minutes}m{}", part(seconds % 60, "s")),
        _ => format!("{}h{}", seconds / 3600, part(minutes, "m")),
    }
}

/// Formats nanoseconds exactly, as in a stack file: `1m30s` or `2m`.
pub fn time_written(nanoseconds: i64) -> String {
    duration::format(nanoseconds).replace("m0s", "m").replace("h0m", "h")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cpus_are_exact() {
        assert_eq!(
            [1_500_000_000, -4_000_000_000, 1].map(format_cpus),
            ["1.5", "-4", "0.000000001"]
        );
        assert_eq!([1_000_000_000, 0].map(format_cpus_with_unit), ["1 CPU", "0 CPUs"]);
    }

    #[test]
    fn memory_is_rounded_down() {
        assert_eq!(
            [1 << 30, 2000 << 20, 1_181_116_006].map(format_memory),
            ["1 GiB", "1.9 GiB", "1.1 GiB"]
        );
        assert_eq!(
            [12, -(512 << 20), i64::MIN].map(format_memory),
            ["12 bytes", "-512 MiB", "-8388608 TiB"]
        );
    }

    #[test]
    fn compared_amounts_never_look_equal() {
        assert_eq!(memory_next_to(2 << 30, 2100 << 20), "2048 MiB");
        assert_eq!(memory_next_to(2 << 30, 4 << 30), "2 GiB");

        for shift in 0..42 {
            let more = (2 << 30) + (1 << shift);
            assert_ne!(memory_next_to(2 << 30, more), memory_next_to(more, 2 << 30));
        }
    }

    #[test]
    fn written_amounts_are_exact() {
        assert_eq!([1536 << 20, 3 << 30, 1001].map(memory_written), ["1536M", "3G", "1001"]);
        let times = [0, 90, 120, 3600, 3605].map(|it| time_written(it * 1_000_000_000));
        assert_eq!(times, ["0s", "1m30s", "2m", "1h", "1h5s"]);
    }

    #[test]
    fn times_are_rounded() {
        let times =
            [500, 8_001, 40_000, 59_600, 115_000, 7_200_000, 7_500_000].map(format_duration);
        assert_eq!(times, ["0.5s", "8s", "40s", "1m", "1m55s", "2h", "2h5m"]);
    }
}
