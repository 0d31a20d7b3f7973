//! Finds the errors that wrong indentation can cause. Comparing them before and after a shift shows whether it helps.

use std::collections::BTreeSet;

use swarm_plan_core::source::Span;
use swarm_plan_core::stack::check::structure_violations;
use swarm_plan_core::stack::{Stack, StackProblemDetails};
use swarm_plan_core::yaml::{Document, Node};

/// The use of a network, a volume, a secret or a config that the stack does not declare.
pub(super) struct UndeclaredName<'a> {
    pub span: Span,
    /// The top-level key that should declare it.
    pub section: String,
    pub name: &'a str,
}

impl<'a> UndeclaredName<'a> {
    pub(super) fn all(stack: &'a Stack) -> Vec<Self> {
        let names = stack.problems.iter().filter_map(|problem| match &problem.fact {
            StackProblemDetails::Undefined { object, name, .. } => {
                Some(Self { span: problem.span, section: format!("{}s", object.word()), name })
            }
            _ => None,
        });
        names.collect()
    }

    pub(super) fn is_declared_in(&self, root: &Node) -> bool {
        root.get(&self.section).is_some_and(|it| it.get(self.name).is_some())
    }
}

/// The faults in the structure of a file. A shift keeps each key on its line, so lines identify them.
#[derive(Clone)]
pub(super) struct StructureFaults {
    /// The lines with a repeated or unknown key, a value of the wrong form, or a service without an image.
    pub lines: BTreeSet<usize>,
    /// The indexes of the names that are still not declared.
    names: BTreeSet<usize>,
}

impl StructureFaults {
    /// Finds the faults in a stack file that wrong indentation can cause, so that they can be compared before and after
    /// moving some lines.
    ///
    /// `names` are the networks, volumes, secrets and configs that the original stack uses without declaring them.
    pub(super) fn of(document: &Document, text: &str, names: &[UndeclaredName]) -> Self {
        let root = &document.root;
        let services = root.get("services").and_then(Node::as_map);
        let services = services.into_iter().flat_map(|it| &it.entries);

        let spans = structure_violations(root)
            .map(|it| it.span)
            .chain(document.duplicates.iter().map(|it| it.again))
            .chain(document.second_document)
            // A key such as `deploy` that is indented like its service becomes a service without an image.
            .chain(services.filter(|it| it.node.get("image").is_none()).map(|it| it.key.span));
        Self {
            lines: spans.map(|it| line_at(text, it.start())).collect(),
            names: (0..names.len()).filter(|it| !names[*it].is_declared_in(root)).collect(),
        }
    }

    pub(super) fn count(&self) -> usize {
        self.lines.len() + self.names.len()
    }

    /// Whether these are some of the `other` faults, but not all.
    pub(super) fn is_part_of(&self, other: &Self) -> bool {
        self.count() < other.count()
            && self.lines.is_subset(&other.lines)
            && self.names.is_subset(&other.names)
    }
}

/// Returns the index of the line that contains a byte offset.
pub(super) fn line_at(text: &str, offset: usize) -> usize {
    memchr::memchr_iter(b'\n', &text.as_bytes()[..offset.min(text.len())]).count()
}
