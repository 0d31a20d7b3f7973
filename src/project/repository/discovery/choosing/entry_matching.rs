//! Matches the `[[stacks]]` entries of the settings with the commands that deploy their files.

use std::collections::BTreeSet;

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::stack::unknown::{PartialStack, UnknownDeployInputs, UnknownDeployment};
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_lint::deploy_tools::{DeployMethod, Tool};

use crate::repository::discovery::base::deploy_facts::DeployEvidence;
use crate::repository::discovery::base::name_words::{environment, spelled_out, telling_words};
use crate::repository::discovery::base::route::DeployRoute;
use crate::repository::discovery::base::stack_definition::{ExcludedStackFile, Origin, Reason};
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::choosing::stack_declarations::StackDeclarations;
use crate::repository::discovery::reading::env_assignments::assignments;
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;

/// Applies the setting `discover = false`: where it holds, the `declared` stacks of the settings replace the `stacks`
/// that were found by searching. The files of a replaced stack are added to `left_out`, unless the settings list them.
pub(crate) fn replace_discovered(
    declarations: &StackDeclarations,
    mut declared: Vec<DiscoveredStack>,
    stacks: &mut Vec<DiscoveredStack>,
    left_out: &mut Vec<ExcludedStackFile>,
) {
    let replaced = stacks.extract_if(.., |it| is_in_complete_list(declarations, it));
    let files: BTreeSet<_> = replaced.flat_map(|it| it.stack.files).collect();
    left_out
        .extend(files.into_iter().map(|path| ExcludedStackFile { path, reason: Reason::NoSign }));

    let listed: FxHashSet<_> = declared.iter().flat_map(|it| &it.stack.files).collect();
    left_out.retain(|it| !listed.contains(&it.path));

    // A finding that two stacks share is usually reported for the first, so sort these like discovered stacks.
    declared.sort_by(|one, other| one.stack.files.cmp(&other.stack.files));
    stacks.extend(declared);
}

/// Whether `discover = false` applies to a stack.
pub(crate) fn is_in_complete_list(
    declarations: &StackDeclarations,
    found: &DiscoveredStack,
) -> bool {
    found.stack.files.first().is_some_and(|it| declarations.are_complete_at(it))
}

/// Combines the `[[stacks]]` `entries` of the settings with the deploys that were `found` in scripts. An entry may give
/// only a name and files, while the script that deploys them shows the flags, the variables and the target.
///
/// Returns the combined deploys. If the only entry for a stack fits several deploys equally, it applies to each. Also
/// returns the indexes of the `found` deploys that have the name and files of an entry but were not matched with one,
/// such as the production deploy of an entry for staging. They remain stacks of their own.
pub(crate) fn describe(
    tree: &Tree,
    entries: &[DiscoveredStack],
    found: &[DiscoveredStack],
) -> (Vec<DiscoveredStack>, BTreeSet<usize>) {
    if entries.is_empty() {
        return (Vec::new(), BTreeSet::new());
    }

    let mut by_files: FxHashMap<&[String], Vec<usize>> = FxHashMap::default();
    let mut by_file: FxHashMap<&String, Vec<&DiscoveredStack>> = FxHashMap::default();
    for (index, deploy) in found.iter().enumerate() {
        for file in &deploy.stack.files {
            by_file.entry(file).or_default().push(deploy);
        }
        by_files.entry(&deploy.stack.files).or_default().push(index);
    }
    let mut entry_counts: FxHashMap<_, usize> = FxHashMap::default();
    for DiscoveredStack { stack, .. } in entries {
        *entry_counts.entry((&stack.name, &stack.files)).or_default() += 1;
    }

    let mut deploys = Vec::new();
    let mut namesakes = BTreeSet::new();
    let mut matched = BTreeSet::new();
    for entry in entries {
        let with_same_files = by_files.get(&entry.stack.files[..]).map_or(&[][..], Vec::as_slice);
        // A command whose stack name is unknown can belong to any entry with its files.
        let name_fits = |index: &usize| {
            found[*index].stack.name.is_none() || found[*index].stack.name == entry.stack.name
        };
        let candidates: Vec<usize> = with_same_files.iter().copied().filter(name_fits).collect();
        // Only a deploy that a script really runs can remain a stack of its own. One from a README does not.
        namesakes.extend(
            candidates
                .iter()
                .filter(|index| found[**index].facts.evidence == DeployEvidence::Deployed),
        );

        let mut best = best_matches(tree, entry, found, &candidates);
        if entry_counts[&(&entry.stack.name, &entry.stack.files)] > 1 {
            // Several entries for one stack get one deploy each, if possible a different one.
            best.sort_by_key(|index| matched.contains(index));
            best.truncate(1);
        }

        let first_new = deploys.len();
        if best.is_empty() {
            deploys.push(infer_from_other_deploys(
                tree,
                entry,
                with_same_files.iter().map(|index| &found[*index]),
            ));
        }
        deploys.extend(best.iter().map(|index| with_command(entry, &found[*index])));
        for deploy in &mut deploys[first_new..] {
            let sharing_a_file =
                entry.stack.files.iter().filter_map(|it| by_file.get(it)).flatten();
            sharing_a_file.for_each(|other| keep_knowledge_of_files(tree, deploy, other));
        }
        matched.extend(best);
    }

    (deploys, &namesakes - &matched)
}

/// How much a command has in common with an entry. Earlier fields weigh more.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Score {
    has_name: bool,
    env_files: usize,
    words_and_values: usize,
}

/// Chooses the deploy commands that a `[[stacks]]` `entry` of the settings describes. `candidates` are the indexes of
/// those in `found` that have its files and no other name. Returns all that tie for the best score.
///
/// A known stack name counts most, then shared env files, and then shared variable values and environment words such as
/// `staging`.
fn best_matches(
    tree: &Tree,
    entry: &DiscoveredStack,
    found: &[DiscoveredStack],
    candidates: &[usize],
) -> Vec<usize> {
    let entry_words = environment_words(entry);
    let variables = entry.facts.entry.iter().flat_map(|it| &it.deploy.variables);

    let mut scores = Vec::new();
    for &index in candidates {
        let command = &found[index];
        let words = environment_words(command);
        // This rules out only commands that a script runs. One with weaker evidence, as from a README, stays a candidate.
        if command.facts.evidence == DeployEvidence::Deployed && contradicts(tree, entry, command) {
            continue;
        }

        let command_variables = &command.facts.method.variables;
        let agreeing =
            variables.clone().filter(|(name, value)| command_variables.get(*name) == Some(*value));
        let shared_env_files =
            entry.stack.env_files.iter().filter(|it| command.stack.env_files.contains(it));
        let score = Score {
            has_name: command.stack.name.is_some(),
            env_files: shared_env_files.count(),
            words_and_values: entry_words.intersection(&words).count() + agreeing.count(),
        };
        scores.push((index, score));
    }

    let best = scores.iter().map(|(_, score)| *score).max();
    scores.into_iter().filter(|(_, score)| Some(*score) == best).map(|(index, _)| index).collect()
}

/// Whether an entry is for another environment than a command, as one with `staging.env` is if that loads `prod.env`.
pub(crate) fn contradicts(tree: &Tree, entry: &DiscoveredStack, command: &DiscoveredStack) -> bool {
    name_other_environments(&environment_words(entry), &environment_words(command))
        || has_rival_env_file(tree, entry, command)
}

/// Copies to the `deploy` of a `[[stacks]]` entry what discovery knows about an `other` stack that shares a file with
/// it, so that listing a stack in the settings does not lose that knowledge.
///
/// For example, if a script replaces `__TAG__` in `base.yml`, that is a placeholder too for an entry that has this file
/// and no command of its own.
fn keep_knowledge_of_files(tree: &Tree, deploy: &mut DiscoveredStack, other: &DiscoveredStack) {
    let is_guess = other.stack.from == Origin::Look;
    let has_own_command = !deploy.facts.routes.is_empty();
    // An entry with a command of its own takes nothing from another command. A guessed stack has no command, so what is
    // known about its files still applies.
    if has_own_command && !is_guess {
        return;
    }

    let unknown = &mut deploy.facts.unknown;
    // An undefined alias such as `*defaults` is recorded as a placeholder because a file may be missing. It is not
    // copied, since the entry lists all files.
    for mark in other.facts.unknown.substitution_markers.iter().filter(|it| !it.starts_with('*')) {
        if !unknown.substitution_markers.contains(mark) {
            unknown.substitution_markers.push(mark.clone());
        }
    }
    unknown.is_template |= other.facts.unknown.is_template;

    // Copy the placeholders in the `env_file` of a service. An env file that the other deploy loads is its own.
    let own_templates = &mut deploy.facts.method.env_placeholders.0;
    let other_templates = &other.facts.method.env_placeholders.0;
    for (file, template) in other_templates.iter().filter(|(_, it)| !it.is_loaded) {
        own_templates.entry(file.clone()).or_insert_with(|| template.clone());
    }

    // Assume that the entry's deploy creates the same files as the other command, and sets the same variables, except
    // for those in env files. `infer_from_other_deploys` handles the commands that have exactly the entry's files.
    if !is_guess && other.stack.files != deploy.stack.files {
        unknown.is_substituted |= other.facts.unknown.is_substituted;
        unknown.files.created.extend(other.facts.unknown.files.created.iter().cloned());
        add_inputs_without_env_files(tree, deploy, other);
    }
}

/// Like [`add_inputs`], for another deploy, whose env files set nothing in this one.
fn add_inputs_without_env_files(
    tree: &Tree,
    deploy: &mut DiscoveredStack,
    other: &DiscoveredStack,
) {
    add_inputs(deploy, other);
    let other_assignments = assignments(tree, &other.stack.env_files);
    deploy.stack.given.names.retain(|it| !other_assignments.contains_key(it));
}

/// Returns the words in the names of a deploy's env files, inventory and targets.
fn environment_words(DiscoveredStack { stack, facts, .. }: &DiscoveredStack) -> BTreeSet<String> {
    let targets: Vec<_> = facts.routes.iter().filter_map(DeployRoute::destination).collect();
    let nodes = facts.entry.iter().flat_map(|it| &it.deploy.nodes);
    let words = telling_words(stack.env_files.iter().chain(nodes).chain(&targets));
    words.iter().map(|it| spelled_out(it).to_owned()).collect()
}

/// Returns whether both sets of words name environments, and none in common. An example is for any of them.
fn name_other_environments(one: &BTreeSet<String>, other: &BTreeSet<String>) -> bool {
    let [one, other] = [one, other].map(|words| {
        let real = words.iter().filter(|it| !matches!(it.as_str(), "example" | "sample" | "ci"));
        real.filter_map(|it| environment(it)).collect::<BTreeSet<_>>()
    });
    !one.is_empty() && !other.is_empty() && one.is_disjoint(&other)
}

/// Returns whether each deploy has an env file that the other lacks, and these set the same variable.
fn has_rival_env_file(tree: &Tree, one: &DiscoveredStack, other: &DiscoveredStack) -> bool {
    let [one, other] = [(one, other), (other, one)].map(|(own, other)| {
        let files = own.stack.env_files.iter();
        assignments(tree, files.filter(|it| !other.stack.env_files.contains(it)))
    });
    one.keys().any(|it| other.contains_key(it))
}

/// Returns the deploy of a `[[stacks]]` `entry` that matches no command, completed from the `same_file_deploys` that
/// deploy the same files.
///
/// For example, a script deploys `stack.yml` to production, and only the settings list it for staging. The entry
/// probably uses the same tool and flags, but not the same values or swarm.
fn infer_from_other_deploys<'a>(
    tree: &Tree,
    entry: &DiscoveredStack,
    same_file_deploys: impl Iterator<Item = &'a DiscoveredStack>,
) -> DiscoveredStack {
    let mut deploy = entry.clone();
    for other in same_file_deploys {
        add_inputs_without_env_files(tree, &mut deploy, other);

        // Copy the tool and its flags, but reset what holds only for the other command: its variables and its
        // mistakes.
        if deploy.facts.method.tool.is_none() {
            let DeployMethod {
                variables, loaded_env_files: loaded, lost_variables, refused, ..
            } = DeployMethod::default();
            deploy.facts.method = DeployMethod {
                variables,
                lost_variables,
                loaded_env_files: loaded,
                refused,
                ..other.facts.method.clone()
            };
        }
        // The command for production does not say how to reach the swarm of an entry for staging.
        if other.facts.routes.iter().any(|it| it.target.selects_swarm()) {
            deploy.facts.method.swarm = Some(SwarmSelection::some_context().into());
        }
    }
    deploy
}

/// Combines a `[[stacks]]` `entry` of the settings with the discovered deploy that it describes. The entry gives the
/// name and the files. The `command` shows how they are deployed, such as the tool and the flags, and gives the doubts
/// about its inputs (`unknown`), except for those that the entry resolves.
fn with_command(entry: &DiscoveredStack, command: &DiscoveredStack) -> DiscoveredStack {
    let mut deploy = entry.clone();
    add_inputs(&mut deploy, command);
    deploy.facts.method.clone_from(&command.facts.method);
    deploy.facts.routes.clone_from(&command.facts.routes);
    deploy.facts.exports.clone_from(&command.facts.exports);
    deploy.facts.parts.clone_from(&command.facts.parts);
    deploy.facts.unknown = UnknownDeployInputs { name: false, ..command.facts.unknown.clone() };

    let unknown = &mut deploy.facts.unknown;
    // `Origin::Look` means that the stack was only guessed from its files, and has no real command.
    if command.stack.from == Origin::Look {
        // The entry says which files form the stack, and its `env-files` and `given` say which variables are set. It
        // does not say what happens to those files, so the other doubts remain.
        unknown.variables = false;
        unknown.partial = None;
        unknown.candidates = None;
        unknown.deployment.take_if(|it| *it == UnknownDeployment::GuessedMerge);
        // Discovery guesses that Compose merges a file with `!reset`. An entry has to say so with `deployed-with`.
        deploy.facts.method.tool.take_if(|it| *it == Tool::ComposeConfig);
    } else {
        deploy.facts.sourced.clone_from(&command.stack.env_files);
    }

    // If the script adds an override only when it exists, the entry's list of files shows that it is not needed.
    if command.facts.lacks_only_optional_files {
        unknown.partial.take_if(|it| matches!(it, PartialStack::MissingFile(_)));
    }

    if entry.states_tool() {
        // `deployed-with` says what gets the files, so it doesn't matter that a script could not be followed.
        unknown.deployment.take_if(|it| it.script().is_some());
    }

    // With `rewritten-by`, the settings say how the stack is deployed, even if only a document has its command.
    let has_rewriter =
        entry.facts.entry.as_ref().is_some_and(|it| it.deploy.rewritten_by.is_some());
    unknown.is_undeployed &= !has_rewriter;

    // Record whether adding `deployed-with` would remove the doubt that something changes the files, so that a report
    // can suggest it. Without `rewritten-by`, that holds if the programs that may change them (`steps`) are only
    // guessed, or if there are none and a script could not be followed.
    let is_unfollowed = unknown.deployment.as_ref().is_some_and(|it| it.script().is_some());
    let has_only_guesses =
        command.facts.has_guessed_steps || (is_unfollowed && unknown.steps.is_empty());
    deploy.facts.is_settled_by_tool = has_only_guesses && !has_rewriter;
    deploy
}

fn add_inputs(DiscoveredStack { stack, .. }: &mut DiscoveredStack, other: &DiscoveredStack) {
    stack.given.names.extend(other.stack.given.names.iter().cloned());
    stack.given.others |= other.stack.given.others;
    stack.made.extend(other.stack.made.iter().cloned());
}
