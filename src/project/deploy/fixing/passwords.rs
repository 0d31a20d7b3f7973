//! Makes sure that the user still has each password that a fix removes from a file.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::file_support::file_support;
use swarm_plan_core::stack::model::{Variable, is_true, text};
use swarm_plan_lint::analysis::fix::AnalyzedSources;

use crate::deploy::DeployInputs;
use crate::deploy::fixing::{RepositoryFixer, SecretSwarm};
use crate::repository::disk::{path_for_display, saved_passwords};

/// A stack, and the sources that it was loaded from.
#[derive(Clone, Copy)]
pub(super) struct Version<'a> {
    stack: &'a Stack,
    sources: &'a Sources,
}

impl<'a> Version<'a> {
    /// Returns the version that a round of fixes starts from or ends with.
    pub(super) fn of(analyzed: &'a AnalyzedSources) -> Self {
        Self { stack: &analyzed.analysis.stack, sources: &analyzed.loaded }
    }
}

/// A password that the fixed files no longer have.
#[derive(Clone)]
pub struct RemovedPassword {
    /// The variable or key that had it.
    name: String,
    value: String,
    file: PathBuf,
    /// The external secret that takes its place.
    secret: Option<String>,
    /// The swarms that need that secret.
    swarms: Vec<SecretSwarm>,
    /// The last commit and the number of a line in its version of the file, if that has the password.
    committed: Option<(String, usize)>,
    /// Whether the file has `$$` for each `$` of the value.
    is_escaped: bool,
}

/// The passwords that fixes have removed from a stack, and the secrets that they have added.
///
/// These are collected after each round of fixes, because comparing the first and last versions can miss a password.
/// For example, one round repairs `enviroment`, and the next removes a password that the misspelled key had hidden.
#[derive(Default)]
pub(super) struct PasswordChanges {
    removed: Vec<RemovedPassword>,
    added_secrets: BTreeSet<String>,
}

impl PasswordChanges {
    /// Adds a round that turns the `old` version into the `new` one.
    pub(super) fn add_round(&mut self, old: Version, new: Version) {
        self.removed.extend(RemovedPassword::between(old, new));
        self.added_secrets.extend(&external_secrets(new.stack) - &external_secrets(old.stack));
    }

    /// Works out on which swarms the user has to create each secret that the fixes have added to the `fixed` stack.
    ///
    /// Returns the removed passwords, each with the swarms of the secret that replaces it, and an instruction for each
    /// new secret that has no such password.
    pub(super) fn finish(
        self,
        fixed: &Stack,
        inputs: &DeployInputs,
        repository: &RepositoryFixer,
    ) -> (Vec<RemovedPassword>, Vec<String>) {
        let Self { removed: mut passwords, added_secrets } = self;
        let mut swarms_by_file = BTreeMap::new();
        let mut steps = Vec::new();
        let secrets = fixed.secrets.iter().map(|it| &it.name);
        for secret in secrets.filter(|it| added_secrets.contains(&it.value)) {
            // With a password in a base file, staging and production both need the secret.
            let file = secret.span().source;
            let swarms =
                swarms_by_file.entry(file).or_insert_with(|| repository.swarms_of(inputs, file));

            match passwords.iter_mut().find(|it| it.secret.as_ref() == Some(&secret.value)) {
                Some(password) => password.swarms.clone_from(swarms),
                None => steps.push(create(&secret.value, swarms)),
            }
        }
        (passwords, steps)
    }
}

/// A value that leaves a file.
struct RemovedValue<'a> {
    name: &'a str,
    span: Span,
    value: &'a str,
    /// The new external secret that has to get exactly this value.
    secret: Option<&'a str>,
}

impl RemovedPassword {
    /// Finds the values that fixes have removed between the `old` and the `new` version of a stack, and that the user
    /// must not lose: those that a secret replaces, and any other password that leaves a file.
    pub(super) fn between(old: Version, new: Version) -> Vec<Self> {
        let mut values = replaced_by_secrets(old, new);
        // Index these by position, so that the loop below can skip the passwords inside them.
        let replaced: BTreeMap<_, _> =
            values.iter().map(|it| ((it.span.source, it.span.start()), it.span)).collect();
        let is_replaced = |span: Span| {
            let nearest = replaced.range(..=(span.source, span.start())).next_back();
            nearest.is_some_and(|(_, it)| it.contains(span))
        };

        // An *exposure* is a password in plain text. Compare the texts of the files, because the merged stack lacks a
        // value that a later file overrides.
        for exposure in old.stack.exposures.iter().filter(|it| !is_replaced(it.span)) {
            let span = exposure.span;
            let Some(file) = edited_version(span.source, old, new) else { continue };
            let old_text = &old.sources.get(span.source).text;
            let value = old_text.get(span.range()).unwrap_or_default();
            if !is_kept(value, old_text, file, new) {
                let name = exposure.leak.name.as_deref().unwrap_or("password");
                values.push(RemovedValue { name, span, value, secret: None });
            }
        }

        // Look for each value in the last commit of its file. One that is there needs no saved copy.
        let mut commits = BTreeMap::new();
        let locate = |RemovedValue { name, span, value, secret }| {
            let source = old.sources.get(span.source);
            let path = Path::new(&source.name);
            let commit =
                commits.entry(span.source).or_insert_with(|| saved_passwords::last_committed(path));
            let committed = commit.as_ref().and_then(|(commit, text)| {
                Some((commit.clone(), line_with(span, &source.text, text)?))
            });
            let written = source.text.get(span.range()).unwrap_or_default();
            Self {
                // The file has `pa$$word` for the value `pa$word`, which matters if the user copies it from there.
                is_escaped: written.contains("$$")
                    && written.matches('$').count() > value.matches('$').count(),
                name: name.to_owned(),
                value: value.to_owned(),
                file: path.to_owned(),
                secret: secret.map(str::to_owned),
                swarms: Vec::new(),
                committed,
            }
        };
        values.into_iter().map(locate).collect()
    }

    /// Whether the file has the only copy.
    pub(super) fn needs_saving(&self) -> bool {
        self.committed.is_none()
    }

    /// Tells the user where to find a password that a fix has removed, and how to create the secret that replaces it,
    /// if there is one. The password is in a commit, or else in the file `saved`. Returns `None` if it is in neither.
    fn instruction(&self, saved: Option<&Path>) -> Option<String> {
        let Self { name, swarms, .. } = self;
        if let Some((commit, line)) = &self.committed {
            let place =
                format!("line {line} of {} in commit {commit}", path_for_display(&self.file));
            return Some(match &self.secret {
                Some(secret) => format!(
                    "{} with the value from {place}{}",
                    create(secret, swarms),
                    self.unescaping()
                ),
                None => format!("the removed value of `{name}` is in {place}"),
            });
        }

        let saved = path_for_display(saved?);
        Some(match &self.secret {
            Some(secret) => format!(
                "before the deploy, run {}, and then delete that file, which has the value of `{name}`",
                SecretSwarm::commands(swarms, secret, Some(&saved))
            ),
            None => format!(
                "the removed value of `{name}` was saved in {saved}; delete that file once you no longer need it"
            ),
        })
    }

    /// Says what the user would have to do, for fixes that are only shown.
    pub fn instruction_in_preview(&self) -> Option<String> {
        let create = create(self.secret.as_ref()?, &self.swarms);
        Some(format!(
            "{create} with the value that would be removed from the file{}",
            self.unescaping()
        ))
    }

    /// Returns the end of a sentence that tells the user to copy the value from its file.
    fn unescaping(&self) -> &'static str {
        if self.is_escaped { ", but with a single `$` for each `$$`" } else { "" }
    }
}

/// The copies of the passwords that some fixes remove.
#[derive(Debug, Default)]
pub struct SavedPasswords {
    /// The file of each password, by its index. One that Git has needs none.
    files: BTreeMap<usize, PathBuf>,
}

/// The reason why a password could not be saved in a folder.
#[derive(Debug)]
pub struct SaveError {
    pub folder: PathBuf,
    pub source: io::Error,
}

impl SavedPasswords {
    /// Saves all `passwords` that Git doesn't have, or else none.
    pub fn save(passwords: &[RemovedPassword]) -> Result<Self, SaveError> {
        let mut saved = Self::default();
        for (index, password) in passwords.iter().enumerate().filter(|(_, it)| it.needs_saving()) {
            let folder = saved_passwords::folder_beside(&password.file);
            let name = password.secret.as_ref().unwrap_or(&password.name);
            match saved_passwords::save(&folder, name, &password.value) {
                Ok(path) => _ = saved.files.insert(index, path),
                Err(source) => {
                    saved.delete();
                    return Err(SaveError { folder, source });
                }
            }
        }
        Ok(saved)
    }

    /// Deletes the copies, because no file was written, and each still has its password.
    pub fn delete(self) {
        for path in self.files.values() {
            if let Err(error) = saved_passwords::delete(path) {
                log::debug!("the copy of a password was not deleted: {error}");
            }
        }
    }

    /// Says where each of the `passwords` that it was saved from is now, and what to do with it.
    pub fn instructions(&self, passwords: &[RemovedPassword]) -> Vec<String> {
        self.instructions_with_files(passwords).map(|(instruction, _)| instruction).collect()
    }

    /// Like [`Self::instructions`], each with the file that has its password, unless Git has that.
    pub fn instructions_with_files<'a>(
        &'a self,
        passwords: &'a [RemovedPassword],
    ) -> impl Iterator<Item = (String, Option<&'a Path>)> {
        let files = (0..).map(|index| self.file(index));
        passwords.iter().zip(files).filter_map(|(it, file)| Some((it.instruction(file)?, file)))
    }

    /// Handles a write that has failed after only the `changed` files were written. Says where each password that has
    /// left those files is, and what to do with it. Deletes the saved copies of the others, which are still in their
    /// files.
    pub fn after_failure(
        mut self,
        passwords: &[RemovedPassword],
        changed: &[&Path],
    ) -> Vec<String> {
        let mut instructions = Vec::new();
        for (index, password) in passwords.iter().enumerate() {
            if changed.contains(&password.file.as_path()) {
                instructions.extend(password.instruction(self.file(index)));
                // This copy is needed, so keep it from being deleted below.
                self.files.remove(&index);
            }
        }
        self.delete();
        instructions
    }

    fn file(&self, index: usize) -> Option<&Path> {
        self.files.get(&index).map(PathBuf::as_path)
    }
}

/// Returns the start of a message that asks for a secret to be created from standard input.
fn create(secret: &str, swarms: &[SecretSwarm]) -> String {
    format!("before the deploy, run {}", SecretSwarm::commands(swarms, secret, None))
}

/// Returns the names of the stack's external secrets.
pub(super) fn external_secrets(stack: &Stack) -> BTreeSet<String> {
    let secrets = stack.secrets.iter().filter(|it| is_true(&it.external));
    secrets.map(|it| it.name.value.clone()).collect()
}

/// Returns the ID that an `old` file has in the `new` version, if its text differs there.
fn edited_version(file: SourceId, old: Version, new: Version) -> Option<SourceId> {
    let before = old.sources.get(file);
    let (id, after) = new.sources.all().find(|(_, it)| it.name == before.name)?;
    (after.text != before.text).then_some(id)
}

/// Whether the `new` version of a `file` still has a password that was `written` in its `old_text`.
fn is_kept(written: &str, old_text: &str, file: SourceId, new: Version) -> bool {
    let new_text = &new.sources.get(file).text;
    // Of two equal copies, one is enough.
    let mut exposures = new.stack.exposures.iter().filter(|it| it.span.source == file);
    if exposures.any(|it| new_text.get(it.span.range()) == Some(written)) {
        return true;
    }
    // A fix may escape a `$`, remove quotes or indent a line. Count the parts, because `postgres` is also the name of an
    // image.
    let lines = written.lines().map(str::trim_start);
    let mut parts = lines.flat_map(|it| it.split(['$', '"', '\''])).filter(|it| !it.is_empty());
    parts.all(|part| new_text.matches(part).count() >= old_text.matches(part).count())
}

/// Returns the written values of the variables that the `new` version reads from a secret instead. They need not look
/// like passwords, because the editor can move any value.
fn replaced_by_secrets<'a>(old: Version<'a>, new: Version<'a>) -> Vec<RemovedValue<'a>> {
    let mut added_secrets = &external_secrets(new.stack) - &external_secrets(old.stack);
    let new_services: BTreeMap<_, _> =
        new.stack.services.iter().map(|it| (&it.name.value, it)).collect();

    let mut values = Vec::new();
    for service in &old.stack.services {
        let Some(new_service) = new_services.get(&service.name.value) else { continue };
        let had_secret =
            |name: &str| service.secrets.iter().any(|it| text(it.source.as_ref()) == name);
        let secrets = new_service.secrets.iter().map(|it| text(it.source.as_ref()));
        for secret in secrets.filter(|it| !had_secret(it)) {
            // `POSTGRES_PASSWORD` is replaced if the new service has `POSTGRES_PASSWORD_FILE`, or whichever variable
            // its image reads instead, and that points to this secret.
            let is_replaced = |variable: &&Variable| {
                file_support(service, &variable.name).reader().is_some_and(|reader| {
                    let mut variables = new_service.environment.iter();
                    let file = variables.find(|it| it.name.value == reader.variable);
                    file.is_some_and(|it| text(it.value.as_ref()) == reader.reference(secret))
                })
            };
            // Only the variables that are written in a stack file count, and not those from an `env_file`.
            let written = service.environment.iter().filter(|it| it.env_file.is_none());
            // Services can share a secret, as a database and its client do. Only the first asks the user to create it.
            let new_secret = added_secrets.remove(secret).then_some(secret);
            values.extend(
                written.filter(is_replaced).filter_map(|it| removed_value(it, new_secret, old)),
            );
        }
    }
    values
}

/// Returns the text that a stack file loses if a fix removes this `variable` of `environment`. Returns `None` if it is
/// empty, comes from the shell, or is a single variable without a default, as with `DB_PASSWORD: ${DB_PASSWORD}`.
///
/// `secret` is the new secret that replaces the variable.
fn removed_value<'a>(
    variable: &'a Variable,
    secret: Option<&'a str>,
    version: Version<'a>,
) -> Option<RemovedValue<'a>> {
    let value = variable.value.as_ref().filter(|_| !variable.from_shell)?;
    let (name, span) = (variable.name.value.as_str(), variable.place.span);
    let uses: Vec<_> = version.stack.variables.iter().filter(|it| span.contains(it.span)).collect();
    if uses.is_empty() {
        return (!value.is_empty()).then_some(RemovedValue { name, span, value, secret });
    }

    // `${PASSWORD:-hunter2}` and `pa$word` have a part that only the file knows, so their text is kept. It is not what
    // the service gets, though, so the secret must not be created from it.
    let text_at = |span: Span| version.sources.get(span.source).text.get(span.range());
    let written = text_at(value.span())?;
    let is_only_variable = matches!(uses[..], [only] if !only.has_default
        && text_at(only.span) == Some(written.trim_matches(['"', '\''])));
    (!is_only_variable).then_some(RemovedValue { name, span, value: written, secret: None })
}

/// Returns the number of the line at which the `committed` version of a file has the lines of a `span` in its `text`.
///
/// Whole lines are compared, because a password such as `postgres` can also occur by chance.
fn line_with(span: Span, text: &str, committed: &str) -> Option<usize> {
    let start = text[..span.start()].rfind('\n').map_or(0, |it| it + 1);
    let count = text[start..span.end()].lines().count().max(1);
    let wanted: Vec<_> = text[start..].lines().take(count).map(str::trim).collect();
    let lines: Vec<_> = committed.lines().map(str::trim).collect();
    Some(lines.windows(count).position(|it| it == wanted)? + 1)
}
