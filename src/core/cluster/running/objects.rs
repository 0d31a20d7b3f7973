//! The objects of one kind in a swarm, by their names and by their stacks.

use std::collections::{BTreeMap, btree_map};
use std::fmt;
use std::ops::{Deref, DerefMut};
use std::sync::{Arc, OnceLock};

use rustc_hash::FxHashMap;

use crate::shared::Shared;
use crate::swarm::convert::NAMESPACE_LABEL;
use crate::swarm::spec::Map;

/// A service, network, secret or config, whose labels can name its stack.
pub trait Labelled {
    /// Returns the labels of the object itself.
    fn labels(&self) -> &Map;

    /// Returns the name of the stack that has created it, if any.
    fn stack(&self) -> Option<&String> {
        self.labels().get(NAMESPACE_LABEL)
    }
}

/// A map from full names to objects, which also finds those of one stack without looking at the others.
///
/// Each stack is compared with its own copy of the swarm. Copies share their objects and their index until they change.
#[derive(Clone, Default)]
pub struct SwarmObjects<T> {
    by_name: Shared<BTreeMap<String, T>>,
    /// The sorted names of the objects of each stack. It is built on first use, and dropped by each change.
    by_stack: Arc<OnceLock<FxHashMap<String, Vec<String>>>>,
}

impl<T: Labelled + Clone> SwarmObjects<T> {
    /// Returns the objects of a stack, sorted by name.
    pub fn of_stack(&self, stack: &str) -> impl Iterator<Item = (&String, &T)> + use<'_, T> {
        let names = self.by_stack.get_or_init(|| self.index()).get(stack);
        names.into_iter().flatten().filter_map(|name| self.by_name.get_key_value(name))
    }

    /// Adds an object, or replaces the one with this name. Unlike other changes, this keeps the index if it stays true.
    pub fn put(&mut self, name: String, object: T) {
        if self.by_name.get(&name).is_none_or(|old| old.stack() != object.stack()) {
            self.by_stack = Arc::default();
        }
        self.by_name.insert(name, object);
    }

    /// Returns the objects by their names.
    pub fn into_inner(self) -> BTreeMap<String, T> {
        self.by_name.into_inner()
    }

    fn index(&self) -> FxHashMap<String, Vec<String>> {
        let mut by_stack: FxHashMap<String, Vec<String>> = FxHashMap::default();
        for (name, object) in self {
            if let Some(stack) = object.stack() {
                by_stack.entry(stack.clone()).or_default().push(name.clone());
            }
        }
        by_stack
    }
}

impl<T> Deref for SwarmObjects<T> {
    type Target = BTreeMap<String, T>;

    fn deref(&self) -> &Self::Target {
        &self.by_name
    }
}

impl<T: Clone> DerefMut for SwarmObjects<T> {
    fn deref_mut(&mut self) -> &mut Self::Target {
        self.by_stack = Arc::default();
        &mut self.by_name
    }
}

impl<T: fmt::Debug> fmt::Debug for SwarmObjects<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.by_name.fmt(f)
    }
}

impl<T> From<BTreeMap<String, T>> for SwarmObjects<T> {
    fn from(by_name: BTreeMap<String, T>) -> Self {
        Self { by_name: by_name.into(), by_stack: Arc::default() }
    }
}

impl<T> FromIterator<(String, T)> for SwarmObjects<T> {
    fn from_iter<I: IntoIterator<Item = (String, T)>>(objects: I) -> Self {
        BTreeMap::from_iter(objects).into()
    }
}

impl<'a, T> IntoIterator for &'a SwarmObjects<T> {
    type Item = (&'a String, &'a T);
    type IntoIter = btree_map::Iter<'a, String, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.by_name.iter()
    }
}

#[cfg(test)]
mod tests {
    use super::{NAMESPACE_LABEL, SwarmObjects};
    use crate::cluster::running::RunningObject;

    fn of_stack(stack: &str) -> RunningObject {
        let labels = [(NAMESPACE_LABEL.to_owned(), stack.to_owned())].into();
        RunningObject { labels, ..RunningObject::default() }
    }

    fn names<'a>(objects: &'a SwarmObjects<RunningObject>, stack: &str) -> Vec<&'a str> {
        objects.of_stack(stack).map(|(name, _)| name.as_str()).collect()
    }

    #[test]
    fn a_change_shows_in_its_own_copy_and_in_no_other() {
        let objects = [("b", "shop"), ("a", "shop"), ("shop_c", "blog")];
        let original: SwarmObjects<_> =
            objects.into_iter().map(|(name, stack)| (name.to_owned(), of_stack(stack))).collect();
        assert_eq!(names(&original, "shop"), ["a", "b"]);

        let mut copy = original.clone();
        copy.put("a".to_owned(), of_stack("blog"));
        assert_eq!(names(&copy, "blog"), ["a", "shop_c"]);
        copy.put("d".to_owned(), of_stack("shop"));
        assert_eq!(names(&copy, "shop"), ["b", "d"]);
        copy.values_mut().for_each(|it| *it = of_stack("wiki"));
        assert_eq!(names(&copy, "wiki"), ["a", "b", "d", "shop_c"]);
        assert_eq!(copy.of_stack("shop").count(), 0);
        assert_eq!(names(&original, "shop"), ["a", "b"]);
    }
}
