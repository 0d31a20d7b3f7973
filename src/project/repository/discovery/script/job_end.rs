//! Finds the deploys with which a CI job ends, so that nothing checks their result.
//!
//! The `ShellInterpreter` skips the commands that seem unrelated to a deploy, but any of them could be a check. So this
//! reads a job backwards, as it is written, and stops at the first command that it doesn't know.

use indexmap::IndexSet;
use swarm_plan_core::shell::command::{Redirect, ShellCommand, SimpleCommand};
use swarm_plan_core::shell::{self, WrapperTarget, program_name, without_wrappers};
use swarm_plan_core::source::Sources;
use swarm_plan_core::yaml::Node;

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::interpreting::script_facts::DeployCommand;
use crate::repository::discovery::reading::script_text::read_script;
use crate::repository::discovery::script::scope::replace_template_expressions;

/// The most scripts and compound commands inside each other that are followed.
const MAX_DEPTH: usize = 8;

/// Programs that print, tidy up or branch, and so cannot notice a rollback.
const HARMLESS: [&str; 8] = ["[", "[[", "echo", "exit", "printf", "rm", "test", "true"];

/// Stands for a step that runs no script of the job, such as an action. Like any unknown program, it might be a check.
const UNKNOWN_STEP: &str = "unknown-step";

/// Returns the script of each step of a `job`, in a workflow of a CI system such as GitHub, Gitea or Drone.
pub(super) fn scripts_of_steps(job: &Node) -> Vec<String> {
    let steps = job.get("steps").unwrap_or(job);
    let named = steps.as_map().into_iter().flat_map(|it| &it.entries).map(|it| &it.node);
    let steps = steps.as_list().unwrap_or_default().iter().chain(named);

    // Such a step only reports an earlier failure.
    let is_for_failure = |step: &Node| {
        step.get("if").and_then(Node::as_text).is_some_and(|it| it.contains("failure()"))
    };
    steps.filter(|it| !is_for_failure(it)).map(script_of_step).collect()
}

fn script_of_step(step: &Node) -> String {
    let run = step.get("run").map(|it| it.get("command").unwrap_or(it));
    // An action or a plugin for SSH takes the commands as an input.
    let over_ssh = || step.get("with").or_else(|| step.get("settings"))?.get("script");
    let script = run.or_else(|| step.get("commands")).or_else(over_ssh);
    script.map_or_else(|| UNKNOWN_STEP.to_owned(), |it| joined(std::slice::from_ref(it)))
}

/// Returns the strings in some `nodes`, and in their lists, as the lines of one script.
pub(super) fn joined(nodes: &[Node]) -> String {
    let lines = nodes.iter().map(|node| match node.as_list() {
        Some(items) => joined(items),
        None => {
            node.as_text().map_or_else(|| UNKNOWN_STEP.to_owned(), replace_template_expressions)
        }
    });
    lines.collect::<Vec<_>>().join("\n")
}

/// Whether a pipeline runs `swarm-plan watch` without a command, as a job does that checks the deploy of an earlier one.
pub(super) fn has_separate_watch(pipeline: &Sources) -> bool {
    let mut lines = pipeline.all().flat_map(|(_, file)| file.text.lines());
    lines.any(|it| it.contains("swarm-plan watch") && !it.contains(" -- "))
}

/// Marks those `deploys` of a CI job after which it runs no command that could notice a failed update or a rollback.
///
/// `scripts` has the commands of the job's steps in order, and `pipeline` is the path of the main CI file.
pub(super) fn mark_last_deploys(
    tree: &Tree,
    pipeline: &str,
    scripts: &[String],
    deploys: &mut [DeployCommand],
) {
    // A matrix or a loop reaches one line several times.
    let places: IndexSet<_> = deploys.iter().map(|it| (it.path.clone(), it.line)).collect();
    // Read backward, and count the deploy commands up to the first other command that might be a check.
    let mut end = JobEnd { tree, places: &places, deploys: 0 };
    end.read_script(&scripts.join("\n"), MAX_DEPTH);

    // Assume that the counted commands are the last ones in `places`. They are *unwatched*: nothing checks them.
    let first_unwatched = places.len().saturating_sub(end.deploys);
    for deploy in deploys {
        let index = places.get_index_of(&(deploy.path.clone(), deploy.line));
        if index.is_some_and(|it| it >= first_unwatched) {
            deploy.method.unwatched_in = Some(pipeline.to_owned());
        }
    }
}

/// Reads a job backwards. Each method returns whether it has got to the start of its part without meeting a possible check.
struct JobEnd<'a, 't> {
    tree: &'a Tree<'t>,
    /// The path and the line of each deploy command of the job, in their order.
    places: &'a IndexSet<(String, usize)>,
    /// The number of deploy commands so far.
    deploys: usize,
}

impl JobEnd<'_, '_> {
    fn read_script(&mut self, text: &str, depth: usize) -> bool {
        let script = shell::parse(text);
        script.error.is_none() && self.read_commands(&script.commands, depth)
    }

    /// Reads the `commands` of a CI job backward, and counts the deploys among them. Returns `false` at the first
    /// command that might check the result of an earlier deploy.
    ///
    /// `depth` is the number of nested levels that may still be followed. Whatever is not followed might be such a
    /// check.
    fn read_commands(&mut self, commands: &[ShellCommand], depth: usize) -> bool {
        let Some(depth) = depth.checked_sub(1) else { return false };
        commands.iter().rev().all(|command| match command {
            ShellCommand::Simple(simple) => self.read_simple(simple, depth),
            ShellCommand::Pipe(body)
            | ShellCommand::Group { body, .. }
            | ShellCommand::For { body, .. } => self.read_commands(body, depth),
            ShellCommand::If { arms, otherwise } => {
                self.read_commands(otherwise, depth)
                    && arms.iter().rev().all(|(condition, body)| {
                        self.read_commands(body, depth) && self.read_commands(condition, depth)
                    })
            }
            // Other commands, such as a `while` that polls a service, are not followed.
            _ => false,
        })
    }

    /// Reads one command on the way backward through a CI job, and counts it if it is a deploy. Returns `false` if it
    /// might check the result of an earlier deploy, as `curl` or any unknown program might.
    fn read_simple(&mut self, command: &SimpleCommand, depth: usize) -> bool {
        let unwrapped = without_wrappers(&command.words);
        let words: Vec<_> = command.words[unwrapped.start..].iter().map(String::as_str).collect();
        let program = words.first().map_or("", |it| program_name(it));
        let is_remote = matches!(program, "ssh" | "sshpass");

        // `swarm-plan watch -- docker stack deploy …` checks its deploy.
        let is_watched = words.iter().any(|it| program_name(it) == "swarm-plan");
        let deploys = words.windows(2).any(|it| matches!(it, ["stack", "deploy" | "up"]));
        // Behind `ssh`, the command can be unquoted, as in `ssh host docker stack deploy …`.
        if deploys && !is_watched && (program == "docker" || is_remote) {
            self.deploys += 1;
            return true;
        }

        // For `ssh host '…'` and `sh -c '…'`, the inner script decides.
        let runs_text = matches!(unwrapped.target, WrapperTarget::Script | WrapperTarget::Input);
        if is_remote || runs_text {
            return !is_watched
                && inner_script(command).is_some_and(|it| self.read_script(it, depth));
        }
        // So does a script of the repository that has one of the job's deploys, such as `./deploy.sh`.
        if let Some((script, _)) = self.places.iter().find(|(it, _)| path::name(it) == program) {
            return read_script(self.tree, script).is_some_and(|it| self.read_script(&it, depth));
        }

        let tidies_up =
            program == "docker" && words.iter().any(|it| matches!(*it, "logout" | "prune"));
        // Even an `echo` can hide a check, as in `echo "$(curl …)"`.
        let runs_another_command = words.iter().any(|it| it.contains("$(") || it.contains('`'));
        (tidies_up || HARMLESS.contains(&program)) && !runs_another_command
    }
}

/// Returns the script that `ssh` or a shell gets, in a here-document or as the last argument.
fn inner_script(command: &SimpleCommand) -> Option<&str> {
    let here = command.redirects.iter().find_map(|it| match it {
        Redirect::Here { text, .. } => Some(text.as_str()),
        _ => None,
    });
    let last = command.words.last()?;
    let unquoted = || ['"', '\''].into_iter().find_map(|it| last.strip_circumfix(it, it));
    here.or_else(unquoted)
}
