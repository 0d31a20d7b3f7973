//! Comments that silence rules.
//!
//! `# swarm-plan: ignore[rule-id, other] reason` applies to its line, or to the following block if
//! it is on its own line. `ignore-file[…]` before the first key applies to the whole file.

use rustc_hash::FxHashMap;
use std::collections::BTreeMap;
use std::ops::Range;
use swarm_plan_core::source::{Source, SourceId, Span};
use swarm_plan_core::yaml::Comment;

use crate::rules::framework::finding::Finding;
use crate::rules::framework::found::{self, Unlisted};

/// A suppression comment.
#[derive(Clone, Debug)]
pub struct Directive {
    pub span: Span,
    /// The 0-based lines to which it applies. Empty if the comment is malformed.
    pub lines: Range<usize>,
    pub names: Vec<Name>,
    /// The explanation after the rule names.
    pub reason: Span,
    /// The reason why the comment is invalid, if it is.
    pub malformed: Option<Malformed>,
}

/// A finding that a directive silences.
#[derive(Clone, Debug)]
pub struct Silenced {
    pub finding: Finding,
    /// The explanation in the directive, which can be empty.
    pub reason: Span,
}

/// The reason why a directive is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Malformed {
    /// The word before the bracket is neither `ignore` nor `ignore-file`.
    Verb,
    /// There are no rule names in brackets.
    NoRules,
    /// `ignore-file` appears after the first key.
    NotAtTop,
}

/// A rule's name in a directive.
#[derive(Clone, Debug)]
pub struct Name {
    /// The id of the rule. If the comment accepts only one loss, a colon and that loss follow.
    pub id: String,
    pub span: Span,
    pub standing: SuppressionUsage,
}

/// The effect that a rule name in a directive had.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SuppressionUsage {
    /// It silenced a finding.
    Used,
    /// There was nothing to silence.
    Unused,
    /// The finding is an error from Docker, which cannot be silenced.
    Powerless,
    /// The rule did not run or had incomplete input, so the directive may still be needed.
    Unjudged,
    /// No rule has this name.
    Unknown,
}

/// Parses the directives in the comments of a file.
pub fn directives(id: SourceId, source: &Source, comments: &[Comment]) -> Vec<Directive> {
    let mut found = Vec::new();
    let mut layout = Layout::of(source);
    for comment in comments {
        let Some(text) = source.text.get(comment.span.range()) else { continue };
        let body = text.trim_start_matches('#');
        let Some(rest) = body.trim_start().strip_prefix("swarm-plan:") else { continue };
        let at = comment.span.start() + (text.len() - rest.len());
        found.push(parse_directive(id, &mut layout, *comment, rest, at));
    }
    found
}

/// Parses an ignore comment, and works out which lines it covers. `text` is the part after `swarm-plan:`, such as
/// `ignore[rule] reason`, and `text_start` is its offset in the file `id`.
///
/// A malformed comment still gives a directive, so that `malformed-ignore` can report it, but it covers no lines.
fn parse_directive(
    id: SourceId,
    layout: &mut Layout,
    comment: Comment,
    text: &str,
    text_start: usize,
) -> Directive {
    let verb_end = text.find('[').unwrap_or(text.len());
    let verb = text[..verb_end].trim();
    let (names, has_closing_bracket) = parse_names(id, text, verb_end, text_start);
    let line = layout.source.line_of(comment.span.start());
    let whole_file = verb == "ignore-file";

    // `ignore this[rule]` has a wrong verb, whereas `ignore this` only lacks its rules.
    let first_word = verb.split_whitespace().next();
    let has_known_verb = matches!(first_word, Some("ignore" | "ignore-file"));
    let has_words_before_names = first_word != Some(verb) && !names.is_empty();
    let malformed = if !has_known_verb || has_words_before_names {
        Some(Malformed::Verb)
    } else if names.is_empty() || !has_closing_bracket {
        Some(Malformed::NoRules)
    } else if whole_file && line > layout.first_key {
        Some(Malformed::NotAtTop)
    } else {
        None
    };

    let lines = match malformed {
        Some(_) => 0..0,
        None if whole_file => 0..layout.source.lines(),
        None if comment.own_line => layout.block_below(line),
        None => line..line + 1,
    };
    let reason_start = text.find(']').map_or(text.len(), |it| it + 1);
    let reason = Span::new(id, text_start + reason_start, comment.span.end());
    Directive { span: comment.span, lines, names, reason, malformed }
}

/// Returns the rule names in an ignore comment such as `ignore[one, other] reason`, and whether it has the closing
/// bracket.
///
/// `open_bracket` is the offset of `[` in `text`, or the length of `text` if it has none. `text_start` is the offset of
/// `text` in the file `id`.
fn parse_names(
    id: SourceId,
    text: &str,
    open_bracket: usize,
    text_start: usize,
) -> (Vec<Name>, bool) {
    let Some(inside) = text.get(open_bracket + 1..) else { return (Vec::new(), false) };
    let end = inside.find(']');
    let inside = &inside[..end.unwrap_or(inside.len())];

    let mut names = Vec::new();
    let mut start = text_start + open_bracket + 1;
    for part in inside.split(',') {
        let name = part.trim();
        let from = start + (part.len() - part.trim_start().len());
        if !name.is_empty() {
            let span = Span::new(id, from, from + name.len());
            names.push(Name { id: name.to_owned(), span, standing: SuppressionUsage::Unjudged });
        }
        start += part.len() + 1;
    }
    (names, end.is_some())
}

/// The block structure of a file, cached so that each line and each block is scanned once.
struct Layout<'a> {
    source: &'a Source,
    /// For each line, the first line at or after it that is neither empty nor a comment.
    next: Vec<usize>,
    first_key: usize,
    blocks: BTreeMap<usize, Range<usize>>,
}

impl<'a> Layout<'a> {
    fn of(source: &'a Source) -> Self {
        let lines = source.lines();
        let mut next = vec![lines; lines + 1];
        let mut first_key = lines;
        for line in (0..lines).rev() {
            let text = source.text[source.line_range(line)].trim_start_matches('\u{feff}').trim();
            let holds_something = !text.is_empty() && !text.starts_with('#');
            next[line] = if holds_something { line } else { next[line + 1] };
            if holds_something && !text.starts_with('%') && text != "---" {
                first_key = line;
            }
        }
        Self { source, next, first_key, blocks: BTreeMap::new() }
    }

    /// Returns the lines that an ignore comment on its own `line` covers: the next line with content, and all that
    /// is nested under it. Above `web:`, that is the whole service.
    fn block_below(&mut self, line: usize) -> Range<usize> {
        // `next` skips blank lines and comments, so those never end a block.
        let first = self.next[line + 1];
        if first == self.source.lines() {
            return 0..0;
        }
        if let Some(known) = self.blocks.get(&first) {
            return known.clone();
        }

        let is_item = |text: &str| text == "-" || text.starts_with("- ");
        let (indent, text) = self.indentation(first);
        let is_key = !is_item(text);
        let mut end = self.next[first + 1];
        while end < self.source.lines() {
            let (line_indent, text) = self.indentation(end);
            // YAML allows `- 80:80` at the same indentation as its key `ports:`.
            let is_own_item = line_indent == indent && is_key && is_item(text);
            let is_nested = line_indent > indent || is_own_item;
            if !is_nested {
                break;
            }
            end = self.next[end + 1];
        }

        self.blocks.insert(first, first..end);
        first..end
    }

    fn indentation(&self, line: usize) -> (usize, &'a str) {
        let text = &self.source.text[self.source.line_range(line)];
        let rest = text.trim_start_matches(' ');
        (text.len() - rest.len(), rest.trim_end())
    }
}

/// Removes and returns the findings that ignore comments (`directives`) silence, and marks the rule names that silence
/// them as used.
pub fn silence(
    directives: &mut [Directive],
    line_of: impl Fn(Span) -> usize,
    findings: &mut Vec<Finding>,
) -> Vec<Silenced> {
    let (taken, kept) =
        split(directives, line_of, std::mem::take(findings), |it| (it.rule, it.span));
    *findings = kept;

    // A rule lists only a limited number of findings, and just counts the rest (`unlisted`). Those are combined into
    // one summary for each rule and file.
    let (counted, listed): (Vec<_>, Vec<_>) =
        taken.into_iter().partition(|(finding, _)| finding.unlisted.is_some());
    let counted = counted.into_iter().map(|(finding, reason)| (finding.as_unlisted(), reason));
    let all = listed.into_iter().chain(summaries(counted.collect()));
    all.map(|(finding, reason)| Silenced { finding, reason }).collect()
}

/// Splits findings into those that ignore comments silence, each with the span of the comment's reason, and the
/// others. Marks the rule names that silence something as used. The order of the findings can change.
pub fn split<T>(
    directives: &mut [Directive],
    line_of: impl Fn(Span) -> usize,
    mut findings: Vec<T>,
    rule_and_span: impl Fn(&T) -> (&'static str, Span),
) -> (Vec<(T, Span)>, Vec<T>) {
    let mut sweeps = sweeps(directives);
    let mut silenced = Vec::new();
    let mut others = Vec::new();
    if sweeps.is_empty() {
        return (silenced, findings);
    }

    // A sweep is a cursor over the comments for one rule in one file, and it only moves forward.
    findings.sort_by_key(|finding| {
        let (_, span) = rule_and_span(finding);
        span
    });
    for finding in findings {
        let (rule, span) = rule_and_span(&finding);
        let sweep = sweeps.get_mut(&(span.source, rule.to_owned()));
        match sweep.and_then(|it| it.reason(line_of(span), directives)) {
            Some(reason) => silenced.push((finding, reason)),
            None => others.push(finding),
        }
    }
    (silenced, others)
}

/// Returns one summary of the silenced findings for each rule and file, with the explanation for the first.
pub fn summaries(counted: Vec<(Unlisted, Span)>) -> impl Iterator<Item = (Finding, Span)> {
    let mut reasons: FxHashMap<(&str, SourceId), Span> = FxHashMap::default();
    for (finding, reason) in &counted {
        reasons.entry((finding.rule, finding.span.source)).or_insert(*reason);
    }

    let unlisted = counted.into_iter().map(|(finding, _)| finding).collect();
    found::summaries(unlisted).into_iter().map(move |it| {
        let reason = reasons.get(&(it.rule, it.span.source)).copied().unwrap_or(it.span);
        (it, reason)
    })
}

/// The sweeps, keyed by file and rule.
type Sweeps = BTreeMap<(SourceId, String), Sweep>;

fn sweeps(directives: &[Directive]) -> Sweeps {
    let mut sweeps = Sweeps::new();
    for (at, directive) in directives.iter().enumerate() {
        for (name_at, name) in directive.names.iter().enumerate() {
            let sweep = sweeps.entry((directive.span.source, name.id.clone())).or_default();
            sweep.directives.push((directive.lines.clone(), at, name_at));
        }
    }
    for sweep in sweeps.values_mut() {
        sweep.directives.sort_by_key(|(lines, ..)| lines.start);
    }
    sweeps
}

/// A cursor over the directives for one rule in one file. Lines must be queried in ascending order.
#[derive(Default)]
struct Sweep {
    /// `(lines, directive index, name index)`, sorted by first line.
    directives: Vec<(Range<usize>, usize, usize)>,
    /// The number of directives that start at or before the last queried line.
    passed: usize,
    silent_until: usize,
    /// The explanation of the directive that extends furthest.
    reason: Span,
}

impl Sweep {
    /// Returns the span of the explanation in the ignore comment that silences this cursor's rule on `line`, if there
    /// is one. Marks the rule's name as used in each comment that covers the line.
    ///
    /// Lines must be passed in ascending order, because each comment is visited only once. `passed` counts the visited
    /// ones, and `silent_until` is the first line that none of them reaches.
    fn reason(&mut self, line: usize, directives: &mut [Directive]) -> Option<Span> {
        while let Some((lines, directive, name)) = self.directives.get(self.passed)
            && lines.start <= line
        {
            self.passed += 1;
            // Of overlapping comments, the one that reaches furthest supplies the explanation.
            if lines.end > self.silent_until {
                self.silent_until = lines.end;
                self.reason = directives[*directive].reason;
            }
            if lines.contains(&line) {
                directives[*directive].names[*name].standing = SuppressionUsage::Used;
            }
        }
        (line < self.silent_until).then_some(self.reason)
    }
}
