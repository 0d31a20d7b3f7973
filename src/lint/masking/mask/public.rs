//! The text that no mask hides: the names of objects, the files of a stack, and the program's own words.
//!
//! With the password `postgres`, stars in place of the image would make a report useless, and reveal the password.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::{Arc, Mutex, OnceLock, PoisonError, Weak};

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::source::Source;
use swarm_plan_core::stack::public_names::is_like_name;

use crate::masking::mask::Vocabulary;
use crate::masking::mask::words::{self, each_word, hash};

/// After this many different searches, further text counts as secret. That bounds the time for large files.
const MAX_SEARCHES: usize = 10_000;

/// The most bytes on each side of a match that belong to its name or its quotation.
const MAX_CONTEXT: usize = 128;

/// The schemas whose field names and values must survive in JSON. Only the command-line program has any.
static SCHEMAS: OnceLock<&[&str]> = OnceLock::new();

/// The markup of the other formats.
const MARKUP: &str = "true false null notice title endLine endColumn details summary testsuites \
    testsuite testcase classname failure failures skipped checkstyle encoding fingerprint \
    blocker critical major minor begin location locations lines positions runs tool driver results \
    region properties markdown doctype html head meta body style script class table thead tbody span \
    const function return document";

/// The names of the objects of all loaded stacks. Only the command-line program has any.
static NAMES: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());

/// Makes the words of the output's `schemas` public. They are indexed at the first match.
pub(super) fn add_schemas(schemas: &'static [&'static str]) {
    SCHEMAS.get_or_init(|| schemas);
}

/// Makes the names of objects public for all masks.
pub(super) fn add_names(names: Vec<String>) {
    NAMES.lock().unwrap_or_else(PoisonError::into_inner).extend(names);
}

/// Whose words a text has. That decides about a password which is also a word of the program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TextKind {
    /// A value from a stack, which has none of our words.
    Value,
    /// One of our sentences, which can quote values.
    Message,
    /// Finished output, whose values and messages were masked before.
    Report,
}

/// The part of a secret that was found in a text.
#[derive(Clone, Copy, Debug)]
pub(super) enum MatchedSecretPart<'a> {
    /// One lowercase word.
    Word(&'a str),
    /// Lowercase words with one space between them.
    Phrase(&'a str),
    /// Text with its punctuation.
    Literal(&'a str),
    /// A value that is too long or too random to be in a file or a sentence by chance.
    Unique,
}

/// Decides which matches stay readable.
#[derive(Debug)]
pub(super) struct PublicText {
    vocabulary: Vocabulary,
    /// The texts that are not in `files` yet. They are indexed at the first match, which is rare.
    pending: Vec<Arc<Source>>,
    /// The sources that were added, by their addresses. All stacks of a swarm share the one that describes it.
    added: FxHashMap<usize, Weak<Source>>,
    files: Index,
}

impl PublicText {
    pub(super) fn new(vocabulary: Vocabulary) -> Self {
        Self {
            vocabulary,
            pending: Vec::new(),
            added: FxHashMap::default(),
            files: Index::default(),
        }
    }

    /// Exempts `text`, which the readers of the output can see anyway.
    pub(super) fn add(&mut self, text: &str) {
        self.pending.push(Arc::new(Source::new("", text)));
    }

    /// Like [`Self::add`], for the text of a `source`.
    pub(super) fn add_source(&mut self, source: &Arc<Source>) {
        // The weak pointer keeps the address from being used again.
        if self.added.insert(Arc::as_ptr(source).addr(), Arc::downgrade(source)).is_none() {
            self.pending.push(Arc::clone(source));
        }
    }

    /// Whether the part of a secret that was `found` in this `range` of `text` can stay readable, because readers know
    /// that text anyway. With the password `postgres`, stars in place of the image would only give the password away.
    ///
    /// That holds for the names of objects. Unless the match is `Unique`, it also holds for the public text of the
    /// stack's files, and for the program's own words where it can have written them.
    pub(super) fn has(
        &mut self,
        found: MatchedSecretPart,
        text: &str,
        range: &Range<usize>,
        kind: TextKind,
    ) -> bool {
        if is_in_name(text, range, kind) {
            return true;
        }
        // Such a value is too long or too random to be in a file or a sentence by chance.
        if matches!(found, MatchedSecretPart::Unique) {
            return false;
        }

        // Matches are rare, so the files are only indexed when one needs them.
        for pending in self.pending.drain(..) {
            self.files.add(&pending.text);
        }
        self.files.has(found) || (self.can_be_ours(text, range, kind) && self.is_own_word(found))
    }

    /// Whether the program itself can have written these bytes of `text`.
    fn can_be_ours(&self, text: &str, range: &Range<usize>, kind: TextKind) -> bool {
        let before = &text[..range.start];
        let after = &text[range.end..];
        match kind {
            TextKind::Report => true,
            // The pages have examples of passwords.
            _ if text[range.clone()].contains(|it: char| it.is_ascii_digit()) => false,
            // As with `secret` in `/run/secrets`.
            TextKind::Value => {
                before.ends_with(char::is_alphabetic) || after.starts_with(char::is_alphabetic)
            }
            TextKind::Message => !stands_as_value(before, after) || self.is_own_code(text, range),
        }
    }

    /// Whether a match is a part of some code that the pages have too, such as `mode: global`.
    fn is_own_code(&self, text: &str, range: &Range<usize>) -> bool {
        let code = extended(text, range, |it| it.is_ascii() && it != b'`');
        let is_quoted = text[..code.start].ends_with('`') && text[code.end..].starts_with('`');
        is_quoted && code != *range && self.vocabulary.contains(&text[code.start - 1..=code.end])
    }

    fn is_own_word(&self, found: MatchedSecretPart) -> bool {
        static OWN_WORDS: OnceLock<Mutex<Index>> = OnceLock::new();

        let index = OWN_WORDS.get_or_init(|| {
            let mut index = Index::default();
            let schemas = SCHEMAS.get().copied().unwrap_or_default();
            for text in schemas.iter().copied().chain([MARKUP, self.vocabulary.as_str()]) {
                index.add(text);
            }
            Mutex::new(index)
        });
        index.lock().unwrap_or_else(PoisonError::into_inner).has(found)
    }
}

/// Whether the match of a secret in this `range` of `text` is a part of the name of an object, such as `db` in the
/// service `shop_db`. Those names are public, unless they look like a generated password.
fn is_in_name(text: &str, range: &Range<usize>, kind: TextKind) -> bool {
    // Widen the match over all characters that a name can have.
    let around = extended(text, range, |it| it.is_ascii_alphanumeric() || b"_-.".contains(&it));
    // In colored output such as `ESC[1mshop_db`, that includes the `1m`. Start at the first word after the color code.
    let start = match text[..around.start].strip_suffix("\x1b[") {
        Some(before) => words::ranges(&text[before.len()..range.end])
            .next()
            .map_or(range.start, |word| before.len() + word.start),
        None => around.start,
    };

    let names = NAMES.lock().unwrap_or_else(PoisonError::into_inner);
    // The name can end at a dot, as in the task `shop_db.1`.
    let dots = text[range.end..around.end].match_indices('.').map(|(at, _)| range.end + at);
    // In our own sentences, but not in a user's value, it can also end at an underscore: a help can propose the secret
    // `shop_db_password`. The match can include that underscore.
    let last_byte = range.end.saturating_sub(1).max(start);
    let underscores = (last_byte..around.end)
        .filter(|at| kind != TextKind::Value && text.as_bytes()[*at] == b'_');
    let mut candidates = dots.chain(underscores).chain([around.end]).map(|end| &text[start..end]);
    candidates.any(|it| names.contains(it) && is_like_name(it))
}

/// Extends a range by the bytes on both sides that are `accepted`, which must be ASCII.
fn extended(text: &str, range: &Range<usize>, accepted: fn(u8) -> bool) -> Range<usize> {
    let before = text[..range.start].bytes().rev().take(MAX_CONTEXT).take_while(|it| accepted(*it));
    let after = text[range.end..].bytes().take(MAX_CONTEXT).take_while(|it| accepted(*it));
    range.start - before.count()..range.end + after.count()
}

/// Whether the word between two texts is quoted or assigned, and so is no part of a sentence or a name.
fn stands_as_value(before: &str, after: &str) -> bool {
    const QUOTES: [char; 3] = ['`', '"', '\''];

    let ends_value = after.is_empty() || after.starts_with(QUOTES) || after.starts_with('\n');
    if before.is_empty() || before.ends_with(QUOTES) || before.ends_with(": ") {
        return ends_value;
    }

    let previous_word = before.strip_suffix(' ').and_then(|it| it.rsplit([' ', '`']).next());
    let follows_option = previous_word.is_some_and(|it| it.starts_with('-'));
    let ends_word = ends_value || after.starts_with([' ', '@', ',', ';', '&', '\\']);
    ends_word && (follows_option || before.ends_with(['=', ':']))
}

/// Public text, prepared for each kind of [`MatchedSecretPart`].
#[derive(Debug, Default)]
struct Index {
    /// The hashes of the indexed texts, so that a file that is the same in many commits is indexed only once.
    texts: FxHashSet<u64>,
    words: FxHashSet<u64>,
    /// The lowercase words, each followed by one space.
    joined: SearchedText,
    lowercase: SearchedText,
}

impl Index {
    fn add(&mut self, text: &str) {
        if !self.texts.insert(hash(text.as_bytes())) {
            return;
        }

        each_word(text, |word| {
            self.words.insert(hash(word.as_bytes()));
            self.joined.push(word, ' ');
        });
        self.lowercase.push(&text.to_ascii_lowercase(), '\n');
    }

    fn has(&mut self, found: MatchedSecretPart) -> bool {
        match found {
            MatchedSecretPart::Word(word) => self.words.contains(&hash(word.as_bytes())),
            MatchedSecretPart::Phrase(phrase) => self.joined.contains(phrase),
            MatchedSecretPart::Literal(text) => self.lowercase.contains(&text.to_ascii_lowercase()),
            MatchedSecretPart::Unique => false,
        }
    }
}

/// A text that remembers the results of its searches.
#[derive(Debug, Default)]
struct SearchedText {
    text: String,
    results: FxHashMap<String, bool>,
}

impl SearchedText {
    fn push(&mut self, text: &str, separator: char) {
        self.results.clear();
        self.text.push_str(text);
        self.text.push(separator);
    }

    fn contains(&mut self, part: &str) -> bool {
        if let Some(known) = self.results.get(part) {
            return *known;
        }
        if self.results.len() >= MAX_SEARCHES {
            return false;
        }

        let is_found = self.text.contains(part);
        self.results.insert(part.to_owned(), is_found);
        is_found
    }
}
