//! Proposes repairs for a syntax error, least destructive first.

use super::SyntaxErrorCause;
use super::indentation;
use super::lines::RecoveryLine;
use super::patch::RepairEdit;
use super::repairs::{
    RepairCandidate, add_colon, blank_control_characters, blank_lines, blank_word, close_bracket,
    close_quote, quote_items, quote_value, replace_tabs, unclosed_bracket,
};
use super::slips::{SlipKind, SlipRepair, has_key};
use crate::yaml::compose::ParseEnd;
use crate::yaml::problem::{GoYamlError, GoYamlProblem, GoYamlStage};

/// The number of lines before a failure that are considered as its cause.
const LINES_ABOVE: usize = 3;

/// The maximum number of lines to search for the parent of a line.
const MAX_PARENT_DISTANCE: usize = 200;

/// The possible repairs, grouped by how much they change.
#[derive(Debug, Default)]
pub(super) struct Candidates {
    /// Repairs for an unclosed quote or bracket. Quotes and brackets can hide other errors, so
    /// these repairs may reveal a failure before the current one.
    pub(super) likely: Vec<RepairCandidate>,
    /// The offset that parsing must pass for a `likely` repair to be accepted.
    pub(super) beyond: usize,
    /// The offset that parsing must pass for a `gentle` repair with a known cause to be preferred.
    pub(super) next_line: usize,
    /// Repairs of a dash, a colon or a space, which only a schema can decide between.
    pub(super) slips: Vec<SlipRepair>,
    /// Repairs that change a few lines.
    pub(super) gentle: Vec<RepairCandidate>,
    /// Repairs that drop whole blocks.
    pub(super) drastic: Vec<RepairCandidate>,
}

/// Lists the edits that might get the parser past `failure`, least destructive first. `best_repair` tries
/// them.
///
/// `likely` repairs are for an unclosed quote or bracket, `slips` correct a dash, colon or space, `drastic` ones drop
/// whole blocks, and the rest are `gentle`. `beyond` and `next_line` are the offsets that parsing must pass for a
/// `likely` repair to be accepted, and for a `gentle` one with a known cause to be preferred.
pub(super) fn candidates(text: &str, failure: &GoYamlError, end: &ParseEnd) -> Candidates {
    let at = (failure.at.at as usize).min(text.len());
    // The character itself is the mistake, so no other line is suspected.
    if failure.problem == GoYamlProblem::ControlCharacter {
        let gentle = vec![RepairCandidate::plain(blank_control_characters(text, at))];
        return Candidates { gentle, ..Candidates::default() };
    }

    let line = RecoveryLine::at(text, at).or_above();
    let (likely, beyond) = unclosed_delimiter_repairs(text, failure, end, &line);

    // The mistake is often before the place where parsing fails, so also suspect the line on which the
    // failing token starts, and the lines above.
    let token_start = match (failure.stage, failure.context) {
        (GoYamlStage::Scanner, Some(token)) => Some(token.at as usize),
        _ => None,
    };
    let suspects = Suspects {
        line,
        begin: token_start.map(|it| RecoveryLine::at(text, it)),
        above: line.above().take(LINES_ABOVE).collect(),
    };

    // First come the repairs for this kind of error, such as replacing a tab. Then come those that reveal the cause if
    // they succeed, such as adding a colon or quotes. The order breaks ties between repairs.
    let mut gentle = by_problem(text, failure.problem, at);
    gentle.extend(suspects.explained());

    // The remaining repairs drop text: the rest of the line, a word, or whole lines. The rest of the line is only
    // dropped from the start of a token. A parser error is between tokens, whereas a scanner error can be in the middle
    // of one.
    if failure.stage == GoYamlStage::Parser || token_start == Some(at) {
        gentle.push(RepairCandidate::plain(vec![RepairEdit::blank(at, line.end.max(at))]));
    }
    gentle.extend(token_start.into_iter().chain([at]).map(|it| blank_word(text, it)));
    gentle.extend(suspects.dropped_lines());
    gentle.retain(|it| it.changes(text));

    let next_line = line.below().next().unwrap_or(line).end;
    // A tab is a mistake in itself, whatever else its line has.
    let has_tab = gentle.iter().any(|it| it.cause == SyntaxErrorCause::Tab);
    let slips = if has_tab { Vec::new() } else { suspects.slips() };
    Candidates { likely, beyond, next_line, slips, gentle, drastic: suspects.blocks().collect() }
}

/// Returns the repairs for an unclosed quote or bracket, and the offset that parsing must then
/// pass.
///
/// `line` is where parsing failed. That can be far below the mistake, because `image: "nginx` takes in
/// everything up to the next quote.
fn unclosed_delimiter_repairs(
    text: &str,
    failure: &GoYamlError,
    end: &ParseEnd,
    line: &RecoveryLine,
) -> (Vec<RepairCandidate>, usize) {
    let context = failure.context.map_or(0, |it| it.at as usize);
    // An unclosed quote may have been closed by the opening quote of a later scalar. Suspect the last string of several
    // lines if it ends on the failing line, or right before a byte that can't follow a closing quote.
    let runaway_quote = end
        .long_quote
        .filter(|&(_, after)| RecoveryLine::at(text, after) == *line || is_junk(text, after));
    let quote = match failure.problem {
        GoYamlProblem::EndInQuotes | GoYamlProblem::DocumentInQuotes => Some(context),
        // A backslash in a later line is an escape if the quote has taken that line in.
        GoYamlProblem::UnknownEscape if opens_one_line(text, context, line) => Some(context),
        _ => runaway_quote.map(|(start, _)| start),
    };

    if let Some(start) = quote {
        // Try to close the quote, or else drop its line. Parsing must then get past the line below it.
        let opening_line = RecoveryLine::at(text, start);
        let mut repairs = Vec::from_iter(close_quote(text, start));
        repairs
            .push(RepairCandidate::blank_line(&opening_line, SyntaxErrorCause::OpenQuote(start)));
        return (repairs, opening_line.below().next().unwrap_or(opening_line).end);
    }

    let repairs = match failure.problem {
        GoYamlProblem::OpenList | GoYamlProblem::OpenMapping => close_bracket(text, context, line),
        // A character such as the `>` of `command: >` is only an error within brackets.
        GoYamlProblem::CannotStart => {
            let bracket = line.above().next().and_then(|it| unclosed_bracket(&it));
            bracket.map_or_default(|it| close_bracket(text, it, line))
        }
        _ => Vec::new(),
    };
    (repairs, line.end)
}

/// Whether the quote at `start` is above `failing_line`, although the indentation shows that its value has one line.
fn opens_one_line(text: &str, start: usize, failing_line: &RecoveryLine) -> bool {
    let line = RecoveryLine::at(text, start);
    line.start < failing_line.start
        && line.below().next().is_some_and(|it| it.indent() <= line.indent())
}

/// Whether the byte at `at` cannot follow a closing quote.
fn is_junk(text: &str, at: usize) -> bool {
    !matches!(
        text.as_bytes().get(at),
        None | Some(b' ' | b'\t' | b'\n' | b'\r' | b',' | b']' | b'}' | b':')
    )
}

/// Returns the repairs that are specific to `problem`.
fn by_problem(text: &str, problem: GoYamlProblem, at: usize) -> Vec<RepairCandidate> {
    match problem {
        GoYamlProblem::TabForIndentation | GoYamlProblem::TabInText => tabs(text, at),
        _ if text.as_bytes().get(at) == Some(&b'\t') => tabs(text, at),
        GoYamlProblem::UnknownEscape => vec![
            RepairCandidate::plain(vec![RepairEdit::replace(at, at + 1, "")]),
            RepairCandidate::plain(vec![RepairEdit::insert(at, "\\")]),
        ],
        GoYamlProblem::OpenList | GoYamlProblem::OpenMapping => {
            quote_items(text, at).into_iter().collect()
        }
        _ => Vec::new(),
    }
}

/// Tries several tab widths, because the intended one is unknown. The most likely one comes first.
fn tabs(text: &str, at: usize) -> Vec<RepairCandidate> {
    let widths = likely_tab_width(&RecoveryLine::at(text, at)).into_iter().chain([1, 2, 4]);
    widths.map(|width| replace_tabs(text, at, width)).collect()
}

/// Guesses how many spaces each tab in the indentation of `line` stands for, from the lines around it. A smaller width
/// often parses too, but can turn a key such as `image` into a service.
fn likely_tab_width(line: &RecoveryLine) -> Option<usize> {
    /// Limits the size of the repaired text.
    const MAX_WIDTH: usize = 16;

    let tabs_in = |it: &RecoveryLine| it.text()[..it.indent()].matches('\t').count();
    let opens_block = |it: &RecoveryLine| it.text().trim_end().ends_with(':');
    let is_item = |it: &RecoveryLine| it.text().trim_start().starts_with('-');

    let above = || line.above().take(MAX_PARENT_DISTANCE);
    // Assume that the smallest indentation above is the file's width of one level.
    let step = above().map(|it| it.indent()).filter(|it| *it > 0).min().unwrap_or(2);
    let previous = above().next()?;
    let first_child = line.below().next().filter(|it| opens_block(line) && tabs_in(it) == 0);

    // The line belongs one level inside a `key:` right above it, or one level outside its own first child, or else
    // level with the nearest line of its kind, list item or not.
    let indent = if opens_block(&previous) {
        previous.indent() + step
    } else if let Some(child) = first_child {
        child.indent().checked_sub(step)?
    } else {
        above().find(|it| is_item(it) == is_item(line))?.indent()
    };

    let spaces = line.indent() - tabs_in(line);
    let width = indent.checked_sub(spaces)?.checked_div(tabs_in(line))?;
    (1..=MAX_WIDTH).contains(&width).then_some(width)
}

/// The lines that may have caused a failure.
struct Suspects<'t> {
    /// The line at which parsing failed.
    line: RecoveryLine<'t>,
    /// The line at which the failed token starts.
    begin: Option<RecoveryLine<'t>>,
    above: Vec<RecoveryLine<'t>>,
}

impl<'t> Suspects<'t> {
    /// Returns the lines that are directly involved in the failure.
    fn first(&self) -> impl Iterator<Item = &RecoveryLine<'t>> {
        std::iter::once(&self.line).chain(&self.begin)
    }

    fn all(&self) -> impl Iterator<Item = &RecoveryLine<'t>> {
        self.first().chain(&self.above)
    }

    /// Returns the repairs of the slips that the lines may have.
    fn slips(&self) -> Vec<SlipRepair> {
        // A first key without its colon takes in all lines up to the next key, so it can be far above the failure.
        let without_keys =
            self.line.above().take(MAX_PARENT_DISTANCE).take_while(|it| !has_key(*it));
        let mut lines: Vec<_> = self.all().copied().chain(without_keys.last()).collect();
        lines.sort_by_key(|it| it.start);
        lines.dedup_by_key(|it| it.start);
        lines.into_iter().flat_map(SlipRepair::all).collect()
    }

    /// Returns small repairs that identify the cause if they succeed.
    fn explained(&self) -> Vec<RepairCandidate> {
        let spaces = self.all().filter_map(|it| SlipRepair::new(SlipKind::NoSpaceAfterColon, *it));
        let mut found: Vec<_> = spaces.map(SlipRepair::into_candidate).collect();
        found.extend(self.first().filter_map(quote_value));
        found.extend(self.all().filter_map(add_colon));
        found.extend(indentation::moves(&self.line));
        found
    }

    /// Returns repairs that get past a syntax error by blanking lines: each suspected line alone, and up to two runs of
    /// lines around the one that fails.
    fn dropped_lines(&self) -> Vec<RepairCandidate> {
        let line = self.line;
        let mut found: Vec<RepairCandidate> = self
            .all()
            .map(|it| RepairCandidate::blank_line(it, SyntaxErrorCause::Unknown))
            .collect();
        // The line seems to have no valid parent, as below `image: nginx` or as a key among list items. Drop it with
        // the rest of its block.
        if is_orphan(&line) {
            let siblings = std::iter::once(line).chain(line.below());
            found.push(blank_lines(siblings.take_while(|it| it.indent() >= line.indent())));
        }

        // If the line is indented less than the lines above it but more than their parent, those may be the wrong ones.
        let deeper: Vec<RecoveryLine> =
            line.above().take_while(|it| it.indent() > line.indent()).collect();
        let parent = deeper.last().and_then(|it| it.above().next());
        if parent.is_some_and(|it| it.indent() < line.indent()) {
            found.push(blank_lines(deeper.into_iter().rev()));
        }
        found
    }

    /// Returns repairs that drop a suspect line and everything nested under it.
    fn blocks(&self) -> impl Iterator<Item = RepairCandidate> {
        self.all().map(|top| {
            let deeper = top.below().take_while(|it| it.indent() > top.indent());
            blank_lines(std::iter::once(*top).chain(deeper))
        })
    }
}

/// Whether `line` is nested under a line that cannot have children, or is a non-item among list
/// items.
fn is_orphan(line: &RecoveryLine) -> bool {
    let is_item = |it: &RecoveryLine| it.text().trim_start().starts_with('-');
    let parent = line.above().take(MAX_PARENT_DISTANCE).find(|it| it.indent() <= line.indent());
    parent.is_some_and(|parent| {
        if parent.indent() == line.indent() {
            is_item(&parent) && !is_item(line)
        } else {
            !parent.text().trim_end().ends_with(':')
        }
    })
}
