//! Ports in short form that Docker cannot read.

use swarm_plan_core::plural;

use crate::models::message_format::backticked;
use crate::rules::refusals::{FindingWording, words};

pub(super) fn port(text: &str) -> FindingWording {
    let Some((published, targets)) = uneven(text) else {
        return words(
            format!("{} is not a valid port", backticked(text)),
            "write `[[ADDRESS:]PUBLISHED:]TARGET[/PROTOCOL]`, such as `8080:80/tcp`",
        );
    };
    words(
        format!(
            "{} has {} for {}",
            backticked(text),
            plural::format_count(published, "published port"),
            plural::format_count(targets, "target port")
        ),
        "write 2 ranges of the same length",
    )
}

/// Returns the numbers of published and target ports if they are ranges of different lengths.
fn uneven(text: &str) -> Option<(u32, u32)> {
    let ports = text.split_once('/').map_or(text, |(ports, _)| ports);
    let (before, targets) = ports.rsplit_once(':')?;
    let published = before.rsplit_once(':').map_or(before, |(_, published)| published);
    let published = length(published)?;
    let targets = length(targets)?;
    (published != targets && targets > 1).then_some((published, targets))
}

/// The number of ports in a range.
fn length(range: &str) -> Option<u32> {
    let (first, last) = range.split_once('-').unwrap_or((range, range));
    let first = first.parse::<u16>().ok()?;
    let last = last.parse::<u16>().ok()?;
    last.checked_sub(first).map(|it| u32::from(it) + 1)
}
