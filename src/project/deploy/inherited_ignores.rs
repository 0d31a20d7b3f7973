//! Applies the ignore comments in a stack's files to the same stack as it runs, whose exported text has no comments.

use swarm_plan_core::source::{Named, Sources, Span};
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_lint::analysis::suppressions::directives;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::suppression::Directive;

/// A rule that a comment silences in one part of a stack.
#[derive(Clone, Debug)]
pub struct InheritedIgnore {
    rule: String,
    part: StackPart,
}

/// A part of a stack that can be recognized in another text. Each starts with the key of its service.
#[derive(Clone, Debug, PartialEq, Eq)]
enum StackPart {
    /// All of it, for a comment outside the services.
    Whole,
    Service(String),
    /// A port, by its target.
    Port(String, Option<u32>),
    /// A mount, by its target.
    Mount(String, String),
}

impl InheritedIgnore {
    /// Reads the comments of a stack.
    pub fn all(stack: &Stack, sources: &Sources) -> Vec<Self> {
        let mut ignores = Vec::new();
        for directive in directives(sources, stack).iter().filter(|it| !it.lines.is_empty()) {
            for part in covered_parts(directive, stack, sources) {
                ignores.extend(
                    directive
                        .names
                        .iter()
                        .map(|it| Self { rule: it.id.clone(), part: part.clone() }),
                );
            }
        }
        ignores
    }

    /// Whether it silences a finding in the `exported` stack.
    pub(super) fn silences(&self, finding: &Finding, exported: &Stack) -> bool {
        if finding.rule != self.rule {
            return false;
        }
        match &self.part {
            StackPart::Whole => true,
            StackPart::Service(key) => enclosing_service(finding.span, exported) == Some(key),
            item => {
                let mut all = exported.services.iter().flat_map(parts);
                all.any(|(part, span)| part == *item && starts_within(finding.span, span))
            }
        }
    }
}

/// Returns the parts of a stack to which an ignore comment applies, so that it can be carried over to the running
/// stack. A part is a port, a mount, a service or the whole stack.
fn covered_parts(directive: &Directive, stack: &Stack, sources: &Sources) -> Vec<StackPart> {
    let (id, lines) = (directive.span.source, &directive.lines);
    let source = sources.get(id);
    // The comment is for the whole file.
    if *lines == (0..source.lines()) {
        return vec![StackPart::Whole];
    }

    let is_covered = |span: Span| {
        span.source == id
            && source.line_of(span.start()) < lines.end
            && source.line_of(span.end().saturating_sub(1)) >= lines.start
    };
    let covered = stack.services.iter().flat_map(parts).filter(|(_, span)| is_covered(*span));
    let mut covered: Vec<_> = covered.map(|(part, _)| part).collect();
    // A comment on any other setting, such as `image`, applies to its service, or outside services to the whole stack.
    if covered.is_empty() {
        let line = source.line_range(lines.start);
        let service = enclosing_service(Span::new(id, line.start, line.end), stack);
        covered.push(service.cloned().map_or(StackPart::Whole, StackPart::Service));
    }
    covered
}

/// Returns a service at its key, and its ports and mounts.
fn parts(service: &Named<Service>) -> impl Iterator<Item = (StackPart, Span)> {
    let key = || service.name.value.clone();
    let ports = service
        .ports
        .iter()
        .map(move |it| (StackPart::Port(key(), it.target.as_deref().copied()), it.place.span));
    let mounts = service.volumes.iter().map(move |it| {
        (StackPart::Mount(key(), text(it.target.as_ref()).to_owned()), it.place.span)
    });
    ports.chain(mounts).chain([(StackPart::Service(key()), service.name.span())])
}

/// Returns the key of the service in whose block a span starts.
fn enclosing_service(span: Span, stack: &Stack) -> Option<&String> {
    let file = stack.files.iter().find(|it| it.source == span.source)?;
    let mut services = file.document.root.get("services")?.as_map()?.entries.iter();
    let entry =
        services.find(|it| (it.key.span.start()..it.node.span().end()).contains(&span.start()))?;
    Some(&entry.key.text)
}

fn starts_within(inner: Span, outer: Span) -> bool {
    inner.source == outer.source && outer.range().contains(&inner.start())
}
