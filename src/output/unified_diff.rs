//! Unified diffs of text files, colored if the output supports it.

use std::io;

use similar::{DiffOp, DiffTag};
use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_lint::masking::escape;
use swarm_plan_lint::masking::mask::stream;
use swarm_plan_lint::rules::framework::edit::lines::{lines, steps};
use termcolor::{Color, ColorSpec, WriteColor};

/// The number of unchanged lines around each change.
const CONTEXT: usize = 3;

/// Writes a unified diff of a file's old and new text.
pub fn write_diff(name: &str, old: &str, new: &str, out: &mut dyn WriteColor) -> io::Result<()> {
    write_starred_diff(name, [old, new], [old, new], out).map(drop)
}

/// Writes the difference of the old and new `texts`, but prints the lines of their [`starred`] forms. The two
/// sides can hide different parts of an unchanged line, which must not look like a change.
///
/// Returns whether a printed line has a masked secret, so that the patch does not apply.
pub(crate) fn write_starred_diff(
    name: &str,
    texts: [&str; 2],
    starred: [&str; 2],
    out: &mut dyn WriteColor,
) -> io::Result<bool> {
    let texts = texts.map(lines);
    let starred = starred.map(lines);
    let groups = similar::group_diff_ops(steps(&texts[0], &texts[1]), CONTEXT);
    let hunks: Vec<Vec<Row>> = groups.iter().map(|it| rows(it, &texts, &starred)).collect();

    // If the patch cannot apply anyway, it keeps all its context for the reader.
    let shortened: Option<Vec<_>> = hunks.iter().map(|it| without_masked_context(it)).collect();
    let is_masked = shortened.is_none();
    let hunks: Vec<&[Row]> =
        shortened.map_or_else(|| hunks.iter().map(Vec::as_slice).collect(), |it| it.concat());

    line(out, &bold(), &format!("--- {name}"))?;
    line(out, &bold(), &format!("+++ {name}"))?;
    for hunk in hunks {
        line(out, &color(Color::Cyan), &header(hunk))?;
        hunk.iter().try_for_each(|row| row.write(out))?;
    }
    Ok(is_masked)
}

/// One line of a hunk.
struct Row<'a> {
    /// `-`, `+`, or a space for context.
    sign: char,
    /// The number of earlier lines in the old text and in the new one.
    position: [usize; 2],
    shown: &'a str,
    is_masked: bool,
}

impl<'a> Row<'a> {
    fn new(sign: char, position: [usize; 2], plain: &str, shown: &'a str) -> Self {
        let is_masked = stream::without_secrets(shown) != plain;
        Self { sign, position, shown, is_masked }
    }

    fn is_context(&self) -> bool {
        self.sign == ' '
    }

    fn write(&self, out: &mut dyn WriteColor) -> io::Result<()> {
        let spec = match self.sign {
            '-' => color(Color::Red),
            '+' => color(Color::Green),
            _ => ColorSpec::new(),
        };
        line(out, &spec, &format!("{}{}", self.sign, visible(self.shown.trim_end_matches('\n'))))?;
        if !self.shown.ends_with('\n') {
            line(out, &ColorSpec::new(), "\\ No newline at end of file")?;
        }
        Ok(())
    }
}

/// Returns the lines of a hunk, given the lines of the old and new texts, and of their starred forms.
fn rows<'a>(
    hunk: &[DiffOp],
    [old, new]: &[Vec<&str>; 2],
    [old_shown, new_shown]: &[Vec<&'a str>; 2],
) -> Vec<Row<'a>> {
    let shown = |lines: &[&'a str], at: usize| lines.get(at).copied().unwrap_or_default();

    let mut rows = Vec::new();
    for step in hunk {
        let (tag, removed, added) = step.as_tag_tuple();
        if tag == DiffTag::Equal {
            for (before, after) in removed.zip(added) {
                // A line that either side hides stays hidden.
                let is_hidden = shown(old_shown, before) != old[before];
                let text =
                    if is_hidden { shown(old_shown, before) } else { shown(new_shown, after) };
                rows.push(Row::new(' ', [before, after], old[before], text));
            }
            continue;
        }

        let (old_end, new_start) = (removed.end, added.start);
        rows.extend(
            removed.map(|at| Row::new('-', [at, new_start], old[at], shown(old_shown, at))),
        );
        rows.extend(added.map(|at| Row::new('+', [old_end, at], new[at], shown(new_shown, at))));
    }
    rows
}

/// Splits a hunk at its masked lines, and leaves those out. Returns `None` if the patch needs one of them.
fn without_masked_context<'h, 'a>(hunk: &'h [Row<'a>]) -> Option<Vec<&'h [Row<'a>]>> {
    // Git applies a hunk without context after its last change only at the end of the file.
    let needs_next = |pair: &[Row]| !pair[0].is_context() && pair[1].is_masked;
    let has_masked_change = hunk.iter().any(|it| it.is_masked && !it.is_context());
    if has_masked_change || hunk.windows(2).any(needs_next) {
        return None;
    }

    let parts = hunk.split(|it| it.is_masked);
    Some(parts.filter(|part| !part.iter().all(Row::is_context)).collect())
}

/// Returns the `@@ -1,3 +1,4 @@` line of a hunk.
fn header(hunk: &[Row]) -> String {
    let place = |side: usize, other_sign: char| {
        let from = hunk.first().map_or(0, |it| it.position[side]);
        match hunk.iter().filter(|it| it.sign != other_sign).count() {
            // For an empty range, the format uses the number of the preceding line.
            0 => format!("{from},0"),
            1 => format!("{}", from + 1),
            count => format!("{},{count}", from + 1),
        }
    };
    format!("@@ -{} +{} @@", place(0, '+'), place(1, '-'))
}

/// Returns the text of a file with its `hidden` spans replaced by `***`.
pub(crate) fn starred(sources: &Sources, file: SourceId, hidden: &[Span]) -> String {
    let text = &sources.get(file).text;
    let mut shown = String::with_capacity(text.len());
    let mut done = 0;
    for span in hidden.iter().filter(|it| it.source == file) {
        shown.push_str(text.get(done..span.start()).unwrap_or_default());
        // Keep the line breaks, so that the line numbers do not change.
        let lines = text.get(span.range()).unwrap_or_default().split('\n');
        let stars: Vec<_> = lines.map(|it| if it.is_empty() { "" } else { "***" }).collect();
        shown.push_str(&stars.join("\n"));
        done = span.end();
    }
    shown.push_str(text.get(done..).unwrap_or_default());
    shown
}

/// Escapes the control characters in a line, except tabs and a final carriage return, which `patch`
/// needs.
fn visible(line: &str) -> String {
    let (line, end) = match line.strip_suffix('\r') {
        Some(line) => (line, "\r"),
        None => (line, ""),
    };
    let mut text = String::with_capacity(line.len());
    for c in line.chars() {
        if c == '\t' { text.push(c) } else { escape::push(&mut text, c) }
    }
    text + end
}

fn line(out: &mut dyn WriteColor, spec: &ColorSpec, text: &str) -> io::Result<()> {
    if spec.is_none() {
        return writeln!(out, "{text}");
    }
    out.set_color(spec)?;
    write!(out, "{text}")?;
    out.reset()?;
    writeln!(out)
}

fn color(color: Color) -> ColorSpec {
    let mut spec = ColorSpec::new();
    spec.set_fg(Some(color));
    spec
}

fn bold() -> ColorSpec {
    let mut spec = ColorSpec::new();
    spec.set_bold(true);
    spec
}
