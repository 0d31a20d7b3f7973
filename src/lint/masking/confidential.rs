//! The values of a stack that its author must not learn: secret variables, and the content of files
//! outside the repository. Output hides them, no request contains them, and no policy judges them.
//!
//! Like the boundary of the repository, the list of outside files belongs to the process. It is empty in
//! the library and in the language server.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use rustc_hash::FxHashSet;
use swarm_plan_core::secret;
use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Stack, VariableUse};

/// The minimum length in bytes of a value that is recognized without its variable.
const MIN_TRACED: usize = 6;

/// Like [`MIN_TRACED`], for a value of lower-case letters, which may be a name such as `postgres`.
const MIN_TRACED_WORD: usize = 16;

/// The maximum number of values that are recognized without their variable.
const MAX_TRACED: usize = 1000;

/// The files outside the repository that were read.
#[derive(Default)]
struct OutsideFiles {
    /// The path of each file, by its content.
    paths: BTreeMap<String, PathBuf>,
    /// The names before `=` or `:` in these files, which a deploy can use as variables.
    names: FxHashSet<String>,
    /// The distinctive values of these names.
    values: Vec<String>,
}

fn with_outside<T>(work: impl FnOnce(&mut OutsideFiles) -> T) -> T {
    static FILES: Mutex<Option<OutsideFiles>> = Mutex::new(None);
    work(FILES.lock().unwrap_or_else(PoisonError::into_inner).get_or_insert_default())
}

/// Records the content of a file outside the repository.
pub fn add_outside_file(path: &Path, text: &str) {
    with_outside(|files| {
        for (before, value) in text.lines().filter_map(|it| it.split_once(['=', ':'])) {
            let mut words = before.rsplit(|c: char| !c.is_ascii_alphanumeric() && c != '_');
            files.names.extend(words.find(|it| !it.is_empty()).map(str::to_owned));

            let value = value.trim().trim_matches(['"', '\'']);
            if is_distinctive(value) && files.values.len() < MAX_TRACED {
                files.values.push(value.to_owned());
            }
        }
        files.paths.insert(text.to_owned(), path.to_owned());
    });
}

/// Returns whether `text` is the content of a file outside the repository.
pub fn is_outside(text: &str) -> bool {
    with_outside(|it| it.paths.contains_key(text))
}

/// Returns whether a file outside the repository may have set a variable.
pub(crate) fn is_outside_variable(name: &str) -> bool {
    with_outside(|it| it.names.contains(name))
}

/// Returns the files outside the repository that were read.
pub(crate) fn outside_files() -> Vec<PathBuf> {
    with_outside(|it| it.paths.values().cloned().collect())
}

fn is_distinctive(value: &str) -> bool {
    let is_word = value.bytes().all(|it| it.is_ascii_lowercase());
    value.len() >= if is_word { MIN_TRACED_WORD } else { MIN_TRACED }
}

/// The confidential values of one stack.
pub struct ConfidentialValues<'a> {
    sources: &'a Sources,
    environment: &'a Environment,
    /// The stack files and env files that are outside the repository.
    outside: FxHashSet<SourceId>,
    /// The strings that use a confidential variable.
    strings: FxHashSet<Span>,
    /// Confidential values. A script or a tool can copy them to a variable with a harmless name.
    values: Vec<String>,
}

impl<'a> ConfidentialValues<'a> {
    /// Finds the values of a stack that its author must not learn from a report: secret variables, and the content of
    /// files outside the repository. The stack was loaded from `sources` with `environment`.
    pub fn new(stack: &Stack, sources: &'a Sources, environment: &'a Environment) -> Self {
        let outside = sources.all().filter(|(_, it)| is_outside(&it.text)).map(|(id, _)| id);
        // A script can copy a secret to a variable with a harmless name, so secrets are also recognized by their
        // values. That needs a distinctive value, since one such as `postgres` also occurs by chance.
        let mut values = with_outside(|it| it.values.clone());
        let credentials = environment.credentials().iter().filter(|it| is_distinctive(it));
        values.extend(credentials.take(MAX_TRACED).cloned());
        let strings = FxHashSet::default();
        let mut found = Self { sources, environment, outside: outside.collect(), strings, values };

        // A variable that is unset, or whose value only the deploy knows, has put no secret into the stack.
        let inserts_secret = |used: &&VariableUse| {
            used.is_set
                && !stack.unknown_variables.contains(&used.name)
                && found.has_variable(&used.name)
        };
        found.strings =
            stack.variables.iter().filter(inserts_secret).map(|it| it.place.span).collect();
        found
    }

    /// Whether the value of a variable of the deploy is confidential.
    pub fn has_variable(&self, name: &str) -> bool {
        let is_secret = match self.environment.get(name) {
            Some(value) => !secret::in_variable(name, value).is_empty(),
            // A deploy tool has variables of its own.
            None => secret::is_secret_name(name),
        };
        is_secret || is_outside_variable(name)
    }

    /// Whether a stack file or an env file is outside the repository.
    pub fn has_file(&self, file: SourceId) -> bool {
        self.outside.contains(&file)
    }

    /// Whether the value that is written at `span` has a confidential part. `value` is the result of
    /// interpolation.
    pub fn has_value(&self, span: Span, value: &str) -> bool {
        let written = self.sources.get(span.source).text.get(span.range()).unwrap_or_default();
        let is_inserted =
            |it: &String| value.contains(it.as_str()) && !written.contains(it.as_str());
        self.has_file(span.source)
            || self.strings.contains(&span)
            || self.values.iter().any(is_inserted)
    }

    /// Like [`Self::has_value`], for a string of the model.
    pub fn has_text(&self, text: &Text) -> bool {
        self.has_value(text.span(), &text.value)
    }
}
