//! Remembers what a pure function returned for a text, so that stacks with the same input share the work.

use std::sync::{Mutex, PoisonError};

use aho_corasick::{AhoCorasick, AhoCorasickKind, MatchKind};
use rustc_hash::{FxBuildHasher, FxHashMap};

/// The default limit on the cached texts, in bytes. It is low because a result can be much larger than its text.
const MAX_BYTES: usize = 1 << 18;

/// The results of one function, by the whole text of its input.
pub struct Memo<V>(Mutex<Results<V>>);

struct Results<V> {
    by_text: FxHashMap<Vec<u8>, V>,
    bytes: usize,
    /// The total size in bytes of the texts above which all results are forgotten. This limits an editor's memory use.
    max_bytes: usize,
}

impl<V: Clone> Memo<V> {
    #[expect(clippy::new_without_default, reason = "it is only used for statics")]
    pub const fn new() -> Self {
        Self::with_limit(MAX_BYTES)
    }

    /// Returns a memo for small results about whole files.
    pub(crate) const fn of_files() -> Self {
        Self::with_limit(16 << 20)
    }

    /// Returns a memo that forgets all results once their texts exceed this size in bytes.
    pub const fn with_limit(max_bytes: usize) -> Self {
        let by_text = FxHashMap::with_hasher(FxBuildHasher);
        Self(Mutex::new(Results { by_text, bytes: 0, max_bytes }))
    }

    /// Returns the cached result for a `text`, or calls `compute` and caches that. `compute` must depend on nothing but
    /// the text. It runs without the lock, so other threads do not wait for it.
    pub fn of(&self, text: &[u8], compute: impl FnOnce() -> V) -> V {
        let lock = || self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = lock().by_text.get(text) {
            return known.clone();
        }

        let value = compute();

        let mut results = lock();
        // Forget everything when the cache is full, to limit the memory of a long run such as an editor's.
        if results.bytes > results.max_bytes {
            results.by_text.clear();
            results.bytes = 0;
        }
        results.bytes += text.len();
        results.by_text.insert(text.to_vec(), value.clone());
        value
    }

    /// Like [`Self::of`], for a function of several texts.
    pub fn of_list(
        &self,
        texts: impl IntoIterator<Item = impl AsRef<str>>,
        compute: impl FnOnce() -> V,
    ) -> V {
        let mut joined = Vec::new();
        for text in texts {
            joined.extend_from_slice(text.as_ref().as_bytes());
            // No text in UTF-8 has this byte.
            joined.push(0xff);
        }
        self.of(&joined, compute)
    }
}

/// The ways to search for several texts at once.
#[derive(Clone, Copy, Debug)]
pub enum MultiSearchMode {
    /// Of the matches that start first, the longest.
    Longest,
    /// All matches, also those that overlap.
    All,
}

/// Returns a searcher for some texts. Stacks that load one env file all search for its passwords, and share one.
pub fn searcher(
    texts: impl IntoIterator<Item = impl AsRef<str> + AsRef<[u8]>> + Clone,
    matching: MultiSearchMode,
) -> Option<AhoCorasick> {
    static BUILT: [Memo<Option<AhoCorasick>>; 2] = [const { Memo::new() }; 2];

    BUILT[matching as usize].of_list(texts.clone(), || {
        let mut builder = AhoCorasick::builder();
        // A DFA takes longer to build than it saves on a few short files.
        builder.kind(Some(AhoCorasickKind::ContiguousNFA));
        match matching {
            MultiSearchMode::Longest => builder.match_kind(MatchKind::LeftmostLongest),
            MultiSearchMode::All => &mut builder,
        }
        .build(texts)
        .ok()
    })
}
