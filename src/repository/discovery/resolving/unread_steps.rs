//! The steps of a deploy that get a stack file before Docker does, and that are not understood.

use rustc_hash::{FxHashMap, FxHashSet};

use crate::repository::discovery::completing::deploy_facts::DiscoveredStack;
use crate::repository::discovery::completing::uncertain_deploys::UnfollowedCommands;
use crate::repository::discovery::interpreting::placeholder;
use crate::repository::discovery::interpreting::programs::ProgramAction;
use crate::repository::discovery::interpreting::script_facts::{
    DeployCommand, RunMoment, ScriptFacts,
};
use crate::repository::discovery::reading::path;
use crate::repository::discovery::resolving::file_matching::{DiscoveryFiles, is_specific};
use crate::repository::discovery::resolving::written_files::CommandsByFile;
use crate::repository::discovery::shell::{OutputProcessing, ScriptPath, substitutions};

/// The most deploys without a stack whose steps are searched.
const MAX_GAPS: usize = 16;

/// A command that gets a file or a directory, and may change it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct UnreadStep {
    pub(crate) program: String,
    pub(crate) file: ScriptPath,
    pub(crate) moment: RunMoment,
}

/// Returns whether we know what the filter command `words` does to a stack file: nothing, or it replaces variables or
/// text that we can identify, such as the `__TAG__` in `sed s/__TAG__/1/`. Such text is called a *mark*.
///
/// A filter that is not understood could change anything, which makes errors in the file uncertain.
pub(crate) fn is_understood(words: &[String]) -> bool {
    let Some((program, arguments)) = words.split_first() else { return true };
    // The arguments that look like editing commands. Paths such as `./stack.yml` pass this test too.
    let mut scripts =
        arguments.iter().filter(|it| !it.starts_with('-') && it.contains(['/', ' ', '|']));

    match ProgramAction::of(program) {
        // `envsubst` and Ansible's `template` fill in variables and marks. `base64` and `ssh` are taken to pass the
        // content on.
        ProgramAction::Renders
        | ProgramAction::FillsMarks
        | ProgramAction::Recodes
        | ProgramAction::RunsRemotely => true,
        // A download or an upload keeps the content. `cut` and `jq` print something else than they read.
        ProgramAction::Reads => {
            !matches!(program.as_str(), "cut" | "jq" | "rg" | "echo" | "printf")
        }
        // A `sed` with at least one script, each of which replaces just a word or a mark. This arm is needed for
        // `s/{{DOMAIN}}/x/` in a CI file. There, the whole pattern has become an unknown value, which the last arm
        // rejects.
        ProgramAction::Edits
            if program == "sed"
                && scripts.clone().next().is_some()
                && scripts.clone().all(|it| replaces_marks(it)) =>
        {
            true
        }
        _ => {
            // Otherwise, it must be `sed` or `perl` with at least one substitution, and no pattern that we can't read.
            // `substitutions` ignores other commands, such as `/debug/d`, so each script is tested too: it must start
            // with `s`, be a path such as `./stack.yml`, or have a substitution after an address.
            substitutions(program, arguments).is_some()
                && scripts.all(|script| {
                    script.starts_with(['s', '.'])
                        || substitutions(program, std::slice::from_ref(script)).is_some()
                })
        }
    }
}

/// Whether a script of `sed` has only `s` commands whose pattern is a word or a mark. In a pipeline, a mark such as
/// `{{DOMAIN}}` looks like a variable.
fn replaces_marks(script: &str) -> bool {
    script.split([';', '\n']).map(str::trim).filter(|it| !it.is_empty()).all(|command| {
        let mut rest = command.chars();
        let (Some('s'), Some(delimiter)) = (rest.next(), rest.next()) else { return false };
        let pattern = rest.as_str().split(delimiter).next().unwrap_or_default();
        let is_mark =
            matches!(placeholder::parts(pattern)[..], [placeholder::StringPart::Variable(..)]);
        delimiter.is_ascii_punctuation()
            && (is_mark || pattern.chars().all(|it| it.is_alphanumeric() || it == '_'))
    })
}

/// The steps of the runs that deploy. One run can have a step for each of a thousand stacks.
pub(crate) struct UnreadSteps<'f> {
    by_file: CommandsByFile<'f, UnreadStep>,
    /// By the last part of their paths, as it is written.
    by_name: FxHashMap<&'f str, Vec<&'f UnreadStep>>,
}

impl<'f> UnreadSteps<'f> {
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
            let gets_folder = |UnreadStep { file: argument, .. }: &&UnreadStep| {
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
    pub(crate) fn add_to_guesses(
        &self,
        unfollowed: &UnfollowedCommands,
        stacks: &mut [DiscoveredStack],
    ) {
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
