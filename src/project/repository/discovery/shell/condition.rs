//! Evaluates the conditions of `if` statements as far as their values are known.

use swarm_plan_core::shell::command::{ShellCommand, SimpleCommand};

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::placeholder::{self, StringPart};
use crate::repository::discovery::shell::run::ShellInterpreter;
use crate::repository::discovery::shell::state::ShellState;

impl ShellInterpreter<'_, '_> {
    /// Evaluates `head`, the condition of an `if`, such as `[ "$STAGE" = prod ]`. Returns `None` for an unknown result
    /// or an unsupported form, so that the caller follows both branches.
    pub(super) fn holds(&mut self, state: &mut ShellState, head: &[ShellCommand]) -> Option<bool> {
        let words = self.test(state, head)?;
        let is_negated = words.first().is_some_and(|it| it == "!");
        let words: Vec<&str> =
            words.iter().skip(usize::from(is_negated)).map(String::as_str).collect();

        let answer = match words.as_slice() {
            // In `[[ … ]]`, a right side with `*` is a pattern, which is not evaluated.
            [a, "=" | "==", b] if placeholder::is_known(a) && placeholder::is_known(b) => {
                if b.contains('*') { None } else { Some(a == b) }
            }
            [a, "!=", b] if placeholder::is_known(a) && placeholder::is_known(b) => {
                if b.contains('*') { None } else { Some(a != b) }
            }
            // An empty value decides nothing, since it can be a guess, as for `${DEBUG:+1}` with an unknown `DEBUG`.
            ["-z", a] if placeholder::is_known(a) && !a.is_empty() => Some(false),
            ["-n", a] if placeholder::is_known(a) && !a.is_empty() => Some(true),
            // A file that the repository lacks, such as an ignored `.env`, may exist at the deploy. Remember the test,
            // since it suggests that the script can do without that file.
            ["-f" | "-e" | "-r" | "-s", path] => {
                let is_there = !self.find(state, path).is_empty();
                if !is_there {
                    self.tested_files.insert(path::name(path).to_owned());
                }
                is_there.then_some(true)
            }
            _ => None,
        };
        answer.map(|it| it != is_negated)
    }

    /// Returns the name and the value of the unknown variable that `head`, the condition of an `if`, tests for
    /// equality. Inside `if [ "$1" = production ]`, `$1` is known to be `production`. Any other form reveals nothing.
    pub(super) fn condition(
        &mut self,
        state: &mut ShellState,
        head: &[ShellCommand],
    ) -> Vec<(String, String)> {
        let Some(words) = self.test(state, head) else { return Vec::new() };
        let [variable, sign, value] = words.as_slice() else { return Vec::new() };
        match placeholder::parts(variable).as_slice() {
            [StringPart::Variable(name, _)]
                if matches!(sign.as_str(), "=" | "==") && placeholder::is_known(value) =>
            {
                vec![((*name).to_owned(), value.clone())]
            }
            _ => Vec::new(),
        }
    }

    /// Returns the expanded arguments if the condition is a single `[`, `[[` or `test` command.
    fn test(&mut self, state: &mut ShellState, head: &[ShellCommand]) -> Option<Vec<String>> {
        let [ShellCommand::Simple(SimpleCommand { words, .. })] = head else { return None };
        let (first, rest) = words.split_first()?;
        if !matches!(first.as_str(), "[" | "[[" | "test") {
            return None;
        }
        let rest = rest.iter().filter(|it| !matches!(it.as_str(), "]" | "]]"));
        Some(rest.map(|it| self.string(state, it)).collect())
    }
}

/// Returns whether a condition asks Docker if a stack exists, as `docker stack ls | grep -q shop` does.
pub(super) fn asks_for_stack(head: &[ShellCommand]) -> bool {
    head.iter().any(|command| match command {
        ShellCommand::Simple(it) => {
            let text = it.words.join(" ");
            ["stack ls", "stack list", "stack ps", "stack services"]
                .iter()
                .any(|it| text.contains(it))
        }
        ShellCommand::Pipe(inner) | ShellCommand::Group { body: inner, .. } => {
            asks_for_stack(inner)
        }
        _ => false,
    })
}
