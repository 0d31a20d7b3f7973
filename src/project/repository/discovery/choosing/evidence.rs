//! Chooses the stacks from all candidates, by how sure it is that each exists.
//!
//! `DeployEvidence` has three strengths. A command in `deploy.sh` makes a stack `Deployed`, and the same command in
//! a README makes it `Described`. Reports say "deployed by" and "described in" for these. A `stack.yml` that no
//! command names only `Resembles` a stack. Anything weaker than `Deployed` sets `UnknownDeployInputs::is_undeployed`
//! for the rules, and adds no second stack for files that stronger evidence explains.

use rustc_hash::FxHashSet;

use crate::repository::discovery::base::deploy_facts::DeployEvidence;
use crate::repository::discovery::base::stack_definition::StackDefinition;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;

/// The files and names of the stacks that stronger evidence has established.
#[derive(Debug, Default)]
struct Explained {
    files: FxHashSet<String>,
    names: FxHashSet<String>,
}

impl Explained {
    fn add(&mut self, stack: &StackDefinition) {
        self.files.extend(stack.files.iter().cloned());
        self.names.extend(stack.name.clone());
    }

    /// Whether a candidate with weaker evidence would be a second stack for these files or names.
    fn covers(&self, stack: &StackDefinition) -> bool {
        stack.files.iter().all(|it| self.files.contains(it))
            || stack.name.as_ref().is_some_and(|it| self.names.contains(it))
    }
}

/// Chooses the stacks among the candidates from deploy `commands`.
pub(crate) fn choose(
    world: &DiscoveryFiles,
    mut commands: Vec<DiscoveredStack>,
) -> Vec<DiscoveredStack> {
    let mut chosen = Vec::new();
    drop_failing_alternatives(world, &mut commands);
    add(world, &mut chosen, commands);
    chosen
}

/// Keys of a stack file that Docker refuses, unless Compose renders the file first.
const COMPOSE_KEYS: [&str; 4] = ["extends:", "\ninclude:", "profiles:", "condition: service_"];

/// Drops the deploy commands in documentation that are unlikely to work, if another documented command deploys their
/// files.
///
/// A README may show both `docker stack deploy -c stack.yml` and `docker compose config | docker stack deploy -c -`.
/// The reader chooses one of them, so a failing one is no fault of the stack. Commands in scripts are always kept.
fn drop_failing_alternatives(world: &DiscoveryFiles, commands: &mut Vec<DiscoveredStack>) {
    let is_described = |it: &DiscoveredStack| it.facts.evidence == DeployEvidence::Described;
    let uses_compose = |it: &DiscoveredStack| it.facts.method.pipeline.is_some();

    // A command is complete if its files name images, as opposed to being only overrides.
    let mut complete_commands = FxHashSet::default();
    let mut files_of_complete_commands = FxHashSet::default();
    for command in commands.iter().filter(|it| is_described(it) && !lacks_images(world, &it.stack))
    {
        complete_commands.insert((command.stack.files.clone(), uses_compose(command)));
        files_of_complete_commands.extend(command.stack.files.iter().cloned());
    }

    commands.retain(|command| {
        if !is_described(command) {
            return true;
        }

        let files = &command.stack.files;
        // For example, `-c prod.yml` has no images, and another command has `-c base.yml -c prod.yml`.
        let is_only_a_part = lacks_images(world, &command.stack)
            && files.iter().all(|it| files_of_complete_commands.contains(it));
        if is_only_a_part {
            return false;
        }

        // Of a command with Compose and one without it, keep the one that suits the files.
        let has_alternative = complete_commands.contains(&(files.clone(), !uses_compose(command)));
        !has_alternative || uses_compose(command) == files.iter().any(|it| needs_compose(world, it))
    });
}

fn lacks_images(world: &DiscoveryFiles, stack: &StackDefinition) -> bool {
    stack.files.iter().all(|file| world.stack_files.get(file).is_some_and(|it| it.lacks_images))
}

fn needs_compose(world: &DiscoveryFiles, file: &str) -> bool {
    let text = world.stack_text(file);
    COMPOSE_KEYS.iter().any(|it| text.contains(it))
}

/// Adds `candidates` to the `chosen` stacks, the strongest evidence first: scripts, then documents, then guesses.
///
/// Candidates for the same stack are merged. Weaker evidence adds no second stack for files or a name that stronger
/// evidence explains, so a README that repeats the command of `deploy.sh` gives one stack. It can still supply the name
/// and the variables for a stack whose name is unknown.
pub(crate) fn add(
    world: &DiscoveryFiles,
    chosen: &mut Vec<DiscoveredStack>,
    mut candidates: Vec<DiscoveredStack>,
) {
    let mut explained = Explained::default();
    for evidence in [DeployEvidence::Deployed, DeployEvidence::Described, DeployEvidence::Resembles]
    {
        for found in &*chosen {
            explained.add(&found.stack);
        }

        let stronger_count = chosen.len();
        for mut candidate in candidates.extract_if(.., |it| it.facts.evidence == evidence) {
            let has_command = !candidate.facts.routes.is_empty();
            // A guessed file is worth checking even if another stack already has its name, so only the name is dropped.
            if !has_command {
                candidate.stack.name.take_if(|it| explained.names.contains(it));
            }
            if explained.covers(&candidate.stack) {
                supply_missing_name(
                    &mut chosen[..stronger_count],
                    &candidate.stack,
                    &mut explained,
                );
                continue;
            }

            // Only commands with the same evidence are merged. They follow the first `stronger_count` stacks.
            let peers = if has_command { &mut chosen[stronger_count..] } else { &mut [] };
            match peers.iter_mut().find(|old| is_same(world, old, &candidate)) {
                Some(old) => merge(old, candidate),
                None => chosen.push(candidate),
            }
        }
    }
}

/// Gives a `chosen` stack whose name is unknown the name and the variables of a `weaker` candidate with the same files.
/// For example, a script deploys `stack.yml` as `"$1"`, and the README shows the name `shop`.
fn supply_missing_name(
    chosen: &mut [DiscoveredStack],
    weaker: &StackDefinition,
    explained: &mut Explained,
) {
    // `explained` has the names that other stacks have already taken.
    let Some(name) = weaker.name.as_ref().filter(|it| !explained.names.contains(*it)) else {
        return;
    };
    let mut stacks = chosen.iter_mut().map(|it| &mut it.stack);
    if let Some(stack) = stacks.find(|it| it.name.is_none() && it.files == weaker.files) {
        stack.name = Some(name.clone());
        stack.given.names.extend(weaker.given.names.iter().cloned());
        explained.add(stack);
    }
}

/// Returns whether two commands deploy the same stack to the same place, and so can be merged. One may show less than
/// the other, such as no name or fewer env files, but they must not contradict each other.
fn is_same(world: &DiscoveryFiles, one: &DiscoveredStack, other: &DiscoveredStack) -> bool {
    let a = &one.stack;
    let b = &other.stack;
    let is_subset = |a: &[String], b: &[String]| a.iter().all(|it| b.contains(it));
    // This is the context, the host or the CI environment of a command, if any.
    let target = |command: &DiscoveredStack| {
        let mut targets = command.facts.routes.iter().map(|it| &it.target);
        targets.find(|it| it.is_given()).cloned().unwrap_or_default()
    };

    // Different values of a variable only matter if the stack uses it. A file that was not read may use any.
    let is_used = |name: &String| {
        let mut files = a.files.iter().map(|it| world.stack_files.get(it));
        files.any(|summary| summary.is_none_or(|it| it.is_unread || it.variables.contains(name)))
    };
    let differs = |(name, value): (&String, &String)| {
        other.facts.method.variables.get(name).is_some_and(|it| it != value) && is_used(name)
    };

    let names_agree = || a.name == b.name || a.name.is_none() || b.name.is_none();
    let env_files_agree =
        || is_subset(&a.env_files, &b.env_files) || is_subset(&b.env_files, &a.env_files);
    let targets_agree = || !target(one).differs_from(&target(other));
    let variables_agree = || !one.facts.method.variables.iter().any(differs);

    // Joining files with `cat` gives Docker other input than passing each with `-c`.
    let has_same_texts = a.files == b.files
        && one.facts.method.joined_files.texts == other.facts.method.joined_files.texts;

    has_same_texts && names_agree() && env_files_agree() && targets_agree() && variables_agree()
}

/// Merges `other` into `kept`, when both are commands that deploy the same stack, as in `deploy.sh` and in a CI job.
/// The result has the variables, env files and routes of both.
fn merge(kept: &mut DiscoveredStack, other: DiscoveredStack) {
    let DiscoveredStack { stack: other_stack, facts, processing, mut commands } = other;
    commands.retain(|it| !kept.commands.contains(it));
    kept.commands.append(&mut commands);
    kept.processing.then(&processing);

    let kept_stack = &mut kept.stack;
    // `steps` are programs that may change the files before Docker gets them, and so make errors uncertain. For one
    // command, a step on any path to it counts. But if another command deploys the files as they are, their errors
    // are certain, so the steps are cleared.
    let is_same_command = kept_stack.from == other_stack.from;
    let has_steps = !facts.unknown.steps.is_empty();
    let replaces_steps = if is_same_command { has_steps } else { !has_steps };
    if replaces_steps {
        kept.facts.unknown.steps = facts.unknown.steps;
    }

    kept_stack.given.names.extend(other_stack.given.names);
    kept_stack.given.others |= other_stack.given.others;
    // A stack is attributed to the command that gives it its name.
    if kept_stack.name.is_none() {
        kept_stack.name = other_stack.name;
        kept_stack.from = other_stack.from;
    }
    // `is_same` has checked that one list includes the other.
    if kept_stack.env_files.len() < other_stack.env_files.len() {
        kept_stack.env_files = other_stack.env_files;
    }

    kept.facts.method.merge(facts.method);
    kept.facts.routes.extend(facts.routes);
    kept.facts.exports.extend(facts.exports);
    // `partial` says why the files are only a part of the stack. If one command deploys just these, they are a whole
    // one.
    kept.facts.lacks_only_optional_files |= facts.lacks_only_optional_files;
    kept.facts.unknown.partial = facts.unknown.partial.and(kept.facts.unknown.partial.take());
}
