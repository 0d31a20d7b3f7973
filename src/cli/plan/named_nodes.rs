//! Finds the nodes that `--down`, `--drain` and the settings name.

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::plan::{Survive, WhatIf};
use swarm_plan_lint::analysis::settings;
use swarm_plan_lint::rules;
use swarm_plan_project::deploy::judged_swarm::SwarmDeploys;

use crate::cli::error::Error;
use crate::cli::plan::arguments::Arguments;
use crate::cli::swarm::{self, NodeSource};
use crate::review::text::join_abbreviated;

/// The names in `--down` and `--drain` that are meant for one swarm.
pub(super) struct UnavailableNodes {
    down: Vec<String>,
    drain: Vec<String>,
}

impl UnavailableNodes {
    /// Takes the names that the `cluster` has, or all if it is unknown.
    fn new(args: &Arguments, cluster: Option<&Cluster>) -> Self {
        let own =
            |names: &[String]| names.iter().filter(|it| may_have(cluster, it)).cloned().collect();
        Self { down: own(&args.down), drain: own(&args.drain) }
    }

    fn is_empty(&self) -> bool {
        self.down.is_empty() && self.drain.is_empty()
    }

    /// Looks the names up. Fails for an unknown one.
    pub(super) fn resolve(&self, cluster: &Cluster, source: &NodeSource) -> Result<WhatIf, Error> {
        Ok(WhatIf::new(
            indexes(cluster, source, &self.down)?,
            indexes(cluster, source, &self.drain)?,
        ))
    }
}

/// Chooses the swarms to plan, each with the names from `--down` and `--drain` that apply to it.
///
/// If a repository deploys to several swarms, `--down m1` keeps only those that may have a node `m1`, and fails if none
/// does. Without these options, or with `--add`, all swarms are kept.
pub(super) fn with_named_nodes(
    swarms: Vec<SwarmDeploys>,
    args: &Arguments,
) -> Result<Vec<(SwarmDeploys, UnavailableNodes)>, Error> {
    // With `--add`, a name can stand for a node that no swarm has yet.
    let names_select_swarms = swarms.len() > 1 && args.names_nodes() && args.add.is_empty();
    if !names_select_swarms {
        return Ok(swarms.into_iter().map(|it| (it, UnavailableNodes::new(args, None))).collect());
    }

    let clusters: Vec<_> = swarms.iter().map(swarm::peek_at_nodes).collect();
    for name in args.down.iter().chain(&args.drain) {
        if !clusters.iter().any(|it| may_have(it.as_deref(), name)) {
            let help = did_you_mean(name, clusters.iter().flatten().flat_map(|it| node_names(it)));
            return Err(Error::usage(format!("no swarm has a node `{name}`{help}")));
        }
    }

    let unavailable = clusters.iter().map(|it| UnavailableNodes::new(args, it.as_deref()));
    Ok(swarms.into_iter().zip(unavailable).filter(|(_, nodes)| !nodes.is_empty()).collect())
}

fn may_have(cluster: Option<&Cluster>, name: &str) -> bool {
    cluster.is_none_or(|it| !WhatIf::select(it, name).is_empty())
}

/// Returns the indexes of the named nodes, without duplicates. Fails for an unknown name.
fn indexes(cluster: &Cluster, source: &NodeSource, names: &[String]) -> Result<Vec<u32>, Error> {
    let mut found = indexmap::IndexSet::new();
    for name in names {
        let selected = WhatIf::select(cluster, name);
        if selected.is_empty() {
            return Err(unknown_node(name, cluster, source));
        }
        found.extend(selected);
    }
    Ok(found.into_iter().collect())
}

fn unknown_node(name: &str, cluster: &Cluster, source: &NodeSource) -> Error {
    Error::usage(if source.assumed().is_some() {
        let known = join_abbreviated(&node_names(cluster).collect::<Vec<_>>());
        format!("there is no inventory, and `{name}` is not among the assumed nodes: {known}")
    } else if name.contains('=') {
        format!("no node has the zone or label `{name}`")
    } else {
        let help = did_you_mean(name, node_names(cluster));
        format!("the inventory has no node `{name}`{help}")
    })
}

fn node_names(cluster: &Cluster) -> impl Iterator<Item = &str> {
    cluster.nodes.iter().map(|it| it.name.value.as_str())
}

fn did_you_mean<'a>(name: &str, known: impl Iterator<Item = &'a str>) -> String {
    rules::near(name, known).map_or_default(|it| format!("; did you mean `{it}`?"))
}

/// Fails if a `survive` entry of the settings is not a keyword, a node or a zone.
pub(in crate::cli) fn check_policy(
    wanted: &settings::PlanSettings,
    cluster: &Cluster,
) -> Result<(), Error> {
    let Some(word) = wanted.survive.iter().find(|it| Survive::read(it, cluster).is_none()) else {
        return Ok(());
    };
    Err(Error::usage(format!(
        "`survive` in the settings cannot be `{}`: write {}, or the name of a node or zone",
        word.value,
        Survive::WORDS.join(", ")
    )))
}
