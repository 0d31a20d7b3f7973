//! Env files that a tool writes, or reads in a different syntax than Docker.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::{FileKind, Files, has_replaced_bytes, normalize_path};
use swarm_plan_core::stack::environment::Environment;

use crate::deploy_tools::compose::template::VariableReference;
use crate::deploy_tools::env_file;

/// Files, and an env file that the tool writes before it deploys.
pub(super) struct GeneratedEnvFile<'a> {
    pub(super) disk: &'a dyn Files,
    /// The absolute path and the known part of the content.
    pub(super) generated: Option<(PathBuf, &'a str)>,
}

impl Files for GeneratedEnvFile<'_> {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        // A file that is in the repository is still checked, for example for secrets.
        self.disk.read(path).or_else(|error| match &self.generated {
            Some((generated, content)) if normalize_path(generated) == normalize_path(path) => {
                Ok(content.as_bytes().to_vec())
            }
            _ => Err(error),
        })
    }

    fn read_hint(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.disk.read_hint(path)
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.disk.size(path).or_else(|_| self.read(path).map(|it| it.len() as u64))
    }

    fn is_executable(&self, path: &Path) -> Option<bool> {
        self.disk.is_executable(path)
    }

    fn is_tracked(&self, path: &Path) -> bool {
        self.disk.is_tracked(path)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        self.disk.is_ignored(path)
    }
}

/// Env files in the syntax of Compose, translated line by line into the syntax of Docker.
pub(super) struct ComposeEnvFiles<'a> {
    pub(super) disk: &'a dyn Files,
    pub(super) environment: &'a Environment,
    /// The absolute paths of the files that already have the syntax of Docker.
    pub(super) raw: &'a RefCell<BTreeSet<PathBuf>>,
}

impl Files for ComposeEnvFiles<'_> {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        let bytes = self.disk.read(path)?;
        if self.raw.borrow().contains(&normalize_path(path)) {
            return Ok(bytes);
        }

        // Compose skips a comment in any encoding. If a value has an invalid byte, or the file is in UTF-16, Docker's
        // parser gets the bytes and reports them.
        let text = FileKind::Other.decode(&bytes).ok().filter(|_| !bytes.contains(&0));
        let translated = text.map(|it| translate(&it, self.environment));
        let is_valid = |it: &String| str::from_utf8(&bytes).is_ok() || !has_replaced_bytes(it);
        Ok(translated.filter(is_valid).map_or(bytes, String::into_bytes))
    }

    fn read_hint(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.disk.read_hint(path)
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.disk.size(path)
    }

    fn is_executable(&self, path: &Path) -> Option<bool> {
        self.disk.is_executable(path)
    }

    fn is_tracked(&self, path: &Path) -> bool {
        self.disk.is_tracked(path)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        self.disk.is_ignored(path)
    }
}

/// Translates an env file from the syntax of Compose into that of Docker: removes `export`, quotes and trailing
/// comments, and interpolates variables. Lines keep their numbers, so a line break in a value is written as `\n`.
fn translate(text: &str, environment: &Environment) -> String {
    let file = env_file::parse(text);
    let mut lines: Vec<String> = vec![String::new(); text.split(['\n', '\r']).count()];
    // A line that cannot be parsed goes to Docker's parser as it is.
    for it in &file.given_up {
        text[it.range.clone()].clone_into(&mut lines[it.line - 1]);
    }
    // A bare `NAME` has no value to translate.
    for it in file.assignments.iter().filter(|it| it.text.is_none()) {
        lines[it.line - 1].clone_from(&it.name);
    }

    let knows_all_variables = !environment.unknown().variables && !environment.given().others;
    // Decides whether a variable without a value expands as unset, or stays as it is written because the deploy sets
    // it. If the deploy only might set it, a default as in `${A:-x}` is the likeliest value, so that is expanded.
    let is_unset = |it: &VariableReference| {
        !environment.given().names.contains(it.name)
            && (knows_all_variables || it.operator.ends_with('-'))
    };
    let lookup = |name: &str, earlier: Option<&String>| environment.get(name).or(earlier).cloned();
    for (it, value) in file.values_with_unset(lookup, is_unset) {
        lines[it.line - 1] = format!("{}={}", it.name, value.replace('\n', "\\n"));
    }
    lines.join("\n")
}
