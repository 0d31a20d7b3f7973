//! Works out which key the author of an unknown key meant, in the same mapping or at another level.

use std::iter::successors;

use swarm_plan_core::stack::keys::{NEWEST, Record, Shape, Usage, shapes};
use swarm_plan_core::yaml::Node;

use crate::rules::framework::edit::{Patch, YamlCursor};
use crate::rules::near;
use crate::rules::refusals::expected::{path_of, record_at, resembles};

/// Keys of `docker run` and of other tools, and their names in a stack file.
const OTHER_NAMES: &[(&str, &str)] = &[
    ("cmd", "command"),
    ("cmd", "test"),
    ("command", "test"),
    ("destination", "target"),
    ("dst", "target"),
    ("env", "environment"),
    ("max_retries", "max_attempts"),
    ("mounts", "volumes"),
    ("ro", "read_only"),
    ("src", "source"),
];

/// A shorter word is too often similar to an unrelated key.
const SHORTEST_GUESS: usize = 5;

/// The most levels between a misspelled key and the key that it is taken for.
const MOST_LEVELS_IF_MISSPELLED: usize = 2;

/// Returns the valid key of this mapping that `key` is a misspelling of, or another name for.
pub(super) fn nearest(key: &str, record: &Record) -> Option<&'static str> {
    let here = || record.known(NEWEST).map(|it| it.name);
    let lower = key.to_ascii_lowercase().replace('-', "_");
    here()
        .find(|it| OTHER_NAMES.contains(&(lower.as_str(), *it)))
        .or_else(|| near(key, here()))
        .or_else(|| here().find(|it| *it == lower))
}

/// Like [`nearest`], and also accepts the start of a key, such as `restart` for `restart_policy`.
pub(super) fn similar(key: &str, record: &Record) -> Option<&'static str> {
    let is_completion = |name: &&str| key.len() >= SHORTEST_GUESS && name.starts_with(key);
    nearest(key, record).or_else(|| record.known(NEWEST).map(|it| it.name).find(is_completion))
}

/// A place at another level where an unknown key, or a key with a similar spelling, is valid.
pub(super) struct KeyHome<'a> {
    /// The mapping that contains both the unknown key and this place.
    base: YamlCursor<'a>,
    /// The keys that lead from `base` to the place.
    steps: Vec<&'static str>,
    /// The path from the top of the file.
    path: Vec<&'a str>,
    /// The number of levels that the key moves out and in.
    distance: usize,
    is_misspelled: bool,
}

impl<'a> KeyHome<'a> {
    /// Returns the places where the unknown key at `site` most likely belongs, such as `deploy.replicas` for a
    /// `replicas` directly under a service. There are several if they are equally likely.
    pub(super) fn likeliest(site: &YamlCursor<'a>) -> Vec<Self> {
        let Some(key) = site.key() else { return Vec::new() };

        // Search below each enclosing mapping, going outwards until a list or a section such as `services` is reached.
        let bases = successors(site.up(), YamlCursor::up).map_while(|base| {
            let path = path_of(&base);
            Some((record_at(&path)?, base, path))
        });
        let mut homes = Vec::new();
        for (levels_out, (record, base, path)) in bases.enumerate() {
            for (steps, is_misspelled) in matches_below(record, &path, &key.text) {
                // The last step is the key itself, which is no change of level.
                let distance = levels_out + steps.len() - 1;
                let path = [&path[..], &steps[..]].concat();
                homes.push(Self { base: base.clone(), steps, path, distance, is_misspelled });
            }
        }

        homes.retain(|it| it.is_plausible(site.node()));
        let best = homes.iter().map(Self::rank).min();
        homes.retain(|it| Some(it.rank()) == best);
        homes
    }

    /// Returns the path within the service or other object, such as `deploy.placement.constraints`.
    pub(super) fn dotted(&self) -> String {
        self.path.get(2..).unwrap_or(&self.path).join(".").replace(".*", "[]")
    }

    /// Whether the key is valid only with another spelling.
    pub(super) fn is_misspelled(&self) -> bool {
        self.is_misspelled
    }

    /// Whether the file already has a value at this place.
    pub(super) fn is_taken(&self) -> bool {
        self.existing_steps() == self.steps.len()
    }

    /// Whether `value` has to become an item of a list.
    pub(super) fn needs_list(&self, value: &Node) -> bool {
        let is_list = |it: &&Shape| matches!(it, Shape::List { .. });
        value.as_text().is_some()
            && !resembles(value, &self.path)
            && shapes(&self.path, NEWEST).iter().any(is_list)
    }

    /// Returns a patch that moves the entry at `site` to this place.
    pub(super) fn patch(&self, site: &YamlCursor) -> Option<Patch> {
        let fits = resembles(site.node(), &self.path);
        site.move_into(&self.base, &self.steps).filter(|_| fits)
    }

    fn is_plausible(&self, value: &Node) -> bool {
        let is_near = !self.is_misspelled || self.distance <= MOST_LEVELS_IF_MISSPELLED;
        is_near && (resembles(value, &self.path) || self.needs_list(value))
    }

    /// Orders places from likely to unlikely. A place is likelier if the file already has its parents.
    fn rank(&self) -> (bool, bool, usize, usize) {
        let missing = self.steps.len() - self.existing_steps();
        (self.is_misspelled, self.is_taken(), missing, self.distance)
    }

    fn existing_steps(&self) -> usize {
        let mut node = Some(self.base.node());
        let exists = |key: &&&str| {
            node = node.and_then(|it| it.get(key));
            node.is_some()
        };
        self.steps.iter().take_while(exists).count()
    }
}

/// Searches the schema below `record`, the mapping at `path`, for `key` or a similar key. For `replicas` in a service,
/// it finds `["deploy", "replicas"]`. Each result is a path from `record`, and whether the key is only similar.
fn matches_below(record: &Record, path: &[&str], key: &str) -> Vec<(Vec<&'static str>, bool)> {
    // Don't suggest a key that Swarm ignores or rejects. Also skip `credential_spec`: few stacks have one, and its keys
    // are common words such as `file`.
    let used = || {
        record.known(NEWEST).filter(|it| it.usage == Usage::Used && it.name != "credential_spec")
    };
    let mut found = Vec::new();

    if let Some(same) = used().find(|it| it.name == key) {
        found.push((vec![same.name], false));
    } else if key.len() >= SHORTEST_GUESS {
        found.extend(near(key, used().map(|it| it.name)).map(|it| (vec![it], true)));
    }

    for child in used() {
        let path = [path, &[child.name]].concat();
        let Some(inner) = record_at(&path) else { continue };
        for (mut steps, is_misspelled) in matches_below(inner, &path, key) {
            steps.insert(0, child.name);
            found.push((steps, is_misspelled));
        }
    }
    found
}
