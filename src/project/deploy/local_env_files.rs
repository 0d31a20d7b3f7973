//! Gives a deploy the env files that it loads on this machine, and that the repository lacks.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::{Files, Sources};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_lint::deploy_tools::DeployMethod;
use swarm_plan_lint::deploy_tools::loaded_env_files::EnvLoading;

use crate::deploy::options::AbsentEnvFiles;
use crate::deploy::{StackDeploy, full_path, relativize_path, variables};
use crate::repository::discovery::base::path::relative_to;
use crate::repository::discovery::{DeployFacts, FollowedDeploy, StackDefinition, used_variables};

/// The longest chain of env files of which each loads the next.
const MAX_CHAIN: usize = 4;

impl StackDeploy {
    /// Returns the absolute paths of the env files that the repository lacks, and that are read from this machine.
    pub(super) fn local_env_files(&self, files: &dyn Files) -> Vec<PathBuf> {
        let paths = self.source.method.absent_env_files().map(|it| self.source.root.join(it));
        let readable = paths.filter(|it| self.may_read_local_file(it, files));
        readable.chain(self.source.followed_env_files.iter().cloned()).collect()
    }

    /// Whether this machine's copy of an env file counts as the real one. That is assumed in strict mode, and in a
    /// comparison with a swarm.
    fn may_read_local_file(&self, path: &Path, files: &dyn Files) -> bool {
        let is_allowed = match self.options.absent_env_files {
            AbsentEnvFiles::Unknown if self.swarm.live.is_none() && !self.options.strict => false,
            AbsentEnvFiles::Unknown | AbsentEnvFiles::ReadIfIgnored => files.is_ignored(path),
            AbsentEnvFiles::Read => true,
        };
        is_allowed
            && variables::text(path, files)
                .inspect_err(|error| error.log("skipping a Git-ignored env file"))
                .is_ok()
    }

    /// Returns this deploy with the variables of its [`Self::local_env_files`]: those that its script loads, that the
    /// repository lacks, and that may be read from this machine, such as a Git-ignored `.env`. Returns `None` if there
    /// are none, or if no deploy script supplies variables.
    ///
    /// The values come from a *second search*, which follows the deploy script again as if those files were committed.
    pub(super) fn with_local_env_files(&self, files: &(dyn Files + Sync)) -> Option<Self> {
        // No value is taken from the deploy script, so its env files don't matter.
        if self.options.has_only_given_variables {
            return None;
        }

        let mut added = BTreeSet::new();
        let mut found: Option<(StackDefinition, DeployMethod)> = None;
        // An env file can load another one, so search again while further files turn up.
        for _ in 0..MAX_CHAIN {
            let method = found.as_ref().map_or(&self.source.method, |(_, method)| method);
            // The second search lists few files, so it can also miss a committed one that an ignored one loads.
            let is_present = |path: &&String| {
                self.source.overview.files.binary_search(path).is_ok()
                    || self.may_read_local_file(&self.source.root.join(path), files)
            };
            let earlier_count = added.len();
            added.extend(method.absent_env_files().filter(is_present).cloned());
            if added.len() == earlier_count {
                break;
            }
            found = self.as_followed()?.with_files(&added, files);
        }
        if added.is_empty() {
            return None;
        }

        // Only the files that the repository lacks are recorded as read from this machine.
        added.retain(|it| self.source.overview.files.binary_search(it).is_err());
        let mut deploy = match found {
            Some((stack, method)) => self.with_variables_of(stack, method),
            // The second search has not found the deploy again, so the files may set any variable.
            None => self.clone().with_unknown_variables(),
        };
        deploy.own_source().followed_env_files =
            added.iter().map(|it| self.source.root.join(it)).collect();
        Some(deploy)
    }

    /// In a comparison with a swarm, marks the variables of the stack `files` as set at deploy time if the deploy loads
    /// an env file whose path is unknown, as with `set -a; . "$1"`. Those without a value here then count as unknown.
    ///
    /// The comparison would otherwise announce their defaults as changes.
    pub(super) fn with_unknown_env_file(
        &self,
        environment: Environment,
        files: &Sources,
    ) -> Environment {
        // Only a comparison with a swarm needs this. One with a saved snapshot sets `ReadIfIgnored` instead of `live`.
        let is_compared = self.swarm.live.is_some()
            || self.options.absent_env_files == AbsentEnvFiles::ReadIfIgnored;
        let loadings = &self.source.method.loaded_env_files.sequence.0;
        let loads_unknown_file = loadings.contains(&EnvLoading::UnknownFile);
        // In strict mode, for `diff --script`, or with a named env file, assume that the user supplies the values.
        let has_values = self.options.strict
            || self.options.has_only_given_variables
            || !self.source.env_files.is_empty();
        if !is_compared || has_values || !loads_unknown_file {
            return environment;
        }

        let mut given = environment.given().clone();
        given.names.extend(files.all().flat_map(|(_, file)| used_variables(&file.text)));
        environment.with(given)
    }

    /// Converts this deploy back to the types of discovery, so that its script can be followed again. Returns `None` if
    /// no command deploys it.
    fn as_followed(&self) -> Option<FollowedDeploy<'_>> {
        let source = &*self.source;
        // `exports` has the variables of each command that deploys the stack.
        if source.exports.is_empty() {
            return None;
        }

        let in_repository = |path: &PathBuf| relative_to(&source.root, &full_path(path));
        let stack = StackDefinition {
            name: source.name.clone(),
            files: source.id.as_ref()?.files.clone(),
            env_files: source.sourced_env_files.iter().map(in_repository).collect(),
            from: source.origin.clone()?,
            ..StackDefinition::default()
        };
        let facts = DeployFacts {
            method: source.method.clone(),
            routes: source.routes.clone(),
            exports: source.exports.clone(),
            ..DeployFacts::default()
        };
        Some(FollowedDeploy { root: &source.root, overview: &source.overview, stack, facts })
    }

    /// Returns this deploy with the variables of `stack` and `method`, which result from following its script again
    /// with this machine's env files. Its name, files and flags stay, so that a report calls it the same with and
    /// without `--live`.
    fn with_variables_of(&self, stack: StackDefinition, mut method: DeployMethod) -> Self {
        // Decide whether the deploy may still set variables whose names we don't know.
        let has_other_variables = match self.options.absent_env_files {
            // This machine's env files count as the real ones, which leaves sources such as a secrets manager.
            AbsentEnvFiles::Read => {
                method.loaded_env_files.sequence.has_unknown_source(stack.given.others)
            }
            // Strict mode counts unknown inputs as absent, so the new search must not add any.
            _ if self.options.strict => self.source.deploy_time_variables.others,
            _ => stack.given.others || self.options.has_unknown_variables,
        };

        let mut deploy = self.clone();
        let source = deploy.own_source();
        // Write the paths of the env files in the same form as those of the stack files.
        let is_relative = source.files.first().is_some_and(|it| it.is_relative());
        let absolute = stack.env_files.iter().map(|it| source.root.join(it));
        source.sourced_env_files =
            absolute.map(|it| if is_relative { relativize_path(it) } else { it }).collect();
        source.deploy_time_variables.names.extend(stack.given.names);
        source.deploy_time_variables.others = has_other_variables;

        let own = &mut source.method;
        // A value from an env file replaces the one that was known without that file. The `variables` of the settings
        // are added last, so that they take precedence over those of the script.
        own.variables.retain(|name, _| !method.loaded_env_files.values.contains_key(name));
        own.variables.append(&mut method.variables);
        own.variables.extend(source.listed_variables.clone());
        own.loaded_env_files = method.loaded_env_files;
        own.lost_variables = method.lost_variables;
        if let Some((own, found)) = own.pipeline.as_mut().zip(method.pipeline) {
            own.absent_env_files = found.absent_env_files;
        }
        deploy
    }
}
