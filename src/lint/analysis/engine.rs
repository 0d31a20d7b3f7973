//! Judges a stack for a version of Docker that the nodes do not run yet.

use std::borrow::Cow;

use swarm_plan_core::cluster::{self, Cluster};
use swarm_plan_core::plan::Policy;
use swarm_plan_core::scheduler;
use swarm_plan_core::source::{SourceId, Sources, Spanned};
use swarm_plan_core::value::release::Version;

use crate::analysis::inventory::assume;
use crate::analysis::{JudgmentScope, PreparedDeploy};
use crate::rules;
use crate::rules::framework::collected::CollectedFindings;
use crate::rules::framework::rule::StackOnCluster;

/// Returns the swarm in which each node runs `engine`, if that is given.
pub(super) fn on_all_nodes(mut swarm: Cow<Cluster>, engine: Option<Version>) -> Cow<Cluster> {
    if let Some(Version(major, minor, patch)) = engine {
        for node in &mut swarm.to_mut().nodes {
            let version = format!("{major}.{minor}.{patch}");
            node.value.engine = Some(Spanned::new(version, node.name.place));
        }
    }
    swarm
}

/// Returns `engine` if that is given, or else the newest version on the nodes.
pub(super) fn newest(swarm: Option<&Cluster>, engine: Option<Version>) -> Option<Version> {
    engine.or_else(|| {
        swarm?.nodes.iter().filter_map(|it| crate::rules::shared::engines::version(it)).max()
    })
}

/// Runs the rules about versions of Docker on assumed nodes, if a version is given but no node is known.
///
/// These rules read the version from the nodes. Without an inventory, they would not run at all, although the user
/// has asked about that version.
pub(super) fn run_on_assumed(
    prepared: &PreparedDeploy,
    sources: &Sources,
    scope: JudgmentScope,
    found: &mut CollectedFindings,
) {
    let PreparedDeploy { stack, specs, context, .. } = prepared;
    let levels = context.request.levels;
    // `levels.engine` is the version that the user has given. With known nodes, `cluster_rules::run` runs these rules.
    if levels.engine.is_none() || context.inventory().known().is_some() {
        return;
    }

    // Make up the fewest nodes that can run the stack, parse them like a `nodes.yml`, and give each of them that
    // version.
    let nodes = assume([(stack, context.node_signs)].into_iter());
    let (swarm, _) = cluster::inventory::read(SourceId::default(), &nodes.inventory());
    let swarm = on_all_nodes(Cow::Owned(swarm), levels.engine);

    // These rules only read the versions of the nodes, so nothing is scheduled.
    let deployment = StackOnCluster {
        cluster: &swarm,
        stack,
        name: context.request.stack_name,
        specs,
        all: specs,
        networks: &scheduler::network_drivers(specs, &swarm),
        policy: &Policy::default(),
        schedule: None,
        diff: None,
    };

    for rule in
        rules::ABOUT_ENGINES.into_iter().filter(|it| scope.includes(it) && !levels.disables(it))
    {
        rule.check_deployment(
            &deployment,
            None,
            prepared.for_rules(sources),
            levels.options(rule.id),
            found,
        );
    }
}
