//! Reports an even number of managers.

use swarm_plan_core::cluster::quorum::{quorum, tolerated};

use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::shared::inventory_facts::{managers, more_managers};

/// Reports an even number of managers. The quorum is a majority, so 4 tolerate no more failures than 3.
pub(super) fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    let managers = managers(deployment.cluster);
    let count = managers.len();
    let Some(last) = managers.last() else { return };
    if !count.is_multiple_of(2) {
        return;
    }

    let failures = match tolerated(count) {
        0 => "no failure".to_owned(),
        1 => "only 1 failure".to_owned(),
        more => format!("only {more} failures"),
    };
    let fewer = count - 1;
    let message = format!("{count} managers tolerate {failures}, the same as {fewer}");
    let help = more_managers(1, deployment);
    context
        .report(&last.role, message)
        .note(format!(
            "The quorum is {} of {count}. Without a quorum you cannot deploy, and Swarm does not \
             replace failed tasks.",
            quorum(count)
        ))
        .help(help);
}
