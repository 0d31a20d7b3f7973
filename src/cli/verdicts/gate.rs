//! Judges a CI job: joins the findings of `diff` with those of `check`, and decides the verdict on both.

use rustc_hash::FxHashMap;
use swarm_plan_core::source::{Sources, Span};
use swarm_plan_lint::analysis::verdict::{Entry, ProblemAssessment, Verdict};
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_project::deploy::full_path;

use crate::output::{ComparedChange, FindingKey, GateReport, ShownProblem, key_of};
use crate::review::reported_finding::ReportedFinding;
use crate::review::stable_hash::conflict_fingerprint;
use crate::review::verdict;

/// The listed findings of one stack of `check`.
type Listed<'a> = (&'a Sources, &'a mut Vec<Finding>);

/// The indexes of a stack of `check`, and of one of its findings.
#[derive(Clone, Copy)]
struct Position {
    stack: usize,
    at: usize,
}

/// The findings of `check`, arranged for looking up those of `diff`.
#[derive(Default)]
struct CheckIndex {
    positions: FxHashMap<FindingKey, Vec<Position>>,
    /// The key of each conflict, by its fingerprint.
    conflicts: FxHashMap<String, FindingKey>,
}

impl CheckIndex {
    fn of(checked: &[Listed]) -> Self {
        let mut index = Self::default();
        for (stack, (sources, findings)) in checked.iter().enumerate() {
            for (at, finding) in findings.iter().enumerate() {
                let key = key_of(finding, sources);
                if let Some(conflict) = conflict_fingerprint(finding) {
                    index.conflicts.insert(conflict, key.clone());
                }
                index.positions.entry(key).or_default().push(Position { stack, at });
            }
        }
        index
    }

    /// Returns the key under which `check` would list a finding of `diff`. It can list a conflict on its other side.
    fn key_for(&self, reported: &ReportedFinding) -> FindingKey {
        if let Some(conflict) = reported.conflict_key()
            && let Some(key) = self.conflicts.get(&conflict)
        {
            return key.clone();
        }
        key_of_reported(reported)
    }
}

fn key_of_reported(reported: &ReportedFinding) -> FindingKey {
    (reported.rule, full_path(reported.path.as_ref()), reported.line)
}

/// Joins the two reports of a CI `job`: the notable problems that `diff` finds in the change, and the findings of
/// `check` in `checked`. A finding in both gets one severity, and a new one that only `diff` has is added to `checked`
/// if its file is there. Also fills in `job.shown` and `job.others`.
pub(crate) fn join(job: &mut GateReport, mut checked: Vec<Listed>) {
    let mut index = CheckIndex::of(&checked);
    for problem in job.change.iter_mut().flat_map(problems_of_change) {
        job.shown.extend(match_finding(problem, &mut index, &mut checked, job.fail_on));
    }

    // Collect the further findings of `check` that bear on the verdict of the job: the warnings and errors that the
    // change introduces, and all that reach `--fail-on`, however old.
    for (sources, findings) in &checked {
        for finding in findings.iter() {
            let is_new = finding.stage.listing.is_new && finding.severity >= Severity::Warning;
            let affects_verdict = is_new || finding.severity >= job.fail_on;
            // A finding that `diff` shows too must not count twice.
            if affects_verdict && !job.shown.contains(&key_of(finding, sources)) {
                let stack = finding.stage.listing.labels.first().cloned().unwrap_or_default();
                let weight = ProblemAssessment::of_other_in_job(finding);
                job.others.push(Entry { stack, rule: Some(finding.rule), weight });
            }
        }
    }
}

/// Returns the verdict of the job.
pub(crate) fn verdict(job: &GateReport) -> Verdict {
    let mut entries =
        job.change.as_ref().map_or_else(|| vec![Entry::without_base()], ComparedChange::entries);
    entries.extend_from_slice(&job.others);
    verdict::of_command(&entries, job.job_policy())
}

/// Returns the problems that the report of the changes shows.
fn problems_of_change(change: &mut ComparedChange) -> impl Iterator<Item = &mut ShownProblem> {
    let of_stacks = change.stacks.iter_mut().flat_map(|it| &mut it.problems);
    let all = change.loose.iter_mut().map(|(_, it)| it).chain(of_stacks);
    all.filter(|it| it.weight.is_of_change() && it.weight.is_notable())
}

/// Pairs a `problem` from `diff` with the same finding of `check`, if any, and gives both the higher of their
/// severities. Returns the key (rule, path and line) under which `check` would list it, or `None` if the problem is not
/// the finding of a rule.
fn match_finding(
    problem: &mut ShownProblem,
    index: &mut CheckIndex,
    checked: &mut [Listed],
    fail_on: Severity,
) -> Option<FindingKey> {
    let reported = problem.finding.as_ref()?;

    // If the change introduces the finding and only `diff` has it, add it to those of `check`.
    let key = index.key_for(reported);
    if !index.positions.contains_key(&key) && reported.is_new() {
        let position = add_to_checked(reported, checked);
        index.positions.insert(key.clone(), position.into_iter().collect());
    }

    if let Some(same) = index.positions.get(&key).and_then(|it| best_match(reported, it, checked)) {
        problem.weight = problem.weight.joined_with(same, fail_on);
        problem.block.severity = problem.weight.severity();
    }
    Some(key)
}

/// Returns the candidate with the identity of a finding, or else the first.
fn best_match<'a>(
    reported: &ReportedFinding,
    candidates: &[Position],
    checked: &'a mut [Listed],
) -> Option<&'a mut Finding> {
    let best = candidates.iter().min_by_key(|candidate| {
        let (_, findings) = &checked[candidate.stack];
        !reported.is_same_as(&findings[candidate.at])
    })?;

    let (_, findings) = &mut checked[best.stack];
    Some(&mut findings[best.at])
}

/// Copies a finding of `diff` to the findings of `check`, in the first stack that has its file, and marks it as new.
/// Returns its position there, or `None` if no stack has the file.
fn add_to_checked(reported: &ReportedFinding, checked: &mut [Listed]) -> Option<Position> {
    checked.iter_mut().enumerate().find_map(|(stack, (sources, findings))| {
        let (id, source) = sources.all().find(|(_, it)| it.name == reported.path)?;
        // Its span refers to the sources that `diff` loaded, so make a new one for its whole line.
        let lines = source.text.split_inclusive('\n').take(reported.line.saturating_sub(1));
        let start: usize = lines.map(str::len).sum();
        let end = start + source.text[start..].lines().next().map_or(0, str::len);

        let mut finding = Finding::without_decision(
            reported.rule,
            reported.severity,
            Span::new(id, start, end),
            &reported.message,
        );
        finding.help(reported.typed_help().clone());
        finding.stage.impact = reported.stage.impact;
        finding.stage.listing.is_new = true;
        findings.push(finding);
        Some(Position { stack, at: findings.len() - 1 })
    })
}
