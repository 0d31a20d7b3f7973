//! Finds the stacks that cannot share an inventory, by checking them with one that exists only in memory.

use std::collections::BTreeSet;
use std::io;
use std::path::Path;
use std::sync::Arc;

use swarm_plan_core::source::Files;
use swarm_plan_lint::behavior::subject::FindingSubject;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_project::deploy::report::{ReportOptions, StacksToCheck};
use swarm_plan_project::deploy::shared_simulation::proposed_nodes;
use swarm_plan_project::deploy::{StackDeploy, Workspace, neighbors};

/// An error or a warning about something that several stacks claim, such as a port.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Conflict {
    stacks: BTreeSet<String>,
    rule: &'static str,
    severity: Severity,
}

/// Divides the `confirmed` deploys into groups that can each share a swarm, so that `init` can propose an inventory for
/// each. For example, two stacks that publish the same ingress port go into different groups.
///
/// Conflicts that are already reported for the deploys as they are `found` today don't count. Stacks that one run of a
/// script deploys stay together. After `most` groups, the rest form the last.
pub(super) fn separate(
    found: &[StackDeploy],
    confirmed: Vec<StackDeploy>,
    folder: &Path,
    most: usize,
) -> Vec<Vec<StackDeploy>> {
    let known = find_conflicts(found.to_vec(), Workspace::disk());
    let mut groups = Vec::new();
    let mut rest = confirmed;
    while rest.len() > 1 && groups.len() < most {
        let mut group = std::mem::take(&mut rest);
        // Move conflicting stacks back to `rest` until none is left. A finding may name only the first stack that it
        // conflicts with, so further conflicts can appear once that has left.
        loop {
            let on_one_swarm = conflicts_on_one_swarm(&group, folder);
            let leaving = must_leave_group(&group, on_one_swarm.difference(&known));
            if !leaving.contains(&true) {
                break;
            }
            let mut leaving = leaving.into_iter();
            rest.extend(group.extract_if(.., |_| leaving.next() == Some(true)));
        }
        groups.push(group);
    }
    groups.extend((!rest.is_empty()).then_some(rest));
    groups
}

/// Returns for each of the `deploys` whether it has to move to another swarm to resolve the `conflicts`.
///
/// A *run* is a set of stacks that scripts deploy together, so it moves as a whole. Of the runs in a conflict that are
/// not leaving yet, all but the first leave.
fn must_leave_group<'a>(
    deploys: &[StackDeploy],
    conflicts: impl Iterator<Item = &'a Conflict>,
) -> Vec<bool> {
    let runs = neighbors::number_runs(deploys, &Workspace::disk());
    let mut leaving = BTreeSet::new();
    for conflict in conflicts {
        let rivals =
            deploys.iter().zip(&runs).filter(|(it, _)| conflict.stacks.contains(&it.stack_name()));
        let rivals: BTreeSet<usize> =
            rivals.map(|(_, run)| *run).filter(|it| !leaving.contains(it)).collect();
        leaving.extend(rivals.into_iter().skip(1));
    }
    runs.iter().map(|it| leaving.contains(it)).collect()
}

fn conflicts_on_one_swarm(deploys: &[StackDeploy], folder: &Path) -> BTreeSet<Conflict> {
    let mut workspace = Workspace::disk();
    workspace.inventories =
        Arc::new(ProposedInventory(proposed_nodes(deploys, &workspace).inventory()));

    let mut deploys = deploys.to_vec();
    for deploy in &mut deploys {
        deploy.swarm.nodes = Some(folder.join("nodes.yml"));
    }
    find_conflicts(deploys, workspace)
}

/// Checks the `chosen` stacks together, and returns the errors and warnings about something that several of them claim,
/// such as a published port.
fn find_conflicts(chosen: Vec<StackDeploy>, workspace: Workspace) -> BTreeSet<Conflict> {
    let mut stacks = StacksToCheck { chosen, others: Vec::new(), baselines: Vec::new(), workspace };
    let report = stacks.report(|_| true, ReportOptions::default());

    let findings = report
        .stacks
        .iter()
        .flat_map(|it| &it.findings)
        .filter(|it| it.severity >= Severity::Warning);
    let conflicts = findings.filter_map(|finding| {
        let FindingSubject::Shared { stacks, .. } = finding.conflict()? else { return None };
        Some(Conflict { stacks: stacks.clone(), rule: finding.rule, severity: finding.severity })
    });
    conflicts.collect()
}

/// A source of inventories that has this text at every path.
#[derive(Debug)]
struct ProposedInventory(String);

impl Files for ProposedInventory {
    fn read(&self, _: &Path) -> io::Result<Vec<u8>> {
        Ok(self.0.clone().into_bytes())
    }

    fn size(&self, _: &Path) -> io::Result<u64> {
        Ok(self.0.len() as u64)
    }
}
