//! Finds the stacks that share a file with a stack of another name, so that no help puts one stack's name there.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;

use crate::repository::discovery::base::deploy_facts::DeployFacts;
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::stack_definition::StackDefinition;

/// The env files, configs and secrets that each stack file names, as they are written.
pub(crate) type NamedFiles = FxHashMap<String, Vec<String>>;

/// Sets `is_reused` in the `facts` of each of the `stacks` that shares a file with a stack of another name, so that
/// advice can avoid putting one stack's name into that file.
///
/// Besides the stack files, this covers the env files, configs and secrets that are `named` in them.
pub(crate) fn record(named: &NamedFiles, stacks: &[StackDefinition], facts: &mut [DeployFacts]) {
    let inputs_of = |stack: &StackDefinition| -> Vec<String> {
        // Docker resolves the paths in all files of a stack against the directory of the first.
        let directory = stack.files.first().map_or("", |it| path::folder(it));
        let written = stack.files.iter().filter_map(|it| named.get(it)).flatten();
        written.map(|it| path::join(directory, it)).chain(stack.files.iter().cloned()).collect()
    };
    let inputs: Vec<_> = stacks.iter().map(inputs_of).collect();

    // For each file, this has the distinct names of the stacks that read it.
    let mut readers: FxHashMap<&String, BTreeSet<&Option<String>>> = FxHashMap::default();
    for (stack, files) in stacks.iter().zip(&inputs) {
        for file in files {
            readers.entry(file).or_default().insert(&stack.name);
        }
    }
    for (facts, files) in facts.iter_mut().zip(&inputs) {
        facts.unknown.is_reused = files.iter().any(|it| readers[it].len() > 1);
    }
}
