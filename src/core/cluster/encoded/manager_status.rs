//! Stores the reachability and the reported address of a manager as entries of [`Node::label_places`].

use std::net::IpAddr;

use crate::cluster::{Node, NodeStatus};
use crate::source::{Named, Spanned};

// These can't be mistaken for labels, whose names have no `=`.
const REACHABLE: &str = "Reachability=reachable";
const UNREACHABLE: &str = "Reachability=unreachable";
const STATUS_ADDRESS: &str = "Status.Addr=";

/// Whether a manager takes part in the quorum. Only a running swarm says so.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reachability {
    Reachable,
    Unreachable,
}

impl Reachability {
    fn of_entry(entry: &Named<Spanned<String>>) -> Option<Self> {
        match entry.name.value.as_str() {
            REACHABLE => Some(Self::Reachable),
            UNREACHABLE => Some(Self::Unreachable),
            _ => None,
        }
    }
}

impl Node {
    /// Replaces the address `0.0.0.0`, which Docker reports for a manager that has won an election, with the one that
    /// the manager has `advertised`. Without that, the address becomes unknown.
    pub(crate) fn correct_unspecified_address(&mut self, advertised: Option<IpAddr>) {
        if !self.address.parse::<IpAddr>().is_ok_and(|it| it.to_canonical().is_unspecified()) {
            return;
        }

        let name = Spanned::new(STATUS_ADDRESS.to_owned(), self.address.place);
        // The scheduler asks for it in its innermost loop, so it goes first.
        self.label_places.insert(0, Named { name, value: self.address.clone() });
        let real = advertised.filter(|it| !it.is_unspecified());
        self.address.value = real.map(|it| it.to_string()).unwrap_or_default();
    }

    /// Takes these entries from the `reported` copy of the same node.
    pub(crate) fn copy_manager_status(&mut self, reported: &Self) {
        if reported.status_address() != reported.address.value {
            let located = |text: &str| Spanned::new(text.to_owned(), self.role.place);
            let entry =
                Named { name: located(STATUS_ADDRESS), value: located(reported.status_address()) };
            self.label_places.insert(0, entry);
        }
        if let Some(reachability) = reported.reachability() {
            self.set_reachability(reachability);
        }
    }

    /// Returns the address with which Swarm compares `node.ip`. Unlike [`Node::address`], it can be `0.0.0.0`.
    pub(crate) fn status_address(&self) -> &str {
        let entry = self.label_places.first().filter(|it| it.name.value == STATUS_ADDRESS);
        entry.map_or(&self.address.value, |it| &it.value.value)
    }

    /// Returns the reachability of a manager if it contradicts the state of the node. For example, that state is
    /// unknown for some seconds after an election.
    #[doc(hidden)]
    pub fn reachability(&self) -> Option<Reachability> {
        self.label_places.iter().find_map(Reachability::of_entry)
    }

    /// Replaces the reachability. Set the state of the node first.
    #[doc(hidden)]
    pub fn set_reachability(&mut self, reachability: Reachability) {
        self.label_places.retain(|it| Reachability::of_entry(it).is_none());

        // Users of the library can see the entry, so omit it if the state says the same.
        let is_ready = self.state.value == NodeStatus::Ready;
        let name = match reachability {
            Reachability::Reachable if !is_ready => REACHABLE,
            Reachability::Unreachable if is_ready => UNREACHABLE,
            _ => return,
        };
        let name = Spanned::new(name.to_owned(), self.role.place);
        self.label_places.push(Named { name, value: Spanned::default() });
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
            assert_eq!(node.reachability(), Some(contrary));
            assert_eq!(node.is_reachable(), contrary == Reachable);

            node.set_reachability(implied);
            assert_eq!(node.is_reachable(), implied == Reachable);
            assert!(node.label_places.is_empty());
        }
    }
}
