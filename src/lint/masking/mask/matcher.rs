//! Finds confidential text, also if it is split, escaped or cut off, and replaces it with stars.
//!
//! A match by words covers only letters, digits and single punctuation marks between them, so JSON, XML and HTML stay
//! valid and tables stay aligned. [`PublicText`] decides which matches stay readable.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Bound, Range};
use std::sync::OnceLock;

use aho_corasick::AhoCorasick;
use rustc_hash::FxHashSet;
use swarm_plan_core::hidden::{is_unmistakable, looks_like_password};
use swarm_plan_core::memo::{MultiSearchMode, searcher};
use swarm_plan_core::private::pieces;

use crate::masking::mask::forms::{add_forms, beginning};
use crate::masking::mask::public::{MatchedSecretPart, PublicText, TextKind};
use crate::masking::mask::words::{self, WordSequence, each_word, hash};

/// Shorter words occur by chance, in bytes.
const MIN_WORD: usize = 4;

/// Shorter numbers occur by chance, and so do shorter values inside another word, in bytes.
const MIN_VALUE: usize = 6;

/// A word that shares this many consecutive bytes with a confidential word is hidden too. That covers
/// values that are cut off or joined to other text.
const FRAGMENT: usize = 8;

/// A value of at least this many bytes is never a common word.
const MIN_UNIQUE: usize = 16;

/// The limit on stored fragments, which bounds the memory for large files. Whole words have no limit.
const MAX_FRAGMENTS: usize = 2_000_000;

/// The limit on the number of values that are matched as a whole, and on the bytes of each.
const MAX_VALUES: usize = 10_000;
const MAX_VALUE_LENGTH: usize = 256;

/// The confidential text to search for.
#[derive(Debug, Default)]
pub(super) struct SecretMatcher {
    /// Hashes of confidential lowercase words and of their fragments.
    words: FxHashSet<u64>,
    fragments: FxHashSet<u64>,
    /// Whole values as joined words, and whether each is hidden even if it is also public.
    values: BTreeMap<String, bool>,
    value_finder: OnceLock<Option<AhoCorasick>>,
    /// Secrets with their punctuation, for text that is not formatted yet.
    literals: BTreeSet<String>,
    /// Finds the beginnings of `literals`.
    literal_finder: Option<AhoCorasick>,
}

impl SecretMatcher {
    /// Creates a matcher for the values and messages of a stack with these secrets.
    pub(super) fn of_stack(secrets: &[&str]) -> Self {
        let mut matcher = Self::default();
        for secret in secrets {
            matcher.add_random_words(secret);
            add_forms(secret, &mut matcher.literals);
        }

        let beginnings: BTreeSet<&str> = matcher.literals.iter().map(|it| beginning(it)).collect();
        matcher.literal_finder = searcher(&beginnings, MultiSearchMode::All);
        matcher
    }

    /// Hides a secret and its parts.
    pub(super) fn add_secret(&mut self, value: &str) {
        self.add_words(value);
        self.add_value(value, is_unique(value));
    }

    /// Hides a value where it appears in full. With `even_if_public`, only the name of an object is exempt.
    pub(super) fn add_value(&mut self, value: &str, even_if_public: bool) {
        // JSON doubles backslashes, which changes where the words begin.
        for form in [value, &value.replace('\\', r"\\")] {
            let start =
                form.char_indices().nth(MAX_VALUE_LENGTH).map_or(form, |(end, _)| &form[..end]);
            let joined = WordSequence::new(start).joined.trim_end().to_owned();
            if joined.len() >= MIN_VALUE && (even_if_public || self.values.len() < MAX_VALUES) {
                if !self.values.contains_key(&joined) {
                    self.value_finder.take();
                }
                *self.values.entry(joined).or_default() |= even_if_public;
            }
        }
    }

    /// Hides each word of `text`.
    pub(super) fn add_words(&mut self, text: &str) {
        each_word(text, |word| {
            let is_number = word.bytes().all(|it| it.is_ascii_digit());
            if word.len() >= if is_number { MIN_VALUE } else { MIN_WORD } {
                self.words.insert(hash(word.as_bytes()));
                let room = MAX_FRAGMENTS.saturating_sub(self.fragments.len());
                self.fragments.extend(word.as_bytes().windows(FRAGMENT).take(room).map(hash));
            }
        });
    }

    /// Hides the words of a secret that cannot be a name or a word of a sentence.
    fn add_random_words(&mut self, secret: &str) {
        let all = words::ranges(secret).map(|it| &secret[it]);
        let mut random = all
            .filter(|it| (it.len() >= MIN_VALUE && looks_like_password(it)) || is_unmistakable(it))
            .peekable();
        // Once a word has stars, no later filter recognizes the rest of the secret.
        if random.peek().is_some() {
            self.add_value(secret, false);
        }
        random.for_each(|it| self.add_words(it));
    }

    /// Returns the byte ranges of `text` that are confidential. They can overlap.
    pub(super) fn find(
        &self,
        text: &str,
        kind: TextKind,
        public: &mut PublicText,
    ) -> Vec<Range<usize>> {
        let mut ranges = self.find_words(text, kind, public);
        ranges.extend(self.find_literals(text, kind, public));
        ranges
    }

    /// Returns the byte ranges of the words to hide: confidential words, and those that overlap a confidential value.
    ///
    /// Matching by words still finds a secret after a report has wrapped it or changed its punctuation. A match stays
    /// readable if `public` allows it, as for the name of a service.
    fn find_words(&self, text: &str, kind: TextKind, public: &mut PublicText) -> Vec<Range<usize>> {
        if self.words.is_empty() && self.values.is_empty() {
            return Vec::new();
        }
        let words = WordSequence::new(text);
        let range_of_word = |index: usize| words.place(index);

        let mut hidden_word_indexes = BTreeSet::new();
        for (index, word) in words.iter().enumerate() {
            if self.has_word(word)
                && !public.has(MatchedSecretPart::Word(word), text, &range_of_word(index), kind)
            {
                hidden_word_indexes.insert(index);
            }
        }

        // Searching the joined words finds a value whatever separates them.
        let finder =
            self.value_finder.get_or_init(|| searcher(self.values.keys(), MultiSearchMode::All));
        for hit in finder.iter().flat_map(|it| it.find_overlapping_iter(&words.joined)) {
            let value = &words.joined[hit.range()];
            // A unique value is hidden even if the same text is also public.
            let is_unique = self.values.get(value) == Some(&true);
            let matched_part = if is_unique {
                MatchedSecretPart::Unique
            } else {
                MatchedSecretPart::Phrase(value)
            };

            let indexes = words.overlapping(hit.range());
            let range = range_of_word(indexes.start).start..range_of_word(indexes.end - 1).end;
            if !public.has(matched_part, text, &range, kind) {
                hidden_word_indexes.extend(indexes);
            }
        }

        hidden_word_indexes
            .into_iter()
            .map(range_of_word)
            // Stars in place of a number would make a JSON report invalid.
            .filter(|it| !is_json_number(text, it))
            .collect()
    }

    fn has_word(&self, word: &str) -> bool {
        self.words.contains(&hash(word.as_bytes()))
            || word.as_bytes().windows(FRAGMENT).any(|it| self.fragments.contains(&hash(it)))
    }

    /// Returns the byte ranges in `text` of the secrets that appear with their punctuation, whole or cut off, as when a
    /// message shortens a long value.
    ///
    /// `literal_finder` searches only for the beginnings of the secrets. A match stays readable if `public` allows it
    /// in this `kind` of text, as for the name of a service.
    fn find_literals(
        &self,
        text: &str,
        kind: TextKind,
        public: &mut PublicText,
    ) -> Vec<Range<usize>> {
        let mut ranges: Vec<Range<usize>> = Vec::new();
        for hit in self.literal_finder.iter().flat_map(|it| it.find_overlapping_iter(text)) {
            let is_covered = ranges
                .last()
                .is_some_and(|last| last.start <= hit.start() && hit.end() <= last.end);
            if is_covered {
                continue;
            }

            // The hit is only the beginning of a secret, so extend it as far as one agrees.
            let length = self.shared_length(&text[hit.start()..]).max(hit.len());
            let mut range = hit.start()..hit.start() + length;
            let literal = &text[range.clone()];
            if public.has(MatchedSecretPart::Literal(literal), text, &range, kind) {
                continue;
            }

            // If only a part of a secret matched, the rest may follow in another form, as with escapes. So hide
            // everything up to the next space or quote.
            if !self.literals.contains(literal) {
                let rest = &text[range.end..];
                let is_end = |it: char| it.is_whitespace() || matches!(it, '`' | '"' | '\'');
                range.end += rest.find(is_end).unwrap_or(rest.len());
            }
            ranges.push(range);
        }
        ranges
    }

    /// Returns the most bytes at the start of `text` with which a literal starts too.
    fn shared_length(&self, text: &str) -> usize {
        let bound = Bound::Included(text);
        let before = self.literals.range::<str, _>((Bound::Unbounded, bound)).next_back();
        let after = self.literals.range::<str, _>((bound, Bound::Unbounded)).next();

        let shared = |literal: &String| -> usize {
            let pairs = literal.chars().zip(text.chars());
            pairs.take_while(|(one, other)| one == other).map(|(one, _)| one.len_utf8()).sum()
        };
        before.into_iter().chain(after).map(shared).max().unwrap_or_default()
    }
}

/// Returns whether a value is too long or too random to be a name or a word.
pub(super) fn is_unique(value: &str) -> bool {
    value.len() >= MIN_UNIQUE || (value.len() >= FRAGMENT && looks_like_password(value))
}

/// Returns whether a word is part of a number in JSON, where stars would be a syntax error.
fn is_json_number(text: &str, word: &Range<usize>) -> bool {
    let is_numeric = |c: char| c.is_ascii_digit() || matches!(c, '.' | '-');
    if !text[word.clone()].chars().all(is_numeric) {
        return false;
    }

    let before = text[..word.start].trim_end_matches(is_numeric).trim_end_matches(' ');
    let after = text[word.end..].trim_start_matches(is_numeric);
    let is_item = before.ends_with("[\n") || before.ends_with(",\n");
    (before.ends_with("\":") || is_item) && after.starts_with([',', '}', ']', '\n'])
}

/// Merges the byte ranges of a text that overlap or touch, or that have a single punctuation mark between them.
pub(super) fn with_joints(text: &str, ranges: Vec<Range<usize>>) -> Vec<Range<usize>> {
    let is_joint = |gap: &str| gap.len() <= 1 && "-_.+/@!#$~^?".contains(gap);
    pieces::merged_if(ranges, |last, next| text.get(last.end..next.start).is_none_or(is_joint))
}

/// Replaces each character in the byte ranges with a star, so that the layout of the text stays.
pub(super) fn starred(text: &str, ranges: Vec<Range<usize>>) -> Cow<'_, str> {
    if ranges.is_empty() {
        return Cow::Borrowed(text);
    }
    Cow::Owned(pieces::replaced(text, &with_joints(text, ranges), |it| {
        "*".repeat(it.chars().count())
    }))
}
