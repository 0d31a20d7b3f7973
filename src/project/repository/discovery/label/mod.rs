//! The identity of each deploy, and the label that tells it from others of the same name.
//!
//! Start with `identify`. It chooses the keywords by which a command line selects a deploy. Then `qualifier`
//! chooses the `production` in `shop (production)`, and `swarm_choice` marks the deploys whose swarm is ambiguous.
//! `environment` collects the names and the destinations of one deploy.

mod environment;
mod qualifier;
mod swarm_choice;

pub use environment::{DeployEnvironment, Destination};

use std::collections::BTreeMap;
use std::path::Path;

use rustc_hash::FxHashMap;

use crate::repository::discovery::assembling::earlier_revision::name_of;
use crate::repository::discovery::base::deploy_facts::{DeployEvidence, DeployFacts, DeployId};
use crate::repository::discovery::base::name_words::{
    spelled_out, split_lowercase_words, telling_words,
};
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::route::DeployRoute;
use crate::repository::discovery::base::stack_definition::{Origin, StackDefinition};

/// A property in which deploys can differ. It returns the words or names that describe a deploy.
type Property = fn(&StackDefinition, &DeployFacts) -> Vec<String>;

/// The properties, in the order in which the keywords use them.
const PROPERTIES: [Property; 8] = [
    |stack, _| telling_words(&stack.files),
    |stack, facts| telling_words(facts.sourced.iter().chain(&stack.env_files)),
    |_, facts| facts.routes.iter().find_map(DeployRoute::destination).into_iter().collect(),
    |_, facts| telling_words(facts.entry.iter().flat_map(|it| &it.deploy.nodes)),
    run_words,
    |_, facts| facts.routes.first().map_or_default(DeployRoute::choices),
    |stack, _| stack.files.last().map(|it| path::name(it).to_owned()).into_iter().collect(),
    |stack, _| match &stack.from {
        Origin::Deployed { path, line } | Origin::Settings { path, line } => {
            vec![format!("{}:{line}", path::name(path))]
        }
        Origin::Look => Vec::new(),
    },
];

/// Returns the words of the script, target or job that deploys a stack. The place of a command in a document says
/// nothing about the deploy.
fn run_words(stack: &StackDefinition, facts: &DeployFacts) -> Vec<String> {
    if facts.evidence != DeployEvidence::Deployed {
        return Vec::new();
    }

    let route = facts.routes.first();
    let own: Vec<_> = stack.name.iter().flat_map(|it| split_lowercase_words(it)).collect();
    let mut found = telling_words(route.map(|it| &it.run));
    found.retain(|it| !own.contains(it));
    found
}

/// Gives each deploy an ID, and tells apart those that have the same stack name. They get keywords by which a user
/// selects one, and a qualifier for reports, such as the `production` in `shop (production)`.
///
/// `stacks` and `facts` have the same indexes.
pub(super) fn identify(root: &Path, stacks: &[StackDefinition], facts: &mut [DeployFacts]) {
    let mut counts: FxHashMap<&[String], usize> = FxHashMap::default();
    let mut by_name: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (index, stack) in stacks.iter().enumerate() {
        // The same files can be deployed several times, so the ID also has a number.
        let count = counts.entry(&stack.files).or_default();
        facts[index].id = DeployId { files: stack.files.clone(), number: *count };
        *count += 1;
        by_name.entry(name_of(root, stack)).or_default().push(index);
    }

    for namesakes in by_name.values().filter(|it| it.len() > 1) {
        add_keywords(namesakes, stacks, facts);
        qualifier::add_to(namesakes, stacks, facts);
    }
    // If a deploy could be for any of several swarms, the commands that reports suggest get a placeholder for it.
    swarm_choice::mark_ambiguous(stacks, facts);
}

/// Gives each of several deploys of one stack name different keywords, such as `prod` and `staging`. `namesakes` are
/// their indexes. Users select a deploy by its keywords on the command line and in scripts, so the choice must be
/// stable.
fn add_keywords(namesakes: &[usize], stacks: &[StackDefinition], facts: &mut [DeployFacts]) {
    let mut parts = BTreeMap::new();
    let describe = |property: Property, index: usize| property(&stacks[index], &facts[index]);
    // At first, each deploy must be told from all the others.
    tell_apart(namesakes, namesakes, &PROPERTIES, &describe, &mut parts);

    // Deploys that differ in no property get numbers.
    let mut seen: FxHashMap<String, usize> = FxHashMap::default();
    for index in namesakes {
        let mut parts = parts.remove(index).unwrap_or_default();
        let count = seen.entry(parts.join(", ")).or_default();
        *count += 1;
        if *count > 1 || parts.is_empty() {
            parts.push(count.to_string());
        }
        facts[*index].keywords = Some(parts.join(", "));
    }
}

/// Chooses the `keywords` by which a user selects one of several deploys of the same name. Each of the `ambiguous`
/// deploys gets the words that set it apart from its `rivals`, which include it. Deploys are given by their indexes,
/// and `describe` returns the words of one property of a deploy.
///
/// Each level of recursion tries one of the `properties`. For example, two deploys of `stack.yml` get no word for their
/// files, but `prod` and `staging` for their env files. Each is then alone in its group, which ends the recursion.
fn tell_apart(
    ambiguous: &[usize],
    rivals: &[usize],
    properties: &[Property],
    describe: &dyn Fn(Property, usize) -> Vec<String>,
    keywords: &mut BTreeMap<usize, Vec<String>>,
) {
    let Some((property, later_properties)) = properties.split_first() else { return };
    if rivals.len() <= 1 {
        return;
    }

    let mut rivals_per_word: FxHashMap<String, usize> = FxHashMap::default();
    for word in rivals.iter().flat_map(|index| describe(*property, *index)) {
        *rivals_per_word.entry(word).or_default() += 1;
    }

    // A word that all rivals have sets none of them apart.
    let mut groups: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for &deploy in ambiguous {
        let mut words = describe(*property, deploy);
        words.retain(|word| rivals_per_word.get(word).is_some_and(|count| *count < rivals.len()));
        groups.entry(words.join(" ")).or_default().push(deploy);
    }

    // The remaining properties must tell a deploy from those with the same words, or from all rivals if it has none.
    for (text, group) in groups {
        if text.is_empty() {
            tell_apart(&group, rivals, later_properties, describe, keywords);
            continue;
        }
        for index in &group {
            keywords.entry(*index).or_default().push(text.clone());
        }
        tell_apart(&group, &group, later_properties, describe, keywords);
    }
}

/// Returns the label of a deploy, such as `shop (production)`.
pub fn label(name: &str, qualifier: Option<&str>) -> String {
    qualifier.map_or_else(|| name.to_owned(), |it| format!("{name} ({it})"))
}

/// Returns whether the words of `text` follow each other in a label, in any spelling.
pub fn is_in_label(text: &str, label: &str) -> bool {
    let wanted = split_lowercase_words(text);
    let all = split_lowercase_words(label);
    let is_same = |(one, other): (&String, &String)| spelled_out(one) == spelled_out(other);
    !wanted.is_empty() && all.windows(wanted.len()).any(|it| it.iter().zip(&wanted).all(is_same))
}
