//! Tells the findings that a change introduces from those that were there before.

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::cluster::running::Running;
use swarm_plan_core::plan::diff::{self, Change, Diff, Field};
use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::swarm::convert::{Existing, IMAGE_LABEL};

use crate::analysis::Context;
use crate::analysis::contents::running;
use crate::analysis::tally::Tally;
use crate::analysis::{self, Analyzed, Judgment, Request};
use crate::deploy::Inputs;
use crate::deploy::export::Exporter;
use crate::deploy::old_state::OldState;
use crate::rules;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::finding::Finding;
use crate::rules::framework::rule::{Check, Group};
use crate::rules::framework::subject::Subject;

fn is_about_image(finding: &Diagnostic) -> bool {
    rules::find(finding.rule).is_some_and(|it| it.rule.group == Group::Image)
}

/// What the exports before and after a deploy say about its findings.
#[derive(Default)]
struct Exports {
    /// The rules and subjects of the findings that both have.
    kept: FxHashSet<(&'static str, Subject)>,
    /// For each rule and service with a finding afterwards, whether the deploy adds one.
    grows: FxHashMap<(&'static str, Option<String>), bool>,
}

impl Exports {
    fn of(diff: &Diff, inputs: &Inputs) -> Self {
        // A snapshot has hashes of values. Those that stay the same must give the same findings.
        let mut before = diff.running.clone();
        for spec in diff.specs.services.values() {
            if let Some(old) = before.services.get_mut(&spec.name) {
                old.spec = diff::revealed(&old.spec, spec);
            }
        }
        let (old_sources, old) = analyze_export(before, inputs);
        let (sources, mut new) = analyze_export(running(diff.name, diff.specs), inputs);
        Tally::of(&old.report.findings, &old_sources).mark_new(
            &mut new.report.findings,
            |it| new.stack.service(it).is_some(),
            &sources,
        );
        let mut exports = Self::default();
        for it in new.report.findings.into_iter().filter(|it| it.severity >= Severity::Warning) {
            *exports.grows.entry((it.rule, it.service.clone())).or_default() |= it.is_new;
            if !it.is_new {
                exports.kept.extend(it.subjects.iter().map(|subject| (it.rule, subject.clone())));
            }
        }
        exports
    }
}

/// Records which findings of `stack` the old state does not have, at least for those from the level `least` on.
pub(super) fn mark_new(
    outcome: &mut Judgment,
    old: &OldState,
    stack: &Stack,
    sources: &Sources,
    inputs: &Inputs,
    least: Severity,
) {
    let Judgment { diff: Some(diff), report, .. } = outcome else { return };
    if report.findings.iter().all(|it| it.severity < least) {
        return;
    }
    if let Some(old) = &old.stack {
        old.findings().mark_new(&mut report.findings, |it| stack.service(it).is_some(), sources);
    } else {
        let mut is_caused = caused_by(diff, sources, inputs);
        for finding in report.findings.iter_mut().filter(|it| it.severity >= least) {
            finding.is_new |= is_caused(finding);
        }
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
) -> impl FnMut(&Finding) -> bool {
    // A finding can be at the key of a value, but a line in flow style has several entries.
    let is_same_entry = |one: Span, other: Span| {
        let between = one.end().min(other.end())..one.start().max(other.start());
        let text = sources.get(one.source).text.get(between).unwrap_or_default();
        one.source == other.source && !text.contains([',', '\n'])
    };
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
            let Exports { kept, grows } = exports.get_or_insert_with(|| Exports::of(diff, inputs));
            if let Some(grows) = grows.get(&(finding.rule, finding.service.clone())) {
                let is_kept = |it: &Subject| kept.contains(&(finding.rule, it.clone()));
                return *grows && !finding.subjects.iter().any(is_kept);
            }
        }
        // Findings about a whole service point at its image.
        let fields = edited.iter().filter(|it| !is_of_image(it) || is_about_image(finding));
        let mut spans = fields.filter_map(|it| it.span);
        spans.any(|it| is_same_entry(it, finding.span))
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

/// Exports the stack of `inputs` from a state, and runs the rules on it.
fn analyze_export(state: Running, inputs: &Inputs) -> (Sources, Analyzed) {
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
    let analyzed = analysis::findings_of(vec![(&mut sources, context)]).pop().unwrap_or_default();
    (sources, analyzed)
}

/// Whether the rule of a finding has a check that `matches`.
pub(crate) fn has_check(finding: &Diagnostic, matches: impl Fn(&Check) -> bool) -> bool {
    rules::find(finding.rule).is_some_and(|it| it.rule.checks().iter().any(matches))
}
