//! Groups the findings in a file that report the same fault. The first is shown in full, and the
//! others as a list of lines, each with the names and values in which it differs.

use std::collections::BTreeMap;

use swarm_plan_core::sentence::Sentence;
use swarm_plan_core::source::Span;

use crate::output::Mark;
use crate::output::text::shortened;
use crate::output::{Checked, place};
use crate::rules;
use crate::rules::framework::diagnostic::{ALSO_HERE, Diagnostic, Severity};

/// Returns one entry per finding: the indexes of the rest of its group if it is the first,
/// otherwise `None`.
pub(super) fn groups(diagnostics: &[Diagnostic]) -> Vec<Option<Vec<usize>>> {
    groups_with_marks(diagnostics, &[])
}

/// Like [`groups`], but keeps the findings apart that differ in their age or in the stacks that have them.
pub(super) fn groups_with_marks(
    diagnostics: &[Diagnostic],
    marks: &[Mark],
) -> Vec<Option<Vec<usize>>> {
    let mut kinds: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (at, it) in diagnostics.iter().enumerate() {
        let mark = marks.get(at).map(|it| (it.is_new, &it.only_in));
        kinds.entry((it.span.source, mark, Fault::of(it))).or_default().push(at);
    }

    let mut groups = vec![Some(Vec::new()); diagnostics.len()];
    for mut kind in kinds.into_values() {
        let others = kind.split_off(1);
        for index in &others {
            groups[*index] = None;
        }
        groups[kind[0]] = Some(others);
    }
    groups
}

/// Everything that a list of lines cannot show, and that must therefore be equal within a group.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Fault<'a> {
    rule: &'static str,
    severity: Severity,
    /// The message without its code spans.
    statement: Vec<&'a str>,
    advice: Vec<&'a str>,
}

impl<'a> Fault<'a> {
    fn of(finding: &'a Diagnostic) -> Self {
        // A longer list of names is still the same statement.
        let prose = finding.message().pieces().step_by(2).filter(|it| *it != ", ");

        Self {
            rule: finding.rule,
            severity: finding.severity,
            statement: prose.collect(),
            advice: advice(finding),
        }
    }
}

/// Returns the parts of the help that must be equal within a group. Code spans are ignored, except
/// for a spelling suggestion, which the reader could not derive from the first finding.
fn advice(finding: &Diagnostic) -> Vec<&str> {
    let pieces = finding.advice().into_iter().flat_map(Sentence::pieces);
    if !rules::GUESSING.contains(&finding.rule) {
        return pieces.step_by(2).collect();
    }

    let known: Vec<&str> = finding.message().pieces().skip(1).step_by(2).collect();
    let is_known = |code: &str| known.iter().any(|it| !it.is_empty() && code.contains(it));
    let is_code = |at: usize| at % 2 == 1;
    pieces.enumerate().map(|(at, it)| if is_code(at) && is_known(it) { "" } else { it }).collect()
}

/// The maximum number of lines listed for a group: `LINES` for bare numbers, `DIFFERING` if they
/// have values.
const LINES: usize = 10;
const DIFFERING: usize = 5;

/// Lists the other lines with the same problem, such as `also in lines 27 and 42`, each with the
/// value that differs there. Returns `None` if there are no other lines.
pub(super) fn also(stack: &Checked, first: &Diagnostic, others: &[usize]) -> Option<String> {
    let places = other_lines(stack, first, others);
    let shown = places.iter().map(|(OtherLine { is_in_other_file, file, line }, codes)| {
        let place = if *is_in_other_file { format!("{file}:{line}") } else { line.to_string() };
        match codes.as_slice() {
            [] => place,
            codes => format!("{place} (`{}`)", codes.join("`, `")),
        }
    });
    let shown: Vec<_> = shown.collect();

    let lines = match (places.keys().next()?.is_in_other_file, places.len()) {
        (true, _) => "",
        (false, 1) => "line ",
        (false, _) => "lines ",
    };
    let most = if places.values().all(Vec::is_empty) { LINES } else { DIFFERING };
    Some(format!("also in {lines}{}", shortened(&shown, most, "and")))
}

/// A line that repeats a problem. The lines of the same file come first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct OtherLine<'a> {
    is_in_other_file: bool,
    file: &'a str,
    line: usize,
}

/// Returns the lines that repeat a finding, each with the values that differ there.
fn other_lines<'a>(
    stack: &Checked<'a>,
    first: &Diagnostic,
    others: &[usize],
) -> BTreeMap<OtherLine<'a>, Vec<&'a str>> {
    let line_of = |span: Span| {
        let (line, _) = place(stack.sources, span, span.start());
        let file = stack.sources.get(span.source).name.as_str();
        OtherLine { is_in_other_file: span.source != first.span.source, file, line }
    };

    let related = first.related.iter().filter(|it| it.text() == ALSO_HERE);
    let mut lines: BTreeMap<_, _> = related.map(|it| (line_of(it.span), Vec::new())).collect();
    for other in others.iter().map(|it| &stack.diagnostics[*it]) {
        let values = lines.entry(line_of(other.span)).or_default();
        for value in differing(first, other) {
            if !values.contains(&value) {
                values.push(value);
            }
        }
    }

    // The finding's own line is only worth naming for a further value.
    let own = line_of(first.span);
    if lines.get(&own).is_some_and(Vec::is_empty) {
        lines.remove(&own);
    }
    lines
}

/// Returns the code spans in the message of `other` that `first` lacks. The service's name is used
/// only if nothing else differs.
fn differing<'a>(first: &Diagnostic, other: &'a Diagnostic) -> Vec<&'a str> {
    let known: Vec<&str> = first.message().pieces().skip(1).step_by(2).collect();
    let codes = other.message().pieces().skip(1).step_by(2);

    let (service, mut values): (Vec<_>, Vec<_>) = codes
        .filter(|it| !it.is_empty() && !known.contains(it))
        .partition(|it| Some(*it) == other.service.as_deref());

    // A value that repeats the one before it, as `nginx:latest` after `nginx`, adds nothing.
    values.dedup_by(|later, earlier| later.contains(*earlier));
    if values.is_empty() { service } else { values }
}
