//! The variables of a state. A script copies and compares its states at every command, so both are cheap.

use std::hash::BuildHasher;
use std::rc::Rc;

use rustc_hash::{FxBuildHasher, FxHashMap};

/// The memory that an entry of a collection takes in addition to its text, in bytes.
pub(super) const ENTRY: usize = 48;

/// Values by name, shared between states until one of them makes a change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::repository::discovery) struct VariableTable(Rc<Content>);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Content {
    /// This field is first, because it decides most comparisons.
    totals: Totals,
    /// Copies of a table share these too, so an assignment copies only the shard of its variable.
    shards: [Shard; SHARDS],
}

/// Some of the entries of a table, or `None` instead of an empty map.
type Shard = Option<Rc<FxHashMap<Rc<str>, Rc<str>>>>;

const SHARDS: usize = 12;

/// The shard that has `$1`, `$2`, … and `$@`, and nothing else. A function call replaces it as a whole.
const ARGUMENTS: usize = 0;

/// Returns the index of the shard in which a variable belongs.
fn shard_of(name: &str) -> usize {
    match name.as_bytes() {
        b"" | b"0" => 1,
        b"@" => ARGUMENTS,
        bytes if bytes.iter().all(u8::is_ascii_digit) => ARGUMENTS,
        [.., last] => 1 + (name.len() + usize::from(*last)) % (SHARDS - 1),
    }
}

/// Returns the names and values in a shard, in no order.
fn entries(shard: &Shard) -> impl Iterator<Item = (&Rc<str>, &Rc<str>)> {
    shard.iter().flat_map(|it| it.iter())
}

fn value_in<'a>(shard: &'a Shard, name: &str) -> Option<&'a Rc<str>> {
    shard.as_ref()?.get(name)
}

/// Sums over all entries. Tables with different totals are different.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Totals {
    hash: u64,
    entries: usize,
    name_bytes: usize,
    value_bytes: usize,
}

impl Totals {
    fn add(&mut self, name: &str, value: &str) {
        self.hash ^= FxBuildHasher.hash_one((name, value));
        self.entries += 1;
        self.name_bytes += name.len();
        self.value_bytes += value.len();
    }

    fn subtract(&mut self, name: &str, value: &str) {
        self.hash ^= FxBuildHasher.hash_one((name, value));
        self.entries -= 1;
        self.name_bytes -= name.len();
        self.value_bytes -= value.len();
    }
}

impl VariableTable {
    pub(in crate::repository::discovery) fn get(&self, name: &str) -> Option<&str> {
        value_in(&self.0.shards[shard_of(name)], name).map(|it| &**it)
    }

    pub(in crate::repository::discovery) fn insert(&mut self, name: &str, value: &str) {
        if self.get(name) == Some(value) {
            return;
        }
        let Content { totals, shards } = Rc::make_mut(&mut self.0);
        let entries = Rc::make_mut(shards[shard_of(name)].get_or_insert_default());
        totals.add(name, value);
        if let Some(old) = entries.get_mut(name) {
            totals.subtract(name, old);
            *old = value.into();
        } else {
            entries.insert(name.into(), value.into());
        }
    }

    pub(super) fn remove(&mut self, name: &str) {
        if self.get(name).is_none() {
            return;
        }
        let Content { totals, shards } = Rc::make_mut(&mut self.0);
        let shard = &mut shards[shard_of(name)];
        if let Some(old) = shard.as_mut().and_then(|it| Rc::make_mut(it).remove(name)) {
            totals.subtract(name, &old);
        }
        shard.take_if(|it| it.is_empty());
    }

    /// Keeps the entries for whose name and value `keep` returns true.
    pub(super) fn retain(&mut self, keep: impl Fn(&str, &str) -> bool) {
        for shard in 0..SHARDS {
            self.retain_in(shard, &keep);
        }
    }

    fn retain_in(&mut self, shard: usize, keep: &dyn Fn(&str, &str) -> bool) {
        let dropped = entries(&self.0.shards[shard]).filter(|(name, value)| !keep(name, value));
        for name in dropped.map(|(name, _)| Rc::clone(name)).collect::<Vec<_>>() {
            self.remove(&name);
        }
    }

    /// Keeps the entries that another table has too.
    pub(super) fn intersect(&mut self, other: &Self) {
        self.intersect_except(other, |_| false);
    }

    /// Like [`Self::intersect`], but also keeps each variable whose name `is_exempt`.
    pub(super) fn intersect_except(&mut self, other: &Self, is_exempt: impl Fn(&str) -> bool) {
        if self == other {
            return;
        }
        for shard in 0..SHARDS {
            if self.0.shards[shard] != other.0.shards[shard] {
                self.retain_in(shard, &|name, value| {
                    other.get(name) == Some(value) || is_exempt(name)
                });
            }
        }
    }

    /// Replaces `$1`, `$2`, … and `$@` with those of another table.
    pub(super) fn copy_arguments_from(&mut self, other: &Self) {
        let arguments = &other.0.shards[ARGUMENTS];
        if self.0.shards[ARGUMENTS] == *arguments {
            return;
        }
        let Content { totals, shards } = Rc::make_mut(&mut self.0);
        entries(&shards[ARGUMENTS]).for_each(|(name, value)| totals.subtract(name, value));
        entries(arguments).for_each(|(name, value)| totals.add(name, value));
        shards[ARGUMENTS].clone_from(arguments);
    }

    /// Returns the entries, sorted by name.
    pub(super) fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        let mut sorted: Vec<_> = self.unordered().collect();
        sorted.sort_unstable_by_key(|(name, _)| *name);
        sorted.into_iter()
    }

    /// Like [`Self::iter`], without the cost of sorting.
    pub(super) fn unordered(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.shards.iter().flat_map(entries).map(|(name, value)| (&**name, &**value))
    }

    /// Returns the names that have another value in `other`, or that only one of the tables has, in no order.
    pub(super) fn differing_names<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = &'a str> {
        let shards = self.0.shards.iter().zip(&other.0.shards);
        let unshared = shards
            .filter(|(own, other)| own.as_ref().map(Rc::as_ptr) != other.as_ref().map(Rc::as_ptr));
        unshared.flat_map(|(own, other)| {
            let changed = entries(own).filter(|(name, value)| value_in(other, name) != Some(value));
            let added = entries(other).filter(|(name, _)| value_in(own, name).is_none());
            changed.chain(added).map(|(name, _)| &**name)
        })
    }

    pub(super) fn len(&self) -> usize {
        self.0.totals.entries
    }

    /// Returns a number that changes when the table is copied.
    pub(super) fn address(&self) -> usize {
        Rc::as_ptr(&self.0).addr()
    }

    /// Returns the approximate number of bytes of the entries without their values.
    pub(super) fn size_of_names(&self) -> usize {
        ENTRY * self.len() + self.0.totals.name_bytes
    }

    /// Returns the approximate number of bytes.
    pub(super) fn size(&self) -> usize {
        self.size_of_names() + self.0.totals.value_bytes
    }
}

/// The names of variables, shared like a [`VariableTable`].
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::repository::discovery) struct VariableNameSet(pub(super) VariableTable);

impl VariableNameSet {
    pub(in crate::repository::discovery) fn contains(&self, name: &str) -> bool {
        self.0.get(name).is_some()
    }

    pub(in crate::repository::discovery) fn insert(&mut self, name: &str) {
        self.0.insert(name, "");
    }

    /// Returns the names in order.
    pub(in crate::repository::discovery) fn iter(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|(name, _)| name)
    }

    pub(super) fn len(&self) -> usize {
        self.0.len()
    }
}

impl<T: AsRef<str>> Extend<T> for VariableNameSet {
    fn extend<I: IntoIterator<Item = T>>(&mut self, names: I) {
        for name in names {
            self.insert(name.as_ref());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::VariableTable;

    fn table(entries: &[(&str, &str)]) -> VariableTable {
        let mut table = VariableTable::default();
        for (name, value) in entries {
            table.insert(name, value);
        }
        table
    }

    #[test]
    fn equality_and_size_depend_only_on_the_entries() {
        let mut changed = table(&[("B", "old"), ("C", "gone"), ("A", "1"), ("B", "2")]);
        changed.remove("C");
        let plain = table(&[("A", "1"), ("B", "2")]);
        assert_eq!((&changed, changed.size()), (&plain, plain.size()));
        assert_ne!(plain, table(&[("A", "2"), ("B", "1")]));
    }

    #[test]
    fn copying_arguments_leaves_the_other_variables() {
        let mut caller =
            table(&[("0", "run.sh"), ("1", "a"), ("2", "b"), ("@", "a b"), ("A", "1")]);
        caller.copy_arguments_from(&table(&[
            ("0", "other.sh"),
            ("1", "c"),
            ("@", "c"),
            ("B", "2"),
        ]));
        let expected = [("0", "run.sh"), ("1", "c"), ("@", "c"), ("A", "1")];
        assert_eq!(caller, table(&expected));
        assert!(caller.iter().eq(expected));
    }

    #[test]
    fn only_a_real_change_copies_a_shared_table() {
        let original = table(&[("A", "1")]);
        let mut copy = original.clone();
        copy.insert("A", "1");
        copy.remove("B");
        copy.intersect(&table(&[("A", "1"), ("B", "2")]));
        assert_eq!(copy.address(), original.address());
        copy.insert("A", "2");
        assert_eq!((original.get("A"), copy.get("A")), (Some("1"), Some("2")));
    }
}
