//! A sparse bit set of nodes. Intersections process 64 nodes per step.

/// A set of name ranks, stored as `(word index, bits)`. Bit `b` of word `w` represents rank
/// `64 * w + b`. The words are sorted and never zero.
#[derive(Clone, Debug, Default)]
pub(super) struct NodeSet(Vec<(u32, u64)>);

impl NodeSet {
    pub(super) fn insert(&mut self, rank: u32) {
        let (word, bit) = split(rank);
        match self.find(word) {
            Ok(at) => self.0[at].1 |= bit,
            Err(at) => self.0.insert(at, (word, bit)),
        }
    }

    pub(super) fn remove(&mut self, rank: u32) {
        let (word, bit) = split(rank);
        let Ok(at) = self.find(word) else { return };
        self.0[at].1 &= !bit;
        if self.0[at].1 == 0 {
            self.0.remove(at);
        }
    }

    #[inline]
    fn find(&self, word: u32) -> Result<usize, usize> {
        // In a dense set, every word is at its own index.
        match self.0.get(word as usize) {
            Some(it) if it.0 == word => Ok(word as usize),
            _ => self.0.binary_search_by_key(&word, |it| it.0),
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn len(&self) -> usize {
        self.0.iter().map(|it| it.1.count_ones() as usize).sum()
    }

    /// Replaces the contents with the intersection of `one` and `other`.
    pub(super) fn intersect(&mut self, one: &Self, other: &Self) {
        let (short, long) = if one.0.len() < other.0.len() { (one, other) } else { (other, one) };
        self.0.clone_from(&short.0);
        self.0.retain_mut(|(word, bits)| {
            *bits &= long.find(*word).map_or(0, |at| long.0[at].1);
            *bits != 0
        });
    }

    /// Returns the ranks in ascending order.
    pub(super) fn ranks(&self) -> impl Iterator<Item = u32> {
        self.0.iter().flat_map(|&(word, bits)| {
            let rests =
                std::iter::successors(Some(bits), |it| Some(it & (it - 1)).filter(|it| *it != 0));
            rests.map(move |it| word * u64::BITS + it.trailing_zeros())
        })
    }

    /// Maps a random number to a uniformly chosen member. Returns `None` if the number selects an
    /// unset bit, in which case the caller can try again.
    pub(super) fn sample(&self, number: u64) -> Option<u32> {
        let (word, bits) = self.0[((number >> u32::BITS) as usize).checked_rem(self.0.len())?];
        let bit = number as u32 % u64::BITS;
        (bits >> bit & 1 == 1).then_some(word * u64::BITS + bit)
    }
}

/// Returns the word index and the bit mask for a rank.
fn split(rank: u32) -> (u32, u64) {
    (rank / u64::BITS, 1 << (rank % u64::BITS))
}
