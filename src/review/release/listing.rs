//! Lays out a release for a report, as commands that can be pasted into a shell.

use swarm_plan_core::plural::format_count;

use crate::review::order::CaptionedLines;
use crate::review::release::obstacle::POINTER_TO_SCRIPT;
use crate::review::release::{Release, ReleaseStep, StepCommand};

impl Release {
    /// Returns the notes, and then the instructions. Without commands, the order is given in words.
    pub(crate) fn listing(&self) -> Vec<CaptionedLines> {
        let label = &self.label;
        let instructions = match (&self.obstacle, &self.steps[..]) {
            (Some(reason), []) => {
                vec![format!("There are no steps for {label}, because {reason}.").into()]
            }
            (Some(_), [_]) => {
                vec![format!("{label} needs only one step, so deploy it as usual.").into()]
            }
            (Some(reason), _) => vec![self.in_words(reason)],
            (None, _) => self.in_commands(),
        };
        self.notes.iter().cloned().map(CaptionedLines::from).chain(instructions).collect()
    }

    /// Lists the steps as numbered sentences, for a release that has no commands. `reason` says why it has none.
    fn in_words(&self, reason: &str) -> CaptionedLines {
        let lines =
            self.steps.iter().zip(1..).map(|(step, number)| format!("{number}. {}", step.text));
        // If the reason already suggests `diff --script`, don't offer a second way. Only that script is sure to have
        // the variables of the deploy.
        let printing = if reason.ends_with(POINTER_TO_SCRIPT) {
            ""
        } else {
            "`swarm-plan config --only SERVICES` prints the stack file for one step. "
        };
        CaptionedLines {
            text: format!(
                "There are no commands for {}, because {reason}. {printing}Make its changes in this order, and wait for each step:",
                self.label
            ),
            lines: lines.collect(),
        }
    }

    /// Lists the steps as commands to paste into a shell. They are split at each *stop*, a step that waits for a person
    /// to dump or restore a database, so that no pasted command can run past it.
    fn in_commands(&self) -> Vec<CaptionedLines> {
        let set_name = if self.has_stack_placeholder { "set STACK to its name, then " } else { "" };
        let count = format_count(self.steps.len(), "step");
        let introduction = format!("To deploy {} in {count}, {set_name}", self.label);
        let mut opening = introduction.as_str();

        let mut listing = Vec::new();
        for part in self.steps.split_inclusive(|it| it.action.is_stop()) {
            if part.iter().any(|it| !it.commands.is_empty()) {
                listing.push(CaptionedLines {
                    text: format!("{opening}run:"),
                    lines: self.chained(part),
                });
                opening = "Then ";
            }
            if let Some(stop) = part.last().filter(|it| it.action.is_stop()) {
                listing.push(format!("{opening}{}.", stop.text).into());
                listing.extend(stop.instructions.iter().cloned());
                opening = "After that, ";
            }
        }
        listing
    }

    /// Joins the commands of some `steps` with `&&`, so that none runs after a failure.
    fn chained(&self, steps: &[ReleaseStep]) -> Vec<String> {
        let variables = self.variables.iter().cloned().map(StepCommand::from);
        let commands: Vec<_> =
            variables.chain(steps.iter().flat_map(|it| it.commands.clone())).collect();
        // A subshell keeps the variables of one environment out of the user's later commands.
        let (start, end) = if self.variables.is_empty() { ("", "") } else { ("(", ")") };

        let mut lines = Vec::new();
        for (command, number) in commands.iter().zip(1..) {
            lines.extend(command.lines(if number == commands.len() { end } else { " &&" }));
        }
        if let Some(first) = lines.first_mut() {
            first.insert_str(0, start);
        }
        lines
    }
}
