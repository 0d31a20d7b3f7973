//! What a change does to a deploy beyond its specs. The rules that compare two states report it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use swarm_plan_core::source::Span;
use swarm_plan_core::stack::VariableUse;
use swarm_plan_core::swarm::spec::Specs;

use crate::behavior::calls::route::RouteChange;
use crate::behavior::calls::stale::StaleCall;
use crate::behavior::revert::Reverts;
use crate::behavior::running_commit::ServiceHistories;
use crate::rules::framework::changed_file_gap_reason::ChangedFileGapReason;
use crate::rules::framework::restore::Restores;

/// The facts about the change of one stack that its [`Diff`](swarm_plan_core::plan::diff::Diff) cannot show.
#[derive(Clone, Debug, Default)]
pub struct ChangeFacts {
    /// Whether the user asks about the change. Otherwise the files are only checked against a running swarm.
    pub is_asked: bool,
    /// What the stack does to the addresses of its swarm, the losses first.
    pub routes: Vec<RouteChange>,
    /// The calls of old tasks that fail until the update ends. Finding them takes the running values, which no report has.
    pub stale_calls: Vec<StaleCall>,
    /// The running callers of each running database of the stack, by their names. Rules cannot read the variables of other
    /// stacks.
    pub database_callers: BTreeMap<String, BTreeSet<String>>,
    /// It follows from the findings, so it is empty while the rules run.
    pub restores: Restores,
    /// The name of a stack in a real swarm that this new one seems to replace, although no compared commit shows that.
    pub abandoned_stack: Option<String>,
    /// The new source of each bind mount whose committed files have moved there, by its old source.
    pub moved_directories: BTreeMap<String, String>,
    /// `None` unless two revisions of the repository were compared.
    pub deploy: Option<DeployEdits>,
    /// `None` unless the old side has files.
    pub files: Option<FileEdits>,
    pub running: RunningHistory,
}

/// How the deploy of a stack differs between two revisions: in its inputs, its destination and its name.
#[derive(Clone, Debug, Default)]
pub struct DeployEdits {
    /// What the deploy needs, and no longer has.
    pub lost: Vec<LostInput>,
    /// The env files outside the repository that the deploy starts or stops loading.
    pub unknown_env_files: Vec<UnknownEnvFile>,
    pub destination: Option<NewDestination>,
    /// The name that the stack seemed to have before, if that or its new name is only inferred.
    pub earlier_name: Option<String>,
    /// The same stack under its old name, if it was certainly renamed, and keeps running.
    pub former_stack: Option<Arc<FormerStack>>,
    /// Whether the earlier deploy did not run `docker stack rm` first, so that doing so today is a change.
    pub would_removal_be_new: bool,
    /// The rules for which Docker rejected the previous version, as far as the change fixes their errors.
    pub fixed_rejections: Vec<FixedError>,
    /// Whether Docker rejects this version.
    pub is_rejected: bool,
}

/// The edits of a stack's files that its specs do not show.
#[derive(Clone, Debug, Default)]
pub struct FileEdits {
    /// The changed files that may reach the stack in a way that is not known.
    pub unfollowed: Vec<ChangedFileGap>,
    /// The paths of the changed configs that a service mounts and does not read again, by the key of that service.
    pub stale_configs: BTreeMap<String, Vec<String>>,
    /// The names of the edited or added init scripts in the bind mounts of a database that keeps its data, by its key.
    pub edited_init_scripts: BTreeMap<String, Vec<String>>,
    /// Whether a service mounts a changed file, and restarts only because it uses the commit or the time.
    pub restarts_with_mounted_edit: bool,
    /// A use of each variable whose edit has no effect here, because the caller sets it.
    pub overridden: Vec<VariableUse>,
    /// The edits of the stack files that the comparison of the specs does not show.
    pub unshown_edits: Vec<UnshownEdit>,
}

/// How the running services came to be, and what the deploy takes from them.
#[derive(Clone, Debug, Default)]
pub struct RunningHistory {
    /// What Git says about the running services that the deploy changes or lacks.
    pub services: ServiceHistories,
    /// What the deploy does to the last update of the running services.
    pub reverts: Reverts,
    /// The variables that gave the running services their images, and that this deploy lacks.
    pub lost_image_variables: Vec<LostImageVariable>,
    /// The secret variables that the shell sets to an empty string, although they have a value in the swarm.
    pub emptied_secrets: BTreeSet<String>,
}

/// A variable without a value, whose default replaces the image of a running service.
#[derive(Clone, Debug)]
pub struct LostImageVariable {
    pub used: VariableUse,
    /// The key of the service.
    pub service: String,
    pub running_image: String,
    /// False if a commit that could not be searched may have had the running image as its default.
    pub is_certain: bool,
    /// Whether this run has the variables of the deploy, so that no later step can set it.
    pub is_in_deploy_job: bool,
}

/// A stack under its old name. Docker cannot rename a stack, so its services keep their ports and their data.
#[derive(Debug)]
pub struct FormerStack {
    pub name: String,
    /// Its services, by their full names, so that none is taken for an earlier version of a new service.
    pub specs: Specs,
}

/// A changed file whose effect on a deploy is not known.
#[derive(Clone, Debug)]
pub struct ChangedFileGap {
    /// As the user sees it.
    pub path: String,
    pub reason: ChangedFileGapReason,
}

/// An env file whose content is unknown, and that only one version of the deploy loads.
#[derive(Clone, Debug)]
pub struct UnknownEnvFile {
    pub path: String,
    pub is_loaded_now: bool,
}

/// The changed lines under one key of a YAML file, as they are written.
#[derive(Clone, Debug, Default)]
pub struct WrittenEdit {
    /// The keys that lead to the lines, such as `services`, `web` and `image`.
    pub keys: Vec<String>,
    pub removed: Vec<WrittenLine>,
    pub added: Vec<WrittenLine>,
}

/// One line of a [`WrittenEdit`].
#[derive(Clone, Debug)]
pub struct WrittenLine {
    /// The line without its indentation and its comment.
    pub span: Span,
    /// The lines of the keys that it is nested in.
    pub parents: Vec<Span>,
    /// The text after its key; `None` unless that key cannot hold a secret.
    pub value: Option<String>,
}

/// An edit of a stack file that makes no difference to the specs, but might make one to the deploy.
#[derive(Clone, Debug)]
pub struct UnshownEdit {
    /// The path of the stack file, as the user sees it.
    pub file: String,
    pub edit: WrittenEdit,
    /// The variables with a default that it adds or removes. Empty if the edit could not be interpreted.
    pub variables: Vec<String>,
}

/// Why a shell cannot run a script. Lines start at 1.
#[derive(Clone, Copy, Debug)]
pub enum ScriptError {
    Syntax { line: usize },
    CarriageReturn { line: usize },
}

impl ScriptError {
    pub fn line(self) -> usize {
        match self {
            Self::Syntax { line } | Self::CarriageReturn { line } => line,
        }
    }
}

/// Something that a deploy needs, and lacks after a change. Paths are as the user sees them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LostInput {
    File(String),
    /// A file that the change removes, although a command certainly reads it.
    RequiredFile(String),
    /// A file that Git neither tracks nor ignores, so that no clone has it.
    Untracked(String),
    Variable(String),
    /// The deploy command itself. Holds the path of the script that had it.
    Command(String),
}

/// The swarms that a stack is deployed to before and after a change.
#[derive(Clone, Debug)]
pub struct NewDestination {
    /// The names of the hosts, contexts or environments. `None` is wherever the Docker client points.
    pub old: Option<String>,
    pub new: Option<String>,
    /// False if a variable, or a name of another kind, hides whether anything changes.
    pub is_known: bool,
    /// False if both names can stand for one swarm.
    pub is_certain: bool,
    /// The path of the script that deploys.
    pub script: String,
}

impl ChangeFacts {
    /// Returns what the deploy is known to have lost.
    pub fn lost_inputs(&self) -> &[LostInput] {
        self.deploy.as_ref().map_or(&[], |it| &it.lost)
    }

    /// Returns the changed files that may reach the stack in a way that is not known.
    pub fn unfollowed_files(&self) -> &[ChangedFileGap] {
        self.files.as_ref().map_or(&[], |it| &it.unfollowed)
    }

    /// Returns the edits of the stack files that the comparison of the specs does not show.
    pub fn unshown_edits(&self) -> &[UnshownEdit] {
        self.files.as_ref().map_or(&[], |it| &it.unshown_edits)
    }

    /// Returns the swarms before and after the change, if it is known to name another one.
    pub(crate) fn destination(&self) -> Option<&NewDestination> {
        self.deploy.as_ref()?.destination.as_ref()
    }
}

impl DeployEdits {
    /// Describes the first error that the change fixes, among those for which Docker rejected the stack.
    pub fn fixed_error(&self) -> Option<String> {
        self.fixed_rejections.first().map(|it| it.message.clone())
    }

    /// Whether they give a rule something to report, even if the specs stay the same.
    pub fn has_impact(&self) -> bool {
        !self.lost.is_empty() || self.destination.is_some()
    }
}

/// Why the effect of a change is unknown. A report combines several of these into one sentence.
#[derive(Clone, Debug, Default)]
pub enum ChangeGap {
    /// These files have changed, but were not checked.
    ChangedFiles(Vec<ChangedFileGap>),
    /// A shell cannot run this script as intended.
    BrokenScript(String),
    /// An edit of a stack file has an unknown effect, which the rows of `diff` show with the edit.
    ShownInRows,
    /// The message cannot be combined with others.
    #[default]
    Other,
}

impl ChangeGap {
    /// Returns a copy in which `convert` has replaced each path.
    pub fn map_paths(&self, convert: impl Fn(&str) -> String) -> Self {
        match self {
            Self::ChangedFiles(files) => {
                let converted = files.iter().map(|file| ChangedFileGap {
                    path: convert(&file.path),
                    reason: file.reason.map_text(&convert),
                });
                Self::ChangedFiles(converted.collect())
            }
            Self::BrokenScript(file) => Self::BrokenScript(convert(file)),
            Self::ShownInRows | Self::Other => self.clone(),
        }
    }
}

/// An error of the old version of a stack that the change removes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FixedError {
    pub rule: &'static str,
    /// Its secrets are masked.
    pub message: String,
}
