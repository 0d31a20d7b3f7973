//! Tells the findings that a change introduces from those that were there before.

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::cluster::running::{Running, VersionState};
use swarm_plan_core::plan::diff::{self, Change, Diff, Field, Remark};
use swarm_plan_core::plan::{Cause, Plan, Problem};
use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::swarm::convert::{Existing, IMAGE_LABEL};
use swarm_plan_core::swarm::spec::Mode;

use crate::analysis::Context;
use crate::analysis::contents::running;
use crate::analysis::outcome::{DeploySign, failures};
use crate::analysis::tally::Tally;
use crate::analysis::{self, Analyzed, Judgment, Request};
use crate::change::Effect;
use crate::change::old_state::OldState;
use crate::deploy::Inputs;
use crate::deploy::export::Exporter;
use crate::models::subject::Subject;
use crate::rules;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::finding::{Finding, Origin};
use crate::rules::framework::rule::{Check, Group, Stops};
use crate::rules::framework::suppression::Silenced;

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
    /// Exports the services before and after a deploy as stack files, checks both, and compares their findings.
    fn of(diff: &Diff, inputs: &Inputs) -> Self {
        // A snapshot has hashes of values. Those that stay the same must give the same findings.
        let mut before = diff.running.clone();
        for spec in diff.specs.services.values() {
            if let Some(old) = before.services.get_mut(&spec.name) {
                old.spec = diff::revealed(&old.spec, spec);
            }
        }

        let old = analyze_export(before, inputs);
        let mut new = analyze_export(running(diff.name, diff.specs), inputs);
        Tally::of(&old.report.findings).mark_new(&mut new.report.findings);

        let mut exports = Self::default();
        let findings = new.report.findings.into_iter();
        for finding in findings.filter(|it| it.highest_level() >= Severity::Warning) {
            let grows = exports.grows.entry((finding.rule, finding.service.clone())).or_default();
            *grows |= finding.is_new;
            if !finding.is_new {
                exports.kept.extend(finding.subjects.iter().map(|it| (finding.rule, it.clone())));
            }
        }
        exports
    }

    /// Whether the deploy adds this finding, or `None` if the exports have none of its rule and service.
    fn is_added(&self, finding: &Finding) -> Option<bool> {
        let grows = *self.grows.get(&(finding.rule, finding.service.clone()))?;
        let is_kept = |subject: &Subject| self.kept.contains(&(finding.rule, subject.clone()));
        Some(grows && !finding.subjects.iter().any(is_kept))
    }
}

/// Records which findings the old state does not have, at least for those from the level `least` on.
pub(super) fn mark_new(
    outcome: &mut Judgment,
    old: &OldState,
    sources: &Sources,
    inputs: &Inputs,
    least: Severity,
) {
    let Judgment { diff: Some(diff), report, .. } = outcome else { return };
    let findings = &mut report.findings;
    let matters = |it: &Finding| it.highest_level() >= least;

    // A running swarm has no files whose findings could be subtracted.
    let Some(stack) = &old.stack else {
        let mut is_caused = caused_by(diff, sources, inputs);
        for finding in findings.iter_mut().filter(|it| matters(it)) {
            finding.set_new(finding.is_new || is_caused(finding));
        }
        return;
    };

    let reported = old.effect.iter().flat_map(|it| &it.findings);
    let reported: FxHashSet<_> = reported.map(|it| (it.rule, it.span)).collect();
    // Some findings need the tasks that already run, so no report has them.
    let is_unreported = |it: &Finding| {
        matches!(it.origin, Origin::State | Origin::OtherSide)
            && !reported.contains(&(it.rule, it.span))
    };
    if findings.iter().any(|it| matters(it) && is_unreported(it)) {
        // All are of one stack, so they have the same home.
        let home = 0;
        let are_new = stack.findings().matches(findings.iter().map(|it| (home, it))).are_new;
        for (finding, is_new) in findings.iter_mut().zip(are_new) {
            if is_unreported(finding) {
                finding.set_new(is_new);
            }
        }
    }

    if let Some(effect) = &old.effect {
        add_new(effect, findings, &report.silenced);
    }
}

/// Marks the findings that the reports call new, and adds those that only they have.
fn add_new(effect: &Effect, findings: &mut Vec<Finding>, silenced: &[Silenced]) {
    for new in effect.findings.iter().filter(|it| it.is_new) {
        if findings.iter().any(|it| it.origin == Origin::Change && new.is_covered_by(it))
            || silenced.iter().any(|it| new.is_covered_by(&it.diagnostic))
        {
            continue;
        }

        let is_same = |it: &&mut Finding| it.is_at_place_of(new) && it.subjects == new.subjects;
        match findings.iter_mut().filter(is_same).min_by_key(|it| it.is_new) {
            Some(same) if same.highest_level() >= new.severity => {
                same.set_new(true);
                same.outages.clone_from(&new.outages);
                same.effects.clone_from(&new.effects);
            }
            Some(milder) => milder.clone_from(new),
            None => findings.push(new.clone()),
        }
    }
}

/// Whether nothing keeps a deploy from succeeding that did not do so before the change, or that a comment accepts.
pub(crate) fn has_only_old_failures(outcome: &Judgment) -> bool {
    let can_fail = |it: &Diagnostic, stops| {
        it.severity >= Severity::Warning
            && (stops != Stops::Nothing || rules::traits(it.rule).depends_on_capacity)
    };
    let findings = outcome.report.findings.iter();
    let causes: Vec<_> =
        findings.filter(|it| can_fail(it, it.stops) || it.fails_deploy()).collect();
    let has_new_failure =
        causes.iter().any(|it| it.is_new && (it.fails_deploy() || it.stops == Stops::Deploy));
    if has_new_failure {
        return false;
    }

    let has_old_failure = causes.iter().any(|it| !it.is_new && it.fails_deploy());
    let mut accepted = outcome.report.silenced.iter().map(|it| &it.diagnostic);
    has_old_failure || accepted.any(|it| can_fail(it, rules::traits(it.rule).stops))
}

/// The services of a running swarm that are already down, and that a deploy neither changes nor resumes updating.
#[derive(Debug, Default)]
pub(crate) struct ExistingOutage<'a> {
    /// Their keys in the stack file.
    keys: FxHashSet<&'a str>,
    /// The keys of the failing services that the deploy scales to zero, which ends their crashes.
    stopped: FxHashSet<&'a str>,
}

impl<'a> ExistingOutage<'a> {
    pub(crate) fn of(diff: &'a Diff) -> Self {
        let resumes = |it: &Remark| matches!(it, Remark::Resumes { .. } | Remark::MayResume);
        let is_left_alone = |it: &&Change| it.fields.is_empty() && !it.remarks.iter().any(resumes);
        let is_down = |change: &&Change| {
            diff.running.services.get(&change.name).is_some_and(|service| {
                service.shortfall_among(None, Some(diff.running)).is_some()
                    || change.remarks.iter().any(|it| matches!(it, Remark::NotRunning { .. }))
                    || rules::ended_server(service, diff).is_some()
            })
        };

        let services = diff.changes().filter(|it| it.object == diff::Object::Service);
        let down = services.filter(is_left_alone).filter(is_down);
        let stopped = diff.specs.services.iter().filter(|(_, spec)| {
            let running = diff.running.services.get(&spec.name);
            matches!(&spec.mode, Mode::Replicated(it) if it.replicas == Some(0))
                && running.is_some_and(|it| it.versions().current() == VersionState::Failed)
        });

        Self {
            keys: down.filter_map(|it| it.key.as_deref()).collect(),
            stopped: stopped.map(|(key, _)| key.as_str()).collect(),
        }
    }

    /// Whether a finding only says that one of these services does not run, or why.
    pub(crate) fn explains(&self, finding: &Finding) -> bool {
        let group = rules::find(finding.rule).map(|it| it.rule.group);
        let is_about_tasks = match finding.stops {
            Stops::Deploy => false,
            Stops::Tasks => true,
            Stops::Nothing => matches!(group, Some(Group::Rollout | Group::Placement)),
        };
        let is_about_clients =
            finding.can_be_planned() && matches!(group, Some(Group::Network | Group::References));

        finding.service.as_deref().is_some_and(|key| {
            is_about_tasks && self.keys.contains(key)
                || is_about_clients && self.stopped.contains(key)
        })
    }

    /// Whether there is an outage, and nothing else keeps the deploy from succeeding.
    pub(crate) fn is_only_failure(&self, outcome: &Judgment) -> bool {
        !self.keys.is_empty()
            && outcome.diff.as_ref().is_some_and(Diff::succeeds)
            && outcome
                .concerns()
                .iter()
                .all(|it| it.sign < DeploySign::Fails || self.explains(it.finding))
            && outcome
                .plan
                .iter()
                .all(|plan| failures(plan).into_iter().all(|it| self.causes(it, plan)))
    }

    fn causes(&self, problem: Problem, plan: &Plan) -> bool {
        matches!(problem.cause, Cause::Pending | Cause::Rejected)
            && plan.services[problem.at].key.is_some_and(|it| self.keys.contains(it))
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
    let created = diff.changes().filter(|it| it.outcome == diff::Outcome::Create);
    let created: FxHashSet<&str> = created.filter_map(|it| it.key.as_deref()).collect();
    let fields = diff.changes().flat_map(|it| it.fields.iter().map(move |field| (it, field)));
    let edited = fields.filter(|(change, field)| is_edited(change, field, diff));
    let edited: Vec<&Field> = edited.map(|(_, field)| field).collect();

    let mut exports = None;
    move |finding| {
        if edited.is_empty() && created.is_empty() {
            return false;
        }
        if finding.service.as_deref().is_some_and(|it| created.contains(it)) {
            return true;
        }

        // A snapshot has hashes instead of secrets, so only the new export shows any.
        if !has_check(finding, |it| matches!(it, Check::Exposure(_))) {
            let exports = exports.get_or_insert_with(|| Exports::of(diff, inputs));
            if let Some(is_added) = exports.is_added(finding) {
                return is_added;
            }
        }

        // Findings about a whole service point at its image.
        let fields = edited.iter().filter(|it| !is_of_image(it) || is_about_image(finding));
        let mut spans = fields.filter_map(|it| it.span);
        spans.any(|it| is_same_entry(it, finding.span, sources))
    }
}

/// Whether two spans are in one YAML entry. A finding can be at the key of a value, but a line in flow style has
/// several entries.
fn is_same_entry(one: Span, other: Span, sources: &Sources) -> bool {
    let between = one.end().min(other.end())..one.start().max(other.start());
    let text = sources.get(one.source).text.get(between).unwrap_or_default();
    one.source == other.source && !text.contains([',', '\n'])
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
fn analyze_export(state: Running, inputs: &Inputs) -> Analyzed {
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
    analysis::findings_of(vec![(&mut sources, context)]).pop().unwrap_or_default()
}

/// Whether the rule of a finding has a check that `matches`.
pub(crate) fn has_check(finding: &Diagnostic, matches: impl Fn(&Check) -> bool) -> bool {
    rules::find(finding.rule).is_some_and(|it| it.rule.checks().iter().any(matches))
}
