//! Infers a name for a stack that neither a deploy command nor the settings name.

use std::path::Path;

use rustc_hash::FxHashMap;

use crate::repository::discovery::base::name_words::{GENERIC, split_lowercase_words};
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::stack_definition::StackDefinition;
use crate::repository::disk::stack_name;

/// Returns the default name of a stack whose first file is in `directory`.
///
/// This is usually the name of the directory. A directory such as `stacks` or `swarm-stacks` holds
/// one stack per file, so `stacks/monitoring.yml` is named `monitoring`.
pub(crate) fn default_stack_name(directory: &Path, first_file: Option<&Path>) -> String {
    let directory_name = stack_name(directory);
    let is_collection =
        split_lowercase_words(&directory_name).last().is_some_and(|it| it == "stacks");
    let file = first_file.filter(|it| is_collection && it.extension().is_some());
    file.and_then(|it| name_after_file(it.file_name()?.to_str()?)).unwrap_or(directory_name)
}

/// Names unnamed stacks after their files if several share a directory. They would otherwise all
/// get the directory's name.
pub(crate) fn name_siblings(stacks: &mut [StackDefinition]) {
    let folder =
        |stack: &StackDefinition| stack.files.first().map_or("", |it| path::folder(it)).to_owned();
    let mut counts: FxHashMap<String, usize> = FxHashMap::default();
    for stack in stacks.iter().filter(|it| it.name.is_none()) {
        *counts.entry(folder(stack)).or_default() += 1;
    }

    for stack in stacks.iter_mut().filter(|it| it.name.is_none()) {
        if counts.get(&folder(stack)).is_some_and(|count| *count > 1) {
            stack.name = stack.files.last().and_then(|it| name_after_file(it));
        }
    }
}

/// Returns a stack name from the name of a file, or `None` if that has only generic words.
fn name_after_file(file: &str) -> Option<String> {
    let name = path::name(file);
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    let words: Vec<_> = stem.split(['.', '-']).filter(|it| !GENERIC.contains(it)).collect();
    (!words.is_empty()).then(|| stack_name(Path::new(&words.join("-"))))
}
