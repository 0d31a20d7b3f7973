//! Finds the files that the deploy commands of a script spell out, without following its conditions.
//!
//! A branch that no path reaches may still run, as after someone edits `ENGINE=compose` at the top of the script. So if
//! discovery skips one of these files, the report has to say that.

use swarm_plan_core::shell::command::{ShellCommand, SimpleCommand};
use swarm_plan_core::shell::{is_assignment, without_wrappers};

use crate::repository::discovery::base::path;
use crate::repository::discovery::reading::script_text::mentions_deploy;
use crate::repository::discovery::shell::run::ShellInterpreter;
use crate::repository::discovery::shell::state::ShellState;

impl ShellInterpreter<'_, '_> {
    /// Records the YAML files in all deploy commands of the script, which starts in `state`.
    pub(in crate::repository::discovery) fn record_named_files(&mut self, state: &ShellState) {
        if self.facts.budget.is_exceeded() || !mentions_deploy(&self.place.text) {
            return;
        }

        let parsed = self.facts.parsed.get(&self.place.text);
        let commands = simple_commands(&parsed.commands).into_iter().filter(|it| is_deploy(it));
        let words = commands.flat_map(|it| &it.words).flat_map(|it| it.split(['=', ',']));
        let files = words.map(|it| it.trim_matches(['"', '\''])).filter(|it| path::is_yaml(it));
        self.facts
            .named_files
            .extend(files.filter(|it| !it.contains('$')).map(|it| state.source(it)));
    }
}

fn is_deploy(command: &SimpleCommand) -> bool {
    let has_verb = command.words.windows(2).any(|it| it[0] == "stack" && it[1] == "deploy");
    let words = &command.words[command.words.iter().take_while(|it| is_assignment(it)).count()..];
    has_verb
        && words.get(without_wrappers(words).start).is_some_and(|it| path::name(it) == "docker")
}

/// Returns the simple commands at any depth.
fn simple_commands(script: &[ShellCommand]) -> Vec<&SimpleCommand> {
    let mut found = Vec::new();
    let mut pending: Vec<_> = script.iter().collect();
    while let Some(command) = pending.pop() {
        match command {
            ShellCommand::Simple(simple) => found.push(simple),
            ShellCommand::Pipe(body)
            | ShellCommand::For { body, .. }
            | ShellCommand::Group { body, .. } => pending.extend(body),
            ShellCommand::If { arms, otherwise } => {
                pending.extend(arms.iter().flat_map(|(head, body)| head.iter().chain(body)));
                pending.extend(otherwise);
            }
            ShellCommand::While { head, body } => pending.extend(head.iter().chain(body)),
            ShellCommand::Case { arms, .. } => {
                pending.extend(arms.iter().flat_map(|(_, body)| body));
            }
            ShellCommand::Function { body, .. } => pending.extend(body.iter()),
            ShellCommand::Redirected(inner, _) => pending.push(inner),
        }
    }
    found
}
