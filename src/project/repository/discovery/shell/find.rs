//! Simulates `find` on the files of the repository.

use regex::Regex;

use crate::repository::discovery::base::path;
use crate::repository::discovery::script::budget::SEARCH;
use crate::repository::discovery::shell::run::ShellInterpreter;
use crate::repository::discovery::shell::state::ShellState;

impl ShellInterpreter<'_, '_> {
    /// Returns the paths that `find` prints for the arguments `words`, as in `find stacks -name '*.yml'`, going by the
    /// files of the repository. Each starts with the directory as the command spells it.
    pub(super) fn find_output(&self, state: &ShellState, words: &[String]) -> Vec<String> {
        let folder = words.first().filter(|it| !it.starts_with('-')).map_or(".", |it| it);
        let folder = folder.trim_end_matches('/');
        let wants_folders = words.windows(2).any(|it| it[0] == "-type" && it[1] == "d");

        // Each word may be a pattern to compile and to try on all files, which counts towards the work limit.
        let size: usize = words.iter().map(String::len).sum();
        let cost = words.len() * (SEARCH / 4 + self.repository_files.search_cost()) + 64 * size;
        if !self.facts.budget.spend(cost) {
            return Vec::new();
        }

        let conditions = Conditions::new(folder, words);
        // The working directory is not always certain, so take the most likely one in which something is found.
        for working_directory in &*state.folders {
            let top = path::join(working_directory, folder);
            let below: Vec<&str> = if wants_folders {
                self.repository_files.directories_below(&top).collect()
            } else {
                self.repository_files.files_below(&top).collect()
            };
            let named = below.iter().map(|it| format!("{folder}/{it}"));
            let found: Vec<String> = named.filter(|it| conditions.hold(it)).collect();
            if !found.is_empty() {
                return found;
            }
        }
        Vec::new()
    }
}

/// A test on a path, such as `-name`.
type Condition<'w> = Box<dyn Fn(&str) -> bool + 'w>;

/// The tests of one `find` command, compiled once for all paths.
struct Conditions<'w> {
    all: Vec<Condition<'w>>,
    /// Alternatives joined by `-o`, of which at least one must match.
    any: Vec<Condition<'w>>,
}

impl<'w> Conditions<'w> {
    /// Compiles the tests among the arguments `words` of a `find` that searches `folder`, such as
    /// `-name '*.yml' -not -path './old/*'`.
    fn new(folder: &'w str, words: &'w [String]) -> Self {
        // As an approximation, any `-o` makes all name and path tests alternatives.
        let has_choice = words.iter().any(|it| matches!(it.as_str(), "-o" | "-or"));

        let mut found = Self { all: Vec::new(), any: Vec::new() };
        for (at, pair) in words.windows(2).enumerate() {
            let Some(holds) = condition(folder, &pair[0], &pair[1]) else { continue };
            let is_name = !matches!(pair[0].as_str(), "-maxdepth" | "-mindepth");
            let is_negated = at > 0 && matches!(words[at - 1].as_str(), "!" | "-not");

            // Exclusions and limits on the depth apply to every alternative.
            if is_negated {
                found.all.push(Box::new(move |path| !holds(path)));
            } else if is_name && has_choice {
                found.any.push(holds);
            } else {
                found.all.push(holds);
            }
        }
        found
    }

    fn hold(&self, path: &str) -> bool {
        self.all.iter().all(|it| it(path))
            && (self.any.is_empty() || self.any.iter().any(|it| it(path)))
    }
}

/// Compiles one test of `find`, such as `-name '*.yml'`, into a predicate for paths that start with `folder`, the
/// searched directory. Returns `None` if `option` is no supported test.
fn condition<'w>(folder: &'w str, option: &str, value: &str) -> Option<Condition<'w>> {
    let depth = move |path: &str| path[folder.len()..].matches('/').count();
    let limit = value.parse::<usize>().ok();

    match option {
        "-iname" => {
            let fits = fits(&value.to_lowercase());
            Some(Box::new(move |path| fits(&path::name(path).to_lowercase())))
        }
        "-name" => {
            let fits = fits(value);
            Some(Box::new(move |path| fits(path::name(path))))
        }
        "-path" | "-wholename" => Some(Box::new(fits(value))),
        "-maxdepth" => Some(Box::new(move |path| limit.is_some_and(|it| depth(path) <= it))),
        "-mindepth" => Some(Box::new(move |path| limit.is_some_and(|it| depth(path) >= it))),
        _ => None,
    }
}

/// Compiles a glob pattern in which `*` also matches `/`.
fn fits(pattern: &str) -> impl Fn(&str) -> bool + use<> {
    let pattern = regex::escape(pattern).replace("\\*", ".*").replace("\\?", ".");
    let pattern = Regex::new(&format!("^{pattern}$"));
    move |text| pattern.as_ref().is_ok_and(|it| it.is_match(text))
}

#[cfg(test)]
mod tests {
    use super::Conditions;

    #[test]
    fn conditions_match_the_same_paths_as_find() {
        let paths = ["./a.yml", "./old/a.yml", "./x/y/a.yaml", "./x/b.txt"];
        for (words, expected) in [
            ("-name *.yml", vec!["./a.yml", "./old/a.yml"]),
            ("-name *.yml -not -path ./old/*", vec!["./a.yml"]),
            ("-name *.yml -o -name *.yaml", vec!["./a.yml", "./old/a.yml", "./x/y/a.yaml"]),
            ("-iname A.Y?ML", vec!["./x/y/a.yaml"]),
            ("-maxdepth 1", vec!["./a.yml"]),
            ("-mindepth 2 -type f ! -name ?.txt", vec!["./old/a.yml", "./x/y/a.yaml"]),
        ] {
            let words: Vec<String> = words.split(' ').map(str::to_owned).collect();
            let conditions = Conditions::new(".", &words);
            let found = paths.into_iter().filter(|it| conditions.hold(it));
            assert_eq!(found.collect::<Vec<_>>(), expected, "{words:?}");
        }
    }
}
