//! What to take where Swarm takes anything: equals come in random order there.

/// An order among equals.
#[derive(Clone, Debug, Default)]
pub enum Choice {
    /// As they are given, which is by name.
    #[default]
    ByName,
    /// The other way round.
    Reverse,
    /// Shuffled by these numbers.
    Random(Numbers),
}

/// Numbers without a pattern, the same for the same seed.
#[derive(Clone, Debug)]
pub struct Numbers(u64);

impl Choice {
    /// An order that the number decides.
    pub fn random(seed: u64) -> Self {
        Self::Random(Numbers(seed))
    }

    /// Puts equals in order.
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

    /// Puts a few of so many equals in the order in which they come where all are put in order. The few
    /// are given by their places, in order.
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

    /// Goes on as if so many equals had been put in order.
    pub(crate) fn pass(&mut self, items: usize) {
        if let Self::Random(numbers) = self {
            numbers.skip(items.saturating_sub(1) as u64);
        }
    }
}

/// What `SplitMix64` counts by.
const STEP: u64 = 0x9e37_79b9_7f4a_7c15;

impl Numbers {
    fn skip(&mut self, count: u64) {
        self.0 = self.0.wrapping_add(STEP.wrapping_mul(count));
    }

    /// `SplitMix64`.
    pub(super) fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(STEP);
        let mut it = self.0;
        it = (it ^ (it >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        it = (it ^ (it >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        it ^ (it >> 31)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_order_holds_the_same_things() {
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
    fn a_few_come_as_they_would_among_all() {
        for choice in [Choice::ByName, Choice::Reverse, Choice::random(7)] {
            for some in [vec![], vec![3], vec![1, 4, 6]] {
                let (mut one, mut other) = (choice.clone(), choice.clone());
                let mut all: Vec<usize> = (0..8).collect();
                one.arrange(&mut all);
                all.retain(|it| some.contains(it));
                assert_eq!(other.arrange_some(8, some), all);
                // What comes next is the same.
                let (mut next, mut same) = ([1, 2, 3, 4, 5], [1, 2, 3, 4, 5]);
                one.arrange(&mut next);
                other.arrange(&mut same);
                assert_eq!(next, same);
            }
        }
    }
}
