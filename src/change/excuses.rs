//! Withdraws the benefit of the doubt from problems that a change introduces.
//!
//! `check` assumes that a repository works: two stacks with the same port are probably on different swarms, and an invalid
//! file is probably fixed by a step of the deploy. Neither is a good assumption about a line that was just edited.

use swarm_plan_core::parallel::in_parallel;

use crate::analysis::debug_log::rule_and_location;
use crate::change::ChangeProximity;
use crate::change::base::{ChangeBase, Predecessor};
use crate::deploy::footprint::{Footprint, LoadPurpose};
use crate::deploy::report::{RepositoryReport, StacksToCheck};
use crate::deploy::{StackDeploy, Workspace};
use crate::repository::discovery::ingress_ports;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::rule::Stops;

/// Marks the stacks between which the change creates a port conflict, so that the conflict is not taken as evidence that
/// they are on different swarms.
pub(super) fn mark_disputed_ports(
    base: &mut ChangeBase,
    today: &mut StacksToCheck,
    relations: &[ChangeProximity],
) {
    for at in stacks_with_disputed_ports(base, today, relations) {
        if let Some(Predecessor::SameStack(old)) = base.predecessors.get(at) {
            base.stacks.chosen[*old].has_disputed_port = true;
        }
        if let Some(deploy) = today.chosen.iter_mut().chain(&mut today.others).nth(at) {
            deploy.has_disputed_port = true;
        }
    }
}

/// Returns the stacks that the change gives a new port, and the stacks that already publish that port. Pairs that had
/// a port in common before are left out. The indexes count today's chosen stacks, and then the others.
fn stacks_with_disputed_ports(
    base: &ChangeBase,
    today: &StacksToCheck,
    relations: &[ChangeProximity],
) -> Vec<usize> {
    let deploys: Vec<_> = today.chosen.iter().chain(&today.others).collect();
    // Stacks that one script deploys are known to belong together, whatever their ports are.
    let have_one_script =
        deploys.iter().all(|it| it.script().is_some() && it.script() == deploys[0].script());
    if deploys.len() < 2 || have_one_script {
        return Vec::new();
    }

    let published_ports = |deploy: &StackDeploy, workspace: &Workspace| {
        let (footprint, ..) = Footprint::load(deploy, LoadPurpose::FootprintOnly, workspace);
        ingress_ports(&footprint.stack)
    };
    let touched =
        (0..relations.len()).filter(|index| relations[*index] == ChangeProximity::Touched);
    // Load the edited stacks first. The others are only needed if one of these gains a port.
    let gains = in_parallel(touched.collect(), |index| {
        let new = published_ports(deploys[index], &today.workspace);
        if new.is_empty() {
            return None;
        }
        let old = published_ports(base.version(index)?, &base.stacks.workspace);
        let gains_port = !new.is_subset(&old);
        gains_port.then_some((index, old, new))
    });
    if gains.iter().all(Option::is_none) {
        return Vec::new();
    }

    let published = in_parallel(deploys, |deploy| published_ports(deploy, &today.workspace));
    let mut disputed = Vec::new();
    for (gainer, old, new) in gains.into_iter().flatten() {
        for (owner, owned) in published.iter().enumerate() {
            let is_newly_shared = owned.is_disjoint(&old) && !owned.is_disjoint(&new);
            if owner != gainer && is_newly_shared {
                disputed.extend([gainer, owner]);
            }
        }
    }
    disputed
}

/// Whether the assumption is that a step of the deploy does not repair the file before Docker gets it.
fn is_about_repair(assumption: &Assumption) -> bool {
    matches!(assumption, Assumption::NotRepairedBy(_))
}

/// Whether Docker refuses the file as it is written.
fn is_refusal(finding: &Finding) -> bool {
    let stops_deploy = finding.stops == Stops::Deploy && finding.is_certain;
    stops_deploy || finding.assumptions.iter().any(is_about_repair)
}

/// Turns new warnings about invalid files into errors, if Docker accepted the earlier file as it was written.
///
/// Such findings are only warnings if the file passes through a program like `envsubst`, which might fix it. But that
/// program had nothing to fix before, so it is unlikely to fix a new mistake.
pub(super) fn raise_new_refusals_to_errors(
    base: &ChangeBase,
    today: &StacksToCheck,
    earlier: &RepositoryReport,
    report: &mut RepositoryReport,
) {
    for stack in &mut report.stacks {
        let Predecessor::SameStack(old) = base.predecessors[stack.index] else { continue };
        let deploy = &today.chosen[stack.index];
        // The owner says that this program changes the files, so it can also repair what is new.
        if deploy.rendering.rewritten_by.is_some() {
            continue;
        }

        let has_same_steps = base.stacks.chosen[old].unknown.steps == deploy.unknown.steps;
        let was_accepted = earlier.stack(old).is_some_and(|it| !it.findings.iter().any(is_refusal));
        if !has_same_steps || !was_accepted {
            continue;
        }

        for finding in &mut stack.findings {
            let is_excused_only_by_repair =
                matches!(&finding.assumptions[..], [only] if is_about_repair(only));
            if finding.is_new() && is_excused_only_by_repair {
                log::debug!(
                    "{} is an error again, because Docker accepted the file before this change",
                    rule_and_location(finding, &stack.sources)
                );
                finding.assumptions.clear();
                finding.severity = Severity::Error;
                finding.is_certain = true;
                finding.note(
                    "That is unlikely: before this change, Docker accepted the file as it stood.",
                );
            }
        }
    }
}
