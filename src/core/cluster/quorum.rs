//! The Raft quorum: how many managers must be available to change the swarm.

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
