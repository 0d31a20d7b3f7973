//! Groups the findings that report the same problem, so that a report explains it once.

use std::collections::BTreeMap;
use std::hash::Hash;

use indexmap::{IndexMap, IndexSet};
use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::source::Span;
use swarm_plan_core::value::namespace::Namespace;

use crate::output::finding::{FindingBlock, TextPattern};
use crate::output::text::shortened;
use crate::output::{Checked, FindingMetadata, place};
use crate::rules;
use crate::rules::framework::diagnostic::{ALSO_HERE, Diagnostic, Severity};

/// What the findings in a group have in common: everything except the names that the group lists separately.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(in crate::output) struct FoldKey {
    rule: Option<&'static str>,
    severity: Severity,
    message: TextPattern,
    help: Option<TextPattern>,
}

/// The most other findings that a block names.
const MAX_OTHERS: usize = 5;

impl FoldKey {
    /// Returns the key for a group that names the other findings with their subjects.
    fn of_remedy(block: &FindingBlock) -> Self {
        let is_guess = block.rule.is_some_and(|it| rules::GUESSING.contains(&it));
        let help: Vec<_> =
            block.help.iter().map(|it| it.text.clone() + &it.commands.concat()).collect();
        // The reader cannot derive a spelling suggestion from the first finding, so it must be the same.
        let help = TextPattern::of(&help.join("\n")).keeping(|code| is_guess.then_some(code));
        // `also:` only has room for a subject, so the rest of the message must be the same.
        let words = block.message.split(" (").next().unwrap_or_default().split(' ');
        let words: Vec<_> = words.filter(|it| !is_address(it)).collect();
        let message = TextPattern::of(&words.join(" ")).keeping(|_| None);
        Self { rule: block.rule, severity: block.severity, message, help: Some(help) }
    }

    /// Returns the key for a group that lists its services and stacks.
    fn of_block(block: &FindingBlock) -> Self {
        let message = block.pattern.keeping(|code| block.shared_part(code));
        Self { rule: block.rule, severity: block.severity, message, help: None }
    }

    /// Returns the key for a group that lists all differing values, as [`other_occurrences`] does.
    pub(in crate::output) fn of_diagnostic(finding: &Diagnostic) -> Self {
        let message = TextPattern::of(&finding.message);
        // The reader cannot derive a spelling suggestion from the first finding, so it must be the same.
        let is_suggestion =
            |code: &str| rules::GUESSING.contains(&finding.rule) && !message.has_value_in(code);
        let help = finding.help.as_deref().map(TextPattern::of);
        let help = help.map(|it| it.keeping(|code| is_suggestion(code).then_some(code)));

        Self {
            rule: Some(finding.rule),
            severity: finding.severity,
            message: message.keeping(|_| None),
            help,
        }
    }
}

/// Whether a word of a message is the address of a route, which has no backticks.
fn is_address(word: &str) -> bool {
    word.trim_end_matches('.').contains('.')
        && !word.contains('`')
        && word.contains(char::is_alphabetic)
}

/// Groups items by their keys, in order of first appearance. Each group is its first item and the rest.
fn group<K: Hash + Eq, T>(items: impl Iterator<Item = (K, T)>) -> Vec<(T, Vec<T>)> {
    let mut groups: IndexMap<K, (T, Vec<T>)> = IndexMap::new();
    for (key, item) in items {
        if let Some((_, rest)) = groups.get_mut(&key) {
            rest.push(item);
        } else {
            groups.insert(key, (item, Vec::new()));
        }
    }
    groups.into_values().collect()
}

/// Merges the blocks that differ only in their locations, services and stacks, unless their keys differ.
pub(crate) fn fold<K: Hash + Eq + Clone>(
    blocks: impl IntoIterator<Item = (K, FindingBlock)>,
) -> Vec<(K, FindingBlock)> {
    let mut conflict_keys = FxHashMap::default();
    let keyed = blocks.into_iter().map(|(value, block)| {
        let mut key = (value.clone(), block.is_existing, FoldKey::of_block(&block));
        // All sides of a conflict join the group of the first.
        if let Some(conflict) = &block.conflict {
            key = conflict_keys.entry((conflict.clone(), block.severity)).or_insert(key).clone();
        }
        (key, (value, block))
    });

    let merged = group(keyed).into_iter().map(|((value, mut first), rest)| {
        first.absorb(rest.into_iter().map(|(_, block)| block));
        (value, first)
    });
    merged.collect()
}

/// Makes one block of the findings with the same rule, severity and remedy. The first is shown in full, and names the
/// others with their subjects. With `shows_all`, only the copies of one finding are merged.
pub(crate) fn group_by_remedy(
    blocks: impl Iterator<Item = FindingBlock>,
    shows_all: bool,
) -> Vec<FindingBlock> {
    let mut conflict_keys = FxHashMap::default();
    let keyed = blocks.map(|block| {
        let own = (shows_all || block.rule.is_none())
            .then(|| (block.message.clone(), block.locations.clone()));
        let mut key = (block.is_existing, FoldKey::of_remedy(&block), own);
        // All sides of a conflict join the group of the first.
        if let Some(conflict) = &block.conflict {
            key = conflict_keys.entry((conflict.clone(), block.severity)).or_insert(key).clone();
        }
        (key, block)
    });

    let groups = group(keyed).into_iter().map(|(mut first, rest)| {
        let others = rest.iter().filter(|it| {
            it.locations != first.locations
                || it.services != first.services
                || it.message != first.message
        });
        let others: IndexSet<_> = others.filter_map(|it| first.mention_of(it)).collect();
        first.others = Vec::from_iter(others);
        if first.others.len() > MAX_OTHERS + 1 {
            let omitted = first.others.split_off(MAX_OTHERS).len();
            first.others.push(format!("and {omitted} more (-v lists them all)"));
        }

        first.stacks.extend(rest.into_iter().flat_map(|it| it.stacks));
        remove_duplicates(&mut first.stacks);
        first
    });
    groups.collect()
}

/// Groups the findings of a stack that repeat a problem within one file. Returns the index of each group's first
/// finding, and those of the rest. `marks` can be empty.
pub(in crate::output) fn repetitions(
    findings: &[Diagnostic],
    marks: &[FindingMetadata],
) -> Vec<(usize, Vec<usize>)> {
    group(findings.iter().enumerate().map(|(index, finding)| {
        let mark = marks.get(index);
        let key = mark.map_or_else(|| FoldKey::of_diagnostic(finding), |it| it.fold_key.clone());
        let context = mark.map(|it| (it.listing.is_new, it.facts.is_error_in_diff, &it.only_in));
        ((finding.span.source, context, key), index)
    }))
}

/// Removes the notes that an earlier block already has.
pub(crate) fn drop_repeated_notes<'a>(blocks: impl IntoIterator<Item = &'a mut FindingBlock>) {
    let mut printed = FxHashSet::default();
    for block in blocks {
        block.notes.retain(|it| printed.insert(it.clone()));
    }
}

impl FindingBlock {
    /// Returns the location of an `other` finding, and what tells it from this one.
    fn mention_of(&self, other: &Self) -> Option<String> {
        let codes = |block: &Self| {
            let addresses = block.message.split(' ').filter(|it| is_address(it));
            let quoted = block.message.split('`').skip(1).step_by(2);
            quoted.chain(addresses).map(str::to_owned).collect::<Vec<_>>()
        };
        let known = codes(self);
        let mut subjects: IndexSet<_> =
            codes(other).into_iter().filter(|it| !known.contains(it)).collect();
        if subjects.is_empty() || other.conflict.is_some() {
            subjects =
                other.services.iter().filter(|it| !self.services.contains(it)).cloned().collect();
        }

        let location = other.locations.first()?;
        let subjects = Vec::from_iter(subjects).join(", ");
        let subjects = if subjects.is_empty() { subjects } else { format!(" ({subjects})") };
        Some(format!("{}:{}{subjects}", location.path, location.line))
    }

    /// Returns a code span without the block's own stack prefix, or `None` if it names the block's own service.
    fn shared_part<'a>(&self, code: &'a str) -> Option<&'a str> {
        // A label can have a suffix, as in `shop (production)`. In a conflict, the stack names matter.
        let stack = self.stacks.first().filter(|_| self.conflict.is_none());
        let stack = stack.and_then(|it| it.split(' ').next());
        let name = stack.and_then(|it| Namespace(it).key_of(code)).unwrap_or(code);
        (!self.services.iter().any(|it| it == name || it == code)).then_some(name)
    }

    /// Adds the details of other findings with the same problem.
    pub(in crate::output) fn absorb(&mut self, others: impl Iterator<Item = Self>) {
        let mut known_help: FxHashSet<_> = self.help_templates().collect();
        for other in others {
            // The message and help for one side of a conflict already cover the other side.
            if other.conflict.is_none() || other.message == self.message {
                // Keep help that differs in more than a name, such as a command for each service.
                for (help, template) in other.help.iter().zip(other.help_templates()) {
                    if known_help.insert(template) {
                        self.help.push(help.clone());
                    }
                }
                self.services.extend(other.services);
                merge_notes(&mut self.notes, other.notes, &other.docker_notes);
                merge_notes(&mut self.pinned_notes, other.pinned_notes, &other.docker_notes);
            }
            self.locations.extend(other.locations);
            self.stacks.extend(other.stacks);
            self.ignore_comments.extend(other.ignore_comments);
        }

        remove_duplicates(&mut self.locations);
        remove_duplicates(&mut self.services);
        remove_duplicates(&mut self.stacks);
    }

    fn help_templates(&self) -> impl Iterator<Item = (TextPattern, Vec<String>)> {
        self.help.iter().map(|it| {
            (TextPattern::of(&it.text).keeping(|code| self.shared_part(code)), it.commands.clone())
        })
    }
}

/// Adds a few notes that differ, such as the env file of another stack. Docker's error is quoted only once.
fn merge_notes(notes: &mut Vec<String>, others: Vec<String>, docker_notes: &[String]) {
    const MAX_NOTES: usize = 5;
    for note in others {
        if notes.len() < MAX_NOTES && !docker_notes.contains(&note) && !notes.contains(&note) {
            notes.push(note);
        }
    }
}

fn remove_duplicates<T: Hash + Eq>(items: &mut Vec<T>) {
    *items = items.drain(..).collect::<IndexSet<_>>().into_iter().collect();
}

/// The maximum number of lines listed for a group: `LINES` for bare numbers, `DIFFERING` if they
/// have values.
const LINES: usize = 10;
const DIFFERING: usize = 5;

/// Lists the other lines with the same problem, such as `lines 27 and 42`, each with the
/// value that differs there. Returns `None` if there are no other lines.
pub(in crate::output) fn other_occurrences(
    stack: &Checked,
    first: &Diagnostic,
    others: &[usize],
) -> Option<String> {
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
    Some(format!("{lines}{}", shortened(&shown, most, "and")))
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
