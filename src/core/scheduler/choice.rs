//! Tie-breaking. Swarm visits equally good nodes and services in random order.

/// A way to order equally good candidates.
#[derive(Clone, Debug, Default)]
pub enum TieBreaker {
    /// Keeps the given order, which is by name.
    #[default]
    ByName,
    /// Reverses the given order.
    Reverse,
    /// Shuffles the candidates with this generator.
    Random(Numbers),
}

/// A reproducible source of numbers.
#[derive(Clone, Debug)]
pub struct Numbers {
    /// The state of a seeded pseudorandom number generator (`SplitMix64`).
    state: u64,
    /// The decisions to make instead of random ones, in an exhaustive search.
    path: Option<Box<DecisionPath>>,
}

/// A path through the tree of all decisions. Beyond its end, it always takes the first option.
#[derive(Clone, Debug, Default)]
struct DecisionPath {
    /// Each decision, as the chosen option and the number of options.
    decisions: Vec<(usize, usize)>,
    /// The number of decisions made so far.
    depth: usize,
}

impl TieBreaker {
    /// Returns a random order that is reproducible from `seed`.
    pub fn random(seed: u64) -> Self {
        Self::Random(Numbers { state: seed, path: None })
    }

    /// Returns the first of all ways to break ties. After it has been used,
    /// [`Self::next_enumerated`] returns the next.
    pub(super) fn first_enumerated() -> Self {
        Self::Random(Numbers { state: 0, path: Some(Box::default()) })
    }

    /// Advances the last decision that has another option. Returns `None` if all have been tried.
    pub(super) fn next_enumerated(mut self) -> Option<Self> {
        let Self::Random(Numbers { path: Some(path), .. }) = &mut self else { return None };
        let last = path.decisions.iter().rposition(|&(chosen, options)| chosen + 1 < options)?;
        path.decisions.truncate(last + 1);
        path.decisions[last].0 += 1;
        path.depth = 0;
        Some(self)
    }

    /// Whether every decision multiplies the work of an exhaustive search, so that callers should
    /// only arrange what can change a placement.
    pub(super) fn is_enumerated(&self) -> bool {
        matches!(self, Self::Random(Numbers { path: Some(_), .. }))
    }

    /// Moves `count` of the items to the front, without changing their relative order.
    pub(super) fn select<T>(&mut self, items: &mut [T], count: usize) {
        let Self::Random(numbers) = self else { return };
        let mut skipped = 0;
        for at in 0..count {
            skipped += numbers.below(items.len() - count - skipped + 1);
            items.swap(at, at + skipped);
        }
    }

    /// Reorders equally good candidates in place.
    pub(crate) fn arrange<T>(&mut self, items: &mut [T]) {
        match self {
            Self::ByName => {}
            Self::Reverse => items.reverse(),
            Self::Random(numbers) => {
                for at in (1..items.len()).rev() {
                    items.swap(at, numbers.below(at + 1));
                }
            }
        }
    }

    /// Orders a part of a list, such as the services that have pending tasks. `some` has their ascending indexes in a
    /// list of `all` items.
    ///
    /// They get the same relative order as if [`Self::arrange`] ordered the whole list, and this consumes the same
    /// random numbers. The size of the part therefore doesn't change how later ties are broken.
    pub(super) fn arrange_some(&mut self, all: usize, mut some: Vec<usize>) -> Vec<usize> {
        match self {
            Self::Random(_) if some.len() > 1 => {
                let mut order: Vec<usize> = (0..all).collect();
                self.arrange(&mut order);
                order.retain(|it| some.binary_search(it).is_ok());
                order
            }
            _ => {
                // No shuffle is needed for a fixed order, or for fewer than two items.
                self.pass(all);
                if matches!(self, Self::Reverse) {
                    some.reverse();
                }
                some
            }
        }
    }

    /// Consumes the random numbers that [`Self::arrange`] would use for a list of `items` items, so
    /// that skipping a shuffle does not change later results.
    pub(crate) fn pass(&mut self, items: usize) {
        if let Self::Random(numbers) = self {
            numbers.skip(items.saturating_sub(1) as u64);
        }
    }
}

/// The increment of `SplitMix64`.
const STEP: u64 = 0x9e37_79b9_7f4a_7c15;

impl Numbers {
    /// Chooses one of several options, and returns its index.
    #[inline]
    fn below(&mut self, options: usize) -> usize {
        let Some(path) = &mut self.path else { return (self.next() % options as u64) as usize };
        if path.depth == path.decisions.len() {
            path.decisions.push((0, options));
        }
        let (chosen, _) = path.decisions[path.depth];
        path.depth += 1;
        // A path can be replayed on other nodes, to try a fix.
        chosen % options
    }

    fn skip(&mut self, count: u64) {
        self.state = self.state.wrapping_add(STEP.wrapping_mul(count));
    }

    pub(super) fn next(&mut self) -> u64 {
        self.state = self.state.wrapping_add(STEP);
        let mut mixed = self.state;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arranging_keeps_all_items() {
        for mut choice in [TieBreaker::ByName, TieBreaker::Reverse, TieBreaker::random(7)] {
            let mut items = [1, 2, 3, 4, 5, 6, 7, 8];
            choice.arrange(&mut items);
            let arranged = items;
            items.sort_unstable();
            assert_eq!(items, [1, 2, 3, 4, 5, 6, 7, 8]);
            assert_eq!(arranged == items, matches!(choice, TieBreaker::ByName));
        }
    }

    #[test]
    fn arranging_a_subset_matches_arranging_all_items() {
        for choice in [TieBreaker::ByName, TieBreaker::Reverse, TieBreaker::random(7)] {
            for some in [vec![], vec![3], vec![1, 4, 6]] {
                let mut one = choice.clone();
                let mut other = choice.clone();
                let mut all: Vec<usize> = (0..8).collect();
                one.arrange(&mut all);
                all.retain(|it| some.contains(it));
                assert_eq!(other.arrange_some(8, some), all);
                // Both generators must now be in the same state.
                let mut next = [1, 2, 3, 4, 5];
                let mut same = [1, 2, 3, 4, 5];
                one.arrange(&mut next);
                other.arrange(&mut same);
                assert_eq!(next, same);
            }
        }
    }
}
