//! Lays out a release as a POSIX script.

use std::path::Path;

use swarm_plan_core::parallel::in_parallel;
use swarm_plan_core::plural::format_count;
use swarm_plan_core::value::shell;
use swarm_plan_lint::masking::escape::escape_control_chars;
use swarm_plan_project::repository::discovery::RELEASE_SCRIPT_START;

use crate::review::release::{Release, ReleaseStep, Verification};

/// The exit code of a script that waits for a person.
const WAITING: u8 = 3;

/// Follows the first comment. The directive is for quoted names.
const HEADER: &str = r"
#
# It replaces only the `docker stack deploy` line of your deploy script. It
# builds no image, logs in to no registry, and creates no external object.
# Before each step, it verifies that the stack and the swarm are as reviewed.
#
# shellcheck disable=SC1003,SC2016
set -e

if [ $# -gt 0 ]; then
  echo 'This script takes no arguments. To go on with a release, run the' >&2
  echo 'deploy job again, which reviews what is left.' >&2
  exit 2
fi";

/// Announces a step, and ends the script after a failed one.
const FUNCTIONS: &str = r#"begin() {
  step=$1
  printf 'Step: %s\n' "$step"
}

fail() {
  printf 'Could not %s. Fix the cause, and run the deploy job again.\n' "$step" >&2
  exit 1
}"#;

/// The salted hashes of what a review has seen.
pub(crate) trait ReviewHashes: Sync {
    /// Returns the hash of what the stack sends.
    fn of_stack(&self) -> String;

    /// Returns the hash of the running services with these `names`.
    fn of_services(&self, names: &[&str]) -> String;
}

impl Release {
    /// Returns the shell script of `diff --script`, which runs the steps of this release up to its first stop. The
    /// paths in its commands start at `directory`. Before each step, it checks against the `hashes` that the stack and
    /// the services that it has yet to change are still as reviewed.
    pub(crate) fn script(&self, directory: &Path, hashes: &dyn ReviewHashes) -> String {
        // The script ends at the first step that waits for a person, as for a dump. Only the next review can tell
        // whether they have done it.
        let stop = self.first_stop();
        let step_count = stop.unwrap_or(self.steps.len());

        let mut parts = vec![format!("{RELEASE_SCRIPT_START}{HEADER}")];
        parts.extend(self.notes.iter().map(|it| format!("# {}", escape_control_chars(it))));
        // `verification` is `None` if the steps have no commands.
        if let Some(verification) = self.verification.as_ref().filter(|_| step_count > 0) {
            parts.push(FUNCTIONS.to_owned());
            parts.push(format!("cd {}", shell::word(&directory.to_string_lossy())));
            parts.extend((!self.variables.is_empty()).then(|| self.variables.join("\n")));
            // The hashes are slow on purpose, to resist guessing, so compute them in parallel. `None` stands for the
            // shell function `verify_stack`, which precedes the steps.
            let indexes = std::iter::once(None).chain((0..step_count).map(Some)).collect();
            parts.extend(in_parallel(indexes, |index| match index {
                None => stack_verification(verification, hashes),
                Some(index) => step_lines(&self.steps[index..], verification, hashes),
            }));
        }
        parts.push(stop.map_or_else(|| self.ending(), |index| waiting(&self.steps[index], index)));
        parts.join("\n\n") + "\n"
    }

    /// Returns the index of the first step that waits for a person.
    pub(crate) fn first_stop(&self) -> Option<usize> {
        self.steps.iter().position(|it| it.action.is_stop())
    }

    /// Returns the lines that follow the last step.
    fn ending(&self) -> String {
        let mut lines = Vec::new();
        if let Some(command) = &self.removal_afterwards {
            lines.push(say(
                "Services that have left the stack file still run. To remove them, run:",
            ));
            lines.push(say(&format!("  {command}")));
        }
        lines.push(say(&match self.steps.len() {
            0 => format!("Nothing to deploy for {}.", self.label),
            count => format!("Deployed {} in {}.", self.label, format_count(count, "step")),
        }));
        lines.join("\n")
    }
}

/// Returns the function that ends the script if the stack would send something else than was reviewed.
fn stack_verification(verification: &Verification, hashes: &dyn ReviewHashes) -> String {
    let command = verification.stack.clone().option("--hash", &hashes.of_stack());
    format!("verify_stack() {{\n  {command} || exit 1\n}}")
}

/// Returns the lines of a release script for the first of the `remaining` steps, which must not be empty.
///
/// They first verify that the stack and the running services still have the `hashes` of the review. That covers the
/// services of the later steps too, so that a release which cannot finish ends as early as possible.
fn step_lines(
    remaining: &[ReleaseStep],
    verification: &Verification,
    hashes: &dyn ReviewHashes,
) -> String {
    let step = &remaining[0];
    let names: Vec<_> =
        remaining.iter().flat_map(|it| &it.changed_services).map(String::as_str).collect();
    let verify_swarm =
        verification.swarm.clone().option("--hash", &hashes.of_services(&names)).arguments(&names);

    // `verify_stack`, `begin` and `fail` are shell functions at the top of the script.
    let mut lines = vec![
        "verify_stack".to_owned(),
        format!("{verify_swarm} || exit 1"),
        format!("begin {}", shell::word(&escape_control_chars(&step.text))),
    ];
    lines.extend(step.commands.iter().flat_map(|it| it.lines(" || fail")));
    lines.join("\n")
}

/// Returns the lines that tell a person what to do at a `stop`, and end the script. `done` steps precede it.
fn waiting(stop: &ReleaseStep, done: usize) -> String {
    let mut lines = vec![say(&format!("Now {}.", stop.text))];
    for instruction in &stop.instructions {
        lines.push(say(&instruction.text));
        lines.extend(instruction.lines.iter().map(|it| say(&format!("  {it}"))));
    }
    let progress = if done == 0 {
        "without a change".to_owned()
    } else {
        format!("after {}", format_count(done, "step"))
    };
    lines.push(say(&format!("Stopped {progress}. When you are done, run the deploy job again.")));
    lines.push(format!("exit {WAITING}"));
    lines.join("\n")
}

/// Returns the command that prints a `text` as it is. `echo` would interpret backslashes.
fn say(text: &str) -> String {
    format!(r"printf '%s\n' {}", shell::word(&escape_control_chars(text)))
}
