//! The note that names the inventories on which findings rest.

use std::fmt;

use indexmap::IndexSet;
use swarm_plan_core::plural::{NAMED, join_abbreviated, joined};

use crate::deploy_tools::command::SuggestedCommand;

/// Says which inventories a finding rests on, and how to bring them up to date.
///
/// A help such as `docker secret create` changes the swarm. The hook only reads the file, so without this note it would
/// keep failing for no visible reason.
#[derive(Clone, Debug)]
pub struct InventoryNote {
    files: Vec<InventoryFile>,
    /// Whether the finding rests on something that comes and goes, such as a label, a secret or a service. Otherwise, a
    /// report for people has the note only with `-v`.
    pub is_shown_by_default: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct InventoryFile {
    path: String,
    /// The command that updates it, in backticks.
    command: Option<String>,
}

impl InventoryNote {
    /// Creates the note for the inventory at `path`. Not every inventory has a `command` that updates it.
    pub(crate) fn new(
        path: String,
        command: Option<SuggestedCommand>,
        is_shown_by_default: bool,
    ) -> Self {
        let file = InventoryFile { path, command: command.map(|it| format!("`{it}`")) };
        Self { files: vec![file], is_shown_by_default }
    }

    /// Returns one note for the inventories of all `notes`, as when each environment has its own.
    pub fn joined<'a>(notes: impl IntoIterator<Item = &'a Self>) -> Option<Self> {
        let mut files = IndexSet::new();
        let mut is_shown_by_default = false;
        for note in notes {
            files.extend(&note.files);
            is_shown_by_default |= note.is_shown_by_default;
        }
        let files: Vec<_> = files.into_iter().cloned().collect();
        (!files.is_empty()).then_some(Self { files, is_shown_by_default })
    }

    /// Returns the commands and paths in the note, so that the caller can mask secrets in them.
    pub(super) fn texts_mut(&mut self) -> impl Iterator<Item = &mut String> {
        self.files.iter_mut().flat_map(|it| it.command.iter_mut().chain([&mut it.path]))
    }
}

impl fmt::Display for InventoryNote {
    /// Words the note that names the inventory files, such as `nodes.yml`, on which a finding rests. It tells the user
    /// how to update them, because the finding would otherwise stay after they have changed the swarm.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let paths: IndexSet<_> = self.files.iter().map(|it| &it.path).collect();
        let paths = Vec::from_iter(paths);
        let (swarm, file) =
            if paths.len() == 1 { ("the swarm", "that file") } else { ("a swarm", "its file") };
        write!(f, "This is according to {}. After you change {swarm}, ", join_abbreviated(&paths))?;

        // List the commands only if each file has one and there are at most `NAMED`. Otherwise, give one as an example,
        // if there is any.
        let commands: Vec<_> =
            self.files.iter().filter_map(|it| it.command.as_ref()).take(NAMED).collect();
        match commands.len() {
            0 => write!(f, "update {file}."),
            all if all == self.files.len() => write!(f, "run {}.", joined(&commands, "or")),
            _ => write!(f, "update {file}, for example with {}.", commands[0]),
        }
    }
}
