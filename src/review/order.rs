//! Finds a safe order for the services that a deploy changes.

use std::collections::BTreeSet;

use swarm_plan_core::plan::diff::{Diff, Object, Outcome, Remark};
use swarm_plan_core::plan::{Assumptions, Plan, Update};
use swarm_plan_core::stack::Stack;
use swarm_plan_lint::analysis::PreparedDeploy;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::shared::order::Dependencies;
use swarm_plan_project::change::reportable::ReportableChange;
use swarm_plan_project::deploy::DeployInputs;

use crate::review::compare::ComparisonOptions;
use crate::review::comparison::ReviewedComparison;
use crate::review::diff_review::DiffReview;
use crate::review::order_sentence::order_sentence;
use crate::review::release::{Release, is_down};
use crate::review::reported_finding::ReportedFinding;

/// Sentences, followed by lines that keep their layout.
#[derive(Clone, Debug)]
pub(crate) struct CaptionedLines {
    pub text: String,
    pub lines: Vec<String>,
}

impl From<String> for CaptionedLines {
    fn from(text: String) -> Self {
        Self { text, lines: Vec::new() }
    }
}

/// A safe order for the services that a deploy changes.
#[derive(Clone, Default)]
pub(crate) struct SafeDeployOrder<'a> {
    /// The names of the services in each step. Empty if one step is enough.
    pub steps: Vec<Vec<String>>,
    /// `None` unless the report shows the updates on one time axis.
    pub timeline: Option<Timeline<'a>>,
    /// `None` unless the report shows the steps, or a script is written.
    pub release: Option<Release>,
    /// The content of the other sections.
    pub listings: Vec<CaptionedLines>,
    /// Whether the `listings` have the steps, or say why there are none.
    pub shows_steps: bool,
}

/// What it takes to simulate the updates of a deploy if its nodes are not known.
#[derive(Clone, Copy)]
pub(crate) struct Timeline<'a> {
    pub prepared: &'a PreparedDeploy<'a>,
    pub times: Assumptions,
}

/// The sections that the user asks for.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct OrderSections {
    pub updates: bool,
    pub steps: bool,
    /// Whether both are shown if the changed services depend on each other.
    pub if_needed: bool,
}

/// Finds a safe order for the updates, and prepares the timeline and the steps if the `options` ask for them.
///
/// Swarm updates services in parallel, even if `web` needs the new version of `api`. Each step is a set of
/// services that can be deployed together, after the steps before it.
pub(super) fn safe_order<'a>(
    change: ReportableChange<'a>,
    review: &DiffReview,
    options: ComparisonOptions,
) -> SafeDeployOrder<'a> {
    let diff = change.diff();
    let dependencies = &review.connections.dependencies;
    let sections = options.order;
    let updated = updated_services(diff, &change.prepared.stack, review.inputs);
    // `dependencies` says which service needs which. `constraints` adds what this deploy requires of the order,
    // such as freeing a port before another service publishes it.
    let constraints = order_constraints(diff, dependencies.clone());
    let steps = constraints.steps(&updated);

    let mut order = SafeDeployOrder::default();
    // A *release* is the steps with their commands. `--show steps` prints it, and `--script` writes it to a file.
    let is_for_script = options.script_swarm.is_some();
    let wants_release = sections.steps || is_for_script;
    let wants_timeline = sections.updates;
    // If no spec changes, `updated` can still have services whose variables the deploy sets, as in `app:${TAG}`.
    // They get an order only if the user asks for a release.
    let has_work = !steps.is_empty() && !diff.is_empty();
    if !wants_release && !has_work {
        return order;
    }

    // A single step is no order, so `order.steps` stays empty.
    if steps.len() > 1 {
        let owned = steps.iter().map(|step| step.iter().map(|&name| name.to_owned()).collect());
        order.steps = owned.collect();
    }

    // With `if_needed`, the timeline and the steps appear only if the order matters.
    let shows_both = sections.if_needed && steps.len() > 1;
    if (wants_timeline && !steps.is_empty()) || shows_both {
        let times = options.simulation.unwrap_or_default().assumptions;
        order.timeline = Some(Timeline { prepared: change.prepared, times });
    }

    order.shows_steps = sections.steps || shows_both;
    if wants_release || shows_both {
        // A new error that fails the command withholds the printed steps. For a script, the verdict of the command
        // decides that instead.
        let error = new_error(review, options).filter(|_| !is_for_script);
        order.release = Some(match error {
            Some(reason) => Release::withheld(review.label(), reason),
            None => Release::of(change, review, &updated, &constraints, options.script_swarm),
        });
    }
    if order.shows_steps {
        order.listings = order.release.as_ref().map_or_default(Release::listing);
    } else if wants_timeline && !diff.specs.facts.is_in_steps {
        // The user asked for the timeline but not for the steps, so only suggest the order in a sentence. A deploy that
        // `is_in_steps` follows that order already.
        let known_to_change = true;
        let sentence =
            order_sentence(&steps, &constraints, diff.name, &diff.specs.facts, known_to_change);
        order
            .listings
            .extend(sentence.map(|it| format!("{it} Use --show steps to see how.").into()));
    }
    order
}

/// Returns the reason to withhold the steps of a change whose new error fails the command.
fn new_error(review: &DiffReview, options: ComparisonOptions) -> Option<String> {
    let fails_command =
        |it: &&ReportedFinding| it.weight.effect().is_failure() || options.fail_on.is_some();
    let errors =
        review.status_findings.iter().filter(|it| it.is_new() && it.severity == Severity::Error);
    match errors.filter(fails_command).count() {
        0 => None,
        1 => Some("the change has an error; fix that error first".to_owned()),
        count => Some(format!("the change has {count} errors; fix these errors first")),
    }
}

/// Returns the names of the services that the deploy creates or may change.
fn updated_services<'a>(diff: &'a Diff, stack: &Stack, inputs: &DeployInputs) -> BTreeSet<&'a str> {
    // A service with a value from outside the files, such as `app:${TAG}`, may change although its files don't. Only a
    // real swarm shows which values the last deploy had, and then the diff has that change already.
    let may_differ = if diff.running.is_real_swarm() {
        BTreeSet::new()
    } else {
        inputs.services_with_outside_values(stack)
    };

    let services =
        diff.changes().filter(|it| it.object == Object::Service && it.outcome != Outcome::Delete);
    let updated = services.filter(|change| {
        // The lesser outcomes mean that nothing changes, or that Docker ignores the edit.
        change.outcome >= Outcome::InPlace
            || change.key.as_deref().is_some_and(|key| may_differ.contains(key))
    });
    updated.map(|it| it.name.as_str()).collect()
}

/// Adds what this deploy requires of the order: ports that move, and services that are down.
fn order_constraints(diff: &Diff, mut dependencies: Dependencies) -> Dependencies {
    let services = || diff.changes().filter(|it| it.object == Object::Service);
    for change in services() {
        for remark in &change.remarks {
            if let Remark::PortFreed { by, .. } = remark {
                dependencies.put_first(by, &change.name);
            }
        }
    }

    dependencies.set_down(services().filter(|it| is_down(it, diff)).map(|it| &*it.name));
    dependencies
}

impl ReviewedComparison<'_> {
    /// Passes the rolling updates that this deploy causes to `draw`, if the report shows them. Without known nodes, they
    /// are simulated on assumed ones. That plan only lives during this call.
    pub(crate) fn with_timeline<T>(
        &self,
        draw: impl FnOnce(&Plan, &[&Update]) -> Option<T>,
    ) -> Option<T> {
        let Timeline { prepared, times } = self.review.order.timeline?;
        // The simulation assumes that the new tasks work, so leave out the services for which a finding says otherwise.
        let failing: BTreeSet<_> = self.review.failing_services().collect();
        let draw_updates = |plan: &Plan| {
            let works = |service: usize| {
                plan.services[service].key.is_none_or(|key| !failing.contains(key))
            };
            let updates: Vec<_> =
                plan.updates.iter().filter(|it| it.is_deploy && works(it.service)).collect();
            draw(plan, &updates)
        };
        match self.plan {
            Some(plan) => draw_updates(plan),
            None => prepared.with_assumed_plan(self.sources, times, draw_updates)?,
        }
    }
}
