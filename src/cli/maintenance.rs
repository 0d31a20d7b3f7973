//! Simulates the maintenance of all nodes, for `plan --maintenance`.

use swarm_plan_core::plan::Plan;
use swarm_plan_core::swarm::facts::SpecFacts;

use crate::cli::error::Error;
use crate::cli::swarm_args::Live;
use crate::deploy_tools::command::SwarmSelection;
use crate::output::{MaintenanceReport, ManagerFacts, PlanExtras, PlanFormat};
use crate::remote::engine::Session;

/// Describes the maintenance of the swarm of a plan.
///
/// # Errors
///
/// If the format is HTML, the nodes are only assumed, the manager cannot be read, or the swarm is too large.
pub(super) fn report<'a>(
    plan: &'a Plan,
    swarm: &SwarmSelection,
    facts: &SpecFacts,
    extras: PlanExtras<'a>,
    live: &Live,
    format: PlanFormat,
) -> Result<MaintenanceReport<'a>, Error> {
    if format == PlanFormat::Html {
        return Err(Error::usage(
            "`--maintenance` supports only the formats human, markdown and json",
        ));
    }
    if extras.assumed_nodes.is_some() {
        return Err(Error::usage("`--maintenance` needs your nodes: add `--live` or `-n FILE`"));
    }

    let (leader, has_autolock) = if live.live {
        let target = live.engine.target()?;
        let mut session = Session::open(&target)?;
        (session.leader()?, session.has_autolock()?)
    } else {
        (None, false)
    };
    let leader = leader.and_then(|id| plan.cluster.node(&id)).map(|it| it as u32);

    let maintenance = plan.maintenance(facts, leader).ok_or_else(|| {
        Error::usage(
            "the swarm is too large for `--maintenance`; use `--drain NODE` for single nodes",
        )
    })?;
    Ok(MaintenanceReport::new(
        plan,
        swarm,
        &maintenance,
        ManagerFacts { leader, has_autolock },
        extras,
    ))
}
