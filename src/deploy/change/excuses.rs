//! Takes from a new fault the doubts that only an old one deserves.

use swarm_plan_core::parallel::in_parallel;

use crate::deploy::change::Relation;
use crate::deploy::change::base::{Base, Past};
use crate::deploy::footprint::{Footprint, Purpose};
use crate::deploy::report::{Report, Stacks};
use crate::deploy::{StackDeploy, Workspace};
use crate::repository::discovery::ingress_ports;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::rule::Stops;

/// Ties a stack to those whose port the change gives it. Unrelated stacks with a common port are otherwise taken to be
/// in different swarms.
pub(super) fn keep_swarms(base: &mut Base, today: &mut Stacks, relations: &[Relation]) {
    let all: Vec<_> = today.chosen.iter().chain(&today.others).collect();
    if all.len() < 2 || all.iter().all(|it| it.script().is_some() && it.script() == all[0].script())
    {
        return;
    }
    let ports = |deploy: &StackDeploy, workspace: &Workspace| {
        ingress_ports(&Footprint::load(deploy, Purpose::None, workspace).0.stack)
    };
    let before = |at: usize| base.version(at).map(|it| ports(it, &base.stacks.workspace));
    let touched = (0..relations.len()).filter(|at| relations[*at] == Relation::Touched);
    let gains = in_parallel(touched.collect(), |at| {
        let new = Some(ports(all[at], &today.workspace)).filter(|it| !it.is_empty())?;
        let old = before(at)?;
        (!new.is_subset(&old)).then_some((at, old, new))
    });
    let mut published = None;
    let mut tied = Vec::new();
    for (at, old, new) in gains.into_iter().flatten() {
        let published = published
            .get_or_insert_with(|| in_parallel(all.clone(), |it| ports(it, &today.workspace)));
        let owners = (0..all.len()).filter(|it| {
            *it != at && published[*it].is_disjoint(&old) && !published[*it].is_disjoint(&new)
        });
        tied.extend(owners.flat_map(|owner| [at, owner]));
    }
    for at in tied {
        if let Some(Past::Own(old)) = base.pasts.get(at) {
            base.stacks.chosen[*old].has_disputed_port = true;
        }
        if let Some(deploy) = today.chosen.iter_mut().chain(&mut today.others).nth(at) {
            deploy.has_disputed_port = true;
        }
    }
}

/// Makes the refusals errors that a change adds to a file that Docker accepted as it stood. The steps of its deploy had
/// nothing to repair, so they are unlikely to repair these.
pub(super) fn confirm_refusals(base: &Base, today: &Stacks, earlier: &Report, report: &mut Report) {
    let is_of_step = |it: &Assumption| matches!(it, Assumption::NotRepairedBy(_));
    let is_refusal = |it: &Finding| {
        it.stops == Stops::Deploy && it.is_certain || it.assumptions.iter().any(is_of_step)
    };
    for stack in &mut report.stacks {
        let Past::Own(old) = base.pasts[stack.index] else { continue };
        let deploy = &today.chosen[stack.index];
        // The owner says that this program changes the files, so it can also repair what is new.
        if deploy.rendering.rewritten_by.is_some() {
            continue;
        }

        let has_same_steps = base.stacks.chosen[old].unknown.steps == deploy.unknown.steps;
        if !has_same_steps || earlier.stack(old).is_none_or(|it| it.findings.iter().any(is_refusal))
        {
            continue;
        }
        for finding in &mut stack.findings {
            if finding.is_new && matches!(&finding.assumptions[..], [only] if is_of_step(only)) {
                finding.assumptions.clear();
                (finding.severity, finding.is_certain) = (Severity::Error, true);
                finding.note(
                    "That is unlikely: before this change, Docker accepted the file as it stood.",
                );
            }
        }
    }
}
