//! Finds the parts of a running service's text that came from variables.
//!
//! Nothing about the argument `Rt5kQp93` says that it is a token. Only the commit that was deployed does, which has
//! `${TUNNEL_TOKEN}` in that place.
//!
//! [`RunningTexts`] collects the `fields` in which a swarm differs from today's files. The caller then adds `written`
//! versions until one matches each field as a `pattern`. From that, `secrets` finds the values of secret variables, and
//! `values` whether a variable has a value in the swarm. The module `plan::spec_texts` reads the fields from specs.

mod fields;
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

use crate::private::{PrivateText, StoredHash, numbers, pieces};
use crate::stack::placeholder::Placeholders;
use crate::stack::running_text::pattern::Pattern;
use crate::stack::running_text::secrets::SuppliedSecrets;
use crate::stack::running_text::values::RunningValue;
use crate::stack::running_text::written::is_same_place;

/// The texts in which a running stack differs from its files.
#[derive(Clone, Default)]
pub struct RunningTexts {
    objects: Vec<DifferingObject>,
    /// Today's files, in which secret variables are unknown even if they are empty or have a default.
    today: WrittenTexts,
    /// The variables that are set to an empty string.
    emptied: BTreeSet<String>,
    /// The running text that the commits which match have as plain passwords.
    written_secrets: BTreeSet<String>,
    /// What the detectors find in the running stack.
    passwords: BTreeSet<String>,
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
    /// Whether a commit has its key, and matches its text word by word.
    has_commit: bool,
    secrets: SuppliedSecrets,
    /// What the variables that are empty today have in it.
    values: BTreeMap<String, RunningValue>,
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
    /// It is an entry of `environment` that the deploy replaces. A finding can quote it, but no row shows it.
    Quotable,
    /// No report can show it.
    Unseen,
}

impl Difference {
    /// Adjusts this for an entry of `environment`. Reports don't list the running values of those, so only some need a
    /// search for the commit that deployed them.
    ///
    /// `may_lose_value` says that the deploy changes a field of the same service that uses an emptied variable.
    fn in_environment(self, may_lose_value: bool) -> Self {
        match self {
            // The commit shows which part of the text came from that variable.
            Self::Certain if may_lose_value => Self::Certain,
            // A finding can still quote a value that the deploy replaces.
            Self::Certain => Self::Quotable,
            // Assume that no report shows any other entry.
            _ => Self::Unseen,
        }
    }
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

    /// Matches the texts of the running services with `today`'s stack files, to find the secrets in their keys and the
    /// values that a deploy would lose. That also decides which entries of `environment` need a search in Git.
    ///
    /// `emptied` are the variables that the shell sets to an empty string. With `TOKEN=`, a deploy can wipe out the
    /// token that a service runs with.
    pub fn set_files(&mut self, today: WrittenTexts, emptied: BTreeSet<String>) {
        for object in &mut self.objects {
            // A value can only be lost if an emptied variable is in a field that the deploy changes.
            let written = today.objects.get(&object.name).into_iter().flatten();
            let mut changed = written.filter(|it| !object.unchanged.contains(&it.place));
            let may_lose_value = changed
                .any(|field| today.unknown.names_in(&field.text).any(|it| emptied.contains(it)));

            for running in &mut object.running {
                // A secret can also be in a key, as in the label `hook.${TOKEN}.path`.
                running.secrets.add_key(&today, &object.name, &running.field);
                // Record the values that the emptied variables have in the current spec, which the deploy replaces.
                if may_lose_value && !running.is_previous {
                    for pattern in today.patterns(&object.name, &running.field) {
                        values::record(&mut running.values, pattern, &running.field, &emptied);
                    }
                }

                if running.is_variable() {
                    running.difference = running.difference.in_environment(may_lose_value);
                }
            }
        }
        self.today = today;
        self.emptied = emptied;
    }

    /// Takes the `passwords` that the detectors find in the running stack.
    pub fn set_passwords(&mut self, passwords: Vec<String>) {
        self.passwords = passwords.into_iter().collect();
    }

    /// Returns those passwords.
    pub fn passwords(&self) -> &BTreeSet<String> {
        &self.passwords
    }

    /// Whether a report needs the commit of a text that no commit so far matches word by word.
    pub fn lacks_commit(&self, private: &PrivateText) -> bool {
        self.fields().filter(|it| !it.has_commit).any(|it| match it.difference {
            Difference::Certain => true,
            // No commit has the hash that a snapshot stores.
            Difference::Quotable if StoredHash::occurs_in(&it.field.text) => false,
            Difference::Quotable | Difference::Orphaned => {
                !private.private_pieces(&it.field.text).is_empty()
            }
            Difference::Open | Difference::Unseen => false,
        })
    }

    /// Returns the pieces of the texts that a report can show, and that are still private.
    pub fn private_pieces(&self, private: &PrivateText) -> BTreeSet<String> {
        let texts = self.fields().filter(|it| it.is_visible()).map(|it| &it.field.text);
        let pieces = texts.flat_map(|text| {
            private.private_pieces(text).into_iter().map(|it| text[it].to_owned())
        });
        pieces.collect()
    }

    /// Makes each number of four or five digits in a running command private, unless it is one of the `ports`, or an option,
    /// a variable or a label says what it is. Without the history, nothing shows whether a secret variable has supplied it.
    pub fn hide_short_numbers(&self, ports: &BTreeSet<String>, private: &mut PrivateText) {
        let commands = self.fields().filter(|it| it.field.kind == FieldKind::Command);
        let (explained, unexplained): (Vec<_>, Vec<_>) = commands
            .flat_map(|it| numbers::in_command(&it.field.text))
            .partition(|it| it.is_explained);

        let named =
            self.fields().map(|it| &it.field).filter(|it| numbers::explains_number(&it.place));
        let mut plain: BTreeSet<&str> = named.flat_map(|it| pieces::of(&it.text)).collect();
        plain.extend(explained.iter().map(|it| it.digits).chain(ports.iter().map(String::as_str)));
        for number in unexplained.iter().filter(|it| !plain.contains(it.digits)) {
            private.add_unexplained_number(number.digits);
        }
    }

    /// Whether a running command differs from the files.
    pub fn has_command(&self) -> bool {
        self.fields().any(|it| it.field.kind == FieldKind::Command)
    }

    /// Whether a report can show running text.
    pub fn has_visible_text(&self) -> bool {
        self.fields().any(RunningField::is_visible)
    }

    /// Matches the running texts with a committed `version` of the stack, to learn which of their parts came from
    /// variables. If a commit has `join ${TOKEN}`, the `otter` in a running `join otter` is a secret.
    ///
    /// `written_secrets` returns the secrets that the commit has in plain text, and is only called if it matches.
    pub fn add_commit<'s>(
        &mut self,
        version: &WrittenTexts,
        written_secrets: impl Fn() -> &'s [String],
    ) {
        for object in &mut self.objects {
            // Skip the texts that no report can show.
            for running in
                object.running.iter_mut().filter(|it| it.difference != Difference::Unseen)
            {
                let RunningField { field, has_commit, secrets, values, .. } = running;
                secrets.add_key(version, &object.name, field);

                for written in version.fields_in_place(&object.name, field) {
                    let pattern = version.pattern(&written.text);
                    if let Some(captures) = pattern.match_words(&field.text) {
                        // A key that is only a variable fits any label, so it is no sign that this commit runs.
                        *has_commit |= version.has_known_key(written);
                        secrets.add(captures);
                        // A password that the commit has in plain text is a secret in the running text too.
                        let repeated =
                            written_secrets().iter().filter(|it| field.text.contains(*it));
                        self.written_secrets.extend(repeated.cloned());
                    } else if let Some(captures) = pattern.match_loosely(&field.text) {
                        // It only matches if a variable supplies several words, which is weak evidence.
                        secrets.add_possible(captures);
                    } else {
                        continue;
                    }
                    values::record(values, pattern, field, &self.emptied);
                }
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

    /// Adds the `fields` of the spec that a service had before its last update, so that their secrets can be hidden
    /// too. Skips those that the deploy sends anyway.
    ///
    /// A report is assumed to quote that spec only if the deploy certainly changes a text of the service, or if the
    /// service `has_other_news`, such as a new image or a task with an error.
    pub(crate) fn add_previous(
        &mut self,
        fields: Vec<TextField>,
        has_other_news: bool,
        unknown: &Placeholders,
    ) {
        let deploy_changes_text =
            self.running.iter().any(|it| it.difference == Difference::Certain);
        let may_be_quoted = has_other_news || deploy_changes_text;
        for field in fields.into_iter().filter(|it| !self.sent.contains(it)) {
            let mut previous = RunningField::new(field, &self.sent, unknown);
            previous.is_previous = true;
            // Mark the texts that no report can show, which need no search for their commit. That includes all previous
            // values of `environment`.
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
            let is_hashed =
                field.kind == FieldKind::Variable && StoredHash::read(&field.text).is_some();
            (is_hashed && unknown.occur_in(&it.text)) || pattern.match_words(&field.text).is_some()
        });

        let difference = if fits { Difference::Open } else { Difference::Certain };
        let (secrets, values) = Default::default();
        Self { field, is_previous: false, difference, has_commit: false, secrets, values }
    }

    fn is_variable(&self) -> bool {
        self.field.kind == FieldKind::Variable
    }

    fn is_visible(&self) -> bool {
        self.difference != Difference::Unseen && !self.is_variable()
    }

    /// Whether it fits today's files or a commit.
    fn is_explained(&self) -> bool {
        self.has_commit || self.difference == Difference::Open
    }
}
