//! Chooses what a label adds to the name of a stack: its environment, its file, or else its deploy command.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;

use crate::repository::discovery::base::deploy_facts::{DeployFacts, Qualifier};
use crate::repository::discovery::base::name_words::{environment, spelled_out, telling_words};
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::route::DeployRoute;
use crate::repository::discovery::base::stack_definition::{Origin, StackDefinition};
use crate::repository::discovery::label::run_words;

/// Gives each of several deploys of one stack name a different qualifier for reports, such as the `staging` in
/// `shop (staging)`. `namesakes` are their indexes in `stacks` and `facts`.
pub(super) fn add_to(namesakes: &[usize], stacks: &[StackDefinition], facts: &mut [DeployFacts]) {
    let candidates: Vec<_> =
        namesakes.iter().map(|it| candidates(&stacks[*it], &facts[*it])).collect();
    // `prod` and `production` count as one text, since they would not tell two deploys apart.
    let mut deploys_per_text: FxHashMap<&str, usize> = FxHashMap::default();
    for texts in &candidates {
        let distinct: BTreeSet<_> = texts.iter().map(|it| spelled_out(&it.text)).collect();
        for text in distinct {
            *deploys_per_text.entry(text).or_default() += 1;
        }
    }

    let mut repetitions: FxHashMap<String, usize> = FxHashMap::default();
    for (index, texts) in namesakes.iter().zip(&candidates) {
        let unique = texts.iter().find(|it| deploys_per_text[spelled_out(&it.text)] == 1).cloned();
        facts[*index].qualifier = unique.or_else(|| {
            // No text is unique if one command deploys the same files several times, with values that we don't know.
            // Such deploys get numbers, as in `run 2 of deploy.sh:12`.
            let stack = &stacks[*index];
            let place = match &stack.from {
                Origin::Deployed { path, line } | Origin::Settings { path, line } => {
                    format!("{path}:{line}")
                }
                Origin::Look => stack.files.last()?.clone(),
            };
            let count = repetitions.entry(place.clone()).or_default();
            *count += 1;
            let names_command = stack.from != Origin::Look;
            Some(Qualifier { text: format!("run {count} of {place}"), names_command })
        });
    }
}

/// Returns the texts that could tell a deploy from others of its name, as in `shop (staging)`, the most helpful first.
///
/// The caller takes the first that no other deploy of this name has. They range from an environment such as `staging`,
/// through file names, to `deployed by deploy.sh:12`.
fn candidates(stack: &StackDefinition, facts: &DeployFacts) -> Vec<Qualifier> {
    let file_words = telling_words(&stack.files);
    // Five lists of names: from the env files, the destination, the inventory, the script, and the arguments.
    let name_lists = distinguishing_names(stack, facts);

    let mut descriptions =
        Vec::from_iter(environment_name([&file_words].into_iter().chain(&name_lists)));
    // The last file tells `base.yml` alone from `base.yml` with `prod.yml`.
    descriptions.extend(stack.files.last().into_iter().flat_map(|it| path_endings(it)));

    // Deploys of the same files can still differ in their env files, destination, inventory, script or arguments.
    let names = name_lists.iter().flatten();
    descriptions.extend(names.clone().cloned());
    if let Some(last) = stack.files.last() {
        descriptions.extend(names.map(|it| format!("{it}, {}", path::name(last))));
    }
    descriptions.extend((stack.files.len() > 1).then(|| stack.files.join(" + ")));
    descriptions.extend(stack.env_files.last().cloned());
    // `./proxy.yml` tells a file at the root from `annex/proxy.yml`, which can be called `proxy.yml` too.
    descriptions.extend(stack.files.last().map(|it| format!("./{it}")));

    // A text that only the script's name supplies, such as the `release` of `release.sh`, identifies a command. It is
    // marked so that it is not taken for the name of an environment.
    let [.., script_words, _] = &name_lists;
    let only_names_script = |text: &String| {
        script_words.contains(text)
            && environment(text).is_none()
            && name_lists.iter().filter(|it| it.contains(text)).count() == 1
    };
    let mut descriptions: Vec<_> = descriptions
        .into_iter()
        .map(|text| Qualifier { names_command: only_names_script(&text), text })
        .collect();
    if let Origin::Deployed { path, line } | Origin::Settings { path, line } = &stack.from {
        descriptions.extend(
            path_endings(path).chain([format!("./{path}")]).map(|it| Qualifier {
                text: format!("deployed by {it}:{line}"),
                names_command: true,
            }),
        );
    }
    descriptions
}

/// Returns the names by which deploys of the same files differ, by their origin: env files, destination, inventory,
/// script, and arguments.
fn distinguishing_names(stack: &StackDefinition, facts: &DeployFacts) -> [Vec<String>; 5] {
    [
        telling_words(facts.sourced.iter().chain(&stack.env_files)),
        facts.routes.iter().find_map(DeployRoute::destination).into_iter().collect(),
        telling_words(facts.entry.iter().flat_map(|it| &it.deploy.nodes)),
        run_words(stack, facts),
        facts.routes.first().map_or_default(DeployRoute::choices),
    ]
}

/// Returns the first environment, such as `staging`, in the first list of words that has one.
fn environment_name<'a>(lists: impl Iterator<Item = &'a Vec<String>>) -> Option<String> {
    lists.flatten().find(|it| environment(it).is_some()).cloned()
}

/// Returns the name of a file, and then its path with more and more directories.
fn path_endings(path: &str) -> impl Iterator<Item = String> {
    let starts = path.rmatch_indices('/').map(|(at, _)| at + 1).chain([0]);
    starts.map(|at| path[at..].to_owned())
}
