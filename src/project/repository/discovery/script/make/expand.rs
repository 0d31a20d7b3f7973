//! Expands the variables and functions of Make.

use swarm_plan_core::limit::Limit;

use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::interpreting::script_facts::{ScriptFacts, ScriptSource};
use crate::repository::discovery::reading::file_matching::SearchAmong;
use crate::repository::discovery::script::budget::{MAX_VALUE, SEARCH, ScriptBudget};
use crate::repository::discovery::script::make::{DEPTH, IncludedAssignment, MakeScope};
use crate::repository::discovery::shell::{ShellInterpreter, is_shell_identifier};

impl MakeScope<'_, '_> {
    /// Expands Make's references in `text`, such as `$(STACK)`, `$@` and `$(addprefix -c ,$(FILES))`. `$$` becomes `$`.
    ///
    /// What cannot be evaluated becomes a placeholder for an unknown value. So does the whole text once the work limit,
    /// `budget`, is reached. `depth` counts the enclosing references, which ends cycles such as `A = $(A)`.
    pub(super) fn expand(&mut self, text: &str, depth: usize) -> String {
        // The unit of the budget is about one copied byte. These are rough estimates for the call and for each byte.
        if !self.budget.spend(64 + 8 * text.len()) {
            return placeholder::unknown();
        }

        let mut expanded = String::with_capacity(text.len());
        let mut rest = text;
        while let Some(dollar) = rest.find('$') {
            // Variables that repeat each other can grow exponentially.
            if expanded.len() > MAX_VALUE {
                self.budget.exceed();
            }
            if self.budget.is_exceeded() {
                return placeholder::unknown();
            }

            expanded.push_str(&rest[..dollar]);
            rest = &rest[dollar + 1..];
            let Some(first) = rest.chars().next() else { break };
            let close = match first {
                '(' => ')',
                '{' => '}',
                '$' => {
                    expanded.push('$');
                    rest = &rest[1..];
                    continue;
                }
                // Without brackets, a name has one character.
                _ => {
                    expanded.push_str(&self.value(&first.to_string(), depth));
                    rest = &rest[first.len_utf8()..];
                    continue;
                }
            };

            let end = closing(rest, first, close);
            let inner = &rest[1..end];
            rest = rest.get(end + 1..).unwrap_or_default();
            let value = if depth > DEPTH {
                placeholder::unknown()
            } else {
                self.reference(inner, depth + 1)
            };
            self.budget.allocate(value.len());
            expanded.push_str(&value);
        }
        expanded + rest
    }

    /// Evaluates the text between the brackets of a reference in a Makefile: a function call such as
    /// `$(notdir $(FILE))`, a substitution such as `$(FILES:.in=.yml)`, or a variable such as `$(STACK)`.
    fn reference(&mut self, inner: &str, depth: usize) -> String {
        if let Some((function, words)) = inner.split_once([' ', '\t']) {
            return self.function(function, words.trim_start(), depth);
        }
        if let Some((name, replacement)) = inner.split_once(':')
            && let Some((from, to)) = replacement.split_once('=')
        {
            let value = self.value(name, depth);
            // Without a `%`, Make replaces the end of each word, so `.in=.yml` means `%.in=%.yml`.
            let (from, to) = if from.contains('%') {
                (from.to_owned(), to.to_owned())
            } else {
                (format!("%{from}"), format!("%{to}"))
            };
            return each(&value, &|it| substitute(it, &from, &to), self.budget);
        }

        // The name can be computed, as in `$(HOST_$(STAGE))`.
        let name = self.expand(inner, depth);
        self.value(&name, depth)
    }

    /// Looks a variable up in Make's order: automatic ones, the Makefile, its env files, and the environment.
    ///
    /// Clears `is_exact` if Make might use another value, as after an assignment inside `ifeq`. A variable that
    /// nothing sets becomes a placeholder, since the user can pass it, as in `make deploy TAG=1`.
    pub(super) fn value(&mut self, name: &str, depth: usize) -> String {
        if let Some(value) = self.automatic.get(name) {
            self.budget.spend(64 + value.len());
            return value.clone();
        }

        // A layer is one set of assignments: those of the command line, of a target, or of the whole Makefile.
        let layer = self.layer_of(name);
        let is_conditional = layer.is_some_and(|it| it.conditional.contains(name));
        // An included file that the repository lacks might assign any variable.
        self.is_exact &= !is_conditional && !self.lacks_include;
        if let Some(value) = layer.and_then(|it| it.values.get(name)) {
            return self.expand_nested(value, depth);
        }

        if let Some(IncludedAssignment { value, is_exact, .. }) = self.included.get(name).cloned() {
            self.is_exact &= is_exact;
            return self.expand_nested(&value, depth);
        }

        if let Some(value) = self.state.variables.get(name) {
            self.budget.spend(value.len());
            // This value is from the environment, and is used as it is. It is not certain with Make's own syntax in it.
            self.is_exact &= !value.contains(['$', '#']);
            return value.to_owned();
        }

        match name {
            // These are set without any assignment. The first of `folders` is the most likely working directory.
            "CURDIR" | "PWD" => path::rooted(self.state.folders.first().map_or("", |it| it)),
            "MAKE" => "make".to_owned(),
            _ => {
                if is_shell_identifier(name) {
                    // Remember that the Makefile expects this variable from its caller.
                    self.inputs.push(name.to_owned());
                }
                placeholder::variable(name, None)
            }
        }
    }

    /// Expands the value of a variable, unless references are nested too deeply.
    fn expand_nested(&mut self, value: &str, depth: usize) -> String {
        if depth > DEPTH { placeholder::unknown() } else { self.expand(value, depth + 1) }
    }

    /// Evaluates a call of a Make function, `$(function words)`, as in `$(addprefix -c ,$(FILES))`. `words` has the
    /// unexpanded arguments. An unsupported function gives a placeholder for an unknown value.
    ///
    /// Some functions are only approximated, well enough to find files. For example, `$(sort …)` keeps the order of its
    /// words. They clear `self.is_exact`, so that the result is not used as the value of a variable in a stack file.
    fn function(&mut self, function: &str, words: &str, depth: usize) -> String {
        // Only these functions count as exact. Any other one clears the flag.
        self.is_exact &=
            matches!(function, "addsuffix" | "addprefix" | "patsubst" | "subst" | "notdir");

        let budget: &ScriptBudget = self.budget;
        // Applies a change to each word of a list.
        let each = |list: &str, change: &dyn Fn(&str) -> String| each(list, change, budget);
        let parts: Vec<&str> = words.splitn(3, ',').collect();
        let mut expanded_argument =
            |at: usize| parts.get(at).map_or(String::new(), |it| self.expand(it, depth));

        match (function, parts.len()) {
            ("wildcard", _) => self.wildcard(words, depth),
            ("addsuffix", 2) => {
                let affix = expanded_argument(0);
                let list = expanded_argument(1);
                each(&list, &|it| format!("{it}{affix}"))
            }
            ("addprefix", 2) => {
                let affix = expanded_argument(0);
                let list = expanded_argument(1);
                each(&list, &|it| format!("{affix}{it}"))
            }
            ("patsubst", 3) => {
                let from = expanded_argument(0);
                let to = expanded_argument(1);
                let list = expanded_argument(2);
                each(&list, &|it| substitute(it, &from, &to))
            }
            ("subst", 3) => {
                let from = expanded_argument(0);
                let to = expanded_argument(1);
                let list = expanded_argument(2);
                if from.is_empty() { list } else { budget.replace(&list, &from, &to) }
            }
            ("foreach", 3) => {
                let name = expanded_argument(0);
                let list = expanded_argument(1);
                self.foreach(name.trim(), &list, parts[2], depth)
            }
            ("notdir", _) => each(&self.expand(words, depth), &|it| path::name(it).to_owned()),
            ("dir", _) => each(&self.expand(words, depth), &|it| format!("{}/", path::folder(it))),
            ("basename", _) => each(&self.expand(words, depth), &|word| {
                word.rsplit_once('.').map_or(word, |(stem, _)| stem).to_owned()
            }),
            ("sort" | "strip" | "abspath" | "realpath", _) => self.expand(words, depth),
            ("shell", _) => self.shell(words, depth),
            // The first argument is assumed not to be empty.
            ("or", _) => expanded_argument(0),
            ("if", _) => expanded_argument(1),
            _ => placeholder::unknown(),
        }
    }

    /// Evaluates Make's `$(wildcard patterns)`: returns the paths of the repository's files that match, separated by
    /// spaces.
    fn wildcard(&mut self, patterns: &str, depth: usize) -> String {
        let patterns = self.expand(patterns, depth);
        // The first of `folders` is the most likely working directory.
        let folder = self.state.folders.first().map_or("", |it| it);

        // Each search and each match counts towards the work limit by a rough estimate. The list ends at that limit.
        let paths: Vec<_> = patterns
            .split_whitespace()
            .take_while(|it| self.budget.spend(SEARCH + 64 * it.len() + self.world.search_cost()))
            .flat_map(|pattern| {
                self.world.matching(&path::join(folder, pattern), SearchAmong::Files)
            })
            .take_while(|file| self.budget.spend(64 + file.path.len()))
            .map(|file| path::rooted(&file.path))
            .collect();
        paths.join(" ")
    }

    /// Evaluates `$(foreach name,list,body)`. The name and the list are already expanded.
    fn foreach(&mut self, name: &str, list: &str, body: &str, depth: usize) -> String {
        // The loop's variable is stored with the automatic ones, such as `$@`, and is restored afterward.
        let shadowed = self.automatic.get(name).cloned();

        let mut results = Vec::new();
        // A long list is cut short by the limits on repetitions and on work.
        for word in self.budget.exceeded_limits.take(Limit::Repetitions, list.split_whitespace()) {
            if !self.budget.spend(64 + name.len() + word.len()) {
                break;
            }
            self.automatic.insert(name.to_owned(), word.to_owned());
            results.push(self.expand(body, depth));
        }

        match shadowed {
            Some(value) => self.automatic.insert(name.to_owned(), value),
            None => self.automatic.remove(name),
        };
        results.join(" ")
    }

    /// Evaluates `$(shell script)`. Only its output counts.
    fn shell(&mut self, script: &str, depth: usize) -> String {
        let script = self.expand(script, depth);
        let place = ScriptSource::default();
        let mut facts = ScriptFacts::with_budget(self.budget.clone());
        let printed =
            ShellInterpreter::new(self.world, &place, &mut facts).printed(&self.state, &script);
        printed.text.map_or_else(placeholder::unknown, |it| each(&it, &str::to_owned, self.budget))
    }
}

/// Applies `change` to each word of a whitespace-separated list.
fn each(list: &str, change: &dyn Fn(&str) -> String, budget: &ScriptBudget) -> String {
    let changed = list.split_whitespace().map(change).take_while(|it| budget.spend(32 + it.len()));
    changed.collect::<Vec<_>>().join(" ")
}

/// Replaces the pattern `from` with `to` in one word, as `$(patsubst …)` does. `%` matches any
/// text.
fn substitute(word: &str, from: &str, to: &str) -> String {
    let Some((start, end)) = from.split_once('%') else {
        return if word == from { to.to_owned() } else { word.to_owned() };
    };
    let stem = word.strip_circumfix(start, end);
    stem.map_or(word.to_owned(), |it| to.replacen('%', it, 1))
}

/// Returns the offset of the bracket that closes the one at the start of `text`, or the length of
/// `text` if it is unclosed.
fn closing(text: &str, open: char, close: char) -> usize {
    let mut depth = 0;
    for (at, it) in text.char_indices() {
        if it == open {
            depth += 1;
        } else if it == close {
            depth -= 1;
            if depth == 0 {
                return at;
            }
        }
    }
    text.len()
}
