//! Follows the commit and the clock through the variables of a script.

use std::collections::BTreeMap;

use swarm_plan_lint::deploy_tools::fresh_value::FreshValue;

use crate::repository::discovery::base::placeholder::{self, StringPart};
use crate::repository::discovery::reading::marks::used;
use crate::repository::discovery::shell::ShellState;

impl ShellState {
    /// Returns the exported variables that have a new value in every deploy.
    pub(in crate::repository::discovery) fn fresh_values(&self) -> BTreeMap<String, FreshValue> {
        let unknown = self.given.iter().filter(|name| self.literal(name).is_none());
        unknown.filter_map(|name| Some((name.to_owned(), self.fresh_value_of(name)?))).collect()
    }

    /// Returns what makes the value of a variable new in every deploy, if anything does.
    pub(super) fn fresh_value_of(&self, name: &str) -> Option<FreshValue> {
        // GitLab stores `TAG: $CI_COMMIT_SHA` as it is written.
        self.variables.get(name).map_or_else(
            || FreshValue::of_variable(name),
            |value| {
                in_placeholders(value)
                    .or_else(|| used(value).find_map(|it| FreshValue::of_variable(&it)))
            },
        )
    }

    /// Like [`Self::fresh_value_of`], for the unexpanded right side of an assignment, such as `v1-$(date +%s)`.
    pub(super) fn fresh_value_in(&self, word: &str) -> Option<FreshValue> {
        // In `${TAG:-$(date +%s)}`, the caller can choose another value.
        if word.starts_with('\'') || word.contains(":-") || word.contains(":=") {
            return None;
        }

        let substitution = word.split_once("$(").or_else(|| word.split_once('`'));
        let command = substitution.and_then(|(_, rest)| rest.split([')', '`', '|']).next());
        match command {
            Some(command) if !command.starts_with("echo ") => FreshValue::of_command(command),
            _ => {
                in_placeholders(word).or_else(|| used(word).find_map(|it| self.fresh_value_of(&it)))
            }
        }
    }
}

fn in_placeholders(text: &str) -> Option<FreshValue> {
    if placeholder::is_known(text) {
        return None;
    }
    placeholder::parts(text).into_iter().find_map(|part| match part {
        StringPart::Variable(name, _) => FreshValue::of_variable(name),
        _ => None,
    })
}
