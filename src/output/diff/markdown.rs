//! Prints the report of `diff` as a pull request comment: the verdict, the findings, and the rows in `diff` code blocks.

use crate::output::diff::report::{ComparedStack, DiffReport, Mark, Section, ShownRow};
use crate::output::links::WebLinks;
use crate::output::markdown::{
    MarkdownComment, block_of, escape_markdown, fenced_code_block, folded, message_to_markdown,
};
use crate::output::plan::markdown_table;
use crate::output::status_symbols::StatusSymbol;
use crate::output::{escape_control_chars, gaps};
use crate::review::text::{MAX_PROSE_WIDTH, wrap_to};

impl DiffReport<'_> {
    /// Renders the report as a pull request comment, in which locations link to the files at `links`.
    pub(super) fn markdown(&self, links: WebLinks) -> MarkdownComment {
        let mut comment = MarkdownComment::default();
        let status = StatusSymbol::from(self.verdict.status()).emoji();
        // A comment has a size limit, but the verdict and the closing paragraphs must always appear. `close` adds text
        // regardless of the limit, and `end_with` reserves room at the end.
        comment.close(&format!("### {status} {}\n", message_to_markdown(&self.verdict_text)));
        comment.end_with(paragraphs(&self.closing) + &gaps::markdown_list(&self.all_gaps));
        comment.add(&paragraphs(&self.base_notes));

        let findings: Vec<_> = self.findings.iter().map(|it| it.markdown_item(links)).collect();
        if !findings.is_empty() {
            comment.add("\n");
            comment.add_all(&findings, |count| format!("- and {count} more\n"));
        }

        let shown = self.sections.iter().take_while(|it| add_section(it, &mut comment)).count();
        if shown < self.sections.len() {
            comment.close("\nThe other changes are too long for a comment.\n");
        }
        for stack in self.stacks {
            add_details(stack, self.stacks.len() > 1, &mut comment);
        }
        comment
    }
}

fn paragraphs(sentences: &[impl AsRef<str>]) -> String {
    sentences
        .iter()
        .flat_map(|it| ["\n".to_owned(), message_to_markdown(it.as_ref()), "\n".to_owned()])
        .collect()
}

/// Adds the changes of one stack, or of several with the same rows, to a pull request comment as a `diff` code block.
/// Returns whether all lines fit within the comment's size limit.
fn add_section(section: &Section, comment: &mut MarkdownComment) -> bool {
    let heading = format!("**{}**", escape_markdown(&section.heading));
    let mut lines: Vec<_> = section.rows.iter().flat_map(row_lines).collect();
    lines.extend(section.omitted.iter().map(|it| format!("  {it}")));

    if lines.is_empty() {
        return comment.add(&format!("\n{heading}\n"));
    }

    // `add` refuses a text that is too long, so retry with half of the lines until it fits.
    let mut shown = lines.len();
    while shown > 0
        && !comment.add(&format!("\n{heading}\n\n{}", block_of("diff", &lines[..shown].join("\n"))))
    {
        shown /= 2;
    }
    shown == lines.len()
}

/// Formats a row of the report for a `diff` code block in Markdown: a heading, and its edits and notes indented below.
/// The first character of a line decides its color there, and `!` stands for a changed line.
fn row_lines(row: &ShownRow) -> Vec<String> {
    // Each wrapped line repeats the mark, to keep its color.
    let wrapped = |mark: char, indent: usize, text: &str| {
        let text = wrap_to(&escape_control_chars(text), indent, 0, MAX_PROSE_WIDTH - indent);
        let lines = text.lines().enumerate().map(|(index, line)| {
            let indent = if index == 0 { indent } else { indent + 2 };
            format!("{mark}{:indent$}{line}", "")
        });
        lines.collect::<Vec<_>>()
    };

    let heading = escape_control_chars(&format!("{} {}", row.subject, row.predicate)).into_owned();
    // The usual sign for a risk is `!`, which would look like a changed line here.
    let symbol = if row.symbol == StatusSymbol::Risk { "#" } else { row.symbol.sign() };
    let mut lines = vec![format!("{symbol} {}", wrap_to(&heading, 2, 2, MAX_PROSE_WIDTH))];
    for edit in &row.edits {
        let mark = if edit.mark == Mark::Changed { '!' } else { edit.mark.symbol() };
        lines.extend(wrapped(mark, 5, format!("{} {}", edit.text(), edit.remark()).trim_end()));
    }
    lines.extend(row.notes.iter().flat_map(|it| wrapped(' ', 5, it)));
    lines
}

/// Adds the optional sections of a stack: the update chart, the listings, and the folded table of placements.
fn add_details(stack: &ComparedStack, is_one_of_several: bool, comment: &mut MarkdownComment) {
    let details = &stack.details;
    if let Some(chart) = &details.timeline {
        comment.add(&chart.markdown());
    }

    for listing in &details.listings {
        let lines: Vec<_> = listing.lines.iter().map(|it| escape_control_chars(it)).collect();
        let lines = if lines.is_empty() {
            String::new()
        } else {
            format!("\n{}", fenced_code_block(&lines.join("\n")))
        };
        comment.add(&format!("\n{}\n{lines}", message_to_markdown(&listing.text)));
    }

    if let Some(table) = &details.placement {
        let stack_suffix =
            if is_one_of_several { format!(" of {}", stack.label) } else { String::new() };
        let title = format!("After the deploy{stack_suffix}");
        let mut text = Vec::new();
        let is_added = markdown_table(table, &mut text).is_ok()
            && comment.add(&folded(&title, &String::from_utf8_lossy(&text)));
        // A comment has a size limit, and `add` refuses what would exceed it.
        if !is_added {
            comment.add(&format!("\n{}: too long for a comment.\n", escape_markdown(&title)));
        }
    }
}
