//! Corrections for amounts of memory and numbers of CPUs, such as those in the notation of Kubernetes.

use swarm_plan_core::source::Span;

use crate::behavior::message_format::spelling_fix_title;
use crate::rules::framework::diagnostic::Fix;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::RuleContext;

/// Returns the fix that replaces an invalid amount, `written`, with the one that is `meant`, such as `512Mi` with
/// `512M`.
pub(super) fn fix(
    span: Span,
    written: &str,
    meant: Option<String>,
    context: &RuleContext,
) -> Option<Fix> {
    let meant = meant?;
    let text = context.whole_text(span);
    // The span may start inside the value, or one byte before it at a quote, so look for the value around there.
    let start = (span.start().saturating_sub(written.len())..=span.start() + 1)
        .find(|offset| text.get(*offset..).is_some_and(|rest| rest.starts_with(written)))?;

    // The span of a YAML value includes its quotes.
    let quote = usize::from(text[..start].ends_with(['"', '\'']));
    let site = context.editable_entry_at(Span::new(
        span.source,
        start - quote,
        start + written.len() + quote,
    ))?;
    Patch::risky(site.replace(&meant), spelling_fix_title(Some(&meant)))
}

/// Returns the amount of memory that a value such as `512Mi`, `1,5G` or `2 gigs` means.
pub(super) fn size(text: &str) -> Option<String> {
    let (number, unit) = split(text)?;
    let unit = match unit.as_str() {
        "k" | "ki" | "kb" | "kilobytes" => 'K',
        "m" | "mi" | "mb" | "mo" | "meg" | "megs" | "megabytes" => 'M',
        "g" | "gi" | "gb" | "go" | "gig" | "gigs" | "gigabytes" => 'G',
        _ => return None,
    };
    Some(format!("{number}{unit}"))
}

/// Returns the number of CPUs that a value such as `500m`, `0,5` or `2 cores` means.
pub(super) fn cpus(text: &str) -> Option<String> {
    let (number, unit) = split(text)?;
    let divisor = match unit.as_str() {
        "" | "cpu" | "cpus" | "core" | "cores" => 1.0,
        "m" => 1000.0,
        "%" => 100.0,
        _ => return None,
    };
    Some((number / divisor).to_string()).filter(|it| swarm_plan_core::value::cpus::read(it).is_ok())
}

/// Splits a value into its number and its unit in lower case.
fn split(text: &str) -> Option<(f64, String)> {
    let unit = text.trim_start_matches(|it: char| it.is_ascii_digit() || ".,".contains(it));
    let number = &text[..text.len() - unit.len()];
    // The comma in `1,024` may separate thousands.
    if number.split_once(',').is_some_and(|(_, digits)| digits.len() > 2) {
        return None;
    }
    Some((number.replace(',', ".").parse().ok()?, unit.trim().to_ascii_lowercase()))
}
