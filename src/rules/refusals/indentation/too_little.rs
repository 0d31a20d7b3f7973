//! Keys that Docker refuses because they are next to the key that they belong under.

use swarm_plan_core::stack::keys::{NEWEST, Shape, shapes};
use swarm_plan_core::stack::{Fact, Problem};
use swarm_plan_core::yaml::Entry;

use crate::models::words::{code, listed};
use crate::rules::framework::edit::{Patch, Site};
use crate::rules::framework::rule::Findings;
use crate::rules::refusals::expected::{Keys, path_of};
use crate::rules::refusals::indentation::{MOST_KEYS, add_remedy, is_wrong_key_or_type};
use crate::rules::refusals::{is_compose_key, meant_key};

/// Entries that lack one level of indentation.
pub(in crate::rules::refusals) struct UnindentedEntries<'a> {
    parent: &'a Entry,
    /// The entries that follow `parent`, and belong under it. There is at least one.
    entries: &'a [Entry],
    patch: Patch,
}

impl<'a> UnindentedEntries<'a> {
    /// Returns the entries whose indentation causes a problem, if that is its cause.
    pub(in crate::rules::refusals) fn causing(
        problem: &Problem,
        found: &Findings<'a>,
    ) -> Option<Self> {
        if !is_wrong_key_or_type(problem) && !matches!(problem.fact, Fact::ImageMissing) {
            return None;
        }
        let site = found.site(problem.span)?;
        let refused_key = site.key()?.span;
        let container = site.up()?;
        let siblings = &container.node().as_map()?.entries;
        let mapping = Mapping::at(&container)?;

        // The parent is the nearest earlier key that belongs here.
        let refused_index = siblings.iter().position(|it| it.key.span == refused_key)?;
        let mut candidates = (0..=refused_index).rev().take(MOST_KEYS + 1);
        let parent_index = candidates.find(|&index| !mapping.is_foreign(&siblings[index]))?;

        // Its children are the keys after it that do not belong here, but under it.
        let (parent, following) = siblings[parent_index..].split_first()?;
        let count = following
            .iter()
            .take(MOST_KEYS)
            .take_while(|it| mapping.is_foreign(it) && mapping.fits_under(parent, it))
            .count();
        let entries = &following[..count];

        // The problem of the first entry stands for the others, so it must exist whatever a template makes of it.
        let first = entries.first()?;
        let is_refused =
            found.text(first.key.span).contains(&first.key.text) && mapping.refuses(first);
        let covers_problem = refused_index <= parent_index + count;
        if !is_refused || !covers_problem {
            return None;
        }

        let patch = container.child(&parent.key.text)?.adopt(entries)?;
        Some(Self { parent, entries, patch })
    }

    /// Reports the entries, if `problem` is that of the first one.
    pub(in crate::rules::refusals) fn report(self, problem: &Problem, found: &mut Findings) {
        let first = &self.entries[0];
        let is_at_first = [first.key.span, first.node.span()].contains(&problem.span);
        if !is_at_first || !is_wrong_key_or_type(problem) {
            return;
        }

        let parent = code(&self.parent.key.text);
        let names = listed(self.entries.iter().map(|it| it.key.text.as_str()));
        let help = format!("indent {names} under {parent}");
        let message = format!("{} is next to {parent}, not under it", code(&first.key.text));
        add_remedy(found.report(problem, message), help, Some(self.patch));
    }
}

/// What the schema says about the mapping in which the entries are now.
struct Mapping<'a> {
    path: Vec<&'a str>,
    keys: Keys,
}

impl<'a> Mapping<'a> {
    fn at(site: &Site<'a>) -> Option<Self> {
        let path = path_of(site);
        Some(Self { keys: Keys::at(&path)?, path })
    }

    /// Whether the key of an entry looks out of place here.
    fn is_foreign(&self, entry: &Entry) -> bool {
        let key = entry.key.text.as_str();
        match self.keys {
            _ if entry.key.via.is_some() || key.starts_with("x-") => false,
            Keys::Fixed(record) => record.key(key).is_none() && !is_compose_key(&self.path, key),
            Keys::NamesOf(record) => record.key(key).is_some(),
        }
    }

    /// Whether Docker certainly refuses a foreign entry.
    fn refuses(&self, entry: &Entry) -> bool {
        let node = &entry.node;
        match self.keys {
            Keys::Fixed(record) => !record.is_open(NEWEST),
            Keys::NamesOf(_) => {
                !node.is_null() && node.as_map().is_none() && node.place.via.is_none()
            }
        }
    }

    /// Whether a foreign entry was probably meant as a child of `parent`.
    fn fits_under(&self, parent: &Entry, entry: &Entry) -> bool {
        let key = entry.key.text.as_str();
        let is_misspelled =
            matches!(self.keys, Keys::Fixed(record) if meant_key::nearest(key, record).is_some());
        if is_misspelled || parent.node.get(key).is_some() {
            return false;
        }

        let path = [&self.path[..], &[parent.key.text.as_str()]].concat();
        let has_free_keys = shapes(&path, NEWEST).iter().any(|it| matches!(it, Shape::Map(_)));
        let is_empty = parent.node.is_null();
        let first_child = entry.node.as_map().and_then(|it| it.entries.first());
        match (Keys::at(&path), first_child) {
            (Some(Keys::Fixed(record)), _) => record.key(key).is_some(),
            _ if !has_free_keys => false,
            (Some(Keys::NamesOf(record)), Some(child)) => record.key(&child.key.text).is_some(),
            (Some(Keys::NamesOf(_)), None) => {
                is_empty && (entry.node.is_null() || entry.node.as_map().is_some())
            }
            (None, _) => is_empty && first_child.is_none(),
        }
    }
}
