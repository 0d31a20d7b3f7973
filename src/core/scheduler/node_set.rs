//! A set of nodes with one bit for each node. Intersections take one step for 64 nodes.

/// Nodes by their places in the order of names. Each entry has the number of a word and its bits: bit `b` of
/// word `w` stands for place `64 * w + b`. Sorted; no word is empty.
#[derive(Clone, Debug, Default)]
pub(super) struct NodeSet(Vec<(u32, u64)>);

impl NodeSet {
    pub(super) fn insert(&mut self, place: u32) {
        let (word, bit) = split(place);
        match self.find(word) {
            Ok(at) => self.0[at].1 |= bit,
            Err(at) => self.0.insert(at, (word, bit)),
        }
    }

    pub(super) fn remove(&mut self, place: u32) {
        let (word, bit) = split(place);
        let Ok(at) = self.find(word) else { return };
        self.0[at].1 &= !bit;
        if self.0[at].1 == 0 {
            self.0.remove(at);
        }
    }

    #[inline]
    fn find(&self, word: u32) -> Result<usize, usize> {
        // Large sets have every word.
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

    /// Becomes the nodes that are in both sets.
    pub(super) fn intersect(&mut self, one: &Self, other: &Self) {
        let (short, long) = if one.0.len() < other.0.len() { (one, other) } else { (other, one) };
        self.0.clone_from(&short.0);
        self.0.retain_mut(|(word, bits)| {
            *bits &= long.find(*word).map_or(0, |at| long.0[at].1);
            *bits != 0
        });
    }

    /// The places, in order.
    pub(super) fn places(&self) -> impl Iterator<Item = u32> {
        self.0.iter().flat_map(|&(word, bits)| {
            let rests =
                std::iter::successors(Some(bits), |it| Some(it & (it - 1)).filter(|it| *it != 0));
            rests.map(move |it| word * u64::BITS + it.trailing_zeros())
        })
    }

    /// The place that a random number hits, each as likely as any other; none where it misses.
    pub(super) fn hit(&self, number: u64) -> Option<u32> {
        let (word, bits) = self.0[((number >> u32::BITS) as usize).checked_rem(self.0.len())?];
        let bit = number as u32 % u64::BITS;
        (bits >> bit & 1 == 1).then_some(word * u64::BITS + bit)
    }
}

/// The word of a place, and its bit there.
fn split(place: u32) -> (u32, u64) {
    (place / u64::BITS, 1 << (place % u64::BITS))
}
