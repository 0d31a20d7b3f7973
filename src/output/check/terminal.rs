//! The report of `check` for a terminal: the findings, one closing paragraph, and the verdict.

use std::io;

use termcolor::WriteColor;

use crate::output::check::CheckReport;
use crate::output::check::listing::Listing;
use crate::output::style::Style;
use crate::output::summary::{CheckSummary, finding_counts, suggested_commands};
use crate::output::text::{prose_width, wrap_to};
use crate::output::{escape_control_chars, not_checked};

/// Writes the report of `check` for a terminal: the findings, the optional tables, the closing sentences, and the
/// verdict as the last line.
pub(super) fn write(report: &CheckReport, out: &mut dyn WriteColor) -> io::Result<()> {
    let options = report.options;
    let listing = Listing::of(report);
    listing.write(report, options.width, out)?;

    // `-v` includes `--show stacks`, but one line would only repeat the verdict.
    if options.shows_stacks && (report.stacks.len() > 1 || !options.shows_all) {
        write_counts_by_stack(report, out)?;
    }
    if options.shows_all
        && let Some(gaps) = &report.not_checked
    {
        not_checked::table_with_all_names(gaps, options.width, out)?;
    }

    let CheckSummary { status, verdict, sentences } = CheckSummary::of(report);
    // `column` is where the text starts. Later lines are indented by two spaces, the width of the status symbol and its
    // space.
    let wrap = |text: &str, column| {
        wrap_to(&escape_control_chars(text), column, 2, prose_width(options.width))
    };
    let closing = listing.omissions().into_iter().chain(sentences);
    for sentence in closing.chain(report.corrections.sentences()).chain(suggested_commands(report))
    {
        Style::Prose.write_line(&wrap(&sentence, 0), out)?;
    }

    status.write(out)?;
    write!(out, " ")?;
    Style::Strong.write_line(&wrap(&verdict, 2), out)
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
