//! Identifies findings that may be caused only by lines that the YAML parser could not read, or has read
//! differently because of a typing slip.

mod slipped_values;

use std::collections::BTreeSet;

use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::value::name::is_in;
use swarm_plan_core::yaml::{Document, Map};

use crate::analysis::unparsed::slipped_values::SlippedValue;
use crate::rules;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::finding::{Finding, FindingOrigin, Stated};
use crate::rules::framework::rule::{Absence, Check, Group, Rule};
use crate::rules::framework::suppression::Directive;

/// The lines of a stack that could not be parsed, and the keys and services that contain them.
#[derive(Debug, Default)]
pub(super) struct UnparsedLines<'a> {
    lines: Vec<Span>,
    texts: Vec<&'a str>,
    /// The spans of the keys that enclose the lines.
    enclosing_keys: BTreeSet<Span>,
    /// The names of the services that contain the lines.
    services: BTreeSet<&'a str>,
    /// Whether a file has a syntax error. Otherwise, the lines belong to a template.
    is_broken: bool,
    slipped_values: Vec<SlippedValue<'a>>,
}

impl<'a> UnparsedLines<'a> {
    /// Collects the lines of a stack that the YAML parser couldn't read as written, with the keys and services around
    /// them. It also collects the values that a typing slip has changed. A finding about any of these may be false.
    pub(super) fn new(stack: &'a Stack, sources: &'a Sources) -> Self {
        let mut unparsed = Self {
            is_broken: stack.is_broken(),
            slipped_values: SlippedValue::all(stack, sources),
            ..Self::default()
        };
        for file in &stack.files {
            let text = sources.get(file.source).text.as_str();
            // After a line that is indented with a tab, the structure of its whole service is in doubt.
            unparsed.lines.extend(objects_with_tabs(&file.document, text));
            // The parser has skipped these lines, or guessed what they mean.
            for &lines in &file.document.guessed {
                unparsed.lines.push(lines);
                unparsed.texts.push(text.get(lines.range()).unwrap_or_default());
                if let Some(map) = file.document.root.as_map() {
                    unparsed.record_enclosing_keys(map, text, lines, text.len());
                }
            }
        }

        let is_enclosing = |it: &Span| unparsed.enclosing_keys.contains(it);
        let services = stack.services.iter().filter(|it| is_enclosing(&it.name.span()));
        unparsed.services = services.map(|it| it.name.value.as_str()).collect();
        unparsed
    }

    /// Records the keys under which the unparsed `lines` stand, such as `services`, `web` and `ports`, starting with
    /// the one in `map`. `end` is the byte offset at which that mapping ends.
    fn record_enclosing_keys(&mut self, map: &Map, text: &str, lines: Span, end: usize) {
        // An entry that comes from a merge key or an alias is written elsewhere in the file.
        let own: Vec<_> = map.entries.iter().filter(|it| it.key.via.is_none()).collect();
        // The candidate is the last key that starts before the lines end. Its text goes up to the next key.
        let Some(at) = own.iter().rposition(|it| it.key.span.start() < lines.end()) else { return };
        let end = own.get(at + 1).map_or(end, |it| it.key.span.start());
        let entry = own[at];

        // The parsed value can end before lines that were skipped, which still belong to it if they are indented
        // further.
        let is_inside = entry.node.span().end() > lines.start()
            || indentation(text, lines.start()) > indentation(text, entry.key.span.start());
        if lines.start() < end && is_inside {
            self.enclosing_keys.insert(entry.key.span);
            if let Some(map) = entry.node.as_map() {
                self.record_enclosing_keys(map, text, lines, end);
            }
        }
    }

    /// Returns whether a service contains unparsed lines.
    pub(super) fn affects_service(&self, service: &str) -> bool {
        self.services.contains(service)
    }

    /// Returns whether the unparsed lines contain `name`, or a prefix of it that the user may still
    /// be typing.
    pub(super) fn might_mention(&self, name: &str) -> bool {
        let mut words = self.texts.iter().flat_map(|it| it.split([' ', ':', ',', '[', '"', '\n']));
        words.any(|it| !it.is_empty() && name.starts_with(it))
    }

    /// Returns whether a suppression comment applies to unparsed lines or to a key that encloses
    /// them.
    pub(super) fn is_covered_by(&self, directive: &Directive, sources: &Sources) -> bool {
        let id = directive.span.source;
        let source = sources.get(id);
        let mut spans = self.lines.iter().chain(&self.enclosing_keys).filter(|it| it.source == id);
        spans.any(|span| {
            let first = source.line_of(span.start());
            let last = source.line_of(span.end());
            directive.lines.start <= last && first < directive.lines.end
        })
    }

    /// Marks the findings that might disappear once the lines that the YAML parser couldn't read are fixed, so that
    /// they can be hidden.
    pub(super) fn add_assumptions(&self, findings: &mut [Finding<Stated>], sources: &Sources) {
        if self.lines.is_empty() && self.slipped_values.is_empty() {
            return;
        }

        for finding in findings {
            // Without a syntax error, the lines belong to a template, such as `{% include %}`. Nobody will fix those,
            // so a finding about a change would stay hidden for good.
            if !self.is_broken && finding.origin == FindingOrigin::Change {
                continue;
            }
            if rules::lookup(finding.rule)
                .is_some_and(|it| self.might_explain(it, finding, sources))
            {
                finding.assumptions.push(Assumption::UnreadLinesDoNotMatter);
            }
        }
    }

    /// Whether a finding might disappear if the parser could read these lines.
    ///
    /// For example, a service seems to lack an image if a syntax error is on the line of its `image`.
    fn might_explain(&self, rule: &Rule, finding: &Finding<Stated>, sources: &Sources) -> bool {
        // The syntax errors themselves must stay, and the inventory is another file.
        let is_of_inventory = matches!(rule.check, Check::Inventory(_));
        if rule.group == Group::Yaml || is_of_inventory {
            return false;
        }

        let span = finding.span;
        let overlaps = |lines: &Span| {
            lines.source == span.source
                && lines.start() <= span.end()
                && span.start() <= lines.end()
        };
        // The finding points at an unparsed line, or at a key whose value has one.
        if self.lines.iter().any(overlaps) || self.enclosing_keys.contains(&span) {
            return true;
        }

        let service = finding.service.as_deref();
        // The setting that the service seems to lack may be on one of its unparsed lines.
        if service.is_some_and(|it| self.affects_service(it)) && rule.absence == Absence::Common {
            return true;
        }

        // A name can seem undeclared or unused because it is declared or used on an unparsed line. This applies to the
        // rules about references, and to findings outside any service, as on a top-level volume. `marked` is then taken
        // to be that name.
        let is_about_name = rule.group == Group::References || service.is_none();
        let marked = sources.get(span.source).text.get(span.range()).unwrap_or_default();
        let marked = marked.trim_matches(['"', '\'']);
        // A mount such as `data:/var/lib/data` refers to the name before its target.
        let name = marked.split_once(":/").map_or(marked, |(source, _)| source);
        (is_about_name && self.texts.iter().any(|it| is_in(it, name)))
            || self.slipped_values.iter().any(|it| it.might_explain(rule, finding, name))
    }
}

/// Returns the services and other objects that have a line indented with a tab, in a file that otherwise uses
/// spaces. The parser has guessed how deep such a line is, which also decides where the lines after it belong.
///
/// The findings within these spans may be due to a wrong guess, so the caller treats their lines as unparsed.
fn objects_with_tabs(document: &Document, text: &str) -> Vec<Span> {
    let has_tab = |line: &str| line.trim_start_matches(' ').starts_with('\t');
    let line_start = |offset: usize| text[..offset].rfind('\n').map_or(0, |it| it + 1);
    // Tabs only matter if the parser has reported an error on a line that has one. That error also gives the file for
    // the spans.
    let mut errors = document.errors.iter();
    let Some(error) = errors.find(|it| has_tab(&text[line_start(it.span.start())..])) else {
        return Vec::new();
    };
    // If a file only uses tabs, every width gives the same structure.
    if !text.contains("\n ") {
        return Vec::new();
    }

    // Cut the text at each key of the first two levels, such as `services` and `web`. A key after a tab is no
    // boundary, because its level is a guess.
    let sections = document.root.as_map().into_iter().flat_map(|it| &it.entries);
    let objects = sections.clone().filter_map(|it| it.node.as_map()).flat_map(|it| &it.entries);
    let mut block_starts: Vec<_> = sections
        .chain(objects)
        .map(|it| it.key.span)
        .filter(|it| it.source == error.span.source)
        .map(|it| line_start(it.start()))
        .collect();
    block_starts.retain(|it| !has_tab(&text[*it..]));
    block_starts.push(text.len());
    block_starts.sort_unstable();

    let blocks = block_starts.windows(2).map(|it| (it[0], text[it[0]..it[1]].trim_end()));
    blocks
        .filter(|(_, block)| block.lines().any(has_tab))
        .map(|(start, block)| Span::new(error.span.source, start, start + block.len()))
        .collect()
}

/// Returns the indentation of the first non-blank line at or after the line that contains `offset`.
fn indentation(text: &str, offset: usize) -> usize {
    let start = text[..offset].rfind(['\n', '\r']).map_or(0, |it| it + 1);
    let line = text[start..].lines().find(|it| !it.trim().is_empty()).unwrap_or_default();
    line.len() - line.trim_start().len()
}
