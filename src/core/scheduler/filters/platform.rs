//! The image was built for the node's hardware and operating system.
//!
//! `SwarmKit`: `PlatformFilter` in `manager/scheduler/filter.go`.

use crate::scheduler::demand::Demand;
use crate::scheduler::filter::{Candidate, Filter, UnmetNodeRequirement, count};

pub(super) const FILTER: Filter = Filter {
    name: "platform",
    applies: |it| !it.platforms.is_empty(),
    admits,
    lacks: |demand, candidate| {
        let own = candidate.node.node.platform.clone().unwrap_or_default();
        let lack = || UnmetNodeRequirement::Platform { os: own.os, arch: own.arch };
        (!admits(demand, candidate)).then(lack).into_iter().collect()
    },
    explain: |nodes| {
        let one = "unsupported platform on 1 node";
        count(nodes, one, "unsupported platform on ", " nodes")
    },
    changes: false,
};

fn admits(demand: &Demand, candidate: &Candidate) -> bool {
    let Some(own) = &candidate.node.node.platform else { return false };
    let arch = normal(&own.arch);
    let fits = |&(os, wanted): &(&str, &str)| {
        (os.is_empty() || os == own.os) && (wanted.is_empty() || normal(wanted) == arch)
    };
    demand.platforms.iter().any(fits)
}

/// Normalizes the two architectures for which Swarm knows an alias.
fn normal(arch: &str) -> &str {
    match arch {
        "x86_64" => "amd64",
        "aarch64" => "arm64",
        other => other,
    }
}
