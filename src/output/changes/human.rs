//! The diff for a terminal: a table with a sign and a word for each change.

use std::io;

use swarm_plan_core::plan::Plan;
use swarm_plan_core::plural::plural;
use termcolor::{ColorSpec, WriteColor};

use crate::output::changes::answer::{AHEAD, Answer, Entry, POSSIBLE, Row};
use crate::output::changes::routes;
use crate::output::changes::{View, left};
use crate::output::plan::{causes, left_out, placement, problems};
use crate::output::text::wrap_to;
use crate::output::{ShownConcern, escaped, not_checked};
use crate::rules::framework::diagnostic::Severity;

/// The minimum terminal width for a table. Narrower terminals get one block per change.
const TABLE: usize = 80;

/// The maximum line width, because longer lines are hard to read.
const WIDEST: usize = 100;

pub(super) fn write(
    answer: &Answer,
    plan: Option<&Plan>,
    view: View,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let width = view.width.map(|it| it.min(WIDEST));
    verdict(answer, plan, width, out)?;
    body(answer, view, out)?;
    if let Some(plan) = plan {
        placement_problems(answer, plan, view, out)?;
    }
    not_checked::human_of_change(&answer.not_checked, view.unchanged && view.placement, width, out)
}

fn placement_problems(
    answer: &Answer,
    plan: &Plan,
    view: View,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let width = view.width.map(|it| it.min(WIDEST));
    let has_problems =
        !plan.pending.is_empty() || plan.order.is_some() || !plan.breaches.is_empty();
    if !answer.halt.is_empty() && (has_problems || view.placement) {
        writeln!(out, "\nIf the deploy did not stop:")?;
    }
    problems(plan, &answer.swarm, out)?;
    if view.placement {
        placement(plan, &answer.entrances, out)?;
    }
    if let Some(text) = left_out(plan) {
        writeln!(out, "\n{}", wrap(&format!("{text}."), 0, 0, width))?;
    }
    Ok(())
}

fn verdict(
    answer: &Answer,
    plan: Option<&Plan>,
    width: Option<usize>,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    answer.sign.write(out)?;
    write!(out, " ")?;
    out.set_color(ColorSpec::new().set_bold(true))?;
    let text =
        format!("{}: {}{}", answer.stack, answer.verdict, not_checked::clause(&answer.not_checked));
    write!(out, "{}", wrap(&escaped(&text), 2, 2, width))?;
    out.reset()?;
    writeln!(out)?;
    let plan = plan.filter(|_| answer.halt.is_empty());
    for (_, sign, cause) in plan.map(causes).unwrap_or_default() {
        writeln!(out, "  {sign} {}", wrap(&escaped(&cause), 4, 4, width))?;
    }
    if let Some(remark) = answer.remark {
        writeln!(out, "  {}", wrap(remark, 2, 2, width))?;
    }
    Ok(())
}

/// Writes the changes, the findings and the remaining objects, without the headline.
pub(super) fn body(answer: &Answer, view: View, out: &mut dyn WriteColor) -> io::Result<()> {
    let width = view.width.map(|it| it.min(WIDEST));
    let table = Table::of(answer, width);
    if !answer.changes.is_empty() {
        writeln!(out)?;
        answer.changes.iter().try_for_each(|it| table.row(it, out))?;
    }
    if !answer.halt.is_empty() {
        writeln!(out, "\n{}", wrap(&escaped(&answer.halt), 0, 0, width))?;
    }
    for (title, rows) in [(POSSIBLE, &answer.possible), (AHEAD, &answer.ahead)] {
        if !rows.is_empty() {
            writeln!(out, "\n{title}")?;
            rows.iter().try_for_each(|it| table.row(it, out))?;
        }
    }
    if !answer.routes.is_empty() {
        writeln!(out, "\n{}", routes::TITLE)?;
    }
    for (sign, line) in &answer.routes {
        writeln!(out, "  {} {}", sign.sign(), wrap(&escaped(line), 4, 4, width))?;
    }
    answer.findings().try_for_each(|(title, all)| findings(title, &all, view, out))?;
    if let Some(text) = answer.unread() {
        writeln!(out, "\n{}", wrap(&escaped(&text), 0, 0, width))?;
    }
    if !answer.left.is_empty() {
        writeln!(out, "\nNot removed:")?;
    }
    for group in &answer.left {
        let text = left::sentence(group, view.unchanged);
        writeln!(out, "  {}", wrap(&escaped(&text), 2, 4, width))?;
    }

    if view.unchanged && !answer.unchanged.is_empty() {
        writeln!(out, "\nUnchanged:")?;
        for (object, names) in &answer.unchanged {
            let text = format!("{} {}", plural(names.len(), object.word()), names.join(", "));
            writeln!(out, "  {}", wrap(&escaped(&text), 2, 4, width))?;
        }
    }
    Ok(())
}

/// The most findings that are listed by default. Errors come first, and are always listed.
const MAX_FINDINGS: usize = 10;

fn findings(
    title: &str,
    all: &[&ShownConcern],
    view: View,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let width = view.width.map(|it| it.min(WIDEST));
    let errors = all.iter().filter(|it| it.severity == Severity::Error).count();
    let most = if view.unchanged && view.placement { all.len() } else { MAX_FINDINGS.max(errors) };
    writeln!(out, "\n{title}")?;
    all.iter().take(most).try_for_each(|it| it.write(width, out))?;
    if all.len() > most {
        writeln!(out, "  and {} more (--show all)", all.len() - most)?;
    }
    Ok(())
}

/// The layout of the table. Columns are counted from zero.
struct Table {
    /// The maximum line width, or `None` if lines are not wrapped.
    width: Option<usize>,
    texts: usize,
    places: usize,
}

/// The column of object names, which leaves room for the sign and the longest word.
const NAMES: usize = 11;
const FIELDS: usize = NAMES + 2;

/// Without a terminal width, field names up to this length widen the name column. Longer ones
/// overflow.
const LONGEST_NAME: usize = 40;

impl Table {
    fn of(answer: &Answer, width: Option<usize>) -> Self {
        let names = answer.rows().map(|it| NAMES + columns(&it.name));
        let others = answer.rows().flat_map(|it| &it.others).map(|it| NAMES + columns(&it.0));
        let fields = answer.rows().flat_map(|it| &it.fields).map(|it| FIELDS + columns(&it.name));
        let last = width.map_or(FIELDS + LONGEST_NAME, |it| it / 2);
        let starts = names.chain(others).chain(fields).filter(|it| *it <= last);
        let texts = starts.max().unwrap_or(NAMES) + 2;
        let own = answer.rows().map(|it| (&it.text, &it.place));
        let fields = answer.rows().flat_map(|it| &it.fields).map(|it| (&it.text, &it.place));
        let placed: Vec<(usize, usize)> = own
            .chain(fields)
            .filter_map(|(text, place)| Some((texts + columns(text), columns(place.as_ref()?))))
            .collect();
        let longest = placed.iter().map(|it| it.1).max().unwrap_or(0);
        let last = width.unwrap_or(WIDEST).saturating_sub(longest);
        let ends = placed.iter().map(|it| it.0 + 4).filter(|it| *it <= last);
        Self { width, texts, places: ends.max().unwrap_or(last) }
    }

    fn row(&self, row: &Row, out: &mut dyn WriteColor) -> io::Result<()> {
        let is_block = self.width.is_some_and(|it| it < TABLE);
        let name = escaped(&row.name);
        let sign = format!("{} {}", row.sign.sign(), row.word);
        row.sign.color_text(&sign, out)?;
        if is_block {
            writeln!(out, " {name}")?;
            self.block(&row.text, row.place.as_deref(), out)?;
            for (name, text) in &row.others {
                self.block(&format!("{name}: {text}"), None, out)?;
            }
            for Entry { name, text, place } in &row.fields {
                self.block(&format!("{name}: {text}"), place.as_deref(), out)?;
            }
            return row.notes.iter().try_for_each(|it| self.block(it, None, out));
        }
        write!(out, "{}{name}", " ".repeat(NAMES.saturating_sub(columns(&sign))))?;
        self.cells(NAMES + columns(&name), &row.text, row.place.as_deref(), out)?;
        for (name, text) in &row.others {
            write!(out, "{}{}", " ".repeat(NAMES), escaped(name))?;
            self.cells(NAMES + columns(name), text, None, out)?;
        }
        for Entry { name, text, place } in &row.fields {
            let name = escaped(name);
            write!(out, "{}{name}", " ".repeat(FIELDS))?;
            self.cells(FIELDS + columns(&name), text, place.as_deref(), out)?;
        }
        for note in &row.notes {
            let text = wrap(&escaped(note), FIELDS, FIELDS + 2, self.width);
            writeln!(out, "{}{text}", " ".repeat(FIELDS))?;
        }
        Ok(())
    }

    /// Writes the text and the location of a row whose name ends at `column`.
    fn cells(
        &self,
        column: usize,
        text: &str,
        place: Option<&str>,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let start = self.texts.max(column + 2);
        let text = escaped(text);
        write!(out, "{}", " ".repeat(start - column))?;
        let Some(place) = place else {
            return writeln!(out, "{}", wrap(&text, start, self.indent(start), self.width));
        };
        let end = start + columns(&text);
        if end + 2 <= self.places {
            return writeln!(out, "{text}{}{place}", " ".repeat(self.places - end));
        }
        let text = format!("{text}  {}", together(place));
        let text = wrap(&text, start, self.indent(start), self.width);
        writeln!(out, "{}", text.replace(TOGETHER, " "))
    }

    /// Returns the indentation of the continuation lines of a text that begins at column `start`.
    fn indent(&self, start: usize) -> usize {
        if self.width.is_some_and(|it| start > it / 2) { FIELDS + 2 } else { start }
    }

    fn block(&self, text: &str, place: Option<&str>, out: &mut dyn WriteColor) -> io::Result<()> {
        let place = place.map(|it| format!(" ({})", together(it))).unwrap_or_default();
        let text = wrap(&escaped(&format!("{text}{place}")), 2, 4, self.width);
        writeln!(out, "  {}", text.replace(TOGETHER, " "))
    }
}

/// A no-break space, which is turned back into a normal space after wrapping.
const TOGETHER: char = '\u{a0}';

/// Keeps a location such as `line 13` from being wrapped.
fn together(place: &str) -> String {
    place.replace(' ', &TOGETHER.to_string())
}

fn columns(text: &str) -> usize {
    escaped(text).chars().count()
}

/// Wraps text between words, unless `width` is `None`. The first line begins at `column`, and the
/// others after `indent` spaces.
pub(super) fn wrap(text: &str, column: usize, indent: usize, width: Option<usize>) -> String {
    width.map_or_else(|| text.to_owned(), |width| wrap_to(text, column, indent, width))
}

#[cfg(test)]
mod tests {
    use super::wrap;

    #[test]
    fn lines_are_not_wrapped_without_a_width() {
        let text = "word ".repeat(30);
        assert_eq!(wrap(&text, 10, 4, None), text);
        assert!(wrap(&text, 10, 4, Some(40)).lines().all(|it| it.len() <= 40));
    }
}
