//! Finds the paths that the settings in a mounted file name.

use std::path::Path;

use swarm_plan_core::image::facts::ImageConfig;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::config::mounts::ContainerMounts;
use crate::behavior::execution::runs_file;
use crate::behavior::files::may_exist;
use crate::behavior::mounted_texts::{self, MountedText};
use crate::behavior::mounts::file_extension;
use crate::behavior::services::command_line;

/// The directory in which Docker mounts secrets.
pub(crate) const SECRETS: &str = "/run/secrets/";

/// The extensions of programs, which can test for a file, and of text for people.
const NO_SETTINGS: [&str; 18] = [
    "bash", "cjs", "exs", "groovy", "htm", "html", "js", "lua", "md", "mjs", "php", "pl", "ps1",
    "py", "rb", "sh", "ts", "txt",
];

/// The marks that start a comment up to the end of its line.
const LINE_COMMENTS: [&str; 5] = ["#", ";", "//", "-- ", "%"];

/// The marks around a comment that can have several lines.
const BLOCK_COMMENTS: [(&str, &str); 4] =
    [("<!--", "-->"), ("{{/*", "*/"), ("/*", "*/"), ("{#", "#}")];

/// Parts of the conditions by which a shell script without `#!` is recognized.
const SHELL_TESTS: [&str; 7] = ["; then", "\nfi\n", "[ -e ", "[ -f ", "[ -r ", "[ -s ", "test -f "];

/// Parts of a template that can leave out lines.
const CONDITIONS: [&str; 5] = ["{{ if", "{{if", "{{- if", "{% if", "{%- if"];

/// The number of missing files that is enough to report for one config.
const MOST_NAMED: usize = 20;

/// A path that a file of settings names, but that no mount gives to the container.
pub(crate) struct MissingFile<'a> {
    pub path: &'a str,
    /// The one-based line of its first mention.
    pub line: usize,
}

/// Returns the mounted files of settings that contain `start`, such as `/run/secrets/`, and that probably reach the
/// program of a service as they are written.
pub(crate) fn settings_with<'a>(
    start: &str,
    service: &Service,
    stack: &'a Stack,
) -> Vec<MountedText<'a>> {
    let mut files = mounted_texts::of_service(service, stack);
    files.retain(|file| file.text.contains(start));
    // A script can test whether a path exists before it reads it.
    files.retain(|file| !is_script(file, service));
    // The paths in a mounted stack file are those of the containers that it describes.
    files.retain(|file| !is_for_other_containers(file.text));
    // A template with `{{ if` may leave the line out.
    files.retain(|file| !CONDITIONS.iter().any(|it| file.text.contains(it)));
    // A script may change the file before it is deployed.
    files.retain(|file| !stack.context.builds.rewrites(&file.path));
    files
}

/// Whether several services mount a file. Each may then use only a part of its settings.
pub(crate) fn is_shared(file: &MountedText, stack: &Stack) -> bool {
    let mounts_it = |service: &Service| {
        let mut sources =
            ContainerMounts::of(service, stack).all.into_iter().filter_map(|it| it.source);
        sources.any(|it| Path::new(&file.path).starts_with(it))
    };
    stack.services.iter().filter(|it| mounts_it(it)).nth(1).is_some()
}

/// Returns the literal paths in a `file` of settings that begin with `start`, such as `/run/secrets/`, and that nothing
/// seems to give to the containers of a service. It stops reading once it has [`MOST_NAMED`] of them.
pub(crate) fn missing_files<'a>(
    start: &str,
    file: &MountedText<'a>,
    service: &Named<Service>,
    stack: &Stack,
) -> Vec<MissingFile<'a>> {
    let mounts = ContainerMounts::of(service, stack);
    let may_be_there = |path: &str| {
        // Docker creates the directories above a mount.
        let has_mount_below =
            mounts.all.iter().any(|it| it.target.starts_with(&format!("{path}/")));
        // In most images, `/var/run` is a link to `/run`.
        let is_under_var_run =
            path.starts_with("/run/") && may_exist(service, &format!("/var{path}"));
        // A command that names the path might create the file.
        may_exist(service, path)
            || is_under_var_run
            || has_mount_below
            || command_line(service).any(|it| it.contains(path))
            || stack.images.dockerfile(service).is_some_and(|it| may_provide(it, path))
    };

    let mut missing: Vec<MissingFile> = Vec::new();
    let is_properties = [&file.path, &file.mount_target]
        .into_iter()
        .any(|it| file_extension(it) == Some("properties"));
    for (line, code) in without_comments(file.text) {
        // In a Java properties file, `!` starts a comment too.
        if is_properties && code.trim_start().starts_with('!') {
            continue;
        }
        let paths = code.match_indices(start).filter_map(|(at, _)| literal_path(code, at));
        // A line such as `include_if_exists PATH` works without the file.
        for path in paths.filter(|_| !is_optional(code)) {
            if missing.iter().all(|it| it.path != path) && !may_be_there(path) {
                missing.push(MissingFile { path, line });
            }
        }
        if missing.len() >= MOST_NAMED {
            break;
        }
    }
    missing
}

/// Whether a Dockerfile copies a file to a `path`, or starts with a command or a script that might create it.
fn may_provide(dockerfile: &ImageConfig, path: &str) -> bool {
    let items = dockerfile.entrypoint.iter().chain(&dockerfile.command);
    dockerfile.layout.has_copy_at(path)
        || items.chain(dockerfile.start_scripts.values()).any(|it| it.contains(path))
}

/// Whether a line says that its file may be absent, as `include_if_exists` and `!include_try` do.
fn is_optional(line: &str) -> bool {
    let line = line.to_ascii_lowercase();
    let mut words = line.split(|it: char| !it.is_ascii_alphabetic());
    line.contains("optional") || words.any(|it| it == "try" || it.ends_with("exists"))
}

fn is_script(file: &MountedText, service: &Service) -> bool {
    let mut extensions =
        [&file.path, &file.mount_target].into_iter().filter_map(|it| file_extension(it));
    file.text.starts_with("#!")
        || SHELL_TESTS.iter().any(|it| file.text.contains(it))
        || extensions.any(|it| NO_SETTINGS.contains(&it))
        || runs_file(service, &file.mount_target)
}

/// Whether a text describes containers, as a stack file for a deploy tool does. Its paths are theirs.
fn is_for_other_containers(text: &str) -> bool {
    text.contains("image:") && text.lines().any(|it| it.trim_end() == "services:")
}

/// Returns the lines of a text with their one-based numbers, each up to its first comment.
fn without_comments(text: &str) -> impl Iterator<Item = (usize, &str)> {
    // `/*` and the like start a comment only if the text also has their end. In Caddy's `reverse_proxy /* app:80`, it
    // is a path.
    let blocks: Vec<_> = BLOCK_COMMENTS.into_iter().filter(|(_, end)| text.contains(end)).collect();
    // The mark that will end the block comment which an earlier line has opened.
    let mut open_block: Option<&str> = None;
    (1..).zip(text.lines()).map(move |(number, mut line)| {
        if let Some(end) = open_block {
            let Some((_, rest)) = line.split_once(end) else { return (number, "") };
            (line, open_block) = (rest, None);
        }

        // A leading `--` starts a comment. Later in a line, and without a space, it is more likely an option.
        let mut code = if line.trim_start().starts_with("--") { "" } else { line };
        for mark in LINE_COMMENTS {
            code = &code[..comment_start(code, mark).unwrap_or(code.len())];
        }
        for &(mark, end) in &blocks {
            if let Some(at) = comment_start(code, mark) {
                open_block = (!line[at..].contains(end)).then_some(end);
                code = &code[..at];
            }
        }
        (number, code)
    })
}

/// Returns the offset of a `mark` that starts a comment, unlike that in `https://` or `conf.d/*`.
fn comment_start(line: &str, mark: &str) -> Option<usize> {
    let mut starts = line.match_indices(mark).map(|(at, _)| at);
    starts.find(|&at| at == 0 || line[..at].ends_with([' ', '\t', ';', '>']))
}

/// Returns the path that starts at the offset `at`, unless it is a part of a longer one, a pattern or a default.
fn literal_path(line: &str, at: usize) -> Option<&str> {
    let (before, rest) = line.split_at(at);
    let is_of_name = |it: char| it.is_alphanumeric() || "/._-".contains(it);
    let (path, after) = rest.split_at(rest.find(|it| !is_of_name(it)).unwrap_or(rest.len()));

    // Caddy reads `{file./run/secrets/token}`.
    let has_prefix = ["file://", "{file."].iter().any(|it| before.ends_with(it));
    let is_start = has_prefix || !before.ends_with(|it| is_of_name(it) || "})".contains(it));
    let is_end = !path.ends_with(['/', '.', '_', '-'])
        && !after.starts_with(['$', '{', '*', '%', '?', '[', '\\']);
    let in_variable = before.rsplit_once("${").map(|(_, name)| name).filter(|it| !it.contains('}'));
    let is_default = in_variable.is_some_and(|it| it != "file:");
    (is_start && is_end && !is_default).then_some(path)
}
