//! Lays out a release as a POSIX script.

use std::path::Path;

use swarm_plan_core::plural::format_count;
use swarm_plan_core::value::shell;
use swarm_plan_lint::masking::escape::escape_control_chars;
use swarm_plan_project::repository::discovery::RELEASE_SCRIPT_START;

use crate::review::release::{Release, ReleaseStep, StepAction};

/// The exit code of a script that waits for a person.
const WAITING: u8 = 3;

/// Follows the first comment. The directive is for the env files, which `shellcheck` doesn't read, and for quoted names.
const HEADER: &str = "
#
# It replaces only the `docker stack deploy` line of your deploy script. It
# builds no image, logs in to no registry, and creates no external object.
# It deploys the stack files as they are when it runs, so run it right away.
# To start at a later step, pass the number of that step.
#
# shellcheck disable=SC1003,SC1091,SC2013,SC2016
set -e";

impl Release {
    /// Returns the text of the script at the absolute `path`. The paths in its commands start at `directory`.
    pub(crate) fn script(&self, path: &Path, directory: &Path) -> String {
        let mut parts = vec![format!("{RELEASE_SCRIPT_START}{HEADER}")];
        parts.extend(self.notes.iter().map(|it| format!("# {}", escape_control_chars(it))));
        if self.steps.is_empty() {
            parts.push(say(&format!("The swarm already runs this version of {}.", self.label)));
        } else {
            let own_command = format!("sh {}", shell::word(&path.to_string_lossy()));
            parts.push(self.functions(&own_command));
            parts.push(format!("cd {}", shell::word(&directory.to_string_lossy())));
            parts.extend((!self.variables.is_empty()).then(|| self.variables.join("\n")));
            let steps = self.steps.iter().zip(1..);
            parts.extend(steps.map(|(step, number)| self.block(step, number, &own_command)));
        }
        if let Some(command) = &self.removal_afterwards {
            let sentence = "Services that have left the stack file still run. To remove them, run:";
            parts.push(format!("{}\n{}", say(sentence), say(&format!("  {command}"))));
        }
        parts.join("\n\n") + "\n"
    }

    /// Returns the lines that read the argument, and the functions that start a step and end a failed one.
    fn functions(&self, own_command: &str) -> String {
        let count = self.steps.len();
        let numbers: Vec<_> = (1..=count).map(|it| it.to_string()).collect();
        let numbers = numbers.join(" | ");
        let usage = say(&format!("This release has {}.", format_count(count, "step")));
        let resume = shell::word(&format!("To go on once that is fixed, run: {own_command}"));
        format!(
            r#"first_step=${{1:-1}}
case $first_step in
{numbers}) ;;
*) {usage} >&2; exit 2 ;;
esac

begin() {{
  [ "$1" -ge "$first_step" ] || return 1
  current_step=$1
  printf 'Step %s of {count}: %s\n' "$1" "$2"
}}

fail() {{
  printf 'Step %s has failed. %s %s\n' "$current_step" \
    {resume} "$current_step" >&2
  exit 1
}}"#
        )
    }

    /// Returns the lines of the `step` with this `number`.
    fn block(&self, step: &ReleaseStep, number: usize, own_command: &str) -> String {
        let mut lines: Vec<_> = step.commands.iter().flat_map(|it| it.lines(" || fail")).collect();
        if step.action == StepAction::Wait {
            lines.push(say(&if number == self.steps.len() {
                "That is the last step.".to_owned()
            } else {
                format!("After that, go on with: {own_command} {}", number + 1)
            }));
            lines.push(format!("exit {WAITING}"));
        }
        let text = shell::word(&escape_control_chars(&step.text));
        format!("if begin {number} {text}; then\n  {}\nfi", lines.join("\n  "))
    }
}

/// Returns the command that prints a `text` as it is. `echo` would interpret backslashes.
fn say(text: &str) -> String {
    format!(r"printf '%s\n' {}", shell::word(&escape_control_chars(text)))
}
