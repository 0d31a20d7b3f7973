//! Finds the inputs of a deploy that have the markers of an unfinished merge.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use swarm_plan_core::source::conflict::{MARKER, first_line};
use swarm_plan_core::source::{FileKind, SourceId, Sources, Span};
use swarm_plan_core::stack::Stack;

use crate::analysis::DeployContext;

/// Returns the first marker of an unfinished Git merge, `<<<<<<<`, in each stack file, config, script and loaded env
/// file of a deploy. Docker deploys a config such as `nginx.conf` with such markers without complaint.
///
/// `env_files` are the absolute paths of the env files that the deploy loads. An `env_file` of a service needs no
/// search, because Docker refuses the markers there.
///
/// Except for stack files, each file with a marker gets a stand-in in `sources`, into which its span points.
pub(super) fn find(
    stack: &Stack,
    context: &DeployContext,
    env_files: &BTreeSet<PathBuf>,
    sources: &mut Sources,
) -> Vec<Span> {
    // Start with the markers that were found in the deploy scripts and their env files. Lines count from 0.
    let mut marker_line_by_path: BTreeMap<PathBuf, usize> = context.method.conflicts.clone();

    // The text of some configuration files is already in memory.
    let contents = &stack.context.config_texts.contents;
    for (path, text) in contents {
        marker_line_by_path.extend(first_line(text).map(|line| (path.into(), line)));
    }

    // Read the other configs and the env files. `stack.context.configs` lists only readable, small files.
    let configs = stack.context.configs.keys().filter(|it| !contents.contains_key(*it));
    for path in configs.map(Path::new).chain(env_files.iter().map(PathBuf::as_path)) {
        let Ok(Ok(text)) = context.request.disk.read(path).map(|it| FileKind::Other.decode(&it))
        else {
            continue;
        };
        marker_line_by_path.extend(first_line(&text).map(|line| (path.to_owned(), line)));
    }

    let mut markers: Vec<Span> =
        stack.files.iter().filter_map(|it| first_marker(it.source, sources)).collect();
    for (path, line) in marker_line_by_path {
        // These files can hold secrets, so a report gets only the marker instead of their text. Empty lines before it
        // keep its line number, which is then also its offset.
        let padded_marker = format!("{}{MARKER}\n", "\n".repeat(line));
        let file = sources.add(path.to_string_lossy(), padded_marker);
        markers.push(Span::new(file, line, line + MARKER.len()));
    }
    markers
}

/// Returns the marker that opens the first conflict of a file.
pub(super) fn first_marker(file: SourceId, sources: &Sources) -> Option<Span> {
    let text = &sources.get(file).text;
    let before: usize = text.split_inclusive('\n').take(first_line(text)?).map(str::len).sum();
    let start = before + text[before..].find(MARKER)?;
    Some(Span::new(file, start, start + MARKER.len()))
}
