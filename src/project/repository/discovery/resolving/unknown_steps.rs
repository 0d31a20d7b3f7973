//! The steps of a deploy that get a stack file before Docker does, and that are not understood.

use rustc_hash::{FxHashMap, FxHashSet};

use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::interpreting::script_facts::{DeployCommand, ScriptFacts};
use crate::repository::discovery::interpreting::unknown_step::{UnknownStep, is_understood};
use crate::repository::discovery::reading::file_matching::{DiscoveryFiles, is_specific};
use crate::repository::discovery::resolving::deploy_gaps::DeployGaps;
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;
use crate::repository::discovery::resolving::written_files::CommandsByFile;
use crate::repository::discovery::shell::OutputProcessing;

/// The most deploys without a stack whose steps are searched.
const MAX_GAPS: usize = 16;

/// The steps of the runs that deploy. One run can have a step for each of a thousand stacks.
pub(crate) struct UnknownSteps<'f> {
    by_file: CommandsByFile<'f, UnknownStep>,
    /// By the last part of their paths, as it is written.
    by_name: FxHashMap<&'f str, Vec<&'f UnknownStep>>,
}

impl<'f> UnknownSteps<'f> {
    pub(crate) fn of(world: &DiscoveryFiles, facts: &'f ScriptFacts) -> Self {
        let runs: FxHashSet<_> = facts.deploys.iter().map(|it| &it.run).collect();
        let steps = facts.steps.iter().filter(|it| runs.contains(&it.moment.run));
        let mut by_name: FxHashMap<_, Vec<_>> = FxHashMap::default();
        for step in steps.clone() {
            by_name.entry(path::name(&step.file.path)).or_default().push(step);
        }
        Self {
            by_file: CommandsByFile::new(world, steps, |it| std::slice::from_ref(&it.file)),
            by_name,
        }
    }

    /// Returns the names of the programs of unknown effect that may change the stack `files` before `deploy` reads
    /// them, such as `render.py` after `python render.py stack.yml`. Errors in such files are uncertain.
    ///
    /// `processing` has the filters through which the files are piped, and the names of the copies in which they are
    /// saved. A *step* is one such program with one path that it gets.
    pub(crate) fn before(
        &self,
        deploy: &DeployCommand,
        files: &[String],
        processing: &OutputProcessing,
    ) -> Vec<String> {
        let steps_with_name_of =
            |path: &str| self.by_name.get(path::name(path)).into_iter().flatten().copied();
        // A step can get a copy that is deployed, such as the `out.yml` of `envsubst < stack.yml > out.yml`.
        let mut steps: Vec<_> =
            processing.saved_as.iter().flat_map(|it| steps_with_name_of(it)).collect();

        // A step can also get the file itself, or its directory, which it can name as `.`.
        for file in files {
            let gets_folder = |UnknownStep { file: argument, .. }: &&UnknownStep| {
                argument
                    .folders
                    .iter()
                    .any(|it| path::join(it, &argument.path) == path::folder(file))
            };
            let on_folder = steps_with_name_of(path::folder(file))
                .chain(steps_with_name_of("."))
                .filter(gets_folder);
            steps.extend(self.by_file.of(file).chain(on_folder));
        }
        // A path that names no particular file, such as `$FILE`, is compared as written.
        for path in deploy.paths().filter(|it| !is_specific(it)) {
            steps.extend(steps_with_name_of(path).filter(|it| it.file.path == *path));
        }

        // Keep the steps that can run earlier in the same script or CI job.
        steps.retain(|it| it.moment.before(deploy).is_some());
        // The references point into one list that is in execution order, so sorting by address restores that order.
        steps.sort_by_key(|it| std::ptr::from_ref(*it));

        // Filters in the pipeline count too, unless their effect is known, as that of `envsubst` is.
        let filters = processing.filters.iter().filter(|it| !is_understood(it));
        let programs =
            filters.filter_map(|it| it.first()).chain(steps.iter().map(|it| &it.program));
        let mut programs: Vec<_> =
            programs.map(|it| placeholder::display_with_wildcards(it)).collect();
        programs.dedup();
        programs
    }

    /// Gives the stacks without a command the steps of the deploys that have no stack, which may be made from them.
    pub(crate) fn add_to_guesses(&self, unfollowed: &DeployGaps, stacks: &mut [DiscoveredStack]) {
        for DiscoveredStack { stack, facts, processing, .. } in
            stacks.iter_mut().filter(|it| it.facts.routes.is_empty())
        {
            let commands = unfollowed.that_might_deploy(&stack.files);
            let all = commands.map(|it| self.before(it, &stack.files, processing));
            facts.unknown.steps = all.take(MAX_GAPS).find(|it| !it.is_empty()).unwrap_or_default();
            facts.has_guessed_steps = !facts.unknown.steps.is_empty();
        }
    }
}
