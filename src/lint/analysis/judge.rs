//! Judges a prepared deploy: compares it with what runs, runs the rules, and places its tasks.

use rustc_hash::FxHashSet;
use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::plan::{Assumptions, Plan};
use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::Stack;

use crate::analysis::defaults::confirm_errors;
use crate::analysis::filters::{
    explain_invisible, explain_merges, fold_covered, limit_syntax_errors,
};
use crate::analysis::identify::identify;
use crate::analysis::indentation::{explain_indentation, reports_symptoms};
use crate::analysis::outcome::{DeployAnalysis, DeployFindings};
use crate::analysis::settings::Levels;
use crate::analysis::stack_assumptions::StackAssumptions;
use crate::analysis::suppressions::{
    self, SuppressedFindings, classify_unused, directives, take_refused,
};
use crate::analysis::unparsed::UnparsedLines;
use crate::analysis::{
    PreparedDeploy, Request, cluster_rules, debug_log, manual_changes, merge_by_cause, policy,
    private_text,
};
use crate::rules;
use crate::rules::framework::assumption::{self, Assumption, FindingVisibility};
use crate::rules::framework::change::ChangeFacts;
use crate::rules::framework::collected::{self, CollectedFindings};
use crate::rules::framework::finding::{Finding, FindingOrigin, Stated};
use crate::rules::framework::rule::{FailureScope, Rule, RuleTag, Subjects};
use crate::rules::framework::suppression::Directive;

/// Above this product of nodes and services, an editor does not place tasks while someone types.
pub const MAX_PLACED_IN_EDITOR: usize = 200_000;

/// The parts of an outcome that a command needs. The default is all findings, and no simulation.
#[derive(Clone, Copy, Debug, Default)]
pub struct JudgmentScope {
    pub rules: RulesToRun,
    pub simulation: Option<PlanRequest>,
}

/// The rules that run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RulesToRun {
    #[default]
    All,
    /// Those whose findings decide the status of an unchanged stack.
    Verdict,
    /// Those of `Verdict`, and those that [concern a plan](Rule::concerns_plan).
    Plan,
    /// Those that depend on what runs. The command only assumes that the old state is that.
    AssumedChange,
}

/// The kind of plan that a command needs.
#[derive(Clone, Copy, Debug, Default)]
pub struct PlanRequest {
    pub assumptions: Assumptions,
    /// Whether only the deploy itself is simulated, and only on a swarm of moderate size.
    pub is_brief: bool,
}

impl JudgmentScope {
    /// Whether the command needs the findings of a rule. Skipping the other rules saves time.
    pub(super) fn includes(self, rule: &Rule) -> bool {
        // The result of such a rule can depend on what already runs: on the room on the nodes, on the tasks of a global
        // service that loses its nodes, or on the difference between two states.
        let is_of_change = || {
            rule.depends_on_capacity()
                || rule.has(RuleTag::CanStopGlobalService)
                || rule.check.subjects().intersects(Subjects::CHANGES)
        };
        match self.rules {
            RulesToRun::All => true,
            RulesToRun::Plan if rule.concerns_plan() => true,
            RulesToRun::Plan if rule.has(RuleTag::CanKeepTasksFromStarting) => true,
            // For the status of an unchanged stack, take the rules whose findings stop the command or its tasks, and
            // those that depend on what already runs.
            RulesToRun::Verdict | RulesToRun::Plan => {
                rule.impact.stops() != FailureScope::Nothing || is_of_change()
            }
            // Here the old files are only assumed to be what runs. Without a simulation of the tasks, only the rules
            // that compare two states are of use.
            RulesToRun::AssumedChange if self.simulation.is_some() => is_of_change(),
            RulesToRun::AssumedChange => rule.check.subjects().intersects(Subjects::CHANGES),
        }
    }
}

/// Judges a deploy that was prepared with these sources.
pub fn judge<'a>(
    prepared: &'a PreparedDeploy,
    sources: &Sources,
    scope: JudgmentScope,
) -> DeployAnalysis<'a> {
    judge_all([(prepared, sources)], scope).pop().unwrap_or_default()
}

impl PreparedDeploy<'_> {
    /// Returns the outcome of this deploy, with the findings in `report`. The rules may have found those in another
    /// form of the deploy, such as one whose running values are not hashed.
    pub fn outcome_with(
        &self,
        report: DeployFindings,
        sources: &Sources,
        scope: JudgmentScope,
    ) -> DeployAnalysis<'_> {
        let mut diff = self.diff();
        if let Some((diff, change)) = diff.as_mut().zip(report.change.as_ref()) {
            manual_changes::note_scaling(diff, &change.running.services);
        }
        DeployAnalysis { diff, plan: self.plan(sources, scope), report }
    }
}

/// Returns what a deploy with this diff changes beyond its specs.
pub type ChangeObserver<'a> = &'a dyn Fn(&Diff) -> ChangeFacts;

/// Like [`judge`], if the question is what the deploy changes.
pub fn judge_change<'a>(
    prepared: &'a PreparedDeploy,
    sources: &Sources,
    scope: JudgmentScope,
    observer: ChangeObserver,
) -> DeployAnalysis<'a> {
    let trial = start([(prepared, sources)], scope).pop();
    trial.map_or_default(|it| it.finish(Some(observer)))
}

/// Like [`judge`] for several deploys. Each rule runs for all of them before the next starts, to keep
/// its code in the instruction cache.
pub fn judge_all<'a, 's>(
    deploys: impl IntoIterator<Item = (&'a PreparedDeploy<'a>, &'s Sources)>,
    scope: JudgmentScope,
) -> Vec<DeployAnalysis<'a>> {
    start(deploys, scope).into_iter().map(|it| it.finish(None)).collect()
}

/// Starts to judge each deploy, by running the rules that need only the files. Each `Trial` holds the findings so far.
fn start<'a, 's>(
    deploys: impl IntoIterator<Item = (&'a PreparedDeploy<'a>, &'s Sources)>,
    scope: JudgmentScope,
) -> Vec<Trial<'a, 's>> {
    let trial = |(prepared, sources): (&'a PreparedDeploy<'a>, _)| Trial {
        prepared,
        sources,
        scope,
        found: CollectedFindings::for_swarm(prepared.context.swarm),
    };
    let mut trials: Vec<_> = deploys.into_iter().map(trial).collect();

    // Skip a rule if no deploy has the kind of input that it checks. `Subjects::and` is the union.
    let available = trials.iter().map(Trial::subjects).fold(Subjects::default(), Subjects::and);
    for rule in rules::checking(available).filter(|it| scope.includes(it)) {
        for trial in &mut trials {
            trial.run_rule(rule);
        }
    }
    trials
}

/// Returns whether the nodes and their tasks are known. Placement cannot be predicted if the
/// manager forbids either list.
pub(crate) fn knows_tasks(cluster: &Cluster, running: &DeployedState) -> bool {
    !cluster.nodes.is_empty()
        && (cluster.tasks.is_some() || running.services.is_empty() || !running.is_real_swarm())
}

impl PreparedDeploy<'_> {
    /// Simulates the deploy on its swarm, and returns the part of the plan that is about this stack's services.
    ///
    /// Returns `None` if `scope` asks for no simulation, or if there can be no useful one: the nodes are only assumed,
    /// Docker refuses the files, or the swarm is too large.
    fn plan(&self, sources: &Sources, scope: JudgmentScope) -> Option<Plan<'_>> {
        let PlanRequest { assumptions, is_brief } = scope.simulation?;
        let in_swarm = self.in_swarm(sources)?;
        if self.refusal().is_some() {
            return None;
        }

        let simulation = in_swarm.simulation();
        let cluster = simulation.cluster();
        // Placement cannot be predicted if the manager forbids listing its nodes or tasks.
        if cluster.running.as_ref().is_some_and(|it| !knows_tasks(cluster, it)) {
            return None;
        }

        // A brief plan simulates only the deploy itself, and has a lower size limit. `excess` is the limit for any
        // plan.
        let is_too_slow = is_brief && simulation.size() > MAX_PLACED_IN_EDITOR;
        if is_too_slow || simulation.excess().is_some() {
            return None;
        }
        // If we only assume that the old files are what runs, only a plan that fails is of interest.
        if scope.rules == RulesToRun::AssumedChange && simulation.ending().succeeds {
            return None;
        }

        let plan = if is_brief {
            simulation.brief_plan()
        } else {
            // Only the updates of this stack's services, and of those that just run, are needed. The latter have no key
            // in a stack file.
            let own: FxHashSet<_> = in_swarm.member().names().collect();
            simulation.shared_plan(assumptions, |it| it.key.is_none() || own.contains(it.name))
        };
        // Narrow the plan to this stack. Its simulated failures keep the services that already run, because the JSON of
        // `diff` also says what happens to those.
        let running: Vec<_> =
            plan.services.iter().filter(|it| it.key.is_none()).map(|it| it.name).collect();
        let mut plan = in_swarm.rows(plan, simulation, &running);
        let private = self.stack.context.private_text();
        super::private_text::hide_in_plan(&mut plan, self.context.request.stack_name, private);
        Some(plan)
    }
}

/// The state of one deploy while it is judged.
struct Trial<'a, 's> {
    prepared: &'a PreparedDeploy<'a>,
    sources: &'s Sources,
    scope: JudgmentScope,
    found: CollectedFindings,
}

impl<'a> Trial<'a, '_> {
    /// Returns the kinds of input that this stack has for rules.
    fn subjects(&self) -> Subjects {
        let PreparedDeploy { stack, context, .. } = self.prepared;
        Subjects::STACK
            .and(Subjects::PROBLEMS.unless(stack.problems.is_empty()))
            .and(Subjects::EXPOSURES.unless(stack.exposures.is_empty()))
            .and(Subjects::INVENTORY.unless(context.request.inventory.is_empty()))
    }

    /// Runs one rule on the stack and the inventory, unless the settings disable it.
    ///
    /// A rule that reports symptoms of wrong indentation runs anyway, and `explain_and_decide` drops its findings. They
    /// decide the place and the words of other errors, which must be the same whichever rules are selected.
    fn run_rule(&mut self, rule: &'static Rule) {
        let Request { levels, inventory, .. } = self.prepared.context.request;
        if levels.disables(rule) && !reports_symptoms(rule.id) {
            return;
        }

        let options = levels.options(rule.id);
        rule.check_stack(self.prepared.for_rules(self.sources), options, &mut self.found);
        if !inventory.is_empty() {
            rule.check_inventory(inventory, self.sources, options, &mut self.found);
        }
    }

    fn finish(self, observer: Option<ChangeObserver>) -> DeployAnalysis<'a> {
        let mut diff = self.prepared.diff();
        let plan = self.prepared.plan(self.sources, self.scope);
        let report = self.report(diff.as_ref(), observer);
        if let Some((diff, change)) = diff.as_mut().zip(report.change.as_ref()) {
            manual_changes::note_scaling(diff, &change.running.services);
        }
        DeployAnalysis { diff, plan, report }
    }

    /// Turns the raw findings in `self.found`, which the rules about the files have made, into the report of one
    /// deploy.
    ///
    /// There are five stages, each of which needs the result of the one before. The first runs the rules that need
    /// nodes. The second corrects the findings and records what they assume. The third decides each severity from those
    /// assumptions, and leaves one finding for each cause. The fourth applies the ignore comments, which can only be
    /// called unused once the other findings are final. The fifth prepares the list for comparison and printing.
    ///
    /// `diff` compares the deploy with the earlier state, if there is one. `observer` supplies what the change does
    /// beyond its specs, such as the routes that it takes down.
    fn report(mut self, diff: Option<&Diff>, observer: Option<ChangeObserver>) -> DeployFindings {
        let Self { prepared, sources, scope, .. } = self;
        let Request { levels, environment, stack_name, .. } = prepared.context.request;
        let stack = &prepared.stack;
        let unparsed = UnparsedLines::new(stack, sources);
        let stack_assumptions = StackAssumptions::new(stack, sources);

        // Stage 1: add the findings about placement and about the change.
        let mut found = std::mem::take(&mut self.found);
        cluster_rules::run(prepared, diff, observer, &unparsed, sources, scope, &mut found);
        // `cluster_rules::run` has stored the facts about the change in `found`. Keep them, because `into_vec` drops
        // them.
        let mut change = found.change.clone();
        // If the user names a Docker version but no nodes, the rules about versions run on assumed nodes.
        super::engine::run_on_assumed(prepared, sources, scope, &mut found);

        // Stage 2: correct the findings, and record their assumptions.
        let mut findings = found.into_vec();
        // The rules assume that only Docker reads the files. If Compose merges them first, some findings do not hold.
        // If Compose also runs them, a fix must not remove a key that it needs.
        super::tool_findings::adjust_findings(&mut findings, stack);
        super::tool_findings::name_deploy_command(&mut findings, prepared.context.command_location);
        super::lost_comments::mark_fixes_unsafe(&mut findings, stack, sources);
        rules::warn_about_kept_values(&mut findings, stack);
        // Creating a missing secret in the swarm does not clear its finding while the inventory still lacks it, so a
        // note names that file.
        let missing_objects =
            findings.iter_mut().filter(|it| rules::id::MISSING_EXTERNAL_OBJECTS.contains(&it.rule));
        super::inventory::name_file(missing_objects, &prepared.context);
        self.add_assumptions(&mut findings, &unparsed, &stack_assumptions);
        // A team's own policies only run when all rules do. They leave out uncertain results themselves, so they need
        // no assumptions.
        if scope.rules == RulesToRun::All {
            findings.extend(policy::check(&levels.active_policies(), stack, sources, environment));
        }

        // Stage 3: decide the severities, and merge findings. Merging compares severities, so it comes second.
        let mut findings = explain_and_decide(findings, stack, sources, levels);
        join_by_cause(&mut findings, stack_name, change.as_deref());
        // Say where the variables behind a finding are set.
        if let Some(origins) = prepared.context.variable_origins {
            super::value_origin::add_notes(&mut findings, stack, sources, origins);
        }
        // Stage 4: apply the ignore comments. This can add findings, such as `unused-ignore`.
        let SuppressedFindings { all: silenced, unnamed_impacts } =
            self.apply_comments(&mut findings, &unparsed, &stack_assumptions);
        if let Some((diff, facts)) = diff.zip(change.as_mut()) {
            super::release::settle(&mut findings, &silenced, facts, diff, prepared, sources);
        }

        // Stage 5: give each finding the identity by which it is recognized in another commit, and sort the list.
        let findings = identify(findings, stack, sources, environment);
        // The findings beyond a rule's limit are kept apart, and the list only gets a summary of them.
        let unlisted = findings.iter().filter(|it| it.unlisted.is_some());
        let unlisted = unlisted.map(Finding::as_unlisted).collect();
        let findings = collected::for_report(findings, rules::ONE_CAUSE);
        let mut report = DeployFindings { findings, unlisted, silenced, unnamed_impacts, change };
        private_text::hide_in_findings(&mut report, prepared, sources);
        report
    }

    /// Records what each finding assumes about broken lines, other files, unknown inputs and the old state.
    ///
    /// An *assumption* is something that the files do not prove, such as that `PORT` is unset in `${PORT:-99999}`. A
    /// later step lowers or hides each finding according to its assumptions.
    fn add_assumptions(
        &self,
        findings: &mut Vec<Finding<Stated>>,
        unparsed: &UnparsedLines,
        stack_assumptions: &StackAssumptions,
    ) {
        unparsed.add_assumptions(findings, self.sources);

        // An override file that is checked alone can lack a setting that its base file has.
        if rules::is_part(self.prepared.stack.files.iter().map(|it| &it.document.root)) {
            for finding in findings.iter_mut() {
                if rules::lookup(finding.rule).is_some_and(Rule::reports_absence) {
                    finding.assumptions.push(Assumption::NoBaseFile);
                }
            }
        }

        stack_assumptions.add_assumptions(findings);
        // The step above assumes that an error in `${PORT:-80}` is due to the default. Withdraw that assumption if the
        // error holds for any value of the variable.
        confirm_errors(findings, stack_assumptions, self.sources, &self.prepared.context);

        // Without a running swarm, we only assume that the base commit is what is deployed.
        if self.scope.rules == RulesToRun::AssumedChange {
            for finding in findings {
                // A rule that only compares two versions of the repository is right whatever runs.
                if !rules::definition(finding.rule).is_of_repository() {
                    finding.assumptions.push(Assumption::BaseRuns);
                }
            }
        }
    }

    /// Applies the `# swarm-plan: ignore[…]` comments: removes and returns the `findings` that they silence, and adds
    /// findings about the comments themselves, such as `unused-ignore`.
    ///
    /// A comment is not called unused if it covers `unparsed` lines, or if the `stack_assumptions` about the inputs might
    /// hide the finding that it is for.
    fn apply_comments(
        &self,
        findings: &mut Vec<Finding>,
        unparsed: &UnparsedLines,
        stack_assumptions: &StackAssumptions,
    ) -> SuppressedFindings {
        let Self { prepared, sources, .. } = *self;
        let request = &prepared.context.request;
        let line_of = |span: Span| sources.get(span.source).line_of(span.start());
        // For the effects that a change can have on purpose, add a note with the comment that would accept them.
        suppressions::offer_comments(findings, request);

        let mut directives = directives(sources, &prepared.stack);
        if !directives.is_empty() {
            // A *covered* finding is one that another makes redundant. Its comment is needed again once the other is
            // fixed, so this pass over a copy marks that comment as used.
            let mut covered = findings.iter().flat_map(|it| it.stage.covered.clone()).collect();
            suppressions::apply(&mut directives, request.stack_name, line_of, &mut covered);
        }

        // A comment cannot make Docker accept the deploy, so refusals are set aside.
        let mut refused = take_refused(findings);
        let mut suppressed =
            suppressions::apply(&mut directives, request.stack_name, line_of, findings);
        classify_unused(&mut directives, prepared, &refused, line_of, |directive| {
            unparsed.is_covered_by(directive, sources) || stack_assumptions.may_need(directive)
        });

        findings.append(&mut refused);
        findings.extend(self.check_comments(&directives));

        // List each silenced finding once, in the order of the files.
        suppressed.all.sort_by(|a, b| a.finding.place().cmp(&b.finding.place()));
        suppressed.all.dedup_by(|a, b| a.finding.place() == b.finding.place());
        suppressed
    }

    /// Runs the rules about suppression comments.
    fn check_comments(&self, directives: &[Directive]) -> Vec<Finding> {
        let levels = self.prepared.context.request.levels;
        let mut found = CollectedFindings::default();
        for rule in rules::checking(Subjects::SUPPRESSIONS.unless(directives.is_empty())) {
            if self.scope.includes(rule) && !levels.disables(rule) {
                rule.check_comments(directives, self.sources, levels.options(rule.id), &mut found);
            }
        }

        decide_all(found.into_vec(), self.sources, levels)
    }
}

/// Decides the severity of each finding, and drops the hidden ones. Also limits the syntax errors, and makes errors
/// name their real causes: a merge conflict, wrong indentation, an invisible character or curly quotes.
fn explain_and_decide(
    mut findings: Vec<Finding<Stated>>,
    stack: &Stack,
    sources: &Sources,
    levels: &Levels,
) -> Vec<Finding> {
    if stack.is_broken() {
        limit_syntax_errors(&mut findings, stack);
        explain_merges(&mut findings, stack, sources);
    }

    let mut findings = decide_all(findings, sources, levels);
    explain_indentation(&mut findings, stack, sources);
    // The rules whose errors can reveal wrong indentation run even if the settings disable them, because the step above
    // needs their findings. Drop the findings of those disabled rules.
    findings
        .retain(|it| !reports_symptoms(it.rule) || !levels.disables(rules::definition(it.rule)));
    explain_invisible(&mut findings, sources);
    findings
}

/// Leaves one finding for each cause.
fn join_by_cause(findings: &mut Vec<Finding>, stack_name: &str, change: Option<&ChangeFacts>) {
    fold_covered(findings);
    merge_by_cause::join_port_ranges(findings);
    merge_by_cause::join_unfilled_placeholders(findings);

    if let Some(change) = change {
        // Report each lost route with the finding that causes it. If old findings are filtered out later, only a
        // finding about the change can be that cause here.
        let is_cause = |it: &Finding| {
            it.origin == FindingOrigin::Change || (it.stage.is_certain && !change.is_asked)
        };
        merge_by_cause::join_routes(findings, stack_name, &change.routes, is_cause);
        merge_by_cause::join_removals(findings);
        merge_by_cause::join_lost_variables(findings);
    }
}

/// Decides the level of each finding, and leaves out those that are hidden.
pub(super) fn decide_all(
    findings: Vec<Finding<Stated>>,
    sources: &Sources,
    levels: &Levels,
) -> Vec<Finding> {
    let shown = findings.into_iter().filter_map(|finding| {
        let rule = finding.rule;
        let reported = finding.severity;
        let (judged, visibility) =
            assumption::decide(finding, rules::lookup(rule), |usual, level| {
                levels.severity(rule, usual, level)
            });
        debug_log::lowered_severity(&judged, reported, visibility, sources);
        (visibility == FindingVisibility::Shown).then_some(judged)
    });
    shown.collect()
}
