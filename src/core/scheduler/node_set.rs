//! A sparse bit set of nodes. Intersections process 64 nodes per step.

/// A set of name ranks.
#[derive(Clone, Debug, Default)]
pub(super) struct NodeSet {
    /// Sorted by index, and never zero.
    words: Vec<Word>,
}

/// 64 ranks, of which bit `b` represents `64 * index + b`.
#[derive(Clone, Copy, Debug)]
struct Word {
    index: u32,
    bits: u64,
}

impl NodeSet {
    pub(super) fn insert(&mut self, rank: u32) {
        let (word, bit) = split(rank);
        match self.find(word) {
            Ok(at) => self.words[at].bits |= bit,
            Err(at) => self.words.insert(at, Word { index: word, bits: bit }),
        }
    }

    pub(super) fn remove(&mut self, rank: u32) {
        let (word, bit) = split(rank);
        let Ok(at) = self.find(word) else { return };
        self.words[at].bits &= !bit;
        if self.words[at].bits == 0 {
            self.words.remove(at);
        }
    }

    #[inline]
    fn find(&self, word: u32) -> Result<usize, usize> {
        // In a dense set, every word is at its own index.
        match self.words.get(word as usize) {
            Some(it) if it.index == word => Ok(word as usize),
            _ => self.words.binary_search_by_key(&word, |it| it.index),
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.words.is_empty()
    }

    pub(super) fn len(&self) -> usize {
        self.words.iter().map(|it| it.bits.count_ones() as usize).sum()
    }

    /// Replaces the contents with the intersection of `one` and `other`.
    pub(super) fn intersect(&mut self, one: &Self, other: &Self) {
        let (short, long) =
            if one.words.len() < other.words.len() { (one, other) } else { (other, one) };
        self.words.clone_from(&short.words);
        self.words.retain_mut(|word| {
            word.bits &= long.find(word.index).map_or(0, |at| long.words[at].bits);
            word.bits != 0
        });
    }

    /// Returns the ranks in ascending order.
    pub(super) fn ranks(&self) -> impl Iterator<Item = u32> {
        self.words.iter().flat_map(|&Word { index, bits }| {
            let rests = std::iter::successors(Some(bits), |remaining| {
                Some(remaining & (remaining - 1)).filter(|next| *next != 0)
            });
            rests.map(move |it| index * u64::BITS + it.trailing_zeros())
        })
    }

    /// Maps a random number to a uniformly chosen member. Returns `None` if the number selects an
    /// unset bit, in which case the caller can try again.
    pub(super) fn sample(&self, number: u64) -> Option<u32> {
        let at = ((number >> u32::BITS) as usize).checked_rem(self.words.len())?;
        let Word { index, bits } = self.words[at];
        let bit = number as u32 % u64::BITS;
        (bits >> bit & 1 == 1).then_some(index * u64::BITS + bit)
    }
}

/// Returns the word index and the bit mask for a rank.
fn split(rank: u32) -> (u32, u64) {
    (rank / u64::BITS, 1 << (rank % u64::BITS))
}
