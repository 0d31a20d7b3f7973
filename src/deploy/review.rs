//! Tells the findings that a change introduces from those that were there before.

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::cluster::running::Running;
use swarm_plan_core::image::repository;
use swarm_plan_core::plan::diff::{self, Change, Diff, Field};
use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::swarm::convert::{Existing, IMAGE_LABEL};

use crate::analysis::Context;
use crate::analysis::contents::running;
use crate::analysis::{self, Judgment, Request};
use crate::deploy::Inputs;
use crate::deploy::export::Exporter;
use crate::deploy::old_state::OldState;
use crate::rules;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::rule::{Check, Group};

/// The fields that identify a finding across a change. Its line and the numbers in its message,
/// such as the replicas, can change without making it a new finding.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Identity {
    rule: &'static str,
    severity: Severity,
    service: Option<String>,
    words: String,
}

impl Identity {
    pub(super) fn of(finding: &Diagnostic) -> Self {
        Self {
            rule: finding.rule,
            severity: finding.severity,
            service: finding.service.clone(),
            words: lasting_words(finding),
        }
    }
}

/// Returns the message of a finding without numbers. A warning about an image also loses the tags, which
/// each release changes.
fn lasting_words(finding: &Diagnostic) -> String {
    let drops_tags = finding.severity < Severity::Error && is_about_image(finding);
    let parts = finding.message().split('`').enumerate();
    let parts = parts.map(|(at, it)| if drops_tags && at % 2 == 1 { repository(it) } else { it });
    parts.flat_map(str::chars).filter(|it| !it.is_ascii_digit()).collect()
}

fn is_about_image(finding: &Diagnostic) -> bool {
    rules::find(finding.rule).is_some_and(|it| it.rule.group == Group::Image)
}

/// How often a state has each finding.
#[derive(Clone, Default)]
struct Tally(FxHashMap<Identity, usize>);

impl Tally {
    fn of(findings: impl IntoIterator<Item = Identity>) -> Self {
        let mut tally = Self::default();
        for identity in findings {
            *tally.0.entry(identity).or_default() += 1;
        }
        tally
    }

    /// Removes one such finding, and returns whether there was any.
    fn take(&mut self, identity: &Identity) -> bool {
        self.0.get_mut(identity).filter(|it| **it > 0).map(|it| *it -= 1).is_some()
    }
}

/// The findings of the exports before and after a deploy.
struct Exports {
    before: Tally,
    /// For each rule and service with a finding afterwards, whether the deploy adds one.
    grows: FxHashMap<(&'static str, Option<String>), bool>,
}

impl Exports {
    fn of(diff: &Diff, inputs: &Inputs) -> Self {
        let before = Tally::of(findings_in_export(diff.running.clone(), inputs));
        let (mut unmatched, mut grows) = (before.clone(), FxHashMap::default());
        for identity in findings_in_export(running(diff.name, diff.specs), inputs) {
            let is_added = !unmatched.take(&identity);
            *grows.entry((identity.rule, identity.service)).or_default() |= is_added;
        }
        Self { before, grows }
    }
}

/// Records which errors and warnings the old state does not have.
pub(super) fn mark_new(outcome: &mut Judgment, old: &OldState, sources: &Sources, inputs: &Inputs) {
    let Judgment { diff: Some(diff), report, is_new, .. } = outcome else { return };
    let findings = report.diagnostics.iter().zip(is_new);
    let mut findings = findings.filter(|it| it.0.severity >= Severity::Warning).peekable();
    if findings.peek().is_none() {
        return;
    }
    if let Some(stack) = &old.stack {
        let mut before = Tally::of(stack.findings().iter().cloned());
        findings.for_each(|(finding, is_new)| *is_new = !before.take(&Identity::of(finding)));
    } else {
        let mut is_caused = caused_by(diff, sources, inputs);
        findings.for_each(|(finding, is_new)| *is_new |= is_caused(finding));
    }
}

/// Returns a test for the findings that a deploy to a running swarm introduces.
///
/// A swarm has no stack files whose findings could be subtracted. So both states are exported as stack
/// files and checked, and whatever an export omits is missing on both sides. A finding that the exports
/// cannot show counts if it is on a changed line.
fn caused_by<'a>(
    diff: &'a Diff,
    sources: &'a Sources,
    inputs: &'a Inputs,
) -> impl FnMut(&Diagnostic) -> bool {
    let line = |span: Span| (span.source, sources.get(span.source).line_of(span.start()));
    let created = diff.changes().filter(|it| it.outcome == diff::Outcome::Create);
    let created: FxHashSet<&str> = created.filter_map(|it| it.key.as_deref()).collect();
    let fields = diff.changes().flat_map(|it| it.fields.iter().map(move |field| (it, field)));
    let edited = fields.filter(|(change, field)| is_edited(change, field, diff));
    let edited: Vec<&Field> = edited.map(|it| it.1).collect();
    let is_edit = !(edited.is_empty() && created.is_empty());
    let mut exports = None;
    move |finding| {
        if !is_edit || finding.service.as_deref().is_some_and(|it| created.contains(it)) {
            return is_edit;
        }
        // A snapshot has hashes instead of secrets, so only the new export shows any.
        if !has_check(finding, |it| matches!(it, Check::Exposure(_))) {
            let Exports { before, grows } =
                exports.get_or_insert_with(|| Exports::of(diff, inputs));
            if let Some(grows) = grows.get(&(finding.rule, finding.service.clone())) {
                return *grows && !before.take(&Identity::of(finding));
            }
        }
        // Findings about a whole service point at its image.
        let fields = edited.iter().filter(|it| !is_of_image(it) || is_about_image(finding));
        let mut spans = fields.filter_map(|it| it.span);
        spans.any(|it| line(it) == line(finding.span) || it.contains(finding.span))
    }
}

fn is_of_image(field: &Field) -> bool {
    field.name == "image" || field.path.contains("Placement.Platforms")
}

/// Whether a field differs because of the stack file. An image also changes when its tag moves.
fn is_edited(change: &Change, field: &Field, diff: &Diff) -> bool {
    let old = diff.running.services.get(&change.name).map(|it| &it.spec);
    let new = change.key.as_ref().and_then(|key| diff.specs.services.get(key));
    let [old, new] = [old, new].map(|spec| spec.and_then(|it| it.labels.get(IMAGE_LABEL)));
    field.outcome != diff::Outcome::Unknown && (!is_of_image(field) || old != new)
}

/// Exports the stack of `inputs` from a state, and returns its errors and warnings.
fn findings_in_export(state: Running, inputs: &Inputs) -> Vec<Identity> {
    let mut sources = inputs.sources.clone();
    let text = Exporter::with_defaults(state).export(&inputs.name, true);
    let request = Request {
        files: &[sources.add("export", text)],
        environment: &Environment::default(),
        existing: &Existing::default(),
        cluster: None,
        inventory: &[],
        ..inputs.request()
    };
    let context = Context::plain(request, &inputs.deploy.neighbors);
    let analyses = analysis::findings_of(vec![(&mut sources, context)]).into_iter();
    let findings = analyses.flat_map(|it| it.diagnostics);
    let findings = findings.filter(|it| it.severity >= Severity::Warning);
    findings.map(|it| Identity::of(&it)).collect()
}

/// Whether the rule of a finding has a check that `matches`.
pub(crate) fn has_check(finding: &Diagnostic, matches: impl Fn(&Check) -> bool) -> bool {
    rules::find(finding.rule).is_some_and(|it| it.rule.checks().iter().any(matches))
}
