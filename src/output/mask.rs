//! Masks secrets in the messages of findings, which can quote values from the files.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::LazyLock;

use aho_corasick::{AhoCorasick, MatchKind};
use rustc_hash::FxHashSet;
use swarm_plan_core::hidden::{Hidden, is_odd};
use swarm_plan_core::secret;
use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_core::value::interpolation;
use swarm_plan_core::value::quote::quote;
use swarm_plan_core::yaml::{self, Value};

use crate::output::Checked;
use crate::rules;
use crate::rules::framework::diagnostic::Diagnostic;
use crate::rules::framework::suppression::Silenced;
use crate::secrecy::redact;

/// The minimum length of a masked secret. Shorter strings occur in ordinary sentences.
const SHORTEST: usize = 4;

/// The length of the prefix that is searched for, because a message can show a truncated value.
const BEGINNING: usize = 8;

/// With more secrets than this, all are masked without checking whether they also occur in public
/// text.
const MOST: usize = 10_000;

/// The length of the prefix that is searched for if the short prefix also occurs in public text.
const LONGEST: usize = 64;

/// The findings of a stack with its secrets masked.
pub(super) struct Masked {
    pub diagnostics: Vec<Diagnostic>,
    pub silenced: Vec<Silenced>,
    pub unshown: Vec<Diagnostic>,
}

/// Returns masked copies of a stack's findings, or `None` if there is nothing to mask.
pub(super) fn findings(stack: &Checked) -> Option<Masked> {
    if stack.diagnostics.is_empty() && stack.silenced.is_empty() {
        return None;
    }
    let mask = Mask::of(stack)?;
    let mut masked = Masked {
        diagnostics: stack.diagnostics.to_vec(),
        silenced: stack.silenced.to_vec(),
        unshown: stack.unshown.to_vec(),
    };
    let silenced = masked.silenced.iter_mut().map(|it| &mut it.diagnostic);
    for finding in masked.diagnostics.iter_mut().chain(silenced).chain(&mut masked.unshown) {
        mask.diagnostic(finding);
    }
    Some(masked)
}

/// Masks the secrets of a stack in a message, such as Docker's error.
pub fn masked(stack: &Checked, text: &str) -> String {
    let mut text = text.to_owned();
    if let Some(mask) = Mask::of(stack) {
        mask.text(&mut text);
    }
    text
}

/// Finds what to mask in the `text` of a settings file, which is the first of its sources.
pub(crate) fn hidden_in_settings(text: &str) -> Hidden {
    // The ids of some rules sound like the name of a secret.
    let is_level = |value: &Range<usize>| {
        let before = text[..value.start].trim_end_matches([' ', '=', '"', '\'']);
        let key = before.rsplit(|c: char| !c.is_ascii_lowercase() && c != '-').next();
        key.is_some_and(|it| rules::find(it).is_some())
    };
    let mut ranges = secret::suspects(text);
    ranges.retain(|it| !is_level(it));
    ranges.extend(secret::shapes(text));
    let spans = ranges.iter().map(|it| Span::new(SourceId::default(), it.start, it.end));
    Hidden { spans: swarm_plan_core::hidden::merge_spans(spans.collect()), values: Vec::new() }
}

/// Like [`masked`], but for many values. Also hides the values of env files outside the repository, which
/// can be too short or too common for [`redact`] to recognize.
pub(in crate::output) fn veil<'a>(stack: &'a Checked) -> Box<dyn Fn(&str) -> String + 'a> {
    let mask = Mask::of(stack);
    let texts = stack.sources.all().map(|(_, source)| source.text.as_str());
    let outside: FxHashSet<&str> =
        texts.filter(|it| redact::is_outside(it)).flat_map(redact::assigned_values).collect();
    Box::new(move |text| {
        if outside.contains(text) {
            redact::note_hidden();
            return "*".repeat(text.chars().count());
        }
        let mut text = text.to_owned();
        if let Some(mask) = &mask {
            mask.text(&mut text);
        }
        text
    })
}

/// The secrets of a stack, and a searcher for their prefixes.
struct Mask {
    texts: FxHashSet<String>,
    finder: AhoCorasick,
}

impl Mask {
    /// Returns `None` if the stack has no secrets.
    fn of(stack: &Checked) -> Option<Self> {
        let mut texts = BTreeSet::new();
        for value in &stack.hidden.values {
            variants(value, &mut texts);
        }
        for span in &stack.hidden.spans {
            let source = stack.sources.get(span.source);
            variants(source.text.get(span.range()).unwrap_or_default(), &mut texts);
        }
        if texts.is_empty() {
            return None;
        }
        let beginnings = |most: usize| texts.iter().map(move |it| beginning(it, most));
        let wanted: BTreeSet<&str> = if texts.len() > MOST {
            beginnings(BEGINNING).collect()
        } else {
            let all: BTreeSet<&str> = beginnings(BEGINNING).chain(beginnings(LONGEST)).collect();
            let all: Vec<&str> = all.into_iter().collect();
            // A string that is visible elsewhere in the files is not secret. It could be a
            // service's name.
            let public = public(stack, &all)?;
            let shown = |it: &str| public.contains(it);
            let wanted = texts.iter().filter_map(|it| {
                let ways = [beginning(it, BEGINNING), beginning(it, LONGEST)];
                ways.into_iter().find(|it| !shown(it))
            });
            wanted.collect()
        };
        let finder =
            AhoCorasick::builder().match_kind(MatchKind::LeftmostLongest).build(wanted).ok()?;
        Some(Self { texts: texts.into_iter().collect(), finder })
    }

    fn diagnostic(&self, finding: &mut Diagnostic) {
        if let Some(service) = &mut finding.service {
            self.text(service);
        }
        for text in finding.texts_mut() {
            self.text(text);
        }
        // Drop a fix that contains a secret: applying a masked edit would destroy the value.
        let shows = |fix: &crate::rules::framework::diagnostic::Fix| {
            let edits = fix.edits.iter().map(|it| it.replacement.clone());
            edits.chain([fix.title().to_string()]).any(|mut it| self.text(&mut it))
        };
        if finding.fix.as_ref().is_some_and(shows) {
            finding.fix = None;
        }
    }

    /// Masks the secrets in `text`, and returns whether there were any.
    fn text(&self, text: &mut String) -> bool {
        let mut out = String::new();
        let mut done = 0;
        for found in self.finder.find_iter(text.as_str()) {
            let range = found.range();
            if range.start < done
                || is_plain_word(text, &range)
                || is_own_word(text, &(range.start..self.end(text, &range)))
                || is_in_secrets_directory(text, &range)
            {
                continue;
            }
            let end = self.end(text, &range);
            out.push_str(&text[done..range.start]);
            out.extend(text[range.start..end].chars().map(|_| '*'));
            done = end;
        }
        if done == 0 {
            return false;
        }
        out.push_str(&text[done..]);
        *text = out;
        true
    }

    /// Returns the end of the secret whose prefix was `found`. If the secret is long or truncated,
    /// that is the end of the word.
    fn end(&self, text: &str, found: &Range<usize>) -> usize {
        let most = text.len().min(found.start + LONGEST);
        let is_known =
            |end: &usize| text.get(found.start..*end).is_some_and(|it| self.texts.contains(it));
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

/// The pages of all rules, and their words in lowercase.
static VOCABULARY: LazyLock<(String, FxHashSet<String>)> = LazyLock::new(|| {
    let pages: String = rules::ALL.iter().map(|it| it.documentation() + "\n").collect();
    let words = pages.split(|c: char| !c.is_ascii_alphabetic()).map(str::to_ascii_lowercase);
    let words = words.collect();
    (pages, words)
});

/// Returns whether a secret is also one of our words, in a place where we use it ourselves: in a sentence,
/// in the name of a command, or in a key. Stars there would give it away.
fn is_own_word(text: &str, range: &Range<usize>) -> bool {
    let is_letter = |c: char| c.is_ascii_alphabetic();
    if !text[range.clone()].chars().all(is_letter) {
        return false;
    }
    let before = text[..range.start].trim_end_matches(is_letter);
    let after = text[range.end..].trim_start_matches(is_letter);
    let (pages, words) = &*VOCABULARY;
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

fn beginning(text: &str, most: usize) -> &str {
    let end = (most..text.len()).find(|&at| text.is_char_boundary(at)).unwrap_or(text.len());
    &text[..end]
}

/// Returns the `texts` that also occur outside the hidden spans, ignoring case. For example,
/// `password` is not secret in a file that contains `DB_PASSWORD`.
fn public<'a>(stack: &Checked, texts: &[&'a str]) -> Option<FxHashSet<&'a str>> {
    let finder = AhoCorasick::builder().ascii_case_insensitive(true).build(texts).ok()?;
    let mut found = FxHashSet::default();
    for (id, source) in stack.sources.all() {
        for occurrence in finder.find_overlapping_iter(&source.text) {
            let span = Span::new(id, occurrence.start(), occurrence.end());
            let at = stack
                .hidden
                .spans
                .partition_point(|it| *it <= Span::new(id, span.start(), usize::MAX));
            let last = at.checked_sub(1).map(|at| stack.hidden.spans[at]);
            let is_hidden = last.is_some_and(|it| {
                it.source == id && it.start() <= span.start() && span.end() <= it.end()
            });
            if !is_hidden {
                found.insert(texts[occurrence.pattern().as_usize()]);
            }
        }
    }
    Some(found)
}
