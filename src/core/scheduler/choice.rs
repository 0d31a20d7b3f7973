//! Tie-breaking. Swarm visits equally good nodes and services in random order.

/// A way to order equally good candidates.
#[derive(Clone, Debug, Default)]
pub enum Choice {
    /// Keeps the given order, which is by name.
    #[default]
    ByName,
    /// Reverses the given order.
    Reverse,
    /// Shuffles the candidates with this generator.
    Random(Numbers),
}

/// A seeded pseudorandom number generator (`SplitMix64`).
#[derive(Clone, Debug)]
pub struct Numbers(u64);

impl Choice {
    /// Returns a random order that is reproducible from `seed`.
    pub fn random(seed: u64) -> Self {
        Self::Random(Numbers(seed))
    }

    /// Reorders equally good candidates in place.
    pub fn arrange<T>(&mut self, items: &mut [T]) {
        match self {
            Self::ByName => {}
            Self::Reverse => items.reverse(),
            Self::Random(numbers) => {
                for at in (1..items.len()).rev() {
                    items.swap(at, (numbers.next() % (at as u64 + 1)) as usize);
                }
            }
        }
    }

    /// Returns the sorted indexes `some` in the relative order that [`Self::arrange`] would give
    /// them in a list of `all` items. Consumes the same random numbers as `arrange`.
    pub(super) fn arrange_some(&mut self, all: usize, mut some: Vec<usize>) -> Vec<usize> {
        match self {
            Self::Random(_) if some.len() > 1 => {
                let mut order: Vec<usize> = (0..all).collect();
                self.arrange(&mut order);
                order.retain(|it| some.binary_search(it).is_ok());
                order
            }
            _ => {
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
    fn skip(&mut self, count: u64) {
        self.0 = self.0.wrapping_add(STEP.wrapping_mul(count));
    }

    pub(super) fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(STEP);
        let mut mixed = self.0;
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
        for mut choice in [Choice::ByName, Choice::Reverse, Choice::random(7)] {
            let mut items = [1, 2, 3, 4, 5, 6, 7, 8];
            choice.arrange(&mut items);
            let arranged = items;
            items.sort_unstable();
            assert_eq!(items, [1, 2, 3, 4, 5, 6, 7, 8]);
            assert_eq!(arranged == items, matches!(choice, Choice::ByName));
        }
    }

    #[test]
    fn arranging_a_subset_matches_arranging_all_items() {
        for choice in [Choice::ByName, Choice::Reverse, Choice::random(7)] {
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
