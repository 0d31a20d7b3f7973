//! Collects the evidence for what is unknown about each discovered stack.

use std::cell::OnceCell;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};

use crate::project::deployment::{Deployment, LeftOut, Origin, Reason};
use crate::project::facts::Discovered;
use crate::project::kind::Kind;
use crate::project::locate::{copied_paths, downloads};
use crate::project::marks::{self, Rewriter};
use crate::project::path;
use crate::project::resolve::is_template;
use crate::project::script::Script;
use crate::project::world::World;
use crate::stack::unknown::{Candidates, Elsewhere, Partial};

/// Words in a line of a script that creates or fetches a file.
const CREATORS: [&str; 22] = [
    "cp", "mv", "ln", "touch", "tee", "curl", "wget", "openssl", "htpasswd", "keygen", "mkcert",
    "clone", "unzip", "tar", "scp", "rsync", "dest", "create", "generate", "write", "decrypt",
    "output",
];

/// Records the unknown inputs of each stack. `over_budget` has the scripts that were not read to the end.
pub(super) fn record(
    world: &World,
    scripts: &[&Script],
    over_budget: &[String],
    left_out: &[LeftOut],
    stacks: &mut [Discovered],
) {
    let tree = world.tree;
    let rewriters: Vec<_> = scripts.iter().filter_map(|it| Rewriter::new(it)).collect();
    let submodules = submodules(world);
    let (candidates, count) = candidates(world, left_out);
    let shared = shared_files(stacks, left_out);
    let anchors = OnceCell::new();
    for Discovered { stack, facts } in stacks {
        let is_guessed = stack.from == Origin::Look;
        let unknown = &mut facts.unknown;
        unknown.variables = true;
        unknown.name = stack.name.is_none();
        let is_own = |script: &String| matches!(&stack.from, Origin::Deployed { path, .. } if path == script);
        if let Some(script) = over_budget.iter().find(|it| is_guessed || is_own(it)) {
            let reason = format!("`{script}` is too complex to follow");
            unknown.partial.get_or_insert(Partial::Unread(reason));
        }
        let mut created = submodules.clone();
        created.extend(created_files(world, scripts, stack));
        created.extend(files_beside_copy(world, scripts, stack));
        created.extend(runs_elsewhere(scripts, stack).then(|| tree.root.clone()));
        unknown.files = Elsewhere { repository: Some(tree.root.clone()), created };
        if is_guessed {
            unknown.suspected_marks = suspected_marks(world, scripts, stack);
            unknown.partial = unknown.partial.take().or_else(|| other_directory(world, stack));
        }
        if is_guessed && count > stack.files.len() {
            unknown.candidates = Some(candidates.clone());
        }
        unknown.shared =
            unknown.candidates.is_some() || stack.files.iter().any(|it| shared.contains(it));
        let is_broken =
            |it: &&String| world.stack_files.get(*it).is_some_and(|it| it.is_unreadable);
        for file in stack.files.iter().filter(|_| is_guessed).filter(is_broken) {
            // YAML has no anchors across files, so a tool has to concatenate them.
            let text = tree.text(file).unwrap_or_default();
            let own: FxHashSet<_> = names_after('&', &text).collect();
            for alias in names_after('*', &text).filter(|it| !own.contains(it)) {
                if let Some(path) = anchors.get_or_init(|| shared_anchors(world)).get(alias) {
                    unknown.partial.get_or_insert_with(|| Partial::SuppliedBy(path.clone()));
                    unknown.marks.push(format!("*{alias}"));
                }
            }
        }
        // Filters that follow Compose in a pipeline are modeled separately and do not replace
        // marks.
        let may_have_marks = !rewriters.is_empty() && facts.method.pipeline.is_none();
        for file in stack.files.iter().filter(|_| may_have_marks) {
            let text = tree.text(file).unwrap_or_default();
            for rewriter in &rewriters {
                let marks = rewriter.marks_in(file, &text);
                if !marks.is_empty() {
                    unknown.partial.get_or_insert(Partial::FilledIn(rewriter.path().to_owned()));
                    unknown.marks.extend(marks);
                }
            }
        }
    }
}

/// Returns whether the deploy downloads the stack file, and so does not run in this repository.
fn runs_elsewhere(scripts: &[&Script], stack: &Deployment) -> bool {
    let (Origin::Deployed { path, .. }, Some(file)) = (&stack.from, stack.files.first()) else {
        return false;
    };
    let script = scripts.iter().find(|it| it.path == *path);
    script.is_some_and(|it| it.text.lines().any(|line| downloads(line, path::name(file))))
}

/// Returns the strings in the stack's files that a deploy outside the repository may replace.
fn suspected_marks(world: &World, scripts: &[&Script], stack: &Deployment) -> Vec<String> {
    let mut found = Vec::new();
    for file in &stack.files {
        let text = world.tree.text(file).unwrap_or_default();
        found.extend(marks::suspected_marks(&text).into_iter().map(str::to_owned));
        let mut keys = marks::variable_keys(&text).peekable();
        let renders = |line: &str| line.contains(path::name(file)) && line.contains("template");
        let is_rendered = || scripts.iter().any(|it| it.text.lines().any(renders));
        if keys.peek().is_some() && (is_template(file) || is_rendered()) {
            found.extend(keys.map(str::to_owned));
        }
    }
    found
}

/// Returns evidence that another tool reads the stack: one of its paths leads nowhere from the stack
/// file, but leads to a file from a directory above it.
fn other_directory(world: &World, stack: &Deployment) -> Option<Partial> {
    let tree = world.tree;
    let may_exist = |file: &str| tree.has(file) || tree.texts.is_ignored(&tree.path(file));
    let directory = path::folder(stack.files.first()?);
    named_files(world, stack).find_map(|written| {
        let own = path::join(directory, written);
        let is_relative = !written.starts_with('/') && !written.starts_with("~/");
        if !is_relative || written.contains('$') || may_exist(&own) {
            return None;
        }
        // A tool may have its own sign for the root of the project, such as `@/`.
        let is_sign = |it: &str| !it.contains(|it: char| it.is_alphanumeric() || it == '.');
        let relative = written.split_once('/').filter(|it| is_sign(it.0));
        let relative = relative.map_or(written.as_str(), |it| it.1);
        let ancestors = path::ancestors(directory);
        let files = ancestors.iter().map(|it| path::join(it, relative));
        let file = files.take_while(|it| !it.starts_with("..")).find(|it| may_exist(it))?;
        Some(Partial::Unread(format!(
            "no command deploys this file, and `{written}` may refer to `{file}`"
        )))
    })
}

/// Returns the absolute paths of the missing files that may exist where a script copies the stack file.
/// A file is left out if the script also copies one of its directories, since it should then be here.
fn files_beside_copy(world: &World, scripts: &[&Script], stack: &Deployment) -> Vec<PathBuf> {
    let mut missing: Vec<_> = missing_files(world, stack).collect();
    let Some(first) = stack.files.first().filter(|_| !missing.is_empty()) else {
        return Vec::new();
    };
    let is_own = |script: &Script| match &stack.from {
        Origin::Deployed { path, .. } => *path == script.path,
        _ => script.kind != Kind::Document,
    };
    let copies = |script: &Script, file: &str| {
        let mut paths = script.text.lines().flat_map(copied_paths);
        paths.any(|it| Path::new(file).ends_with(it))
    };
    let Some(script) = scripts.iter().find(|it| is_own(it) && copies(it, first)) else {
        return Vec::new();
    };
    missing.retain(|file| {
        let directories = path::ancestors(path::folder(file));
        !directories.iter().any(|it| world.has_folder(it) && copies(script, it))
    });
    missing.iter().map(|it| world.tree.path(it)).collect()
}

/// Returns the paths of the stack's configs, secrets and env files, as they are written.
fn named_files<'w>(world: &'w World, stack: &'w Deployment) -> impl Iterator<Item = &'w String> {
    stack.files.iter().filter_map(|it| world.stack_files.get(it)).flat_map(|it| &it.files)
}

/// Returns the files that the stack names and the repository lacks, relative to its root.
fn missing_files<'w>(world: &'w World, stack: &'w Deployment) -> impl Iterator<Item = String> {
    let directory = stack.files.first().map_or("", |it| path::folder(it));
    let named = named_files(world, stack).map(move |it| path::join(directory, it));
    named.filter(|it| !world.tree.has(it) && !world.has_folder(it))
}

/// Returns the anchors of the YAML files without services, each with its file.
fn shared_anchors(world: &World) -> FxHashMap<String, String> {
    let mut anchors = FxHashMap::default();
    for file in &world.tree.files {
        let is_yaml = matches!(file.rsplit_once('.'), Some((_, "yml" | "yaml")));
        if is_yaml && world.stack_files.get(file).is_none_or(|it| !it.has_services) {
            let text = world.tree.text(file).unwrap_or_default();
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

/// Returns the stack files that are not samples, and their number.
fn candidates(world: &World, left_out: &[LeftOut]) -> (Arc<Candidates>, usize) {
    let samples = left_out.iter().filter(|it| it.reason == Reason::Sample);
    let samples: FxHashSet<&String> = samples.map(|it| &it.path).collect();
    let paths: Vec<_> =
        world.stack_files.keys().filter(|it| !samples.contains(it)).cloned().collect();
    let count = paths.len();
    (Arc::new(Candidates::new(world.tree.root.clone(), paths)), count)
}

/// Returns the files that are deployed in several combinations, or are in the same directory as an
/// overlay.
fn shared_files(stacks: &[Discovered], left_out: &[LeftOut]) -> FxHashSet<String> {
    let overlays =
        left_out.iter().filter(|it| matches!(it.reason, Reason::Override | Reason::MadeBase(_)));
    let directories: FxHashSet<&str> = overlays.map(|it| path::folder(&it.path)).collect();
    let mut combinations: FxHashMap<&String, &[String]> = FxHashMap::default();
    let mut shared = FxHashSet::default();
    for Discovered { stack, .. } in stacks {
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
fn submodules(world: &World) -> Vec<PathBuf> {
    let text = world.tree.text(".gitmodules").unwrap_or_default();
    let entries = text.lines().filter_map(|it| it.split_once('='));
    let paths = entries.filter(|(key, _)| key.trim() == "path");
    let paths = paths.map(|(_, path)| path::join("", path.trim().trim_matches('"')));
    paths.filter(|it| !world.has_folder(it)).map(|it| world.tree.path(&it)).collect()
}

/// Returns the absolute paths of the stack's missing files that a script or a document creates.
fn created_files(world: &World, scripts: &[&Script], stack: &Deployment) -> Vec<PathBuf> {
    let created = missing_files(world, stack).filter_map(|file| {
        let outermost = path::ancestors(&file).into_iter().rfind(|it| !world.has_folder(it))?;
        [file, outermost].into_iter().find(|it| scripts.iter().any(|script| creates(script, it)))
    });
    created.map(|it| world.tree.path(&it)).collect()
}

/// Returns whether a line of the script mentions the file name of `path` after a redirection or a
/// command that creates files.
fn creates(script: &Script, path: &str) -> bool {
    let name = path::name(path);
    let is_name = |it: char| it.is_alphanumeric() || "._-".contains(it);
    let mut lines = script.text.lines().filter(|it| !name.is_empty() && it.contains(name));
    lines.any(|line| {
        let is_whole = |start: &usize| {
            let after = line[start + name.len()..].trim_start_matches(".git");
            !line[..*start].ends_with(is_name) && !after.starts_with(is_name)
        };
        let mut starts = line.match_indices(name).map(|(start, _)| start).filter(is_whole);
        starts.any(|start| {
            let before = &line[..start];
            let mut words = before.split(|it: char| !it.is_ascii_alphabetic());
            // `docker secret create NAME FILE` reads the file.
            let is_docker = before.contains("secret create") || before.contains("config create");
            before.trim_start_matches(['>', ' ']).contains('>')
                || !is_docker && words.any(|it| CREATORS.iter().any(|w| it.eq_ignore_ascii_case(w)))
        })
    })
}
