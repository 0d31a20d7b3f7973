//! Messages and fixes for invalid durations.

use swarm_plan_core::source::Span;

use crate::behavior::message_format::backticked;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::RuleContext;
use crate::rules::refusals::{FindingWording, words};

pub(super) fn duration(span: Span, context: &RuleContext) -> FindingWording {
    let text = context.text(span).trim_matches(['"', '\'']);
    let site = context.editable_entry_at(span);
    let patch = meant(text).and_then(|meant| site?.replace(&meant));
    words(format!("{} is not a valid duration", backticked(text)), help(text))
        .fix(Patch::safe(patch, "correct the unit"))
}

/// Returns the intended duration, or `None` if the unit is not recognized.
fn meant(text: &str) -> Option<String> {
    let number = text.trim_end_matches(|c: char| c.is_ascii_alphabetic() || c == ' ');
    let unit = text.get(number.len()..)?.trim();
    let unit = match unit {
        "" | "sec" | "secs" | "second" | "seconds" | "s" => "s",
        "min" | "mins" | "minute" | "minutes" | "m" => "m",
        "hr" | "hrs" | "hour" | "hours" | "h" => "h",
        "msec" | "msecs" | "millisecond" | "milliseconds" | "ms" => "ms",
        _ => return None,
    };

    let whole = !number.is_empty() && number.bytes().all(|it| it.is_ascii_digit());
    whole.then(|| format!("{number}{unit}"))
}

fn help(text: &str) -> String {
    let unit = text.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.').trim();
    let number = text.len() > unit.len();
    let number_text = text.trim_end_matches(|c: char| !c.is_ascii_digit());

    match unit {
        "" if number => format!("add a unit: `{text}s`"),
        "sec" | "secs" | "second" | "seconds" if number => format!("write `{number_text}s`"),
        "min" | "mins" | "minute" | "minutes" if number => format!("write `{number_text}m`"),
        "d" | "day" | "days" if number => "write hours instead of days, such as `24h`".to_owned(),
        _ => "write numbers with units, such as `1m30s`".to_owned(),
    }
}
