//! The diff of one stack for a terminal.

use std::io;

use swarm_plan_core::plan::Plan;
use swarm_plan_core::plural::plural;
use termcolor::{ColorSpec, NoColor, WriteColor};

use crate::output::changes::answer::{DiffAnswer, StackDiffContent};
use crate::output::changes::body::{AFTER_HALT, DiffBody, SEE_ALL_EDITS};
use crate::output::changes::row::ReachedByDeploy;
use crate::output::changes::table::ChangeTable;
use crate::output::changes::{View, blocks, brief, left};
use crate::output::escaped;
use crate::output::plan::{left_out, placement};
use crate::output::status_symbols::Sign;
use crate::output::style::Style;
use crate::output::text::wrap_to;

/// The most lines that the findings and the edits take in full. With its gaps, such a report has about 40.
const MAX_LINES: usize = 36;

pub(super) fn write(
    answer: &DiffAnswer,
    plan: Option<&Plan>,
    view: View,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let report = DiffBody::of(&[&answer.content], view);
    body(&report, answer.remark, view, out)?;
    if let Some(plan) = plan {
        placement_problems(answer, plan, view, out)?;
    }
    answer.gaps.write(view, out)?;
    totals(&report, view, out)
}

/// Writes the totals after an empty line, if the report has any.
pub(super) fn totals(body: &DiffBody, view: View, out: &mut dyn WriteColor) -> io::Result<()> {
    if !body.totals.is_empty() {
        writeln!(out)?;
    }
    body.totals.iter().try_for_each(|it| writeln!(out, "{}", wrap(it, 0, 2, view)))
}

/// Writes a sign and a bold line.
fn headline(sign: Sign, text: &str, view: View, out: &mut dyn WriteColor) -> io::Result<()> {
    sign.write(out)?;
    write!(out, " ")?;
    out.set_color(ColorSpec::new().set_bold(true))?;
    write!(out, "{}", wrap(text, 2, 2, view))?;
    out.reset()?;
    writeln!(out)
}

fn placement_problems(
    answer: &DiffAnswer,
    plan: &Plan,
    view: View,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let has_problems = !answer.content.plan_problems.is_empty();
    if answer.content.halt.is_some() && (has_problems || view.placement) {
        writeln!(out, "\nIf the deploy did not stop:")?;
    }

    plan_problems(&answer.content, view, out)?;
    if view.placement {
        placement(plan, &answer.entrances, out)?;
    }
    if let Some(text) = left_out(plan) {
        writeln!(out, "\n{}", wrap(&format!("{text}."), 0, 0, view))?;
    }
    Ok(())
}

/// Writes the problems of a stack's plan that no finding reports.
pub(super) fn plan_problems(
    stack: &StackDiffContent,
    view: View,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    for block in &stack.plan_problems {
        writeln!(out)?;
        block.write(view.room(), out)?;
    }
    Ok(())
}

/// Writes the first line, a `remark` on it, and the problems.
fn findings(
    body: &DiffBody,
    remark: Option<&str>,
    view: View,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let line = &body.headline;
    match body.leading_problem() {
        Some(worst) => {
            worst.block.write_as_verdict(line.sign, line.label.as_deref(), view.room(), out)?;
        }
        None => headline(line.sign, &line.sentence(), view, out)?,
    }
    for remark in line.remarks.iter().map(String::as_str).chain(remark) {
        writeln!(out, "  {}", wrap(remark, 2, 2, view))?;
    }

    for problem in body.other_problems() {
        writeln!(out)?;
        if problem.is_doubt() {
            headline(problem.sign, &problem.title(), view, out)?;
        } else {
            problem.block.write(view.room(), out)?;
        }
    }
    Ok(())
}

/// Writes the first line, the problems, the services and the remaining objects. A `remark` follows the first line.
pub(super) fn body(
    body: &DiffBody,
    remark: Option<&str>,
    view: View,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    // The edits get the lines that the findings leave, so count those first.
    let mut measured = NoColor::new(Vec::new());
    findings(body, remark, view, &mut measured)?;
    let taken = String::from_utf8_lossy(measured.get_ref()).lines().count();

    findings(body, remark, view, out)?;
    edits(body, MAX_LINES.saturating_sub(taken), view, out)?;

    for chart in body.stacks.iter().flat_map(|it| &it.timeline) {
        chart.write(view.room(), out)?;
    }
    for listing in body.listings() {
        writeln!(out, "\n{}", wrap(&listing.text, 0, 0, view))?;
        listing.lines.iter().try_for_each(|it| writeln!(out, "  {}", escaped(it)))?;
    }

    if !body.left.is_empty() {
        writeln!(out, "\n{}:", wrap(left::TITLE, 0, 0, view))?;
    }
    for group in &body.left {
        writeln!(out, "  {}", wrap(&left::sentence(group, view.unchanged), 2, 4, view))?;
    }

    if view.unchanged && !body.unchanged.is_empty() {
        writeln!(out, "\nUnchanged:")?;
        for (object, names) in &body.unchanged {
            let text = format!("{} {}", plural(names.len(), object.word()), names.join(", "));
            writeln!(out, "  {}", wrap(&text, 2, 4, view))?;
        }
    }
    Ok(())
}

/// The order of the tables of edits.
const TABLES: [ReachedByDeploy; 3] =
    [ReachedByDeploy::Yes, ReachedByDeploy::Maybe, ReachedByDeploy::No];

/// Returns the tables in which each service without a finding takes one line.
fn brief_tables(body: &DiffBody, view: View) -> [ChangeTable; 3] {
    let detailed = blocks::of(&body.stacks, |it| it.brief.is_none());
    TABLES.map(|reached| {
        let blocks: Vec<_> = detailed.iter().filter(|it| it.reached == reached).collect();
        let mut table = ChangeTable::new(&blocks, view);
        table.add_brief(&brief::rows(&body.stacks, reached));
        table
    })
}

/// Writes the edits, briefly if they would take more than this number of `lines`.
fn edits(body: &DiffBody, lines: usize, view: View, out: &mut dyn WriteColor) -> io::Result<()> {
    let height = |tables: &[ChangeTable]| {
        tables.iter().filter(|it| !it.is_empty()).map(|it| it.len() + 1).sum::<usize>()
    };
    let full = TABLES.map(|it| ChangeTable::new(&body.blocks(it), view));
    if view.shows_all() || height(&full) <= lines {
        return write_tables(body, full, view, out);
    }

    let brief = brief_tables(body, view);
    let hint = format!("\n{SEE_ALL_EDITS}");
    if height(&brief) + hint.lines().count() >= height(&full) {
        return write_tables(body, full, view, out);
    }

    write_tables(body, brief, view, out)?;
    let has_hint = body.stacks.iter().any(|it| it.is_shortened);
    if has_hint { Ok(()) } else { Style::Dim.write_line(&hint, out) }
}

/// Writes the edits in the order in which the deploy reaches them.
fn write_tables(
    body: &DiffBody,
    [mut reached, after_halt @ ..]: [ChangeTable; 3],
    view: View,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let write = |title: Option<&str>, table: ChangeTable, out: &mut dyn WriteColor| {
        if !table.is_empty() {
            writeln!(out)?;
            title.iter().try_for_each(|it| writeln!(out, "{}", wrap(it, 0, 0, view)))?;
        }
        table.write(out)
    };

    if view.placement {
        body.remedies.iter().for_each(|it| reached.add_note(&format!("help: {it}")));
    }
    write(None, reached, out)?;
    for halt in &body.halts {
        writeln!(out, "\n{}", wrap(halt, 0, 0, view))?;
    }
    for ((_, title), table) in AFTER_HALT.into_iter().zip(after_halt) {
        write(Some(title), table, out)?;
    }
    Ok(())
}

/// Escapes text, and wraps it between words. The first line begins at `column`, and the others after `indent` spaces.
pub(super) fn wrap(text: &str, column: usize, indent: usize, view: View) -> String {
    wrap_to(&escaped(text), column, indent, view.room())
}

#[cfg(test)]
mod tests {
    use super::{View, wrap};

    #[test]
    fn lines_are_not_wrapped_without_a_width() {
        let text = "word ".repeat(30);
        assert_eq!(wrap(&text, 10, 4, View::default()), text);
        let narrow = View { width: Some(40), ..View::default() };
        assert!(wrap(&text, 10, 4, narrow).lines().all(|it| it.len() <= 40));
    }
}
