//! The Raft quorum: how many managers must be available to change the swarm.

use crate::cluster::Node;
use crate::source::Spanned;

/// A kind of place whose nodes can fail together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailureDomain {
    Zone,
    Host,
}

impl FailureDomain {
    /// Returns the zone or the host of a node, if the inventory names it.
    pub fn of(self, node: &Node) -> Option<&Spanned<String>> {
        match self {
            Self::Zone => node.zone.as_ref(),
            Self::Host => node.host.as_ref(),
        }
    }

    /// Returns the words before the name of such a place: `in zone` or `on host`.
    pub fn phrase(self) -> &'static str {
        match self {
            Self::Zone => "in zone",
            Self::Host => "on host",
        }
    }
}

/// A zone or host without which the managers have no quorum.
#[derive(Clone, Copy, Debug)]
pub struct WeakSpot<'a> {
    pub domain: FailureDomain,
    pub name: &'a str,
    /// The node indices of its managers, of which there are at least two.
    pub managers: &'a [u32],
}

/// Returns the number of managers that must agree, which is a majority.
pub fn quorum(managers: usize) -> usize {
    managers / 2 + 1
}

/// Returns the number of managers that can be lost without losing the quorum.
pub fn tolerated(managers: usize) -> usize {
    managers.saturating_sub(1) / 2
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_even_number_of_managers_adds_no_fault_tolerance() {
        let table = [(1, 1, 0), (2, 2, 0), (3, 2, 1), (4, 3, 1), (5, 3, 2), (7, 4, 3)];
        for (managers, needed, lost) in table {
            assert_eq!((quorum(managers), tolerated(managers)), (needed, lost), "{managers}");
        }
        assert_eq!(tolerated(0), 0);
    }
}
