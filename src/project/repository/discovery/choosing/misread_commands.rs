//! Finds the command of a `[[stacks]]` entry if discovery has misread which files that command deploys.
//!
//! The command still shows the variables, the flags and the steps that fill placeholders. It gets the files of the entry
//! here, so that the later stages work out those facts as for any other stack.

use rustc_hash::FxHashMap;
use swarm_plan_lint::deploy_tools::Tool;

use crate::repository::discovery::base::deploy_facts::DeployEvidence;
use crate::repository::discovery::base::placeholder;
use crate::repository::discovery::base::stack_definition::Origin;
use crate::repository::discovery::choosing::entry_matching::contradicts;
use crate::repository::discovery::interpreting::script_facts::{DeployCommand, ScriptFacts};
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::resolving::deploy_gap::DeployGap;
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;
use crate::repository::discovery::resolving::resolve;
use crate::repository::discovery::resolving::unknown_steps::UnknownSteps;

/// The results of interpreting the scripts.
pub(crate) struct KnownCommands<'a, 't> {
    pub(crate) world: &'a DiscoveryFiles<'t>,
    pub facts: &'a ScriptFacts,
    pub steps: &'a UnknownSteps<'a>,
    /// The commands whose files were not found.
    pub(crate) unresolved: &'a [&'a DeployCommand],
    pub gaps: &'a [DeployGap],
}

impl KnownCommands<'_, '_> {
    /// Looks for the deploy command of each of the `[[stacks]]` `entries` that no command matches in name and files,
    /// and returns it as a deploy of the entry's files. The command still shows the variables and the flags.
    ///
    /// For example, the entry lists `base.yml` and `prod.yml`, and `stacks` has a command of which only `base.yml` was
    /// understood. Otherwise, a command whose files were not found at all is used.
    pub(crate) fn deploys_of(
        &self,
        entries: &[DiscoveredStack],
        stacks: &[DiscoveredStack],
    ) -> Vec<DiscoveredStack> {
        let mut by_first_file: FxHashMap<&String, Vec<&DiscoveredStack>> = FxHashMap::default();
        // `Origin::Look` is a stack that was guessed from its files, and so has no command.
        for found in stacks.iter().filter(|it| it.stack.from != Origin::Look) {
            by_first_file.entry(&found.stack.files[0]).or_default().push(found);
        }

        let mut deploys = Vec::new();
        for entry in entries.iter().filter(|it| !it.stack.files.is_empty()) {
            let files = &entry.stack.files;
            // These deploy some of the entry's files and no others, under its name or an unknown one.
            let related = files.iter().filter_map(|it| by_first_file.get(it)).flatten().copied();
            let related: Vec<_> = related
                .filter(|it| it.stack.name.is_none() || it.stack.name == entry.stack.name)
                .filter(|it| it.stack.files.iter().all(|file| files.contains(file)))
                .collect();
            // The command was read correctly, so there is nothing to add.
            if related.iter().any(|it| it.stack.files == *files) {
                continue;
            }

            let lost = self.unresolved.iter().filter(|it| self.is_command_of(entry, it));
            let lost = lost.map(|command| {
                let mut deploy =
                    resolve::with_files(self.world, self.facts, self.steps, command, files);
                // `steps` are programs that may change the files. That those of this command get the entry's files is
                // only a guess, which `deployed-with` in the settings overrules.
                if entry.states_tool() {
                    deploy.facts.unknown.steps.clear();
                }
                deploy.facts.has_guessed_steps = !deploy.facts.unknown.steps.is_empty();
                deploy
            });
            let deployed =
                related.into_iter().filter(|it| it.facts.evidence == DeployEvidence::Deployed);
            // A command for another environment, as one that loads `prod.env` for a staging entry, doesn't count.
            let found =
                deployed.cloned().chain(lost).find(|it| !contradicts(self.world.tree, entry, it));
            deploys.extend(found.map(|it| with_files_of(entry, it)));
        }
        deploys
    }

    /// Whether a command has the name of an entry, or has no known name and makes its input from a file of the entry.
    fn is_command_of(&self, entry: &DiscoveredStack, command: &DeployCommand) -> bool {
        if let Some(name) = command.name.as_deref().and_then(placeholder::settled) {
            return entry.stack.name.as_deref() == Some(&name);
        }
        let mut own_gaps =
            self.gaps.iter().filter(|it| it.script == command.path && it.line == command.line);
        own_gaps.any(|gap| entry.stack.files.iter().any(|it| gap.reads.contains(it)))
    }
}

fn with_files_of(entry: &DiscoveredStack, mut deploy: DiscoveredStack) -> DiscoveredStack {
    deploy.stack.name.clone_from(&entry.stack.name);
    deploy.stack.files.clone_from(&entry.stack.files);
    // The entry has all files. We have misread the command, so we don't blame it for the variables that it seems to lack.
    deploy.facts.unknown.partial = None;
    deploy.facts.method.lost_variables.clear();
    deploy.commands.clear();
    // Nor do we know that Docker gets the files as they are.
    deploy.facts.method.tool.take_if(|it| *it == Tool::Docker);
    deploy
}
