//! Detects a swarm that would lose its manager quorum if a single zone or host failed.
//!
//! ## Why
//!
//! Swarm needs more than half of its managers to be available. If too many of them share a zone or host, a failure
//! there leaves too few. Tasks on the other nodes keep running, but Swarm can't start new ones.
//!
//! ## Example
//!
//! ```yaml nodes.yml bad
//! nodes:
//!   m1: {role: manager, zone: a}
//!   m2: {role: manager, zone: a}
//!   m3: {role: manager, zone: a}
//!   w1: {zone: b}
//!   w2: {zone: c}
//! ```
//!
//! ## Fix
//!
//! Spread the managers across three zones, then record the change in your inventory:
//!
//! ```yaml nodes.yml good
//! nodes:
//!   m1: {role: manager, zone: a}
//!   m2: {role: manager, zone: b}
//!   m3: {role: manager, zone: c}
//!   w1: {zone: b}
//!   w2: {zone: c}
//! ```
//!
//! ## Details
//!
//! The finding is info-level if your nodes don't span enough zones or hosts to avoid the problem.
//!
//! ## Source
//!
//! Raft's quorum; [Administer and maintain a
//! swarm](https://docs.docker.com/engine/swarm/admin_guide/). Reported in moby/moby#41250.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::quorum::{FailureDomain, WeakSpot, tolerated};
use swarm_plan_core::plan::Quorum;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};

pub(crate) const RULE: Rule = Rule {
    id: "managers-in-one-zone",
    summary: "quorum depends on one zone or host",
    group: Group::Inventory,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Cluster(check),
    can_be_info: true,
    in_table: Some("managers can fail together"),
    ..Rule::DEFAULT
};

/// Reports a zone or a physical host with so many managers that its failure costs the quorum, such as 2 of 3. It is
/// only info if the swarm has too few zones or hosts to do better.
fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    let nodes = &deployment.cluster.nodes;
    let quorum = Quorum::of(deployment.cluster);
    let total = quorum.managers.len();

    for WeakSpot { domain, name, managers } in quorum.weak_spots() {
        // With all managers up, the swarm would survive losing these. They are a weak spot only because another manager
        // is down, which has its own finding.
        if managers.len() <= tolerated(total) {
            continue;
        }
        let first_manager = &nodes[managers[0] as usize];
        let Some(written) = domain.of(first_manager) else { continue };

        let has_all = managers.len() == total;
        let who =
            if has_all { format!("all {total}") } else { format!("{} of {total}", managers.len()) };
        let message = format!(
            "{who} managers are {} {}, so they will lose their quorum if it fails",
            domain.phrase(),
            backticked(name)
        );

        // A second place can keep a copy of the swarm's state, but only a third can keep the quorum.
        let places: BTreeSet<_> =
            nodes.iter().filter_map(|it| domain.of(it)).map(|it| &it.value).collect();
        let needed = if has_all { 2 } else { 3 };

        let help = match domain {
            FailureDomain::Zone => "use managers in 3 zones, if you have 3",
            FailureDomain::Host => "use managers on 3 hosts, if you have 3",
        };
        context
            .draft()
            .downgrade_if(places.len() < needed, Severity::Info)
            .report(written, message)
            .help(help);
    }
}
