//! Tells which stacks the commands that lead to no file might deploy.

use rustc_hash::FxHashMap;

use crate::repository::discovery::interpreting::script_facts::DeployCommand;
use crate::repository::discovery::reading::file_matching::is_match;
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;

/// The deploy commands that led to no stack, and the entries of the settings that limit which stacks they can deploy.
pub(crate) struct DeployGaps<'a> {
    pub commands: &'a [&'a DeployCommand],
    pub(crate) entries_by_files: FxHashMap<&'a [String], Vec<&'a DiscoveredStack>>,
}

impl<'a> DeployGaps<'a> {
    pub(crate) fn new(commands: &'a [&'a DeployCommand], entries: &'a [DiscoveredStack]) -> Self {
        let mut entries_by_files: FxHashMap<&[String], Vec<_>> = FxHashMap::default();
        for entry in entries {
            entries_by_files.entry(&entry.stack.files).or_default().push(entry);
        }
        Self { commands, entries_by_files }
    }

    /// Returns the commands that might deploy the stack of these `files`.
    ///
    /// If the owner has listed it as `shop`, a command that deploys `forum` does not. With `deployed-with`, the owner
    /// has said how it is deployed, so none does.
    pub(crate) fn that_might_deploy(
        &self,
        files: &[String],
    ) -> impl Iterator<Item = &'a DeployCommand> + use<'_, 'a> {
        let entries = self.entries_by_files.get(files);
        self.commands.iter().copied().filter(move |command| {
            let fits = |entry: &&DiscoveredStack| !entry.states_tool() && may_name(command, entry);
            entries.is_none_or(|it| it.iter().any(fits))
        })
    }
}

/// Whether the stack name in a command can be that of an entry. `$STACK` can be any name, but `forum-$STAGE` cannot.
pub(crate) fn may_name(command: &DeployCommand, entry: &DiscoveredStack) -> bool {
    let Some((written, listed)) = command.name.as_ref().zip(entry.stack.name.as_ref()) else {
        return true;
    };
    is_match(written, listed)
}
