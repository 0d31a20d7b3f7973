//! Ports that Docker cannot read.

use swarm_plan_core::plural;
use swarm_plan_core::source::Span;

use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::rules::framework::rule::RuleContext;
use crate::rules::refusals::{FindingWording, words};

/// Describes an invalid item of `ports`. Ranges of different lengths, as in `8000-8002:80-81`, get their own message.
pub(super) fn port(text: &str) -> FindingWording {
    let Some((published, targets)) = unequal_range_lengths(text) else {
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

/// Whether a text is a range of ports, such as `7000-7003`.
pub(super) fn is_range(text: &str) -> bool {
    text.contains('-') && length(text).is_some()
}

/// Says how to replace a port in long form that has a range at `span`, which only the short form allows.
pub(super) fn range_help(span: Span, context: &RuleContext) -> String {
    const EACH_PORT: &str = "write a separate entry for each port";

    let port = context.editable_entry_at(span).and_then(|it| it.container());
    let value = |key: &str| Some(context.text(port?.get(key)?.span()).trim_matches(['"', '\'']));
    if value("mode").is_some_and(|it| it != "ingress") {
        return format!("{EACH_PORT}, because host mode has no ranges");
    }
    let Some(target) = value("target") else { return EACH_PORT.to_owned() };

    let published = value("published").map_or_default(|it| format!("{it}:"));
    let protocol = value("protocol").filter(|it| *it != "tcp").map(|it| format!("/{it}"));
    let short = format!("{published}{target}{}", protocol.unwrap_or_default());
    // Docker would reject this short form too.
    if unequal_range_lengths(&short).is_some() {
        return EACH_PORT.to_owned();
    }
    format!(
        "write a range in the short form, such as {}",
        backticked_snippet(&format!("\"{short}\""))
    )
}

/// Returns the numbers of published and target ports if they are ranges of different lengths.
fn unequal_range_lengths(text: &str) -> Option<(u32, u32)> {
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
