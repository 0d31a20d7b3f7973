//! Guesses whether two stacks are variants of one, such as staging and production, of which a swarm
//! runs only one. This matters only if no deploy command says where they go.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use rustc_hash::FxHashMap;
use swarm_plan_core::image;
use swarm_plan_core::stack::field::{could_be_anything, known_items};
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::neighbors::{NeighborService, NeighborStack, SameSwarmEvidence};
use swarm_plan_core::value::namespace::Namespace;

use crate::repository::discovery::base::name_words::{
    EnvironmentKinds, environment, split_lowercase_words,
};
use crate::repository::discovery::neighbors::Home;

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

/// Words that mark a file as a variant of another file.
const VARIANTS: &[&str] =
    &["alternative", "backup", "base", "copy", "draft", "new", "old", "override", "wip"];

/// Gives equal texts the same number, which is faster to compare.
#[derive(Default)]
pub(super) struct Numbering(FxHashMap<String, usize>);

impl Numbering {
    fn of(&mut self, text: &str) -> usize {
        let next = self.0.len();
        self.0.get(text).copied().unwrap_or_else(|| *self.0.entry(text.to_owned()).or_insert(next))
    }
}

/// The features used to decide whether two stacks are variants of one stack. Texts are numbered.
pub(super) struct StackTraits {
    /// `None` if the stack has no name.
    name: Option<usize>,
    files: Vec<usize>,
    /// The script that deploys it.
    by: Option<usize>,
    /// The directory of its first file.
    folder: Option<usize>,
    /// Whether neither a script nor the user says that it is deployed.
    is_guessed: bool,
    /// The environments that its name and path mention.
    environments: EnvironmentKinds,
    /// The words of its path.
    words: usize,
    /// The words of its path that name neither an environment nor a variant.
    own_words: usize,
    /// The names of its services, sorted, each with the repository of its image.
    services: Vec<(usize, usize)>,
    /// Those of them whose name is a word of its path, as `traefik` is in `traefik-host.yml`.
    namesakes: Vec<(usize, usize)>,
    /// The name and the labels of the service that its file is named after. Drafts can try other images for that.
    main_labels: Option<usize>,
    /// The names of the services whose image is only a variable, which can stand for any repository.
    with_unknown_image: Vec<usize>,
    /// The published ports and the labels of each service, each with the name of that service.
    claims: Vec<usize>,
    /// The names that its services get in the swarm.
    full_names: BTreeSet<usize>,
    /// The known ports that it publishes on all nodes, each with its protocol.
    ports: BTreeSet<(u32, &'static str)>,
}

/// Describes the ports and the labels of a service, with which a copy of it would conflict.
fn claims(NeighborService { service, .. }: &NeighborService) -> impl Iterator<Item = String> {
    let ports: Vec<_> =
        service.ports.iter().flat_map(|it| &it.published).map(|it| it.value).collect();
    let labels = service.deploy.iter().flat_map(|it| &it.labels);
    let labels: Vec<_> = labels.flat_map(|it| [it.name.as_str(), it.value.as_str()]).collect();
    let name = &service.name.value;
    let of_ports = (!ports.is_empty()).then(|| format!("{name} {ports:?}"));
    let of_labels = (!labels.is_empty()).then(|| format!("{name} {}", labels.join(" ")));
    of_ports.into_iter().chain(of_labels)
}

/// Describes the labels of the service that a `file` is named after, such as `site` in `site-simple.yml`, if it has any.
fn main_labels(stack: &NeighborStack, file: &Path) -> Option<String> {
    let in_name = split_lowercase_words(&file.file_name()?.to_string_lossy());
    let service =
        stack.services.iter().map(|it| &it.service).find(|it| in_name.contains(&it.name.value))?;
    let labels = service.deploy.iter().flat_map(|it| &it.labels);
    let labels: Vec<_> = labels.flat_map(|it| [it.name.as_str(), it.value.as_str()]).collect();
    let folder = file.parent()?.display();
    (!labels.is_empty()).then(|| format!("{folder} {} {}", service.name.value, labels.join(" ")))
}

/// Returns the known ports that a stack publishes on all nodes, each with its protocol.
pub(crate) fn ingress_ports(stack: &NeighborStack) -> BTreeSet<(u32, &'static str)> {
    let ports = stack.services.iter().flat_map(|it| &it.service.ports);
    let ports = ports.filter(|it| text(it.mode.as_ref()) != "host");
    let numbers =
        ports.filter_map(|it| Some((known_items(&it.published).next()?.value, it.transport())));
    numbers.filter(|(port, _)| *port > 0).collect()
}

impl StackTraits {
    /// Collects the traits that show whether two stacks are variants of one, such as `shop/prod.yml` and
    /// `shop/staging.yml`.
    ///
    /// `home` has the stack's name, files and deploy script. `folder` is the directory that all compared stacks share,
    /// whose words would tell nothing. `numbers` replaces each text by a number, which is quicker to compare.
    /// For an edited stack in the base of a comparison, `later_images` has the new side's image for each service, so
    /// that a changed image does not change the guess.
    pub(super) fn of(
        home: &Home,
        stack: &NeighborStack,
        later_images: &BTreeMap<String, String>,
        folder: &Path,
        numbers: &mut Numbering,
    ) -> Self {
        let file = home.files.first().map_or(Path::new(""), PathBuf::as_path);
        let mut words =
            split_lowercase_words(&file.strip_prefix(folder).unwrap_or(file).to_string_lossy());
        let environments = EnvironmentKinds::named_in(words.iter().chain([&home.name]));
        let all_words = numbers.of(&words.join(" "));
        // Without these words, `shop/prod.yml` and `shop/staging.yml` have the same `own_words`.
        words.retain(|it| environment(it).is_none() && !VARIANTS.contains(&it.as_str()));

        let services = stack.services.iter().map(|NeighborService { service, .. }| {
            let later = later_images.get(&service.name.value).map(String::as_str);
            let repository =
                image::image_repository_name(later.unwrap_or(text(service.image.as_ref())));
            (numbers.of(&service.name), numbers.of(repository))
        });
        let services: Vec<_> = services.collect::<BTreeSet<_>>().into_iter().collect();
        let in_path: Vec<usize> = words.iter().map(|it| numbers.of(it)).collect();
        // The services that the path names, such as `traefik` in `traefik/stack.yml`.
        let namesakes =
            services.iter().copied().filter(|(name, _)| in_path.contains(name)).collect();

        Self {
            name: (!home.name.is_empty()).then(|| numbers.of(&home.name)),
            files: home.files.iter().map(|it| numbers.of(&it.to_string_lossy())).collect(),
            by: home.by.as_ref().map(|it| numbers.of(&it.to_string_lossy())),
            folder: home
                .files
                .first()
                .and_then(|it| Some(numbers.of(&it.parent()?.to_string_lossy()))),
            is_guessed: home.by.is_none() && !home.is_named,
            environments,
            words: all_words,
            own_words: numbers.of(&words.join(" ")),
            services,
            namesakes,
            main_labels: main_labels(stack, file).map(|it| numbers.of(&it)),
            ports: ingress_ports(stack),
            with_unknown_image: stack
                .services
                .iter()
                .filter(|it| it.service.image.as_ref().is_some_and(could_be_anything))
                .map(|it| numbers.of(&it.service.name))
                .collect(),
            claims: stack.services.iter().flat_map(claims).map(|it| numbers.of(&it)).collect(),
            full_names: stack
                .services
                .iter()
                .map(|it| numbers.of(&Namespace(&stack.name).qualify(&it.service.name.value)))
                .collect(),
        }
    }

    /// Guesses whether the two are the same stack for different environments, or alternatives of which only one is
    /// deployed. Such variants probably never conflict. `tie` is the evidence that they share a swarm.
    pub(super) fn is_variant_of(&self, other: &Self, tie: SameSwarmEvidence) -> bool {
        // A swarm has one stack of each name. A common file, or names such as `shop-prod` and `shop-staging`, suggest
        // one stack for two environments.
        let has_same_name = self.name.is_some() && self.name == other.name;
        let shares_file = || self.files.iter().any(|it| other.files.contains(it));
        if has_same_name || shares_file() || self.environments.differs_from(other.environments) {
            return true;
        }

        // One has a copy of each service of the other, as a file does that is put together from several.
        if self.is_part_of(other) || other.is_part_of(self) {
            return true;
        }
        // The paths differ only in words for an environment or a variant, as `traefik.yml` and `traefik-old.yml` do.
        if self.words != other.words && self.own_words == other.own_words {
            return true;
        }

        // What remains is similar content, but `blog` and `shop` can each be one `web` service with nginx. That is too
        // little to overrule a common inventory (`Nodes`), unless this one is only a guess in the other's directory.
        let similarity_counts = tie != SameSwarmEvidence::Nodes
            || self.services.len().min(other.services.len()) > 1
            || (self.folder == other.folder && self.is_guessed);
        // Both are named after the same service, as `traefik.yml` and `traefik-host.yml` are.
        let shares_namesake = || self.namesakes.iter().any(|it| other.namesakes.contains(it));
        similarity_counts && (self.is_draft_of(other) || self.is_like(other) || shares_namesake())
    }

    /// Returns whether nothing deploys either stack and they have the same services, as a draft and its original do.
    fn is_draft_of(&self, other: &Self) -> bool {
        let are_guessed = self.is_guessed && other.is_guessed;
        let has_same_labels =
            || self.main_labels.is_some() && self.main_labels == other.main_labels;
        are_guessed
            && !self.services.is_empty()
            && (self.services == other.services || has_same_labels())
    }

    /// Returns whether the other stack has a copy of each service, as a file has that is put together from others.
    fn is_part_of(&self, other: &Self) -> bool {
        let has_copy = |service: &(usize, usize)| {
            let (name, _) = service;
            other.services.binary_search(service).is_ok()
                || (self.with_unknown_image.contains(name)
                    && other.services.iter().any(|(other_name, _)| other_name == name))
        };
        let are_both_deployed = self.by.is_some() && other.by.is_some();
        let is_smaller = self.services.len() < other.services.len();
        let shares_claim = || self.claims.iter().any(|it| other.claims.contains(it));
        !are_both_deployed && is_smaller && self.services.iter().all(has_copy) && shares_claim()
    }

    /// Returns whether two variants are for different environments: their names say so, or they share a file.
    pub(super) fn is_other_environment(&self, other: &Self) -> bool {
        self.environments != other.environments
            || self.files.iter().any(|it| other.files.contains(it))
    }

    /// Returns whether both publish the same port on all nodes.
    pub(super) fn shares_port(&self, other: &Self) -> bool {
        !self.ports.is_disjoint(&other.ports)
    }

    /// Returns whether a deploy of one stack would replace a service of the other.
    pub(super) fn replaces(&self, other: &Self) -> bool {
        !self.full_names.is_disjoint(&other.full_names)
    }

    /// Returns whether one script deploys both stacks under different names to the same
    /// environment.
    pub(super) fn is_copy_of(&self, other: &Self) -> bool {
        self.by.is_some()
            && self.by == other.by
            && self.name != other.name
            && self.environments == other.environments
    }

    /// Returns whether the two run the same programs, and so are probably the same stack.
    ///
    /// Every service of the smaller stack must match by name and image, and they must be most of the larger stack.
    fn is_like(&self, other: &Self) -> bool {
        let own = &self.services;
        let others = &other.services;
        let same = own.iter().filter(|it| others.binary_search(it).is_ok()).count();
        same == own.len().min(others.len()) && 2 * same > own.len().max(others.len())
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;
    use std::path::{Path, PathBuf};

    use swarm_plan_core::stack::neighbors::{NeighborStack, SameSwarmEvidence};

    use super::{Home, Numbering, StackTraits};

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
            let first = home(one.0, one.1);
            let second = home(other.0, other.1);
            let stack = NeighborStack::default();
            let folder = Path::new("/srv/live");
            let mut numbers = Numbering::default();
            let mut traits =
                |it| StackTraits::of(it, &stack, &BTreeMap::new(), folder, &mut numbers);
            let found = traits(&first).is_variant_of(&traits(&second), SameSwarmEvidence::Nodes);
            assert_eq!(found, expected, "{one:?} {other:?}");
        }
    }
}
