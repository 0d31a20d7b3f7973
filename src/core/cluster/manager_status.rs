//! What only a running swarm says about a manager: whether it is reachable, and the address that it reports.

use std::net::IpAddr;

use crate::cluster::{Node, NodeStatus};

/// Whether a manager takes part in the quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reachability {
    Reachable,
    Unreachable,
}

impl Node {
    /// Replaces the address `0.0.0.0`, which Docker reports for a manager that has won an election, with the one that
    /// the manager has `advertised`. Without that, the address becomes unknown.
    pub(crate) fn correct_unspecified_address(&mut self, advertised: Option<IpAddr>) {
        if self.address.parse::<IpAddr>().is_ok_and(|it| it.to_canonical().is_unspecified()) {
            let real = advertised.filter(|it| !it.is_unspecified()).map(|it| it.to_string());
            self.status_address =
                Some(std::mem::replace(&mut self.address.value, real.unwrap_or_default()));
        }
    }

    /// Takes the status from the `reported` copy of the same node.
    pub(crate) fn copy_manager_status(&mut self, reported: &Self) {
        if reported.status_address.is_some() {
            self.status_address.clone_from(&reported.status_address);
        }
        if let Some(reachability) = reported.reachability {
            self.set_reachability(reachability);
        }
    }

    /// Records the reachability, unless the state of the node says the same. Set that state first.
    pub(crate) fn set_reachability(&mut self, reachability: Reachability) {
        let is_implied =
            (reachability == Reachability::Reachable) == (self.state.value == NodeStatus::Ready);
        self.reachability = (!is_implied).then_some(reachability);
    }
}

#[cfg(test)]
mod tests {
    use super::Reachability::{Reachable, Unreachable};
    use super::{Node, NodeStatus};

    #[test]
    fn the_last_reachability_counts() {
        for (state, implied, contrary) in [
            (NodeStatus::Ready, Reachable, Unreachable),
            (NodeStatus::Unknown, Unreachable, Reachable),
        ] {
            let mut node = Node::default();
            node.state.value = state;

            node.set_reachability(contrary);
            assert_eq!(node.is_reachable(), contrary == Reachable);

            node.set_reachability(implied);
            assert_eq!(node.is_reachable(), implied == Reachable);
            assert_eq!(node.reachability, None);
        }
    }
}
