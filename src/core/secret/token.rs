//! Tokens with a recognizable format. One search finds all keywords, and only the formats whose
//! keyword occurs are then matched with a regular expression.

use crate::secret::checksum;
use crate::secret::collector::{LeakCollector, RawLeak};
use crate::secret::leak::{LeakKind, LeakSeverity, SecretCertainty};
use crate::secret::prefilter::Prefilter;
use crate::secret::strength::entropy;
use crate::secret::written::{InterpolatedText, UNKNOWN};
use memchr::memmem::Finder;
use regex::bytes::{Regex, RegexBuilder};
use std::ops::Range;
use std::sync::OnceLock;

/// The maximum length of a private key, in bytes.
const LONGEST_KEY: usize = 1 << 14;

/// The names in the shapes of `tokens.tsv`, each with its regular expression.
const ENCODINGS: &[(&str, &str)] = &[
    ("<hex>", "[0-9a-f]"),
    ("<anyhex>", "[0-9a-fA-F]"),
    ("<base36>", "[0-9a-z]"),
    ("<BASE36>", "[0-9A-Z]"),
    ("<base62>", "[A-Za-z0-9]"),
    ("<base64>", "[A-Za-z0-9+/]"),
    ("<base64url>", "[A-Za-z0-9_-]"),
    ("<BASE32>", "[A-Z2-7]"),
    ("<BECH32>", "[02-9AC-HJ-NP-Z]"),
    ("<crypt64>", "[./A-Za-z0-9]"),
    ("<uuid>", "[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}"),
];

/// A token format: one row of `tokens.tsv`.
#[derive(Debug)]
pub(super) struct TokenFormat {
    pub provider: &'static str,
    pub kind: &'static str,
    /// `None` for tokens that are meant to be public.
    gravity: Option<LeakSeverity>,
    certainty: SecretCertainty,
    checksum: &'static str,
    /// The minimum length of a token, in bytes.
    least: usize,
    /// Keywords, separated by `|`.
    keywords: &'static str,
    /// Parts of variable names, separated by `|`. If there are any, `pattern` describes the whole
    /// value of such a variable.
    names: &'static str,
    pub pattern: &'static str,
    /// Whether a match can contain whitespace.
    has_blanks: bool,
    regex: OnceLock<Option<Regex>>,
}

impl TokenFormat {
    /// Parses a line of `tokens.tsv`, which describes one format of a provider's tokens. Returns `None` if a column is
    /// missing, or if `least`, the minimum length of a token in bytes, is no number.
    ///
    /// The fields are initialized in the order of the columns, so don't reorder them. A format without a `gravity`
    /// is harmless. The `regex` is compiled from `pattern` on first use.
    fn read(line: &'static str) -> Option<Self> {
        let mut columns = line.split('\t');
        let mut next = || columns.next();
        let mut shape = Self {
            provider: next()?,
            kind: next()?,
            gravity: match next()? {
                "error" => Some(LeakSeverity::Major),
                "warning" => Some(LeakSeverity::Minor),
                _ => None,
            },
            certainty: match next()? {
                "high" => SecretCertainty::High,
                "medium" => SecretCertainty::Medium,
                _ => SecretCertainty::Low,
            },
            checksum: next()?,
            least: next()?.parse().ok()?,
            keywords: next()?,
            names: next()?,
            pattern: next()?,
            has_blanks: false,
            regex: OnceLock::new(),
        };

        shape.has_blanks = shape.pattern.contains("\\s") || shape.pattern.contains(' ');
        Some(shape)
    }

    /// Returns the keywords. Every match contains one of them.
    pub(super) fn keywords(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.keywords.split('|').filter(|it| !it.is_empty())
    }

    /// Returns lowercase substrings, one of which the value's name must contain.
    pub(super) fn names(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.names.split('|').filter(|it| !it.is_empty())
    }

    /// Returns the pattern as a plain regular expression.
    pub(super) fn expression(&self) -> String {
        ENCODINGS.iter().fold(self.pattern.to_owned(), |it, (name, class)| it.replace(name, class))
    }

    /// Returns the compiled pattern. Its first group, if it has one, is the token.
    pub(super) fn regex(&self) -> Option<&Regex> {
        let compile = || RegexBuilder::new(&self.expression()).unicode(false).build().ok();
        self.regex.get_or_init(compile).as_ref()
    }

    /// Whether a keyword at offset `at` can be part of a match. A keyword that starts the token
    /// must be at the start of a word.
    fn may_begin(&self, text: &str, at: usize) -> bool {
        let before = text.as_bytes()[..at].last();
        if !before.is_some_and(u8::is_ascii_alphanumeric) {
            return true;
        }

        let border = self.pattern.strip_prefix("\\b");
        let border = border.or_else(|| self.pattern.split_once("])(").map(|(_, token)| token));
        let Some(token) = border else { return true };
        let token = token.trim_start_matches('(').replace('\\', "");
        !self.keywords().any(|it| token.starts_with(it) && text[at..].starts_with(it))
    }
}

/// All token formats, with indexes for finding their keywords.
#[derive(Debug)]
pub(super) struct Table {
    pub shapes: Vec<TokenFormat>,
    /// The keywords of formats without whitespace.
    in_words: Prefilter,
    /// Formats whose only keyword is a single character: that character and the format's index.
    signs: Vec<(u8, usize)>,
    /// The keywords of formats that can contain whitespace, each with the format's index.
    in_texts: Vec<(Finder<'static>, usize)>,
    /// The minimum length of any token without whitespace, in bytes.
    shortest: usize,
    /// The indexes of formats that apply only to values with certain names.
    named: Vec<usize>,
}

/// Returns the table, which is parsed on first use. Each pattern is compiled when first needed.
pub(super) fn table() -> &'static Table {
    static TABLE: OnceLock<Table> = OnceLock::new();
    TABLE.get_or_init(|| {
        let lines = include_str!("tokens.tsv").lines().filter(|it| !it.starts_with('#'));
        Table::new(lines.filter_map(TokenFormat::read).collect())
    })
}

impl Table {
    /// Indexes the token formats by their keywords, such as `ghp_`, so that a text without a format's keywords can skip
    /// its regular expression.
    fn new(shapes: Vec<TokenFormat>) -> Self {
        let mut in_texts = Vec::new();
        let mut signs = Vec::new();
        let mut in_words = Vec::new();
        for (index, shape) in shapes.iter().enumerate() {
            if shape.has_blanks {
                // Such a token can span several words, as a PEM header does, so the whole text is searched.
                in_texts.extend(shape.keywords().map(|word| (Finder::new(word), index)));
            } else if let [sign] = shape.keywords.as_bytes() {
                // A single character, such as the `.` of a Discord token, gets a search for that byte.
                signs.push((*sign, index));
            } else {
                in_words.extend(shape.keywords().map(|word| (word, index)));
            }
        }

        let in_words = Prefilter::new(in_words.into_iter());
        // `least` is the minimum length of a token. `candidates` skips the words that are shorter than all of these.
        let single_words = shapes.iter().filter(|it| !it.has_blanks);
        let shortest = single_words.map(|it| it.least).min().unwrap_or_default();
        // Some formats have no keyword, and count only under a name such as `AWS_SECRET_ACCESS_KEY`.
        let named = (0..shapes.len()).filter(|&index| !shapes[index].names.is_empty()).collect();
        Self { shapes, in_words, signs, in_texts, shortest, named }
    }

    /// Adds to `found` the index of each token format without whitespace that the `word` of `text` might match: the
    /// word has one of its keywords, such as `ghp_`, and at least the length of its shortest token.
    fn add_candidates_in_word(&self, text: &str, word: &Range<usize>, found: &mut Vec<usize>) {
        let mut add = |offset: usize, index: usize| {
            let shape = &self.shapes[index];
            let fits = word.len() >= shape.least && !found.contains(&index);
            // Many prefixes don't count right after a letter or digit, as in `xghp_`.
            if fits && shape.may_begin(text, word.start + offset) {
                found.push(index);
            }
        };

        let bytes = &text.as_bytes()[word.clone()];
        // `signs` has the keywords of a single character, and `in_words` the others.
        for &(sign, index) in &self.signs {
            if bytes.len() >= self.shapes[index].least
                && let Some(offset) = memchr::memchr(sign, bytes)
            {
                add(offset, index);
            }
        }
        self.in_words.each(&text[word.clone()], add);
    }

    /// Returns the sorted indexes of the token formats that `text` might match, judging by their lengths and their
    /// keywords, such as `ghp_`. Formats that need a name are left to [`find_named`].
    pub(super) fn candidates(&self, text: &str) -> Vec<usize> {
        let mut found: Vec<usize> = Vec::new();
        for word in long_words(text, self.shortest) {
            self.add_candidates_in_word(text, &word, &mut found);
        }

        // Formats with whitespace, such as a PEM header, can span several words.
        for (keyword, index) in &self.in_texts {
            let shape = &self.shapes[*index];
            let is_too_short = text.len() < shape.least;
            if is_too_short || found.contains(index) {
                continue;
            }
            if keyword.find_iter(text.as_bytes()).any(|at| shape.may_begin(text, at)) {
                found.push(*index);
            }
        }

        found.sort_unstable();
        found
    }
}

/// Returns the byte ranges of words with at least `least` bytes. `least` must not be zero.
fn long_words(text: &str, least: usize) -> impl Iterator<Item = Range<usize>> {
    let bytes = text.as_bytes();
    let mut start = 0;
    std::iter::from_fn(move || {
        loop {
            let beginning = bytes.get(start..start + least)?;
            // Searching backwards skips short words without reading most of their bytes.
            if let Some(blank) = beginning.iter().rposition(u8::is_ascii_whitespace) {
                start += blank + 1;
                continue;
            }
            let rest = &bytes[start + least..];
            let length = rest.iter().position(u8::is_ascii_whitespace).unwrap_or(rest.len());
            let word = start..start + least + length;
            start = word.end;
            return Some(word);
        }
    })
}

/// Finds tokens anywhere in the text.
pub(super) fn find(written: &InterpolatedText, found: &mut LeakCollector) {
    let text: &str = &written.text;
    let table = table();
    for at in table.candidates(text) {
        let shape = &table.shapes[at];
        let Some(regex) = shape.regex() else { continue };
        for captures in regex.captures_iter(text.as_bytes()) {
            let Some(it) = captures.get(1).or_else(|| captures.get(0)) else { continue };
            if let Some(token) = text.get(it.range()) {
                report(shape, token, it.range(), None, written, found);
            }
        }
    }
}

/// Finds password hashes in a text before interpolation. That would take parts of a hash such as `$apr1$…` for
/// variables, but the file still exposes it.
pub(super) fn find_hashes(raw: &str, found: &mut LeakCollector) {
    let written = InterpolatedText::verbatim(raw);
    let table = table();
    for at in table.candidates(raw) {
        let shape = &table.shapes[at];
        // In the table of token formats, all password hashes have this provider.
        if shape.provider != "hash" {
            continue;
        }

        let Some(regex) = shape.regex() else { continue };
        for it in regex.find_iter(raw.as_bytes()) {
            if let Some(token) = raw.get(it.range()) {
                report(shape, token, it.range(), None, &written, found);
            }
        }
    }
}

/// Reports the value at `range` if it has a token format that counts only under certain names. For example, 40
/// characters of base64 are an AWS key only under a `name` such as `AWS_SECRET_ACCESS_KEY`.
pub(super) fn find_named(
    name: &str,
    range: &Range<usize>,
    written: &InterpolatedText,
    found: &mut LeakCollector,
) {
    let Some(value) = written.text.get(range.clone()) else { return };
    let table = table();
    let named = table.named.iter().map(|it| &table.shapes[*it]);

    // The formats spell names like `aws_secret`. `name` is converted only once a value is long enough for one.
    let mut lower = None;
    for shape in named.filter(|it| value.len() >= it.least) {
        let lower = lower.get_or_insert_with(|| name.to_ascii_lowercase().replace(['.', '-'], "_"));
        if !shape.names().any(|it| lower.contains(it)) {
            continue;
        }
        if shape.regex().is_some_and(|it| it.is_match(value.as_bytes())) {
            report(shape, value, range.clone(), Some(name), written, found);
        }
    }
}

/// Reports a `token` at `range` that matches the format `shape`. A format without a gravity is harmless, so
/// its range is reserved instead, which keeps later detectors from reporting it.
fn report(
    shape: &TokenFormat,
    token: &str,
    range: Range<usize>,
    name: Option<&str>,
    written: &InterpolatedText,
    found: &mut LeakCollector,
) {
    let Some(gravity) = shape.gravity else { return found.allow(written, &range) };
    // A part of the token comes from a variable, so the file doesn't give it away.
    if token.contains(UNKNOWN) {
        return;
    }

    let certainty = match checksum::agrees(shape.checksum, token) {
        // Providers change their formats, so a wrong checksum only lowers the certainty.
        Some(false) => shape.certainty.lowered(),
        _ => shape.certainty,
    };

    let provider = shape.provider;
    let kind = shape.kind;
    // The pattern of a PEM key matches only its `BEGIN` line. Extend the range to the body, and drop a header that is
    // only a search pattern or a template.
    let (range, gravity) = if kind == "private-key-pem" {
        let Some(key) = pem_key(&written.text, range) else { return };
        key
    } else {
        (range, gravity)
    };

    // In `tokens.tsv`, password hashes and PEM or PuTTY keys have made-up providers. A PEM key can also be in base64.
    let is_key = kind.starts_with("private-key-pem") || kind == "putty-key";
    let kind = match provider {
        "hash" => LeakKind::Hash { scheme: kind },
        "generic" if is_key => LeakKind::PrivateKey,
        _ => LeakKind::Token { provider, kind },
    };
    let name = name.map(ToOwned::to_owned);
    found.add(written, RawLeak { range, kind, name, gravity, certainty });
}

/// Returns the range and gravity of the private key with the given PEM header, or `None` if the
/// header belongs to a search pattern or a template.
fn pem_key(text: &str, header: Range<usize>) -> Option<(Range<usize>, LeakSeverity)> {
    /// How many characters after a header without an `END` line are searched for key data.
    const NEARBY_LENGTH: usize = 200;

    let key = to_end_of_key(text, header.clone());
    let lacks_end_line = key == header;
    if lacks_end_line {
        // The body may be in another string, such as the next comment line, so only a header that
        // is quoted on its own and not followed by key data is dismissed.
        let rest = &text[header.end..];
        let nearby =
            &rest[..rest.char_indices().nth(NEARBY_LENGTH).map_or(rest.len(), |(at, _)| at)];
        let is_pattern = rest.starts_with(['"', '\'']) && !has_key_data(nearby);
        return (!is_pattern).then_some((key, LeakSeverity::Major));
    }

    let body = &text[header.end..key.end];
    if has_key_data(body) {
        Some((key, LeakSeverity::Major))
    } else {
        // A variable, which `UNKNOWN` replaces, or a template can supply the key. Any other body, such as `...`, counts
        // as a placeholder.
        let is_template = body.contains(UNKNOWN) || body.contains("{{");
        (!is_template).then_some((key, LeakSeverity::Placeholder))
    }
}

/// Whether the text has a line of base64 that can be part of a key, unlike `...` or filler words.
fn has_key_data(text: &str) -> bool {
    let mut runs = text.split(|it: char| !it.is_ascii_alphanumeric() && !matches!(it, '+' | '/'));
    runs.any(|run| run.len() >= 32 && run.contains(char::is_uppercase) && entropy(run) >= 3.0)
}

/// Extends the range of a PEM header through the key's `-----END …-----` line.
fn to_end_of_key(text: &str, range: Range<usize>) -> Range<usize> {
    let rest = &text[range.end..text.floor_char_boundary(range.end + LONGEST_KEY)];
    let last = rest.find("-----END").map(|at| {
        let line = &rest[at + 8..];
        at + 8 + line.find("-----").map_or(0, |it| it + 5)
    });
    range.start..last.map_or(range.end, |it| range.end + it)
}
