//! Finds the variables that stay empty because a stack is deployed only by hosted jobs, and none of them sets them.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::stack::loader::{LostVariable, VariableLoss};
use swarm_plan_lint::behavior::message_format::edit_distance_within;

use crate::repository::discovery::completing::stack_inputs::is_always_set;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::marks::used;
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;
use crate::repository::discovery::script::hosted_job::JobVariables;

/// A step of a hosted job, as the path of the workflow, the ID of the job and the index of the step.
type JobStep<'a> = (&'a str, &'a str, usize);

/// Records for each stack the variables that none of its deploys can have.
pub(crate) fn record(world: &DiscoveryFiles, stacks: &mut [DiscoveredStack]) {
    // One step can deploy many stacks.
    let mut jobs = BTreeMap::new();
    let lost: Vec<_> =
        stacks.iter().map(|it| never_set(world, it, &mut jobs).unwrap_or_default()).collect();
    for (found, lost) in stacks.iter_mut().zip(lost) {
        found.facts.method.lost_variables.extend(lost);
    }
}

/// Returns the variables that a stack uses, but that none of the jobs which deploy it sets. This can be known only for
/// jobs on GitHub's own machines. The result is `None` if there is nothing to check or no way to tell, as when a deploy
/// runs elsewhere or might have any variable.
///
/// `jobs` caches the variables that each deploy step has.
fn never_set<'a>(
    world: &DiscoveryFiles,
    found: &'a DiscoveredStack,
    jobs: &mut BTreeMap<JobStep<'a>, Option<JobVariables>>,
) -> Option<Vec<LostVariable>> {
    let DiscoveredStack { stack, facts, .. } = found;
    // A program that edits the files can replace their variables.
    if facts.unknown.may_be_repaired() {
        return None;
    }
    // A route is one way in which the stack is deployed. For a job, its `run` is the workflow's path and the job's ID.
    let steps = facts.routes.iter().map(|route| {
        let (workflow, job) = route.run.rsplit_once(' ')?;
        Some((workflow, job, route.hosted_step?))
    });
    let steps: Vec<JobStep> = steps.collect::<Option<_>>()?;
    let (workflow, ..) = *steps.first()?;

    let texts: Vec<_> = stack.files.iter().map(|it| world.stack_text(it)).collect();
    let used_by_stack: BTreeSet<String> = texts.iter().flat_map(|it| used(it)).collect();
    if used_by_stack.is_empty() {
        return None;
    }

    for &(workflow, job, step) in &steps {
        let read = || JobVariables::before(world.tree, workflow, job, step);
        jobs.entry((workflow, job, step)).or_insert_with(read);
    }
    let deploys: Vec<_> = steps.iter().map(|it| jobs[it].as_ref()).collect::<Option<_>>()?;
    let first = deploys.first()?;
    // A variable that the job sets and nothing reads may be a misspelling of a missing one.
    let unused: Vec<_> = first.unused().filter(|it| !used_by_stack.contains(*it)).collect();

    let is_missing = |name: &&String| {
        !is_always_set(name, workflow)
            && deploys.iter().all(|it| !it.may_have(name))
            // One that is already recorded, as for a missing `export`, keeps that more specific cause.
            && facts.method.lost_variables.iter().all(|it| it.name != **name)
    };
    let lost = |name: &String| LostVariable {
        name: name.clone(),
        path: workflow.to_owned(),
        line: first.line,
        cause: VariableLoss::NeverSet { similar: similar_name(name, &unused).map(str::to_owned) },
    };
    Some(used_by_stack.iter().filter(is_missing).map(lost).collect())
}

/// Returns the candidate that differs from `name` in one letter, or that only lacks one of its words, as `POLL` does
/// for `POLL_SECONDS`.
///
/// A candidate is any word before a `=` in a script, which can be a secret. So one that adds a word is never returned.
fn similar_name<'a>(name: &str, candidates: &[&'a str]) -> Option<&'a str> {
    let name = name.to_ascii_uppercase();
    let words: Vec<_> = name.split('_').collect();
    let without_word = |at: usize| [&words[..at], &words[at + 1..]].concat().join("_");
    let shorter: Vec<_> = (0..words.len()).map(without_word).collect();

    let is_misspelled = |candidate: &&str| {
        candidate.len().abs_diff(name.len()) <= 1
            // One edit can turn a name as short as `DB` into an unrelated one.
            && name.len() > 2
            && edit_distance_within(&name, &candidate.to_ascii_uppercase(), 1).is_some()
    };
    let lacks_word = |candidate: &&str| shorter.contains(&candidate.to_ascii_uppercase());
    let mut candidates = candidates.iter().copied();
    candidates.clone().find(is_misspelled).or_else(|| candidates.find(lacks_word))
}
