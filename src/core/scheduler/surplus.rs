//! Chooses the slots that remain when a replicated service is scaled down.

/// The facts about a slot that decide whether it remains.
pub(crate) struct Replica {
    /// The node of the slot's only task. `None` if it has no node, no task or several.
    pub(crate) node: Option<u32>,
    pub(crate) is_running: bool,
}

/// Sorts the `slots` of a service so that scaling down keeps the first ones, as Swarm does. They must be sorted by
/// number.
///
/// Swarm removes tasks from the most crowded nodes first. The result therefore has one slot of each node, then a second
/// one of each, and so on. Each of these rounds is a *turn*, and slots without a node come last. Running slots and low
/// numbers are preferred, both on a node and within a turn.
///
/// With 13 or more slots, Swarm's order within a turn is not known, and can differ from this one.
pub(crate) fn by_priority<T>(slots: Vec<T>, describe: impl Fn(&T) -> Replica) -> Vec<T> {
    // Group the slots by node, each group with its preferred slot first.
    let entry = |(position, slot)| {
        let Replica { node, is_running } = describe(slot);
        (node, !is_running, position)
    };
    let mut entries: Vec<_> = slots.iter().enumerate().map(entry).collect();
    entries.sort_unstable();

    // The rank of each slot is its turn, and then whether it is not running. Lower ranks are kept.
    let mut ranks = vec![(0, false); slots.len()];
    for neighbors in entries.chunk_by(|(node, ..), (next, ..)| node == next) {
        for (turn, &(node, is_idle, position)) in neighbors.iter().enumerate() {
            ranks[position] = (node.map_or(usize::MAX, |_| turn), is_idle);
        }
    }

    let mut ranked: Vec<_> = ranks.into_iter().zip(slots).collect();
    ranked.sort_by_key(|(rank, _)| *rank);
    ranked.into_iter().map(|(_, slot)| slot).collect()
}

#[cfg(test)]
mod tests {
    use super::{Replica, by_priority};

    #[test]
    fn each_node_keeps_one_slot_before_any_keeps_two() {
        let slots = vec![
            (1, None, true),
            (2, Some(7), false),
            (3, Some(7), true),
            (4, Some(7), true),
            (5, Some(2), false),
        ];
        let order = by_priority(slots, |&(_, node, is_running)| Replica { node, is_running });
        assert_eq!(order.iter().map(|it| it.0).collect::<Vec<_>>(), [3, 5, 4, 2, 1]);
    }
}
