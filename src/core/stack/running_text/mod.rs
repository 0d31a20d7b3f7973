//! Finds the parts of a running service's text that came from variables.
//!
//! Nothing about the argument `Rt5kQp93` says that it is a token. Only the commit that was deployed does, which has
//! `${TUNNEL_TOKEN}` in that place.
//!
//! [`RunningTexts`] collects the `fields` in which a swarm differs from today's files. The caller then adds `written`
//! versions until one matches each field as a `pattern`. From that, `secrets` and `keys` decide what to hide, and
//! `values` whether a variable has a value in the swarm. The module `plan::spec_texts` reads the fields from specs.

mod fields;
mod keys;
mod pattern;
mod secrets;
mod values;
mod written;

pub(crate) use fields::{FieldKind, TextField};
pub(crate) use pattern::is_option;
pub(crate) use written::ObjectName;
pub use written::WrittenTexts;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use crate::stack::placeholder::Placeholders;
use crate::stack::running_text::keys::KeyMatch;
use crate::stack::running_text::pattern::{Pattern, is_certain_option};
use crate::stack::running_text::values::RunningValue;
use crate::stack::running_text::written::is_same_place;

/// The start of what a snapshot has in the place of a secret.
pub(crate) const HASH: &str = "sha256:";

/// The texts in which a running stack differs from its files.
#[doc(hidden)]
#[derive(Clone, Default)]
pub struct RunningTexts {
    objects: Vec<DifferingObject>,
    /// Today's files, in which secret variables are unknown even if they are empty or have a default.
    today: WrittenTexts,
    /// The variables that are set to an empty string.
    emptied: BTreeSet<String>,
    /// The running text of the secrets of the commits that match.
    committed_secrets: BTreeSet<String>,
}

/// A service or network with texts that the deploy does not send.
#[derive(Clone)]
pub(crate) struct DifferingObject {
    name: ObjectName,
    /// All that the deploy sends.
    sent: Vec<TextField>,
    /// The places in which that is what runs.
    unchanged: BTreeSet<String>,
    running: Vec<RunningField>,
}

/// A text of a running spec, or of a previous one.
#[derive(Clone)]
struct RunningField {
    field: TextField,
    is_previous: bool,
    difference: Difference,
    explanation: Explanation,
    origins: Origins,
    /// What the variables that are empty today have in it.
    values: BTreeMap<String, RunningValue>,
}

/// What the commits so far have in the place of a running text.
#[derive(Clone, Default)]
struct Origins {
    /// The running text that variables supply, according to the commits that match.
    supplied: BTreeSet<String>,
    /// Whether a commit that matches has a secret variable there.
    has_matched_secret: bool,
    /// Whether one that doesn't match has.
    has_unmatched_secret: bool,
    /// Whether a commit has its value under a key that is at least partly known.
    has_written_entry: bool,
    /// See [`KeyMatch::Suspected`].
    suspects_in_key: BTreeSet<String>,
}

/// How a running text relates to what the deploy sends. This decides how far the history is searched.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Difference {
    /// The deploy replaces or removes it, so its commit has to be found.
    Certain,
    /// It fits an unknown variable, as `Host(${DOMAIN})`. That can be a secret under a new name.
    Open,
    /// The files no longer have its service. Reports show little of that, such as its routes.
    Orphaned,
    /// No report can show it, or its unknown parts are secrets anyway.
    Unseen,
}

/// How well the commits so far match a running text.
#[derive(Clone)]
enum Explanation {
    None,
    /// One does if a variable supplies several words. Holds the running text of its secret variables.
    Loose(BTreeSet<String>),
    /// One does word by word, or the text needs no commit, because it fits today's files.
    Exact,
}

impl fmt::Debug for RunningTexts {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.debug_struct("RunningTexts").finish_non_exhaustive()
    }
}

impl RunningTexts {
    /// Keeps those of the compared `objects` that differ.
    pub(crate) fn of(mut objects: Vec<DifferingObject>) -> Self {
        objects.retain(|it| !it.running.is_empty());
        Self { objects, ..Self::default() }
    }

    /// Whether no running text differs from the files.
    pub fn is_empty(&self) -> bool {
        self.objects.is_empty()
    }

    /// Whether the deploy certainly changes a text outside `environment`.
    pub fn has_changed_text(&self) -> bool {
        self.fields().any(|it| it.difference == Difference::Certain && !it.is_variable())
    }

    /// Whether the deploy certainly changes a running entry of `environment`.
    pub fn has_changed_variable(&self) -> bool {
        self.fields().any(|it| it.difference == Difference::Certain && it.is_variable())
    }

    fn fields(&self) -> impl Iterator<Item = &RunningField> {
        self.objects.iter().flat_map(|it| &it.running)
    }

    /// Takes the texts of `today`'s files, and the names of the variables that are `emptied` in the shell.
    pub fn set_files(&mut self, today: WrittenTexts, emptied: BTreeSet<String>) {
        for object in &mut self.objects {
            let written = today.objects.get(&object.name).into_iter().flatten();
            let mut changed = written.filter(|it| !object.unchanged.contains(&it.place));
            let may_lose_value = changed
                .any(|field| today.unknown.names_in(&field.text).any(|it| emptied.contains(it)));

            for running in &mut object.running {
                let patterns: Vec<_> = today.patterns(&object.name, &running.field).collect();
                let has_only_secrets = |pattern: &Pattern| {
                    pattern.variables().all(|it| today.secret_variables.contains(it))
                };
                // A commit may show that a label which fits `- ${SECRET_LABEL}` is an ordinary one.
                let has_written_key = || {
                    matches!(
                        today.match_key(&object.name, &running.field),
                        KeyMatch::Written { .. }
                    )
                };
                let is_covered = running.difference == Difference::Open
                    && patterns.iter().all(has_only_secrets)
                    && has_written_key();
                if may_lose_value && !running.is_previous {
                    for pattern in patterns {
                        values::record(&mut running.values, pattern, &running.field, &emptied);
                    }
                }

                // Only the search for a lost value needs the commit of an entry of `environment`.
                let may_have_lost_value =
                    may_lose_value && running.difference == Difference::Certain;
                if is_covered || (running.is_variable() && !may_have_lost_value) {
                    running.difference = Difference::Unseen;
                }
            }
        }
        self.today = today;
        self.emptied = emptied;
    }

    /// Whether the deploy replaces a text that no commit so far matches word by word.
    pub fn lacks_commit(&self) -> bool {
        self.fields().any(|it| it.difference == Difference::Certain && !it.is_explained())
    }

    /// Whether a report can show running text, which any commit that matches it can mark as secret.
    pub fn has_visible_text(&self) -> bool {
        self.fields().any(|it| it.difference != Difference::Unseen && !it.is_variable())
    }

    /// Matches the running texts with a committed `version`. `written_secrets` returns the secrets that it has in plain
    /// text, and is only called if it matches.
    pub fn add_commit<'s>(
        &mut self,
        version: &WrittenTexts,
        written_secrets: impl Fn() -> &'s [String],
    ) {
        for object in &mut self.objects {
            for running in
                object.running.iter_mut().filter(|it| it.difference != Difference::Unseen)
            {
                let RunningField { field, explanation, origins, values, .. } = running;
                match version.match_key(&object.name, field) {
                    KeyMatch::Written { secrets, has_value } => {
                        origins.has_written_entry |= has_value;
                        self.committed_secrets.extend(secrets.into_iter().map(str::to_owned));
                    }
                    KeyMatch::Suspected(secrets) => {
                        origins.suspects_in_key.extend(secrets.into_iter().map(str::to_owned));
                    }
                }

                for pattern in version.patterns(&object.name, field) {
                    let has_secret =
                        pattern.variables().any(|it| version.secret_variables.contains(it));
                    let by_words = pattern.match_words(&field.text);
                    let is_exact = by_words.is_some();
                    let Some(captures) = by_words.or_else(|| pattern.match_loosely(&field.text))
                    else {
                        origins.has_unmatched_secret |= has_secret;
                        continue;
                    };

                    origins.has_matched_secret |= has_secret;
                    origins.supplied.extend(captures.iter().map(|it| it.text.to_owned()));
                    let secrets = version.secrets_among(captures);
                    if is_exact {
                        *explanation = Explanation::Exact;
                        let repeated =
                            written_secrets().iter().filter(|it| field.text.contains(*it));
                        self.committed_secrets.extend(repeated.cloned());
                        self.committed_secrets.extend(secrets.map(str::to_owned));
                    } else {
                        explanation.add_loose_match(secrets);
                    }
                    values::record(values, pattern, field, &self.emptied);
                }
            }
        }
    }

    /// Whether a text only matches if a variable supplies several words, as `run ${OPTIONS}` does.
    pub fn has_loose_match(&self) -> bool {
        self.fields().any(|it| matches!(it.explanation, Explanation::Loose(_)))
    }

    /// Counts such matches as certain, because the whole history has no better one.
    pub fn accept_loose_matches(&mut self) {
        for running in self.objects.iter_mut().flat_map(|it| &mut it.running) {
            if let Explanation::Loose(secrets) = &mut running.explanation {
                // A report shows the words of a command one by one.
                let words = secrets.iter().flat_map(|it| it.split_whitespace());
                let words = words.filter(|it| !is_certain_option(it)).map(str::to_owned);
                self.committed_secrets.extend(words);
                self.committed_secrets.append(secrets);
                running.explanation = Explanation::Exact;
            }
        }
    }
}

impl DifferingObject {
    /// Compares the fields that a deploy would send (`sent`) with the `running` ones, and keeps those that differ.
    pub(crate) fn new(
        name: ObjectName,
        sent: Vec<TextField>,
        running: Vec<TextField>,
        unknown: &Placeholders,
    ) -> Self {
        let (unchanged, differing): (Vec<_>, Vec<_>) =
            running.into_iter().partition(|it| sent.contains(it));
        let running =
            differing.into_iter().map(|it| RunningField::new(it, &sent, unknown)).collect();
        Self { name, unchanged: unchanged.into_iter().map(|it| it.place).collect(), sent, running }
    }

    /// Adds the `fields` that only the previous spec has. Reports only quote them about an update, or if the service
    /// `has_other_news`, such as a task with an error.
    pub(crate) fn add_previous(
        &mut self,
        fields: Vec<TextField>,
        has_other_news: bool,
        unknown: &Placeholders,
    ) {
        let may_be_quoted =
            has_other_news || self.running.iter().any(|it| it.difference == Difference::Certain);
        for field in fields.into_iter().filter(|it| !self.sent.contains(it)) {
            let mut previous = RunningField::new(field, &self.sent, unknown);
            previous.is_previous = true;
            if !may_be_quoted || previous.is_variable() {
                previous.difference = Difference::Unseen;
            }
            self.running.push(previous);
        }
    }

    /// Collects the `running` fields of a service that is no longer in the stack files.
    pub(crate) fn of_orphan(name: ObjectName, running: Vec<TextField>) -> Self {
        let mut object = Self::new(name, Vec::new(), running, &Placeholders::NONE);
        object.running.retain(|it| !it.is_variable());
        for running in &mut object.running {
            running.difference = Difference::Orphaned;
        }
        object
    }
}

impl RunningField {
    fn new(field: TextField, sent: &[TextField], unknown: &Placeholders) -> Self {
        let mut in_place = sent.iter().filter(|it| is_same_place(it, &field, unknown));
        let fits = in_place.any(|it| {
            let pattern = Pattern { text: &it.text, unknown };
            // The hash of a whole variable can be that of any value.
            let is_hashed = field.kind == FieldKind::Variable && field.text.starts_with(HASH);
            (is_hashed && unknown.occur_in(&it.text)) || pattern.match_words(&field.text).is_some()
        });

        let (difference, explanation) = if fits {
            (Difference::Open, Explanation::Exact)
        } else {
            (Difference::Certain, Explanation::None)
        };
        let (origins, values) = Default::default();
        Self { field, is_previous: false, difference, explanation, origins, values }
    }

    fn is_variable(&self) -> bool {
        self.field.kind == FieldKind::Variable
    }

    fn is_explained(&self) -> bool {
        matches!(self.explanation, Explanation::Exact)
    }
}

impl Explanation {
    fn add_loose_match<'a>(&mut self, secrets: impl Iterator<Item = &'a str>) {
        let secrets = secrets.map(str::to_owned);
        match self {
            Self::None => *self = Self::Loose(secrets.collect()),
            Self::Loose(known) => known.extend(secrets),
            Self::Exact => {}
        }
    }
}
