//! Finds the variables of a script that can affect what it deploys. Only these are tracked, because
//! each value that differs between two branches doubles the number of paths to follow.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use aho_corasick::AhoCorasick;
use rustc_hash::FxHashSet;

use crate::repository::discovery::interpreting::programs::renderers;
use crate::repository::discovery::reading::marks::used;

/// Substrings that mark a line whose variables are relevant.
const MARKS: [&str; 17] = [
    "stack", "docker", "compose", "deploy", "cd ", "pushd", "source ", ". ", "cp ", "mv ", "for ",
    "case ", "eval", "find ", "sed -i", "> ", "set ",
];

/// The maximum number of assignments that are considered in one line.
const MAX_PER_LINE: usize = 16;

/// The uses of variables in one script.
#[derive(Debug, Default)]
pub(super) struct VariableMentions {
    /// The variables in marked lines.
    marked: BTreeSet<String>,
    /// The assigned variables, each with those in the rest of its line.
    assignments: Vec<(String, Vec<String>)>,
}

impl VariableMentions {
    /// Scans the `text` of a script for the variables that can affect what it deploys, without parsing it.
    ///
    /// These are the variables in *marked* lines, which have one of the [`MARKS`], such as `docker` or `cd `, name a
    /// renderer such as `envsubst`, call a function of the script, or continue a marked line. Assignments are collected
    /// too, so that [`Self::add_to`] can follow them.
    pub(super) fn of(text: &str) -> Self {
        static MARK: LazyLock<Option<AhoCorasick>> =
            LazyLock::new(|| AhoCorasick::new(MARKS.into_iter().chain(renderers())).ok());
        // Without the searcher, every line counts, so that no variable is missed.
        let has_mark = |line: &str| MARK.as_ref().is_none_or(|it| it.is_match(line));

        let mut found = Self::default();
        let mut functions = BTreeSet::new();
        let mut continues_marked_line = false;
        for line in text.lines().map(str::trim_start).filter(|it| !it.starts_with('#')) {
            // Remember the functions, as in `deploy() {`. The arguments of a call can reach a marked line in its body.
            if let Some((name, _)) = line.split_once("()") {
                functions.insert(name.trim_start_matches("function ").trim());
            }

            let first = line.split_whitespace().next().unwrap_or_default();
            let is_marked = continues_marked_line || has_mark(line) || functions.contains(&first);
            if is_marked {
                found.marked.extend(used(line));
            }
            continues_marked_line = is_marked && line.ends_with('\\');
            found.add_assignments(line);
        }
        found
    }

    /// Adds the assignments of a line whose values can use other variables.
    fn add_assignments(&mut self, line: &str) {
        for (at, _) in line.match_indices('=').take(MAX_PER_LINE) {
            let left = line[..at].trim_end_matches('+');
            let value = &line[at + 1..];
            let before = left.trim_end_matches(|it: char| it.is_ascii_alphanumeric() || it == '_');
            let name = &left[before.len()..];
            if !name.is_empty() && value.contains('$') && self.assignments.len() < 5000 {
                self.assignments.push((name.to_owned(), used(value).collect()));
            }
        }
    }

    /// Adds the variables that can affect what the script deploys to `names`.
    pub(super) fn add_to(&self, names: &mut FxHashSet<String>) {
        /// The number of passes over the assignments, each of which follows a chain one step or more.
        const MAX_PASSES: usize = 6;

        add_missing(names, &self.marked);

        // If `FILE` can affect the deploy, then after `FILE=$STAGE.yml`, so can `STAGE`.
        for _ in 0..MAX_PASSES {
            let before = names.len();
            for (name, sources) in &self.assignments {
                if names.contains(name) {
                    add_missing(names, sources);
                }
            }
            if names.len() == before {
                break;
            }
        }
    }
}

/// Extends `names`, and copies only the names that it lacks.
fn add_missing<'a>(names: &mut FxHashSet<String>, more: impl IntoIterator<Item = &'a String>) {
    for name in more {
        if !names.contains(name) {
            names.insert(name.clone());
        }
    }
}
