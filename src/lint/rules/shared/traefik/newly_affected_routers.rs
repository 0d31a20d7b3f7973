//! Finds the routers to which a change spreads a missing entry point.
//!
//! A stack has one finding for all routers with that fault, so comparing the findings of two states does not show them.

use rustc_hash::FxHashSet;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::behavior::traefik::fault::{FaultTopic, TraefikFault};
use crate::behavior::traefik::labels::written;
use crate::behavior::traefik::tables::faults;
use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::shared::traefik::faults::report_among;

/// Reports a router that a change gives a missing entry point, such as `websecur`, which other routers of the stack
/// already had. One router is reported for each entry point.
///
/// All routers with that fault share one finding, so the new router would otherwise not show up as a new problem.
pub(crate) fn report_further_routers(
    diff: &Diff,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let stack = deployment.stack;
    let mut reported = FxHashSet::default();
    let mut further = Vec::new();
    for fault in faults(stack).iter().filter(|it| it.topic == FaultTopic::EntryPoint) {
        let Some(entry_point) = &fault.shared_name else { continue };
        if !reported.contains(entry_point)
            && spreads_old_fault(fault, entry_point, diff, stack) == Some(true)
        {
            reported.insert(entry_point);
            let mut fault = fault.clone();
            // Detach the fault from the shared finding, so that it gets one of its own.
            fault.subject = None;
            fault.is_repeat = false;
            further.push(fault);
        }
    }

    report_among(&further, FaultTopic::EntryPoint, stack, context);
}

/// Whether the change adds the router of a `fault` to others that already used the missing `entry_point`. Returns
/// `None` if the fault is not in the `deploy.labels` of a service.
fn spreads_old_fault(
    fault: &TraefikFault,
    entry_point: &str,
    diff: &Diff,
    stack: &Stack,
) -> Option<bool> {
    let spec = diff.specs.services.get(&fault.service)?;
    let labels = written(stack.service(&fault.service)?);
    let label = labels.iter().find(|it| it.value.place.span == fault.at.place.span)?;

    let old = diff.running.service(&spec.name).map(|it| &it.spec);
    // The service has no more such routers than before, as when one is only renamed.
    if old.is_some_and(|old| users([old], entry_point).len() >= users([spec], entry_point).len()) {
        return Some(false);
    }

    let before = users(diff.running.services_of(diff.name).map(|(_, it)| &it.spec), entry_point);
    // Without earlier users, the ordinary finding is new. With the same label, this router already had the fault.
    if before.is_empty() || before.contains(&label.name.as_str()) {
        return Some(false);
    }
    // A new service may be a renamed one, so it counts only if the whole stack gains such a router.
    Some(old.is_some() || users(diff.specs.services.values(), entry_point).len() > before.len())
}

/// Returns the names of the labels that give a router an entry point.
fn users<'a>(specs: impl IntoIterator<Item = &'a ServiceSpec>, entry_point: &str) -> Vec<&'a str> {
    let mut names = Vec::new();
    for (name, value) in specs.into_iter().flat_map(|it| &it.labels) {
        let is_list =
            name.rsplit('.').next().is_some_and(|it| it.eq_ignore_ascii_case("entrypoints"));
        if is_list && value.split(',').any(|it| it.trim() == entry_point) {
            names.push(name.as_str());
        }
    }
    names
}
