//! Finds the variables that a deploy takes from env files which Git ignores. No report shows their values.

use std::collections::BTreeMap;
use std::fmt;
use std::path::{Path, PathBuf};

use swarm_plan_core::private::{OutsideVariable, WithheldText, generated_pieces};
use swarm_plan_core::source::{Files, Sources};
use swarm_plan_lint::analysis::value_origin::VariableOrigins;
use swarm_plan_lint::masking::mask::stream;

use crate::deploy::footprint::LoadedStack;
use crate::deploy::{StackDeploy, Workspace, full_path, variables};
use crate::repository::disk::Disk;

/// Returns the variables in the Git-ignored env files that a `deploy` reads, and registers their values to be masked in
/// the program's output. `local` is that deploy after it has loaded these files, and `sources` are its stack files.
pub(super) fn of_deploy(
    deploy: &StackDeploy,
    local: Option<&StackDeploy>,
    workspace: &Workspace,
    sources: &Sources,
) -> BTreeMap<String, String> {
    let files = &*workspace.files;
    let named = deploy.all_env_files().filter(|it| deploy.is_private_file(&full_path(it), files));
    let named: Vec<PathBuf> = named.cloned().collect();

    let mut values = BTreeMap::new();
    // First the files that a deploy script loads, and then those that the user names, as with `--env-file`.
    for (name, value) in in_local_files(deploy, local, workspace) {
        stream::add_loaded_value(&value);
        values.insert(name, value);
    }
    for (name, value) in variables::in_files(&named, deploy, workspace) {
        // A value is masked here only if the stack mentions its name, because its words could also occur in our own
        // messages.
        if sources.all().any(|(_, file)| file.text.contains(&name)) {
            stream::add_named_value(&value);
        }
        values.insert(name, value);
    }
    // The user can ask to see the values of an ignored file, but the generated keys in it stay hidden.
    hide_keys_of_shown_files(deploy, workspace);
    values
}

/// Returns the variables of the ignored files that a `deploy` loads: first as they are written, then as the `local` deploy
/// gets them. With `diff --script`, the shell has loaded these files, so there is no such deploy.
fn in_local_files(
    deploy: &StackDeploy,
    local: Option<&StackDeploy>,
    workspace: &Workspace,
) -> Vec<(String, String)> {
    let paths = local.unwrap_or(deploy).local_env_files(&*workspace.files);
    let as_written = variables::in_files(&paths, deploy, workspace);
    as_written.into_iter().chain(local.into_iter().flat_map(values_only_here)).collect()
}

/// Returns the variables that a deploy gets from Git-ignored files, which only this machine has. `local` is the deploy
/// after its script was followed with these files.
///
/// Reading the files as lines of `NAME=value` misses some, such as Make's `KEY := value`, or an assignment inside a
/// condition.
fn values_only_here(local: &StackDeploy) -> impl Iterator<Item = (String, String)> {
    let source = &*local.source;
    let is_local = |file: &String| source.followed_env_files.contains(&source.root.join(file));
    let loaded = source.method.loaded_env_files.values.iter();
    let of_env_files = loaded
        .filter(move |(_, (file, _))| is_local(file))
        .filter_map(|(name, (_, formula))| Some((name.clone(), formula.value()?)));

    // An ignored file such as `secrets.sh` can be a shell library instead of an env file. Its variables are mixed with
    // those of the script, so each one counts unless the settings or a committed command are known to give it.
    let has_local_library = source.method.loaded_env_files.files.iter().any(|it| {
        is_local(&it.path)
            && !source.sourced_env_files.iter().any(|sourced| sourced.ends_with(&it.path))
    });
    let is_committed = |name: &String, value: &String| {
        source.listed_variables.contains_key(name)
            || source.exports.iter().any(|it| it.literals.get(name) == Some(value))
    };
    let of_libraries = source.method.variables.iter();
    let of_libraries =
        of_libraries.filter(move |(name, value)| has_local_library && !is_committed(name, value));
    of_env_files.chain(of_libraries.map(|(name, value)| (name.clone(), value.clone())))
}

/// Hides the generated values in the ignored files that the user has asked to print. Only their plain words are shown.
fn hide_keys_of_shown_files(deploy: &StackDeploy, workspace: &Workspace) {
    let mut shown = deploy.options.shown_env_files.clone();
    shown.retain(|it| is_ignored(&full_path(it), &*workspace.files));

    for value in variables::in_files(&shown, deploy, workspace).values() {
        let keys = generated_pieces(value);
        // Slashes can cut a key into pieces that are too short to be searched for.
        let whole = (!keys.is_empty()).then_some(value.as_str());
        keys.into_iter().chain(whole).for_each(stream::add_generated_piece);
    }
}

/// The values in the ignored env files of a repository.
///
/// A stack that is exported from the swarm has these values without their variables, so it needs this to recognize them.
#[derive(Default)]
pub struct IgnoredText {
    pub(super) withheld: WithheldText,
    /// The variable that has each value.
    names: BTreeMap<String, String>,
}

impl fmt::Debug for IgnoredText {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.debug_struct("IgnoredText").finish_non_exhaustive()
    }
}

impl IgnoredText {
    /// Collects the values in the Git-ignored env files that these `deploys` or their services load, so that they can
    /// be recognized in a stack that is exported from the swarm. A stack from a pipe is skipped.
    pub fn of<'d>(
        deploys: impl IntoIterator<Item = &'d StackDeploy>,
        workspace: &Workspace,
    ) -> Self {
        let mut text = Self::default();
        for deploy in deploys.into_iter().filter(|it| it.is_repeatable()) {
            // Strict mode takes this machine's copy of an ignored file for the real one.
            let strict = deploy.without_nodes().into_strict();
            let local = strict.with_local_env_files(&*workspace.files);
            // These values are only collected. Masking them in all output would also hide a host name of plain words.
            let loaded = in_local_files(&strict, local.as_ref(), workspace);
            // The same goes for files such as that of `--env-file`: with empty sources, `of_deploy` doesn't mask them.
            let named = of_deploy(&deploy.without_nodes(), None, workspace, &Sources::default());
            for (name, value) in loaded.into_iter().chain(named) {
                text.add_variable(name, value);
            }

            // The stack's name is no secret, even if an ignored file has it too.
            text.withheld.add_public(&deploy.stack_name());
            match LoadedStack::read(deploy.without_nodes(), workspace) {
                Ok(loaded) => text.add_stack(&loaded),
                Err(error) => error.log("the env files of a stack's services are not read"),
            }
        }
        text
    }

    /// Adds what the services of a stack get from an ignored `env_file`. The text of its own files is public.
    fn add_stack(&mut self, LoadedStack { inputs, sources, stack }: &LoadedStack) {
        for file in &stack.files {
            self.withheld.add_public(&sources.get(file.source).text);
        }

        let mut files = stack.env_files.clone();
        files.retain(|it| VariableOrigins::is_ignored(inputs, &sources.get(*it).name));
        for entry in stack.services.iter().flat_map(|it| &it.environment) {
            if let Some(value) = entry.value.as_ref().filter(|it| files.contains(&it.span().source))
            {
                self.add_variable(entry.name.value.clone(), value.value.clone());
            }
        }
    }

    fn add_variable(&mut self, name: String, value: String) {
        if !value.is_empty() && !self.names.contains_key(&value) {
            let variable = OutsideVariable { name, value, places: Vec::new() };
            self.withheld.add_ignored_variable(&variable);
            self.names.insert(variable.value, variable.name);
        }
    }

    /// Returns the name of a variable with this `value`.
    pub(super) fn name_of(&self, value: &str) -> Option<&String> {
        self.names.get(value)
    }
}

impl StackDeploy {
    /// Whether Git ignores the file at an absolute `path`, so that a report must not show its values.
    pub(super) fn is_private_file(&self, path: &Path, tree: &dyn Files) -> bool {
        is_ignored(path, tree)
            && !self.options.shown_env_files.iter().any(|it| full_path(it) == path)
    }
}

fn is_ignored(path: &Path, tree: &dyn Files) -> bool {
    let is_ignored_in = |files: &dyn Files| files.is_ignored(path) && !files.is_tracked(path);
    // A commit also says that it ignores each file that it lacks, such as one that a later commit adds.
    is_ignored_in(tree) && is_ignored_in(&Disk)
}
