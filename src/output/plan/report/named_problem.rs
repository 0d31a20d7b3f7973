//! Names a problem in the verdict of a plan by the message of its finding.

use indexmap::IndexSet;
use swarm_plan_lint::rules::framework::assumption::Assumption;

use crate::review::reported_finding::ReportedFinding;
use crate::review::simulation::SwarmPlan;
use crate::review::text::join_abbreviated;

/// Words a problem for the last line of `plan`, as in "the deploy will fail at web: port 80/tcp is already used by …".
///
/// `outcome` words the start, which holds for `all` the findings. It gets the list of their services, or `None` if
/// there are none or the list would only repeat the message. The message of the `first` finding follows.
pub(super) fn named_problem<'a>(
    planned: &SwarmPlan<'a>,
    first: &'a ReportedFinding,
    all: &[&'a ReportedFinding],
    outcome: impl Fn(Option<&str>) -> String,
) -> String {
    let names: IndexSet<_> = all.iter().filter_map(|it| name_in_table(planned, it)).collect();
    let names = Vec::from_iter(names);
    // The message may already name the only service. With several stacks, `names` has `shop_web`, which says more than
    // the `web` in the message, and so is no repetition.
    let repeats_name = first.names_service && names == planned.service_of(first).as_slice();
    let services = (!names.is_empty() && !repeats_name).then(|| join_abbreviated(&names));

    let message = &first.message;
    let cause = match (all.iter().all(|it| it.message == *message), names.len()) {
        (true, _) => format!(": {message}"),
        // The messages differ, so the first is only an example. Among several services, it has to name its own.
        (false, 1) => format!("; for example, {message}"),
        (false, _) => format!("; for example, {}", planned.message_with_service(first)),
    };
    format!("{}{cause}{}", outcome(services.as_deref()), assumption_of(first))
}

/// Returns the name that the table has for the service of a finding, such as `shop_web` if there are several stacks.
fn name_in_table<'a>(planned: &SwarmPlan<'a>, finding: &'a ReportedFinding) -> Option<&'a str> {
    let key = finding.service.as_deref()?;
    let mut stacks = planned.deploys_with(finding).map(|it| planned.findings_by_stack[it].0);
    let index = stacks.find_map(|stack| planned.plan.place_of(&format!("{stack}_{key}")));
    Some(
        index.map_or(planned.stand_ins.service(key), |it| {
            planned.name_of(&planned.plan.services[it])
        }),
    )
}

/// Returns a clause such as `, assuming that there is no spare node`, or nothing if a finding rests on no guess that the user can correct.
fn assumption_of(finding: &ReportedFinding) -> String {
    let assumed = finding.assumptions.iter().find_map(|it| match it {
        Assumption::OneNode => Some("that only one node can run it".to_owned()),
        Assumption::NoSpareNode => Some("that there is no spare node".to_owned()),
        Assumption::SameSwarm | Assumption::WeakStack => {
            Some("that the stacks share a swarm".to_owned())
        }
        Assumption::Default { name, .. } => Some(format!("that the deploy does not set {name}")),
        _ => None,
    });
    assumed.map_or_default(|it| format!(", assuming {it}"))
}
