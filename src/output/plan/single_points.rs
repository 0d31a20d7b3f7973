//! The single points of failure of a swarm, as reports name them.

use crate::output::plan::wording;
use crate::review::simulation::SwarmPlan;
use crate::review::single_points::SinglePoints;

impl SinglePoints {
    /// Returns a list such as `m1, db-1..3`, or `None` if there are no such nodes.
    pub(super) fn names(&self, planned: &SwarmPlan) -> Option<String> {
        let lists = [(&self.certain, ""), (&self.assumed, "possibly ")];
        let lists = lists.into_iter().filter(|(nodes, _)| !nodes.is_empty());
        lists
            .map(|(nodes, doubt)| format!("{doubt}{}", wording::node_names(planned.plan, nodes)))
            .reduce(|certain, assumed| format!("{certain}, and {assumed}"))
    }
}
