//! Recognizes the commands that only print a message or test something. They are most of what long scripts run.

use swarm_plan_core::shell::command::{Redirect, ShellCommand, SimpleCommand};

use crate::repository::discovery::shell::run::ShellInterpreter;

/// The most calls of other functions through which a function is still recognized.
const MAX_DEPTH: usize = 3;

impl ShellInterpreter<'_, '_> {
    /// Whether the program of a command has no effect here. Expanding its arguments can still have one.
    pub(super) fn is_quiet_program(&self, command: &SimpleCommand) -> bool {
        let is_quiet = |program: &String| {
            matches!(program.as_str(), "echo" | "printf" | "true" | ":" | "[" | "[[" | "test")
                && !self.functions.contains_key(program)
        };
        self.captures == 0 && command.words.first().is_some_and(is_quiet) && is_direct(command)
    }

    /// Whether the body of a function has no effect here, as that of a function that logs.
    pub(super) fn is_quiet_function(&self, body: &[ShellCommand]) -> bool {
        self.captures == 0 && self.are_quiet(body, MAX_DEPTH)
    }

    fn are_quiet(&self, commands: &[ShellCommand], depth: usize) -> bool {
        commands.iter().all(|command| match command {
            ShellCommand::Simple(simple) => self.is_quiet_command(simple, depth),
            ShellCommand::Group { body, .. } => self.are_quiet(body, depth),
            _ => false,
        })
    }

    /// Whether neither a command nor its arguments have an effect. It may call functions up to this `depth`.
    fn is_quiet_command(&self, command: &SimpleCommand, depth: usize) -> bool {
        let Some(program) = command.words.first() else { return false };
        if !is_direct(command) {
            return false;
        }

        let is_quiet = match self.functions.get(program) {
            Some(body) => {
                depth > 0 && self.facts.budget.spend(64) && self.are_quiet(body, depth - 1)
            }
            None => program == "local" || self.is_quiet_program(command),
        };
        is_quiet && self.facts.budget.spend(16) && command.words.iter().all(|it| only_reads(it))
    }
}

/// Whether a command neither reads nor writes a file by redirection.
fn is_direct(command: &SimpleCommand) -> bool {
    command.redirects.iter().all(|it| matches!(it, Redirect::Other))
}

/// Whether expanding a word runs no command and assigns no variable.
fn only_reads(word: &str) -> bool {
    let assigns = word.split_once("${").is_some_and(|(_, rest)| rest.contains('='));
    !assigns && !word.contains('`') && !word.contains("$(") && !word.contains("<(")
}
