//! Reports one mistake of indentation as one error with a fix.
//!
//! Such a mistake can turn a key into a service, repeat keys or hide declarations, and the parser cannot tell which
//! repair suits a stack file. This module shifts the lines near the first problem, and keeps the shift that fits the
//! schema best. The findings that the shift would remove are then replaced with one.
//!
//! Start at `explain_indentation`. `outline` reduces a file to *rows*, which are its keys and list items. `shift`
//! proposes ways to move them, and `search` picks the one after which `faults` finds the fewest errors.

mod faults;
mod outline;
mod search;
mod shift;

use std::ops::RangeInclusive;

use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::check::slip_behind;
use swarm_plan_core::stack::keys::{NEWEST, places};
use swarm_plan_core::stack::{Stack, StackProblemDetails};

use crate::analysis::fix::changes_between;
use crate::analysis::indentation::faults::{UndeclaredName, line_at};
use crate::analysis::indentation::outline::{indent_of, lines_of_objects};
use crate::analysis::indentation::search::{Reindentation, SuspectFile};
use crate::rules::framework::diagnostic::{Edit, Severity};
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::{Finding, FindingCause};
use crate::rules::framework::rule::Group;
use crate::rules::{self, id};

/// The most problems of one file for which a shift is searched.
const MAX_SEARCHES: usize = 3;

/// Replaces the findings that follow from wrong indentation with one error for each mistake. Each search parses the
/// file again, so a file gets at most `MAX_SEARCHES` of them.
///
/// For example, if `deploy:` is indented like the name of its service, Docker sees a service called `deploy` without an
/// image. Such a *symptom* misleads the user, so this searches for the shift of lines that removes it, and reports that
/// shift with a fix.
pub(super) fn explain_indentation(findings: &mut Vec<Finding>, stack: &Stack, sources: &Sources) {
    // The search is slow, and needless if no finding is a possible symptom.
    if !findings.iter().any(|it| symptom_rank(it).is_some()) {
        return;
    }

    let undeclared_names = UndeclaredName::all(stack);
    for file in &stack.files {
        let text = sources.get(file.source).text.as_str();
        let Some(file) = SuspectFile::new(file.source, text, &file.document, &undeclared_names)
        else {
            continue;
        };

        let mut corrected_lines: Vec<RangeInclusive<usize>> = Vec::new();
        let mut searches = 0..MAX_SEARCHES;
        for row_index in suspect_rows(&file, findings, stack) {
            // An earlier correction already explains this row.
            if corrected_lines.iter().any(|it| it.contains(&file.rows[row_index].line.first)) {
                continue;
            }
            if searches.next().is_none() {
                break;
            }
            if let Some(mistake) = file.find_correction(row_index).map(|it| Mistake::new(&file, it))
            {
                mistake.report(findings);
                corrected_lines.push(mistake.affected);
            }
        }
    }
}

/// Whether wrong indentation can cause the errors of a rule.
pub(super) fn reports_symptoms(rule: &str) -> bool {
    id::SYMPTOMS_OF_INDENTATION.iter().any(|it| it.contains(&rule))
}

/// Returns how well an error stands for a mistake of indentation, where 0 is best, or `None` if it cannot follow from one.
fn symptom_rank(finding: &Finding) -> Option<usize> {
    let rank = id::SYMPTOMS_OF_INDENTATION.iter().position(|it| it.contains(&finding.rule));
    rank.filter(|_| finding.severity == Severity::Error)
}

/// Returns the rows near which the indentation might be wrong, from top to bottom.
///
/// The results are indexes into `file.rows`. In valid YAML, they come from *symptoms*: findings that a misplaced key
/// can cause, such as a service called `deploy` that has no image.
fn suspect_rows(file: &SuspectFile, findings: &[Finding], stack: &Stack) -> Vec<usize> {
    // A shift could take a line out of its script.
    if file.document.errors.iter().any(|it| it.may_be_text) {
        return Vec::new();
    }

    // If the rows do not line up or the file does not parse, its findings are unreliable. The only suspect is then the
    // first misaligned row, if there is one.
    if file.alignment.first_misfit.is_some() || !file.document.errors.is_empty() {
        let misfit = file.alignment.first_misfit.filter(|it| !follows_slip(file, *it, stack));
        return misfit.into_iter().collect();
    }

    let misspelled_keys = rules::misspelled_keys(stack);
    let symptoms =
        findings.iter().filter(|it| it.span.source == file.source && symptom_rank(it).is_some());
    let rows = symptoms.filter_map(|finding| {
        // A name such as a network is undeclared, which happens if its top-level section is indented.
        if let Some(name) = file.names.iter().find(|it| it.span == finding.span) {
            return indented_section(file, name);
        }

        let line = line_at(file.text, finding.span.start());
        let row_index = file.row_at(line)?;
        // Wrong indentation is only suspected if the finding has no simpler explanation.
        let can_be_misplaced = if finding.rule == id::IMAGE_MISSING {
            // A service without an image is suspect if its name is a key of the schema, such as `deploy`.
            file.rows[row_index].key.is_some_and(|it| !places(it, NEWEST).is_empty())
        } else if has_word_below(file, row_index) {
            // The key has a bare word on the next line, which is probably an unfinished key. A shift would only hide
            // that: under `environment`, for example, the two would pass as a variable and its value.
            false
        } else {
            // A typo explains the unknown key better than its indentation does.
            !misspelled_keys.contains(&finding.span)
        };
        // A shift can only help if the structure has a fault here, such as an unknown key or a value of the wrong form.
        // That can be on this line or the next.
        (can_be_misplaced && file.faults.lines.range(line..=line + 1).next().is_some())
            .then_some(row_index)
    });

    let mut rows: Vec<_> = rows.collect();
    rows.sort_unstable();
    rows.dedup();
    rows
}

/// Whether a row is out of line only because of a slip above it, as the second item of a list is if the first has no
/// dash. YAML then reads both as one string.
fn follows_slip(file: &SuspectFile, at: usize, stack: &Stack) -> bool {
    let line = file.rows[at].line.first;
    stack.problems.iter().any(|problem| {
        let StackProblemDetails::Shape(violation) = &problem.fact else { return false };
        let span = violation.span;
        span.source == file.source
            && (line_at(file.text, span.start())..=line_at(file.text, span.end())).contains(&line)
            && slip_behind(violation, file.text).is_some()
    })
}

/// Whether the key of a row has a plain value that starts on the next line.
fn has_word_below(file: &SuspectFile, at: usize) -> bool {
    let row = &file.rows[at];
    row.line.last > row.line.first && file.lines[row.line.first].trim_end().ends_with(':')
}

/// Returns the row of a section such as `volumes` that is not at the top level, but is followed by an undeclared name.
fn indented_section(file: &SuspectFile, name: &UndeclaredName) -> Option<usize> {
    let is_use = |line: usize| {
        let mut uses = file.names.iter().filter(|it| it.span.source == file.source);
        uses.any(|it| line_at(file.text, it.span.start()) == line)
    };
    let rows = &file.rows;
    let declaration =
        rows.iter().rposition(|it| it.key == Some(name.name) && !is_use(it.line.first))?;
    let at = rows[..declaration].iter().rposition(|it| it.key == Some(name.section.as_str()))?;
    (rows[at].indent > 0 && rows[at].is_open() && !rows[at + 1].is_item()).then_some(at)
}

/// A mistake of indentation in a file.
struct Mistake<'a> {
    file: &'a SuspectFile<'a>,
    correction: Reindentation,
    /// The lines of the services and other objects that the correction changes.
    affected: RangeInclusive<usize>,
}

impl<'a> Mistake<'a> {
    fn new(file: &'a SuspectFile<'a>, correction: Reindentation) -> Self {
        let shift = correction.shift;
        let step = file.alignment.step;
        let [before, after] = [file.rows.clone(), shift.moved_rows(&file.rows)]
            .map(|rows| lines_of_objects(&rows, shift.first, shift.last, step));
        let affected = *before.start().min(after.start())..=*before.end().max(after.end());
        Self { file, correction, affected }
    }

    /// Replaces the findings that follow from this mistake of indentation with one error that describes it.
    ///
    /// Errors such as an unknown key are only *symptoms* of the mistake. One of them is reworded, and the other
    /// findings are removed.
    fn report(&self, findings: &mut Vec<Finding>) {
        let symptoms: Vec<_> = (findings.iter().enumerate())
            // An `unlisted` finding is only counted, so it cannot carry the message.
            .filter(|(_, it)| it.unlisted.is_none() && self.causes(it))
            .filter_map(|(at, it)| Some((symptom_rank(it)?, it.span, at)))
            .collect();
        // Take the most telling symptom, which has the lowest rank, and among equals the first in the file.
        let Some(&(_, _, at)) = symptoms.iter().min() else { return };
        findings[at].set_cause(FindingCause::Indentation);
        // A single error whose own fix is at least as good as ours keeps its wording.
        if symptoms.len() == 1 && self.is_explained_by(&findings[at]) {
            return;
        }

        let mut finding = findings.remove(at);
        findings.retain(|it| !self.causes(it));
        self.reword(&mut finding);
        findings.push(finding);
    }

    /// Whether this mistake of indentation may be the cause of a finding, which might then disappear with the
    /// correction.
    fn causes(&self, finding: &Finding) -> bool {
        let Self { file, correction, affected } = self;
        let group = rules::lookup(finding.rule).map(|it| it.group);
        // The correction edits only this file, and a secret stays exposed however it is indented.
        if finding.span.source != file.source || group == Some(Group::Secrets) {
            return false;
        }

        let line = line_at(file.text, finding.span.start());
        if let Some(name) = file.names.iter().find(|it| it.span == finding.span) {
            // The finding is about an undeclared name, such as that of a network. The correction can restore its
            // declaration. It can also separate two list items that YAML has read as one name, because the second did
            // not line up.
            let spans_lines = line_at(file.text, finding.span.end()) > line;
            name.is_declared_in(&correction.document.root)
                || (spans_lines && affected.contains(&line))
        } else if symptom_rank(finding).is_some() {
            // Wrong indentation can cause this kind of error, so see whether the correction removes the fault behind
            // it. That can be in the value, which starts on the line after the key.
            match file.faults.lines.range(line..=line + 1).next() {
                // A correction always yields valid YAML.
                _ if finding.rule == id::YAML_SYNTAX => true,
                Some(fault) => !correction.faults.lines.contains(fault),
                None => false,
            }
        } else {
            // Any other finding in the affected services is unreliable. So is a warning such as that about an unused
            // network, or a finding that the stack is empty: the misplaced lines can contain the only use of an object,
            // or all services.
            let is_about_use =
                group == Some(Group::References) && finding.severity < Severity::Error;
            affected.contains(&line) || is_about_use || finding.rule == id::EMPTY_STACK
        }
    }

    /// Whether the only error about the mistake has a fix that is at least as good as the correction.
    fn is_explained_by(&self, finding: &Finding) -> bool {
        let Some(fix) = &finding.fix else { return false };
        let (rows, shift) = (&self.file.rows, self.correction.shift);
        if self.file.alignment.first_misfit.is_some() {
            return fix.edits == self.edits();
        }

        // A rule can also reorder keys. A shift is better if it keeps keys with the children or the parent next to them.
        let next = rows.get(shift.last + 1);
        let regains_children = shift.first == shift.last
            && rows[shift.first].is_open()
            && next.is_some_and(|it| it.indent > shift.width);
        !regains_children && !shift.is_one_level_deeper(rows)
    }

    /// Turns a finding that follows from this mistake of indentation into the error about the mistake itself, with the
    /// correction as its fix.
    fn reword(&self, finding: &mut Finding) {
        let Self { file, correction, .. } = self;
        let shift = correction.shift;
        // If the lines line up, the message can name keys, as in "`replicas` is next to `deploy`, not under it".
        // Otherwise it counts spaces.
        let is_aligned = file.alignment.first_misfit.is_none();
        let in_keys = shift.describe_in_keys(&file.rows).filter(|_| is_aligned);
        let (message, help) = in_keys.unwrap_or_else(|| shift.describe_in_spaces(&file.rows));

        // Point at the key of the first line that moves, or at the dash of a list item.
        let row = &file.rows[shift.first];
        let start = self.line_start(row.line.first) + row.indent;
        let word = file.lines[row.line.first].split_whitespace().next().unwrap_or_default();
        let length = row.key.filter(|_| !row.is_item()).unwrap_or(word).len();
        let changes = changes_between(&file.document.root, &correction.document.root);

        finding.message = message;
        finding.span = Span::new(file.source, start, start + length);
        finding.service = None;
        finding.related.clear();
        finding.fix = Patch::risky(Some(Patch { edits: self.edits(), changes }), &help);
        finding.help(help);
    }

    /// Returns the edits that replace the indentation of each line that moves.
    fn edits(&self) -> Vec<Edit> {
        let (file, shift) = (self.file, self.correction.shift);
        let moved = shift.lines(&file.rows);
        let mut start = self.line_start(*moved.start());

        let mut edits = Vec::new();
        for line in &file.lines[moved] {
            if !line.trim().is_empty() {
                let indent = indent_of(line);
                let replacement = " ".repeat(shift.new_indent(indent, &file.rows));
                edits.push(Edit {
                    span: Span::new(file.source, start, start + indent),
                    replacement,
                });
            }
            start += line.len();
        }
        edits
    }

    /// Returns the byte offset at which a line starts.
    fn line_start(&self, line: usize) -> usize {
        self.file.text.len() - self.file.lines[line..].iter().map(|it| it.len()).sum::<usize>()
    }
}
