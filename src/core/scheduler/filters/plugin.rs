//! The node has the volume, network and log drivers that the task uses.
//!
//! `SwarmKit`: `PluginFilter` in `manager/scheduler/filter.go`.

use crate::cluster::Plugin;
use crate::scheduler::demand::Demand;
use crate::scheduler::filter::{Candidate, Filter, UnmetNodeRequirement, count};

pub(super) const FILTER: Filter = Filter {
    name: "plugins",
    applies: |demand| {
        !demand.volume_drivers.is_empty()
            || !demand.network_drivers.is_empty()
            || demand.log_driver.is_some()
    },
    admits: |demand, it| missing(demand, it).next().is_none(),
    lacks: |demand, candidate| {
        let lack =
            |(kind, name): (_, &str)| UnmetNodeRequirement::Plugin { kind, name: name.to_owned() };
        missing(demand, candidate).map(lack).collect()
    },
    explain: |nodes| count(nodes, "missing plugin on 1 node", "missing plugin on ", " nodes"),
    changes: false,
};

/// Returns the type and name of each missing plugin. A node whose plugins are unknown is assumed to
/// have all of them.
fn missing<'a>(
    demand: &'a Demand,
    candidate: &'a Candidate,
) -> impl Iterator<Item = (&'static str, &'a str)> {
    let plugins = candidate.node.node.plugins.as_deref();
    // A node that lists no log driver at all is too old to report them.
    let reports_log_drivers =
        plugins.is_some_and(|installed| installed.iter().any(|plugin| plugin.kind == "Log"));
    let log = if reports_log_drivers { demand.log_driver } else { None };

    let volumes = demand.volume_drivers.iter().map(|it| ("Volume", *it));
    let networks = demand.network_drivers.iter().map(|it| ("Network", *it));
    let all = volumes.chain(networks).chain(log.map(|it| ("Log", it)));
    all.filter(move |(kind, name)| plugins.is_some_and(|it| !has(it, kind, name)))
}

fn has(plugins: &[Plugin], kind: &str, name: &str) -> bool {
    let is = |it: &Plugin| it.name == name || it.name.strip_suffix(":latest") == Some(name);
    plugins.iter().any(|it| it.kind == kind && is(it))
}
