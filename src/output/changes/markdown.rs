//! The diff as a pull request comment: the verdict, the new findings and a table of the edits.

use std::io;

use swarm_plan_core::plan::Plan;
use termcolor::{NoColor, WriteColor};

use crate::output::changes::answer::{Answer, Reached};
use crate::output::changes::blocks::{Block, Target};
use crate::output::changes::body::{AFTER_HALT, Body};
use crate::output::changes::headline::Headline;
use crate::output::changes::place::{Place, Places};
use crate::output::changes::problem::ListedProblem;
use crate::output::changes::{View, left};
use crate::output::links::Links;
use crate::output::markdown::{Comment, code, folded, plain, with_code};
use crate::output::plan::{markdown_placement, markdown_problems};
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
        &Body::of(&[&answer.content]),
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
        format!("{places}, {level} {}", code(rule))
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
    let Headline { sign: verdict, label, text } = &body.headline;
    let label = label.as_ref().map(|it| plain(it) + ": ").unwrap_or_default();
    comment.close(&format!("### {} {label}{}\n", verdict.emoji(), with_code(text)));
    let first = body
        .problems
        .iter()
        .take(1)
        .flat_map(|it| details(it, body.links))
        .chain(remark.map(str::to_owned));
    if let Some(text) = first.reduce(|all, it| format!("{all}<br>{it}")) {
        comment.add(&format!("\n{text}\n"));
    }
    let others = body.problems.iter().skip(1).map(|it| {
        let lines =
            [with_code(&it.sentence(body.has_several))].into_iter().chain(details(it, body.links));
        format!("- {} {}\n", it.sign.emoji(), lines.collect::<Vec<_>>().join("<br>"))
    });
    list("Also:", others, comment);
    for text in plans.iter().flat_map(|it| &it.problems) {
        comment.add(text);
    }
    table(None, &body.blocks(Reached::Yes), body.links, comment);
    for text in body.remedies.iter().copied().take_while(|_| view.placement).chain(&body.halts) {
        comment.add(&format!("\n{}\n", with_code(text)));
    }
    for (reached, title) in AFTER_HALT {
        table(Some(title), &body.blocks(reached), body.links, comment);
    }
    for listing in body.listings() {
        let lines = listing.lines.iter().map(|it| format!("    {}\n", escaped(it)));
        comment.add(&format!(
            "\n{}\n\n{}",
            with_code(&listing.text),
            lines.collect::<Vec<_>>().concat()
        ));
    }
    let left = body.left.iter().map(|it| with_code(&left::sentence(it, view.unchanged)));
    list("Not removed:", left.map(|it| format!("- {it}\n")), comment);
    let unchanged = body.unchanged.iter().filter(|_| view.unchanged);
    let unchanged = unchanged.map(|it| format!("- {}: {}\n", it.0.word(), code(&it.1.join(", "))));
    list("Unchanged:", unchanged, comment);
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

fn table(title: Option<&str>, blocks: &[&Block], links: Links, comment: &mut Comment) {
    if blocks.is_empty() {
        return;
    }
    let title = title.map(|it| format!("\n{it}\n")).unwrap_or_default();
    comment.add(&format!("{title}\n| Change | Edit |\n|---|---|\n"));
    let rows: Vec<String> = blocks.iter().flat_map(|it| rows(it, links)).collect();
    comment.add_all(&rows, |count| format!("| and {count} more | |\n"));
}

fn rows(block: &Block, links: Links) -> Vec<String> {
    let at = |places: &Places| match places.text() {
        Some(text) => format!(" ({})", link(plain(&text), places.first().as_ref(), links)),
        None => String::new(),
    };
    let target = |(it, names): (&Target, &[&str])| {
        let colon = if it.effect.is_empty() { "" } else { ": " };
        let sign = plain(it.sign.sign());
        let names = code(&names.join(", "));
        format!("{sign} {} {names}{colon}{}{}", it.word, with_code(&it.effect), at(&it.place))
    };
    let targets = block
        .targets
        .iter()
        .flat_map(|it| it.names.chunks(MAX_NAMES).map(move |names| (it, names)));
    let targets: Vec<_> = targets.map(target).collect();
    let mut lines = Vec::new();
    for (edit, place) in &block.edits {
        if let [only] = &edit.lines[..] {
            lines.push(format!("{}: {}{}", plain(&edit.name), code(only), at(place)));
        } else {
            lines.push(format!("{}{}:", plain(&edit.name), at(place)));
            lines.extend(edit.lines.iter().map(|it| code(it)));
        }
    }
    lines.extend(block.notes.iter().map(|it| with_code(it)));
    for fix in &block.fixes {
        let command = fix.command.as_ref().map(|it| format!(": {}", code(it)));
        lines.push(format!("Fix: {}{}", with_code(&fix.text), command.unwrap_or_default()));
    }
    let cell =
        |all: &[String], row| all.chunks(MAX_LINES).nth(row).unwrap_or_default().join("<br>");
    let rows = 0..targets.len().max(lines.len()).div_ceil(MAX_LINES);
    rows.map(|it| format!("| {} | {} |\n", cell(&targets, it), cell(&lines, it))).collect()
}
