//! Guesses whether two stacks are variants of one, such as staging and production, of which a swarm
//! runs only one. This matters only if no deploy command says where they go.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use crate::image;
use crate::project::neighbors::Home;
use crate::stack::model::text;
use crate::stack::neighbors::{NeighborStack, Tie};

/// Returns the deepest directory that contains all of the files.
pub(super) fn common_folder<'a>(files: impl Iterator<Item = &'a PathBuf>) -> PathBuf {
    let folders = files.filter_map(|it| it.parent());
    let common = folders.map(Path::to_owned).reduce(|mut common, folder| {
        while !folder.starts_with(&common) {
            common.pop();
        }
        common
    });
    common.unwrap_or_default()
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
pub(super) struct StackTraits<'a> {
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
    pub(super) fn of(home: &'a Home, stack: &'a NeighborStack, folder: &Path) -> Self {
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
    pub(super) fn is_variant_of(&self, other: &Self, tie: Tie) -> bool {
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
    pub(super) fn is_copy_of(&self, other: &Self) -> bool {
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
