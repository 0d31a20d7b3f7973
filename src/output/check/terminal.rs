//! The report of `check` for a terminal: the findings, one closing paragraph, and the verdict.

use std::io;

use termcolor::WriteColor;

use crate::output::check::listing::Listing;
use crate::output::check::{CheckReport, suggestion};
use crate::output::style::Style;
use crate::output::summary::{CheckSummary, finding_counts, next_steps};
use crate::output::{escape_control_chars, gaps};
use crate::review::text::{prose_width, wrap_to};

/// Writes the report of `check` for a terminal: the findings, the optional tables, the closing sentences, and the
/// verdict as the last line.
pub(super) fn write(report: &CheckReport, out: &mut dyn WriteColor) -> io::Result<()> {
    let options = report.options;
    let listing = Listing::of(report);
    listing.write(report, options.width, out)?;
    if let Some(block) = suggestion::most_useful(report) {
        block.write_labeled("suggestion", options.width, out)?;
        writeln!(out)?;
    }

    // `-v` includes `--show stacks`, but one line would only repeat the verdict.
    if options.shows_stacks && (report.stacks.len() > 1 || !options.shows_all) {
        write_counts_by_stack(report, out)?;
    }
    if options.shows_all
        && let Some(gaps) = &report.gaps
    {
        gaps::table_with_all_names(gaps, options.width, out)?;
    }

    let CheckSummary { status, verdict, sentences, advice } =
        CheckSummary::of(report, &listing.reported_variables);
    let steps = next_steps(report, advice);
    for sentence in listing.omissions().into_iter().chain(sentences).chain(steps) {
        let text = wrap_to(&escape_control_chars(&sentence), 0, 2, prose_width(options.width));
        Style::Prose.write_line(&text, out)?;
    }

    status.write(out)?;
    write!(out, " ")?;
    // The text is indented by the width of the status symbol and its space.
    let verdict = wrap_to(&escape_control_chars(&verdict), 2, 2, prose_width(options.width));
    Style::Strong.write_line(&verdict, out)
}

/// Writes a line for each stack, such as `shop: 2 errors and 1 warning`.
fn write_counts_by_stack(report: &CheckReport, out: &mut dyn WriteColor) -> io::Result<()> {
    for stack in &report.stacks {
        let counts = finding_counts(stack.findings().map(|it| it.severity));
        Style::Strong.write(&escape_control_chars(&stack.label()), out)?;
        writeln!(out, ": {}", if counts.is_empty() { "no findings" } else { &counts })?;
    }
    writeln!(out)
}
