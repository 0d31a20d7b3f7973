//! The result of judging a deploy, and the one function that gives its status.

use std::cmp::Reverse;
use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::plan::diff::{self, Change, Diff, Object};
use swarm_plan_core::plan::{Cause, Plan, PlanProblem};

use crate::analysis::verdict::{Blame, ProblemAssessment};
use crate::rules;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::change::ChangeFacts;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, FindingOrigin};
use crate::rules::framework::found::Unlisted;
use crate::rules::framework::rule::{ChangeRole, FailureScope, Group, Impact, Rule, RuleTag};
use crate::rules::framework::suppression::Silenced;

/// The result of `judge` for one deploy. Each command shows a part of it.
///
/// A plain `check` of `stack.yml` fills only `report`. `diff` is `None` without an earlier state to compare with, and
/// `plan` is `None` unless the `JudgmentScope` asks for a simulation. Both are `None` if Docker cannot load the
/// files.
///
/// It borrows from its `PreparedDeploy`. In contrast, an `AnalyzedDeploy` owns the stack, the specs and the findings,
/// and has no diff or plan.
#[derive(Debug, Default)]
pub struct DeployAnalysis<'a> {
    /// The changes, if the state before the deploy is known and Docker reads the files.
    pub diff: Option<Diff<'a>>,
    /// The simulation on the nodes, if it was asked for and they are known.
    pub plan: Option<Plan<'a>>,
    pub report: DeployFindings,
}

/// The findings of a deploy.
#[derive(Clone, Debug, Default)]
pub struct DeployFindings {
    /// The findings, sorted by file and position.
    pub findings: Vec<Finding>,
    /// The findings beyond each rule's limit.
    pub unlisted: Vec<Unlisted>,
    /// The findings that suppression comments silence.
    pub silenced: Vec<Silenced>,
    /// Those of them that are impacts of the change, and that their comments do not name.
    pub unnamed_impacts: Vec<Finding>,
    /// What the rules that compare two states were told, if they ran.
    pub change: Option<Arc<ChangeFacts>>,
}

impl DeployFindings {
    /// Masks the findings, including those that an ignore comment suppresses.
    pub fn redact(&mut self, redact: impl Fn(&str) -> String + Copy) {
        let Self { findings, silenced, unnamed_impacts, .. } = self;
        let silenced = silenced.iter_mut().map(|it| &mut it.finding);
        for finding in findings.iter_mut().chain(silenced).chain(unnamed_impacts) {
            finding.mask_texts(redact);
        }
    }
}

/// How a deploy ends, from best to worst.
///
/// The status of one deploy is a prediction. The `Verdict` of a command uses the same scale, but also applies the
/// user's options: a deploy that `Fails` as it did before the change gives `diff --new` only the status `Risk`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum DeployStatus {
    #[default]
    Works,
    /// No problem was found, but a changed input was not understood.
    Unknown,
    /// The change adds an error or a warning, or the deploy runs into an old one.
    Risk,
    /// Docker refuses the deploy, tasks would not run, or an added error takes a route down, for every value of the unknown inputs.
    Fails,
}

/// A finding that keeps a deploy from getting `✓`.
#[derive(Clone, Copy, Debug)]
pub struct StatusFinding<'a> {
    pub finding: &'a Finding,
    pub status: DeployStatus,
}

impl DeployAnalysis<'_> {
    /// Returns the findings that keep the deploy from getting the status `Works`, the worst first.
    pub fn status_findings(&self) -> Vec<StatusFinding<'_>> {
        // The *fate* of a service says whether the deploy leaves its tasks alone, starts some, or replaces them.
        let fates = self.fates();
        let asks_about_change = self.report.change.as_ref().is_some_and(|it| it.is_asked);

        let mut status_findings = Vec::new();
        for finding in &self.report.findings {
            let known_fate = finding.service.as_deref().and_then(|it| fates.get(it));
            // If the diff does not tell, assume that tasks start, as in a first deploy.
            let fate = known_fate.copied().unwrap_or(Fate::Starts);
            let status_finding =
                StatusFinding { finding, status: status_of_finding(finding, fate) };

            // If the user asks about a change, most old risks in a service that it leaves alone do not count.
            let is_unrelated =
                asks_about_change && fate == Fate::Stays && status_finding.is_old_risk();
            if status_finding.status > DeployStatus::Works && !is_unrelated {
                status_findings.push(status_finding);
            }
        }

        drop_repeated_conflicts(&mut status_findings);
        status_findings
            .sort_by_key(|it| Reverse((it.status, it.finding.stage.impact, it.finding.severity)));
        status_findings
    }

    /// Returns the fate of each service in the diff, by its key.
    fn fates(&self) -> FxHashMap<&str, Fate> {
        let changes = self.diff.iter().flat_map(Diff::changes);
        let services = changes.filter(|it| it.object == Object::Service);
        services.filter_map(|it| Some((it.key.as_deref()?, Fate::of(it)))).collect()
    }
}

impl<'a> StatusFinding<'a> {
    /// Takes a finding about a topic of a plan, which stops nothing.
    pub fn of_risk(finding: &'a Finding) -> Self {
        Self { finding, status: DeployStatus::Risk }
    }
    /// Takes a finding that is listed although it leaves the status alone.
    pub fn without_effect(finding: &'a Finding) -> Self {
        Self { finding, status: DeployStatus::Works }
    }

    /// Returns the weight of the finding in a report that compares no versions, where every finding counts.
    pub fn weight(self) -> ProblemAssessment {
        ProblemAssessment::in_deploy(self.finding, self.status, Blame::Change)
    }

    /// Whether it is a risk that the service had before, and that neither a restart nor a placement brings up.
    fn is_old_risk(self) -> bool {
        self.status == DeployStatus::Risk
            && !self.finding.is_new()
            && self.finding.origin != FindingOrigin::Restart
            && doubted_service(self.finding).is_none()
    }
}

/// Drops an old finding if a new conflict at its place is at least as bad. Another stack counts both as a file and as
/// running, so a new conflict with it is found twice.
fn drop_repeated_conflicts(status_findings: &mut Vec<StatusFinding>) {
    let key = |finding: &Finding| (finding.rule, finding.span);
    let new =
        status_findings.iter().filter(|it| it.finding.is_new() && it.finding.conflict().is_some());
    let new_statuses: FxHashMap<_, _> = new.map(|it| (key(it.finding), it.status)).collect();

    status_findings.retain(|StatusFinding { finding, status }| {
        finding.is_new() || new_statuses.get(&key(finding)).is_none_or(|new| new < status)
    });
}

/// What a deploy does to the tasks of a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fate {
    Stays,
    /// Tasks may start, but none is known to be replaced.
    Starts,
    Restarts,
}

impl Fate {
    fn of(change: &Change) -> Self {
        match change.outcome {
            diff::Outcome::Restart => Self::Restarts,
            _ if starts_tasks(change) => Self::Starts,
            _ => Self::Stays,
        }
    }
}

/// Returns the status of a deploy: the worst of those of its findings.
///
/// Settings and comments can turn a finding off, but they cannot make Docker accept the deploy, or give a task a
/// node. So a deploy whose `diff` stops, or whose `plan` has [`failures`], fails in any case.
pub fn status_of_deploy(
    diff: Option<&Diff>,
    plan: Option<&Plan>,
    status_findings: impl IntoIterator<Item = DeployStatus>,
) -> DeployStatus {
    if diff.is_some_and(|it| !it.succeeds()) {
        return DeployStatus::Fails;
    }
    if plan.is_some_and(|it| !failures(it).is_empty()) {
        return DeployStatus::Fails;
    }

    status_findings.into_iter().max().unwrap_or_default()
}

/// Returns the problems of a plan for which this deploy fails. A later update of a service that it leaves alone is no
/// part of it.
pub fn failures(plan: &Plan) -> Vec<PlanProblem> {
    let is_left_alone = |update: usize| {
        let service = &plan.services[plan.updates[update].service];
        service.key.is_none() || service.change.as_ref().is_some_and(|it| it.fields.is_empty())
    };

    let mut problems = plan.problems();
    problems.retain(|problem| {
        let is_of_later_update =
            problem.cause == Cause::NextUpdateStuck && is_left_alone(problem.at);
        problem.cause.is_fatal() && !is_of_later_update
    });
    problems
}

/// Returns the status that a plan has by its own problems.
pub fn status_of_problems(plan: &Plan) -> DeployStatus {
    plan.problems()
        .iter()
        .map(|it| DeployStatus::of_problem(it.cause.is_fatal()))
        .max()
        .unwrap_or_default()
}

/// Returns the key of the service for which a finding says that tasks find no node, if that rests on a default or
/// a placeholder.
pub fn doubted_service(finding: &Finding) -> Option<&str> {
    let is_of_placement =
        rules::lookup(finding.rule).is_some_and(|it| it.group == Group::Placement);
    let is_doubted = is_of_placement
        && finding.stage.stops == FailureScope::Tasks
        && finding.assumptions.iter().any(Assumption::is_about_file_content);
    if is_doubted { finding.service.as_deref() } else { None }
}

/// Whether a plan fails only for [`doubted_service`]s. It is then no more certain than their findings.
pub fn fails_only_for<'a>(plan: &Plan, doubted: impl IntoIterator<Item = &'a str>) -> bool {
    let doubted: FxHashSet<&str> = doubted.into_iter().collect();
    if doubted.is_empty() {
        return false;
    }

    let is_doubted = |at: usize| plan.services[at].key.is_some_and(|it| doubted.contains(it));
    plan.problems().iter().all(|problem| match problem.cause {
        Cause::Pending | Cause::Rejected => is_doubted(problem.at),
        Cause::UpdateStuck | Cause::NextUpdateStuck => is_doubted(plan.updates[problem.at].service),
        cause => !cause.is_fatal(),
    })
}

/// The facts besides the simulation that decide the status of a plan.
#[derive(Clone, Copy, Debug)]
pub struct PlanBasis {
    /// The worst status that a stack gets from its own findings and changes.
    pub stacks: DeployStatus,
    /// Whether an unknown value decides how many tasks run, or where.
    pub has_unknown: bool,
    /// Whether tasks reserve resources on nodes whose size is not known.
    pub lacks_node_sizes: bool,
    /// Whether the failures of the plan are certain. They are not on assumed nodes, or if they need a stack
    /// with weak evidence.
    pub is_certain: bool,
}

/// Returns the status of the simulated deploys on one swarm. Statuses are ordered from `Works` to `Fails`, so `max`
/// takes the worse of two.
pub fn status_of_plan(plan: &Plan, basis: PlanBasis) -> DeployStatus {
    // A simulated failure that rests on a guess, such as assumed nodes, is lowered to a risk. The stacks' own findings
    // count in full.
    let worst_allowed = if basis.is_certain { DeployStatus::Fails } else { DeployStatus::Risk };
    let status = status_of_problems(plan).min(worst_allowed).max(basis.stacks);

    // Even a plan without problems is a risk if it is in doubt where or how many tasks run, if a node is down, or if
    // `--down` or `--drain` moves a port in host mode to another node.
    let is_doubtful = basis.has_unknown
        || plan.cluster.down_nodes().next().is_some()
        || plan.first_moved_port().is_some();
    if is_doubtful {
        status.max(DeployStatus::Risk)
    } else if basis.lacks_node_sizes {
        // Tasks reserve resources, and we cannot tell whether they fit.
        status.max(DeployStatus::Unknown)
    } else {
        status
    }
}

impl DeployStatus {
    /// Returns the symbol that stands for the status.
    pub fn symbol(self) -> char {
        match self {
            Self::Works => '✓',
            Self::Unknown => '?',
            Self::Risk => '!',
            Self::Fails => '✗',
        }
    }

    /// The status of a stack whose files Docker refuses.
    pub const REFUSED: Self = Self::Fails;

    /// Returns the status of a swarm whose accepted stacks have this status. It fails if Docker refuses another stack.
    pub fn with_rejections(self, has_rejections: bool) -> Self {
        if has_rejections { Self::REFUSED } else { self }
    }

    /// The status of a step of maintenance during which the managers keep their quorum, or lose it.
    pub fn of_quorum(is_kept: bool) -> Self {
        if is_kept { Self::Works } else { Self::Risk }
    }

    /// The status of a service while a node is drained. A task or its data `is_lost` for good, or the service
    /// `is_disturbed` for a while.
    pub fn of_drain(is_lost: bool, is_disturbed: bool) -> Self {
        if is_lost || is_disturbed { Self::of_problem(is_lost) } else { Self::Works }
    }

    /// Returns the status of a change whose restart triggers an older problem, which is at least a risk.
    pub fn with_triggered_problem(self) -> Self {
        self.max(Self::Risk)
    }

    /// Returns this status, or `Works` if its cause `is_excused`.
    pub fn unless(self, is_excused: bool) -> Self {
        if is_excused { Self::Works } else { self }
    }

    /// Lowers a failure to a risk unless it is certain. Other statuses stay the same.
    pub fn with_certainty(self, is_certain: bool) -> Self {
        self.min(Self::of_problem(is_certain))
    }

    /// The status of the maintenance of a swarm whose deploy has this status. The risks of the deploy do not count.
    pub fn with_maintenance(self, has_unknown: bool, steps: impl Iterator<Item = Self>) -> Self {
        let least = if self == Self::Fails {
            Self::Fails
        } else if has_unknown {
            Self::Risk
        } else {
            Self::Works
        };
        steps.fold(least, Ord::max)
    }

    /// The status of a deploy that `watch` has followed to its end. A note can say that it left a risk behind.
    pub fn of_watched(has_succeeded: bool, has_risk: bool) -> Self {
        if has_succeeded { Self::of_survey(has_risk) } else { Self::Fails }
    }

    /// The status of a report that only lists what it finds, such as that of `unused`, and that never fails.
    pub fn of_survey(needs_attention: bool) -> Self {
        if needs_attention { Self::Risk } else { Self::Works }
    }

    /// The status that a finding gives its deploy. It `breaks` the deploy, or is a risk.
    pub fn of_problem(breaks: bool) -> Self {
        if breaks { Self::Fails } else { Self::Risk }
    }
}

/// Returns the status that a finding gives a deploy. `fate` says whether the deploy leaves the tasks of the finding's
/// service alone, may start some, or replaces them.
///
/// A deploy answers for the warnings and errors that it adds or runs into. Such a problem is a `Risk`, or `Fails` if it
/// is a certain error that breaks something.
fn status_of_finding(finding: &Finding, fate: Fate) -> DeployStatus {
    if leaves_effect_unknown(finding) {
        return DeployStatus::Unknown;
    }
    if finding.severity < Severity::Warning {
        return DeployStatus::Works;
    }

    let rule = rules::lookup(finding.rule);
    // Too little room on the nodes counts in every command, even if the deploy does not cause it.
    let lacks_capacity = rule.is_some_and(Rule::depends_on_capacity);
    let is_certain_error = finding.stage.is_certain && finding.severity == Severity::Error;
    let is_old_and_untouched = fate == Fate::Stays && !finding.is_new();
    // `outages` are the addresses that worked before the change, and that it takes down.
    let adds_outage = finding.is_new() && !finding.stage.outages.is_empty();

    match finding.stage.stops {
        // The deploy starts none of the tasks that have this problem, so it does not fail. A serious problem is still
        // worth a mention as a risk.
        FailureScope::Tasks if is_old_and_untouched => {
            // `doubted_service` is set for tasks that find no node if we assume a default, as in `${ZONE:-a}`.
            let is_serious =
                is_certain_error || lacks_capacity || doubted_service(finding).is_some();
            if is_serious { DeployStatus::Risk } else { DeployStatus::Works }
        }
        // Two stacks claim the same thing, such as port 80, and Docker would reject the second on one swarm. If the
        // conflict is old and the service is already deployed, the stacks are probably on different swarms. A certain
        // error does not rest on a guess about the swarms, so it is left to the next arm.
        FailureScope::Deploy
            if is_old_and_untouched && !is_certain_error && finding.conflict().is_some() =>
        {
            DeployStatus::Works
        }
        // Otherwise, a problem that stops the command or the tasks counts even if it is old.
        FailureScope::Deploy | FailureScope::Tasks => DeployStatus::of_problem(is_certain_error),

        // Nothing is stopped, but a lack of room or a route that goes down is as bad, so these two can fail the deploy.
        FailureScope::Nothing if lacks_capacity || adds_outage => {
            DeployStatus::of_problem(is_certain_error)
        }
        // Any other problem is at most a risk.
        FailureScope::Nothing if finding.is_new() || is_set_off_by_restart(finding, fate) => {
            DeployStatus::Risk
        }
        // The problem is old, and the deploy does not set it off.
        FailureScope::Nothing => DeployStatus::Works,
    }
}

/// Whether an info-level finding says that we could not check what the deploy does.
fn leaves_effect_unknown(finding: &Finding) -> bool {
    // An input was not understood or is missing, such as a changed file or the Git history.
    if rules::is_unchecked_input(finding.rule, finding.severity) {
        return true;
    }
    // The other doubt is whether a moved task leaves data behind. If any restart would raise it, it says nothing about
    // this edit.
    rules::is_doubt(finding.rule, finding.severity) && finding.origin != FindingOrigin::Restart
}

/// Whether the deploy sets off an old problem by restarting its service, as it loses the data in an anonymous volume.
fn is_set_off_by_restart(finding: &Finding, fate: Fate) -> bool {
    // With this origin, the rule itself has found that this deploy runs into the problem, as any other would.
    if finding.origin == FindingOrigin::Restart {
        return true;
    }
    // A rule can also declare that each restart brings its problem.
    fate == Fate::Restarts && rules::definition(finding.rule).in_change == ChangeRole::EachRestart
}

impl Finding {
    /// Whether a change can have this effect on purpose.
    #[doc(hidden)]
    pub fn can_be_planned(&self) -> bool {
        self.origin == FindingOrigin::Change
            && rules::definition(self.rule).in_change == ChangeRole::Intentional
    }
}

impl Finding {
    /// Whether it follows from comparing two states, and takes the `✓` from the change.
    #[doc(hidden)]
    pub fn is_consequence(&self) -> bool {
        self.origin == FindingOrigin::Change
            && (self.severity >= Severity::Warning || rules::is_doubt(self.rule, self.severity))
    }

    /// Whether Docker rejects the files as they are written, even if a step of the deploy might change them first.
    #[doc(hidden)]
    pub fn is_rejection(&self) -> bool {
        let may_be_rewritten = |it: &Assumption| {
            matches!(
                it,
                Assumption::NotRepairedBy(_)
                    | Assumption::NotFilledBy(_)
                    | Assumption::WholeStack { .. }
            )
        };
        let is_certain_as_written =
            !self.assumptions.is_empty() && self.assumptions.iter().all(may_be_rewritten);
        self.stage.stops == FailureScope::Deploy && (self.stage.is_certain || is_certain_as_written)
    }

    /// Whether the finding can make new tasks fail, stall or lose data, even if the old tasks have it too.
    ///
    /// That the old tasks run proves little: a new image can lack the `curl` of the health check, and a second
    /// PostgreSQL task on one volume only exists during an update.
    #[doc(hidden)]
    pub fn affects_new_tasks(&self) -> bool {
        let rule = rules::definition(self.rule);
        self.stage.impact >= Impact::Failure
            || rule.in_change == ChangeRole::EachRestart
            || rule.depends_on_capacity()
    }

    /// Whether it says that tasks will get no node.
    #[doc(hidden)]
    pub fn keeps_tasks_pending(&self) -> bool {
        let is_of_placement =
            rules::lookup(self.rule).is_some_and(|it| it.group == Group::Placement);
        self.stage.stops == FailureScope::Tasks
            && (is_of_placement || rules::definition(self.rule).has(RuleTag::InPlan))
    }

    /// Whether it can keep a deploy from getting `✓`.
    #[doc(hidden)]
    pub fn affects_status(&self) -> bool {
        status_of_finding(self, Fate::Starts) > DeployStatus::Works
    }

    /// Whether a deploy that starts the tasks of its service certainly fails.
    #[doc(hidden)]
    pub fn fails_deploy(&self) -> bool {
        status_of_finding(self, Fate::Starts) == DeployStatus::Fails
    }
}

/// Whether a deploy may start a task of a service.
pub fn starts_tasks(change: &Change) -> bool {
    change.outcome >= diff::Outcome::Scale
}
