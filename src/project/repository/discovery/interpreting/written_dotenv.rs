//! Finds the variables of a `.env` that a run writes, and that nothing in that run can read.
//!
//! `docker stack deploy` ignores the file, so the variables stay empty. It is not in the repository, so only the
//! commands that write it show the mistake.

use std::collections::BTreeSet;

use swarm_plan_core::stack::loader::{LostVariable, VariableLoss};

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::interpreting::programs::ProgramAction;
use crate::repository::discovery::interpreting::script_facts::{DeployCommand, RunMoment};
use crate::repository::discovery::reading::env_assignments::assignments;
use crate::repository::discovery::shell::{ProgramOutput, ScriptPath, is_shell_identifier};

pub(crate) const DOTENV: &str = ".env";

/// The most writes that are remembered.
const MAX_WRITES: usize = 256;

/// The arguments with which Docker can read a `.env` without naming it. `-` stands for its input.
const DOCKER_READERS: [&str; 6] = ["-", "bake", "build", "buildx", "compose", "run"];

/// The commands that write a `.env`, as long as nothing after them in their run may read it.
#[derive(Debug, Default)]
pub(crate) struct UnreadDotenvs(Vec<DotenvWrite>);

#[derive(Clone, Debug)]
struct DotenvWrite {
    file: ScriptPath,
    /// The variables that the written lines assign.
    names: BTreeSet<String>,
    moment: RunMoment,
}

impl UnreadDotenvs {
    /// Records that a command writes its `output` to a `.env` `file`, with the names of the variables that it assigns.
    pub(crate) fn write(&mut self, file: ScriptPath, output: &ProgramOutput, moment: RunMoment) {
        if self.0.len() == MAX_WRITES {
            return;
        }
        let lines = output.text.iter().flat_map(|it| it.lines());
        let assignments =
            lines.filter_map(|it| it.trim().trim_start_matches("export ").split_once('='));
        let (passed_on, names): (Vec<_>, Vec<_>) = assignments
            .filter(|(name, _)| is_shell_identifier(name))
            .partition(|(name, value)| uses_variable(value, name));
        // With `TAG=$TAG` in a here-document, the script has the variable itself, and so may the deploy. A write of
        // only such lines loses nothing. One whose text is unknown is recorded without names.
        let only_passes_on = !passed_on.is_empty() && names.is_empty();
        if !only_passes_on {
            let names = names.into_iter().map(|(name, _)| name.to_owned()).collect();
            self.0.push(DotenvWrite { file, names, moment });
        }
    }

    /// Adds the writes of another script.
    pub(crate) fn extend(&mut self, other: &Self) {
        self.0.extend_from_slice(&other.0);
    }

    /// Whether the `code` of the next step of a `run` may write a `.env`, or read one that the run has written.
    pub(crate) fn depend_on(&self, run: &str, code: &str) -> bool {
        let is_dotenv = |word: &str| path::name(word) == DOTENV;
        let may_write = || code.contains('>') || code.contains("tee ");
        let mut words = code.split([' ', '\n', '>', '<', '"', '\'', ';']);
        self.has_write_of(run) || (code.contains(DOTENV) && may_write() && words.any(is_dotenv))
    }

    fn has_write_of(&self, run: &str) -> bool {
        self.0.last().is_some_and(|it| it.moment.run == run)
    }

    /// Records that a `run` starts a `program` that is no script of the repository, or an action of GitHub.
    pub(crate) fn start(&mut self, run: &str, program: &str, arguments: &[String]) {
        if self.has_write_of(run) && may_read_dotenv(program, arguments) {
            self.0.retain(|it| it.moment.run != run);
        }
    }

    /// Returns the variables that a script or job writes to the `.env` beside the stack `file`, and that its `deploy`
    /// still lacks. Unlike Compose, `docker stack deploy` does not load that file by itself.
    pub(crate) fn lost_variables(
        &self,
        deploy: &DeployCommand,
        file: &str,
        tree: &Tree,
    ) -> Vec<LostVariable> {
        let dotenv = path::join(path::folder(file), DOTENV);
        let is_beside_stack = |write: &&DotenvWrite| {
            write.file.folders.first().is_some_and(|it| path::join(it, &write.file.path) == dotenv)
        };
        let writes: Vec<_> = self
            .0
            .iter()
            .filter(is_beside_stack)
            .filter(|it| it.moment.before(deploy).is_some())
            .collect();
        // If the deploy has variables of unknown origin, they may come from this file.
        let may_load = deploy.others || deploy.may_have_unknown_variables;
        if writes.is_empty() || may_load || deploy.env_files.contains(&dotenv) {
            return Vec::new();
        }

        let mut names: BTreeSet<_> = writes.iter().flat_map(|it| &it.names).cloned().collect();
        // `echo "$SECRETS" > .env` shows no names, so those of `.env.example` stand in.
        if writes.iter().any(|it| it.names.is_empty()) {
            names.extend(assignments(tree, [&format!("{dotenv}.example")]).into_keys());
        }
        let lost = |name| LostVariable {
            name,
            path: deploy.path.clone(),
            line: deploy.line,
            cause: VariableLoss::OnlyInWrittenDotenv,
        };
        names.into_iter().filter(|it| !deploy.given.contains(it)).map(lost).collect()
    }
}

/// Whether a program may read a `.env`, for a purpose of its own or to pass the variables on.
fn may_read_dotenv(program: &str, arguments: &[String]) -> bool {
    let names_dotenv = arguments.iter().any(|it| it.ends_with(DOTENV));
    match ProgramAction::of(program) {
        ProgramAction::Docker => {
            // Compose reads `.env` by itself, and a build or a container can get it with the directory.
            program.contains("compose")
                || names_dotenv
                || arguments.iter().any(|it| DOCKER_READERS.contains(&it.as_str()))
        }
        // Of these programs, only actions that build, such as `docker/build-push-action`, are assumed to use it.
        ProgramAction::Reads => ["bake", "build"].iter().any(|it| program.contains(it)),
        // Tools such as `cat`, `cp` and `sed` only handle its text.
        ProgramAction::Passes
        | ProgramAction::Selects
        | ProgramAction::Recodes
        | ProgramAction::Copies(_)
        | ProgramAction::Edits => false,
        // As in `source .env`.
        ProgramAction::Exports => names_dotenv,
        // Any other program might load it without naming it.
        _ => true,
    }
}

/// Whether a `value` has `$NAME` or `${NAME…}` for this `name`.
fn uses_variable(value: &str, name: &str) -> bool {
    let mut rests =
        value.split('$').skip(1).filter_map(|it| it.trim_start_matches('{').strip_prefix(name));
    rests.any(|it| !it.starts_with(|next: char| next == '_' || next.is_alphanumeric()))
}
