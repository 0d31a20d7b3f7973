//! Finds confidential text by its words, also if it is split or escaped, and replaces it with stars.
//!
//! Only letters, digits and single punctuation marks between them are replaced, so JSON, XML and HTML stay
//! valid and tables stay aligned. Text that is public anyway is kept: with the password `postgres`, masking
//! the image name would make the report useless and reveal the password.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::hash::BuildHasher;
use std::ops::Range;

use aho_corasick::AhoCorasick;
use rustc_hash::{FxBuildHasher, FxHashSet};
use swarm_plan_core::hidden::{is_odd, is_unmistakable};
use swarm_plan_core::memo::{Matching, searcher};

use crate::secrecy::mask::Vocabulary;
use crate::secrecy::mask::words::{self, Words};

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

/// The schemas whose field names and values must survive in JSON.
const SCHEMAS: [&str; 10] = [
    include_str!("../../../schemas/check.schema.json"),
    include_str!("../../../schemas/diff.schema.json"),
    include_str!("../../../schemas/diffs.schema.json"),
    include_str!("../../../schemas/maintenance.schema.json"),
    include_str!("../../../schemas/nodes.schema.json"),
    include_str!("../../../schemas/plan.schema.json"),
    include_str!("../../../schemas/ports.schema.json"),
    include_str!("../../../schemas/stack.schema.json"),
    include_str!("../../../schemas/unused.schema.json"),
    include_str!("../../../schemas/watch.schema.json"),
];

/// The markup of the other formats.
const MARKUP: &str = "true false null notice title endLine endColumn details summary testsuites \
    testsuite testcase classname failure failures skipped checkstyle encoding fingerprint \
    blocker critical major minor begin location locations lines positions runs tool driver results \
    region properties markdown doctype html head meta body style script class table thead tbody span \
    const function return document";

/// Confidential text, and the public text that is exempt.
#[derive(Clone, Debug, Default)]
pub(super) struct Pieces {
    /// Hashes of confidential lowercase words and of their fragments.
    words: FxHashSet<u64>,
    fragments: FxHashSet<u64>,
    /// Whole values as joined words, and whether each is hidden even if it is also public.
    values: BTreeMap<String, bool>,
    /// Finds `values`. Built on first use.
    finder: Option<AhoCorasick>,
    public: Public,
}

impl Pieces {
    /// Creates a filter that keeps the words of the `vocabulary` and of all formats.
    pub(super) fn new(vocabulary: Vocabulary) -> Self {
        Self {
            public: Public { vocabulary: Some(vocabulary), ..Public::default() },
            ..Self::default()
        }
    }

    /// Creates a filter for the words of some secrets that cannot be anything else.
    pub(super) fn of_random_words(secrets: &[&str]) -> Self {
        let mut pieces = Self::default();
        for secret in secrets {
            pieces.add_random_words(secret);
        }
        pieces
    }

    /// Hides a secret and its parts.
    pub(super) fn add_secret(&mut self, value: &str) {
        self.add_words(value);
        self.add_value(value, is_unique(value));
    }

    /// Hides a value where it appears in full. With `even_if_public`, there is no exemption.
    pub(super) fn add_value(&mut self, value: &str, even_if_public: bool) {
        // JSON doubles backslashes, which changes where the words begin.
        for form in [value, &value.replace('\\', r"\\")] {
            let start = form.char_indices().nth(MAX_VALUE_LENGTH).map_or(form, |it| &form[..it.0]);
            let joined = Words::new(start).joined.trim_end().to_owned();
            if joined.len() >= MIN_VALUE && (even_if_public || self.values.len() < MAX_VALUES) {
                self.finder.take_if(|_| !self.values.contains_key(&joined));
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
        let mut random =
            all.filter(|it| it.len() >= MIN_VALUE && is_odd(it) || is_unmistakable(it)).peekable();
        // Once a word has stars, no later filter recognizes the rest of the secret.
        if random.peek().is_some() {
            self.add_value(secret, false);
        }
        random.for_each(|it| self.add_words(it));
    }

    /// Exempts the words of `text`, which the readers of the output can see anyway.
    pub(super) fn add_public(&mut self, text: &str) {
        self.public.pending.push(text.to_owned());
    }

    /// Returns the text with everything confidential replaced by stars.
    pub(super) fn apply<'t>(&mut self, text: &'t str) -> Cow<'t, str> {
        if self.words.is_empty() && self.values.is_empty() {
            return Cow::Borrowed(text);
        }
        let words = Words::new(text);
        let mut hidden: Vec<bool> = words.iter().map(|it| self.hides(it)).collect();
        if self.finder.is_none() && !self.values.is_empty() {
            self.finder = searcher(self.values.keys(), Matching::All);
        }
        for found in self.finder.iter().flat_map(|it| it.find_overlapping_iter(&words.joined)) {
            let value = &words.joined[found.range()];
            if self.values.get(value) == Some(&true) || !self.public.has_phrase(value) {
                hidden[words.overlapping(found.range())].fill(true);
            }
        }
        let ranges = words.places.into_iter().zip(hidden).filter(|(_, is_hidden)| *is_hidden);
        starred(text, ranges.map(|((_, range), _)| range).filter(|it| !is_json_number(text, it)))
    }

    fn hides(&mut self, word: &str) -> bool {
        let is_match = self.words.contains(&hash(word.as_bytes()))
            || word.as_bytes().windows(FRAGMENT).any(|it| self.fragments.contains(&hash(it)));
        is_match && !self.public.has_word(word)
    }
}

/// Returns whether a value is too long or too random to be a name or a word.
pub(super) fn is_unique(value: &str) -> bool {
    value.len() >= MIN_UNIQUE || (value.len() >= FRAGMENT && is_odd(value))
}

/// The stack files and the program's own vocabulary. It is indexed only when output matches something
/// confidential, which is rare.
#[derive(Clone, Debug, Default)]
struct Public {
    vocabulary: Option<Vocabulary>,
    pending: Vec<String>,
    /// The indexed strings as joined words.
    joined: String,
    words: FxHashSet<u64>,
    /// Cached results of `has_phrase`.
    phrases: BTreeMap<String, bool>,
}

impl Public {
    fn has_word(&mut self, word: &str) -> bool {
        self.index();
        self.words.contains(&hash(word.as_bytes()))
    }

    fn has_phrase(&mut self, phrase: &str) -> bool {
        self.index();
        *self.phrases.entry(phrase.to_owned()).or_insert_with(|| self.joined.contains(phrase))
    }

    fn index(&mut self) {
        if let Some(vocabulary) = self.vocabulary.take() {
            self.pending.extend(
                SCHEMAS.into_iter().chain([MARKUP, vocabulary.as_str()]).map(str::to_owned),
            );
        }
        for text in self.pending.drain(..) {
            self.phrases.clear();
            each_word(&text, |word| {
                self.words.insert(hash(word.as_bytes()));
                self.joined.push_str(word);
                self.joined.push(' ');
            });
        }
    }
}

fn each_word(text: &str, mut visit: impl FnMut(&str)) {
    let mut word = String::new();
    for range in words::ranges(text) {
        word.clear();
        words::push_lowercase(&mut word, &text[range]);
        visit(&word);
    }
}

fn hash(bytes: &[u8]) -> u64 {
    FxBuildHasher.hash_one(bytes)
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

/// Replaces sorted words with stars, and also a single punctuation mark between two of them.
fn starred(text: &str, words: impl Iterator<Item = Range<usize>>) -> Cow<'_, str> {
    let (mut out, mut done) = (String::new(), 0);
    for word in words {
        let gap = &text[done..word.start];
        let is_joint = done > 0 && gap.len() == 1 && "-_.+/@!#$~^?".contains(gap);
        out.push_str(if is_joint { "*" } else { gap });
        done = word.end;
        out.extend(text[word].chars().map(|_| '*'));
    }
    if done == 0 { Cow::Borrowed(text) } else { Cow::Owned(out + &text[done..]) }
}
