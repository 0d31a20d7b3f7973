//! Finds the secrets of one stack where a message quotes them, even if they are short or ordinary words.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::{Arc, OnceLock};

use aho_corasick::AhoCorasick;
use rustc_hash::FxHashSet;
use swarm_plan_core::hidden::{Hidden, is_odd};
use swarm_plan_core::memo::{Matching, searcher};
use swarm_plan_core::secret;
use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_core::value::interpolation;
use swarm_plan_core::value::quote::quote;
use swarm_plan_core::yaml::{self, Value};

use crate::secrecy::mask::Vocabulary;

/// The minimum length of a masked secret. Shorter strings occur in ordinary sentences.
const SHORTEST: usize = 4;

/// The length of the prefix that is searched for, because a message can show a truncated value.
const BEGINNING: usize = 8;

/// With more secrets than this, all are masked without checking whether they also occur in public
/// text.
const MOST: usize = 10_000;

/// The length of the prefix that is searched for if the short prefix also occurs in public text.
const LONGEST: usize = 64;

/// The forms in which a message can quote some secrets. They do not depend on a stack.
pub(super) struct Forms {
    texts: BTreeSet<String>,
    /// The short and the long prefix of each, sorted.
    beginnings: Vec<String>,
}

impl Forms {
    pub(super) fn of(secrets: &[&str]) -> Self {
        let mut texts = BTreeSet::new();
        for secret in secrets {
            variants(secret, &mut texts);
        }

        let beginnings: BTreeSet<&str> = texts.iter().flat_map(|it| beginnings(it)).collect();
        let beginnings = beginnings.into_iter().map(str::to_owned).collect();
        Self { texts, beginnings }
    }
}

/// The secrets of a stack, and a searcher for their prefixes.
pub(super) struct Quotes {
    vocabulary: Vocabulary,
    forms: Arc<Forms>,
    finder: AhoCorasick,
}

impl Quotes {
    /// Returns `None` if the stack has no secrets.
    pub(super) fn of(
        forms: Arc<Forms>,
        sources: &Sources,
        hidden: &Hidden,
        vocabulary: Vocabulary,
    ) -> Option<Self> {
        // A string that is visible elsewhere in the files is not secret. It could be a service's name.
        let public = match forms.texts.len() {
            0 => return None,
            1..=MOST => public(sources, hidden, &forms.beginnings)?,
            _ => FxHashSet::default(),
        };

        let prefixes = forms
            .texts
            .iter()
            .filter_map(|text| beginnings(text).into_iter().find(|it| !public.contains(it)));
        let mut prefixes: Vec<&str> = prefixes.collect();
        prefixes.dedup();
        let finder = searcher(&prefixes, Matching::Longest)?;
        Some(Self { vocabulary, forms, finder })
    }

    /// Masks the secrets in `text`.
    pub(super) fn apply(&self, text: &str) -> String {
        let mut out = String::new();
        let mut done = 0;
        for found in self.finder.find_iter(text) {
            let range = found.range();
            if range.start < done
                || is_plain_word(text, &range)
                || is_own_word(text, &(range.start..self.end(text, &range)), self.vocabulary)
                || is_in_secrets_directory(text, &range)
            {
                continue;
            }
            let end = self.end(text, &range);
            out.push_str(&text[done..range.start]);
            out.extend(text[range.start..end].chars().map(|_| '*'));
            done = end;
        }
        out + &text[done..]
    }

    /// Returns the end of the secret whose prefix was `found`. If the secret is long or truncated,
    /// that is the end of the word.
    fn end(&self, text: &str, found: &Range<usize>) -> usize {
        let most = text.len().min(found.start + LONGEST);
        let is_known = |end: &usize| {
            text.get(found.start..*end).is_some_and(|it| self.forms.texts.contains(it))
        };
        let known = (found.end..=most).rev().find(is_known);
        known.unwrap_or_else(|| {
            let is_end = |c: char| c.is_whitespace() || matches!(c, '`' | '"' | '\'');
            text[found.end..].find(is_end).map_or(text.len(), |at| found.end + at)
        })
    }
}

/// Returns whether a match is a lowercase word between spaces, which is probably part of our own
/// sentence.
fn is_plain_word(text: &str, range: &Range<usize>) -> bool {
    text[range.clone()].bytes().all(is_plain)
        && text[..range.start].ends_with(' ')
        && text[range.end..].starts_with(' ')
}

/// Returns whether a secret is also one of our words, in a place where we use it ourselves: in a sentence,
/// in the name of a command, or in a key. Stars there would give it away.
fn is_own_word(text: &str, range: &Range<usize>, pages: Vocabulary) -> bool {
    static WORDS: OnceLock<FxHashSet<String>> = OnceLock::new();
    let is_letter = |c: char| c.is_ascii_alphabetic();
    if !text[range.clone()].chars().all(is_letter) {
        return false;
    }
    let before = text[..range.start].trim_end_matches(is_letter);
    let after = text[range.end..].trim_start_matches(is_letter);
    let words = WORDS.get_or_init(|| {
        pages.split(|c: char| !is_letter(c)).map(str::to_ascii_lowercase).collect()
    });
    if !words.contains(&text[before.len()..text.len() - after.len()].to_ascii_lowercase()) {
        return false;
    }
    let is_inside = |quote: char| before.matches(quote).count() % 2 == 1;
    if !is_inside('`') {
        let rest = after.trim_start_matches(['.', ',', ';', ':', ')']);
        return !is_inside('"')
            && (before.is_empty() || before.ends_with([' ', '(']))
            && (rest.is_empty() || rest.starts_with(' '));
    }
    let head = before.rsplit('`').next().unwrap_or_default();
    let code = text[before.len() - head.len()..].split('`').next().unwrap_or_default();
    let is_command_name = (code.starts_with("docker ") || code.starts_with("swarm-plan "))
        && head.matches(' ').count() < 3;
    // A user's value has the backticks to itself.
    is_command_name || !code.chars().all(is_letter) && pages.contains(&format!("`{code}`"))
}

/// Returns whether a match is inside `/run/secrets/`, which the help for secrets mentions.
fn is_in_secrets_directory(text: &str, range: &Range<usize>) -> bool {
    const FOLDER: &str = "/run/secrets/";
    let mut folders = text.match_indices(FOLDER);
    folders.any(|(at, _)| at <= range.start && range.end <= at + FOLDER.len())
}

/// Adds the forms in which a message can quote a secret: unquoted, escaped, by line and by word.
fn variants(text: &str, found: &mut BTreeSet<String>) {
    let mut values = vec![text.to_owned()];
    if text.starts_with(['"', '\'', '|', '>']) {
        let read = yaml::parse(SourceId::default(), text);
        if let Value::Text(value) = read.root.value {
            values.push(value);
        }
    }
    let interpolated = values.iter().filter(|it| it.contains('$'));
    values.extend(interpolated.flat_map(|it| interpolated_forms(it)).collect::<Vec<_>>());
    for value in values {
        for line in value.lines() {
            let is_syntax = |c: char| c.is_whitespace() || "\"'*&@%!".contains(c);
            let line = line.trim_matches(is_syntax);
            let quoted = quote(line);
            // A YAML tag or a command-line option can precede the value.
            let is_odd = |it: &&str| it.len() >= BEGINNING && !it.bytes().all(is_plain);
            let words = line.split_whitespace().filter(is_odd);
            for variant in words.chain([line, quoted.trim_matches('"')]) {
                if variant.len() >= SHORTEST {
                    found.insert(variant.to_owned());
                }
            }
        }
    }
}

/// Returns what Docker makes of a secret with `$`, and the pieces that a message can name, for example as
/// a variable. A real variable in the secret, and the scheme of a hash, are no pieces.
fn interpolated_forms(secret: &str) -> Vec<String> {
    let substitution = interpolation::substitute(secret, &|_| None);
    let stray: FxHashSet<usize> =
        secret::stray_variables(secret, 0..secret.len()).map(|it| it.start).collect();
    let real = substitution.uses.iter().filter(|it| !stray.contains(&it.range.start));
    let mut public: FxHashSet<&str> =
        real.map(|it| it.written.as_str()).filter(|it| !is_odd(it)).collect();
    let is_separator = |c: char| !c.is_alphanumeric() && c != '_';
    let hashes = secret::HASH_PREFIXES.iter().filter_map(|it| secret.find(it));
    public.extend(hashes.filter_map(|at| secret[at + 1..].split(is_separator).next()));
    let is_distinct = |it: &&str| it.len() >= BEGINNING || !it.bytes().all(is_plain);
    let pieces = secret.split(is_separator).filter(is_distinct).filter(|it| !public.contains(it));
    let mut forms: Vec<String> = pieces.map(str::to_owned).collect();
    forms.push(secret.replace("$$", "$"));
    forms.extend(substitution.result);
    forms
}

fn is_plain(byte: u8) -> bool {
    byte.is_ascii_lowercase()
}

fn beginnings(text: &str) -> [&str; 2] {
    [beginning(text, BEGINNING), beginning(text, LONGEST)]
}

fn beginning(text: &str, most: usize) -> &str {
    let end = (most..text.len()).find(|&at| text.is_char_boundary(at)).unwrap_or(text.len());
    &text[..end]
}

/// Returns the `texts` that also occur outside the hidden spans, ignoring case. For example,
/// `password` is not secret in a file that contains `DB_PASSWORD`.
fn public<'a>(
    sources: &Sources,
    hidden: &Hidden,
    texts: &'a [String],
) -> Option<FxHashSet<&'a str>> {
    let finder = searcher(texts, Matching::AllInAnyCase)?;
    let mut found = FxHashSet::default();
    for (id, source) in sources.all() {
        for occurrence in finder.find_overlapping_iter(&source.text) {
            let span = Span::new(id, occurrence.start(), occurrence.end());
            let at =
                hidden.spans.partition_point(|it| *it <= Span::new(id, span.start(), usize::MAX));
            let last = at.checked_sub(1).map(|at| hidden.spans[at]);
            let is_hidden = last.is_some_and(|it| {
                it.source == id && it.start() <= span.start() && span.end() <= it.end()
            });
            if !is_hidden {
                found.insert(texts[occurrence.pattern().as_usize()].as_str());
            }
        }
    }
    Some(found)
}
