//! Follows a deploy once more, with the env files that the repository lacks and this machine has.
//!
//! The first search sees only what a fresh clone has. For the second, an ignored `.env` is listed like a committed one, so
//! that both have the same reader: the order of assignments, Make's syntax and a misread line all count.

use std::collections::BTreeSet;
use std::path::Path;

use swarm_plan_core::source::Files;
use swarm_plan_lint::deploy_tools::DeployMethod;
use swarm_plan_lint::deploy_tools::loaded_env_files::EnvLoading;

use crate::repository::discovery::base::deploy_facts::DeployFacts;
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::stack_definition::StackDefinition;
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::choosing::stack_declarations::StackDeclarations;
use crate::repository::discovery::completing::overview::RepositoryOverview;
use crate::repository::discovery::discover;
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;

/// A deploy as the first search has found it.
pub(crate) struct FollowedDeploy<'a> {
    /// The absolute path of the repository.
    pub root: &'a Path,
    pub overview: &'a RepositoryOverview,
    pub stack: StackDefinition,
    pub facts: DeployFacts,
}

impl FollowedDeploy<'_> {
    /// Runs discovery again for this deploy, as if the `added` files, such as an ignored `.env`, were committed.
    /// Returns the stack and how it is deployed, or `None` if it is not found again.
    pub(crate) fn with_files(
        &self,
        added: &BTreeSet<String>,
        texts: &(dyn Files + Sync),
    ) -> Option<(StackDefinition, DeployMethod)> {
        let files: Vec<String> = (&self.own_files() | added).into_iter().collect();
        let tree = Tree::new(self.root.to_owned(), files, texts);
        // Pass the stack like an entry of the settings, so that it is found even if only the settings connect its
        // command with its files.
        let entry = DiscoveredStack::from(self.stack.clone());
        let found = discover(&tree, &StackDeclarations::default(), Vec::new(), &[entry]).stacks;

        // Conditions in the added files can lead to several versions of the deploy. A variable may then be set if any
        // of them sets it, and its value is known only if they agree on it.
        let mut ways = self.counterparts(found).into_iter();
        let DiscoveredStack { mut stack, facts: DeployFacts { mut method, .. }, .. } =
            ways.next()?;
        for other in ways {
            stack.given.names.extend(other.stack.given.names);
            stack.given.others |= other.stack.given.others;
            method.merge(other.facts.method);
        }
        Some((stack, method))
    }

    /// Returns the files that this deploy reads. Searching only those takes no longer in a large repository.
    fn own_files(&self) -> BTreeSet<String> {
        let RepositoryOverview { files, script_reads, .. } = self.overview;
        let of_runs = self.facts.routes.iter().flat_map(|it| script_reads.of_run(&it.run));
        let scripts = self.facts.exports.iter().map(|it| it.path.as_str());
        let of_stack = self.stack.files.iter().chain(&self.stack.env_files).map(String::as_str);
        let used: BTreeSet<&str> = of_runs.chain(scripts).chain(of_stack).collect();

        // A sample beside the stack is a sign that the deploy has more variables than its script shows.
        let folder = self.stack.files.first().map_or("", |it| path::folder(it));
        let is_near_sample =
            |file: &str| [folder, ""].contains(&path::folder(file)) && path::is_sample(file);
        files
            .iter()
            .filter(|it| used.contains(it.as_str()) || is_near_sample(it))
            .cloned()
            .collect()
    }

    /// Returns those of the `found` stacks that stand for this deploy. One command can deploy several environments.
    fn counterparts(&self, mut found: Vec<DiscoveredStack>) -> Vec<DiscoveredStack> {
        let Self { stack, facts, .. } = self;
        found.retain(|it| share_command(&it.facts, facts));

        // Narrow the list by each test in turn, but skip one that no stack passes. The added files can change each of
        // these properties, as when `.env` has the name of the stack.
        let likenesses: [&dyn Fn(&DiscoveredStack) -> bool; 5] = [
            &|it| it.stack.files == stack.files,
            &|it| loaded_paths(&it.facts.method) == loaded_paths(&facts.method),
            &|it| it.stack.name == stack.name,
            &|it| share_route(&it.facts, facts),
            &|it| agree_on_values(&it.facts.method, &facts.method),
        ];
        for is_alike in likenesses {
            if found.iter().any(is_alike) {
                found.retain(is_alike);
            }
        }
        found
    }
}

fn share_command(one: &DeployFacts, other: &DeployFacts) -> bool {
    let mut commands = one.exports.iter().map(|it| (&it.path, it.line));
    commands.any(|command| other.exports.iter().any(|it| (&it.path, it.line) == command))
}

fn share_route(one: &DeployFacts, other: &DeployFacts) -> bool {
    let mut routes = one.routes.iter().map(|it| (&it.run, &it.target));
    routes.any(|route| other.routes.iter().any(|it| (&it.run, &it.target) == route))
}

/// Whether the variables that both deploys set have the same values.
fn agree_on_values(one: &DeployMethod, other: &DeployMethod) -> bool {
    one.variables.iter().all(|(name, value)| other.variables.get(name).is_none_or(|it| it == value))
}

/// Returns the paths of the env files that a deploy loads, whether they exist or not.
fn loaded_paths(method: &DeployMethod) -> BTreeSet<&String> {
    let loaded = &method.loaded_env_files;
    let files = loaded.sequence.0.iter().filter_map(EnvLoading::file).chain(&loaded.files);
    files.map(|it| &it.path).chain(method.absent_env_files()).collect()
}
