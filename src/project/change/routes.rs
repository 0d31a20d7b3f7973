//! Compares the routes of each swarm once, and gives each difference to the stack that causes it.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::neighbors::Neighbors;
use swarm_plan_lint::behavior::proxy_networks::ProxyKind;
use swarm_plan_lint::behavior::traefik;
use swarm_plan_lint::behavior::traefik::route_change::{self, RouteChange};
use swarm_plan_lint::behavior::traefik::swarm_state::RoutingState;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::FailureScope;

use crate::change::ChangeProximity;
use crate::change::base::{ChangeBase, Predecessor};
use crate::change::read::OrLog;
use crate::deploy::footprint::LoadedStack;
use crate::deploy::report::{RepositoryReport, StackReport, StacksToCheck};
use crate::deploy::{StackDeploy, Workspace};

/// The changed routes, by the indexes of today's stacks that cause them.
type RouteChangesByStack = BTreeMap<usize, Vec<RouteChange>>;

/// A stack whose labels or proxies may have changed.
struct EditedStack<'a> {
    name: String,
    deploy: &'a StackDeploy,
    report: &'a StackReport,
    /// Its earlier report; `None` if it is new.
    earlier: Option<&'a StackReport>,
}

/// Loads a stack with its proxies and its neighbors.
fn load(deploy: &StackDeploy, workspace: &Workspace) -> Option<(Stack, Neighbors)> {
    let LoadedStack { inputs, mut stack, .. } = LoadedStack::read(deploy.clone(), workspace)
        .or_log("the routes of a stack are not compared")?;
    stack.context.routing = traefik::read(&stack, &deploy.source.method.builds, inputs.tree());
    stack.context.neighborhood = deploy.swarm.neighbors.clone().into();
    stack.context.stack_name = inputs.name;
    Some((stack, deploy.swarm.neighbors.all()))
}

impl EditedStack<'_> {
    /// Whether one of its services is Traefik. Such a stack has no hash of its routing, because Traefik's files count too.
    fn runs_proxy(&self) -> bool {
        self.report.routing.is_none()
    }
}

impl StackDeploy {
    /// Whether the deploy removes the services that have left the files.
    pub fn removes_left_services(&self) -> bool {
        self.flags().prunes() || self.source.method.removal.is_some()
    }
}

impl ChangeBase {
    /// Returns the routes that the change adds, edits or removes. If a new finding in `report` is the reason why a route
    /// goes down, the finding records that route, so that the two are reported together.
    pub(super) fn compare_routes(
        &self,
        earlier: &RepositoryReport,
        today: &StacksToCheck,
        report: &mut RepositoryReport,
        relations: &[ChangeProximity],
    ) -> RouteChangesByStack {
        let touched =
            report.stacks.iter().filter(|it| relations[it.index] == ChangeProximity::Touched);
        let mut pending: Vec<_> =
            touched.filter_map(|it| self.if_routes_may_differ(it, earlier, today)).collect();
        // One Traefik stack can serve both staging and production, so an application gives the more precise view of its
        // swarm. Sort the applications to the end, where they are popped first.
        pending.sort_by_key(|stack| !stack.runs_proxy());

        let mut changes = RouteChangesByStack::new();
        while let Some(stack) = pending.pop() {
            self.compare_swarm(&stack, &mut pending, &today.workspace, &mut changes);
        }

        attach_routes_to_findings(&mut changes, report, today);
        changes
    }

    /// Returns the stack of `report`, unless its routes are certainly the same, or cannot be compared.
    fn if_routes_may_differ<'a>(
        &self,
        report: &'a StackReport,
        earlier: &'a RepositoryReport,
        today: &'a StacksToCheck,
    ) -> Option<EditedStack<'a>> {
        let earlier = match self.predecessors[report.index] {
            Predecessor::SameStack(index) => Some(earlier.stack(index)?),
            _ => None,
        };

        // `routing` is a hash of the Traefik labels. It is 0 without labels, and `None` if the stack runs Traefik,
        // whose files can change the routes too.
        let old_routing = earlier.map_or(Some(0), |it| it.routing);
        let has_same_routes = report.routing.is_some() && report.routing == old_routing;
        // A file that Docker rejects is not deployed, and the mistake can hide the labels.
        let is_new_rejection = |finding: &Finding| {
            finding.is_new()
                && finding.stage.stops == FailureScope::Deploy
                && finding.stage.is_certain
        };
        if has_same_routes || report.findings.iter().any(is_new_rejection) {
            return None;
        }

        let deploy = &today.chosen[report.index];
        Some(EditedStack { name: deploy.stack_name(), deploy, report, earlier })
    }

    /// Finds the Traefik routes that a change adds, alters or takes down, by comparing the old and the new routing
    /// table of the swarm that `stack` is on.
    ///
    /// `pending` has the edited stacks that are still to be compared. Those that share the table are covered here too,
    /// and removed from it. Each difference is added to `changes_by_stack`, under the compared stack that causes it or
    /// else owns the route. Secrets in lost routes are masked.
    fn compare_swarm<'a>(
        &self,
        stack: &EditedStack<'a>,
        pending: &mut Vec<EditedStack<'a>>,
        new_workspace: &Workspace,
        changes_by_stack: &mut RouteChangesByStack,
    ) {
        let Some((files, neighbors)) = load(stack.deploy, new_workspace) else { return };
        let old_workspace = &self.stacks.workspace;
        let old_version = self.version(stack.report.index).and_then(|it| load(it, old_workspace));
        let new_table = RoutingState::of_files(&files, &stack.name, &neighbors);
        let old_table = match &old_version {
            Some((files, neighbors)) => RoutingState::of_files(files, &stack.name, neighbors),
            None => new_table.without_stack(),
        };

        // For a new stack, `old_table` is derived from `new_table`, and so cannot show the edits of other stacks.
        let with_same_table = if old_version.is_some() {
            take_stacks_with_same_table(pending, &stack.name, &new_table, &neighbors)
        } else {
            Vec::new()
        };
        let compared: BTreeMap<&str, &EditedStack> =
            with_same_table.iter().chain([stack]).map(|it| (it.name.as_str(), it)).collect();
        // Without `--prune`, a service that is removed from its file keeps running, and so keeps its routes.
        let is_pruned =
            |name: &str| compared.get(name).is_some_and(|it| it.deploy.removes_left_services());

        for mut change in route_change::between(&old_table, new_table, &is_pruned) {
            let causing_name = change.cause.as_ref().map_or(&stack.name, |it| &it.stack);
            let causing = compared.get(causing_name.as_str());
            let owner = change.route.owner.as_ref().and_then(|it| compared.get(it.stack.as_str()));

            // The stack that causes a change should report it. Without a known cause, that is `stack`.
            let reporter = match (causing, owner) {
                (Some(causing), _) => causing,
                // The cause is a stack outside this comparison, as when an edit of `proxy` breaks a route of `shop`.
                (None, Some(owner)) => {
                    if is_reported_elsewhere(&change, causing_name, pending, changes_by_stack) {
                        continue;
                    }
                    owner
                }
                // A route that no compared stack causes or owns does not concern them.
                (None, None) => continue,
            };

            // A lost route comes from the old files, and can contain secrets that only the old reports know.
            if change.is_loss() {
                for old_report in owner.into_iter().chain([reporter]).filter_map(|it| it.earlier) {
                    change.hide(old_report.hidden());
                }
            }
            changes_by_stack.entry(reporter.report.index).or_default().push(change);
        }
    }
}

/// Whether another comparison covers a `change` that the stack called `causing_name` causes: either that stack is still
/// `pending`, or a change with the same cause has already been `reported`.
fn is_reported_elsewhere(
    change: &RouteChange,
    causing_name: &str,
    pending: &[EditedStack],
    reported: &RouteChangesByStack,
) -> bool {
    let will_be_reported = pending.iter().any(|it| it.name == causing_name);
    let was_reported = reported.values().flatten().any(|it| it.cause == change.cause);
    will_be_reported || was_reported
}

/// Lets each new finding take over the changed routes that it explains, as a misspelled middleware explains a lost
/// login. This updates both the finding and the route, so that the problem is reported once.
fn attach_routes_to_findings(
    changes: &mut RouteChangesByStack,
    report: &mut RepositoryReport,
    today: &StacksToCheck,
) {
    for stack in &mut report.stacks {
        let deploy = &today.chosen[stack.index];
        let may_share_swarm =
            |other: usize| !today.chosen[other].site().is_apart_from(deploy.site());
        for finding in stack.findings.iter_mut().filter(|it| it.is_new()) {
            let routes_of_swarm = changes
                .iter_mut()
                .filter(|(reporter, _)| may_share_swarm(**reporter))
                .flat_map(|(_, routes)| routes);
            finding.explain(&deploy.stack_name(), routes_of_swarm);
        }
    }
}

/// Removes and returns the `pending` stacks whose routes are all in `table`, and which therefore need no comparison
/// of their own. `table` was built from the stack called `compared_name` and that stack's `neighbors`.
fn take_stacks_with_same_table<'a>(
    pending: &mut Vec<EditedStack<'a>>,
    compared_name: &str,
    table: &RoutingState,
    neighbors: &Neighbors,
) -> Vec<EditedStack<'a>> {
    let proxy_stacks: BTreeSet<String> = table.proxy_ids().into_iter().map(|it| it.stack).collect();
    let neighbors_per_name = count_names(neighbors);
    let stack_count = |Neighbors(stacks): &Neighbors| stacks.len();

    // The table identifies stacks by name, and cannot tell `shop (staging)` from `shop (production)`.
    let is_unambiguous_neighbor = |other: &EditedStack| {
        let is_unique_in_table =
            other.name != compared_name && neighbors_per_name.get(other.name.as_str()) == Some(&1);
        let shares_name_in_repository = other.deploy.source.qualifier.is_some();
        is_unique_in_table && !shares_name_in_repository
    };
    let are_proxies_in_table = |other: &EditedStack| {
        let mut proxies = other.deploy.swarm.neighbors.services(ProxyKind::Traefik);
        proxies.all(|proxy| proxy_stacks.contains(&proxy.stack.name))
    };
    // If a Traefik stack has more neighbors than the compared stack, the table lacks some of those neighbors. This
    // happens when one Traefik serves both staging and production.
    let serves_stacks_outside_table = |other: &EditedStack| {
        other.runs_proxy()
            && stack_count(&other.deploy.swarm.neighbors.all()) > stack_count(neighbors)
    };

    pending
        .extract_if(.., |other| {
            is_unambiguous_neighbor(other)
                && are_proxies_in_table(other)
                && !serves_stacks_outside_table(other)
        })
        .collect()
}

/// Counts how many of the neighboring stacks have each name.
fn count_names(Neighbors(neighbors): &Neighbors) -> BTreeMap<&str, usize> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for neighbor in neighbors {
        // A copy with other variables has only the names of its services here.
        if neighbor.stack.services.iter().any(|it| it.service.image.is_some()) {
            *counts.entry(&neighbor.stack.name).or_default() += 1;
        }
    }
    counts
}
