//! The sentences about what the owner of a repository might know better than a report does.

use std::path::PathBuf;

use swarm_plan_lint::deploy_tools::command::SuggestedCommand;
use swarm_plan_project::deploy::supplied::SuppliedInput;

use crate::output::escape_control_chars;
use crate::review::text::join_abbreviated;

/// What the owner of a repository might have to correct.
#[derive(Clone, Debug, Default)]
pub(crate) struct Corrections {
    /// The labels of the stacks that no command names.
    pub guessed: Vec<String>,
    /// What the deploy of a stack with errors might supply, and the `swarm-plan add` that says so.
    pub listing: Option<(SuppliedInput, String)>,
    /// The `swarm-plan add` that states the tool of a listed stack, whose errors are lowered without it.
    pub raising: Option<String>,
    /// A file with errors or warnings that may have been mistaken for a stack.
    pub guessed_file: Option<PathBuf>,
    /// Whether Docker refuses a stack whose deploy was not read, and so might render it.
    pub suggests_rendering: bool,
    /// Whether a file is missing that would be unknown if Git ignored it.
    pub suggests_ignoring: bool,
}

impl Corrections {
    /// Says how to correct what has probably caused false findings.
    pub(super) fn likely(&self) -> Vec<String> {
        let listing = self.advice_to_list().filter(|_| !self.might_lack_stack_file());
        self.advice_to_remove().into_iter().chain(listing).collect()
    }

    /// Says how to correct what might have caused false findings, although nothing in the repository shows that.
    pub(super) fn possible(&self) -> Option<String> {
        const RENDERING: &str = "If your deploy edits the files first, set `placeholders` or `rewritten-by` in swarm-plan.toml.";
        const IGNORING: &str =
            "If a missing file exists only where you deploy, add it to .gitignore.";

        if self.listing.is_some() {
            return self.advice_to_list().filter(|_| self.might_lack_stack_file());
        }
        let doubts = [(self.suggests_rendering, RENDERING), (self.suggests_ignoring, IGNORING)];
        let doubts = doubts.iter().filter(|(applies, _)| *applies).map(|(_, it)| (*it).to_owned());
        // The doubts need no command, and the owner must learn how to settle them either way.
        doubts.chain(self.advice_to_raise()).reduce(|all, it| format!("{all} {it}"))
    }

    /// Says how to replace an assumption that has caused no false finding with a fact.
    pub(super) fn refinements(&self) -> impl Iterator<Item = String> {
        let raising = self.advice_to_raise().filter(|_| self.listing.is_some());
        raising.into_iter().chain(self.inferred_names())
    }

    /// A placeholder or a missing file points to a step of the deploy, but any rejected file might lack another one.
    fn might_lack_stack_file(&self) -> bool {
        matches!(self.listing, Some((SuppliedInput::StackFile, _)))
    }

    fn advice_to_raise(&self) -> Option<String> {
        let command = escape_control_chars(self.raising.as_ref()?);
        Some(format!(
            "If Docker gets the files unchanged, run `{command}` to report what it rejects as errors."
        ))
    }

    fn advice_to_remove(&self) -> Option<String> {
        let file = self.guessed_file.as_ref()?;
        let command = SuggestedCommand::remove_file(file);
        let advice = format!(
            "If you don't deploy {} to a swarm, run `{command}` to stop checking it. This does not delete the file.",
            file.display()
        );
        Some(escape_control_chars(&advice).into_owned())
    }

    /// Suggests the `swarm-plan add` command that lists a stack in the settings, if its deploy might supply an input
    /// that we have not seen, which would make its errors false.
    fn advice_to_list(&self) -> Option<String> {
        let (input, command) = self.listing.as_ref()?;
        let command = escape_control_chars(command);
        Some(match input {
            SuppliedInput::Placeholder => {
                format!("If your deploy fills in placeholders, run `{command}`.")
            }
            SuppliedInput::ComposeMerge => {
                format!("If Compose merges the files for your deploy, run `{command}`.")
            }
            SuppliedInput::Variable => {
                format!("If your deploy sets the variables, run `{command}`.")
            }
            SuppliedInput::File => {
                format!("If your deploy supplies a missing or empty file, run `{command}`.")
            }
            SuppliedInput::StackFile => {
                format!(
                    "If your deploy merges several files, run `{command}`, with a `-c` for each of them."
                )
            }
        })
    }

    /// Says which stack names were `guessed` from file paths, and how to correct them. Returns `None` if none was.
    fn inferred_names(&self) -> Option<String> {
        let names: Vec<_> = self.guessed.iter().map(|it| format!("`{it}`")).collect();
        let list = join_abbreviated(&names);
        match names.len() {
            0 => None,
            1 => Some(format!(
                "The stack name {list} was inferred from a file path, because no deploy script mentions it. \
                 To correct the name or its files, run `swarm-plan init`."
            )),
            _ => Some(format!(
                "The stack names {list} were inferred from file paths, because no deploy script mentions them. \
                 To correct the names or their files, run `swarm-plan init`."
            )),
        }
    }
}
