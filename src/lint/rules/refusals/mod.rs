//! Rules for errors from Docker or the manager. They involve no judgment, so they share one
//! implementation: [`table`] lists the rules, [`client`], [`schema`] and [`manager`] build their
//! messages from typed reasons, and `pages/` holds their documentation in the format that the
//! parent module describes.
//!
//! Start with `client::word`, which matches each problem of the loader to its rule. Most other files word one kind
//! of problem for these three, such as `ports` or `durations`. `indentation` and `foreign_file` replace many errors
//! with their one cause.

mod amounts;
pub(super) mod causes;
mod client;
mod created;
mod descriptor;
mod durations;
mod expected;
mod files;
mod foreign_file;
mod images;
mod indentation;
mod intended_network;
mod interpolation;
mod keys;
mod manager;
mod meant_key;
mod merge_keys;
mod missing_file;
mod ports;
mod repeated_keys;
mod schema;
mod specification;
mod table;
mod type_fixes;
mod types;
mod unknown_key;

pub use specification::is_compose_key;
pub(super) use table::*;

use rustc_hash::FxHashSet;
use swarm_plan_core::sentence::Sentence;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::check::ViolationKind;
use swarm_plan_core::stack::fact::{Other, StackProblemDetails};
use swarm_plan_core::stack::problem::StackProblem;

use crate::behavior::message_format::backticked;
use crate::behavior::subject::FindingSubject;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::{Fix, Severity};
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::Group::{Compose, References, Swarm, Variables, Yaml};
use crate::rules::framework::rule::{FailureScope, Group, Rule, RuleContext, RulePageSource};

use crate::rules;
use crate::rules::refusals::foreign_file::ForeignFile;
use crate::rules::refusals::indentation::OverindentedEntries;
use crate::rules::shared::joined_item::JoinedItem;

/// Returns whether a finding means that Docker refuses the deploy. No comment, setting or baseline
/// can silence such a finding. A warning from the same rule means only that Docker might refuse it.
pub fn is_refusal(rule: &str, severity: Severity) -> bool {
    let is_in_table = |it: &Rule| matches!(it.page, RulePageSource::Section(_));
    severity == Severity::Error && rules::lookup(rule).is_some_and(is_in_table)
}

/// Whether Docker refuses a key that Compose understands.
pub(crate) fn is_compose_only(problem: &StackProblem) -> bool {
    let StackProblemDetails::Shape(violation) = &problem.fact else { return false };
    matches!(&violation.kind, ViolationKind::UnknownKey { key, needs: None, .. }
        if specification::advice(&violation.path, key).is_some())
}

/// Returns the keys that are unknown, but resemble a key of their mapping or are keys of Compose. They are then where
/// the user meant them to be.
pub(crate) fn misspelled_keys(stack: &Stack) -> FxHashSet<Span> {
    let misspelled = stack.problems.iter().filter(|problem| {
        let StackProblemDetails::Shape(violation) = &problem.fact else { return false };
        let ViolationKind::UnknownKey { key, record, .. } = &violation.kind else { return false };
        is_compose_only(problem) || meant_key::similar(key, record).is_some()
    });
    misspelled.map(|it| it.span).collect()
}

/// Returns the Markdown file that documents the refusals of a group.
pub(super) const fn pages(group: Group) -> &'static str {
    match group {
        Compose => include_str!("pages/compose.md"),
        References => include_str!("pages/references.md"),
        Swarm => include_str!("pages/swarm.md"),
        Variables => include_str!("pages/variables.md"),
        Yaml => include_str!("pages/yaml.md"),
        _ => "",
    }
}

fn check(problem: &StackProblem, context: &mut RuleContext) {
    client::word(&mut ProblemReporter { problem, context });
}

/// A problem that is offered to the running rule. Every rule in the table sees every problem, and
/// reports only those that match its ID.
struct ProblemReporter<'p, 'f, 's> {
    problem: &'p StackProblem,
    context: &'f mut RuleContext<'s>,
}

impl ProblemReporter<'_, '_, '_> {
    /// Reports a fixed message if `refusal` is the running rule.
    fn emit(&mut self, refusal: &Rule, message: &str, help: impl Into<Help>) {
        self.emit_with(refusal, |_| words(message, help));
    }

    /// Calls `words` and reports its result, if any, when `refusal` is the running rule.
    fn emit_with<W: Into<Option<FindingWording>>>(
        &mut self,
        refusal: &Rule,
        words: impl FnOnce(&RuleContext) -> W,
    ) {
        if self.context.rule() != refusal.id {
            return;
        }
        let Some(words) = words(self.context).into() else { return };

        // A file of another program, or wrong indentation, causes several problems. It is reported once, with one of
        // them.
        if let Some(cause) = ForeignFile::causing(self.problem, self.context) {
            cause.report(self.problem, self.context);
        } else if let Some(cause) = OverindentedEntries::causing(self.problem, self.context) {
            cause.report(self.problem, self.context);
        } else if let Some(cause) = JoinedItem::causing(self.problem, self.context) {
            // YAML has joined a list item to the value above it, as in the port `80:80 - 443:443`. Describe that
            // instead of the invalid value.
            let (message, help) = (cause.message.into(), cause.help.into());
            self.report(FindingWording {
                message,
                help,
                is_typo: false,
                ..words.at(cause.span).fix(cause.fix)
            });
        } else {
            self.report(words);
        }
    }

    /// Turns the `words` for a problem that Docker refuses into a finding of the running rule.
    ///
    /// The finding is at the problem, unless `words.at` has a more exact location. `words.doubt` lowers its severity if
    /// Docker only might refuse it.
    fn report(&mut self, words: FindingWording) {
        let draft = self
            .context
            .draft()
            .with_subject(words.subject)
            .assuming(words.doubt)
            .downgrade_if(words.is_accepted, Severity::Warning)
            .with_caveat(words.caveat)
            .of_typo_if(words.is_typo);
        let draft = if words.is_own_limit {
            draft.with_failure_scope(FailureScope::Nothing)
        } else {
            draft
        };
        let finding = match words.at {
            Some(span) => draft.report(span, words.message),
            None => draft.report(self.problem, words.message),
        };

        finding.help(words.help).fix(words.fix);
        if let Some(note) = words.note {
            finding.note(note);
        }
        if let Some((span, label)) = words.related {
            finding.related(span, label);
        }

        // For a conflict, such as a port that is published twice, also point at the other side.
        let StackProblemDetails::Refused { other: Some(other), .. } = &self.problem.fact else {
            return;
        };
        let Other { span, service } = other;
        let label = match service {
            Some(service) => format!("also in service {}", backticked(service)),
            None => "the first one".to_owned(),
        };
        finding.related(*span, label);
    }
}

/// The content of a finding: its message, help and optional details.
struct FindingWording {
    message: Sentence,
    help: Help,
    /// Additional information for the user.
    note: Option<&'static str>,
    /// The location, if it differs from that of the problem.
    at: Option<Span>,
    /// What the finding is about, if that does not follow from its location.
    subject: Option<FindingSubject>,
    related: Option<(Span, String)>,
    fix: Option<Fix>,
    /// Whether the fix corrects a misspelled word.
    is_typo: bool,
    doubt: Option<Assumption>,
    /// Whether the deploy's Docker client accepts what newer ones refuse.
    is_accepted: bool,
    /// Whether only swarm-plan refuses the input, so that the deploy does not fail.
    is_own_limit: bool,
    /// A note that limits what the finding claims.
    caveat: Option<String>,
}

/// Returns the wording of a finding that has only a message and a help.
fn words(message: impl Into<Sentence>, help: impl Into<Help>) -> FindingWording {
    let message = message.into();
    let help = help.into();
    FindingWording {
        message,
        help,
        note: None,
        at: None,
        subject: None,
        related: None,
        fix: None,
        is_typo: false,
        doubt: None,
        is_accepted: false,
        is_own_limit: false,
        caveat: None,
    }
}

impl FindingWording {
    fn note(self, note: &'static str) -> Self {
        Self { note: Some(note), ..self }
    }

    fn at(self, span: Span) -> Self {
        Self { at: Some(span), ..self }
    }

    fn related(self, span: Span, label: &str) -> Self {
        Self { related: Some((span, label.to_owned())), ..self }
    }

    fn fix(self, fix: Option<Fix>) -> Self {
        Self { fix, ..self }
    }

    /// Attaches a fix that corrects a misspelled word.
    fn spelling_fix(self, fix: Option<Fix>) -> Self {
        Self { fix, is_typo: true, ..self }
    }

    /// Lowers the severity to a warning if `is_mild` is set, for problems that Docker refuses only
    /// in some cases.
    fn mild(self, is_mild: bool) -> Self {
        Self { doubt: is_mild.then_some(Assumption::Likely), ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::{UNKNOWN_KEY, is_refusal};
    use crate::rules::framework::diagnostic::Severity;

    #[test]
    fn only_errors_of_the_table_are_refusals() {
        assert!(is_refusal(UNKNOWN_KEY.id, Severity::Error));
        assert!(!is_refusal(UNKNOWN_KEY.id, Severity::Warning));
        assert!(!is_refusal("unset-variable", Severity::Error));
    }
}
