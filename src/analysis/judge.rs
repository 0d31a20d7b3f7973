//! Judges a prepared deploy: compares it with what runs, runs the rules, and places its tasks.

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::cluster::running::Running;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::plan::{Assumptions, Plan};
use swarm_plan_core::source::{Sources, Span};

use crate::analysis::certainty::Uncertainty;
use crate::analysis::filters::{
    apply_severity, drop_covered, explain_invisible, limit_syntax_errors,
};
use crate::analysis::outcome::{Judgment, Report};
use crate::analysis::policy;
use crate::analysis::suppressions::{classify_unused, directives, take_refused};
use crate::analysis::unparsed::UnparsedLines;
use crate::analysis::{Prepared, Request, cluster_rules};
use crate::rules;
use crate::rules::framework::found::{self, Found, place};
use crate::rules::framework::rule::{Rule, Stops, Subjects};
use crate::rules::framework::suppression;

/// Above this product of nodes and services, an editor does not place tasks while someone types.
pub(crate) const MAX_PLACED_IN_EDITOR: usize = 200_000;

/// The parts of an outcome that a command needs. The default is all findings, and no simulation.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Scope {
    /// Whether only the rules run whose findings decide the sign of an unchanged stack.
    pub is_verdict_only: bool,
    pub simulation: Option<PlanRequest>,
}

/// The kind of plan that a command needs.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct PlanRequest {
    pub assumptions: Assumptions,
    /// Whether only the deploy itself is simulated, and only on a swarm of moderate size.
    pub is_brief: bool,
}

impl Scope {
    /// Whether the findings of a rule are needed.
    pub(super) fn includes(self, rule: &Rule) -> bool {
        !self.is_verdict_only
            || rules::traits(rule.id).stops != Stops::Nothing
            || rules::traits(rule.id).depends_on_capacity
            || Subjects::of(&rule.check).intersects(Subjects::CHANGES)
    }
}

/// Judges a deploy that was prepared with these sources.
pub(crate) fn judge<'a>(prepared: &'a Prepared, sources: &Sources, scope: Scope) -> Judgment<'a> {
    judge_all([(prepared, sources)], scope).pop().unwrap_or_default()
}

/// Like [`judge`] for several deploys. Each rule runs for all of them before the next starts, to keep
/// its code in the instruction cache.
pub(crate) fn judge_all<'a, 's>(
    deploys: impl IntoIterator<Item = (&'a Prepared<'a>, &'s Sources)>,
    scope: Scope,
) -> Vec<Judgment<'a>> {
    let trial = |(prepared, sources)| Trial { prepared, sources, scope, found: Found::default() };
    let mut trials: Vec<_> = deploys.into_iter().map(trial).collect();
    let available = trials.iter().map(Trial::subjects).fold(Subjects::default(), Subjects::and);
    for rule in rules::about(available).filter(|it| scope.includes(it)) {
        for trial in &mut trials {
            trial.run_rule(rule);
        }
    }
    trials.into_iter().map(Trial::finish).collect()
}

/// Returns whether the nodes and their tasks are known. Placement cannot be predicted if the
/// manager forbids either list.
pub fn knows_tasks(cluster: &Cluster, running: &Running) -> bool {
    !cluster.nodes.is_empty()
        && (cluster.tasks.is_some() || running.services.is_empty() || !running.is_whole)
}

impl Prepared<'_> {
    /// Returns the stack's rows in the plan of its swarm, if the swarm is known well enough.
    fn plan(&self, sources: &Sources, request: PlanRequest) -> Option<Plan<'_>> {
        let PlanRequest { assumptions, is_brief } = request;
        let in_swarm = self.in_swarm(sources).filter(|_| self.refusal().is_none())?;
        let simulation = in_swarm.simulation();
        let cluster = simulation.cluster();
        if cluster.running.as_ref().is_some_and(|it| !knows_tasks(cluster, it))
            || is_brief && simulation.size() > MAX_PLACED_IN_EDITOR
            || simulation.excess().is_some()
        {
            return None;
        }
        let plan = if is_brief {
            simulation.brief_plan()
        } else {
            simulation.plan_with(None, assumptions, &|_| {})
        };
        Some(in_swarm.rows(plan))
    }
}

/// The state of one deploy while it is judged.
struct Trial<'a, 's> {
    prepared: &'a Prepared<'a>,
    sources: &'s Sources,
    scope: Scope,
    found: Found,
}

impl<'a> Trial<'a, '_> {
    /// Returns the kinds of input that this stack has for rules.
    fn subjects(&self) -> Subjects {
        let Prepared { stack, context, .. } = self.prepared;
        Subjects::STACK
            .and(Subjects::PROBLEMS.unless(stack.problems.is_empty()))
            .and(Subjects::EXPOSURES.unless(stack.exposures.is_empty()))
            .and(Subjects::INVENTORY.unless(context.request.inventory.is_empty()))
    }

    /// Runs one rule on the stack and the inventory, unless the settings disable it.
    fn run_rule(&mut self, rule: &'static Rule) {
        let Request { levels, inventory, .. } = self.prepared.context.request;
        if levels.is_off(rule) {
            return;
        }
        let options = levels.options(rule.id);
        let Prepared { stack, calls, .. } = self.prepared;
        rule.run_with(stack, calls, self.sources, options, &mut self.found);
        if !inventory.is_empty() {
            rule.run_over_inventory(inventory, self.sources, options, &mut self.found);
        }
    }

    fn finish(self) -> Judgment<'a> {
        let (diff, plan) = (
            self.prepared.diff(),
            self.scope.simulation.and_then(|it| self.prepared.plan(self.sources, it)),
        );
        let report = self.report(diff.as_ref());
        Judgment::new(diff, plan, report)
    }

    /// Runs the cluster rules and policies, drops uncertain and redundant findings, and applies the
    /// settings and suppression comments.
    fn report(self, diff: Option<&Diff>) -> Report {
        let Self { prepared, sources, scope, mut found } = self;
        let (stack, levels) = (&prepared.stack, prepared.context.request.levels);
        let unparsed = UnparsedLines::new(stack, sources);
        cluster_rules::run(prepared, diff, &unparsed, sources, scope, &mut found);
        if stack.is_broken() {
            found.listed_mut().retain(|finding| {
                rules::find(finding.rule)
                    .is_none_or(|it| !unparsed.might_explain(it.rule, finding, sources))
            });
            limit_syntax_errors(&mut found, stack);
        }
        if rules::is_part(stack.files.iter().map(|it| &it.document.root)) {
            let reports_absence =
                |rule: &str| rules::find(rule).is_some_and(|it| rules::is_of_absence(it.rule));
            found.listed_mut().retain(|it| !reports_absence(it.rule));
            found.unlisted_mut().retain(|it| !reports_absence(it.rule));
        }
        super::tool_findings::adjust_findings(&mut found, stack);
        let uncertainty = Uncertainty::new(stack, sources);
        uncertainty.apply(&mut found);
        explain_invisible(&mut found, sources);
        if !scope.is_verdict_only {
            policy::check(
                &levels.active_policies(),
                stack,
                sources,
                prepared.context.request.environment,
                &mut found,
            );
        }
        found.listed_mut().retain_mut(|it| apply_severity(it.rule, &mut it.severity, levels));
        found.unlisted_mut().retain_mut(|it| apply_severity(it.rule, &mut it.severity, levels));

        drop_covered(&mut found);

        let mut directives = directives(sources, stack);
        let line_of = |span: Span| sources.get(span.source).line_of(span.start());
        let refused = take_refused(&mut found);
        let mut silenced = suppression::apply(&mut directives, line_of, &mut found);
        classify_unused(&mut directives, levels, &refused, line_of, |directive| {
            unparsed.is_covered_by(directive, sources) || uncertainty.may_need(directive)
        });
        found.append(refused);
        let comments = Subjects::SUPPRESSIONS.unless(directives.is_empty());
        for rule in rules::about(comments).filter(|it| scope.includes(it) && !levels.is_off(it)) {
            let mut of_rule = Found::default();
            rule.run_over(&directives, sources, levels.options(rule.id), &mut of_rule);
            of_rule.listed_mut().retain_mut(|it| apply_severity(it.rule, &mut it.severity, levels));
            of_rule
                .unlisted_mut()
                .retain_mut(|it| apply_severity(it.rule, &mut it.severity, levels));
            found.append(of_rule);
        }

        silenced.sort_by(|a, b| place(&a.diagnostic).cmp(&place(&b.diagnostic)));
        silenced.dedup_by(|a, b| place(&a.diagnostic) == place(&b.diagnostic));
        let unlisted = found.unlisted().to_vec();
        let diagnostics = found::joined(found.into_diagnostics(), rules::ONE_CAUSE);
        Report { diagnostics, unlisted, silenced }
    }
}
