//! Finds the variables that one deploy gets from an env file, and that a similar one forgets.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::limit::Limit;
use swarm_plan_core::stack::loader::{LostVariable, VariableLoss};

use crate::repository::discovery::base::deploy_facts::{DeployEvidence, DeployFacts};
use crate::repository::discovery::base::stack_definition::StackDefinition;
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::completing::stack_inputs::is_always_set;
use crate::repository::discovery::reading::env_assignments::{Assignments, assignments};
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;

/// The most commands of one deploy that are compared with each other.
const MAX_COMPARED: usize = 32;

/// Records what each command for a stack loses by not loading the env file that another one loads.
pub(crate) fn record_commands(world: &DiscoveryFiles, stacks: &mut [DiscoveredStack]) {
    for found in stacks.iter_mut().filter(|it| (2..=MAX_COMPARED).contains(&it.commands.len())) {
        compare_commands(world, found);
    }
}

/// Records each variable of a stack that one of its commands lacks, and that another gets from an env file.
///
/// For example, `deploy.sh` exports the variables of `.env` before it deploys, but `redeploy.sh` doesn't. Both are
/// merged into one stack with that env file, which would hide the mistake.
fn compare_commands(world: &DiscoveryFiles, found: &mut DiscoveredStack) {
    let DiscoveredStack { stack, facts, commands, .. } = found;
    let files = stack.files.iter().filter_map(|it| world.stack_files.get(it));
    let used_variables: BTreeSet<&String> = files.flat_map(|it| &it.variables).collect();
    let loaded = assignments(world.tree, commands.iter().flat_map(|it| &it.env_files));
    // `given` has the `names` of the variables that a command is known to get. `others` says that it may get more, as
    // when it loads an env file that is not in the repository.
    let loading_unseen_variables = commands.iter().find(|it| it.given.others);
    let is_exported_by_name = |name: &str| commands.iter().any(|it| it.given.names.contains(name));

    // `commands` has an item for each way to a command, such as each branch of its script. Group them by file and line.
    let command_lines: BTreeSet<_> = commands.iter().map(|it| (&it.path, it.line)).collect();
    for (path, line) in command_lines {
        let ways_to_command = commands.iter().filter(|it| it.path == *path && it.line == line);
        for &name in &used_variables {
            let env_file = loaded.get(name).map(|(file, _)| file);
            // A command has a variable if any way to it does, as after `[ -f .env ] && . .env`.
            if is_always_set(name, path)
                || ways_to_command.clone().any(|it| it.may_have(name, env_file))
            {
                continue;
            }

            // This command lacks the variable. That is recorded only if another one seems to get it from an env file.
            // It certainly does if a file that we can read assigns it. It might if some command loads variables that we
            // can't see, unless a command exports this one by name, and so accounts for it.
            let other = match env_file {
                Some(file) => commands.iter().find(|it| it.env_files.contains(file)),
                None if is_exported_by_name(name) => None,
                None => loading_unseen_variables,
            };
            if let Some(other) = other {
                let other_command = format!("{}:{}", other.path, other.line);
                let cause = VariableLoss::NotLoaded { other_command, env_file: env_file.cloned() };
                let lost = LostVariable { name: name.clone(), path: path.clone(), line, cause };
                facts.method.lost_variables.push(lost);
            }
        }
    }
}

/// Records the variables that the env files of one environment set, and those of another do not. Deploys are
/// environments of one stack if they have the same name or the same first file.
///
/// For example, `SMTP_HOST` was added to `staging.env`, but not to `prod.env`.
pub(crate) fn record_environments(
    tree: &Tree,
    stacks: &[StackDefinition],
    facts: &mut [DeployFacts],
) {
    let mut groups: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (index, (stack, facts)) in stacks.iter().zip(&*facts).enumerate() {
        let has_env_file = !(stack.env_files.is_empty() && facts.sourced.is_empty());
        // Only deploys that a script really runs with an env file are compared. Each joins two groups.
        if has_env_file && facts.evidence == DeployEvidence::Deployed {
            let by_file = (stack.files.first(), None);
            let by_name = (None, stack.name.as_ref());
            groups.entry(by_file).or_default().push(index);
            groups.entry(by_name).or_default().push(index);
        }
    }
    // Stacks without a name all have this key, but are unrelated.
    groups.remove(&(None, None));
    // A comparison needs two deploys. The upper limit bounds the work.
    groups.retain(|_, group| (2..=Limit::EnvFiles.most()).contains(&group.len()));

    for ((file, _), group) in &groups {
        let assigned_by = |&index: &usize| {
            assignments(tree, facts[index].sourced.iter().chain(&stacks[index].env_files))
        };
        let assigned: Vec<_> = group.iter().map(assigned_by).collect();
        // Each variable that any deploy of the group sets, with the file and the line that set it.
        let mut in_group: BTreeMap<_, _> = assigned.iter().flatten().collect();

        // Unrelated applications can share a base file, so compare only the variables that this file mentions.
        let files_differ = group.iter().any(|&index| stacks[index].files != stacks[group[0]].files);
        if files_differ && let Some(text) = file.and_then(|it| tree.text_to_guess(it)) {
            in_group.retain(|name, _| text.contains(name.as_str()));
        }

        for (&index, in_stack) in group.iter().zip(&assigned) {
            record_forgotten(&stacks[index], &mut facts[index], in_stack, &in_group);
        }
    }
}

/// Records the variables that a deploy lacks although another environment of its stack sets them, such as an
/// `SMTP_HOST` that is in `staging.env` but not in `prod.env`.
///
/// `own_assignments` has the assignments in the env files of this deploy. `all_assignments` has those of all
/// environments, each with its file and line.
fn record_forgotten(
    stack: &StackDefinition,
    facts: &mut DeployFacts,
    own_assignments: &Assignments,
    all_assignments: &BTreeMap<&String, &(String, usize)>,
) {
    // If all variables of a deploy are known, one that is not set is reported anyway.
    if !facts.unknown.variables {
        return;
    }
    // An env file with a command that we could not follow might set any variable.
    if facts.method.loaded_env_files.files.iter().any(|it| it.unread_line.is_some()) {
        return;
    }

    let lost = &mut facts.method.lost_variables;
    let already_recorded: BTreeSet<String> = lost.iter().map(|it| it.name.clone()).collect();
    for (&name, (path, line)) in all_assignments {
        if !own_assignments.contains_key(name)
            && !stack.given.holds(name)
            && !already_recorded.contains(name)
        {
            lost.push(LostVariable {
                name: name.clone(),
                path: path.clone(),
                line: *line,
                cause: VariableLoss::Forgotten,
            });
        }
    }
}
