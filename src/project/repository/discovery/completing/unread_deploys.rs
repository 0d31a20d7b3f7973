//! Ensures that each deploy command that a script runs gives a stack, or is listed under "Not checked".
//!
//! A line of which no way leads to a file is already in `given_up`, and a file that cannot be checked is usually among
//! the skipped ones. This finds the rest. They are only listed, and change no verdict.

use std::collections::BTreeSet;

use rustc_hash::FxHashSet;
use swarm_plan_lint::analysis::gaps::FileGap;

use crate::repository::discovery::base::deploy_facts::DeployEvidence;
use crate::repository::discovery::base::stack_definition::ExcludedStackFile;
use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::choosing::stack_declarations::StackDeclarations;
use crate::repository::discovery::interpreting::script_facts::{
    DeployCommand, ScriptFacts, StackFileArgument,
};
use crate::repository::discovery::resolving::deploy_gap::DeployGap;
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;

/// What discovery has made of the deploy commands.
pub(crate) struct DeployOutcomes<'a> {
    pub facts: &'a ScriptFacts,
    pub declarations: &'a StackDeclarations,
    /// The stacks that were found, and those that the settings list.
    pub stacks: [&'a [DiscoveredStack]; 2],
    pub left_out: &'a [ExcludedStackFile],
    /// The commands that lead to no stack.
    pub unresolved: &'a [&'a DeployCommand],
    pub gaps: &'a [DeployGap],
    pub given_up: &'a [FileGap],
}

impl DeployOutcomes<'_> {
    /// Returns the lines that deploy something which no other part of a report covers.
    pub(crate) fn unread_lines(&self) -> Vec<FileGap> {
        let stacks = self.stacks.into_iter().flatten();
        let names: FxHashSet<&str> = stacks.filter_map(|it| it.stack.name.as_deref()).collect();

        let mut lines: BTreeSet<_> = self.lines_without_files(&names).collect();
        lines.extend(self.lines_with_lost_stack(&names));
        for listed in self.given_up {
            lines.remove(&(listed.path.as_str(), listed.line.unwrap_or_default()));
        }
        lines.into_iter().map(|(path, line)| FileGap::of_deploy(path, line)).collect()
    }

    /// Returns the script and the line of each deploy command whose arguments show no stack file, such as
    /// `docker stack deploy $OPTIONS shop`, unless it is accounted for in another way. `names` are those of the known
    /// stacks.
    fn lines_without_files(&self, names: &FxHashSet<&str>) -> impl Iterator<Item = (&str, usize)> {
        let ScriptFacts { deploys, fileless_deploys, helper_runs, .. } = self.facts;
        let of_scripts = deploys.iter().filter(|it| it.evidence == DeployEvidence::Deployed);
        // A helper such as `docker stack deploy "$@"` shows no file by itself, but does when a script calls it.
        let mut with_files = FxHashSet::default();
        for it in of_scripts {
            // The entry with `None` covers the same line when it is reached without a known stack name.
            with_files.extend([None, it.name.as_deref()].map(|name| (&it.path, it.line, name)));
        }

        fileless_deploys
            .iter()
            .filter(move |it| !with_files.contains(&(&it.path, it.line, it.name.as_deref())))
            // A sourced file that deploys for another script lacks that script's variables when it is read by itself.
            .filter(|it| !helper_runs.contains(&it.run))
            // A stack of this name is checked anyway.
            .filter(|it| it.name.as_deref().is_none_or(|name| !names.contains(name)))
            // The settings list all stacks (`discover = false`), or exclude the script.
            .filter(|it| !self.declarations.are_complete_at(&it.path))
            .filter(|it| !self.declarations.exclude(&it.path))
            .map(|it| (it.path.as_str(), it.line))
    }

    /// Returns the script and the line of each command that deploys a stack which was not found, and has none of the
    /// known `names`. For example, a loop deploys `shop.yml` and `blog.yml`, and the repository has only the first.
    fn lines_with_lost_stack(&self, names: &FxHashSet<&str>) -> Vec<(&str, usize)> {
        // A command that reads a skipped file is accounted for by that file's entry in `left_out`.
        let skipped: FxHashSet<&String> = self.left_out.iter().map(|it| &it.path).collect();
        let lines_with_skipped_file: FxHashSet<_> = self
            .gaps
            .iter()
            .filter(|gap| gap.reads.iter().any(|it| skipped.contains(it)))
            .map(|it| (it.script.as_str(), it.line))
            .collect();

        // The name and all paths must be known. Otherwise, the command might mean a stack that was found.
        let is_lost = |command: &DeployCommand| {
            let name = command.name.as_deref().and_then(placeholder::settled);
            name.is_some_and(|it| !names.contains(&*it))
                && command.paths().all(|it| placeholder::settled(it).is_some())
                && !is_excluded(command, self.declarations)
        };
        let lost = self.unresolved.iter().filter(|it| is_lost(it));
        let lines = lost.map(|it| (it.path.as_str(), it.line));
        lines.filter(|it| !lines_with_skipped_file.contains(it)).collect()
    }
}

/// Whether the settings exclude the script of a command, or a file that it deploys. The file need not exist.
pub(crate) fn is_excluded(command: &DeployCommand, declarations: &StackDeclarations) -> bool {
    let mut sources = command.files.iter().flat_map(|argument| match argument {
        StackFileArgument::File(source) => std::slice::from_ref(source),
        StackFileArgument::Printed(output) => &output.sources[..],
        StackFileArgument::Exact(_) => &[],
    });
    declarations.exclude(&command.path)
        || sources.any(|source| {
            let written = placeholder::settled(&source.path).unwrap_or(source.path.as_str().into());
            source.folders.iter().any(|it| declarations.exclude(&path::join(it, &written)))
        })
}
