//! The diff as a pull request comment: the verdict, the new findings and a table of the edits.

use std::io;

use swarm_plan_core::plan::Plan;
use termcolor::{NoColor, WriteColor};

use crate::output::changes::answer::Answer;
use crate::output::changes::blocks::{Block, Target};
use crate::output::changes::body::{AFTER_HALT, Body};
use crate::output::changes::headline::Headline;
use crate::output::changes::place::{Place, Places};
use crate::output::changes::problem::ListedProblem;
use crate::output::changes::row::Reached;
use crate::output::changes::{View, left};
use crate::output::links::Links;
use crate::output::markdown::{Comment, code, folded, plain, with_code};
use crate::output::plan::{markdown_placement, markdown_problems};
use crate::output::text::in_column;
use crate::output::{PlanFormat, escaped};

/// The most lines in a cell. A longer block takes several rows, so that a full comment can end between them.
const MAX_LINES: usize = 40;

/// The most names in a line.
const MAX_NAMES: usize = 16;

pub(super) fn write(
    answer: &Answer,
    plan: Option<&Plan>,
    view: View,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let mut comment = Comment::default();
    comment.end_with(answer.gaps.markdown(view));
    body(
        &Body::of(&[&answer.content], view),
        answer.remark,
        &[&PlanText::of(answer, plan, view)?],
        view,
        &mut comment,
    );
    write!(out, "{}", comment.into_text())
}

/// Makes some Markdown a link to a place.
fn link(markdown: String, place: Option<&Place>, links: Links) -> String {
    match place {
        Some(place) => links.to(&place.file, place.line, markdown),
        None => markdown,
    }
}

/// Returns the lines below the sentence of a problem.
fn details(problem: &ListedProblem, links: Links) -> Vec<String> {
    let place = problem.rule.map(|(level, rule)| {
        let places = link(code(&problem.places.join(" ")), problem.first_place.as_ref(), links);
        format!("{places}{}, {level} {}", problem.age(), code(rule))
    });
    let help = problem.help.iter().map(|it| format!("Help: {}", with_code(it)));
    place.into_iter().chain(help).chain(problem.notes.iter().map(|it| with_code(it))).collect()
}

/// Adds the report of one or more stacks without the gaps. A `remark` follows the first line.
pub(super) fn body(
    body: &Body,
    remark: Option<&str>,
    plans: &[&PlanText],
    view: View,
    comment: &mut Comment,
) {
    problems(body, remark, comment);
    for text in plans.iter().flat_map(|it| &it.problems) {
        comment.add(text);
    }

    changes(body, view, comment);
    listings(body, comment);
    remaining_objects(body, view, comment);
    placements(plans, comment);
}

/// Adds the first line with the details of the worst problem, and lists the others.
fn problems(body: &Body, remark: Option<&str>, comment: &mut Comment) {
    let Headline { label, text, .. } = &body.headline;
    let label = label.as_ref().map(|it| plain(it) + ": ").unwrap_or_default();
    comment.close(&format!("### {} {label}{}\n", body.status.emoji(), with_code(text)));

    let first = body
        .leading_problem()
        .into_iter()
        .flat_map(|it| details(it, body.links))
        .chain(remark.map(str::to_owned));
    if let Some(text) = first.reduce(|all, it| format!("{all}<br>{it}")) {
        comment.add(&format!("\n{text}\n"));
    }

    let others = body.other_problems().iter().map(|problem| {
        let mut lines = vec![with_code(&problem.sentence(body.has_several))];
        lines.extend(details(problem, body.links));
        format!("- {} {}\n", problem.sign.emoji(), lines.join("<br>"))
    });
    list("Also:", others, comment);
}

/// Adds the tables of edits in the order in which the deploy reaches them.
fn changes(body: &Body, view: View, comment: &mut Comment) {
    table(None, &body.blocks(Reached::Yes), body.links, view, comment);

    if view.placement {
        for remedy in &body.remedies {
            comment.add(&format!("\n{}\n", with_code(remedy)));
        }
    }
    for halt in &body.halts {
        comment.add(&format!("\n{}\n", with_code(halt)));
    }

    for (reached, title) in AFTER_HALT {
        table(Some(title), &body.blocks(reached), body.links, view, comment);
    }
}

fn listings(body: &Body, comment: &mut Comment) {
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
fn remaining_objects(body: &Body, view: View, comment: &mut Comment) {
    let left = body.left.iter().map(|it| with_code(&left::sentence(it, view.unchanged)));
    list("Not removed:", left.map(|it| format!("- {it}\n")), comment);

    if view.unchanged {
        let unchanged = body
            .unchanged
            .iter()
            .map(|(object, names)| format!("- {}: {}\n", object.word(), code(&names.join(", "))));
        list("Unchanged:", unchanged, comment);
    }
}

/// Adds a folded section for each plan that says where the tasks run.
fn placements(plans: &[&PlanText], comment: &mut Comment) {
    for PlanText { stack, after, .. } in plans {
        let of = if plans.len() > 1 { format!(" of {stack}") } else { String::new() };
        let title = format!("After the deploy{of}");
        if after.as_ref().is_some_and(|it| !comment.add(&folded(&title, it))) {
            comment.add(&format!("\n{}: too long for a comment.\n", plain(&title)));
        }
    }
}

fn list(title: &str, items: impl Iterator<Item = String>, comment: &mut Comment) {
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
    /// The paragraphs about what does not work.
    problems: Vec<String>,
    /// Where the tasks run, if that changes or was asked for.
    after: Option<String>,
}

impl PlanText {
    pub(super) fn of(answer: &Answer, plan: Option<&Plan>, view: View) -> io::Result<Self> {
        let mut text = Self { stack: answer.content.label.clone(), ..Self::default() };
        let Some(plan) = plan else { return Ok(text) };

        // The deploy does not get as far as placing tasks if it stops.
        if answer.content.halt.is_none() {
            text.problems.push(text_of(|out| markdown_problems(plan, &answer.swarm, out))?);
        }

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

fn table(title: Option<&str>, blocks: &[&Block], links: Links, view: View, comment: &mut Comment) {
    if blocks.is_empty() {
        return;
    }

    let title = title.map(|it| format!("\n{it}\n")).unwrap_or_default();
    comment.add(&format!("{title}\n| Change | Edit |\n|---|---|\n"));
    let rows: Vec<String> = blocks.iter().flat_map(|it| rows(it, links, view)).collect();
    comment.add_all(&rows, |count| format!("| and {count} more | |\n"));
}

fn rows(block: &Block, links: Links, view: View) -> Vec<String> {
    let targets: Vec<_> =
        block.targets.iter().flat_map(|it| target_lines(it, links, view)).collect();
    let edits = edit_lines(block, links);

    let cell =
        |all: &[String], row| all.chunks(MAX_LINES).nth(row).unwrap_or_default().join("<br>");
    let rows = 0..targets.len().max(edits.len()).div_ceil(MAX_LINES);
    rows.map(|it| format!("| {} | {} |\n", cell(&targets, it), cell(&edits, it))).collect()
}

/// Returns the link to some places in parentheses, after a space.
fn place_suffix(places: &Places, links: Links) -> String {
    match places.text() {
        Some(text) => format!(" ({})", link(plain(&text), places.first().as_ref(), links)),
        None => String::new(),
    }
}

/// Returns the lines of a target in the column "Change".
fn target_lines(target: &Target, links: Links, view: View) -> Vec<String> {
    let sign = plain(target.sign.sign());
    let colon = if target.effect.is_empty() { "" } else { ": " };
    let effect = with_code(&target.effect);
    let place = place_suffix(&target.place, links);

    let per_line = if view.shows_all() { MAX_NAMES } else { usize::MAX };
    let names =
        target.names.chunks(per_line).map(|names| code(&in_column(names, view.max_names())));
    names.map(|names| format!("{sign} {} {names}{colon}{effect}{place}", target.word)).collect()
}

/// Returns the lines of a block in the column "Edit".
fn edit_lines(block: &Block, links: Links) -> Vec<String> {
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
    for fix in &block.fixes {
        let command = fix.command.as_ref().map(|it| format!(": {}", code(it)));
        cell.push(format!("Fix: {}{}", with_code(&fix.text), command.unwrap_or_default()));
    }
    cell
}
