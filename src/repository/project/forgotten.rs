//! Finds the variables that the env file of one environment sets, and that of another does not.

use std::collections::BTreeMap;

use swarm_plan_core::stack::loader::{Loss, LostVariable};

use crate::deployers::env_file::{self, Dialect};
use crate::repository::project::Origin;
use crate::repository::project::facts::Discovered;
use crate::repository::project::world::World;

/// The most deploys of the same files that are compared with each other.
const MAX_ENVIRONMENTS: usize = 32;

/// Records them for the deploys of the same stack files that load different env files, and no unknown ones.
pub(super) fn record(world: &World, stacks: &mut [Discovered]) {
    let mut groups: BTreeMap<Vec<String>, Vec<&mut Discovered>> = BTreeMap::new();
    for it in stacks.iter_mut().filter(|it| {
        !it.stack.env_files.is_empty() && matches!(it.stack.from, Origin::Deployed { .. })
    }) {
        groups.entry(it.stack.files.clone()).or_default().push(it);
    }
    for group in groups.values_mut().filter(|it| (2..=MAX_ENVIRONMENTS).contains(&it.len())) {
        let set: Vec<_> = group.iter().map(|it| assignments(world, &it.stack.env_files)).collect();
        let all: BTreeMap<_, _> = set.iter().flatten().collect();
        for (found, own) in group.iter_mut().zip(&set) {
            let is_forgotten =
                |name: &str| !own.contains_key(name) && !found.stack.given.holds(name);
            let forgotten =
                all.iter().filter(|it| is_forgotten(it.0)).map(|(name, (path, line))| {
                    LostVariable {
                        name: (*name).clone(),
                        path: path.clone(),
                        line: *line,
                        cause: Loss::Forgotten,
                    }
                });
            found.facts.method.lost_variables.extend(forgotten);
        }
    }
}

/// Returns the file and the one-based line in which each variable is assigned.
fn assignments(world: &World, files: &[String]) -> BTreeMap<String, (String, usize)> {
    let mut found = BTreeMap::new();
    for file in files {
        let text = world.tree.text(file).unwrap_or_default();
        let assignments = env_file::parse(&text, Dialect::Shell).assignments;
        found.extend(assignments.into_iter().map(|it| (it.name, (file.clone(), it.line))));
    }
    found
}
