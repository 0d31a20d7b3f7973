//! Makes sure that the user still has each password that a fix removes from a file.

use std::collections::BTreeSet;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::{fs, iter};

use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::Exposure;
use swarm_plan_core::stack::model::{Variable, is_true};

use crate::analysis::fix::Fixed;
use crate::cli::error::{Error, path_for_display};
use crate::cli::write;
use crate::deploy::full_path;
use crate::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use crate::repository::disk::git;
use crate::rules;

/// The folder for saved passwords, beside the stack file.
const FOLDER: &str = ".swarm-plan-secrets";

/// The `.gitignore` with which that folder ignores itself.
const IGNORE_ALL: &str = "*\n";

/// A password that the fixed files no longer have.
pub(super) struct RemovedPassword {
    /// The variable or key that had it.
    name: String,
    value: String,
    /// Its location before the fixes.
    span: Span,
    /// The external secret that takes its place.
    pub secret: Option<String>,
}

impl RemovedPassword {
    /// Finds the passwords of the `old` stack, whose files were `before`, that the fixes remove.
    pub(super) fn all(old: &Stack, before: &Sources, fixed: &Fixed) -> Vec<Self> {
        old.exposures.iter().filter_map(|it| Self::of(it, old, before, fixed)).collect()
    }

    fn of(exposure: &Exposure, old: &Stack, before: &Sources, fixed: &Fixed) -> Option<Self> {
        let span = exposure.span;
        if !fixed.applied.iter().any(|it| it.source == span.source) {
            return None;
        }

        let new = &fixed.analysis.stack;
        let name = exposure.leak.name.clone().unwrap_or_else(|| "password".to_owned());
        if let Some(value) = variable_of(exposure, old).and_then(|it| it.value.as_ref())
            && variable_of(exposure, new).is_none()
        {
            let service = exposure.service.as_ref().and_then(|it| old.service(it));
            let secret = service.and_then(|it| rules::secret_name(old, it, &name));
            let secret = secret.filter(|name| new.secrets.iter().any(|it| it.name.value == *name));
            return Some(Self { name, value: value.value.clone(), span, secret });
        }

        // A fix that only escapes a `$` keeps the password.
        let written = before.get(span.source).text.get(span.range())?;
        let after = &fixed.sources.get(span.source).text;
        let is_kept = written.split('$').all(|part| after.contains(part));
        (!is_kept).then(|| Self { name, value: written.to_owned(), span, secret: None })
    }

    /// Saves the password unless the last commit has it. Returns a message that says where it is, and what to do with it.
    pub(super) fn keep(&self, before: &Sources, swarm: &SwarmSelection) -> Result<String, Error> {
        let source = before.get(self.span.source);
        let file = Path::new(&source.name);
        let name = &self.name;

        if let Some((commit, line)) = self.line_in_last_commit(file, &source.text) {
            let place = format!("line {line} of {} in commit {commit}", path_for_display(file));
            return Ok(match &self.secret {
                Some(secret) => format!("{} with the value from {place}", create(secret, swarm)),
                None => format!("the removed value of `{name}` is in {place}"),
            });
        }

        let folder = file.with_file_name(FOLDER);
        let saved = self.save(&folder).map_err(|source| Error::Create { path: folder, source })?;
        let saved = path_for_display(&saved);
        Ok(match &self.secret {
            Some(secret) => format!(
                "before the deploy, run `{}`, and then delete that file, which has the value of `{name}`",
                SuggestedCommand::docker(swarm, "secret create").arguments([secret, &saved])
            ),
            None => format!(
                "the removed value of `{name}` was saved in {saved}; delete that file once you no longer need it"
            ),
        })
    }

    /// Returns the last commit and a line number in its version of `file`, if that has the password as `text` does.
    ///
    /// Whole lines are compared, because a password such as `postgres` can also occur by chance.
    fn line_in_last_commit(&self, file: &Path, text: &str) -> Option<(String, usize)> {
        let file = fs::canonicalize(file).ok()?;
        let directory = file.parent()?;
        let commit = git::answer(directory, &["rev-parse", "--short", "HEAD"])?;
        let object = format!("{commit}:./{}", file.file_name()?.to_str()?);
        let committed = git::answer(directory, &["cat-file", "blob", &object])?;

        let start = text[..self.span.start()].rfind('\n').map_or(0, |it| it + 1);
        let count = text[start..self.span.end()].lines().count().max(1);
        let wanted: Vec<_> = text[start..].lines().take(count).map(str::trim).collect();
        let lines: Vec<_> = committed.lines().map(str::trim).collect();
        let index = lines.windows(count).position(|it| it == wanted)?;
        Some((commit, index + 1))
    }

    /// Writes the value to a new file in `folder`. An existing file can have the only copy of another value.
    fn save(&self, folder: &Path) -> io::Result<PathBuf> {
        create_ignored_folder(folder)?;

        let name = self.secret.as_ref().unwrap_or(&self.name);
        let name = name.replace(|it: char| !it.is_ascii_alphanumeric() && it != '-', "_");
        let numbered = (2..u16::MAX).map(|number| format!("{name}.{number}"));
        for path in iter::once(name.clone()).chain(numbered).map(|it| folder.join(it)) {
            match write::create_private(&path, &self.value) {
                Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
                result => return result.map(|()| path),
            }
        }
        Err(ErrorKind::AlreadyExists.into())
    }
}

/// Returns the start of a message that asks for a secret to be created from standard input.
pub(super) fn create(secret: &str, swarm: &SwarmSelection) -> String {
    let command = SuggestedCommand::docker(swarm, "secret create").argument(secret).text("-");
    format!("before the deploy, run `{command}`")
}

/// Returns the names of the stack's external secrets.
pub(super) fn external_secrets(stack: &Stack) -> BTreeSet<String> {
    let secrets = stack.secrets.iter().filter(|it| is_true(&it.external));
    secrets.map(|it| it.name.value.clone()).collect()
}

fn variable_of<'a>(exposure: &Exposure, stack: &'a Stack) -> Option<&'a Variable> {
    let service = stack.service(exposure.service.as_ref()?)?;
    let mut written = service.environment.iter().filter(|it| it.env_file.is_none());
    written.find(|it| Some(&it.name.value) == exposure.leak.name.as_ref())
}

fn create_ignored_folder(folder: &Path) -> io::Result<()> {
    // A link could lead to a folder that is committed or published.
    if folder.is_symlink() {
        return Err(io::Error::other("it is a symbolic link"));
    }
    fs::create_dir_all(full_path(folder))?;

    let patterns = folder.join(".gitignore");
    if !patterns.exists() {
        return write::create(&patterns, IGNORE_ALL);
    }
    if fs::read_to_string(&patterns)?.trim() != IGNORE_ALL.trim() {
        return Err(io::Error::other("its .gitignore must have only the line `*`"));
    }
    Ok(())
}
