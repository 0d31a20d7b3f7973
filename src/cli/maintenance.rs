//! Simulates the maintenance of all nodes, for `plan --maintenance`.

use swarm_plan_core::plan::{DisplacedTask, PlannedService};
use swarm_plan_lint::rules::advice::SuggestedAction;
use swarm_plan_project::remote::engine::Session;

use crate::cli::error::Error;
use crate::cli::swarm_args::LiveArgs;
use crate::output::{ManagerFacts, PlanFormat, SwarmMaintenance};
use crate::review::simulation::SwarmPlan;

/// Plans `plan --maintenance`: the order in which to take each node of the swarm out of service, and what each step
/// does to the services. `planned` is the swarm after the deploy.
///
/// # Errors
///
/// If the format is HTML, the nodes are only assumed, the manager cannot be read, or the swarm is too large.
pub(super) fn simulate<'a>(
    planned: &SwarmPlan<'a>,
    live: &LiveArgs,
    format: PlanFormat,
) -> Result<SwarmMaintenance<'a>, Error> {
    let plan = planned.plan;
    if format == PlanFormat::Html {
        return Err(Error::usage(
            "`--maintenance` supports only the formats human, markdown and json",
        ));
    }
    if planned.assumed_nodes.is_some() {
        return Err(Error::usage("`--maintenance` needs your nodes: add `--live` or `-n FILE`"));
    }

    // Only a running swarm shows whether a restarted manager has to be unlocked.
    let has_autolock = live.live && Session::open(&live.engine.target()?)?.has_autolock()?;
    let leader = plan.cluster.facts.reported.leader;

    let maintenance = plan.maintenance(&can_spread).ok_or_else(|| {
        Error::usage(
            "the swarm is too large for `--maintenance`; use `--drain NODE` for single nodes",
        )
    })?;
    Ok(SwarmMaintenance::new(planned, &maintenance, ManagerFacts { leader, has_autolock }))
}

fn can_spread(service: &PlannedService, moves: &[DisplacedTask]) -> bool {
    SuggestedAction::Spread(service, moves).if_harmless(()).is_some()
}
