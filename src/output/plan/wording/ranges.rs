//! Writes consecutive ports and numbered nodes as ranges, such as `4002-4008` and `web-1..3`.

use std::collections::BTreeSet;

/// Splits `items` into runs of three or more in which each `follows` the one before. Any other item stands alone.
pub(in crate::output::plan) fn runs<T>(
    items: &[T],
    follows: impl FnMut(&T, &T) -> bool,
) -> Vec<&[T]> {
    let chunks = items.chunk_by(follows);
    chunks.flat_map(|run| run.chunks(if run.len() < 3 { 1 } else { run.len() })).collect()
}

/// Returns items such as `80` and `4002-4008`.
pub(in crate::output::plan) fn port_ranges(ports: &BTreeSet<u32>) -> Vec<String> {
    let ports: Vec<_> = ports.iter().copied().collect();
    let ranges = runs(&ports, |port, next| port + 1 == *next).into_iter().map(|run| match run {
        [first, .., last] => format!("{first}-{last}"),
        _ => run[0].to_string(),
    });
    ranges.collect()
}

/// Whether `next` is `name` with the next number, as `web-10` is for `web-9` and `web-09`.
pub(in crate::output::plan) fn is_next_name(name: &str, next: &str) -> bool {
    let (prefix, digits) = split_number(name);
    digits.parse::<u32>().is_ok_and(|number| {
        next == format!("{prefix}{:0width$}", u64::from(number) + 1, width = digits.len())
    })
}

/// Returns `web-1..3` for the ends of a run of names, or the name itself if it stands alone.
pub(in crate::output::plan) fn name_range(first: &str, last: &str) -> String {
    if first == last { first.to_owned() } else { format!("{first}..{}", split_number(last).1) }
}

fn split_number(name: &str) -> (&str, &str) {
    name.split_at(name.trim_end_matches(|it: char| it.is_ascii_digit()).len())
}
