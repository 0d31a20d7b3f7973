//! The facts collected from a repository's scripts and documents.

use std::collections::BTreeSet;
use std::hash::Hash;
use std::rc::Rc;
use std::sync::Arc;

use indexmap::IndexSet;
use rustc_hash::{FxBuildHasher, FxHashMap, FxHashSet};
use swarm_plan_core::limit::{ExceededLimits, Limit};
use swarm_plan_core::shell::deploy::CommandRefusal;
use swarm_plan_core::stack::Object;
use swarm_plan_lint::analysis::gaps::FileGap;
use swarm_plan_lint::deploy_tools::{DeployMethod, DockerLogin, StackRemoval};

use crate::repository::discovery::base::deploy_facts::DeployEvidence;
use crate::repository::discovery::base::route::ConditionBranch;
use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::builds::BuildFacts;
use crate::repository::discovery::interpreting::created_objects::CreatedObject;
use crate::repository::discovery::interpreting::script_reads::ScriptReads;
use crate::repository::discovery::interpreting::unknown_step::UnknownStep;
use crate::repository::discovery::interpreting::written_dotenv::{DOTENV, UnreadDotenvs};
use crate::repository::discovery::script::budget::{SEARCH, ScriptBudget};
use crate::repository::discovery::script::make::ParsedMakefiles;
use crate::repository::discovery::shell::{
    ExportedEnvironment, FileEdit, OptionLoops, ParsedScripts, ProgramOutput, RunState, ScriptPath,
    ShellState,
};

/// The versions of one generated file that are followed even if many commands share the limit.
const MIN_VERSIONS: usize = 16;

/// The deploys and related commands found so far, in the order in which they were read.
#[derive(Debug, Default)]
pub(crate) struct ScriptFacts {
    pub deploys: Vec<DeployCommand>,
    pub(crate) fileless_deploys: Vec<FilelessDeploy>,
    /// The runs of sourced files, and of their functions, that have deployed for another script. Interpreted by
    /// themselves, they lack its variables and arguments.
    pub(crate) helper_runs: FxHashSet<String>,
    /// The files that scripts generate, with their sources.
    pub made: Vec<GeneratedFile>,
    /// The names of the sources in `made`, for the script that is being read.
    pub(crate) source_names: FxHashSet<String>,
    /// The paths whose latest redirection was `>>`.
    pub(crate) opened_for_appending: FxHashSet<String>,
    /// The files that each script reads. It is set once all scripts have been followed.
    pub reads: Arc<ScriptReads>,
    /// The run that is being read. See [`crate::repository::discovery::base::route::DeployRoute::run`].
    pub run: String,
    /// The number of deploys before the current run.
    first_of_run: usize,
    /// The number of undecided conditions so far in the current run.
    pub conditions: usize,
    /// The number of calls of `mktemp` so far.
    temporary_paths: usize,
    /// The scripts and Make targets that the run has called and that have not returned yet.
    pub calls: Vec<String>,
    /// Whether the file that is being read is documentation.
    pub(crate) is_example: bool,
    /// Whether that file names no deploy and no script that leads to one.
    pub(crate) is_auxiliary: bool,
    /// What a workflow step writes to `$GITHUB_ENV` for later steps.
    pub(crate) handed_on: Vec<ProgramOutput>,
    /// Files that Compose starts, each with whether a script does so or a document describes it.
    pub started: Vec<(ScriptPath, DeployEvidence)>,
    /// The builds and pushes of images.
    pub builds: BuildFacts,
    /// Commands that can edit a YAML file in place.
    pub edits: Vec<FileEdit>,
    /// The commands that are not understood, once for each file that they get.
    pub steps: Vec<UnknownStep>,
    /// The `.env` files that runs write and don't read.
    pub(crate) dotenvs: UnreadDotenvs,
    /// How loops over the options of a script are followed.
    pub(crate) option_loops: OptionLoops,
    /// The files that the deploy commands of shell scripts name, even in a branch that is never reached.
    pub(crate) named_files: Vec<ScriptPath>,
    /// The number of running loops whose list could not be read.
    pub(crate) unread_loops: usize,
    /// The logins so far in the file that is being read.
    pub logins: Vec<DockerLogin>,
    /// The overlay networks, secrets and configs that this file has created so far.
    created: IndexSet<CreatedObject, FxBuildHasher>,
    /// The variables whose last assignment takes the output of a command, each after its run.
    pub computed_variables: Vec<(String, String)>,
    /// The files of deploy tools that have a mistake, so that their deploys are unknown.
    pub unreadable: Vec<String>,
    /// The scripts that were not followed to their end.
    pub given_up: Vec<FileGap>,
    pub(crate) budget: Rc<ScriptBudget>,
    pub parsed: ParsedScripts,
    pub(crate) makefiles: ParsedMakefiles,
}

/// The text of a script, with a mapping to the lines of the file that contains it.
#[derive(Clone, Debug, Default)]
pub(crate) struct ScriptSource {
    pub path: String,
    /// Whether the text is documentation, of which a reader may run only some commands.
    pub is_document: bool,
    pub text: String,
    /// The one-based line in the file for each line of `text`.
    pub lines: Vec<usize>,
}

/// One deploy command as a script reaches it, before its paths are matched with the files of the repository.
///
/// For `docker stack deploy -c "stacks/$1.yml" "$1"`, both the file and the name contain a placeholder for `$1`.
/// `resolve` later turns the command into a `DiscoveredStack` for each file that it can mean.
///
/// One line can yield several of these, such as one for each caller or iteration of a loop. An entry in the
/// configuration of a deploy tool is recorded as a command too.
#[derive(Clone, Debug)]
pub(crate) struct DeployCommand {
    /// The file that contains the command, relative to the root.
    pub path: String,
    /// Starts at 1.
    pub line: usize,
    /// Whether the command is written in documentation, such as a README.
    pub is_document: bool,
    /// `Described` if a document has the command or calls its script, and otherwise `Deployed`.
    pub evidence: DeployEvidence,
    /// The stack name, which can contain placeholders.
    pub name: Option<String>,
    /// Whether a variable gives that name, even if its value is known.
    pub(crate) has_variable_name: bool,
    /// Whether the Docker client runs on a machine outside the swarm.
    pub(crate) has_remote_client: bool,
    /// The stack files, in merge order.
    pub files: Vec<StackFileArgument>,
    /// The files that were loaded into the command's environment.
    pub env_files: Vec<String>,
    /// The names of the variables that are exported to the command, or that the script expects from its caller.
    pub given: BTreeSet<String>,
    /// Whether the environment may have variables other than those in `given`.
    pub others: bool,
    /// Whether a command that was not understood may have set or exported variables.
    pub(crate) may_have_unknown_variables: bool,
    /// Whether a loop over a list that could not be read chooses its files.
    pub(crate) has_unread_list: bool,
    pub method: DeployMethod,
    /// Why only a part of the stack is known, as a clause such as "`a.yml` is a template".
    pub partial: Option<String>,
    /// Why Docker refuses its arguments.
    pub refusal: Option<CommandRefusal>,
    /// Identifies the run of a script, CI job or Make target that reaches the command.
    pub run: String,
    /// The number of deploys that were recorded earlier in that run.
    pub position: usize,
    /// What the run has done on its way here: its branches, its target, and the stacks that it removed.
    pub(crate) run_state: RunState,
    pub reached: Reached,
}

/// A deploy command whose arguments show no stack file, such as `docker stack deploy $OPTIONS shop`.
#[derive(Clone, Debug)]
pub(crate) struct FilelessDeploy {
    pub path: String,
    /// Starts at 1.
    pub line: usize,
    /// The name of the stack, if it is known.
    pub name: Option<String>,
    /// See [`DeployCommand::run`].
    pub run: String,
}

/// How a run gets to a deploy command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reached {
    /// The run starts in the script or the target that has the command.
    Directly,
    /// Another script or target calls it.
    ByCall,
    /// Documentation shows how to call it.
    ByExample,
}

/// One of the files that are deployed together.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum StackFileArgument {
    File(ScriptPath),
    /// The output of a program.
    Printed(ProgramOutput),
    /// A path of the tree that need not look like a stack file, such as a playbook or a template.
    Exact(String),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct GeneratedFile {
    /// The path of the script that generates the file.
    pub by: String,
    pub file: ScriptPath,
    pub from: ProgramOutput,
    /// When the file is written, if a command generates it from other files.
    pub moment: Option<RunMoment>,
    /// Whether it belongs to the copy of a whole folder. The script doesn't name it, so its name alone proves nothing.
    pub(crate) is_in_copied_folder: bool,
}

/// A write to a file that a later command appends to.
pub(crate) struct EarlierWrite<'f> {
    pub content: &'f ProgramOutput,
    /// Whether every path to the later command passes it.
    pub is_certain: bool,
    /// Whether both commands are in the same branches.
    pub(crate) has_same_conditions: bool,
}

/// A point in a run.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct RunMoment {
    pub run: String,
    /// The number of deploys of the run before it.
    position: usize,
    /// The conditions on the way, each with the alternative that is taken.
    branches: Vec<Rc<ConditionBranch>>,
}

impl RunMoment {
    /// Returns the number of earlier deploys, if a run can pass this point and then reach `deploy`.
    pub(crate) fn before(&self, deploy: &DeployCommand) -> Option<usize> {
        let is_earlier = self.run == deploy.run && self.position <= deploy.position;
        (is_earlier && !self.excludes(&deploy.run_state.branches)).then_some(self.position)
    }

    /// Whether it is in another alternative of a condition than a path that has `taken` these branches.
    fn excludes(&self, taken: &[Rc<ConditionBranch>]) -> bool {
        let differs = |own: &Rc<ConditionBranch>| {
            taken.iter().any(|it| it.condition == own.condition && it.arm != own.arm)
        };
        self.branches.iter().any(differs)
    }
}

impl ScriptSource {
    /// Creates the place for a whole file.
    pub(crate) fn whole(path: &str, text: &str) -> Self {
        let line_breaks = memchr::memchr_iter(b'\n', text.as_bytes()).count();
        let lines = (1..=line_breaks + 1).collect();
        Self { path: path.to_owned(), is_document: false, text: text.to_owned(), lines }
    }

    /// Returns the command at a byte offset as it is written, up to the end of its last continued line.
    pub(crate) fn command_at(&self, at: usize) -> &str {
        let rest = self.text.get(at..).unwrap_or_default();
        let mut breaks = rest.match_indices('\n').map(|(end, _)| &rest[..end]);
        breaks.find(|it| !it.trim_end_matches('\r').ends_with('\\')).unwrap_or(rest)
    }

    /// Whether the command at a byte offset got one of its words by expanding a variable.
    fn is_from_variable(&self, at: usize, word: &str) -> bool {
        let command = self.command_at(at);
        let mut written = command.split(|it: char| it.is_whitespace() || "\"';)".contains(it));
        !placeholder::is_known(word) || (command.contains('$') && written.all(|it| it != word))
    }

    /// Creates the place of an entry in a list of stacks. `line` is one-based.
    pub(crate) fn line_of(path: &str, line: usize) -> Self {
        Self { path: path.to_owned(), lines: vec![line], ..Self::default() }
    }

    /// Describes a removal by the command at offset `at`.
    pub(crate) fn removal(&self, at: usize, waits: bool) -> StackRemoval {
        StackRemoval { path: self.path.clone(), line: self.line(at), waits }
    }

    /// Returns the line in the file of the command at offset `at`. For a command with several
    /// lines, this is the first that mentions `stack` or `deploy`.
    pub(crate) fn line(&self, at: usize) -> usize {
        let at = at.min(self.text.len());
        let before = memchr::memchr_iter(b'\n', &self.text.as_bytes()[..at]).count();
        let names = |it: &&str| it.contains("stack") || it.contains("deploy");
        let lines: Vec<&str> = self.text.split('\n').skip(before).take(30).collect();
        let on = lines.iter().position(names).unwrap_or_default();
        self.lines.get(before + on).copied().unwrap_or(1)
    }
}

impl DeployCommand {
    /// Lets a command that a caller reaches stand for the same one without a caller, if that deploys the same stack
    /// or an unknown one. Returns whether it does.
    fn absorb(&mut self, direct: &Self) -> bool {
        let is_same_stack = self.name == direct.name && self.paths().eq(direct.paths());
        if !is_same_stack && direct.is_known() {
            return false;
        }

        // Every target of a Makefile can also be run by itself.
        if self.run.starts_with(&direct.path) && direct.method.removal.is_none() {
            self.method.removal = None;
        }
        true
    }

    /// Returns the paths of the deployed files, or of those that they are generated from, as they are written.
    pub(crate) fn paths(&self) -> impl Iterator<Item = &String> {
        self.files.iter().flat_map(|argument| match argument {
            StackFileArgument::File(ScriptPath { path, .. }) | StackFileArgument::Exact(path) => {
                vec![path]
            }
            StackFileArgument::Printed(output) => {
                output.sources.iter().map(|source| &source.path).collect()
            }
        })
    }

    /// Returns the environment of the command.
    pub(crate) fn exported(&self) -> ExportedEnvironment {
        ExportedEnvironment {
            values: self.method.variables.clone(),
            loaded: self.method.loaded_env_files.clone(),
            given: self.given.clone(),
            others: self.others,
            env_files: self.env_files.clone(),
        }
    }

    fn is_known(&self) -> bool {
        self.paths().chain(&self.name).all(|it| placeholder::is_known(it))
    }
}

impl ScriptFacts {
    pub(crate) fn with_budget(budget: Rc<ScriptBudget>) -> Self {
        Self { budget, ..Self::default() }
    }

    /// Whether a deploy after the first `count` names its files.
    pub(crate) fn has_named_files_after(&self, count: usize) -> bool {
        let names_files = |deploy: &DeployCommand| {
            deploy.paths().all(|it| placeholder::settled(path::name(it)).is_some())
        };
        self.deploys.iter().skip(count).any(names_files)
    }

    /// Keeps only the last of equal writes and starts, which each path through a script repeats.
    pub(crate) fn without_repetitions(mut self) -> Self {
        keep_last(&mut self.made);
        keep_last(&mut self.steps);
        keep_last(&mut self.started);
        self
    }

    /// Records that the file which is being read starts these files with Compose.
    pub(crate) fn start_with_compose(&mut self, files: impl IntoIterator<Item = ScriptPath>) {
        let evidence =
            if self.is_example { DeployEvidence::Described } else { DeployEvidence::Deployed };
        self.started.extend(files.into_iter().map(|it| (it, evidence)));
    }

    /// Joins the facts of the scripts of a repository.
    pub(crate) fn of_all<'a>(scripts: impl Iterator<Item = &'a Self>) -> Self {
        let mut all = Self::default();
        for it in scripts {
            all.deploys.extend_from_slice(&it.deploys);
            all.fileless_deploys.extend_from_slice(&it.fileless_deploys);
            all.helper_runs.extend(it.helper_runs.iter().cloned());
            all.made.extend_from_slice(&it.made);
            all.started.extend_from_slice(&it.started);
            all.named_files.extend_from_slice(&it.named_files);
            all.builds.extend(&it.builds);
            all.edits.extend_from_slice(&it.edits);
            all.steps.extend_from_slice(&it.steps);
            all.dotenvs.extend(&it.dotenvs);
            all.unreadable.extend_from_slice(&it.unreadable);
            all.given_up.extend_from_slice(&it.given_up);
        }

        all.drop_uncalled();
        all
    }

    /// Adds the deploys that a script reaches only with several of its command-line options at once. `combined` has the
    /// facts from a second interpretation of the script, in which the variables that its options set are unknown.
    pub(crate) fn add_other_branches(&mut self, mut combined: Self) {
        // A line that was already reached adds something only if it deploys other files, and those are known.
        let is_new = |new: &DeployCommand| {
            let mut on_line =
                self.deploys.iter().filter(|it| it.path == new.path && it.line == new.line);
            let has_known_files = new.paths().all(|it| placeholder::is_known(it));
            !on_line.any(|it| !has_known_files || it.paths().eq(new.paths()))
        };
        combined.deploys.retain(is_new);
        if combined.deploys.is_empty() {
            return;
        }

        // One execution takes the paths of only one interpretation. Record them as the two branches of a condition, of
        // which `combined` has taken `true`.
        for deploy in &mut self.deploys {
            deploy.run_state.take(OptionLoops::CONDITION, false);
        }
        self.deploys.append(&mut combined.deploys);
        self.edits.append(&mut combined.edits);
        self.steps.append(&mut combined.steps);
        // The last write of a file wins, and those of the first interpretation have more exact values.
        self.made.splice(0..0, combined.made);
    }

    /// Starts a run. The deploys that follow belong to it.
    pub(crate) fn begin_run(&mut self, run: String) {
        self.run = run;
        self.first_of_run = self.deploys.len();
        self.conditions = 0;

        // The logins of other jobs show that a registry is private, but not which password this run sends.
        for login in &mut self.logins {
            login.expiry = None;
        }
    }

    /// Returns the number of another undecided condition of the run.
    pub(crate) fn next_condition(&mut self) -> usize {
        self.conditions += 1;
        self.conditions
    }

    /// Returns the output of `mktemp`, which differs for each call.
    pub(crate) fn new_temporary_path(&mut self) -> String {
        self.temporary_paths += 1;
        path::temporary((&self.run, self.temporary_paths))
    }

    /// Drops what a script or target would deploy without its parameters, if a caller supplies them.
    ///
    /// Scripts are also interpreted without a caller. Then `-c "stacks/$1.yml"` matches every file in `stacks`,
    /// although the workflow that runs `./deploy.sh web` shows which one is meant.
    fn drop_uncalled(&mut self) {
        // A command is `called` if another script or target led to it. `by_place` finds those by file and line. The
        // indexes are kept to restore the order at the end.
        let (mut called, mut uncalled): (Vec<_>, Vec<_>) =
            self.deploys.drain(..).enumerate().partition(|(_, it)| it.reached == Reached::ByCall);
        let mut by_place: FxHashMap<(String, usize), Vec<usize>> = FxHashMap::default();
        for (index, (_, call)) in called.iter().enumerate() {
            by_place.entry((call.path.clone(), call.line)).or_default().push(index);
        }

        uncalled.retain(|(_, direct)| {
            // The others are calls that a document shows. They are neither replaced, nor do they replace anything.
            if direct.reached != Reached::Directly {
                return true;
            }

            let mut is_replaced = false;
            for &index in by_place.get(&(direct.path.clone(), direct.line)).into_iter().flatten() {
                let (_, call) = &mut called[index];
                // `absorb` holds if the direct command deploys the same stack as the call, or has unknown parts. It can
                // also update the call, so the loop does not stop at the first match.
                is_replaced |= call.absorb(direct);
            }
            !is_replaced
        });

        uncalled.append(&mut called);
        uncalled.sort_by_key(|(original_index, _)| *original_index);
        self.deploys.extend(uncalled.into_iter().map(|(_, deploy)| deploy));
    }

    /// Returns what a generated file can contain when `deploy` reads it. Several commands can render it, each with
    /// its own variables. `last` is the last of them in all scripts.
    ///
    /// For example, two branches load different env files, and then run `envsubst < stack.yml > out.yml`. A later
    /// deploy of `out.yml` can get either version.
    pub(crate) fn versions<'f>(
        &'f self,
        last: &'f GeneratedFile,
        deploy: &DeployCommand,
        exceeded_limits: &ExceededLimits,
    ) -> Vec<&'f ProgramOutput> {
        // Versions differ in the values that a program such as `envsubst` fills in, which is called a *rendering*. A
        // plain copy has one version. So does a file for which it is not known when it is written (its `moment`).
        if last.moment.is_none() || last.from.renderings.is_empty() {
            return vec![&self.latest_write(last, deploy).from];
        }
        let writes = self.rendering_writes(last, deploy);

        // Each version is resolved separately, so their number is limited. The last ones stay. All the
        // ways in which a script reaches the command share the limit.
        let ways =
            self.deploys.iter().filter(|it| it.line == deploy.line && it.path == deploy.path);
        let most = (Limit::FileVersions.most() / ways.count().max(1)).max(MIN_VERSIONS);
        let excess = writes.len().saturating_sub(most);
        if excess > 0 {
            exceeded_limits.record(Limit::FileVersions);
        }
        writes.into_iter().skip(excess).map(|it| &it.from).collect()
    }

    /// Returns the commands that render a file for `deploy`, as `envsubst < stack.yml > out.yml` does. A script can
    /// reuse that path for several stacks, so not all its writes count. `last` is the last one in all scripts.
    fn rendering_writes(
        &self,
        last: &GeneratedFile,
        deploy: &DeployCommand,
    ) -> Vec<&GeneratedFile> {
        let renders_same_file = |made: &&GeneratedFile| {
            made.file.path == last.file.path
                && made.moment.is_some()
                && !made.from.renderings.is_empty()
                && !made.from.sources.is_empty()
        };
        let mut writes: Vec<&GeneratedFile> = self.made.iter().filter(renders_same_file).collect();

        // The position of a write is the number of deploys before it in its script or CI job. Only the highest counts,
        // since the others are taken to be for earlier deploys. A write after `deploy`, in another job or in an
        // excluded branch has `None`, and stays only if all have that.
        let position_before_deploy = |it: &GeneratedFile| it.moment.as_ref()?.before(deploy);
        let latest = writes.iter().filter_map(|it| position_before_deploy(it)).max();
        writes.retain(|it| position_before_deploy(it) == latest);

        // A write that loaded the same env files as the deploy, such as `prod.env`, is taken to be meant for it.
        let has_same_env_files = |made: &&GeneratedFile| {
            !deploy.env_files.is_empty()
                && made.from.renderings.iter().all(|it| it.exported.env_files == deploy.env_files)
        };
        if writes.iter().any(has_same_env_files) {
            writes.retain(has_same_env_files);
            return writes;
        }

        // Otherwise, the last write before the deploy, or else `last`, decides which source files are meant.
        let last_write = latest.and(writes.last().copied()).unwrap_or(last);
        writes.retain(|it| it.from.sources == last_write.from.sources);
        writes
    }

    /// Returns the write of a file that `deploy` sees. A script can reuse one path for several stacks, so that need not be
    /// the `last` one.
    fn latest_write<'f>(
        &'f self,
        last: &'f GeneratedFile,
        deploy: &DeployCommand,
    ) -> &'f GeneratedFile {
        let is_seen = |made: &&GeneratedFile| {
            made.file == last.file
                && made.moment.as_ref().is_some_and(|it| it.before(deploy).is_some())
                && !made.from.sources.contains(&made.file)
        };
        self.made.iter().rfind(is_seen).unwrap_or(last)
    }

    /// Records that a command which runs in `state` writes the output `from` to the file at `path`. Unlike
    /// [`Self::made`], this also notes the moment of a write with sources or variables, so that each deploy can find
    /// the version of the file that it reads.
    pub(crate) fn wrote(
        &mut self,
        place: &ScriptSource,
        state: &ShellState,
        path: &str,
        from: ProgramOutput,
    ) {
        // `docker stack deploy` does not load `.env` by itself, so the variables that a script writes there may never
        // reach it. That is not reported for the commands in documentation.
        if path::name(path) == DOTENV && !self.is_example {
            self.dotenvs.write(state.source(path), &from, self.moment(state));
        }

        let index = self.made.len();
        self.made(place, state.source(path), from);
        // A deploy traces a file back to its sources and variables, so only a write that has some needs the moment.
        // `made` adds no record for a target such as `/dev/null`.
        let is_derived = self
            .made
            .get(index)
            .is_some_and(|it| !it.from.renderings.is_empty() || !it.from.sources.is_empty());
        if is_derived {
            self.made[index].moment = Some(self.moment(state));
        }
    }

    /// Returns the write that a command in `state` continues when it appends to `path`, as `cat b.yml >> out.yml`
    /// continues `cat a.yml > out.yml`. That write must have a `moment` in the same script run or job, and no deploy
    /// may lie between them.
    pub(crate) fn just_written(&self, state: &ShellState, path: &str) -> Option<EarlierWrite<'_>> {
        let file = state.source(path);
        let now = self.moment(state);
        // A write in another branch of the same `if` cannot have happened.
        let can_precede = |made: &&GeneratedFile| {
            made.file == file && !made.moment.as_ref().is_some_and(|it| it.excludes(&now.branches))
        };
        let last = self.made.iter().rfind(can_precede)?;
        let then = last.moment.as_ref()?;

        // `position` counts the deploys of the run so far.
        (then.run == now.run && then.position == now.position).then(|| EarlierWrite {
            content: &last.from,
            is_certain: then.branches.iter().all(|it| now.branches.contains(it)),
            has_same_conditions: then.branches == now.branches,
        })
    }

    /// Records that the run starts a `program` that is no script of the repository, or an action of GitHub.
    pub(crate) fn start_program(&mut self, program: &str, arguments: &[String]) {
        self.dotenvs.start(&self.run, program, arguments);
    }

    /// Records that a command creates a network, a secret or a config in the swarm that `state` selects.
    pub(crate) fn create(&mut self, state: &ShellState, object: Object, name: &str) {
        let name = match placeholder::settled(name) {
            Some(name) => name.into_owned(),
            None if object == Object::Network => return,
            None => placeholder::display_with_wildcards(name),
        };
        let target = state.run_state.target();
        self.created.insert(CreatedObject { object, name, target, moment: self.moment(state) });
    }

    fn moment(&self, state: &ShellState) -> RunMoment {
        let position = self.deploys.len() - self.first_of_run;
        RunMoment { run: self.run.clone(), position, branches: state.run_state.branches.clone() }
    }

    /// Records that a program that is not understood gets a word, if that can be the path of a stack file.
    pub(crate) fn unknown_step(&mut self, state: &ShellState, program: &str, word: &str) {
        let path = word.rsplit('=').next().unwrap_or(word).trim_end_matches('/');
        self.builds.rewrite(path);

        let is_path =
            path::mentions_yaml(word) || word.contains('/') || !placeholder::is_known(word);
        // A script that leads to no deploy has no step before one.
        let counts = !self.is_example && !self.is_auxiliary;
        if is_path && counts && !path.contains(' ') && self.budget.spend(256 + path.len()) {
            let file = state.source(path);
            let moment = self.moment(state);
            self.steps.push(UnknownStep { program: program.to_owned(), file, moment });
        }
    }

    /// Records that the script at `place` writes the output `from` to a `file`, as in `envsubst < stack.yml > out.yml`.
    /// This lets a deploy of `out.yml` be traced to its sources.
    pub(crate) fn made(&mut self, place: &ScriptSource, file: ScriptPath, mut from: ProgramOutput) {
        // The record counts towards the script's work limit, with a fixed cost and its size in bytes.
        if !self.budget.spend(256 + file.path.len() + from.size()) {
            return;
        }

        // Unless this is a plain copy, the committed file of that name may not have the content that the deploy uses.
        let is_copy = from.sources.iter().any(|it| path::name(&it.path) == path::name(&file.path));
        if from.is_changed || !is_copy {
            self.builds.rewrite(&file.path);
        }

        from.processing.saved_as.push(path::name(&file.path).to_owned());
        // `$GITHUB_ENV` passes variables to the later steps of a job. `/dev/null` and the streams are no files.
        if file.path == placeholder::variable("GITHUB_ENV", None) {
            self.handed_on.push(from);
        } else if !matches!(file.path.as_str(), "/dev/null" | "" | "&1" | "&2") {
            self.source_names.extend(from.sources.iter().map(|it| path::name(&it.path).to_owned()));
            self.made.push(GeneratedFile {
                by: place.path.clone(),
                file,
                from,
                moment: None,
                is_in_copied_folder: false,
            });
        }
    }

    /// Like [`Self::made`], for a folder that is copied from `source`, or for a part of it.
    pub(crate) fn copied_with_folder(
        &mut self,
        place: &ScriptSource,
        file: ScriptPath,
        source: ScriptPath,
    ) {
        let count = self.made.len();
        self.made(place, file, ProgramOutput { sources: vec![source], ..ProgramOutput::default() });
        if let Some(made) = self.made.get_mut(count) {
            made.is_in_copied_folder = true;
        }
    }

    /// Records a deploy of `files` as the stack `name`, together with the variables, logins and earlier commands that
    /// apply in `state`. The command starts at the byte offset `at` of the script `place`, and `method` has its tool
    /// and flags.
    ///
    /// Returns the new record, so that the caller can add to it, or `None` if the work limit for the script is
    /// exceeded.
    pub(crate) fn deploy(
        &mut self,
        place: &ScriptSource,
        at: usize,
        state: &ShellState,
        name: Option<String>,
        files: Vec<StackFileArgument>,
        mut method: DeployMethod,
    ) -> Option<&mut DeployCommand> {
        if !self.budget.spend(self.cost_of_deploy(at, state, &files)) {
            return None;
        }

        let ExportedEnvironment { values, loaded, given, others, env_files } =
            ExportedEnvironment::of(state, place.is_document);
        method.variables = values;
        // A fresh value, such as `$(date +%s)`, is new in each deploy. The values in a document are only examples.
        if !place.is_document {
            method.fresh_values = state.fresh_values();
            method.ci_secrets = state.ci_secrets();
            // After `export TAG=$(git describe)`, the user need not provide `TAG`.
            let computed = self.computed_variables.iter().filter(|(run, _)| *run == self.run);
            let exported = computed.map(|(_, name)| name).filter(|it| state.given.contains(it));
            method.computed_variables =
                exported.chain(method.fresh_values.keys()).cloned().collect();
        }
        method.loaded_env_files = loaded;
        method.logins.clone_from(&self.logins);
        // Note whether a `docker stack rm` of the same stack came first. Documentation does not count for that.
        if !self.is_example {
            method.removal = method.removal.or_else(|| state.run_state.removal(name.as_deref()?));
            // A stack that has been deployed since its removal is running again.
            let is_gone = |removed: &&String| {
                let mut deployed = self.deploys.iter().filter(|it| it.run == self.run);
                name.as_ref() != Some(removed)
                    && deployed.all(|it| it.name.as_ref() != Some(removed))
            };
            method.removed_stacks =
                state.run_state.removed_stacks().filter(is_gone).cloned().collect();
        }

        let line = place.line(at);
        // A run is one execution of a script or CI job. The commands of a document can be alternatives, so each is a
        // run of its own.
        let run =
            if place.is_document { format!("{}:{line}", place.path) } else { self.run.clone() };
        let is_described = place.is_document || self.is_example;
        // The script has too many paths to follow, and the dropped ones may deploy other stacks on this line.
        if state.stands_for_dropped_paths && !is_described {
            let unread = FileGap::beyond(Limit::ScriptPaths, &place.path, Some(line));
            if !self.given_up.contains(&unread) {
                self.given_up.push(unread);
            }
        }

        self.deploys.push(DeployCommand {
            run,
            position: self.deploys.len() - self.first_of_run,
            run_state: RunState::clone(&state.run_state),
            reached: self.reached(),
            path: place.path.clone(),
            line,
            is_document: place.is_document,
            evidence: if is_described {
                DeployEvidence::Described
            } else {
                DeployEvidence::Deployed
            },
            has_variable_name: name.as_ref().is_none_or(|it| place.is_from_variable(at, it)),
            has_remote_client: false,
            name,
            files,
            env_files,
            given,
            others,
            may_have_unknown_variables: state.may_have_unknown_variables,
            // The command is in a loop over a list that we could not read.
            has_unread_list: self.unread_loops > 0,
            method,
            partial: None,
            refusal: None,
        });

        let deploy = self.deploys.last_mut()?;
        // Networks, secrets and configs that the script has already created exist when the deploy starts.
        let created = self.created.iter().filter(|it| it.is_ready_for(deploy));
        deploy.method.created_objects = created.map(|it| (it.object, it.name.clone())).collect();
        Some(deploy)
    }

    /// Returns the units of the budget that a deploy at the byte offset `at` costs.
    fn cost_of_deploy(&self, at: usize, state: &ShellState, files: &[StackFileArgument]) -> usize {
        let file_costs = files.iter().map(|file| match file {
            StackFileArgument::File(ScriptPath { path, .. }) | StackFileArgument::Exact(path) => {
                SEARCH / 4 + 64 * path.len()
            }
            StackFileArgument::Printed(output) => SEARCH / 4 + 64 * output.size(),
        });
        let copies = state.size() / 2 + 64 * (self.logins.len() + self.created.len());
        SEARCH / 2 + at / 16 + copies + file_costs.sum::<usize>()
    }

    /// Returns how the run has reached the current command.
    fn reached(&self) -> Reached {
        if self.calls.is_empty() {
            Reached::Directly
        } else if self.is_example {
            Reached::ByExample
        } else {
            Reached::ByCall
        }
    }
}

/// Removes each item that occurs again later.
fn keep_last<T: Eq + Hash>(items: &mut Vec<T>) {
    let distinct: IndexSet<T, FxBuildHasher> = items.drain(..).rev().collect();
    items.extend(distinct.into_iter().rev());
}
