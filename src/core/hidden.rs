//! What no output may show: the secrets of a stack, and what may be one. More than what is found in
//! it, as a mistake in a text may hide what it is.

use std::collections::BTreeSet;
use std::ops::Range;

use aho_corasick::{AhoCorasick, MatchKind};

use crate::secret;
use crate::source::{SourceId, Sources, Span};
use crate::stack::environment::Environment;
use crate::stack::exposure::{self, Section};
use crate::stack::{Fact, Stack};
use crate::yaml::{Node, Value};

/// Texts that are to be starred out.
#[derive(Clone, Debug, Default)]
pub struct Hidden {
    /// Where the texts of the stack hold them: sorted, none over another.
    pub spans: Vec<Span>,
    /// Those that variables hold, whether the texts hold them or not.
    pub values: Vec<String>,
}

/// Shorter texts may stand in two places by chance, in bytes.
const SHORTEST: usize = 8;

/// Longer texts are not looked for elsewhere, in bytes.
const LONGEST: usize = 256;

/// So many texts are looked for elsewhere.
const MOST: usize = 10_000;

/// Looks for what to hide. [`Stack::exposures`] must have been found.
pub fn hidden(sources: &Sources, stack: &Stack, environment: &Environment) -> Hidden {
    Clues::of(stack, environment).hidden(sources)
}

/// What a stack tells of where to look for what to hide: enough for when it is gone.
#[doc(hidden)]
#[derive(Clone, Debug, Default)]
pub struct Clues {
    /// What is known to be a secret.
    spans: Vec<Span>,
    files: Vec<Suspect>,
    env_files: Vec<SourceId>,
    values: Vec<String>,
}

/// A file of a stack.
#[derive(Clone, Debug)]
struct Suspect {
    source: SourceId,
    /// Whether something is wrong with the stack: else each value was looked at for what it is.
    is_misread: bool,
    /// Whether there may be commands that could not be read.
    is_unread: bool,
}

impl Clues {
    /// [`Stack::exposures`] must have been found.
    pub fn of(stack: &Stack, environment: &Environment) -> Self {
        let mut spans: Vec<Span> = stack.exposures.iter().map(|it| it.span).collect();
        let misread =
            !stack.incomplete.is_empty() || stack.problems.iter().any(|it| !is_harmless(&it.fact));
        let unread = stack.problems.iter().any(|it| matches!(it.fact, Fact::Interpolation { .. }));
        let mut files = Vec::new();
        for file in &stack.files {
            let has_errors = !file.document.errors.is_empty();
            spans.extend(given(&file.document.root));
            files.push(Suspect {
                source: file.source,
                is_misread: misread || has_errors,
                is_unread: unread || has_errors,
            });
        }
        let (env_files, values) = (stack.env_files.clone(), environment.credentials().to_vec());
        Self { spans, files, env_files, values }
    }

    /// Looks for what to hide in the texts of the stack.
    pub fn hidden(&self, sources: &Sources) -> Hidden {
        let mut spans = self.spans.clone();
        let mut add = |source: SourceId, ranges: Vec<Range<usize>>| {
            spans.extend(ranges.into_iter().map(|it| Span::new(source, it.start, it.end)));
        };
        for file in &self.files {
            let text = &sources.get(file.source).text;
            add(file.source, secret::suspects(text));
            add(file.source, secret::shapes(text));
            if file.is_misread {
                add(file.source, given_in_lines(text));
                let leaks = exposure::in_file(file.source, text, Section::Config);
                add(file.source, leaks.iter().map(|it| it.span.range()).collect());
            }
            if file.is_unread {
                add(file.source, secret::in_commands(text));
            }
        }
        for &file in &self.env_files {
            add(file, secret::suspects(&sources.get(file).text));
        }
        spans.extend(elsewhere(sources, &spans, &self.values));
        Hidden { spans: joined(spans), values: self.values.clone() }
    }
}

/// Whether a key of a secret says something about it, and not what it holds.
fn describes(key: &str) -> bool {
    const KEYS: [&str; 8] = [
        "driver",
        "driver_opts",
        "environment",
        "external",
        "file",
        "labels",
        "name",
        "template_driver",
    ];
    KEYS.contains(&key) || key.starts_with("x-")
}

/// Values under `secrets` that do not describe a secret. They are most likely the secret itself.
fn given(root: &Node) -> Vec<Span> {
    let secrets = root.as_map().and_then(|it| it.get("secrets")?.as_map());
    let mut found = Vec::new();
    for entry in secrets.iter().flat_map(|it| &it.entries) {
        match &entry.node.value {
            Value::Null => {}
            Value::Map(map) => {
                let own =
                    map.entries.iter().filter(|it| !describes(&it.key.text) && !it.node.is_null());
                found.extend(own.map(|it| it.node.span()));
            }
            _ => found.push(entry.node.span()),
        }
    }
    found
}

/// The same by the lines of a text, in bytes, for what YAML reads otherwise than it is meant: `NAME=VALUE`,
/// `NAME:VALUE`, items of a list, and lines that are indented with no-break spaces.
fn given_in_lines(text: &str) -> Vec<Range<usize>> {
    if !text.contains("secrets:") {
        return Vec::new();
    }
    let (mut found, mut end, mut is_inside) = (Vec::new(), 0, false);
    // The indentation of a key that describes, while the lines are below it.
    let mut described = None;
    for line in text.split_inclusive(['\n', '\r']) {
        let start = end;
        end += line.len();
        if !is_inside && line.starts_with(' ') {
            continue;
        }
        let line = line.split(" #").next().unwrap_or_default().trim_end();
        let entry = line.trim_start_matches(|it: char| it.is_whitespace() || it == '-');
        if entry.is_empty() || entry.starts_with('#') {
            continue;
        }
        let depth = line[..line.len() - entry.len()].chars().count();
        if depth == 0 {
            (is_inside, described) = (entry.trim_start_matches('\u{feff}') == "secrets:", None);
        } else if is_inside
            && described.is_none_or(|it| depth <= it)
            && let Some((key, value)) = entry.split_once([':', '='])
        {
            described = describes(key.trim_matches(['"', '\'', ' ', '{'])).then_some(depth);
            let value = value.trim_start();
            // A password may begin like an alias or an anchor.
            let value = value.strip_prefix(['*', '&']).filter(|it| is_odd(it)).unwrap_or(value);
            if described.is_none() && !value.is_empty() && !value.starts_with(['{', '[', '*', '&'])
            {
                found.push(start + line.len() - value.len()..start + line.len());
            }
        }
    }
    found
}

/// Returns whether the file is still read as its author meant it, despite this problem.
fn is_harmless(kind: &Fact) -> bool {
    matches!(
        kind,
        Fact::DeprecatedKey { .. }
            | Fact::EnvFileMissing { .. }
            | Fact::ExternalMissing { .. }
            | Fact::FileSize { .. }
            | Fact::FileUnreadable { .. }
            | Fact::ImageMissing
            | Fact::Undefined { .. }
    )
}

/// Where else the same texts stand, as far as they cannot stand there by chance.
fn elsewhere(sources: &Sources, spans: &[Span], values: &[String]) -> Vec<Span> {
    let texts = spans.iter().filter_map(|it| sources.get(it.source).text.get(it.range()));
    let texts = texts.chain(values.iter().map(String::as_str));
    let odd = |it: &&str| (SHORTEST..=LONGEST).contains(&it.len()) && is_odd(it);
    let texts: BTreeSet<&str> = texts.filter(odd).take(MOST).collect();
    if texts.is_empty() {
        return Vec::new();
    }
    let mut builder = AhoCorasick::builder();
    let Ok(finder) = builder.match_kind(MatchKind::LeftmostLongest).build(&texts) else {
        return Vec::new();
    };
    let found = sources.all().flat_map(|(id, source)| {
        finder.find_iter(&source.text).map(move |it| Span::new(id, it.start(), it.end()))
    });
    found.collect()
}

/// Whether nobody would name something so: a word with small and large letters and digits.
pub fn is_odd(text: &str) -> bool {
    let has = |class: fn(&u8) -> bool| text.as_bytes().iter().any(class);
    has(u8::is_ascii_lowercase)
        && has(u8::is_ascii_uppercase)
        && has(u8::is_ascii_digit)
        && !text.contains(char::is_whitespace)
}

/// Sorted, and what touches made one.
fn joined(mut spans: Vec<Span>) -> Vec<Span> {
    spans.sort_unstable();
    spans.dedup_by(|next, last| {
        let overlap = next.source == last.source && next.start() <= last.end();
        if overlap {
            *last = Span::new(last.source, last.start(), last.end().max(next.end()));
        }
        overlap
    });
    spans
}
