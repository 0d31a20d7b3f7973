//! Makes sure that the user still has each password that a fix removes from a file.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::Exposure;
use swarm_plan_core::stack::model::{Variable, is_true};

use crate::analysis::fix::Fixed;
use crate::analysis::prepare;
use crate::deploy::DeployInputs;
use crate::deploy::fixing::RemainingStep;
use crate::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use crate::repository::disk::{path_for_display, saved_passwords};
use crate::rules;

/// A stack, and the sources that it was loaded from.
#[derive(Clone, Copy)]
pub(super) struct Version<'a> {
    pub stack: &'a Stack,
    pub sources: &'a Sources,
}

/// A password that the fixed files no longer have.
#[derive(Clone)]
pub(crate) struct RemovedPassword {
    /// The variable or key that had it.
    name: String,
    value: String,
    file: PathBuf,
    /// The external secret that takes its place.
    secret: Option<String>,
    /// The last commit and the number of a line in its version of the file, if that has the password.
    committed: Option<(String, usize)>,
}

/// Returns the passwords that the fixes remove from the files `before` them, and the other secrets that they declare.
pub(super) fn removed_by(
    fixed: &Fixed,
    before: &Sources,
    inputs: &DeployInputs,
) -> (Vec<RemovedPassword>, BTreeSet<String>) {
    let mut sources = before.clone();
    let stack = prepare(&mut sources, inputs.context()).stack;
    let new = Version { stack: &fixed.analysis.stack, sources: &fixed.sources };
    let passwords = RemovedPassword::between(Version { stack: &stack, sources: &sources }, new);

    let mut secrets = &external_secrets(new.stack) - &external_secrets(&stack);
    for secret in passwords.iter().flat_map(|it| &it.secret) {
        secrets.remove(secret);
    }
    (passwords, secrets)
}

impl RemovedPassword {
    /// Finds the passwords that leave any file. It compares texts, because the merged stack lacks an overridden value.
    pub(super) fn between(old: Version, new: Version) -> Vec<Self> {
        let mut commits = BTreeMap::new();
        let mut removed = Vec::new();
        for exposure in &old.stack.exposures {
            let source = old.sources.get(exposure.span.source);
            let Some(file) = edited_version(exposure.span.source, old, new) else { continue };
            let written = source.text.get(exposure.span.range()).unwrap_or_default();
            let name = exposure.leak.name.clone().unwrap_or_else(|| "password".to_owned());

            let secret = secret_for(exposure, &name, old.stack, new.stack);
            if secret.is_none() && is_kept(written, &source.text, file, new) {
                continue;
            }

            let path = Path::new(&source.name);
            let commit =
                commits.entry(file).or_insert_with(|| saved_passwords::last_committed(path));
            let committed = commit.as_ref().and_then(|(commit, text)| {
                Some((commit.clone(), line_with(exposure.span, &source.text, text)?))
            });
            let value = variable_of(exposure, old.stack)
                .and_then(|it| it.value.as_ref())
                .filter(|_| secret.is_some());
            let value = value.map_or(written, |it| &it.value).to_owned();
            removed.push(Self { name, value, file: path.to_owned(), secret, committed });
        }
        removed
    }

    /// Whether the file has the only copy.
    pub(super) fn needs_saving(&self) -> bool {
        self.committed.is_none()
    }

    /// Says where the password is, and what to do with it. It is `saved` in that file, unless Git has it.
    fn instruction(&self, saved: Option<&Path>, swarm: &SwarmSelection) -> Option<String> {
        let name = &self.name;
        if let Some((commit, line)) = &self.committed {
            let place =
                format!("line {line} of {} in commit {commit}", path_for_display(&self.file));
            return Some(match &self.secret {
                Some(secret) => format!("{} with the value from {place}", create(secret, swarm)),
                None => format!("the removed value of `{name}` is in {place}"),
            });
        }

        let saved = path_for_display(saved?);
        Some(match &self.secret {
            Some(secret) => format!(
                "before the deploy, run `{}`, and then delete that file, which has the value of `{name}`",
                SuggestedCommand::docker(swarm, "secret create").arguments([secret, &saved])
            ),
            None => format!(
                "the removed value of `{name}` was saved in {saved}; delete that file once you no longer need it"
            ),
        })
    }

    /// Says what the user would have to do, for fixes that are only shown.
    pub(crate) fn instruction_in_preview(&self, swarm: &SwarmSelection) -> Option<String> {
        let create = create(self.secret.as_ref()?, swarm);
        Some(format!("{create} with the value that would be removed from the file"))
    }
}

/// The copies of the passwords that some fixes remove.
#[derive(Debug, Default)]
pub(crate) struct SavedPasswords {
    /// The file of each password, by its index. One that Git has needs none.
    files: BTreeMap<usize, PathBuf>,
}

/// The reason why a password could not be saved in a folder.
#[derive(Debug)]
pub(crate) struct SaveError {
    pub folder: PathBuf,
    pub source: io::Error,
}

impl SavedPasswords {
    /// Saves all `passwords` that Git doesn't have, or else none.
    pub(crate) fn save(passwords: &[RemovedPassword]) -> Result<Self, SaveError> {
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
    pub(crate) fn delete(self) {
        for path in self.files.values() {
            if let Err(error) = saved_passwords::delete(path) {
                log::debug!("the copy of a password was not deleted: {error}");
            }
        }
    }

    /// Says where each of the `passwords` that it was saved from is now, and what to do with it.
    pub(crate) fn instructions(
        &self,
        passwords: &[RemovedPassword],
        swarm: &SwarmSelection,
    ) -> Vec<String> {
        let numbered = passwords.iter().enumerate();
        numbered
            .filter_map(|(index, it)| {
                it.instruction(self.files.get(&index).map(PathBuf::as_path), swarm)
            })
            .collect()
    }
}

impl RemainingStep {
    /// Words the step for the user of this `swarm`.
    pub(crate) fn instruction(&self, swarm: &SwarmSelection) -> String {
        match self {
            Self::OfHelp(text) => text.clone(),
            Self::CreateSecret(secret) => create(secret, swarm),
        }
    }
}

/// Returns the start of a message that asks for a secret to be created from standard input.
fn create(secret: &str, swarm: &SwarmSelection) -> String {
    let command = SuggestedCommand::docker(swarm, "secret create").argument(secret).text("-");
    format!("before the deploy, run `{command}`")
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
    // A fix may escape a `$` or remove quotes. Count the parts, because `postgres` is also the name of an image.
    let mut parts = written.split(['$', '"', '\'']).filter(|it| !it.is_empty());
    parts.all(|part| new_text.matches(part).count() >= old_text.matches(part).count())
}

/// Returns the secret that the `new` version has in place of the variable `name`.
fn secret_for(exposure: &Exposure, name: &str, old: &Stack, new: &Stack) -> Option<String> {
    variable_of(exposure, old)?;
    let secret = rules::secret_name(old, old.service(exposure.service.as_ref()?)?, name)?;
    let declares = |stack: &Stack| stack.secrets.iter().any(|it| it.name.value == secret);
    (declares(new) && !declares(old)).then_some(secret)
}

/// Returns the variable whose value has a password, unless another file overrides it.
fn variable_of<'a>(exposure: &Exposure, stack: &'a Stack) -> Option<&'a Variable> {
    let service = stack.service(exposure.service.as_ref()?)?;
    let mut written = service.environment.iter().filter(|it| it.env_file.is_none());
    written.find(|it| {
        Some(&it.name.value) == exposure.leak.name.as_ref()
            && it.place.span.source == exposure.span.source
    })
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
