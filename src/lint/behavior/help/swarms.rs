//! Joins helps that say the same about different swarms.

use std::sync::LazyLock;

use indexmap::IndexSet;
use regex::Regex;
use swarm_plan_core::plural::join_at_most;

use crate::behavior::help::option::{HelpAction, HelpOption};
use crate::behavior::help::{Help, with_clause};

/// The most commands for other swarms that an option spells out.
const MAX_SWARMS: usize = 4;

/// The words that introduce those commands.
const ELSEWHERE: &str = "do the same with";

/// The options with which a suggested command selects its swarm.
static SELECTION: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r" (?:(?:--context|--config|--host|-H) [^ `]+|--tls[^ `]*)")
        .expect("a valid pattern")
});

impl Help {
    /// Returns its text without the options that select a swarm, for comparing it with that of another environment.
    pub fn for_any_swarm(&self) -> String {
        SELECTION.replace_all(&self.to_string(), "").into_owned()
    }

    /// Extends this help so that it also covers the same finding on other swarms, whose helps are `others`.
    ///
    /// For example, an option that says to run a command with `--context prod` gains the clause "do the same with",
    /// followed by the command for `--context staging`.
    pub fn add_commands_for_swarms_of(&mut self, others: &[Self]) {
        for (index, option) in self.options.iter_mut().enumerate() {
            let own = option.commands();
            // A twin runs the same subcommand on another swarm. Its arguments can differ, as the names of nodes do.
            let is_twin = |command: &String| {
                own.iter().any(|it| action(it) == action(command))
                    && own.iter().all(|it| selection(it) != selection(command))
            };
            let counterparts = others.iter().filter_map(|it| it.options.get(index));
            let twins: IndexSet<_> =
                counterparts.flat_map(HelpOption::commands).filter(is_twin).collect();

            // Find the last text of the option. If it has `ELSEWHERE`, an earlier call has already added the other
            // swarms.
            let (HelpAction::Words(end) | HelpAction::Run { rest: end, .. }) = &mut option.action;
            let end = option.steps.last_mut().unwrap_or(end);
            if twins.is_empty() || end.contains(ELSEWHERE) {
                continue;
            }
            // If the option has lines to copy, the commands join those. Otherwise, they go into that last text.
            if option.snippets.is_empty() {
                let quoted: Vec<_> = twins.iter().map(|it| format!("`{it}`")).collect();
                *end = with_clause(
                    end,
                    &format!("{ELSEWHERE} {}", join_at_most(&quoted, MAX_SWARMS, "and")),
                );
            } else {
                option.snippets.extend(twins);
            }
        }
    }
}

/// Returns the first words of a command, such as `docker node update`.
fn action(command: &str) -> Vec<String> {
    SELECTION.replace_all(command, "").split(' ').take(3).map(str::to_owned).collect()
}

fn selection(command: &str) -> Vec<&str> {
    SELECTION.find_iter(command).map(|it| it.as_str()).collect()
}
