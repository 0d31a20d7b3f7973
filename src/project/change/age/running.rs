//! Decides which findings a deploy adds to a running swarm.
//!
//! A swarm has no stack files whose findings could be subtracted. So both states are exported as stack files and
//! checked, and whatever an export omits is missing on both sides. A finding that the exports cannot show is new if it
//! points at a changed setting.

use std::cell::OnceCell;

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::plan::diff::{self, Change, Diff, Field};
use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::swarm::convert::{Existing, IMAGE_LABEL};
use swarm_plan_lint::analysis::contents::running;
use swarm_plan_lint::analysis::match_findings::FindingTally;
use swarm_plan_lint::analysis::outcome::starts_tasks;
use swarm_plan_lint::analysis::{self, AnalyzedDeploy, DeployContext, Request};
use swarm_plan_lint::behavior::constraints::constraints;
use swarm_plan_lint::behavior::subject::FindingSubject;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::age::{Age, WhyExisting, WhyNew};
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::{Finding, FindingOrigin};
use swarm_plan_lint::rules::framework::rule::{Check, FailureScope, Group, RuleImpact, RuleTag};

use crate::change::age;
use crate::change::age::exported_configs::ExportedConfigs;
use crate::change::swarm_values::ConfigContents;
use crate::deploy::DeployInputs;
use crate::deploy::export::Exporter;
use crate::repository::discovery::used_variables;

/// The objects that a deploy creates in a running swarm, and the fields that it edits.
pub(super) struct SwarmEdits<'a> {
    diff: &'a Diff<'a>,
    sources: &'a Sources,
    inputs: &'a DeployInputs,
    configs: &'a ConfigContents,
    /// The keys of the objects that the deploy creates.
    created: FxHashSet<&'a str>,
    edited_fields: Vec<&'a Field>,
    /// Computed on first use, because it runs all rules twice.
    exports: OnceCell<ExportComparison>,
}

impl<'a> SwarmEdits<'a> {
    /// Collects the edits from the `diff` between the swarm and the deploy of `inputs`.
    pub(super) fn new(
        diff: &'a Diff<'a>,
        sources: &'a Sources,
        inputs: &'a DeployInputs,
        configs: &'a ConfigContents,
    ) -> Self {
        let mut created = FxHashSet::default();
        let mut edited_fields = Vec::new();
        for change in diff.changes() {
            if change.outcome == diff::Outcome::Create {
                created.extend(change.key.as_deref());
            }
            edited_fields
                .extend(change.fields.iter().filter(|field| is_edited(change, field, diff)));
        }
        Self { diff, sources, inputs, configs, created, edited_fields, exports: OnceCell::new() }
    }

    /// Decides whether a finding is new for `diff --live`, where the old side is a running swarm and has no files to
    /// check. `self` holds what the deploy would edit in that swarm.
    ///
    /// After the obvious cases, the best evidence comes from exporting the services to stack files and checking those.
    /// If that gives no answer, a finding is new if the deploy edits the setting that it points at.
    pub(super) fn age_of(&self, finding: &Finding) -> Age {
        // Any restart of the running service would bring this finding, so the edit is not its cause.
        if finding.origin == FindingOrigin::Restart {
            return Age::Existing(WhyExisting::CausedByAnyRestart);
        }
        // An error that stops the deploy, or the tasks of a working service, cannot apply to what runs now.
        if self.breaks_what_works(finding) {
            return Age::New(WhyNew::BreaksRunningService);
        }
        // The deploy neither edits nor creates anything, so the slow export is not needed.
        if self.edited_fields.is_empty() && self.created.is_empty() {
            return Age::Existing(WhyExisting::NotAtEditedSetting);
        }
        if finding.service.as_deref().is_some_and(|key| self.created.contains(key)) {
            return Age::New(WhyNew::ServiceIsCreated);
        }

        // A snapshot stores hashes instead of passwords, so the exports would call every password new.
        let is_about_secret = rules::has_check(finding.rule, |it| matches!(it, Check::Exposure(_)));
        if !is_about_secret {
            let exports = self
                .exports
                .get_or_init(|| ExportComparison::of(self.diff, self.inputs, self.configs));
            if let Some(age) = exports.age_of(finding) {
                return age;
            }
        }

        if self.edits_location_of(finding)
            || self.moves_host_port_of(finding)
            || self.edits_health_check_of(finding)
            || self.edits_use_of_lost_variable(finding)
        {
            Age::New(WhyNew::AtEditedSetting)
        } else {
            Age::Existing(WhyExisting::NotAtEditedSetting)
        }
    }

    /// Whether an error will stop the deploy, or the tasks that it starts for a service that is not already down. The
    /// running version cannot have that error, whatever an export of it shows.
    fn breaks_what_works(&self, finding: &Finding) -> bool {
        let service = finding.service.as_ref().and_then(|key| {
            let mut changes = self.diff.changes();
            changes.find(|it| it.object == diff::Object::Service && it.key.as_ref() == Some(key))
        });
        let gets_tasks = service.is_some_and(|it| starts_tasks(it) && !is_down(it, self.diff));
        finding.fails_deploy() && (finding.stage.stops == FailureScope::Deploy || gets_tasks)
    }

    /// Whether a finding about the nodes concerns a service whose host port gets other nodes. The exports are checked
    /// without nodes, so they cannot show that a new constraint takes the port behind a firewall.
    fn moves_host_port_of(&self, finding: &Finding) -> bool {
        let Some(new) = finding.service.as_ref().and_then(|it| self.diff.specs.services.get(it))
        else {
            return false;
        };
        let Some(old) = self.diff.running.service(&new.name) else { return false };
        rules::definition(finding.rule).group == Group::Inventory
            && new.endpoint_spec.iter().flat_map(|it| &it.ports).any(|it| !it.is_ingress())
            && constraints(&old.spec) != constraints(new)
    }

    /// Whether a finding about tasks that get killed concerns a service whose health check changes. The exports have no
    /// Dockerfile, so they cannot show which check of the image takes the place of a removed one.
    fn edits_health_check_of(&self, finding: &Finding) -> bool {
        let rule = rules::definition(finding.rule);
        let of_service = self
            .diff
            .changes()
            .filter(|it| it.object == diff::Object::Service && it.key == finding.service);
        let mut fields = of_service.flat_map(|it| &it.fields);
        rule.group == Group::Rollout
            && rule.impact == RuleImpact::StopsTasks
            && fields.any(|it| {
                it.name.starts_with("healthcheck") && it.outcome != diff::Outcome::Unknown
            })
    }

    /// Whether a finding is about a variable that Docker doesn't get, and the deploy edits a setting that uses it. Such a
    /// finding can point into an env file, which no export has.
    fn edits_use_of_lost_variable(&self, finding: &Finding) -> bool {
        if !rules::definition(finding.rule).has(RuleTag::LosesVariable) {
            return false;
        }
        let lines = self.edited_fields.iter().filter_map(|field| field.span).map(|span| {
            let file = self.sources.get(span.source);
            &file.text[file.line_range(file.line_of(span.start()))]
        });
        lines
            .flat_map(used_variables)
            .any(|name| finding.subjects.contains(&FindingSubject::named(&name)))
    }

    fn edits_location_of(&self, finding: &Finding) -> bool {
        // A finding about a whole service, such as a missing health check, points at `image`. A new tag does not cause it.
        let fields = self
            .edited_fields
            .iter()
            .filter(|field| !is_of_image(field) || is_about_image(finding));
        fields
            .filter_map(|field| field.span)
            .any(|span| is_same_entry(span, finding.span, self.sources))
    }
}

/// The result of checking the exports from before and after a deploy.
#[derive(Default)]
struct ExportComparison {
    /// The rules and subjects of the findings that both exports have.
    in_both: FxHashSet<(&'static str, FindingSubject)>,
    /// For each rule and service with a finding after the deploy, whether at least one of them is new.
    has_new_finding: FxHashMap<(&'static str, Option<String>), bool>,
}

impl ExportComparison {
    /// Finds out which warnings and errors a deploy adds to a running swarm. A swarm has no stack files, so its states
    /// before and after the deploy are exported as files, and their findings are compared.
    fn of(diff: &Diff, inputs: &DeployInputs, configs: &ConfigContents) -> Self {
        let [old_configs, new_configs] =
            ExportedConfigs::before_and_after(diff, configs, inputs.tree());
        let swarm_before = swarm_with_known_values(diff);
        let findings_before = analyze_export(swarm_before, &old_configs, inputs).report.findings;
        let swarm_after = running(diff.name, diff.specs);
        let mut findings_after = analyze_export(swarm_after, &new_configs, inputs).report.findings;
        age::compare_with(&FindingTally::of(&findings_before), &mut findings_after);

        // An export has different line numbers from the real files, so its findings are recorded by rule and service.
        // Info-level findings are left to the caller, which tests whether they point at a changed setting.
        let mut comparison = Self::default();
        for finding in findings_after.iter().filter(|it| it.highest_level() >= Severity::Warning) {
            let rule_and_service = (finding.rule, finding.service.clone());
            *comparison.has_new_finding.entry(rule_and_service).or_default() |= finding.is_new();
            // A service can have an old and a new finding of one rule. Their subjects, such as a variable's name, tell
            // them apart.
            if !finding.is_new() {
                comparison
                    .in_both
                    .extend(finding.subjects.iter().map(|it| (finding.rule, it.clone())));
            }
        }
        comparison
    }

    /// Returns the age of a finding in the real files, or `None` if the export has none for its rule and service.
    fn age_of(&self, finding: &Finding) -> Option<Age> {
        let has_new_finding =
            *self.has_new_finding.get(&(finding.rule, finding.service.clone()))?;
        let is_in_both =
            |subject: &FindingSubject| self.in_both.contains(&(finding.rule, subject.clone()));
        Some(if has_new_finding && !finding.subjects.iter().any(is_in_both) {
            Age::New(WhyNew::AbsentFromSwarm)
        } else {
            Age::Existing(WhyExisting::PresentInSwarm)
        })
    }
}

/// Returns the swarm before the deploy. A snapshot stores hashes in place of values, so unchanged values are restored
/// from the new specs to give the same findings on both sides.
fn swarm_with_known_values(diff: &Diff) -> DeployedState {
    let mut swarm = diff.running.clone();
    for new_spec in diff.specs.services.values() {
        if let Some(service) = swarm.services.get_mut(&new_spec.name) {
            service.spec = diff::revealed(&service.spec, new_spec);
        }
    }
    swarm
}

fn is_down(change: &Change, diff: &Diff) -> bool {
    let service = diff.running.service(&change.name);
    service.is_some_and(|it| it.shortfall_among(None, Some(diff.running)).is_some())
}

fn is_about_image(finding: &Finding) -> bool {
    rules::lookup(finding.rule).is_some_and(|it| it.group == Group::Image)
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
    let old = diff.running.service(&change.name).map(|it| &it.spec);
    let new = change.key.as_ref().and_then(|key| diff.specs.services.get(key));
    let [old, new] = [old, new].map(|spec| spec.and_then(|it| it.labels.get(IMAGE_LABEL)));
    field.outcome != diff::Outcome::Unknown && (!is_of_image(field) || old != new)
}

/// Exports the stack of `inputs` from a `state` of the swarm to a stack file in memory, and runs the rules on it. This
/// makes the findings of two states comparable.
///
/// The file is checked without the deploy's variables and nodes. What that misses is missing for both states.
fn analyze_export(
    mut state: DeployedState,
    configs: &ExportedConfigs,
    inputs: &DeployInputs,
) -> AnalyzedDeploy {
    let mut sources = inputs.sources.clone();
    let config_files = configs.rename_in(&mut state);
    // Otherwise, the export would replace passwords with variables. Its text is never printed.
    let show_secrets = true;
    let text = Exporter::with_defaults(state, config_files).export(&inputs.name, show_secrets);
    let request = Request {
        files: &[sources.add("export", text)],
        environment: &Environment::default(),
        existing: &Existing::default(),
        disk: configs,
        cluster: None,
        inventory: &[],
        ..inputs.request()
    };
    let context = DeployContext::plain(request, &inputs.deploy.swarm.neighbors);
    analysis::findings_of(vec![(&mut sources, context)]).pop().unwrap_or_default()
}
