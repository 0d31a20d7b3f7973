//! Env files that a tool writes, or reads in a different syntax than Docker.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::{Files, clean};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::value::interpolation::substitute;

/// The maximum size in bytes of a value after interpolation. Docker does not read longer lines.
const MAX_VALUE: usize = 1 << 15;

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
            Some((generated, content)) if clean(generated) == clean(path) => {
                Ok(content.as_bytes().to_vec())
            }
            _ => Err(error),
        })
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.disk.size(path).or_else(|_| self.read(path).map(|it| it.len() as u64))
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
        Ok(match String::from_utf8(self.disk.read(path)?) {
            Ok(text) if self.raw.borrow().contains(&clean(path)) => text.into_bytes(),
            Ok(text) => translate(&text, self.environment).into_bytes(),
            Err(error) => error.into_bytes(),
        })
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.disk.size(path)
    }

    fn is_tracked(&self, path: &Path) -> bool {
        self.disk.is_tracked(path)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        self.disk.is_ignored(path)
    }
}

/// Removes `export`, quotes and trailing comments, and interpolates variables. Lines keep their numbers,
/// so a value with several lines is reduced to its first.
fn translate(text: &str, environment: &Environment) -> String {
    let mut translated = String::with_capacity(text.len());
    let mut earlier: BTreeMap<&str, String> = BTreeMap::new();
    let mut budget = 64 * MAX_VALUE;
    let mut lines = text.trim_start_matches('\u{feff}').lines();
    while let Some(line) = lines.next() {
        let line = line.trim();
        let line = line.strip_prefix("export ").map_or(line, str::trim_start);
        let Some((name, value)) = line.split_once(['=', ':']).filter(|_| !line.starts_with('#'))
        else {
            translated.extend([line, "\n"]);
            continue;
        };
        let (name, value) = (name.trim_end(), value.trim_start());
        let quote = value.chars().next().filter(|it| matches!(it, '"' | '\''));
        let mut line_count = 1;
        let mut value = match quote {
            None => value.split(" #").next().unwrap_or_default().trim_end().to_owned(),
            Some(quote) => {
                let (inner, mut is_closed) = unquote(&value[1..], quote);
                while !is_closed && let Some(line) = lines.next() {
                    is_closed = unquote(line, quote).1;
                    line_count += 1;
                }
                inner
            }
        };
        if quote != Some('\'') && value.contains('$') && value.len() < 1024 {
            let lookup = |name: &str| environment.get(name).or_else(|| earlier.get(name)).cloned();
            let done = substitute(&value, &lookup);
            let fits = |it: &String| it.len() < MAX_VALUE.min(budget) && !it.contains('\n');
            if let Some(result) = done.result.ok().filter(|it| !done.unset && fits(it)) {
                budget -= result.len();
                value = result;
            }
        }
        translated.extend([name, "=", &value, &"\n".repeat(line_count)]);
        earlier.insert(name, value);
    }
    translated
}

/// Returns the text before the closing quote, and whether there is such a quote.
fn unquote(text: &str, quote: char) -> (String, bool) {
    let mut inner = String::new();
    let mut characters = text.chars().peekable();
    while let Some(character) = characters.next() {
        if character == quote {
            return (inner, true);
        }
        let is_escaped =
            |it: &char| character == '\\' && (*it == quote || quote == '"' && *it == '\\');
        inner.push(characters.next_if(is_escaped).unwrap_or(character));
    }
    (inner, false)
}
