//! The diff as a pull request comment: the verdict, the new findings and a table of the edits.

use std::io;

use swarm_plan_core::plan::Plan;
use termcolor::{NoColor, WriteColor};

use crate::output::changes::answer::DiffAnswer;
use crate::output::changes::blocks::{EditBlock, EditTargets};
use crate::output::changes::body::{AFTER_HALT, DiffBody};
use crate::output::changes::headline::Headline;
use crate::output::changes::place::{FileLine, LinesByFile};
use crate::output::changes::row::ReachedByDeploy;
use crate::output::changes::{View, left};
use crate::output::finding::FindingBlock;
use crate::output::links::WebLinks;
use crate::output::markdown::{MarkdownComment, code, folded, plain, with_code};
use crate::output::plan::markdown_placement;
use crate::output::text::in_column;
use crate::output::{PlanFormat, escaped};

/// The most lines in a cell. A longer block takes several rows, so that a full comment can end between them.
const MAX_LINES: usize = 40;

/// The most names in a line.
const MAX_NAMES: usize = 16;

pub(super) fn write(
    answer: &DiffAnswer,
    plan: Option<&Plan>,
    view: View,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let mut comment = MarkdownComment::default();
    let report = DiffBody::of(&[&answer.content], view);
    comment.end_with(answer.gaps.markdown(view) + &totals(&report));
    body(&report, answer.remark, &[&PlanText::of(answer, plan, view)?], view, &mut comment);
    write!(out, "{}", comment.into_text())
}

/// Makes some Markdown a link to a place.
fn link(markdown: String, place: Option<&FileLine>, links: WebLinks) -> String {
    match place {
        Some(place) => links.to(&place.file, place.line, markdown),
        None => markdown,
    }
}

/// Returns the paragraph with the totals, or an empty string.
pub(super) fn totals(body: &DiffBody) -> String {
    if body.totals.is_empty() { String::new() } else { format!("\n{}\n", body.totals.join(" ")) }
}

/// Adds the report of one or more stacks without the gaps. A `remark` follows the first line.
pub(super) fn body(
    body: &DiffBody,
    remark: Option<&str>,
    plans: &[&PlanText],
    view: View,
    comment: &mut MarkdownComment,
) {
    problems(body, remark, comment);
    changes(body, view, comment);
    listings(body, comment);
    remaining_objects(body, view, comment);
    placements(plans, comment);
}

/// Adds the first line with the details of the worst problem, and lists the others.
fn problems(body: &DiffBody, remark: Option<&str>, comment: &mut MarkdownComment) {
    let Headline { label, text, remarks, .. } = &body.headline;
    let label = label.as_ref().map(|it| plain(it) + ": ").unwrap_or_default();
    // A notification might show only the heading, so it names the services too.
    let services = body.leading_problem().map(|it| plain(&it.block.context())).unwrap_or_default();
    comment.close(&format!("### {} {label}{}{services}\n", body.status.emoji(), with_code(text)));

    let first = body
        .leading_problem()
        .into_iter()
        .flat_map(|it| {
            FindingBlock { services: Vec::new(), ..it.block.clone() }.markdown_details(body.links)
        })
        .chain(remarks.iter().map(|it| with_code(it)))
        .chain(remark.map(str::to_owned));
    if let Some(text) = first.reduce(|all, it| format!("{all}<br>{it}")) {
        comment.add(&format!("\n{text}\n"));
    }

    let others = body.other_problems().iter().map(|problem| {
        let mut lines = vec![with_code(&problem.title())];
        if !problem.is_doubt() {
            lines.extend(problem.block.markdown_details(body.links));
        }
        format!("- {} {}\n", problem.sign.emoji(), lines.join("<br>"))
    });
    // A deploy that stops does not get as far as placing tasks.
    let of_plans =
        body.stacks.iter().filter(|it| it.halt.is_none()).flat_map(|it| &it.plan_problems);
    let title = if body.headline.has_first_problem { "Other problems:" } else { "Problems:" };
    list(title, others.chain(of_plans.map(|it| it.markdown_item(body.links))), comment);
}

/// Adds the tables of edits in the order in which the deploy reaches them.
fn changes(body: &DiffBody, view: View, comment: &mut MarkdownComment) {
    table(None, &body.blocks(ReachedByDeploy::Yes), body.links, view, comment);

    if view.placement {
        for remedy in &body.remedies {
            comment.add(&format!("\nHelp: {}\n", with_code(remedy)));
        }
    }
    for halt in &body.halts {
        comment.add(&format!("\n{}\n", with_code(halt)));
    }

    for (reached, title) in AFTER_HALT {
        table(Some(title), &body.blocks(reached), body.links, view, comment);
    }
}

fn listings(body: &DiffBody, comment: &mut MarkdownComment) {
    for chart in body.stacks.iter().flat_map(|it| &it.timeline) {
        comment.add(&chart.markdown());
    }
    for listing in body.listings() {
        let lines = listing.lines.iter().map(|it| format!("    {}\n", escaped(it)));
        comment.add(&format!(
            "\n{}\n\n{}",
            with_code(&listing.text),
            lines.collect::<Vec<_>>().concat()
        ));
    }
}

/// Lists the objects that are not removed, and on request those that are unchanged.
fn remaining_objects(body: &DiffBody, view: View, comment: &mut MarkdownComment) {
    let left = body.left.iter().map(|it| with_code(&left::sentence(it, view.unchanged)));
    list(&format!("{}:", left::TITLE), left.map(|it| format!("- {it}\n")), comment);

    if view.unchanged {
        let unchanged = body
            .unchanged
            .iter()
            .map(|(object, names)| format!("- {}: {}\n", object.word(), code(&names.join(", "))));
        list("Unchanged:", unchanged, comment);
    }
}

/// Adds a folded section for each plan that says where the tasks run.
fn placements(plans: &[&PlanText], comment: &mut MarkdownComment) {
    for PlanText { stack, after } in plans {
        let of = if plans.len() > 1 { format!(" of {stack}") } else { String::new() };
        let title = format!("After the deploy{of}");
        if after.as_ref().is_some_and(|it| !comment.add(&folded(&title, it))) {
            comment.add(&format!("\n{}: too long for a comment.\n", plain(&title)));
        }
    }
}

fn list(title: &str, items: impl Iterator<Item = String>, comment: &mut MarkdownComment) {
    let items: Vec<_> = items.collect();
    if !items.is_empty() {
        comment.add(&format!("\n{title}\n\n"));
        comment.add_all(&items, |count| format!("- and {count} more\n"));
    }
}

/// The parts of a stack's plan that appear in a pull request comment.
#[derive(Default)]
pub(super) struct PlanText {
    stack: String,
    /// Where the tasks run, if that changes or was asked for.
    after: Option<String>,
}

impl PlanText {
    pub(super) fn of(answer: &DiffAnswer, plan: Option<&Plan>, view: View) -> io::Result<Self> {
        let mut text = Self { stack: answer.content.label.clone(), ..Self::default() };
        let Some(plan) = plan else { return Ok(text) };

        if view.placement {
            text.after = Some(text_of(|out| {
                PlanFormat::Markdown.write_for(plan, &answer.swarm, &answer.entrances, out)
            })?);
        } else if answer.content.halt.is_none() && answer.moves_tasks {
            text.after = Some(text_of(|out| markdown_placement(plan, &answer.entrances, out))?);
        }
        Ok(text)
    }
}

fn text_of(write: impl FnOnce(&mut dyn WriteColor) -> io::Result<()>) -> io::Result<String> {
    let mut text = NoColor::new(Vec::new());
    write(&mut text)?;
    Ok(String::from_utf8_lossy(text.get_ref()).into_owned())
}

fn table(
    title: Option<&str>,
    blocks: &[&EditBlock],
    links: WebLinks,
    view: View,
    comment: &mut MarkdownComment,
) {
    if blocks.is_empty() {
        return;
    }

    let title = title.map(|it| format!("\n{it}\n")).unwrap_or_default();
    comment.add(&format!("{title}\n| Change | Edit |\n|---|---|\n"));
    let rows: Vec<String> = blocks.iter().flat_map(|it| rows(it, links, view)).collect();
    comment.add_all(&rows, |count| format!("| and {count} more | |\n"));
}

fn rows(block: &EditBlock, links: WebLinks, view: View) -> Vec<String> {
    let targets: Vec<_> =
        block.targets.iter().flat_map(|it| target_lines(it, links, view)).collect();
    let edits = edit_lines(block, links);

    let cell =
        |all: &[String], row| all.chunks(MAX_LINES).nth(row).unwrap_or_default().join("<br>");
    let rows = 0..targets.len().max(edits.len()).div_ceil(MAX_LINES);
    rows.map(|it| format!("| {} | {} |\n", cell(&targets, it), cell(&edits, it))).collect()
}

/// Returns the link to some places in parentheses, after a space.
fn place_suffix(places: &LinesByFile, links: WebLinks) -> String {
    match places.text() {
        Some(text) => format!(" ({})", link(plain(&text), places.first().as_ref(), links)),
        None => String::new(),
    }
}

/// Returns the lines of a target in the column "Change".
fn target_lines(target: &EditTargets, links: WebLinks, view: View) -> Vec<String> {
    let sign = plain(target.sign.sign());
    let kind = target.kind_prefix();
    let colon = if target.effect.is_empty() { "" } else { ": " };
    let effect = with_code(&target.effect);
    let place = place_suffix(&target.place, links);

    let per_line = if view.shows_all() { MAX_NAMES } else { usize::MAX };
    let names =
        target.names.chunks(per_line).map(|names| code(&in_column(names, view.max_names())));
    names
        .map(|names| format!("{sign} {} {kind}{names}{colon}{effect}{place}", target.word))
        .collect()
}

/// Returns the lines of a block in the column "Edit".
fn edit_lines(block: &EditBlock, links: WebLinks) -> Vec<String> {
    let mut cell = Vec::new();
    for (edit, place) in &block.edits {
        let place = place_suffix(place, links);
        if let [only] = &edit.lines[..] {
            cell.push(format!("{}: {}{place}", plain(&edit.name), code(only)));
        } else {
            cell.push(format!("{}{place}:", plain(&edit.name)));
            cell.extend(edit.lines.iter().map(|it| code(it)));
        }
    }

    cell.extend(block.notes.iter().map(|it| with_code(it)));
    cell
}
