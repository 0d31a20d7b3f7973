//! The programs that a stack passes through on its way to Docker.

use swarm_plan_lint::deploy_tools::compose::ComposePipeline;
use swarm_plan_lint::deploy_tools::{DeployMethod, Tool};

use crate::repository::discovery::base::path;
use crate::repository::discovery::interpreting::programs::ProgramAction;
use crate::repository::discovery::shell::ScriptPath;
use crate::repository::discovery::shell::filter::filtered;

/// How an output was produced from its sources.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct OutputProcessing {
    /// The Compose command that printed it.
    pub(in crate::repository::discovery) compose: Option<Box<ComposePipeline>>,
    /// Whether `docker stack config` printed it, with its variables replaced.
    pub(super) is_interpolated: bool,
    /// The programs that it was piped through, each followed by its arguments.
    pub(in crate::repository::discovery) filters: Vec<Vec<String>>,
    /// The names, without directories, of the files in which it was saved.
    pub(in crate::repository::discovery) saved_as: Vec<String>,
}

/// A command that can edit a file in place.
#[derive(Clone, Debug)]
pub(crate) struct FileEdit {
    /// The run that has the command.
    pub(in crate::repository::discovery) run: String,
    pub(in crate::repository::discovery) file: ScriptPath,
    /// Whether the command certainly writes the file. A program that only gets its name may just read it.
    pub(in crate::repository::discovery) is_in_place: bool,
    /// The command as it would be written in a pipeline, without the file to edit.
    pub(in crate::repository::discovery) words: Vec<String>,
}

impl OutputProcessing {
    /// Whether `compose config` or `stack config` has made the paths in the stack absolute.
    pub(in crate::repository::discovery) fn resolves_paths(&self) -> bool {
        self.compose.is_some() || self.is_interpolated
    }

    /// Appends the steps that follow.
    pub(in crate::repository::discovery) fn then(&mut self, later: &Self) {
        self.compose = later.compose.clone().or(self.compose.take());
        self.is_interpolated |= later.is_interpolated;
        self.filters.extend_from_slice(&later.filters);
        self.saved_as.extend_from_slice(&later.saved_as);
    }

    /// Returns `method`, which describes a deploy command, with the effects of the programs that produce its input.
    ///
    /// For `docker compose config | sed … | docker stack deploy -c -`, the result has Compose as its tool, and what
    /// `sed` does to that output. `edits` are the commands of all scripts that edit a file, such as `sed -i`.
    pub(in crate::repository::discovery) fn apply(
        &self,
        method: &DeployMethod,
        edits: &[FileEdit],
    ) -> DeployMethod {
        let Some(mut pipeline) = self.compose.as_deref().cloned() else {
            // Without Compose, the input may come from `docker stack config`, which has replaced its variables
            // (`is_interpolated`). The deploy then does so again, which affects each `$` that is left.
            let interpolates_twice = self.is_interpolated && !self.may_escape_dollar_signs(edits);
            return DeployMethod { interpolates_twice, ..method.clone() };
        };

        // `saved_as` has the names of the files to which the output was written, as with `> out.yml`. An edit of such a
        // file, as by `sed -i … out.yml`, counts as one more filter.
        pipeline.is_saved = !self.saved_as.is_empty();
        let edits = edits
            .iter()
            .filter(|it| self.saved_as.iter().any(|name| name == path::name(&it.file.path)));
        // Scripts often repair the output of Compose with `sed`. The pipeline tries each filter on a sample to learn
        // its effect.
        for words in self.filters.iter().chain(edits.map(|it| &it.words)) {
            pipeline.add_filter(words, |sample| match words.split_first()? {
                // A renderer such as `envsubst` is taken to leave the sample as it is.
                (program, _) if ProgramAction::of(program) == ProgramAction::Renders => {
                    Some(sample.to_owned())
                }
                (program, arguments) => filtered(program, arguments, sample),
            });
        }

        // A tool such as Portainer stays. Only plain Docker, or an unknown tool, is replaced by Compose.
        let tool = method.tool.filter(|it| *it != Tool::Docker).or(Some(Tool::ComposeConfig));
        DeployMethod { tool, pipeline: Some(pipeline), ..method.clone() }
    }

    /// Whether a script may protect the dollar signs in this output from a second interpolation, as `sed 's/\$/$$/g'`
    /// does. To avoid a false report, any filter or edit with a `$` in it is assumed to do so, whichever file it edits.
    fn may_escape_dollar_signs(&self, edits: &[FileEdit]) -> bool {
        let commands = self.filters.iter().chain(edits.iter().map(|it| &it.words));
        commands.flatten().any(|word| word.contains('$'))
    }
}
