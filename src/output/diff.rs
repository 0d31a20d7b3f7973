//! Unified diffs of text files, colored if the output supports it.

use std::io;
use std::ops::Range;

use similar::{DiffOp, DiffTag};
use swarm_plan_core::source::{SourceId, Sources, Span};
use termcolor::{Color, ColorSpec, WriteColor};

use crate::masking::escape;
use crate::rules::framework::edit::lines::{lines, steps};

/// The number of unchanged lines around each change.
const CONTEXT: usize = 3;

/// Writes a unified diff of a file's old and new text.
pub fn write_diff(name: &str, old: &str, new: &str, out: &mut dyn WriteColor) -> io::Result<()> {
    write_starred_diff(name, [old, new], [old, new], out)
}

/// Writes the difference of the old and new `texts`, but prints the lines of their [`starred`] forms. The two
/// sides can hide different parts of an unchanged line, which must not look like a change.
pub(crate) fn write_starred_diff(
    name: &str,
    texts: [&str; 2],
    starred: [&str; 2],
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let [old, new] = texts.map(lines);
    let [old_shown, new_shown] = starred.map(lines);

    line(out, &bold(), &format!("--- {name}"))?;
    line(out, &bold(), &format!("+++ {name}"))?;

    for hunk in similar::group_diff_ops(steps(&old, &new), CONTEXT) {
        line(out, &color(Color::Cyan), &header(&hunk))?;
        for step in &hunk {
            let before = old_shown.get(step.old_range()).unwrap_or_default();
            let after = new_shown.get(step.new_range()).unwrap_or_default();
            if step.tag() == DiffTag::Equal {
                let context = starred_context(&old[step.old_range()], before, after);
                write_lines(' ', &ColorSpec::new(), &context, out)?;
            } else {
                write_lines('-', &color(Color::Red), before, out)?;
                write_lines('+', &color(Color::Green), after, out)?;
            }
        }
    }
    Ok(())
}

/// Picks for each unchanged line its `old` or `new` starred form, so that a line that either side hides stays hidden.
fn starred_context<'a>(plain: &[&str], old: &[&'a str], new: &[&'a str]) -> Vec<&'a str> {
    let forms = plain.iter().zip(old.iter().zip(new));
    forms.map(|(plain, (old, new))| if old == plain { *new } else { *old }).collect()
}

/// Returns the `@@ -1,3 +1,4 @@` line of a hunk.
fn header(hunk: &[DiffOp]) -> String {
    let place = |lines: &dyn Fn(&DiffOp) -> Range<usize>| {
        let from = hunk.first().map_or(0, |it| lines(it).start);
        let count = hunk.last().map_or(0, |it| lines(it).end) - from;
        match count {
            // For an empty range, the format uses the number of the preceding line.
            0 => format!("{from},0"),
            1 => format!("{}", from + 1),
            _ => format!("{},{count}", from + 1),
        }
    };
    format!("@@ -{} +{} @@", place(&DiffOp::old_range), place(&DiffOp::new_range))
}

fn write_lines(
    sign: char,
    spec: &ColorSpec,
    lines: &[&str],
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    for text in lines {
        line(out, spec, &format!("{sign}{}", visible(text.trim_end_matches('\n'))))?;
        if !text.ends_with('\n') {
            line(out, &ColorSpec::new(), "\\ No newline at end of file")?;
        }
    }
    Ok(())
}

/// Returns the text of a file with its `hidden` spans replaced by `***`.
pub fn starred(sources: &Sources, file: SourceId, hidden: &[Span]) -> String {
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
