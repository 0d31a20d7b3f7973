//! Finds the parts of a stack's files that no output may show.
//!
//! This hides more than the secrets that were detected, because a mistake in a file can keep a
//! secret from being recognized.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::ops::Range;
use std::sync::{Arc, OnceLock};

use crate::memo::{Memo, MultiSearchMode, searcher};
use crate::private::{PrivateText, has_common_piece, ignored_file};
use crate::secret::repeated::is_repetition;
use crate::secret::{self, Context};
use crate::source::{SourceId, Sources, Span};
use crate::stack::environment::Environment;
use crate::stack::exposure::{self, Section};
use crate::stack::model::Text;
use crate::stack::public_names::NamingVariables;
use crate::stack::running_text::RunningTexts;
use crate::stack::{Service, Stack, StackProblemDetails};
use crate::yaml::{Document, Node, Value};

pub use crate::secret::unmistakable::is_unmistakable;
pub use crate::secret::unmistakable::looks_like_password;

/// The locations and values to mask in output.
#[derive(Clone, Debug, Default)]
pub struct Redactions {
    /// The spans to mask, sorted and without overlaps.
    pub spans: Vec<Span>,
    /// The secret values of variables, whether or not they appear in a file.
    pub values: Vec<String>,
    /// What may be shown of the text from a swarm, the shell or an ignored env file, if the output can have any.
    pub private: Option<Arc<PrivateText>>,
}

impl Redactions {
    /// Returns the secrets, as the variables and the `sources` of the stack have them. The other values of an ignored env
    /// file have spans too, but are not searched for elsewhere.
    #[doc(hidden)]
    pub fn secrets<'a>(&'a self, sources: &'a Sources) -> impl Iterator<Item = &'a str> {
        let spans = self.spans.iter().filter(|it| !self.is_ignored_file(it.source));
        let written = spans.filter_map(|it| sources.get(it.source).text.get(it.range()));
        self.values.iter().map(String::as_str).chain(written)
    }

    fn is_ignored_file(&self, file: SourceId) -> bool {
        self.private.as_ref().is_some_and(|it| it.withheld.has_file(file))
    }

    /// Masks every value in the env files that Git ignores, such as a local `.env`, and not only their secrets.
    fn with_ignored_values(mut self, sources: &Sources) -> Self {
        for (file, source) in sources.all() {
            if !self.is_ignored_file(file) {
                continue;
            }
            // The spans of this file are about to cover harmless values too, so `Self::secrets` skips them. Save the
            // text of its secrets in `values` first.
            let secrets = self.spans.iter().filter(|it| it.source == file);
            self.values
                .extend(secrets.filter_map(|it| source.text.get(it.range())).map(str::to_owned));

            let values =
                ignored_file::lines(&source.text).map(|it| it.value).filter(|it| !it.is_empty());
            self.spans.extend(values.map(|it| Span::new(file, it.start, it.end)));
            self.spans = merge_spans(self.spans);
        }
        self
    }
}

/// The maximum number of secrets to search for elsewhere.
const MAX_SEARCHED_SECRETS: usize = 10_000;

/// The minimum length in bytes of a running secret that is masked. Shorter strings occur in ordinary sentences.
const SHORTEST_RUNNING: usize = 4;

/// The number of bytes on each side of an error that are searched, in a file of which nothing was read.
const AROUND_ERROR: usize = 64 << 10;

/// Finds everything to mask. [`Stack::exposures`] must already be filled in.
pub fn hidden(sources: &Sources, stack: &Stack, environment: &Environment) -> Redactions {
    MaskingClues::of(stack, environment).hidden(sources)
}

/// The secrets of an analyzed stack, which are only searched for once a report needs them.
pub struct StackSecrets {
    clues: MaskingClues,
    found: OnceLock<Redactions>,
}

impl fmt::Debug for StackSecrets {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.debug_struct("StackSecrets").finish_non_exhaustive()
    }
}

impl StackSecrets {
    /// Takes a `stack` whose [`Stack::exposures`] are filled in, and the variables that it was loaded with.
    pub fn of(stack: &Stack, environment: &Environment) -> Self {
        Self { clues: MaskingClues::of(stack, environment), found: OnceLock::new() }
    }

    /// Returns what to mask. The `sources` must be those of the stack.
    pub fn locate(&self, sources: &Sources) -> &Redactions {
        self.found.get_or_init(|| self.clues.hidden(sources))
    }
}

/// Finds what to mask in a file that a report may quote, other than a stack file or an env file. That can be a deploy
/// script, a config, or a list of nodes that was copied from another tool with its passwords.
pub fn in_quoted_file(source: SourceId, sources: &Sources) -> Redactions {
    static FOUND: Memo<Vec<Range<usize>>> = Memo::new();

    let text = &sources.get(source).text;
    // Skip what looks like JSON from the Engine API. It is large, and a saved snapshot usually has its secrets hashed.
    if text.trim_start().starts_with(['{', '[']) && text.contains("\"Spec\"") {
        return Redactions::default();
    }

    // Neither `use_password: true` nor `secrets: [api_key]` gives a secret away.
    let is_setting = |value: &Range<usize>| {
        matches!(&text[value.clone()], "true" | "false")
            || text[..value.start].trim_end().ends_with("secrets:")
    };
    let ranges = FOUND.of(text.as_bytes(), || {
        // `suspects` finds values after a name such as `password`, and `shapes` recognizes tokens by their format.
        let suspects = secret::suspects(text).into_iter().filter(|it| !is_setting(it));
        suspects.map(|it| whole_scalar(text, it)).chain(secret::shapes(text)).collect()
    });

    let spans = ranges.iter().map(|it| Span::new(source, it.start, it.end));
    Redactions { spans: merge_spans(spans.collect()), ..Redactions::default() }
}

/// Extends the first word of a value in YAML to all its words, as those of a passphrase.
fn whole_scalar(text: &str, word: Range<usize>) -> Range<usize> {
    let ends: &[char] = match text[..word.start].chars().next_back() {
        Some('"') => &['"', '\n'],
        Some('\'') => &['\'', '\n'],
        _ => &[',', '}', ']', '#', ':', '=', '"', '\'', '\n'],
    };
    let rest = text[word.end..].split(ends).next().unwrap_or_default();
    word.start..word.end + rest.trim_end().len()
}

/// The information from a stack that masking needs, so that the stack itself can be dropped.
#[derive(Clone, Debug, Default)]
pub struct MaskingClues {
    /// The spans of the known secrets.
    spans: Vec<Span>,
    files: Vec<ScannedFile>,
    env_files: Vec<SourceId>,
    values: Vec<String>,
    resolved: Vec<Resolved>,
    naming: NamingVariables,
    /// The names and images of the stack, which stay readable even if one is also a password.
    names: String,
    running: RunningTexts,
    private: Option<Arc<PrivateText>>,
}

/// A value of a service into which variables were inserted. Its place can show that one of them is a secret.
#[derive(Clone, Debug)]
enum Resolved {
    Named { name: String, value: String, context: Context },
    Command(Vec<String>),
}

impl Resolved {
    /// Returns the variables, labels and commands of all services into which a value of `environment` was substituted.
    ///
    /// Their places can show that such a value is a secret, as `DB_PASSWORD: ${VALUE}` does for `VALUE`.
    fn all(stack: &Stack, environment: &Environment) -> Vec<Self> {
        let set = stack.variables.iter().filter(|it| environment.contains_key(&it.name));
        let strings: BTreeSet<Span> = set.map(|it| it.place.span).collect();
        if strings.is_empty() {
            return Vec::new();
        }

        let has_variable = |text: &Text| starts_in_any(text.span(), &strings);
        let mut found = Vec::new();
        for service in &stack.services {
            for (name, value, context) in named_values(service) {
                if has_variable(value) {
                    let name = name.value.clone();
                    found.push(Self::Named { name, value: value.value.clone(), context });
                }
            }

            let words = service.entrypoint.iter().chain(&service.command).flat_map(|it| it.iter());
            if words.clone().any(has_variable) {
                found.push(Self::Command(words.map(|it| it.value.clone()).collect()));
            }
        }
        found
    }

    /// Returns the credentials in a variable, label or command whose `${NAME}` references have been filled in.
    fn secrets(&self) -> Vec<&str> {
        match self {
            Self::Named { name, value, context } => {
                let text = secret::Text { name: Some(name), value, context: *context };
                // `shapes` adds what is recognizable by its format alone, such as a password in a URL.
                let ranges = secret::in_deployed(&text).into_iter().chain(secret::shapes(value));
                ranges.filter_map(|it| value.get(it)).collect()
            }
            Self::Command(words) => {
                let words: Vec<&str> = words.iter().map(String::as_str).collect();
                let found = secret::in_deployed_words(&words).into_iter().zip(words);
                found
                    .flat_map(|(all, word)| all.into_iter().filter_map(|it| word.get(it)))
                    .collect()
            }
        }
    }
}

/// A stack file, with flags that enable additional searches for secrets.
#[derive(Clone, Debug)]
struct ScannedFile {
    source: SourceId,
    /// Whether the stack has errors, so that some values may not have been checked for secrets.
    is_misread: bool,
    /// Whether the file may contain commands that could not be parsed.
    is_unread: bool,
    /// The bytes that a report can show, if that is not the whole file.
    shown: Option<Range<usize>>,
}

impl ScannedFile {
    /// Returns the byte ranges that may be secrets in the `whole` text of a stack file. This searches the raw text, so
    /// it also works on a file that doesn't parse.
    fn search(&self, whole: &str) -> Vec<Range<usize>> {
        // Only the part that a report can show needs masking.
        let shown = self.shown.as_ref().map_or(0..whole.len(), |it| within(whole, it));
        let start = shown.start;
        let text = &whole[shown];

        // Start with the values after a name such as `password`, and the tokens that have a known format.
        let mut found = secret::suspects(text);
        found.extend(secret::shapes(text));
        // If the stack has errors, the checks of its parsed values may have missed a secret.
        if self.is_misread {
            found.extend(inline_secrets_by_line(text));
            let leaks = exposure::in_file(self.source, text, Section::Config);
            // A declaration such as `secrets: [api_key]` only names a secret, and stays readable.
            found.extend(
                leaks.iter().map(|it| it.span.range()).filter(|it| !is_declaration(text, it)),
            );
        }
        // A command that could not be parsed may still have a password among its arguments.
        if self.is_unread {
            found.extend(secret::in_commands(text));
        }

        found.iter().map(|it| start + it.start..start + it.end).collect()
    }
}

impl MaskingClues {
    /// Copies from a stack what [`Self::hidden`] needs to find the secrets to mask. [`Stack::exposures`] must
    /// already be filled in.
    ///
    /// The result doesn't borrow the stack. Besides the secrets that were found, it has what is needed to find
    /// their copies, and the names that must stay readable. `environment` has the deploy's variables.
    pub fn of(stack: &Stack, environment: &Environment) -> Self {
        let mut spans: Vec<Span> = stack.exposures.iter().map(|it| it.span).collect();
        spans.extend_from_slice(&stack.tool.hidden);

        // After an error, a secret may be missing from the model although a report quotes its line. These flags turn on
        // further searches of the raw text: `is_misread` for secrets in values, and `is_unread` for those in commands
        // that may not have been parsed.
        let has_load_errors =
            !stack.incomplete.is_empty() || stack.problems.iter().any(|it| !is_harmless(&it.fact));
        let has_bad_interpolation = stack
            .problems
            .iter()
            .any(|it| matches!(it.fact, StackProblemDetails::Interpolation { .. }));

        let mut files = Vec::new();
        for file in &stack.files {
            let has_errors = !file.document.errors.is_empty();
            spans.extend(inline_secrets(&file.document.root));
            files.push(ScannedFile {
                source: file.source,
                is_misread: has_load_errors || has_errors,
                is_unread: has_bad_interpolation || has_errors,
                // If a report can only show the text around one error, the rest of the file need not be searched.
                shown: around_only_error(&file.document),
            });
        }

        // A finding can also quote a line from an env file of the deploy.
        let exposed = stack
            .exposures
            .iter()
            .filter(|it| it.section == Section::EnvFile)
            .map(|it| it.span.source);
        let env_files: BTreeSet<_> = stack.env_files.iter().copied().chain(exposed).collect();

        // A value that only names an object stays readable, even if its variable looks like a credential.
        let naming = NamingVariables::of(stack, environment);
        let values = environment.credentials().iter().filter(|it| !naming.values.contains(*it));
        Self {
            spans,
            files,
            env_files: env_files.into_iter().collect(),
            values: values.cloned().collect(),
            resolved: Resolved::all(stack, environment),
            naming,
            names: names_and_images(stack),
            running: stack
                .context
                .secret_search
                .as_ref()
                .map_or_default(|it| it.running_texts.clone()),
            private: stack.context.private_text().cloned(),
        }
    }

    /// Returns the spans and values that reports about the stack must mask. This is more than the secrets
    /// with a finding, because an excerpt must not show text that merely might be one.
    pub fn hidden(&self, sources: &Sources) -> Redactions {
        let mut spans = self.spans.clone();
        let mut add = |source: SourceId, ranges: Vec<Range<usize>>| {
            spans.extend(ranges.into_iter().map(|it| Span::new(source, it.start, it.end)));
        };

        for file in &self.files {
            add(file.source, file.search(&sources.get(file.source).text));
        }
        for &file in &self.env_files {
            // Stacks can share an env file, so the result is cached by its text.
            static SUSPECTS: Memo<Vec<Range<usize>>> = Memo::new();
            let text = &sources.get(file).text;
            add(file, SUSPECTS.of(text.as_bytes(), || secret::suspects(text)));
            add(file, keys_in_comments(text));
        }

        // A variable with a harmless name can be a secret because of where it is used, as in
        // `DB_PASSWORD: ${VALUE}`.
        let resolved = self.resolved.iter().flat_map(Resolved::secrets);
        // The stand-in for an unknown value is no secret.
        let resolved: BTreeSet<_> = resolved.filter(|it| !it.contains("${")).collect();
        // Mask those secrets where they come from: in files other than the stack files.
        for (id, source) in sources.all() {
            if !resolved.is_empty() && self.files.iter().all(|it| it.source != id) {
                add(id, assignments(&source.text, &resolved));
            }
        }

        // Reports also quote `nodes.yml`, a deploy script or a config, and any line of those can have a secret. The
        // default clues, as for `--show-secrets`, have no stack files and must mask nothing.
        if !self.files.is_empty() {
            for (other, _) in sources.all().filter(|(id, _)| !self.is_own_file(*id)) {
                spans.extend(in_quoted_file(other, sources).spans);
            }
        }
        // Names stay readable: those of objects, and a value such as that of `DB_PASSWORD: DB_PASSWORD`.
        spans.retain(|it| {
            let text = &sources.get(it.source).text;
            !self.naming.has_span(*it, text) && !is_name_of_variable(it.range(), text)
        });

        // What is masked in one place must not show in another.
        let mut values = self.values.clone();
        values.extend(resolved.into_iter().map(str::to_owned));
        let searched = self.searched_secrets(sources, &spans, &values);
        let running = self.secrets_of_swarm(sources, &searched, &values);
        spans.extend(occurrences(sources, &searched, is_repetition));
        // Mask every match of a running secret. The Engine's answers can be among the sources, and a text that stays
        // readable there would count as public.
        spans.extend(occurrences(
            sources,
            &running.iter().map(String::as_str).collect(),
            |_, _| true,
        ));

        values.extend(running);
        Redactions { spans: merge_spans(spans), values, private: self.private.clone() }
            .with_ignored_values(sources)
    }

    /// Returns the secrets in the running services, such as the old value of a changed password, so that reports can
    /// mask them wherever they appear.
    ///
    /// `searched` and `values` are the secrets of today's files and variables. What runs in their places is secret too.
    fn secrets_of_swarm(
        &self,
        sources: &Sources,
        searched: &BTreeSet<&str>,
        values: &[String],
    ) -> BTreeSet<String> {
        // Assume that a report without `private` has no text from a swarm.
        let Some(private) = &self.private else { return BTreeSet::new() };
        // A very short text also occurs in ordinary sentences. One that is written in a stack file is left to the
        // searches of that file.
        let should_mask = |text: &str| {
            text.len() >= SHORTEST_RUNNING
                && !self.files.iter().any(|it| sources.get(it.source).text.contains(text))
        };
        let mut known = searched.clone();
        known.extend(values.iter().map(String::as_str).filter(|it| should_mask(it)));
        let mut secrets = self.running.secrets(&known);

        // Add the passwords that were detected in the running specs. A plain word, or a part of the stack's names and
        // images, is left out: masking it everywhere would reveal that it is the password.
        let is_searched = |password: &&String| {
            // Reports show the common pieces of running text, such as short numbers, and so would show `4711/0815`.
            let passes_as_public =
                has_common_piece(password) && !password.chars().all(char::is_alphabetic);
            (secret::is_distinctive(password) || passes_as_public)
                && !self.names.contains(*password)
        };
        secrets.extend(self.running.passwords().iter().filter(is_searched).cloned());
        // Each word of a passphrase can be an argument of its own, and would be shown if it looks common.
        let words = secrets.iter().flat_map(|it| it.split(' ')).filter(|it| has_common_piece(it));
        secrets.extend(words.map(str::to_owned).collect::<Vec<_>>());
        secrets.retain(|it| should_mask(it));

        // A stack file that was exported from the swarm has its private text, which the filter above would drop.
        secrets.extend(private.in_exported_file().cloned());
        secrets
    }

    /// Chooses the secrets to search all files for, so that their copies are masked too.
    ///
    /// `masked` has every span that is masked so far, including mere suspects. `self.spans` has the detected secrets,
    /// and `values` the secret values of variables.
    fn searched_secrets<'a>(
        &self,
        sources: &'a Sources,
        masked: &[Span],
        values: &'a [String],
    ) -> BTreeSet<&'a str> {
        let text = |span: &Span| sources.get(span.source).text.get(span.range());
        let values = values.iter().map(String::as_str);

        // A text that can't be a name or a word, such as `Pq7Zr4Lm`, is searched for even if it is only a suspect.
        let (in_stack, elsewhere): (Vec<&Span>, Vec<_>) =
            masked.iter().partition(|it| self.is_own_file(it.source));
        let generated = in_stack.into_iter().filter_map(text).chain(values.clone());
        let generated = generated.filter(|it| is_unmistakable(it));
        let in_other_files =
            elsewhere.into_iter().filter_map(text).filter(|it| is_unmistakable(it));

        // A plainer text must be a detected secret. A common word such as `postgres`, or a part of the stack's names
        // and images, is left out: masking it everywhere would reveal that it is the password.
        let detected: BTreeSet<_> =
            self.spans.iter().filter_map(text).chain(values).take(MAX_SEARCHED_SECRETS).collect();
        let plain = detected.into_iter().filter(|it| {
            !is_unmistakable(it) && secret::is_distinctive(it) && !self.names.contains(it)
        });

        // Other files come last, so that a large config can't use up the limit before the stack's own secrets.
        generated.chain(plain).chain(in_other_files).take(MAX_SEARCHED_SECRETS).collect()
    }

    /// Whether a source is a stack file or an env file.
    fn is_own_file(&self, source: SourceId) -> bool {
        self.env_files.contains(&source) || self.files.iter().any(|it| it.source == source)
    }
}

/// Whether a part of a file only repeats the name of one of its variables, as in `DB_PASSWORD: DB_PASSWORD`.
fn is_name_of_variable(range: Range<usize>, text: &str) -> bool {
    let Some(word) = text.get(range) else { return false };
    let is_constant =
        word.contains('_') && word.bytes().all(|it| it.is_ascii_uppercase() || it == b'_');
    let is_named_at = |at: usize| {
        let before = &text[..at];
        let starts_word = !before.ends_with(|it: char| it.is_ascii_alphanumeric() || it == '_');
        before.ends_with("${") || (starts_word && text[at + word.len()..].starts_with([':', '=']))
    };
    is_constant
        && secret::is_secret_name(word)
        && text.match_indices(word).any(|(at, _)| is_named_at(at))
}

/// Returns the images of a stack and the names of its objects, one per line.
fn names_and_images(stack: &Stack) -> String {
    let services = stack.services.iter().map(|it| (&it.name, it.value.image.as_ref()));
    let networks = stack.networks.iter().map(|it| (&it.name, it.value.name.as_ref()));
    let volumes = stack.volumes.iter().map(|it| (&it.name, it.value.name.as_ref()));
    let files =
        stack.secrets.iter().chain(&stack.configs).map(|it| (&it.name, it.value.name.as_ref()));

    let pairs = services.chain(networks).chain(volumes).chain(files);
    let texts = pairs.flat_map(|(key, other)| [Some(key), other]).flatten();
    texts.flat_map(|it| [it.value.as_str(), "\n"]).collect()
}

/// Whether a `value` that looks like a credential only names or describes Docker secrets, as in `secrets: [api_key]` or
/// `api_key: {external: true}`.
fn is_declaration(text: &str, value: &Range<usize>) -> bool {
    let before = text[..value.start].trim_end();
    let value = &text[value.clone()];
    let is_list = before.rsplit([' ', '\n', '{', ',']).next() == Some("secrets:")
        && value.starts_with(['[', '{', '*', '&']);
    let first_key = value.strip_prefix('{').and_then(|it| it.split(':').next());
    (is_list || first_key.is_some_and(|it| is_secret_property(it.trim())))
        && !value.split_whitespace().any(looks_like_password)
}

/// Returns the bytes around the error of a document that has nothing else to report, as one that is above
/// a limit of the parser.
fn around_only_error(document: &Document) -> Option<Range<usize>> {
    let [error] = document.errors.as_slice() else { return None };
    let at = error.span.start();
    let range = at.saturating_sub(AROUND_ERROR)..at + AROUND_ERROR;
    let is_near = error.related().is_none_or(|(it, _)| range.contains(&it.start()));
    (document.root.is_null() && document.comments.is_empty() && is_near).then_some(range)
}

/// Narrows a range to the characters of `text` that it contains.
fn within(text: &str, range: &Range<usize>) -> Range<usize> {
    let mut boundaries =
        (range.start..=range.end.min(text.len())).filter(|it| text.is_char_boundary(*it));
    let start = boundaries.next().unwrap_or(text.len());
    start..boundaries.next_back().unwrap_or(start)
}

/// Whether `key` is a property of a secret definition, rather than a possible holder of its
/// content.
fn is_secret_property(key: &str) -> bool {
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

/// Returns the values under the top-level `secrets` that are not settings such as `file` or `external`. They are most
/// likely the secret itself, as in `db_password: hunter2` or `db_password: {value: hunter2}`.
fn inline_secrets(root: &Node) -> Vec<Span> {
    let secrets = root.as_map().and_then(|it| it.get("secrets")?.as_map());
    let mut found = Vec::new();
    for entry in secrets.iter().flat_map(|it| &it.entries) {
        match &entry.node.value {
            Value::Null => {}
            Value::Map(map) => {
                let unknown_keys = map
                    .entries
                    .iter()
                    .filter(|it| !is_secret_property(&it.key.text) && !it.node.is_null());
                found.extend(unknown_keys.map(|it| it.node.span()));
            }
            _ => found.push(entry.node.span()),
        }
    }
    found
}

/// Returns the name, the value and the context of each environment variable and label of a service.
fn named_values(service: &Service) -> impl Iterator<Item = (&Text, &Text, Context)> {
    let variables = service.environment.iter();
    let variables =
        variables.filter_map(|it| Some((&it.name, it.value.as_ref()?, Context::Environment)));
    let labels = service.labels.iter().chain(service.deploy.iter().flat_map(|it| &it.labels));
    variables.chain(labels.map(|it| (&it.name, &it.value, Context::Label)))
}

/// Whether `span` starts inside one of `strings`, as the value of `NAME=value` does.
fn starts_in_any(span: Span, strings: &BTreeSet<Span>) -> bool {
    let nearest = strings.range(..=Span::new(span.source, span.start(), usize::MAX)).next_back();
    nearest.is_some_and(|it| it.source == span.source && span.start() < it.end())
}

/// Returns the byte ranges of values that are written directly under the top-level `secrets`, such as
/// `db_password: hunter2`. Docker refuses those, and the report of that error must not show them.
///
/// Unlike [`inline_secrets`], this scans the lines, and so covers entries that YAML misreads: `NAME=VALUE`,
/// `NAME:VALUE`, list items, and lines indented with no-break spaces.
fn inline_secrets_by_line(text: &str) -> Vec<Range<usize>> {
    if !text.contains("secrets:") {
        return Vec::new();
    }

    let mut found = Vec::new();
    let mut end = 0;
    let mut is_in_secrets = false;
    // The indentation of the enclosing property, such as `labels`, whose children are skipped.
    let mut property_depth = None;

    for line in text.split_inclusive(['\n', '\r']) {
        let start = end;
        end += line.len();
        // Outside the section, only a top-level key matters.
        if !is_in_secrets && line.starts_with(' ') {
            continue;
        }

        let line = line.split(" #").next().unwrap_or_default().trim_end();
        let entry = line.trim_start_matches(|it: char| it.is_whitespace() || it == '-');
        if entry.is_empty() || entry.starts_with('#') {
            continue;
        }

        let depth = line[..line.len() - entry.len()].chars().count();
        if depth == 0 {
            is_in_secrets = entry.trim_start_matches('\u{feff}') == "secrets:";
            property_depth = None;
            continue;
        }
        if !is_in_secrets || property_depth.is_some_and(|it| depth > it) {
            continue;
        }

        let Some((key, value)) = entry.split_once([':', '=']) else { continue };
        // A property such as `file: ./password.txt` is a valid setting of a secret, and not its value.
        let is_property = is_secret_property(key.trim_matches(['"', '\'', ' ', '{']));
        property_depth = is_property.then_some(depth);
        if !is_property && let Some(value) = literal_value(value.trim_start()) {
            let line_end = start + line.len();
            found.push(line_end - value.len()..line_end);
        }
    }
    found
}

/// Returns the part of `value` to mask, unless it is empty, a collection, an alias or an anchor.
fn literal_value(value: &str) -> Option<&str> {
    // A password may begin like an alias or an anchor.
    let value =
        value.strip_prefix(['*', '&']).filter(|it| looks_like_password(it)).unwrap_or(value);
    (!value.is_empty() && !value.starts_with(['{', '[', '*', '&'])).then_some(value)
}

/// Returns whether the file is still read as its author meant it, despite this problem.
fn is_harmless(kind: &StackProblemDetails) -> bool {
    matches!(
        kind,
        StackProblemDetails::DeprecatedKey { .. }
            | StackProblemDetails::EnvFileMissing { .. }
            | StackProblemDetails::ExternalMissing { .. }
            | StackProblemDetails::FileSize { .. }
            | StackProblemDetails::FileUnreadable { .. }
            | StackProblemDetails::ImageMissing
            | StackProblemDetails::Undefined { .. }
    )
}

/// Finds the occurrences of secret `texts` in all files. `should_mask` takes the text of a file and the range of a
/// match, and can reject a coincidence, such as the password `harbor` in `/srv/harbor`.
fn occurrences(
    sources: &Sources,
    texts: &BTreeSet<&str>,
    should_mask: fn(&str, Range<usize>) -> bool,
) -> Vec<Span> {
    if texts.is_empty() {
        return Vec::new();
    }

    let Some(finder) = searcher(texts, MultiSearchMode::Longest) else {
        return Vec::new();
    };
    let found = sources.all().flat_map(|(id, source)| {
        let matches =
            finder.find_iter(&source.text).filter(|it| should_mask(&source.text, it.range()));
        matches.map(move |it| Span::new(id, it.start(), it.end()))
    });
    found.collect()
}

/// Returns the byte ranges of the values that are among the `secrets`, in a file with lines such as `NAME="value"`.
///
/// A value that is assigned twice is left out, because it may also be a name, as with `DB_USER=shop` and
/// `DB_PASSWORD=shop`.
fn assignments(text: &str, secrets: &BTreeSet<&str>) -> Vec<Range<usize>> {
    let mut found = BTreeMap::new();
    let mut start = 0;
    for line in text.split_inclusive('\n') {
        // Drop a trailing comment and the closing quote, so that the text ends with the value.
        let assigned =
            line.split(" #").next().unwrap_or(line).trim_end().trim_end_matches(['"', '\'']);
        let value = assigned.split_once('=').map(|(_, it)| it.trim_start_matches(['"', '\'']));
        if let Some(value) = value.filter(|it| secrets.contains(it)) {
            let end = start + assigned.len();
            // `None` marks a value that has been seen before.
            found.entry(value).and_modify(|it| *it = None).or_insert(Some(end - value.len()..end));
        }
        start += line.len();
    }
    found.into_values().flatten().collect()
}

/// Sorts spans and merges those that overlap or touch.
pub fn merge_spans(mut spans: Vec<Span>) -> Vec<Span> {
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

/// Returns the words that look like keys in the comments after the values of an env file, as in `KEY=… # was Pq7Zr4Lm`.
fn keys_in_comments(text: &str) -> Vec<Range<usize>> {
    let mut keys = Vec::new();
    let mut line_start = 0;
    for line in text.split_inclusive('\n') {
        if let Some((before, comment)) = line.split_once(" #") {
            let mut start = line_start + before.len() + " #".len();
            for word in comment.split(' ') {
                if is_unmistakable(word.trim_end()) {
                    keys.push(start..start + word.trim_end().len());
                }
                start += word.len() + 1;
            }
        }
        line_start += line.len();
    }
    keys
}
