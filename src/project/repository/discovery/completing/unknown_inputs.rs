//! Collects the evidence for what is unknown about each discovered stack.

use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::stack::candidates::{Candidates, RepositoryStackFiles};
use swarm_plan_core::stack::unknown::{Elsewhere, PartialStack, UnknownDeployInputs};
use swarm_plan_lint::behavior::message_format::is_misspelling;

use crate::repository::discovery::base::deploy_facts::DeployEvidence;
use crate::repository::discovery::base::path::{self, is_template};
use crate::repository::discovery::base::script_format::{ScriptFile, ScriptFormat};
use crate::repository::discovery::base::stack_definition::{
    ExcludedStackFile, Origin, Reason, StackDefinition,
};
use crate::repository::discovery::completing::stack_inputs::{has_sample, missing_files};
use crate::repository::discovery::interpreting::programs::{ProgramAction, is_own_program};
use crate::repository::discovery::interpreting::replaced_marks;
use crate::repository::discovery::interpreting::script_facts::ScriptFacts;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::marks::{marks, template_marks};
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;
use crate::repository::discovery::resolving::locate::{copied_in_lines_with, is_download};
use crate::repository::discovery::resolving::written_files::{self, Rewrites};

/// The maximum number of commands whose marks are searched in one stack file.
const MAX_COMMANDS: usize = 64;

/// Records the unknown inputs of each stack.
///
/// These keep the rules from blaming a stack for what only its deploy supplies, such as a generated config file or
/// the value for `__TAG__`.
pub(crate) fn record(
    world: &DiscoveryFiles,
    scripts: &[&ScriptFile],
    script_facts: &ScriptFacts,
    left_out: &[ExcludedStackFile],
    stacks: &mut [DiscoveredStack],
) {
    // Programs such as `deploy.py` can replace placeholders in a stack file. The text matches both `replace(` and
    // `Replace(`.
    let replacing_programs: Vec<_> = scripts
        .iter()
        .filter(|it| it.kind == ScriptFormat::Code && it.text.contains("eplace("))
        .collect();
    let submodules = submodules(world);
    // These are the stack files that might be merged into a stack without our knowing.
    let (candidates, candidate_count) = candidates(world, left_out, deployed_alone(world, stacks));
    let shared = shared_files(stacks, left_out);
    let rewrites = Rewrites::of(world, script_facts);
    // These two are caches that the stacks share.
    let anchors = OnceCell::new();
    let mut downloads = Downloads::default();

    // Tell each stack if another command deploys other files under its name.
    record_namesakes(stacks);
    for found in stacks {
        // Marks are placeholders such as `__TAG__`.
        found.facts.unknown.substitution_markers =
            replaced_marks(world, &rewrites, &replacing_programs, found);
        add_suspected_marks(world, scripts, found);
        found.facts.unknown.files =
            files_elsewhere(world, scripts, &submodules, found, &mut downloads);

        // The real deploy may merge in more files if the stack is guessed, or a script generates the deployed file.
        let may_be_part = may_be_part(found);
        let DiscoveredStack { stack, facts, .. } = found;
        let unknown = &mut facts.unknown;
        // Whoever starts the deploy can export variables that no script shows.
        unknown.variables = true;
        unknown.name = stack.name.is_none();
        unknown.is_undeployed = facts.evidence != DeployEvidence::Deployed;

        // Another file might define what this stack lacks, such as a network or a YAML anchor.
        if may_be_part {
            // This roughly tests whether there is a candidate besides the stack's own files.
            if candidate_count > stack.files.len() {
                // A comment such as `# docker stack deploy -c web.yml web` shows that a file needs no partner.
                let mergeable = stack
                    .files
                    .iter()
                    .filter(|it| !is_described_alone(world, it))
                    .cloned()
                    .collect();
                unknown.candidates = Some(Candidates { all: candidates.clone(), mergeable });
            }
            record_foreign_aliases(world, &anchors, stack, unknown);
        }
        // Another deploy may merge these files with others, and a fix could break that one.
        unknown.shared =
            unknown.candidates.is_some() || stack.files.iter().any(|it| shared.contains(it));
    }
}

/// Whether the real deploy might have more files. A program that generates the deployed file can join it with any other.
fn may_be_part(found: &DiscoveredStack) -> bool {
    let mut programs = found.processing.filters.iter().filter_map(|it| it.first());
    found.stack.from == Origin::Look || programs.any(|it| is_own_program(it))
}

/// Whether a comment in a file deploys it without any other file.
fn is_described_alone(world: &DiscoveryFiles, file: &str) -> bool {
    let mut comments = world.stack_files.get(file).into_iter().flat_map(|it| &it.comments);
    comments.any(|it| matches!(&it.files[..], [only] if path::name(only) == path::name(file)))
}

/// Returns the paths that the repository lacks, but that might exist when the stack `found` is deployed. Rules then do
/// not treat a missing `env_file` or config file there as a certain error.
///
/// These are the files in `submodules` that are not fetched, those that the deploy creates, and those that may be on a
/// server. `downloads` caches the download commands of each script.
fn files_elsewhere<'s>(
    world: &DiscoveryFiles,
    scripts: &[&'s ScriptFile],
    submodules: &[PathBuf],
    found: &DiscoveredStack,
    downloads: &mut Downloads<'s>,
) -> Elsewhere {
    let tree = world.tree;
    let stack = &found.stack;
    let missing = missing_files(world, stack, &found.facts.method);
    let misplaced = written_from_root(world, stack, &missing);

    let mut may_exist = submodules.to_vec();
    may_exist.extend(stack.made.iter().map(|it| tree.path(it)));
    // A sample such as `app.env.example` suggests that the user creates the real file. That is the custom for env files.
    // For others it is a guess, which only makes sense if a person deploys the stack.
    let mut guessed = Vec::new();
    for file in missing.iter().filter(|it| has_sample(world, it)) {
        if file.contains("env") {
            may_exist.push(tree.path(file));
        } else if found.facts.evidence != DeployEvidence::Deployed {
            guessed.push(tree.path(file));
        }
    }
    guessed.extend(files_beside_copy(world, scripts, stack, missing));
    // `misplaced` has paths such as `stacks/app.env` in `stacks/web.yml`, which Docker resolves to
    // `stacks/stacks/app.env`. That is a mistake, which none of the reasons above excuses.
    may_exist.retain(|it| !misplaced.contains(it));
    guessed.retain(|it| !misplaced.contains(it));

    // For a guessed stack, or one that a script of the repository generates, we don't know from which directory its
    // paths are resolved. A missing file then counts as possible if a directory above has it.
    if may_be_part(found) {
        guessed.extend(files_in_other_directory(world, stack));
    }
    // A script that downloads its stack file runs outside this repository, where any file might exist. The root stands
    // for every path below it.
    if runs_elsewhere(scripts, stack, downloads) {
        may_exist.push(tree.root.clone());
    }
    // A file that Git ignores, or that the deploy creates, needs no guess.
    guessed.retain(|it| !may_exist.contains(it) && !tree.texts.is_ignored(it));
    Elsewhere {
        repository: Some(tree.root.clone()),
        created: may_exist,
        guessed,
        given: Vec::new(),
    }
}

/// Adds the *marks* of a stack, such as `{{ tag }}` or `__TAG__`, that its deploy may replace although no command is
/// seen to do so. Rules treat values with a mark as unknown. Also decides whether the stack is a template, which
/// reports list as not fully checked.
fn add_suspected_marks(
    world: &DiscoveryFiles,
    scripts: &[&ScriptFile],
    found: &mut DiscoveredStack,
) {
    let DiscoveredStack { stack, facts, .. } = found;
    let unknown = &mut facts.unknown;

    // If a script was followed all the way, its replacements are already known. A document can leave out the step that
    // renders a template, and a playbook's loop can render any file.
    let knows_all_steps = facts.evidence == DeployEvidence::Deployed
        && unknown.deployment.is_none()
        && !renders_in_loop(scripts, stack);
    let mut suspected =
        if knows_all_steps { Vec::new() } else { suspected_marks(world, scripts, stack) };
    // If a command deploys these very files, only the `{{ … }}` of a template engine counts.
    let is_guessed = stack.from == Origin::Look || unknown.deployment.is_some();
    suspected.retain(|it| is_guessed || it.starts_with("{{"));
    suspected.retain(|it| !unknown.substitution_markers.contains(it));

    // A mark that `sed` is seen to replace does not make a template, but a suspected one or a `{{ … }}` does.
    unknown.is_template =
        !suspected.is_empty() || unknown.substitution_markers.iter().any(|it| it.starts_with("{{"));
    unknown.substitution_markers.append(&mut suspected);
}

/// Records the YAML aliases, such as `*defaults`, whose anchors are in another file. Docker refuses those, so a tool
/// probably concatenates the files. The stack then counts as partial, and each such alias as an unknown value.
///
/// `anchors` caches the file that defines each anchor in the repository.
fn record_foreign_aliases(
    world: &DiscoveryFiles,
    anchors: &OnceCell<FxHashMap<String, String>>,
    stack: &StackDefinition,
    unknown: &mut UnknownDeployInputs,
) {
    // A file with such an alias is not valid YAML by itself, so only the unreadable files are searched.
    let is_broken =
        |file: &&String| world.stack_files.get(*file).is_some_and(|it| it.is_unreadable);

    for file in stack.files.iter().filter(is_broken) {
        let text = world.tree.text_to_guess(file).unwrap_or_default();
        let own: FxHashSet<_> = names_after('&', &text).collect();
        for alias in names_after('*', &text).filter(|it| !own.contains(it)) {
            if let Some(path) = anchors.get_or_init(|| shared_anchors(world)).get(alias) {
                unknown.partial.get_or_insert_with(|| PartialStack::SuppliedBy(path.clone()));
                unknown.substitution_markers.push(format!("*{alias}"));
            }
        }
    }
}

/// Returns the *marks* in the files of the stack `found`: text that is replaced before Docker reads it, such as the
/// `__TAG__` of `sed -i s/__TAG__/1/ stack.yml`. Rules treat values with a mark as unknown.
///
/// `rewrites` has the shell commands that edit files, and `programs` the scripts in other languages that replace text.
fn replaced_marks(
    world: &DiscoveryFiles,
    rewrites: &Rewrites,
    programs: &[&&ScriptFile],
    found: &DiscoveredStack,
) -> Vec<String> {
    let mut found_marks = BTreeSet::new();
    for file in &found.stack.files {
        let commands = written_files::rewriters(world, rewrites, found, file);
        let mut programs_naming_file =
            programs.iter().filter(|it| it.text.contains(path::name(file))).peekable();
        // A template such as `stack.yml.j2` has its `{{ … }}` replaced, even if no command shows how.
        let is_rendered = is_rendered_elsewhere(world, found, file);
        if commands.is_empty() && programs_naming_file.peek().is_none() && !is_rendered {
            continue;
        }

        let text = world.stack_text(file);
        for (words, is_in_deploy) in commands.into_iter().take(MAX_COMMANDS) {
            // A script outside the deploy may just maintain the file, as by raising its versions, so its replacements
            // count only if they look like placeholders.
            let replaced = replaced_marks::replaced_by(words, &text).into_iter();
            // `envsubst` maintains nothing, so it also counts in another script, such as that of an earlier job.
            let prepares_deploy = is_in_deploy
                || words.first().is_some_and(|it| ProgramAction::of(it) == ProgramAction::Renders);
            found_marks.extend(
                replaced.filter(|it| prepares_deploy || replaced_marks::looks_like_mark(it)),
            );
        }
        found_marks.extend(
            programs_naming_file.flat_map(|it| replaced_marks::replaced_in_code(&it.text, &text)),
        );
        if is_rendered {
            found_marks.extend(template_marks(&text));
        }
    }
    found_marks.into_iter().collect()
}

/// Whether a file of a stack is a template that is rendered before the deploy tool gets it.
fn is_rendered_elsewhere(world: &DiscoveryFiles, found: &DiscoveredStack, file: &str) -> bool {
    let method = &found.facts.method;
    let summary = world.stack_files.get(file);
    let needs_rendering =
        is_template(file) || summary.map_or(method.inline.is_some(), |it| it.needs_marks);
    // The tool that has a values file renders the template itself.
    needs_rendering && method.values_file.is_none()
}

/// The lines that download something, by the path of their script. Many stacks share one script.
type Downloads<'s> = FxHashMap<&'s str, Vec<&'s str>>;

/// Returns whether the deploy downloads the stack file, and so does not run in this repository.
fn runs_elsewhere<'s>(
    scripts: &[&'s ScriptFile],
    stack: &StackDefinition,
    known: &mut Downloads<'s>,
) -> bool {
    let Origin::Deployed { path, .. } = &stack.from else { return false };
    let Some(file) = stack.files.first() else { return false };
    let Some(script) = scripts.iter().find(|it| it.path == *path) else { return false };

    let read = || script.text.lines().filter(|it| is_download(it)).collect();
    known.entry(&script.path).or_insert_with(read).iter().any(|it| it.contains(path::name(file)))
}

/// Returns whether the playbook that deploys a stack renders templates in a loop, which may include its files.
fn renders_in_loop(scripts: &[&ScriptFile], stack: &StackDefinition) -> bool {
    let Origin::Deployed { path, .. } = &stack.from else { return false };
    let playbook = scripts.iter().find(|it| it.kind == ScriptFormat::Yaml && it.path == *path);
    let mut tasks = playbook.into_iter().flat_map(|it| it.text.split("template:").skip(1));
    tasks.any(|task| task.lines().take(4).any(|it| it.contains("src:") && it.contains("{{ item")))
}

/// Returns the text in a stack's files that looks like a placeholder, such as `__TAG__`, and that an unseen step of the
/// deploy may therefore replace.
fn suspected_marks(
    world: &DiscoveryFiles,
    scripts: &[&ScriptFile],
    stack: &StackDefinition,
) -> Vec<String> {
    let mut found = Vec::new();
    for file in &stack.files {
        let text = world.stack_text(file);
        found.extend(replaced_marks::suspected_marks(&text).into_iter().map(str::to_owned));

        // Docker does not replace variables in keys, as in `${NAME}_db:`. Such a key is a placeholder only if the
        // file's name, or a line of a script, says that the file is a template.
        let mut keys = replaced_marks::variable_keys(&text).peekable();
        let renders = |line: &str| line.contains(path::name(file)) && line.contains("template");
        let is_rendered = || scripts.iter().any(|it| it.text.lines().any(renders));
        if keys.peek().is_some() && (is_template(file) || is_rendered()) {
            found.extend(keys.map(str::to_owned));
        }
    }
    found
}

/// Returns the absolute paths of missing files that a stack refers to, but that a deploy tool may find elsewhere.
///
/// Docker resolves `env_file: app.env` in `stacks/web.yml` to `stacks/app.env`. Some tools start in a directory above,
/// so the file is not certainly missing if the root has `app.env`. A path can also start with a tool's own sign for the
/// root, such as `@/`. In a stack that no command deploys, that can lead anywhere.
fn files_in_other_directory(world: &DiscoveryFiles, stack: &StackDefinition) -> Vec<PathBuf> {
    let tree = world.tree;
    // A file that Git ignores can exist on the machine that deploys.
    let may_exist = |file: &str| tree.has(file) || tree.texts.is_ignored(&tree.path(file));
    let directory = stack.files.first().map_or("", |it| path::folder(it));
    let referenced_paths =
        stack.files.iter().filter_map(|it| world.stack_files.get(it)).flat_map(|it| &it.files);
    let may_exist_above = |relative: &str| {
        let files = path::ancestors(directory).into_iter().map(|it| path::join(&it, relative));
        files.take_while(|it| !it.starts_with("..")).any(|it| may_exist(&it))
    };

    let mut found = Vec::new();
    for written in referenced_paths {
        let expected = path::join(directory, written);
        let is_relative = !written.starts_with('/') && !written.starts_with("~/");
        // An absolute path is the same from every directory, and one with a variable is not known. A file that may be
        // where Docker looks needs no other explanation.
        if !is_relative || written.contains('$') || may_exist(&expected) {
            continue;
        }

        let is_elsewhere = match without_root_sign(written) {
            Some(relative) => stack.from == Origin::Look || may_exist_above(relative),
            None => may_exist_above(written),
        };
        if is_elsewhere {
            found.push(tree.path(&expected));
        }
    }
    found
}

/// Returns the rest of a path that starts with a tool's own sign for the root of the project, such as `@/`.
fn without_root_sign(path: &str) -> Option<&str> {
    let (first, rest) = path.split_once('/')?;
    let is_sign = first.starts_with(['@', '%', '<'])
        || marks(first).next().is_some()
        || !first.contains(|it: char| it.is_alphanumeric() || it == '.');
    is_sign.then_some(rest)
}

/// Returns the absolute paths of the missing files whose path is right if it starts at the root, and not in the
/// directory of the stack file. No copy of the tree puts them where Docker looks.
fn written_from_root(
    world: &DiscoveryFiles,
    stack: &StackDefinition,
    missing: &BTreeSet<String>,
) -> BTreeSet<PathBuf> {
    let folder = stack.files.first().map_or("", |it| path::folder(it));
    let is_from_root = |file: &&String| {
        let written = file.strip_prefix(folder).and_then(|it| it.strip_prefix('/'));
        written.is_some_and(|it| Path::new(it).starts_with(folder) && world.tree.has(it))
    };
    missing.iter().filter(is_from_root).map(|it| world.tree.path(it)).collect()
}

/// Returns the absolute paths of those `missing` files that may exist where a script copies the stack file. After
/// `scp stack.yml host:/srv/shop/`, Docker looks for `./app.env` on the server, where it may well exist.
///
/// A file still counts as missing if the script copies a directory that should contain it, or a file of nearly its
/// name, which suggests a typo.
fn files_beside_copy(
    world: &DiscoveryFiles,
    scripts: &[&ScriptFile],
    stack: &StackDefinition,
    mut missing: BTreeSet<String>,
) -> Vec<PathBuf> {
    if missing.is_empty() {
        return Vec::new();
    }
    let Some(first) = stack.files.first() else { return Vec::new() };

    // If a command deploys the stack, only its own script counts. Otherwise any script does, but no document.
    let may_deploy = |script: &ScriptFile| match &stack.from {
        Origin::Deployed { path, .. } => *path == script.path,
        _ => script.kind != ScriptFormat::Document,
    };
    let copies = |script: &ScriptFile, file: &str| {
        let name = path::name(file);
        let mut paths = copied_in_lines_with(&script.text, name);
        script.text.contains(name) && paths.any(|it| Path::new(file).ends_with(it))
    };
    let Some(script) = scripts.iter().find(|it| may_deploy(it) && copies(it, first)) else {
        return Vec::new();
    };

    let copies_directory = |file: &str| {
        path::ancestors(path::folder(file))
            .iter()
            .any(|it| world.has_folder(it) && copies(script, it))
    };
    let copies_similar_name = |file: &str| {
        world
            .files_below(path::folder(file))
            .any(|it| is_misspelling(path::name(file), it) && copies(script, it))
    };
    missing.retain(|file| !copies_directory(file) && !copies_similar_name(file));
    missing.iter().map(|it| world.tree.path(it)).collect()
}

/// Returns the anchors of the YAML files, each with its file.
fn shared_anchors(world: &DiscoveryFiles) -> FxHashMap<String, String> {
    let mut anchors = FxHashMap::default();
    for file in &*world.tree.files {
        let is_yaml = matches!(file.rsplit_once('.'), Some((_, "yml" | "yaml")));
        if is_yaml {
            let text = world.tree.text_to_guess(file).unwrap_or_default();
            anchors.extend(names_after('&', &text).map(|it| (it.to_owned(), file.clone())));
        }
    }
    anchors
}

/// Returns the names of the anchors (`&`) or aliases (`*`) in `text`.
fn names_after(sign: char, text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|it: char| it.is_whitespace() || "[]{},".contains(it));
    words
        .filter_map(move |it| it.strip_prefix(sign))
        .filter(|it| it.starts_with(char::is_alphabetic))
}

/// Returns the files that a command deploys by themselves, and none together with others.
fn deployed_alone(world: &DiscoveryFiles, stacks: &[DiscoveredStack]) -> BTreeSet<String> {
    let with_command = stacks.iter().filter(|it| it.facts.evidence > DeployEvidence::Resembles);
    let (alone, merged): (Vec<_>, Vec<_>) = with_command.partition(|found| {
        matches!(&found.stack.files[..], [file] if !may_be_part(found) || is_described_alone(world, file))
    });
    let [alone, merged] = [alone, merged]
        .map(|all| all.into_iter().flat_map(|it| it.stack.files.clone()).collect::<BTreeSet<_>>());
    &alone - &merged
}

/// Returns the stack files that are not samples, and their number.
fn candidates(
    world: &DiscoveryFiles,
    left_out: &[ExcludedStackFile],
    deployed_alone: BTreeSet<String>,
) -> (Arc<RepositoryStackFiles>, usize) {
    let samples = left_out.iter().filter(|it| it.reason == Reason::Sample);
    let samples: FxHashSet<&String> = samples.map(|it| &it.path).collect();
    let paths: Vec<_> =
        world.stack_files.keys().filter(|it| !samples.contains(it)).cloned().collect();
    let count = paths.len();
    (Arc::new(RepositoryStackFiles::new(world.tree.root.clone(), paths, deployed_alone)), count)
}

/// Returns the stack files that another deploy may merge with other files, so that a fix for one deploy could break
/// another.
///
/// An example is the `base.yml` of both `-c base.yml -c prod.yml` and `-c base.yml -c staging.yml`. A file also counts
/// if an overlay in its directory was skipped (`left_out`), since it may be the base of that one.
fn shared_files(stacks: &[DiscoveredStack], left_out: &[ExcludedStackFile]) -> FxHashSet<String> {
    let overlays =
        left_out.iter().filter(|it| matches!(it.reason, Reason::Override | Reason::MadeBase(_)));
    let directories: FxHashSet<&str> = overlays.map(|it| path::folder(&it.path)).collect();

    let mut combinations: FxHashMap<&String, &[String]> = FxHashMap::default();
    let mut shared = FxHashSet::default();
    for DiscoveredStack { stack, .. } in stacks {
        for file in &stack.files {
            let first = *combinations.entry(file).or_insert(&stack.files);
            if first != stack.files || directories.contains(path::folder(file)) {
                shared.insert(file.clone());
            }
        }
    }
    shared
}

/// Returns the absolute paths of the submodules that are not fetched.
pub(crate) fn submodules(world: &DiscoveryFiles) -> Vec<PathBuf> {
    let text = world.tree.text(".gitmodules").unwrap_or_default();
    let entries = text.lines().filter_map(|it| it.split_once('='));
    let paths = entries.filter(|(key, _)| key.trim() == "path");
    let paths = paths.map(|(_, path)| path::join("", path.trim().trim_matches('"')));
    paths.filter(|it| !world.has_folder(it)).map(|it| world.tree.path(&it)).collect()
}

/// Records for each stack a file that another deploy uses under the same stack name. After
/// `docker stack deploy -c web.yml shop` and `docker stack deploy -c db.yml shop`, the running stack has more services
/// than either file shows.
fn record_namesakes(stacks: &mut [DiscoveredStack]) {
    let mut files: FxHashMap<String, BTreeSet<String>> = FxHashMap::default();
    for DiscoveredStack { stack, facts, .. } in &*stacks {
        if let Some(name) = &stack.name
            // A guessed stack may never be deployed.
            && facts.evidence != DeployEvidence::Resembles
        {
            files.entry(name.clone()).or_default().extend(stack.files.iter().cloned());
        }
    }

    for DiscoveredStack { stack, facts, .. } in stacks {
        let mut all = stack.name.iter().filter_map(|it| files.get(it)).flatten();
        facts.unknown.namesake = all.find(|it| !stack.files.contains(it)).cloned();
    }
}
