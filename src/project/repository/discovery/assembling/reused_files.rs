//! Finds the stacks that share a file with a stack of another name, so that no help puts one stack's name there.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;

use crate::repository::discovery::base::deploy_facts::DeployFacts;
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::stack_definition::StackDefinition;

/// The env files, configs and secrets that each stack file names, as they are written.
pub(crate) type NamedFiles = FxHashMap<String, Vec<String>>;

/// Sets `is_reused` in the `facts` of each of the `stacks`.
pub(crate) fn record(named: &NamedFiles, stacks: &[StackDefinition], facts: &mut [DeployFacts]) {
    let inputs_of = |stack: &StackDefinition| -> Vec<String> {
        let directory = stack.files.first().map_or("", |it| path::folder(it));
        let written = stack.files.iter().filter_map(|it| named.get(it)).flatten();
        written.map(|it| path::join(directory, it)).chain(stack.files.iter().cloned()).collect()
    };
    let inputs: Vec<_> = stacks.iter().map(inputs_of).collect();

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
