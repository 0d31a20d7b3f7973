//! What a report did not check: a short form by default, and a table of all topics with `-v`.
//!
//! Start with `topic`, which groups the unchecked inputs and describes each group. `sentences` has the short form.

mod sentences;
mod topic;

pub(super) use sentences::{advice_for_commands, advice_for_files, summary};

use std::io;

use quick_xml::escape::escape;
use swarm_plan_core::plural::NAMED;
use swarm_plan_lint::analysis::gaps::Gaps;
use termcolor::WriteColor;

use crate::output::gaps::sentences::{offline_limits, unread_inputs};
use crate::output::gaps::topic::{Coverage, GapTopic, topics};
use crate::output::markdown::{escape_markdown, message_to_markdown};
use crate::output::style::Style;
use crate::review::text::{padded, prose_width, wrap_to};

/// The part of a verdict for the stacks that a limit hides, whose number is not known.
pub(super) const STACKS_BEYOND_LIMIT: &str = "some stacks were not checked";

/// The maximum width of a line in columns, also in a pipe.
const WIDEST: usize = 100;

/// The width of the indentation, and of the space between the two columns.
const MARGIN: usize = 2;

/// Writes the sentences of the closing paragraph for a terminal of `width` columns.
pub(super) fn human(
    gaps: &Gaps,
    main_limit: Option<&str>,
    width: usize,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    closing_sentences(gaps, main_limit).try_for_each(|it| {
        Style::Prose.write_line(&wrap_to(&it, 0, MARGIN, prose_width(width)), out)
    })
}

fn closing_sentences(gaps: &Gaps, main_limit: Option<&str>) -> impl Iterator<Item = String> {
    unread_inputs(gaps).into_iter().chain(offline_limits(gaps, main_limit))
}

/// Writes a table in which no name is left out, followed by an empty line.
pub(super) fn table_with_all_names(
    gaps: &Gaps,
    width: usize,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let topics = topics(gaps, Coverage::AllNames);
    write_section(&topics, width, out)?;
    if topics.is_empty() { Ok(()) } else { writeln!(out) }
}

/// Writes a table that also has the topics of nearly every report, after an empty line.
pub(super) fn table_with_all_topics(
    gaps: &Gaps,
    width: usize,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let topics = topics(gaps, Coverage::AllTopics);
    if !topics.is_empty() {
        writeln!(out)?;
    }
    write_section(&topics, width, out)
}

/// Returns the gaps as one sentence, or `None` if there are none.
pub(super) fn sentence(gaps: &Gaps) -> Option<String> {
    let topics = topics(gaps, Coverage::Usual);
    let phrases: Vec<_> = topics.iter().map(GapTopic::with_explanation).collect();
    (!phrases.is_empty()).then(|| format!("Not checked: {}.", phrases.join("; ")))
}

fn write_section(topics: &[GapTopic], width: usize, out: &mut dyn WriteColor) -> io::Result<()> {
    let width = width.min(WIDEST);
    match topics {
        [] => Ok(()),
        [only] => write_line(&only.with_explanation(), width, out),
        _ => write_table(topics, width, out),
    }
}

fn write_line(text: &str, width: usize, out: &mut dyn WriteColor) -> io::Result<()> {
    writeln!(out, "{}", wrap_to(&format!("Not checked: {text}"), 0, MARGIN, width))
}

/// Writes the "Not checked" table. Each row has a subject, such as `external network proxy`, and says how to get it
/// checked, or why it was not. A subject that is too long for the first column gets a line of its own.
fn write_table(topics: &[GapTopic], width: usize, out: &mut dyn WriteColor) -> io::Result<()> {
    // Leave at least two fifths of the width for the explanations.
    let room = (width * 3 / 5).saturating_sub(2 * MARGIN);
    let subjects: Vec<_> = topics.iter().map(|it| it.subject_within(room)).collect();
    let longest = subjects.iter().flatten().map(|it| it.chars().count()).max().unwrap_or(MARGIN);
    let column = longest + 2 * MARGIN;

    writeln!(out, "Not checked:")?;
    for (topic, subject) in topics.iter().zip(subjects) {
        if subject.is_none() {
            let subject = topic.subject_cut_to(WIDEST - MARGIN);
            writeln!(out, "  {}", wrap_to(&subject, MARGIN, 2 * MARGIN, width))?;
        }
        write!(out, "  {}  ", padded(&subject.unwrap_or_default(), longest))?;
        Style::Dim.write_line(&wrap_to(&topic.explanation(), column, column, width), out)?;
    }
    Ok(())
}

/// Returns the sentences of the closing paragraph as Markdown, each after an empty line.
pub(super) fn markdown(gaps: &Gaps, main_limit: Option<&str>) -> String {
    let paragraphs =
        closing_sentences(gaps, main_limit).map(|it| format!("\n{}\n", message_to_markdown(&it)));
    paragraphs.collect::<Vec<_>>().concat()
}

/// Lists the usual topics that were not checked in Markdown, after an empty line. Each item says how to get it checked,
/// or why it was not.
pub(super) fn markdown_list(gaps: &Gaps) -> String {
    let describe = |topic: &GapTopic| {
        format!(
            "{} ({})",
            escape_markdown(&topic.subject(NAMED)),
            message_to_markdown(&topic.explanation())
        )
    };
    let items: Vec<_> = topics(gaps, Coverage::Usual).iter().map(describe).collect();

    match &items[..] {
        [] => String::new(),
        [only] => format!("\nNot checked: {only}\n"),
        _ => format!("\nNot checked:\n\n- {}\n", items.join("\n- ")),
    }
}

/// Returns the section for an HTML page.
pub(super) fn html(gaps: &Gaps) -> String {
    html_list(gaps).map_or_default(|list| html_footer(&list))
}

/// Like [`html`], but the list is hidden until the reader opens it.
pub(super) fn folded_html(gaps: &Gaps) -> String {
    let Some(list) = html_list(gaps) else { return String::new() };
    let details =
        format!("<details><summary>All inputs that were not checked</summary>{list}</details>");
    format!("<footer class=\"unchecked\">{details}</footer>\n")
}

fn html_footer(content: &str) -> String {
    format!("<footer class=\"unchecked\"><h2>Not checked</h2>\n{content}</footer>\n")
}

fn html_list(gaps: &Gaps) -> Option<String> {
    let items: String = topics(gaps, Coverage::AllTopics).iter().map(html_item).collect();
    (!items.is_empty()).then(|| format!("<ul>\n{items}</ul>"))
}

fn html_item(topic: &GapTopic) -> String {
    let mut explanation = String::new();
    for (index, part) in topic.explanation().split('`').enumerate() {
        let (open, close) = if index % 2 == 1 { ("<code>", "</code>") } else { ("", "") };
        explanation.extend([open, &escape(part), close]);
    }

    let subject = escape(topic.subject(NAMED));
    format!("<li>{subject} <span class=\"soft\">({explanation})</span></li>\n")
}
