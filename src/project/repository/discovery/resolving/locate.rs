//! Finds the file that a deploy command names, without mistaking a file of the same name for it.

use std::cell::LazyCell;

use crate::repository::discovery::base::path::{self, TEMPLATES};
use crate::repository::discovery::base::placeholder;
use crate::repository::discovery::base::purpose::{PathWordMeaning, means};
use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};
use crate::repository::discovery::interpreting::script_facts::DeployCommand;
use crate::repository::discovery::reading::file_matching::{
    DiscoveryFiles, PathMatch, SearchAmong, has_glob,
};
use crate::repository::discovery::shell::ScriptPath;

/// Directories with scripts and documents about files that are elsewhere in the repository.
const TOOLING: [&str; 14] = [
    "bin",
    "ci",
    "deploy",
    "deployment",
    "doc",
    "docs",
    "hack",
    "infra",
    "ops",
    "playbooks",
    "roles",
    "script",
    "scripts",
    "tools",
];

/// Returns the files that the path `wanted` can refer to. A file in another directory matches only
/// if the script could have copied it to that path, or could run in that directory.
///
/// `DiscoveryFiles::find` also matches by the end of a path, so it can offer `old/stack.yml` for a missing
/// `stack.yml`. Accepting every such match would check a file that is never deployed.
///
/// `wanted` is a file argument of the `deploy` command, and `source` has the directories in which that may run. `world`
/// has the files of the repository, and `among` says which of them are searched.
pub(crate) fn find(
    world: &DiscoveryFiles,
    deploy: &DeployCommand,
    source: &ScriptPath,
    wanted: &str,
    among: SearchAmong,
) -> Vec<PathMatch> {
    let mut found = world.find(&source.folders, wanted, among);
    // This is what the path means if it is taken as written, from the most likely working directory. There is none for
    // a glob, an unknown part, or a path outside the repository, and then every match stays.
    let Some(literal_path) = literal_paths(source, wanted).into_iter().next() else { return found };
    // No match is in another directory, so there is nothing to rule out.
    if found.iter().all(|it| it.path == literal_path) {
        return found;
    }

    let script = world.tree.text(&deploy.path).unwrap_or_default();
    // Assume that a script that runs on no other host means a file in this checkout if we know where the path starts,
    // or if Git ignores the path, which suggests that the file is expected here.
    let is_certainly_local = !deploy.is_document
        && deploy.run_state.host.is_none()
        && (starts_in_known_directory(world, deploy, &script, source, wanted)
            || world.tree.texts.is_ignored(&world.tree.path(&literal_path)));
    // Otherwise, a path into a directory that the repository lacks may be on a server, and can mean any of the matches.
    if !is_certainly_local && !world.has_folder(path::folder(&literal_path)) {
        return found;
    }

    let downloads = |line: &str| is_download(line) && line.contains(path::name(&literal_path));
    let is_fetched = || !deploy.is_document && script.lines().any(downloads);
    // The script means exactly this path if it runs in this checkout, if the repository has a template for the path,
    // such as `stack.yml.j2`, or if the script downloads a file of that name.
    let means_literal_path =
        is_certainly_local || template_of(world, &literal_path).is_some() || is_fetched();

    // A file that the script copies or downloads can end up at the path, and so stays. Any other stays just if the path
    // is open to interpretation, and leads to the file from a directory in which the script might be started.
    let transfers = LazyCell::new(|| Transfers {
        copied_paths: script.lines().flat_map(copied_paths).collect(),
        downloads: script.lines().filter(|it| downloads(it)).collect(),
    });
    found.retain(|file| {
        (!means_literal_path && is_within_reach(&deploy.path, source, wanted, &file.path))
            || transfers.include(&file.path)
    });
    found
}

/// Whether the path `wanted` in a `deploy` command has no variable, and starts in a known directory of the repository,
/// as in a Makefile or a `script` that uses `dirname`.
fn starts_in_known_directory(
    world: &DiscoveryFiles,
    deploy: &DeployCommand,
    script: &str,
    source: &ScriptPath,
    wanted: &str,
) -> bool {
    has_own_directory(&deploy.path, script)
        && placeholder::is_known(wanted)
        && source.folders.iter().all(|it| world.has_folder(it))
}

/// The parts of a script that can bring a file to another place.
struct Transfers<'a> {
    copied_paths: Vec<&'a str>,
    /// The lines that download a file with the wanted name.
    downloads: Vec<&'a str>,
}

impl Transfers<'_> {
    /// Whether the script copies a file or its directory, or downloads the file.
    fn include(&self, file: &str) -> bool {
        let folder = path::folder(file);
        let is_copied = self.copied_paths.iter().any(|it| *it == folder || it.ends_with(file));
        // An installer can download the file from this repository.
        let is_downloaded =
            !folder.is_empty() && self.downloads.iter().any(|it| it.contains(&format!("/{file}")));
        is_copied || is_downloaded
    }
}

/// Whether a script could run in a directory from which the path `wanted` leads to `file`.
fn is_within_reach(script_path: &str, source: &ScriptPath, wanted: &str, file: &str) -> bool {
    if literal_paths(source, wanted).iter().any(|it| it == file) {
        return true;
    }

    let relative = path::join("", &placeholder::settled(wanted).unwrap_or_default());
    let directory = path::folder(script_path);
    let is_tooling = directory.split('/').any(|it| it.starts_with('.') || TOOLING.contains(&it));
    let is_near = directory.is_empty() || file.starts_with(&format!("{directory}/"));
    file.ends_with(&format!("/{relative}")) && (is_near || is_tooling)
}

/// Whether it is known in which directory a script runs. Others may be meant to run in any directory.
fn has_own_directory(script: &str, text: &str) -> bool {
    match detect_script_format(script) {
        Some(ScriptFormat::Shell) => !script.contains('/') || text.contains("dirname"),
        Some(ScriptFormat::Make | ScriptFormat::Just) => true,
        Some(ScriptFormat::Yaml) => script.starts_with(".git") && !text.contains("ssh"),
        _ => false,
    }
}

/// Returns the file at exactly the path `wanted`, whatever it contains. It may be a link or a large file,
/// which the search for stacks skips.
pub(crate) fn exact(world: &DiscoveryFiles, source: &ScriptPath, wanted: &str) -> Option<String> {
    let tree = world.tree;
    literal_paths(source, wanted).into_iter().find(|file| {
        let path = tree.path(file);
        let is_committed = || !tree.texts.is_ignored(&path) || tree.texts.is_tracked(&path);
        tree.has(file) || (tree.texts.size(&path).is_ok() && is_committed())
    })
}

/// Returns the repository paths that `wanted` refers to if taken literally, most likely first.
fn literal_paths(source: &ScriptPath, wanted: &str) -> Vec<String> {
    let Some(wanted) = placeholder::settled(wanted).filter(|it| !has_glob(it)) else {
        return Vec::new();
    };
    let paths = source.folders.iter().map(|it| path::join(it, &wanted));
    let is_inside = |it: &String| !it.starts_with(['/', '~']) && !it.starts_with("..");
    paths.filter(|it| !it.is_empty() && placeholder::is_known(it) && is_inside(it)).collect()
}

/// Returns the template that the repository has beside a file, such as `stack.yml.in` or `stack.tmpl.yml` for
/// `stack.yml`.
fn template_of(world: &DiscoveryFiles, file: &str) -> Option<String> {
    let (stem, ending) = file.rsplit_once('.').unwrap_or((file, ""));
    let endings = ["in"].iter().chain(&TEMPLATES);
    let mut paths =
        endings.flat_map(|it| [format!("{file}.{it}"), format!("{stem}.{it}.{ending}")]);
    paths.find(|it| world.tree.has(it))
}

/// Returns the template beside the path `wanted`, if the repository lacks that file itself.
pub(crate) fn template_for_absent(
    world: &DiscoveryFiles,
    source: &ScriptPath,
    wanted: &str,
) -> Option<String> {
    let template = literal_paths(source, wanted).iter().find_map(|it| template_of(world, it));
    template.filter(|_| exact(world, source, wanted).is_none())
}

pub(crate) fn is_download(line: &str) -> bool {
    line.contains("curl") || line.contains("wget")
}

/// Whether the text of a script copies a file or its directory, naming it by its path from the root.
pub(crate) fn sends(script: &str, file: &str) -> bool {
    let folder = path::folder(file);
    let start = if folder.is_empty() { file } else { folder };
    script.contains(start)
        && copied_in_lines_with(&script.replace("\\\n", " "), start)
            .any(|it| is_or_contains(it, file))
}

/// Whether a copied path is `file` or its directory. The root does not count, because it has every namesake.
pub(crate) fn is_or_contains(copied: &str, file: &str) -> bool {
    copied == file || (!copied.is_empty() && copied == path::folder(file))
}

/// Returns the [`copied_paths`] of the lines that contain a `text`. Splitting all lines of a long script is slow.
pub(crate) fn copied_in_lines_with<'a>(
    script: &'a str,
    text: &str,
) -> impl Iterator<Item = &'a str> {
    script.lines().filter(move |it| it.contains(text)).flat_map(copied_paths)
}

/// Returns the words of a line that copies files, without a leading `./` or a trailing `/*`.
fn copied_paths(line: &str) -> impl Iterator<Item = &str> {
    let words = line.split(|it: char| it.is_whitespace() || matches!(it, '"' | '\'' | ',' | '='));
    let is_copy = |it| matches!(it, "cp" | "scp" | "rsync" | "ln" | "mv" | "src:" | "source:");
    let paths = if words.clone().any(is_copy) { Some(words) } else { None };

    paths
        .into_iter()
        .flatten()
        .map(|it| it.trim_end_matches(['/', '*', '.']).trim_start_matches(['.', '/']))
        .filter(|it| !it.is_empty())
}

/// Returns whether a file builds unnamed images and its path suggests local use.
pub(crate) fn is_only_local(world: &DiscoveryFiles, file: &str) -> bool {
    let mut words = file.split(|it: char| !it.is_alphanumeric());
    world.stack_files.get(file).is_some_and(|it| it.builds)
        && words.any(|it| means(it, PathWordMeaning::Local))
}
