//! Discovers which stacks a repository deploys, and from which combinations of files.
//!
//! The evidence comes from deploy scripts, which are read but never run, and from the configuration
//! of deploy tools. Files that neither of them names are judged by their names and contents.
//!
//! Each step has a directory, and imports only from the steps before it and from `base`, which has the shared types and
//! the tests of paths. [`find`] runs the first five:
//!
//! 1. `reading` classifies the relevant files as stack files or scripts.
//! 2. `interpreting` finds the deploy commands in the scripts, with `script`, `shell` and `builds`.
//! 3. `resolving` matches the paths in those commands with files, which gives candidates for stacks.
//! 4. `choosing` picks the stacks among those candidates, and the files that resemble stacks.
//! 5. `completing` adds env files, variables and generated files, and records what remains unknown, with `env_templates`.
//! 6. `assembling` combines the result with the settings into a [`Project`]. `label` gives each deploy its identity,
//!    and `neighbors` decides which share a swarm.
//!
//! Start with `discover` in this file. On the way, a `DeployCommand` becomes a `DiscoveredStack` for each
//! combination of files that it can mean. Throughout, `world` is the searchable view of the repository,
//! `DiscoveryFiles`. A *run* is one execution of a script, CI job or Make target, and a `placeholder` is an unknown
//! part of a string.

mod assembling;
pub mod base;
mod builds;
mod choosing;
mod completing;
mod env_templates;
pub mod interpreting;
mod label;
mod local_env_files;
mod neighbors;
mod project;
mod reading;
mod resolving;
mod script;
mod shell;

pub(crate) use assembling::default_name::default_stack_name;
pub use assembling::deployed_names::DeployedNames;
pub use assembling::earlier_revision::name_of;
pub(crate) use assembling::inventory::without_assumed_mark;
pub use assembling::inventory::{
    Inventories, SkippedInventory, has_assumed_nodes, is_named_inventory, mark_as_assumed,
};
pub use assembling::skipped_files::SkippedFile;
pub use base::deploy_facts::{CommandExports, DeployEvidence, DeployFacts, DeployId, Qualifier};
pub use base::name_words::EnvironmentKinds;
pub(crate) use base::path::is_template;
pub use base::purpose::{is_retired, is_spare, mentions_swarm};
pub use base::route::{DeployRoute, DeploySite};
pub use base::stack_definition::{
    ExcludedStackFile, Found, Origin, Reason, StackDefinition, deployed_by,
};
pub use base::tree::Tree;
pub use choosing::override_bases::{Completeness, UNKNOWN_BASE, with_base};
pub use choosing::stack_declarations::StackDeclarations;
pub use completing::overview::RepositoryOverview;
pub(crate) use env_templates::env_files_in;
pub use interpreting::replaced_marks::looks_like_mark;
pub(crate) use interpreting::replaced_marks::suspected_marks;
pub use label::{DeployEnvironment, Destination, is_in_label, label};
pub(crate) use local_env_files::FollowedDeploy;
pub use neighbors::{Home, NeighborCandidate};
pub(crate) use neighbors::{ingress_ports, related_stacks};
pub use project::Project;
pub use project::root_of;
pub(crate) use reading::file_matching::{is_specific, path_matcher};
pub(crate) use reading::marks::template_marks;
pub(crate) use reading::marks::used as used_variables;
pub use reading::script_text::{RELEASE_SCRIPT_START, mentions_deploy};
pub use reading::settings::{
    Failure, NAME, ProjectSettings, SettingsCache, SettingsFile, Unreadable, is_repository,
};
pub(crate) use reading::stack_file::is_stack_template;
pub use reading::stack_file::{has_merge_tags, resembles_stack};
pub use resolving::deploy_gap::DeployGap;
pub use resolving::missing_files::AbsentFile;
pub use script::make::MakeRule;
pub use script::mentions_rollout;
pub(crate) use script::recipes;
pub use shell::release_command::DIFF_OPTIONS_WITH_VALUE;

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use rustc_hash::FxHashSet;
use swarm_plan_core::limit::Limit;
use swarm_plan_lint::analysis::gaps::{FileGap, GapWeight};
use swarm_plan_lint::deploy_tools::{SourceCode, Tool};

use crate::repository::discovery::assembling::reused_files;
use crate::repository::discovery::base::command_names::CommandNames;
use crate::repository::discovery::base::script_format::{ScriptFile, ScriptFormat, command_name};
use crate::repository::discovery::base::{path, placeholder, purpose};
use crate::repository::discovery::choosing::heuristics::{self, RepositoryContext};
use crate::repository::discovery::choosing::misread_commands::KnownCommands;
use crate::repository::discovery::choosing::{
    compose_includes, compose_instructions, compose_only_files, entry_matching, evidence,
    local_twins, role, siblings,
};
use crate::repository::discovery::completing::{
    forgotten_variables, hosted_variables, merge_conflicts, refused_commands, skipped,
    stack_inputs, uncertain_deploys, unknown_inputs, unread_deploys,
};
use crate::repository::discovery::interpreting::script_facts::{DeployCommand, ScriptFacts};
use crate::repository::discovery::interpreting::{programs, result_cache};
use crate::repository::discovery::reading::classify::{self, ClassifiedFiles};
use crate::repository::discovery::reading::file_matching::{DiscoveryFiles, SearchAmong};
use crate::repository::discovery::reading::script_text::{may_call_workflow, mentions_build};
use crate::repository::discovery::resolving::deploy_gaps::DeployGaps;
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;
use crate::repository::discovery::resolving::{
    missing_files, resolve, unknown_steps, written_files,
};
use crate::repository::disk::walk::link_target;

/// Finds the stacks that a tree deploys, and the files that resemble stacks but were skipped.
pub fn find(tree: &Tree) -> Found {
    let Discovery { stacks, left_out, .. } =
        discover(tree, &StackDeclarations::default(), Vec::new(), &[]);
    let deployments = stacks.into_iter().map(|it| it.stack).filter(|it| is_requested(tree, it));
    Found { deployments: deployments.collect(), left_out }
}

impl Tree<'_> {
    /// Whether a file is YAML that neither has services nor mentions a deploy. A script can still read it.
    pub fn is_unrelated_yaml(&self, path: &str) -> bool {
        classify::is_unrelated_yaml(self, path, script::lists)
    }
}

/// Like [`Found`], with the facts about how each stack is deployed.
struct Discovery {
    stacks: Vec<DiscoveredStack>,
    left_out: Vec<ExcludedStackFile>,
    /// The paths of those that a deploy might use.
    possibly_deployed: BTreeMap<String, GapWeight>,
    /// The paths of those that have Swarm's keys.
    with_swarm_keys: BTreeSet<String>,
    /// The paths of those that run the services of a stack locally.
    local_twins: BTreeSet<String>,
    nodes: role::NodesByEnvironment,
    /// The scripts and deploy commands that are not followed.
    given_up: Vec<FileGap>,
    /// The other deploy commands that give no stack.
    unread_deploys: Vec<FileGap>,
    absent: Vec<AbsentFile>,
    named_files: reused_files::NamedFiles,
    overview: RepositoryOverview,
}

/// Runs all stages of discovery: reads the files of `tree`, interprets its scripts, chooses the stacks, and records
/// what is known and unknown about each deploy.
///
/// `declarations` are the settings about stacks. They are *complete* in a directory with `discover = false`. There, the
/// `declared` stacks replace all others, and if that holds at the root, no script is interpreted. The other
/// `entries` only say which files a command deploys.
fn discover(
    tree: &Tree,
    declarations: &StackDeclarations,
    declared: Vec<DiscoveredStack>,
    entries: &[DiscoveredStack],
) -> Discovery {
    let needs_scripts = !declarations.are_complete_at("");
    let ClassifiedFiles { stack_files, stack_texts, scripts, possible_callers, set_aside, tools } =
        classify::read(tree, needs_scripts, script::lists);
    let all_scripts: Vec<&ScriptFile> = scripts.iter().chain(&possible_callers).collect();
    let mut world =
        DiscoveryFiles::new(tree, stack_files, callable_scripts(&scripts, &possible_callers));
    world.stack_texts = stack_texts;
    let workflows = all_scripts.iter().filter(|it| may_call_workflow(it));
    world.workflows = Arc::new(workflows.map(|it| (it.path.clone(), it.text.clone())).collect());

    let facts = interpret_scripts(&world, &scripts, &possible_callers);

    // Steps are commands of unknown effect that may edit a stack file before it is deployed.
    let steps = unknown_steps::UnknownSteps::of(&world, &facts);
    let Resolution { candidates, missing_bases, mut given_up, unresolved } =
        resolve_deploys(&world, &facts, &steps, declarations);

    // Parts are files that Compose pulls into another stack with `include` or `extends`, and so are no stacks
    // themselves. They are collected before the choice, which drops the stacks outside the requested directories.
    let mut parts = compose_includes::of_commands(&world, declarations, &candidates);

    // Choose among the commands' candidates, and guess stacks from the files that no command names.
    let Choice { mut stacks, mut left_out, context } =
        choose_stacks(&mut world, &facts, &all_scripts, candidates, &missing_bases, set_aside);
    let unfollowed = DeployGaps::new(&unresolved, entries);
    steps.add_to_guesses(&unfollowed, &mut stacks);
    left_out.extend(compose_only_files::take(&world, &context, &mut stacks));
    let local_twins =
        local_twins::take(&world, &all_scripts, &unresolved, &mut stacks, &mut left_out);

    // The declared files can be outside the requested directories, where files were only skimmed.
    if !tree.asked.is_empty() {
        world.read_all(declared.iter().chain(entries).flat_map(|it| &it.stack.files));
    }
    entry_matching::replace_discovered(declarations, declared, &mut stacks, &mut left_out);
    parts.extend(compose_includes::of_guesses(&world, declarations, &stacks));
    parts.extend(compose_includes::bases(&world));
    compose_includes::remove(&parts, &mut stacks, &mut left_out);
    left_out.sort_by(|a, b| a.path.cmp(&b.path));

    let gaps = DeployGap::of_all(&world, &facts, &unresolved);
    let commands = KnownCommands {
        world: &world,
        facts: &facts,
        steps: &steps,
        unresolved: &unresolved,
        gaps: &gaps,
    };
    stacks.extend(commands.deploys_of(entries, &stacks));
    complete_stacks(&world, &all_scripts, &facts, &tools, &context, &mut stacks);

    // The list of stacks is final. Record what is wrong with their deploy commands, and what remains unknown.
    merge_conflicts::record(tree, &all_scripts, &mut stacks);
    refused_commands::record(tree, &facts, &mut stacks);
    forgotten_variables::record_commands(&world, &mut stacks);
    unknown_inputs::record(&world, &all_scripts, &facts, &left_out, &mut stacks);
    env_templates::record(&world, &all_scripts, &mut stacks);
    uncertain_deploys::record(&unfollowed, &gaps, &given_up, &mut stacks);
    hosted_variables::record(&world, &mut stacks);
    uncertain_deploys::weigh_lost_commands(&unresolved, &gaps, &stacks, entries, &mut given_up);

    // Reports must tell the skipped files that might be deployed from those that don't matter.
    let unreadable = facts.unreadable.iter().cloned();
    left_out.extend(unreadable.map(|path| ExcludedStackFile { path, reason: Reason::Unreadable }));
    let results = skipped::DiscoveryResults {
        world: &world,
        context: &context,
        declarations,
        stacks: &stacks,
        gaps: &gaps,
        named_files: &facts.named_files,
    };
    let possibly_deployed = results.possibly_deployed(&left_out);
    let with_swarm_keys = results.with_swarm_keys(&left_out);
    let outcomes = unread_deploys::DeployOutcomes {
        facts: &facts,
        declarations,
        stacks: [&stacks, entries],
        left_out: &left_out,
        unresolved: &unresolved,
        gaps: &gaps,
        given_up: &given_up,
    };
    let unread_deploys = outcomes.unread_lines();

    let nodes = role::NodesByEnvironment::new(&world, &all_scripts, &context);
    let scripts = script_texts(scripts.into_iter().chain(possible_callers)).collect();
    let overview = RepositoryOverview {
        files: tree.files.clone(),
        scripts,
        script_reads: Arc::clone(&facts.reads),
        purposes: context.purposes,
        gaps,
    };
    let absent = missing_files::find(&world, &facts, &stacks);

    Discovery {
        stacks,
        left_out,
        possibly_deployed,
        with_swarm_keys,
        local_twins,
        nodes,
        given_up,
        unread_deploys,
        absent,
        named_files: world.stack_files.into_iter().map(|(path, it)| (path, it.files)).collect(),
        overview,
    }
}

/// Returns the path and the text of each script that is not a document.
fn script_texts(
    scripts: impl Iterator<Item = ScriptFile>,
) -> impl Iterator<Item = (String, String)> {
    scripts.filter(|it| it.kind != ScriptFormat::Document).map(|it| (it.path, it.text))
}

/// Returns the contents of the shell scripts and Makefiles that deploy, remove or edit a stack, build an image,
/// or call one that does, by path.
fn callable_scripts(
    scripts: &[ScriptFile],
    possible_callers: &[ScriptFile],
) -> BTreeMap<String, String> {
    let found = with_callers(scripts.iter().chain(possible_callers), |text| {
        mentions_deploy(text)
            || script::mentions_removal(text)
            || mentions_build(text)
            || programs::mentions_renderer(text)
            || ["sed -i", "stack config"].iter().any(|word| text.contains(word))
    });
    found.into_iter().map(|it| (it.path.clone(), it.text.clone())).collect()
}

/// Returns the shell scripts and Makefiles whose text `is_wanted`, and those that call them, directly or through
/// others.
fn with_callers<'a>(
    all: impl Iterator<Item = &'a ScriptFile>,
    is_wanted: fn(&str) -> bool,
) -> Vec<&'a ScriptFile> {
    /// The most scripts in one chain of calls. Longer chains exceed the interpreter's limit on the depth of calls.
    const MAX_CHAIN: usize = Limit::CallDepth.most() + 1;

    let (mut added, mut rest): (Vec<_>, Vec<_>) = all
        .filter(|it| matches!(it.kind, ScriptFormat::Shell | ScriptFormat::Make))
        .partition(|it| is_wanted(&it.text));

    let mut found = added.clone();
    // Each round adds the callers of the scripts that the last round has added.
    for _ in 1..MAX_CHAIN {
        if added.is_empty() {
            break;
        }
        let names = CommandNames::new(added.iter().map(|it| command_name(&it.path)));
        (added, rest) = rest.into_iter().partition(|it| names.are_called_in(&it.text));
        found.extend(&added);
    }
    found
}

/// Interprets the repository's scripts, and returns their deploy commands and related facts.
///
/// `scripts` have a relevant command themselves. Of `possible_callers`, only those are interpreted that can supply the
/// arguments of a deploying script, as a workflow does with `./deploy.sh prod`, or write one of its files.
fn interpret_scripts(
    world: &DiscoveryFiles,
    scripts: &[ScriptFile],
    possible_callers: &[ScriptFile],
) -> std::rc::Rc<ScriptFacts> {
    let is_caller = |script: &&ScriptFile| {
        // `.gitlab-ci.yml` may have no command itself, and only include the files with the deploy jobs.
        let includes_jobs =
            script.path == script::gitlab::PIPELINE && script.text.contains("include");
        script::may_call(world, script)
            || script::may_write(world, &script.text)
            || script::may_render_yaml(script)
            || includes_jobs
    };
    let relevant = scripts.iter().chain(possible_callers.iter().filter(is_caller));

    // A file that a GitLab pipeline includes is read as a part of it. The commands of tests deploy nothing.
    let included = script::gitlab::included_files(world);
    let relevant =
        relevant.filter(|it| !purpose::is_test(&it.path) && !included.contains(&it.path));

    // Find the scripts that can lead to a deploy, directly or through calls. Only they are worth following with every
    // combination of values.
    let callable =
        scripts.iter().chain(possible_callers).filter(|it| world.scripts.contains_key(&it.path));
    let deploying = with_callers(callable, mentions_deploy);
    let commands = CommandNames::new(deploying.iter().map(|it| command_name(&it.path)));
    let may_deploy = |script: &ScriptFile| {
        // A pipeline can also deploy through an action or a file that it includes.
        script.kind == ScriptFormat::Yaml
            || mentions_deploy(&script.text)
            || commands.are_called_in(&script.text)
    };

    result_cache::follow(world, &relevant.collect::<Vec<_>>(), may_deploy)
}

/// Maps each file that cannot be checked to the missing or generated file that it is deployed with.
type MissingBases = BTreeMap<String, String>;

/// The result of looking for the files of all deploy commands.
struct Resolution<'f> {
    candidates: Vec<DiscoveredStack>,
    missing_bases: MissingBases,
    /// The commands that lead to no file, and the scripts that were not followed.
    given_up: Vec<FileGap>,
    /// The commands that lead to no stack.
    unresolved: Vec<&'f DeployCommand>,
}

/// Matches the paths in each deploy command with the files of the repository. `-c "stacks/$1.yml"`, for example, gives
/// a candidate for each file in `stacks`.
///
/// Besides the `candidates`, the result has the commands of scripts that led to no stack (`unresolved`), the lines to
/// report as not followed (`given_up`), and the files that are deployed with a missing one (`missing_bases`).
fn resolve_deploys<'f>(
    world: &DiscoveryFiles,
    facts: &'f ScriptFacts,
    steps: &unknown_steps::UnknownSteps,
    declarations: &StackDeclarations,
) -> Resolution<'f> {
    let mut candidates = Vec::new();
    let mut missing_bases = MissingBases::new();
    let mut unresolved = Vec::new();
    let mut lines_with_file = BTreeSet::new();
    let mut cut_lines = BTreeSet::new();

    for deploy in &facts.deploys {
        let resolved = resolve::resolve(world, facts, steps, deploy);
        // An example in a document need not lead to a stack. Nor does a sourced helper, which lacks its caller's
        // variables when it is interpreted by itself.
        let is_unresolved = deploy.evidence == DeployEvidence::Deployed
            && resolved.deployments.is_empty()
            && !facts.helper_runs.contains(&deploy.run);
        if is_unresolved {
            unresolved.push(deploy);
        }

        // A command can be reached in several ways. It is lost only if none leads to a file.
        let has_no_file = resolved.incomplete.iter().all(|(files, _)| files.is_empty());
        if !resolved.deployments.is_empty() || !has_no_file {
            lines_with_file.insert((&deploy.path, deploy.line));
        }

        // Beyond a limit, such as that on combinations of files, a script's command may deploy further stacks.
        if deploy.evidence == DeployEvidence::Deployed {
            let cut_line = |limit| FileGap::beyond(limit, &deploy.path, Some(deploy.line));
            cut_lines.extend(resolved.exceeded_limits.all().into_iter().map(cut_line));
        }
        candidates.extend(resolved.deployments);
        for (files, missing) in resolved.incomplete {
            missing_bases.extend(files.into_iter().map(|it| (it, missing.clone())));
        }
    }

    // A command is not reported as lost if the settings exclude its script or its file.
    let wanted = unresolved.iter().filter(|it| !unread_deploys::is_excluded(it, declarations));
    let unresolved_lines: BTreeSet<_> = wanted.map(|it| (&it.path, it.line)).collect();
    let lost = unresolved_lines.difference(&lines_with_file);
    let lost = lost.map(|&(path, line)| FileGap::of_deploy(path, line));
    let mut given_up: Vec<_> =
        lost.chain(cut_lines).chain(facts.given_up.iter().cloned()).collect();

    // If the settings list all stacks, a command that was not followed cannot hide one.
    given_up.retain(|it| !declarations.are_complete_at(&it.path));
    unresolved.retain(|it| !declarations.are_complete_at(&it.path));

    Resolution { candidates, missing_bases, given_up, unresolved }
}

/// The stacks, the files that belong to none, and the facts that decided between them.
struct Choice {
    stacks: Vec<DiscoveredStack>,
    left_out: Vec<ExcludedStackFile>,
    context: RepositoryContext,
}

/// Decides which stacks the repository has. It chooses among the `candidates` that deploy commands name, and then
/// guesses from their names and contents which of the other files are stacks too.
///
/// `missing_bases` maps a file to a missing one that a command deploys with it. `set_aside` are the files that were
/// already skipped when they were read.
fn choose_stacks(
    world: &mut DiscoveryFiles,
    facts: &ScriptFacts,
    scripts: &[&ScriptFile],
    candidates: Vec<DiscoveredStack>,
    missing_bases: &MissingBases,
    set_aside: Vec<ExcludedStackFile>,
) -> Choice {
    let mut stacks = evidence::choose(world, candidates);
    compose_includes::record(world, &mut stacks);

    // The context covers the whole repository, so that the guess for a file does not depend on
    // which directories were requested.
    let context = repository_context(world, facts, scripts, &stacks);
    keep_requested(world, &mut stacks);

    let (guessed, left_out) = guess_stacks(world, &context, &stacks, missing_bases, set_aside);
    let guessed = guessed.into_iter().map(|it| with_deploy_from_comment(world, it)).collect();
    evidence::add(world, &mut stacks, guessed);

    stacks.sort_by(|DiscoveredStack { stack: a, .. }, DiscoveredStack { stack: b, .. }| {
        (&a.files, &a.name, &a.env_files).cmp(&(&b.files, &b.name, &b.env_files))
    });
    Choice { stacks, left_out, context }
}

/// Collects the facts about the whole repository that help to guess whether a file is a stack, when no command deploys
/// it. For example, a file is less likely to be one if Compose starts it. `deployed` are the stacks that commands name.
fn repository_context(
    world: &DiscoveryFiles,
    facts: &ScriptFacts,
    scripts: &[&ScriptFile],
    deployed: &[DiscoveredStack],
) -> RepositoryContext {
    let files = deployed.iter().flat_map(|it| &it.stack.files);
    RepositoryContext {
        folders: files.map(|it| path::folder(it).to_owned()).collect(),
        // These files need no sign of Swarm, because most of their siblings have one.
        among_stacks: siblings::among_stacks(world),
        started: started_files(world, facts),
        // A document or a comment tells its reader to start these files with Compose.
        instructed: compose_instructions::started_with_compose(world, scripts, deployed.is_empty()),
        has_production: world.stack_files.keys().any(|it| role::is_for_production(it)),
        purposes: purpose::PathPurposes::of(
            deployed.iter().map(|it| (&it.stack, &it.facts)),
            scripts,
        ),
        nothing_deployed: deployed.is_empty(),
    }
}

/// Returns the files that a command such as `docker compose up` starts, each with the strongest evidence: a script that
/// runs it counts for more than a document that shows it.
fn started_files(world: &DiscoveryFiles, facts: &ScriptFacts) -> BTreeMap<String, DeployEvidence> {
    let mut started = BTreeMap::new();
    for (source, evidence) in &facts.started {
        let written = placeholder::settled(&source.path).unwrap_or(source.path.as_str().into());
        let paths: Vec<_> = source.folders.iter().map(|it| path::join(it, &written)).collect();
        let mut found = world.find(&source.folders, &source.path, SearchAmong::StackFiles);
        // `find` also matches by the end of a path, and a file of the same name elsewhere must not count. The exception
        // is a path on a server or in an unknown directory, if just one file fits.
        let is_copy =
            found.len() == 1 && paths.first().is_some_and(|it| written_files::is_outside(it));
        found.retain(|it| is_copy || paths.contains(&it.path));
        for file in found {
            let strongest = started.entry(file.path).or_insert(*evidence);
            *strongest = (*evidence).max(*strongest);
        }
    }
    started
}

fn is_requested(tree: &Tree, stack: &StackDefinition) -> bool {
    stack.files.iter().any(|file| tree.is_asked(file))
}

/// Drops the stacks that have no file in a requested directory, unless a requested one has their name and
/// needs them for its label. The remaining stacks can include files from other directories, which have only
/// been skimmed so far and are now read in full.
fn keep_requested(world: &mut DiscoveryFiles, stacks: &mut Vec<DiscoveredStack>) {
    let tree = world.tree;
    if !tree.asked.is_empty() {
        let requested = stacks.iter().filter(|it| is_requested(tree, &it.stack));
        let names: FxHashSet<String> = requested.filter_map(|it| it.stack.name.clone()).collect();
        stacks.retain(|DiscoveredStack { stack, facts, .. }| {
            is_requested(tree, stack)
                || facts.parts.iter().any(|it| tree.is_asked(it))
                || stack.name.as_ref().is_some_and(|it| names.contains(it))
        });
        world.read_all(stacks.iter().flat_map(|it| &it.stack.files));
    }
}

/// Guesses from their names and contents which of the files that no stack in `deployed` includes are stacks too.
/// Returns those stacks, and the skipped files with their reasons.
///
/// `missing_bases` maps a file to a missing one that a command deploys with it. `set_aside` are the files that were
/// already skipped when they were read.
fn guess_stacks(
    world: &DiscoveryFiles,
    context: &RepositoryContext,
    deployed: &[DiscoveredStack],
    missing_bases: &MissingBases,
    set_aside: Vec<ExcludedStackFile>,
) -> (Vec<StackDefinition>, Vec<ExcludedStackFile>) {
    let mut deployed: FxHashSet<&String> = deployed.iter().flat_map(|it| &it.stack.files).collect();
    // The target of a deployed symbolic link is deployed too.
    let targets: Vec<_> = deployed.iter().filter_map(|it| linked_file(world, it)).collect();
    deployed.extend(&targets);
    let undeployed = || world.stack_files.iter().filter(|(path, _)| !deployed.contains(path));

    let candidates = undeployed()
        .filter(|(path, file)| file.has_services && world.tree.is_asked(path))
        .map(|(path, file)| {
            // For `-c generated.yml -c prod.yml`, `prod.yml` can't be checked without its base. A template is
            // listed as its own missing base, and is left to `skip_reason`.
            let missing = missing_bases.get(path);
            let missing = missing.filter(|it| *it != path);
            let reason =
                missing.map(|it| Reason::MadeBase(placeholder::display_with_wildcards(it)));
            (path, reason.or_else(|| heuristics::skip_reason(world, path, file, context)))
        });
    let (mut stacks, mut left_out) = heuristics::stacks(world, candidates.collect(), context);

    // A symbolic link such as `stack.yml -> web.yml` and its target are one stack, which must be checked only once.
    stacks.retain(|stack| {
        let Some(target) = stack.files.last().and_then(|it| linked_file(world, it)) else {
            return true;
        };
        // The link stands for a target that is unknown or was skipped, and such a target is not listed as skipped.
        let was_skipped = left_out.extract_if(.., |it| it.path == target).count() > 0;
        was_skipped || !world.stack_files.contains_key(&target)
    });

    left_out.extend(set_aside.into_iter().filter(|it| !deployed.contains(&it.path)));
    // A `stack.yml` with only networks or volumes is listed as skipped, too.
    let only_resources = undeployed()
        .filter(|(path, file)| !file.has_services && heuristics::is_called_stack(path))
        .map(|(path, _)| ExcludedStackFile { path: path.clone(), reason: Reason::NoServices });
    left_out.extend(only_resources);

    (stacks, left_out)
}

/// Returns the file of the repository to which a path leads through a symbolic link.
fn linked_file(world: &DiscoveryFiles, file: &str) -> Option<String> {
    let tree = world.tree;
    let may_be_link = !tree.has(file)
        || (heuristics::is_called_stack(file)
            && tree.texts.follow_link(&tree.path(file)).is_some());
    if may_be_link { link_target(&tree.root, file).filter(|it| it != file) } else { None }
}

/// Turns a guessed `stack` into a discovered one. If a comment in its last file deploys that file, as with
/// `# docker stack deploy -c web.yml shop`, the stack counts as documented, and takes that name if it is valid.
fn with_deploy_from_comment(world: &DiscoveryFiles, stack: StackDefinition) -> DiscoveredStack {
    let mut found = DiscoveredStack::from(stack);
    let Some(file) = found.stack.files.last() else { return found };
    let Some(summary) = world.stack_files.get(file) else { return found };

    let is_this_file = |named: &String| path::name(named) == path::name(file);
    if let Some(comment) = summary.comments.iter().find(|it| it.files.iter().any(is_this_file)) {
        found.facts.evidence = DeployEvidence::Described;
        found.facts.comment = Some(comment.line);

        // A name that Docker would refuse is a slip in the comment, and no fault of the stack.
        let is_valid =
            comment.name.chars().all(|it| it.is_ascii_alphanumeric() || "-_".contains(it));
        found.stack.name = is_valid.then(|| comment.name.clone());
    }
    found
}

/// Adds to each stack what the rest of the repository shows about its deploy: the builds of its images, its env files,
/// variables and generated files, and the tool that deploys it.
///
/// `tools` has the stack files whose content shows their tool. That counts only if no deploy command shows one.
fn complete_stacks(
    world: &DiscoveryFiles,
    scripts: &[&ScriptFile],
    facts: &ScriptFacts,
    tools: &BTreeMap<String, Tool>,
    context: &RepositoryContext,
    stacks: &mut [DiscoveredStack],
) {
    let with_examples = stack_inputs::with_examples(world.tree);
    let writes = written_files::by_file(world, facts.made.iter());
    // Rules look at source code only for the images that the repository builds.
    let source_code = (!facts.builds.is_empty())
        .then(|| Arc::new(SourceCode::among(&world.tree.root, &world.tree.files)));
    let has_service_update =
        LazyCell::new(|| scripts.iter().any(|it| it.text.contains("service update")));

    for DiscoveredStack { stack, facts: own, .. } in stacks {
        own.method.source_code.clone_from(&source_code);
        own.method.builds = facts.builds.of_stack(own);
        // A rule can warn about an image that another script builds and never pushes. But `docker service update` in
        // any script, even one that is not followed, may be how that image is released.
        if !own.method.builds.unpushed_elsewhere.is_empty() && *has_service_update {
            own.method.builds.unpushed_elsewhere.clear();
        }
        stack_inputs::complete(world, &writes, &own.method, &with_examples, stack);
        own.method.compose_use = heuristics::compose_use(stack, context);

        let from_contents = || stack.files.iter().find_map(|file| tools.get(file).copied());
        // `!reset` and `!override` mean something only to Compose, so a guessed stack with them is taken to pass
        // through `docker compose config`.
        let from_tags = || {
            let is_merged_by_compose = own.evidence == DeployEvidence::Resembles
                && stack.from == Origin::Look
                && stack.files.iter().any(|it| has_merge_tags(&world.stack_text(it)));
            is_merged_by_compose.then_some(Tool::ComposeConfig)
        };
        own.method.tool = own.method.tool.or_else(from_contents).or_else(from_tags);
    }
}

#[cfg(test)]
mod tests;
