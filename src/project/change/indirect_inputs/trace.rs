//! Finds the changed files that might affect the unknown values of one deploy.
//!
//! The search works backward through the deploy's *call chain*: the scripts that run it, and the files that they refer
//! to. It keeps a work list of *dependencies*, such as the variable `TAG`. For each one, it finds the *defining
//! statements*, such as `TAG=$(cat $FILE)`, and adds what they use (`FILE`) to the list. A file affects the deploy if
//! a defining statement in it was edited, or if it has changed and a defining statement reads it. An assignment
//! counts only if a *reader* of the variable can see it, which is the deploy or another defining statement.
//!
//! An *outline* is the list of statements in one version of a file. A *settings file* has values instead of commands,
//! like `live.env`. An *application file* is source code or media, like `app.js`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::rc::Rc;
use std::sync::Arc;

use indexmap::{IndexMap, IndexSet};
use rustc_hash::{FxBuildHasher, FxHashMap};

use crate::change::indirect_inputs::call_chain::{CallChain, ChainFile, FileCall};
use crate::change::indirect_inputs::names::{
    is_distinctive_name, paths, referenced_variables, words,
};
use crate::change::indirect_inputs::outline::command::{ParsedCommand, deploy_start};
use crate::change::indirect_inputs::outline::{FileUse, ScriptOutline, Statement};
use crate::change::indirect_inputs::purpose::is_application_file;
use crate::change::indirect_inputs::versions::FileVersions;
use crate::change::indirect_inputs::visibility::{Audience, StatementId, Visibility};
use crate::change::indirect_inputs::{ChangeReach, DeployUnknowns};
use crate::repository::discovery::EnvironmentKinds;
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};

/// The most times that the search starts again with the readers that it has found. After that, all assignments count.
const MAX_ROUNDS: usize = 8;

/// Something that a deploy depends on, and that statements in its call chain might define.
#[derive(Clone, PartialEq, Eq, Hash)]
enum TracedDependency {
    Variable(String),
    /// A string that a script replaces in a stack file, such as `__TAG__`.
    Placeholder(String),
    /// The name of a program that may change the stack files.
    Rewriter(String),
    /// The name of a file that any unknown program may create.
    GeneratedFile(String),
    /// The path of a file, if a command is seen to write it.
    WrittenFile(String),
    /// The name of a script or a function whose arguments become values.
    ArgumentsOf(String),
    /// The environment as a whole, to which a command such as `eval "$(load-settings)"` can add any variable.
    GeneratedEnvironment,
    /// A stack that Docker reads from another command, as in `render | docker stack deploy -c - shop`.
    PipedStack,
}

impl TracedDependency {
    /// Returns the sentence about a change that reaches it.
    fn effect(&self) -> String {
        let affected = match self {
            Self::Variable(name) => format!("the deploy's variable `{name}`"),
            Self::Placeholder(text) => format!("the value that replaces `{text}`"),
            Self::Rewriter(program) => format!("how the deploy runs `{program}`"),
            Self::GeneratedFile(file) | Self::WrittenFile(file) => {
                format!("what the deploy writes to `{file}`")
            }
            Self::ArgumentsOf(name) => format!("how the deploy calls `{name}`"),
            Self::GeneratedEnvironment => "the variables that the deploy loads".to_owned(),
            Self::PipedStack => "how the deploy generates the stack file".to_owned(),
        };
        format!("It affects {affected}")
    }

    /// Whether this stands for one value, such as a tag, as opposed to a whole file or environment.
    fn is_single_value(&self) -> bool {
        matches!(self, Self::Variable(_) | Self::ArgumentsOf(_) | Self::Placeholder(_))
    }
}

/// A defining statement. Two versions of a file are compared by its text and its conditions.
struct DefiningStatement {
    text: String,
    /// A hash of the conditions that enclose the statement.
    conditions_hash: u64,
    /// The input that reports name for an edit here. That is `TAG` for an assignment to `version` before `TAG=$version`.
    affected: TracedDependency,
}

impl PartialEq for DefiningStatement {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text && self.conditions_hash == other.conditions_hash
    }
}

/// The defining statements that use each dependency, with the input of the deploy that each of them leads to.
#[derive(Default)]
struct Readers {
    by_dependency:
        FxHashMap<TracedDependency, IndexMap<StatementId, TracedDependency, FxBuildHasher>>,
    /// The variables that the deploy itself reads.
    stack_variables: BTreeSet<String>,
}

impl Readers {
    /// Returns which input of the deploy is affected by a definition of `dependency`. If the stack uses `${TAG}` and a
    /// script has `TAG=$version`, that is `TAG` for a definition of either variable.
    ///
    /// `audience` is what can see the definition, such as the enclosing function for a `local`, or `None` if anything
    /// might. The result is `None` if nothing that uses `dependency` can see it, be that the deploy or a traced
    /// statement.
    fn input_behind(
        &self,
        dependency: &TracedDependency,
        audience: Option<&Audience>,
    ) -> Option<TracedDependency> {
        let is_visible_to_deploy = audience.is_none_or(|it| it.has_deploy);
        let is_input_itself = match dependency {
            TracedDependency::Variable(name) => {
                self.stack_variables.contains(name) && is_visible_to_deploy
            }
            // Anything else, such as a file, counts as a direct input of the deploy if no traced statement uses it.
            _ => !self.by_dependency.contains_key(dependency),
        };
        if is_input_itself {
            return Some(dependency.clone());
        }

        // Otherwise, it leads to the same input as the first statement that uses it and can see the definition.
        let is_visible_to =
            |reader: &StatementId| audience.is_none_or(|it| it.statements.contains(reader));
        let readers = self.by_dependency.get(dependency)?;
        let (_, input) = readers.iter().find(|&(reader, _)| is_visible_to(reader))?;
        Some(input.clone())
    }
}

/// How one version of a file defines a dependency.
struct VersionDefinitions {
    statements: Vec<DefiningStatement>,
    /// Whether the dependency is a variable that one of the statements sets regardless of the environment.
    sets_variable: bool,
}

/// The search for the changed files that reach one deploy.
struct Trace<'a> {
    reach: &'a ChangeReach,
    unknowns: &'a DeployUnknowns,
    dependencies: IndexSet<TracedDependency, FxBuildHasher>,
    readers: Readers,
    /// `None` if all assignments count.
    visibility: Option<Visibility<'a>>,
    /// The variables and audiences of the assignments that were skipped, because no known reader could see them.
    skipped: Vec<(TracedDependency, Rc<Audience>)>,
    /// The traced variables that the call chain does not set, and that must come from its environment.
    inherited_variables: BTreeSet<String>,
    /// The settings files that assign a traced variable.
    assigning_settings_files: BTreeSet<&'a str>,
    /// The result: the changed files that might affect the deploy, each with a sentence that says how.
    affecting_files: BTreeMap<String, String>,
}

/// Returns the changed files that might affect the `unknowns` of a deploy, each with a sentence that says why.
///
/// For example, if the stack uses `${TAG}` and a script has `TAG=$(cat VERSION)`, an edit of `VERSION` counts. The
/// search covers the *call chain*, which is the deploy's scripts and the files that they refer to, and then the other
/// changed files that might set variables.
pub(super) fn find_affecting_files(
    reach: &ChangeReach,
    unknowns: &DeployUnknowns,
) -> BTreeMap<String, String> {
    // Env files get a chain of their own, because they can also refer to files: `TAG=$(cat VERSION)`.
    let script_chain = reach.call_chain(&reach.entry_points(unknowns));
    let env_file_chain = reach.call_chain(&env_file_entry_points(unknowns));
    let chains = [&script_chain, &env_file_chain];

    let mut trace = Trace::new(reach, unknowns);
    let variables = variables_to_trace(unknowns);
    // These are changed files such as `.envrc`, which can set variables even if no script names them.
    let changed_settings: Vec<_> =
        reach.changed_settings().iter().filter(|file| trace.may_set_variables(file)).collect();

    // Most changes are unrelated to most deploys, so try to skip the search.
    let may_be_affected =
        chains.iter().any(|chain| trace.has_relevant_change(chain, &changed_settings))
            || changed_settings.iter().any(|file| file.changes_any(&variables));
    if !may_be_affected {
        return BTreeMap::new();
    }

    // A script can serve several stacks, so leave out the files that belong to the others, and samples.
    let chain_files: Vec<_> = chains
        .iter()
        .flat_map(|chain| &chain.files)
        .filter(|(path, usage)| !trace.is_unrelated_to_deploy(path, usage))
        .map(|(path, usage)| (reach.versions(path), usage))
        .collect();
    trace.trace_dependencies(&variables, &chain_files);
    // Some edits matter without touching a definition, as when a script now loads another settings file.
    trace.record_indirect_changes(&chain_files);
    // With `render parts/`, any file in that directory might be the source of the stack.
    if unknowns.is_stack_source_unknown {
        trace.record_changes_in_directories(&script_chain);
    }
    // This needs `trace_dependencies` to have found the variables that the scripts inherit instead of setting them.
    trace.record_settings_outside_chain(&changed_settings, &chain_files);
    trace.affecting_files
}

/// Returns the env files of a deploy as entry points of a call chain. They have no jobs to select.
fn env_file_entry_points(unknowns: &DeployUnknowns) -> BTreeSet<FileCall> {
    unknowns.env_files.iter().map(|path| (path.clone(), String::new())).collect()
}

/// Returns the unknown variables of a stack, including those inside placeholders such as `{{ tag }}`.
fn variables_to_trace(unknowns: &DeployUnknowns) -> BTreeSet<String> {
    let in_placeholders = unknowns.placeholders.iter().flat_map(|it| names_in_placeholder(it));
    in_placeholders.chain(unknowns.variables.clone()).collect()
}

impl<'a> Trace<'a> {
    fn new(reach: &'a ChangeReach, unknowns: &'a DeployUnknowns) -> Self {
        Self {
            reach,
            unknowns,
            dependencies: IndexSet::default(),
            readers: Readers::default(),
            visibility: None,
            skipped: Vec::new(),
            inherited_variables: BTreeSet::new(),
            assigning_settings_files: BTreeSet::new(),
            affecting_files: BTreeMap::new(),
        }
    }

    /// Whether a chain has a changed file that concerns this deploy, or might use a variable of the changed `settings`.
    fn has_relevant_change(&self, chain: &CallChain, settings: &[&Arc<FileVersions>]) -> bool {
        !chain.changed_in_directories.is_empty()
            || chain.changed.iter().any(|it| !self.is_unrelated_to_deploy(it, &chain.files[it]))
            || settings.iter().any(|it| chain.uses_variable_changed_in(it, self.reach))
    }

    /// Records the `chain_files` whose edits matter without touching a defining statement: a script that now loads
    /// `large.conf` instead of `small.conf`, or an edited input of an unknown program.
    fn record_indirect_changes(&mut self, chain_files: &[(Arc<FileVersions>, &ChainFile)]) {
        for (file, usage) in chain_files.iter().filter(|(file, _)| file.is_changed()) {
            if self.loads_different_settings(file, usage) {
                self.record(&file.path, "It makes the deploy load other settings".to_owned());
            } else if self.may_be_generator_input(file, usage) {
                self.record(&file.path, "It affects a step of the deploy".to_owned());
            }
        }
    }

    /// Records the settings files outside the call chain, such as `.envrc`, that change a variable which the chain
    /// inherits from the environment. [`Self::trace_dependencies`] must have found those variables first.
    fn record_settings_outside_chain(
        &mut self,
        changed_settings: &[&Arc<FileVersions>],
        chain_files: &[(Arc<FileVersions>, &ChainFile)],
    ) {
        let is_in_chain = |path: &str| chain_files.iter().any(|(file, _)| file.path == path);
        for file in changed_settings {
            if file.changes_any(&self.inherited_variables) && !is_in_chain(&file.path) {
                self.record(
                    &file.path,
                    "It affects a variable that the deploy might inherit".to_owned(),
                );
            }
        }
    }

    /// Records the changed files in the directories from which an unknown program might generate the stack file.
    fn record_changes_in_directories(&mut self, chain: &CallChain) {
        let reach = self.reach;
        let changed_in_directories = chain
            .changed_in_directories
            .iter()
            .filter(|it| !reach.is_sample_or_unused(it) && !is_application_file(it));
        for file in changed_in_directories.filter(|it| reach.versions(it).is_changed()) {
            self.record(
                file,
                "It might affect the stack file that the deploy generates".to_owned(),
            );
        }
    }

    /// Records that a file affects the deploy. The first `reason` that is found is the most direct one.
    fn record(&mut self, file: &str, reason: String) {
        self.affecting_files.entry(file.to_owned()).or_insert(reason);
    }

    /// Whether the search can skip a file in the call chain, because it belongs to another stack or to none.
    fn is_unrelated_to_deploy(&self, file: &str, usage: &ChainFile) -> bool {
        if usage.is_entry_point {
            return false;
        }

        let reach = self.reach;
        // The env files of this deploy are entry points, so an env file that gets here belongs to another stack.
        if reach.env_files.contains(file) {
            return true;
        }

        let name = path::name(file);
        // A file in another stack's directory belongs to that stack, unless it is *shared*: a script outside that
        // directory refers to it. But in a loop over stacks, `$stack/settings.conf` refers to a file of each one, and
        // then only this stack's own copy matters.
        let has_own_copy = || {
            let folder = self.unknowns.stack_files.first().map_or("", |it| path::folder(it));
            reach.overview.files.binary_search(&[folder, "/", name].concat()).is_ok()
        };
        if self.is_beside_other_stack(file) && (!usage.is_shared || has_own_copy()) {
            return true;
        }

        // A script that deploys another stack keeps its variables to itself.
        let deploys_other_stack = reach.deploy_scripts.contains(file)
            && detect_script_format(file) == Some(ScriptFormat::Shell);
        let is_sample = ["example", "sample"].iter().any(|it| name.contains(it));
        if deploys_other_stack || is_sample {
            return true;
        }

        // Assume that application code and documents define nothing for the deploy. Changed code still matters, because
        // a command can run or read it, as in `python3 render.py`.
        let is_application_or_document =
            is_application_file(file) || detect_script_format(file) == Some(ScriptFormat::Document);
        is_application_or_document && !reach.changed.contains(file)
    }

    /// Whether a file is in the directory of another stack, as `blog/live.env` is for a deploy of `shop/stack.yml`.
    fn is_beside_other_stack(&self, file: &str) -> bool {
        let DeployUnknowns { stack_files, deploy_command, .. } = self.unknowns;
        let mut own = stack_files.iter().chain(deploy_command.iter().map(|(script, _)| script));
        self.reach.stack_folder(file).is_some_and(|folder| !own.any(|it| it.starts_with(folder)))
    }

    /// Whether a file might set variables for this deploy even if no command refers to it, as `.envrc` does.
    fn may_set_variables(&self, file: &FileVersions) -> bool {
        let DeployUnknowns { deploy_command, stack_files, env_files, service_files, .. } =
            self.unknowns;
        // A script counts only if the deploy command was not found, because it might then contain that command.
        if file.is_script && deploy_command.is_some() {
            return false;
        }

        // `staging.env` does not apply to `stack.prod.yml`.
        let is_for_other_environment = || {
            EnvironmentKinds::named_in([&file.path])
                .differs_from(EnvironmentKinds::named_in(stack_files.iter().chain(env_files)))
        };
        // A config, a secret or a service's `env_file` goes to the containers, and not to the deploy.
        !service_files.contains(&file.path)
            && !self.is_beside_other_stack(&file.path)
            && !is_for_other_environment()
    }

    /// Adds to the work list what the deploy depends on besides variables: placeholders such as `__TAG__`, programs
    /// that might rewrite the stack files, files that a command might write, and a stack that is piped to Docker.
    ///
    /// The *work list* is `self.dependencies`. The search later looks for the statements of the deploy's scripts that
    /// define each item, and reports a file if the change edits them.
    fn add_non_variable_dependencies(&mut self) {
        let unknowns = self.unknowns;
        for placeholder in &unknowns.placeholders {
            self.dependencies.insert(TracedDependency::Placeholder(placeholder.clone()));
        }
        for program in &unknowns.rewriters {
            self.dependencies.insert(TracedDependency::Rewriter(path::name(program).to_owned()));
        }
        for file in unknowns.generated_files.iter().flat_map(|it| paths(it)) {
            self.dependencies.insert(TracedDependency::GeneratedFile(file));
        }

        // As in `render extra.conf >> stack.yml`.
        let may_rewrite_stack_files = !unknowns.rewriters.is_empty();
        if may_rewrite_stack_files {
            for file in &unknowns.stack_files {
                self.add_written_file(file);
            }
        }
        // As in `render site.conf > nginx.conf`, where `nginx.conf` is the file of a config.
        for file in &unknowns.service_files {
            self.add_written_file(file);
        }

        if unknowns.is_stack_source_unknown {
            self.dependencies.insert(TracedDependency::PipedStack);
        }
    }

    /// Adds `file` to the work list by path and by name, to find both `> shop/app.conf` and `> app.conf`.
    fn add_written_file(&mut self, file: &str) {
        for spelling in [file, path::name(file)] {
            self.dependencies.insert(TracedDependency::WrittenFile(spelling.to_owned()));
        }
    }

    /// Traces `stack_variables` and the deploy's other unknowns through `chain_files`.
    ///
    /// An assignment such as `local version=1` is skipped if no known reader can see it, but the same round can find
    /// such a reader later. The search then starts again, with the readers that it has found so far.
    fn trace_dependencies(
        &mut self,
        stack_variables: &BTreeSet<String>,
        chain_files: &'a [(Arc<FileVersions>, &ChainFile)],
    ) {
        self.readers.stack_variables.clone_from(stack_variables);
        self.visibility = Some(Visibility::new(self.reach, self.unknowns, chain_files));

        for round in 0..=MAX_ROUNDS {
            self.trace_once(stack_variables, chain_files);
            if !self.has_skipped_visible_assignment() {
                return;
            }

            // The last round counts all assignments, so that it cannot miss one.
            let is_next_round_last = round + 1 >= MAX_ROUNDS;
            let visibility = if is_next_round_last { None } else { self.visibility.take() };
            let readers = std::mem::take(&mut self.readers);
            *self = Self { readers, visibility, ..Self::new(self.reach, self.unknowns) };
        }
    }

    /// Whether a reader has been found for an assignment that this round skipped.
    fn has_skipped_visible_assignment(&self) -> bool {
        self.skipped.iter().any(|(variable, audience)| {
            self.readers.input_behind(variable, Some(audience)).is_some()
        })
    }

    /// Fills the work list with `stack_variables` and the deploy's other unknowns, and traces each
    /// dependency through all `chain_files`. Also records which variables are inherited from the environment.
    ///
    /// For example, tracing `TAG` finds `TAG=$VERSION-prod`, which adds `VERSION` to the work list. `chain_files` are
    /// the deploy's scripts and the files that they refer to, each with how it is used.
    fn trace_once(
        &mut self,
        stack_variables: &BTreeSet<String>,
        chain_files: &'a [(Arc<FileVersions>, &ChainFile)],
    ) {
        self.dependencies.extend(stack_variables.iter().cloned().map(TracedDependency::Variable));
        self.add_non_variable_dependencies();

        // `TAG: 1` in a Compose file or `TAG = 1` in `app.js` does not set a variable for the deploy.
        let files_to_search: Vec<_> = chain_files
            .iter()
            .filter(|(file, _)| !file.is_container_manifest && !is_application_file(&file.path))
            .collect();

        // `trace_in_file` appends to the work list. No dependency is added twice, so the loop ends even for `A=$B; B=$A`.
        let mut index = 0;
        while let Some(dependency) = self.dependencies.get_index(index).cloned() {
            let mut is_set_in_chain = false;
            for (file, usage) in &files_to_search {
                is_set_in_chain |= self.trace_in_file(&dependency, file, usage, chain_files);
            }

            // The chain gives this variable at most a default, so its value can come from the environment, and from a
            // settings file outside the chain.
            if !is_set_in_chain && let TracedDependency::Variable(name) = dependency {
                self.record_inherited_variable(name, stack_variables);
            }
            index += 1;
        }
    }

    /// Records a variable that the call chain does not set, so that it is later looked up in all changed settings files.
    /// `stack_variables` are those that the stack file uses, either as `${TAG}` or in a placeholder such as `{{ tag }}`.
    fn record_inherited_variable(&mut self, name: String, stack_variables: &BTreeSet<String>) {
        // A script's own variable with a common name such as `version` would match unrelated files.
        let is_script_variable = !stack_variables.contains(&name);
        if is_script_variable && !is_distinctive_name(&name) {
            return;
        }

        // Docker takes `${TAG}`, unlike `{{ tag }}`, from its environment. A command such as `eval "$(load-settings)"`
        // might export it without naming it, so those commands are traced too.
        let is_interpolated_by_docker = self.unknowns.variables.contains(&name);
        if is_interpolated_by_docker {
            self.dependencies.insert(TracedDependency::GeneratedEnvironment);
        }
        self.inherited_variables.insert(name);
    }

    /// Traces a dependency in the old and the new version of `file`, and records the file as affecting the deploy if
    /// its defining statements differ. `usage` says which jobs of the file the deploy runs.
    ///
    /// Returns whether the dependency is a variable that the new version sets.
    fn trace_in_file(
        &mut self,
        dependency: &TracedDependency,
        file: &'a FileVersions,
        usage: &ChainFile,
        chain_files: &[(Arc<FileVersions>, &ChainFile)],
    ) -> bool {
        if !may_define(file, dependency) {
            return false;
        }

        if !file.is_changed() {
            // An unchanged `TAG=$(cat VERSION)` can still lead to a changed `VERSION`.
            let unchanged =
                self.trace_in_version(dependency, file, file.outline(), usage, chain_files);
            return unchanged.sets_variable;
        }

        let old = self.trace_in_version(dependency, file, file.old_outline(), usage, chain_files);
        let new = self.trace_in_version(dependency, file, file.outline(), usage, chain_files);

        // A script that the change adds is an additional way to deploy, and does not alter the existing deploy.
        let is_new_script = file.is_script && file.is_new();
        if !is_new_script && let Some(edited) = first_difference(&old.statements, &new.statements) {
            self.record(&file.path, edited.affected.effect());
        }
        new.sets_variable
    }

    /// Returns the statements that define a dependency in `outline`, which is one version of `file`. The caller
    /// compares them for the old and the new version. Jobs that `usage` does not include are skipped, and so are
    /// assignments that no known reader can see.
    ///
    /// It also follows what these statements use. For example, `TAG=$PREFIX-$(cat VERSION)` defines `TAG`, so `PREFIX`
    /// is queued to be traced too, and `VERSION` is recorded as affecting the deploy if it has changed.
    fn trace_in_version(
        &mut self,
        dependency: &TracedDependency,
        file: &'a FileVersions,
        outline: &'a ScriptOutline,
        usage: &ChainFile,
        chain_files: &[(Arc<FileVersions>, &ChainFile)],
    ) -> VersionDefinitions {
        let mut statements = Vec::new();
        let mut sets_variable = false;
        let candidates = candidate_statements(dependency, outline);
        for statement in candidates.into_iter().filter(|it| usage.includes(it)) {
            let Some(text) = self.defining_text(dependency, &file.path, statement) else {
                continue;
            };

            // Only a variable has a limited audience. Anything might read a file that the statement writes.
            let audience = match (dependency, &mut self.visibility) {
                (TracedDependency::Variable(_), Some(visibility)) => {
                    visibility.audience(statement, outline, &file.path, usage)
                }
                _ => None,
            };
            let Some(input) = self.readers.input_behind(dependency, audience.as_deref()) else {
                // A reader might still turn up, which `trace_dependencies` checks after this round.
                if let Some(audience) = audience {
                    self.skipped.push((dependency.clone(), audience));
                }
                continue;
            };

            let used_variables = referenced_variables(&text);
            if let TracedDependency::Variable(name) = dependency {
                // Make's `TAG ?= 1` and the shell's `TAG=${TAG:-1}` are only defaults, which the environment overrides.
                let is_default = text.contains("?=") || used_variables.contains(name);
                sets_variable |= !is_default;
                // Later steps need to know from which settings files, such as `live.conf`, the variables come.
                if !file.is_script {
                    self.assigning_settings_files.insert(&file.path);
                }
            }

            self.add_dependencies_of(&file.path, statement, used_variables, &input);
            self.record_changed_inputs(dependency, &input, &file.path, statement, chain_files);
            let conditions_hash = statement.scope.conditions_hash;
            statements.push(DefiningStatement { text, conditions_hash, affected: input });
        }

        // `TAG=1; TAG=1` must compare equal to `TAG=1`.
        statements.dedup();
        VersionDefinitions { statements, sets_variable }
    }

    /// Adds the variables and the files that a defining statement of `script` uses to the work list. The statement
    /// leads to this `input` of the deploy.
    fn add_dependencies_of(
        &mut self,
        script: &str,
        statement: &Statement,
        used_variables: Vec<String>,
        input: &TracedDependency,
    ) {
        let mut add = |dependency: TracedDependency| {
            let readers = self.readers.by_dependency.entry(dependency.clone()).or_default();
            readers.entry(std::ptr::from_ref(statement)).or_insert_with(|| input.clone());
            self.dependencies.insert(dependency);
        };

        let callee = statement.scope.function.as_deref().unwrap_or(path::name(script));
        for name in used_variables {
            // `$1`, and the `$OPTARG` of `getopts`, come from the caller of the enclosing function or script.
            let is_argument = name == "OPTARG" || name.parse::<u8>().is_ok();
            let dependency = if is_argument {
                TracedDependency::ArgumentsOf(callee.to_owned())
            } else {
                TracedDependency::Variable(name)
            };
            add(dependency);
        }

        // In `SIZE=$(cat size.tmp)`, an earlier command might have written `size.tmp`.
        let paths = statement.paths.iter().filter(|it| it.contains('.'));
        paths.cloned().map(TracedDependency::WrittenFile).for_each(add);
    }

    /// Whether a statement of `script` might concern this deploy. `render blog.yml` does not concern `shop.yml`.
    fn concerns_deploy(&self, script: &str, statement: &Statement) -> bool {
        let named_stacks = &self.reach.referenced_paths(script, statement).stacks;
        let is_named = |own_file: &String| {
            named_stacks.iter().any(|named| {
                // `stack.yml` can mean `shop/stack.yml`. Comparing strings first saves the slower comparison of paths.
                let is_shorter_path =
                    own_file.ends_with(named) && Path::new(own_file).ends_with(named);
                // A longer path, such as `/srv/repo/shop/stack.yml`, can mean it too, but `myshop/stack.yml` cannot.
                is_shorter_path
                    || named
                        .strip_suffix(own_file)
                        .is_some_and(|it| !it.ends_with(char::is_alphanumeric))
            })
        };
        // A statement is only ruled out if it names stack files, this deploy's files are known, and none of them is
        // named.
        named_stacks.is_empty()
            || self.unknowns.is_stack_source_unknown
            || self.unknowns.stack_files.iter().any(is_named)
    }

    /// Returns the part of a statement of `script` that defines a dependency, if there is one.
    ///
    /// The caller has already selected the statement because it assigns or mentions the dependency.
    fn defining_text(
        &self,
        dependency: &TracedDependency,
        script: &str,
        statement: &Statement,
    ) -> Option<String> {
        let whole_text = || statement.text.clone();
        // A command that names only the files of other stacks, such as `render blog.yml`, does not count.
        let concerns_deploy = || self.concerns_deploy(script, statement);

        match dependency {
            // `{{ tag }}` might be an expression of the CI system, so it counts only in `sed 's/{{ tag }}/1/'`.
            TracedDependency::Placeholder(placeholder) if placeholder.starts_with("{{") => {
                statement.runs("sed").then(whole_text)
            }
            TracedDependency::Variable(_) | TracedDependency::Placeholder(_) => Some(whole_text()),
            TracedDependency::Rewriter(_) | TracedDependency::WrittenFile(_) => {
                concerns_deploy().then(whole_text)
            }
            // `render > out.yml` defines the file, but `cat out.yml` does not.
            TracedDependency::GeneratedFile(name) => {
                (may_write(statement, name) && concerns_deploy()).then(whole_text)
            }
            TracedDependency::PipedStack => deploys_command_output(statement).then(whole_text),
            // In `load live.conf -- docker stack deploy …`, only the words before `docker` supply variables.
            TracedDependency::GeneratedEnvironment => {
                concerns_deploy().then(|| before_deploy(statement))
            }
            // In `./deploy.sh 3`, only the `3` defines `$1`.
            TracedDependency::ArgumentsOf(callee) => {
                let arguments = arguments_for(callee, statement)?;
                concerns_deploy().then_some(arguments)
            }
        }
    }

    /// Records the changed files that `statement` reads as affecting the deploy, such as `VERSION` for
    /// `TAG=$(cat VERSION)`. The statement is in `script`, and defines `dependency`, which leads to `affected`.
    fn record_changed_inputs(
        &mut self,
        dependency: &TracedDependency,
        affected: &TracedDependency,
        script: &str,
        statement: &Statement,
        chain_files: &[(Arc<FileVersions>, &ChainFile)],
    ) {
        // A plain value such as `CONFIG=app.conf` names a file without reading it, so an edit of that file does not
        // matter. It does for a *helper* variable, from which a script computes a variable of the stack: in
        // `FILE=VERSION; TAG=$(cat $FILE)`, only the assignment to `FILE` names the file that is read.
        let is_literal = dependency.is_single_value() && !may_run_command(&statement.text);
        if is_literal && !self.is_helper_variable(dependency) {
            return;
        }

        // Even in a helper variable, `STACK_FILE=compose.dev.yml` selects a Compose file without reading a value from
        // it.
        let is_only_selected = |file: &FileVersions| is_literal && file.is_container_manifest;
        let reach = self.reach;
        let referenced = reach.referenced_paths(script, statement);
        // The inputs are the named files, and the changed files that the scripts among them refer to. `edit_may_affect`
        // drops those whose edit is beside the point: for `TAG=$(jq .version site.json)`, only the key `version`
        // matters.
        let inputs = self.inputs_in_chain(dependency, &referenced.files, chain_files);
        let changed_inputs = inputs
            .into_iter()
            .filter(|file| file.is_changed() && !is_only_selected(file))
            .filter(|file| edit_may_affect(file, dependency, statement));
        // `render parts/` might read any file in that directory. `is_changed` leaves out edits of only comments.
        let in_directories = referenced
            .changed_in_directories
            .iter()
            .filter(|path| reach.versions(path).is_changed());

        for path in changed_inputs.map(|file| &file.path).chain(in_directories) {
            // The script itself and the env files are compared statement by statement, which is more precise.
            let is_compared_by_statement = path == script || self.unknowns.env_files.contains(path);
            if !is_compared_by_statement {
                self.record(path, affected.effect());
            }
        }
    }

    /// Whether a dependency is a variable other than the stack's own unknown variables, like `FILE` in `TAG=$(cat $FILE)`.
    fn is_helper_variable(&self, dependency: &TracedDependency) -> bool {
        matches!(dependency, TracedDependency::Variable(name) if !self.unknowns.variables.contains(name))
    }

    /// Returns the `named` files that are in the call chain, and the changed files that the scripts among them refer
    /// to. For `TAG=$(./version.sh)`, these are `version.sh` and a changed `VERSION` that it reads.
    fn inputs_in_chain<'s>(
        &self,
        dependency: &TracedDependency,
        named: &[String],
        chain_files: &'s [(Arc<FileVersions>, &ChainFile)],
    ) -> Vec<&'s FileVersions> {
        let reach = self.reach;
        let find_in_chain = |file: &String| chain_files.iter().find(|(it, _)| it.path == *file);
        let mut files: Vec<_> = named.iter().filter_map(find_in_chain).collect();
        if let TracedDependency::ArgumentsOf(callee) = dependency {
            // In `./deploy.sh $(cat SIZE)`, `deploy.sh` receives the argument, and is not an input of it.
            files.retain(|(file, _)| !file.path.ends_with(callee));
        }

        let named_scripts: Vec<_> =
            files.iter().copied().filter(|(file, _)| file.is_script).collect();
        for (script, usage) in named_scripts {
            for statement in script.outline().statements.iter().filter(|it| usage.includes(it)) {
                let referenced = reach.referenced_paths(&script.path, statement);
                let changed = referenced.files.iter().filter(|it| reach.changed.contains(*it));
                files.extend(changed.filter_map(find_in_chain));
            }
        }
        files.into_iter().map(|(file, _)| &**file).collect()
    }

    /// Whether an existing script has started to refer to a settings file that assigns a traced variable, as when
    /// `with-settings small.conf` becomes `with-settings large.conf`.
    fn loads_different_settings(&self, file: &FileVersions, usage: &ChainFile) -> bool {
        if self.assigning_settings_files.is_empty() || !file.is_changed() {
            return false;
        }

        let assigns_traced_variable = |it: &String| {
            self.assigning_settings_files.contains(it.as_str())
                && !self.unknowns.env_files.contains(it)
        };
        !file.is_new() && usage.new_references(file, self.reach).iter().any(assigns_traced_variable)
    }

    /// Whether a changed `file` that the deploy's scripts refer to might be used to generate a file or variables for
    /// the deploy, even if no traced command is seen to read it. `usage` says how the scripts use the file.
    fn may_be_generator_input(&self, file: &FileVersions, usage: &ChainFile) -> bool {
        let DeployUnknowns { generated_files, env_files, service_files, .. } = self.unknowns;
        let path = file.path.as_str();
        // The deploy's env files, configs and secrets are compared directly.
        let is_used_directly = env_files.contains(path) || service_files.contains(path);

        // `app.conf.tmpl` is probably the template of a generated `app.conf`. But a `.env.live` that the deploy
        // loads is not a template of `.env`.
        let is_named_like_template = path::name(path)
            .rsplit_once('.')
            .is_some_and(|(stem, _)| generated_files.contains(stem));
        if is_named_like_template && !is_used_directly {
            return !self.reach.is_sample_or_unused(path);
        }

        // Code such as `render.py` counts if it might write the stack file.
        if file.is_script || is_application_file(path) {
            return self.may_be_stack_generator(file);
        }

        // A settings file that a program gets, as in `render site.conf`, might be turned into the stack file or into a
        // variable. That only matters if the stack's source is unknown, or if it has a variable that no script sets.
        let is_program_input =
            usage.is_loaded && !is_used_directly && !self.reach.is_sample_or_unused(path);
        is_program_input
            && (self.unknowns.is_stack_source_unknown || self.may_supply_unassigned_variable(file))
    }

    /// Whether `program` might generate a stack file of unknown source, as a `render.py` with `write('out.yml')` might.
    fn may_be_stack_generator(&self, program: &FileVersions) -> bool {
        // Shell scripts, Makefiles and pipelines are traced command by command instead.
        let is_unparsed_language =
            matches!(detect_script_format(&program.path), None | Some(ScriptFormat::Code));
        is_unparsed_language
            && self.unknowns.is_stack_source_unknown
            && self.unknowns.generated_files.iter().any(|name| program.text().contains(name))
    }

    /// Whether a program might turn an edited line of `settings`, such as `web 3`, into a variable of the stack that the
    /// call chain does not set.
    fn may_supply_unassigned_variable(&self, settings: &FileVersions) -> bool {
        // `record_inherited_variable` adds this dependency when it finds such a variable.
        let has_unassigned_variable =
            self.dependencies.contains(&TracedDependency::GeneratedEnvironment);
        // The search has already compared lines such as `TAG=1`.
        let uses_assignments = || {
            self.assigning_settings_files.contains(settings.path.as_str())
                || settings.changes_only_assignments()
        };
        has_unassigned_variable && !uses_assignments()
    }
}

/// Returns the first statement that was edited, added or removed.
fn first_difference<'s>(
    old: &'s [DefiningStatement],
    new: &'s [DefiningStatement],
) -> Option<&'s DefiningStatement> {
    let same = old.iter().zip(new).take_while(|(old, new)| old == new).count();
    let longer = if old.len() > new.len() { old } else { new };
    longer.get(same)
}

/// Whether the edit of `input` might affect `dependency`, given that the defining `statement` reads `input`.
fn edit_may_affect(
    input: &FileVersions,
    dependency: &TracedDependency,
    statement: &Statement,
) -> bool {
    // `TAG=$(./version.sh)`: any edit of the script can change the output.
    if input.is_script {
        return true;
    }
    // `TAG=$(jq .version site.json)`: only the key `version` matters.
    if dependency.is_single_value() {
        return reads_changed_key(&statement.text, input);
    }
    match dependency {
        // `eval "$(node size.js live.env)"`: any edit of `size.js` matters. `trace_in_file` compares the variables
        // of `live.env` one by one.
        TracedDependency::GeneratedEnvironment => is_application_file(&input.path),
        // `render site.conf > out.yml`: the whole input can end up in the generated file.
        _ => true,
    }
}

/// Whether a statement deploys the output of a command, as `render | docker stack deploy -c - shop` and
/// `docker stack deploy -c <(render) shop` do.
fn deploys_command_output(statement: &Statement) -> bool {
    let commands = &statement.commands;
    let pipes_to_deploy = commands.iter().skip(1).any(ParsedCommand::is_deploy);
    pipes_to_deploy
        || (statement.deploys() && commands.iter().any(ParsedCommand::has_computed_input))
}

/// Returns the names that a placeholder is built from. The alias `*small` needs the anchor `small` of another file.
fn names_in_placeholder(placeholder: &str) -> Vec<String> {
    placeholder
        .strip_prefix('*')
        .map_or_else(|| referenced_variables(placeholder), |anchor| vec![anchor.to_owned()])
}

/// Whether a statement might write the file called `name`, as `render out.yml`, `cat a.yml > out.yml` and
/// `cat a.yml | ssh manager tee out.yml` might.
fn may_write(statement: &Statement, name: &str) -> bool {
    let mut written = statement.commands.iter().flat_map(ParsedCommand::written_paths);
    let mut later_words = statement.commands.iter().skip(1).flat_map(ParsedCommand::words);
    statement.file_use >= FileUse::UnknownProgram
        || written.any(|path| path.contains(name))
        || later_words.any(|word| word.contains(name))
}

/// Returns a statement up to its deploy command. Only that part can give variables to Docker.
fn before_deploy(statement: &Statement) -> String {
    let words: Vec<_> =
        statement.commands.iter().flat_map(ParsedCommand::words).map(String::as_str).collect();
    deploy_start(&words).map_or_else(|| statement.text.clone(), |start| words[..start].join(" "))
}

/// Returns the arguments that a statement passes to a script or a function, if it has any.
fn arguments_for(callee: &str, statement: &Statement) -> Option<String> {
    // A function called `deploy` is not what `docker stack deploy` runs.
    let mut calls = statement.commands.iter().filter(|command| !command.runs_docker());
    calls.find_map(|command| {
        // The call can also be inside a word, as in `TAG=$(version web)`.
        let words = command.words().join(" ");
        let (_, arguments) = words.split_once(callee)?;
        let arguments = arguments.trim_matches([' ', '"', '\'']);
        (!arguments.is_empty()).then(|| arguments.to_owned())
    })
}

/// Whether a value may be computed by a command, as with `$(…)`, the `sh:` of Task or the `!=` of Make.
fn may_run_command(value: &str) -> bool {
    ["(", "`", "sh:", "!="].iter().any(|it| value.contains(it))
        // PowerShell needs no parentheses: `$env:TAG = cat VERSION`.
        || value.strip_prefix(" = ").is_some_and(|it| it.contains(' '))
}

/// Whether a command might read a changed key of a file. One such as `jq .version` reads only the key that it names.
fn reads_changed_key(command: &str, file: &FileVersions) -> bool {
    let mut keys = words(command).map(|(_, key)| key).filter(|it| file.sets(it)).peekable();
    keys.peek().is_none() || keys.any(|it| file.changes(it))
}

/// Whether a file might define a dependency. Searching its text is much cheaper than building its outline.
fn may_define(file: &FileVersions, dependency: &TracedDependency) -> bool {
    match dependency {
        _ if file.is_script => true,
        TracedDependency::Variable(name) | TracedDependency::Placeholder(name) => {
            file.mentions(name)
        }
        // Only a script has commands.
        _ => false,
    }
}

/// Returns the statements of a script's `outline` that might define something that a deploy depends on, such as each
/// `TAG=…` for the variable `TAG`.
///
/// This is a quick first selection, mostly from the outline's indexes. `defining_text` then decides for each statement
/// whether it really counts.
fn candidate_statements<'o>(
    dependency: &TracedDependency,
    outline: &'o ScriptOutline,
) -> Vec<&'o Statement> {
    let all = outline.statements.iter();
    let assignments_to = |name: &str| outline.statements_at(outline.assignments_by_name.get(name));
    let commands_with = |word: &str| outline.statements_at(outline.commands_by_word.get(word));
    match dependency {
        TracedDependency::Variable(name) => assignments_to(name).collect(),
        // `./render.sh out.yml` is found by the name of the program, and by the name of the generated file.
        TracedDependency::Rewriter(name)
        | TracedDependency::GeneratedFile(name)
        | TracedDependency::ArgumentsOf(name) => commands_with(path::name(name)).collect(),
        // As in `__TAG__: 1` and `sed s/__TAG__/1/`.
        TracedDependency::Placeholder(placeholder) => {
            let mentions = all.filter(|it| it.text.contains(placeholder));
            assignments_to(placeholder).chain(mentions).collect()
        }
        TracedDependency::WrittenFile(path) => {
            outline.statements_at(outline.writers_by_path.get(path)).collect()
        }
        // As in `eval "$(load live.conf)"`.
        TracedDependency::GeneratedEnvironment => {
            all.filter(|it| it.file_use == FileUse::GeneratesVariables).collect()
        }
        // As in `render | docker stack deploy -c - shop`.
        TracedDependency::PipedStack => commands_with("stack").collect(),
    }
}
