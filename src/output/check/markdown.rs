//! The report of `check` as a pull request comment: the verdict, the findings, and the closing paragraph.

use std::io;

use swarm_plan_core::plural::format_count;
use termcolor::{NoColor, WriteColor};

use crate::output::WIDTH;
use crate::output::check::listing::Listing;
use crate::output::check::{CheckReport, ListedFinding};
use crate::output::finding::FindingBlock;
use crate::output::links::WebLinks;
use crate::output::markdown::{MarkdownComment, fenced_code_block, folded, message_to_markdown};
use crate::output::summary::{CheckSummary, finding_counts};

/// Writes the report of `check` as a pull request comment. The excerpts, and the findings below the severity that the
/// report prints, are collapsed.
pub(super) fn write(report: &CheckReport, out: &mut dyn WriteColor) -> io::Result<()> {
    let listing = Listing::of(report);
    let CheckSummary { status, verdict, sentences, advice } =
        CheckSummary::of(report, &listing.reported_variables);
    // A comment has a size limit, but the verdict and the closing paragraphs must always appear. `close` adds text
    // regardless of the limit, and `end_with` reserves room at the end.
    let mut comment = MarkdownComment::default();
    comment.close(&format!("### {} {}\n", status.emoji(), message_to_markdown(&verdict)));

    let closing = listing.omissions().into_iter().chain(sentences).chain(advice);
    let paragraphs = closing.map(|it| format!("\n{}\n", message_to_markdown(&it)));
    comment.end_with(paragraphs.collect::<Vec<_>>().concat());

    if !listing.blocks.is_empty() {
        add_list(&items(&listing, report, None), &mut comment);
        add_excerpts(&listing, report, &mut comment)?;
    }

    let is_mild = |severity| severity < report.options.least;
    let title = finding_counts(report.findings().map(|it| it.severity).filter(|it| is_mild(*it)));
    let mild = Listing::of_severities(report, is_mild);
    add_folded(&title, &items(&mild, report, None), &mut comment);
    write!(out, "{}", comment.into_text())
}

/// Adds the findings of a report to the comment about a change. `files_url` is where the repository is on the web.
pub(in crate::output) fn add_findings(
    report: &CheckReport,
    title: &str,
    is_folded: bool,
    files_url: Option<&str>,
    comment: &mut MarkdownComment,
) {
    let items = items(&Listing::of(report), report, files_url);
    if is_folded {
        add_folded(title, &items, comment);
    } else {
        comment.add(&format!("\n{title}\n"));
        add_list(&items, comment);
    }
}

/// Returns a list item for each block, with paths that start at the root of the repository.
fn items(listing: &Listing, report: &CheckReport, files_url: Option<&str>) -> Vec<String> {
    let item = |(block, _): &(FindingBlock, ListedFinding)| {
        let mut block = block.clone();
        block.rename_files(|it| report.options.path_in_repository(it).into_owned());
        block.markdown_item(WebLinks { top: files_url, below: "" })
    };
    listing.blocks.iter().map(item).collect()
}

fn add_list(items: &[String], comment: &mut MarkdownComment) {
    comment.add("\n");
    comment.add_all(items, more);
}

/// Adds a collapsed list, halving the number of items until it fits in the comment.
fn add_folded(title: &str, items: &[String], comment: &mut MarkdownComment) {
    let mut shown = items.len();
    while shown > 0 {
        let rest = if shown < items.len() { more(items.len() - shown) } else { String::new() };
        if comment.add(&folded(title, &(items[..shown].concat() + &rest))) {
            return;
        }
        shown /= 2;
    }
}

fn more(omitted: usize) -> String {
    format!("- and {}\n", format_count(omitted, "more finding"))
}

/// Adds the findings as a terminal shows them, collapsed.
fn add_excerpts(
    listing: &Listing,
    report: &CheckReport,
    comment: &mut MarkdownComment,
) -> io::Result<()> {
    let mut page = NoColor::new(Vec::new());
    listing.write(report, WIDTH, &mut page)?;

    if !comment
        .add(&folded("Details", &fenced_code_block(&String::from_utf8_lossy(page.get_ref()))))
    {
        comment.close("\nThe details are too long for a comment.\n");
    }
    Ok(())
}
