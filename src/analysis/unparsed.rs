//! What can be said of a file that could be read only in part: whatever does not hang on the lines that
//! could not be read.

use std::collections::BTreeSet;

use crate::diagnostic::Diagnostic;
use crate::rule::{Group, Rule};
use crate::source::{Sources, Span};
use crate::stack::Stack;
use crate::suppression::Directive;
use crate::value::name::is_in;
use crate::yaml::Map;

/// The lines of a stack that could not be read, and what they belong to.
#[derive(Debug, Default)]
pub(super) struct Doubt<'a> {
    lines: Vec<Span>,
    texts: Vec<&'a str>,
    /// The keys of the mappings that the lines stand in.
    around: BTreeSet<Span>,
    /// The services that they stand in.
    services: BTreeSet<&'a str>,
}

impl<'a> Doubt<'a> {
    pub(super) fn of(stack: &'a Stack, sources: &'a Sources) -> Self {
        let mut doubt = Self::default();
        for file in &stack.files {
            let text = sources.get(file.source).text.as_str();
            for &lines in &file.document.guessed {
                doubt.lines.push(lines);
                doubt.texts.push(text.get(lines.range()).unwrap_or_default());
                if let Some(map) = file.document.root.as_map() {
                    doubt.enter(map, text, lines, text.len());
                }
            }
        }
        let is_around = |it: &Span| doubt.around.contains(it);
        let services = stack.services.iter().filter(|it| is_around(&it.name.span()));
        doubt.services = services.map(|it| it.name.value.as_str()).collect();
        doubt
    }

    /// Notes the keys of a mapping, and of those in it, that some lines belong to. The mapping ends
    /// before `end`.
    fn enter(&mut self, map: &Map, text: &str, lines: Span, end: usize) {
        let own: Vec<_> = map.entries.iter().filter(|it| it.key.via.is_none()).collect();
        let Some(at) = own.iter().rposition(|it| it.key.span.start() < lines.end()) else { return };
        let end = own.get(at + 1).map_or(end, |it| it.key.span.start());
        let entry = own[at];
        let is_inside = entry.node.span().end() > lines.start()
            || column(text, lines.start()) > column(text, entry.key.span.start());
        if lines.start() < end && is_inside {
            self.around.insert(entry.key.span);
            if let Some(map) = entry.node.as_map() {
                self.enter(map, text, lines, end);
            }
        }
    }

    /// Whether a service has lines that could not be read.
    pub(super) fn is_in(&self, service: &str) -> bool {
        self.services.contains(service)
    }

    /// Whether lines that could not be read have a name, or the beginning of one that is being typed.
    pub(super) fn may_name(&self, name: &str) -> bool {
        let mut words = self.texts.iter().flat_map(|it| it.split([' ', ':', ',', '[', '"', '\n']));
        words.any(|it| !it.is_empty() && name.starts_with(it))
    }

    /// Whether a comment speaks for lines that could not be read, or for what they belong to.
    pub(super) fn is_about(&self, directive: &Directive, sources: &Sources) -> bool {
        let id = directive.span.source;
        let source = sources.get(id);
        let mut places = self.lines.iter().chain(&self.around).filter(|it| it.source == id);
        places.any(|it| {
            let (first, last) = (source.line_of(it.start()), source.line_of(it.end()));
            directive.lines.start <= last && first < directive.lines.end
        })
    }

    /// Whether a finding may be there only because some lines could not be read.
    pub(super) fn casts(&self, rule: &Rule, finding: &Diagnostic, sources: &Sources) -> bool {
        if rule.group == Group::Yaml || self.lines.is_empty() {
            return false;
        }
        let span = finding.span;
        let overlaps = |it: &Span| {
            it.source == span.source && it.start() <= span.end() && span.start() <= it.end()
        };
        if self.lines.iter().any(overlaps) || self.around.contains(&span) {
            return true;
        }
        let service = finding.service.as_deref();
        if service.is_some_and(|it| self.is_in(it)) && rule.is_of_absence {
            return true;
        }
        // Something may be defined there, or used there.
        let is_of_name = rule.group == Group::References || service.is_none();
        let marked = sources.get(span.source).text.get(span.range()).unwrap_or_default();
        is_of_name && self.texts.iter().any(|it| is_in(it, marked.trim_matches(['"', '\''])))
    }
}

/// How many characters stand before the first one of a line that says something, from the line of a
/// place on.
fn column(text: &str, at: usize) -> usize {
    let start = text[..at].rfind(['\n', '\r']).map_or(0, |it| it + 1);
    let line = text[start..].lines().find(|it| !it.trim().is_empty()).unwrap_or_default();
    line.len() - line.trim_start().len()
}
