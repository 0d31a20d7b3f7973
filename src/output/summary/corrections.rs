//! The sentences about what the owner of a repository might know better than a report does.

use crate::output::text::join_abbreviated;

/// What the owner of a repository might have to correct.
#[derive(Clone, Debug, Default)]
pub(crate) struct Corrections {
    /// The labels of the stacks that no command names.
    pub guessed: Vec<String>,
    /// Whether Docker refuses a stack whose deploy was not read, and so might render it.
    pub suggests_rendering: bool,
    /// Whether a file is missing that would be unknown if Git ignored it.
    pub suggests_ignoring: bool,
}

impl Corrections {
    /// Says what was inferred, and how to correct it.
    pub(in crate::output) fn sentences(&self) -> Vec<String> {
        const RENDERING: &str = "If your deploy edits the files first, set `placeholders` or `rewritten-by` in swarm-plan.toml.";
        const IGNORING: &str =
            "If a missing file exists only where you deploy, add it to .gitignore.";

        let doubts = [(self.suggests_rendering, RENDERING), (self.suggests_ignoring, IGNORING)];
        let doubts = doubts.iter().filter(|(applies, _)| *applies).map(|(_, it)| (*it).to_owned());
        let doubts = doubts.reduce(|all, it| format!("{all} {it}"));
        self.inferred_names().into_iter().chain(doubts).collect()
    }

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
