//! Determines which stacks run in the same swarm, so that rules can compare them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use crate::image;
use crate::project::deployment::Origin;
use crate::project::kind::{Kind, kind};
use crate::stack::model::text;
use crate::stack::neighbors::{Neighbor, NeighborStack, Neighbors, Tie};

/// The facts that determine which swarm a stack runs in.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Home {
    /// The stack name, or an empty string if it has none.
    pub name: String,
    /// The absolute paths of the stack files.
    pub files: Vec<PathBuf>,
    /// The path of the inventory. An empty path means the running swarm.
    pub nodes: Option<PathBuf>,
    /// The absolute path of the script or configuration that deploys the stack.
    pub by: Option<PathBuf>,
    /// Whether the user named this stack together with others.
    pub is_named: bool,
}

/// Returns the path of the script or configuration that deploys a stack. Documents do not count,
/// because their commands are only examples.
pub fn deployed_by(origin: &Origin) -> Option<&str> {
    match origin {
        Origin::Deployed { path, .. } if kind(path) == Some(Kind::Document) => None,
        Origin::Deployed { path, .. } | Origin::Settings { path, .. } => Some(path),
        Origin::Look => None,
    }
}

/// The key by which stacks are grouped into swarms.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Swarm<'a> {
    Nodes(&'a Path),
    Named,
    DeployedBy(&'a Path),
}

/// The maximum number of stacks in a swarm. Larger groups are not compared.
const MAX_STACKS: usize = 200;

/// Returns the neighbors of each stack. `load` must return the stacks at the given indexes of
/// `homes`, in the same order.
pub fn neighbors(
    homes: &[Home],
    load: impl Fn(&[usize]) -> Vec<NeighborStack>,
) -> Vec<Arc<Neighbors>> {
    let related = related_stacks(homes, load).into_iter();
    related.map(|all| Arc::new(Neighbors(all.into_iter().map(|it| it.1).collect()))).collect()
}

/// Like [`neighbors`], but also returns the index of each neighbor in `homes`.
pub(crate) fn related_stacks(
    homes: &[Home],
    mut load: impl FnMut(&[usize]) -> Vec<NeighborStack>,
) -> Vec<Vec<(usize, Neighbor)>> {
    let mut swarms: BTreeMap<Swarm, Vec<usize>> = BTreeMap::new();
    for (at, home) in homes.iter().enumerate() {
        if let Some(swarm) = home.swarm() {
            swarms.entry(swarm).or_default().push(at);
        }
    }
    let mut found = vec![Vec::new(); homes.len()];
    for places in swarms.into_values().filter(|it| (2..=MAX_STACKS).contains(&it.len())) {
        let stacks: Vec<_> = load(&places).into_iter().map(Arc::new).collect();
        let common = common_folder(places.iter().flat_map(|at| &homes[*at].files));
        let traits: Vec<StackTraits> = places
            .iter()
            .zip(&stacks)
            .map(|(at, stack)| StackTraits::of(&homes[*at], stack, &common))
            .collect();
        for (own, at) in traits.iter().zip(&places) {
            let others = traits.iter().zip(&stacks).zip(&places);
            let neighbors = others.filter_map(|((other, stack), index)| {
                let tie = own.home.tie(other.home);
                let stack = if std::ptr::eq(own, other) {
                    return None;
                } else if !own.is_variant_of(other, tie) {
                    Arc::clone(stack)
                } else if own.is_copy_of(other) {
                    // Copies differ in their variables, so only the names of their services are
                    // certain.
                    Arc::new(stack.names_only())
                } else {
                    return None;
                };
                Some((*index, Neighbor { stack, tie }))
            });
            found[*at] = neighbors.collect();
        }
    }
    found
}

/// Returns the deepest directory that contains all of the files.
fn common_folder<'a>(files: impl Iterator<Item = &'a PathBuf>) -> PathBuf {
    let folders = files.filter_map(|it| it.parent());
    let common = folders.map(Path::to_owned).reduce(|mut common, folder| {
        while !folder.starts_with(&common) {
            common.pop();
        }
        common
    });
    common.unwrap_or_default()
}

impl Home {
    fn swarm(&self) -> Option<Swarm<'_>> {
        match (&self.nodes, &self.by) {
            (Some(nodes), _) => Some(Swarm::Nodes(nodes)),
            _ if self.is_named => Some(Swarm::Named),
            (None, by) => by.as_deref().map(Swarm::DeployedBy),
        }
    }

    /// Returns the evidence that `other`, a stack of the same group, runs in the same swarm.
    fn tie(&self, other: &Self) -> Tie {
        match (&self.nodes, &self.by) {
            (Some(_), _) => Tie::Nodes,
            (None, Some(by)) if other.by.as_ref() == Some(by) => Tie::Deployed,
            _ => Tie::Named,
        }
    }
}

/// The names of environments, grouped with their synonyms.
const ENVIRONMENTS: &[&[&str]] = &[
    &["prod", "production", "prd", "live"],
    &["staging", "stage", "stg", "preprod", "preview"],
    &["dev", "development", "develop", "local"],
    &["test", "testing", "tests", "qa", "uat", "ci"],
    &["demo", "example", "sample"],
];

/// Words that mark a file as a variant of another file.
const VARIANTS: &[&str] = &["alternative", "backup", "base", "copy", "new", "old", "override"];

/// The features used to decide whether two stacks are variants of one stack.
struct StackTraits<'a> {
    home: &'a Home,
    /// The environments that its name and path mention, as indexes into [`ENVIRONMENTS`].
    environments: BTreeSet<usize>,
    /// The words of its path.
    words: Vec<String>,
    /// The words of its path that name neither an environment nor a variant.
    own_words: Vec<String>,
    /// The names of its services, each with the repository of its image.
    services: BTreeSet<(&'a str, &'a str)>,
}

impl<'a> StackTraits<'a> {
    fn of(home: &'a Home, stack: &'a NeighborStack, folder: &Path) -> Self {
        let file = home.files.first().map_or(Path::new(""), PathBuf::as_path);
        let words = words(file.strip_prefix(folder).unwrap_or(file));
        let named = self::words(Path::new(&home.name));
        let environments = words.iter().chain(&named).filter_map(|it| environment(it)).collect();
        let is_distinctive =
            |it: &&String| environment(it).is_none() && !VARIANTS.contains(&it.as_str());
        let own_words = words.iter().filter(is_distinctive).cloned().collect();
        let services = stack.services.iter().map(|it| &it.service);
        let services = services
            .map(|it| (it.name.value.as_str(), image::repository(text(it.image.as_ref()))))
            .collect();
        Self { home, environments, words, own_words, services }
    }

    /// Returns whether the two are the same stack for different environments, or alternatives of
    /// which only one is deployed.
    fn is_variant_of(&self, other: &Self, tie: Tie) -> bool {
        let (home, others) = (self.home, other.home);
        let has_name = !home.name.is_empty() && home.name == others.name;
        let is_same_path = self.words != other.words && self.own_words == other.own_words;
        has_name
            || home.files.iter().any(|it| others.files.contains(it))
            || self.is_apart_from(other)
            || is_same_path
            || self.is_like(other, tie)
    }

    /// Returns whether the stacks are for different environments.
    fn is_apart_from(&self, other: &Self) -> bool {
        !self.environments.is_empty()
            && !other.environments.is_empty()
            && self.environments.is_disjoint(&other.environments)
    }

    /// Returns whether one script deploys both stacks under different names to the same
    /// environment.
    fn is_copy_of(&self, other: &Self) -> bool {
        let (home, others) = (self.home, other.home);
        home.by.is_some()
            && home.by == others.by
            && home.name != others.name
            && self.environments == other.environments
    }

    /// Returns whether the services are similar enough that the two are probably the same stack.
    ///
    /// With a shared inventory, every service of the smaller stack must match by name and image.
    /// Otherwise, more than half of them must match by name.
    fn is_like(&self, other: &Self, tie: Tie) -> bool {
        let fewest = self.services.len().min(other.services.len());
        if tie == Tie::Nodes {
            return fewest > 1 && self.services.intersection(&other.services).count() == fewest;
        }
        let has_name =
            |name: &str| other.services.range((name, "")..).next().is_some_and(|it| it.0 == name);
        2 * self.services.iter().filter(|it| has_name(it.0)).count() > fewest
    }
}

/// Returns the words of a path, in lowercase.
fn words(path: &Path) -> Vec<String> {
    let path = path.to_string_lossy().to_lowercase();
    let words = path.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty());
    words.map(str::to_owned).collect()
}

/// Returns the index in [`ENVIRONMENTS`] of the environment that a word names.
fn environment(word: &str) -> Option<usize> {
    ENVIRONMENTS.iter().position(|it| it.contains(&word))
}

#[cfg(test)]
mod tests {
    use std::path::{Path, PathBuf};

    use super::{Home, StackTraits};
    use crate::stack::neighbors::{NeighborStack, Tie};

    fn home(name: &str, file: &str) -> Home {
        let files = vec![PathBuf::from(format!("/srv/live/{file}"))];
        Home { name: name.to_owned(), files, ..Home::default() }
    }

    #[test]
    fn recognizes_variants_of_one_stack() {
        for (one, other, expected) in [
            (("a", "a.yml"), ("b", "b.yml"), false),
            (("a", "a/stack.yml"), ("b", "b/stack.yml"), false),
            (("", "a.yml"), ("", "b.yml"), false),
            (("shop", "shop.yml"), ("live", "stack.yml"), false),
            (("shop", "prod/shop.yml"), ("blog", "prod/blog.yml"), false),
            (("shop", "shop.prod.yml"), ("blog", "blog.yml"), false),
            (("shop", "a.yml"), ("shop", "b.yml"), true),
            (("a", "stack.yml"), ("b", "stack.yml"), true),
            (("a", "stack.yml"), ("b", "stack.override.yml"), true),
            (("a", "traefik.yml"), ("b", "traefik-old.yml"), true),
            (("shop-prod", "a.yml"), ("shop-staging", "b.yml"), true),
            (("a", "production/web.yml"), ("b", "test/proxy.yml"), true),
        ] {
            let (first, second) = (home(one.0, one.1), home(other.0, other.1));
            let (stack, folder) = (NeighborStack::default(), Path::new("/srv/live"));
            let traits = |it| StackTraits::of(it, &stack, folder);
            let found = traits(&first).is_variant_of(&traits(&second), Tie::Nodes);
            assert_eq!(found, expected, "{one:?} {other:?}");
        }
    }
}
